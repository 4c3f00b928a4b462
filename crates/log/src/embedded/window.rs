//! Buffered reading of a log file's frames.

use std::io;
use std::sync::Arc;

use bytes::Bytes;

use super::frame::{FRAME_HEADER_BYTES, FRAME_MAGIC, FrameHeader};
use super::storage::Storage;
use crate::Partition;

const READ_CHUNK_BYTES: u64 = 1024 * 1024;

/// A read buffer that holds the most recently read chunk of a file.
#[derive(Debug)]
pub(super) struct FileWindow {
    storage: Arc<dyn Storage>,
    /// The file's size in bytes.
    size: u64,
    chunk_position: u64,
    chunk: Bytes,
}

impl FileWindow {
    pub(super) fn new(storage: Arc<dyn Storage>, size: u64) -> Self {
        Self { storage, size, chunk_position: 0, chunk: Bytes::new() }
    }

    /// The file's size in bytes at the last refresh.
    pub(super) fn size(&self) -> u64 {
        self.size
    }

    /// Discards the buffer and reads the file's current size.
    pub(super) fn refresh(&mut self) -> io::Result<()> {
        self.size = self.storage.size()?;
        self.chunk = Bytes::new();
        Ok(())
    }

    /// The `length` bytes at `position`, or `None` if the file is too short.
    pub(super) fn bytes_at(&mut self, position: u64, length: usize) -> io::Result<Option<Bytes>> {
        let end = position.saturating_add(length as u64);
        if end > self.size {
            return Ok(None);
        }
        if position < self.chunk_position || end > self.chunk_position + self.chunk.len() as u64 {
            let piece = READ_CHUNK_BYTES.max(length as u64).min(self.size - position);
            self.chunk = self.storage.read(position, usize::try_from(piece).map_err(io::Error::other)?)?;
            self.chunk_position = position;
        }
        let start = usize::try_from(position - self.chunk_position).map_err(io::Error::other)?;
        Ok(Some(self.chunk.slice(start..start + length)))
    }

    /// The header of the frame at `position`, if an intact frame is there.
    pub(super) fn frame_header_at(&mut self, position: u64) -> io::Result<Option<FrameHeader>> {
        let head = self.bytes_at(position, FRAME_HEADER_BYTES)?;
        let Some(head) = head.and_then(|bytes| FrameHeader::parse(&bytes)) else { return Ok(None) };
        let whole = self.bytes_at(position, head.frame_size())?;
        Ok(whole.is_some_and(|frame| head.matches_frame(&frame)).then_some(head))
    }

    /// The position of the first intact frame at or after `position`.
    pub(super) fn find_frame(&mut self, mut position: u64) -> io::Result<Option<u64>> {
        while position < self.size {
            let length = (self.size - position).min(READ_CHUNK_BYTES + FRAME_MAGIC.len() as u64 - 1);
            let piece = self.bytes_at(position, usize::try_from(length).map_err(io::Error::other)?)?;
            let piece = piece.unwrap_or_default();
            for index in memchr::memmem::find_iter(&piece, &FRAME_MAGIC) {
                let at = position + index as u64;
                if self.frame_header_at(at)?.is_some() {
                    return Ok(Some(at));
                }
            }
            position += READ_CHUNK_BYTES;
        }
        Ok(None)
    }

    /// The byte offset of the last intact frame of `partition`. Reads the file backwards.
    pub(super) fn find_last_frame(&mut self, partition: Partition) -> io::Result<Option<u64>> {
        let mut end = self.size;
        while end > 0 {
            let begin = end.saturating_sub(READ_CHUNK_BYTES);
            let length = self.size.min(end + FRAME_HEADER_BYTES as u64 - 1) - begin;
            let piece = self.bytes_at(begin, usize::try_from(length).map_err(io::Error::other)?)?;
            for (index, bytes) in piece.unwrap_or_default().windows(FRAME_HEADER_BYTES).enumerate().rev() {
                let at = begin + index as u64;
                if bytes[0] == FRAME_MAGIC[0]
                    && FrameHeader::parse(bytes).is_some_and(|head| head.partition == partition)
                    && self.frame_header_at(at)?.is_some()
                {
                    return Ok(Some(at));
                }
            }
            end = begin;
        }
        Ok(None)
    }
}
