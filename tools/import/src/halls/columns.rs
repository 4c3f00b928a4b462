//! Detects the role of each column in a seat list. If that is ambiguous, the user must choose.

use std::collections::BTreeMap;

use super::list::is_total_or_footnote;
use super::{parse_label, split_label};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::prices::heading::{COUNT_WORDS, is_in_word_list, words};
use crate::sheet::values::is_missing;
use crate::sheet::{Row, SAMPLE_ROWS, is_hangul};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ColumnRole {
    Floor,
    Section,
    Row,
    Seat,
    /// The last number of a range of seats.
    To,
    Id,
    Category,
    Kind,
    Wheelchair,
    Blocked,
    X,
    Y,
    Available,
    Companion,
    RestrictedView,
    House,
    /// The number of seats in a range.
    Count,
}

/// The known headings for each column role. The first one is the role's name.
const HEADINGS: [(ColumnRole, &str); 17] = [
    (ColumnRole::Floor, "floor level etage ebene 층 층수"),
    (ColumnRole::Section, "section sectionname sector block zone area bereich sektor 구역 구역명 블록 블럭"),
    (ColumnRole::Row, "row rowname rownumber rowno rowlabel reihe 열 행 열번호 줄"),
    (
        ColumnRole::Seat,
        "seat seatnumber seatno seatnr seatlabel seatname platz platznummer sitz sitzplatz 좌석 좌석번호",
    ),
    (
        ColumnRole::To,
        "to last end seatto toseat lastseat endseat seatend bis 끝 끝번호 끝좌석 종료 종료번호 마지막 마지막번호",
    ),
    (ColumnRole::Id, "id seatid seatguid guid 좌석id"),
    (
        ColumnRole::Category,
        "category pricecategory seatcategory pricelevel pricezone priceband class grade tier kategorie \
         preiskategorie preisgruppe 등급 좌석등급",
    ),
    (ColumnRole::Kind, "kind seatkind type seattype art 종류 좌석종류 유형 좌석유형 좌석구분"),
    (ColumnRole::Wheelchair, "wheelchair accessible ada ♿ rollstuhl 휠체어 휠체어석 장애인석"),
    (ColumnRole::Blocked, "blocked kill killed notforsale gesperrt 판매불가 사석"),
    (ColumnRole::X, "x posx positionx xposition xcoordinate x좌표"),
    (ColumnRole::Y, "y posy positiony yposition ycoordinate y좌표"),
    (
        ColumnRole::Available,
        "available forsale onsale sellable bookable 판매 판매여부 판매가능 판매가능여부 예매가능",
    ),
    (ColumnRole::Companion, "companion 동반석"),
    (ColumnRole::RestrictedView, "restricted-view restrictedview obstructedview 시야제한 시야제한석"),
    (ColumnRole::House, "house houseseat 보유석 유보석"),
    (ColumnRole::Count, COUNT_WORDS),
];
/// Headings of the first number in a range of seats.
const FROM_HEADINGS: &str =
    "from first start seatfrom fromseat firstseat startseat seatstart von 시작 시작번호 시작좌석";
/// Role names in `--plan-column` that, unlike the others, can be assigned to several columns.
pub(super) const NOTES: &str = "notes";
pub(super) const IGNORE: &str = "ignore";
/// Headings that may mean the seat number or just a line number, so they are used only if there is no better
/// heading.
pub(crate) const NUMBER_HEADINGS: &str = "number no nr nummer 번호 번";

impl ColumnRole {
    pub(super) fn name(self) -> &'static str {
        HEADINGS
            .iter()
            .find(|(role, _)| *role == self)
            .and_then(|(_, all)| all.split(' ').next())
            .unwrap_or("")
    }
}

fn normalize_heading(heading: &str) -> String {
    words(heading.split(['(', '[', '?', '\u{fe0f}']).next().unwrap_or("")).concat()
}

fn role_of_heading(heading: &str) -> Option<ColumnRole> {
    let term = normalize_heading(heading);
    HEADINGS.iter().find(|(_, known)| is_in_word_list(&term, known)).map(|(role, _)| *role)
}

