//! A cashier, who writes down the money that changes hands.

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use uuid::Uuid;

use super::books::{Books, Ticket};
use super::cinema::{Cinema, Interruption, SHOWINGS, openings, won};

pub(super) struct Till {
    name: &'static str,
    key: String,
    rng: StdRng,
    books: Books,
}

/// An exchange whose seats are held.
pub(super) struct Exchange {
    old: Ticket,
    pub(super) new: Ticket,
    method: &'static str,
    difference: i64,
    body: Value,
}

impl Exchange {
    fn path(&self) -> String {
        format!("{}/exchanges/{}", self.old.path(), self.new.booking)
    }

    fn route(&self) -> String {
        format!("PUT {}?method={}", self.path(), self.method)
    }
}

fn kind(problem: &Value) -> &str {
    problem["type"].as_str().unwrap().trim_start_matches("urn:usher:problem:")
}

impl Till {
    pub(super) async fn open(cinema: &Cinema, name: &'static str, seed: u64) -> Self {
        let key = cinema.create_key(name, "box-office").await;
        Self { name, key, rng: StdRng::seed_from_u64(seed), books: Books::default() }
    }

    pub(super) fn into_books(self) -> Books {
        self.books
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        *choices.choose(&mut self.rng).unwrap()
    }

    fn new_ticket(&mut self, cinema: &Cinema, opening: &'static str) -> Ticket {
        let showing = self.pick(&SHOWINGS);
        let seats = (0..self.rng.random_range(1..=2)).map(|_| {
            (
                format!("{}{}", self.pick(&["A", "B"]), cinema.unused_seat_number()),
                self.pick(&["Adult", "Youth"]),
            )
        });
        Ticket { opening, showing, booking: Uuid::new_v4(), seats: seats.collect(), is_paid_online: false }
    }

    async fn hold(cinema: &Cinema, key: &str, ticket: &Ticket) -> Uuid {
        let hold = Uuid::new_v4();
        let body = json!({"showing": ticket.showing, "seats": Vec::from_iter(ticket.seats.keys()), "ticket_types": ticket.seats});
        cinema.succeed(key, &format!("PUT /v1/openings/{}/holds/{hold}", ticket.opening), body).await;
        hold
    }

    /// Sells a ticket, or sends the guest to the kiosk.
    pub(super) async fn sell(&mut self, cinema: &Cinema) -> Ticket {
        let opening = self.pick(&openings());
        let ticket = Ticket { is_paid_online: self.rng.random_bool(0.3), ..self.new_ticket(cinema, opening) };
        let method = self.pick(&["cash", "card"]);
        let key = if ticket.is_paid_online { &cinema.kiosk_key } else { &self.key };

        let body = json!({"hold": Self::hold(cinema, key, &ticket).await, "payment_reference": "sale"});
        let booking = cinema.succeed(key, &format!("PUT {}?method={method}", ticket.path()), body).await;
        if !ticket.is_paid_online {
            self.books.enter(self.name, opening, method, ticket.price());
        }
        self.issue(ticket, &booking)
    }

    fn issue(&mut self, ticket: Ticket, booking: &Value) -> Ticket {
        self.books.issued.push((ticket.clone(), booking["reference"].as_str().unwrap().to_owned()));
        ticket
    }

    /// Exchanges or refunds `ticket`, and returns the ticket that the guest gets for it. `None` if another till was first.
    pub(super) async fn serve(&mut self, cinema: &Cinema, ticket: &Ticket) -> Option<Option<Ticket>> {
        let exchange = match self.rng.random_range(0..5) {
            0 | 1 => self.prepare_exchange_across(cinema, ticket).await,
            2 => self.prepare_exchange(cinema, ticket, ticket.opening).await,
            3 => self.prepare_keeping_seats(cinema, ticket).await,
            _ => return self.refund(cinema, ticket).await.then_some(None),
        };
        self.exchange(cinema, exchange).await.map(Some)
    }

