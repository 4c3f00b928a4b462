//! The log adapter for a Kafka topic, using librdkafka.
//!
//! Appends use an idempotent producer with `acks=all`, one batch at a time, to an explicit partition. No
//! Kafka client setting makes a burst atomic: when one record times out, later ones can still be stored.
//! Tenures detect such gaps, which is why reported offsets are passed on unchanged.
//!
//! A record without usher's fencing token is indistinguishable from one in a broken tenure. It is treated as
//! void (see [`crate::tenure::Cursor`]), counted and logged, so all readers continue and agree.

mod admin;
pub mod broker_clocks;
mod dead_letters;
mod event_topic;
mod headers;
mod health;
mod members;
mod options;
pub mod owner_group;
mod producer;
mod reader;
mod reasons;
mod security;
mod topic;
mod watermarks;
mod work_group;

use std::sync::{Arc, Once};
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
pub use self::event_topic::{CommittedMessage, EventTopic, EventTopicError, OutgoingMessage};
pub use self::health::wait_for_closed_clients;
pub use self::members::Members;
pub use self::options::refused_option;
pub use self::owner_group::{JoinGroupError, Membership, OwnerGroup};
pub use self::security::{Access, HAS_TLS, Login, Security, Tls, Token};
pub use self::topic::{Setting, Severity, TopicInfo, TopicProblem};
pub use self::work_group::{Assignment, WorkGroup};

/// The maximum size of a record including its key, headers and batch overhead. New topics get this
/// `max.message.bytes` if the brokers allow it.
pub const MAX_MESSAGE_BYTES: usize = MAX_RECORD_BYTES + 1024 * 1024;
/// The smallest `max.message.bytes` that the log works with. A command can be
/// refused for its size but a timer cannot, and the largest timer event lists 4,096
/// seat ids of 190 four-byte characters: 3 MiB.
pub const MIN_MESSAGE_BYTES: usize = 4 * 1024 * 1024;

/// How long a broker may take to respond to a request that is always small and quick, before its connection is
/// replaced. A lost machine closes no connections.
const SMALL_REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// How often a client asks which broker leads a partition or coordinates its group. Otherwise it would ask only after an
/// error, and a silent broker causes none.
const LEADER_REFRESH_INTERVAL: Duration = Duration::from_secs(3);

/// The Kafka connection settings and the log's topic layout.
#[derive(Debug, Clone)]
pub struct KafkaConfig {
    /// The bootstrap brokers, as comma-separated `host:port` pairs.
    pub brokers: String,
    /// The log's topic.
    pub topic: String,
    /// The topic that takes copies of records that a projection cannot apply.
    pub dead_letter_topic: String,
    /// The log's partition count, which never changes.
    pub partitions: u32,
    /// The replication factor for new topics. `None` means three, or the number of brokers if there are
    /// fewer.
    pub replicas: Option<u32>,
    /// How long a record may wait for its acknowledgement before it fails and ends its tenure. Set it
    /// slightly above the time that brokers need to replace a dead leader (`broker.session.timeout.ms` plus
    /// an election). A shorter one breaks every tenure at each failover, and a longer one keeps callers
    /// waiting for an outcome that stays unknown.
    pub message_timeout: Duration,
    /// The number of producers that share the partitions. 0 means one per core, at most four.
    pub producers: u32,
    /// The consumer group that assigns partitions to writers.
    pub owners_group: String,
    /// The session timeout after which an instance's partitions are reassigned. It must be at least the
    /// brokers' `group.min.session.timeout.ms` (6 s by default).
    pub owners_session: Duration,
    /// The TLS settings and credentials.
    pub security: Security,
    /// Additional librdkafka options. See [`refused_option`] for those that cannot be set.
    pub options: Vec<(String, SecretString)>,
}

impl KafkaConfig {
    /// The default settings for the given `brokers`.
    ///
    /// The 6 s message timeout is twice the broker session timeout in usher's reference deployment, and
    /// shorter than a caller's 8 s timeout.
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
    fn metadata_client_config(&self) -> ClientConfig {
        let mut client = self.base_client_config();
        client
            .set("allow.auto.create.topics", "false")
            // Use the readers' isolation level, or an end offset could precede a record that was already
            // read.
            .set("isolation.level", "read_uncommitted")
            // Log closed connections, because that is the only sign of a broker that hangs up immediately.
            .set("log.connection.close", "true")
            .set("socket.timeout.ms", SMALL_REQUEST_TIMEOUT.as_millis().to_string())
            .set_log_level(RDKafkaLogLevel::Info);
        client
    }

    /// The settings of a client that finds the successor of a silent broker by itself. `request_timeout` bounds each of
    /// its requests.
    fn self_refreshing_client_config(&self, request_timeout: Duration) -> ClientConfig {
        let mut client = self.base_client_config();
        client
            .set("socket.timeout.ms", request_timeout.as_millis().to_string())
            .set("topic.metadata.refresh.interval.ms", LEADER_REFRESH_INTERVAL.as_millis().to_string())
            // Keep librdkafka's default, which would otherwise shrink to three refresh intervals.
            .set("metadata.max.age.ms", "900000");
        client
    }

