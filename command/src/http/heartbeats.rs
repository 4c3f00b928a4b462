//! Handles heartbeats on the partition's owner, sent either directly by a visitor or in a batch by another
//! instance.

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_http::as_of::AsOf;
use usher_http::auth;
use usher_http::body::Json;
use usher_http::problem::Problem;
use usher_opening::Refusal;
use usher_opening::presence::max_heartbeat_interval_s;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::forward::{MAX_BATCH_ITEMS, MAX_HANDOVERS, has_owner_left};
use super::openapi::HeartbeatBatchResponse;
use super::{SharedState, problems};
use crate::presence::PresentVisitor;
use crate::writer::{Owner, Priority, Read, Reply, Writers};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(submit_heartbeat_batch))
}

/// The outcome of a heartbeat. It is also the wire format between instances.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "heard", rename_all = "kebab-case")]
pub(super) enum HeartbeatOutcome {
    /// The heartbeat was recorded.
    Here { state: TicketState, next_in_s: u32, as_of: AsOf },
    /// The ticket is in a final state: done, left or spent.
    Gone { state: TicketState, as_of: AsOf },
    /// The opening has no such ticket.
    UnknownTicket { as_of: AsOf },
    /// There is no such opening.
    UnknownOpening { as_of: AsOf },
    /// Another instance owns the opening's partition, or it has no owner yet.
    Elsewhere,
    /// The visitor's secret is malformed.
    NoSecret,
}

/// A forwarded heartbeat, with the visitor's credentials.
#[derive(Debug, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Heartbeat {
    #[schema(value_type = String, example = "concert-2026")]
    pub(super) opening: OpeningId,
    /// The visitor's secret.
    #[schema(example = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8")]
    pub(super) secret: String,
}

/// A batch of heartbeats.
#[derive(Debug, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Heartbeats {
    /// The heartbeats; at most 256.
    #[schema(max_items = 256, example = json!([
        { "opening": "concert-2026", "secret": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8" }
    ]))]
    pub(super) heartbeats: Vec<Heartbeat>,
}

/// The outcome of each heartbeat in a batch, in request order.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct HeartbeatBatchOutcome {
    pub(super) answers: Vec<HeartbeatOutcome>,
}

/// Delivers a heartbeat to the opening's owner, following the partition if it is being handed over.
pub(super) async fn deliver_heartbeat(
    state: &SharedState,
    opening: &OpeningId,
    ticket: &Ticket,
    headers: &HeaderMap,
) -> Result<HeartbeatOutcome, Problem> {
    for _ in 0..=MAX_HANDOVERS {
        let owner = state.writers.owner(opening);
        let outcome = match (&owner, &state.heartbeat_relay) {
            (Owner::Other(address), Some(relay)) => {
                match relay.forward_heartbeat(address.clone(), opening.clone(), headers).await {
                    Ok(outcome) => outcome,
                    Err(problem) if has_owner_left(&state.writers, opening, &owner, &problem).await => {
                        continue;
                    }
                    Err(problem) => return Err(problem),
                }
            }
            _ => record_heartbeat(&state.writers, opening, ticket).await,
        };

        if outcome != HeartbeatOutcome::Elsewhere
            || !state.has_forwarding()
            || !state.writers.wait_for_handover(opening, &owner).await
        {
            return Ok(outcome);
        }
    }

    Ok(HeartbeatOutcome::Elsewhere)
}

/// Records a relayed heartbeat. The sender may have seen this instance's takeover before it is ready to serve.
async fn record_relayed_heartbeat(
    writers: &Writers,
    opening: &OpeningId,
    ticket: &Ticket,
) -> HeartbeatOutcome {
    if writers.owner(opening) == Owner::Nobody {
        Box::pin(writers.wait_for_handover(opening, &Owner::Nobody)).await;
    }
    record_heartbeat(writers, opening, ticket).await
}

