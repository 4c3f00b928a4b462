//! Recognises price bands: price lists for certain times, such as mornings or weekends.

use std::collections::HashSet;

use super::amount::is_blank;
use super::columns::{Column, PriceHeading};
use super::heading::{self, ColumnRole, is_in_word_list, words};
use super::table::PriceTable;
use super::{PlanNames, choice_error};
use crate::band_names::band_key;
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};

/// The value of `--band-column` that makes each price column a band, named by its heading.
pub(super) const IN_HEADINGS: &str = "headings";

const BAND_WORDS: &str = "morning matinee matinée afternoon daytime evening night late early weekday weekdays weekend \
    weekends holiday holidays peak mon tue wed thu fri sat sun monday tuesday wednesday thursday friday saturday \
    sunday vormittag nachmittag abend werktag werktags wochenende feiertag 조조 심야 주간 야간 오전 오후 저녁 낮 브런치 \
    평일 주중 주말 공휴일 휴일 성수기 비수기 월 화 수 목 금 토 일 월요일 화요일 수요일 목요일 금요일 토요일 일요일 금토일";
/// Words that may be part of a band's name, as in `Off-peak` or `Early bird`.
const FILLER_WORDS: &str = "off bird show shows and & to before after until from am pm 및 이전 이후 전 후";
/// Symbols that stand between a band and a ticket type, as in `Weekend | Adult`.
const DIVIDERS: &str = "| ｜ > › » → •";
const STANDARD_WORDS: &str = "standard regular normal default 일반 기본";
const HEADING_WORDS: &str = "band timeband time times showtime slot timeslot session daypart day days weekday period \
    season zeit uhrzeit tag wochentag 시간대 시간 요일 회차 시즌 요금대";

fn band_words(text: &str) -> Vec<String> {
    words(&text.replace(['~', '–'], " "))
}

pub(crate) fn mentions_band(text: &str) -> bool {
    // Ignore one-syllable Korean weekdays, such as 일 and 수, because they have many other meanings in free text.
    let is_band = |word: &str| word.chars().count() > 1 && is_in_word_list(word, BAND_WORDS);
    band_words(text).iter().any(|word| is_band(word) || is_band(&String::from_iter(word.chars().take(2))))
}

pub(crate) fn is_band_name(text: &str) -> bool {
    let (bands, others): (Vec<_>, Vec<_>) =
        band_words(text).into_iter().partition(|word| is_in_word_list(word, BAND_WORDS));
    !bands.is_empty()
        && others.iter().all(|word| is_in_word_list(word, FILLER_WORDS) || word.starts_with(char::is_numeric))
}

pub(super) fn is_standard(name: &str) -> bool {
    words(name).iter().all(|word| is_in_word_list(word, STANDARD_WORDS))
}

/// Returns whether `name` only says "standard", without a symbol that would make it another band in a schedule.
pub(super) fn is_implicit(name: &str) -> bool {
    is_standard(name) && band_key(name).chars().all(char::is_alphabetic)
}

pub(super) fn index_of(bands: &[String], name: &str) -> Option<usize> {
    let key = band_key(name);
    bands.iter().position(|band| band_key(band) == key)
}

pub(super) fn is_band_heading(text: &str) -> bool {
    words(text).last().is_some_and(|word| heading::matches_word_list(word, HEADING_WORDS))
}

/// Returns whether a column's cells are band names, regardless of its heading.
pub(super) fn has_band_names(column: &Column<'_>, table: &PriceTable, names: &PlanNames) -> bool {
    let values: HashSet<&str> = column.values(table).collect();
    column.role != ColumnRole::Note
        && !column.is_numeric()
        && values.iter().any(|cell| is_band_name(cell) && !names.contains_name(cell))
        && values.iter().all(|cell| is_standard(cell) || heading::ticket_type_words(cell).is_empty())
}

/// Returns whether `token` is part of a band's name if it stands beside one, as `★`, `~10:00` and `before` are.
fn qualifies_band(token: &str) -> bool {
    let token = token.to_lowercase();
    let is_divider = band_key(&token).is_empty() || is_in_word_list(&token, DIVIDERS);
    let is_symbol = !token.contains(char::is_alphanumeric) && !is_divider;
    let is_time =
        token.contains(char::is_numeric) && [":", "시", "am", "pm"].iter().any(|it| token.contains(it));
    is_symbol || is_time || is_in_word_list(&token, FILLER_WORDS)
}

