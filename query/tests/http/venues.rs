//! The seats left at each venue, and a queue that is held up.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::chain::{DAY_MINUTES, showing_at};
use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp};

const ORDINARY_SEATS: [&str; 6] = ["A2", "A3", "A4", "B1", "B2", "B3"];

/// Each showing has six ordinary seats and a reserved wheelchair space. Seoul has one showing, and Jeju two.
pub(crate) fn national_sale(capacity: u32) -> OpeningScheduled {
    let showing = |venue, id| showing_at(venue, id, 9 * DAY_MINUTES);
    let showings = vec![
        Showing { region: Some("Capital".into()), ..showing("Seoul", "evening") },
        showing("Jeju", "jeju-1"),
        showing("JE-JU", "jeju-2"),
        Showing { cancelled: true, ..showing("Busan", "busan") },
    ];

    let policy = Policy { capacity, wheelchair_until_s: Some(3_600), ..Policy::default() };
    OpeningScheduled { showings, policy, ..opening_scheduled() }
}

pub(crate) async fn read_after(app: &TestApp, events: impl IntoIterator<Item = Event>, path: &str) -> Value {
    let as_of = app.apply_events("premiere", events).await;
    app.get_after(&format!("{PREMIERE_PATH}{path}"), &as_of).await
}

fn seoul_sells_out() -> Event {
    held(Ticket::HOUSE, hold_id(1), &ORDINARY_SEATS)
}

#[tokio::test]
async fn reserved_wheelchair_spaces_are_left_but_not_available() {
    let app = TestApp::with_events([national_sale(4).into()]).await;

    let venues = read_after(&app, [seoul_sells_out()], "/venues").await;
    assert_eq!(
        venues["venues"],
        json!([
            {"venue": "Jeju", "region": null, "seats_left": 14, "available": 12, "set_aside": 0},
            {"venue": "Seoul", "region": "Capital", "seats_left": 1, "available": 0, "set_aside": 0},
        ])
    );

    let showings = read_after(&app, [], "/showings?seats_left=true&only=evening,busan").await;
    assert_eq!(showings["seats_left"], json!({"evening": 1, "busan": 0}));
    assert_eq!(showings["available"], json!({"evening": 0, "busan": 0}));
}

#[tokio::test]
async fn counts_follow_released_seats_and_the_end_of_a_reservation() {
    let app = TestApp::with_events([national_sale(4).into(), seoul_sells_out()]).await;
    let available = async |events: Vec<Event>| {
        read_after(&app, events, "/venues?venue=Seoul").await["venues"][0]["available"].take()
    };
    assert_eq!(available(vec![]).await, 0);

    assert_eq!(available(vec![hold_released(Ticket::HOUSE, hold_id(1), &ORDINARY_SEATS)]).await, 6);

    let unreserved = json!({"at": at(300), "policy": Policy::default()});
    assert_eq!(available(vec![Event::PolicyChanged(serde_json::from_value(unreserved).unwrap())]).await, 7);
}

#[tokio::test]
async fn one_venue_is_found_in_any_spelling_and_lists_its_halls() {
    let app = TestApp::with_events([national_sale(4).into()]).await;

    let jeju = read_after(&app, [], "/venues?venue=je%20ju").await;
    assert_eq!(jeju["venues"].as_array().unwrap().len(), 1, "{jeju}");
    assert_eq!(
        jeju["venues"][0]["halls"],
        json!([{"hall": "Hall", "seats_left": 14, "available": 12, "set_aside": 0}])
    );

    let unknown = read_after(&app, [], "/venues?venue=Busan").await;
    assert_eq!((&unknown["venues"], &unknown["wide"]), (&json!([]), &json!(true)));
}

#[tokio::test]
async fn a_sale_stops_being_wide_when_its_available_seats_fit_the_seat_window() {
    let app = TestApp::with_events([national_sale(12).into()]).await;

    assert_eq!(read_after(&app, [], "/venues").await["wide"], true);
    assert_eq!(read_after(&app, [seoul_sells_out()], "/venues").await["wide"], false);
}

#[tokio::test]
async fn a_venues_counts_are_cacheable_and_unaffected_by_other_venues() {
    let app = TestApp::with_events([national_sale(4).into()]).await;
    let path = format!("{PREMIERE_PATH}/venues?venue=Jeju");

    let first = app.send(&get(&path)).await;
    assert!(first.header("cache-control").starts_with("public, max-age=1"), "{:?}", first.headers);

    let as_of = app.apply_events("premiere", [seoul_sells_out()]).await;
    let second = app.send(&get(format!("{path}&after={as_of}"))).await;
    assert_eq!(second.header("etag"), first.header("etag"));
}

#[tokio::test]
async fn the_venues_of_an_unknown_opening_are_not_found() {
    TestApp::new().send(&get(format!("{PREMIERE_PATH}/venues"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn no_wait_is_estimated_while_the_seat_window_is_full_of_visitors_who_have_not_entered() {
    let mut events = open_queue_with([joined(ANN, Some(1)), joined(BEN, Some(2))]);
    events[0] = national_sale(1).into();
    events.push(visitor_admitted(ANN, 1, Timestamp(Timestamp::now().0 - 60_000)));
    let app = TestApp::with_events(events).await;
    let ben = format!("/tickets/{BEN}");

    let status = read_after(&app, [], "").await;
    assert_eq!((&status["held_up"], &status["estimate"]), (&json!(true), &Value::Null));
    assert_eq!(read_after(&app, [], &ben).await["eta"], Value::Null);

    assert_eq!(read_after(&app, [entered(ANN)], "").await.get("held_up"), None);
    assert_ne!(read_after(&app, [], &ben).await["eta"], Value::Null);
}
