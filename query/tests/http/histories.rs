//! Visitors' histories and who may read them.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};

use crate::fixtures::*;
use crate::requests::{
    MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, WRITE_ONLY_KEY, get, visitor_secret_and_ticket,
};
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

fn history_path(ticket: Ticket) -> String {
    format!("{PREMIERE_PATH}/tickets/{ticket}/history")
}

/// Returns the event types in a history response.
fn event_types(history: &Value) -> Vec<&str> {
    history["events"].as_array().unwrap().iter().map(|event| event["event"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn history_lists_a_visitors_events_from_lobby_to_booking() {
    let (secret, ann) = visitor_secret_and_ticket('a');
    let cohort = {
        let mut cohort = [ann, BEN];
        cohort.sort_unstable();
        cohort
    };
    let (order, drawn) = drawn(&cohort);
    let number = 1 + order.iter().position(|ticket| *ticket == ann).unwrap() as u32;
    let world = TestApp::with_events([
        opening_scheduled().into(),
        joined(ann, None),
        joined(BEN, None),
        lobby_closed(&cohort),
        drawn,
        OpeningOpened { at: at(62) }.into(),
        OpeningPaused { at: at(63) }.into(),
        OpeningResumed { at: at(69) }.into(),
        visitor_admitted(ann, number, at(70)),
        entered(ann),
        held(ann, hold_id(1), &["A1", "A2"]),
        booking_confirmed(ann, hold_id(1), &["A1", "A2"]),
    ])
    .await;
    let history = world.send(&get(history_path(ann)).bearer(&secret)).await.expect_status(200);
    assert_eq!((&history["number"], &history["drawn"]), (&json!(number), &json!(2)));
    assert_eq!(
        event_types(&history),
        [
            "VisitorJoined",
            "DrawHeld",
            "OpeningOpened",
            "OpeningPaused",
            "OpeningResumed",
            "VisitorsAdmitted",
            "VisitorEntered",
            "SeatsHeld",
            "BookingConfirmed",
        ]
    );
    let events = &history["events"];
    assert_eq!((&events[0]["state"], &events[1]["number"]), (&json!("lobby"), &json!(number)));
    assert_eq!(events[5]["until"], at(90).to_rfc3339());
    let seats = json!([{"showing": "evening", "seats": ["A1", "A2"]}]);
    assert_eq!((&events[7]["seats"], &events[8]["reference"]), (&seats, &json!(BOOKING_REFERENCE)));
    assert_eq!(events[8]["record"], format!("{}.11", partition("premiere")));
    assert_eq!(history["as_of"], format!("{}.12", partition("premiere")));
}

#[tokio::test]
async fn history_excludes_other_visitors_events() {
    let (secret, ann) = visitor_secret_and_ticket('a');
    let events = [joined(BEN, Some(1)), joined(ann, Some(2)), visitor_admitted(BEN, 1, at(70)), entered(BEN)];
    let world = TestApp::with_events(open_queue_with(events)).await;
    assert_eq!(
        event_types(&world.send(&get(history_path(ann)).bearer(&secret)).await.expect_status(200)),
        ["VisitorJoined"]
    );
}

#[tokio::test]
async fn history_includes_events_from_before_a_ticket_transfer() {
    let (secret, ann) = visitor_secret_and_ticket('a');
    let (state, subject) = (TicketState::Waiting, Hash([7; 32]));
    let moved = TicketMoved { at: at(70), from: BEN, to: ann, number: Some(1), state, subject };
    let world = TestApp::with_events(open_queue_with([
        joined(BEN, Some(1)),
        moved.into(),
        visitor_admitted(ann, 1, at(71)),
    ]))
    .await;
    let history = world.send(&get(history_path(ann)).bearer(&secret)).await.expect_status(200);
    assert_eq!(event_types(&history), ["VisitorJoined", "TicketMoved", "VisitorsAdmitted"]);
    assert_eq!(history["events"][1]["number"], 1);
}

#[tokio::test]
async fn history_is_readable_only_by_its_visitor_and_staff() {
    let (secret, ann) = visitor_secret_and_ticket('a');
    let world = TestApp::with_events(events_until_hold(ann)).await;
    for reader in [&*secret, MERCHANT_KEY, OPERATOR_KEY] {
        world.send(&get(history_path(ann)).bearer(reader)).await.expect_status(200);
    }
    world.send(&get(history_path(ann))).await.expect_problem(401, "unauthorized");
    for other in [&*visitor_secret_and_ticket('b').0, PLAYS_OPERATOR_KEY, WRITE_ONLY_KEY] {
        world.send(&get(history_path(ann)).bearer(other)).await.expect_problem(403, "forbidden");
    }
    world.send(&get(history_path(BEN)).bearer(OPERATOR_KEY)).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn a_removals_reason_is_for_the_removed_visitor_and_staff_but_not_the_merchant() {
    let (secret, ann) = visitor_secret_and_ticket('a');
    let visits = vec![EndedVisit { ticket: ann, state: TicketState::Left, released: Vec::new() }];
    let removal = TicketsRemoved { at: at(70), visits, source: None, reason: "a script".to_owned() };
    let world = TestApp::with_events(open_queue_with([joined(ann, Some(1)), removal.into()])).await;

    for (key, reason) in
        [(secret.as_str(), json!("a script")), (OPERATOR_KEY, json!("a script")), (MERCHANT_KEY, Value::Null)]
    {
        let history = world.send(&get(history_path(ann)).bearer(key)).await.expect_status(200);
        let last = history["events"].as_array().unwrap().last().unwrap();
        assert_eq!((&last["event"], &last["reason"]), (&json!("TicketsRemoved"), &reason), "{key}");
    }

    let ticket = world.send(&get(format!("{PREMIERE_PATH}/tickets/{ann}"))).await.expect_status(200);
    assert!(!ticket.to_string().contains("a script"), "{ticket}");
}
