//! Measures the owner's CPU time per join with two `command` instances: for joins that it receives directly,
//! and for joins that the other instance forwards. It also measures forwarded heartbeats.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::json;
use usher_events::ids::Ticket;
use usher_rehearsal::load::Load;

use super::deployment::Deployment;
use super::sale::{DISTANT_OPENING_DELAY, Sale, send_load, stampede_size, warm_up};
use super::{MeasuredBinary, Measurements};
use crate::shared::servers::ResourceUsage;
use crate::shared::{in_round_order, round_count};

const DIRECT_JOIN_LABEL: &str = "Owner's CPU for a direct join";
const FORWARDED_JOIN_LABEL: &str = "Owner's CPU for a forwarded join";
const FORWARDED_HEARTBEAT_LABEL: &str = "Owner's CPU for a forwarded heartbeat";
/// The size of a full batch of heartbeats.
const HEARTBEATS_PER_BATCH: u32 = 256;
const HEARTBEAT_BATCHES: u32 = 1_000;

pub(crate) fn run() {
    let start = |subject| Deployment::start(subject, 2);
    let subjects = MeasuredBinary::for_scenario("forwarding");
    let deployments: Vec<Deployment> = subjects.iter().map(start).collect();
    deployments.iter().for_each(warm_up);
    let mut figures = Measurements::default();
    for round in 0..round_count() {
        in_round_order(round, &deployments).for_each(|deployment| run_round(deployment, &mut figures));
    }
    for subject in &subjects {
        let ratio =
            figures.median(subject, FORWARDED_JOIN_LABEL) / figures.median(subject, DIRECT_JOIN_LABEL);
        let label = "Owner's CPU for a forwarded join / a direct one";
        figures.add(subject, label, ratio, "");
    }
    deployments.into_iter().for_each(Deployment::stop_and_audit);
    figures.record();
}

fn run_round(deployment: &Deployment, figures: &mut Measurements) {
    let sale = Sale::schedule(deployment, DISTANT_OPENING_DELAY, json!({}));
    let joins = stampede_size() / 2;
    let owner = sale.owner(deployment);
    let cpu_s = || deployment.commands[owner].process.cpu_time_s();
    let [direct, forwarded] =
        [(DIRECT_JOIN_LABEL, owner), (FORWARDED_JOIN_LABEL, 1 - owner)].map(|(label, receiver)| {
            let load = Load {
                commands: vec![deployment.commands[receiver].url()],
                ..sale.join_load(deployment, joins)
            };
            let before = cpu_s();
            let observed = send_load(&load);
            figures.add(
                &deployment.measured_binary,
                label,
                (cpu_s() - before) * 1e6 / f64::from(joins),
                "µs",
            );
            observed
        });
    let heartbeat_us = forwarded_heartbeat_cpu_us(deployment, &sale, owner);
    figures.add(&deployment.measured_binary, FORWARDED_HEARTBEAT_LABEL, heartbeat_us, "µs");
    assert_eq!(sale.owner(deployment), owner, "the owner changed during the measurement");
    sale.assert_nothing_lost(deployment, &[&direct, &forwarded]);
}

/// Sends the owner full batches of heartbeats, as the other instances do for a large queue.
fn forwarded_heartbeat_cpu_us(deployment: &Deployment, sale: &Sale, owner: usize) -> f64 {
    let control = &deployment.control_client;
    let owner = &deployment.commands[owner];
    let opening = &sale.opening_id;
    let join = |_| {
        let secret: [u8; 32] = rand::random();
        let ticket = Ticket::from_secret(&secret);
        control.send(control.client.put(format!("{}/v1/openings/{opening}/tickets/{ticket}", owner.url())));
        json!({"opening": opening, "secret": URL_SAFE_NO_PAD.encode(secret)})
    };
    let heartbeats: Vec<_> = (0..HEARTBEATS_PER_BATCH).map(join).collect();
    let batch = control.client.post(owner.url() + "/v1/heartbeats").json(&json!({"heartbeats": heartbeats}));
    let before = owner.process.cpu_time_s();
    for _ in 0..HEARTBEAT_BATCHES {
        assert_eq!(control.send(batch.try_clone().unwrap())["answers"][0]["heard"], "here");
    }
    (owner.process.cpu_time_s() - before) * 1e6 / f64::from(HEARTBEATS_PER_BATCH * HEARTBEAT_BATCHES)
}
