//! A million visitors, from the lobby to the last admission, with everything in
//! one process: how fast, in how much memory, and how long those wait meanwhile
//! who ask for their position.
//!
//! `cargo bench --bench million`. Size: `USHER_BENCH_VISITORS`.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

mod shared;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::json;
use shared::servers::{Process, block_on, operate, usher_with, visitors, wait_until_status};
use shared::stage::ticket;
use shared::{Limit, from_environment, tell};
use tokio::net::TcpStream;
use usher_events::time::Timestamp;

const CONNECTIONS: u64 = 512;
/// Who ask for positions: so many at a time, each with such a pause between.
const ASKING: u64 = 8;
const PAUSE: Duration = Duration::from_millis(10);
/// How long positions are asked for while nothing else happens.
const QUIET: Duration = Duration::from_secs(5);
/// Nothing here takes longer.
const PATIENCE: Duration = Duration::from_secs(600);
const MOST_MB: f64 = 600.0;

fn main() {
    let count = from_environment("USHER_BENCH_VISITORS", 1_000_000);
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let in_s = |seconds| (Timestamp::now() + Duration::from_secs(seconds)).to_string();
    let body = json!({
        "title": "A million", "opens_at": in_s(86_400), "closes_at": in_s(2 * 86_400),
        "policy": {"capacity": count, "enter_within_s": 3_600}
    });
    let (usher, address) = usher_with(directory.path(), &body);

    let begun = Instant::now();
    join_all(address, count);
    println!("joined: {:.0} per second", count as f64 / begun.elapsed().as_secs_f64());
    println!(
        "positions, while nothing happens: {}",
        asked_during(address, count, || std::thread::sleep(QUIET))
    );

    let opens_at = Timestamp::now() + Duration::from_secs(1);
    operate(address, Method::PATCH, &json!({"opens_at": opens_at.to_string()}));
    let meanwhile = asked_during(address, count, || {
        wait_until_status(address, PATIENCE, |status| status["state"] == "open");
        let (open, drawn_ms) = (Instant::now(), Timestamp::now().ms_since(opens_at));
        println!("open {drawn_ms} ms after its time");
        wait_until_status(address, PATIENCE, |status| status["admitted"] == count);
        println!("admitted: {:.0} per second", count as f64 / open.elapsed().as_secs_f64());
    });
    println!("positions, during the draw and the admissions: {meanwhile}");
    tell("memory of the server at its peak", peak_mb(&usher), " MB", Limit::AtMost(MOST_MB));
}

fn join_all(address: SocketAddr, count: u64) {
    let each = count.div_ceil(CONNECTIONS);
    block_on(async {
        let mut joining = Vec::new();
        for first in (0..count).step_by(usize::try_from(each).unwrap()) {
            let stream = TcpStream::connect(address).await.unwrap();
            let who = first..(first + each).min(count);
            joining.push(tokio::spawn(visitors(stream, who, Instant::now() + PATIENCE)));
        }
        let mut joined = 0;
        for joining in joining {
            joined += joining.await.unwrap().len() as u64;
        }
        assert_eq!(joined, count, "all in time");
    });
}

/// Asks for positions until `meanwhile` is over; how long answers took.
fn asked_during(address: SocketAddr, count: u64, meanwhile: impl FnOnce()) -> String {
    let over = Arc::new(AtomicBool::new(false));
    let asking = std::thread::spawn({
        let over = Arc::clone(&over);
        move || block_on(ask(address, count, over))
    });
    meanwhile();
    over.store(true, Ordering::Relaxed);
    let mut took_ms = asking.join().unwrap();
    took_ms.sort_by(f64::total_cmp);
    let at = |part: f64| took_ms[(took_ms.len() as f64 * part) as usize];
    format!("p50 {:.1} ms, p99 {:.1} ms of {}", at(0.5), at(0.99), took_ms.len())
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

/// The most resident memory that a process ever had.
fn peak_mb(process: &Process) -> f64 {
    let status = std::fs::read_to_string(format!("/proc/{}/status", process.0.id())).unwrap();
    let line = status.lines().find(|line| line.starts_with("VmHWM")).unwrap();
    line.split_whitespace().nth(1).unwrap().parse::<f64>().unwrap() / 1_024.0
}
