//! The loop that keeps one view of one partition up to date with the log.

mod defer;
mod outage;
mod stored_positions;
mod verify;

use std::collections::BTreeSet;
use std::fmt::Display;
use std::panic::{AssertUnwindSafe, resume_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use futures::FutureExt;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};
use tracing::{debug, error, info, warn};
use usher_events::time::Timestamp;
use usher_log::record::{Offset, StoredRecord};
use usher_log::{Log, Partition, ReadError};
use usher_telemetry::{LogContext, spawn_in_context};

use self::outage::Outage;
use self::stored_positions::StoredPositions;
use crate::dead_letter::{DeadLetter, DeadLetters};
use crate::lag::{self, LagTracker, LagTrackers};
use crate::prefetch::{PrefetchedBatch, Prefetcher};
use crate::store::{Batch, Checkpoint, Halt, Store, StoreError, ViewChange};
use crate::traced;
use crate::validation::ValidatedBatch;

pub use crate::admin::{ProjectionStatus, inspect, resume, skip};
pub use crate::announcer::Announcer;

/// How often a halted projection checks whether it was resumed, and an idle one whether its stored checkpoint
/// has changed.
const STORE_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Text in the halt reason that an old build (a9d1706) stores for an event type it does not know.
const LEGACY_UNKNOWN_EVENT_REASON: &str = "unknown event";

/// All projections of this process.
pub struct Projections {
    log: Arc<dyn Log>,
    partition_count: u32,
    dead_letters: Arc<dyn DeadLetters>,
    announcer: Announcer,
    stop: CancellationToken,
    tasks: TaskTracker,
    trackers: LagTrackers,
    started_at: Instant,
}

impl Projections {
    /// Starts one loop for each store and partition, in the current runtime.
    pub fn start(
        log: &Arc<dyn Log>,
        partitions: u32,
        stores: Vec<Arc<dyn Store>>,
        dead_letters: &Arc<dyn DeadLetters>,
        announcer: &Announcer,
    ) -> Self {
        let projections = Self {
            log: Arc::clone(log),
            partition_count: partitions,
            dead_letters: Arc::clone(dead_letters),
            announcer: announcer.clone(),
            stop: CancellationToken::new(),
            tasks: TaskTracker::new(),
            trackers: LagTrackers::default(),
            started_at: Instant::now(),
        };
        stores.into_iter().for_each(|store| projections.add(&store));
        let polling = lag::poll_log_ends(Arc::clone(log), Arc::clone(&projections.trackers));
        projections.tasks.spawn(projections.stop.clone().run_until_cancelled_owned(polling));
        projections
    }

    /// Starts the projection loops for an additional store.
    pub fn add(&self, store: &Arc<dyn Store>) {
        let failing_partitions = Arc::new(AtomicUsize::new(0));
        let stored_positions = Arc::new(StoredPositions::new(self.partition_count, self.started_at));
        for partition in 0..self.partition_count {
            let tracker = lag::register_tracker(&mut self.trackers.lock(), store.projection(), partition);
            let projection = Projection {
                log: Arc::clone(&self.log),
                store: Arc::clone(store),
                dead_letters: Arc::clone(&self.dead_letters),
                announcer: self.announcer.clone(),
                stop: self.stop.clone(),
                partition,
                partition_count: self.partition_count,
                tracker,
                failing_partitions: Arc::clone(&failing_partitions),
                stored_positions: Arc::clone(&stored_positions),
                is_replacing_foreign_view: AtomicBool::new(false),
            };
            self.tasks.spawn(LogContext::projection(store.projection(), partition).scope(projection.run()));
        }
    }

    /// Restricts projecting and reporting to `partitions`. Until this is called, all partitions are
    /// projected. A batch in progress is finished first.
    pub fn assign(&self, partitions: &BTreeSet<Partition>) {
        self.trackers.lock().iter().for_each(|tracker| tracker.assign(partitions));
    }

    /// Whether every projection that has not halted has reached the end of the log at least once.
    pub fn caught_up(&self) -> bool {
        self.trackers.lock().iter().all(|tracker| tracker.has_caught_up() || tracker.halt_reason().is_some())
    }

    /// Returns the largest known lag of any projection, in records.
    pub fn max_lag(&self) -> u64 {
        self.trackers.lock().iter().filter_map(|tracker| tracker.lag()).max().unwrap_or(0)
    }

