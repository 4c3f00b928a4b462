//! Generates seeded, valid histories with the real aggregate, covering every command, the timers and
//! takeovers.

mod counter;
mod halls;
mod venue_waits;

use std::collections::BTreeMap;

use rand::rngs::StdRng;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use serde_json::json;
use usher_events::event::{Event, SourceRule, TicketState, WriterClaimed};
use usher_events::ids::{
    Actor, AdmissionId, BookingId, CheckInId, ExtensionId, Hash, HoldId, PaymentId, PaymentReference,
    RefundId, SeatId, ShowingId, Source, Ticket,
};
use usher_events::metadata::PaymentMethod;
use usher_events::time::Timestamp;
use usher_opening::{
    Arrival, BestSeatsRequest, Command, DueTimer, Joiner, Pseudonyms, Relaxation, Schedule, ShowingPatch,
};
use uuid::Uuid;

pub(crate) use self::venue_waits::generate_history_with_waits;
use crate::history::HistoryStep;
use crate::oracle::{Oracle, WriterInputs, may_send};
use crate::venue::{self, DRAW_SEED, MAX_SEAT_COUNT, PLAN_NAMES, SHOWING_IDS};

const COMMAND_ATTEMPTS_PER_HISTORY: usize = 450;
const SOURCES: u8 = 3;

struct HistoryGenerator {
    rng: StdRng,
    oracle: Oracle,
    now: Timestamp,
    steps: Vec<HistoryStep>,
    holds: Vec<(HoldId, Ticket)>,
    payments: Vec<(HoldId, PaymentId)>,
    bookings: Vec<(BookingId, Ticket, usize)>,
    /// The old and the new booking of each.
    unfinished_exchanges: Vec<(BookingId, BookingId)>,
    refunds: Vec<RefundId>,
    check_ins: Vec<CheckInId>,
}

pub(crate) fn generate_history(seed: u64) -> Vec<HistoryStep> {
    let mut generator = HistoryGenerator::start(seed, venue::random_schedule);
    for round in 0..COMMAND_ATTEMPTS_PER_HISTORY {
        generator.pass_time();
        let next_command = match generator.rng.random_range(0..100) {
            0..24 => generator.random_queue_command(),
            24..64 => generator.random_seat_command(),
            64..80 => generator.random_booking_command(),
            _ => generator
                .random_staff_command(round > COMMAND_ATTEMPTS_PER_HISTORY * 4 / 5)
                .map(|command| (Ticket::HOUSE, command)),
        };
        if let Some((ticket, command)) = next_command {
            generator.send_as_any_actor(ticket, &command);
        }
        if round % 16 == 0 {
            generator.collect_payment();
        }
        if round % 12 == 6 {
            generator.manage_halls();
        }
        if round % 8 == 4 {
            generator.work_at_counter();
        }
        if round % 4 == 1 {
            generator.end_abandoned_tickets();
        }
    }
    generator.steps
}

/// Picks one of the last eight items at random, favouring the most recent.
fn pick_recent<T: Copy>(rng: &mut StdRng, items: &[T]) -> Option<T> {
    let among = *[1, 1, 2, 3, 8].choose(rng)?;
    items[items.len().saturating_sub(among)..].choose(rng).copied()
}

impl HistoryGenerator {
    fn start(seed: u64, random_schedule: fn(&mut StdRng) -> Schedule) -> Self {
        let mut generator = Self {
            rng: StdRng::seed_from_u64(seed),
            oracle: Oracle::default(),
            now: venue::time_at(0),
            steps: Vec::new(),
            holds: Vec::new(),
            payments: Vec::new(),
            bookings: Vec::new(),
            unfinished_exchanges: Vec::new(),
            refunds: Vec::new(),
            check_ins: Vec::new(),
        };
        generator.simulate_writer_takeover();

        let schedule = Command::Schedule(Box::new(random_schedule(&mut generator.rng)));
        assert!(generator.send_as_any_actor(Ticket::HOUSE, &schedule), "seed {seed} has an invalid schedule");
        generator
    }

