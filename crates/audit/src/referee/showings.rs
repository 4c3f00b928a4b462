//! Plans and showings, and changes to them.

use std::sync::Arc;

use usher_events::event::{HallChanged, HouseSeatsReleased, PlanAdded, ShowingAdded, ShowingChanged};
use usher_events::ids::PlanName;
use usher_events::plan::{Plan, Showing};

use super::Broken;
use super::check::{By, Check, narrow};
use super::hall::Hall;
use super::sale::Sale;
use super::seats::{BLOCKED, FREE, Shown};

/// Checks the details of a showing if staff changed any. Cancelling alone works whatever they are.
fn check_details(check: &mut Check<'_>, before: &Showing, after: &Showing) {
    let (plan, released) = (after.plan.clone(), after.released.clone());
    if *after != (Showing { cancelled: after.cancelled, plan, released, ..before.clone() }) {
        check.showing(after);
    }
}

impl Sale {
    pub(super) fn plan_added(&mut self, check: &mut Check<'_>, event: &PlanAdded) {
        check.actor(&[By::Operator]);
        self.require_not_closed(check);
        self.add_plan(check, &event.name, &event.plan);
    }

    pub(super) fn add_plan(&mut self, check: &mut Check<'_>, name: &PlanName, plan: &Plan) {
        check.plan(plan);
        let before = self.seats.halls.insert(name.clone(), Arc::new(Hall::new(plan)));
        check.require(before.is_none(), "a plan name that was not used before");
    }

    pub(super) fn showing_added(&mut self, check: &mut Check<'_>, event: &ShowingAdded) -> Option<()> {
        check.actor(&[By::Operator]);
        self.require_not_closed(check);
        self.add_showing(check, &event.showing)
    }

    pub(super) fn add_showing(&mut self, check: &mut Check<'_>, showing: &Showing) -> Option<()> {
        check.showing(showing);
        let is_new = !self.seats.index.contains_key(&showing.showing);
        check.need(is_new.then_some(()), "a showing id that was not used before")?;
        let hall = self.hall_for(check, showing)?;
        let at = narrow(self.seats.showings.len());
        self.seats.index.insert(showing.showing.clone(), at);
        self.seats.showings.push(Shown::new(showing, &hall));
        hall.opens.iter().for_each(|(time, seat)| self.returns.unblock_at(*time, at, &[*seat]));
        Some(())
    }

    fn hall_for(&self, check: &mut Check<'_>, showing: &Showing) -> Option<Arc<Hall>> {
        let hall = check.need(self.seats.halls.get(&showing.plan), "a plan that exists")?;
        check.prices(showing, hall);
        Some(Arc::clone(hall))
    }

    pub(super) fn showing_changed(&mut self, check: &mut Check<'_>, event: &ShowingChanged) -> Option<()> {
        check.actor(&[By::Operator]);
        let (at, after) = (self.seats.find(check, &event.showing.showing)?, &event.showing);
        let shown = self.seats.shown_mut(at);
        let before = std::mem::replace(&mut shown.showing, after.clone());
        check.require(*after != before, "a change");
        check.field("showing.plan", &after.plan, &before.plan);
        check.field("showing.released", &after.released, &before.released);
        check_details(check, &before, after);
        check.prices(after, &shown.hall);
        if after.cancelled && !before.cancelled {
            self.call_off(check, at);
        }
        Some(())
    }

    /// The holds of a cancelled showing expire at once, and a timer must cancel its bookings.
    fn call_off(&mut self, check: &Check<'_>, showing: u32) {
        for hold in self.holds.live_in(showing).collect::<Vec<_>>() {
            self.holds.set_deadline(hold, check.at);
            self.tickets.person_mut(self.holds.list[hold].owner).lost_showing = true;
        }
        for booking in self.bookings.list.items.iter().filter(|booking| !booking.seats.is_empty()) {
            let hold = &self.holds.list[booking.hold];
            if hold.showing == showing {
                self.bookings.called_off.insert(booking.id);
                self.tickets.person_mut(hold.owner).lost_showing = true;
            }
        }
    }

