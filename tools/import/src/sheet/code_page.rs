//! Decodes tables that are not Unicode. Excel saves plain CSV in the code page of Windows, and does not name it.
//!
//! chardetng ranks the encodings. It always names one, and a table may have a single word outside ASCII, so its choice
//! counts only if the text is also plausible in that language.

mod signs;
mod syllables;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::ops::Deref;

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
/// Signs that count as Western anywhere in a word, if chardetng agrees.
const RARE_SIGNS: &str = "¥¢‘‚“”„«»…•§©®™×½²´¡¿";
/// German shares its low quotation mark with the languages of other code pages.
const GERMAN_ALPHABET: &str = "äöüßé";
/// Letters that have the same bytes in the Central European code page.
const SHARED_LETTERS: &str = "áäçéíóöúü";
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

/// An encoding in which Windows saves text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CodePage {
    /// CP949.
    Korean,
    /// CP932.
    Japanese,
    /// Windows-1252.
    Western,
}

/// A table's text, and the code page that it was decoded from.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Reading {
    pub(super) code_page: CodePage,
    text: String,
}

impl Deref for Reading {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

/// Returns the text of a Korean, Japanese or Western table, or `None` if the bytes do not show which it is.
pub(super) fn decode(bytes: &[u8]) -> Option<Reading> {
    let sample = Sample::new(bytes);
    let (code_page, encoding) = if sample.is_korean() {
        (CodePage::Korean, EUC_KR)
    } else if sample.is_japanese() {
        (CodePage::Japanese, SHIFT_JIS)
    } else if sample.is_western() {
        (CodePage::Western, WINDOWS_1252)
    } else {
        return None;
    };
    Some(Reading { code_page, text: decode_as(encoding, bytes)? })
}

/// Returns the possible readings of a table that [`decode`] refused, the likeliest first. The caller must verify them.
pub(super) fn unverified_readings(bytes: &[u8]) -> impl Iterator<Item = Reading> {
    let japanese = decode_as(SHIFT_JIS, bytes).filter(|text| text.contains(is_common_in_japanese));
    let korean = decode_as(EUC_KR, bytes);

    // The Western reading would garble a unit in a Korean heading, which would then be ignored.
    let has_unit = korean.as_ref().is_some_and(|text| text.contains(['원', '천', '만']));
    let western = (!has_unit).then(|| WINDOWS_1252.decode(bytes).0.into_owned());

    let readings = [(CodePage::Japanese, japanese), (CodePage::Korean, korean), (CodePage::Western, western)];
    readings.into_iter().filter_map(|(code_page, text)| Some(Reading { code_page, text: text? }))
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

/// Whether `c` is a Hanja whose bytes are not those of an everyday character in either Chinese encoding.
fn is_rare_in_chinese(c: char) -> bool {
    matches!(byte_pair(EUC_KR, c), Some([0xd8..=0xfd, _]))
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

fn likeliest_encoding(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Deny)
}

/// Whether a letter stands where it is more likely one of another Latin code page: `ã` is also Romanian `ă`, `õ`
/// Hungarian `ő`, `è` Czech `č`, `ñ` and `œ` Polish `ń` and `ś`, and `ý`, `þ` and `ð` are Turkish or Baltic letters.
fn has_foreign_spelling(text: &str) -> bool {
    let is_vowel = |c: char| "aeiouáéíóú".contains(c);
    let text = text.to_lowercase();
    let is_portuguese = ["ão", "ãe", "nhã", "ç", "á", "í", "ó"].iter().any(|part| text.contains(part));

    Vec::from_iter(text.chars()).array_windows().any(|&[letter, next]| match letter {
        'ã' => !is_portuguese,
        'õ' => next != 'e',
        'è' => is_vowel(next),
        'ñ' => !is_vowel(next),
        'œ' => !"ui".contains(next),
        _ => "ýþð".contains(letter),
    })
}

/// Whether the letters of `text` are Western, judged without its signs, which mislead chardetng.
fn has_western_letters(text: &str) -> bool {
    // `Š`, `Ž`, `Ÿ` and `ƒ` are `ä`, `é`, `ü` and `É` in the encoding of old Macs.
    let is_inside_word = |[before, c]: &[char; 2]| before.is_alphabetic() && "ŠŽŸ".contains(*c);
    if text.contains('ƒ') || Vec::from_iter(text.chars()).array_windows().any(is_inside_word) {
        return false;
    }

    let is_german = text.contains('ß') || text.contains('ä') && text.contains(['ö', 'ü']);
    if text.contains(['„', '‚']) && !is_german {
        return is_written_in(SHARED_LETTERS, text);
    }

    let letters = text.replace(signs::is_sign, " ");
    let bytes = WINDOWS_1252.encode(&letters).0;
    let has_one_alphabet = WESTERN_ALPHABETS.iter().any(|alphabet| is_written_in(alphabet, text));
    has_one_alphabet && !has_foreign_spelling(text)
        || decode_as(likeliest_encoding(&bytes), &bytes).as_ref() == Some(&letters)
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

        Self { best: likeliest_encoding(&bytes), bytes }
    }

    fn is_korean(&self) -> bool {
        let Some(text) = decode_as(EUC_KR, &self.bytes) else { return false };
        if !text.contains(is_rare_in_korean) {
            return !self.is_portuguese_in_capitals() && !self.is_spanish_exclamation();
        }
        if syllables::are_everyday_korean(&text) {
            return true;
        }

        // Other languages can be valid CP949, but then hardly a word consists of common syllables.
        let words = text.split(|c: char| c.is_ascii() || !c.is_alphabetic());
        let (plain, others): (BTreeSet<_>, _) = words.partition(|word| word.chars().all(is_common_syllable));
        if KOREAN_HEADINGS.iter().any(|heading| plain.contains(heading)) {
            return true;
        }
        let has_word = plain.iter().any(|word| word.chars().count() > 1);
        if has_word && text.contains(is_rare_in_chinese) && syllables::are_half_frequent(&text) {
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

    /// The first two letters of `¡Átame!` or `¿Él?` are also a Korean sign or syllable.
    fn is_spanish_exclamation(&self) -> bool {
        let Some(text) = decode_as(WINDOWS_1252, &self.bytes) else { return false };
        let starts_word = |rest: &str| {
            let rest = rest.strip_prefix(['Á', 'É', 'Í', 'Ó', 'Ú']);
            rest.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_lowercase()))
        };
        text.split(['¡', '¿']).skip(1).any(starts_word) && self.has_western_signs(&text)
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
            let has_accents = text.contains(|c: char| !c.is_ascii() && c.is_alphabetic());
            return (is_ranked_first || has_western_words)
                && !(has_accents && self.could_be_japanese())
                && !self.could_be_chinese_or_korean()
                && !has_accent_after_degree(&text);
        }

        // Nearly any text with two bytes for each character is valid GBK.
        let is_certain = is_ranked_first
            && has_western_words
            && (!text.contains('„') || is_written_in(GERMAN_ALPHABET, &text))
            && has_short_runs(&text, |c| !c.is_ascii() && c.is_alphabetic())
            && text.chars().all(|c| is_plain(c) || RARE_SIGNS.contains(c))
            && decode_as(GBK, &self.bytes).is_none();
        is_certain || self.has_western_signs(&text)
    }