    fn simulate_writer_takeover(&mut self) {
        // The new writer's clock may be behind.
        let at = Timestamp(self.now.0 - self.rng.random_range(0..2_000));
        let claim = WriterClaimed {
            at,
            address: String::new(),
            version: "1".to_owned(),
            partitions: 1,
            sales_paused: false,
        };
        self.steps.push(HistoryStep::new("", claim.into()));
        self.oracle.try_reproduce_step(self.steps.last().unwrap());
    }

    fn pass_time(&mut self) {
        let max_ms = *[1, 1, 1, 50, 300, 1_000, 1_000, 3_000].choose(&mut self.rng).unwrap();
        let max_ms = if self.rng.random_bool(0.02) { 40_000 } else { max_ms };
        let until = Timestamp(self.now.0 + self.rng.random_range(0..max_ms));
        if self.rng.random_bool(0.01) {
            self.now = until;
            self.simulate_writer_takeover();
        }
        self.advance_to(until);
    }

    /// Advances the clock and runs the due timers, either on time or late and in batches. As in the writer, they always
    /// run before the next command.
    fn advance_to(&mut self, until: Timestamp) {
        let is_punctual = self.rng.random_bool(0.6);
        while let Some(due) =
            self.oracle.opening.next_due(self.now).filter(|due| is_punctual && *due <= until)
        {
            self.now = self.now.max(due);
            self.run_timers();
        }
        self.now = until;
        self.run_timers();
    }

    fn run_timers(&mut self) {
        while let Some(due) = self.oracle.opening.due(self.now) {
            let command = match due {
                DueTimer::Decide(command) => command,
                DueTimer::Random(command) => command(self.rng.random()),
                DueTimer::Hash(job) => job.run(Some(DRAW_SEED)),
            };
            assert!(
                self.submit(&Actor::Timer(command.name()), &command),
                "the due timer {command:?} must be accepted"
            );
        }
    }

    /// Tries a command as each actor who may send it, in random order. Returns whether it was accepted.
    fn send_as_any_actor(&mut self, ticket: Ticket, command: &Command) -> bool {
        let (staff, shop) = (Actor::Operator("kim".into()), Actor::Merchant("shop".into()));
        let mut actors =
            [Actor::Visitor(ticket), Actor::Channel(ticket), staff, shop, Actor::Timer(command.name())];
        actors.shuffle(&mut self.rng);
        actors.iter().any(|actor| may_send(actor, command) && self.submit(actor, command))
    }

    fn submit(&mut self, actor: &Actor, command: &Command) -> bool {
        // Booking references are derived from this number. Use 0 for half of the commands, so that some collide.
        let random = if self.rng.random() { self.rng.random() } else { 0 };
        let inputs =
            WriterInputs { random, method: self.rng.random_bool(0.5).then_some(PaymentMethod::Cash) };
        let Ok(Some(event)) = self.oracle.decide(actor, command, self.now, inputs) else { return false };
        match &event {
            Event::SeatsHeld(event) => self.holds.push((event.hold, event.ticket)),
            Event::PaymentStarted(event) => self.payments.push((event.hold, event.payment)),
            Event::BookingConfirmed(event) => {
                self.bookings.push((event.booking, event.ticket, event.seats.len()))
            }
            Event::BookingExchanged(event) => {
                self.holds.push((event.new.hold, event.new.ticket));
                self.bookings.push((event.new.booking, event.new.ticket, event.new.seats.len()));
            }
            Event::CheckedIn(event) => self.check_ins.push(event.check_in),
            _ => {}
        }
        self.refunds.extend(event.refund());

        let step = HistoryStep::new(&actor.header(), event);
        self.oracle.apply(actor, command, &step.event);
        self.steps.push(step);
        true
    }

    /// Records the payment of the latest booking with an amount due. Such bookings are rare, so a random command would
    /// seldom pick one.
    fn collect_payment(&mut self) {
        // The previous command may have made a timer due, for example by cancelling a showing.
        self.run_timers();
        let payment = self.bookings.iter().rev().find_map(|&(booking, ..)| {
            let amount = self.oracle.opening.admission_ticket(booking).ok()?.due?;
            Some(Command::RecordPayment { booking, amount })
        });
        if let Some(command) = payment {
            self.submit(&Actor::Operator("kim".into()), &command);
        }
    }

