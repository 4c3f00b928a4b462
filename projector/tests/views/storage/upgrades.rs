//! Tests that `usher migrate` works on a large database, and that running instances survive it.

use sqlx::AssertSqlSafe;
use sqlx::migrate::MigrateError;
use usher_outbound::database::Database;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::{self, MIGRATIONS, migrate};
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::lost_records::{ProtectedTopic, booking_checkpoints};
use usher_projector::repair::Repair;
use usher_projector::store::{Checkpoint, Store};
use usher_projector::till::PostgresTill;
use usher_projector::webhooks::{Outbox, PostgresOutbox};

use crate::contents::every_event::every_event;
use crate::support::fixtures::{apply_history, opening};
use crate::support::history::PARTITION;
use crate::support::queries::QuerySet;
use crate::support::servers::PostgresDatabase;
use crate::webhooks::outbox::unreachable_receivers;

const LAST_MIGRATION_OF_0_3_0: i64 = 24;

async fn execute(pool: &Database, statements: impl Into<String>) {
    sqlx::raw_sql(AssertSqlSafe(statements.into())).execute(pool).await.unwrap();
}

#[tokio::test]
async fn migrations_keep_their_lock_timeout_but_have_no_statement_timeout() {
    let database = PostgresDatabase::empty().await;
    let pool = &database.pool;
    MIGRATIONS.run_to(LAST_MIGRATION_OF_0_3_0, pool).await.unwrap();
    // Migration 0031 updates this table from all bookings.
    let recorder = "
        CREATE TABLE seen (statement_timeout text, lock_timeout text);
        CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO seen VALUES (current_setting('statement_timeout'), current_setting('lock_timeout'));
            RETURN NULL;
        END $$;
        CREATE TRIGGER record BEFORE UPDATE ON analytics.plans FOR EACH STATEMENT EXECUTE FUNCTION record()";
    execute(pool, recorder).await;
    migrate(pool).await.unwrap();
    let seen =
        sqlx::query_as::<_, (String, String)>("SELECT DISTINCT statement_timeout, lock_timeout FROM seen");
    assert_eq!(seen.fetch_all(pool).await.unwrap(), [("0".to_owned(), "5s".to_owned())]);
    let afterwards: String = sqlx::query_scalar("SHOW statement_timeout").fetch_one(pool).await.unwrap();
    assert_eq!(afterwards, "30s", "the pool must keep its timeout");
    database.remove().await;
}

#[tokio::test]
async fn a_rollback_accepts_newer_migrations_but_not_a_changed_one() {
    let database = PostgresDatabase::empty().await;
    let pool = &database.pool;
    migrate(pool).await.unwrap();
    execute(pool, "INSERT INTO _sqlx_migrations VALUES (9999, 'of the next release', now(), true, '', 0)")
        .await;
    migrate(pool).await.unwrap();

    execute(pool, "UPDATE _sqlx_migrations SET checksum = '' WHERE version = 1").await;
    assert!(matches!(migrate(pool).await, Err(MigrateError::VersionMismatch(1))));
    database.remove().await;
}

/// Exercises all tables: fills the views and the outbox from a log with every event type, reads them, and clears them.
async fn use_every_table(pool: &Database) -> Vec<String> {
    let history = every_event().0;
    let (bookings, visitors) = (PostgresBookings::new(pool.clone()), PostgresHistory::new(pool.clone()));
    let outbox = PostgresOutbox::new(pool.clone(), unreachable_receivers());
    execute(
        pool,
        "INSERT INTO usher_webhooks.receivers (name, since) VALUES ('shop', 0) ON CONFLICT DO NOTHING",
    )
    .await;
    outbox.know(&["shop".to_owned()]).await.unwrap();
    let stores: [&dyn Store; 9] = [
        &bookings,
        &visitors,
        &outbox,
        &PostgresAnalytics::new(pool.clone()),
        &PostgresSeatEvents::new(pool.clone()),
        &PostgresOutcomes::new(pool.clone()),
        &PostgresTill::new(pool.clone()),
        &PostgresDirectory::new(pool.clone()),
        &PostgresDemand::new(pool.clone()),
    ];
    for store in stores {
        apply_history(store, &history, 7).await;
    }
    let queries = QuerySet::for_history(&history);
    let mut results =
        [queries.query_booking_view(&bookings).await, queries.query_history(&visitors).await].concat();
    results.push(format!("{:?}", booking_checkpoints(pool).await.unwrap()));
    ProtectedTopic::new(pool.clone(), "log").checkpoints().await.unwrap();
    let queue = outbox.take("shop", 1, std::time::Duration::from_mins(1)).await.unwrap().remove(0);
    assert!(!outbox.next(&queue, 10).await.unwrap().is_empty());
    let contents = PostgresOutbox::contents(pool, 1).await.unwrap();
    PostgresOutbox::restore(pool, &contents, &[(opening(), PARTITION)]).await.unwrap();
    for store in stores {
        let end = store.checkpoint(PARTITION).await.unwrap();
        match store.repair() {
            Repair::Rebuild(view) => view.clear(PARTITION, 1, end).await.unwrap(),
            Repair::Rewind(outbox) => {
                outbox.reinstate(PARTITION).await.unwrap();
                outbox.rewind(PARTITION, 1, end, Checkpoint::default()).await.unwrap();
            }
            Repair::NotNeeded => panic!("{} must be repairable", store.projection()),
        }
    }
    results
}

#[tokio::test]
async fn prepared_statements_keep_working_when_a_migration_adds_a_column_to_every_table() {
    let database = PostgresDatabase::new().await;
    // With one connection, the second run uses the statements that the first has prepared.
    let pool = checkpoints::database(
        (*database.pool.connect_options()).clone().statement_cache_capacity(1_000).into(),
        1,
    );
    let before = use_every_table(&pool).await;
    let tables = sqlx::query_scalar::<_, String>("SELECT relid::regclass::text FROM pg_stat_user_tables");
    for table in tables.fetch_all(&database.pool).await.unwrap() {
        execute(&database.pool, format!("ALTER TABLE {table} ADD COLUMN added_later int NOT NULL DEFAULT 0"))
            .await;
    }
    assert_eq!(use_every_table(&pool).await, before);
    database.remove().await;
}
