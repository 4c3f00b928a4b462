//! Dead letters: copies of records that a projection could not apply, with
//! the reason, for an operator to look at. Nothing is ever replayed from here.

use std::sync::Arc;
use std::time::{Duration, Instant};

use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::message::{Headers as _, Message};
use rdkafka::producer::{FutureProducer, FutureRecord};
use rdkafka::topic_partition_list::{Offset as KafkaOffset, TopicPartitionList};
use rdkafka::util::Timeout;
use usher_events::time::Timestamp;

use super::health::{self, BrokerHealth};
use super::security::CachedClient;
use super::{KafkaConfig, KafkaConfigError, headers, producer, reader};
use crate::Partition;
use crate::record::{Offset, Record};

/// Dead letters are rare and should stay ordered, so they all use one partition.
const DEAD_LETTER_PARTITION: i32 = 0;
/// The overall timeout for listing dead letters.
const LIST_TIMEOUT: Duration = Duration::from_secs(15);
/// The timeout for one broker response.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum size of a dead letter's reason. Longer reasons are truncated.
const MAX_REASON_BYTES: usize = 4_096;
/// A value that is too large for the topic is truncated to this size.
const TRUNCATED_VALUE_BYTES: usize = 16 * 1024;

/// A record that a projection could not apply.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeadLetter {
    /// The projection's name.
    pub projection: String,
    /// The record's partition in the log.
    pub partition: Partition,
    /// The record's offset in its partition.
    pub offset: Offset,
    /// Why the record could not be applied.
    pub reason: String,
    /// The record, as it is in the log.
    pub record: Record,
}

/// Why a dead letter could not be written or read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("dead letters: {0}")]
pub struct DeadLetterError(String);

/// A client that writes and lists the records in the dead-letter topic.
pub struct DeadLetters {
    config: Arc<KafkaConfig>,
    broker_health: BrokerHealth,
    producer: CachedClient<FutureProducer<BrokerHealth>>,
}

impl std::fmt::Debug for DeadLetters {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("DeadLetters").field("topic", &self.config.dead_letter_topic).finish_non_exhaustive()
    }
}

impl DeadLetters {
    /// Creates a client that connects on first use.
    pub fn new(config: KafkaConfig) -> Result<Self, KafkaConfigError> {
        config.validate_settings(&producer::config(&config))?;
        let broker_health = BrokerHealth::new(&config.security);
        Ok(Self { config: Arc::new(config), broker_health, producer: CachedClient::default() })
    }

    /// Durably stores a dead letter and returns its offset in the topic. A value that is too large is
    /// truncated; the log still has all of it.
    pub async fn append(&self, letter: &DeadLetter) -> Result<Offset, DeadLetterError> {
        let make = || self.config.create_client(&producer::config(&self.config), self.broker_health.clone());
        let producer = self.producer.get(&self.config.security, make);
        let producer = producer.map_err(|error| DeadLetterError(error.to_string()))?;
        let reason = &letter.reason[..letter.reason.floor_char_boundary(MAX_REASON_BYTES)];
        let value = &*letter.record.value;
        let sent = match self.send(&producer, letter, reason, value).await {
            Err(error) if error.rdkafka_error_code() == Some(RDKafkaErrorCode::MessageSizeTooLarge) => {
                let reason = format!("{reason} (value truncated from {} bytes)", value.len());
                self.send(&producer, letter, &reason, &value[..value.len().min(TRUNCATED_VALUE_BYTES)]).await
            }
            sent => sent,
        };
        let offset = sent.map_err(|error| DeadLetterError(self.broker_health.explain_error(&error)))?;
        Offset::try_from(offset).map_err(|_| DeadLetterError("the broker returned no offset".to_owned()))
    }

