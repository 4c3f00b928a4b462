//! Finds a schedule's headings, and decides what each column contains.

mod questions;

use std::collections::BTreeMap;

use super::headings::{self, ROLES, Role, heading_role, known_headings};
use super::names::name_key;
use super::{Programme, ScheduleOptions, cells, implied, skipped};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::sheet::values::is_missing;
use crate::sheet::{Row, SAMPLE_ROWS};

pub(super) struct Columns<'a> {
    /// The rows above the headings.
    pub(super) above: &'a [Row],
    pub(super) headings: &'a Row,
    /// The rows under the headings.
    pub(super) rows: &'a [Row],
    /// The first distinct values of each column, without those of notes, totals and repeated headings.
    samples: Vec<Vec<&'a str>>,
    /// The first column of each role.
    by_role: BTreeMap<Role, usize>,
    pub(super) starts: Vec<usize>,
    pub(super) formats: Vec<usize>,
    /// The headings of the columns that have content and are not read.
    pub(super) ignored: Vec<String>,
}

impl<'a> Columns<'a> {
    /// Assigns a role to every column that has content. The user's choices in `options` come first.
    pub(super) fn find(
        rows: &'a [Row],
        options: &ScheduleOptions,
        programme: &Programme,
    ) -> Result<Self, Vec<ImportError>> {
        let sample = || rows.iter().enumerate().take(SAMPLE_ROWS);
        let best = sample().rev().max_by_key(|(_, row)| known_headings(row));
        let (at, headings) = best
            .filter(|(_, row)| known_headings(row) >= 2)
            .or_else(|| sample().find(|(_, row)| is_unknown_headings(row)))
            .ok_or_else(|| vec![ImportError::new(Cause::NotASchedule, &[])])?;

        let mut columns = Self {
            above: &rows[..at],
            headings,
            rows: &rows[at + 1..],
            samples: samples(headings, &rows[at + 1..]),
            by_role: BTreeMap::new(),
            starts: Vec::new(),
            formats: Vec::new(),
            ignored: Vec::new(),
        };

        let chosen: Result<BTreeMap<_, _>, _> =
            options.schedule_columns.iter().map(|one| columns.parse_choice(one)).collect();
        let chosen = chosen.map_err(|error| vec![error])?;
        let unknown = columns.assign(&chosen);
        let errors = columns.questions(&unknown, &chosen, programme);

        // No answer about another column can supply the dates, so their absence is reported first.
        if errors.iter().all(|error| error.cause == Cause::UnknownScheduleColumn)
            && let Err(error) = implied::date(&columns, options)
            && error.candidates.is_empty()
        {
            return Err(vec![error]);
        }
        if errors.is_empty() {
            Ok(columns)
        } else {
            Err(errors.into_iter().map(|error| error.at_line(headings.line)).collect())
        }
    }

    pub(super) fn has(&self, role: Role) -> bool {
        self.by_role.contains_key(&role)
    }

