//! Measures what a join costs at a rate well below the capacity, with two `command` instances.

use std::path::Path;
use std::thread;

use serde_json::json;
use usher_rehearsal::load::{Load, RequestKind};
use usher_testing::stack_env;

use super::deployment::Deployment;
use super::figures::{join_time_range, p99_ms, timings_of_kind};
use super::sale::{DISTANT_OPENING_DELAY, Sale, send_load};
use super::{MeasuredBinary, Measurements, duration_from_env, probes};
use crate::shared::servers::{ResourceUsage, cpu_time_s};
use crate::shared::{in_round_order, median, percentile, round_count};

const JOINS_PER_SECOND: u32 = 1_800;
/// A new broker's JIT compiler uses more CPU time than its request threads for about this many rounds.
const WARM_UP_ROUNDS: u32 = 5;
const CPU_LABEL: &str = "CPU time of roles, Kafka and Redis per join at 1,800 a second";

pub(crate) fn run() {
    let subjects = MeasuredBinary::for_scenario("ordinary");
    let deployments: Vec<Deployment> = subjects.iter().map(|subject| Deployment::start(subject, 2)).collect();
    println!("  warming up");
    for _ in 0..WARM_UP_ROUNDS {
        deployments.iter().for_each(|deployment| run_round(deployment, &mut Measurements::default()));
    }
    let mut figures = Measurements::default();
    for round in 0..round_count() {
        in_round_order(round, &deployments).for_each(|deployment| run_round(deployment, &mut figures));
    }
    deployments.into_iter().for_each(Deployment::stop_and_audit);
    figures.record();
}

/// The CPU time so far of the `command` instances, the other roles, Kafka and Redis.
fn cpu_times_s(deployment: &Deployment) -> [f64; 4] {
    let [kafka, redis] = ["kafka-1", "redis"].map(|server| {
        let pid = std::fs::read_to_string(Path::new(&stack_env("USHER_STACK_DIR")).join(server).join("pid"))
            .unwrap();
        cpu_time_s(pid.split_whitespace().next().unwrap().parse().unwrap())
    });
    let commands = deployment.commands.iter().map(|command| command.process.cpu_time_s()).sum();
    [
        commands,
        deployment.projector.process.cpu_time_s() + deployment.query.process.cpu_time_s(),
        kafka,
        redis,
    ]
}

fn run_round(deployment: &Deployment, figures: &mut Measurements) {
    let sale = Sale::schedule(deployment, DISTANT_OPENING_DELAY, json!({}));
    let arrive_over = duration_from_env("USHER_BENCH_SECONDS", 10);
    let joins = JOINS_PER_SECOND * u32::try_from(arrive_over.as_secs()).unwrap();
    let load = Load { arrive_over, ..sale.join_load(deployment, joins) };
    let heartbeat = probes::heartbeat_request(deployment, &sale);
    let before = cpu_times_s(deployment);
    let (observed, heartbeats) = thread::scope(|scope| {
        let joining = scope.spawn(|| send_load(&load));
        let probing =
            probes::sample(|| !joining.is_finished(), || probes::time(heartbeat.try_clone().unwrap()));
        let heartbeats = deployment.control_client.runtime.block_on(probing);
        (joining.join().unwrap(), heartbeats)
    });
    sale.wait_for_views(deployment);
    let after = cpu_times_s(deployment);
    let parts_us: [f64; 4] =
        std::array::from_fn(|part| (after[part] - before[part]) * 1e6 / f64::from(joins));
    println!("  `command`, the other roles, Kafka, Redis: {parts_us:.0?} µs");
    let subject = &deployment.measured_binary;
    let joins = || timings_of_kind(&observed, RequestKind::Join);
    figures.add(subject, CPU_LABEL, parts_us.iter().sum(), "µs");
    figures.add(
        subject,
        "Median of joins at 1,800 a second",
        median(joins().map(|join| join.took.as_secs_f64() * 1e3)),
        "ms",
    );
    figures.add(subject, "p99 of joins at 1,800 a second", p99_ms(joins()), "ms");
    let heartbeats_ms = probes::between(&heartbeats, join_time_range(&observed));
    figures.add(subject, "p99 of heartbeats at 1,800 joins a second", percentile(heartbeats_ms, 0.99), "ms");
    sale.assert_nothing_lost(deployment, &[&observed]);
}
