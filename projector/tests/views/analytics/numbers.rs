//! Checks the analytics views and exports against the hand-computed figures of the sample opening in
//! `crates/testing/src/small_sale.rs`.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use usher_audit::tables::{Cell, Table, TableSource};
use usher_audit::validation::{LogValidator, RecordClass};
use usher_events::time::Timestamp;
use usher_log::record::StoredRecord;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::progress::EndOffsets;
use usher_projector::store::{Checkpoint, Store};
use usher_projector::till::PostgresTill;
use usher_projector::validation::validate_records;
use usher_testing::small_sale::small_sale;

use crate::contents::every_event::every_event;
use crate::support::history::records;
use crate::support::servers::PostgresDatabase;

pub(crate) async fn query_json_rows(database: &PostgresDatabase, query: &str) -> Vec<Value> {
    let query = format!("SELECT to_jsonb(v) FROM ({query}) v");
    sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(&database.pool).await.unwrap()
}

/// Returns the names of all views in the `analytics` schema, sorted.
pub(crate) async fn view_names(database: &PostgresDatabase) -> Vec<String> {
    let views = "SELECT viewname::text FROM pg_views WHERE schemaname = 'analytics' ORDER BY viewname";
    sqlx::query_scalar(views).fetch_all(&database.pool).await.unwrap()
}

/// Applies a log to all projections of the `analytics` schema, in batches of `size` records.
pub(crate) async fn project_analytics(database: &PostgresDatabase, log: &[StoredRecord], size: usize) {
    let pool = || database.pool.clone();
    let stores: [&dyn Store; 3] =
        [&PostgresAnalytics::new(pool()), &PostgresSeatEvents::new(pool()), &PostgresOutcomes::new(pool())];
    // Tests of migrations start from a schema without these.
    let views = view_names(database).await;
    let later: [(_, &dyn Store); 3] = [
        ("venue_waits_v1", &PostgresDemand::new(pool())),
        ("till_v2", &PostgresTill::new(pool())),
        ("till_by_key_v2", &PostgresDirectory::new(pool())),
    ];
    let later =
        later.into_iter().filter(|(view, _)| views.iter().any(|it| it == view)).map(|(_, store)| store);

    // The views need the booking projection only for the names of renamed places, and old schemas cannot run it.
    let bookings = PostgresBookings::new(pool());
    let has_names = views.iter().any(|it| it == "exchanges_v1")
        && log.iter().any(|it| it.record.event().is_ok_and(|event| event.hall_facts().is_some()));

    for store in stores.into_iter().chain(later).chain(has_names.then_some(&bookings as &dyn Store)) {
        let mut checkpoint = Checkpoint::default();
        for records in log.chunks(size) {
            let batch = validate_records(0, checkpoint, records).batch;
            checkpoint = batch.to;
            store.apply(&batch).await.unwrap();
        }
    }
}

/// Returns a database with the sample opening, projected in batches of `size` records.
async fn database_with_sample_opening(size: usize) -> PostgresDatabase {
    let database = PostgresDatabase::new().await;
    project_analytics(&database, &small_sale().log, size).await;
    database
}

#[tokio::test]
async fn visitor_views_report_lag_when_only_the_analytics_projection_is_behind() {
    let (database, log) = (PostgresDatabase::new().await, small_sale().log);
    let pool = || database.pool.clone();
    let batch = |records| validate_records(0, Checkpoint::default(), records).batch;
    PostgresAnalytics::new(pool()).apply(&batch(&log[..log.len() - 3])).await.unwrap();
    PostgresOutcomes::new(pool()).apply(&batch(&log)).await.unwrap();
    let seat_events = PostgresSeatEvents::new(pool());
    seat_events.apply(&batch(&log)).await.unwrap();
    seat_events
        .keep_ends(&EndOffsets { offsets: vec![log.len() as u64], at: Timestamp::now() })
        .await
        .unwrap();
    for view in ["visitors_v1", "waiting_v1", "estimates_v1"] {
        let lag = query_json_rows(&database, &format!("SELECT DISTINCT behind FROM analytics.{view}")).await;
        assert_eq!(lag, [json!({"behind": 3})], "{view}");
    }
    database.remove().await;
}

