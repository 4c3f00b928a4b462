//! A log, record after record: which of them count, and whether each is as it
//! was written. `docs/log.md`, written down a second time.

mod ahead;

use std::collections::VecDeque;
use std::sync::Arc;

use hashbrown::HashMap;
use usher_events::event::Event;
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::{DecodeError, Offset, Record, StoredRecord};

use self::ahead::Prepared;
use crate::evidence::Evidence;
use crate::published_heads::{Head, PublishedHeads};
use crate::referee::{Broken, Fact, Referee};

/// So many void records of an opening are remembered, should one be obeyed.
const VOIDS: usize = 16;

/// Why a log cannot be judged.
#[derive(Debug, thiserror::Error)]
pub enum Fault {
    /// The log does not begin with its first record.
    #[error(
        "partition {partition} begins with record {offset}: the audit needs the earlier records, which are \
         missing"
    )]
    NoBeginning { partition: Partition, offset: Offset },
    /// There are offsets without records, where there are none.
    #[error("records {from} to {to} of partition {partition} are missing: they were removed")]
    Missing { partition: Partition, from: Offset, to: Offset },
    /// A record that counts cannot be read.
    #[error("record {offset} of partition {partition}: {error}")]
    Unreadable { partition: Partition, offset: Offset, error: DecodeError },
}

/// Which records of a partition count.
#[derive(Debug, Default)]
struct Tenure {
    name: u64,
    n: u64,
    open: bool,
    next: Offset,
}

#[derive(Debug, PartialEq, Eq)]
enum Counts {
    Takeover,
    Yes,
    No,
}

impl Tenure {
    fn judge(&mut self, offset: Offset, record: &Record) -> Counts {
        let (tenure, n) = (record.headers.tenure, record.headers.n);
        self.next = offset + 1;
        if n == 0 {
            (self.name, self.n, self.open) = (tenure.wrapping_add(offset), 0, true);
            return Counts::Takeover;
        }
        if self.open && tenure == self.name && n.checked_sub(1) == Some(self.n) {
            self.n = n;
            return Counts::Yes;
        }
        self.open = false;
        Counts::No
    }
}

/// A record of an opening, as the next one follows from it.
#[derive(Debug, Clone, Copy, Default)]
struct Link {
    offset: Offset,
    seq: u64,
    chain: Hash,
}

impl Link {
    fn of(stored: &StoredRecord) -> Self {
        let headers = &stored.record.headers;
        Self { offset: stored.offset, seq: headers.seq, chain: headers.chain }
    }

    /// Whether `record` is the next one after this.
    fn leads_to(&self, opening: &OpeningId, record: &Record) -> bool {
        record.headers.seq == self.seq + 1 && record.headers.chain == chained(&self.chain, opening, record)
    }
}

/// What a record's chain value has to be: BLAKE3 over its parts, each after its
/// length.
fn chained(previous: &Hash, opening: &OpeningId, record: &Record) -> Hash {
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

/// The records of one opening.
#[derive(Debug, Default)]
struct Chain {
    partition: Partition,
    last: Link,
    at: Timestamp,
    /// The newest ones that do not count.
    voids: VecDeque<Link>,
}

impl Chain {
    /// `follows` is a chain value that the record is already known to follow from.
    fn see(
        &mut self,
        opening: &OpeningId,
        stored: &StoredRecord,
        at: Timestamp,
        follows: Option<Hash>,
    ) -> Option<Broken> {
        let (record, before) = (&stored.record, std::mem::replace(&mut self.last, Link::of(stored)));
        let went_back = Broken::WentBack { at, before: self.at };
        let is_later = at >= self.at;
        self.at = self.at.max(at);
        let is_verified = follows == Some(before.chain) && record.headers.seq == before.seq + 1;
        if is_verified || before.leads_to(opening, record) {
            return (!is_later).then_some(went_back);
        }
        if let Some(obeyed) = self.voids.iter().find(|void| void.leads_to(opening, record)) {
            return Some(Broken::Obeyed { void: obeyed.offset });
        }
        let (seq, expected) = (record.headers.seq, before.seq + 1);
        Some(if seq == expected { Broken::Changed } else { Broken::Missing { seq, expected } })
    }

    fn void(&mut self, stored: &StoredRecord) {
        self.voids.truncate(VOIDS - 1);
        self.voids.push_front(Link::of(stored));
    }
}

/// A record that counts, with its event.
#[derive(Debug)]
pub struct Counted<'a> {
    /// In which partition.
    pub partition: Partition,
    /// As it stands there.
    pub stored: &'a StoredRecord,
    /// Of which opening.
    pub opening: &'a OpeningId,
    /// What happened.
    pub event: Arc<Event>,
}

impl Counted<'_> {
    /// What the rules are about.
    pub fn fact(&self) -> Fact<'_> {
        Fact {
            partition: self.partition,
            offset: self.stored.offset,
            opening: self.opening,
            actor: &self.stored.record.headers.actor,
            event: &self.event,
        }
    }
}

/// What a record is for its reader.
#[derive(Debug)]
pub enum Seen<'a> {
    /// Something happened in an opening.
    Counted(Counted<'a>),
    /// A writer took the partition over.
    Takeover,
    /// It counts for nobody.
    Void,
    /// A sign of life, another opening's, or without effect.
    Nothing,
}

