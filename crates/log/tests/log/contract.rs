//! The contract suite that every log adapter must pass.
//!
//! Each test gets a function that opens handles to one log. Reopening it after all handles are dropped
//! simulates a restart.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use usher_events::event::{Event, OpeningPaused, WriterClaimed};
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_events::time::Timestamp;
use usher_log::record::{Headers, Offset, Record, StoredRecord, encode};
use usher_log::tenure::{Cursor, FencingToken, Verdict, tenure_id};
use usher_log::tenure::{Progress, TenureState};
use usher_log::{AppendError, AppendReport, Log, LogReader, ReportSink};

/// The timeout for any single wait.
const WAIT_TIMEOUT: Duration = Duration::from_secs(120);

/// Opens another handle to the same log.
pub(crate) type OpenLog<'a> = &'a dyn Fn() -> Arc<dyn Log>;

/// Collects append reports for a test to await.
pub(crate) struct ReportCollector {
    pub(crate) sink: ReportSink,
    reports: UnboundedReceiver<AppendReport>,
}

impl ReportCollector {
    pub(crate) fn new() -> Self {
        let (sender, reports) = unbounded_channel();
        let sink: ReportSink = Arc::new(move |batch: Vec<AppendReport>| {
            batch.into_iter().for_each(|report| drop(sender.send(report)));
        });
        Self { sink, reports }
    }

    pub(crate) async fn wait_for_reports(&mut self, count: usize) -> Vec<AppendReport> {
        let mut taken = Vec::new();
        while taken.len() < count {
            let report = tokio::time::timeout(WAIT_TIMEOUT, self.reports.recv()).await;
            taken.push(
                report
                    .expect("timed out waiting for append reports")
                    .expect("the report channel must stay open"),
            );
        }
        taken
    }
}

/// A takeover record whose nonce is `tenure`.
pub(crate) fn takeover_record(tenure: u64) -> Record {
    let takeover = WriterClaimed {
        at: Timestamp(1),
        address: "http://127.0.0.1:1".to_owned(),
        version: "0".to_owned(),
        partitions: 2,
        sales_paused: false,
    };
    Record::for_writer(FencingToken { tenure, n: 0 }, &Event::WriterClaimed(takeover)).unwrap()
}

fn record(tenure: u64, n: u64) -> Record {
    let value = encode(&Event::OpeningPaused(OpeningPaused { at: Timestamp(n as i64) })).unwrap();
    let headers = Headers {
        tenure,
        n,
        seq: n,
        command_id: CommandId(uuid::Uuid::from_u128(u128::from(n))),
        digest: Hash([7; 32]),
        actor: "operator:contract".into(),
        chain: Hash([9; 32]),
    };
    Record { key: Some(OpeningId::new("concert").unwrap()), value: value.into(), headers }
}

/// Records of one tenure with the sequence numbers in `n`.
pub(crate) fn record_batch(tenure: u64, n: std::ops::Range<u64>) -> Vec<Record> {
    n.map(|n| record(tenure, n)).collect()
}

/// Reads until at least `count` records have arrived.
pub(crate) async fn read_at_least(reader: &mut dyn LogReader, count: usize) -> Vec<StoredRecord> {
    let mut records = Vec::new();
    while records.len() < count {
        records.extend(
            tokio::time::timeout(WAIT_TIMEOUT, reader.next())
                .await
                .expect("timed out waiting for records")
                .unwrap(),
        );
    }
    records
}

/// Runs a partition through a `Cursor` and returns the fencing tokens of the records that are not void.
fn valid_fencing_tokens(records: &[StoredRecord]) -> Vec<(u64, u64)> {
    let mut cursor = Cursor::default();
    let judged = |stored: &StoredRecord| {
        let stamp = stored.record.stamp();
        (stamp, cursor.advance(stored.offset, stamp))
    };
    let verdicts = records.iter().map(judged);
    verdicts
        .filter(|(_, verdict)| *verdict != Verdict::Void)
        .map(|(stamp, _)| (stamp.tenure, stamp.n))
        .collect()
}

