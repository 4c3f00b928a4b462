//! The till of all openings.

use axum::body::HttpBody;
use serde_json::{Value, json};
use tower::ServiceExt;
use usher_events::event::{BookingConfirmed, Event, OpeningScheduled, SeatsHeld};
use usher_events::ids::Ticket;
use usher_events::plan::Showing;

use crate::chain::{counter_sale, read, showing_at};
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
    let send = async |key| app.send(&get("/v1/till?to=2027-01-15").bearer(key)).await;
    assert_eq!(send(OPERATOR_KEY).await.expect_status(200)["till"], till_with(38_000));
    assert_eq!(send(PLAYS_OPERATOR_KEY).await.expect_status(200)["till"], till_with(19_000));
    send(DOOR_KEY).await.expect_status(403);
    assert_eq!(get_as_operator(&app, "report").await["till"], till_with(19_000));
}

#[tokio::test]
async fn the_till_covers_two_weeks_by_default_and_at_most_a_year() {
    let app = app_with_sales().await;
    let send = async |days| app.send(&get(format!("/v1/till?{days}")).bearer(OPERATOR_KEY)).await;
    for days in ["to=2027-01-28", "from=2027-01-15&to=2028-01-15"] {
        assert_eq!(send(days).await.expect_status(200)["till"], till_with(38_000), "{days}");
    }
    for days in ["to=2027-01-14", "to=2027-01-29"] {
        assert_eq!(send(days).await.expect_status(200)["till"], json!([]), "{days}");
    }
    for days in ["from=2027-01-16&to=2027-01-15", "from=2027-01-15&to=2028-01-16"] {
        send(days).await.expect_status(422);
    }
}

const VENUE_COUNT: u32 = 25;
const DAY_COUNT: u32 = 60;
const LONG_TILL: &str = "/v1/till?from=2027-01-01&to=2027-12-31";

/// Each venue sells one seat a day, in an opening of its own. That makes a till of several pages.
async fn app_with_a_long_till() -> TestApp {
    let app = TestApp::new();
    for venue in 0..VENUE_COUNT {
        let name = format!("venue-{venue:02}");
        let showings = (0..DAY_COUNT).map(|day| showing_at(&name, &format!("day-{day}"), 0));
        let showings = Vec::from_iter(showings);

        let mut sales = Vec::new();
        for (day, Showing { showing, .. }) in (0..).zip(&showings) {
            let [Event::SeatsHeld(held), Event::BookingConfirmed(booked)] = counter_sale() else {
                unreachable!()
            };
            let hold = hold_id(day.into());
            let booking = booking_id(day.into());
            let at = at(day * 86_400);
            sales.push(SeatsHeld { hold, showing: showing.clone(), ..held }.into());
            sales.push(BookingConfirmed { at, hold, booking, showing: showing.clone(), ..booked }.into());
        }
        app.apply_events(&name, [OpeningScheduled { showings, ..opening_scheduled() }.into()]).await;
        app.apply_operator_events(&name, &name, &sales).await;
    }
    app
}

#[tokio::test]
async fn a_long_till_is_streamed_with_each_line_once_and_in_order() {
    let app = app_with_a_long_till().await;
    let line_count = (VENUE_COUNT * DAY_COUNT) as usize;

    let response =
        app.router.clone().oneshot(get(LONG_TILL).bearer(OPERATOR_KEY).to_http_request()).await.unwrap();
    assert_eq!(response.body().size_hint().exact(), None, "the response must start before its end is read");

    let all = read(&app, OPERATOR_KEY, LONG_TILL).await;
    let one = read(&app, OPERATOR_KEY, &format!("{LONG_TILL}&venue=Venue%2007")).await;
    for (list, by) in [("till", "venue"), ("by_key", "key")] {
        let lines = all[list].as_array().unwrap();
        let places = Vec::from_iter(lines.iter().map(|it| format!("{} {}", it["day"], it["venue"])));
        assert_eq!(places.len(), line_count, "{list}");
        assert!(places.is_sorted_by(|one, next| one < next), "{list}");
        assert_eq!(one[list], json!(Vec::from_iter(lines.iter().filter(|it| it["venue"] == "venue-07"))));

        let csv = app.send(&get(format!("{LONG_TILL}&format=csv&by={by}")).bearer(OPERATOR_KEY)).await;
        assert_eq!(csv.raw_body.chunks(2).filter(|unit| unit == b"\n\0").count(), 1 + line_count, "{by}");
    }
}
