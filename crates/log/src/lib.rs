//! The log: an append-only, partitioned sequence of records, with embedded, Kafka and simulated adapters.
//! Start with the [`Log`] trait, then read [`tenure`] for how writers are fenced.
//!
//! ```text
//!              append ->                     end
//!                |                            |
//!   partition p: [0][1][2][3] ... [k-1][k]  . v
//!                       ^
//!                  read(2) -> 2, 3, ... k, then waits for k + 1
//! ```
//!
//! Every adapter guarantees the following, and the contract suite checks it:
//!
//! * **Order.** Records are *sent* in the order in which one process passes them to [`Log::append`]. They may
//!   be *stored* with gaps: a record can fail while later ones succeed. The tenure and rank in each record
//!   make gaps visible.
//! * **Reports.** Every appended record gets exactly one report: its durable offset, or an error. A report
//!   can be wrong in only one way: a success may carry the wrong offset, so the caller compares it with the
//!   expected one.
//! * **Durability.** A record reported at offset `k` is returned at `k` by every later read, even after this
//!   process crashes.
//! * **Prefix.** Readers see offsets in ascending order without duplicates, and never see a record that could
//!   later vanish.
//!
//! Adapters do not retry for the caller. A writer whose append fails discards its state and takes the
//! partition over again.

#![warn(missing_docs)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

pub mod clock_skew;
pub mod continuity;
pub mod copy;
pub mod embedded;
#[cfg(feature = "kafka")]
pub mod kafka;
pub mod partition;
pub mod record;
pub mod simulated;
pub mod tally;
pub mod tenure;
pub mod wire;

use std::sync::Arc;

use async_trait::async_trait;

use crate::record::{Offset, Record, StoredRecord};

/// A zero-based partition number.
pub type Partition = u32;

/// Why a record was not acknowledged, and whether it may still have been stored.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AppendError {
    /// The record was not sent and will not be stored, because the local queue is full or the log is
    /// unreachable. The caller may retry in a new tenure.
    #[error("not sent: {0}")]
    Retryable(String),
    /// The record can never be stored, for example because it is too large or permission is denied.
    #[error("permanently rejected: {0}")]
    Terminal(String),
    /// The record may or may not be stored, now or later.
    #[error("unknown outcome: {0}")]
    Unknown(String),
}

/// The outcome of appending one record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AppendReport {
    /// The record's partition.
    pub partition: Partition,
    /// The id of the writer's tenure in which the record was appended.
    pub tenure: u64,
    /// The record's sequence number within its tenure.
    pub n: u64,
    /// The record's durable offset, or the error.
    pub outcome: Result<Offset, AppendError>,
}

/// A callback for append reports. It may run on any thread and must not block. Each call covers one
/// partition.
pub type ReportSink = Arc<dyn Fn(Vec<AppendReport>) + Send + Sync>;

/// Why reading from the log failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// The log is temporarily unreachable. The reader stays usable and resumes at the same offset.
    #[error("the log cannot be read now: {0}")]
    Retryable(String),
    /// The offset does not exist, or a record cannot be decoded. Continuing would skip or invent records.
    #[error("the log cannot be read from here: {0}")]
    Terminal(String),
}

/// An append-only, partitioned sequence of records.
#[async_trait]
pub trait Log: Send + Sync + 'static {
    /// Submits `records` in order, without waiting for the network. Each is reported to `reports` exactly
    /// once, possibly before this returns. The caller limits the number in flight.
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink);

    /// Creates a reader of `partition` that starts at the offset `from`.
    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader>;

    /// The offset after the last durable record of `partition`. Fails if the partition's first records were
    /// deleted, because such a log is unusable.
    async fn end(&self, partition: Partition) -> Result<Offset, ReadError>;
}

/// Reads one partition in order.
#[async_trait]
pub trait LogReader: Send {
    /// Waits for the next records and returns at least one. Cancel safe.
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError>;
}
