//! Lets administrative commands find the settings and the data of the packaged service.

use std::fs::File;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use usher_config::{Config, ConfigError};
use usher_runtime::RoleError;
use usher_text::terminal;

use crate::roles::subjects;

/// The packaged service cannot read these directories, because its systemd unit protects home directories.
const HIDDEN_FROM_SERVICE: [&str; 2] = ["/home", "/root"];

/// Where the Debian package keeps the service's files.
pub(super) struct ServicePaths<'a> {
    settings: &'a Path,
    data_dir: &'a Path,
}

impl ServicePaths<'_> {
    pub(super) fn packaged() -> Self {
        Self { settings: Path::new("/etc/usher/usher.toml"), data_dir: Path::new("/var/lib/usher") }
    }

    /// Returns the service's settings file, if there is one.
    pub(super) fn existing_settings(&self) -> Option<PathBuf> {
        self.settings.try_exists().unwrap_or(true).then(|| self.settings.to_owned())
    }

    /// Returns the service's settings file, if there is one and this user may read it.
    pub(super) fn readable_settings(&self) -> Option<PathBuf> {
        match File::open(self.settings).map_err(|error| error.kind()) {
            Err(ErrorKind::NotFound) => None,
            // Other users can still work on their own files, such as an auditor's extract.
            Err(ErrorKind::PermissionDenied) => {
                let file = self.settings.display();
                terminal::note(&format!(
                    "ignoring {file}: run as root to use the service's settings and data"
                ));
                None
            }
            _ => Some(self.settings.to_owned()),
        }
    }

    /// Loads the settings. The service's file from releases up to 0.4.0 has no `data.dir`, and an upgrade keeps it if
    /// it was edited, so the service's data directory is that file's default.
    pub(super) fn load(&self, file: Option<&Path>) -> Result<Config, ConfigError> {
        match file {
            Some(file) if self.is_settings_file(file) && self.data_dir.exists() => {
                Config::load_with_default_data_dir(file, self.data_dir)
            }
            _ => Config::load(file),
        }
    }

    /// If `file` is the service's settings file, checks that the service can read the files that it names. The service
    /// has its own user, while the check usually runs as root.
    pub(super) fn check_named_files(&self, file: Option<&Path>, config: &Config) -> Result<(), RoleError> {
        if !file.is_some_and(|file| self.is_settings_file(file)) {
            return Ok(());
        }
        let pages = [&config.pages.logo, &config.pages.qr_reader].map(Path::new);
        let mut named = pages.into_iter().chain(subjects::key_set_files(config));
        let Some(private) = named.find_map(|path| private_part(&path.canonicalize().ok()?)) else {
            return Ok(());
        };
        Err(RoleError::Setting(format!(
            "the service cannot read {}: files that the settings name must be readable by every user, and outside \
             /home and /root",
            private.display()
        )))
    }

    fn is_settings_file(&self, file: &Path) -> bool {
        matches!((file.canonicalize(), self.settings.canonicalize()), (Ok(one), Ok(other)) if one == other)
    }
}

/// Returns `path` or the directory above it that keeps the service from reading it, if there is one.
fn private_part(path: &Path) -> Option<PathBuf> {
    let is_private = |part: &&Path| {
        let is_closed_to_others = |status: std::fs::Metadata| {
            let needed = if status.is_dir() { 0o001 } else { 0o004 };
            status.mode() & needed == 0
        };
        HIDDEN_FROM_SERVICE.map(Path::new).contains(part) || part.metadata().is_ok_and(is_closed_to_others)
    };
    path.ancestors().find(is_private).map(Path::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_services_settings_may_name_only_files_that_every_user_can_read() {
        use std::os::unix::fs::PermissionsExt;

        let host = tempfile::tempdir_in("/tmp").unwrap();
        let [settings, logo] = ["usher.toml", "logo.svg"].map(|name| host.path().join(name));
        std::fs::write(&settings, format!("pages.logo = '{}'", logo.display())).unwrap();
        std::fs::write(&logo, "<svg/>").unwrap();
        let service = ServicePaths { settings: &settings, data_dir: host.path() };
        let config = service.load(Some(&settings)).unwrap();
        let check = |dir_mode, logo_mode| {
            std::fs::set_permissions(&host, PermissionsExt::from_mode(dir_mode)).unwrap();
            std::fs::set_permissions(&logo, PermissionsExt::from_mode(logo_mode)).unwrap();
            service.check_named_files(Some(&settings), &config).map_err(|error| error.to_string())
        };
        assert_eq!(check(0o755, 0o644), Ok(()));
        assert!(check(0o755, 0o600).unwrap_err().contains("logo.svg: "));
        assert!(check(0o700, 0o644).unwrap_err().contains(&format!("{}: ", host.path().display())));
        assert!(service.check_named_files(None, &config).is_ok());
    }

    #[test]
    fn only_the_services_settings_file_defaults_to_the_services_data_directory() {
        let host = tempfile::tempdir().unwrap();
        let [settings, other] = ["usher.toml", "other.toml"].map(|name| host.path().join(name));
        let service = ServicePaths { settings: &settings, data_dir: host.path() };
        assert_eq!(service.readable_settings(), None);

        let data_dir = |file: &Path, text: &str| {
            std::fs::write(file, text).unwrap();
            service.load(Some(file)).unwrap().data.dir
        };
        assert_eq!(data_dir(&settings, ""), host.path());
        assert_eq!(data_dir(&settings, "data.dir = '/srv/usher'"), Path::new("/srv/usher"));
        assert_eq!(data_dir(&other, ""), Path::new("./data"));
        assert_eq!(service.readable_settings().as_ref(), Some(&settings));
    }
}