    /// Whether `text` consists of Western words with signs around them, whatever chardetng makes of those signs.
    fn has_western_signs(&self, text: &str) -> bool {
        text.contains(signs::is_sign)
            && signs::are_well_placed(text)
            && text.split(|c: char| !c.is_alphabetic()).all(is_western_word)
            && has_short_runs(text, |c| !c.is_ascii() && c.is_alphabetic())
            && has_western_letters(text)
            && !self.could_be_japanese()
            && !self.could_be_chinese_or_korean()
    }

    /// A character of these languages can look like two Western ones, which then form no Latin word: `大` like `ÓÞ`.
    fn could_be_chinese_or_korean(&self) -> bool {
        let is_latin = |word: &[u8]| word.iter().any(u8::is_ascii_alphabetic);
        let mut words = self.bytes.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic());
        let is_double_byte = |word: &[u8]| word.iter().filter(|byte| **byte > 0xa0).count() > 1;
        decode_as(GBK, &self.bytes).is_some() && words.any(|word| is_double_byte(word) && !is_latin(word))
    }

    /// A kanji can look like Western letters: `2階` like `2ŠK`. The reverse puts the kanji inside a Latin word, as in
    /// `Œuvre`, or comes from an apostrophe or a dash.
    fn could_be_japanese(&self) -> bool {
        let Some(text) = decode_as(SHIFT_JIS, &self.bytes) else { return false };
        let chars = Vec::from_iter(text.chars());
        let is_in_word = |[before, c, after]: &[char; 3]| {
            !c.is_ascii()
                && (before.is_ascii_lowercase() || !before.is_ascii_digit() && after.is_ascii_alphabetic())
        };

        chars.iter().all(|c| c.is_ascii() || is_common_in_japanese(*c))
            && !chars.array_windows().any(is_in_word)
    }
}