/// Runs the whole suite, with a new log for each test.
pub(crate) async fn run_suite(open_new: &dyn Fn() -> Box<dyn Fn() -> Arc<dyn Log>>) {
    records_are_stored_in_order_and_reported_once(&*open_new()).await;
    acknowledged_records_survive_a_restart(&*open_new()).await;
    partitions_have_independent_offsets(&*open_new()).await;
    a_reader_starts_at_any_offset_and_waits_at_the_end(&*open_new()).await;
    a_zombie_writer_is_fenced(&*open_new()).await;
    an_unknown_partition_is_refused(&*open_new()).await;
}

/// Records are stored in append order, and each is reported once with the offset at which it is read.
pub(crate) async fn records_are_stored_in_order_and_reported_once(open: OpenLog<'_>) {
    let (log, mut sink) = (open(), ReportCollector::new());
    log.append(0, vec![takeover_record(1)], &sink.sink);
    for start in (1..1_000).step_by(111) {
        log.append(0, record_batch(1, start..start + 111), &sink.sink);
    }
    let reports = sink.wait_for_reports(1_000).await;
    let records = read_at_least(&mut *log.read(0, 0), 1_000).await;
    assert_eq!(
        records.iter().map(|stored| stored.record.stamp().n).collect::<Vec<_>>(),
        (0..1_000).collect::<Vec<_>>()
    );
    for report in reports {
        let offset = report.outcome.expect("every append must succeed");
        let stored = &records[usize::try_from(offset).unwrap()];
        assert_eq!(
            (stored.offset, stored.record.stamp()),
            (offset, FencingToken { tenure: report.tenure, n: report.n })
        );
    }
    assert!(
        records[1].record.headers == record(1, 1).headers && records[1].record.value == record(1, 1).value
    );
    assert_eq!(log.end(0).await.unwrap(), 1_000);
    assert!(sink.reports.try_recv().is_err(), "each record must be reported only once");
}

/// Acknowledged records survive a restart, and offsets continue after them.
pub(crate) async fn acknowledged_records_survive_a_restart(open: OpenLog<'_>) {
    let mut sink = ReportCollector::new();
    {
        let log = open();
        log.append(0, vec![takeover_record(1)], &sink.sink);
        log.append(0, record_batch(1, 1..50), &sink.sink);
        sink.wait_for_reports(50).await;
    }
    let log = open();
    assert_eq!(log.end(0).await.unwrap(), 50);
    log.append(0, vec![takeover_record(2)], &sink.sink);
    assert_eq!(sink.wait_for_reports(1).await[0].outcome, Ok(50));
    assert_eq!(valid_fencing_tokens(&read_at_least(&mut *log.read(0, 0), 51).await).len(), 51);
}

pub(crate) async fn partitions_have_independent_offsets(open: OpenLog<'_>) {
    let (log, mut sink) = (open(), ReportCollector::new());
    log.append(0, vec![takeover_record(1)], &sink.sink);
    log.append(1, vec![takeover_record(2)], &sink.sink);
    log.append(1, record_batch(2, 1..4), &sink.sink);
    let mut reports = sink.wait_for_reports(5).await;
    reports.sort_by_key(|report| (report.partition, report.n));
    let offsets: Vec<Result<Offset, AppendError>> =
        reports.into_iter().map(|report| report.outcome).collect();
    assert_eq!(offsets, [Ok(0), Ok(0), Ok(1), Ok(2), Ok(3)]);
    assert_eq!((log.end(0).await.unwrap(), log.end(1).await.unwrap()), (1, 4));
}

