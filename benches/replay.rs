//! Replaying a log into the aggregate: reading, judging, decoding, folding.
//!
//! `benches/run replay`. The log is an embedded one on disk, and is
//! read as a follower reads it. How many visitors: `USHER_BENCH_VISITORS`.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use crate::shared::driver::Driver;
use crate::shared::stage::{join, request, schedule, ticket};
use crate::shared::{Limit, ROUNDS, from_environment, median, tell};
use usher_command::writer::{Decoded, PartitionState};
use usher_events::event::TicketState;
use usher_events::ids::{Actor, BookingId, HoldId, PaymentReference, PlanName, SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_log::Log;
use usher_log::embedded::EmbeddedLog;
use usher_opening::{Command, Schedule};
use uuid::Uuid;

/// Seats of one showing.
const SEATS: u64 = 500;
/// Seats of an opening as this is made for: many people, few seats.
const FEW: u64 = 5_000;
const AT_ONCE: u64 = 1_000;

/// Only joins.
fn joins(driver: &mut Driver, visitors: u64) {
    let (opening, now) = (driver.opening.clone(), driver.now);
    driver.submit(schedule(&opening, now, Duration::from_secs(1_000), Policy::default()));
    for i in 0..visitors {
        driver.submit(join(&opening, i));
        if i % AT_ONCE == 0 {
            driver.settle();
        }
    }
    driver.settle();
}

/// A hall for each of the showings that so many seats need.
fn with_seats(schedule: &mut Schedule, seats: u64) {
    let row: Vec<_> = (0..SEATS).map(|i| serde_json::json!({"seat_guid": format!("row-a-{i}")})).collect();
    let seating = serde_json::json!({"seating": {"name": "Hall", "zones": [{"rows": [{"seats": row}]}]}});
    let (hall, plan): (_, Plan) = (PlanName::new("hall").unwrap(), serde_json::from_value(seating).unwrap());
    let showing = |i| Showing {
        cancelled: false,
        released: Default::default(),
        titles: Default::default(),
        showing: ShowingId::new(&format!("evening-{i}")).unwrap(),
        title: "Evening".to_owned(),
        starts_at: schedule.closes_at,
        time_zone: None,
        plan: hall.clone(),
        ends_at: None,
        prices: Default::default(),
        region: None,
        external_id: None,
        venue: None,
    };
    schedule.showings = (0..seats.div_ceil(SEATS)).map(showing).collect();
    schedule.plans = [(hall, plan)].into();
}

/// All join the lobby and are drawn; then they enter, hold a seat each and book
/// it, until none is left.
fn whole(driver: &mut Driver, visitors: u64, seats: u64) {
    let (opening, now) = (driver.opening.clone(), driver.now);
    let policy = Policy { capacity: 4_000, ..Policy::default() };
    let mut scheduling = schedule(&opening, now, Duration::from_secs(1_000), policy);
    if let Command::Schedule(schedule) = &mut scheduling.command {
        with_seats(schedule, seats);
    }
    driver.submit(scheduling);
    for i in 0..visitors {
        driver.submit(join(&opening, i));
        if i % AT_ONCE == 0 {
            driver.settle();
        }
    }
    driver.settle();
    driver.wait_ms(1_000_000);
    let mut inside: Vec<u64> = Vec::new();
    let mut left: Vec<u64> = (0..visitors).collect();
    let mut sold = 0;
    while sold < seats {
        driver.wait_ms(100);
        let queue = driver.state().openings[&opening].opening.queue();
        left.retain(|i| {
            let admitted = matches!(queue.ticket(&ticket(*i)), Some((TicketState::Admitted, _)));
            if admitted {
                inside.push(*i);
            }
            !admitted
        });
        inside.truncate((seats - sold) as usize);
        for some in inside.chunks(AT_ONCE as usize / 3) {
            for i in some {
                visit(driver, *i, sold);
                sold += 1;
            }
            driver.settle();
        }
        inside.clear();
    }
    assert_eq!(driver.refused, 0);
}

fn visit(driver: &mut Driver, i: u64, seat: u64) {
    let (opening, ticket) = (driver.opening.clone(), ticket(i));
    let hold = HoldId(Uuid::from_u128(u128::from(i) * 2 + 1));
    let commands = [
        Command::Enter { ticket },
        Command::Hold {
            hold,
            ticket,
            showing: ShowingId::new(&format!("evening-{}", seat / SEATS)).unwrap(),
            wheelchair: false,
            seats: vec![SeatId::new(&format!("row-a-{}", seat % SEATS)).unwrap()],
            ticket_types: Default::default(),
        },
        Command::Confirm {
            booking: BookingId(Uuid::from_u128(u128::from(i) * 2 + 2)),
            hold,
            payment_reference: PaymentReference::new(&format!("payment-{i}")).unwrap(),
            seats: None,
            paid: Default::default(),
        },
    ];
    for command in commands {
        let actor = match command {
            Command::Confirm { .. } => Actor::Merchant("till".into()),
            _ => Actor::Visitor(ticket),
        };
        driver.submit(request(&opening, actor, command));
    }
}

/// Writes a history to a file; how many records that makes.
fn write(file: &Path, play: impl FnOnce(&mut Driver)) -> u64 {
    let log: Arc<dyn Log> = Arc::new(EmbeddedLog::open(file, 1).unwrap());
    let mut driver = Driver::new(Some(log));
    play(&mut driver);
    driver.state().position
}

/// Replays a file into the aggregate, as at a start: one thread reads and
/// decodes, another one folds. Events per second.
fn replay(file: &Path, end: u64) -> f64 {
    let log = EmbeddedLog::open(file, 1).unwrap();
    let begun = Instant::now();
    let mut state = PartitionState::default();
    let (sender, batches) = std::sync::mpsc::sync_channel::<Vec<Decoded>>(4);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
            let mut reader = log.read(0, 0);
            let mut read = 0;
            while read < end {
                let batch = runtime.block_on(reader.next()).unwrap();
                read += batch.len() as u64;
                sender.send(batch.into_iter().map(Decoded::from).collect()).unwrap();
            }
            drop(sender);
        });
        for batch in batches {
            for record in batch {
                state.fold(record).unwrap();
            }
        }
    });
    let took = begun.elapsed();
    assert_eq!(state.voids, 0);
    end as f64 / took.as_secs_f64()
}

pub(crate) fn run() {
    let visitors = from_environment("USHER_BENCH_VISITORS", 250_000);
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let file = |name| directory.path().join(name);
    let (of_joins, of_few, of_all) = (file("joins.usher"), file("few.usher"), file("all.usher"));
    let few = |driver: &mut Driver| whole(driver, visitors * 4, FEW.min(visitors));
    let logs = [
        ("Replay of joins", write(&of_joins, |driver| joins(driver, visitors * 4)), of_joins),
        ("Replay of an opening with few seats", write(&of_few, few), of_few),
        ("Replay where everybody books", write(&of_all, |driver| whole(driver, visitors, visitors)), of_all),
    ];
    let mut rates = [const { Vec::new() }; 3];
    for _ in 0..ROUNDS {
        for ((what, events, file), rates) in logs.iter().zip(&mut rates) {
            let rate = replay(file, *events);
            println!("  {what}: {events} events, {rate:.0} per second");
            rates.push(rate);
        }
    }
    for ((what, ..), rates) in logs.iter().zip(rates) {
        tell(what, median(rates), "events/s", Limit::AtLeast(1e6));
    }
}
