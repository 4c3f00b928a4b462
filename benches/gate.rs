//! Measures gate checks with a valid cookie against a bare handler that responds with 204.
//!
//! Run it with `benches/run gate`. It measures `serve` in the release binary. usher, the bare handler and the
//! load generator are separate processes. `USHER_BENCH_SECONDS` sets the duration of each measurement.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use crate::shared::servers::{self, block_on, child_role, serve_baseline, start_child_server};
use crate::shared::{BenchmarkResult, median, number_from_env};
use axum::http::{StatusCode, header};
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const CHECK_PATH: &str = "/gate/shop/auth-request";
const GATE_SITES_SETTING: &str = concat!(
    r#"[{name = "shop", url = "https://shop.example", opening = "premiere-2026", "#,
    r#"on_failure = "closed", done_paths = ["/thanks"], idle_timeout_s = 86400}]"#
);
/// Number of visitors. Each has its own connection.
const VISITOR_COUNT: u8 = 64;
const COOKIES_VARIABLE: &str = "USHER_BENCH_COOKIES";
const ROUND_DURATION: Duration = Duration::from_secs(1);

/// Takes the visitors through the gate, and returns their cookies, separated by spaces.
async fn create_sessions(address: SocketAddr) -> String {
    let client = reqwest::Client::builder().redirect(reqwest::redirect::Policy::none()).build().unwrap();
    let cookie_from = async |route: &str, cookie: &str| -> String {
        let request =
            client.get(format!("http://{address}/gate/shop/{route}")).header(header::COOKIE, cookie);
        let response = request.send().await.unwrap();
        response.headers()[header::SET_COOKIE].to_str().unwrap().split(';').next().unwrap().to_owned()
    };
    let mut cookies = Vec::new();
    for _ in 0..VISITOR_COUNT {
        let probe = cookie_from("queue", "").await;
        cookies.push(cookie_from("start", &probe).await);
    }
    cookies.join(" ")
}

/// Sends gate checks for one visitor until the deadline, and returns how many passed.
async fn count_passed_checks(mut stream: TcpStream, cookie: String, until: Instant) -> u32 {
    stream.set_nodelay(true).unwrap();
    let request = format!(
        "GET {CHECK_PATH} HTTP/1.1\r\nhost: usher\r\naccept: text/html\r\nx-forwarded-method: GET\r\n\
         x-forwarded-uri: /films/7?seat=G7\r\nx-forwarded-for: 192.0.2.7\r\ncookie: theme=dark; {cookie}\r\n\r\n"
    );
    let mut response = [0; 1_024];
    let mut count = 0;
    while Instant::now() < until {
        stream.write_all(request.as_bytes()).await.unwrap();
        // Responses are small enough to arrive in a single read.
        let length = stream.read(&mut response).await.unwrap();
        assert!(response.starts_with(b"HTTP/1.1 204"), "{}", String::from_utf8_lossy(&response[..length]));
        count += 1;
    }
    count
}

/// Entry point of the load generator process. Prints the checks per second.
async fn run_load(address: SocketAddr) {
    let mut visitors = Vec::new();
    for cookie in std::env::var(COOKIES_VARIABLE).unwrap().split(' ') {
        visitors.push((TcpStream::connect(address).await.unwrap(), cookie.to_owned()));
    }
    let until = Instant::now() + ROUND_DURATION;
    let start = |(stream, cookie)| tokio::spawn(count_passed_checks(stream, cookie, until));
    let mut count = 0;
    for visitor in visitors.into_iter().map(start).collect::<Vec<_>>() {
        count += visitor.await.unwrap();
    }
    println!("{}", f64::from(count) / ROUND_DURATION.as_secs_f64());
}

pub(crate) fn run() {
    if let Some((part, address)) = child_role() {
        if part == "load" {
            return block_on(run_load(address));
        }
        let routes =
            axum::Router::new().route(CHECK_PATH, axum::routing::get(|| async { StatusCode::NO_CONTENT }));
        return tokio::runtime::Runtime::new().unwrap().block_on(serve_baseline(address, routes));
    }
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let opening = json!({
        "title": "The premiere", "opens_at": "2020-01-01T10:00:00Z", "closes_at": "2099-01-01T10:00:00Z",
        "policy": {"capacity": VISITOR_COUNT, "stay_for_s": 86_400}
    });
    let settings =
        [("USHER_GATE__ROOM_URL", "https://queue.example"), ("USHER_GATE__SITES", GATE_SITES_SETTING)];
    let usher = servers::start_with_opening(directory.path(), &opening, &settings);
    let baseline = start_child_server("bare");
    servers::wait_until_open(usher.1);
    let cookies = [(COOKIES_VARIABLE, block_on(create_sessions(usher.1)))];
    let turn = |address| servers::run_child("load", address, &cookies)[0];
    // Alternate between usher and the baseline, because the machine's speed can change from second to second.
    let turns = 0..number_from_env("USHER_BENCH_SECONDS", 7);
    let turns: Vec<_> = turns.map(|_| (turn(usher.1), turn(baseline.1))).collect();
    let figure = BenchmarkResult {
        what: "Gate checks with a valid cookie / bare handler, 64 connections",
        usher: median(turns.iter().map(|turn| turn.0)),
        baseline: Some(median(turns.iter().map(|turn| turn.1))),
        unit: "/s",
    };
    figure.record();
}
