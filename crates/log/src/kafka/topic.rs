//! The log's requirements for its Kafka topic, and checks against them.

use std::fmt;

use rdkafka::admin::{ConfigResource, ConfigSource};

use super::{KafkaConfig, MAX_MESSAGE_BYTES, MIN_MESSAGE_BYTES};
use crate::record::MAX_RECORD_BYTES;

/// The values of `max.message.bytes` to ask for, until the brokers accept one.
/// Amazon MSK Serverless allows 8 MiB.
pub(super) const MESSAGE_SIZE_LIMITS: [usize; 3] = [MAX_MESSAGE_BYTES, 8 * 1024 * 1024, MIN_MESSAGE_BYTES];
/// Room in a message for the batch header, the key, and the headers of a record or
/// of its dead letter.
const MESSAGE_OVERHEAD_BYTES: usize = 16 * 1024;

/// A topic property that the log depends on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Setting {
    /// The partition count.
    Partitions,
    /// The replication factor.
    Replicas,
    /// Kafka's `min.insync.replicas`: how many replicas must store a record before it is acknowledged.
    MinInsyncReplicas,
    /// Kafka's `unclean.leader.election.enable`: whether a lagging replica may become the leader.
    UncleanLeaderElection,
    /// Kafka's `cleanup.policy`: whether old records are deleted or compacted.
    CleanupPolicy,
    /// Kafka's `retention.ms`: how long records are retained.
    RetentionMs,
    /// Kafka's `retention.bytes`: how much data a partition retains.
    RetentionBytes,
    /// Kafka's `max.message.bytes`: the maximum size of a record batch.
    MaxMessageBytes,
    /// Kafka's `message.timestamp.type`: whether the producer or the broker timestamps records.
    TimestampType,
    /// Kafka's `compression.type`: how the brokers compress records.
    CompressionType,
}

impl Setting {
    /// The setting's name in Kafka.
    pub fn name(self) -> &'static str {
        match self {
            Self::Partitions => "partitions",
            Self::Replicas => "replicas",
            Self::MinInsyncReplicas => "min.insync.replicas",
            Self::UncleanLeaderElection => "unclean.leader.election.enable",
            Self::CleanupPolicy => "cleanup.policy",
            Self::RetentionMs => "retention.ms",
            Self::RetentionBytes => "retention.bytes",
            Self::MaxMessageBytes => "max.message.bytes",
            Self::TimestampType => "message.timestamp.type",
            Self::CompressionType => "compression.type",
        }
    }

    /// Whether a wrong value lets the brokers delete records.
    pub(crate) fn can_delete_records(self) -> bool {
        matches!(self, Self::CleanupPolicy | Self::RetentionMs | Self::RetentionBytes)
    }

    /// Whether a managed Kafka service may control this setting and reject topics that set it.
    pub(super) fn may_be_managed(self) -> bool {
        matches!(self, Self::MinInsyncReplicas | Self::UncleanLeaderElection | Self::CompressionType)
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The settings with which the log's topic is created or repaired, for a replication factor of `replicas`.
pub(super) fn required_settings(replicas: u32, message_limit: usize) -> Vec<(Setting, String)> {
    let in_sync = if replicas >= 3 { "2" } else { "1" };
    vec![
        (Setting::CleanupPolicy, "delete".to_owned()),
        (Setting::RetentionMs, "-1".to_owned()),
        (Setting::RetentionBytes, "-1".to_owned()),
        (Setting::TimestampType, "LogAppendTime".to_owned()),
        (Setting::MaxMessageBytes, message_limit.to_string()),
        (Setting::UncleanLeaderElection, "false".to_owned()),
        (Setting::CompressionType, "producer".to_owned()),
        (Setting::MinInsyncReplicas, in_sync.to_owned()),
    ]
}

/// Whether a topic problem prevents startup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Severity {
    /// Records could be lost, misplaced or rejected, so usher refuses to start.
    Refuse,
    /// The log works but is less resilient or efficient, so usher warns and starts.
    Warn,
}

/// A topic setting that does not meet the log's requirements.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{setting} is {actual}, expected {expected}: {why}")]
pub struct TopicProblem {
    /// The affected setting.
    pub setting: Setting,
    /// The required value.
    pub expected: String,
    /// The value that the topic currently has for the setting.
    pub actual: String,
    /// The consequence of the wrong value.
    pub why: &'static str,
    /// Whether the problem prevents startup.
    pub severity: Severity,
}

/// The properties of a usable topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicInfo {
    /// The partition count.
    pub partitions: u32,
    /// The lowest replication factor of any partition.
    pub replicas: u32,
    /// How many replicas must have a record before it is acknowledged.
    pub min_insync_replicas: u32,
    /// The largest batch of records, in bytes.
    pub max_message_bytes: u64,
    /// Problems to report to the operator that do not prevent startup.
    pub warnings: Vec<TopicProblem>,
}

