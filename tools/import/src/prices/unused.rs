//! Checks the columns, notes and comments of a price table that the import does not read, and asks the user about any that
//! could affect what is sold.

use std::collections::HashSet;

use super::columns::{Column, PriceLayout};
use super::heading::{
    self, AMOUNT_WORDS, COUNT_WORDS, ColumnRole, REDUCED_TYPE_WORDS, TOTAL_WORDS, mentions,
};
use super::table::{PriceTable, TableNote};
use super::{PlanNames, TableMapping, amount, bands, unit};
use crate::cause::Cause;
use crate::files::{ImportError, MAX_ERRORS, MappingCandidate, MappingField};
use crate::remarks;

/// The value of `--ignore-column` that ignores a workbook's cell comments.
const COMMENTS: &str = "comments";
/// The start of a value of `--ignore-column` that ignores a line, such as `line:7`.
const LINE_PREFIX: &str = "line:";
/// The maximum number of words in a line that only declares the currency or the unit of the prices.
const MAX_DECLARATION_WORDS: usize = 5;

/// Headings of columns that only describe a category, and can be ignored.
const DESCRIPTIVE_WORDS: &str = "location position view benefits includes label lage 위치 혜택 색상 색";
/// Headings of columns that identify the event or venue. Such a column can be ignored if all its cells are equal.
const EVENT_WORDS: &str =
    "hall venue screen event show film title date saal 상영관 극장 공연장 공연 공연명 영화 날짜";
const DATE_WORDS: &str = "date datum 날짜";
/// Words that suggest that a price applies only for a time.
const DEADLINE_WORDS: &str = "until 까지";
const INCLUSION_WORDS: &str = "incl inkl include includes included including 포함 부가세포함";
/// The other words of a note such as `All prices include VAT`.
const TAX_WORDS: &str = "vat tax gst mwst 부가세 부가가치세 all prices 가격 요금";
const QUANTITY_WORDS: &str =
    "quantity qty sold tickets admissions menge verkauft 수량 매수 인원 관객수 판매수 판매량";
const REVENUE_WORDS: &str = "revenue sales takings settlement umsatz 매출 정산 판매현황 실적";

/// Returns the headings of the columns that are not read, or a question about one that may matter.
pub(super) fn ignored_columns(
    layout: &PriceLayout<'_>,
    names: &PlanNames,
) -> Result<Vec<String>, ImportError> {
    let mut unused = layout.unused_columns();
    unused.retain(|column| column.values(layout.table).next().is_some());
    for column in &unused {
        let Some(value) = significant_value(layout, column, names) else { continue };
        let has_types = layout.ticket_type_column.is_some() || layout.price_columns.len() > 1;
        let answers = [
            Some((MappingField::BandColumns, "price bands")),
            (!has_types).then_some((MappingField::TypeColumn, "ticket types")),
            Some((MappingField::IgnoreColumns, "ignore it")),
        ];
        let candidates = answers.into_iter().flatten().map(|(field, label)| MappingCandidate {
            field,
            value: (column.index + 1).to_string(),
            label: label.to_owned(),
        });
        let error = ImportError::new(Cause::UnusedColumn, &[&column.heading_or_number(), &value]);
        return Err(error.with_candidates(candidates.collect()).at_line(layout.heading_line()));
    }
    Ok(unused.iter().chain(&layout.ignored_columns).map(|column| column.heading_or_number()).collect())
}

fn is_condition(note: &str) -> bool {
    bands::mentions_band(note)
        || remarks::is_instruction(note)
        || mentions(note, DEADLINE_WORDS)
        || mentions(note, REDUCED_TYPE_WORDS)
}

/// Returns an example cell if an unused column could affect what is sold, or `None` if it can be ignored.
fn significant_value<'a>(
    layout: &PriceLayout<'a>,
    column: &Column<'_>,
    names: &PlanNames,
) -> Option<&'a str> {
    let values = || column.values(layout.table);
    let is_constant = values().collect::<HashSet<_>>().len() == 1;
    let is_unknown = match column.role {
        _ if is_constant && mentions(column.heading, EVENT_WORDS) => false,
        ColumnRole::Row => true,
        ColumnRole::Category => !is_constant && layout.has_repeated_names(),
        ColumnRole::OtherNumber => mentions(column.heading, DATE_WORDS),
        // Do not ask about columns of amounts or names, which were candidates when the price and name columns were
        // chosen. Units are asked about separately.
        ColumnRole::Unknown => {
            !column.heading.is_empty()
                && !column.is_numeric()
                && !mentions(column.heading, DESCRIPTIVE_WORDS)
                && !values().all(|cell| names.contains_name(cell) || unit::unit_in_note(cell).is_some())
        }
        _ => false,
    };
    values().find(|cell| is_unknown || (!names.contains_name(cell) && is_condition(cell)))
}

