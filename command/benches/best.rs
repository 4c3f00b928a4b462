//! Benchmarks seat decisions: best-seat selection in a hall of 1,000 seats with half taken at random, which
//! is the worst case, and holds on taken seats in a hall of 60,000 with only scattered pairs left.
//!
//! `cargo bench -p usher-command --bench best`

#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stdout)]

use std::hint::black_box;
use std::ops::Range;
use std::time::Instant;

use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use serde_json::json;
use usher_events::draw::merkle_root;
use usher_events::event::*;
use usher_events::ids::{Actor, CommandId, Hash, HoldId, PlanName, SeatId, ShowingId, Ticket};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_opening::{
    BestSeatsRequest, Command, Decision, EventEnvelope, Opening, Refusal, Relaxation, Request,
};
use uuid::Uuid;

const SEATS_PER_ROW: usize = 40;
const HALL_ROW_COUNT: usize = 25;
const ARENA_ROW_COUNT: usize = 1_500;
const HALL_COUNT: u64 = 40;
const DECISIONS_PER_HALL: usize = 50;
const HOLD_ID: HoldId = HoldId(Uuid::from_u128(1_000));
const ANN_TICKET: Ticket = Ticket([1; 32]);
const BEN_TICKET: Ticket = Ticket([2; 32]);

fn plan(rows: usize) -> Plan {
    let seat = |row: usize, n: usize| {
        let x = n * 22
            + if n < 10 {
                0
            } else if n < 30 {
                40
            } else {
                80
            };
        json!({"seat_guid": format!("{row}-{n}"), "position": {"x": x, "y": 0}})
    };
    let row = |row: usize| {
        let seats: Vec<_> = (0..SEATS_PER_ROW).map(|n| seat(row, n)).collect();
        json!({"row_number": row.to_string(), "position": {"x": 0, "y": row * 30}, "seats": seats})
    };
    let rows: Vec<_> = (0..rows).map(row).collect();
    serde_json::from_value(json!({"seating": {"name": "Hall", "zones": [{"rows": rows}]}})).unwrap()
}

fn showing_id() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

fn seat_ids(plan: &Plan) -> Vec<SeatId> {
    plan.seating.seats().map(|seat| seat.seat_guid.clone()).collect()
}

/// Builds an opening whose hall has a random half of its seats held.
fn half_full_hall(seed: u64) -> Opening {
    let plan = plan(HALL_ROW_COUNT);
    let mut taken = seat_ids(&plan);
    taken.shuffle(&mut StdRng::seed_from_u64(seed));
    taken.truncate(HALL_ROW_COUNT * SEATS_PER_ROW / 2);
    opening_with_held_seats(plan, taken)
}

/// Builds an opening with 60,000 seats, in which every fifth pair is free.
fn nearly_full_arena() -> Opening {
    let plan = plan(ARENA_ROW_COUNT);
    let taken = seat_ids(&plan).into_iter().enumerate().filter(|(at, _)| at % 10 >= 2).map(|(_, seat)| seat);
    let taken = taken.collect();
    opening_with_held_seats(plan, taken)
}

/// Builds an opening in which Ben holds `seats` and Ann is also inside the seat window.
fn opening_with_held_seats(plan: Plan, seats: Vec<SeatId>) -> Opening {
    let at = Timestamp(1);
    let name = PlanName::new("hall").unwrap();
    let (expires_at, leave_by) = (Timestamp(1_000_000), Timestamp(1_000_000));
    let joined =
        |ticket, number| VisitorJoined { at, ticket, number: Some(number), subject: None, source: None };
    let events: Vec<Event> = vec![
        OpeningScheduled {
            titles: Default::default(),
            at,
            title: "The premiere".to_owned(),
            opens_at: at,
            drains_at: None,
            closes_at: Timestamp(1_000_000),
            policy: Policy { max_seats: 20, ..Policy::default() },
            seed_commitment: Hash::default(),
            draw_key_id: "key".to_owned(),
            beacon: None,
            plans: [(name.clone(), plan)].into(),
            showings: vec![Showing {
                cancelled: false,
                released: Default::default(),
                titles: Default::default(),
                showing: showing_id(),
                title: String::new(),
                starts_at: at,
                time_zone: None,
                plan: name,
                ends_at: None,
                prices: Default::default(),
                region: None,
                external_id: None,
                venue: None,
            }],
            poster: None,
        }
        .into(),
        LobbyClosed { at, cohort_root: merkle_root(&[]), count: 0 }.into(),
        DrawHeld { at, seed: Hash::default(), beacon: None, order_root: merkle_root(&[]) }.into(),
        OpeningOpened { at }.into(),
        joined(ANN_TICKET, 1).into(),
        joined(BEN_TICKET, 2).into(),
        VisitorEntered { at, ticket: ANN_TICKET, leave_by }.into(),
        VisitorEntered { at, ticket: BEN_TICKET, leave_by }.into(),
        SeatsHeld {
            at,
            hold: HoldId(Uuid::nil()),
            ticket: BEN_TICKET,
            showing: showing_id(),
            seats,
            expires_at,
            leave_by,
            fares: Default::default(),
        }
        .into(),
    ];
    let mut opening = Opening::default();
    for (n, event) in (1..).zip(events) {
        let command_id = CommandId(Uuid::from_u128(n));
        opening
            .fold(&EventEnvelope {
                command_id,
                digest: Hash::default(),
                event: event.into(),
                numbering: None,
                by_visitor: false,
            })
            .unwrap();
    }
    opening
}

