//! Parses amounts of money as people write them in spreadsheets.

use serde::{Deserialize, Serialize};
use usher_events::plan::Money;

use super::Unit;
use crate::cause::Cause;
use crate::files::ImportError;
pub(super) use crate::sheet::values::is_blank;

/// Characters that can only be thousands separators, never decimal separators.
const THOUSANDS_SEPARATORS: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '’'];

const FREE_WORDS: [&str; 9] =
    ["free", "free of charge", "no charge", "gratis", "gratuit", "frei", "kostenlos", "무료", "無料"];
/// Korean and Japanese numerals with their powers of ten, largest first.
const NUMERALS: [(&str, usize); 3] = [("만万萬", 4), ("천千", 3), ("백百", 2)];

/// Decimal separator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = DecimalMark)]
pub enum Decimal {
    Comma,
    Point,
}

/// An amount as interpreted with one decimal separator.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = AmountReading)]
pub(crate) struct AmountReading {
    decimal: Decimal,
    price: Money,
}

fn not_an_amount_error(text: &str) -> ImportError {
    ImportError::new(Cause::NotAnAmount, &[&text])
}

/// Rewrites an amount that has words, such as `Free` or `1만 5천원`, in digits and major units.
pub(super) fn spelled_amount(cell: &str) -> Option<String> {
    let cell = cell.trim_end_matches(['*', '※', '†']);
    if FREE_WORDS.contains(&cell.to_lowercase().as_str()) {
        return Some("0".to_owned());
    }

    let (before, number) = cell.split_at(cell.find(|c: char| c.is_ascii_digit())?);
    let mut rest = number;
    let mut total = 0u64;
    let mut limit = u64::MAX;
    for (numerals, power) in NUMERALS {
        let Some((count, after)) = rest.split_once(|c| numerals.contains(c)) else { continue };
        let count = count.trim();
        let part = parse_minor_units(count, Decimal::Point, power)
            .filter(|part| *part < limit && !count.is_empty())?;
        (rest, total, limit) = (after, total.checked_add(part)?, 10u64.pow(power as u32));
    }
    if limit == u64::MAX {
        return None;
    }

    let (ones, after) = rest.split_at(rest.rfind(|c: char| c.is_ascii_digit()).map_or(0, |at| at + 1));
    if !ones.is_empty() {
        // Reject a number below 100 after the last numeral: colloquially, `1만5` means 15,000 and not 10,005.
        let is_in_full = |ones: &u64| (100..limit).contains(ones);
        total = total.checked_add(parse_minor_units(ones.trim(), Decimal::Point, 0).filter(is_in_full)?)?;
    }
    Some(format!("{before}{total}{after}"))
}

/// Splits a cell into a leading currency sign, the number, and a trailing currency sign.
pub(super) fn split_amount(cell: &str) -> Result<(&str, &str, &str), ImportError> {
    let is_digit = |c: char| c.is_ascii_digit();
    let (first, last) =
        cell.find(is_digit).zip(cell.rfind(is_digit)).ok_or_else(|| not_an_amount_error(cell))?;
    let before = cell[..first].trim();
    let after = cell[last + 1..].trim_end_matches(['*', '※', '†']);
    // Strip a trailing dash: "50,-" means fifty and no cents.
    let after =
        [",-", ".-", ",–", ".–"].iter().find_map(|dash| after.strip_prefix(dash)).unwrap_or(after).trim();
    let fits = [before, after].iter().all(|sign| sign.is_empty() || !currency_codes(sign).is_empty());
    if fits { Ok((before, &cell[first..=last], after)) } else { Err(not_an_amount_error(cell)) }
}

/// Returns whether a cell looks like an amount in any currency, and not like a date or a range.
pub(super) fn is_amount(cell: &str) -> bool {
    let is_of_number =
        |c: char| c.is_ascii_digit() || c == ',' || c == '.' || THOUSANDS_SEPARATORS.contains(&c);
    split_amount(spelled_amount(cell).as_deref().unwrap_or(cell))
        .is_ok_and(|(_, number, _)| number.chars().all(is_of_number))
}

/// Returns the ISO codes that a currency symbol, name or code may stand for.
pub(super) fn currency_codes(sign: &str) -> Vec<String> {
    let sign = sign.to_uppercase();
    let codes = match sign.as_str() {
        "€" | "EURO" | "EUROS" | "유로" => "EUR",
        // A backslash that means yen has been replaced by now: see `Backslash`.
        "₩" | "￦" | "\\" | "원" | "WON" => "KRW",
        "£" | "￡" | "POUNDS" => "GBP",
        "$" | "＄" | "DOLLAR" | "DOLLARS" | "달러" => "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP",
        "¥" | "￥" => "JPY CNY",
        "YEN" | "円" | "엔" => "JPY",
        code if Money::is_currency(code) => code,
        _ => "",
    };
    codes.split_whitespace().map(str::to_owned).collect()
}

