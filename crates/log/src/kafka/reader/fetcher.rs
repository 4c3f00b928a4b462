//! One consumer, with an independent stream of records for each partition.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use rdkafka::ClientConfig;
use rdkafka::consumer::base_consumer::PartitionQueue;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::message::BorrowedMessage;
use rdkafka::topic_partition_list::{Offset as KafkaOffset, TopicPartitionList};
use tracing::warn;

use super::window::{self, MAX_WINDOW_BYTES, RecordWindow};
use crate::kafka::health::{self, BrokerHealth};
use crate::kafka::{KafkaConfig, headers, kafka_partition};
use crate::record::{DecodeError, Offset, StoredRecord};
use crate::{Partition, ReadError};

/// A stream that no reader has used for this long is closed.
const IDLE_TIMEOUT: Duration = Duration::from_secs(2);
/// The timeout for polling client events. With zero, a poll would return after one log line.
const EVENT_POLL_TIMEOUT: Duration = Duration::from_micros(50);
/// The maximum number of client errors handled in one maintenance pass.
const MAX_EVENTS_PER_MAINTENANCE: usize = 256;

/// The stream of records from one partition that is assigned to the consumer.
pub(super) struct PartitionStream {
    queue: PartitionQueue<BrokerHealth>,
    pub(super) window: RecordWindow,
    /// Whether the fetched records reach the end of the partition. Needs `enable.partition.eof`.
    pub(super) is_at_end: bool,
    pub(super) last_used_at: Instant,
}

/// Why a partition's stream cannot continue after the records fetched so far.
pub(super) enum StreamError {
    Kafka(KafkaError),
    /// The next record is valid, but this build cannot decode it.
    Record(DecodeError),
}

/// What to do about an error.
#[derive(Debug, PartialEq, Eq)]
enum RecoveryAction {
    /// Ignore the error, because librdkafka recovers by itself.
    Ignore,
    /// Report the error to readers while librdkafka reconnects.
    WaitForReconnect,
    /// Retry the same offset with a new consumer, because the current consumer might skip it.
    Reconnect,
    /// Fail permanently, because the offset does not exist.
    FailPermanently,
}

fn remedy(error: &KafkaError) -> RecoveryAction {
    use RDKafkaErrorCode as Code;
    match error.rdkafka_error_code() {
        // A group authorization error is harmless, because fetching needs no consumer group.
        Some(Code::BrokerTransportFailure | Code::Resolve | Code::GroupAuthorizationFailed) => {
            RecoveryAction::Ignore
        }
        Some(Code::AllBrokersDown | Code::Authentication | Code::SSL) => RecoveryAction::WaitForReconnect,
        Some(Code::AutoOffsetReset | Code::OffsetOutOfRange | Code::LogTruncation) => {
            RecoveryAction::FailPermanently
        }
        _ => RecoveryAction::Reconnect,
    }
}

fn retryable_error(error: impl std::fmt::Display) -> ReadError {
    ReadError::Retryable(error.to_string())
}

/// A Kafka consumer with one record stream per partition. It connects when the first stream opens.
pub(super) struct Fetcher {
    config: Arc<KafkaConfig>,
    settings: ClientConfig,
    broker_health: BrokerHealth,
    streams: BTreeMap<Partition, PartitionStream>,
    consumer: Option<Arc<BaseConsumer<BrokerHealth>>>,
    /// The generation of certificates that the consumer was created with.
    certificate_generation: u64,
}

impl Fetcher {
    pub(super) fn new(config: Arc<KafkaConfig>, settings: ClientConfig, broker_health: BrokerHealth) -> Self {
        Self {
            config,
            settings,
            broker_health,
            streams: BTreeMap::new(),
            consumer: None,
            certificate_generation: 0,
        }
    }

    pub(super) fn stream(&mut self, partition: Partition) -> Option<&mut PartitionStream> {
        self.streams.get_mut(&partition)
    }

