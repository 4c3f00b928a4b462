//! Snapshots of a partition's state, so that startup need not replay the whole log. They are only a cache: if
//! one is unusable for any reason, the log is replayed from its start.

#[cfg(feature = "servers")]
pub(super) mod shared;

use std::collections::HashMap;
use std::convert::Infallible;
use std::mem::take;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::thread::JoinHandle;
use std::{fs, io};

use crossbeam_channel::{Receiver, Sender, bounded};
use serde::{Deserialize, Serialize};
use tracing::{debug, info, warn};
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition as PartitionId;
use usher_log::record::Offset;
use usher_spill::{Extent, SpillError, SpillFile, SpillHandle, snapshot};

use super::evicted::EvictedOpening;
use super::halls::SharedHalls;
use super::state::PartitionState;

/// The snapshot version. Increment it when folding or the serialised state changes. Snapshots of other
/// versions are ignored.
const SNAPSHOT_VERSION: u32 = 3;
/// The minimum number of new log records that justifies a snapshot. Fewer replay almost instantly.
const MIN_NEW_RECORDS: u64 = 100_000;

/// The snapshot directory. Several instances may share it, because a snapshot that matches the log is valid
/// for all of them.
#[derive(Debug, Clone)]
pub struct Snapshots {
    directory: PathBuf,
    min_new_records: u64,
    /// A channel that disconnects when the [`SnapshotLoadGuard`] is dropped and snapshots may be loaded.
    deferred: Option<Receiver<Infallible>>,
}

/// Keeps the writers from loading their snapshots, and so from following the log, until it is dropped.
#[derive(Debug)]
pub struct SnapshotLoadGuard {
    _sender: Sender<Infallible>,
}

/// A snapshot's index: the partition's state, and the location `L` of each opening and hall. A location is a
/// byte range of the snapshot file, or the name of a part stored in Postgres.
#[derive(Serialize, Deserialize)]
struct SnapshotIndex<L = Extent> {
    state: PartitionState,
    openings: Vec<(OpeningId, EvictedOpening<L>)>,
    halls: Vec<(Hash, L)>,
}

impl Snapshots {
    /// Stores snapshots in `directory`, which is created when the first snapshot is saved.
    pub fn in_directory(directory: PathBuf) -> Self {
        Self { directory, min_new_records: MIN_NEW_RECORDS, deferred: None }
    }

    /// Sets the minimum number of new records for which a snapshot is taken.
    pub fn min_new_records(self, records: u64) -> Self {
        Self { min_new_records: records, ..self }
    }

    /// Makes the writers wait until the returned guard is dropped, so that snapshots can be put into the
    /// directory first.
    pub fn deferred(self) -> (Self, SnapshotLoadGuard) {
        let (sender, receiver) = bounded(0);
        (Self { deferred: Some(receiver), ..self }, SnapshotLoadGuard { _sender: sender })
    }

    /// Creates an empty temporary spill file in the snapshot directory.
    pub fn create_spill_file(&self) -> io::Result<SpillFile> {
        self.create_directory()?;
        SpillFile::temporary(&self.directory)
    }

    /// Creates the directory, readable only by this user because snapshots contain visitors' data.
    fn create_directory(&self) -> io::Result<()> {
        fs::DirBuilder::new().recursive(true).mode(0o700).create(&self.directory)
    }

    fn snapshot_path(&self, partition: PartitionId) -> PathBuf {
        self.directory.join(format!("{partition}.snapshot"))
    }

    /// Starts the thread that writes snapshots. It exits when every scheduler has been dropped.
    pub(super) fn start_saving_thread(&self) -> io::Result<(SnapshotScheduler, JoinHandle<()>)> {
        let (save_sender, states) = bounded::<(PartitionId, PartitionState)>(1);
        let snapshots = self.clone();
        let builder = std::thread::Builder::new().name("usher-snapshots".to_owned());
        let thread = builder.spawn(move || {
            for (partition, state) in states {
                let position = state.position;
                match snapshots.save(partition, state) {
                    Ok(()) => debug!(partition, position, "took a snapshot"),
                    Err(fault) => warn!(partition, %fault, "failed to write a snapshot"),
                }
            }
        })?;
        Ok((SnapshotScheduler { snapshots: self.clone(), save_sender, last_checks: HashMap::new() }, thread))
    }

