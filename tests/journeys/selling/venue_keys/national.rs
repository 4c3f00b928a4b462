//! A national opening with showings in Jeju, in Seoul and at no venue, and what staff can act on in it.

use std::cell::{Cell, RefCell};

use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, halls, read_validated, send_validated, until};
use uuid::Uuid;

pub(super) const OPENING: &str = "national-lights";
/// Every sale has this payment reference, so that one search finds them all.
pub(super) const PAYMENT: &str = "counter";
const PRICE: u64 = 10_000;

pub(super) fn won(seats: u64) -> Value {
    json!({"amount": seats * PRICE, "currency": "KRW"})
}

pub(super) fn hall(name: &str) -> Value {
    let mut hall = halls::one_category("All", &halls::numbered("S", 0..400), 20);
    hall["name"] = json!(name);
    hall
}

/// An opening that is on sale, with a showing for each id, plan and venue.
pub(super) fn opening_with(showings: &[(&str, &str, Option<&str>)]) -> Value {
    let now = jiff::Timestamp::now();
    let mut opening = json!({
        "title": "Northern Lights", "opens_at": now.to_string(),
        "closes_at": (now + jiff::SignedDuration::from_hours(1)).to_string(),
        "policy": {"payment": "none", "cancel_until_s": 0}, "showings": [],
    });

    for (showing, plan, venue) in showings {
        opening["plans"][plan] = hall(plan);
        opening["details"][plan] = json!({"category_prices": {"All": won(1)}});
        opening["showings"].as_array_mut().unwrap().push(json!({
            "showing": showing, "title": "Concert", "starts_at": "2099-01-01T20:00:00Z", "plan": plan, "venue": venue,
        }));
    }
    opening
}

/// A request with its idempotency key, so that sending it again is a retry.
#[derive(Debug)]
pub(super) struct Request {
    pub(super) method: Method,
    pub(super) path: String,
    body: Value,
    id: Uuid,
}

impl Request {
    /// `route` is written like `GET /holds`. Unless its path begins with `/v1`, it is relative to the opening.
    pub(super) fn new(route: &str, body: Value) -> Self {
        let (method, path) = route.split_once(' ').unwrap();
        let path =
            if path.starts_with("/v1") { path.to_owned() } else { format!("/v1/openings/{OPENING}{path}") };

        Self { method: method.parse().unwrap(), path, body, id: Uuid::new_v4() }
    }
}

/// One of each thing that a route can name, all in one showing.
pub(super) struct Things {
    pub(super) showing: String,
    pub(super) free_seats: [String; 2],
    /// A live hold of one seat.
    pub(super) hold: Uuid,
    /// A booking of two seats, of which `booked_seat` is not checked in.
    pub(super) booking: Uuid,
    pub(super) booked_seat: String,
    pub(super) reference: Value,
    pub(super) check_in: Uuid,
    /// The refund of a third seat, which was cancelled.
    pub(super) refund: String,
    booked_hold: Uuid,
}

pub(super) struct National {
    api: ApiClient,
    /// The position of the last command, for which every read waits.
    as_of: RefCell<String>,
    seats_used: Cell<usize>,
}

impl National {
    /// Schedules the opening through `api`. Each venue has two halls, with a showing in each.
    pub(super) async fn schedule(api: ApiClient) -> Self {
        let national = Self::unscheduled(api);
        let opening = opening_with(&[
            ("jeju", "jeju", Some("Lumen Jeju")),
            ("jeju-late", "jeju-late", Some("LUMEN JEJU")),
            ("seoul", "seoul", Some("Lumen Seoul")),
            ("seoul-late", "seoul-late", Some("Lumen Seoul")),
            ("nowhere", "nowhere", None),
        ]);

        national.succeed(OPERATOR_KEY, "PUT ", opening).await;
        national
    }

    pub(super) fn unscheduled(api: ApiClient) -> Self {
        Self { api, as_of: RefCell::default(), seats_used: Cell::new(0) }
    }

    /// Sends commands to the instance at `url` from now on.
    pub(super) fn send_commands_to(&mut self, url: String) {
        self.api.commands = vec![url];
    }

    /// Creates a key, and waits until the instances at `urls` accept it.
    pub(super) async fn create_key(
        &self,
        name: &str,
        role: &str,
        prefixes: &[&str],
        urls: &[String],
    ) -> String {
        let wanted = json!({"name": name, "role": role, "prefixes": prefixes});
        let created = self.succeed(OPERATOR_KEY, "POST /v1/keys", wanted).await;
        let key = created["key"].as_str().unwrap();

        for url in urls {
            let vitals = || self.api.client.post(format!("{url}/v1/vitals")).bearer_auth(key).send();
            until("an instance to know the new key", async || vitals().await.unwrap().status() != 401).await;
        }
        key.to_owned()
    }

