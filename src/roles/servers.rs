//! Waits for the servers that the distributed roles need, and watches their health.

mod modes;

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{FutureExt, join_all, select_ok};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};
use usher_command::writer::{self, StartError};
use usher_http::server::Readiness;
use usher_log::kafka::{KafkaConfig, TopicAdminError, TopicClient, TopicInfo};
use usher_log::{Log, ReadError};
use usher_projector::store::Store;
use usher_runtime::RoleError;

pub(crate) use self::modes::{refuse_shared_sessions, watch_pooler, watch_redis};
use crate::roles::topic;

/// The interval between server reachability checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The time after which a server that has not responded counts as unreachable.
const CHECK_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a check waits for its reserved connection before it also tries the shared pool.
const FALLBACK_DELAY: Duration = Duration::from_secs(1);

/// Waits until the Kafka topic exists and is configured safely. Returns `None` if `stop` is cancelled first.
///
/// It waits while Kafka is unavailable or the topic is missing, but fails if the topic's settings could lose
/// records.
pub(crate) async fn wait_for_topic(
    kafka: &KafkaConfig,
    readiness: &Readiness,
    stop: &CancellationToken,
) -> Result<Option<TopicInfo>, RoleError> {
    // Reuse one client for all attempts, so that it logs each error only once.
    let client = TopicClient::connect(kafka).map_err(|fault| RoleError::Other(fault.to_string()))?;

    let mut last_reason = String::new();
    loop {
        match client.check_at_start().await {
            Ok(facts) => {
                readiness.set("kafka", Ok(()));
                return Ok(Some(facts));
            }
            Err(fault @ TopicAdminError::Unfit { .. }) => return Err(RoleError::Other(fault.to_string())),
            Err(fault) => {
                let reason = fault.to_string();
                readiness.set("kafka", Err(reason.clone()));
                if last_reason != reason {
                    warn!(reason, "waiting for Kafka and its topic (`usher migrate` creates it)");
                    last_reason = reason;
                }
            }
        }

        tokio::select! {
            () = tokio::time::sleep(CHECK_INTERVAL) => {}
            () = stop.cancelled() => return Ok(None),
        }
    }
}

/// Checks that the log's first records still exist and that it has the configured number of partitions,
/// retrying while it is unreadable. Returns false if `stop` is cancelled first.
pub(crate) async fn check_partition_count(
    log: &dyn Log,
    configured: u32,
    stop: &CancellationToken,
) -> Result<bool, RoleError> {
    if let Some(gone) = topic::find_truncated_partitions(log, configured).await {
        return Err(RoleError::Other(gone));
    }

    let mut has_warned = false;
    loop {
        match writer::check_partition_count(log, configured).await {
            Ok(()) => return Ok(true),
            Err(StartError::Read(ReadError::Retryable(reason))) if has_warned => debug!(reason, "retrying"),
            Err(StartError::Read(ReadError::Retryable(reason))) => {
                warn!(reason, "the log cannot be read; retrying");
                has_warned = true;
            }
            Err(error) => return Err(error.into()),
        }

        tokio::select! {
            () = tokio::time::sleep(CHECK_INTERVAL) => {}
            () = stop.cancelled() => return Ok(false),
        }
    }
}

/// Keeps `readiness` updated with whether the log is reachable. All partitions are checked, because each has
/// its own leader. The returned channel has the same result.
pub(crate) fn watch_log(
    log: Arc<dyn Log>,
    partitions: u32,
    readiness: Readiness,
    stop: CancellationToken,
) -> watch::Receiver<bool> {
    spawn_reachability_monitor("kafka", Criticality::Required, readiness, stop, move || {
        let log = Arc::clone(&log);
        async move { check_log_reachable(&*log, partitions).await }
    })
}

/// Reads every partition's end offset, and names the first that fails.
async fn check_log_reachable(log: &dyn Log, partitions: u32) -> Result<(), String> {
    let ends = join_all((0..partitions).map(|partition| log.end(partition))).await;
    for (partition, end) in ends.into_iter().enumerate() {
        end.map_err(|error| format!("partition {partition}: {error}"))?;
    }
    Ok(())
}

/// Keeps `readiness` updated with whether a view's store is reachable.
pub(crate) fn watch_store(
    part: &'static str,
    store: Arc<dyn Store>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    spawn_reachability_monitor(part, Criticality::Required, readiness, stop, move || {
        check_store_reachable(Arc::clone(&store))
    });
}

