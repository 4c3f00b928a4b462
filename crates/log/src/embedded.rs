//! A single-process log in one append-only file.
//!
//! Each append is one durable write on the calling thread. Commands that arrive meanwhile wait in the
//! caller's mailbox and form the next append. Handing off to a dedicated thread took longer than the disk
//! write, and a page-based store would write several places per commit and take twice as long again.

mod auxiliary;
mod bookmark;
mod file;
mod frame;
mod frames;
mod index;
mod inspection;
mod preallocation;
mod recent;
mod storage;
mod window;

use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;
use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::Mutex;
use tokio::sync::watch;
use tracing::info;

pub use self::bookmark::Bookmark;
use self::file::{LogFile, Scan, WriteCursor};
pub use self::frames::{AUXILIARY_PARTITION, Appended, Frames, FramesError, RecordRange};
pub use self::inspection::{FilePart, Inspection, IntactFrame};
use self::storage::DirectFile;
pub use self::storage::{BLOCK_BYTES, Storage};
use super::{AppendError, AppendReport, Log, LogReader, Partition, ReadError, ReportSink};
use crate::record::{Offset, Record, StoredRecord};
use crate::tenure::FencingToken;

/// Why the log could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// Another process has the file open. Only one may write it.
    #[error("another process has {0} open")]
    Locked(String),
    /// The file cannot be opened or is damaged.
    #[error("{path}: {error}")]
    Storage {
        /// The file's path.
        path: String,
        /// A description of the problem.
        error: String,
    },
}

/// The embedded log. One process has it open at a time.
#[derive(Debug)]
pub struct EmbeddedLog {
    file: Arc<LogFile>,
    write_cursor: Mutex<WriteCursor>,
    /// The first append error. All later appends are refused, because their records could get the wrong
    /// offsets.
    failed: watch::Sender<Option<String>>,
}

impl EmbeddedLog {
    /// Opens or creates the log at `path`, with `partitions` partitions.
    pub fn open(path: &Path, partitions: u32) -> Result<Self, OpenError> {
        let log = Self::open_file(path, partitions, Scan::BeyondIndex(&path.with_extension("index")))?;
        if let Some((partition, first)) = log.file.first_incomplete_partition() {
            let error = format!(
                "partition {partition} begins with record {first}: this is an incremental backup; restore \
                 it on top of the full one with `usher log copy`"
            );
            return Err(OpenError::Storage { path: path.display().to_string(), error });
        }
        Ok(log)
    }

    /// Opens a log that may lack its first records, such as an incremental backup. Scans the whole file.
    pub fn open_partial(path: &Path, partitions: u32) -> Result<Self, OpenError> {
        Self::open_file(path, partitions, Scan::Everything)
    }

    /// Opens a log for appending without scanning the file before `bookmark`. Earlier records cannot be read.
    pub fn open_after(path: &Path, partitions: u32, bookmark: Bookmark) -> Result<Self, OpenError> {
        Self::open_file(path, partitions, Scan::After(bookmark))
    }

