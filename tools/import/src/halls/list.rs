//! Reads a table that has a row for each seat, or for each range of seats.

use std::collections::{HashMap, HashSet};

use usher_events::plan::{MAX_SEATS, Point, SeatKind};

use super::columns::{ColumnRole, SeatListColumns};
use super::flags::FlagColumn;
use super::marks::{Meaning, WHEELCHAIR, WHEELCHAIR_SIGN};
use super::{
    MAX_NOTE_CHARS, ParsedSeats, SeatEntry, extra_columns, misfits, parse_label, parse_seat_number,
    parse_whole_number, split_label,
};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{TOTAL_WORDS, is_in_word_list, words};
use crate::sheet::Row;
use crate::sheet::values::without_zero_decimals;

const FLAG_ROLES: [(ColumnRole, Meaning); 6] = [
    (ColumnRole::Wheelchair, WHEELCHAIR),
    (ColumnRole::Companion, Meaning::Kind(SeatKind::Companion)),
    (ColumnRole::House, Meaning::Kind(SeatKind::House)),
    (ColumnRole::RestrictedView, Meaning::Kind(SeatKind::RestrictedView)),
    (ColumnRole::Blocked, Meaning::Blocked),
    (ColumnRole::Available, Meaning::Seat),
];
/// The maximum size of a line that describes a range of seats, because its text is copied for every seat.
const MAX_RANGE_LINE_BYTES: usize = 2_000;
/// The limit on a seat coordinate's magnitude. Larger values are mistakes, and would overflow when scaled.
const MAX_COORDINATE: f64 = 1e9;

pub(super) fn read(
    rows: &[Row],
    mut columns: SeatListColumns<'_>,
    is_price_table: bool,
) -> Result<ParsedSeats, ImportError> {
    let mut found = ParsedSeats::default();
    let head = columns.heading_row.map(|head| &head.cells);
    let mut seats = Vec::new();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| head != Some(&row.cells)) {
        if at < columns.first_seat_row_index || is_total_or_footnote(row) || is_subtotal(row, &columns) {
            found.ignored_parts.lines.push(row.line);
        } else {
            seats.push(row);
        }
    }

    extra_columns::classify(&mut columns, &seats, is_price_table)?;
    let mut ignored = [columns.unused_columns(), columns.ignored_columns.clone()].concat();
    ignored.retain(|at| columns.has_values(*at));
    found.ignored_parts.columns = ignored.into_iter().map(|at| columns.heading_or_number(at)).collect();

    let flags = Vec::from_iter(
        FLAG_ROLES.iter().filter_map(|(role, meaning)| FlagColumn::detect(&seats, &columns, *role, *meaning)),
    );
    let usual_colors = uniform_column_colors(&seats);
    for row in seats {
        let color = row
            .format
            .cells
            .iter()
            .find(|cell| cell.color != 0 && usual_colors.get(&cell.column) != Some(&cell.color));
        let color = color.map_or(0, |cell| cell.color);
        match parse_seat(row, &columns, &flags)
            .and_then(|first| Ok((range_numbers(row, &columns, &first)?, first)))
        {
            Ok((None, entry)) => found.add_seat_or_error(row.line, Ok(SeatEntry { color, ..entry })),
            Ok((Some(numbers), first)) => {
                for number in numbers.take(MAX_SEATS + 1 - found.entries.len()) {
                    found.add_seat_or_error(
                        row.line,
                        Ok(SeatEntry { number: number.to_string(), color, ..first.clone() }),
                    );
                }
            }
            Err(error) => found.add_seat_or_error(row.line, Err(error)),
        }
    }

    let mut seen = HashSet::new();
    let is_one_per_row = found.entries.iter().all(|entry| seen.insert((&entry.section, &entry.row)));
    if found.entries.len() > 1 && is_one_per_row && found.entries.iter().any(|entry| entry.number != "1") {
        return Err(ImportError::new(Cause::SeatCounts, &[]));
    }

    // Look for totals only in lists without coordinates, because a line with coordinates is never a total.
    if columns.index_of(ColumnRole::X).is_none() {
        found.add_suspect_seat_errors(misfits::suspected_totals(&found.entries).collect());
    }
    Ok(found)
}

/// Returns the columns whose colour is the same in every line, with that colour. Such a colour is decoration and says
/// nothing about individual seats.
fn uniform_column_colors(seats: &[&Row]) -> HashMap<usize, u32> {
    let mut counts = HashMap::<_, usize>::new();
    for cell in seats.iter().flat_map(|row| &row.format.cells) {
        *counts.entry((cell.column, cell.color)).or_default() += 1;
    }
    counts.into_iter().filter(|(_, count)| *count == seats.len()).map(|(usual, _)| usual).collect()
}

/// Returns the seat numbers of a line such as `A,1,20` under `Row,From,To`, or `None` in a list of single seats.
fn range_numbers(
    row: &Row,
    columns: &SeatListColumns<'_>,
    first: &SeatEntry,
) -> Result<Option<impl Iterator<Item = u32> + use<>>, ImportError> {
    let Some(end) = columns.index_of(ColumnRole::To).map(|at| row.cell(at)) else { return Ok(None) };
    let last = parse_row_and_number(&first.row, end).ok().filter(|(row, _)| *row == first.row);
    let (from, to) = parse_whole_number(&first.number)
        .zip(last.and_then(|(_, number)| parse_whole_number(&number)))
        .filter(|_| row.cells.as_slice().len() + first.notes.len() * MAX_NOTE_CHARS <= MAX_RANGE_LINE_BYTES)
        .ok_or_else(|| ImportError::new(Cause::BadRange, &[&first.number, &end]))?;

    let distance = from.abs_diff(to);
    let count = columns.cell(row, ColumnRole::Count);
    // The seat count decides the step: 1 for consecutive numbers, or 2 for only odd or only even numbers.
    let fits = |step: &u32| {
        let stated = parse_whole_number(count.trim_end_matches('석')).and_then(|count| count.checked_sub(1));
        count.is_empty() || stated.and_then(|steps| steps.checked_mul(*step)) == Some(distance)
    };
    let step = [1, 2]
        .into_iter()
        .find(fits)
        .ok_or_else(|| ImportError::new(Cause::WrongCount, &[&from, &to, &count]))?;

    Ok(Some(
        (0..=distance / step).map(move |nth| if from <= to { from + nth * step } else { from - nth * step }),
    ))
}

