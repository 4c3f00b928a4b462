//! Determines whether an opening is sold out, by the same rules that the writer uses for admissions, so that
//! waiting and prospective visitors can be told.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::{Mutex, MutexGuard};
use usher_events::ids::{OpeningId, SeatId, ShowingId};
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_events::venues::is_reserved_seat;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::state::QueryState;
use crate::status::halls::HallSummary;
use crate::views::cache::Freshness;

/// Whether a seat of this kind is currently unavailable to ordinary visitors.
pub(super) fn is_reserved(kind: SeatKind, policy: &Policy, showing: &Showing, now: Timestamp) -> bool {
    is_reserved_seat(kind, policy, showing.starts_at, now)
}

/// Which seats a visitor who enters now could find, ordered from worst to best.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SeatsLeft {
    /// No showing is on sale any more.
    NoShowings,
    None,
    /// The only free seats are spaces that are reserved for wheelchair users.
    WheelchairSpaces,
    /// There are free seats that are not reserved, but all of them are set aside for called visitors.
    SetAside,
    /// There are free seats that anybody may hold. An opening without showings always has this value.
    #[default]
    ForAnybody,
}

/// Remembers the showings whose free seats are all reserved or set aside. Checking this needs a showing's seat map,
/// and an opening may have thousands of showings, so the cache is reused across status refreshes.
#[derive(Debug, Clone, Default)]
pub(crate) struct OnlyReservedCache(Arc<Mutex<HashMap<ShowingId, CachedCheck>>>);

/// A cached check of whether all of a showing's free seats are reserved for wheelchair users: the log position at which
/// it was made, its inputs and its result.
type CachedCheck = (Offset, ReservationInputs, SeatsLeft);

/// The inputs, besides the seat map, that decide whether a showing's free seats are all reserved.
#[derive(Debug, PartialEq, Eq)]
struct ReservationInputs {
    free_seat_count: u64,
    set_aside: u64,
    reserved_kinds: [bool; 2],
}

impl OnlyReservedCache {
    fn lock(&self) -> MutexGuard<'_, HashMap<ShowingId, (Offset, ReservationInputs, SeatsLeft)>> {
        self.0.lock()
    }
}

impl QueryState {
    pub(crate) async fn seats_left(
        &self,
        opening: &OpeningId,
        partition: Partition,
        policy: &Policy,
        halls: &HallSummary,
        only_reserved: &OnlyReservedCache,
    ) -> Result<SeatsLeft, Problem> {
        let showings = &halls.showings.value.showings;
        let now = Timestamp::now();
        let position = halls.position();
        let change_log = self.hall_change_log(opening, partition, Freshness::at_least(0)).await?;

        let mut best = if showings.is_empty() { SeatsLeft::ForAnybody } else { SeatsLeft::NoShowings };
        for showing in showings.iter().filter(|showing| policy.is_on_sale(showing, now)) {
            best = best.max(SeatsLeft::None);
            let free = halls.free_seats_in_showing(&showing.showing);
            if free == 0 {
                continue;
            }

            let set_aside = halls.set_aside_in_showing(&showing.showing);
            let kinds = [SeatKind::Wheelchair, SeatKind::Companion];
            let inputs = ReservationInputs {
                free_seat_count: free,
                set_aside,
                reserved_kinds: kinds.map(|kind| is_reserved(kind, policy, showing, now)),
            };
            let still_holds = |(at, previous_inputs, _): &&(Offset, ReservationInputs, SeatsLeft)| {
                *previous_inputs == inputs
                    && change_log.value.are_seats_unchanged_since(&showing.showing, *at)
            };
            if let Some((.., left)) = only_reserved.lock().get(&showing.showing).filter(still_holds) {
                best = best.max(*left);
                continue;
            }

            let plan = self.plan_summary(opening, partition, &showing.plan).await?;
            let reserved = &plan.reserved_seats;
            let is_seat_reserved = |seat: &SeatId| {
                !showing.released.contains(seat)
                    && reserved.get(seat).is_some_and(|kind| is_reserved(*kind, policy, showing, now))
            };
            // Usually there are more free seats than reserved ones, so the seat map is not needed.
            if free - set_aside > reserved.keys().filter(|seat| is_seat_reserved(seat)).count() as u64 {
                return Ok(SeatsLeft::ForAnybody);
            }

            let seat_map = self.seats(opening, partition, &showing.showing, Freshness::at_least(0)).await?;
            let seats = seat_map.value.iter().flat_map(|seat_map| &seat_map.map.seats);
            let mut free_seats = seats.filter(|seat| seat.state == SeatState::Free);
            let unreserved = free_seats.clone().filter(|seat| !is_seat_reserved(&seat.seat)).count() as u64;
            if unreserved > set_aside {
                return Ok(SeatsLeft::ForAnybody);
            }

            let left = if unreserved > 0 {
                SeatsLeft::SetAside
            } else if free_seats.any(|seat| reserved.get(&seat.seat) == Some(&SeatKind::Wheelchair)) {
                SeatsLeft::WheelchairSpaces
            } else {
                SeatsLeft::None
            };
            only_reserved
                .lock()
                .insert(showing.showing.clone(), (seat_map.position.min(position), inputs, left));
            best = best.max(left);
        }

        Ok(best)
    }
}
