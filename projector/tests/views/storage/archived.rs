//! Queue views of archived openings move out of Redis and return the same results as before.

use std::sync::Arc;

use serde_json::Value;
use usher_events::event::{Event, OpeningClosed, TicketMoved, TicketState, VisitorsWentAway};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::queue::QueueReader;
use usher_projector::queue::redis::RedisQueues;
use usher_projector::store::Store;

use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::harness::{WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, records};
use crate::support::queries::{QuerySet, assert_same_results};
use crate::support::servers::{PostgresFixture, RedisFixture};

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

/// Returns the history of an opening that began `days_ago` days ago and closed `closed_after_days` days
/// later. Its showings are on its second day.
fn sale_history(name: &str, days_ago: i64, closed_after_days: u32) -> Vec<LogEntry> {
    let (cohort, late, moved) = ([ANN, BEN, CAT], Ticket([4; 32]), Ticket([5; 32]));
    let mut events = vec![opening_scheduled()];
    events.extend(cohort.map(|ticket| joined(ticket, None)));
    events.extend([
        lobby_closed(&cohort),
        drawn(&cohort).1,
        joined(late, Some(4)),
        TicketMoved {
            at: at(63),
            from: late,
            to: moved,
            number: Some(4),
            state: TicketState::Waiting,
            subject: SEED,
        }
        .into(),
        VisitorsWentAway { at: at(64), tickets: vec![BEN] }.into(),
        OpeningClosed { at: at(100 + closed_after_days * 86_400) }.into(),
    ]);
    let by_ms = Timestamp::now().0 - days_ago * 86_400_000 - at(0).0;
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

struct Deployment {
    history: Vec<LogEntry>,
    redis: RedisFixture,
    postgres: PostgresFixture,
}

impl Deployment {
    /// Fills the views without archiving, as an older release would, and then runs the archiver. Only the
    /// opening `premiere` is old enough to be archived.
    async fn with_archived_opening() -> Self {
        let facts = [
            sale_history("shown-late", 180, 0),
            sale_history("closed-late", 200, 21),
            sale_history("premiere", 182, 0),
        ]
        .concat();
        let deployment =
            Self { history: facts, redis: RedisFixture::new(), postgres: PostgresFixture::new().await };
        deployment.fill_views().await;
        assert!(deployment.redis_keys_for_opening("premiere").contains(&"tickets".to_owned()));
        deployment.archive_and_verify().await;
        deployment
    }

    fn queues(&self) -> RedisQueues {
        self.redis.queues().with_archive(self.postgres.pool.clone())
    }

    async fn fill_views(&self) {
        let (log, pool): (Arc<dyn Log>, _) =
            (log_with_records(&records(&self.history)).await, &self.postgres.pool);
        let stores: Vec<Arc<dyn Store>> = vec![
            Arc::new(self.redis.queues()),
            Arc::new(PostgresBookings::new(pool.clone())),
            Arc::new(PostgresHistory::new(pool.clone())),
        ];
        let projections = start_projections(&log, stores.clone(), &Arc::default());
        wait_until_caught_up(&log, &stores).await;
        projections.stop().await;
    }

    /// Runs two projectors until `premiere` is archived, and checks every query result.
    async fn archive_and_verify(&self) {
        let (log, queues): (Arc<dyn Log>, _) =
            (log_with_records(&records(&self.history)).await, self.queues());
        let projections =
            start_projections(&log, vec![Arc::new(self.queues()), Arc::new(self.queues())], &Arc::default());
        let has_left = || self.redis_keys_for_opening("premiere") == ["halls", "inflow", "status"];
        WAIT.until("the archive", async || has_left() && queues.order(&opening()).await.is_ok()).await;
        projections.stop().await;
        let questions = QuerySet::for_history(&self.history);
        let expected = questions.query_queue_view(&views_after_history(&self.history).await.queues).await;
        assert_same_results("the archive", &questions.query_queue_view(&queues).await, &expected);
    }

    fn redis_keys_for_opening(&self, opening: &str) -> Vec<String> {
        let keys = self.redis.keys(&mut self.redis.client().get_connection().unwrap());
        let suffix = |key: &Vec<u8>| {
            Some(str::from_utf8(key).ok()?.split_once(&format!("{{{opening}}}:"))?.1.to_owned())
        };
        let mut keys: Vec<_> = keys.iter().filter_map(suffix).collect();
        keys.sort();
        keys
    }
}

#[tokio::test]
async fn only_ticket_reads_of_archived_openings_fail_without_postgres() {
    let deployment = Deployment::with_archived_opening().await;
    let closed = deployment.postgres.other_pool();
    closed.close().await;
    let queues = deployment.redis.queues().with_archive(closed);
    let openings = queues.openings().await.unwrap();
    assert_eq!(openings.len(), 3);
    for name in openings {
        assert!(queues.status(&name, PARTITION).await.unwrap().value.is_some());
        assert_eq!(queues.ticket(&name, PARTITION, &ANN).await.is_err(), name == opening(), "{name}");
    }
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn archived_opening_is_evicted_again_after_redis_is_rebuilt() {
    let deployment = Deployment { redis: RedisFixture::new(), ..Deployment::with_archived_opening().await };
    deployment.fill_views().await;
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn a_lost_archive_is_unavailable_until_it_is_rebuilt_from_the_log() {
    let mut deployment = Deployment::with_archived_opening().await;
    std::mem::replace(&mut deployment.postgres, PostgresFixture::new().await).remove().await;
    let error = deployment.queues().ticket(&opening(), PARTITION, &ANN).await.unwrap_err();
    assert_eq!(error.reason, "it is being rebuilt from the log");
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}

#[tokio::test]
async fn event_after_archiving_is_still_applied() {
    let mut deployment = Deployment::with_archived_opening().await;
    deployment.history.extend(to_history([VisitorsWentAway { at: at(200), tickets: vec![ANN] }.into()]));
    deployment.fill_views().await;
    deployment.archive_and_verify().await;
    deployment.postgres.remove().await;
}
