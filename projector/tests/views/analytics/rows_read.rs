//! Tests that a query's cost depends on the openings that it selects, and not on the rest of the database.

use std::collections::BTreeMap;

use sqlx::AssertSqlSafe;
use sqlx::postgres::PgPool;
use usher_events::event::{RefusalsCounted, SeatRefusals};
use usher_projector::analytics::grant_analyst_access;

use crate::analytics::analysts::{drop_role, execute_all, unique_role_name};
use crate::analytics::numbers::{project_analytics, view_names};
use crate::contents::every_event::every_event;
use crate::support::fixtures::{at, evening, seats, to_history};
use crate::support::history::records;
use crate::support::servers::PostgresDatabase;

const FILTERS: [&str; 3] =
    ["opening = 'copy-1'", "opening IN ('copy-1', 'copy-2')", "opening = 'copy-1' OR opening = 'copy-2'"];

/// Adds copies of the opening `premiere`, each with its own booking ids. Their rows are interleaved, like those
/// of openings that sell at the same time.
async fn add_copies(database: &PostgresDatabase, first: u32, last: u32) {
    let statements = format!(
        "SELECT format(
             'INSERT INTO %1$s SELECT copy.* FROM %1$s original, generate_series({first}, {last}) n,
                  jsonb_populate_record(original, jsonb_build_object(
                      ''opening'', ''copy-'' || n, ''booking'', md5((to_jsonb(original) ->> ''booking'') || n)::uuid)) copy
              WHERE original.opening = ''premiere'' ORDER BY original.ctid', relid::regclass)
         FROM pg_stat_user_tables JOIN pg_attribute ON attrelid = relid
         WHERE schemaname = 'analytics' AND attname = 'opening'"
    );
    let mut statements: Vec<String> =
        sqlx::query_scalar(AssertSqlSafe(statements)).fetch_all(&database.pool).await.unwrap();
    statements.push("ANALYZE".to_owned());
    execute_all(&database.pool, &statements).await;
}

/// Runs `query`, and returns how many table rows and index entries Postgres read for it.
async fn rows_read(pool: &PgPool, query: &str) -> i64 {
    let counter = "SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
                   WHERE relnamespace = 'analytics'::regnamespace";
    let mut transaction = pool.begin().await.unwrap();
    let before: i64 = sqlx::query_scalar(counter).fetch_one(&mut *transaction).await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(query)).execute(&mut *transaction).await.unwrap();
    let after: i64 = sqlx::query_scalar(counter).fetch_one(&mut *transaction).await.unwrap();
    transaction.rollback().await.unwrap();
    after - before
}

async fn rows_read_by_each(pool: &PgPool, queries: &[String]) -> BTreeMap<String, i64> {
    let mut counts = BTreeMap::new();
    for query in queries {
        counts.insert(query.clone(), rows_read(pool, query).await);
    }
    counts
}

/// Returns a database with 20 openings that each have every event type, an analyst role, and that role's connection.
async fn database_with_analyst() -> (PostgresDatabase, String, PgPool) {
    let (database, role) = (PostgresDatabase::new().await, unique_role_name());
    let by_seat = vec![SeatRefusals { showing: evening(), seat: seats(&["A1"]).remove(0), count: 2 }];
    let by_reason = [("seats-taken".to_owned(), 2)].into();
    let refusals = RefusalsCounted { at: at(960), since: at(900), by_reason, by_seat };
    let history = [every_event().0, to_history([refusals.into()])].concat();
    project_analytics(&database, &records(&history), 100).await;
    add_copies(&database, 1, 19).await;
    grant_analyst_access(&database.pool, &role).await.unwrap();
    let analyst = database.connect_as_role(&role).await;
    (database, role, analyst)
}

