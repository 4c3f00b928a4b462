//! A record that cannot be applied stops its projection until someone acts.

use std::sync::Arc;

use usher_events::event::{HoldReleased, OpeningRescheduled, ReleasedHold, SeatsBlocked, VisitorEntered};
use usher_events::ids::{HoldId, OpeningId, SeatId, ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_log::record::Offset;
use usher_projector::analytics::PostgresAnalytics;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::projection::{inspect, resume, skip};
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Halt, Store, StoreError};
use uuid::Uuid;

use crate::contents::every_event::every_event;
use crate::support::fixtures::opening;
use crate::support::harness::{
    RecordedDeadLetters, TempLog, ThrottledLog, WAIT, start_projections, wait_until_caught_up,
};
use crate::support::history::{LogEntry, PARTITION, batches, records};
use crate::support::queries::{QuerySet, assert_same};
use crate::support::servers::{PostgresDatabase, PostgresFixture, RedisFixture};

/// Where the poison stands among the facts, and so in the log.
const POISON_INDEX: usize = 20;
const POISON_OFFSET: Offset = POISON_INDEX as Offset + 1;

fn with_poison(poison: LogEntry) -> Vec<LogEntry> {
    let (mut facts, _) = every_event();
    facts.insert(POISON_INDEX, poison);
    facts
}

fn history_with_garbage() -> Vec<LogEntry> {
    with_poison(LogEntry::Garbage(opening()))
}

/// Understood, but about a ticket, a hold and a seat that never were.
fn inconsistent_histories() -> [Vec<LogEntry>; 3] {
    let (at, ticket) = (Timestamp(5), Ticket([0xab; 32]));
    let entered = VisitorEntered { at, ticket, leave_by: at };
    let showing = ShowingId::new("evening").unwrap();
    let nowhere = vec![SeatId::new("Z9").unwrap()];
    let blocked = SeatsBlocked {
        at,
        showing: showing.clone(),
        seats: nowhere,
        reason: "camera".to_owned(),
        until: None,
        kept: Vec::new(),
    };
    let released = ReleasedHold { hold: HoldId(Uuid::max()), showing, seats: Vec::new() };
    let released = HoldReleased { at, ticket, released };
    let poison = |event| with_poison(LogEntry::Event(opening(), event));
    [poison(entered.into()), poison(released.into()), poison(blocked.into())]
}

async fn throttled_log(facts: &[LogEntry], records_per_read: usize) -> Arc<dyn Log> {
    let disk = TempLog::new();
    disk.append(&records(facts)).await;
    Arc::new(ThrottledLog { log: Arc::new(disk), records_per_read })
}

async fn wait_for_halt(store: &dyn Store) {
    WAIT.until("the stop", async || store.stopped(PARTITION).await.unwrap().is_some()).await;
}

/// The whole life of a stop, in one store; `again` is the store as another
/// process opens it.
async fn assert_halt_resume_and_skip(
    facts: &[LogEntry],
    records_per_read: usize,
    store: Arc<dyn Store>,
    reopened: Arc<dyn Store>,
) {
    let dead_letters = Arc::new(RecordedDeadLetters::default());
    let log = throttled_log(facts, records_per_read).await;
    let projections = start_projections(&log, vec![Arc::clone(&store)], &dead_letters);
    wait_for_halt(&*store).await;
    let report = projections.stopped().join("; ");
    let expected =
        format!("{} of partition {PARTITION}: stopped at offset {POISON_OFFSET}: ", store.projection());
    assert!(report.starts_with(&expected), "{report}");
    let inspected = inspect(&*reopened, 1).await.unwrap().remove(0);
    assert_eq!(inspected.checkpoint.position, POISON_OFFSET, "it stands exactly before the record");
    assert_eq!(inspected.stop.as_ref().unwrap().offset, POISON_OFFSET);
    projections.stop().await;
    {
        let dead_letters = dead_letters.0.lock().unwrap();
        let [letter] = &dead_letters[..] else { panic!("one dead letter, not {}", dead_letters.len()) };
        assert_eq!((letter.projection, letter.record.offset), (store.projection(), POISON_OFFSET));
        assert_eq!(letter.reason, inspected.stop.unwrap().reason);
    }

    // Stays stopped over a restart; resuming only tries the record again.
    let projections = start_projections(&log, vec![Arc::clone(&reopened)], &dead_letters);
    let resumed = resume(&*reopened, PARTITION, "ann").await.unwrap().unwrap();
    assert_eq!(resumed.offset, POISON_OFFSET);
    wait_for_halt(&*reopened).await;
    assert_eq!(reopened.position(PARTITION).await.unwrap(), POISON_OFFSET);

    // A skip names its record.
    let wrong = skip(&*log, &*reopened, PARTITION, POISON_OFFSET + 1, "ann", "why").await;
    assert_eq!(wrong, Err(StoreError::Refused));
    skip(&*log, &*reopened, PARTITION, POISON_OFFSET, "ann", "ticket 17").await.unwrap();
    wait_until_caught_up(&log, &[Arc::clone(&reopened)]).await;
    WAIT.until("resumed", async || projections.stopped().is_empty()).await;
    projections.stop().await;
    let actions: Vec<_> =
        reopened.acts(PARTITION).await.unwrap().into_iter().map(|action| (action.what, action.by)).collect();
    let ann = || "ann".to_owned();
    assert_eq!(actions, [("skip".to_owned(), ann()), ("resume".to_owned(), ann())]);
    assert_eq!(resume(&*reopened, PARTITION, "ann").await, Ok(None), "nothing is stopped any more");
}

