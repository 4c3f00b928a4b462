//! The outbox contract, tested on each implementation.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use usher_events::event::*;
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_projector::store::{Store, StoreError};
use usher_projector::webhooks::*;

use crate::contents::every_event::every_event;
use crate::support::fixtures::*;
use crate::support::harness::{RecordedDeadLetters, TempLog, WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::servers::PostgresDatabase;

pub(crate) const SIGNING_SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const LEASE_DURATION: Duration = Duration::from_mins(1);

/// The storage behind a test's outbox.
pub(crate) enum OutboxFixture {
    File(TempDir),
    Database(PostgresDatabase),
}

impl OutboxFixture {
    pub(crate) async fn all_backends() -> [Self; 2] {
        [Self::File(tempfile::tempdir().unwrap()), Self::Database(PostgresDatabase::new().await)]
    }

    /// Opens the outbox with the receiver `shop` registered at time 0, so that it gets every test event, however old.
    pub(crate) async fn open(&self, receivers: &Arc<Vec<Receiver>>) -> Arc<dyn Outbox> {
        match self {
            Self::File(dir) if dir.path().join("webhooks.redb").exists() => {}
            Self::File(dir) => {
                let receivers = [("shop".to_owned(), Timestamp(0))].into();
                let contents = OutboxContents { receivers, ..OutboxContents::default() };
                EmbeddedOutbox::restore(&dir.path().join("webhooks.redb"), &contents).unwrap();
            }
            Self::Database(database) => {
                let insert = "INSERT INTO usher_webhooks.receivers VALUES ('shop', 0) ON CONFLICT DO NOTHING";
                sqlx::query(insert).execute(&database.pool).await.unwrap();
            }
        }
        self.open_and_register(receivers).await
    }

    /// Opens the outbox as a starting process would.
    async fn open_and_register(&self, receivers: &Arc<Vec<Receiver>>) -> Arc<dyn Outbox> {
        let outbox: Arc<dyn Outbox> = match self {
            Self::File(dir) => {
                let file = dir.path().join("webhooks.redb");
                Arc::new(EmbeddedOutbox::open(&file, Arc::clone(receivers)).unwrap())
            }
            Self::Database(database) => {
                Arc::new(PostgresOutbox::new(database.pool.clone(), Arc::clone(receivers)))
            }
        };
        outbox.know(&["shop".to_owned()]).await.unwrap();
        outbox
    }

    pub(crate) async fn remove(self) {
        if let Self::Database(database) = self {
            database.remove().await;
        }
    }
}

pub(crate) fn receiver_config(url: &str) -> ReceiverConfig {
    ReceiverConfig {
        name: "shop".into(),
        url: url.into(),
        secrets: vec![SIGNING_SECRET.into()],
        prefixes: Vec::new(),
        types: Vec::new(),
        rehearsals: false,
    }
}

pub(crate) fn receivers(url: &str) -> Arc<Vec<Receiver>> {
    Arc::new(Receiver::from_configs(vec![receiver_config(url)]).unwrap())
}

pub(crate) fn unreachable_receivers() -> Arc<Vec<Receiver>> {
    receivers("http://127.0.0.1:1/")
}

async fn outbox_with_history(fixture: &OutboxFixture, facts: &[LogEntry]) -> Arc<dyn Outbox> {
    let outbox = fixture.open(&unreachable_receivers()).await;
    apply_history(&*outbox, facts, 3).await;
    outbox
}

/// A history in which Ann holds A1 and A2, swaps them and extends the hold.
fn history_with_three_webhooks() -> Vec<LogEntry> {
    to_history(
        events_until_ann_holds().into_iter().chain([hold_swapped(&["A2", "A3"]), hold_extended(at(150))]),
    )
}

async fn lease_only_queue(outbox: &dyn Outbox) -> DeliveryQueue {
    let mut queues = outbox.take("shop", 9, LEASE_DURATION).await.unwrap();
    assert_eq!(queues.len(), 1);
    queues.pop().unwrap()
}

async fn pending_ids(outbox: &dyn Outbox) -> Vec<String> {
    let queue = lease_only_queue(outbox).await;
    let messages = outbox.next(&queue, 1_000).await.unwrap();
    outbox.give_back(&queue, Duration::ZERO).await.unwrap();
    messages.into_iter().map(|message| message.id).collect()
}

/// Strips the hash suffix from a webhook id, leaving the opening, offset and index.
fn id_without_suffix(id: &str) -> &str {
    id.rsplit_once('-').unwrap().0
}

fn delivery_failure(fault: &str, refused: bool) -> DeliveryFailure {
    DeliveryFailure { fault: fault.to_owned(), refused }
}

#[tokio::test]
async fn every_hold_and_booking_event_produces_a_webhook_in_order() {
    let (history, _) = every_event();
    let mut by_outbox = Vec::new();
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history).await;
        let queue = lease_only_queue(&*outbox).await;
        let messages = outbox.next(&queue, 1_000).await.unwrap();
        let sent = messages.iter().map(|message| {
            let body: Value = serde_json::from_str(&message.body).unwrap();
            assert_eq!((&body["id"], &body["specversion"]), (&json!(message.id), &json!("1.0")));
            assert_eq!(body["source"], "/v1/openings/premiere");
            assert_eq!(body["type"], message.kind.name());
            (message.order, body)
        });
        let sent: Vec<_> = sent.collect();
        assert!(sent.is_sorted_by(|a, b| {
            a.0 < b.0 && a.1["sequence"].as_str().unwrap() < b.1["sequence"].as_str().unwrap()
        }));
        by_outbox.push(sent);
        fixture.remove().await;
    }
    assert_eq!(by_outbox[0], by_outbox[1]);
    let listed = |field: &'static str| {
        let value = |(_, body): &(MessageOrder, Value)| body[field].as_str().unwrap().to_owned();
        by_outbox[0].iter().map(value).collect::<Vec<_>>()
    };
    insta::assert_json_snapshot!(json!({
        "types": listed("type"), "subjects": listed("subject"), "first": by_outbox[0][0].1,
        "confirmed": by_outbox[0].iter().find(|(_, body)| body["type"] == "booking.confirmed").unwrap().1,
    }));
}

