//! Which showings are in the same hall.

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

use crate::ids::PlanName;
use crate::plan::Plan;
use crate::venues::{name_key, venue_key};

/// Generic words for a hall. They are ignored, so that `Hall 1`, `Screen 1`, `1관` and `1` name the same hall.
const HALL_WORDS: [&str; 9] = ["", "hall", "screen", "auditorium", "room", "관", "제관", "상영관", "스크린"];

/// A physical hall, identified by the keys of its venue and name. It is not identified by its plan: plans are
/// immutable, so one hall's showings may use several.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct HallKey {
    /// The [`venue_key`].
    pub venue: String,
    /// The [`hall_key`].
    pub hall: String,
}

impl HallKey {
    /// The key of the hall with the name `hall` at `venue`.
    pub fn new(venue: Option<&str>, hall: &str) -> Self {
        Self { venue: venue_key(venue), hall: hall_key(hall) }
    }
}

/// Like `name_key`, but gives the same key to all spellings of a numbered hall, such as `Screen 1` and `1관`.
pub fn hall_key(name: &str) -> String {
    // Korean keyboards and spreadsheets also produce full-width digits.
    let name = &String::from_iter(name.nfkc());
    let key = name_key(name);
    let numbers: Vec<_> = name.split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty()).collect();
    match numbers[..] {
        [number] if HALL_WORDS.contains(&key.replace(number, "").as_str()) => {
            format!("hall{}", number.trim_start_matches('0'))
        }
        // Append the name's numbers with spaces between them, because `name_key` alone makes `1-1` equal to `11`.
        [_, _, ..] => format!("{key} {}", numbers.join(" ")),
        _ => key,
    }
}

/// Returns the name of a plan's hall, or else the plan's own.
pub fn hall_name<'a>(name: &'a PlanName, plan: &'a Plan) -> &'a str {
    Some(plan.seating.name.trim()).filter(|hall| !hall.is_empty()).unwrap_or(name.as_str())
}
