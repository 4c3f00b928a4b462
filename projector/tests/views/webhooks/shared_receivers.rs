//! Projectors that share an outbox, but are configured with different receivers.

use std::sync::Arc;

use usher_events::event::{Event, SeatsHeld};
use usher_events::time::Timestamp;
use usher_projector::webhooks::*;

use crate::support::fixtures::*;
use crate::support::history::LogEntry;
use crate::support::servers::PostgresDatabase;
use crate::webhooks::outbox::receiver_config;

fn receiver(name: &str) -> ReceiverConfig {
    ReceiverConfig { name: name.to_owned(), ..receiver_config("http://127.0.0.1:1/") }
}

async fn start_projector(database: &PostgresDatabase, receivers: Vec<ReceiverConfig>) -> PostgresOutbox {
    let names = Vec::from_iter(receivers.iter().map(|it| it.name.clone()));
    let outbox =
        PostgresOutbox::new(database.pool.clone(), Arc::new(Receiver::from_configs(receivers).unwrap()));
    outbox.know(&names).await.unwrap();
    outbox
}

fn hold_now() -> Vec<LogEntry> {
    let Event::SeatsHeld(hold) = held(ANN, hold_id(1), &["A1"]) else { unreachable!() };
    to_history(open_queue_with([SeatsHeld { at: Timestamp::now(), ..hold }.into()]))
}

async fn receivers_with_messages(outbox: &PostgresOutbox) -> Vec<String> {
    let queues = outbox.lines(&opening()).await.unwrap();
    queues.into_iter().filter(|it| it.waiting > 0).map(|it| it.receiver).collect()
}

#[tokio::test]
async fn a_projector_queues_messages_for_a_receiver_that_only_another_has_and_obeys_its_filters() {
    let database = PostgresDatabase::new().await;
    let old = start_projector(&database, vec![receiver("shop")]).await;
    let receivers = vec![
        receiver("shop"),
        ReceiverConfig {
            types: vec![WebhookKind::SeatsHeld],
            prefixes: vec!["prem".into()],
            ..receiver("crm")
        },
        ReceiverConfig { types: vec![WebhookKind::RefundDue], ..receiver("accounts") },
        ReceiverConfig { prefixes: vec!["concert-".into()], ..receiver("promoter") },
    ];
    let new = start_projector(&database, receivers).await;

    apply_remaining(&old, &hold_now()).await;
    assert_eq!(receivers_with_messages(&new).await, ["shop", "crm"]);
    database.remove().await;
}

#[tokio::test]
async fn a_receiver_that_no_projector_has_had_for_a_quarter_of_an_hour_gets_no_more_messages() {
    let database = PostgresDatabase::new().await;
    let stopped = start_projector(&database, vec![receiver("removed"), receiver("restarting")]).await;
    let age = "UPDATE usher_webhooks.receivers
               SET configured_at = now() - make_interval(mins => CASE name WHEN 'removed' THEN 16 ELSE 14 END)";
    sqlx::query(age).execute(&database.pool).await.unwrap();

    let running = start_projector(&database, vec![receiver("shop")]).await;
    running.expire_receivers().await.unwrap();
    apply_remaining(&running, &hold_now()).await;
    assert_eq!(receivers_with_messages(&stopped).await, ["restarting"]);
    database.remove().await;
}
