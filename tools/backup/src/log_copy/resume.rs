//! Lets a copy continue a backup file without decoding what earlier copies have verified.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::embedded::Bookmark;
use usher_log::tally::{PartitionTip, Tally};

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

    /// Returns the prefix of the source log file that is already in the backup, or `None` if the source is not a file.
    pub(super) fn copied_from_source(&self) -> Option<VerifiedPrefix> {
        Some(VerifiedPrefix { end: self.source_end?, ..self.verified.clone() })
    }
}