/// Scores how likely a row is to be a seat list's heading; 0 means that it is not. A heading must have no
/// numbers, and either a seat column or two different known terms. One term is not enough, because grids also
/// contain cells such as `Row`, `Floor`, `X` and `Y`.
fn heading_score(row: &Row) -> usize {
    let cells = || row.non_empty_cells().take(SAMPLE_ROWS).filter(|cell| cell.len() < 100);
    let mut roles: Vec<ColumnRole> =
        cells().filter_map(role_of_heading).filter(|role| *role < ColumnRole::X).collect();
    roles.sort();
    roles.dedup();
    let has_seats = roles.contains(&ColumnRole::Seat)
        || cells().any(|cell| is_in_word_list(&normalize_heading(cell), NUMBER_HEADINGS));
    let has_numbers = cells().any(|cell| cell.bytes().all(|byte| byte.is_ascii_digit()));
    // A heading row must name a seat column, or a role that `ColumnRole` declares before `Wheelchair`. Words for
    // the later roles, such as `휠체어석` (wheelchair space) and `판매불가` (not for sale), also appear together in a
    // grid's row or legend.
    let terms = roles.iter().filter(|role| **role < ColumnRole::Wheelchair).count();
    if has_numbers || (!has_seats && (terms == 0 || roles.len() < 2)) {
        0
    } else {
        roles.len() + usize::from(has_seats)
    }
}

pub(super) fn is_heading(row: &Row) -> bool {
    heading_score(row) > 0
}

pub(super) fn has_heading(rows: &[Row]) -> bool {
    rows.iter().take(SAMPLE_ROWS).any(is_heading)
}

pub(super) struct SeatListColumns<'a> {
    pub(super) heading_row: Option<&'a Row>,
    /// The index of the first row of seats.
    pub(super) first_seat_row_index: usize,
    first_seat_row: &'a Row,
    /// The column index of each role, such as row or seat. `None` means that the user chose no column for it.
    column_by_role: BTreeMap<ColumnRole, Option<usize>>,
    pub(super) note_columns: Vec<usize>,
    /// The columns that the user chose to ignore.
    pub(super) ignored_columns: Vec<usize>,
    /// For each column, whether it has text in the heading or in any line below.
    is_filled: Vec<bool>,
    /// For each column, whether any seat has a value in it.
    has_values: Vec<bool>,
}

impl<'a> SeatListColumns<'a> {
    pub(super) fn detect(rows: &'a [Row], chosen: &[String]) -> Result<Self, ImportError> {
        let (start, head) = start(rows).ok_or_else(|| ImportError::new(Cause::NotAHall, &[]))?;
        let example = rows.get(start).ok_or_else(|| ImportError::new(Cause::NotAHall, &[]))?;
        let width = head.unwrap_or(example).len();
        let is_seat =
            |row: &&Row| head.is_none_or(|head| head.cells != row.cells) && !is_total_or_footnote(row);
        let mut columns = Self {
            heading_row: head,
            first_seat_row_index: start,
            first_seat_row: example,
            column_by_role: BTreeMap::new(),
            note_columns: Vec::new(),
            ignored_columns: Vec::new(),
            is_filled: vec![false; width],
            has_values: vec![false; width],
        };
        for row in rows[start..].iter().filter(is_seat) {
            for (has_values, cell) in columns.has_values.iter_mut().zip(&row.cells) {
                *has_values |= !is_missing(cell);
            }
        }
        for row in head.into_iter().chain(&rows[start..]) {
            columns
                .is_filled
                .iter_mut()
                .zip(&row.cells)
                .for_each(|(is_filled, cell)| *is_filled |= !cell.is_empty());
        }

        for choice in chosen {
            columns.apply_choice(choice)?;
        }
        for (role, _) in HEADINGS {
            if !columns.column_by_role.contains_key(&role) {
                columns.detect_role(role)?;
            }
        }

        let has = |columns: &Self, role| columns.index_of(role).is_some();
        if !has(&columns, ColumnRole::Seat) {
            // Without a seat column, an id such as `A7` can name the seat.
            let id =
                columns.index_of(ColumnRole::Id).filter(|at| split_label(example.cell(*at), true).is_some());
            let id =
                id.ok_or_else(|| columns.ambiguous_column_error(ColumnRole::Seat, columns.unused_columns()))?;
            columns.column_by_role.insert(ColumnRole::Seat, Some(id));
        }

        let seat = columns.cell(example, ColumnRole::Seat);
        if !columns.column_by_role.contains_key(&ColumnRole::Row) && split_label(seat, true).is_none() {
            return Err(columns.ambiguous_column_error(ColumnRole::Row, columns.unused_columns()));
        }
        match (has(&columns, ColumnRole::X), has(&columns, ColumnRole::Y)) {
            (true, false) => {
                return Err(columns.ambiguous_column_error(ColumnRole::Y, columns.unused_columns()));
            }
            (false, true) => {
                return Err(columns.ambiguous_column_error(ColumnRole::X, columns.unused_columns()));
            }
            _ => {}
        }
        Ok(columns)
    }

