//! Sells seats in an opening that sets nothing optional and in one that sets everything, so that each optional
//! field of the responses is validated both present and absent.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{
    ApiClient, LONG_LOBBY_S, OPERATOR_KEY, Process, Visitor, api_description, halls, read_validated, until,
};
use uuid::Uuid;

use super::{entries, items};
use crate::selling::embedded::environment;
use crate::support::machine;

/// Optional fields that are always present or always absent in this test's responses, each with the reason.
const ONE_SIDED: &[(&str, &str)] = &[
    ("BookingSettlement.unfinished_exchange", "needs a server that fails during an exchange"),
    ("CameInDocument.check_in", "only check-ins from older releases lack it"),
    ("HappenedDocument.call", "needs a wait for a venue"),
    ("HappenedDocument.outcome", "needs a wait for a venue"),
    ("HappenedDocument.reason", "needs a removal by staff"),
    ("HappenedDocument.refund", "needs a payment that books nothing"),
    ("HappenedDocument.waits_for", "needs a wait for a venue"),
    ("ListedShowing.sale_ended", "only showings that are on sale are listed"),
    ("Rules.claim_needed", "needs entry claims"),
    ("Rules.decline", "only older releases omit it"),
    ("Rules.late_payment_grace_s", "only older releases omit it"),
    ("Rules.presale", "needs entry claims"),
    ("SeatCountsDocument.set_aside", "needs a wait for a venue"),
    ("SeatsDocument.set_aside", "only older releases omit it"),
    ("ShowingDocument.hall", "only a plan with a blank name lacks it"),
    ("StatusDocument.called", "needs a wait for a venue"),
    ("StatusDocument.held_up", "needs a seat window that stays full for 30 seconds"),
    ("StatusDocument.only_wheelchair_spaces", "needs a sale that is otherwise sold out"),
    ("StatusDocument.rehearsal", "needs a rehearsal"),
    ("StatusDocument.sales_paused", "needs a restore"),
    ("StatusDocument.seats_stale", "needs an outage of Postgres"),
    ("StatusDocument.seats_unknown", "needs an outage of Postgres"),
    ("TicketAnswer.waits_for", "needs a wait for a venue"),
    ("TicketDocument.moved_to", "needs entry claims"),
];

/// A client that records, for each optional field, whether responses had it.
struct Recorder {
    api: ApiClient,
    /// The `as_of` of the latest command. Queries send it as `after`, so that they see that command's effect.
    as_of: String,
    presence: BTreeMap<String, BTreeSet<bool>>,
}

impl Recorder {
    /// Sends a request, written like `PUT /holds/1` relative to the opening, which must succeed.
    async fn call(&mut self, route: &str, bearer: &str, body: Value) -> Value {
        let (method, path) = route.split_once(' ').unwrap();
        let method: Method = method.parse().unwrap();
        let url = format!("{}/v1/openings/{}{path}", self.api.query, self.api.opening);
        let request = self.api.client.request(method.clone(), url).bearer_auth(bearer);
        let request = request.header("idempotency-key", Uuid::new_v4().to_string());
        let request = if method == Method::GET { request.query(&[("after", &self.as_of)]) } else { request };
        let response = if body.is_null() { request } else { request.json(&body) }.send().await.unwrap();
        let (status, operation) =
            (response.status(), api_description().operation(method.as_str(), response.url().path()));
        let body = read_validated(&method, response).await;
        assert!(status.is_success(), "{route}: {body}");
        let content = &operation.unwrap()["responses"][status.as_str()]["content"];
        self.record("", &content["application/json"]["schema"], &body);
        if method != Method::GET {
            body["as_of"].as_str().unwrap().clone_into(&mut self.as_of);
        }
        body
    }

    async fn get(&mut self, path: &str) -> Value {
        self.call(&format!("GET {path}"), OPERATOR_KEY, Value::Null).await
    }

    /// Records which optional fields of `schema` are present in `value`, recursively. `name` is the name of the
    /// enclosing schema, under which the fields of an inline schema are recorded.
    fn record(&mut self, name: &str, schema: &Value, value: &Value) {
        let name = schema["$ref"].as_str().and_then(|path| path.rsplit('/').next()).unwrap_or(name);
        let schema = api_description().schema(schema);
        for part in items(&schema["allOf"]).chain(items(&schema["oneOf"])) {
            self.record(name, part, value);
        }
        for element in items(value) {
            self.record(name, &schema["items"], element);
        }
        for (field, field_schema) in entries(&schema["properties"]).filter(|_| value.is_object()) {
            if !items(&schema["required"]).any(|required| required == field) {
                self.presence
                    .entry(format!("{name}.{field}"))
                    .or_default()
                    .insert(value.get(field).is_some());
            }
            self.record(name, field_schema, &value[field]);
        }
    }
}

