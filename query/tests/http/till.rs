//! The till of all openings.

use serde_json::{Value, json};
use usher_events::event::{BookingConfirmed, Event};
use usher_events::ids::Ticket;

use crate::fixtures::*;
use crate::requests::{DOOR_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, get};
use crate::staff::{get_as_operator, money_in_krw};
use crate::test_app::TestApp;

/// On 15 January 2027, the box office takes 19,000 won in each of two openings and a rehearsal.
async fn app_with_sales() -> TestApp {
    let app = TestApp::new();
    for opening in ["premiere", "play-hamlet", "rehearsal-1790000000"] {
        let Event::BookingConfirmed(booked) = booking_confirmed(Ticket::HOUSE, hold_id(1), &["A1"]) else {
            unreachable!()
        };
        let sale = [
            held(Ticket::HOUSE, hold_id(1), &["A1"]),
            BookingConfirmed { visit_ended: false, ..booked }.into(),
        ];
        app.apply_events(opening, open_queue_with(sale)).await;
    }
    app
}

fn till_with(won: u64) -> Value {
    let part = |won| json!({"taken": money_in_krw(won), "paid_out": money_in_krw(0)});
    json!([{"day": "2027-01-15", "venue": null, "payment_place": "venue",
            "taken": money_in_krw(won), "paid_out": money_in_krw(0),
            "by_method": {"cash": part(0), "card": part(0), "other": part(0), "not_stated": part(won)}}])
}

#[tokio::test]
async fn the_till_adds_up_the_openings_that_the_key_may_read_except_rehearsals() {
    let app = app_with_sales().await;
    let read = async |key| app.send(&get("/v1/till?to=2027-01-15").bearer(key)).await;
    assert_eq!(read(OPERATOR_KEY).await.expect_status(200)["till"], till_with(38_000));
    assert_eq!(read(PLAYS_OPERATOR_KEY).await.expect_status(200)["till"], till_with(19_000));
    read(DOOR_KEY).await.expect_status(403);
    assert_eq!(get_as_operator(&app, "report").await["till"], till_with(19_000));
}

#[tokio::test]
async fn the_till_covers_two_weeks_by_default_and_at_most_a_year() {
    let app = app_with_sales().await;
    let read = async |days| app.send(&get(format!("/v1/till?{days}")).bearer(OPERATOR_KEY)).await;
    for days in ["to=2027-01-28", "from=2027-01-15&to=2028-01-15"] {
        assert_eq!(read(days).await.expect_status(200)["till"], till_with(38_000), "{days}");
    }
    for days in ["to=2027-01-14", "to=2027-01-29"] {
        assert_eq!(read(days).await.expect_status(200)["till"], json!([]), "{days}");
    }
    for days in ["from=2027-01-16&to=2027-01-15", "from=2027-01-15&to=2028-01-16"] {
        read(days).await.expect_status(422);
    }
}
