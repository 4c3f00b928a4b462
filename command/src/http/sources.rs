//! The sources of joins: finding the largest, exempting or blocking one, and removing its tickets.

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{ErrorResponse, Response};
use serde::{Deserialize, Serialize};
use usher_events::event::SourceRule;
use usher_events::ids::{Actor, ActorHeader, OpeningId, Source};
use usher_events::time::Timestamp;
use usher_http::as_of::AsOf;
use usher_http::body::{Json, Path, Query};
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{Operator, ReadOnlyStaff};
use super::tickets::EmptyBody;
use super::{SharedState, response};
use crate::writer::{Priority, Read, Reply};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new()
        .routes(routes!(report_sources))
        .routes(routes!(set_source_rule))
        .routes(routes!(remove_source_tickets))
}

/// The tickets that came from one IPv4 address or IPv6 /64.
#[derive(ToSchema)]
#[allow(dead_code, reason = "only the OpenAPI schema of `usher_opening::SourceFigures`")]
struct SourceFigures {
    /// A keyed hash of the address, different in each opening.
    #[schema(example = "9f31c2aa0b8e4c9f")]
    source: String,
    /// The source's active tickets that joined without a claim. `max_per_source` limits this count.
    #[schema(example = 10)]
    tickets: u32,
    /// The source's active tickets that joined with a claim.
    #[schema(example = 2)]
    signed_in: u32,
    /// The number of the source's tickets that operators have removed.
    #[schema(example = 0)]
    removed: u32,
    /// The rule for joins from this source: limited, exempt or blocked.
    #[schema(value_type = String, example = "limited")]
    rule: SourceRule,
    /// The number of seats that the source's tickets hold. Present only in source reports.
    #[schema(nullable = false, example = 8)]
    held_seats: Option<u32>,
    /// The log position that these figures reflect. Omitted in reports.
    #[schema(nullable = false, example = "3.1042")]
    as_of: Option<String>,
}

/// A report of the sources that have the most tickets in an opening.
#[derive(ToSchema)]
#[allow(dead_code, reason = "only the OpenAPI schema of `usher_opening::SourceReport`")]
struct SourceReport {
    /// The number of active tickets from all sources.
    #[schema(example = 6_000)]
    tickets: u32,
    /// The 20 sources with the most active tickets, then up to 20 others that are exempt or blocked.
    #[schema(example = json!([{
        "source": "9f31c2aa0b8e4c9f", "tickets": 10, "signed_in": 2, "removed": 0, "rule": "limited", "held_seats": 8
    }]))]
    sources: Vec<SourceFigures>,
    /// Whether the opening has bookings, and a showing that has not ended. An extract then needs
    /// `include_valid_references`.
    has_valid_references: bool,
    #[schema(example = "3.1042")]
    as_of: String,
}

/// Report the sources with the most tickets.
///
/// Sources are recorded while the policy has `max_per_source`. The request changes nothing. It is a POST
/// because the opening's writer answers it.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/source-reports", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    request_body = EmptyBody,
    responses(
        (status = 200, description = "The current figures", body = SourceReport),
        (status = 404, description = "Problem `unknown-opening`")
    )
)]
async fn report_sources(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    ReadOnlyStaff(venues): ReadOnlyStaff,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, ErrorResponse> {
    #[derive(Serialize)]
    struct Body {
        #[serde(flatten)]
        report: usher_opening::SourceReport,
        has_valid_references: bool,
        as_of: AsOf,
    }

    let now = Timestamp::now();
    let read = Read::new(Priority::High, move |opening| {
        opening.check_manages(&venues).map(|()| (opening.source_report(), opening.has_valid_references(now)))
    });
    let ((report, has_valid_references), as_of) = state.read(&opening, read.proving_ownership()).await?;
    Ok(response::json_response(StatusCode::OK, &Body { report, has_valid_references, as_of })?)
}

/// A request to limit, exempt or block a source.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"rule": "exempt"}))]
struct SourceRuleBody {
    #[schema(inline)]
    rule: SourceRule,
}

/// Exempt or block a source, or undo that.
///
/// The rule applies to later joins without a claim.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/sources/{source}", operation_id = "rule_source", tag = "console",
    security(("operator" = [])),
    params(("opening" = String, Path), ("source" = String, Path, example = "9f31c2aa0b8e4c9f", description = "From a source report")),
    request_body = SourceRuleBody,
    responses(
        (status = 200, description = "The source with its rule", body = SourceFigures),
        (status = 404, description = "Problem `unknown-opening` or `unknown-source`")
    )
)]
async fn set_source_rule(
    State(state): State<SharedState>,
    Path((opening, source)): Path<(OpeningId, Source)>,
    Operator(sender): Operator,
    Json(SourceRuleBody { rule }): Json<SourceRuleBody>,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, None, sender, Command::RuleSource { source, rule }).await)
}

