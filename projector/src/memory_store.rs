//! Storage for in-memory views, by partition and opening.
//!
//! A closed opening that is not in use is evicted to disk, leaving only the summary that lists need. It is
//! reloaded on demand.

mod batches;
pub(crate) mod cow_map;
mod eviction;
mod snapshot;
mod store;
mod stored;

use std::collections::{BTreeSet, HashMap};
use std::fmt::Debug;
use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::RwLock;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::warn;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_log::record::Offset;
use usher_log::{Log, Partition};
use usher_spill::{SpillError, SpillFile, SpillHandle};
use usher_telemetry::spawn_blocking_in_context;

pub use self::eviction::{run_maintenance, take_final_snapshots};
pub use self::snapshot::VERSION;

use self::snapshot::{LastSnapshot, SnapshotStore};
use self::stored::OpeningSlot;
use crate::halt_state::HaltState;
use crate::queue::is_unclosed_after;
use crate::store::{AsOf, Batch, Checkpoint, StoreError, ViewError};

/// A view's state for one opening. Clones are cheap because they share large data.
#[async_trait]
pub trait OpeningView: Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static {
    /// The view's name in error messages, e.g. `queue view`.
    const DISPLAY_NAME: &'static str;
    /// The projection's name, e.g. `queue`.
    const PROJECTION_NAME: &'static str;
    /// The data that stays in memory when the opening is evicted.
    type Summary: Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static;
    /// Data shared between openings, which is serialised separately from them.
    type Shared: Debug + Default + Send + Sync + 'static;

    /// Returns the opening's summary, which stays in memory for listing openings.
    fn summary(&self) -> &Self::Summary;

    /// Applies a batch to the openings of `view`; see [`Store::apply`](crate::store::Store::apply).
    async fn apply_batch(view: &MemoryView<Self>, batch: &Batch) -> Result<(), StoreError>;

    /// Writes the view to a spill file.
    fn spill(&self, spill_file: &SpillFile, _: &Self::Shared) -> Result<SpillHandle, SpillError> {
        spill_file.put(self)
    }

    /// Reads the view back from a spill file.
    fn reload(handle: &SpillHandle, _: &Self::Shared) -> Result<Self, SpillError> {
        handle.get()
    }

    /// Writes the data that these openings share into a snapshot, and returns its locations by key.
    fn write_shared<'a>(
        _: impl Iterator<Item = &'a Self::Summary>,
        _: &Self::Shared,
        _: &SpillFile,
    ) -> Result<Vec<(Hash, usher_spill::Extent)>, SpillError> {
        Ok(Vec::new())
    }

    /// Records where a snapshot stores the shared data.
    fn register_shared(_: &Self::Shared, _: Vec<(Hash, usher_spill::Extent)>, _: &SpillFile) {}
}

/// One partition of a view.
#[derive(Debug)]
pub(crate) struct PartitionState<P: OpeningView> {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) halt_state: HaltState,
    openings: HashMap<OpeningId, OpeningSlot<P>>,
    /// The openings that have been scheduled and not yet closed.
    unclosed_openings: BTreeSet<OpeningId>,
    /// During a rebuild, the position that the view must reach before it serves reads again.
    rebuild_until: Offset,
    last_snapshot: LastSnapshot,
}

impl<P: OpeningView> Default for PartitionState<P> {
    fn default() -> Self {
        Self {
            checkpoint: Checkpoint::default(),
            halt_state: HaltState::default(),
            openings: HashMap::new(),
            unclosed_openings: BTreeSet::new(),
            rebuild_until: 0,
            last_snapshot: LastSnapshot::default(),
        }
    }
}

impl<P: OpeningView> PartitionState<P> {
    /// Returns an opening's view for modification; `None` if the opening is unknown or evicted.
    pub(crate) fn view_mut(&mut self, opening: &OpeningId) -> Option<&mut P> {
        self.openings.get_mut(opening)?.view_mut()
    }

    pub(crate) fn add_opening(&mut self, opening: OpeningId, view: P) {
        self.openings.insert(opening, OpeningSlot::new(view));
    }

    /// Like `view_mut`, but creates a default view for an unknown opening.
    pub(crate) fn view_mut_or_default(&mut self, opening: &OpeningId) -> Option<&mut P>
    where
        P: Default,
    {
        if !self.openings.contains_key(opening) {
            self.add_opening(opening.clone(), P::default());
        }
        self.view_mut(opening)
    }

