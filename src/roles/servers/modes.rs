//! Modes of Redis and Postgres in which they answer, but do not do what usher
//! needs. An operator is told which, and what to do.

use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tracing::{info, warn};
use usher_http::server::Readiness;
use usher_projector::checkpoints::shares_sessions;
use usher_projector::queue::redis::RedisQueues;
use usher_reach::database::Database;
use usher_runtime::RoleError;

/// How often the servers are asked.
const ASK_EVERY: Duration = Duration::from_secs(10);

const POOLER: &str = "Postgres is behind a pooler in transaction mode, where one client could execute \
     another's statements: use session pooling (PgBouncer: `pool_mode = session`, and a restart), or \
     connect to Postgres directly";

/// Says, from now on, when Redis runs in a mode that harms views. The process
/// stays ready: what can be served still is.
pub(crate) fn watch_redis(queues: RedisQueues, readiness: Readiness, stop: CancellationToken) {
    let asked = queues.clone();
    let policy = move || {
        let queues = asked.clone();
        async move { queues.evicts().await.map(|policy| policy.as_deref().map(eviction)) }
    };
    watch("redis-memory", Readiness::set_in_part, readiness.clone(), stop.clone(), policy);
    let shards = move || {
        let queues = queues.clone();
        async move { queues.shards().await.map(|shards| (shards > 1).then(|| sharded(shards))) }
    };
    watch("redis-shards", Readiness::set_in_part, readiness, stop, shards);
}

/// Says, from now on, when a pooler gives each transaction another session. The
/// process is not ready then: a statement may run that another client prepared.
pub(crate) fn watch_pooler(database: Database, readiness: Readiness, stop: CancellationToken) {
    let sessions = move || {
        let database = database.clone();
        async move { shares_sessions(&database).await.map(|shared| shared.then(|| POOLER.to_owned())) }
    };
    let close = |readiness: &Readiness, part, fault| readiness.set(part, Err(fault));
    watch("postgres-pooler", close, readiness, stop, sessions);
}

/// Refuses a pooler that gives each transaction another session: a lock that is
/// taken over it may stay for good.
pub(crate) async fn refuse_shared_sessions(database: &Database) -> Result<(), RoleError> {
    match shares_sessions(database).await {
        Ok(true) => Err(RoleError::Other(POOLER.to_owned())),
        // What keeps us from asking is told better by what comes next.
        Ok(false) | Err(_) => Ok(()),
    }
}

fn eviction(policy: &str) -> String {
    format!(
        "Redis evicts keys, including queue views, when its memory is full (maxmemory-policy is {policy}): \
         `CONFIG SET maxmemory-policy noeviction`"
    )
}

fn sharded(shards: u32) -> String {
    format!(
        "Redis is a cluster of {shards} shards, which is not supported: set redis.url to a server that has \
         all keys, a primary with or without replicas"
    )
}

/// Asks for what is wrong with `part`, again and again. What cannot be told is as
/// it was: whether a server is there is looked at elsewhere, and not everybody
/// may ask it this.
fn watch<F, E>(
    part: &'static str,
    tell: fn(&Readiness, &'static str, String),
    readiness: Readiness,
    stop: CancellationToken,
    ask: impl Fn() -> F + Send + 'static,
) where
    F: Future<Output = Result<Option<String>, E>> + Send,
    E: Send,
{
    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let mut known = None;
        loop {
            if let Ok(fault) = ask().await {
                match &fault {
                    Some(fault) => tell(&readiness, part, fault.clone()),
                    None => readiness.set(part, Ok(())),
                }
                if fault != known {
                    match &fault {
                        Some(fault) => warn!("{fault}"),
                        None => info!(part, "component is healthy"),
                    }
                    known = fault;
                }
            }
            tokio::time::sleep(ASK_EVERY).await;
        }
    }));
}
