//! Copies a log record by record to the same offsets of another, between any two adapters, even while the
//! source is being written.
//!
//! Kafka leaves some offsets without records, but a copy has no gaps, so later records shift to lower
//! offsets. A tenure's id is its takeover's nonce plus that record's offset ([`crate::tenure::tenure_id`]).
//! The nonce of a shifted takeover is therefore increased by the shift, which preserves the id and the
//! validity of the tenure's records.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::mpsc;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use crate::continuity::CheckedReader;
use crate::embedded::{
    AUXILIARY_PARTITION, Appended, Bookmark, EmbeddedLog, Frames, FramesError, RecordRange,
};
use crate::record::{Offset, Record, StoredRecord};
use crate::wire;
use crate::{AppendError, AppendReport, Log, LogReader, Partition, ReadError, ReportSink};

/// The number of record value bytes to buffer before writing them.
const WRITE_BATCH_BYTES: usize = 4 * 1024 * 1024;

/// Why a copy failed or is incomplete.
#[derive(Debug, thiserror::Error)]
pub enum CopyError {
    /// The log's file cannot be read.
    #[error("the log cannot be read: {0}")]
    Frames(#[from] FramesError),
    /// The log cannot be read.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// The copy cannot be written.
    #[error("the copy cannot be written: {0}; run the same command again to resume")]
    Append(#[from] AppendError),
    /// The existing copy differs from the source.
    #[error(
        "record {offset} of partition {partition} differs between the source and the existing copy: they are \
         different logs, or usher has run on the copy. Use a new file, an empty directory or a new topic"
    )]
    Another {
        /// The affected partition.
        partition: Partition,
        /// The first offset known to differ.
        offset: Offset,
    },
    /// The source starts after the end of the existing copy.
    #[error(
        "records {from} to {to} of partition {partition} are missing: the source continues an earlier backup. Restore the full backup, then every incremental one, oldest first"
    )]
    Missing {
        /// The affected partition.
        partition: Partition,
        /// The first missing offset.
        from: Offset,
        /// The last missing offset.
        to: Offset,
    },
    /// The source has a partition that the copy lacks.
    #[error("partition {0} exists in the log but not in the copy: `log.partitions` differs")]
    Partition(Partition),
}

/// A log to copy from, read up to its current end.
#[async_trait]
pub trait Source: Send {
    /// The next records of one partition, or `None` if the source currently has no more.
    async fn more(&mut self) -> Result<Option<Appended>, CopyError>;

    /// Whether the source may have offsets without records.
    fn has_gaps(&self) -> bool;

    /// The reading progress as (amount read, total amount), in a unit that the source chooses.
    fn so_far(&self) -> (u64, u64);

    /// Whether [`Self::more`] has failed because the log no longer has the records that were read.
    fn has_diverged(&self) -> bool {
        false
    }
}

/// A log in a file, which another process may be writing.
#[derive(Debug)]
pub struct FileSource {
    frames: Frames,
    /// The latest auxiliary records in the file, such as keys and pending webhooks.
    pub beside: Vec<StoredRecord>,
}

impl FileSource {
    /// Creates a source that reads all of `frames`.
    pub fn new(frames: Frames) -> Self {
        Self { frames, beside: Vec::new() }
    }

    /// A bookmark for the byte offset just after the last append that was read.
    pub fn bookmark(&self) -> Option<Bookmark> {
        self.frames.bookmark()
    }

    /// Whether the file ends in the middle of a record; see [`Frames::is_truncated`].
    pub fn is_truncated(&mut self) -> Result<bool, FramesError> {
        self.frames.is_truncated()
    }

    /// Lists the intact records that follow a damaged region of the file; see [`Frames::scan_after_tear`].
    pub fn scan_after_tear(&mut self, later: u64) -> Result<Vec<RecordRange>, FramesError> {
        self.frames.scan_after_tear(later)
    }
}

