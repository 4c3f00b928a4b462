//! The till in every output: the views that the API reads, SQL, the export and the audit report.

pub(crate) mod cinema;

use std::collections::BTreeMap;

use serde_json::{Value, json};
use usher_audit::formatting::{Language, TimeFormatter};
use usher_audit::report::{Report, ReportOptions};
use usher_audit::validation::LogValidator;
use usher_events::calendar::BusinessDay;
use usher_events::ids::OpeningId;
use usher_events::till::Till;
use usher_events::venues::venue_key;
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::payments::refund_payment_place;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::booking::{BookingFilter, BookingReader, RefundFilter, RefundView};
use usher_projector::checkpoints::migrate;
use usher_projector::page::Paging;
use usher_projector::store::Store;
use usher_projector::till::{PostgresTill, TillReader, TillSource};
use usher_projector::validation::validate_records;
use usher_testing::seed_count;
use usher_testing::simulated_sale::{opening, staff};

use self::cinema::{Cinema, METHODS, Seller};
use crate::analytics::booked_seats::database_with;
use crate::analytics::numbers::{
    assert_export_matches_views, export_source, project_analytics, query_json_rows,
};
use crate::analytics::outcomes::{random_log, replace_analytics};
use crate::analytics::upgrades::database_migrated_to;
use crate::support::servers::PostgresDatabase;

const LAST_MIGRATION_OF_0_5_0: i64 = 36;
const STEPS: usize = 150;

pub(crate) async fn catch_up(store: &dyn Store, log: &[StoredRecord]) {
    let checkpoint = store.checkpoint(0).await.unwrap();
    let new = &log[usize::try_from(checkpoint.position).unwrap()..];
    if !new.is_empty() {
        store.apply(&validate_records(0, checkpoint, new).batch).await.unwrap();
    }
}

pub(crate) async fn till_in_view(view: &dyn TillReader, opening: OpeningId) -> Value {
    let found = view.till(&opening, 0).await.unwrap().value;
    for line in &found {
        let day = line.day..=line.day;
        let source = TillSource::of(&opening, line);
        let at_venue = view.till_sources(&day, Some(&venue_key(line.venue.as_deref()))).await.unwrap();
        assert!(at_venue.contains(&source), "{source:?} must be among {at_venue:?}");

        let lines = view.till_lines(&day, &[source.venue].into()).await.unwrap();
        let same_day_and_venue = found.iter().filter(|it| it.day == line.day && it.venue == line.venue);
        assert_eq!(
            Till::from_iter(lines.into_iter().map(|(_, it)| it)),
            same_day_and_venue.cloned().collect()
        );
    }
    if let Some(last_day) = found.iter().map(|line| line.day).max() {
        let later = last_day.tomorrow().unwrap()..=BusinessDay::MAX;
        assert_eq!(view.till_sources(&later, None).await.unwrap(), [].into());
    }
    let all_days = BusinessDay::MIN..=BusinessDay::MAX;
    assert_eq!(view.till_sources(&all_days, Some("nowhere")).await.unwrap(), [].into());

    json!(Till::from_iter(found))
}

async fn till_in_sql(database: &PostgresDatabase) -> Value {
    let query = "SELECT * FROM analytics.till_v2 ORDER BY business_day, venue NULLS FIRST, payment_place";
    let to_line = |row: Value| {
        let amounts = |prefix: &str| {
            let money = |name| json!({"amount": row[format!("{prefix}{name}")], "currency": row["currency"]});
            json!({"taken": money("taken"), "paid_out": money("paid_out")})
        };

        let mut line = amounts("");
        for (field, column) in
            [("day", "business_day"), ("venue", "venue"), ("payment_place", "payment_place")]
        {
            line[field] = row[column].clone();
        }
        for method in METHODS.into_iter().filter(|method| !row[format!("{method}_taken")].is_null()) {
            line["by_method"][method] = amounts(&format!("{method}_"));
        }
        line
    };

    query_json_rows(database, query).await.into_iter().map(to_line).collect()
}

