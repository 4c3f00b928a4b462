//! A partition's state, built by folding its valid records.

use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::{Hash, OpeningId};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::record::{DecodeError, Offset, StoredRecord};
use usher_log::tenure::{Cursor, FencingToken, Verdict};
use usher_opening::{ApplyError, EventEnvelope, Numbering, Opening};

use super::evicted::EvictedOpening;
use super::halls::SharedHalls;
use super::keys::LoggedKeys;
use super::settled_time::SettledTime;

const DAY_MS: i64 = 24 * 3_600 * 1_000;

/// An opening with the head of its hash chain.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct OpeningWithChainHead {
    /// The opening's state.
    pub opening: Opening,
    /// The number of valid records of the opening.
    pub seq: u64,
    /// The hash chain value of the opening's last record.
    pub chain: Hash,
    /// The time of the opening's last event. Time never runs backwards within an opening.
    pub last_at: Timestamp,
}

impl OpeningWithChainHead {
    /// Applies a valid record of this opening.
    pub fn fold(&mut self, envelope: &EventEnvelope, seq: u64, chain: Hash) -> Result<(), ApplyError> {
        self.skip_event(envelope, seq, chain);
        self.opening.fold(envelope)
    }

    /// Advances the hash chain past a record without applying its event.
    fn skip_event(&mut self, envelope: &EventEnvelope, seq: u64, chain: Hash) {
        self.last_at = self.last_at.max(envelope.event.at());
        (self.seq, self.chain) = (seq, chain);
    }
}

/// What remains of an archived opening, so that its id is never reused and its hash chain can continue if a
/// late record arrives.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchivedOpening {
    /// The number of valid records of the opening.
    pub seq: u64,
    /// The hash chain value of the opening's last record.
    pub chain: Hash,
    /// When the opening ended.
    pub over_at: Timestamp,
}

/// A takeover record in the log, which starts a writer's tenure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Takeover {
    /// The record's offset.
    pub offset: Offset,
    /// The random number that identifies the tenure.
    pub drew: u64,
    /// The takeover event.
    #[serde(rename = "claimed")]
    pub event: WriterClaimed,
    /// When the record was appended, by the log's clock.
    pub appended_at: Timestamp,
}

/// The reason that a valid record cannot be folded.
#[derive(Debug, thiserror::Error)]
pub enum FoldError {
    /// This binary cannot decode the record, so it cannot own the partition or follow it further.
    #[error("record at offset {offset} cannot be folded: {error}")]
    Unknown {
        /// The record's offset.
        offset: Offset,
        /// The decoding error.
        error: DecodeError,
    },
    /// The event cannot be applied to its opening. An instance may skip the event only if an operator
    /// configures every instance to skip it.
    #[error("record at offset {offset} cannot be applied to opening `{opening}`: {misfit}")]
    Misfit {
        /// The record's offset.
        offset: Offset,
        /// The record's opening.
        opening: OpeningId,
        /// The reason that the event cannot be applied.
        misfit: ApplyError,
    },
    /// The record's opening is evicted and cannot be reloaded from the spill file. It can still be rebuilt
    /// from the log.
    #[error("cannot reload a closed opening from disk: {0}")]
    Lost(#[from] usher_spill::SpillError),
}

/// A record with its decoded event. The log reader decodes it, to keep that work off the writer's thread.
#[derive(Debug)]
pub struct DecodedRecord {
    /// The record as stored in the log.
    pub stored: StoredRecord,
    event: Result<Arc<Event>, DecodeError>,
}

impl From<StoredRecord> for DecodedRecord {
    fn from(stored: StoredRecord) -> Self {
        Self { event: stored.record.event(), stored }
    }
}

/// The complete state of one partition: what a follower maintains and a writer starts from.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct PartitionState {
    /// The openings in memory, which excludes evicted ones.
    pub openings: HashMap<OpeningId, OpeningWithChainHead>,
    /// Idle closed openings in the spill file. Snapshots store them separately from this struct.
    #[serde(skip)]
    pub(super) evicted: HashMap<OpeningId, EvictedOpening>,
    /// The openings that ended long ago and were archived.
    pub archived: HashMap<OpeningId, ArchivedOpening>,
    /// The day of the newest record, in days since the Unix epoch.
    pub(super) day: i64,
    pub(super) settled_time: SettledTime,
    /// The fencing cursor, which determines whether the next record is valid.
    pub cursor: Cursor,
    /// The next offset to fold.
    pub position: Offset,
    /// The fencing token of the record before `position`, whether valid or not.
    pub(super) last: Option<FencingToken>,
    /// The newest takeover. Snapshots store it and its time under their original field names.
    #[serde(rename = "claim")]
    pub takeover: Option<Takeover>,
    /// The latest timestamp of any takeover. It never decreases, even if a takeover is appended late.
    #[serde(rename = "claimed_at")]
    pub(super) taken_over_at: Timestamp,
    /// Since when the takeovers say that sales are paused, if the newest does.
    #[serde(default)]
    pub(super) sales_paused_at: Option<Timestamp>,
    /// The number of records ignored so far because their fencing token was not valid.
    pub voids: u64,
    /// The API key changes, if this is the partition that holds them.
    #[serde(default)]
    pub keys: LoggedKeys,
    /// The halls that the partition's openings share.
    #[serde(skip)]
    pub(super) halls: SharedHalls,
}

