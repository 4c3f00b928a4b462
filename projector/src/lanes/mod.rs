//! Views in memory: what they keep of each opening, by partition.
//!
//! An opening that is over leaves memory when nobody needs it, but for
//! the little that lists show. Who asks for more has it read back.

mod kept;
pub(crate) mod pieces;
mod rest;
mod snapshot;
mod steps;

use std::collections::{BTreeSet, HashMap};
use std::fmt::Debug;
use std::sync::{Arc, PoisonError, RwLock};

use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::warn;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_log::Partition;
use usher_log::record::Offset;
use usher_shelf::{Fault, Shelf, Shelved};

pub use self::rest::{end, look_after};
pub use self::snapshot::VERSION;

use self::kept::Kept;
use self::snapshot::Taken;
pub(crate) use self::snapshot::{Snapshots, When};
use crate::queue::is_current_after;
use crate::stops::Stops;
use crate::store::{AsOf, Checkpoint, StoreError, ViewError};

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
pub(crate) struct Lane<P: Part> {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) stops: Stops,
    openings: HashMap<OpeningId, Kept<P>>,
    /// Those that are on or to come.
    current: BTreeSet<OpeningId>,
    /// Where a view stood that is made anew: before, it has no answers.
    stood: Offset,
    taken: Taken,
}

impl<P: Part> Default for Lane<P> {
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

impl<P: Part> Lane<P> {
    /// What is kept of an opening, to change it; none when there is no such
    /// opening, or it has to be woken first.
    pub(crate) fn part(&mut self, opening: &OpeningId) -> Option<&mut P> {
        self.openings.get_mut(opening)?.change()
    }

    pub(crate) fn add(&mut self, opening: OpeningId, part: P) {
        self.openings.insert(opening, Kept::new(part));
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
    pub(crate) fn rests(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_some_and(|kept| kept.part().is_none())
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
pub(crate) struct Lanes<P: Part> {
    lanes: Arc<Vec<RwLock<Lane<P>>>>,
    pub(crate) common: Arc<P::Common>,
    /// One opening after the other is read back, however many are asked for.
    turn: Arc<tokio::sync::Mutex<()>>,
    snapshots: Option<Snapshots>,
}

impl<P: Part> Clone for Lanes<P> {
    fn clone(&self) -> Self {
        Self {
            lanes: Arc::clone(&self.lanes),
            common: Arc::clone(&self.common),
            turn: Arc::clone(&self.turn),
            snapshots: self.snapshots.clone(),
        }
    }
}

fn unreadable<P: Part>(reason: impl ToString) -> ViewError {
    ViewError { view: P::VIEW, reason: reason.to_string() }
}

impl<P: Part> Lanes<P> {
    /// Empty ones, which begin with their snapshots, where there are some.
    pub(crate) fn new(partitions: u32, snapshots: Option<Snapshots>) -> Self {
        let lanes = (0..partitions).map(|_| RwLock::default()).collect();
        Self { lanes: Arc::new(lanes), common: Arc::default(), turn: Arc::default(), snapshots }
    }

    fn lane(&self, partition: Partition) -> Result<&RwLock<Lane<P>>, ViewError> {
        let missing = || unreadable::<P>(format!("there is no partition {partition}"));
        self.lanes.get(partition as usize).ok_or_else(missing)
    }

    fn read<T>(&self, partition: Partition, read: impl FnOnce(&Lane<P>) -> T) -> Result<T, ViewError> {
        Ok(read(&self.lane(partition)?.read().unwrap_or_else(PoisonError::into_inner)))
    }

    pub(crate) fn write<T>(
        &self,
        partition: Partition,
        write: impl FnOnce(&mut Lane<P>) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        let lane = self.lane(partition).map_err(|error| StoreError::Unavailable(error.reason))?;
        write(&mut lane.write().unwrap_or_else(PoisonError::into_inner))
    }

    /// How far `partition` is.
    pub(crate) fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.read(partition, |lane| lane.checkpoint)
    }

    /// The openings of `partition` that are on or to come, in order.
    pub(crate) fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.read(partition, |lane| {
            lane.whole()?;
            Ok(lane.as_of(lane.current.iter().cloned().collect()))
        })?
    }

    /// All openings, in order.
    pub(crate) fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        let mut openings = Vec::new();
        for lane in self.lanes.iter() {
            let lane = lane.read().unwrap_or_else(PoisonError::into_inner);
            lane.whole()?;
            openings.extend(lane.openings.keys().cloned());
        }
        openings.sort_unstable();
        Ok(openings)
    }

