//! Reads a table that is laid out like the hall: one cell per seat, and empty cells for aisles.

use std::collections::HashSet;

use usher_events::plan::{Front, Point, SeatKind};

use super::{ParsedSeats, SeatEntry, misfits, parse_label, parse_whole_number, split_label};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{TOTAL_WORDS, is_in_word_list, words};
use crate::sheet::Row;

const STAGE_WORDS: &str = "stage screen bühne leinwand 무대 스크린";
const GAP_WORDS: &str = "- _ . aisle gang 통로";
/// Grid cell symbols that some people use for seats and others for gaps.
const AMBIGUOUS_MARKS: &str = "x × 0";

/// Reads the table as a grid. Returns `None` if it is not one.
pub(super) fn read(rows: &[Row]) -> Option<Result<ParsedSeats, ImportError>> {
    let mut grid = GridParser {
        parsed: ParsedSeats::default(),
        number_heading: None,
        row_names: HashSet::new(),
        previous_row: None,
    };
    for row in rows {
        grid.add_row(row)?;
    }
    let ParsedSeats { entries, errors: faults, .. } = &grid.parsed;
    // If at least as many cells are unreadable as are seats, the table is a seat list and not a grid.
    if entries.len() <= faults.len() {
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
        Some(parse_whole_number(&pair[0].number)?.abs_diff(parse_whole_number(&pair[1].number)?))
            .filter(|_| is_neighbour)
    };
    let (near, far): (Vec<_>, Vec<_>) = entries.windows(2).filter_map(step).partition(|step| *step <= 2);
    if !grid.row_names.is_empty() && near.len() <= far.len() {
        return Some(Err(ImportError::new(Cause::SeatCounts, &[])));
    }
    let stated =
        rows.iter().flat_map(Row::non_empty_cells).map(|cell| split_cell(cell).0.to_lowercase()).collect();
    let mut doubts = misfits::suspected_obstacles(entries, &stated);
    doubts.extend(misfits::suspected_seat_counts(entries).chain(misfits::suspected_totals(entries)));
    grid.parsed.add_suspect_seat_errors(doubts);
    Some(Ok(grid.parsed))
}

struct GridParser<'a> {
    parsed: ParsedSeats,
    /// The heading row of seat numbers, if there is one.
    number_heading: Option<&'a Row>,
    /// The row names seen so far at the start of lines.
    row_names: HashSet<String>,
    /// The line number and y position of the previous row.
    previous_row: Option<(usize, f64)>,
}

/// Splits a cell such as `Prime:A7+` into its category, its seat, and whether it is a wheelchair space.
fn split_cell(cell: &str) -> (&str, &str, bool) {
    let (category, seat) = cell.rsplit_once(':').unwrap_or(("", cell));
    let plain = seat.trim_end_matches(['+', '♿', '\u{fe0f}']);
    (category.trim(), plain.trim(), plain != seat)
}

fn has_row_and_number(cell: &str) -> bool {
    split_label(split_cell(cell).1, true).is_some()
}

impl<'a> GridParser<'a> {
    /// Adds one line of the grid. Returns `None` if the line shows that the table is a seat list.
    fn add_row(&mut self, row: &'a Row) -> Option<()> {
        let is_gap = |cell: &str| cell.is_empty() || is_in_word_list(&cell.to_lowercase(), GAP_WORDS);
        let mut cells = Vec::from_iter(row.cells.iter().enumerate().filter(|(_, cell)| !is_gap(cell)));
        let Some(&(at, first)) = cells.first() else { return Some(()) };
        if cells.iter().all(|(_, cell)| is_in_word_list(&words(cell).concat(), STAGE_WORDS)) {
            self.parsed.stage_side =
                Some(if self.previous_row.is_none() { Front::Top } else { Front::Bottom });
            return Some(());
        }
        if self.previous_row.is_none() && self.number_heading.is_none() && is_seat_number_heading(&cells) {
            self.number_heading = Some(row);
            return Some(());
        }
        if is_in_word_list(&first.to_lowercase(), TOTAL_WORDS)
            || (cells.len() == 1 && !has_row_and_number(first))
        {
            self.parsed.ignored_parts.lines.push(row.line);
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
        // Any number of empty lines counts as one aisle.
        let y = self.previous_row.map_or(0.0, |(line, y)| y + if row.line > line + 1 { 2.0 } else { 1.0 });
        self.previous_row = Some((row.line, y));
        for (at, cell) in cells {
            let number = self.number_heading.map(|numbers| parse_whole_number(numbers.cell(at)));
            if cell == first && name.is_some() && number == Some(None) {
                continue;
            }
            if number == Some(None)
                && let (Some(name), Some(_)) = (&name, parse_whole_number(cell))
            {
                self.parsed
                    .add_seat_or_error(row.line, Err(ImportError::new(Cause::CountOrSeat, &[&cell, name])));
                continue;
            }
            let position = Some(Point { x: at as f64, y });
            let entry = parse_seat(cell, name.as_deref(), number.flatten());
            self.parsed.add_seat_or_error(row.line, entry.map(|entry| SeatEntry { position, ..entry }));
        }
        Some(())
    }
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
fn parse_seat(cell: &str, row: Option<&str>, number: Option<u32>) -> Result<SeatEntry, ImportError> {
    let (category, seat, is_wheelchair) = split_cell(cell);
    let labelled = split_label(seat, true).filter(|(named, _)| row.is_none_or(|row| row == named));
    let (category, (row, number)) = match (labelled, row, parse_whole_number(seat), number) {
        _ if is_in_word_list(&seat.to_lowercase(), AMBIGUOUS_MARKS) => {
            return Err(ImportError::new(Cause::UnclearMark, &[&cell]));
        }
        (Some(named), ..) => (category, named),
        (_, Some(row), Some(own), _) => (category, (row.to_owned(), own.to_string())),
        (_, Some(row), _, Some(above)) if category.is_empty() => (seat, (row.to_owned(), above.to_string())),
        _ => return Err(ImportError::new(Cause::BadSeat, &[&cell])),
    };
    let kind = is_wheelchair.then_some(SeatKind::Wheelchair);
    Ok(SeatEntry { row, number, category: category.to_owned(), kind, ..SeatEntry::default() })
}
