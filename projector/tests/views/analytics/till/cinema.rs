//! A cinema that sells through the real aggregate for weeks, and counts its own money. Its drawer reads no event, and
//! shares no rule with usher.

use std::collections::BTreeMap;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde::Deserialize;
use serde_json::{Value, json};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, RefundId, SeatId, ShowingId, Ticket};
use usher_events::metadata::Metadata;
use usher_events::plan::Money;
use usher_events::time::Timestamp;
use usher_log::record::described::described_value;
use usher_opening::{Command, ExchangeRequest, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, opening, seats, shop, staff};

/// Venues whose zones have no daylight saving, with their hours ahead of UTC.
const VENUES: [(Option<&str>, Option<&str>, i64); 3] = [
    (None, None, 0),
    (Some("Gangnam"), Some("Asia/Seoul"), 9),
    (Some("Waikiki"), Some("Pacific/Honolulu"), -10),
];

pub(super) const METHODS: [&str; 4] = ["cash", "card", "other", "not_stated"];

/// The won taken and paid out with each of [`METHODS`].
type Counted = [[u64; 2]; METHODS.len()];

#[derive(Debug, Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Seller {
    Shop,
    Kiosk,
    Staff,
    Visitor,
}

struct Purchase {
    booking: BookingId,
    seats: Vec<SeatId>,
    seat_price: u64,
    place: &'static str,
    is_paid: bool,
}

pub(crate) struct Cinema {
    pub(crate) sale: ScriptedSale,
    /// The showing that [`Self::sell`] sells.
    pub(super) showing: ShowingId,
    /// Where each refund's payment was made.
    pub(super) refund_places: BTreeMap<String, &'static str>,
    /// The methods that staff stated, by the id of the booking that was asked for, or of the refund.
    pub(super) methods: BTreeMap<String, &'static str>,
    rng: StdRng,
    /// The money by day, venue and place.
    drawer: BTreeMap<(String, Option<&'static str>, &'static str), Counted>,
    payments: usize,
    purchases: Vec<Purchase>,
    owed: Vec<(RefundId, u64)>,
    failed: Vec<RefundId>,
    free_seats: Vec<SeatId>,
    seat_price: u64,
    venue: usize,
    visitors: u8,
}

impl Cinema {
    pub(crate) fn new(seed: u64) -> Self {
        let mut sale = ScriptedSale::new(json!({"payment": "none", "sold_until_s": 31_536_000}));
        let closes_at = Some(OPENS_AT.plus_s(60 * 86_400));
        sale.submit(
            staff(),
            Command::Reschedule {
                title: None,
                titles: None,
                poster: None,
                opens_at: None,
                drains_at: None,
                closes_at,
            },
        );
        sale.advance_to(1);
        Self {
            sale,
            showing: evening_showing(),
            refund_places: BTreeMap::new(),
            methods: BTreeMap::new(),
            rng: StdRng::seed_from_u64(seed),
            drawer: BTreeMap::new(),
            payments: 0,
            purchases: Vec::new(),
            owed: Vec::new(),
            failed: Vec::new(),
            free_seats: seats("A1 A2 A3 A4 A5"),
            seat_price: 11_000,
            venue: 0,
            visitors: 0,
        }
    }

    /// Returns the drawer in the form of the API's `till`.
    pub(super) fn drawer(&self) -> Value {
        let won = |amount: u64| json!({"amount": amount, "currency": "KRW"});
        let lines = self.drawer.iter().map(|((day, venue, place), counted)| {
            let [taken, paid_out] = [0, 1].map(|side| won(counted.iter().map(|part| part[side]).sum()));
            let mut line = json!({"day": day, "venue": venue, "payment_place": place, "taken": taken, "paid_out": paid_out});

            for (method, [taken, paid_out]) in METHODS.iter().zip(*counted).filter(|_| *place == "venue") {
                line["by_method"][method] = json!({"taken": won(taken), "paid_out": won(paid_out)});
            }
            line
        });
        lines.collect()
    }