/// Judges a log.
#[derive(Debug, Default)]
pub struct Judge {
    /// What it knows of the rules.
    pub referee: Referee,
    /// Whether offsets may be left out, as Kafka does.
    pub has_gaps: bool,
    /// What the log was compared with.
    pub evidence: Evidence,
    tenures: HashMap<Partition, Tenure>,
    chains: HashMap<OpeningId, Chain>,
    only: Option<OpeningId>,
    pass_over: Vec<(Partition, Offset)>,
    published: PublishedHeads,
    /// Records read, and those of them that count for nobody.
    pub records: u64,
    pub void: u64,
}

impl Judge {
    /// Judges one opening, or all of them. The records of `pass_over` are
    /// without effect, by an operator's word.
    pub fn new(only: Option<OpeningId>, pass_over: Vec<(Partition, Offset)>) -> Self {
        Self { only, pass_over, ..Self::default() }
    }

    /// Somebody was told so of the log: it has to say the same when it comes there.
    pub fn told(&mut self, head: Head) {
        if self.only.as_ref().is_none_or(|only| *only == head.opening) {
            self.published.add(head);
        }
    }

    /// Compares what was told of the log up to where it was read.
    pub fn compare_told(&mut self) {
        let ends: Vec<_> = self.tenures.iter().map(|(partition, tenure)| (*partition, tenure.next)).collect();
        ends.into_iter().for_each(|(partition, next)| self.compare(partition, next));
    }

    /// The same when the log has no more: what else was told is not in it.
    pub fn end(&mut self) {
        self.compare_told();
        for head in self.published.left() {
            self.referee.note(head.position, &head.opening, Broken::CutOff { told_seq: head.seq });
        }
    }

    fn compare(&mut self, partition: Partition, position: Offset) {
        for head in self.published.due(partition, position) {
            let last = self.chains.get(&head.opening).map_or_else(Link::default, |chain| chain.last);
            if (last.seq, last.chain) != (head.seq, head.chain) {
                let (told_seq, told, seq, chain) = (head.seq, head.chain, last.seq, last.chain);
                let rewritten = Broken::Rewritten { told_seq, told, seq, chain };
                self.referee.note(head.position, &head.opening, rewritten);
            }
        }
    }

    /// Where each opening's chain stands now.
    pub fn heads(&self) -> impl Iterator<Item = Head> {
        self.chains.iter().filter(|(_, chain)| chain.last.seq > 0).map(|(opening, chain)| Head {
            opening: opening.clone(),
            partition: chain.partition,
            position: chain.last.offset + 1,
            seq: chain.last.seq,
            chain: chain.last.chain,
        })
    }

    /// Takes note of the next record of a partition.
    pub fn see<'a>(&mut self, partition: Partition, stored: &'a StoredRecord) -> Result<Seen<'a>, Fault> {
        self.see_prepared(partition, stored, Prepared::default())
    }

    fn see_prepared<'a>(
        &mut self,
        partition: Partition,
        stored: &'a StoredRecord,
        prepared: Prepared,
    ) -> Result<Seen<'a>, Fault> {
        let (offset, record) = (stored.offset, &stored.record);
        let tenure = self.tenures.entry(partition).or_default();
        if tenure.next == 0 && offset > 0 {
            return Err(Fault::NoBeginning { partition, offset });
        }
        if tenure.next < offset && !self.has_gaps {
            return Err(Fault::Missing { partition, from: tenure.next, to: offset - 1 });
        }
        self.records += 1;
        self.compare(partition, offset);
        let tenure = self.tenures.entry(partition).or_default();
        let counts = tenure.judge(offset, record);
        let opening = record.key.as_ref().filter(|key| self.only.as_ref().is_none_or(|only| only == *key));
        if counts == Counts::No {
            self.void += 1;
            if let Some(opening) = opening {
                self.chains.entry_ref(opening).or_default().void(stored);
            }
            return Ok(Seen::Void);
        }
        if opening.is_none() && counts == Counts::Yes {
            return Ok(Seen::Nothing);
        }
        let event = prepared.event.map_or_else(|| record.event(), Ok);
        let event = event.map_err(|error| Fault::Unreadable { partition, offset, error })?;
        let Some(opening) = opening else {
            self.referee.taken_over(partition, event.at());
            if let Event::WriterClaimed(claim) = &*event {
                self.referee.written_by(partition, &claim.version);
            }
            return Ok(Seen::Takeover);
        };
        let chain = self.chains.entry_ref(opening).or_default();
        chain.partition = partition;
        if let Some(broken) = chain.see(opening, stored, event.at(), prepared.follows) {
            self.referee.note(offset, opening, broken);
        }
        if self.pass_over.contains(&(partition, offset)) {
            return Ok(Seen::Nothing);
        }
        let counted = Counted { partition, stored, opening, event };
        self.evidence.legacy_records += u64::from(self.referee.has_legacy_writer(partition));
        self.referee.see(counted.fact());
        Ok(Seen::Counted(counted))
    }

    /// The openings that were met.
    pub fn openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.chains.keys()
    }
}
