//! Reads the rows of a table as prices.

use std::collections::HashMap;

use usher_events::plan::Money;

use super::columns::{self, Column, Layout};
use super::table::Table;
use super::{Hints, Mapping, Names, PriceLine, Priced, Read, Unit, amount, folded};
use crate::cause::Cause;
use crate::files::{Fault, MOST_FAULTS};
use crate::sheet::{Row, Sheet};

/// As many as a plan may have.
const MOST_TYPES: usize = 20;

pub(super) struct Reader<'a> {
    pub(super) names: Names,
    pub(super) hints: &'a Hints,
    pub(super) mapping: &'a Mapping,
    /// The currency of the prices that the plan has already.
    pub(super) of_plan: Option<&'a str>,
}

impl Reader<'_> {
    pub(super) fn read(&self, sheet: &Sheet) -> Read {
        self.read_rows(sheet).unwrap_or_else(Read::failed)
    }

    fn read_rows(&self, sheet: &Sheet) -> Result<Read, Fault> {
        let table = Table::read(sheet, &self.names)?;
        let columns = columns::all(&table, &self.names);
        let layout = Layout::of(&table, &columns, &self.names, self.mapping)?;
        let ignored = table.notes.iter().map(|note| note.line).collect();
        let mut rows = Rows {
            reader: self,
            table: &table,
            unit: layout.unit(self.mapping.unit)?,
            currencies: layout.currencies(),
            read: Read { types: layout.column_types()?, ignored, ..Read::default() },
            layout,
            above: None,
            seen: HashMap::new(),
        };
        for row in &table.rows {
            if let Err(fault) = rows.add(row) {
                rows.read.faults.push(fault.at(row.line));
            }
            if rows.read.faults.len() == MOST_FAULTS {
                break;
            }
        }
        if rows.read.faults.is_empty() {
            rows.check_defaults();
        }
        Ok(rows.read)
    }
}

/// The state of reading one table.
struct Rows<'a> {
    reader: &'a Reader<'a>,
    table: &'a Table,
    layout: Layout<'a>,
    unit: Unit,
    currencies: Vec<String>,
    /// What the previous row priced.
    above: Option<Priced>,
    /// The line of each name and ticket type.
    seen: HashMap<(Priced, usize), usize>,
    read: Read,
}

impl Rows<'_> {
    fn add(&mut self, row: &Row) -> Result<(), Fault> {
        let of = self.priced(row)?;
        self.layout.check_commas(row)?;
        let first = self.row_type(row, &of)?;
        if let Some(before) = self.seen.insert((of.clone(), first), row.line) {
            return Err(Fault::new(Cause::PricedTwice, &[&of.noun(), &of.name(), &before]));
        }
        let mut prices: Vec<(usize, Money)> = Vec::new();
        for (nth, column) in (first..).zip(&self.layout.prices) {
            let cell = row.cell(column.at);
            if matches!(of, Priced::Seat(_)) && nth > 0 {
                if !cell.is_empty()
                    && self.price(row, column).ok().as_ref() != prices.first().map(|(_, price)| price)
                {
                    return Err(one_price(&of));
                }
            } else if !amount::is_blank(cell) || self.read.types.is_empty() {
                prices.push((nth, self.price(row, column)?));
            } else if nth == 0 {
                return Err(self.no_default(&of));
            }
        }
        for (nth, price) in prices {
            let ticket_type = self.read.types.get(nth).filter(|_| matches!(of, Priced::Category(_))).cloned();
            let (line, text) = (row.line, self.table.text(row));
            self.read.lines.push(PriceLine { line, text, of: of.clone(), ticket_type, price });
        }
        Ok(())
    }

    fn priced(&mut self, row: &Row) -> Result<Priced, Fault> {
        let found = match (self.layout.name(row), self.above.take()) {
            // A cell that is merged across a category's ticket types is saved in the first row only.
            (("", _), Some(above)) if self.layout.ticket_type.is_some() => above,
            (("", _), _) => return Err(Fault::new(Cause::NoName, &[&self.table.text(row)])),
            ((name, role), _) => self.reader.names.find(name, role)?,
        };
        Ok(self.above.insert(found).clone())
    }

    /// The index of the ticket type that the row names, or 0.
    fn row_type(&mut self, row: &Row, of: &Priced) -> Result<usize, Fault> {
        let Some(column) = self.layout.ticket_type else { return Ok(0) };
        let (name, types) = (row.cell(column.at), &mut self.read.types);
        let known = types.iter().position(|known| folded(known) == folded(name));
        match (of, known) {
            (Priced::Seat(_), _) if name.is_empty() => Ok(0),
            (Priced::Seat(_), _) => Err(one_price(of)),
            (_, Some(nth)) => Ok(nth),
            _ if name.is_empty() => Err(Fault::new(Cause::NoType, &[&of.name()])),
            _ if types.len() == MOST_TYPES => Err(Fault::new(Cause::TooManyTypes, &[&MOST_TYPES])),
            _ => {
                types.push(name.to_owned());
                Ok(types.len() - 1)
            }
        }
    }

    fn price(&self, row: &Row, column: &Column<'_>) -> Result<Money, Fault> {
        let Reader { hints, of_plan, .. } = self.reader;
        let (before, number, after) = amount::parts(row.cell(column.at))?;
        let mut said = vec![before, after, self.layout.currency.map_or("", |column| row.cell(column.at))];
        said.extend(self.currencies.iter().chain(&hints.currency).map(String::as_str));
        amount::read(number, &amount::currency(&said, *of_plan)?, hints.decimal, self.unit)
    }

    /// With a row for each ticket type, a category may lack that of the default.
    fn check_defaults(&mut self) {
        let lacking = self.read.lines.iter().filter(|line| !self.seen.contains_key(&(line.of.clone(), 0)));
        self.read.faults =
            lacking.take(MOST_FAULTS).map(|line| self.no_default(&line.of).at(line.line)).collect();
    }

    /// Without a price, the default type would still be sold.
    fn no_default(&self, of: &Priced) -> Fault {
        let default = self.read.types.first().map_or("", String::as_str);
        Fault::new(Cause::NoDefaultPrice, &[&of.noun(), &of.name(), &default])
    }
}

fn one_price(seat: &Priced) -> Fault {
    Fault::new(Cause::SeatWithTypes, &[&seat.name()])
}