    pub(super) fn index_of(&self, role: ColumnRole) -> Option<usize> {
        self.column_by_role.get(&role).copied().flatten()
    }

    /// Returns whether a column has been assigned to `role`, or the user said that the table has no such column.
    pub(super) fn is_decided(&self, role: ColumnRole) -> bool {
        self.column_by_role.contains_key(&role)
    }

    pub(super) fn heading_line(&self) -> usize {
        self.heading_row.unwrap_or(self.first_seat_row).line
    }

    pub(super) fn cell<'r>(&self, row: &'r Row, role: ColumnRole) -> &'r str {
        self.index_of(role).map_or("", |at| row.cell(at))
    }

    pub(super) fn heading(&self, at: usize) -> &'a str {
        self.heading_row.map_or("", |head| head.cell(at))
    }

    /// Returns a column's heading, or its number if it has none.
    pub(super) fn heading_or_number(&self, at: usize) -> String {
        if self.heading(at).is_empty() { (at + 1).to_string() } else { self.heading(at).to_owned() }
    }

    pub(super) fn is_korean(&self, role: ColumnRole) -> bool {
        self.index_of(role).is_some_and(|at| self.heading(at).contains(is_hangul))
    }

    pub(super) fn width(&self) -> usize {
        self.is_filled.len()
    }

    pub(super) fn has_values(&self, at: usize) -> bool {
        self.has_values[at]
    }

    /// Returns whether column `at` can have `role`. An optional column without values says nothing.
    fn can_have(&self, at: usize, role: ColumnRole) -> bool {
        self.has_values(at) || matches!(role, ColumnRole::Seat | ColumnRole::To)
    }

    pub(super) fn unused_columns(&self) -> Vec<usize> {
        let used =
            self.column_by_role.values().flatten().chain(&self.note_columns).chain(&self.ignored_columns);
        let used = Vec::from_iter(used.copied());
        (0..self.width()).filter(|at| self.is_filled[*at] && !used.contains(at)).collect()
    }

    pub(super) fn ambiguous_column_error(&self, role: ColumnRole, choices: Vec<usize>) -> ImportError {
        self.with_column_candidates(
            ImportError::new(Cause::WhichHallColumn, &[&role.name()]),
            role.name(),
            choices,
        )
    }

    fn with_column_candidates(&self, error: ImportError, role: &str, choices: Vec<usize>) -> ImportError {
        let candidate = |column: String, label| MappingCandidate {
            field: MappingField::PlanColumns,
            value: format!("{role}={column}"),
            label,
        };
        let described = |at: usize| match self.heading(at) {
            "" => format!("{}, ...", self.first_seat_row.cell(at)),
            heading => format!("{heading}: {}, ...", self.first_seat_row.cell(at)),
        };
        let choices = choices.into_iter().filter(|at| self.has_values(*at));
        let mut candidates = Vec::from_iter(choices.map(|at| candidate((at + 1).to_string(), described(at))));
        if !matches!(role, "seat" | "x" | "y") {
            candidates.push(candidate("none".to_owned(), "no column".to_owned()));
        }
        error.with_candidates(candidates).at_line(self.heading_line())
    }

    fn apply_choice(&mut self, choice: &str) -> Result<(), ImportError> {
        let roles = HEADINGS.map(|(role, _)| role);
        let names = [&roles.map(ColumnRole::name)[..], &[NOTES, IGNORE]].concat();
        let parsed = choice.split_once('=').map(|(name, column)| (name.trim(), column.trim()));
        let (name, column) = parsed
            .filter(|(name, _)| names.contains(name))
            .ok_or_else(|| ImportError::new(Cause::UnknownRole, &[&choice, &names.join(", ")]))?;

        let role = roles.into_iter().find(|role| role.name() == name);
        self.column_by_role.extend(role.map(|role| (role, None)));
        let is_match = |at: &usize| match column.parse::<usize>() {
            Ok(number) => at + 1 == number,
            Err(_) => words(self.heading(*at)) == words(column),
        };
        let at = match Vec::from_iter(self.unused_columns().into_iter().filter(is_match))[..] {
            _ if column == "none" => None,
            [at] => Some(at),
            [] => {
                return Err(self.with_column_candidates(
                    ImportError::new(Cause::UnknownColumn, &[&column]),
                    name,
                    self.unused_columns(),
                ));
            }
            ref several => {
                return Err(self.with_column_candidates(
                    ImportError::new(Cause::SameHeading, &[&column]),
                    name,
                    several.into(),
                ));
            }
        };

        match role {
            Some(role) => {
                self.column_by_role.insert(role, at.filter(|at| self.can_have(*at, role)));
            }
            None if name == NOTES => self.note_columns.extend(at),
            None => self.ignored_columns.extend(at),
        }
        Ok(())
    }

    fn detect_role(&mut self, role: ColumnRole) -> Result<(), ImportError> {
        let headed = |known: &str| {
            let mut found = self.unused_columns();
            found.retain(|at| is_in_word_list(&normalize_heading(self.heading(*at)), known));
            found
        };
        let of_role = |role| {
            HEADINGS.iter().find(|(own, _)| *own == role).map_or(Vec::new(), |(_, known)| headed(known))
        };
        let starts_range = |at| is_in_word_list(&normalize_heading(self.heading(at)), FROM_HEADINGS);

        let mut found = of_role(role);
        match role {
            ColumnRole::Seat if found.is_empty() => {
                let has_end = self.index_of(ColumnRole::To).is_some() || !of_role(ColumnRole::To).is_empty();
                found = headed(if has_end && !headed(FROM_HEADINGS).is_empty() {
                    FROM_HEADINGS
                } else {
                    NUMBER_HEADINGS
                });
            }
            ColumnRole::To if !self.index_of(ColumnRole::Seat).is_some_and(starts_range) => found.clear(),
            ColumnRole::Count if self.index_of(ColumnRole::To).is_none() => found.clear(),
            _ => {}
        }
        found.retain(|at| self.can_have(*at, role));

        match found[..] {
            [] => {}
            [at] => {
                self.column_by_role.insert(role, Some(at));
            }
            _ => return Err(self.ambiguous_column_error(role, found)),
        }
        Ok(())
    }
}

/// Returns the index of the first seat row, and the heading row. If no row has known headings, the heading is
/// the row above the first one with numbers.
fn start(rows: &[Row]) -> Option<(usize, Option<&Row>)> {
    let sample = || rows.iter().take(SAMPLE_ROWS).enumerate();
    if let Some((at, head)) =
        sample().filter(|(_, row)| is_heading(row)).rev().max_by_key(|(_, row)| heading_score(row))
    {
        return Some((at + 1, Some(head)));
    }
    let is_numbered =
        |cell: &str| cell.contains(|c: char| c.is_ascii_digit()) && parse_label(cell, '번').is_some();
    let (first, _) = sample()
        .find(|(_, row)| row.non_empty_cells().count() > 1 && row.non_empty_cells().any(is_numbered))?;
    Some((first, rows[..first].last().filter(|row| row.non_empty_cells().count() > 1)))
}
