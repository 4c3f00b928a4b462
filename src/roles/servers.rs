//! The servers that the distributed roles need.

mod brokers;
mod modes;

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use secrecy::{ExposeSecret, SecretString};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};
use usher_command::writer::{self, StartError};
use usher_http::server::Readiness;
use usher_log::kafka::{AdminFault, KafkaConfig, TopicClient, TopicFacts};
use usher_log::{Log, ReadError};
use usher_projector::checkpoints;
use usher_projector::queue::redis::{self, RedisQueues};
use usher_projector::store::Store;
use usher_reach::database::{self, Database};
use usher_reach::renewed::Renewed;
use usher_reach::trust;

use crate::config::{Config, ConfigError};
use crate::roles::{RoleError, topic};

pub(crate) use self::brokers::kafka;
pub(crate) use self::modes::{refuse_shared_sessions, watch_pooler, watch_redis};

/// How often to look whether a server is there.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// How long a look may take: who says nothing is not there.
const SEEN_WITHIN: Duration = Duration::from_secs(10);

/// What `make` makes of the settings, now and whenever a secret in them is renewed.
fn renewed<T: Send + Sync + 'static>(
    config: &Config,
    make: impl Fn(&Config) -> Result<T, RoleError> + Send + 'static,
) -> Result<Renewed<T>, RoleError> {
    let value = Renewed::new(make(config)?, config.renewal.renewals());
    let renewing = value.clone();
    config.renewal.follow(make, move |value| renewing.replace(value));
    Ok(value)
}

/// How Redis is reached.
pub(crate) fn redis_client(config: &Config) -> Result<Renewed<::redis::Client>, RoleError> {
    renewed(config, |config| {
        let redis = &config.redis;
        if redis.url.expose_secret().is_empty() {
            return Err(ConfigError::Missing("redis.url", "REDIS__URL").into());
        }
        let identity = identity("redis", &redis.certificate_file, &redis.key_file)?;
        let login = redis::Login {
            username: redis.username.expose_secret(),
            password: redis.password.expose_secret(),
            identity: identity.as_ref().map(|(certificate, key)| (&**certificate, key.expose_secret())),
        };
        redis::client_with(redis.url.expose_secret(), &login)
            .map_err(|error| RoleError::Setting(format!("redis.url: {error}")))
    })
}

/// Our own certificate and its key, if there is one.
pub(crate) fn identity(
    section: &str,
    certificate: &str,
    key: &SecretString,
) -> Result<Option<(String, SecretString)>, RoleError> {
    let read = |name: &str, place: &str| {
        let wrong = |error| RoleError::Setting(format!("{section}.{name}: {error}"));
        trust::read_pem(place).map_err(wrong)
    };
    match (certificate, key.expose_secret()) {
        ("", "") => Ok(None),
        ("", _) | (_, "") => Err(RoleError::Setting(format!(
            "{section}.certificate_file and {section}.key_file are needed together"
        ))),
        (certificate, key) => {
            Ok(Some((read("certificate_file", certificate)?, read("key_file", key)?.into())))
        }
    }
}

/// The queue views in Redis.
pub(crate) fn queues(config: &Config) -> Result<RedisQueues, RoleError> {
    RedisQueues::new(redis_client(config)?, &config.redis.prefix)
        .map_err(|error| RoleError::Setting(format!("redis.url: {error}")))
}

/// The database.
pub(crate) fn postgres(config: &Config) -> Result<Database, RoleError> {
    let server = renewed(config, |config| {
        let postgres = &config.postgres;
        if postgres.url.expose_secret().is_empty() {
            return Err(ConfigError::Missing("postgres.url", "POSTGRES__URL").into());
        }
        let (username, password) = (postgres.username.expose_secret(), postgres.password.expose_secret());
        database::options(postgres.url.expose_secret(), username, password)
            .map_err(|error| RoleError::Setting(format!("postgres.url: {error}")))
    })?;
    Ok(checkpoints::database(server, config.postgres.max_connections))
}

/// Waits until the topic is there and fit for the log. None: told to stop.
///
/// Kafka being away, or the topic not made yet, is waited for; a topic with
/// settings that could lose records is refused.
pub(crate) async fn wait_for_topic(
    kafka: &KafkaConfig,
    readiness: &Readiness,
    stop: &CancellationToken,
) -> Result<Option<TopicFacts>, RoleError> {
    // One client for all looks: it tells the same thing once.
    let client = TopicClient::connect(kafka).map_err(|fault| RoleError::Other(fault.to_string()))?;
    let mut told = String::new();
    loop {
        match client.check_at_start().await {
            Ok(facts) => {
                readiness.set("kafka", Ok(()));
                return Ok(Some(facts));
            }
            Err(fault @ AdminFault::Unfit { .. }) => return Err(RoleError::Other(fault.to_string())),
            Err(fault) => {
                let reason = fault.to_string();
                readiness.set("kafka", Err(reason.clone()));
                if told != reason {
                    warn!(reason, "waiting for Kafka and its topic (`usher migrate` makes it)");
                    told = reason;
                }
            }
        }
        tokio::select! {
            () = tokio::time::sleep(LOOK_EVERY) => {}
            () = stop.cancelled() => return Ok(None),
        }
    }
}

