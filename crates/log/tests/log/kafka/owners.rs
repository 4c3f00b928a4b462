//! Tests of partition assignment in the writers' consumer group.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::process::{Command, Stdio};
use std::time::Duration;

use tokio::sync::watch;
use usher_events::formats;
use usher_log::Partition;
use usher_log::kafka::{KafkaConfig, Members, OwnerGroup};
use usher_testing::{ChildGuard, Wait};

use super::test_topics::{ReportCollector, TIMEOUT, TestTopics, record};

type AssignmentWatch = watch::Receiver<BTreeSet<Partition>>;

/// A member configuration with a short session timeout, which the test brokers allow.
fn config(topics: &TestTopics) -> KafkaConfig {
    KafkaConfig { owners_session: Duration::from_secs(2), ..topics.config.clone() }
}

async fn wait_for_assignment(suggested: &mut AssignmentWatch, wanted: impl Fn(&BTreeSet<Partition>) -> bool) {
    let found = tokio::time::timeout(TIMEOUT, suggested.wait_for(|now| wanted(now))).await;
    drop(found.expect("timed out waiting for the partition assignment").unwrap());
}

fn all_partitions(partitions: u32) -> BTreeSet<Partition> {
    (0..partitions).collect()
}

#[tokio::test]
async fn a_sole_member_is_assigned_all_partitions() {
    let topics = TestTopics::new(6).await;
    let member = OwnerGroup::join(&config(&topics)).unwrap();
    wait_for_assignment(&mut member.watch(), |now| *now == all_partitions(6)).await;
}

#[tokio::test]
async fn partitions_beyond_the_logs_count_are_not_assigned() {
    let topics = TestTopics::new(6).await;
    let member = OwnerGroup::join(&KafkaConfig { partitions: 4, ..config(&topics) }).unwrap();
    wait_for_assignment(&mut member.watch(), |now| *now == all_partitions(4)).await;
}

#[tokio::test]
async fn two_members_split_the_partitions_and_one_gets_all_when_the_other_leaves() {
    let topics = TestTopics::new(6).await;
    // This session timeout outlasts the test, so the member must leave explicitly.
    let leaver = KafkaConfig { owners_session: TIMEOUT * 3 / 2, ..topics.config.clone() };
    let (first, second) = (OwnerGroup::join(&leaver).unwrap(), OwnerGroup::join(&config(&topics)).unwrap());
    let (mut of_first, mut of_second) = (first.watch(), second.watch());
    wait_for_assignment(&mut of_first, |now| now.len() == 3).await;
    wait_for_assignment(&mut of_second, |now| now.len() == 3).await;
    let both: BTreeSet<_> = of_first.borrow().union(&of_second.borrow()).copied().collect();
    assert_eq!(both, all_partitions(6), "every partition must be assigned");

    tokio::task::spawn_blocking(|| drop(first)).await.unwrap();
    wait_for_assignment(&mut of_second, |now| *now == all_partitions(6)).await;
}

#[tokio::test]
async fn a_member_keeps_its_share_of_partitions_when_another_joins() {
    let topics = TestTopics::new(6).await;
    let first = OwnerGroup::join(&config(&topics)).unwrap();
    let mut of_first = first.watch();
    wait_for_assignment(&mut of_first, |now| *now == all_partitions(6)).await;
    let mut changes = first.watch();
    changes.mark_unchanged();
    let min = tokio::spawn(async move {
        let mut min = 6;
        while changes.changed().await.is_ok() {
            min = min.min(changes.borrow_and_update().len());
        }
        min
    });
    let second = OwnerGroup::join(&config(&topics)).unwrap();
    wait_for_assignment(&mut second.watch(), |now| now.len() == 3).await;
    wait_for_assignment(&mut of_first, |now| now.len() == 3).await;
    tokio::task::spawn_blocking(|| drop(first)).await.unwrap();
    assert_eq!(min.await.unwrap(), 3, "a rebalance must not revoke partitions that the member keeps");
}

#[tokio::test]
async fn a_killed_members_partitions_are_reassigned() {
    let topics = TestTopics::new(6).await;
    let (member, other) =
        (OwnerGroup::join(&config(&topics)).unwrap(), MemberProcess::start(&config(&topics)));
    let mut suggested = member.watch();
    wait_for_assignment(&mut suggested, |now| now.len() == 3).await;
    drop(other);
    // The configured session timeout must apply, not Kafka's default of 45 seconds.
    tokio::time::timeout(
        Duration::from_secs(40),
        wait_for_assignment(&mut suggested, |now| *now == all_partitions(6)),
    )
    .await
    .expect("the killed member's partitions must be reassigned within the session timeout");
}

#[tokio::test]
async fn the_writers_consumer_group_never_commits_an_offset() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let member = OwnerGroup::join(&config(&topics)).unwrap();
    wait_for_assignment(&mut member.watch(), |now| *now == all_partitions(1)).await;
    log.append(0, (0..100).map(|n| record(1, n)).collect(), &reports.sink);
    reports.wait_for_offsets(100).await;
    tokio::task::spawn_blocking(|| drop(member)).await.unwrap();
    let committed = committed_offset(&config(&topics)).await;
    assert_eq!(committed, rdkafka::Offset::Invalid);
}