    /// Loads the partition's snapshot, if a usable one exists.
    pub fn load(&self, partition: PartitionId) -> Option<PartitionState> {
        let file = self.snapshot_path(partition);
        match read_snapshot(&file) {
            Ok(state) => Some(state),
            Err(SpillError::File(fault)) if fault.kind() == io::ErrorKind::NotFound => None,
            Err(fault) => {
                info!(partition, file = %file.display(), %fault, "ignoring a snapshot");
                None
            }
        }
    }

    /// Saves `state`, replacing the partition's previous snapshot.
    pub fn save(&self, partition: PartitionId, state: PartitionState) -> Result<(), SpillError> {
        self.create_directory()?;
        write_snapshot(&self.snapshot_path(partition), state)
    }
}

/// Loads and schedules the snapshots of one writer thread's partitions.
#[derive(Debug, Clone)]
pub(super) struct SnapshotScheduler {
    snapshots: Snapshots,
    save_sender: Sender<(PartitionId, PartitionState)>,
    last_checks: HashMap<PartitionId, LastSnapshotCheck>,
}

/// The day on which a partition was last considered for a snapshot, and the position of its last snapshot.
#[derive(Debug, Clone, Copy, Default)]
struct LastSnapshotCheck {
    day: i64,
    position: Offset,
}

impl SnapshotScheduler {
    /// Loads the partition's snapshot, if it has a usable one. Blocks while a [`SnapshotLoadGuard`] exists.
    pub(super) fn load(&mut self, partition: PartitionId) -> Option<PartitionState> {
        if let Some(deferred) = &self.snapshots.deferred {
            let Err(_disconnected) = deferred.recv();
        }
        let state = self.snapshots.load(partition)?;
        self.last_checks.insert(partition, LastSnapshotCheck { day: state.day, position: state.position });
        Some(state)
    }

    /// Takes a snapshot at the first record of a day, if there are enough new records. Traffic is usually low
    /// then, and copying a million tickets takes about 30 ms.
    pub(super) fn snapshot_if_due(&mut self, partition: PartitionId, state: &PartitionState) {
        let LastSnapshotCheck { day, mut position } = self.last_check(partition, state);
        if state.day <= day || self.save_sender.is_full() {
            return;
        }

        if state.position >= position + self.snapshots.min_new_records {
            // Another thread can fill the channel during the copy. The snapshot then stays due.
            if self.save_sender.try_send((partition, state.clone())).is_err_and(|error| error.is_full()) {
                return;
            }
            position = state.position;
        }
        self.last_checks.insert(partition, LastSnapshotCheck { day: state.day, position });
    }

    /// Takes a final snapshot at shutdown if there are enough new records, so that the next start is fast
    /// even after heavy traffic.
    pub(super) fn snapshot_on_shutdown(&mut self, partition: PartitionId, state: &PartitionState) {
        if state.position >= self.last_check(partition, state).position + self.snapshots.min_new_records {
            drop(self.save_sender.send((partition, state.clone())));
        }
    }

    /// Ignores a snapshot that is ahead of `state`. It belongs to another log, such as the one before a restore.
    fn last_check(&self, partition: PartitionId, state: &PartitionState) -> LastSnapshotCheck {
        let last_check = self.last_checks.get(&partition).copied();
        last_check.filter(|check| check.position <= state.position).unwrap_or_default()
    }
}

fn snapshot_version() -> String {
    format!("{SNAPSHOT_VERSION} of a writer, {} of openings", usher_opening::VERSION)
}

fn write_snapshot(file: &Path, mut state: PartitionState) -> Result<(), SpillError> {
    let openings = take(&mut state.openings);
    let evicted = take(&mut state.evicted);
    let spilled = take(&mut state.halls);
    snapshot::write(file, &snapshot_version(), |spill_file| {
        let mut halls = SharedHalls::default();
        for (plan, hall) in spilled.spilled() {
            halls.add_spilled([(*plan, spill_file.copy(hall)?)]);
        }
        let to_extent = |spilled: SpillHandle| Ok(spilled.extent());
        let in_memory = openings.into_iter().map(|(opening, mut chained)| {
            Ok((opening, EvictedOpening::spill(&mut chained, &mut halls, spill_file)?.map_handle(to_extent)?))
        });
        let mut openings = in_memory.collect::<Result<Vec<_>, SpillError>>()?;
        for (opening, evicted) in evicted {
            openings.push((opening, evicted.map_handle(|spilled| to_extent(spill_file.copy(&spilled)?))?));
        }
        let halls = halls.spilled().map(|(plan, hall)| (*plan, hall.extent())).collect();
        Ok(SnapshotIndex { state, openings, halls })
    })
}

