//! Converts a schedule's dates and times to timestamps. All rows of a file are assumed to use the same date order and
//! the same clock (12-hour or 24-hour).

use std::collections::HashMap;

use jiff::ToSpan;
use jiff::civil::{Date, DateTime};
use jiff::tz::{AmbiguousOffset, TimeZone};
pub(super) use usher_events::calendar::local_time as wall_clock;
use usher_events::time::DAY_START_HOUR;
use usher_events::time::Timestamp;

use super::cells::{ClockStyle, WrittenDate, WrittenTime, parse_year};
use super::rows::Entry;
use super::{DateOrder, NightTimes, RepeatedTimes, ScheduleOptions, question};
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};

pub(super) const DAY_START_MINUTES: u32 = DAY_START_HOUR.unsigned_abs() as u32 * 60;
/// An end time before the start, as in 23:00 to 01:10, means the next morning only if it is no later than this.
const LATEST_MORNING_END_MINUTES: u32 = 8 * 60;
const MAX_OVERNIGHT_MINUTES: u32 = 12 * 60;
const DAY_MINUTES: u32 = 24 * 60;
const HALF_YEAR_DAYS: i32 = 183;

/// A showing's wall-clock times.
#[derive(Debug, Clone, Copy)]
pub(super) struct LocalTimes {
    start: DateTime,
    end: Option<DateTime>,
    /// The date in the showing's row.
    pub(super) date: Date,
}

/// Interprets a file's dates with one `DateOrder`.
#[derive(Clone, Copy)]
struct Calendar {
    order: DateOrder,
    /// The file's first date. A date without a year gets the year that puts it nearest to this one, so that a
    /// schedule can span New Year.
    first: Option<Date>,
}

impl Calendar {
    fn new(order: DateOrder, entries: &[Entry], year: Option<i16>) -> Self {
        let first = entries.iter().find_map(|entry| {
            let parts = entry.date.read_as(order)?;
            Date::new(parts.year.or(year)?, parts.month, parts.day).ok()
        });
        Self { order, first }
    }

    fn date(self, written: &WrittenDate) -> Option<Date> {
        let parts = written.read_as(self.order)?;
        let in_year = |year| Date::new(year, parts.month, parts.day).ok();
        if let Some(year) = parts.year {
            return in_year(year);
        }
        let first = self.first?;
        let mut candidates = (first.year() - 1..=first.year() + 1).filter_map(in_year);
        candidates.find(|date| (*date - first).get_days().abs() <= HALF_YEAR_DAYS)
    }

    fn checked_date(self, entry: &Entry) -> Result<Date, ImportError> {
        let error =
            |cause, date: &dyn std::fmt::Display| ImportError::new(cause, &[date]).at_line(entry.line);
        let date = self.date(&entry.date).ok_or_else(|| error(Cause::BadDate, &entry.date_text))?;
        if [entry.weekday, entry.date.weekday].into_iter().flatten().any(|day| day != date.weekday()) {
            return Err(error(Cause::WrongWeekday, &date));
        }
        Ok(date)
    }
}

