//! Compares a sale with the small Postgres pools that `infra/` sets to the same sale with the default pools.

use std::time::Duration;

use serde_json::json;
use usher_rehearsal::load::{Load, RequestKind};

use super::deployment::Deployment;
use super::figures::{p99_ms, timings_of_kind};
use super::namespace::Namespace;
use super::sale::{Sale, send_load};
use super::{MeasuredBinary, Measurements, duration_from_env, size_from_env};
use crate::shared::{in_round_order, round_count, servers};

const BUYERS_PER_SECOND: u32 = 100;
/// Lets the last visitors choose their seats and book.
const LINGER: Duration = Duration::from_secs(10);

pub(crate) fn run() {
    let command_pool = size_from_env("USHER_BENCH_COMMAND_POOL", 4);
    let query_pool = size_from_env("USHER_BENCH_QUERY_POOL", 5);
    let small = start(false, &[("command", command_pool), ("query", query_pool)]);
    let deployments = [small, start(true, &[])];
    let label = format!("pools of {command_pool} and {query_pool} / default pools");
    println!("  warming up");
    deployments.iter().for_each(|deployment| run_round(deployment, &label, &mut Measurements::default()));
    let mut figures = Measurements::default();
    for round in 0..round_count() {
        in_round_order(round, &deployments)
            .for_each(|deployment| run_round(deployment, &label, &mut figures));
    }
    deployments.into_iter().for_each(Deployment::stop_and_audit);
    figures.record();
}

fn start(is_baseline: bool, pool_sizes: &[(&'static str, u32)]) -> Deployment {
    let subject = MeasuredBinary { path: servers::binary(), is_baseline };
    let mut namespace = Namespace::new(&subject.path, size_from_env("USHER_BENCH_PARTITIONS", 16));
    namespace.pool_sizes.extend(pool_sizes.iter().copied());
    Deployment::start_in(namespace, &subject, 1)
}

fn run_round(deployment: &Deployment, label: &str, figures: &mut Measurements) {
    let policy = json!({"capacity": 2_000, "admissions_per_minute": 2 * 60 * BUYERS_PER_SECOND});
    let sale = Sale::schedule(deployment, Duration::ZERO, policy);
    let arrive_over = duration_from_env("USHER_BENCH_SECONDS", 10);
    let buyers = BUYERS_PER_SECOND * u32::try_from(arrive_over.as_secs()).unwrap();
    let load = Load { arrive_over, open_pages: buyers, linger: LINGER, ..sale.join_load(deployment, buyers) };
    let observed = send_load(&load);
    sale.assert_nothing_lost(deployment, &[&observed]);

    let subject = &deployment.measured_binary;
    for (kind, name) in [(RequestKind::SeatMap, "seat maps"), (RequestKind::Hold, "holds")] {
        figures.add(
            subject,
            &format!("p99 of {name}, {label}"),
            p99_ms(timings_of_kind(&observed, kind)),
            "ms",
        );
    }
    figures.add(subject, &format!("Bookings, {label}"), observed.bookings().count() as f64, "");
}
