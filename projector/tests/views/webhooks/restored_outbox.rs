//! The outbox after a restore: nothing undelivered is dropped, every new event is
//! sent, and history is not sent again.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;
use usher_events::event::{Event, SeatsHeld};
use usher_log::Log;
use usher_log::record::StoredRecord;
use usher_projector::judge::judge;
use usher_projector::store::Checkpoint;
use usher_projector::webhooks::{Contents, EmbeddedOutbox, Failure, Outbox, OutboxError, PostgresOutbox};

use crate::storage::resumed::log_of;
use crate::support::history::{Fact, PARTITION, continued, records};
use crate::support::servers::PostgresDatabase;
use crate::support::stage::{WAIT, start};
use crate::support::told::*;
use crate::webhooks::outbox::{Corner, receivers};

const LEASE: Duration = Duration::from_mins(1);

/// Far ahead, because a receiver gets nothing from before its first start.
fn time(second: u32) -> usher_events::time::Timestamp {
    at(2_000_000_000 + second)
}

/// One webhook each, named by the second in which it happened.
fn holds(seconds: &[u32]) -> Vec<Fact> {
    facts(seconds.iter().map(|second| {
        let Event::SeatsHeld(event) = held(ANN, hold_id((*second).into()), &[&second.to_string()]) else {
            unreachable!()
        };
        SeatsHeld { at: time(*second), ..event }.into()
    }))
}

async fn open(corner: &Corner) -> Arc<dyn Outbox> {
    corner.open(&receivers("http://127.0.0.1:1/")).await
}

async fn reaches(outbox: &dyn Outbox, records: &[StoredRecord]) {
    let end = judge(PARTITION, Checkpoint::default(), records).batch.to;
    WAIT.until("the log's end", async || outbox.checkpoint(PARTITION).await.unwrap() == end).await;
}

async fn project(outbox: &Arc<dyn Outbox>, records: &[StoredRecord]) {
    let log: Arc<dyn Log> = log_of(records).await;
    let projections = start(&log, vec![outbox.clone()], &Arc::default());
    reaches(&**outbox, records).await;
    projections.stop().await;
}

/// Delivers up to `most` webhooks, and returns their names.
async fn deliver(outbox: &Arc<dyn Outbox>, most: usize) -> Vec<u32> {
    let mut delivered = Vec::new();
    for line in outbox.take("shop", 9, LEASE).await.unwrap() {
        for message in outbox.next(&line, most).await.unwrap() {
            outbox.delivered(&line, &message, LEASE).await.unwrap();
            let body: Value = serde_json::from_str(&message.body).unwrap();
            delivered.push(body["data"]["seats"][0].as_str().unwrap().parse().unwrap());
        }
        outbox.give_back(&line).await.unwrap();
    }
    delivered
}

/// Projects `records`, delivers `delivered` webhooks, and takes a backup.
async fn backup(corner: &Corner, records: &[StoredRecord], delivered: usize) -> Contents {
    let outbox = open(corner).await;
    project(&outbox, records).await;
    deliver(&outbox, delivered).await;
    drop(outbox);
    match corner {
        Corner::File(dir) => EmbeddedOutbox::contents(&dir.path().join("webhooks.redb")).unwrap(),
        Corner::Database(database) => PostgresOutbox::contents(&database.pool, 1).await.unwrap(),
    }
}

async fn restore(corner: &Corner, contents: &Contents) {
    match corner {
        Corner::File(dir) => EmbeddedOutbox::restore(&dir.path().join("webhooks.redb"), contents).unwrap(),
        Corner::Database(database) => PostgresOutbox::restore(&database.pool, contents, &[]).await.unwrap(),
    }
}

