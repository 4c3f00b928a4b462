//! Checks that each payment is settled exactly once, by a booking or a refund.

use std::hash::BuildHasher;

use usher_events::event::{
    BookingConfirmed, PaymentEnded, PaymentStarted, RefundDue, RefundFailed, RefundPaid, RefundReason,
    TicketState,
};
use usher_events::ids::{PaymentReference, RefundId, SeatId, Ticket};
use usher_events::policy::Payment;
use usher_events::prices::{Fare, Fares};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::bookings::Refund;
use super::check::{ActorKind, EventCheck, saturating_u32};
use super::fares::RepricingCause;
use super::holds::{Hold, SlowPayments};
use super::sale::SaleState;
use super::seats::FREE;
use super::tickets::BOX_OFFICE_INDEX;
use crate::deadlines::allows_slow_payment;

/// Whether two lists have the same seats, in any order.
pub(super) fn are_same_seats(one: &[SeatId], other: &[SeatId]) -> bool {
    one == other || {
        let mut one = one.to_vec();
        let mut other = other.to_vec();
        one.sort_unstable();
        other.sort_unstable();
        one == other
    }
}

fn has_unknown_amounts(refund: &RefundDue) -> bool {
    !refund.fares.is_empty() && refund.fares.0.values().all(|fare| *fare == Fare::default())
}

impl SaleState {
    /// Returns the seat limit for booking a hold: the limit when its seats were chosen, or the current one if
    /// that is higher.
    fn seat_limit(&self, hold: &Hold) -> u32 {
        hold.max_seats.max(self.policy.max_seats)
    }

    fn is_within_seat_limit(&self, hold: &Hold) -> bool {
        hold.owner == BOX_OFFICE_INDEX
            || self.tickets.booked_seats(hold.owner) + saturating_u32(hold.seats.len())
                <= self.seat_limit(hold)
    }

    pub(super) fn on_payment_started(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &PaymentStarted,
    ) -> Option<()> {
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        let owner = self.holds.list[at].owner;
        match self.tickets.visit(owner).filter(|_| event.pay_by.is_none()) {
            Some(_) => check.require_actor(&[
                ActorKind::visitor(&event.ticket),
                ActorKind::Merchant,
                ActorKind::Operator,
            ]),
            None => check.require_actor(&ActorKind::sellers_for(&event.ticket)),
        }

        self.mark_id_used(check, event.payment.0.as_bytes());
        self.count_seat_choice(check, owner);
        check.require(self.is_within_seat_limit(&self.holds.list[at]), "room under `max_seats`");

        let hold = &mut self.holds.list[at];
        let ordinary_deadline = hold.expires_at;
        let details = hold.details_mut();
        details.payments.push(event.payment);
        if !std::mem::replace(&mut details.was_paying, true) {
            details.repricing_cause = RepricingCause::Unchanged;
        }
        if !check.actor_kind.is_visitor() {
            details.price_rise = 0;
        }

        let Some(pay_by) = event.pay_by else { return Some(()) };
        let slow = details.slow_payments.get_or_insert(SlowPayments {
            started_at: check.at,
            ordinary_deadline,
            payments: Vec::new(),
        });
        slow.payments.push(event.payment);

        let latest = self.policy.max_payment_s.map_or(check.at, |max_s| slow.started_at.plus_s(max_s));
        check.require(check.at < latest.min(pay_by), "time left under `max_payment_s`");
        let showing = &self.seats.showing(self.holds.list[at].showing).showing;
        let is_in_time = allows_slow_payment(&self.policy, showing, Timestamp(pay_by.0 - 1));
        let is_showings_end = is_in_time && !allows_slow_payment(&self.policy, showing, pay_by);
        check.require(
            (pay_by >= ordinary_deadline || is_showings_end) && pay_by <= latest.max(ordinary_deadline),
            "a `pay_by` between the hold's deadline and the end of `max_payment_s`",
        );
        check.require(check.is_before_0_4 || is_in_time, "a `pay_by` no later than the end of the showing");

        self.holds.list[at].has_slow_payment = true;
        self.holds.set_deadline(at, pay_by);
        self.update_person_holds(at);
        Some(())
    }

