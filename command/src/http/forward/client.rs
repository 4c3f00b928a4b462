//! The HTTP/2 connections to other instances.

use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::http::{HeaderValue, Method, Request, Response, StatusCode, Uri, Version, header, uri};
use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tracing::warn;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_telemetry::LogThrottle;

use super::unreachable::UnreachablePeers;
use crate::http::problems;
use crate::writer::{ByPriority, Priority};

/// The maximum size of the response to one forwarded command, in bytes; far above any real response.
pub(super) const MAX_RESPONSE_BYTES: usize = 1024 * 1024;
/// The maximum number of forwarded commands in flight per partition and priority.
const MAX_PENDING_COMMANDS: usize = 4_096;

type Http2Client = Client<HttpConnector, Full<Bytes>>;

/// Sends requests to other instances. It never retries one whose outcome is unknown: that is up to the client.
#[derive(Debug, Clone)]
pub struct Forwarder {
    channels: Arc<[ByPriority<Channel>]>,
    /// The client for heartbeats and the gate's activity reports.
    shared_client: Http2Client,
    timeout: Duration,
    warning_throttle: Arc<LogThrottle<()>>,
    unreachable_peers: Arc<UnreachablePeers>,
}

/// The connection to a partition's owner for commands of one priority. Partitions and priorities do not share
/// connections, because each carries a limited number of requests: a stuck partition or a burst of joins
/// would block all others.
#[derive(Debug)]
struct Channel {
    client: Http2Client,
    permits: Arc<Semaphore>,
}

/// The partition and priority that select a [`Channel`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct ChannelKey {
    pub(super) partition: Partition,
    pub(super) priority: Priority,
}

/// Why a forwarded request got no response.
#[derive(Debug, thiserror::Error)]
pub(in crate::http) enum ExchangeError {
    #[error("{0}")]
    NotSent(String),
    #[error("{0}")]
    Interrupted(String),
}

impl Forwarder {
    /// Creates a forwarder for a log with `partitions` partitions. It waits at most `timeout` for a complete
    /// response.
    pub fn new(partitions: u32, timeout: Duration) -> Self {
        let channel =
            || Channel { client: http2_client(), permits: Arc::new(Semaphore::new(MAX_PENDING_COMMANDS)) };
        let channels = (0..partitions).map(|_| ByPriority::new(channel)).collect();
        Self {
            channels,
            shared_client: http2_client(),
            timeout,
            warning_throttle: Arc::default(),
            unreachable_peers: Arc::default(),
        }
    }

    fn channel(&self, lane: ChannelKey) -> Result<&Channel, Problem> {
        let channels = self.channels.get(lane.partition as usize).ok_or_else(problems::owner_unreachable)?;
        Ok(channels.get(lane.priority))
    }

    /// Reserves capacity for one forwarded command, or fails immediately with `overloaded`.
    pub(super) fn reserve(&self, lane: ChannelKey) -> Result<OwnedSemaphorePermit, Problem> {
        Arc::clone(&self.channel(lane)?.permits).try_acquire_owned().map_err(|_| problems::overloaded())
    }

    /// Sends a request with one or more commands to the instance at `address`, without retries.
    pub(super) async fn send(
        &self,
        lane: ChannelKey,
        address: &str,
        request: Request<Bytes>,
        max_response_bytes: usize,
    ) -> Result<Response<Bytes>, Problem> {
        let exchange = exchange(&self.channel(lane)?.client, address, request, max_response_bytes);
        let outcome = tokio::time::timeout(self.timeout, exchange).await;
        self.unreachable_peers.record(address, matches!(outcome, Ok(Ok(_))), Instant::now());

        match outcome {
            Ok(Ok(response)) => Ok(response),
            Ok(Err(ExchangeError::NotSent(fault))) => {
                self.warn_throttled(address, &fault, "the owner cannot be reached");
                Err(problems::owner_unreachable())
            }
            Ok(Err(ExchangeError::Interrupted(fault))) => {
                self.warn_throttled(address, &fault, "a forwarded command got an incomplete response");
                Err(problems::outcome_unknown())
            }
            Err(_) => {
                self.warn_throttled(address, "the request timed out", "a forwarded command got no response");
                Err(problems::outcome_unknown())
            }
        }
    }

