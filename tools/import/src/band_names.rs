//! Decides which spellings name the same price band. Price tables and schedules must agree on this, or a showing gets
//! another band's prices.

use usher_halls::internal::name_key;

use crate::prices::normalize_name;

const SEPARATORS: &str = " ,:;/_&·・()[]（）'\"‘’“”";
/// The full stop of an abbreviation, the soft hyphen, zero-width characters and the emoji variation selector.
const IGNORED: &str = ".\u{ad}\u{200b}\u{200c}\u{200d}\u{fe0f}\u{feff}";
const RANGE_MARKS: &str = "-‐‑–—―−－~～〜∼";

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

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::{band_key, loose_band_key};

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
