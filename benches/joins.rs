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
use crate::shared::measurements::{MeasuredBinary, Measurements};
use crate::shared::servers::{self, block_on, child_role, serve_baseline, start_child_server};
use crate::shared::{in_round_order, number_from_env};

const CONNECTION_COUNTS: [usize; 2] = [64, 512];
const CONNECTIONS_VARIABLE: &str = "USHER_BENCH_CONNECTIONS";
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
    let connections = futures::future::join_all(
        (0..number_from_env(CONNECTIONS_VARIABLE, 1)).map(|_| Connection::new(address)),
    )
    .await;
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
    let opening = json!({"title": "The premiere", "opens_at": "2098-01-01T10:00:00Z", "closes_at": "2098-01-02T10:00:00Z"});
    let (_bare_process, bare_address) = start_child_server("bare");
    let subjects = MeasuredBinary::for_scenario("joins");
    let mut figures = Measurements::default();
    for connections in CONNECTION_COUNTS {
        let start = |subject: &MeasuredBinary| {
            let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
            (servers::start_binary_with_opening(&subject.path, directory.path(), &opening, &[]), directory)
        };
        let instances: Vec<_> = subjects.iter().map(start).collect();
        let rate = |address| {
            servers::run_child("load", address, &[(CONNECTIONS_VARIABLE, connections.to_string())])[0]
        };
        // Alternate between the servers, because the machine's speed can change from second to second.
        for round in 0..number_from_env("USHER_BENCH_SECONDS", 10) {
            let bare_rate = rate(bare_address);
            for (subject, ((_, address), _)) in in_round_order(round, subjects.iter().zip(&instances)) {
                let joins = rate(*address);
                let label = format!("Durable joins in `serve`, {connections} connections");
                figures.add(subject, &label, joins, "/s");
                figures.add(subject, &format!("{label} / a bare handler"), joins / bare_rate, "×");
            }
        }
    }
    figures.record();
}
