//! Runs the table of cases that JavaScript also runs against Rust and SQL.

use serde_json::{Value, json};
use usher_events::calendar::{business_day_at, showing_end};
use usher_events::takings::BookingPayment;
use usher_events::time::Timestamp;
use usher_opening::ShowingPatch;

use crate::analytics::outcomes::{replace_analytics, run_documented_query};
use crate::analytics::till::cinema::{Cinema, Seller};
use crate::support::servers::PostgresDatabase;

fn cases(rule: &str) -> Vec<Value> {
    let all: Value = serde_json::from_str(include_str!("../../../../tests/rules/cases.json")).unwrap();
    all[rule].as_array().unwrap().clone()
}

fn time(text: &Value) -> Option<Timestamp> {
    text.as_str().map(|text| Timestamp::parse_rfc3339(text).unwrap())
}

#[tokio::test]
async fn a_business_day_starts_at_five_on_the_venues_clock() {
    let database = PostgresDatabase::new().await;
    for case in cases("business_day") {
        let zone = case["zone"].as_str();
        assert_eq!(json!(business_day_at(time(&case["at"]).unwrap(), zone)), case["day"], "Rust: {case}");

        let query = sqlx::query_scalar("SELECT to_jsonb(analytics.business_day($1::timestamptz, $2))");
        let day: Value = query.bind(case["at"].as_str()).bind(zone).fetch_one(&database.pool).await.unwrap();
        assert_eq!(day, case["day"], "SQL: {case}");
    }
    database.remove().await;
}

#[tokio::test]
async fn an_old_zone_name_is_read_as_its_current_one_which_every_postgres_has() {
    let database = PostgresDatabase::new().await;
    for (name, current) in
        [("CET", "Europe/Brussels"), ("asia/CALCUTTA", "Asia/Kolkata"), ("Asia/Seoul", "Asia/Seoul")]
    {
        let query = sqlx::query_scalar("SELECT analytics.current_zone_name($1)").bind(name);
        let found: String = query.fetch_one(&database.pool).await.unwrap();
        assert_eq!(found, current);
    }
    database.remove().await;
}

#[tokio::test]
async fn a_showing_without_an_end_time_ends_with_its_sale_but_not_before_it_starts() {
    let database = PostgresDatabase::new().await;
    for case in cases("showing_end") {
        let showing = json!({"showing": "evening", "title": "Evening", "plan": "hall",
                             "starts_at": time(&case["starts_at"]), "ends_at": time(&case["ends_at"])});
        let policy = serde_json::from_value(case["rules"].clone()).unwrap();
        let end = showing_end(&serde_json::from_value(showing.clone()).unwrap(), &policy);
        assert_eq!(Some(end), time(&case["end"]), "Rust: {case}");

        let query = sqlx::query_scalar("SELECT to_jsonb(analytics.showing_end($1, $2))");
        let query = query.bind(showing).bind(case["rules"]["sold_until_s"].as_i64());
        let end: Value = query.fetch_one(&database.pool).await.unwrap();
        assert_eq!(time(&end), time(&case["end"]), "SQL: {case}");
    }
    database.remove().await;
}

#[tokio::test]
async fn a_bookings_price_is_in_one_part_of_the_takings() {
    let database = PostgresDatabase::new().await;
    for case in cases("takings") {
        let seller: Seller = serde_json::from_value(case["confirmed_by"].clone()).unwrap();
        let is_recorded = case["payment_recorded"] == true;
        let has_ended = case["ended"] == true;
        let payment = BookingPayment {
            is_house: seller == Seller::Staff,
            by_visitor: seller == Seller::Visitor,
            is_recorded,
        };
        let part = payment.part(has_ended);
        assert_eq!(
            json!([part.name(), part.is_revenue()]),
            json!([case["part"], case["is_revenue"]]),
            "Rust: {case}"
        );

        let mut cinema = Cinema::new(0);
        cinema.sell(seller, 1);
        if is_recorded {
            cinema.collect();
        }
        let starts_at = time(&json!(if has_ended { "2020-03-01T19:00:00Z" } else { "2099-03-01T19:00:00Z" }));
        cinema.change_showing(ShowingPatch { starts_at, ..ShowingPatch::default() });
        replace_analytics(&database, &cinema.sale.log, 100).await;
        let columns = ["paid_online", "collected", "due", "never_collected", "revenue"];
        let has_price = |column| case["part"] == column || column == "revenue" && case["is_revenue"] == true;
        assert_eq!(
            run_documented_query(&database, "and how was it paid?", &columns).await,
            json!([columns.map(|column| if has_price(column) { 11_000 } else { 0 })]),
            "SQL: {case}"
        );
    }
    database.remove().await;
}
