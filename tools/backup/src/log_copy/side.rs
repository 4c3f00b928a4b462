//! One side of a copy, as it is found. Nothing here writes.

use std::collections::BTreeMap;
use std::fs::{File, TryLockError};

use async_trait::async_trait;
use usher_config::Config;
use usher_log::Partition;
use usher_log::copy::{CopyError, Source};
use usher_log::embedded::{Appended, OpenError};
use usher_log::record::Offset;
use usher_log::tally::Tally;

use super::Error;
use super::file::Contents;
use super::state::{Home, State};
use crate::extract;
use crate::inventory::Kind;
use crate::logs::{Location, Origin, Reading};

pub(super) type Ends = BTreeMap<Partition, Offset>;

pub(super) struct Side {
    pub(super) place: Location,
    pub(super) origin: Origin,
    /// Empty for a topic, and until [`Side::inspect`].
    pub(super) file: Contents,
}

impl Side {
    pub(super) fn new(config: &Config, place: &Location) -> Result<Self, Error> {
        let origin = Origin::of(config, place)?;
        if let Origin::File(path, _) = &origin
            && extract::is_extract(path)
        {
            return Err(Error::Extract(path.clone()));
        }
        Ok(Self { place: place.clone(), origin, file: Contents::default() })
    }

    /// Whether it is a file that has yet to be written.
    pub(super) fn is_new(&self) -> bool {
        matches!(&self.origin, Origin::File(path, _) if !path.metadata().is_ok_and(|file| file.len() > 0))
    }

    pub(super) fn ensure_unlocked(&self) -> Result<(), Error> {
        match &self.origin {
            Origin::File(path, _)
                if File::open(path)
                    .is_ok_and(|file| matches!(file.try_lock(), Err(TryLockError::WouldBlock))) =>
            {
                Err(OpenError::Locked(path.display().to_string()).into())
            }
            _ => Ok(()),
        }
    }

    /// Checks a file from beginning to end.
    pub(super) fn inspect(&mut self, accepts_damage: bool) -> Result<(), Error> {
        let Origin::File(path, dir) = &self.origin else { return Ok(()) };
        self.file = Contents::of(path, dir.is_some())?;
        match &self.file.damage {
            Some(damage) if !accepts_damage => Err(Error::Incomplete(path.clone(), damage.clone())),
            _ => Ok(()),
        }
    }

    /// The partition count that its settings or its manifest state.
    pub(super) fn partitions(&self) -> Option<u32> {
        match &self.origin {
            Origin::Cluster(cluster) => Some(cluster.partitions()),
            Origin::File(..) => self.file.manifest().map(|manifest| manifest.partitions),
        }
    }

    pub(super) fn shares_database(&self, other: &Self) -> bool {
        matches!((&self.origin, &other.origin), (Origin::Cluster(one), Origin::Cluster(other)) if one.shares_database(other))
    }

    pub(super) fn home(&self) -> Option<Home<'_>> {
        match &self.origin {
            Origin::File(_, dir) => dir.as_deref().map(Home::Directory),
            Origin::Cluster(cluster) => cluster.home(),
        }
    }

    /// Reads the `wanted` kinds of a deployment's state, or all of a backup's.
    pub(super) async fn read_state(
        &self,
        state: &mut State,
        wanted: impl Fn(Kind) -> bool,
    ) -> Result<(), Error> {
        match self.home() {
            Some(home) => state.read(home, wanted).await?,
            None => *state = self.file.trailer.clone().unwrap_or_default(),
        }
        Ok(())
    }

    /// Reads on from the last record that `tally` has, which is read again for comparison.
    pub(super) fn reading(&self, tally: &Tally) -> Result<Reading, Error> {
        let partitions = 0..self.partitions().unwrap_or(0);
        Ok(Reading::of(
            &self.origin,
            partitions.map(|partition| (partition, tally.end(partition).saturating_sub(1))),
        )?)
    }

    /// Where its partitions end now, or ended when the file was inspected.
    pub(super) async fn ends(&self) -> Result<Ends, Error> {
        let Origin::Cluster(cluster) = &self.origin else { return Ok(self.file.ends.clone()) };
        Ok(cluster.ends().await?)
    }

    /// Continues `tally` with its records before `ends`.
    pub(super) async fn tally_on(&self, mut tally: Tally, ends: &Ends) -> Result<Tally, Error> {
        if ends.values().any(|end| *end > 0) {
            let mut source = self.up_to(&tally, ends)?;
            tally.read(&mut source).await?;
        }
        Ok(tally)
    }

    /// Counts all of it.
    pub(super) async fn tally(&self) -> Result<Tally, Error> {
        self.tally_on(Tally { tips: self.file.base.clone(), ..Tally::default() }, &self.ends().await?).await
    }

    pub(super) fn up_to(&self, tally: &Tally, ends: &Ends) -> Result<UpTo, Error> {
        let mut unread = ends.clone();
        unread.retain(|partition, end| *end > self.file.base.get(partition).map_or(0, |base| base.end));
        Ok(UpTo { reading: self.reading(tally)?, unread })
    }
}

/// A log up to fixed offsets: several passes over a growing log see the same records.
pub(super) struct UpTo {
    reading: Reading,
    unread: Ends,
}

#[async_trait]
impl Source for UpTo {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        if self.unread.is_empty() {
            return Ok(None);
        }
        let Some(mut appended) = self.reading.source().more().await? else { return Ok(None) };
        let end = self.unread.get(&appended.partition).copied().unwrap_or(0);
        if appended.records.last().is_some_and(|last| last.offset + 1 >= end) {
            self.unread.remove(&appended.partition);
        }
        appended.records.retain(|stored| stored.offset < end);
        Ok(Some(appended))
    }

    fn has_gaps(&self) -> bool {
        matches!(self.reading, Reading::Log(_))
    }

    fn so_far(&self) -> (u64, u64) {
        match &self.reading {
            Reading::File(source) => source.so_far(),
            Reading::Log(source) => source.so_far(),
            Reading::Extract(source) => source.so_far(),
        }
    }
}
