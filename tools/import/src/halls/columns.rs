//! Which column of a seat list holds what. Where that is not evident, the user chooses.

use std::collections::BTreeMap;

use super::{label, split_label};
use crate::cause::Cause;
use crate::files::{Candidate, Fault, Field};
use crate::prices::heading::{is_among, words};
use crate::sheet::{Row, SAMPLE, is_hangul};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Floor,
    Section,
    Row,
    Seat,
    Id,
    Category,
    Kind,
    Wheelchair,
    Blocked,
    X,
    Y,
}

/// Each role's headings. The first is its name.
const HEADINGS: [(Role, &str); 11] = [
    (Role::Floor, "floor level etage ebene 층 층수"),
    (Role::Section, "section sectionname sector block zone area bereich sektor 구역 구역명 블록 블럭"),
    (Role::Row, "row rowname rownumber rowno rowlabel reihe 열 행 열번호 줄"),
    (
        Role::Seat,
        "seat seatnumber seatno seatnr seatlabel seatname platz platznummer sitz sitzplatz 좌석 좌석번호",
    ),
    (Role::Id, "id seatid seatguid guid 좌석id"),
    (
        Role::Category,
        "category pricecategory seatcategory pricelevel pricezone priceband class grade tier kategorie \
         preiskategorie preisgruppe 등급 좌석등급",
    ),
    (Role::Kind, "kind seatkind type seattype art 종류 좌석종류 유형 좌석유형"),
    (Role::Wheelchair, "wheelchair accessible rollstuhl 휠체어 휠체어석 장애인석"),
    (Role::Blocked, "blocked gesperrt 판매불가"),
    (Role::X, "x posx positionx xposition xcoordinate x좌표"),
    (Role::Y, "y posy positiony yposition ycoordinate y좌표"),
];
/// These may also number the table's lines, so they count only without a better heading.
const NUMBERS: &str = "number no nr nummer 번호 번";

impl Role {
    fn name(self) -> &'static str {
        HEADINGS
            .iter()
            .find(|(role, _)| *role == self)
            .and_then(|(_, all)| all.split(' ').next())
            .unwrap_or("")
    }
}

fn term(heading: &str) -> String {
    words(heading.split(['(', '[']).next().unwrap_or("")).concat()
}

fn role_of(heading: &str) -> Option<Role> {
    let term = term(heading);
    HEADINGS.iter().find(|(_, known)| is_among(&term, known)).map(|(role, _)| *role)
}

/// Grids have rows named `X` and `Y`, a `Row` above their row names, and cells like `Floor`. So a heading needs
/// a column of seats, or two different terms and no numbers.
fn certainty(row: &Row) -> usize {
    let cells = || row.filled().take(SAMPLE).filter(|cell| cell.len() < 100);
    let mut roles: Vec<Role> = cells().filter_map(role_of).filter(|role| *role < Role::X).collect();
    roles.sort();
    roles.dedup();
    let has_seats = roles.contains(&Role::Seat) || cells().any(|cell| is_among(&term(cell), NUMBERS));
    let has_numbers = cells().any(|cell| cell.bytes().all(|byte| byte.is_ascii_digit()));
    if has_numbers || (!has_seats && roles.len() < 2) { 0 } else { roles.len() + usize::from(has_seats) }
}

pub(super) fn is_heading(row: &Row) -> bool {
    certainty(row) > 0
}

pub(super) fn has_heading(rows: &[Row]) -> bool {
    rows.iter().take(SAMPLE).any(is_heading)
}

pub(super) struct Columns<'a> {
    pub(super) head: Option<&'a Row>,
    /// The index of the first row of seats.
    pub(super) start: usize,
    example: &'a Row,
    /// None for a role that the user has ruled out.
    roles: BTreeMap<Role, Option<usize>>,
}

impl<'a> Columns<'a> {
    pub(super) fn of(rows: &'a [Row], chosen: &[String]) -> Result<Self, Fault> {
        let (start, head) = start(rows).ok_or_else(|| Fault::new(Cause::NotAHall, &[]))?;
        let example = rows.get(start).ok_or_else(|| Fault::new(Cause::NotAHall, &[]))?;
        let mut columns = Self { head, start, example, roles: BTreeMap::new() };
        for choice in chosen {
            columns.choose(choice)?;
        }
        for (role, _) in HEADINGS {
            if !columns.roles.contains_key(&role) {
                columns.find(role)?;
            }
        }
        let has = |columns: &Self, role| columns.at(role).is_some();
        if !has(&columns, Role::Seat) {
            // An id such as `A7` names the seat as well.
            let id = columns.at(Role::Id).filter(|at| split_label(example.cell(*at), true).is_some());
            let id = id.ok_or_else(|| columns.ask(Role::Seat, columns.unused()))?;
            columns.roles.insert(Role::Seat, Some(id));
        }
        let seat = columns.cell(example, Role::Seat);
        if !columns.roles.contains_key(&Role::Row) && split_label(seat, true).is_none() {
            return Err(columns.ask(Role::Row, columns.unused()));
        }
        match (has(&columns, Role::X), has(&columns, Role::Y)) {
            (true, false) => return Err(columns.ask(Role::Y, columns.unused())),
            (false, true) => return Err(columns.ask(Role::X, columns.unused())),
            _ => {}
        }
        // An unknown column may hold the categories, and all seats would then cost the same.
        let unknown = columns.unused();
        if !columns.roles.contains_key(&Role::Category) && unknown.iter().any(|at| columns.has_text(*at)) {
            return Err(columns.ask(Role::Category, unknown));
        }
        Ok(columns)
    }

