//! Handles the columns of a seat list that have no known role. If such a column could affect what is sold, it is read
//! as seat notes or the user is asked about it.

use std::collections::HashSet;

use super::columns::{ColumnRole, IGNORE, NOTES, NUMBER_HEADINGS, SeatListColumns};
use super::{flags, marks, parse_whole_number};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::prices::heading::{self, NOTE_WORDS, is_in_word_list, mentions, words};
use crate::sheet::Row;
use crate::sheet::values::is_missing;

const STATUS_WORDS: &str = "status state 상태";
/// Headings of columns that only help people to find a seat.
const DIRECTION_WORDS: &str = "door gate entrance eingang 출입구 출입문 게이트 입구";

/// Adds the unassigned columns that contain seat notes to `columns`. Fails with a question if another unassigned
/// column could affect what is sold.
pub(super) fn classify(
    columns: &mut SeatListColumns<'_>,
    seats: &[&Row],
    is_price_table: bool,
) -> Result<(), ImportError> {
    let mut possible_categories = Vec::new();
    let mut question = None;
    for at in columns.unused_columns() {
        let title = columns.heading(at);
        let cells = Vec::from_iter(seats.iter().map(|row| row.cell(at)));
        let values: HashSet<&str> = cells.iter().copied().collect();
        let Some(example) = cells.iter().find(|cell| !is_missing(cell)) else { continue };

        let are_flags = values.iter().all(|cell| flags::is_flag(cell));
        let is_serial = values.len() == cells.len()
            && (cells.len() > 2 || is_in_word_list(&words(title).concat(), NUMBER_HEADINGS))
            && cells.array_windows().all(|[one, next]| {
                parse_whole_number(one).is_some_and(|one| one.checked_add(1) == parse_whole_number(next))
            });

        if heading::is_price_heading(title) {
            if !is_price_table {
                question.get_or_insert_with(|| column_question(Cause::PricesInHall, columns, at, example));
            }
        } else if values.iter().any(|cell| marks::is_mark(cell))
            || (!are_flags && (mentions(title, NOTE_WORDS) || mentions(title, STATUS_WORDS)))
        {
            columns.note_columns.push(at);
        } else if is_serial
            || mentions(title, DIRECTION_WORDS)
            || is_in_word_list(&words(title).concat(), NUMBER_HEADINGS)
        {
            // Ignore serial numbers and directions to the seat, because they do not affect how it is sold.
        } else if !are_flags
            && !values.contains("")
            && example.contains(char::is_alphabetic)
            && columns.index_of(ColumnRole::Category).is_none()
        {
            possible_categories.push(at);
        } else if values.len() > 1 || are_flags || !example.contains(char::is_alphabetic) {
            question.get_or_insert_with(|| column_question(Cause::UnusedColumn, columns, at, example));
        }
    }

    // Ask about columns that may hold categories, because ignoring them would give all seats the same price.
    if !possible_categories.is_empty() && !columns.is_decided(ColumnRole::Category) {
        return Err(columns.ambiguous_column_error(ColumnRole::Category, possible_categories));
    }
    question.map_or(Ok(()), Err)
}

fn column_question(cause: Cause, columns: &SeatListColumns<'_>, at: usize, example: &str) -> ImportError {
    let roles: &[ColumnRole] = if cause == Cause::PricesInHall {
        &[ColumnRole::Category]
    } else if flags::is_flag(example) {
        &[
            ColumnRole::Blocked,
            ColumnRole::Available,
            ColumnRole::Wheelchair,
            ColumnRole::Companion,
            ColumnRole::RestrictedView,
            ColumnRole::House,
            ColumnRole::Category,
        ]
    } else if parse_whole_number(example).is_some() {
        &[ColumnRole::Category, ColumnRole::Section, ColumnRole::Floor, ColumnRole::To, ColumnRole::Id]
    } else {
        &[ColumnRole::Category, ColumnRole::Section, ColumnRole::Floor, ColumnRole::Id]
    };

    let free = roles.iter().filter(|role| columns.index_of(**role).is_none()).map(|role| role.name());
    let names = free.chain((cause != Cause::PricesInHall).then_some(NOTES)).chain([IGNORE]);
    let candidates = names.map(|name| MappingCandidate {
        field: MappingField::PlanColumns,
        value: format!("{name}={}", at + 1),
        label: name.to_owned(),
    });
    let error = ImportError::new(cause, &[&columns.heading_or_number(at), &example]);
    error.with_candidates(candidates.collect()).at_line(columns.heading_line())
}
