//! Tests of topic creation, startup checks and repair.

use rdkafka::admin::{AdminOptions, NewTopic, TopicReplication};
use usher_log::kafka::{
    KafkaConfig, MAX_MESSAGE_BYTES, MIN_MESSAGE_BYTES, Setting, Severity, TopicAdminError, check_topic,
    ensure_topics, repair_topic,
};

use super::test_topics::{ReportCollector, TestTopics, admin_client, config, read_at_least, record};

#[tokio::test]
async fn topics_created_by_migrate_pass_the_startup_check() {
    let topics = TestTopics::new(16).await;
    let facts = check_topic(&topics.config).await.unwrap();
    assert_eq!(facts.partitions, 16);
    assert!(facts.max_message_bytes >= MAX_MESSAGE_BYTES as u64);
    let again = ensure_topics(&topics.config).await.unwrap();
    assert_eq!(facts, again, "creating the topics again must change nothing");
}

#[tokio::test]
async fn a_topic_with_one_replica_causes_a_startup_warning() {
    let topics = TestTopics::new(1).await;
    let facts = check_topic(&topics.config).await.unwrap();
    let warned: Vec<_> = facts.warnings.iter().map(|fault| (fault.setting, fault.severity)).collect();
    assert_eq!((facts.replicas, warned), (1, vec![(Setting::Replicas, Severity::Warn)]));
}

#[tokio::test]
async fn checking_a_missing_topic_reports_it_and_does_not_create_it() {
    let config = config(1);
    for _ in 0..2 {
        let fault = check_topic(&config).await.unwrap_err();
        assert!(matches!(&fault, TopicAdminError::Missing(topic) if *topic == config.topic), "{fault}");
    }
}

#[tokio::test]
async fn a_topic_whose_partition_count_differs_from_the_config_is_refused() {
    let topics = TestTopics::new(3).await;
    let config = KafkaConfig { partitions: 4, ..topics.config.clone() };
    assert_eq!(fatal_problems(&config).await, [(Setting::Partitions, "4".to_owned(), "3".to_owned())]);
}

#[tokio::test]
async fn the_topic_check_rejects_and_names_each_setting_that_could_lose_records() {
    let largest = format!("at least {MIN_MESSAGE_BYTES}");
    for (setting, expected, actual) in [
        (Setting::CleanupPolicy, "delete", "compact"),
        (Setting::RetentionMs, "-1", "604800000"),
        (Setting::RetentionBytes, "-1", "1000000000"),
        (Setting::UncleanLeaderElection, "false", "true"),
        (Setting::TimestampType, "LogAppendTime", "CreateTime"),
        (Setting::MaxMessageBytes, largest.as_str(), "1048588"),
    ] {
        let topics = topic_with_settings(&[(setting.name(), actual)]).await;
        let found = fatal_problems(&topics.config).await;
        assert_eq!(found, [(setting, expected.to_owned(), actual.to_owned())]);
    }
}

#[tokio::test]
async fn broker_recompression_causes_a_warning_that_repair_removes() {
    let topics = topic_with_settings(&[("compression.type", "zstd")]).await;
    let warned = async || -> Vec<Setting> {
        check_topic(&topics.config).await.unwrap().warnings.iter().map(|fault| fault.setting).collect()
    };
    assert_eq!(warned().await, [Setting::Replicas, Setting::CompressionType]);
    repair_topic(&topics.config).await.unwrap();
    assert_eq!(warned().await, [Setting::Replicas]);
}

#[tokio::test]
async fn records_are_readable_with_every_broker_compression_type() {
    for compression in ["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"] {
        let topics = topic_with_settings(&[("compression.type", compression)]).await;
        let (log, mut reports) = (topics.log(), ReportCollector::new());
        log.append(0, (0..100).map(|n| record(1, n)).collect(), &reports.sink);
        reports.wait_for_offsets(100).await;
        let stored = read_at_least(&mut *log.read(0, 0), 100).await;
        let sent = (0..100).map(|n| record(1, n).value);
        assert!(stored.iter().map(|stored| stored.record.value.clone()).eq(sent), "{compression}");
    }
}

