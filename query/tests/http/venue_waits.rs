//! Visitors who wait for a venue, and the seats that are set aside when they are called.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_events::time::Timestamp;

use crate::fixtures::*;
use crate::requests::{OPERATOR_KEY, get};
use crate::test_app::{PREMIERE_PATH, TestApp};
use crate::venues::{national_sale, read_after};

const PAIR: Party = Party { seats: 2, wheelchair: false };

fn called_to(showing: &str, party: Party) -> Event {
    let called = vec![Called { ticket: ANN, number: 1, party }];
    let showing = showing.parse().unwrap();
    VisitorsCalled { at: at(80), venue: "Seoul".into(), showing, called, enter_by: at(380) }.into()
}

fn called() -> Event {
    called_to("evening", PAIR)
}

fn declined() -> Event {
    let call =
        EndedCall { ticket: ANN, number: 1, showing: evening(), party: PAIR, outcome: CallOutcome::Declined };
    CallsEnded { at: at(90), calls: vec![call] }.into()
}

/// The house holds `names` in `showing`.
fn taken(id: u128, showing: &str, names: &[&str]) -> Event {
    let Event::SeatsHeld(event) = held(Ticket::HOUSE, hold_id(id), names) else { unreachable!() };
    SeatsHeld { showing: showing.parse().unwrap(), ..event }.into()
}

/// The seat window has room for one. Ann waits for Seoul, whose showing has two ordinary seats left. Ben is behind her.
async fn ann_waits() -> TestApp {
    let mut sale = national_sale(1);
    sale.policy.only_while_seats_last = true;

    let mut events = open_queue_with([
        joined(ANN, Some(1)),
        joined(BEN, Some(2)),
        visitor_admitted(ANN, 1, Timestamp(Timestamp::now().0 - 60_000)),
        VenueWaitStarted { at: at(75), ticket: ANN, number: 1, venue: "Seoul".into(), party: PAIR }.into(),
        taken(1, "evening", &["A2", "A3", "A4", "B1"]),
    ]);
    events[0] = sale.into();
    TestApp::with_events(events).await
}

#[tokio::test]
async fn a_ticket_that_waits_for_a_venue_is_waiting_without_an_estimate_or_its_venue() {
    let app = ann_waits().await;

    let ann = read_after(&app, [], &format!("/tickets/{ANN}")).await;
    assert_eq!(json!([ann["state"], ann["eta"], ann["poll_after_ms"]]), json!(["waiting", null, 10_000]));
    assert!(!ann.to_string().contains("Seoul"), "a public response must not name the venue: {ann}");

    assert_eq!(read_after(&app, [], &format!("/tickets/{BEN}")).await["position"], 1);
    let status = read_after(&app, [], "").await;
    assert_eq!(json!([status["waiting"], status["away"]]), json!([1, 1]));
}

#[tokio::test]
async fn a_called_visitor_has_a_deadline_and_does_not_hold_up_the_queue() {
    let app = ann_waits().await;

    let ann = read_after(&app, [called()], &format!("/tickets/{ANN}")).await;
    assert_eq!(json!([ann["state"], ann["enter_by"]]), json!(["admitted", at(380).to_rfc3339()]));

    let status = read_after(&app, [], "").await;
    assert_eq!(json!([status["admitted"], status["called"], status["held_up"]]), json!([1, 1, null]));
    assert_eq!(status["rate"]["admitted_in_last_5_min"], 1, "a call must not count for the admission rate");
    assert!(status["estimate"].is_object(), "{status}");
}

#[tokio::test]
async fn no_wait_is_estimated_while_all_seats_are_set_aside_but_the_sale_is_not_sold_out() {
    let app = ann_waits().await;
    let ordinary = ["A2", "A3", "A4", "B1", "B2", "B3"];
    let jeju_sells_out = [taken(2, "jeju-1", &ordinary), taken(3, "jeju-2", &ordinary)];
    assert!(read_after(&app, jeju_sells_out, "").await["estimate"].is_object());

    let status = read_after(&app, [called()], "").await;
    assert_eq!(
        json!([status["sold_out"], status["seats"]["set_aside"], status["estimate"]]),
        json!([false, 2, null])
    );
    assert_eq!(read_after(&app, [], &format!("/tickets/{BEN}")).await["eta"], Value::Null);
    assert_eq!(read_after(&app, [], "/venues").await["wide"], false);

    assert!(read_after(&app, [declined()], "").await["estimate"].is_object());
}

