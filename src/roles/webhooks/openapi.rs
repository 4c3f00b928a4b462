//! The `webhooks` section of the OpenAPI document.
//!
//! Each type has a schema of its own and no discriminator, so a generated client can read `WebhookEvent` to skip
//! the types that it does not know.

use usher_http::openapi::register;
use usher_projector::webhooks::data::{
    BookingCancelledData, BookingConfirmedData, BookingMovedData, BookingPaidData, CodeReplacedData,
    HoldEndedData, HoldExtendedData, RefundDueData, RefundFailedData, RefundPaidData, SeatsHeldData,
    ShowingChangedData, VisitorAdmittedData,
};
use usher_projector::webhooks::{Attributes, WebhookKind};
use utoipa::openapi::path::{OperationBuilder, ParameterBuilder, ParameterIn};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::AllOfBuilder;
use utoipa::openapi::{
    Components, Content, HttpMethod, ObjectBuilder, OpenApi, PathItem, Paths, Ref, Required, Response, Type,
};

const WEBHOOK_KINDS: [WebhookKind; 14] = [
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
    WebhookKind::RefundFailed,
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
            ("Booked seats were cancelled or exchanged", register::<BookingCancelledData>(components))
        }
        WebhookKind::BookingMoved => ("A booking has other seats", register::<BookingMovedData>(components)),
        WebhookKind::CodeReplaced => {
            ("A booking has a new door code", register::<CodeReplacedData>(components))
        }
        WebhookKind::RefundDue => ("A payment could not be booked", register::<RefundDueData>(components)),
        WebhookKind::RefundPaid => ("A refund was marked as paid", register::<RefundPaidData>(components)),
        WebhookKind::RefundFailed => {
            ("The shop's refund failed, and is left to staff", register::<RefundFailedData>(components))
        }
        WebhookKind::ShowingChanged => ("A showing was changed", register::<ShowingChangedData>(components)),
        WebhookKind::VisitorAdmitted => (
            "A visitor on the waitlist, or waiting for a venue, was admitted",
            register::<VisitorAdmittedData>(components),
        ),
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
