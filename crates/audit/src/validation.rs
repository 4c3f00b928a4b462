//! Validates a log record by record: which records survive fencing, and whether each opening's hash chain is
//! intact. This is a second, independent implementation of `docs/reference/log.md`.

mod other_openings;
mod prefetch;

use std::collections::VecDeque;
use std::sync::Arc;

use hashbrown::HashMap;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::{DecodeError, Offset, Record, StoredRecord};

pub use self::other_openings::{ExchangeComparison, NameSearch, RivalSales, RivalSearch};
use self::prefetch::PreparedRecord;
use crate::evidence::Evidence;
use crate::published_heads::{ChainHead, PublishedHeads};
use crate::rule_checker::{RecordedEvent, RuleChecker, ViolationKind};

/// How many void (fenced-out) records are kept per opening, to detect a writer that built on one.
const MAX_REMEMBERED_VOID_RECORDS: usize = 16;

/// An error that prevents validating a log.
#[derive(Debug, thiserror::Error)]
pub enum LogValidationError {
    /// The partition does not start at offset 0.
    #[error(
        "partition {partition} begins with record {offset}: the audit needs the earlier records, which are \
         missing"
    )]
    NoBeginning { partition: Partition, offset: Offset },
    /// Offsets are missing from a log that should have no gaps.
    #[error("records {from} to {to} of partition {partition} are missing: they were removed")]
    Missing { partition: Partition, from: Offset, to: Offset },
    /// A valid record cannot be decoded.
    #[error("record {offset} of partition {partition}: {error}")]
    Unreadable { partition: Partition, offset: Offset, error: DecodeError },
}

/// A partition's current tenure and record count, which determine whether the next record is valid.
#[derive(Debug, Default)]
struct FencingState {
    tenure: u64,
    last_record_number: u64,
    accepts_records: bool,
    next_offset: Offset,
}

#[derive(Debug, PartialEq, Eq)]
enum FencingVerdict {
    Takeover,
    Valid,
    Void,
}

impl FencingState {
    fn classify(&mut self, offset: Offset, record: &Record) -> FencingVerdict {
        let tenure = record.headers.tenure;
        let n = record.headers.n;
        self.next_offset = offset + 1;
        if n == 0 {
            (self.tenure, self.last_record_number, self.accepts_records) =
                (tenure.wrapping_add(offset), 0, true);
            return FencingVerdict::Takeover;
        }
        if self.accepts_records && tenure == self.tenure && n.checked_sub(1) == Some(self.last_record_number)
        {
            self.last_record_number = n;
            return FencingVerdict::Valid;
        }
        self.accepts_records = false;
        FencingVerdict::Void
    }
}

/// A record's position in its opening's hash chain.
#[derive(Debug, Clone, Copy, Default)]
struct ChainLink {
    offset: Offset,
    seq: u64,
    chain: Hash,
}

impl ChainLink {
    fn from_record(stored: &StoredRecord) -> Self {
        let headers = &stored.record.headers;
        Self { offset: stored.offset, seq: headers.seq, chain: headers.chain }
    }

    /// Returns whether `record` directly follows this link, by sequence number and chain hash.
    fn is_followed_by(&self, opening: &OpeningId, record: &Record) -> bool {
        record.headers.seq == self.seq + 1 && record.headers.chain == chain_hash(&self.chain, opening, record)
    }
}

/// Computes a record's expected chain hash: BLAKE3 over the previous hash and the record's fields, each
/// prefixed with its length.
fn chain_hash(previous: &Hash, opening: &OpeningId, record: &Record) -> Hash {
    let headers = &record.headers;
    let seq = headers.seq.to_le_bytes();
    let parts: [&[u8]; 7] = [
        &previous.0,
        opening.as_str().as_bytes(),
        &record.value,
        &seq,
        headers.command_id.0.as_bytes(),
        &headers.digest.0,
        headers.actor.as_bytes(),
    ];
    let mut text = Vec::with_capacity(record.value.len() + 320);
    for part in parts {
        text.extend_from_slice(&(part.len() as u64).to_le_bytes());
        text.extend_from_slice(part);
    }
    Hash(blake3::hash(&text).into())
}

/// The state of one opening's hash chain.
#[derive(Debug, Default)]
struct OpeningChain {
    partition: Partition,
    last_link: ChainLink,
    latest_time: Timestamp,
    /// The opening's most recent void (fenced-out) records.
    void_records: VecDeque<ChainLink>,
}

impl OpeningChain {
    /// Appends a record to the hash chain and returns its violation, if any. `follows` is the predecessor's
    /// chain hash, if the record was already verified against it.
    fn verify_and_append(
        &mut self,
        opening: &OpeningId,
        stored: &StoredRecord,
        at: Timestamp,
        follows: Option<Hash>,
    ) -> Option<ViolationKind> {
        let record = &stored.record;
        let before = std::mem::replace(&mut self.last_link, ChainLink::from_record(stored));
        let went_back = ViolationKind::WentBack { at, before: self.latest_time };
        let is_later = at >= self.latest_time;
        self.latest_time = self.latest_time.max(at);
        let is_verified = follows == Some(before.chain) && record.headers.seq == before.seq + 1;
        if is_verified || before.is_followed_by(opening, record) {
            return (!is_later).then_some(went_back);
        }
        if let Some(obeyed) = self.void_records.iter().find(|void| void.is_followed_by(opening, record)) {
            return Some(ViolationKind::Obeyed { void: obeyed.offset });
        }
        let seq = record.headers.seq;
        let expected = before.seq + 1;
        Some(if seq == expected { ViolationKind::Changed } else { ViolationKind::Missing { seq, expected } })
    }