fn till_in_audit_report(log: &[StoredRecord]) -> Value {
    let source = export_source(log);
    let report = Report {
        history: source.history(),
        judge: &LogValidator::new(None, Vec::new()),
        clock: &TimeFormatter::default(),
        language: Language::English,
        version: "1",
    };
    json!(report.figures(ReportOptions::default()))["till"].take()
}

async fn refund_places(view: &dyn BookingReader) -> Value {
    let refunds =
        view.refunds(&opening(), 0, &RefundFilter::default(), Paging::first(STEPS)).await.unwrap().value.rows;
    let bookings: Vec<_> = refunds.iter().map(|refund| refund.refund.booking).collect();
    let by_visitors = view.confirmed_by_visitors(&opening(), 0, &bookings).await.unwrap();
    let places = refunds
        .iter()
        .map(|it| (it.refund.to_string(), refund_payment_place(it, |id| by_visitors.contains(id))));
    json!(places.collect::<BTreeMap<_, _>>())
}

/// Returns the method of each booking and of each paid refund that has one.
async fn methods(view: &dyn BookingReader) -> Value {
    let bookings = view.bookings(&opening(), 0, &BookingFilter::default(), Paging::first(STEPS)).await;
    let refunds = view.refunds(&opening(), 0, &RefundFilter::default(), Paging::first(STEPS)).await;

    let mut methods = BTreeMap::new();
    let mut credited = Vec::new();
    for booking in bookings.unwrap().value.rows {
        credited.extend(booking.exchanged_from.and_then(|old| old.credit).map(|_| booking.booking));
        methods.extend(booking.method.map(|method| (booking.booking.to_string(), method)));
    }
    for RefundView { refund, payment_method, repayment, .. } in refunds.unwrap().value.rows {
        methods.extend(repayment.and_then(|it| it.method).map(|method| (refund.to_string(), method)));
        // The booking of a cancellation has given its method already, and a payment that booked nothing has none.
        let payment = refund.booking.to_string();
        if credited.contains(&refund.booking) {
            assert_eq!(
                payment_method, None,
                "{refund} repays a credit, whose method the booking does not have"
            );
        } else {
            assert!(methods.get(&payment).is_none_or(|method| payment_method == Some(*method)), "{refund}");
        }
        methods.extend(payment_method.map(|method| (payment, method)));
    }
    json!(methods)
}

#[tokio::test]
async fn on_random_histories_every_output_equals_the_drawer_and_a_day_that_is_over_never_changes() {
    for seed in 0..seed_count(3, 40) {
        let database = PostgresDatabase::new().await;
        let memory = MemoryBookings::new(1);
        let postgres = PostgresBookings::new(database.pool.clone());
        let postgres_till = PostgresTill::new(database.pool.clone());
        let mut cinema = Cinema::new(seed);
        let mut earlier_tills = Vec::new();
        for step in 0..STEPS {
            cinema.take_random_step();
            catch_up(&memory, &cinema.sale.log).await;
            catch_up(&postgres_till, &cinema.sale.log).await;
            let till = till_in_view(&memory, opening()).await;
            assert_eq!(till, cinema.drawer(), "memory, seed {seed}, step {step}");
            assert_eq!(
                till_in_view(&postgres_till, opening()).await,
                till,
                "Postgres, seed {seed}, step {step}"
            );
            earlier_tills.push((cinema.sale.now, till));
        }
        let drawer = cinema.drawer();
        let has_cash_refund =
            |line: &Value| line["payment_place"] == "venue" && line["paid_out"]["amount"] != 0;
        assert!(drawer.as_array().unwrap().iter().any(has_cash_refund), "seed {seed} must refund cash");
        for (then, till) in &earlier_tills {
            assert_eq!(
                Cinema::closed_lines(till, *then),
                Cinema::closed_lines(&drawer, *then),
                "seed {seed}"
            );
        }

        let log = &cinema.sale.log;
        assert_eq!(till_in_audit_report(log), drawer, "audit report, seed {seed}");
        replace_analytics(&database, log, 25).await;
        assert_eq!(till_in_sql(&database).await, drawer, "SQL after a replay, seed {seed}");
        let source = export_source(log);
        let tables = source.tables().filter(|table| {
            table.name.starts_with("till_") || ["refunds_v2", "exchanges_v1"].contains(&table.name)
        });
        assert_export_matches_views(&database, tables, &format!("seed {seed}")).await;

        catch_up(&postgres, log).await;
        let in_sql = "SELECT jsonb_object_agg(refund, payment_place) AS places FROM analytics.refunds_v2";
        let in_sql = query_json_rows(&database, in_sql).await[0]["places"].take();
        for places in [in_sql, refund_places(&memory).await, refund_places(&postgres).await] {
            assert_eq!(places, json!(cinema.refund_places), "seed {seed}");
        }
        for methods in [methods(&memory).await, methods(&postgres).await] {
            assert_eq!(methods, json!(cinema.methods), "seed {seed}");
        }
        database.remove().await;
    }
}

