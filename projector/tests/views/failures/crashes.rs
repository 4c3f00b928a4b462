//! Projectors that are killed, duplicated or disconnected still produce the same views.

use std::sync::Arc;

use proptest::prelude::*;
use usher_log::Log;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::queue::memory::MemoryQueues;
use usher_projector::store::Store;
use usher_testing::seed_count;

use crate::contents::store_equivalence::{runtime, test_runner};
use crate::support::harness::{
    CallOutcome, FaultyStore, RecordedDeadLetters, TempLog, ThrottledLog, WAIT, start_projections,
    wait_until_caught_up,
};
use crate::support::history::{LogEntry, PARTITION, records, split_into_batches};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::random_history::{Choice, generate_history};
use crate::support::servers::{PostgresDatabase, RedisFixture};

/// The query results of in-memory views built without any faults.
struct ExpectedResults {
    queries: QuerySet,
    queue_results: Vec<String>,
    booking_results: Vec<String>,
}

impl ExpectedResults {
    async fn from_history(facts: &[LogEntry]) -> Self {
        let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
        for batch in split_into_batches(&records(facts), &[1_000]) {
            queues.apply(&batch).await.unwrap();
            bookings.apply(&batch).await.unwrap();
        }
        let queries = QuerySet::for_history(facts);
        let queue_results = queries.query_queue_view(&queues).await;
        let booking_results = queries.query_booking_view(&bookings).await;
        Self { queries, queue_results, booking_results }
    }

    async fn assert_matches(&self, redis: &RedisFixture, postgres: &PostgresDatabase) {
        assert_same_results(
            "Redis",
            &self.queries.query_queue_view(&redis.queues()).await,
            &self.queue_results,
        );
        let bookings = PostgresBookings::new(postgres.pool.clone());
        assert_same_results(
            "Postgres",
            &self.queries.query_booking_view(&bookings).await,
            &self.booking_results,
        );
    }
}

pub(super) async fn throttled_log(facts: &[LogEntry], records_per_read: usize) -> Arc<dyn Log> {
    let disk = TempLog::new();
    disk.append(&records(facts)).await;
    Arc::new(ThrottledLog { log: Arc::new(disk), records_per_read })
}

fn faulty_stores(
    redis: &RedisFixture,
    postgres: &PostgresDatabase,
    fates: &[CallOutcome],
) -> Vec<Arc<dyn Store>> {
    vec![
        Arc::new(FaultyStore::new(redis.queues(), fates.to_vec())),
        Arc::new(FaultyStore::new(PostgresBookings::new(postgres.pool.clone()), fates.to_vec())),
    ]
}

/// Simulates a projector process, as a runtime with its own connections.
struct ProjectorProcess(tokio::runtime::Runtime);

impl ProjectorProcess {
    fn start(log: &Arc<dyn Log>, redis: &RedisFixture, postgres: &PostgresDatabase) -> Self {
        let process = runtime();
        let entered = process.enter();
        let stores: Vec<Arc<dyn Store>> =
            vec![Arc::new(redis.queues()), Arc::new(PostgresBookings::new(postgres.other_pool()))];
        drop(start_projections(log, stores, &Arc::default()));
        drop(entered);
        Self(process)
    }

    /// Aborts all tasks immediately, even in the middle of a batch.
    fn kill(self) {
        self.0.shutdown_background();
    }
}

fn history_choices_strategy() -> impl Strategy<Value = Vec<Choice>> {
    prop::collection::vec(any::<Choice>(), 50..200)
}

fn call_outcomes_strategy() -> impl Strategy<Value = Vec<CallOutcome>> {
    let fate =
        prop::sample::select(vec![CallOutcome::Success, CallOutcome::RequestLost, CallOutcome::ResponseLost]);
    prop::collection::vec(fate, 0..4)
}

/// A projector's simulated conditions: records per log read, and the outcomes of its store calls.
type FaultProfile = (usize, Vec<CallOutcome>);

#[test]
fn views_are_correct_after_a_projector_is_killed_and_restarted() {
    let runtime = runtime();
    let case = |(choices, records_per_read, kills): (Vec<Choice>, usize, Vec<u64>)| {
        runtime.block_on(async {
            let (redis, postgres) = (RedisFixture::new(), PostgresDatabase::new().await);
            let facts = generate_history(&choices);
            let log = throttled_log(&facts, records_per_read).await;
            let end = log.end(PARTITION).await.unwrap();
            let watched = faulty_stores(&redis, &postgres, &[]);
            for kill in kills {
                let process = ProjectorProcess::start(&log, &redis, &postgres);
                let watched = &watched[usize::from(kill % 2 == 0)];
                let at = kill % (end + 1);
                WAIT.until("the view to make progress", async || {
                    watched.position(PARTITION).await.unwrap() >= at
                })
                .await;
                process.kill();
            }
            let stores = faulty_stores(&redis, &postgres, &[]);
            let projections = start_projections(&log, stores.clone(), &Arc::default());
            wait_until_caught_up(&log, &stores).await;
            projections.stop().await;
            ExpectedResults::from_history(&facts).await.assert_matches(&redis, &postgres).await;
            postgres.remove().await;
        });
        Ok(())
    };
    let kills = prop::collection::vec(any::<u64>(), 1..4);
    test_runner(seed_count(3, 12)).run(&(history_choices_strategy(), 1usize..20, kills), case).unwrap();
}

