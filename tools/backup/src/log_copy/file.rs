//! The backup file format: a log file in which every completed copy run ends with a trailer.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};
use usher_events::ids::{CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::copy::CopyError;
use usher_log::embedded::{AUXILIARY_PARTITION, Appended, Bookmark, EmbeddedLog, Frames, FramesError};
use usher_log::record::{Headers, Record, StoredRecord};
use usher_log::tally::PartitionTip;
use uuid::Uuid;

use super::Error;
use super::resume::{ResumePoint, VerifiedPrefix};
use super::state::BackupState;

pub(super) const BACKUP_FORMAT: u32 = 2;

/// A backup's metadata. Backups in format 1 have no manifest.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Manifest {
    pub(super) format: u32,
    pub(super) partitions: u32,
    /// Where each partition ends in the earlier backup that this one continues. Empty in a full backup.
    pub(super) base: BTreeMap<Partition, PartitionTip>,
    /// The point from which the next copy can resume without rescanning the file. Backups of releases up to 0.3.0
    /// lack it.
    #[serde(default)]
    pub(super) resume: Option<ResumePoint>,
    /// Where the next check of the file's older part starts. `None` is its beginning.
    #[serde(default)]
    pub(super) checked: Option<Bookmark>,
    /// Whether the subject keys that this trailer marks as destroyed are gone from all earlier trailers. Releases up to
    /// 0.9.0 left them there.
    #[serde(default)]
    pub(super) is_erased: bool,
}

impl Manifest {
    pub(super) fn ensure_supported(&self, path: &Path) -> Result<(), Error> {
        if self.format > BACKUP_FORMAT {
            return Err(Error::Newer(path.to_owned(), self.format));
        }
        Ok(())
    }
}

/// A backup file's newest intact trailer.
pub(super) struct LastTrailer {
    pub(super) written_at: Timestamp,
    pub(super) state: BackupState,
}

impl LastTrailer {
    /// Reads the file backwards. Returns `None` on any error too: the caller then scans the whole file, and that scan
    /// reports the error.
    pub(super) fn read(path: &Path) -> Option<Self> {
        let stored = Frames::open(path).ok()?.into_last_append(AUXILIARY_PARTITION).ok()??.records.pop()?;
        Some(Self { written_at: stored.appended_at, state: parse_trailer(&stored).ok()? })
    }

    pub(super) fn resume_point(&self) -> Option<&ResumePoint> {
        self.state.manifest.as_ref()?.resume.as_ref()
    }
}

pub(super) fn parse_trailer(stored: &StoredRecord) -> serde_json::Result<BackupState> {
    serde_json::from_slice(&stored.record.value)
}

/// The result of scanning a log file to its end.
#[derive(Default)]
pub(super) struct FileScan {
    /// The keys and other state in the file's newest trailer record. The live log of `serve` has no trailer.
    pub(super) trailer: Option<BackupState>,
    /// The position at which each partition begins in this file.
    pub(super) partition_starts: BTreeMap<Partition, PartitionTip>,
    /// The first part of the file, which the scan skipped because an earlier copy had verified it.
    pub(super) skipped: Option<VerifiedPrefix>,
    /// A bookmark of the end of the last intact frame.
    pub(super) end: Option<Bookmark>,
    /// The end offset of each partition.
    pub(super) end_offsets: BTreeMap<Partition, u64>,
    /// Whether records follow the newest trailer.
    pub(super) has_records_after_trailer: bool,
    pub(super) damage: Option<String>,
}

impl FileScan {
    /// Reads and checks the file's frames, and skips the already `verified` prefix if the file begins with it. If the
    /// file is live, its last write may still be in progress.
    pub(super) fn scan(path: &Path, is_live: bool, verified: Option<VerifiedPrefix>) -> Result<Self, Error> {
        let contents =
            Self::read(path, is_live, verified).map_err(|error| Error::File(path.to_owned(), error))?;
        if let Some(manifest) = contents.manifest() {
            manifest.ensure_supported(path)?;
        }
        Ok(contents)
    }

