//! The `webhooks` section of the OpenAPI document.
//!
//! Each type has a schema of its own and no discriminator, so a generated client can read `WebhookEvent` to skip
//! the types that it does not know.

#![allow(dead_code, reason = "never constructed; examples/java compares every type with what is sent")]

use std::collections::BTreeMap;

use usher_events::plan::{Money, SeatLabel};
use usher_events::prices::Prices;
use usher_http::openapi::register;
use usher_projector::webhooks::{Attributes, WebhookKind};
use utoipa::ToSchema;
use utoipa::openapi::path::{OperationBuilder, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::AllOfBuilder;
use utoipa::openapi::{
    Components, Content, HttpMethod, ObjectBuilder, OpenApi, PathItem, Paths, Ref, Required, Response, Type,
};
use uuid::Uuid;

/// The hold that a webhook is about.
#[derive(ToSchema)]
#[schema(as = AboutHold)]
struct HoldFields {
    opening: String,
    /// The visitor's queue ticket.
    ticket: String,
    /// The sales channel that made the sale, if any. `ticket` is then the channel's.
    channel: Option<String>,
    hold: Uuid,
}

/// The booking that a webhook is about.
#[derive(ToSchema)]
#[schema(as = AboutBooking)]
struct BookingFields {
    opening: String,
    /// The visitor's queue ticket.
    ticket: String,
    /// The sales channel that made the sale, if any. `ticket` is then the channel's.
    channel: Option<String>,
    booking: Uuid,
}

/// The showing and labels of the seats that a webhook is about.
#[derive(ToSchema)]
#[schema(as = AboutSeats)]
struct SeatFields {
    showing: String,
    /// The label, ticket type and price of each seat. Omitted if the views were unavailable.
    places: Option<Vec<SeatLabel>>,
}

#[derive(ToSchema)]
struct SeatsHeldData {
    #[serde(flatten)]
    hold: HoldFields,
    #[serde(flatten)]
    hall: SeatFields,
    seats: Vec<String>,
    /// After a swap, the seats that were given up.
    freed: Option<Vec<String>>,
    #[schema(format = DateTime)]
    expires_at: String,
}

#[derive(ToSchema)]
struct HoldExtendedData {
    #[serde(flatten)]
    hold: HoldFields,
    /// The hold's new deadline. After a slow payment has ended, it can be earlier than before.
    #[schema(format = DateTime)]
    expires_at: String,
}

#[derive(ToSchema)]
struct HoldEndedData {
    #[serde(flatten)]
    hold: HoldFields,
    #[serde(flatten)]
    hall: SeatFields,
    seats: Vec<String>,
}

#[derive(ToSchema)]
struct BookingConfirmedData {
    #[serde(flatten)]
    booking: BookingFields,
    #[serde(flatten)]
    hall: SeatFields,
    hold: Uuid,
    seats: Vec<String>,
    /// Human-readable booking reference.
    #[schema(required = true)]
    reference: Option<String>,
    payment_reference: String,
    /// Whether the payment arrived after the hold expired.
    late: bool,
    /// The booking's total price. Null if a price is unknown; omitted if the views were unavailable.
    amount: Option<Money>,
    /// Whether the visitor confirmed the booking, and so pays any price at the venue. Releases before 0.5.0 omit it.
    #[schema(nullable = false)]
    pay_at_venue: Option<bool>,
    /// `amount`, if it is above zero and the shop or a sales channel took it.
    paid_online: Option<Money>,
    /// `amount`, if it is above zero and the box office took it.
    collected: Option<Money>,
    /// `amount`, if it is above zero and is to be paid at the venue.
    due: Option<Money>,
}

#[derive(ToSchema)]
struct BookingPaidData {
    #[serde(flatten)]
    booking: BookingFields,
    showing: String,
    payment_reference: String,
    /// The amount that staff collected.
    amount: Money,
}

#[derive(ToSchema)]
struct BookingCancelledData {
    #[serde(flatten)]
    booking: BookingFields,
    #[serde(flatten)]
    hall: SeatFields,
    /// The cancelled seats.
    freed: Vec<String>,
    /// The seats that are still booked.
    remaining: Vec<String>,
    payment_reference: String,
    /// The refund's id; null if nothing was paid.
    #[schema(required = true)]
    refund: Option<String>,
    /// Why the refund is due: cancelled or showing-cancelled. Omitted without a refund, or if the views were unavailable.
    cause: Option<String>,
    /// The amount to refund. If `refund` is set but `amount` is not, refund what you charged for `freed`.
    amount: Option<Money>,
}

#[derive(ToSchema)]
struct BookingMovedData {
    #[serde(flatten)]
    booking: BookingFields,
    #[serde(flatten)]
    hall: SeatFields,
    /// All seats of the booking after the move.
    seats: Vec<String>,
    /// The seats that were given up.
    left: Vec<String>,
    /// The seats that the booking gained in the move.
    taken: Vec<String>,
    payment_reference: String,
}

#[derive(ToSchema)]
struct CodeReplacedData {
    #[serde(flatten)]
    booking: BookingFields,
    showing: String,
    /// The new booking reference.
    reference: String,
    payment_reference: String,
}

#[derive(ToSchema)]
struct RefundDueData {
    #[serde(flatten)]
    booking: BookingFields,
    hold: Uuid,
    payment_reference: String,
    /// The refund's id, as in the `refund-due` problem and the list of refunds.
    refund: String,
    /// Why the payment could not be booked: seats-taken, too-late, hold-released, already-booked, other-seats
    /// or too-many-seats.
    reason: String,
    /// `showing-cancelled` if the refund is due because the showing was cancelled. Otherwise the same as `reason`.
    /// Omitted if the views were unavailable.
    cause: Option<String>,
    /// The amount to refund. If null or omitted, refund the whole payment.
    amount: Option<Money>,
    /// The showing's id. Omitted if the views were unavailable.
    showing: Option<String>,
    /// The seats that were paid for. Can be omitted if the views were unavailable.
    seats: Option<Vec<String>>,
    /// The label, ticket type and price of each seat. Omitted if the views were unavailable.
    places: Option<Vec<SeatLabel>>,
}

#[derive(ToSchema)]
struct RefundPaidData {
    #[serde(flatten)]
    booking: BookingFields,
    payment_reference: String,
    /// The refund's id.
    refund: String,
}

/// The showing after the change.
#[derive(ToSchema)]
struct ShowingChangedData {
    opening: String,
    showing: String,
    title: String,
    /// Translations of the title, by BCP 47 language tag.
    titles: BTreeMap<String, String>,
    #[schema(format = DateTime)]
    starts_at: String,
    #[schema(format = DateTime)]
    ends_at: Option<String>,
    time_zone: Option<String>,
    cancelled: bool,
    plan: String,
    venue: Option<String>,
    region: Option<String>,
    external_id: Option<String>,
    /// Prices that override the plan's.
    prices: Option<Prices>,
}

/// A visitor on the waitlist whose turn it is.
#[derive(ToSchema)]
struct VisitorAdmittedData {
    opening: String,
    /// The visitor's queue ticket.
    ticket: String,
    number: u32,
    /// The deadline by which the visitor must enter the seat window.
    #[schema(format = DateTime)]
    enter_by: String,
}

const WEBHOOK_KINDS: [WebhookKind; 13] = [
    WebhookKind::SeatsHeld,
    WebhookKind::HoldExtended,
    WebhookKind::HoldReleased,
    WebhookKind::HoldExpired,
    WebhookKind::BookingConfirmed,
    WebhookKind::BookingPaid,
    WebhookKind::BookingCancelled,
    WebhookKind::BookingMoved,
    WebhookKind::CodeReplaced,
    WebhookKind::RefundDue,
    WebhookKind::RefundPaid,
    WebhookKind::ShowingChanged,
    WebhookKind::VisitorAdmitted,
];

/// Returns a webhook type's summary and the schema of its `data`. A type added here must also be added to
/// [`WEBHOOK_KINDS`].
fn summary_and_data(kind: WebhookKind, components: &mut Components) -> (&'static str, Ref) {
    match kind {
        WebhookKind::SeatsHeld => ("Seats were held or swapped", register::<SeatsHeldData>(components)),
        WebhookKind::HoldExtended => ("A hold has a new deadline", register::<HoldExtendedData>(components)),
        WebhookKind::HoldReleased => ("A hold was released", register::<HoldEndedData>(components)),
        WebhookKind::HoldExpired => ("A hold expired", register::<HoldEndedData>(components)),
        WebhookKind::BookingConfirmed => ("A hold was booked", register::<BookingConfirmedData>(components)),
        WebhookKind::BookingPaid => {
            ("A booking was paid for at the venue", register::<BookingPaidData>(components))
        }
        WebhookKind::BookingCancelled => {
            ("Booked seats were cancelled", register::<BookingCancelledData>(components))
        }
        WebhookKind::BookingMoved => ("A booking has other seats", register::<BookingMovedData>(components)),
        WebhookKind::CodeReplaced => {
            ("A booking has a new door code", register::<CodeReplacedData>(components))
        }
        WebhookKind::RefundDue => ("A payment could not be booked", register::<RefundDueData>(components)),
        WebhookKind::RefundPaid => ("A refund was marked as paid", register::<RefundPaidData>(components)),
        WebhookKind::ShowingChanged => ("A showing was changed", register::<ShowingChangedData>(components)),
        WebhookKind::VisitorAdmitted => {
            ("A visitor on the waitlist was admitted", register::<VisitorAdmittedData>(components))
        }
    }
}

/// Adds every type of webhook to `openapi`.
pub(in crate::roles) fn add_webhook_schemas(openapi: &mut OpenApi) {
    let components = openapi.components.get_or_insert_with(Components::new);
    let mut webhooks = Paths::new();
    for kind in WEBHOOK_KINDS {
        let (summary, data) = summary_and_data(kind, components);
        let content = Content::new(Some(register_event(kind, data, components)));
        let body = RequestBodyBuilder::new().content("application/cloudevents+json", content);
        let mut operation = OperationBuilder::new()
            // Client generators create one class per tag, so these must not share the operator routes' `webhooks` tag.
            .tag("webhook events")
            .operation_id(Some(format!("on_{}", kind.name().replace('.', "_"))))
            .summary(Some(summary))
            .request_body(Some(body.required(Some(Required::True)).build()))
            .response("2XX", Response::new("Delivered. After any other response, usher retries"));

        for (name, description) in [
            ("webhook-id", "The event's `id`"),
            ("webhook-timestamp", "When this attempt was sent, in seconds since the Unix epoch"),
            ("webhook-signature", "Signatures according to Standard Webhooks, separated by spaces"),
        ] {
            let header = ParameterBuilder::new().name(name).parameter_in(ParameterIn::Header);
            let header = header.required(Required::True).description(Some(description));
            operation =
                operation.parameter(header.schema(Some(ObjectBuilder::new().schema_type(Type::String))));
        }

        webhooks.paths.insert(kind.name().to_owned(), PathItem::new(HttpMethod::Post, operation));
    }
    openapi.webhooks = Some(webhooks);
}

/// Adds the schema of a whole message, such as `RefundDueEvent` for `refund.due`.
fn register_event(kind: WebhookKind, data: Ref, components: &mut Components) -> Ref {
    let capitalised = |word: &str| word[..1].to_uppercase() + &word[1..];
    let name = kind.name().split(['.', '_']).map(capitalised).collect::<String>() + "Event";
    let own = ObjectBuilder::new().property("data", data).required("data");
    let event = AllOfBuilder::new()
        .description(Some(format!("A webhook whose `type` is `{}`.", kind.name())))
        .item(register::<Attributes>(components))
        .item(own);
    components.schemas.insert(name.clone(), event.into());
    Ref::from_schema_name(name)
}
