//! Finds the seat that a price table names in several columns, as in `Section,Row,Seat,Price`.

use std::collections::HashMap;

use usher_events::ids::SeatId;
use usher_events::plan::Plan;

use super::columns::Column;
use super::heading::{ColumnRole, is_in_word_list, words};
use super::{PriceTarget, normalize_name};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::halls::{NUMBER_HEADINGS, parse_label};

const SECTION_HEADINGS: &str = "section sector block area floor bereich etage 구역 블록 층";

/// Adjusts the column roles if the table has a row column. `No` then means the seat number, and `Section` means a
/// part of the hall instead of a category.
pub(super) fn assign_roles(columns: &mut [Column<'_>]) {
    let Some(row) = columns.iter().position(|column| column.role == ColumnRole::Row) else { return };
    let is_headed = |column: &Column<'_>, known| is_in_word_list(&words(column.heading).concat(), known);
    if columns.iter().all(|column| column.role != ColumnRole::Seat) {
        let Some(seat) = columns[row..].iter_mut().find(|column| is_headed(column, NUMBER_HEADINGS)) else {
            return;
        };
        seat.role = ColumnRole::Seat;
    }
    for column in columns.iter_mut().filter(|column| is_headed(column, SECTION_HEADINGS)) {
        column.role = ColumnRole::Section;
    }
}

fn label_key(text: &str, counter: char) -> String {
    normalize_name(parse_label(text, counter).as_deref().unwrap_or(text))
}

pub(super) struct SeatIndex<'a> {
    category_list: String,
    /// Maps a row name and a seat's number or id to the matching seats, each with the index of its zone.
    seats: HashMap<(String, String), Vec<(usize, &'a SeatId)>>,
    /// Each zone's name, split into words for matching against a price table's floor and section cells.
    zones: Vec<Vec<String>>,
}

impl<'a> SeatIndex<'a> {
    pub(super) fn from_plan(plan: &'a Plan) -> Self {
        let mut seats = HashMap::<_, Vec<_>>::new();
        for (at, zone) in plan.seating.zones.iter().enumerate() {
            for row in &zone.rows {
                let row_key = label_key(&row.row_number, '열');
                for seat in &row.seats {
                    let mut keys =
                        vec![label_key(&seat.seat_number, '번'), label_key(seat.seat_guid.as_str(), '번')];
                    keys.dedup();
                    for key in keys {
                        seats.entry((row_key.clone(), key)).or_default().push((at, &seat.seat_guid));
                    }
                }
            }
        }
        Self {
            seats,
            category_list: super::category_list(plan),
            zones: plan.seating.zones.iter().map(|zone| words(&zone.name)).collect(),
        }
    }

    /// Finds a seat. `sections` has the cells that name its floor and section, if there are any.
    pub(super) fn find(&self, sections: &[&str], row: &str, seat: &str) -> Result<PriceTarget, ImportError> {
        let mut found =
            self.seats.get(&(label_key(row, '열'), label_key(seat, '번'))).cloned().unwrap_or_default();
        let wanted = words(&sections.join(" "));
        // Let floor `2` match `2F` and `2층`, which is how zones imported from a seat list name it.
        let is_same =
            |own: &String, word: &String| matches!(own.strip_prefix(word.as_str()), Some("" | "f" | "층"));
        if self.zones.len() > 1 {
            found.retain(|(zone, _)| {
                wanted.iter().all(|word| self.zones[*zone].iter().any(|own| is_same(own, word)))
            });
        }
        if found.iter().any(|(zone, _)| self.zones[*zone] == wanted) {
            found.retain(|(zone, _)| self.zones[*zone] == wanted);
        }
        let name = format!("{} {row} {seat}", sections.join(" "));
        match found[..] {
            [(_, id)] => Ok(PriceTarget::Seat(id.clone())),
            [] => Err(ImportError::new(Cause::UnknownName, &[&name.trim(), &self.category_list])),
            [(_, one), (_, other), ..] => {
                Err(ImportError::new(Cause::WhichSection, &[&name.trim(), one, other]))
            }
        }
    }
}
