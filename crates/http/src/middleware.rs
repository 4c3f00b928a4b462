//! The middleware around every request: timeout, request id, metrics, and conversion of panics to problems.
//! It is a single layer, because each axum layer costs an allocation or two per request.

use std::any::Any;
use std::borrow::Cow;
use std::convert::Infallible;
use std::future::ready;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use futures::future::{BoxFuture, Either};
use tokio::time::Instant;
use tower::{Layer, Service};
use usher_events::time::steady::SteadyClock;

use crate::problem::{Problem, ProblemType};
use crate::request_id::{REQUEST_ID_HEADER, request_id};
use crate::request_log::{FailureThrottle, RequestLog};
use crate::request_metrics::RequestMetrics;
use crate::server::{ApiGate, PacedRequest};

/// Wraps a route in [`Middleware`].
#[derive(Clone)]
pub(crate) struct MiddlewareLayer(Arc<MiddlewareState>);

struct MiddlewareState {
    timeout: Duration,
    gate: ApiGate,
    request_metrics: RequestMetrics,
    failure_throttle: FailureThrottle,
}

impl MiddlewareLayer {
    pub(crate) fn new(timeout: Duration, gate: ApiGate) -> Self {
        Self(Arc::new(MiddlewareState {
            timeout,
            gate,
            request_metrics: RequestMetrics::default(),
            failure_throttle: FailureThrottle::default(),
        }))
    }
}

impl<S> Layer<S> for MiddlewareLayer {
    type Service = Middleware<S>;

    fn layer(&self, inner: S) -> Middleware<S> {
        Middleware { inner, state: Arc::clone(&self.0) }
    }
}

/// Applies the timeout, records metrics by route, sets the log context and logs failures.
#[derive(Clone)]
pub(crate) struct Middleware<S> {
    inner: S,
    state: Arc<MiddlewareState>,
}

impl<S> Service<Request<Body>> for Middleware<S>
where
    S: Service<Request<Body>, Response = Response, Error = Infallible> + 'static,
    S::Future: Send + 'static,
{
    type Response = Response;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response, Infallible>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<Body>) -> Self::Future {
        let paced = request.extensions_mut().remove::<PacedRequest>();
        let started_at = paced.as_ref().map_or_else(Instant::now, |paced| paced.arrived_at);
        let request_id = request_id(request.headers_mut());
        let id_text = request_id.to_str().unwrap_or_default();
        let log = RequestLog::new(&request, id_text, started_at, &self.state.failure_throttle);
        let log_context = log.context();
        let request_context =
            RequestContext { started_at, request_id, log, middleware_state: Arc::clone(&self.state) };
        // Use a combinator, because an `async` block would double the size of this future and many wait at once.
        Box::pin(log_context.scope(self.respond(request)).then(|response| async move {
            // The response takes a turn too, because responses become ready in bursts.
            if let Some(PacedRequest { pacer, .. }) = paced {
                pacer.take_turn().await;
            }
            Ok(request_context.finish(response))
        }))
    }
}

impl<S: Service<Request<Body>, Response = Response, Error = Infallible>> Middleware<S> {
    /// Calls the route if the API is open, and turns a panic or a timeout into a problem.
    fn respond(&mut self, request: Request<Body>) -> impl Future<Output = Response> + use<S> {
        if let Some(problem) = self.state.gate.refusal(request.uri().path()) {
            return Either::Left(ready(problem.into_response()));
        }
        let response_future = match catch_unwind(AssertUnwindSafe(|| self.inner.call(request))) {
            Ok(response_future) => AssertUnwindSafe(response_future).catch_unwind(),
            Err(panic) => return Either::Left(ready(panic_problem(&*panic).into_response())),
        };
        let timeout = self.state.timeout;
        Either::Right(tokio::time::timeout(timeout, response_future).map(move |outcome| match outcome {
            Ok(Ok(Ok(response))) => response,
            Ok(Err(panic)) => panic_problem(&*panic).into_response(),
            Err(_) => timeout_problem(timeout).into_response(),
        }))
    }
}

/// The details of a request that are needed for its metrics and log line.
struct RequestContext {
    started_at: Instant,
    request_id: HeaderValue,
    log: RequestLog,
    middleware_state: Arc<MiddlewareState>,
}

impl RequestContext {
    /// Records metrics, logs the request and adds its id to the response.
    fn finish(self, mut response: Response) -> Response {
        let Self { started_at, request_id, log, middleware_state } = self;
        middleware_state.request_metrics.record(
            log.method(),
            log.route(),
            response.status(),
            started_at.elapsed(),
        );
        log.finish(&response);
        response.headers_mut().insert(REQUEST_ID_HEADER, request_id);
        // Pages set their countdowns by this header. hyper's own follows the system clock forwards, but never back.
        if let Some(Ok(date)) = SteadyClock::http_date_after_step().map(HeaderValue::try_from) {
            response.headers_mut().insert(header::DATE, date);
        }
        response
    }
}

fn panic_problem(payload: &(dyn Any + Send)) -> Problem {
    let text = payload.downcast_ref::<&str>().map(|text| Cow::Borrowed(*text));
    let text = text.or_else(|| payload.downcast_ref::<String>().map(|text| Cow::Borrowed(text.as_str())));
    let text = text.unwrap_or(Cow::Borrowed("non-string panic payload"));
    Problem::internal(format_args!("a handler panicked: {text}"))
}

/// The problem for a request that timed out. Its command may still take effect.
fn timeout_problem(after: Duration) -> Problem {
    Problem::of(ProblemType::TimedOut)
        .detail("the request timed out; retry, with the same id if it is a command")
        .with("timeout_s", after.as_secs())
}
