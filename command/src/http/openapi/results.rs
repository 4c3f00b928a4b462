//! Derives the schemas of responses from the variants of [`CommandResult`], which is what the routes send.

#![allow(deprecated, reason = "utoipa prefers `examples`, but the derived schemas all use `example`")]

use std::borrow::Cow;

use serde_json::json;
use usher_opening::CommandResult;
use utoipa::openapi::schema::SchemaType;
use utoipa::openapi::{Object, ObjectBuilder, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

/// Declares a type that routes can name as their response body. It is published as `$name`, and `$build` makes its
/// schema from that name.
macro_rules! described {
    ($($type:ident = $name:literal by $build:ident;)*) => {$(
        pub(in crate::http) enum $type {}

        impl PartialSchema for $type {
            fn schema() -> RefOr<Schema> {
                $build($name).into()
            }
        }

        impl ToSchema for $type {
            fn name() -> Cow<'static, str> {
                $name.into()
            }

            fn schemas(referenced: &mut Vec<(String, RefOr<Schema>)>) {
                CommandResult::schemas(referenced);
            }
        }
    )*};
}

described! {
    OpeningResponse = "OpeningAnswer" by response;
    PlanResponse = "PlanAnswer" by response;
    ShowingResponse = "ShowingAnswer" by response;
    TicketResponse = "TicketAnswer" by response;
    EntryResponse = "EntryAnswer" by entry_response;
    AdmissionResponse = "AdmissionAnswer" by response;
    HoldResponse = "HoldAnswer" by response;
    BookingResponse = "BookingAnswer" by response;
    BookingCheckInsResponse = "GuestsAnswer" by response;
    RefundPaidResponse = "PaidBackAnswer" by response;
    // No result has this title, so the response has only its position.
    RefundFailedResponse = "RefundFailedAnswer" by response;
    ListedShowing = "ListedShowing" by listed_showing;
}

/// The fields of the variant with this `title`, including those that it flattens.
fn variant(title: &str) -> ObjectBuilder {
    let RefOr::T(Schema::OneOf(result)) = CommandResult::schema() else { return ObjectBuilder::new() };

    let found = result.items.into_iter().filter_map(as_object).find(|it| it.title.as_deref() == Some(title));
    ObjectBuilder::from(found.unwrap_or_default()).title(None::<String>)
}

/// Merges an `allOf` into one object, because that is how releases have published these schemas.
fn as_object(schema: RefOr<Schema>) -> Option<Object> {
    match schema {
        RefOr::T(Schema::Object(object)) => Some(object),
        RefOr::T(Schema::AllOf(parts)) => {
            let mut merged = ObjectBuilder::new().title(parts.title).description(parts.description).build();
            for part in parts.items.into_iter().filter_map(as_object) {
                merged.properties.extend(part.properties);
                merged.required.extend(part.required);
            }
            Some(merged)
        }
        _ => None,
    }
}

/// Every response adds its log position to the result.
fn response(title: &str) -> ObjectBuilder {
    let as_of = ObjectBuilder::new().schema_type(Type::String).example(Some(json!("3.1042")));
    variant(title).property("as_of", as_of).required("as_of")
}

/// The route signs the pass after the writer has replied.
fn entry_response(title: &str) -> ObjectBuilder {
    let pass = ObjectBuilder::new()
        .schema_type(SchemaType::from_iter([Type::String, Type::Null]))
        .description(Some(
            "Proves to a booking site that the visitor is inside, for at most a minute: a JWT with `iss`, `aud` (the\n\
             opening), `sub` (the ticket), `max_seats`, `iat`, `exp` and `jti`. Returned only on entry.",
        ))
        .example(Some(json!("eyJ0eXAiOiJKV1QiLCJhbGciOiJFZERTQSIsImtpZCI6IjIwMjYtYSJ9.eyJpc3Mi...")));

    response(title).property("pass", pass).example(Some(json!({
        "ticket": "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc", "state": "inside",
        "leave_by": "2026-03-01T11:20:00Z", "max_seats": 4, "pass": "eyJ0eXAiOiJKV1QiLCJhbGciOiJFZERTQSJ9...",
        "as_of": "3.1042"
    })))
}

fn listed_showing(_: &str) -> ObjectBuilder {
    variant("ShowingAnswer").description(Some("A showing in a list."))
}
