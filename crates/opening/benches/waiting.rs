//! Measures what fans who wait for a venue cost the writer:
//! `cargo bench --profile release -p usher-opening --bench waiting`.
//!
//! Each of 190 venues has three sold-out showings and one with seats, which the waiting fans have passed up. A command is
//! timed as the writer runs it: deciding, folding into the working and the confirmed copy, and its timers. Encoding and
//! the log are left out, and would only lower the ratios. Sales with and without waiting fans take turns.

#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stdout)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use usher_events::draw::commitment;
use usher_events::event::{Party, TicketState};
use usher_events::ids::{Actor, Hash, HoldId, OpeningId, SeatId, Ticket};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, DueTimer, EventEnvelope, Opening, Request, Schedule, schedule_id};
use usher_testing::halls;
use uuid::Uuid;

const VENUES: u32 = 190;
const SEATS: usize = 200;
const FANS: u32 = 100_000;
const BUYERS: u32 = 3_800;
const ROUNDS: usize = 21;
const START: Timestamp = Timestamp(1_800_000_000_000);
const SEED: Hash = Hash([7; 32]);

fn ticket_of(number: u32) -> Ticket {
    Ticket(blake3::hash(&number.to_le_bytes()).into())
}

fn venue_of(number: u32) -> String {
    format!("Venue {}", number % VENUES)
}

fn showing(venue: u32, nth: u32) -> Showing {
    let id = format!("venue-{venue}-{nth}").parse().unwrap();
    let starts_at = START.plus_s(864_000 + nth * 10_800);
    Showing {
        venue: Some(venue_of(venue)),
        ..halls::showing(id, "Concert", starts_at, "hall".parse().unwrap())
    }
}

fn seats() -> Vec<SeatId> {
    halls::numbered("A", 1..=SEATS).iter().map(|seat| SeatId::new(seat).unwrap()).collect()
}

#[derive(Clone)]
struct Writer {
    id: OpeningId,
    working: Opening,
    confirmed: Opening,
    now: Timestamp,
}

impl Writer {
    /// A sale in which `waiting` of the first fans wait, and the others have left. The buyers are inside.
    fn new(waiting: u32) -> Self {
        let id = OpeningId::new("concert").unwrap();
        let mut writer = Self { id, working: Opening::default(), confirmed: Opening::default(), now: START };
        writer.send(Command::Schedule(Box::new(schedule())));
        for (venue, nth) in (0..VENUES).flat_map(|venue| (1..4).map(move |nth| (venue, nth))) {
            writer.send(Command::BlockSeats {
                showing: showing(venue, nth).showing,
                seats: seats(),
                reason: "sold".to_owned(),
            });
        }

        for number in 0..FANS + BUYERS {
            writer.send(Command::join(ticket_of(number)));
        }
        for number in 0..FANS + BUYERS {
            let ticket = ticket_of(number);
            while writer.working.queue().ticket(&ticket).unwrap().0 != TicketState::Admitted {
                writer.now = writer.now.plus_s(1);
                writer.run_timers();
            }
            writer.send(match number {
                FANS.. => Command::Enter { ticket },
                _ if number < waiting => wait(number),
                _ => Command::Leave { ticket },
            });
        }
        writer
    }

    fn request(&self, command: Command) -> Request {
        let digest = command.digest(&self.id);
        let key = || usher_events::ids::CommandId(Uuid::from_slice(&digest.0[..16]).unwrap());
        let id = match command {
            Command::Schedule(_) => schedule_id(&self.id),
            _ => command.own_id(&digest).unwrap_or_else(key),
        };
        Request::new(id, digest, Actor::Operator("bench".into()), self.now, command)
    }

    fn send(&mut self, command: Command) {
        self.append(&self.request(command));
        self.run_timers();
    }

    fn append(&mut self, request: &Request) {
        let Decision::Accepted(event) = self.working.decide(request).unwrap() else { panic!("no event") };
        let envelope = EventEnvelope::new(request.id, request.digest, event.into(), "");
        self.working.fold(&envelope).unwrap();
        self.confirmed.fold(&envelope).unwrap();
    }

