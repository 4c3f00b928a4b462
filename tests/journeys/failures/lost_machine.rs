//! A machine is lost during a sale: its process is paused, or its packets are dropped, so it closes no connection.
//!
//! `benches/README.md` publishes the pauses that the trial prints. `USHER_STACK_ROWS=Proxy,Clock` runs only the rows
//! whose names contain one of these words.

mod brokers;
mod deployment;
mod fans;
mod faults;
mod impairments;
mod pauses;
mod visitors;

use std::time::{Duration, Instant};

use usher_events::event::Event;
use usher_testing::succeeds;

use self::deployment::{Cluster, Machine};
use self::faults::{Fault, in_own_network};
use self::impairments::{IMPAIRMENTS, impair};
use self::pauses::Pauses;
use self::visitors::{DEADLINE_S, VisitorsAtEveryStage};
use crate::support::crowd::{AcknowledgedCommand, VisitorLoad};
use crate::support::events::Subscriber;
use crate::support::roles::PARTITIONS;
use crate::support::{log, machine};

const CASES: [(Fault, Machine); 12] = [
    (Fault::Pause, Machine::Leader),
    (Fault::Pause, Machine::GroupCoordinator),
    (Fault::Pause, Machine::TransactionCoordinator),
    (Fault::Pause, Machine::Owner),
    (Fault::Pause, Machine::OtherCommand),
    (Fault::Pause, Machine::Projector),
    (Fault::Pause, Machine::Redis),
    (Fault::Pause, Machine::Postgres),
    (Fault::DropPackets, Machine::Leader),
    (Fault::DropPackets, Machine::Owner),
    (Fault::DropPackets, Machine::Redis),
    (Fault::DropPackets, Machine::Postgres),
];

/// How long a server without a replacement stays away: longer than the visitors' deadlines.
const OUTAGE: Duration = Duration::from_secs(25);
/// How long the sale is watched after a replacement or a return, because a pause may begin only then.
const AFTERMATH: Duration = Duration::from_secs(5);
const SEATS: usize = 2_000;

/// Loses `lost` during a sale, and returns a table row with the pauses. Each must end within `limit` of a replacement
/// being available, or of the machine's return if it has none.
async fn lose(cluster: &Cluster, (fault, lost): (Fault, Machine), limit: Duration) -> String {
    cluster.wait_until_whole().await;
    let [sale, stages, lobby] = cluster.new_openings();
    let (victim, api) = cluster.locate(lost, &sale).await;
    api.schedule(SEATS, 100).await;
    let load = VisitorLoad::paced(&api, 2, SEATS, Duration::from_millis(300));
    load.wait_for_progress(6, Duration::from_mins(2)).await;
    let pauses = Pauses::watch(cluster, &api, &load);
    let visitors = VisitorsAtEveryStage::arrive(&api, &stages, &lobby, DEADLINE_S).await;

    let (injected, lost_at) = (fault.inject(&victim), Instant::now());
    let outage = async {
        if lost.has_replacement() {
            let replaced_at = cluster.wait_for_replacement(&victim).await;
            pauses.wait_for_progress_after(replaced_at + AFTERMATH).await;
            drop(injected);
            replaced_at
        } else {
            tokio::time::sleep(OUTAGE).await;
            drop(injected);
            Instant::now()
        }
    };
    // The visitors do nothing until sales work, so their deadlines run during the whole pause.
    let buying = async {
        pauses.wait_for_sales_after(lost_at + Duration::from_secs(1)).await;
        visitors.finish().await
    };
    let (available_at, bought) = tokio::join!(outage, buying);
    pauses.wait_for_progress_after(Instant::now() + AFTERMATH).await;
    let row = pauses.finish(&format!("{fault:?} {lost:?}"), lost_at, available_at, limit);

    assert_no_harm(cluster, [(sale, load.stop().await), (stages, bought)]).await;
    row
}

/// Checks the log against each opening's `acknowledged` commands, and audits it.
async fn assert_no_harm(cluster: &Cluster, acknowledged: [(String, Vec<AcknowledgedCommand>); 2]) {
    cluster.wait_until_whole().await;
    let records = log::read_all(&cluster.log(), PARTITIONS).await;
    for (opening, acknowledged) in acknowledged {
        let events = log::valid_events_of(&records, &opening);
        log::assert_nothing_lost(&events, &acknowledged);
        let is_loss = |event: &&Event| matches!(event, Event::AdmissionsExpired(_) | Event::HoldsExpired(_));
        assert_eq!(events.iter().find(is_loss), None, "nobody may lose a turn or a hold");
    }
    succeeds(&["audit", "check", "--log", "kafka"], &cluster.deployment.environment).await;
    Subscriber::new(&cluster.deployment).assert_matches_log(&cluster.deployment).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sale_continues_when_the_leader_of_its_partition_is_paused() {
    let _permit = machine::heavy_permit().await;
    // Other tests share the CPU here, so this only shows that nothing waits for librdkafka's 60-second timeout.
    let row = lose(&Cluster::start(false).await, CASES[0], Duration::from_secs(40)).await;
    println!("{row}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs root and nftables, and takes twenty minutes"]
async fn a_lost_machine_costs_seconds_and_nobodys_turn() {
    let _permit = machine::exclusive_permit().await;
    if !in_own_network("failures::lost_machine::a_lost_machine_costs_seconds_and_nobodys_turn") {
        return;
    }
    let rows = std::env::var("USHER_STACK_ROWS").unwrap_or_default();
    let is_selected = |name: String| rows.split(',').any(|word| name.contains(word));
    let cases: Vec<_> =
        CASES.into_iter().filter(|(fault, lost)| is_selected(format!("{fault:?} {lost:?}"))).collect();
    let impairments: Vec<_> = IMPAIRMENTS.into_iter().filter(|it| is_selected(format!("{it:?}"))).collect();
    assert!(cases.len() + impairments.len() > 0, "USHER_STACK_ROWS must select a row");
    let mut cluster = Cluster::start(true).await;
    println!("{}", Pauses::TABLE_HEADER);
    // These come first, while the leaders are still spread over the brokers.
    for impairment in impairments {
        println!("{}", impair(&mut cluster, impairment).await);
    }
    for case in cases {
        println!("{}", lose(&cluster, case, Duration::from_secs(20)).await);
    }
}
