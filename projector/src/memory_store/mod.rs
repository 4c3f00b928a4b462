//! Views in memory: what they keep of each opening, by partition.
//!
//! An opening that is over leaves memory when nobody needs it, but for
//! the little that lists show. Who asks for more has it read back.

mod batches;
pub(crate) mod cow_map;
mod eviction;
mod snapshot;
mod stored;

use std::collections::{BTreeSet, HashMap};
use std::fmt::Debug;
use std::sync::Arc;

use parking_lot::RwLock;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::warn;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_shelf::{SpillError, SpillFile, SpillHandle};

pub use self::eviction::{run_maintenance, take_final_snapshots};
pub use self::snapshot::VERSION;

use self::snapshot::LastSnapshot;
pub(crate) use self::snapshot::{SnapshotStore, SnapshotTrigger};
use self::stored::OpeningSlot;
pub use crate::deprecated::memory_store::*;
use crate::halt_state::HaltState;
use crate::queue::is_current_after;
use crate::store::{AsOf, Checkpoint, StoreError, ViewError};

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_projector::lanes";

/// What a view keeps of one opening. Copies share what is large.
pub(crate) trait OpeningView:
    Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static
{
    /// Whose part this is, e.g. `queue view`.
    const VIEW: &'static str;
    /// The same as its projection is called.
    const NAME: &'static str;
    /// What stays in memory when the rest does not.
    type Summary: Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static;
    /// What openings have in common; it is not written with each of them.
    type Shared: Debug + Default + Send + Sync + 'static;

    /// What lists show of it.
    fn summary(&self) -> &Self::Summary;

    /// Puts it on a shelf.
    fn spill(&self, spill_file: &SpillFile, _: &Self::Shared) -> Result<SpillHandle, SpillError> {
        spill_file.put(self)
    }

    /// Reads it back.
    fn reload(handle: &SpillHandle, _: &Self::Shared) -> Result<Self, SpillError> {
        handle.get()
    }

    /// Puts what these openings have in common into a snapshot, by its keys.
    fn write_shared<'a>(
        _: impl Iterator<Item = &'a Self::Summary>,
        _: &Self::Shared,
        _: &SpillFile,
    ) -> Result<Vec<(Hash, usher_shelf::Extent)>, SpillError> {
        Ok(Vec::new())
    }

    /// Notes where a snapshot has it.
    fn register_shared(_: &Self::Shared, _: Vec<(Hash, usher_shelf::Extent)>, _: &SpillFile) {}
}

/// One partition of a view.
#[derive(Debug)]
pub(crate) struct PartitionState<P: OpeningView> {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) halt_state: HaltState,
    openings: HashMap<OpeningId, OpeningSlot<P>>,
    /// Those that are on or to come.
    current: BTreeSet<OpeningId>,
    /// Where a view stood that is made anew: before, it has no answers.
    rebuild_until: Offset,
    last_snapshot: LastSnapshot,
}

impl<P: OpeningView> Default for PartitionState<P> {
    fn default() -> Self {
        Self {
            checkpoint: Checkpoint::default(),
            halt_state: HaltState::default(),
            openings: HashMap::new(),
            current: BTreeSet::new(),
            rebuild_until: 0,
            last_snapshot: LastSnapshot::default(),
        }
    }
}

impl<P: OpeningView> PartitionState<P> {
    /// What is kept of an opening, to change it; none when there is no such
    /// opening, or it has to be woken first.
    pub(crate) fn view_mut(&mut self, opening: &OpeningId) -> Option<&mut P> {
        self.openings.get_mut(opening)?.view_mut()
    }

    pub(crate) fn add(&mut self, opening: OpeningId, view: P) {
        self.openings.insert(opening, OpeningSlot::new(view));
    }

    /// The same of a view that needs to know nothing of an opening before.
    pub(crate) fn view_mut_or_default(&mut self, opening: &OpeningId) -> Option<&mut P>
    where
        P: Default,
    {
        if !self.openings.contains_key(opening) {
            self.add(opening.clone(), P::default());
        }
        self.view_mut(opening)
    }

    /// Whether an opening has to be woken before it changes.
    pub(crate) fn is_evicted(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|stored| stored.view().is_none())
    }

    /// Notes whether an opening is on or to come after `event`.
    pub(crate) fn update_current(&mut self, opening: &OpeningId, event: &Event) {
        match is_current_after(event) {
            Some(true) => drop(self.current.insert(opening.clone())),
            Some(false) => drop(self.current.remove(opening)),
            None => {}
        }
    }

    fn as_of<T>(&self, value: T) -> AsOf<T> {
        AsOf { position: self.checkpoint.position, takeover: self.checkpoint.takeover, value }
    }
}

/// All partitions of a view. Cheap to clone.
#[derive(Debug)]
pub(crate) struct MemoryStore<P: OpeningView> {
    partitions: Arc<Vec<RwLock<PartitionState<P>>>>,
    pub(crate) shared: Arc<P::Shared>,
    /// One opening after the other is read back, however many are asked for.
    reload_lock: Arc<tokio::sync::Mutex<()>>,
    snapshots: Option<SnapshotStore>,
}

impl<P: OpeningView> Clone for MemoryStore<P> {
    fn clone(&self) -> Self {
        Self {
            partitions: Arc::clone(&self.partitions),
            shared: Arc::clone(&self.shared),
            reload_lock: Arc::clone(&self.reload_lock),
            snapshots: self.snapshots.clone(),
        }
    }
}

fn view_error<P: OpeningView>(reason: impl ToString) -> ViewError {
    ViewError { view: P::VIEW, reason: reason.to_string() }
}

