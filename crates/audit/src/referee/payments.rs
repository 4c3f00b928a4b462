//! Payments: each ends once, in a booking or in a refund.

use std::hash::BuildHasher;

use usher_events::event::{
    BookingConfirmed, PaymentEnded, PaymentStarted, RefundDue, RefundPaid, RefundReason, TicketState,
};
use usher_events::ids::{PaymentReference, RefundId, SeatId};
use usher_events::policy::Payment;
use usher_events::prices::{Fare, Fares};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::Broken;
use super::check::{By, Check, narrow};
use super::fares::Repriced;
use super::holds::{Hold, Slow};
use super::sale::Sale;
use super::seats::FREE;
use super::tickets::HOUSE;

/// Whether two lists have the same seats, in any order.
pub(super) fn are_same(one: &[SeatId], other: &[SeatId]) -> bool {
    one == other || {
        let (mut one, mut other) = (one.to_vec(), other.to_vec());
        one.sort_unstable();
        other.sort_unstable();
        one == other
    }
}

impl Sale {
    /// The limit for a hold's booking: the one when its seats were chosen, or a higher one since.
    fn share(&self, hold: &Hold) -> u32 {
        hold.max_seats.max(self.policy.max_seats)
    }

    fn fits_share(&self, hold: &Hold) -> bool {
        hold.owner == HOUSE || self.tickets.booked(hold.owner) + narrow(hold.seats.len()) <= self.share(hold)
    }

    pub(super) fn payment_started(&mut self, check: &mut Check<'_>, event: &PaymentStarted) -> Option<()> {
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        let owner = self.holds.list[at].owner;
        match self.tickets.visit(owner).filter(|_| event.pay_by.is_none()) {
            Some(_) => check.actor(&[By::visitor(&event.ticket), By::Merchant, By::Operator]),
            None => check.actor(&[By::Merchant, By::Operator]),
        }
        self.use_id(check, event.payment.0.as_bytes());
        self.count_choice(check, owner);
        check.require(self.fits_share(&self.holds.list[at]), "room under `max_seats`");
        let hold = &mut self.holds.list[at];
        let (ordinary_deadline, details) = (hold.expires_at, hold.details_mut());
        details.payments.push(event.payment);
        if !std::mem::replace(&mut details.was_paying, true) {
            details.repriced = Repriced::No;
        }
        let Some(pay_by) = event.pay_by else { return Some(()) };
        let slow =
            details.slow.get_or_insert(Slow { since: check.at, ordinary_deadline, payments: Vec::new() });
        slow.payments.push(event.payment);
        let latest = self.policy.max_payment_s.map_or(check.at, |most_s| slow.since.plus_s(most_s));
        check.require(check.at < latest.min(pay_by), "time left under `max_payment_s`");
        check.require(
            (ordinary_deadline..=latest.max(ordinary_deadline)).contains(&pay_by),
            "a `pay_by` between the hold's deadline and the end of `max_payment_s`",
        );
        self.holds.set_deadline(at, pay_by);
        self.relist(at);
        Some(())
    }

    pub(super) fn payment_ended(&mut self, check: &mut Check<'_>, event: &PaymentEnded) -> Option<()> {
        check.actor(&[By::Merchant, By::Operator]);
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        let hold = &mut self.holds.list[at];
        let is_there = hold.owner == HOUSE || self.tickets.visit(hold.owner).is_some();
        let details = hold.details_mut();
        check.require(details.payments.contains(&event.payment), "a payment that is under way");
        details.payments.retain(|payment| *payment != event.payment);
        let last = details.slow.take_if(|slow| slow.payments == [event.payment]);
        if let Some(slow) = &mut details.slow {
            slow.payments.retain(|payment| *payment != event.payment);
        }
        let expires_at =
            last.map(|slow| if is_there { slow.ordinary_deadline.max(check.at) } else { check.at });
        check.field("expires_at", &event.expires_at, &expires_at);
        if let Some(expires_at) = expires_at {
            self.holds.set_deadline(at, expires_at);
            self.relist(at);
        }
        Some(())
    }