fn from_now(seconds: i64) -> String {
    (Timestamp::now() + SignedDuration::from_secs(seconds)).to_string()
}

fn seats() -> Vec<Value> {
    (1..=4).map(|number| json!({"seat_guid": format!("S{number}"), "category": "All"})).collect()
}

fn plain_opening() -> Value {
    json!({
        "title": "Plain", "opens_at": from_now(LONG_LOBBY_S), "closes_at": from_now(3_600),
        "policy": {"payment": "none"},
        "plans": {"hall": halls::one_category("All", &halls::numbered("S", 1..=4), 4)},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": from_now(86_400), "plan": "hall"}],
    })
}

fn elaborate_opening() -> Value {
    let (won, point) = (json!({"amount": 9_000, "currency": "KRW"}), json!({"x": 5, "y": 5}));
    let ticket_types = json!([
        {"name": "Adult"}, {"name": "Youth", "titles": {"ko": "청소년"}, "category_prices": {"All": won}},
    ]);
    let areas = json!([
        {"shape": "rectangle", "rectangle": {"width": 9, "height": 9}, "text": {"text": "Stage", "size": 12}},
        {"shape": "circle", "circle": {"radius": 3}, "text": {"text": "Bar"}},
        {"shape": "ellipse", "ellipse": {"radius": point}},
        {"shape": "polygon", "polygon": {"points": [point, {"x": 0, "y": 0}, {"x": 9, "y": 0}]}},
    ]);
    let row = json!({"row_number": "1", "row_label": "Table %s", "seat_label": "Chair %s", "seats": seats()});
    json!({
        "title": "Elaborate", "titles": {"ko": "공연"}, "poster": "https://posters.example/film.jpg",
        "opens_at": from_now(LONG_LOBBY_S), "closes_at": from_now(3_600),
        "policy": {
            "payment": "none", "max_payment_s": 3_600, "only_while_seats_last": true, "wheelchair_until_s": 60,
            "phases": [{"starts_at": from_now(3_000), "join": "anyone"}],
        },
        "plans": {"hall": {"name": "Hall", "categories": [{"name": "All"}], "zones": [{"rows": [row], "areas": areas}]}},
        "details": {"hall": {
            "kinds": {"S3": "house"}, "opens_at": {"S4": from_now(3_000)}, "front": "top",
            "category_prices": {"All": won}, "ticket_types": ticket_types,
        }},
        "showings": [{
            "showing": "evening", "title": "Evening", "titles": {"ko": "저녁"}, "plan": "hall",
            "starts_at": from_now(86_400), "ends_at": from_now(90_000), "time_zone": "Asia/Seoul",
            "venue": "Lumen", "region": "Seoul", "external_id": "e-1",
            "film_code": "20361234", "age_rating": "15+", "distributor": "Lumen Pictures", "price_basis": "own",
            "prices": {"category_prices": {"All": won}, "seat_prices": {"S2": won}, "ticket_types": ticket_types},
        }],
    })
}

/// Reads everything that a frontend shows of the opening and of one visitor.
async fn read_opening(client: &mut Recorder, ticket: &str) {
    let seats = "/showings/evening/seats";
    let version = client.get(seats).await["version"].clone();
    for path in [
        "",
        "?compact=true",
        "/showings",
        "/showings?seats_left=true",
        "/showings/evening",
        "/plans/hall",
        ticket,
    ] {
        client.get(path).await;
    }
    for path in
        [format!("{seats}?compact=true"), format!("{seats}?since={version}"), format!("{ticket}/history")]
    {
        client.get(&path).await;
    }
}

