//! What a setting says where its value stands elsewhere: `{ file = "..." }`, or
//! `{ aws_secret = "..." }`, each with a `key` if that is JSON.

use std::collections::BTreeSet;
use std::path::PathBuf;

use figment::value::{Dict, Value};
use secrecy::ExposeSecret;

use super::Contents;

/// Where a value stands.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum SecretSource {
    File(PathBuf),
    /// A secret of AWS Secrets Manager, by name or ARN.
    Aws(String),
}

/// Why a setting has no value.
#[derive(Debug, thiserror::Error)]
#[error("{setting}: {why}")]
pub struct Fault {
    setting: String,
    why: ReferenceError,
}

/// Why a reference cannot be resolved. No message quotes the secret.
#[derive(Debug, thiserror::Error)]
enum ReferenceError {
    #[error("expected {{ file = \"PATH\" }} or {{ aws_secret = \"NAME\" }}, with a `key` where that is JSON")]
    Malformed,
    #[error("it was not fetched")]
    NotFetched,
    #[error("it is not a valid setting value")]
    InvalidValue,
    #[error("`{0}` is requested, but the secret is not a JSON object")]
    NotAnObject(String),
    #[error("there is no `{0}` in the JSON")]
    MissingKey(String),
}

/// What a setting says instead of its value.
#[derive(Debug)]
pub struct Reference {
    place: SecretSource,
    /// Which part of it, if it is JSON.
    key: Option<String>,
}

const FILE: &str = "file";
const AWS: &str = "aws_secret";
const KEY: &str = "key";

impl Reference {
    /// Whether `value` is one: no setting is a table with such keys.
    pub fn is_meant(value: &Value) -> bool {
        value.as_dict().is_some_and(|table| table.contains_key(FILE) || table.contains_key(AWS))
    }

    /// None: `value` is the setting itself.
    fn of(value: &Value) -> Option<Result<Self, ReferenceError>> {
        let table = value.as_dict().filter(|_| Self::is_meant(value))?;
        Some(Self::read(table).ok_or(ReferenceError::Malformed))
    }

    fn read(table: &Dict) -> Option<Self> {
        let text = |name: &str| table.get(name).map(|value| value.as_str().map(str::to_owned));
        let place = match (text(FILE), text(AWS)) {
            (Some(path), None) => SecretSource::File(path?.into()),
            (None, Some(name)) => SecretSource::Aws(name?),
            _ => return None,
        };
        let key = match text(KEY) {
            Some(key) => Some(key?),
            None => None,
        };
        let known = 1 + usize::from(key.is_some());
        (table.len() == known).then_some(Self { place, key })
    }

    /// What `contents` say, for a setting that is like `default`.
    fn value(&self, default: Option<&Value>, contents: &Contents) -> Result<Value, ReferenceError> {
        let text = contents.get(&self.place).ok_or(ReferenceError::NotFetched)?.expose_secret();
        let part = match &self.key {
            Some(key) => &part(text, key)?,
            // Editors end the last line, too.
            None => text.strip_suffix('\n').map_or(text, |line| line.strip_suffix('\r').unwrap_or(line)),
        };
        match default {
            None | Some(Value::String(..)) => Ok(part.into()),
            // A list, as JSON or as it stands in the environment.
            Some(_) => match serde_json::from_str::<serde_json::Value>(part) {
                Ok(json) => Value::serialize(json).map_err(|_| ReferenceError::InvalidValue),
                Err(_) => {
                    let Ok(value) = part.parse();
                    Ok(value)
                }
            },
        }
    }
}

/// The value of `key` in an object.
fn part(json: &str, key: &str) -> Result<String, ReferenceError> {
    // What is wrong with it is not told: that would tell of the secret.
    let object: serde_json::Map<String, serde_json::Value> =
        serde_json::from_str(json).map_err(|_| ReferenceError::NotAnObject(key.to_owned()))?;
    match object.get(key) {
        Some(serde_json::Value::String(text)) => Ok(text.clone()),
        Some(value) => Ok(value.to_string()),
        None => Err(ReferenceError::MissingKey(key.to_owned())),
    }
}

fn below(setting: &str, key: impl std::fmt::Display) -> String {
    if setting.is_empty() { key.to_string() } else { format!("{setting}.{key}") }
}

/// Adds all places that `value` names, which is the setting called `setting`.
pub(super) fn find(value: &Value, setting: &str, places: &mut BTreeSet<SecretSource>) -> Result<(), Fault> {
    if let Some(reference) = Reference::of(value) {
        let reference = reference.map_err(|why| Fault { setting: setting.to_owned(), why })?;
        places.insert(reference.place);
        return Ok(());
    }
    match value {
        Value::Dict(_, table) => {
            table.iter().try_for_each(|(key, value)| find(value, &below(setting, key), places))
        }
        Value::Array(_, list) => {
            list.iter().enumerate().try_for_each(|(i, value)| find(value, &below(setting, i), places))
        }
        _ => Ok(()),
    }
}

