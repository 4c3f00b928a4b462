//! An append-only file of values, each located by its position and length.

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::Arc;

use parking_lot::{Mutex, MutexGuard};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{SpillError, decode};

/// Values are aligned to this size, so that freeing one releases whole disk blocks.
const BLOCK_BYTES: u64 = 4_096;
/// Values are written in parts of this size: encoding a million tickets at once would double their memory.
const WRITE_BUFFER_BYTES: usize = 64 * 1_024;

/// A file that stores values evicted from memory. Cheap to clone.
#[derive(Debug, Clone)]
pub struct SpillFile {
    file: Arc<File>,
    /// The file position for the next value. It stays locked during a write, because the value's length is
    /// known only afterwards.
    end_position: Arc<Mutex<u64>>,
    /// Whether the file is unnamed and temporary, so that a dropped value's space can be freed.
    temporary: bool,
}

/// A value's position, length and checksum in its file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Extent {
    at: u64,
    len: u64,
    pub(super) hash: [u8; 16],
}

/// A handle to a value in a spill file. Cheap to clone. In a temporary file, dropping the last clone frees
/// the value's space.
#[derive(Debug, Clone)]
pub struct SpillHandle(Arc<SpilledValue>);

#[derive(Debug)]
struct SpilledValue {
    file: Arc<File>,
    extent: Extent,
    is_temporary: bool,
}

impl Drop for SpilledValue {
    fn drop(&mut self) {
        if self.is_temporary {
            free_space(&self.file, self.extent);
        }
    }
}

/// If the file system cannot punch holes, the space is freed when the process exits.
#[cfg(target_os = "linux")]
fn free_space(file: &File, extent: Extent) {
    use rustix::fs::{FallocateFlags, fallocate};

    let len = extent.len.next_multiple_of(BLOCK_BYTES);
    let _ = fallocate(file, FallocateFlags::PUNCH_HOLE | FallocateFlags::KEEP_SIZE, extent.at, len);
}

/// Other systems free the space when the process exits.
#[cfg(not(target_os = "linux"))]
fn free_space(_: &File, _: Extent) {}

pub(super) fn truncate_hash(hash: &blake3::Hash) -> [u8; 16] {
    let mut half = [0; 16];
    half.copy_from_slice(&hash.as_bytes()[..16]);
    half
}

/// Writes one value to the end of a file, and hashes it.
struct ValueAppender<'a> {
    file: &'a File,
    start_position: u64,
    hasher: blake3::Hasher,
}

