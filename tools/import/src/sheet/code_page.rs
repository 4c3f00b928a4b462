//! Decodes tables that are not Unicode. Excel saves plain CSV in the code page of Windows, and does not name it.
//!
//! chardetng ranks the encodings. It always names one, and a table may have a single word outside ASCII, so its choice
//! counts only if the text is also plausible in that language.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{BIG5, EUC_KR, Encoding, GBK, SHIFT_JIS, WINDOWS_1252};

/// Limits the time that detection takes for a large table.
const MAX_SAMPLE_BYTES: usize = 64 * 1024;
/// Fewer distinct characters of a script can be a coincidence.
const MIN_DISTINCT_CHARS: usize = 4;
/// How many distinct syllables show that a text is Korean although chardetng ranks another encoding first.
const MIN_SYLLABLES_TO_OVERRULE: usize = 6;
/// Headings that show a table to be Korean, however little other Hangul it has.
const KOREAN_HEADINGS: [&str; 8] = ["좌석", "등급", "구분", "요금", "가격", "영화", "제목", "상영관"];
/// Signs of Windows-1252 that are not letters in other Latin code pages.
const COMMON_SIGNS: &str = "€£–—’°·\u{a0}";
/// Signs that count as Western only if chardetng agrees.
const RARE_SIGNS: &str = "¥¢‘‚“”„«»…•§©®™×½²´¡¿";
/// German shares its low quotation mark with the languages of other code pages.
const GERMAN_ALPHABET: &str = "äöüßé";
/// The accented letters of each language that is written in Windows-1252.
const WESTERN_ALPHABETS: [&str; 9] = [
    "àâæçéèêëîïôœùûüÿ",
    GERMAN_ALPHABET,
    "äöåéšž",
    "áéíóúüñªº",
    "áàâãçéêíóôõúüªº",
    "àèéìíòóùúïüç",
    "æøåéèêóòô",
    "áéíóúýþæðö",
    "áéèëíïóöúü",
];

/// Returns the text of a Korean (CP949), Japanese (CP932) or Western (Windows-1252) table, or `None` if the bytes do
/// not show which it is.
pub(super) fn decode(bytes: &[u8]) -> Option<String> {
    let sample = Sample::new(bytes);
    let encoding = if sample.is_korean() {
        EUC_KR
    } else if sample.is_japanese() {
        SHIFT_JIS
    } else if sample.is_western() {
        WINDOWS_1252
    } else {
        return None;
    };
    decode_as(encoding, bytes)
}

/// Returns the Korean and the Western reading of a table that [`decode`] refused. The caller must verify them.
pub(super) fn unverified_readings(bytes: &[u8]) -> impl Iterator<Item = String> {
    let korean = decode_as(EUC_KR, bytes);

    // The Western reading would garble a unit in a Korean heading, which would then be ignored.
    let has_unit = korean.as_ref().is_some_and(|text| text.contains(['원', '천', '만']));
    let western = (!has_unit).then(|| WINDOWS_1252.decode(bytes).0.into_owned());
    korean.into_iter().chain(western)
}

fn decode_as(encoding: &'static Encoding, bytes: &[u8]) -> Option<String> {
    let text = encoding.decode_without_bom_handling_and_without_replacement(bytes)?;
    let is_unassigned = |c: char| matches!(c, '\u{80}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}');
    (!text.contains(is_unassigned)).then(|| text.into_owned())
}

fn distinct_non_ascii(text: &str) -> BTreeSet<char> {
    text.chars().filter(|c| !c.is_ascii()).collect()
}

/// Returns the two bytes of a character in an East Asian encoding.
fn byte_pair(encoding: &'static Encoding, c: char) -> Option<[u8; 2]> {
    encoding.encode(&c.to_string()).0.as_ref().try_into().ok()
}

/// Whether `c` is one of the 2,350 syllables of KS X 1001, which cover nearly all Korean text.
fn is_common_syllable(c: char) -> bool {
    matches!(byte_pair(EUC_KR, c), Some([0xb0..=0xc8, 0xa1..=0xfe]))
}

/// Whether `c` is a Hanja, or a syllable that CP949 adds to KS X 1001.
fn is_rare_in_korean(c: char) -> bool {
    !c.is_ascii() && !matches!(byte_pair(EUC_KR, c), Some([0xa1..=0xc8, 0xa1..=0xfe]))
}

fn is_hanja(c: char) -> bool {
    matches!(byte_pair(EUC_KR, c), Some([0xca..=0xfd, _]))
}

/// Whether `c` is a sign, a kana or an everyday kanji.
fn is_common_in_japanese(c: char) -> bool {
    matches!(byte_pair(SHIFT_JIS, c), Some([0x81..=0x98, _]))
}

/// Whether one Western language has all letters of `word`. None has those of `Pøízemí`, which is Czech `Přízemí`.
fn is_western_word(word: &str) -> bool {
    distinct_non_ascii(word).len() <= 1
        || WESTERN_ALPHABETS.iter().any(|alphabet| is_written_in(alphabet, word))
}

fn is_written_in(alphabet: &str, text: &str) -> bool {
    text.to_lowercase().chars().all(|c| c.is_ascii() || !c.is_alphabetic() || alphabet.contains(c))
}

/// Korean `1관` would be `1°ü`.
fn has_accent_after_degree(text: &str) -> bool {
    text.split('°').skip(1).any(|rest| rest.starts_with(|c: char| !c.is_ascii() && c.is_alphabetic()))
}

