//! Measures whole visitors against `serve` behind nginx with TLS, from the first byte through the draw to bookings.
//! `benches/README.md` describes the method.

mod crowd;
mod site;

use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

use serde_json::json;
use usher_events::time::Timestamp;

use self::crowd::{Crowd, CrowdFigures};
use self::site::{Site, Usage, WARM_UP_VISITORS};
use crate::shared::measurements::{MeasuredBinary, Measurements};
use crate::shared::servers::{child_role, send_operator_request, ticket_count, wait_until_status};
use crate::shared::{in_round_order, number_from_env, round_count};

/// The measured part of the wait begins with the last join, and the draw follows after `DRAW_DELAY`.
const WAITING_TIME: Duration = Duration::from_secs(60);
const DRAW_DELAY: Duration = Duration::from_secs(5);
/// Keeps the pages open until their memory has been measured.
const LINGER_MARGIN: Duration = Duration::from_secs(3);
const ARRIVAL_TIMEOUT: Duration = Duration::from_secs(600);

pub(crate) fn run() {
    if let Some((_, address)) = child_role() {
        return crowd::run_as_child(address);
    }
    let sizes =
        std::env::var("USHER_BENCH_VISITORS").map_or(vec![1_500, 15_000], |size| vec![size.parse().unwrap()]);
    let subjects = MeasuredBinary::for_scenario("visitors");
    let mut figures = Measurements::default();
    for visitors in sizes {
        for round in 0..round_count() {
            measure_capacity(&subjects[0], visitors, &mut figures);
            in_round_order(round, &subjects)
                .for_each(|subject| measure_sale(subject, visitors, &mut figures));
        }
    }
    figures.record();
}

fn measure_capacity(subject: &MeasuredBinary, visitors: u32, figures: &mut Measurements) {
    let site = Site::start(subject);
    let crowd = Crowd { visitors, arrive_over: Duration::ZERO, linger: Duration::ZERO }.send(&site.nginx);
    assert_eq!(crowd.failed_requests, 0.0, "{}", site.nginx.error_log());
    let label = format!("{visitors} visitors: arrivals a second, all due at once");
    figures.add(subject, &label, f64::from(visitors) / crowd.arrival_time_s, "/s");
}

fn measure_sale(subject: &MeasuredBinary, visitors: u32, figures: &mut Measurements) {
    let site = Site::start(subject);
    let rate = number_from_env("USHER_BENCH_ARRIVALS_PER_SECOND", 200) as f64;
    let arrive_over = Duration::from_secs_f64(f64::from(visitors) / rate);
    let crowd = Crowd { visitors, arrive_over, linger: WAITING_TIME + LINGER_MARGIN };
    let idle = site.usage();
    let (arrived, waited, crowd) =
        thread::scope(|scope| follow_sale(&site, visitors, scope.spawn(|| crowd.send(&site.nginx))));
    assert!(subject.is_baseline || crowd.failed_requests == 0.0, "{}", site.nginx.error_log());
    site.stop_and_audit(subject);

    let mut add = |what: &str, value: f64, unit| {
        figures.add(subject, &format!("{visitors} visitors: {what}"), value, unit)
    };
    let per_visitor = |total: f64| total / f64::from(visitors);
    add("bytes of a first visit", crowd.page_bytes / 1e3, "kB");
    for (per, from, to) in
        [("per arrival", &idle, &arrived), ("per waiting visitor and minute", &arrived, &waited)]
    {
        let usher_ms = per_visitor(to.usher.cpu_s - from.usher.cpu_s) * 1e3;
        let nginx_ms = per_visitor(to.nginx.cpu_s - from.nginx.cpu_s) * 1e3;
        add(&format!("CPU time {per}"), usher_ms + nginx_ms, "ms");
        add(&format!("CPU time {per}, usher"), usher_ms, "ms");
        add(&format!("CPU time {per}, nginx"), nginx_ms, "ms");
    }
    add(
        "bytes per waiting visitor and minute",
        per_visitor(waited.sent_bytes - arrived.sent_bytes) / 1e3,
        "kB",
    );
    for (per, to) in [("per arrival", &arrived), ("per waiting visitor", &waited)] {
        add(&format!("memory {per}, usher"), per_visitor(to.usher.memory_kb - idle.usher.memory_kb), "kB");
        add(&format!("memory {per}, nginx"), per_visitor(to.nginx.memory_kb - idle.nginx.memory_kb), "kB");
    }
    add("pages with an event stream", crowd.peak_streams, "");
    add("p99 of heartbeats", crowd.heartbeat_p99_ms, "ms");
    add("bookings", crowd.bookings, "");
    add("failed requests", crowd.failed_requests, "");
}

/// Holds the draw once everybody has joined. Returns the usage then and after the wait, and the crowd's figures.
fn follow_sale(
    site: &Site,
    visitors: u32,
    crowd: ScopedJoinHandle<'_, CrowdFigures>,
) -> (Usage, Usage, CrowdFigures) {
    wait_until_status(site.usher_address, ARRIVAL_TIMEOUT, |status| {
        assert!(!crowd.is_finished(), "the crowd ended before everybody had joined");
        ticket_count(status) == u64::from(WARM_UP_VISITORS + visitors)
    });
    let arrived_at = Instant::now();
    let arrived = site.usage();
    let times = json!({"opens_at": (Timestamp::now() + DRAW_DELAY).to_string()});
    send_operator_request(site.usher_address, reqwest::Method::PATCH, "", &times);
    thread::sleep(WAITING_TIME.saturating_sub(arrived_at.elapsed()));
    (arrived, site.usage(), crowd.join().unwrap())
}
