//! Converts a schedule's dates and times to timestamps. All rows of a file are assumed to use the same date order and
//! the same clock (12-hour or 24-hour).

use std::collections::HashMap;

use jiff::ToSpan;
use jiff::civil::{Date, DateTime};
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use usher_events::calendar::business_day;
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

/// A date and time on the venue's clock, or at an offset from UTC.
#[derive(Debug, Clone, Copy)]
struct ClockTime {
    at: DateTime,
    offset: Option<Offset>,
}

impl ClockTime {
    /// Returns `None` for a time on the venue's clock.
    fn instant(self) -> Option<jiff::Timestamp> {
        self.offset?.to_timestamp(self.at).ok()
    }
}

/// A showing's times as its row has them.
#[derive(Debug, Clone, Copy)]
pub(super) struct LocalTimes {
    start: ClockTime,
    end: Option<ClockTime>,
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
        // The venue's weekday at an instant is not known without its time zone.
        let weekday = entry.weekday.filter(|_| entry.instant_date.is_none());
        if [weekday, entry.date.weekday].into_iter().flatten().any(|day| day != date.weekday()) {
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
            _ if entry.start.offset.is_some() => false,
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

    let at = |date: Date, minutes: u32, WrittenTime { offset, .. }| ClockTime {
        at: date.at(0, 0, 0, 0).saturating_add(i64::from(minutes).minutes()),
        offset,
    };
    let date_or = |written: &Option<WrittenDate>, default: Date, text: &str| match written {
        Some(written) => calendar.date(written).ok_or_else(|| ImportError::new(Cause::BadDate, &[&text])),
        None => Ok(default),
    };
    let start_date = date_or(&entry.instant_date, date, &entry.start_text)?;
    let start_minutes = minutes(entry.start, &entry.start_text)? + if is_next_day { DAY_MINUTES } else { 0 };
    let start = at(start_date, start_minutes, entry.start);

    let Some(end) = entry.end else { return Ok(LocalTimes { start, end: None, date }) };
    let end_minutes = minutes(end, &entry.end_text)?;
    let is_overnight = end_minutes <= start_minutes
        && end_minutes <= LATEST_MORNING_END_MINUTES
        && end_minutes + DAY_MINUTES <= start_minutes + MAX_OVERNIGHT_MINUTES;
    let next_day_minutes = if is_overnight && entry.end_date.is_none() { DAY_MINUTES } else { 0 };
    let end = at(date_or(&entry.end_date, start_date, &entry.end_text)?, end_minutes + next_day_minutes, end);

    let is_after_start =
        end.instant().zip(start.instant()).map_or(end.at > start.at, |(end, start)| end > start);
    if !is_after_start {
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
    /// Returns the date in the row, or the date in `zone` if the start has an offset.
    pub(super) fn date_in(self, zone: &TimeZone) -> Date {
        self.start.instant().map_or(self.date, |start| zone.to_datetime(start).date())
    }

    /// Refuses a row whose other cells mean something else at the venue than at the offset of its start or end.
    fn check_offsets(self, entry: &Entry, zone: &TimeZone) -> Result<(), ImportError> {
        let contradiction =
            |other: &str| ImportError::new(Cause::Contradiction, &[&entry.start_text, &other]);
        let is_foreign =
            |time: ClockTime| time.instant().is_some_and(|at| Some(zone.to_offset(at)) != time.offset);
        if let Some(end) = self.end
            && end.offset.is_some() != self.start.offset.is_some()
            && (is_foreign(self.start) || is_foreign(end))
        {
            return Err(contradiction(&entry.end_text));
        }

        let Some(local) = self.start.instant().map(|start| zone.to_datetime(start)) else { return Ok(()) };
        // An instant is exact, so the date beside it only has to be one that it is listed under.
        let days = match entry.instant_date {
            Some(_) => vec![local.date(), business_day(local), self.start.at.date()],
            None => vec![local.date()],
        };
        if !days.contains(&self.date) {
            return Err(contradiction(&entry.date_text));
        }
        if entry.weekday.is_some_and(|weekday| days.iter().all(|day| day.weekday() != weekday)) {
            return Err(ImportError::new(Cause::WrongWeekday, &[&local.date()]));
        }
        Ok(())
    }

    /// Converts the start and the end to timestamps. Those without an offset are wall-clock times in `zone`.
    pub(super) fn in_zone(
        self,
        entry: &Entry,
        zone: &TimeZone,
        repeated: Option<RepeatedTimes>,
    ) -> Result<(Timestamp, Option<Timestamp>), ImportError> {
        self.check_offsets(entry, zone)?;

        let choose = |time: ClockTime, after: Option<Timestamp>| {
            let exact = time.instant().map(|instant| vec![Timestamp(instant.as_millisecond())]);
            let mut instants = exact.unwrap_or_else(|| instants(time.at, zone));
            instants.retain(|instant| after < Some(*instant));
            let shown = time.at.strftime("%F %R");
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