    async fn refund(&mut self, cinema: &Cinema, ticket: &Ticket) -> bool {
        let (status, cancelled) =
            cinema.send(&self.key, &format!("DELETE {}", ticket.path()), Value::Null).await;
        if status != 200 {
            assert!(matches!(kind(&cancelled), "booking-cancelled" | "exchange-unfinished"), "{cancelled}");
            return false;
        }

        let method = self.pick(&["cash", "card"]);
        let route = format!(
            "PUT /v1/openings/{}/refunds/{}.0/payment?method={method}&take_over={}",
            ticket.opening, ticket.booking, ticket.is_paid_online
        );
        let (status, paid) = cinema.send(&self.key, &route, Value::Null).await;
        if status >= 300 {
            assert_eq!(kind(&paid), "already-repaid");
            return false;
        }

        self.books.enter(self.name, ticket.opening, method, -ticket.price());
        self.books.refunded.insert(ticket.booking);
        true
    }

    pub(super) async fn prepare_exchange_across(&mut self, cinema: &Cinema, old: &Ticket) -> Exchange {
        let opening =
            self.pick(&Vec::from_iter(openings().into_iter().filter(|opening| *opening != old.opening)));
        self.prepare_exchange(cinema, old, opening).await
    }

    async fn prepare_exchange(&mut self, cinema: &Cinema, old: &Ticket, opening: &'static str) -> Exchange {
        let new = self.new_ticket(cinema, opening);
        let body = json!({"opening": opening, "hold": Self::hold(cinema, &self.key, &new).await});
        self.price_exchange(old, new, body)
    }

    /// The guest keeps one seat, perhaps with another ticket type, and may add others.
    async fn prepare_keeping_seats(&mut self, cinema: &Cinema, old: &Ticket) -> Exchange {
        let mut new = Ticket { showing: old.showing, ..self.new_ticket(cinema, old.opening) };
        let hold = match self.rng.random_bool(0.5) {
            true => Some(Self::hold(cinema, &self.key, &new).await),
            false => None,
        };
        new.seats.retain(|_, _| hold.is_some());

        let kept = old.seats.keys().next().unwrap();
        let ticket_type = self.pick(&["Adult", "Youth"]);
        new.seats.insert(kept.clone(), ticket_type);
        self.price_exchange(
            old,
            new,
            json!({"hold": hold, "keep": [kept], "ticket_types": {kept: ticket_type}}),
        )
    }

    fn price_exchange(&mut self, old: &Ticket, new: Ticket, mut body: Value) -> Exchange {
        let difference = new.price() - if old.is_paid_online { 0 } else { old.price() };
        if self.rng.random_bool(0.5) {
            body["difference"] = won(difference);
        }
        Exchange { old: old.clone(), new, method: self.pick(&["cash", "card"]), difference, body }
    }

    /// Sends the request until its outcome is known. `None` if another till was first.
    pub(super) async fn exchange(&mut self, cinema: &Cinema, exchange: Exchange) -> Option<Ticket> {
        let (status, response) = cinema.send(&self.key, &exchange.route(), exchange.body.clone()).await;
        if status >= 300 {
            assert!(matches!(kind(&response), "booking-cancelled" | "exchange-unfinished"), "{response}");
            return None;
        }

        self.books.enter(self.name, exchange.new.opening, exchange.method, exchange.difference);
        self.books.refunded.extend(exchange.old.is_paid_online.then_some(exchange.old.booking));
        self.books.exchanges += 1;
        Some(self.issue(exchange.new, &response))
    }

    pub(super) async fn send_once(&self, cinema: &Cinema, exchange: &Exchange) {
        cinema.send_once(&self.key, &exchange.route(), &exchange.body).await;
    }

    /// Finishes a colleague's exchange, if it has started. The money stays in the colleague's drawer.
    pub(super) async fn finish(&self, cinema: &Cinema, exchange: &Exchange, interruption: Interruption) {
        let (status, response) =
            cinema.send(&self.key, &format!("PUT {}?method=other", exchange.path()), json!({})).await;
        assert_eq!(status < 300, interruption != Interruption::Nothing, "{response}");
    }

    /// Returns whether the old ticket stays valid.
    pub(super) async fn undo(&self, cinema: &Cinema, exchange: &Exchange) -> bool {
        let (status, response) =
            cinema.send(&self.key, &format!("DELETE {}", exchange.path()), Value::Null).await;
        assert!(status == 200 || kind(&response) == "booking-cancelled", "{response}");
        status == 200
    }
}