    /// Whether an opening is evicted and must be reloaded before it can change.
    pub(crate) fn is_evicted(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|stored| stored.view().is_none())
    }

    /// Updates the set of scheduled, unclosed openings after `event`.
    pub(crate) fn update_unclosed_openings(&mut self, opening: &OpeningId, event: &Event) {
        match is_unclosed_after(event) {
            Some(true) => drop(self.unclosed_openings.insert(opening.clone())),
            Some(false) => drop(self.unclosed_openings.remove(opening)),
            None => {}
        }
    }

    fn as_of<T>(&self, value: T) -> AsOf<T> {
        AsOf { position: self.checkpoint.position, takeover: self.checkpoint.takeover, value }
    }
}

/// All partitions of an in-memory view whose openings have the state `P`. Cheap to clone.
#[derive(Debug)]
pub struct MemoryView<P: OpeningView> {
    partitions: Arc<Vec<RwLock<PartitionState<P>>>>,
    pub(crate) shared_data: Arc<P::Shared>,
    /// Ensures that only one opening is reloaded at a time, however many are requested.
    reload_lock: Arc<tokio::sync::Mutex<()>>,
    snapshots: Option<SnapshotStore>,
}

impl<P: OpeningView> Clone for MemoryView<P> {
    fn clone(&self) -> Self {
        Self {
            partitions: Arc::clone(&self.partitions),
            shared_data: Arc::clone(&self.shared_data),
            reload_lock: Arc::clone(&self.reload_lock),
            snapshots: self.snapshots.clone(),
        }
    }
}

fn view_error<P: OpeningView>(reason: impl ToString) -> ViewError {
    ViewError { view: P::DISPLAY_NAME, reason: reason.to_string() }
}

impl<P: OpeningView> MemoryView<P> {
    /// Creates an empty view of `partitions` partitions.
    pub fn new(partitions: u32) -> Self {
        let partitions = (0..partitions).map(|_| RwLock::default()).collect();
        Self {
            partitions: Arc::new(partitions),
            shared_data: Arc::default(),
            reload_lock: Arc::default(),
            snapshots: None,
        }
    }

    /// Creates a view that stores snapshots in `directory` and resumes from the latest snapshot of `log`.
    pub fn in_directory(partitions: u32, directory: PathBuf, log: Arc<dyn Log>) -> Self {
        Self { snapshots: Some(SnapshotStore { directory, log }), ..Self::new(partitions) }
    }

    fn partition_state(&self, partition: Partition) -> Result<&RwLock<PartitionState<P>>, ViewError> {
        let missing = || view_error::<P>(format!("there is no partition {partition}"));
        self.partitions.get(partition as usize).ok_or_else(missing)
    }

    fn read<T>(
        &self,
        partition: Partition,
        read: impl FnOnce(&PartitionState<P>) -> T,
    ) -> Result<T, ViewError> {
        Ok(read(&self.partition_state(partition)?.read()))
    }

    pub(crate) fn write<T>(
        &self,
        partition: Partition,
        write: impl FnOnce(&mut PartitionState<P>) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        let state = self.partition_state(partition).map_err(|error| StoreError::Unavailable(error.reason))?;
        write(&mut state.write())
    }

    /// Returns the checkpoint of `partition`.
    pub(crate) fn current_checkpoint(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.read(partition, |state| state.checkpoint)
    }

    /// Returns the openings of `partition` that have not closed, ordered by id.
    pub(crate) fn unclosed_openings(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.read(partition, |state| {
            state.require_complete()?;
            Ok(state.as_of(state.unclosed_openings.iter().cloned().collect()))
        })?
    }

    /// Returns all openings, ordered by id.
    pub(crate) fn opening_ids(&self) -> Result<Vec<OpeningId>, ViewError> {
        let mut openings = Vec::new();
        for state in self.partitions.iter() {
            let state = state.read();
            state.require_complete()?;
            openings.extend(state.openings.keys().cloned());
        }
        openings.sort_unstable();
        Ok(openings)
    }

    /// Returns the position of each partition.
    pub(crate) fn partition_positions(&self) -> impl Iterator<Item = (Partition, Offset)> {
        (0..).zip(self.partitions.iter().map(|state| state.read().checkpoint.position))
    }