/// Checks every output's till against the drawer, and the export against SQL. Returns the database.
async fn assert_outputs_match_drawer(cinema: &Cinema) -> PostgresDatabase {
    let (log, drawer) = (&cinema.sale.log, cinema.drawer());
    let memory = MemoryBookings::new(1);
    catch_up(&memory, log).await;
    let database = database_with(&cinema.sale).await;

    assert_eq!(till_in_view(&memory, opening()).await, drawer, "memory");
    assert_eq!(till_in_sql(&database).await, drawer, "SQL");
    assert_eq!(till_in_audit_report(log), drawer, "audit report");
    database
}

#[tokio::test]
async fn cash_that_a_door_took_offline_counts_on_the_day_when_it_was_taken() {
    let mut cinema = Cinema::new(0);
    cinema.collect_offline();

    let database = assert_outputs_match_drawer(&cinema).await;
    let collected = query_json_rows(&database, "SELECT collected_day FROM analytics.booked_seats_v3").await;
    assert_eq!(collected[0]["collected_day"], cinema.drawer()[0]["day"]);
    database.remove().await;
}

#[tokio::test]
async fn a_failed_refund_returns_to_the_till_and_is_due_until_staff_repay_it() {
    let mut cinema = Cinema::new(0);
    let refund = cinema.cancel_with_failing_refund();

    for is_repaid in [false, true] {
        if is_repaid {
            cinema.pay_out();
        }
        let database = assert_outputs_match_drawer(&cinema).await;
        let query = format!(
            "SELECT paid_at IS NOT NULL AS is_paid FROM analytics.refunds_v2 WHERE refund = '{refund}'"
        );
        assert_eq!(query_json_rows(&database, &query).await, [json!({"is_paid": is_repaid})]);

        let (memory, postgres) = (MemoryBookings::new(1), PostgresBookings::new(database.pool.clone()));
        catch_up(&memory, &cinema.sale.log).await;
        catch_up(&postgres, &cinema.sale.log).await;
        for view in [&memory as &dyn BookingReader, &postgres] {
            let filter = RefundFilter { refund: Some(refund), ..RefundFilter::default() };
            let found = view.refunds(&opening(), 0, &filter, Paging::first(1)).await.unwrap().value.rows;
            assert_eq!(found[0].repayment.map(|it| it.is_taken_over), is_repaid.then_some(true));
        }
        database.remove().await;
    }
}

/// `outcomes.rs` compares the export of the same histories with SQL.
#[tokio::test]
async fn the_till_in_memory_equals_the_audit_reports_despite_late_payments_and_changes_of_hall() {
    for seed in 0..12 {
        let log = random_log(seed);
        let memory = MemoryBookings::new(1);
        catch_up(&memory, &log).await;
        let opening = log.iter().find_map(|stored| stored.record.key.clone()).unwrap();
        assert_eq!(till_in_view(&memory, opening).await, till_in_audit_report(&log), "seed {seed}");
    }
}

