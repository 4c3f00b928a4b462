//! Appending: one producer for a small group of partitions.
//!
//! ```text
//!   append -> backlog -- one batch --> librdkafka --> poller thread --> reports
//!                ^                                         |
//!                +------------- next batch ----------------+
//! ```
//!
//! librdkafka's idempotent producer sends nothing while five records of a partition are unacknowledged, and its
//! broker thread spins for as long as it has records that it may not send. So records wait in our backlog instead,
//! and librdkafka gets a partition's next batch when it has returned the last.

mod backlog;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use rdkafka::ClientConfig;
use rdkafka::ClientContext;
use rdkafka::client::OAuthToken;
use rdkafka::config::RDKafkaLogLevel;
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::message::Message as _;
use rdkafka::producer::{BaseProducer, BaseRecord, DeliveryResult, ProducerContext};
use tracing::error;
use usher_events::time::Timestamp;

use self::backlog::{Backlog, Message, PendingReports};
use super::health::BrokerHealth;
use super::{KafkaConfig, KafkaConfigError, SMALL_REQUEST_TIMEOUT, kafka_partition};
use crate::record::{Offset, Record};
use crate::{AppendError, Partition, ReportSink};

/// The limits on records and bytes queued in one producer.
const MAX_QUEUED_RECORDS: usize = 100_000;
const MAX_QUEUED_BYTES: usize = 256 * 1024 * 1024;
/// How often the poller checks for expired records and for shutdown.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The longest request timeout that librdkafka accepts from a producer with transactions.
const MAX_REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// The producer settings that the fencing protocol requires.
pub(super) fn config(config: &KafkaConfig) -> ClientConfig {
    // librdkafka limits a batch's request by both timeouts, so the request timeout must not be the shorter one.
    let request_timeout = match config.message_timeout {
        Duration::ZERO => MAX_REQUEST_TIMEOUT,
        timeout => timeout.clamp(SMALL_REQUEST_TIMEOUT, MAX_REQUEST_TIMEOUT),
    };
    let mut client = config.self_refreshing_client_config(request_timeout);
    client
        .set("acks", "all")
        .set("enable.idempotence", "true")
        .set("max.in.flight.requests.per.connection", "5")
        // librdkafka receives a batch one record at a time. Without a linger delay, it would send the first
        // few records and busy-wait on the rest.
        .set("linger.ms", "1")
        .set("message.timeout.ms", config.message_timeout.as_millis().to_string())
        .set("retry.backoff.ms", "50")
        .set("retry.backoff.max.ms", "500");
    client
}

/// A Kafka producer with the thread that reports its deliveries.
pub(super) struct PartitionProducer {
    /// The generation of the TLS certificates that the producer was created with.
    certificate_generation: u64,
    producer: Option<Arc<BaseProducer<DeliveryListener>>>,
    shared: Arc<SharedProducerState>,
    poller_thread: Option<JoinHandle<()>>,
}

impl PartitionProducer {
    /// Creates the producer and starts its poller thread. It connects automatically.
    pub(super) fn start(config: &KafkaConfig, broker_health: BrokerHealth) -> Result<Self, KafkaConfigError> {
        let shared = Arc::new(SharedProducerState {
            topic: config.topic.clone(),
            broker_health,
            ..SharedProducerState::default()
        });

        let context = DeliveryListener { shared: Arc::clone(&shared) };
        let certificates = config.security.certificate_generation();
        let producer: Arc<BaseProducer<DeliveryListener>> =
            config.create_client(&self::config(config), context)?;
        shared.producer.get_or_init(|| Arc::downgrade(&producer));

        let polled = Arc::clone(&producer);
        let state = Arc::clone(&shared);
        let timeout = config.message_timeout;
        let poller = std::thread::Builder::new().name("usher-poller".to_owned()).spawn(move || {
            while !state.is_stopping.load(Ordering::Relaxed) {
                polled.poll(POLL_INTERVAL);
                // As in librdkafka, zero means no timeout.
                if !timeout.is_zero() {
                    state.expire_records(timeout);
                }
            }
        });
        let poller = poller.map_err(|error| KafkaConfigError(format!("cannot start a thread: {error}")))?;

        Ok(Self {
            certificate_generation: certificates,
            producer: Some(producer),
            shared,
            poller_thread: Some(poller),
        })
    }

