//! Whose the data directory is: other accounts of the machine have no business
//! with its keys, and none with what visitors do.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use rustix::fs::Mode;
use tracing::{info, warn};

/// What everybody may do, and what others than the owner may.
const EVERYBODY: u32 = 0o007;
const OTHERS: u32 = 0o077;
/// A place for everybody's files, like /tmp.
const STICKY: u32 = 0o1000;

/// Makes `dir` where it is not, and closes it where it is. What this process
/// makes from now on is its account's alone.
pub(super) fn make(dir: &Path) -> io::Result<()> {
    rustix::process::umask(Mode::from_raw_mode(OTHERS));
    fs::create_dir_all(dir)?;
    close(dir)
}

/// Closes what every account may read, as an older usher left it. Rights that
/// only a group has were given on purpose, e.g. for backups, and stay.
fn close(dir: &Path) -> io::Result<()> {
    let mut is_ours = true;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if usher_backup::inventory::files().any(|name| entry.file_name() == name) {
            close_one(&entry.path())?;
        } else {
            is_ours = false;
        }
    }
    // With other things in it, it is for somebody else to close.
    if is_ours { close_one(dir) } else { Ok(()) }
}

fn close_one(path: &Path) -> io::Result<()> {
    let mode = fs::metadata(path)?.permissions().mode();
    if mode & EVERYBODY == 0 || mode & STICKY != 0 {
        return Ok(());
    }
    let path_shown = path.display();
    match fs::set_permissions(path, Permissions::from_mode(mode & !OTHERS)) {
        Ok(()) => {
            info!(path = %path_shown, "this path was world-readable; restricted it to usher's account")
        }
        Err(fault) => warn!(path = %path_shown, %fault, "this path is world-readable"),
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A directory with these entries, and their rights; `.` is itself.
    fn directory(entries: &[(&str, u32)]) -> tempfile::TempDir {
        let dir = tempfile::tempdir().unwrap();
        for (name, mode) in entries {
            let path = dir.path().join(name);
            if !path.exists() {
                fs::write(&path, "").unwrap();
            }
            fs::set_permissions(path, Permissions::from_mode(*mode)).unwrap();
        }
        dir
    }

    #[track_caller]
    fn closed(before: &[(&str, u32)], after: &[u32]) {
        let dir = directory(before);
        close(dir.path()).unwrap();
        let mode = |(name, _): &(&str, u32)| {
            fs::metadata(dir.path().join(name)).unwrap().permissions().mode() & 0o1777
        };
        assert_eq!(before.iter().map(mode).collect::<Vec<_>>(), after);
    }

    #[test]
    fn what_every_account_could_read_is_usher_s_alone() {
        closed(&[("log.usher", 0o644), ("draw.key", 0o600), (".", 0o755)], &[0o600, 0o600, 0o700]);
        closed(&[("log.usher", 0o664), (".", 0o775)], &[0o600, 0o700]);
    }

    #[test]
    fn what_a_group_was_given_on_purpose_it_keeps() {
        closed(&[("log.usher", 0o640), ("webhooks.redb", 0o644), (".", 0o750)], &[0o640, 0o600, 0o750]);
    }

    #[test]
    fn a_directory_that_is_not_only_usher_s_stays_open_and_so_do_other_files() {
        closed(&[("log.usher", 0o644), ("notes", 0o644), (".", 0o755)], &[0o600, 0o644, 0o755]);
        closed(&[("log.usher", 0o644), (".", 0o1777)], &[0o600, 0o1777]);
    }
}
