//! Generates sales at two venues in which visitors wait and are called. Showings call only until an hour before their
//! sale ends, so these sales last for hours.

use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use serde_json::json;
use usher_events::event::{Event, Party, TicketState};
use usher_events::ids::{Actor, AdmissionId, Hash, HoldId, SeatId, ShowingId, Ticket};
use usher_events::plan::{SeatKind, Showing};
use usher_events::policy::Join;
use usher_events::venues::{name_key, venue_key};
use usher_opening::{
    BestSeatsRequest, Command, Joiner, OpenCall, Pseudonyms, Relaxation, Schedule, ShowingPatch,
};

use super::{COMMAND_ATTEMPTS_PER_HISTORY, HistoryGenerator};
use crate::history::HistoryStep;
use crate::oracle::WriterInputs;
use crate::venue::{self, MAX_SEAT_COUNT, SHOWING_IDS};

/// The first two name the same venue.
const VENUES: [&str; 3] = ["Lumière", "LUMIÈRE", "Rex"];
const SHOWINGS_START_S: i64 = 9_000;

pub(crate) fn generate_history_with_waits(seed: u64) -> Vec<HistoryStep> {
    let mut generator = HistoryGenerator::start(seed, schedule_at_two_venues);
    for round in 0..COMMAND_ATTEMPTS_PER_HISTORY {
        generator.pass_time();
        generator.sometimes_sleep();

        let may_end = round > COMMAND_ATTEMPTS_PER_HISTORY * 9 / 10;
        let by_staff = |command| (Ticket::HOUSE, command);
        let next_command = match generator.rng.random_range(0..100) {
            0..10 => Some(generator.join_as(Hash(std::array::from_fn(|at| round.to_le_bytes()[at % 2])))),
            10..24 => generator.random_wait_command(),
            24..44 => generator.random_response_to_call(),
            44..52 => generator.random_hold_beside_call(),
            52..62 => generator.random_queue_command(),
            62..76 => generator.random_seat_command(),
            76..79 => generator.random_booking_command(),
            79..98 => generator.random_change_of_supply(may_end).map(by_staff),
            _ => generator.random_staff_command(may_end).map(by_staff),
        };
        if let Some((ticket, command)) = next_command {
            generator.send_as_any_actor(ticket, &command);
        }
    }
    generator.steps
}

fn showing_at_venue(rng: &mut StdRng, nth: usize) -> Showing {
    let starts_s = SHOWINGS_START_S + 100 * i64::try_from(nth).unwrap();
    let showing = json!({"showing": SHOWING_IDS[nth], "title": "Tonight", "plan": (["hall", "larger"].choose(rng)),
        "venue": VENUES[nth], "starts_at": venue::time_at(starts_s), "ends_at": venue::time_at(starts_s + 1)});
    serde_json::from_value(showing).unwrap()
}

fn schedule_at_two_venues(rng: &mut StdRng) -> Schedule {
    let mut schedule = venue::random_schedule(rng);
    (schedule.beacon, schedule.drains_at) = (None, None);
    schedule.closes_at = venue::time_at(2 * SHOWINGS_START_S);
    schedule.halls = Default::default();
    let has_all_showings = rng.random_bool(0.6);
    let showings = (0..SHOWING_IDS.len()).filter(|nth| has_all_showings || *nth != 1);
    schedule.showings = showings.map(|nth| showing_at_venue(rng, nth)).collect();

    for plan in schedule.plans.values_mut() {
        let kinds = [SeatKind::Wheelchair, SeatKind::Companion, SeatKind::Wheelchair];
        plan.details.kinds.extend((0..rng.random_range(1..4)).map(venue::seat).zip(kinds));
    }

    let policy = &mut schedule.policy;
    (policy.only_while_seats_last, policy.join, policy.max_tickets) = (true, Join::Anyone, 40);
    (policy.rejoin, policy.sold_until_s, policy.phases) = (true, 0, Vec::new());
    policy.companion_with_wheelchair = rng.random_bool(0.7);
    policy.wheelchair_until_s = rng.random_bool(0.7).then(|| rng.random_range(5_000..8_900));
    if rng.random_bool(0.2) {
        policy.enter_within_s = 330;
    }
    schedule
}

