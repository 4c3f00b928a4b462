//! The parts of the OpenAPI document that the routes do not declare: response schemas, security schemes and
//! common problems.

// These types are only for documentation. The real responses serialise the aggregate's command result.
#![allow(deprecated, reason = "released schemas must stay in the OpenAPI document")]
#![allow(dead_code, reason = "never constructed; a test compares these schemas with real responses")]

use std::collections::BTreeMap;

use usher_events::event::TicketState;
use usher_events::ids::MAX_REASON_CHARS;
use usher_events::plan::{Money, SeatLabel};
use usher_events::prices::Prices;
use usher_events::states::{BookingState, HoldState, OpeningState};
use usher_http::openapi::{self, CommonProblems};
use utoipa::ToSchema;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::{ObjectBuilder, OpenApi, Required, Type};

/// An opening's current state.
#[derive(ToSchema)]
#[schema(as = OpeningAnswer)]
pub(super) struct OpeningResponse {
    #[schema(example = "concert-2026")]
    opening: String,
    /// The opening's state.
    state: OpeningState,
    #[schema(example = "Northern Lights: the concert film")]
    title: String,
    /// Translations of the title, if any.
    #[schema(required = false, example = json!({"ko": "노던 라이츠"}))]
    titles: BTreeMap<String, String>,
    /// URL of the poster, if any.
    #[schema(example = "https://tickets.example/poster.jpg")]
    poster: Option<String>,
    #[schema(format = DateTime, example = "2026-03-01T11:00:00Z")]
    opens_at: String,
    /// When the opening starts draining automatically.
    #[schema(format = DateTime, required = true, example = json!(null))]
    drains_at: Option<String>,
    #[schema(format = DateTime, required = true, example = "2026-03-01T15:00:00Z")]
    closes_at: Option<String>,
    /// A message shown to all visitors.
    #[schema(required = true, example = json!(null))]
    message: Option<String>,
    /// The current policy.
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

/// A stored seating plan.
#[derive(ToSchema)]
#[schema(as = PlanAnswer)]
pub(super) struct PlanResponse {
    #[schema(example = "gangnam-1")]
    plan: String,
    /// Number of seats in the plan.
    #[schema(example = 320)]
    seats: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A showing in a list.
#[derive(ToSchema)]
pub(super) struct ListedShowing {
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
    title: String,
    /// Translations of the title, if any.
    #[schema(required = false)]
    titles: BTreeMap<String, String>,
    #[schema(format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: String,
    /// The venue's time zone, if known.
    #[schema(required = false, example = "Asia/Seoul")]
    time_zone: Option<String>,
    /// Whether the showing is cancelled.
    cancelled: bool,
    #[schema(format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<String>,
    #[schema(example = "Lumen Gangnam")]
    venue: Option<String>,
    #[schema(example = "Seoul")]
    region: Option<String>,
    #[schema(example = "0013-20260302-01-4")]
    external_id: Option<String>,
    /// Prices that override the plan's, if any.
    prices: Option<Prices>,
    #[schema(example = "gangnam-1")]
    plan: String,
    /// Number of seats in the showing.
    #[schema(example = 320)]
    seats: u32,
}

/// A showing's current state.
#[derive(ToSchema)]
#[schema(as = ShowingAnswer)]
pub(super) struct ShowingResponse {
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
    title: String,
    /// Translations of the title, if any.
    #[schema(required = false)]
    titles: BTreeMap<String, String>,
    #[schema(format = DateTime, example = "2026-03-02T10:00:00Z")]
    starts_at: String,
    /// The venue's time zone, if known.
    #[schema(required = false, example = "Asia/Seoul")]
    time_zone: Option<String>,
    /// Whether the showing is cancelled.
    cancelled: bool,
    #[schema(format = DateTime, example = "2026-03-02T12:00:00Z")]
    ends_at: Option<String>,
    #[schema(example = "Lumen Gangnam")]
    venue: Option<String>,
    #[schema(example = "Seoul")]
    region: Option<String>,
    #[schema(example = "0013-20260302-01-4")]
    external_id: Option<String>,
    /// Prices that override the plan's, if any.
    prices: Option<Prices>,
    #[schema(example = "gangnam-1")]
    plan: String,
    /// Number of seats in the showing.
    #[schema(example = 320)]
    seats: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// Showings read from the command service's own state, for use while the query views are unavailable.
#[derive(ToSchema)]
pub(super) struct ShowingListResponse {
    #[schema(example = json!([{
        "showing": "gangnam-1-1900", "title": "Lumen Gangnam, hall 1, 19:00", "starts_at": "2026-03-02T10:00:00Z",
        "cancelled": false, "plan": "gangnam-1", "seats": 320
    }]))]
    showings: Vec<ListedShowing>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// The result of a manual admission.