    fn consumer(&mut self) -> Result<Arc<BaseConsumer<BrokerHealth>>, ReadError> {
        if let Some(consumer) = &self.consumer {
            return Ok(Arc::clone(consumer));
        }
        self.certificate_generation = self.config.security.certificate_generation();
        let consumer =
            self.config.create_client(&self.settings, self.broker_health.clone()).map_err(retryable_error)?;
        // The consumer may need a token before it connects.
        health::drain_events(&consumer);
        Ok(Arc::clone(self.consumer.insert(consumer)))
    }

    /// Restarts the partition's stream at `offset`, over the existing connections.
    /// The calling thread is unparked whenever the stream has something new.
    pub(super) fn open_stream(&mut self, partition: Partition, offset: Offset) -> Result<(), ReadError> {
        // Reassign instead of seeking, because a seek fails once an offset was out of range.
        self.close_stream(partition);
        let consumer = self.consumer()?;
        let topic = &self.config.topic;

        // Split the queue before assigning, so that no record goes to the consumer's main queue.
        let queue = consumer.split_partition_queue(topic, kafka_partition(partition));
        let mut queue = queue.ok_or_else(|| retryable_error(format!("partition {partition} is unknown")))?;
        let thread = std::thread::current();
        queue.set_nonempty_callback(move || thread.unpark());

        let mut list = TopicPartitionList::new();
        let from = KafkaOffset::Offset(i64::try_from(offset).unwrap_or(i64::MAX));
        list.add_partition_offset(topic, kafka_partition(partition), from).map_err(retryable_error)?;
        consumer.incremental_assign(&list).map_err(retryable_error)?;

        let stream = PartitionStream {
            queue,
            window: RecordWindow::starting_at(offset),
            is_at_end: false,
            last_used_at: Instant::now(),
        };
        self.streams.insert(partition, stream);

        // Wake this thread now: the queue's callback does not fire while it holds the old stream's records.
        std::thread::current().unpark();
        Ok(())
    }

    pub(super) fn close_stream(&mut self, partition: Partition) {
        let (Some(stream), Some(consumer)) = (self.streams.remove(&partition), &self.consumer) else {
            return;
        };
        let mut list = TopicPartitionList::new();
        list.add_partition(&self.config.topic, kafka_partition(partition));
        let unassigned = consumer.incremental_unassign(&list);
        // Polling frees the prefetched records, which are now outdated.
        drop(stream.queue.poll(Duration::ZERO));
        drop(stream);
        if let Err(error) = unassigned {
            warn!(partition, %error, "cannot unassign a partition; reconnecting");
            self.disconnect();
        }
    }

    /// Drops the consumer and its streams. The next stream gets a new consumer.
    pub(super) fn disconnect(&mut self) {
        self.streams.clear();
        if let Some(consumer) = self.consumer.take() {
            health::drop_in_background(consumer);
        }
    }

    /// Moves received records into the partition's cache, without waiting.
    pub(super) fn pull_records(&mut self, partition: Partition) -> Result<(), StreamError> {
        let Some(PartitionStream { queue, window, is_at_end, .. }) = self.streams.get_mut(&partition) else {
            return Ok(());
        };

        let mut bytes = 0;
        let now = Instant::now();
        while bytes < MAX_WINDOW_BYTES {
            match queue.poll(Duration::ZERO) {
                None => return Ok(()),
                Some(Ok(message)) => {
                    self.broker_health.mark_reachable();
                    let Some(stored) = decode(&message, partition, window.end(), &self.broker_health)? else {
                        continue;
                    };
                    bytes += window::estimated_record_bytes(&stored);
                    window.push(stored, now);
                    *is_at_end = false;
                }
                Some(Err(KafkaError::PartitionEOF(_))) => *is_at_end = true,
                Some(Err(error)) => return Err(StreamError::Kafka(error)),
            }
        }

        // More records may be waiting, so run again after the other partitions have been served.
        std::thread::current().unpark();
        Ok(())
    }