/// Chooses the only date order in which all dates are valid and match their stated weekdays. Asks the user if the
/// order or the year is ambiguous.
fn choose_calendar(
    entries: &[Entry],
    options: &ScheduleOptions,
    this_year: i16,
) -> Result<Calendar, ImportError> {
    let year = options.year.as_deref().and_then(parse_year);
    if let Some(entry) = entries.iter().find(|entry| entry.date.lacks_year() && year.is_none()) {
        // Offer only the years in which the dates exist and match their weekdays, unless there is none.
        let fits = |year: &i16| {
            let mut calendars =
                DateOrder::ALL.into_iter().map(|order| Calendar::new(order, entries, Some(*year)));
            calendars.any(|calendar| entries.iter().all(|entry| calendar.checked_date(entry).is_ok()))
        };
        let mut years = vec![this_year, this_year + 1];
        if years.iter().any(fits) {
            years.retain(fits);
        }
        let years = years.into_iter().map(|year| (year, year));
        return Err(
            question(Cause::WhichYear, &[&entry.date_text], MappingField::Year, years).at_line(entry.line)
        );
    }

    if let Some(order) = options.date_order {
        return Ok(Calendar::new(order, entries, year));
    }

    let all = DateOrder::ALL.map(|order| Calendar::new(order, entries, year));
    let errors = |calendar: &Calendar| entries.iter().filter(|it| calendar.checked_date(it).is_err()).count();
    let counts = all.each_ref().map(errors);
    let best = (0..all.len()).min_by_key(|at| counts[*at]).unwrap_or(0);
    let possible: Vec<_> = (0..all.len()).filter(|at| counts[*at] == 0).map(|at| all[at]).collect();

    let is_ambiguous =
        |entry: &&Entry| possible.iter().any(|it| it.date(&entry.date) != all[best].date(&entry.date));
    let Some(entry) = entries.iter().find(is_ambiguous) else { return Ok(all[best]) };
    let choices = possible.iter().filter_map(|it| Some((it.order.name(), it.date(&entry.date)?)));
    Err(question(Cause::WhichDateOrder, &[&entry.date_text], MappingField::DateOrder, choices)
        .at_line(entry.line))
}

/// Returns each entry's wall-clock times, or all errors.
pub(super) fn local_times(
    entries: &[Entry],
    options: &ScheduleOptions,
    this_year: i16,
) -> Result<Vec<LocalTimes>, Vec<ImportError>> {
    let calendar = choose_calendar(entries, options, this_year).map_err(|error| vec![error])?;

    let has_style = |style| {
        entries.iter().flat_map(|it| it.end.into_iter().chain([it.start])).any(|it| it.style == style)
    };
    let is_24_hours = has_style(ClockStyle::TwentyFourHours);
    // Unless the file uses the 24-hour clock, a time before 10:00 without AM or PM is ambiguous. The limit is noon if
    // other times in the file have AM or PM, as in `10:30-11:50 PM`.
    let doubtful_before_minutes = match (is_24_hours, has_style(ClockStyle::TwelveHours)) {
        (true, _) => 0,
        (false, true) => 12 * 60,
        (false, false) => 10 * 60,
    };

    let mut times = Vec::new();
    let mut errors = Vec::new();
    let mut latest_starts = HashMap::new();
    for entry in entries {
        let date = match calendar.checked_date(entry) {
            Ok(date) => date,
            Err(error) => {
                errors.push(error);
                continue;
            }
        };

        let latest = latest_starts.entry((&entry.venue, &entry.hall, date)).or_insert(0);
        let may_be_next_day =
            entry.start.minutes < DAY_START_MINUTES && (!entry.is_timestamp || *latest >= DAY_START_MINUTES);
        *latest = entry.start.minutes.max(*latest);
        let is_next_day = match options.night_times {
            Some(choice) => choice == NightTimes::NextDay && entry.start.minutes < DAY_START_MINUTES,
            None if may_be_next_day
                && !entry.may_lack_pm
                && (is_24_hours || entry.start.style != ClockStyle::Unknown) =>
            {
                let choices = [("next-day", date.saturating_add(1.day())), ("same-day", date)];
                let error =
                    question(Cause::WhichNight, &[&entry.start_text], MappingField::NightTimes, choices);
                return Err(vec![error.at_line(entry.line)]);
            }
            None => false,
        };

        match entry_times(entry, calendar, date, is_next_day, doubtful_before_minutes) {
            Ok(local) => times.push(local),
            Err(error) => errors.push(error.at_line(entry.line)),
        }
    }

    // A row with several starts has the same error for each.
    errors.dedup_by(|one, other| one.line == other.line && one.problem == other.problem);
    if errors.is_empty() { Ok(times) } else { Err(errors) }
}

