//! Parses the dates and times in a schedule's cells, as people write them in English and Korean.

use std::collections::BTreeSet;

use jiff::civil::Weekday;
use jiff::tz::Offset;

use super::DateOrder;
pub(super) use crate::sheet::values::is_blank;
use crate::sheet::values::without_zero_decimals;

/// Longer cells are not parsed as dates or times. This bounds the search for the split between date and time.
const MAX_CELL_CHARS: usize = 80;
/// The longest cell that is parsed as a list of times.
const MAX_LIST_CHARS: usize = 400;
/// The most tokens in a range of times, as in `익일 오전 1시 30분 ~ 익일 오전 3시 30분`.
const MAX_RANGE_TOKENS: usize = 13;
/// Cinemas write times after midnight with hours above 24: 25:10 is 01:10 on the next day.
pub(super) const MAX_HOUR: u32 = 30;
/// No time zone is further from UTC.
const MAX_OFFSET_HOURS: i32 = 14;
const MONTHS: &str = "january february march april may june july august september october november december";
const WEEKDAYS: &str = "monday tuesday wednesday thursday friday saturday sunday";
const KOREAN_WEEKDAYS: &str = "월 화 수 목 금 토 일";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Token<'a> {
    Number(&'a str),
    /// A word, and whether it directly follows a number, as in `2일` or `2nd`.
    Word(&'a str, bool),
    Mark(char),
}

fn tokenize(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = text;
    let mut follows_number = false;
    while let Some(first) = rest.chars().next() {
        let run = |is_part: fn(char) -> bool| rest.find(|c| !is_part(c)).unwrap_or(rest.len());
        let length = if first.is_ascii_digit() {
            run(|c| c.is_ascii_digit())
        } else if first.is_alphabetic() {
            run(char::is_alphabetic)
        } else {
            first.len_utf8()
        };
        let (token, after) = rest.split_at(length);

        if first.is_ascii_digit() {
            tokens.push(Token::Number(token));
        } else if first.is_alphabetic() {
            tokens.push(Token::Word(token, follows_number));
        } else if !first.is_whitespace() {
            tokens.push(Token::Mark(first));
        }

        (rest, follows_number) = (after, first.is_ascii_digit());
    }
    tokens
}

/// Finds `word` among English `names`, which may be abbreviated to three letters or more.
fn position_in(names: &str, word: &str) -> Option<usize> {
    names.split(' ').position(|name| word.len() >= 3 && name.starts_with(word))
}

pub(super) fn weekday(cell: &str) -> Option<Weekday> {
    let word = cell.trim_matches(|c: char| !c.is_alphabetic()).to_lowercase();
    let korean = word.strip_suffix("요일").unwrap_or(&word);
    let index = position_in(WEEKDAYS, &word).or(KOREAN_WEEKDAYS.split(' ').position(|day| day == korean))?;
    Weekday::from_monday_zero_offset(index.try_into().ok()?).ok()
}

/// A date whose year may be missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct DateParts {
    pub(super) year: Option<i16>,
    pub(super) month: i8,
    pub(super) day: i8,
}

/// A date as written in a cell. It may be ambiguous, like 03/04/2027.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct WrittenDate {
    /// The date under each order in `DateOrder::ALL`, or `None` if the text does not fit that order.
    readings: [Option<DateParts>; 3],
    pub(super) weekday: Option<Weekday>,
}

impl WrittenDate {
    pub(super) fn read_as(&self, order: DateOrder) -> Option<DateParts> {
        self.readings[order as usize]
    }

    /// Returns the date's possible months and days, to compare two spellings of which one may lack the year.
    pub(super) fn months_and_days(&self) -> BTreeSet<(i8, i8)> {
        self.readings.iter().flatten().map(|parts| (parts.month, parts.day)).collect()
    }

    pub(super) fn lacks_year(&self) -> bool {
        self.readings.iter().flatten().any(|parts| parts.year.is_none())
    }
}

