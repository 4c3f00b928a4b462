//! Builds shared snapshots from the log, before the instances that will need them start.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt, stream};
use tokio::task::spawn_blocking;
use tracing::{info, warn};
use usher_log::record::StoredRecord;
use usher_log::{LogReader, Partition as PartitionId, ReadError};
use usher_spill::{SpillError, SpillFile};

use super::{
    Result, SharedSnapshotError, SharedSnapshots, SnapshotHead, Snapshots, snapshot_version, store,
    with_timeout,
};
use crate::writer::config::LogLocation;
use crate::writer::state::PartitionState;

/// How long to keep retrying a log read while a broker is unavailable, e.g. during its restart.
const READ_TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

impl SharedSnapshots {
    /// Builds and uploads a snapshot for each partition that lacks a recent one of this snapshot version.
    /// Only reads the log, and skips the records in `pass_over`. Finished partitions are kept if the build
    /// fails or is interrupted.
    pub async fn build(&self, pass_over: &BTreeSet<LogLocation>) -> Result<()> {
        let listed = store::list_snapshots(&self.database).await?;
        self.prune().await?;
        let needed = snapshot_version();
        let each = stream::iter(0..self.partition_count).map(|partition| {
            let stored = listed.iter().find(|it| it.partition == partition && it.version == needed);
            self.build_partition(partition, stored.map(|it| it.head), pass_over)
        });
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        each.buffer_unordered(cores.min(self.max_transfers())).try_collect().await
    }

    async fn build_partition(
        &self,
        partition: PartitionId,
        stored: Option<SnapshotHead>,
        skipped_records: &BTreeSet<LogLocation>,
    ) -> Result<()> {
        let end = with_timeout("reading the log", READ_TIMEOUT, async { Ok(self.log.end(partition).await?) })
            .await?;
        let base = match stored {
            Some(head) if self.is_in_log(partition, head).await? => Some(head),
            _ => None,
        };
        if end == 0 || base.is_some_and(|head| self.is_recent(head, end)) {
            info!(partition, "the shared snapshot is up to date");
            return Ok(());
        }

        // Use a temporary directory per partition, so that the disk need not hold all snapshots at once.
        self.local_snapshots.create_directory().map_err(SpillError::File)?;
        let directory = tempfile::tempdir_in(&self.local_snapshots.directory).map_err(SpillError::File)?;
        let local = Snapshots::in_directory(directory.path().to_owned())
            .min_new_records(self.local_snapshots.min_new_records);
        let scratch = Self { local_snapshots: local.clone(), ..self.clone() };
        if let Some(head) = base {
            scratch.download_or_skip(partition, head).await;
        }

        let spill_file = local.create_spill_file().map_err(SpillError::File)?;
        // The shared snapshot may have been replaced since it was verified.
        let state = match spawn_blocking(move || local.load(partition)).await? {
            Some(state)
                if let Some(head) = SnapshotHead::from_state(&state)
                    && self.is_in_log(partition, head).await? =>
            {
                state
            }
            _ => PartitionState::default(),
        };

        info!(partition, from = state.position, to = end, "replaying the log");
        let mut reader = self.log.read(partition, state.position);
        let mut replay =
            SnapshotBuilder { partition, state, spill_file, skipped_records: skipped_records.clone() };
        while replay.state.position < end {
            let records =
                with_timeout("reading the log", READ_TIMEOUT, next_records(&mut *reader, partition)).await?;
            replay = spawn_blocking(move || replay.fold(records).map(|()| replay)).await??;
        }
        drop(reader);

        let local = scratch.local_snapshots.clone();
        spawn_blocking(move || local.save(partition, replay.state)).await??;
        scratch.upload(partition).await
    }
}

async fn next_records(reader: &mut dyn LogReader, partition: PartitionId) -> Result<Vec<StoredRecord>> {
    loop {
        match reader.next().await {
            Err(ReadError::Retryable(reason)) => {
                warn!(partition, reason, "failed to read the log; retrying");
                tokio::time::sleep(RETRY_INTERVAL).await;
            }
            read => return Ok(read?),
        }
    }
}

/// Folds one partition as a follower does.
struct SnapshotBuilder {
    partition: PartitionId,
    state: PartitionState,
    spill_file: SpillFile,
    skipped_records: BTreeSet<LogLocation>,
}

impl SnapshotBuilder {
    fn fold(&mut self, records: Vec<StoredRecord>) -> Result<()> {
        let day = self.state.day;
        for record in records {
            let is_skipped = self
                .skipped_records
                .contains(&LogLocation { partition: self.partition, offset: record.offset });
            let folded = self.state.fold_with(record.into(), None, is_skipped);
            folded.map_err(|error| SharedSnapshotError::Record(self.partition, Box::new(error)))?;
        }
        // Evict closed openings once per day of the log. This bounds memory without reloading an opening for
        // each batch of late check-ins.
        if self.state.day > day {
            let closed = self.state.openings.iter().filter(|(_, it)| it.opening.archived_from().is_some());
            for opening in closed.map(|(opening, _)| opening.clone()).collect::<Vec<_>>() {
                self.state.evict(&opening, &self.spill_file)?;
            }
        }
        Ok(())
    }
}
