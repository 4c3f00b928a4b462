//! Publications of one hall and time race through two `command` instances, one of which is killed.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures::future::join_all;
use reqwest::Method;
use serde_json::json;
use usher_events::event::Event;
use usher_testing::{ApiClient, OPERATOR_KEY, halls, succeeds, until};

use crate::support::roles::RoleProcesses;
use crate::support::sale::{latest_takeovers, opening_per_partition};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

/// The number of halls that are raced for at the same time.
const HALLS: usize = 4;
/// Each hall has one race after another, until this many have begun after the kill.
const RACES_AFTER_KILL: usize = 3;
const RACES_BEFORE_KILL: usize = 4 * HALLS;

/// Returns whether the opening was published. The client retries until it has a definite response.
async fn publish(api: &ApiClient, hall: usize, year: usize) -> bool {
    let mut plan = halls::one_row(&halls::numbered("G", 7..=8));
    plan["name"] = json!(format!("Hall {hall}"));
    let body = json!({
        "title": api.opening, "opens_at": "2098-01-01T10:00:00Z", "closes_at": "2098-01-02T10:00:00Z",
        "plans": {"hall": plan},
        "showings": [{
            "showing": "evening", "title": "Evening", "plan": "hall", "venue": "Gangnam",
            "starts_at": format!("{year}-01-01T19:00:00Z"), "ends_at": format!("{year}-01-01T21:00:00Z"),
        }],
    });

    let response = api.command(Method::PUT, "", OPERATOR_KEY, Some(body)).await;
    let is_refused = response.body["type"] == "urn:usher:problem:hall-in-use";
    assert!(is_refused || matches!(response.status, 200 | 201), "{}: {response:?}", api.opening);
    !is_refused
}

/// Publishes two openings at once, each first through another instance. Returns the id of the one that wins.
async fn race(mut one: ApiClient, other: ApiClient, hall: usize, year: usize) -> String {
    one.commands.reverse();

    match tokio::join!(publish(&one, hall, year), publish(&other, hall, year)) {
        (true, false) => one.opening,
        (false, true) => other.opening,
        both => panic!("exactly one of {} and {} must be published: {both:?}", one.opening, other.opening),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_of_two_racing_publications_gets_the_hall_while_an_instance_is_killed() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let roles = RoleProcesses::start(&deployment, 2).await;
    until("both instances to own partitions", async || {
        let owners = latest_takeovers(&roles, &deployment).await.into_iter().map(|takeover| takeover.address);
        BTreeSet::from_iter(owners).len() == 2
    })
    .await;

    let finished = AtomicUsize::new(0);
    let race_for = async |hall: usize| {
        let mut winners = Vec::new();
        let mut races_after_kill = 0;
        while races_after_kill < RACES_AFTER_KILL {
            races_after_kill += usize::from(finished.load(Ordering::Relaxed) >= RACES_BEFORE_KILL);

            // Over the rounds, the rivals are in every pair of partitions, and in the same one.
            let round = winners.len();
            let [one, other] = [("a", hall), ("b", hall + round)].map(|(side, partition)| {
                let mut openings =
                    opening_per_partition(&roles, &deployment, &format!("{side}-{hall}-{round}"));
                openings.swap_remove(partition % openings.len())
            });
            winners.push(race(one, other, hall, 2100 + round).await);

            if finished.fetch_add(1, Ordering::Relaxed) + 1 == RACES_BEFORE_KILL {
                // The other halls' races are under way.
                roles.commands[0].signal("KILL");
            }
        }
        winners
    };
    let winners = BTreeSet::from_iter(join_all((0..HALLS).map(race_for)).await.into_iter().flatten());

    let events = log::valid_events(&log::read_all(&roles.log, deployment.partitions()).await);
    let published = events.into_iter().filter_map(|event| {
        let Event::OpeningScheduled(scheduled) = event else { return None };
        Some(scheduled.title)
    });
    assert_eq!(BTreeSet::from_iter(published), winners);
    succeeds(&["audit", "check", "--log", "kafka"], &deployment.environment).await;
}
