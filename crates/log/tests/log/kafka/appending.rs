//! Tests of appending to Kafka and of the resulting reports.

use std::sync::LazyLock;
use std::time::Duration;

use tokio::net::TcpSocket;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::record::MAX_RECORD_BYTES;
use usher_log::{AppendError, Log, ReadError};

use super::test_topics::{ReportCollector, TIMEOUT, TestTopics, read_at_least, record};

#[tokio::test]
async fn a_record_is_read_as_it_was_appended() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let appended = vec![record(u64::MAX, 0), record(5, 1), record(5, 2)];
    log.append(0, appended.clone(), &reports.sink);
    assert_eq!(reports.wait_for_offsets(3).await, [0, 1, 2]);
    let stored = read_at_least(&mut *log.read(0, 0), 3).await;
    assert_eq!(stored.iter().map(|stored| stored.offset).collect::<Vec<_>>(), [0, 1, 2]);
    assert_eq!(stored.into_iter().map(|stored| stored.record).collect::<Vec<_>>(), appended);
}

#[tokio::test]
async fn each_record_is_reported_once_with_its_token_and_offset() {
    let topics = TestTopics::new(3).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    for burst in 0..50 {
        for partition in 0..3 {
            let records = (0..20).map(|i| record(u64::from(partition), burst * 20 + i)).collect();
            log.append(partition, records, &reports.sink);
        }
    }
    let mut all = reports.wait_for_reports(3_000).await;
    assert!(reports.is_drained());
    all.sort_by_key(|report| (report.partition, report.n));
    for (i, report) in (0..).zip(&all) {
        let (partition, n) = (i / 1_000, i % 1_000);
        assert_eq!((u64::from(report.partition), report.tenure, report.n), (partition, partition, n));
        assert_eq!(report.outcome, Ok(n), "with one writer, the offset must equal the sequence number");
    }
}

#[tokio::test]
async fn each_report_callback_covers_a_single_partition() {
    let topics = TestTopics::new(2).await;
    let log = KafkaLog::new(KafkaConfig { producers: 1, ..topics.config.clone() }).unwrap();
    let mut reports = ReportCollector::new();
    let (sender, mut calls) = tokio::sync::mpsc::unbounded_channel();
    let sink = reports.sink.clone();
    let sink: usher_log::ReportSink = std::sync::Arc::new(move |reports| {
        let partitions: Vec<_> = reports.iter().map(|report| report.partition).collect();
        drop(sender.send(partitions));
        sink(reports);
    });
    for i in 0..200 {
        log.append(i % 2, (0..5).map(|n| record(1, n)).collect(), &sink);
    }
    reports.wait_for_reports(1_000).await;
    while let Ok(partitions) = calls.try_recv() {
        assert!(partitions.iter().all(|partition| *partition == partitions[0]), "{partitions:?}");
    }
}

#[tokio::test]
async fn a_maximum_size_record_is_stored_and_a_larger_one_fails_permanently() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let mut largest = record(1, 1);
    largest.value = vec![b'x'; MAX_RECORD_BYTES].into();
    log.append(0, vec![largest.clone()], &reports.sink);
    assert_eq!(reports.wait_for_offsets(1).await, [0]);
    assert_eq!(read_at_least(&mut *log.read(0, 0), 1).await[0].record, largest);
    let mut larger = record(1, 2);
    larger.value = vec![b'x'; 2 * MAX_RECORD_BYTES].into();
    log.append(0, vec![larger, record(1, 3)], &reports.sink);
    let refused = reports.wait_for_reports(2).await;
    assert_eq!(
        (refused[0].n, refused[1].n),
        (2, 3),
        "the oversized record and the one after it must both be reported"
    );
    assert!(matches!(refused[0].outcome, Err(AppendError::Terminal(_))), "{refused:?}");
    assert_eq!(log.end(0).await, Ok(1));
}

#[tokio::test]
async fn an_unknown_partition_is_a_terminal_error() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(1, vec![record(1, 0)], &reports.sink);
    assert!(matches!(reports.wait_for_reports(1).await[0].outcome, Err(AppendError::Terminal(_))));
    assert!(matches!(log.end(1).await, Err(ReadError::Terminal(_))));
}

/// A log whose broker is unreachable. The socket stays bound, so that no other test gets its port.
fn unreachable_log(message_timeout: Duration) -> KafkaLog {
    static RESERVED_SOCKET: LazyLock<TcpSocket> = LazyLock::new(|| {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
        socket
    });
    let port = RESERVED_SOCKET.local_addr().unwrap().port();
    let config = KafkaConfig { message_timeout, ..KafkaConfig::new(&format!("127.0.0.1:{port}")) };
    KafkaLog::new(config).unwrap()
}

#[tokio::test]
async fn without_a_broker_each_record_is_reported_as_unknown_after_the_message_timeout() {
    let (log, mut reports) = (unreachable_log(Duration::from_secs(1)), ReportCollector::new());
    log.append(0, (0..10).map(|n| record(1, n)).collect(), &reports.sink);
    for report in reports.wait_for_reports(10).await {
        assert!(matches!(report.outcome, Err(AppendError::Unknown(_))), "{report:?}");
    }
}

#[tokio::test]
async fn without_a_broker_the_queue_fills_and_then_refuses_without_waiting() {
    // If appends blocked on a full queue, this timeout would free space and the test would see no refusal.
    let (log, mut reports) = (unreachable_log(5 * TIMEOUT), ReportCollector::new());
    log.append(0, (0..150_000).map(|n| record(1, n)).collect(), &reports.sink);
    let refused = reports.wait_for_reports(50_000).await;
    assert_eq!(refused[0].n, 100_000, "refusals must start at the first record that exceeds the queue");
    assert!(refused.iter().all(|report| matches!(report.outcome, Err(AppendError::Retryable(_)))));
}

#[tokio::test]
async fn dropping_the_log_reports_its_in_flight_records_as_failed() {
    let (log, mut reports) = (unreachable_log(TIMEOUT), ReportCollector::new());
    log.append(0, (0..10).map(|n| record(1, n)).collect(), &reports.sink);
    tokio::task::spawn_blocking(move || drop(log)).await.unwrap();
    let given_up = reports.wait_for_reports(10).await;
    assert!(given_up.iter().all(|report| report.outcome.is_err()));
    assert!(reports.is_drained());
}

#[tokio::test]
async fn without_a_broker_fetching_the_end_offset_is_a_retryable_error() {
    let log = unreachable_log(TIMEOUT);
    assert!(matches!(log.end(0).await, Err(ReadError::Retryable(_))));
}
