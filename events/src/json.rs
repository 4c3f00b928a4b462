//! Reads the JSON that users supply: request bodies, plans and drafts.
//!
//! Nothing here builds a [`serde_json::Value`], which can take 85 times the size of its text.

mod guarded;
mod syntax;
#[cfg(test)]
mod tests;

use std::fmt;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use self::guarded::Guard;
pub use self::syntax::check_syntax;
use crate::text::{shorten_path, shorten_quotes};

/// A document of at most this size cannot take much memory, so it is first read without the slower guard.
const MAX_UNGUARDED_BYTES: usize = 256 * 1024;

/// Why a document cannot be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub struct JsonError {
    /// The path of the invalid field, such as `seats[1]`. Empty for the document itself.
    pub path: String,
    /// What is wrong. It quotes only the start of a long value.
    pub problem: String,
    /// The line and column, if they are known.
    pub position: Option<(usize, usize)>,
    /// Whether the text is not JSON at all, as opposed to JSON with a wrong value.
    pub is_malformed: bool,
}

impl JsonError {
    fn new(path: &str, error: &serde_json::Error) -> Self {
        let message = shorten_quotes(error);
        let suffix = format!(" at line {} column {}", error.line(), error.column());
        Self {
            path: if path == "." { String::new() } else { shorten_path(path) },
            problem: message.strip_suffix(&suffix).unwrap_or(&message).to_owned(),
            position: (error.line() > 0).then_some((error.line(), error.column())),
            is_malformed: !error.is_data(),
        }
    }

    /// The problem, with its line and column.
    pub fn detail(&self) -> String {
        match self.position {
            Some((line, column)) => format!("{} at line {line} column {column}", self.problem),
            None => self.problem.clone(),
        }
    }

    /// Whether this error reports that the field of the earlier error `null` is missing.
    fn is_missing(&self, null: &Self) -> bool {
        let field = self.problem.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`'));
        field.is_some_and(|field| null.path == join_path(&self.path, field))
    }
}

impl fmt::Display for JsonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.path.is_empty() && !self.is_malformed {
            write!(f, "{}: ", self.path)?;
        }
        f.write_str(&self.detail())
    }
}

/// A value in which null is never read as omitted, such as a seating plan: a null coordinate is an error in its file.
#[derive(Debug, Deserialize)]
pub struct Strict<T>(pub T);

/// Reads a document, in memory that is a small multiple of its size.
///
/// Generated clients send null for every field that was not set, so a null field counts as omitted, unless its type
/// gives null a meaning. Null remains an error in a required field, a list, a map and a newtype such as [`Strict`].
pub fn read<T: DeserializeOwned>(json: &[u8]) -> Result<T, JsonError> {
    if json.len() <= MAX_UNGUARDED_BYTES
        && let Ok(value) = serde_json::from_slice(json)
    {
        return Ok(value);
    }

    // Serde does not reveal whether a field accepts null until it has read the key, when the field can no longer be
    // skipped. So each field that refuses null costs a pass. The types bound their number, not the input.
    let guard = Guard::new(json);
    let mut refused_nulls = Vec::new();
    loop {
        let mut deserializer = serde_json::Deserializer::from_slice(json);
        let error = match serde_path_to_error::deserialize(guard.start_pass(&mut deserializer)) {
            Ok(value) => return deserializer.end().map(|()| value).map_err(|it| JsonError::new("", &it)),
            Err(error) => JsonError::new(&error.path().to_string(), error.inner()),
        };
        if guard.omitted_count() == refused_nulls.len() {
            return Err(refused_nulls.into_iter().find(|null| error.is_missing(null)).unwrap_or(error));
        }
        refused_nulls.push(error);
    }
}

/// The text of each item of the array `json`. Other values have none, and the items end where the text is malformed.
pub(crate) fn items(json: &str) -> impl Iterator<Item = &str> {
    children(json, '[')
}

/// The name and the value's text of each member of the object `json`. Other values have none, and the members end
/// where the text is malformed.
pub fn members(json: &str) -> impl Iterator<Item = (String, &str)> {
    let mut texts = children(json, '{');
    std::iter::from_fn(move || Some((serde_json::from_str(texts.next()?).ok()?, texts.next()?)))
}

/// The text of the member `name` of the object `json`.
pub fn member<'a>(json: &'a str, name: &str) -> Option<&'a str> {
    members(json).find(|(other, _)| other == name).map(|(_, value)| value)
}

fn children(json: &str, opening_bracket: char) -> impl Iterator<Item = &str> {
    let mut rest = json.trim_start().strip_prefix(opening_bracket).unwrap_or_default();
    std::iter::from_fn(move || {
        let child = <&RawValue>::deserialize(&mut serde_json::Deserializer::from_str(rest)).ok()?.get();
        let after = rest.trim_start().get(child.len()..)?;
        rest = after.trim_start().strip_prefix([',', ':']).unwrap_or_default();
        Some(child)
    })
}

pub(crate) fn join_path(path: &str, field: &str) -> String {
    let separator = if path.is_empty() || field.is_empty() { "" } else { "." };
    format!("{path}{separator}{field}")
}