#[tokio::test]
async fn event_that_ends_several_holds_produces_a_webhook_for_each() {
    let released = |hold: u128, names: &[&str]| ReleasedHold {
        hold: hold_id(hold),
        showing: evening(),
        seats: seats(names),
    };
    let (ticket, state) = (ANN, TicketState::Left);
    let both = vec![released(1, &["A1", "A2"]), released(2, &["B1"])];
    let visit = EndedVisit { ticket, state, released: both.clone() };
    let ends: [Event; 3] = [
        VisitsEnded { at: at(95), visits: vec![visit] }.into(),
        VisitorLeft { at: at(95), ticket, state, released: both.clone() }.into(),
        HoldsExpired {
            at: at(95),
            holds: both.into_iter().map(|released| ExpiredHold { ticket, released }).collect(),
        }
        .into(),
    ];
    for end in ends {
        let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
        let events = events_until_ann_holds().into_iter().chain([held(ANN, hold_id(2), &["B1"]), end]);
        let outbox = outbox_with_history(&fixture, &to_history(events)).await;
        let queue = lease_only_queue(&*outbox).await;
        let sent = outbox.next(&queue, 9).await.unwrap().split_off(2);
        let ids: Vec<_> = sent.iter().map(|message| id_without_suffix(&message.id)).collect();
        assert_eq!(ids, ["premiere-10-0", "premiere-10-1"]);
        let seats = sent.iter().map(|message| {
            let mut body: Value = serde_json::from_str(&message.body).unwrap();
            body["data"]["seats"].take()
        });
        assert_eq!(seats.collect::<Vec<_>>(), [json!(["A1", "A2"]), json!(["B1"])]);
    }
}

