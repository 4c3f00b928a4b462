//! Applies what a table says about its seats in notes, comments, colours and category names, and asks about
//! whatever it does not understand.

use std::collections::{HashMap, HashSet};

use super::grid::LEGEND_WORDS;
use super::marks::{self, Marks, Meaning};
use super::{MAX_NOTE_CHARS, SeatEntry, colors, split_label};
use crate::cause::Cause;
use crate::files::{ImportError, MAX_ERRORS};
use crate::prices::heading::{is_in_word_list, words};
use crate::remarks;
use crate::sheet::{CellFormat, Row};

/// Applies the notes to `entries`, and returns questions about those that are not understood. `ignored_lines` are the
/// sorted line numbers of titles, totals and footnotes.
pub(super) fn apply(
    entries: &mut Vec<SeatEntry>,
    rows: &[Row],
    ignored_lines: &[usize],
    marks: &Marks,
) -> Vec<ImportError> {
    let ignored = Vec::from_iter(rows.iter().filter(|row| ignored_lines.binary_search(&row.line).is_ok()));
    let unread = unread_comments(entries, rows);
    entries.retain_mut(|entry| apply_category(entry, marks));
    let mut questions = apply_notes(entries, marks);
    if questions.is_empty() {
        // Read colours after the text notes, so that a colour that only repeats a note raises no question.
        colors::add_notes(entries, &ignored, marks);
        questions = apply_notes(entries, marks);
    }
    if questions.is_empty() {
        let notes = significant_lines(entries, &ignored).into_iter().chain(unread);
        questions =
            notes.filter_map(|(line, text)| confirmation(line, &text, marks)).take(MAX_ERRORS).collect();
    }
    inherit_categories(entries, marks);
    questions
}

/// Applies `meaning` to the seat. Returns `false` if the entry is a gap and must be removed.
fn apply_meaning(entry: &mut SeatEntry, meaning: Meaning, text: &str) -> bool {
    match meaning {
        Meaning::Blocked => entry.is_blocked = true,
        Meaning::Kind(kind) => entry.kind = entry.kind.or(Some(kind)),
        Meaning::Category => text.clone_into(&mut entry.category),
        Meaning::Seat | Meaning::Gap => {}
    }
    meaning != Meaning::Gap
}

/// Applies a category name that is also a mark, such as `휠체어석` (wheelchair space) or `Kill`. Returns `false` if
/// the entry is a gap and must be removed.
fn apply_category(entry: &mut SeatEntry, marks: &Marks) -> bool {
    if entry.category.is_empty() || entry.category.len() > MAX_NOTE_CHARS {
        return true;
    }
    let name = entry.category.clone();
    let meanings = marks.meanings(&name);
    if meanings.is_none() && marks::is_obstacle(&name) {
        entry.add_note(Cause::UnknownNote, &name);
    }
    meanings.into_iter().flatten().all(|meaning| apply_meaning(entry, meaning, &name))
}

fn apply_notes(entries: &mut Vec<SeatEntry>, marks: &Marks) -> Vec<ImportError> {
    let mut known = HashMap::new();
    let mut questions = Vec::new();
    entries.retain_mut(|entry| {
        std::mem::take(&mut entry.notes).into_iter().all(|(cause, text)| {
            let meanings = known.entry(marks::answer_key(&text)).or_insert_with(|| {
                let meanings = marks.meanings(&text);
                if meanings.is_none() && !marks.ignores_other_notes() && questions.len() < MAX_ERRORS {
                    questions.push(question(cause, &text, entry, !questions.is_empty()));
                }
                meanings.unwrap_or_default()
            });
            meanings.iter().all(|meaning| apply_meaning(entry, *meaning, &text))
        })
    });
    questions
}

fn question(cause: Cause, text: &str, entry: &SeatEntry, is_one_of_several: bool) -> ImportError {
    let label = entry.label();
    let is_color = cause == Cause::UnknownColor;
    let error = ImportError::new(cause, &[&if is_color { label.as_str() } else { text }, &label]);
    // Do not offer `category` for a colour without a legend, because there is no text to name the category.
    let mut candidates = marks::candidates(text, |meaning| !(is_color && meaning == Meaning::Category));
    candidates.extend(is_one_of_several.then(marks::ignore_other_notes_candidate));
    error.with_candidates(candidates).at_line(entry.line)
}