#[derive(ToSchema)]
#[schema(as = AdmissionAnswer)]
pub(super) struct AdmissionResponse {
    admission: uuid::Uuid,
    #[schema(example = 50)]
    count: u32,
    /// The highest number admitted so far.
    #[schema(example = 1250)]
    serving_number: u32,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A queue ticket's current state.
#[derive(ToSchema)]
#[schema(as = TicketAnswer)]
pub(super) struct TicketResponse {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    /// The ticket's state.
    state: TicketState,
    /// Rank in the queue; null in the lobby.
    #[schema(required = true, example = 1251)]
    number: Option<u32>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// The results of a batch of heartbeats.
#[derive(ToSchema)]
#[schema(as = HeardTogetherAnswer)]
pub(super) struct HeartbeatBatchResponse {
    #[schema(example = json!([
        { "heard": "here", "state": "waiting", "next_in_s": 40, "as_of": "3.1042" },
        { "heard": "unknown-ticket", "as_of": "3.1042" }
    ]))]
    answers: Vec<HeartbeatResultResponse>,
}

/// The result of one heartbeat.
#[derive(ToSchema)]
#[schema(as = HeardAnswer)]
pub(super) struct HeartbeatResultResponse {
    /// The heartbeat's outcome: here (recorded), gone, unknown-ticket, unknown-opening, elsewhere or
    /// no-secret.
    #[schema(example = "here")]
    heard: String,
    state: Option<TicketState>,
    /// Seconds until the next heartbeat is due.
    #[schema(example = 40)]
    next_in_s: Option<u32>,
    /// A deprecated field that is never sent.
    #[schema(deprecated)]
    quiet: Option<crate::presence::Quiet>,
    #[schema(example = "3.1042")]
    as_of: Option<String>,
}

/// The response to a heartbeat, which says when to send the next one.
#[derive(ToSchema)]
#[schema(as = PresenceAnswer)]
pub(super) struct PresenceResponse {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    state: TicketState,
    /// Seconds until the next heartbeat is due.
    #[schema(example = 40)]
    next_in_s: u32,
    /// True while the log cannot be reached, so that commands fail and nobody is admitted; otherwise omitted.
    interrupted: Option<bool>,
    /// A deprecated field that is never sent.
    #[schema(deprecated)]
    quiet: Option<crate::presence::Quiet>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A visit to the seat window.
#[derive(ToSchema)]
#[schema(as = EntryAnswer, example = json!({
    "ticket": "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc", "state": "inside",
    "leave_by": "2026-03-01T11:20:00Z", "max_seats": 4, "pass": "eyJ0eXAiOiJKV1QiLCJhbGciOiJFZERTQSJ9...",
    "as_of": "3.1042"
}))]
pub(super) struct EntryResponse {
    #[schema(example = "02d449a31fbb267c8f352e9968a79e3e5fc95c1bbeaa502fd6454ebde5a4bedc")]
    ticket: String,
    state: TicketState,
    /// The visit's deadline, extended while a hold lasts longer. Null once the visit has ended.
    #[schema(format = DateTime, required = true, example = "2026-03-01T11:20:00Z")]
    leave_by: Option<String>,
    /// Maximum number of held and booked seats for the visitor.
    #[schema(example = 4)]
    max_seats: u32,
    /// Proves to a booking site that the visitor is inside, for at most a minute: a JWT with `iss`, `aud` (the
    /// opening), `sub` (the ticket), `max_seats`, `iat`, `exp` and `jti`. Returned only on entry.
    #[schema(example = "eyJ0eXAiOiJKV1QiLCJhbGciOiJFZERTQSIsImtpZCI6IjIwMjYtYSJ9.eyJpc3Mi...")]
    pass: Option<String>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A JSON Web Key Set (RFC 7517).
#[derive(ToSchema)]
#[schema(as = KeySetAnswer)]
pub(super) struct KeySetResponse {
    #[schema(value_type = Vec<serde_json::Map<String, serde_json::Value>>, example = json!([{
        "kty": "OKP", "crv": "Ed25519", "use": "sig", "alg": "EdDSA", "kid": "2026-a",
        "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"
    }]))]
    keys: Vec<serde_json::Map<String, serde_json::Value>>,
}

