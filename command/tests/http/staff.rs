//! Tests of moving, checking in and refunding bookings.

use serde_json::{Value, json};

use crate::http::fixtures::{CONCERT_PATH, cancel_booking, confirm_hold, hold};
use crate::http::instance::Instance;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestRequest, patch, post, put, test_id};

/// Starts an instance with seat G7 booked, and returns it with the booking's reference and door code.
async fn instance_with_booking() -> (Instance, String, String) {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let booked = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    let code =
        post(format!("{CONCERT_PATH}/bookings/{}/code", test_id(2))).bearer(MERCHANT_KEY).json(&json!({}));
    let code = instance.send(&code).await.expect_status(200);
    (instance, booked["reference"].as_str().unwrap().to_owned(), code["code"].as_str().unwrap().to_owned())
}

fn check_in(n: u128, body: &Value) -> TestRequest {
    put(format!("{CONCERT_PATH}/check-ins/{}", test_id(n))).bearer(OPERATOR_KEY).json(body)
}

fn move_booking(body: &Value) -> TestRequest {
    patch(format!("{CONCERT_PATH}/bookings/{}", test_id(2)))
        .bearer(OPERATOR_KEY)
        .idempotency_key(50)
        .json(body)
}

#[tokio::test]
async fn a_door_code_still_checks_in_once_after_its_booking_moves_to_another_seat() {
    let (instance, reference, code) = instance_with_booking().await;
    assert_eq!(
        instance.send(&move_booking(&json!({"seats": ["G5"]}))).await.expect_status(200)["reference"],
        reference
    );
    let elsewhere =
        instance.send_expecting_refusal(check_in(10, &json!({"code": code, "showing": "late"}))).await;
    assert_eq!(elsewhere.expect_problem(409, "other-showing")["showing"], "evening");
    let early = instance.send_expecting_refusal(check_in(10, &json!({"code": code}))).await;
    assert_eq!(early.expect_problem(409, "wrong-time")["showing"], "evening");
    let scan = check_in(10, &json!({"code": code, "door": "정문", "showing": "evening"}));
    assert_eq!(instance.send(&scan).await.expect_status(201)["seats"], json!(["G5"]));
    instance.send(&scan).await.expect_status(200);
    let typed = json!({"reference": reference.to_lowercase().replace('-', " ")});
    assert_eq!(
        instance.send_expecting_refusal(check_in(11, &typed)).await.expect_problem(409, "already-in")["door"],
        "정문"
    );
}

#[tokio::test]
async fn a_cancelled_booking_cannot_check_in_and_its_refund_is_marked_paid_once() {
    let (instance, _, code) = instance_with_booking().await;
    let paid = |by| put(format!("{CONCERT_PATH}/refunds/{}.0/payment", test_id(2))).bearer(by);
    instance.send_expecting_refusal(paid(MERCHANT_KEY)).await.expect_problem(404, "unknown-refund");
    instance.send(&cancel_booking(2)).await.expect_status(200);
    instance
        .send_expecting_refusal(check_in(10, &json!({"code": code})))
        .await
        .expect_problem(409, "booking-cancelled");
    let first = instance.send(&paid(MERCHANT_KEY)).await.expect_status(201);
    assert_eq!(instance.send(&paid(MERCHANT_KEY)).await.expect_status(200)["paid_at"], first["paid_at"]);
    let second_payer = instance.send_expecting_refusal(paid(OPERATOR_KEY)).await;
    assert_eq!(second_payer.expect_problem(409, "already-repaid")["paid_at"], first["paid_at"]);
}

#[tokio::test]
async fn invalid_check_ins_and_booking_moves_are_refused_naming_the_field() {
    let (instance, reference, code) = instance_with_booking().await;
    for (call, field) in [
        (check_in(10, &json!({})), "reference"),
        (check_in(10, &json!({"reference": reference, "code": code})), "reference"),
        (check_in(10, &json!({"reference": "333-3334"})), "reference"),
        (check_in(10, &json!({"code": code[..code.len() - 2]})), "code"),
        (check_in(10, &json!({"code": code, "door": " "})), "door"),
        (check_in(10, &json!({"code": code, "door": "x".repeat(61)})), "door"),
        (check_in(10, &json!({"code": code, "at": "just now"})), "at"),
        (move_booking(&json!({"seats": []})), "seats"),
        (move_booking(&json!({"seats": ["G5"], "block": ""})), "block"),
    ] {
        let problem = instance.send_expecting_refusal(call).await.expect_problem(422, "invalid");
        assert_eq!(problem["field"], field, "{problem}");
    }
    instance
        .send_expecting_refusal(check_in(10, &json!({"reference": test_id(3)})))
        .await
        .expect_problem(404, "unknown-booking");
    instance
        .send_expecting_refusal(move_booking(&json!({"seats": ["Z9"]})))
        .await
        .expect_problem(422, "unknown-seats");
    instance
        .send_expecting_refusal(
            put(format!("{CONCERT_PATH}/refunds/{}/payment", test_id(2))).bearer(MERCHANT_KEY),
        )
        .await
        .expect_problem(400, "malformed");
}