#[async_trait]
impl Source for FileSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        loop {
            match self.frames.next_append()? {
                Some(Appended { partition: AUXILIARY_PARTITION, records }) => self.beside = records,
                appended => return Ok(appended),
            }
        }
    }

    fn has_gaps(&self) -> bool {
        false
    }

    fn so_far(&self) -> (u64, u64) {
        self.frames.progress()
    }

    fn has_diverged(&self) -> bool {
        self.frames.has_diverged()
    }
}

/// A copy source that reads through the [`Log`] trait.
pub struct LogSource {
    log: Arc<dyn Log>,
    readers: Vec<PartitionReader>,
    /// Whether a round of reading is in progress: the partitions' end offsets were fetched, and the caller
    /// has not been told yet that they were reached.
    is_in_round: bool,
}

struct PartitionReader {
    partition: Partition,
    next_offset: Offset,
    end_offset: Offset,
    reader: CheckedReader,
}

impl LogSource {
    /// Reads the given partitions of `log`, each from its start offset.
    pub fn new(log: Arc<dyn Log>, from: impl IntoIterator<Item = (Partition, Offset)>) -> Self {
        let reading = |(partition, next): (Partition, Offset)| PartitionReader {
            partition,
            next_offset: next,
            end_offset: next,
            reader: CheckedReader::new(Arc::clone(&log), partition, next, None),
        };
        let readers = from.into_iter().map(reading).collect();
        Self { log, readers, is_in_round: false }
    }
}

#[async_trait]
impl Source for LogSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        // Fetch the end offsets only once per round of reading, so that a busy partition neither starves the
        // others nor keeps the copy from finishing.
        if !self.is_in_round {
            for reading in &mut self.readers {
                reading.end_offset = self.log.end(reading.partition).await?;
                if reading.end_offset < reading.next_offset {
                    reading.reader.check_length().await?;
                }
            }
        }
        let unread = self.readers.iter_mut().find(|reading| reading.next_offset < reading.end_offset);
        self.is_in_round = unread.is_some();
        let Some(reading) = unread else { return Ok(None) };
        let records = reading.reader.next().await?;
        reading.next_offset = records.last().map_or(reading.end_offset, |last| last.offset + 1);
        Ok(Some(Appended { partition: reading.partition, records }))
    }

    fn has_gaps(&self) -> bool {
        true
    }

    fn so_far(&self) -> (u64, u64) {
        let add = |(read, all): (u64, u64), reading: &PartitionReader| {
            (read + reading.next_offset, all + reading.end_offset)
        };
        self.readers.iter().fold((0, 0), add)
    }

    fn has_diverged(&self) -> bool {
        self.readers.iter().any(|reading| reading.reader.has_diverged())
    }
}

/// The destination of a copy.
#[derive(Clone)]
pub enum Target {
    /// An embedded log file.
    File(Arc<EmbeddedLog>),
    /// A log that is written through the [`Log`] trait.
    Log(Arc<dyn Log>),
}

impl Target {
    fn log(&self) -> &dyn Log {
        match self {
            Self::File(log) => &**log,
            Self::Log(log) => &**log,
        }
    }

    /// Durably writes `appends`. After an error, some of them may have been written.
    async fn write(&self, appends: Vec<Appended>) -> Result<(), CopyError> {
        if appends.is_empty() {
            return Ok(());
        }
        match self {
            Self::File(log) => {
                let log = Arc::clone(log);
                let written = tokio::task::spawn_blocking(move || log.restore(&appends)).await;
                Ok(written.unwrap_or_else(|error| Err(AppendError::Unknown(error.to_string())))?)
            }
            Self::Log(log) => append_all(&**log, appends).await,
        }
    }
}