/// The answers of views that never met the poison. Offsets move by one.
async fn results_without_poison(facts: &[LogEntry]) -> (QuerySet, Vec<String>, Vec<String>) {
    let mut records = records(facts);
    // What does not count takes the poison's place, so that all others keep theirs.
    let void = &mut records[POISON_INDEX + 1].record;
    void.value = bytes::Bytes::from_static(b"{}").into();
    let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
    let before = batches(&records[..=POISON_INDEX], &[100]).remove(0);
    let mut skipped = before.to;
    skipped.cursor.n += 1;
    skipped.position += 1;
    let after =
        usher_projector::validation::validate_records(PARTITION, skipped, &records[POISON_INDEX + 2..]).batch;
    for store in [&queues as &dyn Store, &bookings] {
        store.apply(&before).await.unwrap();
        let step = usher_projector::store::Batch {
            partition: PARTITION,
            follows: before.to,
            to: skipped,
            events: Vec::new(),
        };
        store.apply(&step).await.unwrap();
        store.apply(&after).await.unwrap();
    }
    let questions = QuerySet::for_history(facts);
    let (queue, booking) =
        (questions.query_queue_view(&queues).await, questions.query_booking_view(&bookings).await);
    (questions, queue, booking)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_record_that_nobody_understands_stops_every_projection_until_it_is_skipped() {
    let facts = history_with_garbage();
    for records_per_read in [1, 7, 100] {
        let (redis, postgres) = (RedisFixture::new(), PostgresFixture::new().await);
        let bookings = || Arc::new(PostgresBookings::new(postgres.pool.clone()));
        let history = || Arc::new(PostgresHistory::new(postgres.pool.clone()));
        let memory = Arc::new(MemoryQueues::new(1));
        let queues = || Arc::new(redis.queues());
        assert_halt_resume_and_skip(&facts, records_per_read, memory.clone(), memory).await;
        assert_halt_resume_and_skip(&facts, records_per_read, queues(), queues()).await;
        assert_halt_resume_and_skip(&facts, records_per_read, bookings(), bookings()).await;
        assert_halt_resume_and_skip(&facts, records_per_read, history(), history()).await;
        let (questions, queue, booking) = results_without_poison(&facts).await;
        assert_same("Redis", &questions.query_queue_view(&redis.queues()).await, &queue);
        assert_same("Postgres", &questions.query_booking_view(&*bookings()).await, &booking);
        postgres.remove().await;
        let database = PostgresDatabase::new().await;
        let analytics = || Arc::new(PostgresAnalytics::new(database.pool.clone()));
        assert_halt_resume_and_skip(&facts, records_per_read, analytics(), analytics()).await;
        database.remove().await;
    }
}

/// Older logs have such ones.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_text_with_a_nul_stops_no_view_and_all_show_the_same_in_its_place() {
    let renamed = OpeningRescheduled {
        titles: Default::default(),
        at: Timestamp(5),
        title: "Premi\0re".to_owned(),
        opens_at: Timestamp(6),
        drains_at: None,
        closes_at: Timestamp(7),
        poster: None,
    };
    let (mut facts, _) = every_event();
    facts.push(LogEntry::Event(opening(), renamed.into()));
    let (log, database, redis) =
        (throttled_log(&facts, 100).await, PostgresDatabase::new().await, RedisFixture::new());
    let (queues, memory) = (Arc::new(redis.queues()), Arc::new(MemoryQueues::new(1)));
    let stores: Vec<Arc<dyn Store>> = vec![
        queues.clone(),
        memory.clone(),
        Arc::new(PostgresBookings::new(database.pool.clone())),
        Arc::new(PostgresHistory::new(database.pool.clone())),
        Arc::new(PostgresAnalytics::new(database.pool.clone())),
    ];
    let projections = start_projections(&log, stores.clone(), &Arc::default());
    wait_until_caught_up(&log, &stores).await;
    assert_eq!(projections.stopped(), Vec::<String>::new());
    projections.stop().await;
    let report = QuerySet::for_history(&facts).query_queue_view(&*memory).await;
    assert!(report.iter().any(|answer| answer.contains("Premi\u{fffd}re")), "{report:?}");
    assert_same("Redis", &QuerySet::for_history(&facts).query_queue_view(&*queues).await, &report);
    database.remove().await;
}

