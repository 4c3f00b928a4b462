//! Parses a schedule's rows into entries, one for each showing.

mod film_cells;
#[cfg(test)]
pub(super) mod tests;

use std::collections::BTreeMap;

use jiff::civil::Weekday;
use usher_events::plan::Titles;

use super::cells::{self, ClockStyle, WrittenCell, WrittenDate, WrittenTime};
use super::columns::Columns;
use super::films::{self, RowFilm};
use super::headings::{Role, excluded_starts};
use super::names::{name_key, tidy};
use super::skipped::SkippedLines;
use super::times::DAY_START_MINUTES;
use super::{EmptyCells, question};
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};
use crate::sheet::Row;
use crate::sheet::values::without_zero_decimals;

const MAX_NAME_CHARS: usize = 200;
const EVENING_MINUTES: u32 = 17 * 60;
const DITTO_MARKS: [&str; 6] = ["\"", "〃", "″", "”", "ditto", "상동"];
const TITLE_ROLES: [Role; 4] = [Role::Film, Role::KoreanTitle, Role::EnglishTitle, Role::TranslatedTitle];

/// One showing as the file describes it.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) line: usize,
    pub(super) film: RowFilm,
    /// This and the next four fields describe the film as [`films::identify`] finds it, and are empty until then.
    pub(super) title: String,
    pub(super) titles: Titles,
    pub(super) film_code: Option<String>,
    pub(super) age_rating: Option<String>,
    pub(super) distributor: Option<String>,
    pub(super) venue: Option<String>,
    pub(super) region: Option<String>,
    /// Empty if the file has no hall column.
    pub(super) hall: String,
    /// The price band's name. `None` if the file has no band column, and empty for the standard prices.
    pub(super) band: Option<String>,
    pub(super) date: WrittenDate,
    pub(super) date_text: String,
    pub(super) weekday: Option<Weekday>,
    pub(super) start: WrittenTime,
    pub(super) start_text: String,
    /// The date in the cell of a start with an offset. It may be another than the venue's.
    pub(super) instant_date: Option<WrittenDate>,
    /// Whether the date and the start are in one cell, which makes it the calendar date even after midnight.
    pub(super) is_timestamp: bool,
    /// Whether the start's heading, its band or the other starts in its row suggest that it lacks a PM.
    pub(super) may_lack_pm: bool,
    pub(super) end: Option<WrittenTime>,
    pub(super) end_date: Option<WrittenDate>,
    pub(super) end_text: String,
    pub(super) running_minutes: Option<u32>,
}

/// One of a row's starts.
struct Start<'a> {
    written: WrittenCell,
    text: &'a str,
    /// The heading of its column, which may be its date.
    heading: &'a str,
}

struct RowReader<'a> {
    columns: &'a Columns<'a>,
    empty_cells: Option<EmptyCells>,
    /// The date of all showings, in a file that has none.
    only_date: &'a str,
    /// The cells of the previous showing's row, including values that it inherited from the rows above it.
    above: BTreeMap<Role, &'a str>,
    formats: Vec<&'a str>,
    /// The line number of a subheading between the previous showing and this row, if any. Rows below a subheading do
    /// not inherit cells from above it, because it may introduce another hall or day.
    interruption: Option<usize>,
}

pub(super) fn read<'a>(
    columns: &'a Columns<'a>,
    empty_cells: Option<EmptyCells>,
    only_date: &'a str,
    skipped: &mut SkippedLines<'_>,
    max_showings: usize,
) -> Result<Vec<Entry>, Vec<ImportError>> {
    let (above, formats) = Default::default();
    let mut reader = RowReader { columns, empty_cells, only_date, above, formats, interruption: None };

    let mut entries = Vec::new();
    let mut errors = Vec::new();
    for (at, row) in columns.rows.iter().enumerate() {
        if skipped.skip(row, columns.rows.get(at + 1)) {
            // A row without times may still start a block of merged cells.
            let is_subheading = row.non_empty_cells().nth(1).is_none();
            if is_subheading || (skipped.has_no_times(row) && reader.fill(row).is_err()) {
                reader.interruption = Some(row.line);
            }
            continue;
        }

        match reader.fill(row).and_then(|()| reader.entries(row)) {
            Ok(of_row) => entries.extend(of_row),
            // Stop at the first error that asks the user to choose, because the choice applies to all rows.
            Err(error) if !error.candidates.is_empty() => return Err(vec![error.at_line(row.line)]),
            Err(error) => errors.push(error.at_line(row.line)),
        }
        if entries.len() > 2 * max_showings {
            let count = format!("{}+", entries.len());
            return Err(vec![ImportError::new(Cause::TooManyShowings, &[&count, &max_showings])]);
        }
    }

    if !errors.is_empty() {
        return Err(errors);
    }

    films::share_among_rows(&mut entries);
    Ok(entries)
}

