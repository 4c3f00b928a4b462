//! Builds a seating plan from a table: either a list with one row per seat, or a grid that is laid out like
//! the hall.

mod colors;
mod columns;
mod extra_columns;
mod flags;
mod grid;
mod layout;
mod list;
mod marks;
mod misfits;
mod notes;
mod order;

use std::collections::{HashMap, HashSet};

use serde::Serialize;
use usher_events::ids::SeatId;
use usher_events::plan::{Category, Front, MAX_SEATS, Plan, Point, SeatDetails, SeatKind, Seating, Size};
use usher_events::text;

pub(crate) use self::columns::NUMBER_HEADINGS;
use self::columns::SeatListColumns;
use self::marks::Marks;
pub(crate) use self::marks::mentions_blocking;
use crate::cause::Cause;
use crate::files::{ImportError, MAX_ERRORS};
use crate::sheet::Sheet;
use crate::sheet::values::parse_whole_number;

/// Maximum number of table columns. A grid needs one for each seat of a row.
const MAX_COLUMNS: usize = 1_000;
const MAX_LABEL_CHARS: usize = 40;
const MAX_NOTE_CHARS: usize = 200;
/// The category of seats that have none, because ticket types and price tables need a category.
const DEFAULT_CATEGORY: &str = "Standard";

/// Options for reading a hall from a table, for cases that cannot be detected automatically.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct HallMapping {
    /// Name of a hall that is read from a table. Defaults to the file's name.
    #[arg(long, value_name = "NAME")]
    pub hall_name: Option<String>,
    /// Sheet with the hall, in a workbook that has several.
    #[arg(long, value_name = "NAME")]
    pub plan_sheet: Option<String>,
    /// Column of a seat list, by heading or number, such as `row=2`. Repeatable. The roles are floor, section,
    /// row, seat, to, id, category, kind, wheelchair, blocked, x, y, available, companion, restricted-view, house,
    /// count and notes. `ROLE=none` says that no column has the role. `ignore=COLUMN` ignores a column.
    #[arg(long = "plan-column", value_name = "ROLE=COLUMN")]
    pub plan_columns: Vec<String>,
    /// Meaning of a note, word or colour in a hall's table, such as `blocked=camera`. Repeatable. The meanings are
    /// seat, blocked, wheelchair, companion, restricted-view, house, category and gap. `seat=*` ignores all notes
    /// that usher does not know.
    #[arg(long = "plan-mark", value_name = "MEANING=TEXT")]
    pub plan_marks: Vec<String>,
}

/// The parts of a hall's table that were not used.
#[derive(Debug, Default, Serialize, utoipa::ToSchema)]
#[schema(as = IgnoredInHall)]
pub(crate) struct IgnoredParts {
    /// Line numbers of titles, totals and footnotes.
    pub(crate) lines: Vec<usize>,
    /// Headings of the columns that were ignored.
    pub(crate) columns: Vec<String>,
}

/// One seat as read from the table.
#[derive(Debug, Clone, Default)]
struct SeatEntry {
    line: usize,
    section: String,
    row: String,
    number: String,
    /// The seat id, or an empty string if the table has no ids.
    id: String,
    category: String,
    kind: Option<SeatKind>,
    is_blocked: bool,
    position: Option<Point>,
    /// The notes about the seat, each with the error cause to report if its meaning is unknown.
    notes: Vec<(Cause, String)>,
    /// The id of the seat's colour, or 0 for none. In a grid, this is the colour of the seat's cell. In a seat list,
    /// it is a colour in the seat's line that not all lines share.
    color: u32,
}

impl SeatEntry {
    /// Returns the seat's name for messages, such as `Balcony A7`.
    fn label(&self) -> String {
        let dash = if self.row.ends_with(|c: char| c.is_ascii_digit()) { "-" } else { "" };
        format!("{} {}{dash}{}", self.section.trim(), self.row, self.number).trim().to_owned()
    }

    fn add_note(&mut self, cause: Cause, text: &str) {
        if !text.trim().is_empty() {
            self.notes.push((cause, crate::shorten(text.trim(), MAX_NOTE_CHARS)));
        }
    }
}

/// The seats and errors found in a table.
#[derive(Default)]
struct ParsedSeats {
    entries: Vec<SeatEntry>,
    stage_side: Option<Front>,
    ignored_parts: IgnoredParts,
    errors: Vec<ImportError>,
}

