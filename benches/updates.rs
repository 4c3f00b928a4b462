//! How soon all subscribers to `serve` see a hold.
//!
//! `benches/run updates`. Size: `USHER_BENCH_LISTENERS`.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use usher_testing::Visitor;
use uuid::Uuid;

use crate::shared::exchange::{Connection, seat};
use crate::shared::servers::{hall, started};
use crate::shared::{Limit, from_environment, percentile, tell};

const SEATS: usize = 1_000;
/// How many holds there are, and how far apart.
const HOLDS: usize = 40;
const APART: Duration = Duration::from_millis(500);
/// How long all of them may take to be seen.
const PATIENCE: Duration = Duration::from_secs(30);

fn listeners() -> usize {
    usize::try_from(from_environment("USHER_BENCH_LISTENERS", 5_000)).unwrap()
}

/// Listens, says when it has begun to, and then which seat it saw held when.
async fn listen(address: SocketAddr, begun: Arc<AtomicUsize>, seen: mpsc::UnboundedSender<(usize, Instant)>) {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let ask = "GET /v1/openings/premiere-2026/updates?showing=evening HTTP/1.1\r\nhost: usher\r\n\r\n";
    stream.write_all(ask.as_bytes()).await.unwrap();
    let (mut text, mut next, mut listening) = (Vec::new(), 0, false);
    while next < HOLDS {
        if stream.read_buf(&mut text).await.unwrap() == 0 {
            panic!("the server gave a listener up");
        }
        let now = Instant::now();
        if !listening && text.windows(12).any(|window| window == b"event: seats") {
            listening = true;
            begun.fetch_add(1, Ordering::Relaxed);
        }
        while next < HOLDS && find(&text, seat(next).as_bytes()) {
            seen.send((next, now)).unwrap();
            next += 1;
        }
        // What may still be cut in two is in the newest bytes.
        let keep = text.len().saturating_sub(64);
        text.drain(..keep);
    }
}

fn find(text: &[u8], wanted: &[u8]) -> bool {
    text.windows(wanted.len()).any(|window| window == wanted)
}

/// The times from a hold's request until a listener saw it, in milliseconds.
async fn load(address: SocketAddr) -> Vec<f64> {
    let (count, begun) = (listeners(), Arc::new(AtomicUsize::new(0)));
    let (send, mut seen) = mpsc::unbounded_channel();
    for i in 0..count {
        tokio::spawn(listen(address, Arc::clone(&begun), send.clone()));
        // As many as wait to be accepted.
        while i - begun.load(Ordering::Relaxed).min(i) > 100 {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    }
    while begun.load(Ordering::Relaxed) < count {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    let (mut connection, visitor) = (Connection::new(address).await, Visitor::new());
    connection.join(&visitor).await;
    connection.enter(&visitor).await;
    let mut asked = Vec::new();
    for i in 0..HOLDS {
        tokio::time::sleep(APART).await;
        let body = format!(r#"{{"showing":"evening","seats":["{}"]}}"#, seat(i));
        asked.push(Instant::now());
        let hold = format!("/holds/{}", Uuid::new_v4());
        assert_eq!(connection.ask("PUT", &hold, &visitor.secret, &body).await, 201);
    }
    let mut took = Vec::new();
    while took.len() < count * HOLDS {
        let (i, at) = tokio::time::timeout(PATIENCE, seen.recv()).await.expect("all see all").unwrap();
        took.push(at.duration_since(asked[i]).as_secs_f64() * 1e3);
    }
    took
}

pub(crate) fn run() {
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let opening = json!({
        "title": "The premiere", "opens_at": "2020-01-01T10:00:00Z", "closes_at": "2099-01-02T10:00:00Z",
        "policy": {"capacity": 1, "max_seats": HOLDS},
        "plans": {"hall": hall(SEATS)},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": "2099-01-01T20:00:00Z", "plan": "hall"}],
    });
    let (_usher, address) = started(directory.path(), &opening, &[]);
    let took_ms = tokio::runtime::Runtime::new().unwrap().block_on(load(address));
    let what = format!("p99 until {} subscribers see a hold", listeners());
    tell(&what, percentile(took_ms, 0.99), "ms", Limit::AtMost(250.0));
}
