//! The log in one Kafka topic, by librdkafka.
//!
//! Appends go out with `acks=all`, idempotent, a batch at a time, each to an
//! explicit partition. Neither that nor anything else in a Kafka client keeps
//! a burst whole: when a record times out, later ones still land. That is what
//! the tenure in each record is for, and why a report's offset is passed on
//! untouched.
//!
//! A record in the topic that carries no stamp of ours cannot be told apart
//! from a torn reign's: it is read as one that is void (see
//! [`crate::tenure::Cursor`]), counted and logged. So followers go on, and all
//! of them agree.

mod admin;
mod dead_letters;
mod headers;
mod health;
mod members;
mod options;
mod owner_group;
mod producer;
mod reader;
mod reasons;
mod security;
mod topic;
mod watermarks;
mod work_group;

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use parking_lot::Mutex;
use rdkafka::ClientConfig;
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::BaseConsumer;
use secrecy::SecretString;

use self::health::BrokerHealth;
use self::producer::PartitionProducer;
use self::reader::Readers;
use self::security::CachedClient;
use self::watermarks::Watermarks;
use super::{AppendError, AppendReport, Log, LogReader, Partition, ReadError, ReportSink};
use crate::record::{MAX_RECORD_BYTES, Offset, Record};

pub use self::admin::{TopicAdminError, TopicClient, check_topic, ensure_topics, repair_topic};
pub use self::dead_letters::{DeadLetter, DeadLetterError, DeadLetters};
pub use self::health::wait_for_closed_clients;
pub use self::members::Members;
pub use self::options::refused_option;
pub use self::owner_group::{JoinGroupError, Membership, OwnerGroup};
pub use self::security::{Access, HAS_TLS, Login, Security, Tls, Token};
pub use self::topic::{Setting, Severity, TopicInfo, TopicProblem};
pub use self::work_group::{Assignment, WorkGroup};
pub use crate::deprecated::kafka::*;

/// The most bytes of a record with its key, headers and batch: the
/// `max.message.bytes` that topics get where the brokers allow it.
pub const MAX_MESSAGE_BYTES: usize = MAX_RECORD_BYTES + 1024 * 1024;
/// The smallest `max.message.bytes` that the log works with. A command can be
/// refused for its size but a timer cannot, and the largest timer event lists 4,096
/// seat ids of 190 four-byte characters: 3 MiB.
pub const MIN_MESSAGE_BYTES: usize = 4 * 1024 * 1024;

/// How to reach Kafka, and how the log is laid out there.
#[derive(Debug, Clone)]
pub struct KafkaConfig {
    /// Where to look for brokers first: `host:port`, separated by commas.
    pub brokers: String,
    /// The log's topic.
    pub topic: String,
    /// The topic that takes copies of records that a projection cannot apply.
    pub dead_letter_topic: String,
    /// How many partitions the log has; never changes.
    pub partitions: u32,
    /// How many brokers keep each record, when the topic is made; none: three,
    /// or as many as there are.
    pub replicas: Option<u32>,
    /// How long a record may wait for its acknowledgement before it is given
    /// up and its tenure with it. A little longer than the brokers take to
    /// replace a dead leader (`broker.session.timeout.ms`, and an election):
    /// shorter breaks every tenure at each failover, longer keeps callers
    /// waiting for an outcome that is not known anyway.
    pub message_timeout: Duration,
    /// How many producers share the partitions; 0: one for each core, at most four.
    pub producers: u32,
    /// The consumer group that suggests owners.
    pub owners_group: String,
    /// After which silence an instance's partitions are suggested to others.
    /// The brokers' `group.min.session.timeout.ms` (6 s by default) bounds it.
    pub owners_session: Duration,
    /// TLS, and who we are.
    pub security: Security,
    /// Further options of librdkafka, by name. Some are not to be chosen:
    /// [`refused_option`].
    pub options: Vec<(String, SecretString)>,
}

impl KafkaConfig {
    /// The defaults for the brokers at `brokers`.
    ///
    /// The message timeout of 6 s is twice the broker session of our stack,
    /// and ends before a caller's patience of 8 s does.
    pub fn new(brokers: &str) -> Self {
        Self {
            brokers: brokers.to_owned(),
            topic: "usher-log".to_owned(),
            dead_letter_topic: "usher-dead-letters".to_owned(),
            partitions: 16,
            replicas: None,
            message_timeout: Duration::from_secs(6),
            producers: 0,
            owners_group: "usher-owners".to_owned(),
            owners_session: Duration::from_secs(6),
            security: Security::default(),
            options: Vec::new(),
        }
    }

    fn producer_count(&self) -> usize {
        let cores = std::thread::available_parallelism().map_or(1, usize::from).min(4);
        let wanted = if self.producers == 0 { cores } else { self.producers as usize };
        wanted.clamp(1, self.partitions.max(1) as usize)
    }

    fn check_partition(&self, partition: Partition) -> Result<(), ReadError> {
        if partition < self.partitions {
            return Ok(());
        }
        Err(ReadError::Terminal(format!("there is no partition {partition}")))
    }

    /// The settings of the consumer that only looks up metadata and offsets.
    fn metadata_client(&self) -> ClientConfig {
        let mut client = self.client();
        client
            .set("allow.auto.create.topics", "false")
            // As for readers, or an end could precede a record that was read.
            .set("isolation.level", "read_uncommitted")
            // Only this log line says that a broker hung up at once.
            .set("log.connection.close", "true")
            .set_log_level(RDKafkaLogLevel::Info);
        client
    }

