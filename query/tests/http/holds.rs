//! Holds and bookings, and who may read them.

use serde_json::json;
use usher_events::reference::BookingReference;

use crate::fixtures::*;
use crate::requests::{
    MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY, TestRequest, WRITE_ONLY_KEY, get,
    visitor_secret_and_ticket,
};
use crate::test_app::{PREMIERE_PATH, TestApp, partition};

fn hold_request(opening: &str) -> TestRequest {
    get(format!("/v1/openings/{opening}/holds/{}", hold_id(1)))
}

fn booking_request(opening: &str) -> TestRequest {
    get(format!("/v1/openings/{opening}/bookings/{}", booking_id(1)))
}

/// Returns the expected labels of seats in the test hall.
fn expected_seat_labels(seats: &[&str]) -> serde_json::Value {
    let place = |seat: &&str| {
        let price = json!({"amount": 19_000, "currency": "KRW"});
        json!({"seat": seat, "zone": "Balcony", "row": "A", "number": &seat[1..], "category": "Prime", "price": price})
    };
    seats.iter().map(place).collect()
}

#[tokio::test]
async fn hold_route_returns_the_current_state() {
    let (secret, ticket) = visitor_secret_and_ticket('a');
    let world = TestApp::with_events(events_until_hold(ticket)).await;
    let expected = json!({
        "hold": hold_id(1), "state": "live", "showing": "evening", "seats": ["A1", "A2"],
        "places": expected_seat_labels(&["A1", "A2"]),
        "expires_at": at(105).to_rfc3339(), "booking": null, "as_of": format!("{}.8", partition("premiere")),
    });
    assert_eq!(world.send(&hold_request("premiere").bearer(&secret)).await.expect_status(200), expected);
    world.apply_events("premiere", [hold_released(ticket, hold_id(1), &["A1", "A2"])]).await;
    assert_eq!(
        world.send(&hold_request("premiere").bearer(&secret)).await.expect_status(200)["state"],
        "released"
    );
}

#[tokio::test]
async fn booking_route_returns_the_current_state() {
    let (secret, ticket) = visitor_secret_and_ticket('a');
    let world = TestApp::with_events(events_until_hold(ticket)).await;
    world.apply_events("premiere", [booking_confirmed(ticket, hold_id(1), &["A1", "A2"])]).await;
    let expected = json!({
        "booking": booking_id(1), "state": "booked", "hold": hold_id(1), "showing": "evening",
        "seats": ["A1", "A2"], "places": expected_seat_labels(&["A1", "A2"]), "payment_reference": "pay-1", "reference": BOOKING_REFERENCE, "late": false,
        "as_of": format!("{}.9", partition("premiere")),
    });
    assert_eq!(world.send(&booking_request("premiere").bearer(&secret)).await.expect_status(200), expected);
    let held = world.send(&hold_request("premiere").bearer(&secret)).await.expect_status(200);
    assert_eq!((&held["state"], &held["booking"]), (&json!("booked"), &json!(booking_id(1))));
}

#[tokio::test]
async fn booking_is_found_by_its_reference_in_any_spelling() {
    let (secret, ticket) = visitor_secret_and_ticket('a');
    let world = TestApp::with_events(events_until_hold(ticket)).await;
    world.apply_events("premiere", [booking_confirmed(ticket, hold_id(1), &["A1", "A2"])]).await;
    let by_id = world.send(&booking_request("premiere").bearer(&secret)).await.expect_status(200);
    let by_reference = |reference: &str| get(format!("/v1/openings/premiere/bookings/{reference}"));
    for reader in [&*secret, MERCHANT_KEY, OPERATOR_KEY] {
        for written in [BOOKING_REFERENCE, "4k9mqa4", "4K9%20MQA4"] {
            assert_eq!(world.send(&by_reference(written).bearer(reader)).await.expect_status(200), by_id);
        }
    }
    world.send(&by_reference(BOOKING_REFERENCE)).await.expect_problem(404, "not-found");
    let (other, unknown_reference) =
        (visitor_secret_and_ticket('b').0, BookingReference::from_number(3).to_string());
    world.send(&by_reference(BOOKING_REFERENCE).bearer(&other)).await.expect_problem(404, "not-found");
    world.send(&by_reference(&unknown_reference).bearer(OPERATOR_KEY)).await.expect_problem(404, "not-found");
}

