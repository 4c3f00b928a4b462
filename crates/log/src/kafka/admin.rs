//! The topics: made and mended by `usher migrate`, checked at every start and
//! for as long as a role runs.

use std::sync::Arc;
use std::time::{Duration, Instant};

use rdkafka::admin::{AdminClient, AdminOptions, AlterConfig, NewTopic, ResourceSpecifier, TopicReplication};
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::metadata::Metadata;
use rdkafka::types::RDKafkaRespErr;
use tracing::{info, warn};

use super::contact::{self, Contact};
use super::security::CachedClient;
use super::topic::{
    Layout, MESSAGE_LIMITS, Setting, Settings, Severity, TopicFacts, TopicFault, facts, find_faults, needed,
    record_limit,
};
use super::{ConfigFault, KafkaConfig, MIN_MESSAGE_BYTES};

/// How long one answer of a broker is waited for.
const ANSWER: Duration = Duration::from_secs(15);
/// How often, while nobody answers, it is looked whether a reason is known.
const REASON_WITHIN: Duration = Duration::from_secs(1);
/// How long a change may take until all brokers know it: a new topic's
/// leaders, or other settings.
const KNOWN_WITHIN: Duration = Duration::from_secs(30);
/// How often that is looked at.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// A message limit that is not in force after this long counts as refused.
const LIMIT_APPLIED_WITHIN: Duration = Duration::from_secs(10);

/// Why the topics could not be made, or are not fit for the log.
#[derive(Debug, thiserror::Error)]
pub enum AdminFault {
    /// The brokers could not be asked.
    #[error("cannot fetch topic metadata from Kafka: {0}")]
    Unreachable(String),
    /// There is no such topic: `usher migrate` makes it.
    #[error("there is no topic `{0}`; `usher migrate` creates it")]
    Missing(String),
    /// The brokers do not make it.
    #[error("cannot create topic `{topic}`: {reason}")]
    NotMade {
        /// Which topic.
        topic: String,
        /// What the brokers say.
        reason: String,
    },
    /// The brokers do not change its settings.
    #[error("cannot repair topic `{topic}`: {reason}; ask the Kafka administrator to set {settings}")]
    NotMended {
        /// Which topic.
        topic: String,
        /// What is to be set, as Kafka's own tools take it.
        settings: String,
        /// What the brokers say.
        reason: String,
    },
    /// The topic is not fit for the log; warnings are among the faults too.
    #[error("topic `{topic}` is misconfigured for the log: {}", refused(faults))]
    Unfit {
        /// Which topic.
        topic: String,
        /// All that is wrong with it.
        faults: Vec<TopicFault>,
    },
}

impl AdminFault {
    /// The largest record value that the topic accepts, if its limit is among the faults.
    pub fn max_record_bytes(&self) -> Option<usize> {
        let Self::Unfit { faults, .. } = self else { return None };
        let fault = faults.iter().find(|fault| fault.setting == Setting::MaxMessageBytes)?;
        fault.actual.parse().ok().map(record_limit)
    }

    /// Whether the log is gone, or brokers delete of it what they may.
    pub fn loses_the_log(&self) -> bool {
        match self {
            Self::Missing(_) => true,
            Self::Unfit { faults, .. } => faults.iter().any(|fault| fault.setting.deletes()),
            Self::Unreachable(_) | Self::NotMade { .. } | Self::NotMended { .. } => false,
        }
    }
}

/// What a start is refused for, and what to do about it.
fn refused(faults: &[TopicFault]) -> String {
    let refused: Vec<_> = faults.iter().filter(|fault| fault.severity == Severity::Refuse).collect();
    let named: Vec<String> = refused.iter().map(ToString::to_string).collect();
    let remedy = match refused.iter().all(|fault| fault.setting == Setting::Partitions) {
        true => "`log.partitions` must match the number that the log was created with",
        false => "`usher migrate --repair` fixes the settings",
    };
    format!("{}; {remedy}", named.join("; "))
}

