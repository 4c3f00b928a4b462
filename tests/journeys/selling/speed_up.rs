//! When the queue suddenly speeds up, visitors are admitted to the seat window at once and in order, even
//! across a restart.

use std::time::Duration;

use futures::{StreamExt, stream};
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait, succeeds};

use crate::support::machine;

const SEAT_WINDOW_CAPACITY: u32 = 200;
const REAL_VISITOR_COUNT: usize = 600;
/// The number of bots in the queue: enough that the real visitors are minutes from admission.
const BOT_COUNT: usize = 1_500;
const CONCURRENT_REQUESTS: usize = 32;
/// How long to wait for a batch of admissions: half of the opening's `enter_within_s`.
const ADMISSION_TIMEOUT: Duration = Duration::from_secs(30);

/// Joins `count` visitors, and returns them in the order of their numbers.
async fn join_visitors(client: &ApiClient, count: usize) -> Vec<Visitor> {
    let join =
        async |visitor: Visitor| (visitor.join(client).await.body["number"].as_u64().unwrap(), visitor);
    let joins = stream::repeat_with(Visitor::new).take(count).map(join);
    let mut joined: Vec<_> = joins.buffer_unordered(CONCURRENT_REQUESTS).collect().await;
    joined.sort_by_key(|(number, _)| *number);
    joined.into_iter().map(|(_, visitor)| visitor).collect()
}

async fn send_heartbeat(client: &ApiClient, fan: &Visitor) -> Value {
    let path = format!("/tickets/{}/presence", fan.ticket);
    let response = client.command(Method::POST, &path, &fan.secret, None).await;
    assert_eq!(response.status, 200, "{response:?}");
    response.body
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_bot_removal_and_restart_visitors_are_admitted_promptly_in_order() {
    let _permit = machine::heavy_permit().await;
    let data = tempfile::tempdir().unwrap();
    let settings =
        [("USHER_DATA__DIR", data.path().to_str().unwrap()), ("USHER_AUTH__OPERATOR_KEY", OPERATOR_KEY)]
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
    let mut usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    let client = ApiClient::new(vec![usher.url()], usher.url(), "gala");
    client.schedule_in(0, 1, SEAT_WINDOW_CAPACITY).await;
    let policy = client.patch("/policy", OPERATOR_KEY, json!({"max_per_source": 10_000})).await;
    assert_eq!(policy.status, 200, "{policy:?}");
    let script = client.behind_proxy("203.0.113.7");
    // Once the first bot has entered, the draw is over and later joins get their numbers at once.
    let first = Visitor::new();
    first.join(&script).await;
    first.enter(&script).await;
    join_visitors(&script, BOT_COUNT).await;
    let fans = join_visitors(&client, REAL_VISITOR_COUNT).await;
    let heartbeats = stream::iter(&fans).map(|fan| send_heartbeat(&client, fan));
    heartbeats.buffered(CONCURRENT_REQUESTS).count().await;

    let report = client.command(Method::POST, "/source-reports", OPERATOR_KEY, Some(json!({}))).await;
    let removal =
        format!("/sources/{}/tickets?reason=script", report.body["sources"][0]["source"].as_str().unwrap());
    let removed = client.command(Method::DELETE, &removal, OPERATOR_KEY, None).await;
    assert_eq!(removed.body["removed"], BOT_COUNT + 1, "{removed:?}");
    usher.kill_and_restart();
    usher.ready().await;

    for wave in fans.chunks(SEAT_WINDOW_CAPACITY as usize) {
        let admitted = async || send_heartbeat(&client, wave.last().unwrap()).await["state"] == "admitted";
        Wait::up_to(ADMISSION_TIMEOUT).until("free slots to be offered", admitted).await;
        let visit = async |fan: &Visitor| {
            for (method, status) in [(Method::PUT, 201), (Method::DELETE, 200)] {
                let response = client
                    .command(method, &format!("/tickets/{}/entry", fan.ticket), &fan.secret, None)
                    .await;
                assert_eq!(response.status, status, "{response:?}");
            }
        };
        stream::iter(wave).for_each_concurrent(CONCURRENT_REQUESTS, visit).await;
    }

    // The audit checks the admission order, and that each admission filled the seat window.
    usher.stop().await;
    let findings = data.path().join("findings.json");
    succeeds(&["audit", "check", "--json", findings.to_str().unwrap()], &settings).await;
    let findings: Value = serde_json::from_slice(&std::fs::read(findings).unwrap()).unwrap();
    assert_eq!((&findings["totals"]["missed"], &findings["short_admissions"]), (&json!(0), &json!(0)));
}
