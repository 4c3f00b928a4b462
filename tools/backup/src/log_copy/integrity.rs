//! Checks a backup file's frames, so that damage is found while the source can still replace the file.
//!
//! A frequent backup cannot read a large file every time. Each run checks the part that is due, and its trailer says
//! where the next run continues.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::embedded::{AUXILIARY_PARTITION, Bookmark, FilePart, FramesError, Inspection};
use usher_log::tally::PartitionTip;

use super::Error;
use super::file::{LastTrailer, parse_trailer};
use super::state::BackupState;

/// Every byte of a backup file is checked once in this time.
const CHECK_PERIOD: Duration = Duration::from_secs(24 * 3_600);
/// A run checks at least this much, and so the whole of a smaller file.
const MIN_CHECKED_BYTES: u64 = 32 * 1024 * 1024;
/// The bytes before a log file's first frame.
const FILE_HEADER: &[u8] = b"usher log, 1    ";

/// A backup file has unusable bytes before its last frame.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{} is damaged at byte {at}", path.display())]
pub struct Damage {
    pub(super) path: PathBuf,
    pub(super) at: u64,
}

/// The result of a check that found no damage.
#[derive(Debug, Clone, Copy)]
pub(super) struct CheckedPart {
    /// Where the next check starts. `None` is the file's beginning.
    pub(super) end: Option<Bookmark>,
    /// How much of the file was checked.
    pub(super) percent: u64,
}

/// Checks the part of the file that is due, and everything from its `last` trailer on. A copy that `follows` checks
/// while it runs, so it starts with the minimum.
pub(super) fn check_before_copy(
    path: &Path,
    last: Option<&LastTrailer>,
    follows: bool,
) -> Result<CheckedPart, Error> {
    check_header(path)?;

    // An erasure that was interrupted can have torn a trailer anywhere.
    let last = last.filter(|last| !last.state.has_unerased_keys());
    let resumed =
        last.and_then(|last| Some((last.written_at, last.state.manifest.as_ref()?, last.resume_point()?)));
    let Some((written_at, manifest, resume_point)) = resumed else { return check_part(path, None, u64::MAX) };

    check_frames(path, Some(resume_point.verified.end), u64::MAX)?;
    let elapsed_ms = u64::try_from(Timestamp::now().ms_since(written_at)).unwrap_or(0);
    let elapsed = if follows { Duration::ZERO } else { Duration::from_millis(elapsed_ms) };
    check_part(path, manifest.checked, due_bytes(path, elapsed)?.max(MIN_CHECKED_BYTES))
}

/// Reports a file that ends within its header as damaged. Any other short file is not usher's to replace.
fn check_header(path: &Path) -> Result<(), Error> {
    let size = path.metadata().map_err(Error::io(path))?.len();
    if size < FILE_HEADER.len() as u64 && FILE_HEADER.starts_with(&fs::read(path).map_err(Error::io(path))?) {
        return Err(Damage { path: path.to_owned(), at: size }.into());
    }
    Ok(())
}

/// The share of the file that must be checked for the `elapsed` part of [`CHECK_PERIOD`].
pub(super) fn due_bytes(path: &Path, elapsed: Duration) -> Result<u64, Error> {
    let size = path.metadata().map_err(Error::io(path))?.len();
    let due = (u128::from(size) * elapsed.as_millis()).div_ceil(CHECK_PERIOD.as_millis());
    Ok(u64::try_from(due).unwrap_or(u64::MAX))
}

/// Checks at least `bytes` after `start`, and continues at the file's beginning if it ends before that.
pub(super) fn check_part(path: &Path, start: Option<Bookmark>, bytes: u64) -> Result<CheckedPart, Error> {
    let size = path.metadata().map_err(Error::io(path))?.len();
    if bytes >= size {
        check_frames(path, None, u64::MAX)?;
        return Ok(CheckedPart { end: None, percent: 100 });
    }

    let (mut end, read) = check_frames(path, start, bytes)?;
    if read < bytes {
        (end, _) = check_frames(path, None, bytes - read)?;
    }
    Ok(CheckedPart { end, percent: (bytes * 100).div_ceil(size).min(99) })
}

