//! Reads the rows of a table as prices.

use std::collections::HashMap;

use usher_events::plan::Money;

use super::columns::{self, Column, PriceLayout};
use super::table::PriceTable;
use super::{
    ParsedPrices, PlanNames, PriceHints, PriceLine, PriceTarget, TableMapping, Unit, amount, normalize_name,
};
use crate::cause::Cause;
use crate::files::{ImportError, MAX_ERRORS};
use crate::sheet::{Row, Sheet};

/// Maximum number of ticket types, the same as a plan may have.
const MAX_TICKET_TYPES: usize = 20;

pub(super) struct PriceReader<'a> {
    pub(super) plan_names: PlanNames,
    pub(super) hints: &'a PriceHints,
    pub(super) mapping: &'a TableMapping,
    /// The currency of the plan's existing prices.
    pub(super) plan_currency: Option<&'a str>,
}

impl PriceReader<'_> {
    pub(super) fn read(&self, sheet: &Sheet) -> ParsedPrices {
        self.read_rows(sheet).unwrap_or_else(ParsedPrices::from_error)
    }

    fn read_rows(&self, sheet: &Sheet) -> Result<ParsedPrices, ImportError> {
        let table = PriceTable::read(sheet, &self.plan_names)?;
        let columns = columns::table_columns(&table, &self.plan_names);
        let layout = PriceLayout::detect(&table, &columns, &self.plan_names, self.mapping)?;
        let ignored = table.notes.iter().map(|note| note.line).collect();
        let mut rows = RowParser {
            reader: self,
            table: &table,
            unit: layout.unit(self.mapping.unit)?,
            currencies: layout.currencies(),
            parsed_prices: ParsedPrices {
                ticket_types: layout.column_ticket_types()?,
                ignored_lines: ignored,
                ..ParsedPrices::default()
            },
            layout,
            previous_target: None,
            priced_lines: HashMap::new(),
        };
        for row in &table.rows {
            if let Err(error) = rows.add_row(row) {
                rows.parsed_prices.errors.push(error.at_line(row.line));
            }
            if rows.parsed_prices.errors.len() == MAX_ERRORS {
                break;
            }
        }
        if rows.parsed_prices.errors.is_empty() {
            rows.check_default_type_prices();
        }
        Ok(rows.parsed_prices)
    }
}

/// Parses the rows of one price table, and collects the prices and errors.
struct RowParser<'a> {
    reader: &'a PriceReader<'a>,
    table: &'a PriceTable,
    layout: PriceLayout<'a>,
    unit: Unit,
    currencies: Vec<String>,
    /// The category or seat of the previous row.
    previous_target: Option<PriceTarget>,
    /// The line in which each category or seat was priced, per ticket type, for detecting duplicates.
    priced_lines: HashMap<(PriceTarget, usize), usize>,
    parsed_prices: ParsedPrices,
}

impl RowParser<'_> {
    fn add_row(&mut self, row: &Row) -> Result<(), ImportError> {
        let target = self.row_target(row)?;
        self.layout.reject_unquoted_decimal_comma(row)?;
        let first = self.row_ticket_type_index(row, &target)?;
        if let Some(before) = self.priced_lines.insert((target.clone(), first), row.line) {
            return Err(ImportError::new(Cause::PricedTwice, &[&target.noun(), &target.name(), &before]));
        }
        let mut prices: Vec<(usize, Money)> = Vec::new();
        for (nth, column) in (first..).zip(&self.layout.price_columns) {
            let cell = row.cell(column.index);
            if matches!(target, PriceTarget::Seat(_)) && nth > 0 {
                if !cell.is_empty()
                    && self.parse_price(row, column).ok().as_ref() != prices.first().map(|(_, price)| price)
                {
                    return Err(seat_with_types_error(&target));
                }
            } else if !amount::is_blank(cell) || self.parsed_prices.ticket_types.is_empty() {
                prices.push((nth, self.parse_price(row, column)?));
            } else if nth == 0 {
                return Err(self.missing_default_error(&target));
            }
        }
        for (nth, price) in prices {
            let ticket_type = self
                .parsed_prices
                .ticket_types
                .get(nth)
                .filter(|_| matches!(target, PriceTarget::Category(_)))
                .cloned();
            let (line, text) = (row.line, self.table.row_text(row));
            self.parsed_prices.lines.push(PriceLine { line, text, of: target.clone(), ticket_type, price });
        }
        Ok(())
    }

    fn row_target(&mut self, row: &Row) -> Result<PriceTarget, ImportError> {
        let found = match (self.layout.row_name(row), self.previous_target.take()) {
            // Reuse the previous row's name, because a cell merged across a category's ticket types is saved
            // in its first row only.
            (("", _), Some(above)) if self.layout.ticket_type_column.is_some() => above,
            (("", _), _) => return Err(ImportError::new(Cause::NoName, &[&self.table.row_text(row)])),
            ((name, role), _) => self.reader.plan_names.find(name, role)?,
        };
        Ok(self.previous_target.insert(found).clone())
    }

    /// Returns the index of the ticket type that the row names, or 0 for the default type.
    fn row_ticket_type_index(&mut self, row: &Row, target: &PriceTarget) -> Result<usize, ImportError> {
        let Some(column) = self.layout.ticket_type_column else { return Ok(0) };
        let (name, types) = (row.cell(column.index), &mut self.parsed_prices.ticket_types);
        let known = types.iter().position(|known| normalize_name(known) == normalize_name(name));
        match (target, known) {
            (PriceTarget::Seat(_), _) if name.is_empty() => Ok(0),
            (PriceTarget::Seat(_), _) => Err(seat_with_types_error(target)),
            (_, Some(nth)) => Ok(nth),
            _ if name.is_empty() => Err(ImportError::new(Cause::NoType, &[&target.name()])),
            _ if types.len() == MAX_TICKET_TYPES => {
                Err(ImportError::new(Cause::TooManyTypes, &[&MAX_TICKET_TYPES]))
            }
            _ => {
                types.push(name.to_owned());
                Ok(types.len() - 1)
            }
        }
    }

    fn parse_price(&self, row: &Row, column: &Column<'_>) -> Result<Money, ImportError> {
        let PriceReader { hints, plan_currency: of_plan, .. } = self.reader;
        let (before, number, after) = amount::split_amount(row.cell(column.index))?;
        let mut signs =
            vec![before, after, self.layout.currency_column.map_or("", |column| row.cell(column.index))];
        signs.extend(self.currencies.iter().chain(&hints.currency).map(String::as_str));
        amount::parse_amount(number, &amount::resolve_currency(&signs, *of_plan)?, hints.decimal, self.unit)
    }

    /// Reports categories that lack a row for the default ticket type, in a table with one row per type.
    fn check_default_type_prices(&mut self) {
        let lacking = self
            .parsed_prices
            .lines
            .iter()
            .filter(|line| !self.priced_lines.contains_key(&(line.of.clone(), 0)));
        self.parsed_prices.errors = lacking
            .take(MAX_ERRORS)
            .map(|line| self.missing_default_error(&line.of).at_line(line.line))
            .collect();
    }

    /// Returns the error for a missing default price. The default ticket type is always on sale, so it needs
    /// one.
    fn missing_default_error(&self, target: &PriceTarget) -> ImportError {
        let default = self.parsed_prices.ticket_types.first().map_or("", String::as_str);
        ImportError::new(Cause::NoDefaultPrice, &[&target.noun(), &target.name(), &default])
    }
}

fn seat_with_types_error(seat: &PriceTarget) -> ImportError {
    ImportError::new(Cause::SeatWithTypes, &[&seat.name()])
}
