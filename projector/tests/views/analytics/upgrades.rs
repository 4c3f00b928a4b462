//! Tests of the migrations that change or read the `analytics` schema of an existing database.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use usher_events::ids::Ticket;
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_projector::analytics::grant_analyst_access;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::{MIGRATIONS, migrate};
use usher_projector::store::Store;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, shop, staff};
use usher_testing::small_sale::{pay_at_venue_sale, small_sale};
use usher_testing::until;

use crate::analytics::analysts::{drop_role, execute_all, unique_role_name, view_rows};
use crate::analytics::numbers::{project_analytics, query_json_rows, view_names};
use crate::analytics::outcomes::{random_sale, replace_analytics};
use crate::support::history::{records, split_into_batches};
use crate::support::random_history::box_office::Exchanges;
use crate::support::servers::PostgresDatabase;

const LAST_MIGRATION_BEFORE_REFUND_CAUSES: i64 = 26;
const LAST_MIGRATION_BEFORE_BOOKED_SEATS: i64 = 27;
const VENUE_PAYMENTS_MIGRATION: i64 = 30;
const PAYMENT_TIMES_MIGRATION: i64 = 34;
const PAYMENT_METHODS_MIGRATION: i64 = 48;
const EXCHANGES_MIGRATION: i64 = 51;
const TRIGGERS_MIGRATION: i64 = 65;
const RECEIVER_FILTERS_MIGRATION: i64 = 74;
pub(crate) const FIRST_LOG_ENDS_MIGRATION: i64 = 80;
const FAILED_REFUNDS_MIGRATION: i64 = 86;
const HALL_MIGRATIONS: [i64; 5] = [54, 55, 58, 61, 62];
pub(crate) const LAST_MIGRATION_BEFORE_INDEXES: i64 = 42;

/// Applies only the migrations that add the tables of venue payments, so that the current projections can write to a database with an older
/// schema.
pub(crate) async fn add_venue_payment_tables(database: &PostgresDatabase) {
    for version in [VENUE_PAYMENTS_MIGRATION, PAYMENT_TIMES_MIGRATION] {
        apply_early(database, version).await;
    }
}

/// Like [`add_venue_payment_tables`], for what the projections store about halls, their seats and their showings.
pub(crate) async fn add_hall_tables(database: &PostgresDatabase) {
    for version in HALL_MIGRATIONS {
        apply_early(database, version).await;
    }
}

/// Applies one migration without those before it, and without recording it. It skips tables that do not exist yet.
pub(crate) async fn apply_early(database: &PostgresDatabase, version: i64) {
    let migration = MIGRATIONS.iter().find(|it| it.version == version).unwrap();
    let sql = migration.sql.as_str().replace("ALTER TABLE ", "ALTER TABLE IF EXISTS ");
    sqlx::raw_sql(AssertSqlSafe(sql)).execute(&database.pool).await.unwrap();
}

/// Returns an older schema, with the tables and columns of exchanges and halls that the current projections write.
pub(crate) async fn database_migrated_to(version: i64) -> PostgresDatabase {
    let database = PostgresDatabase::empty().await;
    MIGRATIONS.run_to(version, &*database.pool).await.unwrap();
    apply_early(&database, EXCHANGES_MIGRATION).await;
    apply_early(&database, FAILED_REFUNDS_MIGRATION).await;
    add_hall_tables(&database).await;
    database
}

/// Returns a view's rows, without the columns that release 0.10.0 appended.
async fn rows_with_older_columns(database: &PostgresDatabase, view: &str) -> Vec<Value> {
    let query = format!(
        "SELECT to_jsonb(v) - '{{venue_name,hall_name,shares_hall,sale_ended,film_code,age_rating,distributor}}'::text[] AS row
         FROM analytics.{view} v"
    );
    let query = format!("SELECT row FROM ({query}) rows ORDER BY row::text");
    sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(&database.pool).await.unwrap()
}

