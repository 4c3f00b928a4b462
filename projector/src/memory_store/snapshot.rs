//! Snapshots of a view's partition, so that startup replays only the rest of the log. They are only a cache:
//! if one is unusable, the log is replayed from its start.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tracing::{info, warn};
use usher_events::draw::large_lobby::run_exclusively;
use usher_events::ids::{Hash, OpeningId};
use usher_log::record::Offset;
use usher_log::tenure::FencingToken;
use usher_log::{Log, Partition, ReadError};
use usher_spill::{SpillError, SpillFile, SpillHandle, snapshot};

use super::stored::OpeningSlot;
use super::{MemoryView, OpeningView, PartitionState};
use crate::halt_state::HaltState;
use crate::store::{Checkpoint, StoreError};

/// Snapshot version. Increment it when the views' logic or serialised layout changes; snapshots of other
/// versions are ignored.
pub const VERSION: u32 = 18;

/// The minimum number of new records for a periodic snapshot; fewer replay in under a second.
const MIN_NEW_RECORDS: u64 = 100_000;
/// Replaying one log record takes about as long as writing this many snapshot bytes.
const SNAPSHOT_BYTES_PER_REPLAYED_RECORD: u64 = 10_000;

/// The directory of the in-memory views' snapshots, and the log that they derive from.
#[derive(Clone)]
pub(super) struct SnapshotStore {
    pub(crate) directory: PathBuf,
    pub(crate) log: Arc<dyn Log>,
}

impl std::fmt::Debug for SnapshotStore {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Snapshots").field(&self.directory).finish()
    }
}

/// The position and size of a partition's latest snapshot.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct LastSnapshot {
    position: Offset,
    size_bytes: u64,
}

/// Why a snapshot is being taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SnapshotTrigger {
    /// A periodic snapshot, which competes with the running process for CPU and disk.
    Periodic,
    /// The final snapshot, taken while the process shuts down.
    Shutdown,
}

impl LastSnapshot {
    /// Whether a new snapshot at `position` would save enough replay time to justify writing it.
    fn is_outdated(self, position: Offset, trigger: SnapshotTrigger) -> bool {
        let new = position.saturating_sub(self.position);
        let enough = if trigger == SnapshotTrigger::Periodic { MIN_NEW_RECORDS } else { 1 };
        new >= enough && new.saturating_mul(SNAPSHOT_BYTES_PER_REPLAYED_RECORD) >= self.size_bytes
    }
}

/// The part of a snapshot that is read at startup.
#[derive(Debug, Serialize, Deserialize)]
struct SnapshotIndex<B> {
    checkpoint: Checkpoint,
    /// The fencing token of the record before the checkpoint, which identifies the log.
    last: FencingToken,
    stops: HaltState,
    openings: Vec<SnapshotEntry<B>>,
    /// Locations of the data that the openings share.
    common: Vec<(Hash, usher_spill::Extent)>,
}

#[derive(Debug, Serialize, Deserialize)]
struct SnapshotEntry<B> {
    opening: OpeningId,
    is_current: bool,
    brief: B,
    at: usher_spill::Extent,
}

/// A point-in-time copy of a partition, from which a snapshot is written.
struct CapturedPartition<P: OpeningView> {
    checkpoint: Checkpoint,
    halt_state: HaltState,
    openings: Vec<(OpeningId, bool, CapturedOpening<P>)>,
}

/// A point-in-time copy of an opening. It shares memory with the live view until that changes.
enum CapturedOpening<P: OpeningView> {
    Resident(Arc<P>),
    Spilled(P::Summary, SpillHandle),
}

impl<P: OpeningView> CapturedPartition<P> {
    fn capture(state: &PartitionState<P>) -> Self {
        let captured_opening = |(opening, stored): (&OpeningId, &OpeningSlot<P>)| {
            let captured_opening = match (stored.view(), stored.up_to_date_handle()) {
                (Some(part), None) => CapturedOpening::Resident(Arc::clone(part)),
                (_, Some(handle)) => CapturedOpening::Spilled(stored.summary().clone(), handle.clone()),
                (None, None) => return None,
            };
            Some((opening.clone(), state.unclosed_openings.contains(opening), captured_opening))
        };
        let openings = state.openings.iter().filter_map(captured_opening).collect();
        Self { checkpoint: state.checkpoint, halt_state: state.halt_state.clone(), openings }
    }

    fn write(
        self,
        last: FencingToken,
        common: &P::Shared,
        spill_file: &SpillFile,
    ) -> Result<SnapshotIndex<P::Summary>, SpillError> {
        let mut openings = Vec::with_capacity(self.openings.len());
        for (opening, is_current, captured_opening) in self.openings {
            let (brief, handle) = match captured_opening {
                CapturedOpening::Resident(part) => (part.summary().clone(), spill_file.put(&*part)?),
                CapturedOpening::Spilled(brief, handle) => (brief, spill_file.copy(&handle)?),
            };
            openings.push(SnapshotEntry { opening, is_current, brief, at: handle.extent() });
        }
        let common = P::write_shared(openings.iter().map(|written| &written.brief), common, spill_file)?;
        Ok(SnapshotIndex { checkpoint: self.checkpoint, last, stops: self.halt_state, openings, common })
    }
}

impl SnapshotStore {
    fn snapshot_path<P: OpeningView>(&self, partition: Partition) -> PathBuf {
        self.directory.join(format!("{}-{partition}.snapshot", P::PROJECTION_NAME))
    }

