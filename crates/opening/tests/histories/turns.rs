//! Simulates sales that keep selling out, with parties of different sizes and needs, and checks after every step that
//! nobody loses a turn.

mod invariants;

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use usher_events::event::{self, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, SeatId, ShowingId, Source, Ticket};
use usher_events::plan::SeatKind;
use usher_events::policy::{Join, Phase, Policy};
use usher_opening::{Command, Decision, Joiner, Pseudonyms, Schedule};

use self::invariants::TurnInvariants;
use crate::greedy::{SaleKind, random_schedule, random_uuid, step_by_operator};
use crate::simulation::Simulation;
use crate::steps::{Step, time_at_s};

const ROUNDS_PER_SALE: usize = 60;
/// The longest time between simulation rounds. It is shorter than any time limit, so that every visitor can act at each
/// stage of a turn.
const MAX_ROUND_MS: i64 = 4_000;
const VENUES: [&str; 2] = ["North", "South"];
const SEAT_NAMES: [&str; 5] = ["A0", "A1", "A2", "A3", "A4"];

struct Party {
    ticket: Ticket,
    size: usize,
    needs_wheelchair_space: bool,
    /// Whether the visitor stays present and answers every admission.
    is_attentive: bool,
    hold: Option<HoldId>,
}

struct Sale {
    random: StdRng,
    simulation: Simulation,
    invariants: TurnInvariants,
    showings: Vec<ShowingId>,
    /// Whether visitors can wait for a venue.
    has_venues: bool,
    bookings: Vec<BookingId>,
}

/// Simulates one sale. Returns an error that describes the first violated invariant.
pub(crate) fn simulate_sale(seed: u64) -> Result<Simulation, String> {
    let mut random = StdRng::seed_from_u64(seed);
    let mut schedule = scarce_schedule(&mut random);
    let has_venues = seed % 3 == 2;
    for (showing, venue) in schedule.showings.iter_mut().zip(VENUES).filter(|_| has_venues) {
        showing.venue = Some(venue.to_owned());
    }
    let showings = schedule.showings.iter().map(|showing| showing.showing.clone()).collect();
    let (simulation, invariants) = (Simulation::new(), TurnInvariants::default());
    let mut sale = Sale { random, simulation, invariants, showings, has_venues, bookings: Vec::new() };
    sale.step(&step_by_operator(Command::Schedule(Box::new(schedule))))?;
    let mut parties = Vec::new();
    for round in 0..ROUNDS_PER_SALE {
        if round < 8 || sale.random.random_bool(0.15) {
            parties.extend(sale.join()?);
        }
        for party in &mut parties {
            sale.act(party)?;
        }
        sale.intervene(&parties)?;
        let ms = sale.random.random_range(1..MAX_ROUND_MS);
        sale.step(&Step::AdvanceTime(ms))?;
    }
    Ok(sale.simulation)
}

fn scarce_schedule(random: &mut StdRng) -> Schedule {
    let mut schedule = random_schedule(SaleKind::WithAntiAbuseRules, false, random);
    schedule.showings.truncate(random.random_range(1..=2));
    let kinds = [SeatKind::Wheelchair, SeatKind::Companion, SeatKind::House];
    let special = SEAT_NAMES.iter().zip(kinds).filter(|_| random.random_bool(0.5));
    let kinds: Vec<_> = special.map(|(name, kind)| (seat(name), kind)).collect();
    schedule.plans.values_mut().for_each(|plan| plan.details.kinds.extend(kinds.clone()));
    if let [first, second] = &mut schedule.showings[..] {
        // The model takes both showings to start together, so they need two halls.
        let mut plan = schedule.plans[&first.plan].clone();
        plan.seating.name = "Annex".to_owned();
        (second.plan, second.starts_at) = ("annex".parse().unwrap(), first.starts_at);
        schedule.plans.insert(second.plan.clone(), plan);
    }
    let starts_at = time_at_s(random.random_range(1..150));
    schedule.policy = Policy {
        only_while_seats_last: true,
        capacity: random.random_range(1..5),
        admissions_per_minute: random.random_bool(0.3).then_some(20),
        enter_within_s: 10,
        stay_for_s: 15,
        hold_for_s: 8,
        away_after_s: 10,
        misses: random.random_range(0..2),
        max_seats: 2,
        max_per_source: Some(4),
        return_within_s: random.random_bool(0.5).then_some(5),
        waitlist_enter_within_s: random.random_bool(0.7).then_some(20),
        no_single_seat: random.random_bool(0.3),
        companion_with_wheelchair: random.random_bool(0.5),
        // The showings start at second 90,000, so reserved wheelchair spaces go on general sale partway through about
        // half of the simulated sales.
        wheelchair_until_s: random.random_bool(0.8).then(|| 90_000 - random.random_range(1..240)),
        phases: vec![Phase { starts_at, join: Join::Anyone, groups: Vec::new(), max_seats: Some(3) }],
        ..Policy::default()
    };
    schedule
}

