//! Tests of settling payments and cancelling bookings.

use axum::http::Method;
use serde_json::json;

use crate::http::fixtures::{
    CONCERT_PATH, cancel_booking, cancel_seat, confirm_hold, enter, extend_hold, hold, opening,
    opening_in_hall, release_hold, swap_seats,
};
use crate::http::instance::Instance;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestRequest, post, put, test_id};

#[tokio::test]
async fn a_paid_hold_is_booked_once_even_if_retried_with_another_booking_id() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    let booked = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    assert_eq!(booked["booking"], test_id(2).to_string());
    assert_eq!((&booked["state"], &booked["late"]), (&json!("booked"), &json!(false)));
    assert_eq!((&booked["showing"], &booked["seats"]), (&json!("evening"), &json!(["G7", "G8"])));
    let before = instance.event_count().await;
    for booking in [2, 3] {
        let repeated = instance.send(&confirm_hold(booking, 1, "p-1")).await.expect_status(200);
        assert_eq!(repeated["booking"], test_id(2).to_string());
    }
    assert_eq!(instance.event_count().await, before);
    instance.send_expecting_refusal(enter(&a)).await.expect_problem(410, "gone");
}

#[tokio::test]
async fn a_payment_for_an_unbookable_hold_gets_refund_due_even_when_retried() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&release_hold(1, &a)).await.expect_status(200);
    let due = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_problem(409, "refund-due");
    assert_eq!((&due["reason"], &due["payment_reference"]), (&json!("hold-released"), &json!("p-1")));
    assert_eq!((&due["booking"], &due["hold"]), (&json!(test_id(2)), &json!(test_id(1))));
    for booking in [2, 3] {
        let repeated = instance
            .send_expecting_refusal(confirm_hold(booking, 1, "p-1"))
            .await
            .expect_problem(409, "refund-due");
        assert_eq!(repeated["booking"], test_id(2).to_string());
    }
    instance.send(&hold(4, &b, &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(5, 4, "p-2")).await.expect_status(201);
    let twice = instance.send(&confirm_hold(6, 4, "p-3")).await.expect_problem(409, "refund-due");
    assert_eq!(twice["reason"], "already-booked");
}

#[tokio::test]
async fn a_payment_for_seats_that_differ_from_the_hold_must_be_refunded() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G6", "G7"])).await.expect_status(201);
    instance.send(&swap_seats(1, 7, &a, &["G7"])).await.expect_status(200);
    let paid = |booking, reference: &str, seats: &[&str]| {
        let body = json!({"hold": test_id(1), "payment_reference": reference, "seats": seats});
        confirm_hold(booking, 1, reference).json(&body)
    };
    let due = instance.send(&paid(2, "p-1", &["G6", "G7"])).await.expect_problem(409, "refund-due");
    assert_eq!(due["reason"], "other-seats");
    let booked = instance.send(&paid(3, "p-2", &["G7"])).await.expect_status(201);
    assert_eq!(booked["seats"], json!(["G7"]));
}

#[tokio::test]
async fn a_payment_for_an_unknown_hold_gets_404() {
    let instance = Instance::new().await;
    instance.open().await;
    instance.send_expecting_refusal(confirm_hold(2, 1, "p-1")).await.expect_problem(404, "unknown-hold");
}

#[tokio::test]
async fn visitors_confirm_only_their_own_holds_and_only_if_no_payment_is_required() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance
        .send_expecting_refusal(confirm_hold(2, 1, "p-1").bearer(&a.secret))
        .await
        .expect_problem(403, "merchant-confirms");

    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["payment"] = json!("none");
    instance.open_with(body).await;
    let [a, b] = instance.join_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance
        .send_expecting_refusal(confirm_hold(2, 1, "p-1").bearer(&b.secret))
        .await
        .expect_problem(404, "unknown-hold");
    instance.send(&confirm_hold(2, 1, "p-1").bearer(&a.secret)).await.expect_status(201);
    instance
        .send_expecting_refusal(confirm_hold(2, 1, "p-1").bearer(&b.secret))
        .await
        .expect_problem(404, "unknown-hold");
    instance
        .send_expecting_refusal(confirm_hold(3, 1, "p-2").bearer(&a.secret))
        .await
        .expect_problem(409, "hold-booked");
}

#[tokio::test]
async fn a_cancelled_booking_frees_its_seats_and_stays_cancelled() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    instance.send_expecting_refusal(release_hold(1, &a)).await.expect_problem(409, "hold-booked");
    instance.send_expecting_refusal(extend_hold(1, 9, &a)).await.expect_problem(409, "hold-booked");
    let cancelled = instance.send(&cancel_booking(2)).await.expect_status(200);
    assert_eq!((&cancelled["state"], &cancelled["seats"]), (&json!("cancelled"), &json!([])));
    for by in [MERCHANT_KEY, OPERATOR_KEY] {
        assert_eq!(
            instance.send(&cancel_booking(2).bearer(by)).await.expect_status(200)["state"],
            "cancelled"
        );
    }
    instance.send(&hold(3, &b, &["G7"])).await.expect_status(201);
    let repeated = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(200);
    assert_eq!(repeated["state"], "cancelled");
}

