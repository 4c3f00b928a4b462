//! Routes each command to the instance that owns its opening.
//!
//! High-volume visitor commands are parsed and authenticated here, and forwarded in batches. Any other
//! request is forwarded unchanged, as is every request for an owner that does not accept batches.

mod batch;
mod batch_metadata;
mod batch_sender;
mod batcher;
mod client;
mod relay;
mod signature;
mod signed;
mod unreachable;

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{ConnectInfo, MatchedPath, Request, State};
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use usher_events::ids::OpeningId;
use usher_http::auth::{Caller, Keys};
use usher_http::body;
use usher_http::peer::Peer;
use usher_http::problem::{Problem, ProblemType, TYPE_PREFIX};
use usher_http::request_log::{ForwardedTo, ProblemKind};

pub(super) use batch::{VisitorCommand, routes};
pub(super) use batcher::MAX_BATCH_ITEMS;
pub(super) use client::PostError;
pub use client::{Forwarder, unreachable_for};
pub(super) use relay::HeartbeatRelay;
pub(super) use signed::{ask_owner, post_signed, read_signed};

use super::{CommandState, problems};
use crate::writer::{Owner, Priority, Writers};
use batch::{BatchMember, MAX_MEMBER_BYTES, TRACEPARENT_HEADER};
use batch_metadata::Statement;
use batch_sender::{BatchSender, Destination};
use client::{ChannelKey, MAX_RESPONSE_BYTES};

/// The header that marks a forwarded request, which its receiver never forwards again. It grants no
/// privileges, so anyone may send it.
const HOP_HEADER: HeaderName = HeaderName::from_static("usher-hop");
/// How long to keep waiting for a response from a replaced owner. A live one responds within this time.
const REPLACED_OWNER_TIMEOUT: Duration = Duration::from_secs(1);
/// How long to wait for news of a new owner when the current one is unreachable. A stopping owner can close its port
/// before this instance reads the takeover. Keep it short: if the owner has crashed, the 503 is delayed by this time.
const TAKEOVER_LAG: Duration = Duration::from_millis(250);
/// The maximum number of partition handovers that a request follows before the client is told to retry.
pub(super) const MAX_HANDOVERS: usize = 2;
/// Headers that describe the client's connection rather than the request.
const HOP_BY_HOP_HEADERS: [HeaderName; 8] = [
    header::HOST,
    header::CONNECTION,
    header::TRANSFER_ENCODING,
    header::TE,
    header::TRAILER,
    header::UPGRADE,
    header::EXPECT,
    HeaderName::from_static("keep-alive"),
];

/// A route's result for a command that another instance must decide. [`forward_to_owner`] replaces it with
/// the owner's response.
#[derive(Debug, Clone)]
pub(super) struct ForwardToOwner {
    pub(super) address: Arc<str>,
    /// The parsed command, if it can go into a batch.
    pub(super) command: Option<VisitorCommand>,
}

impl IntoResponse for ForwardToOwner {
    fn into_response(self) -> Response {
        (StatusCode::SERVICE_UNAVAILABLE, axum::Extension(self)).into_response()
    }
}

/// Returns the priority of a request whose route itself returns [`ForwardToOwner`], or `None` for other routes.
fn batch_priority(request: &Request<Bytes>) -> Option<Priority> {
    let route =
        request.extensions().get::<MatchedPath>()?.as_str().strip_prefix("/v1/openings/{opening}/")?;
    match (request.method(), route) {
        (&Method::PUT, "tickets/{ticket}") | (&Method::POST, "tickets/{ticket}/receipt") => {
            Some(Priority::Low)
        }
        (&Method::POST, "tickets/{ticket}/details" | "member-tickets") => Some(Priority::Low),
        (&Method::PUT, "tickets/{ticket}/entry" | "holds/{hold}") => Some(Priority::High),
        _ => None,
    }
}

/// The state of the [`forward_to_owner`] middleware.
#[derive(Debug)]
pub(super) struct ForwardingState {
    writers: Writers,
    keys: Keys,
    forwarder: Forwarder,
    batch_sender: BatchSender,
}

/// Forwards the request if another instance owns its opening, or becomes its owner while the command waits
/// here.
pub(super) async fn forward_to_owner(
    State(forwarding): State<Arc<ForwardingState>>,
    request: Request,
    next: Next,
) -> Response {
    forwarding.route(request, next).await.unwrap_or_else(IntoResponse::into_response)
}

