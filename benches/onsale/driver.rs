//! Drives the writer of a single-partition log directly, without threads and on a simulated clock. The log
//! must start empty.

use std::sync::{Arc, mpsc};
use std::time::Duration;

use usher_command::draw_keys::DrawKeys;
use usher_command::writer::{Output, Partition, Reply, SubmittedCommand, WriterConfig};
use usher_events::ids::{Actor, OpeningId};
use usher_events::time::Timestamp;
use usher_log::kafka::KafkaLog;
use usher_log::record::{Record, StoredRecord};
use usher_log::{AppendReport, Log, ReportSink};
use usher_opening::{Command, Request, schedule_id};

use super::namespace::DRAW_SECRET;

/// Maximum number of appended records that Kafka has not acknowledged yet.
const MAX_UNACKNOWLEDGED_RECORDS: u64 = 16_384;
const ACK_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs a partition's writer. It reports records as durable before Kafka confirms them, and panics later if
/// an append failed.
pub(super) struct WriterDriver {
    pub(super) now: Timestamp,
    pub(super) draw_keys: Arc<DrawKeys>,
    partition: Partition<()>,
    log: KafkaLog,
    report_sink: ReportSink,
    append_reports: mpsc::Receiver<Vec<AppendReport>>,
    appended_count: u64,
    acknowledged_count: u64,
}

impl WriterDriver {
    pub(super) fn new(log: KafkaLog, now: Timestamp) -> Self {
        let draw_keys = Arc::new(DrawKeys::new(vec![("a".to_owned(), DRAW_SECRET.into())]).unwrap());
        let config = WriterConfig::new(1, "http://127.0.0.1:1".to_owned(), Arc::clone(&draw_keys));
        let (sender, append_reports) = mpsc::channel();
        let report_sink: ReportSink = Arc::new(move |reports| drop(sender.send(reports)));
        let partition = Partition::new(0, Arc::new(config));
        let mut driver = Self {
            now,
            draw_keys,
            partition,
            log,
            report_sink,
            append_reports,
            appended_count: 0,
            acknowledged_count: 0,
        };
        driver.partition.set_wanted(true, now, 1);
        driver.drain_outputs();
        assert!(driver.partition.is_serving());
        driver
    }

    /// Submits a command that must succeed.
    pub(super) fn submit(&mut self, opening: &OpeningId, actor: Actor, command: Command) {
        let digest = command.digest(opening);
        let id = command.own_id(&digest).unwrap_or_else(|| schedule_id(opening));
        let request = Request::new(id, digest, actor, self.now, command);
        let submitted = SubmittedCommand {
            clearance: None,
            opening: opening.clone(),
            request,
            patience_until: Timestamp::MAX,
            reply_to: (),
        };
        self.partition.submit(Box::new(submitted), self.now);
    }

    /// Completes the submitted commands, and fires the timers that are due by `now`.
    pub(super) fn advance_to(&mut self, now: Timestamp) {
        self.drain_outputs();
        self.now = now;
        self.partition.tick(now, 1);
        self.drain_outputs();
    }

    /// Waits until all records are durable.
    pub(super) fn flush(&mut self) {
        self.wait_for_kafka(0);
    }

    fn drain_outputs(&mut self) {
        loop {
            let outputs = self.partition.take_outputs();
            if outputs.is_empty() {
                return;
            }
            for output in outputs {
                match output {
                    Output::Append(records) => self.append(records),
                    Output::Reply((), reply) => assert!(matches!(reply, Reply::Done { .. }), "{reply:?}"),
                    Output::Hash(order) => {
                        let command = order.job.run(order.seed);
                        self.partition.on_hash_result(order.purpose, &order.opening, command, self.now, 1);
                    }
                    _ => {}
                }
            }
        }
    }

    fn append(&mut self, records: Vec<Record>) {
        self.wait_for_kafka(MAX_UNACKNOWLEDGED_RECORDS);
        let mut reports = Vec::with_capacity(records.len());
        let mut takeovers = Vec::new();
        for record in &records {
            let tenure = record.headers.tenure;
            let n = record.headers.n;
            let offset = self.appended_count;
            reports.push(AppendReport { partition: 0, tenure, n, outcome: Ok(offset) });
            if record.stamp().is_takeover() {
                takeovers.push(StoredRecord { offset, appended_at: self.now, record: record.clone() });
            }
            self.appended_count += 1;
        }
        self.log.append(0, records, &self.report_sink);
        self.partition.on_delivery_reports(reports, self.now, 1);
        if !takeovers.is_empty() {
            self.partition.on_records_read(takeovers, self.now, 1);
        }
    }

    fn wait_for_kafka(&mut self, in_flight: u64) {
        while self.appended_count - self.acknowledged_count > in_flight {
            for report in self.append_reports.recv_timeout(ACK_TIMEOUT).unwrap() {
                assert_eq!(report.outcome, Ok(self.acknowledged_count));
                self.acknowledged_count += 1;
            }
        }
    }
}
