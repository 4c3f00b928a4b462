//! Tests of broker outages and replication settings, on private clusters.

use std::time::{Duration, Instant};

use rdkafka::ClientConfig;
use rdkafka::admin::{AdminClient, AdminOptions, NewTopic, TopicReplication};
use rdkafka::client::DefaultClientContext;
use usher_log::kafka::{
    KafkaConfig, KafkaLog, MAX_MESSAGE_BYTES, OwnerGroup, Setting, TopicAdminError, TopicInfo, check_topic,
    ensure_topics,
};
use usher_log::{AppendError, Log};

use super::cluster::Cluster;
use super::test_topics::{ReportCollector, TIMEOUT, read_at_least, record};

#[tokio::test(flavor = "multi_thread")]
async fn writer_and_reader_recover_after_an_outage_of_all_brokers() {
    let cluster = Cluster::with_single_broker().await;
    // The test waits for this timeout once, but a newly started broker must also store the first records within it.
    let config = KafkaConfig { message_timeout: Duration::from_secs(15), ..cluster.config(1) };
    ensure_topics(&config).await.unwrap();
    let (log, mut reports) = (KafkaLog::new(config).unwrap(), ReportCollector::new());
    let mut reader = log.read(0, 0);
    log.append(0, vec![record(1, 0), record(1, 1)], &reports.sink);
    reports.wait_for_offsets(2).await;
    read_at_least(&mut *reader, 2).await;

    cluster.kill_broker(1);
    log.append(0, vec![record(1, 2)], &reports.sink);
    let lost = reports.wait_for_reports(1).await.remove(0);
    assert!(matches!(lost.outcome, Err(AppendError::Unknown(_))), "{lost:?}");

    cluster.restart_broker(1);
    let mut tenure = 2;
    loop {
        log.append(0, vec![record(tenure, 0)], &reports.sink);
        if reports.wait_for_reports(1).await[0].outcome.is_ok() {
            break;
        }
        assert!(tenure < 30, "appends still fail after the broker restarted");
        tenure += 1;
    }
    let next = read_at_least(&mut *reader, 1).await.remove(0);
    assert_eq!(next.offset, 2);
    assert!(next.record.headers.tenure > 1, "a record that timed out before it was sent must not be stored");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits through a long broker outage"]
async fn a_slow_reader_gets_no_backlog_of_stale_errors_after_an_outage() {
    let cluster = Cluster::with_single_broker().await;
    let config = cluster.config(1);
    ensure_topics(&config).await.unwrap();
    let (log, mut reports) = (KafkaLog::new(config).unwrap(), ReportCollector::new());
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let mut reader = log.read(0, 0);
    cluster.kill_broker(1);
    let killed = Instant::now();
    while killed.elapsed() < Duration::from_secs(15) {
        let result = tokio::time::timeout(Duration::from_secs(5), reader.next()).await;
        assert!(!matches!(result, Ok(Ok(_))), "{result:?}");
        tokio::time::sleep(Duration::from_secs(5)).await;
    }
    cluster.restart_broker(1);
    let mut errors_seen = 0;
    while tokio::time::timeout(TIMEOUT, reader.next()).await.unwrap().is_err() {
        errors_seen += 1;
        assert!(errors_seen < 4, "the reader must not get a backlog of stale connection errors");
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits through a long broker outage"]
async fn during_a_broker_outage_a_member_keeps_its_partitions_and_can_still_leave() {
    let cluster = Cluster::with_single_broker().await;
    let config = KafkaConfig { owners_session: Duration::from_secs(2), ..cluster.config(4) };
    ensure_topics(&config).await.unwrap();
    let member = OwnerGroup::join(&config).unwrap();
    let mut suggested = member.watch();
    let settled = suggested.wait_for(|now| now.len() == 4);
    drop(tokio::time::timeout(TIMEOUT, settled).await.unwrap().unwrap());

    cluster.kill_broker(1);
    let changed = tokio::time::timeout(3 * config.owners_session, suggested.changed()).await;
    assert!(changed.is_err(), "{:?}", suggested.borrow());

    cluster.restart_broker(1);
    let other = OwnerGroup::join(&config).unwrap();
    let mut of_other = other.watch();
    let shared = of_other.wait_for(|now| now.len() == 2);
    drop(
        tokio::time::timeout(TIMEOUT, shared)
            .await
            .expect("a new member must get partitions after the restart")
            .unwrap(),
    );
    let halved = suggested.wait_for(|now| now.len() == 2);
    drop(
        tokio::time::timeout(TIMEOUT, halved)
            .await
            .expect("the old member must reconnect and give up partitions")
            .unwrap(),
    );

    cluster.kill_broker(1);
    // The broker stays down, so leaving the group would hang if it waited for the broker.
    let left = tokio::task::spawn_blocking(|| drop((member, other)));
    tokio::time::timeout(TIMEOUT, left).await.expect("leaving must not wait for the broker").unwrap();
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs three brokers"]
async fn a_topic_on_three_brokers_requires_two_in_sync_replicas() {
    let cluster = Cluster::with_three_brokers().await;
    let config = cluster.config(2);
    let facts = ensure_topics(&config).await.unwrap();
    assert_eq!((facts.replicas, facts.min_insync_replicas, facts.warnings), (3, 2, vec![]));

    for (min_insync, starts) in [("1", false), ("2", true), ("3", true)] {
        let config = cluster.config(2);
        create_topic(&config, min_insync).await;
        match check_topic_once_visible(&config).await {
            Ok(facts) => {
                let warned: Vec<_> = facts.warnings.iter().map(|fault| fault.setting).collect();
                let stopped_by_one =
                    if min_insync == "3" { vec![Setting::MinInsyncReplicas] } else { vec![] };
                assert!(starts, "{min_insync}");
                assert_eq!(warned, stopped_by_one);
            }
            Err(TopicAdminError::Unfit { faults, .. }) => {
                assert!(!starts, "{min_insync}");
                let named: Vec<_> = faults.iter().map(|fault| (fault.setting, &*fault.actual)).collect();
                assert_eq!(named, [(Setting::MinInsyncReplicas, "1")]);
            }
            Err(fault) => panic!("{fault}"),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs three brokers"]
async fn the_end_offset_is_fetched_from_the_new_leader_after_the_old_one_dies() {
    let cluster = Cluster::with_three_brokers().await;
    let config = cluster.config(1);
    ensure_topics(&config).await.unwrap();
    let (log, mut reports) = (KafkaLog::new(config.clone()).unwrap(), ReportCollector::new());
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    assert_eq!(log.end(0).await.unwrap(), 1);

    cluster.kill_broker(cluster.leader_id(&config.topic));
    let start = Instant::now();
    while log.end(0).await.ok() != Some(1) {
        assert!(start.elapsed() < TIMEOUT, "the end offset must be fetched from the new leader");
    }
}

/// Checks the topic, retrying until the queried broker knows about it.
async fn check_topic_once_visible(config: &KafkaConfig) -> Result<TopicInfo, TopicAdminError> {
    let start = Instant::now();
    loop {
        match check_topic(config).await {
            Err(TopicAdminError::Missing(_)) if start.elapsed() < TIMEOUT => {}
            checked => return checked,
        }
    }
}

async fn create_topic(config: &KafkaConfig, min_insync: &str) {
    let largest = MAX_MESSAGE_BYTES.to_string();
    let topic = NewTopic::new(&config.topic, 2, TopicReplication::Fixed(3))
        .set("retention.ms", "-1")
        .set("message.timestamp.type", "LogAppendTime")
        .set("max.message.bytes", &largest)
        .set("min.insync.replicas", min_insync);
    let admin: AdminClient<DefaultClientContext> =
        ClientConfig::new().set("bootstrap.servers", &config.brokers).create().unwrap();
    let options = AdminOptions::new().operation_timeout(Some(TIMEOUT));
    let made = admin.create_topics([&topic], &options).await.unwrap();
    assert!(made.iter().all(Result::is_ok), "{made:?}");
}