    fn random_id(&mut self) -> Uuid {
        Uuid::from_u128(self.rng.random())
    }

    fn random_ticket_in_states(&mut self, states: &[TicketState]) -> Option<Ticket> {
        let all = self.oracle.opening.queue().all_statuses().filter(|it| states.contains(&it.state));
        all.map(|it| it.ticket).collect::<Vec<_>>().choose(&mut self.rng).copied()
    }

    fn random_seats(&mut self, count: usize) -> Vec<SeatId> {
        let among = *[5, 7, MAX_SEAT_COUNT].choose(&mut self.rng).unwrap();
        let all: Vec<_> = (0..among).collect();
        all.sample(&mut self.rng, count).map(|at| venue::seat(*at)).collect()
    }

    fn random_seat_selection(&mut self) -> Vec<SeatId> {
        let count = *[1, 1, 2, 2, 3].choose(&mut self.rng).unwrap();
        self.random_seats(count)
    }

    fn random_showing(&mut self) -> ShowingId {
        SHOWING_IDS[*[0, 0, 0, 1, 1, 2].choose(&mut self.rng).unwrap()].parse().unwrap()
    }

    fn random_source(&mut self) -> Source {
        Source([self.rng.random_range(0..SOURCES); 8])
    }

    /// A ticket is rarely abandoned just when its source joins again, so this tries every source.
    fn end_abandoned_tickets(&mut self) {
        for source in 0..SOURCES {
            self.send_as_any_actor(Ticket::HOUSE, &Command::EndAbandoned { source: Source([source; 8]) });
        }
    }

    fn random_queue_command(&mut self) -> Option<(Ticket, Command)> {
        use TicketState::{Admitted, Away, Inside, Lobby, Waiting};
        let mut about = |states: &[TicketState], command: fn(Ticket) -> Command| {
            self.random_ticket_in_states(states).map(|ticket| (ticket, command(ticket)))
        };
        let choices = [
            about(&[Admitted], |ticket| Command::Enter { ticket }),
            about(&[Waiting, Admitted], |ticket| Command::JoinWaitlist { ticket }),
            about(&[Lobby, Waiting, Away, Admitted, Inside], |ticket| Command::Leave { ticket }),
            about(&[Inside], |ticket| Command::LeaveWindow { ticket }),
            about(&[Admitted, Inside], |ticket| Command::Decline { ticket }),
        ];
        let [enter, waitlist, leave, leave_window, decline] = choices;
        let count = u32::try_from(self.oracle.opening.queue().len()).unwrap();
        let indexes = (0..3).map(|_| count.saturating_sub(self.rng.random_range(1..9))).collect();
        match self.rng.random_range(0..26) {
            0..7 => enter,
            7..10 => waitlist,
            10 => leave,
            11 => leave_window,
            12 => Some((Ticket::HOUSE, Command::GoAway { indexes })),
            13..16 => Some((Ticket::HOUSE, Command::Return { indexes })),
            16 => decline,
            17 => Some((Ticket::HOUSE, Command::GoAway { indexes: (0..count).collect() })),
            _ => {
                let subject = self.rng.random_bool(0.5).then(|| Hash([self.rng.random_range(0..9); 32]));
                let source = self.rng.random_bool(0.9).then(|| self.random_source());
                if let Some(source) = source {
                    self.send_as_any_actor(Ticket::HOUSE, &Command::EndAbandoned { source });
                }
                let (ticket, pseudonyms) = (Ticket(self.rng.random()), Some(Pseudonyms { subject, source }));
                let joiner = Joiner { groups: subject.map(|_| Vec::new()), pseudonyms };
                Some((ticket, Command::Join { ticket, joiner }))
            }
        }
    }