/// Makes the log's topic and the one for dead letters, where they are missing,
/// then checks the log's. Topics that exist are never changed.
pub async fn ensure_topics(config: &KafkaConfig) -> Result<TopicFacts, AdminFault> {
    let admin = TopicClient::connect(config)?;
    let brokers = admin.layout(&config.topic).await?.brokers;
    let replicas = config.replicas.unwrap_or_else(|| brokers.clamp(1, 3));
    admin.make(&config.topic, config.partitions, replicas).await?;
    admin.make(&config.dead_letter_topic, 1, replicas).await?;
    let begun = Instant::now();
    loop {
        match admin.check().await {
            // Not every broker knows at once of what another has made.
            Err(AdminFault::Missing(_)) if begun.elapsed() < KNOWN_WITHIN => {
                tokio::time::sleep(LOOK_EVERY).await;
            }
            checked => return warned(config, checked?),
        }
    }
}

/// Checks at a start that the log's topic is as the log needs it. All faults
/// are found, not just the first; warnings come with the facts.
pub async fn check_topic(config: &KafkaConfig) -> Result<TopicFacts, AdminFault> {
    TopicClient::connect(config)?.check_at_start().await
}

fn warned(config: &KafkaConfig, facts: TopicFacts) -> Result<TopicFacts, AdminFault> {
    for warning in &facts.warnings {
        warn!(topic = config.topic, %warning, "the log's topic is misconfigured");
    }
    Ok(facts)
}

/// Sets what is wrong with the settings of the log's topic to what the log
/// needs, and returns what was wrong. Everything else that was set for the
/// topic stays as it is. A topic that is not there has nothing wrong with it.
pub async fn repair_topic(config: &KafkaConfig) -> Result<Vec<TopicFault>, AdminFault> {
    TopicClient::connect(config)?.repair().await
}

/// Asks the brokers about the log's topic. Keeps its connections: to be used
/// again and again.
pub struct TopicClient {
    /// Changes and describes topics.
    admin: CachedClient<AdminClient<Contact>>,
    /// Knows where they are, and says why brokers cannot be reached.
    consumer: Arc<CachedClient<BaseConsumer<Contact>>>,
    contact: Contact,
    config: KafkaConfig,
}

impl TopicClient {
    /// A client that is not connected yet; it connects when it is used.
    pub fn connect(config: &KafkaConfig) -> Result<Self, AdminFault> {
        config.check(&config.client()).map_err(no_client)?;
        Ok(Self::sharing(config, Contact::new(&config.security), Arc::default()))
    }

    pub(super) fn sharing(
        config: &KafkaConfig,
        contact: Contact,
        consumer: Arc<CachedClient<BaseConsumer<Contact>>>,
    ) -> Self {
        Self { admin: CachedClient::default(), consumer, contact, config: config.clone() }
    }

    /// The same as [`check`](Self::check), which tells the operator of warnings.
    pub async fn check_at_start(&self) -> Result<TopicFacts, AdminFault> {
        warned(&self.config, self.check().await?)
    }

    /// Compares the topic with what the log needs. All faults are found, not
    /// just the first; warnings come with the facts.
    pub async fn check(&self) -> Result<TopicFacts, AdminFault> {
        let (layout, settings) = self.describe().await?;
        let faults = find_faults(&self.config, &layout, &settings);
        if faults.iter().any(|fault| fault.severity == Severity::Refuse) {
            return Err(AdminFault::Unfit { topic: self.config.topic.clone(), faults });
        }
        Ok(facts(&layout, &settings, faults))
    }

    fn admin(&self) -> Result<Arc<AdminClient<Contact>>, AdminFault> {
        let mut client = self.config.client();
        // Nobody takes its log lines, and they would pile up; what is wrong
        // comes with the answers too.
        client.set_log_level(RDKafkaLogLevel::Emerg);
        let make = || self.config.make(&client, self.contact.clone());
        self.admin.get(&self.config.security, make).map_err(no_client)
    }

    fn consumer(&self) -> Result<Arc<BaseConsumer<Contact>>, AdminFault> {
        let make = || self.config.make(&self.config.metadata_client(), self.contact.clone());
        self.consumer.get(&self.config.security, make).map_err(no_client)
    }

    fn unreachable(&self, fault: &KafkaError) -> AdminFault {
        AdminFault::Unreachable(self.contact.explain(fault))
    }

