//! Copies snapshots from Postgres into the local directory, without decoding their openings.

use std::collections::HashMap;
use std::time::Duration;

use futures::{StreamExt, stream};
use tokio::sync::mpsc;
use tracing::{info, warn};
use usher_log::Partition as PartitionId;
use usher_spill::{Packed, SpillError, SpillFile, snapshot};

use super::store::{self, SnapshotChunk, StoredSnapshot};
use super::{
    INDEX_PART_NAME, Result, SharedSnapshotError, SharedSnapshots, SnapshotHead, SnapshotIndex,
    snapshot_version, with_timeout,
};

/// How long downloading all snapshots may delay startup. A database that does not respond at all times out
/// much sooner.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(600);
/// The maximum number of chunks per partition that wait to be written to disk.
const MAX_BUFFERED_CHUNKS: usize = 8;

impl SharedSnapshots {
    /// Downloads the snapshots that are newer than the local ones. Logs and skips any that it cannot use.
    pub async fn download(&self) {
        let all = async {
            let listed = store::list_snapshots(&self.database).await?;
            let each = stream::iter(0..self.partition_count).for_each_concurrent(
                self.max_transfers(),
                |partition| {
                    let head = find_current_version(&listed, partition);
                    async move {
                        if let Some(head) = head {
                            self.download_or_skip(partition, head).await;
                        }
                    }
                },
            );
            each.await;
            Ok(())
        };
        if let Err(error) = with_timeout("the download", DOWNLOAD_TIMEOUT, all).await {
            warn!(%error, "ignoring the shared snapshots");
        }
    }

    pub(super) async fn download_or_skip(&self, partition: PartitionId, head: SnapshotHead) {
        if let Err(error) = self.download_if_useful(partition, head).await {
            warn!(partition, %error, "ignoring a shared snapshot");
            let is_damaged =
                matches!(error, SharedSnapshotError::File(SpillError::Damaged | SpillError::Decode(_)));
            if is_damaged && let Err(error) = store::invalidate(&self.database, partition).await {
                warn!(partition, %error, "cannot mark the shared snapshot as damaged");
            }
        }
    }

    async fn download_if_useful(&self, partition: PartitionId, head: SnapshotHead) -> Result<()> {
        // If the log is unreachable, assume that the snapshot matches it: the writer verifies it again later.
        if let Some(local) = self.read_local(partition).await?.map(|local| local.head)
            && self.is_recent(local, head.position)
            && self.is_in_log(partition, local).await.unwrap_or(true)
        {
            return Ok(());
        }
        if !self.is_in_log(partition, head).await.unwrap_or(true) {
            warn!(partition, "ignoring a shared snapshot from a different log");
            return Ok(());
        }

        let (sender, chunks) = mpsc::channel(MAX_BUFFERED_CHUNKS);
        let local = self.local_snapshots.clone();
        let writing = tokio::task::spawn_blocking(move || {
            local.create_directory()?;
            snapshot::write(&local.snapshot_path(partition), &snapshot_version(), |spill_file| {
                assemble_snapshot(chunks, spill_file)
            })
        });
        let streamed = store::stream_chunks(&self.database, partition, sender).await;
        let written = writing.await?;

        // Report a download error before a write error, because an interrupted download also looks like a
        // damaged snapshot.
        streamed?;
        written?;
        info!(partition, position = head.position, "downloaded a snapshot");
        Ok(())
    }
}

/// Returns the end position of the partition's stored snapshot that has the current snapshot version.
fn find_current_version(listed: &[StoredSnapshot], partition: PartitionId) -> Option<SnapshotHead> {
    let needed = snapshot_version();
    let (ours, others): (Vec<_>, Vec<_>) =
        listed.iter().filter(|it| it.partition == partition).partition(|it| it.version == needed);
    if let ([], [other, ..]) = (&*ours, &*others) {
        warn!(
            partition,
            found = other.version,
            needed,
            "ignoring a shared snapshot of another version; run `usher snapshot` before an upgrade"
        );
    }
    ours.first().map(|it| it.head)
}

/// Verifies each snapshot part and writes it to the spill file. Only one part is in memory at a time.
fn assemble_snapshot(
    mut chunks: mpsc::Receiver<SnapshotChunk>,
    spill_file: &SpillFile,
) -> Result<SnapshotIndex, SpillError> {
    let mut chunks = std::iter::from_fn(|| chunks.blocking_recv()).peekable();
    let mut index = None::<SnapshotIndex<String>>;
    let mut extents = HashMap::new();
    while let Some(SnapshotChunk { part, digest, mut bytes }) = chunks.next() {
        while let Some(next) = chunks.next_if(|next| next.part == part) {
            bytes.extend(next.bytes);
        }
        if part == INDEX_PART_NAME {
            index = Some(Packed::verified(bytes, &digest)?.unpack()?);
        } else {
            extents.insert(part, Packed::spill_verified(&bytes, &digest, spill_file)?.extent());
        }
    }

    let SnapshotIndex { state, openings, halls } = index.ok_or(SpillError::Damaged)?;
    let extent = |part: String| extents.get(&part).copied().ok_or(SpillError::Damaged);
    let openings = openings.into_iter().map(|(opening, evicted)| Ok((opening, evicted.map_handle(extent)?)));
    let halls = halls.into_iter().map(|(plan, part)| Ok((plan, extent(part)?)));
    Ok(SnapshotIndex {
        state,
        openings: openings.collect::<Result<_, SpillError>>()?,
        halls: halls.collect::<Result<_, SpillError>>()?,
    })
}