/// Projectors of two builds run beside each other while one replaces the other.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_event_of_a_newer_build_stops_this_process_and_no_newer_one_beside_it() {
    let facts = with_poison(LogEntry::UnknownEvent(opening()));
    let (log, dead_letters) = (throttled_log(&facts, 7).await, Arc::new(RecordedDeadLetters::default()));
    let database = PostgresDatabase::new().await;
    let store: Arc<dyn Store> = Arc::new(PostgresBookings::new(database.pool.clone()));
    let projections = start_projections(&log, vec![Arc::clone(&store)], &dead_letters);
    WAIT.until("the stop", async || !projections.stopped().is_empty()).await;
    let report = projections.stopped().join("; ");
    assert!(report.contains("SeatsPainted of version 9: upgrade this instance"), "{report}");
    assert_eq!(
        store.position(PARTITION).await.unwrap(),
        POISON_OFFSET,
        "it stands exactly before the record"
    );
    assert_eq!(store.stopped(PARTITION).await.unwrap(), None, "a newer one would heed that");
    assert!(dead_letters.0.lock().unwrap().is_empty());
    let refused = skip(&*log, &*store, PARTITION, POISON_OFFSET, "ann", "why").await;
    assert_eq!(refused, Err(StoreError::Refused), "it counts");
    projections.stop().await;
    database.remove().await;
}

/// a9d1706 notes in the store that it does not know an event.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stop_of_a_build_that_was_too_old_is_over_with_the_first_that_is_not() {
    let (facts, _) = every_event();
    let (log, database) = (throttled_log(&facts, 100).await, PostgresDatabase::new().await);
    let store: Arc<dyn Store> = Arc::new(PostgresBookings::new(database.pool.clone()));
    let reason = "the value is no known event: unknown event PaymentStarted of version 1 at line 1 column 30";
    let stop = Halt { offset: 0, reason: reason.to_owned(), at: Timestamp(5) };
    store.stop(PARTITION, &stop).await.unwrap();
    let projections = start_projections(&log, vec![Arc::clone(&store)], &Arc::default());
    wait_until_caught_up(&log, &[Arc::clone(&store)]).await;
    projections.stop().await;
    let actions = store.acts(PARTITION).await.unwrap();
    assert_eq!((&*actions[0].what, &*actions[0].by), ("resume", "usher"));
    database.remove().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_event_that_cannot_have_happened_stops_the_projection_that_it_concerns() {
    let [unknown_ticket, unknown_hold, unknown_seat] = inconsistent_histories();
    for records_per_read in [1, 7, 100] {
        let redis = RedisFixture::new();
        let memory = Arc::new(MemoryQueues::new(1));
        assert_halt_resume_and_skip(&unknown_ticket, records_per_read, memory.clone(), memory.clone()).await;
        let queues = || Arc::new(redis.queues());
        assert_halt_resume_and_skip(&unknown_ticket, records_per_read, queues(), queues()).await;
        let questions = QuerySet::for_history(&unknown_ticket);
        let expected = questions.query_queue_view(&*memory).await;
        assert_same("Redis", &questions.query_queue_view(&redis.queues()).await, &expected);

        for facts in [&unknown_hold, &unknown_seat] {
            let postgres = PostgresFixture::new().await;
            let memory = Arc::new(MemoryBookings::new(1));
            assert_halt_resume_and_skip(facts, records_per_read, memory.clone(), memory.clone()).await;
            let bookings = || Arc::new(PostgresBookings::new(postgres.pool.clone()));
            assert_halt_resume_and_skip(facts, records_per_read, bookings(), bookings()).await;
            let questions = QuerySet::for_history(facts);
            let expected = questions.query_booking_view(&*memory).await;
            assert_same("Postgres", &questions.query_booking_view(&*bookings()).await, &expected);
            postgres.remove().await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_stopped_projection_does_not_stop_the_others() {
    let [unknown_ticket, ..] = inconsistent_histories();
    let log = throttled_log(&unknown_ticket, 100).await;
    let (queues, bookings) = (Arc::new(MemoryQueues::new(1)), Arc::new(MemoryBookings::new(1)));
    let stores: Vec<Arc<dyn Store>> = vec![queues.clone(), bookings.clone()];
    let projections = start_projections(&log, stores, &Arc::default());
    wait_for_halt(&*queues).await;
    wait_until_caught_up(&log, &[bookings]).await;
    projections.stop().await;
}

#[tokio::test]
async fn nothing_is_skipped_that_has_not_stopped() {
    let (facts, _) = every_event();
    let log = throttled_log(&facts, 100).await;
    let store = MemoryQueues::new(1);
    let skipped = skip(&*log, &store, PARTITION, 0, "ann", "why").await;
    assert_eq!(skipped, Err(StoreError::Refused));
    assert_eq!(OpeningId::new("premiere").unwrap(), opening());
}