pub(super) fn parse_year(text: &str) -> Option<i16> {
    let year = text.parse::<i16>().ok()?;
    Some(if text.len() == 2 { 2000 + year } else { year }).filter(|year| (1970..2200).contains(year))
}

fn date_parts(year: Option<&str>, month: &str, day: &str) -> Option<DateParts> {
    let year = match year {
        Some(year) => Some(parse_year(year)?),
        None => None,
    };
    let month = month.parse().ok()?;
    let day = day.parse().ok()?;
    ((1..=12).contains(&month) && (1..=31).contains(&day)).then_some(DateParts { year, month, day })
}

fn parse_date(tokens: &[Token<'_>]) -> Option<WrittenDate> {
    let mut numbers = Vec::new();
    let mut day_of_week = None;
    let mut year = None;
    let mut month = None;
    let mut day = None;

    for token in tokens {
        let is_repeated = match *token {
            Token::Number(number) => {
                numbers.push(number);
                false
            }
            Token::Word("년", true) => year.replace(numbers.pop()?).is_some(),
            Token::Word("월", true) => month.replace(numbers.pop()?.to_owned()).is_some(),
            Token::Word("일" | "st" | "nd" | "rd" | "th", true) => day.replace(numbers.pop()?).is_some(),
            Token::Word("of" | "at" | "t", _) | Token::Mark('-' | '/' | '.' | ',' | '(' | ')') => false,
            Token::Word(word, _) => match position_in(MONTHS, word) {
                Some(index) => month.replace((index + 1).to_string()).is_some(),
                None => day_of_week.replace(weekday(word)?).is_some(),
            },
            Token::Mark(_) => return None,
        };
        if is_repeated {
            return None;
        }
    }

    let readings = match (month, &numbers[..]) {
        (Some(month), _) => {
            if let Some(at) = numbers.iter().position(|number| number.len() == 4 && year.is_none()) {
                year = Some(numbers.remove(at));
            }
            let mut rest = numbers.into_iter();
            let day = day.or_else(|| rest.next())?;
            let year = year.or_else(|| rest.next());
            [date_parts(year, &month, day).filter(|_| rest.next().is_none()); 3]
        }
        _ if year.is_some() || day.is_some() => return None,
        (None, [all]) if all.len() == 8 => [date_parts(Some(&all[..4]), &all[4..6], &all[6..]); 3],
        (None, [year, month, day]) if year.len() == 4 => [date_parts(Some(year), month, day); 3],
        (None, [a, b, c]) => {
            [date_parts(Some(a), b, c), date_parts(Some(c), b, a), date_parts(Some(c), a, b)]
        }
        (None, [a, b]) => [None, date_parts(None, b, a), date_parts(None, a, b)],
        _ => return None,
    };
    readings.iter().any(Option::is_some).then_some(WrittenDate { readings, weekday: day_of_week })
}

/// Whether a written time uses the 24-hour or the 12-hour clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ClockStyle {
    /// Clearly the 24-hour clock, as in `19:30` or `07:30`.
    TwentyFourHours,
    /// Clearly the 12-hour clock, as in `7:30 PM`.
    TwelveHours,
    /// The text does not show whether the time is on the 12-hour or the 24-hour clock, as in `7:30` or `11:00`.
    Unknown,
}

/// A time of day, as parsed from a schedule's cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct WrittenTime {
    /// Minutes since the midnight that starts the row's date. May exceed a day.
    pub(super) minutes: u32,
    pub(super) style: ClockStyle,
    /// The offset from UTC, as in `19:00+09:00` or `10:00Z`. Without one, the time is the venue's.
    pub(super) offset: Option<Offset>,
}

