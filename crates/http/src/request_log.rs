//! Logs how a request ended.
//!
//! A line has the route's pattern and the problem's type. It never has the path, the query or the problem's detail,
//! which can contain queue tickets and the client's text.

mod throttle;

use std::sync::Arc;

use axum::extract::{MatchedPath, Request};
use axum::http::{Method, StatusCode};
use axum::response::Response;
use tokio::time::Instant;
use tracing::level_filters::LevelFilter;
use tracing::{debug, error, info, warn};
use usher_telemetry::LogContext;

use self::throttle::FailureKind;
pub use self::throttle::FailureThrottle;
use crate::problem::InternalErrorDetail;
use crate::request_id::BatchRequestIds;

/// The target of log messages. It differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_http::bounded";

/// The address of the instance to which a failed request was forwarded, as an extension of the response.
#[derive(Debug, Clone)]
pub struct ForwardedTo(pub Arc<str>);

/// The kind of the problem in a response's body, as an extension of the response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProblemKind(pub &'static str);

enum Route {
    Matched(MatchedPath),
    Batched(&'static str),
    Unknown,
}

/// A request in progress. A command that is dropped before [`Self::finish`] is logged as abandoned, because it may
/// still take effect.
pub struct RequestLog {
    context: LogContext,
    method: &'static str,
    route: Route,
    started_at: Instant,
    /// Present if the request is a batch of forwarded commands.
    batch_ids: Option<BatchRequestIds>,
    throttle: FailureThrottle,
    is_finished: bool,
}

impl RequestLog {
    pub(crate) fn new(request: &Request, id: &str, started_at: Instant, throttle: &FailureThrottle) -> Self {
        let after_prefix = request.uri().path().strip_prefix("/v1/openings/").unwrap_or_default();
        let opening = after_prefix.split_once('/').map_or(after_prefix, |(opening, _)| opening);
        let can_be_batch = opening.is_empty() && request.method() == Method::POST;
        Self {
            context: LogContext::request(id, opening),
            method: method_label(request.method()),
            route: request.extensions().get().cloned().map_or(Route::Unknown, Route::Matched),
            started_at,
            batch_ids: if can_be_batch { BatchRequestIds::from_headers(request.headers()) } else { None },
            throttle: throttle.clone(),
            is_finished: false,
        }
    }

    /// Starts one command of a batch, which another instance received with this method and route.
    pub fn for_batched_command(
        context: LogContext,
        (method, route): (&'static str, &'static str),
        started_at: Instant,
        throttle: &FailureThrottle,
    ) -> Self {
        let route = Route::Batched(route);
        Self {
            context,
            method,
            route,
            started_at,
            batch_ids: None,
            throttle: throttle.clone(),
            is_finished: false,
        }
    }

    pub fn context(&self) -> LogContext {
        self.context.clone()
    }

    pub(crate) fn method(&self) -> &'static str {
        self.method
    }

    pub(crate) fn route(&self) -> &str {
        match &self.route {
            Route::Matched(route) => route.as_str(),
            Route::Batched(route) => route,
            Route::Unknown => "none",
        }
    }

    /// Logs the response if it is a failure, and any response at debug level.
    pub fn finish(mut self, response: &Response) {
        self.is_finished = true;
        let status = response.status();
        // Load balancers poll the health checks, and an unhealthy component logs its own outage.
        let is_failure = (status.is_server_error() && !self.route().starts_with("/health/"))
            || (status.is_client_error() && self.is_command());
        if !is_failure && LevelFilter::current() < LevelFilter::DEBUG {
            return;
        }
        self.context().sync_scope(|| {
            if is_failure {
                self.log_error_response(response);
            }
            debug!(
                target: LOG_TARGET, request = self.context.request_id(), method = self.method, route = self.route(),
                status = status.as_u16(), took_us = self.started_at.elapsed().as_micros(), "answered"
            );
        });
    }

    fn is_command(&self) -> bool {
        matches!(self.method, "PUT" | "POST" | "PATCH" | "DELETE") && !matches!(self.route, Route::Unknown)
    }

    fn log_error_response(&self, response: &Response) {
        let extensions = response.extensions();
        if let Some(InternalErrorDetail(detail)) = extensions.get() {
            error!(
                target: LOG_TARGET, request = self.context.request_id(), method = self.method, route = self.route(),
                detail, "request failed with an internal error"
            );
            if self.batch_ids.is_none() {
                return;
            }
        }
        let problem = extensions.get::<ProblemKind>().map(|kind| kind.0);
        let owner = extensions.get::<ForwardedTo>().map(|owner| &*owner.0);
        self.log_failure(Some(response.status()), problem, owner);
    }

    fn log_failure(&self, status: Option<StatusCode>, problem: Option<&'static str>, owner: Option<&str>) {
        let is_purchase =
            self.is_command() && ["/holds/", "/bookings/"].iter().any(|it| self.route().contains(it));
        let kind = FailureKind { is_purchase, status, problem };
        match &self.batch_ids {
            // All commands fail with their batch, and any of them may be a hold. Those of a refused batch are sent
            // again singly.
            Some(ids) if !status.is_some_and(|status| status.is_client_error()) => {
                for id in ids.iter().flatten() {
                    self.write_line(Some(id), FailureKind { is_purchase: true, ..kind }, owner);
                }
            }
            _ => self.write_line(self.context.request_id(), kind, owner),
        }
    }

    fn write_line(&self, request: Option<&str>, kind: FailureKind, owner: Option<&str>) {
        let Some(held_back) = self.throttle.admit(kind) else { return };
        let held_back = (held_back > 0).then_some(held_back);
        let FailureKind { is_purchase, status, problem } = kind;
        let (message, is_warning) = match status {
            Some(status) if status.is_server_error() => ("request failed", true),
            Some(_) => ("request refused", is_purchase),
            None => ("request abandoned before its response", is_purchase),
        };
        let method = self.method;
        let route = self.route();
        let status = status.map(|status| status.as_u16());
        if is_warning {
            warn!(target: LOG_TARGET, request, method, route, status, problem, owner, held_back, "{message}");
        } else {
            info!(target: LOG_TARGET, request, method, route, status, problem, owner, held_back, "{message}");
        }
    }
}

impl Drop for RequestLog {
    fn drop(&mut self) {
        if !self.is_finished && self.is_command() {
            self.context().sync_scope(|| self.log_failure(None, None, None));
        }
    }
}

/// Maps unknown methods to `other`, so that clients cannot create unbounded metric labels.
fn method_label(method: &Method) -> &'static str {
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
