//! What the OpenAPI document says beside the routes themselves: the answers'
//! shapes, who may call, and the problems that every route may have.

// These only describe: what is sent is `usher_opening::Resource`.
#![allow(dead_code, reason = "never made; a test compares them with what is sent")]

use std::collections::BTreeMap;

use usher_events::ids::REASON_CHARS;
use usher_events::plan::Place;
use usher_http::description::{self, Common};
use utoipa::ToSchema;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::{ObjectBuilder, OpenApi, Required, Type};

/// An opening as it is now.
#[derive(ToSchema)]
pub(super) struct OpeningAnswer {
    #[schema(example = "concert-2026")]
    opening: String,
    /// scheduled, drawing, open, paused, draining or closed.
    #[schema(example = "scheduled")]
    state: String,
    #[schema(example = "Northern Lights: the concert film")]
    title: String,
    /// The same in other languages, where it is known.
    #[schema(required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: BTreeMap<String, String>,
    #[schema(format = DateTime, example = "2026-03-01T11:00:00Z")]
    opens_at: String,
    /// When it starts to drain by itself.
    #[schema(format = DateTime, required = true, example = json!(null))]
    drains_at: Option<String>,
    #[schema(format = DateTime, required = true, example = "2026-03-01T15:00:00Z")]
    closes_at: Option<String>,
    /// A word to everybody.
    #[schema(required = true, example = json!(null))]
    message: Option<String>,
    /// The rules in force.
    #[schema(example = json!({
        "capacity": 200, "admissions_per_minute": 600, "enter_within_s": 120, "stay_for_s": 600,
        "hold_for_s": 300, "max_extensions": 1, "max_seats": 4, "payment": "merchant",
        "late_payment_grace_s": 600, "away_after_s": 600, "misses": 1, "max_tickets": 2_000_000,
        "booking_names_seats": true
    }))]
    policy: serde_json::Map<String, serde_json::Value>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A plan that is there now.
#[derive(ToSchema)]
pub(super) struct PlanAnswer {
    #[schema(example = "gangnam-1")]
    plan: String,
    /// How many seats it has.
    #[schema(example = 320)]
    seats: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A showing that is there now.
#[derive(ToSchema)]
pub(super) struct ShowingAnswer {
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
    title: String,
    /// The same in other languages, where it is known.
    #[schema(required = false)]
    titles: BTreeMap<String, String>,
    #[schema(format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: String,
    /// The venue's, where it is known.
    #[schema(required = false, example = "Asia/Seoul")]
    time_zone: Option<String>,
    /// Whether it was called off.
    cancelled: bool,
    #[schema(example = "gangnam-1")]
    plan: String,
    /// How many seats it has.
    #[schema(example = 320)]
    seats: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// How many were admitted.
#[derive(ToSchema)]
pub(super) struct AdmissionAnswer {
    admission: uuid::Uuid,
    #[schema(example = 50)]
    count: u32,
    /// The greatest number admitted so far.
    #[schema(example = 1250)]
    serving_number: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A ticket as it is now.
#[derive(ToSchema)]
pub(super) struct TicketAnswer {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    /// lobby, waiting, away, admitted, inside, done, left or spent.
    #[schema(example = "waiting")]
    state: String,
    /// The rank in line; none in the lobby.
    #[schema(required = true, example = 1251)]
    number: Option<u32>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// What became of heartbeats that came together.
#[derive(ToSchema)]
pub(super) struct HeardTogetherAnswer {
    #[schema(example = json!([
        { "heard": "here", "state": "waiting", "next_in_s": 40, "as_of": "3.1042" },
        { "heard": "unknown-ticket", "as_of": "3.1042" }
    ]))]
    answers: Vec<HeardAnswer>,
}

/// What became of one of them.
#[derive(ToSchema)]
pub(super) struct HeardAnswer {
    /// here, gone, unknown-ticket, unknown-opening, elsewhere or no-secret.
    #[schema(example = "here")]
    heard: String,
    #[schema(example = "waiting")]
    state: Option<String>,
    /// In how many seconds to say it again.
    #[schema(example = 40)]
    next_in_s: Option<u32>,
    #[schema(example = "3.1042")]
    as_of: Option<String>,
}

/// When to say again that the visitor is there.
#[derive(ToSchema)]
pub(super) struct PresenceAnswer {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    #[schema(example = "waiting")]
    state: String,
    /// In how many seconds to say it again.
    #[schema(example = 40)]
    next_in_s: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A visit of the seat window.
#[derive(ToSchema)]
pub(super) struct EntryAnswer {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    #[schema(example = "inside")]
    state: String,
    /// Until when; later while a hold lasts longer. None once the visit is over.
    #[schema(format = DateTime, required = true, example = "2026-03-01T11:20:00Z")]
    leave_by: Option<String>,
    /// The most seats that the visitor may hold and have booked.
    #[schema(example = 4)]
    max_seats: u32,
    /// Shows a booking site that the visitor is inside, for a minute at most:
    /// a JWT with `iss`, `aud` (the opening), `sub` (the ticket), `max_seats`,
    /// `iat`, `exp` and `jti`. Only when entering.
    #[schema(example = "eyJ0eXAiOiJKV1QiLCJhbGciOiJFZERTQSIsImtpZCI6IjIwMjYtYSJ9.eyJpc3Mi...")]
    pass: Option<String>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A JSON Web Key Set (RFC 7517).
#[derive(ToSchema)]
pub(super) struct KeySetAnswer {
    #[schema(value_type = Vec<serde_json::Map<String, serde_json::Value>>, example = json!([{
        "kty": "OKP", "crv": "Ed25519", "use": "sig", "alg": "EdDSA", "kid": "2026-a",
        "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
    }]))]
    keys: Vec<serde_json::Map<String, serde_json::Value>>,
}

