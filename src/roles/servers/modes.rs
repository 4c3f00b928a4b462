//! Detects Redis and Postgres configurations in which they respond but do not behave as usher needs, and
//! tells the operator how to fix them.

use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_http::server::Readiness;
use usher_outbound::database::Database;
use usher_projector::checkpoints::shares_sessions;
use usher_projector::queue::redis::RedisQueues;
use usher_runtime::RoleError;

/// The interval between checks of the servers' configuration.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);

const TRANSACTION_POOLER_MESSAGE: &str = "Postgres is behind a pooler in transaction mode, where one client could execute \
     another's statements: use session pooling (PgBouncer: `pool_mode = session`, and a restart), or \
     connect to Postgres directly";

/// Reports to `readiness` while Redis evicts keys or is sharded, which harms the views. The process stays
/// ready and serves what it can.
pub(crate) fn watch_redis(queues: RedisQueues, readiness: Readiness, stop: CancellationToken) {
    let policy_queues = queues.clone();
    let policy = move || {
        let queues = policy_queues.clone();
        async move { queues.unsafe_eviction_policy().await.map(|policy| policy.as_deref().map(eviction_message)) }
    };
    spawn_config_monitor("redis-memory", Readiness::set_degraded, readiness.clone(), stop.clone(), policy);
    let shards = move || {
        let queues = queues.clone();
        async move { queues.shard_count().await.map(|shards| (shards > 1).then(|| sharding_message(shards))) }
    };
    spawn_config_monitor("redis-shards", Readiness::set_degraded, readiness, stop, shards);
}

/// Reports to `readiness` while a pooler gives each transaction a different session. The process is then
/// unready, because it could execute a statement that another client prepared.
pub(crate) fn watch_pooler(database: Database, readiness: Readiness, stop: CancellationToken) {
    let sessions = move || {
        let database = database.clone();
        async move {
            shares_sessions(&database)
                .await
                .map(|shared| shared.then(|| TRANSACTION_POOLER_MESSAGE.to_owned()))
        }
    };
    let set_unready = |readiness: &Readiness, part, fault| readiness.set(part, Err(fault));
    spawn_config_monitor("postgres-pooler", set_unready, readiness, stop, sessions);
}

/// Fails if a pooler gives each transaction a different session, because a lock taken through it might never
/// be released.
pub(crate) async fn refuse_shared_sessions(database: &Database) -> Result<(), RoleError> {
    match shares_sessions(database).await {
        Ok(true) => Err(RoleError::Other(TRANSACTION_POOLER_MESSAGE.to_owned())),
        // Ignore a failed check, because the next query reports the cause more clearly.
        Ok(false) | Err(_) => Ok(()),
    }
}

fn eviction_message(policy: &str) -> String {
    format!(
        "Redis evicts keys, including queue views, when its memory is full (maxmemory-policy is {policy}): \
         `CONFIG SET maxmemory-policy noeviction`"
    )
}

fn sharding_message(shards: u32) -> String {
    format!(
        "Redis is a cluster of {shards} shards, which is not supported: set redis.url to a server that has \
         all keys, a primary with or without replicas"
    )
}

/// Periodically runs `check` and reports its result for `part`. A failed check leaves the status unchanged,
/// because reachability is monitored elsewhere and the user may lack permission for the check.
fn spawn_config_monitor<F, E>(
    part: &'static str,
    report: fn(&Readiness, &'static str, String),
    readiness: Readiness,
    stop: CancellationToken,
    check: impl Fn() -> F + Send + 'static,
) where
    F: Future<Output = Result<Option<String>, E>> + Send,
    E: Send,
{
    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let mut previous = None;
        loop {
            if let Ok(fault) = check().await {
                match &fault {
                    Some(fault) => report(&readiness, part, fault.clone()),
                    None => readiness.set(part, Ok(())),
                }

                if fault != previous {
                    match &fault {
                        Some(fault) => warn!("{fault}"),
                        None => info!(part, "component is healthy"),
                    }
                    previous = fault;
                }
            }

            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }));
}
