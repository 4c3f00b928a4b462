//! Servers that stall silently: connections stay open but carry no more data.

use std::time::Instant;

use sqlx::PgPool;
use usher_testing::{ApiClient, Process, TcpProxy, Visitor, Wait, succeeds};

use crate::failures::outages::wait_for_component_health;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::sale::opening_per_partition;
use crate::support::servers::Deployment;

const POSTGRES_VIEW_COUNT: usize = 8;

/// Starts roles whose database connections stall when the views commit a join. Also returns that join's
/// partition and position.
async fn roles_with_stalled_database(
    deployment: &Deployment,
    proxy: &TcpProxy,
) -> (RoleProcesses, (i32, i64)) {
    let roles = RoleProcesses::start(deployment, 1).await;
    let client: ApiClient = roles.api_client("journey");
    client.schedule(40, 10).await;
    let joined = Visitor::new().join(&client).await;
    client.caught_up(&joined.as_of()).await;
    proxy.stall_on(Some("COMMIT"));
    let as_of = Visitor::new().join(&client).await.as_of();
    Wait::DEFAULT
        .every_ms(20)
        .until("every view to commit", async || proxy.stalled() >= POSTGRES_VIEW_COUNT)
        .await;
    let (partition, position) = as_of.split_once('.').unwrap();
    (roles, (partition.parse().unwrap(), position.parse().unwrap()))
}

#[tokio::test]
async fn view_update_on_a_stalled_database_connection_times_out_and_is_retried() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await.with_one_partition();
    let database = PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let (_roles, (partition, position)) = roles_with_stalled_database(&deployment, &proxy).await;
    proxy.stall_on(None);
    let started = Instant::now();
    let caught_up_query = "SELECT count(*) FROM places WHERE partition = $1 AND position >= $2";
    let caught_up = async || {
        let caught_up_query = sqlx::query_scalar::<_, i64>(caught_up_query).bind(partition).bind(position);
        caught_up_query.fetch_one(&database).await.unwrap() == POSTGRES_VIEW_COUNT as i64
    };
    Wait::DEFAULT.every_ms(200).until("the views to continue", caught_up).await;
    println!("the views went on after {:.1?}", started.elapsed());
}

#[tokio::test]
async fn projector_exits_on_sigterm_while_its_database_is_stalled() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await.with_one_partition();
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let (mut roles, _) = roles_with_stalled_database(&deployment, &proxy).await;
    roles.projector.signal("TERM");
    // The database never responds, so a projector that waited for it would not exit.
    assert_eq!(roles.projector.exited().await, Some(0), "{}", roles.projector.output());
}

#[tokio::test]
async fn stalled_views_are_reported_with_their_lag() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await.with_one_partition();
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let (roles, (partition, _)) = roles_with_stalled_database(&deployment, &proxy).await;
    let reported = async || {
        let ready = roles.projector.readiness().await.unwrap();
        let message = ready["parts"]["projections"].as_str().unwrap_or_default().to_owned();
        if message.contains(&format!("history of partition {partition} is ")) {
            Ok((message, ready))
        } else {
            Err(ready)
        }
    };
    let (message, ready) = Wait::DEFAULT.every_ms(200).until("the stall to be reported", reported).await;
    assert!(message.contains(" behind the log and has not moved for "), "{message}");
    assert_eq!(ready["ready"], true, "a stalled view must not make the projector unready: {ready}");
    let metrics = reqwest::get(format!("{}/metrics", roles.projector.url())).await.unwrap();
    let metrics = metrics.text().await.unwrap();
    let gauge = format!("usher_projection_lag{{projection=\"history\",partition=\"{partition}\"}} ");
    let lag = metrics.lines().find_map(|line| line.strip_prefix(&gauge)).unwrap();
    assert_ne!(lag, "0", "{metrics}");
}

#[tokio::test]
async fn projector_stays_ready_while_stalled_views_hold_all_their_connections() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    let roles = RoleProcesses::start(&deployment, 1).await;

    // The views of four partitions need more connections than the default pool has.
    proxy.stall_on(Some("COMMIT"));
    for client in opening_per_partition(&roles, &deployment, "journey") {
        client.schedule(4, 4).await;
    }

    let reported = async || {
        let ready = roles.projector.readiness().await.unwrap();
        assert_eq!(ready["ready"], true, "{ready}");
        let message = ready["parts"]["projections"].to_string();
        if message.contains(" has not moved for ") { Ok(()) } else { Err(ready) }
    };
    Wait::DEFAULT.every_ms(200).until("the stall to be reported", reported).await;
    roles.projector.logged("pool timed out").await;
}

#[tokio::test]
async fn projector_with_empty_views_is_not_ready_until_they_catch_up() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    let proxy = deployment.route_through_proxy("USHER_POSTGRES__URL");
    succeeds(&["migrate"], &deployment.environment).await;
    let command = Process::start(&["command"], &deployment.environment);
    command.ready().await;
    proxy.stall_on(Some("COMMIT"));
    let projector = Process::start(&["projector"], &deployment.environment);
    Wait::DEFAULT
        .every_ms(20)
        .until("every view to commit", async || proxy.stalled() >= POSTGRES_VIEW_COUNT)
        .await;
    wait_for_component_health(&projector, "postgres", true).await;
    wait_for_component_health(&projector, "kafka", true).await;
    let ready = projector.readiness().await.unwrap();
    assert_eq!(ready["ready"], false, "{ready}");
    assert!(ready["parts"]["projections"].as_str().unwrap().starts_with("reading the log: "), "{ready}");
    proxy.stall_on(None);
    proxy.close_stalled();
    projector.ready().await;
}