    pub(super) fn at(&self, role: Role) -> Option<usize> {
        self.roles.get(&role).copied().flatten()
    }

    pub(super) fn cell<'r>(&self, row: &'r Row, role: Role) -> &'r str {
        self.at(role).map_or("", |at| row.cell(at))
    }

    fn heading(&self, at: usize) -> &str {
        self.head.map_or("", |head| head.cell(at))
    }

    /// A column's heading, or its number.
    pub(super) fn title(&self, at: usize) -> String {
        if self.heading(at).is_empty() { (at + 1).to_string() } else { self.heading(at).to_owned() }
    }

    pub(super) fn is_korean(&self, role: Role) -> bool {
        self.at(role).is_some_and(|at| self.heading(at).contains(is_hangul))
    }

    pub(super) fn width(&self) -> usize {
        self.head.map_or(self.example.len(), Row::len)
    }

    pub(super) fn unused(&self) -> Vec<usize> {
        let is_filled = |at: &usize| !self.heading(*at).is_empty() || !self.example.cell(*at).is_empty();
        let is_used = |at: &usize| self.roles.values().any(|used| *used == Some(*at));
        (0..self.width()).filter(|at| is_filled(at) && !is_used(at)).collect()
    }

    fn has_text(&self, at: usize) -> bool {
        self.example.cell(at).contains(char::is_alphabetic)
    }

    fn ask(&self, role: Role, among: Vec<usize>) -> Fault {
        self.offer(Fault::new(Cause::WhichHallColumn, &[&role.name()]), role, among)
    }

    fn offer(&self, fault: Fault, role: Role, among: Vec<usize>) -> Fault {
        let candidate = |column: String, label| Candidate {
            field: Field::PlanColumns,
            value: format!("{}={column}", role.name()),
            label,
        };
        let described = |at: usize| match self.heading(at) {
            "" => format!("{}, ...", self.example.cell(at)),
            heading => format!("{heading}: {}, ...", self.example.cell(at)),
        };
        let mut candidates =
            Vec::from_iter(among.into_iter().map(|at| candidate((at + 1).to_string(), described(at))));
        if !matches!(role, Role::Seat | Role::X | Role::Y) {
            candidates.push(candidate("none".to_owned(), "no column".to_owned()));
        }
        fault.among(candidates).at(self.head.unwrap_or(self.example).line)
    }

    fn choose(&mut self, choice: &str) -> Result<(), Fault> {
        let roles = HEADINGS.map(|(role, _)| role);
        let parsed = choice.split_once('=').and_then(|(name, column)| {
            Some((roles.into_iter().find(|role| role.name() == name.trim())?, column.trim()))
        });
        let (role, column) = parsed
            .ok_or_else(|| Fault::new(Cause::UnknownRole, &[&choice, &roles.map(Role::name).join(", ")]))?;
        self.roles.insert(role, None);
        let is_meant = |at: &usize| match column.parse::<usize>() {
            Ok(number) => at + 1 == number,
            Err(_) => words(self.heading(*at)) == words(column),
        };
        let at = match Vec::from_iter(self.unused().into_iter().filter(is_meant))[..] {
            _ if column == "none" => None,
            [at] => Some(at),
            [] => return Err(self.offer(Fault::new(Cause::UnknownColumn, &[&column]), role, self.unused())),
            ref several => {
                return Err(self.offer(Fault::new(Cause::SameHeading, &[&column]), role, several.into()));
            }
        };
        self.roles.insert(role, at);
        Ok(())
    }

    fn find(&mut self, role: Role) -> Result<(), Fault> {
        let mut found = self.unused();
        found.retain(|at| role_of(self.heading(*at)) == Some(role));
        if found.is_empty() && role == Role::Seat {
            found = self.unused();
            found.retain(|at| is_among(&term(self.heading(*at)), NUMBERS));
        }
        match found[..] {
            [] => {}
            [at] => {
                self.roles.insert(role, Some(at));
            }
            _ => return Err(self.ask(role, found)),
        }
        Ok(())
    }
}

/// Where the seats start, and their heading. Unknown headings are a row without digits above the first with some.
fn start(rows: &[Row]) -> Option<(usize, Option<&Row>)> {
    let sample = || rows.iter().take(SAMPLE).enumerate();
    if let Some((at, head)) =
        sample().filter(|(_, row)| is_heading(row)).rev().max_by_key(|(_, row)| certainty(row))
    {
        return Some((at + 1, Some(head)));
    }
    let is_numbered = |cell: &str| cell.contains(|c: char| c.is_ascii_digit()) && label(cell, '번').is_some();
    let (first, _) = sample().find(|(_, row)| row.filled().count() > 1 && row.filled().any(is_numbered))?;
    Some((first, rows[..first].last().filter(|row| row.filled().count() > 1)))
}
