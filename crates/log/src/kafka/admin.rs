//! Topic administration. `usher migrate` creates and repairs the topics, and every role checks them at
//! startup and while it runs.

use std::sync::Arc;
use std::time::{Duration, Instant};

use rdkafka::admin::{AdminClient, AdminOptions, AlterConfig, NewTopic, ResourceSpecifier, TopicReplication};
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::metadata::Metadata;
use rdkafka::types::RDKafkaRespErr;
use tracing::{info, warn};

use super::health::{self, BrokerHealth};
use super::security::CachedClient;
use super::topic::{
    MESSAGE_SIZE_LIMITS, Setting, Settings, Severity, TopicInfo, TopicLayout, TopicProblem, find_problems,
    max_record_bytes_for, required_settings, topic_info,
};
use super::{KafkaConfig, KafkaConfigError, MIN_MESSAGE_BYTES};

/// The replication factor of a new topic, unless another is configured or the cluster has fewer brokers.
const DEFAULT_REPLICAS: u32 = 3;
/// The timeout for one broker response.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
/// The timeout of one metadata attempt. Between attempts, the client checks for a known cause of failure.
const METADATA_ATTEMPT_TIMEOUT: Duration = Duration::from_secs(1);
/// How long a new topic's leaders or a settings change may take to reach all brokers.
const PROPAGATION_TIMEOUT: Duration = Duration::from_secs(30);
/// The interval between checks while waiting for a change to propagate.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long to wait for a new message size limit to take effect before treating it as refused.
const MESSAGE_LIMIT_CHANGE_TIMEOUT: Duration = Duration::from_secs(10);

/// Why a topic could not be created or repaired, or is unsuitable for the log.
#[derive(Debug, thiserror::Error)]
pub enum TopicAdminError {
    /// The brokers could not be queried.
    #[error("cannot fetch topic metadata from Kafka: {0}")]
    Unreachable(String),
    /// The topic does not exist. `usher migrate` creates it.
    #[error("there is no topic `{0}`; `usher migrate` creates it")]
    Missing(String),
    /// The brokers refused to create the topic.
    #[error("cannot create topic `{topic}`: {reason}")]
    NotMade {
        /// The topic's name.
        topic: String,
        /// The brokers' reason.
        reason: String,
    },
    /// The brokers did not apply the corrected settings.
    #[error("cannot repair topic `{topic}`: {reason}; ask the Kafka administrator to set {settings}")]
    NotMended {
        /// The topic's name.
        topic: String,
        /// The required settings, in the syntax of Kafka's command-line tools.
        settings: String,
        /// The reason for the failure.
        reason: String,
    },
    /// The topic's settings are unsuitable for the log.
    #[error("topic `{topic}` is misconfigured for the log: {}", describe_fatal_problems(faults))]
    Unfit {
        /// The topic's name.
        topic: String,
        /// Every problem found, including warnings.
        faults: Vec<TopicProblem>,
    },
}

impl TopicAdminError {
    /// If this error reports that the topic's `max.message.bytes` is too low, returns the size of the largest record
    /// value that the topic accepts.
    pub fn max_record_bytes(&self) -> Option<usize> {
        let Self::Unfit { faults, .. } = self else { return None };
        let error = faults.iter().find(|error| error.setting == Setting::MaxMessageBytes)?;
        error.actual.parse().ok().map(max_record_bytes_for)
    }

    /// Whether the topic is missing, or its settings let brokers delete records.
    pub fn loses_the_log(&self) -> bool {
        match self {
            Self::Missing(_) => true,
            Self::Unfit { faults, .. } => faults.iter().any(|error| error.setting.can_delete_records()),
            Self::Unreachable(_) | Self::NotMade { .. } | Self::NotMended { .. } => false,
        }
    }
}

