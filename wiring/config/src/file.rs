//! Reads a settings file in whichever text encoding its editor used.

use std::fmt::Display;
use std::path::{Path, PathBuf};

use figment::providers::{Format, Toml};
use figment::value::{Dict, Map};
use figment::{Metadata, Profile, Provider};
use usher_text::bounded_file::read_bounded;
use usher_text::text_file;

use crate::ConfigError;

/// Parsing TOML can take 500 times its size in memory. The default settings with all their comments take 17 KB.
const MAX_SETTINGS_BYTES: usize = 1024 * 1024;
/// Each table or value costs the parser up to 3 KB, and follows one of these marks. The limit allows 5,000 API keys.
const MAX_MARKS: usize = 50_000;
const MARKS: [char; 5] = ['=', ',', '.', '[', '{'];

/// A settings file's text, and its path for error messages.
pub(super) struct SettingsFile {
    path: PathBuf,
    text: String,
}

impl SettingsFile {
    pub(super) fn read(path: &Path) -> Result<Self, ConfigError> {
        let file_error = |cause: &dyn Display| ConfigError::File(format!("{}: {cause}", path.display()));
        let bytes = read_bounded(path, MAX_SETTINGS_BYTES).map_err(|cause| file_error(&cause))?;
        let text = text_file::decode(&bytes).map_err(|cause| file_error(&cause))?;
        if text.matches(MARKS).count() > MAX_MARKS {
            return Err(file_error(&"the file has too many values: is it a settings file?"));
        }
        Ok(Self { path: path.to_owned(), text })
    }
}

impl Provider for SettingsFile {
    fn metadata(&self) -> Metadata {
        Metadata::from("TOML file", self.path.as_path())
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Toml::string(&self.text).data()
    }
}

#[cfg(test)]
mod tests {
    use crate::Config;

    fn load(text: &str) -> Result<Config, String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        Config::load_without_environment(file.path()).map_err(|error| error.to_string())
    }

    #[test]
    fn a_file_that_is_too_large_to_be_settings_is_refused_before_it_is_parsed() {
        let many_tables = format!("x = [{}", "{a=0},".repeat(20_000));
        assert!(load(&many_tables).unwrap_err().contains("too many values"));
        assert!(load(&"\n".repeat(super::MAX_SETTINGS_BYTES + 1)).unwrap_err().contains("too large"));
    }

    #[test]
    fn a_file_can_have_a_key_for_each_door_of_a_large_chain() {
        let key = |nth: usize| {
            let fields = format!("name = 'door-{nth}'\nkind = 'operator'\nprefixes = ['venue-{nth}-']");
            format!("[[auth.keys]]\n{fields}\nsha256 = '{nth:064}'\n")
        };
        assert_eq!(load(&String::from_iter((0..5_000).map(key))).unwrap().auth.keys.len(), 5_000);
    }
}
