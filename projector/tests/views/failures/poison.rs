//! A record that cannot be applied halts its projection until an operator intervenes.

use std::sync::Arc;

use futures::future::join_all;
use usher_events::event::{
    HoldReleased, OpeningRescheduled, ReleasedHold, SeatsBlocked, ShowingAdded, VisitorEntered,
};
use usher_events::ids::{HoldId, OpeningId, SeatId, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_projector::analytics::PostgresAnalytics;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::projection::{inspect, resume, skip};
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::{Halt, Store, StoreError};
use usher_projector::validation::validate_records;
use uuid::Uuid;

use super::crashes::throttled_log;
use crate::contents::every_event::every_event;
use crate::support::fixtures::{apply_remaining, opening};
use crate::support::harness::{RecordedDeadLetters, WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::showing;
use crate::support::servers::{PostgresDatabase, RedisFixture};

/// The index in the history at which the poison record (one that cannot be applied) is inserted.
const POISON_INDEX: usize = 20;
const POISON_OFFSET: Offset = POISON_INDEX as Offset + 1;

fn history_with_poison_record(poison: LogEntry) -> Vec<LogEntry> {
    let (mut facts, _) = every_event();
    facts.insert(POISON_INDEX, poison);
    facts
}

fn history_with_garbage() -> Vec<LogEntry> {
    history_with_poison_record(LogEntry::Garbage(opening()))
}

/// Histories with a decodable event about a ticket, a hold or a seat that does not exist.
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
    let poison = |event| history_with_poison_record(LogEntry::Event(opening(), event));
    [poison(entered.into()), poison(released.into()), poison(blocked.into())]
}

async fn wait_for_halt(store: &dyn Store) {
    WAIT.until("the projection to halt", async || store.stopped(PARTITION).await.unwrap().is_some()).await;
}

/// Checks halting, resuming and skipping in one store. `reopened` is the same store as another process would
/// open it.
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
    assert_eq!(inspected.checkpoint.position, POISON_OFFSET, "the view must halt at the poison record");
    assert_eq!(inspected.stop.as_ref().unwrap().offset, POISON_OFFSET);
    projections.stop().await;
    {
        let dead_letters = dead_letters.0.lock().unwrap();
        let [letter] = &dead_letters[..] else {
            panic!("expected one dead letter, got {}", dead_letters.len())
        };
        assert_eq!((letter.projection, letter.record.offset), (store.projection(), POISON_OFFSET));
        assert_eq!(letter.reason, inspected.stop.unwrap().reason);
    }

    // The halt survives a restart, and resuming only retries the record.
    let projections = start_projections(&log, vec![Arc::clone(&reopened)], &dead_letters);
    let resumed = resume(&*reopened, PARTITION, "ann").await.unwrap().unwrap();
    assert_eq!(resumed.offset, POISON_OFFSET);
    wait_for_halt(&*reopened).await;
    assert_eq!(reopened.position(PARTITION).await.unwrap(), POISON_OFFSET);

    // A skip must name the offset of the failed record.
    let wrong = skip(&*log, &*reopened, PARTITION, POISON_OFFSET + 1, "ann", "why").await;
    assert_eq!(wrong, Err(StoreError::Refused));
    skip(&*log, &*reopened, PARTITION, POISON_OFFSET, "ann", "ticket 17").await.unwrap();
    wait_until_caught_up(&log, &[Arc::clone(&reopened)]).await;
    WAIT.until("the projection to resume", async || projections.stopped().is_empty()).await;
    projections.stop().await;
    let actions: Vec<_> =
        reopened.acts(PARTITION).await.unwrap().into_iter().map(|action| (action.what, action.by)).collect();
    let ann = || "ann".to_owned();
    assert_eq!(actions, [("skip".to_owned(), ann()), ("resume".to_owned(), ann())]);
    assert_eq!(resume(&*reopened, PARTITION, "ann").await, Ok(None), "a second resume must find no halt");
}

