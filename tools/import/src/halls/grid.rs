//! Reads a table that is laid out like the hall: one cell per seat, and empty cells for aisles.

use std::collections::HashSet;

use usher_events::plan::{Front, Point, SeatKind};

use super::marks::{self, Marks, Meaning, WHEELCHAIR_SIGN};
use super::{
    MAX_COLUMNS, MAX_NOTE_CHARS, ParsedSeats, SeatEntry, misfits, parse_label, parse_whole_number,
    split_label,
};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{COUNT_WORDS, TOTAL_WORDS, is_in_word_list, words};
use crate::sheet::Row;

const STAGE_WORDS: &str = "stage screen bühne leinwand 무대 스크린";
const GAP_WORDS: &str = "- _ . aisle gang 통로";
/// Grid cell symbols that some people use for seats and others for gaps.
const AMBIGUOUS_MARKS: &str = "x × 0";
pub(super) const LEGEND_WORDS: &str = "legend key legende 범례 + ■";
/// The key in `--plan-mark MEANING=unheaded-numbers`. With it, the user says whether a number in a grid is a seat if
/// the heading row has no seat number above it.
const UNHEADED_NUMBERS: &str = "unheaded-numbers";

/// Reads the table as a grid. Returns `None` if it is not one.
pub(super) fn read(rows: &[Row], marks: &Marks) -> Option<Result<ParsedSeats, ImportError>> {
    let mut grid = GridParser {
        parsed: ParsedSeats::default(),
        marks,
        count_column: None,
        number_heading: None,
        row_names: HashSet::new(),
        previous_row: None,
    };
    for row in rows {
        grid.add_row(row)?;
    }

    let ParsedSeats { entries, errors, .. } = &grid.parsed;
    // If at least as many cells are unreadable as are seats, the table is a seat list and not a grid.
    if entries.len() <= errors.len() {
        return None;
    }

    // In `1,2,3` above `4,5,6`, the first cells are seats and not row names.
    let continues = |line: &[SeatEntry]| {
        parse_whole_number(&line[0].row)
            .is_some_and(|row| row.checked_add(1) == parse_whole_number(&line[0].number))
    };
    if !grid.row_names.is_empty() && entries.chunk_by(|a, b| a.line == b.line).all(continues) {
        return Some(Err(ImportError::new(Cause::NotAHall, &[])));
    }

    let step = |pair: &[SeatEntry]| {
        let is_neighbour = pair[0].line == pair[1].line && pair[0].row == pair[1].row;
        is_neighbour
            .then_some(parse_whole_number(&pair[0].number)?.abs_diff(parse_whole_number(&pair[1].number)?))
    };
    let (near, far): (Vec<_>, Vec<_>) = entries.windows(2).filter_map(step).partition(|step| *step <= 2);
    if !grid.row_names.is_empty() && near.len() <= far.len() {
        return Some(Err(ImportError::new(Cause::SeatCounts, &[])));
    }

    let stated =
        rows.iter().flat_map(Row::non_empty_cells).map(|cell| split_cell(cell).0.to_lowercase()).collect();
    let mut doubts = misfits::suspected_obstacles(entries, &stated, marks);
    doubts.extend(misfits::resolve_seat_counts(&mut grid.parsed.entries, marks));
    doubts.extend(misfits::suspected_totals(&grid.parsed.entries));
    grid.parsed.add_suspect_seat_errors(doubts);
    Some(Ok(grid.parsed))
}

struct GridParser<'a> {
    parsed: ParsedSeats,
    marks: &'a Marks,
    /// The index of the last column, if its heading says that it holds each row's seat count.
    count_column: Option<usize>,
    /// The heading row of seat numbers, if there is one.
    number_heading: Option<&'a Row>,
    /// The row names seen so far at the start of lines.
    row_names: HashSet<String>,
    /// The line number and y position of the previous row.
    previous_row: Option<(usize, f64)>,
}

