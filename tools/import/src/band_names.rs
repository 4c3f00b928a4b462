//! Decides which spellings name the same price band. Price tables and schedules must agree on this, or a showing gets
//! another band's prices.

use unicode_normalization::UnicodeNormalization;
use usher_events::venues::name_key;

use crate::prices::{is_band_name, normalize_name};
use crate::sheet::is_hangul;

const SEPARATORS: &str = " ,:;/_&·・()[]（）'\"‘’“”";
/// The full stop of an abbreviation, the soft hyphen, zero-width characters and the emoji variation selector.
const IGNORED: &str = ".\u{ad}\u{200b}\u{200c}\u{200d}\u{fe0f}\u{feff}";
const RANGE_MARKS: &str = "-‐‑–—―−－~～〜∼";

/// A shorter word, as in `Zone A` or `Tier II`, is a label whose every letter counts.
const MIN_MISSPELT_LETTERS: usize = 4;
/// From this length, a word can have two mistakes and still not be another word.
const MIN_LETTERS_FOR_TWO_EDITS: usize = 8;
/// Bounds the cost of a comparison.
const MAX_COMPARED_CHARS: usize = 200;

/// Returns the form in which bands are compared: without case, spaces and separators. Symbols count, as in `★★` or
/// `A*`. So does a dash or tilde that does not join two words, because `~10:00` is the opposite of `10:00~`.
pub(crate) fn band_key(name: &str) -> String {
    let name = name.replace(|c| IGNORED.contains(c), "").replace(|c| RANGE_MARKS.contains(c), "~");
    let name = normalize_name(&name).replace(" ~ ", "~");
    let joins_words = |at: usize| {
        name[..at].ends_with(char::is_alphabetic) && name[at + 1..].starts_with(char::is_alphabetic)
    };
    let is_separator = |at, c| SEPARATORS.contains(c) || (c == '~' && joins_words(at));
    let key = String::from_iter(name.char_indices().filter(|&(at, c)| !is_separator(at, c)).map(|(_, c)| c));
    // A dash alone stands for an empty cell.
    if key.chars().all(|c| c == '~') { String::new() } else { key }
}

/// Like `band_key`, but without symbols, unless the name has nothing else. A schedule's `3-D` means the table's `3D` if
/// no other band has the same key.
pub(crate) fn loose_band_key(name: &str) -> String {
    Some(name_key(name)).filter(|key| !key.is_empty()).unwrap_or_else(|| band_key(name))
}

/// Splits a name at everything but letters, and where Hangul meets another script, as in `R석`.
fn letter_runs(name: &str) -> Vec<String> {
    let chars = Vec::from_iter(normalize_name(name).chars());
    let kind = |c: &char| (c.is_alphabetic(), is_hangul(*c));
    let runs = chars.chunk_by(|one, next| kind(one) == kind(next));
    runs.filter(|run| run[0].is_alphabetic()).map(String::from_iter).collect()
}

/// Returns whether two bands' names differ by a slip of the keyboard, or by the order of their words. Other numbers,
/// symbols or known words make another band: `2D` and `3D`, `★` and `★★`, `월요일` and `일요일`.
pub(crate) fn is_misspelling(one: &str, other: &str) -> bool {
    let marks = |name: &str| band_key(name).replace(char::is_alphabetic, "");
    let is_too_long = |name: &str| name.chars().nth(MAX_COMPARED_CHARS).is_some();
    if is_too_long(one) || is_too_long(other) || marks(one) != marks(other) {
        return false;
    }

    let words_only_in = |name: &str, compared: &str| {
        let shared = letter_runs(compared);
        String::from_iter(letter_runs(name).into_iter().filter(|word| !shared.contains(word)))
    };
    let only_in_one = words_only_in(one, other);
    let only_in_other = words_only_in(other, one);
    let have_same_words = only_in_one.is_empty() && only_in_other.is_empty() && !letter_runs(one).is_empty();
    have_same_words || is_misspelt_word(&only_in_one, &only_in_other)
}

fn is_misspelt_word(one: &str, other: &str) -> bool {
    let is_plural = one.starts_with(other) || other.starts_with(one);
    if is_band_name(one) && is_band_name(other) && !is_plural {
        return false;
    }

    // Decomposed, a Korean syllable has one character for each key that was pressed.
    let one = Vec::from_iter(one.nfd());
    let other = Vec::from_iter(other.nfd());
    let max_edits = if one.len().min(other.len()) < MIN_LETTERS_FOR_TWO_EDITS { 1 } else { 2 };
    one.len().max(other.len()) >= MIN_MISSPELT_LETTERS
        && strsim::generic_damerau_levenshtein(&one, &other) <= max_edits
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::{band_key, is_misspelling, loose_band_key};

    #[test]
    fn a_slip_of_the_keyboard_is_a_misspelling_and_another_word_number_or_label_is_not() {
        let slips = "IMAX Weekend=IMAX Weeknd|Weekend=Wekeend|Weekend=Weekends|IMAX Night=IMX Night|\
            IMAX Weekend=Weekend IMAX|IMAX Weekend=imaxweeknd|Afternoon=Aftrenon|주말 조조=주말 조죠|주말=주멀";
        let others = "Weekend=Weekday|Morning=Evening|Monday=Sunday|Tuesday=Thursday|IMAX Sat=IMAX Sun|Peak=Off-peak|\
            Weekend=IMAX Weekend|Set 1=Set 2|IMAX 2D=IMAX 3D|Zone A=Zone B|Tier II=Tier III|★=★★|Weekend=Weekend+|\
            ~10:00=10:00~|주중=주말|월요일=일요일|아이맥스주중=아이맥스주말|R석할인=S석할인|오전=오후";

        for (pairs, expected) in [(slips, true), (others, false)] {
            for (one, other) in pairs.split('|').map(|pair| pair.split_once('=').unwrap()) {
                assert_eq!(
                    [is_misspelling(one, other), is_misspelling(other, one)],
                    [expected; 2],
                    "{one}, {other}"
                );
            }
        }
    }

    #[test]
    fn bands_differ_by_their_words_symbols_and_open_ends() {
        let cases: Value = serde_json::from_str(include_str!("../../../tests/rules/cases.json")).unwrap();
        for row in cases["band_names"].as_array().unwrap() {
            let key = |field: &str| band_key(row[field].as_str().unwrap());
            assert_eq!(key("one") == key("other"), row["same"], "{row}");

            let loose = |field: &str| loose_band_key(row[field].as_str().unwrap());
            assert_eq!(
                loose("one") == loose("other"),
                *row.get("loosely_same").unwrap_or(&row["same"]),
                "{row}"
            );
        }
    }
}
