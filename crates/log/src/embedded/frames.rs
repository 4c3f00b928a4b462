//! Read-only sequential access to a log file, such as a backup or a file that another process is writing.

use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::auxiliary;
use super::bookmark::Bookmark;
use super::file::FILE_MAGIC;
use super::frame::{self, FRAME_HEADER_BYTES};
use super::storage::{DirectFile, Storage};
use super::window::FileWindow;
use crate::record::{Offset, StoredRecord};
use crate::{Partition, ReadError};

/// The records of one append.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Appended {
    /// The records' partition, or [`AUXILIARY_PARTITION`] for data that is not part of the log.
    pub partition: Partition,
    /// The records, with consecutive offsets.
    pub records: Vec<StoredRecord>,
}

/// The pseudo-partition in which backups store data that is not part of the log: keys and pending webhooks.
/// Log readers skip it.
pub const AUXILIARY_PARTITION: Partition = Partition::MAX;

/// Why the next batch of records cannot be read from a log file.
#[derive(Debug, thiserror::Error)]
pub enum FramesError {
    /// The file cannot be read.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// The file is not an usher log, or has an unsupported version.
    #[error("not an usher log, or an unsupported version")]
    Foreign,
    /// The data at `at` is damaged, although an intact frame follows at `later`. This happens if the file was
    /// copied while it was being written.
    #[error("damaged at byte {at}: byte {later} was written later")]
    Torn {
        /// The byte position of the damage.
        at: u64,
        /// The byte position of the next intact frame.
        later: u64,
    },
    /// The file contains a record that this release cannot decode.
    #[error(transparent)]
    Record(#[from] ReadError),
}

/// The records of one frame, as its header describes them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RecordRange {
    /// The records' partition.
    pub partition: Partition,
    /// The first record's offset.
    pub first: Offset,
    /// The number of records.
    pub count: u32,
}

/// Reads a log file frame by frame. Needs no write permission.
#[derive(Debug)]
pub struct Frames {
    window: FileWindow,
    position: u64,
    bookmark: Option<Bookmark>,
    /// The path that was opened, and the inode that it had then.
    opened_file: Option<(PathBuf, u64)>,
    /// Whether the last read found no append. The file may be replaced before the next one.
    is_at_end: bool,
    has_diverged: bool,
}

impl Frames {
    /// Opens the file in `path`, which another process may be writing.
    pub fn open(path: &Path) -> Result<Self, FramesError> {
        let opened_file = Some((path.to_owned(), path.metadata()?.ino()));
        Ok(Self { opened_file, ..Self::from_storage(Arc::new(DirectFile::open_to_read(path)?))? })
    }

    /// Reads a log from a custom storage.
    pub fn from_storage(storage: Arc<dyn Storage>) -> Result<Self, FramesError> {
        let size = storage.size()?;
        let mut window = FileWindow::new(storage, size);
        if window.bytes_at(0, FILE_MAGIC.len())?.is_none_or(|title| title != FILE_MAGIC[..]) {
            return Err(FramesError::Foreign);
        }
        let position = FILE_MAGIC.len() as u64;
        Ok(Self {
            window,
            position,
            bookmark: None,
            opened_file: None,
            is_at_end: false,
            has_diverged: false,
        })
    }

    /// A bookmark for the byte offset just after the last append that was read or skipped.
    pub fn bookmark(&self) -> Option<Bookmark> {
        self.bookmark
    }

    /// Skips to the end of the bookmarked frame. Returns false, and skips nothing, if `bookmark` belongs to another
    /// file.
    pub fn skip_to(&mut self, bookmark: Bookmark) -> Result<bool, FramesError> {
        let Some(position) = bookmark.locate(&mut self.window)? else { return Ok(false) };
        (self.position, self.bookmark) = (position, Some(bookmark));
        Ok(true)
    }

    /// Returns the last append of `partition`, without reading what precedes it.
    pub fn into_last_append(mut self, partition: Partition) -> Result<Option<Appended>, FramesError> {
        let Some(position) = self.window.find_last_frame(partition)? else { return Ok(None) };
        self.position = position;
        self.read_frame()
    }