async fn committed_offset(config: &KafkaConfig) -> rdkafka::Offset {
    use rdkafka::consumer::{BaseConsumer, Consumer};
    let (brokers, group, topic) = (config.brokers.clone(), config.owners_group.clone(), config.topic.clone());
    let asked = tokio::task::spawn_blocking(move || {
        let mut client = rdkafka::ClientConfig::new();
        client.set("bootstrap.servers", brokers).set("group.id", group);
        let consumer: BaseConsumer = client.create().unwrap();
        let mut places = rdkafka::TopicPartitionList::new();
        places.add_partition(&topic, 0);
        consumer.committed_offsets(places, TIMEOUT).unwrap().elements()[0].offset()
    });
    asked.await.unwrap()
}

/// Joins the group as a build of commit a9d1706 does, with no log format in its client id.
fn join_as_legacy_instance(config: &KafkaConfig) -> rdkafka::consumer::BaseConsumer {
    use rdkafka::consumer::{BaseConsumer, Consumer};
    let mut client = rdkafka::ClientConfig::new();
    client
        .set("bootstrap.servers", &config.brokers)
        .set("client.id", "usher")
        .set("group.id", &config.owners_group)
        .set("group.protocol", "classic")
        .set("partition.assignment.strategy", "cooperative-sticky")
        .set("session.timeout.ms", "2000");
    let consumer: BaseConsumer = client.create().unwrap();
    consumer.subscribe(&[&config.topic]).unwrap();
    consumer
}

#[tokio::test]
async fn members_see_the_log_format_of_the_oldest_member() {
    let topics = TestTopics::new(6).await;
    let config = config(&topics);
    let member = OwnerGroup::join(&config).unwrap();
    let mut members = member.members();
    let mut until = async |count: usize, format: u32| {
        let wanted = |now: &Option<Members>| {
            now.as_ref().is_some_and(|now| (now.count, now.format) == (count, format))
        };
        let found = tokio::time::timeout(TIMEOUT, members.wait_for(wanted)).await;
        drop(
            found
                .unwrap_or_else(|_| {
                    panic!(
                        "timed out waiting for {count} members on format {format}: {:?}",
                        member.members().borrow()
                    )
                })
                .unwrap(),
        );
    };
    until(1, formats::NEWEST).await;
    let (stop, stopped) = std::sync::mpsc::channel::<()>();
    let older = join_as_legacy_instance(&config);
    let older = std::thread::spawn(move || {
        while stopped.try_recv().is_err() {
            drop(older.poll(Duration::from_millis(100)));
        }
    });
    until(2, 1).await;
    stop.send(()).unwrap();
    older.join().unwrap();
    until(1, formats::NEWEST).await;
    member.leave();
    until(0, 1).await;
}

/// The environment variable that passes the topic and group to the child process.
const MEMBER_ENV_VAR: &str = "USHER_TEST_MEMBER";

/// A group member in a child process, which is killed on drop.
struct MemberProcess {
    _child: ChildGuard,
}

impl MemberProcess {
    /// Starts the process and waits until it has an assignment.
    fn start(config: &KafkaConfig) -> Self {
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["--exact", "kafka::owners::a_member_in_another_process", "--nocapture"])
            .env(MEMBER_ENV_VAR, format!("{} {}", config.topic, config.owners_group))
            .stdout(Stdio::piped())
            .stdin(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
        let spoke = lines.any(|line| line.unwrap().contains("this member is suggested 3"));
        assert!(spoke, "the child process exited before it was assigned partitions");
        Self { _child: ChildGuard(child) }
    }
}

/// Not a real test: this is the entry point of the child process that [`MemberProcess`] starts.
#[tokio::test]
async fn a_member_in_another_process() {
    let Ok(member) = std::env::var(MEMBER_ENV_VAR) else { return };
    let (topic, group) = member.split_once(' ').unwrap();
    let config = KafkaConfig {
        topic: topic.to_owned(),
        owners_group: group.to_owned(),
        owners_session: Duration::from_secs(2),
        ..super::test_topics::config(6)
    };
    let member = OwnerGroup::join(&config).unwrap();
    wait_for_assignment(&mut member.watch(), |now| now.len() == 3).await;
    writeln!(std::io::stdout(), "this member is suggested 3").unwrap();
    // Block until this process is killed or its parent exits.
    tokio::task::spawn_blocking(|| std::io::stdin().lines().count()).await.unwrap();
}

#[test]
fn a_silent_coordinator_is_noticed_before_a_rebalance_has_finished() {
    let silent_broker = TcpListener::bind("127.0.0.1:0").unwrap();
    let config = KafkaConfig::new(&silent_broker.local_addr().unwrap().to_string());
    let group = OwnerGroup::join(&config).unwrap();
    Wait::DEFAULT.until_blocking("the loss of contact", || group.is_out_of_contact());
}