#[tokio::test]
async fn booking_list_is_paginated_and_only_for_staff_and_the_merchant() {
    let (secret, ticket) = visitor_secret_and_ticket('a');
    let world = TestApp::with_events(events_until_hold(ticket)).await;
    world.apply_events("premiere", [booking_confirmed(ticket, hold_id(1), &["A1", "A2"])]).await;
    let list = |query: &str| get(format!("{PREMIERE_PATH}/bookings{query}"));
    let expected = json!({
        "booking": booking_id(1), "state": "booked", "showing": "evening", "seats": ["A1", "A2"],
        "places": expected_seat_labels(&["A1", "A2"]), "payment_reference": "pay-1", "reference": BOOKING_REFERENCE, "ticket": ticket,
        "amount": {"amount": 38_000, "currency": "KRW"}, "late": false, "booked_at": "2027-01-15T08:01:40Z",
        "check_ins": [],
    });
    for reader in [MERCHANT_KEY, OPERATOR_KEY] {
        let page = world.send(&list("").bearer(reader)).await.expect_status(200);
        assert_eq!((&page["bookings"], &page["next"]), (&json!([expected]), &json!(null)));
    }
    let page = world
        .send(&list("?limit=1&showing=evening&state=booked").bearer(OPERATOR_KEY))
        .await
        .expect_status(200);
    assert_eq!(page["next"], booking_id(1).to_string());
    for none in
        [format!("?cursor={}", booking_id(1)), "?state=cancelled".to_owned(), "?showing=dawn".to_owned()]
    {
        let page = world.send(&list(&none).bearer(OPERATOR_KEY)).await.expect_status(200);
        assert_eq!(page["bookings"], json!([]), "{none}");
    }
    world.send(&list("?limit=1001").bearer(OPERATOR_KEY)).await.expect_problem(422, "invalid");
    world.send(&list("")).await.expect_problem(401, "unauthorized");
    for other in [&*secret, PLAYS_OPERATOR_KEY, WRITE_ONLY_KEY] {
        world.send(&list("").bearer(other)).await.expect_problem(403, "forbidden");
    }
}

#[tokio::test]
async fn mistyped_booking_reference_returns_400_with_the_reason() {
    let world = TestApp::with_events(events_until_hold(visitor_secret_and_ticket('a').1)).await;
    for (written, expected_detail) in [
        ("4K9-MQA6", "a wrong character"),
        ("K49-MQA4", "swapped"),
        ("4K9-MQA0", "a reference like"),
        ("G7", "a reference like"),
    ] {
        let call = get(format!("/v1/openings/premiere/bookings/{written}")).bearer(OPERATOR_KEY);
        let problem = world.send(&call).await.expect_problem(400, "malformed");
        assert!(problem["detail"].as_str().unwrap().contains(expected_detail), "{problem}");
    }
}

#[tokio::test]
async fn holds_and_bookings_are_404_except_for_their_visitor_merchant_and_operator() {
    let ((own, ticket), (foreign, _)) = (visitor_secret_and_ticket('a'), visitor_secret_and_ticket('b'));
    let world = TestApp::new();
    for opening in ["premiere", "play-1"] {
        let events = events_until_hold(ticket).into_iter().chain([booking_confirmed(
            ticket,
            hold_id(1),
            &["A1", "A2"],
        )]);
        world.apply_events(opening, events).await;
    }
    for (opening, readers, others) in [
        (
            "premiere",
            vec![&*own, MERCHANT_KEY, OPERATOR_KEY],
            vec![&*foreign, PLAYS_OPERATOR_KEY, WRITE_ONLY_KEY],
        ),
        (
            "play-1",
            vec![&own, MERCHANT_KEY, OPERATOR_KEY, PLAYS_OPERATOR_KEY],
            vec![&foreign, WRITE_ONLY_KEY],
        ),
    ] {
        for request in [hold_request(opening), booking_request(opening)] {
            for reader in &readers {
                world.send(&request.clone().bearer(reader)).await.expect_status(200);
            }
            let anonymous_problem = world.send(&request).await.expect_problem(404, "not-found");
            for other in &others {
                let problem =
                    world.send(&request.clone().bearer(other)).await.expect_problem(404, "not-found");
                assert_eq!(problem, anonymous_problem, "{other}");
            }
            // The 404 for another visitor's hold or booking is identical to that for an unknown id.
            let path = request.path.rsplit_once('/').unwrap().0;
            let missing = get(format!("{path}/{}", hold_id(99))).bearer(&own);
            assert_eq!(world.send(&missing).await.expect_problem(404, "not-found"), anonymous_problem);
        }
    }
}

#[tokio::test]
async fn unknown_credentials_return_401_whether_or_not_the_hold_exists() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for n in [1, 2] {
        let call = get(format!("{PREMIERE_PATH}/holds/{}", hold_id(n))).bearer("nobody");
        let response = world.send(&call).await;
        assert_eq!(response.header("www-authenticate"), "Bearer");
        response.expect_problem(401, "unauthorized");
    }
}
