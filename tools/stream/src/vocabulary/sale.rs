//! The fields of events about holds, bookings and refunds. An amount is null if no price is known.

use serde::Serialize;
use usher_events::event::{ExchangeLink, RefundReason};
use usher_events::ids::{BookingId, HoldId, RefundId, SeatId, ShowingId, Ticket};
use usher_events::plan::{Money, SeatLabel};
use utoipa::ToSchema;

use super::{BookingDetails, PaymentStatus, Time};

/// The showing, and who holds or booked its seats.
#[derive(Debug, Serialize, ToSchema)]
pub struct SaleContext {
    #[schema(value_type = String)]
    pub showing: ShowingId,
    /// The queue ticket of the visitor, the sales channel or the house.
    #[schema(value_type = String)]
    pub ticket: Ticket,
    /// The sales channel that made the sale, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Whether staff held or booked the seats, as at the box office. Such bookings count as revenue, but not in the
    /// API's `sold`.
    pub house: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct HeldSeats {
    #[serde(flatten)]
    pub sale: SaleContext,
    #[schema(value_type = String, format = Uuid)]
    pub hold: HoldId,
    #[schema(value_type = Vec<String>)]
    pub seats: Vec<SeatId>,
    /// The label, ticket type and price of each seat that the event names.
    pub places: Vec<SeatLabel>,
    /// The price of `seats`.
    pub amount: Option<Money>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct HoldDeadline {
    #[serde(flatten)]
    pub held: HeldSeats,
    pub expires_at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct NewHold {
    #[serde(flatten)]
    pub hold: HoldDeadline,
    /// After a swap, the seats that were given up.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    pub freed: Option<Vec<SeatId>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct BookingContext {
    #[serde(flatten)]
    pub sale: SaleContext,
    #[schema(value_type = String, format = Uuid)]
    pub booking: BookingId,
    #[serde(flatten)]
    pub details: BookingDetails,
}

/// A booking's seats and total after the change that this event reports.
#[derive(Debug, Serialize, ToSchema)]
pub struct BookedSeats {
    #[serde(flatten)]
    pub booking: BookingContext,
    /// All seats that are still booked.
    #[schema(value_type = Vec<String>)]
    pub seats: Vec<SeatId>,
    /// The label, ticket type and price of each seat that the event names.
    pub places: Vec<SeatLabel>,
    /// The price of `seats`; null if there are none.
    pub total: Option<Money>,
    #[serde(flatten)]
    pub payment: PaymentStatus,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Confirmation {
    #[serde(flatten)]
    pub booked: BookedSeats,
    #[schema(value_type = String, format = Uuid)]
    pub hold: HoldId,
    /// Whether the payment arrived after the hold expired.
    pub late: bool,
    /// The booking's price, whether it is paid or `due`.
    pub amount: Option<Money>,
    /// The booking that this one replaces in an exchange. Of `collected`, only its `difference` changed hands.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged_from: Option<Box<ExchangeLink>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct VenuePayment {
    #[serde(flatten)]
    pub booking: BookingContext,
    /// The amount that staff collected. The booking's earlier events already include it, so do not count it twice.
    pub amount: Money,
    #[serde(flatten)]
    pub payment: PaymentStatus,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Cancellation {
    #[serde(flatten)]
    pub booked: BookedSeats,
    /// The cancelled seats.
    #[schema(value_type = Vec<String>)]
    pub freed: Vec<SeatId>,
    /// The seats that are still booked; the same as `seats`.
    #[schema(value_type = Vec<String>)]
    pub remaining: Vec<SeatId>,
    /// The refund's id; null if nothing was paid, or if the payment is an exchange's `credit`.
    #[schema(value_type = Option<String>)]
    pub refund: Option<RefundId>,
    /// Why the refund is due: cancelled or showing-cancelled. Omitted without a refund.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<String>,
    /// The amount to refund; null if `refund` is null or the seats' price is unknown.
    pub amount: Option<Money>,
    /// The booking that replaces this one in an exchange.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged_for: Option<Box<ExchangeLink>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Move {
    #[serde(flatten)]
    pub booked: BookedSeats,
    /// The seats that were given up.
    #[schema(value_type = Vec<String>)]
    pub left: Vec<SeatId>,
    /// The new seats, which replace those in `left`.
    #[schema(value_type = Vec<String>)]
    pub taken: Vec<SeatId>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct Refund {
    #[serde(flatten)]
    pub booking: BookingContext,
    /// The refund's id.
    #[schema(value_type = String)]
    pub refund: RefundId,
    /// Why the refund became due: cancelled, showing-cancelled, or the `reason` of a `refund.due`.
    pub cause: String,
    /// The seats that the refund is for.
    #[schema(value_type = Vec<String>)]
    pub seats: Vec<SeatId>,
    /// The amount of the refund.
    pub amount: Option<Money>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct PaidRefund {
    #[serde(flatten)]
    pub refund: Refund,
    /// Whether staff repaid an online payment in the shop's place. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub taken_over: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct FailedRefund {
    #[serde(flatten)]
    pub refund: Refund,
    /// Whether the refund had been marked as paid.
    pub was_paid: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct UnbookedPayment {
    #[serde(flatten)]
    pub refund: Refund,
    #[schema(value_type = String, format = Uuid)]
    pub hold: HoldId,
    /// Why the payment could not be booked: seats-taken, too-late, hold-released, already-booked, other-seats or
    /// too-many-seats.
    #[schema(value_type = String)]
    pub reason: RefundReason,
    /// The label, ticket type and price of each of `seats`.
    pub places: Vec<SeatLabel>,
}
