//! Counts a showing's free seats by who may hold them. The booking view counts reserved seats as free, so a showing with
//! such seats needs its seat map.

use usher_events::ids::OpeningId;
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::state::QueryState;
use crate::status::sold_out::is_reserved;
use crate::views::cache::Freshness;

/// The seats that are left in a showing, a hall or a venue.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SeatCount {
    /// Without unreleased house seats.
    pub(super) left: u64,
    /// Also without the seats that are reserved for wheelchair users.
    pub(super) available: u64,
}

impl std::ops::AddAssign for SeatCount {
    fn add_assign(&mut self, other: Self) {
        self.left += other.left;
        self.available += other.available;
    }
}

/// The free seats of a seat map. They are kept by kind, because reservations end with time and with the policy.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct FreeSeats {
    ordinary: u64,
    wheelchair: u64,
    companion: u64,
    /// The log position at which they were counted.
    pub(super) position: Offset,
}

impl FreeSeats {
    pub(super) fn count(&self, policy: &Policy, showing: &Showing, now: Timestamp) -> SeatCount {
        let unless_reserved = |kind, count| if is_reserved(kind, policy, showing, now) { 0 } else { count };

        SeatCount {
            left: self.ordinary + self.wheelchair + self.companion,
            available: self.ordinary
                + unless_reserved(SeatKind::Wheelchair, self.wheelchair)
                + unless_reserved(SeatKind::Companion, self.companion),
        }
    }
}

impl QueryState {
    /// Returns `None` if none of the showing's seats is reserved, so that the booking view's count is right.
    pub(super) async fn free_seats_by_kind(
        &self,
        opening: &OpeningId,
        partition: Partition,
        showing: &Showing,
        policy: &Policy,
        position: Offset,
    ) -> Result<Option<FreeSeats>, Problem> {
        let plan =
            self.booking_view_breaker.guard(self.plan_summary(opening, partition, &showing.plan)).await?;
        let kind_of = |seat| plan.reserved_seats.get(seat).filter(|_| !showing.released.contains(seat));

        let now = Timestamp::now();
        let mut kinds = plan.reserved_seats.keys().filter_map(kind_of);
        if !kinds.any(|kind| is_reserved(*kind, policy, showing, now)) {
            return Ok(None);
        }

        let seat_map =
            self.seats(opening, partition, &showing.showing, Freshness::at_least(position)).await?;
        let seats = seat_map.value.iter().flat_map(|seat_map| &seat_map.map.seats);

        // Use the older position, because the seat map may be newer than `showing.released`.
        let mut free = FreeSeats { position: seat_map.position.min(position), ..FreeSeats::default() };
        for seat in seats.filter(|seat| seat.state == SeatState::Free) {
            match kind_of(&seat.seat) {
                Some(SeatKind::House) => {}
                Some(SeatKind::Wheelchair) => free.wheelchair += 1,
                Some(SeatKind::Companion) => free.companion += 1,
                Some(SeatKind::RestrictedView) | None => free.ordinary += 1,
            }
        }
        Ok(Some(free))
    }
}