impl HistoryGenerator {
    /// Now and then lets minutes pass, or enough time for a showing to stop calling.
    fn sometimes_sleep(&mut self) {
        let seconds = match self.rng.random_range(0..1_000) {
            0..20 => self.rng.random_range(100..330),
            20 => self.rng.random_range(3_300..3_700),
            _ => return,
        };
        self.advance_to(self.now.plus_s(seconds));
    }

    /// Sends a command that prepares another, and runs the timers that it makes due.
    fn send_first(&mut self, ticket: Ticket, command: &Command) {
        self.send_as_any_actor(ticket, command);
        self.run_timers();
    }

    fn join_as(&mut self, subject: Hash) -> (Ticket, Command) {
        let ticket = Ticket(self.rng.random());
        let pseudonyms = Some(Pseudonyms { subject: Some(subject), source: None });
        (ticket, Command::Join { ticket, joiner: Joiner { groups: Some(Vec::new()), pseudonyms } })
    }

    /// Lets a ticket's person join again, which moves their place to a new ticket.
    fn join_again(&mut self, ticket: Ticket) -> Option<(Ticket, Command)> {
        let subject = self.steps.iter().find_map(|step| match &*step.event {
            Event::VisitorJoined(it) if it.ticket == ticket => it.subject,
            Event::TicketMoved(it) if it.to == ticket => Some(it.subject),
            _ => None,
        });
        Some(self.join_as(subject?))
    }

    fn random_wait(&mut self, ticket: Ticket) -> Option<Command> {
        let seats = *[1, 1, 1, 2, 2, 2, 3, 4].choose(&mut self.rng)?;
        let party = Party { seats, wheelchair: self.rng.random_bool(0.25) };
        let venue = *[VENUES[0], VENUES[0], VENUES[1], "lumière", VENUES[2], VENUES[2], "Nowhere"]
            .choose(&mut self.rng)?;

        // A visitor is not called by a showing that had room for them, so the venue mostly sells out first.
        let showings =
            self.oracle.showings.values().filter(|it| venue_key(it.venue.as_deref()) == name_key(venue));
        for showing in Vec::from_iter(showings.map(|it| it.showing.clone())) {
            if self.rng.random_bool(0.7) && self.open_calls().iter().all(|(_, call)| call.showing != showing)
            {
                self.send_first(Ticket::HOUSE, &self.block_free_seats(&showing));
            }
        }
        Some(Command::WaitForVenue { ticket, venue: venue.to_owned(), party })
    }

    fn random_wait_command(&mut self) -> Option<(Ticket, Command)> {
        use TicketState::{Admitted, Away, Inside, Waiting};
        let kind = self.rng.random_range(0..20);
        let states: &[_] = if kind < 15 { &[Admitted, Inside] } else { &[Waiting, Away] };
        let Some(ticket) = self.random_ticket_in_states(states) else {
            let admission = AdmissionId(self.random_id());
            return Some((Ticket::HOUSE, Command::AdmitByHand { count: 2, admission }));
        };

        match kind {
            0..18 => Some((ticket, self.random_wait(ticket)?)),
            18 => self.join_again(ticket),
            _ => Some((ticket, Command::StopWaiting { ticket })),
        }
    }

    fn open_calls(&self) -> Vec<(Ticket, OpenCall)> {
        let opening = &self.oracle.opening;
        let tickets = opening.queue().all_statuses().map(|it| it.ticket);
        tickets.filter_map(|ticket| Some((ticket, opening.open_call(&ticket)?))).collect()
    }

    fn hold_best(&mut self, ticket: Ticket, showing: ShowingId, count: u32, wheelchair: bool) -> Command {
        let best = BestSeatsRequest { count, category: None, relax: Relaxation::Split, wheelchair };
        Command::HoldBest { hold: HoldId(self.random_id()), ticket, showing, best, ticket_types: Vec::new() }
    }

