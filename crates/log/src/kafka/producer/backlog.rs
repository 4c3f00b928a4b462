//! One partition's records whose append outcome is not yet reported: the batch that librdkafka holds, and the
//! records queued behind it.
//!
//! This module does no I/O and reads no clock.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use rdkafka::message::OwnedHeaders;

use crate::kafka::headers;
use crate::record::{Offset, Record};
use crate::tenure::FencingToken;
use crate::{AppendError, AppendReport, Partition, ReportSink};

/// The maximum batch size, chosen to fit into one request (librdkafka's `batch.size` is 1,000,000 bytes). A
/// batch of a single record may exceed it.
const MAX_BATCH_BYTES: usize = 900_000;
/// An upper bound for a record's key, framing and header fields other than the actor.
const RECORD_OVERHEAD_BYTES: usize = 256;

/// A record with its Kafka headers.
pub(super) struct Message {
    pub(super) record: Record,
    pub(super) headers: OwnedHeaders,
}

impl Message {
    pub(super) fn new(record: Record) -> Self {
        Self { headers: headers::encode(&record.headers, 0), record }
    }

    pub(super) fn estimated_bytes(&self) -> usize {
        self.record.value.len() + self.record.headers.actor.len() + RECORD_OVERHEAD_BYTES
    }
}

/// Append reports, grouped by their recipient. They are collected under a lock and delivered after it is
/// released.
#[derive(Default)]
#[must_use = "every record must be reported"]
pub(in crate::kafka) struct PendingReports(Vec<(ReportSink, Vec<AppendReport>)>);

impl PendingReports {
    pub(super) fn add(
        &mut self,
        sink: &ReportSink,
        partition: Partition,
        FencingToken { tenure, n }: FencingToken,
        outcome: Result<Offset, AppendError>,
    ) {
        let report = AppendReport { partition, tenure, n, outcome };
        match self.0.last_mut() {
            Some((last, reports)) if Arc::ptr_eq(last, sink) && reports[0].partition == partition => {
                reports.push(report);
            }
            _ => self.0.push((Arc::clone(sink), vec![report])),
        }
    }

    pub(in crate::kafka) fn deliver(self) {
        for (sink, reports) in self.0 {
            sink(reports);
        }
    }
}

/// The unsent records of one `append` call.
struct QueuedAppend {
    messages: VecDeque<Message>,
    sink: ReportSink,
    appended_at: Instant,
}

/// A record that was handed to librdkafka.
struct SentRecord {
    fencing_token: FencingToken,
    sink: ReportSink,
    appended_at: Instant,
    outcome: Option<Result<Offset, AppendError>>,
}

pub(super) struct Backlog {
    partition: Partition,
    queue: VecDeque<QueuedAppend>,
    queued_records: usize,
    queued_bytes: usize,
    batch: Vec<SentRecord>,
    /// How many records at the start of the batch have been reported.
    reported_count: usize,
    /// How many records of the batch librdkafka still holds, reported or not.
    in_flight_count: usize,
}

impl Backlog {
    pub(super) fn new(partition: Partition) -> Self {
        Self {
            partition,
            queue: VecDeque::new(),
            queued_records: 0,
            queued_bytes: 0,
            batch: Vec::new(),
            reported_count: 0,
            in_flight_count: 0,
        }
    }

    /// The number of records that are queued or held by librdkafka.
    pub(super) fn record_count(&self) -> usize {
        self.queued_records + self.in_flight_count
    }

    pub(super) fn queued_bytes(&self) -> usize {
        self.queued_bytes
    }

    pub(super) fn push(&mut self, messages: Vec<Message>, sink: &ReportSink, now: Instant) {
        self.queued_records += messages.len();
        self.queued_bytes += messages.iter().map(Message::estimated_bytes).sum::<usize>();
        if !messages.is_empty() {
            self.queue.push_back(QueuedAppend {
                messages: messages.into(),
                sink: Arc::clone(sink),
                appended_at: now,
            });
        }
    }

