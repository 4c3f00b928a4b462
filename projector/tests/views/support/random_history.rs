//! Generates valid histories by running random commands through the real `Opening` aggregate.

pub(crate) mod box_office;
mod exchanges;
pub(crate) mod venue_waits;

use std::collections::BTreeMap;

use serde_json::json;
use usher_events::draw::commitment;
use usher_events::event::{Event, TicketMoved, TicketState, VisitorsWentAway};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CommandId, ExtensionId, Hash, HoldId, OpeningId, PaymentId,
    PaymentReference, PlanName, SeatId, ShowingId, Ticket,
};
use usher_events::plan::{OpensAt, Plan, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{
    Command, Decision, DueTimer, EventEnvelope, Opening, Request, Schedule, ShowingBatch, ShowingChange,
    ShowingPatch, schedule_id,
};
use usher_testing::halls;
use uuid::Uuid;

use crate::support::history::LogEntry;

const DRAW_SEED: Hash = Hash([7; 32]);
const START_TIME: Timestamp = Timestamp(1_800_000_000_000);

/// The random input for one step of a generated history: which action, which visitor, which variant of the
/// action, and the seconds to wait before it.
pub(crate) type Choice = (u8, u8, u8, u8);

/// Returns the events that two openings produce for `choices`.
pub(crate) fn generate_history(choices: &[Choice]) -> Vec<LogEntry> {
    let mut generator = HistoryGenerator::new(["premiere", "encore"]);
    for choice in choices {
        generator.apply_choice(*choice);
    }
    generator.history
}

struct HistoryGenerator {
    openings: [(OpeningId, Opening); 2],
    now: Timestamp,
    id_counter: u128,
    history: Vec<LogEntry>,
    /// Each hold with the index of its opening and its ticket.
    holds: Vec<(usize, HoldId, Ticket)>,
    bookings: Vec<(usize, BookingId)>,
}

pub(crate) fn visitor(number: u32) -> Ticket {
    let mut ticket = [0xee; 32];
    ticket[..4].copy_from_slice(&number.wrapping_mul(0x9e37_79b9).to_be_bytes());
    ticket[4..8].copy_from_slice(&number.to_be_bytes());
    Ticket(ticket)
}

pub(crate) fn hall() -> Plan {
    halls::plan_with_pillar(&["A", "B", "C"])
}

/// The standard test hall, with one seat that goes on sale later.
fn hall_with_later_release() -> Plan {
    let mut hall = hall();
    hall.details.opens_at = BTreeMap::from([(SeatId::new("C4").unwrap(), OpensAt(START_TIME.plus_s(300)))]);
    hall
}

pub(crate) fn showing(name: &str, plan: &str) -> Showing {
    halls::showing(
        ShowingId::new(name).unwrap(),
        &format!("The {name}"),
        START_TIME.plus_s(86_400),
        PlanName::new(plan).unwrap(),
    )
}

pub(crate) fn schedule() -> Schedule {
    Schedule {
        titles: Default::default(),
        title: "The premiere".to_owned(),
        opens_at: START_TIME.plus_s(60),
        drains_at: None,
        closes_at: START_TIME.plus_s(36_000),
        policy: Policy {
            capacity: 4,
            enter_within_s: 20,
            stay_for_s: 60,
            hold_for_s: 15,
            late_payment_grace_s: 30,
            ..Policy::default()
        },
        beacon: None,
        plans: BTreeMap::from([(PlanName::new("hall").unwrap(), hall())]),
        showings: vec![showing("evening", "hall"), showing("matinee", "hall")],
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&DRAW_SEED),
        draw_key_id: "key-1".to_owned(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
}

/// Starts `showing` in a time slot of its own, because all plans are of one hall.
fn in_slot(slot: u32, showing: Showing) -> Showing {
    Showing { starts_at: showing.starts_at.plus_s(slot * 60), ..showing }
}

/// Like [`schedule`], but without the overlap that the aggregate refuses.
fn valid_schedule() -> Schedule {
    let schedule = schedule();
    let showings = (0..).zip(schedule.showings).map(|(slot, showing)| in_slot(slot, showing)).collect();
    Schedule { showings, ..schedule }
}

/// Adds a showing, and retitles both scheduled ones. For an even `variant`, it also moves them to `plan`.
fn import(plan: &str, variant: u8) -> ShowingBatch {
    let patch = ShowingPatch {
        title: Some(format!("Film {variant}")),
        plan: variant.is_multiple_of(2).then(|| PlanName::new(plan).unwrap()),
        ..ShowingPatch::default()
    };
    let change = |showing| ShowingChange {
        showing: ShowingId::new(showing).unwrap(),
        patch: patch.clone(),
        only_if_unsold: false,
    };
    ShowingBatch {
        add: vec![in_slot(5 + u32::from(variant), showing(&format!("imported-{variant}"), "hall"))],
        change: vec![change("evening"), change("matinee")],
        ..ShowingBatch::default()
    }
}

/// Derives the id of the single payment that is started for a hold.
fn payment_id_for_hold(hold: HoldId) -> PaymentId {
    PaymentId(Uuid::from_u128(hold.0.as_u128() + 1))
}

impl HistoryGenerator {
    fn new(names: [&str; 2]) -> Self {
        let openings = names.map(|name| (OpeningId::new(name).unwrap(), Opening::default()));
        let mut generator = Self {
            openings,
            now: START_TIME,
            id_counter: 0,
            history: Vec::new(),
            holds: Vec::new(),
            bookings: Vec::new(),
        };
        generator.submit_command(
            0,
            Actor::Operator("op".into()),
            Command::Schedule(Box::new(valid_schedule())),
        );
        generator
    }

    fn apply_choice(&mut self, (action, visitor_pick, variant, seconds): Choice) {
        self.now = self.now.plus_s(u32::from(seconds % 6));
        self.run_due_timers();
        let at = usize::from(variant >= 200);
        let anyone = visitor(u32::from(visitor_pick % 24));
        let someone = |generator: &Self, state| {
            generator.find_visitor_in_state(at, visitor_pick, state).unwrap_or(anyone)
        };
        let (ticket, command) = match action % 32 {
            0..=7 => (anyone, Command::join(anyone)),
            8 if variant % 2 == 0 => {
                let command = Command::Remove { ticket: anyone, reason: "a script".to_owned() };
                self.submit_command(at, Actor::Operator("op".into()), command);
                return self.run_due_timers();
            }
            8 => (anyone, Command::Leave { ticket: anyone }),
            9 => {
                let ticket = someone(self, TicketState::Away);
                return self.presence_command(at, ticket, |indexes| Command::Return { indexes });
            }
            10..=13 => {
                let ticket = someone(self, TicketState::Admitted);
                (ticket, Command::Enter { ticket })
            }
            14 if variant % 3 == 0 => {
                let ticket = someone(self, TicketState::Inside);
                (ticket, Command::LeaveWindow { ticket })
            }
            14 | 15 => (anyone, Command::AdmitByHand { admission: AdmissionId(self.next_id()), count: 2 }),
            16..=19 => {
                let ticket = someone(self, TicketState::Inside);
                let showing = if variant % 2 == 0 { "evening" } else { "matinee" };
                let (showing, seats) = (ShowingId::new(showing).unwrap(), self.pick_seats(variant));
                (
                    ticket,
                    Command::Hold {
                        hold: HoldId(self.next_id()),
                        ticket,
                        showing,
                        seats,
                        wheelchair: false,
                        ticket_types: Default::default(),
                    },
                )
            }
            20..=23 => return self.act_on_recent_hold(action, visitor_pick, variant),
            24 => return self.cancel_recent_booking(visitor_pick),
            25 => return self.presence_command(at, anyone, |indexes| Command::GoAway { indexes }),
            26 => return self.transfer_ticket(at, anyone),
            27 => {
                self.now = self.now.plus_s(u32::from(variant));
                return self.run_due_timers();
            }
            28 => {
                self.history.push(LogEntry::Takeover(self.now));
                return self.openings.iter_mut().for_each(|(_, opening)| opening.apply_takeover(self.now));
            }
            29 => return self.write_void_record(at, anyone),
            _ => return self.operator_command(at, visitor_pick, variant),
        };
        self.submit_command(at, Actor::Visitor(ticket), command);
        self.run_due_timers();
    }

    /// Returns a visitor in `state`, if there is one.
    fn find_visitor_in_state(&self, at: usize, visitor_pick: u8, state: TicketState) -> Option<Ticket> {
        let queue = self.openings[at].1.queue();
        let all = (0..24).map(|i| visitor((u32::from(visitor_pick) + i) % 24));
        all.into_iter().find(|ticket| queue.ticket(ticket).is_some_and(|(found, _)| found == state))
    }

    fn act_on_recent_hold(&mut self, action: u8, visitor_pick: u8, variant: u8) {
        let Some((at, hold, ticket)) = self.holds.iter().rev().nth(usize::from(visitor_pick % 4)).copied()
        else {
            return;
        };
        let (actor, command) = match action % 32 {
            20 if variant.is_multiple_of(4) => (
                Actor::Visitor(ticket),
                Command::StartPayment { hold, payment: payment_id_for_hold(hold), pay_by: None },
            ),
            20 if variant % 4 == 1 => {
                (Actor::Visitor(ticket), Command::EndPayment { hold, payment: payment_id_for_hold(hold) })
            }
            20 => {
                let extension = ExtensionId(self.next_id());
                (Actor::Visitor(ticket), Command::Extend { hold, ticket, extension })
            }
            21 if variant.is_multiple_of(2) => {
                let seats = self.pick_seats(variant);
                (
                    Actor::Visitor(ticket),
                    Command::Swap {
                        hold,
                        ticket,
                        seats,
                        wheelchair: false,
                        ticket_types: Default::default(),
                    },
                )
            }
            21 => (Actor::Visitor(ticket), Command::Release { hold, ticket }),
            _ => {
                let payment_reference = PaymentReference::new(&format!("pay-{}", variant % 2)).unwrap();
                let booking = BookingId(self.next_id());
                let command = Command::Confirm {
                    booking,
                    hold,
                    payment_reference,
                    seats: None,
                    paid: Default::default(),
                };
                (Actor::Merchant("shop".into()), command)
            }
        };
        self.submit_command(at, actor, command);
    }

    fn cancel_recent_booking(&mut self, visitor_pick: u8) {
        if let Some((at, booking)) = self.bookings.iter().rev().nth(usize::from(visitor_pick % 3)).copied() {
            let seat = visitor_pick.is_multiple_of(2).then(|| self.pick_seats(visitor_pick).remove(0));
            self.submit_command(
                at,
                Actor::Merchant("shop".into()),
                Command::Cancel { booking, seat, as_visitor: false },
            );
        }
    }

    fn pick_seats(&self, variant: u8) -> Vec<SeatId> {
        let seat = |i: u8| SeatId::new(&format!("{}{}", ["A", "B", "C"][usize::from(i / 4 % 3)], i % 4 + 1));
        (0..=variant % 3).map(|i| seat(variant.wrapping_add(i)).unwrap()).collect()
    }

    fn next_id(&mut self) -> Uuid {
        self.id_counter += 1;
        Uuid::from_u128(self.id_counter << 64)
    }

    fn operator_command(&mut self, at: usize, visitor_pick: u8, variant: u8) {
        let name = format!("extra-{}", variant % 3);
        let command = match visitor_pick % 12 {
            0 => Command::Schedule(Box::new(valid_schedule())),
            1 => Command::Reschedule {
                titles: Default::default(),
                title: Some(format!("Title {variant}")),
                opens_at: None,
                drains_at: None,
                closes_at: None,
                poster: None,
            },
            2 => Command::AddPlan {
                name: PlanName::new(&name).unwrap(),
                plan: Box::new(hall_with_later_release()),
            },
            3 => Command::AddShowing {
                showing: in_slot(2 + u32::from(variant % 3), showing(&name, &name)),
                start_offset_s: 0,
            },
            4 => Command::ChangePolicy { patch: json!({"capacity": variant % 6 + 1}) },
            5 if variant % 4 < 2 => Command::ChangeShowings(Box::new(import(&name, variant))),
            5 => Command::SetMessage { message: Some(format!("Message {variant}")) },
            6 if variant % 4 < 2 => {
                let seat = json!({"plan": "hall", "seats": ["C3"], "reason": "broken"});
                let names = json!([{"hall": "Hall", "name": format!("Grand {name}")}]);
                let facts =
                    serde_json::from_value(json!({"out_of_service": [seat], "names": names})).unwrap();
                Command::StateHallFacts { facts }
            }
            6 => Command::SetMessage { message: None },
            7 => Command::Pause,
            8 | 9 => Command::Resume,
            10 if variant > 160 => Command::Drain,
            11 if variant > 180 => Command::Close,
            _ => Command::Schedule(Box::new(valid_schedule())),
        };
        self.submit_command(at, Actor::Operator("op".into()), command);
    }

    /// Marks a visitor as away or returned, using `command`. Does nothing if they have not joined.
    fn presence_command(&mut self, at: usize, ticket: Ticket, command: impl Fn(Vec<u32>) -> Command) {
        if let Some(index) = self.openings[at].1.queue().index_of(&ticket) {
            self.submit_command(at, Actor::Timer("presence"), command(vec![index]));
        }
        self.run_due_timers();
    }

    fn transfer_ticket(&mut self, at: usize, from: Ticket) {
        let Some((state, number)) = self.openings[at].1.queue().ticket(&from) else { return };
        if state.is_final() || state == TicketState::Inside {
            return;
        }

        // Joining again shows that the person is present, but does not end a wait for a venue.
        let state = match state {
            TicketState::Waiting if self.openings[at].1.waits_for(&from).is_some() => TicketState::Away,
            TicketState::Away if number.is_some() => TicketState::Waiting,
            TicketState::Away => TicketState::Lobby,
            state => state,
        };
        self.id_counter += 1;
        let to = visitor(1_000 + u32::try_from(self.id_counter).unwrap());
        let moved = TicketMoved { at: self.now, from, to, number, state, subject: Hash::default() };
        self.record_event(at, moved.into());
    }

    fn write_void_record(&mut self, at: usize, ticket: Ticket) {
        let event = VisitorsWentAway { at: self.now, tickets: vec![ticket] };
        self.history.push(LogEntry::Void(self.openings[at].0.clone(), event.into()));
        self.history.push(LogEntry::Takeover(self.now));
        self.openings.iter_mut().for_each(|(_, opening)| opening.apply_takeover(self.now));
    }

    fn submit_command(&mut self, at: usize, actor: Actor, command: Command) {
        let name = &self.openings[at].0;
        let digest = command.digest(name);
        let own = match &command {
            Command::Schedule(_) => Some(schedule_id(name)),
            command => command.own_id(&digest),
        };
        let id = own.unwrap_or_else(|| CommandId(self.next_id()));
        let request = Request::new(id, digest, actor, self.now, command);
        if let Ok(Decision::Accepted(event)) = self.openings[at].1.decide(&request) {
            self.apply_event(at, id, digest, &request.actor, event);
        }
    }

    fn record_event(&mut self, at: usize, event: Event) {
        let id = CommandId(self.next_id());
        self.apply_event(at, id, Hash::default(), &Actor::Timer("test"), event);
    }

    fn apply_event(&mut self, at: usize, command_id: CommandId, digest: Hash, actor: &Actor, event: Event) {
        match &event {
            Event::SeatsHeld(held) => self.holds.push((at, held.hold, held.ticket)),
            Event::BookingConfirmed(booked) => self.bookings.push((at, booked.booking)),
            _ => {}
        }
        let (name, opening) = &mut self.openings[at];
        self.history.push(LogEntry::Event(name.clone(), event.clone()));
        opening.fold(&EventEnvelope::new(command_id, digest, event.into(), &actor.header())).unwrap();
    }

    fn run_due_timers(&mut self) {
        for at in 0..self.openings.len() {
            while let Some(due) = self.openings[at].1.due(self.now) {
                let command = match due {
                    DueTimer::Decide(command) => command,
                    DueTimer::Random(command) => command(u32::MAX / 2),
                    DueTimer::Hash(job) => {
                        let seed = job.needs_seed().map(|_| DRAW_SEED);
                        job.run(seed)
                    }
                };
                let facts = self.history.len();
                self.submit_command(at, Actor::Timer("test"), command);
                assert!(self.history.len() > facts, "a due timer must produce an event");
            }
        }
    }
}
