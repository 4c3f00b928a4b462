//! The types of webhooks.

use serde::{Deserialize, Serialize};

/// The type of a webhook. Its name is the CloudEvent's `type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookKind {
    /// A visitor held seats, or swapped them for others.
    #[serde(rename = "seats.held")]
    SeatsHeld,
    /// A hold has a new deadline.
    #[serde(rename = "hold.extended")]
    HoldExtended,
    /// A visitor released a hold, or left.
    #[serde(rename = "hold.released")]
    HoldReleased,
    /// A hold expired.
    #[serde(rename = "hold.expired")]
    HoldExpired,
    /// A hold was paid for and became a booking.
    #[serde(rename = "booking.confirmed")]
    BookingConfirmed,
    /// Some or all seats of a booking were cancelled.
    #[serde(rename = "booking.cancelled")]
    BookingCancelled,
    /// A payment could not be booked and must be refunded.
    #[serde(rename = "refund.due")]
    RefundDue,
    /// A showing was edited, postponed, cancelled or given another plan.
    #[serde(rename = "showing.changed")]
    ShowingChanged,
    /// A booking was moved to other seats.
    #[serde(rename = "booking.moved")]
    BookingMoved,
    /// A refund was marked as paid, and must not be paid again.
    #[serde(rename = "refund.paid")]
    RefundPaid,
    /// A booking has a new reference and door code.
    #[serde(rename = "booking.code_replaced")]
    CodeReplaced,
    /// A visitor on the waitlist was admitted, or one who waited for a venue was called.
    #[serde(rename = "visitor.admitted")]
    VisitorAdmitted,
    /// Staff recorded a booking's payment at the venue.
    #[serde(rename = "booking.paid")]
    BookingPaid,
    /// The shop's refund has failed, and staff must pay it.
    #[serde(rename = "refund.failed")]
    RefundFailed,
}

impl WebhookKind {
    /// Returns the CloudEvent's `type`.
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
            Self::BookingPaid => "booking.paid",
            Self::RefundFailed => "refund.failed",
        }
    }
}
