//! The outcome of each payment, and the refunds that are owed.

use std::collections::BTreeMap;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{
    BookingCancelled, BookingConfirmed, RefundDue, RefundFailed, RefundPaid, RefundReason,
};
use usher_events::ids::{Actor, ActorHeader, BookingId, HoldId, PaymentReference, RefundId, Ticket};
use usher_events::ledger::refund_cause;
use usher_events::plan::Money;
use usher_events::takings::PaymentPlace;
use usher_events::time::Timestamp;

use crate::{ApplyError, CommandResult, Decision, Refusal};

/// Tracks payments and refunds, so that each payment is settled once and each refund is paid once.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Settlements {
    #[serde(with = "crate::as_pairs")]
    payments: BTreeMap<(HoldId, PaymentReference), Settlement>,
    refunds: HashMap<RefundId, Refund>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Settlement {
    booking: BookingId,
    /// Set if the payment did not become a booking.
    refund: Option<UnbookedPayment>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct UnbookedPayment {
    reason: RefundReason,
    amount: Option<Money>,
    was_showing_cancelled: bool,
}

/// Money owed for a payment that booked nothing, or for cancelled seats.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Refund {
    ticket: Ticket,
    payment_reference: PaymentReference,
    /// Where the payment was made, which says who repays it.
    place: PaymentPlace,
    paid: Option<(Timestamp, Repayer)>,
    /// Whether the shop's attempt has failed. Only staff can pay the refund then, so a delayed report of that attempt
    /// cannot be mistaken for a second one.
    has_failed: bool,
}

/// Who pays a refund. All merchant keys are one shop, which may replace its key between two attempts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Repayer {
    Shop,
    /// The channel that took the payment. No other one sees the refund.
    Channel,
    /// The staff key with this name.
    Staff(Box<str>),
}

impl Repayer {
    pub(crate) fn new(staff_key: Option<&str>, is_channel: bool) -> Self {
        match staff_key {
            Some(name) => Self::Staff(name.into()),
            None if is_channel => Self::Channel,
            None => Self::Shop,
        }
    }

    fn is_staff(&self) -> bool {
        matches!(self, Self::Staff(_))
    }
}

impl Settlements {
    pub(crate) fn is_settled(&self, hold: HoldId, payment_reference: &PaymentReference) -> bool {
        self.payments.contains_key(&(hold, payment_reference.clone()))
    }

    /// The hold that a payment was for, if that payment booked nothing and led to `refund`.
    pub(crate) fn unbooked_hold(&self, refund: RefundId) -> Option<HoldId> {
        // Such refunds are rare, so they have no index. An unknown id causes no scan.
        let reference = &self.refunds.get(&refund)?.payment_reference;
        let mut payments = self.payments.iter();

        payments
            .find(|((_, paid), settlement)| settlement.booking == refund.booking && paid == reference)
            .map(|((hold, _), _)| *hold)
    }

    /// Returns a refund that nobody else has paid, and who `actor` is to it. A channel sees only its own refunds.
    fn refund_for(&self, actor: &Actor, refund: RefundId) -> Result<(Refund, Repayer), Refusal> {
        let found = self.refunds.get(&refund).ok_or(Refusal::UnknownRefund)?;
        if matches!(actor, Actor::Channel(own) if *own != found.ticket) {
            return Err(Refusal::UnknownRefund);
        }

        let repayer =
            Repayer::new(ActorHeader::parse(&actor.header()).staff_key(), matches!(actor, Actor::Channel(_)));
        match &found.paid {
            Some((paid_at, first)) if *first != repayer => {
                Err(Refusal::AlreadyRepaid { paid_at: *paid_at, by_staff: first.is_staff() })
            }
            _ => Ok((found.clone(), repayer)),
        }
    }

    /// Records that a refund was paid. Whoever took the money repays it, unless staff `take_over` from the shop. Only its
    /// payer can repeat the report, so that a second payer learns of the first.
    pub(crate) fn record_refund_paid(
        &self,
        now: Timestamp,
        actor: &Actor,
        refund: RefundId,
        take_over: bool,
    ) -> Result<Decision, Refusal> {
        let (Refund { ticket, payment_reference, place, paid, has_failed }, repayer) =
            self.refund_for(actor, refund)?;
        if paid.is_some() {
            return Ok(Decision::Repeated);
        }

        let taken_over = match (place, repayer.is_staff()) {
            (_, false) if has_failed => {
                return Err(Refusal::RepaidElsewhere { payment_place: PaymentPlace::Venue });
            }
            (PaymentPlace::Online, false) | (PaymentPlace::Venue, true) => false,
            (PaymentPlace::Online, true) if take_over || has_failed => true,
            _ => return Err(Refusal::RepaidElsewhere { payment_place: place }),
        };
        Ok(Decision::Accepted(RefundPaid { at: now, refund, ticket, payment_reference, taken_over }.into()))
    }

