//! Queries that list or count an opening's in-memory bookings.

use std::collections::BTreeMap;

use usher_events::ids::{RefundId, ShowingId, Ticket};
use usher_events::ledger;
use usher_events::states::SeatState;
use usher_log::record::Offset;

use super::super::{
    BookedSeats, BookingView, CommonFilter, GuestCounts, HoldView, Refund, RefundView, ShowingStock,
};
use super::bookings::Bookings;

impl Bookings {
    /// Returns the refund with the id `only`, or all refunds in arbitrary order if `only` is `None`.
    pub(super) fn refund_views(&self, only: Option<RefundId>) -> impl Iterator<Item = RefundView> {
        let all = only.is_none().then(|| self.refunds.iter().map(|(_, refund)| refund));
        let selected = only.and_then(|id| self.refunds.get(&id));
        all.into_iter().flatten().chain(selected).filter_map(|refund| self.refund_view(refund))
    }

    /// The hold that the refunded payment was for.
    pub(super) fn refunded_hold(&self, due: &Refund) -> Option<&HoldView> {
        let of_booking = || Some(self.bookings.get(&due.refund.booking)?.hold);
        self.holds.get(&due.unbooked.map(|(hold, _)| hold).or_else(of_booking)?)
    }

    fn refund_view(&self, due: &Refund) -> Option<RefundView> {
        let booking = self.bookings.get(&due.refund.booking);
        let hold = self.refunded_hold(due)?;
        let reason = due.unbooked.map(|(_, reason)| reason);
        let listed = due.seats.as_deref().unwrap_or_default();
        let (seats, fares) = ledger::refunded(reason, listed, &due.fares, &hold.seats);
        Some(RefundView {
            refund: due.refund,
            reason,
            reference: booking.and_then(|booking| booking.reference.clone()),
            ticket: hold.ticket,
            payment_reference: due.payment_reference.clone(),
            showing: hold.showing.clone(),
            seats,
            fares,
            former_plan: hold.former_plan.clone(),
            due_at: Some(due.due_at),
            payment_method: if reason.is_some() {
                due.payment_method
            } else {
                booking?.method_of_whole_payment()
            },
            repayment: due.repayment,
            has_failed: due.has_failed,
            was_showing_cancelled: due.was_showing_cancelled,
            changed: due.changed,
        })
    }

    /// Returns a showing's bookings, or none unless one of them changed at `from` or later.
    fn of_showing(&self, showing: &ShowingId, from: Offset) -> impl Iterator<Item = &BookingView> + use<'_> {
        self.by_showing().bookings_if_changed(showing, from).iter().filter_map(|id| self.bookings.get(id))
    }

    /// Returns at least those bookings that are of the filter's showings and changed at `from` or later, in arbitrary
    /// order.
    pub(super) fn candidates<'a>(
        &'a self,
        filter: &'a CommonFilter,
        from: Offset,
    ) -> Box<dyn Iterator<Item = &'a BookingView> + 'a> {
        match (&filter.showing, &filter.showings) {
            (Some(showing), _) => Box::new(self.of_showing(showing, from)),
            (None, Some(listed)) => Box::new(listed.iter().flat_map(move |it| self.of_showing(it, from))),
            (None, None) if from == 0 => Box::new(self.bookings.iter().map(|(_, booking)| booking)),
            (None, None) => {
                Box::new(self.by_showing().changed_showings(from).flat_map(|it| self.of_showing(it, 0)))
            }
        }
    }

    pub(super) fn stock_of(&self, showing: &ShowingId) -> Option<ShowingStock> {
        let summary = self.brief.showing_summary(showing)?;
        let (seats, hall) = self.seats_and_hall(showing)?;

        let states = summary.seat_counts().by_state;
        let has_held_or_blocked =
            states.contains_key(&SeatState::Held) || states.contains_key(&SeatState::Blocked);
        let unbooked_changes = has_held_or_blocked.then(|| {
            seats.changed_since(hall, 0).into_iter().filter(|seat| seat.state != SeatState::Booked).collect()
        });

        let booked = |booking: &BookingView| BookedSeats {
            ticket: booking.ticket,
            seats: booking.seats.clone(),
            fares: booking.fares.clone(),
            unpaid: booking.unpaid,
            booked_at: booking.booked_at,
            paid_at: booking.paid_at,
        };
        let active = self.of_showing(showing, 0).filter(|booking| !booking.seats.is_empty());

        Some(ShowingStock {
            plan: summary.showing.plan.clone(),
            is_cancelled: summary.showing.cancelled,
            unbooked_changes,
            bookings: active.map(booked).collect(),
            guests: count_guests(self.of_showing(showing, 0)),
        })
    }

    /// Counts the guests of each showing in which a booking changed at `from` or later.
    pub(super) fn guest_counts(&self, from: Offset) -> BTreeMap<ShowingId, GuestCounts> {
        let changed = self.by_showing().changed_showings(from);
        changed.map(|showing| (showing.clone(), count_guests(self.of_showing(showing, 0)))).collect()
    }
}

fn count_guests<'a>(bookings: impl Iterator<Item = &'a BookingView>) -> GuestCounts {
    let mut guests = GuestCounts::default();
    for booking in bookings.filter(|booking| !booking.seats.is_empty()) {
        guests.bookings += 1;
        guests.seats += booking.seats.len() as u64;
        guests.checked_in += u64::from(booking.max_check_ins() > 0);
        guests.seats_in += booking.checked_in_seats() as u64;
        guests.twice += u64::from(booking.max_check_ins() > 1);
        guests.unpaid += u64::from(booking.unpaid);
        if booking.ticket == Ticket::HOUSE {
            guests.of_house.extend(booking.seats.iter().cloned());
        }
    }
    guests
}
