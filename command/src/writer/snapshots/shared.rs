//! Shares snapshots between instances through Postgres.
//!
//! The writers only ever use the files in their own directory. This module copies those files to and from Postgres,
//! so a slow or absent database cannot delay a command.

mod build;
mod download;
mod store;
mod upload;

use std::sync::Arc;
use std::time::Duration;

use usher_log::record::Offset;
use usher_log::tenure::FencingToken;
use usher_log::{Log, Partition as PartitionId, ReadError};
use usher_outbound::database::Database;
use usher_spill::{SpillError, SpillFile, snapshot};

use super::{SnapshotIndex, Snapshots, snapshot_version};
use crate::writer::state::{FoldError, PartitionState};

/// How long Postgres or the log may take for a single response.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(10);
/// The maximum number of partitions that are downloaded or built at once.
const MAX_CONCURRENT_TRANSFERS: u32 = 4;
/// The name of the snapshot part that lists all other parts.
const INDEX_PART_NAME: &str = "index";

/// Why a snapshot could not be downloaded, built or uploaded.
#[derive(Debug, thiserror::Error)]
pub enum SharedSnapshotError {
    /// Postgres is unreachable, or refused a statement.
    #[error("Postgres: {0}; check `postgres.url`, and that `usher migrate` has run")]
    Database(#[from] sqlx::Error),
    /// A server did not respond in time.
    #[error("{0} timed out after {1:?}")]
    Timeout(&'static str, Duration),
    /// The log cannot be read.
    #[error("cannot read the log: {0}")]
    Log(#[from] ReadError),
    /// A record cannot be applied.
    #[error("partition {0}: {1}")]
    Record(PartitionId, Box<FoldError>),
    /// The snapshot is damaged, or the data directory cannot hold it.
    #[error("snapshot file: {0}")]
    File(#[from] SpillError),
    /// A background task panicked.
    #[error(transparent)]
    Task(#[from] tokio::task::JoinError),
}

type Result<T, E = SharedSnapshotError> = std::result::Result<T, E>;

/// Where a snapshot ends in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct SnapshotHead {
    /// The offset after the snapshot's last record; never 0.
    position: Offset,
    last_token: FencingToken,
}

impl SnapshotHead {
    fn from_state(state: &PartitionState) -> Option<Self> {
        Some(Self { position: state.position, last_token: state.last? })
    }
}

/// A snapshot in the local directory, with its openings still encoded.
struct LocalSnapshot {
    head: SnapshotHead,
    index: SnapshotIndex,
    spill_file: SpillFile,
}

/// Copies snapshots between a local directory and Postgres. Cheap to clone.
#[derive(Clone)]
pub struct SharedSnapshots {
    local_snapshots: Snapshots,
    database: Database,
    log: Arc<dyn Log>,
    partition_count: u32,
}

impl SharedSnapshots {
    /// Creates a service that shares the `local` snapshots of `log`, which has `partitions` partitions.
    pub fn new(local: Snapshots, database: Database, log: Arc<dyn Log>, partitions: u32) -> Self {
        Self { local_snapshots: local, database, log, partition_count: partitions }
    }

    fn max_transfers(&self) -> usize {
        MAX_CONCURRENT_TRANSFERS.min(self.database.options().get_max_connections()) as usize
    }

    /// Whether a snapshot that ends at `head` is close enough to `position` that it need not be replaced.
    fn is_recent(&self, head: SnapshotHead, position: Offset) -> bool {
        position.saturating_sub(head.position) < self.local_snapshots.min_new_records
    }

    /// Whether the log has the snapshot's last record at the same offset. Tenure ids are random, so a match
    /// proves that the snapshot came from this log.
    async fn is_in_log(&self, partition: PartitionId, head: SnapshotHead) -> Result<bool> {
        with_timeout("reading the log", RESPONSE_TIMEOUT, async {
            if self.log.end(partition).await? < head.position {
                return Ok(false);
            }
            let offset = head.position - 1;
            let records = self.log.read(partition, offset).next().await?;
            Ok(records.first().is_some_and(|it| it.offset == offset && it.record.stamp() == head.last_token))
        })
        .await
    }

    /// The partition's local snapshot, unless it is missing or unreadable. The writers log why it is unreadable.
    async fn read_local(&self, partition: PartitionId) -> Result<Option<LocalSnapshot>> {
        let file = self.local_snapshots.snapshot_path(partition);
        let read =
            tokio::task::spawn_blocking(move || snapshot::read::<SnapshotIndex>(&file, &snapshot_version()))
                .await?;
        Ok(read.ok().and_then(|(index, spill_file)| {
            Some(LocalSnapshot { head: SnapshotHead::from_state(&index.state)?, index, spill_file })
        }))
    }
}

/// Runs `work` with a client-side timeout, because a server that vanishes in a failover leaves its
/// connections open and enforces no timeout of its own.
async fn with_timeout<T>(
    what: &'static str,
    limit: Duration,
    work: impl Future<Output = Result<T>>,
) -> Result<T> {
    tokio::time::timeout(limit, work).await.unwrap_or(Err(SharedSnapshotError::Timeout(what, limit)))
}
