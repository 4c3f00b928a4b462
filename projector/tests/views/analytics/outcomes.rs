//! The tables of visitors, bookings, refunds, check-ins and showings, as views and as exports.

use std::collections::BTreeSet;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use usher_events::event::Event;
use usher_events::ids::{Actor, CheckInId, RefundId};
use usher_log::record::StoredRecord;
use usher_opening::{Arrival, Command};
use usher_projector::analytics::{
    PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents, grant_analyst_access,
};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::{MIGRATIONS, migrate};
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::progress::EndOffsets;
use usher_projector::store::Store;
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, seats, shop, staff};
use uuid::Uuid;

use crate::analytics::analysts::drop_role;
use crate::analytics::numbers::{
    assert_export_matches_views, export_source, project_analytics, query_json_rows,
};
use crate::contents::every_event::every_event;
use crate::support::fixtures::apply_history;
use crate::support::history::{LogEntry, records, split_into_batches};
use crate::support::random_history::Choice;
use crate::support::random_history::box_office::{Exchanges, generate_box_office_history};
use crate::support::servers::PostgresDatabase;

const OUTCOME_TABLES: [&str; 5] = ["visitors_v1", "bookings_v1", "refunds_v1", "check_ins_v1", "showings_v2"];
const LAST_MIGRATION_BEFORE_OUTCOMES: i64 = 22;

/// Runs the query that follows `comment` in `docs/audit/analytics.md`, and returns the named columns of each row.
pub(crate) async fn run_documented_query(
    database: &PostgresDatabase,
    comment: &str,
    columns: &[&str],
) -> Value {
    let (_, query) = include_str!("../../../../docs/audit/analytics.md").split_once(comment).unwrap();
    let query = query.split_once(';').unwrap().0.replace("'premiere'", "'lights'");
    let row = |row: &Value| columns.iter().map(|column| row[column].clone()).collect::<Value>();
    query_json_rows(database, &query).await.iter().map(row).collect()
}

#[tokio::test]
async fn documented_queries_report_drop_offs_no_shows_and_refunds_due() {
    let mut house = ScriptedSale::new(
        json!({"capacity": 5, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
                                      "only_while_seats_last": true, "return_within_s": 600, "waitlist_enter_within_s": 600}),
    );
    house.advance_to(1);
    let [couple, single, undecided, browser, _absent] = [1, 2, 3, 4, 5].map(|who| house.join(who));
    house.advance_to(10);
    let impatient = house.join(6);
    house.submit(Actor::Visitor(impatient), Command::Leave { ticket: impatient });
    [couple, single, undecided, browser].into_iter().for_each(|ticket| house.enter(ticket));
    house.submit(Actor::Visitor(browser), Command::LeaveWindow { ticket: browser });
    // Let the absent visitor's admission expire while seats are left. After a sell-out they would keep their turn.
    house.advance_to(40);
    let holds = [house.hold(couple, "A1 A2 A3"), house.hold(single, "A4"), house.hold(undecided, "A5")];
    let booking = house.pay(holds[0], "p-1");
    let Event::BookingConfirmed(booked) = &*house.log.last().unwrap().record.event().unwrap() else {
        panic!()
    };
    house.pay(holds[1], "p-2");
    let twice = house.pay(holds[1], "p-3");
    house.advance_to(200);
    house.submit(
        shop(),
        Command::PayBack { refund: RefundId { booking: twice, seats_left: 0 }, take_over: false },
    );
    house.submit(shop(), Command::Cancel { booking, seat: seats("A3").pop(), as_visitor: false });
    house.advance_to(201);
    let patient = house.join(7);
    house.submit(Actor::Visitor(patient), Command::JoinWaitlist { ticket: patient });
    let (reference, door) = (booked.reference.clone().unwrap(), "Kim's phone".to_owned());
    let arrival = Arrival {
        reference,
        showing: Some(evening_showing()),
        door,
        seats: seats("A1"),
        entered_at: None,
        refuses_unpaid: false,
    };
    house.submit(staff(), Command::CheckIn { check_in: CheckInId(Uuid::max()), arrival });
    // A checked-in guest stays checked in after being moved to another seat.
    house.submit(staff(), Command::UnblockSeats { showing: evening_showing(), seats: seats("A6") });
    house.submit(
        staff(),
        Command::Move {
            booking,
            seats: seats("A6 A2"),
            block: Some("broken".to_owned()),
            block_seats: Vec::new(),
        },
    );

    let database = PostgresDatabase::new().await;
    project_analytics(&database, &house.log, 5).await;
    assert_eq!(
        run_documented_query(&database, "-- Who gave up where?", &["stage", "status", "visitors"]).await,
        json!([
            ["admitted", "missed", 1],
            ["entered", "left", 1],
            ["held", "timed_out", 1],
            ["joined", "left", 1]
        ])
    );
    assert_eq!(
        run_documented_query(&database, "-- Who did not turn up?", &["ticket", "seats", "no_shows"]).await,
        json!([[couple, ["A2", "A6"], 1], [single, ["A4"], 1]])
    );
    assert_eq!(
        run_documented_query(
            &database,
            "-- What is still owed?",
            &["reason", "currency", "refunds", "amount"]
        )
        .await,
        json!([["cancelled", "KRW", 1, 11_000]])
    );
    let showing =
        "SELECT total_seats, blocked, withheld, free, sold, checked_in, no_shows FROM analytics.showings_v2";
    assert_eq!(
        query_json_rows(&database, showing).await,
        [
            json!({"total_seats": 6, "blocked": 1, "withheld": 2, "free": 0, "sold": 3, "checked_in": 1, "no_shows": 2})
        ]
    );
    assert_export_matches_views(&database, export_source(&house.log).tables(), "").await;
    database.remove().await;
}