#[tokio::test]
async fn analytics_views_match_the_hand_computed_figures() {
    for size in [1, 7, 1_000] {
        let database = database_with_sample_opening(size).await;
        let sales = "SELECT category, currency, count(*) AS sold, sum(paid) AS revenue, rehearsal
                     FROM analytics.booked_seats_v3 WHERE cancelled_at IS NULL GROUP BY category, currency, rehearsal";
        assert_eq!(
            query_json_rows(&database, sales).await,
            [
                json!({"category": "Floor", "currency": "KRW", "sold": 4, "revenue": 44_000, "rehearsal": false})
            ]
        );
        let holds = "SELECT seats, outcome, booked, cancelled, refund, duration_s FROM analytics.holds_v2 ORDER BY held_at, seats";
        let hold = |seats: &[&str], outcome, booked, cancelled, refund: Value, duration_s| {
            json!({"seats": seats, "outcome": outcome, "booked": booked, "cancelled": cancelled, "refund": refund,
                   "duration_s": duration_s})
        };
        assert_eq!(
            query_json_rows(&database, holds).await,
            [
                hold(&["A1", "A2"], "booked", 2, 0, Value::Null, 20.0),
                hold(&["A3"], "booked_late", 1, 0, json!("already-booked"), 65.0),
                hold(&["A4"], "released", 0, 0, Value::Null, 20.0),
                hold(&["A4", "A5"], "booked", 1, 1, Value::Null, 30.0),
            ]
        );
        let wanted = "SELECT seat, holds, refusals, taken_after_s FROM analytics.wanted_v1 ORDER BY seat";
        let seat = |seat, holds, refusals, after| json!({"seat": seat, "holds": holds, "refusals": refusals, "taken_after_s": after});
        assert_eq!(
            query_json_rows(&database, wanted).await,
            [
                seat("A1", 1, 0, 10),
                seat("A2", 1, 0, 10),
                seat("A3", 1, 1, 40),
                seat("A4", 2, 0, 40),
                seat("A5", 1, 0, 90)
            ]
        );
        let waiting = "SELECT sum(came) AS came, sum(called) AS called, round(max(p99_s)) AS most FROM analytics.waiting_v1";
        assert_eq!(query_json_rows(&database, waiting).await, [json!({"came": 6, "called": 6, "most": 100})]);
        let called =
            "SELECT seat, zone, \"row\", number, amount FROM analytics.seats_v1 ORDER BY seat LIMIT 1";
        assert_eq!(
            query_json_rows(&database, called).await,
            [json!({"seat": "A1", "zone": "", "row": "A", "number": "1", "amount": 11_000})]
        );
        let changes = "SELECT what FROM analytics.changes_v1 ORDER BY at";
        let what = ["OpeningScheduled", "OpeningOpened", "OpeningPaused", "OpeningResumed", "OpeningClosed"];
        assert_eq!(query_json_rows(&database, changes).await, what.map(|what| json!({"what": what})));
        let sold = "SELECT booked, cancelled, sold, for_sale FROM analytics.sell_through_v1
                    WHERE booked > 0 ORDER BY minute";
        let minute = |booked, cancelled, sold| json!({"booked": booked, "cancelled": cancelled, "sold": sold, "for_sale": 5});
        assert_eq!(
            query_json_rows(&database, sold).await,
            [minute(2, 0, 2), minute(1, 0, 3), minute(2, 1, 4)]
        );
        let totals = "SELECT joined, admitted, booked, capacity, sold
                      FROM analytics.funnel_v1 JOIN analytics.showings_v2 USING (opening)";
        assert_eq!(
            query_json_rows(&database, totals).await,
            [json!({"joined": 6, "admitted": 6, "booked": 3, "capacity": 5, "sold": 4})]
        );
        for lag in [0, 2] {
            let end_offsets =
                EndOffsets { offsets: vec![small_sale().log.len() as u64 + lag], at: Timestamp::now() };
            PostgresSeatEvents::new(database.pool.clone()).keep_ends(&end_offsets).await.unwrap();
        }
        let opening =
            "SELECT title, rehearsal, behind, rules ->> 'capacity' AS capacity FROM analytics.openings_v1";
        assert_eq!(
            query_json_rows(&database, opening).await,
            [json!({"title": "Northern Lights", "rehearsal": false, "behind": 2, "capacity": "2"})]
        );
        database.remove().await;
    }
}