/// Reads a snapshot. Closed openings stay in the file until they are requested.
fn read_snapshot(file: &Path) -> Result<PartitionState, SpillError> {
    let (SnapshotIndex { mut state, openings, halls }, spill_file) =
        snapshot::read::<SnapshotIndex>(file, &snapshot_version())?;
    state.halls.add_spilled(halls.into_iter().map(|(plan, extent)| (plan, spill_file.at(extent))));
    for (opening, evicted) in openings {
        let evicted = evicted.map_handle(|extent| Ok(spill_file.at(extent)))?;
        let is_closed = evicted.archived_from.is_some();
        state.evicted.insert(opening.clone(), evicted);
        if !is_closed {
            state.restore_evicted(&opening)?;
        }
    }
    Ok(state)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state_at(position: Offset, day: i64) -> PartitionState {
        PartitionState { position, day, ..PartitionState::default() }
    }

    #[test]
    fn a_truncated_snapshot_is_ignored() {
        let directory = tempfile::tempdir().unwrap();
        let snapshots = Snapshots::in_directory(directory.path().join("new"));
        assert!(snapshots.load(3).is_none());
        snapshots.save(3, state_at(70, 1)).unwrap();
        snapshots.save(3, state_at(77, 1)).unwrap();
        assert_eq!(snapshots.load(3).unwrap().position, 77);
        let whole = fs::read(snapshots.snapshot_path(3)).unwrap();
        fs::write(snapshots.snapshot_path(3), &whole[..whole.len() - 1]).unwrap();
        assert!(snapshots.load(3).is_none());
    }

    #[test]
    fn a_snapshot_is_taken_once_a_day_if_there_are_enough_new_records() {
        let (save_sender, taken) = bounded(9);
        let snapshots = Snapshots::in_directory(PathBuf::new()).min_new_records(10);
        let mut scheduler = SnapshotScheduler { snapshots, save_sender, last_checks: HashMap::new() };
        for (position, day, takes) in
            [(9, 1, false), (50, 1, false), (51, 2, true), (99, 2, false), (60, 3, false), (61, 4, true)]
        {
            scheduler.snapshot_if_due(0, &state_at(position, day));
            assert_eq!(taken.try_recv().is_ok(), takes, "position {position} on day {day}");
        }
    }

    #[test]
    fn every_partition_gets_its_snapshot_when_writer_threads_compete() {
        const PARTITIONS_PER_THREAD: u32 = 500;
        let (save_sender, taken) = bounded(1);
        let snapshots = Snapshots::in_directory(PathBuf::new()).min_new_records(10);
        let scheduler = SnapshotScheduler { snapshots, save_sender, last_checks: HashMap::new() };

        for (thread, mut scheduler) in (0..).zip(vec![scheduler; 4]) {
            std::thread::spawn(move || {
                let state = state_at(50, 1);
                for partition in thread * PARTITIONS_PER_THREAD..(thread + 1) * PARTITIONS_PER_THREAD {
                    scheduler.snapshot_if_due(partition, &state);
                    scheduler.snapshot_on_shutdown(partition, &state);
                }
            });
        }

        let mut partitions: Vec<_> = taken.iter().map(|(partition, _)| partition).collect();
        partitions.sort_unstable();
        assert!(partitions.into_iter().eq(0..4 * PARTITIONS_PER_THREAD), "a snapshot was lost or repeated");
    }

    #[test]
    fn a_snapshot_of_a_longer_log_does_not_delay_the_next_one() {
        for take in [SnapshotScheduler::snapshot_if_due, SnapshotScheduler::snapshot_on_shutdown] {
            let directory = tempfile::tempdir().unwrap();
            let snapshots = Snapshots::in_directory(directory.path().to_owned()).min_new_records(10);
            snapshots.save(0, state_at(900, 2)).unwrap();
            let (mut scheduler, saving) = snapshots.start_saving_thread().unwrap();
            scheduler.load(0).unwrap();

            take(&mut scheduler, 0, &state_at(50, 2));
            drop(scheduler);
            saving.join().unwrap();

            assert_eq!(snapshots.load(0).unwrap().position, 50);
        }
    }
}
