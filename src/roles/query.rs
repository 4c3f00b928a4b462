//! The query role, which serves queries from Redis and Postgres.

use std::sync::Arc;

use tracing::info;
use usher_config::Config;
use usher_http::server::{ApiGate, Readiness};
use usher_outbound::database::Database;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::rebuild::read_generations;
use usher_projector::demand::PostgresDemand;
use usher_projector::directory::postgres::PostgresDirectory;
use usher_projector::history::postgres::PostgresHistory;
use usher_projector::progress::StoredProgress;
use usher_projector::projection::Announcer;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_projector::till::PostgresTill;
use usher_query::views::rebuilds::watch_rebuilds_together;
use usher_query::{QueryState, Readers};
use usher_runtime::listener::ServerLayers;
use usher_runtime::shutdown::Shutdown;
use usher_runtime::{RoleError, connect, key_rings, listener, metrics};

use super::capabilities::{self, Service};
use super::staff::StaffRoutes;
use super::{health, servers, shared};

/// Runs the query role until shutdown.
pub(crate) async fn run(config: Config, shutdown: Shutdown) -> Result<(), RoleError> {
    let stop = shutdown.stop.clone();
    let queues = connect::redis_queues(&config)?;
    let pool = connect::postgres(&config)?;
    let queues = queues.with_archive(pool.clone());
    let bookings = PostgresBookings::new(pool.clone());
    let keys = key_rings::api_keys(&config, Vec::new())?;

    let listener = listener::listen(&config, 8082).await?;
    let metrics = metrics::start()?;

    let readiness = Readiness::default();
    servers::watch_store("redis", Arc::new(queues.clone()), readiness.clone(), stop.clone());
    // Postgres is optional for readiness, because the waiting room needs only Redis.
    servers::watch_optional_store("postgres", Arc::new(bookings.clone()), readiness.clone(), stop.clone());
    servers::watch_pooler(pool.clone(), readiness.clone(), stop.clone());

    let announcer = Announcer::default();
    let client = connect::redis_client(&config)?;
    let listening = tokio::spawn(redis::listen(client, config.redis.prefix.clone(), announcer.clone()));
    let checking = check_partitions(queues.clone(), config.log.partitions);
    let staff = StaffRoutes::with_database(Some(pool.clone()), "query", keys.clone(), &config)?;

    let readers = Readers {
        queues: Arc::new(queues.clone()),
        bookings: Arc::new(bookings.clone()),
        hall_histories: Arc::new(bookings),
        directory: Arc::new(PostgresDirectory::new(pool.clone())),
        till: Arc::new(PostgresTill::new(pool.clone())),
        demand: Arc::new(PostgresDemand::new(pool.clone())),
        histories: Arc::new(PostgresHistory::new(pool.clone())),
        progress: Arc::new(StoredProgress { queues: queues.clone(), pool: pool.clone() }),
    };
    let state = QueryState::new(readers, announcer, keys, shared::query_config(&config), stop.clone());

    state.watch_rebuilds(queues, readiness.clone());
    watch_postgres_rebuilds(&state, pool, config.log.partitions, readiness.clone());

    let staff = StaffRoutes { views: Some(state.clone()), ..staff };
    let (routes, mut openapi) = usher_query::router(state);
    // Document the command routes too, because a proxy that routes by HTTP method sends requests for the API
    // documentation to `query`.
    openapi.merge(usher_command::http::openapi_document());
    let layers = ServerLayers { readiness, gate: ApiGate::new(true), metrics };
    let (staff_routes, staff_openapi) = staff.router(&config, &layers, &stop).await?;
    usher_http::openapi::merge(&mut openapi, staff_openapi);
    let routes = routes.merge(staff_routes).merge(crate::pages::router(&config.pages));

    capabilities::log_disabled(Service::Query, &config);
    let serving = listener::serve(&config, listener, routes, openapi, layers, shutdown);
    let checking = async {
        let checked = stop.run_until_cancelled(checking).await.unwrap_or(Ok(()));
        if checked.is_err() {
            stop.cancel();
        }
        checked
    };
    let (served, checked) = tokio::join!(serving, checking);

    listening.abort();
    served.and(checked)?;
    info!("stopped");
    Ok(())
}

/// Follows the rebuilds of the Postgres views that queries read.
fn watch_postgres_rebuilds(state: &QueryState, pool: Database, partitions: u32, readiness: Readiness) {
    const VIEWS: &[&str] = &["booking", "history", "analytics", "till", "directory", "demand"];
    let read = move || {
        let pool = pool.clone();
        async move { read_generations(&pool, VIEWS, partitions).await }
    };
    watch_rebuilds_together(state, VIEWS.to_vec(), read, readiness);
}

/// Waits until Redis has the partition count of the log that the views were built from, and fails if it is
/// not the `configured` one. With a wrong count, `?after=` queries would wait on the wrong partition.
async fn check_partitions(queues: RedisQueues, configured: u32) -> Result<(), RoleError> {
    loop {
        match queues.partitions().await {
            Ok(Some(actual)) if actual == configured => return Ok(()),
            Ok(Some(actual)) => {
                return Err(RoleError::Setting(format!(
                    "log.partitions: the views were built from a log with {actual} partitions, but \
                     {configured} are configured"
                )));
            }
            // Nothing has been projected yet, or Redis is unavailable, which the readiness check reports.
            Ok(None) | Err(_) => tokio::time::sleep(health::CHECK_INTERVAL).await,
        }
    }
}
