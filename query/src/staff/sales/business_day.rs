//! The venue's clock and its business day.

use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use usher_events::plan::Showing;
use usher_events::time::{DAY_START_HOUR, Timestamp};

/// Returns `at` on the clock of a showing's venue, or in UTC if it has no known time zone.
pub(crate) fn local_time(showing: &Showing, at: Timestamp) -> DateTime {
    let zone = showing.time_zone.as_deref().and_then(|name| TimeZone::get(name).ok());
    let at = jiff::Timestamp::from_millisecond(at.0).unwrap_or(jiff::Timestamp::MAX);
    zone.unwrap_or(TimeZone::UTC).to_datetime(at)
}

pub(crate) fn local_start(showing: &Showing) -> DateTime {
    local_time(showing, showing.starts_at)
}

/// Returns the day that the local time `at` counts towards.
pub(crate) fn business_day(at: DateTime) -> Date {
    let date = at.date();
    if at.hour() < DAY_START_HOUR { date.yesterday().unwrap_or(date) } else { date }
}
