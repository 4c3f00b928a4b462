//! Tests restoring a backup into a new topic while the old views remain and `query` keeps running.

use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait, send_validated, succeeds};
use uuid::Uuid;

use super::resuming::resume_sales;
use crate::support::machine;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

const WAIT: Wait = Wait::up_to(std::time::Duration::from_mins(1));

/// Sells a seat, and returns the booking's `as_of` token.
pub(super) async fn sell_seat(doors: &ApiClient, seat: &str) -> String {
    let (visitor, hold) = (Visitor::new(), Uuid::new_v4());
    visitor.join(doors).await;
    visitor.enter(doors).await;
    visitor.hold(doors, hold, &[seat]).await;
    visitor.book(doors, Uuid::new_v4(), hold).await.as_of()
}

pub(super) async fn assert_sold(doors: &ApiClient, after: &str, expected: &[&str]) {
    let path = format!("/showings/evening/seats?after={after}");
    WAIT.until("the seat map", async || doors.query(&path, "").await.status == 200).await;
    doors.caught_up(after).await;
    let map = doors.query(&path, "").await.body;
    let booked = map["seats"].as_array().unwrap().iter().filter(|seat| seat["state"] == "booked");
    assert_eq!(booked.map(|seat| seat["seat"].clone()).collect::<Value>(), json!(expected));
    assert_eq!(doors.query(&format!("?after={after}"), "").await.body["seats"]["booked"], expected.len());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn query_role_returns_503_during_a_view_rebuild_and_then_omits_lost_bookings() {
    let _permit = machine::light_permit().await;
    let (mut deployment, dir) = (Deployment::new().await, tempfile::tempdir().unwrap());
    let backup = dir.path().join("backup.usher").display().to_string();
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let doors = roles.api_client("gala");
    doors.schedule(10, 5).await;
    sell_seat(&doors, "S1").await;
    succeeds(&["log", "copy", "--from", "kafka", "--to", &backup], &deployment.environment).await;
    assert_sold(&doors, &sell_seat(&doors, "S2").await, &["S1", "S2"]).await;
    roles.commands[0].kill();
    roles.projector.stop().await;

    deployment.configure(&[("USHER_KAFKA__TOPIC", format!("{}-restored", deployment.topic))]);
    succeeds(&["migrate"], &deployment.environment).await;
    succeeds(&["log", "copy", "--from", &backup, "--to", "kafka"], &deployment.environment).await;
    let mut list = Process::start(&["projector", "lost-records"], &deployment.environment);
    assert_eq!(list.exited().await, Some(0), "{}", list.output());
    assert!(
        list.output().contains(r#""seats":["S2"]"#),
        "the lost seat S2 must be listed: {}",
        list.output()
    );
    let command = Process::start(&["command"], &deployment.environment);
    command.ready().await;
    WAIT.until("sales to resume", async || resume_sales(&command.url(), OPERATOR_KEY).await == 200).await;
    let doors = ApiClient::new(vec![command.url()], roles.query.url(), "gala");
    sell_seat(&doors, "S3").await;
    let last = sell_seat(&doors, "S4").await;

    // Lock the booking rows, so that the rebuild cannot finish before the test has observed it.
    let pool = sqlx::PgPool::connect(deployment.setting("USHER_POSTGRES__URL")).await.unwrap();
    let mut lock = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM bookings FOR SHARE").execute(&mut *lock).await.unwrap();
    let projector = Process::start(&["projector"], &deployment.environment);
    let view = format!("booking of partition {}", partition_of(&OpeningId::new("gala").unwrap(), PARTITIONS));
    for process in [&projector, &roles.query] {
        WAIT.until("the reason in /health/ready", async || {
            let readiness = process.readiness().await.unwrap_or_default().to_string();
            readiness.contains("being rebuilt") && readiness.contains(&view)
        })
        .await;
    }
    for path in ["bookings", "showings/evening/seats"] {
        let url = format!("{}/v1/openings/gala/{path}", roles.query.url());
        let (status, _) = send_validated(reqwest::Client::new().get(url).bearer_auth(OPERATOR_KEY)).await;
        assert_eq!(status, 503, "{path}");
    }
    lock.rollback().await.unwrap();
    pool.close().await;
    projector.ready().await;
    assert_sold(&doors, &last, &["S1", "S3", "S4"]).await;
}