    /// The next append, or `None` at the current end. Later calls return appends written meanwhile, or fail if
    /// the file was replaced or overwritten with another log.
    pub fn next_append(&mut self) -> Result<Option<Appended>, FramesError> {
        if self.is_at_end {
            self.ensure_same_file()?;
        }
        let next = match self.read_next() {
            // The file can shrink, because a writer removes preallocated space when it stops or starts.
            Err(FramesError::Io(error)) if error.kind() == io::ErrorKind::UnexpectedEof => {
                self.window.refresh()?;
                self.read_next()
            }
            other => other,
        }?;
        self.is_at_end = next.is_none();
        Ok(next)
    }

    /// Whether reading failed because the file was replaced or overwritten.
    pub(crate) fn has_diverged(&self) -> bool {
        self.has_diverged
    }

    fn ensure_same_file(&mut self) -> io::Result<()> {
        self.window.refresh()?;
        let is_replaced =
            |(path, inode): &(PathBuf, u64)| path.metadata().is_ok_and(|now| now.ino() != *inode);
        self.has_diverged |= self.opened_file.as_ref().is_some_and(is_replaced);
        if let Some(bookmark) = self.bookmark {
            self.has_diverged |= match bookmark.is_in(&mut self.window) {
                // The file shrank while it was being read, so check for a replacement on the next call.
                Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => false,
                is_there => !is_there?,
            };
        }
        if self.has_diverged {
            return Err(io::Error::other("the file was restored or replaced while it was being read"));
        }
        Ok(())
    }

    fn read_next(&mut self) -> Result<Option<Appended>, FramesError> {
        if let Some(appended) = self.read_frame()? {
            return Ok(Some(appended));
        }
        // The buffered data may be stale.
        self.window.refresh()?;
        if let Some(appended) = self.read_frame()? {
            return Ok(Some(appended));
        }
        let Some(later) = self.window.find_frame(self.position)? else { return Ok(None) };
        // Writes are sequential, so if a later frame exists, this one must be complete. Read it again.
        self.window.refresh()?;
        self.position = auxiliary::skip_torn(&mut self.window, self.position)?.unwrap_or(self.position);
        match self.read_frame()? {
            Some(appended) => Ok(Some(appended)),
            None => Err(FramesError::Torn { at: self.position, later }),
        }
    }

    fn read_frame(&mut self) -> Result<Option<Appended>, FramesError> {
        let Some(head) = self.window.frame_header_at(self.position)? else { return Ok(None) };
        let whole = self.window.bytes_at(self.position, head.frame_size())?.unwrap_or_default();
        let mut records = Vec::new();
        frame::read(&whole, 0, &mut records)?;
        self.bookmark = Some(Bookmark::after(self.position, &head));
        self.position += head.frame_size() as u64;
        Ok(Some(Appended { partition: head.partition, records }))
    }

    /// Whether the next append is incomplete: it was cut off, or is being written.
    pub fn is_truncated(&mut self) -> Result<bool, FramesError> {
        let rest = self.window.size().saturating_sub(self.position);
        let begun = self
            .window
            .bytes_at(self.position, rest.min(FRAME_HEADER_BYTES as u64) as usize)?
            .unwrap_or_default();
        Ok(begun.iter().any(|byte| *byte != 0) && self.window.frame_header_at(self.position)?.is_none())
    }

    /// The bytes read so far and the file size, which may include preallocated space.
    pub fn progress(&self) -> (u64, u64) {
        (self.position, self.window.size())
    }

    /// Lists the intact frames after a damaged region, starting at position `later`.
    pub fn scan_after_tear(&mut self, later: u64) -> Result<Vec<RecordRange>, FramesError> {
        let mut found = Vec::new();
        let mut next = Some(later);
        while let Some(position) = next {
            match self.window.frame_header_at(position)? {
                Some(head) => {
                    found.push(RecordRange {
                        partition: head.partition,
                        first: head.first,
                        count: head.count,
                    });
                    next = Some(position + head.frame_size() as u64);
                }
                None => next = self.window.find_frame(position + 1)?,
            }
        }
        Ok(found)
    }
}
