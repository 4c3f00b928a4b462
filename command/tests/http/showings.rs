//! Tests of changing showings and seats after an opening is scheduled.

use serde_json::{Value, json};

use crate::http::fixtures::{CONCERT_PATH, confirm_hold, hold};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, TestRequest, patch, put};

fn change_showing(key: u128, body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/showings/evening"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(100 + key)
        .json(body)
}

fn change_seats(key: u128, body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/showings/evening/seats"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(100 + key)
        .json(body)
}

#[tokio::test]
async fn patching_a_showing_returns_its_updated_state() {
    let instance = Instance::new().await;
    instance.open().await;
    let body = json!({"starts_at": "2027-01-08T19:00:00+09:00", "titles": {"ko": "저녁 회차"}, "time_zone": "Asia/Seoul"});
    let now = instance.send(&change_showing(1, &body)).await.expect_status(200);
    assert_eq!((&now["starts_at"], &now["cancelled"]), (&json!("2027-01-08T10:00:00Z"), &json!(false)));
    assert_eq!((&now["titles"]["ko"], &now["time_zone"]), (&json!("저녁 회차"), &json!("Asia/Seoul")));
    let without =
        instance.send(&change_showing(2, &json!({"time_zone": null, "titles": {}}))).await.expect_status(200);
    assert_eq!((without.get("time_zone"), without.get("titles")), (None, None));
    instance
        .send_expecting_refusal(change_showing(2, &json!({"title": "Another"})))
        .await
        .expect_problem(422, "id-reused");
    let unknown = patch(format!("{CONCERT_PATH}/showings/dawn"))
        .bearer(OPERATOR_KEY)
        .idempotency_key(3)
        .json(&json!({"cancelled": true}));
    instance.send_expecting_refusal(unknown).await.expect_problem(404, "unknown-showing");
}

#[tokio::test]
async fn a_cancelled_showing_refuses_holds_until_it_is_reinstated() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    assert_eq!(
        instance.send(&change_showing(1, &json!({"cancelled": true}))).await.expect_status(200)["cancelled"],
        true
    );
    instance.send_expecting_refusal(hold(3, &b, &["G8"])).await.expect_problem(409, "sale-over");
    instance.send(&change_showing(2, &json!({"cancelled": false}))).await.expect_status(200);
    // Cancelling the showing also cancelled its booking, so G7 is free.
    instance.send(&hold(3, &b, &["G7", "G8"])).await.expect_status(201);
}

#[tokio::test]
async fn free_seats_can_be_blocked_with_a_reason_and_unblocked() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&change_seats(1, &json!({"block": ["G7"], "reason": "a camera"}))).await.expect_status(200);
    let taken =
        instance.send_expecting_refusal(hold(1, &a, &["G7"])).await.expect_problem(409, "seats-taken");
    assert_eq!(taken["seats"], json!([{"seat": "G7", "why": "blocked"}]));
    instance.send(&change_seats(2, &json!({"free": ["G7"]}))).await.expect_status(200);
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance
        .send_expecting_refusal(change_seats(3, &json!({"block": ["G7"], "reason": "a camera"})))
        .await
        .expect_problem(409, "seats-taken");
}

#[tokio::test]
async fn an_invalid_showing_or_seat_change_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    instance.open().await;
    for (call, field) in [
        (change_showing(1, &json!({"title": ""})), "title"),
        (change_showing(1, &json!({"titles": {"Korean": "x"}})), "titles"),
        (change_showing(1, &json!({"titles": {"ko": " "}})), "titles.ko"),
        (change_showing(1, &json!({"starts_at": "tomorrow"})), "starts_at"),
        (change_showing(1, &json!({"time_zone": "Seoul"})), "time_zone"),
        (change_showing(1, &json!({"cancelled": "yes"})), "cancelled"),
        (change_seats(1, &json!({})), "free"),
        (change_seats(1, &json!({"free": []})), "free"),
        (change_seats(1, &json!({"free": ["G7"], "block": ["G8"], "reason": "x"})), "free"),
        (change_seats(1, &json!({"block": ["G7"]})), "free"),
        (change_seats(1, &json!({"block": ["G7"], "reason": " "})), "reason"),
        (change_seats(1, &json!({"block": ["G7", "G7"], "reason": "x"})), "seats[1]"),
    ] {
        let problem = instance.send_expecting_refusal(call).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    }
    instance
        .send_expecting_refusal(change_seats(1, &json!({"free": ["Z9"]})))
        .await
        .expect_problem(422, "unknown-seats");
    let plan = put(format!("{CONCERT_PATH}/showings/evening")).bearer(OPERATOR_KEY);
    let body = json!({"title": "Another", "starts_at": "2027-01-08T10:00:00Z", "plan": "hall-1"});
    instance.send_expecting_refusal(plan.json(&body)).await.expect_problem(422, "id-reused");
}
