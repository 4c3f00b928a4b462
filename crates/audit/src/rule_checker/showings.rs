//! Checks the events that add or change plans and showings.

use std::collections::HashSet;
use std::slice;
use std::sync::Arc;

use usher_events::event::{
    Event, HallChanged, HouseSeatsReleased, PlanAdded, ShowingChanged, ShowingsChanged,
};
use usher_events::ids::PlanName;
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::venues::{name_key, showings_in};

use super::ViolationKind;
use super::check::{ActorKind, EventCheck, saturating_u32};
use super::hall::Hall;
use super::sale::SaleState;
use super::seats::{BLOCKED, FREE, ShowingSeats};

const SHARED_SEATS: &str = "seats that a shared hall's plan does not leave to other showings";

/// Validates a showing's details if staff changed any. A cancellation or the end of the sale alone is accepted even
/// if the details are invalid.
fn validate_changed_details(check: &mut EventCheck<'_>, before: &Showing, after: &Showing) {
    let plan = after.plan.clone();
    let released = after.released.clone();
    if *after
        != (Showing {
            cancelled: after.cancelled,
            sale_ended: after.sale_ended,
            plan,
            released,
            ..before.clone()
        })
    {
        check.validate_showing(after);
    }
}

impl ShowingSeats {
    /// Requires a price for each of `seats`, unless the showing has no prices at all.
    pub(super) fn require_priced(&self, check: &mut EventCheck<'_>, seats: impl IntoIterator<Item = u32>) {
        let is_priced = |seat| !self.hall.is_unpriced(seat, &self.showing.prices);
        check.require(
            check.is_before_0_10 || seats.into_iter().all(is_priced),
            "a price for every seat on sale",
        );
    }

    /// Requires a price for every seat, except those that the plan blocks for good and that are still blocked.
    fn require_complete_prices(&self, check: &mut EventCheck<'_>) {
        let hall = &self.hall;
        let is_on_sale =
            |seat: &u32| !hall.blocks_for_good(*seat) || !self.all_have_holder(&[*seat], BLOCKED);
        self.require_priced(check, hall.seats_without_plan_price().filter(is_on_sale));
    }
}

/// Whether a change gives a showing without a time zone its venue's.
fn derives_time_zone(before: &Showing, after: &Showing) -> bool {
    (before.starts_at, &before.venue, &before.time_zone) != (after.starts_at, &after.venue, &after.time_zone)
}

/// Whether `event` gives one of its showings seats from a plan.
fn gets_new_seats(event: &Event, showing: &Showing) -> bool {
    matches!(event, Event::HallChanged(_))
        || matches!(event, Event::ShowingsChanged(many) if many.seats.contains_key(&showing.showing))
}

/// Whether a showing can get new seats in this way only by reusing the id of a cancelled one.
fn must_be_added_again(before: &Showing, after: &Showing) -> bool {
    after.plan == before.plan
        || before.sale_ended && !after.sale_ended
        || !keeps_basis_and_mark(before, after)
}

/// A change can replace a price basis or an import mark. It can remove only the basis, together with the prices.
fn keeps_basis_and_mark(before: &Showing, after: &Showing) -> bool {
    // The prices of single seats have no bearing on the basis.
    let had_prices = !before.prices.category_prices.is_empty() || !before.prices.ticket_types.is_empty();
    let loses_prices = had_prices && after.prices.is_empty();

    (after.price_basis.is_some() || before.price_basis.is_none() || loses_prices)
        && (after.import_mark.is_some() || before.import_mark.is_none())
}

impl SaleState {
    /// Requires a time zone of each of `showings` if another of them at its venue has one, or an existing showing does.
    /// A single showing's former zone does not count.
    pub(super) fn require_venue_zones(&self, check: &mut EventCheck<'_>, showings: &[Showing]) {
        if check.is_before_0_10 || showings.iter().all(|showing| showing.time_zone.is_some()) {
            return;
        }

        let venue = |showing: &Showing| showing.venue.as_deref().map(name_key);
        let existing = self.seats.showings.iter().map(|shown| &shown.showing);
        let others = existing.filter(|it| !matches!(showings, [only] if only.showing == it.showing));
        let with_zone: HashSet<_> =
            others.chain(showings).filter(|it| it.time_zone.is_some()).map(venue).collect();
        let lacks_zone =
            |showing: &Showing| showing.time_zone.is_none() && with_zone.contains(&venue(showing));
        check.require(!showings.iter().any(lacks_zone), "a time zone where the venue has one");
    }

