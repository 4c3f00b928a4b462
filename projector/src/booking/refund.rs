//! Money that must go back: a payment that became no booking, or seats that were cancelled.

use serde::{Deserialize, Serialize};
use usher_events::event::RefundReason;
use usher_events::ids::{HoldId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

/// What the log says of a refund. The rest is its hold's or its booking's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    pub(super) refund: RefundId,
    pub(super) payment_reference: PaymentReference,
    /// The hold that was paid for in vain, and why.
    pub(super) unbooked: Option<(HoldId, RefundReason)>,
    /// The seats that were cancelled or paid for; none: the hold's.
    pub(super) seats: Option<Vec<SeatId>>,
    pub(super) fares: Fares,
    pub(super) due_at: Timestamp,
    pub(super) paid_at: Option<Timestamp>,
}

impl Refund {
    /// The one that is due because of `entry`.
    pub(super) fn from_entry(entry: &Entry<'_>, due_at: Timestamp) -> Option<Self> {
        let unbooked =
            if let Cause::Unbooked(reason) = entry.cause { entry.hold.zip(Some(reason)) } else { None };
        let (refund, payment_reference) = (entry.refund_due()?, entry.payment?.clone());
        let seats = Some(entry.seats.to_vec()).filter(|seats| !seats.is_empty());
        let fares =
            seats.as_ref().map_or_else(|| entry.fares.clone(), |seats| entry.fares.restricted_to(seats));
        Some(Self { refund, payment_reference, unbooked, seats, fares, due_at, paid_at: None })
    }
}

/// Whether the money went back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum RefundState {
    /// Nobody said so yet.
    Due,
    /// Staff or the shop said so.
    Paid,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefundView {
    /// The refund.
    pub refund: RefundId,
    /// Why the payment became no booking; none: it did, and was cancelled.
    pub reason: Option<RefundReason>,
    /// What people read out of the booking that was cancelled.
    pub reference: Option<String>,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment.
    pub payment_reference: PaymentReference,
    /// Of which showing.
    pub showing: ShowingId,
    /// Those that were cancelled or paid for.
    pub seats: Vec<SeatId>,
    /// What was paid for them.
    pub fares: Fares,
    /// As of its hold.
    pub former_plan: Option<PlanName>,
    /// Since when; none in tables that are older than this field.
    pub due_at: Option<Timestamp>,
    /// When it was marked as paid back.
    pub paid_at: Option<Timestamp>,
}

impl RefundView {
    /// Whether the money went back.
    pub fn state(&self) -> RefundState {
        if self.paid_at.is_some() { RefundState::Paid } else { RefundState::Due }
    }
}