/// Checks frames after `start` until `bytes` are read or the file ends. Returns where it stopped, and the bytes read.
fn check_frames(path: &Path, start: Option<Bookmark>, bytes: u64) -> Result<(Option<Bookmark>, u64), Error> {
    let mut inspection = Inspection::open(path, start).map_err(Error::io(path))?;
    let first_position = inspection.position();
    let mut end = start;

    while inspection.position() - first_position < bytes {
        match inspection.next_part().map_err(Error::io(path))? {
            Some(FilePart::Intact(frame)) => end = Some(frame.bookmark()),
            Some(FilePart::Damaged { at }) => return Err(Damage { path: path.to_owned(), at }.into()),
            None => break,
        }
    }
    Ok((end, inspection.position() - first_position))
}

/// What a file that replaces a damaged backup must retain.
pub(super) struct Salvage {
    /// The newest intact trailer. It may have the only copy of a key.
    pub(super) trailer: Option<BackupState>,
    /// The last record that the damaged file is known to have had in each partition.
    pub(super) tips: BTreeMap<Partition, PartitionTip>,
}

impl Salvage {
    pub(super) fn read(path: &Path) -> Result<Self, Error> {
        let mut last_frames = BTreeMap::new();
        let mut inspection = Inspection::open(path, None).map_err(Error::io(path))?;
        while let Some(part) = inspection.next_part().map_err(Error::io(path))? {
            if let FilePart::Intact(frame) = part {
                last_frames.insert(frame.partition(), frame);
            }
        }

        let mut salvage = Self { trailer: None, tips: BTreeMap::new() };
        for (partition, frame) in last_frames {
            let unreadable = |error| Error::File(path.to_owned(), FramesError::Record(error));
            let Some(last) = frame.last_record().map_err(unreadable)? else { continue };
            if partition == AUXILIARY_PARTITION {
                let trailer = parse_trailer(&last).map_err(io::Error::other).map_err(Error::io(path))?;
                trailer.manifest.iter().try_for_each(|manifest| manifest.ensure_supported(path))?;
                salvage.trailer = Some(trailer);
            } else {
                salvage.tips.insert(partition, PartitionTip::ending_with(&last));
            }
        }

        // A partition's last record may be the damaged one. The trailer still knows it.
        let resume_point =
            salvage.trailer.as_ref().and_then(|state| state.manifest.as_ref()?.resume.as_ref());
        for (partition, tip) in resume_point.iter().flat_map(|point| &point.verified.tips) {
            if salvage.tips.get(partition).is_none_or(|found| found.end < tip.end) {
                salvage.tips.insert(*partition, *tip);
            }
        }
        Ok(salvage)
    }
}

#[cfg(test)]
mod tests {
    use usher_log::embedded::EmbeddedLog;

    use super::super::file::append_trailer;
    use super::*;

    /// Writes a file of 100 small frames.
    fn backup_in(dir: &tempfile::TempDir) -> PathBuf {
        let path = dir.path().join("backup.usher");
        let log = EmbeddedLog::open_partial(&path, 1).unwrap();
        for _ in 0..100 {
            append_trailer(&log, &BackupState::default()).unwrap();
        }
        log.trim().unwrap();
        path
    }

    #[test]
    fn hourly_checks_find_damage_anywhere_within_a_day() {
        let dir = tempfile::tempdir().unwrap();
        let path = backup_in(&dir);
        let intact = fs::read(&path).unwrap();
        let hourly_bytes = due_bytes(&path, CHECK_PERIOD / 24).unwrap();
        let midway = check_part(&path, None, intact.len() as u64 / 2).unwrap().end;
        assert!(check_part(&path, midway, hourly_bytes).unwrap().percent <= 5);

        for at in (0..intact.len() * 99 / 100).step_by(997) {
            let mut damaged = intact.clone();
            damaged[at] ^= 1;
            fs::write(&path, damaged).unwrap();

            let day = (0..24)
                .try_fold(midway, |start, _| check_part(&path, start, hourly_bytes).map(|part| part.end));
            assert!(matches!(day, Err(Error::Damaged(_))), "byte {at}: {day:?}");
        }
    }

    #[test]
    fn a_daily_check_reads_the_whole_file() {
        let dir = tempfile::tempdir().unwrap();
        let path = backup_in(&dir);
        let daily_bytes = due_bytes(&path, CHECK_PERIOD).unwrap();
        assert_eq!(check_part(&path, None, daily_bytes).unwrap().percent, 100);
    }
}
