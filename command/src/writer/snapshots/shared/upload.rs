//! Copies local snapshots to Postgres, sending only the openings and halls that it lacks.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use usher_log::Partition as PartitionId;
use usher_spill::{Extent, Packed, SpillError};

use super::store::{self, SnapshotUpload};
use super::{INDEX_PART_NAME, LocalSnapshot, Result, SharedSnapshots, SnapshotIndex, with_timeout};

/// How often the directory is checked for new snapshots.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
const RETRY_INTERVAL: Duration = Duration::from_secs(60);
/// How often all local snapshots are checked against the database, in case it has lost any.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3_600);
/// How long one partition's upload may take, including the wait for another instance's.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(1_800);

impl SharedSnapshots {
    /// Uploads each snapshot that appears in the directory, and deletes unused versions. Runs until it is dropped.
    pub async fn keep_uploading(self) {
        let mut uploaded = HashMap::new();
        let mut failing = HashSet::new();
        let mut refresh_at = Instant::now();

        loop {
            sleep(if failing.is_empty() { POLL_INTERVAL } else { RETRY_INTERVAL }).await;
            if refresh_at <= Instant::now() {
                refresh_at = Instant::now() + REFRESH_INTERVAL;
                uploaded.clear();
                if let Err(error) = self.prune().await {
                    warn!(%error, "cannot delete unused shared snapshots");
                }
            }

            for partition in 0..self.partition_count {
                let file = tokio::fs::metadata(self.local_snapshots.snapshot_path(partition)).await;
                let modified = file.and_then(|file| file.modified()).ok();
                if uploaded.get(&partition) == Some(&modified) {
                    continue;
                }
                match self.upload(partition).await {
                    Ok(()) => {
                        uploaded.insert(partition, modified);
                        failing.remove(&partition);
                    }
                    Err(error) if failing.insert(partition) => {
                        warn!(partition, %error, "cannot upload a snapshot; retrying");
                    }
                    Err(_) => {}
                }
            }
        }
    }

    pub(super) async fn prune(&self) -> Result<()> {
        with_timeout("deleting snapshots", UPLOAD_TIMEOUT, store::prune_old_versions(&self.database)).await
    }

    /// Uploads the partition's local snapshot, unless it belongs to another log or the shared one is about as
    /// recent.
    pub async fn upload(&self, partition: PartitionId) -> Result<()> {
        match self.read_local(partition).await? {
            Some(local) if self.is_in_log(partition, local.head).await? => {
                with_timeout("the upload", UPLOAD_TIMEOUT, self.replace_shared_snapshot(partition, local))
                    .await
            }
            _ => Ok(()),
        }
    }

    async fn replace_shared_snapshot(&self, partition: PartitionId, local: LocalSnapshot) -> Result<()> {
        let LocalSnapshot { head, index, spill_file } = local;
        let (mut upload, previous) = SnapshotUpload::begin(&self.database, partition).await?;
        let stored = match previous {
            Some(previous) if self.is_in_log(partition, previous).await? => {
                if self.is_recent(previous, head.position) {
                    return Ok(());
                }
                upload.part_names().await?
            }
            _ => HashSet::new(),
        };

        let (index, parts) = spawn_blocking(move || name_parts(index)).await??;
        let (unchanged, changed): (Vec<_>, Vec<_>) =
            parts.into_iter().partition(|(part, _)| stored.contains(part));
        let unchanged: Vec<String> = unchanged.into_iter().map(|(part, _)| part).collect();

        upload.retain_parts(&unchanged).await?;
        for (part, extent) in &changed {
            let value = spill_file.at(*extent);
            upload.add_part(part, &spawn_blocking(move || value.pack()).await??).await?;
        }
        upload.add_part(INDEX_PART_NAME, &index).await?;
        upload.commit(head).await?;

        let changed = changed.len();
        let unchanged = unchanged.len();
        info!(partition, position = head.position, changed, unchanged, "uploaded a snapshot");
        Ok(())
    }
}

/// Gives each part of a snapshot (an opening or a hall) a name that changes whenever its content does, and
/// returns an index of these names. A hash of the bytes would not work, because each process encodes hash
/// maps in a different order.
fn name_parts(index: SnapshotIndex) -> Result<(Packed, Vec<(String, Extent)>), SpillError> {
    let mut parts = Vec::new();
    let mut named = SnapshotIndex { state: index.state, openings: Vec::new(), halls: Vec::new() };
    for (opening, evicted) in index.openings {
        let mut part = format!("opening/{opening}/{}", evicted.chain);
        // Include the takeover time in the name, because a takeover extends deadlines without changing the
        // opening's hash chain.
        if evicted.archived_from.is_none() {
            part = format!("{part}/{}", named.state.taken_over_at.0);
        }
        parts.push((part.clone(), evicted.opening));
        named.openings.push((opening, evicted.map_handle(|_| Ok(part))?));
    }
    for (plan, extent) in index.halls {
        let part = format!("hall/{plan}");
        parts.push((part.clone(), extent));
        named.halls.push((plan, part));
    }
    Ok((Packed::from_value(&named)?, parts))
}
