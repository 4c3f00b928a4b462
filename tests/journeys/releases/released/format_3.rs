//! What releases store from event format 3 on: fares, slow payments, partial check-ins, replaced
//! codes, withheld seats, the waitlist, sources and removals.

use std::fs;
use std::path::Path;

use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, succeeds};
use uuid::Uuid;

use super::is_json_subset;
use super::staff::{call_api, json_string, money_in_krw, send_opening_command};

pub(super) const OPENING_ID: &str = "fares";
/// The name of the file that `usher audit extract` writes for this opening.
pub(super) const EXTRACT_FILE: &str = "extract.usher";
const BLOCKED_BOT_ADDRESS: &str = "203.0.113.7";

/// The codes, receipt and responses that the released build issued.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedFormat3 {
    replaced_code: String,
    /// A door code whose seat S1 is checked in and whose seat S2 is not.
    code: String,
    receipt: String,
    as_of: String,
    /// Recorded query responses, each with its path relative to the opening's URL.
    responses: Vec<(String, Value)>,
}

/// A plan and its details, in which S0 is a house seat.
fn hall(seats: usize) -> (Value, Value) {
    let details = json!({
        "kinds": {"S0": "house"},
        "category_prices": {"All": money_in_krw(12_000)},
        "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": money_in_krw(9_000)}}],
    });
    (super::staff::hall(seats), details)
}

async fn send_as_operator(doors: &ApiClient, route: &str, body: Value) -> Value {
    send_opening_command(doors, route, OPERATOR_KEY, Some(body).filter(|body| !body.is_null())).await
}

async fn schedule(doors: &ApiClient) {
    let (seating, details) = hall(5);
    let opening = json!({
        "title": "Fares", "poster": "https://example.com/poster.png",
        "opens_at": jiff::Timestamp::now().to_string(), "closes_at": "2100-01-02T20:00:00Z",
        "policy": {
            "max_payment_s": 86_400, "max_per_source": 10, "max_per_source_after_draw": 100, "rejoin": true,
            "only_while_seats_last": true, "return_within_s": 600, "waitlist_enter_within_s": 1_800,
            "phases": [{"starts_at": "2099-01-01T00:00:00Z", "join": "claim", "groups": ["fan-club"]}],
        },
        "plans": {"hall": seating}, "details": {"hall": details},
        "showings": [{
            "showing": "evening", "title": "Evening", "plan": "hall",
            "starts_at": "2100-02-01T20:00:00Z", "ends_at": "2100-02-01T22:00:00Z",
            "venue": "Gangnam", "region": "Seoul", "external_id": "show-1",
            "prices": {"category_prices": {"All": money_in_krw(13_000)}},
        }],
    });
    send_as_operator(doors, "PUT ", opening).await;
}

/// Books two seats, one as a Youth, after a swap and a failed slow payment. A second payment then causes a
/// refund.
async fn book_two_seats(
    doors: &ApiClient,
    merchant: &str,
    visitor: &Visitor,
    [first, second]: [&str; 2],
) -> Uuid {
    let (hold, payment, booking) = (Uuid::new_v4(), Uuid::new_v4(), Uuid::new_v4());
    visitor.join(doors).await;
    visitor.enter(doors).await;
    visitor.hold(doors, hold, &[first]).await;
    let swap = json!({"seats": [first, second], "ticket_types": {second: "Youth"}});
    send_opening_command(doors, &format!("PATCH /holds/{hold}"), &visitor.secret, Some(swap)).await;
    let pay_by = (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(1)).to_string();
    send_as_operator(doors, &format!("PUT /holds/{hold}/payments/{payment}"), json!({"pay_by": pay_by}))
        .await;
    send_as_operator(doors, &format!("DELETE /holds/{hold}/payments/{payment}"), Value::Null).await;
    let amounts = json!({first: money_in_krw(10_000), second: money_in_krw(8_000)});
    let paid = |reference: &str| json!({"hold": hold, "payment_reference": reference, "paid": amounts});
    send_opening_command(doors, &format!("PUT /bookings/{booking}"), merchant, Some(paid("first"))).await;
    let again = format!("/bookings/{}", Uuid::new_v4());
    let again = doors.command(Method::PUT, &again, merchant, Some(paid("second"))).await;
    assert_eq!(again.body["type"], "urn:usher:problem:refund-due", "{again:?}");
    booking
}

