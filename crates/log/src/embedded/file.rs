//! The embedded log's file: a magic string followed by frames.
//!
//! The file is written only at its end, so a durable append costs one write. It may end in preallocated
//! zeros.

use std::io;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use usher_events::time::Timestamp;

use super::bookmark::Bookmark;
use super::frame::{self, FrameHeader};
use super::frames::Appended;
use super::index::Index;
use super::recent::RecentRecords;
use super::storage::{BLOCK_BYTES, MAX_RETAINED_BUFFER_BYTES, Storage};
use super::window::FileWindow;
use crate::Partition;
use crate::record::{Offset, Record, StoredRecord};

/// The bytes with which a log file starts.
pub(super) const FILE_MAGIC: &[u8; 16] = b"usher log, 1    ";
/// Adjacent frames of one partition are grouped into runs of about this size. A reader loads one run at a
/// time.
const MAX_RUN_BYTES: u64 = 1024 * 1024;

/// A range of the log file that holds adjacent frames of one partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FrameRun {
    first: Offset,
    /// The run's byte range in the file is `begin..end`.
    pub(super) begin: u64,
    pub(super) end: u64,
}

/// Locates one partition's records in the file.
#[derive(Debug, Default)]
struct PartitionIndex {
    runs: RwLock<Vec<FrameRun>>,
    recent_records: RecentRecords,
    /// The offset after the last record.
    end_offset: watch::Sender<Offset>,
}

impl PartitionIndex {
    /// Loads the partition's frame ranges and end offset from a saved index.
    fn load(&self, runs: Vec<FrameRun>, end: Offset) {
        *self.runs.write() = runs;
        self.end_offset.send_replace(end);
    }

    fn snapshot(&self) -> (Vec<FrameRun>, Offset) {
        (self.runs.read().clone(), *self.end_offset.borrow())
    }

    /// Indexes the durable frame at `begin` and notifies readers.
    fn add_frame(&self, begin: u64, head: &FrameHeader) {
        let end = begin + head.frame_size() as u64;
        let mut runs = self.runs.write();
        match runs.last_mut() {
            Some(run) if run.end == begin && run.end - run.begin < MAX_RUN_BYTES => run.end = end,
            _ => runs.push(FrameRun { first: head.first, begin, end }),
        }
        drop(runs);
        self.end_offset.send_replace(head.first + u64::from(head.count));
    }
}

/// The log file with an index of each partition's records.
#[derive(Debug)]
pub(super) struct LogFile {
    storage: Arc<dyn Storage>,
    partitions: Vec<PartitionIndex>,
}

/// The file position for the next frame. Only the holder of this cursor may write to the file.
#[derive(Debug)]
pub(super) struct WriteCursor {
    /// The file position of the block in which the next frame starts.
    position: u64,
    /// The bytes already in the file's last partial block, which are rewritten with the next frame.
    buffered_blocks: Vec<u8>,
}

/// Which part of a log file is verified and indexed when it is opened.
#[derive(Debug, Clone, Copy)]
pub(super) enum Scan<'a> {
    Everything,
    /// Only the part of the file that the saved index does not cover. The path is that of the index file.
    BeyondIndex(&'a Path),
    /// Only the part of the file after the bookmarked frame. Earlier records cannot be read.
    After(Bookmark),
}

impl LogFile {
    /// Opens the file, and verifies the part that `scan` selects. A torn last write is
    /// truncated. Earlier damage is an error and leaves the file unchanged.
    pub(super) fn open(
        storage: Arc<dyn Storage>,
        partitions: u32,
        scan: Scan<'_>,
    ) -> io::Result<(Self, WriteCursor)> {
        let partitions = std::iter::repeat_with(PartitionIndex::default).take(partitions as usize).collect();
        let file = Self { storage, partitions };
        let size = file.storage.size()?;
        let position = if size == 0 { 0 } else { file.recover(size, scan)? };
        // Truncating also syncs the file, so that nothing read from now on can vanish in a power cut.
        file.storage.cut(position)?;
        if position == 0 {
            let mut title = FILE_MAGIC.to_vec();
            title.resize(BLOCK_BYTES, 0);
            file.storage.write(0, &title)?;
        }
        let end = position.max(FILE_MAGIC.len() as u64);
        let position = end - end % BLOCK_BYTES as u64;
        let blocks = file.read_bytes(position, end)?.into();
        Ok((file, WriteCursor { position, buffered_blocks: blocks }))
    }

    /// Scans and indexes frames. Returns the byte offset just after the last frame.
    fn recover(&self, size: u64, scan: Scan<'_>) -> io::Result<u64> {
        let mut window = FileWindow::new(Arc::clone(&self.storage), size);
        if window.bytes_at(0, FILE_MAGIC.len())?.is_none_or(|title| title != FILE_MAGIC[..]) {
            // The very first write, which holds the magic string, may not have completed.
            let begun = self.read_bytes(0, size.min(BLOCK_BYTES as u64 + 1))?;
            return if begun.len() <= BLOCK_BYTES && begun.iter().all(|byte| *byte == 0) {
                Ok(0)
            } else {
                Err(invalid_data("not an usher log, or an unsupported version"))
            };
        }

        let index = if let Scan::BeyondIndex(path) = scan { Some(path) } else { None };
        let found = index.and_then(|path| Index::read(path, &mut window, self.partitions.len()));
        let mut position = if let Scan::After(bookmark) = scan {
            bookmark.locate(&mut window)?.ok_or_else(|| invalid_data("the file was replaced meanwhile"))?
        } else {
            found.as_ref().map_or(FILE_MAGIC.len() as u64, |index| index.position)
        };
        let known = position;
        let mut last = None;

        for (partition_index, (runs, end)) in
            self.partitions.iter().zip(found.into_iter().flat_map(|index| index.partitions))
        {
            partition_index.load(runs, end);
        }

        while let Some(head) = window.frame_header_at(position)? {
            last = Some((position, head));
            if let Some(partition_index) = self.partitions.get(head.partition as usize) {
                partition_index.add_frame(position, &head);
            }
            position += head.frame_size() as u64;
        }

        // Each write waits until the previous one is durable, so only the last can be torn. A valid frame
        // after this point means damage.
        match window.find_frame(position)? {
            None => {
                if let (Some(path), Some(last)) = (index, last) {
                    let partitions = self.partitions.iter().map(PartitionIndex::snapshot).collect();
                    Index { position, last, partitions }.save_if_grown(path, known);
                }
                Ok(position)
            }
            Some(later) => Err(invalid_data(&format!(
                "damaged at byte {position}: byte {later} was written later; `usher log copy --up-to-tear` \
                 recovers the records before the damage"
            ))),
        }
    }