#[tokio::test]
async fn new_events_at_reused_offsets_are_sent_and_those_of_lost_events_become_dead_letters() {
    for corner in Corner::all().await {
        let (outbox, old) = (open(&corner).await, records(&holds(&[1, 2, 3, 4, 5])));
        project(&outbox, &old).await;
        assert_eq!(deliver(&outbox, 2).await, [1, 2]);
        let line = outbox.take("shop", 1, LEASE).await.unwrap().remove(0);
        let pending = outbox.next(&line, 2).await.unwrap();
        let refusal = Failure { fault: "answered 400".into(), refused: true };
        outbox.bury(&line, &pending[0], &refusal, LEASE).await.unwrap();

        project(&outbox, &continued(&old[..2], time(10), &holds(&[11, 12, 13, 14]))).await;
        assert_eq!(outbox.delivered(&line, &pending[1], LEASE).await, Err(OutboxError::Lost));
        assert_eq!(deliver(&outbox, 99).await, [11, 12, 13, 14]);
        assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), 3);
        assert_eq!(deliver(&outbox, 99).await, [3, 4, 5]);
        corner.remove().await;
    }
}

#[tokio::test]
async fn history_that_a_restore_appends_under_a_running_projector_is_not_sent_again() {
    let takeover = |second| vec![Fact::TakenOver(time(second))];
    let old = records(&[holds(&[1]), takeover(2), holds(&[3, 4]), takeover(5), holds(&[6])].concat());
    let new = continued(&old[..4], time(10), &holds(&[11]));
    for corner in Corner::all().await {
        backup(&corner, &old, 99).await;
        let (outbox, disk) = (open(&corner).await, log_of(&[]).await);
        let projections = start(&(disk.clone() as Arc<dyn Log>), vec![outbox.clone()], &Arc::default());
        WAIT.until("readiness", async || projections.caught_up()).await;
        disk.append(&new).await;
        reaches(&*outbox, &new).await;
        projections.stop().await;
        assert_eq!(deliver(&outbox, 99).await, [11]);
        corner.remove().await;
    }
}

#[tokio::test]
async fn the_old_history_of_a_different_log_is_not_sent() {
    let other = records(&[holds(&[1, 2]), vec![Fact::TakenOver(time(20))], holds(&[21])].concat());
    for corner in Corner::all().await {
        backup(&corner, &continued(&[], time(10), &holds(&[11, 12, 13, 14])), 99).await;
        let outbox = open(&corner).await;
        project(&outbox, &other).await;
        assert_eq!(deliver(&outbox, 99).await, [21]);
        corner.remove().await;
    }
}

#[tokio::test]
async fn new_events_are_sent_when_the_views_were_dropped_during_the_restore() {
    let database = PostgresDatabase::new().await;
    let (pool, corner) = (database.pool.clone(), Corner::Database(database));
    let old = records(&holds(&[1, 2, 3, 4]));
    backup(&corner, &old, 99).await;
    sqlx::query("DELETE FROM places").execute(&pool).await.unwrap();
    let outbox = open(&corner).await;
    project(&outbox, &continued(&old[..2], time(10), &holds(&[11]))).await;
    assert_eq!(deliver(&outbox, 99).await, [11]);
    corner.remove().await;
}

#[tokio::test]
async fn a_full_and_an_incremental_backup_restore_into_an_empty_outbox_and_over_a_newer_one() {
    let old = records(&holds(&[1, 2, 3, 4, 5, 6, 7]));
    for (original, empty) in Corner::all().await.into_iter().zip(Corner::all().await) {
        let full = backup(&original, &old[..3], 1).await;
        let incremental = backup(&original, &old[..5], 2).await;
        backup(&original, &old, 2).await;
        for (corner, dead_letters) in [(empty, 0), (original, 2)] {
            restore(&corner, &full).await;
            restore(&corner, &incremental).await;
            let outbox = open(&corner).await;
            project(&outbox, &continued(&old[..5], time(10), &holds(&[11, 12]))).await;
            assert_eq!(deliver(&outbox, 99).await, [4, 11, 12]);
            assert_eq!(outbox.redrive("shop", &opening()).await.unwrap(), dead_letters);
            corner.remove().await;
        }
    }
}
