//! Health figures of this instance, for a console without Prometheus. They are read from the metrics, so they
//! match the dashboards and add no cost to requests.

use std::collections::{BTreeMap, VecDeque};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use parking_lot::Mutex;
use serde::Serialize;
use tokio_util::sync::CancellationToken;
use usher_command::http::gate::{Gate, SiteStatus};
use usher_config::Config;
use usher_events::time::Timestamp;
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{Keys, Right};
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_http::server::Readiness;
use usher_keys::KeyStore;
use usher_runtime::listener::ServerLayers;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::{NoParams, StaffRoutes};
use crate::roles::health::DEFERRED_VIEWS_COMPONENT;

const SAMPLE_INTERVAL: Duration = Duration::from_secs(2);
/// Number of samples that span 30 seconds.
const WINDOW_SAMPLES: usize = 16;
/// Timeout for reading the database's clock.
const CLOCK_QUERY_TIMEOUT: Duration = Duration::from_millis(500);

/// Cumulative request counts since the process started.
#[derive(Debug, Default)]
struct RequestSample {
    /// Time of the sample, relative to the process's start.
    sampled_at: Duration,
    request_count: u64,
    error_count: u64,
    /// Number of requests at or below each latency bound.
    latency_buckets: BTreeMap<Duration, u64>,
    joins_refused_behind_proxy: Option<(IpAddr, u64)>,
}

impl RequestSample {
    /// Parses a sample from the Prometheus `metrics` text. Counts only API requests, because health checks
    /// and static files do not reflect the sale's load.
    fn from_metrics(metrics: &str) -> Self {
        let mut count = Self::default();
        let buckets = metrics.lines().filter_map(|line| {
            let (labels, requests) =
                line.strip_prefix("usher_http_request_seconds_bucket{")?.rsplit_once("\"} ")?;
            let (labels, seconds) = labels.rsplit_once("le=\"")?;
            Some((labels, seconds.parse::<f64>().ok()?, requests.parse::<u64>().ok()?))
        });
        for (labels, seconds, requests) in buckets.filter(|(labels, ..)| labels.contains("route=\"/v1/")) {
            if let Ok(bound) = Duration::try_from_secs_f64(seconds) {
                *count.latency_buckets.entry(bound).or_default() += requests;
            } else {
                count.request_count += requests;
                count.error_count += if labels.contains("status=\"5") { requests } else { 0 };
            }
        }
        count
    }

    #[allow(clippy::cast_precision_loss, reason = "request counts stay far below 2^53")]
    fn traffic_since(&self, earlier: &Self) -> Traffic {
        let over_s = self.sampled_at.saturating_sub(earlier.sampled_at).max(SAMPLE_INTERVAL).as_secs_f64();
        let requests = self.request_count.saturating_sub(earlier.request_count);
        let has_nearly_all = |(bound, count): &(&Duration, &u64)| {
            count.saturating_sub(earlier.latency_buckets.get(bound).copied().unwrap_or(0)) * 100
                >= requests * 99
        };
        let p99 = self.latency_buckets.iter().find(has_nearly_all).or(self.latency_buckets.last_key_value());
        let before = earlier.joins_refused_behind_proxy.map_or(0, |(_, refused)| refused);
        let proxy = self.joins_refused_behind_proxy.filter(|(_, refused)| *refused > before);
        Traffic {
            over_s,
            requests_per_s: requests as f64 / over_s,
            errors_per_s: self.error_count.saturating_sub(earlier.error_count) as f64 / over_s,
            p99_ms: p99.filter(|_| requests > 0).map(|(bound, _)| bound.as_secs_f64() * 1_000.0),
            proxy: proxy
                .map(|(address, all)| SuspectedProxy { address: address.to_string(), refused: all - before }),
        }
    }
}