#[test]
fn views_are_correct_with_two_projectors_that_lose_requests_and_responses() {
    let runtime = runtime();
    let case = |(choices, first, second): (Vec<Choice>, FaultProfile, FaultProfile)| {
        runtime.block_on(async {
            let (redis, postgres) = (RedisFixture::new(), PostgresDatabase::new().await);
            let facts = generate_history(&choices);
            let slow = throttled_log(&facts, first.0).await;
            let other: Arc<dyn Log> =
                Arc::new(ThrottledLog { log: Arc::clone(&slow), records_per_read: second.0 });
            let ours = faulty_stores(&redis, &postgres, &first.1);
            let theirs = faulty_stores(&redis, &postgres, &second.1);
            let our_projections = start_projections(&slow, ours.clone(), &Arc::default());
            let their_projections = start_projections(&other, theirs.clone(), &Arc::default());
            wait_until_caught_up(&slow, &ours).await;
            our_projections.stop().await;
            their_projections.stop().await;
            ExpectedResults::from_history(&facts).await.assert_matches(&redis, &postgres).await;
            postgres.remove().await;
        });
        Ok(())
    };
    let strategy = (
        history_choices_strategy(),
        (1usize..30, call_outcomes_strategy()),
        (1usize..30, call_outcomes_strategy()),
    );
    test_runner(seed_count(3, 12)).run(&strategy, case).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_postgres_view_continues_after_its_client_panics() {
    let (facts, _) = crate::contents::every_event::every_event();
    let log = throttled_log(&facts, 4).await;
    let postgres = PostgresDatabase::new().await;
    let bookings = PostgresBookings::new(postgres.pool.clone());
    let outcomes = vec![CallOutcome::Success, CallOutcome::Panic];
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(FaultyStore::new(bookings.clone(), outcomes))];

    let projections = start_projections(&log, stores.clone(), &Arc::default());
    wait_until_caught_up(&log, &stores).await;
    projections.stop().await;

    let expected = ExpectedResults::from_history(&facts).await;
    let results = expected.queries.query_booking_view(&bookings).await;
    assert_same_results("Postgres", &results, &expected.booking_results);
    postgres.remove().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn in_memory_views_are_rebuilt_from_the_log_and_report_catching_up() {
    let (facts, _) = crate::contents::every_event::every_event();
    let log = throttled_log(&facts, 4).await;
    let (queues, bookings) = (MemoryQueues::new(1), MemoryBookings::new(1));
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone()), Arc::new(bookings.clone())];
    let projections = start_projections(&log, stores, &Arc::new(RecordedDeadLetters::default()));
    assert!(!projections.caught_up(), "projections must not start as caught up");
    WAIT.until("the projections to catch up", async || projections.caught_up()).await;
    let expected = ExpectedResults::from_history(&facts).await;
    assert_same_results("memory", &expected.queries.query_queue_view(&queues).await, &expected.queue_results);
    assert_same_results(
        "memory",
        &expected.queries.query_booking_view(&bookings).await,
        &expected.booking_results,
    );
    projections.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn change_notification_is_sent_only_after_the_view_is_updated() {
    let (facts, _) = crate::contents::every_event::every_event();
    let disk = Arc::new(TempLog::new());
    let log: Arc<dyn Log> = disk.clone();
    let queues = MemoryQueues::new(1);
    let announcer = usher_projector::projection::Announcer::default();
    let mut notices = announcer.listen();
    let dead_letters: Arc<dyn usher_projector::dead_letter::DeadLetters> =
        Arc::new(RecordedDeadLetters::default());
    let stores: Vec<Arc<dyn Store>> = vec![Arc::new(queues.clone())];
    let projections =
        usher_projector::projection::Projections::start(&log, 1, stores, &dead_letters, &announcer);
    disk.append(&records(&facts)).await;
    let changed = notices.recv().await.unwrap();
    assert_eq!(changed.openings, [crate::support::fixtures::opening()]);
    assert!(queues.position(PARTITION).await.unwrap() >= changed.position);
    projections.stop().await;
}
