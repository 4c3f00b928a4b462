//! Request duration metrics, by method, route and status.

use std::collections::HashMap;
use std::time::Duration;

use axum::http::StatusCode;
use metrics::Histogram;
use parking_lot::RwLock;

/// The request duration histograms, one per route, method and status. They are cached because looking one up
/// by its labels costs more than the rest of the measurement.
#[derive(Default)]
pub(crate) struct RequestMetrics {
    by_route: RwLock<HashMap<Box<str>, Vec<LabelledHistogram>>>,
}

struct LabelledHistogram {
    method: &'static str,
    status: StatusCode,
    histogram: Histogram,
}

impl RequestMetrics {
    /// Records one request's duration.
    pub(crate) fn record(&self, method: &'static str, route: &str, status: StatusCode, took: Duration) {
        if !self.record_if_cached(method, route, status, took) {
            self.register(method, route, status).record(took.as_secs_f64());
        }
    }

    fn record_if_cached(
        &self,
        method: &'static str,
        route: &str,
        status: StatusCode,
        took: Duration,
    ) -> bool {
        let by_route = self.by_route.read();
        let cached = by_route.get(route).map(Vec::as_slice).unwrap_or_default();
        let found = cached.iter().find(|cached| cached.method == method && cached.status == status);
        found.inspect(|cached| cached.histogram.record(took.as_secs_f64())).is_some()
    }

    fn register(&self, method: &'static str, route: &str, status: StatusCode) -> Histogram {
        let labels = [
            ("method", method.to_owned()),
            ("route", route.to_owned()),
            ("status", status.as_str().to_owned()),
        ];
        let histogram = metrics::histogram!("usher_http_request_seconds", &labels);
        let mut by_route = self.by_route.write();
        let cached = LabelledHistogram { method, status, histogram: histogram.clone() };
        by_route.entry(route.into()).or_default().push(cached);
        histogram
    }
}
