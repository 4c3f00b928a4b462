//! Projection lag, as reported to operators.
//!
//! The query role has no access to the log, so the projector stores the log's last observed end offsets next
//! to each projection's checkpoints. The age of that observation shows whether the projector is still
//! running.

#[cfg(feature = "servers")]
mod stored;

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures::TryFutureExt;
use futures::future::{join_all, try_join_all};
use tokio::time::{MissedTickBehavior, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition};

#[cfg(feature = "servers")]
pub use self::stored::StoredProgress;
use crate::store::{Store, ViewError};

/// How often a projector reads the log's end offsets.
const END_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The timeout for saving the log's end offsets, so that one hanging store does not block the others.
const WRITE_TIMEOUT: Duration = Duration::from_secs(3);

/// The end offsets of all log partitions at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EndOffsets {
    /// The next offset to be written, indexed by partition.
    pub offsets: Vec<Offset>,
    /// When a projector read the offsets.
    pub at: Timestamp,
}

/// The end offset of one log partition at one time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EndOffset {
    /// The next offset to be written.
    pub offset: Offset,
    /// When a projector read the offset.
    pub at: Timestamp,
}

/// The progress of one projection of a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Progress {
    /// The projection's name, e.g. `queue`.
    pub projection: String,
    /// The next offset that the projection will apply.
    pub position: Offset,
    /// The log's end as last observed by the projector; `None` if no projector has ever run.
    pub end: Option<EndOffset>,
}

/// Reads the progress of projections.
#[async_trait]
pub trait ProgressReader: Send + Sync + 'static {
    /// Returns the progress of each projection of `partition`.
    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError>;

    /// Like [`Self::progress`], for all of the log's `partitions`, in order.
    async fn progress_by_partition(&self, partitions: u32) -> Result<Vec<Vec<Progress>>, ViewError>;

    /// Returns the progress of at least the queue view, without depending on the other views' store.
    async fn queue_progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        self.progress(partition).await
    }

    /// Returns the names of the projections of `partition` that are paused during a burst of writes.
    async fn deferred(&self, _: Partition) -> Result<Vec<String>, ViewError> {
        Ok(Vec::new())
    }
}

/// Polls the log's end offsets and saves them in each of `stores` until `stop` is cancelled. Runs apart from
/// the projections, so that a stalled projection's lag keeps growing.
pub async fn record_end_offsets(
    log: Arc<dyn Log>,
    partitions: u32,
    stores: Vec<Arc<dyn Store>>,
    stop: CancellationToken,
) {
    let mut ticks = tokio::time::interval(END_POLL_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while stop.run_until_cancelled(ticks.tick()).await.is_some() {
        let reads = (0..partitions).map(|partition| {
            log.end(partition)
                .inspect_err(move |fault| debug!(partition, %fault, "failed to read the log's end offset"))
        });
        let Ok(offsets) = try_join_all(reads).await else { continue };
        let ends = EndOffsets { offsets, at: Timestamp::now() };
        let results =
            join_all(stores.iter().map(|store| timeout(WRITE_TIMEOUT, store.keep_ends(&ends)))).await;
        for (store, result) in stores.iter().zip(results) {
            if let Ok(Err(fault)) = result {
                debug!(projection = store.projection(), %fault, "failed to store the log's end offset");
            }
        }
    }
}

/// Reads the progress of projections that run in the same process as the log.
pub struct InProcessProgress {
    /// The log that the projections read.
    pub log: Arc<dyn Log>,
    /// The projections' stores.
    pub stores: Vec<Arc<dyn Store>>,
}

#[async_trait]
impl ProgressReader for InProcessProgress {
    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        let unreadable = |reason: String| ViewError { view: "projections' progress", reason };
        // Read the positions before the end offset, so that no position exceeds it.
        let mut progress = Vec::with_capacity(self.stores.len());
        for store in &self.stores {
            let position = store.position(partition).await.map_err(|error| unreadable(error.to_string()))?;
            progress.push(Progress { projection: store.projection().to_owned(), position, end: None });
        }
        let offset = self.log.end(partition).await.map_err(|error| unreadable(error.to_string()))?;
        let end = EndOffset { offset, at: Timestamp::now() };
        Ok(progress.into_iter().map(|entry| Progress { end: Some(end), ..entry }).collect())
    }

    async fn progress_by_partition(&self, partitions: u32) -> Result<Vec<Vec<Progress>>, ViewError> {
        try_join_all((0..partitions).map(|partition| self.progress(partition))).await
    }
}