/// Returns the comments that belong to no seat, such as one on a row's name, with their lines.
fn unread_comments(entries: &[SeatEntry], rows: &[Row]) -> Vec<(usize, String)> {
    let read: HashSet<_> = entries
        .iter()
        .flat_map(|entry| entry.notes.iter().map(|(_, text)| (entry.line, text.as_str())))
        .collect();
    let all = rows
        .iter()
        .flat_map(|row| row.comments().map(|text| (row.line, crate::shorten(text, MAX_NOTE_CHARS))));
    all.filter(|(line, text)| !read.contains(&(*line, text.as_str()))).collect()
}

/// Asks the user to confirm that a text changes nothing, unless they already have.
fn confirmation(line: usize, text: &str, marks: &Marks) -> Option<ImportError> {
    (marks.answer(text).is_none() && !marks.ignores_other_notes()).then(|| {
        let mut candidates = marks::candidates(text, |meaning| meaning == Meaning::Seat);
        candidates.iter_mut().for_each(|one| "it changes nothing".clone_into(&mut one.label));
        ImportError::new(Cause::UnusedNote, &[&text]).with_candidates(candidates).at_line(line)
    })
}

/// Returns the lines without seats that are not a title, a total or a legend, such as `※ A1, A2 판매불가` (not for sale)
/// or the name of a second hall. A legend explains colours, or it names no seat or row and some seat already has each
/// mark in it.
fn significant_lines(entries: &[SeatEntry], ignored: &[&Row]) -> Vec<(usize, String)> {
    let kinds: HashSet<_> = entries.iter().filter_map(|entry| entry.kind.map(|kind| kind as usize)).collect();
    let has_blocked = entries.iter().any(|entry| entry.is_blocked);
    let is_marked = |meaning: &Meaning| match meaning {
        Meaning::Kind(kind) => kinds.contains(&(*kind as usize)),
        _ => has_blocked,
    };
    let names_seats = |word: &String| {
        word.contains('열') || is_in_word_list(word, "row rows reihe") || split_label(word, false).is_some()
    };
    let seat_colors: HashSet<_> = entries.iter().map(|entry| entry.color).collect();
    let first_seat_line = entries.first().map_or(0, |entry| entry.line);

    let is_significant = |row: &&&Row| {
        let text = row.text();
        let mentioned = marks::mentioned_meanings(&text);
        if !mentioned.is_empty() {
            return !mentioned.iter().all(is_marked)
                || words(&text.replace(['~', '–'], " ")).iter().any(names_seats);
        }
        let is_swatch = |cell: &CellFormat| cell.color != 0 && seat_colors.contains(&cell.color);
        let is_legend =
            row.format.cells.iter().any(is_swatch) || is_in_word_list(&words(&text).concat(), LEGEND_WORDS);
        let is_title = row.line < first_seat_line && remarks::is_title(&text);
        let is_total =
            words(&text).iter().any(|word| remarks::is_total(word)) && !remarks::is_instruction(&text);
        remarks::has_text(&text) && !is_legend && !is_title && !is_total
    };

    let significant = ignored.iter().filter(is_significant);
    significant.map(|row| (row.line, crate::shorten(row.text(), MAX_NOTE_CHARS))).collect()
}

/// Gives seats whose cell has only a mark, such as `Kill`, the category of the other seats in their row. Otherwise
/// `Kill` would become a category that is shown to buyers and needs a price.
fn inherit_categories(entries: &mut [SeatEntry], marks: &Marks) {
    let lacks_category = |entry: &SeatEntry| match entry.category.as_str() {
        "" => entry.is_blocked || entry.kind.is_some(),
        name => entry.is_blocked && marks.meanings(name).is_some_and(|all| all.contains(&Meaning::Blocked)),
    };
    let mut by_row = HashMap::<_, (String, bool)>::new();
    for entry in entries.iter().filter(|entry| !lacks_category(entry)) {
        let row = by_row.entry((entry.section.clone(), entry.row.clone()));
        let (first, is_only) = row.or_insert_with(|| (entry.category.clone(), true));
        *is_only &= *first == entry.category;
    }
    let any = entries.iter().find(|entry| !lacks_category(entry)).map(|entry| entry.category.clone());
    for entry in entries.iter_mut().filter(|entry| lacks_category(entry)) {
        let of_row = by_row.get(&(entry.section.clone(), entry.row.clone()));
        // If the row has several categories, only a blocked seat inherits one. For a seat that is for sale, that
        // would be guessing its price.
        let inherited = of_row.filter(|(_, is_only)| *is_only || entry.is_blocked).map(|(name, _)| name);
        let inherited = inherited.or(any.as_ref().filter(|_| entry.is_blocked));
        entry.category = inherited.filter(|name| name.len() <= MAX_NOTE_CHARS).cloned().unwrap_or_default();
    }
}
