//! A `command` instance with an empty disk starts from the snapshots in Postgres, or replays the log if they
//! are unavailable.

use reqwest::Method;
use serde_json::json;
use tempfile::TempDir;
use usher_testing::{ApiClient, LONG_LOBBY_S, Process, Visitor, until};

use crate::failures::outages::wait_for_component_error;
use crate::support::machine;
use crate::support::roles::PARTITIONS;
use crate::support::servers::Deployment;

/// What an instance logs when it reads the first record of a partition: see [`start_on_empty_disk`].
const REPLAY_LOG_LINE: &str = "skipped a record listed in `writer.pass_over`";

/// Starts a subcommand with an empty data directory. It is configured to skip each partition's first record,
/// a takeover. That is harmless, and logs a line that reveals a replay from the start.
fn start_on_empty_disk(deployment: &Deployment, subcommand: &str) -> (Process, TempDir) {
    let (mut deployment, disk) = (deployment.clone(), TempDir::new().unwrap());
    let first: Vec<String> = (0..PARTITIONS).map(|partition| format!("{partition}@0")).collect();
    deployment.configure(&[
        ("USHER_DATA__DIR", disk.path().display().to_string()),
        ("USHER_WRITER__PASS_OVER", json!(first).to_string()),
    ]);
    (Process::start(&[subcommand], &deployment.environment), disk)
}

async fn run_successfully(deployment: &Deployment, subcommand: &str) -> String {
    let (mut process, _disk) = start_on_empty_disk(deployment, subcommand);
    assert_eq!(process.exited().await, Some(0), "{}", process.output());
    process.output()
}

fn api_client(command: &Process) -> ApiClient {
    ApiClient::new(vec![command.url()], String::new(), "journey")
}

/// Runs a sale with one visitor before its snapshots are built, and one after.
async fn sale_with_snapshots(deployment: &Deployment) -> [Visitor; 2] {
    run_successfully(deployment, "migrate").await;
    let (mut command, _disk) = start_on_empty_disk(deployment, "command");
    command.ready().await;
    let (client, visitors) = (api_client(&command), [Visitor::new(), Visitor::new()]);
    client.schedule_in(LONG_LOBBY_S, 40, 10).await;
    assert_eq!(visitors[0].join(&client).await.status, 201);
    assert!(run_successfully(deployment, "snapshot").await.contains("uploaded a snapshot"));
    assert_eq!(visitors[1].join(&client).await.status, 201);
    command.stop().await;
    visitors
}

async fn assert_has_joined_visitors(command: &Process, visitors: &[Visitor]) {
    command.ready().await;
    for visitor in visitors {
        assert_eq!(visitor.join(&api_client(command)).await.status, 200);
    }
    assert_eq!(Visitor::new().join(&api_client(command)).await.status, 201);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instance_with_an_empty_disk_reads_only_the_records_after_the_shared_snapshots() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let visitors = sale_with_snapshots(&deployment).await;
    assert!(!run_successfully(&deployment, "snapshot").await.contains("replaying the log"));

    let (command, _disk) = start_on_empty_disk(&deployment, "command");
    assert_has_joined_visitors(&command, &visitors).await;
    assert_eq!(command.output().matches("downloaded a snapshot").count(), PARTITIONS as usize);
    assert!(!command.output().contains(REPLAY_LOG_LINE));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn while_postgres_hangs_an_instance_stays_responsive_and_then_replays_the_log() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let visitors = sale_with_snapshots(&deployment).await;
    let postgres = deployment.route_through_proxy("USHER_POSTGRES__URL");
    postgres.stall_on(Some("usher_snapshots.chunks"));

    let [(mut stopped, _disk), (command, _other_disk)] =
        ["command"; 2].map(|role| start_on_empty_disk(&deployment, role));
    let is_downloading = async || {
        stopped
            .readiness()
            .await
            .is_some_and(|readiness| readiness.to_string().contains("downloading snapshots"))
    };
    until("the snapshot download to start", is_downloading).await;
    assert!(reqwest::get(format!("{}/health/live", stopped.url())).await.unwrap().status().is_success());
    let path = format!("/tickets/{}", visitors[0].ticket);
    let refused =
        api_client(&stopped).once(&stopped.url(), Method::PUT, &path, "", Some(json!({}))).await.unwrap();
    assert_eq!(refused.body["type"], "urn:usher:problem:starting");
    stopped.stop().await;
    assert!(!stopped.output().contains("timed out"), "shutdown must not wait for the snapshot download");

    assert_has_joined_visitors(&command, &visitors).await;
    for expected in ["ignoring a shared snapshot", "Postgres timed out", REPLAY_LOG_LINE] {
        command.logged(expected).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_postgres_an_instance_waits_to_sell_and_building_snapshots_fails() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let visitors = sale_with_snapshots(&deployment).await;
    let postgres = deployment.route_through_proxy("USHER_POSTGRES__URL");
    postgres.stall_on(Some("user"));

    let [(mut builder, _disk), (command, _other_disk)] =
        ["snapshot", "command"].map(|it| start_on_empty_disk(&deployment, it));
    command.logged("ignoring the shared snapshots").await;
    assert_eq!(builder.exited().await, Some(1));
    assert!(builder.output().contains("check `postgres.url`"));

    wait_for_component_error(&command, "records").await;
    let path = format!("/tickets/{}", Visitor::new().ticket);
    let refused =
        api_client(&command).once(&command.url(), Method::PUT, &path, "", Some(json!({}))).await.unwrap();
    assert_eq!(refused.status, 503, "nothing may be accepted before the check for lost records");

    postgres.stall_on(None);
    postgres.close_stalled();
    assert_has_joined_visitors(&command, &visitors).await;
}