    pub(super) fn on_payment_ended(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &PaymentEnded,
    ) -> Option<()> {
        check.require_actor(&ActorKind::sellers_for(&event.ticket));
        let at = self.live_hold(check, event.hold, &event.ticket)?;
        let hold = &mut self.holds.list[at];
        let is_inside = !self.tickets.is_visitor(hold.owner) || self.tickets.visit(hold.owner).is_some();

        let details = hold.details_mut();
        check.require(details.payments.contains(&event.payment), "a payment that is under way");
        details.payments.retain(|payment| *payment != event.payment);
        let last = details.slow_payments.take_if(|slow| slow.payments == [event.payment]);
        if let Some(slow) = &mut details.slow_payments {
            slow.payments.retain(|payment| *payment != event.payment);
        }

        let expires_at =
            last.map(|slow| if is_inside { slow.ordinary_deadline.max(check.at) } else { check.at });
        check.expect_field("expires_at", &event.expires_at, &expires_at);
        if let Some(expires_at) = expires_at {
            self.holds.list[at].has_slow_payment = false;
            self.holds.set_deadline(at, expires_at);
            self.update_person_holds(at);
        }
        Some(())
    }

    /// Returns why a payment cannot book the hold, or `None` if it can.
    fn refund_reason(
        &self,
        check: &EventCheck<'_>,
        hold: &Hold,
        is_for_other_seats: bool,
    ) -> Option<RefundReason> {
        let at = check.at;
        let shown = self.seats.showing(hold.showing);
        let is_expired = hold.state == HoldState::Expired;

        Some(match hold.state {
            HoldState::Booked => RefundReason::AlreadyBooked,
            HoldState::Released => RefundReason::HoldReleased,
            _ if shown.showing.cancelled || hold.seats.is_empty() => RefundReason::TooLate,
            // Releases before 0.4.0 booked slow payments after the showing had ended.
            _ if hold.has_slow_payment
                && !check.is_before_0_4
                && !allows_slow_payment(&self.policy, &shown.showing, at) =>
            {
                RefundReason::TooLate
            }
            _ if is_for_other_seats => RefundReason::OtherSeats,
            _ if is_expired && shown.showing.sale_ended => RefundReason::TooLate,
            _ if is_expired && at > hold.expires_at.plus_s(self.policy.late_payment_grace_s) => {
                RefundReason::TooLate
            }
            _ if is_expired && !shown.all_have_holder(&hold.seats, FREE) => RefundReason::SeatsTaken,
            _ if !self.is_within_seat_limit(hold) => RefundReason::TooManySeats,
            _ if self.is_late_for_set_aside_seats(at, hold) => RefundReason::SeatsTaken,
            _ => return None,
        })
    }

    /// Whether the hold has expired, and called visitors now need its seats.
    fn is_late_for_set_aside_seats(&self, at: Timestamp, hold: &Hold) -> bool {
        hold.state == HoldState::Expired
            && self.takes_set_aside_seats(at, hold.owner, hold.showing, &[], &hold.seats)
    }

    /// Checks that the payment of a hold was not settled before, and returns its hash.
    pub(super) fn check_not_settled(
        &self,
        check: &mut EventCheck<'_>,
        at: u32,
        payment: &PaymentReference,
    ) -> u64 {
        let hold = &self.holds.list[at];
        let hash = self.payment_hasher.hash_one(payment);
        let is_booked = hold.state == HoldState::Booked && hold.payment_reference_hash == hash;
        if is_booked || self.bookings.refused_payments.contains(&(at, hash)) {
            check.report(ViolationKind::SettledTwice { hold: hold.id, payment: payment.clone() });
        }
        hash
    }

    pub(super) fn on_booking_confirmed(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingConfirmed,
    ) -> Option<()> {
        let not_bookable = |state| ViolationKind::NotBookable {
            hold: event.hold,
            payment: event.payment_reference.clone(),
            state,
        };
        let Some(at) = self.holds.list.find(event.hold.0.as_bytes()) else {
            check.report(not_bookable(None));
            return None;
        };

        let payment = self.check_not_settled(check, at, &event.payment_reference);
        let hold = &self.holds.list[at];
        let shown = self.seats.showing(hold.showing);
        let held = shown.hall.seat_ids(&hold.seats);
        let state = if event.late { HoldState::Expired } else { HoldState::Live };
        if hold.state != state || !are_same_seats(&event.seats, &held) {
            check.report(not_bookable(Some(hold.state)));
        }

        self.tickets.require_owner(check, hold.owner, &event.ticket);
        self.require_unused_id(check, event.booking.0.as_bytes());
        self.check_confirmer(check, event, hold);
        check.expect_field("showing", &event.showing, shown.id());
        check.expect_field("seats", &event.seats, &held);

        if self.is_late_for_set_aside_seats(check.at, hold) {
            check.report(ViolationKind::SetAsideTaken { ticket: event.ticket, showing: shown.id().clone() });
        }

        // Ignore `TooManySeats` here: a booking over the seat limit is reported under its own rule, below.
        let reason = self.refund_reason(check, hold, false).filter(|it| *it != RefundReason::TooManySeats);
        check.require(
            reason.is_none(),
            "a hold that is live or within its grace period, in a showing that takes place",
        );
        if check.actor_kind.is_visitor() || !shown.are_valid_stated_amounts(hold, &held, &event.fares) {
            check.expect_field("fares", &event.fares, &hold.details().fares);
        }

        self.book_hold(check, event, at, payment);
        Some(())
    }

