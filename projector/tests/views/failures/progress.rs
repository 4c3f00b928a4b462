//! The lag that views report to processes without access to the log.

use std::sync::Arc;

use tokio_util::sync::CancellationToken;
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::progress::{Progress, ProgressReader, StoredProgress, record_end_offsets};
use usher_projector::store::Store;

use crate::contents::every_event::every_event;
use crate::support::harness::{TempLog, WAIT};
use crate::support::history::{PARTITION, records, split_into_batches};
use crate::support::servers::{PostgresFixture, RedisFixture};

#[tokio::test]
async fn stalled_views_report_lag_against_the_end_of_the_log() {
    let (redis, postgres) = (RedisFixture::new(), PostgresFixture::new().await);
    let records = records(&every_event().0);
    let disk = TempLog::new();
    disk.append(&records).await;
    let stores: Vec<Arc<dyn Store>> = vec![
        Arc::new(redis.queues()),
        Arc::new(PostgresBookings::new(postgres.pool.clone())),
        Arc::new(PostgresHistory::new(postgres.pool.clone())),
    ];
    // The queue and booking views apply one batch; the history applies none.
    let first = &split_into_batches(&records, &[7])[0];
    for store in &stores[..2] {
        store.apply(first).await.unwrap();
    }
    let reader = StoredProgress { queues: redis.queues(), pool: postgres.other_pool() };
    let read_progress = async || reader.progress(PARTITION).await.unwrap();
    assert!(
        read_progress().await.iter().all(|progress| progress.end.is_none()),
        "the log's end must be unknown before a projector runs"
    );

    let (started, stop) = (Timestamp::now(), CancellationToken::new());
    let log: Arc<dyn Log> = Arc::new(disk);
    let end_recorder = tokio::spawn(record_end_offsets(Arc::clone(&log), 1, stores, stop.clone()));
    let all_seen =
        |progress: &[Progress]| progress.len() == 3 && progress.iter().all(|progress| progress.end.is_some());
    WAIT.until("every view to record the log's end", async || all_seen(&read_progress().await)).await;
    let found = read_progress().await;
    let name_and_position = |progress: &Progress| (progress.projection.clone(), progress.position);
    let expected = [("queue", 7), ("booking", 7), ("history", 0)];
    assert_eq!(
        found.iter().map(name_and_position).collect::<Vec<_>>(),
        expected.map(|(name, at)| (name.to_owned(), at))
    );
    for progress in found {
        let end = progress.end.unwrap();
        assert_eq!(end.offset, records.len() as u64, "{}", progress.projection);
        assert!(end.at >= started);
    }
    stop.cancel();
    end_recorder.await.unwrap();
    postgres.remove().await;
}