fn seat(name: &str) -> SeatId {
    SeatId::new(name).unwrap()
}

impl Sale {
    fn step(&mut self, step: &Step) -> Result<(), String> {
        self.simulation.step(step)?;
        // The writer runs the timers that a command makes due before it takes the next one.
        self.simulation.step(&Step::AdvanceTime(0))?;
        self.invariants.check(&self.simulation)
    }

    fn send(&mut self, actor: Actor, command: Command) -> Result<(), String> {
        let key = self.random.random();
        self.step(&Step::SendCommand { actor, key, command })
    }

    fn state(&self, ticket: &Ticket) -> Option<TicketState> {
        self.simulation.opening.queue().ticket(ticket).map(|(state, _)| state)
    }

    fn join(&mut self) -> Result<Option<Party>, String> {
        let (ticket, source) = (Ticket(self.random.random()), Source([self.random.random_range(0..2); 8]));
        self.step(&Step::PresenceChange(Command::EndAbandoned { source }))?;
        let joiner =
            Joiner { groups: None, pseudonyms: Some(Pseudonyms { subject: None, source: Some(source) }) };
        self.send(Actor::Visitor(ticket), Command::Join { ticket, joiner })?;
        let party = Party {
            ticket,
            size: self.random.random_range(1..=3),
            needs_wheelchair_space: self.random.random_bool(0.15),
            is_attentive: self.random.random_bool(0.75),
            hold: None,
        };
        if self.state(&ticket).is_some() && party.is_attentive {
            self.invariants.protect(ticket);
        }
        Ok(self.state(&ticket).map(|_| party))
    }

    fn act(&mut self, party: &mut Party) -> Result<(), String> {
        let (ticket, visitor) = (party.ticket, Actor::Visitor(party.ticket));
        let indexes = Vec::from_iter(self.simulation.opening.queue().index_of(&ticket));
        let (state, roll) = (self.state(&ticket), self.random.random_range(0..100));
        let is_called = self.simulation.opening.open_call(&ticket).is_some();
        let is_sold_out = self.invariants.is_sold_out(self.simulation.now) && !is_called;
        match state {
            Some(TicketState::Waiting) if self.simulation.opening.waits_for(&ticket).is_some() => {
                if roll < 3 { self.send(visitor, Command::StopWaiting { ticket }) } else { Ok(()) }
            }
            Some(TicketState::Waiting) if roll < 10 => self.send(visitor, Command::JoinWaitlist { ticket }),
            Some(TicketState::Waiting) if !party.is_attentive && roll < 40 => {
                self.step(&Step::PresenceChange(Command::GoAway { indexes }))
            }
            Some(TicketState::Away) if roll < 5 => {
                self.step(&Step::PresenceChange(Command::Return { indexes }))
            }
            Some(TicketState::Admitted | TicketState::Inside) if !party.is_attentive && roll < 80 => Ok(()),
            // A visitor who sees that nothing is left may stop looking at the page.
            Some(TicketState::Admitted | TicketState::Inside) if self.invariants.has_given_up(&ticket) => {
                Ok(())
            }
            Some(TicketState::Admitted | TicketState::Inside)
                if is_sold_out && party.hold.is_none() && roll < 30 =>
            {
                self.invariants.give_up(ticket);
                Ok(())
            }
            Some(TicketState::Admitted | TicketState::Inside) if is_sold_out && roll < 40 => {
                self.send(visitor, Command::JoinWaitlist { ticket })?;
                self.act_during_turn(party)
            }
            _ => self.act_during_turn(party),
        }
    }

