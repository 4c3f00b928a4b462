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
/// Each table or list costs the parser up to 3 KB. A file of the largest size that is full of API keys has 40,000.
const MAX_TABLES_AND_LISTS: usize = 50_000;
/// Each value costs the parser about 400 bytes. A file of the largest size that is full of API keys counts 90,000.
const MAX_VALUES: usize = 120_000;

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

        // Estimate both numbers from the punctuation, because parsing is what takes the memory.
        for (what, marks, limit) in
            [("tables and lists", "[{.", MAX_TABLES_AND_LISTS), ("values", ",=", MAX_VALUES)]
        {
            if text.lines().map(|line| count_marks(line, marks)).sum::<usize>() > limit {
                return Err(file_error(&format_args!(
                    "more than {limit} {what}: check that this is the settings file, and remove the entries that \
                     are not needed"
                )));
            }
        }
        Ok(Self { path: path.to_owned(), text })
    }
}

/// Counts the characters that are among `marks`, outside of strings and comments.
fn count_marks(line: &str, marks: &str) -> usize {
    let mut count = 0;
    let mut quote = None;
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (None, '#') => break,
            (None, '"' | '\'') => quote = Some(c),
            (None, _) if marks.contains(c) => count += 1,
            (Some('"'), '\\') => _ = chars.next(),
            _ if quote == Some(c) => quote = None,
            _ => {}
        }
    }
    count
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
        let many_tables = format!("x = [{}", "{a=0},".repeat(50_000));
        assert!(load(&many_tables).unwrap_err().contains("more than 50000 tables and lists: check"));
        let many_values = format!("x = [{}", "0,".repeat(500_000));
        assert!(load(&many_values).unwrap_err().contains("more than 120000 values: check"));
        assert!(load(&"\n".repeat(super::MAX_SETTINGS_BYTES + 1)).unwrap_err().contains("too large"));
    }

    #[test]
    fn a_file_can_be_full_of_keys_in_either_notation() {
        let table = "[[auth.keys]]\nname='N'\nkind='operator'\nprefixes=['a']\nsha256='H'\n";
        let inline = r#"{name="a.b.c.N",kind="operator",prefixes=["a","b","c"],sha256="H"}, # 1.2.3.4
"#;
        for (start, entry, end) in [("", table, ""), ("auth.keys = [", inline, "]")] {
            let key =
                |nth: usize| entry.replace('N', &format!("{nth:04}")).replace('H', &format!("{nth:064}"));
            let count = super::MAX_SETTINGS_BYTES / key(0).len() - 1;
            let text = format!("{start}{}{end}", String::from_iter((0..count).map(key)));
            assert_eq!(load(&text).unwrap().auth.keys.len(), count);
        }
    }
}
