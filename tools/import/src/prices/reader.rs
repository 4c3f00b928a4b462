//! Reads the rows of a table as prices.

use std::collections::{HashMap, HashSet};

use usher_events::plan::{Money, Plan};

use super::backslash::Backslash;
use super::columns::{self, Column, PriceHeading, PriceLayout};
use super::groups::TableSource;
use super::heading::ColumnRole;
use super::seats::SeatIndex;
use super::table::PriceTable;
use super::{
    ParsedPrices, PlanNames, PriceHints, PriceLine, PriceTarget, TableMapping, Unit, amount, bands,
    default_type, index_of_name, uncategorised, unused,
};
use crate::cause::Cause;
use crate::files::{ImportError, MAX_ERRORS};
use crate::sheet::Row;

/// Maximum number of ticket types, the same as a plan may have.
const MAX_TICKET_TYPES: usize = 20;
pub(crate) const MAX_BANDS: usize = 50;
/// The limit on the number of bands times the number of seat prices, because each band stores a copy of all seat
/// prices.
const MAX_PRICES_IN_BANDS: usize = 1_000_000;
/// Limits the names of bands and ticket types, because every price stores a copy of them.
const MAX_NAME_CHARS: usize = 200;

#[derive(Clone, Copy)]
pub(super) struct PriceReader<'a> {
    pub(super) plan_names: &'a PlanNames,
    pub(super) seats: &'a SeatIndex<'a>,
    pub(super) plan: &'a Plan,
    pub(super) hints: &'a PriceHints,
    pub(super) mapping: &'a TableMapping,
    /// The currency of the plan's existing prices.
    pub(super) plan_currency: Option<&'a str>,
    pub(super) backslash: Backslash,
}

impl PriceReader<'_> {
    pub(super) fn read(&self, sheet: &TableSource<'_>) -> ParsedPrices {
        if !uncategorised::is_chosen(self.mapping) {
            let read = self.read_with_names(sheet).unwrap_or_else(ParsedPrices::from_error);
            if read.errors.is_empty() || self.mapping.name_column.is_some() {
                return read;
            }
            return uncategorised::read(self, sheet).unwrap_or(read);
        }
        let no_prices = || ParsedPrices::from_error(ImportError::new(Cause::NoPrices, &[]));
        uncategorised::read(self, sheet).unwrap_or_else(no_prices)
    }

    fn read_with_names(&self, sheet: &TableSource<'_>) -> Result<ParsedPrices, ImportError> {
        let table = PriceTable::read(sheet, self.plan_names, self.mapping)?;
        let columns = columns::table_columns(&table, self.plan_names);
        self.read_rows(&PriceLayout::detect(&table, &columns, self.plan_names, self.mapping)?, &[])
    }

    /// Reads the prices. Each row prices all `implied` categories, or the one that it names if there are none.
    pub(super) fn read_rows(
        &self,
        layout: &PriceLayout<'_>,
        implied: &[PriceTarget],
    ) -> Result<ParsedPrices, ImportError> {
        let table = layout.table;
        let parser = RowParser {
            reader: self,
            implied,
            unit: layout.unit(self.mapping.unit)?,
            currencies: layout.currencies(),
            headings: layout.price_headings()?,
            sign_of_cells: layout
                .price_columns
                .iter()
                .flat_map(|column| column.values(table))
                .find_map(currency_sign),
            layout,
        };
        let ignored_columns = unused::ignored_columns(layout, self.plan_names)?;

        let mut cells = parser.parse(false);
        // An empty band cell normally means the standard band. If that gives something two prices, the cell is
        // probably part of a merged cell, so parse again and repeat the band from the row above.
        if !layout.band_columns.is_empty()
            && cells.errors.iter().any(|error| error.cause == Cause::PricedTwice)
        {
            cells = Some(parser.parse(true)).filter(|filled| filled.errors.is_empty()).unwrap_or(cells);
        }

        let ignored_lines = table.notes.iter().map(|note| note.line).collect();
        let mut prices = ParsedPrices { ignored_lines, ignored_columns, ..cells.into_prices(self, table) };
        // Ask about notes last, so that nobody confirms them for a table that is then refused.
        if prices.errors.is_empty() {
            prices.errors = unused::note_questions(table, self.mapping);
        }
        Ok(prices)
    }
}

