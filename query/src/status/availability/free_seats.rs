//! Counts a showing's free seats by who may hold them. The booking view counts reserved seats as free, so a showing with
//! such seats needs its seat map.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::time::Instant;
use usher_events::ids::{OpeningId, ShowingId};
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::queue::OpeningStatus;

use crate::state::QueryState;
use crate::status::halls::{HallChangeLog, HallSummary};
use crate::status::sold_out::is_reserved;
use crate::views::breaker;
use crate::views::cache::{CACHE_TTL, Cached, Freshness};

/// The seats that are left in a showing, a hall or a venue.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct SeatCount {
    /// Without unreleased house seats.
    pub(crate) left: u64,
    /// Also without the seats that are reserved for wheelchair users.
    pub(crate) available: u64,
    /// How many of the seats left are set aside for called visitors.
    pub(crate) set_aside: u64,
}

impl SeatCount {
    /// Adds a showing to a total. Its set-aside seats count only up to its available ones, so that a call to wheelchair
    /// spaces does not hide another showing's seats.
    pub(crate) fn add_showing(&mut self, showing: Self) {
        self.left += showing.left;
        self.available += showing.available;
        self.set_aside += showing.set_aside.min(showing.available);
    }
}

/// A showing's free seats. They are kept by kind, because reservations end with time and with the policy.
#[derive(Debug, Clone, Copy)]
struct FreeSeats {
    ordinary: u64,
    wheelchair: u64,
    companion: u64,
    set_aside: u64,
    /// The log position at which they were counted.
    position: Offset,
    counted_at: Instant,
}

impl FreeSeats {
    fn new(kinds: impl Iterator<Item = Option<SeatKind>>, set_aside: u64, position: Offset) -> Self {
        let mut free = Self {
            ordinary: 0,
            wheelchair: 0,
            companion: 0,
            set_aside,
            position,
            counted_at: Instant::now(),
        };

        for kind in kinds {
            match kind {
                Some(SeatKind::House) => {}
                Some(SeatKind::Wheelchair) => free.wheelchair += 1,
                Some(SeatKind::Companion) => free.companion += 1,
                Some(SeatKind::RestrictedView) | None => free.ordinary += 1,
            }
        }
        free
    }

    fn count(&self, policy: &Policy, showing: &Showing) -> SeatCount {
        let now = Timestamp::now();
        let unless_reserved = |kind, count| if is_reserved(kind, policy, showing, now) { 0 } else { count };

        let left = self.ordinary + self.wheelchair + self.companion;
        SeatCount {
            left,
            set_aside: self.set_aside.min(left),
            available: self.ordinary
                + unless_reserved(SeatKind::Wheelchair, self.wheelchair)
                + unless_reserved(SeatKind::Companion, self.companion),
        }
    }
}

/// The last count of each showing that has reserved seats. An opening's status passes it on to the next.
#[derive(Debug, Clone, Default)]
pub(crate) struct FreeSeatCache(Arc<Mutex<HashMap<ShowingId, FreeSeats>>>);

/// Counts the seats left in the showings of one opening.
pub(crate) struct SeatCounter<'a> {
    pub(crate) opening: &'a OpeningId,
    pub(crate) partition: Partition,
    pub(crate) position: Offset,
    pub(crate) status: Arc<OpeningStatus>,
    pub(crate) halls: HallSummary,
    state: &'a QueryState,
    changes: Arc<Cached<HallChangeLog>>,
    cache: FreeSeatCache,
}

impl<'a> SeatCounter<'a> {
    /// Fails with 404 if the queue view does not have the opening.
    pub(crate) async fn new(
        state: &'a QueryState,
        opening: &'a OpeningId,
        freshness: Freshness,
    ) -> Result<Self, Problem> {
        let partition = state.partition_of(opening);
        let cached = state.status(opening, partition, freshness).await?;
        let position = cached.position;
        let status =
            cached.value.as_ref().ok_or_else(|| state.not_found_as_of("opening", partition, position))?;

        Ok(Self {
            opening,
            partition,
            position,
            status: Arc::clone(&status.queue_status),
            halls: status.current_halls().ok_or_else(breaker::booking_view_unavailable)?.clone(),
            state,
            changes: state.hall_change_log(opening, partition, Freshness::at_least(position)).await?,
            cache: status.inventory.free_seats.clone(),
        })
    }

    /// Returns the seats left, and the position at which that was true. A count of the last second is reused despite
    /// changes, if it has reached `at_least`.
    pub(crate) async fn count(
        &self,
        showing: &Showing,
        at_least: Offset,
    ) -> Result<(SeatCount, Offset), Problem> {
        let id = &showing.showing;
        let policy = &self.status.policy;
        let free = self.halls.free_seats_in_showing(id);
        if free == 0 {
            return Ok((SeatCount::default(), self.position));
        }

        let known = self.cache.0.lock().get(id).copied();
        if let Some(seats) = known {
            if self.changes.value.are_seats_unchanged_since(id, seats.position) {
                return Ok((seats.count(policy, showing), self.position));
            }
            if seats.position >= at_least && seats.counted_at.elapsed() < CACHE_TTL {
                return Ok((seats.count(policy, showing), seats.position));
            }
        }

        let Some(seats) = self.free_seats_by_kind(showing, free).await? else {
            let set_aside = self.halls.set_aside_in_showing(id);
            return Ok((SeatCount { left: free, available: free, set_aside }, self.position));
        };
        self.cache.0.lock().insert(id.clone(), seats);
        Ok((seats.count(policy, showing), self.position))
    }

    /// Returns `None` if none of the showing's seats is reserved, so that the booking view's count, `free`, is right.
    async fn free_seats_by_kind(&self, showing: &Showing, free: u64) -> Result<Option<FreeSeats>, Problem> {
        let Self { state, opening, partition, position, .. } = *self;
        let plan =
            state.booking_view_breaker.guard(state.plan_summary(opening, partition, &showing.plan)).await?;
        let kind_of =
            |seat| plan.reserved_seats.get(seat).copied().filter(|_| !showing.released.contains(seat));

        let now = Timestamp::now();
        let kinds = plan.reserved_seats.keys().map(kind_of);
        if !kinds.clone().flatten().any(|kind| is_reserved(kind, &self.status.policy, showing, now)) {
            return Ok(None);
        }

        // Most of a chain's showings have sold nothing yet, and need no seat map.
        if free == plan.seat_count as u64 {
            let all_kinds = kinds.chain(std::iter::repeat(None)).take(plan.seat_count);
            let set_aside = self.halls.set_aside_in_showing(&showing.showing);
            return Ok(Some(FreeSeats::new(all_kinds, set_aside, position)));
        }

        let seat_map =
            state.seats(opening, partition, &showing.showing, Freshness::at_least(position)).await?;
        let seats = seat_map.value.iter().flat_map(|seat_map| &seat_map.map.seats);
        let kinds = seats.filter(|seat| seat.state == SeatState::Free).map(|seat| kind_of(&seat.seat));
        let set_aside = seat_map.value.as_ref().map_or(0, |seat_map| seat_map.map.set_aside);

        // Use the older position, because the seat map may be newer than `showing.released`.
        Ok(Some(FreeSeats::new(kinds, set_aside, seat_map.position.min(position))))
    }
}
