//! Secret references in the settings: `{ file = "..." }` or `{ aws_secret = "..." }`, each with an optional
//! `key` into a JSON secret.

use std::collections::BTreeSet;
use std::path::PathBuf;

use figment::value::{Dict, Value};
use secrecy::ExposeSecret;

use super::SecretContents;

/// The location of a referenced secret.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SecretSource {
    File(PathBuf),
    /// A secret of AWS Secrets Manager, by name or ARN.
    Aws(String),
}

/// A setting's secret reference is malformed or cannot be resolved.
#[derive(Debug, thiserror::Error)]
#[error("{setting}: {cause}")]
pub struct SecretReferenceError {
    setting: String,
    cause: ReferenceError,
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

/// A reference to a secret, written in place of a setting's value.
#[derive(Debug)]
pub(crate) struct SecretReference {
    source: SecretSource,
    /// The field to extract, if the secret is a JSON object.
    key: Option<String>,
}

const FILE_FIELD: &str = "file";
const AWS_FIELD: &str = "aws_secret";
const KEY_FIELD: &str = "key";

impl SecretReference {
    /// Whether `value` is a secret reference: a table with a `file` or `aws_secret` key, which no ordinary
    /// setting has.
    pub(crate) fn is_reference(value: &Value) -> bool {
        value.as_dict().is_some_and(|table| table.contains_key(FILE_FIELD) || table.contains_key(AWS_FIELD))
    }

    /// Parses `value` as a reference. Returns `None` if it is a plain setting.
    fn parse(value: &Value) -> Option<Result<Self, ReferenceError>> {
        let table = value.as_dict().filter(|_| Self::is_reference(value))?;
        Some(Self::from_table(table).ok_or(ReferenceError::Malformed))
    }

    fn from_table(table: &Dict) -> Option<Self> {
        let text = |name: &str| table.get(name).map(|value| value.as_str().map(str::to_owned));
        let source = match (text(FILE_FIELD), text(AWS_FIELD)) {
            (Some(path), None) => SecretSource::File(path?.into()),
            (None, Some(name)) => SecretSource::Aws(name?),
            _ => return None,
        };
        let key = match text(KEY_FIELD) {
            Some(key) => Some(key?),
            None => None,
        };
        let known = 1 + usize::from(key.is_some());
        (table.len() == known).then_some(Self { source, key })
    }