fn parse_time(tokens: &[Token<'_>]) -> Option<WrittenTime> {
    use Token::{Mark, Number, Word};
    let (days, tokens) = match tokens {
        [Word("익일", _), rest @ ..] => (1, rest),
        _ => (0, tokens),
    };

    let (is_pm, tokens) = match tokens {
        [Word("am" | "오전" | "아침" | "새벽", _), rest @ ..] | [rest @ .., Word("am" | "a" | "오전", _)] => {
            (Some(false), rest)
        }
        [Word("pm" | "오후" | "저녁", _), rest @ ..] | [rest @ .., Word("pm" | "p" | "오후", _)] => {
            (Some(true), rest)
        }
        // Accept 밤 (night) only with 7 to 11 o'clock. For 밤 12시 and 밤 1시, people disagree on which date is
        // meant.
        [Word("밤", _), Number("7" | "8" | "9" | "10" | "11"), ..] => (Some(true), &tokens[1..]),
        _ => (None, tokens),
    };

    let (hour_text, minute) = match *tokens {
        [Word("noon" | "정오", _)] => ("12", "00"),
        [Number(hour)] if is_pm.is_some() && hour.len() <= 2 => (hour, "00"),
        [Number(both)] if matches!(both.len(), 3 | 4) => both.split_at(both.len() - 2),
        [Number(hour), Word("시" | "h", _)] => (hour, "00"),
        [Number(hour), Word("시", _), Word("반", _)] | [Number(hour), Word("시반", _)] => (hour, "30"),
        [Number(hour), Word("시", _), Number(minute)]
        | [Number(hour), Word("시", _), Number(minute), Word("분", _)] => (hour, minute),
        // Reject fractions of a day: 0.25 is how a spreadsheet stores 06:00, and must not be read as 00:25.
        [Number("0"), Mark('.'), ..] => return None,
        [Number(hour), Mark(':' | '.') | Word("h", _), Number(minute)]
        | [Number(hour), Mark(':'), Number(minute), Mark(':'), Number("00")]
            if minute.len() == 2 =>
        {
            (hour, minute)
        }
        [Number(hour), Mark(':'), Number(minute), Mark(':'), Number("00"), Mark('.'), Number(fraction)]
            if minute.len() == 2 && fraction.bytes().all(|digit| digit == b'0') =>
        {
            (hour, minute)
        }
        _ => return None,
    };

    let hour: u32 = hour_text.parse().ok()?;
    let minute: u32 = minute.parse().ok()?;
    let (hour, style) = match is_pm {
        Some(is_pm) if (1..=12).contains(&hour) => {
            (hour % 12 + 12 * u32::from(is_pm), ClockStyle::TwelveHours)
        }
        Some(true) if (13..24).contains(&hour) => (hour, ClockStyle::TwelveHours),
        Some(false) if hour == 0 => (hour, ClockStyle::TwelveHours),
        Some(_) => return None,
        None if hour > 12 || hour_text.starts_with('0') => (hour, ClockStyle::TwentyFourHours),
        None => (hour, ClockStyle::Unknown),
    };

    let hour = hour.checked_add(24 * days).filter(|hour| *hour <= MAX_HOUR && minute < 60)?;
    Some(WrittenTime { minutes: hour * 60 + minute, style, offset: None })
}

/// Splits an offset from UTC off the end of `tokens`. `is_iso` is set after the `T` of an ISO 8601 timestamp.
fn split_offset<'a, 'b>(tokens: &'a [Token<'b>], is_iso: bool) -> Option<(&'a [Token<'b>], Offset)> {
    use Token::{Mark, Number, Word};
    // Java adds the zone's name to the offset, as in `+09:00[Asia/Seoul]`.
    let end =
        tokens.iter().position(|token| *token == Mark('[')).filter(|_| tokens.last() == Some(&Mark(']')));
    let (rest, sign, hours, minutes) = match tokens[..end.unwrap_or(tokens.len())] {
        [ref rest @ .., Word("z" | "utc" | "gmt", _)] => return Some((rest, Offset::UTC)),
        [ref rest @ .., Mark(sign), Number(hours), Mark(':'), Number(minutes)] => {
            (rest, sign, hours, Some(minutes))
        }
        [ref rest @ .., Mark(sign), Number(both)] if both.len() == 4 => {
            (rest, sign, &both[..2], Some(&both[2..]))
        }
        [ref rest @ .., Mark(sign), Number(hours)] => (rest, sign, hours, None),
        _ => return None,
    };

    // People write the range `23:00-01:00`, and `01:00+1` for the next day. Programs write seconds or a `T`.
    let has_seconds = rest.iter().filter(|token| **token == Mark(':')).count() == 2;
    let rest = match rest {
        [time @ .., Word("utc" | "gmt", _)] => time,
        _ if hours.len() == 2 && (is_iso || has_seconds || (sign == '+' && minutes.is_some())) => rest,
        _ => return None,
    };

    let hours = hours.parse::<i32>().ok().filter(|hours| *hours <= MAX_OFFSET_HOURS)?;
    let minutes = minutes.unwrap_or("0").parse::<i32>().ok().filter(|minutes| *minutes < 60)?;
    let seconds = match sign {
        '+' => (hours * 60 + minutes) * 60,
        '-' | '−' => (hours * 60 + minutes) * -60,
        _ => return None,
    };
    Some((rest, Offset::from_seconds(seconds).ok()?))
}

