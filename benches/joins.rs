//! Measures durable joins in `serve` against a bare handler that responds with 201: the most that this machine's HTTP
//! stack could take.
//!
//! Run it with `benches/run joins`. usher, the bare handler and the load generator are separate processes.
//! `USHER_BENCH_SECONDS` sets the duration of each measurement.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use axum::http::StatusCode;
use serde_json::json;
use usher_events::ids::Ticket;

use crate::shared::http_client::Connection;
use crate::shared::servers::{self, block_on, child_role, serve_baseline, start_child_server};
use crate::shared::{BenchmarkResult, median, number_from_env};

const CONNECTION_COUNT: usize = 512;
const ROUND_DURATION: Duration = Duration::from_secs(1);

async fn count_joins(mut connection: Connection, until: Instant) -> u32 {
    let mut count = 0;
    while Instant::now() < until {
        assert_eq!(
            connection.send("PUT", &format!("/tickets/{}", Ticket(rand::random())), "", "{}").await,
            201
        );
        count += 1;
    }
    count
}

/// Entry point of the load generator process. Prints the joins per second.
async fn run_load(address: SocketAddr) {
    let connections =
        futures::future::join_all((0..CONNECTION_COUNT).map(|_| Connection::new(address))).await;
    let begun = Instant::now();
    let joining = connections
        .into_iter()
        .map(|connection| tokio::spawn(count_joins(connection, begun + ROUND_DURATION)));
    let count: u32 = futures::future::try_join_all(joining).await.unwrap().into_iter().sum();
    println!("{}", f64::from(count) / begun.elapsed().as_secs_f64());
}

pub(crate) fn run() {
    if let Some((part, address)) = child_role() {
        if part == "load" {
            return block_on(run_load(address));
        }
        let join = axum::routing::put(|_: axum::body::Bytes| async { StatusCode::CREATED });
        let routes = axum::Router::new().route("/v1/openings/{opening}/tickets/{ticket}", join);
        return tokio::runtime::Runtime::new().unwrap().block_on(serve_baseline(address, routes));
    }
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let opening = json!({"title": "The premiere", "opens_at": "2098-01-01T10:00:00Z", "closes_at": "2098-01-02T10:00:00Z"});
    let (usher, baseline) =
        (servers::start_with_opening(directory.path(), &opening, &[]), start_child_server("bare"));
    let rate = |address| servers::run_child("load", address, &[])[0];
    // Alternate between usher and the baseline, because the machine's speed can change from second to second.
    let rounds: Vec<_> =
        (0..number_from_env("USHER_BENCH_SECONDS", 7)).map(|_| (rate(usher.1), rate(baseline.1))).collect();
    let figure = BenchmarkResult {
        what: "Durable joins in `serve` / bare handler, 512 connections",
        usher: median(rounds.iter().map(|round| round.0)),
        baseline: Some(median(rounds.iter().map(|round| round.1))),
        unit: "/s",
        at_most: None,
    };
    figure.record();
}