    /// Resolves the reference from `contents`, to a value of the same type as `default`.
    fn resolve(&self, default: Option<&Value>, contents: &SecretContents) -> Result<Value, ReferenceError> {
        let text = contents.get(&self.source).ok_or(ReferenceError::NotFetched)?.expose_secret();
        let part = match &self.key {
            Some(key) => &json_field(text, key)?,
            // Strip the trailing newline that editors add.
            None => text.strip_suffix('\n').map_or(text, |line| line.strip_suffix('\r').unwrap_or(line)),
        };
        match default {
            None | Some(Value::String(..)) => Ok(part.into()),
            // Parse a non-text setting as JSON, or else in the syntax of environment variables.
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

/// Returns the value of `key` in a JSON object.
fn json_field(json: &str, key: &str) -> Result<String, ReferenceError> {
    // Omit the parse error, because it could reveal part of the secret.
    let object: serde_json::Map<String, serde_json::Value> =
        serde_json::from_str(json).map_err(|_| ReferenceError::NotAnObject(key.to_owned()))?;
    match object.get(key) {
        Some(serde_json::Value::String(text)) => Ok(text.clone()),
        Some(value) => Ok(value.to_string()),
        None => Err(ReferenceError::MissingKey(key.to_owned())),
    }
}

fn child_path(setting: &str, key: impl std::fmt::Display) -> String {
    if setting.is_empty() { key.to_string() } else { format!("{setting}.{key}") }
}

/// Collects the files and AWS secrets that `value` refers to, at any depth. `setting` is its name, for error messages.
pub(super) fn collect_sources(
    value: &Value,
    setting: &str,
    sources: &mut BTreeSet<SecretSource>,
) -> Result<(), SecretReferenceError> {
    if let Some(reference) = SecretReference::parse(value) {
        let reference =
            reference.map_err(|cause| SecretReferenceError { setting: setting.to_owned(), cause })?;
        sources.insert(reference.source);
        return Ok(());
    }
    match value {
        Value::Dict(_, table) => table
            .iter()
            .try_for_each(|(key, value)| collect_sources(value, &child_path(setting, key), sources)),
        Value::Array(_, list) => list
            .iter()
            .enumerate()
            .try_for_each(|(i, value)| collect_sources(value, &child_path(setting, i), sources)),
        _ => Ok(()),
    }
}

/// Returns the parts of `value` that contain references, resolved; `None` if there are none. Lists are
/// returned whole, because a settings layer replaces a list as a whole.
pub(super) fn resolved_overrides(
    value: &Value,
    default: Option<&Value>,
    setting: &str,
    contents: &SecretContents,
) -> Result<Option<Value>, SecretReferenceError> {
    match value {
        Value::Dict(_, table) if !SecretReference::is_reference(value) => {
            let mut parts = Dict::new();
            for (key, value) in table {
                let default = default.and_then(|default| default.as_dict()?.get(key));
                if let Some(part) = resolved_overrides(value, default, &child_path(setting, key), contents)? {
                    parts.insert(key.clone(), part);
                }
            }
            Ok((!parts.is_empty()).then(|| parts.into()))
        }
        _ => {
            let mut sources = BTreeSet::new();
            collect_sources(value, setting, &mut sources)?;
            if sources.is_empty() {
                Ok(None)
            } else {
                resolve_all(value, default, setting, contents).map(Some)
            }
        }
    }
}

/// Returns all of `value`, with its references resolved.
fn resolve_all(
    value: &Value,
    default: Option<&Value>,
    setting: &str,
    contents: &SecretContents,
) -> Result<Value, SecretReferenceError> {
    if let Some(reference) = SecretReference::parse(value) {
        let value = reference.and_then(|reference| reference.resolve(default, contents));
        return value.map_err(|cause| SecretReferenceError { setting: setting.to_owned(), cause });
    }
    match value {
        Value::Dict(tag, table) => {
            let part = |(key, value): (&String, &Value)| {
                Ok((key.clone(), resolve_all(value, None, &child_path(setting, key), contents)?))
            };
            Ok(Value::Dict(*tag, table.iter().map(part).collect::<Result<_, _>>()?))
        }
        Value::Array(tag, list) => {
            let part = |(i, value)| resolve_all(value, None, &child_path(setting, i), contents);
            Ok(Value::Array(*tag, list.iter().enumerate().map(part).collect::<Result<_, _>>()?))
        }
        _ => Ok(value.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Resolves `settings` when both the referenced file and the AWS secret contain `text`.
    fn resolve_settings(settings: &str, text: &str) -> Result<Option<Value>, String> {
        let contents = SecretContents::from([
            (SecretSource::File("/secret".into()), text.into()),
            (SecretSource::Aws("usher/db".to_owned()), text.into()),
        ]);
        let defaults = "{postgres = {password = \"\"}, draw = {keys = []}, log = {partitions = 16}}";
        let (settings, defaults) = (settings.parse().unwrap(), defaults.parse().unwrap());
        let mut sources = BTreeSet::new();
        collect_sources(&settings, "", &mut sources).map_err(|fault| fault.to_string())?;
        resolved_overrides(&settings, Some(&defaults), "", &contents).map_err(|fault| fault.to_string())
    }

    fn parse_settings(text: &str) -> Option<Value> {
        Some(text.parse().unwrap())
    }

    #[test]
    fn a_text_secret_is_used_verbatim_without_its_trailing_newline() {
        for (text, password) in
            [("12345\n", "12345"), ("true", "true"), (" a b \r\n", " a b "), ("[a]", "[a]")]
        {
            let found =
                resolve_settings("{postgres = {password = {file = \"/secret\"}}}", text).unwrap().unwrap();
            assert_eq!(found.find_ref("postgres.password").and_then(Value::as_str), Some(password));
        }
    }

    #[test]
    fn a_key_selects_one_field_of_a_json_secret() {
        let setting = "{postgres = {password = {aws_secret = \"usher/db\", key = \"password\"}}}";
        let json = r#"{"username": "usher", "password": "p@ss \"word\"", "port": 5432}"#;
        let found = resolve_settings(setting, json).unwrap().unwrap();
        assert_eq!(found.find_ref("postgres.password").and_then(Value::as_str), Some("p@ss \"word\""));
        for (text, why) in [("{\"s3cret\": 1}", "there is no `password`"), ("s3cret", "is not a JSON object")]
        {
            let fault = resolve_settings(setting, text).unwrap_err();
            assert!(fault.starts_with("postgres.password: ") && fault.contains(why), "{fault}");
            assert!(!fault.contains("s3cret"), "{fault}");
        }
    }

    #[test]
    fn a_whole_list_or_a_value_inside_it_can_be_a_secret_reference() {
        let ring = parse_settings("{draw = {keys = [{id = \"a\", secret = \"s\"}]}}");
        for text in [r#"[{"id": "a", "secret": "s"}]"#, r#"[{id = "a", secret = "s"}]"#] {
            assert_eq!(resolve_settings("{draw = {keys = {file = \"/secret\"}}}", text).unwrap(), ring);
        }
        let within = "{draw = {keys = [{id = \"a\", secret = {file = \"/secret\"}}]}}";
        assert_eq!(resolve_settings(within, "s").unwrap(), ring);
    }

    #[test]
    fn settings_without_references_produce_no_overrides() {
        assert_eq!(
            resolve_settings("{postgres = {password = \"plain\"}, log = {partitions = 4}}", "").unwrap(),
            None
        );
    }

    #[test]
    fn a_malformed_secret_reference_is_reported_with_its_setting() {
        for table in ["{file = 7}", "{file = \"a\", aws_secret = \"b\"}", "{file = \"a\", name = \"b\"}"] {
            let fault = resolve_settings(&format!("{{postgres = {{password = {table}}}}}"), "").unwrap_err();
            assert!(fault.starts_with("postgres.password: expected { file"), "{fault}");
        }
    }
}