    /// Returns the fencing token of the record before `position`; `None` if the log has no such record.
    async fn fencing_token_before(
        &self,
        partition: Partition,
        position: Offset,
    ) -> Result<Option<FencingToken>, ReadError> {
        let Some(last) = position.checked_sub(1) else { return Ok(None) };
        if self.log.end(partition).await? < position {
            return Ok(None);
        }
        let records = self.log.read(partition, last).next().await?;
        Ok(records.iter().find(|stored| stored.offset == last).map(|stored| stored.record.stamp()))
    }
}

fn unavailable_error(error: impl ToString) -> StoreError {
    StoreError::Unavailable(error.to_string())
}

fn snapshot_version_tag<P: OpeningView>() -> String {
    format!("{} {VERSION}", P::PROJECTION_NAME)
}

impl<P: OpeningView> MemoryView<P> {
    /// Takes a snapshot of each partition that has changed enough since its last one.
    pub(crate) async fn take_due_snapshots(&self) -> Result<(), SpillError> {
        self.take_snapshots(SnapshotTrigger::Periodic).await
    }

    /// Takes snapshots at shutdown, to speed up the next start.
    pub async fn take_final_snapshots(&self) -> Result<(), SpillError> {
        self.take_snapshots(SnapshotTrigger::Shutdown).await
    }

    /// Takes a snapshot of each partition for which one is due.
    async fn take_snapshots(&self, trigger: SnapshotTrigger) -> Result<(), SpillError> {
        let Some(snapshots) = &self.snapshots else { return Ok(()) };
        for (partition, state) in (0u32..).zip(self.partitions.iter()) {
            let captured = {
                let state = state.read();
                let is_due = state.require_complete().is_ok()
                    && state.last_snapshot.is_outdated(state.checkpoint.position, trigger);
                is_due.then(|| CapturedPartition::capture(&state))
            };
            let Some(captured) = captured else { continue };

            // If the log cannot be read now, a later pass takes the snapshot.
            let Ok(Some(last)) =
                snapshots.fencing_token_before(partition, captured.checkpoint.position).await
            else {
                continue;
            };

            let file = snapshots.snapshot_path::<P>(partition);
            let common = Arc::clone(&self.shared_data);
            let position = captured.checkpoint.position;
            let writing = tokio::task::spawn_blocking(move || {
                run_exclusively(|| {
                    if let Some(directory) = file.parent() {
                        std::fs::create_dir_all(directory)?;
                    }
                    snapshot::write(&file, &snapshot_version_tag::<P>(), |spill_file| {
                        captured.write(last, &common, spill_file)
                    })?;
                    Ok::<_, SpillError>(std::fs::metadata(&file)?.len())
                })
            });

            let bytes = match writing.await.map_err(std::io::Error::other)? {
                Ok(bytes) => bytes,
                Err(fault @ (SpillError::Damaged | SpillError::Decode(_))) => {
                    drop(self.reset_partition(partition, &fault));
                    continue;
                }
                Err(fault) => return Err(fault),
            };
            state.write().last_snapshot = LastSnapshot { position, size_bytes: bytes };
        }
        Ok(())
    }

    /// Loads an empty partition from its snapshot, if the snapshot belongs to this log.
    pub(super) async fn load_snapshot(&self, partition: Partition) -> Result<(), StoreError> {
        let Some(snapshots) = &self.snapshots else { return Ok(()) };
        // Skip a partition that is already loaded, or is being rebuilt because its snapshot was unreadable.
        if self.write(partition, |state| Ok(state.checkpoint.position > 0 || state.rebuild_until > 0))? {
            return Ok(());
        }

        let file = snapshots.snapshot_path::<P>(partition);
        let path = file.clone();
        let read = move || -> Result<(SnapshotIndex<P::Summary>, SpillFile, u64), SpillError> {
            let (index, spill_file) = snapshot::read(&path, &snapshot_version_tag::<P>())?;
            Ok((index, spill_file, std::fs::metadata(&path)?.len()))
        };
        let read = tokio::task::spawn_blocking(read).await.map_err(unavailable_error)?;
        let (index, spill_file, bytes) = match read {
            Ok(read) => read,
            Err(SpillError::File(fault)) if fault.kind() == ErrorKind::NotFound => return Ok(()),
            Err(fault) => {
                info!(
                    partition, file = %file.display(), %fault,
                    "ignoring a snapshot; replaying the log from the start"
                );
                return Ok(());
            }
        };

        let before = snapshots.fencing_token_before(partition, index.checkpoint.position).await;
        if before.map_err(unavailable_error)? != Some(index.last) {
            warn!(partition, file = %file.display(), "ignoring a snapshot from a different log");
            return Ok(());
        }

        P::register_shared(&self.shared_data, index.common, &spill_file);
        let taken = LastSnapshot { position: index.checkpoint.position, size_bytes: bytes };
        let mut state = PartitionState {
            checkpoint: index.checkpoint,
            halt_state: index.stops,
            last_snapshot: taken,
            ..PartitionState::default()
        };
        for SnapshotEntry { opening, is_current, brief, at } in index.openings {
            if is_current {
                state.unclosed_openings.insert(opening.clone());
            }
            state
                .openings
                .insert(opening, OpeningSlot::Evicted { summary: brief, spilled: spill_file.at(at) });
        }

        let current = state.unclosed_openings.clone();
        self.write(partition, |begun| {
            *begun = state;
            Ok(())
        })?;

        // Load unclosed openings now. Closed ones are loaded on demand.
        for opening in current {
            if self.ensure_resident(&opening, partition).await.is_err() {
                // The failed reload has reset the partition, which will replay the log.
                break;
            }
        }
        Ok(())
    }
}
