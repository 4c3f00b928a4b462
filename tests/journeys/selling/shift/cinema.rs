//! The shift's openings, and the API that serves them.

use std::cell::Cell;

use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::partition::partition_of;
use usher_testing::{OPERATOR_KEY, Process, read_validated, until};
use uuid::Uuid;

use super::books::{Ticket, price};
use crate::support::roles::PARTITIONS;

/// One opening for each partition, so that exchanges cross instances whichever way those share the partitions.
pub(super) fn openings() -> Vec<&'static str> {
    const NAMES: [&str; 16] = [
        "week-1", "week-2", "week-3", "week-4", "week-5", "week-6", "week-7", "week-8", "week-9", "week-10",
        "week-11", "week-12", "week-13", "week-14", "week-15", "week-16",
    ];
    let is_in = |name: &str, partition| partition_of(&OpeningId::new(name).unwrap(), PARTITIONS) == partition;
    Vec::from_iter(
        (0..PARTITIONS).map(|partition| NAMES.into_iter().find(|name| is_in(name, partition)).unwrap()),
    )
}

pub(super) const SHOWINGS: [&str; 2] = ["early", "late"];
const SEATS_PER_ROW: usize = 1_500;

/// The last step of an exchange that was recorded before a kill.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Interruption {
    Nothing,
    Start,
    NewBooking,
    End,
}

impl Interruption {
    pub(super) const COUNT: usize = 4;
}

pub(super) struct Cinema {
    client: reqwest::Client,
    command_urls: Vec<String>,
    query_url: String,
    sent: Cell<usize>,
    seats_used: Cell<usize>,
    pub(super) kiosk_key: String,
}

pub(super) fn won(amount: i64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

impl Cinema {
    pub(super) async fn open(servers: &[Process], query: &Process) -> Self {
        let mut cinema = Self {
            client: reqwest::Client::new(),
            command_urls: servers.iter().map(Process::url).collect(),
            query_url: query.url(),
            sent: Cell::new(0),
            seats_used: Cell::new(0),
            kiosk_key: String::new(),
        };

        for opening in openings() {
            let path = format!("/v1/openings/{opening}");
            cinema.succeed(OPERATOR_KEY, &format!("PUT {path}"), schedule(opening)).await;
            until("the sale to open", async || cinema.read(&path).await["state"] == "open").await;
        }
        cinema.kiosk_key = cinema.create_key("kiosk", "channel").await;
        cinema
    }

    /// Returns once every server accepts the key.
    pub(super) async fn create_key(&self, name: &str, role: &str) -> String {
        let created = self.succeed(OPERATOR_KEY, "POST /v1/keys", json!({"name": name, "role": role})).await;
        let key = created["key"].as_str().unwrap();

        for opening in openings() {
            let route = format!("DELETE /v1/openings/{opening}/holds/{}", Uuid::new_v4());
            until("the key to be known", async || self.send(key, &route, Value::Null).await.0 == 404).await;
        }
        key.to_owned()
    }

    /// A seat number that no request has used, so that the tills compete only for bookings.
    pub(super) fn unused_seat_number(&self) -> usize {
        self.seats_used.replace(self.seats_used.get() + 1)
    }

    /// Sends a `route` like `PUT /v1/...` to the next instance. `None` if its outcome is unknown.
    pub(super) async fn send_once(&self, key: &str, route: &str, body: &Value) -> Option<(u16, Value)> {
        let (method, path) = route.split_once(' ').unwrap();
        let method: reqwest::Method = method.parse().unwrap();
        let next = &self.command_urls[self.sent.replace(self.sent.get() + 1) % self.command_urls.len()];
        let base = if method == reqwest::Method::GET { &self.query_url } else { next };

        let request = self.client.request(method.clone(), format!("{base}{path}")).bearer_auth(key);
        let request = if body.is_null() { request } else { request.json(body) };
        let response = request.send().await.ok()?;
        let status = response.status().as_u16();
        let body = read_validated(&method, response).await;

        assert!(status < 500 || status == 503, "{route}: {body}");
        (status != 503).then_some((status, body))
    }

    pub(super) async fn send(&self, key: &str, route: &str, body: Value) -> (u16, Value) {
        until(route, async || self.send_once(key, route, &body).await).await
    }

    pub(super) async fn succeed(&self, key: &str, route: &str, body: Value) -> Value {
        let (status, body) = self.send(key, route, body).await;
        assert!(status < 300, "{route}: {body}");
        body
    }

    /// The current end of the log in every partition.
    pub(super) async fn log_end(&self) -> String {
        let mut positions = Vec::new();
        for opening in openings() {
            let route = format!("DELETE /v1/openings/{opening}/holds/{}", Uuid::new_v4());
            let (_, refusal) = self.send(OPERATOR_KEY, &route, Value::Null).await;
            positions.push(refusal["as_of"].as_str().unwrap().to_owned());
        }
        positions.join("_")
    }

    /// Reads `path` as it is after all commands so far.
    pub(super) async fn read(&self, path: &str) -> Value {
        let separator = if path.contains('?') { '&' } else { '?' };
        let route = format!("GET {path}{separator}after={}", self.log_end().await);
        self.send(OPERATOR_KEY, &route, Value::Null).await.1
    }

    pub(super) async fn interruption_of(&self, old: &Ticket, new: &Ticket) -> Interruption {
        let old = self.read(&old.path()).await;
        let is_made = self.read(&new.path()).await["state"] == "booked";

        match (old.get("unfinished_exchange"), old.get("exchanged_for")) {
            (Some(_), _) if is_made => Interruption::NewBooking,
            (Some(_), _) => Interruption::Start,
            (None, Some(_)) => {
                assert!(is_made, "the guest must never be without a ticket: {old}");
                Interruption::End
            }
            (None, None) => Interruption::Nothing,
        }
    }
}

fn schedule(opening: &str) -> Value {
    let in_s = |seconds| Timestamp::now().plus_s(seconds).to_rfc3339();
    let row = |row: &str| {
        let seats = (0..SEATS_PER_ROW).map(|n| json!({"seat_guid": format!("{row}{n}"), "category": row}));
        json!({"row_number": row, "seats": Vec::from_iter(seats)})
    };
    let prices = |ticket_type| json!({"A": won(price("A", ticket_type)), "B": won(price("B", ticket_type))});
    let showing = |(id, starts_in_s)| json!({"showing": id, "title": "Paper Moons", "starts_at": in_s(starts_in_s), "plan": "hall", "venue": opening});

    json!({
        "title": opening, "opens_at": in_s(0), "closes_at": in_s(86_400),
        "showings": Vec::from_iter(SHOWINGS.into_iter().zip([86_400, 99_000]).map(showing)),
        "plans": {"hall": {"name": "Hall", "categories": [{"name": "A"}, {"name": "B"}], "zones": [{"rows": [row("A"), row("B")]}]}},
        "details": {"hall": {
            "category_prices": prices("Adult"),
            "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": prices("Youth")}],
        }},
    })
}