    pub(super) fn manifest(&self) -> Option<&Manifest> {
        self.trailer.as_ref()?.manifest.as_ref()
    }

    /// Returns each partition's position at the first frame that the scan read, after any skipped prefix.
    pub(super) fn read_starts(&self) -> &BTreeMap<Partition, PartitionTip> {
        self.skipped.as_ref().map_or(&self.partition_starts, |skipped| &skipped.tips)
    }

    fn read(path: &Path, is_live: bool, verified: Option<VerifiedPrefix>) -> Result<Self, FramesError> {
        let mut frames = Frames::open(path)?;
        let mut trailer = None;
        let mut found = Self { has_records_after_trailer: true, ..Self::default() };
        if let Some(verified) = verified
            && frames.skip_to(verified.end)?
        {
            found.end_offsets = verified.tips.iter().map(|(partition, tip)| (*partition, tip.end)).collect();
            found.skipped = Some(verified);
        }

        found.damage = loop {
            let Appended { partition, mut records } = match frames.next_append() {
                Ok(Some(appended)) => appended,
                Ok(None) if is_live => break None,
                Ok(None) => {
                    // A file that is still being written ends in zeros, a finished one in a trailer.
                    let (read, size) = frames.progress();
                    let is_truncated =
                        frames.is_truncated()? || found.has_records_after_trailer && read == size;
                    break is_truncated.then(|| format!("it is truncated or damaged after byte {read}"));
                }
                Err(FramesError::Torn { at, later }) => break Some(describe_damage(&mut frames, at, later)?),
                Err(error) => return Err(error),
            };

            found.has_records_after_trailer = partition != AUXILIARY_PARTITION;
            if partition == AUXILIARY_PARTITION {
                trailer = records.pop();
            } else if let (Some(first), Some(last)) = (records.first(), records.last())
                && found.end_offsets.insert(partition, last.offset + 1).is_none()
                && first.offset > 0
            {
                found.partition_starts.insert(partition, PartitionTip::assumed_before(first));
            }
        };

        found.end = frames.bookmark();
        found.trailer = trailer.as_ref().map(parse_trailer).transpose().map_err(io::Error::other)?;
        for (partition, tip) in found.manifest().map(|manifest| manifest.base.clone()).unwrap_or_default() {
            found.partition_starts.insert(partition, tip);
            found.end_offsets.entry(partition).or_insert(tip.end);
        }
        Ok(found)
    }
}

/// Describes damage in the middle of a file, and which records after it are lost.
fn describe_damage(frames: &mut Frames, at: u64, later: u64) -> Result<String, FramesError> {
    let mut lost = BTreeMap::new();
    for part in
        frames.scan_after_tear(later)?.into_iter().filter(|part| part.partition != AUXILIARY_PARTITION)
    {
        lost.entry(part.partition).or_insert((part.first, 0)).1 = part.first + u64::from(part.count) - 1;
    }
    let lost: String = lost
        .iter()
        .map(|(partition, (first, last))| format!("; partition {partition}: records {first} to {last}"))
        .collect();
    Ok(format!("it is damaged at byte {at}, and what follows cannot be used{lost}"))
}

/// Appends a trailer with `state`, and returns its record.
pub(super) fn append_trailer(log: &EmbeddedLog, state: &BackupState) -> Result<Record, Error> {
    let headers = Headers {
        tenure: 0,
        n: u64::MAX,
        seq: 0,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "copy:".into(),
        chain: Hash::default(),
    };
    let value = serde_json::to_vec(state)
        .map_err(|cause| Error::State { location: "the backup".to_owned(), cause: cause.into() })?;
    let record = Record { key: None, value: value.into(), headers };
    let stored = StoredRecord { offset: 0, appended_at: Timestamp::now(), record: record.clone() };
    log.restore(&[Appended { partition: AUXILIARY_PARTITION, records: vec![stored] }])
        .map_err(CopyError::from)?;
    Ok(record)
}
