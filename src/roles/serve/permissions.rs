//! Restricts the data directory's permissions, so that other users of the machine cannot read its keys or
//! visitors' data.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use rustix::fs::Mode;
use tracing::{info, warn};

/// The permission bits for users who are neither the file's owner nor in its group.
const WORLD_BITS: u32 = 0o007;
const GROUP_AND_WORLD_BITS: u32 = 0o077;
/// The sticky bit, which marks a shared directory such as /tmp.
const STICKY_BIT: u32 = 0o1000;

/// Creates `dir` if necessary and restricts its permissions. Also sets the umask, so that files created later
/// are private to this user.
pub(super) fn create_private_dir(dir: &Path) -> io::Result<()> {
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    fs::create_dir_all(dir)?;
    restrict_directory(dir)
}

/// Restricts usher's world-accessible files in `dir`, as older versions left them. Permissions granted only
/// to a group were given on purpose, e.g. for backups, and are preserved.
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
    // Leave the directory itself unchanged if it also contains files that are not usher's.
    if has_only_usher_files { restrict_path(dir) } else { Ok(()) }
}

fn restrict_path(path: &Path) -> io::Result<()> {
    let named = |error: io::Error| io::Error::new(error.kind(), format!("{}: {error}", path.display()));
    let mode = fs::metadata(path).map_err(named)?.permissions().mode();
    if mode & WORLD_BITS == 0 || mode & STICKY_BIT != 0 {
        return Ok(());
    }
    let path_shown = path.display();
    match fs::set_permissions(path, Permissions::from_mode(mode & !GROUP_AND_WORLD_BITS)) {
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

    /// Creates a directory with these entries and modes; `.` is the directory itself.
    fn directory_with_modes(entries: &[(&str, u32)]) -> tempfile::TempDir {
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
        let dir = directory_with_modes(before);
        restrict_directory(dir.path()).unwrap();
        let mode = |(name, _): &(&str, u32)| {
            fs::metadata(dir.path().join(name)).unwrap().permissions().mode() & 0o1777
        };
        assert_eq!(before.iter().map(mode).collect::<Vec<_>>(), after);
    }

    #[test]
    fn world_readable_files_are_restricted_to_the_owner() {
        assert_restricted_modes(
            &[("log.usher", 0o644), ("draw.key", 0o600), (".", 0o755)],
            &[0o600, 0o600, 0o700],
        );
        assert_restricted_modes(&[("log.usher", 0o664), (".", 0o775)], &[0o600, 0o700]);
    }

    #[test]
    fn group_only_permissions_are_preserved() {
        assert_restricted_modes(
            &[("log.usher", 0o640), ("webhooks.redb", 0o644), (".", 0o750)],
            &[0o640, 0o600, 0o750],
        );
    }

    #[test]
    fn a_shared_directory_and_its_other_files_are_left_unchanged() {
        assert_restricted_modes(
            &[("log.usher", 0o644), ("notes", 0o644), (".", 0o755)],
            &[0o600, 0o644, 0o755],
        );
        assert_restricted_modes(&[("log.usher", 0o644), (".", 0o1777)], &[0o600, 0o1777]);
    }
}