/// Returns whether the row or seat cell has a subtotal label, such as `Row A total` or `A열 소계`.
fn is_subtotal(row: &Row, columns: &SeatListColumns<'_>) -> bool {
    let says_total =
        |role| words(columns.cell(row, role)).iter().any(|word| is_in_word_list(word, TOTAL_WORDS));
    says_total(ColumnRole::Row) || says_total(ColumnRole::Seat)
}

/// Returns whether a table line is a total or a footnote. A line with only a row name, or with the wrong
/// separator, counts as an incomplete seat instead.
pub(super) fn is_total_or_footnote(row: &Row) -> bool {
    let first = row.non_empty_cells().next().unwrap_or("");
    let is_sentence = first.split_whitespace().count() > 2 && !first.contains([';', '\t', '|']);
    words(first).first().is_some_and(|word| is_in_word_list(word, TOTAL_WORDS))
        || (row.non_empty_cells().count() == 1 && (is_sentence || first.starts_with(['※', '*', '#', '('])))
}

fn parse_seat(
    row: &Row,
    columns: &SeatListColumns<'_>,
    flags: &[FlagColumn],
) -> Result<SeatEntry, ImportError> {
    if let Some(stray) = row.cells.iter().skip(columns.width()).find(|cell| !cell.is_empty()) {
        return Err(ImportError::new(Cause::StrayCell, &[&stray]));
    }

    let required = |role| match columns.index_of(role) {
        Some(at) if row.cell(at).is_empty() => {
            Err(ImportError::new(Cause::EmptyCell, &[&columns.heading_or_number(at)]))
        }
        _ => Ok(columns.cell(row, role)),
    };
    let seat = required(ColumnRole::Seat)?;
    let plain_seat = seat.trim_matches([WHEELCHAIR_SIGN, '\u{fe0f}', ' ']);
    let (row_name, number) = parse_row_and_number(required(ColumnRole::Row)?, plain_seat)?;

    let mut meanings = Vec::from_iter((plain_seat != seat).then_some(WHEELCHAIR));
    for flag in flags {
        meanings.extend(flag.read(row)?);
    }

    let position = match (required(ColumnRole::X)?, required(ColumnRole::Y)?) {
        ("", _) => None,
        (x, y) => Some(Point { x: parse_coordinate(x)?, y: parse_coordinate(y)? }),
    };
    let mut floor = without_zero_decimals(required(ColumnRole::Floor)?).to_owned();
    if floor.parse::<u8>().is_ok() {
        floor.push(if columns.is_korean(ColumnRole::Floor) { '층' } else { 'F' });
    }

    let mut entry = SeatEntry {
        section: format!("{floor} {}", required(ColumnRole::Section)?),
        row: row_name,
        number,
        id: required(ColumnRole::Id)?.to_owned(),
        category: required(ColumnRole::Category)?.to_owned(),
        kind: meanings
            .iter()
            .find_map(|meaning| if let Meaning::Kind(kind) = meaning { Some(*kind) } else { None }),
        is_blocked: meanings.contains(&Meaning::Blocked),
        position,
        ..SeatEntry::default()
    };

    entry.add_note(Cause::BadKind, columns.cell(row, ColumnRole::Kind));
    columns.note_columns.iter().for_each(|at| entry.add_note(Cause::UnknownNote, row.cell(*at)));
    row.format.comments.iter().for_each(|(_, text)| entry.add_note(Cause::UnknownNote, text));
    Ok(entry)
}

/// Returns the row name and the seat number. The seat cell may repeat the row name, or be its only source.
fn parse_row_and_number(row: &str, seat: &str) -> Result<(String, String), ImportError> {
    let bad_seat = || ImportError::new(Cause::BadSeat, &[&seat]);
    let split = split_label(seat, true);
    if row.is_empty() {
        return split.or_else(|| Some((String::new(), parse_seat_number(seat)?))).ok_or_else(bad_seat);
    }
    let row = parse_label(row, '열').ok_or_else(|| ImportError::new(Cause::BadRow, &[&row]))?;
    // Accept a repeated row name only if it has letters: in row `1`, `1-20` is more likely a range.
    let repeated = split.filter(|(named, _)| *named == row && named.contains(char::is_alphabetic));
    let number =
        repeated.map(|(_, number)| number).or_else(|| parse_seat_number(seat)).ok_or_else(bad_seat)?;
    Ok((row, number))
}

fn parse_coordinate(cell: &str) -> Result<f64, ImportError> {
    // Reject a coordinate such as `1,200`, which may mean 1.2 or 1200.
    let is_doubtful = cell.split_once(',').is_some_and(|(_, decimals)| decimals.len() == 3);
    let number = cell.replace(',', ".").replace('−', "-").parse::<f64>().ok();
    number
        .filter(|number| !is_doubtful && number.abs() < MAX_COORDINATE)
        .ok_or_else(|| ImportError::new(Cause::BadCoordinate, &[&cell]))
}
