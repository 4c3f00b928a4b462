//! Simulates sales that combine ticket types, slow payments and sales channels under random policies. The rule checker
//! verifies every event. It cannot see refusals, so refused requests for best seats are checked here.

use std::collections::BTreeMap;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::json;
use usher_events::event::{Event, RefundReason, TicketState};
use usher_events::ids::{Actor, BookingId, ExtensionId, HoldId, PaymentId, PaymentReference, SeatId, Ticket};
use usher_events::policy::Policy;
use usher_opening::{BestSeatsRequest, Command, Decision, Refusal, Relaxation, Schedule, ShowingPatch};
use usher_testing::rule;
use usher_testing::seed_count;

use crate::greedy::{SaleKind, random_schedule, random_uuid, step_by_operator};
use crate::policies::any_policy;
use crate::simulation::Simulation;
use crate::steps::{Step, holding_actor, join_command, time_at_s};

const ROUNDS_PER_SALE: usize = 150;
const SEAT_COUNT: usize = 12;
/// The categories in which the youth ticket is sold. The third category has only the adult ticket.
const YOUTH_CATEGORIES: [&str; 2] = ["Standard", "Economy"];

struct Sale {
    random: StdRng,
    simulation: Simulation,
    schedule: Schedule,
    visitors: Vec<Ticket>,
    holds: Vec<(HoldId, Ticket)>,
    slow_payments: Vec<(HoldId, PaymentId)>,
    bookings: Vec<(BookingId, Ticket)>,
    /// How often each case that the test must cover has occurred, by the case's name.
    cases: BTreeMap<&'static str, usize>,
}

fn random_policy(seed: u64) -> Policy {
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let policy = any_policy().new_tree(&mut TestRunner::new_with_rng(Config::default(), rng));
    Policy { max_payment_s: Some(600), ..policy.unwrap().current() }
}

/// One row with three categories and some special seats. The second showing ends during the sale.
fn mixed_schedule(seed: u64, random: &mut StdRng) -> Schedule {
    let mut schedule =
        Schedule { policy: random_policy(seed), ..random_schedule(SaleKind::Plain, false, random) };
    let krw = |amount| json!({"amount": amount, "currency": "KRW"});
    let categories = ["Standard", "Prime", "Economy"];
    let seat =
        |at: usize| json!({"seat_guid": format!("A{at}"), "category": categories[at * 3 / SEAT_COUNT]});
    let youth: BTreeMap<_, _> = YOUTH_CATEGORIES.map(|name| (name, krw(5_000))).into();
    let plan = json!({
        "seating": {
            "name": "Hall", "categories": categories.map(|name| json!({"name": name})),
            "zones": [{"rows": [{"seats": Vec::from_iter((0..SEAT_COUNT).map(seat))}]}],
        },
        "details": {
            "kinds": {"A0": "wheelchair", "A1": "companion", "A11": "house"},
            "category_prices": BTreeMap::from(categories.map(|name| (name, krw(9_000)))),
            "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": youth}],
        },
    });
    schedule.plans.values_mut().for_each(|hall| *hall = serde_json::from_value(plan.clone()).unwrap());
    schedule.showings.truncate(2);
    schedule.showings[0].starts_at = time_at_s(9_000);
    let starts_at = time_at_s(random.random_range(60..200));
    schedule.showings[1].starts_at = starts_at;
    schedule.showings[1].ends_at = random.random_bool(0.7).then(|| starts_at.plus_s(20));
    schedule
}

impl Sale {
    fn run(seed: u64) -> Result<Self, String> {
        let mut random = StdRng::seed_from_u64(seed);
        let schedule = mixed_schedule(seed, &mut random);
        let mut simulation = Simulation::new();
        simulation.step(&step_by_operator(Command::Schedule(Box::new(schedule.clone()))))?;
        rule!(simulation.opening.exists(), "the schedule is invalid");
        let (visitors, holds, slow_payments, bookings, cases) = Default::default();
        let mut sale = Self { random, simulation, schedule, visitors, holds, slow_payments, bookings, cases };
        for _ in 0..ROUNDS_PER_SALE {
            sale.simulation.step(&Step::AdvanceTime(sale.random.random_range(1..4_000)))?;
            if let Some((actor, command)) = sale.next_command() {
                sale.send(actor, command)?;
            }
        }
        Ok(sale)
    }

