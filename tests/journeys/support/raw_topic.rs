//! Saves a Kafka topic's records to a file and restores them, byte for byte.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use rdkafka::ClientConfig;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::message::{BorrowedMessage, Header, Headers, Message, OwnedHeaders};
use rdkafka::producer::{BaseRecord, DefaultProducerContext, Producer, ThreadedProducer};
use rdkafka::topic_partition_list::{Offset, TopicPartitionList};
use serde::{Deserialize, Serialize};
use usher_testing::succeeds;

use crate::support::roles::PARTITIONS;
use crate::support::servers::Deployment;

const KAFKA_TIMEOUT: Duration = Duration::from_secs(120);

/// A Kafka record, stored as one line of JSON.
#[derive(Serialize, Deserialize)]
struct RawRecord {
    partition: i32,
    key: Option<String>,
    value: String,
    /// Header names with their hex-encoded values.
    headers: Vec<(String, String)>,
}

fn kafka_client_config(deployment: &Deployment) -> ClientConfig {
    let mut config = ClientConfig::new();
    config
        .set("bootstrap.servers", &deployment.brokers)
        .set("group.id", "none")
        .set("enable.idempotence", "true");
    config
}

/// Writes the records of the deployment's log to `file`.
pub(crate) fn save(deployment: &Deployment, file: &Path) {
    let consumer: BaseConsumer = kafka_client_config(deployment).create().unwrap();
    let mut lines = String::new();
    for partition in 0..i32::try_from(PARTITIONS).unwrap() {
        let (first, end) = consumer.fetch_watermarks(&deployment.topic, partition, KAFKA_TIMEOUT).unwrap();
        let mut from = TopicPartitionList::new();
        from.add_partition_offset(&deployment.topic, partition, Offset::Offset(first)).unwrap();
        consumer.assign(&from).unwrap();
        for _ in first..end {
            let message = next_message(&consumer);
            let headers = message.headers().into_iter().flat_map(|headers| headers.iter());
            let record = RawRecord {
                partition,
                key: message.key().map(|key| String::from_utf8(key.to_vec()).unwrap()),
                value: String::from_utf8(message.payload().unwrap().to_vec()).unwrap(),
                headers: headers
                    .map(|header| (header.key.to_owned(), const_hex::encode(header.value.unwrap())))
                    .collect(),
            };
            lines += &format!("{}\n", serde_json::to_string(&record).unwrap());
        }
    }
    fs::write(file, lines).unwrap();
}

/// Returns the next record. Polls in a loop, because a poll can return early without a record.
fn next_message(consumer: &BaseConsumer) -> BorrowedMessage<'_> {
    let begun = Instant::now();
    loop {
        if let Some(message) = consumer.poll(KAFKA_TIMEOUT) {
            return message.expect("cannot read the topic");
        }
        assert!(begun.elapsed() < KAFKA_TIMEOUT, "timed out waiting for a record");
    }
}

/// Creates the deployment's topics and appends the records in `file` to its log.
pub(crate) async fn restore(deployment: &Deployment, file: &Path) {
    succeeds(&["migrate"], &environment_without_postgres(deployment)).await;
    let producer: ThreadedProducer<DefaultProducerContext> =
        kafka_client_config(deployment).create().unwrap();
    for line in fs::read_to_string(file).unwrap().lines() {
        let record: RawRecord = serde_json::from_str(line).unwrap();
        let mut headers = OwnedHeaders::new();
        for (key, value) in &record.headers {
            headers = headers.insert(Header { key, value: Some(&const_hex::decode(value).unwrap()) });
        }
        let message = BaseRecord::to(&deployment.topic).partition(record.partition).payload(&record.value);
        let message = message.headers(headers);
        let message = match &record.key {
            Some(key) => message.key(key),
            None => message,
        };
        producer.send(message).map_err(|(error, _)| error).unwrap();
    }
    producer.flush(KAFKA_TIMEOUT).unwrap();
}

/// Omits the Postgres URL, so that `migrate` leaves the existing database alone.
fn environment_without_postgres(deployment: &Deployment) -> Vec<(String, String)> {
    deployment.environment.iter().filter(|(name, _)| name != "USHER_POSTGRES__URL").cloned().collect()
}
