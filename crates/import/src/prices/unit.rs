//! Tables whose amounts are in cents or thousands. usher detects these, but scales amounts only when told to.

use serde::Deserialize;

use super::folded;
use super::heading::{is_among, words};

/// The unit of a price table's amounts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = AmountUnit)]
pub enum Unit {
    /// 50 is 50 euros or won.
    #[default]
    Major,
    /// 5000 is 50 euros.
    Minor,
    /// 27 is 27,000 won.
    Thousands,
    /// 2.7 is 27,000 won.
    TenThousands,
}

impl Unit {
    /// The decimals that an amount in this unit may have, in a currency with so many `digits`.
    pub(super) fn decimals(self, digits: usize) -> usize {
        match self {
            Self::Major => digits,
            Self::Minor => 0,
            Self::Thousands => digits + 3,
            Self::TenThousands => digits + 4,
        }
    }

    /// Its name in requests, and its meaning.
    pub(super) fn described(self) -> (&'static str, &'static str) {
        match self {
            Self::Major => ("major", "50 is 50 euros or won"),
            Self::Minor => ("minor", "5000 is 50 euros"),
            Self::Thousands => ("thousands", "27 is 27,000"),
            Self::TenThousands => ("ten-thousands", "2.7 is 27,000"),
        }
    }
}

/// A unit, and the text that suggests it.
pub(super) type Mention = (Unit, String);

const WORDS: [(Unit, &str); 2] = [
    (Unit::Minor, "cent cents ct minor pence centimes rappen pricecents"),
    (Unit::Thousands, "thousand thousands tsd tausend teur t€ k€ '000 ’000 '000s 000s x1000 ×1000"),
];
const SYLLABLES: [(Unit, &str); 3] = [
    (Unit::TenThousands, "만원 (만) 만단위 万円 万元"),
    (Unit::Thousands, "천원 (천) 천단위 千円 千元"),
    // Not supported, but never to be read as won without asking.
    (Unit::Major, "백원"),
];

/// In a heading, every multiplier is a unit: `Price (1,000 won)`.
pub(super) fn in_heading(text: &str) -> Option<Mention> {
    let multiplier = |number: &str| {
        let unit = match number.replace([',', '.'], "").as_str() {
            "100" => Unit::Minor,
            "000" | "1000" => Unit::Thousands,
            "10000" => Unit::TenThousands,
            _ => return None,
        };
        Some((unit, number.to_owned()))
    };
    let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != ',' && c != '.');
    spelt_out(text, true)
        .or_else(|| numbers.find_map(multiplier))
        .or_else(|| words(text).into_iter().find(|word| word == "k").map(|word| (Unit::Thousands, word)))
}

/// In a title or footnote, `1,000원` is more often a fee.
pub(super) fn in_note(text: &str) -> Option<Mention> {
    let words = words(text);
    let declares = words.iter().any(|word| word.contains("단위") || is_among(word, "unit units einheit x ×"))
        || words.windows(2).any(|pair| pair[0] == "in" && pair[1].starts_with('1'));
    if declares { in_heading(text) } else { spelt_out(text, false) }
}

fn spelt_out(text: &str, after_digits: bool) -> Option<Mention> {
    let known = |word: String| Some((WORDS.iter().find(|(_, known)| is_among(&word, known))?.0, word));
    words(text).into_iter().find_map(known).or_else(|| {
        let compact = folded(text).replace(' ', "");
        let occurs = |term: &&str| {
            compact
                .match_indices(term)
                .any(|(at, _)| after_digits || !compact[..at].ends_with(char::is_numeric))
        };
        SYLLABLES.iter().find_map(|(unit, terms)| Some((*unit, terms.split(' ').find(occurs)?.to_owned())))
    })
}