#[tokio::test]
async fn cancelling_one_seat_keeps_the_booking_and_its_reference() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    let booked = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    for by in [MERCHANT_KEY, OPERATOR_KEY] {
        let left = instance.send(&cancel_seat(2, "G7").bearer(by)).await.expect_status(200);
        assert_eq!((&left["state"], &left["seats"]), (&json!("booked"), &json!(["G8"])));
        assert_eq!(left["reference"], booked["reference"]);
    }
    instance.send(&hold(3, &b, &["G7"])).await.expect_status(201);
    instance.send_expecting_refusal(hold(4, &b, &["G8"])).await.expect_problem(409, "seats-taken");
    instance.send_expecting_refusal(cancel_seat(2, "G6")).await.expect_problem(422, "unknown-seats");
    instance.send_expecting_refusal(cancel_seat(3, "G7")).await.expect_problem(404, "unknown-booking");
    instance
        .send_expecting_refusal(cancel_seat(2, "G8").bearer(&a.secret))
        .await
        .expect_problem(403, "merchant-cancels");
}

#[tokio::test]
async fn cancelling_an_unknown_booking_gets_404() {
    let instance = Instance::new().await;
    instance.open().await;
    instance.send_expecting_refusal(cancel_booking(2)).await.expect_problem(404, "unknown-booking");
}

#[tokio::test]
async fn a_booking_id_cannot_be_reused() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&hold(2, &b, &["G6"])).await.expect_status(201);
    instance.send(&confirm_hold(3, 1, "p-1")).await.expect_status(201);
    instance.send_expecting_refusal(confirm_hold(3, 2, "p-2")).await.expect_problem(422, "id-reused");
    instance.send_expecting_refusal(hold(3, &b, &["G5"])).await.expect_problem(409, "id-in-use");
}

#[tokio::test]
async fn door_codes_are_refused_for_other_visitors_and_cancelled_bookings() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    let code = |by: &str| {
        let path = format!("{CONCERT_PATH}/bookings/{}/code", test_id(2));
        TestRequest { method: Method::POST, ..put(path).json(&json!({})) }.bearer(by)
    };
    let shown = instance.send(&code(&a.secret)).await.expect_status(200);
    assert_eq!(shown["code"].as_str().unwrap().split('.').count(), 3);
    let (size, first) = (shown["qr_size"].as_u64().unwrap(), &shown["qr"].as_str().unwrap()[..7]);
    assert!((45..80).contains(&size) && first == "M0 0.5h", "{size} {first}");
    assert_eq!(instance.send(&code(MERCHANT_KEY)).await.expect_status(200)["code"], shown["code"]);
    instance.send_expecting_refusal(code(&b.secret)).await.expect_problem(404, "unknown-booking");
    instance.send(&cancel_booking(2)).await.expect_status(200);
    instance.send_expecting_refusal(code(&a.secret)).await.expect_problem(409, "booking-cancelled");
}

#[tokio::test]
async fn a_door_code_looks_up_its_booking_without_credentials_and_invalid_codes_get_404() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    let booked = instance.send(&confirm_hold(2, 1, "p-1")).await.expect_status(201);
    let shown =
        post(format!("{CONCERT_PATH}/bookings/{}/code", test_id(2))).bearer(MERCHANT_KEY).json(&json!({}));
    let code = instance.send(&shown).await.expect_status(200)["code"].as_str().unwrap().to_owned();
    let find = |code: &str| post(format!("{CONCERT_PATH}/codes")).json(&json!({"code": code}));
    let found = instance.send(&find(&code)).await.expect_status(200);
    for field in ["booking", "reference", "showing", "seats"] {
        assert_eq!(found[field], booked[field], "{field}");
    }
    assert!(found.get("payment_reference").is_none() && found.get("hold").is_none());
    for other in ["", "x", &code[..code.len() - 2], &"x".repeat(3_000), &a.secret] {
        instance.send_expecting_refusal(find(other)).await.expect_problem(404, "unknown-booking");
    }
    let elsewhere = || post("/v1/openings/other/codes").json(&json!({"code": code}));
    instance.send_expecting_refusal(elsewhere()).await.expect_problem(404, "unknown-opening");
    instance
        .send(&put("/v1/openings/other").bearer(OPERATOR_KEY).json(&opening_in_hall("Hall 2", 3_600)))
        .await
        .expect_status(201);
    instance.send_expecting_refusal(elsewhere()).await.expect_problem(404, "unknown-booking");
    instance.send(&cancel_seat(2, "G7")).await.expect_status(200);
    assert_eq!(instance.send(&find(&code)).await.expect_status(200)["seats"], json!(["G8"]));
    instance.send(&cancel_booking(2)).await.expect_status(200);
    instance.send_expecting_refusal(find(&code)).await.expect_problem(409, "booking-cancelled");
}
