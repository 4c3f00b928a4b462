//! Reads and validates the next batch of the log while the view applies the current one, so that a rebuild
//! keeps both the store and this process busy.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::task::AbortOnDropHandle;
use usher_events::time::Timestamp;
use usher_log::record::StoredRecord;
use usher_log::{Log, Partition, ReadError};
use usher_telemetry::spawn_in_context;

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

/// A view pauses between batches for this fraction of the time for which records have kept arriving.
const BUSY_TIME_PER_INTERVAL: u32 = 10;

/// A view that reads events further from the present is catching up, and its pauses do not grow.
const MAX_LIVE_EVENT_AGE_MS: i64 = 10_000;

/// Spaces out small batches. A few commands in a row reach the view quickly, and a sale is applied in larger batches.
struct Pace {
    interval: Duration,
    busy_interval: Duration,
    /// When the last pause ended.
    resumed_at: Option<Instant>,
    /// Since when no read has waited for longer than `busy_interval`.
    busy_since: Instant,
}

impl Pace {
    fn new(interval: Duration, busy_interval: Duration) -> Self {
        Self { interval, busy_interval, resumed_at: None, busy_since: Instant::now() }
    }

    fn record_read(&mut self, now: Instant) {
        if self.resumed_at.is_none_or(|at| now - at > self.busy_interval) {
            self.busy_since = now;
        }
    }

    fn record_event_age(&mut self, age_ms: i64, now: Instant) {
        if age_ms.abs() > MAX_LIVE_EVENT_AGE_MS {
            self.busy_since = now;
        }
    }

    /// When to read again after a small batch.
    fn next_read_at(&mut self, now: Instant) -> Instant {
        let interval =
            ((now - self.busy_since) / BUSY_TIME_PER_INTERVAL).min(self.busy_interval).max(self.interval);
        let read_at = self.resumed_at.map_or(now, |at| now.max(at + interval));
        self.resumed_at = Some(read_at);
        read_at
    }
}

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
        let pace = Pace::new(store.step_interval(), store.busy_step_interval());
        let ignored = store.ignored_events();
        let reading = read_batches(Arc::clone(log), partition, from, pace, ignored, sender);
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
    mut pace: Pace,
    ignored: &[&str],
    steps: mpsc::Sender<Result<PrefetchedBatch, ReadError>>,
) {
    let mut reader = log.read(partition, checkpoint.position);

    loop {
        let mut remaining = match reader.next().await {
            Ok(records) => records,
            Err(error) => return drop(steps.send(Err(error)).await),
        };
        pace.record_read(Instant::now());

        let is_small_read = remaining.len() < SMALL_READ_RECORDS;
        let mut only_ignored = false;
        while !remaining.is_empty() {
            let after = remaining.split_off(remaining.len().min(MAX_BATCH_RECORDS));
            let records = std::mem::replace(&mut remaining, after);
            let validated = validate_records_ignoring(partition, checkpoint, &records, ignored);
            only_ignored = validated.batch.events.is_empty() && has_new_events(&records, checkpoint);
            if let Some(newest) = validated.batch.events.last() {
                pace.record_event_age(Timestamp::now().ms_since(newest.event.at()), Instant::now());
            }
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
            let now = Instant::now();
            let read_at = pace.next_read_at(now);
            // Even a timer that is due waits for the runtime's next millisecond.
            if read_at > now {
                sleep_until(read_at).await;
            }
        }
    }
}

/// Whether `records` include an opening's event that follows `checkpoint`.
fn has_new_events(records: &[StoredRecord], checkpoint: Checkpoint) -> bool {
    records.iter().any(|stored| stored.offset >= checkpoint.position && stored.record.key.is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the pauses, in milliseconds, after reads that each waited for this long for their records.
    fn pauses_ms(waits_ms: impl IntoIterator<Item = u64>, event_age_ms: i64) -> Vec<u128> {
        let mut pace = Pace::new(Duration::from_millis(100), Duration::from_millis(500));
        let mut now = Instant::now();
        let pause = |wait_ms| {
            let read_at = now + Duration::from_millis(wait_ms);
            pace.record_read(read_at);
            pace.record_event_age(event_age_ms, read_at);
            now = pace.next_read_at(read_at);
            (now - read_at).as_millis()
        };
        waits_ms.into_iter().map(pause).collect()
    }

    #[test]
    fn a_few_records_in_a_row_are_applied_at_the_short_interval() {
        assert_eq!(pauses_ms([60_000, 0, 0, 0], 0), [0, 100, 100, 100]);
    }

    #[test]
    fn the_interval_grows_while_records_keep_arriving_and_is_short_again_after_a_lull() {
        let pauses = pauses_ms([0; 40].into_iter().chain([600, 0]), 0);
        assert_eq!(pauses[39..], [500, 0, 100]);
    }

    #[test]
    fn the_interval_stays_short_while_a_view_catches_up() {
        assert_eq!(pauses_ms([0; 40], 60_000)[1..], [100; 39]);
    }
}