impl ParsedSeats {
    fn add_seat_or_error(&mut self, line: usize, entry: Result<SeatEntry, ImportError>) {
        match entry {
            Ok(entry) if self.entries.len() <= MAX_SEATS => self.entries.push(SeatEntry { line, ..entry }),
            Err(error) if self.errors.len() < MAX_ERRORS => self.errors.push(error.at_line(line)),
            _ => {}
        }
    }

    /// Adds errors for cells that probably are not seats, such as totals. Skips them if there are parse
    /// errors, because unreadable seats would make their neighbours look out of place.
    fn add_suspect_seat_errors(&mut self, misfits: Vec<ImportError>) {
        if self.errors.is_empty() {
            self.errors.extend(misfits.into_iter().take(MAX_ERRORS));
        }
    }
}

/// Reads a hall from a table. Set `is_price_table` if the same file is also read as the price table: its price
/// columns are then ignored without asking the user.
pub(crate) fn read(
    sheet: &Sheet,
    mapping: &HallMapping,
    is_price_table: bool,
) -> Result<(Plan, IgnoredParts), Vec<ImportError>> {
    let found = find_seats(sheet, mapping, is_price_table).map_err(|fault| {
        let is_futile = only_answer_finds_no_seat(&fault, sheet, mapping, is_price_table);
        vec![if is_futile { ImportError::new(Cause::NotAHall, &[]) } else { fault }]
    })?;
    let ParsedSeats { mut entries, stage_side, ignored_parts, mut errors } = found;

    if entries.len() > MAX_SEATS {
        return Err(vec![ImportError::new(
            Cause::TooManySeats,
            &[&format!("{}+", entries.len()), &MAX_SEATS],
        )]);
    }
    if !errors.is_empty() {
        // The user's answer applies to every cell with the same text, so ask about each text only once.
        let mut asked = HashSet::new();
        errors.retain(|fault| fault.candidates.first().is_none_or(|first| asked.insert(first.value.clone())));
        return Err(errors);
    }
    if entries.is_empty() {
        return Err(vec![ImportError::new(Cause::NotAHall, &[])]);
    }

    unify_spelling(&mut entries);
    let ids = assign_seat_ids(&entries)?;
    order::check_seat_order(&entries, &ids).map_err(|fault| vec![fault])?;

    let mut details = SeatDetails::default();
    for (entry, id) in entries.iter().zip(&ids) {
        details.kinds.extend(entry.kind.map(|kind| (id.clone(), kind)));
        details.blocked.extend(entry.is_blocked.then(|| (id.clone(), "not for sale".to_owned())));
    }
    // Without positions, the first rows are drawn at the top.
    details.front = stage_side.or(entries[0].position.is_none().then_some(Front::Top));

    let mut seen = HashSet::new();
    let categories = entries.iter().map(|entry| &entry.category).filter(|name| seen.insert(*name));
    let seating = Seating {
        name: mapping.hall_name.clone().unwrap_or_else(|| "Hall".to_owned()),
        categories: categories.map(|name| Category { name: name.clone(), color: String::new() }).collect(),
        zones: layout::build_zones(&entries, &ids),
        size: Size::default(),
    };

    let plan = Plan::new(seating, details);
    plan.check().map_err(|error| vec![ImportError::from_plan_error(error)])?;
    Ok((plan, ignored_parts))
}

fn only_answer_finds_no_seat(
    question: &ImportError,
    sheet: &Sheet,
    mapping: &HallMapping,
    is_price_table: bool,
) -> bool {
    let [answer] = &*question.candidates else { return false };
    if question.cause != Cause::WhichHallColumn {
        return false;
    }
    let mut answered = mapping.clone();
    answered.plan_columns.push(answer.value.clone());
    find_seats(sheet, &answered, is_price_table).is_ok_and(|found| found.entries.is_empty())
}

fn find_seats(
    sheet: &Sheet,
    mapping: &HallMapping,
    is_price_table: bool,
) -> Result<ParsedSeats, ImportError> {
    let (_, rows) = sheet.rows(MAX_COLUMNS, columns::is_heading)?;
    let marks = Marks::new(&mapping.plan_marks)?;
    let may_be_grid = mapping.plan_columns.is_empty() && !columns::has_heading(&rows);
    let mut found = match may_be_grid.then(|| grid::read(&rows, &marks)).flatten() {
        Some(found) => found?,
        None => list::read(&rows, SeatListColumns::detect(&rows, &mapping.plan_columns)?, is_price_table)?,
    };
    if found.errors.is_empty() && !found.entries.is_empty() {
        found.errors = notes::apply(&mut found.entries, &rows, &found.ignored_parts.lines, &marks);
    }
    Ok(found)
}

