//! What a writer is told at its start.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicUsize};
use std::time::Duration;

use serde::Deserialize;
use usher_events::formats;
use usher_log::Partition as PartitionId;
use usher_log::record::{MAX_RECORD_BYTES, Offset};
use usher_shelf::SpillFile;

use super::snapshots::Snapshots;
use crate::draw_keys::DrawKeys;

/// Where a record stands in the log; as text `partition@offset`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub struct LogLocation {
    /// In which partition.
    pub partition: PartitionId,
    /// Where in it.
    pub offset: Offset,
}

impl TryFrom<String> for LogLocation {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let parts = text.split_once('@').and_then(|(partition, offset)| {
            Some(Self { partition: partition.parse().ok()?, offset: offset.parse().ok()? })
        });
        parts.ok_or("expected a record as `partition@offset`, e.g. `3@4711`")
    }
}

/// The settings of all writers of one process.
#[derive(Debug, Clone)]
pub struct WriterConfig {
    /// How many partitions the log has.
    pub partitions: u32,
    /// Where this instance answers commands; stands in its takeovers.
    pub address: String,
    /// The keys that draws' seeds derive from.
    pub draw_keys: Arc<DrawKeys>,
    /// The most records of one partition in flight to the log.
    pub max_in_flight: usize,
    /// The most commands of one partition that wait for an answer.
    pub mailbox: usize,
    /// How long a command may wait for a writer before it is told to come again.
    pub patience: Duration,
    /// How long a second of presence lasts; shorter in tests only.
    pub presence_second: Duration,
    /// Above this many tickets, a draw is hashed off the writer's thread.
    pub hash_inline: usize,
    /// Where snapshots are, if any are taken.
    pub snapshots: Option<Snapshots>,
    /// The file that idle closed openings are evicted to. If `None`, they stay in memory.
    pub shelf: Option<SpillFile>,
    /// Records that an operator has told the writers to skip.
    pub pass_over: BTreeSet<LogLocation>,
    /// The newest format that all instances read, which may change: nothing is
    /// written in a newer one. See [`usher_events::formats`].
    pub format: Arc<AtomicU32>,
    /// The largest record value that the log accepts, which may change. A command
    /// whose event is larger is refused.
    pub max_record_bytes: Arc<AtomicUsize>,
    /// Which parts of the protocol are in force; all, outside of tests.
    pub rules: WriterRules,
}

impl WriterConfig {
    /// The defaults for an instance at `address`.
    pub fn new(partitions: u32, address: String, draw_keys: Arc<DrawKeys>) -> Self {
        Self {
            partitions,
            address,
            draw_keys,
            max_in_flight: 8_192,
            mailbox: 16_384,
            patience: Duration::from_secs(8),
            presence_second: Duration::from_secs(1),
            hash_inline: 4_096,
            snapshots: None,
            shelf: None,
            pass_over: BTreeSet::new(),
            format: Arc::new(formats::NEWEST.into()),
            max_record_bytes: Arc::new(MAX_RECORD_BYTES.into()),
            rules: WriterRules::default(),
        }
    }
}

/// The protocol's parts that a simulation may switch off, to show that it
/// notices. Never touched in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WriterRules {
    /// Replies wait until what they tell is durable.
    pub reply_when_durable: bool,
    /// The first failed append ends the tenure.
    pub latch: bool,
    /// Records that do not continue the open tenure are void.
    pub void: bool,
}

impl Default for WriterRules {
    fn default() -> Self {
        Self { reply_when_durable: true, latch: true, void: true }
    }
}
