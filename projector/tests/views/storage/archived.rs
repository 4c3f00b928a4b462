//! Queue views of closed openings move out of Redis and return the same results as before.

use std::sync::Arc;

use async_trait::async_trait;
use serde_json::Value;
use usher_events::event::{Event, OpeningClosed, TicketMoved, TicketState, VisitorLeft, VisitorsWentAway};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Record};
use usher_log::{Log, LogReader, Partition, ReadError, ReportSink};
use usher_projector::progress::StoredProgress;
use usher_projector::queue::QueueReader;
use usher_projector::queue::redis::RedisQueues;
use usher_projector::repair::Rebuild;
use usher_projector::store::Store;
use usher_projector::view_rebuild::ViewRebuild;
use usher_testing::RedisServer;

use crate::contents::venue_waits::wait_started;
use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::harness::{WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::servers::{PostgresDatabase, RedisFixture};

fn shift_timestamps(value: &mut Value, by_ms: i64) {
    match value {
        Value::Object(fields) => fields.values_mut().for_each(|value| shift_timestamps(value, by_ms)),
        Value::Array(values) => values.iter_mut().for_each(|value| shift_timestamps(value, by_ms)),
        _ => {
            *value =
                value.as_i64().filter(|ms| *ms >= at(0).0).map_or(value.clone(), |ms| (ms + by_ms).into())
        }
    }
}

const LATE: Ticket = Ticket([4; 32]);
const MOVED: Ticket = Ticket([5; 32]);
const HOUR_S: i64 = 3_600;

fn closed() -> Event {
    OpeningClosed { at: at(100) }.into()
}

fn left(ticket: Ticket) -> Event {
    VisitorLeft { at: at(200), ticket, state: TicketState::Left, released: Vec::new() }.into()
}

/// Returns the history of an opening with four visitors, ending with `last_events`. Timestamps are shifted so that
/// `at(100)` was `seconds_ago` seconds before now.
fn sale_history(name: &str, seconds_ago: i64, last_events: Vec<Event>) -> Vec<LogEntry> {
    let cohort = [ANN, BEN, CAT];
    let mut events = vec![opening_scheduled()];
    events.extend(cohort.map(|ticket| joined(ticket, None)));
    events.extend([
        lobby_closed(&cohort),
        drawn(&cohort).1,
        joined(LATE, Some(4)),
        TicketMoved {
            at: at(63),
            from: LATE,
            to: MOVED,
            number: Some(4),
            state: TicketState::Waiting,
            subject: SEED,
        }
        .into(),
        VisitorsWentAway { at: at(64), tickets: vec![BEN] }.into(),
    ]);
    events.extend(last_events);
    let by_ms = Timestamp::now().0 - seconds_ago * 1_000 - at(100).0;
    let shifted = events.iter().map(|event| {
        let mut value = serde_json::to_value(event).unwrap();
        shift_timestamps(&mut value, by_ms);
        // The decoder requires the `type` tag to come first.
        let fields = value.as_object_mut().unwrap();
        let (kind, version) = (fields.remove("type").unwrap(), fields.remove("v").unwrap());
        serde_json::from_str::<Event>(&format!(
            r#"{{"type":{kind},"v":{version},{}"#,
            &value.to_string()[1..]
        ))
        .unwrap()
    });
    shifted.map(|event| LogEntry::Event(OpeningId::new(name).unwrap(), event)).collect()
}

/// Wraps a log so that any read that starts before the given offset fails.
struct LogWithoutPrefix(Arc<dyn Log>, Offset);

#[async_trait]
impl Log for LogWithoutPrefix {
    fn append(&self, _: Partition, _: Vec<Record>, _: &ReportSink) {
        unreachable!("projections only read");
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        // Make the read fail by asking for a partition that does not exist.
        self.0.read(if from < self.1 { Partition::MAX } else { partition }, from)
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        self.0.end(partition).await
    }
}

struct Deployment {
    history: Vec<LogEntry>,
    redis: RedisFixture,
    postgres: PostgresDatabase,
}

impl Deployment {
    /// Fills Redis without archiving, and then runs the archiver. Only the opening `premiere` is due.
    async fn with_archived_opening() -> Self {
        let history = [
            sale_history("premiere", HOUR_S, vec![closed()]),
            sale_history("open", HOUR_S, Vec::new()),
            sale_history("admitting", HOUR_S, vec![visitor_admitted(MOVED, 4, 65), closed()]),
            // This opening closes in the future, so that it is never due for archiving, however slowly the test runs.
            sale_history("just-closed", -HOUR_S, vec![closed()]),
        ]
        .concat();
        let deployment =
            Self { history, redis: RedisFixture::new(), postgres: PostgresDatabase::new().await };
        apply_remaining(&deployment.redis.queues(), &deployment.history).await;
        assert!(deployment.has_tickets_in_redis("premiere"));
        deployment.archive_and_verify().await;
        deployment
    }

    fn queues(&self) -> RedisQueues {
        self.redis.queues().with_archive(self.postgres.pool.clone())
    }

    async fn log(&self) -> Arc<dyn Log> {
        log_with_records(&records(&self.history)).await
    }

    async fn archive_and_verify(&self) {
        self.project_and_verify(&self.log().await).await;
    }

    /// Runs two projectors until they have caught up and `premiere` is archived, and checks every query result.
    async fn project_and_verify(&self, log: &Arc<dyn Log>) {
        let stores: Vec<Arc<dyn Store>> = vec![Arc::new(self.queues()), Arc::new(self.queues())];
        let (projections, queues) = (start_projections(log, stores.clone(), &Arc::default()), self.queues());
        wait_until_caught_up(log, &stores).await;
        let is_archived =
            async || !self.has_tickets_in_redis("premiere") && queues.order(&opening()).await.is_ok();
        WAIT.until("the queue to be archived", is_archived).await;
        WAIT.until("departures to be settled", async || {
            !self.redis_keys("premiere").contains(&"unsettled".into())
        })
        .await;
        projections.stop().await;
        self.verify().await;
    }

    async fn verify(&self) {
        let questions = QuerySet::for_history(&self.history);
        let expected = questions.query_queue_view(&views_after_history(&self.history).await.queues).await;
        assert_same_results("the archive", &questions.query_queue_view(&self.queues()).await, &expected);
    }

    async fn save_summaries(&self) {
        let delete = sqlx::query("DELETE FROM queue_summaries");
        delete.execute(&self.postgres.pool).await.unwrap();
        let projections =
            start_projections(&self.log().await, vec![Arc::new(self.queues())], &Arc::default());
        let is_saved = async || {
            let saved = sqlx::query("SELECT FROM queue_summaries").fetch_optional(&self.postgres.pool).await;
            saved.unwrap().is_some()
        };
        WAIT.until("the summaries to be saved", is_saved).await;
        projections.stop().await;
    }

    fn has_tickets_in_redis(&self, opening: &str) -> bool {
        self.redis_keys(opening).contains(&"tickets".to_owned())
    }

    fn redis_keys(&self, opening: &str) -> Vec<String> {
        let keys = self.redis.keys(&mut self.redis.client().get_connection().unwrap());
        let suffix = |key: &Vec<u8>| {
            Some(str::from_utf8(key).ok()?.split_once(&format!("{{{opening}}}:"))?.1.to_owned())
        };
        let mut keys: Vec<_> = keys.iter().filter_map(suffix).collect();
        keys.sort();
        keys
    }

    async fn queues_without_postgres(&self) -> RedisQueues {
        let closed = self.postgres.other_pool();
        closed.close().await;
        self.redis.queues().with_archive(closed)
    }
}

#[tokio::test]
async fn a_queue_leaves_redis_once_its_opening_has_been_closed_for_a_while_and_nobody_is_admitted() {
    let deployment = Deployment::with_archived_opening().await;
    assert_eq!(deployment.redis_keys("premiere"), ["halls", "inflow", "status"]);
    for name in ["open", "admitting", "just-closed"] {
        assert!(deployment.has_tickets_in_redis(name), "{name}");
    }
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_full_redis_still_gives_up_closed_queues_and_can_be_cleared() {
    let (server, postgres) = (RedisServer::start(), PostgresDatabase::new().await);
    let history = sale_history("premiere", HOUR_S, vec![closed()]);
    let deployment =
        Deployment { history, redis: RedisFixture::on(&format!("redis://{}", server.address)), postgres };
    apply_remaining(&deployment.redis.queues(), &deployment.history).await;
    server.execute(&["CONFIG", "SET", "maxmemory", "1"]);
    deployment.archive_and_verify().await;
    let queues = deployment.queues();
    queues.clear(PARTITION, 1, queues.checkpoint(PARTITION).await.unwrap()).await.unwrap();
    assert_eq!(deployment.redis_keys("premiere"), [""; 0]);
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn only_ticket_reads_of_archived_openings_fail_without_postgres() {
    let deployment = Deployment::with_archived_opening().await;
    let queues = deployment.queues_without_postgres().await;
    let openings = queues.openings().await.unwrap();
    assert_eq!(openings.len(), 4);
    for name in openings {
        assert!(queues.status(&name, PARTITION).await.unwrap().value.is_some());
        assert_eq!(queues.ticket(&name, PARTITION, &ANN).await.is_err(), name == opening(), "{name}");
    }
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn an_empty_redis_is_rebuilt_without_reading_the_log_before_the_oldest_live_opening() {
    let mut deployment = Deployment::with_archived_opening().await;
    deployment.history.extend(to_history([left(ANN)]));
    deployment.archive_and_verify().await;
    deployment.save_summaries().await;
    deployment.history.extend(to_history([left(CAT)]));
    deployment.redis = RedisFixture::new();
    let archived_records = sale_history("premiere", 0, vec![closed()]).len() as u64;
    let log: Arc<dyn Log> = Arc::new(LogWithoutPrefix(deployment.log().await, archived_records));
    deployment.project_and_verify(&log).await;
    let current = deployment.queues().current(PARTITION).await.unwrap().value;
    assert_eq!(current, [OpeningId::new("open").unwrap()]);
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn summaries_of_a_log_that_was_replaced_by_an_older_backup_are_not_restored() {
    let mut deployment = Deployment::with_archived_opening().await;
    deployment.history.extend(to_history([left(ANN)]));
    deployment.archive_and_verify().await;
    deployment.save_summaries().await;
    deployment.history.pop();
    deployment.redis = RedisFixture::new();
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_requested_rebuild_does_not_restore_the_summary_of_a_corrupt_archived_opening() {
    let deployment = Deployment::with_archived_opening().await;
    let mut connection = deployment.redis.client().get_connection().unwrap();
    let status =
        deployment.redis.keys(&mut connection).into_iter().find(|key| key.ends_with(b"{premiere}:status"));
    redis::cmd("HSET").arg(status.unwrap()).arg("joined").arg(99).query::<()>(&mut connection).unwrap();
    deployment.save_summaries().await;

    let log = deployment.log().await;
    let servers = StoredProgress { queues: deployment.queues(), pool: deployment.postgres.pool.clone() };
    let rebuild = ViewRebuild::prepare(&*log, 1, Arc::new(deployment.queues()), servers).await.unwrap();
    rebuild.request().await.unwrap();
    rebuild.clear().await.unwrap();

    let summaries = sqlx::query("SELECT FROM queue_summaries").fetch_all(&deployment.postgres.pool).await;
    assert!(summaries.unwrap().is_empty());
    apply_remaining(&deployment.queues(), &deployment.history).await;
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_lost_archive_is_unavailable_until_it_is_rebuilt_from_the_log() {
    let mut deployment = Deployment::with_archived_opening().await;
    std::mem::replace(&mut deployment.postgres, PostgresDatabase::new().await).remove().await;
    let error = deployment.queues().ticket(&opening(), PARTITION, &ANN).await.unwrap_err();
    assert_eq!(error.reason, "it is being rebuilt from the log");
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn visitors_who_leave_an_archived_queue_change_its_positions_and_counts_without_bringing_it_back() {
    let mut deployment = Deployment::with_archived_opening().await;
    for ticket in [CAT, BEN, ANN] {
        deployment.history.extend(to_history([left(ticket)]));
        apply_remaining(&deployment.queues(), &deployment.history).await;
        assert!(!deployment.has_tickets_in_redis("premiere"));
        deployment.archive_and_verify().await;
    }
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_visitor_who_waited_for_a_venue_still_does_in_the_archive_until_they_leave() {
    let last_events = vec![visitor_admitted(MOVED, 4, 65), wait_started(MOVED, 4), closed()];
    let history = sale_history("premiere", HOUR_S, last_events);
    let mut deployment =
        Deployment { history, redis: RedisFixture::new(), postgres: PostgresDatabase::new().await };
    deployment.archive_and_verify().await;
    let archived = deployment.queues().ticket(&opening(), PARTITION, &MOVED).await.unwrap();
    assert!(archived.value.unwrap().waits_for_venue);

    deployment.history.extend(to_history([left(MOVED)]));
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn leaving_an_archived_queue_does_not_stall_the_view_while_postgres_is_down() {
    let mut deployment = Deployment::with_archived_opening().await;
    deployment.history.extend(to_history([left(ANN)]));
    apply_remaining(&deployment.queues_without_postgres().await, &deployment.history).await;
    let ann = deployment.queues().ticket(&opening(), PARTITION, &ANN).await.unwrap().value.unwrap();
    assert_eq!(ann.state, TicketState::Left);
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_visitor_who_leaves_while_the_archive_is_written_is_not_lost() {
    let history = sale_history("premiere", HOUR_S, vec![closed()]);
    let mut deployment =
        Deployment { history, redis: RedisFixture::new(), postgres: PostgresDatabase::new().await };
    apply_remaining(&deployment.redis.queues(), &deployment.history).await;
    let mut lock = deployment.postgres.pool.begin().await.unwrap();
    sqlx::query("LOCK archived_queues").execute(&mut *lock).await.unwrap();
    let projections =
        start_projections(&deployment.log().await, vec![Arc::new(deployment.queues())], &Arc::default());
    // The tests' databases are copies of one template, so their tables have the same ids.
    let waits = "SELECT FROM pg_locks JOIN pg_database ON database = pg_database.oid
                 WHERE datname = current_database() AND relation = 'archived_queues'::regclass AND NOT granted";
    let is_blocked =
        async || sqlx::query(waits).fetch_optional(&deployment.postgres.pool).await.unwrap().is_some();
    WAIT.until("the archiver to block on the table lock", is_blocked).await;
    projections.stop().await;
    lock.rollback().await.unwrap();
    deployment.history.extend(to_history([left(ANN)]));
    apply_remaining(&deployment.redis.queues(), &deployment.history).await;
    deployment.archive_and_verify().await;
    assert!(deployment.redis_keys("premiere").contains(&"departures".to_owned()));
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_projector_that_listed_a_queue_before_another_archived_it_does_not_archive_it_again() {
    let deployment = Deployment::with_archived_opening().await;
    let mut connection = deployment.redis.client().get_connection().unwrap();
    let keys = deployment.redis.keys(&mut connection);
    let status = keys.iter().find(|key| key.ends_with(b"{premiere}:status")).unwrap();

    // This is the slower projector's next step. No test can pause a projector just before it.
    let script = redis::Script::new(concat!(
        include_str!("../../../src/queue/redis/full.lua"),
        include_str!("../../../src/queue/redis/archive.lua")
    ));
    let closed = serde_json::to_string(&OpeningState::Closed).unwrap();
    let source: Option<String> = script.key(status).arg("begin").arg(closed).invoke(&mut connection).unwrap();

    assert_eq!(source, None);
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn after_archiving_a_ticket_change_other_than_a_departure_is_applied_by_replaying_the_log() {
    let mut deployment = Deployment::with_archived_opening().await;
    deployment.history.extend(to_history([VisitorsWentAway { at: at(200), tickets: vec![ANN] }.into()]));
    let (log, stores): (_, Vec<Arc<dyn Store>>) =
        (deployment.log().await, vec![Arc::new(deployment.redis.queues())]);
    let projections = start_projections(&log, stores.clone(), &Arc::default());
    wait_until_caught_up(&log, &stores).await;
    projections.stop().await;
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}