/// Marks the starts of one row and day that make sense only after noon: one that follows a later start, as in
/// `11:00 10:15`, and one in the small hours that no evening precedes, as in `1:00 4:00 7:30`.
fn mark_doubtful_starts(entries: &mut [Entry]) {
    let has_several = entries.len() > 1;
    let mut previous_minutes = 0;
    let mut follows_evening = false;
    for Entry { start, may_lack_pm, .. } in entries {
        if start.style == ClockStyle::Unknown {
            *may_lack_pm |= if start.minutes < DAY_START_MINUTES {
                has_several && !follows_evening
            } else {
                start.minutes < previous_minutes
            };
        }
        follows_evening |= start.style == ClockStyle::TwentyFourHours && start.minutes >= EVENING_MINUTES;
        previous_minutes = start.minutes;
    }
}

impl Entry {
    pub(super) fn all_titles(&self) -> impl Iterator<Item = &String> + Clone {
        [&self.title].into_iter().chain(self.titles.values())
    }
}

impl<'a> RowReader<'a> {
    fn empty_cell_error(&self, role: Role) -> ImportError {
        ImportError::new(Cause::EmptyCell, &[&self.columns.cell(self.columns.headings, role)])
    }

    /// Replaces `above` with the cells of `row`. Ditto marks take the previous row's value, and so do empty cells if
    /// the user chose that.
    fn fill(&mut self, row: &'a Row) -> Result<(), ImportError> {
        let columns = self.columns;
        let names_film = self.names_film(row);
        let mut filled = BTreeMap::new();
        let repeatable = [Role::Venue, Role::Hall, Role::Date, Role::Band].into_iter().chain(TITLE_ROLES);
        for role in repeatable.filter(|role| columns.has(*role)) {
            let is_title = TITLE_ROLES.contains(&role);
            let cell = if is_title { columns.written_cell(row, role) } else { columns.cell(row, role) };
            let above = self.above.get(&role).copied();
            let is_repeated = match role {
                _ if !cell.is_empty() => DITTO_MARKS.contains(&cell),
                Role::Band => self.empty_cells == Some(EmptyCells::RepeatWithBand) && above.is_some(),
                _ if is_title && names_film => false,
                _ if self.empty_cells.is_none() && above.is_some() => return Err(self.ask_about_empty(role)),
                _ => true,
            };

            if let Some(line) = self.interruption.filter(|_| is_repeated) {
                return Err(ImportError::new(Cause::HeadingBetweenRows, &[&line]));
            }
            let value = if is_repeated { above.ok_or_else(|| self.empty_cell_error(role))? } else { cell };
            filled.insert(role, value);
        }

        for role in [Role::Weekday, Role::End] {
            filled.insert(role, columns.cell(row, role));
        }

        // These cells are merged where those of the film or the venue are.
        let of_film = [Role::RunningTime, Role::FilmCode, Role::AgeRating, Role::Distributor]
            .map(|role| (role, !names_film));
        let repeats_venue = columns.has(Role::Venue) && columns.cell(row, Role::Venue).is_empty();
        for (role, is_merged) in of_film.into_iter().chain([(Role::Region, repeats_venue)]) {
            let cell = columns.cell(row, role);
            let is_repeated = DITTO_MARKS.contains(&cell) || (is_merged && cell.is_empty());
            filled.insert(
                role,
                if is_repeated { self.above.get(&role).copied().unwrap_or_default() } else { cell },
            );
        }

        // Under a repeated film, an empty format can mean the one above or the ordinary one, so the file must say.
        let mut formats = Vec::from_iter(columns.formats.iter().map(|at| row.cell(*at)));
        for ((format, above), at) in formats.iter_mut().zip(&self.formats).zip(&columns.formats) {
            if DITTO_MARKS.contains(format) {
                *format = above;
            } else if !names_film && format.is_empty() && !cells::is_blank(above) {
                return Err(ImportError::new(Cause::EmptyCell, &[&columns.headings.cell(*at)]));
            }
        }

        (self.above, self.formats, self.interruption) = (filled, formats, None);
        Ok(())
    }