    /// Turns the hold at index `at` into a booking, and checks what that means for its owner. `payment` is the hash of
    /// the payment reference.
    pub(super) fn book_hold(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &BookingConfirmed,
        at: u32,
        payment: u64,
    ) {
        let hold = &self.holds.list[at];
        let owner = hold.owner;
        let seats = hold.seats.clone();
        let booked = self.tickets.booked_seats(owner) + saturating_u32(seats.len());
        let max_seats = self.seat_limit(hold);
        let visit_continues = self.tickets.visit(owner).map(|visit| {
            self.holds_of_person(owner).in_visit.iter().any(|other| *other != at)
                || self.policy.books_again && check.at < visit.ends_at && booked < self.policy.max_seats
        });
        check.expect_field("visit_ended", &event.visit_ended, &(visit_continues == Some(false)));
        if owner != BOX_OFFICE_INDEX && booked > max_seats {
            check.report(ViolationKind::MoreThanTheirShare { ticket: event.ticket, booked, max_seats });
        }

        self.assign_seats(check, at, &seats);
        self.end_hold(at, HoldState::Booked);
        self.holds.list[at].payment_reference_hash = payment;
        self.seats.showing_mut(self.holds.list[at].showing).has_had_booking = true;
        let person = self.tickets.person_mut(owner);
        (person.booked_seat_count, person.had_showing_cancelled) =
            (u16::try_from(booked).unwrap_or(u16::MAX), false);
        if event.visit_ended && self.tickets.is_visitor(owner) {
            self.set_state(check, owner, TicketState::Done);
        }

        check.totals.bookings += 1;
        check.totals.booked += event.seats.len() as u64;
        self.add_booking(check, event, at, seats);
    }

    /// Checks that the actor may report a payment. The shop may for any hold, a channel for its own holds, and staff
    /// for box office holds and slow payments.
    fn check_payment_reporter(check: &mut EventCheck<'_>, ticket: &Ticket, hold: &Hold) {
        if hold.owner == BOX_OFFICE_INDEX || hold.has_slow_payment {
            check.require_actor(&ActorKind::sellers_for(ticket));
        } else {
            check.require_actor(&[ActorKind::Merchant, ActorKind::Channel(*ticket)]);
        }
    }

    /// Checks who confirmed a booking. Visitors may confirm their own holds if no payment is required.
    fn check_confirmer(&self, check: &mut EventCheck<'_>, event: &BookingConfirmed, hold: &Hold) {
        if check.actor_kind.is_visitor() && self.policy.payment == Payment::None {
            check.require_actor(&[ActorKind::holder_of(&event.ticket)]);
        } else {
            Self::check_payment_reporter(check, &event.ticket, hold);
        }
        if check.actor_kind.is_visitor() && event.late {
            self.require_within_max_seats(check, hold.owner, hold.seats.len(), None);
        }
    }

    pub(super) fn on_refund_due(&mut self, check: &mut EventCheck<'_>, event: &RefundDue) -> Option<()> {
        check.totals.refunds += 1;
        let RefundDue { hold: id, reason, .. } = *event;
        let refused =
            || ViolationKind::RefusedPayment { hold: id, payment: event.payment_reference.clone(), reason };
        let Some(at) = self.holds.list.find(id.0.as_bytes()) else {
            check.report(refused());
            return None;
        };

        let payment = self.check_not_settled(check, at, &event.payment_reference);
        self.mark_id_used(check, event.booking.0.as_bytes());
        let hold = &self.holds.list[at];
        self.tickets.require_owner(check, hold.owner, &event.ticket);
        Self::check_payment_reporter(check, &event.ticket, hold);

        // Releases 0.1.0 and 0.2.0 did not record which seats a refunded payment was for.
        let is_for_other_seats = if check.is_legacy_release {
            reason == RefundReason::OtherSeats
        } else {
            self.check_refunded_seats_and_fares(check, event, hold)
        };
        let is_underpaid = self.may_be_underpaid(check, hold) && has_unknown_amounts(event);
        let expected = self.refund_reason(check, hold, is_for_other_seats);
        if expected.or(is_underpaid.then_some(RefundReason::OtherSeats)) != Some(reason) {
            check.report(refused());
        }

        let refund = RefundId { booking: event.booking, seats_left: 0 };
        let is_owed_at_venue = hold.owner == BOX_OFFICE_INDEX;
        self.bookings.refunds.insert(refund, Refund::due(hold.owner, payment, is_owed_at_venue));
        self.bookings.refused_payments.insert((at, payment));
        Some(())
    }

