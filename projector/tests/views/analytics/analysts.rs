//! The analytics views' contents, and the analyst role's permissions.

use std::collections::BTreeMap;

use proptest::prelude::*;
use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use sqlx::postgres::PgPool;
use usher_events::event::*;
use usher_events::ids::{Hash, PlanName, Ticket};
use usher_projector::analytics::{
    AnalystError, AnalystWriteAccess, PostgresAnalytics, analysts_without_temp_file_limit,
    grant_analyst_access,
};
use usher_projector::checkpoints;
use usher_projector::store::Store;
use usher_testing::seed_count;
use uuid::Uuid;

use crate::contents::store_equivalence::choices;
use crate::support::fixtures::*;
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::random_history::{generate_history, hall, showing, visitor};
use crate::support::servers::PostgresDatabase;

const ANALYTICS_VIEWS: [&str; 5] =
    ["funnel_v1", "holds_v1", "conflicts_v1", "refusals_v1", "sell_through_v1"];

/// Returns a view's rows as JSON, sorted by their text.
pub(crate) async fn view_rows(pool: &PgPool, view: &str) -> Vec<Value> {
    let query = format!("SELECT to_jsonb(v) FROM analytics.{view} v ORDER BY to_jsonb(v)::text");
    sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(pool).await.unwrap()
}

async fn all_view_rows(pool: &PgPool) -> BTreeMap<&'static str, Vec<Value>> {
    let mut all = BTreeMap::new();
    for view in ANALYTICS_VIEWS {
        all.insert(view, view_rows(pool, view).await);
    }
    all
}

pub(crate) fn unique_role_name() -> String {
    format!("test_{}", Uuid::new_v4().simple())
}

pub(crate) async fn execute_all(pool: &PgPool, statements: &[String]) {
    for statement in statements {
        sqlx::query(AssertSqlSafe(statement.clone())).execute(pool).await.unwrap();
    }
}

pub(crate) async fn drop_role(database: &PostgresDatabase, role: &str) {
    execute_all(&database.pool, &[format!("DROP OWNED BY {role}"), format!("DROP ROLE {role}")]).await;
}

/// Selects the named columns from each row.
fn select_columns(rows: &[Value], names: &[&str]) -> Vec<Vec<Value>> {
    rows.iter().map(|row| names.iter().map(|name| row[*name].clone()).collect()).collect()
}

/// Returns the rows of all views after applying `events` in batches of `size` records.
async fn view_rows_after_events(
    events: impl IntoIterator<Item = Event>,
    size: usize,
) -> BTreeMap<&'static str, Vec<Value>> {
    let database = PostgresDatabase::new().await;
    apply_history(&PostgresAnalytics::new(database.pool.clone()), &to_history(events), size).await;
    let views = all_view_rows(&database.pool).await;
    database.remove().await;
    views
}

#[tokio::test]
async fn funnel_counts_each_visitor_once_per_stage_reached() {
    let moved = TicketMoved {
        at: at(75),
        from: BEN,
        to: visitor(7),
        number: Some(2),
        state: TicketState::Admitted,
        subject: Hash::default(),
    };
    let events = open_queue_with([
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        joined(CAT, Some(3)),
        visitor_admitted(ANN, 1, 70),
        visitor_admitted(BEN, 2, 71),
        // A visitor who is admitted twice counts once.
        visitor_admitted(BEN, 2, 73),
        moved.into(),
        // A visitor admitted under both the old and the new ticket also counts once.
        visitor_admitted(visitor(7), 2, 77),
        entered(ANN),
        entered(visitor(7)),
        held(ANN, hold_id(1), &["A1"]),
        held(ANN, hold_id(2), &["A2"]),
        booking_confirmed(ANN, hold_id(1), &["A1"], true),
    ]);
    for size in [1, 100] {
        let views = view_rows_after_events(events.clone(), size).await;
        let steps = ["opening", "joined", "admitted", "entered", "held", "booked"];
        let expected = [[json!("premiere"), json!(3), json!(2), json!(2), json!(1), json!(1)].to_vec()];
        assert_eq!(select_columns(&views["funnel_v1"], &steps), expected, "with batches of {size}");
        let records = 1 + events.len();
        assert_eq!(views["funnel_v1"][0]["as_of"], format!("{PARTITION}.{records}"));
        assert_eq!(
            views["funnel_v1"][0]["as_of_at"], "2027-01-15T08:01:40+00:00",
            "as_of_at must be the booking's time"
        );
    }
}