pub(crate) fn random_log(seed: u64) -> Vec<StoredRecord> {
    records(&random_sale(seed, Exchanges::Some))
}

/// Returns the history of a random sale, which is longer for a higher seed.
pub(crate) fn random_sale(seed: u64, exchanges: Exchanges) -> Vec<LogEntry> {
    let mut random = StdRng::seed_from_u64(seed);
    let choices: Vec<Choice> = (0..100 + seed * 30).map(|_| random.random()).collect();
    let mut facts = generate_box_office_history(&choices, exchanges);
    // An export's `as_of` is that of the opening's last event.
    facts.truncate(facts.iter().rposition(|fact| matches!(fact, LogEntry::Event(..))).unwrap() + 1);
    facts
}

/// Replaces the contents of the views with those of `log`.
pub(crate) async fn replace_analytics(database: &PostgresDatabase, log: &[StoredRecord], size: usize) {
    sqlx::query("DELETE FROM places").execute(&database.pool).await.unwrap();

    // Unlike the others, the booking projection does not clear its tables before a replay.
    let booking_tables =
        "SELECT string_agg(relname, ', ') FROM pg_stat_user_tables JOIN pg_attribute ON attrelid = relid
                          WHERE schemaname = 'public' AND attname = 'opening'";
    let booking_tables: String = sqlx::query_scalar(booking_tables).fetch_one(&database.pool).await.unwrap();
    sqlx::query(AssertSqlSafe(format!("TRUNCATE {booking_tables}"))).execute(&database.pool).await.unwrap();

    project_analytics(database, log, size).await;
}

/// Asserts that the booked seats have the same totals as the views of bookings, refunds and showings.
async fn assert_booked_seats_add_up(database: &PostgresDatabase, seed: u64) {
    let of_seats = "
        SELECT count(*) FILTER (WHERE cancelled_at IS NULL AND sold_by <> 'staff') AS sold,
               coalesce(sum(paid - refunded) FILTER (WHERE sold_by <> 'staff'), 0) AS revenue,
               coalesce(sum(refunded), 0) AS refunded, count(checked_in_at) AS checked_in
        FROM analytics.booked_seats_v3";
    let of_others = "
        SELECT sum(sold) AS sold,
               (SELECT coalesce(sum(amount), 0) FROM analytics.bookings_v1 WHERE ticket IS NOT NULL) AS revenue,
               (SELECT coalesce(sum(amount), 0) FROM analytics.refunds_v1 WHERE booking IS NOT NULL) AS refunded,
               sum(checked_in) AS checked_in
        FROM analytics.showings_v2";
    assert_eq!(
        query_json_rows(database, of_seats).await,
        query_json_rows(database, of_others).await,
        "booked_seats_v3 must agree with the other views (seed {seed})"
    );
}