/// Splits `name` into the words of its band and the rest.
fn split_tokens(name: &str) -> (Vec<&str>, Vec<&str>) {
    let tokens = Vec::from_iter(name.split([' ', '(', ')']).filter(|token| !token.is_empty()));
    let fits_band = |token: &str| is_band_name(token) || qualifies_band(token);
    let runs = tokens.chunk_by(|one, next| fits_band(one) && fits_band(next));
    let (band, rest): (Vec<_>, Vec<_>) = runs.partition(|run| run.iter().any(|token| is_band_name(token)));
    let rest = rest.concat();
    // The ticket type must keep a word. In `Weekend from 65`, it is `from 65` and not `65`.
    if rest.iter().any(|token| token.starts_with(char::is_alphabetic)) {
        return (band.concat(), rest);
    }
    tokens.iter().partition(|token| is_band_name(token))
}

/// Returns the headings of price columns without their words for money: `Weekend` for `Price - Weekend`.
pub(super) fn heading_names(columns: &[&Column<'_>]) -> Vec<String> {
    // Beside `$$`, the heading `$` is a name and not a currency.
    let are_symbols =
        columns.len() > 1 && !columns.iter().any(|it| it.heading.contains(char::is_alphanumeric));
    let name = |heading: &str| {
        if are_symbols {
            return heading.to_owned();
        }
        let name = heading::ticket_type_name(heading);
        let mut tokens = Vec::from_iter(name.split(' '));
        // Removing `Price` from `Price - Weekend` leaves a dash. Drop it, unless the heading starts or ends with it.
        tokens.pop_if(|last| is_blank(last) && !heading.ends_with(*last));
        let starts_with_dash = tokens.first().is_some_and(|it| is_blank(it) && !heading.starts_with(it));
        tokens[usize::from(starts_with_dash)..].join(" ")
    };
    columns.iter().map(|column| name(column.heading)).collect()
}

/// Splits a name such as `평일 성인` or `Adult (matinee)` into its band, which may be empty, and its ticket type.
pub(super) fn split_name(name: &str) -> PriceHeading {
    let (band, rest) = split_tokens(name);
    let ticket_type = if band.is_empty() { name.to_owned() } else { rest.join(" ") };
    PriceHeading { band: band.join(" "), ticket_type }
}

/// Splits price column headings, such as `Weekday` or `조조 성인` (morning, adult), into a band and a ticket type.
/// Returns `None` unless the headings name bands.
pub(super) fn split_headings(columns: &[&Column<'_>]) -> Option<Vec<PriceHeading>> {
    let names = heading_names(columns);
    let has_types = !names.iter().any(|name| is_band_name(name));
    let split = |name: &String| {
        if !has_types {
            let heading = PriceHeading { band: name.clone(), ticket_type: String::new() };
            return (is_band_name(name) || is_standard(name)).then_some(heading);
        }
        let (mut band, mut rest) = split_tokens(name);
        if band.is_empty() && rest.len() > 1 && is_standard(rest[0]) {
            band.push(rest.remove(0));
        }
        (!rest.is_empty()).then(|| PriceHeading { band: band.join(" "), ticket_type: rest.join(" ") })
    };
    let headings: Vec<PriceHeading> = names.iter().map(split).collect::<Option<_>>()?;
    let are_distinct = headings.iter().collect::<HashSet<_>>().len() == headings.len();
    (are_distinct && headings.iter().any(|one| !is_standard(&one.band))).then_some(headings)
}

/// Returns, for each of `bands`, whether its prices are the standard prices. That is always true of the unnamed band.
/// `is_valid` says whether the table can be read with such a result.
pub(super) fn find_standard(
    bands: &[String],
    chosen: Option<&str>,
    is_valid: impl Fn(&[bool]) -> bool,
) -> Result<Vec<bool>, ImportError> {
    let with_choice = |chosen: &str| {
        let chosen = index_of(bands, chosen);
        Vec::from_iter(bands.iter().enumerate().map(|(at, name)| chosen == Some(at) || name.is_empty()))
    };
    let standard = chosen.map_or_else(|| bands.iter().map(|name| is_standard(name)).collect(), with_choice);
    let named = || bands.iter().filter(|name| !name.is_empty());
    let is_unknown = chosen.is_some_and(|name| !is_standard(name) && index_of(bands, name).is_none());
    // A script may pass one name with every table, so an unknown name is an error only if the table leaves a choice.
    let may_be_mistyped = is_unknown && named().any(|name| is_valid(&with_choice(name)));
    if may_be_mistyped || !standard.contains(&true) {
        return Err(choice_error(Cause::WhichStandardBand, MappingField::StandardBand, named()));
    }
    Ok(standard)
}
