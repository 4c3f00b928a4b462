//! Tests that the history and analytics views pause under peak load, and catch up afterwards.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use async_trait::async_trait;
use tokio_util::sync::CancellationToken;
use usher_log::record::{Offset, Record};
use usher_log::{Log, LogReader, Partition, ReadError, ReportSink};
use usher_projector::analytics::PostgresAnalytics;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::progress::{ProgressReader, StoredProgress, record_end_offsets};
use usher_projector::store::Store;

use crate::contents::every_event::every_event;
use crate::support::harness::{TempLog, WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{PARTITION, records};
use crate::support::servers::{PostgresDatabase, RedisFixture};

/// A log that simulates peak load by reporting an end offset that grows by 10,000 records a second, so that
/// the test does not depend on this machine's write speed.
struct PeakLoadLog {
    disk_log: TempLog,
    created_at: Instant,
    is_under_peak_load: AtomicBool,
}

#[async_trait]
impl Log for PeakLoadLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        Log::append(&self.disk_log, partition, records, reports);
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        self.disk_log.read(partition, from)
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        let simulated_records = 10 * self.created_at.elapsed().as_millis() as u64;
        Ok(self.disk_log.end(partition).await?
            + if self.is_under_peak_load.load(Ordering::Relaxed) { simulated_records } else { 0 })
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_history_and_analytics_pause_under_peak_load_and_then_catch_up() {
    let (redis, database) = (RedisFixture::new(), PostgresDatabase::new().await);
    let records = records(&every_event().0);
    let (before, during) = records.split_at(10);
    let stampede_log = Arc::new(PeakLoadLog {
        disk_log: TempLog::new(),
        created_at: Instant::now(),
        is_under_peak_load: false.into(),
    });
    stampede_log.disk_log.append(before).await;
    let log: Arc<dyn Log> = stampede_log.clone();
    let stores: Vec<Arc<dyn Store>> = vec![
        Arc::new(redis.queues()),
        Arc::new(PostgresBookings::new(database.pool.clone())),
        Arc::new(PostgresHistory::new(database.pool.clone())),
        Arc::new(PostgresAnalytics::new(database.pool.clone())),
    ];
    let (for_the_sale, deferrable) = stores.split_at(2);
    let stop = CancellationToken::new();
    let end_recorder = tokio::spawn(record_end_offsets(Arc::clone(&log), 1, stores.clone(), stop.clone()));
    let projections = start_projections(&log, stores.clone(), &Arc::default());
    WAIT.until("the views to catch up", async || projections.caught_up()).await;
    let progress = StoredProgress { queues: redis.queues(), pool: database.pool.clone() };
    let deferred = async || progress.deferred(PARTITION).await.unwrap();

    stampede_log.is_under_peak_load.store(true, Ordering::Relaxed);
    WAIT.until("analytics and history to be deferred", async || deferred().await == ["analytics", "history"])
        .await;
    WAIT.until("both deferrals to be reported", async || projections.deferred().len() == 2).await;
    stampede_log.disk_log.append(during).await;
    for store in for_the_sale {
        WAIT.until("the view to reach the log's end", async || {
            store.position(PARTITION).await.unwrap() == records.len() as u64
        })
        .await;
    }
    for store in deferrable {
        assert_eq!(store.position(PARTITION).await.unwrap(), before.len() as u64);
    }

    stampede_log.is_under_peak_load.store(false, Ordering::Relaxed);
    wait_until_caught_up(&log, &stores).await;
    assert!(projections.deferred().is_empty());
    WAIT.until("the deferral to end", async || deferred().await.is_empty()).await;
    projections.stop().await;
    stop.cancel();
    end_recorder.await.unwrap();
    database.remove().await;
}