    /// Creates a missing topic with the best settings that the brokers accept.
    async fn make(&self, topic: &str, partitions: u32, replicas: u32) -> Result<(), AdminFault> {
        // An existing topic needs no permission to create one.
        if self.layout(topic).await?.partitions > 0 {
            return self.await_leaders(topic).await;
        }
        let count = |n: u32| i32::try_from(n).unwrap_or(i32::MAX);
        let not_made = |reason| AdminFault::NotMade { topic: topic.to_owned(), reason };
        let options = AdminOptions::new().request_timeout(Some(ANSWER)).operation_timeout(Some(ANSWER));
        // What is left to the brokers is still checked afterwards.
        for leave_managed in [false, true] {
            for max_message_bytes in MESSAGE_LIMITS {
                let mut settings = needed(replicas, max_message_bytes);
                settings.retain(|(setting, _)| !(leave_managed && setting.may_be_managed()));
                let new = NewTopic::new(topic, count(partitions), TopicReplication::Fixed(count(replicas)));
                let new = settings.iter().fold(new, |new, (setting, value)| new.set(setting.name(), value));
                let made = self.admin()?.create_topics([&new], &options).await;
                match made.map_err(|fault| self.unreachable(&fault))?.into_iter().next() {
                    Some(Ok(_)) => info!(topic, partitions, replicas, max_message_bytes, "created the topic"),
                    Some(Err((_, RDKafkaErrorCode::TopicAlreadyExists))) => {}
                    Some(Err((_, code))) if rejects_settings(code) => continue,
                    Some(Err((_, code))) => return Err(not_made(code.to_string())),
                    None => return Err(no_answer()),
                }
                return self.await_leaders(topic).await;
            }
        }
        Err(not_made(format!(
            "the brokers reject its settings; have their administrator create it with {partitions} partitions \
             and {}",
            listed(&needed(replicas, MIN_MESSAGE_BYTES))
        )))
    }

