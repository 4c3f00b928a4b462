//! Lets the idle loops of one projection check their checkpoints with one read.

use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::Instant;
use usher_log::Partition;
use usher_log::record::Offset;

use super::STORE_POLL_INTERVAL;
use crate::store::{Store, StoreError};

/// A read of all partitions' positions. Its error is shared too, or each loop would wait for a timeout in turn.
struct PositionsRead {
    started_at: Instant,
    result: Result<Vec<Offset>, StoreError>,
}

/// The positions that one store last reported.
pub(super) struct StoredPositions {
    partition_count: u32,
    /// Checks are due at whole intervals after this time, so that they coincide.
    epoch: Instant,
    last_read: Mutex<Option<PositionsRead>>,
}

impl StoredPositions {
    pub(super) fn new(partition_count: u32, epoch: Instant) -> Self {
        Self { partition_count, epoch, last_read: Mutex::new(None) }
    }

    /// When a loop that has been idle `since` checks its position: at least half an interval later.
    pub(super) fn next_check(&self, since: Instant) -> Instant {
        let earliest = since + STORE_POLL_INTERVAL / 2;
        let into_interval_ns = (earliest - self.epoch).as_nanos() % STORE_POLL_INTERVAL.as_nanos();
        earliest + STORE_POLL_INTERVAL - Duration::from_nanos(u64::try_from(into_interval_ns).unwrap_or(0))
    }

    /// Returns the stored position of `partition`, from a read that started after `since`.
    pub(super) async fn get(
        &self,
        store: &dyn Store,
        partition: Partition,
        since: Instant,
    ) -> Result<Option<Offset>, StoreError> {
        let mut last_read = self.last_read.lock().await;
        let read = match last_read.take().filter(|read| read.started_at > since) {
            Some(read) => read,
            None => PositionsRead {
                started_at: Instant::now(),
                result: store.positions(self.partition_count).await,
            },
        };

        let positions = last_read.insert(read).result.as_ref().map_err(StoreError::clone)?;
        Ok(positions.get(partition as usize).copied())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::memory::MemoryQueues;
    use crate::store::{Batch, Checkpoint};

    #[tokio::test(start_paused = true)]
    async fn loops_share_a_read_unless_they_have_applied_a_batch_since() {
        let store = MemoryQueues::new(2);
        let idle_since = Instant::now();
        let positions = StoredPositions::new(2, idle_since);
        tokio::time::sleep_until(positions.next_check(idle_since)).await;
        assert_eq!(positions.get(&store, 0, idle_since).await, Ok(Some(0)));

        let to = Checkpoint { position: 7, ..Checkpoint::default() };
        store
            .apply(&Batch { partition: 1, follows: Checkpoint::default(), to, events: Vec::new() })
            .await
            .unwrap();
        assert_eq!(positions.get(&store, 1, idle_since).await, Ok(Some(0)), "the first read must be reused");
        assert_eq!(positions.get(&store, 1, Instant::now()).await, Ok(Some(7)));
    }

    #[tokio::test(start_paused = true)]
    async fn checks_coincide_on_whole_seconds() {
        let epoch = Instant::now();
        let positions = StoredPositions::new(1, epoch);
        let check_ms =
            |since_ms| (positions.next_check(epoch + Duration::from_millis(since_ms)) - epoch).as_millis();
        assert_eq!([0, 3, 499, 501, 1_002].map(check_ms), [1_000, 1_000, 1_000, 2_000, 2_000]);
    }
}
