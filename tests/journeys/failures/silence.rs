//! Servers that are gone without a word: connections stay open, and nothing
//! comes any more.

use std::time::Instant;

use sqlx::PgPool;
use usher_testing::{ApiClient, Process, TcpProxy, Visitor, Wait, succeeds};

use crate::failures::outages::says;
use crate::support::machine;
use crate::support::roles::Roles;
use crate::support::servers::Deployment;

/// The views in Postgres.
const VIEWS: usize = 5;

/// Roles whose database falls silent when a view commits a visitor's joining;
/// where that stands.
async fn silenced(place: &Deployment, way: &TcpProxy) -> (Roles, (i32, i64)) {
    let roles = Roles::start(place, 1).await;
    let doors: ApiClient = roles.doors("journey");
    doors.schedule(40, 10).await;
    let joined = Visitor::new().join(&doors).await;
    doors.caught_up(&joined.as_of()).await;
    way.stall_on(Some("COMMIT"));
    let as_of = Visitor::new().join(&doors).await.as_of();
    Wait::DEFAULT.every_ms(20).until("every view to commit", async || way.stalled() >= VIEWS).await;
    let (partition, position) = as_of.split_once('.').unwrap();
    (roles, (partition.parse().unwrap(), position.parse().unwrap()))
}

#[tokio::test]
async fn a_step_over_a_database_that_fell_silent_is_given_up_and_tried_again() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let database = PgPool::connect(place.told("USHER_POSTGRES__URL")).await.unwrap();
    let way = place.detour("USHER_POSTGRES__URL");
    let (_roles, (partition, position)) = silenced(&place, &way).await;
    way.stall_on(None);
    let begun = Instant::now();
    let there = "SELECT count(*) FROM places WHERE partition = $1 AND position >= $2";
    let caught_up = async || {
        let there = sqlx::query_scalar::<_, i64>(there).bind(partition).bind(position);
        there.fetch_one(&database).await.unwrap() == VIEWS as i64
    };
    Wait::DEFAULT.every_ms(200).until("the views to continue", caught_up).await;
    println!("the views went on after {:.1?}", begun.elapsed());
}

#[tokio::test]
async fn a_projector_ends_when_it_is_told_to_whatever_its_database_does() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let way = place.detour("USHER_POSTGRES__URL");
    let (mut roles, _) = silenced(&place, &way).await;
    roles.projector.signal("TERM");
    // The database never answers, so a projector that waited for it would not end.
    assert_eq!(roles.projector.exited().await, Some(0), "{}", roles.projector.log());
}

#[tokio::test]
async fn views_that_stand_still_are_named_with_how_far_they_are_behind() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let way = place.detour("USHER_POSTGRES__URL");
    let (roles, (partition, _)) = silenced(&place, &way).await;
    let reported = async || {
        let ready = roles.projector.readiness().await.unwrap();
        let said = ready["parts"]["projections"].as_str().unwrap_or_default().to_owned();
        if said.contains(&format!("history of partition {partition} is ")) {
            Ok((said, ready))
        } else {
            Err(ready)
        }
    };
    let (said, ready) = Wait::DEFAULT.every_ms(200).until("the stall to be reported", reported).await;
    assert!(said.contains(" behind the log and has not moved for "), "{said}");
    assert_eq!(ready["ready"], true, "the others go on");
    let metrics = reqwest::get(format!("{}/metrics", roles.projector.url())).await.unwrap();
    let metrics = metrics.text().await.unwrap();
    let gauge = format!("usher_projection_lag{{projection=\"history\",partition=\"{partition}\"}} ");
    let lag = metrics.lines().find_map(|line| line.strip_prefix(&gauge)).unwrap();
    assert_ne!(lag, "0", "{metrics}");
}

#[tokio::test]
async fn a_projector_is_not_ready_over_empty_views_before_they_have_the_log() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let way = place.detour("USHER_POSTGRES__URL");
    // Each view of each partition keeps a silent connection, and the health check needs another.
    place.tell(&[("USHER_POSTGRES__MAX_CONNECTIONS", "24".to_owned())]);
    succeeds(&["migrate"], &place.environment).await;
    let command = Process::start(&["command"], &place.environment);
    command.ready().await;
    way.stall_on(Some("COMMIT"));
    let projector = Process::start(&["projector"], &place.environment);
    Wait::DEFAULT.every_ms(20).until("every view to commit", async || way.stalled() >= VIEWS).await;
    says(&projector, "postgres", true).await;
    says(&projector, "kafka", true).await;
    let ready = projector.readiness().await.unwrap();
    assert_eq!(ready["ready"], false, "{ready}");
    assert!(ready["parts"]["projections"].as_str().unwrap().starts_with("reading the log: "), "{ready}");
    way.stall_on(None);
    way.close_stalled();
    projector.ready().await;
}
