//! Measures failover: of two `command` instances, the partition's owner is killed while visitors join and
//! buy.
//!
//! The draw is held after 40% of the arrivals, and the owner is killed after half. `.ci/trials` runs this
//! with a million visitors on three brokers.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::json;
use usher_rehearsal::load::{Load, RequestKind};

use super::deployment::Deployment;
use super::figures::{longest_pause_of_joins, p99_ms, timings_of_kind};
use super::sale::{Sale, send_load};
use super::{MeasuredBinary, Measurements, size_from_env};
use crate::shared::{in_round_order, round_count};

/// Maximum number of visitors who keep the queue page open. A million pages would need more than the two
/// cores of the CI machine.
const MAX_OPEN_PAGES: u32 = 10_000;
/// Time for the last admitted visitors to buy.
const FINAL_PURCHASE_TIME: Duration = Duration::from_secs(3);

pub(crate) fn run() {
    let start = |subject| Deployment::start(subject, 2);
    let subjects = MeasuredBinary::for_scenario("failover");
    let mut deployments: Vec<Deployment> = subjects.iter().map(start).collect();
    let mut figures = Measurements::default();
    for round in 0..round_count() {
        in_round_order(round, &mut deployments).for_each(|deployment| run_round(deployment, &mut figures));
    }
    deployments.into_iter().for_each(Deployment::stop_and_audit);
    figures.record();
}

fn run_round(deployment: &mut Deployment, figures: &mut Measurements) {
    deployment.scale_to(2);
    let visitors = size_from_env("USHER_BENCH_VISITORS", 5_000);
    let arrive_over =
        Duration::from_secs(visitors.into()) / size_from_env("USHER_BENCH_ARRIVALS_PER_SECOND", 500);
    let sale = Sale::schedule(deployment, arrive_over * 2 / 5, json!({"capacity": visitors / 10}));
    let open_pages = (visitors / 10).min(MAX_OPEN_PAGES);
    let load =
        Load { arrive_over, open_pages, linger: FINAL_PURCHASE_TIME, ..sale.join_load(deployment, visitors) };
    let (observed, killed) = thread::scope(|scope| {
        let joining = scope.spawn(|| send_load(&load));
        thread::sleep(arrive_over / 2);
        let owner = sale.owner(deployment);
        let killed = Instant::now();
        drop(deployment.commands.remove(owner));
        (joining.join().unwrap(), killed)
    });

    let pause = longest_pause_of_joins(&observed, killed);
    let subject = &deployment.measured_binary;
    let label = "Longest pause of joins when the owner is killed";
    figures.add(subject, label, pause.as_secs_f64(), "s");
    let label = format!("p99 of {visitors} joins across the failover");
    figures.add(subject, &label, p99_ms(timings_of_kind(&observed, RequestKind::Join)), "ms");
    println!("  bookings: {}", observed.bookings().count());
    sale.assert_nothing_lost(deployment, &[&observed]);
}
