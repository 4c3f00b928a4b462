//! Drops fenced-off log records and decodes the valid ones into a batch of events.

use std::sync::Arc;

use memchr::{memchr, memmem};
use usher_events::event::Event;
use usher_log::Partition;
use usher_log::record::{DecodeError, Offset, Record, StoredRecord};
use usher_log::tenure::Verdict;

use crate::store::{Batch, Checkpoint, PositionedEvent, Takeover, is_since_0_10};

/// Prefix of the actor header when an operator sent the command.
const OPERATOR_PREFIX: &str = "operator:";
/// Prefix of the actor header when a visitor sent the command.
const VISITOR_PREFIX: &str = "visitor:";

/// The result of validating and decoding log records for a projection.
#[derive(Debug)]
pub struct ValidatedBatch {
    /// The events up to the first record that cannot be decoded.
    pub batch: Batch,
    /// Offsets of void (fenced-off) records, which are never applied.
    pub voids: Vec<Offset>,
    /// The offset of the first corrupt record, and the decoding error.
    pub poison: Option<(Offset, String)>,
    /// The offset of the first record that only a newer release can decode, and the decoding error.
    pub newer: Option<(Offset, String)>,
}

impl ValidatedBatch {
    /// Whether every record was decoded, so that later batches can be applied.
    pub fn can_continue(&self) -> bool {
        self.poison.is_none() && self.newer.is_none()
    }
}

/// Validates and decodes the records from checkpoint `follows` onwards. Earlier records are skipped.
pub fn validate_records(
    partition: Partition,
    follows: Checkpoint,
    records: &[StoredRecord],
) -> ValidatedBatch {
    validate_records_ignoring(partition, follows, records, &[])
}

/// Like [`validate_records`], but leaves out events of the `ignored` types; see
/// [`crate::store::Store::ignored_events`].
pub fn validate_records_ignoring(
    partition: Partition,
    follows: Checkpoint,
    records: &[StoredRecord],
    ignored: &[&str],
) -> ValidatedBatch {
    let batch = Batch { partition, follows, to: follows, events: Vec::with_capacity(records.len()) };
    let mut validated = ValidatedBatch { batch, voids: Vec::new(), poison: None, newer: None };
    for stored in records.iter().skip_while(|stored| stored.offset < follows.position) {
        if let Err(error) = validated.add_record(stored, ignored) {
            let failure = Some((stored.offset, error.to_string()));
            *if error.is_newer() { &mut validated.newer } else { &mut validated.poison } = failure;
            break;
        }
    }
    validated
}

impl ValidatedBatch {
    fn add_record(&mut self, stored: &StoredRecord, ignored: &[&str]) -> Result<(), DecodeError> {
        let offset = stored.offset;
        let before = Checkpoint { position: offset, ..self.batch.to };
        let mut after = Checkpoint { position: offset + 1, ..before };

        if after.cursor.advance(offset, stored.record.stamp()) == Verdict::Void {
            self.voids.push(offset);
        } else if !is_ignored(&stored.record, ignored) {
            let event = decode_event(&stored.record)?;
            if let Event::WriterClaimed(takeover) = &*event {
                // A takeover that was appended late must not move the takeover time backwards.
                let at = before.takeover.map_or(takeover.at, |earlier| earlier.at.max(takeover.at));
                after.takeover = Some(Takeover { offset, at });
                after.is_since_0_10 = is_since_0_10(&takeover.version);
            } else if let Some(opening) = stored.record.key.clone() {
                let operator = stored.record.headers.actor.strip_prefix(OPERATOR_PREFIX).map(Into::into);
                let by_visitor = stored.record.headers.actor.starts_with(VISITOR_PREFIX);
                self.batch.events.push(PositionedEvent {
                    offset,
                    opening,
                    event,
                    value: stored.record.value.clone(),
                    operator,
                    by_visitor,
                    before,
                });
            }
        }

        self.batch.to = after;
        Ok(())
    }
}

/// Whether `record` can be skipped without decoding. An unknown event version is never skipped, so that it
/// halts the view.
fn is_ignored(record: &Record, ignored: &[&str]) -> bool {
    !ignored.is_empty()
        && record.key.is_some()
        && !record.headers.actor.starts_with(OPERATOR_PREFIX)
        && peek_type_and_version(&record.value)
            .is_some_and(|(kind, version)| ignored.contains(&kind) && Event::is_known(kind, version))
}

/// An event's type and version, if its JSON starts exactly as usher writes it.
fn peek_type_and_version(json: &[u8]) -> Option<(&str, u32)> {
    let rest = json.strip_prefix(br#"{"type":""#)?;
    let (kind, rest) = rest.split_at(memchr(b'"', rest)?);
    let rest = rest.strip_prefix(br#"","v":"#)?;
    let version = &rest[..memchr(b',', rest)?];
    Some((str::from_utf8(kind).ok()?, str::from_utf8(version).ok()?.parse().ok()?))
}

/// The JSON escape sequence for a NUL character.
const ESCAPED_NUL: &[u8] = br"\u0000";

/// Decodes a record's event, replacing each NUL with U+FFFD. Commands reject NULs, but older logs may contain
/// them and Postgres cannot store them, so all views use the replacement.
fn decode_event(record: &Record) -> Result<Arc<Event>, DecodeError> {
    if memmem::find(&record.value, ESCAPED_NUL).is_none() {
        return record.event();
    }
    Record { value: without_nul(&record.value).into(), ..record.clone() }.event()
}

fn without_nul(json: &[u8]) -> Vec<u8> {
    let mut cleaned = json.to_vec();
    let mut at = 0;
    while at < cleaned.len() {
        if cleaned[at..].starts_with(ESCAPED_NUL) {
            cleaned[at + 2..at + ESCAPED_NUL.len()].copy_from_slice(b"fffd");
        }
        // Skip the escaped character, so that an escaped backslash does not start another escape.
        at += if cleaned[at] == b'\\' { 2 } else { 1 };
    }
    cleaned
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nul_becomes_the_replacement_character_and_escaped_backslashes_are_preserved() {
        let texts = ["Premi\0re", "\0\0", "write \\u0000", "\\\0", "\\\\\0\"", "시사회"];
        for text in texts {
            let json = serde_json::to_vec(text).unwrap();
            let read: String = serde_json::from_slice(&without_nul(&json)).unwrap();
            assert_eq!(read, text.replace('\0', "\u{fffd}"));
        }
    }
}
