//! The state of one partition as its valid records make it.

use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::{Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::{DecodeError, Offset, StoredRecord};
use usher_log::tenure::{Cursor, FencingToken, Verdict};
use usher_opening::{ApplyError, Command, CommandResult, EventEnvelope, Numbering, Opening};

use super::evicted::EvictedOpening;
use super::halls::SharedHalls;
use super::keys::LoggedKeys;

const DAY_MS: i64 = 24 * 3_600 * 1_000;

/// An opening with its place in its own chain of records.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct OpeningWithChainHead {
    /// The aggregate.
    pub opening: Opening,
    /// How many valid records it has.
    pub seq: u64,
    /// The chain value of the last one.
    pub chain: Hash,
    /// When the last one was decided; time never runs backwards in an opening.
    pub last_at: Timestamp,
}

impl OpeningWithChainHead {
    /// Applies a valid record of this opening.
    pub fn fold(&mut self, envelope: &EventEnvelope, seq: u64, chain: Hash) -> Result<(), ApplyError> {
        self.skip_event(envelope, seq, chain);
        self.opening.fold(envelope)
    }

    /// The resource of `command`. The aggregate does not know the hash chain, so a receipt gets it here.
    pub(super) fn resource(&self, command: &Command) -> CommandResult {
        let mut resource = self.opening.resource(command);
        if let CommandResult::Receipt { seq, chain, .. } = &mut resource {
            (*seq, *chain) = (self.seq, self.chain);
        }
        resource
    }

    /// Goes on behind a record that stays without effect.
    fn skip_event(&mut self, envelope: &EventEnvelope, seq: u64, chain: Hash) {
        self.last_at = self.last_at.max(envelope.event.at());
        (self.seq, self.chain) = (seq, chain);
    }
}

/// What is kept of an archived opening: its id is never used again, and its
/// chain goes on, should a record still come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchivedOpening {
    /// How many valid records it has.
    pub seq: u64,
    /// The chain value of the last one.
    pub chain: Hash,
    /// When it was over.
    pub over_at: Timestamp,
}

/// A takeover as it landed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Takeover {
    /// Where it stands.
    pub offset: Offset,
    /// What it drew.
    pub drew: u64,
    /// What it says.
    #[serde(rename = "claimed")]
    pub event: WriterClaimed,
    /// When the log took it, by the log's clock.
    pub appended_at: Timestamp,
}

/// Why a valid record cannot be folded.
#[derive(Debug, thiserror::Error)]
pub enum FoldError {
    /// This binary does not know it: the partition cannot be owned, or followed
    /// further, from here.
    #[error("record at offset {offset} cannot be folded: {error}")]
    Unknown {
        /// Where it stands.
        offset: Offset,
        /// What is wrong with it.
        error: DecodeError,
    },
    /// It does not fit its opening. Nobody may go on without it but by an
    /// operator's word, who names it to all instances.
    #[error("record at offset {offset} cannot be applied to opening `{opening}`: {misfit}")]
    Misfit {
        /// Where it stands.
        offset: Offset,
        /// Whose.
        opening: OpeningId,
        /// What is wrong with it.
        misfit: ApplyError,
    },
    /// Its opening is on the shelf and cannot be read back; the log has it still.
    #[error("cannot reload a closed opening from disk: {0}")]
    Lost(#[from] usher_shelf::SpillError),
}

/// A record with its event, decoded by whoever reads the log: whoever folds has
/// enough to do.
#[derive(Debug)]
pub struct DecodedRecord {
    /// The record as it stands in the log.
    pub stored: StoredRecord,
    event: Result<Arc<Event>, DecodeError>,
}

impl From<StoredRecord> for DecodedRecord {
    fn from(stored: StoredRecord) -> Self {
        Self { event: stored.record.event(), stored }
    }
}

/// All of one partition: the follower's state, and what a writer starts from.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct PartitionState {
    /// Its openings, but for those at rest.
    pub openings: HashMap<OpeningId, OpeningWithChainHead>,
    /// Closed ones that nobody asks for. Snapshots have them beside the state.
    #[serde(skip)]
    pub(super) evicted: HashMap<OpeningId, EvictedOpening>,
    /// Those that were over long ago.
    pub archived: HashMap<OpeningId, ArchivedOpening>,
    /// The newest day that a record is of, counted since 1970.
    pub(super) day: i64,
    /// Which records count next.
    pub cursor: Cursor,
    /// The next offset to fold.
    pub position: Offset,
    /// The record before it, whether it counts or not.
    pub(super) last: Option<FencingToken>,
    /// The newest takeover. Snapshots have it, and its time, under their first names.
    #[serde(rename = "claim")]
    pub takeover: Option<Takeover>,
    /// The latest time of a takeover. One that lands late brings no earlier back.
    #[serde(rename = "claimed_at")]
    pub(super) taken_over_at: Timestamp,
    /// Void records met so far.
    pub voids: u64,
    /// The key changes, in the partition that holds them.
    #[serde(default)]
    pub keys: LoggedKeys,
    /// What its openings have in common.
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

