//! Decodes a CSV file. Excel saves plain CSV in the code page of Windows, and the file does not say which that is. A guess
//! can garble names, so every result of a file that is not Unicode has a `LegacyEncoding` to show to the user.

mod country;
#[cfg(test)]
pub(crate) mod tests;

use std::collections::{BTreeSet, HashSet};
use std::fmt;
use std::path::Path;
use std::str::FromStr;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{EUC_KR, Encoding, ISO_8859_2, ISO_8859_7, SHIFT_JIS, UTF_8, WINDOWS_1250, WINDOWS_1253};
use serde::{Serialize, Serializer};
use usher_text::text_file::{self, DecodeError};
use usher_text::user_text::isolate;

use self::country::Country;
pub use self::country::UploadLanguage;
use crate::cause::Cause;
use crate::files::ImportError;

/// Limits the time that a guess takes for a large table.
const MAX_GUESSED_BYTES: usize = 64 * 1024;
/// From about 15 different Hangul syllables on, chardetng needs no hint.
const MIN_DISTINCT_BYTES_WITHOUT_HINT: usize = 24;
const MAX_SAMPLE_NAMES: usize = 12;
const MAX_SAMPLE_NAME_CHARS: usize = 40;

/// An encoding that the user has named.
#[derive(Debug, Clone, Copy)]
pub struct ChosenEncoding(&'static Encoding);

/// The name is not that of an encoding in which a table can be read.
#[derive(Debug, thiserror::Error)]
#[error("expected an encoding such as cp949, cp932 or windows-1252; UTF-16 needs a byte order mark instead")]
pub struct UnsupportedEncoding;

impl FromStr for ChosenEncoding {
    type Err = UnsupportedEncoding;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        // The Encoding Standard lacks the usual names of these two code pages.
        let encoding = match name.to_ascii_lowercase().as_str() {
            "cp949" => Some(EUC_KR),
            "cp932" => Some(SHIFT_JIS),
            label => Encoding::for_label(label.as_bytes()),
        };
        encoding.filter(|it| it.is_ascii_compatible()).map(Self).ok_or(UnsupportedEncoding)
    }
}

/// How to read the tables that are not Unicode. Without an encoding or a country, they are refused.
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub struct Decoding {
    /// Encoding of the tables that are not Unicode, such as cp949, cp932 or windows-1252. Without it, a table must be
    /// in the encoding of Windows in the country of the time zone, or else of the terminal's language.
    #[arg(long, value_name = "NAME")]
    encoding: Option<ChosenEncoding>,
    #[arg(skip = Country::of_terminal())]
    country: Option<Country>,
    /// Whether somebody sees the names before they are used, so that another country's encoding may be guessed too.
    #[arg(skip)]
    is_previewed: bool,
}

impl Decoding {
    /// For the API's checks, which change nothing and return the table's names.
    pub fn new(encoding: Option<ChosenEncoding>, language: Option<UploadLanguage>) -> Self {
        Self { encoding, country: language.map(Country::of_language), is_previewed: true }
    }

    /// Takes the hint from the first of `zones` that has a country, because a venue's place says more about its files
    /// than its staff's language.
    #[must_use]
    pub fn in_zones<'a>(self, zones: impl IntoIterator<Item = &'a str>) -> Self {
        Self { country: zones.into_iter().find_map(Country::of_zone).or(self.country), ..self }
    }

    /// The encoding that the user has named, if any.
    pub(crate) fn chosen(self) -> Option<&'static Encoding> {
        self.encoding.map(|ChosenEncoding(encoding)| encoding)
    }

    /// Returns the text, and its encoding unless that is Unicode.
    pub(crate) fn decode(self, bytes: &[u8]) -> Result<(String, Option<LegacyEncoding>), ImportError> {
        match text_file::decode(bytes) {
            Ok(text) => return Ok((text, None)),
            Err(DecodeError::NulCharacter) => return Err(ImportError::new(Cause::UnmarkedUtf16, &[])),
            Err(DecodeError::Malformed(_)) => {}
        }

        let encoding = match (self.encoding, self.country) {
            (Some(ChosenEncoding(encoding)), _) => encoding,
            (None, Some(country)) => match guess(bytes, Some(country)) {
                encoding if encoding.is_single_byte() && is_mostly_utf_8(bytes) => UTF_8,
                encoding if self.is_previewed => encoding,
                encoding if encoding == windows_encoding(country) && !has_other_script(bytes, encoding) => {
                    encoding
                }
                _ => return Err(ImportError::new(Cause::UnknownEncoding, &[])),
            },
            (None, None) => return Err(ImportError::new(Cause::UnknownEncoding, &[])),
        };
        let (text, encoding, is_malformed) = encoding.decode(bytes);
        if is_malformed {
            return Err(ImportError::new(Cause::InvalidText, &[&encoding.name()]));
        }

        let legacy =
            LegacyEncoding { encoding, is_guessed: self.encoding.is_none(), names: sample_names(&text) };
        Ok((text.into_owned(), Some(legacy)))
    }
}

