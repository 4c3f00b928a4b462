//! Measures the startup time of the in-memory views, with and without snapshots.
//!
//! Run `cargo bench -p usher-projector --bench start`. It uses an embedded log on disk with
//! `USHER_BENCH_EVENTS` events, and one with a tenth of that. Each has openings with many visitors, all
//! closed except the last.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use sha2::{Digest, Sha256};
use usher_events::event::{Event, OpeningClosed, OpeningScheduled, VisitorJoined, WriterClaimed};
use usher_events::ids::{CommandId, Hash, OpeningId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_log::embedded::EmbeddedLog;
use usher_log::record::{Headers, Record, encode};
use usher_log::{Log, ReportSink};
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::dead_letter::{DeadLetters, LoggingDeadLetters};
use usher_projector::projection::{Announcer, Projections};
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use uuid::Uuid;

const MEASUREMENT_ROUNDS: usize = 3;
const VISITORS_PER_OPENING: u64 = 100_000;
/// Number of visitors in the single large opening, which is still open.
const LARGE_OPENING_VISITORS: u64 = 1_400_000;
const RECORDS_PER_APPEND: usize = 8_192;

fn log_record(n: u64, key: Option<OpeningId>, event: &Event) -> Record {
    let headers = Headers {
        // The tenure that the takeover record at offset 0 starts.
        tenure: 1,
        n,
        seq: n,
        command_id: CommandId(Uuid::nil()),
        digest: Hash::default(),
        actor: "timer:bench".into(),
        chain: Hash::default(),
    };
    Record { key, value: encode(event).unwrap().into(), headers }
}

fn scheduled_event() -> Event {
    OpeningScheduled {
        titles: Default::default(),
        at: Timestamp(0),
        title: "The premiere".to_owned(),
        opens_at: Timestamp(1),
        drains_at: None,
        closes_at: Timestamp(2),
        policy: Policy::default(),
        seed_commitment: Hash::default(),
        draw_key_id: "key".to_owned(),
        beacon: None,
        plans: [].into(),
        showings: Vec::new(),
        poster: None,
        halls: Default::default(),
        rehearsal: None,
    }
    .into()
}

/// Generates `events` events, in openings with `visitors` visitors each.
fn generate_records(events: u64, visitors: u64) -> impl Iterator<Item = Record> {
    let takeover = WriterClaimed {
        at: Timestamp(0),
        address: String::new(),
        version: String::new(),
        partitions: 1,
        sales_paused: false,
    };
    let events_per_opening = visitors + 2;
    (0..=events).map(move |n| {
        let Some(at) = n.checked_sub(1) else { return log_record(0, None, &takeover.clone().into()) };
        let event = match at % events_per_opening {
            0 => scheduled_event(),
            last if last == events_per_opening - 1 => OpeningClosed { at: Timestamp(2) }.into(),
            visitor => {
                let ticket = Ticket(Sha256::digest(n.to_be_bytes()).into());
                let number = Some(u32::try_from(visitor).unwrap());
                VisitorJoined { at: Timestamp(1), ticket, number, subject: None, source: None }.into()
            }
        };
        let opening = OpeningId::new(&format!("premiere-{}", at / events_per_opening)).unwrap();
        log_record(n, Some(opening), &event)
    })
}

fn write_log(file: &Path, mut records: impl Iterator<Item = Record>) {
    let log = EmbeddedLog::open(file, 1).unwrap();
    let appended = Arc::new(AtomicU64::new(0));
    let counter = Arc::clone(&appended);
    let sink: ReportSink = Arc::new(move |reports| {
        counter.fetch_add(reports.len() as u64, Ordering::Relaxed);
    });
    let mut written = 0;
    loop {
        let chunk: Vec<Record> = records.by_ref().take(RECORDS_PER_APPEND).collect();
        if chunk.is_empty() {
            return;
        }
        written += chunk.len() as u64;
        log.append(0, chunk, &sink);
        while appended.load(Ordering::Relaxed) < written {
            std::thread::sleep(Duration::from_micros(100));
        }
    }
}

/// Starts the views as `usher serve` does, then stops them cleanly. Returns the seconds until they were ready
/// and the seconds taken to stop.
async fn time_start_and_stop(file: &Path, snapshots: &Path) -> (f64, f64) {
    let started = Instant::now();
    let log: Arc<dyn Log> = Arc::new(EmbeddedLog::open(file, 1).unwrap());
    let queues = MemoryQueues::in_directory(1, snapshots.to_owned(), Arc::clone(&log));
    let bookings = MemoryBookings::in_directory(1, snapshots.to_owned(), Arc::clone(&log));
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
    let dead_letters: Arc<dyn DeadLetters> = Arc::new(LoggingDeadLetters);
    let projections = Projections::start(&log, 1, stores, &dead_letters, &Announcer::default());
    while !projections.caught_up() {
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    let ready = started.elapsed();
    projections.stop().await;
    let stopping = Instant::now();
    usher_projector::memory_store::take_final_snapshots(&queues, &bookings).await;
    (ready.as_secs_f64(), stopping.elapsed().as_secs_f64())
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

#[tokio::main(worker_threads = 2)]
async fn main() {
    let events = std::env::var("USHER_BENCH_EVENTS").map_or(10_000_000, |events| events.parse().unwrap());
    for (what, events, visitors) in [
        ("openings that are over", events / 10, VISITORS_PER_OPENING),
        ("openings that are over", events, VISITORS_PER_OPENING),
        ("one opening that is on", LARGE_OPENING_VISITORS, LARGE_OPENING_VISITORS),
    ] {
        let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let log = directory.path().join("log.usher");
        let snapshots = directory.path().join("snapshots");
        write_log(&log, generate_records(events, visitors));
        let [mut without, mut stops, mut with] = [const { Vec::new() }; 3];
        for _ in 0..MEASUREMENT_ROUNDS {
            drop(std::fs::remove_dir_all(&snapshots));
            let (ready, stop) = time_start_and_stop(&log, &snapshots).await;
            without.push(ready);
            stops.push(stop);
            with.push(time_start_and_stop(&log, &snapshots).await.0);
        }
        let [without, stop, with] = [without, stops, with].map(median);
        println!(
            "{events} events, {what}: ready in {with:.2} s with snapshots, {without:.2} s without: {:.0} times \
             as fast; they take {stop:.2} s at the stop before",
            without / with
        );
    }
}
