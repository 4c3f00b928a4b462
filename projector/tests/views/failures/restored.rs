//! Views in Redis and Postgres are rebuilt when the log is replaced by a different one.

use std::sync::Arc;

use sqlx::AssertSqlSafe;
use usher_events::ids::OpeningId;
use usher_log::Log;
use usher_log::partition::partition_of;
use usher_log::record::StoredRecord;
use usher_projector::analytics::{PostgresAnalytics, PostgresOutcomes, PostgresSeatEvents};
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::projection::skip;
use usher_projector::queue::QueueReader;
use usher_projector::repair::{Generation, Rebuild, Repair};
use usher_projector::store::{Checkpoint, Store, StoreError};
use usher_projector::till::PostgresTill;
use usher_projector::validation::validate_records;

use crate::contents::every_event::every_event;
use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::harness::{WAIT, start_projections, wait_until_caught_up};
use crate::support::history::{LogEntry, PARTITION, continued_after_restore, records};
use crate::support::queries::QuerySet;
use crate::support::servers::{PostgresDatabase, RedisFixture};

pub(super) struct Deployment {
    pub(super) redis: RedisFixture,
    pub(super) database: PostgresDatabase,
}

fn as_rebuildable(store: &Arc<dyn Store>) -> &dyn Rebuild {
    let Repair::Rebuild(view) = store.repair() else { panic!("{} must be rebuildable", store.projection()) };
    view
}

impl Deployment {
    pub(super) async fn built_from(records: &[StoredRecord]) -> Self {
        let deployment = Self { redis: RedisFixture::new(), database: PostgresDatabase::new().await };
        deployment.run_projectors(records, 1).await;
        deployment
    }

    pub(super) fn stores(&self) -> Vec<Arc<dyn Store>> {
        let pool = || self.database.pool.clone();
        vec![
            Arc::new(self.redis.queues()),
            Arc::new(PostgresBookings::new(pool())),
            Arc::new(PostgresHistory::new(pool())),
            Arc::new(PostgresAnalytics::new(pool())),
            Arc::new(PostgresSeatEvents::new(pool())),
            Arc::new(PostgresOutcomes::new(pool())),
            Arc::new(PostgresTill::new(pool())),
            Arc::new(PostgresDirectory::new(pool())),
            Arc::new(PostgresDemand::new(pool())),
        ]
    }

    /// Runs `instances` projectors until they have caught up.
    pub(super) async fn run_projectors(&self, records: &[StoredRecord], instances: usize) {
        let log: Arc<dyn Log> = log_with_records(records).await;
        let all: Vec<_> =
            (0..instances).map(|_| start_projections(&log, self.stores(), &Arc::default())).collect();
        for projections in all {
            WAIT.until("the projections to catch up", async || {
                projections.caught_up() && projections.stopped().is_empty()
            })
            .await;
            projections.stop().await;
        }
        assert!(self.view_generations().await.iter().all(|generation| !generation.rebuilding));
    }

    async fn view_generations(&self) -> Vec<Generation> {
        let mut all = Vec::new();
        for store in self.stores() {
            all.extend(as_rebuildable(&store).generations(1).await.unwrap());
        }
        all
    }

    /// Returns the Redis query results and keys, and the rows of every table, including tables added in
    /// future.
    pub(super) async fn dump_contents(&self, history: &[LogEntry]) -> Vec<String> {
        let (queues, pool) = (self.redis.queues(), &self.database.pool);
        let mut lines = QuerySet::for_history(history).query_queue_view(&queues).await;
        lines.push(format!("{:?} {:?}", queues.openings().await, queues.current(PARTITION).await));
        let keys = self.redis.keys(&mut self.redis.client().get_connection().unwrap());
        lines.extend(keys.iter().map(|key| String::from_utf8_lossy(key).replace(self.redis.prefix(), "")));
        let tables = "SELECT schemaname || '.' || tablename FROM pg_tables
                      WHERE schemaname IN ('public', 'analytics') AND tablename NOT IN ('_sqlx_migrations', 'rebuilds')";
        for table in sqlx::query_scalar::<_, String>(tables).fetch_all(pool).await.unwrap() {
            let rows =
                AssertSqlSafe(format!("SELECT '{table} ' || (to_jsonb(t) - 'rank')::text FROM {table} t"));
            lines.extend(sqlx::query_scalar::<_, String>(rows).fetch_all(pool).await.unwrap());
        }
        lines.sort();
        lines
    }

    async fn assert_as_if_built_from(self, records: &[StoredRecord], history: &[LogEntry]) {
        let fresh = Self::built_from(records).await;
        assert_eq!(self.dump_contents(history).await, fresh.dump_contents(history).await);
        fresh.database.remove().await;
        self.database.remove().await;
    }
}

async fn assert_rebuilt(old: &[LogEntry], new: &[StoredRecord], instances: usize) {
    let deployment = Deployment::built_from(&records(old)).await;
    deployment.run_projectors(new, instances).await;
    deployment.assert_as_if_built_from(new, old).await;
}

#[tokio::test]
async fn views_that_are_ahead_of_a_restored_log_are_rebuilt() {
    let old = every_event().0;
    assert_rebuilt(&old, &records(&old)[..6], 1).await;
}

#[tokio::test]
async fn views_are_cleared_when_the_restored_partition_is_empty() {
    assert_rebuilt(&every_event().0, &[], 1).await;
}

#[tokio::test]
async fn three_projectors_rebuild_views_when_the_restored_log_outgrew_the_checkpoint() {
    let sold =
        [joined(BEN, Some(1)), visitor_admitted(BEN, 1, 70), entered(BEN), held(BEN, hold_id(2), &["A3"])];
    let new = continued_after_restore(&records(&to_history(open_queue_with([]))), at(65), &to_history(sold));
    assert_rebuilt(&to_history(events_until_ann_holds()), &new, 3).await;
}

