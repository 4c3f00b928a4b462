//! Rebuilds one view at an operator's request: flags and clears it, and the running projectors replay the log.
//!
//! All of a rebuild's state is in each partition's [`Generation`], so another process can continue it. A partition first
//! awaits clearing, then is rebuilding under a new id, and is served again once it has reached the log's end.

use std::sync::Arc;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use futures::future::try_join_all;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};

use crate::checkpoints::Checkpoints;
use crate::lineage::checkpoint_matches_log;
use crate::progress::{ProgressReader, StoredProgress};
use crate::queue::QueueReader;
use crate::repair::{Generation, POLL_INTERVAL, REBUILD_NOTICE_DELAY, Rebuild};
use crate::store::{Halt, Store, StoreError, ViewError};

/// How long to keep trying to clear a partition while a projector finishes its batch, which can be a large draw.
const CLEAR_RETRY_TIMEOUT: Duration = Duration::from_mins(5);

/// A view that can be cleared while projectors advance it, when [`Rebuild::clear`] would always come too late.
#[async_trait]
pub(crate) trait ClearOnRequest: Rebuild {
    /// Flags `partitions` as rebuilding and as awaiting their clearing.
    async fn request_clear(&self, partitions: &[Partition]) -> Result<(), StoreError>;

    /// Clears `partition` if it still awaits that. It is then flagged as rebuilding, even if a projector that was
    /// finishing an earlier rebuild has removed the flag meanwhile. After [`StoreError::Refused`], try again.
    async fn clear_requested(&self, partition: Partition, partitions: u32) -> Result<(), StoreError>;
}

/// Why a rebuild was refused or has not finished.
#[derive(Debug, thiserror::Error)]
pub enum RebuildError {
    #[error(
        "the view has records of partition {0} that the log lacks, and a rebuild would delete them. Nothing was changed: \
         check `kafka.topic`, and run `usher projector lost-records` (docs/operate/recovery.md)"
    )]
    LostRecords(Partition),
    #[error(
        "no running projector maintains this view, so it would stay empty. Nothing was changed: start `usher projector` \
         of this release, and run this command again"
    )]
    NoProjector,
    #[error(
        "the replay of partition {0} has {1}. It continues after `usher projector resume` or `skip` \
         (docs/operate/troubleshooting.md)"
    )]
    Halted(Partition, Halt),
    #[error("{0}; run this command again once the log can be read")]
    Log(#[from] ReadError),
    #[error("{0}; run this command again, with the settings of `projector`")]
    Store(#[from] StoreError),
    #[error("{0}; run this command again, with the settings of `projector`")]
    View(#[from] ViewError),
}

/// How far a rebuild is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RebuildProgress {
    pub applied_records: u64,
    pub total_records: u64,
    /// Whether all partitions are served again.
    pub is_complete: bool,
}

/// The rebuild of one view.
pub struct ViewRebuild {
    store: Arc<dyn Store>,
    view: Box<dyn ClearOnRequest>,
    servers: StoredProgress,
    partitions: u32,
    /// Each partition's end offset when the rebuild was prepared.
    log_ends: Vec<Offset>,
}

impl ViewRebuild {
    /// Checks that `log` has every record that the view in `store` has applied. Changes nothing.
    pub async fn prepare(
        log: &dyn Log,
        partitions: u32,
        store: Arc<dyn Store>,
        servers: StoredProgress,
    ) -> Result<Self, RebuildError> {
        let view: Box<dyn ClearOnRequest> = if store.projection() == servers.queues.projection() {
            Box::new(servers.queues.clone().with_archive(servers.pool.clone()))
        } else {
            Box::new(Checkpoints::new(servers.pool.clone(), store.projection()))
        };

        let check = async |partition| -> Result<Offset, RebuildError> {
            let furthest = view.furthest(partition, partitions).await?;
            if !checkpoint_matches_log(log, partition, furthest).await? {
                return Err(RebuildError::LostRecords(partition));
            }
            Ok(log.end(partition).await?)
        };
        let log_ends = try_join_all((0..partitions).map(|partition| Box::pin(check(partition)))).await?;

        Ok(Self { store, view, servers, partitions, log_ends })
    }

    /// Waits for a sign of a projector that has this view: it stores the log's end offsets every second.
    pub async fn wait_for_projector(&self, timeout: Duration) -> Result<(), RebuildError> {
        let first = self.projector_seen_at().await?;
        let started_at = Instant::now();
        while self.projector_seen_at().await? == first {
            if started_at.elapsed() >= timeout {
                return Err(RebuildError::NoProjector);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    async fn projector_seen_at(&self) -> Result<Option<Timestamp>, ViewError> {
        let all = self.servers.progress(0).await?;
        let own = all.iter().find(|progress| progress.projection == self.store.projection());
        Ok(own.and_then(|progress| progress.end).map(|end| end.at))
    }

    /// Whether the queue view shows that all openings are closed. One that is behind or unreadable cannot.
    pub async fn are_all_openings_closed(&self) -> bool {
        for (partition, end) in (0..).zip(&self.log_ends) {
            let unclosed = self.servers.queues.current(partition).await;
            if !unclosed.is_ok_and(|unclosed| unclosed.value.is_empty() && unclosed.position >= *end) {
                return false;
            }
        }
        true
    }

    /// Whether an earlier rebuild has not finished.
    pub async fn is_in_progress(&self) -> Result<bool, RebuildError> {
        Ok(self.view.generations(self.partitions).await?.into_iter().any(is_unfinished))
    }

    /// Takes the view out of service. A partition without records is left alone, because no replay would end there.
    pub async fn request(&self) -> Result<(), RebuildError> {
        let with_records = (0..).zip(&self.log_ends).filter(|(_, end)| **end > 0);
        let partitions: Vec<Partition> = with_records.map(|(partition, _)| partition).collect();
        if !partitions.is_empty() {
            self.view.request_clear(&partitions).await?;
        }
        Ok(())
    }

    /// Clears the partitions that await it. They take turns, because each blocks one of a projector's connections.
    pub async fn clear(&self) -> Result<(), RebuildError> {
        tokio::time::sleep(REBUILD_NOTICE_DELAY).await;
        for (partition, generation) in (0..).zip(self.view.generations(self.partitions).await?) {
            if generation.awaits_clear() {
                self.clear_partition(partition).await?;
            }
        }
        Ok(())
    }

    async fn clear_partition(&self, partition: Partition) -> Result<(), StoreError> {
        let started_at = Instant::now();
        loop {
            match self.view.clear_requested(partition, self.partitions).await {
                Err(StoreError::Refused) if started_at.elapsed() < CLEAR_RETRY_TIMEOUT => {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
                result => return result,
            }
        }
    }

    /// Returns the replay's progress. Fails if it has halted.
    pub async fn progress(&self) -> Result<RebuildProgress, RebuildError> {
        let generations = self.view.generations(self.partitions).await?;
        let is_complete = !generations.iter().copied().any(is_unfinished);

        let mut applied_records = 0;
        for ((partition, end), generation) in (0..).zip(&self.log_ends).zip(generations) {
            if !is_unfinished(generation) {
                applied_records += end;
            } else if !generation.awaits_clear() {
                if let Some(halt) = self.store.stopped(partition).await? {
                    return Err(RebuildError::Halted(partition, halt));
                }
                applied_records += self.store.position(partition).await?.min(*end);
            }
        }

        Ok(RebuildProgress { applied_records, total_records: self.log_ends.iter().sum(), is_complete })
    }
}

fn is_unfinished(generation: Generation) -> bool {
    generation.rebuilding || generation.awaits_clear()
}