/// A hold's current state.
#[derive(ToSchema)]
#[schema(as = HoldAnswer)]
pub(super) struct HoldResponse {
    hold: uuid::Uuid,
    /// The hold's state.
    state: HoldState,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// Each seat's label and price.
    #[schema(example = json!([{
        "seat": "G7", "zone": "Floor", "row": "G", "number": "7", "category": "Prime",
        "price": {"amount": 27_000, "currency": "KRW"}
    }, {
        "seat": "G8", "zone": "Floor", "row": "G", "number": "8", "category": "Prime",
        "price": {"amount": 27_000, "currency": "KRW"}
    }]))]
    places: Vec<SeatLabel>,
    #[schema(format = DateTime, example = "2026-03-01T11:15:00Z")]
    expires_at: String,
    /// The visitor's remaining extensions, across all holds; null for the house, which has no limit.
    #[schema(required = true, example = 1)]
    extensions_left: Option<u32>,
    /// Whether a payment is in progress. Seats cannot be swapped until it ends.
    paying: bool,
    /// The deadline of a slow payment, such as a bank transfer, that keeps the hold beyond the visit.
    #[schema(format = DateTime)]
    pay_by: Option<String>,
    /// Id of the hold extension that this request asked for, if any.
    extension: Option<uuid::Uuid>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A booking's current state.
#[derive(ToSchema)]
#[schema(as = BookingAnswer)]
pub(super) struct BookingResponse {
    booking: uuid::Uuid,
    /// The booking's state.
    state: BookingState,
    hold: uuid::Uuid,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    /// The seats that are still booked.
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// Each seat's label and price.
    #[schema(example = json!([{
        "seat": "G7", "zone": "Floor", "row": "G", "number": "7", "category": "Prime",
        "price": {"amount": 27_000, "currency": "KRW"}
    }, {
        "seat": "G8", "zone": "Floor", "row": "G", "number": "8", "category": "Prime",
        "price": {"amount": 27_000, "currency": "KRW"}
    }]))]
    places: Vec<SeatLabel>,
    #[schema(example = "payment-4711")]
    payment_reference: String,
    /// Human-readable booking reference, with a check letter; unique within the opening.
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    /// Whether the payment arrived after the hold expired.
    late: bool,
    /// The amount to pay at the venue. Omitted if nothing is due.
    due: Option<Money>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// A booking's check-in details.
#[derive(ToSchema)]
#[schema(as = GuestsAnswer)]
pub(super) struct BookingCheckInsResponse {
    booking: uuid::Uuid,
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    #[schema(example = "gangnam-1-1900")]
    showing: String,
    /// The booking's current seats. After a move, they differ from those on the admission ticket.
    #[schema(example = json!(["G7", "G8"]))]
    seats: Vec<String>,
    /// Seat labels.
    #[schema(example = json!([{"seat": "G7", "zone": "", "row": "G", "number": "7", "category": "", "price": null}]))]
    places: Vec<SeatLabel>,
    /// Every check-in of this booking.
    #[schema(example = json!([{
        "at": "2026-03-02T09:41:00Z", "door": "North", "check_in": "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e", "seats": []
    }]))]
    check_ins: Vec<CheckInResponse>,
    /// The amount to pay at the venue. Omitted if nothing is due.
    due: Option<Money>,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// The time and door of a check-in.
#[derive(ToSchema)]
#[schema(as = CheckInAnswer)]
struct CheckInResponse {
    #[schema(format = DateTime, example = "2026-03-02T09:41:00Z")]
    at: String,
    #[schema(example = "North")]
    door: String,
    /// The check-in's id, which is needed to undo it.
    check_in: uuid::Uuid,
    /// The seats that were checked in; empty for the whole booking.
    #[schema(example = json!(["G7"]))]
    seats: Vec<String>,
}

/// A paid refund.
#[derive(ToSchema)]
#[schema(as = PaidBackAnswer)]
pub(super) struct RefundPaidResponse {
    #[schema(example = "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e.0")]
    refund: String,
    /// When the refund was first marked as paid.
    #[schema(format = DateTime, example = "2026-03-02T09:41:00Z")]
    paid_at: String,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// The problem responses shared by all routes, by routes with credentials, and by routes with a body.
const COMMON_PROBLEMS: CommonProblems = CommonProblems {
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

/// Adds the common problems and the `reason` parameter to the routes' OpenAPI document.
pub(super) fn add_common_documentation(openapi: &mut OpenApi) {
    openapi::complete(openapi, &COMMON_PROBLEMS);
    for operation in openapi.paths.paths.values_mut().flat_map(openapi::operations) {
        let callers = serde_json::to_string(&operation.security).unwrap_or_default();
        if callers.contains("operator") {
            operation.parameters.get_or_insert_default().push(reason_parameter().into());
        }
    }
}

/// Describes the `reason` query parameter, with which staff and shops explain an action.
fn reason_parameter() -> Parameter {
    let text = ObjectBuilder::new().schema_type(Type::String).max_length(Some(MAX_REASON_CHARS));
    ParameterBuilder::new()
        .name("reason")
        .parameter_in(ParameterIn::Query)
        .required(Required::False)
        .description(Some("Reason, stored permanently in the log and shown in reports; omit personal data"))
        .schema(Some(text))
        .build()
}