    /// Describes each projection that has halted until an operator intervenes.
    pub fn stopped(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.halt_reason()).collect()
    }

    /// Describes each projection that lags and has made no recent progress. These recover without
    /// intervention.
    pub fn stalled(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.stall_message()).collect()
    }

    /// Describes each projection that is paused until a burst of writes has passed.
    pub fn deferred(&self) -> Vec<String> {
        self.trackers.lock().iter().filter_map(|tracker| tracker.deferral_message()).collect()
    }

    /// Stops all loops after their current batch. A batch is never cancelled halfway, because that would
    /// leave a database transaction open.
    pub async fn stop(self) {
        self.stop.cancel();
        self.tasks.close();
        self.tasks.wait().await;
    }
}

struct Projection {
    log: Arc<dyn Log>,
    store: Arc<dyn Store>,
    dead_letters: Arc<dyn DeadLetters>,
    announcer: Announcer,
    stop: CancellationToken,
    partition: Partition,
    /// The log's partition count.
    partition_count: u32,
    tracker: Arc<LagTracker>,
    /// Number of this projection's partitions that currently cannot be updated.
    failing_partitions: Arc<AtomicUsize>,
    stored_positions: Arc<StoredPositions>,
    /// Whether the view is being rebuilt because it came from another log. Only that rebuild is reported as a halt:
    /// one that an operator requested must not make a supervisor replace the process.
    is_replacing_foreign_view: AtomicBool,
}

/// Why a projection's loop was interrupted.
enum Interruption {
    /// The stored checkpoint differs from the expected one and must be read again.
    CheckpointMismatch,
    /// The log or the store is temporarily unavailable.
    Unavailable(String),
    /// The log permanently cannot be read from this position.
    LogUnreadable(String),
    /// A record cannot be applied.
    PoisonRecord(Box<StoredRecord>, String),
    /// The process is shutting down, or the partition was revoked.
    Cancelled,
}

impl From<StoreError> for Interruption {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::Refused => Self::CheckpointMismatch,
            other => Self::Unavailable(other.to_string()),
        }
    }
}

impl From<ReadError> for Interruption {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Retryable(_) => Self::Unavailable(error.to_string()),
            ReadError::Terminal(_) => Self::LogUnreadable(error.to_string()),
        }
    }
}