    /// Durably writes `records` and notifies readers. Returns the first record's offset.
    pub(super) fn append(
        &self,
        cursor: &mut WriteCursor,
        partition: Partition,
        records: Vec<Record>,
    ) -> io::Result<Offset> {
        let partition_index = self.partitions.get(partition as usize);
        let partition_index =
            partition_index.ok_or_else(|| invalid_data(&format!("there is no partition {partition}")))?;
        let begin = cursor.end();
        let first = *partition_index.end_offset.borrow();
        let at = Timestamp::now();
        let head = frame::write_frame(partition, first, at, records.iter(), &mut cursor.buffered_blocks)?;
        cursor.write(&*self.storage)?;
        let stored = |(offset, record)| StoredRecord { offset, appended_at: at, record };
        partition_index.recent_records.add((first..).zip(records).map(stored).collect());
        partition_index.add_frame(begin, &head);
        Ok(first)
    }

    /// Durably writes another log's appends in one write, preserving their offsets and timestamps.
    pub(super) fn restore(&self, cursor: &mut WriteCursor, appends: &[Appended]) -> io::Result<()> {
        let mut heads = Vec::new();
        for Appended { partition, records } in appends {
            for records in records.chunk_by(|one, next| one.appended_at == next.appended_at) {
                let begin = cursor.end();
                let [StoredRecord { offset, appended_at, .. }, ..] = records else { continue };
                let records = records.iter().map(|stored| &stored.record);
                let head = frame::write_frame(
                    *partition,
                    *offset,
                    *appended_at,
                    records,
                    &mut cursor.buffered_blocks,
                )?;
                heads.push((begin, head));
            }
        }

        cursor.write(&*self.storage)?;
        for (begin, head) in heads {
            if let Some(partition_index) = self.partitions.get(head.partition as usize) {
                partition_index.add_frame(begin, &head);
            }
        }
        Ok(())
    }

    pub(super) fn set_length(&self, length: u64) -> io::Result<()> {
        self.storage.cut(length)
    }

    /// Replaces the cursor's copy of the last partial block with what the file has there.
    pub(super) fn reload_last_block(&self, cursor: &mut WriteCursor) -> io::Result<()> {
        cursor.buffered_blocks = self.read_bytes(cursor.position, cursor.end())?.into();
        Ok(())
    }

    /// The first partition that does not start at offset 0, with its first offset.
    pub(super) fn first_incomplete_partition(&self) -> Option<(Partition, Offset)> {
        let first = |partition_index: &PartitionIndex| {
            let runs = partition_index.runs.read();
            runs.first().map_or(0, |run| run.first)
        };
        (0..).zip(self.partitions.iter().map(first)).find(|(_, first)| *first > 0)
    }

    /// Watches the offset after the last record of `partition`.
    pub(super) fn watch_end_offset(&self, partition: Partition) -> Option<watch::Receiver<Offset>> {
        self.partitions.get(partition as usize).map(|partition_index| partition_index.end_offset.subscribe())
    }

    /// The range of adjacent frames that contains the record at `offset`.
    pub(super) fn run_containing(&self, partition: Partition, offset: Offset) -> Option<FrameRun> {
        let runs = self.partitions.get(partition as usize)?.runs.read();
        let after = runs.partition_point(|run| run.first <= offset);
        runs.get(after.checked_sub(1)?).copied()
    }

    /// The records of `partition` from offset `next`, if they are cached in memory.
    pub(super) fn recent_records(&self, partition: Partition, next: Offset) -> Option<Vec<StoredRecord>> {
        self.partitions.get(partition as usize)?.recent_records.records_from(next)
    }

    /// Reads the file's bytes in `begin..end`.
    pub(super) fn read_bytes(&self, begin: u64, end: u64) -> io::Result<Bytes> {
        self.storage.read(begin, usize::try_from(end - begin).map_err(io::Error::other)?)
    }
}

impl WriteCursor {
    /// The file position at which the next frame starts.
    pub(super) fn end(&self) -> u64 {
        self.position + self.buffered_blocks.len() as u64
    }

    /// Writes the buffered blocks, and retains the last partial one.
    fn write(&mut self, storage: &dyn Storage) -> io::Result<()> {
        let size = self.buffered_blocks.len();
        self.buffered_blocks.resize(size.next_multiple_of(BLOCK_BYTES), 0);
        storage.write(self.position, &self.buffered_blocks)?;
        let whole = size - size % BLOCK_BYTES;
        self.buffered_blocks.truncate(size);
        self.buffered_blocks.drain(..whole);
        self.buffered_blocks.shrink_to(MAX_RETAINED_BUFFER_BYTES);
        self.position += whole as u64;
        Ok(())
    }
}

fn invalid_data(what: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, what)
}
