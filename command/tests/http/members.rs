//! Tests of what belongs to a member rather than a device: their place, their tickets and their right to cancel.

use serde_json::{Value, json};
use usher_command::writer::Reply;
use usher_events::ids::{Hash, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_opening::{Command, Joiner, Request};

use crate::http::claims::{ClaimsFixture, claim_for, join_as, sign_claims, unix_time_from_now, with_claim};
use crate::http::fixtures::{CONCERT_PATH, admit, cancel_booking, confirm_hold, enter, hold, join, opening};
use crate::http::forwarding::start_owner_and_non_owner;
use crate::http::instance::Instance;
use crate::http::requests::{MERCHANT_KEY, OPERATOR_KEY, TestRequest, patch, post, put, test_id, visitor};

/// An opening that anyone may join, and whose policy says nothing about members.
async fn sale_with_member_tickets() -> ClaimsFixture {
    let shop = ClaimsFixture::with_member_tickets().await;
    shop.instance.open_with(opening(-1)).await;
    shop
}

/// Makes booking number `booking` in a visit of its own.
async fn book(instance: &Instance, device: char, person: &str, booking: u128, seats: &[&str]) -> Value {
    instance.send(&join_as(device, person)).await.expect_status(201);
    instance.send(&admit(100 + booking, 1)).await.expect_status(201);
    instance.send(&enter(&visitor(device))).await.expect_status(201);
    instance.send(&hold(200 + booking, &visitor(device), seats)).await.expect_status(201);
    instance.send(&confirm_hold(booking, 200 + booking, "paid")).await.expect_status(201)
}

fn lookup(claim: &str) -> TestRequest {
    with_claim(post(format!("{CONCERT_PATH}/member-tickets")), claim)
}

async fn tickets_of(instance: &Instance, person: &str) -> Vec<Value> {
    let response = instance.send(&lookup(&claim_for(person))).await;
    assert_eq!(response.header("cache-control"), "no-store");
    response.expect_status(200)["tickets"].as_array().unwrap().clone()
}

fn details(device: char) -> TestRequest {
    post(format!("{CONCERT_PATH}/tickets/{}/details", visitor(device).ticket)).bearer(&visitor(device).secret)
}

fn check_in(body: &Value) -> TestRequest {
    put(format!("{CONCERT_PATH}/check-ins/{}", test_id(300))).bearer(OPERATOR_KEY).json(body)
}

fn cancel_for_visitor(booking: u128) -> TestRequest {
    post(format!("{CONCERT_PATH}/bookings/{}/visitor-cancellation", test_id(booking))).bearer(MERCHANT_KEY)
}

async fn allow_cancelling_until(instance: &Instance, seconds: u32) {
    let change = patch(format!("{CONCERT_PATH}/policy")).bearer(OPERATOR_KEY);
    let change = change.idempotency_key(400 + u128::from(seconds)).json(&json!({"cancel_until_s": seconds}));
    instance.send(&change).await.expect_status(200);
}

#[tokio::test]
async fn the_next_member_on_a_browser_cannot_join_with_the_stored_queue_ticket() {
    let shop = ClaimsFixture::with_open_opening().await;
    let instance = &shop.instance;
    instance.send(&join_as('a', "kim")).await.expect_status(201);
    instance.send_expecting_refusal(join_as('a', "lee")).await.expect_problem(409, "id-in-use");
    instance.send(&join_as('a', "kim")).await.expect_status(200);
    assert_eq!(instance.send(&join_as('b', "lee")).await.expect_status(201)["number"], 2);
}

#[tokio::test]
async fn a_device_learns_whose_queue_ticket_it_has_without_joining() {
    let shop = sale_with_member_tickets().await;
    let instance = &shop.instance;
    instance.send(&join_as('a', "kim")).await.expect_status(201);
    instance.send(&join(&visitor('b'))).await.expect_status(201);
    for (device, person, expected) in
        [('a', "kim", Some(true)), ('a', "lee", Some(false)), ('b', "kim", None)]
    {
        let found = instance.send(&with_claim(details(device), &claim_for(person))).await.expect_status(200);
        assert_eq!(found["same_person"], json!(expected), "{person} on {device}");
    }
    let unknown = with_claim(details('c'), &claim_for("kim"));
    instance.send_expecting_refusal(unknown).await.expect_problem(404, "unknown-ticket");
    instance.send(&with_claim(details('a'), "a.b.c")).await.expect_problem(403, "claim-refused");
}

#[tokio::test]
async fn a_member_gets_the_valid_tickets_of_all_their_visits_also_after_the_close() {
    let shop = sale_with_member_tickets().await;
    let instance = &shop.instance;
    book(instance, 'a', "kim", 1, &["G2"]).await;
    book(instance, 'b', "lee", 2, &["G3"]).await;
    book(instance, 'c', "kim", 3, &["G4"]).await;
    book(instance, 'd', "kim", 4, &["G5"]).await;
    instance.send(&cancel_booking(3)).await.expect_status(200);
    let close = post(format!("{CONCERT_PATH}/close")).bearer(OPERATOR_KEY).idempotency_key(9);
    instance.send(&close).await.expect_status(200);
    let events = instance.event_count().await;
    for (person, seats) in [("kim", json!([["G2"], ["G5"]])), ("lee", json!([["G3"]])), ("max", json!([]))] {
        let tickets = tickets_of(instance, person).await;
        assert_eq!(tickets.iter().map(|ticket| ticket["seats"].clone()).collect::<Value>(), seats);
    }
    assert_eq!(instance.event_count().await, events, "a lookup must not use up a visit");
}

#[tokio::test]
async fn a_members_ticket_admits_them_then_shows_as_used_and_reveals_no_more_than_its_code() {
    let shop = sale_with_member_tickets().await;
    let instance = &shop.instance;
    book(instance, 'a', "kim", 1, &["G2", "G3"]).await;
    let unused = tickets_of(instance, "kim").await.remove(0);
    assert_eq!(unused.get("check_ins"), None);
    instance
        .send(&check_in(&json!({"code": unused["code"], "seats": ["G3"], "showing": "evening"})))
        .await
        .expect_status(201);
    let used = tickets_of(instance, "kim").await.remove(0);
    assert_eq!(used["check_ins"][0]["seats"], json!(["G3"]));
    let by_code = post(format!("{CONCERT_PATH}/codes")).json(&json!({"code": used["code"]}));
    let mut by_code = instance.send(&by_code).await.expect_status(200);
    for field in ["code", "as_of"] {
        by_code[field] = used[field].clone();
    }
    assert_eq!(used, by_code);
}

#[tokio::test]
async fn member_tickets_give_no_second_turn_where_claims_are_required() {
    let shop = ClaimsFixture::with_member_tickets().await;
    let mut body = opening(-1);
    body["policy"]["join"] = json!("claim");
    shop.instance.open_with(body).await;
    book(&shop.instance, 'a', "kim", 1, &["G2"]).await;

    assert_eq!(tickets_of(&shop.instance, "kim").await.len(), 1);
    shop.instance.send(&join_as('b', "kim")).await.expect_problem(409, "already-served");
}

#[tokio::test]
async fn member_tickets_are_not_found_unless_the_installation_opts_in() {
    let shop = ClaimsFixture::with_open_opening().await;
    book(&shop.instance, 'a', "kim", 1, &["G2"]).await;
    shop.instance.send(&lookup(&claim_for("kim"))).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn a_claim_that_lasts_longer_than_15_minutes_joins_but_gives_no_tickets() {
    let shop = sale_with_member_tickets().await;
    let claim = |minutes: i64| {
        sign_claims(
            &json!({"iss": "shop", "aud": "concert", "sub": "kim", "exp": unix_time_from_now(minutes * 60)}),
        )
    };
    shop.instance.send(&with_claim(join(&visitor('a')), &claim(16))).await.expect_status(201);
    shop.instance.send(&lookup(&claim(15))).await.expect_status(200);
    for (minutes, reason) in [(16, "long-lived"), (-1, "expired")] {
        let refused = shop.instance.send(&lookup(&claim(minutes))).await.expect_problem(403, "claim-refused");
        assert_eq!(refused["reason"], reason);
    }
}

#[tokio::test]
async fn a_lookup_creates_no_subject_key_and_ends_with_erasure() {
    let shop = sale_with_member_tickets().await;
    let keys = &shop.subject_key_store;
    assert!(tickets_of(&shop.instance, "kim").await.is_empty());
    // A join that bypasses the routes leaves no cached key, as after a restart.
    let concert = OpeningId::new("concert").unwrap();
    let join = Command::Join { ticket: Ticket::from_secret(&[7; 32]), joiner: Joiner::person(Hash([1; 32])) };
    let join = Request::for_timer(&concert, join, Timestamp(0), Timestamp(0));
    assert!(matches!(shop.instance.writers().decide(concert.clone(), join).await, Ok(Reply::Done { .. })));
    shop.instance.send(&lookup(&claim_for("kim"))).await.expect_problem(503, "claims-unavailable");
    assert!(keys.openings().await.unwrap().is_empty());
    keys.key(&concert).await.unwrap();
    keys.destroy(&concert).await.unwrap();
    shop.instance.send(&lookup(&claim_for("kim"))).await.expect_problem(410, "subjects-destroyed");
}

#[tokio::test]
async fn a_member_who_looks_too_often_is_limited_and_others_are_not() {
    let shop = sale_with_member_tickets().await;
    let request = lookup(&claim_for("kim"));
    let responses = futures::future::join_all((0..100).map(|_| shop.instance.send(&request))).await;
    assert!(responses.iter().filter(|response| response.status == 200).count() >= 60);
    let refused = responses.into_iter().find(|response| response.status != 200).unwrap();
    assert_eq!(refused.expect_problem(429, "too-many-joins")["limit"], "member");
    assert!(tickets_of(&shop.instance, "lee").await.is_empty());
}

#[tokio::test]
async fn a_shop_cancels_for_a_visitor_only_before_the_deadline_and_before_check_in() {
    let shop = ClaimsFixture::with_open_opening().await;
    let instance = &shop.instance;
    let booked = book(instance, 'a', "kim", 1, &["G2", "G3"]).await;
    instance.send_expecting_refusal(cancel_for_visitor(1)).await.expect_problem(403, "merchant-cancels");
    // The showing starts in 90,000 s.
    allow_cancelling_until(instance, 100_000).await;
    instance.send_expecting_refusal(cancel_for_visitor(1)).await.expect_problem(403, "merchant-cancels");
    allow_cancelling_until(instance, 3_600).await;
    instance
        .send(&check_in(&json!({"reference": booked["reference"], "seats": ["G2"], "showing": "evening"})))
        .await
        .expect_status(201);
    instance.send_expecting_refusal(cancel_for_visitor(1)).await.expect_problem(409, "already-in");
    let unused_seat = cancel_for_visitor(1).json(&json!({"seat": "G3"}));
    assert_eq!(instance.send(&unused_seat).await.expect_status(200)["seats"], json!(["G2"]));
    allow_cancelling_until(instance, 200_000).await;
    assert_eq!(instance.send(&unused_seat).await.expect_status(200)["seats"], json!(["G2"]), "a late retry");
    assert_eq!(instance.send(&cancel_booking(1)).await.expect_status(200)["state"], "cancelled");
}

#[tokio::test]
async fn details_and_the_visitors_rules_work_through_an_instance_that_owns_nothing() {
    let (_owner, other) = start_owner_and_non_owner().await;
    let [fan] = other.open_and_enter(['a']).await;
    assert_eq!(other.send(&details('a')).await.expect_status(200)["missed"], 0);
    other.send(&hold(2, &fan, &["G7"])).await.expect_status(201);
    other.send(&confirm_hold(1, 2, "paid")).await.expect_status(201);
    other.send(&cancel_for_visitor(1)).await.expect_problem(403, "merchant-cancels");
    allow_cancelling_until(&other, 0).await;
    assert_eq!(other.send(&cancel_for_visitor(1)).await.expect_status(200)["state"], "cancelled");
}