impl PartitionState {
    /// Folds the next record of the partition, if it is valid.
    ///
    /// A record below `position` was folded already and changes nothing.
    pub fn fold(&mut self, record: impl Into<DecodedRecord>) -> Result<Verdict, FoldError> {
        self.fold_with(record.into(), None, false)
    }

    /// Like `fold`, but accepts a draw's precomputed `numbering`, and can skip the event instead of applying
    /// it.
    pub(super) fn fold_with(
        &mut self,
        decoded: DecodedRecord,
        numbering: Option<Arc<Numbering>>,
        skip: bool,
    ) -> Result<Verdict, FoldError> {
        let DecodedRecord { stored: StoredRecord { offset, appended_at, record }, event } = decoded;
        if offset < self.position {
            return Ok(Verdict::Void);
        }

        let mut cursor = self.cursor;
        let stamp = record.stamp();
        let verdict = cursor.advance(offset, stamp);
        if let Some(opening) = record.key.as_ref().filter(|_| verdict != Verdict::Void) {
            self.restore_evicted(opening)?;
        }
        let event = match verdict {
            Verdict::Void => None,
            // Fail before changing any state, so that a record that cannot be decoded is not skipped on the
            // next attempt.
            _ => Some(event.map_err(|error| FoldError::Unknown { offset, error })?),
        };

        (self.cursor, self.position, self.last) = (cursor, offset + 1, Some(stamp));
        let Some(event) = event else {
            self.voids += 1;
            return Ok(verdict);
        };

        // A takeover that repeats an earlier one's time says nothing about its writer's clock.
        if matches!(&*event, Event::WriterClaimed(takeover) if takeover.at != self.taken_over_at) {
            self.settled_time.apply_takeover(event.at());
        }
        self.archive_expired(event.at());
        match (&*event, record.key) {
            (Event::WriterClaimed(event), _) => {
                self.apply_takeover(event);
                let drew = record.headers.tenure;
                let event = event.clone();
                self.takeover = Some(Takeover { offset, drew, event, appended_at });
            }
            (_, Some(key)) => {
                let headers = record.headers;
                let envelope = EventEnvelope {
                    numbering,
                    ..EventEnvelope::new(headers.command_id, headers.digest, event, &headers.actor)
                };
                if skip && let Some(chained) = self.openings.get_mut(&key) {
                    chained.skip_event(&envelope, headers.seq, headers.chain);
                    return Ok(verdict);
                }
                self.apply_event(&key, &envelope, headers.seq, headers.chain)
                    .map_err(|misfit| FoldError::Misfit { offset, opening: key, misfit })?;
            }
            (event, None) => self.keys.apply(event, &record.headers.actor),
        }
        Ok(verdict)
    }

