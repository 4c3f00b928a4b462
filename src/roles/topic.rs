//! The log's topic, looked at for as long as a role runs: who has rights on
//! the brokers may change it at any time.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use futures::future::join_all;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::{debug, error, info, warn};
use usher_http::server::Readiness;
use usher_log::kafka::{AdminFault, KafkaLog, TopicClient, TopicFacts};
use usher_log::{Log, ReadError};

/// How often it is looked at. Brokers look every five minutes, by their
/// defaults, for what they may delete.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// A topic that is missing is looked for once more after this.
const MISSING_FOR: Duration = Duration::from_secs(1);

/// What keeps the log from being kept, while something does.
pub(crate) type Danger = Option<String>;

/// How the topic was when it was last looked at.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Seen {
    danger: Danger,
    /// The log is kept, but a start would be refused.
    unfit: Option<String>,
    /// The log is kept, but is not as well off as it should be.
    warnings: Vec<String>,
    /// The largest record value that the topic accepts, if that is known.
    max_record_bytes: Option<usize>,
}

impl Seen {
    fn fit(facts: &TopicFacts) -> Self {
        Self {
            warnings: facts.warnings.iter().map(ToString::to_string).collect(),
            max_record_bytes: Some(facts.max_record_bytes()),
            ..Self::default()
        }
    }
}

/// Notes in `readiness`, from now on, whether the log's topic is fit for it; at
/// the start it was as `facts` say. What comes out says whether the log is in
/// danger: nothing may be written to it then. `max_record_bytes` follows the topic's limit.
pub(crate) fn look_after(
    log: Arc<KafkaLog>,
    facts: &TopicFacts,
    max_record_bytes: Arc<AtomicUsize>,
    readiness: Readiness,
    stop: CancellationToken,
) -> watch::Receiver<Danger> {
    let (tell, told) = watch::channel(None);
    let (mut known, partitions) = (Seen::fit(facts), facts.partitions);
    max_record_bytes.store(facts.max_record_bytes(), Ordering::Relaxed);
    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let client = log.topic_client();
        loop {
            match look(&client, &*log, partitions).await {
                Ok(seen) => {
                    if let Some(limit) = seen.max_record_bytes {
                        max_record_bytes.store(limit, Ordering::Relaxed);
                    }
                    if seen != known {
                        say(&seen, &known);
                    }
                    match (&seen.danger, &seen.unfit) {
                        (Some(why), _) => readiness.set("topic", Err(why.clone())),
                        (None, Some(why)) => readiness.set_in_part("topic", why.clone()),
                        (None, None) => readiness.set("topic", Ok(())),
                    }
                    tell.send_if_modified(|danger| {
                        let is_news = *danger != seen.danger;
                        danger.clone_from(&seen.danger);
                        is_news
                    });
                    known = seen;
                }
                // Whether brokers are there is looked at elsewhere.
                Err(fault) => debug!(%fault, "cannot inspect the topic now"),
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    }));
    told
}

async fn look(client: &TopicClient, log: &dyn Log, partitions: u32) -> Result<Seen, AdminFault> {
    let checked = match client.check().await {
        // A broker that has just started may not know every topic yet.
        Err(AdminFault::Missing(_)) => {
            tokio::time::sleep(MISSING_FOR).await;
            client.check().await
        }
        checked => checked,
    };
    let mut seen = match checked {
        Ok(facts) => Seen::fit(&facts),
        Err(AdminFault::Missing(topic)) => Seen {
            danger: Some(format!(
                "the topic `{topic}` is gone, and the log with it: restore it from a backup with `usher \
                 log copy`, or stop all roles and start a new log with `usher migrate`"
            )),
            ..Seen::default()
        },
        Err(fault) if fault.loses_the_log() => Seen { danger: Some(fault.to_string()), ..Seen::default() },
        Err(fault @ AdminFault::Unfit { .. }) => Seen {
            unfit: Some(fault.to_string()),
            max_record_bytes: fault.max_record_bytes(),
            ..Seen::default()
        },
        Err(fault) => return Err(fault),
    };
    if seen.danger.is_none() {
        seen.danger = what_is_gone(log, partitions).await;
    }
    Ok(seen)
}

/// Names every partition whose beginning was deleted.
pub(crate) async fn what_is_gone(log: &dyn Log, partitions: u32) -> Danger {
    let ends = join_all((0..partitions).map(|partition| log.end(partition))).await;
    let gone = ends.into_iter().filter_map(|end| match end {
        Err(ReadError::Terminal(why)) => Some(why),
        Ok(_) | Err(ReadError::Retryable(_)) => None,
    });
    let gone: Vec<String> = gone.collect();
    (!gone.is_empty()).then(|| gone.join("; "))
}

/// Logs what changed.
fn say(seen: &Seen, known: &Seen) {
    if seen.danger != known.danger {
        match &seen.danger {
            Some(why) => error!(why, "the log is at risk of data loss; refusing writes"),
            None => info!("the log's topic is configured correctly again"),
        }
    }
    if seen.unfit != known.unfit
        && let Some(why) = &seen.unfit
    {
        error!(why, "the log's topic was changed: no role would start now");
    }
    for warning in seen.warnings.iter().filter(|warning| !known.warnings.contains(warning)) {
        warn!(warning, "the log's topic is misconfigured");
    }
}

#[cfg(test)]
mod tests {
    use usher_log::simulated::SimulatedLog;

    use super::*;

    #[tokio::test]
    async fn a_log_that_has_its_beginning_is_in_no_danger() {
        let log = SimulatedLog::new(3).node(0);
        assert_eq!(what_is_gone(&log, 3).await, None);
        assert!(what_is_gone(&log, 5).await.unwrap().starts_with("there is no partition"));
    }
}
