//! Tests the Kafka topic of the public events while processes crash or are paused (SIGSTOP), and across restores.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::{StreamExt, stream};
use rand::RngExt;
use rdkafka::producer::{BaseProducer, Producer};
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, succeeds, until};

use crate::failures::outages::{wait_for_component_error, wait_for_component_health};
use crate::support::crowd::{AcknowledgedCommand, VisitorLoad};
use crate::support::events::{Subscriber, TOPIC_SETTING, printed_events};
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;
use crate::support::{log, machine};

const ELECTED: &str = "this projector publishes the events now";

async fn publishing_deployment() -> Deployment {
    let mut deployment = Deployment::new().await.with_events_topic();
    deployment.configure(&[("USHER_KAFKA__SESSION_TIMEOUT_MS", "3000".to_owned())]);
    deployment
}

async fn join(api: &ApiClient, visitors: usize) {
    let join_one = async |_| assert!(matches!(Visitor::new().join(api).await.status, 200 | 201));
    stream::iter(0..visitors).for_each_concurrent(32, join_one).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn publishing_starts_at_the_logs_beginning_and_survives_a_killed_and_a_paused_projector() {
    let _permit = machine::light_permit().await;
    let deployment = publishing_deployment().await;
    let mut without_topic = deployment.clone();
    without_topic.configure(&[(TOPIC_SETTING, String::new())]);
    let roles = RoleProcesses::start(&without_topic, 1).await;
    let apis = ["gala", "matinee"].map(|opening| roles.api_client(opening));
    for api in &apis {
        api.schedule_in(LONG_LOBBY_S, 4, 1).await;
        join(api, 5).await;
    }

    let mut first = Process::start(&["projector"], &deployment.environment);
    let problem = wait_for_component_error(&first, "events").await;
    assert!(problem.contains("`usher migrate` creates it"), "{problem}");
    first.ready().await;
    succeeds(&["migrate"], &deployment.environment).await;
    let mut subscriber = Subscriber::new(&deployment);
    subscriber.assert_matches_log(&deployment).await;
    wait_for_component_health(&first, "events", true).await;

    join(&apis[0], 20).await;
    first.kill_and_restart();
    join(&apis[0], 20).await;
    subscriber.assert_matches_log(&deployment).await;

    first.signal("STOP");
    let mut second = Process::start(&["projector"], &deployment.environment);
    join(&apis[1], 20).await;
    subscriber.assert_matches_log(&deployment).await;
    first.signal("CONT");
    join(&apis[1], 20).await;
    second.stop().await;
    join(&apis[1], 1).await;
    subscriber.assert_matches_log(&deployment).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_transaction_is_repeated_without_reading_the_log_again() {
    let _permit = machine::light_permit().await;
    let deployment = publishing_deployment().await;
    let roles = RoleProcesses::start(&deployment, 1).await;
    let (api, mut subscriber) = (roles.api_client("gala"), Subscriber::new(&deployment));
    api.schedule_in(LONG_LOBBY_S, 4, 1).await;
    for _ in 0..2 {
        subscriber.assert_matches_log(&deployment).await;
        // Another producer with the same transactional id makes the publisher's next transaction fail.
        let mut config = rdkafka::ClientConfig::new();
        config
            .set("bootstrap.servers", &deployment.brokers)
            .set("transactional.id", deployment.setting(TOPIC_SETTING));
        config.create::<BaseProducer>().unwrap().init_transactions(Duration::from_mins(2)).unwrap();
        join(&api, 20).await;
    }
    subscriber.assert_matches_log(&deployment).await;
    let output = roles.projector.output();
    assert!(output.matches(ELECTED).count() >= 3, "{output}");
    assert_eq!(output.matches("reading the log from its beginning").count(), 1, "{output}");
}

/// Restores `backup` into a new topic, and starts a projector and then a `command` instance on it.
async fn restore(deployment: &mut Deployment, backup: &str, suffix: &str) -> (Process, Process) {
    deployment.configure(&[("USHER_KAFKA__TOPIC", format!("{}-{suffix}", deployment.topic))]);
    succeeds(&["migrate"], &deployment.environment).await;
    succeeds(&["log", "copy", "--from", backup, "--to", "kafka"], &deployment.environment).await;
    let projector = Process::start(&["projector"], &deployment.environment);
    let problem = wait_for_component_error(&projector, "events").await;
    assert!(
        problem.contains("lacks published events"),
        "the projector must report the missing events: {problem}"
    );
    let command = Process::start(&["command"], &deployment.environment);
    command.ready().await;
    (projector, command)
}

/// Returns the events in `received` that no `event.withdrawn` has withdrawn. Asserts that each withdrawal names the
/// newest event that remains.
fn standing(received: &[Value]) -> Vec<Value> {
    let mut standing = Vec::new();
    for event in received {
        match event["type"].as_str() {
            Some("event.withdrawn") => assert_eq!(standing.pop().as_ref(), Some(&event["data"]["event"])),
            _ => standing.push(event.clone()),
        }
    }
    standing
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_restore_withdraws_exactly_the_events_that_it_lost() {
    let _permit = machine::light_permit().await;
    let (mut deployment, dir) = (publishing_deployment().await, tempfile::tempdir().unwrap());
    let [older, newer] =
        ["older.usher", "newer.usher"].map(|name| dir.path().join(name).display().to_string());
    let roles = RoleProcesses::start(&deployment, 1).await;
    let (api, mut subscriber) = (roles.api_client("gala"), Subscriber::new(&deployment));
    api.schedule_in(LONG_LOBBY_S, 4, 1).await;
    for backup in [&older, &newer] {
        join(&api, 3).await;
        succeeds(&["log", "copy", "--from", "kafka", "--to", backup], &deployment.environment).await;
    }
    // Publish more events than the publisher reads back from the topic in one batch.
    join(&api, 1_100).await;
    subscriber.assert_matches_log(&deployment).await;
    drop(roles);

    // The second restore loses five joins: three between the two backups, and two made after the first restore.
    for (backup, suffix, lost) in [(&newer, "newer", 1_100), (&older, "older", 5)] {
        let expected = subscriber.received.len() + lost + 2;
        let (mut projector, command) = restore(&mut deployment, backup, suffix).await;
        let api = ApiClient::new(vec![command.url()], command.url(), "gala");
        join(&api, 1).await;
        subscriber.wait_for(expected - 1).await;
        projector.kill_and_restart();
        join(&api, 1).await;
        subscriber.wait_for(expected).await;
        assert_eq!(subscriber.received.len(), expected);
        assert_eq!(standing(&subscriber.received), printed_events(&[], &deployment.environment).await);
    }
}

/// Returns the live bookings' seats and the revenue, in the format of `examples/consumer/sales.py`.
async fn sales_in_api(api: &ApiClient, after: &str) -> Value {
    api.caught_up(after).await;
    let (mut bookings, mut cursor) = (BTreeMap::new(), Some(String::new()));
    while let Some(page) = cursor {
        let page = api.query(&format!("/bookings?after={after}{page}"), OPERATOR_KEY).await.body;
        for booking in page["bookings"].as_array().unwrap().iter().filter(|row| row["state"] == "booked") {
            bookings.insert(booking["booking"].as_str().unwrap().to_owned(), booking["seats"].clone());
        }
        cursor = page["next"].as_str().map(|next| format!("&cursor={next}"));
    }
    let sales = api.query(&format!("/sales?after={after}"), OPERATOR_KEY).await.body;
    json!({"bookings": bookings, "revenue": {"KRW": sales["total"]["takings"]["revenue"]["amount"][0]["amount"]}})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: pauses owners and kills projectors for minutes"]
async fn a_stock_consumer_agrees_with_the_api_after_paused_owners_and_killed_projectors() {
    const SEATS: usize = 8_000;
    const TIMEOUT: Duration = Duration::from_mins(2);
    let _permit = machine::exclusive_permit().await;
    let deployment = publishing_deployment().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;
    let mut spare = Process::start(&["projector"], &deployment.environment);
    let api = roles.api_client("gala");
    api.schedule(SEATS, 100).await;
    let prices = json!({"prices": {"category_prices": {"All": {"amount": 15_000, "currency": "KRW"}}}});
    assert_eq!(api.patch("/showings/evening", OPERATOR_KEY, prices).await.status, 200);
    let load = VisitorLoad::start(&api, 16, SEATS);

    // Repeat until a pause leaves fenced records, which happens only if the owner has appends in flight.
    let (mut rounds, mut fenced) = (0, 0);
    while rounds < 6 || fenced == 0 {
        assert!(rounds < 30, "no pause left a fenced record");
        for _ in 0..2 {
            let (commands, kills_spare) = (rand::rng().random_range(20..200), rand::rng().random());
            load.wait_for_progress(commands, TIMEOUT).await;
            if kills_spare { spare.kill_and_restart() } else { roles.projector.kill_and_restart() }
        }
        let owner = roles.owner_index("gala").await;
        roles.commands[owner].signal("STOP");
        until("the takeover", async || roles.owner_index("gala").await != owner).await;
        roles.commands[owner].signal("CONT");
        roles.commands[owner].ready().await;
        let records = log::read_all(&roles.log, PARTITIONS).await;
        let stored = records.iter().flatten().count();
        (rounds, fenced) = (rounds + 1, stored - log::valid_events(&records).len());
    }
    let acknowledged = load.stop().await;
    let booked = acknowledged.iter().filter_map(|command| match command {
        AcknowledgedCommand::Booked { booking, .. } => Some(booking),
        _ => None,
    });
    let mut last = String::new();
    for booking in booked.step_by(10) {
        last = api.command(Method::DELETE, &format!("/bookings/{booking}"), OPERATOR_KEY, None).await.as_of();
    }

    let mut subscriber = Subscriber::new(&deployment);
    subscriber.assert_matches_log(&deployment).await;
    let mut python = tokio::process::Command::new("tests/events/python");
    python.args(["examples/consumer/sales.py", &deployment.brokers, deployment.setting(TOPIC_SETTING)]);
    let output = python.output().await.unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let (consumed, expected) =
        (serde_json::from_slice::<Value>(&output.stdout).unwrap(), sales_in_api(&api, &last).await);
    assert_eq!(consumed["gala"], expected);
    let sessions = (roles.projector.output() + &spare.output()).matches(ELECTED).count();
    println!(
        "{rounds} pauses, {fenced} fenced records, {sessions} publishers, {} events, {} bookings, revenue {}",
        subscriber.received.len(),
        expected["bookings"].as_object().unwrap().len(),
        expected["revenue"],
    );
}
