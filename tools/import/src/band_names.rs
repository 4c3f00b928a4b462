//! Decides which spellings name the same price band. Price tables and schedules must agree on this, or a showing gets
//! another band's prices.

use usher_events::text;

const SEPARATORS: &str = ".,:;/_&·・()[]（）'\"‘’“”";
/// The soft hyphen, zero-width characters and the emoji variation selector.
const INVISIBLE: &str = "\u{ad}\u{200b}\u{200c}\u{200d}\u{fe0f}\u{feff}";
const RANGE_MARKS: &str = "-‐‑–—―−－~～〜∼";

/// Returns the form in which bands are compared: without case, spaces and separators. Symbols count, as in `★★` or
/// `A*`. So does a dash or tilde at either end, because `~10:00` is the opposite of `10:00~`.
pub(crate) fn band_key(name: &str) -> String {
    let mut name = name.to_lowercase();
    text::normalize(&mut name);
    name.retain(|c| !(c.is_whitespace() || SEPARATORS.contains(c) || INVISIBLE.contains(c)));
    let is_range_mark = |c| RANGE_MARKS.contains(c);
    let middle = name.replace(is_range_mark, "");
    let mark = |is_open: bool| if is_open && !middle.is_empty() { "~" } else { "" };
    [mark(name.starts_with(is_range_mark)), &middle, mark(name.ends_with(is_range_mark))].concat()
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::band_key;

    #[test]
    fn bands_differ_by_their_words_symbols_and_open_ends() {
        let cases: Value = serde_json::from_str(include_str!("../../../tests/rules/cases.json")).unwrap();
        for row in cases["band_names"].as_array().unwrap() {
            let key = |field: &str| band_key(row[field].as_str().unwrap());
            assert_eq!(key("one") == key("other"), row["same"], "{row}");
        }
    }
}