impl ForwardingState {
    pub(super) fn new(state: CommandState, forwarder: Forwarder) -> Self {
        let batch_sender = BatchSender::new(forwarder.clone(), state.passes);
        Self { writers: state.writers, keys: state.keys, forwarder, batch_sender }
    }

    async fn route(&self, request: Request, next: Next) -> Result<Response, Problem> {
        let Some(opening) = opening_in_path(request.uri()).filter(|_| !is_heartbeat(&request)) else {
            return Ok(next.run(request).await);
        };

        if request.headers().contains_key(HOP_HEADER) {
            if let Owner::Other(_) = self.writers.owner(&opening) {
                return Err(problems::owner_changed());
            }
            let response = next.run(request).await;
            let is_elsewhere = response.extensions().get::<ForwardToOwner>().is_some();
            return if is_elsewhere { Err(problems::owner_changed()) } else { Ok(response) };
        }

        let request = self.buffer_body(request).await?;
        for _ in 0..=MAX_HANDOVERS {
            let elsewhere = match self.writers.owner(&opening) {
                Owner::Other(address) if batch_priority(&request).is_none() => {
                    ForwardToOwner { address, command: None }
                }
                _ => {
                    let mut response = next.clone().run(request.clone().map(Body::from)).await;
                    let Some(elsewhere) = response.extensions_mut().remove() else { return Ok(response) };
                    elsewhere
                }
            };

            let address = Arc::clone(&elsewhere.address);
            let owner = Owner::Other(Arc::clone(&address));
            // Box the forwarding future, so that it does not enlarge the future of locally processed
            // commands.
            let mut response = match Box::pin(self.forward(&opening, elsewhere, &request)).await {
                Ok(response) => response,
                Err(problem) if has_owner_left(&self.writers, &opening, &owner, &problem).await => continue,
                Err(problem) => return Ok((axum::Extension(ForwardedTo(address)), problem).into_response()),
            };

            let problem_type = problem_type(&response);
            if let Some(problem_type) = problem_type {
                response.extensions_mut().insert(ProblemKind(problem_type.name()));
                response.extensions_mut().insert(ForwardedTo(address));
            }

            // A former owner that responds with `owner-changed` has finished with the command, so a retry
            // cannot put two copies in flight.
            if problem_type != Some(ProblemType::OwnerChanged)
                || !self.writers.wait_for_handover(&opening, &owner).await
            {
                return Ok(response.map(Body::from));
            }
        }

        Err(problems::owner_changed())
    }

    /// Reads the body into memory, so that the request can still be forwarded to the owner after this instance has
    /// tried to handle it.
    async fn buffer_body(&self, request: Request) -> Result<Request<Bytes>, Problem> {
        // Only operators may send large bodies.
        let is_operator = matches!(self.keys.caller(request.headers()), Ok(Caller::Operator { .. }));
        let (parts, body) = request.into_parts();
        let body =
            body::read(body, if is_operator { body::LARGE_LIMIT_BYTES } else { body::SMALL_LIMIT_BYTES })
                .await?;
        Ok(Request::from_parts(parts, body))
    }

    /// Forwards a request and waits for the owner's response, but only briefly once that owner has been
    /// replaced.
    async fn forward(
        &self,
        opening: &OpeningId,
        ForwardToOwner { address, command }: ForwardToOwner,
        request: &Request<Bytes>,
    ) -> Result<Response<Bytes>, Problem> {
        let priority = batch_priority(request).unwrap_or(Priority::High);
        let channel_key = ChannelKey { partition: self.writers.partition_of(opening), priority };

        let sending = async {
            if let Some(command) = command.filter(|_| request.body().len() <= MAX_MEMBER_BYTES) {
                let to = Destination { address: Arc::clone(&address), opening: opening.clone(), channel_key };
                let member = BatchMember { command, traceparent: traceparent(request) };
                let statement = Statement::from_query(request.uri().query().unwrap_or_default());
                if let Some(response) = self.batch_sender.send(to, member, statement).await? {
                    return Ok(response);
                }
            }
            let _permit = self.forwarder.reserve(channel_key)?;
            Box::pin(self.forwarder.send(channel_key, &address, forwarded_copy(request), MAX_RESPONSE_BYTES))
                .await
        };
        let replaced = async {
            self.writers.owner_changed(opening, &Owner::Other(Arc::clone(&address))).await;
            tokio::time::sleep(REPLACED_OWNER_TIMEOUT).await;
        };
        let response = tokio::select! {
            response = sending => response,
            () = replaced => {
                self.forwarder.warn_throttled(&address, "the owner was replaced", "a forwarded command got no response");
                Err(problems::outcome_unknown())
            }
        };

        match response.as_ref().map(Response::status) {
            Err(_) | Ok(StatusCode::SERVICE_UNAVAILABLE) => self.writers.count_failure(channel_key.partition),
            Ok(status) if status.is_success() || status == StatusCode::CONFLICT => {
                self.writers.count_success(channel_key.partition);
            }
            // The owner may have refused the request without asking its writer.
            Ok(_) => {}
        }
        response
    }
}

