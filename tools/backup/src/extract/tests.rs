use std::collections::VecDeque;

use async_trait::async_trait;
use usher_events::event::{Event, WriterClaimed};
use usher_events::time::Timestamp;
use usher_log::copy::{CopyError, Source};
use usher_log::embedded::Appended;
use usher_log::record::{Record, StoredRecord};
use usher_log::tenure::{Cursor, FencingToken, Verdict, tenure_id};

use super::*;

struct FakeSource {
    remaining_records: VecDeque<StoredRecord>,
    has_gaps: bool,
}

#[async_trait]
impl Source for FakeSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        let records: Vec<_> = self.remaining_records.drain(..self.remaining_records.len().min(5)).collect();
        Ok((!records.is_empty()).then_some(Appended { partition: 0, records }))
    }

    fn has_gaps(&self) -> bool {
        self.has_gaps
    }

    fn so_far(&self) -> (u64, u64) {
        (0, 0)
    }
}

fn takeover_record(offset: Offset, nonce: u64) -> StoredRecord {
    let (address, version) = ("http://10.0.0.7:8081".to_owned(), "0.3.0".to_owned());
    let event = Event::WriterClaimed(WriterClaimed {
        at: Timestamp(1_000),
        address,
        version,
        partitions: 1,
        sales_paused: false,
    });
    let record = Record::for_writer(FencingToken { tenure: nonce, n: 0 }, &event).unwrap();
    StoredRecord { offset, appended_at: Timestamp(1_001), record }
}

fn opening_record(opening: &str, offset: Offset, (tenure, n): (u64, u64), seq: u64) -> StoredRecord {
    let mut stored = takeover_record(offset, tenure);
    stored.record.key = Some(OpeningId::new(opening).unwrap());
    stored.record.value = format!("an event of {opening}").into();
    (stored.record.headers.n, stored.record.headers.seq) = (n, seq);
    stored
}

/// Returns a partition with a failover, records of both openings that fencing rejects, and an offset taken by
/// a Kafka control record.
fn sample_partition() -> Vec<StoredRecord> {
    let second = tenure_id(20, 7);
    vec![
        takeover_record(0, 7),
        opening_record("theirs", 1, (7, 1), 1),
        opening_record("theirs", 2, (7, 2), 2),
        opening_record("ours", 3, (7, 3), 1),
        opening_record("theirs", 4, (7, 5), 4),
        opening_record("theirs", 5, (0, u64::MAX), 0),
        opening_record("ours", 6, (7, 6), 2),
        takeover_record(7, 20),
        opening_record("theirs", 8, (second, 1), 3),
        opening_record("theirs", 10, (second, 2), 4),
        opening_record("ours", 11, (second, 3), 2),
        // Adjacent omitted records that must not be merged into one run: first with different tenures, then
        // with a gap in the fencing counter.
        opening_record("theirs", 12, (second, 4), 5),
        opening_record("theirs", 13, (7, 5), 5),
        takeover_record(14, 30),
        opening_record("theirs", 15, (tenure_id(30, 14), 1), 6),
        opening_record("theirs", 16, (tenure_id(30, 14), 3), 8),
    ]
}

async fn write_chunks(
    log: &[StoredRecord],
    until: Option<Offset>,
    has_gaps: bool,
) -> Result<Vec<Vec<u8>>, WriteError> {
    let header = Header::new(OpeningId::new("ours").unwrap(), 1, Vec::new());
    let mut extraction = ExtractWriter::new(header, until, vec![(0, 2), (0, 3), (1, 11)])?;
    let (mut source, mut chunks) =
        (FakeSource { remaining_records: log.iter().cloned().collect(), has_gaps }, Vec::new());
    loop {
        let chunk = extraction.next_chunk(&mut source).await?;
        chunks.push(chunk.bytes);
        if chunk.trailer.is_some() {
            return Ok(chunks);
        }
    }
}

async fn read_extract(bytes: &[u8]) -> Result<(Trailer, Vec<StoredRecord>), String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, bytes).unwrap();
    let extract = Extract::open(file.path()).map_err(|error| error.to_string())?.ok_or("not an extract")?;
    let (trailer, mut source, mut records) = (extract.trailer.clone(), extract.into_source(), Vec::new());
    while let Some(appended) = source.more().await.map_err(|error| error.to_string())? {
        records.extend(appended.records);
    }
    Ok((trailer, records))
}

fn fencing_verdicts(records: &[StoredRecord]) -> Vec<(Offset, Verdict)> {
    let mut cursor = Cursor::default();
    records
        .iter()
        .map(|stored| (stored.offset, cursor.advance(stored.offset, stored.record.stamp())))
        .collect()
}