#[tokio::test]
async fn views_of_a_different_log_of_the_same_length_are_rebuilt() {
    let new = continued_after_restore(&[], at(0), &to_history(open_queue_with([joined(BEN, Some(1))])));
    assert_rebuilt(&to_history(open_queue_with([joined(ANN, Some(1))])), &new, 1).await;
}

#[tokio::test]
async fn views_are_not_rebuilt_for_a_copy_of_the_log_ending_in_any_record_type() {
    let mut history = to_history(events_until_ann_holds());
    let deployment = Deployment::built_from(&records(&history)).await;
    let before = deployment.view_generations().await;
    for last in [
        LogEntry::Takeover(at(95)),
        LogEntry::Void(opening(), joined(BEN, Some(2))),
        LogEntry::Takeover(at(96)),
    ] {
        history.push(last);
        deployment.run_projectors(&records(&history), 1).await;
        assert_eq!(deployment.view_generations().await, before);
    }
    deployment.database.remove().await;
}

#[tokio::test]
async fn a_half_applied_batch_of_lost_records_is_removed_from_redis() {
    let lost = to_history(open_queue_with([joined(ANN, Some(1))]));
    let backup = records(&to_history(open_queue_with([])));
    let deployment = Deployment::built_from(&backup).await;
    let queues = deployment.redis.queues();
    let mut batch =
        validate_records(PARTITION, queues.checkpoint(PARTITION).await.unwrap(), &records(&lost)).batch;
    batch.to = batch.follows;
    queues.apply(&batch).await.unwrap();
    deployment.run_projectors(&backup, 1).await;
    deployment.assert_as_if_built_from(&backup, &lost).await;
}

#[tokio::test]
async fn halt_is_cleared_when_its_record_is_not_in_the_restored_log() {
    let old = records(&[to_history(events_until_ann_holds()), vec![LogEntry::Garbage(opening())]].concat());
    let deployment = Deployment::built_from(&[]).await;
    for lost in [1, 3] {
        let log: Arc<dyn Log> = log_with_records(&old).await;
        let projections = start_projections(&log, deployment.stores(), &Arc::default());
        for store in deployment.stores() {
            WAIT.until("the projection to halt", async || store.stopped(PARTITION).await.unwrap().is_some())
                .await;
        }
        projections.stop().await;
        let new =
            continued_after_restore(&old[..old.len() - lost], at(200), &to_history([joined(BEN, Some(2))]));
        deployment.run_projectors(&new, 1).await;
        for store in deployment.stores() {
            assert_eq!(store.position(PARTITION).await.unwrap(), new.len() as u64);
        }
    }
    deployment.database.remove().await;
}

#[tokio::test]
async fn rebuild_halted_by_a_bad_record_completes_only_after_it_is_skipped() {
    let deployment = Deployment::built_from(&records(&to_history(events_until_ann_holds()))).await;
    let new = continued_after_restore(
        &[],
        at(0),
        &[to_history([opening_scheduled()]), vec![LogEntry::Garbage(opening())]].concat(),
    );
    let (log, stores): (Arc<dyn Log>, _) = (log_with_records(&new).await, deployment.stores());
    let projections = start_projections(&log, stores.clone(), &Arc::default());
    for store in &stores {
        WAIT.until("the projection to halt", async || store.stopped(PARTITION).await.unwrap().is_some())
            .await;
    }
    projections.stop().await;
    let during = deployment.view_generations().await;
    assert!(during.iter().all(|generation| generation.rebuilding));
    for store in &stores {
        skip(&*log, &**store, PARTITION, 2, "ann", "garbage").await.unwrap();
    }
    deployment.run_projectors(&new, 1).await;
    wait_until_caught_up(&log, &stores).await;
    let finished: Vec<_> = during.iter().map(|during| Generation { rebuilding: false, ..*during }).collect();
    assert_eq!(deployment.view_generations().await, finished);
    deployment.database.remove().await;
}

#[tokio::test]
async fn projector_with_a_stale_checkpoint_cannot_restart_a_finished_rebuild() {
    let history = to_history(events_until_ann_holds());
    let stale =
        validate_records(PARTITION, Checkpoint::default(), &continued_after_restore(&[], at(0), &history))
            .batch
            .to;
    let deployment = Deployment::built_from(&records(&history)).await;
    let before = deployment.dump_contents(&history).await;
    for store in deployment.stores() {
        assert_eq!(as_rebuildable(&store).mark(PARTITION, stale, true).await, Err(StoreError::Refused));
        assert_eq!(as_rebuildable(&store).clear(PARTITION, 1, stale).await, Err(StoreError::Refused));
    }
    assert_eq!(deployment.dump_contents(&history).await, before);
    deployment.database.remove().await;
}

#[tokio::test]
async fn clearing_a_partition_leaves_the_others_alone() {
    let mut names = (0..).map(|nth| OpeningId::new(&format!("gala-{nth}")).unwrap());
    let gala = names.find(|name| partition_of(name, 2) == PARTITION).unwrap();
    let history: Vec<_> =
        events_until_ann_holds().into_iter().map(|event| LogEntry::Event(gala.clone(), event)).collect();
    let deployment = Deployment::built_from(&records(&history)).await;
    let before = deployment.dump_contents(&history).await;
    for store in deployment.stores() {
        as_rebuildable(&store).clear(1, 2, Checkpoint::default()).await.unwrap();
    }
    let after = deployment.dump_contents(&history).await;
    assert_eq!(before.iter().find(|line| !after.contains(line)), None);
    deployment.database.remove().await;
}