    fn random_seat_command(&mut self) -> Option<(Ticket, Command)> {
        let (id, seats, wheelchair) =
            (self.random_id(), self.random_seat_selection(), self.rng.random_bool(0.3));
        let kind = *["Youth", "Adult"].choose(&mut self.rng)?;
        let typed = seats.iter().filter(|_| self.rng.random_bool(0.15));
        let ticket_types: BTreeMap<_, _> = typed.map(|seat| (seat.clone(), kind.to_owned())).collect();
        if self.rng.random_bool(0.4) {
            let house = self.rng.random_bool(0.1).then_some(Ticket::HOUSE);
            let name = ["kiosk-1", "kiosk-2"].choose(&mut self.rng)?;
            let channel = Ticket::for_channel(name).filter(|_| self.rng.random_bool(0.3));
            let ticket =
                house.or(channel).or_else(|| self.random_ticket_in_states(&[TicketState::Inside]))?;
            let (hold, showing) = (HoldId(id), self.random_showing());
            let relax =
                *[Relaxation::Nothing, Relaxation::Single, Relaxation::Split].choose(&mut self.rng)?;
            let best = BestSeatsRequest {
                count: u32::try_from(seats.len()).unwrap(),
                category: None,
                relax,
                wheelchair,
            };
            return Some(match self.rng.random_bool(0.5) {
                true => (ticket, Command::Hold { hold, ticket, showing, seats, wheelchair, ticket_types }),
                false => {
                    (ticket, Command::HoldBest { hold, ticket, showing, best, ticket_types: Vec::new() })
                }
            });
        }
        let (hold, ticket) = pick_recent(&mut self.rng, &self.holds)?;
        let held = self.oracle.seats_by_hold[&hold].clone();
        let command = match self.rng.random_range(0..20) {
            0..4 => Command::Swap { hold, ticket, seats, wheelchair, ticket_types },
            4 => {
                let ticket_types = [(held[0].clone(), kind.to_owned())].into();
                Command::Swap { hold, ticket, seats: held, wheelchair, ticket_types }
            }
            5..7 => Command::Extend { hold, ticket, extension: ExtensionId(id) },
            7..9 => Command::Release { hold, ticket },
            9..13 => {
                let pay_by = self.rng.random_bool(0.4).then(|| self.now.plus_s(self.rng.random_range(1..90)));
                Command::StartPayment { hold, payment: PaymentId(id), pay_by }
            }
            13..16 => {
                let (hold, payment) = pick_recent(&mut self.rng, &self.payments)?;
                Command::EndPayment { hold, payment }
            }
            _ => {
                let seats =
                    [None, Some(held.clone()), Some(held), Some(seats)].choose(&mut self.rng)?.clone();
                let amount =
                    serde_json::from_value(venue::krw_price(*[0, 7_000, 8_000].choose(&mut self.rng)?)).ok();
                let amount = amount.filter(|_| self.rng.random_bool(0.3));
                let paid =
                    seats.iter().flatten().filter_map(|seat| Some((seat.clone(), amount.clone()?))).collect();
                let payment_reference =
                    PaymentReference::new(&format!("p-{}", self.rng.random_range(0..4))).ok()?;
                Command::Confirm { booking: BookingId(id), hold, payment_reference, seats, paid }
            }
        };
        Some((ticket, command))
    }

    fn random_booking_command(&mut self) -> Option<(Ticket, Command)> {
        let (booking, mut ticket, count) = pick_recent(&mut self.rng, &self.bookings)?;
        if self.rng.random_bool(0.3) {
            // Sometimes use another ticket, which may be a later ticket of the same person.
            ticket =
                self.random_ticket_in_states(&[TicketState::Waiting, TicketState::Inside]).unwrap_or(ticket);
        }
        let (seat, reason) =
            (self.random_seats(1).pop().filter(|_| self.rng.random_bool(0.6)), "resold".to_owned());
        let command = match self.rng.random_range(0..20) {
            0..4 => Command::Cancel { booking, seat, as_visitor: false },
            4 => Command::CancelAndBlock { booking, seat, reason },
            5..12 => {
                let block = self.rng.random_bool(0.2).then_some(reason);
                Command::Move { booking, seats: self.random_seats(count), block, block_seats: Vec::new() }
            }
            12..15 => {
                let entered_at = self.rng.random_bool(0.4).then_some(Timestamp(self.now.0 - 5_000));
                let (reference, seats) =
                    (self.oracle.booking_reference(booking)?, seat.into_iter().collect());
                let arrival = Arrival {
                    reference,
                    showing: None,
                    door: "north".to_owned(),
                    seats,
                    entered_at,
                    refuses_unpaid: false,
                };
                Command::CheckIn { check_in: CheckInId(self.random_id()), arrival }
            }
            15 => Command::UndoCheckIn { check_in: pick_recent(&mut self.rng, &self.check_ins)? },
            16 => Command::ReplaceCode { booking },
            17 => Command::FailRefund { refund: pick_recent(&mut self.rng, &self.refunds)? },
            _ => Command::PayBack {
                refund: pick_recent(&mut self.rng, &self.refunds)?,
                take_over: self.rng.random_bool(0.8),
            },
        };
        Some((ticket, command))
    }

