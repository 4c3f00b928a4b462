//! Runs a sale with each role in its own process, including while the partition's owner is killed or paused.

use std::time::{Duration, Instant};

use usher_testing::{ApiClient, Process, Visitor, until};

use crate::setup::operator::assert_operational_endpoints;
use crate::support::crowd::VisitorLoad;
use crate::support::machine;
use crate::support::roles::{RoleProcesses, assert_full_purchase_flow};
use crate::support::servers::Deployment;

/// Asserts that the analytics funnel shows two entries and one booking for each of the four openings.
async fn assert_analytics_funnel(deployment: &Deployment) {
    let pool = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let funnel = "SELECT joined, admitted, entered, held, booked FROM analytics.funnel_v1 ORDER BY opening";
    until("the expected rows in the funnel view", async || {
        let rows: Vec<(i64, i64, i64, i64, i64)> = sqlx::query_as(funnel).fetch_all(&pool).await.unwrap();
        if rows == [(2, 2, 2, 1, 1); 4] { Ok(()) } else { Err(rows) }
    })
    .await;
    pool.close().await;
}

/// With a different partition count, `query` would look for openings in the wrong partition.
async fn assert_query_rejects_wrong_partition_count(deployment: &Deployment) {
    let mut environment = deployment.environment.clone();
    environment.push(("USHER_LOG__PARTITIONS".to_owned(), "5".to_owned()));
    let mut query = Process::start(&["query"], &environment);
    assert_eq!(query.exited().await, Some(1), "{}", query.output());
    let expected_error = "built from a log with 4 partitions, but 5 are configured";
    assert!(query.output().contains(expected_error), "{}", query.output());
}

/// A proxy routes every `GET` to `query`, so its OpenAPI document must also describe the command routes.
async fn assert_query_documents_all_routes(roles: &RoleProcesses) {
    let described = async |process: &Process| {
        let document: serde_json::Value =
            reqwest::get(format!("{}/openapi.json", process.url())).await.unwrap().json().await.unwrap();
        let routes = document["paths"].as_object().unwrap().iter();
        let operations = routes.flat_map(|(path, methods)| {
            methods.as_object().unwrap().keys().map(move |method| format!("{method} {path}"))
        });
        operations.collect::<std::collections::BTreeSet<String>>()
    };
    let (commands, all) = (described(&roles.commands[0]).await, described(&roles.query).await);
    assert!(commands.len() > 20 && all.is_superset(&commands), "{:?}", commands.difference(&all));
    assert!(all.contains("get /v1/openings/{opening}/webhooks"), "{all:?}");
}

#[tokio::test]
async fn visitor_gets_from_lobby_to_booking_on_separate_roles() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    for role in [&roles.commands[0], &roles.projector, &roles.query] {
        assert_operational_endpoints(role).await;
    }
    assert_query_documents_all_routes(&roles).await;
    // Whichever instance receives a command, the partition's owner decides it.
    for (opening, first) in [("journey-a", 0), ("journey-b", 1), ("journey-c", 0), ("journey-d", 1)] {
        let mut client = roles.api_client(opening);
        client.commands.rotate_left(first);
        assert_full_purchase_flow(&client).await;
    }
    assert_analytics_funnel(&deployment).await;
    assert_query_rejects_wrong_partition_count(&deployment).await;
    for command in &mut roles.commands {
        command.stop().await;
    }
    roles.projector.stop().await;
    roles.query.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: runs ten failovers under load"]
async fn nothing_acknowledged_is_lost_when_the_owner_is_killed_ten_times() {
    let _permit = machine::exclusive_permit().await;
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let client = roles.api_client("journey");
    client.schedule(3_000, 200).await;
    let load = VisitorLoad::start(&client, 16, 3_000);
    let mut gaps = Vec::new();
    for round in 0..10 {
        load.wait_for_progress(100, Duration::from_secs(60)).await;
        let owner = roles.owner_index("journey").await;
        let killed = Instant::now();
        roles.commands[owner].kill();
        // In alternate rounds the killed owner stays down, so the join succeeds only if the other instance
        // takes over.
        let stays_down = round % 2 == 0;
        if !stays_down {
            roles.commands[owner].start_again();
        }
        let survivor = ApiClient { commands: vec![roles.commands[1 - owner].url()], ..client.clone() };
        let joined = Visitor::new().join(&survivor).await;
        assert_eq!(joined.status, 201);
        gaps.push(killed.elapsed());
        if stays_down {
            roles.commands[owner].start_again();
        }
        roles.commands[owner].ready().await;
    }
    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&client, &acknowledged).await;
    gaps.sort_unstable();
    println!(
        "the owner was killed 10 times: {} acknowledged, none lost; gaps {gaps:.1?}",
        acknowledged.len()
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: pauses a process for a long time under load"]
async fn paused_former_owner_acknowledges_nothing_that_is_not_in_the_log() {
    let _permit = machine::exclusive_permit().await;
    let deployment = Deployment::new().await;
    let roles = RoleProcesses::start(&deployment, 2).await;
    let client = roles.api_client("journey");
    client.schedule(3_000, 200).await;
    let load = VisitorLoad::start(&client, 16, 3_000);
    load.wait_for_progress(200, Duration::from_secs(60)).await;
    let owner = roles.owner_index("journey").await;
    roles.commands[owner].signal("STOP");
    let stopped = Instant::now();
    let survivor = ApiClient { commands: vec![roles.commands[1 - owner].url()], ..client.clone() };
    let joined = Visitor::new().join(&survivor).await;
    assert_eq!(joined.status, 201);
    // The owner is still paused, so the successful join shows that the other instance has taken over.
    let gap = stopped.elapsed();
    tokio::time::sleep_until((stopped + Duration::from_secs(20)).into()).await;
    roles.commands[owner].signal("CONT");
    // New requests go to the resumed former owner first.
    let mut at_zombie = client.clone();
    at_zombie.commands.rotate_left(owner);
    let more = VisitorLoad::start(&at_zombie, 8, 3_000);
    more.wait_for_progress(300, Duration::from_secs(60)).await;
    let mut acknowledged = load.stop().await;
    acknowledged.extend(more.stop().await);
    roles.assert_nothing_lost(&client, &acknowledged).await;
    println!("stopped for 20 s: {} acknowledged, none lost; gap {gap:.1?}", acknowledged.len());
}
