//! The fans of a national onsale. Their behaviour is assumed. While they wait for a cinema, they follow the protocol of
//! `web/venues/venue-watcher.js`.

use std::collections::BTreeMap;
use std::ops::Range;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use usher_events::event::{Event, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, Ticket};
use usher_opening::Command;
use uuid::Uuid;

use super::sale::{Sale, SeatPair, VENUE_COUNT};

const POPULAR_VENUE_COUNT: usize = 10;
const ANSWERED_CALL_SHARE: f64 = 0.9;
const PAID_HOLD_SHARE: f64 = 0.85;
const CANCELLED_BOOKING_SHARE: f64 = 0.02;
const ANSWER_S: Range<u32> = 5..20;
const CHOOSE_S: Range<u32> = 10..60;
const PAY_S: Range<u32> = 30..150;
const CANCEL_S: Range<u32> = 60..7_200;
const POLL_INTERVAL_S: u32 = 20;
const RETURN_SPREAD_S: u32 = 300;
const RETURN_SPREAD_NUMBERS: u32 = 50_000;
const SALE_S: u32 = 4 * 3_600;

#[derive(Debug, Default)]
pub(super) struct Outcome {
    pub(super) fans: usize,
    /// The seconds until 99% of the fans of the other towns have been called.
    pub(super) other_towns_served_s: u32,
    pub(super) waiting_fans: usize,
    pub(super) served_after_waiting: usize,
    /// Calls of waiting fans that led to no hold.
    pub(super) useless_calls: usize,
    pub(super) places_lost: usize,
}

enum Step {
    Enter,
    Choose,
    Pay(SeatPair),
    Cancel(SeatPair),
    /// Polls the seats left, knowing the last count.
    Watch(usize),
    /// Returns if the count is still above this one.
    Return(usize),
}

struct Fan {
    venue: usize,
    /// Each fan has a generator, so that the same fans make the same choices whether or not others wait.
    random: StdRng,
    would_wait: bool,
    has_waited: bool,
    first_called_s: Option<u32>,
}

pub(super) struct Crowd {
    sale: Sale,
    /// By queue number, from 1.
    fans: Vec<Fan>,
    steps_by_second: BTreeMap<u32, Vec<(u32, Step)>>,
    second: u32,
    outcome: Outcome,
}

fn ticket_of(number: u32) -> Ticket {
    let mut ticket = [0xee; 32];
    ticket[..4].copy_from_slice(&number.to_be_bytes());
    Ticket(ticket)
}

fn number_of(ticket: &Ticket) -> u32 {
    u32::from_be_bytes(ticket.0[..4].try_into().unwrap())
}

fn hold_of(number: u32) -> HoldId {
    HoldId(Uuid::from_u64_pair(1, number.into()))
}

fn booking_of(number: u32) -> BookingId {
    BookingId(Uuid::from_u64_pair(2, number.into()))
}

impl Crowd {
    pub(super) fn join(mut sale: Sale, size: u32, waiting_share: f64, seed: u64) -> Self {
        let mut fans = Vec::new();
        for number in 1..=size {
            let mut random = StdRng::seed_from_u64(seed << 32 | u64::from(number));
            let venues = if random.random_bool(0.5) {
                0..POPULAR_VENUE_COUNT
            } else {
                POPULAR_VENUE_COUNT..VENUE_COUNT
            };
            let venue = random.random_range(venues);
            let would_wait = random.random::<f64>() < waiting_share;
            fans.push(Fan { venue, random, would_wait, has_waited: false, first_called_s: None });

            let ticket = ticket_of(number);
            sale.send(Actor::Visitor(ticket), Command::join(ticket));
        }

        let outcome = Outcome { fans: fans.len(), ..Outcome::default() };
        Self { sale, fans, steps_by_second: BTreeMap::new(), second: 0, outcome }
    }

    pub(super) fn run(mut self) -> Outcome {
        for second in 1..SALE_S {
            self.second = second;
            for event in self.sale.advance_to(second) {
                self.on_timer_event(&event);
            }
            for (number, step) in self.steps_by_second.remove(&second).unwrap_or_default() {
                self.take_step(number, step);
            }
        }

        let other_towns = self.fans.iter().filter(|fan| fan.venue >= POPULAR_VENUE_COUNT);
        let mut called_s: Vec<_> = other_towns.map(|fan| fan.first_called_s.unwrap_or(SALE_S)).collect();
        called_s.sort_unstable();

        Outcome {
            other_towns_served_s: called_s[called_s.len() * 99 / 100],
            waiting_fans: self.fans.iter().filter(|fan| fan.has_waited).count(),
            ..self.outcome
        }
    }

    fn fan(&mut self, number: u32) -> &mut Fan {
        &mut self.fans[number as usize - 1]
    }

