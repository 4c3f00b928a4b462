//! Measures the wait from `opens_at` to the first visible admission: for a large lobby, and for a smaller one while
//! `command` has a single core that is quiet or saturated.
//!
//! The whole lobby joins in a stampede. The draw follows at once, while history and analytics are still behind, as in an
//! onsale.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

use rustix::thread::{CpuSet, sched_getaffinity};
use serde_json::json;
use usher_events::time::Timestamp;
use usher_testing::OPERATOR_KEY;
use uuid::Uuid;

use super::deployment::{DEFAULT_WAIT, Deployment};
use super::namespace::{Namespace, spawn_role};
use super::sale::{DISTANT_OPENING_DELAY, Sale, send_load};
use super::{MeasuredBinary, Measurements, probes, size_from_env};
use crate::shared::{in_round_order, percentile, round_count};

/// Time for the rescheduling to take effect everywhere.
const OPENING_DELAY: Duration = Duration::from_secs(1);
const SATURATING_CONNECTIONS: usize = 4;
const BUSY_RATIO_LABEL: &str = "First admission on a saturated core / on a quiet one";

/// The processor that `command` has during the draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Cores {
    All,
    OneQuiet,
    OneSaturated,
}

pub(crate) fn run() {
    let subjects = MeasuredBinary::for_scenario("draw");
    let mut figures = Measurements::default();
    let visitors = size_from_env("USHER_BENCH_VISITORS", 1_000_000);
    let cases = [
        (
            Cores::All,
            visitors,
            format!("From `opens_at` to the first visible admission, straight after {visitors} joins"),
        ),
        (
            Cores::OneQuiet,
            visitors / 10,
            format!("First admission after {} joins, with `command` on one quiet core", visitors / 10),
        ),
        (
            Cores::OneSaturated,
            visitors / 10,
            format!("First admission after {} joins, with `command` on one saturated core", visitors / 10),
        ),
    ];
    for round in 0..round_count() {
        for (cores, visitors, label) in &cases {
            for subject in in_round_order(round, &subjects) {
                let (waited, heartbeats_ms) = time_draw(subject, *visitors, *cores);
                figures.add(subject, label, waited.as_secs_f64(), "s");
                if *cores == Cores::All {
                    figures.add(
                        subject,
                        "p99 of heartbeats during the draw",
                        percentile(heartbeats_ms, 0.99),
                        "ms",
                    );
                }
            }
        }
    }
    let [_, quiet, busy] = cases.map(|(_, _, label)| label);
    let ratio = figures.median(&subjects[0], &busy) / figures.median(&subjects[0], &quiet);
    figures.add(&subjects[0], BUSY_RATIO_LABEL, ratio, "×");
    figures.record();
}

/// Returns the wait for the first admission, and the milliseconds that heartbeats took meanwhile.
fn time_draw(subject: &MeasuredBinary, visitors: u32, cores: Cores) -> (Duration, Vec<f64>) {
    let namespace = Namespace::new(&subject.path, 1);
    let deployment = start_roles(namespace, subject, cores);
    let control = &deployment.control_client;
    let mut sale = Sale::schedule(&deployment, DISTANT_OPENING_DELAY, json!({"away_after_s": 86_400}));
    let heartbeat = probes::heartbeat_request(&deployment, &sale);
    send_load(&sale.join_load(&deployment, visitors));
    let lags = control.send(sale.query_request(&deployment, "/views").bearer_auth(OPERATOR_KEY));
    println!("  history has {} of {visitors} joins", lags["views"]["history"]["position"]);

    let url = format!("{}/v1/openings/{}", deployment.commands[0].url(), sale.opening_id);
    let reschedule = control
        .client
        .patch(url)
        .bearer_auth(OPERATOR_KEY)
        .header("idempotency-key", Uuid::new_v4().to_string());
    sale.opens_at = Instant::now() + OPENING_DELAY;
    control.send(reschedule.json(&json!({"opens_at": (Timestamp::now() + OPENING_DELAY).to_string()})));
    let connection_count = if cores == Cores::OneSaturated { SATURATING_CONNECTIONS } else { 0 };
    let connections: Vec<_> =
        (0..connection_count).map(|_| TcpStream::connect(deployment.commands[0].address).unwrap()).collect();
    let (admitted_at, heartbeats) = thread::scope(|scope| {
        connections.iter().for_each(|connection| saturate(scope, connection));
        let waiting = scope.spawn(|| {
            let serving_number =
                || control.send(sale.query_request(&deployment, ""))["serving_number"].as_u64();
            DEFAULT_WAIT.until_blocking("the first admission", || serving_number() > Some(0));
            let admitted_at = Instant::now();
            connections.iter().for_each(|connection| connection.shutdown(Shutdown::Both).unwrap());
            admitted_at
        });
        let probing =
            probes::sample(|| !waiting.is_finished(), || probes::time(heartbeat.try_clone().unwrap()));
        let heartbeats = control.runtime.block_on(probing);
        (waiting.join().unwrap(), heartbeats)
    });
    let url = format!("{}/v1/openings/{}", deployment.query.url(), sale.opening_id);
    deployment.namespace.run_subcommand(&subject.path, &["verify-draw", &url]);
    deployment.stop_and_audit();
    (admitted_at - sale.opens_at, probes::between(&heartbeats, (sale.opens_at, admitted_at)))
}

fn start_roles(namespace: Namespace, subject: &MeasuredBinary, cores: Cores) -> Deployment {
    let allowed = sched_getaffinity(None).unwrap();
    let usable = (0..CpuSet::MAX_CPU).filter(|core| allowed.is_set(*core)).map(|core| core.to_string());
    let list = usable.take(if cores == Cores::All { usize::MAX } else { 1 }).collect::<Vec<_>>().join(",");
    let command =
        spawn_role(namespace.build_command("taskset", &["--cpu-list", &list, &subject.path, "command"]));
    Deployment::start_with(namespace, subject, vec![command])
}

/// Keeps the server busy with pipelined requests, until `connection` is shut down.
fn saturate<'scope>(scope: &'scope thread::Scope<'scope, '_>, mut connection: &'scope TcpStream) {
    let requests = "GET /health/live HTTP/1.1\r\nhost: usher\r\n\r\n".repeat(256);
    scope.spawn(move || while connection.write_all(requests.as_bytes()).is_ok() {});
    scope.spawn(move || {
        let mut responses = vec![0; 1 << 16];
        while connection.read(&mut responses).is_ok_and(|length| length > 0) {}
    });
}
