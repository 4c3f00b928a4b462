//! The route for a queue ticket's state and position.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_events::time::Timestamp;

use crate::fixtures::*;
use crate::requests::get;
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

fn ticket_path(ticket: Ticket) -> String {
    format!("{PREMIERE_PATH}/tickets/{ticket}")
}

#[tokio::test]
async fn lobby_ticket_has_no_number_or_position() {
    let world = TestApp::with_events([opening_scheduled().into(), joined(ANN, None)]).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    for (name, value) in [
        ("ticket", json!(ANN)),
        ("state", json!("lobby")),
        ("number", json!(null)),
        ("position", json!(null)),
        ("ahead", json!(null)),
        ("eta", json!(null)),
        ("as_of", json!(format!("{}.2", partition("premiere")))),
    ] {
        assert_eq!(ticket[name], value, "{name}");
    }
}

#[tokio::test]
async fn waiting_ticket_has_an_exact_position_and_an_estimate() {
    let away = VisitorsWentAway { at: at(70), tickets: vec![ANN] };
    let events = [joined(ANN, Some(1)), joined(BEN, Some(2)), joined(CAT, Some(3)), away.into()];
    let world = TestApp::with_events(open_queue_with(events)).await;
    let before = Timestamp::now();
    let ticket = world.send(&get(ticket_path(CAT))).await.expect_status(200);
    assert_eq!((&ticket["number"], &ticket["position"], &ticket["ahead"]), (&json!(3), &json!(2), &json!(1)));
    assert_eq!(ticket["poll_after_ms"], 2_020);
    let expected = Timestamp::parse_rfc3339(ticket["eta"]["expected"].as_str().unwrap()).unwrap();
    assert!(
        (2_000..30_000).contains(&expected.ms_since(before)),
        "the estimate must allow for two admissions at one a second"
    );
    let late = Timestamp::parse_rfc3339(ticket["eta"]["late"].as_str().unwrap()).unwrap();
    assert!(late > expected, "the late estimate must allow for the slower turnover of visits");
    // An away visitor keeps their position, but gets no estimate.
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert_eq!(
        (&ticket["state"], &ticket["position"], &ticket["eta"]),
        (&json!("away"), &json!(1), &json!(null))
    );
}

#[tokio::test]
async fn ticket_poll_interval_grows_with_its_position() {
    let ticket = |number: u32| {
        let mut ticket = [9; 32];
        ticket[..4].copy_from_slice(&number.to_be_bytes());
        Ticket(ticket)
    };
    let world =
        TestApp::with_events(open_queue_with((1..=1_001).map(|number| joined(ticket(number), Some(number)))))
            .await;
    for (number, wait_ms) in [(1, 2_000), (101, 4_000), (1_001, 22_000)] {
        assert_eq!(
            world.send(&get(ticket_path(ticket(number)))).await.expect_status(200)["poll_after_ms"],
            wait_ms
        );
    }
}

#[tokio::test]
async fn transferred_ticket_names_its_successor() {
    let (state, subject) = (TicketState::Waiting, Hash([7; 32]));
    let moved = TicketMoved { at: at(70), from: ANN, to: BEN, number: Some(1), state, subject };
    let world = TestApp::with_events(open_queue_with([joined(ANN, Some(1)), moved.into()])).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert_eq!((&ticket["state"], &ticket["moved_to"]), (&json!("left"), &json!(BEN)));
    assert!(world.send(&get(ticket_path(BEN))).await.expect_status(200).get("moved_to").is_none());
}

#[tokio::test]
async fn ticket_has_no_estimate_while_the_opening_is_paused() {
    let world =
        TestApp::with_events(open_queue_with([joined(ANN, Some(1)), OpeningPaused { at: at(70) }.into()]))
            .await;
    assert_eq!(world.send(&get(ticket_path(ANN))).await.expect_status(200)["eta"], json!(null));
}

#[tokio::test]
async fn only_admitted_and_inside_tickets_have_a_deadline() {
    let world =
        TestApp::with_events(open_queue_with([joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70))])).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert_eq!((&ticket["state"], &ticket["enter_by"]), (&json!("admitted"), &json!(at(90).to_rfc3339())));
    assert!(ticket.get("leave_by").is_none());
    world.apply_events("premiere", [entered(ANN)]).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert_eq!((&ticket["state"], &ticket["leave_by"]), (&json!("inside"), &json!(at(140).to_rfc3339())));
    assert!(ticket.get("enter_by").is_none());
    let left = VisitorLeft { at: at(99), ticket: ANN, state: TicketState::Left, released: Vec::new() };
    world.apply_events("premiere", [left.into()]).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert!(ticket.get("enter_by").is_none() && ticket.get("leave_by").is_none(), "{ticket}");
}

#[tokio::test]
async fn writer_takeover_extends_earlier_deadlines() {
    let world =
        TestApp::with_events(open_queue_with([joined(ANN, Some(1)), visitor_admitted(ANN, 1, at(70))])).await;
    world.record_takeover("premiere", at(85));
    world.apply_events("premiere", [joined(BEN, Some(2))]).await;
    let ticket = world.send(&get(ticket_path(ANN))).await.expect_status(200);
    assert_eq!(ticket["enter_by"], at(115).to_rfc3339(), "the deadline must be 30 s after the takeover");
}

#[tokio::test]
async fn ticket_response_never_reveals_holds_or_bookings() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let response = world.send(&get(ticket_path(ANN))).await;
    let text = String::from_utf8(response.raw_body.to_vec()).unwrap();
    assert!(!text.contains("hold") && !text.contains("A1"), "{text}");
    assert_eq!(response.header("cache-control"), "no-store");
}

#[tokio::test]
async fn unknown_ticket_returns_404_with_as_of() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let problem = world.send(&get(ticket_path(BEN))).await.expect_problem(404, "not-found");
    assert_eq!(problem["as_of"], format!("{}.8", partition("premiere")));
    world.send(&get(format!("/v1/openings/encore/tickets/{ANN}"))).await.expect_problem(404, "not-found");
}