fn parse_time_with_offset(tokens: &[Token<'_>], is_iso: bool) -> Option<WrittenTime> {
    let (tokens, offset) = split_offset(tokens, is_iso)?;
    let time = match *tokens {
        // Calendar files have `20360314T100000Z`.
        [Token::Number(all)] if is_iso && all.len() == 6 => {
            parse_time(&[Token::Number(all.strip_suffix("00")?)])?
        }
        _ => parse_time(tokens).filter(|_| is_iso || is_clearly_time(tokens))?,
    };
    let style = if time.style == ClockStyle::Unknown { ClockStyle::TwentyFourHours } else { time.style };
    (time.minutes < 24 * 60).then_some(WrittenTime { style, offset: Some(offset), ..time })
}

/// A parsed date or time cell. It has a date, a time, or both. `until` is set if the time is a range.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct WrittenCell {
    pub(super) date: Option<WrittenDate>,
    pub(super) time: Option<WrittenTime>,
    pub(super) until: Option<WrittenTime>,
}

fn parse_times(tokens: &[Token<'_>]) -> Option<WrittenCell> {
    if let Some(time) = parse_time_with_offset(tokens, false) {
        return Some(WrittenCell { time: Some(time), ..WrittenCell::default() });
    }

    let is_dash = |token: &Token<'_>| {
        matches!(token, Token::Mark('-' | '–' | '—' | '~' | '～' | '〜') | Token::Word("to", _))
    };
    let (time, until) = match tokens.iter().position(is_dash) {
        Some(at) => (parse_time(&tokens[..at])?, Some(parse_time(&tokens[at + 1..])?)),
        None => (parse_time(tokens)?, None),
    };
    Some(WrittenCell { date: None, time: Some(time), until })
}

fn normalized(cell: &str) -> String {
    let text = cell.to_lowercase().replace("a.m.", "am").replace("p.m.", "pm");
    text.replace("a.m", "am").replace("p.m", "pm").replace('：', ":")
}

/// Returns whether a time has a colon, 시, AM or PM, so that it cannot be a year, a count or a price.
fn is_clearly_time(tokens: &[Token<'_>]) -> bool {
    let is_sign = |token: &Token<'_>| {
        matches!(token, Token::Mark(':') | Token::Word("시" | "am" | "pm", _) | Token::Word("a" | "p", true))
    };
    tokens.iter().any(is_sign)
}