fn currency_sign(cell: &str) -> Option<String> {
    let spelled = amount::spelled_amount(cell);
    let (before, _, after) = amount::split_amount(spelled.as_deref().unwrap_or(cell)).ok()?;
    [before, after].into_iter().find(|sign| !sign.is_empty()).map(str::to_owned)
}

/// One cell of a price column.
struct PriceCell<'a> {
    row: &'a Row,
    target: PriceTarget,
    band: usize,
    /// The index of the price's ticket type, or `None` for the default type.
    ticket_type: Option<usize>,
    /// `None` if the cell says that this ticket type is not sold for the category or seat.
    price: Option<Money>,
}

/// The cells of a table, before the default ticket type and the standard band are known.
#[derive(Default)]
struct PriceCells<'a> {
    cells: Vec<PriceCell<'a>>,
    ticket_types: Vec<String>,
    bands: Vec<String>,
    /// The line of each cell, by its target, band and ticket type, for detecting duplicates.
    priced_lines: HashMap<(PriceTarget, usize, Option<usize>), usize>,
    errors: Vec<ImportError>,
}

/// Returns the index of `name`, after adding it if it is new. Returns `None` if there would be over `max` names.
fn intern(
    names: &mut Vec<String>,
    name: &str,
    index_of: fn(&[String], &str) -> Option<usize>,
    max: usize,
) -> Result<Option<usize>, ImportError> {
    if name.chars().nth(MAX_NAME_CHARS).is_some() {
        return Err(ImportError::new(Cause::BadName, &[&name, &MAX_NAME_CHARS]));
    }
    let known = names.iter().position(|known| known == name).or_else(|| index_of(names, name));
    if known.is_some() || names.len() >= max {
        return Ok(known);
    }
    names.push(name.to_owned());
    Ok(Some(names.len() - 1))
}

struct RowParser<'a> {
    reader: &'a PriceReader<'a>,
    layout: &'a PriceLayout<'a>,
    /// The categories that every row prices, in a table that names none.
    implied: &'a [PriceTarget],
    headings: Vec<PriceHeading>,
    unit: Unit,
    currencies: Vec<String>,
    /// The first currency sign found in any price cell. It supplies the currency for cells such as `Free` or `0`.
    sign_of_cells: Option<String>,
}