    /// Why a payment cannot book the hold, if it cannot.
    fn refund_reason(&self, hold: &Hold, at: Timestamp, is_for_other_seats: bool) -> Option<RefundReason> {
        let (shown, is_expired) = (self.seats.shown(hold.showing), hold.state == HoldState::Expired);
        Some(match hold.state {
            HoldState::Booked => RefundReason::AlreadyBooked,
            HoldState::Released => RefundReason::HoldReleased,
            _ if shown.showing.cancelled || hold.seats.is_empty() => RefundReason::TooLate,
            _ if is_for_other_seats => RefundReason::OtherSeats,
            _ if is_expired && at > hold.expires_at.plus_s(self.policy.late_payment_grace_s) => {
                RefundReason::TooLate
            }
            _ if is_expired && !shown.all_are(&hold.seats, FREE) => RefundReason::SeatsTaken,
            _ if !self.fits_share(hold) => RefundReason::TooManySeats,
            _ => return None,
        })
    }

    /// Checks that the payment of a hold was not settled before, and returns its hash.
    fn settle(&self, check: &mut Check<'_>, at: u32, payment: &PaymentReference) -> u64 {
        let (hold, hash) = (&self.holds.list[at], self.hasher.hash_one(payment));
        let is_booked = hold.state == HoldState::Booked && hold.payment == hash;
        if is_booked || self.bookings.refused.contains(&(at, hash)) {
            check.broke(Broken::SettledTwice { hold: hold.id, payment: payment.clone() });
        }
        hash
    }

    pub(super) fn booking_confirmed(
        &mut self,
        check: &mut Check<'_>,
        event: &BookingConfirmed,
    ) -> Option<()> {
        check.totals.bookings += 1;
        check.totals.booked += event.seats.len() as u64;
        let not_bookable =
            |state| Broken::NotBookable { hold: event.hold, payment: event.payment_reference.clone(), state };
        let Some(at) = self.holds.list.find(event.hold.0.as_bytes()) else {
            check.broke(not_bookable(None));
            return None;
        };
        let payment = self.settle(check, at, &event.payment_reference);
        let hold = &self.holds.list[at];
        let (owner, shown, seats) = (hold.owner, self.seats.shown(hold.showing), hold.seats.clone());
        let (held, state) =
            (shown.hall.ids(&seats), if event.late { HoldState::Expired } else { HoldState::Live });
        if hold.state != state || !are_same(&event.seats, &held) {
            check.broke(not_bookable(Some(hold.state)));
        }
        self.tickets.require_owner(check, owner, &event.ticket);
        self.check_confirmer(check, event, hold);
        check.field("showing", &event.showing, shown.id());
        check.field("seats", &event.seats, &held);
        // A booking over the limit is reported under its own rule, below.
        let reason = self.refund_reason(hold, check.at, false).filter(|it| *it != RefundReason::TooManySeats);
        check.require(
            reason.is_none(),
            "a hold that is live or within its grace period, in a showing that takes place",
        );
        if check.by.is_visitor() || !shown.are_stated_amounts(hold, &held, &event.fares) {
            check.field("fares", &event.fares, &hold.details().fares);
        }
        let (booked, max_seats) = (self.tickets.booked(owner) + narrow(seats.len()), self.share(hold));
        let goes_on = self.tickets.visit(owner).map(|visit| {
            self.held_by(owner).in_visit.iter().any(|other| *other != at)
                || self.policy.books_again && check.at < visit.ends_at && booked < self.policy.max_seats
        });
        check.field("visit_ended", &event.visit_ended, &(goes_on == Some(false)));
        if owner != HOUSE && booked > max_seats {
            check.broke(Broken::MoreThanTheirShare { ticket: event.ticket, booked, max_seats });
        }
        self.take(check, at, &seats);
        self.end_hold(at, HoldState::Booked);
        self.holds.list[at].payment = payment;
        self.seats.shown_mut(self.holds.list[at].showing).was_booked = true;
        let person = self.tickets.person_mut(owner);
        (person.booked, person.lost_showing) = (u16::try_from(booked).unwrap_or(u16::MAX), false);
        if event.visit_ended && owner != HOUSE {
            self.set_state(check, owner, TicketState::Done);
        }
        self.add_booking(check, event, at, seats);
        Some(())
    }