    /// Returns the lines of `till` whose day is over at their venue at the time `now`.
    pub(super) fn closed_lines(till: &Value, now: Timestamp) -> Vec<&Value> {
        let is_over = |line: &&Value| {
            let (.., hours) = VENUES.iter().find(|(venue, ..)| *venue == line["venue"].as_str()).unwrap();
            line["day"].as_str().unwrap() < day_at(now, *hours).as_str()
        };
        till.as_array().unwrap().iter().filter(is_over).collect()
    }

    pub(crate) fn take_random_step(&mut self) {
        let seller =
            [Seller::Shop, Seller::Kiosk, Seller::Staff, Seller::Visitor][self.rng.random_range(0..4)];
        let count = self.rng.random_range(1..=2);
        let seconds = self.rng.random_range(1..80_000);
        match self.rng.random_range(0..18) {
            0..3 => self.sell(seller, count),
            3..5 => self.collect(),
            5..8 => self.cancel(count),
            8..10 => self.pay_out(),
            10 => self.move_booking(),
            11 => self.change_price(),
            12 => self.change_venue(),
            13 | 14 => self.exchange(count),
            _ => self.wait(seconds),
        }
    }

    fn wait(&mut self, seconds: i64) {
        self.sale.advance_to(self.sale.now.ms_since(OPENS_AT) / 1_000 + seconds);
    }

    /// Counts the money of the last record. Staff state each of the methods in turn, and nobody else states any.
    fn count(&mut self, id: impl ToString, place: &'static str, taken: u64, paid_out: u64) {
        let record = &mut self.sale.log.last_mut().unwrap().record;
        let is_by_staff = record.headers.actor.starts_with("operator:");
        let method = if is_by_staff { self.payments % METHODS.len() } else { METHODS.len() - 1 };
        self.payments += usize::from(is_by_staff);
        if method < METHODS.len() - 1 {
            self.methods.insert(id.to_string(), METHODS[method]);
        }

        let stated = Metadata::from_members([("method", METHODS[method])]);
        record.value = described_value(record.event().unwrap(), &stated).unwrap();
        self.sale.rechain();

        if taken + paid_out == 0 {
            return;
        }
        let (venue, _, hours) = VENUES[self.venue];
        let sums = &mut self.drawer.entry((day_at(self.sale.now, hours), venue, place)).or_default()[method];
        sums[0] += taken;
        sums[1] += paid_out;
    }

    fn owe(&mut self, refund: RefundId, place: &'static str, won: u64) {
        self.refund_places.insert(refund.to_string(), place);
        self.owed.push((refund, won));
    }

    fn admit_visitor(&mut self) -> Ticket {
        self.visitors += 1;
        let ticket = self.sale.join(self.visitors);
        self.wait(5);
        self.sale.enter(ticket);
        ticket
    }

    fn hold(&mut self, holder: Actor, seats: Vec<SeatId>) -> HoldId {
        let ticket =
            if let Actor::Channel(ticket) | Actor::Visitor(ticket) = holder { ticket } else { Ticket::HOUSE };
        let hold = HoldId(self.sale.id());
        self.sale.submit(
            holder,
            Command::Hold {
                hold,
                ticket,
                showing: self.showing.clone(),
                seats,
                wheelchair: false,
                ticket_types: Default::default(),
            },
        );
        hold
    }

