//! Detects tables whose amounts are in cents or thousands. usher scales amounts only after the user confirms
//! the unit.

use serde::Deserialize;

use super::heading::{is_in_word_list, words};
use super::normalize_name;

/// The unit of a price table's amounts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = AmountUnit)]
pub enum Unit {
    /// Major units: 50 is 50 euros or won.
    #[default]
    Major,
    /// Minor units: 5000 is 50 euros.
    Minor,
    /// Hundreds: 270 is 27,000 won.
    Hundreds,
    /// Thousands: 27 is 27,000 won.
    Thousands,
    /// Ten thousands: 2.7 is 27,000 won.
    TenThousands,
}

impl Unit {
    /// Returns how many decimals an amount in this unit may have, in a currency with `digits` minor digits.
    pub(super) fn decimals(self, digits: usize) -> usize {
        match self {
            Self::Major => digits,
            Self::Minor => 0,
            Self::Hundreds => digits + 2,
            Self::Thousands => digits + 3,
            Self::TenThousands => digits + 4,
        }
    }

    /// Returns the unit's name in requests, and an example of its meaning.
    pub(super) fn name_and_example(self) -> (&'static str, &'static str) {
        match self {
            Self::Major => ("major", "50 is 50 euros or won"),
            Self::Minor => ("minor", "5000 is 50 euros"),
            Self::Hundreds => ("hundreds", "270 is 27,000"),
            Self::Thousands => ("thousands", "27 is 27,000"),
            Self::TenThousands => ("ten-thousands", "2.7 is 27,000"),
        }
    }
}

/// A price table's mention of an amount unit: the unit (`None` if unsupported), and the text that suggests
/// it.
pub(super) type UnitMention = (Option<Unit>, String);

const UNIT_WORDS: [(Option<Unit>, &str); 4] = [
    (Some(Unit::Minor), "cent cents ct ¢ minor pence centimes centavos rappen øre öre pricecents 센트"),
    (Some(Unit::Hundreds), "hundred hundreds"),
    (Some(Unit::Thousands), "thousand thousands tsd tausend teur t€ k€ '000 ’000 '000s 000s x1000 ×1000"),
    (None, "million millions mio lakh lakhs"),
];
/// Korean, Japanese and Chinese powers of ten.
const CJK_POWERS_OF_TEN: &str = "십백천만억十百千万萬億";
/// Suffixes that turn the preceding numerals into a unit, as in `천원` (thousand won).
const UNIT_SUFFIXES: [&str; 8] = ["원", "엔", "円", "元", "圓", "단위", "won", "krw"];

/// Finds an amount unit in a column heading. There, any power of ten counts as a unit, as in
/// `Price (1,000 won)`.
pub(super) fn unit_in_heading(text: &str) -> Option<UnitMention> {
    let multiplier = |number: &str| {
        let unit = match number.replace([',', '.'], "").as_str() {
            "100" => Some(Unit::Hundreds),
            "000" | "1000" => Some(Unit::Thousands),
            "10000" => Some(Unit::TenThousands),
            "100000" | "1000000" => None,
            _ => return None,
        };
        Some((unit, number.to_owned()))
    };
    let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != ',' && c != '.');
    unit_in_words(text, true)
        .or_else(|| numbers.find_map(multiplier))
        .or_else(|| {
            words(text).into_iter().find(|word| word == "k").map(|word| (Some(Unit::Thousands), word))
        })
        // `unit_amount` is Stripe's name for a price in cents.
        .or_else(|| words(text).concat().contains("unitamount").then(|| (Some(Unit::Minor), text.to_owned())))
}

/// Finds a unit in a title or footnote. There, `1,000원` is usually a fee, so a number counts only if it is
/// declared as a unit.
pub(super) fn unit_in_note(text: &str) -> Option<UnitMention> {
    let words = words(text);
    let declares =
        words.iter().any(|word| word.contains("단위") || is_in_word_list(word, "unit units einheit x ×"))
            || words.windows(2).any(|pair| pair[0] == "in" && pair[1].starts_with('1'));
    if declares { unit_in_heading(text) } else { unit_in_words(text, false) }
}

fn unit_in_words(text: &str, after_digits: bool) -> Option<UnitMention> {
    let known =
        |word: String| Some((UNIT_WORDS.iter().find(|(_, known)| is_in_word_list(&word, known))?.0, word));
    words(text)
        .into_iter()
        .find_map(known)
        .or_else(|| unit_in_numerals(&normalize_name(text).replace(' ', ""), after_digits))
}

/// Finds a unit such as `천원`, `千원` or `(만)` in text without spaces.
fn unit_in_numerals(text: &str, after_digits: bool) -> Option<UnitMention> {
    let is_numeral = |c: char| CJK_POWERS_OF_TEN.contains(c);
    let mut rest = text;
    while let Some(at) = rest.find(is_numeral) {
        let (before, from) = rest.split_at(at);
        rest = from.trim_start_matches(is_numeral);
        let numerals = &from[..from.len() - rest.len()];
        let counted = UNIT_SUFFIXES.into_iter().find(|counted| rest.starts_with(counted));
        let is_bracketed = before.ends_with(['(', '[', '（']) && rest.starts_with([')', ']', '）']);
        if (counted.is_some() || is_bracketed) && (after_digits || !before.ends_with(char::is_numeric)) {
            let unit = match numerals {
                "백" | "百" => Some(Unit::Hundreds),
                "천" | "千" => Some(Unit::Thousands),
                "만" | "万" | "萬" => Some(Unit::TenThousands),
                _ => None,
            };
            return Some((unit, format!("{numerals}{}", counted.unwrap_or(""))));
        }
    }
    None
}