/// Merges spellings of a category, section or row, such as `prime` and `Prime.`, into the first one used.
fn unify_spelling(entries: &mut [SeatEntry]) {
    let mut spellings: [HashMap<String, String>; 3] = Default::default();
    for entry in entries {
        if entry.category.is_empty() {
            entry.category.push_str(DEFAULT_CATEGORY);
        }
        for (name, known) in
            [&mut entry.category, &mut entry.section, &mut entry.row].into_iter().zip(&mut spellings)
        {
            *name = Vec::from_iter(name.split_whitespace()).join(" ");
            text::normalize(name);
            *name = known
                .entry(name.trim_end_matches('.').to_lowercase())
                .or_insert_with(|| name.clone())
                .clone();
        }
    }
}

/// Returns each seat's id: `A7`, `12-7`, or `Balcony-A7` in a hall with several sections. Rejects duplicates.
fn assign_seat_ids(entries: &[SeatEntry]) -> Result<Vec<SeatId>, Vec<ImportError>> {
    let has_sections = entries.iter().any(|entry| entry.section != entries[0].section);
    let mut labels = HashMap::new();
    let mut given = HashMap::new();
    let mut positions = HashMap::new();
    let mut id_of = |SeatEntry { line, section, row, number, id, position, .. }: &SeatEntry| {
        let dash = if row.ends_with(|c: char| c.is_ascii_digit()) { "-" } else { "" };
        let label = if has_sections {
            format!("{section}-{row}{dash}{number}")
        } else {
            format!("{row}{dash}{number}")
        };

        let id = if id.is_empty() { &label } else { id };
        for (name, lines) in [(&label, &mut labels), (id, &mut given)] {
            if let Some(before) = lines.insert(name.to_lowercase(), *line) {
                return Err(ImportError::new(Cause::SeatTwice, &[name, &before]));
            }
        }

        let place = position.map(|Point { x, y }| (section.clone(), x.to_bits(), y.to_bits()));
        if let Some(before) = place.and_then(|place| positions.insert(place, *line)) {
            return Err(ImportError::new(Cause::SamePosition, &[&before]));
        }
        SeatId::new(id).map_err(|_| ImportError::new(Cause::BadSeat, &[id]))
    };

    let mut ids = Vec::new();
    let mut faults = Vec::new();
    for entry in entries {
        match id_of(entry) {
            Ok(id) => ids.push(id),
            Err(error) if faults.len() < MAX_ERRORS => faults.push(error.at_line(entry.line)),
            Err(_) => break,
        }
    }
    if faults.is_empty() { Ok(ids) } else { Err(faults) }
}

/// Parses a row name or a seat number. Removes the Korean suffix `counter` (`열` for rows, `번` for seats),
/// which usher's pages add themselves. Returns `None` for ranges, lists and dates.
pub(crate) fn parse_label(text: &str, counter: char) -> Option<String> {
    let text = text.strip_suffix(counter).unwrap_or(text).trim_end();
    let is_name = (1..=MAX_LABEL_CHARS).contains(&text.chars().count())
        && text.starts_with(char::is_alphanumeric)
        && text.chars().all(|c| c.is_alphanumeric() || c == ' ');
    parse_whole_number(text).map(|number| number.to_string()).or_else(|| is_name.then(|| text.to_owned()))
}

/// Parses a seat number such as `7`, `7a` or `W1`, or one or two letters. Words such as `NaN` and `전체` are
/// rejected.
fn parse_seat_number(text: &str) -> Option<String> {
    let has_digit = text.contains(|c: char| c.is_ascii_digit());
    let is_letters = |number: &str| number.chars().count() <= if number.is_ascii() { 2 } else { 1 };
    parse_label(text, '번').filter(|number| !number.contains(' ') && (has_digit || is_letters(number)))
}

/// Splits `A7`, `A-7`, `A 7` or `A열 7번` into row and number. `12-7` is split only if `numbered_rows` is set.
fn split_label(text: &str, numbered_rows: bool) -> Option<(String, String)> {
    let text = text.strip_suffix('번').unwrap_or(text);
    let before = text.trim_end_matches(|c: char| c.is_ascii_digit());
    let number = parse_whole_number(&text[before.len()..])?;
    let row = parse_label(before.trim_end_matches([' ', '-', '－']), '열')?;
    let is_lettered = row.chars().count() <= 3 && row.chars().all(char::is_alphabetic);
    let is_numbered = parse_whole_number(&row).is_some() && (numbered_rows || before.contains('열'));
    (is_lettered || is_numbered).then(|| (row, number.to_string()))
}

#[cfg(test)]
pub(crate) mod tests;
