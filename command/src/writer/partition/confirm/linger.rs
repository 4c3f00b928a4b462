//! Lets joins wait briefly for their batch while they arrive fast.
//!
//! Each batch wakes the broker, every follower and every view, which costs far more than one join does.

use usher_events::time::Timestamp;

/// The longest time that a join waits.
const MAX_WAIT_MS: i64 = 20;
/// The batch leaves if no join has arrived for this long, because the clients may all be waiting for it.
const MAX_GAP_MS: i64 = 4;
/// A batch of this size leaves at once. Waiting for more would save little, and limit the rate of joins.
const FULL_BATCH: usize = 64;
/// Joins arrive fast if this many in [`MAX_WAIT_MS`] found an earlier record unconfirmed. Those of a single client that
/// waits for each response never do.
const MIN_CONCURRENT_JOINS: u32 = 8;

/// The joins that are decided but not sent, and how fast joins arrive.
#[derive(Debug, Default)]
pub(crate) struct Linger {
    unsent_count: usize,
    first_unsent_at: Timestamp,
    last_join_at: Timestamp,
    /// When the current period of counting concurrent joins began.
    counting_since: Timestamp,
    concurrent_count: u32,
    is_fast: bool,
}

impl Linger {
    /// Counts a join whose record was just queued. It `is_concurrent` if an earlier record is still unconfirmed.
    pub(crate) fn add_join(&mut self, now: Timestamp, is_concurrent: bool) {
        let elapsed_ms = now.ms_since(self.counting_since);
        if !(0..MAX_WAIT_MS).contains(&elapsed_ms) {
            self.is_fast =
                self.concurrent_count >= MIN_CONCURRENT_JOINS && (0..2 * MAX_WAIT_MS).contains(&elapsed_ms);
            (self.counting_since, self.concurrent_count) = (now, 0);
        }
        self.concurrent_count += u32::from(is_concurrent);
        if self.unsent_count == 0 {
            self.first_unsent_at = now;
        }
        (self.unsent_count, self.last_join_at) = (self.unsent_count + 1, now);
    }

    /// Stops waiting with the current joins, because they were sent or must be.
    pub(crate) fn end(&mut self) {
        self.unsent_count = 0;
    }

    /// When the batch must leave, if it may wait at all.
    pub(crate) fn deadline(&self) -> Option<Timestamp> {
        let deadline = (self.first_unsent_at.0 + MAX_WAIT_MS).min(self.last_join_at.0 + MAX_GAP_MS);
        (self.is_fast && (1..FULL_BATCH).contains(&self.unsent_count)).then_some(Timestamp(deadline))
    }

    /// Whether a batch of `record_count` records waits. Any record other than a join sends it.
    pub(super) fn holds_back(&self, record_count: usize, now: Timestamp) -> bool {
        let is_waiting = |deadline| (self.last_join_at..deadline).contains(&now);
        record_count == self.unsent_count && self.deadline().is_some_and(is_waiting)
    }
}
