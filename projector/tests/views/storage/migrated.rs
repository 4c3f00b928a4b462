//! Tests that data stored in Postgres by earlier releases is still correct after `usher migrate`.

use sqlx::AssertSqlSafe;
use usher_events::event::Event;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::{MIGRATIONS, migrate};
use usher_testing::seed_count;

use crate::contents::every_event::every_event;
use crate::contents::staff::all_refunds;
use crate::contents::store_equivalence::{apply_in_batches, choices, runtime, test_runner};
use crate::support::fixtures::{apply_remaining, events_until_ann_holds, to_history, views_after_history};
use crate::support::history::LogEntry;
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::generate_history;
use crate::support::servers::{PostgresDatabase, PostgresFixture};

/// The last migration whose schema stores a row for every seat of every showing.
const LAST_ROW_PER_SEAT_MIGRATION: i64 = 7;

/// Builds the old schema with one row per seat, filled from `facts`.
async fn row_per_seat_schema(facts: &[LogEntry]) -> PostgresDatabase {
    let now = PostgresFixture::new().await;
    let before = &now.database;
    MIGRATIONS.run_to(LAST_ROW_PER_SEAT_MIGRATION, &before.pool).await.unwrap();
    apply_in_batches(&PostgresBookings::new(now.pool.clone()), facts, &[9]).await;
    let current_schema = &now.schema;
    let mut copies = vec![
        format!("INSERT INTO plans (opening, plan, body) SELECT opening, plan, body FROM {current_schema}.plans"),
        format!(
            "INSERT INTO showings (opening, showing, title, starts_at, plan, version)
             SELECT opening, showing, title, starts_at, plan, version FROM {current_schema}.showings ORDER BY rank"
        ),
        format!(
            "INSERT INTO holds SELECT opening, hold, ticket, showing, seats, state, expires_at, given FROM {current_schema}.holds"
        ),
        format!(
            "INSERT INTO bookings SELECT opening, booking, ticket, hold, showing, seats, cancelled,
                                         payment_reference, late, reference FROM {current_schema}.bookings"
        ),
        format!(
            "INSERT INTO places SELECT projection, partition, position, tenure, n, open, claim_offset, claim_at
             FROM {current_schema}.places"
        ),
    ];
    let same = ["seats", "settlements", "operated"];
    copies.extend(same.map(|table| format!("INSERT INTO {table} SELECT * FROM {current_schema}.{table}")));
    for copy in copies {
        sqlx::query(AssertSqlSafe(copy)).execute(&before.pool).await.unwrap();
    }
    now.into_database().await
}

/// Removes `booked_at`, `changed` and the writer's release, which the old tables did not store.
fn without_booking_times(lines: Vec<String>) -> Vec<String> {
    let is_stored =
        |field: &&str| !["booked_at", "changed", "is_since_0_10"].iter().any(|name| field.starts_with(name));
    let strip = |line: String| line.split(", ").filter(is_stored).collect();
    lines.into_iter().map(strip).collect()
}

#[tokio::test]
async fn migration_backfills_refunds_that_were_already_due() {
    let (mut facts, _) = every_event();
    let is_cancellation = |fact: &LogEntry| matches!(fact, LogEntry::Event(_, Event::BookingCancelled(_)));
    facts.truncate(facts.iter().position(is_cancellation).unwrap() + 1);
    let fixture = row_per_seat_schema(&facts).await;
    migrate(&fixture.pool).await.unwrap();
    let mut expected = all_refunds(&views_after_history(&facts).await.bookings, &Default::default()).await;
    expected.iter_mut().for_each(|refund| (refund.due_at, refund.changed) = (None, 0));
    assert_eq!(expected.len(), 2);
    assert_eq!(
        all_refunds(&PostgresBookings::new(fixture.pool.clone()), &Default::default()).await,
        expected
    );
    fixture.remove().await;
}

#[test]
fn row_per_seat_data_reads_the_same_after_migration_and_accepts_new_events() {
    let runtime = runtime();
    let case = |choices: Vec<_>| {
        runtime.block_on(async {
            let facts = generate_history(&choices);
            let is_newer_than_schema = |fact: &LogEntry| {
                matches!(fact, LogEntry::Event(_, Event::ShowingsChanged(_) | Event::HallFactsStated(_)))
            };
            let stored = facts[..facts.len() / 2].split(is_newer_than_schema).next().unwrap();
            let fixture = row_per_seat_schema(stored).await;
            migrate(&fixture.pool).await.unwrap();
            let postgres = PostgresBookings::new(fixture.pool.clone());
            for facts in [stored, &facts] {
                let memory = MemoryBookings::new(1);
                apply_in_batches(&memory, facts, &[7]).await;
                apply_remaining(&postgres, facts).await;
                let questions = QuerySet::for_history(facts);
                let expected = without_booking_times(questions.query_booking_view(&memory).await);
                assert_same_results(
                    "Postgres",
                    &without_booking_times(questions.query_booking_view(&postgres).await),
                    &expected,
                );
            }
            fixture.remove().await;
        });
        Ok(())
    };
    test_runner(seed_count(3, 12)).run(&choices(250), case).unwrap();
}

/// During an upgrade, the old release's views return 503 or lag, but never return wrong data.
#[tokio::test]
async fn old_projectors_seat_writes_fail_with_a_retryable_error() {
    let fixture = PostgresFixture::new().await;
    apply_in_batches(
        &PostgresBookings::new(fixture.pool.clone()),
        &to_history(events_until_ann_holds()),
        &[100],
    )
    .await;
    for statement in [
        "INSERT INTO seats (opening, showing, seat, state, version) VALUES ('premiere', 'evening', 'D1', 0, 0)",
        "UPDATE seats SET state = 2, version = 3 WHERE opening = 'premiere' AND seat = 'A1'",
    ] {
        let error = sqlx::query(statement).execute(&fixture.pool).await.unwrap_err();
        let code = error.as_database_error().unwrap().code().unwrap();
        // The error must not be in SQLSTATE class 22 or 23, which would halt the old release's projector.
        assert_eq!(code, "55000", "{error}");
    }
    fixture.remove().await;
}
