//! Counts what a log contains, to verify a copy without relying on the code that made it.
//!
//! Tally the destination first, then add the source's records to the same tally. This fails unless the source
//! continues the destination. The result is what the destination must contain after the copy.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use usher_events::event::{Event, KeyChange};
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;

use crate::copy::{CopyError, Source};
use crate::record::{self, Offset, StoredRecord};
use crate::tenure::{Cursor, Verdict, tenure_id};
use crate::{Partition, ReadError, wire};

/// How long the log being read may take to deliver records that it is known to have.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// Where a partition ends.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionTip {
    /// The number of records.
    pub end: Offset,
    /// The hash of the partition's last record. It identifies the whole history, because tenure ids are
    /// random.
    last: Option<Hash>,
    cursor: Cursor,
}

impl PartitionTip {
    /// Infers where the partition ended before record `first`, for a partial log that does not say so.
    pub fn assumed_before(first: &StoredRecord) -> Self {
        let stamp = first.record.stamp();
        let cursor =
            Cursor { tenure: stamp.tenure, n: stamp.n.saturating_sub(1), open: true, ..Cursor::default() };
        Self { end: first.offset, last: None, cursor }
    }

    /// The end of a partition whose last record is `last`. It only serves to check that another log has that record.
    pub fn ending_with(last: &StoredRecord) -> Self {
        Self { end: last.offset + 1, last: Some(record_fingerprint(last)), cursor: Cursor::default() }
    }
}

/// The head of an opening's hash chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChainHead {
    /// The number of the opening's valid events.
    pub events: u64,
    /// The chain value of the last valid event.
    pub chain: Hash,
    /// Whether any visitor joined with an entry claim.
    pub has_subjects: bool,
}

/// The draw commitment of an opening whose draw has not been held.
#[derive(Debug, Clone)]
pub struct PendingDraw {
    /// The id of the draw key that the seed derives from.
    pub key_id: String,
    /// The command that scheduled the opening.
    pub scheduled_by: CommandId,
    /// The hash of the draw's seed.
    pub commitment: Hash,
}

/// A summary of a log's contents.
#[derive(Debug, Clone, Default)]
pub struct Tally {
    /// The end of each partition that has records.
    pub tips: BTreeMap<Partition, PartitionTip>,
    /// The head of each opening's hash chain.
    pub heads: BTreeMap<OpeningId, ChainHead>,
    /// The openings whose draw has not been held, and which therefore still need their draw key.
    pub undrawn: BTreeMap<OpeningId, PendingDraw>,
    /// The log's partition count, as recorded when a writer took over a partition.
    pub partitions: Option<u32>,
    /// All changes to API, signing and subject keys, each with the offset of its event.
    pub key_changes: Vec<(Offset, KeyChange)>,
    /// When the newest valid record was first written.
    pub newest: Option<Timestamp>,
}

impl Tally {
    /// The number of records in `partition`.
    pub fn end(&self, partition: Partition) -> Offset {
        self.tips.get(&partition).map_or(0, |tip| tip.end)
    }

    /// Checks that no records are missing between this log and a partial log that starts at `base`.
    pub fn check_continuous_with(&self, base: &BTreeMap<Partition, PartitionTip>) -> Result<(), CopyError> {
        for (&partition, base) in base {
            let own = self.tips.get(&partition).copied().unwrap_or_default();
            if own.end < base.end {
                return Err(CopyError::Missing { partition, from: own.end, to: base.end - 1 });
            }
            if own.end == base.end && base.last.is_some() && own.last != base.last {
                return Err(CopyError::Another { partition, offset: own.end.saturating_sub(1) });
            }
        }
        Ok(())
    }

    /// Adds the records that `source` currently has to the tally.
    pub async fn read(&mut self, source: &mut dyn Source) -> Result<(), CopyError> {
        let mut unlinked = self.heads.clone();
        let timed_out = |_| ReadError::Retryable(format!("no record arrived within {READ_TIMEOUT:?}"));
        while let Some(appended) =
            tokio::time::timeout(READ_TIMEOUT, source.more()).await.map_err(timed_out)??
        {
            let partition = appended.partition;
            let count = appended.records.len();
            for (index, stored) in (1..).zip(&appended.records) {
                let tip = self.tips.entry(partition).or_default();
                let offset = stored.offset;
                if offset + 1 == tip.end && tip.last.is_some_and(|last| last != record_fingerprint(stored)) {
                    return Err(CopyError::Another { partition, offset });
                }
                if offset < tip.end {
                    continue;
                }
                if offset > tip.end && (tip.end == 0 || !source.has_gaps()) {
                    return Err(CopyError::Missing { partition, from: tip.end, to: offset - 1 });
                }

                tip.end += 1;
                tip.last = (index == count).then(|| record_fingerprint(stored));

                // Check fenced (void) records too, because records from a different log also appear void.
                let record = &stored.record;
                let is_void = tip.cursor.advance(offset, record.stamp()) == Verdict::Void;
                if let Some((opening, head)) = record.key.as_ref().and_then(|key| unlinked.remove_entry(key))
                    && (!is_void || record.headers.seq == head.events + 1)
                    && record.headers.chain
                        != record::chain(&head.chain, &opening, &record.value, &record.headers)
                {
                    return Err(CopyError::Another { partition, offset });
                }

                if !is_void {
                    self.count_record(stored);
                }
            }
        }
        Ok(())
    }

    fn count_record(&mut self, StoredRecord { record, offset, appended_at }: &StoredRecord) {
        let event = record.event();

        // A restore into Kafka appends every record again, so only the event still has the original time.
        let written_at = event.as_ref().map_or(*appended_at, |event| event.at().min(*appended_at));
        self.newest = self.newest.max(Some(written_at));

        let Some(opening) = &record.key else {
            match event.as_deref() {
                Ok(Event::WriterClaimed(takeover)) => self.partitions = Some(takeover.partitions),
                Ok(Event::KeysChanged(event)) => {
                    self.key_changes.extend(event.changes.iter().map(|change| (*offset, change.clone())))
                }
                // A log can be copied without understanding its events.
                _ => {}
            }
            return;
        };

        let events = record.headers.seq.saturating_sub(1);
        let chain = record.headers.chain;
        let head =
            self.heads.entry(opening.clone()).or_insert(ChainHead { events, chain, has_subjects: false });
        (head.events, head.chain) = (head.events + 1, chain);

        match event.as_deref() {
            Ok(Event::VisitorJoined(joined)) => head.has_subjects |= joined.subject.is_some(),
            Ok(Event::OpeningScheduled(scheduled)) => {
                let undrawn = PendingDraw {
                    key_id: scheduled.draw_key_id.clone(),
                    scheduled_by: record.headers.command_id,
                    commitment: scheduled.seed_commitment,
                };
                self.undrawn.insert(opening.clone(), undrawn);
            }
            Ok(Event::DrawHeld(_) | Event::OpeningClosed(_)) => drop(self.undrawn.remove(opening)),
            _ => {}
        }
    }
}

/// A hash of a record that is the same in every copy of the log. A takeover record is hashed with its tenure
/// id, because its nonce changes when it is copied to another offset.
fn record_fingerprint(stored: &StoredRecord) -> Hash {
    let mut record = stored.record.clone();
    let mut bytes = Vec::new();
    if record.stamp().is_takeover() {
        record.headers.tenure = tenure_id(record.headers.tenure, stored.offset);
    }
    wire::write(&record, &mut bytes);
    Hash(blake3::hash(&bytes).into())
}