/// Records a heartbeat, if this instance owns the opening's partition.
async fn record_heartbeat(writers: &Writers, opening: &OpeningId, ticket: &Ticket) -> HeartbeatOutcome {
    let (position, outcome) = match writers.heartbeat_or_load(opening, ticket).await {
        Some((position, Ok(Some(visitor)))) => (position, Ok(visitor)),
        Some((position, Err(refusal))) => (position, Err(refusal)),
        // Ask the writer, because the opening is evicted from memory or its partition is being handed over.
        Some((_, Ok(None))) => match writers.read(opening, read_present_visitor(*ticket)).await {
            Ok((visitor, position)) => (position, Ok(visitor)),
            Err(Ok(Reply::Refused { refusal, position })) => (position, Err(*refusal)),
            Err(_) => return HeartbeatOutcome::Elsewhere,
        },
        None => return HeartbeatOutcome::Elsewhere,
    };

    let as_of = AsOf::one(writers.partition_of(opening), position);
    match outcome {
        Ok(PresentVisitor { state, next_in_s }) => HeartbeatOutcome::Here { state, next_in_s, as_of },
        Err(Refusal::Gone { state }) => HeartbeatOutcome::Gone { state, as_of },
        Err(Refusal::UnknownOpening | Refusal::Archived { .. }) => HeartbeatOutcome::UnknownOpening { as_of },
        Err(_) => HeartbeatOutcome::UnknownTicket { as_of },
    }
}

fn read_present_visitor(ticket: Ticket) -> Read<PresentVisitor> {
    let read = Read::new(Priority::High, move |opening| {
        let next_in_s = max_heartbeat_interval_s(opening.policy().away_after_s);
        Ok(PresentVisitor { state: opening.live_ticket_state(&ticket)?, next_in_s })
    });
    read.proving_ownership()
}

/// Submit a batch of heartbeats collected by another instance.
///
/// An instance that does not own an opening's partition buffers heartbeats briefly and forwards them in a batch.
/// Anyone can call this route: each heartbeat is authenticated by its own secret, and grants nothing beyond that
/// ticket's `presence` route. The batch is not forwarded again.
#[utoipa::path(
    post, path = "/v1/heartbeats", operation_id = "hear_together", tag = "between instances",
    request_body = Heartbeats,
    responses(
        (status = 200, description = "The result of each heartbeat, in request order", body = HeartbeatBatchResponse),
        (status = 422, description = "More than 256 heartbeats")
    )
)]
async fn submit_heartbeat_batch(
    State(state): State<SharedState>,
    Json(Heartbeats { heartbeats }): Json<Heartbeats>,
) -> Result<axum::Json<HeartbeatBatchOutcome>, Problem> {
    if heartbeats.len() > MAX_BATCH_ITEMS {
        return Err(Problem::invalid("heartbeats", format!("more than {MAX_BATCH_ITEMS}")));
    }
    let record = async |heartbeat: Heartbeat| match auth::decode_secret(&heartbeat.secret) {
        Some(secret) => {
            record_relayed_heartbeat(&state.writers, &heartbeat.opening, &Ticket::from_secret(&secret)).await
        }
        None => HeartbeatOutcome::NoSecret,
    };
    Ok(axum::Json(HeartbeatBatchOutcome { answers: join_all(heartbeats.into_iter().map(record)).await }))
}

#[derive(Serialize)]
struct HeartbeatResponse<'a> {
    ticket: &'a Ticket,
    state: TicketState,
    next_in_s: u32,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    interrupted: bool,
    as_of: AsOf,
}

/// Converts a heartbeat's outcome into the visitor's HTTP response.
pub(super) fn heartbeat_response(
    writers: &Writers,
    ticket: &Ticket,
    outcome: HeartbeatOutcome,
) -> Result<Response, Problem> {
    let refused = |refusal, as_of: AsOf| Err(problems::from_refusal(&refusal).with("as_of", as_of));
    match outcome {
        HeartbeatOutcome::Here { state, next_in_s, as_of } => {
            let response = HeartbeatResponse {
                ticket,
                state,
                next_in_s,
                interrupted: writers.is_log_unreachable(),
                as_of,
            };
            Ok((StatusCode::OK, axum::Json(response)).into_response())
        }
        HeartbeatOutcome::Gone { state, as_of } => refused(Refusal::Gone { state }, as_of),
        HeartbeatOutcome::UnknownTicket { as_of } => refused(Refusal::UnknownTicket, as_of),
        HeartbeatOutcome::UnknownOpening { as_of } => refused(Refusal::UnknownOpening, as_of),
        HeartbeatOutcome::Elsewhere => Err(problems::owner_changed()),
        HeartbeatOutcome::NoSecret => Err(Problem::unauthorized("expected the visitor's secret")),
    }
}
