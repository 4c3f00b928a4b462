//! Two `command` instances: what a stampede costs the owner when it arrives there, and when it arrives at the other.

use serde_json::json;
use usher_rehearsal::load::Load;

use super::Subject;
use super::deployment::Deployment;
use super::figures::{Figures, Target};
use super::sale::{NEVER, Sale, send, stampede_size, warm_up};
use crate::shared::rounds;
use crate::shared::servers::ResourceUsage;

const DIRECT: &str = "Owner's CPU for a direct join";
const FORWARDED: &str = "Owner's CPU for a forwarded join";

pub(crate) fn run() {
    let start = |subject| Deployment::start(subject, 2);
    let subjects = Subject::all("forwarding");
    let deployments: Vec<Deployment> = subjects.iter().map(start).collect();
    deployments.iter().for_each(warm_up);
    let mut figures = Figures::default();
    for _ in 0..rounds() {
        deployments.iter().for_each(|deployment| round(deployment, &mut figures));
    }
    for subject in &subjects {
        let ratio = figures.median(subject, FORWARDED) / figures.median(subject, DIRECT);
        let what = "Owner's CPU for a forwarded join / a direct one";
        figures.add(subject, what, ratio, "", Target::AtMost(1.0 / 3.0));
    }
    deployments.into_iter().for_each(Deployment::audit);
    figures.record();
}

fn round(deployment: &Deployment, figures: &mut Figures) {
    let (sale, joins) = (Sale::schedule(deployment, NEVER, json!({})), stampede_size() / 2);
    let owner = sale.owner(deployment);
    let cpu_s = || deployment.commands[owner].process.cpu_s();
    let [direct, forwarded] = [(DIRECT, owner), (FORWARDED, 1 - owner)].map(|(what, receiver)| {
        let load =
            Load { commands: vec![deployment.commands[receiver].url()], ..sale.joins(deployment, joins) };
        let before = cpu_s();
        let observed = send(&load);
        figures.add(
            &deployment.subject,
            what,
            (cpu_s() - before) * 1e6 / f64::from(joins),
            "µs",
            Target::None,
        );
        observed
    });
    assert_eq!(sale.owner(deployment), owner, "the owner changed during the measurement");
    sale.verify(deployment, &[&direct, &forwarded]);
}
