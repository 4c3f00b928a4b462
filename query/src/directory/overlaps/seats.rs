//! Reads and compares the seats that showings offer.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use usher_events::halls::SeatLabels;
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::Plan;
use usher_events::states::SeatState;
use usher_http::problem::Problem;
use usher_projector::directory::{DirectoryEntries, TimetableSlot};

use crate::state::{QueryState, view_unavailable};
use crate::views::after::RequiredViews;

/// The cache is emptied beyond this, so that it never holds the plans of many stadiums.
const MAX_CACHED_SEATS: usize = 50_000;

/// The seats that a showing sells or has sold.
struct OfferedSeats {
    plan: Plan,
    seats: HashSet<SeatId>,
    /// Whether the writers let other showings use the remaining seats, which they compare by id.
    is_shared: bool,
}

impl OfferedSeats {
    fn intersects(&self, other: &Self) -> bool {
        if self.is_shared || other.is_shared || self.plan == other.plan {
            return !self.seats.is_disjoint(&other.seats);
        }

        let own_labels = SeatLabels::new(&self.plan);
        let other_labels = SeatLabels::new(&other.plan);
        let mut in_other =
            self.seats.iter().filter_map(|seat| other_labels.find(seat, own_labels.label(seat)?));
        in_other.any(|seat| other.seats.contains(seat))
    }
}

/// Compares showings during one scan. It caches their seats, because a showing can be in dozens of comparisons.
pub(super) struct SeatComparer<'a> {
    state: &'a QueryState,
    openings: &'a DirectoryEntries,
    cache: HashMap<(&'a OpeningId, &'a ShowingId), Arc<OfferedSeats>>,
    cached_seats: usize,
}

impl<'a> SeatComparer<'a> {
    pub(super) fn new(state: &'a QueryState, openings: &'a DirectoryEntries) -> Self {
        Self { state, openings, cache: HashMap::new(), cached_seats: 0 }
    }

    pub(super) async fn share_seats(
        &mut self,
        one: &'a TimetableSlot,
        other: &'a TimetableSlot,
    ) -> Result<bool, Problem> {
        if self.cached_seats > MAX_CACHED_SEATS {
            self.cache.clear();
            self.cached_seats = 0;
        }
        let both = self.cached_or_read(one).await?.zip(self.cached_or_read(other).await?);

        let comparing =
            tokio::task::spawn_blocking(|| both.is_some_and(|(one, other)| one.intersects(&other)));
        comparing.await.map_err(Problem::internal)
    }

    async fn cached_or_read(
        &mut self,
        slot: &'a TimetableSlot,
    ) -> Result<Option<Arc<OfferedSeats>>, Problem> {
        let key = (&slot.opening, &slot.showing);
        if !self.cache.contains_key(&key)
            && let Some(offered) = self.read(slot).await?
        {
            self.cached_seats += offered.plan.seating.seats().count();
            self.cache.insert(key, Arc::new(offered));
        }
        Ok(self.cache.get(&key).cloned())
    }

    /// Returns `None` for a showing that is newer than its opening's entry. The next scan then has it.
    async fn read(&self, slot: &TimetableSlot) -> Result<Option<OfferedSeats>, Problem> {
        let state = self.state;
        let TimetableSlot { opening, showing, .. } = slot;
        let entry = &self.openings[opening];
        let partition = state.partition_of(opening);
        state.wait_for_position(partition, entry.seats_changed + 1, RequiredViews::Booking).await?;

        let map = state.bookings.seats(opening, partition, showing).await.map_err(view_unavailable)?;
        let Some(map) = map.value else { return Ok(None) };
        let plan = state.bookings.plan(opening, partition, &map.plan).await.map_err(view_unavailable)?;

        let offered = map.seats.into_iter().filter(|seat| match seat.state {
            SeatState::Held | SeatState::Booked => true,
            SeatState::Free => !slot.sale_ended,
            SeatState::Blocked => false,
        });
        let seats = offered.map(|seat| seat.seat).collect();
        Ok(plan.value.map(|plan| OfferedSeats {
            plan,
            seats,
            is_shared: slot.shares_hall || slot.sale_ended,
        }))
    }
}