fn older_log(seed: u64) -> Vec<StoredRecord> {
    records(&random_sale(seed, Exchanges::None))
}

#[tokio::test]
async fn rewritten_views_return_the_same_rows_as_before() {
    let before = database_migrated_to(LAST_MIGRATION_BEFORE_BOOKED_SEATS).await;
    add_venue_payment_tables(&before).await;
    let after = PostgresDatabase::new().await;
    let current = view_names(&after).await;
    let views = Vec::from_iter(view_names(&before).await.into_iter().filter(|view| current.contains(view)));

    let mut filled = BTreeSet::new();
    for log in [older_log(5), older_log(11), small_sale().log] {
        replace_analytics(&before, &log, 1_000).await;
        replace_analytics(&after, &log, 1_000).await;
        for view in &views {
            let rows = view_rows(&before.pool, view).await;
            assert_eq!(view_rows(&after.pool, view).await, rows, "{view}");
            filled.extend((!rows.is_empty()).then_some(view));
        }
    }
    // Only `channels_v1` is empty, because these histories have no sales channel. `booked_seats.rs` covers it.
    assert_eq!(views.iter().filter(|view| !filled.contains(view)).collect::<Vec<_>>(), ["channels_v1"]);
    before.remove().await;
    after.remove().await;
}

#[tokio::test]
async fn views_that_start_from_the_showings_return_the_same_rows_as_before() {
    let before = database_migrated_to(LAST_MIGRATION_BEFORE_INDEXES).await;
    let after = PostgresDatabase::new().await;

    // The till's projection supplies the films, and writes the columns of this migration.
    apply_early(&before, PAYMENT_METHODS_MIGRATION).await;

    let logs = [older_log(5), older_log(11), older_log(23), pay_at_venue_sale().0.log];
    for log in logs.into_iter().chain([sale_with_a_reinstated_showing().log]) {
        replace_analytics(&before, &log, 1_000).await;
        replace_analytics(&after, &log, 1_000).await;
        for view in ["booked_seats_v2", "booked_seats_v3", "showings_v2"] {
            assert_eq!(
                rows_with_older_columns(&after, view).await,
                view_rows(&before.pool, view).await,
                "{view}"
            );
        }
    }
    before.remove().await;
    after.remove().await;
}