fn entry_times(
    entry: &Entry,
    calendar: Calendar,
    date: Date,
    is_next_day: bool,
    doubtful_before_minutes: u32,
) -> Result<LocalTimes, ImportError> {
    let minutes = |time: WrittenTime, text: &str| {
        if time.style == ClockStyle::Unknown && time.minutes < doubtful_before_minutes {
            return Err(ImportError::new(Cause::MorningOrEvening, &[&text]));
        }
        Ok(time.minutes)
    };
    if entry.may_lack_pm {
        return Err(ImportError::new(Cause::MorningOrEvening, &[&entry.start_text]));
    }

    let at = |date: Date, minutes: u32| date.at(0, 0, 0, 0).saturating_add(i64::from(minutes).minutes());
    let start_minutes = minutes(entry.start, &entry.start_text)? + if is_next_day { DAY_MINUTES } else { 0 };
    let start = at(date, start_minutes);

    let Some(end) = entry.end else { return Ok(LocalTimes { start, end: None, date }) };
    let end_minutes = minutes(end, &entry.end_text)?;
    let is_overnight = end_minutes <= start_minutes
        && end_minutes <= LATEST_MORNING_END_MINUTES
        && end_minutes + DAY_MINUTES <= start_minutes + MAX_OVERNIGHT_MINUTES;
    let end = match &entry.end_date {
        Some(written) => at(
            calendar.date(written).ok_or_else(|| ImportError::new(Cause::BadDate, &[&entry.end_text]))?,
            end_minutes,
        ),
        None => at(date, end_minutes + if is_overnight { DAY_MINUTES } else { 0 }),
    };

    if end <= start {
        return Err(ImportError::new(Cause::EndBeforeStart, &[&entry.end_text, &entry.start_text]));
    }
    Ok(LocalTimes { start, end: Some(end), date })
}

/// Returns the timestamps of the wall-clock time `local` in `zone`. There is normally one, but a daylight saving
/// change can skip the time (none) or repeat it (two).
fn instants(local: DateTime, zone: &TimeZone) -> Vec<Timestamp> {
    let offsets = match zone.to_ambiguous_timestamp(local).offset() {
        AmbiguousOffset::Unambiguous { offset } => vec![offset],
        AmbiguousOffset::Gap { .. } => Vec::new(),
        AmbiguousOffset::Fold { before, after } => vec![before, after],
    };
    offsets
        .into_iter()
        .filter_map(|it| it.to_timestamp(local).ok())
        .map(|it| Timestamp(it.as_millisecond()))
        .collect()
}

impl LocalTimes {
    /// Converts the start and the end from wall-clock times in `zone` to timestamps.
    pub(super) fn in_zone(
        self,
        entry: &Entry,
        zone: &TimeZone,
        repeated: Option<RepeatedTimes>,
    ) -> Result<(Timestamp, Option<Timestamp>), ImportError> {
        let choose = |local: DateTime, after: Option<Timestamp>| {
            let mut instants = instants(local, zone);
            instants.retain(|instant| after < Some(*instant));
            let shown = local.strftime("%F %R");
            match (&instants[..], repeated) {
                ([only], _)
                | ([only, _], Some(RepeatedTimes::First))
                | ([_, only], Some(RepeatedTimes::Second)) => Ok(*only),
                ([], _) => Err(ImportError::new(Cause::SkippedTime, &[&shown])),
                _ => {
                    let choices =
                        [("first", "before the clocks go back"), ("second", "after the clocks go back")];
                    Err(question(Cause::RepeatedTime, &[&shown], MappingField::RepeatedTimes, choices))
                }
            }
        };

        let start = choose(self.start, None)?;
        let end = self.end.map(|end| choose(end, Some(start))).transpose()?;
        Ok((start, end.or(entry.running_minutes.map(|minutes| start.plus_s(minutes * 60)))))
    }
}

/// Finds a time zone by its IANA name.
pub(super) fn named_zone(name: &str) -> Option<TimeZone> {
    TimeZone::get(name).ok().filter(|zone| zone.iana_name().is_some())
}
