//! Compares the names of halls, venues and films, and derives ids from them.

use std::collections::HashSet;

pub(super) use usher_halls::{hall_key, name_key, tidy};

/// The maximum length of the part of an id that is derived from a name. It leaves room in a 64-character id for a date,
/// a time and a counter.
const MAX_SLUG_CHARS: usize = 40;

/// Returns whether `name` has a word for a hall and a number, as `Screen 1` and `1관` do.
pub(super) fn is_numbered_hall(name: &str) -> bool {
    name.contains(char::is_alphabetic)
        && hall_key(name).strip_prefix("hall").is_some_and(|number| number.parse::<u16>().is_ok())
}

/// Returns a plan name for a hall, such as `gangnam-hall-1`.
pub(super) fn hall_slug(venue: Option<&str>, name: &str) -> String {
    let prefix = if name.contains(|c: char| c.is_ascii_alphabetic()) { "" } else { "hall" };
    let text = format!("{} {prefix} {name}", venue.unwrap_or_default()).to_lowercase();
    let words: Vec<_> =
        text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
    shortened(&words.join("-")).to_owned()
}

/// Shortens an id so that a suffix fits. The id has not been validated yet, so it may not be ASCII.
pub(super) fn shortened(id: &str) -> &str {
    id[..id.floor_char_boundary(MAX_SLUG_CHARS)].trim_end_matches('-')
}

/// Returns `preferred`, with a numeric suffix if it is already in `taken`, and adds the result to `taken`.
pub(super) fn unique_id(preferred: &str, taken: &mut HashSet<String>) -> String {
    let mut id = preferred.to_owned();
    let mut count = 1;
    while !taken.insert(id.clone()) {
        count += 1;
        id = format!("{preferred}-{count}");
    }
    id
}
