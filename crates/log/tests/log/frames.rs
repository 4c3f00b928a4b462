//! Tests of read-only access to a live log file or a copy.

use std::sync::Arc;

use usher_log::Log;
use usher_log::embedded::{EmbeddedLog, Frames, FramesError, RecordRange};
use usher_log::record::{Offset, StoredRecord};

use crate::contract::{ReportCollector, record_batch};
use crate::disk::FaultyDisk;

fn read_all_frames(frames: &mut Frames) -> Vec<StoredRecord> {
    std::iter::from_fn(|| frames.next_append().unwrap()).flat_map(|appended| appended.records).collect()
}

fn offsets(records: &[StoredRecord]) -> Vec<Offset> {
    records.iter().map(|stored| stored.offset).collect()
}

#[tokio::test]
async fn a_read_only_reader_sees_existing_and_newly_appended_records() {
    let dir = tempfile::tempdir().unwrap();
    let (file, mut sink) = (dir.path().join("log.usher"), ReportCollector::new());
    let log = EmbeddedLog::open(&file, 2).unwrap();
    let mut frames = Frames::open(&file).unwrap();
    assert_eq!(read_all_frames(&mut frames), []);
    log.append(0, record_batch(1, 0..3), &sink.sink);
    log.append(1, record_batch(1, 0..2), &sink.sink);
    sink.wait_for_reports(5).await;
    let read = read_all_frames(&mut frames);
    assert_eq!(offsets(&read), [0, 1, 2, 0, 1]);
    assert_eq!(read[..3], log.read(0, 0).next().await.unwrap());
    log.append(0, record_batch(1, 3..4), &sink.sink);
    sink.wait_for_reports(1).await;
    assert_eq!(offsets(&read_all_frames(&mut frames)), [3]);
}

#[tokio::test]
async fn a_reader_fails_once_its_file_is_replaced_or_overwritten_with_another_log() {
    let dir = tempfile::tempdir().unwrap();
    for (case, new_record_count, is_in_place) in [(0, 1, true), (1, 3, true), (2, 9, true), (3, 9, false)] {
        let [followed, other] = ["followed", "other"].map(|name| dir.path().join(format!("{name}-{case}")));
        for (path, tenure, count) in [(&followed, 1, 3), (&other, 2, new_record_count)] {
            let (log, mut sink) = (EmbeddedLog::open(path, 1).unwrap(), ReportCollector::new());
            for n in 0..count {
                log.append(0, record_batch(tenure, n..n + 1), &sink.sink);
                sink.wait_for_reports(1).await;
            }
        }
        let mut frames = Frames::open(&followed).unwrap();
        assert_eq!(offsets(&read_all_frames(&mut frames)), [0, 1, 2]);
        if is_in_place {
            std::fs::copy(&other, &followed).map(drop)
        } else {
            std::fs::rename(&other, &followed)
        }
        .unwrap();
        let error = frames.next_append().unwrap_err().to_string();
        assert!(error.contains("restored or replaced"), "case {case}: {error}");
    }
}

#[tokio::test]
async fn a_reader_continues_after_preallocated_space_is_trimmed() {
    let dir = tempfile::tempdir().unwrap();
    let (path, mut sink) = (dir.path().join("log.usher"), ReportCollector::new());
    let log = EmbeddedLog::open(&path, 1).unwrap();
    // Write more data than fits into one read buffer.
    let mut records = record_batch(1, 0..4);
    records.iter_mut().for_each(|record| record.value = vec![b' '; 400_000].into());
    for record in records {
        log.append(0, vec![record], &sink.sink);
        sink.wait_for_reports(1).await;
    }
    let copy = dir.path().join("copy.usher");
    let mut bytes = std::fs::read(&path).unwrap();
    bytes.resize(4_000_000, 0);
    std::fs::write(&copy, bytes).unwrap();
    let mut frames = Frames::open(&copy).unwrap();
    std::fs::File::options().write(true).open(&copy).unwrap().set_len(1_700_000).unwrap();
    assert_eq!(offsets(&read_all_frames(&mut frames)), [0, 1, 2, 3]);
}

/// A file copied while it is being written can contain a later frame but lack an earlier one.
#[tokio::test]
async fn a_damaged_copy_is_readable_up_to_the_damage_and_lists_later_frames() {
    let (disk, mut sink) = (FaultyDisk::default(), ReportCollector::new());
    let log = EmbeddedLog::open_on(disk.clone(), 2).unwrap();
    log.append(0, record_batch(1, 0..2), &sink.sink);
    sink.wait_for_reports(2).await;
    let before = disk.bytes().iter().rposition(|byte| *byte != 0).unwrap() + 1;
    for part in 0..3 {
        log.append(1, record_batch(1, part * 5..part * 5 + 5), &sink.sink);
        sink.wait_for_reports(5).await;
    }
    let mut torn = disk.bytes();
    torn[before + 50..before + 90].fill(0);
    let mut frames = Frames::from_storage(Arc::new(FaultyDisk::from_bytes(torn))).unwrap();
    assert_eq!(offsets(&frames.next_append().unwrap().unwrap().records), [0, 1]);
    let Err(FramesError::Torn { at, later }) = frames.next_append() else {
        panic!("expected `FramesError::Torn`")
    };
    assert_eq!(at, before as u64);
    let lost = |first| RecordRange { partition: 1, first, count: 5 };
    assert_eq!(frames.scan_after_tear(later).unwrap(), [lost(5), lost(10)]);
}

#[test]
fn a_file_without_the_magic_string_is_rejected() {
    for bytes in
        [&b""[..], b"usher log", b"usher log, 2    ", &[0; 5_000], b"PK\x03\x04 and more than a title"]
    {
        let opened = Frames::from_storage(Arc::new(FaultyDisk::from_bytes(bytes.to_vec())));
        assert!(matches!(opened, Err(FramesError::Foreign)), "{bytes:?}");
    }
}
