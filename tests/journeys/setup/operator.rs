//! Startup and shutdown as an operator sees them: a failed start explains why, and shutdown is graceful.

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use usher_testing::{OPERATOR_KEY, Process, Wait, binary, isolated_command};

use crate::support::machine;

/// Timeout for polling and socket reads.
const WAIT_TIMEOUT: Duration = Duration::from_secs(120);

/// Asserts that a role serves its health, metrics and API documentation endpoints.
pub(crate) async fn assert_operational_endpoints(process: &Process) {
    // An instance may become unready again while partitions are rebalanced.
    process.ready().await;
    for path in ["/health/live", "/metrics", "/openapi.json", "/docs"] {
        let response = reqwest::get(format!("{}{path}", process.url())).await.unwrap();
        let status = response.status();
        let text = response.text().await.unwrap();
        assert_eq!(status, 200, "{path} {text}");
        if path == "/metrics" {
            assert_every_metric_has_help(&text);
        }
    }
}

fn assert_every_metric_has_help(metrics: &str) {
    let names = |prefix: &str| -> BTreeSet<String> {
        let lines = metrics.lines().filter_map(|line| line.strip_prefix(prefix)?.split(' ').next());
        lines.map(ToOwned::to_owned).collect()
    };
    assert!(!names("# TYPE ").is_empty(), "{metrics}");
    assert_eq!(
        names("# HELP "),
        names("# TYPE "),
        "every metric must have a help text in wiring/runtime/src/metrics.rs"
    );
}

fn start_serve(dir: &tempfile::TempDir) -> Process {
    let settings = [
        ("USHER_DATA__DIR", dir.path().display().to_string()),
        ("USHER_LOG__PARTITIONS", "2".to_owned()),
        ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY.to_owned()),
        ("USHER_TRACE__FORMAT", "json".to_owned()),
        // The request timeout must not be what ends a stuck request.
        ("USHER_HTTP__TIMEOUT_S", "600".to_owned()),
    ];
    Process::start(&["serve"], &settings.map(|(name, value)| (name.to_owned(), value)))
}

/// Whether the server has read everything that was sent on `stream`, according to the kernel's table of sockets.
fn is_read_by_server(stream: &TcpStream) -> bool {
    let [server, client] =
        [stream.peer_addr(), stream.local_addr()].map(|end| format!(":{:04X}", end.unwrap().port()));
    std::fs::read_to_string("/proc/net/tcp").unwrap().lines().any(|line| {
        let [_, local, remote, _, queues, ..] = line.split_whitespace().collect::<Vec<_>>()[..] else {
            return false;
        };
        local.ends_with(&server) && remote.ends_with(&client) && queues.ends_with(":00000000")
    })
}

/// Opens a connection, sends `request`, which may be incomplete, and waits until the server has read it.
fn open_request(process: &Process, request: &str) -> TcpStream {
    let mut stream = TcpStream::connect(process.url().trim_start_matches("http://")).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).unwrap();
    Wait::DEFAULT
        .every_ms(10)
        .until_blocking("the server to read the request", || is_read_by_server(&stream));
    stream
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shutdown_finishes_in_flight_requests_and_refuses_new_connections() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = start_serve(&dir);
    usher.ready().await;
    assert_operational_endpoints(&usher).await;
    // This request waits for a position that is never reached, and then gets 503.
    let blocked_request =
        "GET /v1/openings/concert?after=0.1000000_1.1000000 HTTP/1.1\r\nhost: usher\r\n\r\n";
    let mut in_flight = open_request(&usher, blocked_request);
    usher.signal("TERM");
    Wait::DEFAULT.every_ms(20).until("the listener to close", async || !usher.is_listening()).await;
    let mut response = String::new();
    drop(in_flight.read_to_string(&mut response));
    assert!(response.starts_with("HTTP/1.1 503") && response.contains("view-behind"), "{response}");
    assert_eq!(usher.exited().await, Some(0));
    let log = usher.output();
    for line in log.lines() {
        serde_json::from_str::<serde_json::Value>(line).expect("every log line must be JSON");
    }
    assert!(log.lines().nth_back(1).unwrap().contains("every acknowledged command is in the log"), "{log}");
    assert!(log.lines().last().unwrap().contains("SIGTERM"), "{log}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stuck_client_does_not_block_shutdown() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = start_serve(&dir);
    usher.ready().await;
    let _stuck = open_request(&usher, "GET /v1/openings HTTP/1.1\r\nhost: us");
    let _half = open_request(&usher, "PUT /v1/openings/a HTTP/1.1\r\nhost: u\r\ncontent-length: 9\r\n\r\n{");
    usher.signal("TERM");
    assert_eq!(usher.exited().await, Some(0));
}

