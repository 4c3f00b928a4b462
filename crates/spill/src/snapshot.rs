//! A snapshot file: an index that is read at startup, and values that are loaded on demand.
//!
//! ```text
//! name and version, one line | values | index | index offset | hash of the last two
//! ```

use std::fs::{self, File, OpenOptions};
use std::io;
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::Path;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::spill_file::SpillFile;
use super::{SpillError, decode, encode};

const INDEX_OFFSET_BYTES: usize = size_of::<u64>();

/// Atomically replaces the snapshot at `path`. `fill` writes the values and returns the index. Only a reader
/// with the same `version` can load it.
pub fn write<I: Serialize>(
    path: &Path,
    version: &str,
    fill: impl FnOnce(&SpillFile) -> Result<I, SpillError>,
) -> Result<(), SpillError> {
    let unfinished = path.with_extension(std::process::id().to_string());
    let written = write_to(&unfinished, version, fill).and_then(|_locked| Ok(fs::rename(&unfinished, path)?));
    if written.is_err() {
        // Remove the partial file, in case the disk is full.
        drop(fs::remove_file(&unfinished));
    }
    written
}

/// Returns the written file, which stays locked until it is dropped.
fn write_to<I: Serialize>(
    path: &Path,
    version: &str,
    fill: impl FnOnce(&SpillFile) -> Result<I, SpillError>,
) -> Result<SpillFile, SpillError> {
    let file =
        OpenOptions::new().read(true).write(true).create(true).truncate(true).mode(0o600).open(path)?;
    // The lock only keeps `remove_abandoned_files` away, which deletes nothing on a file system without locks.
    drop(file.try_lock());

    let version = version_line(version);
    file.write_all_at(version.as_bytes(), 0)?;
    let spill = SpillFile::from_file(file, version.len() as u64);
    let mut index = encode(&fill(&spill)?)?;
    let at = spill.end_position();
    index.extend(at.to_le_bytes());
    index.extend(blake3::hash(&index).as_bytes());
    spill.file().write_all_at(&index, at)?;
    // Sync, because values load lazily and a torn one would be discovered only much later.
    spill.file().sync_data()?;
    Ok(spill)
}

/// Deletes the temporary files of processes that were killed while they wrote `snapshot`.
fn remove_abandoned_files(snapshot: &Path) -> io::Result<()> {
    let Some(directory) = snapshot.parent() else { return Ok(()) };
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        let process_id = path.extension().and_then(|extension| extension.to_str()?.parse::<u32>().ok());
        if path == snapshot || path.file_stem() != snapshot.file_stem() || process_id.is_none() {
            continue;
        }

        // Instances may share the directory. A running writer locks its file before it writes the first byte.
        let file = File::open(&path)?;
        if file.metadata()?.len() > 0 && file.try_lock().is_ok() {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Reads a snapshot's index, and opens its values as a spill file. Also deletes what interrupted writes left behind.
pub fn read<I: DeserializeOwned>(path: &Path, version: &str) -> Result<(I, SpillFile), SpillError> {
    // The snapshot is usable even if this fails.
    drop(remove_abandoned_files(path));

    let file = File::open(path)?;
    let len = file.metadata()?.len();
    let expected = version_line(version);
    let mut start = vec![0; expected.len()];
    file.read_exact_at(&mut start, 0).map_err(read_error)?;
    if start != expected.as_bytes() {
        return Err(SpillError::OtherVersion);
    }
    let tail = (INDEX_OFFSET_BYTES + blake3::OUT_LEN) as u64;
    let mut at = [0; INDEX_OFFSET_BYTES];
    file.read_exact_at(&mut at, len.checked_sub(tail).ok_or(SpillError::Damaged)?).map_err(read_error)?;
    let at = u64::from_le_bytes(at);
    let index = len.checked_sub(at).filter(|index| *index >= tail).ok_or(SpillError::Damaged)?;
    let mut index = vec![0; usize::try_from(index).map_err(|_| SpillError::Damaged)?];
    file.read_exact_at(&mut index, at).map_err(read_error)?;
    let (index, hash) = index.split_last_chunk::<{ blake3::OUT_LEN }>().ok_or(SpillError::Damaged)?;
    if blake3::hash(index) != *hash {
        return Err(SpillError::Damaged);
    }
    Ok((decode(&index[..index.len() - INDEX_OFFSET_BYTES])?, SpillFile::from_file(file, at)))
}

fn version_line(version: &str) -> String {
    format!("usher snapshot {version}\n")
}

fn read_error(error: io::Error) -> SpillError {
    if error.kind() == io::ErrorKind::UnexpectedEof { SpillError::Damaged } else { SpillError::File(error) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Extent;

    fn write_test_snapshot(path: &Path) {
        write(path, "seats 1", |spill| {
            Ok(vec![spill.put(&"A1")?.extent(), spill.put(&vec!["B1", "B2"])?.extent()])
        })
        .unwrap();
    }

    #[test]
    fn a_snapshot_returns_its_index_and_loads_values_on_demand() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("0.snapshot");
        write_test_snapshot(&path);
        let (places, spill) = read::<Vec<Extent>>(&path, "seats 1").unwrap();
        write_test_snapshot(&path);
        assert_eq!(spill.at(places[1]).get::<Vec<String>>().unwrap(), ["B1", "B2"]);
        assert_eq!(spill.at(places[0]).get::<String>().unwrap(), "A1");
        assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 1, "no temporary file may remain");
    }

    #[test]
    fn a_truncated_or_wrong_version_snapshot_is_refused() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("0.snapshot");
        write_test_snapshot(&path);
        assert!(matches!(read::<Vec<Extent>>(&path, "seats 2"), Err(SpillError::OtherVersion)));
        let whole = fs::read(&path).unwrap();
        for len in (0..whole.len()).rev().step_by(7) {
            fs::write(&path, &whole[..len]).unwrap();
            assert!(
                read::<Vec<Extent>>(&path, "seats 1").is_err(),
                "a snapshot truncated to {len} bytes must be refused"
            );
        }
    }

    #[test]
    fn a_failed_write_keeps_the_previous_snapshot_and_leaves_no_temp_file() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("0.snapshot");
        write_test_snapshot(&path);
        let failed = write(&path, "seats 1", |_| Err::<(), _>(SpillError::Damaged));
        assert!(failed.is_err());
        assert_eq!(fs::read_dir(directory.path()).unwrap().count(), 1);
        assert!(read::<Vec<Extent>>(&path, "seats 1").is_ok());
    }

    #[test]
    fn reading_deletes_only_the_files_of_interrupted_writes() {
        let directory = tempfile::tempdir().unwrap();
        let files = ["0.4711", "0.4712", "0.bak", "1.snapshot"].map(|name| directory.path().join(name));
        for file in &files {
            fs::write(file, "usher snap").unwrap();
        }

        assert!(read::<()>(&directory.path().join("0.snapshot"), "seats 1").is_err());

        assert_eq!(files.map(|file| file.exists()), [false, false, true, true]);
    }

    #[test]
    fn reading_does_not_disturb_a_write_in_progress() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("0.snapshot");
        write(&path, "count 1", |_| Ok(1)).unwrap();

        write(&path, "count 1", |_| Ok(read::<u8>(&path, "count 1")?.0 + 1)).unwrap();

        assert_eq!(read::<u8>(&path, "count 1").unwrap().0, 2);
    }
}
