//! Finds the film in a showing's title.

use usher_events::venues::name_key;

use crate::names::tidy;

/// The words that say how a film is shown, separated by spaces.
pub const FORMAT_WORDS: &str = "2d 3d 4d 4dx imax screenx dolby atmos 35mm 70mm digital sub subs subbed subtitled dub \
    dubbed ov omu 자막 더빙 디지털 한글자막 영어자막 우리말 아이맥스";

const BRACKETS: [(char, char); 3] = [('(', ')'), ('[', ']'), ('（', '）')];

/// Returns `title` without a final bracket that has only format words: `Dune (3D 자막)` becomes `Dune`.
pub fn without_format(title: &str) -> &str {
    let title = title.trim();
    let parts = BRACKETS.iter().find_map(|(open, close)| title.strip_suffix(*close)?.rsplit_once(*open));

    match parts {
        Some((film, bracket)) if !film.is_empty() && has_only_format_words(bracket) => film.trim_end(),
        _ => title,
    }
}

fn has_only_format_words(text: &str) -> bool {
    let text = tidy(text);
    let mut words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).peekable();

    words.peek().is_some() && words.all(|word| FORMAT_WORDS.split(' ').any(|known| known == name_key(word)))
}

/// Whether a title names a hall instead of a film, as `Hall 1, 19:00` does.
pub fn names_hall(title: &str, hall: &str) -> bool {
    let title = tidy(title).to_lowercase();
    let hall = tidy(hall).to_lowercase();

    mentions(&title, &hall) || mentions(&hall, &title)
}

/// Whether `text` contains `part` as whole words. Korean is often written without spaces, so only digits and letters with
/// case continue a word.
fn mentions(text: &str, part: &str) -> bool {
    // Otherwise hall `2` would be found in `Dune 2`.
    if part.chars().count() <= 1 || part.chars().all(char::is_numeric) {
        return text == part;
    }

    let continues = |c: char| c.is_numeric() || c.is_lowercase();
    let are_joined = |before: &str, after: &str| before.ends_with(continues) && after.starts_with(continues);
    text.match_indices(part)
        .any(|(at, _)| !are_joined(&text[..at], part) && !are_joined(part, &text[at + part.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_final_bracket_of_format_words_is_not_part_of_the_film() {
        for title in ["Dune (2D)", "Dune(IMAX 3D) ", "Dune [ScreenX]", "Dune（4DX·자막）", "Dune (3D+Atmos)"]
        {
            assert_eq!(without_format(title), "Dune");
        }
    }

    #[test]
    fn other_brackets_are_part_of_the_film() {
        for title in ["Dune (1984)", "Dune (3D, extended)", "Dune ()", "(3D)", "(500) Days", "Dune (3D) live"]
        {
            assert_eq!(without_format(title), title);
        }
    }

    #[test]
    fn a_title_names_a_hall_only_in_whole_words() {
        for (title, hall, expected) in [
            ("Hall 1, 19:00", "hall 1", true),
            ("강남1관 19:00", "1관", true),
            ("Hall 1", "Gangnam, Hall 1", true),
            ("Hall 12", "Hall 1", false),
            ("Dune 2", "2", false),
            ("Halloween", "Hall", false),
        ] {
            assert_eq!(names_hall(title, hall), expected, "{title}");
        }
    }
}
