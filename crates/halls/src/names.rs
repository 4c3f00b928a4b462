//! Compares the names of halls and venues.

use usher_events::ids::PlanName;
use usher_events::plan::Plan;
use usher_events::text;
pub use usher_events::venues::name_key;

/// Generic words for a hall. They are ignored, so that `Hall 1`, `Screen 1`, `1관` and `1` name the same hall.
const HALL_WORDS: [&str; 9] = ["", "hall", "screen", "auditorium", "room", "관", "제관", "상영관", "스크린"];

/// Returns `text` in Unicode NFC, with single spaces.
pub fn tidy(text: &str) -> String {
    let mut text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    text::normalize(&mut text);
    text
}

/// Like `name_key`, but gives the same key to all spellings of a numbered hall, such as `Screen 1` and `1관`.
pub fn hall_key(name: &str) -> String {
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

/// A physical hall, identified by its normalised venue and name. It is not identified by its plan: plans are
/// immutable, so one hall's showings may use several.
pub type Room = (String, String);

pub fn venue_key(venue: Option<&String>) -> String {
    venue.map(|venue| name_key(venue)).unwrap_or_default()
}

/// Names a hall for people, as in `Star Cinema · Hall 1`.
pub fn place_name(venue: Option<&String>, hall: &str) -> String {
    venue.map_or_else(|| hall.to_owned(), |venue| format!("{venue} · {hall}"))
}

/// Returns the name of a plan's hall, or else the plan's own.
pub fn hall_name<'a>(name: &'a PlanName, plan: &'a Plan) -> &'a str {
    Some(plan.seating.name.trim()).filter(|hall| !hall.is_empty()).unwrap_or(name.as_str())
}
