//! Runs whole visitors in a child process, whose environment makes them trust nginx's certificate.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_rehearsal::load::{Load, RequestKind};
use usher_testing::Nginx;

use super::site::SHOWING;
use crate::shared::percentile;
use crate::shared::servers::{block_on, run_child};

const CROWD_VARIABLE: &str = "USHER_BENCH_CROWD";
const MAX_LOADING_PAGES: usize = 256;

#[derive(Serialize, Deserialize)]
pub(super) struct Crowd {
    pub(super) visitors: u32,
    pub(super) arrive_over: Duration,
    pub(super) linger: Duration,
}

pub(super) struct CrowdFigures {
    /// From the first byte to the last join's response.
    pub(super) arrival_time_s: f64,
    pub(super) page_bytes: f64,
    pub(super) failed_requests: f64,
    pub(super) peak_streams: f64,
    pub(super) heartbeat_p99_ms: f64,
    pub(super) bookings: f64,
}

impl Crowd {
    pub(super) fn send(&self, nginx: &Nginx) -> CrowdFigures {
        let environment = [
            (CROWD_VARIABLE, serde_json::to_string(self).unwrap()),
            ("SSL_CERT_FILE", nginx.certificate().display().to_string()),
        ];
        let [arrival_time_s, page_bytes, failed_requests, peak_streams, heartbeat_p99_ms, bookings] =
            run_child("crowd", nginx.address().parse().unwrap(), &environment).try_into().unwrap();
        CrowdFigures { arrival_time_s, page_bytes, failed_requests, peak_streams, heartbeat_p99_ms, bookings }
    }
}

/// Sends the crowd, and prints the fields of [`CrowdFigures`] in order.
pub(super) fn run_as_child(address: SocketAddr) {
    let Crowd { visitors, arrive_over, linger } =
        serde_json::from_str(&std::env::var(CROWD_VARIABLE).unwrap()).unwrap();
    let url = format!("https://{address}");
    let load = Load {
        opening: OpeningId::new("premiere-2026").unwrap(),
        showings: vec![SHOWING.to_owned()],
        commands: vec![url.clone()],
        query: url,
        connections: MAX_LOADING_PAGES,
        visitors,
        arrive_over,
        open_pages: visitors,
        choose_within: Duration::from_secs(4),
        linger,
    };
    let started_at = Instant::now();
    let result = block_on(load.run_whole_visitors()).unwrap();
    let timings = |kind| result.requests.timings.iter().filter(move |timing| timing.kind == kind);
    let joined = timings(RequestKind::Join).filter(|join| matches!(join.status, Some(200 | 201)));
    assert_eq!(joined.count(), visitors as usize, "every visitor must join");
    let last_join_at = timings(RequestKind::Join).map(|join| join.due + join.took).max().unwrap();
    let heartbeats_ms = timings(RequestKind::Presence).map(|heartbeat| heartbeat.took.as_secs_f64() * 1e3);
    println!(
        "{} {} {} {} {} {}",
        (last_join_at - started_at).as_secs_f64(),
        result.mean_page_bytes,
        result.failed_requests,
        result.peak_streams,
        percentile(heartbeats_ms.collect(), 0.99),
        result.requests.bookings().count(),
    );
}