fn parse_cell(cell: &str, whole: fn(&[Token<'_>]) -> Option<WrittenCell>) -> Option<WrittenCell> {
    if cell.chars().nth(MAX_CELL_CHARS).is_some() {
        return None;
    }
    let text = normalized(cell);
    let tokens = tokenize(&text);
    // A time after a date must clearly be one. Otherwise the year of a mistyped date such as 30/02/2027 could be read
    // as the time 20:27.
    whole(&tokens).or_else(|| {
        (1..tokens.len()).map(|at| tokens.split_at(at)).find_map(|(date, times)| {
            let is_iso = matches!(date.last(), Some(Token::Word("t", true)));
            let times = match parse_time_with_offset(times, is_iso) {
                Some(time) => WrittenCell { time: Some(time), ..WrittenCell::default() },
                None => parse_times(times).filter(|_| is_clearly_time(times))?,
            };
            Some(WrittenCell { date: Some(parse_date(date)?), ..times })
        })
    })
}

/// Parses a date, which may be followed by times.
pub(super) fn date_cell(cell: &str) -> Option<WrittenCell> {
    parse_cell(cell, |tokens| Some(WrittenCell { date: Some(parse_date(tokens)?), ..WrittenCell::default() }))
}

/// Parses a time or a range of times, which may follow a date.
pub(super) fn time_cell(cell: &str) -> Option<WrittenCell> {
    parse_cell(cell, parse_times)
}

/// Parses a heading that is a date, above that day's times.
pub(super) fn date_heading(cell: &str) -> Option<WrittenDate> {
    date_cell(cell).filter(|cell| cell.time.is_none())?.date
}

/// Parses a cell with one start or several, such as `10:00 13:00` or `1:15p, 7:30p`.
pub(super) fn time_list(cell: &str) -> Option<Vec<WrittenCell>> {
    if let Some(only) = time_cell(cell) {
        return Some(vec![only]);
    }
    let text = Some(cell).filter(|cell| cell.chars().nth(MAX_LIST_CHARS).is_none()).map(normalized)?;
    let tokens = tokenize(&text);
    // `lists[at]` is the list that starts at token `at`. Working backwards finds the right split of `10시 13시`, which
    // also starts like 10:13.
    let mut lists = vec![None; tokens.len()];
    lists.push(Some(Vec::new()));
    for at in (0..tokens.len()).rev() {
        lists[at] = match tokens[at] {
            Token::Mark(',' | ';' | '/' | '|' | '·' | '•' | '&' | '、' | '，')
            | Token::Word("and" | "ㆍ", _) => lists[at + 1].clone(),
            _ => (at + 1..=tokens.len().min(at + MAX_RANGE_TOKENS)).rev().find_map(|end| {
                let rest = lists[end].as_deref()?;
                Some([&[parse_times(&tokens[at..end])?], rest].concat())
            }),
        };
    }
    lists.swap_remove(0).filter(|list| !list.is_empty())
}

/// Returns whether a cell has times that cannot be anything else, unlike `1930` or `12.50`.
pub(super) fn has_clear_times(cell: &str) -> bool {
    time_list(cell)
        .is_some_and(|times| times[0].date.is_some() || is_clearly_time(&tokenize(&normalized(cell))))
}

/// Parses a running time, in minutes.
pub(super) fn running_time(cell: &str) -> Option<u32> {
    use Token::{Mark, Number, Word};
    let (number, unit) =
        cell.split_at(cell.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',').unwrap_or(cell.len()));
    let text = without_zero_decimals(number).to_owned() + &unit.to_lowercase();
    let (hours, minutes) = match tokenize(text.trim_end_matches('.'))[..] {
        [Number(minutes)] | [Number(minutes), Word("m" | "min" | "mins" | "minutes" | "분", _)] => {
            ("0", minutes)
        }
        [Number(hours), Word("h" | "시간", _)] => (hours, "0"),
        [Number(hours), Mark(':'), Number(minutes)]
        | [Number(hours), Word("h" | "시간", _), Number(minutes), Word("m" | "min" | "분", _)] => {
            (hours, minutes)
        }
        _ => return None,
    };
    let total = u32::from(hours.parse::<u8>().ok()?) * 60 + u32::from(minutes.parse::<u16>().ok()?);
    // Reject totals below 10 minutes, because such a number probably means hours.
    (10..=12 * 60).contains(&total).then_some(total)
}