/// Describes the problems that prevent startup, with their remedy.
fn describe_fatal_problems(faults: &[TopicProblem]) -> String {
    let refused: Vec<_> = faults.iter().filter(|error| error.severity == Severity::Refuse).collect();
    let named: Vec<String> = refused.iter().map(ToString::to_string).collect();
    let is_partition_count = |error: &&TopicProblem| error.setting == Setting::Partitions;
    let partitions = refused.iter().any(is_partition_count).then_some(
        "`log.partitions` must be the number that the log was created with. If it is, and partitions were added \
         to the topic, copy the log into a new topic with `usher log copy`: see \"Partitions were added\" in \
         docs/operate/recovery.md",
    );
    let settings =
        (!refused.iter().all(is_partition_count)).then_some("`usher migrate --repair` fixes the settings");
    Vec::from_iter(named.iter().map(String::as_str).chain(settings).chain(partitions)).join("; ")
}

/// Creates the log and dead-letter topics if they are missing, then checks the log topic. Never changes an
/// existing topic.
pub async fn ensure_topics(config: &KafkaConfig) -> Result<TopicInfo, TopicAdminError> {
    let admin = TopicClient::connect(config)?;
    admin.create_if_missing(&config.topic, config.partitions).await?;
    admin.create_if_missing(&config.dead_letter_topic, 1).await?;
    let begun = Instant::now();
    loop {
        match admin.check().await {
            // A new topic takes a moment to reach every broker.
            Err(TopicAdminError::Missing(_)) if begun.elapsed() < PROPAGATION_TIMEOUT => {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            checked => return log_warnings(config, checked?),
        }
    }
}

/// Checks the log's topic at startup. An error lists every problem, and a success includes any warnings.
pub async fn check_topic(config: &KafkaConfig) -> Result<TopicInfo, TopicAdminError> {
    TopicClient::connect(config)?.check_at_start().await
}

fn log_warnings(config: &KafkaConfig, facts: TopicInfo) -> Result<TopicInfo, TopicAdminError> {
    for warning in &facts.warnings {
        warn!(topic = config.topic, %warning, "the log's topic is misconfigured");
    }
    Ok(facts)
}

/// Corrects the log topic's unsuitable settings and returns the problems that it fixed. Other settings are
/// preserved. Does nothing if the topic is missing.
pub async fn repair_topic(config: &KafkaConfig) -> Result<Vec<TopicProblem>, TopicAdminError> {
    TopicClient::connect(config)?.repair().await
}

/// A reusable client that inspects the log's topic over persistent connections.
pub struct TopicClient {
    /// The Kafka admin client, which changes and describes topics.
    admin: CachedClient<AdminClient<BrokerHealth>>,
    /// The Kafka client that fetches topic metadata and reports why brokers are unreachable.
    consumer: Arc<CachedClient<BaseConsumer<BrokerHealth>>>,
    broker_health: BrokerHealth,
    config: KafkaConfig,
}

impl TopicClient {
    /// Creates a client that connects on first use.
    pub fn connect(config: &KafkaConfig) -> Result<Self, TopicAdminError> {
        config.validate_settings(&config.base_client_config()).map_err(client_error)?;
        Ok(Self::with_shared_consumer(config, BrokerHealth::new(&config.security), Arc::default()))
    }

    pub(super) fn with_shared_consumer(
        config: &KafkaConfig,
        broker_health: BrokerHealth,
        consumer: Arc<CachedClient<BaseConsumer<BrokerHealth>>>,
    ) -> Self {
        Self { admin: CachedClient::default(), consumer, broker_health, config: config.clone() }
    }

    /// Like [`check`](Self::check), but also logs the warnings.
    pub async fn check_at_start(&self) -> Result<TopicInfo, TopicAdminError> {
        log_warnings(&self.config, self.check().await?)
    }

    /// Compares the topic with the log's requirements. An error lists every problem, and a success includes
    /// any warnings.
    pub async fn check(&self) -> Result<TopicInfo, TopicAdminError> {
        let (layout, settings) = self.describe_topic().await?;
        let faults = find_problems(&self.config, &layout, &settings);
        if faults.iter().any(|error| error.severity == Severity::Refuse) {
            return Err(TopicAdminError::Unfit { topic: self.config.topic.clone(), faults });
        }
        Ok(topic_info(&layout, &settings, faults))
    }

    fn admin(&self) -> Result<Arc<AdminClient<BrokerHealth>>, TopicAdminError> {
        let mut client = self.config.base_client_config();
        client.set("socket.timeout.ms", RESPONSE_TIMEOUT.as_millis().to_string());
        // Nothing polls the admin client's log lines, so they would accumulate. Responses carry the errors
        // anyway.
        client.set_log_level(RDKafkaLogLevel::Emerg);
        let make = || self.config.create_client(&client, self.broker_health.clone());
        self.admin.get(&self.config.security, make).map_err(client_error)
    }

    fn consumer(&self) -> Result<Arc<BaseConsumer<BrokerHealth>>, TopicAdminError> {
        let make =
            || self.config.create_client(&self.config.metadata_client_config(), self.broker_health.clone());
        self.consumer.get(&self.config.security, make).map_err(client_error)
    }

    fn unreachable_error(&self, error: &KafkaError) -> TopicAdminError {
        TopicAdminError::Unreachable(self.broker_health.explain_error(error))
    }

    /// Creates a missing topic with the most replicas and the best settings that the brokers accept.
    pub(super) async fn create_if_missing(
        &self,
        topic: &str,
        partitions: u32,
    ) -> Result<(), TopicAdminError> {
        // Check first, so that an existing topic needs no create permission.
        let layout = self.layout(topic).await?;
        if layout.partitions > 0 {
            return self.await_leaders(topic).await;
        }

        // The metadata omits brokers that are down, but the controller counts them when it places replicas.
        let fewest = self.config.replicas.unwrap_or(layout.broker_count.clamp(1, DEFAULT_REPLICAS));
        let most = self.config.replicas.unwrap_or(DEFAULT_REPLICAS);
        for replicas in (fewest..=most).rev() {
            if self.try_create(topic, partitions, replicas).await? {
                return self.await_leaders(topic).await;
            }
        }

        let reason = format!(
            "the cluster has too few brokers for {fewest} replicas: add brokers, or lower `kafka.replication`"
        );
        Err(TopicAdminError::NotMade { topic: topic.to_owned(), reason })
    }

    /// Creates a topic with the best settings that the brokers accept. Returns false if they refuse `replicas`.
    async fn try_create(&self, topic: &str, partitions: u32, replicas: u32) -> Result<bool, TopicAdminError> {
        let count = |n: u32| i32::try_from(n).unwrap_or(i32::MAX);
        let not_made = |reason| TopicAdminError::NotMade { topic: topic.to_owned(), reason };
        let options = AdminOptions::new()
            .request_timeout(Some(RESPONSE_TIMEOUT))
            .operation_timeout(Some(RESPONSE_TIMEOUT));

        // The second attempt omits settings that a managed Kafka may control. They are checked afterwards.
        for leave_managed in [false, true] {
            for max_message_bytes in MESSAGE_SIZE_LIMITS {
                let mut settings = required_settings(replicas, max_message_bytes);
                settings.retain(|(setting, _)| !(leave_managed && setting.may_be_managed()));
                let new = NewTopic::new(topic, count(partitions), TopicReplication::Fixed(count(replicas)));
                let new = settings.iter().fold(new, |new, (setting, value)| new.set(setting.name(), value));
                let created = self.admin()?.create_topics([&new], &options).await;
                match created.map_err(|error| self.unreachable_error(&error))?.into_iter().next() {
                    Some(Ok(_)) => info!(topic, partitions, replicas, max_message_bytes, "created the topic"),
                    Some(Err((_, RDKafkaErrorCode::TopicAlreadyExists))) => {}
                    Some(Err((_, RDKafkaErrorCode::InvalidReplicationFactor))) => return Ok(false),
                    Some(Err((_, code))) if rejects_settings(code) => continue,
                    Some(Err((_, code))) => return Err(not_made(code.to_string())),
                    None => return Err(no_response_error()),
                }
                return Ok(true);
            }
        }

        Err(not_made(format!(
            "the brokers reject its settings; have their administrator create it with {partitions} partitions \
             and {}",
            format_settings(&required_settings(replicas, MIN_MESSAGE_BYTES))
        )))
    }

    async fn await_leaders(&self, topic: &str) -> Result<(), TopicAdminError> {
        let start = Instant::now();
        while !self.layout(topic).await?.has_leaders {
            if start.elapsed() > PROPAGATION_TIMEOUT {
                let reason = "some partition has no leader".to_owned();
                return Err(TopicAdminError::NotMade { topic: topic.to_owned(), reason });
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    async fn repair(&self) -> Result<Vec<TopicProblem>, TopicAdminError> {
        let found = match self.describe_topic().await {
            Err(TopicAdminError::Missing(_)) => return Ok(Vec::new()),
            found => found?,
        };

        let (wrong, values) = self.plan_repair(&found, MIN_MESSAGE_BYTES);
        if wrong.is_empty() {
            return Ok(wrong);
        }

        // Only the message limit has fallback values to try.
        let has_limit = wrong.iter().any(|error| error.setting == Setting::MaxMessageBytes);
        let limits = if has_limit { &MESSAGE_SIZE_LIMITS[..] } else { &MESSAGE_SIZE_LIMITS[..1] };
        let timeout = if has_limit { MESSAGE_LIMIT_CHANGE_TIMEOUT } else { PROPAGATION_TIMEOUT };
        for limit in limits {
            self.alter_settings(&found.1, &self.plan_repair(&found, *limit).1).await?;
            // The client library does not report a rejected change, so read the settings back.
            let start = Instant::now();
            while start.elapsed() < timeout {
                if self.plan_repair(&self.describe_topic().await?, *limit).0.is_empty() {
                    return Ok(wrong);
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        }

        let reason = "the brokers did not apply the change (it needs AlterConfigs on the topic)".to_owned();
        Err(TopicAdminError::NotMended {
            topic: self.config.topic.clone(),
            settings: format_settings(&values),
            reason,
        })
    }

    /// Asks the brokers to change settings of the log's topic.
    async fn alter_settings(
        &self,
        current: &Settings,
        values: &[(Setting, String)],
    ) -> Result<(), TopicAdminError> {
        let changed = values.iter().map(|(setting, value)| (setting.name(), value.as_str()));
        let change = AlterConfig::new(ResourceSpecifier::Topic(&self.config.topic));
        // AlterConfigs replaces all of a topic's overrides, so resend the existing ones.
        let change =
            current.overrides().chain(changed).fold(change, |change, (name, value)| change.set(name, value));
        let options = AdminOptions::new().request_timeout(Some(RESPONSE_TIMEOUT));
        let altered = self.admin()?.alter_configs([&change], &options).await;
        altered.map(drop).map_err(|error| self.unreachable_error(&error))
    }

    /// Returns the problems that settings can fix, and the settings that fix them.
    fn plan_repair(
        &self,
        (layout, settings): &(TopicLayout, Settings),
        message_limit: usize,
    ) -> (Vec<TopicProblem>, Vec<(Setting, String)>) {
        let mut values = required_settings(layout.replicas, message_limit);
        let mut faults = find_problems(&self.config, layout, settings);
        faults.retain(|error| values.iter().any(|(setting, _)| *setting == error.setting));
        values.retain(|(setting, _)| faults.iter().any(|error| error.setting == *setting));
        (faults, values)
    }

    /// Fetches a topic's layout. A missing topic has zero partitions.
    async fn layout(&self, topic: &str) -> Result<TopicLayout, TopicAdminError> {
        self.config.security.wait_for_token(RESPONSE_TIMEOUT).await;
        let client = self.consumer()?;
        let topic = topic.to_owned();
        let contact = self.broker_health.clone();

        let response = tokio::task::spawn_blocking(move || {
            let metadata = fetch_metadata_with_retry(&client, &topic, &contact)
                .map_err(|error| contact.explain_error(&error))?;
            let found = metadata.topics().iter().find(|found| found.name() == topic);
            let denied = RDKafkaRespErr::RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED;
            if found.is_some_and(|found| found.error() == Some(denied)) {
                return Err(format!(
                    "not authorised for the topic `{topic}`: grant the ACLs in docs/operate/kafka.md"
                ));
            }

            let partitions = found.map_or(&[][..], |found| found.partitions());
            let count = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
            Ok(TopicLayout {
                broker_count: count(metadata.brokers().len()),
                partitions: count(partitions.len()),
                replicas: count(partitions.iter().map(|p| p.replicas().len()).min().unwrap_or(0)),
                has_leaders: !partitions.is_empty() && partitions.iter().all(|p| p.leader() >= 0),
            })
        });

        match response.await {
            Ok(layout) => layout.map_err(TopicAdminError::Unreachable),
            Err(error) => Err(TopicAdminError::Unreachable(error.to_string())),
        }
    }

    async fn describe_topic(&self) -> Result<(TopicLayout, Settings), TopicAdminError> {
        let topic = self.config.topic.as_str();
        let layout = self.layout(topic).await?;
        // The brokers describe a missing topic as one without settings.
        if layout.partitions == 0 {
            return Err(TopicAdminError::Missing(topic.to_owned()));
        }
        let options = AdminOptions::new().request_timeout(Some(RESPONSE_TIMEOUT));
        let response = self.admin()?.describe_configs([&ResourceSpecifier::Topic(topic)], &options).await;
        match response.map_err(|error| self.unreachable_error(&error))?.into_iter().next() {
            Some(Ok(settings)) if settings.entries.is_empty() => Err(TopicAdminError::Unreachable(format!(
                "the settings of `{topic}` are not visible: allow DescribeConfigs on the topic"
            ))),
            Some(Ok(settings)) => Ok((layout, Settings(settings))),
            Some(Err(code)) => Err(TopicAdminError::Unreachable(code.to_string())),
            None => Err(no_response_error()),
        }
    }
}

/// Fetches one topic's metadata, retrying until the timeout or until a broker rejects the connection.
fn fetch_metadata_with_retry(
    client: &BaseConsumer<BrokerHealth>,
    topic: &str,
    contact: &BrokerHealth,
) -> KafkaResult<Metadata> {
    let begun = Instant::now();
    loop {
        health::drain_events(client);
        let response = client.fetch_metadata(Some(topic), METADATA_ATTEMPT_TIMEOUT);
        if response.is_err() {
            health::drain_events(client);
        }
        if response.is_ok() || contact.has_recent_failure_cause() || begun.elapsed() > RESPONSE_TIMEOUT {
            return response;
        }
    }
}

/// Whether the brokers might accept the request with other settings.
fn rejects_settings(code: RDKafkaErrorCode) -> bool {
    use RDKafkaErrorCode::{InvalidConfig, InvalidRequest, PolicyViolation};
    matches!(code, InvalidConfig | InvalidRequest | PolicyViolation)
}

/// Formats settings in the syntax of Kafka's command-line tools.
fn format_settings(settings: &[(Setting, String)]) -> String {
    let pairs: Vec<_> = settings.iter().map(|(setting, value)| format!("{setting}={value}")).collect();
    pairs.join(",")
}

fn client_error(error: KafkaConfigError) -> TopicAdminError {
    TopicAdminError::Unreachable(error.to_string())
}

fn no_response_error() -> TopicAdminError {
    TopicAdminError::Unreachable("no answer".to_owned())
}