    pub(super) fn hall_changed(&mut self, check: &mut Check<'_>, event: &HallChanged) -> Option<()> {
        check.actor(&[By::Operator]);
        let (at, after) = (self.seats.find(check, &event.showing.showing)?, &event.showing);
        let (new, old) = (self.hall_for(check, after)?, self.seats.shown(at));
        let is_unsold = !old.was_booked && self.holds.live_in(at).next().is_none();
        let is_added_again = old.showing.cancelled && is_unsold && !self.is_closed();
        check.require(after.plan != old.showing.plan || is_added_again, "another plan");
        check.require(!after.cancelled, "a showing that is not cancelled");
        check.field("fresh", &event.fresh, &is_unsold);
        let released = if is_unsold { Default::default() } else { old.showing.released.clone() };
        check.field("showing.released", &after.released, &released);
        check_details(check, &old.showing, after);

        let moved: Vec<_> =
            old.hall.seats.iter().map(|seat| new.find(seat).filter(|_| !event.fresh)).collect();
        let mut shown = Shown::new(after, &new);
        shown.was_booked = old.was_booked;
        shown.released = after.released.iter().filter_map(|seat| new.find(seat)).collect();
        for ((seat, holder), to) in (0..).zip(&old.holders).zip(&moved) {
            let is_same = || old.hall.label(seat) == to.and_then(|to| new.label(to));
            check
                .require(is_unsold || is_same(), "a plan with all seats as before, once any is held or sold");
            if let Some(to) = to {
                shown.set(&[*to], *holder);
            } else if let Some(hold) = self.holds.list.items.get(*holder as usize) {
                let (showing, seat) = (old.id().clone(), old.hall.id(seat).clone());
                check.broke(Broken::SeatLost { showing, seat, hold: hold.id });
            }
        }
        let old = std::mem::replace(self.seats.shown_mut(at), shown);
        self.renumber_seats(at, &old.hall, &moved, event.fresh);
        let is_new = |seat: u32| event.fresh || old.hall.find(new.id(seat)).is_none();
        for (time, seat) in new.opens.iter().filter(|(_, seat)| is_new(*seat)) {
            self.returns.unblock_at(*time, at, &[*seat]);
        }
        Some(())
    }

    /// `moved` has the new index of each seat of the `old` hall.
    fn renumber_seats(&mut self, showing: u32, old: &Hall, moved: &[Option<u32>], is_fresh: bool) {
        let renumbered =
            |seats: &[u32]| seats.iter().filter_map(|seat| moved[*seat as usize]).collect::<Vec<_>>();
        for hold in self.holds.list.items.iter_mut().filter(|hold| hold.showing == showing) {
            if is_fresh && !hold.seats.is_empty() {
                hold.details_mut().former_seats =
                    hold.seats.iter().filter_map(|seat| old.label(*seat)).collect();
            }
            hold.seats = renumbered(&hold.seats).into();
        }
        for booking in &mut self.bookings.list.items {
            if self.holds.list[booking.hold].showing == showing {
                booking.seats = renumbered(&booking.seats).into();
            }
        }
        self.returns.renumber(showing, renumbered);
    }

    pub(super) fn house_seats_released(
        &mut self,
        check: &mut Check<'_>,
        event: &HouseSeatsReleased,
    ) -> Option<()> {
        check.actor(&[By::Operator]);
        let (at, after) = (self.seats.find(check, &event.showing.showing)?, &event.showing);
        let shown = self.seats.shown_mut(at);
        let before = std::mem::replace(&mut shown.showing.released, after.released.clone());
        check.field("showing", after, &shown.showing);
        check.require(before.is_subset(&after.released) && before != after.released, "more released seats");
        let added = shown.indexes(check, &after.released.difference(&before).cloned().collect::<Vec<_>>());
        check.require(added.iter().all(|seat| shown.hall.is_the_houses(*seat)), "house seats");
        shown.released = after.released.iter().filter_map(|seat| shown.hall.find(seat)).collect();
        let unblocked = shown.indexes(check, &event.unblocked);
        self.unblock_by_hand(check, at, &unblocked);
        let is_blocked = |seat: &u32| self.seats.shown(at).all_are(&[*seat], BLOCKED);
        check.require(!added.iter().any(is_blocked), "that the released seats are unblocked");
        Some(())
    }

    pub(super) fn unblock_by_hand(&mut self, check: &mut Check<'_>, showing: u32, seats: &[u32]) {
        let shown = self.seats.shown(showing);
        check.require(shown.all_are(seats, BLOCKED), "seats that are blocked");
        let is_kept = |seat: &u32| {
            shown.hall.is_the_houses(*seat) && !shown.showing.released.contains(shown.hall.id(*seat))
        };
        check.require(!seats.iter().any(is_kept), "that house seats among them are released");
        self.replace_unheld(showing, seats, FREE);
    }
}
