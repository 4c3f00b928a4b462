//! The checkpoints and receipts that third parties saved during the sale, against which the log was compared.

use serde::Serialize;

/// Summary of the external evidence used in an audit. Without evidence, the audit cannot detect a log that
/// was truncated, or rewritten from some point on.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Evidence {
    /// Number of checkpoints with a valid signature by the log's key.
    pub checkpoints: usize,
    /// Names of the trusted witnesses whose cosignatures were verified.
    pub witnesses: Vec<String>,
    /// Number of receipts with a valid signature.
    pub receipts: usize,
    /// Number of the opening's records, counted from its first, that the checkpoints and receipts cover.
    pub records: u64,
    /// Positions of records that were not checked, because the organiser excluded them (`writer.pass_over`).
    pub excluded: Vec<String>,
    /// Number of records whose writer claimed to be an older release with fewer rules. Only those rules were
    /// checked.
    pub legacy_records: u64,
}
