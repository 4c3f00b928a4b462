//! The topic of public events: written in transactions by one producer at a time, and read back to find where
//! publishing stopped.
//!
//! Transactions prevent gaps: without one, librdkafka can drop one record of a burst and store the following ones.

use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use rdkafka::ClientConfig;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::message::{Header, Headers as _, Message, OwnedHeaders};
use rdkafka::producer::{FutureProducer, FutureRecord, Producer};
use rdkafka::topic_partition_list::{Offset as KafkaOffset, TopicPartitionList};
use tokio::sync::Mutex;
use usher_events::ids::OpeningId;

use super::dead_letters::is_transient;
use super::health::{self, BrokerHealth};
use super::topic::{Setting, Severity, TopicProblem};
use super::{KafkaConfig, KafkaConfigError, TopicAdminError, TopicClient, kafka_partition, producer, reader};
use crate::Partition;
use crate::record::Offset;

/// The Kafka header that carries [`OutgoingMessage::origin`].
const ORIGIN_HEADER: &str = "usher-origin";
/// The timeout of each step: fencing, delivering, committing and reading back.
const STEP_TIMEOUT: Duration = Duration::from_secs(30);

/// Why the topic of public events cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum EventTopicError {
    /// The topic is missing or cannot be inspected.
    #[error(transparent)]
    Admin(#[from] TopicAdminError),
    /// The topic's settings could lose or misplace events.
    #[error(
        "topic `{topic}` cannot hold the public events: {} is {}, expected {}; correct that, or set \
         `kafka.events_topic` to a new topic and run `usher migrate`",
        problem.setting, problem.actual, problem.expected
    )]
    Unfit {
        /// The topic's name.
        topic: String,
        /// The first of the topic's settings that could lose or misplace events.
        problem: TopicProblem,
    },
    /// A Kafka client could not be created.
    #[error(transparent)]
    Config(#[from] KafkaConfigError),
    /// A request failed. If it was a commit, its outcome is unknown.
    #[error(
        "cannot {action} the topic of public events: {cause}; check the brokers, and the ACLs in docs/operate/kafka.md"
    )]
    Request {
        /// The operation that failed, as a verb for the error message, such as `take over`.
        action: &'static str,
        /// The error that the Kafka client or the brokers reported.
        cause: String,
    },
}

/// A message to publish.
#[derive(Debug, Clone)]
pub struct OutgoingMessage {
    /// The partition to publish to, which has the same number as the opening's partition in the log.
    pub partition: Partition,
    /// The message's key.
    pub opening: OpeningId,
    /// A CloudEvent in structured JSON mode.
    pub value: Vec<u8>,
    /// Opaque state from which a publisher resumes after a restart. [`EventTopic::read`] returns it unchanged.
    pub origin: Bytes,
}

/// A message of a committed transaction.
#[derive(Debug)]
pub struct CommittedMessage {
    /// The message's offset in the topic of public events.
    pub offset: Offset,
    /// The message's value.
    pub value: Vec<u8>,
    /// See [`OutgoingMessage::origin`].
    pub origin: Vec<u8>,
}

/// The exclusive right to publish to the topic. After any error, drop it and call [`Self::take_over`] again.
pub struct EventTopic {
    /// `None` only during `drop`.
    clients: Option<Arc<Clients>>,
    /// Serialises reads, because the shared consumer can read only one partition at a time.
    consumer_lock: Mutex<()>,
}

struct Clients {
    topic: String,
    broker_health: BrokerHealth,
    producer: Arc<FutureProducer<BrokerHealth>>,
    consumer: Arc<BaseConsumer<BrokerHealth>>,
}

impl EventTopic {
    /// Creates `topic` with the partitions and settings of the log, unless it exists.
    pub async fn create_if_missing(log: &KafkaConfig, topic: &str) -> Result<(), TopicAdminError> {
        TopicClient::connect(log)?.create_if_missing(topic, log.partitions).await
    }

    /// Checks the topic's settings and fences all earlier publishers. The brokers abort any transaction that an earlier
    /// publisher left open.
    pub async fn take_over(log: &KafkaConfig, topic: &str) -> Result<Self, EventTopicError> {
        let config = KafkaConfig { topic: topic.to_owned(), ..log.clone() };
        check_settings(&config).await?;
        let broker_health = BrokerHealth::new(&config.security);
        let clients = Clients {
            producer: config.create_client(&producer_config(&config), broker_health.clone())?,
            consumer: config.create_client(&consumer_config(&config), broker_health.clone())?,
            topic: config.topic,
            broker_health,
        };
        let topic = Self { clients: Some(Arc::new(clients)), consumer_lock: Mutex::default() };
        topic.call("take over", |clients| clients.producer.init_transactions(STEP_TIMEOUT)).await?;
        Ok(topic)
    }

    /// Publishes all of `messages` in order, or none.
    pub async fn commit(&self, messages: Vec<OutgoingMessage>) -> Result<(), EventTopicError> {
        self.call("write to", move |clients| {
            clients.producer.begin_transaction()?;
            messages.into_iter().try_for_each(|message| clients.send(&message))?;
            clients.producer.commit_transaction(STEP_TIMEOUT)
        })
        .await
    }

    /// Returns the range from the low to the high watermark of `partition`.
    pub async fn offsets(&self, partition: Partition) -> Result<Range<Offset>, EventTopicError> {
        let _lock = self.consumer_lock.lock().await;
        self.call("read", move |Clients { consumer, topic, .. }| {
            health::drain_events(consumer);
            let (low, high) = consumer.fetch_watermarks(topic, kafka_partition(partition), STEP_TIMEOUT)?;
            Ok(low.max(0).cast_unsigned()..high.max(0).cast_unsigned())
        })
        .await
    }