fn guess(bytes: &[u8], country: Option<Country>) -> &'static Encoding {
    // chardetng skips leading ASCII quickly, so only what follows it is limited.
    let end = bytes.len().min(Encoding::ascii_valid_up_to(bytes) + MAX_GUESSED_BYTES);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[..end], end == bytes.len());
    detector.guess(country.as_ref().map(Country::as_tld), Utf8Detection::Deny)
}

/// Returns the encoding in which Excel saves CSV in `country`.
fn windows_encoding(country: Country) -> &'static Encoding {
    // Without any text, chardetng returns what the country's web pages used.
    match guess(b"", Some(country)) {
        encoding if encoding == ISO_8859_2 => WINDOWS_1250,
        encoding if encoding == ISO_8859_7 => WINDOWS_1253,
        encoding => encoding,
    }
}

/// Returns whether a table is clearly not in `expected`. chardetng trusts its hint so much that it reads most Japanese
/// tables as Korean in Korea, and Korean ones as Chinese in China.
fn has_other_script(bytes: &[u8], expected: &'static Encoding) -> bool {
    // Each cell counts once, so that one short name in every row does not outweigh the others.
    let cells = bytes.split(|byte| b",;\t\r\n".contains(byte)).filter(|cell| !cell.is_ascii());
    let text = Vec::from_iter(BTreeSet::from_iter(cells)).join(&b'\n');
    let distinct = BTreeSet::from_iter(text.iter().filter(|byte| !byte.is_ascii()));

    let found = guess(&text, None);
    distinct.len() >= MIN_DISTINCT_BYTES_WITHOUT_HINT
        && found != expected
        && !(found.is_single_byte() && expected.is_single_byte())
}

/// Recognises UTF-8 with a few rows in another encoding. Any bytes are valid in a single-byte encoding, so that would
/// garble all the other rows.
fn is_mostly_utf_8(bytes: &[u8]) -> bool {
    let valid = bytes.utf8_chunks().flat_map(|chunk| chunk.valid().chars()).filter(|c| !c.is_ascii());
    valid.count() >= bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count()
}

/// Returns the first cells that a wrong encoding would garble. Those with digits come last, because a table's amounts
/// and dates would otherwise crowd out its names.
fn sample_names(text: &str) -> Vec<String> {
    let cells =
        || text.split([',', ';', '|', '\t', '"', '\r', '\n']).map(str::trim).filter(|it| !it.is_ascii());
    let has_digit = |cell: &&str| cell.contains(|c: char| c.is_ascii_digit());
    let ordered = cells().filter(|cell| !has_digit(cell)).chain(cells().filter(has_digit));

    let mut seen = HashSet::new();
    let distinct = ordered.filter(|cell| seen.insert(*cell));
    distinct.take(MAX_SAMPLE_NAMES).map(|cell| format!("{cell:.MAX_SAMPLE_NAME_CHARS$}")).collect()
}

/// How a table that is not Unicode was read. Show it to the user, because a wrong encoding garbles names.
#[derive(Debug, Clone, Serialize, utoipa::ToSchema)]
pub(crate) struct LegacyEncoding {
    /// The encoding's name in the WHATWG Encoding Standard.
    #[serde(serialize_with = "serialize_name")]
    #[schema(value_type = String, example = "EUC-KR")]
    pub(crate) encoding: &'static Encoding,
    /// False if the request named the encoding.
    is_guessed: bool,
    /// Up to 12 of the table's cells that are not ASCII.
    names: Vec<String>,
}

fn serialize_name<S: Serializer>(encoding: &&'static Encoding, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(encoding.name())
}

impl LegacyEncoding {
    /// Describes the reading of `file` for a terminal.
    pub(crate) fn note(&self, file: &Path) -> String {
        let read = format!("{}: read as {}", file.display(), self.encoding.name());
        let names = isolate(self.names.join(", "));
        if self.is_guessed {
            format!(
                "{read}, which is a guess: {names}\n  if these names look wrong, give the encoding with --encoding"
            )
        } else {
            format!("{read}: {names}")
        }
    }
}

/// Returns a line for each note, to append to a list of errors or a preview.
pub(crate) fn note_lines(notes: impl IntoIterator<Item = impl fmt::Display>) -> String {
    notes.into_iter().map(|note| format!("\nnote: {note}")).collect()
}