    /// Returns whether a shop may report a payment for `hold` without listing its seats.
    fn allows_unnamed_seats(&self, hold: &Hold) -> bool {
        !self.policy.booking_names_seats || hold.owner == BOX_OFFICE_INDEX
    }

    /// Returns whether the shop may have charged a price that swaps have raised since. If it lists no seats, which the
    /// log does not record, such a payment is refunded.
    fn may_be_underpaid(&self, check: &EventCheck<'_>, hold: &Hold) -> bool {
        !check.is_before_0_10
            && check.actor_kind == ActorKind::Merchant
            && self.allows_unnamed_seats(hold)
            && hold.details().price_rise > 0
    }

    /// Checks the seats and fares of a payment that booked nothing, and returns whether its seats differ from
    /// the hold's.
    fn check_refunded_seats_and_fares(
        &self,
        check: &mut EventCheck<'_>,
        event: &RefundDue,
        hold: &Hold,
    ) -> bool {
        let shown = self.seats.showing(hold.showing);
        let held = shown.hold_seat_ids(hold);
        let seats = event.seats.as_ref().unwrap_or(&held);
        let are_held = are_same_seats(seats, &held);
        check.require(!seats.is_empty(), "at least one seat");
        if are_held {
            check.expect_field(
                "seats",
                &event.seats.as_ref(),
                &(hold.state == HoldState::Live).then_some(&held),
            );
        }

        // If the shop stated no amounts, the fares must be the hold's, or unknown if a swap may have changed
        // what was paid.
        let repriced = hold.details().repricing_cause;
        let may_be_own = are_held && repriced < RepricingCause::ByTicketType;
        let may_be_unknown = !may_be_own
            || repriced == RepricingCause::ByOtherSeats && self.allows_unnamed_seats(hold)
            || self.may_be_underpaid(check, hold);
        let unknown = || Fares(seats.iter().map(|seat| (seat.clone(), Fare::default())).collect());
        check.require(
            may_be_own && event.fares == hold.details().fares.restricted_to(seats)
                || may_be_unknown && event.fares == unknown()
                || shown.are_valid_stated_amounts(hold, seats, &event.fares),
            "the hold's fares, or the amounts that the shop stated",
        );

        let is_free = shown.total_price(hold, seats, &event.fares).is_some_and(|total| total.amount == 0);
        check.require(!is_free, "an amount above zero");
        !are_held
    }

    pub(super) fn on_refund_paid(&mut self, check: &mut EventCheck<'_>, event: &RefundPaid) -> Option<()> {
        check.require_actor(&ActorKind::sellers_for(&event.ticket));
        let owed = self.bookings.refunds.get_mut(&event.refund).filter(|refund| refund.payer.is_none());
        let owed = check.require_some(owed, "a refund that is owed and was not paid before")?;
        self.tickets.require_owner(check, owed.owner, &event.ticket);
        check.require(
            self.payment_hasher.hash_one(&event.payment_reference) == owed.payment,
            "the reference of its payment",
        );

        // Releases before 0.10.0 let staff and the shop repay each other's payments.
        if !check.is_before_0_10 {
            let is_by_staff = check.actor_kind == ActorKind::Operator;
            check.require(is_by_staff || !owed.is_owed_at_venue, "staff to repay a payment at the venue");
            check.expect_field("taken_over", &event.taken_over, &(is_by_staff && !owed.is_owed_at_venue));
            check.require(is_by_staff || !owed.has_failed, "staff to repay a refund that has failed");
        }
        owed.payer = Some(check.actor_kind);
        Some(())
    }

    pub(super) fn on_refund_failed(
        &mut self,
        check: &mut EventCheck<'_>,
        event: &RefundFailed,
    ) -> Option<()> {
        check.require_actor(&[ActorKind::Merchant, ActorKind::Channel(event.ticket)]);
        let refund = self.bookings.refunds.get_mut(&event.refund).filter(|refund| !refund.has_failed);
        let refund = check.require_some(refund, "a refund that has not failed before")?;
        self.tickets.require_owner(check, refund.owner, &event.ticket);
        check.require(
            self.payment_hasher.hash_one(&event.payment_reference) == refund.payment,
            "the reference of its payment",
        );

        let payer = refund.payer.take();
        check.expect_field("was_paid", &event.was_paid, &payer.is_some());
        let is_own = payer.map_or(!refund.is_owed_at_venue, |payer| payer == check.actor_kind);
        check.require(is_own, "a refund that its sender has paid or has to pay");
        refund.has_failed = true;
        Some(())
    }
}