    fn remember_void(&mut self, stored: &StoredRecord) {
        self.void_records.truncate(MAX_REMEMBERED_VOID_RECORDS - 1);
        self.void_records.push_front(ChainLink::from_record(stored));
    }
}

/// A record that fencing accepts, with its decoded event.
#[derive(Debug)]
pub struct ValidRecord<'a> {
    /// The partition that holds the record.
    pub partition: Partition,
    /// The record as stored in the log.
    pub stored: &'a StoredRecord,
    /// The opening that the record belongs to.
    pub opening: &'a OpeningId,
    /// The decoded event.
    pub event: Arc<Event>,
}

impl ValidRecord<'_> {
    /// Returns the event and its metadata as input for the rule checker.
    pub(crate) fn recorded_event(&self) -> RecordedEvent<'_> {
        RecordedEvent {
            partition: self.partition,
            offset: self.stored.offset,
            opening: self.opening,
            actor: &self.stored.record.headers.actor,
            event: &self.event,
        }
    }
}

/// The validator's classification of a record.
#[derive(Debug)]
pub enum RecordClass<'a> {
    /// A valid event of an audited opening.
    Counted(ValidRecord<'a>),
    /// A writer took the partition over.
    Takeover,
    /// A record that fencing rejects, and that all readers ignore.
    Void,
    /// A record that the audit skips: a writer heartbeat, another opening's event, or an excluded record.
    Nothing,
}

/// Validates a log's fencing and hash chains, and passes its events to the rule checker.
#[derive(Debug, Default)]
pub struct LogValidator {
    /// The rule checker, which also collects the violations.
    pub referee: RuleChecker,
    /// Whether gaps between offsets are allowed, as they are in Kafka.
    pub has_gaps: bool,
    /// The checkpoints and receipts that the log was compared with.
    pub evidence: Evidence,
    fencing_states: HashMap<Partition, FencingState>,
    chains: HashMap<OpeningId, OpeningChain>,
    only_opening: Option<OpeningId>,
    excluded_records: Vec<(Partition, Offset)>,
    published_heads: PublishedHeads,
    last_takeovers: HashMap<Partition, (Offset, Timestamp)>,
    evidence_positions: HashMap<OpeningId, Offset>,
    /// How many of `evidence.records` the checkpoints cover, if that is known.
    checkpointed_records: Option<u64>,
    /// Number of records read, including those that fencing rejects.
    pub records: u64,
    pub void: u64,
}

impl LogValidator {
    /// Records how far the checkpoints reach. Receipts can reach further, but no witness cosigns them.
    pub fn set_checkpointed_records(&mut self, records: u64) {
        self.checkpointed_records = Some(records);
    }

    /// Creates a validator for the opening `only_opening`, or for all openings. The records in
    /// `excluded_records`, which an operator excluded, have no effect.
    pub fn new(only_opening: Option<OpeningId>, excluded_records: Vec<(Partition, Offset)>) -> Self {
        Self { only_opening, excluded_records, ..Self::default() }
    }

    /// Adds a hash chain head from a receipt or checkpoint. The log must match it at the head's position.
    pub fn add_published_head(&mut self, head: ChainHead) {
        if self.only_opening.as_ref().is_none_or(|only| *only == head.opening) {
            self.raise_evidence_position(&head.opening, head.position);
            self.published_heads.add(head);
        }
    }

    fn raise_evidence_position(&mut self, opening: &OpeningId, position: Offset) {
        let known = self.evidence_positions.entry_ref(opening).or_default();
        *known = position.max(*known);
    }

    /// Returns the log position that covers an opening's published heads and excluded records.
    pub(crate) fn evidence_position(&self, opening: &OpeningId) -> Offset {
        self.evidence_positions.get(opening).copied().unwrap_or_default()
    }

    /// Returns how many records the witnesses cosigned. The organiser can sign checkpoints and receipts for a rewritten
    /// log, so those count for nothing here.
    pub(crate) fn witnessed_records(&self) -> u64 {
        if self.evidence.witnesses.is_empty() {
            0
        } else {
            self.checkpointed_records.unwrap_or(self.evidence.records)
        }
    }

    /// Returns the position after the last record that was read.
    pub(crate) fn end_position(&self, partition: Partition) -> Offset {
        self.fencing_states.get(&partition).map_or(0, |state| state.next_offset)
    }

    pub(crate) fn last_takeover(&self, partition: Partition) -> Option<(Offset, Timestamp)> {
        self.last_takeovers.get(&partition).copied()
    }