/// Returns whether a value of `--ignore-column` names a column, and not comments or a line.
pub(super) fn names_column(value: &str) -> bool {
    value != COMMENTS && !value.starts_with(LINE_PREFIX)
}

pub(super) fn is_skipped(line: usize, mapping: &TableMapping) -> bool {
    mapping
        .ignore_columns
        .iter()
        .any(|value| value.strip_prefix(LINE_PREFIX).is_some_and(|it| it.parse() == Ok(line)))
}

pub(super) fn skip_line_candidate(line: usize, label: &str) -> MappingCandidate {
    MappingCandidate::new(MappingField::IgnoreColumns, format!("{LINE_PREFIX}{line}"), label)
}

/// Returns whether a note only says how to read the amounts: their currency, their unit, or that they include tax.
fn is_declaration(note: &TableNote) -> bool {
    let words = heading::words(&note.text);
    let includes_tax = mentions(&note.text, INCLUSION_WORDS)
        && words.iter().all(|word| {
            [INCLUSION_WORDS, TAX_WORDS].iter().any(|known| heading::is_in_word_list(word, known))
        });
    let names_money =
        heading::declared_currency(&note.text).is_some() || unit::unit_in_note(&note.text).is_some();
    includes_tax
        || (names_money && words.len() <= MAX_DECLARATION_WORDS && !remarks::is_instruction(&note.text))
}

/// Asks about each note and comment that the user has not confirmed, except titles and totals.
pub(super) fn note_questions(table: &PriceTable, mapping: &TableMapping) -> Vec<ImportError> {
    let question = |line, text: &str, answer| {
        ImportError::new(Cause::UnusedNote, &[&text]).with_candidates(vec![answer]).at_line(line)
    };

    let notes = table.notes.iter().filter(|note| {
        !note.is_harmless
            && remarks::has_text(&note.text)
            && !is_declaration(note)
            && !is_skipped(note.line, mapping)
    });
    let notes = notes
        .map(|note| question(note.line, &note.text, skip_line_candidate(note.line, "it changes nothing")));

    let in_rows = table
        .heading_row
        .iter()
        .chain(&table.rows)
        .flat_map(|row| row.comments().map(|text| (row.line, text)));
    let in_notes =
        table.notes.iter().flat_map(|note| note.comments.iter().map(|text| (note.line, text.as_str())));
    let are_ignored = mapping.ignore_columns.iter().any(|value| value == COMMENTS);
    let comments = in_rows.chain(in_notes).filter(|_| !are_ignored).map(|(line, text)| {
        question(
            line,
            text,
            MappingCandidate::new(MappingField::IgnoreColumns, COMMENTS, "ignore the comments"),
        )
    });

    notes.chain(comments).take(MAX_ERRORS).collect()
}

/// Returns whether a column with a heading such as `금액` or `Amount` may hold each row's revenue.
pub(super) fn may_be_revenue(layout: &PriceLayout<'_>, column: &Column<'_>) -> bool {
    if !mentions(column.heading, AMOUNT_WORDS) && !mentions(column.heading, TOTAL_WORDS) {
        return false;
    }

    let number = |cell: &str| {
        let cell = amount::spelled_amount(cell).unwrap_or_else(|| cell.to_owned());
        cell.replace(|c: char| !c.is_ascii_digit(), "").parse::<u64>().ok()
    };
    let is_multiple_of = |count: &Column<'_>| {
        let rows = layout.table.rows.iter();
        let pairs = rows.filter_map(|row| number(row.cell(column.index)).zip(number(row.cell(count.index))));
        let pairs = Vec::from_iter(pairs.filter(|(_, count)| *count > 1));
        !pairs.is_empty() && pairs.iter().all(|(amount, count)| amount.is_multiple_of(*count))
    };
    let has_count = layout.unused_columns().into_iter().any(|other| {
        mentions(other.heading, QUANTITY_WORDS)
            || (mentions(other.heading, COUNT_WORDS) && is_multiple_of(other))
    });

    // A total suggests a sales report, because a price list has no reason to sum its prices.
    let is_report = |text: &str| {
        let is_total =
            heading::words(text).first().is_some_and(|word| heading::is_in_word_list(word, TOTAL_WORDS));
        is_total || mentions(text, REVENUE_WORDS)
    };
    has_count || layout.table.notes.iter().any(|note| is_report(&note.text))
}
