//! Copies of records that no projection could apply.

use async_trait::async_trait;
use tracing::error;
use usher_log::Partition;
use usher_log::record::StoredRecord;

/// A record that a projection could not apply, and the reason.
#[derive(Debug, Clone, PartialEq)]
pub struct DeadLetter {
    /// The name of the projection that failed to apply the record.
    pub projection: &'static str,
    /// The partition that contains the record.
    pub partition: Partition,
    /// The log record that could not be applied.
    pub record: StoredRecord,
    /// Why the record could not be applied.
    pub reason: String,
}

/// A destination for dead letters.
#[async_trait]
pub trait DeadLetters: Send + Sync + 'static {
    /// Stores a copy of the dead letter.
    async fn put(&self, letter: &DeadLetter) -> Result<(), String>;
}

/// Writes dead letters to the error log. This is enough in single-process mode, where the event log still has
/// the record and the halt stores its offset.
#[derive(Debug, Clone, Copy, Default)]
pub struct LoggingDeadLetters;

#[async_trait]
impl DeadLetters for LoggingDeadLetters {
    async fn put(&self, letter: &DeadLetter) -> Result<(), String> {
        let value = String::from_utf8_lossy(&letter.record.record.value).into_owned();
        error!(
            projection = letter.projection,
            partition = letter.partition,
            offset = letter.record.offset,
            reason = letter.reason,
            value,
            "dead-lettered a record"
        );
        Ok(())
    }
}