/// Like `watch_store`, for a store with a reserved connection. The store is reachable if either that connection or
/// the shared pool responds: stalled views can hold the whole pool, and a server or pooler at its connection limit
/// can refuse the reserved connection although the pool's open connections still work.
pub(crate) fn watch_store_with_reserve(
    part: &'static str,
    reserved: Arc<dyn Store>,
    shared: Arc<dyn Store>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    spawn_reachability_monitor(part, Criticality::Required, readiness, stop, move || {
        with_fallback(
            check_store_reachable(Arc::clone(&reserved)),
            check_store_reachable(Arc::clone(&shared)),
        )
    });
}

/// Succeeds as soon as either check does. `fallback` starts only if `check` has not succeeded by `FALLBACK_DELAY`.
async fn with_fallback(
    check: impl Future<Output = Result<(), String>> + Send,
    fallback: impl Future<Output = Result<(), String>> + Send,
) -> Result<(), String> {
    let delayed = tokio::time::sleep(FALLBACK_DELAY).then(|()| fallback);
    select_ok([check.boxed(), delayed.boxed()]).await.map(drop)
}

/// Like `watch_store`, for a store that the role can do without: an outage is reported, but the role stays
/// ready.
pub(crate) fn watch_optional_store(
    part: &'static str,
    store: Arc<dyn Store>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    spawn_reachability_monitor(part, Criticality::Optional, readiness, stop, move || {
        check_store_reachable(Arc::clone(&store))
    });
}

async fn check_store_reachable(store: Arc<dyn Store>) -> Result<(), String> {
    store.checkpoint(0).await.map(drop).map_err(|error| error.to_string())
}

/// Whether a server's outage makes the role unready.
#[derive(Clone, Copy)]
enum Criticality {
    Required,
    Optional,
}

fn spawn_reachability_monitor<F>(
    part: &'static str,
    criticality: Criticality,
    readiness: Readiness,
    stop: CancellationToken,
    check: impl Fn() -> F + Send + 'static,
) -> watch::Receiver<bool>
where
    F: Future<Output = Result<(), String>> + Send,
{
    let (is_reachable, watcher) = watch::channel(true);
    readiness.set(part, Err("not reached yet".to_owned()));

    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let mut was_reachable = None;
        loop {
            let result = run_check(check()).await;
            if was_reachable != Some(result.is_ok()) {
                match &result {
                    Ok(()) => info!(part, "the server is reachable"),
                    Err(reason) => warn!(part, reason, "the server cannot be reached; retrying"),
                }
                was_reachable = Some(result.is_ok());
                is_reachable.send_replace(result.is_ok());
            }

            match (result, criticality) {
                (Err(reason), Criticality::Optional) => readiness.set_degraded(part, reason),
                (result, _) => readiness.set(part, result),
            }
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }));

    watcher
}

/// Turns a timeout or a panic into a failed check. sqlx can panic on a row of another client's statement, which a
/// transaction-mode pooler may deliver, and readiness would then keep its last result forever.
async fn run_check(check: impl Future<Output = Result<(), String>>) -> Result<(), String> {
    match tokio::time::timeout(CHECK_TIMEOUT, AssertUnwindSafe(check).catch_unwind()).await {
        Ok(Ok(result)) => result,
        Ok(Err(_)) => Err("the check panicked; the log has the cause".to_owned()),
        Err(_) => Err(format!("no response within {CHECK_TIMEOUT:?}")),
    }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use usher_log::simulated::SimulatedLog;

    use super::*;

    #[tokio::test]
    async fn the_reachability_error_names_the_unreachable_partition() {
        let log = SimulatedLog::new(3).node(0);
        assert_eq!(check_log_reachable(&log, 3).await, Ok(()));
        let error_text = check_log_reachable(&log, 5).await.unwrap_err();
        assert!(error_text.starts_with("partition 3: "), "{error_text}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_store_is_reachable_if_either_its_reserved_connection_or_its_pool_responds() {
        let refused = || ready(Err("too many connections".to_owned()));
        assert_eq!(with_fallback(ready(Ok(())), pending()).await, Ok(()));
        assert_eq!(with_fallback(pending(), ready(Ok(()))).await, Ok(()));
        assert_eq!(with_fallback(refused(), ready(Ok(()))).await, Ok(()));
        assert_eq!(with_fallback(refused(), refused()).await, refused().await);
    }

    #[tokio::test(start_paused = true)]
    async fn the_pool_is_not_used_while_the_reserved_connection_responds() {
        let reserved = tokio::time::sleep(FALLBACK_DELAY / 2).map(Ok);
        assert_eq!(with_fallback(reserved, async { panic!("the pool was used") }).await, Ok(()));
    }

    #[tokio::test]
    async fn a_check_that_panics_fails() {
        let error_text = run_check(async { panic!("a row of another statement") }).await.unwrap_err();
        assert!(error_text.contains("panicked"), "{error_text}");
    }
}
