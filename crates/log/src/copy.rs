//! Copying a log: each record to the same offset of another one, whatever the
//! two are kept in, and whether or not the first one goes on meanwhile.
//!
//! A log may have offsets without records, which a copy has not: Kafka makes
//! some for itself. Then what follows moves forward. A tenure is named by what
//! its takeover drew and by where that stands ([`crate::tenure::named`]), so a
//! takeover that moves is written as if it had drawn so much more: its tenure
//! keeps its name, and its records count as before.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::mpsc;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

use crate::embedded::{AUXILIARY_PARTITION, Appended, EmbeddedLog, Frames, FramesError, RecordRange};
use crate::record::{Offset, Record, StoredRecord};
use crate::wire;
use crate::{AppendError, AppendReport, Log, LogReader, Partition, ReadError, ReportSink};

/// How much is read before it is written, in bytes of records' values.
const BATCH_BYTES: usize = 4 * 1024 * 1024;

/// Why a log could not be copied, or not to its end.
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
    /// There is something else where the copy is to go on.
    #[error(
        "record {offset} of partition {partition} differs between the source and the existing copy: they are \
         different logs, or usher has run on the copy. Use a new file, an empty directory or a new topic"
    )]
    Another {
        /// In which partition.
        partition: Partition,
        /// Where they differ first.
        offset: Offset,
    },
    /// What is read begins behind the end of the copy.
    #[error(
        "records {from} to {to} of partition {partition} are missing: the source continues an earlier backup. Restore the full backup, then every incremental one, oldest first"
    )]
    Missing {
        /// In which partition.
        partition: Partition,
        /// The first one that is missing.
        from: Offset,
        /// The last one.
        to: Offset,
    },
    /// The copy has fewer partitions.
    #[error("partition {0} exists in the log but not in the copy: `log.partitions` differs")]
    Partition(Partition),
}

/// Reads a log up to what is there at each moment.
#[async_trait]
pub trait Source: Send {
    /// More records of a partition; none when there are no more now.
    async fn more(&mut self) -> Result<Option<Appended>, CopyError>;

    /// Whether offsets may be left out.
    fn has_gaps(&self) -> bool;

    /// How much of what is known to be there was read, of how much: in whatever
    /// unit, for who waits.
    fn so_far(&self) -> (u64, u64);
}

/// A log in a file, which another process may be writing.
#[derive(Debug)]
pub struct FileSource {
    frames: Frames,
    /// What stood beside the log last.
    pub beside: Vec<StoredRecord>,
}

impl FileSource {
    /// Reads all that `frames` has.
    pub fn new(frames: Frames) -> Self {
        Self { frames, beside: Vec::new() }
    }

    /// Whether the file ends within a record; see [`Frames::is_cut`].
    pub fn is_truncated(&mut self) -> Result<bool, FramesError> {
        self.frames.is_truncated()
    }

    /// What stands behind a torn place; see [`Frames::behind`].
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
}

/// Any other log.
pub struct LogSource {
    log: Arc<dyn Log>,
    readers: Vec<PartitionReader>,
    /// Whether the ends were fetched, and reaching them has not been reported yet.
    is_in_round: bool,
}

struct PartitionReader {
    partition: Partition,
    next: Offset,
    end: Offset,
    reader: Box<dyn LogReader>,
}

impl LogSource {
    /// Reads these partitions of `log`, each from its offset on.
    pub fn new(log: Arc<dyn Log>, from: impl IntoIterator<Item = (Partition, Offset)>) -> Self {
        let reading = |(partition, next): (Partition, Offset)| PartitionReader {
            partition,
            next,
            end: next,
            reader: log.read(partition, next),
        };
        let readers = from.into_iter().map(reading).collect();
        Self { log, readers, is_in_round: false }
    }
}

#[async_trait]
impl Source for LogSource {
    async fn more(&mut self) -> Result<Option<Appended>, CopyError> {
        // Fixed ends for each round: a busy partition neither starves the others nor keeps the
        // reader from ever finishing.
        if !self.is_in_round {
            for reading in &mut self.readers {
                reading.end = self.log.end(reading.partition).await?;
            }
        }
        let unread = self.readers.iter_mut().find(|reading| reading.next < reading.end);
        self.is_in_round = unread.is_some();
        let Some(reading) = unread else { return Ok(None) };
        let records = reading.reader.next().await?;
        reading.next = records.last().map_or(reading.end, |last| last.offset + 1);
        Ok(Some(Appended { partition: reading.partition, records }))
    }

    fn has_gaps(&self) -> bool {
        true
    }

    fn so_far(&self) -> (u64, u64) {
        let add =
            |(read, all): (u64, u64), reading: &PartitionReader| (read + reading.next, all + reading.end);
        self.readers.iter().fold((0, 0), add)
    }
}

/// Where a copy goes.
#[derive(Clone)]
pub enum Target {
    /// A file.
    File(Arc<EmbeddedLog>),
    /// Any other log.
    Log(Arc<dyn Log>),
}

impl Target {
    fn log(&self) -> &dyn Log {
        match self {
            Self::File(log) => &**log,
            Self::Log(log) => &**log,
        }
    }

