//! Tests the manual's SQL queries for revenue and how it was paid. Each test also checks that the exported tables equal
//! the SQL views.

use serde_json::{Value, json};
use sqlx::AssertSqlSafe;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_opening::{Command, ShowingPatch};
use usher_testing::simulated_sale::{ScriptedSale, evening_showing, staff};

use crate::analytics::analysts::execute_all;
use crate::analytics::booked_seats::database_with;
use crate::analytics::numbers::query_json_rows;
use crate::analytics::outcomes::run_documented_query;
use crate::analytics::rehearsals::query_with_rehearsals;

fn time(text: &str) -> Timestamp {
    Timestamp::parse_rfc3339(text).unwrap()
}

fn reschedule(sale: &mut ScriptedSale, starts_at: &str, zone: &str) {
    let time_zone = Some(Some(zone.to_owned()));
    let patch = ShowingPatch { starts_at: Some(time(starts_at)), time_zone, ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });
}

/// Each seat costs 11,000 won. A1 is paid online, A2 at the door a day later, and A3 at the box office. A4 and A5 are
/// unpaid.
fn sale_with_every_kind_of_payment() -> ScriptedSale {
    let mut sale = ScriptedSale::new(json!({"payment": "none", "capacity": 3}));
    let visitors = [1, 2, 3].map(|visitor| sale.join(visitor));
    sale.advance_to(10);
    visitors.into_iter().for_each(|visitor| sale.enter(visitor));
    for (ticket, seat) in [(visitors[0], "A1"), (Ticket::HOUSE, "A3")] {
        let hold = sale.hold(ticket, seat);
        sale.pay(hold, seat);
    }
    let paid_at_door = sale.book_unpaid(visitors[1], "A2");
    sale.book_unpaid(visitors[2], "A4 A5");
    sale.advance_to(86_410);
    sale.pay_at_venue(paid_at_door, 11_000);
    sale
}

#[tokio::test]
async fn an_unpaid_seat_counts_as_revenue_only_until_its_showing_has_ended() {
    let mut sale = sale_with_every_kind_of_payment();
    let columns = ["paid_online", "collected", "due", "never_collected", "revenue"];
    reschedule(&mut sale, "2020-03-01T19:00:00+09:00", "Asia/Seoul");
    let ended = database_with(&sale).await;
    reschedule(&mut sale, "2099-03-01T19:00:00+09:00", "Asia/Seoul");
    let postponed = database_with(&sale).await;
    for (database, expected) in
        [(ended, [11_000, 22_000, 0, 22_000, 33_000]), (postponed, [11_000, 22_000, 22_000, 0, 55_000])]
    {
        assert_eq!(
            run_documented_query(&database, "and how was it paid?", &columns).await,
            json!([expected])
        );
        for query in ["-- What did each ticket type earn?", "-- What was each opening's revenue?"] {
            assert_eq!(
                run_documented_query(&database, query, &["revenue"]).await,
                json!([[expected[4]]]),
                "{query}"
            );
        }
        database.remove().await;
    }
}

#[tokio::test]
async fn cash_counts_on_the_day_on_which_staff_took_it() {
    let sale = sale_with_every_kind_of_payment();
    let database = database_with(&sale).await;
    let day =
        |days_ago: i64| Timestamp(sale.now.0 - (24 * days_ago + 5) * 3_600_000).to_rfc3339()[..10].to_owned();
    assert_eq!(
        run_documented_query(
            &database,
            "take and pay out on each day?",
            &["business_day", "taken", "paid_out"]
        )
        .await,
        json!([[day(1), 11_000, 0], [day(0), 11_000, 0]])
    );
    database.remove().await;
}

#[tokio::test]
async fn a_showing_has_its_hall_capacity_and_local_business_day() {
    let mut sale = sale_with_every_kind_of_payment();
    let query = "SELECT DISTINCT hall, capacity, business_day FROM analytics.showings_v2
                 JOIN analytics.booked_seats_v2 USING (opening, showing, hall, business_day)";
    let expected = |day: Value| [json!({"hall": "Hall 1", "capacity": 5, "business_day": day})];
    // `CET` is also the abbreviation of a fixed offset, at which the second showing would start at 04:00.
    for (starts_at, zone, day) in [
        ("2030-07-06T04:59:00+09:00", "Asia/Seoul", "2030-07-05"),
        ("2030-07-06T05:00:00+02:00", "CET", "2030-07-06"),
    ] {
        reschedule(&mut sale, starts_at, zone);
        let database = database_with(&sale).await;
        assert_eq!(query_json_rows(&database, query).await, expected(json!(day)));

        let unknown_zone = r#"UPDATE analytics.changes SET body = body || '{"time_zone": "Mars/Olympus"}'"#;
        execute_all(&database.pool, &[unknown_zone.to_owned()]).await;
        let showing = "SELECT hall, capacity, business_day FROM analytics.showings_v2";
        assert_eq!(query_json_rows(&database, showing).await, expected(Value::Null));
        database.remove().await;
    }
}

