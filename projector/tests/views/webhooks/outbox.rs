//! What waits for merchants: the rules of an outbox, for each of its adapters.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use usher_events::event::*;
use usher_log::Log;
use usher_projector::store::{Store, StoreError};
use usher_projector::webhooks::*;

use crate::contents::every_event::every_event;
use crate::support::fixtures::*;
use crate::support::harness::{RecordedDeadLetters, TempLog, WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, batches, records};
use crate::support::servers::PostgresDatabase;

pub(crate) const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
const LEASE: Duration = Duration::from_mins(1);

/// An outbox, and where it is.
pub(crate) enum OutboxFixture {
    File(TempDir),
    Database(PostgresDatabase),
}

impl OutboxFixture {
    pub(crate) async fn all() -> [Self; 2] {
        [Self::File(tempfile::tempdir().unwrap()), Self::Database(PostgresDatabase::new().await)]
    }

    /// The outbox as a process opens it.
    pub(crate) async fn open(&self, receivers: &Arc<Vec<Receiver>>) -> Arc<dyn Outbox> {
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

pub(crate) fn receivers(url: &str) -> Arc<Vec<Receiver>> {
    let config = |name: &str| ReceiverConfig {
        name: name.into(),
        url: url.into(),
        secrets: vec![SECRET.into()],
        prefixes: Vec::new(),
        types: Vec::new(),
    };
    Arc::new(Receiver::from_configs(vec![config("shop")]).unwrap())
}

fn unreachable_receivers() -> Arc<Vec<Receiver>> {
    receivers("http://127.0.0.1:1/")
}

async fn outbox_with_history(fixture: &OutboxFixture, facts: &[LogEntry]) -> Arc<dyn Outbox> {
    let outbox = fixture.open(&unreachable_receivers()).await;
    apply_history(&*outbox, facts, 3).await;
    outbox
}

/// Ann holds A1 and A2, then others instead, and then for longer.
fn three_messages() -> Vec<LogEntry> {
    to_history(
        events_until_ann_holds().into_iter().chain([hold_swapped(&["A2", "A3"]), hold_extended(at(150))]),
    )
}

async fn lease_only_queue(outbox: &dyn Outbox) -> DeliveryQueue {
    let mut queues = outbox.take("shop", 9, LEASE).await.unwrap();
    assert_eq!(queues.len(), 1);
    queues.pop().unwrap()
}

async fn pending_ids(outbox: &dyn Outbox) -> Vec<String> {
    let queue = lease_only_queue(outbox).await;
    let messages = outbox.next(&queue, 1_000).await.unwrap();
    outbox.give_back(&queue).await.unwrap();
    messages.into_iter().map(|message| message.id).collect()
}

/// Where a message stands, by its id: the end tells it from that of another log.
fn id_without_suffix(id: &str) -> &str {
    id.rsplit_once('-').unwrap().0
}

fn failure(fault: &str, refused: bool) -> DeliveryFailure {
    DeliveryFailure { fault: fault.to_owned(), refused }
}

#[tokio::test]
async fn everything_that_happens_to_holds_and_bookings_is_told_in_order() {
    let (history, _) = every_event();
    let mut by_outbox = Vec::new();
    for fixture in OutboxFixture::all().await {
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
async fn an_event_that_ends_several_holds_tells_of_each() {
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
async fn a_receiver_is_told_nothing_that_is_older_than_its_first_start() {
    let long_ago = |event: Event| match event {
        Event::SeatsHeld(mut held) => {
            held.at = usher_events::time::Timestamp(1_000);
            held.into()
        }
        other => other,
    };
    for fixture in OutboxFixture::all().await {
        let events = events_until_ann_holds().into_iter().map(long_ago).chain([hold_swapped(&["A2"])]);
        let outbox = outbox_with_history(&fixture, &to_history(events)).await;
        let waiting = pending_ids(&*outbox).await;
        assert_eq!(waiting.iter().map(|id| id_without_suffix(id)).collect::<Vec<_>>(), ["premiere-9-0"]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn an_id_is_never_that_of_another_logs_message_at_the_same_place() {
    let fixture = OutboxFixture::File(tempfile::tempdir().unwrap());
    let first = pending_ids(&*outbox_with_history(&fixture, &three_messages()).await).await;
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
async fn one_courier_at_a_time_has_a_line() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let queue = lease_only_queue(&*outbox).await;
        assert_eq!(outbox.take("shop", 9, LEASE).await.unwrap(), []);
        assert_eq!(outbox.take("somebody", 9, LEASE).await.unwrap(), []);
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.give_back(&queue).await.unwrap();
        // Who gave it back has it no more.
        assert_eq!(outbox.delivered(&queue, &message, LEASE).await, Err(OutboxError::Lost));
        assert_eq!(outbox.give_back(&queue).await, Err(OutboxError::Lost));
        let next = lease_only_queue(&*outbox).await;
        assert_eq!(outbox.next(&next, 1).await.unwrap(), [message]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_couriers_line_is_anothers_when_its_lease_is_over() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let expired_lease = outbox.take("shop", 1, Duration::ZERO).await.unwrap().pop().unwrap();
        let other = match &fixture {
            OutboxFixture::File(_) => Arc::clone(&outbox),
            OutboxFixture::Database(_) => fixture.open(&unreachable_receivers()).await,
        };
        let queue = lease_only_queue(&*other).await;
        let message = other.next(&queue, 1).await.unwrap().pop().unwrap();
        assert_eq!(outbox.delivered(&expired_lease, &message, LEASE).await, Err(OutboxError::Lost));
        assert_eq!(
            outbox.failed(&expired_lease, &message, &failure("x", false), LEASE).await,
            Err(OutboxError::Lost)
        );
        other.delivered(&queue, &message, LEASE).await.unwrap();
        assert_eq!(other.take("shop", 9, LEASE).await.unwrap(), [], "the lease goes on");
        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_message_that_failed_waits_and_keeps_its_place() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.failed(&queue, &message, &failure("answered 500", false), LEASE).await.unwrap();
        assert_eq!(outbox.take("shop", 9, LEASE).await.unwrap(), []);

        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        let next = state.next.unwrap();
        assert_eq!((state.waiting, next.attempts, next.refusals), (3, 1, 0));
        assert_eq!((next.id, next.fault.as_deref()), (all[0].clone(), Some("answered 500")));
        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_message_that_failed_may_go_again_when_its_time_has_come() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.failed(&queue, &message, &failure("no", true), Duration::from_millis(20)).await.unwrap();
        WAIT.until("its time", async || !outbox.take("shop", 9, Duration::ZERO).await.unwrap().is_empty())
            .await;
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!(state.next.unwrap().refusals, 1);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_dead_letter_lets_the_others_pass_until_it_is_redriven() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let message = outbox.next(&queue, 1).await.unwrap().pop().unwrap();
        outbox.bury(&queue, &message, &failure("answered 400", true), LEASE).await.unwrap();
        outbox.give_back(&queue).await.unwrap();
        assert_eq!(pending_ids(&*outbox).await, all[1..]);

        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((state.waiting, state.dead_count, state.dead[0].id.clone()), (2, 1, all[0].clone()));
        assert_eq!(state.dead[0].fault.as_deref(), Some("answered 400"));

        assert_eq!(outbox.redrive("somebody", &opening()).await.unwrap(), 0);
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 1);
        assert_eq!(pending_ids(&*outbox).await, all);
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        let next = state.next.unwrap();
        assert_eq!((state.waiting, state.dead_count, next.attempts, next.refusals), (3, 0, 0, 0));
        assert!(next.since > message.since || message.since > usher_events::time::Timestamp::now());
        fixture.remove().await;
    }
}

#[tokio::test]
async fn what_waits_and_what_is_dead_is_there_after_a_restart() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let all = pending_ids(&*outbox).await;
        let queue = lease_only_queue(&*outbox).await;
        let messages = outbox.next(&queue, 2).await.unwrap();
        outbox.delivered(&queue, &messages[0], LEASE).await.unwrap();
        outbox.bury(&queue, &messages[1], &failure("no", true), LEASE).await.unwrap();
        outbox.give_back(&queue).await.unwrap();
        drop(outbox);

        let outbox = fixture.open(&unreachable_receivers()).await;
        assert_eq!(pending_ids(&*outbox).await, all[2..]);
        let state = outbox.lines(&opening()).await.unwrap().pop().unwrap();
        assert_eq!((state.dead_count, state.dead[0].id.clone()), (1, all[1].clone()));
        let written = batches(&records(&three_messages()), &[1_000]).pop().unwrap();
        assert_eq!(outbox.checkpoint(PARTITION).await.unwrap().position, written.to.position);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn a_step_that_follows_another_place_tells_nothing() {
    for fixture in OutboxFixture::all().await {
        let outbox = outbox_with_history(&fixture, &three_messages()).await;
        let all = pending_ids(&*outbox).await;
        let first = batches(&records(&three_messages()), &[1_000]).pop().unwrap();
        assert_eq!(outbox.apply(&first).await, Err(StoreError::Refused));
        assert_eq!(pending_ids(&*outbox).await, all);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn views_that_are_made_again_tell_nobody_anything_again() {
    let database = PostgresDatabase::new().await;
    let pool = database.pool.clone();
    let fixture = OutboxFixture::Database(database);
    let outbox = outbox_with_history(&fixture, &three_messages()).await;
    let queue = lease_only_queue(&*outbox).await;
    for message in outbox.next(&queue, 2).await.unwrap() {
        outbox.delivered(&queue, &message, LEASE).await.unwrap();
    }
    outbox.give_back(&queue).await.unwrap();
    let left = pending_ids(&*outbox).await;
    assert_eq!(left.len(), 1);

    sqlx::query("DELETE FROM places").execute(&pool).await.unwrap();
    apply_history(&*outbox, &three_messages(), 2).await;
    assert_eq!(pending_ids(&*outbox).await, left);
    fixture.remove().await;
}

#[tokio::test]
async fn two_projectors_that_are_killed_write_each_message_once() {
    for fixture in OutboxFixture::all().await {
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