    pub(super) fn cell<'r>(&self, row: &'r Row, role: Role) -> &'r str {
        self.by_role.get(&role).map_or("", |at| row.cell(*at))
    }

    /// Like [`Row::written_cell`].
    pub(super) fn written_cell<'r>(&self, row: &'r Row, role: Role) -> &'r str {
        self.by_role.get(&role).map_or("", |at| row.written_cell(*at))
    }

    /// Returns whether the dates are in a column, in the cells of the starts, or in their headings.
    pub(super) fn has_dates(&self) -> bool {
        let is_dated = |at: &usize| self.is_day(*at) || self.has_date_and_time(*at);
        self.has(Role::Date) || (!self.starts.is_empty() && self.starts.iter().all(is_dated))
    }

    fn parse_choice(&self, choice: &str) -> Result<(usize, Role), ImportError> {
        let (name, column) = choice.split_once('=').unwrap_or_default();
        let (role, ..) = ROLES.iter().find(|(_, known, _)| *known == name).ok_or_else(|| {
            ImportError::new(Cause::UnknownRole, &[&choice, &ROLES.map(|(_, name, _)| name).join(", ")])
        })?;
        let by_number = column.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let by_heading = || (0..self.headings.len()).find(|at| self.headings.cell(*at) == column);
        let at = by_number.or_else(by_heading).filter(|at| *at < self.samples.len());
        Ok((at.ok_or_else(|| ImportError::new(Cause::UnknownColumn, &[&column]))?, *role))
    }

    fn label(&self, at: usize) -> String {
        Some(self.headings.cell(at)).filter(|it| !it.is_empty()).map_or(format!("#{}", at + 1), str::to_owned)
    }

    /// Returns whether at least half of a column's values satisfy `fits`, so that a typo does not hide what it is.
    fn mostly(&self, at: usize, fits: impl Fn(&str) -> bool) -> bool {
        let Some(values) = self.samples.get(at).filter(|values| !values.is_empty()) else { return false };
        2 * values.iter().filter(|cell| fits(cell)).count() >= values.len()
    }

    fn has_times(&self, at: usize) -> bool {
        self.mostly(at, cells::has_clear_times)
    }

    /// Returns whether the column has times such as `13.00`, which could be numbers, beside a column of clear starts.
    fn has_times_like_others(&self, at: usize) -> bool {
        let has_starts = |other: usize| {
            (self.starts.contains(&other)
                || self.is_day(other)
                || headings::may_head_starts(self.headings.cell(other)))
                && self.has_times(other)
        };
        self.mostly(at, |cell| cells::time_list(cell).is_some() && (cell.contains('.') || self.is_day(at)))
            && (0..self.samples.len()).any(has_starts)
    }

    fn has_date_and_time(&self, at: usize) -> bool {
        self.mostly(at, |cell| cells::time_cell(cell).is_some_and(|cell| cell.date.is_some()))
    }

    /// Returns whether the column is headed by a date.
    fn is_day(&self, at: usize) -> bool {
        cells::date_heading(self.headings.cell(at)).is_some()
    }

    /// Returns whether an unheaded column of times continues the starts on its left. A single one after a heading such
    /// as `Time` may be the end.
    fn continues_starts(&self, at: usize) -> bool {
        let is_unheaded = |at: usize| self.headings.cell(at).is_empty() && self.has_times(at);
        let Some(left) = at.checked_sub(1).filter(|left| self.starts.contains(left)) else { return false };
        is_unheaded(at)
            && !self.is_day(left)
            && (headings::is_plural(self.headings.cell(left)) || is_unheaded(left) || is_unheaded(at + 1))
    }

    /// Returns whether there is no column of starts yet, or the first has the same heading.
    fn repeats_first_start(&self, heading: &str) -> bool {
        self.starts.first().is_none_or(|first| name_key(self.headings.cell(*first)) == name_key(heading))
    }

    fn detected_role(&self, at: usize) -> Option<Role> {
        let heading = self.headings.cell(at);
        let filled = || (0..self.samples.len()).filter(|other| !self.samples[*other].is_empty());
        let has_heading = |role| filled().any(|other| heading_role(self.headings.cell(other)) == Some(role));
        let is_start = (self.has_times(at) || self.has_times_like_others(at))
            && ((heading_role(heading) != Some(Role::Start) && headings::may_head_starts(heading))
                || self.continues_starts(at)
                || (self.is_day(at) && !has_heading(Role::Date)));

        match heading_role(heading) {
            Some(Role::Start) if is_start_or_length(heading) && self.has(Role::Start) => {
                Some(Role::RunningTime)
            }
            Some(Role::Weekday) if self.mostly(at, |cell| cell.contains(|c: char| c.is_ascii_digit())) => {
                Some(Role::Date)
            }
            Some(Role::AgeRating) if self.mostly(at, is_score) => Some(Role::Ignored),
            Some(role) if role.is_film_detail() && self.has(role) => Some(Role::Ignored),
            // One end cannot belong to several starts.
            role if (is_start || role == Some(Role::Start))
                && self.has(Role::Start)
                && has_heading(Role::End) =>
            {
                None
            }
            _ if is_start => Some(Role::Start),
            // Beside `Start`, a column headed `Time` may be the opening of the doors or the running time.
            Some(Role::Start)
                if !headings::is_numbered_start(heading) && !self.repeats_first_start(heading) =>
            {
                None
            }
            None if self.samples[at].iter().all(|cell| headings::is_format(cell)) => Some(Role::Format),
            role => role,
        }
    }

    fn add(&mut self, role: Role, at: usize) {
        self.by_role.entry(role).or_insert(at);
        if role == Role::Start {
            self.starts.push(at);
        } else if role == Role::Format {
            self.formats.push(at);
        }
    }

    /// Assigns the roles that the user chose, and then those that the headings imply. Returns the columns that are
    /// left without a role.
    fn assign(&mut self, chosen: &BTreeMap<usize, Role>) -> Vec<usize> {
        let (mut filled, empty): (Vec<_>, Vec<_>) =
            (0..self.samples.len()).partition(|at| !self.samples[*at].is_empty());
        // A column that can be the start or the running time waits for the others, unless more times follow it.
        let waits =
            |at: usize| is_start_or_length(self.headings.cell(at)) && !self.headings.cell(at + 1).is_empty();
        filled.sort_by_key(|at| (!chosen.contains_key(at), waits(*at) || self.has_lengths(*at)));

        let mut unknown = Vec::new();
        for at in filled {
            match chosen.get(&at).copied().or_else(|| self.detected_role(at)) {
                Some(Role::Ignored) => self.ignored.push(self.label(at)),
                Some(role) if !self.has(role) || matches!(role, Role::Start | Role::Format) => {
                    self.add(role, at)
                }
                _ => unknown.push(at),
            }
        }
        self.starts.sort_unstable();
        self.formats.sort_unstable();

        // Beside the English and the Korean title, a second translation has no language, so ask the user about it.
        let titles = [Role::Film, Role::TranslatedTitle, Role::EnglishTitle, Role::KoreanTitle];
        let present: Vec<_> = titles.into_iter().filter(|role| self.has(*role)).collect();
        let supported = if self.has(Role::TranslatedTitle) { 2 } else { 3 };
        unknown.extend(present.iter().rev().skip(supported).filter_map(|role| self.by_role.remove(role)));

        // A round that no film has yet still shows that the times are across the columns.
        if self.has(Role::Start) {
            let rounds = empty.iter().filter(|at| headings::is_numbered_start(self.headings.cell(**at)));
            self.starts.extend(rounds);
        }

        // A template for an opening without showings has only halls under its headings.
        if self.by_role.keys().all(|role| matches!(role, Role::Venue | Role::Hall)) {
            for &at in &empty {
                heading_role(self.headings.cell(at)).into_iter().for_each(|role| self.add(role, at));
            }
        }

        // An empty band means the standard prices, even if every row has one.
        let role = |at: &usize| chosen.get(at).copied().or_else(|| heading_role(self.headings.cell(*at)));
        if let Some(at) = empty.into_iter().find(|at| role(at) == Some(Role::Band)) {
            self.add(Role::Band, at);
        }
        unknown
    }

    fn has_lengths(&self, at: usize) -> bool {
        is_start_or_length(self.headings.cell(at))
            && self.mostly(at, |cell| cells::running_time(cell).is_some_and(|minutes| minutes < 5 * 60))
    }
}

