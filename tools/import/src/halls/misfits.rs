//! Finds what reads as a seat but does not fit the other seats, such as a subtotal or a pillar.

use std::collections::{HashMap, HashSet};

use super::{Entry, whole_number};
use crate::cause::Cause;
use crate::files::Fault;

/// So many equal cells side by side are a block of seats.
const BLOCK: usize = 3;

/// The form of a row's name: `A` and `BB` have the same, unlike `7`, `All` and `전체`.
fn form(name: &str) -> (bool, bool, bool) {
    let is_word = name.chars().filter(|c| !c.is_ascii_digit()).count() > if name.is_ascii() { 2 } else { 1 };
    (is_word, name.is_ascii(), name.contains(|c: char| c.is_ascii_digit()))
}

/// Totals in any language: a line that stands alone, in a row named unlike the others or a section of its own.
pub(super) fn totals(entries: &[Entry]) -> impl Iterator<Item = Fault> {
    let runs = || entries.chunk_by(|a, b| a.section == b.section && a.row == b.row);
    let rows = || runs().filter(|run| run.len() > 1).map(|run| &run[0]);
    let forms: HashSet<_> = rows().map(|entry| form(&entry.row)).collect();
    let mut sizes = HashMap::<&str, usize>::new();
    entries.iter().for_each(|entry| *sizes.entry(&entry.section).or_default() += 1);
    // A list that is sorted by seat number has no two lines of a row together.
    let is_misfit = move |entry: &&Entry| {
        !forms.is_empty()
            && entry.number != "1"
            && (!forms.contains(&form(&entry.row)) || sizes.get(entry.section.as_str()) == Some(&1))
    };
    runs().filter(|run| run.len() == 1).map(|run| &run[0]).filter(is_misfit).map(|entry| {
        let name = format!("{} {}", entry.section, entry.row);
        Fault::new(Cause::TotalOrSeat, &[&name.trim(), &entry.number]).at(entry.line)
    })
}

/// In a grid, numbers at either end of a line that count its seats instead of continuing them.
pub(super) fn counts(entries: &[Entry]) -> impl Iterator<Item = Fault> {
    entries.chunk_by(|a, b| a.line == b.line).filter_map(|line| {
        let end = count(line.iter().rev()).or_else(|| count(line.iter()))?;
        Some(Fault::new(Cause::CountOrSeat, &[&end.number, &end.row]).at(end.line))
    })
}

/// The first of a line's `seats`, if it is the number of the others and out of their sequence.
fn count<'a>(mut seats: impl ExactSizeIterator<Item = &'a Entry>) -> Option<&'a Entry> {
    let end = seats.next()?;
    let others = seats.len();
    let (next, after) = (seats.next()?, seats.next()?);
    let [own, second, third] = [end, next, after].map(|entry| whole_number(&entry.number));
    let (own, second, third) = (own?, second?, third?);
    let is_apart = (end.position?.x - next.position?.x).abs() > 1.0;
    let turns = (own < second) != (second < third);
    (own as usize == others && (own.abs_diff(second) > 2 || (is_apart && turns))).then_some(end)
}

/// In a grid of categories, words that nowhere fill a block or half a row, unless they are `stated` as categories.
pub(super) fn obstacles(entries: &[Entry], stated: &HashSet<String>) -> Vec<Fault> {
    let mut settled = stated.clone();
    for line in entries.chunk_by(|a, b| a.line == b.line) {
        let mut sizes = HashMap::<String, usize>::new();
        for run in line.chunk_by(|a, b| a.category == b.category) {
            let word = run[0].category.to_lowercase();
            let size = sizes.entry(word.clone()).or_default();
            *size += run.len();
            if run.len() >= BLOCK || *size == line.len() || (*size > 1 && 2 * *size >= line.len()) {
                settled.insert(word);
            }
        }
    }
    // Each word is reported once.
    let is_new = |entry: &&Entry| !entry.category.is_empty() && settled.insert(entry.category.to_lowercase());
    let fault = |entry: &Entry| {
        let explicit = format!("{}:{}", entry.category, entry.number);
        Fault::new(Cause::ObstacleOrSeat, &[&entry.category, &explicit]).at(entry.line)
    };
    entries.iter().filter(is_new).map(fault).collect()
}