/// Splits a cell such as `A7 (Kill)` into the seat and its note. A category name with brackets, such as
/// `Prime (front)`, is not split.
fn split_note(cell: &str) -> (&str, &str) {
    let bracketed =
        cell.split_once(['(', '（']).map(|(seat, note)| (seat.trim(), note.trim_end_matches([')', '）'])));
    let is_numbered = |seat: &str| parse_whole_number(seat).is_some() || split_label(seat, true).is_some();
    bracketed
        .filter(|(seat, note)| is_numbered(seat) || marks::is_mark(note))
        .or_else(|| cell.split_once(' ').filter(|(seat, note)| is_numbered(seat) && marks::is_mark(note)))
        .unwrap_or((cell, ""))
}

/// Splits a cell such as `Prime:A7+` into its category, its seat, and whether it is a wheelchair space.
fn split_cell(cell: &str) -> (&str, &str, bool) {
    let cell = split_note(cell).0;
    let (category, seat) = cell.rsplit_once(':').unwrap_or(("", cell));
    let plain = seat.trim_end_matches('+').trim_matches([WHEELCHAIR_SIGN, '\u{fe0f}']);
    (category.trim(), plain.trim(), plain != seat)
}

fn is_lone_wheelchair_sign(cell: &str) -> bool {
    cell.trim_end_matches('\u{fe0f}').strip_prefix(WHEELCHAIR_SIGN) == Some("")
}

fn has_row_and_number(cell: &str) -> bool {
    split_label(split_cell(cell).1, true).is_some()
}

impl<'a> GridParser<'a> {
    /// Adds one line of the grid. Returns `None` if the line shows that the table is a seat list.
    fn add_row(&mut self, row: &'a Row) -> Option<()> {
        let mut cells = self.filled_cells(row);
        self.remove_count_cell(row, &mut cells);
        let Some(&(at, first)) = cells.first() else { return Some(()) };
        if self.read_non_seat_line(row, &cells, first) {
            return Some(());
        }

        let is_numbered =
            self.number_heading.is_some_and(|numbers| parse_whole_number(numbers.cell(at)).is_some());
        let name = parse_label(first, '열').filter(|_| !has_row_and_number(first) && !is_numbered);
        if let Some(name) = &name {
            cells.remove(0);
            // Row names are often repeated on the right.
            cells.pop_if(|(_, last)| {
                *last == first && self.number_heading.is_none() && parse_whole_number(first).is_none()
            });
            self.row_names.insert(name.clone()).then_some(())?;
        }

        self.add_seats(row, cells, first, name.as_deref());
        Some(())
    }

    /// Removes the last cell if it is the row's seat count, or the heading of such counts.
    fn remove_count_cell(&mut self, row: &Row, cells: &mut Vec<(usize, &str)>) {
        if self.previous_row.is_none()
            && let Some((at, _)) = cells.pop_if(|(at, cell)| *at > 0 && is_count_heading(cell))
        {
            self.count_column = Some(at);
            self.parsed.ignored_parts.columns.push(row.cell(at).to_owned());
        } else if cells.len() > 2 {
            cells.pop_if(|(at, cell)| {
                self.count_column == Some(*at) && parse_whole_number(cell.trim_end_matches('석')).is_some()
            });
        }
    }

    /// Records a stage, a heading of seat numbers or a line to ignore. Returns `false` for any other line.
    fn read_non_seat_line(&mut self, row: &'a Row, cells: &[(usize, &str)], first: &str) -> bool {
        if cells.iter().all(|(_, cell)| is_in_word_list(&words(cell).concat(), STAGE_WORDS)) {
            self.parsed.stage_side =
                Some(if self.previous_row.is_none() { Front::Top } else { Front::Bottom });
            return true;
        }
        if self.previous_row.is_none() && self.number_heading.is_none() && is_seat_number_heading(cells) {
            self.number_heading = Some(row);
            return true;
        }
        if is_in_word_list(&first.to_lowercase(), TOTAL_WORDS)
            || (cells.len() == 1 && !has_row_and_number(first))
            || is_legend(row, cells)
        {
            self.parsed.ignored_parts.lines.push(row.line);
            return true;
        }
        false
    }

