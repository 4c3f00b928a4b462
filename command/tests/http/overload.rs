//! Tests of the responses when commands cannot be decided in time.

use std::sync::Arc;
use std::time::Duration;

use futures::stream::{FuturesUnordered, StreamExt};
use usher_log::simulated::SimulatedLog;

use crate::http::fixtures::{enter, join, join_requests};
use crate::http::instance::{Instance, PARTITION_COUNT, writer_config};
use crate::http::requests::visitor;

#[tokio::test]
async fn a_full_mailbox_refuses_immediately_with_retry_after() {
    let instance = Instance::with_config(|config| config.mailbox = 0).await;
    let response = instance.send_expecting_refusal(join(&visitor('a'))).await;
    let seconds: u64 = response.headers["retry-after"].to_str().unwrap().parse().unwrap();
    assert!((1..=60).contains(&seconds), "{seconds}");
    assert_eq!(response.expect_problem(503, "overloaded")["retry_after_s"], seconds);
}

#[tokio::test]
async fn retry_after_is_randomised_under_overload() {
    let instance = Instance::with_config(|config| config.mailbox = 0).await;
    let mut seconds = std::collections::BTreeSet::new();
    for _ in 0..200 {
        let response = instance.send(&join(&visitor('a'))).await;
        seconds.insert(response.headers["retry-after"].clone().to_str().unwrap().to_owned());
    }
    assert!(seconds.len() > 1, "{seconds:?}");
}

#[tokio::test]
async fn a_command_that_times_out_gets_outcome_unknown_with_retry_after() {
    let log = Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0));
    let mut config = writer_config("http://127.0.0.1:1");
    config.patience = Duration::from_millis(50);
    let instance = Instance::on_log(log, config, None);
    let response = instance.send_expecting_refusal(join(&visitor('a'))).await;
    assert!(response.headers.contains_key("retry-after"));
    response.expect_problem(503, "outcome-unknown");
}

#[tokio::test]
async fn an_entry_is_not_refused_as_overload_when_joins_fill_the_writers_mailbox() {
    let log = Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0));
    let mut config = writer_config("http://127.0.0.1:1");
    config.mailbox = 3;
    // Nobody owns the partition yet, so every command waits.
    let instance = Instance::on_log(log, config, None);
    let crowd = join_requests(4);
    let mut joining: FuturesUnordered<_> = crowd.iter().map(|call| instance.send(call)).collect();
    joining.next().await.unwrap().expect_problem(503, "overloaded");
    let entry = enter(&visitor('a'));
    let (entered, ()) = futures::join!(instance.send(&entry), instance.own_all_partitions());
    entered.expect_problem(404, "unknown-opening");
}
