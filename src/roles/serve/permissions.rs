//! Whose the data directory is: other accounts of the machine have no business
//! with its keys, and none with what visitors do.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use rustix::fs::Mode;
use tracing::{info, warn};

/// Differs from the module path because operators' log filters match on it.
const LOG_TARGET: &str = "usher::roles::serve::privacy";

/// What everybody may do, and what others than the owner may.
const WORLD_BITS: u32 = 0o007;
const GROUP_AND_WORLD_BITS: u32 = 0o077;
/// A place for everybody's files, like /tmp.
const STICKY_BIT: u32 = 0o1000;

/// Makes `dir` where it is not, and closes it where it is. What this process
/// makes from now on is its account's alone.
pub(super) fn create_private_dir(dir: &Path) -> io::Result<()> {
    rustix::process::umask(Mode::from_raw_mode(GROUP_AND_WORLD_BITS));
    fs::create_dir_all(dir)?;
    restrict_directory(dir)
}

/// Closes what every account may read, as an older usher left it. Rights that
/// only a group has were given on purpose, e.g. for backups, and stay.
fn restrict_directory(dir: &Path) -> io::Result<()> {
    let mut has_only_usher_files = true;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if usher_backup::inventory::files().any(|name| entry.file_name() == name) {
            restrict_path(&entry.path())?;
        } else {
            has_only_usher_files = false;
        }
    }
    // With other things in it, it is for somebody else to close.
    if has_only_usher_files { restrict_path(dir) } else { Ok(()) }
}

fn restrict_path(path: &Path) -> io::Result<()> {
    let mode = fs::metadata(path)?.permissions().mode();
    if mode & WORLD_BITS == 0 || mode & STICKY_BIT != 0 {
        return Ok(());
    }
    let path_shown = path.display();
    match fs::set_permissions(path, Permissions::from_mode(mode & !GROUP_AND_WORLD_BITS)) {
        Ok(()) => {
            info!(target: LOG_TARGET, path = %path_shown, "this path was world-readable; restricted it to usher's account")
        }
        Err(fault) => warn!(target: LOG_TARGET, path = %path_shown, %fault, "this path is world-readable"),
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
    fn assert_restricted_modes(before: &[(&str, u32)], after: &[u32]) {
        let dir = directory(before);
        restrict_directory(dir.path()).unwrap();
        let mode = |(name, _): &(&str, u32)| {
            fs::metadata(dir.path().join(name)).unwrap().permissions().mode() & 0o1777
        };
        assert_eq!(before.iter().map(mode).collect::<Vec<_>>(), after);
    }

    #[test]
    fn what_every_account_could_read_is_usher_s_alone() {
        assert_restricted_modes(
            &[("log.usher", 0o644), ("draw.key", 0o600), (".", 0o755)],
            &[0o600, 0o600, 0o700],
        );
        assert_restricted_modes(&[("log.usher", 0o664), (".", 0o775)], &[0o600, 0o700]);
    }

    #[test]
    fn what_a_group_was_given_on_purpose_it_keeps() {
        assert_restricted_modes(
            &[("log.usher", 0o640), ("webhooks.redb", 0o644), (".", 0o750)],
            &[0o640, 0o600, 0o750],
        );
    }

    #[test]
    fn a_directory_that_is_not_only_usher_s_stays_open_and_so_do_other_files() {
        assert_restricted_modes(
            &[("log.usher", 0o644), ("notes", 0o644), (".", 0o755)],
            &[0o600, 0o644, 0o755],
        );
        assert_restricted_modes(&[("log.usher", 0o644), (".", 0o1777)], &[0o600, 0o1777]);
    }
}