/// Returns the one currency that fits all the `stated` currency symbols. If several fit, returns `fallback`
/// if it is among them.
pub(super) fn resolve_currency(stated: &[&str], fallback: Option<&str>) -> Result<String, ImportError> {
    let stated: Vec<&str> = stated.iter().copied().filter(|sign| !sign.is_empty()).collect();
    let mut fitting = stated.first().copied().or(fallback).map(currency_codes).unwrap_or_default();
    fitting.retain(|code| stated.iter().all(|sign| currency_codes(sign).contains(code)));
    let error = match (&fitting[..], &stated[..]) {
        ([one], _) => return Ok(one.clone()),
        ([], [one]) => ImportError::new(Cause::NotACurrency, &[one]),
        ([], [one, others @ ..]) => ImportError::new(Cause::DifferentCurrencies, &[one, &others.join(", ")]),
        _ => ImportError::new(Cause::NoCurrency, &[]),
    };
    fitting.into_iter().find(|code| Some(code.as_str()) == fallback).ok_or(error)
}

/// Parses `number` as an amount. Fails if the result depends on a decimal separator that was not `stated`.
pub(super) fn parse_amount(
    number: &str,
    currency: &str,
    stated: Option<Decimal>,
    unit: Unit,
) -> Result<Money, ImportError> {
    let digits = unit.decimals(Money::digits(currency));
    let doubtful = ambiguous_separator(number);
    // In a currency without minor units, the comma in 27,000 is a thousands separator.
    let stated = stated.or((digits == 0 && doubtful == Some(',')).then_some(Decimal::Point));

    let reading = |decimal| {
        let amount = parse_minor_units(number, decimal, digits)?;
        Some(AmountReading { decimal, price: Money { amount, currency: currency.to_owned() } })
    };
    let marks = [Decimal::Comma, Decimal::Point]
        .into_iter()
        .filter(|mark| stated.is_none_or(|stated| stated == *mark));
    let mut readings: Vec<AmountReading> = marks.filter_map(reading).collect();

    if doubtful.is_some() && stated.is_none() {
        let mut descriptions: Vec<String> = readings.iter().map(|one| one.price.to_string()).collect();
        descriptions.resize(2, "have too many decimals".to_owned());
        return Err(ImportError {
            readings: readings.into(),
            ..ImportError::new(Cause::AmbiguousAmount, &[&number, &descriptions.join(" or ")])
        });
    }

    readings.pop().map(|reading| reading.price).ok_or_else(|| {
        let mark = stated
            .map_or("", |stated| if stated == Decimal::Comma { " after a comma" } else { " after a point" });
        ImportError::new(Cause::WrongDecimals, &[&number, &currency, &digits, &mark])
    })
}

/// Returns a number's only separator, if it could be either a decimal or a thousands separator.
fn ambiguous_separator(number: &str) -> Option<char> {
    [',', '.'].into_iter().find(|mark| {
        let groups: Vec<&str> = number.split(*mark).collect();
        groups.len() == 2 && are_thousands_groups(&groups)
    })
}

fn are_digits(text: &str) -> bool {
    text.bytes().all(|b| b.is_ascii_digit())
}

fn are_thousands_groups(groups: &[&str]) -> bool {
    let [first, rest @ ..] = groups else { return false };
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && rest.iter().all(|group| group.len() == 3);
    groups.iter().copied().all(are_digits) && (rest.is_empty() || is_grouped)
}

fn parse_minor_units(number: &str, decimal: Decimal, digits: usize) -> Option<u64> {
    let (mark, thousands) = if decimal == Decimal::Comma { (',', '.') } else { ('.', ',') };
    let (whole, fraction) = number.split_once(mark).unwrap_or((number, ""));
    let groups: Vec<&str> = whole.split(|c| c == thousands || THOUSANDS_SEPARATORS.contains(&c)).collect();
    let fraction = fraction.trim_end_matches('0');
    let fits = are_thousands_groups(&groups) && are_digits(fraction) && fraction.len() <= digits;
    format!("{}{fraction:0<digits$}", groups.concat()).parse().ok().filter(|_| fits)
}