/// The query parameters of a source removal. Unknown ones are rejected, so that a misspelt `block` does not
/// remove tickets without blocking.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RemovalParams {
    /// The `reason` parameter. The `Operator` extractor reads it; it is declared here only to be accepted.
    #[serde(rename = "reason")]
    _reason: Option<String>,
    #[serde(default)]
    block: bool,
    #[serde(default)]
    signed_in: bool,
}

/// Remove a source's tickets, and release their holds.
///
/// It needs a `reason`, which the visitors and auditors see. Their bookings stay, and nobody's number changes.
/// After a failure, repeat the request to remove the rest.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/sources/{source}/tickets", operation_id = "remove_source", tag = "console",
    security(("operator" = [])),
    params(
        ("opening" = String, Path), ("source" = String, Path, example = "9f31c2aa0b8e4c9f", description = "From a source report"),
        ("block" = Option<bool>, Query, description = "`true`: block the source first"),
        ("signed_in" = Option<bool>, Query, description = "`true`: remove tickets with a claim too")
    ),
    responses(
        (status = 200, description = "The source after the removal", body = SourceFigures),
        (status = 404, description = "Problem `unknown-opening` or `unknown-source`"),
        (status = 422, description = "Problem `invalid`: the `reason` is missing")
    )
)]
async fn remove_source_tickets(
    State(state): State<SharedState>,
    Path((opening, source)): Path<(OpeningId, Source)>,
    Operator(sender): Operator,
    Query(RemovalParams { block, signed_in, .. }): Query<RemovalParams>,
) -> Result<Response, Problem> {
    let reason = required_reason(&sender.actor)?;
    let partition = state.writers.partition_of(&opening);

    if block {
        let command = Command::RuleSource { source, rule: SourceRule::Blocked };
        let reply = state.submit(&opening, None, sender.clone(), command)?.await;
        if !matches!(reply, Ok(Reply::Done { .. })) {
            return response::respond(&opening, partition, reply);
        }
    }

    // One event removes at most a few thousand tickets, so repeat until none remain. The returned counts are
    // exact, because no join is processed between the event and its reply.
    loop {
        let command = Command::RemoveSource { source, signed_in, reason: reason.clone() };
        let reply = state.submit(&opening, None, sender.clone(), command)?.await;
        let has_more = matches!(&reply, Ok(Reply::Done { created: true, resource, .. })
            if matches!(**resource, CommandResult::Source(left) if left.tickets > 0 || signed_in && left.signed_in > 0));
        if !has_more {
            return response::created_as_ok(response::respond(&opening, partition, reply));
        }
    }
}

/// Returns the request's `?reason=`, which a removal requires.
pub(super) fn required_reason(actor: &Actor) -> Result<String, Problem> {
    let missing = || Problem::invalid("reason", "a removal needs a reason, which visitors and auditors see");
    ActorHeader::parse(&actor.header()).reason.map(ToOwned::to_owned).ok_or_else(missing)
}
