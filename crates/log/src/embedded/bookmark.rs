//! A byte offset in a log file from which reading can resume later.

use std::io;

use serde::{Deserialize, Serialize};

use super::frame::{FRAME_HEADER_BYTES, FrameHeader};
use super::frames::AUXILIARY_PARTITION;
use super::window::FileWindow;

/// Marks the end of one frame in a log file, by the frame's byte offset and checksum. Any file with the same frame at
/// that offset has the same records before it, because records carry random tenure ids and hash chains.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bookmark {
    frame_position: u64,
    checksum: u64,
}

impl Bookmark {
    pub(super) fn after(frame_position: u64, head: &FrameHeader) -> Self {
        Self { frame_position, checksum: head.checksum() }
    }

    /// Whether the file still has the bookmarked frame's header. Unlike [`Self::locate`], this does not read the frame.
    /// An auxiliary frame may have been edited meanwhile, so its checksum is not compared.
    pub(super) fn is_in(self, window: &mut FileWindow) -> io::Result<bool> {
        let head = window.bytes_at(self.frame_position, FRAME_HEADER_BYTES)?;
        Ok(head
            .and_then(|bytes| FrameHeader::parse(&bytes))
            .is_some_and(|head| head.checksum() == self.checksum || head.partition == AUXILIARY_PARTITION))
    }

    /// The byte offset just after the bookmarked frame, or `None` if the file does not have that frame.
    pub(super) fn locate(self, window: &mut FileWindow) -> io::Result<Option<u64>> {
        let head = window.frame_header_at(self.frame_position)?;
        let head = head.filter(|head| head.checksum() == self.checksum);
        Ok(head.map(|head| self.frame_position + head.frame_size() as u64))
    }
}
