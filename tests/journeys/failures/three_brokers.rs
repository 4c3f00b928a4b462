//! Three brokers, and the leader is killed.

use std::time::{Duration, Instant};

use rdkafka::consumer::{BaseConsumer, Consumer};
use usher_events::ids::OpeningId;
use usher_log::partition::partition_of;
use usher_testing::{Stack, Visitor};

use crate::support::crowd::Load;
use crate::support::machine;
use crate::support::roles::{PARTITIONS, Roles};
use crate::support::servers::Deployment;

/// Which broker leads the opening's partition.
fn leader(place: &Deployment, opening: &str) -> i32 {
    let partition = partition_of(&OpeningId::new(opening).unwrap(), PARTITIONS);
    let client: BaseConsumer =
        rdkafka::ClientConfig::new().set("bootstrap.servers", &place.brokers).create().unwrap();
    let metadata = client.fetch_metadata(Some(&place.topic), Duration::from_secs(10)).unwrap();
    let partitions = metadata.topics()[0].partitions();
    partitions
        .iter()
        .find(|found| found.id().cast_unsigned() == partition)
        .expect("the partition is there")
        .leader()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a trial: needs three brokers"]
async fn writes_go_on_when_the_leader_of_three_brokers_is_killed() {
    let _permit = machine::alone().await;
    let stack = Stack::three_brokers();
    let place = Deployment::on(&stack.addresses()).await;
    let roles = Roles::start(&place, 2).await;
    let doors = roles.doors("journey");
    doors.schedule(3_000, 200).await;
    let load = Load::start(&doors, 16, 3_000);
    load.go_on(200, Duration::from_secs(60)).await;
    let leader = leader(&place, "journey");
    let killed = Instant::now();
    stack.call(&["kill-broker", &leader.to_string()]);
    let alone = roles.doors("journey");
    let joined = Visitor::new().join(&alone).await;
    // Only who had to ask again may hear that it was done already.
    let asked_again = alone.stats().unanswered > 0 || !alone.stats().unavailable.is_empty();
    assert!(joined.status == 201 || joined.status == 200 && asked_again, "{joined:?}");
    let gap = killed.elapsed();
    load.go_on(200, Duration::from_secs(60)).await;
    let acknowledged = load.stop().await;
    roles.check(&doors, &acknowledged).await;
    println!(
        "leader {leader} of three was killed: {} acknowledged, none lost; gap {gap:.1?}",
        acknowledged.len()
    );
}