#[tokio::test]
async fn holds_view_reports_each_holds_outcome_and_duration() {
    let release =
        |hold, names: &[&str]| ReleasedHold { hold: hold_id(hold), showing: evening(), seats: seats(names) };
    let swapped = hold_swapped(&["A2", "A3", "A4"]);
    let extended = hold_extended(at(150));
    let expired = |hold, name: &str| ExpiredHold { ticket: ANN, released: release(hold, &[name]) };
    let late = BookingConfirmed {
        at: at(111),
        booking: booking_id(9),
        hold: hold_id(4),
        ticket: ANN,
        showing: evening(),
        seats: seats(&["B3"]),
        payment_reference: parse_payment_reference("pay-9"),
        late: true,
        visit_ended: false,
        reference: None,
        fares: Default::default(),
        exchanged_from: None,
    };
    let ended = EndedVisit { ticket: ANN, state: TicketState::Done, released: vec![release(5, &["B4"])] };
    let events = events_until_ann_holds().into_iter().chain([
        swapped,
        extended,
        held(ANN, hold_id(2), &["B1"]),
        held(ANN, hold_id(3), &["B2"]),
        held(ANN, hold_id(4), &["B3"]),
        held(ANN, hold_id(5), &["B4"]),
        held(ANN, hold_id(6), &["B5"]),
        HoldReleased { at: at(93), ticket: ANN, released: release(2, &["B1"]) }.into(),
        booking_confirmed(ANN, hold_id(1), &["A2", "A3", "A4"], false),
        HoldsExpired { at: at(105), holds: vec![expired(3, "B2"), expired(4, "B3")] }.into(),
        late.into(),
        VisitsEnded { at: at(112), visits: vec![ended] }.into(),
    ]);
    let events: Vec<Event> = events.collect();
    for size in [1, 100] {
        let views = view_rows_after_events(events.clone(), size).await;
        let columns = select_columns(
            &views["holds_v1"],
            &["hold", "outcome", "duration_s", "seats", "swaps", "extensions"],
        );
        let row = |hold: u128, outcome: &str, duration: Value, seats: u32, changes: u32| {
            let changes = json!(changes);
            vec![
                json!(Uuid::from_u128(hold)),
                json!(outcome),
                duration,
                json!(seats),
                changes.clone(),
                changes,
            ]
        };
        let seconds =
            |seconds: u32| serde_json::from_str::<Value>(&format!("{seconds}.0000000000000000")).unwrap();
        let expected = [
            row(1, "booked", seconds(10), 3, 1),
            row(2, "released", seconds(3), 1, 0),
            row(3, "expired", seconds(15), 1, 0),
            row(4, "booked_late", seconds(21), 1, 0),
            row(5, "released", seconds(22), 1, 0),
            row(6, "live", Value::Null, 1, 0),
        ];
        assert_eq!(columns, expected, "with batches of {size}");
    }
}

