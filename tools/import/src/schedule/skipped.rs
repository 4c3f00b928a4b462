//! Finds the lines of a schedule that are not showings, and asks about those that may change what is sold.

use std::collections::BTreeSet;

use super::columns::Columns;
use super::headings::{Role, known_headings, mentions_format};
use super::names::{hall_key, name_key};
use super::{Programme, ScheduleOptions, cells, implied, question};
use crate::cause::Cause;
use crate::files::{ImportError, MappingField};
use crate::prices::heading::{TOTAL_WORDS, is_in_word_list, mentions, words};
use crate::remarks;
use crate::sheet::Row;

/// The words that a total can have besides its label and numbers.
const COUNT_WORDS: &str = "grand sub number of for in per on this the day days daily week weekly show shows showing \
    showings screening screenings session sessions performance performances film films movie movies hall halls screen \
    screens seats minutes min vorstellungen 총 합 회 회차 상영 횟수 상영횟수 편 영화 관 상영관 개 건 석 좌석 주간 일일";
/// Words that make a line above the headings a statement about the showings.
const STATEMENT_WORDS: &str =
    "all every each is are will must has have after before until 모든 모두 전회 이후 이전 니다";

pub(super) struct SkippedLines<'a> {
    columns: &'a Columns<'a>,
    programme: &'a Programme,
    /// The lines whose notes the user has confirmed.
    confirmed: BTreeSet<usize>,
    lines: Vec<usize>,
    /// Whether a line names only one of the opening's halls, as a template does for a hall without showings.
    has_empty_hall: bool,
    questions: Vec<ImportError>,
}

/// Returns whether a row is a total. A film may be called `Total Recall`, so a row with several cells needs a bare
/// label and counts.
pub(super) fn is_total(row: &Row) -> bool {
    let cells = Vec::from_iter(row.non_empty_cells());
    let Some((label, rest)) = cells.split_first().filter(|(label, _)| remarks::is_total(label)) else {
        return false;
    };
    let is_count =
        |cell: &&str| cell.starts_with(|c: char| c.is_ascii_digit()) && cells::date_cell(cell).is_none();
    let has_counts = !rest.is_empty() && rest.iter().all(is_count);
    !rest.iter().any(|cell| cells::has_clear_times(cell) || remarks::is_instruction(cell))
        && if rest.len() <= 1 {
            has_counts || only_counts(&row.text())
        } else {
            has_counts && !label.contains(' ')
        }
}

/// Returns whether `text` says no more than how many there are, unlike `Total closure of Hall 1`.
fn only_counts(text: &str) -> bool {
    let is_known = |word: &String| {
        !word.starts_with(char::is_alphabetic)
            || is_in_word_list(word, TOTAL_WORDS)
            || is_in_word_list(word, COUNT_WORDS)
    };
    words(text).iter().all(is_known) && !mentions_format(text) && !mentions_time(text)
}

fn mentions_time(text: &str) -> bool {
    text.split_whitespace().any(|word| cells::has_clear_times(word.trim_matches(['(', ')', '.'])))
}

/// Returns whether a line above the headings only names the schedule. A time beside a date is when it was printed.
fn is_title(text: &str) -> bool {
    remarks::is_title(text)
        && !mentions(text, STATEMENT_WORDS)
        && !mentions_format(text)
        && (!mentions_time(text) || implied::date_in(text).is_some())
}

impl<'a> SkippedLines<'a> {
    pub(super) fn new(columns: &'a Columns<'a>, programme: &'a Programme, options: &ScheduleOptions) -> Self {
        let confirmed = options.skip_notes.iter().filter_map(|line| line.trim().parse().ok()).collect();
        let mut skipped = Self {
            columns,
            programme,
            confirmed,
            lines: Vec::new(),
            has_empty_hall: false,
            questions: Vec::new(),
        };
        for row in columns.above {
            skipped.lines.push(row.line);
            if !is_title(&row.text()) {
                skipped.ask(Cause::SkippedNote, row, &row.text());
            }
        }
        for row in columns.above.iter().chain([columns.headings]).chain(columns.rows) {
            let comments = Vec::from_iter(row.comments()).join(" / ");
            skipped.ask(Cause::UnreadComment, row, &comments);
        }
        skipped
    }

