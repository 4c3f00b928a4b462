//! The `data` of each type of webhook. The API description is derived from these structs and their doc comments.
//!
//! The outbox stores them without the fields that come from the views. Those with seats or names are read back
//! to add these, so they must accept what every release has stored.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer, Serialize};
use usher_events::event::{ExchangeLink, RefundReason};
use usher_events::ids::{
    BookingId, HoldId, OpeningId, PaymentReference, PlanName, RefundId, SeatId, ShowingId, Ticket,
};
use usher_events::plan::{Money, SeatLabel};
use usher_events::prices::Prices;
use utoipa::ToSchema;

use super::kind::WebhookKind;

/// A field for which null and absence mean different things. `Some(None)` is null.
type Omissible<T> = Option<Option<T>>;

/// Reads an [`Omissible`] field that is present, which serde would take for absent if it is null.
fn present<'de, T: Deserialize<'de>, D: Deserializer<'de>>(field: D) -> Result<Omissible<T>, D::Error> {
    Option::deserialize(field).map(Some)
}

#[derive(Debug, Serialize)]
#[serde(untagged)]
pub(super) enum WebhookData {
    SeatsHeld(SeatsHeldData),
    HoldExtended(HoldExtendedData),
    HoldReleased(HoldEndedData),
    HoldExpired(HoldEndedData),
    BookingConfirmed(BookingConfirmedData),
    BookingPaid(BookingPaidData),
    BookingCancelled(BookingCancelledData),
    BookingMoved(BookingMovedData),
    CodeReplaced(CodeReplacedData),
    RefundDue(RefundDueData),
    RefundPaid(RefundPaidData),
    RefundFailed(RefundFailedData),
    ShowingChanged(ShowingChangedData),
    VisitorAdmitted(VisitorAdmittedData),
}

impl WebhookData {
    pub(super) fn kind(&self) -> WebhookKind {
        match self {
            Self::SeatsHeld(_) => WebhookKind::SeatsHeld,
            Self::HoldExtended(_) => WebhookKind::HoldExtended,
            Self::HoldReleased(_) => WebhookKind::HoldReleased,
            Self::HoldExpired(_) => WebhookKind::HoldExpired,
            Self::BookingConfirmed(_) => WebhookKind::BookingConfirmed,
            Self::BookingPaid(_) => WebhookKind::BookingPaid,
            Self::BookingCancelled(_) => WebhookKind::BookingCancelled,
            Self::BookingMoved(_) => WebhookKind::BookingMoved,
            Self::CodeReplaced(_) => WebhookKind::CodeReplaced,
            Self::RefundDue(_) => WebhookKind::RefundDue,
            Self::RefundPaid(_) => WebhookKind::RefundPaid,
            Self::RefundFailed(_) => WebhookKind::RefundFailed,
            Self::ShowingChanged(_) => WebhookKind::ShowingChanged,
            Self::VisitorAdmitted(_) => WebhookKind::VisitorAdmitted,
        }
    }
}

/// The hold that a webhook is about.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = AboutHold)]
pub(super) struct HoldFields {
    #[schema(value_type = String)]
    pub(super) opening: OpeningId,
    /// True for a load test's simulated sale, which only receivers with `rehearsals = true` get. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) rehearsal: bool,
    /// The visitor's queue ticket.
    #[schema(value_type = String)]
    pub(super) ticket: Ticket,
    /// The sales channel that made the sale, if any. `ticket` is then the channel's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) channel: Option<String>,
    #[schema(value_type = Uuid)]
    pub(super) hold: HoldId,
}

/// The booking that a webhook is about.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = AboutBooking)]
pub(super) struct BookingFields {
    #[schema(value_type = String)]
    pub(super) opening: OpeningId,
    /// True for a load test's simulated sale, which only receivers with `rehearsals = true` get. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) rehearsal: bool,
    /// The visitor's queue ticket.
    #[schema(value_type = String)]
    pub(super) ticket: Ticket,
    /// The sales channel that made the sale, if any. `ticket` is then the channel's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) channel: Option<String>,
    #[schema(value_type = Uuid)]
    pub(super) booking: BookingId,
}

