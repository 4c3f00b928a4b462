//! Tests that are too slow to run on every change. `.ci/trials` runs them before a release.

use std::time::Duration;

use crate::support::crowd::VisitorLoad;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

/// The number of times that every process is replaced.
const RESTART_ROUNDS: usize = 10;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: takes several minutes"]
async fn no_acknowledged_command_is_lost_during_repeated_rolling_restarts() {
    let _permit = machine::exclusive_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let doors = roles.api_client("journey");
    doors.schedule(20_000, 200).await;
    let load = VisitorLoad::start(&doors, 8, 20_000);
    for _ in 0..RESTART_ROUNDS {
        for process in roles.commands.iter_mut().chain([&mut roles.projector, &mut roles.query]) {
            load.wait_for_progress(100, Duration::from_secs(60)).await;
            process.stop_and_restart().await;
            process.ready().await;
        }
    }
    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&doors, &acknowledged).await;
    println!("all were replaced {RESTART_ROUNDS} times: {} acknowledged, none lost", acknowledged.len());
}