/// A hold as it is now.
#[derive(ToSchema)]
pub(super) struct HoldAnswer {
    hold: uuid::Uuid,
    /// live, released, expired or booked.
    #[schema(example = "live")]
    state: String,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// What people call them, and what each costs.
    #[schema(example = json!([{
        "seat": "G7", "zone": "Balcony", "row": "G", "number": "7", "category": "Prime",
        "price": {"amount": 19_000, "currency": "KRW"}
    }]))]
    places: Vec<Place>,
    #[schema(format = DateTime, example = "2026-03-01T11:15:00Z")]
    expires_at: String,
    /// How often the visitor may still make a hold last longer, this one or
    /// another; null for the house, which may as often as it likes.
    #[schema(required = true, example = 1)]
    extensions_left: Option<u32>,
    /// Whether a payment is under way: the seats stay these until it ended.
    paying: bool,
    /// Which extension was asked for, if one was.
    extension: Option<uuid::Uuid>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A booking as it is now.
#[derive(ToSchema)]
pub(super) struct BookingAnswer {
    booking: uuid::Uuid,
    /// booked or cancelled.
    #[schema(example = "booked")]
    state: String,
    hold: uuid::Uuid,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    /// Those that are still booked.
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// What people call them, and what each costs.
    #[schema(example = json!([{
        "seat": "G7", "zone": "Balcony", "row": "G", "number": "7", "category": "Prime",
        "price": {"amount": 19_000, "currency": "KRW"}
    }]))]
    places: Vec<Place>,
    #[schema(example = "payment-4711")]
    payment_reference: String,
    /// What people read out, with a check letter; unique in the opening.
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    /// Whether the payment came after the hold's end.
    late: bool,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A booking as a door sees it.
#[derive(ToSchema)]
pub(super) struct GuestsAnswer {
    booking: uuid::Uuid,
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    /// As they are now, which after a move are not those on the ticket.
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// What people call them.
    #[schema(example = json!([{"seat": "G7", "zone": "", "row": "G", "number": "7", "category": "", "price": null}]))]
    places: Vec<Place>,
    /// Each time that its guests came in.
    #[schema(example = json!([{"at": "2026-03-02T09:41:00Z", "door": "North"}]))]
    check_ins: Vec<CheckInAnswer>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// When and where guests came in.
#[derive(ToSchema)]
struct CheckInAnswer {
    #[schema(format = DateTime, example = "2026-03-02T09:41:00Z")]
    at: String,
    #[schema(example = "North")]
    door: String,
}

/// Money that has gone back.
#[derive(ToSchema)]
pub(super) struct PaidBackAnswer {
    #[schema(example = "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e.0")]
    refund: String,
    /// When somebody said so first.
    #[schema(format = DateTime, example = "2026-03-02T09:41:00Z")]
    paid_at: String,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// The problems that routes have for what they are, not for what they do.
const COMMON: Common = Common {
    any: &[
        ("400", "Problem `malformed` identifies the parameter or the JSON error"),
        ("410", "Problem `archived`: half a year has passed since the opening's close and its last showing"),
        (
            "503",
            "Problem `overloaded`, `outcome-unknown`, `owner-changed`, `owner-unreachable` or, during an \
             upgrade, `older-instances`: retry with the same id after `Retry-After`",
        ),
    ],
    with_credentials: &[
        ("401", "Problem `unauthorized`: missing or unknown credentials"),
        ("403", "Problem `forbidden`: these credentials lack permission"),
    ],
    with_body: &[
        ("413", "Problem `too-large`"),
        ("415", "Problem `unsupported-media-type`"),
        ("422", "Problem `invalid` identifies the field"),
    ],
};

/// Completes what the routes say of themselves.
pub(super) fn complete(openapi: &mut OpenApi) {
    description::complete(openapi, &COMMON);
    for operation in openapi.paths.paths.values_mut().flat_map(description::operations) {
        let callers = serde_json::to_string(&operation.security).unwrap_or_default();
        if callers.contains("operator") && !callers.contains("visitor") {
            operation.parameters.get_or_insert_default().push(reason().into());
        }
    }
}

/// What staff and shops may say of any act.
fn reason() -> Parameter {
    let text = ObjectBuilder::new().schema_type(Type::String).max_length(Some(REASON_CHARS));
    ParameterBuilder::new()
        .name("reason")
        .parameter_in(ParameterIn::Query)
        .required(Required::False)
        .description(Some("Reason, stored permanently in the log and shown in reports; omit personal data"))
        .schema(Some(text))
        .build()
}