/// What of `value` stands elsewhere, with its own value; none if nothing does.
/// Lists are whole, since layers of settings replace them as a whole.
pub(super) fn filled(
    value: &Value,
    default: Option<&Value>,
    setting: &str,
    contents: &Contents,
) -> Result<Option<Value>, Fault> {
    match value {
        Value::Dict(_, table) if !Reference::is_meant(value) => {
            let mut parts = Dict::new();
            for (key, value) in table {
                let default = default.and_then(|default| default.as_dict()?.get(key));
                if let Some(part) = filled(value, default, &below(setting, key), contents)? {
                    parts.insert(key.clone(), part);
                }
            }
            Ok((!parts.is_empty()).then(|| parts.into()))
        }
        _ => {
            let mut places = BTreeSet::new();
            find(value, setting, &mut places)?;
            if places.is_empty() { Ok(None) } else { whole(value, default, setting, contents).map(Some) }
        }
    }
}

/// All of `value`, with what stands elsewhere.
fn whole(value: &Value, default: Option<&Value>, setting: &str, contents: &Contents) -> Result<Value, Fault> {
    if let Some(reference) = Reference::of(value) {
        let value = reference.and_then(|reference| reference.value(default, contents));
        return value.map_err(|why| Fault { setting: setting.to_owned(), why });
    }
    match value {
        Value::Dict(tag, table) => {
            let part = |(key, value): (&String, &Value)| {
                Ok((key.clone(), whole(value, None, &below(setting, key), contents)?))
            };
            Ok(Value::Dict(*tag, table.iter().map(part).collect::<Result<_, _>>()?))
        }
        Value::Array(tag, list) => {
            let part = |(i, value)| whole(value, None, &below(setting, i), contents);
            Ok(Value::Array(*tag, list.iter().enumerate().map(part).collect::<Result<_, _>>()?))
        }
        _ => Ok(value.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What becomes of `settings` where a file and a secret say `text`.
    fn read(settings: &str, text: &str) -> Result<Option<Value>, String> {
        let contents = Contents::from([
            (SecretSource::File("/secret".into()), text.into()),
            (SecretSource::Aws("usher/db".to_owned()), text.into()),
        ]);
        let defaults = "{postgres = {password = \"\"}, draw = {keys = []}, log = {partitions = 16}}";
        let (settings, defaults) = (settings.parse().unwrap(), defaults.parse().unwrap());
        let mut places = BTreeSet::new();
        find(&settings, "", &mut places).map_err(|fault| fault.to_string())?;
        filled(&settings, Some(&defaults), "", &contents).map_err(|fault| fault.to_string())
    }

    fn value(text: &str) -> Option<Value> {
        Some(text.parse().unwrap())
    }

    #[test]
    fn a_text_is_taken_as_it_stands_without_the_end_of_its_line() {
        for (text, password) in
            [("12345\n", "12345"), ("true", "true"), (" a b \r\n", " a b "), ("[a]", "[a]")]
        {
            let found = read("{postgres = {password = {file = \"/secret\"}}}", text).unwrap().unwrap();
            assert_eq!(found.find_ref("postgres.password").and_then(Value::as_str), Some(password));
        }
    }

    #[test]
    fn a_part_of_a_secret_in_json_is_named_by_its_key() {
        let setting = "{postgres = {password = {aws_secret = \"usher/db\", key = \"password\"}}}";
        let json = r#"{"username": "usher", "password": "p@ss \"word\"", "port": 5432}"#;
        let found = read(setting, json).unwrap().unwrap();
        assert_eq!(found.find_ref("postgres.password").and_then(Value::as_str), Some("p@ss \"word\""));
        for (text, why) in [("{\"s3cret\": 1}", "there is no `password`"), ("s3cret", "is not a JSON object")]
        {
            let fault = read(setting, text).unwrap_err();
            assert!(fault.starts_with("postgres.password: ") && fault.contains(why), "{fault}");
            assert!(!fault.contains("s3cret"), "{fault}");
        }
    }

    #[test]
    fn a_list_may_stand_elsewhere_and_so_may_texts_in_it() {
        let ring = value("{draw = {keys = [{id = \"a\", secret = \"s\"}]}}");
        for text in [r#"[{"id": "a", "secret": "s"}]"#, r#"[{id = "a", secret = "s"}]"#] {
            assert_eq!(read("{draw = {keys = {file = \"/secret\"}}}", text).unwrap(), ring);
        }
        let within = "{draw = {keys = [{id = \"a\", secret = {file = \"/secret\"}}]}}";
        assert_eq!(read(within, "s").unwrap(), ring);
    }

    #[test]
    fn what_stands_in_the_settings_stays_there() {
        assert_eq!(read("{postgres = {password = \"plain\"}, log = {partitions = 4}}", "").unwrap(), None);
    }

    #[test]
    fn a_place_that_nobody_understands_is_an_error_that_names_the_setting() {
        for table in ["{file = 7}", "{file = \"a\", aws_secret = \"b\"}", "{file = \"a\", name = \"b\"}"] {
            let fault = read(&format!("{{postgres = {{password = {table}}}}}"), "").unwrap_err();
            assert!(fault.starts_with("postgres.password: expected { file"), "{fault}");
        }
    }
}
