//! Simulates greedy visitors who use several devices, pay for every seat that they ever held, and try every
//! combination of commands.

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use usher_events::draw::commitment;
use usher_events::event::SourceRule;
use usher_events::ids::{
    Actor, BookingId, ExtensionId, Hash, HoldId, PaymentId, PaymentReference, PlanName, SeatId, ShowingId,
    Source, Ticket,
};
use usher_events::policy::{Join, Phase, Policy};
use usher_events::states::HoldState;
use usher_opening::{
    BestSeatsRequest, Command, CommandResult, Joiner, Opening, Pseudonyms, Relaxation, Schedule, ShowingPatch,
};
use usher_testing::halls;
use uuid::Uuid;

use crate::simulation::Simulation;
use crate::steps::{DRAW_SEED, Step, time_at_s};

/// The total number of actions in one simulated sale.
const ACTIONS_PER_SALE: usize = 400;
/// How many of a simulated sale's actions happen after it closes, if it has anti-abuse rules.
const ACTIONS_AFTER_CLOSE: usize = 60;
const SHOWING_IDS: [&str; 2] = ["evening", "matinee"];

/// The kind of sale to simulate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SaleKind {
    /// A sale to two people, with more seats than they may book.
    Plain,
    /// A presale and a general sale that sell out, with source limits, withheld seats, a waitlist and staff
    /// interventions.
    WithAntiAbuseRules,
}

impl SaleKind {
    fn person_count(self) -> u8 {
        if self == Self::Plain { 2 } else { 5 }
    }

    /// The number of seats per showing.
    fn seats_per_showing(self) -> usize {
        if self == Self::Plain { 30 } else { 5 }
    }
}

/// An action that a simulated person can take.
#[derive(Debug, Clone, Copy)]
enum Action {
    Join,
    Enter,
    LeaveWindow,
    Leave,
    Hold,
    Swap,
    StartPayment,
    Extend,
    Release,
    Pay,
    Cancel,
    Wait,
    JoinWaitlist,
    GoAway,
    /// Staff intervene, for example by removing the person or blocking seats.
    StaffIntervention,
}

/// A simulated person with their tickets, holds and bookings.
struct Person {
    number: u8,
    sale_kind: SaleKind,
    uses_claims: bool,
    /// How long a hold takes to expire.
    hold_for_ms: i64,
    /// The weight of each action. Weights vary by seed, so that some people collect holds and pay for all of
    /// them at the end.
    action_weights: Vec<(Action, u32)>,
    device_tickets: Vec<Ticket>,
    holds: Vec<(HoldId, Ticket)>,
    bookings: Vec<BookingId>,
}

/// Simulates one sale. Returns an error that describes the first violated invariant.
pub(crate) fn simulate_sale(sale: SaleKind, seed: u64) -> Result<Simulation, String> {
    let mut random = StdRng::seed_from_u64(seed);
    let mut life = Simulation::new();
    let claims = random.random_bool(0.5);
    let mut schedule = random_schedule(sale, claims, &mut random);
    if sale == SaleKind::WithAntiAbuseRules {
        enable_anti_abuse_rules(&mut schedule.policy, &mut random);
    }
    let hold_for_ms = i64::from(schedule.policy.hold_for_s) * 1_000;
    life.step(&step_by_operator(Command::Schedule(Box::new(schedule))))?;
    let mut people: Vec<Person> = (1..=sale.person_count())
        .map(|name| Person::new(name, sale, claims, hold_for_ms, &mut random))
        .collect();
    for act in 0..ACTIONS_PER_SALE {
        let person = random.random_range(0..people.len());
        if sale == SaleKind::WithAntiAbuseRules && act == ACTIONS_PER_SALE - ACTIONS_AFTER_CLOSE {
            life.step(&step_by_operator(Command::Close))?;
        }
        let step = people[person].next_step(&mut random);
        life.step(&step)?;
        people[person].forget_finished_holds(&life.opening);
    }
    Ok(life)
}

pub(crate) fn step_by_operator(command: Command) -> Step {
    Step::SendCommand { actor: Actor::Operator("desk".into()), key: 0, command }
}

fn enable_anti_abuse_rules(policy: &mut Policy, random: &mut StdRng) {
    let starts_at = time_at_s(random.random_range(1..1_000));
    *policy = Policy {
        max_seats: 3,
        max_per_source: Some(2),
        max_per_source_after_draw: random.random_bool(0.5).then_some(4),
        only_while_seats_last: true,
        return_within_s: Some(120),
        waitlist_enter_within_s: Some(900),
        rejoin: random.random_bool(0.7),
        groups: if policy.join == Join::Claim { vec!["fans".to_owned()] } else { Vec::new() },
        phases: vec![Phase { starts_at, join: Join::Anyone, groups: Vec::new(), max_seats: Some(4) }],
        ..policy.clone()
    };
}