    /// Ends a stream that failed at `offset`; returns the error for its readers.
    pub(super) fn close_failed_stream(
        &mut self,
        partition: Partition,
        offset: Offset,
        failure: &StreamError,
    ) -> ReadError {
        self.close_stream(partition);
        let error = match failure {
            StreamError::Kafka(error) => error,
            StreamError::Record(error) => return ReadError::Terminal(format!("offset {offset}: {error}")),
        };
        let text = self.broker_health.explain_error(error);
        match remedy(error) {
            RecoveryAction::FailPermanently => {
                return ReadError::Terminal(format!("offset {offset}: {text}"));
            }
            RecoveryAction::Reconnect => self.disconnect(),
            RecoveryAction::Ignore | RecoveryAction::WaitForReconnect => {}
        }
        ReadError::Retryable(text)
    }

    /// Closes idle streams and handles the client's events. A returned error applies to every partition. A
    /// consumer without open streams returns no error.
    pub(super) fn maintain(&mut self) -> Result<(), ReadError> {
        let idle = self.streams.iter().filter(|(_, stream)| stream.last_used_at.elapsed() > IDLE_TIMEOUT);
        for partition in idle.map(|(partition, _)| *partition).collect::<Vec<_>>() {
            self.close_stream(partition);
        }

        if self.certificate_generation != self.config.security.certificate_generation() {
            self.disconnect();
        }

        let Some(consumer) = &self.consumer else { return Ok(()) };
        let mut outcome = Ok(());
        let mut reconnect = false;
        for event in std::iter::from_fn(|| consumer.poll(EVENT_POLL_TIMEOUT)).take(MAX_EVENTS_PER_MAINTENANCE)
        {
            match event {
                // A record on the main queue is missing from its partition's stream, so reconnect.
                Ok(_) => reconnect = true,
                Err(error) if remedy(&error) == RecoveryAction::Ignore => {}
                Err(error) => {
                    reconnect |= remedy(&error) != RecoveryAction::WaitForReconnect;
                    if !self.streams.is_empty() {
                        outcome = Err(ReadError::Retryable(self.broker_health.explain_error(&error)));
                    }
                }
            }
        }

        if reconnect {
            self.disconnect();
        }
        outcome
    }
}

impl Drop for Fetcher {
    fn drop(&mut self) {
        self.disconnect();
    }
}

/// The record in `message`; none if it precedes the `expected` offset.
fn decode(
    message: &BorrowedMessage<'_>,
    partition: Partition,
    expected: Offset,
    contact: &BrokerHealth,
) -> Result<Option<StoredRecord>, StreamError> {
    let (stored, foreign) = headers::to_stored_record(message);
    let offset = stored.offset;
    if offset < expected {
        return Ok(None);
    }

    if offset > expected
        && let Some(held_back) = contact.throttle_log("offsets without records")
    {
        warn!(
            partition,
            offset,
            expected,
            held_back,
            "offsets without records: check whether another producer writes to this topic"
        );
    }

    match foreign {
        Some(newer @ DecodeError::Newer(_)) => return Err(StreamError::Record(newer)),
        Some(fault) => {
            metrics::counter!("usher_log_foreign_records_total").increment(1);
            if let Some(held_back) = contact.throttle_log("foreign record") {
                warn!(partition, offset, held_back, %fault, "ignored a record that usher did not write");
            }
        }
        None => {}
    }
    Ok(Some(stored))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_that_could_skip_records_cause_a_reconnect() {
        let remedy = |code| remedy(&KafkaError::MessageConsumption(code));
        assert_eq!(remedy(RDKafkaErrorCode::BadMessage), RecoveryAction::Reconnect);
        assert_eq!(remedy(RDKafkaErrorCode::AllBrokersDown), RecoveryAction::WaitForReconnect);
        assert_eq!(remedy(RDKafkaErrorCode::AutoOffsetReset), RecoveryAction::FailPermanently);
    }
}
