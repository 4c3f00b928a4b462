//! What outsiders kept from the sale, and the log was compared with.

use serde::Serialize;

/// Without any, a log that was rewritten from some point on, or cut off, cannot be detected.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Evidence {
    /// Checkpoints with a valid signature of the log's key.
    pub checkpoints: usize,
    /// Names of the trusted witnesses whose cosignatures were verified.
    pub witnesses: Vec<String>,
    /// Receipts with a valid signature.
    pub receipts: usize,
    /// How many of the opening's first records the checkpoints and receipts cover.
    pub records: u64,
    /// Positions of records that were not checked, because the organiser excluded them (`writer.pass_over`).
    pub excluded: Vec<String>,
    /// Records whose writer claimed to be a release with fewer rules. Only those rules were checked.
    pub legacy_records: u64,
}
