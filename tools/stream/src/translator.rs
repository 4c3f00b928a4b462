//! Derives the public events from the log's records.
//!
//! The events are a function of the log alone, so every run gives the same ones. Labels and amounts come from
//! earlier records, which is why each partition must be read from its beginning.

mod openings;
mod payloads;
mod payments;
mod sales;

use std::collections::HashMap;
use std::path::Path;

use usher_events::event::Event;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::record::{Offset, StoredRecord};
use usher_log::tenure::Cursor;
use usher_projector::store::{Checkpoint, PositionedEvent};
use usher_projector::validation::validate_records_ignoring;
use usher_projector::webhooks::{Attributes, MessageOrder};
use usher_spill::SpillError;

use self::openings::Openings;
use crate::vocabulary::{Data, PublicEvent};

/// Why the public events of a record cannot be derived. All earlier records were translated.
#[derive(Debug, thiserror::Error)]
pub enum TranslationError {
    /// Records are missing before this one.
    #[error("partition {partition} lacks records {expected} to {}; use a complete log", offset - 1)]
    Missing { partition: Partition, expected: Offset, offset: Offset },
    /// Only a newer release can decode the record.
    #[error("record {partition}@{offset}: {cause}")]
    Newer { partition: Partition, offset: Offset, cause: String },
    /// The record is corrupt, or refers to something that no earlier record created.
    #[error("record {partition}@{offset}: {cause}; to leave it out, add it to `writer.pass_over`")]
    Invalid { partition: Partition, offset: Offset, cause: String },
    /// Reading or writing the temporary file that stores closed openings failed.
    #[error("cannot keep a closed opening in a temporary file: {0}; check the disk")]
    Spill(#[from] SpillError),
}

/// A record refers to something that no earlier record created. The field names its kind, such as `hold`.
#[derive(Debug, thiserror::Error)]
#[error("it refers to an unknown {0}")]
struct UnknownReference(&'static str);

/// Which events to derive.
#[derive(Debug, Default)]
pub struct Selection {
    /// If set, derives only this opening's events.
    pub opening: Option<OpeningId>,
    /// The records to skip, from `writer.pass_over`.
    pub excluded_records: Vec<(Partition, Offset)>,
    /// Whether the log may have offsets without records, as Kafka does.
    pub has_gaps: bool,
}

/// Turns records into public events.
#[derive(Debug)]
pub struct Translator {
    selection: Selection,
    checkpoints: HashMap<Partition, Checkpoint>,
    openings: Openings,
}

impl Translator {
    /// Creates a translator at the beginning of the log. It keeps closed openings in an unnamed file, in the first
    /// of `spill_dirs` that is writable.
    pub fn new(selection: Selection, spill_dirs: &[&Path]) -> Self {
        Self { selection, checkpoints: HashMap::new(), openings: Openings::new(spill_dirs) }
    }

    /// How far `partition` has been translated.
    pub fn checkpoint(&self, partition: Partition) -> Checkpoint {
        self.checkpoints.get(&partition).copied().unwrap_or_default()
    }

    /// Returns whether one of the records translated so far scheduled `opening`.
    pub fn has_opening(&self, opening: &OpeningId) -> bool {
        self.openings.contains(opening)
    }

    /// Translates the next `records` of `partition`. For each record at or after offset `from` that has public
    /// events, calls `emit` with those events and the checkpoint after the record.
    pub fn translate(
        &mut self,
        partition: Partition,
        records: &[StoredRecord],
        from: Offset,
        mut emit: impl FnMut(Vec<PublicEvent>, Checkpoint),
    ) -> Result<(), TranslationError> {
        let expected = self.checkpoint(partition).position;
        if let Some(&StoredRecord { offset, .. }) = records.first()
            && offset > expected
            && (expected == 0 || !self.selection.has_gaps)
        {
            return Err(TranslationError::Missing { partition, expected, offset });
        }

        let mut rest = records;
        let excluded = |selection: &Selection, records: &[StoredRecord]| {
            records.iter().position(|stored| selection.excluded_records.contains(&(partition, stored.offset)))
        };
        while let Some(index) = excluded(&self.selection, rest) {
            self.translate_all(partition, &rest[..index], from, &mut emit)?;
            let skipped = &rest[index];
            let checkpoint = self.checkpoints.entry(partition).or_default();
            checkpoint.cursor.advance(skipped.offset, skipped.record.stamp());
            checkpoint.position = skipped.offset + 1;
            rest = &rest[index + 1..];
        }

        self.translate_all(partition, rest, from, &mut emit)
    }

    fn translate_all(
        &mut self,
        partition: Partition,
        records: &[StoredRecord],
        from: Offset,
        emit: &mut impl FnMut(Vec<PublicEvent>, Checkpoint),
    ) -> Result<(), TranslationError> {
        // Before `from`, skip joins without decoding them. They are most of the records, and no later event depends
        // on them.
        let is_replay = records.last().is_some_and(|last| last.offset < from);
        let ignored: &[&str] = if is_replay { &["VisitorJoined"] } else { &[] };
        let validated = validate_records_ignoring(partition, self.checkpoint(partition), records, ignored);

        for positioned in &validated.batch.events {
            if self.selection.opening.as_ref().is_some_and(|only| *only != positioned.opening) {
                continue;
            }
            let events = self.public_events(partition, positioned)?;
            if positioned.offset >= from && !events.is_empty() {
                emit(events, checkpoint_after(positioned));
            }
        }

        self.checkpoints.insert(partition, validated.batch.to);
        match (validated.poison, validated.newer) {
            (Some((offset, cause)), _) => Err(TranslationError::Invalid { partition, offset, cause }),
            (None, Some((offset, cause))) => Err(TranslationError::Newer { partition, offset, cause }),
            (None, None) => Ok(()),
        }
    }

    fn public_events(
        &mut self,
        partition: Partition,
        positioned @ PositionedEvent { offset, opening, event, .. }: &PositionedEvent,
    ) -> Result<Vec<PublicEvent>, TranslationError> {
        // These records have no public events and are frequent after closing, so do not reload an evicted opening for
        // them.
        if matches!(**event, Event::CheckedIn(_) | Event::CheckInUndone(_) | Event::RefusalsCounted(_)) {
            return Ok(Vec::new());
        }

        let offset = *offset;
        let invalid = |error: UnknownReference| TranslationError::Invalid {
            partition,
            offset,
            cause: error.to_string(),
        };
        let state = self.openings.state_for(opening, event)?;
        let state = state.ok_or(UnknownReference("opening")).map_err(invalid)?;

        // Put the sales events first, so that they get the same ids as their webhooks. An id contains the event's
        // index within its record.
        let mut facts = state.sales.apply(positioned).map_err(invalid)?;
        payloads::add_queue_and_opening_facts(opening, event, &state.sales, &mut facts);

        let count = facts.len();
        let events = (0..).zip(facts).map(|(part, (subject, payload))| {
            let is_last = part as usize + 1 == count;
            let order = MessageOrder { offset, part };
            PublicEvent {
                attributes: Attributes::new(opening, order, event.at(), payload.name(), subject),
                position: Some(AsOf::one(partition, offset + u64::from(is_last)).to_string()),
                data: Data { context: state.context.clone(), payload },
            }
        });
        Ok(events.collect())
    }
}

/// Returns the checkpoint just after the event's record. The record passed fencing, so its sequence number within the
/// tenure is the previous record's plus one.
fn checkpoint_after(PositionedEvent { offset, before, .. }: &PositionedEvent) -> Checkpoint {
    Checkpoint { position: offset + 1, cursor: Cursor { n: before.cursor.n + 1, ..before.cursor }, ..*before }
}
