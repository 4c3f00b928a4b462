//! Access to a log in Kafka and to its deployment's database.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use secrecy::{ExposeSecret, SecretString};
use usher_config::Config;
use usher_log::kafka::{KafkaConfig, KafkaLog, ensure_topics};
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_outbound::database::Database;
use usher_projector::lost_records::ProtectedTopic;
use usher_runtime::{RoleError, connect, other_error};

use crate::log_copy::StateStore;

/// How long to wait for Kafka to acknowledge a record. It is long because no visitor waits for a copy.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a partition may be without a leader, as it is in a topic that was just created.
const LEADER_TIMEOUT: Duration = Duration::from_secs(15);
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

/// The Kafka and Postgres connections of a deployment.
pub struct Cluster {
    kafka: KafkaConfig,
    pool: Option<Database>,
    database_url: SecretString,
}

impl Cluster {
    pub(crate) fn of(config: &Config, file: Option<&Path>) -> Result<Self, RoleError> {
        // Load the other deployment's settings file without environment overrides, because those describe the
        // local deployment.
        let other = file.map(Config::load_without_environment).transpose()?;
        let config = other.as_ref().unwrap_or(config);
        let kafka = KafkaConfig { message_timeout: MESSAGE_TIMEOUT, ..connect::kafka(config)? };
        let has_database = !config.postgres.url.expose_secret().is_empty();
        let pool = has_database.then(|| connect::postgres(config)).transpose()?;
        Ok(Self { kafka, pool, database_url: config.postgres.url.clone() })
    }

    pub(crate) fn shares_database(&self, other: &Self) -> bool {
        self.database_url.expose_secret() == other.database_url.expose_secret()
    }

    /// Returns the end offset of each partition.
    pub(crate) async fn ends(&self) -> Result<BTreeMap<Partition, Offset>, RoleError> {
        let log = self.log()?;
        let mut ends = BTreeMap::new();
        let deadline = Instant::now() + LEADER_TIMEOUT;
        for partition in 0..self.kafka.partitions {
            let end = loop {
                match log.end(partition).await {
                    Err(ReadError::Retryable(_)) if Instant::now() < deadline => {
                        tokio::time::sleep(RETRY_INTERVAL).await
                    }
                    end => break end.map_err(other_error)?,
                }
            };
            ends.insert(partition, end);
        }
        Ok(ends)
    }

    pub(crate) fn log(&self) -> Result<Arc<dyn Log>, RoleError> {
        Ok(Arc::new(KafkaLog::new(self.kafka.clone()).map_err(other_error)?))
    }

    pub(crate) fn partitions(&self) -> u32 {
        self.kafka.partitions
    }

    pub(crate) async fn create_topics(&self) -> Result<(), RoleError> {
        ensure_topics(&self.kafka).await.map(drop).map_err(other_error)
    }

    /// Records in Postgres that the topic was restored, so that usher does not treat views that are ahead of the
    /// topic as a sign that Kafka lost records.
    pub(crate) async fn note_restore(&self) -> Result<(), RoleError> {
        let Some(pool) = &self.pool else { return Ok(()) };
        let partitions: Vec<Partition> = (0..self.partitions()).collect();
        let accepted = ProtectedTopic::new(pool.clone(), &self.kafka.topic).accept_loss(&partitions).await;
        accepted.map_err(|error| other_error(format!("{error} (check that `usher migrate` has run)")))
    }

    pub(crate) fn home(&self) -> Option<StateStore<'_>> {
        Some(StateStore::Database(self.pool.as_ref()?, self.partitions()))
    }
}