/// Appends in order, and checks that each record is stored at its expected offset.
async fn append_all(log: &dyn Log, appends: Vec<Appended>) -> Result<(), CopyError> {
    let (sender, mut receiver) = mpsc::unbounded_channel();
    let sink: ReportSink = Arc::new(move |reports: Vec<AppendReport>| drop(sender.send(reports)));
    let mut expected: Vec<VecDeque<Offset>> = Vec::new();
    let mut waiting = 0;
    for Appended { partition, records } in appends {
        let target_position = partition as usize;
        expected.resize_with(expected.len().max(target_position + 1), VecDeque::new);
        expected[target_position].extend(records.iter().map(|stored| stored.offset));
        waiting += records.len();
        log.append(partition, records.into_iter().map(|stored| stored.record).collect(), &sink);
    }
    while waiting > 0 {
        let reports = receiver.recv().await.unwrap_or_default();
        waiting = waiting.saturating_sub(reports.len().max(1));
        for AppendReport { partition, outcome, .. } in reports {
            let offset = expected[partition as usize].pop_front().unwrap_or_default();
            if outcome? != offset {
                return Err(CopyError::Another { partition, offset });
            }
        }
    }
    Ok(())
}

/// The copy progress of one partition.
#[derive(Debug)]
struct PartitionProgress {
    /// The target's end offset at the last verification.
    verified_end: Offset,
    end_offset: Offset,
    /// Whether the target contains the record just before its end offset.
    has_previous_record: bool,
    /// One pair per gap in the source: the source offset after the gap, and how much lower the copy's offsets
    /// are from there on.
    target_offset: Vec<(Offset, u64)>,
    /// A running hash of the written records, for comparison with what is read back.
    written_hash: blake3::Hasher,
}

impl PartitionProgress {
    /// Maps a source offset to its offset in the copy.
    fn target_offset(&self, offset: Offset) -> Offset {
        let by = self.target_offset.iter().rev().find(|(from, _)| *from <= offset);
        offset - by.map_or(0, |(_, by)| *by).min(offset)
    }
}

fn hash_record(hasher: &mut blake3::Hasher, stored: &StoredRecord) {
    let mut bytes = stored.offset.to_le_bytes().to_vec();
    wire::write(&stored.record, &mut bytes);
    hasher.update(&(bytes.len() as u64).to_le_bytes());
    hasher.update(&bytes);
}

/// Statistics of a copy.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    /// The number of records copied in this run.
    pub records: u64,
    /// The append time of the newest copied record.
    pub newest: Option<Timestamp>,
}

/// Copies a log to a target.
pub struct Copier {
    target: Target,
    partitions: Vec<PartitionProgress>,
    openings: BTreeSet<OpeningId>,
    summary: Summary,
}

impl Copier {
    /// Creates a copier that resumes at the end of `target`. An empty partition starts at its offset in
    /// `since`.
    pub async fn new(target: Target, since: &[Offset]) -> Result<Self, CopyError> {
        let mut partitions = Vec::with_capacity(since.len());
        for (partition, since) in (0..).zip(since) {
            let target_end = target.log().end(partition).await?;
            let end = if target_end == 0 { *since } else { target_end };
            let written = blake3::Hasher::new();
            partitions.push(PartitionProgress {
                verified_end: end,
                end_offset: end,
                has_previous_record: target_end > 0,
                target_offset: Vec::new(),
                written_hash: written,
            });
        }
        Ok(Self { target, partitions, openings: BTreeSet::new(), summary: Summary::default() })
    }

    /// The offset from which to read each source partition. It includes the last copied record, for
    /// comparison.
    pub fn source_offsets(&self) -> Vec<Offset> {
        let from = |copied: &PartitionProgress| copied.end_offset - u64::from(copied.has_previous_record);
        self.partitions.iter().map(from).collect()
    }

    /// Where each partition of the copy ends.
    pub fn ends(&self) -> Vec<Offset> {
        self.partitions.iter().map(|copied| copied.end_offset).collect()
    }

    /// Maps a source offset to its offset in the copy.
    pub fn moved(&self, partition: Partition, offset: Offset) -> Offset {
        self.partitions.get(partition as usize).map_or(offset, |copied| copied.target_offset(offset))
    }