    /// Adds the seats in `cells`. `first` is the line's first cell, and `name` the row name that it holds, if any.
    fn add_seats(&mut self, row: &Row, cells: Vec<(usize, &str)>, first: &str, name: Option<&str>) {
        // Any number of empty lines counts as one aisle.
        let y = self.previous_row.map_or(0.0, |(line, y)| y + if row.line > line + 1 { 2.0 } else { 1.0 });
        self.previous_row = Some((row.line, y));

        let omitted = omitted_numbers(&cells);
        for (nth, (at, cell)) in cells.into_iter().enumerate() {
            let number = self.number_heading.map(|numbers| parse_whole_number(numbers.cell(at)));
            if cell == first && name.is_some() && number == Some(None) {
                continue;
            }
            if number == Some(None)
                && let (Some(name), Some(_)) = (name, parse_whole_number(cell))
                && !self.resolve_unheaded_number(row.line, cell, name)
            {
                continue;
            }

            let entry = match (&omitted, number.flatten()) {
                (Some((of_cells, numbers)), None) if is_lone_wheelchair_sign(cell) => {
                    parse_seat(cell, name.or(of_cells.as_deref()), Some(numbers[nth]), self.marks)
                }
                (_, number) => parse_seat(cell, name, number, self.marks),
            };
            let entry = entry.map(|mut entry| {
                entry.add_note(Cause::UnknownNote, split_note(cell).1);
                let comments = &row.format.comments;
                if let Ok(found) = comments.binary_search_by_key(&at, |(column, _)| *column) {
                    entry.add_note(Cause::UnknownNote, &comments[found].1);
                }
                let color = row.spanning_format(at).color;
                SeatEntry { position: Some(Point { x: at as f64, y }), color, ..entry }
            });
            self.parsed.add_seat_or_error(row.line, entry);
        }
    }

    /// Returns whether a number with no seat number above it is a seat. Asks the user if they have not said so yet.
    fn resolve_unheaded_number(&mut self, line: usize, cell: &str, row_name: &str) -> bool {
        let error = ImportError::new(Cause::CountOrSeat, &[&cell, &row_name]);
        let answer = self.marks.answer(UNHEADED_NUMBERS);
        if answer.is_none() {
            let candidates = marks::candidates(UNHEADED_NUMBERS, |meaning| {
                matches!(meaning, Meaning::Seat | Meaning::Gap)
            });
            self.parsed.add_seat_or_error(line, Err(error.with_candidates(candidates)));
        }
        answer == Some(Meaning::Seat)
    }

    /// Returns the cells that are not gaps, with their column indexes. A category cell that is merged across several
    /// columns is repeated for each of them that has a seat number in the heading row.
    fn filled_cells(&self, row: &'a Row) -> Vec<(usize, &'a str)> {
        let is_gap = |cell: &str| match self.marks.answer(cell) {
            Some(meaning) => meaning == Meaning::Gap,
            None => is_in_word_list(&cell.to_lowercase(), GAP_WORDS) || marks::is_obstacle(cell),
        };

        let mut cells = Vec::new();
        for (at, cell) in row.cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty() && !is_gap(cell)) {
            let format = row.spanning_format(at);
            let is_numbered = parse_whole_number(cell).is_some() || has_row_and_number(cell);
            if is_numbered && format.is_merged_from_above {
                continue;
            }
            cells.push((at, cell));

            let has_number = |at: &usize| {
                self.number_heading.is_some_and(|numbers| parse_whole_number(numbers.cell(*at)).is_some())
            };
            // Do not repeat a line's first cell: a merged cell with no row name before it is a title or a footnote.
            if !is_numbered && cells.len() > 1 && cell.len() <= MAX_NOTE_CHARS {
                cells.extend(
                    (at + 1..at + format.width).take(MAX_COLUMNS).filter(has_number).map(|at| (at, cell)),
                );
            }
        }
        cells
    }
}

fn is_count_heading(cell: &str) -> bool {
    [COUNT_WORDS, TOTAL_WORDS].iter().any(|known| is_in_word_list(&words(cell).concat(), known))
}

/// Returns whether a line only explains symbols or colours, as `♿,휠체어석` does.
fn is_legend(row: &Row, cells: &[(usize, &str)]) -> bool {
    let is_label = |(at, cell): &(usize, &str)| {
        let follows_swatch = *at > 0 && row.cell(at - 1).is_empty() && row.spanning_format(at - 1).color != 0;
        !cell.contains(|c: char| c.is_ascii_digit())
            && (follows_swatch
                || marks::is_mark(cell)
                || is_in_word_list(&words(cell).concat(), LEGEND_WORDS))
    };
    cells.iter().all(is_label)
}

