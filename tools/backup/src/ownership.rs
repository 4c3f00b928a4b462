//! Gives the files that root writes in a data directory to the directory's owner, so that the service can open them.

use std::io;
use std::os::fd::{AsFd, BorrowedFd};
use std::path::{Path, PathBuf};

use rustix::fs::{self, AtFlags, Dir, FileType, Gid, Mode, OFlags, Uid};
use rustix::io::Errno;

use crate::inventory;

/// A file's owner could not be changed.
#[derive(Debug, thiserror::Error)]
#[error("{}: cannot give it to the data directory's owner: {cause}", path.display())]
pub struct OwnershipError {
    path: PathBuf,
    cause: io::Error,
}

fn error_at(path: &Path) -> impl Fn(Errno) -> OwnershipError {
    |cause| OwnershipError { path: path.to_owned(), cause: cause.into() }
}

/// Gives usher's root-owned files in `dir` the owner and group of `dir`. Does nothing unless this process is root and
/// the directory belongs to another user.
pub fn inherit_from_directory(dir: &Path) -> Result<(), OwnershipError> {
    if !rustix::process::geteuid().is_root() {
        return Ok(());
    }
    let handle = fs::open(dir, OFlags::DIRECTORY | OFlags::CLOEXEC, Mode::empty()).map_err(error_at(dir))?;
    let status = fs::fstat(&handle).map_err(error_at(dir))?;
    let owner = (Uid::from_raw(status.st_uid), Gid::from_raw(status.st_gid));
    if owner.0.is_root() {
        return Ok(());
    }
    inventory::files().try_for_each(|name| give(handle.as_fd(), &dir.join(name), owner, true))
}

/// Changes the owner of `path`, which is an entry of `parent`, and with `descend` that of its own entries.
///
/// The service can write to the directory, so this never follows a symbolic link: one could lead to any of root's
/// files.
fn give(parent: BorrowedFd<'_>, path: &Path, owner: (Uid, Gid), descend: bool) -> Result<(), OwnershipError> {
    let name = path.file_name().unwrap_or_default();
    let status = match fs::statat(parent, name, AtFlags::SYMLINK_NOFOLLOW) {
        Err(Errno::NOENT) => return Ok(()),
        status => status.map_err(error_at(path))?,
    };
    if Uid::from_raw(status.st_uid).is_root() {
        fs::chownat(parent, name, Some(owner.0), Some(owner.1), AtFlags::SYMLINK_NOFOLLOW)
            .map_err(error_at(path))?;
    }

    if !descend || FileType::from_raw_mode(status.st_mode) != FileType::Directory {
        return Ok(());
    }
    let flags = OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let handle = fs::openat(parent, name, flags, Mode::empty()).map_err(error_at(path))?;
    for entry in Dir::read_from(&handle).map_err(error_at(path))? {
        let entry = entry.map_err(error_at(path))?;
        if let Ok(name) = entry.file_name().to_str()
            && !matches!(name, "." | "..")
        {
            give(handle.as_fd(), &path.join(name), owner, false)?;
        }
    }
    Ok(())
}