    /// Returns the messages that usher committed at `offsets` of `partition`, oldest first.
    pub async fn read(
        &self,
        partition: Partition,
        offsets: Range<Offset>,
    ) -> Result<Vec<CommittedMessage>, EventTopicError> {
        let _lock = self.consumer_lock.lock().await;
        self.call("read", move |clients| {
            let mut assignment = TopicPartitionList::new();
            let start = KafkaOffset::Offset(offsets.start.cast_signed());
            assignment.add_partition_offset(&clients.topic, kafka_partition(partition), start)?;
            clients.consumer.assign(&assignment)?;
            let messages = clients.poll_until(offsets.end)?;
            clients.consumer.unassign()?;
            Ok(messages)
        })
        .await
    }

    /// Runs blocking client calls off the async threads.
    async fn call<T: Send + 'static>(
        &self,
        action: &'static str,
        request: impl FnOnce(&Clients) -> KafkaResult<T> + Send + 'static,
    ) -> Result<T, EventTopicError> {
        let clients = self.clients.clone();
        let response = tokio::task::spawn_blocking(move || {
            let clients = clients.ok_or("the clients are closed")?;
            request(&clients).map_err(|error| clients.broker_health.explain_error(&error))
        });
        let response = response.await.unwrap_or_else(|error| Err(error.to_string()));
        response.map_err(|cause| EventTopicError::Request { action, cause })
    }
}

impl Drop for EventTopic {
    fn drop(&mut self) {
        health::drop_in_background(self.clients.take());
    }
}

impl Clients {
    /// Queues a message. Its delivery report is not needed, because a failed delivery fails the commit.
    fn send(&self, message: &OutgoingMessage) -> KafkaResult<()> {
        let headers = OwnedHeaders::new_with_capacity(2)
            .insert(Header { key: "content-type", value: Some("application/cloudevents+json") })
            .insert(Header { key: ORIGIN_HEADER, value: Some(&message.origin[..]) });
        let record = FutureRecord::to(&self.topic)
            .partition(kafka_partition(message.partition))
            .key(message.opening.as_str())
            .payload(&message.value)
            .headers(headers);
        match self.producer.send_result(record) {
            Err((KafkaError::MessageProduction(RDKafkaErrorCode::QueueFull), record)) => {
                self.producer.flush(STEP_TIMEOUT)?;
                self.producer.send_result(record).map(drop).map_err(|(error, _)| error)
            }
            queued => queued.map(drop).map_err(|(error, _)| error),
        }
    }

    fn poll_until(&self, end: Offset) -> KafkaResult<Vec<CommittedMessage>> {
        let deadline = Instant::now() + STEP_TIMEOUT;
        let mut messages = Vec::new();
        while let Some(left) = deadline.checked_duration_since(Instant::now()) {
            match self.consumer.poll(left) {
                Some(Ok(message)) if message.offset().cast_unsigned() < end => {
                    messages.extend(CommittedMessage::if_from_usher(&message));
                }
                Some(Ok(_) | Err(KafkaError::PartitionEOF(_))) => return Ok(messages),
                Some(Err(error)) if !is_transient(&error) => return Err(error),
                Some(Err(_)) | None => {}
            }
        }
        Err(KafkaError::MessageConsumption(RDKafkaErrorCode::OperationTimedOut))
    }
}

impl CommittedMessage {
    fn if_from_usher(message: &impl Message) -> Option<Self> {
        let headers = message.headers()?;
        let mut headers = (0..headers.count()).filter_map(|index| headers.try_get(index));
        Some(Self {
            origin: headers.find(|header| header.key == ORIGIN_HEADER)?.value?.to_vec(),
            offset: message.offset().cast_unsigned(),
            value: message.payload()?.to_vec(),
        })
    }
}

/// Checks the topic against the same requirements as the log's topic, except retention and timestamp type, which the
/// operator may choose.
async fn check_settings(config: &KafkaConfig) -> Result<(), EventTopicError> {
    let problems = match TopicClient::connect(config)?.check().await {
        Ok(_) => return Ok(()),
        Err(TopicAdminError::Unfit { faults, .. }) => faults,
        Err(error) => return Err(error.into()),
    };
    let is_fatal = |problem: &TopicProblem| {
        problem.severity == Severity::Refuse
            && !matches!(
                problem.setting,
                Setting::RetentionMs | Setting::RetentionBytes | Setting::TimestampType
            )
    };
    match problems.into_iter().find(is_fatal) {
        Some(problem) => Err(EventTopicError::Unfit { topic: config.topic.clone(), problem }),
        None => Ok(()),
    }
}

fn producer_config(config: &KafkaConfig) -> ClientConfig {
    let mut client = producer::config(config);
    client
        .set("transactional.id", &config.topic)
        .set("linger.ms", "5")
        // A message outlasts several requests, so a transaction survives the loss of a broker.
        .set("message.timeout.ms", STEP_TIMEOUT.as_millis().to_string());
    client
}

fn consumer_config(config: &KafkaConfig) -> ClientConfig {
    let mut client = reader::config(config);
    client
        .set("isolation.level", "read_committed")
        .set("enable.partition.eof", "true")
        .set("fetch.wait.max.ms", "10");
    client
}