/// Copies the request, marks it as forwarded and adds the client's address for the owner's rate limits.
fn forwarded_copy(request: &Request<Bytes>) -> Request<Bytes> {
    let mut copy = request.clone();
    copy.extensions_mut().clear();
    let headers = copy.headers_mut();
    for name in HOP_BY_HOP_HEADERS {
        headers.remove(name);
    }
    headers.insert(HOP_HEADER, HeaderValue::from_static("1"));
    if let Some(ConnectInfo(peer)) = request.extensions().get::<ConnectInfo<Peer>>() {
        peer.append_forwarded_for(headers);
    }
    copy
}

fn traceparent(request: &Request<Bytes>) -> Option<String> {
    /// The length of a W3C trace context of version 00.
    const TRACEPARENT_BYTES: usize = 55;
    let value = request
        .headers()
        .get(TRACEPARENT_HEADER)
        .filter(|value| usher_telemetry::is_enabled() && value.len() == TRACEPARENT_BYTES)?;
    value.to_str().ok().map(str::to_owned)
}

/// Whether a request failed with `problem` because `owner` had handed the partition over and stopped listening. The
/// request can then be sent to the new owner.
pub(super) async fn has_owner_left(
    writers: &Writers,
    opening: &OpeningId,
    owner: &Owner,
    problem: &Problem,
) -> bool {
    problem.kind() == problems::owner_unreachable().kind()
        && Box::pin(tokio::time::timeout(TAKEOVER_LAG, writers.owner_changed(opening, owner))).await.is_ok()
}

/// Reads the type of the problem in the owner's response, if there is one.
pub(super) fn problem_type(response: &Response<Bytes>) -> Option<ProblemType> {
    #[derive(Deserialize)]
    struct Document<'a> {
        r#type: &'a str,
    }
    if response.status().is_success() {
        return None;
    }
    let document: Document<'_> = serde_json::from_slice(response.body()).ok()?;
    let name = document.r#type.strip_prefix(TYPE_PREFIX)?;
    ProblemType::ALL.iter().copied().find(|known| known.name() == name)
}

/// Whether the request is a heartbeat. Those are forwarded separately, by the [`HeartbeatRelay`].
fn is_heartbeat(request: &Request) -> bool {
    request.method() == Method::POST && request.uri().path().ends_with("/presence")
}

/// Returns the opening id in a request path. It is percent-decoded as in the routes, so `%63oncert` is
/// `concert`.
pub(super) fn opening_in_path(uri: &Uri) -> Option<OpeningId> {
    let rest = uri.path().strip_prefix("/v1/openings/")?;
    let name = percent_decode_str(rest.split('/').next()?).decode_utf8().ok()?;
    OpeningId::new(&name).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percent_encoded_paths_resolve_to_the_same_opening() {
        let named = |path: &str| opening_in_path(&path.parse().unwrap()).map(|opening| opening.to_string());
        for spelling in ["concert", "%63oncert", "c%6Fn%63er%74", "%63%6f%6e%63%65%72%74"] {
            for rest in ["", "/tickets/1"] {
                assert_eq!(named(&format!("/v1/openings/{spelling}{rest}")).as_deref(), Some("concert"));
            }
        }
        for invalid_path in
            ["/v1/openings/%43oncert", "/v1/openings/%FF", "/v1/openings/a%2Fb", "/v1/openings/%2563", "/"]
        {
            assert_eq!(named(invalid_path), None, "{invalid_path}");
        }
    }
}
