//! The file read from its beginning, append after append: by whoever has no
//! right to write, while its process goes on, or from a copy.

use std::io;
use std::path::Path;
use std::sync::Arc;

use super::file::FILE_MAGIC;
use super::frame::{self, FRAME_HEADER_BYTES};
use super::storage::{DirectFile, Storage};
use super::window::FileWindow;
use crate::record::{Offset, StoredRecord};
use crate::{Partition, ReadError};

/// The records of one append.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Appended {
    /// Where they belong; [`BESIDE`] is no partition.
    pub partition: Partition,
    /// In their order, without a gap.
    pub records: Vec<StoredRecord>,
}

/// Where copies of a log keep what belongs to it and is no record of it: keys,
/// and what waits to be told. Whoever reads the log passes over it.
pub const AUXILIARY_PARTITION: Partition = Partition::MAX;

/// Why there is no next append.
#[derive(Debug, thiserror::Error)]
pub enum FramesError {
    /// The file cannot be read.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// It is something else, or of another version.
    #[error("not an usher log, or an unsupported version")]
    Foreign,
    /// What stands at `at` is damaged, and was written before what stands at
    /// `later`: a copy that was made while the log went on has such places.
    #[error("damaged at byte {at}: byte {later} was written later")]
    Torn {
        /// Where it is damaged.
        at: u64,
        /// Where the next whole append stands.
        later: u64,
    },
    /// A record that this version cannot read.
    #[error(transparent)]
    Record(#[from] ReadError),
}

/// Some records of one partition, as their head tells of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RecordRange {
    /// Of which partition.
    pub partition: Partition,
    /// The first one's offset.
    pub first: Offset,
    /// How many.
    pub count: u32,
}

/// Reads a log's file; changes nothing in it, and needs no right to.
#[derive(Debug)]
pub struct Frames {
    window: FileWindow,
    position: u64,
}

impl Frames {
    /// Opens the file in `path`, which another process may be writing.
    pub fn open(path: &Path) -> Result<Self, FramesError> {
        Self::from_storage(Arc::new(DirectFile::open_to_read(path)?))
    }

    /// The same on another storage than a file.
    pub fn from_storage(storage: Arc<dyn Storage>) -> Result<Self, FramesError> {
        let size = storage.size()?;
        let mut window = FileWindow::new(storage, size);
        if window.get(0, FILE_MAGIC.len())?.is_none_or(|title| title != FILE_MAGIC[..]) {
            return Err(FramesError::Foreign);
        }
        Ok(Self { window, position: FILE_MAGIC.len() as u64 })
    }

    /// The next append; none when there is no more now. What is written
    /// meanwhile comes with a later call.
    pub fn next_append(&mut self) -> Result<Option<Appended>, FramesError> {
        match self.read_next() {
            // A writer that stops or starts removes the space that was preallocated.
            Err(FramesError::Io(error)) if error.kind() == io::ErrorKind::UnexpectedEof => {
                self.window.refresh()?;
                self.read_next()
            }
            other => other,
        }
    }

    fn read_next(&mut self) -> Result<Option<Appended>, FramesError> {
        if let Some(appended) = self.read_frame()? {
            return Ok(Some(appended));
        }
        // What was read before may be old by now.
        self.window.refresh()?;
        if let Some(appended) = self.read_frame()? {
            return Ok(Some(appended));
        }
        let Some(later) = self.window.find_frame(self.position)? else { return Ok(None) };
        // Each write waits for the one before: if there is a later one, this one is whole.
        self.window.refresh()?;
        match self.read_frame()? {
            Some(appended) => Ok(Some(appended)),
            None => Err(FramesError::Torn { at: self.position, later }),
        }
    }

    fn read_frame(&mut self) -> Result<Option<Appended>, FramesError> {
        let Some(head) = self.window.frame(self.position)? else { return Ok(None) };
        let whole = self.window.get(self.position, head.frame_size())?.unwrap_or_default();
        let mut records = Vec::new();
        frame::read(&whole, 0, &mut records)?;
        self.position += head.frame_size() as u64;
        Ok(Some(Appended { partition: head.partition, records }))
    }

    /// Whether the next append is incomplete: it was cut off, or is being written.
    pub fn is_truncated(&mut self) -> Result<bool, FramesError> {
        let rest = self.window.size().saturating_sub(self.position);
        let begun =
            self.window.get(self.position, rest.min(FRAME_HEADER_BYTES as u64) as usize)?.unwrap_or_default();
        Ok(begun.iter().any(|byte| *byte != 0) && self.window.frame(self.position)?.is_none())
    }

    /// How many bytes were read, of how many. The last ones may be empty.
    pub fn progress(&self) -> (u64, u64) {
        (self.position, self.window.size())
    }

    /// What stands behind a torn place, from `later` on.
    pub fn scan_after_tear(&mut self, later: u64) -> Result<Vec<RecordRange>, FramesError> {
        let (mut found, mut next) = (Vec::new(), Some(later));
        while let Some(position) = next {
            match self.window.frame(position)? {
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
