//! Batches of commands between instances: their format, and the owner's route.
//!
//! The sender has parsed and authenticated each command, so the owner only applies the rate limits and decides. An
//! instance that does not understand a batch rejects it whole, and the sender then forwards the original requests.

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderName, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use bytes::Bytes;
use futures::future::try_join_all;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use usher_events::ids::{Actor, HoldId, OpeningId, Ticket};
use usher_http::body;
use usher_http::problem::Problem;
use usher_http::request_id::BatchRequestIds;
use usher_http::request_log::RequestLog;
use usher_telemetry::Caller;
use usher_telemetry::LogContext;

use super::client::MAX_RESPONSE_BYTES;
use super::{ForwardToOwner, batch_metadata, signature};
use crate::claims::Person;
use crate::http::callers::Holder;
use crate::http::holds::{self, HoldBody};
use crate::http::rate_limit::ClientAddress;
use crate::http::stated::Stated;
use crate::http::{SharedState, joining, problems, receipts, response, tickets};

pub(super) const BATCH_PATH: &str = "/v1/command-batches";
pub(super) const TRACEPARENT_HEADER: HeaderName = HeaderName::from_static("traceparent");
/// The largest request body that may be batched. It keeps batches within [`MAX_BATCH_BYTES`].
pub(super) const MAX_MEMBER_BYTES: usize = 4 * 1024;
const MAX_BATCH_BYTES: usize = 2 * MAX_MEMBER_BYTES * super::MAX_BATCH_ITEMS;

/// A high-volume visitor command, already parsed and authenticated. Its actor is the visitor with that
/// ticket.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(in crate::http) enum VisitorCommand {
    Join { ticket: Ticket, client: Option<ClientAddress>, person: Option<Person> },
    Receipt { ticket: Ticket },
    Enter { ticket: Ticket },
    Hold { ticket: Ticket, hold: HoldId, body: Box<HoldBody> },
}

impl VisitorCommand {
    /// The method and route of the visitor's request.
    fn endpoint(&self) -> (&'static str, &'static str) {
        match self {
            Self::Join { .. } => ("PUT", "/v1/openings/{opening}/tickets/{ticket}"),
            Self::Receipt { .. } => ("POST", "/v1/openings/{opening}/tickets/{ticket}/receipt"),
            Self::Enter { .. } => ("PUT", "/v1/openings/{opening}/tickets/{ticket}/entry"),
            Self::Hold { .. } => ("PUT", "/v1/openings/{opening}/holds/{hold}"),
        }
    }
}

/// A batch of forwarded commands for one opening.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Batch {
    pub(super) opening: OpeningId,
    pub(super) members: Vec<BatchMember>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct BatchMember {
    pub(super) command: VisitorCommand,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) traceparent: Option<String>,
}

/// The HTTP response for one command of a batch. A batch's response is an array of these, in request order.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct MemberResponse {
    status: u16,
    headers: Vec<(String, String)>,
    body: String,
}

impl MemberResponse {
    async fn from_response(response: Response) -> Result<Self, Problem> {
        let (head, body) = response.into_parts();
        let headers = head.headers.iter();
        let headers =
            headers.filter_map(|(name, value)| Some((name.as_str().into(), value.to_str().ok()?.into())));
        let status = head.status.as_u16();
        let headers = headers.collect();
        let body = axum::body::to_bytes(body, MAX_RESPONSE_BYTES).await.map_err(Problem::internal)?;
        Ok(Self { status, headers, body: String::from_utf8(body.into()).map_err(Problem::internal)? })
    }

    pub(super) fn into_http(self) -> Option<Response<Bytes>> {
        let head = Response::builder().status(self.status);
        let head = self.headers.into_iter().fold(head, |head, (name, value)| head.header(name, value));
        head.body(self.body.into()).ok()
    }
}

/// The route that receives command batches. It is internal, so it has no OpenAPI description.
pub(in crate::http) fn routes() -> Router<SharedState> {
    Router::new().route(BATCH_PATH, post(receive_batch))
}

async fn receive_batch(State(state): State<SharedState>, request: Request) -> Result<Response, Problem> {
    let started_at = Instant::now();
    let request_ids = BatchRequestIds::from_headers(request.headers()).unwrap_or_default();
    let mut statements = batch_metadata::from_headers(request.headers()).into_iter();
    let body = signature::verified_body(state.passes.ring(), request, MAX_BATCH_BYTES).await?;
    let Batch { opening, members } = body::parse(&body)?;
    let mut request_ids = request_ids.iter();
    let batch_context = LogContext::current();
    let respond = |member: BatchMember| {
        let id = request_ids.next().flatten().or(batch_context.request_id()).unwrap_or_default();
        let context = LogContext::request(id, opening.as_str());
        let throttle = &state.batch_failure_throttle;
        let log = RequestLog::for_batched_command(context, member.command.endpoint(), started_at, throttle);
        let stated = statements.next().unwrap_or_default();
        // `try_join_all` moves each future several times, and this one is large.
        Box::pin(log.context().scope(respond_to_member(&state, &opening, member, stated, log)))
    };
    let responses = try_join_all(members.into_iter().map(respond)).await?;
    response::json_response(StatusCode::OK, &responses)
}

async fn respond_to_member(
    state: &SharedState,
    opening: &OpeningId,
    member: BatchMember,
    stated: Stated,
    log: RequestLog,
) -> Result<MemberResponse, Problem> {
    let caller = member.traceparent.and_then(|value| {
        Caller::from_headers(&HeaderMap::from_iter([(TRACEPARENT_HEADER, value.try_into().ok()?)]))
    });
    let mut response = match caller {
        Some(caller) => Box::pin(caller.scope(execute_command(state, opening, member.command, stated))).await,
        None => execute_command(state, opening, member.command, stated).await,
    };
    if response.extensions().get::<ForwardToOwner>().is_some() {
        response = problems::owner_changed().into_response();
    }
    log.finish(&response);
    MemberResponse::from_response(response).await
}

/// Executes one command of a batch, which the sending instance has already parsed and authenticated.
async fn execute_command(
    state: &SharedState,
    opening: &OpeningId,
    command: VisitorCommand,
    stated: Stated,
) -> Response {
    match command {
        VisitorCommand::Join { ticket, client, person } => {
            match state.join_rates.count_join(client, Some(opening)) {
                (allowance, Ok(())) => {
                    (allowance, joining::join(state, opening, ticket, person.as_ref(), client).await)
                        .into_response()
                }
                refused => refused.into_response(),
            }
        }
        VisitorCommand::Receipt { ticket } => {
            receipts::issue_receipt(state, opening, ticket).await.into_response()
        }
        VisitorCommand::Enter { ticket } => {
            tickets::enter_as(state, opening, ticket, Actor::Visitor(ticket), stated).await.into_response()
        }
        VisitorCommand::Hold { ticket, hold, body } => {
            let holder = Holder::visitor(ticket);
            Box::pin(holds::hold_as(state, opening.clone(), hold, holder, *body)).await.into_response()
        }
    }
}