/// Takes a visitor from the lobby to the door, and then cancels the showing and closes the opening.
async fn sell(client: &mut Recorder, opening: Value) {
    let is_elaborate = opening.get("details").is_some();
    let (visitor, none) = (Visitor::new(), || Value::Null);
    let (secret, ticket) = (&visitor.secret, format!("/tickets/{}", visitor.ticket));
    let (hold_id, booking) = (Uuid::new_v4(), format!("/bookings/{}", Uuid::new_v4()));
    let hold = format!("/holds/{hold_id}");

    client.call("PUT ", OPERATOR_KEY, opening.clone()).await;
    if is_elaborate {
        rename_and_add_a_showing(client).await;
    }
    client.call(&format!("PUT {ticket}"), secret, json!({})).await;
    read_opening(client, &ticket).await;
    client.api.open_now().await;
    until("the admission", async || client.api.query(&ticket, "").await.body["state"] == "admitted").await;
    client.get(&ticket).await;
    client.call(&format!("PUT {ticket}/entry"), secret, none()).await;
    client.call(&format!("POST {ticket}/showings"), secret, none()).await;
    client.call(&format!("PUT {hold}"), secret, json!({"showing": "evening", "seats": ["S1"]})).await;
    client.call(&format!("PUT {hold}/extensions/{}", Uuid::new_v4()), secret, none()).await;
    read_opening(client, &ticket).await;
    if is_elaborate {
        let payment = format!("PUT {hold}/payments/{}", Uuid::new_v4());
        client.call(&payment, OPERATOR_KEY, json!({"pay_by": from_now(1_800)})).await;
        client.call("PATCH /showings/evening/seats", OPERATOR_KEY, json!({"free": ["S3"]})).await;
        client.call("PATCH /showings/late", OPERATOR_KEY, json!({"sale_ended": true})).await;
        let prices = &opening["showings"][0]["prices"];
        for (field, value) in entries(prices) {
            client.call("PATCH /showings/evening", OPERATOR_KEY, json!({"prices": {field: value}})).await;
        }
    }
    client.get(&hold).await;
    let paid = json!({"hold": hold_id, "payment_reference": "none"});
    let reference = client.call(&format!("PUT {booking}"), secret, paid).await["reference"].clone();
    client.get(&booking).await;
    let check_in = Uuid::new_v4();
    let arrival = json!({"reference": reference, "door": "North", "showing": "evening"});
    client.call(&format!("PUT /check-ins/{check_in}?unpaid=admit"), OPERATOR_KEY, arrival).await;
    let due = client.get(&booking).await["due"].clone();
    if is_elaborate {
        client.call(&format!("PUT {booking}/payment"), OPERATOR_KEY, json!({"amount": due})).await;
        client.get(&booking).await;
    }
    exchange(client, &booking, check_in).await;
    client.call(&format!("DELETE {ticket}/entry"), secret, none()).await;
    sell_through_a_channel(client).await;
    client.call("PATCH /showings/evening", OPERATOR_KEY, json!({"cancelled": true})).await;
    read_opening(client, &ticket).await;
    client.call("POST /close", OPERATOR_KEY, none()).await;
    client.get("").await;
}

/// Renames the venue and the hall, and adds a showing that shares the hall.
async fn rename_and_add_a_showing(client: &mut Recorder) {
    let names =
        json!([{"venue": "Lumen", "name": "Star"}, {"venue": "Lumen", "hall": "Hall", "name": "Dolby"}]);
    let late = json!({"title": "Late", "plan": "hall", "venue": "Lumen", "starts_at": from_now(99_000), "shares_hall": true});

    client.call("PATCH /halls", OPERATOR_KEY, json!({"names": names})).await;
    client.call("PUT /showings/late", OPERATOR_KEY, late).await;
}

/// Undoes the check-in, and exchanges the booking for one with the same seat.
async fn exchange(client: &mut Recorder, booking: &str, check_in: Uuid) {
    client.call(&format!("DELETE /check-ins/{check_in}"), OPERATOR_KEY, Value::Null).await;

    let new = Uuid::new_v4();
    let path = format!("{booking}/exchanges/{new}?method=cash");
    client.call(&format!("PUT {path}"), OPERATOR_KEY, json!({"keep": ["S1"]})).await;
    client.call(&format!("DELETE {booking}/exchanges/{}", Uuid::new_v4()), OPERATOR_KEY, Value::Null).await;
    client.get(booking).await;
    client.get(&format!("/bookings/{new}")).await;
}

async fn sell_through_a_channel(client: &mut Recorder) {
    let request = client.api.client.post(format!("{}/v1/keys", client.api.query)).bearer_auth(OPERATOR_KEY);
    let response =
        request.json(&json!({"name": client.api.opening, "role": "channel"})).send().await.unwrap();
    let key = read_validated(&Method::POST, response).await["key"].as_str().unwrap().to_owned();
    let (hold, booking) = (Uuid::new_v4(), format!("/bookings/{}", Uuid::new_v4()));
    client.call(&format!("PUT /holds/{hold}"), &key, json!({"showing": "evening", "seats": ["S2"]})).await;
    client.call(&format!("PUT {booking}"), &key, json!({"hold": hold, "payment_reference": "card"})).await;
    client.get(&format!("/holds/{hold}")).await;
    client.get(&booking).await;
}

#[tokio::test]
async fn responses_fit_the_description_with_each_optional_field_present_and_absent() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = Process::start(&["serve"], &environment(&dir));
    usher.ready().await;
    let api = ApiClient::new(vec![usher.url()], usher.url(), "");
    let mut client = Recorder { api, as_of: String::new(), presence: BTreeMap::new() };
    for (name, opening) in [("plain", plain_opening()), ("elaborate", elaborate_opening())] {
        name.clone_into(&mut client.api.opening);
        sell(&mut client, opening).await;
    }
    client.presence.retain(|_, seen| seen.len() < 2);
    let one_sided: Vec<_> = client.presence.keys().map(String::as_str).collect();
    let expected: Vec<_> = ONE_SIDED.iter().map(|(field, _)| *field).collect();
    assert_eq!(one_sided, expected, "{:?}", client.presence);
}
