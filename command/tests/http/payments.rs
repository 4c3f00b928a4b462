//! Tests of payments in progress, which lock a hold's seats.

use serde_json::json;

use crate::http::fixtures::{CONCERT_PATH, confirm_hold, enter, hold, opening, release_hold, swap_seats};
use crate::http::instance::Instance;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestRequest, delete, put, test_id};

fn payment_path(hold: u128, payment: u128) -> String {
    format!("{CONCERT_PATH}/holds/{}/payments/{}", test_id(hold), test_id(payment))
}

fn start_payment(hold: u128, n: u128, credential: &str) -> TestRequest {
    put(payment_path(hold, n)).bearer(credential)
}

fn end_payment(hold: u128, n: u128) -> TestRequest {
    delete(payment_path(hold, n)).bearer(MERCHANT_KEY)
}

#[tokio::test]
async fn seats_cannot_be_swapped_while_a_payment_is_in_progress() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    instance.send(&hold(1, &a, &["G7", "G8"])).await.expect_status(201);
    let paying = instance.send(&start_payment(1, 2, &a.secret)).await.expect_status(201);
    assert_eq!((&paying["paying"], &paying["seats"]), (&json!(true), &json!(["G7", "G8"])));
    assert_eq!(instance.send(&start_payment(1, 2, &a.secret)).await.expect_status(200)["paying"], true);
    instance
        .send_expecting_refusal(swap_seats(1, 3, &a, &["G2"]))
        .await
        .expect_problem(409, "payment-under-way");
    instance
        .send_expecting_refusal(end_payment(1, 2).bearer(&a.secret))
        .await
        .expect_problem(403, "forbidden");
    for _ in 0..2 {
        assert_eq!(instance.send(&end_payment(1, 2)).await.expect_status(200)["paying"], false);
    }
    instance.send(&swap_seats(1, 4, &a, &["G2"])).await.expect_status(200);
    instance.send_expecting_refusal(start_payment(1, 5, &b.secret)).await.expect_problem(404, "unknown-hold");
    instance.send_expecting_refusal(start_payment(1, 2, &b.secret)).await.expect_problem(404, "unknown-hold");
}

#[tokio::test]
async fn a_payment_can_be_started_by_the_shop_or_with_a_pass_and_ends_with_its_hold() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let pass = instance.send(&enter(&a)).await.expect_status(200)["pass"].as_str().unwrap().to_owned();
    instance.send(&start_payment(1, 2, &pass)).await.expect_status(201);
    instance.send(&start_payment(1, 3, MERCHANT_KEY)).await.expect_status(201);
    instance.send(&start_payment(1, 4, OPERATOR_KEY)).await.expect_status(201);
    assert_eq!(instance.send(&release_hold(1, &a)).await.expect_status(200)["paying"], false);
    instance.send_expecting_refusal(start_payment(1, 5, MERCHANT_KEY)).await.expect_problem(409, "hold-over");
}

#[tokio::test]
async fn a_confirmation_must_list_its_seats_if_the_policy_requires_it() {
    let instance = Instance::new().await;
    let mut body = opening(-1);
    body["policy"]["booking_names_seats"] = json!(true);
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let refused =
        instance.send_expecting_refusal(confirm_hold(2, 1, "p-1")).await.expect_problem(422, "invalid");
    assert_eq!(refused["field"], "seats");
    let named = json!({"hold": test_id(1), "payment_reference": "p-1", "seats": ["G7"]});
    instance.send(&confirm_hold(2, 1, "p-1").json(&named)).await.expect_status(201);
}