    pub(super) async fn send(&self, key: &str, request: &Request) -> (u16, Value) {
        let is_read = request.method == Method::GET;
        let base = if is_read { &self.api.query } else { &self.api.commands[0] };
        let mut builder = self.api.client.request(request.method.clone(), format!("{base}{}", request.path));
        if !request.body.is_null() {
            builder = builder.json(&request.body);
        }

        let builder = builder.bearer_auth(key).header("idempotency-key", request.id.to_string());
        let (status, body) = send_validated(builder).await;
        if let Some(as_of) = body["as_of"].as_str().filter(|_| !is_read) {
            self.as_of.replace(as_of.to_owned());
        }
        (status, body)
    }

    pub(super) async fn succeed(&self, key: &str, route: &str, body: Value) -> Value {
        let (status, body) = self.send(key, &Request::new(route, body)).await;
        assert!(status < 300, "{route}: {body}");
        body
    }

    /// Adds the position of the last command to a read's `path`.
    pub(super) fn after_last_command(&self, path: &str) -> String {
        format!("{path}{}after={}", if path.contains('?') { '&' } else { '?' }, self.as_of.borrow())
    }

    /// Reads a document without its `as_of`, which also moves with the writer's own records.
    pub(super) async fn read(&self, key: &str, path: &str) -> Value {
        let mut body =
            self.succeed(key, &format!("GET {}", self.after_last_command(path)), Value::Null).await;
        body.as_object_mut().unwrap().remove("as_of");
        body
    }

    /// Downloads a table as CSV, and returns its lines.
    pub(super) async fn download(&self, key: &str, path: &str) -> Vec<String> {
        let path =
            Request::new(&format!("GET {}&format=csv", self.after_last_command(path)), Value::Null).path;
        let response =
            self.api.client.get(format!("{}{path}", self.api.query)).bearer_auth(key).send().await.unwrap();
        if response.status() != 200 {
            panic!("{path}: {}", read_validated(&Method::GET, response).await);
        }

        let bytes = response.bytes().await.unwrap();
        let units = Vec::from_iter(bytes[2..].chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])));
        String::from_utf16(&units).unwrap().lines().map(str::to_owned).collect()
    }

    fn unused_seats<const COUNT: usize>(&self) -> [String; COUNT] {
        let first = self.seats_used.replace(self.seats_used.get() + COUNT);
        std::array::from_fn(|index| format!("S{}", first + index))
    }

    /// Holds unused seats for the holder of `key`.
    pub(super) async fn hold<const COUNT: usize>(&self, key: &str, showing: &str) -> (Uuid, [String; COUNT]) {
        let hold = Uuid::new_v4();
        let seats = self.unused_seats();
        self.succeed(key, &format!("PUT /holds/{hold}"), json!({"showing": showing, "seats": &seats[..]}))
            .await;
        (hold, seats)
    }

    /// Reports a payment for `hold`. `query` follows the path.
    pub(super) async fn confirm(&self, key: &str, hold: Uuid, payment: &str, query: &str) -> (Uuid, Value) {
        let booking = Uuid::new_v4();
        let body = json!({"hold": hold, "payment_reference": payment});
        (booking, self.send(key, &Request::new(&format!("PUT /bookings/{booking}{query}"), body)).await.1)
    }

    pub(super) async fn admitted_visitor(&self) -> Visitor {
        let visitor = Visitor::new();
        visitor.join(&self.api).await;
        visitor.enter(&self.api).await;
        visitor
    }

    /// Has a visitor book one seat, which is then to be paid for at the venue.
    pub(super) async fn book_unpaid(&self, showing: &str, query: &str) -> Uuid {
        let visitor = self.admitted_visitor().await;
        let (hold, [_]) = self.hold(&visitor.secret, showing).await;
        self.confirm(&visitor.secret, hold, PAYMENT, query).await.0
    }

    /// Pays a second time for the booking of `things`, and returns the refund of that payment.
    pub(super) async fn pay_twice(&self, things: &Things) -> String {
        let (_, problem) = self.confirm(OPERATOR_KEY, things.booked_hold, "twice", "").await;
        problem["refund"].as_str().unwrap().to_owned()
    }

    pub(super) async fn things_in(&self, showing: &str) -> Things {
        let (hold, [_]) = self.hold(OPERATOR_KEY, showing).await;
        let (booked_hold, [booked_seat, used_seat, cancelled_seat]) = self.hold(OPERATOR_KEY, showing).await;
        let (booking, mut booked) = self.confirm(OPERATOR_KEY, booked_hold, PAYMENT, "").await;
        let reference = booked["reference"].take();

        let check_in = Uuid::new_v4();
        let arrival = json!({"reference": reference, "seats": [used_seat], "showing": showing});
        self.succeed(OPERATOR_KEY, &format!("PUT /check-ins/{check_in}"), arrival).await;
        self.succeed(
            OPERATOR_KEY,
            &format!("DELETE /bookings/{booking}/seats/{cancelled_seat}"),
            Value::Null,
        )
        .await;

        Things {
            showing: showing.to_owned(),
            free_seats: self.unused_seats(),
            hold,
            booking,
            booked_seat,
            reference,
            check_in,
            refund: format!("{booking}.2"),
            booked_hold,
        }
    }
}