    fn visitor_in(&mut self, wanted: TicketState) -> Option<Ticket> {
        let is_wanted = |ticket: &&Ticket| {
            self.simulation.opening.queue().ticket(ticket).is_some_and(|it| it.0 == wanted)
        };
        self.visitors.iter().filter(is_wanted).collect::<Vec<_>>().choose(&mut self.random).map(|it| **it)
    }

    /// Picks a random actor: the shop, staff or the owner of `ticket`.
    fn any_actor_for(&mut self, ticket: Ticket) -> Actor {
        let actors = [Actor::Merchant("shop".into()), Actor::Operator("desk".into()), holding_actor(ticket)];
        actors.choose(&mut self.random).unwrap().clone()
    }

    fn next_command(&mut self) -> Option<(Actor, Command)> {
        if let Some(ticket) = self.visitor_in(TicketState::Admitted).filter(|_| self.random.random_bool(0.7))
        {
            return Some((Actor::Visitor(ticket), Command::Enter { ticket }));
        }
        match self.random.random_range(0..40) {
            0..4 => {
                let ticket = Ticket(self.random.random());
                self.visitors.push(ticket);
                Some((Actor::Visitor(ticket), join_command(ticket, self.random.random())))
            }
            4..16 => self.new_hold(),
            16 => {
                let starts_at = self.simulation.now.plus_s(self.random.random_range(1..30));
                let (starts_at, ends_at) = (Some(starts_at), Some(Some(starts_at.plus_s(5))));
                let patch = ShowingPatch { starts_at, ends_at, ..ShowingPatch::default() };
                let showing = self.schedule.showings[1].showing.clone();
                Some((
                    Actor::Operator("desk".into()),
                    Command::ChangeShowing { showing, patch, only_if_unsold: false },
                ))
            }
            17..21 => {
                let (booking, ticket) = *self.bookings.choose(&mut self.random)?;
                Some((self.any_actor_for(ticket), Command::Cancel { booking, seat: None, as_visitor: false }))
            }
            21 => {
                let (hold, payment) = *self.slow_payments.choose(&mut self.random)?;
                Some((Actor::Merchant("shop".into()), Command::EndPayment { hold, payment }))
            }
            _ => self.change_hold(),
        }
    }

    /// One or two adjacent seats, each with a random ticket type.
    fn random_selection(&mut self) -> BTreeMap<SeatId, String> {
        let first = self.random.random_range(0..SEAT_COUNT - 1);
        let seats = first..first + self.random.random_range(1..=2);
        let typed = |at| {
            (
                SeatId::new(&format!("A{at}")).unwrap(),
                if self.random.random_bool(0.4) { "Youth" } else { "Adult" }.to_owned(),
            )
        };
        seats.map(typed).collect()
    }

    fn new_hold(&mut self) -> Option<(Actor, Command)> {
        let channel = Ticket::for_channel(["kiosk-1", "kiosk-2"].choose(&mut self.random)?)?;
        let ticket =
            self.visitor_in(TicketState::Inside).filter(|_| self.random.random_bool(0.6)).unwrap_or(channel);
        let (hold, wheelchair) = (HoldId(random_uuid(&mut self.random)), self.random.random_bool(0.1));
        let showing = self.schedule.showings.choose(&mut self.random)?.showing.clone();
        let ticket_types = self.random_selection();
        let command = if self.random.random_bool(0.5) {
            Command::Hold {
                hold,
                ticket,
                showing,
                seats: ticket_types.keys().cloned().collect(),
                wheelchair,
                ticket_types,
            }
        } else {
            let count = u32::try_from(ticket_types.len()).unwrap();
            let best = BestSeatsRequest { count, category: None, relax: Relaxation::Single, wheelchair };
            Command::HoldBest {
                hold,
                ticket,
                showing,
                best,
                ticket_types: ticket_types.into_values().collect(),
            }
        };
        Some((holding_actor(ticket), command))
    }

