//! What a partition of a view came to, in a file, so that a start reads only
//! what the log has after it. Only a cache: whatever is wrong with one, the log
//! is read from its start.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tracing::{info, warn};
use usher_events::background::in_turn;
use usher_events::ids::{Hash, OpeningId};
use usher_log::record::Offset;
use usher_log::tenure::Stamp;
use usher_log::{Log, Partition, ReadError};
use usher_shelf::{Fault, Shelf, Shelved, snapshot};

use super::stored::Stored;
use super::{MemoryStore, Part, PartitionState};
use crate::stops::Stops;
use crate::store::{Checkpoint, StoreError};

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_projector::lanes::snapshot";

/// Goes up when the views make something else of a log, or write it otherwise:
/// what another number made is not used.
pub const VERSION: u32 = 6;

/// While the process runs, fewer new records than these are worth no snapshot:
/// a start reads them in some tenths of a second.
const WORTH: u64 = 100_000;
/// Reading a record of the log takes about as long as writing so many bytes.
const BYTES_PER_RECORD: u64 = 10_000;

/// Where views in memory have their snapshots, and the log that they are of.
#[derive(Clone)]
pub(crate) struct Snapshots {
    pub(crate) directory: PathBuf,
    pub(crate) log: Arc<dyn Log>,
}

impl std::fmt::Debug for Snapshots {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Snapshots").field(&self.directory).finish()
    }
}

/// The last snapshot of a partition.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Taken {
    position: Offset,
    bytes: u64,
}

/// When a snapshot is taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum When {
    /// Others use the processor and the disk, too.
    Running,
    /// The process ends.
    Ending,
}

impl Taken {
    /// Whether a start from `position` is so much faster that it is worth it.
    fn is_old(self, position: Offset, when: When) -> bool {
        let new = position.saturating_sub(self.position);
        let enough = if when == When::Running { WORTH } else { 1 };
        new >= enough && new.saturating_mul(BYTES_PER_RECORD) >= self.bytes
    }
}

/// What a start reads of a snapshot.
#[derive(Debug, Serialize, Deserialize)]
struct Index<B> {
    checkpoint: Checkpoint,
    /// The record before that checkpoint, to know the log by.
    last: Stamp,
    stops: Stops,
    openings: Vec<Written<B>>,
    /// What the openings have in common.
    common: Vec<(Hash, usher_shelf::Extent)>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Written<B> {
    opening: OpeningId,
    is_current: bool,
    brief: B,
    at: usher_shelf::Extent,
}

/// A partition as it was at a position.
struct Moment<P: Part> {
    checkpoint: Checkpoint,
    stops: Stops,
    openings: Vec<(OpeningId, bool, Known<P>)>,
}

/// An opening as it was: shared with the view, until something happens to it.
enum Known<P: Part> {
    Here(Arc<P>),
    Shelved(P::Brief, Shelved),
}

impl<P: Part> Moment<P> {
    fn of(state: &PartitionState<P>) -> Self {
        let known = |(opening, stored): (&OpeningId, &Stored<P>)| {
            let known = match (stored.part(), stored.written()) {
                (Some(part), None) => Known::Here(Arc::clone(part)),
                (_, Some(shelved)) => Known::Shelved(stored.brief().clone(), shelved.clone()),
                (None, None) => return None,
            };
            Some((opening.clone(), state.current.contains(opening), known))
        };
        let openings = state.openings.iter().filter_map(known).collect();
        Self { checkpoint: state.checkpoint, stops: state.stops.clone(), openings }
    }

    fn write(self, last: Stamp, common: &P::Common, shelf: &Shelf) -> Result<Index<P::Brief>, Fault> {
        let mut openings = Vec::with_capacity(self.openings.len());
        for (opening, is_current, known) in self.openings {
            let (brief, shelved) = match known {
                Known::Here(part) => (part.brief().clone(), shelf.put(&*part)?),
                Known::Shelved(brief, shelved) => (brief, shelf.copy(&shelved)?),
            };
            openings.push(Written { opening, is_current, brief, at: shelved.extent() });
            std::thread::yield_now();
        }
        let common = P::put_common(openings.iter().map(|written| &written.brief), common, shelf)?;
        Ok(Index { checkpoint: self.checkpoint, last, stops: self.stops, openings, common })
    }
}

impl Snapshots {
    fn file<P: Part>(&self, partition: Partition) -> PathBuf {
        self.directory.join(format!("{}-{partition}.snapshot", P::NAME))
    }