pub(crate) fn random_schedule(sale: SaleKind, claims: bool, random: &mut StdRng) -> Schedule {
    let plan = halls::one_row_plan(&halls::numbered("A", 0..sale.seats_per_showing()));
    let hall = PlanName::new("hall").unwrap();
    let showing = |(name, nth): (&str, i64)| {
        halls::showing(ShowingId::new(name).unwrap(), "Tonight", time_at_s(90_000 + nth * 600), hall.clone())
    };
    Schedule {
        titles: Default::default(),
        title: "Tonight".to_owned(),
        opens_at: time_at_s(0),
        drains_at: None,
        closes_at: time_at_s(86_400),
        policy: Policy {
            hold_for_s: if random.random_bool(0.5) { 60 } else { Policy::default().hold_for_s },
            join: if claims { Join::Claim } else { Join::Anyone },
            ..Policy::default()
        },
        beacon: None,
        plans: [(hall.clone(), plan)].into(),
        showings: SHOWING_IDS.into_iter().zip(0..).map(showing).collect(),
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&DRAW_SEED),
        draw_key_id: "key-1".to_owned(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
}

pub(crate) fn random_uuid(random: &mut StdRng) -> Uuid {
    Uuid::from_u128(random.random())
}

impl Person {
    fn new(name: u8, sale: SaleKind, claims: bool, hold_for_ms: i64, random: &mut StdRng) -> Self {
        use Action::*;
        let acts =
            [Join, Enter, LeaveWindow, Leave, Hold, Swap, StartPayment, Extend, Release, Pay, Cancel, Wait];
        let action_weights = acts.map(|act| {
            // These actions need a nonzero weight, or nothing would ever be booked.
            let min_weight_index = usize::from(matches!(act, Enter | Hold | Pay | Wait));
            (act, [0, 1, 4, 16][random.random_range(min_weight_index..4)])
        });
        let (devices, holds, bookings) = (Vec::new(), Vec::new(), Vec::new());
        let mut action_weights = action_weights.to_vec();
        if sale == SaleKind::WithAntiAbuseRules {
            action_weights.extend([
                (Join, 4),
                (Enter, 8),
                (Hold, 8),
                (JoinWaitlist, 4),
                (GoAway, 1),
                (StaffIntervention, 3),
            ]);
        }
        Self {
            number: name,
            sale_kind: sale,
            uses_claims: claims,
            hold_for_ms,
            action_weights,
            device_tickets: devices,
            holds,
            bookings,
        }
    }

    /// Retains only the holds that can still become a booking.
    fn forget_finished_holds(&mut self, opening: &Opening) {
        self.holds.retain(|(hold, ticket)| {
            let release = Command::Release { hold: *hold, ticket: *ticket };
            let CommandResult::Hold { state, .. } = opening.resource(&release) else { return false };
            matches!(state, HoldState::Live | HoldState::Expired)
        });
    }

    fn next_step(&mut self, random: &mut StdRng) -> Step {
        let Some(ticket) = self.device_tickets.last().copied() else { return self.join(random) };
        let act = self.action_weights.choose_weighted(random, |(_, weight)| *weight).unwrap().0;
        let command = match act {
            Action::Join => return self.join(random),
            Action::Pay | Action::Cancel => return self.pay_or_cancel_step(act, random),
            Action::Wait => return Step::AdvanceTime(*[2_000, self.hold_for_ms].choose(random).unwrap()),
            Action::StaffIntervention => return self.staff_step(ticket, random),
            Action::GoAway => {
                let indexes = vec![random.random_range(0..20), random.random_range(0..20)];
                let is_back = random.random_bool(0.5);
                return Step::PresenceChange(if is_back {
                    Command::Return { indexes }
                } else {
                    Command::GoAway { indexes }
                });
            }
            Action::JoinWaitlist => Command::JoinWaitlist { ticket },
            Action::Enter => Command::Enter { ticket },
            Action::LeaveWindow => Command::LeaveWindow { ticket },
            Action::Leave => Command::Leave { ticket },
            Action::Hold => self.hold_command(ticket, random),
            Action::Swap | Action::StartPayment | Action::Extend | Action::Release => {
                self.change_hold_command(act, random).unwrap_or(Command::Enter { ticket })
            }
        };
        self.send_as_visitor(ticket, command, random)
    }

    fn send_as_visitor(&self, ticket: Ticket, command: Command, random: &mut StdRng) -> Step {
        Step::SendCommand { actor: Actor::Visitor(ticket), key: random.random(), command }
    }

    /// Joins with a new ticket, as if from another device.
    fn join(&mut self, random: &mut StdRng) -> Step {
        let device = u8::try_from(self.device_tickets.len() % 250).unwrap();
        let mut ticket = [self.number; 32];
        ticket[0] = device;
        let ticket = Ticket(ticket);
        self.device_tickets.push(ticket);
        let subject = Hash([100 + self.number; 32]);
        let command = match self.sale_kind {
            SaleKind::Plain if self.uses_claims => Command::Join { ticket, joiner: Joiner::person(subject) },
            SaleKind::Plain => Command::join(ticket),
            SaleKind::WithAntiAbuseRules => {
                let subject = random.random_bool(0.7).then_some(subject);
                let groups = subject.map(|_| vec![if self.number > 1 { "fans" } else { "press" }.to_owned()]);
                let pseudonyms = Some(Pseudonyms { subject, source: Some(self.source()) });
                Command::Join { ticket, joiner: Joiner { groups, pseudonyms } }
            }
        };
        self.send_as_visitor(ticket, command, random)
    }

    /// The person's network source. All people share two addresses.
    fn source(&self) -> Source {
        Source([self.number % 2; 8])
    }

    fn staff_step(&mut self, ticket: Ticket, random: &mut StdRng) -> Step {
        let (source, reason) = (self.source(), "a script".to_owned());
        let showing = ShowingId::new(SHOWING_IDS.choose(random).unwrap()).unwrap();
        let rule = *[SourceRule::Limited, SourceRule::Exempt, SourceRule::Blocked].choose(random).unwrap();
        let command = match (random.random_range(0..14), self.bookings.choose(random).copied()) {
            (0, _) => Command::Remove { ticket, reason },
            (2 | 6 | 11, _) if self.holds.last().is_some_and(|(_, holder)| *holder == ticket) => {
                Command::Remove { ticket, reason }
            }
            (1, _) => Command::RemoveSource { source, signed_in: random.random_bool(0.2), reason },
            (2 | 3, _) => Command::RuleSource { source, rule },
            (4 | 5, Some(booking)) => Command::CancelAndBlock { booking, seat: None, reason },
            (6 | 7, _) => Command::BlockSeats { showing, seats: self.random_seats(1, random), reason },
            (8, _) => Command::UnblockSeats { showing, seats: self.random_seats(2, random) },
            (9 | 10, _) => self.hold_command(Ticket::HOUSE, random),
            _ => {
                let patch =
                    ShowingPatch { cancelled: Some(random.random_bool(0.3)), ..ShowingPatch::default() };
                Command::ChangeShowing { showing, patch, only_if_unsold: false }
            }
        };
        Step::SendCommand { actor: Actor::Operator("desk".into()), key: random.random(), command }
    }

    fn hold_command(&mut self, ticket: Ticket, random: &mut StdRng) -> Command {
        let hold = HoldId(random_uuid(random));
        self.holds.push((hold, ticket));
        let showing = ShowingId::new(SHOWING_IDS.choose(random).unwrap()).unwrap();
        let count = if random.random_bool(0.7) { 4 } else { random.random_range(1..=3) };
        if random.random_bool(0.5) {
            let best =
                BestSeatsRequest { count, category: None, relax: Relaxation::Split, wheelchair: false };
            return Command::HoldBest { hold, ticket, showing, best, ticket_types: Default::default() };
        }
        Command::Hold {
            hold,
            ticket,
            showing,
            seats: self.random_seats(count, random),
            wheelchair: false,
            ticket_types: Default::default(),
        }
    }

    /// Swaps, extends, releases or starts paying for one of the person's current or expired holds.
    fn change_hold_command(&mut self, act: Action, random: &mut StdRng) -> Option<Command> {
        let (hold, ticket) = *self.holds.choose(random)?;
        Some(match act {
            Action::Swap => {
                let seats = self.random_seats(random.random_range(1..=4), random);
                Command::Swap { hold, ticket, seats, wheelchair: false, ticket_types: Default::default() }
            }
            Action::StartPayment => {
                Command::StartPayment { hold, payment: PaymentId(random_uuid(random)), pay_by: None }
            }
            Action::Extend => Command::Extend { hold, ticket, extension: ExtensionId(random_uuid(random)) },
            _ => Command::Release { hold, ticket },
        })
    }

    /// The shop confirms a payment for a hold, or cancels a booking.
    fn pay_or_cancel_step(&mut self, act: Action, random: &mut StdRng) -> Step {
        let command = match (act, self.bookings.choose(random).copied()) {
            (Action::Cancel, Some(booking)) => Command::Cancel { booking, seat: None, as_visitor: false },
            _ => {
                let Some((hold, _)) = self.holds.choose(random).copied() else {
                    return Step::AdvanceTime(1_000);
                };
                let booking = BookingId(random_uuid(random));
                self.bookings.push(booking);
                let payment_reference = PaymentReference::new("card").unwrap();
                Command::Confirm { booking, hold, payment_reference, seats: None, paid: Default::default() }
            }
        };
        Step::SendCommand { actor: Actor::Merchant("shop".into()), key: 0, command }
    }

    fn random_seats(&self, count: u32, random: &mut StdRng) -> Vec<SeatId> {
        let first = random.random_range(0..self.sale_kind.seats_per_showing() - count as usize);
        (first..first + count as usize).map(|i| SeatId::new(&format!("A{i}")).unwrap()).collect()
    }
}
