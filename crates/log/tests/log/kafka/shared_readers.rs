//! Readers share consumers, and each still sees its own sequence of records.

use std::ops::Range;

use futures::FutureExt;
use futures::future::join_all;
use rdkafka::admin::AdminOptions;
use usher_log::kafka::{check_topic, ensure_topics};
use usher_log::{Log, LogReader, ReadError};

use super::test_topics::{ReportCollector, TIMEOUT, TestTopics, admin_client, read_at_least, record};

/// Appends 8 KiB records. A thousand of them exceed the readers' buffers several times.
async fn append_large_records(log: &dyn Log, partition: u32, offsets: Range<u64>) {
    let mut records: Vec<_> = offsets.map(|n| record(1, n)).collect();
    records.iter_mut().for_each(|record| record.value = vec![b'x'; 8 * 1024].into());
    let (count, mut reports) = (records.len(), ReportCollector::new());
    log.append(partition, records, &reports.sink);
    reports.wait_for_offsets(count).await;
}

async fn expect_offsets(reader: &mut dyn LogReader, offsets: Range<u64>) {
    let expected: Vec<_> = offsets.collect();
    let stored = read_at_least(reader, expected.len()).await;
    assert_eq!(stored.iter().map(|stored| stored.offset).collect::<Vec<_>>(), expected);
}

#[tokio::test]
async fn a_stalled_reader_does_not_block_others_and_later_gets_every_record() {
    let topics = TestTopics::new(1).await;
    let log = topics.log();
    let (mut stalled, mut active) = (log.read(0, 0), log.read(0, 0));
    assert!(stalled.next().now_or_never().is_none());
    for from in (0..2_000).step_by(200) {
        tokio::join!(
            append_large_records(&*log, 0, from..from + 200),
            expect_offsets(&mut *active, from..from + 200)
        );
    }
    expect_offsets(&mut *stalled, 0..2_000).await;
    tokio::join!(
        expect_offsets(&mut *stalled, 2_000..2_001),
        expect_offsets(&mut *active, 2_000..2_001),
        append_large_records(&*log, 0, 2_000..2_001)
    );
}

#[tokio::test]
async fn readers_at_different_offsets_each_get_every_record_while_the_log_grows() {
    let topics = TestTopics::new(2).await;
    let log = &*topics.log();
    tokio::join!(append_large_records(log, 0, 0..1_000), append_large_records(log, 1, 0..1_000));
    let starts = [0, 1, 300, 650, 999, 1_000].into_iter().flat_map(|from| [(0, from), (1, from)]);
    let readers = starts
        .map(async |(partition, from)| expect_offsets(&mut *log.read(partition, from), from..1_500).await);
    tokio::join!(
        join_all(readers),
        append_large_records(log, 0, 1_000..1_500),
        append_large_records(log, 1, 1_000..1_500)
    );
}

#[tokio::test]
async fn abandoned_readers_do_not_affect_later_readers() {
    let topics = TestTopics::new(1).await;
    let log = topics.log();
    append_large_records(&*log, 0, 0..1_000).await;
    for from in (0..200).map(|n| n * 617 % 1_000) {
        let mut abandoned = log.read(0, 999 - from);
        drop(abandoned.next().now_or_never());
        assert_eq!(log.end(0).await, Ok(1_000));
        drop(abandoned);
        assert_eq!(read_at_least(&mut *log.read(0, from), 1).await[0].offset, from);
    }
}

#[tokio::test]
async fn a_reader_beyond_the_end_fails_without_affecting_others() {
    let topics = TestTopics::new(1).await;
    let log = topics.log();
    let mut waiting = log.read(0, 0);
    assert!(waiting.next().now_or_never().is_none());
    for _ in 0..2 {
        let beyond = tokio::time::timeout(TIMEOUT, log.read(0, 50).next()).await.unwrap();
        assert!(matches!(beyond, Err(ReadError::Terminal(_))), "{beyond:?}");
    }
    append_large_records(&*log, 0, 0..3).await;
    assert_eq!(waiting.next().await.unwrap()[0].offset, 0);
}

#[tokio::test]
async fn concurrent_lookups_all_return_the_latest_end_offset() {
    let topics = TestTopics::new(3).await;
    let log = topics.log();
    for n in 0..5 {
        append_large_records(&*log, 1, n..n + 1).await;
        let ends = join_all([0, 1, 2, 1].map(|partition| log.end(partition))).await;
        assert_eq!(ends, [Ok(0), Ok(n + 1), Ok(0), Ok(n + 1)]);
    }
}

#[tokio::test]
async fn a_new_reader_sees_a_replaced_topic_and_not_what_was_cached() {
    let topics = TestTopics::new(1).await;
    let (log, mut reports) = (topics.log(), ReportCollector::new());
    append_large_records(&*log, 0, 0..1).await;
    expect_offsets(&mut *log.read(0, 0), 0..1).await;
    admin_client().delete_topics(&[&topics.config.topic], &AdminOptions::new()).await.unwrap();
    let deleted = async { while check_topic(&topics.config).await.is_ok() {} };
    tokio::time::timeout(TIMEOUT, deleted).await.unwrap();
    ensure_topics(&topics.config).await.unwrap();
    let writer = topics.log();
    writer.append(0, vec![record(2, 0)], &reports.sink);
    reports.wait_for_offsets(1).await;
    assert_eq!(read_at_least(&mut *log.read(0, 0), 1).await[0].record, record(2, 0));
}