/// Request statistics for the last 30 seconds.
#[derive(Debug, Clone, Default, Serialize, utoipa::ToSchema)]
struct Traffic {
    /// Exact length of the measured period, in seconds.
    over_s: f64,
    requests_per_s: f64,
    /// Responses per second with status 500 or above.
    errors_per_s: f64,
    /// 99th percentile latency, as a histogram bucket bound. The last bucket, 5,000, includes slower requests.
    #[schema(required = true)]
    p99_ms: Option<f64>,
    #[schema(required = true)]
    proxy: Option<SuspectedProxy>,
}

/// A suspected proxy whose clients' joins were rate limited because they share its address. See
/// `limits.trusted_proxies`.
#[derive(Debug, Clone, Serialize, utoipa::ToSchema)]
#[schema(as = HidingProxy)]
struct SuspectedProxy {
    address: String,
    refused: u64,
}

/// One instance's health.
#[derive(Serialize, utoipa::ToSchema)]
struct VitalsDocument {
    /// Instance id, stable until the process exits.
    instance: Uuid,
    /// The instance's role: `serve`, `command`, `query` or `projector`.
    role: &'static str,
    #[serde(flatten)]
    traffic: Traffic,
    /// Lower bound of the clock skew relative to the database; null if no database responds.
    #[schema(required = true)]
    clock_off_ms: Option<i64>,
    #[schema(format = DateTime)]
    server_time: String,
    /// Components for which `/health/ready` reports a fault.
    unwell: Vec<&'static str>,
    /// Whether an issuer of entry claims is configured on this instance. A restricted opening needs one on the
    /// `command` instances; to ask one of those, use `POST /v1/vitals`.
    has_claim_issuer: bool,
    /// The sites behind the gate whose openings the caller may see. Only `serve` and `command` have the gate; to ask one
    /// of those, use `POST /v1/vitals`.
    gate_sites: Vec<SiteStatus>,
}

struct VitalsState {
    instance: Uuid,
    role: &'static str,
    has_claim_issuer: bool,
    gate: Option<Gate>,
    keys: Keys,
    readiness: Readiness,
    store: KeyStore,
    traffic: Mutex<Traffic>,
}

pub(super) fn routes(
    staff: &StaffRoutes,
    config: &Config,
    layers: &ServerLayers,
    stop: &CancellationToken,
) -> OpenApiRouter {
    let state = Arc::new(VitalsState {
        instance: Uuid::new_v4(),
        role: staff.role,
        has_claim_issuer: !config.claims.issuers.is_empty(),
        gate: staff.gate.clone(),
        keys: staff.registrar.keys.clone(),
        readiness: layers.readiness.clone(),
        store: staff.registrar.store.clone(),
        traffic: Mutex::default(),
    });

    let shared_state = Arc::clone(&state);
    let metrics = layers.metrics.clone();
    let rates = staff.join_rates.clone();
    tokio::spawn(stop.clone().run_until_cancelled_owned(async move {
        let begun = Instant::now();
        let mut counts = VecDeque::from([RequestSample::default()]);
        loop {
            tokio::time::sleep(SAMPLE_INTERVAL).await;
            let joins_refused_behind_proxy = rates.as_ref().and_then(|rates| rates.refused_behind_proxy());
            let count = RequestSample {
                sampled_at: begun.elapsed(),
                joins_refused_behind_proxy,
                ..RequestSample::from_metrics(&metrics.render())
            };
            if let Some(oldest) = counts.back() {
                *shared_state.traffic.lock() = count.traffic_since(oldest);
            }
            counts.push_front(count);
            counts.truncate(WINDOW_SAMPLES - 1);
        }
    }));

    OpenApiRouter::new().routes(routes!(vitals, vitals_of_commands)).with_state(state)
}

/// Measures how far the database's time lies outside the interval between request and response, so that
/// latency is not mistaken for clock skew.
async fn clock_skew_ms(store: &KeyStore) -> Option<i64> {
    let sent_at_ms = Timestamp::now().0;
    let database_ms = tokio::time::timeout(CLOCK_QUERY_TIMEOUT, store.clock_ms()).await.ok()??;
    Some((sent_at_ms - database_ms).max(database_ms - Timestamp::now().0).max(0))
}

