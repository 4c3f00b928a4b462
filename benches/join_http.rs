//! `PUT` join over HTTP, durable on the embedded log, against a bare handler.
//!
//! `benches/run join_http`. Ours is the binary's `serve` as it ships:
//! projections run beside it. The bare one parses the same JSON and answers
//! the same JSON. Both, and the load, are processes of their own. Seconds of
//! each measurement: `USHER_BENCH_SECONDS`. If `USHER_BENCH_RELEASED` names
//! the binary of a release, built with the same settings, it is compared too.

use crate::shared::servers::{
    load, measure, measure_from_addresses, my_part, serve_bare, serving, started_from, usher, usher_with,
};
use crate::shared::{Limit, Pairs, ROUNDS};
use axum::extract::{Json, Path};
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Nothing {}

#[derive(Serialize)]
struct Answer {
    ticket: String,
    state: &'static str,
    number: Option<u32>,
    as_of: &'static str,
}

async fn answer(
    Path((_, ticket)): Path<(String, String)>,
    Json(Nothing {}): Json<Nothing>,
) -> (StatusCode, Json<Answer>) {
    (StatusCode::CREATED, Json(Answer { ticket, state: "lobby", number: None, as_of: "11.123456" }))
}

pub(crate) fn run() {
    if let Some((part, address)) = my_part() {
        if part == "load" {
            return load(address);
        }
        let routes =
            axum::Router::new().route("/v1/openings/{opening}/tickets/{ticket}", axum::routing::put(answer));
        return tokio::runtime::Runtime::new().unwrap().block_on(serve_bare(address, routes));
    }
    for (connections, limit) in [(64, 0.5), (512, 0.8)] {
        let what = format!("Durable joins over HTTP / bare handler, {connections} connections");
        let mut pairs = Pairs::new(&what, "/s");
        for _ in 0..ROUNDS {
            let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
            let ours = usher(directory.path(), "2099-01-01T10:00:00Z", "2099-01-02T10:00:00Z");
            let theirs = serving("bare", &[]);
            let (ours, theirs) = measure(ours.1, theirs.1, connections);
            pairs.add(ours.per_second, theirs.per_second);
        }
        pairs.tell(Limit::AtLeast(limit));
        if let Ok(released) = std::env::var("USHER_BENCH_RELEASED") {
            compare_with(&released, connections);
        }
    }
    let mut pairs = Pairs::new("Joins with `max_per_source` / without, 64 connections", "/s");
    for _ in 0..ROUNDS {
        let [ours, theirs] = [Some(10), None].map(|max_per_source| {
            let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
            let opening = serde_json::json!({
                "title": "The premiere", "opens_at": "2099-01-01T10:00:00Z", "closes_at": "2099-01-02T10:00:00Z",
                "policy": {"max_per_source": max_per_source}
            });
            (usher_with(directory.path(), &opening), directory)
        });
        let (ours, theirs) = measure_from_addresses(ours.0.1, theirs.0.1, 64);
        pairs.add(ours.per_second, theirs.per_second);
    }
    pairs.tell(Limit::AtLeast(0.95));
}

fn compare_with(released: &str, connections: u64) {
    let what = format!("Durable joins over HTTP / an earlier release, {connections} connections");
    let mut pairs = Pairs::new(&what, "/s");
    let opening = serde_json::json!({
        "title": "The premiere", "opens_at": "2099-01-01T10:00:00Z", "closes_at": "2099-01-02T10:00:00Z"
    });
    for _ in 0..ROUNDS {
        let [new, old] = [(); 2].map(|()| tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap());
        let ours = usher_with(new.path(), &opening);
        let theirs = started_from(released, old.path(), &opening, &[]);
        let (ours, theirs) = measure(ours.1, theirs.1, connections);
        pairs.add(ours.per_second, theirs.per_second);
    }
    pairs.tell(None);
}
