//! Checks exchanges, as far as one opening's events determine them. [`super::exchange_steps`] compares two openings.

use usher_events::event::{
    BookingCancelled, BookingConfirmed, BookingExchanged, Difference, ExchangeLink, ExchangeStarted,
    ExchangeUndone,
};
use usher_events::ids::{HoldId, Ticket};
use usher_events::plan::Money;

use super::check::{ActorKind, EventCheck};
use super::fares::signed_difference;
use super::payments::are_same_seats;
use super::sale::SaleState;
use super::tickets::BOX_OFFICE_INDEX;

/// Checks that the credit and the difference in `link` add up to the new booking's `price`.
fn check_difference(check: &mut EventCheck<'_>, link: &ExchangeLink, price: Option<&Money>) {
    let counts = |credit: &Money| credit.amount > 0 && price.is_some_and(|it| it.currency == credit.currency);
    check
        .require(link.credit.as_ref().is_none_or(counts), "a credit above zero, in the new price's currency");

    let credit = link.credit.as_ref().map_or(0, |credit| credit.amount);
    let difference = price.map(|price| Difference {
        amount: signed_difference(price.amount, credit),
        currency: price.currency.clone(),
    });
    check.expect_field("difference", &link.difference, &difference);
}

fn require_other_opening(check: &mut EventCheck<'_>, link: &ExchangeLink) {
    check.require(link.opening != *check.recorded.opening, "a booking in another opening");
}

impl SaleState {
    pub(super) fn on_booking_exchanged(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingExchanged,
    ) -> Option<()> {
        let BookingExchanged { old, kept, new, .. } = event;
        check.require_actor(&[ActorKind::Operator]);
        check.expect_time("old.at", old.at, check.at);
        check.expect_time("new.at", new.at, check.at);
        self.require_unused_id(check, new.booking.0.as_bytes()).then_some(())?;

        let index = self.find_cancelled_booking(check, old)?;
        let credit = self.check_exchangeable(check, index);
        let to_old = check.require_some(new.exchanged_from.as_deref(), "a link to the old booking")?;
        let link = |booking, showing| ExchangeLink {
            opening: check.recorded.opening.clone(),
            booking,
            showing,
            credit: credit.clone(),
            difference: to_old.difference.clone(),
        };
        let expected_to_old = link(old.booking, old.showing.clone());
        let expected_to_new = link(new.booking, new.showing.clone());
        check.expect_field("new.exchanged_from", to_old, &expected_to_old);
        check.expect_field("old.exchanged_for", &old.exchanged_for.as_deref(), &Some(&expected_to_new));

        let is_booked = |seat| old.showing == new.showing && old.freed.contains(seat);
        check
            .require(kept.iter().all(is_booked), "`kept` seats of the old booking, in the new one's showing");
        self.cancel_seats(check, old, index, kept);

        let hold = self.gather_new_seats(check, event)?;
        self.book_replacement(check, new, to_old, hold);
        Some(())
    }

    /// Checks the new booking's seats and fares, and returns its hold, which then includes the kept seats.
    fn gather_new_seats(&mut self, check: &mut EventCheck<'_>, event: &BookingExchanged) -> Option<u32> {
        let BookingExchanged { old, kept, new, .. } = event;
        let showing = self.seats.find(check, &new.showing)?;
        let shown = self.seats.showing(showing);
        let existing = match new.hold == HoldId(new.booking.0) {
            true => None,
            false => Some(self.find_new_seats_hold(check, new)?),
        };

        let mut expected_seats = kept.clone();
        let mut earlier_fares = old.fares.restricted_to(kept);
        if let Some(hold) = existing.map(|index| &self.holds.list[index]) {
            expected_seats.extend(shown.hall.seat_ids(&hold.seats));
            earlier_fares.0.extend(hold.details().fares.0.clone());
        }
        check.expect_field("new.seats", &new.seats, &expected_seats);
        let seats = shown.checked_indexes(check, &expected_seats);
        check.require(!seats.is_empty(), "at least one seat");
        check.require(
            shown.are_valid_exchange_fares(&seats, &earlier_fares, &new.fares),
            "the fares that the seats or their new ticket types have, or the amounts that staff stated",
        );

        let Some(hold) = existing else {
            return Some(self.add_hold(new.hold, BOX_OFFICE_INDEX, showing, &seats, check.at, &new.fares));
        };
        if !kept.is_empty() {
            self.change_selection(hold, seats, &new.fares);
        }
        Some(hold)
    }

