//! Tests of paying at the venue.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use usher_events::formats;
use usher_events::time::Timestamp;

use crate::http::fixtures::{CONCERT_PATH, hold, opening};
use crate::http::instance::Instance;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestRequest, post, put, test_id, visitor};

fn won(amount: u64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

fn booking_path() -> String {
    format!("{CONCERT_PATH}/bookings/{}", test_id(2))
}

/// Visitor `a` books two seats for 24,000 won without paying. Returns the booking.
async fn book_unpaid(instance: &Instance) -> Value {
    let mut body = opening(-1);
    body["policy"]["payment"] = json!("none");
    body["details"]["hall-1"]["category_prices"] = json!({"Prime": won(12_000)});
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    instance.send(&hold(1, &a, &["G2", "G3"])).await.expect_status(201);
    let confirm =
        put(booking_path()).bearer(&a.secret).json(&json!({"hold": test_id(1), "payment_reference": "none"}));
    instance.send(&confirm).await.expect_status(201)
}

fn pay(key: &str, id: u128, amount: u64) -> TestRequest {
    put(format!("{}/payment", booking_path()))
        .bearer(key)
        .idempotency_key(id)
        .json(&json!({"amount": won(amount)}))
}

fn check_in(query: &str, booking: &Value) -> TestRequest {
    let body = json!({"reference": booking["reference"], "showing": "evening"});
    put(format!("{CONCERT_PATH}/check-ins/{}{query}", test_id(10))).bearer(OPERATOR_KEY).json(&body)
}

#[tokio::test]
async fn the_ticket_and_the_door_show_the_amount_due_until_the_payment_is_recorded() {
    let instance = Instance::new().await;
    let booking = book_unpaid(&instance).await;
    assert_eq!(booking["due"], won(24_000));
    let code = post(format!("{}/code", booking_path())).bearer(OPERATOR_KEY).json(&json!({}));
    let code = instance.send(&code).await.expect_status(200);
    let ticket = post(format!("{CONCERT_PATH}/codes")).json(&json!({"code": code["code"]}));
    assert_eq!(instance.send(&ticket).await.expect_status(200)["due"], won(24_000));
    let scan = check_in("", &booking);
    let refused = instance.send_expecting_refusal(scan.clone()).await.expect_problem(409, "payment-due");
    assert_eq!((&refused["booking"], &refused["due"]), (&booking["booking"], &won(24_000)));
    assert_eq!(refused["places"], booking["places"]);

    assert_eq!(instance.send(&pay(OPERATOR_KEY, 50, 24_000)).await.expect_status(201).get("due"), None);
    assert_eq!(instance.send(&ticket).await.expect_status(200).get("due"), None);
    assert_eq!(instance.send(&scan).await.expect_status(201).get("due"), None);
}

#[tokio::test]
async fn a_door_can_admit_unpaid_guests_explicitly_and_an_invalid_unpaid_parameter_is_refused() {
    let instance = Instance::new().await;
    let booking = book_unpaid(&instance).await;
    instance
        .send_expecting_refusal(check_in("?unpaid=refused", &booking))
        .await
        .expect_problem(400, "malformed");
    assert_eq!(
        instance.send(&check_in("?unpaid=admit", &booking)).await.expect_status(201)["due"],
        won(24_000)
    );
}

#[tokio::test]
async fn a_venue_payment_is_refused_unless_staff_record_the_amount_that_is_still_due() {
    let instance = Instance::new().await;
    book_unpaid(&instance).await;
    for key in [visitor('a').secret.as_str(), MERCHANT_KEY] {
        instance.send_expecting_refusal(pay(key, 50, 24_000)).await.expect_problem(403, "forbidden");
    }
    let too_little = instance.send_expecting_refusal(pay(OPERATOR_KEY, 50, 12_000)).await;
    assert_eq!(too_little.expect_problem(409, "payment-due")["due"], won(24_000));
    instance.send(&pay(OPERATOR_KEY, 50, 24_000)).await.expect_status(201);
    instance.send(&pay(OPERATOR_KEY, 50, 24_000)).await.expect_status(200);
    instance.send_expecting_refusal(pay(OPERATOR_KEY, 51, 24_000)).await.expect_problem(409, "nothing-due");
}

#[tokio::test]
async fn a_venue_payment_is_refused_until_all_instances_can_read_its_event_format() {
    let format = Arc::new(AtomicU32::new(formats::NEWEST));
    let instance = Instance::with_config(|config| config.format = Arc::clone(&format)).await;
    book_unpaid(&instance).await;
    format.store(3, Ordering::Relaxed);
    instance
        .send_expecting_refusal(pay(OPERATOR_KEY, 50, 24_000))
        .await
        .expect_problem(503, "older-instances");
    format.store(formats::NEWEST, Ordering::Relaxed);
    instance.send(&pay(OPERATOR_KEY, 50, 24_000)).await.expect_status(201);
}

#[tokio::test]
async fn an_uploaded_payment_keeps_its_time_only_if_that_is_between_the_booking_and_the_upload() {
    for (ms_after_booking, is_kept) in [(0, true), (-1, false), (3_600_000, false)] {
        let instance = Instance::new().await;
        book_unpaid(&instance).await;
        let events = instance.records().await.into_iter().map(|record| record.event().unwrap());
        let booked_at =
            events.filter(|event| event.kind() == "BookingConfirmed").map(|event| event.at()).max().unwrap();
        let taken_at = Timestamp(booked_at.0 + ms_after_booking);
        // The upload must be in a later millisecond than the payment.
        tokio::time::sleep(Duration::from_millis(5)).await;

        let upload = put(format!("{}/payment?taken_at={taken_at}", booking_path()));
        let upload = upload.bearer(OPERATOR_KEY).idempotency_key(50).json(&json!({"amount": won(24_000)}));
        instance.send(&upload).await.expect_status(201);

        let recorded = instance.records().await.iter().find_map(|record| record.metadata().taken_at);
        assert_eq!(recorded, is_kept.then_some(taken_at), "{ms_after_booking} ms");
    }
}