    /// Whether the producer must be replaced: either its idempotent session failed fatally, or the
    /// certificates changed and it has no record in flight that a new producer could overtake.
    pub(super) fn needs_replacement(&self, certificates: u64) -> bool {
        let idle = || self.shared.backlogs.lock().values().all(|backlog| backlog.record_count() == 0);
        self.shared.has_fatal_error.load(Ordering::Relaxed)
            || (self.certificate_generation != certificates && idle())
    }

    /// Queues `records` in order, and returns reports for those that are refused immediately. No record after
    /// the first refused one is sent.
    pub(super) fn send(
        &self,
        partition: Partition,
        records: Vec<Record>,
        sink: &ReportSink,
    ) -> PendingReports {
        let mut messages: Vec<_> = records.into_iter().map(Message::new).collect();
        let mut backlogs = self.shared.backlogs.lock();
        let mut reports = PendingReports::default();
        let refused = messages.split_off(count_fitting_messages(&messages, &backlogs));
        let backlog = backlogs.entry(partition).or_insert_with(|| Backlog::new(partition));
        backlog.push(messages, sink, Instant::now());
        self.shared.send_next_batch(partition, backlog, &mut reports);
        for message in refused {
            let error = AppendError::Retryable("the producer's queue is full".to_owned());
            reports.add(sink, partition, message.record.stamp(), Err(error));
        }
        reports
    }
}

/// How many of `messages` fit into the producer's queue.
fn count_fitting_messages(messages: &[Message], backlogs: &BTreeMap<Partition, Backlog>) -> usize {
    let records: usize = backlogs.values().map(Backlog::record_count).sum();
    let mut bytes: usize = backlogs.values().map(Backlog::queued_bytes).sum();
    let fits = |message: &&Message| {
        bytes += message.estimated_bytes();
        bytes <= MAX_QUEUED_BYTES
    };
    messages.iter().take(MAX_QUEUED_RECORDS.saturating_sub(records)).take_while(fits).count()
}

impl Drop for PartitionProducer {
    /// Stops the producer without waiting for in-flight records. Each still gets an append report.
    fn drop(&mut self) {
        self.shared.is_stopping.store(true, Ordering::Relaxed);
        if self.poller_thread.take().is_some_and(|poller| poller.join().is_err()) {
            error!("the Kafka producer's thread had panicked");
        }
        // Dropping the last handle purges librdkafka's queue and reports the purged records.
        drop(self.producer.take());
        self.shared.expire_records(Duration::ZERO);
    }
}

/// The state shared between appending threads and the poller.
#[derive(Default)]
struct SharedProducerState {
    topic: String,
    broker_health: BrokerHealth,
    /// The producer. The reference is weak because the producer's context owns this struct.
    producer: OnceLock<Weak<BaseProducer<DeliveryListener>>>,
    backlogs: Mutex<BTreeMap<Partition, Backlog>>,
    is_stopping: AtomicBool,
    has_fatal_error: AtomicBool,
}

impl SharedProducerState {
    /// Passes the partition's next batch to librdkafka, once the previous batch has completed.
    fn send_next_batch(&self, partition: Partition, backlog: &mut Backlog, reports: &mut PendingReports) {
        let producer = self.producer.get().and_then(Weak::upgrade);
        backlog.dispatch(reports, |index, Message { record, headers }| {
            if index == 0 {
                self.broker_health.clocks().record_sent(partition);
            }

            let closed = || AppendError::Retryable("the producer was closed".to_owned());
            let message = BaseRecord::<[u8], [u8], _> {
                topic: &self.topic,
                partition: Some(kafka_partition(partition)),
                payload: Some(&record.value),
                key: record.key.as_ref().map(|key| key.as_str().as_bytes()),
                timestamp: None,
                headers: Some(headers),
                delivery_opaque: index,
            };
            producer.as_ref().ok_or_else(closed)?.send(message).map_err(|(error, _)| {
                if error.rdkafka_error_code() == Some(RDKafkaErrorCode::Fatal) {
                    self.has_fatal_error.store(true, Ordering::Relaxed);
                }
                enqueue_error(&error)
            })
        });
    }

    fn record_outcome(&self, partition: Partition, index: usize, outcome: Result<Offset, AppendError>) {
        let mut reports = PendingReports::default();
        if let Some(backlog) = self.backlogs.lock().get_mut(&partition)
            && backlog.record_outcome(index, outcome, &mut reports)
        {
            self.send_next_batch(partition, backlog, &mut reports);
        }
        reports.deliver();
    }

