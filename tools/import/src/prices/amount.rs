//! An amount of money as people write it.

use serde::{Deserialize, Serialize};
use usher_events::plan::Money;

use super::Unit;
use crate::cause::Cause;
use crate::files::Fault;

/// What groups thousands wherever it stands.
const GAPS: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '’'];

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
pub(crate) struct Reading {
    decimal: Decimal,
    price: Money,
}

fn no_amount(text: &str) -> Fault {
    Fault::new(Cause::NotAnAmount, &[&text])
}

/// A cell's number, with the currency that stands before or after it.
pub(super) fn parts(cell: &str) -> Result<(&str, &str, &str), Fault> {
    let is_digit = |c: char| c.is_ascii_digit();
    let (first, last) = cell.find(is_digit).zip(cell.rfind(is_digit)).ok_or_else(|| no_amount(cell))?;
    let (before, after) = (cell[..first].trim(), cell[last + 1..].trim_end_matches(['*', '※', '†']));
    // "50,-" is fifty and no cents.
    let after =
        [",-", ".-", ",–", ".–"].iter().find_map(|dash| after.strip_prefix(dash)).unwrap_or(after).trim();
    let fits = [before, after].iter().all(|sign| sign.is_empty() || !codes(sign).is_empty());
    if fits { Ok((before, &cell[first..=last], after)) } else { Err(no_amount(cell)) }
}

/// Whether a cell looks like an amount in any currency, unlike a date or a range.
pub(super) fn is_amount(cell: &str) -> bool {
    let is_of_number = |c: char| c.is_ascii_digit() || c == ',' || c == '.' || GAPS.contains(&c);
    parts(cell).is_ok_and(|(_, number, _)| number.chars().all(is_of_number))
}

/// Whether a cell is empty or a dash.
pub(super) fn is_blank(cell: &str) -> bool {
    cell.chars().all(|c| "-‐–—―−－".contains(c))
}

/// The currencies that a sign or a code may mean.
pub(super) fn codes(sign: &str) -> Vec<String> {
    let sign = sign.to_uppercase();
    let codes = match sign.as_str() {
        "€" | "EURO" | "EUROS" | "유로" => "EUR",
        // Korean Windows draws the backslash as the won's sign, and saves that as one.
        "₩" | "￦" | "\\" | "원" | "WON" => "KRW",
        "£" | "POUNDS" => "GBP",
        "$" | "DOLLAR" | "DOLLARS" | "달러" => "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP",
        "¥" | "￥" => "JPY CNY",
        "YEN" | "円" | "엔" => "JPY",
        code if Money::is_currency(code) => code,
        _ => "",
    };
    codes.split_whitespace().map(str::to_owned).collect()
}

/// The one currency that fits all that is `said`; the `usual` one where that leaves it open.
pub(super) fn currency(said: &[&str], usual: Option<&str>) -> Result<String, Fault> {
    let said: Vec<&str> = said.iter().copied().filter(|sign| !sign.is_empty()).collect();
    let mut fitting = said.first().copied().or(usual).map(codes).unwrap_or_default();
    fitting.retain(|code| said.iter().all(|sign| codes(sign).contains(code)));
    let fault = match (&fitting[..], &said[..]) {
        ([one], _) => return Ok(one.clone()),
        ([], [one]) => Fault::new(Cause::NotACurrency, &[one]),
        ([], [one, others @ ..]) => Fault::new(Cause::DifferentCurrencies, &[one, &others.join(", ")]),
        _ => Fault::new(Cause::NoCurrency, &[]),
    };
    fitting.into_iter().find(|code| Some(code.as_str()) == usual).ok_or(fault)
}

/// What `number` is, unless that depends on a decimal mark that nobody has `said`.
pub(super) fn read(number: &str, currency: &str, said: Option<Decimal>, unit: Unit) -> Result<Money, Fault> {
    let digits = unit.decimals(Money::digits(currency));
    let doubtful = doubtful_mark(number);
    // Where there are no cents, everybody writes 27,000.
    let said = said.or((digits == 0 && doubtful == Some(',')).then_some(Decimal::Point));
    let reading = |decimal| {
        let amount = minor_units(number, decimal, digits)?;
        Some(Reading { decimal, price: Money { amount, currency: currency.to_owned() } })
    };
    let marks =
        [Decimal::Comma, Decimal::Point].into_iter().filter(|mark| said.is_none_or(|said| said == *mark));
    let mut readings: Vec<Reading> = marks.filter_map(reading).collect();
    if doubtful.is_some() && said.is_none() {
        let mut meant: Vec<String> = readings.iter().map(|one| one.price.to_string()).collect();
        meant.resize(2, "have too many decimals".to_owned());
        return Err(Fault {
            readings: readings.into(),
            ..Fault::new(Cause::AmbiguousAmount, &[&number, &meant.join(" or ")])
        });
    }
    readings.pop().map(|reading| reading.price).ok_or_else(|| {
        let mark =
            said.map_or("", |said| if said == Decimal::Comma { " after a comma" } else { " after a point" });
        Fault::new(Cause::WrongDecimals, &[&number, &currency, &digits, &mark])
    })
}

/// The only mark of a number, where it may as well group thousands.
fn doubtful_mark(number: &str) -> Option<char> {
    [',', '.'].into_iter().find(|mark| {
        let groups: Vec<&str> = number.split(*mark).collect();
        groups.len() == 2 && are_thousands(&groups)
    })
}

fn are_digits(text: &str) -> bool {
    text.bytes().all(|b| b.is_ascii_digit())
}

fn are_thousands(groups: &[&str]) -> bool {
    let [first, rest @ ..] = groups else { return false };
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && rest.iter().all(|group| group.len() == 3);
    groups.iter().copied().all(are_digits) && (rest.is_empty() || is_grouped)
}

fn minor_units(number: &str, decimal: Decimal, digits: usize) -> Option<u64> {
    let (mark, thousands) = if decimal == Decimal::Comma { (',', '.') } else { ('.', ',') };
    let (whole, fraction) = number.split_once(mark).unwrap_or((number, ""));
    let groups: Vec<&str> = whole.split(|c| c == thousands || GAPS.contains(&c)).collect();
    let fraction = fraction.trim_end_matches('0');
    let fits = are_thousands(&groups) && are_digits(fraction) && fraction.len() <= digits;
    format!("{}{fraction:0<digits$}", groups.concat()).parse().ok().filter(|_| fits)
}
