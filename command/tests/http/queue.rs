//! Tests of joining, leaving, heartbeats and entering.

use serde_json::json;

use crate::http::fixtures::{admit, enter, heartbeat_request, hold, join, leave, leave_window, opening};
use crate::http::instance::Instance;
use crate::http::requests::{TestRequest, delete, visitor};

#[tokio::test]
async fn joining_the_lobby_assigns_no_number_and_is_idempotent() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let a = visitor('a');
    let joined = instance.send(&join(&a)).await.expect_status(201);
    assert_eq!(joined["ticket"], a.ticket.as_str());
    assert_eq!((&joined["state"], &joined["number"]), (&json!("lobby"), &json!(null)));
    let again = instance.send(&join(&a)).await.expect_status(200);
    assert_eq!((&again["ticket"], &again["state"]), (&joined["ticket"], &joined["state"]));
}

#[tokio::test]
async fn joining_an_open_opening_assigns_the_next_number() {
    let instance = Instance::new().await;
    instance.open().await;
    for (number, letter) in [(1, 'a'), (2, 'b'), (3, 'c')] {
        let joined = instance.send(&join(&visitor(letter)).json(&json!({}))).await.expect_status(201);
        assert_eq!((&joined["state"], &joined["number"]), (&json!("waiting"), &json!(number)));
    }
}

#[tokio::test]
async fn a_full_opening_refuses_new_joins() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["max_tickets"] = json!(1);
    instance.open_with(body).await;
    instance.send(&join(&visitor('a'))).await.expect_status(201);
    let full = instance.send_expecting_refusal(join(&visitor('b'))).await.expect_problem(409, "full");
    assert_eq!(full["max_tickets"], 1);
    instance.send(&join(&visitor('a'))).await.expect_status(200);
}

#[tokio::test]
async fn leaving_the_queue_is_permanent() {
    let instance = Instance::new().await;
    instance.open().await;
    let a = visitor('a');
    instance.send(&join(&a)).await.expect_status(201);
    assert_eq!(instance.send(&leave(&a)).await.expect_status(200)["state"], "left");
    assert_eq!(instance.send(&leave(&a)).await.expect_status(200)["state"], "left");
    assert_eq!(
        instance.send_expecting_refusal(heartbeat_request(&a)).await.expect_problem(410, "gone")["state"],
        "left"
    );
    assert_eq!(instance.send(&join(&a)).await.expect_status(200)["state"], "left");
}

#[tokio::test]
async fn a_heartbeat_appends_no_event_and_returns_the_next_interval() {
    let instance = Instance::new().await;
    instance.open().await;
    let a = visitor('a');
    instance.send(&join(&a)).await.expect_status(201);
    let before = instance.event_count().await;
    let body = instance.send(&heartbeat_request(&a)).await.expect_status(200);
    assert!(body["next_in_s"].as_u64().is_some_and(|seconds| seconds > 0), "{body}");
    assert_eq!(instance.event_count().await, before);
}

#[tokio::test]
async fn entering_before_admission_is_refused_with_the_queue_position() {
    let instance = Instance::new().await;
    instance.open().await;
    for letter in ['a', 'b', 'c'] {
        instance.send(&join(&visitor(letter))).await.expect_status(201);
    }
    instance.send(&admit(1, 1)).await.expect_status(201);
    let early = instance.send_expecting_refusal(enter(&visitor('c'))).await;
    assert!(early.headers.contains_key("retry-after"));
    let early = early.expect_problem(403, "not-your-turn");
    assert_eq!((&early["number"], &early["position"]), (&json!(3), &json!(2)));
    assert_eq!((&early["state"], &early["serving_number"]), (&json!("waiting"), &json!(1)));
}

#[tokio::test]
async fn a_repeated_entry_request_succeeds_and_keeps_the_visitor_inside() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let again = instance.send(&enter(&a)).await.expect_status(200);
    assert_eq!((&again["ticket"], &again["state"]), (&json!(a.ticket), &json!("inside")));
    assert!(again["leave_by"].is_string());
}

#[tokio::test]
async fn leaving_the_seat_window_releases_holds_and_prevents_reentry() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    assert_eq!(instance.send(&leave_window(&a)).await.expect_status(200)["state"], "left");
    assert_eq!(instance.send(&leave_window(&a)).await.expect_status(200)["state"], "left");
    instance.send(&hold(2, &b, &["G7"])).await.expect_status(201);
    assert_eq!(instance.send_expecting_refusal(enter(&a)).await.expect_problem(410, "gone")["state"], "left");
}

#[tokio::test]
async fn a_waiting_visitor_cannot_hold_seats_or_leave_the_seat_window() {
    let instance = Instance::new().await;
    instance.open().await;
    let a = visitor('a');
    instance.send(&join(&a)).await.expect_status(201);
    let refused = instance.send_expecting_refusal(leave_window(&a)).await.expect_problem(403, "not-inside");
    assert_eq!(refused["state"], "waiting");
    instance.send_expecting_refusal(hold(1, &a, &["G7"])).await.expect_problem(403, "not-inside");
}

#[tokio::test]
async fn requests_for_a_ticket_that_never_joined_get_404() {
    let instance = Instance::new().await;
    instance.open().await;
    let a = visitor('a');
    let calls: [TestRequest; 5] =
        [leave(&a), heartbeat_request(&a), enter(&a), leave_window(&a), hold(1, &a, &["G7"])];
    for call in calls {
        let unknown = instance.send_expecting_refusal(call).await.expect_problem(404, "unknown-ticket");
        assert!(unknown["as_of"].is_string(), "{unknown}");
    }
}

#[tokio::test]
async fn the_as_of_position_in_responses_never_decreases() {
    let instance = Instance::new().await;
    instance.open().await;
    let position = |body: serde_json::Value| {
        let as_of = body["as_of"].as_str().unwrap().to_owned();
        let (partition, position) = as_of.split_once('.').unwrap();
        (partition.to_owned(), position.parse::<u64>().unwrap())
    };
    let a = position(instance.send(&join(&visitor('a'))).await.expect_status(201));
    let b = position(instance.send(&join(&visitor('b'))).await.expect_status(201));
    let unknown = delete(format!(
        "{}/holds/{}",
        crate::http::fixtures::CONCERT_PATH,
        crate::http::requests::test_id(1)
    ));
    let unknown = unknown.bearer(&visitor('a').secret);
    let refused = position(instance.send(&unknown).await.expect_problem(404, "unknown-hold"));
    assert_eq!(b, (a.0.clone(), a.1 + 1));
    assert_eq!(refused, b, "a refusal must report the position of the latest accepted command");
}
