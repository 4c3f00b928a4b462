//! Fixtures and request builders for the HTTP tests: an opening, visitors and holds.

use serde_json::{Value, json};
use usher_events::time::Timestamp;

use crate::http::instance::Instance;
use crate::http::requests::{
    MERCHANT_KEY, OPERATOR_KEY, TestRequest, Visitor, delete, patch, post, put, test_id,
};

pub(crate) const CONCERT_PATH: &str = "/v1/openings/concert";

/// Returns the RFC 3339 time `seconds` from now.
pub(crate) fn timestamp_from_now(seconds: i64) -> String {
    Timestamp(Timestamp::now().0 + seconds * 1_000).to_rfc3339()
}

/// Builds a seating plan with one row, G1 to G8.
pub(crate) fn seating() -> Value {
    let seat = |n: u32| {
        json!({"seat_guid": format!("G{n}"), "seat_number": n.to_string(), "category": "Prime",
               "position": {"x": n * 25, "y": 0}, "radius": 12})
    };
    json!({
        "name": "Hall 1", "made_by": "an editor",
        "categories": [{"name": "Prime", "color": "#b45309"}],
        "zones": [{"name": "Floor", "position": {"x": 0, "y": 0}, "zone_id": "floor", "rows": [
            {"row_number": "G", "position": {"x": 0, "y": 0}, "seats": (1..=8).map(seat).collect::<Vec<_>>()}
        ]}],
        "size": {"width": 250, "height": 100},
    })
}

/// Builds the body of an opening that opens `opens_in_s` seconds from now, with seat G1 blocked.
pub(crate) fn opening(opens_in_s: i64) -> Value {
    json!({
        "title": "Northern Lights",
        "opens_at": timestamp_from_now(opens_in_s),
        "closes_at": timestamp_from_now(opens_in_s + 3_600),
        "policy": {"capacity": 10, "max_seats": 4},
        "plans": {"hall-1": seating()},
        "details": {"hall-1": {"blocked": {"G1": "a pillar"}, "kinds": {"G8": "companion"}}},
        "showings": [
            {"showing": "evening", "title": "Evening", "starts_at": timestamp_from_now(90_000), "plan": "hall-1"}
        ],
    })
}

/// Like [`opening`], but in a hall of its own, so that it can be scheduled beside the test opening.
pub(crate) fn opening_in_hall(hall: &str, opens_in_s: i64) -> Value {
    let mut body = opening(opens_in_s);
    body["plans"]["hall-1"]["name"] = json!(hall);
    body
}

pub(crate) fn schedule(body: &Value) -> TestRequest {
    put(CONCERT_PATH).bearer(OPERATOR_KEY).json(body)
}

pub(crate) fn join(visitor: &Visitor) -> TestRequest {
    put(format!("{CONCERT_PATH}/tickets/{}", visitor.ticket))
}

/// Builds join requests for `count` different visitors.
pub(crate) fn join_requests(count: u32) -> Vec<TestRequest> {
    (1..=count).map(|n| put(format!("{CONCERT_PATH}/tickets/{n:064x}"))).collect()
}

pub(crate) fn leave(visitor: &Visitor) -> TestRequest {
    delete(format!("{CONCERT_PATH}/tickets/{}", visitor.ticket)).bearer(&visitor.secret)
}

pub(crate) fn heartbeat_request(visitor: &Visitor) -> TestRequest {
    post(format!("{CONCERT_PATH}/tickets/{}/presence", visitor.ticket)).bearer(&visitor.secret)
}

pub(crate) fn enter(visitor: &Visitor) -> TestRequest {
    put(format!("{CONCERT_PATH}/tickets/{}/entry", visitor.ticket)).bearer(&visitor.secret)
}

pub(crate) fn leave_window(visitor: &Visitor) -> TestRequest {
    delete(format!("{CONCERT_PATH}/tickets/{}/entry", visitor.ticket)).bearer(&visitor.secret)
}

pub(crate) fn admit(n: u128, count: u32) -> TestRequest {
    put(format!("{CONCERT_PATH}/admissions/{}", test_id(n)))
        .bearer(OPERATOR_KEY)
        .json(&json!({"count": count}))
}

pub(crate) fn hold(n: u128, visitor: &Visitor, seats: &[&str]) -> TestRequest {
    put(format!("{CONCERT_PATH}/holds/{}", test_id(n)))
        .bearer(&visitor.secret)
        .json(&json!({"showing": "evening", "seats": seats}))
}

pub(crate) fn hold_best(n: u128, visitor: &Visitor, best: Value) -> TestRequest {
    put(format!("{CONCERT_PATH}/holds/{}", test_id(n)))
        .bearer(&visitor.secret)
        .json(&json!({"showing": "evening", "best": best}))
}

pub(crate) fn swap_seats(n: u128, key: u128, visitor: &Visitor, seats: &[&str]) -> TestRequest {
    patch(format!("{CONCERT_PATH}/holds/{}", test_id(n)))
        .bearer(&visitor.secret)
        .idempotency_key(key)
        .json(&json!({"seats": seats}))
}

pub(crate) fn extend_hold(n: u128, extension: u128, visitor: &Visitor) -> TestRequest {
    put(format!("{CONCERT_PATH}/holds/{}/extensions/{}", test_id(n), test_id(extension)))
        .bearer(&visitor.secret)
}

pub(crate) fn release_hold(n: u128, visitor: &Visitor) -> TestRequest {
    delete(format!("{CONCERT_PATH}/holds/{}", test_id(n))).bearer(&visitor.secret)
}

pub(crate) fn confirm_hold(n: u128, hold: u128, reference: &str) -> TestRequest {
    put(format!("{CONCERT_PATH}/bookings/{}", test_id(n)))
        .bearer(MERCHANT_KEY)
        .json(&json!({"hold": test_id(hold), "payment_reference": reference}))
}

pub(crate) fn cancel_booking(n: u128) -> TestRequest {
    delete(format!("{CONCERT_PATH}/bookings/{}", test_id(n))).bearer(MERCHANT_KEY)
}

pub(crate) fn cancel_seat(n: u128, seat: &str) -> TestRequest {
    delete(format!("{CONCERT_PATH}/bookings/{}/seats/{seat}", test_id(n))).bearer(MERCHANT_KEY)
}

impl Instance {
    /// Schedules the test opening so that its lobby is open.
    pub(crate) async fn open_lobby(&self) {
        self.send(&schedule(&opening(3_600))).await.expect_status(201);
    }

    /// Opens the test opening and pauses it, so that visitors are admitted only manually.
    pub(crate) async fn open(&self) {
        self.open_with(opening(-1)).await;
    }

    pub(crate) async fn open_with(&self, body: Value) {
        self.send(&schedule(&body)).await.expect_status(201);
        self.send(&post(format!("{CONCERT_PATH}/pause")).bearer(OPERATOR_KEY).idempotency_key(900))
            .await
            .expect_status(200);
    }

    /// Opens the test opening and brings the given visitors into the seat window.
    pub(crate) async fn open_and_enter<const N: usize>(&self, letters: [char; N]) -> [Visitor; N] {
        self.open().await;
        self.join_and_enter(letters).await
    }

    pub(crate) async fn join_and_enter<const N: usize>(&self, letters: [char; N]) -> [Visitor; N] {
        let visitors = letters.map(crate::http::requests::visitor);
        for (n, visitor) in (910..).zip(&visitors) {
            self.send(&join(visitor)).await.expect_status(201);
            self.send(&admit(n, 1)).await.expect_status(201);
            self.send(&enter(visitor)).await.expect_status(201);
        }
        visitors
    }
}
