//! Reads and validates the next batch of the log while the view applies the current one, so that a rebuild
//! keeps both the store and this process busy.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval, sleep};
use tokio_util::task::AbortOnDropHandle;
use usher_log::record::StoredRecord;
use usher_log::{Log, Partition, ReadError};
use usher_trace::internal::spawn_in_context;

use crate::store::{Checkpoint, Store};
use crate::validation::{ValidatedBatch, validate_records_ignoring};

const MAX_BATCH_RECORDS: usize = 4_096;
/// Number of batches that may wait while another is being applied.
const MAX_PREFETCHED_BATCHES: usize = 1;

/// A read of fewer records than this is followed by a pause, because each batch has a fixed cost.
const SMALL_READ_RECORDS: usize = 512;
/// Pause after a small read of events that the view ignores. Without it, a flood of joins would cost the
/// booking view hundreds of transactions a second that only move its checkpoint.
const IGNORED_EVENTS_DELAY: Duration = Duration::from_millis(20);

/// Raw log records and the result of validating them.
pub(crate) struct PrefetchedBatch {
    pub(crate) records: Vec<StoredRecord>,
    pub(crate) validated: ValidatedBatch,
}

/// Reads one partition in batches from a checkpoint, in a background task that stops on drop.
pub(crate) struct Prefetcher {
    batches: mpsc::Receiver<Result<PrefetchedBatch, ReadError>>,
    _reader_task: AbortOnDropHandle<()>,
}

impl Prefetcher {
    pub(crate) fn spawn(
        log: &Arc<dyn Log>,
        partition: Partition,
        from: Checkpoint,
        store: &dyn Store,
    ) -> Self {
        let (sender, batches) = mpsc::channel(MAX_PREFETCHED_BATCHES);
        let interval_between_batches = store.step_interval();
        let ignored = store.ignored_events();
        let reading =
            read_batches(Arc::clone(log), partition, from, interval_between_batches, ignored, sender);
        Self { batches, _reader_task: AbortOnDropHandle::new(spawn_in_context(reading)) }
    }

    /// Waits for the next batch. No batch follows an error or a batch with an undecodable record.
    pub(crate) async fn next(&mut self) -> Result<PrefetchedBatch, ReadError> {
        let ended = || Err(ReadError::Retryable("the log reader has stopped".to_owned()));
        self.batches.recv().await.unwrap_or_else(ended)
    }
}

async fn read_batches(
    log: Arc<dyn Log>,
    partition: Partition,
    mut checkpoint: Checkpoint,
    interval_between_batches: Duration,
    ignored: &[&str],
    steps: mpsc::Sender<Result<PrefetchedBatch, ReadError>>,
) {
    let mut reader = log.read(partition, checkpoint.position);
    let mut pace = interval(interval_between_batches);
    pace.set_missed_tick_behavior(MissedTickBehavior::Delay);

    loop {
        let mut remaining = match reader.next().await {
            Ok(records) => records,
            Err(error) => return drop(steps.send(Err(error)).await),
        };

        let is_small_read = remaining.len() < SMALL_READ_RECORDS;
        let mut only_ignored = false;
        while !remaining.is_empty() {
            let after = remaining.split_off(remaining.len().min(MAX_BATCH_RECORDS));
            let records = std::mem::replace(&mut remaining, after);
            let validated = validate_records_ignoring(partition, checkpoint, &records, ignored);
            only_ignored = validated.batch.events.is_empty() && has_new_events(&records, checkpoint);
            checkpoint = validated.batch.to;
            let can_continue = validated.can_continue();
            if steps.send(Ok(PrefetchedBatch { records, validated })).await.is_err() || !can_continue {
                return;
            }
        }

        if is_small_read {
            if only_ignored {
                sleep(IGNORED_EVENTS_DELAY).await;
            }
            pace.tick().await;
        }
    }
}

/// Whether `records` include an opening's event that follows `checkpoint`.
fn has_new_events(records: &[StoredRecord], checkpoint: Checkpoint) -> bool {
    records.iter().any(|stored| stored.offset >= checkpoint.position && stored.record.key.is_some())
}
