//! Moving a showing to another hall. An unsold showing may move to any hall. Otherwise the new hall may only
//! add seats.

use std::collections::HashSet;
use std::sync::Arc;

use usher_events::event::HallChanged;
use usher_events::plan::{SeatLabel, Showing};
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::{Hall, Inventory, ShowingSeats};
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::schedule::checks::check_showing_limits;
use crate::{ApplyError, Decision, Refusal};

/// Maps a showing's seat indexes from its old hall to its new one. It must be applied to every stored seat
/// index, such as those in holds and bookings.
pub(crate) struct Reseating {
    showing: ShowingIndex,
    old_hall: Arc<Hall>,
    /// Whether all seats are reset to the new plan's initial state, so that no old seat carries over.
    is_fresh: bool,
    /// The new index of each old seat.
    new_indexes: Vec<Option<SeatIndex>>,
}

impl Reseating {
    /// Remaps `seats` if `showing` is the one that changed hall, and drops seats that do not carry over.
    pub(crate) fn apply(&self, showing: ShowingIndex, seats: &mut Vec<SeatIndex>) {
        if showing == self.showing {
            *seats = seats.iter().filter_map(|seat| self.new_indexes[seat.position()]).collect();
        }
    }

    /// The labels of `seats` in the old hall, if [`Self::apply`] is going to drop them.
    pub(crate) fn dropped_labels(
        &self,
        showing: ShowingIndex,
        seats: &[SeatIndex],
    ) -> Option<Vec<SeatLabel>> {
        let drops = self.is_fresh && showing == self.showing && !seats.is_empty();
        drops.then(|| self.old_hall.labels(seats.iter().copied()))
    }
}

impl Inventory {
    /// Replaces the showing at `at` with `showing`. Admission tickets state seats and prices, so unless the showing
    /// is unsold, every seat must keep its name and price.
    pub(crate) fn change_hall(
        &self,
        now: Timestamp,
        at: ShowingIndex,
        mut showing: Showing,
        is_unsold: bool,
    ) -> Result<Decision, Refusal> {
        let (old, new) = self.hall_of(at).zip(self.halls.get(&showing.plan)).ok_or(Refusal::UnknownPlan)?;
        if showing.cancelled {
            return Err(Refusal::invalid("plan", "the hall of a cancelled showing cannot be changed"));
        }

        check_showing_limits(
            "plan",
            self.showings.len(),
            self.seat_count() - old.seats.len() + new.seats.len(),
        )?;

        let differs = |at, seat| old.labels([SeatIndex::new(at)]) != new.labels(new.find_seat(seat));
        if is_unsold {
            showing.released.clear();
        } else if let Some((_, seat)) = old.seats.iter().enumerate().find(|(at, seat)| differs(*at, seat)) {
            return Err(Refusal::HallInUse { showing: showing.showing, seat: seat.clone() });
        }

        if showing.shares_hall && !is_unsold {
            self.check_can_share(at, &showing)?;
        }

        let carried_over = |seat| old.find_seat(&new.seat_id(seat)).filter(|_| !is_unsold);
        let is_still_blocked = |seat| carried_over(seat).is_none_or(|seat| self.is_blocked(at, seat));
        new.check_prices_with_blocks("prices", &showing.prices, is_still_blocked)?;

        Ok(Decision::Accepted(HallChanged { at: now, showing, fresh: is_unsold }.into()))
    }

    // --- applying events ---

    pub(crate) fn hall_changed(
        &mut self,
        event: &HallChanged,
        policy: &Policy,
    ) -> Result<Reseating, ApplyError> {
        let at = self.resolve_showing(&event.showing.showing)?;
        let plan = &event.showing.plan;
        let halls = self.hall_of(at).cloned().zip(self.halls.get(plan).map(Arc::clone));
        let (old_hall, new) = halls.ok_or_else(|| ApplyError::Plan(plan.clone()))?;
        let new_indexes =
            old_hall.seats.iter().map(|seat| new.find_seat(seat).filter(|_| !event.fresh)).collect();
        let reseating = Reseating { showing: at, old_hall, is_fresh: event.fresh, new_indexes };

        let reasons = Vec::from_iter(self.block_reasons_in(at));
        self.block_reasons.retain(|(showing, _), _| *showing != at);
        self.invalidate_availability();
        let before =
            std::mem::replace(&mut self.showings[at.position()], ShowingSeats::new(&event.showing, &new));
        self.showings[at.position()].set_aside = before.set_aside;
        self.changes.renewed.push(at);
        for state in SeatState::ALL {
            let seats = before.states.iter().zip(&reseating.new_indexes).filter(|(was, _)| **was == state);
            self.set_seat_states(at, &seats.filter_map(|(_, seat)| *seat).collect::<Vec<_>>(), state, policy);
        }
        self.set_released_house_seats(&event.showing, policy)?;
        for (seat, reason) in reasons {
            self.block_reasons
                .extend(reseating.new_indexes[seat.position()].map(|seat| ((at, seat), reason)));
        }

        self.sold_later.change_showing(at, |seats| reseating.apply(at, seats));
        let stayed: HashSet<SeatIndex> = reseating.new_indexes.iter().flatten().copied().collect();
        self.schedule_delayed_seats(at, &new, |seat| !stayed.contains(&seat));
        Ok(reseating)
    }
}