    fn open_file(path: &Path, partitions: u32, scan: Scan<'_>) -> Result<Self, OpenError> {
        let name = path.display().to_string();
        let storage = |error: io::Error| OpenError::Storage { path: name.clone(), error: error.to_string() };
        let is_new = !path.exists();
        let file = DirectFile::open(path).map_err(storage)?;
        match file.file().try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(OpenError::Locked(name)),
            Err(TryLockError::Error(error)) => return Err(storage(error)),
        }
        if let Some(directory) = std::path::absolute(path).map_err(storage)?.parent().filter(|_| is_new) {
            // Sync the directory, or a power cut could lose the new file's entry.
            File::open(directory).and_then(|directory| directory.sync_all()).map_err(storage)?;
        }
        Self::open_storage(name, file, partitions, scan)
    }

    /// Opens the log on a custom storage, such as one that injects failures.
    pub fn open_on(storage: impl Storage, partitions: u32) -> Result<Self, OpenError> {
        Self::open_storage(format!("{storage:?}"), storage, partitions, Scan::Everything)
    }

    fn open_storage(
        path: String,
        storage: impl Storage,
        partitions: u32,
        scan: Scan<'_>,
    ) -> Result<Self, OpenError> {
        let (file, cursor) = LogFile::open(Arc::new(storage), partitions, scan)
            .map_err(|error| OpenError::Storage { path: path.clone(), error: error.to_string() })?;
        info!(file = %path, "opened the log");
        Ok(Self { file: Arc::new(file), write_cursor: Mutex::new(cursor), failed: watch::Sender::new(None) })
    }

    /// Waits until the storage fails, and returns the error. No append succeeds after that, so the process
    /// can no longer act as a writer.
    pub async fn failed(&self) -> String {
        let mut failure = self.failed.subscribe();
        let failed = failure.wait_for(Option::is_some).await;
        failed.ok().and_then(|error| error.clone()).unwrap_or_default()
    }

    /// Writes another log's appends unchanged, for copying. No writer may be active, and the records must
    /// continue each partition at its end.
    pub fn restore(&self, appends: &[Appended]) -> Result<(), AppendError> {
        let mut cursor = self.write_cursor.lock();
        self.file.restore(&mut cursor, appends).map_err(|error| AppendError::Unknown(error.to_string()))
    }

    /// Removes the preallocated space after the last record.
    pub fn trim(&self) -> io::Result<()> {
        self.set_file_length(self.data_length())
    }

    /// The byte position just after the last record. It is unreliable once a write has failed.
    pub fn data_length(&self) -> u64 {
        self.write_cursor.lock().end()
    }

    /// Truncates the file, or pads it with zeros. Nothing may be appended after records have been cut off.
    pub fn set_file_length(&self, length: u64) -> io::Result<()> {
        let _writing = self.write_cursor.lock();
        self.file.set_length(length)
    }

    /// Durably writes the records and returns the first one's offset.
    fn commit(&self, partition: Partition, records: Vec<Record>) -> Result<Offset, AppendError> {
        let mut cursor = self.write_cursor.lock();
        if self.failed.borrow().is_some() {
            return Err(AppendError::Terminal("the log's storage failed earlier".to_owned()));
        }
        self.file.append(&mut cursor, partition, records).map_err(|error| {
            self.failed.send_replace(Some(error.to_string()));
            AppendError::Unknown(error.to_string())
        })
    }
}

#[async_trait]
impl Log for EmbeddedLog {
    fn append(&self, partition: Partition, records: Vec<Record>, reports: &ReportSink) {
        let stamps: Vec<_> = records.iter().map(Record::stamp).collect();
        let committed = self.commit(partition, records);
        let report = |(offset, stamp): (u64, FencingToken)| AppendReport {
            partition,
            tenure: stamp.tenure,
            n: stamp.n,
            outcome: committed.clone().map(|first| first + offset),
        };
        reports((0..).zip(stamps).map(report).collect());
    }

    fn read(&self, partition: Partition, from: Offset) -> Box<dyn LogReader> {
        let file = Arc::clone(&self.file);
        let end = self.file.watch_end_offset(partition);
        Box::new(EmbeddedReader { file, partition, next_offset: from, file_position: 0, end_offset: end })
    }

    async fn end(&self, partition: Partition) -> Result<Offset, ReadError> {
        let end = self.file.watch_end_offset(partition).map(|end| *end.borrow());
        end.ok_or_else(|| ReadError::Terminal(format!("there is no partition {partition}")))
    }
}

struct EmbeddedReader {
    file: Arc<LogFile>,
    partition: Partition,
    next_offset: Offset,
    /// The file position just after the last frame that was read.
    file_position: u64,
    end_offset: Option<watch::Receiver<Offset>>,
}

impl EmbeddedReader {
    /// Reads records from the next offset: from the memory cache if possible, otherwise from the file, to the
    /// end of the indexed byte range that contains the offset.
    fn read_batch(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        if let Some(records) = self.file.recent_records(self.partition, self.next_offset) {
            return Ok(records);
        }
        let mut records = Vec::new();
        let Some(run) = self.file.run_containing(self.partition, self.next_offset) else {
            return Ok(records);
        };
        let is_begun = (run.begin..run.end).contains(&self.file_position);
        let begin = if is_begun { self.file_position } else { run.begin };
        let frames =
            self.file.read_bytes(begin, run.end).map_err(|error| ReadError::Terminal(error.to_string()))?;
        frame::read(&frames, self.next_offset, &mut records)?;
        self.file_position = run.end;
        Ok(records)
    }
}

#[async_trait]
impl LogReader for EmbeddedReader {
    async fn next(&mut self) -> Result<Vec<StoredRecord>, ReadError> {
        let Some(end) = &mut self.end_offset else {
            return Err(ReadError::Terminal(format!("there is no partition {}", self.partition)));
        };
        let next = self.next_offset;
        if end.wait_for(|end| *end > next).await.is_err() {
            return Err(ReadError::Terminal("the log is closed".to_owned()));
        }
        let records = self.read_batch()?;
        if let Some(last) = records.last() {
            self.next_offset = last.offset + 1;
        }
        Ok(records)
    }
}
