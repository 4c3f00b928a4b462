//! Reads a table that has a row for each seat.

use std::collections::HashSet;

use usher_events::plan::{Point, SeatKind};

use super::columns::{Columns, Role};
use super::flags::Flag;
use super::{Entry, Found, label, misfits, seat_number, split_label};
use crate::cause::Cause;
use crate::files::Fault;
use crate::prices::heading::{TOTALS, is_among, words};
use crate::sheet::Row;

const KINDS: [(SeatKind, &str); 4] = [
    (
        SeatKind::Wheelchair,
        "wheelchair wheelchairspace accessible rollstuhl rollstuhlplatz 휠체어 휠체어석 장애인석",
    ),
    (SeatKind::Companion, "companion carer begleitung begleitplatz 동반 동반석 동반자석 보호자석"),
    (SeatKind::RestrictedView, "restrictedview restricted sichtbehindert 시야제한 시야제한석"),
    (SeatKind::House, "house houseseat dienstplatz 보유석 유보석"),
];
const BLOCKED: &str = "blocked notforsale gesperrt 판매불가 판매안함";
const ORDINARY: &str = "standard normal regular ordinary seat 일반 일반석";
/// Larger coordinates are mistakes, and would overflow when scaled.
const FARTHEST: f64 = 1e9;

pub(super) fn read(rows: &[Row], columns: &Columns<'_>) -> Result<Found, Fault> {
    let mut found = Found::default();
    found.ignored.columns = columns.unused().into_iter().map(|at| columns.title(at)).collect();
    let head = columns.head.map(|head| &head.cells);
    let mut seats = Vec::new();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| head != Some(&row.cells)) {
        if at < columns.start || is_note(row) || is_subtotal(row, columns) {
            found.ignored.lines.push(row.line);
        } else {
            seats.push(row);
        }
    }
    let flags = [Role::Wheelchair, Role::Blocked].map(|role| Flag::of(&seats, columns, role));
    for row in seats {
        found.add(row.line, entry(row, columns, &flags));
    }
    let mut seen = HashSet::new();
    let is_one_per_row = found.entries.iter().all(|entry| seen.insert((&entry.section, &entry.row)));
    if found.entries.len() > 1 && is_one_per_row && found.entries.iter().any(|entry| entry.number != "1") {
        return Err(Fault::new(Cause::SeatCounts, &[]));
    }
    // A total has no coordinates.
    if columns.at(Role::X).is_none() {
        found.reject(misfits::totals(&found.entries).collect());
    }
    Ok(found)
}

/// `Row A total` or `A열 소계` in place of a row or seat.
fn is_subtotal(row: &Row, columns: &Columns<'_>) -> bool {
    let says_total = |role| words(columns.cell(row, role)).iter().any(|word| is_among(word, TOTALS));
    says_total(Role::Row) || says_total(Role::Seat)
}

/// A total or a footnote. A lone row name, or a line with another separator, is an incomplete seat.
fn is_note(row: &Row) -> bool {
    let first = row.filled().next().unwrap_or("");
    let is_sentence = first.split_whitespace().count() > 2 && !first.contains([';', '\t', '|']);
    words(first).first().is_some_and(|word| is_among(word, TOTALS))
        || (row.filled().count() == 1 && (is_sentence || first.starts_with(['※', '*', '#', '('])))
}

fn entry(row: &Row, columns: &Columns<'_>, [wheelchair, blocked]: &[Flag; 2]) -> Result<Entry, Fault> {
    if let Some(stray) = row.cells.iter().skip(columns.width()).find(|cell| !cell.is_empty()) {
        return Err(Fault::new(Cause::StrayCell, &[&stray]));
    }
    let required = |role| match columns.at(role) {
        Some(at) if row.cell(at).is_empty() => Err(Fault::new(Cause::EmptyCell, &[&columns.title(at)])),
        _ => Ok(columns.cell(row, role)),
    };
    let (row_name, number) = name(required(Role::Row)?, required(Role::Seat)?)?;
    let (kind, is_blocked) = kind(columns.cell(row, Role::Kind))?;
    let position = match (required(Role::X)?, required(Role::Y)?) {
        ("", _) => None,
        (x, y) => Some(Point { x: coordinate(x)?, y: coordinate(y)? }),
    };
    let mut floor = required(Role::Floor)?.to_owned();
    if floor.parse::<u8>().is_ok() {
        floor.push(if columns.is_korean(Role::Floor) { '층' } else { 'F' });
    }
    Ok(Entry {
        section: format!("{floor} {}", required(Role::Section)?),
        row: row_name,
        number,
        id: required(Role::Id)?.to_owned(),
        category: required(Role::Category)?.to_owned(),
        kind: wheelchair.read(row)?.then_some(SeatKind::Wheelchair).or(kind),
        is_blocked: blocked.read(row)? || is_blocked,
        position,
        ..Entry::default()
    })
}

/// The row's name and the seat's number. A seat's cell may repeat the row, or be alone in giving it.
fn name(row: &str, seat: &str) -> Result<(String, String), Fault> {
    let bad_seat = || Fault::new(Cause::BadSeat, &[&seat]);
    let split = split_label(seat, true);
    if row.is_empty() {
        return split.or_else(|| Some((String::new(), seat_number(seat)?))).ok_or_else(bad_seat);
    }
    let row = label(row, '열').ok_or_else(|| Fault::new(Cause::BadRow, &[&row]))?;
    // Beside the row `1`, `1-20` is more likely a range.
    let repeated = split.filter(|(named, _)| *named == row && named.contains(char::is_alphabetic));
    let number = repeated.map(|(_, number)| number).or_else(|| seat_number(seat)).ok_or_else(bad_seat)?;
    Ok((row, number))
}

/// The seat's kind, and whether it is blocked.
fn kind(cell: &str) -> Result<(Option<SeatKind>, bool), Fault> {
    let word = words(cell).concat();
    match KINDS.iter().find(|(_, known)| is_among(&word, known)) {
        Some((kind, _)) => Ok((Some(*kind), false)),
        None if is_among(&word, BLOCKED) => Ok((None, true)),
        None if word.is_empty() || is_among(&word, ORDINARY) => Ok((None, false)),
        None => Err(Fault::new(Cause::BadKind, &[&cell])),
    }
}

fn coordinate(cell: &str) -> Result<f64, Fault> {
    // `1,200` may be 1.2 or 1200.
    let is_doubtful = cell.split_once(',').is_some_and(|(_, decimals)| decimals.len() == 3);
    let number = cell.replace(',', ".").replace('−', "-").parse::<f64>().ok();
    number
        .filter(|number| !is_doubtful && number.abs() < FARTHEST)
        .ok_or_else(|| Fault::new(Cause::BadCoordinate, &[&cell]))
}