    /// Posts JSON to the instance at `address`, without retries.
    pub(in crate::http) async fn post(
        &self,
        address: &str,
        path: &'static str,
        body: Bytes,
    ) -> Result<Bytes, PostError> {
        let response =
            exchange(&self.shared_client, address, post_json(path, body), MAX_RESPONSE_BYTES).await;
        self.unreachable_peers.record(address, response.is_ok(), Instant::now());
        let response = response?;
        if response.status() != StatusCode::OK {
            return Err(PostError::Status(response.status()));
        }
        Ok(response.into_body())
    }

    /// Records that the caller of [`Self::post`] has stopped waiting for `address`.
    pub(super) fn record_timeout(&self, address: &str) {
        self.unreachable_peers.record(address, false, Instant::now());
    }

    /// Logs a failure to communicate with the instance at `address`, at most once a second.
    pub(in crate::http) fn warn_throttled(&self, address: &str, fault: &str, message: &str) {
        let Some(held_back) = self.warning_throttle.admit((), Duration::from_secs(1)) else { return };
        warn!(address, fault, held_back, "{message}");
    }
}

/// For how long no request of `forwarder` to the instance at `address` has got a response.
pub fn unreachable_for(forwarder: &Forwarder, address: &str) -> Duration {
    forwarder.unreachable_peers.failing_for(address, Instant::now())
}

/// Why a request to another instance has no usable response.
#[derive(Debug, thiserror::Error)]
pub(in crate::http) enum PostError {
    #[error(transparent)]
    Exchange(#[from] ExchangeError),
    #[error("responded with {0}")]
    Status(StatusCode),
    #[error("the request timed out")]
    TimedOut,
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error("the response does not match the forwarded heartbeats")]
    ResponseMismatch,
}

pub(super) fn post_json(path: &'static str, body: Bytes) -> Request<Bytes> {
    let mut request = Request::new(body);
    *request.uri_mut() = Uri::from_static(path);
    *request.method_mut() = Method::POST;
    request.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    request
}

/// A client that makes one connection to each address.
fn http2_client() -> Http2Client {
    let mut connector = HttpConnector::new();
    connector.set_connect_timeout(Some(Duration::from_secs(1)));
    connector.set_nodelay(true);
    Client::builder(TokioExecutor::new())
        .http2_only(true)
        .http2_keep_alive_interval(Some(Duration::from_secs(2)))
        .http2_keep_alive_timeout(Duration::from_secs(3))
        .timer(TokioTimer::new())
        .build(connector)
}

async fn exchange(
    client: &Http2Client,
    address: &str,
    mut request: Request<Bytes>,
    max_response_bytes: usize,
) -> Result<Response<Bytes>, ExchangeError> {
    let invalid = || ExchangeError::NotSent("the owner's takeover record has an invalid address".to_owned());
    *request.uri_mut() = absolute_uri(address, request.uri()).ok_or_else(invalid)?;
    *request.version_mut() = Version::HTTP_2;
    let response = client.request(request.map(Full::new)).await.map_err(|fault| {
        let error = if fault.is_connect() { ExchangeError::NotSent } else { ExchangeError::Interrupted };
        error(root_cause(&fault))
    })?;
    let (head, body) = response.into_parts();
    let body = Limited::new(body, max_response_bytes).collect().await;
    let body = body.map_err(|fault| ExchangeError::Interrupted(fault.to_string()))?;
    Ok(Response::from_parts(head, body.to_bytes()))
}

/// The client's own message is only "client error (Connect)".
fn root_cause(error: &dyn std::error::Error) -> String {
    error.source().map_or_else(|| error.to_string(), root_cause)
}

fn absolute_uri(address: &str, path: &Uri) -> Option<Uri> {
    let base: Uri = address.parse().ok()?;
    let mut parts = uri::Parts::default();
    parts.scheme = base.scheme().cloned();
    parts.authority = base.authority().cloned();
    parts.path_and_query = path.path_and_query().cloned();
    Uri::from_parts(parts).ok()
}