    /// Every seller sends an order number, so that the payment reference says nothing about the place.
    fn confirm(&mut self, actor: Actor, hold: HoldId) -> BookingId {
        let booking = BookingId(self.sale.id());
        let payment_reference = PaymentReference::new(&format!("order-{booking}")).unwrap();
        self.sale.submit(
            actor,
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: BTreeMap::new() },
        );
        booking
    }

    /// Sells `count` seats if they are free. Some buyers pay twice.
    pub(crate) fn sell(&mut self, seller: Seller, count: usize) {
        let Some(left) = self.free_seats.len().checked_sub(count) else { return };
        let seats = self.free_seats.split_off(left);
        let holder = match seller {
            Seller::Staff => staff(),
            Seller::Kiosk => Actor::Channel(Ticket::for_channel("kiosk").unwrap()),
            Seller::Shop | Seller::Visitor => Actor::Visitor(self.admit_visitor()),
        };
        let hold = self.hold(holder.clone(), seats.clone());
        let confirmer = if seller == Seller::Shop { shop() } else { holder };
        let booking = self.confirm(confirmer.clone(), hold);
        let place = if matches!(seller, Seller::Shop | Seller::Kiosk) { "online" } else { "venue" };
        let is_paid = seller != Seller::Visitor;
        self.purchases.push(Purchase { booking, seats, seat_price: self.seat_price, place, is_paid });
        let total = self.seat_price * count as u64;
        if is_paid {
            self.count(booking, place, total, 0);
        }
        if is_paid && self.rng.random_bool(0.2) {
            let booking = self.confirm(confirmer, hold);
            self.count(booking, place, total, 0);
            self.owe(RefundId { booking, seats_left: 0 }, place, total);
        }
    }

    pub(crate) fn collect(&mut self) {
        let Some(purchase) = self.purchases.iter_mut().find(|purchase| !purchase.is_paid) else { return };
        let total = purchase.seat_price * purchase.seats.len() as u64;
        purchase.is_paid = true;
        let booking = purchase.booking;
        self.sale.pay_at_venue(booking, total);
        self.count(booking, "venue", total, 0);
    }

    /// Sells a seat to pay at the venue. A door takes the cash, and uploads the payment two days later.
    pub(super) fn collect_offline(&mut self) {
        self.sell(Seller::Visitor, 1);
        let booking = self.purchases.last().unwrap().booking;
        self.wait(86_400);
        let taken_at = self.sale.now;
        self.wait(2 * 86_400);
        self.sale.pay_at_venue(booking, self.seat_price);

        let stated =
            Metadata::from_members([("method", "cash"), ("taken_at", taken_at.to_rfc3339().as_str())]);
        let record = &mut self.sale.log.last_mut().unwrap().record;
        record.value = described_value(record.event().unwrap(), &stated).unwrap();
        self.sale.rechain();

        let (venue, _, hours) = VENUES[self.venue];
        self.drawer.entry((day_at(taken_at, hours), venue, "venue")).or_default()[0][0] += self.seat_price;
    }

    fn cancel(&mut self, count: usize) {
        if self.purchases.is_empty() {
            return;
        }
        let mut purchase = self.purchases.remove(self.rng.random_range(0..self.purchases.len()));
        let seats_left = purchase.seats.len().saturating_sub(count);
        let freed = purchase.seats.split_off(seats_left);
        let booking = purchase.booking;
        self.sale.submit(
            staff(),
            Command::Cancel { booking, seat: (seats_left > 0).then(|| freed[0].clone()), as_visitor: false },
        );
        if purchase.is_paid {
            let refund = RefundId { booking, seats_left: seats_left.try_into().unwrap() };
            self.owe(refund, purchase.place, purchase.seat_price * freed.len() as u64);
        }
        self.free_seats.extend(freed);
        self.purchases.extend((seats_left > 0).then_some(purchase));
    }

    /// Exchanges a booking for `count` seats, of which some may be its own. They all get today's price.
    fn exchange(&mut self, count: usize) {
        if self.purchases.is_empty() || self.free_seats.len() < count {
            return;
        }
        let mut old = self.purchases.remove(self.rng.random_range(0..self.purchases.len()));
        let old_price = old.seat_price * old.seats.len() as u64;
        let keep = old.seats.split_off(old.seats.len() - self.rng.random_range(0..=1));
        let taken = self.free_seats.split_off(self.free_seats.len() + keep.len() - count);
        let seats = [&keep[..], &taken].concat();

        let booking = BookingId(self.sale.id());
        let seat_price = Money { amount: self.seat_price, currency: "KRW".to_owned() };
        let exchange = Box::new(ExchangeRequest {
            new_booking: booking,
            hold: (!taken.is_empty()).then(|| self.hold(staff(), taken)),
            keep,
            ticket_types: BTreeMap::new(),
            paid: seats.iter().map(|seat| (seat.clone(), seat_price.clone())).collect(),
            difference: None,
            payment_reference: PaymentReference::new(&format!("order-{booking}")).unwrap(),
        });
        self.sale.submit(staff(), Command::Exchange { opening: opening(), booking: old.booking, exchange });

        let price = self.seat_price * count as u64;
        let credit = if old.is_paid && old.place == "venue" { old_price } else { 0 };
        self.count(booking, "venue", price.saturating_sub(credit), credit.saturating_sub(price));
        if old.place == "online" {
            self.owe(RefundId { booking: old.booking, seats_left: 0 }, old.place, old_price);
        }

        self.free_seats.extend(old.seats);
        self.purchases.push(Purchase {
            booking,
            seats,
            seat_price: self.seat_price,
            place: "venue",
            is_paid: true,
        });
    }

    /// Staff repay the payments at the venue, and take over half of the others.
    pub(super) fn pay_out(&mut self) {
        let Some((refund, won)) = self.owed.pop() else { return };
        let is_online = self.refund_places[&refund.to_string()] == "online";
        let take_over = is_online && (self.failed.contains(&refund) || self.rng.random());
        let (payer, place) = if is_online && !take_over { (shop(), "online") } else { (staff(), "venue") };

        self.sale.submit(payer, Command::PayBack { refund, take_over });
        self.count(refund, place, 0, won);

        if place == "online" && self.rng.random() {
            self.fail(refund, won);
        }
    }

    /// The shop's refund comes back a day later, and then waits for staff.
    fn fail(&mut self, refund: RefundId, won: u64) {
        self.wait(86_400);
        self.sale.submit(shop(), Command::FailRefund { refund });
        self.count(refund, "online", won, 0);
        self.failed.push(refund);
        self.owed.push((refund, won));
    }

    /// Cancels a sale of the shop, whose refund fails after it was marked as paid. Returns the refund.
    pub(super) fn cancel_with_failing_refund(&mut self) -> RefundId {
        self.sell(Seller::Shop, 1);
        self.cancel(1);
        let (refund, won) = self.owed.pop().unwrap();
        self.sale.submit(shop(), Command::PayBack { refund, take_over: false });
        self.count(refund, "online", 0, won);

        self.fail(refund, won);
        refund
    }

    fn move_booking(&mut self) {
        let Some((purchase, free)) = self.purchases.first_mut().zip(self.free_seats.first_mut()) else {
            return;
        };
        let mut seats = purchase.seats.clone();
        seats[0] = free.clone();
        // A booking cannot return to a seat that was cancelled from it.
        if self
            .sale
            .try_submit(
                staff(),
                Command::Move { booking: purchase.booking, seats, block: None, block_seats: Vec::new() },
            )
            .is_ok()
        {
            std::mem::swap(&mut purchase.seats[0], free);
        }
    }

    pub(crate) fn change_showing(&mut self, patch: ShowingPatch) {
        self.sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    }

    /// Alternates between the plan's price, which events leave out, and others.
    fn change_price(&mut self) {
        self.seat_price =
            if self.seat_price == 11_000 { self.rng.random_range(12_000..20_000) } else { 11_000 };
        let prices = json!({"category_prices": {"Floor": {"amount": self.seat_price, "currency": "KRW"}}});
        self.change_showing(ShowingPatch {
            prices: serde_json::from_value(prices).ok(),
            ..ShowingPatch::default()
        });
    }

    fn change_venue(&mut self) {
        self.venue = (self.venue + 1) % VENUES.len();
        let (venue, zone, _) = VENUES[self.venue];
        self.change_showing(ShowingPatch {
            venue: Some(venue.map(Into::into)),
            time_zone: Some(zone.map(Into::into)),
            ..ShowingPatch::default()
        });
    }
}

fn day_at(now: Timestamp, hours_ahead: i64) -> String {
    Timestamp(now.0 + (hours_ahead - 5) * 3_600_000).to_rfc3339()[..10].to_owned()
}