    /// Makes all of it durable, or says why it may not be.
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

/// Appends in their order, and checks that each record landed where it belongs.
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

/// How far one partition is copied.
#[derive(Debug)]
struct PartitionProgress {
    /// The copy's end when this began, and now.
    start: Offset,
    end: Offset,
    /// Whether the copy has what is before its end.
    has_previous_record: bool,
    /// From which offset on records move forward, and by how much.
    target_offset: Vec<(Offset, u64)>,
    /// Over what was written, to be compared with what can be read.
    written: blake3::Hasher,
}

impl PartitionProgress {
    /// The offset in the copy of what stands at `offset`.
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

/// What was copied.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    /// How many records, this time.
    pub records: u64,
    /// When the log took the last one.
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
    /// Goes on where `target` ends. One that has nothing of a partition yet
    /// begins with its record `since`.
    pub async fn new(target: Target, since: &[Offset]) -> Result<Self, CopyError> {
        let mut partitions = Vec::with_capacity(since.len());
        for (partition, since) in (0..).zip(since) {
            let target_end = target.log().end(partition).await?;
            let end = if target_end == 0 { *since } else { target_end };
            let written = blake3::Hasher::new();
            partitions.push(PartitionProgress {
                start: end,
                end,
                has_previous_record: target_end > 0,
                target_offset: Vec::new(),
                written,
            });
        }
        Ok(Self { target, partitions, openings: BTreeSet::new(), summary: Summary::default() })
    }

    /// Where each partition has to be read from: its last record is compared.
    pub fn source_offsets(&self) -> Vec<Offset> {
        let from = |copied: &PartitionProgress| copied.end - u64::from(copied.has_previous_record);
        self.partitions.iter().map(from).collect()
    }

    /// Where each partition of the copy ends.
    pub fn ends(&self) -> Vec<Offset> {
        self.partitions.iter().map(|copied| copied.end).collect()
    }

    /// The offset in the copy of what stands at `offset` in the log.
    pub fn moved(&self, partition: Partition, offset: Offset) -> Offset {
        self.partitions.get(partition as usize).map_or(offset, |copied| copied.target_offset(offset))
    }

    /// The openings whose records were copied.
    pub fn openings(&self) -> impl Iterator<Item = &OpeningId> {
        self.openings.iter()
    }

    /// What was copied so far.
    pub fn summary(&self) -> Summary {
        self.summary
    }

    /// Copies what `source` has now, and compares it with what can be read then.
    pub async fn copy(&mut self, source: &mut dyn Source) -> Result<(), CopyError> {
        let read = self.copy_available(source).await;
        // What came before a fault is whole, too.
        self.verify_written().await?;
        read
    }

    async fn copy_available(&mut self, source: &mut dyn Source) -> Result<(), CopyError> {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        loop {
            let more = source.more().await;
            let Ok(Some(appended)) = more else {
                self.target.write(batch).await?;
                return more.map(drop);
            };
            let appended = self.prepare_new_records(appended, source.has_gaps()).await?;
            if appended.records.is_empty() {
                continue;
            }
            bytes += appended.records.iter().map(|stored| stored.record.value.len()).sum::<usize>();
            batch.push(appended);
            if bytes >= BATCH_BYTES {
                self.target.write(std::mem::take(&mut batch)).await?;
                bytes = 0;
            }
        }
    }

    /// What the copy has not yet of `appended`, as it will stand there.
    async fn prepare_new_records(
        &mut self,
        appended: Appended,
        has_gaps: bool,
    ) -> Result<Appended, CopyError> {
        let Appended { partition, records } = appended;
        let copied = self.partitions.get_mut(partition as usize).ok_or(CopyError::Partition(partition))?;
        let mut new = Vec::with_capacity(records.len());
        for mut stored in records {
            let (offset, next) = (stored.offset, copied.end);
            let target_position = copied.target_offset(offset);
            if target_position < next {
                if target_position + 1 == next && copied.has_previous_record && next == copied.start {
                    relocate(&mut stored.record, offset - target_position);
                    verify_record_at(self.target.log(), partition, target_position, &stored.record).await?;
                }
                continue;
            }
            if target_position > next {
                if !has_gaps || next == copied.start && !copied.has_previous_record {
                    return Err(CopyError::Missing { partition, from: next, to: target_position - 1 });
                }
                copied.target_offset.push((offset, offset - next));
            }
            relocate(&mut stored.record, offset - next);
            stored.offset = next;
            copied.end = next + 1;
            hash_record(&mut copied.written, &stored);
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

    /// Reads what was written since the last time, and finds it the same.
    async fn verify_written(&mut self) -> Result<(), CopyError> {
        for (partition, copied) in (0..).zip(&mut self.partitions) {
            if copied.start == copied.end {
                continue;
            }
            let (mut read, mut next) = (blake3::Hasher::new(), copied.start);
            let mut reader = self.target.log().read(partition, next);
            while next < copied.end {
                for stored in reader.next().await?.iter().take_while(|stored| stored.offset < copied.end) {
                    hash_record(&mut read, stored);
                    next = stored.offset + 1;
                }
            }
            if read.finalize() != copied.written.finalize() {
                return Err(CopyError::Another { partition, offset: copied.start });
            }
            copied.has_previous_record = true;
            copied.start = copied.end;
            copied.written.reset();
        }
        Ok(())
    }
}

/// Keeps the name of a takeover's tenure when the record moves forward `by` offsets.
fn relocate(record: &mut Record, by: u64) {
    if record.stamp().is_takeover() {
        record.headers.tenure = record.headers.tenure.wrapping_add(by);
    }
}

/// Finds `record` at `offset` of `log`.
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
