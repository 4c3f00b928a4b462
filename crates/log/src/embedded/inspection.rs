//! Checks the frames of a log file without decoding them, and continues after damage.

use std::io;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;

use super::bookmark::Bookmark;
use super::file::FILE_MAGIC;
use super::frame::{self, FrameHeader};
use super::storage::{DirectFile, Storage};
use super::window::FileWindow;
use crate::record::StoredRecord;
use crate::{Partition, ReadError};

/// The next part of an inspected file.
#[derive(Debug)]
pub enum FilePart {
    /// A frame whose checksum matches.
    Intact(IntactFrame),
    /// Unusable bytes that an intact frame follows. Those at the file's end are an interrupted write instead.
    Damaged {
        /// The byte position of the damage.
        at: u64,
    },
}

/// A frame whose checksum matches.
#[derive(Debug)]
pub struct IntactFrame {
    pub(super) position: u64,
    pub(super) head: FrameHeader,
    bytes: Bytes,
}

impl IntactFrame {
    /// The partition of the frame's records.
    pub fn partition(&self) -> Partition {
        self.head.partition
    }

    /// A bookmark for the end of the frame.
    pub fn bookmark(&self) -> Bookmark {
        Bookmark::after(self.position, &self.head)
    }

    /// Decodes the frame, and returns its last record.
    pub fn last_record(&self) -> Result<Option<StoredRecord>, ReadError> {
        let mut records = Vec::new();
        frame::read(&self.bytes, 0, &mut records)?;
        Ok(records.pop())
    }
}

/// Reads a log file part by part. Unlike [`super::Frames`], it reports every damaged byte before the last frame.
#[derive(Debug)]
pub struct Inspection {
    window: FileWindow,
    position: u64,
}

impl Inspection {
    /// Opens the file at `path`. Starts after `bookmark` if the file has that frame, and otherwise at the beginning.
    pub fn open(path: &Path, bookmark: Option<Bookmark>) -> io::Result<Self> {
        let file = DirectFile::open_to_read(path)?;
        let size = file.size()?;
        let mut window = FileWindow::new(Arc::new(file), size);

        let position = match bookmark.map(|bookmark| bookmark.locate(&mut window)).transpose()?.flatten() {
            Some(position) => position,
            None if window.bytes_at(0, FILE_MAGIC.len())?.is_some_and(|title| title == FILE_MAGIC[..]) => {
                FILE_MAGIC.len() as u64
            }
            None => 0,
        };
        Ok(Self { window, position })
    }

    /// The byte position of the next part.
    pub fn position(&self) -> u64 {
        self.position
    }

    /// Returns the next part, or `None` after the last intact frame.
    pub fn next_part(&mut self) -> io::Result<Option<FilePart>> {
        if let Some(frame) = self.read_frame()? {
            return Ok(Some(FilePart::Intact(frame)));
        }
        let Some(later) = self.window.find_frame(self.position)? else { return Ok(None) };

        // Another process may have completed this frame since it was buffered.
        self.window.refresh()?;
        Ok(Some(match self.read_frame()? {
            Some(frame) => FilePart::Intact(frame),
            None => FilePart::Damaged { at: std::mem::replace(&mut self.position, later) },
        }))
    }

    fn read_frame(&mut self) -> io::Result<Option<IntactFrame>> {
        let position = self.position;
        let Some(head) = self.window.frame_header_at(position)? else { return Ok(None) };
        let bytes = self.window.bytes_at(position, head.frame_size())?.unwrap_or_default();
        self.position += head.frame_size() as u64;
        Ok(Some(IntactFrame { position, head, bytes }))
    }
}