#[tokio::test]
async fn after_an_upgrade_the_till_has_the_days_before_it() {
    let mut cinema = Cinema::new(0);
    (0..STEPS).for_each(|_| cinema.take_random_step());
    let database = database_migrated_to(LAST_MIGRATION_OF_0_5_0).await;
    project_analytics(&database, &cinema.sale.log, 1_000).await;

    migrate(&database.pool).await.unwrap();
    let position = query_json_rows(&database, "SELECT DISTINCT as_of FROM analytics.refunds_v2").await;
    assert_eq!(position, [json!({"as_of": "0.0"})], "the new views must show that they are not filled yet");
    catch_up(&PostgresTill::new(database.pool.clone()), &cinema.sale.log).await;
    assert_eq!(till_in_sql(&database).await, cinema.drawer());
    database.remove().await;
}

#[tokio::test]
async fn money_that_an_older_projector_added_counts_as_not_stated() {
    let mut cinema = Cinema::new(0);
    cinema.sell(Seller::Staff, 1);
    let database = PostgresDatabase::new().await;
    catch_up(&PostgresTill::new(database.pool.clone()), &cinema.sale.log).await;

    sqlx::query("UPDATE analytics.till SET taken = taken + 500").execute(&database.pool).await.unwrap();

    let mut expected = cinema.drawer();
    for amount in ["/0/taken/amount", "/0/by_method/not_stated/taken/amount"] {
        let amount = expected.pointer_mut(amount).unwrap();
        *amount = json!(amount.as_u64().unwrap() + 500);
    }
    assert_eq!(till_in_view(&PostgresTill::new(database.pool.clone()), opening()).await, expected);
    database.remove().await;
}

#[tokio::test]
async fn titles_that_differ_in_case_and_spacing_are_one_film_in_sql_and_the_export() {
    let mut cinema = Cinema::new(0);
    cinema.sell(Seller::Staff, 1);
    let late =
        json!({"showing": "a-late-one", "title": "ÉTÉ4", "starts_at": cinema.sale.now, "plan": "hall-1"});
    cinema.sale.submit(
        staff(),
        Command::AddShowing { showing: serde_json::from_value(late).unwrap(), start_offset_s: 0 },
    );
    cinema.showing = "a-late-one".parse().unwrap();
    cinema.sell(Seller::Staff, 1);
    cinema.change_showing(ShowingPatch { title: Some("Été  4".into()), ..ShowingPatch::default() });

    let database = database_with(&cinema.sale).await;
    let films =
        "SELECT film, film_key, count(DISTINCT title) AS titles FROM analytics.booked_seats_v3 GROUP BY 1, 2";
    assert_eq!(
        query_json_rows(&database, films).await,
        [json!({"film": "Été 4", "film_key": "été4", "titles": 2})]
    );
    database.remove().await;
}

#[tokio::test]
async fn a_ticket_gets_its_films_code_and_distributor_from_another_showing_until_that_is_ambiguous() {
    let mut cinema = Cinema::new(0);
    cinema.sell(Seller::Staff, 1);
    let mut films_after_adding = async |id: &str, hour: u32, code: &str| {
        let starts_at = cinema.sale.now.plus_s(hour * 3_600);
        let showing = json!({"showing": id, "title": "EVENING", "starts_at": starts_at, "plan": "hall-1",
                             "film_code": code, "age_rating": "15+", "distributor": "Lumen"});
        let showing = serde_json::from_value(showing).unwrap();
        cinema.sale.submit(staff(), Command::AddShowing { showing, start_offset_s: 0 });

        let database = database_with(&cinema.sale).await;
        let query =
            "SELECT film_code, distributor, (SELECT count(age_rating) FROM analytics.showings_v2) AS rated
                     FROM analytics.booked_seats_v3";
        let rows = query_json_rows(&database, query).await;
        database.remove().await;
        rows
    };

    assert_eq!(
        films_after_adding("late", 0, "7").await,
        [json!({"film_code": "7", "distributor": "Lumen", "rated": 1})]
    );
    assert_eq!(
        films_after_adding("remake", 1, "8").await,
        [json!({"film_code": null, "distributor": null, "rated": 2})]
    );
}
