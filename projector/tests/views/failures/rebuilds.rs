//! An operator rebuilds one view from the log that it was built from.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use sqlx::{AssertSqlSafe, PgPool};
use usher_events::event::OpeningClosed;
use usher_events::time::Timestamp;
use usher_log::Log;
use usher_projector::analytics::grant_analyst_access;
use usher_projector::progress::{EndOffsets, StoredProgress};
use usher_projector::projection::skip;
use usher_projector::store::Store;
use usher_projector::view_rebuild::{RebuildError, ViewRebuild};

use super::restored::Deployment;
use crate::analytics::numbers::view_names;
use crate::contents::every_event::every_event;
use crate::storage::resumed::log_with_records;
use crate::support::fixtures::*;
use crate::support::harness::{WAIT, start_projections};
use crate::support::history::{LogEntry, PARTITION, records};

impl Deployment {
    async fn prepare(&self, log: &Arc<dyn Log>, store: Arc<dyn Store>) -> Result<ViewRebuild, RebuildError> {
        let servers = StoredProgress { queues: self.redis.queues(), pool: self.database.pool.clone() };
        ViewRebuild::prepare(&**log, 1, store, servers).await
    }

    async fn clear_all_views(&self, log: &Arc<dyn Log>) -> Vec<ViewRebuild> {
        let clear = async |store| {
            let rebuild = self.prepare(log, store).await.unwrap();
            rebuild.request().await.unwrap();
            rebuild.clear().await.unwrap();
            rebuild
        };
        join_all(self.stores().into_iter().map(clear)).await
    }
}

#[tokio::test]
async fn corrupt_views_are_repaired_and_analysts_see_which_are_incomplete() {
    let history = every_event().0;
    let log: Arc<dyn Log> = log_with_records(&records(&history)).await;
    let deployment = Deployment::built_from(&records(&history)).await;
    let database = &deployment.database;
    let intact = deployment.dump_contents(&history).await;
    grant_analyst_access(&database.pool, &database.name).await.unwrap();
    let analyst = database.connect_as_role(&database.name).await;
    let incomplete = async || -> Vec<String> {
        sqlx::query_scalar("SELECT analytics.rebuilding()").fetch_all(&analyst).await.unwrap()
    };

    let corrupt = "UPDATE bookings SET seats = '[]'; UPDATE directory_showings SET title = ''; DELETE FROM ticket_history";
    sqlx::raw_sql(corrupt).execute(&database.pool).await.unwrap();
    let mut connection = deployment.redis.client().get_connection().unwrap();
    for key in deployment.redis.keys(&mut connection).iter().filter(|key| key.ends_with(b":status")) {
        redis::cmd("DEL").arg(key).query::<()>(&mut connection).unwrap();
    }

    let rebuilds = deployment.clear_all_views(&log).await;
    assert_eq!(incomplete().await.len(), rebuilds.len() - 1, "all but the queue are in Postgres");

    let projections = start_projections(&log, deployment.stores(), &Arc::default());
    for rebuild in rebuilds {
        WAIT.until("the rebuild", async || {
            assert_eq!(projections.stopped(), [""; 0], "the projector must stay ready");
            rebuild.progress().await.unwrap().is_complete
        })
        .await;
    }
    projections.stop().await;

    assert_eq!(incomplete().await, [""; 0]);
    assert_eq!(deployment.dump_contents(&history).await, intact);
    deployment.database.remove().await;
}

/// Returns a view's rows as text, or `None` if it fails because of a rebuild.
async fn rows_unless_rebuilding(pool: &PgPool, view: &str) -> Option<Vec<String>> {
    let query = format!("SELECT v::text FROM analytics.{view} v ORDER BY 1");
    let rows = sqlx::query_scalar(AssertSqlSafe(query)).fetch_all(pool).await;
    rows.inspect_err(|error| assert!(error.to_string().contains("usher is rebuilding"), "{view}: {error}"))
        .ok()
}

