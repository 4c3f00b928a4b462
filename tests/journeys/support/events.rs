//! Reads the public events, and validates each against the published schema.

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::time::Duration;

use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::{ClientConfig, Message, Offset, TopicPartitionList};
use serde_json::Value;
use usher_testing::{binary, isolated_command, until};

use crate::support::servers::Deployment;

pub(crate) const TOPIC_SETTING: &str = "USHER_KAFKA__EVENTS_TOPIC";

static SCHEMA: LazyLock<jsonschema::Validator> = LazyLock::new(|| {
    let schema = serde_json::from_str(include_str!("../../../docs/events/schema.json")).unwrap();
    jsonschema::validator_for(&schema).unwrap()
});

pub(crate) fn parse_event(json: &[u8]) -> Value {
    let event = serde_json::from_slice(json).unwrap();
    assert!(SCHEMA.is_valid(&event), "{event}");
    event
}

pub(crate) fn events_command(
    arguments: &[&str],
    environment: &[(String, String)],
) -> tokio::process::Command {
    let mut command = tokio::process::Command::from(isolated_command(binary()));
    command.arg("events").args(arguments).envs(environment.iter().cloned()).kill_on_drop(true);
    command
}

/// Runs `usher events`, which must succeed.
pub(crate) async fn printed_events(arguments: &[&str], environment: &[(String, String)]) -> Vec<Value> {
    let output = events_command(arguments, environment).output().await.unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout.split_inclusive(|byte| *byte == b'\n').map(parse_event).collect()
}

/// Groups events by opening, because their order is guaranteed only within an opening.
pub(crate) fn by_opening(events: &[Value]) -> BTreeMap<&str, Vec<&Value>> {
    let mut grouped = BTreeMap::<_, Vec<_>>::new();
    events
        .iter()
        .for_each(|event| grouped.entry(event["data"]["opening"].as_str().unwrap()).or_default().push(event));
    grouped
}

/// A `read_committed` consumer of a deployment's public topic, from its beginning.
pub(crate) struct Subscriber {
    consumer: BaseConsumer,
    pub(crate) received: Vec<Value>,
}

impl Subscriber {
    pub(crate) fn new(deployment: &Deployment) -> Self {
        let mut config = ClientConfig::new();
        config.set("bootstrap.servers", &deployment.brokers).set("group.id", "none");
        config.set("isolation.level", "read_committed").set("enable.auto.commit", "false");
        let (consumer, mut partitions): (BaseConsumer, _) =
            (config.create().unwrap(), TopicPartitionList::new());
        let topic = deployment.setting(TOPIC_SETTING);
        let metadata = consumer.fetch_metadata(Some(topic), Duration::from_mins(2)).unwrap();
        for partition in metadata.topics()[0].partitions() {
            partitions.add_partition_offset(topic, partition.id(), Offset::Beginning).unwrap();
        }
        consumer.assign(&partitions).unwrap();
        Self { consumer, received: Vec::new() }
    }

    /// Waits until at least `count` events have been received in total.
    pub(crate) async fn wait_for(&mut self, count: usize) {
        until(&format!("{count} published events"), async || {
            while let Some(message) = self.consumer.poll(Duration::ZERO) {
                let message = message.unwrap();
                let event = parse_event(message.payload().unwrap());
                assert_eq!(message.key(), event["data"]["opening"].as_str().map(str::as_bytes));
                self.received.push(event);
            }
            if self.received.len() >= count { Ok(()) } else { Err(self.received.len()) }
        })
        .await;
    }

    /// Waits until the topic has all of the log's events, and asserts that it has no others. Timers may append
    /// meanwhile, so the topic is compared with a later reading of the log.
    pub(crate) async fn assert_matches_log(&mut self, deployment: &Deployment) {
        let earlier = printed_events(&[], &deployment.environment).await;
        self.wait_for(earlier.len()).await;
        for (opening, events) in by_opening(&earlier) {
            while by_opening(&self.received).get(opening).map_or(0, Vec::len) < events.len() {
                self.wait_for(self.received.len() + 1).await;
            }
        }
        let later = printed_events(&[], &deployment.environment).await;
        let logged = by_opening(&later);
        for (opening, received) in by_opening(&self.received) {
            let expected = logged.get(opening).and_then(|events| events.get(..received.len()));
            assert_eq!(Some(&received[..]), expected, "{opening}");
        }
    }
}
