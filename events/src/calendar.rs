//! The business day and a showing's end. `tests/rules/cases.json` checks them against their SQL and JavaScript versions.

use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;

use crate::plan::Showing;
use crate::policy::Policy;
use crate::time::{DAY_START_HOUR, Timestamp};

/// The date of a day that runs from 05:00 to 05:00 at a venue.
pub type BusinessDay = Date;

fn known_zone(name: Option<&str>) -> TimeZone {
    name.and_then(|name| TimeZone::get(name).ok()).unwrap_or(TimeZone::UTC)
}

/// Returns `at` on the clock of the IANA time zone `zone`, or in UTC without a known zone.
pub fn local_time(at: Timestamp, zone: Option<&str>) -> DateTime {
    known_zone(zone).to_datetime(jiff::Timestamp::from_millisecond(at.0).unwrap_or(jiff::Timestamp::MAX))
}

/// Returns the IANA zone that is always `offset_s` ahead of UTC. Only whole hours have one.
pub fn fixed_offset_zone(offset_s: i32) -> Option<String> {
    let hours = offset_s / 3_600;
    // These names have the opposite sign: `Etc/GMT-9` is nine hours ahead.
    (offset_s % 3_600 == 0 && (-12..=14).contains(&hours)).then(|| format!("Etc/GMT{:+}", -hours))
}

/// Whether `zone` is only an offset from UTC, which may be wrong for the same venue in another season.
pub fn is_fixed_offset(zone: &str) -> bool {
    zone.starts_with("Etc/GMT+") || zone.starts_with("Etc/GMT-")
}

/// Returns the day that a venue's wall-clock time counts towards.
pub fn business_day(local: DateTime) -> BusinessDay {
    let date = local.date();
    if local.hour() < DAY_START_HOUR { date.yesterday().unwrap_or(date) } else { date }
}

/// Returns the day that `at` counts towards in `zone`.
pub fn business_day_at(at: Timestamp, zone: Option<&str>) -> BusinessDay {
    business_day(local_time(at, zone))
}

/// Returns when `day` gives way to the next one in `zone`.
pub fn business_day_end(day: BusinessDay, zone: Option<&str>) -> Option<Timestamp> {
    let end = known_zone(zone).to_timestamp(day.tomorrow().ok()?.at(DAY_START_HOUR, 0, 0, 0)).ok()?;
    Some(Timestamp(end.as_millisecond()))
}

/// Returns when `showing` ends. Without `ends_at`, it ends when its sale does, but not before it starts.
pub fn showing_end(showing: &Showing, policy: &Policy) -> Timestamp {
    showing.ends_at.unwrap_or_else(|| policy.sold_until(showing.starts_at, None).max(showing.starts_at))
}
