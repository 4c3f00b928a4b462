//! Read-only access to the source or the destination of a copy.

use std::collections::BTreeMap;
use std::fs::{File, TryLockError};
use std::path::Path;

use async_trait::async_trait;
use usher_config::Config;
use usher_log::Partition;
use usher_log::copy::{CopyError, FileSource, Source};
use usher_log::embedded::{Appended, OpenError};
use usher_log::record::Offset;
use usher_log::tally::Tally;

use super::Error;
use super::file::FileScan;
use super::resume::VerifiedPrefix;
use super::state::{BackupState, StateStore};
use crate::extract;
use crate::inventory::StateKind;
use crate::logs::{Location, LogStorage, RecordReader, open_frames};

pub(super) type EndOffsets = BTreeMap<Partition, Offset>;

pub(super) struct CopyEndpoint {
    pub(super) location: Location,
    pub(super) storage: LogStorage,
    /// The result of scanning the file. It is empty for a topic, and until [`CopyEndpoint::scan_file`] is
    /// called.
    pub(super) file: FileScan,
}

impl CopyEndpoint {
    pub(super) fn new(config: &Config, location: &Location) -> Result<Self, Error> {
        let origin = LogStorage::from_location(config, location)?;
        if let LogStorage::File(path, _) = &origin
            && extract::is_extract(path)
        {
            return Err(Error::Extract(path.clone()));
        }
        Ok(Self { location: location.clone(), storage: origin, file: FileScan::default() })
    }

    /// Returns whether this is a file that is missing or empty.
    pub(super) fn is_missing_or_empty_file(&self) -> bool {
        matches!(&self.storage, LogStorage::File(path, _) if !path.metadata().is_ok_and(|file| file.len() > 0))
    }

    pub(super) fn ensure_unlocked(&self) -> Result<(), Error> {
        match &self.storage {
            LogStorage::File(path, _)
                if File::open(path)
                    .is_ok_and(|file| matches!(file.try_lock(), Err(TryLockError::WouldBlock))) =>
            {
                Err(OpenError::Locked(path.display().to_string()).into())
            }
            _ => Ok(()),
        }
    }

    /// Returns the path if this is a backup file that has contents.
    pub(super) fn existing_backup(&self) -> Option<&Path> {
        let LogStorage::File(path, None) = &self.storage else { return None };
        (!self.is_missing_or_empty_file()).then_some(path.as_path())
    }

    /// Scans a file after its `verified` part, and fails on damage unless `accepts_damage` is set.
    pub(super) fn scan_file(
        &mut self,
        accepts_damage: bool,
        verified: Option<VerifiedPrefix>,
    ) -> Result<(), Error> {
        let LogStorage::File(path, dir) = &self.storage else { return Ok(()) };
        self.file = FileScan::scan(path, dir.is_some(), verified)?;
        match &self.file.damage {
            Some(damage) if !accepts_damage => Err(Error::Incomplete(path.clone(), damage.clone())),
            _ => Ok(()),
        }
    }

    /// Returns the partition count from the settings or the backup's manifest.
    pub(super) fn partitions(&self) -> Option<u32> {
        match &self.storage {
            LogStorage::Cluster(cluster) => Some(cluster.partitions()),
            LogStorage::File(..) => self.file.manifest().map(|manifest| manifest.partitions),
        }
    }

    pub(super) fn shares_database(&self, other: &Self) -> bool {
        matches!((&self.storage, &other.storage), (LogStorage::Cluster(one), LogStorage::Cluster(other)) if one.shares_database(other))
    }

