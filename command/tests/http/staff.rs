//! Bookings after the sale: moved, let in, paid back.

use serde_json::{Value, json};

use crate::http::calls::{Call, MERCHANT, OPERATOR, id, patch, post, put};
use crate::http::instance::Instance;
use crate::http::scenes::{CONCERT, cancel, confirm, hold};

/// G7 is booked: its reference, and its code.
async fn booked() -> (Instance, String, String) {
    let instance = Instance::new().await;
    let [a] = instance.inside(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect(201);
    let booked = instance.send(&confirm(2, 1, "p-1")).await.expect(201);
    let code = post(format!("{CONCERT}/bookings/{}/code", id(2))).by(MERCHANT).json(&json!({}));
    let code = instance.send(&code).await.expect(200);
    (instance, booked["reference"].as_str().unwrap().to_owned(), code["code"].as_str().unwrap().to_owned())
}

fn check_in(n: u128, body: &Value) -> Call {
    put(format!("{CONCERT}/check-ins/{}", id(n))).by(OPERATOR).json(body)
}

fn move_to(body: &Value) -> Call {
    patch(format!("{CONCERT}/bookings/{}", id(2))).by(OPERATOR).key(50).json(body)
}

#[tokio::test]
async fn a_ticket_from_before_a_move_admits_once_to_the_new_seat() {
    let (instance, reference, code) = booked().await;
    assert_eq!(instance.send(&move_to(&json!({"seats": ["G5"]}))).await.expect(200)["reference"], reference);
    let elsewhere = instance.refused(check_in(10, &json!({"code": code, "showing": "late"}))).await;
    assert_eq!(elsewhere.problem(409, "other-showing")["showing"], "evening");
    let scan = check_in(10, &json!({"code": code, "door": "정문"}));
    assert_eq!(instance.send(&scan).await.expect(201)["seats"], json!(["G5"]));
    instance.send(&scan).await.expect(200);
    let typed = json!({"reference": reference.to_lowercase().replace('-', " ")});
    assert_eq!(instance.refused(check_in(11, &typed)).await.problem(409, "already-in")["door"], "정문");
}

#[tokio::test]
async fn what_is_cancelled_admits_nobody_and_the_second_who_pays_it_back_is_told() {
    let (instance, _, code) = booked().await;
    let paid = |by| put(format!("{CONCERT}/refunds/{}.0/payment", id(2))).by(by);
    instance.refused(paid(MERCHANT)).await.problem(404, "unknown-refund");
    instance.send(&cancel(2)).await.expect(200);
    instance.refused(check_in(10, &json!({"code": code}))).await.problem(409, "booking-cancelled");
    let first = instance.send(&paid(MERCHANT)).await.expect(201);
    assert_eq!(instance.send(&paid(OPERATOR)).await.expect(200)["paid_at"], first["paid_at"]);
}

#[tokio::test]
async fn nonsense_at_the_door_and_at_the_desk_is_refused_by_its_field() {
    let (instance, reference, code) = booked().await;
    for (call, field) in [
        (check_in(10, &json!({})), "reference"),
        (check_in(10, &json!({"reference": reference, "code": code})), "reference"),
        (check_in(10, &json!({"reference": "333-3334"})), "reference"),
        (check_in(10, &json!({"code": code[..code.len() - 2]})), "code"),
        (check_in(10, &json!({"code": code, "door": " "})), "door"),
        (check_in(10, &json!({"code": code, "door": "x".repeat(61)})), "door"),
        (check_in(10, &json!({"code": code, "at": "just now"})), "at"),
        (move_to(&json!({"seats": []})), "seats"),
        (move_to(&json!({"seats": ["G5"], "block": ""})), "block"),
    ] {
        let problem = instance.refused(call).await.problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    }
    instance.refused(check_in(10, &json!({"reference": id(3)}))).await.problem(404, "unknown-booking");
    instance.refused(move_to(&json!({"seats": ["Z9"]}))).await.problem(422, "unknown-seats");
    instance
        .refused(put(format!("{CONCERT}/refunds/{}/payment", id(2))).by(MERCHANT))
        .await
        .problem(400, "malformed");
}