#[tokio::test]
async fn receiver_gets_no_events_from_before_its_registration() {
    for fixture in OutboxFixture::all_backends().await {
        let before = Timestamp(Timestamp::now().0 - 1);
        let outbox = fixture.open_and_register(&unreachable_receivers()).await;
        let holds = [(1, before), (2, Timestamp::now())].map(|(hold, at)| {
            let Event::SeatsHeld(event) = held(ANN, hold_id(hold), &["A1"]) else { unreachable!() };
            SeatsHeld { at, ..event }.into()
        });
        apply_history(&*outbox, &to_history(open_queue_with(holds)), 3).await;
        let waiting = pending_ids(&*outbox).await;
        assert_eq!(waiting.iter().map(|id| id_without_suffix(id)).collect::<Vec<_>>(), ["premiere-6-0"]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn webhook_ids_differ_between_logs_at_the_same_offset() {
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let first = pending_ids(&*outbox_with_history(&fixture, &history_with_three_webhooks()).await).await;
    let later = |event: Event| match event {
        Event::SeatsHeld(mut held) => {
            held.hold = hold_id(77);
            held.into()
        }
        other => other,
    };
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let second = pending_ids(
        &*outbox_with_history(&fixture, &to_history(events_until_ann_holds().into_iter().map(later))).await,
    )
    .await;
    assert_eq!(id_without_suffix(&second[0]), id_without_suffix(&first[0]));
    assert_ne!(second[0], first[0]);
}

#[tokio::test]
async fn delivery_queue_is_leased_to_one_dispatcher_at_a_time() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let queue = lease_only_queue(&*outbox).await;
        assert_eq!(outbox.take("shop", 9, LEASE_DURATION).await.unwrap(), []);
        assert_eq!(outbox.take("somebody", 9, LEASE_DURATION).await.unwrap(), []);
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.give_back(&queue, Duration::ZERO).await.unwrap();
        // The released lease is no longer valid.
        assert_eq!(outbox.delivered(&queue, &message, LEASE_DURATION).await, Err(OutboxError::Lost));
        assert_eq!(outbox.give_back(&queue, Duration::ZERO).await, Err(OutboxError::Lost));
        let next = lease_only_queue(&*outbox).await;
        assert_eq!(outbox.next(&next, 1).await.unwrap(), [message]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn expired_lease_passes_the_queue_to_another_dispatcher() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let expired_lease = outbox.take("shop", 1, Duration::ZERO).await.unwrap().pop().unwrap();
        let other = match &fixture {
            OutboxFixture::File(_) => Arc::clone(&outbox),
            OutboxFixture::Database(_) => fixture.open(&unreachable_receivers()).await,
        };
        let queue = lease_only_queue(&*other).await;
        let message = other.next(&queue, 1).await.unwrap().pop().unwrap();
        assert_eq!(outbox.delivered(&expired_lease, &message, LEASE_DURATION).await, Err(OutboxError::Lost));
        assert_eq!(
            outbox.failed(&expired_lease, &message, &delivery_failure("x", false), LEASE_DURATION).await,
            Err(OutboxError::Lost)
        );
        other.delivered(&queue, &message, LEASE_DURATION).await.unwrap();
        assert_eq!(
            other.take("shop", 9, LEASE_DURATION).await.unwrap(),
            [],
            "a leased queue must not be taken again"
        );
        fixture.remove().await;
    }
}

#[tokio::test]
async fn failed_message_stays_first_in_its_queue_during_the_retry_delay() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox
            .failed(&queue, &message, &delivery_failure("answered 500", false), LEASE_DURATION)
            .await
            .unwrap();
        assert_eq!(outbox.take("shop", 9, LEASE_DURATION).await.unwrap(), []);

        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        let next = state.next.unwrap();
        assert_eq!((state.waiting, next.attempts, next.refusals), (3, 1, 0));
        assert_eq!((next.id, next.fault.as_deref()), (all[0].clone(), Some("answered 500")));
        fixture.remove().await;
    }
}

#[tokio::test]
async fn failed_message_is_due_again_after_the_retry_delay() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox
            .failed(&queue, &message, &delivery_failure("no", true), Duration::from_millis(20))
            .await
            .unwrap();
        WAIT.until("the retry to become due", async || {
            !outbox.take("shop", 9, Duration::ZERO).await.unwrap().is_empty()
        })
        .await;
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!(state.next.unwrap().refusals, 1);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn dead_letter_does_not_block_the_queue_and_is_first_again_when_redriven() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.bury(&queue, &message, &delivery_failure("answered 400", true), LEASE_DURATION).await.unwrap();
        outbox.give_back(&queue, Duration::ZERO).await.unwrap();
        assert_eq!(pending_ids(&*outbox).await, all[1..]);

        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((state.waiting, state.dead_count, state.dead[0].id.clone()), (2, 1, all[0].clone()));
        assert_eq!(state.dead[0].fault.as_deref(), Some("answered 400"));

        assert_eq!(outbox.dead_letter_counts().await.unwrap(), [(opening(), 1)].into());

        assert_eq!(outbox.redrive("somebody", &opening()).await.unwrap(), 0);
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 1);
        assert_eq!(outbox.dead_letter_counts().await.unwrap(), [].into());
        assert_eq!(pending_ids(&*outbox).await, all);
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        let next = state.next.unwrap();
        assert_eq!((state.waiting, state.dead_count, next.attempts, next.refusals), (3, 0, 0, 0));
        assert!(next.since > message.since || message.since > Timestamp::now());
        fixture.remove().await;
    }
}