    pub(super) fn on_plan_added(&mut self, check: &mut EventCheck<'_>, event: &PlanAdded) {
        check.require_actor(&[ActorKind::Operator]);
        self.require_not_closed(check);
        self.add_plan(check, &event.name, &event.plan);
    }

    pub(super) fn add_plan(&mut self, check: &mut EventCheck<'_>, name: &PlanName, plan: &Plan) {
        check.validate_plan(plan);
        let before = self.seats.halls.insert(name.clone(), Arc::new(Hall::new(name, plan)));
        check.require(before.is_none(), "a plan name that was not used before");
    }

    /// Checks an event that adds or changes one showing or several. Each is checked as it would be alone.
    pub(super) fn on_showings_changed(&mut self, check: &mut EventCheck<'_>) {
        let event = check.recorded.event;
        check.require_actor(&[ActorKind::Operator]);
        if let Event::ShowingsChanged(ShowingsChanged { showings, seats, .. }) = event {
            let ids = HashSet::<_>::from_iter(showings.iter().map(|it| &it.showing));
            check.require(showings.len() > 1, "several showings");
            check.require(ids.len() == showings.len(), "each showing only once");
            check.require(seats.keys().all(|id| ids.contains(id)), "`seats` only for its showings");
        }

        // The writer derives zones and prices for all of the showings before it applies any.
        let mut added = Vec::new();
        for showing in showings_in(event) {
            let before =
                self.seats.showing_indexes.get(&showing.showing).map(|it| &self.seats.showing(*it).showing);
            match before
                .filter(|before| !(gets_new_seats(event, showing) && must_be_added_again(before, showing)))
            {
                None => added.push(showing.clone()),
                Some(before) if derives_time_zone(before, showing) => {
                    self.require_venue_zones(check, slice::from_ref(showing));
                }
                Some(_) => {}
            }
        }
        self.require_venue_zones(check, &added);
        added.iter().for_each(|showing| self.require_standard_prices(check, showing));

        for part in event.parts() {
            if let Event::ShowingAdded(part) = &*part {
                self.require_not_closed(check);
                self.add_showing(check, &part.showing);
            } else if let Event::ShowingChanged(part) = &*part {
                self.on_showing_changed(check, part);
            } else if let Event::HallChanged(part) = &*part {
                self.on_hall_changed(check, part);
            }
        }
    }

    pub(super) fn add_showing(&mut self, check: &mut EventCheck<'_>, showing: &Showing) -> Option<()> {
        check.validate_showing(showing);
        let is_new = !self.seats.showing_indexes.contains_key(&showing.showing);
        check.require_some(is_new.then_some(()), "a showing id that was not used before")?;
        let hall = self.hall_for(check, showing)?;
        let index = saturating_u32(self.seats.showings.len());
        self.seats.showing_indexes.insert(showing.showing.clone(), index);
        self.seats.showings.push(ShowingSeats::new(showing, &hall));
        self.seats.showing(index).require_complete_prices(check);
        hall.release_times.iter().for_each(|(time, seat)| self.returns.unblock_at(*time, index, &[*seat]));
        self.record_gain(index, check.at);
        Some(())
    }

    fn hall_for(&self, check: &mut EventCheck<'_>, showing: &Showing) -> Option<Arc<Hall>> {
        let hall = check.require_some(self.seats.halls.get(&showing.plan), "a plan that exists")?;
        check.validate_prices(&showing.prices, hall);
        Some(Arc::clone(hall))
    }

