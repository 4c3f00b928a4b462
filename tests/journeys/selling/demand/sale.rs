//! A seeded sale at twenty venues, which keeps its own books of where its fans went without.

use std::collections::BTreeMap;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor, halls, until};
use uuid::Uuid;

pub(super) const VENUES: usize = 20;
/// The first venues have small halls, and half of the fans want one of them.
const SMALL_VENUES: usize = 4;
const SMALL_HALL_SEATS: usize = 3;
const LARGE_HALL_SEATS: usize = 30;
const FANS: usize = 90;

pub(super) fn venue_name(venue: usize) -> String {
    format!("루멘 Cinema {venue}")
}

/// What the sale knows about one venue, or about the fans who stated none.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Deserialize)]
pub(super) struct VenueBook {
    pub(super) seats: usize,
    pub(super) seats_booked: usize,
    #[serde(skip)]
    pub(super) has_sold_out: bool,
    pub(super) booked_there: usize,
    pub(super) booked_elsewhere: usize,
    pub(super) asked_to_wait: usize,
    pub(super) queuing: usize,
    pub(super) left_queue: usize,
    pub(super) seats_wanted: usize,
}

pub(super) type Books = BTreeMap<Option<String>, VenueBook>;

struct Fan {
    visitor: Visitor,
    wants: usize,
    party: usize,
    /// The query parameter with which her client names her venue. Empty if it states nothing.
    statement: String,
    /// The venue under which the books have her.
    counted_at: Option<String>,
}

pub(super) struct NationalSale {
    pub(super) books: Books,
    /// The log position after the sale.
    pub(super) as_of: String,
    api: ApiClient,
    random: StdRng,
    /// Whether fans may wait for a venue. The previous release cannot read such a log.
    pub(super) has_waits: bool,
    waiting: Vec<Fan>,
}

impl NationalSale {
    pub(super) async fn run(api: &ApiClient, seed: u64, has_waits: bool) -> Self {
        let mut sale = Self {
            books: [(None, VenueBook::default())].into(),
            as_of: String::new(),
            api: api.clone(),
            random: StdRng::seed_from_u64(seed),
            has_waits,
            waiting: Vec::new(),
        };
        sale.schedule().await;

        for _ in 0..FANS {
            let fan = sale.arrive().await;
            sale.take_turn(fan).await;
        }
        if has_waits {
            sale.lose_a_waiting_fan().await;
            sale.add_a_showing_for_a_waiting_fan().await;
        }

        sale
    }

    fn book_of(&mut self, venue: Option<String>) -> &mut VenueBook {
        self.books.entry(venue).or_default()
    }

    /// Sends a command that must succeed, to any instance.
    async fn send(&mut self, method: Method, path: &str, bearer: &str, body: Option<Value>) -> Value {
        let rotation = self.random.random_range(0..self.api.commands.len());
        self.api.commands.rotate_left(rotation);

        let response = self.api.command(method, path, bearer, body).await;
        assert!(response.status < 300, "{path}: {response:?}");
        self.as_of = response.as_of();
        response.body
    }

    async fn schedule(&mut self) {
        let now = jiff::Timestamp::now();
        let hall = |seats| halls::one_category("All", &halls::numbered("S", 0..seats), 10);
        let mut showings = Vec::new();
        for venue in 0..VENUES {
            let (plan, seats) =
                if venue < SMALL_VENUES { ("small", SMALL_HALL_SEATS) } else { ("large", LARGE_HALL_SEATS) };
            let mut showing = showing_at(venue, plan);
            showing["showing"] = json!(format!("s{venue}"));
            showings.push(showing);
            self.book_of(Some(venue_name(venue))).seats = seats;
        }

        let opening = json!({
            "title": "Northern Lights", "opens_at": now.to_string(),
            "closes_at": (now + jiff::SignedDuration::from_hours(1)).to_string(),
            "policy": {"capacity": 60, "payment": "none", "only_while_seats_last": true, "stay_for_s": 1800,
                       "enter_within_s": 1800},
            "plans": {"small": hall(SMALL_HALL_SEATS), "large": hall(LARGE_HALL_SEATS)}, "showings": showings,
        });
        self.send(Method::PUT, "", OPERATOR_KEY, Some(opening)).await;
    }

    async fn arrive(&mut self) -> Fan {
        let among = if self.random.random_bool(0.5) { SMALL_VENUES } else { VENUES };
        let wants = self.random.random_range(0..among);
        let name = venue_name(wants);
        let (statement, counted_at) = match self.random.random_range(0..10) {
            0 | 1 => (String::new(), None),
            2 => ("venue=Nowhere".to_owned(), None),
            3 => (format!("venue={}", name.to_uppercase().replace(' ', "-")), Some(name)),
            _ => (format!("venue={name}"), Some(name)),
        };

        let visitor = Visitor::new();
        self.send(Method::PUT, &format!("/tickets/{}", visitor.ticket), "", Some(json!({}))).await;
        Fan { visitor, wants, party: self.random.random_range(1..=4), statement, counted_at }
    }

