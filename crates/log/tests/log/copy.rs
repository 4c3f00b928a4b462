//! Tests that a log copy preserves each record's offset or, where offsets shift, its validity.

use std::path::Path;
use std::sync::Arc;

use async_trait::async_trait;
use usher_log::copy::{Copier, CopyError, FileSource, LogSource, Source, Target};
use usher_log::embedded::{Appended, EmbeddedLog, Frames, OpenError};
use usher_log::record::{Offset, StoredRecord};
use usher_log::simulated::SimulatedLog;
use usher_log::tenure::{Cursor, Verdict, tenure_id};
use usher_log::{Log, Partition};

use crate::contract::{ReportCollector, read_at_least, record_batch, takeover_record};

const PARTITION_COUNT: u32 = 2;

fn open_log(path: &Path) -> Arc<EmbeddedLog> {
    Arc::new(EmbeddedLog::open(path, PARTITION_COUNT).unwrap())
}

/// Appends a takeover and `records` records to each partition.
async fn append_tenure(log: &dyn Log, nonce: u64, records: u64) {
    let mut sink = ReportCollector::new();
    for partition in 0..PARTITION_COUNT {
        let at = log.end(partition).await.unwrap();
        log.append(partition, vec![takeover_record(nonce)], &sink.sink);
        log.append(partition, record_batch(tenure_id(nonce, at), 1..records + 1), &sink.sink);
        sink.wait_for_reports(usize::try_from(records).unwrap() + 1).await;
    }
}

async fn read_partition(log: &dyn Log, partition: Partition) -> Vec<StoredRecord> {
    let end = log.end(partition).await.unwrap();
    read_at_least(&mut *log.read(partition, 0), usize::try_from(end).unwrap()).await
}

async fn new_copier(target: Target) -> Copier {
    Copier::new(target, &[0; PARTITION_COUNT as usize]).await.unwrap()
}

fn fencing_verdicts(records: &[StoredRecord]) -> Vec<Verdict> {
    let mut cursor = Cursor::default();
    records.iter().map(|stored| cursor.advance(stored.offset, stored.record.stamp())).collect()
}

#[tokio::test]
async fn a_log_copy_preserves_offsets_and_resumes_where_it_stopped() {
    let dir = tempfile::tempdir().unwrap();
    let (first, second) = (dir.path().join("first.usher"), dir.path().join("second.usher"));
    let log = open_log(&first);
    append_tenure(&*log, 7, 20).await;
    let mut copy = new_copier(Target::File(open_log(&second))).await;
    let mut source = FileSource::new(Frames::open(&first).unwrap());
    copy.copy(&mut source).await.unwrap();
    append_tenure(&*log, 9, 5).await;
    copy.copy(&mut source).await.unwrap();
    assert_eq!(copy.summary().records, 54);
    drop(copy);
    append_tenure(&*log, 11, 3).await;
    let again = open_log(&second);
    let mut copy = new_copier(Target::File(Arc::clone(&again))).await;
    copy.copy(&mut FileSource::new(Frames::open(&first).unwrap())).await.unwrap();
    assert_eq!(copy.summary().records, 8, "a resumed copy must copy only the new records");
    for partition in 0..PARTITION_COUNT {
        assert_eq!(read_partition(&*again, partition).await, read_partition(&*log, partition).await);
    }
}

/// Models a migration from one machine to a cluster, and back.
#[tokio::test]
async fn a_copy_round_trips_through_another_log_adapter() {
    let dir = tempfile::tempdir().unwrap();
    let (first, second) = (dir.path().join("first.usher"), dir.path().join("second.usher"));
    let (log, between) =
        (open_log(&first), Arc::new(SimulatedLog::new(PARTITION_COUNT).node(0)) as Arc<dyn Log>);
    append_tenure(&*log, 7, 2_000).await;
    let mut copy = new_copier(Target::Log(Arc::clone(&between))).await;
    copy.copy(&mut FileSource::new(Frames::open(&first).unwrap())).await.unwrap();
    let back = open_log(&second);
    let mut copy = new_copier(Target::File(Arc::clone(&back))).await;
    copy.copy(&mut LogSource::new(between, (0..).zip(copy.source_offsets()))).await.unwrap();
    for partition in 0..PARTITION_COUNT {
        let (was, is) = (read_partition(&*log, partition).await, read_partition(&*back, partition).await);
        assert!(was.iter().zip(&is).all(|(was, is)| was.record == is.record && was.offset == is.offset));
        assert_eq!(was.len(), is.len());
    }
}