    async fn send(
        &self,
        producer: &FutureProducer<BrokerHealth>,
        letter: &DeadLetter,
        reason: &str,
        value: &[u8],
    ) -> Result<i64, KafkaError> {
        let headers = headers::encode(&letter.record.headers, 4)
            .insert(headers::header("reason", reason.as_bytes()))
            .insert(headers::header("projection", letter.projection.as_bytes()))
            .insert(headers::header("partition", &letter.partition.to_be_bytes()))
            .insert(headers::header("offset", &letter.offset.to_be_bytes()));
        let mut message = FutureRecord::to(&self.config.dead_letter_topic)
            .partition(DEAD_LETTER_PARTITION)
            .payload(value)
            .headers(headers);
        message.key = letter.record.key.as_ref().map(|key| key.as_str().as_bytes());
        let sent = producer.send(message, Timeout::After(self.config.message_timeout)).await;
        sent.map(|delivered| delivered.offset).map_err(|(error, _)| error)
    }

    /// Up to `limit` of the newest dead letters, oldest first, each with its offset and append time.
    pub async fn list(&self, limit: u32) -> Result<Vec<(Offset, Timestamp, DeadLetter)>, DeadLetterError> {
        let config = Arc::clone(&self.config);
        let contact = self.broker_health.clone();
        let listed = tokio::task::spawn_blocking(move || read_newest(&config, contact, limit));
        listed.await.map_err(|error| DeadLetterError(error.to_string()))?
    }
}

fn dead_letter_error(error: &KafkaError) -> DeadLetterError {
    DeadLetterError(error.to_string())
}

fn read_newest(
    config: &KafkaConfig,
    contact: BrokerHealth,
    limit: u32,
) -> Result<Vec<(Offset, Timestamp, DeadLetter)>, DeadLetterError> {
    let consumer: Arc<BaseConsumer<BrokerHealth>> = config
        .create_client(&reader::config(config), contact.clone())
        .map_err(|error| DeadLetterError(error.to_string()))?;
    health::drain_events(&consumer);

    let topic = config.dead_letter_topic.as_str();
    let marks = consumer.fetch_watermarks(topic, DEAD_LETTER_PARTITION, RESPONSE_TIMEOUT);
    let (low, high) = marks.map_err(|error| dead_letter_error(&error))?;
    let from = low.max(high - i64::from(limit));

    let mut places = TopicPartitionList::new();
    let added = places.add_partition_offset(topic, DEAD_LETTER_PARTITION, KafkaOffset::Offset(from));
    added.and_then(|()| consumer.assign(&places)).map_err(|error| dead_letter_error(&error))?;

    let start = Instant::now();
    let mut letters = Vec::new();
    let mut next = from;
    while next < high {
        let left = LIST_TIMEOUT.saturating_sub(start.elapsed());
        if left.is_zero() {
            return Err(DeadLetterError("reading them timed out".to_owned()));
        }
        match consumer.poll(left) {
            None => {}
            Some(Ok(message)) => {
                next = message.offset() + 1;
                let (stored, _) = headers::to_stored_record(&message);
                letters.push((stored.offset, stored.appended_at, parse_dead_letter(&message, stored.record)));
            }
            Some(Err(error)) if is_transient(&error) => {}
            Some(Err(error)) => return Err(dead_letter_error(&error)),
        }
    }
    Ok(letters)
}

/// Whether librdkafka recovers from this error by itself.
pub(super) fn is_transient(error: &KafkaError) -> bool {
    use RDKafkaErrorCode::{AllBrokersDown, Authentication, BrokerTransportFailure, SSL};
    let code = error.rdkafka_error_code();
    matches!(code, Some(AllBrokersDown | Authentication | BrokerTransportFailure | SSL))
}

fn parse_dead_letter<M: Message>(message: &M, record: Record) -> DeadLetter {
    let field = |name: &str| {
        let headers = message.headers()?;
        (0..headers.count()).filter_map(|i| headers.try_get(i)).find(|header| header.key == name)?.value
    };
    let text = |name| String::from_utf8_lossy(field(name).unwrap_or_default()).into_owned();
    let partition = field("partition").and_then(|bytes| bytes.try_into().ok());
    let offset = field("offset").and_then(|bytes| bytes.try_into().ok());
    DeadLetter {
        projection: text("projection"),
        partition: partition.map_or(Partition::MAX, Partition::from_be_bytes),
        offset: offset.map_or(Offset::MAX, Offset::from_be_bytes),
        reason: text("reason"),
        record,
    }
}