    /// Visits the summaries of all openings, or `only` of some, without reloading any.
    pub(crate) fn for_each_summary(
        &self,
        only: Option<&[OpeningId]>,
        mut visit: impl FnMut(&OpeningId, &P::Summary),
    ) -> Result<(), ViewError> {
        for state in self.partitions.iter() {
            let state = state.read();
            state.require_complete()?;

            let visit = |(opening, stored): (_, &OpeningSlot<P>)| visit(opening, stored.summary());
            match only {
                Some(only) => only.iter().filter_map(|it| state.openings.get_key_value(it)).for_each(visit),
                None => state.openings.iter().for_each(visit),
            }
        }
        Ok(())
    }

    /// Returns the number of openings that are fully in memory.
    pub fn resident_count(&self) -> usize {
        let partitions = self.partitions.iter().map(|state| state.read());
        partitions.map(|state| state.openings.values().filter(|stored| stored.view().is_some()).count()).sum()
    }

    /// Searches all partitions for an opening.
    pub(crate) fn find_partition(&self, opening: &OpeningId) -> Option<Partition> {
        let has = |partition: &Partition| {
            self.read(*partition, |state| state.openings.contains_key(opening)).unwrap_or(false)
        };
        (0u32..).take(self.partitions.len()).find(has)
    }

    /// Returns a shared copy of an opening's view that can be read without holding the lock; `None` if it is
    /// not in memory.
    pub(crate) fn resident_view(&self, opening: &OpeningId, partition: Partition) -> Option<Arc<P>> {
        self.read(partition, |state| state.openings.get(opening).and_then(OpeningSlot::view).cloned()).ok()?
    }

    /// Reads an opening's summary, without reloading an evicted opening.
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

    /// Reads an opening's full view, reloading it first if it is evicted.
    pub(crate) async fn read_opening<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        loop {
            self.ensure_resident(opening, partition).await?;
            let state = self.partition_state(partition)?.read();
            state.require_complete()?;
            let stored = state.openings.get(opening);
            let view = stored.and_then(OpeningSlot::view_and_mark_used);
            // Retry if the opening was evicted again right after it was reloaded.
            if stored.is_some() == view.is_some() {
                return Ok(state.as_of(read(view.map(Arc::as_ref))));
            }
        }
    }

    /// Reloads an opening if it is evicted.
    pub(crate) async fn ensure_resident(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<(), ViewError> {
        if !self.read(partition, |state| state.is_evicted(opening))? {
            return Ok(());
        }
        let reload_guard = Arc::clone(&self.reload_lock).lock_owned().await;
        let view = self.clone();
        let opening = opening.clone();
        // The reload continues even if this caller is cancelled, so that the next caller benefits.
        let reading = spawn_blocking_in_context(move || {
            let _turn = reload_guard;
            view.reload_opening(&opening, partition)
        });
        reading.await.map_err(view_error::<P>)?
    }

    fn reload_opening(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        let handle =
            self.read(partition, |state| state.openings.get(opening).and_then(OpeningSlot::evicted_handle))?;
        let Some(handle) = handle else { return Ok(()) };
        let view = match P::reload(&handle, &self.shared_data) {
            Ok(view) => view,
            Err(fault) => {
                self.reset_partition(partition, &fault)?;
                return Err(view_error::<P>(fault));
            }
        };
        let mut state = self.partition_state(partition)?.write();
        if let Some(stored) = state.openings.get_mut(opening) {
            stored.restore(view, &handle);
        }
        Ok(())
    }

    /// Empties a partition whose evicted data cannot be read from disk, so that the log is replayed.
    fn reset_partition(&self, partition: Partition, fault: &SpillError) -> Result<(), ViewError> {
        warn!(
            view = P::DISPLAY_NAME, partition, %fault,
            "failed to reload an evicted opening; replaying the log"
        );
        let mut state = self.partition_state(partition)?.write();
        let rebuild_until = state.checkpoint.position.max(state.rebuild_until);
        *state = PartitionState { rebuild_until, ..PartitionState::default() };
        Ok(())
    }
}

impl<P: OpeningView> PartitionState<P> {
    /// Fails while the view is being rebuilt, because missing data would look as if it never existed.
    fn require_complete(&self) -> Result<(), ViewError> {
        let is_complete = self.checkpoint.position >= self.rebuild_until;
        if is_complete { Ok(()) } else { Err(view_error::<P>("it is being rebuilt from the log")) }
    }
}
