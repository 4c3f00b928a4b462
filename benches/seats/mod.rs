//! What holds and their live updates cost over HTTP, on `usher serve` as
//! it ships.
//!
//! `benches/run seats`: holds of seats that nobody else wants, durable,
//! against a bare axum handler with the same JSON; 500 visitors for one seat;
//! and how soon 5,000 listeners see a hold. Servers and load are processes of their own.
//! Seconds of each measurement: `USHER_BENCH_SECONDS`; listeners:
//! `USHER_BENCH_LISTENERS`; one of them alone: `USHER_BENCH_ONLY=holds`.

mod contest;
mod feed;
mod holds;

use std::net::SocketAddr;

use crate::shared::exchange;
use crate::shared::servers::my_part;
use serde_json::{Value, json};

/// An opening that is open, with so many seats of one showing.
pub(crate) fn opening(seats: usize, capacity: usize) -> Value {
    let seat = |i: usize| json!({"seat_guid": exchange::seat(i), "category": "All"});
    let numbers: Vec<usize> = (0..seats).collect();
    let rows: Vec<Value> = numbers
        .chunks(25)
        .map(|row| json!({"seats": row.iter().map(|i| seat(*i)).collect::<Vec<_>>()}))
        .collect();
    json!({
        "title": "The premiere", "opens_at": "2026-01-01T10:00:00Z", "closes_at": "2099-01-02T10:00:00Z",
        "policy": {
            "capacity": capacity, "max_seats": 100, "stay_for_s": 3_600, "hold_for_s": 3_600,
            "enter_within_s": 3_600, "payment": "none",
        },
        "plans": {"hall": {"name": "Hall", "categories": [{"name": "All"}], "zones": [{"rows": rows}]}},
        "showings": [{
            "showing": "evening", "title": "Evening", "starts_at": "2099-01-01T20:00:00Z", "plan": "hall",
        }],
    })
}

fn play(part: &str, address: SocketAddr) {
    use tokio::runtime::Builder;
    // Holds are asked for by one thread, as joins are in their benchmark.
    let mut builder =
        if part.starts_with("hold") { Builder::new_current_thread() } else { Builder::new_multi_thread() };
    builder.enable_all().build().unwrap().block_on(async {
        match part {
            "bare-holds" => holds::serve_bare(address).await,
            "hold" => holds::load(address, true).await,
            "hold-bare" => holds::load(address, false).await,
            "contest" => contest::load(address).await,
            "listen" => feed::load(address).await,
            part => panic!("no part is called {part}"),
        }
    });
}

pub(crate) fn run() {
    if let Some((part, address)) = my_part() {
        return play(&part, address);
    }
    let only = std::env::var("USHER_BENCH_ONLY").ok();
    let all: [(&str, fn()); 3] =
        [("holds", holds::measure), ("contest", contest::measure), ("feed", feed::measure)];
    for (name, measure) in all {
        if only.as_deref().is_none_or(|only| only == name) {
            measure();
        }
    }
}