    /// The openings whose records were copied.
    pub fn openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.openings.iter()
    }

    /// Statistics of the copy so far.
    pub fn summary(&self) -> Summary {
        self.summary
    }

    /// Copies the records that `source` currently has, then reads them back to verify them.
    pub async fn copy(&mut self, source: &mut dyn Source) -> Result<(), CopyError> {
        let mut batch = Vec::new();
        let mut bytes = 0;
        loop {
            let more = source.more().await;
            let Ok(Some(appended)) = more else {
                // Records that precede an error of the source remain valid. After any other error, verifying would
                // wait for records that were never written.
                self.target.write(batch).await?;
                self.verify_written().await?;
                return more.map(drop);
            };
            let appended = self.prepare_new_records(appended, source.has_gaps()).await?;
            if appended.records.is_empty() {
                continue;
            }
            bytes += appended.records.iter().map(|stored| stored.record.value.len()).sum::<usize>();
            batch.push(appended);
            if bytes >= WRITE_BATCH_BYTES {
                self.target.write(std::mem::take(&mut batch)).await?;
                bytes = 0;
            }
        }
    }

    /// Returns the records of `appended` that the copy still lacks, with their target offsets.
    async fn prepare_new_records(
        &mut self,
        appended: Appended,
        has_gaps: bool,
    ) -> Result<Appended, CopyError> {
        let Appended { partition, records } = appended;
        let copied = self.partitions.get_mut(partition as usize).ok_or(CopyError::Partition(partition))?;

        let mut new = Vec::with_capacity(records.len());
        for mut stored in records {
            let offset = stored.offset;
            let next = copied.end_offset;
            let target_position = copied.target_offset(offset);
            if target_position < next {
                if target_position + 1 == next && copied.has_previous_record && next == copied.verified_end {
                    shift_takeover_nonce(&mut stored.record, offset - target_position);
                    verify_record_at(self.target.log(), partition, target_position, &stored.record).await?;
                }
                continue;
            }

            if target_position > next {
                if !has_gaps || next == copied.verified_end && !copied.has_previous_record {
                    return Err(CopyError::Missing { partition, from: next, to: target_position - 1 });
                }
                copied.target_offset.push((offset, offset - next));
            }

            shift_takeover_nonce(&mut stored.record, offset - next);
            stored.offset = next;
            copied.end_offset = next + 1;
            hash_record(&mut copied.written_hash, &stored);

            if let Some(opening) = &stored.record.key
                && !self.openings.contains(opening)
            {
                self.openings.insert(opening.clone());
            }
            self.summary.records += 1;
            self.summary.newest = self.summary.newest.max(Some(stored.appended_at));
            new.push(stored);
        }

        Ok(Appended { partition, records: new })
    }

    /// Reads back the records written since the last verification, and compares their hash.
    async fn verify_written(&mut self) -> Result<(), CopyError> {
        for (partition, copied) in (0..).zip(&mut self.partitions) {
            if copied.verified_end == copied.end_offset {
                continue;
            }

            let mut read = blake3::Hasher::new();
            let mut next = copied.verified_end;
            let mut reader = self.target.log().read(partition, next);
            while next < copied.end_offset {
                for stored in
                    reader.next().await?.iter().take_while(|stored| stored.offset < copied.end_offset)
                {
                    hash_record(&mut read, stored);
                    next = stored.offset + 1;
                }
            }

            if read.finalize() != copied.written_hash.finalize() {
                return Err(CopyError::Another { partition, offset: copied.verified_end });
            }

            copied.has_previous_record = true;
            copied.verified_end = copied.end_offset;
            copied.written_hash.reset();
        }
        Ok(())
    }
}

/// If `record` starts a writer's tenure, adjusts its nonce so that the tenure id stays the same when its
/// offset decreases by `by`.
fn shift_takeover_nonce(record: &mut Record, by: u64) {
    if record.stamp().is_takeover() {
        record.headers.tenure = record.headers.tenure.wrapping_add(by);
    }
}

/// Checks that `log` has `record` at `offset`.
async fn verify_record_at(
    log: &dyn Log,
    partition: Partition,
    offset: Offset,
    record: &Record,
) -> Result<(), CopyError> {
    let found = log.read(partition, offset).next().await?;
    let is_same = found.first().is_some_and(|stored| stored.offset == offset && stored.record == *record);
    if is_same { Ok(()) } else { Err(CopyError::Another { partition, offset }) }
}