    async fn await_leaders(&self, topic: &str) -> Result<(), AdminFault> {
        let start = Instant::now();
        while !self.layout(topic).await?.led {
            if start.elapsed() > KNOWN_WITHIN {
                let reason = "some partition has no leader".to_owned();
                return Err(AdminFault::NotMade { topic: topic.to_owned(), reason });
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
        Ok(())
    }

    async fn repair(&self) -> Result<Vec<TopicFault>, AdminFault> {
        let found = match self.describe().await {
            Err(AdminFault::Missing(_)) => return Ok(Vec::new()),
            found => found?,
        };
        let (wrong, values) = self.to_mend(&found, MIN_MESSAGE_BYTES);
        if wrong.is_empty() {
            return Ok(wrong);
        }
        // Only a change of the message limit has alternatives.
        let has_limit = wrong.iter().any(|fault| fault.setting == Setting::MaxMessageBytes);
        let limits = if has_limit { &MESSAGE_LIMITS[..] } else { &MESSAGE_LIMITS[..1] };
        let timeout = if has_limit { LIMIT_APPLIED_WITHIN } else { KNOWN_WITHIN };
        for limit in limits {
            self.alter(&found.1, &self.to_mend(&found, *limit).1).await?;
            // The client library hides a refusal, so the settings are read back.
            let start = Instant::now();
            while start.elapsed() < timeout {
                if self.to_mend(&self.describe().await?, *limit).0.is_empty() {
                    return Ok(wrong);
                }
                tokio::time::sleep(LOOK_EVERY).await;
            }
        }
        let reason = "the brokers did not apply the change (it needs AlterConfigs on the topic)".to_owned();
        Err(AdminFault::NotMended { topic: self.config.topic.clone(), settings: listed(&values), reason })
    }

    /// Asks the brokers to change settings of the log's topic.
    async fn alter(&self, current: &Settings, values: &[(Setting, String)]) -> Result<(), AdminFault> {
        let changed = values.iter().map(|(setting, value)| (setting.name(), value.as_str()));
        let change = AlterConfig::new(ResourceSpecifier::Topic(&self.config.topic));
        // The brokers take all that is set for a topic at once, or forget the rest.
        let change =
            current.of_its_own().chain(changed).fold(change, |change, (name, value)| change.set(name, value));
        let options = AdminOptions::new().request_timeout(Some(ANSWER));
        let altered = self.admin()?.alter_configs([&change], &options).await;
        altered.map(drop).map_err(|fault| self.unreachable(&fault))
    }

    /// What is wrong with a topic and is mended by settings, and by which.
    fn to_mend(
        &self,
        (layout, settings): &(Layout, Settings),
        message_limit: usize,
    ) -> (Vec<TopicFault>, Vec<(Setting, String)>) {
        let mut values = needed(layout.replicas, message_limit);
        let mut faults = find_faults(&self.config, layout, settings);
        faults.retain(|fault| values.iter().any(|(setting, _)| *setting == fault.setting));
        values.retain(|(setting, _)| faults.iter().any(|fault| fault.setting == *setting));
        (faults, values)
    }

    /// A missing topic has no partitions.
    async fn layout(&self, topic: &str) -> Result<Layout, AdminFault> {
        self.config.security.token_is_known(ANSWER).await;
        let (client, topic) = (self.consumer()?, topic.to_owned());
        let contact = self.contact.clone();
        let asked = tokio::task::spawn_blocking(move || {
            let metadata = metadata(&client, &topic, &contact).map_err(|fault| contact.explain(&fault))?;
            let found = metadata.topics().iter().find(|found| found.name() == topic);
            let denied = RDKafkaRespErr::RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED;
            if found.is_some_and(|found| found.error() == Some(denied)) {
                return Err(format!(
                    "not authorised for the topic `{topic}`: grant the ACLs in docs/servers.md"
                ));
            }
            let partitions = found.map_or(&[][..], |found| found.partitions());
            let count = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
            Ok(Layout {
                brokers: count(metadata.brokers().len()),
                partitions: count(partitions.len()),
                replicas: count(partitions.iter().map(|p| p.replicas().len()).min().unwrap_or(0)),
                led: !partitions.is_empty() && partitions.iter().all(|p| p.leader() >= 0),
            })
        });
        match asked.await {
            Ok(layout) => layout.map_err(AdminFault::Unreachable),
            Err(fault) => Err(AdminFault::Unreachable(fault.to_string())),
        }
    }

    async fn describe(&self) -> Result<(Layout, Settings), AdminFault> {
        let topic = self.config.topic.as_str();
        let layout = self.layout(topic).await?;
        // The brokers describe a missing topic as one without settings.
        if layout.partitions == 0 {
            return Err(AdminFault::Missing(topic.to_owned()));
        }
        let options = AdminOptions::new().request_timeout(Some(ANSWER));
        let asked = self.admin()?.describe_configs([&ResourceSpecifier::Topic(topic)], &options).await;
        match asked.map_err(|fault| self.unreachable(&fault))?.into_iter().next() {
            Some(Ok(settings)) if settings.entries.is_empty() => Err(AdminFault::Unreachable(format!(
                "the settings of `{topic}` are not visible: allow DescribeConfigs on the topic"
            ))),
            Some(Ok(settings)) => Ok((layout, Settings(settings))),
            Some(Err(code)) => Err(AdminFault::Unreachable(code.to_string())),
            None => Err(no_answer()),
        }
    }
}

/// Asks about one topic. Where a broker says no, it is not asked on and on.
fn metadata(client: &BaseConsumer<Contact>, topic: &str, contact: &Contact) -> KafkaResult<Metadata> {
    let begun = Instant::now();
    loop {
        contact::serve(client);
        let asked = client.fetch_metadata(Some(topic), REASON_WITHIN);
        if asked.is_err() {
            contact::serve(client);
        }
        if asked.is_ok() || contact.knows_why() || begun.elapsed() > ANSWER {
            return asked;
        }
    }
}

/// Whether the brokers might accept the request with other settings.
fn rejects_settings(code: RDKafkaErrorCode) -> bool {
    use RDKafkaErrorCode::{InvalidConfig, InvalidRequest, PolicyViolation};
    matches!(code, InvalidConfig | InvalidRequest | PolicyViolation)
}

/// Settings as Kafka's own tools take them.
fn listed(settings: &[(Setting, String)]) -> String {
    let pairs: Vec<_> = settings.iter().map(|(setting, value)| format!("{setting}={value}")).collect();
    pairs.join(",")
}

fn no_client(fault: ConfigFault) -> AdminFault {
    AdminFault::Unreachable(fault.to_string())
}

fn no_answer() -> AdminFault {
    AdminFault::Unreachable("no answer".to_owned())
}
