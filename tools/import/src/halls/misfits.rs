//! Finds cells that parse as seats but do not fit the other seats, such as subtotals or pillars.

use std::collections::{HashMap, HashSet};

use super::{SeatEntry, parse_whole_number};
use crate::cause::Cause;
use crate::files::ImportError;

/// Minimum number of equal adjacent cells that count as a block of seats.
const MIN_BLOCK_SEATS: usize = 3;

/// Classifies a row name, so that `A` and `BB` have the same pattern, unlike `7`, `All` and `전체`.
fn name_pattern(name: &str) -> (bool, bool, bool) {
    let is_word = name.chars().filter(|c| !c.is_ascii_digit()).count() > if name.is_ascii() { 2 } else { 1 };
    (is_word, name.is_ascii(), name.contains(|c: char| c.is_ascii_digit()))
}

/// Finds lines that are probably totals, in any language: the only line of a row whose name is unlike the
/// other rows', or the only line of a section.
pub(super) fn suspected_totals(entries: &[SeatEntry]) -> impl Iterator<Item = ImportError> {
    let runs = || entries.chunk_by(|a, b| a.section == b.section && a.row == b.row);
    let rows = || runs().filter(|run| run.len() > 1).map(|run| &run[0]);
    let forms: HashSet<_> = rows().map(|entry| name_pattern(&entry.row)).collect();
    let mut sizes = HashMap::<&str, usize>::new();
    entries.iter().for_each(|entry| *sizes.entry(&entry.section).or_default() += 1);
    // No row name patterns are known if the list is sorted by seat number, because then no two lines of a row
    // are adjacent. Report nothing in that case.
    let is_misfit = move |entry: &&SeatEntry| {
        !forms.is_empty()
            && entry.number != "1"
            && (!forms.contains(&name_pattern(&entry.row)) || sizes.get(entry.section.as_str()) == Some(&1))
    };
    runs().filter(|run| run.len() == 1).map(|run| &run[0]).filter(is_misfit).map(|entry| {
        let name = format!("{} {}", entry.section, entry.row);
        ImportError::new(Cause::TotalOrSeat, &[&name.trim(), &entry.number]).at_line(entry.line)
    })
}

/// Finds numbers at either end of a grid line that count its seats instead of continuing their sequence.
pub(super) fn suspected_seat_counts(entries: &[SeatEntry]) -> impl Iterator<Item = ImportError> {
    entries.chunk_by(|a, b| a.line == b.line).filter_map(|line| {
        let end =
            leading_seat_count_cell(line.iter().rev()).or_else(|| leading_seat_count_cell(line.iter()))?;
        Some(ImportError::new(Cause::CountOrSeat, &[&end.number, &end.row]).at_line(end.line))
    })
}

/// Returns the first of `seats` if its number equals the count of the others and is out of their sequence.
fn leading_seat_count_cell<'a>(
    mut seats: impl ExactSizeIterator<Item = &'a SeatEntry>,
) -> Option<&'a SeatEntry> {
    let end = seats.next()?;
    let others = seats.len();
    let (next, after) = (seats.next()?, seats.next()?);
    let [own, second, third] = [end, next, after].map(|entry| parse_whole_number(&entry.number));
    let (own, second, third) = (own?, second?, third?);
    let is_apart = (end.position?.x - next.position?.x).abs() > 1.0;
    let turns = (own < second) != (second < third);
    (own as usize == others && (own.abs_diff(second) > 2 || (is_apart && turns))).then_some(end)
}

/// Finds words in a grid of categories that probably name obstacles, such as pillars: those that never fill a
/// block or half a row, and are not among the explicit categories `stated`.
pub(super) fn suspected_obstacles(entries: &[SeatEntry], stated: &HashSet<String>) -> Vec<ImportError> {
    let mut settled = stated.clone();
    for line in entries.chunk_by(|a, b| a.line == b.line) {
        let mut sizes = HashMap::<String, usize>::new();
        for run in line.chunk_by(|a, b| a.category == b.category) {
            let word = run[0].category.to_lowercase();
            let size = sizes.entry(word.clone()).or_default();
            *size += run.len();
            if run.len() >= MIN_BLOCK_SEATS || *size == line.len() || (*size > 1 && 2 * *size >= line.len()) {
                settled.insert(word);
            }
        }
    }
    // Each word is reported once.
    let is_new =
        |entry: &&SeatEntry| !entry.category.is_empty() && settled.insert(entry.category.to_lowercase());
    let to_error = |entry: &SeatEntry| {
        let explicit = format!("{}:{}", entry.category, entry.number);
        ImportError::new(Cause::ObstacleOrSeat, &[&entry.category, &explicit]).at_line(entry.line)
    };
    entries.iter().filter(is_new).map(to_error).collect()
}