#[tokio::test]
async fn migrations_of_views_do_not_wait_for_writers_and_update_existing_analyst_roles() {
    let (database, role) =
        (database_migrated_to(LAST_MIGRATION_BEFORE_BOOKED_SEATS).await, unique_role_name());
    add_venue_payment_tables(&database).await;
    project_analytics(&database, &small_sale().log, 1_000).await;
    grant_analyst_access(&database.pool, &role).await.unwrap();
    // Simulate a role created by an earlier release, which had neither of these settings.
    let resets = ["temp_file_limit", "enable_seqscan"].map(|name| format!("ALTER ROLE {role} RESET {name}"));
    execute_all(&database.pool, &resets).await;
    // Simulate a running sale by locking every table that a sale writes. Leave `archived_queues` unlocked: a sale does
    // not write it, and a migration needs to add columns to it.
    let tables = "SELECT string_agg(relid::regclass::text, ', ') FROM pg_stat_user_tables WHERE relname <> 'archived_queues'";
    let tables: String = sqlx::query_scalar(tables).fetch_one(&database.pool).await.unwrap();
    let start_writing = async || {
        let mut writer = database.pool.begin().await.unwrap();
        let lock = format!("LOCK {tables} IN ROW EXCLUSIVE MODE");
        sqlx::query(AssertSqlSafe(lock)).execute(&mut *writer).await.unwrap();
        writer
    };

    for migration in MIGRATIONS.iter().filter(|it| it.version > LAST_MIGRATION_BEFORE_BOOKED_SEATS) {
        // New columns, triggers and index builds wait for open transactions. `storage/indexes.rs` tests that a build blocks none.
        let waits_for_writers = [
            VENUE_PAYMENTS_MIGRATION,
            EXCHANGES_MIGRATION,
            TRIGGERS_MIGRATION,
            RECEIVER_FILTERS_MIGRATION,
            FIRST_LOG_ENDS_MIGRATION,
            FAILED_REFUNDS_MIGRATION,
        ]
        .contains(&migration.version)
            || HALL_MIGRATIONS.contains(&migration.version)
            || migration.sql.as_str().starts_with("-- Concurrent indexes");
        let writer = if waits_for_writers { None } else { Some(start_writing().await) };

        MIGRATIONS.run_to(migration.version, &*database.pool).await.unwrap();
        if let Some(writer) = writer {
            writer.commit().await.unwrap();
        }
    }
    migrate(&database.pool).await.unwrap();

    let analyst = database.connect_as_role(&role).await;
    for (view, rows) in
        [("booked_seats_v2", 5), ("booked_seats_v3", 5), ("showings_v2", 1), ("exchanges_v1", 0)]
    {
        assert_eq!(view_rows(&analyst, view).await.len(), rows, "{view}");
    }
    let settings = "SELECT current_setting('temp_file_limit'), current_setting('enable_seqscan')";
    let settings: (String, String) = sqlx::query_as(settings).fetch_one(&analyst).await.unwrap();
    assert_eq!(settings, ("2GB".to_owned(), "off".to_owned()));
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn a_migration_that_deadlocks_with_a_projector_is_retried() {
    let database = database_migrated_to(LAST_MIGRATION_BEFORE_REFUND_CAUSES).await;
    let begin_with = async |sql: &'static str| {
        let mut transaction = database.pool.begin().await.unwrap();
        sqlx::raw_sql(sql).execute(&mut *transaction).await.unwrap();
        transaction
    };
    let until_blocked_on = async |table: &str| {
        let sql = "SELECT count(*) > 0 FROM pg_locks JOIN pg_database ON database = pg_database.oid
                   WHERE datname = current_database() AND relation = $1::regclass AND NOT granted";
        let is_blocked =
            async || sqlx::query_scalar::<_, bool>(sql).bind(table).fetch_one(&database.pool).await.unwrap();
        until(&format!("a query to block on {table}"), is_blocked).await;
    };
    // The next migration alters `refunds`, reads `analytics.changes`, and then alters `holds`. Locking
    // `analytics.changes` pauses it halfway, so that the test can set up the deadlock.
    let pause = begin_with("LOCK analytics.changes").await;
    let mut projector =
        begin_with("SET LOCAL deadlock_timeout = '1h'; LOCK holds IN ROW EXCLUSIVE MODE").await;

    let (migrated, (), ()) = tokio::join!(
        migrate(&database.pool),
        async {
            until_blocked_on("analytics.changes").await;
            sqlx::raw_sql("LOCK refunds IN ROW EXCLUSIVE MODE").execute(&mut *projector).await.unwrap();
            projector.commit().await.unwrap();
        },
        async {
            until_blocked_on("refunds").await;
            pause.commit().await.unwrap();
        },
    );
    migrated.unwrap();
    assert!(view_names(&database).await.iter().any(|view| view == "booked_seats_v3"));
    database.remove().await;
}