#[tokio::test]
async fn every_seat_count_and_its_etag_follow_the_seats_that_are_set_aside() {
    for (path, field, before) in [
        ("/venues?", "/venues/1/set_aside", json!(0)),
        ("/venues?venue=Seoul&", "/venues/0/halls/0/set_aside", json!(0)),
        ("/showings?seats_left=true&", "/set_aside/evening", Value::Null),
        ("/showings/evening/seats?", "/set_aside", json!(0)),
        ("/showings/evening/seats?compact=true&", "/set_aside", json!(0)),
        ("/showings/evening/seats?since=1&", "/set_aside", json!(0)),
    ] {
        let app = ann_waits().await;
        let mut previous_etag = String::new();

        for (events, expected) in
            [(vec![], &before), (vec![called()], &json!(2)), (vec![declined()], &before)]
        {
            let as_of = app.apply_events("premiere", events).await;
            let response = app.send(&get(format!("{PREMIERE_PATH}{path}after={as_of}"))).await;

            assert_eq!(response.body.pointer(field).unwrap_or(&Value::Null), expected, "{path}");
            assert_ne!(response.header("etag"), previous_etag, "{path}");
            previous_etag = response.header("etag").to_owned();
        }
    }
}

#[tokio::test]
async fn a_call_to_a_wheelchair_space_does_not_hide_the_seats_of_the_venues_other_showing() {
    let app = ann_waits().await;
    let only_the_space_is_left = taken(2, "jeju-1", &["A2", "A3", "A4", "B1", "B2", "B3"]);
    let call = called_to("jeju-1", Party { seats: 1, wheelchair: true });

    let jeju =
        read_after(&app, [only_the_space_is_left, call], "/venues?venue=Jeju").await["venues"][0].take();
    assert_eq!(json!([jeju["available"], jeju["set_aside"]]), json!([6, 0]));
    assert_eq!(read_after(&app, [], "/showings?seats_left=true").await["set_aside"], json!({"jeju-1": 1}));
}

#[tokio::test]
async fn the_timetable_and_the_onsales_do_not_offer_seats_that_are_set_aside() {
    let app = ann_waits().await;
    let as_of = app.apply_events("premiere", [called()]).await;

    let showing = app.get_after("/v1/timetable?venue=Seoul", &as_of).await["showings"][0].take();
    assert_eq!(json!([showing["seats_left"], showing["available"]]), json!([1, 0]));
    assert_eq!(app.get_after("/v1/onsales", &as_of).await["onsales"][0]["sold_out_venues"], json!(["Seoul"]));
}

#[tokio::test(start_paused = true)]
async fn a_showings_stream_reports_seats_that_are_set_aside() {
    let app = ann_waits().await;
    let mut listener = app.subscribe(&get(format!("{PREMIERE_PATH}/updates?showing=evening"))).await;
    listener.expect_event("status").await;
    assert_eq!(listener.expect_event("seats").await.data["set_aside"], 0);

    app.apply_events("premiere", [called()]).await;

    let change = listener.expect_event("seats").await.data;
    assert_eq!(json!([change["version"], change["set_aside"], change["seats"]]), json!([2, 2, []]));
}

#[tokio::test]
async fn a_history_tells_the_wait_and_each_call_with_its_outcome() {
    let app = ann_waits().await;
    let subject = Hash::default();
    let moved =
        TicketMoved { at: at(95), from: ANN, to: CAT, number: Some(1), state: TicketState::Away, subject };
    let stopped = VenueWaitStopped { at: at(96), ticket: CAT, number: 1, venue: "Seoul".into() };
    let as_of = app.apply_events("premiere", [called(), declined(), moved.into(), stopped.into()]).await;

    let request = get(format!("{PREMIERE_PATH}/tickets/{CAT}/history?after={as_of}")).bearer(OPERATOR_KEY);
    let mut history = app.send(&request).await.expect_status(200);
    let entries = &mut history["events"].as_array_mut().unwrap()[2..];
    for entry in &mut *entries {
        entry
            .as_object_mut()
            .unwrap()
            .retain(|field, _| !["at", "record", "number"].contains(&field.as_str()));
    }

    let call = json!({"showing": "evening", "seats": 2});
    let waits_for = json!({"venue": "Seoul", "seats": 2, "wheelchair": false});
    assert_eq!(
        entries,
        [
            json!({"event": "VenueWaitStarted", "state": "waiting", "waits_for": waits_for}),
            json!({"event": "VisitorsCalled", "call": call, "until": at(380).to_rfc3339()}),
            json!({"event": "CallsEnded", "state": "waiting", "call": call, "outcome": "declined"}),
            json!({"event": "TicketMoved", "state": "waiting"}),
            json!({"event": "VenueWaitStopped", "state": "waiting"}),
        ]
    );
}
