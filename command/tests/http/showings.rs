//! Showings and seats after the opening was announced.

use serde_json::{Value, json};

use crate::http::calls::{Call, OPERATOR, patch, put};
use crate::http::instance::Instance;
use crate::http::scenes::{CONCERT, confirm, hold};

fn change(key: u128, body: &Value) -> Call {
    patch(format!("{CONCERT}/showings/evening")).by(OPERATOR).key(100 + key).json(body)
}

fn seats(key: u128, body: &Value) -> Call {
    patch(format!("{CONCERT}/showings/evening/seats")).by(OPERATOR).key(100 + key).json(body)
}

#[tokio::test]
async fn a_showing_with_a_wrong_time_is_corrected_and_answers_as_it_is_now() {
    let instance = Instance::new().await;
    instance.open().await;
    let body = json!({"starts_at": "2027-01-08T19:00:00+09:00", "titles": {"ko": "저녁 회차"}, "time_zone": "Asia/Seoul"});
    let now = instance.send(&change(1, &body)).await.expect(200);
    assert_eq!((&now["starts_at"], &now["cancelled"]), (&json!("2027-01-08T10:00:00Z"), &json!(false)));
    assert_eq!((&now["titles"]["ko"], &now["time_zone"]), (&json!("저녁 회차"), &json!("Asia/Seoul")));
    let without = instance.send(&change(2, &json!({"time_zone": null, "titles": {}}))).await.expect(200);
    assert_eq!((without.get("time_zone"), without.get("titles")), (None, None));
    instance.refused(change(2, &json!({"title": "Another"}))).await.problem(422, "id-reused");
    let unknown =
        patch(format!("{CONCERT}/showings/dawn")).by(OPERATOR).key(3).json(&json!({"cancelled": true}));
    instance.refused(unknown).await.problem(404, "unknown-showing");
}

#[tokio::test]
async fn a_showing_that_is_called_off_is_not_booked_any_more_until_it_is_back_on() {
    let instance = Instance::new().await;
    let [a, b] = instance.inside(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    instance.send(&confirm(2, 1, "p-1")).await.expect(201);
    assert_eq!(instance.send(&change(1, &json!({"cancelled": true}))).await.expect(200)["cancelled"], true);
    instance.refused(hold(3, &b, &["G8"])).await.problem(409, "sale-over");
    instance.send(&change(2, &json!({"cancelled": false}))).await.expect(200);
    // What was booked has been cancelled meanwhile.
    instance.send(&hold(3, &b, &["G7", "G8"])).await.expect(201);
}

#[tokio::test]
async fn seats_go_off_sale_with_a_reason_and_on_sale_at_any_time() {
    let instance = Instance::new().await;
    let [a] = instance.inside(['a']).await;
    instance.send(&seats(1, &json!({"block": ["G7"], "reason": "a camera"}))).await.expect(200);
    let taken = instance.refused(hold(1, &a, &["G7"])).await.problem(409, "seats-taken");
    assert_eq!(taken["seats"], json!([{"seat": "G7", "why": "blocked"}]));
    instance.send(&seats(2, &json!({"free": ["G7"]}))).await.expect(200);
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    instance
        .refused(seats(3, &json!({"block": ["G7"], "reason": "a camera"})))
        .await
        .problem(409, "seats-taken");
}

#[tokio::test]
async fn what_cannot_be_changed_is_refused_by_its_field() {
    let instance = Instance::new().await;
    instance.open().await;
    for (call, field) in [
        (change(1, &json!({"title": ""})), "title"),
        (change(1, &json!({"titles": {"Korean": "x"}})), "titles"),
        (change(1, &json!({"titles": {"ko": " "}})), "titles.ko"),
        (change(1, &json!({"starts_at": "tomorrow"})), "starts_at"),
        (change(1, &json!({"time_zone": "Seoul"})), "time_zone"),
        (change(1, &json!({"cancelled": "yes"})), "cancelled"),
        (seats(1, &json!({})), "free"),
        (seats(1, &json!({"free": []})), "free"),
        (seats(1, &json!({"free": ["G7"], "block": ["G8"], "reason": "x"})), "free"),
        (seats(1, &json!({"block": ["G7"]})), "free"),
        (seats(1, &json!({"block": ["G7"], "reason": " "})), "reason"),
        (seats(1, &json!({"block": ["G7", "G7"], "reason": "x"})), "seats[1]"),
    ] {
        let problem = instance.refused(call).await.problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    }
    instance.refused(seats(1, &json!({"free": ["Z9"]}))).await.problem(422, "unknown-seats");
    let plan = put(format!("{CONCERT}/showings/evening")).by(OPERATOR);
    let body = json!({"title": "Another", "starts_at": "2027-01-08T10:00:00Z", "plan": "hall-1"});
    instance.refused(plan.json(&body)).await.problem(422, "id-reused");
}