    /// How many openings are in memory whole.
    pub(crate) fn awake(&self) -> usize {
        let lanes = self.lanes.iter().map(|lane| lane.read().unwrap_or_else(PoisonError::into_inner));
        lanes.map(|lane| lane.openings.values().filter(|kept| kept.part().is_some()).count()).sum()
    }

    /// Where an opening is, for who does not know.
    pub(crate) fn find(&self, opening: &OpeningId) -> Option<Partition> {
        let has = |partition: &Partition| {
            self.read(*partition, |lane| lane.openings.contains_key(opening)).unwrap_or(false)
        };
        (0u32..).take(self.lanes.len()).find(has)
    }

    /// An opening as it is now, to look at for long; none when it is not in
    /// memory.
    pub(crate) fn copy(&self, opening: &OpeningId, partition: Partition) -> Option<Arc<P>> {
        self.read(partition, |lane| lane.openings.get(opening).and_then(Kept::part).cloned()).ok()?
    }

    /// Reads what lists show of an opening.
    pub(crate) fn brief<T>(
        &self,
        opening: &OpeningId,
        partition: Partition,
        read: impl FnOnce(Option<&P::Brief>) -> T,
    ) -> Result<AsOf<T>, ViewError> {
        self.read(partition, |lane| {
            lane.whole()?;
            Ok(lane.as_of(read(lane.openings.get(opening).map(Kept::brief))))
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
            let lane = self.lane(partition)?.read().unwrap_or_else(PoisonError::into_inner);
            lane.whole()?;
            let kept = lane.openings.get(opening);
            let part = kept.and_then(Kept::ask);
            // Who is that slow finds it resting again.
            if kept.is_some() == part.is_some() {
                return Ok(lane.as_of(read(part.map(Arc::as_ref))));
            }
        }
    }

    /// Has an opening in memory again, if it rests.
    pub(crate) async fn wake(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        if !self.read(partition, |lane| lane.rests(opening))? {
            return Ok(());
        }
        let turn = Arc::clone(&self.turn).lock_owned().await;
        let (lanes, opening) = (self.clone(), opening.clone());
        // Whoever asked may go: what is begun is of use to the next one.
        let reading = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            lanes.read_back(&opening, partition)
        });
        reading.await.map_err(unreadable::<P>)?
    }

    fn read_back(&self, opening: &OpeningId, partition: Partition) -> Result<(), ViewError> {
        let shelved = self.read(partition, |lane| lane.openings.get(opening).and_then(Kept::shelved))?;
        let Some(shelved) = shelved else { return Ok(()) };
        let part = match P::get(&shelved, &self.common) {
            Ok(part) => part,
            Err(fault) => {
                self.begin_anew(partition, &fault)?;
                return Err(unreadable::<P>(fault));
            }
        };
        let mut lane = self.lane(partition)?.write().unwrap_or_else(PoisonError::into_inner);
        if let Some(kept) = lane.openings.get_mut(opening) {
            kept.wake(part, &shelved);
        }
        Ok(())
    }

    /// Something of a partition was in a file, and cannot be read: its projection
    /// finds it empty, and reads the log again.
    fn begin_anew(&self, partition: Partition, fault: &Fault) -> Result<(), ViewError> {
        warn!(view = P::VIEW, partition, %fault, "failed to reload an evicted opening; replaying the log");
        let mut lane = self.lane(partition)?.write().unwrap_or_else(PoisonError::into_inner);
        let stood = lane.checkpoint.position.max(lane.stood);
        *lane = Lane { stood, ..Lane::default() };
        Ok(())
    }
}

impl<P: Part> Lane<P> {
    /// Refuses while the view is made anew: what is missing would seem never to
    /// have been.
    fn whole(&self) -> Result<(), ViewError> {
        let is_whole = self.checkpoint.position >= self.stood;
        if is_whole { Ok(()) } else { Err(unreadable::<P>("it is being made anew from the log")) }
    }
}
