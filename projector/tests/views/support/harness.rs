//! A temporary log, and fault injection for the projections that read it.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use tempfile::TempDir;
use usher_log::embedded::EmbeddedLog;
use usher_log::record::{Offset, Record, StoredRecord};
use usher_log::{Log, LogReader, Partition, ReadError, ReportSink};
use usher_projector::dead_letter::{DeadLetter, DeadLetters};
use usher_projector::projection::{Announcer, Projections};
use usher_projector::store::{Batch, Checkpoint, Halt, OperatorAction, Skip, Store, StoreError};
use usher_testing::Wait;

use crate::support::history::PARTITION;

/// How long a test waits for a condition before it fails.
pub(crate) const WAIT: Wait = Wait::DEFAULT.every_ms(5);

/// An embedded log in a temporary directory.
pub(crate) struct TempLog {
    log: EmbeddedLog,
    _dir: TempDir,
}

impl TempLog {
    pub(crate) fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        Self { log: EmbeddedLog::open(&dir.path().join("log.usher"), 1).unwrap(), _dir: dir }
    }

    /// Appends records and waits until all are acknowledged.
    pub(crate) async fn append(&self, records: &[StoredRecord]) {
        let records: Vec<Record> = records.iter().map(|stored| stored.record.clone()).collect();
        let (count, appended) = (records.len(), Arc::new(AtomicUsize::new(0)));
        let counter = Arc::clone(&appended);
        let sink: ReportSink = Arc::new(move |reports| {
            assert!(reports.iter().all(|report| report.outcome.is_ok()));
            counter.fetch_add(reports.len(), Ordering::Relaxed);
        });
        self.log.append(PARTITION, records, &sink);
        WAIT.until("the records to be appended", async || appended.load(Ordering::Relaxed) == count).await;
    }
}

#[async_trait]
impl Log for TempLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        self.log.append(partition, records, reports);
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        self.log.read(partition, from)
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        self.log.end(partition).await
    }
}

/// Wraps a log so that readers get a few records at a time, and each batch twice.
pub(crate) struct ThrottledLog {
    pub(crate) log: Arc<dyn Log>,
    pub(crate) records_per_read: usize,
}

struct ThrottledReader {
    reader: Box<dyn LogReader>,
    buffered_batches: Vec<Vec<StoredRecord>>,
    records_per_read: usize,
}

#[async_trait]
impl Log for ThrottledLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        self.log.append(partition, records, reports);
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        let reader = self.log.read(partition, from);
        Box::new(ThrottledReader {
            reader,
            buffered_batches: Vec::new(),
            records_per_read: self.records_per_read,
        })
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        self.log.end(partition).await
    }
}

#[async_trait]
impl LogReader for ThrottledReader {
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        if self.buffered_batches.is_empty() {
            let records = self.reader.next().await?;
            let parts = records.chunks(self.records_per_read).map(<[StoredRecord]>::to_vec);
            self.buffered_batches = parts.flat_map(|part| [part.clone(), part]).rev().collect();
        }
        Ok(self.buffered_batches.pop().unwrap_or_default())
    }
}

/// The injected outcome of one call to `apply`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CallOutcome {
    /// The store applies the batch and responds normally.
    Success,
    /// The request never reaches the store.
    RequestLost,
    /// The store applies the batch, but the response is lost.
    ResponseLost,
    /// The store's client panics.
    Panic,
}

/// Wraps a store so that its first `apply` calls have the given outcomes; later calls succeed.
pub(crate) struct FaultyStore<S> {
    store: S,
    remaining_outcomes: Mutex<Vec<CallOutcome>>,
}

impl<S: Store> FaultyStore<S> {
    pub(crate) fn new(store: S, mut outcomes: Vec<CallOutcome>) -> Self {
        outcomes.reverse();
        Self { store, remaining_outcomes: Mutex::new(outcomes) }
    }
}

#[async_trait]
impl<S: Store> Store for FaultyStore<S> {
    fn projection(&self) -> &'static str {
        self.store.projection()
    }

    fn is_transactional(&self) -> bool {
        self.store.is_transactional()
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.store.checkpoint(partition).await
    }

    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.store.recover(partition).await
    }

    async fn position(&self, partition: Partition) -> Result<Offset, StoreError> {
        self.store.position(partition).await
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        let outcome = self.remaining_outcomes.lock().unwrap().pop().unwrap_or(CallOutcome::Success);
        let lost = Err(StoreError::Unavailable("disturbed".to_owned()));
        match outcome {
            CallOutcome::Success => self.store.apply(batch).await,
            CallOutcome::RequestLost => lost,
            CallOutcome::Panic => panic!("a row of another statement"),
            CallOutcome::ResponseLost => {
                self.store.apply(batch).await?;
                lost
            }
        }
    }

    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        self.store.stop(partition, stop).await
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        self.store.stopped(partition).await
    }

    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        self.store.go_on(partition, skip, act).await
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
        self.store.acts(partition).await
    }
}

/// Collects dead letters for a test to inspect.
#[derive(Default)]
pub(crate) struct RecordedDeadLetters(pub(crate) Mutex<Vec<DeadLetter>>);

#[async_trait]
impl DeadLetters for RecordedDeadLetters {
    async fn put(&self, letter: &DeadLetter) -> Result<(), String> {
        self.0.lock().unwrap().push(letter.clone());
        Ok(())
    }
}

/// Starts the projections of `stores` on a single partition.
pub(crate) fn start_projections(
    log: &Arc<dyn Log>,
    stores: Vec<Arc<dyn Store>>,
    dead_letters: &Arc<RecordedDeadLetters>,
) -> Projections {
    let dead_letters: Arc<dyn DeadLetters> = dead_letters.clone();
    Projections::start(log, 1, stores, &dead_letters, &Announcer::default())
}

/// Waits until all `stores` have reached the end of the log.
pub(crate) async fn wait_until_caught_up(log: &Arc<dyn Log>, stores: &[Arc<dyn Store>]) {
    let end = log.end(PARTITION).await.unwrap();
    for store in stores {
        WAIT.until("the view to reach the log's end", async || {
            store.position(PARTITION).await.unwrap() == end
        })
        .await;
    }
}
