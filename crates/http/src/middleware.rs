//! What is around every request: its limits, its id, its measure, and a
//! problem instead of a panic. One layer for all, since each one that axum
//! puts around a route costs an allocation or two per request.

use std::any::Any;
use std::borrow::Cow;
use std::convert::Infallible;
use std::future::ready;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::extract::{MatchedPath, Request};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method};
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use futures::future::BoxFuture;
use tower::{Layer, Service};
use tracing::{debug, error};

use crate::problem::{Fault, Problem};
use crate::server::Gate;
use crate::times::Times;

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_http::bounded";

/// Which request it is, in the log of every instance that it passes.
pub(crate) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
/// The longest request id that is taken from a caller, in bytes.
const MAX_REQUEST_ID: usize = 64;

/// Puts [`Middleware`] around a route.
#[derive(Clone)]
pub(crate) struct MiddlewareLayer(Arc<Shared>);

struct Shared {
    timeout: Duration,
    gate: Gate,
    times: Times,
}

impl MiddlewareLayer {
    pub(crate) fn new(timeout: Duration, gate: Gate) -> Self {
        Self(Arc::new(Shared { timeout, gate, times: Times::default() }))
    }
}

impl<S> Layer<S> for MiddlewareLayer {
    type Service = Middleware<S>;

    fn layer(&self, inner: S) -> Middleware<S> {
        Middleware { inner, shared: Arc::clone(&self.0) }
    }
}

/// Bounds, counts and times each request by its route, and logs each fault of
/// ours once.
#[derive(Clone)]
pub(crate) struct Middleware<S> {
    inner: S,
    shared: Arc<Shared>,
}

impl<S> Service<Request<Body>> for Middleware<S>
where
    S: Service<Request<Body>, Response = Response, Error = Infallible>,
    S::Future: Send + 'static,
{
    type Response = Response;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response, Infallible>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<Body>) -> Self::Future {
        let asked = Asked {
            start: Instant::now(),
            id: request_id(request.headers_mut()),
            route: request.extensions().get::<MatchedPath>().cloned(),
            method: method_name(request.method()),
            shared: Arc::clone(&self.shared),
        };
        if let Some(problem) = self.shared.gate.refusal(request.uri().path()) {
            return Box::pin(ready(Ok(asked.answered(problem.into_response()))));
        }
        let answering = match catch_unwind(AssertUnwindSafe(|| self.inner.call(request))) {
            Ok(answering) => AssertUnwindSafe(answering).catch_unwind(),
            Err(panic) => return Box::pin(ready(Ok(asked.answered(panicked(&*panic).into_response())))),
        };
        // A crowd waits at a time: an `async` block would take twice the room.
        let timeout = self.shared.timeout;
        Box::pin(tokio::time::timeout(timeout, answering).map(move |answer| {
            let response = match answer {
                Ok(Ok(Ok(response))) => response,
                Ok(Err(panic)) => panicked(&*panic).into_response(),
                Err(_) => timed_out(timeout).into_response(),
            };
            Ok(asked.answered(response))
        }))
    }
}

/// What is known of a request while it is answered.
struct Asked {
    start: Instant,
    id: HeaderValue,
    route: Option<MatchedPath>,
    method: &'static str,
    shared: Arc<Shared>,
}

impl Asked {
    /// Measures and logs the answer, and names it.
    fn answered(self, mut response: Response) -> Response {
        let Self { start, id, route, method, shared } = self;
        let took = start.elapsed();
        let route = route.as_ref().map_or("none", MatchedPath::as_str);
        let status = response.status();
        shared.times.record(method, route, status, took);
        let id_text = id.to_str().unwrap_or_default();
        if let Some(Fault(detail)) = response.extensions_mut().remove() {
            error!(
                target: LOG_TARGET, request = id_text, method, route, detail,
                "request failed with an internal error"
            );
        }
        let (status, took_us) = (status.as_u16(), took.as_micros());
        debug!(target: LOG_TARGET, request = id_text, method, route, status, took_us, "answered");
        response.headers_mut().insert(REQUEST_ID, id);
        response
    }
}

fn panicked(payload: &(dyn Any + Send)) -> Problem {
    let text = payload.downcast_ref::<&str>().map(|text| Cow::Borrowed(*text));
    let text = text.or_else(|| payload.downcast_ref::<String>().map(|text| Cow::Borrowed(text.as_str())));
    let text = text.unwrap_or(Cow::Borrowed("non-string panic payload"));
    Problem::internal(format_args!("a handler panicked: {text}"))
}

/// The outcome is not known: what was asked may still happen.
fn timed_out(after: Duration) -> Problem {
    Problem::unavailable("timed-out", "the request timed out; retry, with the same id if it is a command")
        .with("timeout_s", after.as_secs())
}

/// The caller's request id, if it is a plain short one, or a new one; noted in
/// the request, so that it goes along when the request is forwarded.
pub(crate) fn request_id(headers: &mut HeaderMap) -> HeaderValue {
    let plain = |b: &u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'.');
    let given = headers
        .get(REQUEST_ID)
        .filter(|id| !id.is_empty() && id.len() <= MAX_REQUEST_ID && id.as_bytes().iter().all(plain));
    if let Some(id) = given {
        return id.clone();
    }
    let id = const_hex::Buffer::<8>::new().const_format(&rand::random()).as_str().parse();
    let id = id.unwrap_or(HeaderValue::from_static("none"));
    headers.insert(REQUEST_ID, id.clone());
    id
}

/// A stranger chooses the method: what is counted stays bounded.
fn method_name(method: &Method) -> &'static str {
    match *method {
        Method::GET => "GET",
        Method::HEAD => "HEAD",
        Method::PUT => "PUT",
        Method::POST => "POST",
        Method::PATCH => "PATCH",
        Method::DELETE => "DELETE",
        Method::OPTIONS => "OPTIONS",
        _ => "other",
    }
}
