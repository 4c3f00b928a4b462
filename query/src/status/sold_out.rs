//! Whether anything is left for who comes next, by the rules that the writer calls
//! people in by: who waits should know it, and who thinks of joining.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use parking_lot::{Mutex, MutexGuard};
use usher_events::ids::{OpeningId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Plan, SeatKind, Showing};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_log::record::Offset;

use crate::state::{QueryState, away};
use crate::status::halls::{Halls, read_bookings};
use crate::views::cache::{Cached, Wanted};

/// The seats of a plan that are not for everybody. A plan never changes.
pub(crate) type Reserved = Arc<BTreeMap<SeatId, SeatKind>>;

fn reserved_in(plan: &Plan) -> Reserved {
    let kinds = plan.details.kinds.iter().filter(|(_, kind)| **kind != SeatKind::RestrictedView);
    Arc::new(kinds.map(|(seat, kind)| (seat.clone(), *kind)).collect())
}

/// Whether a seat of this kind is kept from whoever comes.
fn is_kept(kind: SeatKind, policy: &Policy, showing: &Showing, now: Timestamp) -> bool {
    let until = policy.wheelchair_until(showing.starts_at);
    match kind {
        SeatKind::House => true,
        SeatKind::Wheelchair => until.is_some_and(|until| now < until),
        SeatKind::Companion => policy.companion_with_wheelchair && until.is_none_or(|until| now < until),
        SeatKind::RestrictedView => false,
    }
}

/// Showings whose free seats are all reserved. Finding that out takes a seat map, and a
/// sold-out chain has thousands of them, so each status passes this on to the next.
#[derive(Debug, Clone, Default)]
pub(crate) struct OnlyReserved(Arc<Mutex<HashMap<ShowingId, (Offset, Premises)>>>);

/// What that finding depends on, besides the seat map.
#[derive(Debug, PartialEq, Eq)]
struct Premises {
    free: u64,
    kept: [bool; 2],
}

impl OnlyReserved {
    fn lock(&self) -> MutexGuard<'_, HashMap<ShowingId, (Offset, Premises)>> {
        self.0.lock()
    }
}

impl QueryState {
    /// Whether nobody who comes in now would find a seat. Where none are sold here, it
    /// is never so.
    pub(crate) async fn is_sold_out(
        &self,
        opening: &OpeningId,
        partition: Partition,
        policy: &Policy,
        halls: &Halls,
        only_reserved: &OnlyReserved,
    ) -> Result<bool, Problem> {
        let (showings, now) = (&halls.showings.value.all, Timestamp::now());
        let is_sold = |showing: &&Showing| !showing.cancelled && now < policy.sold_until(showing.starts_at);
        let position = halls.position();
        let notes = self.notes(opening, partition, Wanted::at(0)).await?;
        for showing in showings.iter().filter(is_sold) {
            let free = halls.free_in(&showing.showing);
            if free == 0 {
                continue;
            }
            let kinds = [SeatKind::Wheelchair, SeatKind::Companion];
            let premises = Premises { free, kept: kinds.map(|kind| is_kept(kind, policy, showing, now)) };
            let still_holds = |(at, then): &(Offset, Premises)| {
                *then == premises && notes.value.seats_as_at(&showing.showing, *at)
            };
            if only_reserved.lock().get(&showing.showing).is_some_and(still_holds) {
                continue;
            }
            let reserved = self.reserved(opening, partition, &showing.plan).await?;
            let kept = |seat: &SeatId| {
                !showing.released.contains(seat)
                    && reserved.get(seat).is_some_and(|kind| is_kept(*kind, policy, showing, now))
            };
            // Most often there are more free seats than any that are kept.
            if free > reserved.keys().filter(|seat| kept(seat)).count() as u64 {
                return Ok(false);
            }
            let shown = self.seats(opening, partition, &showing.showing, Wanted::at(0)).await?;
            let seats = shown.value.iter().flat_map(|shown| &shown.map.seats);
            if seats.filter(|seat| seat.state == SeatState::Free).any(|seat| !kept(&seat.seat)) {
                return Ok(false);
            }
            only_reserved.lock().insert(showing.showing.clone(), (shown.position.min(position), premises));
        }
        Ok(!showings.is_empty())
    }

    /// Those of a plan, read once.
    pub(crate) async fn reserved(
        &self,
        opening: &OpeningId,
        partition: Partition,
        plan: &PlanName,
    ) -> Result<Reserved, Problem> {
        let read = |kept: Option<Arc<Cached<Reserved>>>| async move {
            if let Some(kept) = kept {
                return Ok((Arc::clone(&kept.value), kept.position));
            }
            read_bookings("plan");
            let found = self.bookings.plan(opening, partition, plan).await.map_err(away)?;
            Ok::<_, Problem>((found.value.as_ref().map(reserved_in).unwrap_or_default(), found.position))
        };
        Ok(Arc::clone(&self.reserved.get(opening, plan.clone(), Wanted::at(0), read).await?.value))
    }
}
