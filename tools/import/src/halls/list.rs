//! Reads a table that has a row for each seat.

use std::collections::HashSet;

use usher_events::plan::{Point, SeatKind};

use super::columns::{ColumnRole, SeatListColumns};
use super::flags::FlagColumn;
use super::{ParsedSeats, SeatEntry, misfits, parse_label, parse_seat_number, split_label};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{TOTAL_WORDS, is_in_word_list, words};
use crate::sheet::Row;

const KIND_WORDS: [(SeatKind, &str); 4] = [
    (
        SeatKind::Wheelchair,
        "wheelchair wheelchairspace accessible rollstuhl rollstuhlplatz 휠체어 휠체어석 장애인석",
    ),
    (SeatKind::Companion, "companion carer begleitung begleitplatz 동반 동반석 동반자석 보호자석"),
    (SeatKind::RestrictedView, "restrictedview restricted sichtbehindert 시야제한 시야제한석"),
    (SeatKind::House, "house houseseat dienstplatz 보유석 유보석"),
];
const BLOCKED_WORDS: &str = "blocked notforsale gesperrt 판매불가 판매안함";
const ORDINARY_SEAT_WORDS: &str = "standard normal regular ordinary seat 일반 일반석";
/// The limit on a seat coordinate's magnitude. Larger values are mistakes, and would overflow when scaled.
const MAX_COORDINATE: f64 = 1e9;

pub(super) fn read(rows: &[Row], columns: &SeatListColumns<'_>) -> Result<ParsedSeats, ImportError> {
    let mut found = ParsedSeats::default();
    found.ignored_parts.columns =
        columns.unused_columns().into_iter().map(|at| columns.heading_or_number(at)).collect();
    let head = columns.heading_row.map(|head| &head.cells);
    let mut seats = Vec::new();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| head != Some(&row.cells)) {
        if at < columns.first_seat_row_index || is_total_or_footnote(row) || is_subtotal(row, columns) {
            found.ignored_parts.lines.push(row.line);
        } else {
            seats.push(row);
        }
    }
    let flags =
        [ColumnRole::Wheelchair, ColumnRole::Blocked].map(|role| FlagColumn::detect(&seats, columns, role));
    for row in seats {
        found.add_seat_or_error(row.line, parse_seat(row, columns, &flags));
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

/// Returns whether the row or seat cell has a subtotal label, such as `Row A total` or `A열 소계`.
fn is_subtotal(row: &Row, columns: &SeatListColumns<'_>) -> bool {
    let says_total =
        |role| words(columns.cell(row, role)).iter().any(|word| is_in_word_list(word, TOTAL_WORDS));
    says_total(ColumnRole::Row) || says_total(ColumnRole::Seat)
}

/// Returns whether a table line is a total or a footnote. A line with only a row name, or with the wrong
/// separator, counts as an incomplete seat instead.
fn is_total_or_footnote(row: &Row) -> bool {
    let first = row.non_empty_cells().next().unwrap_or("");
    let is_sentence = first.split_whitespace().count() > 2 && !first.contains([';', '\t', '|']);
    words(first).first().is_some_and(|word| is_in_word_list(word, TOTAL_WORDS))
        || (row.non_empty_cells().count() == 1 && (is_sentence || first.starts_with(['※', '*', '#', '('])))
}

fn parse_seat(
    row: &Row,
    columns: &SeatListColumns<'_>,
    [wheelchair, blocked]: &[FlagColumn; 2],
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
    let (row_name, number) = parse_row_and_number(required(ColumnRole::Row)?, required(ColumnRole::Seat)?)?;
    let (kind, is_blocked) = parse_kind(columns.cell(row, ColumnRole::Kind))?;
    let position = match (required(ColumnRole::X)?, required(ColumnRole::Y)?) {
        ("", _) => None,
        (x, y) => Some(Point { x: parse_coordinate(x)?, y: parse_coordinate(y)? }),
    };
    let mut floor = required(ColumnRole::Floor)?.to_owned();
    if floor.parse::<u8>().is_ok() {
        floor.push(if columns.is_korean(ColumnRole::Floor) { '층' } else { 'F' });
    }
    Ok(SeatEntry {
        section: format!("{floor} {}", required(ColumnRole::Section)?),
        row: row_name,
        number,
        id: required(ColumnRole::Id)?.to_owned(),
        category: required(ColumnRole::Category)?.to_owned(),
        kind: wheelchair.read(row)?.then_some(SeatKind::Wheelchair).or(kind),
        is_blocked: blocked.read(row)? || is_blocked,
        position,
        ..SeatEntry::default()
    })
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

/// Parses a seat kind cell into the kind and whether the seat is blocked.
fn parse_kind(cell: &str) -> Result<(Option<SeatKind>, bool), ImportError> {
    let word = words(cell).concat();
    match KIND_WORDS.iter().find(|(_, known)| is_in_word_list(&word, known)) {
        Some((kind, _)) => Ok((Some(*kind), false)),
        None if is_in_word_list(&word, BLOCKED_WORDS) => Ok((None, true)),
        None if word.is_empty() || is_in_word_list(&word, ORDINARY_SEAT_WORDS) => Ok((None, false)),
        None => Err(ImportError::new(Cause::BadKind, &[&cell])),
    }
}

fn parse_coordinate(cell: &str) -> Result<f64, ImportError> {
    // Reject a coordinate such as `1,200`, which may mean 1.2 or 1200.
    let is_doubtful = cell.split_once(',').is_some_and(|(_, decimals)| decimals.len() == 3);
    let number = cell.replace(',', ".").replace('−', "-").parse::<f64>().ok();
    number
        .filter(|number| !is_doubtful && number.abs() < MAX_COORDINATE)
        .ok_or_else(|| ImportError::new(Cause::BadCoordinate, &[&cell]))
}
