//! The operational routes: health checks, metrics and the API documentation.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::extract::State;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use metrics_exporter_prometheus::PrometheusHandle;
use parking_lot::RwLock;
use serde::Serialize;

/// The health of the components that this process needs in order to be ready.
#[derive(Debug, Clone, Default)]
pub struct Readiness {
    components: Arc<RwLock<BTreeMap<&'static str, ComponentStatus>>>,
    is_stopping: Arc<AtomicBool>,
}

#[derive(Debug)]
struct ComponentStatus {
    error: Option<String>,
    /// Whether the component can serve requests.
    is_ready: bool,
}

#[derive(Serialize)]
struct ReadinessReport {
    ready: bool,
    /// Each component with its error, or null if it is healthy.
    parts: BTreeMap<&'static str, Option<String>>,
}

impl Readiness {
    /// Sets the health of the component `part`. An error makes the process unready.
    pub fn set(&self, part: &'static str, state: Result<(), String>) {
        self.set_status(part, ComponentStatus { is_ready: state.is_ok(), error: state.err() });
    }

    /// Reports a partial failure of `part`. The process stays ready, so that one opening's error does not
    /// take down all others.
    pub fn set_degraded(&self, part: &'static str, fault: String) {
        self.set_status(part, ComponentStatus { is_ready: true, error: Some(fault) });
    }

    /// Marks the process as shutting down, and so unready whatever its components report. Existing
    /// connections are still served, and told to close.
    pub fn begin_shutdown(&self) {
        self.set("serving", Err("stopping".to_owned()));
        self.is_stopping.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_shutting_down(&self) -> bool {
        self.is_stopping.load(Ordering::Relaxed)
    }

    fn set_status(&self, part: &'static str, state: ComponentStatus) {
        self.components.write().insert(part, state);
    }

    /// Whether this process should receive requests.
    pub fn is_ready(&self) -> bool {
        self.report().ready
    }

    /// Returns the components that report an error.
    pub fn unhealthy_parts(&self) -> Vec<&'static str> {
        self.report().parts.into_iter().filter_map(|(part, fault)| fault.and(Some(part))).collect()
    }

    fn report(&self) -> ReadinessReport {
        let parts = self.components.read();
        ReadinessReport {
            ready: parts.values().all(|state| state.is_ready),
            parts: parts.iter().map(|(part, state)| (*part, state.error.clone())).collect(),
        }
    }
}

/// The state of the operational routes.
#[derive(Clone)]
pub struct OperationsState {
    /// The health of the process's components.
    pub readiness: Readiness,
    /// The handle that renders the Prometheus metrics.
    pub metrics: PrometheusHandle,
    /// The OpenAPI document, as JSON.
    pub openapi: Arc<str>,
}

/// Builds the operational routes: `/health/live`, `/health/ready`, `/metrics`, `/openapi.json` and `/docs`.
pub fn operations(state: OperationsState) -> Router {
    Router::new()
        .route("/health/live", get(|| async { Json(serde_json::json!({"live": true})) }))
        .route("/health/ready", get(readiness_handler))
        .route("/metrics", get(metrics))
        .route("/openapi.json", get(openapi))
        .with_state(state)
        .merge(crate::docs::routes())
}

async fn readiness_handler(State(state): State<OperationsState>) -> Response {
    let ready = state.readiness.report();
    let status = if ready.ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    (status, Json(ready)).into_response()
}

async fn metrics(State(state): State<OperationsState>) -> Response {
    let exposition = HeaderValue::from_static("text/plain; version=0.0.4; charset=utf-8");
    ([(header::CONTENT_TYPE, exposition)], state.metrics.render()).into_response()
}

async fn openapi(State(state): State<OperationsState>) -> Response {
    let json = HeaderValue::from_static("application/json");
    ([(header::CONTENT_TYPE, json)], state.openapi.to_string()).into_response()
}

#[cfg(test)]
mod tests {
    use axum::body::Body;
    use axum::http::Request;
    use metrics_exporter_prometheus::PrometheusBuilder;
    use tower::ServiceExt;

    use super::*;

    async fn get_route(readiness: &Readiness, uri: &str) -> (StatusCode, HeaderValue, String) {
        let recorder = PrometheusBuilder::new().build_recorder();
        metrics::with_local_recorder(&recorder, || metrics::counter!("usher_test_total").increment(3));
        let metrics = recorder.handle();
        let state = OperationsState { readiness: readiness.clone(), metrics, openapi: "{}".into() };
        let request = Request::get(uri).body(Body::empty()).unwrap();
        let response = operations(state).oneshot(request).await.unwrap();
        let (status, kind) = (response.status(), response.headers()[header::CONTENT_TYPE].clone());
        let body = axum::body::to_bytes(response.into_body(), 100_000).await.unwrap();
        (status, kind, String::from_utf8(body.to_vec()).unwrap())
    }

    #[tokio::test]
    async fn readiness_requires_every_component_and_reports_each_error() {
        let readiness = Readiness::default();
        readiness.set("redis", Ok(()));
        readiness.set("postgres", Err("connection refused".to_owned()));
        let (status, _, body) = get_route(&readiness, "/health/ready").await;
        assert_eq!(status, StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(body, r#"{"ready":false,"parts":{"postgres":"connection refused","redis":null}}"#);
        readiness.set("postgres", Ok(()));
        assert_eq!(get_route(&readiness, "/health/ready").await.0, StatusCode::OK);
    }

    #[tokio::test]
    async fn a_degraded_component_is_reported_but_leaves_the_process_ready() {
        let readiness = Readiness::default();
        readiness.set_degraded("partitions", "partition 3: a record is damaged".to_owned());
        let (status, _, body) = get_route(&readiness, "/health/ready").await;
        assert_eq!(status, StatusCode::OK);
        assert_eq!(body, r#"{"ready":true,"parts":{"partitions":"partition 3: a record is damaged"}}"#);
    }

    #[tokio::test]
    async fn liveness_succeeds_even_when_the_process_is_not_ready() {
        let readiness = Readiness::default();
        readiness.set("redis", Err("away".to_owned()));
        assert_eq!(get_route(&readiness, "/health/live").await.0, StatusCode::OK);
    }

    #[tokio::test]
    async fn metrics_and_the_openapi_document_are_served() {
        let readiness = Readiness::default();
        let (_, kind, body) = get_route(&readiness, "/metrics").await;
        assert!(kind.to_str().unwrap().starts_with("text/plain; version=0.0.4"));
        assert!(body.contains("usher_test_total 3"), "{body}");
        assert_eq!(get_route(&readiness, "/openapi.json").await.1, "application/json");
    }
}