#[tokio::test]
async fn an_extract_keeps_offsets_and_fencing_results_but_only_one_openings_records() {
    let log = sample_partition();
    let bytes = write_chunks(&log, None, true).await.unwrap().concat();
    let (trailer, records) = read_extract(&bytes).await.unwrap();
    assert_eq!(fencing_verdicts(&records), fencing_verdicts(&log));
    assert_eq!((trailer.end, trailer.seq, trailer.pass_over), (17, 2, vec![3]));
    let (own, others): (Vec<_>, Vec<_>) = records.iter().partition(|stored| stored.record.key.is_some());
    assert_eq!(own, [&log[3], &log[6], &log[10]]);
    let times: Vec<_> = others.iter().map(|stored| stored.record.event().unwrap().at().0).collect();
    assert_eq!(times, [1_000, 0, 0, 0, 0, 1_000, 0, 0, 0, 0, 1_000, 0, 0]);
    let text = String::from_utf8_lossy(&bytes);
    assert!(!text.contains("theirs") && !text.contains("10.0.0.7"));
    assert_eq!(
        write_chunks(&records, None, true).await.unwrap().concat(),
        bytes,
        "extracting from an extract must give the same bytes"
    );
}

#[tokio::test]
async fn an_extract_ends_at_the_requested_position_and_needs_every_record_before_it() {
    let log = sample_partition();
    let (trailer, records) =
        read_extract(&write_chunks(&log, Some(7), false).await.unwrap().concat()).await.unwrap();
    assert_eq!((trailer.seq, fencing_verdicts(&records)), (1, fencing_verdicts(&log[..7])));
    assert!(matches!(write_chunks(&log, Some(3), true).await, Err(WriteError::UnknownOpening(_))));
    assert!(matches!(write_chunks(&log, Some(19), true).await, Err(WriteError::EndsEarly { end: 17, .. })));
    assert!(matches!(write_chunks(&log, None, false).await, Err(WriteError::Missing { from: 9, to: 9, .. })));
    assert!(matches!(write_chunks(&log[1..], None, true).await, Err(WriteError::Missing { from: 0, .. })));
}

#[tokio::test]
async fn long_runs_of_omitted_records_are_written_as_several_small_chunks() {
    let (last, other) = (2 * MAX_OMITTED_RUN_RECORDS + 20, opening_record("theirs", 0, (7, 0), 0));
    let mut log = vec![takeover_record(0, 7)];
    for offset in 1..last {
        let mut stored = StoredRecord { offset, ..other.clone() };
        stored.record.headers.n = offset;
        log.push(stored);
    }
    log.push(opening_record("ours", last, (7, last), 1));
    let chunks = write_chunks(&log, None, false).await.unwrap();
    assert_eq!(chunks.len(), 3);
    assert!(chunks.iter().all(|chunk| (1..500).contains(&chunk.len())));
    assert!(fencing_verdicts(&read_extract(&chunks.concat()).await.unwrap().1) == fencing_verdicts(&log));
}

#[tokio::test]
async fn an_extract_that_is_cut_changed_or_extended_at_any_byte_is_refused() {
    let bytes = write_chunks(&sample_partition(), None, true).await.unwrap().concat();
    for at in 0..bytes.len() {
        let error = read_extract(&bytes[..at]).await.unwrap_err();
        assert!(error.contains("truncated"), "cut at {at}: {error}");
        let mut changed = bytes.clone();
        changed[at] ^= 0x10;
        let error = read_extract(&changed).await.unwrap_err();
        assert!(error.contains("damaged") || at < MAGIC_PREFIX.len(), "changed at {at}: {error}");
    }
    assert!(read_extract(&[&bytes[..], b"\n"].concat()).await.unwrap_err().contains("more data"));
    assert!(read_extract(b"usher extract 2\n").await.unwrap_err().contains("newer format"));
}

#[tokio::test]
async fn invalid_items_are_refused_even_with_a_matching_checksum() {
    let run = |fields: [u64; 4]| (OMITTED_TAG, fields.map(u64::to_be_bytes).concat());
    let mut foreign = vec![0; 16];
    usher_log::wire::write(&opening_record("theirs", 0, (7, 1), 1).record, &mut foreign);
    for (items, why) in [
        (vec![run([0, 7, 1, u64::MAX])], "run of omitted records"),
        (vec![run([0, 7, 0, 1])], "run of omitted records"),
        (vec![run([0, 7, u64::MAX, 2])], "run of omitted records"),
        (vec![run([u64::MAX, 7, 1, 1])], "out of order"),
        (vec![run([0, 7, 1, 2]), run([1, 7, 3, 1])], "out of order"),
        (vec![run([0, 7, 1, 1])], "out of order"),
        (vec![(RECORD_TAG, vec![0; 15])], "record is invalid"),
        (vec![(RECORD_TAG, foreign)], "another opening"),
    ] {
        let header = (HEADER_TAG, br#"{"opening":"ours","partitions":1,"receipt_keys":[]}"#.to_vec());
        let trailer = (TRAILER_TAG, br#"{"end":2,"seq":1,"pass_over":[]}"#.to_vec());
        let mut bytes = MAGIC.to_vec();
        for (kind, content) in [vec![header], items, vec![trailer]].concat() {
            bytes.push(kind);
            bytes.extend(u32::try_from(content.len()).unwrap().to_be_bytes());
            bytes.extend(content);
        }
        bytes.extend(blake3::hash(&bytes).as_bytes());
        let error = read_extract(&bytes).await.unwrap_err();
        assert!(error.contains(why), "{error}");
    }
}
