//! Lets administrative commands find the settings and the data of the packaged service.

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use usher_config::{Config, ConfigError};
use usher_text::terminal;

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

    fn is_settings_file(&self, file: &Path) -> bool {
        matches!((file.canonicalize(), self.settings.canonicalize()), (Ok(one), Ok(other)) if one == other)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
