//! What releases store from event format 4 on: large queues, sales channels, payments at the venue, declined turns,
//! abandoned tickets and the gate's bypass.

use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, Wait};
use uuid::Uuid;

use super::is_json_subset;
use super::staff::{call_api, hall, json_string, send_opening_command};

pub(super) const OPENING_ID: &str = "channels";

/// The key, code and responses that the released build issued.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedFormat4 {
    channel_key: String,
    /// The door code of a booking that was paid at the venue.
    code: String,
    as_of: String,
    /// Recorded query responses, each with its path relative to the opening's URL.
    responses: Vec<(String, Value)>,
}

async fn schedule(api: &ApiClient) {
    let opening = json!({
        "title": "Channels", "opens_at": jiff::Timestamp::now().to_string(), "closes_at": "2100-01-02T20:00:00Z",
        "policy": {
            "max_tickets": 3_000_000, "payment": "none", "only_while_seats_last": true,
            "max_per_source": 1, "max_per_source_after_draw": 1, "enter_within_s": 5, "away_after_s": 10,
        },
        "plans": {"hall": hall(5)},
        "details": {"hall": {"category_prices": {"All": {"amount": 12_000, "currency": "KRW"}}}},
        "showings": [{"showing": "evening", "title": "Evening", "plan": "hall", "starts_at": "2100-02-04T20:00:00Z"}],
    });
    send_opening_command(api, "PUT ", OPERATOR_KEY, Some(opening)).await;
}

/// Books S0 to pay at the venue, records the payment, and returns the door code.
async fn pay_at_the_venue(api: &ApiClient) -> String {
    let (visitor, hold, booking) = (Visitor::new(), Uuid::new_v4(), Uuid::new_v4());
    visitor.join(api).await;
    visitor.enter(api).await;
    visitor.hold(api, hold, &["S0"]).await;
    visitor.book(api, booking, hold).await;
    let paid = json!({"amount": {"amount": 12_000, "currency": "KRW"}});
    send_opening_command(api, &format!("PUT /bookings/{booking}/payment"), OPERATOR_KEY, Some(paid)).await;
    let route = format!("POST /bookings/{booking}/code");
    json_string(&send_opening_command(api, &route, &visitor.secret, Some(json!({}))).await["code"])
}

/// Sells S1 through a new sales channel, and returns its key.
async fn sell_through_a_channel(api: &ApiClient) -> String {
    let channel = json!({"name": "kiosk-1", "role": "channel"});
    let key = json_string(&call_api(api, "POST /v1/keys", OPERATOR_KEY, Some(channel)).await["key"]);
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    for (route, body) in [
        (format!("PUT /holds/{hold}"), json!({"showing": "evening", "seats": ["S1"]})),
        (
            format!("PUT /bookings/{booking}"),
            json!({"hold": hold, "seats": ["S1"], "payment_reference": "till-1"}),
        ),
    ] {
        send_opening_command(api, &route, &key, Some(body)).await;
    }
    key
}

/// Lets a visitor miss their turn and stay away, until a newcomer from the same address ends the ticket.
async fn abandon_a_ticket(api: &ApiClient) -> Visitor {
    let (school, absent, newcomer) = (api.behind_proxy("203.0.113.8"), Visitor::new(), Visitor::new());
    absent.join(&school).await;
    let has_joined = async || newcomer.join(&school).await.status == 201;
    Wait::DEFAULT.every_ms(1_000).until("the ticket to be abandoned", has_joined).await;
    absent
}

async fn decline_a_turn(api: &ApiClient) {
    let visitor = Visitor::new();
    visitor.join(api).await;
    visitor.enter(api).await;
    let route = format!("DELETE /tickets/{}/admission", visitor.ticket);
    send_opening_command(api, &route, &visitor.secret, None).await;
}

/// Writes every event type and version that format 4 added.
pub(super) async fn record_scenario(api: &ApiClient) -> RecordedFormat4 {
    schedule(api).await;
    let code = pay_at_the_venue(api).await;
    let channel_key = sell_through_a_channel(api).await;
    let abandoned = abandon_a_ticket(api).await;
    decline_a_turn(api).await;
    send_opening_command(api, "PUT /gate/bypass", OPERATOR_KEY, None).await;
    let larger = Some(json!({"max_tickets": 4_000_000}));
    let as_of = json_string(&send_opening_command(api, "PATCH /policy", OPERATOR_KEY, larger).await["as_of"]);

    api.caught_up(&as_of).await;
    let mut responses = Vec::new();
    for path in ["/bookings", "/policy", &format!("/tickets/{}", abandoned.ticket)] {
        let response = api.query(&format!("{path}?after={as_of}"), OPERATOR_KEY).await;
        assert_eq!(response.status, 200, "{path}: {response:?}");
        responses.push((path.to_owned(), response.body));
    }
    RecordedFormat4 { channel_key, code, as_of, responses }
}

impl RecordedFormat4 {
    /// Asserts that everything behaves as it did under the released build.
    pub(super) async fn assert_still_valid(&self, api: &ApiClient) {
        api.caught_up(&self.as_of).await;
        for (path, then) in &self.responses {
            let now = api.query(&format!("{path}?after={}", self.as_of), OPERATOR_KEY).await.body;
            assert!(is_json_subset(then, &now), "{path} changed\nrecorded: {then:#}\nactual: {now:#}");
        }
        let own_sales = api.query("/bookings", &self.channel_key).await;
        assert_eq!(own_sales.body["bookings"][0]["seats"], json!(["S1"]), "{own_sales:?}");
        let (path, body) =
            (format!("/check-ins/{}", Uuid::new_v4()), json!({"code": self.code, "showing": "evening"}));
        let checked_in = api.command(Method::PUT, &path, OPERATOR_KEY, Some(body)).await;
        assert_eq!(
            checked_in.status, 201,
            "a booking that was paid at the venue must check in: {checked_in:?}"
        );
    }
}
