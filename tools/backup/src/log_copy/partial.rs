//! A new log file has the extension `.partial` until it is verified, so that an incomplete copy is never mistaken for a
//! backup and never replaces one.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::{MetadataExt, fchown};
use std::path::{Path, PathBuf};

/// A file that is being written under a temporary name. It is deleted unless it is published.
pub(super) struct PartialFile {
    /// The name that the file gets when it is complete.
    destination: PathBuf,
    /// The damaged file at the destination. It is locked, so that no other copy appends to it meanwhile.
    replaced: Option<File>,
    is_published: bool,
}

impl PartialFile {
    /// Creates an empty file for a `destination` that is missing or empty.
    pub(super) fn create(destination: &Path) -> io::Result<Self> {
        let destination = std::path::absolute(destination)?;
        fs::create_dir_all(destination.with_file_name(""))?;
        let file = File::options().append(true).create(true).open(partial_path(&destination))?;
        lock(&file)?;
        file.set_len(0)?;
        Ok(Self { destination, replaced: None, is_published: false })
    }

    /// Creates an empty file that will replace `destination`, or the file that it links to.
    pub(super) fn replacing(destination: &Path) -> io::Result<Self> {
        let replaced = File::options().write(true).open(destination)?;
        lock(&replaced)?;
        let mut partial = Self::create(&destination.canonicalize()?)?;
        partial.replaced = Some(replaced);
        Ok(partial)
    }

    pub(super) fn path(&self) -> PathBuf {
        partial_path(&self.destination)
    }

    /// Atomically gives the file its final name, and returns that.
    pub(super) fn publish(mut self) -> io::Result<PathBuf> {
        if let Some(replaced) = &self.replaced {
            // Whoever copies the backup to another machine must still be able to read it.
            let old = replaced.metadata()?;
            let new = File::open(self.path())?;
            let owner = rustix::process::geteuid().is_root().then_some(old.uid());
            if fchown(&new, owner, Some(old.gid())).is_ok() {
                new.set_permissions(old.permissions())?;
            }
        }

        fs::rename(self.path(), &self.destination)?;
        self.is_published = true;
        File::open(self.destination.with_file_name(""))?.sync_all()?;
        Ok(self.destination.clone())
    }
}

impl Drop for PartialFile {
    fn drop(&mut self) {
        if !self.is_published {
            // The next copy discards the file if this fails.
            drop(fs::remove_file(self.path()));
        }
    }
}

/// Deletes what a crashed replacement of `destination` left, because it may contain keys that are destroyed later. The
/// caller holds the lock on `destination`.
pub(super) fn remove_abandoned(destination: &Path) -> io::Result<()> {
    match fs::remove_file(partial_path(&destination.canonicalize()?)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}

fn partial_path(destination: &Path) -> PathBuf {
    destination.with_added_extension("partial")
}

fn lock(file: &File) -> io::Result<()> {
    file.try_lock().map_err(|_| io::Error::other("another copy is writing it"))
}