/// Builds the data from which an export is written, for a log with one opening.
pub(crate) fn export_source(log: &[StoredRecord]) -> TableSource {
    let (mut judge, mut recorded) = (LogValidator::new(None, Vec::new()), TableSource::default());
    for stored in log {
        if let RecordClass::Counted(counted) = judge.validate(0, stored).unwrap() {
            recorded.apply(&counted);
        }
    }
    recorded
}

/// Converts an exported cell to the form that views return: JSON text is parsed, and times are normalised.
fn cell_to_json(cell: Cell) -> Value {
    match cell {
        Cell::None => Value::Null,
        Cell::Yes(yes) => yes.into(),
        Cell::Whole(number) => json!(number as f64),
        Cell::Decimal(number) => number.into(),
        Cell::Text(text) if text.starts_with('{') => serde_json::from_str(&text).unwrap(),
        Cell::Text(text) => text.into(),
        Cell::Time(at) => json!({"at": at}),
        Cell::List(all) => all.into(),
    }
}

fn normalise_view_row(row: Value) -> Vec<(String, Value)> {
    let Value::Object(row) = row else { panic!("{row}") };
    let value = |value: Value| match value {
        Value::Number(number) => json!(number.as_f64()),
        Value::String(text) => {
            Timestamp::parse_rfc3339(&text).map_or(Value::String(text), |at| json!({"at": at}))
        }
        other => other,
    };
    row.into_iter()
        .filter(|(name, _)| name != "behind")
        .map(|(name, original)| (name, value(original)))
        .collect()
}

#[tokio::test]
async fn every_view_is_exported_with_the_same_columns() {
    let (database, source) = (PostgresDatabase::new().await, TableSource::default());
    let columns = "SELECT attname::text FROM pg_attribute
                   WHERE attrelid = ('analytics.' || $1)::regclass AND attname <> 'behind' ORDER BY attnum";
    let mut views = BTreeMap::new();
    for view in view_names(&database).await {
        let columns: Vec<String> =
            sqlx::query_scalar(columns).bind(&view).fetch_all(&database.pool).await.unwrap();
        views.insert(view, columns);
    }
    let names = |table: &Table<'_>| table.columns.iter().map(|(name, _)| (*name).to_owned()).collect();
    let exported = source.tables().map(|table| (table.name.to_owned(), names(&table)));
    assert_eq!(exported.collect::<BTreeMap<_, Vec<_>>>(), views);
    database.remove().await;
}

#[tokio::test]
async fn export_matches_the_analytics_views() {
    let (database, recorded) = (database_with_sample_opening(1_000).await, export_source(&small_sale().log));
    assert_export_matches_views(&database, recorded.tables(), "").await;
    database.remove().await;
}

#[tokio::test]
async fn seat_export_matches_the_views_after_hall_changes_and_a_booking_move() {
    let (log, database) = (records(&every_event().0), PostgresDatabase::new().await);
    project_analytics(&database, &log, 100).await;
    assert_export_matches_views(&database, export_source(&log).tables(), "").await;
    database.remove().await;
}

/// Asserts that each exported table equals its analytics view, and returns the views' rows.
pub(crate) async fn assert_export_matches_views(
    database: &PostgresDatabase,
    tables: impl IntoIterator<Item = Table<'_>>,
    case: &str,
) -> Vec<Value> {
    let mut all = Vec::new();
    for table in tables {
        let names = table.columns.iter().map(|(name, _)| (*name).to_owned());
        let sorted = |mut rows: Vec<Vec<(String, Value)>>| {
            rows.iter_mut().for_each(|row| row.sort_by(|a, b| a.0.cmp(&b.0)));
            rows.sort_by_key(|row| format!("{row:?}"));
            rows
        };
        let exported =
            table.rows.map(|row| names.clone().zip(row.into_iter().map(cell_to_json)).collect()).collect();
        let viewed = query_json_rows(database, &format!("SELECT * FROM analytics.{}", table.name)).await;
        all.extend(viewed.clone());
        let (exported, viewed) =
            (sorted(exported), sorted(viewed.into_iter().map(normalise_view_row).collect()));
        for (exported, viewed) in exported.iter().zip(&viewed) {
            assert_eq!(exported, viewed, "the export of {} differs from its view: {case}", table.name);
        }
        assert_eq!(
            exported.len(),
            viewed.len(),
            "the export of {} has a wrong row count: {case}",
            table.name
        );
    }
    all
}