    /// Compares the log read so far with the hash chain heads published in receipts and checkpoints.
    pub(crate) fn compare_published_heads(&mut self) {
        let ends: Vec<_> =
            self.fencing_states.iter().map(|(partition, tenure)| (*partition, tenure.next_offset)).collect();
        ends.into_iter().for_each(|(partition, next)| self.compare_heads_up_to(partition, next));
    }

    /// Checks the published hash chain heads after the last record. A head beyond the end of the log is
    /// reported as truncation. Also reports the exchanges that lack a step, and the seats that were sold twice.
    pub fn finish(&mut self) {
        self.referee.check_missing_exchange_steps();
        self.referee.check_double_sales(self.only_opening.as_ref());
        self.compare_published_heads();
        for head in self.published_heads.take_remaining() {
            self.referee.record_violation(
                head.position,
                &head.opening,
                ViolationKind::CutOff { told_seq: head.seq },
            );
        }
    }

    fn compare_heads_up_to(&mut self, partition: Partition, position: Offset) {
        for head in self.published_heads.take_due(partition, position) {
            let last =
                self.chains.get(&head.opening).map_or_else(ChainLink::default, |chain| chain.last_link);
            if (last.seq, last.chain) != (head.seq, head.chain) {
                let told_seq = head.seq;
                let told = head.chain;
                let seq = last.seq;
                let chain = last.chain;
                let rewritten = ViolationKind::Rewritten { told_seq, told, seq, chain };
                self.referee.record_violation(head.position, &head.opening, rewritten);
            }
        }
    }

    /// Returns the current chain head of each opening.
    pub fn heads(&self) -> impl Iterator<Item = ChainHead> {
        self.chains.iter().filter(|(_, chain)| chain.last_link.seq > 0).map(|(opening, chain)| ChainHead {
            opening: opening.clone(),
            partition: chain.partition,
            position: chain.last_link.offset + 1,
            seq: chain.last_link.seq,
            chain: chain.last_link.chain,
        })
    }

    /// Validates and classifies the next record of a partition.
    pub fn validate<'a>(
        &mut self,
        partition: Partition,
        stored: &'a StoredRecord,
    ) -> Result<RecordClass<'a>, LogValidationError> {
        self.validate_prepared(partition, stored, PreparedRecord::default())
    }

    fn validate_prepared<'a>(
        &mut self,
        partition: Partition,
        stored: &'a StoredRecord,
        prepared: PreparedRecord,
    ) -> Result<RecordClass<'a>, LogValidationError> {
        let offset = stored.offset;
        let record = &stored.record;
        let tenure = self.fencing_states.entry(partition).or_default();
        if tenure.next_offset == 0 && offset > 0 {
            return Err(LogValidationError::NoBeginning { partition, offset });
        }
        if tenure.next_offset < offset && !self.has_gaps {
            return Err(LogValidationError::Missing { partition, from: tenure.next_offset, to: offset - 1 });
        }

        self.records += 1;
        self.compare_heads_up_to(partition, offset);
        let tenure = self.fencing_states.entry(partition).or_default();
        let verdict = tenure.classify(offset, record);

        let opening =
            record.key.as_ref().filter(|key| self.only_opening.as_ref().is_none_or(|only| only == *key));
        let is_excluded = self.excluded_records.contains(&(partition, offset));
        if let Some(opening) = opening.filter(|_| is_excluded) {
            self.raise_evidence_position(opening, offset + 1);
        }

        if verdict == FencingVerdict::Void {
            self.void += 1;
            if let Some(opening) = opening {
                self.chains.entry_ref(opening).or_default().remember_void(stored);
            }
            return Ok(RecordClass::Void);
        }
        if opening.is_none() && verdict == FencingVerdict::Valid {
            if let Some(Ok(event)) = record.key.is_none().then(|| record.event()) {
                self.referee.hall_sales.record_progress(partition, event.at());
            }
            return Ok(RecordClass::Nothing);
        }

        let event = prepared.event.map_or_else(|| record.event(), Ok);
        let event = event.map_err(|error| LogValidationError::Unreadable { partition, offset, error })?;
        let Some(opening) = opening else {
            self.last_takeovers.insert(partition, (offset, event.at()));
            self.referee.record_takeover(partition, event.at());
            if let Event::WriterClaimed(claim) = &*event {
                self.referee.set_writer_version(partition, &claim.version);
                self.referee.record_sales_pause(partition, claim);
            }
            return Ok(RecordClass::Takeover);
        };

        let chain = self.chains.entry_ref(opening).or_default();
        chain.partition = partition;
        if let Some(violation) =
            chain.verify_and_append(opening, stored, event.at(), prepared.verified_previous_hash)
        {
            self.referee.record_violation(offset, opening, violation);
        }

        if is_excluded {
            return Ok(RecordClass::Nothing);
        }
        let valid_record = ValidRecord { partition, stored, opening, event };
        self.referee.check_event(valid_record.recorded_event());
        self.evidence.legacy_records = self.referee.legacy_events();
        Ok(RecordClass::Counted(valid_record))
    }

    /// Returns the ids of the openings encountered so far.
    pub fn openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.chains.keys()
    }
}
