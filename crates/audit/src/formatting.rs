//! Formats numbers, durations and times for people to read.

use std::fmt::Display;

use jiff::ZonedDateTime;
use jiff::tz::TimeZone;
use serde::Serialize;
use usher_events::plan::Money;
use usher_events::time::Timestamp;
use usher_text::user_text::isolate;

use crate::messages::say;

/// The languages of reports and explanations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Language {
    #[default]
    English,
    Korean,
}

/// Formats a number with thousands separators, such as `4,193`.
pub fn format_count(number: impl TryInto<u64>) -> String {
    let digits = number.try_into().unwrap_or(u64::MAX).to_string();
    let first = digits.len() % 3;
    let mut text = digits[..first].to_owned();
    for (at, digit) in digits[first..].chars().enumerate() {
        if at % 3 == 0 && !text.is_empty() {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats a count with the singular or plural noun, such as `1 seat` or `2 seats`.
pub fn count_with_noun(number: impl TryInto<u64> + Copy, one: &str, many: &str) -> String {
    let is_one = number.try_into().ok() == Some(1_u64);
    format!("{} {}", format_count(number), if is_one { one } else { many })
}

/// Returns the name that the HTTP API uses for a state, a rule or a reason.
pub fn api_name(value: &impl Serialize) -> String {
    let value = serde_json::to_value(value).unwrap_or_default();
    value.as_str().unwrap_or("unknown").to_owned()
}

/// Joins names that users chose, each as an isolated piece.
pub(crate) fn join_names(names: impl IntoIterator<Item = impl Display>, separator: &str) -> String {
    Vec::from_iter(names.into_iter().map(isolate)).join(separator)
}

/// Shortens `text`, and ends the isolation of a name that it cuts through.
pub(crate) fn truncate_chars(text: String, max_chars: usize) -> String {
    let Some((end, _)) = text.char_indices().nth(max_chars) else { return text };
    let kept = &text[..end];
    let open = kept.matches('\u{2068}').count().saturating_sub(kept.matches('\u{2069}').count());
    format!("{kept}…{}", "\u{2069}".repeat(open))
}

const SECOND_MS: i64 = 1_000;
const MINUTE_MS: i64 = 60 * SECOND_MS;
const HOUR_MS: i64 = 60 * MINUTE_MS;
const DAY_MS: i64 = 24 * HOUR_MS;

impl Language {
    /// Formats an amount in minor units, such as `22,936,000 won`.
    pub(crate) fn format_money(self, currency: &str, amount: u64) -> String {
        let digits = Money::digits(currency);
        let unit = 10_u64.pow(u32::try_from(digits).unwrap_or(0));
        let amount = match digits {
            0 => format_count(amount),
            digits => format!("{}.{:0digits$}", format_count(amount / unit), amount % unit),
        };
        say!(self, "amount", amount = amount, currency = currency)
    }

    /// Formats a duration, such as `0.4 s`, `58 s`, `2 min 24 s`, `3 h 5 min` or `2 days`.
    pub fn format_duration(self, ms: i64) -> String {
        let ms = ms.max(0);
        let unit = |id: &str, number: i64| say!(self, id, n = number);
        let two = |large: i64, id: &str, small: i64, small_id: &str| match ms % large / small {
            0 => unit(id, ms / large),
            rest => format!("{} {}", unit(id, ms / large), unit(small_id, rest)),
        };
        match ms {
            ..20_000 if ms % SECOND_MS >= 50 => {
                say!(self, "unit-s", n = format!("{}.{}", (ms + 50) / SECOND_MS, (ms + 50) % SECOND_MS / 100))
            }
            ..MINUTE_MS => unit("unit-s", ms / SECOND_MS),
            MINUTE_MS..HOUR_MS => two(MINUTE_MS, "unit-min", SECOND_MS, "unit-s"),
            HOUR_MS..DAY_MS => two(HOUR_MS, "unit-h", MINUTE_MS, "unit-min"),
            _ => unit("unit-days", ms / DAY_MS),
        }
    }
}

/// Formats times in one time zone.
#[derive(Debug, Clone)]
pub struct TimeFormatter {
    zone: TimeZone,
}

impl Default for TimeFormatter {
    fn default() -> Self {
        Self { zone: TimeZone::UTC }
    }
}

impl TimeFormatter {
    pub(crate) fn date_time(&self, at: Timestamp) -> String {
        format!("{} {}", self.day(at), self.time(at))
    }

    /// Creates a formatter for an IANA time zone, such as `Asia/Seoul`.
    pub fn new(zone: &str) -> Result<Self, String> {
        let found = TimeZone::get(zone);
        found.map(|zone| Self { zone }).map_err(|_| format!("`{zone}` is not a time zone: try `Asia/Seoul`"))
    }

    /// Parses an RFC 3339 time. The zone and the date are optional, and default to this zone and the day of
    /// `near`.
    pub fn parse(&self, text: &str, near: Timestamp) -> Result<Timestamp, String> {
        if let Ok(at) = Timestamp::parse_rfc3339(text) {
            return Ok(at);
        }
        let time =
            || text.parse::<jiff::civil::Time>().map(|time| self.to_zoned(near).date().to_datetime(time));
        let civil = text.parse::<jiff::civil::DateTime>().or_else(|_| time());
        let zoned = civil.and_then(|civil| civil.to_zoned_datetime(self.zone.clone()));
        let zoned = zoned
            .map_err(|_| format!("`{text}` is not a valid time: try 2026-12-15T20:27:26+09:00, or 20:27:26"));
        zoned.map(|at| Timestamp(at.timestamp().as_millisecond()))
    }

    /// Returns the time zone's IANA name.
    pub(crate) fn zone_name(&self) -> &str {
        self.zone.iana_name().unwrap_or("UTC")
    }

    fn to_zoned(&self, at: Timestamp) -> ZonedDateTime {
        jiff::Timestamp::from_millisecond(at.0).unwrap_or_default().to_zoned_datetime(self.zone.clone())
    }

    /// Formats the time of day, such as `20:27:26`.
    pub fn time(&self, at: Timestamp) -> String {
        self.to_zoned(at).strftime("%H:%M:%S").to_string()
    }

    /// Formats the time of day without seconds, such as `20:27`.
    pub fn minute(&self, at: Timestamp) -> String {
        self.to_zoned(at).strftime("%H:%M").to_string()
    }

    /// Formats the time of day with milliseconds, such as `20:27:26.769`.
    pub fn time_with_millis(&self, at: Timestamp) -> String {
        self.to_zoned(at).strftime("%H:%M:%S%.3f").to_string()
    }

    /// Formats the date in ISO form, such as `2026-12-15`.
    pub fn day(&self, at: Timestamp) -> String {
        self.to_zoned(at).strftime("%Y-%m-%d").to_string()
    }

    /// Formats the date in words, such as `Tuesday 15 December 2026` or `2026년 12월 15일 화요일`.
    pub fn date(&self, at: Timestamp, language: Language) -> String {
        let at = self.to_zoned(at);
        let part = |format: &str| at.strftime(format).to_string();
        let weekday = say!(language, "weekday", name = part("%A"));
        let month = say!(language, "month", name = part("%B"));
        say!(language, "date", weekday = weekday, day = part("%-d"), month = month, year = part("%Y"))
    }

    /// How far the zone is ahead of UTC, in seconds.
    pub(crate) fn offset_s(&self, at: Timestamp) -> i64 {
        self.to_zoned(at).offset().seconds().into()
    }

    /// Formats the zone's offset from UTC, such as `UTC+9`.
    pub fn offset(&self, at: Timestamp) -> String {
        let seconds = self.offset_s(at);
        let hours = seconds.abs() / 3_600;
        let minutes = seconds.abs() % 3_600 / 60;
        let sign = if seconds < 0 { '-' } else { '+' };
        match (hours, minutes) {
            (0, 0) => "UTC".to_owned(),
            (_, 0) => format!("UTC{sign}{hours}"),
            _ => format!("UTC{sign}{hours}:{minutes:02}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_counts_with_separators_and_durations_with_units() {
        assert_eq!([0_u64, 999, 4_193, 1_234_567].map(format_count), ["0", "999", "4,193", "1,234,567"]);
        let lengths = [400, 11_800, 58_000, 144_000, 120_000, 11_100_000, 90_000_000, 180_000_000];
        assert_eq!(
            lengths.map(|ms| Language::English.format_duration(ms)),
            ["0.4 s", "11.8 s", "58 s", "2 min 24 s", "2 min", "3 h 5 min", "1 day", "2 days"]
        );
        assert_eq!(Language::Korean.format_duration(144_000), "2분 24초");
    }

    #[test]
    fn a_shortened_right_to_left_name_stays_isolated() {
        assert_eq!(truncate_chars(isolate("אולם"), 3), isolate("או…"));
    }

    #[test]
    fn formats_and_parses_times_in_the_given_time_zone() {
        let at = Timestamp::parse_rfc3339("2026-12-15T11:27:26.769Z").unwrap();
        let seoul = TimeFormatter::new("Asia/Seoul").unwrap();
        assert_eq!((seoul.time(at), seoul.offset(at)), ("20:27:26".to_owned(), "UTC+9".to_owned()));
        assert_eq!(seoul.time_with_millis(at), "20:27:26.769");
        assert_eq!(seoul.date(at, Language::English), "Tuesday 15 December 2026");
        assert_eq!(seoul.date(at, Language::Korean), "2026년 12월 15일 화요일");
        assert_eq!(TimeFormatter::new("UTC").unwrap().offset(at), "UTC");
        for text in ["2026-12-15T20:27:26.769+09:00", "2026-12-15 20:27:26.769", "20:27:26.769"] {
            assert_eq!(seoul.parse(text, at), Ok(at), "{text}");
        }
        assert!(seoul.parse("half past eight", at).unwrap_err().contains("20:27:26"));
        assert!(TimeFormatter::new("Seoul").unwrap_err().contains("Asia/Seoul"));
    }
}