/// The showing and labels of the seats that a webhook is about.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = AboutSeats)]
pub(super) struct SeatFields {
    #[schema(value_type = String)]
    pub(super) showing: ShowingId,
    /// The label, ticket type and price of each seat. Omitted if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) places: Option<Vec<SeatLabel>>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct SeatsHeldData {
    #[serde(flatten)]
    pub(super) hold: HoldFields,
    #[serde(flatten)]
    pub(super) hall: SeatFields,
    #[schema(value_type = Vec<String>)]
    pub(super) seats: Vec<SeatId>,
    /// After a swap, the seats that were given up.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    pub(super) freed: Option<Vec<SeatId>>,
    #[schema(format = DateTime)]
    pub(super) expires_at: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct HoldExtendedData {
    #[serde(flatten)]
    pub(super) hold: HoldFields,
    /// The hold's new deadline. After a slow payment has ended, it can be earlier than before.
    #[schema(format = DateTime)]
    pub(super) expires_at: String,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct HoldEndedData {
    #[serde(flatten)]
    pub(super) hold: HoldFields,
    #[serde(flatten)]
    pub(super) hall: SeatFields,
    #[schema(value_type = Vec<String>)]
    pub(super) seats: Vec<SeatId>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct BookingConfirmedData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[serde(flatten)]
    pub(super) hall: SeatFields,
    #[schema(value_type = Uuid)]
    pub(super) hold: HoldId,
    #[schema(value_type = Vec<String>)]
    pub(super) seats: Vec<SeatId>,
    /// Human-readable booking reference.
    #[schema(required = true)]
    pub(super) reference: Option<String>,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// Whether the payment arrived after the hold expired.
    pub(super) late: bool,
    /// The booking's total price. Null if a price is unknown; omitted if a restore has lost the sale.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Money>)]
    pub(super) amount: Omissible<Money>,
    /// Whether the visitor confirmed the booking, and so pays any price at the venue. Releases before 0.5.0 omit it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) pay_at_venue: Option<bool>,
    /// `amount`, if it is above zero and the shop or a sales channel took it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) paid_online: Option<Money>,
    /// `amount`, if it is above zero and the box office took it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) collected: Option<Money>,
    /// `amount`, if it is above zero and is to be paid at the venue.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) due: Option<Money>,
    /// The booking that this one replaces in an exchange. Of `collected`, only its `difference` changed hands.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) exchanged_from: Option<Box<ExchangeLink>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct BookingPaidData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[schema(value_type = String)]
    pub(super) showing: ShowingId,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// The amount that staff collected.
    pub(super) amount: Money,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct BookingCancelledData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[serde(flatten)]
    pub(super) hall: SeatFields,
    /// The cancelled seats.
    #[schema(value_type = Vec<String>)]
    pub(super) freed: Vec<SeatId>,
    /// The seats that are still booked.
    #[schema(value_type = Vec<String>)]
    pub(super) remaining: Vec<SeatId>,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// The refund's id; null if nothing was paid, or if the payment is an exchange's `credit`.
    // Release 0.1.0 stored messages without it.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, required = true)]
    pub(super) refund: Omissible<RefundId>,
    /// Why the refund is due: cancelled or showing-cancelled. Omitted without a refund, or if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cause: Option<String>,
    /// The amount to refund. If `refund` is set but `amount` is not, refund what you charged for `freed`.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Money>)]
    pub(super) amount: Omissible<Money>,
    /// The booking that replaces this one in an exchange.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) exchanged_for: Option<Box<ExchangeLink>>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct BookingMovedData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[serde(flatten)]
    pub(super) hall: SeatFields,
    /// All seats of the booking after the move.
    #[schema(value_type = Vec<String>)]
    pub(super) seats: Vec<SeatId>,
    /// The seats that were given up.
    #[schema(value_type = Vec<String>)]
    pub(super) left: Vec<SeatId>,
    /// The seats that the booking gained in the move.
    #[schema(value_type = Vec<String>)]
    pub(super) taken: Vec<SeatId>,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct CodeReplacedData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[schema(value_type = String)]
    pub(super) showing: ShowingId,
    /// The new booking reference.
    pub(super) reference: String,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct RefundDueData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[schema(value_type = Uuid)]
    pub(super) hold: HoldId,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// The refund's id, as in the `refund-due` problem and the list of refunds.
    // Release 0.1.0 stored messages without it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = String, required = true)]
    pub(super) refund: Option<RefundId>,
    /// Why the payment could not be booked: seats-taken, too-late, hold-released, already-booked, other-seats
    /// or too-many-seats.
    #[schema(value_type = String)]
    pub(super) reason: RefundReason,
    /// `showing-cancelled` if the refund is due because the showing was cancelled. Otherwise the same as `reason`.
    /// Omitted if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cause: Option<String>,
    /// The amount to refund. If null or omitted, refund the whole payment.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Money>)]
    pub(super) amount: Omissible<Money>,
    /// The showing's id. Omitted if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub(super) showing: Option<ShowingId>,
    /// The seats that were paid for. Can be omitted if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    pub(super) seats: Option<Vec<SeatId>>,
    /// The label, ticket type and price of each seat. Omitted if a restore has lost the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) places: Option<Vec<SeatLabel>>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct RefundPaidData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// The refund's id.
    #[schema(value_type = String)]
    pub(super) refund: RefundId,
    /// Whether staff repaid an online payment in the shop's place. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) taken_over: bool,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct RefundFailedData {
    #[serde(flatten)]
    pub(super) booking: BookingFields,
    #[schema(value_type = String)]
    pub(super) payment_reference: PaymentReference,
    /// The refund's id.
    #[schema(value_type = String)]
    pub(super) refund: RefundId,
    /// Whether the refund had been marked as paid.
    pub(super) was_paid: bool,
}

/// The showing after the change.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct ShowingChangedData {
    #[schema(value_type = String)]
    pub(super) opening: OpeningId,
    /// True for a load test's simulated sale, which only receivers with `rehearsals = true` get. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) rehearsal: bool,
    #[schema(value_type = String)]
    pub(super) showing: ShowingId,
    pub(super) title: String,
    /// Translations of the title, by BCP 47 language tag.
    pub(super) titles: BTreeMap<String, String>,
    #[schema(format = DateTime)]
    pub(super) starts_at: String,
    #[schema(format = DateTime)]
    pub(super) ends_at: Option<String>,
    pub(super) time_zone: Option<String>,
    pub(super) cancelled: bool,
    #[schema(value_type = String)]
    pub(super) plan: PlanName,
    /// The venue's id, which is its first name.
    pub(super) venue: Option<String>,
    /// The venue's name at the time of the change. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) venue_name: Option<String>,
    /// The hall's name at the time of the change. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) hall_name: Option<String>,
    pub(super) region: Option<String>,
    pub(super) external_id: Option<String>,
    /// Prices that override the plan's.
    pub(super) prices: Option<Prices>,
    /// Whether another showing may sell the seats that this one's plan blocks. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) shares_hall: bool,
    /// Whether staff ended the sale for good. Bookings stay valid. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) sale_ended: bool,
    /// The film's code. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) film_code: Option<String>,
    /// The film's age rating. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) age_rating: Option<String>,
    /// The film's distributor. Omitted if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) distributor: Option<String>,
}

/// A visitor whose turn it is, who was on the waitlist or waited for a venue.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct VisitorAdmittedData {
    #[schema(value_type = String)]
    pub(super) opening: OpeningId,
    /// True for a load test's simulated sale, which only receivers with `rehearsals = true` get. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) rehearsal: bool,
    /// The visitor's queue ticket.
    #[schema(value_type = String)]
    pub(super) ticket: Ticket,
    pub(super) number: u32,
    /// The deadline by which the visitor must enter the seat window.
    #[schema(format = DateTime)]
    pub(super) enter_by: String,
    /// The id of the venue that the visitor waited for. Omitted for a visitor on the waitlist.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) venue: Option<String>,
    /// The venue's name at the time of the call. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) venue_name: Option<String>,
    /// Only with `venue`: the showing in which seats are set aside for the visitor.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub(super) showing: Option<ShowingId>,
    /// Only with `venue`: how many seats are set aside.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) seats: Option<u32>,
}