/// Whether at most two characters in a row match. Words of other scripts have more.
fn has_short_runs(text: &str, is_match: impl Fn(char) -> bool) -> bool {
    text.split(|c| !is_match(c)).all(|run| run.chars().count() <= 2)
}

/// A table's cells that are not ASCII. Each counts once, because a category on every line is still only one word.
struct Sample {
    bytes: Vec<u8>,
    /// The encoding that chardetng ranks first.
    best: &'static Encoding,
}

impl Sample {
    fn new(table: &[u8]) -> Self {
        // No encoding uses these bytes within a character.
        let cells = table.split(|byte| b",;\t\r\n".contains(byte));
        let mut seen = BTreeSet::new();
        let mut bytes = vec![b'\n'];
        for cell in cells.filter(|cell| !cell.is_ascii() && seen.insert(*cell)) {
            bytes.extend(cell);
            bytes.push(b'\n');
            if bytes.len() > MAX_SAMPLE_BYTES {
                break;
            }
        }

        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(&bytes, true);
        Self { bytes, best: detector.guess(None, Utf8Detection::Deny) }
    }

    fn is_korean(&self) -> bool {
        let Some(text) = decode_as(EUC_KR, &self.bytes) else { return false };
        if !text.contains(is_rare_in_korean) {
            return !self.is_portuguese_in_capitals();
        }

        // Other languages can be valid CP949, but then hardly a word consists of common syllables.
        let words = text.split(|c: char| c.is_ascii() || !c.is_alphabetic());
        let (plain, others): (BTreeSet<_>, _) = words.partition(|word| word.chars().all(is_common_syllable));
        if KOREAN_HEADINGS.iter().any(|heading| plain.contains(heading)) {
            return true;
        }
        let syllables = distinct_non_ascii(&String::from_iter(plain)).len();

        let could_be_chinese = text.contains(is_hanja) || self.best == BIG5;
        if !could_be_chinese && decode_as(SHIFT_JIS, &self.bytes).is_none() {
            return text.contains(is_common_syllable) && (self.best == EUC_KR || syllables > 0);
        }

        // chardetng takes Korean with several Hanja for Chinese, in which Hanja and syllables would share words.
        let mixed = others.iter().filter(|word| word.contains(is_common_syllable) && word.contains(is_hanja));
        let needed = if self.best == EUC_KR { MIN_DISTINCT_CHARS } else { MIN_SYLLABLES_TO_OVERRULE };
        syllables >= needed * (1 + mixed.count())
    }

    /// `ÇÃ` and `ÇÕ` are the only pairs of Western letters that are both frequent and a common Korean syllable.
    fn is_portuguese_in_capitals(&self) -> bool {
        let text = decode_as(WINDOWS_1252, &self.bytes);
        text.is_some_and(|text| text.replace("ÇÃO", "").replace("ÇÕES", "").is_ascii())
    }

    fn is_japanese(&self) -> bool {
        let text = decode_as(SHIFT_JIS, &self.bytes).unwrap_or_default();
        let common = distinct_non_ascii(&text).into_iter().filter(|c| is_common_in_japanese(*c));
        self.best == SHIFT_JIS && common.count() >= MIN_DISTINCT_CHARS
    }

    fn is_western(&self) -> bool {
        let Some(text) = decode_as(WINDOWS_1252, &self.bytes) else { return false };
        let is_plain = |c: char| c.is_ascii() || c.is_alphabetic() || COMMON_SIGNS.contains(c);
        let is_ranked_first = decode_as(self.best, &self.bytes).as_ref() == Some(&text);
        let has_western_words = text.split(|c: char| !c.is_alphabetic()).all(is_western_word);

        // chardetng often takes a few Western words for another Latin language, so it cannot refuse them alone.
        if text.chars().all(is_plain) && has_short_runs(&text, |c| !c.is_ascii()) {
            return (is_ranked_first || has_western_words)
                && !self.could_be_japanese(&text)
                && !has_accent_after_degree(&text);
        }

        // Nearly any text with two bytes for each character is valid GBK.
        is_ranked_first
            && has_western_words
            && (!text.contains('„') || is_written_in(GERMAN_ALPHABET, &text))
            && has_short_runs(&text, |c| !c.is_ascii() && c.is_alphabetic())
            && text.chars().all(|c| is_plain(c) || RARE_SIGNS.contains(c))
            && decode_as(GBK, &self.bytes).is_none()
    }

    /// A kanji can look like Western letters: `2階` like `2ŠK`. The reverse puts the kanji inside a Latin word, as in
    /// `Œuvre`, or comes from an apostrophe or a dash.
    fn could_be_japanese(&self, western: &str) -> bool {
        let Some(text) = decode_as(SHIFT_JIS, &self.bytes) else { return false };
        let chars = Vec::from_iter(text.chars());
        let is_in_word = |[before, c, after]: &[char; 3]| {
            !c.is_ascii()
                && (before.is_ascii_lowercase() || !before.is_ascii_digit() && after.is_ascii_alphabetic())
        };

        chars.iter().all(|c| c.is_ascii() || is_common_in_japanese(*c))
            && western.contains(|c: char| !c.is_ascii() && c.is_alphabetic())
            && !chars.array_windows().any(is_in_word)
    }
}