#[tokio::test]
async fn sell_through_reports_sales_and_sellable_seats_per_minute() {
    let cancelled = BookingCancelled {
        at: at(175),
        booking: booking_id(1),
        ticket: ANN,
        payment_reference: parse_payment_reference("pay-1"),
        showing: evening(),
        freed: seats(&["A1"]),
        remaining: seats(&["A2"]),
        fares: Default::default(),
        unpaid: false,
        blocked: None,
        exchanged_for: None,
    };
    let block = SeatsBlocked {
        at: at(176),
        showing: evening(),
        seats: seats(&["C1", "C2"]),
        reason: "x".to_owned(),
        until: None,
        kept: Vec::new(),
    };
    let unblock = SeatsUnblocked { at: at(300), showing: evening(), seats: seats(&["C1"]), by_hand: true };
    let events = events_until_ann_holds().into_iter().chain([
        booking_confirmed(ANN, hold_id(1), &["A1", "A2"], true),
        cancelled.into(),
        block.into(),
        unblock.into(),
    ]);
    let views = view_rows_after_events(events, 3).await;
    let evening: Vec<Value> =
        views["sell_through_v1"].iter().filter(|row| row["showing"] == "evening").cloned().collect();
    let hall = hall();
    let (seats, blocked) = (hall.seating.seats().count(), hall.details.blocked.len());
    let for_sale = seats - blocked;
    let found = select_columns(&evening, &["minute", "booked", "cancelled", "sold", "for_sale"]);
    let row = |minute: &str, [booked, cancelled, sold]: [u32; 3], for_sale: usize| {
        vec![
            json!(format!("2027-01-15T{minute}:00+00:00")),
            json!(booked),
            json!(cancelled),
            json!(sold),
            json!(for_sale),
        ]
    };
    let expected = [
        row("08:00", [0, 0, 0], for_sale),
        row("08:01", [2, 0, 2], for_sale),
        row("08:02", [0, 1, 1], for_sale - 2),
        row("08:05", [0, 0, 1], for_sale - 1),
    ];
    let mut found = found;
    found.sort_by_key(|row| row[0].as_str().map(str::to_owned));
    assert_eq!(found, expected);
}

#[tokio::test]
async fn showing_added_with_a_new_plan_appears_in_sell_through() {
    let plan = PlanAdded { at: at(1), name: PlanName::new("annex").unwrap(), plan: hall() };
    let added = ShowingAdded { at: at(2), showing: showing("extra", "annex") };
    for size in [1, 100] {
        let views =
            view_rows_after_events([opening_scheduled(), plan.clone().into(), added.clone().into()], size)
                .await;
        let showings = select_columns(&views["sell_through_v1"], &["showing", "sold"]);
        assert!(showings.contains(&vec![json!("extra"), json!(0)]), "{showings:?}");
    }
}

#[tokio::test]
async fn refusals_are_reported_by_reason_and_conflicts_by_seat() {
    let refused = |count| SeatRefusals { showing: evening(), seat: seats(&["A1"])[0].clone(), count };
    let counted = |since, until, count| RefusalsCounted {
        at: at(until),
        since: at(since),
        by_reason: BTreeMap::from([("seats-taken".to_owned(), count)]),
        by_seat: vec![refused(count)],
    };
    let views = view_rows_after_events(
        [opening_scheduled(), counted(0, 60, 5).into(), counted(60, 120, 7).into()],
        1,
    )
    .await;
    let conflicts =
        select_columns(&views["conflicts_v1"], &["showing", "seat", "refusals", "since", "until"]);
    let (since, until) = ("2027-01-15T08:00:00+00:00", "2027-01-15T08:02:00+00:00");
    assert_eq!(conflicts, [[json!("evening"), json!("A1"), json!(12), json!(since), json!(until)].to_vec()]);
    let refusals = select_columns(&views["refusals_v1"], &["reason", "refusals"]);
    assert_eq!(refusals, [5, 7].map(|count| vec![json!("seats-taken"), json!(count)]));
}

#[test]
fn replaying_the_log_in_other_batch_sizes_gives_the_same_analytics() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let mut runner = proptest::test_runner::TestRunner::new(ProptestConfig::with_cases(seed_count(2, 6)));
    let case = |(choices, size): (Vec<_>, usize)| {
        runtime.block_on(async {
            let history: Vec<LogEntry> = generate_history(&choices);
            let database = PostgresDatabase::new().await;
            let analytics = PostgresAnalytics::new(database.pool.clone());
            apply_history(&analytics, &history, size).await;
            let once = all_view_rows(&database.pool).await;
            sqlx::query("DELETE FROM places").execute(&database.pool).await.unwrap();
            for batch in split_into_batches(&records(&history), &[size + 3, 1]) {
                analytics.apply(&batch).await.unwrap();
                let again = analytics.apply(&batch).await;
                assert!(again.is_err(), "a batch that was already applied must be refused");
            }
            assert_eq!(all_view_rows(&database.pool).await, once);
            database.remove().await;
        });
        Ok(())
    };
    runner.run(&(choices(250), 1_usize..40), case).unwrap();
}