/// A reader can start in the middle of an append, and waits at the end of the log.
pub(crate) async fn a_reader_starts_at_any_offset_and_waits_at_the_end(open: OpenLog<'_>) {
    let (log, mut sink) = (open(), ReportCollector::new());
    log.append(0, vec![takeover_record(1)], &sink.sink);
    log.append(0, record_batch(1, 1..20), &sink.sink);
    sink.wait_for_reports(20).await;
    let middle = read_at_least(&mut *log.read(0, 7), 13).await;
    assert_eq!(middle.iter().map(|stored| stored.offset).collect::<Vec<_>>(), (7..20).collect::<Vec<_>>());
    let mut reader = log.read(0, 20);
    let early = tokio::time::timeout(Duration::from_millis(50), reader.next()).await;
    assert!(early.is_err(), "a reader at the end of the log must wait");
    log.append(0, record_batch(1, 20..22), &sink.sink);
    let next = read_at_least(&mut *reader, 2).await;
    assert_eq!(next.iter().map(|stored| stored.offset).collect::<Vec<_>>(), [20, 21]);
}

/// A writer that lost the partition keeps appending. Readers treat its records as void, and its reports show
/// that its tenure has ended.
pub(crate) async fn a_zombie_writer_is_fenced(open: OpenLog<'_>) {
    let log = open();
    let (mut old_sink, mut new_sink) = (ReportCollector::new(), ReportCollector::new());
    let (mut old, mut new) = (TenureState::new(), TenureState::new());
    let begin = async |state: &mut TenureState, tenure: u64, sink: &mut ReportCollector| {
        state.take_over(tenure);
        log.append(0, vec![takeover_record(tenure)], &sink.sink);
        let Progress::TakenOver { offset } =
            apply_reports(state, sink.wait_for_reports(1).await).pop().unwrap()
        else {
            panic!("the takeover must succeed")
        };
        let mut cursor = Cursor::default();
        let before = usize::try_from(offset + 1).unwrap();
        read_at_least(&mut *log.read(0, 0), before).await.iter().take(before).for_each(|stored| {
            cursor.advance(stored.offset, stored.record.stamp());
        });
        assert!(state.on_folded(offset + 1, &cursor));
    };
    let next = |state: &mut TenureState| {
        let stamp = state.next_token().unwrap();
        record(stamp.tenure, stamp.n)
    };
    begin(&mut old, 1, &mut old_sink).await;
    log.append(0, vec![next(&mut old)], &old_sink.sink);
    assert_eq!(
        apply_reports(&mut old, old_sink.wait_for_reports(1).await),
        [Progress::Confirmed { through: 1 }]
    );
    begin(&mut new, 2, &mut new_sink).await;
    log.append(0, vec![next(&mut old)], &old_sink.sink);
    assert_eq!(
        apply_reports(&mut old, old_sink.wait_for_reports(1).await),
        [Progress::Over],
        "the zombie writer's tenure must end"
    );
    log.append(0, vec![next(&mut new)], &new_sink.sink);
    assert_eq!(
        apply_reports(&mut new, new_sink.wait_for_reports(1).await),
        [Progress::Over],
        "the zombie's record must end the new tenure by taking its offset"
    );
    begin(&mut new, 3, &mut new_sink).await;
    log.append(0, vec![next(&mut new)], &new_sink.sink);
    assert_eq!(
        apply_reports(&mut new, new_sink.wait_for_reports(1).await),
        [Progress::Confirmed { through: 1 }]
    );
    let all = read_at_least(&mut *log.read(0, 0), 7).await;
    assert_eq!(
        valid_fencing_tokens(&all),
        [(1, 0), (1, 1), (2, 0), (3, 0), (tenure_id(3, 5), 1)],
        "only acknowledged records may be valid"
    );
}

fn apply_reports(state: &mut TenureState, reports: Vec<AppendReport>) -> Vec<Progress> {
    reports
        .into_iter()
        .map(|report| state.on_report(report.tenure, report.n, report.outcome.map_err(drop)))
        .collect()
}

/// Using a nonexistent partition fails instead of hanging.
pub(crate) async fn an_unknown_partition_is_refused(open: OpenLog<'_>) {
    let (log, mut sink) = (open(), ReportCollector::new());
    log.append(99, vec![takeover_record(1)], &sink.sink);
    assert!(sink.wait_for_reports(1).await[0].outcome.is_err());
    assert!(log.end(99).await.is_err());
}

#[allow(dead_code, reason = "not every adapter's tests use it")]
pub(crate) fn any_record() -> Record {
    record(1, 1)
}
