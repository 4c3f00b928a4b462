//! Views skip the events that they ignore without decoding them.

use std::sync::Arc;

use usher_events::event::{Event, VisitorsAdmitted};
use usher_log::record::StoredRecord;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::store::{Checkpoint, PositionedEvent, Store};
use usher_projector::till::PostgresTill;
use usher_projector::validation::{ValidatedBatch, validate_records, validate_records_ignoring};
use usher_projector::webhooks::{Outbox, PostgresOutbox};

use crate::contents::every_event::every_event;
use crate::support::fixtures::{ANN, joined, opening, to_history};
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::assert_same_results;
use crate::support::servers::PostgresDatabase;
use crate::webhooks::outbox::receivers;

/// Returns the store of every Postgres projection.
async fn postgres_stores(database: &PostgresDatabase) -> [Arc<dyn Store>; 9] {
    let pool = &database.pool;
    let insert_receiver = "INSERT INTO usher_webhooks.receivers (name, since) VALUES ('shop', 0)";
    sqlx::query(insert_receiver).execute(pool).await.unwrap();
    let outbox = PostgresOutbox::new(pool.clone(), receivers("http://127.0.0.1:1/"));
    outbox.know(&[]).await.unwrap();
    [
        Arc::new(PostgresBookings::new(pool.clone())),
        Arc::new(PostgresHistory::new(pool.clone())),
        Arc::new(PostgresAnalytics::new(pool.clone())),
        Arc::new(PostgresSeatEvents::new(pool.clone())),
        Arc::new(PostgresOutcomes::new(pool.clone())),
        Arc::new(PostgresTill::new(pool.clone())),
        Arc::new(PostgresDirectory::new(pool.clone())),
        Arc::new(PostgresDemand::new(pool.clone())),
        Arc::new(outbox),
    ]
}

#[tokio::test]
async fn skipping_ignored_events_changes_no_row_of_any_view() {
    let (mut facts, _) = every_event();
    for fact in &mut facts {
        // Only waitlist admissions cause a webhook.
        if let LogEntry::Event(_, Event::VisitorsAdmitted(VisitorsAdmitted { waitlist, .. })) = fact {
            *waitlist = true;
        }
    }
    let records = records(&facts);
    let everything = validate_records(PARTITION, Checkpoint::default(), &records).batch;
    let (full, skipping) = (PostgresDatabase::new().await, PostgresDatabase::new().await);
    for (full, skipping) in postgres_stores(&full).await.iter().zip(postgres_stores(&skipping).await) {
        let ignored = skipping.ignored_events();
        let batch = validate_records_ignoring(PARTITION, Checkpoint::default(), &records, ignored).batch;
        for kind in ignored {
            let count = |events: &[PositionedEvent]| {
                events.iter().filter(|located| located.event.kind() == *kind).count()
            };
            assert!(count(&batch.events) < count(&everything.events), "no {kind} was skipped");
        }
        full.apply(&everything).await.unwrap();
        skipping.apply(&batch).await.unwrap();
    }
    let expected = full.dump_rows().await;
    assert!(expected.iter().any(|row| row.starts_with("usher_webhooks.messages")));
    assert_same_results("the store that skips events", &skipping.dump_rows().await, &expected);
    full.remove().await;
    skipping.remove().await;
}

/// Validates a log of one takeover and one join record, as a view that ignores joins would. `change` modifies
/// the join record first.
fn validate_altered_join(change: impl FnOnce(&mut StoredRecord)) -> ValidatedBatch {
    let mut records = records(&to_history([joined(ANN, None)]));
    change(&mut records[1]);
    validate_records_ignoring(PARTITION, Checkpoint::default(), &records, &["VisitorJoined"])
}

#[test]
fn an_ignored_event_is_not_decoded() {
    let validated =
        validate_altered_join(|join| join.record.value = r#"{"type":"VisitorJoined","v":1,"at":"#.into());
    assert!(validated.can_continue() && validated.batch.events.is_empty());
    assert_eq!(validated.batch.to.position, 2);
}

#[test]
fn an_unknown_version_of_an_ignored_event_stops_the_view() {
    let validated =
        validate_altered_join(|join| join.record.value = r#"{"type":"VisitorJoined","v":99,"at":1}"#.into());
    assert_eq!((validated.newer.map(|(offset, _)| offset), validated.batch.to.position), (Some(1), 1));
}

#[test]
fn an_ignored_event_without_an_opening_is_still_a_decoding_error() {
    assert!(validate_altered_join(|join| join.record.key = None).poison.is_some());
}

#[test]
fn an_event_caused_by_an_operator_is_never_skipped() {
    let validated = validate_altered_join(|join| join.record.headers.actor = "operator:box-office".into());
    assert_eq!(validated.batch.events.len(), 1);
}

#[test]
fn ignored_event_from_a_fenced_writer_is_still_reported_as_void() {
    let join = || joined(ANN, None);
    let records = records(&[
        LogEntry::Event(opening(), join()),
        LogEntry::Void(opening(), join()),
        LogEntry::Event(opening(), join()),
    ]);
    let full = validate_records(PARTITION, Checkpoint::default(), &records);
    let skipping = validate_records_ignoring(PARTITION, Checkpoint::default(), &records, &["VisitorJoined"]);
    assert_eq!((skipping.voids, skipping.batch.to), (vec![2], full.batch.to));
}
