//! Detects which columns of a price table hold names, prices and ticket types. If that is ambiguous, the user
//! must choose.

use std::collections::HashSet;

use super::heading::{self, ColumnRole};
use super::table::PriceTable;
use super::{
    PlanNames, TableMapping, amount, bands, default_type, normalize_name, seats, uncategorised, unused,
};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::sheet::{Row, is_hangul};

pub(super) struct Column<'a> {
    pub(super) index: usize,
    /// The column's heading, which may be empty.
    pub(super) heading: &'a str,
    pub(super) role: ColumnRole,
    /// The column's non-empty cells, from the rows that name a category or seat of the plan.
    pub(super) cells: Vec<&'a str>,
}

impl Column<'_> {
    pub(super) fn is_numeric(&self) -> bool {
        self.cells.iter().any(|cell| amount::is_amount(cell))
    }

    /// Returns whether the heading fits a price column. A missing heading does, because headings are
    /// optional.
    fn has_price_heading(&self) -> bool {
        self.heading.is_empty()
            || self.role == ColumnRole::TicketTypePrice
            || heading::is_price_heading(self.heading)
    }

    /// Returns the column's non-empty cells in all rows.
    pub(super) fn values<'t>(&self, table: &'t PriceTable) -> impl Iterator<Item = &'t str> + use<'t> {
        let at = self.index;
        table.rows.iter().map(move |row| row.cell(at)).filter(|cell| !amount::is_blank(cell))
    }

    pub(super) fn heading_or_number(&self) -> String {
        if self.heading.is_empty() { (self.index + 1).to_string() } else { self.heading.to_owned() }
    }

    fn to_mapping_candidate(&self, field: MappingField) -> MappingCandidate {
        let example = || format!("{}, ...", self.cells.first().unwrap_or(&""));
        let label = if self.heading.is_empty() { example() } else { self.heading.to_owned() };
        MappingCandidate { field, value: (self.index + 1).to_string(), label }
    }
}

pub(super) fn table_columns<'a>(table: &'a PriceTable, names: &PlanNames) -> Vec<Column<'a>> {
    let mut rows: Vec<&Row> = table.rows.iter().filter(|row| row.names_category_or_seat(names)).collect();
    if rows.is_empty() {
        rows.extend(&table.rows);
    }
    let column = |at| {
        let heading = table.heading_row.as_ref().map_or("", |head| head.cell(at));
        let cells = rows.iter().map(|row| row.cell(at)).filter(|cell| !cell.is_empty()).collect();
        Column { index: at, heading, role: heading::heading_role(heading), cells }
    };
    let mut columns = Vec::from_iter((0..table.width).map(column));

    // A column for names that is empty throughout says nothing about the layout, except that rows lack their seats.
    let is_empty = |column: &Column<'_>| column.values(table).next().is_none();
    let has_rows = columns.iter().any(|column| column.role == ColumnRole::Row && !is_empty(column));
    for column in columns.iter_mut().filter(|column| is_empty(column)) {
        match column.role {
            ColumnRole::Category | ColumnRole::CategoryOrSeat | ColumnRole::Row => {
                column.role = ColumnRole::Note
            }
            ColumnRole::Seat if !has_rows => column.role = ColumnRole::Note,
            _ => {}
        }
    }

    seats::assign_roles(&mut columns);
    columns
}

type ColumnRefs<'a> = Vec<&'a Column<'a>>;

/// The answer that each price column is a band. It is not offered for reduced prices, which visitors could then not
/// choose.
fn headings_as_bands(columns: &[&Column<'_>]) -> Option<MappingCandidate> {
    let has_types =
        columns.iter().any(|column| heading::mentions(column.heading, heading::REDUCED_TYPE_WORDS));
    (!has_types || bands::split_headings(columns).is_some())
        .then(|| MappingCandidate::new(MappingField::BandColumns, bands::IN_HEADINGS, "all, as price bands"))
}

/// The columns of a price table that hold names, prices, ticket types and currencies.
pub(super) struct PriceLayout<'a> {
    pub(super) table: &'a PriceTable,
    pub(super) columns: &'a [Column<'a>],
    /// The columns of category or seat names. In each row, the first non-empty one is used.
    pub(super) name_columns: ColumnRefs<'a>,
    /// The price columns. If there are several, each is for one ticket type.
    pub(super) price_columns: ColumnRefs<'a>,
    /// The column that names the ticket type, in a table with one row per type.
    pub(super) ticket_type_column: Option<&'a Column<'a>>,
    /// The columns that together name a row's price band.
    pub(super) band_columns: ColumnRefs<'a>,
    /// Whether the headings of the price columns name bands.
    has_band_headings: bool,
    /// The column of row names, in a table that identifies seats by row and number.
    pub(super) row_column: Option<&'a Column<'a>>,
    pub(super) currency_column: Option<&'a Column<'a>>,
    /// The columns that the user chose to ignore.
    pub(super) ignored_columns: ColumnRefs<'a>,
}