/// Infers the seat numbers of cells that contain only `♿`, as in `1 2 ♿ 4`. Returns the row name, if the cells
/// include it, and every cell's number. Returns `None` unless the resulting numbers are consecutive.
fn omitted_numbers(cells: &[(usize, &str)]) -> Option<(Option<String>, Vec<u32>)> {
    cells.iter().find(|(_, cell)| is_lone_wheelchair_sign(cell))?;
    let mut row = None;
    let mut stated = Vec::new();
    for (nth, (_, cell)) in (0..).zip(cells).filter(|(_, (_, cell))| !is_lone_wheelchair_sign(cell)) {
        let seat = split_cell(cell).1;
        let (name, number) =
            split_label(seat, true).map_or((None, seat.to_owned()), |(name, number)| (Some(name), number));
        row = row.or(name);
        stated.push((nth, i64::from(parse_whole_number(&number)?)));
    }
    let (first_at, first) = *stated.first()?;
    let step = [1, -1]
        .into_iter()
        .find(|step| stated.iter().all(|(at, number)| *number == first + step * (at - first_at)))?;
    let numbers = (0..)
        .zip(cells)
        .map(|(at, _)| u32::try_from(first + step * (at - first_at)).ok().filter(|number| *number > 0));
    Some((row, numbers.collect::<Option<_>>()?))
}

/// Returns whether the cells form a grid's heading of seat numbers. The corner above the row names may be
/// empty or a title.
fn is_seat_number_heading(cells: &[(usize, &str)]) -> bool {
    let corner = cells
        .first()
        .filter(|(_, cell)| words(cell).iter().any(|word| is_in_word_list(word, "row reihe 열 행")));
    let numbers = &cells[usize::from(corner.is_some())..];
    let mut seen = HashSet::new();
    numbers.len() > 1
        && numbers
            .iter()
            .all(|(at, cell)| *at > 0 && parse_whole_number(cell).is_some_and(|number| seen.insert(number)))
}

/// Parses a seat cell. `row` is its line's row name and `number` its column's seat number, if they exist.
fn parse_seat(
    cell: &str,
    row: Option<&str>,
    number: Option<u32>,
    marks: &Marks,
) -> Result<SeatEntry, ImportError> {
    let (category, seat, is_wheelchair) = split_cell(cell);
    let is_ambiguous = is_in_word_list(&seat.to_lowercase(), AMBIGUOUS_MARKS);
    let labelled = split_label(seat, true).filter(|(named, _)| row.is_none_or(|row| row == named));

    let (category, (row, number)) = match (labelled, row, parse_whole_number(seat), number) {
        _ if is_ambiguous && marks.answer(cell).is_none() => {
            let has_number = row.is_some() && number.is_some();
            let possible = |meaning| {
                meaning == Meaning::Gap || (has_number && matches!(meaning, Meaning::Seat | Meaning::Blocked))
            };
            return Err(ImportError::new(Cause::UnclearMark, &[&cell])
                .with_candidates(marks::candidates(cell, possible)));
        }
        (_, Some(row), _, Some(above)) if is_ambiguous => ("", (row.to_owned(), above.to_string())),
        (Some(named), ..) => (category, named),
        (_, Some(row), Some(own), _) => (category, (row.to_owned(), own.to_string())),
        (_, Some(row), _, Some(above)) if category.is_empty() => (seat, (row.to_owned(), above.to_string())),
        _ => {
            // Offer to treat the cell as a gap only if it is a word, which may name an obstacle. A cell with digits
            // is probably a misspelt seat.
            let is_word = cell.len() <= MAX_NOTE_CHARS && !cell.contains(|c: char| c.is_ascii_digit());
            let candidates = marks::candidates(cell, |meaning| is_word && meaning == Meaning::Gap);
            return Err(ImportError::new(Cause::BadSeat, &[&cell]).with_candidates(candidates));
        }
    };

    let kind = is_wheelchair.then_some(SeatKind::Wheelchair);
    let is_blocked = is_ambiguous && marks.answer(cell) == Some(Meaning::Blocked);
    Ok(SeatEntry { row, number, category: category.to_owned(), kind, is_blocked, ..SeatEntry::default() })
}
