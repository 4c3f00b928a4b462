//! The lobby, the draw and the minute after it, with 1, 2 and 4 `command` instances. Every visitor keeps the page open.
//!
//! Instances that share cores cannot finish sooner, so the measure of scaling is the owner's CPU time.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;
use usher_rehearsal::load::{Kind, Load, Observed};

use super::deployment::Deployment;
use super::figures::{Figures, Target, of_kind, p99_ms};
use super::sale::{Sale, send, warm_up};
use super::{Subject, seconds, size};
use crate::shared::servers::ResourceUsage;

const INSTANCES: [usize; 3] = [1, 2, 4];
/// From the last arrival to the draw.
const LOBBY_MARGIN: Duration = Duration::from_secs(1);
const HOLDS: &str = "p99 of holds in the minute after the draw";

pub(crate) fn run() {
    let (subjects, mut figures) = (Subject::all("scale-out"), Figures::default());
    let mut slowest_holds_ms = vec![0f64; subjects.len()];
    for instances in INSTANCES {
        for (subject, slowest_ms) in subjects.iter().zip(&mut slowest_holds_ms) {
            let deployment = Deployment::start(subject, instances);
            warm_up(&deployment);
            *slowest_ms = slowest_ms.max(measure(&deployment, &mut figures));
            deployment.audit();
        }
    }
    for (subject, slowest_ms) in subjects.iter().zip(slowest_holds_ms) {
        let [one, four] = [1, 4].map(|instances| figures.median(subject, &cpu_of("the owner", instances)));
        let what = "Owner's CPU per visitor with 4 instances / with 1";
        figures.add(subject, what, four / one, "", Target::AtMost(0.5));
        let what = format!("{HOLDS}, the worst of 1, 2 and 4 instances");
        figures.add(subject, &what, slowest_ms, "ms", Target::AtMost(100.0));
    }
    figures.record();
}

fn cpu_of(role: &str, instances: usize) -> String {
    format!("CPU per visitor with {instances} `command`: {role}")
}

/// Returns the p99 of holds in milliseconds.
fn measure(deployment: &Deployment, figures: &mut Figures) -> f64 {
    let visitors = size("USHER_BENCH_VISITORS", 25_000);
    let arrive_over = Duration::from_secs(visitors.into()) / size("USHER_BENCH_ARRIVALS_PER_SECOND", 2_000);
    // The default window of 200 would produce too few holds for a 99th percentile.
    let policy = json!({"capacity": 2_000, "admissions_per_minute": 2_000});
    let sale = Sale::schedule(deployment, arrive_over + LOBBY_MARGIN, policy);
    let linger = LOBBY_MARGIN + seconds("USHER_BENCH_AFTER_DRAW_SECONDS", 60);
    let load = Load { arrive_over, open_pages: visitors, linger, ..sale.joins(deployment, visitors) };
    let (owner, instances) = (sale.owner(deployment), deployment.commands.len());

    let cpu_s = || {
        let commands: Vec<f64> = deployment.commands.iter().map(|command| command.process.cpu_s()).collect();
        let others = (commands.iter().sum::<f64>() - commands[owner]) / (instances - 1).max(1) as f64;
        [commands[owner], others, deployment.projector.process.cpu_s(), deployment.query.process.cpu_s()]
    };
    let before = cpu_s();
    let observed = send(&load);
    sale.catch_up(deployment);
    let roles = ["the owner", "each other `command`", "`projector`", "`query`"];
    for (role, (after, before)) in roles.into_iter().zip(cpu_s().into_iter().zip(before)) {
        if role != roles[1] || instances > 1 {
            let per_visitor_us = (after - before) * 1e6 / f64::from(visitors);
            figures.add(&deployment.subject, &cpu_of(role, instances), per_visitor_us, "µs", Target::None);
        }
    }
    assert_eq!(sale.owner(deployment), owner, "the owner changed during the measurement");
    sale.verify(deployment, &[&observed]);
    print_mix(&observed, visitors);
    let holds_ms = p99_ms(of_kind(&observed, Kind::Hold).filter(|hold| hold.due >= sale.opens));
    println!("  {HOLDS}: {holds_ms:.1} ms");
    holds_ms
}

fn print_mix(observed: &Observed, visitors: u32) {
    let mut counts = BTreeMap::new();
    for timing in &observed.timings {
        *counts.entry((timing.kind, timing.status)).or_insert(0u32) += 1;
    }
    for ((kind, status), count) in counts {
        let status = status.map_or("unanswered".to_owned(), |status| status.to_string());
        println!("  {kind:?}, {status}: {count}, {:.2} per visitor", f64::from(count) / f64::from(visitors));
    }
}