    /// What is known of the record before `position`; none where the log has no
    /// such record.
    async fn before(&self, partition: Partition, position: Offset) -> Result<Option<Stamp>, ReadError> {
        let Some(last) = position.checked_sub(1) else { return Ok(None) };
        if self.log.end(partition).await? < position {
            return Ok(None);
        }
        let records = self.log.read(partition, last).next().await?;
        Ok(records.iter().find(|stored| stored.offset == last).map(|stored| stored.record.stamp()))
    }
}

/// Who was killed while it wrote a snapshot left what it had of it.
fn remove_unfinished(snapshot: &Path) -> std::io::Result<()> {
    let Some(directory) = snapshot.parent() else { return Ok(()) };
    for entry in std::fs::read_dir(directory)? {
        let path = entry?.path();
        if path != snapshot && path.with_extension("snapshot") == snapshot {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

fn unavailable(error: impl ToString) -> StoreError {
    StoreError::Unavailable(error.to_string())
}

fn version<P: Part>() -> String {
    format!("{} {VERSION}", P::NAME)
}

impl<P: Part> MemoryStore<P> {
    /// Takes a snapshot of each partition that is worth it.
    pub(crate) async fn take_snapshots(&self, when: When) -> Result<(), Fault> {
        let Some(snapshots) = &self.snapshots else { return Ok(()) };
        for (partition, state) in (0u32..).zip(self.partitions.iter()) {
            let moment = {
                let state = state.read();
                let is_due = state.whole().is_ok() && state.taken.is_old(state.checkpoint.position, when);
                is_due.then(|| Moment::of(&state))
            };
            let Some(moment) = moment else { continue };
            // Who cannot read the log now takes one later.
            let Ok(Some(last)) = snapshots.before(partition, moment.checkpoint.position).await else {
                continue;
            };
            let (file, common, position) =
                (snapshots.file::<P>(partition), Arc::clone(&self.common), moment.checkpoint.position);
            let writing = tokio::task::spawn_blocking(move || {
                in_turn(|| {
                    if let Some(directory) = file.parent() {
                        std::fs::create_dir_all(directory)?;
                    }
                    snapshot::write(&file, &version::<P>(), |shelf| moment.write(last, &common, shelf))?;
                    Ok::<_, Fault>(std::fs::metadata(&file)?.len())
                })
            });
            let bytes = match writing.await.map_err(std::io::Error::other)? {
                Ok(bytes) => bytes,
                Err(fault @ (Fault::Damaged | Fault::Decode(_))) => {
                    drop(self.begin_anew(partition, &fault));
                    continue;
                }
                Err(fault) => return Err(fault),
            };
            state.write().taken = Taken { position, bytes };
        }
        Ok(())
    }

    /// Has a partition that has nothing yet begin with its snapshot, if that is
    /// of this log.
    pub(crate) async fn resume(&self, partition: Partition) -> Result<(), StoreError> {
        let Some(snapshots) = &self.snapshots else { return Ok(()) };
        // One that is made anew had something that could not be read.
        if self.write(partition, |state| Ok(state.checkpoint.position > 0 || state.stood > 0))? {
            return Ok(());
        }
        let file = snapshots.file::<P>(partition);
        let path = file.clone();
        let read = move || -> Result<(Index<P::Brief>, Shelf, u64), Fault> {
            remove_unfinished(&path)?;
            let (index, shelf) = snapshot::read(&path, &version::<P>())?;
            Ok((index, shelf, std::fs::metadata(&path)?.len()))
        };
        let read = tokio::task::spawn_blocking(read).await.map_err(unavailable)?;
        let (index, shelf, bytes) = match read {
            Ok(read) => read,
            Err(Fault::File(fault)) if fault.kind() == ErrorKind::NotFound => return Ok(()),
            Err(fault) => {
                info!(
                    target: LOG_TARGET, file = %file.display(), %fault,
                    "ignoring a snapshot; replaying the log from the start"
                );
                return Ok(());
            }
        };
        let before = snapshots.before(partition, index.checkpoint.position).await;
        if before.map_err(unavailable)? != Some(index.last) {
            warn!(target: LOG_TARGET, file = %file.display(), "ignoring a snapshot from a different log");
            return Ok(());
        }
        P::know_common(&self.common, index.common, &shelf);
        let taken = Taken { position: index.checkpoint.position, bytes };
        let mut state = PartitionState {
            checkpoint: index.checkpoint,
            stops: index.stops,
            taken,
            ..PartitionState::default()
        };
        for Written { opening, is_current, brief, at } in index.openings {
            if is_current {
                state.current.insert(opening.clone());
            }
            state.openings.insert(opening, Stored::Evicted { brief, shelved: shelf.at(at) });
        }
        let current = state.current.clone();
        self.write(partition, |begun| {
            *begun = state;
            Ok(())
        })?;
        // They are needed at once. Those that are over wait until somebody asks.
        for opening in current {
            if self.wake(&opening, partition).await.is_err() {
                // The view begins anew.
                break;
            }
        }
        Ok(())
    }
}