fn best_seats_request(count: u32, relax: Relaxation) -> Request {
    let best = BestSeatsRequest { count, category: None, relax, wheelchair: false };
    request_by_ann(Command::HoldBest {
        hold: HOLD_ID,
        ticket: ANN_TICKET,
        showing: showing_id(),
        best,
        ticket_types: Default::default(),
    })
}

/// Builds Ann's request to hold the given seats of the arena's middle row.
fn middle_row_request(numbers: Range<usize>) -> Request {
    let seats = numbers.map(|n| SeatId::new(&format!("{}-{n}", ARENA_ROW_COUNT / 2)).unwrap()).collect();
    request_by_ann(Command::Hold {
        hold: HOLD_ID,
        ticket: ANN_TICKET,
        showing: showing_id(),
        seats,
        wheelchair: false,
        ticket_types: Default::default(),
    })
}

fn request_by_ann(command: Command) -> Request {
    let (id, actor) = (CommandId(HOLD_ID.0), Actor::Visitor(ANN_TICKET));
    Request { id, digest: Hash::default(), actor, now: Timestamp(2), command }
}

/// Returns the sorted times to decide `request`, in microseconds, and how many decisions held seats.
fn measure_decisions(halls: &[Opening], request: &Request, random: &mut StdRng) -> (Vec<f64>, usize) {
    let (mut times, mut held) = (Vec::new(), 0);
    for _ in 0..halls.len() * DECISIONS_PER_HALL {
        let opening = &halls[random.random_range(0..halls.len())];
        let started = Instant::now();
        let decided = black_box(opening).decide(black_box(request));
        times.push(started.elapsed().as_secs_f64() * 1e6);
        match decided {
            Ok(Decision::Accepted(_)) => held += 1,
            Err(Refusal::NoSuchChoice { .. } | Refusal::SeatsTaken { .. }) => {}
            other => panic!("{other:?}"),
        }
    }
    times.sort_by(f64::total_cmp);
    (times, held)
}

fn main() {
    let halls: Vec<Opening> = (0..HALL_COUNT).map(half_full_hall).collect();
    let mut random = StdRng::seed_from_u64(7);
    println!("seats  relax      median µs   p99 µs   found");
    for count in [1, 2, 4, 8, 20] {
        for relax in [Relaxation::Nothing, Relaxation::Single, Relaxation::Split] {
            let (times, held) = measure_decisions(&halls, &best_seats_request(count, relax), &mut random);
            let (median, p99) = (times[times.len() / 2], times[times.len() * 99 / 100]);
            let found = held * 100 / times.len();
            println!("{count:5}  {:8}  {median:10.1} {p99:8.1}  {found:5} %", format!("{relax:?}"));
        }
    }
    let arena = [nearly_full_arena()];
    println!("\nin an arena               median µs   p99 µs   found");
    let cases = [
        ("2 taken seats", middle_row_request(12..14)),
        ("8 taken seats", middle_row_request(12..20)),
        ("best 2", best_seats_request(2, Relaxation::Nothing)),
        ("best 4", best_seats_request(4, Relaxation::Nothing)),
        ("best 4, split", best_seats_request(4, Relaxation::Split)),
        ("best 5, split", best_seats_request(5, Relaxation::Split)),
    ];
    for (name, request) in cases {
        let (times, held) = measure_decisions(&arena, &request, &mut random);
        let (median, p99) = (times[times.len() / 2], times[times.len() * 99 / 100]);
        println!("{name:24}  {median:9.1} {p99:8.1}  {:5} %", held * 100 / times.len());
    }
}
