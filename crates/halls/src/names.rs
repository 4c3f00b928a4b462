//! Writes the names of halls and venues.

use usher_events::text;

/// Returns `text` in Unicode NFC, with single spaces.
pub fn tidy(text: &str) -> String {
    let mut text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    text::normalize(&mut text);
    text
}

/// A physical hall, identified by its normalised venue and name. It is not identified by its plan: plans are
/// immutable, so one hall's showings may use several.
pub type Room = (String, String);

/// Names a hall for people, as in `Star Cinema · Hall 1`.
pub fn place_name(venue: Option<&String>, hall: &str) -> String {
    venue.map_or_else(|| hall.to_owned(), |venue| format!("{venue} · {hall}"))
}
