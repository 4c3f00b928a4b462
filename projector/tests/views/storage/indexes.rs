//! Tests that `usher migrate` adds indexes to a database that is in use, and that a query matches its index.

use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{Postgres, Transaction};
use usher_projector::booking::BookingReader;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::migrate;
use usher_testing::until;

use crate::analytics::upgrades::{LAST_MIGRATION_BEFORE_INDEXES, database_migrated_to};
use crate::contents::every_event::every_event;
use crate::support::fixtures::{apply_remaining, evening, opening, seats};
use crate::support::servers::PostgresDatabase;

const WAITING_BUILD_SQL: &str = "SELECT pid FROM pg_stat_activity
    WHERE datname = current_database() AND query LIKE 'CREATE INDEX CONCURRENTLY%' AND wait_event_type = 'Lock'";

/// Begins a write to the bookings, for which an index build has to wait.
async fn begin_writing(database: &PostgresDatabase) -> Transaction<'static, Postgres> {
    let mut writer = database.pool.begin().await.unwrap();
    sqlx::query("LOCK bookings IN ROW EXCLUSIVE MODE").execute(&mut *writer).await.unwrap();
    writer
}

async fn until_a_build_waits(database: &PostgresDatabase) {
    let is_waiting =
        async || sqlx::query(WAITING_BUILD_SQL).fetch_optional(&database.pool).await.unwrap().is_some();
    until("an index build to wait for the writer", is_waiting).await;
}

/// Returns each index's definition, and whether queries can use it.
async fn indexes(database: &PostgresDatabase) -> Vec<(String, bool)> {
    let query = "SELECT pg_get_indexdef(indexrelid), indisvalid FROM pg_stat_user_indexes JOIN pg_index USING (indexrelid)
                 ORDER BY 1";
    sqlx::query_as(query).fetch_all(&database.pool).await.unwrap()
}

async fn assert_indexes_match_a_new_database(database: PostgresDatabase) {
    let new = PostgresDatabase::new().await;
    assert_eq!(indexes(&database).await, indexes(&new).await);
    new.remove().await;
    database.remove().await;
}

#[tokio::test]
async fn two_migrators_at_once_build_the_indexes_while_the_projector_writes() {
    let database = database_migrated_to(LAST_MIGRATION_BEFORE_INDEXES).await;
    let pools = [database.other_pool(), database.other_pool()];
    let writer = begin_writing(&database).await;

    let (first, second, ()) = tokio::join!(migrate(&pools[0]), migrate(&pools[1]), async {
        until_a_build_waits(&database).await;
        apply_remaining(&PostgresBookings::new(database.pool.clone()), &every_event().0).await;
        writer.commit().await.unwrap();
    });

    first.unwrap();
    second.unwrap();
    assert_indexes_match_a_new_database(database).await;
}

#[tokio::test]
async fn a_rerun_replaces_the_index_of_an_interrupted_build() {
    let database = database_migrated_to(LAST_MIGRATION_BEFORE_INDEXES).await;
    let writer = begin_writing(&database).await;

    let (interrupted, ()) = tokio::join!(migrate(&database.pool), async {
        until_a_build_waits(&database).await;
        let terminate = format!("SELECT pg_terminate_backend(pid) FROM ({WAITING_BUILD_SQL}) build");
        sqlx::query(sqlx::AssertSqlSafe(terminate)).execute(&database.pool).await.unwrap();
    });
    writer.commit().await.unwrap();
    assert!(interrupted.is_err());
    assert!(indexes(&database).await.iter().any(|(_, is_valid)| !is_valid));

    migrate(&database.pool).await.unwrap();
    assert_indexes_match_a_new_database(database).await;
}

#[tokio::test]
async fn postgres_stops_a_build_when_its_migrator_disconnects() {
    let database = database_migrated_to(LAST_MIGRATION_BEFORE_INDEXES).await;
    let writer = begin_writing(&database).await;

    tokio::select! {
        result = migrate(&database.pool) => panic!("the build must wait for the writer: {result:?}"),
        () = until_a_build_waits(&database) => {}
    }

    let has_stopped =
        async || sqlx::query(WAITING_BUILD_SQL).fetch_optional(&database.pool).await.unwrap().is_none();
    until("the abandoned build to stop", has_stopped).await;
    writer.commit().await.unwrap();
    database.remove().await;
}

#[tokio::test]
async fn a_seats_history_is_read_through_the_index_of_its_seat() {
    let database = PostgresDatabase::new().await;
    apply_remaining(&PostgresBookings::new(database.pool.clone()), &every_event().0).await;

    // The table is so small that Postgres would otherwise read all of it.
    let options =
        PgConnectOptions::clone(&database.pool.connect_options()).options([("enable_seqscan", "off")]);
    let pool = PgPoolOptions::new().connect_with(options).await.unwrap();
    let history =
        PostgresBookings::new(pool.clone()).seat_steps(&opening(), 0, &evening(), &seats(&["A1"])[0]).await;
    assert!(!history.unwrap().value.is_empty());

    // Postgres publishes a connection's statistics when it closes.
    pool.close().await;
    let scans = "SELECT idx_scan FROM pg_stat_user_indexes WHERE indexrelname = 'seat_steps_by_seat'";
    let is_used = async || sqlx::query_scalar::<_, i64>(scans).fetch_one(&database.pool).await.unwrap() > 0;
    until("Postgres to count a scan of the index", is_used).await;
    database.remove().await;
}
