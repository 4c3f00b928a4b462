//! Reads from a showing's title which film it is, if any.

use serde::Deserialize;
use usher_events::film::film_key;
use usher_events::venues::name_key;
use usher_halls::{names_hall, without_format};

/// The formats that halls are named after.
const HALL_FORMATS: [&str; 10] =
    ["2d", "3d", "4d", "imax", "screenx", "dolby", "atmos", "35mm", "70mm", "아이맥스"];

/// Identifies a title in all its formats and spellings. A title and the key itself give the same key.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(from = "String")]
pub(crate) struct TitleKey(pub(super) String);

impl From<String> for TitleKey {
    fn from(mut title: String) -> Self {
        // Removing the spaces can reveal another format, as in `Dune (Screen X)`.
        loop {
            let key = film_key(film_title(&title));
            if key == title {
                return Self(key);
            }
            title = key;
        }
    }
}

/// Returns a showing's title without the brackets at its end that name formats.
pub(crate) fn film_title(mut title: &str) -> &str {
    while without_format(title) != title {
        title = without_format(title);
    }
    title
}

/// Whether a showing is named after its hall instead of a film, as `Hall 1, 19:00` is.
///
/// A film's title can mention a hall that is named after its format, as `Dune (IMAX)` does. Such a hall counts only by
/// itself or with a time of day, as in `IMAX, 19:00`.
pub(super) fn is_named_after_hall(title: &str, hall: &str) -> bool {
    if !mentions_format(hall) {
        return names_hall(title, hall);
    }

    let before_bracket = title.split(['(', '[', '（']).next().unwrap_or(title);
    let is_part_of_hall = name_key(hall).contains(&name_key(title));
    (is_part_of_hall && names_hall(title, hall))
        || (has_time(before_bracket) && names_hall(before_bracket, hall))
}

fn mentions_format(hall: &str) -> bool {
    let hall = hall.to_lowercase();
    HALL_FORMATS.iter().any(|format| hall.contains(format))
}

fn has_time(text: &str) -> bool {
    text.match_indices([':', '시']).any(|(at, mark)| {
        let is_digit = |c: char| c.is_ascii_digit();
        text[..at].ends_with(is_digit) && (mark == "시" || text[at + 1..].starts_with(is_digit))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::is_named_after_hall;

    #[test]
    fn a_title_names_either_its_hall_or_a_film() {
        let cases: Value = serde_json::from_str(include_str!("../../../tests/rules/cases.json")).unwrap();

        for row in cases["hall_titles"].as_array().unwrap() {
            let text = |field: &str| row[field].as_str().unwrap();
            assert_eq!(is_named_after_hall(text("title"), text("hall")), row["names_hall"], "{row}");
        }
    }
}