/// Writes every event type and version that format 3 added, except key changes, which the `staff` module
/// covers.
pub(super) async fn record_scenario(doors: &ApiClient) -> RecordedFormat3 {
    schedule(doors).await;
    let key = json!({"name": "merchant-2", "role": "merchant"});
    let merchant = json_string(&call_api(doors, "POST /v1/keys", OPERATOR_KEY, Some(key)).await["key"]);
    let script = doors.behind_proxy(BLOCKED_BOT_ADDRESS);
    let (ann, bob, waitlisted, scripted) = (Visitor::new(), Visitor::new(), Visitor::new(), Visitor::new());
    let booking = book_two_seats(doors, &merchant, &ann, ["S1", "S3"]).await;
    send_as_operator(doors, &format!("PATCH /bookings/{booking}"), json!({"seats": ["S1", "S2"]})).await;
    let cancelled = book_two_seats(doors, &merchant, &bob, ["S3", "S4"]).await;

    // The hall is sold out, so these visitors stay in the queue.
    waitlisted.join(doors).await;
    let waitlist = format!("PUT /tickets/{}/waitlist", waitlisted.ticket);
    send_opening_command(doors, &waitlist, &waitlisted.secret, None).await;
    for visitor in [&scripted, &Visitor::new()] {
        visitor.join(&script).await;
    }
    let source = json_string(
        &send_as_operator(doors, "POST /source-reports", json!({})).await["sources"][0]["source"],
    );

    let ask = async |route: String| send_opening_command(doors, &route, &ann.secret, Some(json!({}))).await;
    let replaced_code = json_string(&ask(format!("POST /bookings/{booking}/code")).await["code"]);
    send_as_operator(doors, &format!("DELETE /bookings/{booking}/code"), Value::Null).await;
    let code = json_string(&ask(format!("POST /bookings/{booking}/code")).await["code"]);
    let (undone, (seating, details)) = (Uuid::new_v4(), hall(6));
    for (route, body) in [
        (format!("DELETE /sources/{source}/tickets?block=true&reason=script"), Value::Null),
        (format!("PUT /check-ins/{undone}"), json!({"code": code, "seats": ["S2"], "showing": "evening"})),
        (format!("DELETE /check-ins/{undone}"), Value::Null),
        (
            format!("PUT /check-ins/{}", Uuid::new_v4()),
            json!({"code": code, "seats": ["S1"], "showing": "evening"}),
        ),
        (format!("DELETE /bookings/{cancelled}/seats/S4"), Value::Null),
        ("PATCH /showings/evening/seats".to_owned(), json!({"free": ["S0"]})),
    ] {
        send_as_operator(doors, &route, body).await;
    }
    // The house seat that was just released lets the waitlisted visitor enter.
    assert_eq!(waitlisted.enter(doors).await.status, 201);
    let late =
        json!({"title": "Late", "starts_at": "2100-02-02T20:00:00Z", "plan": "larger", "venue": "Jamsil"});
    let mut as_of = String::new();
    for (route, body) in [
        ("PATCH ", json!({"poster": "https://example.com/new.png"})),
        ("PATCH /policy", json!({"max_per_source": 5})),
        ("PUT /plans/larger", json!({"seating": seating, "details": details})),
        ("PATCH /showings/evening", json!({"plan": "larger"})),
        ("PATCH /showings/evening", json!({"prices": {"category_prices": {"All": money_in_krw(14_000)}}})),
        ("PUT /showings/late", late),
    ] {
        as_of = json_string(&send_as_operator(doors, route, body).await["as_of"]);
    }
    let receipt = json_string(&ask(format!("POST /tickets/{}/receipt", ann.ticket)).await["receipt"]);

    doors.caught_up(&as_of).await;
    let mut responses = Vec::new();
    for path in ["/bookings", "/refunds", "/showings", &format!("/tickets/{}", scripted.ticket)] {
        let response = doors.query(&format!("{path}?after={as_of}"), OPERATOR_KEY).await;
        assert_eq!(response.status, 200, "{path}: {response:?}");
        responses.push((path.to_owned(), response.body));
    }
    RecordedFormat3 { replaced_code, code, receipt, as_of, responses }
}

impl RecordedFormat3 {
    /// Asserts that everything behaves as it did under the released build.
    pub(super) async fn assert_still_valid(&self, doors: &ApiClient) {
        doors.caught_up(&self.as_of).await;
        for (path, then) in &self.responses {
            let now = doors.query(&format!("{path}?after={}", self.as_of), OPERATOR_KEY).await.body;
            assert!(is_json_subset(then, &now), "{path} changed\nrecorded: {then:#}\nactual: {now:#}");
        }
        for (code, seat, problem) in [
            (&self.replaced_code, "S2", json!("urn:usher:problem:code-replaced")),
            (&self.code, "S1", json!("urn:usher:problem:already-in")),
            (&self.code, "S2", Value::Null),
        ] {
            let (path, body) = (
                format!("/check-ins/{}", Uuid::new_v4()),
                json!({"code": code, "seats": [seat], "showing": "evening"}),
            );
            let response = doors.command(Method::PUT, &path, OPERATOR_KEY, Some(body)).await;
            assert_eq!(response.body["type"], problem, "{seat}: {response:?}");
        }
        let refused = Visitor::new().join(&doors.behind_proxy(BLOCKED_BOT_ADDRESS)).await;
        assert_eq!(refused.body["type"], "urn:usher:problem:source-blocked", "{refused:?}");
    }

    /// Asserts that the opening's exported log passes the audit and verifies the receipt, without any
    /// settings.
    pub(super) async fn check_extract(&self, extract: &Path) {
        let receipt = tempfile::NamedTempFile::new().unwrap();
        fs::write(&receipt, &self.receipt).unwrap();
        for audit in [&["audit", "receipt", receipt.path().to_str().unwrap()][..], &["audit", "check"]] {
            succeeds(&[audit, &["--log", extract.to_str().unwrap()]].concat(), &[]).await;
        }
    }
}
