//! Refunds, which are due when a payment could not be booked or seats were cancelled.

use serde::{Deserialize, Serialize};
use usher_events::event::RefundReason;
use usher_events::ids::{HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket};
use usher_events::ledger::{Cause, Entry, refund_cause};
use usher_events::metadata::PaymentMethod;
use usher_events::prices::Fares;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::change::{MissingField, required};
use crate::store::PositionedEvent;

/// A refund as recorded in the log. Its other details come from its hold or booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    pub(super) refund: RefundId,
    pub(super) payment_reference: PaymentReference,
    /// For a payment that could not be booked, the hold and the reason.
    pub(super) unbooked: Option<(HoldId, RefundReason)>,
    /// The seats that were cancelled or paid for; `None` means the hold's seats.
    pub(super) seats: Option<Vec<SeatId>>,
    pub(super) fares: Fares,
    pub(super) due_at: Timestamp,
    /// How staff took a payment that could not be booked.
    pub(super) payment_method: Option<PaymentMethod>,
    pub(super) repayment: Option<Repayment>,
    pub(super) has_failed: bool,
    /// Whether the showing was cancelled when the refund became due. The event does not say, so the store sets it.
    pub(super) was_showing_cancelled: bool,
    pub(super) changed: Offset,
}

/// When and how a refund was paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Repayment {
    /// When the refund was marked as paid.
    pub at: Timestamp,
    /// How staff paid it.
    pub method: Option<PaymentMethod>,
    /// Whether staff repaid an online payment in the shop's place.
    pub is_taken_over: bool,
}

impl Refund {
    /// Returns the refund that `entry` makes due, if any.
    pub(super) fn from_entry(
        entry: &Entry<'_>,
        located: &PositionedEvent,
    ) -> Result<Option<Self>, MissingField> {
        let Some(refund) = entry.refund_due() else { return Ok(None) };

        let unbooked = match entry.cause {
            Cause::Unbooked(reason) => Some((required(entry.hold, "hold")?, reason)),
            _ => None,
        };
        let payment_reference = required(entry.payment, "payment")?.clone();
        let seats = Some(entry.seats.to_vec()).filter(|seats| !seats.is_empty());
        let fares =
            seats.as_ref().map_or_else(|| entry.fares.clone(), |seats| entry.fares.restricted_to(seats));
        Ok(Some(Self {
            refund,
            payment_reference,
            unbooked,
            seats,
            fares,
            due_at: located.event.at(),
            payment_method: unbooked.and_then(|_| located.metadata().method),
            repayment: None,
            has_failed: false,
            was_showing_cancelled: false,
            changed: located.offset,
        }))
    }
}

/// Whether a refund has been paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum RefundState {
    /// The refund has not been marked as paid.
    Due,
    /// Staff or the shop marked the refund as paid.
    Paid,
}

/// A refund, combined with details from its hold and booking.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefundView {
    /// The refund's id.
    pub refund: RefundId,
    /// Why the payment could not be booked; `None` for a cancellation.
    pub reason: Option<RefundReason>,
    /// The human-readable reference of the cancelled booking.
    pub reference: Option<String>,
    /// The queue ticket of the visitor who paid.
    pub ticket: Ticket,
    /// The merchant's reference for the payment.
    pub payment_reference: PaymentReference,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The seats that were cancelled. If a payment is refunded because it led to no booking, the seats that it was for.
    pub seats: Vec<SeatId>,
    /// The ticket types and amounts paid for the seats.
    pub fares: Fares,
    /// The plan that the refunded seats belonged to, if the showing's seats have been reset since.
    pub former_plan: Option<PlanName>,
    /// When the refund became due; `None` in rows written before this field existed.
    pub due_at: Option<Timestamp>,
    /// How staff took the payment that is refunded; see [`BookingView::method`](super::BookingView::method).
    pub payment_method: Option<PaymentMethod>,
    /// `None` while the refund is due.
    pub repayment: Option<Repayment>,
    /// Whether the shop's or the channel's refund has failed, which leaves it to staff.
    pub has_failed: bool,
    /// Whether the showing was cancelled when the refund became due.
    pub was_showing_cancelled: bool,
    /// The log offset of the last change; 0 in rows written before this field existed.
    pub changed: Offset,
}

impl RefundView {
    /// Names why the refund is due. Unlike `reason`, it distinguishes a cancelled showing from other causes.
    pub fn cause(&self) -> &'static str {
        refund_cause(self.reason, self.was_showing_cancelled)
    }

    /// Returns whether the refund is due or paid.
    pub fn state(&self) -> RefundState {
        if self.repayment.is_some() { RefundState::Paid } else { RefundState::Due }
    }
}
