//! Views in memory: what they keep of each opening, by partition.
//!
//! An opening that is over leaves memory when nobody needs it, but for
//! the little that lists show. Who asks for more has it read back.

pub(crate) mod cow_map;
mod eviction;
mod snapshot;
mod steps;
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
use usher_shelf::{Fault, Shelf, Shelved};

pub use self::eviction::{end, look_after};
pub use self::snapshot::VERSION;

use self::snapshot::Taken;
pub(crate) use self::snapshot::{Snapshots, When};
use self::stored::Stored;
use crate::queue::is_current_after;
use crate::stops::Stops;
use crate::store::{AsOf, Checkpoint, StoreError, ViewError};

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher_projector::lanes";

/// What a view keeps of one opening. Copies share what is large.
pub(crate) trait Part: Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static {
    /// Whose part this is, e.g. `queue view`.
    const VIEW: &'static str;
    /// The same as its projection is called.
    const NAME: &'static str;
    /// What stays in memory when the rest does not.
    type Brief: Debug + Clone + Serialize + DeserializeOwned + Send + Sync + 'static;
    /// What openings have in common; it is not written with each of them.
    type Common: Debug + Default + Send + Sync + 'static;

    /// What lists show of it.
    fn brief(&self) -> &Self::Brief;

    /// Puts it on a shelf.
    fn put(&self, shelf: &Shelf, _: &Self::Common) -> Result<Shelved, Fault> {
        shelf.put(self)
    }

    /// Reads it back.
    fn get(shelved: &Shelved, _: &Self::Common) -> Result<Self, Fault> {
        shelved.get()
    }

    /// Puts what these openings have in common into a snapshot, by its keys.
    fn put_common<'a>(
        _: impl Iterator<Item = &'a Self::Brief>,
        _: &Self::Common,
        _: &Shelf,
    ) -> Result<Vec<(Hash, usher_shelf::Extent)>, Fault> {
        Ok(Vec::new())
    }

    /// Notes where a snapshot has it.
    fn know_common(_: &Self::Common, _: Vec<(Hash, usher_shelf::Extent)>, _: &Shelf) {}
}

/// One partition of a view.
#[derive(Debug)]
pub(crate) struct PartitionState<P: Part> {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) stops: Stops,
    openings: HashMap<OpeningId, Stored<P>>,
    /// Those that are on or to come.
    current: BTreeSet<OpeningId>,
    /// Where a view stood that is made anew: before, it has no answers.
    stood: Offset,
    taken: Taken,
}

impl<P: Part> Default for PartitionState<P> {
    fn default() -> Self {
        Self {
            checkpoint: Checkpoint::default(),
            stops: Stops::default(),
            openings: HashMap::new(),
            current: BTreeSet::new(),
            stood: 0,
            taken: Taken::default(),
        }
    }
}

impl<P: Part> PartitionState<P> {
    /// What is kept of an opening, to change it; none when there is no such
    /// opening, or it has to be woken first.
    pub(crate) fn part(&mut self, opening: &OpeningId) -> Option<&mut P> {
        self.openings.get_mut(opening)?.change()
    }

    pub(crate) fn add(&mut self, opening: OpeningId, part: P) {
        self.openings.insert(opening, Stored::new(part));
    }

    /// The same of a view that needs to know nothing of an opening before.
    pub(crate) fn part_or_new(&mut self, opening: &OpeningId) -> Option<&mut P>
    where
        P: Default,
    {
        if !self.openings.contains_key(opening) {
            self.add(opening.clone(), P::default());
        }
        self.part(opening)
    }