/// The band and the ticket type that a price column's heading names. Either may be empty.
#[derive(Default, PartialEq, Eq, Hash)]
pub(super) struct PriceHeading {
    pub(super) band: String,
    pub(super) ticket_type: String,
}

impl<'a> PriceLayout<'a> {
    pub(super) fn detect(
        table: &'a PriceTable,
        columns: &'a [Column<'a>],
        names: &PlanNames,
        mapping: &TableMapping,
    ) -> Result<Self, ImportError> {
        let mut layout = Self {
            table,
            columns,
            name_columns: Vec::new(),
            price_columns: Vec::new(),
            ticket_type_column: None,
            band_columns: Vec::new(),
            has_band_headings: mapping.band_columns.iter().any(|wanted| wanted == bands::IN_HEADINGS),
            row_column: None,
            currency_column: None,
            ignored_columns: Vec::new(),
        };

        for wanted in mapping.ignore_columns.iter().filter(|wanted| unused::names_column(wanted)) {
            layout.ignored_columns.push(layout.find_chosen_column(MappingField::IgnoreColumns, wanted)?);
        }
        for wanted in mapping.band_columns.iter().filter(|wanted| *wanted != bands::IN_HEADINGS) {
            layout.band_columns.push(layout.find_chosen_column(MappingField::BandColumns, wanted)?);
        }
        if let Some(wanted) = mapping.name_column.as_ref().filter(|_| !names.is_empty()) {
            layout.name_columns.push(layout.find_chosen_column(MappingField::NameColumn, wanted)?);
        }
        if let Some(wanted) = &mapping.type_column {
            layout.ticket_type_column = Some(layout.find_chosen_column(MappingField::TypeColumn, wanted)?);
        }
        for wanted in &mapping.price_columns {
            layout.price_columns.push(layout.find_chosen_column(MappingField::PriceColumns, wanted)?);
        }

        // Find the band columns first, because the band `Standard` could be mistaken for a category, and `일반`
        // (standard) for a ticket type.
        layout.add_band_columns(|column| bands::has_band_names(column, table, names));

        if names.is_empty() {
            layout.find_types_without_categories();
        } else if layout.name_columns.is_empty() {
            layout.name_columns = layout.find_name_columns(names)?;
        }
        if layout.name_columns.iter().any(|column| column.role == ColumnRole::Seat) {
            layout.row_column =
                layout.unused_columns().into_iter().find(|column| column.role == ColumnRole::Row);
        }
        if layout.has_repeated_names() || !layout.band_columns.is_empty() {
            layout.add_band_columns(|column| bands::is_band_heading(column.heading));
        }

        if layout.price_columns.is_empty() {
            layout.price_columns = layout.find_price_columns()?;
            if let [column] = layout.price_columns[..]
                && unused::may_be_revenue(&layout, column)
            {
                let error = ImportError::new(Cause::PriceOrRevenue, &[&column.heading]);
                return Err(layout.ambiguity_error(MappingField::PriceColumns, error, &[column]));
            }
        }

        layout.ticket_type_column = layout.ticket_type_column.or_else(|| layout.find_ticket_type_column());
        if layout.ticket_type_column.is_some()
            && layout.price_headings()?.iter().any(|one| !one.ticket_type.is_empty())
        {
            let columns = &layout.price_columns;
            let single = columns.iter().map(|column| column.to_mapping_candidate(MappingField::PriceColumns));
            let candidates = layout
                .types_as_bands()
                .into_iter()
                .chain(single)
                .chain(headings_as_bands(columns).filter(|_| !layout.has_band_headings));
            let error = ImportError::new(Cause::OnePriceColumn, &[]).with_candidates(candidates.collect());
            return Err(error.at_line(layout.heading_line()));
        }

        let has_currencies = |column: &&Column<'_>| match column.role {
            ColumnRole::Currency => true,
            ColumnRole::Unknown => {
                !column.cells.is_empty()
                    && column.cells.iter().all(|cell| !amount::currency_codes(cell).is_empty())
            }
            _ => false,
        };
        layout.currency_column = layout.unused_columns().into_iter().find(has_currencies);
        Ok(layout)
    }

    pub(super) fn unused_columns(&self) -> ColumnRefs<'a> {
        let lists = [&self.name_columns, &self.price_columns, &self.band_columns, &self.ignored_columns];
        let singles = [self.ticket_type_column, self.row_column, self.currency_column];
        let used = || lists.into_iter().flatten().chain(singles.iter().flatten());
        let is_unused = |column: &&Column<'_>| {
            column.role != ColumnRole::Section && used().all(|used| used.index != column.index)
        };
        self.columns.iter().filter(is_unused).collect()
    }

    /// In a table without categories, finds the column of ticket types. Bands may then be the other headings.
    fn find_types_without_categories(&mut self) {
        let found = || self.unused_columns().into_iter().find(|column| uncategorised::has_types(column));
        self.ticket_type_column = self.ticket_type_column.or_else(found);
        let amounts = Vec::from_iter(self.unused_columns().into_iter().filter(|column| column.is_numeric()));
        let is_band_and_type = |one: &PriceHeading| {
            one.ticket_type.is_empty() || !heading::ticket_type_words(&one.ticket_type).is_empty()
        };
        self.has_band_headings |= self.price_columns.is_empty()
            && amounts.len() > 1
            && bands::split_headings(&amounts).is_some_and(|all| all.iter().all(is_band_and_type));
    }

    /// Offers to read the column of ticket types as price bands, if its cells could be either, like `일반` (standard).
    pub(super) fn types_as_bands(&self) -> Option<MappingCandidate> {
        let is_type =
            |cell: &&str| heading::ticket_type_words(cell).iter().any(|word| !bands::is_standard(word));
        let column = self.ticket_type_column.filter(|column| !column.cells.iter().any(is_type))?;
        let has_times = bands::is_band_heading(column.heading)
            || column.cells.iter().any(|cell| bands::mentions_band(cell));
        let label = format!("column `{}` names price bands", column.heading_or_number());
        (has_times || self.price_columns.len() > 1)
            .then(|| MappingCandidate::new(MappingField::BandColumns, column.index + 1, label))
    }

    fn add_band_columns(&mut self, is_band: impl Fn(&Column<'_>) -> bool) {
        let found = self.unused_columns().into_iter().filter(|column| is_band(column));
        self.band_columns.extend(found);
        self.band_columns.sort_by_key(|column| column.index);
    }

    /// Returns whether a category or seat has several rows in one band.
    pub(super) fn has_repeated_names(&self) -> bool {
        let mut seen = HashSet::new();
        !self.table.rows.iter().all(|row| {
            let others =
                self.band_columns.iter().chain(&self.row_column).map(|column| row.cell(column.index));
            seen.insert((normalize_name(self.row_name(row).0), Vec::from_iter(others)))
        })
    }

    pub(super) fn heading_line(&self) -> usize {
        self.table.heading_row.iter().chain(&self.table.rows).next().map_or(1, |row| row.line)
    }

    fn ambiguity_error(
        &self,
        field: MappingField,
        error: ImportError,
        choices: &[&Column<'_>],
    ) -> ImportError {
        let candidates = choices.iter().map(|column| column.to_mapping_candidate(field)).collect();
        error.with_candidates(candidates).at_line(self.heading_line())
    }

    /// Returns the unused column with the number or heading `wanted`.
    fn find_chosen_column(&self, field: MappingField, wanted: &str) -> Result<&'a Column<'a>, ImportError> {
        let unused = self.unused_columns();
        let folded_wanted = normalize_name(wanted);
        let number = wanted.parse().ok().filter(|number| (1..=self.columns.len()).contains(number));
        let is_match = |column: &&Column<'_>| match number {
            Some(number) => column.index + 1 == number,
            None => normalize_name(column.heading) == folded_wanted,
        };
        match Vec::from_iter(unused.iter().copied().filter(is_match))[..] {
            [one] => Ok(one),
            [] => {
                Err(self.ambiguity_error(field, ImportError::new(Cause::UnknownColumn, &[&wanted]), &unused))
            }
            ref several => {
                Err(self.ambiguity_error(field, ImportError::new(Cause::SameHeading, &[&wanted]), several))
            }
        }
    }

    fn find_name_columns(&self, names: &PlanNames) -> Result<ColumnRefs<'a>, ImportError> {
        let unused = self.unused_columns();
        let with = |roles: &[ColumnRole]| -> ColumnRefs<'a> {
            unused.iter().copied().filter(|column| roles.contains(&column.role)).collect()
        };
        let has_names = |column: &&Column<'_>| column.cells.iter().any(|cell| names.contains_name(cell));

        // Always keep seat columns, so that misspelt seats cause errors instead of pricing their whole
        // category.
        let mut seats = with(&[ColumnRole::Seat]);
        let mut found = with(&[ColumnRole::Category, ColumnRole::CategoryOrSeat]);
        found.retain(has_names);
        if found.is_empty() && !seats.iter().any(has_names) {
            found = with(&[ColumnRole::TicketType, ColumnRole::Note, ColumnRole::Unknown]);
            found.retain(has_names);
        }

        // Prefer non-numeric columns, because row numbers and amounts may equal seat ids.
        if found.iter().any(|column| !column.is_numeric()) {
            found.retain(|column| !column.is_numeric());
        }
        found.sort_by_key(|column| column.role != ColumnRole::Category);
        if matches!(found[..], [one, other, ..] if one.role != ColumnRole::Category || other.role == ColumnRole::Category)
        {
            return Err(self.ambiguity_error(
                MappingField::NameColumn,
                ImportError::new(Cause::WhichNames, &[]),
                &found,
            ));
        }

        seats.append(&mut found);
        if seats.is_empty() {
            // No cell matches a category or seat in the plan. Use the likeliest name column anyway, so that
            // each row reports an error.
            let likely = [
                with(&[ColumnRole::Category, ColumnRole::CategoryOrSeat]),
                with(&[ColumnRole::TicketType, ColumnRole::Unknown]),
            ]
            .concat();
            seats.extend(likely.into_iter().find(|column| !column.cells.is_empty()));
        }
        if seats.is_empty() {
            return Err(self.ambiguity_error(
                MappingField::NameColumn,
                ImportError::new(Cause::NoNameColumn, &[]),
                &unused,
            ));
        }
        Ok(seats)
    }

    fn find_price_columns(&self) -> Result<ColumnRefs<'a>, ImportError> {
        let unused = self.unused_columns();
        let columns_where = |keep: &dyn Fn(&Column<'_>) -> bool| -> ColumnRefs<'a> {
            unused.iter().copied().filter(|column| keep(column)).collect()
        };
        let any_numeric = |role| unused.iter().any(|column| column.role == role && column.is_numeric());
        let has_types = any_numeric(ColumnRole::TicketTypePrice);
        let has_price = any_numeric(ColumnRole::Price);

        let mut found = columns_where(&|column| match column.role {
            ColumnRole::TicketTypePrice => has_types,
            ColumnRole::Price => column.is_numeric() || !(has_price || has_types),
            ColumnRole::Unknown | ColumnRole::Category | ColumnRole::TicketType => column.is_numeric(),
            _ => false,
        });
        if found.is_empty() {
            // No cell is a valid amount. Use the likeliest price columns anyway, so that each row reports an
            // error.
            found = columns_where(&|column| {
                matches!(column.role, ColumnRole::Unknown | ColumnRole::TicketTypePrice)
                    && !column.cells.is_empty()
            });
        }

        let mut seen = HashSet::new();
        let mut is_new_type = |column: &&Column<'_>| {
            column.role == ColumnRole::TicketTypePrice
                && !bands::mentions_band(column.heading)
                && seen.insert(heading::ticket_type_words(column.heading))
        };

        match found[..] {
            [] => Err(self.ambiguity_error(
                MappingField::PriceColumns,
                ImportError::new(Cause::NoPriceColumn, &[]),
                &unused,
            )),
            [one] if one.role == ColumnRole::TicketType && heading::is_price_heading(one.heading) => {
                Ok(found)
            }
            [one] if matches!(one.role, ColumnRole::Category | ColumnRole::TicketType) => Err(self
                .ambiguity_error(
                    MappingField::PriceColumns,
                    ImportError::new(Cause::NoPriceColumn, &[]),
                    &unused,
                )),
            [one] if one.is_numeric() && !one.has_price_heading() => {
                let error = ImportError::new(Cause::UnknownPriceHeading, &[&one.heading]);
                Err(self.ambiguity_error(MappingField::PriceColumns, error, &found))
            }
            [_] => Ok(found),
            _ if self.has_band_headings => Ok(found),
            _ if found.iter().all(&mut is_new_type) => Ok(found),
            _ => Err(self.price_columns_error(&found)),
        }
    }

    fn price_columns_error(&self, found: &[&Column<'_>]) -> ImportError {
        let unheaded = found.iter().rfind(|column| column.heading.is_empty());
        let Some(row) =
            unheaded.and_then(|column| self.table.rows.iter().find(|row| !row.cell(column.index).is_empty()))
        else {
            // The first price column that the user chooses becomes the default ticket type, so list the likeliest
            // default first.
            let mut ranked = found.to_vec();
            ranked.sort_by_key(|column| default_type::rank(column.heading));
            let columns = ranked.iter().map(|column| column.to_mapping_candidate(MappingField::PriceColumns));
            let as_bands = headings_as_bands(found);
            let error = ImportError::new(Cause::WhichPrices, &[]);
            return error.with_candidates(columns.chain(as_bands).collect()).at_line(self.heading_line());
        };
        let error = ImportError::new(Cause::UnheadedAmounts, &[&self.table.row_text(row)]);
        self.ambiguity_error(MappingField::PriceColumns, error, found).at_line(row.line)
    }

    /// Finds the ticket type column. A heading `TicketType` may also mean the type of seat, so the cells are
    /// considered too.
    fn find_ticket_type_column(&self) -> Option<&'a Column<'a>> {
        let repeats = self.has_repeated_names();
        let is_type = |cell: &str| !heading::ticket_type_words(cell).is_empty();
        self.unused_columns().into_iter().find(|column| match column.role {
            ColumnRole::TicketType => {
                !column.cells.is_empty() && (repeats || column.values(self.table).any(is_type))
            }
            ColumnRole::Category | ColumnRole::CategoryOrSeat | ColumnRole::Unknown => {
                repeats && column.values(self.table).any(is_type)
            }
            _ => false,
        })
    }

    /// Returns a row's category or seat name, which may be empty, and the role of its column.
    pub(super) fn row_name<'r>(&self, row: &'r Row) -> (&'r str, ColumnRole) {
        let mut cells = self.name_columns.iter().map(|column| (row.cell(column.index), column.role));
        cells.find(|(name, _)| !name.is_empty()).unwrap_or(("", ColumnRole::CategoryOrSeat))
    }

    /// Returns the band and the ticket type of each price column.
    pub(super) fn price_headings(&self) -> Result<Vec<PriceHeading>, ImportError> {
        if self.has_band_headings {
            let whole = |band| PriceHeading { band, ticket_type: String::new() };
            let split = bands::split_headings(&self.price_columns);
            return Ok(split.unwrap_or_else(|| {
                bands::heading_names(&self.price_columns).into_iter().map(whole).collect()
            }));
        }
        if let [one] = self.price_columns[..]
            && (self.ticket_type_column.is_some() || one.role != ColumnRole::TicketTypePrice)
        {
            return Ok(vec![PriceHeading::default()]);
        }

        let mut types: Vec<String> = Vec::new();
        for column in &self.price_columns {
            let mut name = heading::ticket_type_name(column.heading);
            if name.is_empty() && types.is_empty() && !column.heading.is_empty() {
                name.push_str(if column.heading.contains(is_hangul) { "일반" } else { "Standard" });
            }
            if name.is_empty() || types.iter().any(|other| normalize_name(other) == normalize_name(&name)) {
                return Err(
                    ImportError::new(Cause::UnnamedType, &[&(column.index + 1)]).at_line(self.heading_line())
                );
            }
            types.push(name);
        }

        Ok(types.into_iter().map(|ticket_type| PriceHeading { band: String::new(), ticket_type }).collect())
    }
}
