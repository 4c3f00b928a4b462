//! Measures how many joins per second one `command` instance accepts, and its latencies below and above that
//! capacity.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::json;
use usher_rehearsal::load::{Load, RequestKind};

use super::deployment::Deployment;
use super::figures::{join_time_range, p99_ms, timings_of_kind};
use super::sale::{DISTANT_OPENING_DELAY, Sale, send_load, stampede_size, warm_up};
use super::{MeasuredBinary, Measurements, duration_from_env, probes, size_from_env};
use crate::shared::{in_round_order, percentile, round_count};

const CAPACITY_LABEL: &str = "Joins a second, all due at once (capacity)";
const HOLD_LABEL: &str = "p99 of holds with 4,096 connections joining";
const HEALTH_LABEL: &str = "p99 of `/health/live` under overload";
/// Time for the buyers to join and enter before the overload starts.
const BUYER_HEAD_START: Duration = Duration::from_secs(3);

pub(crate) fn run() {
    let start = |subject| Deployment::start(subject, 1);
    let subjects = MeasuredBinary::for_scenario("stampede");
    let deployments: Vec<Deployment> = subjects.iter().map(start).collect();
    deployments.iter().for_each(warm_up);
    let mut figures = Measurements::default();
    for round in 0..round_count() {
        in_round_order(round, &deployments).for_each(|deployment| measure_capacity(deployment, &mut figures));
    }
    // Both binaries get the same load, because latency rises steeply with the rate.
    let capacities = subjects.iter().map(|subject| figures.median(subject, CAPACITY_LABEL));
    let capacity = capacities.fold(f64::INFINITY, f64::min);
    for measure in [measure_below_capacity, measure_above_capacity] {
        for round in 0..round_count() {
            in_round_order(round, &deployments)
                .for_each(|deployment| measure(deployment, capacity, &mut figures));
        }
    }
    deployments.into_iter().for_each(Deployment::stop_and_audit);
    figures.record();
}

fn measure_capacity(deployment: &Deployment, figures: &mut Measurements) {
    let sale = Sale::schedule(deployment, DISTANT_OPENING_DELAY, json!({}));
    let joins = stampede_size();
    let observed = send_load(&sale.join_load(deployment, joins));
    sale.wait_for_views(deployment);
    let caught_up = Instant::now();
    let (first, last) = join_time_range(&observed);
    let subject = &deployment.measured_binary;
    let rate = f64::from(joins) / (last - first).as_secs_f64();
    figures.add(subject, CAPACITY_LABEL, rate, "/s");
    let label = format!("Time for history and analytics to catch up after {joins} joins");
    figures.add(subject, &label, (caught_up - last).as_secs_f64(), "s");
    sale.assert_nothing_lost(deployment, &[&observed]);
}

/// Returns a load whose joins arrive at an even rate.
fn paced_load(deployment: &Deployment, sale: &Sale, joins_per_second: f64, duration: Duration) -> Load {
    let visitors = joins_per_second * duration.as_secs_f64();
    // Use enough connections that excess requests queue in usher, and not only in the load generator.
    let connections = size_from_env("USHER_BENCH_CONNECTIONS", 4_096) as usize;
    Load { arrive_over: duration, connections, ..sale.join_load(deployment, visitors as u32) }
}

fn measure_below_capacity(deployment: &Deployment, capacity: f64, figures: &mut Measurements) {
    let sale = Sale::schedule(deployment, DISTANT_OPENING_DELAY, json!({}));
    let duration = duration_from_env("USHER_BENCH_SECONDS", 10);
    let load = paced_load(deployment, &sale, 0.7 * capacity, duration);
    let (observed, lags) = thread::scope(|scope| {
        let joining = scope.spawn(|| send_load(&load));
        let probing = probes::sample(|| !joining.is_finished(), || probes::view_lag(deployment, &sale));
        let lags = deployment.control_client.runtime.block_on(probing);
        (joining.join().unwrap(), lags)
    });
    let lags_ms = probes::between(&lags, join_time_range(&observed));
    let subject = &deployment.measured_binary;
    let joins_ms = p99_ms(timings_of_kind(&observed, RequestKind::Join));
    figures.add(subject, "p99 of joins at 70% of capacity", joins_ms, "ms");
    let label = "p99 of the queue view's lag at 70% of capacity";
    figures.add(subject, label, percentile(lags_ms, 0.99), "ms");
    sale.assert_nothing_lost(deployment, &[&observed]);
}

fn measure_above_capacity(deployment: &Deployment, capacity: f64, figures: &mut Measurements) {
    // Joins arrive at twice the capacity, so usher stays saturated for about twice the arrival time.
    let duration = duration_from_env("USHER_BENCH_SECONDS", 10);
    let buyers = size_from_env("USHER_BENCH_BUYERS", 800);
    let sale = Sale::schedule(deployment, Duration::ZERO, json!({"capacity": buyers}));
    let joins = paced_load(deployment, &sale, 2.0 * capacity, duration / 2);
    let buying = Load {
        arrive_over: BUYER_HEAD_START / 3,
        open_pages: buyers,
        choose_within: duration + BUYER_HEAD_START,
        linger: 2 * duration + 3 * BUYER_HEAD_START,
        ..sale.join_load(deployment, buyers)
    };
    // The buyers have their own thread and connections, so that their holds do not queue behind joins in the
    // load generator.
    let (joined, bought, (health_checks, heartbeats)) = thread::scope(|scope| {
        let buying = scope.spawn(|| send_load(&buying));
        thread::sleep(BUYER_HEAD_START);
        let heartbeat = probes::heartbeat_request(deployment, &sale);
        let joining = scope.spawn(|| send_load(&joins));
        let samples = deployment.control_client.runtime.block_on(futures::future::join(
            probes::sample(|| !joining.is_finished(), probes::health_check(deployment)),
            probes::sample(|| !joining.is_finished(), || probes::time(heartbeat.try_clone().unwrap())),
        ));
        (joining.join().unwrap(), buying.join().unwrap(), samples)
    });
    let subject = &deployment.measured_binary;
    let period @ (first, last) = join_time_range(&joined);
    let holds = timings_of_kind(&bought, RequestKind::Hold).filter(|hold| (first..last).contains(&hold.due));
    figures.add(subject, HOLD_LABEL, p99_ms(holds), "ms");
    for (label, samples) in [(HEALTH_LABEL, health_checks), ("p99 of heartbeats under overload", heartbeats)]
    {
        figures.add(subject, label, percentile(probes::between(&samples, period), 0.99), "ms");
    }
    figures.add(
        subject,
        "Joins a second under overload",
        f64::from(joins.visitors) / (last - first).as_secs_f64(),
        "/s",
    );
    sale.assert_nothing_lost(deployment, &[&joined, &bought]);
}
