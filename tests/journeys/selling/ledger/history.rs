//! A random sale driven by visitors, a shop and staff. Many of its commands are refused.

mod programme;

use std::collections::{BTreeMap, BTreeSet};

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use usher_events::time::Timestamp;
use usher_testing::{OPERATOR_KEY, Visitor, until};
use uuid::Uuid;

use self::programme::{ADDED_SHOWING, slot_start};
use super::changes::SyncedLists;
use super::{CHANNELS, MERCHANT_KEY, OpeningApi};

const STEPS_PER_SALE: usize = 300;
const SHOWING_IDS: [&str; 3] = ["early", "late", "spare"];
/// The showing title that the last command of every sale sets, so that the last webhook is recognisable.
pub(super) const FINAL_SHOWING_TITLE: &str = "The end";
/// The commands that a sale tries, with their relative weights.
pub(super) const WEIGHTED_COMMANDS: [(&str, u32); 31] = [
    ("hold", 16),
    ("hold best", 3),
    ("hold for the house", 4),
    ("hold for a channel", 6),
    ("swap", 5),
    ("extend", 1),
    ("release", 3),
    ("leave", 2),
    ("remove", 3),
    ("start payment", 5),
    ("end payment", 4),
    ("confirm", 22),
    ("pay at the venue", 4),
    ("cancel", 3),
    ("cancel seat", 4),
    ("cancel and block", 3),
    ("move", 7),
    ("exchange", 7),
    ("check in", 4),
    ("undo check-in", 2),
    ("replace code", 2),
    ("pay refund", 4),
    ("fail refund", 3),
    ("block", 4),
    ("change prices", 3),
    ("change hall", 3),
    ("cancel showing", 1),
    ("add showing", 2),
    ("change showings", 2),
    ("end sale", 2),
    ("state hall fact", 4),
];

struct TrackedHold {
    /// The hold as the API last returned it.
    last_response: Value,
    bearer_token: String,
    ticket_path: Option<String>,
    payments: Vec<Uuid>,
}

pub(super) struct RandomSale {
    pub(super) api: OpeningApi,
    rng: StdRng,
    /// Whether the sale has ticket types, price changes and explicit paid amounts. True for odd seeds.
    has_fares: bool,
    /// Whether visitors may confirm their holds without paying.
    is_free: bool,
    showings: Vec<&'static str>,
    holds: Vec<TrackedHold>,
    bookings: Vec<(Value, String)>,
    check_ins: Vec<Uuid>,
    /// The amounts that the shop, the channels and the box office collected, by payment reference.
    pub(super) payments_taken: BTreeMap<String, u64>,
    /// The `refund-due` error responses that booking attempts received.
    pub(super) refund_problems: Vec<Value>,
    pub(super) accepted_commands: BTreeSet<&'static str>,
    pub(super) final_log_position: String,
    pub(super) synced_lists: SyncedLists,
}