    /// The shop confirms. Staff confirm the house's holds, and visitors their own where nothing is paid.
    fn check_confirmer(&self, check: &mut Check<'_>, event: &BookingConfirmed, hold: &Hold) {
        if hold.owner == HOUSE || self.policy.payment == Payment::None {
            check.actor(&[By::Merchant, By::holder(&event.ticket)]);
        } else {
            check.actor(&[By::Merchant]);
        }
        if check.by.is_visitor() && event.late {
            self.require_room(check, hold.owner, hold.seats.len(), None);
        }
    }

    pub(super) fn refund_due(&mut self, check: &mut Check<'_>, event: &RefundDue) -> Option<()> {
        check.totals.refunds += 1;
        let RefundDue { hold: id, reason, .. } = *event;
        let refused =
            || Broken::RefusedPayment { hold: id, payment: event.payment_reference.clone(), reason };
        let Some(at) = self.holds.list.find(id.0.as_bytes()) else {
            check.broke(refused());
            return None;
        };
        let payment = self.settle(check, at, &event.payment_reference);
        self.use_id(check, event.booking.0.as_bytes());
        let hold = &self.holds.list[at];
        self.tickets.require_owner(check, hold.owner, &event.ticket);
        check.actor(if hold.owner == HOUSE { &[By::Merchant, By::Operator] } else { &[By::Merchant] });
        // Releases 0.1.0 and 0.2.0 did not record what was paid for.
        let is_for_other_seats = if check.is_legacy {
            reason == RefundReason::OtherSeats
        } else {
            self.check_paid_for(check, event, hold)
        };
        if self.refund_reason(hold, check.at, is_for_other_seats) != Some(reason) {
            check.broke(refused());
        }
        let refund = RefundId { booking: event.booking, seats_left: 0 };
        self.bookings.owed.insert(refund, (hold.owner, payment));
        self.bookings.refused.insert((at, payment));
        Some(())
    }

    /// Checks the seats and fares of a payment that booked nothing, and returns whether they are not the hold's.
    fn check_paid_for(&self, check: &mut Check<'_>, event: &RefundDue, hold: &Hold) -> bool {
        let shown = self.seats.shown(hold.showing);
        let held = shown.seats_of(hold);
        let seats = event.seats.as_ref().unwrap_or(&held);
        let are_held = are_same(seats, &held);
        check.require(!seats.is_empty(), "at least one seat");
        if are_held {
            check.field("seats", &event.seats.as_ref(), &(hold.state == HoldState::Live).then_some(&held));
        }
        // Without stated amounts the fares are the hold's, or unknown if they may be others than were paid.
        let repriced = hold.details().repriced;
        let may_be_unnamed = !self.policy.booking_names_seats || hold.owner == HOUSE;
        let may_be_own = are_held && repriced < Repriced::ByTicketType;
        let may_be_unknown = !may_be_own || repriced == Repriced::ByOtherSeats && may_be_unnamed;
        let unknown = || Fares(seats.iter().map(|seat| (seat.clone(), Fare::default())).collect());
        check.require(
            may_be_own && event.fares == hold.details().fares.only(seats)
                || may_be_unknown && event.fares == unknown()
                || shown.are_stated_amounts(hold, seats, &event.fares),
            "the hold's fares, or the amounts that the shop stated",
        );
        let is_free = shown.total(hold, seats, &event.fares).is_some_and(|total| total.amount == 0);
        check.require(!is_free, "an amount above zero");
        !are_held
    }

    pub(super) fn refund_paid(&mut self, check: &mut Check<'_>, event: &RefundPaid) -> Option<()> {
        check.actor(&[By::Merchant, By::Operator]);
        let owed = self.bookings.owed.remove(&event.refund);
        let (owner, payment) = check.need(owed, "a refund that is owed and was not paid before")?;
        self.tickets.require_owner(check, owner, &event.ticket);
        check.require(
            self.hasher.hash_one(&event.payment_reference) == payment,
            "the reference of its payment",
        );
        Some(())
    }
}