    /// Requires that a showing sells none of the seats that `plan` leaves to other showings, now or later.
    fn require_can_share(&self, check: &mut EventCheck<'_>, index: u32, plan: &Hall) {
        let shown = self.seats.showing(index);
        let later = self.returns.due_seats(index, Timestamp::MAX);
        let left = (0..).zip(&plan.seats).filter(|(seat, _)| plan.blocks_for_good(*seat));

        let left = Vec::from_iter(left.filter_map(|(_, id)| shown.hall.find(id)));
        let are_off_sale =
            shown.all_have_holder(&left, BLOCKED) && !left.iter().any(|seat| later.contains(seat));
        check.require(are_off_sale, "that the seats which a shared hall's plan blocks are blocked");
    }

    fn on_showing_changed(&mut self, check: &mut EventCheck<'_>, event: &ShowingChanged) -> Option<()> {
        let index = self.seats.find(check, &event.showing.showing)?;
        let after = &event.showing;
        let shown = self.seats.showing_mut(index);
        let before = std::mem::replace(&mut shown.showing, after.clone());
        shown.key = shown.hall.key(after.venue.as_deref());
        check.require(*after != before, "a change");
        check.require(after.sale_ended || !before.sale_ended, "that a sale which has ended stays ended");
        check.require(keeps_basis_and_mark(&before, after), "that a price basis and an import mark are kept");
        check.expect_field("showing.plan", &after.plan, &before.plan);
        check.expect_field("showing.released", &after.released, &before.released);
        validate_changed_details(check, &before, after);
        if after.prices != before.prices {
            check.validate_prices(&after.prices, &shown.hall);
            shown.require_complete_prices(check);
        }
        if after.shares_hall && !before.shares_hall {
            self.require_can_share(check, index, &self.seats.showing(index).hall);
        }
        if after.cancelled && !before.cancelled {
            self.cancel_showing(check, index);
        }

        let is_moved = after.starts_at != before.starts_at || after.venue != before.venue;
        if is_moved || before.cancelled && !after.cancelled {
            self.record_gain(index, check.at);
        }
        Some(())
    }

    /// Applies a showing's cancellation: its holds expire immediately, and a timer must cancel its bookings.
    fn cancel_showing(&mut self, check: &EventCheck<'_>, showing: u32) {
        for hold in self.holds.live_holds_in_showing(showing).collect::<Vec<_>>() {
            self.holds.set_deadline(hold, check.at);
            self.tickets.person_mut(self.holds.list[hold].owner).had_showing_cancelled = true;
        }
        for booking in self.bookings.list.items.iter().filter(|booking| !booking.seats.is_empty()) {
            let hold = &self.holds.list[booking.hold_index];
            if hold.showing == showing {
                self.bookings.pending_cancellations.insert(booking.id);
                self.tickets.person_mut(hold.owner).had_showing_cancelled = true;
            }
        }
    }