    /// The same with what a draw leads to, where it was hashed before, or with the
    /// word that this event stays without effect.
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
        let (mut cursor, stamp) = (self.cursor, record.stamp());
        let verdict = cursor.advance(offset, stamp);
        if let Some(opening) = record.key.as_ref().filter(|_| verdict != Verdict::Void) {
            self.restore_evicted(opening)?;
        }
        let event = match verdict {
            Verdict::Void => None,
            // What cannot be folded changes nothing, so that it is not passed over later.
            _ => Some(event.map_err(|error| FoldError::Unknown { offset, error })?),
        };
        (self.cursor, self.position, self.last) = (cursor, offset + 1, Some(stamp));
        let Some(event) = event else {
            self.voids += 1;
            return Ok(verdict);
        };
        self.archive_expired(event.at());
        match (&*event, record.key) {
            (Event::WriterClaimed(event), _) => {
                self.apply_takeover(event.at);
                let (drew, event) = (record.headers.tenure, event.clone());
                self.takeover = Some(Takeover { offset, drew, event, appended_at });
            }
            (_, Some(key)) => {
                let headers = record.headers;
                let (command_id, digest) = (headers.command_id, headers.digest);
                let by_visitor = headers.actor.starts_with("visitor:");
                let envelope = EventEnvelope { command_id, digest, event, by_visitor, numbering };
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

    /// Applies a valid record of `opening`, and gives back what it is then;
    /// nothing when it is archived.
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
            self.halls.share_new(&mut chained.opening, &added.name);
        } else if let Event::OpeningScheduled(_) = &*envelope.event {
            self.halls.share(&mut chained.opening);
        }
        Ok(Some(&chained.opening))
    }

    /// The log has come to `at`: with the first record of a day, openings are
    /// forgotten that were archived the day before, so that no clock is behind
    /// what is forgotten. Gives back which.
    pub(super) fn archive_expired(&mut self, at: Timestamp) -> Vec<OpeningId> {
        let day = at.0.div_euclid(DAY_MS);
        if day <= self.day {
            return Vec::new();
        }
        self.day = day;
        let yesterday = Timestamp(at.0 - DAY_MS);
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
        self.halls.prune(self.evicted.values().map(EvictedOpening::halls));
        archived_ids
    }

    /// Whether there is such an opening, at rest or not.
    pub(super) fn has_opening(&self, opening: &OpeningId) -> bool {
        self.openings.contains_key(opening) || self.evicted.contains_key(opening)
    }

    /// Whether it is at rest.
    pub(super) fn is_evicted(&self, opening: &OpeningId) -> bool {
        self.evicted.contains_key(opening)
    }

    /// The openings that are at rest.
    pub fn evicted(&self) -> impl Iterator<Item = &OpeningId> {
        self.evicted.keys()
    }

    fn apply_takeover(&mut self, at: Timestamp) {
        self.taken_over_at = self.taken_over_at.max(at);
        for chained in self.openings.values_mut() {
            chained.opening.apply_takeover(self.taken_over_at);
        }
    }
}
