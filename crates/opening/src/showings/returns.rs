//! Seats that come back during a sale stay off sale for a while, so that nobody can hand them to a partner.
//!
//! The event that frees them is unchanged. A timer that is due at once then blocks them, and the writer runs due
//! timers before it decides the next command.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::event::SeatsBlocked;
use usher_events::states::{OpeningState, SeatState};
use usher_events::time::Timestamp;

use crate::{ApplyError, Decision, Opening, Refusal, as_many_as_fit};

/// The reason that staff see for such seats.
const REASON: &str = "returned; on sale again after a random delay";

/// Seats by their showing's index.
type Seats = BTreeMap<u32, Vec<u32>>;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Returns {
    /// By showing: what the event that is being folded frees from visitors' holds, and how many from all holds.
    #[serde(skip)]
    released: BTreeMap<u32, (Vec<u32>, usize)>,
    /// Free, and to be withheld.
    #[serde(with = "crate::as_pairs")]
    pending: Seats,
    /// The keys of `opening_seats` that are returns. These go on sale after the close too, for the box office.
    scheduled: BTreeSet<(Timestamp, u32)>,
}

impl Opening {
    pub(crate) fn has_seats_to_withhold(&self) -> bool {
        !self.returns.pending.is_empty()
    }

    /// Blocks one showing's returned seats. `random` must be unpredictable.
    pub(crate) fn withhold_seats(&self, now: Timestamp, random: u32) -> Result<Decision, Refusal> {
        let due = self.returns.pending.first_key_value().zip(self.policy.return_within_s);
        let ((showing, seats), within_s) = due.ok_or(Refusal::NotDue)?;
        let hall = self.hall_of(*showing as usize).ok_or(Refusal::NotDue)?;
        // A partner who is inside already could otherwise poll until the seats are back.
        let from = self.queue.last_visit_end(self.policy.stay_for_s).map_or(now, |end| end.max(now));
        let delay_ms = 1 + ((i64::from(within_s) * 1_000 * i64::from(random)) >> u32::BITS);
        let withheld = SeatsBlocked {
            at: now,
            showing: self.showings[*showing as usize].showing.showing.clone(),
            seats: hall.ids(&as_many_as_fit(seats.iter().copied(), |_| 1)),
            reason: REASON.to_owned(),
            until: Some(Timestamp(from.0 + delay_ms)),
            kept: Vec::new(),
        };
        Ok(Decision::Accepted(withheld.into()))
    }

    /// The next seats that go on sale by themselves, with the time and their showing.
    pub(crate) fn next_seats(&self) -> Option<(&(Timestamp, u32), &Vec<u32>)> {
        match self.state {
            OpeningState::Closed => {
                self.returns.scheduled.iter().find_map(|key| self.opening_seats.get_key_value(key))
            }
            _ => self.opening_seats.first_key_value(),
        }
    }

    // --- fold -------------------------------------------------------------

    /// Seats of a hold are free again. The house's are not withheld, but the showing was sold out without them.
    pub(crate) fn seats_released(&mut self, showing: usize, seats: &[u32], is_house: bool) {
        if self.policy.return_within_s.is_some() {
            let (of_visitors, freed) = self.returns.released.entry(index(showing)).or_default();
            of_visitors.extend(seats.iter().filter(|_| !is_house));
            *freed += seats.len();
        }
    }

    /// Seats of a booking are free again.
    pub(crate) fn seats_cancelled(&mut self, showing: usize, seats: &[u32]) {
        self.returns.pending.entry(index(showing)).or_default().extend(seats);
    }

    /// After each event, decides which seats are still to be withheld.
    pub(crate) fn review_returns(&mut self, at: Timestamp) {
        if self.returns.released.is_empty() && self.returns.pending.is_empty() {
            return;
        }
        let mut pending = std::mem::take(&mut self.returns.pending);
        for (showing, (seats, freed)) in std::mem::take(&mut self.returns.released) {
            let was_sold_out = self.left_in(&self.showings[showing as usize], at) <= freed;
            if was_sold_out {
                pending.entry(showing).or_default().extend(seats);
            }
        }
        let applies = self.policy.return_within_s.is_some() && self.state != OpeningState::Closed;
        pending.retain(|showing, seats| {
            let shown = &self.showings[*showing as usize];
            seats.retain(|seat| shown.states.get(*seat as usize) == Some(&SeatState::Free));
            applies && self.is_on_sale(shown, at) && !seats.is_empty()
        });
        self.returns.pending = pending;
    }

    pub(crate) fn blocked(&mut self, event: &SeatsBlocked) -> Result<(), ApplyError> {
        self.seats_blocked(&event.showing, &[event.seats.as_slice(), &event.kept].concat(), true)?;
        self.returns.scheduled.retain(|key| self.opening_seats.contains_key(key));
        if let Some(until) = event.until {
            let (showing, seats) = self.find_seats(&event.showing, &event.seats)?;
            self.opening_seats.entry((until, index(showing))).or_default().extend(seats);
            self.returns.scheduled.insert((until, index(showing)));
        }
        Ok(())
    }
}

fn index(showing: usize) -> u32 {
    u32::try_from(showing).unwrap_or(u32::MAX)
}