    /// The settings shared by all of usher's Kafka clients.
    fn base_client_config(&self) -> ClientConfig {
        let mut client = ClientConfig::new();
        client
            .set("bootstrap.servers", &self.brokers)
            .set("client.id", "usher")
            .set("message.max.bytes", MAX_MESSAGE_BYTES.to_string())
            .set("socket.nagle.disable", "true")
            .set("socket.keepalive.enable", "true")
            .set("socket.connection.setup.timeout.ms", "10000")
            // Reconnect within a second of a broker's return, instead of the default ten.
            .set("reconnect.backoff.ms", "50")
            .set("reconnect.backoff.max.ms", "1000")
            .set("log.connection.close", "false")
            .set_log_level(RDKafkaLogLevel::Warning);
        client
    }
}

/// A Kafka client could not be created because its configuration is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid Kafka client configuration: {0}")]
pub struct KafkaConfigError(String);

/// The Kafka log adapter. Producers and other clients are created on first use.
pub struct KafkaLog {
    config: Arc<KafkaConfig>,
    broker_health: BrokerHealth,
    /// The producers. Partition `p` always uses number `p % producers.len()`, so that its older records are
    /// sent before the record that starts a new tenure.
    producers: Vec<Mutex<Option<PartitionProducer>>>,
    producers_started: Once,
    readers: Arc<Readers>,
    metadata_client: Arc<CachedClient<BaseConsumer<BrokerHealth>>>,
    watermarks: Arc<Watermarks>,
}

impl std::fmt::Debug for KafkaLog {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("KafkaLog").field("config", &self.config).finish_non_exhaustive()
    }
}

impl KafkaLog {
    /// Creates a log that connects on first use. Use [`check_topic`] to validate the topic.
    pub fn new(config: KafkaConfig) -> Result<Self, KafkaConfigError> {
        config.validate_settings(&producer::config(&config))?;
        config.validate_settings(&reader::config(&config))?;
        let producers = (0..config.producer_count()).map(|_| Mutex::new(None)).collect();
        let broker_health = BrokerHealth::new(&config.security);
        let config = Arc::new(config);
        let metadata = Arc::default();
        let watermarks = Watermarks::new(Arc::clone(&config), broker_health.clone(), Arc::clone(&metadata));
        let readers = Readers::new(Arc::clone(&config), broker_health.clone(), Arc::clone(&watermarks));
        Ok(Self {
            config,
            broker_health,
            producers,
            producers_started: Once::new(),
            readers,
            metadata_client: metadata,
            watermarks,
        })
    }

    /// A client for checking the topic that shares this log's metadata connections.
    pub fn topic_client(&self) -> TopicClient {
        TopicClient::with_shared_consumer(
            &self.config,
            self.broker_health.clone(),
            Arc::clone(&self.metadata_client),
        )
    }

    /// Starts every producer, also those of other instances' partitions. Partitions move when a broker is lost, and a
    /// producer that starts during that outage may be unable to send for about 30 seconds.
    fn start_producers(&self) {
        for slot in &self.producers {
            // An append to this slot tries again, and reports the error.
            let _ = self.producer(&mut slot.lock());
        }
    }

    /// Returns the producer stored in `slot`, first starting a new one if it is missing, failed or outdated.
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
            None => Ok(slot.insert(PartitionProducer::start(&self.config, self.broker_health.clone())?)),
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
        self.producers_started.call_once(|| self.start_producers());
        let slot = &self.producers[partition as usize % self.producers.len()];
        // Hold the lock until the records are queued, so that the producer is not replaced as idle meanwhile.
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
        self.broker_health.mark_reachable();
        check_not_truncated(partition, low)?;
        u64::try_from(high).map_err(|_| ReadError::Retryable("the end offset is unknown".to_owned()))
    }
}

/// Fails if the partition's `first` offset is above 0, which means that records were deleted.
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

/// Converts a partition number to Kafka's signed type.
fn kafka_partition(partition: Partition) -> i32 {
    i32::try_from(partition).unwrap_or(i32::MAX)
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn the_first_append_starts_the_producers_of_all_partitions() {
        let silent_broker = TcpListener::bind("127.0.0.1:0").unwrap();
        let config = KafkaConfig::new(&silent_broker.local_addr().unwrap().to_string());
        let log = KafkaLog::new(KafkaConfig { producers: 2, ..config }).unwrap();
        let started = || log.producers.iter().filter(|slot| slot.lock().is_some()).count();
        assert_eq!(started(), 0);

        log.append(0, Vec::new(), &(Arc::new(|_| {}) as ReportSink));
        assert_eq!(started(), 2);
    }
}