/// A source that returns one partition's records in a single batch.
struct FixedSource(Option<Vec<StoredRecord>>);

#[async_trait]
impl Source for FixedSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        Ok(self.0.take().map(|records| Appended { partition: 0, records }))
    }

    fn so_far(&self) -> (u64, u64) {
        (0, 0)
    }

    fn has_gaps(&self) -> bool {
        true
    }
}

#[tokio::test]
async fn records_copied_to_other_offsets_keep_their_validity() {
    let offsets: [Offset; 9] = [0, 1, 2, 5, 6, 7, 8, 12, 13];
    let (old, new) = (tenure_id(7, 0), tenure_id(9, 5));
    let mut records = vec![takeover_record(7)];
    records.extend(record_batch(old, 1..3));
    records.push(takeover_record(9));
    records.extend(record_batch(new, 1..3));
    // A late record from the old tenure is invalid, and also invalidates the rest of the new tenure.
    records.extend(record_batch(old, 3..4));
    records.extend(record_batch(new, 3..4));
    records.push(takeover_record(11));
    let stored = |(offset, record)| StoredRecord { offset, appended_at: Default::default(), record };
    let records: Vec<_> = offsets.into_iter().zip(records).map(stored).collect();
    let expected = fencing_verdicts(&records);
    let target: Arc<dyn Log> = Arc::new(SimulatedLog::new(1).node(0));
    let mut copy = Copier::new(Target::Log(Arc::clone(&target)), &[0]).await.unwrap();
    copy.copy(&mut FixedSource(Some(records))).await.unwrap();
    let moved = read_partition_zero(&*target).await;
    assert_eq!(moved.iter().map(|stored| stored.offset).collect::<Vec<_>>(), (0..9).collect::<Vec<_>>());
    assert_eq!(fencing_verdicts(&moved), expected);
    assert_eq!([0, 2, 5, 8, 12, 13].map(|offset| copy.moved(0, offset)), [0, 2, 3, 6, 7, 8]);
}

async fn read_partition_zero(log: &dyn Log) -> Vec<StoredRecord> {
    read_at_least(&mut *log.read(0, 0), usize::try_from(log.end(0).await.unwrap()).unwrap()).await
}

#[tokio::test]
async fn copying_into_a_different_log_is_refused() {
    let dir = tempfile::tempdir().unwrap();
    let (first, second) = (dir.path().join("first.usher"), dir.path().join("second.usher"));
    append_tenure(&*open_log(&first), 7, 20).await;
    let other = open_log(&second);
    append_tenure(&*other, 8, 3).await;
    let mut copy = new_copier(Target::File(other)).await;
    let copied = copy.copy(&mut FileSource::new(Frames::open(&first).unwrap())).await;
    assert!(matches!(copied, Err(CopyError::Another { partition: 0, offset: 3 })), "{copied:?}");
}

#[tokio::test]
async fn an_incremental_copy_cannot_be_opened_or_restored_without_its_base() {
    let dir = tempfile::tempdir().unwrap();
    let [first, rest, whole] = ["first", "rest", "whole"].map(|name| dir.path().join(name));
    let log = open_log(&first);
    append_tenure(&*log, 7, 20).await;
    let since = [21, 21];
    append_tenure(&*log, 9, 5).await;
    let part = Arc::new(EmbeddedLog::open_partial(&rest, PARTITION_COUNT).unwrap());
    let mut copy = Copier::new(Target::File(part), &since).await.unwrap();
    copy.copy(&mut FileSource::new(Frames::open(&first).unwrap())).await.unwrap();
    assert_eq!(copy.summary().records, 12);
    drop(copy);
    let opened = EmbeddedLog::open(&rest, PARTITION_COUNT);
    assert!(
        matches!(&opened, Err(OpenError::Storage { error, .. }) if error.contains("begins with record 21"))
    );
    let mut copy = new_copier(Target::File(open_log(&whole))).await;
    let missing = copy.copy(&mut FileSource::new(Frames::open(&rest).unwrap())).await;
    assert!(matches!(missing, Err(CopyError::Missing { from: 0, to: 20, .. })), "{missing:?}");
}
