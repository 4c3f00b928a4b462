//! Tests of passes: how they are issued on entry and what they authorise.

use axum::http::header;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use tower::ServiceExt;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_http::pass::Visit;

use crate::http::fixtures::{
    CONCERT_PATH, confirm_hold, enter, extend_hold, hold, join, leave_window, release_hold,
};
use crate::http::instance::{Instance, pass_keys};
use crate::http::requests::{MERCHANT_KEY, TestRequest, Visitor, delete, get, put, test_id, visitor};

fn with_pass(call: TestRequest, pass: &str) -> TestRequest {
    call.bearer(pass)
}

async fn fetch_pass(instance: &Instance, visitor: &Visitor) -> String {
    instance.send(&enter(visitor)).await.expect_status(200)["pass"].as_str().unwrap().to_owned()
}

/// Signs a pass for `visitor` with a chosen opening, issuer, key and time offset.
fn signed_pass(visitor: &Visitor, opening: &str, issuer: &str, letter: char, at_s: i64) -> String {
    let opening = OpeningId::new(opening).unwrap();
    let ticket: Ticket = visitor.ticket.parse().unwrap();
    let now = Timestamp(Timestamp::now().0 + at_s * 1_000);
    let visit = Visit { opening: &opening, ticket, leave_by: now.plus_s(600), max_seats: 4 };
    pass_keys(issuer, letter).sign(visit, now).unwrap()
}

#[tokio::test]
async fn entering_returns_a_pass_that_describes_the_visit() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let entered = instance.send(&enter(&a)).await;
    assert_eq!(entered.headers[header::CACHE_CONTROL], "no-store");
    let entered = entered.expect_status(200);
    let opening = OpeningId::new("concert").unwrap();
    let pass = entered["pass"].as_str().unwrap();
    let claims = pass_keys("usher", 'p').verify(pass, &opening, Timestamp::now()).unwrap();
    assert_eq!((claims.sub.to_string(), claims.max_seats), (a.ticket.clone(), 4));
    assert_eq!(claims.exp - claims.iat, 60);
    assert_eq!(entered["max_seats"], 4);
    assert_ne!(fetch_pass(&instance, &a).await, pass, "each request must return a new pass");
}

#[tokio::test]
async fn the_pass_keys_are_public_and_cacheable() {
    let instance = Instance::new().await;
    let call = get("/.well-known/jwks.json");
    let response = instance.router.clone().oneshot(call.to_http_request()).await.unwrap();
    assert_eq!(response.status(), 200);
    assert_eq!(response.headers()[header::CACHE_CONTROL], "public, max-age=300");
    let body = response.into_body().collect().await.unwrap().to_bytes();
    let keys: Value = serde_json::from_slice(&body).unwrap();
    let key = &keys["keys"][0];
    assert_eq!((&key["kid"], &key["kty"], &key["crv"]), (&json!("test"), &json!("OKP"), &json!("Ed25519")));
    assert_eq!(keys["keys"].as_array().unwrap().len(), 1);
}

#[tokio::test]
async fn a_pass_authorises_creating_extending_and_releasing_its_visitors_holds() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let (of_a, of_b) = (fetch_pass(&instance, &a).await, fetch_pass(&instance, &b).await);
    instance.send(&with_pass(hold(1, &a, &["G7"]), &of_a)).await.expect_status(201);
    // The secret and the pass identify the same visitor, so this is a retry.
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(200);
    instance.send(&with_pass(extend_hold(1, 2, &a), &of_a)).await.expect_status(201);
    instance
        .send_expecting_refusal(with_pass(release_hold(1, &b), &of_b))
        .await
        .expect_problem(404, "unknown-hold");
    assert_eq!(
        instance.send(&with_pass(release_hold(1, &a), &of_a)).await.expect_status(200)["state"],
        "released"
    );
}

#[tokio::test]
async fn a_pass_or_merchant_key_can_renew_and_end_a_visit_but_not_start_one() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    let pass = fetch_pass(&instance, &a).await;
    for call in [enter(&b), leave_window(&b)] {
        instance.send_expecting_refusal(call.bearer(&pass)).await.expect_problem(403, "forbidden");
    }
    for (visitor, credential) in [(&a, pass.as_str()), (&b, MERCHANT_KEY)] {
        let renewed = instance.send(&enter(visitor).bearer(credential)).await.expect_status(200);
        assert!(renewed["pass"].as_str().is_some_and(|renewed| renewed != pass), "{renewed}");
        assert_eq!(
            instance.send(&leave_window(visitor).bearer(credential)).await.expect_status(200)["state"],
            "left"
        );
        instance.send(&enter(visitor).bearer(credential)).await.expect_problem(410, "gone");
    }
    instance.send(&join(&visitor('c'))).await.expect_status(201);
    instance.send(&enter(&visitor('c')).bearer(MERCHANT_KEY)).await.expect_problem(403, "not-inside");
}

#[tokio::test]
async fn a_pass_is_rejected_for_leaving_the_queue_bookings_and_heartbeats() {
    let instance = Instance::new().await;
    let mut body = crate::http::fixtures::opening(-1);
    body["policy"]["payment"] = json!("none");
    instance.open_with(body).await;
    let [a] = instance.join_and_enter(['a']).await;
    let pass = fetch_pass(&instance, &a).await;
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
    let ticket = format!("{CONCERT_PATH}/tickets/{}", a.ticket);
    for call in [
        delete(ticket),
        confirm_hold(2, 1, "p-1"),
        delete(format!("{CONCERT_PATH}/bookings/{}", test_id(2))),
        crate::http::fixtures::heartbeat_request(&a),
    ] {
        instance.send_expecting_refusal(with_pass(call, &pass)).await.expect_problem(401, "unauthorized");
    }
    let in_url = put(format!("{CONCERT_PATH}/holds/{}?pass={pass}", test_id(3)));
    instance.send_expecting_refusal(in_url).await.expect_problem(401, "unauthorized");
}

#[tokio::test]
async fn an_invalid_pass_is_refused_with_a_reason() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let good = fetch_pass(&instance, &a).await;
    let (message, signature) = good.rsplit_once('.').unwrap();
    for (pass, reason) in [
        (signed_pass(&a, "play-1", "usher", 'p', 0), "audience"),
        (signed_pass(&a, "concert", "another", 'p', 0), "issuer"),
        (signed_pass(&a, "concert", "usher", 'q', 0), "signature"),
        (signed_pass(&a, "concert", "usher", 'p', -61), "expired"),
        (format!("{message}."), "signature"),
        (format!("{message}.{signature}A"), "signature"),
        (format!("{good}{}", "A".repeat(4_096)), "malformed"),
        ("a.b.c".to_owned(), "malformed"),
    ] {
        let response = instance.send_expecting_refusal(with_pass(hold(1, &a, &["G7"]), &pass)).await;
        assert_eq!(response.headers["www-authenticate"], "Bearer");
        assert_eq!(response.expect_problem(401, "pass-refused")["reason"], reason, "{pass}");
    }
    instance.send(&with_pass(hold(1, &a, &["G7"]), &good)).await.expect_status(201);
}

#[tokio::test]
async fn after_a_visit_ends_no_pass_is_issued_and_the_old_one_cannot_hold_seats() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let pass = fetch_pass(&instance, &a).await;
    let left = instance.send(&leave_window(&a)).await.expect_status(200);
    assert!(left.get("pass").is_none(), "{left}");
    instance.send_expecting_refusal(enter(&a)).await.expect_problem(410, "gone");
    instance.send_expecting_refusal(with_pass(hold(1, &a, &["G7"]), &pass)).await.expect_problem(410, "gone");
}