    fn free_pairs(&mut self, number: u32) -> &mut Vec<SeatPair> {
        let venue = self.fan(number).venue;
        &mut self.sale.free_pairs[venue]
    }

    fn plan(&mut self, number: u32, delay_s: Range<u32>, step: Step) {
        let second = self.second + self.fan(number).random.random_range(delay_s);
        self.steps_by_second.entry(second).or_default().push((number, step));
    }

    fn on_timer_event(&mut self, event: &Event) {
        if let Event::VisitorsAdmitted(event) = event {
            event.admitted.iter().for_each(|admitted| self.on_call(admitted.number));
        }
        if let Event::AdmissionsExpired(event) = event {
            event.away.iter().chain(&event.spent).for_each(|ticket| self.on_missed_call(ticket));
        }
    }

    fn on_call(&mut self, number: u32) {
        let second = self.second;
        let fan = self.fan(number);
        fan.first_called_s.get_or_insert(second);

        if fan.random.random_bool(ANSWERED_CALL_SHARE) {
            self.plan(number, ANSWER_S, Step::Enter);
        }
    }

    fn on_missed_call(&mut self, ticket: &Ticket) {
        let number = number_of(ticket);
        let has_waited = self.fan(number).has_waited;
        self.outcome.useless_calls += usize::from(has_waited);

        match self.sale.state_of(ticket) {
            TicketState::Away if has_waited => self.watch(number),
            TicketState::Away => self.sale.mark_returned(ticket),
            _ => self.outcome.places_lost += usize::from(has_waited),
        }
    }

    fn take_step(&mut self, number: u32, step: Step) {
        let ticket = ticket_of(number);
        let free = self.free_pairs(number).len();

        match step {
            Step::Enter => {
                self.sale.send(Actor::Visitor(ticket), Command::Enter { ticket });
                self.plan(number, CHOOSE_S, Step::Choose);
            }
            Step::Choose => self.choose(number),
            Step::Pay(pair) => self.pay_or_give_up(number, pair),
            Step::Cancel(pair) => {
                let cancel = Command::Cancel { booking: booking_of(number), seat: None, as_visitor: false };
                self.sale.send(Actor::Merchant("shop".into()), cancel);
                self.free_pairs(number).push(pair);
            }
            Step::Watch(seen) if free > seen => {
                let numbers = self.sale.serving_number().max(RETURN_SPREAD_NUMBERS);
                let delay_s = (RETURN_SPREAD_S * number).div_ceil(numbers);
                self.plan(number, delay_s..delay_s + 1, Step::Return(seen));
            }
            Step::Return(seen) if free > seen => self.sale.mark_returned(&ticket),
            Step::Watch(_) | Step::Return(_) => self.watch(number),
        }
    }

    fn watch(&mut self, number: u32) {
        let seen = self.free_pairs(number).len();
        self.plan(number, POLL_INTERVAL_S..POLL_INTERVAL_S * 5 / 4, Step::Watch(seen));
    }

    fn choose(&mut self, number: u32) {
        let ticket = ticket_of(number);
        let has_waited = self.fan(number).has_waited;

        if let Some(pair) = self.free_pairs(number).pop() {
            let hold = Command::Hold {
                hold: hold_of(number),
                ticket,
                showing: pair.showing.clone(),
                seats: pair.seats.clone(),
                wheelchair: false,
                ticket_types: Default::default(),
            };
            self.sale.send(Actor::Visitor(ticket), hold);
            self.outcome.served_after_waiting += usize::from(has_waited);
            self.plan(number, PAY_S, Step::Pay(pair));
        } else if self.fan(number).would_wait {
            self.sale.decline_and_go_away(ticket);
            self.outcome.useless_calls += usize::from(has_waited);
            self.fan(number).has_waited = true;
            self.watch(number);
        } else {
            self.sale.send(Actor::Visitor(ticket), Command::LeaveWindow { ticket });
        }
    }

    fn pay_or_give_up(&mut self, number: u32, pair: SeatPair) {
        let ticket = ticket_of(number);
        if !self.fan(number).random.random_bool(PAID_HOLD_SHARE) {
            self.sale.send(Actor::Visitor(ticket), Command::LeaveWindow { ticket });
            return self.free_pairs(number).push(pair);
        }

        let confirm = Command::Confirm {
            booking: booking_of(number),
            hold: hold_of(number),
            payment_reference: PaymentReference::new(&format!("payment-{number}")).unwrap(),
            seats: None,
            paid: Default::default(),
        };
        self.sale.send(Actor::Merchant("shop".into()), confirm);

        if self.fan(number).random.random_bool(CANCELLED_BOOKING_SHARE) {
            self.plan(number, CANCEL_S, Step::Cancel(pair));
        }
    }
}
