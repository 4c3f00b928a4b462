//! The outbox after a restore: nothing undelivered is dropped, every new event is
//! sent, and history is not sent again.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;
use usher_events::event::{Event, SeatsHeld};
use usher_log::Log;
use usher_log::record::StoredRecord;
use usher_projector::store::Checkpoint;
use usher_projector::validation::validate_records;
use usher_projector::webhooks::{
    DeliveryFailure, EmbeddedOutbox, Outbox, OutboxContents, OutboxError, PostgresOutbox,
};

use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::harness::{WAIT, start_projections};
use crate::support::history::{LogEntry, PARTITION, continued_after_restore, records};
use crate::support::servers::PostgresDatabase;
use crate::webhooks::outbox::{OutboxFixture, receivers};

const LEASE_DURATION: Duration = Duration::from_mins(1);

/// Returns one hold event for each timestamp in `seconds`. Each holds a seat named after its timestamp, so
/// that tests can identify its webhook.
fn hold_events(seconds: &[u32]) -> Vec<LogEntry> {
    to_history(seconds.iter().map(|second| {
        let Event::SeatsHeld(event) = held(ANN, hold_id((*second).into()), &[&second.to_string()]) else {
            unreachable!()
        };
        SeatsHeld { at: at(*second), ..event }.into()
    }))
}

async fn open_outbox(fixture: &OutboxFixture) -> Arc<dyn Outbox> {
    fixture.open(&receivers("http://127.0.0.1:1/")).await
}

async fn wait_for_checkpoint(outbox: &dyn Outbox, records: &[StoredRecord]) {
    let end = validate_records(PARTITION, Checkpoint::default(), records).batch.to;
    WAIT.until("the outbox to reach the log's end", async || {
        outbox.checkpoint(PARTITION).await.unwrap() == end
    })
    .await;
}

async fn project_into_outbox(outbox: &Arc<dyn Outbox>, records: &[StoredRecord]) {
    let log: Arc<dyn Log> = log_with_records(records).await;
    let projections = start_projections(&log, vec![outbox.clone()], &Arc::default());
    wait_for_checkpoint(&**outbox, records).await;
    projections.stop().await;
}

/// Delivers up to `limit` webhooks, and returns each one's event time in seconds, which identifies it.
async fn deliver_webhooks(outbox: &Arc<dyn Outbox>, limit: usize) -> Vec<u32> {
    let mut delivered = Vec::new();
    for queue in outbox.take("shop", 9, LEASE_DURATION).await.unwrap() {
        for message in outbox.next(&queue, limit).await.unwrap() {
            outbox.delivered(&queue, &message, LEASE_DURATION).await.unwrap();
            let body: Value = serde_json::from_str(&message.body).unwrap();
            delivered.push(body["data"]["seats"][0].as_str().unwrap().parse().unwrap());
        }
        outbox.give_back(&queue, Duration::ZERO).await.unwrap();
    }
    delivered
}

/// Projects `records`, delivers `delivered` webhooks, and takes a backup.
async fn project_and_back_up(
    fixture: &OutboxFixture,
    records: &[StoredRecord],
    delivered: usize,
) -> OutboxContents {
    let outbox = open_outbox(fixture).await;
    project_into_outbox(&outbox, records).await;
    deliver_webhooks(&outbox, delivered).await;
    drop(outbox);
    back_up(fixture).await
}

pub(crate) async fn back_up(fixture: &OutboxFixture) -> OutboxContents {
    match fixture {
        OutboxFixture::File(dir) => EmbeddedOutbox::contents(&dir.path().join("webhooks.redb")).unwrap(),
        OutboxFixture::Database(database) => PostgresOutbox::contents(&database.pool, 1).await.unwrap(),
    }
}

pub(crate) async fn restore(fixture: &OutboxFixture, contents: &OutboxContents) {
    match fixture {
        OutboxFixture::File(dir) => {
            EmbeddedOutbox::restore(&dir.path().join("webhooks.redb"), contents).unwrap()
        }
        OutboxFixture::Database(database) => {
            PostgresOutbox::restore(&database.pool, contents, &[]).await.unwrap()
        }
    }
}

