//! Builds the log records of one partition from a test history.

use bytes::Bytes;
use usher_events::event::{Event, WriterClaimed};
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Record, StoredRecord, encode};
use usher_log::tenure::{FencingToken, tenure_id};
use usher_projector::store::{Batch, Checkpoint};
use usher_projector::validation::validate_records;
use uuid::Uuid;

/// The partition that all tests use.
pub(crate) const PARTITION: u32 = 0;

/// One entry of a test history.
#[derive(Debug, Clone)]
pub(crate) enum LogEntry {
    /// An event of an opening.
    Event(OpeningId, Event),
    /// A writer's takeover.
    Takeover(Timestamp),
    /// A record from a fenced-off writer, which views must ignore. Valid records resume after a takeover.
    Void(OpeningId, Event),
    /// A valid record that cannot be decoded.
    Garbage(OpeningId),
    /// A valid record with an event type from a newer build.
    UnknownEvent(OpeningId),
}

/// Encodes a history as log records, after an initial takeover.
pub(crate) fn records(facts: &[LogEntry]) -> Vec<StoredRecord> {
    let mut builder = RecordBuilder::default();
    builder.take_over(Timestamp(0));
    facts.iter().for_each(|entry| builder.write(entry));
    builder.records
}

/// Returns the records of `backup`, followed by a writer takeover and the given history.
pub(crate) fn continued_after_restore(
    backup: &[StoredRecord],
    since: Timestamp,
    facts: &[LogEntry],
) -> Vec<StoredRecord> {
    let mut builder = RecordBuilder { records: backup.to_vec(), fencing_token: None, tenure_count: 1 << 40 };
    builder.take_over(since);
    facts.iter().for_each(|entry| builder.write(entry));
    builder.records
}

#[derive(Default)]
struct RecordBuilder {
    records: Vec<StoredRecord>,
    fencing_token: Option<FencingToken>,
    tenure_count: u64,
}

impl RecordBuilder {
    fn write(&mut self, entry: &LogEntry) {
        match entry {
            LogEntry::Takeover(at) => self.take_over(*at),
            LogEntry::Event(opening, event) => {
                let stamp = self.next_token();
                self.push_record(stamp, Some(opening.clone()), encode(event).unwrap());
                if let Some(record) = self.records.last_mut().filter(|_| is_operator_event(event)) {
                    record.record.headers.actor = "operator:box-office".into();
                }
            }
            LogEntry::Garbage(opening) => {
                let stamp = self.next_token();
                let value = Bytes::from_static(br#"{"type":"SeatsHeld","v":1}"#);
                self.push_record(stamp, Some(opening.clone()), value);
            }
            LogEntry::UnknownEvent(opening) => {
                let stamp = self.next_token();
                let value = Bytes::from_static(br#"{"type":"SeatsPainted","v":9}"#);
                self.push_record(stamp, Some(opening.clone()), value);
            }
            LogEntry::Void(opening, event) => {
                let FencingToken { tenure, n } = self.next_token();
                self.push_record(
                    FencingToken { tenure, n: n + 7 },
                    Some(opening.clone()),
                    encode(event).unwrap(),
                );
                self.fencing_token = None;
            }
        }
    }

    fn take_over(&mut self, at: Timestamp) {
        self.tenure_count += 1;
        let takeover = WriterClaimed {
            at,
            address: "http://writer".into(),
            version: "1".into(),
            partitions: 1,
            sales_paused: false,
        };
        let (drawn, offset) = (u64::MAX - self.tenure_count, self.records.len() as u64);
        self.push_record(FencingToken { tenure: drawn, n: 0 }, None, encode(&takeover.into()).unwrap());
        self.fencing_token = Some(FencingToken { tenure: tenure_id(drawn, offset), n: 0 });
    }

    fn next_token(&mut self) -> FencingToken {
        if self.fencing_token.is_none() {
            self.take_over(Timestamp(0));
        }
        let stamp = self.fencing_token.as_mut().unwrap();
        stamp.n += 1;
        *stamp
    }

    fn push_record(&mut self, stamp: FencingToken, key: Option<OpeningId>, value: Bytes) {
        let headers = Headers {
            tenure: stamp.tenure,
            n: stamp.n,
            seq: 0,
            command_id: CommandId(Uuid::nil()),
            digest: Hash::default(),
            actor: "timer:test".into(),
            chain: Hash::default(),
        };
        let offset = self.records.len() as u64;
        let record = Record { key, value: value.into(), headers };
        self.records.push(StoredRecord { offset, appended_at: Timestamp(0), record });
    }
}

/// Whether test histories attribute this event to an operator.
fn is_operator_event(event: &Event) -> bool {
    matches!(
        event,
        Event::OpeningScheduled(_)
            | Event::OpeningRescheduled(_)
            | Event::PlanAdded(_)
            | Event::ShowingAdded(_)
            | Event::ShowingsChanged(_)
            | Event::HallFactsStated(_)
            | Event::PolicyChanged(_)
            | Event::MessageChanged(_)
            | Event::GateChanged(_)
            | Event::OpeningPaused(_)
            | Event::OpeningResumed(_)
            | Event::BookingCancelled(_)
            | Event::BookingExchanged(_)
            | Event::ExchangeStarted(_)
    )
}

/// Splits records into batches, cycling through `sizes`.
pub(crate) fn split_into_batches(records: &[StoredRecord], sizes: &[usize]) -> Vec<Batch> {
    let (mut rest, mut checkpoint, mut batches) = (records, Checkpoint::default(), Vec::new());
    for size in sizes.iter().cycle() {
        if rest.is_empty() {
            break;
        }
        let (part, after) = rest.split_at((*size).clamp(1, rest.len()));
        let validated = validate_records(PARTITION, checkpoint, part);
        assert_eq!(validated.poison, None, "the history must have no poison record");
        checkpoint = validated.batch.to;
        batches.push(validated.batch);
        rest = after;
    }
    batches
}
