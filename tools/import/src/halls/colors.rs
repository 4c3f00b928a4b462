//! Turns cell colours in a workbook into seat notes. A colour becomes a note if it distinguishes seats that otherwise
//! look the same, or if the legend gives it a known meaning.

use std::collections::{HashMap, HashSet};

use super::marks::{self, Marks};
use super::{MAX_LABEL_CHARS, SeatEntry};
use crate::cause::Cause;
use crate::sheet::Row;

/// The minimum number of colour changes for alternating colours to count as decorative stripes.
const MIN_STRIPE_CHANGES: usize = 3;

pub(super) fn add_notes(entries: &mut [SeatEntry], other_rows: &[&Row], marks: &Marks) {
    if entries.iter().all(|entry| entry.color == 0) {
        return;
    }

    let legend = legend(other_rows);
    let mut groups = HashMap::<_, HashSet<u32>>::new();
    for entry in entries.iter() {
        let group = (entry.category.as_str(), entry.kind.map(|kind| kind as usize), entry.is_blocked);
        groups.entry(group).or_default().insert(entry.color);
    }

    let mut telling: HashSet<u32> =
        groups.into_values().filter(|colors| colors.len() > 1).flatten().collect();
    if are_stripes(entries, |a, b| a.line == b.line) || are_stripes(entries, |a, b| a.row == b.row) {
        telling.retain(|color| legend.contains_key(color));
    }
    telling.extend(
        legend
            .iter()
            .filter(|(_, text)| marks.answer(text).is_some() || marks::is_mark(text))
            .map(|(color, _)| color),
    );
    telling.remove(&0);

    let mut notes = HashMap::new();
    for entry in entries.iter_mut().filter(|entry| telling.contains(&entry.color)) {
        let (cause, text) = notes.entry(entry.color).or_insert_with(|| match legend.get(&entry.color) {
            Some(text) => (Cause::UnknownNote, (*text).to_owned()),
            None => (Cause::UnknownColor, format!("color:{}", entry.label())),
        });
        entry.add_note(*cause, text);
    }
}

/// Returns each colour's label in the legend: the text in a cell of that colour or, if that cell is empty, in the
/// cell to its right.
fn legend<'a>(rows: &[&'a Row]) -> HashMap<u32, &'a str> {
    let labels = rows.iter().flat_map(|row| {
        row.format.cells.iter().filter(|cell| cell.color != 0).filter_map(|cell| {
            let mut texts = [cell.column, cell.column + cell.width].map(|at| row.cell(at)).into_iter();
            let text = texts.find(|text| text.contains(char::is_alphanumeric))?;
            text.chars().nth(MAX_LABEL_CHARS).is_none().then_some((cell.color, text))
        })
    });
    labels.collect()
}

/// Returns whether the colours are only decorative stripes: two colours that alternate between consecutive groups of
/// seats, as grouped by `is_same_run`.
fn are_stripes(entries: &[SeatEntry], is_same_run: fn(&SeatEntry, &SeatEntry) -> bool) -> bool {
    let runs = Vec::from_iter(entries.chunk_by(is_same_run));
    runs.len() > MIN_STRIPE_CHANGES
        && runs
            .iter()
            .enumerate()
            .all(|(at, run)| run.iter().all(|entry| entry.color == runs[at % 2][0].color))
}