impl TopicInfo {
    /// The largest record value that the topic accepts, in bytes.
    pub fn max_record_bytes(&self) -> usize {
        max_record_bytes_for(self.max_message_bytes)
    }
}

pub(super) fn max_record_bytes_for(max_message_bytes: u64) -> usize {
    let message = usize::try_from(max_message_bytes).unwrap_or(usize::MAX);
    message.saturating_sub(MESSAGE_OVERHEAD_BYTES).min(MAX_RECORD_BYTES)
}

/// A topic's partitions and replicas, from broker metadata.
pub(super) struct TopicLayout {
    pub(super) broker_count: u32,
    pub(super) partitions: u32,
    /// The lowest replication factor of any partition.
    pub(super) replicas: u32,
    /// Whether every partition has a leader.
    pub(super) has_leaders: bool,
}

/// The topic's settings, as the brokers describe them.
pub(super) struct Settings(pub(super) ConfigResource);

impl Settings {
    fn text_value(&self, setting: Setting) -> &str {
        let entry = self.0.get(setting.name());
        entry.and_then(|entry| entry.value.as_deref()).unwrap_or("unknown")
    }

    fn numeric_value(&self, setting: Setting) -> i64 {
        self.text_value(setting).parse().unwrap_or(0)
    }

    /// The settings that are overridden for this topic.
    pub(super) fn overrides(&self) -> impl Iterator<Item = (&str, &str)> {
        let own = self.0.entries.iter().filter(|entry| entry.source == ConfigSource::DynamicTopic);
        own.filter_map(|entry| Some((entry.name.as_str(), entry.value.as_deref()?)))
    }
}

/// Summarizes a topic's layout, settings and warnings.
pub(super) fn topic_info(
    layout: &TopicLayout,
    settings: &Settings,
    warnings: Vec<TopicProblem>,
) -> TopicInfo {
    TopicInfo {
        partitions: layout.partitions,
        replicas: layout.replicas,
        min_insync_replicas: u32::try_from(settings.numeric_value(Setting::MinInsyncReplicas)).unwrap_or(0),
        max_message_bytes: u64::try_from(settings.numeric_value(Setting::MaxMessageBytes)).unwrap_or(0),
        warnings,
    }
}

/// Returns every way in which the topic fails the log's requirements.
pub(super) fn find_problems(
    config: &KafkaConfig,
    layout: &TopicLayout,
    settings: &Settings,
) -> Vec<TopicProblem> {
    use Setting::{
        CleanupPolicy, CompressionType, MaxMessageBytes, MinInsyncReplicas, Partitions, Replicas,
        RetentionBytes, RetentionMs, TimestampType, UncleanLeaderElection,
    };

    let mut problems = Vec::new();
    let mut need = |holds: bool, setting, expected: &str, actual: &str, severity, why| {
        if !holds {
            let expected = expected.to_owned();
            let actual = actual.to_owned();
            problems.push(TopicProblem { setting, expected, actual, why, severity });
        }
    };

    let partitions = config.partitions.to_string();
    let actual = layout.partitions.to_string();
    let why = "the number is stored in the log's first record and cannot be changed";
    need(layout.partitions == config.partitions, Partitions, &partitions, &actual, Severity::Refuse, why);

    for (setting, expected, why) in [
        (CleanupPolicy, "delete", "compaction would remove records"),
        (RetentionMs, "-1", "the log must never be deleted"),
        (RetentionBytes, "-1", "the log must never be deleted"),
        (UncleanLeaderElection, "false", "acknowledged records would be lost"),
        (TimestampType, "LogAppendTime", "a writer compares its clock with the log's"),
    ] {
        let actual = settings.text_value(setting);
        need(actual == expected, setting, expected, actual, Severity::Refuse, why);
    }

    let minimum = format!("at least {MIN_MESSAGE_BYTES}");
    let fits =
        usize::try_from(settings.numeric_value(MaxMessageBytes)).is_ok_and(|max| max >= MIN_MESSAGE_BYTES);
    let actual = settings.text_value(MaxMessageBytes);
    let why = "the largest timer event would not fit";
    need(fits, MaxMessageBytes, &minimum, actual, Severity::Refuse, why);

    let replicas = i64::from(layout.replicas);
    let in_sync = settings.numeric_value(MinInsyncReplicas);
    let actual = settings.text_value(MinInsyncReplicas);
    let count = layout.replicas.to_string();
    let why = "losing one broker could lose acknowledged records";
    need(replicas < 3 || in_sync >= 2, MinInsyncReplicas, "at least 2", actual, Severity::Refuse, why);
    need(replicas >= 3, Replicas, "at least 3", &count, Severity::Warn, why);
    let why = "losing one broker stops all writes";
    let spare = replicas < 2 || in_sync < replicas;
    need(spare, MinInsyncReplicas, "fewer than the replicas", actual, Severity::Warn, why);

    let actual = settings.text_value(CompressionType);
    let why = "the brokers recompress every record";
    need(actual == "producer", CompressionType, "producer", actual, Severity::Warn, why);

    problems
}