    /// What all of our clients have in common.
    fn client(&self) -> ClientConfig {
        let mut client = ClientConfig::new();
        client
            .set("bootstrap.servers", &self.brokers)
            .set("client.id", "usher")
            .set("message.max.bytes", MAX_MESSAGE_BYTES.to_string())
            .set("socket.nagle.disable", "true")
            .set("socket.keepalive.enable", "true")
            .set("socket.connection.setup.timeout.ms", "10000")
            // An outage ends within a second of the broker's return, not ten.
            .set("reconnect.backoff.ms", "50")
            .set("reconnect.backoff.max.ms", "1000")
            .set("log.connection.close", "false")
            .set_log_level(RDKafkaLogLevel::Warning);
        client
    }
}

/// Why a client of Kafka could not be made: the configuration is wrong.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid Kafka client configuration: {0}")]
pub struct KafkaConfigError(String);

/// The log in Kafka. Producers and other clients are made when first needed.
pub struct KafkaLog {
    config: Arc<KafkaConfig>,
    contact: BrokerHealth,
    /// The partition `p` belongs to the lane `p % lanes`, also after it was
    /// taken over anew: its older records go out before the new takeover.
    producers: Vec<Mutex<Option<PartitionProducer>>>,
    readers: Arc<Readers>,
    metadata: Arc<CachedClient<BaseConsumer<BrokerHealth>>>,
    watermarks: Arc<Watermarks>,
}

impl std::fmt::Debug for KafkaLog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("KafkaLog").field("config", &self.config).finish_non_exhaustive()
    }
}

impl KafkaLog {
    /// A log that is not connected yet; it connects when it is used. Whether
    /// the topic is fit for it is for [`check_topic`] to say.
    pub fn new(config: KafkaConfig) -> Result<Self, KafkaConfigError> {
        config.check(&producer::config(&config))?;
        config.check(&reader::config(&config))?;
        let producers = (0..config.producer_count()).map(|_| Mutex::new(None)).collect();
        let contact = BrokerHealth::new(&config.security);
        let (config, metadata) = (Arc::new(config), Arc::default());
        let readers = Readers::new(Arc::clone(&config), contact.clone());
        let watermarks = Watermarks::new(Arc::clone(&config), contact.clone(), Arc::clone(&metadata));
        Ok(Self { config, contact, producers, readers, metadata, watermarks })
    }

    /// A client for checking the topic that shares this log's metadata connections.
    pub fn topic_client(&self) -> TopicClient {
        TopicClient::sharing(&self.config, self.contact.clone(), Arc::clone(&self.metadata))
    }

    /// The producer in `slot`; a new one in place of one that is over.
    fn producer<'a>(
        &self,
        slot: &'a mut Option<PartitionProducer>,
    ) -> Result<&'a PartitionProducer, KafkaConfigError> {
        if let Some(old) =
            slot.take_if(|producer| producer.needs_replacement(self.config.security.certificate_generation()))
        {
            health::drop_in_background(old);
        }
        match slot {
            Some(producer) => Ok(producer),
            None => Ok(slot.insert(PartitionProducer::start(&self.config, self.contact.clone())?)),
        }
    }
}

#[async_trait]
impl Log for KafkaLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        if partition >= self.config.partitions {
            let error = AppendError::Terminal(format!("there is no partition {partition}"));
            return reports(failure_reports(partition, &records, &error));
        }
        let slot = &self.producers[partition as usize % self.producers.len()];
        // Held until the records are queued, so that the producer is not replaced as idle meanwhile.
        let mut slot = slot.lock();
        match self.producer(&mut slot) {
            Ok(producer) => {
                let refused = producer.send(partition, records, reports);
                drop(slot);
                refused.deliver();
            }
            Err(error) => {
                drop(slot);
                reports(failure_reports(partition, &records, &AppendError::Retryable(error.to_string())));
            }
        }
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        self.readers.read(partition, from)
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        self.config.check_partition(partition)?;
        let (low, high) = self
            .watermarks
            .fetch(partition)
            .await
            .map_err(|error| ReadError::Retryable(error.to_string()))?;
        self.contact.mark_reachable();
        check_not_truncated(partition, low)?;
        u64::try_from(high).map_err(|_| ReadError::Retryable("the end offset is unknown".to_owned()))
    }
}

/// Refuses a partition that begins at `first`: a new one begins at 0, and of
/// this one something was deleted.
fn check_not_truncated(partition: Partition, first: i64) -> Result<(), ReadError> {
    if first <= 0 {
        return Ok(());
    }
    Err(ReadError::Terminal(format!(
        "the first {first} records of partition {partition} are gone: restore the topic from a backup with \
         `usher log copy`, or start a new log in another topic (`kafka.topic`)"
    )))
}

/// Reports that none of `records` was sent.
fn failure_reports(partition: Partition, records: &[Record], error: &AppendError) -> Vec<AppendReport> {
    let report = |record: &Record| AppendReport {
        partition,
        tenure: record.headers.tenure,
        n: record.headers.n,
        outcome: Err(error.clone()),
    };
    records.iter().map(report).collect()
}

/// A partition as Kafka counts them.
fn kafka_partition(partition: Partition) -> i32 {
    i32::try_from(partition).unwrap_or(i32::MAX)
}
