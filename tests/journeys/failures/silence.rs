//! Servers that are gone without a word: connections stay open, and nothing
//! comes any more.

use std::time::{Duration, Instant};

use sqlx::PgPool;

use crate::failures::outages::says;
use crate::support::crowd::{Doors, Visitor};
use crate::support::machine;
use crate::support::process::Process;
use crate::support::roles::Roles;
use crate::support::servers::Deployment;
use crate::support::way::Way;

/// When polling gives up. A step is abandoned after 20 seconds.
const PATIENCE: Duration = Duration::from_secs(120);
/// The views in Postgres.
const VIEWS: usize = 5;

/// Roles whose database falls silent when a view commits a visitor's joining;
/// where that stands.
async fn silenced(place: &Deployment, way: &Way) -> (Roles, (i32, i64)) {
    let roles = Roles::start(place, 1).await;
    let doors: Doors = roles.doors("journey");
    doors.schedule(40, 10).await;
    let joined = Visitor::new().join(&doors).await;
    doors.caught_up(&joined.as_of()).await;
    way.silent_at(Some("COMMIT"));
    let as_of = Visitor::new().join(&doors).await.as_of();
    let begun = Instant::now();
    while way.fallen() < VIEWS {
        assert!(begun.elapsed() < PATIENCE, "no view commits: {}", roles.projector.log());
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let (partition, position) = as_of.split_once('.').unwrap();
    (roles, (partition.parse().unwrap(), position.parse().unwrap()))
}

#[tokio::test]
async fn a_step_over_a_database_that_fell_silent_is_given_up_and_tried_again() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let database = PgPool::connect(place.told("USHER_POSTGRES__URL")).await.unwrap();
    let way = place.detour("USHER_POSTGRES__URL");
    let (roles, (partition, position)) = silenced(&place, &way).await;
    way.silent_at(None);
    let begun = Instant::now();
    let there = "SELECT count(*) FROM places WHERE partition = $1 AND position >= $2";
    loop {
        let there = sqlx::query_scalar::<_, i64>(there).bind(partition).bind(position);
        if there.fetch_one(&database).await.unwrap() == VIEWS as i64 {
            break;
        }
        assert!(begun.elapsed() < PATIENCE, "the views stand still: {}", roles.projector.log());
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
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
    assert_eq!(roles.projector.ended().await, Some(0), "{}", roles.projector.log());
}

#[tokio::test]
async fn views_that_stand_still_are_named_with_how_far_they_are_behind() {
    let _permit = machine::beside_others().await;
    let mut place = Deployment::new().await;
    let way = place.detour("USHER_POSTGRES__URL");
    let (roles, (partition, _)) = silenced(&place, &way).await;
    let begun = Instant::now();
    loop {
        let ready = roles.projector.readiness().await.unwrap();
        let said = ready["parts"]["projections"].as_str().unwrap_or_default();
        if said.contains(&format!("history of partition {partition} is ")) {
            assert!(said.contains(" behind the log and has not moved for "), "{said}");
            assert_eq!(ready["ready"], true, "the others go on");
            break;
        }
        assert!(begun.elapsed() < PATIENCE, "nothing is said: {ready}: {}", roles.projector.log());
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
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
    let mut migrate = Process::start(&["migrate"], &place.environment);
    assert_eq!(migrate.ended().await, Some(0), "{}", migrate.log());
    let command = Process::start(&["command"], &place.environment);
    command.ready().await;
    way.silent_at(Some("COMMIT"));
    let projector = Process::start(&["projector"], &place.environment);
    let begun = Instant::now();
    while way.fallen() < VIEWS {
        assert!(begun.elapsed() < PATIENCE, "no view commits: {}", projector.log());
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    says(&projector, "postgres", true).await;
    says(&projector, "kafka", true).await;
    let ready = projector.readiness().await.unwrap();
    assert_eq!(ready["ready"], false, "{ready}");
    assert!(ready["parts"]["projections"].as_str().unwrap().starts_with("reading the log: "), "{ready}");
    way.silent_at(None);
    way.end_the_silent();
    projector.ready().await;
}