fn krw(amount: u64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

fn json_string(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn seating_plan(hall: &str, rows: &[&str]) -> Value {
    let row = |row: &&str| {
        let category = if *row == "A" { "Prime" } else { "Standard" };
        let seats: Vec<_> =
            (1..=8).map(|n| json!({"seat_guid": format!("{row}{n}"), "category": category})).collect();
        json!({"row_number": row, "seats": seats})
    };
    let rows: Vec<_> = rows.iter().map(row).collect();
    json!({"name": hall, "categories": [{"name": "Prime"}, {"name": "Standard"}], "zones": [{"rows": rows}]})
}

impl RandomSale {
    pub(super) async fn run(api: OpeningApi, seed: u64) -> Self {
        let mut sale = Self {
            api,
            rng: StdRng::seed_from_u64(seed),
            has_fares: seed % 2 == 1,
            is_free: seed % 4 == 2,
            showings: SHOWING_IDS.into(),
            holds: Vec::new(),
            bookings: Vec::new(),
            check_ins: Vec::new(),
            payments_taken: BTreeMap::new(),
            refund_problems: Vec::new(),
            accepted_commands: BTreeSet::new(),
            final_log_position: String::new(),
            synced_lists: SyncedLists::default(),
        };
        sale.schedule().await;
        sale.let_holds_expire().await;
        for step in 0..STEPS_PER_SALE {
            if step % 30 == 0 {
                sale.synced_lists.sync(&sale.api, "").await;
            }
            let (command, _) =
                *WEIGHTED_COMMANDS.choose_weighted(&mut sale.rng, |(_, weight)| *weight).unwrap();
            if sale.try_command(command).await.is_some() {
                sale.accepted_commands.insert(command);
            }
        }
        let last = sale
            .send_as_operator("PATCH /showings/early", json!({"title": FINAL_SHOWING_TITLE}))
            .await
            .unwrap();
        sale.final_log_position = json_string(&last["as_of"]);
        sale
    }

    /// Returns the response, or `None` if the command was refused.
    async fn send(&self, key: &str, route: &str, body: Value) -> Option<Value> {
        let (status, body) = self.api.send(key, route, body).await;
        (status < 300).then_some(body)
    }

    async fn send_as_operator(&self, route: &str, body: Value) -> Option<Value> {
        self.send(OPERATOR_KEY, route, body).await
    }

    async fn schedule(&self) {
        let details = |standard| {
            let mut details = json!({
                "category_prices": {"Prime": krw(20_000), "Standard": krw(standard)}, "seat_prices": {"B8": krw(7_000)},
                "kinds": {"B1": "house"}, "blocked": {"A8": "a pillar"},
            });
            if self.has_fares {
                let youth = json!({"name": "Youth", "category_prices": {"Prime": krw(15_000), "Standard": krw(8_000)}});
                details["ticket_types"] = json!([{"name": "Adult"}, youth, {"name": "Infant", "category_prices": {"Standard": krw(0)}}]);
            }
            details
        };
        let in_s = |seconds| Timestamp::now().plus_s(seconds).to_rfc3339();
        let showings = Vec::from_iter(SHOWING_IDS.iter().enumerate().map(
            |(slot, id)| json!({"showing": id, "title": id, "starts_at": slot_start(slot), "plan": "hall"}),
        ));
        let plan = |rows| seating_plan(&self.api.opening, rows);
        let mut policy = json!({
            "capacity": 1_000, "stay_for_s": 7_200, "hold_for_s": 5, "max_seats": 4, "books_again": true,
            "cancel_until_s": 0, "late_payment_grace_s": 7_200, "payment": if self.is_free { "none" } else { "merchant" },
            "only_while_seats_last": false,
        });
        if self.has_fares {
            policy["max_payment_s"] = json!(86_400);
        }
        let opening = json!({
            "title": "Random", "opens_at": in_s(0), "closes_at": in_s(7_200), "policy": policy, "showings": showings,
            "plans": {"hall": plan(&["A", "B", "C"]), "larger": plan(&["D", "A", "B", "C"]), "dearer": plan(&["A", "B"])},
            "details": {"hall": details(10_000), "larger": details(10_000), "dearer": details(25_000)},
        });
        let (status, body) = self.api.send(OPERATOR_KEY, "PUT ", opening).await;
        assert_eq!(status, 201, "{body}");
    }

    /// Creates holds and lets them expire, so that they can be paid late, some after their showing has moved
    /// to another hall. No later hold expires during the sale.
    async fn let_holds_expire(&mut self) {
        for (showing, seat) in
            [("spare", "B2"), ("spare", "C3"), ("early", "B3"), ("late", "A1"), ("late", "C5")]
        {
            self.hold(json!({"showing": showing, "seats": [seat]})).await.unwrap();
        }
        let as_of =
            self.send_as_operator("PATCH /policy", json!({"hold_for_s": 3_600})).await.unwrap()["as_of"]
                .clone();
        let live = format!("/holds?state=live&after={}", json_string(&as_of));
        until("holds to expire", async || self.api.get(&live).await["total"] == 0).await;
        self.confirm_hold(0).await;
        self.send_as_operator("PATCH /showings/spare", json!({"plan": "dearer"})).await;
    }

    async fn hold(&mut self, body: Value) -> Option<Value> {
        let visitor = Visitor::new();
        let path = format!("/tickets/{}", visitor.ticket);
        self.send(&visitor.secret, &format!("PUT {path}"), json!({})).await.unwrap();
        until("the visitor to enter", async || {
            self.send(&visitor.secret, &format!("PUT {path}/entry"), json!({})).await
        })
        .await;
        self.hold_as(visitor.secret.clone(), Some(path), body).await
    }

    async fn hold_as(
        &mut self,
        bearer_token: String,
        ticket_path: Option<String>,
        body: Value,
    ) -> Option<Value> {
        let last_response = self.send(&bearer_token, &format!("PUT /holds/{}", Uuid::new_v4()), body).await?;
        self.holds.push(TrackedHold {
            last_response: last_response.clone(),
            bearer_token,
            ticket_path,
            payments: Vec::new(),
        });
        Some(last_response)
    }

    fn random_seats(&mut self, count: usize) -> Vec<String> {
        (0..count)
            .map(|_| {
                format!(
                    "{}{}",
                    ["A", "B", "C", "C", "B"].choose(&mut self.rng).unwrap(),
                    self.rng.random_range(1..=8)
                )
            })
            .collect()
    }

    /// Adds random seats to a request body, with ticket types if the sale has any.
    fn with_random_seats(&mut self, mut body: Value) -> Value {
        let count = self.rng.random_range(1..=3);
        let seats = self.random_seats(count);
        if self.has_fares {
            body["ticket_types"] =
                json!({&seats[0]: (["Adult", "Youth", "Youth", "Infant"].choose(&mut self.rng))});
        }
        body["seats"] = json!(seats);
        body
    }

    /// Picks an index, usually among the last three, so that commands often affect the same item.
    fn pick_recent_index(&mut self, count: usize) -> Option<usize> {
        let back = if self.rng.random_bool(0.85) { 3 } else { count };
        (count > 0).then(|| self.rng.random_range(count.saturating_sub(back)..count))
    }

    async fn confirm_hold(&mut self, at: usize) -> Option<Value> {
        let TrackedHold { last_response, bearer_token, ticket_path, .. } = &self.holds[at];
        let (state, own_key, is_direct) =
            (last_response.clone(), bearer_token.clone(), ticket_path.is_none());
        let is_unpaid = self.is_free && !is_direct && self.rng.random_bool(0.7);
        let reference = format!("{}-{}", if is_unpaid { "unpaid" } else { "paid" }, Uuid::new_v4());
        let mut body =
            json!({"hold": state["hold"], "payment_reference": reference, "seats": state["seats"]});
        let places = state["places"].as_array().unwrap().iter();
        let mut paid: BTreeMap<_, _> = places
            .map(|place| (json_string(&place["seat"]), place["price"]["amount"].as_u64().unwrap()))
            .collect();
        if self.rng.random_bool(0.08) {
            paid = BTreeMap::from([(self.random_seats(1).remove(0), 1_000)]);
            // Add a seat that no hall has, so that the paid seats never match the hold's.
            body["seats"] = json!(paid.keys().chain([&"Z9".to_owned()]).collect::<Vec<_>>());
            paid.insert("Z9".to_owned(), 500);
        }
        if self.has_fares && self.rng.random_bool(0.5) {
            paid.values_mut().for_each(|amount| *amount = *amount / 10 * self.rng.random_range(0..10));
            body["paid"] = paid.iter().map(|(seat, amount)| (seat.clone(), krw(*amount))).collect();
        }
        let key = if is_direct || is_unpaid { &own_key } else { MERCHANT_KEY };
        let (status, response) = self.api.send(key, &format!("PUT /bookings/{}", Uuid::new_v4()), body).await;
        let is_due = response["type"] == "urn:usher:problem:refund-due";
        if !is_unpaid && (status == 201 || is_due) {
            self.payments_taken.insert(reference, paid.values().sum());
        }
        self.refund_problems.extend(is_due.then(|| response.clone()));
        self.bookings.extend((status == 201).then(|| (response.clone(), own_key)));
        (status == 201).then_some(response)
    }

    async fn try_command(&mut self, command: &str) -> Option<Value> {
        let showing = *self.showings.choose(&mut self.rng)?;
        let of_showing = format!("PATCH /showings/{showing}");
        match command {
            "hold" => {
                let body = self.with_random_seats(json!({"showing": showing}));
                self.hold(body).await
            }
            "hold best" => {
                self.hold(json!({"showing": showing, "best": {"count": 2, "relax": "single"}})).await
            }
            "hold for the house" => {
                let body = self.with_random_seats(json!({"showing": showing}));
                self.hold_as(OPERATOR_KEY.to_owned(), None, body).await
            }
            "hold for a channel" => {
                let body = self.with_random_seats(json!({"showing": showing}));
                let (_, key) = CHANNELS.choose(&mut self.rng)?;
                self.hold_as((*key).to_owned(), None, body).await
            }
            "block" => {
                let (seats, frees) = (self.random_seats(1), self.rng.random_bool(0.5));
                let body = if frees {
                    json!({"free": ["A8", "B1"]})
                } else {
                    json!({"block": seats, "reason": "a camera"})
                };
                self.send_as_operator(&format!("{of_showing}/seats"), body).await
            }
            "change prices" if self.has_fares => {
                let prices = [
                    json!({}),
                    json!({"category_prices": {"Standard": krw(12_000)}}),
                    json!({"seat_prices": {"A2": krw(30_000)}}),
                ];
                let prices = prices.choose(&mut self.rng);
                self.send_as_operator(&of_showing, json!({"prices": prices})).await
            }
            "change hall" => {
                let plan = ["hall", "larger", "dearer"].choose(&mut self.rng);
                self.send_as_operator(&of_showing, json!({"plan": plan})).await
            }
            "cancel showing" => {
                let cancelled = self.send_as_operator(&of_showing, json!({"cancelled": true})).await;
                if showing != "late" {
                    self.send_as_operator(&of_showing, json!({"cancelled": false})).await;
                }
                cancelled
            }
            "add showing" => self.add_showing().await,
            "change showings" => self.change_showings().await,
            "end sale" if showing == ADDED_SHOWING => {
                self.send_as_operator(&of_showing, json!({"sale_ended": true})).await
            }
            "state hall fact" => self.state_hall_fact().await,
            "undo check-in" => {
                let at = self.pick_recent_index(self.check_ins.len())?;
                self.send_as_operator(&format!("DELETE /check-ins/{}", self.check_ins[at]), Value::Null).await
            }
            "pay at the venue" => {
                let at = self.bookings.iter().rposition(|(booking, _)| booking.get("due").is_some())?;
                let booking = self.bookings[at].0.clone();
                let route = format!("PUT /bookings/{}/payment", json_string(&booking["booking"]));
                self.bookings[at].0 =
                    self.send_as_operator(&route, json!({"amount": booking["due"]})).await?;
                let amount = booking["due"]["amount"].as_u64()?;
                self.payments_taken.insert(json_string(&booking["payment_reference"]), amount);
                Some(Value::Null)
            }
            "pay refund" | "fail refund" => {
                let (booking, _) = self.bookings.choose(&mut self.rng)?;
                let of_booking =
                    format!("{}.{}", json_string(&booking["booking"]), booking["seats"].as_array()?.len());
                let of_problem = self
                    .refund_problems
                    .choose(&mut self.rng)
                    .map(|problem| format!("{}.0", json_string(&problem["booking"])));
                let refund = of_problem.filter(|_| self.rng.random_bool(0.4)).unwrap_or(of_booking);
                if command == "fail refund" {
                    let route = format!("DELETE /refunds/{refund}/payment");
                    return self.send(MERCHANT_KEY, &route, Value::Null).await;
                }

                // The shop is refused if staff took the money.
                let route = format!("PUT /refunds/{refund}/payment");
                match self.send(MERCHANT_KEY, &route, Value::Null).await {
                    None => self.send_as_operator(&route, Value::Null).await,
                    paid => paid,
                }
            }
            "exchange" => self.exchange(showing).await,
            "cancel" | "cancel seat" | "cancel and block" | "move" | "check in" | "replace code" => {
                self.change_booking(command).await
            }
            _ => self.change_hold(command).await,
        }
    }

    /// Exchanges a booking for new seats in `showing`, for some of its own, or for both.
    async fn exchange(&mut self, showing: &str) -> Option<Value> {
        let at = self.pick_recent_index(self.bookings.len())?;
        let old = self.bookings[at].0.clone();
        let reference = format!("paid-{}", Uuid::new_v4());
        let mut body = json!({"payment_reference": reference});

        let keeps_a_seat = self.rng.random_bool(0.5);
        if keeps_a_seat {
            body["keep"] = json!([old["seats"].get(0)?]);
        }
        if !keeps_a_seat || self.rng.random_bool(0.5) {
            let showing = if keeps_a_seat { old["showing"].clone() } else { json!(showing) };
            let seats = self.with_random_seats(json!({"showing": showing}));
            body["hold"] = self.hold_as(OPERATOR_KEY.to_owned(), None, seats).await?["hold"].take();
        }

        let route = format!("PUT /bookings/{}/exchanges/{}", json_string(&old["booking"]), Uuid::new_v4());
        let new = self.send_as_operator(&route, body).await?;

        // The credit leaves the old payment, and becomes a part of the new one.
        let amount = |part: &str| new["exchanged_from"][part]["amount"].as_i64().unwrap_or(0);
        let old_payment = self.payments_taken.entry(json_string(&old["payment_reference"])).or_default();
        *old_payment -= u64::try_from(amount("credit")).unwrap();
        self.payments_taken.insert(reference, (amount("credit") + amount("difference")).try_into().unwrap());
        self.bookings.push((new.clone(), OPERATOR_KEY.to_owned()));
        Some(new)
    }

    async fn change_hold(&mut self, command: &str) -> Option<Value> {
        let at = self.pick_recent_index(self.holds.len())?;
        let (path, key) = (
            format!("/holds/{}", json_string(&self.holds[at].last_response["hold"])),
            self.holds[at].bearer_token.clone(),
        );
        let state = match command {
            "confirm" => return self.confirm_hold(at).await,
            "leave" => {
                return self
                    .send(&key, &format!("DELETE {}", self.holds[at].ticket_path.as_ref()?), Value::Null)
                    .await;
            }
            "remove" => {
                let route = format!("DELETE {}?reason=script", self.holds[at].ticket_path.as_ref()?);
                return self.send_as_operator(&route, Value::Null).await;
            }
            "swap" => {
                let body = self.with_random_seats(json!({}));
                self.holds[at].last_response = self.send(&key, &format!("PATCH {path}"), body).await?;
                return Some(Value::Null);
            }
            "extend" => {
                self.send(&key, &format!("PUT {path}/extensions/{}", Uuid::new_v4()), json!({})).await
            }
            "release" => {
                let key = if self.rng.random_bool(0.3) { MERCHANT_KEY } else { &key };
                self.send(key, &format!("DELETE {path}"), Value::Null).await
            }
            "start payment" => {
                let pay_by = Timestamp::now().plus_s(40_000).to_rfc3339();
                let (body, payment) =
                    (if self.has_fares { json!({"pay_by": pay_by}) } else { json!({}) }, Uuid::new_v4());
                self.holds[at].payments.push(payment);
                self.send(MERCHANT_KEY, &format!("PUT {path}/payments/{payment}"), body).await
            }
            "end payment" => {
                let hold = self.holds.iter_mut().rfind(|hold| !hold.payments.is_empty())?;
                let route = format!(
                    "DELETE /holds/{}/payments/{}",
                    json_string(&hold.last_response["hold"]),
                    hold.payments.pop()?
                );
                self.send(MERCHANT_KEY, &route, Value::Null).await
            }
            _ => None,
        };
        state.map(|_| Value::Null)
    }

    async fn change_booking(&mut self, command: &str) -> Option<Value> {
        let at = self.pick_recent_index(self.bookings.len())?;
        let (booking, own_key) = self.bookings[at].clone();
        let (path, mut seats) =
            (format!("/bookings/{}", json_string(&booking["booking"])), booking["seats"].as_array()?.clone());
        let key = *[own_key.as_str(), MERCHANT_KEY, OPERATOR_KEY].choose(&mut self.rng)?;
        let seat = json_string(seats.choose(&mut self.rng)?);
        self.bookings[at].0 = match command {
            "cancel" => self.send(key, &format!("DELETE {path}"), Value::Null).await?,
            "cancel seat" => self.send(key, &format!("DELETE {path}/seats/{seat}"), Value::Null).await?,
            "cancel and block" => {
                self.send_as_operator(&format!("DELETE {path}/seats/{seat}?block=broken"), Value::Null)
                    .await?
            }
            "replace code" => self.send_as_operator(&format!("DELETE {path}/code"), Value::Null).await?,
            "move" => {
                seats[0] = json!(self.random_seats(1)[0]);
                let block = self.rng.random_bool(0.3).then_some("broken");
                self.send_as_operator(&format!("PATCH {path}"), json!({"seats": seats, "block": block}))
                    .await?
            }
            _ => {
                let (id, mut body) = (
                    Uuid::new_v4(),
                    json!({"reference": booking["reference"], "showing": booking["showing"]}),
                );
                if self.rng.random_bool(0.6) {
                    body["seats"] = json!([seat]);
                }
                if self.rng.random_bool(0.3) {
                    body["at"] = json!(Timestamp::now().to_rfc3339());
                }
                let guests =
                    self.send_as_operator(&format!("PUT /check-ins/{id}?unpaid=admit"), body).await?;
                self.check_ins.push(id);
                return Some(guests);
            }
        };
        Some(Value::Null)
    }
}
