//! Overwrites a backup's auxiliary records in place, to erase secrets from them.
//!
//! A power failure can tear such a write. It never changes a frame's position, size or partition, so readers can skip
//! the torn frame and still reach every record of the log.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;

use super::EmbeddedLog;
use super::frame::{self, FRAME_HEADER_BYTES, FrameHeader};
use super::frames::{AUXILIARY_PARTITION, FramesError};
use super::inspection::{FilePart, Inspection};
use super::window::FileWindow;

/// The size of the length that precedes a record.
const LENGTH_BYTES: usize = 4;

impl EmbeddedLog {
    /// Passes the value of each auxiliary record to `edit`, and overwrites it with the result, which must have the same
    /// length. `path` is this log's file. Stops at damage, with [`FramesError::Torn`].
    ///
    /// The caller must first append a record that supersedes the edited ones, because a crash can destroy those.
    pub fn edit_auxiliary(
        &self,
        path: &Path,
        edit: impl FnMut(&[u8]) -> io::Result<Option<Vec<u8>>>,
    ) -> Result<(), FramesError> {
        let mut cursor = self.write_cursor.lock();
        // A file can have a record for each minute of a year, so use buffered writes and sync once.
        let file = File::options().write(true).open(path)?;
        let edited = overwrite_records(&file, Inspection::open(path, None)?, edit);
        file.sync_data()?;

        // The next append writes the last partial block again, which must not undo an edit.
        self.file.reload_last_block(&mut cursor)?;
        edited
    }
}

fn overwrite_records(
    file: &File,
    mut inspection: Inspection,
    mut edit: impl FnMut(&[u8]) -> io::Result<Option<Vec<u8>>>,
) -> Result<(), FramesError> {
    while let Some(part) = inspection.next_part()? {
        let found = match part {
            FilePart::Intact(found) if found.partition() == AUXILIARY_PARTITION => found,
            FilePart::Intact(_) => continue,
            FilePart::Damaged { at } => return Err(FramesError::Torn { at, later: inspection.position() }),
        };
        let Some(mut stored) = found.last_record()? else { continue };
        let Some(value) = edit(&stored.record.value)? else { continue };

        stored.record.value = value.into();
        let mut bytes = Vec::new();
        let records = std::iter::once(&stored.record);
        frame::write_frame(AUXILIARY_PARTITION, stored.offset, stored.appended_at, records, &mut bytes)?;
        if bytes.len() != found.head.frame_size() {
            return Err(io::Error::other("an edit must not change the size of a frame").into());
        }
        file.write_all_at(&bytes, found.position)?;
    }
    Ok(())
}

/// Returns the position of the intact frame that follows the torn auxiliary frames at `position`. Returns `None` if
/// anything else is there.
pub(super) fn skip_torn(window: &mut FileWindow, mut position: u64) -> io::Result<Option<u64>> {
    while window.frame_header_at(position)?.is_none() {
        let Some(bytes) = window.bytes_at(position, FRAME_HEADER_BYTES + LENGTH_BYTES)? else {
            return Ok(None);
        };
        // A damaged size could skip records of the log, so the length of the frame's only record must confirm it.
        let confirmed_size =
            bytes.last_chunk().map(|length| bytes.len() + u32::from_be_bytes(*length) as usize);
        match FrameHeader::parse(&bytes) {
            Some(head)
                if head.partition == AUXILIARY_PARTITION && confirmed_size == Some(head.frame_size()) =>
            {
                position += head.frame_size() as u64;
            }
            _ => return Ok(None),
        }
    }
    Ok(Some(position))
}
