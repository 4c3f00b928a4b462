//! The parts of the OpenAPI document that the routes do not declare: response schemas, security schemes and
//! common problems.

// The types in this file describe responses that no single type produces.
#![allow(dead_code, reason = "never constructed; a test compares these schemas with real responses")]

mod results;

use usher_events::event::TicketState;
use usher_events::ids::MAX_REASON_CHARS;
use usher_http::openapi::{self, CommonProblems};
use utoipa::ToSchema;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::{ObjectBuilder, OpenApi, Required, Type};

pub(super) use self::results::*;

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

/// The problem responses shared by all routes, by routes with credentials, and by routes with a body.
const COMMON_PROBLEMS: CommonProblems = CommonProblems {
    any: &[
        ("400", "Problem `malformed` identifies the parameter or the JSON error"),
        ("410", "Problem `archived`: half a year has passed since the opening's close and its last showing"),
        (
            "503",
            "Problem `overloaded`, `outcome-unknown`, `owner-changed`, `owner-unreachable`, `halls-unchecked` or, \
             during an upgrade, `older-instances`: retry with the same id after `Retry-After`",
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
