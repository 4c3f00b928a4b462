//! Preallocates space at the end of a file, because a durable write is many times slower if it has to grow
//! the file.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread::{self, JoinHandle};

use parking_lot::Mutex;
use tracing::warn;

use super::storage::{AlignedBuffer, BLOCK_BYTES};

/// The amount of space to keep preallocated ahead of the written data.
const PREALLOCATED_BYTES: u64 = 4 * 1024 * 1024;
/// The size of one preallocation write. It is small so that it does not delay appends.
const PREALLOCATION_STEP_BYTES: usize = 256 * 1024;

/// A file that a background thread keeps padded with zeros after its data.
#[derive(Debug)]
pub(super) struct PreallocatedFile {
    shared: Arc<SharedFileState>,
    preallocator_thread: Option<JoinHandle<()>>,
}

#[derive(Debug)]
struct SharedFileState {
    file: File,
    /// The file's length in bytes, including preallocated space.
    file_end: AtomicU64,
    /// Held while changing the file's length, so that preallocation cannot overwrite new data.
    resize_lock: Mutex<()>,
    /// The end of the written data, or 0 before the first write.
    data_end: AtomicU64,
    is_closed: AtomicBool,
}

impl PreallocatedFile {
    /// Wraps `file`. Preallocation starts only after the first write.
    pub(super) fn new(file: File) -> io::Result<Self> {
        let shared = Arc::new(SharedFileState {
            file,
            file_end: AtomicU64::new(0),
            resize_lock: Mutex::default(),
            data_end: AtomicU64::new(0),
            is_closed: AtomicBool::new(false),
        });
        let making = Arc::clone(&shared);
        let maker = thread::Builder::new()
            .name("usher-log-room".to_owned())
            .spawn(move || making.preallocate_until_closed())?;
        Ok(Self { shared, preallocator_thread: Some(maker) })
    }

    pub(super) fn file(&self) -> &File {
        &self.shared.file
    }

    /// Writes whole blocks. Calls must not overlap.
    pub(super) fn write(&self, position: u64, blocks: &[u8]) -> io::Result<()> {
        let shared = &self.shared;
        let end = position + blocks.len() as u64;
        let grows = end > shared.file_end.load(Ordering::Acquire);
        let moving = grows.then(|| shared.resize_lock.lock());
        shared.file.write_all_at(blocks, position)?;
        let file_end = shared.file_end.fetch_max(end, Ordering::Release);
        drop(moving);
        shared.data_end.store(end, Ordering::Release);
        if file_end < end + PREALLOCATED_BYTES / 2 {
            self.wake_preallocator();
        }
        Ok(())
    }

    /// Truncates the file to `size` and syncs it.
    pub(super) fn truncate(&self, size: u64) -> io::Result<()> {
        let _moving = self.shared.resize_lock.lock();
        self.shared.data_end.store(0, Ordering::Release);
        self.shared.file.set_len(size)?;
        self.shared.file.sync_data()?;
        // Round up, because the last partial block is rewritten in full.
        self.shared.file_end.store(size.next_multiple_of(BLOCK_BYTES as u64), Ordering::Release);
        Ok(())
    }

    fn wake_preallocator(&self) {
        if let Some(maker) = &self.preallocator_thread {
            maker.thread().unpark();
        }
    }
}

impl Drop for PreallocatedFile {
    fn drop(&mut self) {
        self.shared.is_closed.store(true, Ordering::Release);
        self.wake_preallocator();
        // The file closes only after the background thread has released it too.
        if let Some(maker) = self.preallocator_thread.take() {
            drop(maker.join());
        }
    }
}

impl SharedFileState {
    /// Keeps zeros preallocated after the written data until the file is closed.
    fn preallocate_until_closed(&self) {
        let mut zeros = AlignedBuffer::new(PREALLOCATION_STEP_BYTES);
        while !self.is_closed.load(Ordering::Acquire) {
            let written = self.data_end.load(Ordering::Acquire);
            if written == 0 || self.file_end.load(Ordering::Acquire) >= written + PREALLOCATED_BYTES {
                thread::park();
                continue;
            }
            let _moving = self.resize_lock.lock();
            // The file was truncated meanwhile.
            if self.data_end.load(Ordering::Acquire) == 0 {
                continue;
            }
            let position = self.file_end.load(Ordering::Acquire);
            if let Err(fault) = self.file.write_all_at(zeros.bytes(), position) {
                warn!(
                    %fault,
                    "log file preallocation failed; appends will be slower, until space runs out"
                );
                return;
            }
            self.file_end.store(position + PREALLOCATION_STEP_BYTES as u64, Ordering::Release);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn preallocation_stays_ahead_of_writes_and_never_overwrites_them() {
        const BLOCK_COUNT: u64 = 4_000;
        let (file, size) = (tempfile::tempfile().unwrap(), BLOCK_BYTES as u64);
        let preallocated = PreallocatedFile::new(file.try_clone().unwrap()).unwrap();
        preallocated.truncate(0).unwrap();
        let of = |block: u64| vec![u8::try_from(block % 255 + 1).unwrap(); BLOCK_BYTES];
        for block in 0..BLOCK_COUNT {
            preallocated.write(block * size, &of(block)).unwrap();
        }
        while preallocated.shared.file_end.load(Ordering::Acquire)
            < BLOCK_COUNT * size + PREALLOCATED_BYTES / 2
        {
            thread::yield_now();
        }
        drop(preallocated);
        assert!(file.metadata().unwrap().len() >= BLOCK_COUNT * size + PREALLOCATED_BYTES / 2);
        let mut read = vec![0; BLOCK_BYTES];
        for block in 0..BLOCK_COUNT {
            file.read_exact_at(&mut read, block * size).unwrap();
            assert!(read == of(block), "block {block} of {BLOCK_COUNT} was overwritten");
        }
    }

    #[test]
    fn a_file_that_is_only_read_is_not_changed() {
        let file = tempfile::tempfile().unwrap();
        file.set_len(10).unwrap();
        drop(PreallocatedFile::new(file.try_clone().unwrap()).unwrap());
        assert_eq!(file.metadata().unwrap().len(), 10);
    }
}
