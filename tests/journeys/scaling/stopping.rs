//! Graceful shutdown while a load balancer still sends requests.

use std::time::Duration;

use reqwest::StatusCode;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait};

use crate::support::machine;

/// Two SIGTERMs within this interval count as one.
const DUPLICATE_SIGNAL_WINDOW: Duration = Duration::from_secs(1);

/// Starts `serve` with a shutdown delay of `delay_s` seconds.
async fn serve_with_shutdown_delay(dir: &tempfile::TempDir, delay_s: &str) -> Process {
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_LOG__PARTITIONS", "1".to_owned()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
        ("USHER_HTTP__SHUTDOWN_DELAY_S", delay_s.to_owned()),
    ];
    let usher = Process::start(&["serve"], &settings.map(|(name, value)| (name.to_owned(), value)));
    usher.ready().await;
    usher
}

/// Waits until the readiness check reports that the process is stopping.
async fn wait_until_stopping(usher: &Process) {
    let stopping = async || {
        usher.readiness().await.expect("readiness must still be served")["parts"]["serving"] == "stopping"
    };
    Wait::DEFAULT.every_ms(10).until("the shutdown to begin", stopping).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn serves_during_shutdown_delay_and_ignores_a_duplicate_sigterm() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = serve_with_shutdown_delay(&dir, "600").await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "late");
    doors.schedule(40, 10).await;
    // `timeout`, and signals to a process group, deliver SIGTERM twice.
    usher.signal("TERM");
    usher.signal("TERM");
    wait_until_stopping(&usher).await;
    let response = reqwest::get(format!("{}/v1/openings/late", usher.url())).await.unwrap();
    assert_eq!(response.status(), StatusCode::OK);
    assert_eq!(response.headers()["connection"], "close", "a stopping process must close connections");
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
    tokio::time::sleep(DUPLICATE_SIGNAL_WINDOW).await;
    assert!(usher.is_running(), "{}", usher.output());
    // A later SIGTERM forces an immediate exit.
    usher.signal("TERM");
    assert_eq!(usher.exited().await, Some(143), "{}", usher.output());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exits_after_the_delay_on_sigterm_and_immediately_on_sigint() {
    let _permit = machine::light_permit().await;
    for (signal, delay_s) in [("TERM", "1"), ("INT", "600")] {
        let dir = tempfile::tempdir().unwrap();
        let mut usher = serve_with_shutdown_delay(&dir, delay_s).await;
        usher.signal(signal);
        assert_eq!(usher.exited().await, Some(0), "{}", usher.output());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn serves_and_exits_cleanly_when_stderr_is_unwritable() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let settings =
        [("USHER_DATA__DIR", dir.path().to_str().unwrap()), ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)];
    let settings = settings.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let mut usher =
        Process::start_via(&["sh", "-c", r#"exec "$@" 2>/dev/full"#, "sh"], &["serve"], &settings);
    usher.ready().await;
    usher.signal("TERM");
    assert_eq!(usher.exited().await, Some(0));
}