#[tokio::test]
async fn a_filter_on_the_business_day_follows_a_change_of_the_time_zone_data() {
    let mut sale = sale_with_every_kind_of_payment();
    reschedule(&mut sale, "2030-07-06T16:00:00Z", "Asia/Seoul");
    let database = database_with(&sale).await;
    let assert_only_on = async |expected: &str| {
        let mut session = database.pool.begin().await.unwrap();
        sqlx::raw_sql("SET LOCAL enable_seqscan = off").execute(&mut *session).await.unwrap();
        for (view, rows) in [("showings_v2", 1), ("booked_seats_v3", 5)] {
            for day in ["2030-07-05", "2030-07-06", "2030-07-07"] {
                let query = format!("SELECT count(*) FROM analytics.{view} WHERE business_day = '{day}'");
                let found: i64 =
                    sqlx::query_scalar(AssertSqlSafe(query)).fetch_one(&mut *session).await.unwrap();
                assert_eq!(found, if day == expected { rows } else { 0 }, "{view} on {day}");
            }
        }
    };
    assert_only_on("2030-07-06").await;

    // A test cannot replace Postgres's data, so this gives the stored zone the rules of another.
    for (rules, day) in [("Pacific/Kiritimati", "2030-07-07"), ("Etc/GMT+12", "2030-07-05")] {
        let change = format!(
            "CREATE OR REPLACE FUNCTION analytics.current_zone_name(time_zone text) RETURNS text
             LANGUAGE sql IMMUTABLE AS $$ SELECT '{rules}' $$"
        );
        execute_all(&database.pool, &[change]).await;
        assert_only_on(day).await;
    }
    database.remove().await;
}

#[tokio::test]
async fn a_showing_whose_sale_has_ended_keeps_only_its_held_and_booked_seats_as_capacity() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(1);
    let hold = sale.hold(Ticket::HOUSE, "A1 A2");
    sale.pay(hold, "cash");
    sale.hold(Ticket::HOUSE, "A3");
    let patch = ShowingPatch { sale_ended: Some(true), ..ShowingPatch::default() };
    sale.submit(staff(), Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false });

    let database = database_with(&sale).await;
    let query =
        "SELECT capacity, seats FROM analytics.showings_v2 JOIN analytics.venue_demand_v1 USING (opening)";
    assert_eq!(query_json_rows(&database, query).await, [json!({"capacity": 3, "seats": 3})]);
    database.remove().await;
}

#[tokio::test]
async fn only_a_generated_id_marks_a_rehearsal_without_its_title() {
    let database = database_with(&ScriptedSale::new(json!({}))).await;
    for (opening, is_rehearsal) in
        [("rehearsal-dinner", false), ("rehearsal-2027", false), ("rehearsal-1790000000", true)]
    {
        execute_all(&database.pool, &[format!("UPDATE analytics.changes SET opening = '{opening}'")]).await;
        let found = query_with_rehearsals(&database, "SELECT rehearsal FROM analytics.openings_v1").await;
        assert_eq!(found, [json!({"rehearsal": is_rehearsal})], "{opening}");
    }
    database.remove().await;
}

#[tokio::test]
async fn the_documented_query_counts_a_films_formats_as_one_film() {
    let mut sale = sale_with_every_kind_of_payment();
    reschedule(&mut sale, "2099-03-01T19:00:00+09:00", "Asia/Seoul");

    for (title, film) in [("Dune (IMAX 3D)", "Dune"), ("듄 [2D·자막]", "듄"), ("Dune (1984)", "Dune (1984)")]
    {
        let patch = ShowingPatch { title: Some(title.to_owned()), ..ShowingPatch::default() };
        sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );

        let database = database_with(&sale).await;
        let found =
            run_documented_query(&database, "over all its formats?", &["all_formats", "revenue"]).await;
        assert_eq!(found, json!([[film, 55_000]]));
        database.remove().await;
    }
}

#[tokio::test]
async fn the_documented_query_finds_the_sell_out_of_a_hall_whose_house_seats_stay_free() {
    let mut sale = ScriptedSale::new(json!({}));
    sale.advance_to(130);
    let hold = sale.hold(Ticket::HOUSE, "A1");
    sale.pay(hold, "cash");

    // One of the five seats is sold, and the query allows for four house seats.
    let database = database_with(&sale).await;
    let found =
        run_documented_query(&database, "apart from its house seats?", &["showing", "within_minutes"]).await;
    assert_eq!(found, json!([["evening", 3]]));
    database.remove().await;
}