    fn change_hold(&mut self) -> Option<(Actor, Command)> {
        let (hold, ticket) = *self.holds[self.holds.len().saturating_sub(4)..].choose(&mut self.random)?;
        let (id, actor) = (random_uuid(&mut self.random), self.any_actor_for(ticket));
        let command = match self.random.random_range(0..12) {
            0..2 => {
                let ticket_types = self.random_selection();
                Command::Swap {
                    hold,
                    ticket,
                    seats: ticket_types.keys().cloned().collect(),
                    wheelchair: false,
                    ticket_types,
                }
            }
            2 => Command::Extend { hold, ticket, extension: ExtensionId(id) },
            3 => Command::Release { hold, ticket },
            4..8 => {
                let pay_by = self
                    .random
                    .random_bool(0.8)
                    .then(|| self.simulation.now.plus_s(self.random.random_range(1..400)));
                Command::StartPayment { hold, payment: PaymentId(id), pay_by }
            }
            _ => {
                let payment_reference = PaymentReference::new(&id.to_string()).ok()?;
                Command::Confirm {
                    booking: BookingId(id),
                    hold,
                    payment_reference,
                    seats: None,
                    paid: BTreeMap::new(),
                }
            }
        };
        Some((actor, command))
    }

    fn send(&mut self, actor: Actor, command: Command) -> Result<(), String> {
        let step =
            Step::SendCommand { actor: actor.clone(), key: self.random.random(), command: command.clone() };
        let case = match self.simulation.step(&step)?.decision {
            Some(Ok(Decision::Accepted(event))) => self.record(&actor, &command, &event),
            Some(Err(Refusal::VisitorsFirst { reason })) => Some(reason),
            Some(Err(refusal)) => self.check_refusal_of_best(&actor, &command, &refusal).map(|()| None)?,
            _ => None,
        };
        case.into_iter().for_each(|case| *self.cases.entry(case).or_default() += 1);
        Ok(())
    }

    /// Remembers the hold, payment or booking that an event created. Returns the name of the case that it covers, if
    /// any.
    fn record(&mut self, actor: &Actor, command: &Command, event: &Event) -> Option<&'static str> {
        match (command, event) {
            (_, Event::SeatsHeld(held)) => {
                self.holds.push((held.hold, held.ticket));
                let is_for_youth = matches!(command, Command::HoldBest { ticket_types, .. } if ticket_types.iter().any(|it| it == "Youth"));
                is_for_youth.then_some("best seats for a youth")
            }
            (Command::StartPayment { pay_by: Some(requested), .. }, Event::PaymentStarted(started)) => {
                self.slow_payments.push((started.hold, started.payment));
                (started.pay_by < Some(*requested)).then_some("shortened pay_by")
            }
            (_, Event::BookingConfirmed(booked)) => {
                self.bookings.push((booked.booking, booked.ticket));
                match actor {
                    Actor::Channel(_) => Some("booked by a channel"),
                    Actor::Operator(_) => Some("slow payment at the box office"),
                    _ => None,
                }
            }
            (_, Event::RefundDue(due)) => (due.reason == RefundReason::TooLate).then_some("paid too late"),
            _ => None,
        }
    }

    /// Checks that a request for best seats was rightly refused: the refusal is not `Invalid`, and limiting the request
    /// to any one category that sells the youth ticket would not have found seats either.
    fn check_refusal_of_best(
        &self,
        actor: &Actor,
        command: &Command,
        refusal: &Refusal,
    ) -> Result<(), String> {
        if !matches!(command, Command::HoldBest { .. }) {
            return Ok(());
        }
        rule!(!matches!(refusal, Refusal::Invalid { .. }), "{command:?} was refused: {refusal}");
        for category in YOUTH_CATEGORIES {
            let mut named = command.clone();
            if let Command::HoldBest { best, .. } = &mut named {
                best.category = Some(category.to_owned());
            }
            let request =
                self.simulation.request(&Step::SendCommand { actor: actor.clone(), key: 0, command: named });
            let decided = request.map(|request| self.simulation.opening.decide(&request));
            rule!(!matches!(decided, Some(Ok(_))), "{command:?} was refused, although {category} has seats");
        }
        Ok(())
    }
}

#[test]
fn ticket_types_slow_payments_and_channels_break_no_rule_under_any_policy() {
    let mut cases = BTreeMap::<_, usize>::new();
    let seeds = seed_count(80, 400);
    for seed in 0..seeds {
        let sale = Sale::run(seed).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        sale.cases.into_iter().for_each(|(case, count)| *cases.entry(case).or_default() += count);
    }
    for case in [
        "best seats for a youth",
        "shortened pay_by",
        "paid too late",
        "slow payment at the box office",
        "booked by a channel",
        "restricted",
        "visitors-waiting",
        "visitors-choosing",
    ] {
        assert!(
            cases.get(case).is_some_and(|count| *count as u64 >= seeds / 40),
            "too few `{case}` in {cases:?}"
        );
    }
}