    fn expire_records(&self, timeout: Duration) {
        let mut reports = PendingReports::default();
        for backlog in self.backlogs.lock().values_mut() {
            backlog.expire(Instant::now(), timeout, &mut reports);
        }
        reports.deliver();
    }
}

/// Receives delivery reports from librdkafka.
struct DeliveryListener {
    shared: Arc<SharedProducerState>,
}

impl ClientContext for DeliveryListener {
    const ENABLE_REFRESH_OAUTH_TOKEN: bool = true;

    fn generate_oauth_token(&self, config: Option<&str>) -> Result<OAuthToken, Box<dyn std::error::Error>> {
        self.shared.broker_health.generate_oauth_token(config)
    }

    fn log(&self, level: RDKafkaLogLevel, facility: &str, line: &str) {
        self.shared.broker_health.log(level, facility, line);
    }

    fn error(&self, error: KafkaError, reason: &str) {
        if error.rdkafka_error_code() == Some(RDKafkaErrorCode::Fatal) {
            self.shared.has_fatal_error.store(true, Ordering::Relaxed);
        }
        self.shared.broker_health.error(error, reason);
    }
}

impl ProducerContext for DeliveryListener {
    /// The record's index in its partition's batch.
    type DeliveryOpaque = usize;

    fn delivery(&self, result: &DeliveryResult<'_>, index: usize) {
        let (message, outcome) = match result {
            Ok(message) => {
                self.shared.broker_health.mark_reachable();
                (message, delivered_offset(message.offset()))
            }
            Err((error, message)) => (message, Err(delivery_error(error))),
        };
        let partition = Partition::try_from(message.partition()).unwrap_or(Partition::MAX);

        if index == 0
            && outcome.is_ok()
            && let rdkafka::Timestamp::LogAppendTime(ms) = message.timestamp()
        {
            self.shared.broker_health.clocks().record_acknowledged(partition, Timestamp(ms));
        }
        self.shared.record_outcome(partition, index, outcome);
    }
}

/// Converts a delivery's offset. librdkafka reports a duplicate batch at offsets -1, 0, 1 and so on, which
/// the caller detects as unexpected.
fn delivered_offset(offset: i64) -> Result<Offset, AppendError> {
    let unplaced =
        || AppendError::Unknown("the record was written, but the broker returned no offset".to_owned());
    Offset::try_from(offset).map_err(|_| unplaced())
}

/// Classifies an error from enqueueing a record in librdkafka.
fn enqueue_error(error: &KafkaError) -> AppendError {
    use RDKafkaErrorCode as Code;
    match error.rdkafka_error_code() {
        Some(Code::MessageSizeTooLarge | Code::UnknownPartition | Code::UnknownTopic) => {
            AppendError::Terminal(error.to_string())
        }
        _ => AppendError::Retryable(error.to_string()),
    }
}

/// Classifies an error for a record that was enqueued but not acknowledged.
fn delivery_error(error: &KafkaError) -> AppendError {
    use RDKafkaErrorCode as Code;
    match error.rdkafka_error_code() {
        Some(Code::PurgeQueue) => AppendError::Retryable(error.to_string()),
        Some(Code::MessageSizeTooLarge) => {
            AppendError::Terminal(format!("{error}: raise the topic's `max.message.bytes`"))
        }
        Some(
            Code::InvalidMessageSize
            | Code::UnknownPartition
            | Code::UnknownTopic
            | Code::TopicAuthorizationFailed
            | Code::ClusterAuthorizationFailed,
        ) => AppendError::Terminal(error.to_string()),
        // All other errors, including timeouts, leave it unknown whether the record was sent.
        _ => AppendError::Unknown(error.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_negative_delivery_offset_is_an_unknown_outcome() {
        assert!(matches!(delivered_offset(-1), Err(AppendError::Unknown(_))));
        assert_eq!(delivered_offset(0), Ok(0));
        assert_eq!(delivered_offset(1), Ok(1));
    }

    #[test]
    fn a_delivery_timeout_is_an_unknown_outcome() {
        let error = KafkaError::MessageProduction(RDKafkaErrorCode::MessageTimedOut);
        assert!(matches!(delivery_error(&error), AppendError::Unknown(_)));
    }

    #[test]
    fn a_full_producer_queue_is_retryable() {
        let error = KafkaError::MessageProduction(RDKafkaErrorCode::QueueFull);
        assert!(matches!(enqueue_error(&error), AppendError::Retryable(_)));
    }
}