/// Returns the query results of in-memory views that skip the poison record.
async fn results_without_poison(facts: &[LogEntry]) -> (QuerySet, Vec<String>, Vec<String>) {
    let mut records = records(facts);
    // A placeholder replaces the poison record, so that all other records keep their offsets.
    let void = &mut records[POISON_INDEX + 1].record;
    void.value = bytes::Bytes::from_static(b"{}").into();
    let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
    let before = split_into_batches(&records[..=POISON_INDEX], &[100]).remove(0);
    let mut skipped = before.to;
    skipped.cursor.n += 1;
    skipped.position += 1;
    let after = validate_records(PARTITION, skipped, &records[POISON_INDEX + 2..]).batch;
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
async fn undecodable_record_halts_every_projection_until_it_is_skipped() {
    let facts = &history_with_garbage();
    let check = |records_per_read| async move {
        let (redis, postgres) = (RedisFixture::new(), PostgresDatabase::new().await);
        let bookings = || Arc::new(PostgresBookings::new(postgres.pool.clone()));
        let history = || Arc::new(PostgresHistory::new(postgres.pool.clone()));
        let memory = Arc::new(MemoryQueues::new(1));
        let queues = || Arc::new(redis.queues());
        assert_halt_resume_and_skip(facts, records_per_read, memory.clone(), memory).await;
        assert_halt_resume_and_skip(facts, records_per_read, queues(), queues()).await;
        assert_halt_resume_and_skip(facts, records_per_read, bookings(), bookings()).await;
        assert_halt_resume_and_skip(facts, records_per_read, history(), history()).await;
        let (questions, queue, booking) = results_without_poison(facts).await;
        assert_same_results("Redis", &questions.query_queue_view(&redis.queues()).await, &queue);
        assert_same_results("Postgres", &questions.query_booking_view(&*bookings()).await, &booking);
        postgres.remove().await;
        let database = PostgresDatabase::new().await;
        let analytics = || Arc::new(PostgresAnalytics::new(database.pool.clone()));
        assert_halt_resume_and_skip(facts, records_per_read, analytics(), analytics()).await;
        database.remove().await;
    };
    join_all([1, 7, 100].map(check)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_value_that_exceeds_a_limit_of_postgres_halts_the_projection_and_can_be_skipped() {
    let title = String::from_iter((0..200).map(|_| Uuid::new_v4().to_string()));
    let added = ShowingAdded { at: Timestamp(5), showing: Showing { title, ..showing("long", "annex") } };
    let facts = history_with_poison_record(LogEntry::Event(opening(), added.into()));
    let database = PostgresDatabase::new().await;
    sqlx::query("CREATE INDEX ON directory_showings (title)").execute(&database.pool).await.unwrap();

    let directory = || Arc::new(PostgresDirectory::new(database.pool.clone()));
    assert_halt_resume_and_skip(&facts, 100, directory(), directory()).await;
    database.remove().await;
}

#[tokio::test]
async fn a_missing_table_is_no_reason_to_halt_because_a_migration_cures_it() {
    let database = PostgresDatabase::new().await;
    sqlx::query("DROP TABLE directory_facts").execute(&database.pool).await.unwrap();

    let batch = split_into_batches(&records(&every_event().0), &[100]).remove(0);
    let applied = PostgresDirectory::new(database.pool.clone()).apply(&batch).await;

    assert!(matches!(applied, Err(StoreError::Unavailable(_))), "{applied:?}");
    database.remove().await;
}

#[tokio::test]
async fn a_redis_script_that_fails_on_a_stored_value_is_no_outage() {
    let (facts, _) = every_event();
    let redis = RedisFixture::new();
    let mut connection = redis.client().get_connection().unwrap();
    apply_remaining(&redis.queues(), &facts[..POISON_INDEX]).await;
    let keys = redis.keys(&mut connection);
    let tickets = keys.iter().find(|key| key.ends_with(b"tickets")).unwrap();
    redis::cmd("SET").arg(tickets).arg("no hash").exec(&mut connection).unwrap();

    let checkpoint = redis.queues().checkpoint(PARTITION).await.unwrap();
    let applied =
        redis.queues().apply(&validate_records(PARTITION, checkpoint, &records(&facts)).batch).await;

    assert!(
        matches!(&applied, Err(StoreError::Poison { reason, .. }) if reason.contains("WRONGTYPE")),
        "{applied:?}"
    );
}

/// Older logs can contain NUL characters.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nul_in_a_title_halts_no_view_and_becomes_the_replacement_character() {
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
    assert_same_results("Redis", &QuerySet::for_history(&facts).query_queue_view(&*queues).await, &report);
    database.remove().await;
}

/// During a rolling upgrade, projectors of two builds share the store.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unknown_event_halts_only_this_process_and_stores_no_halt() {
    let facts = history_with_poison_record(LogEntry::UnknownEvent(opening()));
    let (log, dead_letters) = (throttled_log(&facts, 7).await, Arc::new(RecordedDeadLetters::default()));
    let database = PostgresDatabase::new().await;
    let store: Arc<dyn Store> = Arc::new(PostgresBookings::new(database.pool.clone()));
    let projections = start_projections(&log, vec![Arc::clone(&store)], &dead_letters);
    WAIT.until("the projection to halt", async || !projections.stopped().is_empty()).await;
    let report = projections.stopped().join("; ");
    assert!(report.contains("SeatsPainted of version 9: upgrade this instance"), "{report}");
    assert_eq!(
        store.position(PARTITION).await.unwrap(),
        POISON_OFFSET,
        "the view must halt at the unknown event"
    );
    assert_eq!(
        store.stopped(PARTITION).await.unwrap(),
        None,
        "a stored halt would also stop newer projectors"
    );
    assert!(dead_letters.0.lock().unwrap().is_empty());
    let refused = skip(&*log, &*store, PARTITION, POISON_OFFSET, "ann", "why").await;
    assert_eq!(
        refused,
        Err(StoreError::Refused),
        "skipping a valid event of a newer release must be refused"
    );
    projections.stop().await;
    database.remove().await;
}

/// Older builds, such as commit a9d1706, persist a halt when they read an unknown event.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn projection_halted_on_unknown_event_resumes_after_upgrade() {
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
async fn inconsistent_event_halts_the_affected_projection() {
    let [unknown_ticket, unknown_hold, unknown_seat] = &inconsistent_histories();
    let check = |records_per_read| async move {
        let redis = RedisFixture::new();
        let memory = Arc::new(MemoryQueues::new(1));
        assert_halt_resume_and_skip(unknown_ticket, records_per_read, memory.clone(), memory.clone()).await;
        let queues = || Arc::new(redis.queues());
        assert_halt_resume_and_skip(unknown_ticket, records_per_read, queues(), queues()).await;
        let questions = QuerySet::for_history(unknown_ticket);
        let expected = questions.query_queue_view(&*memory).await;
        assert_same_results("Redis", &questions.query_queue_view(&redis.queues()).await, &expected);

        for facts in [unknown_hold, unknown_seat] {
            let postgres = PostgresDatabase::new().await;
            let memory = Arc::new(MemoryBookings::new(1));
            assert_halt_resume_and_skip(facts, records_per_read, memory.clone(), memory.clone()).await;
            let bookings = || Arc::new(PostgresBookings::new(postgres.pool.clone()));
            assert_halt_resume_and_skip(facts, records_per_read, bookings(), bookings()).await;
            let questions = QuerySet::for_history(facts);
            let expected = questions.query_booking_view(&*memory).await;
            assert_same_results("Postgres", &questions.query_booking_view(&*bookings()).await, &expected);
            postgres.remove().await;
        }
    };
    join_all([1, 7, 100].map(check)).await;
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
async fn skip_is_refused_unless_the_projection_has_halted() {
    let (facts, _) = every_event();
    let log = throttled_log(&facts, 100).await;
    let store = MemoryQueues::new(1);
    let skipped = skip(&*log, &store, PARTITION, 0, "ann", "why").await;
    assert_eq!(skipped, Err(StoreError::Refused));
    assert_eq!(OpeningId::new("premiere").unwrap(), opening());
}
