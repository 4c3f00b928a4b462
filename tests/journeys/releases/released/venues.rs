//! What releases store from 0.9.0 on, in an opening that venues share: a venue's key, payment methods, an exchange,
//! a fan who waits for a venue, and a lasting block.

use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, until};
use uuid::Uuid;

use super::is_json_subset;
use super::retries::{CommandRecorder, RecordedCommands};
use super::staff::{call_api, hall, json_string, money_in_krw};

pub(super) const OPENING_ID: &str = "national-lights";
const EARLY_PRICE: u32 = 12_000;
const LATE_PRICE: u32 = 15_000;

/// The key and responses that the released build issued.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedVenues {
    jeju_key: String,
    /// The payment reference by which the console finds an exchange's new booking.
    exchange_reference: String,
    as_of: String,
    /// Query responses for `jeju_key`, each with its path relative to the opening's URL.
    responses: Vec<(String, Value)>,
}

async fn schedule(sale: &mut CommandRecorder<'_>) {
    let showing = |id: &str, venue: &str, day: u8, price: u32| {
        json!({
            "showing": id, "title": "Northern Lights", "starts_at": format!("2100-05-0{day}T10:00:00Z"),
            "time_zone": "Asia/Seoul", "venue": venue, "plan": venue.to_lowercase(),
            "prices": {"category_prices": {"All": money_in_krw(price)}},
        })
    };
    // A fan can wait for a venue only while more seats are free than `capacity`.
    let opening = json!({
        "title": "Northern Lights", "opens_at": jiff::Timestamp::now().to_string(), "closes_at": "2100-01-02T20:00:00Z",
        "policy": {"capacity": 2, "payment": "none", "only_while_seats_last": true},
        "plans": {"jeju": hall(4), "seoul": hall(1)},
        "showings": [
            showing("jeju-early", "Jeju", 1, EARLY_PRICE),
            showing("jeju-late", "Jeju", 2, LATE_PRICE),
            showing("seoul", "Seoul", 1, EARLY_PRICE),
        ],
    });

    sale.send_as_operator("PUT ", opening).await;
}

/// A fan who came for `venue` books S0 of `showing`, to pay at the venue.
async fn book_online(sale: &mut CommandRecorder<'_>, venue: &str, showing: &str) -> (Uuid, String) {
    let (fan, hold, booking) = (enter_for(sale.api, venue).await, Uuid::new_v4(), Uuid::new_v4());
    let payment = json!({"hold": hold, "payment_reference": "none"});

    sale.send(&format!("PUT /holds/{hold}"), &fan.secret, json!({"showing": showing, "seats": ["S0"]})).await;
    let booked = sale.send(&format!("PUT /bookings/{booking}"), &fan.secret, payment).await;
    (booking, json_string(&booked["reference"]))
}

async fn enter_for(api: &ApiClient, venue: &str) -> Visitor {
    let fan = Visitor::new();
    fan.join(api).await;

    let entry = format!("/tickets/{}/entry?venue={venue}", fan.ticket);
    until("the fan's turn", async || api.command(Method::PUT, &entry, &fan.secret, None).await.status == 201)
        .await;
    fan
}

/// Sends the requests of `web/console/exchange/`, and returns the new booking's payment reference.
async fn exchange_by_card(
    sale: &mut CommandRecorder<'_>,
    key: &str,
    (old, old_reference): (Uuid, String),
) -> String {
    let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
    let payment_reference = format!("exchange-{old}-card");

    let reason = format!("reason=Exchange: replaces {old_reference} in {OPENING_ID}");
    let seats = json!({"showing": "jeju-late", "seats": ["S1"], "ticket_types": {}});
    let payment = json!({"hold": hold, "payment_reference": payment_reference});
    sale.send(&format!("PUT /holds/{hold}?{reason}"), key, seats).await;
    let sold = sale.send(&format!("PUT /bookings/{booking}?method=card&{reason}"), key, payment).await;

    let reason = format!("reason=Exchange: replaced by {} in {OPENING_ID}", json_string(&sold["reference"]));
    sale.send(&format!("DELETE /bookings/{old}?{reason}"), key, Value::Null).await;
    sale.send(&format!("PUT /refunds/{old}.0/payment?method=card&{reason}"), key, Value::Null).await;

    payment_reference
}

