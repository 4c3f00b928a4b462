//! Tests of the log lines that operators read.

use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::routing::any;
use futures::FutureExt;
use serde_json::{Value, json};
use tempfile::NamedTempFile;
use tower::ServiceExt;
use tracing::dispatcher::{DefaultGuard, set_default};
use tracing::warn;
use usher_http::cors::Cors;
use usher_http::problem::{Problem, ProblemType};
use usher_http::request_id::BatchRequestIds;
use usher_http::server::{ApiGate, with_middleware};
use usher_telemetry::{LogContext, spawn_blocking_in_context, spawn_in_context};

use super::*;

const HOLD: &str = "/v1/openings/concert/holds/1";
const JOIN: &str = "/v1/openings/concert/tickets/1";

/// The lines that this thread logs.
struct CapturedLog {
    file: NamedTempFile,
    _guard: DefaultGuard,
    /// While only one subscriber exists, `tracing` lets a thread without it disable a log statement for all threads.
    _second_subscriber: Dispatch,
}

impl CapturedLog {
    fn start(format: TraceFormat, filter: &str) -> Self {
        let file = NamedTempFile::new().unwrap();
        let _second_subscriber = subscriber(format, EnvFilter::new("off"), std::io::sink, false);
        let _guard = set_default(&subscriber(format, EnvFilter::new(filter), file.reopen().unwrap(), false));
        Self { file, _guard, _second_subscriber }
    }

    fn text(&self) -> String {
        std::fs::read_to_string(&self.file).unwrap()
    }

    /// The values of the named fields in each JSON line.
    fn fields(&self, names: &[&str]) -> Vec<Value> {
        let select = |line: Value| names.iter().map(|name| line[name].clone()).collect();
        self.text().lines().map(|line| select(serde_json::from_str(line).unwrap())).collect()
    }
}

fn router() -> Router {
    let refuse = async || Problem::of(ProblemType::WrongState).detail("private");
    let routes = Router::new()
        .route("/v1/openings/{opening}", any(async || warn!("from the handler")))
        .route("/v1/openings/{opening}/holds/{hold}", any(refuse))
        .route("/v1/openings/{opening}/tickets/{ticket}", any(refuse))
        .route("/v1/stuck", any(std::future::pending::<()>))
        .route("/v1/broken", any(async || Problem::internal("a bug")))
        .route("/health/ready", any(async || StatusCode::SERVICE_UNAVAILABLE));
    with_middleware(routes, Duration::from_secs(30), ApiGate::new(true), &Cors::default())
}

fn request(method: &str, uri: &str) -> Request {
    Request::builder().method(method).uri(uri).header("x-request-id", "r-1").body(Body::empty()).unwrap()
}

async fn send(router: &Router, method: &str, uri: &str) {
    router.clone().oneshot(request(method, uri)).await.unwrap();
}

