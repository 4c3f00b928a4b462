//! Failover to a second region after the first is lost during a sale.

use std::time::{Duration, Instant};

use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_testing::{OPERATOR_KEY, Process, Stack, Visitor, succeeds, until};

use super::resuming::resume_sales;
use crate::support::crowd::VisitorLoad;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

/// The longest period of events that a failover may lose; see `docs/operate/aws/standby.md`.
const MAX_DATA_LOSS: Duration = Duration::from_secs(5);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs two server stacks"]
async fn failover_to_a_second_region_loses_only_the_last_seconds() {
    let _permit = machine::exclusive_permit().await;
    let regions = [Stack::up(1), Stack::up(1)];
    let [first, mut second] = [
        Deployment::on_servers(&regions[0].addresses()).await,
        Deployment::on_servers(&regions[1].addresses()).await,
    ];
    second.configure(&[("USHER_KAFKA__TOPIC", first.topic.clone())]);
    second.topic.clone_from(&first.topic);
    let dir = tempfile::tempdir().unwrap();
    let copy = dir.path().join("log.usher").display().to_string();
    // The log copy process gets no access to Postgres or Redis, as in `infra/modules/log-copy`.
    let log_of = |deployment: &Deployment| -> Vec<_> {
        let beside = |name: &str| name.starts_with("USHER_POSTGRES") || name.starts_with("USHER_REDIS");
        deployment.environment.iter().filter(|(name, _)| !beside(name)).cloned().collect()
    };

    let mut roles = RoleProcesses::start(&first, 2).await;
    let doors = roles.api_client("premiere-2026");
    doors.schedule(20_000, 200).await;
    let mut follow =
        Process::start(&["log", "copy", "--from", "kafka", "--to", &copy, "--follow"], &log_of(&first));
    let load = VisitorLoad::start(&doors, 8, 20_000);
    load.wait_for_progress(3_000, Duration::from_secs(120)).await;

    regions[0].call(&["kill-broker", "1"]);
    let (lost_at, begun) = (Timestamp::now(), Instant::now());
    for process in roles.commands.iter_mut().chain([&mut roles.projector, &mut roles.query]) {
        process.kill();
    }
    let acknowledged = load.abort().await;
    follow.kill();

    succeeds(&["migrate"], &second.environment).await;
    succeeds(&["log", "copy", "--from", &copy, "--to", "kafka"], &second.environment).await;
    let roles = RoleProcesses::start(&second, 2).await;
    until("sales to resume", async || resume_sales(&roles.commands[0].url(), OPERATOR_KEY).await == 200)
        .await;
    let doors = roles.api_client("premiere-2026");
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
    let again_after = begun.elapsed();

    let records = log::read_all(&roles.log, PARTITIONS).await;
    let events = log::valid_events(&records);
    let copied = events.iter().map(Event::at).filter(|at| *at <= lost_at);
    let behind = Duration::from_millis((lost_at.0 - copied.max().unwrap().0).unsigned_abs());
    let lost = log::lost_commands(&events, &acknowledged).len();
    println!(
        "of {} acknowledged {lost} are lost, the copy was {behind:.1?} behind; joins go on after {again_after:.1?}",
        acknowledged.len()
    );
    assert!(behind < MAX_DATA_LOSS);

    let load = VisitorLoad::start(&doors, 8, 20_000);
    load.wait_for_progress(500, Duration::from_secs(60)).await;
    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&doors, &acknowledged).await;
}
