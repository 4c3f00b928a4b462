//! Tests of reading from Kafka.

use std::time::Duration;

use futures::FutureExt;
use rdkafka::ClientConfig;
use rdkafka::message::{Header, OwnedHeaders};
use rdkafka::producer::{BaseProducer, BaseRecord, Producer};
use usher_events::time::Timestamp;
use usher_log::ReadError;
use usher_log::tenure::{Cursor, Verdict, tenure_id};

use super::test_topics::{ReportCollector, TIMEOUT, TestTopics, brokers, read_at_least, record};

#[tokio::test]
async fn a_reader_started_mid_partition_returns_records_from_that_offset() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, (0..10).map(|n| record(1, n)).collect(), &reports.sink);
    reports.wait_for_offsets(10).await;
    let stored = read_at_least(&mut *log.read(0, 7), 3).await;
    assert_eq!(stored.iter().map(|stored| stored.offset).collect::<Vec<_>>(), [7, 8, 9]);
}

#[tokio::test]
async fn a_reader_at_the_end_waits_for_the_next_record() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let mut reader = log.read(0, log.end(0).await.unwrap());
    // Cancel three reads while they wait for a record, as `select!` would. The first one also opens the connection.
    for _ in 0..3 {
        let waited = tokio::time::timeout(Duration::from_millis(300), reader.next()).await;
        assert!(waited.is_err(), "{waited:?}");
    }
    log.append(0, vec![record(1, 1)], &reports.sink);
    assert_eq!(read_at_least(&mut *reader, 1).await[0].offset, 1);
}

#[tokio::test]
async fn cancelling_a_read_loses_no_record() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let mut reader = log.read(0, 0);
    let mut offsets = Vec::new();
    for n in 0..2_000 {
        log.append(0, vec![record(1, n)], &reports.sink);
        if let Some(Ok(stored)) = reader.next().now_or_never() {
            offsets.extend(stored.iter().map(|stored| stored.offset));
        }
        tokio::task::yield_now().await;
    }
    reports.wait_for_offsets(2_000).await;
    offsets
        .extend(read_at_least(&mut *reader, 2_000 - offsets.len()).await.iter().map(|stored| stored.offset));
    assert_eq!(offsets, (0..2_000).collect::<Vec<_>>());
}

#[tokio::test]
async fn a_position_beyond_the_end_cannot_be_read() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let mut reader = log.read(0, 5);
    let beyond = tokio::time::timeout(TIMEOUT, reader.next()).await.unwrap();
    assert!(matches!(beyond, Err(ReadError::Terminal(_))), "{beyond:?}");
}

#[tokio::test]
async fn a_records_append_time_comes_from_the_broker() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let before = Timestamp::now();
    log.append(0, vec![record(1, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let after = Timestamp::now();
    let appended_at = read_at_least(&mut *log.read(0, 0), 1).await[0].appended_at;
    assert!(before <= appended_at && appended_at <= after, "{before} {appended_at} {after}");
}

#[tokio::test]
async fn a_record_that_usher_did_not_write_is_void_and_readers_continue() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, vec![record(8, 0), record(8, 1)], &reports.sink);
    reports.wait_for_offsets(2).await;
    let stranger: BaseProducer = ClientConfig::new().set("bootstrap.servers", brokers()).create().unwrap();
    let torn = Header { key: "tenure", value: Some(&8u64.to_be_bytes()[..]) };
    let text = Header { key: "usher", value: Some(&b"of the house"[..]) };
    for header in [torn, text] {
        let headers = OwnedHeaders::new().insert(header);
        let message =
            BaseRecord::to(&topics.config.topic).partition(0).key("k").payload("junk").headers(headers);
        stranger.send(message).map_err(|(fault, _)| fault).unwrap();
    }
    stranger.flush(TIMEOUT).unwrap();
    log.append(0, vec![record(8, 2), record(9, 0), record(tenure_id(9, 5), 1)], &reports.sink);
    assert_eq!(reports.wait_for_offsets(3).await, [4, 5, 6]);

    let stored = read_at_least(&mut *log.read(0, 0), 7).await;
    let mut cursor = Cursor::default();
    let verdicts: Vec<_> =
        stored.iter().map(|stored| cursor.advance(stored.offset, stored.record.stamp())).collect();
    use Verdict::{Takeover, Valid, Void};
    assert_eq!(verdicts, [Takeover, Valid, Void, Void, Void, Takeover, Valid]);
    assert_eq!(&*stored[2].record.value, b"junk", "a foreign record's value must stay readable");
}

#[tokio::test]
async fn a_record_in_a_newer_format_stops_the_reader() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    log.append(0, vec![record(8, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    let newer: BaseProducer = ClientConfig::new().set("bootstrap.servers", brokers()).create().unwrap();
    let head = OwnedHeaders::new().insert(Header { key: "usher", value: Some(&[2, 0, 0, 0]) });
    let message = BaseRecord::<(), _>::to(&topics.config.topic).partition(0).payload("{}").headers(head);
    newer.send(message).map_err(|(fault, _)| fault).unwrap();
    newer.flush(TIMEOUT).unwrap();
    log.append(0, vec![record(8, 1)], &reports.sink);
    reports.wait_for_offsets(1).await;

    let mut reader = log.read(0, 0);
    assert_eq!(read_at_least(&mut *reader, 1).await[0].offset, 0);
    for _ in 0..2 {
        let stopped = tokio::time::timeout(TIMEOUT, reader.next()).await.unwrap();
        assert!(matches!(&stopped, Err(ReadError::Terminal(why)) if why.contains("newer")), "{stopped:?}");
    }
}

#[tokio::test]
async fn dropping_a_reader_does_not_block_the_runtime() {
    let topics = TestTopics::new(4).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    let mut readers = Vec::new();
    for partition in 0..4 {
        log.append(partition, vec![record(1, 0)], &reports.sink);
        let mut reader = log.read(partition, 0);
        read_at_least(&mut *reader, 1).await;
        readers.push(reader);
    }
    reports.wait_for_offsets(4).await;
    let before = voluntary_context_switches();
    drop(readers);
    let waited = voluntary_context_switches() - before;
    assert!(waited < 4, "dropping 4 readers blocked this thread {waited} times");
}

/// How often this thread has blocked. Preemption on a busy machine is not counted.
fn voluntary_context_switches() -> u64 {
    let status = std::fs::read_to_string("/proc/thread-self/status").unwrap();
    let count = status.lines().find_map(|line| line.strip_prefix("voluntary_ctxt_switches:"));
    count.unwrap().trim().parse().unwrap()
}

#[tokio::test]
async fn a_partitions_end_is_the_offset_after_its_last_record() {
    let topics = TestTopics::new(2).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    assert_eq!(log.end(1).await, Ok(0));
    log.append(1, (0..3).map(|n| record(1, n)).collect(), &reports.sink);
    reports.wait_for_offsets(3).await;
    assert_eq!(log.end(1).await, Ok(3));
    assert_eq!(log.end(0).await, Ok(0), "each partition must have its own end offset");
}
