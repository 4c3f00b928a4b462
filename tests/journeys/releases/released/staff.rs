//! What releases store from log format 2 on: staff actions, API keys, and the keys
//! behind door codes, receipts and passes.

use std::fs;

use reqwest::{Method, RequestBuilder};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, halls, succeeds};
use uuid::Uuid;

use super::is_json_subset;

pub(super) const OPENING_ID: &str = "staff";
/// An operator key that is revoked although it stays in the settings.
const RETIRED_KEY: &str = "retired-key-retired-key-retired-key";
const RETIRED_KEY_SHA256: &str = "c60ce955f66808ca48629673de73de986b325f77b3ae33416838e95045ad4e85";

pub(super) fn retired_key_setting() -> (String, String) {
    let keys = format!(r#"[{{name = "retired", kind = "operator", sha256 = "{RETIRED_KEY_SHA256}"}}]"#);
    ("USHER_AUTH__KEYS".to_owned(), keys)
}

/// The keys, codes, receipt and responses that the released build issued.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedStaff {
    door_key: String,
    revoked_key: String,
    used_code: String,
    unused_code: String,
    receipt: String,
    pass_key: Value,
    as_of: String,
    /// Recorded query responses, each with its path relative to the opening's URL.
    responses: Vec<(String, Value)>,
}

/// Builds a request for a `route` like `GET /v1/keys`, to the instance that takes commands.
pub(super) fn api_request(
    doors: &ApiClient,
    route: &str,
    key: &str,
    idempotency_key: Uuid,
    body: Option<&Value>,
) -> RequestBuilder {
    let (method, path) = route.split_once(' ').unwrap();
    let request = doors.client.request(method.parse().unwrap(), format!("{}{path}", doors.commands[0]));
    let request = request.bearer_auth(key).header("Idempotency-Key", idempotency_key.to_string());
    match body {
        Some(body) => request.json(body),
        None => request,
    }
}

/// Sends an [`api_request`], and expects success.
pub(super) async fn call_api(doors: &ApiClient, route: &str, key: &str, body: Option<Value>) -> Value {
    let response = api_request(doors, route, key, Uuid::new_v4(), body.as_ref()).send().await.unwrap();
    assert!(response.status().is_success(), "{route}: {}", response.text().await.unwrap());
    response.json().await.unwrap()
}

/// Like `call_api`, but the path is relative to the opening's URL.
pub(super) async fn send_opening_command(
    doors: &ApiClient,
    route: &str,
    key: &str,
    body: Option<Value>,
) -> Value {
    call_api(doors, &route.replace(' ', &format!(" /v1/openings/{}", doors.opening)), key, body).await
}