#[tokio::test]
async fn a_topic_with_an_8_mib_limit_accepts_a_batch_with_a_maximum_size_record() {
    let topics = topic_with_settings(&[("max.message.bytes", "8388608")]).await;
    assert_eq!(repair_topic(&topics.config).await.unwrap(), []);
    let limit = ensure_topics(&topics.config).await.unwrap().max_record_bytes();
    assert_eq!(limit, 8_372_224);
    let mut records: Vec<_> = (0..2_000).map(|n| record(1, n)).collect();
    records[1_000].value = vec![b'x'; limit].into();
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, records, &reports.sink);
    reports.wait_for_offsets(2_000).await;
    assert_eq!(read_at_least(&mut *log.read(0, 0), 2_000).await[1_000].record.value.len(), limit);
}

#[tokio::test]
async fn all_topic_problems_are_reported_together() {
    let topics = topic_with_settings(&[("cleanup.policy", "compact"), ("retention.ms", "1000")]).await;
    let message = check_topic(&topics.config).await.unwrap_err().to_string();
    assert!(message.contains("cleanup.policy is compact, expected delete"), "{message}");
    assert!(message.contains("retention.ms is 1000, expected -1"), "{message}");
}

#[tokio::test]
async fn repair_fixes_wrong_settings_and_reports_their_old_values() {
    let wrong = [("cleanup.policy", "compact"), ("retention.ms", "1000"), ("max.message.bytes", "1048588")];
    let topics = topic_with_settings(&wrong).await;
    let repaired = repair_topic(&topics.config).await.unwrap();
    let mut was: Vec<_> = repaired.iter().map(|fault| (fault.setting.name(), &*fault.actual)).collect();
    was.sort_unstable();
    let mut expected = wrong;
    expected.sort_unstable();
    assert_eq!(was, expected);
    check_topic(&topics.config).await.unwrap();
    assert_eq!(repair_topic(&topics.config).await.unwrap(), [], "a second repair must find nothing");
}

#[tokio::test]
async fn unreachable_brokers_are_not_reported_as_a_missing_topic() {
    let config = KafkaConfig { brokers: "127.0.0.1:1".to_owned(), ..config(1) };
    let fault = check_topic(&config).await.unwrap_err();
    assert!(matches!(fault, TopicAdminError::Unreachable(_)), "{fault}");
}

/// Creates a topic with the required settings, overridden by `settings`.
pub(crate) async fn topic_with_settings(settings: &[(&str, &str)]) -> TestTopics {
    let topics = TestTopics { config: config(1) };
    let largest = MAX_MESSAGE_BYTES.to_string();
    let mut topic = NewTopic::new(&topics.config.topic, 1, TopicReplication::Fixed(1));
    for (name, fit) in [
        ("retention.ms", "-1"),
        ("retention.bytes", "-1"),
        ("unclean.leader.election.enable", "false"),
        ("message.timestamp.type", "LogAppendTime"),
        ("max.message.bytes", &largest),
        ("compression.type", "producer"),
    ] {
        let set = settings.iter().find(|(other, _)| *other == name);
        topic = topic.set(name, set.map_or(fit, |(_, value)| value));
    }
    for (name, value) in settings.iter().filter(|(name, _)| *name == "cleanup.policy") {
        topic = topic.set(name, value);
    }
    let options = AdminOptions::new().operation_timeout(Some(super::test_topics::TIMEOUT));
    let made = admin_client().create_topics([&topic], &options).await.unwrap();
    assert!(made.iter().all(Result::is_ok), "{made:?}");
    // A new topic takes a moment to appear in metadata.
    while let Err(TopicAdminError::Missing(_)) = check_topic(&topics.config).await {}
    topics
}

/// The problems that prevent startup, as (setting, expected, actual).
async fn fatal_problems(config: &KafkaConfig) -> Vec<(Setting, String, String)> {
    match check_topic(config).await {
        Err(TopicAdminError::Unfit { faults, .. }) => faults
            .into_iter()
            .filter(|fault| fault.severity == Severity::Refuse)
            .map(|fault| (fault.setting, fault.expected, fault.actual))
            .collect(),
        other => panic!("expected `TopicAdminError::Unfit`, got {other:?}"),
    }
}