    /// Passes the next batch to `send`, unless librdkafka still holds part of the previous one. `send` also
    /// gets each record's index for [`Self::record_outcome`]. If it refuses a record, the remaining records
    /// of the same append fail too.
    pub(super) fn dispatch(
        &mut self,
        reports: &mut PendingReports,
        mut send: impl FnMut(usize, Message) -> Result<(), AppendError>,
    ) {
        if self.in_flight_count > 0 {
            return;
        }

        self.batch.clear();
        self.reported_count = 0;
        let mut bytes = 0;
        while let Some(burst) = self.queue.front_mut() {
            let Some(message) = burst.messages.pop_front() else {
                self.queue.pop_front();
                continue;
            };

            bytes += message.estimated_bytes();
            if bytes > MAX_BATCH_BYTES && self.in_flight_count > 0 {
                burst.messages.push_front(message);
                return;
            }

            self.queued_records -= 1;
            self.queued_bytes -= message.estimated_bytes();
            let stamp = message.record.stamp();
            let sink = Arc::clone(&burst.sink);
            match send(self.in_flight_count, message) {
                Ok(()) => {
                    self.batch.push(SentRecord {
                        fencing_token: stamp,
                        sink,
                        appended_at: burst.appended_at,
                        outcome: None,
                    });
                    self.in_flight_count += 1;
                }
                Err(error) => {
                    reports.add(&sink, self.partition, stamp, Err(error.clone()));
                    self.fail_oldest_append(&error, reports);
                }
            }
        }
    }

    /// Records librdkafka's outcome for the record at `index`. Returns whether that completes the batch, which is
    /// then reported.
    pub(super) fn record_outcome(
        &mut self,
        index: usize,
        outcome: Result<Offset, AppendError>,
        reports: &mut PendingReports,
    ) -> bool {
        let Some(sent) = self.batch.get_mut(index) else { return false };
        sent.outcome = Some(outcome);
        self.in_flight_count -= 1;
        if self.in_flight_count == 0 {
            self.report_batch(|_| false, reports);
        }
        self.in_flight_count == 0
    }

    /// Fails the records that were appended at least `timeout` ago. librdkafka's own timeout would not do, because
    /// it starts only when a record is handed over.
    pub(super) fn expire(&mut self, now: Instant, timeout: Duration, reports: &mut PendingReports) {
        let is_expired = |appended_at| now.saturating_duration_since(appended_at) >= timeout;
        self.report_batch(is_expired, reports);
        while self.queue.front().is_some_and(|burst| is_expired(burst.appended_at)) {
            let error = AppendError::Retryable("timed out behind an unacknowledged batch".to_owned());
            self.fail_oldest_append(&error, reports);
        }
    }

    /// Reports the batch's outcomes in order, stopping at the first record that is still pending.
    fn report_batch(&mut self, is_expired: impl Fn(Instant) -> bool, reports: &mut PendingReports) {
        while let Some(sent) = self.batch.get_mut(self.reported_count) {
            let outcome = match sent.outcome.take() {
                Some(outcome) => outcome,
                None if is_expired(sent.appended_at) => {
                    Err(AppendError::Unknown("timed out waiting for Kafka's acknowledgement".to_owned()))
                }
                None => return,
            };
            reports.add(&sent.sink, self.partition, sent.fencing_token, outcome);
            self.reported_count += 1;
        }
    }

