//! The settings of the writers.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicUsize};
use std::time::Duration;

use serde::Deserialize;
use usher_events::formats;
use usher_log::Partition as PartitionId;
use usher_log::record::{MAX_RECORD_BYTES, Offset};
use usher_spill::SpillFile;

use super::snapshots::Snapshots;
use crate::draw_keys::DrawKeys;

/// A record's location in the log, written as `partition@offset`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub struct LogLocation {
    /// The record's partition.
    pub partition: PartitionId,
    /// The record's offset within the partition.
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
    /// The address at which this instance accepts commands. It is written in takeover records.
    pub address: String,
    /// The keys from which draw seeds are derived.
    pub draw_keys: Arc<DrawKeys>,
    /// The maximum number of records per partition in flight to the log.
    pub max_in_flight: usize,
    /// The maximum number of commands per partition and priority that await a reply.
    pub mailbox: usize,
    /// How long a command may wait for a writer before the client is told to retry.
    pub patience: Duration,
    /// The tick length of the clock that times heartbeats: one second, except in tests.
    pub presence_second: Duration,
    /// The largest ticket count for which a draw is hashed on the writer's thread, not in the background.
    pub hash_inline: usize,
    /// The snapshot store, if snapshots are enabled.
    pub snapshots: Option<Snapshots>,
    /// The file that idle closed openings are evicted to. If `None`, they stay in memory.
    pub spill_file: Option<SpillFile>,
    /// Records that an operator has told the writers to skip.
    pub pass_over: BTreeSet<LogLocation>,
    /// The newest event format that all instances can read; it may change at runtime. Nothing is written in a
    /// newer format. See [`usher_events::formats`].
    pub format: Arc<AtomicU32>,
    /// The largest record value that the log accepts, which may change. A command
    /// whose event is larger is refused.
    pub max_record_bytes: Arc<AtomicUsize>,
    /// The writer protocol's safeguards. All are enabled, except in tests.
    pub rules: WriterRules,
}

impl WriterConfig {
    /// Creates the default settings for an instance at `address`.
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
            spill_file: None,
            pass_over: BTreeSet::new(),
            format: Arc::new(formats::NEWEST.into()),
            max_record_bytes: Arc::new(MAX_RECORD_BYTES.into()),
            rules: WriterRules::default(),
        }
    }
}

/// Safeguards of the writer protocol that a simulation can disable, to prove that it detects the resulting
/// bugs. They are always enabled in production.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WriterRules {
    /// A reply is sent only once the state that it reflects is durable.
    pub reply_when_durable: bool,
    /// The first failed append ends the tenure.
    pub latch: bool,
    /// Records that do not continue the current tenure are ignored.
    pub void: bool,
    /// A question about halls takes the reservations into account.
    pub honour_reservations: bool,
    /// Its answer waits for a record that proves ownership.
    pub prove_answers: bool,
    /// A command that takes hall time is accepted only while its reservation stands.
    pub write_while_reserved: bool,
}

impl Default for WriterRules {
    fn default() -> Self {
        Self {
            reply_when_durable: true,
            latch: true,
            void: true,
            honour_reservations: true,
            prove_answers: true,
            write_while_reserved: true,
        }
    }
}