impl<P: OpeningView> MemoryStore<P> {
    /// Empty ones, which begin with their snapshots, where there are some.
    pub(crate) fn new(partitions: u32, snapshots: Option<SnapshotStore>) -> Self {
        let partitions = (0..partitions).map(|_| RwLock::default()).collect();
        Self {
            partitions: Arc::new(partitions),
            shared: Arc::default(),
            reload_lock: Arc::default(),
            snapshots,
        }
    }

    fn state(&self, partition: Partition) -> Result<&RwLock<PartitionState<P>>, ViewError> {
        let missing = || view_error::<P>(format!("there is no partition {partition}"));
        self.partitions.get(partition as usize).ok_or_else(missing)
    }

    fn read<T>(
        &self,
        partition: Partition,
        read: impl FnOnce(&PartitionState<P>) -> T,
    ) -> Result<T, ViewError> {
        Ok(read(&self.state(partition)?.read()))
    }

    pub(crate) fn write<T>(
        &self,
        partition: Partition,
        write: impl FnOnce(&mut PartitionState<P>) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        let state = self.state(partition).map_err(|error| StoreError::Unavailable(error.reason))?;
        write(&mut state.write())
    }

    /// How far `partition` is.
    pub(crate) fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.read(partition, |state| state.checkpoint)
    }

    /// The openings of `partition` that are on or to come, in order.
    pub(crate) fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.read(partition, |state| {
            state.require_complete()?;
            Ok(state.as_of(state.current.iter().cloned().collect()))
        })?
    }

    /// All openings, in order.
    pub(crate) fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        let mut openings = Vec::new();
        for state in self.partitions.iter() {
            let state = state.read();
            state.require_complete()?;
            openings.extend(state.openings.keys().cloned());
        }
        openings.sort_unstable();
        Ok(openings)
    }

    /// How many openings are in memory whole.
    pub(crate) fn resident_count(&self) -> usize {
        let partitions = self.partitions.iter().map(|state| state.read());
        partitions.map(|state| state.openings.values().filter(|stored| stored.view().is_some()).count()).sum()
    }

    /// Where an opening is, for who does not know.
    pub(crate) fn find_partition(&self, opening: &OpeningId) -> Option<Partition> {
        let has = |partition: &Partition| {
            self.read(*partition, |state| state.openings.contains_key(opening)).unwrap_or(false)
        };
        (0u32..).take(self.partitions.len()).find(has)
    }

    /// An opening as it is now, to look at for long; none when it is not in
    /// memory.
    pub(crate) fn resident_view(&self, opening: &OpeningId, partition: Partition) -> Option<Arc<P>> {
        self.read(partition, |state| state.openings.get(opening).and_then(OpeningSlot::view).cloned()).ok()?
    }

    /// Reads what lists show of an opening.
    pub(crate) fn read_summary<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P::Summary>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        self.read(partition, |state| {
            state.require_complete()?;
            Ok(state.as_of(read(state.openings.get(opening).map(OpeningSlot::summary))))
        })?
    }

    /// Reads all of an opening.
    pub(crate) async fn read_opening<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        loop {
            self.ensure_resident(opening, partition).await?;
            let state = self.state(partition)?.read();
            state.require_complete()?;
            let stored = state.openings.get(opening);
            let view = stored.and_then(OpeningSlot::view_and_mark_used);
            // Who is that slow finds it resting again.
            if stored.is_some() == view.is_some() {
                return Ok(state.as_of(read(view.map(Arc::as_ref))));
            }
        }
    }

    /// Has an opening in memory again, if it rests.
    pub(crate) async fn ensure_resident(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<(), ViewError> {
        if !self.read(partition, |state| state.is_evicted(opening))? {
            return Ok(());
        }
        let reload_guard = Arc::clone(&self.reload_lock).lock_owned().await;
        let (store, opening) = (self.clone(), opening.clone());
        // Whoever asked may go: what is begun is of use to the next one.
        let reading = tokio::task::spawn_blocking(move || {
            let _turn = reload_guard;
            store.reload_opening(&opening, partition)
        });
        reading.await.map_err(view_error::<P>)?
    }

    fn reload_opening(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        let handle =
            self.read(partition, |state| state.openings.get(opening).and_then(OpeningSlot::evicted_handle))?;
        let Some(handle) = handle else { return Ok(()) };
        let view = match P::reload(&handle, &self.shared) {
            Ok(view) => view,
            Err(fault) => {
                self.reset_partition(partition, &fault)?;
                return Err(view_error::<P>(fault));
            }
        };
        let mut state = self.state(partition)?.write();
        if let Some(stored) = state.openings.get_mut(opening) {
            stored.restore(view, &handle);
        }
        Ok(())
    }

    /// Something of a partition was in a file, and cannot be read: its projection
    /// finds it empty, and reads the log again.
    fn reset_partition(&self, partition: Partition, fault: &SpillError) -> Result<(), ViewError> {
        warn!(
            target: LOG_TARGET, view = P::VIEW, partition, %fault,
            "failed to reload an evicted opening; replaying the log"
        );
        let mut state = self.state(partition)?.write();
        let rebuild_until = state.checkpoint.position.max(state.rebuild_until);
        *state = PartitionState { rebuild_until, ..PartitionState::default() };
        Ok(())
    }
}

impl<P: OpeningView> PartitionState<P> {
    /// Refuses while the view is made anew: what is missing would seem never to
    /// have been.
    fn require_complete(&self) -> Result<(), ViewError> {
        let is_complete = self.checkpoint.position >= self.rebuild_until;
        if is_complete { Ok(()) } else { Err(view_error::<P>("it is being rebuilt from the log")) }
    }
}
