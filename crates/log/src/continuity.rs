//! Detects that a log no longer has the records that a reader has seen, because it was restored or replaced, or has
//! lost its end.
//!
//! Tenure ids are random, so the fencing token at an offset identifies the whole log up to there. The next record of
//! the same tenure therefore proves that the log is unchanged. Before any other record, the previous one is read again.

use std::sync::Arc;

use async_trait::async_trait;

use crate::record::{Offset, StoredRecord};
use crate::tenure::{FencingToken, tenure_id};
use crate::{Log, LogReader, Partition, ReadError};

/// The newest record that a reader has seen.
#[derive(Debug, Clone, Copy)]
struct SeenRecord {
    offset: Offset,
    token: FencingToken,
}

impl SeenRecord {
    fn is_continued_by(self, next: &StoredRecord) -> bool {
        let Self { offset, token } = self;
        let tenure = if token.is_takeover() { tenure_id(token.tenure, offset) } else { token.tenure };
        next.offset == offset + 1
            && next.record.stamp() == FencingToken { tenure, n: token.n.wrapping_add(1) }
    }
}

/// Reads a partition, and fails permanently instead of continuing on a log that lacks the records read so far.
pub struct CheckedReader {
    log: Arc<dyn Log>,
    partition: Partition,
    reader: Box<dyn LogReader>,
    last_seen: Option<SeenRecord>,
    /// A read that waits for its check. It is kept here so that it survives a cancelled call or a failed check.
    unchecked_read: Option<Result<Vec<StoredRecord>, ReadError>>,
    has_diverged: bool,
}

impl CheckedReader {
    /// Creates a reader that starts at the offset `from`. `previous` is the fencing token that the caller has seen at
    /// the offset before, if it knows one.
    pub fn new(
        log: Arc<dyn Log>,
        partition: Partition,
        from: Offset,
        previous: Option<FencingToken>,
    ) -> Self {
        let last_seen = from.checked_sub(1).zip(previous).map(|(offset, token)| SeenRecord { offset, token });
        let reader = log.read(partition, from);
        Self { log, partition, reader, last_seen, unchecked_read: None, has_diverged: false }
    }

    /// Whether reading failed because the log lacks a record that was seen.
    pub fn has_diverged(&self) -> bool {
        self.has_diverged
    }

    /// Fails if the log now ends before the last record that was seen.
    pub(crate) async fn check_length(&mut self) -> Result<(), ReadError> {
        let Some(SeenRecord { offset, .. }) = self.last_seen else { return Ok(()) };
        self.has_diverged |= self.log.end(self.partition).await? <= offset;
        self.ensure_not_diverged()
    }

    async fn check_last_record(&mut self) -> Result<(), ReadError> {
        let Some(SeenRecord { offset, token }) = self.last_seen else { return Ok(()) };
        let found = self.log.read(self.partition, offset).next().await?;
        self.has_diverged |= found.first().is_none_or(|it| (it.offset, it.record.stamp()) != (offset, token));
        self.ensure_not_diverged()
    }

    fn ensure_not_diverged(&self) -> Result<(), ReadError> {
        match self.last_seen.filter(|_| self.has_diverged) {
            Some(SeenRecord { offset, .. }) => Err(ReadError::Terminal(format!(
                "record {}@{offset} is no longer in the log, which was restored or replaced, or has lost records",
                self.partition
            ))),
            None => Ok(()),
        }
    }
}

#[async_trait]
impl LogReader for CheckedReader {
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        self.ensure_not_diverged()?;
        let read = match &self.unchecked_read {
            Some(read) => read,
            None => self.unchecked_read.insert(self.reader.next().await),
        };

        match read {
            Ok(records) => {
                if self.last_seen.zip(records.first()).is_some_and(|(seen, next)| !seen.is_continued_by(next))
                {
                    self.check_last_record().await?;
                }
            }
            // Kafka reports an offset beyond a shortened log as a terminal error.
            Err(ReadError::Terminal(_)) => {
                self.check_length().await?;
                self.check_last_record().await?;
            }
            Err(ReadError::Retryable(_)) => {}
        }

        let records = self.unchecked_read.take().unwrap_or(Ok(Vec::new()))?;
        let last = records.last().map(|it| SeenRecord { offset: it.offset, token: it.record.stamp() });
        self.last_seen = last.or(self.last_seen);
        Ok(records)
    }
}
