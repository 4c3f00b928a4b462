//! Lets a copy continue a backup file without reading what earlier copies have verified.

use std::collections::BTreeMap;
use std::path::Path;

use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::embedded::{AUXILIARY_PARTITION, Bookmark, Frames};
use usher_log::tally::{PartitionTip, Tally};

use super::state::BackupState;

/// The first part of a log file, which an earlier copy has verified and later copies skip.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct VerifiedPrefix {
    /// The position in the file at which the verified part ends.
    pub(super) end: Bookmark,
    /// Each partition's end offset and the hash of its last record, in the verified part of the file.
    pub(super) tips: BTreeMap<Partition, PartitionTip>,
    /// When the newest valid record was first written.
    pub(super) newest: Option<Timestamp>,
}

/// How far a backup file has been verified. It is saved in the file's trailer record, so that the next copy can
/// continue from there.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct ResumePoint {
    pub(super) verified: VerifiedPrefix,
    /// The position in the source file at which the records that were copied end. `None` unless the source is a file.
    source_end: Option<Bookmark>,
}

impl ResumePoint {
    /// Creates a resume point at the bookmark `end`. `tally` must summarise the backup's records up to that bookmark.
    pub(super) fn new(end: Bookmark, tally: &Tally, source_end: Option<Bookmark>) -> Self {
        Self { verified: VerifiedPrefix { end, tips: tally.tips.clone(), newest: tally.newest }, source_end }
    }

    /// Reads the resume point from the last trailer of the backup at `path`. Returns `None` on any error too: the
    /// caller then scans the whole file, and that scan reports the error.
    pub(super) fn read(path: &Path) -> Option<Self> {
        let trailer = Frames::open(path).ok()?.into_last_append(AUXILIARY_PARTITION).ok()??.records.pop()?;
        serde_json::from_slice::<BackupState>(&trailer.record.value).ok()?.manifest?.resume
    }

    /// Returns the prefix of the source log file that is already in the backup, or `None` if the source is not a file.
    pub(super) fn copied_from_source(&self) -> Option<VerifiedPrefix> {
        Some(VerifiedPrefix { end: self.source_end?, ..self.verified.clone() })
    }
}