impl<'a> RowParser<'a> {
    fn parse(&self, repeats_bands: bool) -> PriceCells<'a> {
        let mut parsed = PriceCells::default();
        let mut previous = None;
        let mut type_above = "";
        let mut band = vec![""; self.layout.band_columns.len()];
        for row in &self.layout.table.rows {
            for (part, column) in band.iter_mut().zip(&self.layout.band_columns) {
                let cell = row.cell(column.index);
                if !(repeats_bands && cell.is_empty()) {
                    *part = if amount::is_blank(cell) { "" } else { cell };
                }
            }

            let added = if self.implied.is_empty() {
                self.row_target(row, previous.take()).and_then(|target| {
                    let target = previous.insert(target);
                    self.add_row(&mut parsed, row, target, &band, self.row_ticket_type(row, target)?)
                })
            } else {
                self.add_to_implied(&mut parsed, row, &band, &mut type_above)
            };

            parsed.errors.extend(added.err().map(|error| error.at_line(row.line)));
            if parsed.errors.len() == MAX_ERRORS {
                break;
            }
        }
        parsed
    }

    /// Adds a row of a table without categories to each implied category.
    fn add_to_implied(
        &self,
        parsed: &mut PriceCells<'a>,
        row: &'a Row,
        band: &[&str],
        type_above: &mut &'a str,
    ) -> Result<(), ImportError> {
        let cell = self.layout.ticket_type_column.map(|column| row.cell(column.index));
        // A type that is merged across its bands is saved in its first row only.
        if band.is_empty() || cell != Some("") {
            *type_above = cell.unwrap_or_default();
        }
        if cell.is_some() && type_above.is_empty() {
            return Err(ImportError::new(Cause::NoType, &[&self.implied[0].name()]));
        }
        let own = bands::split_name(type_above);
        let band = [band, &[own.band.as_str()]].concat();
        let ticket_type = cell.map(|_| own.ticket_type.as_str());
        self.implied.iter().try_for_each(|target| self.add_row(parsed, row, target, &band, ticket_type))
    }

    fn add_row(
        &self,
        parsed: &mut PriceCells<'a>,
        row: &'a Row,
        target: &PriceTarget,
        band: &[&str],
        row_type: Option<&str>,
    ) -> Result<(), ImportError> {
        self.layout.reject_unquoted_decimal_comma(row)?;
        // A cell that is no amount comes before a missing currency, because no answer can make the table readable.
        for cell in self.layout.price_columns.iter().map(|column| row.spanning_cell(column.index)) {
            if !amount::is_blank(cell) {
                amount::split_amount(amount::spelled_amount(cell).as_deref().unwrap_or(cell))?;
            }
        }

        let is_seat = matches!(target, PriceTarget::Seat(_));
        let seat_prices = self.layout.table.rows.len() + self.reader.plan.details.seat_prices.len();
        let max_bands = (MAX_PRICES_IN_BANDS / seat_prices).clamp(1, MAX_BANDS);
        let mut cells: Vec<PriceCell<'a>> = Vec::new();

        for (column, heading) in self.layout.price_columns.iter().zip(&self.headings) {
            let parts = band.iter().copied().chain([heading.band.as_str()]).filter(|part| !part.is_empty());
            let band =
                intern(&mut parsed.bands, &Vec::from_iter(parts).join(" "), bands::index_of, max_bands)?
                    .ok_or_else(|| ImportError::new(Cause::TooManyBands, &[&max_bands]))?;
            let ticket_type = match row_type.unwrap_or(&heading.ticket_type) {
                "" => None,
                name => Some(
                    intern(&mut parsed.ticket_types, name, index_of_name, MAX_TICKET_TYPES)?
                        .ok_or_else(|| ImportError::new(Cause::TooManyTypes, &[&MAX_TICKET_TYPES]))?,
                ),
            };

            if let Some(before) = parsed.priced_lines.insert((target.clone(), band, ticket_type), row.line) {
                return Err(ImportError::new(Cause::PricedTwice, &[&target.noun(), &target.name(), &before]));
            }

            let cell = row.spanning_cell(column.index);
            let is_unsold = ticket_type.is_some() && amount::is_blank(cell);
            let price = if is_unsold { None } else { Some(self.parse_price(row, column)?) };
            let differs =
                |other: &PriceCell<'_>| other.band == band && other.price.is_some() && other.price != price;
            if is_seat && !cell.is_empty() && (is_unsold || cells.iter().any(differs)) {
                return Err(seat_with_types_error(target));
            }
            cells.push(PriceCell { row, target: target.clone(), band, ticket_type, price });
        }

        parsed.cells.append(&mut cells);
        Ok(())
    }

    fn row_target(&self, row: &Row, above: Option<PriceTarget>) -> Result<PriceTarget, ImportError> {
        let PriceLayout { table, columns, ticket_type_column, band_columns, row_column, .. } = self.layout;
        let seat_row = row_column.map_or("", |column| row.cell(column.index));
        match (self.layout.row_name(row), above) {
            ((seat, ColumnRole::Seat), _) if !seat_row.is_empty() => {
                let sections = columns.iter().filter(|column| column.role == ColumnRole::Section);
                let sections = Vec::from_iter(sections.map(|column| row.cell(column.index)));
                self.reader.seats.find(&sections, seat_row, seat)
            }
            _ if !seat_row.is_empty() => Err(ImportError::new(Cause::RowPrice, &[&seat_row])),
            // Reuse the previous row's name, because a cell merged across a category's ticket types or bands is
            // saved in its first row only.
            (("", _), Some(above)) if ticket_type_column.is_some() || !band_columns.is_empty() => Ok(above),
            (("", _), _) => Err(ImportError::new(Cause::NoName, &[&table.row_text(row)])),
            ((name, role), _) => self.reader.plan_names.find(name, role),
        }
    }

    /// Returns the ticket type that the row names, in a table with a column of types.
    fn row_ticket_type<'r>(
        &self,
        row: &'r Row,
        target: &PriceTarget,
    ) -> Result<Option<&'r str>, ImportError> {
        match (target, self.layout.ticket_type_column.map(|column| row.cell(column.index))) {
            (_, None) | (PriceTarget::Seat(_), Some("")) => Ok(None),
            (PriceTarget::Seat(_), Some(_)) => Err(seat_with_types_error(target)),
            (PriceTarget::Category(name), Some("")) => Err(ImportError::new(Cause::NoType, &[name])),
            (PriceTarget::Category(_), name) => Ok(name),
        }
    }

    fn parse_price(&self, row: &Row, column: &Column<'_>) -> Result<Money, ImportError> {
        let PriceReader { hints, plan_currency, backslash, .. } = self.reader;
        let cell = row.spanning_cell(column.index);
        let spelled = amount::spelled_amount(cell);
        let (before, number, after) = amount::split_amount(spelled.as_deref().unwrap_or(cell))?;
        let mut signs =
            vec![before, after, self.layout.currency_column.map_or("", |column| row.cell(column.index))];
        signs.extend(self.currencies.iter().chain(&hints.currency).map(String::as_str));
        signs.extend(self.sign_of_cells.as_deref().filter(|_| number == "0"));
        backslash.resolve(&mut signs, *plan_currency)?;

        let unit = if spelled.is_some() { Unit::Major } else { self.unit };
        amount::parse_amount(number, &amount::resolve_currency(&signs, *plan_currency)?, hints.decimal, unit)
    }
}

