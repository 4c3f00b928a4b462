//! Measures the lobby, the draw and the following minute with 1, 2 and 4 `command` instances. Every visitor
//! keeps the page open.
//!
//! Instances that share cores cannot finish sooner, so the measure of scaling is the owner's CPU time.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;
use usher_rehearsal::load::{Load, LoadResult, RequestKind};

use super::deployment::Deployment;
use super::figures::{p99_ms, timings_of_kind};
use super::sale::{Sale, send_load, warm_up};
use super::{MeasuredBinary, Measurements, duration_from_env, size_from_env};
use crate::shared::in_round_order;
use crate::shared::servers::ResourceUsage;

const INSTANCE_COUNTS: [usize; 3] = [1, 2, 4];
/// Time between the last arrival and the draw.
const DRAW_DELAY: Duration = Duration::from_secs(1);
/// The requests that `query` serves. All others go to `command`.
const QUERIES: [RequestKind; 5] =
    [RequestKind::Status, RequestKind::Place, RequestKind::Draw, RequestKind::Proof, RequestKind::SeatMap];
const HOLD_LATENCY_LABEL: &str = "p99 of holds in the minute after the draw";

pub(crate) fn run() {
    let subjects = MeasuredBinary::for_scenario("scale-out");
    let mut figures = Measurements::default();
    let mut slowest_holds_ms = vec![0f64; subjects.len()];
    for (round, instances) in (0..).zip(INSTANCE_COUNTS) {
        for (subject, slowest_ms) in in_round_order(round, subjects.iter().zip(&mut slowest_holds_ms)) {
            let deployment = Deployment::start(subject, instances);
            warm_up(&deployment);
            *slowest_ms = slowest_ms.max(run_scenario(&deployment, &mut figures));
            deployment.stop_and_audit();
        }
    }
    for (subject, slowest_ms) in subjects.iter().zip(slowest_holds_ms) {
        let [one, four] = [1, 4].map(|instances| figures.median(subject, &cpu_label("the owner", instances)));
        let label = "Owner's CPU per visitor with 4 instances / with 1";
        figures.add(subject, label, four / one, "");
        let label = format!("{HOLD_LATENCY_LABEL}, the worst of 1, 2 and 4 instances");
        figures.add(subject, &label, slowest_ms, "ms");
    }
    figures.record();
}

fn cpu_label(role: &str, instances: usize) -> String {
    format!("CPU per visitor with {instances} `command`: {role}")
}

/// Runs the scenario once, and returns the p99 latency of holds in milliseconds.
fn run_scenario(deployment: &Deployment, figures: &mut Measurements) -> f64 {
    let visitors = size_from_env("USHER_BENCH_VISITORS", 25_000);
    let arrive_over =
        Duration::from_secs(visitors.into()) / size_from_env("USHER_BENCH_ARRIVALS_PER_SECOND", 2_000);
    // The default seat window capacity of 200 would produce too few holds for a 99th percentile.
    let policy = json!({"capacity": 2_000, "admissions_per_minute": 2_000});
    let sale = Sale::schedule(deployment, arrive_over + DRAW_DELAY, policy);
    let linger = DRAW_DELAY + duration_from_env("USHER_BENCH_AFTER_DRAW_SECONDS", 60);
    let load = Load { arrive_over, open_pages: visitors, linger, ..sale.join_load(deployment, visitors) };
    let owner = sale.owner(deployment);
    let instances = deployment.commands.len();

    let cpu_s = || {
        let commands: Vec<f64> =
            deployment.commands.iter().map(|command| command.process.cpu_time_s()).collect();
        let others = (commands.iter().sum::<f64>() - commands[owner]) / (instances - 1).max(1) as f64;
        [
            commands[owner],
            others,
            deployment.projector.process.cpu_time_s(),
            deployment.query.process.cpu_time_s(),
        ]
    };
    let before = cpu_s();
    let observed = send_load(&load);
    sale.wait_for_views(deployment);
    let after = cpu_s();
    if instances == 1 {
        let [command_s, _, _, query_s] = std::array::from_fn(|role| after[role] - before[role]);
        let queries = observed.timings.iter().filter(|timing| QUERIES.contains(&timing.kind)).count();
        let commands = observed.timings.len() - queries;
        for (role, cpu_s, requests) in [("command", command_s, commands), ("query", query_s, queries)] {
            let label = format!("CPU of a single `{role}` per request");
            figures.add(&deployment.measured_binary, &label, cpu_s * 1e6 / requests as f64, "µs");
        }
    }
    let roles = ["the owner", "each other `command`", "`projector`", "`query`"];
    for (role, (after, before)) in roles.into_iter().zip(after.into_iter().zip(before)) {
        if role != roles[1] || instances > 1 {
            let per_visitor_us = (after - before) * 1e6 / f64::from(visitors);
            figures.add(&deployment.measured_binary, &cpu_label(role, instances), per_visitor_us, "µs");
        }
    }
    assert_eq!(sale.owner(deployment), owner, "the owner changed during the measurement");
    sale.assert_nothing_lost(deployment, &[&observed]);
    print_request_mix(&observed, visitors);
    let holds_ms =
        p99_ms(timings_of_kind(&observed, RequestKind::Hold).filter(|hold| hold.due >= sale.opens_at));
    println!("  {HOLD_LATENCY_LABEL}: {holds_ms:.1} ms");
    holds_ms
}

fn print_request_mix(observed: &LoadResult, visitors: u32) {
    let mut counts = BTreeMap::new();
    for timing in &observed.timings {
        *counts.entry((timing.kind, timing.status)).or_insert(0u32) += 1;
    }
    for ((kind, status), count) in counts {
        let status = status.map_or("unanswered".to_owned(), |status| status.to_string());
        println!("  {kind:?}, {status}: {count}, {:.2} per visitor", f64::from(count) / f64::from(visitors));
    }
}