impl Write for ValueAppender<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write_all_at(bytes, self.start_position + self.hasher.count())?;
        self.hasher.update(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl SpillFile {
    /// Creates an unnamed spill file in `directory`, which disappears when the process exits.
    pub fn temporary(directory: &Path) -> io::Result<Self> {
        Ok(Self { temporary: true, ..Self::from_file(tempfile::tempfile_in(directory)?, 0) })
    }

    /// Wraps `file`, appending new values at `end`.
    pub(super) fn from_file(file: File, end: u64) -> Self {
        Self { file: Arc::new(file), end_position: Arc::new(Mutex::new(end)), temporary: false }
    }

    /// Encodes `value` and appends it to the file.
    pub fn put(&self, value: &impl Serialize) -> Result<SpillHandle, SpillError> {
        self.append(|file| {
            rmp_serde::encode::write_named(file, value).map_err(|error| match error {
                rmp_serde::encode::Error::InvalidValueWrite(error) => SpillError::File(error.into()),
                error => SpillError::Encode(error),
            })
        })
    }

    /// Copies a value from another spill file into this one.
    pub fn copy(&self, handle: &SpillHandle) -> Result<SpillHandle, SpillError> {
        self.put_bytes(&handle.read()?)
    }

    pub(super) fn put_bytes(&self, bytes: &[u8]) -> Result<SpillHandle, SpillError> {
        self.append(|file| Ok(file.write_all(bytes)?))
    }

    fn append(
        &self,
        write: impl FnOnce(&mut BufWriter<ValueAppender<'_>>) -> Result<(), SpillError>,
    ) -> Result<SpillHandle, SpillError> {
        let mut end = self.lock_end();
        let mut file = BufWriter::with_capacity(
            WRITE_BUFFER_BYTES,
            ValueAppender { file: &self.file, start_position: *end, hasher: blake3::Hasher::new() },
        );
        write(&mut file)?;
        file.flush()?;
        let ValueAppender { start_position, hasher, .. } = file.get_ref();
        *end += hasher.count().next_multiple_of(BLOCK_BYTES);
        Ok(self.at(Extent {
            at: *start_position,
            len: hasher.count(),
            hash: truncate_hash(&hasher.finalize()),
        }))
    }

    fn lock_end(&self) -> MutexGuard<'_, u64> {
        self.end_position.lock()
    }

    /// A handle to the value stored at `extent`.
    pub fn at(&self, extent: Extent) -> SpillHandle {
        SpillHandle(Arc::new(SpilledValue {
            file: Arc::clone(&self.file),
            extent,
            is_temporary: self.temporary,
        }))
    }

    pub(super) fn file(&self) -> &File {
        &self.file
    }

    pub(super) fn end_position(&self) -> u64 {
        *self.lock_end()
    }
}

impl SpillHandle {
    /// Reads and decodes the value.
    pub fn get<T: DeserializeOwned>(&self) -> Result<T, SpillError> {
        let bytes = self.read()?;
        #[cfg(feature = "packed")]
        let bytes = super::packed::decompress(bytes)?;
        decode(&bytes)
    }

    /// The value's location in its file.
    pub fn extent(&self) -> Extent {
        self.0.extent
    }

    pub(super) fn read(&self) -> Result<Vec<u8>, SpillError> {
        let SpilledValue { file, extent, .. } = &*self.0;
        // A corrupted extent may claim any length, so check it before allocating.
        if extent
            .at
            .checked_add(extent.len)
            .is_none_or(|end| file.metadata().is_ok_and(|file| file.len() < end))
        {
            return Err(SpillError::Damaged);
        }
        let mut bytes = vec![0; usize::try_from(extent.len).map_err(|_| SpillError::Damaged)?];
        file.read_exact_at(&mut bytes, extent.at)?;
        if truncate_hash(&blake3::hash(&bytes)) == extent.hash { Ok(bytes) } else { Err(SpillError::Damaged) }
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::MetadataExt;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { cases: 32, failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn spilled_values_can_be_read_back_in_any_order(
            values in prop::collection::vec(prop::collection::vec(any::<u32>(), 0..3_000), 1..12),
            asked in prop::collection::vec(any::<prop::sample::Index>(), 1..24),
        ) {
            let directory = tempfile::tempdir().unwrap();
            let (spill, other) = (SpillFile::temporary(directory.path()).unwrap(), SpillFile::temporary(directory.path()).unwrap());
            let handle: Vec<SpillHandle> = values.iter().map(|value| spill.put(value).unwrap()).collect();
            for asked in asked {
                let asked = asked.index(values.len());
                prop_assert_eq!(&handle[asked].get::<Vec<u32>>().unwrap(), &values[asked]);
                let copy = other.copy(&handle[asked]).unwrap();
                prop_assert_eq!(&copy.get::<Vec<u32>>().unwrap(), &values[asked]);
            }
        }
    }

    #[test]
    fn dropping_a_spilled_value_frees_its_disk_space() {
        let directory = tempfile::tempdir().unwrap();
        let spill = SpillFile::temporary(directory.path()).unwrap();
        let retained = spill.put(&"kept").unwrap();
        for _ in 0..100 {
            let large = spill.put(&vec![7_u32; 50_000]).unwrap();
            drop(large.clone());
            assert_eq!(large.get::<Vec<u32>>().unwrap().len(), 50_000);
        }
        let bytes = spill.file().metadata().unwrap().blocks() * 512;
        assert!(bytes < 100_000, "the file still occupies {bytes} bytes");
        assert_eq!(retained.get::<String>().unwrap(), "kept");
    }

    #[test]
    fn spilling_a_value_of_any_size_to_a_full_disk_returns_a_storage_full_error() {
        let spill = SpillFile::from_file(File::options().write(true).open("/dev/full").unwrap(), 0);
        for len in [1, 2 * WRITE_BUFFER_BYTES] {
            let fault = spill.put(&vec![7_u8; len]).unwrap_err();
            assert!(
                matches!(&fault, SpillError::File(error) if error.kind() == io::ErrorKind::StorageFull),
                "{fault}"
            );
        }
    }

    #[test]
    fn a_corrupted_value_is_reported_as_damaged() {
        let directory = tempfile::tempdir().unwrap();
        let spill = SpillFile::temporary(directory.path()).unwrap();
        let handle = spill.put(&"a booking").unwrap();
        spill.file().write_all_at(b"x", handle.extent().at + 3).unwrap();
        assert!(matches!(handle.get::<String>(), Err(SpillError::Damaged)));
        let beyond = spill.at(Extent { len: u64::MAX / 2, ..handle.extent() });
        assert!(matches!(beyond.get::<String>(), Err(SpillError::Damaged)));
    }
}
