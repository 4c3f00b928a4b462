//! A million visitors, from the lobby to the last admission, with everything in
//! one process: how fast, in how much memory, and how long those wait meanwhile
//! who ask for their position.
//!
//! `benches/run million`. Size: `USHER_BENCH_VISITORS`.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use crate::shared::servers::{block_on, join_all, operate, usher_with, wait_until_status};
use crate::shared::stage::ticket;
use crate::shared::{Limit, from_environment, percentile, tell};
use reqwest::Method;
use serde_json::json;
use usher_events::time::Timestamp;

/// Who ask for positions: so many at a time, each with such a pause between.
const ASKING: u64 = 8;
const PAUSE: Duration = Duration::from_millis(10);
/// How long positions are asked for while nothing else happens.
const QUIET: Duration = Duration::from_secs(10);
/// Nothing here takes longer.
const PATIENCE: Duration = Duration::from_secs(600);

pub(crate) fn run() {
    let count = from_environment("USHER_BENCH_VISITORS", 1_000_000);
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let in_s = |seconds| (Timestamp::now() + Duration::from_secs(seconds)).to_string();
    let body = json!({
        "title": "A million", "opens_at": in_s(86_400), "closes_at": in_s(2 * 86_400),
        "policy": {"capacity": 200, "enter_within_s": 3_600}
    });
    let (usher, address) = usher_with(directory.path(), &body);

    let begun = Instant::now();
    join_all(address, count);
    tell(&format!("Joins into a lobby of {count}"), count as f64 / begun.elapsed().as_secs_f64(), "/s", None);
    println!("  peak memory in the lobby: {:.0} MB", usher.peak_mb());

    let opens_at = Timestamp::now() + Duration::from_secs(1);
    operate(address, Method::PATCH, "", &json!({"opens_at": opens_at.to_string()}));
    let drawing = asked_during(address, count, || {
        wait_until_status(address, PATIENCE, |status| status["state"] == "open");
    });
    let waiting = asked_during(address, count, || std::thread::sleep(QUIET));
    tell("p99 of position queries during the draw", drawing, "ms", None);
    tell("p99 of position queries after it", waiting, "ms", None);
    tell("Peak memory until all are drawn and waiting", usher.peak_mb(), "MB", Limit::AtMost(400.0));

    // Visitors at the front have sent no heartbeat, so some are away by now.
    operate(address, Method::PATCH, "/policy", &json!({"capacity": count}));
    wait_until_status(address, PATIENCE, |status| status["waiting"] == 0);
    tell("Peak memory after admitting all at once", usher.peak_mb(), "MB", Limit::AtMost(600.0));
}

/// Asks for positions until `meanwhile` is over; the p99 latency in milliseconds.
fn asked_during(address: SocketAddr, count: u64, meanwhile: impl FnOnce()) -> f64 {
    let over = Arc::new(AtomicBool::new(false));
    let asking = std::thread::spawn({
        let over = Arc::clone(&over);
        move || block_on(ask(address, count, over))
    });
    meanwhile();
    over.store(true, Ordering::Relaxed);
    percentile(asking.join().unwrap(), 0.99)
}

async fn ask(address: SocketAddr, count: u64, over: Arc<AtomicBool>) -> Vec<f64> {
    let client = reqwest::Client::new();
    let asking = (0..ASKING).map(|first| {
        let (client, over) = (client.clone(), Arc::clone(&over));
        tokio::spawn(async move {
            let mut took_ms = Vec::new();
            for i in (first..).step_by(7_919) {
                if over.load(Ordering::Relaxed) {
                    break;
                }
                let url = format!("http://{address}/v1/openings/premiere-2026/tickets/{}", ticket(i % count));
                let begun = Instant::now();
                let answer = client.get(url).send().await.unwrap();
                assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());
                answer.bytes().await.unwrap();
                took_ms.push(begun.elapsed().as_secs_f64() * 1e3);
                tokio::time::sleep(PAUSE).await;
            }
            took_ms
        })
    });
    let asking: Vec<_> = asking.collect();
    let mut all = Vec::new();
    for asking in asking {
        all.append(&mut asking.await.unwrap());
    }
    all
}
