//! Tests that no instance continues on a log that lacks a record which it has applied.

use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::watch;
use usher_command::writer::{Owner, PartitionState, Reply, Snapshots, WriterConfig, WriterThreads};
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Record, StoredRecord};
use usher_log::{AppendReport, Log, LogReader, Partition, ReadError, ReportSink};
use usher_opening::Command;
use usher_testing::Wait;

use crate::writer::commands::{draw_keys, join, opening, request, schedule_at};

const WAIT: Wait = Wait::DEFAULT.every_ms(5);

/// One partition that can lose its end.
#[derive(Clone, Default)]
struct LossyLog {
    records: watch::Sender<Vec<StoredRecord>>,
    /// Whether a read beyond the end fails, as on Kafka. Otherwise it waits, as if new records had already refilled the
    /// log when the broker got the request.
    refuses_reads_beyond_end: bool,
}

impl LossyLog {
    fn lose_last_record(&self) {
        self.records.send_modify(|records| drop(records.pop()));
    }

    fn len(&self) -> usize {
        self.records.borrow().len()
    }
}

#[async_trait]
impl Log for LossyLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        for record in records {
            let (token, mut offset) = (record.stamp(), 0);
            self.records.send_modify(|records| {
                offset = records.len() as Offset;
                records.push(StoredRecord { offset, appended_at: Timestamp::now(), record });
            });
            reports(vec![AppendReport { partition, tenure: token.tenure, n: token.n, outcome: Ok(offset) }]);
        }
    }

    fn read(&self, _: Partition, from: Offset) -> Box<dyn LogReader> {
        Box::new(LossyReader { log: self.clone(), next: from.try_into().unwrap() })
    }

    async fn end(&self, _: Partition) -> Result<Offset, ReadError> {
        Ok(self.len() as Offset)
    }
}

struct LossyReader {
    log: LossyLog,
    next: usize,
}

#[async_trait]
impl LogReader for LossyReader {
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        let (next, refuses) = (self.next, self.log.refuses_reads_beyond_end);
        let mut records = self.log.records.subscribe();
        let records = records.wait_for(|it| it.len() > next || refuses && it.len() < next).await.unwrap();
        let new = records.get(next..).ok_or(ReadError::Terminal("offset out of range".to_owned()))?;
        self.next = records.len();
        Ok(new.to_vec())
    }
}

fn start(log: &LossyLog, address: &str) -> WriterThreads {
    let config = WriterConfig::new(1, address.to_owned(), draw_keys("k"));
    let config = WriterConfig { patience: std::time::Duration::from_secs(2), ..config };
    WriterThreads::start(config, Arc::new(log.clone())).unwrap()
}

async fn start_owner(log: &LossyLog, address: &str) -> WriterThreads {
    let threads = start(log, address);
    threads.set_wanted_partitions(&[0]);
    WAIT.until("the takeover", async || threads.writers().owner(&opening()) == Owner::Me).await;
    threads
}

async fn send(threads: &WriterThreads, command: Command) -> Reply {
    threads.writers().decide(opening(), request(command, 1)).await.unwrap()
}

/// Starts an owner whose last confirmed record is a join.
async fn owner_with_a_join(log: &LossyLog) -> WriterThreads {
    let owner = start_owner(log, "http://owner").await;
    for command in [schedule_at(&draw_keys("k"), Timestamp::now().plus_s(36_000)), join(1)] {
        WAIT.until("the command", async || matches!(send(&owner, command.clone()).await, Reply::Done { .. }))
            .await;
    }
    owner
}

async fn assert_stops(threads: &WriterThreads) {
    let reply = send(threads, join(2)).await;
    assert!(matches!(reply, Reply::Unknown | Reply::Elsewhere(_)), "{reply:?}");
    WAIT.until("the loss to be reported", async || threads.writers().damaged_partitions() == [0]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_owner_stops_although_its_next_records_refill_the_lost_offset() {
    let log = LossyLog::default();
    let owner = owner_with_a_join(&log).await;
    log.lose_last_record();
    assert_stops(&owner).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_snapshot_of_a_longer_log_does_not_keep_a_new_instance_from_owning_the_partition() {
    let (longer, directory) = (LossyLog::default(), tempfile::tempdir().unwrap());
    let owner = owner_with_a_join(&longer).await;
    tokio::task::spawn_blocking(move || owner.stop()).await.unwrap();
    let mut state = PartitionState::default();
    for stored in longer.records.borrow().iter() {
        state.fold(stored.clone()).unwrap();
    }
    let snapshots = Snapshots::in_directory(directory.path().to_owned());
    snapshots.save(0, state).unwrap();

    let restored = LossyLog { refuses_reads_beyond_end: true, ..LossyLog::default() };
    let config = WriterConfig::new(1, "http://restored".to_owned(), draw_keys("k"));
    let config = WriterConfig { snapshots: Some(snapshots), ..config };
    let threads = WriterThreads::start(config, Arc::new(restored)).unwrap();
    threads.set_wanted_partitions(&[0]);
    WAIT.until("the takeover", async || threads.writers().owner(&opening()) == Owner::Me).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_idle_owner_notices_the_loss() {
    let log = LossyLog { refuses_reads_beyond_end: true, ..LossyLog::default() };
    let owner = owner_with_a_join(&log).await;
    log.lose_last_record();
    WAIT.until("the loss to be reported", async || owner.writers().damaged_partitions() == [0]).await;
    assert_stops(&owner).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_follower_that_has_read_the_lost_record_does_not_take_over() {
    let log = LossyLog::default();
    let (owner, follower) = (owner_with_a_join(&log).await, start(&log, "http://follower"));
    tokio::task::spawn_blocking(move || owner.stop()).await.unwrap();
    WAIT.until("the follower to catch up", async || follower.has_followed(0, log.len() as Offset)).await;
    log.lose_last_record();
    let restarted = start_owner(&log, "http://restarted").await;
    tokio::task::spawn_blocking(move || restarted.stop()).await.unwrap();
    follower.set_wanted_partitions(&[0]);
    assert_stops(&follower).await;
}
