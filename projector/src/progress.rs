//! How far projections are behind the log, as operators see it.
//!
//! Who answers queries does not know the log. So a projector keeps, beside
//! the checkpoints of each projection, where the log ended when it last looked.
//! A projector that is gone is told by how long ago that was.

#[cfg(feature = "servers")]
mod stored;

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures::future::{join_all, try_join_all};
use tokio::time::{MissedTickBehavior, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition};

#[cfg(feature = "servers")]
pub use self::stored::StoredProgress;
#[cfg(feature = "servers")]
#[allow(deprecated)]
pub use crate::deprecated::Kept;
pub use crate::deprecated::progress::*;
use crate::store::{Store, ViewError};

/// How often a projector looks where the log ends.
const END_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A store that hangs delays the next write to the others by no more than this.
const WRITE_TIMEOUT: Duration = Duration::from_secs(3);

/// Where each partition of the log ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EndOffsets {
    /// By partition: the offset that comes next.
    pub offsets: Vec<Offset>,
    /// When a projector looked.
    pub at: Timestamp,
}

/// Where one partition of the log ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EndOffset {
    /// The offset that comes next.
    pub offset: Offset,
    /// When a projector looked.
    pub at: Timestamp,
}

/// How far one projection of a partition is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Progress {
    /// Which projection, e.g. `queue`.
    pub projection: String,
    /// The next offset that it applies.
    pub position: Offset,
    /// What its projector knows of the log; none when none ever ran.
    pub end: Option<EndOffset>,
}

/// Who tells how far projections are.
#[async_trait]
pub trait ProgressReader: Send + Sync + 'static {
    /// How far each projection of `partition` is.
    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError>;

    /// The same for at least the queue view, without depending on the other views' store.
    async fn queue_progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        self.progress(partition).await
    }

    /// The projections of `partition` that are deliberately waiting for a stampede to pass.
    async fn deferred(&self, _: Partition) -> Result<Vec<String>, ViewError> {
        Ok(Vec::new())
    }
}

/// Looks where the log ends, and keeps it with each of `stores`, until told
/// to stop. Not a projection's own work: one that stands still is behind too.
pub async fn record_end_offsets(
    log: Arc<dyn Log>,
    partitions: u32,
    stores: Vec<Arc<dyn Store>>,
    stop: CancellationToken,
) {
    let mut ticks = tokio::time::interval(END_POLL_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while stop.run_until_cancelled(ticks.tick()).await.is_some() {
        let offsets = match try_join_all((0..partitions).map(|partition| log.end(partition))).await {
            Ok(offsets) => offsets,
            Err(fault) => {
                debug!(%fault, "failed to read the log's end offset");
                continue;
            }
        };
        let ends = EndOffsets { offsets, at: Timestamp::now() };
        let results =
            join_all(stores.iter().map(|store| timeout(WRITE_TIMEOUT, store.keep_ends(&ends)))).await;
        for fault in results.into_iter().flatten().filter_map(Result::err) {
            debug!(%fault, "failed to store the log's end offset");
        }
    }
}

/// Of projections that run in this process, beside the log itself.
pub struct InProcessProgress {
    /// What they follow.
    pub log: Arc<dyn Log>,
    /// Their stores.
    pub stores: Vec<Arc<dyn Store>>,
}

#[async_trait]
impl ProgressReader for InProcessProgress {
    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        let unreadable = |reason: String| ViewError { view: "projections' progress", reason };
        // The positions first: none of them is beyond an end that is read later.
        let mut progress = Vec::with_capacity(self.stores.len());
        for store in &self.stores {
            let position = store.position(partition).await.map_err(|error| unreadable(error.to_string()))?;
            progress.push(Progress { projection: store.projection().to_owned(), position, end: None });
        }
        let offset = self.log.end(partition).await.map_err(|error| unreadable(error.to_string()))?;
        let end = EndOffset { offset, at: Timestamp::now() };
        Ok(progress.into_iter().map(|entry| Progress { end: Some(end), ..entry }).collect())
    }
}