    fn fail_oldest_append(&mut self, error: &AppendError, reports: &mut PendingReports) {
        let Some(burst) = self.queue.pop_front() else { return };
        for message in burst.messages {
            self.queued_records -= 1;
            self.queued_bytes -= message.estimated_bytes();
            reports.add(&burst.sink, self.partition, message.record.stamp(), Err(error.clone()));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use usher_events::event::WriterAlive;
    use usher_events::time::Timestamp;

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(6);

    /// A test backlog whose records are identified by sequence number. Times are seconds from the start.
    struct Fixture {
        backlog: Backlog,
        reports: PendingReports,
        start: Instant,
    }

    impl Fixture {
        fn new() -> Self {
            Self { backlog: Backlog::new(0), reports: PendingReports::default(), start: Instant::now() }
        }

        fn append_sized(&mut self, at_s: u64, ranks: Range<u64>, bytes: usize) {
            let message = |n| {
                let alive = WriterAlive { at: Timestamp(0) }.into();
                let record = Record::for_writer(FencingToken { tenure: 1, n }, &alive).unwrap();
                Message::new(Record { value: vec![b' '; bytes].into(), ..record })
            };
            let sink: ReportSink = Arc::new(drop);
            self.backlog.push(ranks.map(message).collect(), &sink, self.start + Duration::from_secs(at_s));
        }

        fn append(&mut self, at_s: u64, ranks: Range<u64>) {
            self.append_sized(at_s, ranks, 10);
        }

        fn dispatch_with_refusal(&mut self, refused: Option<u64>) -> Vec<u64> {
            let mut sent = Vec::new();
            self.backlog.dispatch(&mut self.reports, |_, message| {
                if Some(message.record.headers.n) == refused {
                    return Err(AppendError::Terminal("too large".to_owned()));
                }
                sent.push(message.record.headers.n);
                Ok(())
            });
            sent
        }

        fn dispatch(&mut self) -> Vec<u64> {
            self.dispatch_with_refusal(None)
        }

        fn acknowledge(&mut self, indexes: Range<usize>) {
            for index in indexes {
                self.backlog.record_outcome(index, Ok(0), &mut self.reports);
            }
        }

        fn expire(&mut self, at_s: u64) {
            self.backlog.expire(self.start + Duration::from_secs(at_s), TIMEOUT, &mut self.reports);
        }

        fn take_reports(&mut self) -> Vec<(u64, &'static str)> {
            let name = |report: AppendReport| match report.outcome {
                Ok(_) => (report.n, "durable"),
                Err(AppendError::Retryable(_)) => (report.n, "not sent"),
                Err(AppendError::Terminal(_)) => (report.n, "rejected"),
                Err(AppendError::Unknown(_)) => (report.n, "unknown"),
            };
            self.reports.0.drain(..).flat_map(|(_, reports)| reports).map(name).collect()
        }
    }

    #[test]
    fn the_next_batch_is_sent_only_after_the_previous_batch_is_acknowledged() {
        let mut log = Fixture::new();
        log.append(0, 1..3);
        assert_eq!(log.dispatch(), [1, 2]);
        log.append(0, 3..4);
        log.append(0, 4..6);
        log.acknowledge(0..1);
        assert!(log.dispatch().is_empty());
        log.acknowledge(1..2);
        assert_eq!(log.take_reports(), [(1, "durable"), (2, "durable")]);
        assert_eq!(log.dispatch(), [3, 4, 5]);
    }

    #[test]
    fn a_batch_stays_within_the_size_limit_unless_it_is_a_single_record() {
        let mut log = Fixture::new();
        log.append_sized(0, 1..4, MAX_BATCH_BYTES / 3);
        log.append_sized(0, 4..5, 2 * MAX_BATCH_BYTES);
        for expected in [&[1, 2][..], &[3], &[4]] {
            assert_eq!(log.dispatch(), expected);
            log.acknowledge(0..expected.len());
        }
        assert_eq!((log.backlog.record_count(), log.backlog.queued_bytes()), (0, 0));
    }

    #[test]
    fn a_record_times_out_including_its_queue_time_and_is_reported_only_once() {
        let mut log = Fixture::new();
        log.append(0, 1..2);
        log.dispatch();
        log.append(1, 2..3);
        log.append(4, 3..4);
        log.acknowledge(0..1);
        assert_eq!(log.dispatch(), [2, 3]);
        log.expire(6);
        assert_eq!(log.take_reports(), [(1, "durable")]);
        log.expire(7);
        assert_eq!(log.take_reports(), [(2, "unknown")]);
        log.acknowledge(0..2);
        assert_eq!(log.take_reports(), [(3, "durable")]);
    }

    #[test]
    fn a_record_that_expires_in_the_queue_is_never_sent_and_later_ones_keep_their_order() {
        let mut log = Fixture::new();
        log.append(0, 1..2);
        log.dispatch();
        log.append(0, 2..3);
        log.append(5, 3..4);
        log.expire(6);
        assert_eq!(log.take_reports(), [(1, "unknown"), (2, "not sent")]);
        assert!(
            log.dispatch().is_empty(),
            "nothing may be sent while librdkafka still holds the first record"
        );
        log.acknowledge(0..1);
        assert_eq!(log.dispatch(), [3]);
        assert_eq!((log.backlog.record_count(), log.backlog.queued_bytes()), (1, 0));
    }

    #[test]
    fn a_refused_record_fails_the_rest_of_its_append_but_not_later_appends() {
        let mut log = Fixture::new();
        log.append(0, 1..4);
        log.append(0, 4..5);
        assert_eq!(log.dispatch_with_refusal(Some(2)), [1, 4]);
        assert_eq!(log.take_reports(), [(2, "rejected"), (3, "rejected")]);
        log.acknowledge(0..2);
        assert_eq!(log.take_reports(), [(1, "durable"), (4, "durable")]);
    }
}