#[tokio::test]
async fn exports_match_views_and_contain_no_personal_data_for_random_histories() {
    let (database, mut seen) = (PostgresDatabase::new().await, BTreeSet::new());
    for seed in 0..12 {
        let log = random_log(seed);
        replace_analytics(&database, &log, StdRng::seed_from_u64(seed).random_range(10..300)).await;
        assert_booked_seats_add_up(&database, seed).await;
        let recorded = export_source(&log);
        for row in assert_export_matches_views(&database, recorded.tables(), &format!("seed {seed}")).await {
            assert!(!["Kim", "pay-", "script"].iter().any(|text| row.to_string().contains(text)), "{row}");
            seen.extend(
                ["stage", "status", "reason", "side"]
                    .iter()
                    .filter_map(|name| row[name].as_str())
                    .map(String::from),
            );
            let is_set = |name: &&str| !row[name].is_null() && row[name] != 0;
            seen.extend(REQUIRED_COLUMNS.into_iter().filter(is_set).map(String::from));
        }
    }
    let missing: Vec<_> =
        REQUIRED_VALUES.iter().chain(&REQUIRED_COLUMNS).filter(|it| !seen.contains(**it)).collect();
    assert!(missing.is_empty(), "the random histories never produced {missing:?}");
    database.remove().await;
}

/// Columns that must be non-zero in at least one random history, so that the comparison of exports with views
/// covers them.
const REQUIRED_COLUMNS: [&str; 15] = [
    "credit",
    "difference",
    "paid_online",
    "collected_day",
    "capacity",
    "refunded",
    "refund_paid_at",
    "expected_s",
    "amount",
    "paid_at",
    "undone_at",
    "no_shows",
    "withheld",
    "held",
    "house_booked",
];
const REQUIRED_VALUES: [&str; 16] = [
    "old",
    "new",
    "paying",
    "waiting",
    "away",
    "missed",
    "inside",
    "finished",
    "left",
    "timed_out",
    "removed",
    "cancelled",
    "showing-cancelled",
    "already-booked",
    "other-seats",
    "too-late",
];

#[tokio::test]
async fn outcome_views_cover_openings_projected_before_the_upgrade() {
    let (database, log) = (PostgresDatabase::empty().await, records(&every_event().0));
    let (pool, role) = (&database.pool, format!("test_{}", Uuid::new_v4().simple()));
    MIGRATIONS.run_to(LAST_MIGRATION_BEFORE_OUTCOMES, &**pool).await.unwrap();
    super::upgrades::add_venue_payment_tables(&database).await;
    super::upgrades::add_hall_tables(&database).await;
    super::upgrades::apply_early(&database, super::upgrades::FIRST_LOG_ENDS_MIGRATION).await;
    grant_analyst_access(pool, &role).await.unwrap();
    let seat_events = PostgresSeatEvents::new(pool.clone());
    for batch in split_into_batches(&log, &[20]) {
        PostgresAnalytics::new(pool.clone()).apply(&batch).await.unwrap();
        seat_events.apply(&batch).await.unwrap();
    }
    seat_events
        .keep_ends(&EndOffsets { offsets: vec![log.len() as u64], at: Default::default() })
        .await
        .unwrap();

    migrate(pool).await.unwrap();
    let behind =
        async || query_json_rows(&database, "SELECT behind FROM analytics.showings_v2 LIMIT 1").await;
    assert_eq!(behind().await, [json!({"behind": log.len()})]);
    for batch in split_into_batches(&log, &[3]) {
        PostgresOutcomes::new(pool.clone()).apply(&batch).await.unwrap();
    }
    assert_eq!(behind().await, [json!({"behind": 0})]);

    // These two supply the name of the renamed hall.
    apply_history(&PostgresBookings::new(pool.clone()), &every_event().0, 100).await;
    apply_history(&PostgresDirectory::new(pool.clone()), &every_event().0, 100).await;
    let recorded = export_source(&log);
    assert_export_matches_views(
        &database,
        recorded.tables().filter(|table| OUTCOME_TABLES.contains(&table.name)),
        "",
    )
    .await;

    let analyst = database.connect_as_role(&role).await;
    for view in OUTCOME_TABLES.iter().chain(&["freshness_v1"]) {
        let query = AssertSqlSafe(format!("SELECT to_jsonb(v) FROM analytics.{view} v"));
        assert!(!sqlx::query(query).fetch_all(&analyst).await.unwrap().is_empty(), "{view}");
    }
    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}