impl PriceCells<'_> {
    fn into_prices(mut self, reader: &PriceReader<'_>, table: &PriceTable) -> ParsedPrices {
        let mut prices = ParsedPrices { errors: std::mem::take(&mut self.errors), ..ParsedPrices::default() };
        if prices.errors.is_empty() {
            prices.errors =
                self.arrange(reader, &mut prices.standard_lines, &mut prices.bands).err().unwrap_or_default();
        }
        let line = |cell: &PriceCell<'_>| {
            let ticket_type = cell.ticket_type.filter(|_| matches!(cell.target, PriceTarget::Category(_)));
            Some(PriceLine {
                line: cell.row.line,
                text: table.row_text(cell.row),
                of: cell.target.clone(),
                ticket_type: ticket_type.map(|at| self.ticket_types[at].clone()),
                band: Some(self.bands[cell.band].clone()).filter(|name| !name.is_empty()),
                price: cell.price.clone()?,
            })
        };
        prices.lines = self.cells.iter().filter_map(line).collect();
        ParsedPrices { ticket_types: self.ticket_types, ..prices }
    }

    /// Puts the default ticket type first. Fills `standard_lines` with the indexes of the standard prices, and
    /// `band_lines` with each price band's name and the indexes of the prices that apply in it.
    fn arrange(
        &mut self,
        reader: &PriceReader<'_>,
        standard_lines: &mut Vec<usize>,
        band_lines: &mut Vec<(String, Vec<usize>)>,
    ) -> Result<(), Vec<ImportError>> {
        if !self.ticket_types.is_empty() {
            let default = default_type::choose(reader, &self.ticket_types, self.is_first_type_dearest());
            self.make_default(default.map_err(|error| vec![error])?);
        }

        let is_valid = |is_standard: &[bool]| self.lines_in(is_standard, None).is_ok();
        let is_standard =
            bands::find_standard(&self.bands, reader.mapping.standard_band.as_deref(), is_valid)
                .map_err(|error| vec![error])?;
        *standard_lines = self.lines_in(&is_standard, None)?;

        // Leave out the standard band if it has a name such as `Standard`, because the schedule import already takes
        // that name to mean the plan's own prices.
        let is_listed = |&(band, name): &(usize, &String)| !(is_standard[band] && bands::is_implicit(name));
        for (band, name) in self.bands.iter().enumerate().filter(is_listed) {
            band_lines.push((
                name.clone(),
                self.lines_in(&is_standard, Some(band).filter(|at| !is_standard[*at]))?,
            ));
        }
        Ok(())
    }

    fn is_first_type_dearest(&self) -> bool {
        let amount = |cell: &PriceCell<'_>| cell.price.as_ref().map(|price| price.amount);
        let firsts = self.cells.iter().filter(|cell| cell.ticket_type.unwrap_or(0) == 0);
        let firsts: HashMap<_, _> = firsts.map(|cell| ((&cell.target, cell.band), amount(cell))).collect();
        self.cells
            .iter()
            .all(|cell| firsts.get(&(&cell.target, cell.band)).is_none_or(|first| *first >= amount(cell)))
    }

    fn make_default(&mut self, default: usize) {
        self.ticket_types[..=default].rotate_right(1);
        for at in self.cells.iter_mut().filter_map(|cell| cell.ticket_type.as_mut()) {
            *at = if *at == default { 0 } else { *at + usize::from(*at < default) };
        }
        // A seat can have only one price, so keep the one in the default type's column.
        self.cells.retain(|cell| {
            matches!(cell.target, PriceTarget::Category(_)) || cell.ticket_type.unwrap_or(0) == 0
        });
    }

    /// Returns the prices that apply in `band`: its own, plus the standard prices that it does not override. The
    /// result has indexes into the list of cells that have a price.
    fn lines_in(&self, is_standard: &[bool], band: Option<usize>) -> Result<Vec<usize>, Vec<ImportError>> {
        let mut applying = HashMap::<_, &PriceCell<'_>>::new();
        let own = self.cells.iter().filter(|cell| Some(cell.band) == band);
        for cell in self.cells.iter().filter(|cell| is_standard[cell.band]).chain(own) {
            let replaced = applying.insert((&cell.target, cell.ticket_type.unwrap_or(0)), cell);
            if let Some(before) = replaced.filter(|_| is_standard[cell.band]) {
                let values: [&dyn std::fmt::Display; 3] =
                    [&cell.target.noun(), &cell.target.name(), &before.row.line];
                let cause =
                    if before.band == cell.band { Cause::PricedTwice } else { Cause::TwoStandardPrices };
                return Err(vec![ImportError::new(cause, &values).at_line(cell.row.line)]);
            }
        }

        let applies = |cell: &PriceCell<'_>| {
            applying
                .get(&(&cell.target, cell.ticket_type.unwrap_or(0)))
                .is_some_and(|one| one.band == cell.band)
        };
        // The default ticket type is always on sale, so it needs a price.
        let mut reported = HashSet::new();
        let lacking = self.cells.iter().filter(|cell| {
            applies(cell)
                && applying.get(&(&cell.target, 0)).is_none_or(|default| default.price.is_none())
                && reported.insert(&cell.target)
        });
        let errors = Vec::from_iter(lacking.take(MAX_ERRORS).map(|PriceCell { target, row, .. }| {
            let default = &self.ticket_types[0];
            ImportError::new(Cause::NoDefaultPrice, &[&target.noun(), &target.name(), default])
                .at_line(row.line)
        }));
        if !errors.is_empty() {
            return Err(errors);
        }

        let priced = self.cells.iter().filter(|cell| cell.price.is_some()).enumerate();
        Ok(priced.filter(|(_, cell)| applies(cell)).map(|(at, _)| at).collect())
    }
}

fn seat_with_types_error(seat: &PriceTarget) -> ImportError {
    ImportError::new(Cause::SeatWithTypes, &[&seat.name()])
}