#[tokio::test]
async fn after_a_restore_new_events_are_sent_and_lost_ones_are_dead_lettered() {
    for fixture in OutboxFixture::all_backends().await {
        let (outbox, old) = (open_outbox(&fixture).await, records(&hold_events(&[1, 2, 3, 4, 5])));
        project_into_outbox(&outbox, &old).await;
        assert_eq!(deliver_webhooks(&outbox, 2).await, [1, 2]);
        let queue = outbox.take("shop", 1, LEASE_DURATION).await.unwrap().remove(0);
        let pending = outbox.next(&queue, 2).await.unwrap();
        let refusal = DeliveryFailure { fault: "answered 400".into(), refused: true };
        outbox.bury(&queue, &pending[0], &refusal, LEASE_DURATION).await.unwrap();

        project_into_outbox(
            &outbox,
            &continued_after_restore(&old[..2], at(10), &hold_events(&[11, 12, 13, 14])),
        )
        .await;
        assert_eq!(outbox.delivered(&queue, &pending[1], LEASE_DURATION).await, Err(OutboxError::Lost));
        assert_eq!(deliver_webhooks(&outbox, 99).await, [11, 12, 13, 14]);
        let status = outbox.lines(&opening()).await.unwrap().remove(0);
        assert_eq!((status.waiting, status.dead_count), (0, 3));
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 3);
        assert_eq!(deliver_webhooks(&outbox, 99).await, [3, 4, 5]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn history_restored_under_a_running_projector_is_not_sent_again() {
    let takeover = |second| vec![LogEntry::Takeover(at(second))];
    let old = records(
        &[hold_events(&[1]), takeover(2), hold_events(&[3, 4]), takeover(5), hold_events(&[6])].concat(),
    );
    let new = continued_after_restore(&old[..4], at(10), &hold_events(&[11]));
    for fixture in OutboxFixture::all_backends().await {
        project_and_back_up(&fixture, &old, 99).await;
        let (outbox, disk) = (open_outbox(&fixture).await, log_with_records(&[]).await);
        let projections =
            start_projections(&(disk.clone() as Arc<dyn Log>), vec![outbox.clone()], &Arc::default());
        WAIT.until("the projections to catch up", async || projections.caught_up()).await;
        disk.append(&new).await;
        wait_for_checkpoint(&*outbox, &new).await;
        projections.stop().await;
        assert_eq!(deliver_webhooks(&outbox, 99).await, [11]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn after_switching_logs_only_the_new_logs_later_events_are_sent() {
    let other =
        records(&[hold_events(&[1, 2]), vec![LogEntry::Takeover(at(20))], hold_events(&[21])].concat());
    for fixture in OutboxFixture::all_backends().await {
        project_and_back_up(
            &fixture,
            &continued_after_restore(&[], at(10), &hold_events(&[11, 12, 13, 14])),
            99,
        )
        .await;
        let outbox = open_outbox(&fixture).await;
        project_into_outbox(&outbox, &other).await;
        assert_eq!(deliver_webhooks(&outbox, 99).await, [21]);
        fixture.remove().await;
    }
}

#[tokio::test]
async fn new_events_are_sent_when_the_views_were_dropped_during_the_restore() {
    let database = PostgresDatabase::new().await;
    let (pool, fixture) = (database.pool.clone(), OutboxFixture::Database(database));
    let old = records(&hold_events(&[1, 2, 3, 4]));
    project_and_back_up(&fixture, &old, 99).await;
    sqlx::query("DELETE FROM places").execute(&pool).await.unwrap();
    let outbox = open_outbox(&fixture).await;
    project_into_outbox(&outbox, &continued_after_restore(&old[..2], at(10), &hold_events(&[11]))).await;
    assert_eq!(deliver_webhooks(&outbox, 99).await, [11]);
    fixture.remove().await;
}

#[tokio::test]
async fn full_and_incremental_backups_restore_into_an_empty_or_newer_outbox() {
    let old = records(&hold_events(&[1, 2, 3, 4, 5, 6, 7]));
    for (original, empty) in
        OutboxFixture::all_backends().await.into_iter().zip(OutboxFixture::all_backends().await)
    {
        let full = project_and_back_up(&original, &old[..3], 1).await;
        let incremental = project_and_back_up(&original, &old[..5], 2).await;
        project_and_back_up(&original, &old, 2).await;
        for (fixture, dead_letters) in [(empty, 0), (original, 2)] {
            restore(&fixture, &full).await;
            restore(&fixture, &incremental).await;
            let outbox = open_outbox(&fixture).await;
            project_into_outbox(
                &outbox,
                &continued_after_restore(&old[..5], at(10), &hold_events(&[11, 12])),
            )
            .await;
            assert_eq!(deliver_webhooks(&outbox, 99).await, [4, 11, 12]);
            assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), dead_letters);
            fixture.remove().await;
        }
    }
}