/// The heading 상영시간 can mean the start or the running time. It is the start unless another column is.
fn is_start_or_length(heading: &str) -> bool {
    name_key(heading) == "상영시간"
}

/// Returns whether a cell under `Rating` is a reviewer's score, such as `7.8`, `4/5` or `★★★`.
fn is_score(cell: &str) -> bool {
    let is_decimal = cell.contains(['.', ',']) && cell.replace(',', ".").parse::<f32>().is_ok();
    is_decimal || cell.contains('★') || ["/5", "/10", "%"].iter().any(|end| cell.ends_with(end))
}

fn samples<'a>(headings: &Row, rows: &'a [Row]) -> Vec<Vec<&'a str>> {
    let width = rows.iter().chain([headings]).map(Row::width).max().unwrap_or(0);
    let mut samples = vec![Vec::new(); width];
    for row in rows.iter().filter(|row| row.non_empty_cells().nth(1).is_some() && !skipped::is_total(row)) {
        // One cell can equal its heading by chance, as a film called "Film" does.
        let is_heading = |at: usize| !row.cell(at).is_empty() && row.cell(at) == headings.cell(at);
        let repeats_headings = (0..row.width()).filter(|at| is_heading(*at)).nth(1).is_some();

        for (at, (values, cell)) in samples.iter_mut().zip(&row.cells).enumerate() {
            let is_value = !(is_missing(cell) || (repeats_headings && is_heading(at)));
            if values.len() < SAMPLE_ROWS && is_value && !values.contains(&cell) {
                values.push(cell);
            }
        }
    }
    samples
}

/// Returns whether `row` could be a heading row in a language that the import does not know.
fn is_unknown_headings(row: &Row) -> bool {
    row.non_empty_cells().count() >= 3 && !row.non_empty_cells().any(|cell| cell.contains(char::is_numeric))
}