    fn run_timers(&mut self) {
        while self.working.next_due(self.now).is_some_and(|due| due <= self.now) {
            let command = match self.working.due(self.now).unwrap() {
                DueTimer::Decide(command) => command,
                DueTimer::Random(command) => command(0),
                DueTimer::Hash(job) => job.run(Some(SEED)),
            };
            self.append(&Request::for_timer(&self.id, command, self.now, self.now));
        }
    }

    /// The mean time of `commands`.
    fn time(&mut self, commands: impl Iterator<Item = Command>) -> Duration {
        let requests = Vec::from_iter(commands.map(|command| self.request(command)));
        let start = Instant::now();
        for request in &requests {
            self.append(black_box(request));
            self.run_timers();
        }
        start.elapsed() / requests.len() as u32
    }
}

fn schedule() -> Schedule {
    Schedule {
        title: "Concert".to_owned(),
        titles: Default::default(),
        poster: None,
        opens_at: START,
        drains_at: None,
        closes_at: START.plus_s(86_400),
        policy: Policy { capacity: BUYERS, only_while_seats_last: true, ..Policy::default() },
        beacon: None,
        plans: [("hall".parse().unwrap(), plan())].into(),
        showings: (0..VENUES).flat_map(|venue| (0..4).map(move |nth| showing(venue, nth))).collect(),
        start_offsets_s: Default::default(),
        seed_commitment: commitment(&SEED),
        draw_key_id: "key".to_owned(),
        halls: Default::default(),
        rehearsal: None,
    }
}

fn plan() -> usher_events::plan::Plan {
    let seating = halls::one_category("Standard", &halls::numbered("A", 1..=SEATS), 20);
    serde_json::from_value(serde_json::json!({"seating": seating})).unwrap()
}

fn wait(number: u32) -> Command {
    let party = Party { seats: 1 + number / VENUES % 4, wheelchair: false };
    Command::WaitForVenue { ticket: ticket_of(number), venue: venue_of(number), party }
}

fn hold_id(buyer: u32) -> HoldId {
    HoldId(Uuid::from_u128(buyer.into()))
}

/// The mean times of a hold, a release, a wait, and a returned pair of seats.
fn round(mut writer: Writer) -> [Duration; 4] {
    let seats = seats();
    let pair = |nth: u32| seats[nth as usize * 2..][..2].to_vec();
    let hold = |buyer: u32| Command::Hold {
        hold: hold_id(buyer),
        ticket: ticket_of(FANS + buyer),
        showing: showing(buyer % VENUES, 0).showing,
        seats: pair(buyer / VENUES),
        wheelchair: false,
        ticket_types: Default::default(),
    };
    let release = |buyer: u32| Command::Release { hold: hold_id(buyer), ticket: ticket_of(FANS + buyer) };
    let unblock = |venue: u32| Command::UnblockSeats { showing: showing(venue, 1).showing, seats: pair(0) };

    // The returns come first, so that every venue has an open call during the holds.
    let returns = writer.time((0..VENUES).map(unblock));
    let holds = writer.time((0..BUYERS / 2).map(hold));
    let releases = writer.time((0..BUYERS / 2).map(release));
    let waits = writer.time((FANS + BUYERS / 2..FANS + BUYERS).map(wait));
    [holds, releases, waits, returns]
}

fn main() {
    let sales = [0, 1_000, FANS].map(Writer::new);
    let rounds = Vec::from_iter((0..ROUNDS).map(|_| sales.clone().map(round)));

    println!("microseconds with 0, 1,000 and 100,000 waiting fans, as medians of {ROUNDS} rounds");
    for (column, name) in ["hold", "release", "wait", "return, with its call"].into_iter().enumerate() {
        let [none, few, many] = [0, 1, 2].map(|sale| {
            let mut times = Vec::from_iter(rounds.iter().map(|round| round[sale][column]));
            times.sort_unstable();
            times[ROUNDS / 2].as_secs_f64() * 1e6
        });
        println!("{name}: {none:.2}, {few:.2}, {many:.2}; ratio {:.2}", many / none);
    }
}