    /// Whether an opening has to be woken before it changes.
    pub(crate) fn is_evicted(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|stored| stored.part().is_none())
    }

    /// Notes whether an opening is on or to come after `event`.
    pub(crate) fn note(&mut self, opening: &OpeningId, event: &Event) {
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
pub(crate) struct MemoryStore<P: Part> {
    partitions: Arc<Vec<RwLock<PartitionState<P>>>>,
    pub(crate) common: Arc<P::Common>,
    /// One opening after the other is read back, however many are asked for.
    turn: Arc<tokio::sync::Mutex<()>>,
    snapshots: Option<Snapshots>,
}

impl<P: Part> Clone for MemoryStore<P> {
    fn clone(&self) -> Self {
        Self {
            partitions: Arc::clone(&self.partitions),
            common: Arc::clone(&self.common),
            turn: Arc::clone(&self.turn),
            snapshots: self.snapshots.clone(),
        }
    }
}

fn unreadable<P: Part>(reason: impl ToString) -> ViewError {
    ViewError { view: P::VIEW, reason: reason.to_string() }
}

impl<P: Part> MemoryStore<P> {
    /// Empty ones, which begin with their snapshots, where there are some.
    pub(crate) fn new(partitions: u32, snapshots: Option<Snapshots>) -> Self {
        let partitions = (0..partitions).map(|_| RwLock::default()).collect();
        Self { partitions: Arc::new(partitions), common: Arc::default(), turn: Arc::default(), snapshots }
    }

    fn state(&self, partition: Partition) -> Result<&RwLock<PartitionState<P>>, ViewError> {
        let missing = || unreadable::<P>(format!("there is no partition {partition}"));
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
    pub(crate) fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.read(partition, |state| state.checkpoint)
    }

    /// The openings of `partition` that are on or to come, in order.
    pub(crate) fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.read(partition, |state| {
            state.whole()?;
            Ok(state.as_of(state.current.iter().cloned().collect()))
        })?
    }

    /// All openings, in order.
    pub(crate) fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        let mut openings = Vec::new();
        for state in self.partitions.iter() {
            let state = state.read();
            state.whole()?;
            openings.extend(state.openings.keys().cloned());
        }
        openings.sort_unstable();
        Ok(openings)
    }

    /// How many openings are in memory whole.
    pub(crate) fn awake(&self) -> usize {
        let partitions = self.partitions.iter().map(|state| state.read());
        partitions.map(|state| state.openings.values().filter(|stored| stored.part().is_some()).count()).sum()
    }

    /// Where an opening is, for who does not know.
    pub(crate) fn find(&self, opening: &OpeningId) -> Option<Partition> {
        let has = |partition: &Partition| {
            self.read(*partition, |state| state.openings.contains_key(opening)).unwrap_or(false)
        };
        (0u32..).take(self.partitions.len()).find(has)
    }

    /// An opening as it is now, to look at for long; none when it is not in
    /// memory.
    pub(crate) fn copy(&self, opening: &OpeningId, partition: Partition) -> Option<Arc<P>> {
        self.read(partition, |state| state.openings.get(opening).and_then(Stored::part).cloned()).ok()?
    }

    /// Reads what lists show of an opening.
    pub(crate) fn brief<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P::Brief>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        self.read(partition, |state| {
            state.whole()?;
            Ok(state.as_of(read(state.openings.get(opening).map(Stored::brief))))
        })?
    }

    /// Reads all of an opening.
    pub(crate) async fn ask<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        loop {
            self.wake(opening, partition).await?;
            let state = self.state(partition)?.read();
            state.whole()?;
            let stored = state.openings.get(opening);
            let part = stored.and_then(Stored::ask);
            // Who is that slow finds it resting again.
            if stored.is_some() == part.is_some() {
                return Ok(state.as_of(read(part.map(Arc::as_ref))));
            }
        }
    }

    /// Has an opening in memory again, if it rests.
    pub(crate) async fn wake(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        if !self.read(partition, |state| state.is_evicted(opening))? {
            return Ok(());
        }
        let turn = Arc::clone(&self.turn).lock_owned().await;
        let (store, opening) = (self.clone(), opening.clone());
        // Whoever asked may go: what is begun is of use to the next one.
        let reading = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            store.read_back(&opening, partition)
        });
        reading.await.map_err(unreadable::<P>)?
    }

    fn read_back(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        let shelved = self.read(partition, |state| state.openings.get(opening).and_then(Stored::shelved))?;
        let Some(shelved) = shelved else { return Ok(()) };
        let part = match P::get(&shelved, &self.common) {
            Ok(part) => part,
            Err(fault) => {
                self.begin_anew(partition, &fault)?;
                return Err(unreadable::<P>(fault));
            }
        };
        let mut state = self.state(partition)?.write();
        if let Some(stored) = state.openings.get_mut(opening) {
            stored.wake(part, &shelved);
        }
        Ok(())
    }

    /// Something of a partition was in a file, and cannot be read: its projection
    /// finds it empty, and reads the log again.
    fn begin_anew(&self, partition: Partition, fault: &Fault) -> Result<(), ViewError> {
        warn!(
            target: LOG_TARGET, view = P::VIEW, partition, %fault,
            "failed to reload an evicted opening; replaying the log"
        );
        let mut state = self.state(partition)?.write();
        let stood = state.checkpoint.position.max(state.stood);
        *state = PartitionState { stood, ..PartitionState::default() };
        Ok(())
    }
}

impl<P: Part> PartitionState<P> {
    /// Refuses while the view is made anew: what is missing would seem never to
    /// have been.
    fn whole(&self) -> Result<(), ViewError> {
        let is_whole = self.checkpoint.position >= self.stood;
        if is_whole { Ok(()) } else { Err(unreadable::<P>("it is being rebuilt from the log")) }
    }
}
