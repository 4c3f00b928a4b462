//! Reads a price list that names no seat category: ticket types, price bands or both.

use super::columns::{self, Column, PriceLayout};
use super::groups::TableSource;
use super::heading::{self, ColumnRole, is_in_word_list, mentions};
use super::reader::PriceReader;
use super::table::PriceTable;
use super::{ParsedPrices, PlanNames, PriceTarget, TableMapping, amount, bands, unused};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::sheet::Row;

/// The value of `--name-column` that applies the prices to all categories.
const ALL_CATEGORIES: &str = "none";
/// The start of a value of `--name-column` that applies the prices to one category, such as `only:Prime`.
const ONE_CATEGORY_PREFIX: &str = "only:";
const TICKET_HEADINGS: &str = "ticket tickets admission 티켓 관람권";
/// A price for one of these depends on the showing, so a visitor must not be able to choose it freely.
const FORMAT_WORDS: &str = "2d 3d 4d 4dx imax";

/// Returns whether the user has said that the table names no categories.
pub(super) fn is_chosen(mapping: &TableMapping) -> bool {
    mapping.name_column.as_ref().is_some_and(|it| it == ALL_CATEGORIES || it.starts_with(ONE_CATEGORY_PREFIX))
}

fn is_known_type(cell: &str) -> bool {
    !heading::ticket_type_words(&bands::split_name(cell).ticket_type).is_empty()
}

/// Returns whether a row with an amount is a price, and not a title with a year.
pub(super) fn is_price_row(row: &Row) -> bool {
    row.non_empty_cells().all(amount::is_amount)
        || row.non_empty_cells().any(|cell| is_known_type(cell) || bands::mentions_band(cell))
}

pub(super) fn has_types(column: &Column<'_>) -> bool {
    let is_headed = column.role == ColumnRole::TicketType
        || is_in_word_list(&heading::words(column.heading).concat(), TICKET_HEADINGS);
    // `일반` alone is a standard band as often as a ticket type.
    let is_type = |cell: &&str| is_known_type(cell) && !bands::is_standard(cell);
    column.role != ColumnRole::Note && !column.is_numeric() && (is_headed || column.cells.iter().any(is_type))
}

/// Returns `None` if the table is not such a list, so that a misspelt category is still reported as one.
pub(super) fn read(reader: &PriceReader<'_>, sheet: &TableSource<'_>) -> Option<ParsedPrices> {
    let no_names = PlanNames::default();
    let table = PriceTable::read(sheet, &no_names, reader.mapping).ok()?;
    let columns = columns::table_columns(&table, &no_names);
    let has_types_or_bands = columns.iter().any(|column| {
        has_types(column)
            || column.role == ColumnRole::TicketTypePrice
            || column.cells.iter().any(|cell| bands::mentions_band(cell))
    });
    if !has_types_or_bands || columns.iter().any(|column| names_seats(column, reader)) {
        return None;
    }
    let read = PriceLayout::detect(&table, &columns, &no_names, reader.mapping).and_then(|layout| {
        check_types(&layout, reader.mapping)?;
        reader.read_rows(&layout, &categories(reader)?)
    });
    Some(read.unwrap_or_else(ParsedPrices::from_error))
}

/// Returns whether a column is about categories or seats. A category such as `Standard` is also a ticket type's and a
/// band's name, so it counts only if the column has nothing else.
fn names_seats(column: &Column<'_>, reader: &PriceReader<'_>) -> bool {
    let is_name = |cell: &str| !amount::is_amount(cell) && reader.plan_names.contains_name(cell);
    let is_other =
        |cell: &str| is_known_type(cell) || bands::mentions_band(cell) || mentions(cell, FORMAT_WORDS);
    let is_headed = matches!(column.role, ColumnRole::Category | ColumnRole::CategoryOrSeat)
        && !bands::is_band_heading(column.heading);
    let has_others = column.cells.iter().any(|cell| is_other(cell) && !is_name(cell));
    matches!(column.role, ColumnRole::Seat | ColumnRole::Row | ColumnRole::Section)
        || column.cells.iter().chain([&column.heading]).any(|cell| is_name(cell) && !is_other(cell))
        || (!has_others && (is_headed || column.cells.iter().any(|cell| is_name(cell))))
}

/// Asks about rows that may not be ticket types, such as `3D glasses`, because a seat could be bought at their price.
fn check_types(layout: &PriceLayout<'_>, mapping: &TableMapping) -> Result<(), ImportError> {
    let Some(column) = layout.ticket_type_column else { return Ok(()) };
    let as_bands = || layout.types_as_bands().filter(|_| mapping.type_column.is_none());
    for row in &layout.table.rows {
        let cell = row.cell(column.index);
        let skip = unused::skip_line_candidate(row.line, "no, skip this line");
        if bands::is_band_name(cell) {
            let error = ImportError::new(Cause::BandAmongTypes, &[&cell]);
            return Err(error.with_candidates(Vec::from_iter(as_bands())).at_line(row.line));
        }

        // `2 adults` is the price of a pair, while `65+ Senior` has an age.
        let is_bundle = cell.split(' ').next().is_some_and(|count| matches!(count.parse::<u8>(), Ok(2..10)));
        let is_doubtful =
            !cell.is_empty() && (!is_known_type(cell) || is_bundle || mentions(cell, FORMAT_WORDS));
        if is_doubtful && mapping.type_column.is_none() {
            let label = "yes, and so are all other lines";
            let accept = MappingCandidate::new(MappingField::TypeColumn, column.index + 1, label);
            let error = ImportError::new(Cause::TypeOrOther, &[&cell]);
            return Err(error
                .with_candidates([accept, skip].into_iter().chain(as_bands()).collect())
                .at_line(row.line));
        }
    }
    Ok(())
}

/// Returns the categories that the prices apply to, or asks if the plan has several.
fn categories(reader: &PriceReader<'_>) -> Result<Vec<PriceTarget>, ImportError> {
    let names = Vec::from_iter(reader.plan.seating.categories.iter().map(|category| &category.name));
    let chosen = reader.mapping.name_column.as_deref();
    if let Some(name) = chosen.and_then(|it| it.strip_prefix(ONE_CATEGORY_PREFIX)) {
        return Ok(vec![reader.plan_names.find(name, ColumnRole::Category)?]);
    }
    if names.is_empty() {
        return Err(ImportError::new(Cause::NoNameColumn, &[]));
    }
    if names.len() == 1 || chosen.is_some() {
        return Ok(names.into_iter().cloned().map(PriceTarget::Category).collect());
    }
    let one =
        |name| MappingCandidate::new(MappingField::NameColumn, format!("{ONE_CATEGORY_PREFIX}{name}"), name);
    let all = MappingCandidate::new(MappingField::NameColumn, ALL_CATEGORIES, "all categories");
    let candidates = [all].into_iter().chain(names.into_iter().map(one)).collect();
    Err(ImportError::new(Cause::WhichCategories, &[]).with_candidates(candidates))
}
