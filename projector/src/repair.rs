//! How a store recovers when its checkpoint belongs to another log, as it does
//! after an older backup was restored.
//!
//! Every change names the checkpoint that it expects and is refused otherwise,
//! so several projectors may repair the same partition at once.

use std::time::Duration;

use async_trait::async_trait;
use usher_log::Partition;
use uuid::Uuid;

use crate::store::{Checkpoint, StoreError};

/// How often readers poll [`Rebuild::generations`].
pub const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Delay between flagging a view as rebuilding and clearing it, so that readers stop serving it first.
pub(crate) const REBUILD_NOTICE_DELAY: Duration = POLL_INTERVAL.saturating_mul(4);

/// The generation of a partition that an operator wants rebuilt, until it has been cleared.
pub(crate) const AWAITING_CLEAR: Uuid = Uuid::nil();

/// How a store is repaired when its checkpoint belongs to another log.
#[derive(Clone, Copy)]
pub enum Repair<'a> {
    /// No repair is needed: the store is in memory and verifies its snapshots when it loads them.
    NotNeeded,
    /// A view is cleared and built again.
    Rebuild(&'a dyn Rebuild),
    /// The webhook outbox keeps its messages, and resumes where the restored log diverges from the old one.
    Rewind(&'a dyn Rewind),
}

/// Identifies one build of a view's partition; each rebuild starts a new generation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Generation {
    /// The generation's id. It changes with every [`Rebuild::clear`], which invalidates cached responses.
    pub id: Option<Uuid>,
    /// Whether the view is being rebuilt and must not be served.
    pub rebuilding: bool,
}

impl Generation {
    pub(crate) fn awaits_clear(self) -> bool {
        self.id == Some(AWAITING_CLEAR)
    }
}

/// A persistent view that can be cleared and rebuilt from the log. In its methods, `partitions` is the log's
/// partition count.
#[async_trait]
pub trait Rebuild: Send + Sync {
    /// Returns the checkpoint after the newest record that affected the view's data.
    async fn furthest(&self, partition: Partition, partitions: u32) -> Result<Checkpoint, StoreError>;

    /// The generation of each partition, in order.
    async fn generations(&self, partitions: u32) -> Result<Vec<Generation>, StoreError>;

    /// Whether the view must be kept, instead of rebuilt, if it does not match the log. A mismatch then means that the
    /// log has lost records, and the view is the only evidence of them.
    async fn is_protected(&self, _: Partition) -> Result<bool, StoreError> {
        Ok(false)
    }

    /// Records that the view has matched the log, so that a later mismatch counts as lost records; see
    /// [`Self::is_protected`].
    async fn protect(&self, _: Partition) -> Result<(), StoreError> {
        Ok(())
    }

    /// Sets [`Generation::rebuilding`], if the stored checkpoint is `at`.
    async fn mark(&self, partition: Partition, at: Checkpoint, rebuilding: bool) -> Result<(), StoreError>;

    /// Deletes the partition's data and checkpoint, if [`Self::furthest`] equals `stale`. A stored halt is
    /// deleted too, unless the view had applied nothing.
    async fn clear(&self, partition: Partition, partitions: u32, stale: Checkpoint)
    -> Result<(), StoreError>;
}

/// A store that cannot be rebuilt from the log, so its checkpoint is moved back after a restore.
#[async_trait]
pub trait Rewind: Send + Sync {
    /// Returns the stored checkpoint, first restoring it if it was deleted together with the views.
    async fn reinstate(&self, partition: Partition) -> Result<Checkpoint, StoreError>;

    /// Moves the checkpoint from `stale` to `to`, and deletes the partition's stored halt.
    async fn rewind(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
        to: Checkpoint,
    ) -> Result<(), StoreError>;
}
