//! Heartbeats of visitors, as their owner hears them: one from the visitor,
//! or many that another instance collected.

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_http::as_of::AsOf;
use usher_http::auth;
use usher_http::body::{Json, Query};
use usher_http::problem::Problem;
use usher_opening::{Command, Refusal, Resource};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::forward::{MAX_BATCH, MAX_HANDOVERS};
use super::openapi::HeardTogetherAnswer;
use super::{Shared, problems};
use crate::presence::Here;
use crate::writer::{Owner, Reply, Writers};

/// Parameters of a heartbeat.
#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(super) struct HeartbeatParams {
    /// Has no effect: quiet intervals were removed in 0.4.0.
    #[deprecated]
    #[serde(default, rename = "quiet")]
    _quiet: Option<bool>,
}

pub(super) fn routes() -> OpenApiRouter<Shared> {
    OpenApiRouter::new().routes(routes!(hear_together))
}

/// What became of a heartbeat; also what instances tell each other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "heard", rename_all = "kebab-case")]
pub(super) enum Heard {
    /// It was heard.
    Here { state: TicketState, next_in_s: u32, as_of: AsOf },
    /// The ticket is done, left or spent.
    Gone { state: TicketState, as_of: AsOf },
    /// The opening has no such ticket.
    UnknownTicket { as_of: AsOf },
    /// There is no such opening.
    UnknownOpening { as_of: AsOf },
    /// Another instance owns the opening's partition, or nobody does yet.
    Elsewhere,
    /// The secret is none.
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
    /// At most 256.
    #[schema(max_items = 256, example = json!([
        { "opening": "concert-2026", "secret": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8" }
    ]))]
    pub(super) heartbeats: Vec<Heartbeat>,
}

/// What became of each, in the same order.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct HeardTogether {
    pub(super) answers: Vec<Heard>,
}

/// Delivers a heartbeat to the opening's owner, following the partition if it is being handed over.
pub(super) async fn deliver(
    state: &Shared,
    opening: &OpeningId,
    ticket: &Ticket,
    headers: &HeaderMap,
) -> Result<Heard, Problem> {
    for _ in 0..=MAX_HANDOVERS {
        let owner = state.writers.owner(opening);
        let heard = match (&owner, &state.relay) {
            (Owner::Other(address), Some(relay)) => {
                relay.tell(address.clone(), opening.clone(), headers).await?
            }
            _ => heard(&state.writers, opening, ticket).await,
        };
        if heard != Heard::Elsewhere || !state.forwards() || !state.writers.handed_over(opening, &owner).await
        {
            return Ok(heard);
        }
    }
    Ok(Heard::Elsewhere)
}

/// Records a relayed heartbeat. The sender may have seen this instance's takeover before it is ready to serve.
async fn heard_relayed(writers: &Writers, opening: &OpeningId, ticket: &Ticket) -> Heard {
    if writers.owner(opening) == Owner::Nobody {
        Box::pin(writers.handed_over(opening, &Owner::Nobody)).await;
    }
    heard(writers, opening, ticket).await
}

/// Records a heartbeat, if this instance owns the opening's partition.
async fn heard(writers: &Writers, opening: &OpeningId, ticket: &Ticket) -> Heard {
    let (position, heard) = match writers.heartbeat(opening, ticket) {
        Some((position, Ok(Some(here)))) => (position, Ok(here)),
        Some((position, Err(refusal))) => (position, Err(refusal)),
        // The opening is evicted, or its partition is being handed over.
        Some((_, Ok(None))) => match writers.ask(opening, Command::AskTicket { ticket: *ticket }).await {
            Reply::Done { resource, position, .. } => match *resource {
                Resource::There { state, next_in_s } => (position, Ok(Here::new(state, next_in_s))),
                _ => return Heard::Elsewhere,
            },
            Reply::Refused { refusal, position } => (position, Err(*refusal)),
            Reply::Unknown | Reply::Elsewhere(_) => return Heard::Elsewhere,
        },
        None => return Heard::Elsewhere,
    };
    let as_of = AsOf::one(writers.partition_of(opening), position);
    match heard {
        Ok(Here { state, next_in_s, .. }) => Heard::Here { state, next_in_s, as_of },
        Err(Refusal::Gone { state }) => Heard::Gone { state, as_of },
        Err(Refusal::UnknownOpening | Refusal::Archived { .. }) => Heard::UnknownOpening { as_of },
        Err(_) => Heard::UnknownTicket { as_of },
    }
}

/// Submit a batch of heartbeats collected by another instance.
///
/// An instance that does not own an opening's partition buffers heartbeats briefly and forwards them in a batch.
/// Anyone can call this route: each heartbeat is authenticated by its own secret, and grants nothing beyond that
/// ticket's `presence` route. The batch is not forwarded again.
#[utoipa::path(
    post, path = "/v1/heartbeats", tag = "between instances",
    params(HeartbeatParams),
    request_body = Heartbeats,
    responses(
        (status = 200, description = "The result of each heartbeat, in request order", body = HeardTogetherAnswer),
        (status = 422, description = "More than 256 heartbeats")
    )
)]
async fn hear_together(
    State(state): State<Shared>,
    _params: Query<HeartbeatParams>,
    Json(Heartbeats { heartbeats }): Json<Heartbeats>,
) -> Result<axum::Json<HeardTogether>, Problem> {
    if heartbeats.len() > MAX_BATCH {
        return Err(Problem::invalid("heartbeats", format!("more than {MAX_BATCH}")));
    }
    let hear = async |heartbeat: Heartbeat| match auth::secret(&heartbeat.secret) {
        Some(secret) => heard_relayed(&state.writers, &heartbeat.opening, &Ticket::of_secret(&secret)).await,
        None => Heard::NoSecret,
    };
    Ok(axum::Json(HeardTogether { answers: join_all(heartbeats.into_iter().map(hear)).await }))
}

#[derive(Serialize)]
struct Answer<'a> {
    ticket: &'a Ticket,
    state: TicketState,
    next_in_s: u32,
    as_of: AsOf,
}

/// What the visitor is told.
pub(super) fn respond(ticket: &Ticket, heard: Heard) -> Result<Response, Problem> {
    let refused = |refusal, as_of: AsOf| Err(problems::of_refusal(&refusal).with("as_of", as_of));
    match heard {
        Heard::Here { state, next_in_s, as_of } => {
            let answer = Answer { ticket, state, next_in_s, as_of };
            Ok((StatusCode::OK, axum::Json(answer)).into_response())
        }
        Heard::Gone { state, as_of } => refused(Refusal::Gone { state }, as_of),
        Heard::UnknownTicket { as_of } => refused(Refusal::UnknownTicket, as_of),
        Heard::UnknownOpening { as_of } => refused(Refusal::UnknownOpening, as_of),
        Heard::Elsewhere => Err(problems::owner_changed()),
        Heard::NoSecret => Err(Problem::unauthorized("expected the visitor's secret")),
    }
}
