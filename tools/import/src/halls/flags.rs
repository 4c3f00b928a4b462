//! Reads a seat list's yes/no columns. `X` and `O` can mean either, so their meaning is inferred from the
//! whole column.

use std::collections::HashSet;

use super::columns::{ColumnRole, SeatListColumns};
use super::marks::{self, Meaning};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{is_in_word_list, words};
use crate::sheet::Row;

const YES_WORDS: &str = "yes y true 1 ja wahr 예 ✓ ✔";
const NO_WORDS: &str = "no n false 0 nein falsch 아니오 아니요";
const CIRCLE_MARKS: &str = "o ○";

pub(super) fn is_flag(cell: &str) -> bool {
    let word = words(cell).concat();
    word.is_empty()
        || [YES_WORDS, NO_WORDS, CIRCLE_MARKS, "x"].iter().any(|known| is_in_word_list(&word, known))
}

pub(super) struct FlagColumn {
    /// The meaning of a yes in this column. `Meaning::Seat` means that the seat is for sale.
    meaning: Meaning,
    /// Whether an empty cell means yes, or `None` if that is ambiguous.
    empty_meaning: Option<bool>,
    column_index: usize,
    title: String,
    /// Whether `X` means yes, or `None` if that is ambiguous.
    cross_meaning: Option<bool>,
    /// Whether `O` means yes, or `None` if that is ambiguous.
    circle_meaning: Option<bool>,
}

impl FlagColumn {
    pub(super) fn detect(
        seats: &[&Row],
        columns: &SeatListColumns<'_>,
        role: ColumnRole,
        meaning: Meaning,
    ) -> Option<Self> {
        let at = columns.index_of(role)?;
        let marks = |role| -> HashSet<String> {
            let cells: HashSet<_> = seats.iter().map(|row| columns.cell(row, role)).collect();
            cells.into_iter().map(|cell| words(cell).concat()).collect()
        };
        let has = |marks: &HashSet<String>, known| marks.iter().any(|mark| is_in_word_list(mark, known));
        let other = if role == ColumnRole::Blocked { ColumnRole::Wheelchair } else { ColumnRole::Blocked };
        let own = marks(role);
        let beside = marks(other);

        let (cross, circle) = if columns.is_korean(role) {
            // In a Korean column, `X` means no. But if it is the only symbol among empty cells, it may be a
            // tick that means yes.
            let may_tick = (own.contains("") || has(&own, NO_WORDS))
                && !has(&own, CIRCLE_MARKS)
                && !has(&own, YES_WORDS);
            ((!may_tick).then_some(false), Some(true))
        } else {
            // `X` or `O` means yes only if it distinguishes some seats from others and the column has no
            // other word for yes.
            let ticks = own.len() > 1 && !has(&own, YES_WORDS);
            let has_circles = has(&own, CIRCLE_MARKS) || has(&beside, CIRCLE_MARKS);
            let cross = ticks && !has_circles && !(columns.is_korean(other) && beside.contains("x"));
            (cross.then_some(true), ticks.then_some(true))
        };

        // In an availability column, an empty cell means "for sale" only if every filled cell is a no or a known mark
        // such as `Kill`. Otherwise it is ambiguous.
        let marks_only_no = || {
            own.iter().all(|mark| mark.is_empty() || is_in_word_list(mark, NO_WORDS) || marks::is_mark(mark))
        };
        Some(Self {
            meaning,
            empty_meaning: if meaning == Meaning::Seat {
                marks_only_no().then_some(true)
            } else {
                Some(false)
            },
            column_index: at,
            title: columns.heading_or_number(at),
            cross_meaning: cross,
            circle_meaning: circle,
        })
    }

    /// Returns the meaning that this column gives to the seat in `row`, or `None` for an ordinary seat.
    pub(super) fn read(&self, row: &Row) -> Result<Option<Meaning>, ImportError> {
        Ok(match (self.meaning, self.is_yes(row)?) {
            (Meaning::Seat, is_for_sale) => (!is_for_sale).then_some(Meaning::Blocked),
            (meaning, is_marked) => is_marked.then_some(meaning),
        })
    }

    fn is_yes(&self, row: &Row) -> Result<bool, ImportError> {
        let cell = row.cell(self.column_index);
        let fault = |cause| ImportError::new(cause, &[&cell, &self.title]);
        match words(cell).concat() {
            word if word.is_empty() => {
                self.empty_meaning.ok_or_else(|| ImportError::new(Cause::EmptyCell, &[&self.title]))
            }
            word if is_in_word_list(&word, NO_WORDS) => Ok(false),
            word if is_in_word_list(&word, YES_WORDS) => Ok(true),
            word if word == "x" => self.cross_meaning.ok_or_else(|| fault(Cause::UnclearFlag)),
            word if is_in_word_list(&word, CIRCLE_MARKS) => {
                self.circle_meaning.ok_or_else(|| fault(Cause::UnclearFlag))
            }
            word => match (self.meaning, marks::known_meanings(cell).as_deref()) {
                (own, Some([stated])) if own == *stated => Ok(true),
                (Meaning::Seat, Some([])) => Ok(true),
                (Meaning::Seat, Some([Meaning::Blocked])) => Ok(false),
                (Meaning::Seat, _) if matches!(word.as_str(), "가능" | "불가") => Ok(word == "가능"),
                _ => Err(fault(Cause::BadFlag)),
            },
        }
    }
}