    /// Applies a valid record of `opening` and returns the updated opening, or `None` if it is archived.
    pub(super) fn apply_event(
        &mut self,
        opening: &OpeningId,
        envelope: &EventEnvelope,
        seq: u64,
        chain: Hash,
    ) -> Result<Option<&Opening>, ApplyError> {
        if let Some(archived) = self.archived.get_mut(opening) {
            (archived.seq, archived.chain) = (seq, chain);
            return Ok(None);
        }
        let chained = self.openings.entry_ref(opening).or_default();
        chained.fold(envelope, seq, chain)?;
        if let Event::PlanAdded(added) = &*envelope.event {
            self.halls.deduplicate_new_hall(&mut chained.opening, &added.name);
        } else if let Event::OpeningScheduled(_) = &*envelope.event {
            self.halls.deduplicate_halls(&mut chained.opening);
        }
        Ok(Some(&chained.opening))
    }

    /// On the first record of each day, drops the openings that were already archived a day before `at`, and
    /// returns their ids. The extra day ensures that no instance's clock still considers them live.
    pub(super) fn archive_expired(&mut self, at: Timestamp) -> Vec<OpeningId> {
        self.settled_time.apply_record(at);
        let day = at.0.div_euclid(DAY_MS);
        if day <= self.day {
            return Vec::new();
        }
        self.day = day;

        let yesterday = Timestamp(self.settled_time.at(at).0 - DAY_MS);
        let over = self.openings.extract_if(|_, chained| chained.opening.is_archived(yesterday));
        let forget = |(opening, OpeningWithChainHead { opening: aggregate, seq, chain, .. }): (
            OpeningId,
            OpeningWithChainHead,
        )| {
            self.archived
                .insert(opening.clone(), ArchivedOpening { seq, chain, over_at: aggregate.over_at() });
            opening
        };
        let mut archived_ids: Vec<OpeningId> = over.map(forget).collect();

        let is_over = |evicted: &EvictedOpening| evicted.archived_from.is_some_and(|from| yesterday >= from);
        for (opening, evicted) in self.evicted.extract_if(|_, evicted| is_over(evicted)) {
            self.archived.insert(opening.clone(), evicted.to_archived());
            archived_ids.push(opening);
        }

        self.halls.drop_unused(self.evicted.values().map(EvictedOpening::halls));
        archived_ids
    }

    /// The end time of an opening that is in memory, evicted or archived.
    pub(super) fn over_at(&self, opening: &OpeningId) -> Option<Timestamp> {
        let in_memory = self.openings.get(opening).map(|chained| chained.opening.over_at());
        in_memory
            .or_else(|| self.evicted.get(opening).map(|evicted| evicted.over_at))
            .or_else(|| self.archived.get(opening).map(|archived| archived.over_at))
    }

    /// Whether an existing opening has closed. Only closed ones are evicted or archived.
    pub(super) fn is_closed(&self, opening: &OpeningId) -> bool {
        self.openings.get(opening).is_none_or(|chained| chained.opening.state() == OpeningState::Closed)
    }

    /// Whether the opening exists, in memory or evicted.
    pub(super) fn has_opening(&self, opening: &OpeningId) -> bool {
        self.openings.contains_key(opening) || self.evicted.contains_key(opening)
    }

    /// Whether the opening is evicted to the spill file.
    pub(super) fn is_evicted(&self, opening: &OpeningId) -> bool {
        self.evicted.contains_key(opening)
    }

    /// The ids of the evicted openings.
    pub fn evicted(&self) -> impl Iterator<Item = &OpeningId> {
        self.evicted.keys()
    }

    fn apply_takeover(&mut self, &WriterClaimed { at, sales_paused, .. }: &WriterClaimed) {
        self.taken_over_at = self.taken_over_at.max(at);
        let ended_pause = self.sales_paused_at.filter(|_| !sales_paused);
        self.sales_paused_at = sales_paused.then_some(self.sales_paused_at.unwrap_or(at));

        for chained in self.openings.values_mut() {
            chained.opening.apply_takeover(self.taken_over_at);
            if let Some(paused_at) = ended_pause {
                chained.opening.apply_sales_resumed(paused_at, at);
            }
        }
    }
}