    /// Finds the box office's live hold that an exchange books.
    fn find_new_seats_hold(&self, check: &mut EventCheck<'_>, new: &BookingConfirmed) -> Option<u32> {
        let index = self.live_hold(check, new.hold, &Ticket::HOUSE)?;
        let showing = self.seats.showing(self.holds.list[index].showing).id();
        check.expect_field("showing", &new.showing, showing);

        (new.showing == *showing).then_some(index)
    }

    /// Checks what the new bookings of all exchanges have in common, and books the hold at `hold_index`.
    fn book_replacement(
        &mut self,
        check: &mut EventCheck<'_>,
        new: &BookingConfirmed,
        to_old: &ExchangeLink,
        hold_index: u32,
    ) {
        let payment = self.check_not_settled(check, hold_index, &new.payment_reference);
        let hold = &self.holds.list[hold_index];
        let shown = self.seats.showing(hold.showing);
        check.require(!shown.showing.cancelled, "a showing that takes place");
        check.expect_field("ticket", &new.ticket, &Ticket::HOUSE);
        check.expect_field("late", &new.late, &false);
        check_difference(check, to_old, shown.total_price(hold, &new.seats, &new.fares).as_ref());

        self.book_hold(check, new, hold_index, payment);
    }

    /// Checks that a booking may be exchanged, and returns its credit: what was paid for it at the venue.
    fn check_exchangeable(&self, check: &mut EventCheck<'_>, index: u32) -> Option<Money> {
        let booking = &self.bookings.list[index];
        self.require_changeable(check, booking);

        let hold = &self.holds.list[booking.hold_index];
        let shown = self.seats.showing(hold.showing);
        let seats = shown.hall.seat_ids(&booking.seats);
        check.require(!booking.is_any_checked_in(&seats), "seats that are not checked in");

        let price = shown.total_price(hold, &seats, booking.fares());
        price.filter(|price| booking.is_paid && booking.is_payable_at_venue && price.amount > 0)
    }

    pub(super) fn on_exchange_started(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &ExchangeStarted,
    ) -> Option<()> {
        let link = &*event.new;
        check.require_actor(&[ActorKind::Operator]);
        require_other_opening(check, link);
        self.mark_id_used(check, link.booking.0.as_bytes());

        let index = self.find_booking(check, (event.booking, &event.ticket, &event.showing), None)?;
        let credit = self.check_exchangeable(check, index);
        check.expect_field("new.credit", &link.credit, &credit);

        // Only the other opening knows the price. Here, the credit and the difference must merely add up to one.
        let price = link.difference.as_ref().map(|difference| Money {
            amount: credit.map_or(0, |credit| credit.amount).saturating_add_signed(difference.amount),
            currency: difference.currency.clone(),
        });
        check_difference(check, link, price.as_ref());

        self.bookings.unfinished_exchanges.insert(event.booking, link.clone());
        Some(())
    }

    /// Checks the new booking of an exchange that started in another opening.
    pub(super) fn on_exchange_booked(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingConfirmed,
        to_old: &ExchangeLink,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Operator]);
        require_other_opening(check, to_old);
        self.require_unused_id(check, event.booking.0.as_bytes());

        // The seats and fares are those of the quote. The hold and the prices may have changed since.
        let index = self.find_new_seats_hold(check, event)?;
        let hold = &self.holds.list[index];
        let held = self.seats.showing(hold.showing).hall.seat_ids(&hold.seats);
        check.require(are_same_seats(&event.seats, &held), "the seats of its hold");
        check.expect_field("fares", &event.fares, &event.fares.restricted_to(&held));

        self.book_replacement(check, event, to_old, index);
        Some(())
    }

    /// Checks the cancellation that ends an exchange whose new booking is in another opening.
    pub(super) fn on_exchange_finished(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingCancelled,
        to_new: &ExchangeLink,
    ) -> Option<()> {
        let index = self.find_cancelled_booking(check, event)?;
        self.end_exchange(check, index, to_new);
        self.cancel_seats(check, event, index, &[]);
        Some(())
    }

    pub(super) fn on_exchange_undone(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &ExchangeUndone,
    ) -> Option<()> {
        let index = self.find_booking(check, (event.booking, &event.ticket, &event.showing), None)?;
        self.end_exchange(check, index, &event.new);
        Some(())
    }

    fn end_exchange(&mut self, check: &mut EventCheck<'_>, booking_index: u32, to_new: &ExchangeLink) {
        check.require_actor(&[ActorKind::Operator]);
        let started = self.bookings.unfinished_exchanges.remove(&self.bookings.list[booking_index].id);
        check.require(started.as_ref() == Some(to_new), "an unfinished exchange with the same terms");
    }
}