async fn wait_for_seoul(sale: &mut CommandRecorder<'_>) -> Value {
    let fan = enter_for(sale.api, "Seoul").await;
    let route = format!("DELETE /tickets/{}/admission?away=true&venue=Seoul", fan.ticket);

    let waiting = sale.send(&route, &fan.secret, Value::Null).await;
    assert_eq!(waiting["waits_for"]["venue"], "Seoul", "{waiting}");
    waiting
}

pub(super) async fn record_scenario(api: &ApiClient) -> (RecordedVenues, RecordedCommands) {
    let mut sale = CommandRecorder::new(api);
    schedule(&mut sale).await;
    let key = json!({"name": "jeju-box-office", "role": "box-office", "prefixes": ["national-@Jeju"]});
    let jeju_key = json_string(&call_api(api, "POST /v1/keys", OPERATOR_KEY, Some(key)).await["key"]);

    book_online(&mut sale, "Seoul", "seoul").await;
    let old = book_online(&mut sale, "Jeju", "jeju-early").await;
    let amount = json!({"amount": money_in_krw(EARLY_PRICE)});
    sale.send(&format!("PUT /bookings/{}/payment?method=cash", old.0), &jeju_key, amount).await;
    let exchange_reference = exchange_by_card(&mut sale, &jeju_key, old).await;

    let broken = json!({"out_of_service": [{"plan": "jeju", "seats": ["S3"], "reason": "broken"}]});
    sale.send("PATCH /halls", &jeju_key, broken).await;
    let as_of = json_string(&wait_for_seoul(&mut sale).await["as_of"]);

    api.caught_up(&as_of).await;
    let mut responses = Vec::new();
    for path in ["/bookings", "/refunds", "/halls"] {
        let response = api.query(&format!("{path}?after={as_of}"), &jeju_key).await;
        assert_eq!(response.status, 200, "{path}: {response:?}");
        responses.push((path.to_owned(), response.body));
    }

    (RecordedVenues { jeju_key, exchange_reference, as_of, responses }, sale.finish())
}

impl RecordedVenues {
    /// Asserts that everything behaves as it did under the released build.
    pub(super) async fn assert_still_valid(&self, api: &ApiClient) {
        api.caught_up(&self.as_of).await;
        for (path, then) in &self.responses {
            let now = api.query(&format!("{path}?after={}", self.as_of), &self.jeju_key).await.body;
            assert!(is_json_subset(then, &now), "{path} changed\nrecorded: {then:#}\nactual: {now:#}");
        }

        let by_method = json!({
            "cash": {"taken": money_in_krw(EARLY_PRICE), "paid_out": money_in_krw(0)},
            "card": {"taken": money_in_krw(LATE_PRICE), "paid_out": money_in_krw(EARLY_PRICE)},
        });
        let demand =
            [("Jeju", 0), ("Seoul", 1)].map(|(venue, fans)| json!({"venue": venue, "asked_to_wait": fans}));
        let block = json!({"scope": "lasting", "seats": [{"seat": "S3"}]});
        let exchange = format!("/bookings?payment_reference={}", self.exchange_reference);
        for (path, expected) in [
            ("/report", json!({"till": [{"by_method": by_method}]})),
            ("/sales/venues", json!({"venues": demand})),
            ("/halls", json!({"halls": [{"blocks": [block]}, {"blocks": []}]})),
            (&exchange, json!({"bookings": [{"showing": "jeju-late", "state": "booked"}]})),
        ] {
            // The till and the demand have their own projections, which `caught_up` does not wait for.
            until(&format!("{path} to contain {expected}"), async || {
                let now = api.query(path, OPERATOR_KEY).await.body;
                if is_json_subset(&expected, &now) { Ok(()) } else { Err(now) }
            })
            .await;
        }

        let block = json!({"block": ["S2"], "reason": "wet"});
        let own = api.patch("/showings/jeju-late/seats", &self.jeju_key, block.clone()).await;
        let other = api.patch("/showings/seoul/seats", &self.jeju_key, block).await;
        assert_eq!(own.status, 200, "{own:?}");
        assert_eq!(other.body["reason"], "other-venue", "{other:?}");
    }
}
