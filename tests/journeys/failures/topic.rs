//! Tests of what the running roles do when someone changes the Kafka topic's settings or deletes its records.

use std::collections::BTreeMap;

use rdkafka::admin::{
    AdminClient, AdminOptions, AlterConfig, ConfigSource, NewPartitions, ResourceSpecifier,
};
use rdkafka::client::DefaultClientContext;
use rdkafka::{ClientConfig, Offset, TopicPartitionList};
use reqwest::Method;
use serde_json::json;
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;
use usher_testing::{ApiClient, ApiResponse, Process, Visitor, succeeds};

use crate::failures::outages::{wait_for_component_error, wait_for_component_health};
use crate::support::machine;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

/// A Kafka admin client for the deployment's topic.
pub(crate) struct TopicAdmin<'a> {
    client: AdminClient<DefaultClientContext>,
    topic: &'a str,
}

impl<'a> TopicAdmin<'a> {
    pub(crate) fn new(deployment: &'a Deployment) -> Self {
        let client = ClientConfig::new().set("bootstrap.servers", &deployment.brokers).create().unwrap();
        Self { client, topic: &deployment.topic }
    }

    /// Returns the settings that are overridden for the topic.
    async fn settings(&self) -> BTreeMap<String, String> {
        let topic = ResourceSpecifier::Topic(self.topic);
        let described = self.client.describe_configs([&topic], &AdminOptions::new()).await.unwrap();
        let entries = described.into_iter().next().unwrap().unwrap().entries.into_iter();
        let own = entries.filter(|entry| entry.source == ConfigSource::DynamicTopic);
        own.map(|entry| (entry.name, entry.value.unwrap())).collect()
    }

    /// Applies `changes` and keeps the topic's other settings.
    pub(crate) async fn change_settings(&self, changes: &[(&str, &str)]) {
        let settings = self.settings().await;
        let existing = settings.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let change = AlterConfig::new(ResourceSpecifier::Topic(self.topic));
        let change =
            existing.chain(changes.iter().copied()).fold(change, |all, (name, value)| all.set(name, value));
        let altered = self.client.alter_configs([&change], &AdminOptions::new()).await.unwrap();
        assert!(altered.iter().all(Result::is_ok), "{altered:?}");
    }

    pub(crate) async fn increase_partitions_to(&self, count: usize) {
        let change = NewPartitions::new(self.topic, count);
        self.client.create_partitions([&change], &AdminOptions::new()).await.unwrap().remove(0).unwrap();
    }

    pub(crate) async fn delete_topic(&self) {
        self.client.delete_topics(&[self.topic], &AdminOptions::new()).await.unwrap().remove(0).unwrap();
    }

    /// Deletes the first `count` records of a partition.
    async fn delete_first_records(&self, partition: u32, count: i64) {
        let mut upto = TopicPartitionList::new();
        let partition = i32::try_from(partition).unwrap();
        upto.add_partition_offset(self.topic, partition, Offset::Offset(count)).unwrap();
        self.client.delete_records(&upto, &AdminOptions::new()).await.unwrap();
    }
}

/// Sends one join request, without retries.
async fn join_once(client: &ApiClient) -> ApiResponse {
    let path = format!("/tickets/{}", Visitor::new().ticket);
    let response = client.once(&client.commands[0], Method::PUT, &path, "", Some(json!({}))).await;
    response.expect("the join got no response")
}

#[tokio::test]
async fn commands_are_refused_while_topic_retention_is_finite_until_repaired() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    // Make commands wait long for an owner, so that the client times out unless they are refused at once.
    deployment.configure(&[("USHER_WRITER__PATIENCE_MS", "60000".to_owned())]);
    let (roles, admin) = (RoleProcesses::start(&deployment, 1).await, TopicAdmin::new(&deployment));
    let client = roles.api_client("journey");
    client.schedule(40, 10).await;
    assert_eq!(join_once(&client).await.status, 201);

    admin.change_settings(&[("retention.ms", "604800000"), ("segment.ms", "3600000")]).await;
    for role in [&roles.commands[0], &roles.projector] {
        let message = wait_for_component_error(role, "topic").await;
        assert!(message.contains("retention.ms is 604800000, expected -1"), "{message}");
        assert!(message.contains("`usher migrate --repair`"), "{message}");
        role.logged(&message).await;
        assert!(
            role.output().lines().any(|line| line.contains("ERROR") && line.contains(&message)),
            "{}",
            role.output()
        );
    }
    let refused = join_once(&client).await;
    assert_eq!((refused.status, &refused.body["type"]), (503, &"urn:usher:problem:log-endangered".into()));
    assert!(refused.retry_after.is_some(), "{refused:?}");

    let mut migrate = Process::start(&["migrate"], &deployment.environment);
    assert_eq!(migrate.exited().await, Some(1), "`migrate` must fail without --repair: {}", migrate.output());
    succeeds(&["migrate", "--repair"], &deployment.environment).await;
    for role in [&roles.commands[0], &roles.projector] {
        role.ready().await;
        wait_for_component_health(role, "topic", true).await;
    }
    assert_eq!(Visitor::new().join(&client).await.status, 201);
    let settings = admin.settings().await;
    assert_eq!(
        (&*settings["retention.ms"], &*settings["segment.ms"]),
        ("-1", "3600000"),
        "--repair must restore retention.ms and leave segment.ms unchanged"
    );
}

#[tokio::test]
async fn deleted_log_prefix_is_reported_and_blocks_commands_and_startup() {
    let _permit = machine::light_permit().await;
    let deployment = Deployment::new().await;
    let (roles, admin) = (RoleProcesses::start(&deployment, 1).await, TopicAdmin::new(&deployment));
    let client = roles.api_client("journey");
    client.schedule(40, 10).await;
    let partition = partition_of(&OpeningId::new("journey").unwrap(), PARTITIONS);
    admin.delete_first_records(partition, 2).await;
    let expected_error = format!("the first 2 records of partition {partition} are gone");
    for role in [&roles.commands[0], &roles.projector] {
        let message = wait_for_component_error(role, "topic").await;
        assert!(message.contains(&expected_error), "{message}: {}", role.output());
    }
    assert_eq!(join_once(&client).await.status, 503);
    for role in ["command", "projector"] {
        let mut late = Process::start(&[role], &deployment.environment);
        assert_eq!(late.exited().await, Some(1), "{}", late.output());
        assert!(late.output().contains(&expected_error), "{}", late.output());
    }
}