#[tokio::test]
async fn migration_fills_in_the_hall_names_and_venue_payments_of_earlier_openings() {
    let (database, log) = (database_migrated_to(VENUE_PAYMENTS_MIGRATION).await, pay_at_venue_sale().0.log);
    add_venue_payment_tables(&database).await;
    project_analytics(&database, &log, 100).await;
    for batch in split_into_batches(&log, &[100]) {
        PostgresBookings::new(database.pool.clone()).apply(&batch).await.unwrap();
    }
    let as_older_releases_left_it = [
        "UPDATE analytics.plans SET hall_name = NULL",
        "UPDATE bookings SET by_visitor = NULL",
        "DELETE FROM analytics.unpaid_bookings",
        "DELETE FROM analytics.venue_payments",
    ];
    execute_all(&database.pool, &as_older_releases_left_it.map(ToOwned::to_owned)).await;

    migrate(&database.pool).await.unwrap();
    let due = "SELECT hall, sum(due) AS due FROM analytics.booked_seats_v3 GROUP BY hall";
    assert_eq!(query_json_rows(&database, due).await, [json!({"hall": "Hall 1", "due": 22_000})]);
    let collected =
        "SELECT sum(collected) AS collected, count(collected_at) AS times FROM analytics.booked_seats_v2";
    assert_eq!(query_json_rows(&database, collected).await, [json!({"collected": 22_000, "times": 2})]);

    // An older projector that is still running records a payment only by deleting this row.
    execute_all(&database.pool, &["DELETE FROM analytics.unpaid_bookings".to_owned()]).await;
    assert_eq!(query_json_rows(&database, collected).await, [json!({"collected": 44_000, "times": 2})]);
    database.remove().await;
}

fn set_showing_cancelled(sale: &mut ScriptedSale, cancelled: bool) {
    let patch = ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
}

/// A sale with refunds from before, during and after a showing's cancellation. Each payment reference names its case.
fn sale_with_a_reinstated_showing() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({}));
    let book = |sale: &mut ScriptedSale, seat, payment| {
        let hold = sale.hold(Ticket::HOUSE, seat);
        sale.pay(hold, payment)
    };
    sale.advance_to(1);
    let booking = book(&mut sale, "A1", "cancelled-before");
    sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
    book(&mut sale, "A2", "cancelled-with-the-showing");
    let hold = sale.hold(Ticket::HOUSE, "A3");
    sale.advance_to(10);
    set_showing_cancelled(&mut sale, true);
    sale.advance_to(20);
    sale.pay(hold, "paid-while-cancelled");
    sale.advance_to(30);
    set_showing_cancelled(&mut sale, false);
    sale.advance_to(40);
    let booking = book(&mut sale, "A4", "cancelled-afterwards");
    sale.submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
    sale
}

/// Copies the rows of `tables`, without the columns that `to` lacks.
async fn copy_tables(from: &PostgresDatabase, to: &PostgresDatabase, tables: &[&str]) {
    for table in tables {
        let rows = Value::from(query_json_rows(from, &format!("TABLE {table}")).await);
        let insert = format!("INSERT INTO {table} SELECT * FROM jsonb_populate_recordset(NULL::{table}, $1)");
        sqlx::query(AssertSqlSafe(insert)).bind(rows).execute(&to.pool).await.unwrap();
    }
}

#[tokio::test]
async fn migration_marks_the_refunds_that_became_due_while_their_showing_was_cancelled() {
    let (log, projected) = (sale_with_a_reinstated_showing().log, PostgresDatabase::new().await);
    project_analytics(&projected, &log, 100).await;
    for batch in split_into_batches(&log, &[100]) {
        PostgresBookings::new(projected.pool.clone()).apply(&batch).await.unwrap();
    }
    let migrated = database_migrated_to(LAST_MIGRATION_BEFORE_REFUND_CAUSES).await;
    copy_tables(&projected, &migrated, &["holds", "bookings", "refunds", "analytics.changes"]).await;

    migrate(&migrated.pool).await.unwrap();
    let causes = "SELECT jsonb_object_agg(payment_reference, showing_cancelled) AS causes FROM refunds";
    let expected = [json!({"causes": {
        "cancelled-before": false,
        "cancelled-with-the-showing": true,
        "paid-while-cancelled": true,
        "cancelled-afterwards": false,
    }})];
    assert_eq!(query_json_rows(&migrated, causes).await, expected);
    assert_eq!(
        query_json_rows(&projected, causes).await,
        expected,
        "the projected rows must match the migrated ones"
    );
    projected.remove().await;
    migrated.remove().await;
}
