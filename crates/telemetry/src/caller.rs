//! The caller's trace, from a request's `traceparent` header (W3C Trace Context).

use http::HeaderMap;
use opentelemetry::Context;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry::trace::{SpanContext, TraceContextExt};
use opentelemetry_http::HeaderExtractor;
use opentelemetry_sdk::propagation::TraceContextPropagator;

tokio::task_local! {
    static CURRENT: SpanContext;
}

/// The client's span, from which a request was sent.
#[derive(Debug)]
pub struct Caller(SpanContext);

impl Caller {
    /// Reads the `traceparent` header. `None` unless it is valid and sampled.
    pub fn from_headers(headers: &HeaderMap) -> Option<Self> {
        let context =
            TraceContextPropagator::new().extract_with_context(&Context::new(), &HeaderExtractor(headers));
        let span = context.span().span_context().clone();
        (span.is_valid() && span.is_sampled()).then_some(Self(span))
    }

    /// Runs a request's handler so that its commands are traced as children of this caller's span.
    pub async fn scope<T>(self, handler: impl Future<Output = T>) -> T {
        CURRENT.scope(self.0, handler).await
    }
}

pub(crate) fn current_caller_span() -> Option<SpanContext> {
    CURRENT.try_with(SpanContext::clone).ok()
}