    /// Returns whether `row` has no showing, and records it if so. `next` is the row below it.
    pub(super) fn skip(&mut self, row: &Row, next: Option<&Row>) -> bool {
        let columns = self.columns;
        let time_role = if columns.has(Role::Start) { Role::Start } else { Role::Date };
        let is_lone = row.non_empty_cells().nth(1).is_none();
        let mut times = columns.starts.iter().map(|at| row.cell(*at)).chain([columns.cell(row, time_role)]);
        if !is_total(row) && times.any(|cell| cells::time_list(cell).is_some()) {
            return false;
        }

        let text = row.text();
        if self.is_empty_hall(row) {
            self.has_empty_hall = true;
        } else if is_total(row)
            || self.repeats_headings(row)
            || next.is_some_and(|next| self.is_title_of(&text, next))
        {
            // Totals, repeated headings and titles are not showings, so skip them without asking the user.
        } else if is_lone && !columns.has_dates() && implied::date_in(&text).is_some() {
            self.questions.push(ImportError::new(Cause::DateBetweenRows, &[&text]).at_line(row.line));
        } else if is_lone || text.starts_with(['※', '*', '†']) || self.has_no_times(row) {
            self.ask(Cause::SkippedNote, row, &text);
        } else {
            return false;
        }

        self.lines.push(row.line);
        true
    }

    /// Returns whether the times are across the columns, and `row` has none. With one column, a missing time is an
    /// error.
    pub(super) fn has_no_times(&self, row: &Row) -> bool {
        let starts = &self.columns.starts;
        starts.len() > 1 && !is_total(row) && starts.iter().all(|at| cells::is_blank(row.cell(*at)))
    }

    /// Returns the numbers of the skipped lines, or the questions about them.
    pub(super) fn finish(mut self, has_no_showings: bool) -> Result<Vec<usize>, Vec<ImportError>> {
        if has_no_showings && !self.has_empty_hall {
            return Err(vec![ImportError::new(Cause::NotASchedule, &[])]);
        }
        self.questions.sort_by_key(|question| question.line);
        if self.questions.is_empty() { Ok(self.lines) } else { Err(self.questions) }
    }

    fn ask(&mut self, cause: Cause, row: &Row, text: &str) {
        if remarks::has_text(text) && !self.confirmed.contains(&row.line) {
            let choices = [(row.line, "it changes nothing")];
            self.questions
                .push(question(cause, &[&text], MappingField::SkipNotes, choices).at_line(row.line));
        }
    }

    fn repeats_headings(&self, row: &Row) -> bool {
        known_headings(row) >= 2
            && (0..row.width()).all(|at| name_key(row.cell(at)) == name_key(self.columns.headings.cell(at)))
    }

    fn is_empty_hall(&self, row: &Row) -> bool {
        let [venue, hall] = [Role::Venue, Role::Hall].map(|role| self.columns.cell(row, role));
        !hall.is_empty()
            && row.non_empty_cells().count() == 1 + usize::from(!venue.is_empty())
            && self.programme.has_hall(hall)
            && (cells::is_blank(venue) || self.programme.has_venue(venue))
    }

    /// Returns whether `text` is a section heading: it names the venue, hall, film or date of the `next` row.
    fn is_title_of(&self, text: &str, next: &Row) -> bool {
        let cell = |role| self.columns.cell(next, role);
        let day = |text: &str| cells::date_heading(text).map(|date| date.months_and_days());
        let is_named = |role| !cell(role).is_empty() && hall_key(cell(role)) == hall_key(text);
        [Role::Venue, Role::Hall, Role::Film].into_iter().any(is_named)
            || day(text.trim_matches(['[', ']'])).is_some_and(|own| day(cell(Role::Date)) == Some(own))
    }
}