/// Why a halt could not be recorded.
#[derive(Debug, thiserror::Error)]
enum HaltError {
    #[error("{0}")]
    DeadLetter(String),
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl Projection {
    async fn run(mut self) {
        let shutdown = self.stop.clone();
        while let Some(revoked) = self.tracker.next_assignment(&shutdown).await {
            self.stop = revoked;
            self.run_while_assigned().await;
        }
    }

    async fn run_while_assigned(&self) {
        let store = Arc::clone(&self.store);
        let log = Arc::clone(&self.log);
        let partition = self.partition;
        let _maintenance =
            AbortOnDropHandle::new(spawn_in_context(async move { store.maintain(&*log, partition).await }));

        let mut outage = Outage::default();
        let mut suspected = None;
        while !self.stop.is_cancelled() {
            match self.run_until_interrupted(&mut outage).await {
                Interruption::Cancelled => break,
                Interruption::CheckpointMismatch => self.handle_checkpoint_mismatch(&mut outage).await,
                Interruption::Unavailable(reason) => self.back_off(&mut outage, &reason).await,
                Interruption::LogUnreadable(reason) => {
                    if !outage.is_logged {
                        let projection = self.store.projection();
                        let partition = self.partition;
                        error!(projection, partition, reason, "this projection cannot continue reading");
                    }
                    self.report_halt(&reason);
                    self.back_off(&mut outage, &reason).await;
                }
                // Retry once before halting: if the store was emptied, every record fails until the view is
                // rebuilt.
                Interruption::PoisonRecord(record, _)
                    if suspected.replace(record.offset) != Some(record.offset) => {}
                Interruption::PoisonRecord(record, reason) => {
                    if let Err(error) = self.halt(*record, reason, &outage).await {
                        self.back_off(&mut outage, &error.to_string()).await;
                    }
                }
            }
        }

        if outage.reset() {
            self.failing_partitions.fetch_sub(1, Ordering::Relaxed);
        }
    }

    /// Handles a checkpoint changed by another projector or by a store rollback. Backs off if that happens
    /// twice without a successful batch in between.
    async fn handle_checkpoint_mismatch(&self, outage: &mut Outage) {
        metrics::counter!("usher_projection_refused_total", &self.metric_labels()).increment(1);
        let projection = self.store.projection();
        let partition = self.partition;
        debug!(projection, partition, "another process advanced this view; reloading its checkpoint");
        if std::mem::replace(&mut outage.had_checkpoint_mismatch, true) {
            self.pause(outage.next_retry_delay()).await;
        }
    }

    async fn back_off(&self, outage: &mut Outage, reason: &str) {
        self.tracker.record_error(reason);
        if !outage.is_logged {
            let projection = self.store.projection();
            let partition = self.partition;
            // An outage affects all partitions, so only the first one logs a warning.
            if self.failing_partitions.fetch_add(1, Ordering::Relaxed) == 0 {
                warn!(projection, partition, reason, "the view cannot be updated; retrying");
            } else {
                debug!(projection, partition, reason, "the view cannot be updated; retrying");
            }
        }
        outage.is_logged = true;
        self.pause(outage.next_retry_delay()).await;
    }

    /// Sleeps for `wait`, or until the projection is cancelled.
    async fn pause(&self, wait: Duration) {
        self.stop.run_until_cancelled(tokio::time::sleep(wait)).await;
    }

    /// Reads the checkpoint, then applies batches until an error or cancellation.
    async fn run_until_interrupted(&self, outage: &mut Outage) -> Interruption {
        match AssertUnwindSafe(self.follow_log(outage)).catch_unwind().await {
            Ok(Ok(never)) => match never {},
            Ok(Err(interruption)) => interruption,
            // sqlx can panic on a row of another client's statement, which a transaction-mode pooler may deliver.
            Err(_) if self.store.is_transactional() => {
                Interruption::Unavailable("the projection panicked; the log has the cause".to_owned())
            }
            Err(panic) => resume_unwind(panic),
        }
    }

    async fn follow_log(&self, outage: &mut Outage) -> Result<std::convert::Infallible, Interruption> {
        self.stop.run_until_cancelled(self.verify()).await.ok_or(Interruption::Cancelled)??;
        let mut checkpoint = self.load_checkpoint().await?;
        // Read this after the checkpoint, because an operator may have started a rebuild during a halt.
        let mut rebuild_until =
            self.stop.run_until_cancelled(self.rebuild_target()).await.ok_or(Interruption::Cancelled)??;

        let mut prefetcher = Prefetcher::spawn(&self.log, self.partition, checkpoint, &*self.store);
        loop {
            if self.stop.is_cancelled() {
                return Err(Interruption::Cancelled);
            }
            if let Some(until) = rebuild_until
                && self.finish_rebuild(checkpoint, until).await?
            {
                rebuild_until = None;
            }

            self.tracker.set_position(checkpoint.position);
            self.wait_while_deferred(&checkpoint).await?;
            self.apply_next_batch(&mut prefetcher, &mut checkpoint).await?;

            if !self.is_replacing_foreign_view.load(Ordering::Relaxed) {
                self.tracker.clear_errors();
            }
            if outage.reset() {
                let projection = self.store.projection();
                let partition = self.partition;
                let position = checkpoint.position;
                if self.failing_partitions.fetch_sub(1, Ordering::Relaxed) == 1 {
                    info!(
                        projection,
                        partition, position, "resumed; all partitions of this projection have recovered"
                    );
                } else {
                    debug!(projection, partition, position, "resumed");
                }
            }
        }
    }

    /// Waits while the projection is halted, then returns the stored checkpoint.
    async fn load_checkpoint(&self) -> Result<Checkpoint, Interruption> {
        let mut logged = false;
        while let Some(stop) = self.store.stopped(self.partition).await? {
            if self.is_halt_obsolete(&stop).await? {
                info!(projection = self.store.projection(), partition = self.partition, %stop, "trying again");
                resume(&*self.store, self.partition, "usher").await?;
                continue;
            }

            if !logged {
                error!(
                    projection = self.store.projection(),
                    partition = self.partition,
                    offset = stop.offset,
                    reason = stop.reason,
                    "this projection has stopped: an operator must resume it or skip the record"
                );
                logged = true;
            }

            self.set_halted_gauge(1.0);
            self.report_halt(&stop);
            self.pause(STORE_POLL_INTERVAL).await;
            if self.stop.is_cancelled() {
                return Err(Interruption::Cancelled);
            }
        }

        self.set_halted_gauge(0.0);
        Ok(self.store.recover(self.partition).await?)
    }

    /// Whether a stored halt no longer applies: an older build halted on an event that it did not know, or
    /// another projector has applied the record since.
    async fn is_halt_obsolete(&self, stop: &Halt) -> Result<bool, StoreError> {
        let is_unknown_event = stop.reason.contains(LEGACY_UNKNOWN_EVENT_REASON);
        Ok(is_unknown_event || self.store.position(self.partition).await? > stop.offset)
    }

    async fn apply_next_batch(
        &self,
        prefetcher: &mut Prefetcher,
        checkpoint: &mut Checkpoint,
    ) -> Result<(), Interruption> {
        let idle_since = Instant::now();
        let check_at = self.stored_positions.next_check(idle_since);
        tokio::select! {
            step = prefetcher.next() => self.apply(step?, checkpoint).await,
            () = self.stop.cancelled() => Err(Interruption::Cancelled),
            () = tokio::time::sleep_until(check_at) => self.check_stored_position(checkpoint, idle_since).await,
        }
    }

    /// Detects that the store has lost its latest writes, if this loop has applied nothing `since`.
    async fn check_stored_position(
        &self,
        checkpoint: &Checkpoint,
        since: Instant,
    ) -> Result<(), Interruption> {
        let stored = self.stored_positions.get(&*self.store, self.partition, since).await?;
        if stored == Some(checkpoint.position) { Ok(()) } else { Err(Interruption::CheckpointMismatch) }
    }

    async fn apply(&self, step: PrefetchedBatch, checkpoint: &mut Checkpoint) -> Result<(), Interruption> {
        let PrefetchedBatch { records, validated: ValidatedBatch { batch, voids, mut poison, newer } } = step;
        self.verify_continuity(*checkpoint, &records, &voids).await?;
        self.report_fenced_records(&voids);

        if batch.to.position > checkpoint.position {
            self.tracker.set_drawing(batch.has_draw_step());
            match self.store.apply(&batch).await {
                Ok(()) => {
                    *checkpoint = batch.to;
                    self.announce(&batch);
                    traced::record_view_spans(&records, self.store.projection());
                }
                Err(StoreError::Poison { offset, reason }) => {
                    self.apply_events_before(&batch, offset).await?;
                    poison = Some((offset, reason));
                }
                Err(error) => return Err(error.into()),
            }
        }

        let Some((offset, reason)) = poison else {
            // Do not store a halt for an unknown event, because a newer projector sharing the store can
            // continue.
            let unreadable =
                |(offset, reason)| Err(Interruption::LogUnreadable(format!("offset {offset}: {reason}")));
            return newer.map_or(Ok(()), unreadable);
        };
        let record = records.into_iter().find(|stored| stored.offset == offset);
        Err(record.map_or(Interruption::CheckpointMismatch, |record| {
            Interruption::PoisonRecord(Box::new(record), reason)
        }))
    }

    /// Applies the events that precede a poison event in its batch, so that the checkpoint is exactly at that
    /// event.
    async fn apply_events_before(&self, batch: &Batch, offset: Offset) -> Result<(), Interruption> {
        let stored = self.store.checkpoint(self.partition).await?;
        if let Some(part) = batch.between(stored, offset) {
            self.store.apply(&part).await?;
        }
        let mut applied = batch.clone();
        applied.events.retain(|located| located.offset < offset);
        applied.to.position = offset;
        self.announce(&applied);
        Ok(())
    }

    fn report_fenced_records(&self, voids: &[Offset]) {
        if let Some(first) = voids.first() {
            let name = self.store.projection();
            metrics::counter!("usher_void_records_total", "reader" => name).increment(voids.len() as u64);
            let count = voids.len();
            warn!(
                projection = name,
                partition = self.partition,
                first,
                count,
                "ignored records from a fenced writer"
            );
        }
    }

    /// Halts the projection: logs an error, dead-letters the record and stores the reason.
    async fn halt(&self, record: StoredRecord, reason: String, outage: &Outage) -> Result<(), HaltError> {
        let projection = self.store.projection();
        let partition = self.partition;
        let stop = Halt { offset: record.offset, reason: reason.clone(), at: Timestamp::now() };
        if !outage.is_logged {
            let offset = stop.offset;
            error!(projection, partition, offset, reason, "a record cannot be applied: stopping");
        }
        self.set_halted_gauge(1.0);
        self.report_halt(&stop);
        let letter = DeadLetter { projection, partition, record, reason };
        self.dead_letters.put(&letter).await.map_err(HaltError::DeadLetter)?;
        Ok(self.store.stop(partition, &stop).await?)
    }

    fn announce(&self, batch: &Batch) {
        let mut openings: Vec<_> = batch.events.iter().map(|located| &located.opening).collect();
        openings.sort_unstable();
        openings.dedup();
        metrics::counter!("usher_projected_events_total", &self.metric_labels())
            .increment(batch.events.len() as u64);
        let openings = openings.into_iter().cloned().collect();
        self.announcer.announce(ViewChange {
            partition: self.partition,
            position: batch.to.position,
            openings,
        });
    }

    fn report_halt(&self, reason: &impl Display) {
        let projection = self.store.projection();
        let partition = self.partition;
        self.tracker.record_halt(format!("{projection} of partition {partition}: {reason}"));
    }

    fn set_halted_gauge(&self, value: f64) {
        metrics::gauge!("usher_projection_stopped", &self.metric_labels()).set(value);
    }

    fn metric_labels(&self) -> [(&'static str, String); 2] {
        [("projection", self.store.projection().to_owned()), ("partition", self.partition.to_string())]
    }
}