    /// Returns what a called visitor does, or lets them miss the call.
    fn random_response_to_call(&mut self) -> Option<(Ticket, Command)> {
        let (ticket, call) = self.open_calls().choose(&mut self.rng)?.clone();
        let wheelchair = self.oracle.opening.waits_for(&ticket)?.wheelchair;
        let kind = self.rng.random_range(0..21);
        if kind == 20 {
            self.advance_to(self.now.plus_s(330));
            return None;
        }
        if kind >= 8 {
            self.send_first(ticket, &Command::Enter { ticket });
        }

        let command = match kind {
            0 | 1 => return self.join_again(ticket),
            2 => Command::Leave { ticket },
            3 | 8 => self.random_wait(ticket)?,
            4..7 | 9 => Command::Decline { ticket },
            7 => Command::Enter { ticket },
            10 => Command::LeaveWindow { ticket },
            11..16 => {
                let showing = SHOWING_IDS.choose(&mut self.rng)?.parse().ok()?;
                self.hold_best(ticket, showing, 1, wheelchair)
            }
            _ => self.hold_best(ticket, call.showing, call.seats, wheelchair),
        };
        Some((ticket, command))
    }

    /// Lets another visitor, a channel or the box office try a showing in which seats are set aside.
    fn random_hold_beside_call(&mut self) -> Option<(Ticket, Command)> {
        let (_, call) = self.open_calls().choose(&mut self.rng)?.clone();
        let visitor = self.random_ticket_in_states(&[TicketState::Admitted, TicketState::Inside]);
        let ticket = (*[visitor, visitor, Ticket::for_channel("kiosk-1"), Some(Ticket::HOUSE)]
            .choose(&mut self.rng)?)?;
        self.send_first(ticket, &Command::Enter { ticket });

        let count = self.rng.random_range(1..3);
        let wheelchair = self.rng.random_bool(0.3);
        Some((ticket, self.hold_best(ticket, call.showing, count, wheelchair)))
    }

    /// Returns a command that gives waiting visitors seats, takes seats from them, or delays their calls.
    fn random_change_of_supply(&mut self, may_end: bool) -> Option<Command> {
        let nth = self.rng.random_range(0..SHOWING_IDS.len());
        let showing: ShowingId = SHOWING_IDS[nth].parse().ok()?;
        let changed =
            |patch| Command::ChangeShowing { showing: showing.clone(), patch, only_if_unsold: false };
        let no_patch = ShowingPatch::default();
        let starting_at = |starts_at| ShowingPatch {
            starts_at: Some(starts_at),
            ends_at: Some(None),
            ..ShowingPatch::default()
        };

        let rng = &mut self.rng;
        Some(match rng.random_range(0..40) {
            0..2 => self.block_free_seats(&showing),
            2..22 => {
                let count = rng.random_range(1..6);
                Command::UnblockSeats { showing, seats: self.random_seats(count) }
            }
            22 => Command::Pause,
            23..29 => Command::Resume,
            29 => Command::AddShowing { showing: showing_at_venue(rng, nth), start_offset_s: 0 },
            30 => changed(ShowingPatch {
                venue: Some(VENUES.choose(rng).map(|it| (*it).to_owned())),
                ..no_patch
            }),
            31 => changed(ShowingPatch { cancelled: Some(true), ..no_patch }),
            32..34 => changed(ShowingPatch { cancelled: Some(false), ..no_patch }),
            34 => changed(starting_at(self.now.plus_s(rng.random_range(3_590..3_700)))),
            35 => changed(starting_at(self.now.plus_s(rng.random_range(10..60)))),
            36..38 => changed(starting_at(self.now.plus_s(rng.random_range(8_000..9_000)))),
            38 if may_end => Command::Close,
            _ => Command::ChangePolicy {
                patch: json!({"max_seats": rng.random_range(2..6), "only_while_seats_last": true}),
            },
        })
    }

    fn block_free_seats(&self, showing: &ShowingId) -> Command {
        let block =
            |seats| Command::BlockSeats { showing: showing.clone(), seats, reason: "a school".to_owned() };
        let staff = Actor::Operator("kim".into());
        let can_block = |seat: &SeatId| {
            let decided =
                self.oracle.decide(&staff, &block(vec![seat.clone()]), self.now, WriterInputs::default());
            matches!(decided, Ok(Some(_)))
        };
        block((0..MAX_SEAT_COUNT).map(venue::seat).filter(can_block).collect())
    }
}
