//! Reads the log back and checks it against the acknowledged commands.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use usher_events::event::Event;
use usher_log::record::{Record, StoredRecord};
use usher_log::tenure::{Cursor, Verdict};
use usher_log::{Log, Partition, ReadError};
use usher_testing::until;

use crate::support::crowd::AcknowledgedCommand;

/// Reads all records of `log`, grouped by partition.
pub(crate) async fn read_all(log: &dyn Log, partitions: u32) -> Vec<Vec<StoredRecord>> {
    let mut all = Vec::new();
    for partition in 0..partitions {
        all.push(read_partition(log, partition).await);
    }
    all
}

/// Reads all records of `partition`. On a busy machine, Kafka can move its leader at any time.
pub(crate) async fn read_partition(log: &dyn Log, partition: Partition) -> Vec<StoredRecord> {
    let end = until("the log's end", async || panic_if_terminal(log.end(partition).await)).await;

    let mut reader = log.read(partition, 0);
    let mut records = Vec::new();
    while (records.len() as u64) < end {
        records
            .extend(until("the log's next records", async || panic_if_terminal(reader.next().await)).await);
    }
    records
}

fn panic_if_terminal<T>(result: Result<T, ReadError>) -> Result<T, ReadError> {
    result.inspect_err(|error| assert!(matches!(error, ReadError::Retryable(_)), "{error}"))
}

/// Returns the events in the log, skipping records that a fenced-off former writer appended.
pub(crate) fn valid_events(partitions: &[Vec<StoredRecord>]) -> Vec<Event> {
    valid_events_where(partitions, |_| true)
}

/// Like [`valid_events`], for one opening.
pub(crate) fn valid_events_of(partitions: &[Vec<StoredRecord>], opening: &str) -> Vec<Event> {
    valid_events_where(partitions, |record| record.key.as_ref().is_some_and(|key| key.as_str() == opening))
}

fn valid_events_where(partitions: &[Vec<StoredRecord>], is_wanted: impl Fn(&Record) -> bool) -> Vec<Event> {
    let mut events = Vec::new();
    for records in partitions {
        let mut cursor = Cursor::default();
        for stored in records {
            if cursor.advance(stored.offset, stored.record.stamp()) != Verdict::Void
                && is_wanted(&stored.record)
            {
                events.push(Arc::unwrap_or_clone(stored.record.event().unwrap()));
            }
        }
    }
    events
}

/// Asserts that every acknowledged command is in the log and that no seat is sold twice.
pub(crate) fn assert_nothing_lost(events: &[Event], acknowledged: &[AcknowledgedCommand]) {
    let lost = lost_commands(events, acknowledged);
    assert!(lost.is_empty(), "acknowledged commands are missing from the log: {lost:?}");
}

/// Returns the acknowledged commands that are missing from the log. Panics if a seat is sold twice.
pub(crate) fn lost_commands<'a>(
    events: &[Event],
    acknowledged: &'a [AcknowledgedCommand],
) -> Vec<&'a AcknowledgedCommand> {
    let (mut joined, mut held, mut booked) = (HashSet::new(), HashMap::new(), HashMap::new());
    let mut sold = HashSet::new();
    for event in events {
        match event {
            Event::VisitorJoined(event) => assert!(joined.insert(event.ticket), "a ticket joined twice"),
            Event::SeatsHeld(event) => drop(held.insert(event.hold.0, event.seats.clone())),
            Event::BookingConfirmed(event) => {
                for seat in &event.seats {
                    assert!(sold.insert(seat.clone()), "seat {seat} is sold twice");
                }
                booked.insert(event.booking.0, event.seats.clone());
            }
            _ => {}
        }
    }
    let is_in_log = |acknowledged: &&AcknowledgedCommand| match acknowledged {
        AcknowledgedCommand::Joined(ticket) => joined.contains(ticket),
        AcknowledgedCommand::Held { hold, seat } => {
            held.get(hold).is_some_and(|seats| seats[0].as_str() == seat)
        }
        AcknowledgedCommand::Booked { booking, seat } => {
            booked.get(booking).is_some_and(|seats| seats[0].as_str() == seat)
        }
    };
    acknowledged.iter().filter(|acknowledged| !is_in_log(acknowledged)).collect()
}
