//! Reads a table that looks like the hall: a cell for each seat, and empty cells for aisles.

use std::collections::HashSet;

use usher_events::plan::{Front, Point, SeatKind};

use super::{Entry, Found, label, misfits, split_label, whole_number};
use crate::cause::Cause;
use crate::files::Fault;
use crate::prices::heading::{TOTALS, is_among, words};
use crate::sheet::Row;

const STAGES: &str = "stage screen bühne leinwand 무대 스크린";
const GAPS: &str = "- _ . aisle gang 통로";
/// Some people mark seats with these, and others gaps.
const MARKS: &str = "x × 0";

/// None if the table is no grid.
pub(super) fn read(rows: &[Row]) -> Option<Result<Found, Fault>> {
    let mut grid = Grid { found: Found::default(), numbers: None, names: HashSet::new(), last: None };
    for row in rows {
        grid.add(row)?;
    }
    let Found { entries, faults, .. } = &grid.found;
    // A list has one seat in each line, and other cells beside it.
    if entries.len() <= faults.len() {
        return None;
    }
    // In `1,2,3` above `4,5,6`, the first cells are seats and not row names.
    let continues = |line: &[Entry]| {
        whole_number(&line[0].row).is_some_and(|row| row.checked_add(1) == whole_number(&line[0].number))
    };
    if !grid.names.is_empty() && entries.chunk_by(|a, b| a.line == b.line).all(continues) {
        return Some(Err(Fault::new(Cause::NotAHall, &[])));
    }
    let step = |pair: &[Entry]| {
        let is_neighbour = pair[0].line == pair[1].line && pair[0].row == pair[1].row;
        Some(whole_number(&pair[0].number)?.abs_diff(whole_number(&pair[1].number)?)).filter(|_| is_neighbour)
    };
    let (near, far): (Vec<_>, Vec<_>) = entries.windows(2).filter_map(step).partition(|step| *step <= 2);
    if !grid.names.is_empty() && near.len() <= far.len() {
        return Some(Err(Fault::new(Cause::SeatCounts, &[])));
    }
    let stated = rows.iter().flat_map(Row::filled).map(|cell| parts(cell).0.to_lowercase()).collect();
    let mut doubts = misfits::obstacles(entries, &stated);
    doubts.extend(misfits::counts(entries).chain(misfits::totals(entries)));
    grid.found.reject(doubts);
    Some(Ok(grid.found))
}

struct Grid<'a> {
    found: Found,
    /// A heading of seat numbers.
    numbers: Option<&'a Row>,
    /// The row names that lines have started with.
    names: HashSet<String>,
    /// The line and position of the previous row.
    last: Option<(usize, f64)>,
}

/// A cell's category, its seat, and whether that is a wheelchair space: `Prime:A7+`.
fn parts(cell: &str) -> (&str, &str, bool) {
    let (category, seat) = cell.rsplit_once(':').unwrap_or(("", cell));
    let plain = seat.trim_end_matches(['+', '♿', '\u{fe0f}']);
    (category.trim(), plain.trim(), plain != seat)
}

fn is_labelled(cell: &str) -> bool {
    split_label(parts(cell).1, true).is_some()
}

impl<'a> Grid<'a> {
    /// None if the line shows that the table is a list.
    fn add(&mut self, row: &'a Row) -> Option<()> {
        let is_gap = |cell: &str| cell.is_empty() || is_among(&cell.to_lowercase(), GAPS);
        let mut cells = Vec::from_iter(row.cells.iter().enumerate().filter(|(_, cell)| !is_gap(cell)));
        let Some(&(at, first)) = cells.first() else { return Some(()) };
        if cells.iter().all(|(_, cell)| is_among(&words(cell).concat(), STAGES)) {
            self.found.front = Some(if self.last.is_none() { Front::Top } else { Front::Bottom });
            return Some(());
        }
        if self.last.is_none() && self.numbers.is_none() && is_numbering(&cells) {
            self.numbers = Some(row);
            return Some(());
        }
        if is_among(&first.to_lowercase(), TOTALS) || (cells.len() == 1 && !is_labelled(first)) {
            self.found.ignored.lines.push(row.line);
            return Some(());
        }
        let is_numbered = self.numbers.is_some_and(|numbers| whole_number(numbers.cell(at)).is_some());
        let name = label(first, '열').filter(|_| !is_labelled(first) && !is_numbered);
        if let Some(name) = &name {
            cells.remove(0);
            // Row names are often repeated on the right.
            cells.pop_if(|(_, last)| {
                *last == first && self.numbers.is_none() && whole_number(first).is_none()
            });
            self.names.insert(name.clone()).then_some(())?;
        }
        // Any number of empty lines is one aisle.
        let y = self.last.map_or(0.0, |(line, y)| y + if row.line > line + 1 { 2.0 } else { 1.0 });
        self.last = Some((row.line, y));
        for (at, cell) in cells {
            let number = self.numbers.map(|numbers| whole_number(numbers.cell(at)));
            if cell == first && name.is_some() && number == Some(None) {
                continue;
            }
            if number == Some(None)
                && let (Some(name), Some(_)) = (&name, whole_number(cell))
            {
                self.found.add(row.line, Err(Fault::new(Cause::CountOrSeat, &[&cell, name])));
                continue;
            }
            let position = Some(Point { x: at as f64, y });
            let entry = entry(cell, name.as_deref(), number.flatten());
            self.found.add(row.line, entry.map(|entry| Entry { position, ..entry }));
        }
        Some(())
    }
}

/// Seat numbers above the columns, with nothing or a heading above the row names.
fn is_numbering(cells: &[(usize, &str)]) -> bool {
    let corner =
        cells.first().filter(|(_, cell)| words(cell).iter().any(|word| is_among(word, "row reihe 열 행")));
    let numbers = &cells[usize::from(corner.is_some())..];
    let mut seen = HashSet::new();
    numbers.len() > 1
        && numbers
            .iter()
            .all(|(at, cell)| *at > 0 && whole_number(cell).is_some_and(|number| seen.insert(number)))
}

/// A seat, in a line that may have a `row` name and a column that may have a `number`.
fn entry(cell: &str, row: Option<&str>, number: Option<u32>) -> Result<Entry, Fault> {
    let (category, seat, is_wheelchair) = parts(cell);
    let labelled = split_label(seat, true).filter(|(named, _)| row.is_none_or(|row| row == named));
    let (category, (row, number)) = match (labelled, row, whole_number(seat), number) {
        _ if is_among(&seat.to_lowercase(), MARKS) => return Err(Fault::new(Cause::UnclearMark, &[&cell])),
        (Some(named), ..) => (category, named),
        (_, Some(row), Some(own), _) => (category, (row.to_owned(), own.to_string())),
        (_, Some(row), _, Some(above)) if category.is_empty() => (seat, (row.to_owned(), above.to_string())),
        _ => return Err(Fault::new(Cause::BadSeat, &[&cell])),
    };
    let kind = is_wheelchair.then_some(SeatKind::Wheelchair);
    Ok(Entry { row, number, category: category.to_owned(), kind, ..Entry::default() })
}
