//! The cursor of `usher events --after`: log positions that also identify their log.
//!
//! After a restore, the same position follows other records. Tenure ids are random, so the tenure and sequence number
//! of the last valid record tell the two logs apart.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use serde::{Serialize, Serializer};
use usher_http::as_of::AsOf;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_projector::store::Checkpoint;

use crate::vocabulary::PublicEvent;

/// A position in each of several partitions, written as `PARTITION.OFFSET.FINGERPRINT` and joined by `_`. A position
/// without a fingerprint, such as a response's `as_of`, cannot be checked against a log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct EventCursor(BTreeMap<Partition, (Offset, Option<u64>)>);

/// The text is neither a cursor nor a position.
#[derive(Debug, thiserror::Error)]
#[error("expected an event's `cursor`, such as 3.1043.9f31c2aa0b8e4c9f, or a position, such as 3.1043")]
pub struct ParseCursorError;

fn fingerprint(at: Checkpoint) -> u64 {
    at.cursor.tenure.wrapping_add(at.cursor.n)
}

impl EventCursor {
    /// Creates the cursor of a reader that has reached these checkpoints.
    pub fn at(checkpoints: impl IntoIterator<Item = (Partition, Checkpoint)>) -> Self {
        Self(checkpoints.into_iter().map(|(of, at)| (of, (at.position, Some(fingerprint(at))))).collect())
    }

    /// The partitions that the cursor names.
    pub fn partitions(&self) -> impl Iterator<Item = Partition> {
        self.0.keys().copied()
    }

    /// The offset at which reading continues in `partition`.
    pub fn position(&self, partition: Partition) -> Offset {
        self.0.get(&partition).map_or(0, |(position, _)| *position)
    }

    /// Whether every position can be checked against a log.
    pub fn is_checkable(&self) -> bool {
        self.0.values().all(|(position, fingerprint)| *position == 0 || fingerprint.is_some())
    }

    /// Whether the cursor was made from another log than the one that leads to `at`, the checkpoint after all records
    /// before its position.
    pub fn contradicts(&self, partition: Partition, at: Checkpoint) -> bool {
        self.0.get(&partition).and_then(|(_, expected)| *expected).is_some_and(|it| it != fingerprint(at))
    }
}

impl fmt::Display for EventCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (partition, (position, fingerprint))) in self.0.iter().enumerate() {
            write!(f, "{}{partition}.{position}", if index == 0 { "" } else { "_" })?;
            if let Some(fingerprint) = fingerprint {
                write!(f, ".{fingerprint:016x}")?;
            }
        }
        Ok(())
    }
}

impl FromStr for EventCursor {
    type Err = ParseCursorError;

    /// Accepts commas between partitions as well as `_`, because `usher log copy` prints commas. Of several positions
    /// in one partition, the highest counts.
    fn from_str(text: &str) -> Result<Self, ParseCursorError> {
        let mut positions = BTreeMap::new();
        for part in text.split(['_', ',']) {
            let (position, fingerprint) = match part.rsplit_once('.') {
                Some((position, hex)) if position.contains('.') && hex.len() == 16 => {
                    (position, Some(u64::from_str_radix(hex, 16).map_err(|_| ParseCursorError)?))
                }
                _ => (part, None),
            };
            for &(partition, offset) in position.parse::<AsOf>().map_err(|_| ParseCursorError)?.positions() {
                let highest = positions.entry(partition).or_default();
                *highest = (offset, fingerprint).max(*highest);
            }
        }
        Ok(Self(positions))
    }
}

impl Serialize for EventCursor {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// A public event as it is printed and published: with the cursor from which to continue after it.
#[derive(Debug, Serialize)]
pub struct ResumableEvent {
    #[serde(flatten)]
    pub event: PublicEvent,
    pub cursor: EventCursor,
}

impl ResumableEvent {
    /// Adds the cursors to the events of one record, which `after` follows. All but the last point before the record,
    /// as their `position` does, so that continuing skips none of its events.
    pub fn for_record(
        partition: Partition,
        events: Vec<PublicEvent>,
        after: Checkpoint,
    ) -> impl Iterator<Item = Self> {
        let mut before = after;
        let count = events.len();
        before.position = after.position.saturating_sub(1);
        before.cursor.n = after.cursor.n.saturating_sub(1);
        (1..).zip(events).map(move |(nth, event)| Self {
            event,
            cursor: EventCursor::at([(partition, if nth == count { after } else { before })]),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Option<String> {
        text.parse::<EventCursor>().ok().map(|cursor| cursor.to_string())
    }

    #[test]
    fn cursors_and_plain_positions_can_be_mixed() {
        assert_eq!(parse("7.12,3.1043.00000000000000ff_3.9").unwrap(), "3.1043.00000000000000ff_7.12");
    }

    #[test]
    fn a_truncated_or_malformed_cursor_is_refused() {
        for text in ["", "3", "3.1043.", "3.1043.00ff", "3.1043.00000000000000fg", "3.1043_", "03.1"] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
