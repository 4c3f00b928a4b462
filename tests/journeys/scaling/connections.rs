//! Behaviour when connections exceed the open file limit.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, until};

use crate::support::machine;

const TIMEOUT: Duration = Duration::from_secs(120);

/// Starts `serve` under the given `ulimit` command, and schedules an opening.
async fn serve_with_file_limits(dir: &tempfile::TempDir, limits: &str) -> (Process, ApiClient) {
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_LOG__PARTITIONS", "4".to_owned()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
    ];
    let settings = settings.map(|(name, value)| (name.to_owned(), value));
    let limits = format!("{limits} && exec \"$0\" \"$@\"");
    let usher = Process::start_via(&["bash", "-c", &limits], &["serve"], &settings);
    usher.ready().await;
    let doors = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    let scheduled = doors.schedule(40, 10).await;
    doors.caught_up(&scheduled.as_of()).await;
    (usher, doors)
}

/// Opens the updates event stream, and reads until `wanted` appears or the stream ends.
async fn open_event_stream(usher: &Process, wanted: &str) -> (TcpStream, String) {
    let opened = async {
        let address = usher.url().replace("http://", "");
        let mut page = TcpStream::connect(address).await.unwrap();
        page.write_all(
            b"GET /v1/openings/journey/updates HTTP/1.1\r\nhost: usher\r\nconnection: close\r\n\r\n",
        )
        .await
        .unwrap();
        let mut text = Vec::new();
        while !String::from_utf8_lossy(&text).contains(wanted) && page.read_buf(&mut text).await.unwrap() > 0
        {
        }
        (page, String::from_utf8(text).unwrap())
    };
    tokio::time::timeout(TIMEOUT, opened).await.expect("timed out opening the event stream")
}

/// Whether the liveness check succeeds.
async fn is_live(usher: &Process) -> bool {
    let response = reqwest::get(format!("{}/health/live", usher.url())).await;
    response.is_ok_and(|response| response.status() == 200)
}

/// Asserts that a health check and a join each succeed over a new connection.
async fn assert_new_connections_work(usher: &Process, doors: &ApiClient) {
    assert!(is_live(usher).await);
    let fresh_client = ApiClient::new(doors.commands.clone(), doors.query.clone(), &doors.opening);
    let ticket = format!("/tickets/{}", Visitor::new().ticket);
    let joined = fresh_client.once(&usher.url(), Method::PUT, &ticket, "", Some(json!({}))).await;
    assert_eq!(joined.unwrap().status, 201);
}

/// Waits until `usher` has logged `line`.
async fn wait_for_log_line(usher: &Process, line: &str) {
    until(line, async || usher.output().contains(line)).await;
}

#[tokio::test]
async fn event_streams_can_exceed_the_soft_open_file_limit() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (mut usher, doors) = serve_with_file_limits(&dir, "ulimit -Sn 128").await;
    let mut pages = Vec::new();
    for _ in 0..500 {
        let (page, text) = open_event_stream(&usher, "event: status").await;
        assert!(text.starts_with("HTTP/1.1 200 OK"), "{text}");
        pages.push(page);
    }
    assert_new_connections_work(&usher, &doors).await;
    assert!(!usher.output().contains("WARN"), "{}", usher.output());
    usher.stop().await;
}

#[tokio::test]
async fn excess_connections_are_refused_immediately_while_others_are_served() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let (mut usher, doors) = serve_with_file_limits(&dir, "ulimit -n 300").await;
    let (mut pages, mut refused) = (Vec::new(), 0);
    for _ in 0..250 {
        let (page, text) = open_event_stream(&usher, "event: status").await;
        if text.starts_with("HTTP/1.1 200 OK") {
            pages.push(page);
            continue;
        }
        assert!(text.starts_with("HTTP/1.1 503 Service Unavailable"), "{text}");
        assert!(text.contains("retry-after: "), "{text}");
        refused += 1;
    }
    assert!(
        pages.len() > 50 && refused > 50,
        "expected over 50 open and over 50 refused streams, got {} and {refused}",
        pages.len()
    );
    // Fill the connection limit with idle connections. Further ones are closed before they send a request.
    let address = usher.url().replace("http://", "");
    let mut silent = Vec::new();
    for _ in 0..300 {
        silent.push(TcpStream::connect(&address).await.unwrap());
    }
    let last = silent.last_mut().unwrap();
    // Use a short timeout, because the server eventually closes idle connections too.
    let ended = tokio::time::timeout(Duration::from_secs(20), last.read_to_end(&mut Vec::new())).await;
    ended.expect("a connection over the limit must be closed at once").unwrap();
    // The earlier idle connections get a brief grace period to send a request, so poll until they are closed.
    until("the liveness check to pass", async || is_live(&usher).await).await;
    assert_new_connections_work(&usher, &doors).await;
    let readiness: Value = usher.readiness().await.unwrap();
    assert!(readiness["parts"]["connections"].as_str().unwrap().contains("open file limit"), "{readiness}");

    drop((pages, silent));
    wait_for_log_line(&usher, "accepting connections again").await;
    assert_eq!(usher.output().matches("connection limit reached").count(), 1, "{}", usher.output());
    assert_eq!(usher.readiness().await.unwrap()["parts"]["connections"], Value::Null);
    let (_page, text) = open_event_stream(&usher, "event: status").await;
    assert!(text.starts_with("HTTP/1.1 200 OK"), "{text}");
    usher.stop().await;
}