#[tokio::test]
async fn house_holds_are_not_counted_as_visitors_in_the_funnel() {
    let database = PostgresDatabase::new().await;
    let events = events_until_ann_holds().into_iter().chain([held(Ticket::HOUSE, hold_id(2), &["B1"])]);
    apply_history(&PostgresAnalytics::new(database.pool.clone()), &to_history(events), 100).await;
    let views = all_view_rows(&database.pool).await;
    assert_eq!(select_columns(&views["funnel_v1"], &["joined", "held"]), [[json!(1), json!(1)]]);
    assert_eq!(views["holds_v1"].len(), 2);
    database.remove().await;
}

#[tokio::test]
async fn as_of_time_advances_to_a_trailing_writer_takeover_for_any_batch_size() {
    let mut history = to_history(events_until_ann_holds());
    history.push(LogEntry::Takeover(at(200)));
    let mut newest = Vec::new();
    for size in [1, 100] {
        let database = PostgresDatabase::new().await;
        apply_history(&PostgresAnalytics::new(database.pool.clone()), &history, size).await;
        newest.push(all_view_rows(&database.pool).await["funnel_v1"][0]["as_of_at"].clone());
        database.remove().await;
    }
    assert_eq!(newest, [json!("2027-01-15T08:03:20+00:00"), json!("2027-01-15T08:03:20+00:00")]);
}

#[tokio::test]
async fn every_view_has_column_comments_and_an_as_of_column() {
    let database = PostgresDatabase::new().await;
    let undocumented: Vec<String> = sqlx::query_scalar(
        "SELECT c.relname || '.' || a.attname FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
         WHERE c.relnamespace = 'analytics'::regnamespace AND c.relkind = 'v' AND a.attnum > 0
           AND (col_description(c.oid, a.attnum) IS NULL OR obj_description(c.oid) IS NULL)",
    )
    .fetch_all(&database.pool)
    .await
    .unwrap();
    assert_eq!(undocumented, Vec::<String>::new());
    let undated: Vec<String> = sqlx::query_scalar(
        "SELECT c.relname::text FROM pg_class c
         WHERE c.relnamespace = 'analytics'::regnamespace AND c.relkind = 'v'
           AND NOT EXISTS (SELECT FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attname = 'as_of')",
    )
    .fetch_all(&database.pool)
    .await
    .unwrap();
    assert_eq!(undated, Vec::<String>::new());
    database.remove().await;
}