/// Checks that the log has its beginning, and was made with as many partitions
/// as configured. A log that cannot be read now is waited for. False: told to
/// stop.
pub(crate) async fn check_partition_count(
    log: &dyn Log,
    configured: u32,
    stop: &CancellationToken,
) -> Result<bool, RoleError> {
    if let Some(gone) = topic::what_is_gone(log, configured).await {
        return Err(RoleError::Other(gone));
    }
    let mut told = false;
    loop {
        match writer::check_partition_count(log, configured).await {
            Ok(()) => return Ok(true),
            Err(StartError::Read(ReadError::Retryable(reason))) if told => debug!(reason, "retrying"),
            Err(StartError::Read(ReadError::Retryable(reason))) => {
                warn!(reason, "the log cannot be read; retrying");
                told = true;
            }
            Err(error) => return Err(error.into()),
        }
        tokio::select! {
            () = tokio::time::sleep(LOOK_EVERY) => {}
            () = stop.cancelled() => return Ok(false),
        }
    }
}

/// Notes in `readiness`, from now on, whether the log can be reached: all of
/// its partitions, since each has a leader of its own.
pub(crate) fn watch_log(log: Arc<dyn Log>, partitions: u32, readiness: Readiness, stop: CancellationToken) {
    watch("kafka", Need::Required, readiness, stop, move || {
        let log = Arc::clone(&log);
        async move { reach(&*log, partitions).await }
    });
}

/// Names the first partition whose end cannot be read.
async fn reach(log: &dyn Log, partitions: u32) -> Result<(), String> {
    let ends = join_all((0..partitions).map(|partition| log.end(partition))).await;
    for (partition, end) in ends.into_iter().enumerate() {
        end.map_err(|error| format!("partition {partition}: {error}"))?;
    }
    Ok(())
}

/// Notes in `readiness`, from now on, whether a view's store can be reached.
pub(crate) fn watch_store(
    part: &'static str,
    store: Arc<dyn Store>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    watch(part, Need::Required, readiness, stop, move || reach_store(Arc::clone(&store)));
}

/// The same for a store that the role can do without: it reports an outage and stays ready.
pub(crate) fn watch_optional_store(
    part: &'static str,
    store: Arc<dyn Store>,
    readiness: Readiness,
    stop: CancellationToken,
) {
    watch(part, Need::Optional, readiness, stop, move || reach_store(Arc::clone(&store)));
}

async fn reach_store(store: Arc<dyn Store>) -> Result<(), String> {
    store.checkpoint(0).await.map(drop).map_err(|error| error.to_string())
}

/// Whether a role needs a server to be ready.
#[derive(Clone, Copy)]
enum Need {
    Required,
    Optional,
}

fn watch<F>(
    part: &'static str,
    need: Need,
    readiness: Readiness,
    stop: CancellationToken,
    look: impl Fn() -> F + Send + 'static,
) where
    F: Future<Output = Result<(), String>> + Send,
{
    readiness.set(part, Err("not reached yet".to_owned()));
    tokio::spawn(stop.run_until_cancelled_owned(async move {
        let mut well = None;
        loop {
            let looked = tokio::time::timeout(SEEN_WITHIN, look()).await;
            let looked = looked.unwrap_or_else(|_| Err(format!("no answer within {SEEN_WITHIN:?}")));
            if well != Some(looked.is_ok()) {
                match &looked {
                    Ok(()) => info!(part, "reached"),
                    Err(reason) => warn!(part, reason, "cannot be reached; retrying"),
                }
                well = Some(looked.is_ok());
            }
            match (looked, need) {
                (Err(reason), Need::Optional) => readiness.set_in_part(part, reason),
                (looked, _) => readiness.set(part, looked),
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    }));
}

#[cfg(test)]
mod tests {
    use usher_log::simulated::SimulatedLog;

    use super::*;

    #[tokio::test]
    async fn a_partition_that_cannot_be_reached_is_named() {
        let log = SimulatedLog::new(3).node(0);
        assert_eq!(reach(&log, 3).await, Ok(()));
        let named = reach(&log, 5).await.unwrap_err();
        assert!(named.starts_with("partition 3: "), "{named}");
    }
}
