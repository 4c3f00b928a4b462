//! Represents an opening's history as a list of steps, and converts it to a hash-chained log.

use std::fmt;
use std::sync::Arc;

use usher_events::event::Event;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_log::record::{Headers, Record, StoredRecord, Value, chain};
use usher_log::tenure::{FencingToken, tenure_id};
use uuid::Uuid;

/// One step of a history: an event with its actor, or a takeover by a new writer.
#[derive(Debug, Clone)]
pub(crate) struct HistoryStep {
    pub(crate) actor: Box<str>,
    pub(crate) event: Arc<Event>,
    encoded_event: Value,
}

impl HistoryStep {
    pub(crate) fn new(actor: &str, event: Event) -> Self {
        let event = Arc::new(event);
        Self { actor: actor.into(), encoded_event: Value::from_event(Arc::clone(&event)).unwrap(), event }
    }

    pub(crate) fn is_takeover(&self) -> bool {
        matches!(*self.event, Event::WriterClaimed(_))
    }
}

impl fmt::Display for HistoryStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:.700}", self.actor, String::from_utf8_lossy(&self.encoded_event))
    }
}

pub(crate) fn opening_id() -> OpeningId {
    OpeningId::new("sale").unwrap()
}

/// Converts steps to log records with a valid hash chain. Each record's offset is its step's index.
pub(crate) fn to_log_records(steps: &[HistoryStep]) -> impl Iterator<Item = StoredRecord> {
    let opening = opening_id();
    let (mut tenure, mut n, mut seq, mut before) = (0, 0, 0, Hash::default());
    (0..).zip(steps).map(move |(offset, step)| {
        let record = if step.is_takeover() {
            (tenure, n) = (tenure_id(7, offset), 0);
            Record::for_writer(FencingToken { tenure: 7, n }, &step.event).unwrap()
        } else {
            (n, seq) = (n + 1, seq + 1);
            let (command_id, digest, actor) = (CommandId(Uuid::nil()), Hash::default(), step.actor.clone());
            let mut headers = Headers { tenure, n, seq, command_id, digest, actor, chain: before };
            before = chain(&before, &opening, &step.encoded_event, &headers);
            headers.chain = before;
            Record { key: Some(opening.clone()), value: step.encoded_event.clone(), headers }
        };
        StoredRecord { offset, appended_at: step.event.at(), record }
    })
}
