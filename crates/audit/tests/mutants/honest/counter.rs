//! Work at the box office that takes several commands in a row, and that random commands would seldom complete.

use std::collections::BTreeMap;

use rand::RngExt;
use rand::seq::IndexedRandom;
use serde_json::json;
use usher_events::event::{Difference, ExchangeLink, ExchangeOrder};
use usher_events::ids::{Actor, BookingId, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::plan::Money;
use usher_events::venues::VenueAccess;
use usher_opening::{BestSeatsRequest, Command, CommandResult, ExchangeRequest, Relaxation};

use super::{HistoryGenerator, pick_recent};
use crate::history::opening_id;
use crate::oracle::exchanges::bare_request;
use crate::venue;

fn other_opening() -> OpeningId {
    OpeningId::new("next-week").unwrap()
}

fn won(amount: u64) -> Money {
    serde_json::from_value(venue::krw_price(amount)).unwrap()
}

impl HistoryGenerator {
    pub(super) fn work_at_counter(&mut self) {
        match self.rng.random_range(0..14) {
            0..4 => self.exchange_here(),
            4..6 => self.start_exchange(),
            6..9 => self.end_exchange(),
            9 => self.book_exchange(),
            10 | 11 => self.move_and_block_one_seat(),
            _ => self.pay_after_swap(),
        };
    }

    /// Sends a command after the timers that the previous one made due. Returns `None` if it is not accepted.
    fn send(&mut self, actor: &Actor, command: &Command) -> Option<()> {
        self.run_timers();
        self.submit(actor, command).then_some(())
    }

    fn send_as_staff(&mut self, command: &Command) -> Option<()> {
        self.send(&Actor::Operator("kim".into()), command)
    }

    /// Returns a booking that is not cancelled, with its showing and seats.
    fn random_active_booking(&mut self) -> Option<(BookingId, ShowingId, Vec<SeatId>)> {
        let active = |booking| match self.oracle.opening.booking(&VenueAccess::All, booking) {
            Ok(CommandResult::Booking { showing, seats, .. }) if !seats.is_empty() => {
                Some((booking, showing, seats))
            }
            _ => None,
        };
        self.bookings
            .iter()
            .filter_map(|(booking, ..)| active(*booking))
            .collect::<Vec<_>>()
            .choose(&mut self.rng)
            .cloned()
    }

    fn hold_for_house(&mut self, showing: ShowingId, count: u32) -> Option<(HoldId, Vec<SeatId>)> {
        let hold = HoldId(self.random_id());
        let best = BestSeatsRequest { count, category: None, relax: Relaxation::Split, wheelchair: false };
        let ticket = Ticket::HOUSE;
        self.send_as_staff(&Command::HoldBest { hold, ticket, showing, best, ticket_types: Vec::new() })?;

        Some((hold, self.oracle.seats_by_hold[&hold].clone()))
    }

    /// A request for a new booking of `seats`, which sometimes changes a ticket type or states the amounts.
    fn random_request(&mut self, seats: &[SeatId]) -> ExchangeRequest {
        let payment_reference = PaymentReference::new(&format!("p-{}", self.rng.random_range(0..4))).unwrap();
        let mut request = bare_request(BookingId(self.random_id()), payment_reference);
        if self.rng.random_bool(0.3) {
            request
                .ticket_types
                .extend(seats.choose(&mut self.rng).map(|it| (it.clone(), "Youth".to_owned())));
        }
        if self.rng.random_bool(0.3) {
            let amount = won(*[0, 7_000, 12_000].choose(&mut self.rng).unwrap());
            request.paid.extend(seats.iter().map(|seat| (seat.clone(), amount.clone())));
        }
        request
    }

    fn exchange_here(&mut self) -> Option<()> {
        let (booking, old_showing, mut keep) = self.random_active_booking()?;
        keep.truncate(self.rng.random_range(0..3));
        let showing = if keep.is_empty() { self.random_showing() } else { old_showing };
        let has_hold = keep.is_empty() || self.rng.random_bool(0.6);
        let (hold, held) = has_hold.then(|| self.hold_for_house(showing, 1)).flatten().unzip();

        let request = self.random_request(&[keep.clone(), held.unwrap_or_default()].concat());
        let exchange = Box::new(ExchangeRequest { hold, keep, ..request });
        self.send_as_staff(&Command::Exchange { opening: opening_id(), booking, exchange })
    }

    fn start_exchange(&mut self) -> Option<()> {
        let (booking, ..) = self.random_active_booking()?;
        let price = [None, Some(won(5_000)), Some(won(30_000))].choose(&mut self.rng)?.clone();
        let quote = json!({
            "showing": self.random_showing(), "hold": self.random_id(), "seats": self.random_seat_selection(),
            "fares": {}, "price": price,
        });
        let exchange = Box::new(self.random_request(&[]));
        let new_booking = exchange.new_booking;

        let quote = serde_json::from_value(quote).unwrap();
        self.send_as_staff(&Command::StartExchange {
            booking,
            new_opening: other_opening(),
            exchange,
            quote,
        })?;
        self.unfinished_exchanges.push((booking, new_booking));
        Some(())
    }

    fn end_exchange(&mut self) -> Option<()> {
        let (booking, new_booking) = self.unfinished_exchanges.pop()?;
        let is_made = self.rng.random_bool(0.5);
        self.send_as_staff(&Command::EndExchange { booking, new_booking, is_made })
    }

    /// Makes the new booking of an exchange that started in the other opening.
    fn book_exchange(&mut self) -> Option<()> {
        let showing = self.random_showing();
        let count = self.rng.random_range(1..3);
        let (hold, seats) = self.hold_for_house(showing.clone(), count)?;
        let request = ExchangeRequest { hold: Some(hold), ..self.random_request(&seats) };
        let quote = json!(self.oracle.opening.quote_exchange(&VenueAccess::All, &request).ok()?);

        let price: Option<Money> = serde_json::from_value(quote["price"].clone()).unwrap();
        let credit = (price.is_some() && self.rng.random_bool(0.7)).then(|| won(9_000));
        let difference = price.map(|Money { amount, currency }| Difference {
            amount: amount.cast_signed() - credit.as_ref().map_or(0, |it| it.amount.cast_signed()),
            currency,
        });
        let booking = BookingId(self.random_id());
        let old = Box::new(ExchangeLink { opening: other_opening(), booking, showing, credit, difference });

        let fares = serde_json::from_value(quote["fares"].clone()).unwrap();
        let payment_reference = request.payment_reference;
        let order = Box::new(ExchangeOrder { hold, seats, fares, payment_reference, method: None });
        self.send_as_staff(&Command::BookExchange { booking: request.new_booking, old, order })
    }

    fn move_and_block_one_seat(&mut self) -> Option<()> {
        let (booking, _, booked) = self.random_active_booking().filter(|(.., seats)| seats.len() > 1)?;

        // Most random seats are taken, or have another price.
        (0..30).find_map(|_| {
            let seats = self.random_seats(booked.len());
            let mut left = booked.iter().filter(|seat| !seats.contains(seat));
            let block_seats = vec![left.nth(1)?.clone()];
            self.send_as_staff(&Command::Move {
                booking,
                seats,
                block: Some("broken".to_owned()),
                block_seats,
            })
        })
    }

    /// Adds a seat to a hold, and has the shop report a payment without seats or amounts.
    fn pay_after_swap(&mut self) -> Option<()> {
        let (hold, ticket) = pick_recent(&mut self.rng, &self.holds)?;
        let seats = [self.oracle.seats_by_hold[&hold].clone(), self.random_seats(1)].concat();
        let swap = Command::Swap { hold, ticket, seats, wheelchair: false, ticket_types: BTreeMap::new() };
        self.run_timers();
        self.send_as_any_actor(ticket, &swap).then_some(())?;

        let booking = BookingId(self.random_id());
        let payment_reference = PaymentReference::new("p-0").ok()?;
        let confirm =
            Command::Confirm { booking, hold, payment_reference, seats: None, paid: BTreeMap::new() };
        self.send(&Actor::Merchant("shop".into()), &confirm)
    }
}