    fn act_during_turn(&mut self, party: &mut Party) -> Result<(), String> {
        let (ticket, visitor) = (party.ticket, Actor::Visitor(party.ticket));
        match (self.state(&ticket), party.hold) {
            (Some(TicketState::Admitted), _) => self.send(visitor, Command::Enter { ticket }),
            (Some(TicketState::Inside), Some(hold)) => match self.random.random_range(0..10) {
                0..5 => {
                    let booking = BookingId(random_uuid(&mut self.random));
                    self.bookings.push(booking);
                    let (payment_reference, paid) =
                        (PaymentReference::new("p-1").unwrap(), Default::default());
                    let command = Command::Confirm { booking, hold, payment_reference, seats: None, paid };
                    self.send(Actor::Merchant("shop".into()), command)
                }
                5 => self.send(visitor, Command::Release { hold, ticket }),
                _ => Ok(()),
            },
            (Some(TicketState::Inside), None) => {
                let hold = HoldId(random_uuid(&mut self.random));
                let command = self.usable_seats(party, hold);
                party.hold = command.is_some().then_some(hold);
                let leaves = self.invariants.is_sold_out(self.simulation.now) && self.random.random();
                let no_seats =
                    if leaves { Command::LeaveWindow { ticket } } else { Command::Decline { ticket } };
                let no_seats = self.wait_for_venue(party).unwrap_or(no_seats);
                self.send(visitor, command.unwrap_or(no_seats))
            }
            _ => Ok(()),
        }
    }

    /// The command with which `party` waits for a venue, if it does. A called party that is inside declines by repeating it.
    fn wait_for_venue(&mut self, party: &Party) -> Option<Command> {
        let is_called = self.simulation.opening.open_call(&party.ticket).is_some();
        if !self.has_venues || !is_called && self.random.random_bool(0.3) {
            return None;
        }
        Some(Command::WaitForVenue {
            ticket: party.ticket,
            venue: VENUES[usize::from(party.ticket.0[0]) % self.showings.len()].to_owned(),
            party: event::Party { seats: party.size.min(2) as u32, wheelchair: party.needs_wheelchair_space },
        })
    }

    /// A hold of adjacent seats that suit the party, if the opening would accept one.
    fn usable_seats(&self, party: &Party, hold: HoldId) -> Option<Command> {
        // The only wheelchair space is the first seat, so a party that needs it must start there.
        let runs =
            SEAT_NAMES.windows(party.size).take(if party.needs_wheelchair_space { 1 } else { usize::MAX });
        let choices = runs.flat_map(|run| self.showings.iter().map(move |showing| (showing, run)));
        let mut commands = choices.map(|(showing, run)| Command::Hold {
            hold,
            ticket: party.ticket,
            showing: showing.clone(),
            seats: run.iter().map(|name| seat(name)).collect(),
            wheelchair: party.needs_wheelchair_space,
            ticket_types: Default::default(),
        });
        commands.find(|command| {
            let step =
                Step::SendCommand { actor: Actor::Visitor(party.ticket), key: 0, command: command.clone() };
            let request = self.simulation.request(&step).unwrap();
            matches!(self.simulation.opening.decide(&request), Ok(Decision::Accepted(_)))
        })
    }

    /// Lets staff return or block seats, remove a visitor, or pause the sale.
    fn intervene(&mut self, parties: &[Party]) -> Result<(), String> {
        let random = &mut self.random;
        let showing = self.showings.choose(random).unwrap().clone();
        let (seats, reason) = (vec![seat(SEAT_NAMES.choose(random).unwrap())], "staff".to_owned());
        let command = match (random.random_range(0..40), self.bookings.choose(random), parties.choose(random))
        {
            (0..6, Some(booking), _) => Command::Cancel { booking: *booking, seat: None, as_visitor: false },
            (6..10, ..) => Command::BlockSeats { showing, seats, reason },
            (10..13, ..) => Command::UnblockSeats { showing, seats },
            (13, _, Some(party)) => Command::Remove { ticket: party.ticket, reason },
            (14, ..) => Command::Pause,
            (15..30, ..) => Command::Resume,
            _ => return Ok(()),
        };
        self.send(Actor::Operator("desk".into()), command)
    }
}