pub(super) fn json_string(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

pub(super) fn money_in_krw(amount: u32) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

pub(super) fn hall(seats: usize) -> Value {
    halls::one_category("All", &halls::numbered("S", 0..seats), seats)
}

struct Sale {
    booking: Uuid,
    door_code: String,
    receipt: String,
}

/// Sells a seat to a visitor whose first payment fails.
async fn sell_seat(doors: &ApiClient, merchant: &str, seat: &str) -> Sale {
    let (visitor, hold, booking) = (Visitor::new(), Uuid::new_v4(), Uuid::new_v4());
    visitor.join(doors).await;
    visitor.enter(doors).await;
    visitor.hold(doors, hold, &[seat]).await;
    let payment = Uuid::new_v4();
    for method in ["PUT", "DELETE"] {
        send_opening_command(doors, &format!("{method} /holds/{hold}/payments/{payment}"), merchant, None)
            .await;
    }
    let paid = json!({"hold": hold, "payment_reference": format!("paid for {seat}"), "seats": [seat]});
    send_opening_command(doors, &format!("PUT /bookings/{booking}"), merchant, Some(paid)).await;
    let ask =
        async |route: String| send_opening_command(doors, &route, &visitor.secret, Some(json!({}))).await;
    let door_code = json_string(&ask(format!("POST /bookings/{booking}/code")).await["code"]);
    let receipt = json_string(&ask(format!("POST /tickets/{}/receipt", visitor.ticket)).await["receipt"]);
    Sale { booking, door_code, receipt }
}

/// Writes every event type that format 2 added. `halfway` runs after the first sale,
/// before its check-in and before any key is revoked.
pub(super) async fn record_scenario(doors: &ApiClient, halfway: impl FnOnce()) -> RecordedStaff {
    let opening = json!({
        "title": "Staff at work", "titles": {"ko": "근무 중"},
        "opens_at": jiff::Timestamp::now().to_string(), "closes_at": "2100-01-02T20:00:00Z",
        "policy": {"booking_names_seats": true},
        "plans": {"hall": hall(6), "larger": hall(7)},
        "details": {"hall": {"kinds": {"S0": "house"}}, "larger": {"kinds": {"S0": "house"}}},
        "showings": [{
            "showing": "evening", "title": "Evening", "starts_at": "2100-02-01T20:00:00Z",
            "time_zone": "Asia/Seoul", "plan": "hall",
        }],
    });
    send_opening_command(doors, "PUT ", RETIRED_KEY, Some(opening)).await;
    let create = async |role: &str| {
        let wanted = json!({"name": format!("{role}-1"), "role": role});
        json_string(&call_api(doors, "POST /v1/keys", OPERATOR_KEY, Some(wanted)).await["key"])
    };
    let (merchant, revoked_key) = (create("merchant").await, create("operator").await);
    let used = sell_seat(doors, &merchant, "S1").await;
    halfway();

    let door_key = create("door").await;
    let (unused, refunded) =
        (sell_seat(doors, &merchant, "S2").await, sell_seat(doors, &merchant, "S3").await);
    let mut as_of = String::new();
    for (route, body) in [
        (
            format!("PUT /check-ins/{}", Uuid::new_v4()),
            Some(json!({"code": used.door_code, "showing": "evening"})),
        ),
        (format!("PATCH /bookings/{}", unused.booking), Some(json!({"seats": ["S4"]}))),
        (format!("DELETE /bookings/{}", refunded.booking), None),
        (format!("PUT /refunds/{}.0/payment?take_over=true", refunded.booking), None),
        ("PATCH /showings/evening/seats".to_owned(), Some(json!({"free": ["S0"]}))),
        ("PATCH /showings/evening".to_owned(), Some(json!({"title": "Late evening"}))),
        ("PATCH /showings/evening".to_owned(), Some(json!({"plan": "larger"}))),
    ] {
        as_of = json_string(&send_opening_command(doors, &route, &revoked_key, body).await["as_of"]);
    }
    for name in ["operator-1", "retired"] {
        call_api(doors, &format!("DELETE /v1/keys/{name}"), OPERATOR_KEY, None).await;
    }
    doors.caught_up(&as_of).await;
    let mut responses = Vec::new();
    for path in ["/bookings", "/refunds", "/showings"] {
        let response = doors.query(&format!("{path}?after={as_of}"), OPERATOR_KEY).await;
        assert_eq!(response.status, 200, "{path}: {response:?}");
        responses.push((path.to_owned(), response.body));
    }
    let pass_key = call_api(doors, "GET /.well-known/jwks.json", OPERATOR_KEY, None).await["keys"][0].take();
    let (used_code, unused_code, receipt) = (used.door_code, unused.door_code, unused.receipt);
    RecordedStaff { door_key, revoked_key, used_code, unused_code, receipt, pass_key, as_of, responses }
}

impl RecordedStaff {
    /// Asserts that everything behaves as it did under the released build. `log` is passed to `usher audit`.
    pub(super) async fn assert_still_valid(
        &self,
        doors: &ApiClient,
        log: &str,
        environment: &[(String, String)],
    ) {
        doors.caught_up(&self.as_of).await;
        for (path, then) in &self.responses {
            let now = doors.query(&format!("{path}?after={}", self.as_of), OPERATOR_KEY).await.body;
            assert!(is_json_subset(then, &now), "{path} changed\nrecorded: {then:#}\nactual: {now:#}");
        }
        for (key, code, status) in [
            (RETIRED_KEY, &self.unused_code, 401),
            (&self.revoked_key, &self.unused_code, 401),
            (&self.door_key, &self.used_code, 409),
            (&self.door_key, &self.unused_code, 201),
        ] {
            let path = format!("/check-ins/{}", Uuid::new_v4());
            let response = doors
                .command(Method::PUT, &path, key, Some(json!({"code": code, "showing": "evening"})))
                .await;
            assert_eq!(response.status, status, "check-in with key {key}: {response:?}");
        }
        let published = call_api(doors, "GET /.well-known/jwks.json", OPERATOR_KEY, None).await;
        assert!(published["keys"].as_array().unwrap().contains(&self.pass_key), "{published}");
        let receipt = tempfile::NamedTempFile::new().unwrap();
        fs::write(&receipt, &self.receipt).unwrap();
        succeeds(&["audit", "receipt", receipt.path().to_str().unwrap(), "--log", log], environment).await;
    }
}