    fn on_hall_changed(&mut self, check: &mut EventCheck<'_>, event: &HallChanged) -> Option<()> {
        let index = self.seats.find(check, &event.showing.showing)?;
        let after = &event.showing;
        let new = self.hall_for(check, after)?;
        let old = self.seats.showing(index);

        let is_unsold = !old.has_had_booking && self.holds.live_holds_in_showing(index).next().is_none();
        let is_added_again = old.showing.cancelled && is_unsold && !self.is_closed();
        check.require(
            is_added_again || !must_be_added_again(&old.showing, after),
            "another plan, and that the end of a sale, a price basis and an import mark are kept",
        );
        check.require(!after.cancelled, "a showing that is not cancelled");
        check.expect_field("fresh", &event.fresh, &is_unsold);
        let released = if is_unsold { Default::default() } else { old.showing.released.clone() };
        check.expect_field("showing.released", &after.released, &released);
        validate_changed_details(check, &old.showing, after);
        if after.shares_hall && !is_unsold {
            self.require_can_share(check, index, &new);
        }
        if is_unsold && !is_added_again && !check.is_before_0_10 {
            check.require(
                self.keeps_blocks(index, &new),
                "a plan that blocks the seats which staff have blocked",
            );
        }

        let moved: Vec<_> =
            old.hall.seats.iter().map(|seat| new.find(seat).filter(|_| !event.fresh)).collect();
        let mut shown = ShowingSeats::new(after, &new);
        shown.has_had_booking = old.has_had_booking;
        shown.set_aside = old.set_aside;
        shown.released_house_seats = after.released.iter().filter_map(|seat| new.find(seat)).collect();

        for ((seat, holder), to) in (0..).zip(&old.holders).zip(&moved) {
            let is_same = || old.hall.label(seat) == to.and_then(|to| new.label(to));
            check
                .require(is_unsold || is_same(), "a plan with all seats as before, once any is held or sold");
            if let Some(to) = to {
                shown.set_holder(&[*to], *holder);
                shown.block_reasons.extend(old.block_reasons.get(&seat).map(|reason| (*to, reason.clone())));
            } else if let Some(hold) = self.holds.list.items.get(*holder as usize) {
                let showing = old.id().clone();
                let seat = old.hall.seat_id(seat).clone();
                check.report(ViolationKind::SeatLost { showing, seat, hold: hold.id });
            }
        }

        shown.require_complete_prices(check);
        let old = std::mem::replace(self.seats.showing_mut(index), shown);

        self.renumber_seats(index, &old.hall, &moved, event.fresh);
        let is_new = |seat: u32| event.fresh || old.hall.find(new.seat_id(seat)).is_none();
        for (time, seat) in new.release_times.iter().filter(|(_, seat)| is_new(*seat)) {
            self.returns.unblock_at(*time, index, &[*seat]);
        }
        self.record_gain(index, check.at);
        Some(())
    }

    /// Maps stored seat indexes to a new hall. `moved` has the new index of each seat of the `old` hall.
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
            if self.holds.list[booking.hold_index].showing == showing {
                booking.seats = renumbered(&booking.seats).into();
            }
        }
        self.returns.remap_seats(showing, renumbered);
    }

    pub(super) fn on_house_seats_released(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &HouseSeatsReleased,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        let index = self.seats.find(check, &event.showing.showing)?;
        let after = &event.showing;
        let shown = self.seats.showing_mut(index);
        let before = std::mem::replace(&mut shown.showing.released, after.released.clone());
        check.expect_field("showing", after, &shown.showing);
        check.require(before.is_subset(&after.released) && before != after.released, "more released seats");
        let added =
            shown.checked_indexes(check, &after.released.difference(&before).cloned().collect::<Vec<_>>());
        check.require(added.iter().all(|seat| shown.hall.is_house_seat(*seat)), "house seats");
        check.require(!added.iter().any(|seat| shown.leaves_to_others(*seat)), SHARED_SEATS);
        shown.released_house_seats = after.released.iter().filter_map(|seat| shown.hall.find(seat)).collect();
        let unblocked = shown.checked_indexes(check, &event.unblocked);
        self.unblock_manually(check, index, &unblocked);
        let is_blocked = |seat: &u32| self.seats.showing(index).all_have_holder(&[*seat], BLOCKED);
        check.require(!added.iter().any(is_blocked), "that the released seats are unblocked");
        self.record_gain(index, check.at);
        Some(())
    }

    pub(super) fn unblock_manually(&mut self, check: &mut EventCheck<'_>, showing: u32, seats: &[u32]) {
        let shown = self.seats.showing(showing);
        check.require(shown.all_have_holder(seats, BLOCKED), "seats that are blocked");
        shown.require_priced(check, seats.iter().copied());
        check.require(!seats.iter().any(|seat| shown.leaves_to_others(*seat)), SHARED_SEATS);
        for seat in seats.iter().filter(|seat| shown.out_of_service.contains_key(*seat)) {
            check.report(ViolationKind::OutOfService {
                showing: shown.id().clone(),
                seat: shown.hall.seat_id(*seat).clone(),
            });
        }

        let is_house_only = |seat: &u32| {
            shown.hall.is_house_seat(*seat) && !shown.showing.released.contains(shown.hall.seat_id(*seat))
        };
        check.require(!seats.iter().any(is_house_only), "that house seats among them are released");
        self.set_unheld_seats(showing, seats, FREE);
    }
}