    fn random_staff_command(&mut self, may_end: bool) -> Option<Command> {
        let (showing, seats, reason) =
            (self.random_showing(), self.random_seat_selection(), "a script".to_owned());
        let (source, plan) = (self.random_source(), *PLAN_NAMES.choose(&mut self.rng)?);
        let changed =
            |patch| Command::ChangeShowing { showing: showing.clone(), patch, only_if_unsold: false };
        let (rng, no_patch) = (&mut self.rng, ShowingPatch::default());
        Some(match rng.random_range(0..49) {
            0 => Command::Pause,
            1..7 => Command::Resume,
            7..10 if may_end => Command::Drain,
            10..13 if may_end => Command::Close,
            13..16 => Command::AdmitByHand {
                count: rng.random_range(1..4),
                admission: AdmissionId(self.random_id()),
            },
            16..20 => {
                let mut patch = venue::random_policy(rng, self.now);
                patch.as_object_mut()?.retain(|_, _| rng.random_bool(0.15));
                Command::ChangePolicy { patch }
            }
            20 => Command::SetMessage { message: rng.random_bool(0.7).then_some(reason) },
            21 => Command::Reschedule {
                title: rng.random_bool(0.5).then_some(reason),
                titles: None,
                poster: None,
                opens_at: rng.random_bool(0.3).then(|| venue::time_at(rng.random_range(0..24))),
                drains_at: rng.random_bool(0.3).then(|| Some(self.now.plus_s(200))),
                closes_at: rng.random_bool(0.5).then(|| self.now.plus_s(400)),
            },
            22 => Command::AddPlan {
                name: plan.parse().ok()?,
                plan: Box::new(venue::random_plan(rng, MAX_SEAT_COUNT)),
            },
            23..25 => Command::AddShowing {
                showing: venue::random_showing(rng, showing.as_str(), plan),
                start_offset_s: 0,
            },
            25 => changed(ShowingPatch { plan: plan.parse().ok(), ..no_patch }),
            26 => changed(ShowingPatch { prices: Some(venue::random_prices(rng)), ..no_patch }),
            27 => changed(ShowingPatch { cancelled: Some(true), ..no_patch }),
            28..32 => changed(ShowingPatch { cancelled: Some(false), ..no_patch }),
            44 => {
                let starts_at = self.now.plus_s(rng.random_range(10..60));
                changed(ShowingPatch {
                    starts_at: Some(starts_at),
                    ends_at: Some(Some(starts_at.plus_s(1))),
                    ..no_patch
                })
            }
            32 => changed(ShowingPatch {
                starts_at: Some(venue::time_at(rng.random_range(900..1_100))),
                ..no_patch
            }),
            33..35 => Command::BlockSeats { showing, seats, reason },
            35..39 => Command::UnblockSeats { showing, seats },
            39 => Command::Remove {
                ticket: self.random_ticket_in_states(&[TicketState::Waiting, TicketState::Inside])?,
                reason,
            },
            40 => Command::RemoveSource { source, signed_in: rng.random(), reason },
            41 => {
                let rules = [SourceRule::Limited, SourceRule::Exempt, SourceRule::Blocked];
                Command::RuleSource { source, rule: *rules.choose(rng)? }
            }
            42 => {
                let by_reason = serde_json::from_value(json!({"seats-taken": 2})).ok()?;
                Command::CountRefusals { since: self.now, by_reason, by_seat: Vec::new() }
            }
            43 => Command::ChangeGate { bypass: Some(rng.random()), rollover: Some(rng.random_bool(0.1)) },
            _ => self.oracle.opening.draw_job(Some(venue::beacon_round()))?.run(Some(DRAW_SEED)),
        })
    }
}
