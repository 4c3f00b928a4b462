//! Per-test topics on the shared test broker.

use std::sync::Arc;
use std::time::Duration;

use rdkafka::ClientConfig;
use rdkafka::admin::{AdminClient, AdminOptions};
use rdkafka::client::DefaultClientContext;
use tokio::sync::mpsc;
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_log::kafka::{KafkaConfig, KafkaLog, ensure_topics};
use usher_log::record::{Headers, Offset, Record, StoredRecord};
use usher_log::{AppendReport, Log, LogReader, ReadError, ReportSink};
use uuid::Uuid;

/// A timeout that is generous even on a heavily loaded machine.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(60);

/// The addresses of the test stack's brokers.
pub(crate) fn brokers() -> String {
    usher_testing::stack_env("USHER_KAFKA__BROKERS")
}

/// A configuration with unique topic names. It does not create the topics.
pub(crate) fn config(partitions: u32) -> KafkaConfig {
    let unique = Uuid::new_v4().simple().to_string();
    KafkaConfig {
        topic: format!("test-log-{unique}"),
        dead_letter_topic: format!("test-dead-letters-{unique}"),
        owners_group: format!("test-owners-{unique}"),
        partitions,
        ..KafkaConfig::new(&brokers())
    }
}

/// Topics that are removed at the end of the test.
pub(crate) struct TestTopics {
    pub(crate) config: KafkaConfig,
}

impl TestTopics {
    pub(crate) async fn new(partitions: u32) -> Self {
        let topics = Self { config: config(partitions) };
        ensure_topics(&topics.config).await.expect("cannot create the test topics");
        topics
    }

    pub(crate) fn log(&self) -> Arc<dyn Log> {
        Arc::new(KafkaLog::new(self.config.clone()).unwrap())
    }
}

impl Drop for TestTopics {
    fn drop(&mut self) {
        let KafkaConfig { topic, dead_letter_topic, .. } = self.config.clone();
        let deleted = std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            let topics = [topic.as_str(), dead_letter_topic.as_str()];
            runtime.block_on(async { admin_client().delete_topics(&topics, &AdminOptions::new()).await })
        });
        drop(deleted.join());
    }
}

pub(crate) fn admin_client() -> AdminClient<DefaultClientContext> {
    ClientConfig::new().set("bootstrap.servers", brokers()).create().unwrap()
}

/// Collects append reports in arrival order.
pub(crate) struct ReportCollector {
    pub(crate) sink: ReportSink,
    report_receiver: mpsc::UnboundedReceiver<Vec<AppendReport>>,
}

impl ReportCollector {
    pub(crate) fn new() -> Self {
        let (send, report_receiver) = mpsc::unbounded_channel();
        Self { sink: Arc::new(move |reports| drop(send.send(reports))), report_receiver }
    }

    /// Waits for at least `count` reports and returns them in arrival order.
    pub(crate) async fn wait_for_reports(&mut self, count: usize) -> Vec<AppendReport> {
        let mut reports = Vec::new();
        while reports.len() < count {
            let more = tokio::time::timeout(TIMEOUT, self.report_receiver.recv()).await;
            reports.extend(more.expect("timed out waiting for append reports").unwrap());
        }
        reports
    }

    /// Waits for the offsets of the next `count` records, all of which must succeed.
    pub(crate) async fn wait_for_offsets(&mut self, count: usize) -> Vec<Offset> {
        self.wait_for_reports(count).await.into_iter().map(|report| report.outcome.unwrap()).collect()
    }

    /// The reports received so far, without waiting.
    pub(crate) fn drain_received(&mut self) -> Vec<AppendReport> {
        std::iter::from_fn(|| self.report_receiver.try_recv().ok()).flatten().collect()
    }

    /// Whether all received append reports have been consumed.
    pub(crate) fn is_drained(&mut self) -> bool {
        self.report_receiver.try_recv().is_err()
    }
}

/// A test record of `tenure` with sequence number `n`. With `n` = 0, readers treat it as a takeover.
pub(crate) fn record(tenure: u64, n: u64) -> Record {
    let id = Uuid::from_u128(u128::from(tenure) << 64 | u128::from(n));
    Record {
        key: (n > 0).then(|| OpeningId::new("premiere").unwrap()),
        value: format!(r#"{{"tenure":{tenure},"n":{n}}}"#).into(),
        headers: Headers {
            tenure,
            n,
            seq: n + 1_000,
            command_id: CommandId(id),
            digest: Hash([7; 32]),
            actor: "visitor:someone".into(),
            chain: Hash([9; 32]),
        },
    }
}

/// Reads at least `count` records, retrying after transient errors.
pub(crate) async fn read_at_least(reader: &mut dyn LogReader, count: usize) -> Vec<StoredRecord> {
    let mut records = Vec::new();
    while records.len() < count {
        let more = tokio::time::timeout(TIMEOUT, reader.next()).await;
        match more.expect("timed out waiting for records") {
            Ok(more) => records.extend(more),
            Err(ReadError::Retryable(_)) => {}
            Err(error) => panic!("{error}"),
        }
    }
    records
}