#[tokio::test]
async fn pending_messages_and_dead_letters_survive_a_restart() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let messages = outbox.next(&queue, 2).await.unwrap();
        outbox.delivered(&queue, &messages[0], LEASE_DURATION).await.unwrap();
        outbox.bury(&queue, &messages[1], &delivery_failure("no", true), LEASE_DURATION).await.unwrap();
        outbox.give_back(&queue, Duration::ZERO).await.unwrap();
        drop(outbox);

        let outbox = fixture.open(&unreachable_receivers()).await;
        assert_eq!(pending_ids(&*outbox).await, all[2..]);
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((state.dead_count, state.dead[0].id.clone()), (1, all[1].clone()));
        let written = split_into_batches(&records(&history_with_three_webhooks()), &[1_000]).pop().unwrap();
        assert_eq!(outbox.checkpoint(PARTITION).await.unwrap().position, written.to.position);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn batch_with_a_stale_checkpoint_is_refused_and_adds_no_messages() {
    for fixture in OutboxFixture::all_backends().await {
        let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
        let all = pending_ids(&*outbox).await;
        let first = split_into_batches(&records(&history_with_three_webhooks()), &[1_000]).pop().unwrap();
        assert_eq!(outbox.apply(&first).await, Err(StoreError::Refused));
        assert_eq!(pending_ids(&*outbox).await, all);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn rebuilding_views_does_not_resend_webhooks() {
    let database = PostgresDatabase::new().await;
    let pool = database.pool.clone();
    let fixture = OutboxFixture::Database(database);
    let outbox = outbox_with_history(&fixture, &history_with_three_webhooks()).await;
    let queue = lease_only_queue(&*outbox).await;
    for message in outbox.next(&queue, 2).await.unwrap() {
        outbox.delivered(&queue, &message, LEASE_DURATION).await.unwrap();
    }
    outbox.give_back(&queue, Duration::ZERO).await.unwrap();
    let left = pending_ids(&*outbox).await;
    assert_eq!(left.len(), 1);

    sqlx::query("DELETE FROM places").execute(&pool).await.unwrap();
    apply_history(&*outbox, &history_with_three_webhooks(), 2).await;
    assert_eq!(pending_ids(&*outbox).await, left);
    fixture.remove().await;
}

#[tokio::test]
async fn two_restarting_projectors_write_each_message_once() {
    for fixture in OutboxFixture::all_backends().await {
        let disk = TempLog::new();
        disk.append(&records(&every_event().0)).await;
        let log: Arc<dyn Log> = Arc::new(disk);
        let outbox = fixture.open(&unreachable_receivers()).await;
        let stores: Vec<Arc<dyn Store>> = vec![outbox.clone(), outbox.clone()];
        let letters = Arc::new(RecordedDeadLetters::default());
        for _ in 0..3 {
            start_projections(&log, stores.clone(), &letters).stop().await;
        }
        let projections = start_projections(&log, stores.clone(), &letters);
        wait_until_caught_up(&log, &stores).await;
        projections.stop().await;
        let sent = pending_ids(&*outbox).await;

        let other = match &fixture {
            OutboxFixture::File(_) => OutboxFixture::File(tempfile::tempdir().unwrap()),
            OutboxFixture::Database(_) => OutboxFixture::Database(PostgresDatabase::new().await),
        };
        assert_eq!(sent, pending_ids(&*outbox_with_history(&other, &every_event().0).await).await);
        other.remove().await;
        fixture.remove().await;
    }
}
