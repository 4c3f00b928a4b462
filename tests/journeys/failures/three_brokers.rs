//! One of three Kafka brokers is killed.

use std::time::{Duration, Instant};

use rdkafka::consumer::{BaseConsumer, Consumer};
use usher_events::ids::OpeningId;
use usher_log::kafka::{KafkaConfig, check_topic};
use usher_log::partition::partition_of;
use usher_testing::{Stack, Visitor, succeeds, until};

use crate::support::crowd::VisitorLoad;
use crate::support::machine;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

/// Returns the id of the broker that leads the opening's partition.
fn partition_leader(deployment: &Deployment, opening: &str) -> i32 {
    let partition = partition_of(&OpeningId::new(opening).unwrap(), PARTITIONS);
    let client: BaseConsumer =
        rdkafka::ClientConfig::new().set("bootstrap.servers", &deployment.brokers).create().unwrap();
    let metadata = client.fetch_metadata(Some(&deployment.topic), Duration::from_secs(10)).unwrap();
    let partitions = metadata.topics()[0].partitions();
    partitions
        .iter()
        .find(|found| found.id().cast_unsigned() == partition)
        .expect("the topic's metadata must list the partition")
        .leader()
}

#[tokio::test]
#[ignore = "trial: needs three brokers"]
async fn a_topic_that_is_created_while_one_of_three_brokers_is_down_has_three_replicas() {
    let _permit = machine::heavy_permit().await;
    let stack = Stack::three_brokers();
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    stack.call(&["kill-broker", "3"]);
    for address in deployment.brokers.split(',').take(2) {
        let client: BaseConsumer =
            rdkafka::ClientConfig::new().set("bootstrap.servers", address).create().unwrap();
        let broker_count =
            || client.fetch_metadata(None, Duration::from_secs(10)).map(|it| it.brokers().len());
        until("Kafka to notice the lost broker", async || broker_count() == Ok(2)).await;
    }

    succeeds(&["migrate"], &deployment.environment).await;

    let config = KafkaConfig {
        topic: deployment.topic.clone(),
        partitions: PARTITIONS,
        ..KafkaConfig::new(&deployment.brokers)
    };
    let topic = check_topic(&config).await.unwrap();
    assert_eq!((topic.replicas, topic.min_insync_replicas), (3, 2));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: needs three brokers"]
async fn writes_continue_when_the_leader_of_three_kafka_brokers_is_killed() {
    let _permit = machine::exclusive_permit().await;
    let stack = Stack::three_brokers();
    let deployment = Deployment::on_servers(&stack.addresses()).await;
    let roles = RoleProcesses::start(&deployment, 2).await;
    let client = roles.api_client("journey");
    client.schedule(3_000, 200).await;
    let load = VisitorLoad::start(&client, 16, 3_000);
    load.wait_for_progress(200, Duration::from_secs(60)).await;
    let leader = partition_leader(&deployment, "journey");
    let killed = Instant::now();
    stack.call(&["kill-broker", &leader.to_string()]);
    let newcomer = Visitor::new();
    let joined = newcomer.join(&roles.api_client("journey")).await;
    // A first join can get 200 (already joined) instead of 201: if the tenure ends after the join's record was written,
    // the writer retries the command.
    assert!(matches!(joined.status, 200 | 201), "{joined:?}");
    let gap = killed.elapsed();
    load.wait_for_progress(200, Duration::from_secs(60)).await;
    let acknowledged = load.stop().await;
    roles.assert_nothing_lost(&client, &acknowledged).await;
    let viewed = client
        .query(&format!("/tickets/{}?after={}", newcomer.ticket, joined.as_of()), &newcomer.secret)
        .await;
    assert_eq!(viewed.body["number"], joined.body["number"], "{viewed:?}");
    println!(
        "leader {leader} of three was killed: {} acknowledged, none lost; gap {gap:.1?}",
        acknowledged.len()
    );
}
