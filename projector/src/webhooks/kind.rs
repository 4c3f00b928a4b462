//! What webhooks tell of.

use serde::{Deserialize, Serialize};

/// What a webhook tells of; its name is the CloudEvent's `type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookKind {
    /// A visitor holds seats, or holds others instead.
    #[serde(rename = "seats.held")]
    SeatsHeld,
    /// A hold has a new deadline.
    #[serde(rename = "hold.extended")]
    HoldExtended,
    /// A visitor gave a hold back, or left.
    #[serde(rename = "hold.released")]
    HoldReleased,
    /// A hold ran out.
    #[serde(rename = "hold.expired")]
    HoldExpired,
    /// A hold was paid for.
    #[serde(rename = "booking.confirmed")]
    BookingConfirmed,
    /// A booking was cancelled, or seats of it.
    #[serde(rename = "booking.cancelled")]
    BookingCancelled,
    /// A payment must go back.
    #[serde(rename = "refund.due")]
    RefundDue,
    /// A showing was corrected, postponed, called off, or given another plan.
    #[serde(rename = "showing.changed")]
    ShowingChanged,
    /// A booking has other seats.
    #[serde(rename = "booking.moved")]
    BookingMoved,
    /// Money has gone back, and must not go back again.
    #[serde(rename = "refund.paid")]
    RefundPaid,
    /// A booking has a new reference and door code.
    #[serde(rename = "booking.code_replaced")]
    CodeReplaced,
    /// It is the turn of a visitor on the waitlist.
    #[serde(rename = "visitor.admitted")]
    VisitorAdmitted,
}

impl WebhookKind {
    /// The CloudEvent's `type`.
    pub fn name(self) -> &'static str {
        match self {
            Self::SeatsHeld => "seats.held",
            Self::HoldExtended => "hold.extended",
            Self::HoldReleased => "hold.released",
            Self::HoldExpired => "hold.expired",
            Self::BookingConfirmed => "booking.confirmed",
            Self::BookingCancelled => "booking.cancelled",
            Self::RefundDue => "refund.due",
            Self::ShowingChanged => "showing.changed",
            Self::BookingMoved => "booking.moved",
            Self::RefundPaid => "refund.paid",
            Self::CodeReplaced => "booking.code_replaced",
            Self::VisitorAdmitted => "visitor.admitted",
        }
    }
}
