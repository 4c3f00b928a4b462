//! Faults that leave every machine running: a proxy that is down, a wrong clock, or one broken connection.

use std::time::{Duration, Instant};

use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_testing::{ApiClient, Process, TcpProxy, free_port, succeeds};

use super::deployment::Cluster;
use super::fans::Fans;
use super::faults::cut_link;
use super::pauses::Pauses;
use super::visitors::{DEADLINE_S, VisitorsAtEveryStage};
use super::{AFTERMATH, SEATS, assert_no_harm};
use crate::failures::outages::wait_for_component_error;
use crate::support::crowd::VisitorLoad;
use crate::support::log;
use crate::support::roles::PARTITIONS;

const YEAR_S: i64 = 365 * 86_400;
/// Longer than the visitors' deadlines, and than a takeover's grace period.
const OUTAGE: Duration = Duration::from_secs(45);
const DETECTION_S: u32 = 15;
const MAX_PAUSE: Duration = Duration::from_secs(30);

#[derive(Debug, Clone, Copy)]
pub(super) enum Impairment {
    ProxyDown(Duration),
    /// The clocks of all `command` instances jump by this many seconds.
    ClockStep(i64),
    /// The owner restarts with a clock that is this many seconds ahead.
    OwnerClock(i64),
    OwnerWithoutLeader,
    OwnerWithoutCoordinator,
    OwnerWithoutHttp,
}

pub(super) const IMPAIRMENTS: [Impairment; 10] = [
    Impairment::OwnerWithoutLeader,
    Impairment::OwnerWithoutCoordinator,
    Impairment::OwnerWithoutHttp,
    Impairment::OwnerClock(15),
    Impairment::OwnerClock(YEAR_S),
    Impairment::ClockStep(9 * 3_600),
    Impairment::ClockStep(-9 * 3_600),
    Impairment::ClockStep(YEAR_S),
    Impairment::ProxyDown(OUTAGE),
    Impairment::ProxyDown(Duration::from_mins(5)),
];