    pub(super) fn state_store(&self) -> Option<StateStore<'_>> {
        match &self.storage {
            LogStorage::File(_, dir) => dir.as_deref().map(StateStore::Directory),
            LogStorage::Cluster(cluster) => cluster.home(),
        }
    }

    /// Reads the state outside the log, such as keys: the `wanted` kinds from a deployment, or everything
    /// from a backup.
    pub(super) async fn read_state(
        &self,
        state: &mut BackupState,
        wanted: impl Fn(StateKind) -> bool,
    ) -> Result<(), Error> {
        match self.state_store() {
            Some(home) => state.read(home, wanted).await?,
            None => *state = self.file.trailer.clone().unwrap_or_default(),
        }
        Ok(())
    }

    /// Opens a reader at the last record that `tally` covers, so that this record is read again and compared.
    pub(super) fn reader_after(&self, tally: &Tally) -> Result<RecordReader, Error> {
        let partitions = 0..self.partitions().unwrap_or(0);
        self.reader_from(partitions.map(|partition| (partition, tally.end(partition).saturating_sub(1))))
    }

    /// Opens a reader at `offsets`. If the scan skipped a file's verified prefix, the reader ignores `offsets` and
    /// starts after that prefix.
    pub(super) fn reader_from(
        &self,
        offsets: impl IntoIterator<Item = (Partition, Offset)>,
    ) -> Result<RecordReader, Error> {
        let (LogStorage::File(path, _), Some(skipped)) = (&self.storage, &self.file.skipped) else {
            return Ok(RecordReader::new(&self.storage, offsets)?);
        };
        let mut frames = open_frames(path)?;
        frames.skip_to(skipped.end).map_err(|error| Error::File(path.clone(), error))?;
        Ok(RecordReader::File(FileSource::new(frames)))
    }

    /// Returns the partitions' end offsets: the current ones for Kafka, and those found by the scan for a
    /// file.
    pub(super) async fn end_offsets(&self) -> Result<EndOffsets, Error> {
        let LogStorage::Cluster(cluster) = &self.storage else { return Ok(self.file.end_offsets.clone()) };
        Ok(cluster.ends().await?)
    }

    /// Adds this log's records before the offsets `ends` to the record summary `tally`.
    pub(super) async fn continue_tally(&self, mut tally: Tally, ends: &EndOffsets) -> Result<Tally, Error> {
        if ends.values().any(|end| *end > 0) {
            let mut source = self.bounded_source(&tally, ends)?;
            tally.read(&mut source).await?;
        }
        Ok(tally)
    }

    /// Reads the log and returns a summary of its records. A file's verified prefix is not read again.
    pub(super) async fn tally(&self) -> Result<Tally, Error> {
        let newest = self.file.skipped.as_ref().and_then(|skipped| skipped.newest);
        self.continue_tally(
            Tally { tips: self.file.read_starts().clone(), newest, ..Tally::default() },
            &self.end_offsets().await?,
        )
        .await
    }

    pub(super) fn bounded_source(&self, tally: &Tally, ends: &EndOffsets) -> Result<BoundedSource, Error> {
        let mut unread = ends.clone();
        unread.retain(|partition, end| {
            *end > self.file.read_starts().get(partition).map_or(0, |base| base.end)
        });
        Ok(BoundedSource { reader: self.reader_after(tally)?, pending_end_offsets: unread })
    }
}

/// A log source that stops at fixed offsets, so that several passes over a growing log see the same records.
pub(super) struct BoundedSource {
    reader: RecordReader,
    pending_end_offsets: EndOffsets,
}

#[async_trait]
impl Source for BoundedSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        if self.pending_end_offsets.is_empty() {
            return Ok(None);
        }
        let Some(mut appended) = self.reader.source().more().await? else { return Ok(None) };
        let end = self.pending_end_offsets.get(&appended.partition).copied().unwrap_or(0);
        if appended.records.last().is_some_and(|last| last.offset + 1 >= end) {
            self.pending_end_offsets.remove(&appended.partition);
        }
        appended.records.retain(|stored| stored.offset < end);
        Ok(Some(appended))
    }

    fn has_gaps(&self) -> bool {
        matches!(self.reader, RecordReader::Log(_))
    }

    fn so_far(&self) -> (u64, u64) {
        match &self.reader {
            RecordReader::File(source) => source.so_far(),
            RecordReader::Log(source) => source.so_far(),
            RecordReader::Extract(source) => source.so_far(),
        }
    }
}
