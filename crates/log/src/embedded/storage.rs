//! What the embedded log keeps its bytes in.

use std::fmt::Debug;
use std::fs::{File, OpenOptions};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::Path;

use bytes::Bytes;
use parking_lot::Mutex;
use rustix::fs::OFlags;

use super::preallocation::PreallocatedFile;

/// What is written begins and ends at multiples of this, in bytes: the largest
/// that disks ask for.
pub const BLOCK_BYTES: usize = 4096;
/// How much memory is kept between two writes, in bytes.
pub(super) const MAX_RETAINED_BUFFER_BYTES: usize = 4 * 1024 * 1024;

/// Bytes that are durable once written: a file, or in tests a disk that fails.
pub trait Storage: Debug + Send + Sync + 'static {
    /// How many bytes there are.
    fn size(&self) -> io::Result<u64>;
    /// The `size` bytes from `position` on.
    fn read(&self, position: u64, size: usize) -> io::Result<Bytes>;
    /// Puts whole blocks at `position`, which may be the end, and returns when
    /// they survive a power cut.
    fn write(&self, position: u64, blocks: &[u8]) -> io::Result<()>;
    /// Forgets everything from `size` on, and returns when that and all before
    /// it survives a power cut.
    fn cut(&self, size: u64) -> io::Result<()>;
}

/// A file that is read and written past the system's cache, where its file
/// system can: a small durable write takes half the processor time then. Both
/// ways, since a cache beside the writes may tell what was there before.
#[derive(Debug)]
pub(super) struct DirectFile {
    file: PreallocatedFile,
    /// What was written last: memory for the next write.
    write_buffer: Mutex<AlignedBuffer>,
}

impl DirectFile {
    /// Opens the file in `path`, or makes it.
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        Self::open_as(path, File::options().read(true).write(true).create(true).truncate(false))
    }

    /// Opens the file in `path`, which is there, and cannot change it.
    pub(super) fn open_to_read(path: &Path) -> io::Result<Self> {
        Self::open_as(path, File::options().read(true))
    }

    fn open_as(path: &Path, options: &OpenOptions) -> io::Result<Self> {
        let open = |flags: OFlags| options.clone().custom_flags(flags.bits().cast_signed()).open(path);
        let file = match open(OFlags::DSYNC | OFlags::DIRECT) {
            Err(error) if error.kind() == ErrorKind::InvalidInput => open(OFlags::DSYNC),
            opened => opened,
        };
        Ok(Self { file: PreallocatedFile::new(file?)?, write_buffer: Mutex::new(AlignedBuffer::new(0)) })
    }

    pub(super) fn file(&self) -> &File {
        self.file.file()
    }
}

impl Storage for DirectFile {
    fn size(&self) -> io::Result<u64> {
        Ok(self.file().metadata()?.len())
    }

    fn read(&self, position: u64, size: usize) -> io::Result<Bytes> {
        let before = usize::try_from(position % BLOCK_BYTES as u64).map_err(io::Error::other)?;
        let mut memory = AlignedBuffer::new((before + size).next_multiple_of(BLOCK_BYTES));
        let blocks = memory.bytes();
        let mut filled = 0;
        while filled < before + size {
            match self.file().read_at(&mut blocks[filled..], position - before as u64 + filled as u64) {
                Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
                Ok(more) => filled += more,
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        let begin = memory.start + before;
        Ok(Bytes::from(memory.memory).slice(begin..begin + size))
    }

    fn write(&self, position: u64, blocks: &[u8]) -> io::Result<()> {
        let mut written = self.write_buffer.lock();
        if written.bytes().len() < blocks.len() || written.bytes().len() > MAX_RETAINED_BUFFER_BYTES {
            *written = AlignedBuffer::new(blocks.len());
        }
        let memory = &mut written.bytes()[..blocks.len()];
        memory.copy_from_slice(blocks);
        self.file.write(position, memory)
    }

    fn cut(&self, size: u64) -> io::Result<()> {
        self.file.truncate(size)
    }
}

/// Memory whose address is a multiple of a block.
#[derive(Debug)]
pub(super) struct AlignedBuffer {
    memory: Vec<u8>,
    start: usize,
}

impl AlignedBuffer {
    /// So many zeros.
    pub(super) fn new(size: usize) -> Self {
        let mut memory = vec![0; size + BLOCK_BYTES];
        let start = memory.as_ptr().align_offset(BLOCK_BYTES).min(BLOCK_BYTES);
        memory.truncate(start + size);
        Self { memory, start }
    }

    pub(super) fn bytes(&mut self) -> &mut [u8] {
        &mut self.memory[self.start..]
    }
}
