//! Reads a seat list's columns of yes and no. `X` and `O` can be either, so the whole column decides.

use std::collections::HashSet;

use super::columns::{Columns, Role};
use crate::cause::Cause;
use crate::files::Fault;
use crate::prices::heading::{is_among, words};
use crate::sheet::Row;

const YES: &str = "yes y true 1 ja wahr 예 ✓";
const NO: &str = "no n false 0 nein falsch 아니오 아니요";
const CIRCLES: &str = "o ○";

pub(super) struct Flag {
    at: Option<usize>,
    title: String,
    /// What `X` means. None if that is uncertain.
    cross: Option<bool>,
    /// The same for `O`.
    circle: Option<bool>,
}

impl Flag {
    pub(super) fn of(seats: &[&Row], columns: &Columns<'_>, role: Role) -> Self {
        let marks = |role| -> HashSet<String> {
            let cells: HashSet<_> = seats.iter().map(|row| columns.cell(row, role)).collect();
            cells.into_iter().map(|cell| words(cell).concat()).collect()
        };
        let has = |marks: &HashSet<String>, known| marks.iter().any(|mark| is_among(mark, known));
        let other = if role == Role::Blocked { Role::Wheelchair } else { Role::Blocked };
        let (own, beside) = (marks(role), marks(other));
        let (cross, circle) = if columns.is_korean(role) {
            // X means no, but alone among empty cells it may be a tick.
            let may_tick = (own.contains("") || has(&own, NO)) && !has(&own, CIRCLES) && !has(&own, YES);
            ((!may_tick).then_some(false), Some(true))
        } else {
            // A mark is a tick only if it sets some seats apart and nothing else says yes.
            let ticks = own.len() > 1 && !has(&own, YES);
            let has_circles = has(&own, CIRCLES) || has(&beside, CIRCLES);
            let cross = ticks && !has_circles && !(columns.is_korean(other) && beside.contains("x"));
            (cross.then_some(true), ticks.then_some(true))
        };
        let at = columns.at(role);
        Self { at, title: at.map(|at| columns.title(at)).unwrap_or_default(), cross, circle }
    }

    pub(super) fn read(&self, row: &Row) -> Result<bool, Fault> {
        let cell = self.at.map_or("", |at| row.cell(at));
        let fault = |cause| Fault::new(cause, &[&cell, &self.title]);
        match words(cell).concat() {
            word if word.is_empty() || is_among(&word, NO) => Ok(false),
            word if is_among(&word, YES) => Ok(true),
            word if word == "x" => self.cross.ok_or_else(|| fault(Cause::UnclearFlag)),
            word if is_among(&word, CIRCLES) => self.circle.ok_or_else(|| fault(Cause::UnclearFlag)),
            _ => Err(fault(Cause::BadFlag)),
        }
    }
}