#[tokio::test]
async fn a_handlers_line_has_the_request_and_opening_under_any_filter_that_shows_it() {
    for filter in ["info", "warn", "usher::logging=warn"] {
        for (format, ending) in [
            (TraceFormat::Text, r#"WARN from the handler request="r-1" opening=concert"#),
            (TraceFormat::Json, r#""target":"usher::logging::tests","request":"r-1","opening":"concert"}"#),
        ] {
            let log = CapturedLog::start(format, filter);
            send(&router(), "GET", "/v1/openings/concert").await;
            assert!(log.text().trim_end().ends_with(ending), "{}", log.text());
        }
    }
}

#[test]
fn a_line_about_a_shared_client_does_not_name_the_task_that_noticed() {
    let log = CapturedLog::start(TraceFormat::Json, "info");
    LogContext::projection("queue", 3).sync_scope(|| {
        warn!(target: "usher_log::kafka::health", "shared");
        warn!(target: "usher_projector::queue::redis::connection", "shared");
        warn!(target: "usher_projector::queue::redis::checkpoint", "its own");
    });
    assert_eq!(log.fields(&["projection"]), [json!([null]), json!([null]), json!(["queue"])]);
}

#[test]
fn context_fields_are_escaped_and_never_repeated_and_end_with_their_scope() {
    let log = CapturedLog::start(TraceFormat::Json, "info");
    LogContext::projection("queue", 3).sync_scope(|| warn!(partition = 3, "first"));
    LogContext::webhooks("the \"shop\"\n").sync_scope(|| warn!("second"));
    warn!("third");
    assert_eq!(
        log.fields(&["projection", "partition", "receiver"]),
        [json!(["queue", 3, null]), json!([null, null, "the \"shop\"\n"]), json!([null, null, null])]
    );
    assert_eq!(log.text().matches("partition").count(), 1);
}

#[tokio::test]
async fn spawned_and_blocking_tasks_keep_the_request_id() {
    let nested = async { spawn_blocking_in_context(LogContext::current).await.unwrap() };
    let task = LogContext::request("r-1", "").sync_scope(|| spawn_in_context(nested));
    assert_eq!(task.await.unwrap().request_id(), Some("r-1"));
}

#[tokio::test(start_paused = true)]
async fn server_errors_and_failed_commands_are_logged_but_not_refused_reads_or_health_checks() {
    for (method, uri, expected) in [
        ("PUT", HOLD, vec![json!(["WARN", "r-1", "wrong-state"])]),
        ("PUT", JOIN, vec![json!(["INFO", "r-1", "wrong-state"])]),
        ("GET", "/v1/stuck", vec![json!(["WARN", "r-1", "timed-out"])]),
        ("GET", "/v1/broken", vec![json!(["ERROR", "r-1", null])]),
        ("GET", HOLD, vec![]),
        ("POST", "/nowhere", vec![]),
        ("GET", "/health/ready", vec![]),
    ] {
        let log = CapturedLog::start(TraceFormat::Json, "info");
        send(&router(), method, uri).await;
        assert_eq!(log.fields(&["level", "request", "problem"]), expected, "{method} {uri}");
    }
}

#[tokio::test]
async fn a_command_whose_client_disconnects_is_logged_as_abandoned() {
    let log = CapturedLog::start(TraceFormat::Json, "info");
    assert!(send(&router(), "PUT", "/v1/stuck").now_or_never().is_none());
    assert_eq!(
        log.fields(&["message", "request"]),
        [json!(["request abandoned before its response", "r-1"])]
    );
}

#[tokio::test(start_paused = true)]
async fn a_batch_that_fails_whole_is_logged_under_each_valid_request_id() {
    let log = CapturedLog::start(TraceFormat::Json, "warn");
    let mut batch = request("POST", "/v1/stuck");
    BatchRequestIds::new([Some("a"), None, Some("not valid"), Some("b")]).add_to(batch.headers_mut());
    router().oneshot(batch).await.unwrap();
    assert_eq!(log.fields(&["request"]), [json!(["a"]), json!(["b"])]);
}

#[tokio::test(start_paused = true)]
async fn a_flood_of_refused_joins_is_counted_and_hides_no_refused_hold() {
    let log = CapturedLog::start(TraceFormat::Json, "info");
    let router = router();
    for _ in 0..100 {
        send(&router, "PUT", JOIN).await;
    }
    send(&router, "PUT", HOLD).await;
    tokio::time::advance(Duration::from_secs(10)).await;
    send(&router, "PUT", JOIN).await;
    assert_eq!(log.fields(&["level", "held_back"])[10..], [json!(["WARN", null]), json!(["INFO", 90])]);
}

#[tokio::test]
async fn the_path_query_and_problem_detail_are_not_logged() {
    let log = CapturedLog::start(TraceFormat::Text, "debug");
    send(&router(), "PUT", "/v1/openings/private=1/tickets/private?claim=private").await;
    assert!(log.text().contains("request refused") && !log.text().contains("private"), "{}", log.text());
}

#[test]
fn a_name_with_a_line_break_or_an_override_stays_on_its_text_line() {
    let log = CapturedLog::start(TraceFormat::Text, "warn");
    let name = "강남\nWARN forged\u{202e}";

    warn!(venue = %name, "sold out at {name}");

    let shown = r"강남\nWARN forged\u202e";
    assert!(log.text().ends_with(&format!("sold out at {shown} venue={shown}\n")), "{}", log.text());
}