    async fn enter(&mut self, fan: &Fan) {
        let presence = format!("/tickets/{}/presence", fan.visitor.ticket);
        until("her turn", async || {
            self.api.command(Method::POST, &presence, &fan.visitor.secret, None).await.body["state"]
                == "admitted"
        })
        .await;

        let entry = format!("/tickets/{}/entry", fan.visitor.ticket);
        self.send(Method::PUT, &format!("{entry}?{}", fan.statement), &fan.visitor.secret, None).await;
        // The first accepted statement stands.
        self.send(Method::PUT, &format!("{entry}?venue={}", venue_name(0)), &fan.visitor.secret, None).await;
    }

    async fn take_turn(&mut self, fan: Fan) {
        let ticket = format!("/tickets/{}", fan.visitor.ticket);
        let secret = fan.visitor.secret.clone();
        let is_sold_out = self.book_of(Some(venue_name(fan.wants))).has_sold_out;
        let choice = self.random.random_range(0..10);

        // A fan who knows that her venue is sold out can wait without entering.
        if !(self.has_waits && is_sold_out && choice == 0) {
            self.enter(&fan).await;
        }
        match (is_sold_out, choice) {
            (true, 0..=5) => self.wait(fan).await,
            (false, 0..=6) => self.buy(&fan, fan.wants, &format!("s{}", fan.wants)).await,
            (_, 6 | 7) => self.buy(&fan, VENUES - 1, &format!("s{}", VENUES - 1)).await,
            (_, 8) => {
                // Without `away`, she only gives up this turn.
                self.send(Method::DELETE, &format!("{ticket}/admission?{}", fan.statement), &secret, None)
                    .await;
                self.book_of(fan.counted_at).queuing += 1;
            }
            _ => {
                self.send(Method::DELETE, &format!("{ticket}/entry"), &secret, None).await;
                self.book_of(fan.counted_at).left_queue += 1;
            }
        }
    }

    async fn wait(&mut self, fan: Fan) {
        let query = format!("away={}&seats={}&{}", self.has_waits, fan.party, fan.statement);
        let path = format!("/tickets/{}/admission?{query}", fan.visitor.ticket);
        until("her turn", async || {
            self.api.command(Method::DELETE, &path, &fan.visitor.secret, None).await.status == 200
        })
        .await;

        let repeated = self.send(Method::DELETE, &path, &fan.visitor.secret, None).await;

        // Without a known venue, she only gives up this turn.
        if !self.has_waits || fan.counted_at.is_none() {
            assert_eq!(repeated.get("waits_for"), None);
            self.book_of(fan.counted_at).queuing += 1;
            return;
        }

        assert_eq!(repeated["waits_for"]["seats"], fan.party);
        let book = self.book_of(fan.counted_at.clone());
        book.asked_to_wait += 1;
        book.seats_wanted += fan.party;
        self.waiting.push(fan);
    }

    /// Books the venue's next seat, which is in `showing`.
    async fn buy(&mut self, fan: &Fan, venue: usize, showing: &str) {
        let name = Some(venue_name(venue));
        let seat = format!("S{}", self.book_of(name.clone()).seats_booked);
        let hold = Uuid::new_v4();
        let seats = json!({"showing": showing, "seats": [seat]});
        let payment = json!({"hold": hold, "payment_reference": "none"});
        self.send(Method::PUT, &format!("/holds/{hold}"), &fan.visitor.secret, Some(seats)).await;
        self.send(Method::PUT, &format!("/bookings/{}", Uuid::new_v4()), &fan.visitor.secret, Some(payment))
            .await;

        let hall = self.book_of(name.clone());
        hall.seats_booked += 1;
        hall.has_sold_out |= hall.seats_booked == hall.seats;

        let hers = self.book_of(fan.counted_at.clone());
        *if fan.counted_at == name { &mut hers.booked_there } else { &mut hers.booked_elsewhere } += 1;
    }

    fn stop_waiting(&mut self) -> Fan {
        assert!(!self.waiting.is_empty(), "this seed must have fans who wait");
        let fan = self.waiting.remove(0);

        let book = self.book_of(fan.counted_at.clone());
        book.asked_to_wait -= 1;
        book.seats_wanted -= fan.party;
        fan
    }

    async fn lose_a_waiting_fan(&mut self) {
        let fan = self.stop_waiting();

        self.send(Method::DELETE, &format!("/tickets/{}", fan.visitor.ticket), &fan.visitor.secret, None)
            .await;
        self.book_of(fan.counted_at).left_queue += 1;
    }

    async fn add_a_showing_for_a_waiting_fan(&mut self) {
        let fan = self.stop_waiting();

        let mut extra = showing_at(fan.wants, "large");
        extra["starts_at"] = json!("2030-01-01T23:00:00Z");
        self.send(Method::PUT, "/showings/extra", OPERATOR_KEY, Some(extra)).await;
        self.book_of(fan.counted_at.clone()).seats += LARGE_HALL_SEATS;

        self.enter(&fan).await;
        self.buy(&fan, fan.wants, "extra").await;
    }

    /// The queue tickets of the fans who still wait, or are being called.
    pub(super) fn waiting_tickets(&self) -> impl Iterator<Item = (String, Option<String>)> {
        self.waiting.iter().map(|fan| (fan.visitor.ticket.to_string(), fan.counted_at.clone()))
    }
}

fn showing_at(venue: usize, plan: &str) -> Value {
    json!({"title": "Northern Lights", "starts_at": "2030-01-01T20:00:00Z", "plan": plan, "venue": venue_name(venue)})
}