/// Runs a sale with `impairment`, and returns a table row with the pauses.
pub(super) async fn impair(cluster: &mut Cluster, impairment: Impairment) -> String {
    cluster.wait_until_whole().await;
    let (partition, leader, coordinator) = cluster.leader_and_other_coordinator();
    let [sale, stages, lobby, queue] = Cluster::new_openings_in(partition);
    cluster.wait_for_balance().await;
    let owner = cluster.roles.owner_index(&sale).await;
    let peer = 1 - owner;
    let proxy = TcpProxy::to(&cluster.roles.commands[peer].address());
    let api =
        ApiClient { commands: vec![format!("http://{}", proxy.address)], ..cluster.roles.api_client(&sale) };
    api.schedule(SEATS, 100).await;
    let fans = Fans::arrive(&api, &queue).await;
    let start_load = || VisitorLoad::paced(&api, 2, SEATS, Duration::from_millis(300));
    let mut load = start_load();
    load.wait_for_progress(6, Duration::from_mins(2)).await;
    let mut pauses = Pauses::watch(cluster, &api, &load);
    let mut acknowledged = Vec::new();
    // A deadline that passes before visitors are known to be cut off would stand.
    let cuts_visitors_off = matches!(impairment, Impairment::ProxyDown(_) | Impairment::OwnerWithoutHttp);
    let deadline_s = DEADLINE_S + if cuts_visitors_off { DETECTION_S } else { 0 };
    let visitors = VisitorsAtEveryStage::arrive(&api, &stages, &lobby, deadline_s).await;

    let began_at = Instant::now();
    let mut available_at = began_at;
    let mut broken_link = None;
    match impairment {
        Impairment::ProxyDown(duration) => {
            // These clients give up after two minutes, so others take their place afterwards.
            acknowledged = load.stop().await;
            proxy.fail_over_to(&format!("127.0.0.1:{}", free_port()));
            expect_cut_off(&cluster.roles.commands[owner], began_at + duration).await;
            proxy.redirect_to(&cluster.roles.commands[peer].address());
            proxy.close_stalled();
            available_at = Instant::now();
            load = start_load();
            pauses = Pauses::watch(cluster, &api, &load);
        }
        Impairment::OwnerWithoutHttp => {
            let _link = cut_link(&cluster.command(peer), &cluster.command(owner));
            let commands = &cluster.roles.commands;
            assert!(
                wait_for_component_error(&commands[peer], "owners").await.contains(&commands[owner].url())
            );
            wait_for_component_error(&commands[peer], "progress").await;
            expect_cut_off(&commands[owner], began_at + OUTAGE).await;
            available_at = Instant::now();
        }
        Impairment::ClockStep(seconds) => cluster.hosts.iter().for_each(|host| host.set_clock_ahead(seconds)),
        Impairment::OwnerClock(seconds) => {
            cluster.hosts[owner].set_clock_ahead(seconds);
            cluster.roles.commands[owner].kill_and_restart();
        }
        Impairment::OwnerWithoutLeader => broken_link = Some(cut_link(&cluster.command(owner), &leader)),
        Impairment::OwnerWithoutCoordinator => {
            broken_link = Some(cut_link(&cluster.command(owner), &coordinator))
        }
    }
    // The visitors do nothing until sales work, so their deadlines run during the whole pause.
    pauses.wait_for_sales_after(available_at + Duration::from_secs(1)).await;
    let bought = visitors.finish().await;
    match impairment {
        Impairment::ProxyDown(_) | Impairment::OwnerWithoutHttp => {
            expect_interruption_in_report(cluster, &stages).await
        }
        Impairment::ClockStep(_) => {
            drop(wait_for_component_error(&cluster.roles.commands[owner], "clock").await)
        }
        Impairment::OwnerClock(_) | Impairment::OwnerWithoutLeader | Impairment::OwnerWithoutCoordinator => {
            wait_for_component_error(&cluster.roles.commands[owner], "group").await;
            expect_steady_owner(cluster, &pauses).await;
            assert_eq!(cluster.roles.owner_index(&sale).await, peer);
        }
    }
    pauses.wait_for_progress_after(Instant::now() + AFTERMATH).await;
    drop(broken_link);
    cluster.hosts.iter().for_each(|host| host.set_clock_ahead(0));
    fans.finish().await;
    pauses.wait_for_progress_after(Instant::now() + AFTERMATH).await;
    let row = pauses.finish(&format!("{impairment:?}"), began_at, available_at, MAX_PAUSE);

    acknowledged.extend(load.stop().await);
    assert_no_harm(cluster, [(sale, acknowledged), (stages, bought)]).await;
    for stored in log::read_all(&cluster.log(), PARTITIONS).await.concat() {
        assert!(stored.record.event().unwrap().at() <= stored.appended_at.plus_s(1), "{stored:?}");
    }
    row
}

/// Expects the owner to report the outage, and to stay ready until its `end`.
async fn expect_cut_off(owner: &Process, end: Instant) {
    wait_for_component_error(owner, "visitors").await;
    while Instant::now() < end {
        let readiness = owner.readiness().await.unwrap();
        assert!(readiness["ready"] == true && readiness["parts"]["visitors"].is_string(), "{readiness}");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}

/// Expects no takeover for longer than the first backoff, once the partitions have moved.
async fn expect_steady_owner(cluster: &Cluster, pauses: &Pauses) {
    let settled_at = Timestamp::now().plus_s(10);
    pauses.wait_for_sales_after(Instant::now() + Duration::from_secs(25)).await;
    for stored in log::read_all(&cluster.log(), PARTITIONS).await.concat() {
        let is_takeover = matches!(*stored.record.event().unwrap(), Event::WriterClaimed(_));
        assert!(!is_takeover || stored.appended_at < settled_at, "{stored:?}");
    }
}

async fn expect_interruption_in_report(cluster: &Cluster, opening: &str) {
    let directory = tempfile::tempdir().unwrap();
    let page = directory.path().join("report.html");
    let arguments =
        ["audit", "report", "--log", "kafka", "--opening", opening, "--html", page.to_str().unwrap()];
    succeeds(&arguments, &cluster.deployment.environment).await;
    assert!(std::fs::read_to_string(page).unwrap().contains("In 1 period, the server extended"));
}
