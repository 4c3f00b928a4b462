//! A sale on the separate roles, also while the owner is killed or paused.

use std::time::{Duration, Instant};

use usher_testing::{ApiClient, Process, Visitor, until};

use crate::setup::operator::answers_operators;
use crate::support::crowd::Load;
use crate::support::machine;
use crate::support::roles::{Roles, whole_journey};
use crate::support::servers::Deployment;

/// Of the two visitors of each journey both entered, and one booked.
async fn analysts_see_the_funnel(place: &Deployment) {
    let pool = sqlx::PgPool::connect(place.told("USHER_POSTGRES__URL")).await.unwrap();
    let funnel = "SELECT joined, admitted, entered, held, booked FROM analytics.funnel_v1 ORDER BY opening";
    until("the funnel", async || {
        let rows: Vec<(i64, i64, i64, i64, i64)> = sqlx::query_as(funnel).fetch_all(&pool).await.unwrap();
        if rows == [(2, 2, 2, 1, 1); 4] { Ok(()) } else { Err(rows) }
    })
    .await;
    pool.close().await;
}

/// With another number they would look for an opening in another's partition.
async fn queries_need_the_logs_number_of_partitions(place: &Deployment) {
    let mut environment = place.environment.clone();
    environment.push(("USHER_LOG__PARTITIONS".to_owned(), "5".to_owned()));
    let mut query = Process::start(&["query"], &environment);
    assert_eq!(query.exited().await, Some(1), "{}", query.log());
    let said = "built from a log with 4 partitions, but 5 are configured";
    assert!(query.log().contains(said), "{}", query.log());
}

/// `GET` goes to `query` behind a proxy, and so does who reads about the interface.
async fn queries_tell_of_all_routes(roles: &Roles) {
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
async fn from_the_lobby_to_the_booking_over_the_servers() {
    let _permit = machine::beside_others().await;
    let place = Deployment::new().await;
    let mut roles = Roles::start(&place, 2).await;
    for role in [&roles.commands[0], &roles.projector, &roles.query] {
        answers_operators(role).await;
    }
    queries_tell_of_all_routes(&roles).await;
    // Whichever instance is asked first, the owner decides.
    for (opening, first) in [("journey-a", 0), ("journey-b", 1), ("journey-c", 0), ("journey-d", 1)] {
        let mut doors = roles.doors(opening);
        doors.commands.rotate_left(first);
        whole_journey(&doors).await;
    }
    analysts_see_the_funnel(&place).await;
    queries_need_the_logs_number_of_partitions(&place).await;
    for command in &mut roles.commands {
        command.stop().await;
    }
    roles.projector.stop().await;
    roles.query.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a trial: ten failovers under load"]
async fn nothing_acknowledged_is_lost_when_the_owner_is_killed_ten_times() {
    let _permit = machine::alone().await;
    let place = Deployment::new().await;
    let mut roles = Roles::start(&place, 2).await;
    let doors = roles.doors("journey");
    doors.schedule(3_000, 200).await;
    let load = Load::start(&doors, 16, 3_000);
    let mut gaps = Vec::new();
    for round in 0..10 {
        load.go_on(100, Duration::from_secs(60)).await;
        let owner = roles.owner("journey").await;
        let killed = Instant::now();
        roles.commands[owner].kill();
        // In every other round only a takeover by the survivor can acknowledge the join.
        let stays_down = round % 2 == 0;
        if !stays_down {
            roles.commands[owner].start_again();
        }
        let survivor = ApiClient { commands: vec![roles.commands[1 - owner].url()], ..doors.clone() };
        let joined = Visitor::new().join(&survivor).await;
        assert_eq!(joined.status, 201);
        gaps.push(killed.elapsed());
        if stays_down {
            roles.commands[owner].start_again();
        }
        roles.commands[owner].ready().await;
    }
    let acknowledged = load.stop().await;
    roles.check(&doors, &acknowledged).await;
    gaps.sort_unstable();
    println!(
        "the owner was killed 10 times: {} acknowledged, none lost; gaps {gaps:.1?}",
        acknowledged.len()
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a trial: a long pause under load"]
async fn a_zombie_acknowledges_nothing_that_is_not_in_the_log() {
    let _permit = machine::alone().await;
    let place = Deployment::new().await;
    let roles = Roles::start(&place, 2).await;
    let doors = roles.doors("journey");
    doors.schedule(3_000, 200).await;
    let load = Load::start(&doors, 16, 3_000);
    load.go_on(200, Duration::from_secs(60)).await;
    let owner = roles.owner("journey").await;
    roles.commands[owner].signal("STOP");
    let stopped = Instant::now();
    let survivor = ApiClient { commands: vec![roles.commands[1 - owner].url()], ..doors.clone() };
    let joined = Visitor::new().join(&survivor).await;
    assert_eq!(joined.status, 201);
    // The owner is still paused, so the survivor has taken over.
    let gap = stopped.elapsed();
    tokio::time::sleep_until((stopped + Duration::from_secs(20)).into()).await;
    roles.commands[owner].signal("CONT");
    // Everybody asks the zombie first now.
    let mut at_zombie = doors.clone();
    at_zombie.commands.rotate_left(owner);
    let more = Load::start(&at_zombie, 8, 3_000);
    more.go_on(300, Duration::from_secs(60)).await;
    let mut acknowledged = load.stop().await;
    acknowledged.extend(more.stop().await);
    roles.check(&doors, &acknowledged).await;
    println!("stopped for 20 s: {} acknowledged, none lost; gap {gap:.1?}", acknowledged.len());
}