    /// Records that the shop's or a channel's refund has failed. That also works while it is still due, because the
    /// report of its payment may be delayed.
    pub(crate) fn record_refund_failed(
        &self,
        now: Timestamp,
        actor: &Actor,
        refund: RefundId,
    ) -> Result<Decision, Refusal> {
        let (Refund { ticket, payment_reference, place, paid, has_failed }, repayer) =
            self.refund_for(actor, refund)?;
        if repayer.is_staff() {
            return Err(Refusal::RepaidElsewhere { payment_place: place });
        }
        if has_failed {
            return Ok(Decision::Repeated);
        }

        // Releases before 0.10.0 let the shop repay a payment at the venue, and that can fail too.
        let was_paid = paid.is_some();
        if place == PaymentPlace::Venue && !was_paid {
            return Err(Refusal::RepaidElsewhere { payment_place: place });
        }
        Ok(Decision::Accepted(RefundFailed { at: now, refund, ticket, payment_reference, was_paid }.into()))
    }

    /// The booking or refund that a payment led to. It has the booking id of the payment's first report.
    pub(crate) fn payment_result(
        &self,
        hold: HoldId,
        payment_reference: &PaymentReference,
        booking_resource: impl FnOnce(BookingId) -> Option<CommandResult>,
    ) -> Option<CommandResult> {
        let Settlement { booking, refund } = self.payments.get(&(hold, payment_reference.clone()))?.clone();
        let Some(UnbookedPayment { reason, amount, was_showing_cancelled }) = refund else {
            return booking_resource(booking);
        };
        let cause = refund_cause(Some(reason), was_showing_cancelled);
        let refund = RefundId { booking, seats_left: 0 };
        let payment_reference = payment_reference.clone();
        Some(CommandResult::Refund { refund, booking, hold, payment_reference, reason, cause, amount })
    }

    pub(crate) fn paid_refund_result(&self, refund: RefundId) -> Option<CommandResult> {
        Some(CommandResult::PaidBack { refund, paid_at: self.refunds.get(&refund)?.paid.as_ref()?.0 })
    }

    // --- applying events ---

    pub(super) fn apply_booking_confirmed(&mut self, event: &BookingConfirmed) {
        let settlement = Settlement { booking: event.booking, refund: None };
        self.payments.insert((event.hold, event.payment_reference.clone()), settlement);
    }

    pub(super) fn apply_refund_due(
        &mut self,
        event: &RefundDue,
        amount: Option<Money>,
        was_showing_cancelled: bool,
    ) {
        let refund = Some(UnbookedPayment { reason: event.reason, amount, was_showing_cancelled });
        let settlement = Settlement { booking: event.booking, refund };
        self.payments.insert((event.hold, event.payment_reference.clone()), settlement);

        let id = RefundId { booking: event.booking, seats_left: 0 };
        let place = PaymentPlace::of(event.ticket == Ticket::HOUSE, false);
        self.add_refund(id, event.ticket, &event.payment_reference, place);
    }

    pub(super) fn apply_booking_cancelled(&mut self, event: &BookingCancelled, place: PaymentPlace) {
        if let Some(id) = event.refund() {
            self.add_refund(id, event.ticket, &event.payment_reference, place);
        }
    }

    fn add_refund(
        &mut self,
        id: RefundId,
        ticket: Ticket,
        payment_reference: &PaymentReference,
        place: PaymentPlace,
    ) {
        let payment_reference = payment_reference.clone();
        self.refunds.insert(id, Refund { ticket, payment_reference, place, paid: None, has_failed: false });
    }

    pub(crate) fn apply_refund_paid(
        &mut self,
        event: &RefundPaid,
        repayer: Repayer,
    ) -> Result<(), ApplyError> {
        let refund = self.refunds.get_mut(&event.refund).ok_or(ApplyError::Booking(event.refund.booking))?;
        refund.paid = Some((event.at, repayer));
        Ok(())
    }

    pub(crate) fn apply_refund_failed(&mut self, event: &RefundFailed) -> Result<(), ApplyError> {
        let refund = self.refunds.get_mut(&event.refund).ok_or(ApplyError::Booking(event.refund.booking))?;
        refund.paid = None;
        refund.has_failed = true;
        Ok(())
    }
}