#[tokio::test]
async fn analyst_role_can_only_read_the_views_and_has_time_and_disk_limits() {
    let database = PostgresDatabase::new().await;
    apply_history(&PostgresAnalytics::new(database.pool.clone()), &to_history(events_until_ann_holds()), 100)
        .await;
    let role = unique_role_name();
    for _ in 0..2 {
        assert_eq!(grant_analyst_access(&database.pool, &role).await.unwrap(), AnalystWriteAccess::Nothing);
    }
    let refused = grant_analyst_access(&database.pool, "ann; DROP").await;
    assert!(matches!(refused, Err(AnalystError::Name(_))), "{refused:?}");
    let analyst = database.connect_as_role(&role).await;
    for view in ANALYTICS_VIEWS {
        view_rows(&analyst, view).await;
    }
    assert_eq!(view_rows(&analyst, "funnel_v1").await[0]["held"], 1);

    let refusal = async |statement: &'static str| {
        let refused = sqlx::query(statement).execute(&analyst).await.unwrap_err();
        refused.as_database_error().unwrap().code().unwrap().into_owned()
    };
    let (insufficient_privilege, read_only) = ("42501", "25006");
    for statement in [
        "SELECT * FROM analytics.visitors",
        "SELECT * FROM public.bookings",
        "SELECT * FROM usher_subjects.keys",
    ] {
        assert_eq!(refusal(statement).await, insufficient_privilege, "{statement}");
    }
    assert_eq!(refusal("CREATE TABLE mine ()").await, read_only);
    assert_eq!(refusal("UPDATE analytics.openings SET title = ''").await, read_only);
    // The read-only setting only prevents accidents; privileges must stop a user who turns it off.
    let mut session = analyst.acquire().await.unwrap();
    sqlx::query("SET default_transaction_read_only = off").execute(&mut *session).await.unwrap();
    for statement in ["CREATE TEMPORARY TABLE mine ()", "SELECT lo_create(0)", "CREATE SCHEMA mine"] {
        let refused = sqlx::query(statement).execute(&mut *session).await.unwrap_err();
        assert_eq!(
            refused.as_database_error().unwrap().code().unwrap(),
            insufficient_privilege,
            "{statement}"
        );
    }
    drop(session);
    let limit: String = sqlx::query_scalar("SHOW statement_timeout").fetch_one(&analyst).await.unwrap();
    assert_eq!(limit, "30s");

    let limit: String = sqlx::query_scalar("SHOW temp_file_limit").fetch_one(&analyst).await.unwrap();
    assert_eq!(limit, "2GB");
    assert_eq!(refusal("SET temp_file_limit = -1").await, insufficient_privilege);
    assert_eq!(analysts_without_temp_file_limit(&database.pool).await.unwrap(), [""; 0]);

    analyst.close().await;
    drop_role(&database, &role).await;
    database.remove().await;
}

#[tokio::test]
async fn existing_role_not_created_by_usher_is_refused_and_unchanged() {
    let database = PostgresDatabase::new().await;
    let role = unique_role_name();
    execute_all(&database.pool, &[format!("CREATE ROLE {role} LOGIN CREATEDB CONNECTION LIMIT 3")]).await;
    let settings = async || -> (bool, i32, Option<Vec<String>>) {
        let query = "SELECT rolcreatedb, rolconnlimit, rolconfig FROM pg_roles WHERE rolname = $1";
        sqlx::query_as(query).bind(&role).fetch_one(&database.pool).await.unwrap()
    };
    let before = settings().await;
    let refused = grant_analyst_access(&database.pool, &role).await;
    assert!(matches!(&refused, Err(AnalystError::Taken(name)) if *name == role), "{refused:?}");
    assert_eq!(settings().await, before);
    execute_all(&database.pool, &[format!("DROP ROLE {role}")]).await;
    database.remove().await;
}

#[tokio::test]
async fn database_owner_without_superuser_can_migrate_and_create_the_analyst_role() {
    let database = PostgresDatabase::empty().await;
    let (owner, role) = (unique_role_name(), unique_role_name());
    let owns = format!("ALTER DATABASE {} OWNER TO {owner}", database.name);
    execute_all(&database.pool, &[format!("CREATE ROLE {owner} LOGIN CREATEROLE"), owns]).await;
    let pool = database.connect_as_role(&owner).await;
    checkpoints::migrate(&pool).await.unwrap();
    for _ in 0..2 {
        assert_eq!(
            grant_analyst_access(&pool, &role).await.unwrap(),
            AnalystWriteAccess::LargeObjects,
            "a role without superuser rights cannot revoke access to large objects"
        );
    }
    assert_eq!(analysts_without_temp_file_limit(&pool).await.unwrap(), [role.as_str()]);
    pool.close().await;
    let analyst = database.connect_as_role(&role).await;
    view_rows(&analyst, "funnel_v1").await;
    analyst.close().await;
    let drop_statements =
        [&role, &owner].map(|role| [format!("DROP OWNED BY {role}"), format!("DROP ROLE {role}")]);
    let restore_owner = format!("ALTER DATABASE {} OWNER TO CURRENT_USER", database.name);
    execute_all(&database.pool, &[vec![restore_owner], drop_statements.concat()].concat()).await;
    database.remove().await;
}