/// Starts a role that must fail to start, and returns its stderr.
fn stderr_of_failed_start(arguments: &[&str], environment: &[(&str, &str)]) -> String {
    // If the process starts unexpectedly, `timeout` ends it with exit code 124, so the test fails instead of hanging.
    let mut command = isolated_command("timeout");
    command.args(["120", binary()]).args(arguments).envs(environment.iter().copied());
    let output = command.output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{arguments:?} {environment:?}");
    String::from_utf8(output.stderr).unwrap()
}

/// A test case for a failed start: the arguments, the environment, and the expected error text.
type StartupFailureCase<'a> = (&'a [&'a str], &'a [(&'a str, &'a str)], &'a str);

#[test]
fn failed_startup_prints_the_reason_in_one_line() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let taken = taken.local_addr().unwrap().to_string();
    let draw = format!("[{{id = \"a\", secret = \"{}\"}}]", "k".repeat(40));
    let pass = format!("[{{id = \"a\", secret = \"{}A\"}}]", "p".repeat(42));
    let everywhere: [(&str, &str); 5] = [
        ("USHER_HTTP__LISTEN", "0.0.0.0:0"),
        // Without a broker address, usher cannot work out which of its own addresses to advertise.
        ("USHER_KAFKA__BROKERS", ","),
        ("USHER_DRAW__KEYS", &draw),
        ("USHER_PASS__KEYS", &pass),
        ("USHER_RECEIPT__KEYS", &pass),
    ];
    let without_receipt_key = &everywhere[..4];
    let late = [("USHER_KAFKA__BROKERS", "127.0.0.1:1"), ("USHER_KAFKA__MESSAGE_TIMEOUT_MS", "9000")];
    let cases: [StartupFailureCase<'_>; _] = [
        (&["serve"], &[("USHER_HTTP__LISTEN", &taken)], "already in use"),
        (&["serve"], &[("USHER_LOG__PARTITION", "3")], "there is no setting `log.partition`"),
        (&["serve"], &[("USHER_LOG__PARTITIONS", "0")], "log.partitions: lower than 1"),
        (&["serve"], &[("USHER_AUTH__OPERATOR_KEY", "short")], "shorter than 32 characters"),
        (&["serve"], &[("USHER_TRACE__FILTER", "=a=")], "trace.filter"),
        (&["serve"], &[("USHER_HTTP__ALLOWED_ORIGINS", r#"["shop.example"]"#)], "http.allowed_origins"),
        (&["--config", "nowhere.toml", "serve"], &[], "nowhere.toml"),
        (&["command"], &[], "USHER_KAFKA__BROKERS"),
        (&["command"], &[("USHER_KAFKA__BROKERS", "127.0.0.1:1")], "draw.keys"),
        (&["command"], without_receipt_key, "run `usher key receipt`"),
        (&["settings", "check", "--role", "command"], without_receipt_key, "run `usher key receipt`"),
        (&["command"], &everywhere, "http.advertise (USHER_HTTP__ADVERTISE): required"),
        (&["command"], &late, "not below writer.patience_ms"),
        (&["migrate"], &[("USHER_REDIS__PREFIX", "a{b}")], "redis.prefix: must be"),
        (
            &["projector"],
            &[("USHER_KAFKA__BROKERS", "127.0.0.1:1"), ("USHER_DRAW__KEYS", &draw)],
            "USHER_POSTGRES__URL",
        ),
    ];
    for (arguments, environment, expected) in cases {
        let dir = tempfile::tempdir().unwrap();
        let data = dir.path().join("data").display().to_string();
        let mut environment = environment.to_vec();
        environment.push(("USHER_DATA__DIR", &data));
        let stderr = stderr_of_failed_start(arguments, &environment);
        assert!(stderr.contains(expected), "{arguments:?} {environment:?}: {stderr}");
        assert_eq!(stderr.lines().count(), 1, "{stderr}");
    }
}
