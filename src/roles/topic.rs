//! Monitors the log's Kafka topic while a role runs, because anyone with rights on the brokers can change it
//! at any time.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use futures::future::join_all;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::{debug, error, info, warn};
use usher_http::server::Readiness;
use usher_log::kafka::{KafkaLog, TopicAdminError, TopicClient, TopicInfo};
use usher_log::{Log, ReadError};

/// The interval between topic checks; well below the five minutes between brokers' deletion runs.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// The delay before a topic that seems to be missing is checked once more.
const MISSING_RECHECK_DELAY: Duration = Duration::from_secs(1);

/// The reason that the log could lose records, if there is one.
pub(crate) type DataLossRisk = Option<String>;

/// The conditions under which nothing may be written to the log.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct LogRisks {
    pub(crate) may_lose_records: bool,
    pub(crate) has_lost_records: bool,
}

/// The result of checking the log's topic.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct TopicHealth {
    data_loss_risk: DataLossRisk,
    /// A problem that does not endanger the log, but would prevent a role from starting.
    startup_error: Option<String>,
    /// Settings that do not endanger the log, but are not recommended.
    warnings: Vec<String>,
    /// The largest record value that the topic accepts, if that is known.
    max_record_bytes: Option<usize>,
}

impl TopicHealth {
    fn healthy(facts: &TopicInfo) -> Self {
        Self {
            warnings: facts.warnings.iter().map(ToString::to_string).collect(),
            max_record_bytes: Some(facts.max_record_bytes()),
            ..Self::default()
        }
    }
}

/// Keeps `readiness` updated with the health of the log's topic, starting from `facts`, and
/// `max_record_bytes` with its size limit. A risk of data loss is reported to `risks`.
pub(crate) fn spawn_monitor(
    log: Arc<KafkaLog>,
    facts: &TopicInfo,
    max_record_bytes: Arc<AtomicUsize>,
    risks: watch::Sender<LogRisks>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    let mut previous = TopicHealth::healthy(facts);
    let partitions = facts.partitions;
    max_record_bytes.store(facts.max_record_bytes(), Ordering::Relaxed);

    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let client = log.topic_client();
        loop {
            match check_topic(&client, &*log, partitions).await {
                Ok(current) => {
                    if let Some(limit) = current.max_record_bytes {
                        max_record_bytes.store(limit, Ordering::Relaxed);
                    }
                    if current != previous {
                        log_changes(&current, &previous);
                    }

                    match (&current.data_loss_risk, &current.startup_error) {
                        (Some(why), _) => readiness.set("topic", Err(why.clone())),
                        (None, Some(why)) => readiness.set_degraded("topic", why.clone()),
                        (None, None) => readiness.set("topic", Ok(())),
                    }

                    let is_at_risk = current.data_loss_risk.is_some();
                    risks.send_if_modified(|risks| {
                        std::mem::replace(&mut risks.may_lose_records, is_at_risk) != is_at_risk
                    });
                    previous = current;
                }
                // Do not report this error, because a separate task monitors whether the brokers are
                // reachable.
                Err(fault) => debug!(%fault, "cannot inspect the topic now"),
            }

            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }));
}

async fn check_topic(
    client: &TopicClient,
    log: &dyn Log,
    partitions: u32,
) -> Result<TopicHealth, TopicAdminError> {
    let checked = match client.check().await {
        // A broker that has just started may not know every topic yet.
        Err(TopicAdminError::Missing(_)) => {
            tokio::time::sleep(MISSING_RECHECK_DELAY).await;
            client.check().await
        }
        checked => checked,
    };

    let mut current = match checked {
        Ok(facts) => TopicHealth::healthy(&facts),
        Err(TopicAdminError::Missing(topic)) => TopicHealth {
            data_loss_risk: Some(format!(
                "the topic `{topic}` is gone, and the log with it: restore it from a backup with `usher \
                 log copy`, or stop all roles and start a new log with `usher migrate`"
            )),
            ..TopicHealth::default()
        },
        Err(fault) if fault.loses_the_log() => {
            TopicHealth { data_loss_risk: Some(fault.to_string()), ..TopicHealth::default() }
        }
        Err(fault @ TopicAdminError::Unfit { .. }) => TopicHealth {
            startup_error: Some(fault.to_string()),
            max_record_bytes: fault.max_record_bytes(),
            ..TopicHealth::default()
        },
        Err(fault) => return Err(fault),
    };

    if current.data_loss_risk.is_none() {
        current.data_loss_risk = find_truncated_partitions(log, partitions).await;
    }
    Ok(current)
}

/// Describes every partition whose first records were deleted.
pub(crate) async fn find_truncated_partitions(log: &dyn Log, partitions: u32) -> DataLossRisk {
    let ends = join_all((0..partitions).map(|partition| log.end(partition))).await;
    let truncated = ends.into_iter().filter_map(|end| match end {
        Err(ReadError::Terminal(why)) => Some(why),
        Ok(_) | Err(ReadError::Retryable(_)) => None,
    });
    let truncated: Vec<String> = truncated.collect();
    (!truncated.is_empty()).then(|| truncated.join("; "))
}

/// Logs the differences between two topic checks.
fn log_changes(current: &TopicHealth, previous: &TopicHealth) {
    if current.data_loss_risk != previous.data_loss_risk {
        match &current.data_loss_risk {
            Some(why) => error!(why, "the log is at risk of data loss; refusing writes"),
            None => info!("the log's topic is configured correctly again"),
        }
    }
    if current.startup_error != previous.startup_error
        && let Some(why) = &current.startup_error
    {
        error!(why, "the log's topic was changed: no role would start now");
    }
    for warning in current.warnings.iter().filter(|warning| !previous.warnings.contains(warning)) {
        warn!(warning, "the log's topic is misconfigured");
    }
}

#[cfg(test)]
mod tests {
    use usher_log::simulated::SimulatedLog;

    use super::*;

    #[tokio::test]
    async fn only_a_terminal_read_error_counts_as_lost_records() {
        let log = SimulatedLog::new(3).node(0);
        assert_eq!(find_truncated_partitions(&log, 3).await, None);
        assert!(find_truncated_partitions(&log, 5).await.unwrap().starts_with("there is no partition"));
    }
}