/// Get the responding instance's request rate, errors, latency and health problems.
#[utoipa::path(
    get, path = "/v1/vitals", tag = "console",
    security(("operator" = [])),
    responses((status = 200, description = "Figures for the last 30 seconds", body = VitalsDocument))
)]
async fn vitals(
    State(state): State<Arc<VitalsState>>,
    _: Query<NoParams>,
    headers: HeaderMap,
) -> Result<Json<VitalsDocument>, Problem> {
    let caller = state.keys.caller(&headers)?;
    caller.authorize_staff_read(None)?;

    let mut gate_sites = state.gate.as_ref().map(Gate::sites).unwrap_or_default();
    // A site's waiting room is at no venue.
    gate_sites.retain(|site| {
        authorize_at_venues(&caller, Right::See, &site.opening).is_ok_and(|(_, venues)| venues.includes(None))
    });
    let clock_off_ms = clock_skew_ms(&state.store).await;

    Ok(Json(VitalsDocument {
        instance: state.instance,
        role: state.role,
        has_claim_issuer: state.has_claim_issuer,
        gate_sites,
        traffic: state.traffic.lock().clone(),
        clock_off_ms,
        server_time: Timestamp::now().to_rfc3339(),
        unwell: state
            .readiness
            .unhealthy_parts()
            .into_iter()
            .filter(|part| *part != DEFERRED_VIEWS_COMPONENT)
            .collect(),
    }))
}

/// Get an instance's health figures by POST, which a load balancer routes to `command`. Changes nothing.
#[utoipa::path(
    post, path = "/v1/vitals", tag = "console",
    security(("operator" = [])),
    responses((status = 200, description = "Figures for the last 30 seconds", body = VitalsDocument))
)]
async fn vitals_of_commands(
    state: State<Arc<VitalsState>>,
    nothing: Query<NoParams>,
    headers: HeaderMap,
) -> Result<Json<VitalsDocument>, Problem> {
    vitals(state, nothing, headers).await
}

#[cfg(test)]
mod tests {
    use metrics_exporter_prometheus::PrometheusBuilder;

    use super::*;

    #[test]
    fn traffic_counts_only_api_requests_since_the_earlier_sample() {
        let recorder = PrometheusBuilder::new().set_buckets(&[0.01, 0.25, 5.0]).unwrap().build_recorder();
        let answer = |times, route: &'static str, status: &'static str, seconds: f64| {
            let labels = [("route", route), ("status", status)];
            let histogram = || metrics::histogram!("usher_http_request_seconds", &labels);
            metrics::with_local_recorder(&recorder, histogram).record_many(seconds, times);
        };
        let joins_refused_behind_proxy = Some((IpAddr::from([10, 0, 0, 1]), 7));
        let count = |s| RequestSample {
            sampled_at: Duration::from_secs(s),
            joins_refused_behind_proxy,
            ..RequestSample::from_metrics(&recorder.handle().render())
        };
        answer(500, "/v1/openings/{opening}", "503", 9.0);
        let earlier = count(10);
        answer(95, "/v1/openings/{opening}", "404", 0.001);
        answer(5, "/v1/openings/{opening}", "503", 0.1);
        answer(50, "/health/ready", "503", 1.0);
        let (bad, lately) =
            (earlier.traffic_since(&RequestSample::default()), count(20).traffic_since(&earlier));
        assert_eq!((bad.p99_ms, bad.proxy.unwrap().refused), (Some(5_000.0), 7));
        assert_eq!((lately.requests_per_s, lately.errors_per_s, lately.p99_ms), (10.0, 0.5, Some(250.0)));
        assert!(lately.proxy.is_none());
    }
}
