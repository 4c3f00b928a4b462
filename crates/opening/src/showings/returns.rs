//! Seats that come back during a sale stay off sale for a while, so that nobody can hand them to a partner.
//!
//! The event that frees them is unchanged. A timer that is due at once then blocks them, and the writer runs due
//! timers before it decides the next command.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::event::SeatsBlocked;
use usher_events::ids::Ticket;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::{Inventory, SaleStart};
use crate::{Decision, Queue, Refusal, take_within_event_limit};

/// The block reason that staff see for withheld seats.
const WITHHOLD_REASON: &str = "returned; on sale again after a random delay";

/// Tracks returned seats to withhold. After each event, all pending seats are free and in a showing that is
/// on sale.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct ReturnedSeats {
    /// Per showing: the seats that the current event frees from visitors' holds, and the number that it frees
    /// from all holds, including the venue's.
    #[serde(skip)]
    released: BTreeMap<ShowingIndex, (Vec<SeatIndex>, usize)>,
    /// The seats to withhold.
    #[serde(with = "crate::as_pairs")]
    pending: BTreeMap<ShowingIndex, Vec<SeatIndex>>,
    /// The times at which withheld seats go on sale again, as scheduled in the inventory.
    scheduled: BTreeSet<SaleStart>,
}

impl ReturnedSeats {
    pub(crate) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    /// How many of a showing's free seats are about to be withheld.
    pub(crate) fn pending_count(&self, showing: ShowingIndex) -> usize {
        self.pending.get(&showing).map_or(0, Vec::len)
    }

    /// Blocks one showing's returned seats. `random` must be unpredictable.
    pub(crate) fn withhold(
        &self,
        now: Timestamp,
        random: u32,
        inventory: &Inventory,
        queue: &Queue,
        policy: &Policy,
    ) -> Result<Decision, Refusal> {
        let due = self.pending.first_key_value().zip(policy.return_within_s);
        let ((showing, seats), within_s) = due.ok_or(Refusal::NotDue)?;
        let hall = inventory.hall_of(*showing).ok_or(Refusal::NotDue)?;

        // Start the random delay after all current visits end. Otherwise a partner who is already inside
        // could poll until the seats are back.
        let from = queue.last_visit_end(policy.stay_for_s).map_or(now, |end| end.max(now));
        let delay_ms = 1 + ((i64::from(within_s) * 1_000 * i64::from(random)) >> u32::BITS);

        let withheld = SeatsBlocked {
            at: now,
            showing: inventory.showing_id(*showing),
            seats: hall.seat_ids(&take_within_event_limit(seats.iter().copied(), |_| 1)),
            reason: WITHHOLD_REASON.to_owned(),
            until: Some(Timestamp(from.0 + delay_ms)),
            kept: Vec::new(),
        };
        Ok(Decision::Accepted(withheld.into()))
    }

    /// When withheld seats next go on sale.
    pub(super) fn next_sale_start(&self, inventory: &Inventory) -> Option<SaleStart> {
        self.scheduled.iter().copied().find(|start| inventory.is_sale_scheduled(start))
    }

    // --- applying events ---

    /// Records the seats that a hold of `owner` freed. Seats from the venue's own holds are never withheld,
    /// but they count when deciding whether the showing was sold out.
    pub(crate) fn record_released_seats(
        &mut self,
        showing: ShowingIndex,
        seats: &[SeatIndex],
        owner: Ticket,
        policy: &Policy,
    ) {
        if policy.return_within_s.is_some() {
            let (visitor_seats, freed) = self.released.entry(showing).or_default();
            visitor_seats.extend(seats.iter().filter(|_| owner != Ticket::HOUSE));
            *freed += seats.len();
        }
    }

    /// Records seats freed by a cancellation.
    pub(crate) fn record_cancelled_seats(&mut self, showing: ShowingIndex, seats: &[SeatIndex]) {
        self.pending.entry(showing).or_default().extend(seats);
    }

    /// Records that seats were blocked. If they are withheld seats, `start` is when they go on sale again.
    pub(super) fn record_blocked_seats(&mut self, start: Option<SaleStart>, inventory: &Inventory) {
        self.scheduled.retain(|start| inventory.is_sale_scheduled(start));
        self.scheduled.extend(start);
    }

    /// After each event, decides which seats are still to be withheld.
    pub(crate) fn update_pending(
        &mut self,
        at: Timestamp,
        inventory: &Inventory,
        policy: &Policy,
        is_closed: bool,
    ) {
        if self.released.is_empty() && self.pending.is_empty() {
            return;
        }
        for (showing, (seats, freed)) in std::mem::take(&mut self.released) {
            let was_sold_out = inventory.count_available_in(showing, at, policy) <= freed;
            if was_sold_out {
                self.pending.entry(showing).or_default().extend(seats);
            }
        }
        let applies = policy.return_within_s.is_some() && !is_closed;
        self.pending.retain(|showing, seats| {
            seats.retain(|seat| inventory.is_free(*showing, *seat));
            applies && inventory.is_on_sale(*showing, at, policy) && !seats.is_empty()
        });
    }
}