#[tokio::test]
async fn during_a_rebuild_an_sql_view_either_fails_or_is_complete() {
    let records = records(&every_event().0);
    let log: Arc<dyn Log> = log_with_records(&records).await;
    let deployment = Deployment::built_from(&records).await;
    let pool = &deployment.database.pool;
    let mut complete = Vec::new();
    for view in view_names(&deployment.database).await {
        complete.push((rows_unless_rebuilding(pool, &view).await.unwrap(), view));
    }

    for store in deployment.stores() {
        let projection = store.projection();
        let rebuild = deployment.prepare(&log, store).await.unwrap();
        rebuild.request().await.unwrap();
        rebuild.clear().await.unwrap();

        let mut failing = Vec::new();
        for (expected, view) in &complete {
            match rows_unless_rebuilding(pool, view).await {
                Some(rows) => assert_eq!(&rows, expected, "{view} without {projection}"),
                None => failing.push(view.as_str()),
            }
        }
        let is_read_for_revenue = !["queue", "history", "demand"].contains(&projection);
        assert_eq!(failing.contains(&"booked_seats_v3"), is_read_for_revenue, "{projection}");

        let projections = start_projections(&log, deployment.stores(), &Arc::default());
        WAIT.until("the rebuild", async || rebuild.progress().await.unwrap().is_complete).await;
        projections.stop().await;
    }
    deployment.database.remove().await;
}

#[tokio::test]
async fn sql_views_fail_while_an_empty_database_fills_but_not_when_they_lag_afterwards() {
    let records = records(&every_event().0);
    let deployment = Deployment::built_from(&records[..5]).await;
    let is_served_with_log_end = async |end: usize| {
        for store in deployment.stores() {
            store.keep_ends(&EndOffsets { offsets: vec![end as u64], at: Timestamp::now() }).await.unwrap();
        }
        rows_unless_rebuilding(&deployment.database.pool, "booked_seats_v3").await.is_some()
    };
    assert!(!is_served_with_log_end(records.len()).await);

    deployment.run_projectors(&records, 1).await;

    assert!(is_served_with_log_end(records.len() + 1_000).await);
    deployment.database.remove().await;
}

#[tokio::test]
async fn the_checks_before_a_rebuild_find_lost_records_a_missing_projector_and_a_sale() {
    let mut history = to_history(open_queue_with([]));
    let on_sale: Arc<dyn Log> = log_with_records(&records(&history)).await;
    let deployment = Deployment::built_from(&records(&history)).await;
    let rebuild = deployment.prepare(&on_sale, deployment.stores().remove(0)).await.unwrap();
    assert!(!rebuild.are_all_openings_closed().await);
    assert!(matches!(rebuild.wait_for_projector(Duration::ZERO).await, Err(RebuildError::NoProjector)));

    history.extend(to_history([OpeningClosed { at: at(100) }.into()]));
    deployment.run_projectors(&records(&history), 1).await;
    assert!(rebuild.are_all_openings_closed().await);

    for store in deployment.stores() {
        assert!(matches!(
            deployment.prepare(&on_sale, store).await,
            Err(RebuildError::LostRecords(PARTITION))
        ));
    }
    deployment.database.remove().await;
}

#[tokio::test]
async fn the_rebuild_of_a_halted_view_reports_the_bad_record_and_completes_once_it_is_skipped() {
    let history = [to_history([opening_scheduled()]), vec![LogEntry::Garbage(opening())]].concat();
    let log: Arc<dyn Log> = log_with_records(&records(&history)).await;
    let deployment = Deployment::built_from(&[]).await;
    let projections = start_projections(&log, deployment.stores(), &Arc::default());
    for store in deployment.stores() {
        WAIT.until("the first halt", async || store.stopped(PARTITION).await.unwrap().is_some()).await;
    }

    let rebuilds = deployment.clear_all_views(&log).await;
    for (rebuild, store) in rebuilds.iter().zip(deployment.stores()) {
        WAIT.until("the second halt", async || {
            matches!(rebuild.progress().await, Err(RebuildError::Halted(..)))
        })
        .await;
        skip(&*log, &*store, PARTITION, 2, "ann", "garbage").await.unwrap();
    }

    for rebuild in rebuilds {
        WAIT.until("the rebuild", async || rebuild.progress().await.unwrap().is_complete).await;
    }
    projections.stop().await;
    deployment.database.remove().await;
}
