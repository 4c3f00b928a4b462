//! Clients do not notice when the consumer group moves a partition.

use std::pin::pin;

use futures::future::join_all;

use crate::http::fixtures::{heartbeat_request, join, join_requests};
use crate::http::forwarding::{FORWARD_TIMEOUT, instance_at, refusing_address, start_listening_instance};
use crate::http::instance::{PARTITION_COUNT, POLLING_WAIT};
use crate::http::requests::visitor;

#[tokio::test]
async fn no_join_or_heartbeat_fails_on_any_instance_while_a_partition_moves() {
    let log = usher_log::simulated::SimulatedLog::new(PARTITION_COUNT);
    let instances = [
        start_listening_instance(&log, 0).await,
        start_listening_instance(&log, 1).await,
        start_listening_instance(&log, 2).await,
    ];
    let [old, new, bystander] = &instances;
    old.own_all_partitions().await;
    new.wait_for_other_owner().await;
    bystander.wait_for_other_owner().await;
    old.open().await;
    let ann = visitor('a');
    old.send(&join(&ann)).await.expect_status(201);

    old.assign(&[]);
    bystander.send(&join(&visitor('b'))).await.expect_status(201);
    let (crowd, heartbeat) = (join_requests(600), heartbeat_request(&ann));
    let sale = join_all(instances.iter().zip(crowd.chunks(200)).map(async |(instance, joins)| {
        for (nth, join) in joins.iter().enumerate() {
            if nth == 20 {
                new.assign(&(0..PARTITION_COUNT).collect::<Vec<_>>());
            }
            let response = instance.send(join).await;
            assert!([200, 201].contains(&response.status), "{}", response.body);
            instance.send(&heartbeat).await.expect_status(200);
        }
    }));
    sale.await;
    POLLING_WAIT
        .until("the handover", async || new.writers().owned_count() == PARTITION_COUNT as usize)
        .await;
    assert_eq!(old.send(&join(&visitor('c'))).await.expect_status(201)["number"], 603);
}

#[tokio::test]
async fn a_request_on_its_way_to_an_owner_that_has_stopped_goes_to_the_new_owner() {
    let log = usher_log::simulated::SimulatedLog::new(PARTITION_COUNT);
    let (_reserved, gone) = refusing_address();
    let old = instance_at(&log, 0, &gone, FORWARD_TIMEOUT);
    let new = instance_at(&log, 1, "http://127.0.0.1:1", FORWARD_TIMEOUT);
    old.own_all_partitions().await;
    old.open().await;
    old.send(&join(&visitor('a'))).await.expect_status(201);
    new.wait_for_other_owner().await;

    let requests = [heartbeat_request(&visitor('a')), join(&visitor('b'))];
    let mut responses = pin!(join_all(requests.iter().map(|request| new.send(request))));
    assert!(futures::poll!(&mut responses).is_pending());
    old.release_partitions();
    new.own_all_partitions().await;

    let statuses: Vec<_> = responses.await.iter().map(|response| response.status).collect();
    assert_eq!(statuses, [200, 201]);
}

#[tokio::test]
async fn during_a_handover_the_owner_proves_ownership_before_refusing_a_heartbeat() {
    let log = usher_log::simulated::SimulatedLog::new(PARTITION_COUNT);
    let records = || (0..PARTITION_COUNT).map(|partition| log.end_of(partition)).sum::<u64>();
    let old = start_listening_instance(&log, 0).await;
    old.own_all_partitions().await;
    old.open().await;
    old.assign(&[]);

    let before = records();
    old.send(&heartbeat_request(&visitor('a'))).await.expect_problem(404, "unknown-ticket");
    assert!(records() > before, "the owner must prove its ownership with a record before refusing");
}
