//! Caches the views' positions, so that one read serves all waiting requests.

use std::future::Future;

use tokio::sync::Mutex;
use tokio::time::Instant;
use usher_log::Partition;
use usher_log::record::Offset;

/// A view's position in one partition, and when it was read.
#[derive(Debug, Clone, Copy)]
struct CachedPosition {
    position: Offset,
    read_at: Instant,
}

/// The cached positions of one view, by partition.
#[derive(Debug)]
pub(crate) struct PositionCache(Vec<Mutex<Option<CachedPosition>>>);

impl PositionCache {
    pub(crate) fn new(partitions: u32) -> Self {
        Self((0..partitions).map(|_| Mutex::new(None)).collect())
    }

    /// Drops the cached position of a view that has moved backwards.
    pub(crate) async fn invalidate(&self, partition: Partition) {
        if let Some(cached) = self.0.get(partition as usize) {
            *cached.lock().await = None;
        }
    }

    /// Returns the position of `partition`: the cached one if it has reached `at_least` or was read after
    /// `since`, and otherwise the result of `read`.
    pub(crate) async fn get_position<E, F>(
        &self,
        partition: Partition,
        at_least: Offset,
        since: Instant,
        read: impl FnOnce() -> F,
    ) -> Result<Offset, E>
    where
        F: Future<Output = Result<Offset, E>>,
    {
        let Some(cached) = self.0.get(partition as usize) else { return read().await };
        let mut cached = cached.lock().await;
        if let Some(CachedPosition { position, read_at }) = *cached
            && (position >= at_least || read_at >= since)
        {
            return Ok(position);
        }
        let read_at = Instant::now();
        let position = read().await?;
        *cached = Some(CachedPosition { position, read_at });
        Ok(position)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU64, Ordering};

    use super::*;

    async fn get_position(
        positions: &PositionCache,
        reads: &AtomicU64,
        at_least: Offset,
        since: Instant,
    ) -> Offset {
        let read = || async {
            tokio::task::yield_now().await;
            Ok::<_, ()>(reads.fetch_add(1, Ordering::Relaxed) + 1)
        };
        positions.get_position(0, at_least, since, read).await.unwrap()
    }

    #[tokio::test]
    async fn concurrent_waiters_share_one_position_read() {
        let (positions, reads, since) = (PositionCache::new(1), AtomicU64::new(0), Instant::now());
        let all = (0..100).map(|_| get_position(&positions, &reads, 9, since));
        assert!(futures::future::join_all(all).await.into_iter().all(|position| position == 1));
    }

    #[tokio::test]
    async fn position_is_read_again_only_if_the_cached_one_is_too_low() {
        let (positions, reads) = (PositionCache::new(1), AtomicU64::new(0));
        assert_eq!(get_position(&positions, &reads, 1, Instant::now()).await, 1);
        assert_eq!(get_position(&positions, &reads, 1, Instant::now()).await, 1);
        assert_eq!(get_position(&positions, &reads, 2, Instant::now()).await, 2);
    }
}