    fn ask_about_empty(&self, role: Role) -> ImportError {
        let columns = self.columns;
        let has_empty_band = columns.rows.iter().any(|row| !columns.cell(row, Role::Band).is_empty())
            && columns.rows.iter().any(|row| columns.cell(row, Role::Band).is_empty());
        let choices = [
            ("repeat", "repeat the film, venue, hall and date"),
            ("repeat-with-band", "also repeat the price band"),
        ];
        let choices = choices.into_iter().take(1 + usize::from(has_empty_band));
        question(
            Cause::EmptyScheduleCell,
            &[&columns.cell(columns.headings, role)],
            MappingField::EmptyCells,
            choices,
        )
    }

    /// Returns a cell of the current row. A cell with only a dash counts as empty.
    fn cell(&self, role: Role) -> &'a str {
        self.above.get(&role).copied().filter(|cell| !cells::is_blank(cell)).unwrap_or_default()
    }

    fn name(&self, role: Role) -> Result<String, ImportError> {
        checked_name(self.cell(role))
    }

    fn optional_name(&self, role: Role) -> Result<Option<String>, ImportError> {
        Ok(Some(self.name(role)?).filter(|name| !name.is_empty()))
    }

    fn parse<T>(
        &self,
        role: Role,
        parse: fn(&str) -> Option<T>,
        cause: Cause,
    ) -> Result<Option<T>, ImportError> {
        let cell = Some(self.cell(role)).filter(|cell| !cell.is_empty());
        cell.map(|cell| parse(cell).ok_or_else(|| ImportError::new(cause, &[&cell]))).transpose()
    }

    fn starts(&self, row: &'a Row) -> Result<Vec<Start<'a>>, ImportError> {
        let mut starts = Vec::new();
        for at in self.columns.starts.iter().filter(|at| !cells::is_blank(row.cell(**at))) {
            let text = row.cell(*at);
            let heading = self.columns.headings.cell(*at);
            let times = cells::time_list(text).ok_or_else(|| ImportError::new(Cause::BadTime, &[&text]))?;
            starts.extend(times.into_iter().map(|written| Start { written, text, heading }));
        }
        if starts.is_empty() {
            // The date's cell may have the time.
            let text = if self.columns.has(Role::Start) { "" } else { self.cell(Role::Date) };
            starts.push(Start { written: WrittenCell::default(), text, heading: "" });
        }
        Ok(starts)
    }

    fn entries(&self, row: &'a Row) -> Result<Vec<Entry>, ImportError> {
        let starts = self.starts(row)?;
        let mut entries = Vec::<Entry>::new();
        if starts.len() > 1 && !self.cell(Role::End).is_empty() {
            return Err(ImportError::new(Cause::OneEndForSeveral, &[&self.cell(Role::End)]));
        }
        for start in starts {
            let heading = start.heading;
            let mut entry = self.entry(row.line, start)?;
            let is_excluded_by = |name| excluded_starts(name).contains(&entry.start.minutes);
            if entry.start.style == ClockStyle::Unknown {
                entry.may_lack_pm = is_excluded_by(heading) || is_excluded_by(self.cell(Role::Band));
            } else if entry.start.offset.is_none()
                && entry.start.minutes >= DAY_START_MINUTES
                && is_excluded_by(heading)
            {
                // A spreadsheet turns a typed 7:30 into 07:30.
                return Err(ImportError::new(Cause::Contradiction, &[&heading, &entry.start_text]));
            }
            entries.push(entry);
        }
        entries.chunk_by_mut(|one, next| one.date == next.date).for_each(mark_doubtful_starts);
        Ok(entries)
    }

    fn entry(&self, line: usize, start: Start<'_>) -> Result<Entry, ImportError> {
        let Start { written: start, text: start_text, heading } = start;
        let date_text = match self.cell(Role::Date) {
            cell if self.columns.has(Role::Date) => cell,
            _ if cells::date_heading(heading).is_some() => heading,
            _ => self.only_date,
        };
        let bad_date = |text: &str| ImportError::new(Cause::BadDate, &[&text]);
        let day = match date_text {
            "" => WrittenCell::default(),
            text => cells::date_cell(text).ok_or_else(|| bad_date(text))?,
        };

        let end = self.parse(Role::End, cells::time_cell, Cause::BadTime)?.unwrap_or_default();
        let is_in_start = date_text.is_empty() && !self.columns.has(Role::Date);
        let date_text = if is_in_start { start_text } else { date_text }.to_owned();
        let start_text = start_text.to_owned();
        let end_text = end.time.map_or(start_text.clone(), |_| self.cell(Role::End).to_owned());

        // Ignore 00:00 in the date column if there is a start column, because databases export plain dates that way.
        let time_in_date = day.time.filter(|time| time.minutes > 0 || !self.columns.has(Role::Start));
        let minutes = |time: Option<WrittenTime>| time.map(|time| time.minutes);
        let offset = |time: Option<WrittenTime>| time?.offset;
        let (time, instant_date) = match (offset(start.time), offset(time_in_date)) {
            (Some(_), _) => (start.time, start.date.clone()),
            (None, Some(_)) => (time_in_date, day.date.clone()),
            (None, None) => (start.time.or(time_in_date), None),
        };
        if (offset(start.time).is_none() && differ(day.date.as_ref(), start.date.as_ref()))
            || differ(minutes(time_in_date), minutes(start.time))
            || differ(offset(time_in_date), offset(start.time))
        {
            return Err(ImportError::new(Cause::Contradiction, &[&date_text, &start_text]));
        }
        if end.until.is_some() || differ(minutes(start.until), minutes(end.time)) {
            return Err(ImportError::new(Cause::Contradiction, &[&start_text, &end_text]));
        }

        let film = self.film()?;
        // Without its point, the hall `1.00` would be Hall 100.
        let hall = checked_name(without_zero_decimals(self.cell(Role::Hall)))?;
        if name_key(&hall).is_empty() && self.columns.has(Role::Hall) {
            return Err(self.empty_cell_error(Role::Hall));
        }

        Ok(Entry {
            line,
            film,
            title: String::new(),
            titles: Titles::new(),
            is_timestamp: start.date.is_some() || time_in_date.is_some(),
            may_lack_pm: false,
            film_code: None,
            age_rating: None,
            distributor: None,
            region: self.detail(Role::Region)?,
            venue: self.optional_name(Role::Venue)?,
            hall,
            band: self.columns.has(Role::Band).then(|| self.name(Role::Band)).transpose()?,
            date: day.date.or(start.date).ok_or_else(|| bad_date(&date_text))?,
            weekday: self.parse(Role::Weekday, cells::weekday, Cause::BadDate)?,
            start: time.ok_or_else(|| ImportError::new(Cause::BadTime, &[&start_text]))?,
            instant_date,
            end: end.time.or(start.until).or(day.until),
            end_date: end.date,
            running_minutes: self.parse(Role::RunningTime, cells::running_time, Cause::BadRunningTime)?,
            date_text,
            start_text,
            end_text,
        })
    }
}

fn checked_name(cell: &str) -> Result<String, ImportError> {
    let name = tidy(cell);
    if name.chars().count() > MAX_NAME_CHARS || usher_events::text::validation_error(&name).is_some() {
        return Err(ImportError::new(Cause::BadName, &[&name, &MAX_NAME_CHARS]));
    }
    Ok(name)
}

fn differ<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one != other)
}