#[tokio::test]
async fn a_query_for_one_or_two_openings_reads_no_more_rows_in_a_database_ten_times_as_large() {
    let (database, role, analyst) = database_with_analyst().await;
    let mut queries = Vec::new();
    for view in view_names(&database).await {
        queries.extend(FILTERS.map(|filter| format!("SELECT * FROM {view} WHERE {filter}")));
    }
    let small = rows_read_by_each(&analyst, &queries).await;
    add_copies(&database, 20, 199).await;
    let large = rows_read_by_each(&analyst, &queries).await;

    assert!(
        large.values().all(|rows| *rows > 0),
        "Postgres must count the rows that each query reads: {large:#?}"
    );
    let grown = large.iter().filter(|(query, rows)| **rows > small[*query]);
    let grown: Vec<_> = grown.map(|(query, rows)| format!("{query}: {} then {rows}", small[query])).collect();
    assert!(grown.is_empty(), "{grown:#?}");
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn a_query_for_one_booking_reads_no_more_rows_when_there_are_more_bookings() {
    let (database, role, analyst) = database_with_analyst().await;
    let booking = "SELECT booking::text FROM bookings_v1 WHERE opening = 'copy-1' AND booked > 0";
    let booking: String = sqlx::query_scalar(booking).fetch_one(&analyst).await.unwrap();
    let mut queries = Vec::new();
    for view in ["bookings_v1", "booked_seats_v2", "booked_seats_v3"] {
        let by_id = format!("SELECT * FROM {view} WHERE booking = '{booking}'");
        queries.extend([format!("{by_id} AND opening = 'copy-1'"), by_id]);
    }
    let before = rows_read_by_each(&analyst, &queries).await;
    let more_bookings = "
        INSERT INTO analytics.seat_events (opening, partition, at_offset, nth, at, what, hold, booking, ticket, showing, seats)
        SELECT opening, partition, at_offset + 1000 * n, nth, at, what, gen_random_uuid(), gen_random_uuid(), ticket, showing, seats
        FROM analytics.seat_events, generate_series(1, 100) n WHERE what = 'booked'";
    execute_all(&database.pool, &[more_bookings.to_owned(), "ANALYZE".to_owned()]).await;
    for (query, rows) in rows_read_by_each(&analyst, &queries).await {
        assert!(rows <= before[&query], "{query}: rows read grew from {} to {rows}", before[&query]);
    }
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn a_query_for_one_day_or_showing_does_not_read_the_other_showings_bookings() {
    let (database, role, analyst) = database_with_analyst().await;
    let add_showings = "
        INSERT INTO analytics.changes (opening, partition, at_offset, nth, at, what, body)
        SELECT opening, partition, at_offset, 100 + n, at, what,
               body || jsonb_build_object('showing', 'later-' || n, 'starts_at', 4e12::bigint + n * 86400000::bigint)
        FROM analytics.changes, generate_series(1, 20) n WHERE what = 'Showing' AND body ->> 'showing' = 'evening'";
    let add_bookings = |first: u32, last: u32| {
        format!(
            "INSERT INTO analytics.seat_events (opening, partition, at_offset, nth, at, what, hold, booking, ticket, showing, seats)
             SELECT opening, partition, at_offset + 1000 * n, nth, at, what, gen_random_uuid(), gen_random_uuid(), ticket,
                    'later-' || n % 20 + 1, seats
             FROM analytics.seat_events, generate_series({first}, {last}) n WHERE what = 'booked' AND showing = 'evening'"
        )
    };
    execute_all(&database.pool, &[add_showings.to_owned(), add_bookings(1, 20), "ANALYZE".to_owned()]).await;

    let day = "SELECT business_day::text FROM showings_v2 WHERE opening = 'copy-1' AND showing = 'evening'";
    let day: String = sqlx::query_scalar(day).fetch_one(&analyst).await.unwrap();
    let mut queries =
        vec!["SELECT * FROM bookings_v1 WHERE opening = 'copy-1' AND showing = 'evening'".to_owned()];
    for view in ["booked_seats_v3", "showings_v2"] {
        queries.push(format!("SELECT * FROM {view} WHERE business_day = '{day}'"));
        queries.push(format!("SELECT * FROM {view} WHERE opening = 'copy-1' AND showing = 'evening'"));
    }

    let before = rows_read_by_each(&analyst, &queries).await;
    execute_all(&database.pool, &[add_bookings(21, 400), "ANALYZE".to_owned()]).await;
    // Each of the 20 openings now has 380 more bookings, which the queries must not read. The allowance is for
    // a new query plan, in which Postgres may read an opening's 21 showings again.
    for (query, rows) in rows_read_by_each(&analyst, &queries).await {
        let allowance = if query.contains("opening =") { 50 } else { 20 * 50 };
        assert!(
            rows < before[&query] + allowance,
            "{query}: rows read grew from {} to {rows}",
            before[&query]
        );
    }
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn a_query_for_one_day_does_not_read_the_other_days_showings() {
    let (database, role, analyst) = database_with_analyst().await;
    let add_showings = |first: u32, last: u32| {
        let insert = format!(
            "INSERT INTO analytics.changes (opening, partition, at_offset, nth, at, what, body)
             SELECT opening, partition, at_offset + 1000 * n, nth, at, what,
                    body || jsonb_build_object('showing', 'later-' || n, 'starts_at', 4e12::bigint + n * 86400000::bigint)
             FROM analytics.changes, generate_series({first}, {last}) n WHERE what = 'Showing' AND body ->> 'showing' = 'evening'"
        );
        [insert, "ANALYZE".to_owned()]
    };
    execute_all(&database.pool, &add_showings(1, 50)).await;

    let day = "SELECT business_day::text FROM showings_v2 WHERE opening = 'copy-1' AND showing = 'evening'";
    let day: String = sqlx::query_scalar(day).fetch_one(&analyst).await.unwrap();
    let queries = ["booked_seats_v3", "showings_v2"]
        .map(|view| format!("SELECT * FROM {view} WHERE business_day = '{day}'"));
    let before = rows_read_by_each(&analyst, &queries).await;
    execute_all(&database.pool, &add_showings(51, 500)).await;

    for (query, rows) in rows_read_by_each(&analyst, &queries).await {
        assert!(rows < before[&query] + 20 * 50, "{query}: rows read grew from {} to {rows}", before[&query]);
    }
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn estimates_read_each_visitor_once_however_long_the_sale_lasts() {
    const VISITORS: i64 = 3_000;
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &records(&every_event().0), 100).await;
    let queue = format!(
        "INSERT INTO analytics.visitors (opening, partition, ticket, joined_at, admitted_at)
         SELECT opening, partition, int8send(n), at, at + n * 2000
         FROM analytics.changes, generate_series(1, {VISITORS}::bigint) n WHERE what = 'OpeningOpened'"
    );
    execute_all(&database.pool, &[queue, "ANALYZE".to_owned()]).await;
    let minutes = "SELECT count(DISTINCT minute) FROM analytics.estimates_v1";
    assert_eq!(sqlx::query_scalar::<_, i64>(minutes).fetch_one(&database.pool).await.unwrap(), 100);
    let rows = rows_read(&database.pool, "SELECT * FROM analytics.estimates_v1").await;
    assert!((VISITORS..VISITORS + 200).contains(&rows), "{rows}");
    database.remove().await;
}
