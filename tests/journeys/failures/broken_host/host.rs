//! A clock and a disk that a test can break, for the processes that it starts.

use std::process::Command;

use tempfile::TempDir;

pub(crate) struct Host(TempDir);

impl Host {
    pub(crate) fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        std::fs::write(directory.path().join("preload.c"), include_str!("preload.c")).unwrap();
        let arguments = ["-shared", "-fPIC", "-o", "preload.so", "preload.c"];
        assert!(Command::new("cc").args(arguments).current_dir(&directory).status().unwrap().success());
        Self(directory)
    }

    /// The environment of a process that runs on this host with `settings`.
    pub(crate) fn environment(&self, settings: &[(String, String)]) -> Vec<(String, String)> {
        let files = [
            ("LD_PRELOAD", "preload.so"),
            ("CLOCK_OFFSET_LINK", "offset"),
            ("SUSPEND_LINK", "suspend"),
            ("DISK_HUNG_FILE", "hung"),
        ];
        let own = files.map(|(name, file)| (name.to_owned(), self.0.path().join(file).display().to_string()));
        [settings, &own].concat()
    }

    pub(crate) fn set_clock_ahead(&self, seconds: i64) {
        let new = self.0.path().join("new-offset");
        std::os::unix::fs::symlink(seconds.to_string(), &new).unwrap();
        std::fs::rename(new, self.0.path().join("offset")).unwrap();
    }

    pub(super) fn suspend_for(&self, seconds: u32) {
        std::os::unix::fs::symlink(seconds.to_string(), self.0.path().join("suspend")).unwrap();
    }

    pub(super) fn set_disk_hung(&self, is_hung: bool) {
        let file = self.0.path().join("hung");
        if is_hung { std::fs::write(file, "") } else { std::fs::remove_file(file) }.unwrap();
    }
}
