//! Which columns hold names, prices and ticket types. Where several could, the user chooses.

use std::collections::HashSet;

use super::heading::{self, Role};
use super::table::Table;
use super::unit::{self, Unit};
use super::{Mapping, Names, amount, folded};
use crate::cause::Cause;
use crate::files::{Candidate, Fault, Field};
use crate::sheet::{Row, is_hangul};

pub(super) struct Column<'a> {
    pub(super) at: usize,
    /// May be empty.
    pub(super) heading: &'a str,
    pub(super) role: Role,
    /// Its filled cells, in the rows that name something of the plan.
    cells: Vec<&'a str>,
}

impl Column<'_> {
    fn is_numeric(&self) -> bool {
        self.cells.iter().any(|cell| amount::is_amount(cell))
    }

    /// Headings are optional.
    fn has_price_heading(&self) -> bool {
        self.heading.is_empty() || self.role == Role::TypePrice || heading::names_prices(self.heading)
    }

    fn candidate(&self, field: Field) -> Candidate {
        let example = || format!("{}, ...", self.cells.first().unwrap_or(&""));
        let label = if self.heading.is_empty() { example() } else { self.heading.to_owned() };
        Candidate { field, value: (self.at + 1).to_string(), label }
    }
}

pub(super) fn all<'a>(table: &'a Table, names: &Names) -> Vec<Column<'a>> {
    let mut rows: Vec<&Row> = table.rows.iter().filter(|row| row.is_named(names)).collect();
    if rows.is_empty() {
        rows.extend(&table.rows);
    }
    let column = |at| {
        let heading = table.head.as_ref().map_or("", |head| head.cell(at));
        let cells = rows.iter().map(|row| row.cell(at)).filter(|cell| !cell.is_empty()).collect();
        Column { at, heading, role: heading::role(heading), cells }
    };
    (0..table.width).map(column).collect()
}

type Several<'a> = Vec<&'a Column<'a>>;

/// The columns that matter.
pub(super) struct Layout<'a> {
    table: &'a Table,
    columns: &'a [Column<'a>],
    /// In each row, the first that is filled counts.
    pub(super) names: Several<'a>,
    /// Several are ticket types.
    pub(super) prices: Several<'a>,
    /// Names the ticket type, in a table with a row for each.
    pub(super) ticket_type: Option<&'a Column<'a>>,
    pub(super) currency: Option<&'a Column<'a>>,
}

impl<'a> Layout<'a> {
    pub(super) fn of(
        table: &'a Table,
        columns: &'a [Column<'a>],
        names: &Names,
        mapping: &Mapping,
    ) -> Result<Self, Fault> {
        let mut layout =
            Self { table, columns, names: Vec::new(), prices: Vec::new(), ticket_type: None, currency: None };
        if let Some(wanted) = &mapping.name_column {
            layout.names.push(layout.chosen(Field::NameColumn, wanted)?);
        }
        if let Some(wanted) = &mapping.type_column {
            layout.ticket_type = Some(layout.chosen(Field::TypeColumn, wanted)?);
        }
        for wanted in &mapping.price_columns {
            layout.prices.push(layout.chosen(Field::PriceColumns, wanted)?);
        }
        if layout.names.is_empty() {
            layout.names = layout.find_names(names)?;
        }
        if layout.prices.is_empty() {
            layout.prices = layout.find_prices()?;
        }
        layout.ticket_type = layout.ticket_type.or_else(|| layout.find_ticket_type());
        if layout.ticket_type.is_some() && layout.prices.len() > 1 {
            let fault = Fault::new(Cause::OnePriceColumn, &[]);
            return Err(layout.ask(Field::PriceColumns, fault, &layout.prices));
        }
        let has_currencies = |column: &&Column<'_>| match column.role {
            Role::Currency => true,
            Role::Unknown => {
                !column.cells.is_empty() && column.cells.iter().all(|cell| !amount::codes(cell).is_empty())
            }
            _ => false,
        };
        layout.currency = layout.unused().into_iter().find(has_currencies);
        Ok(layout)
    }

    fn unused(&self) -> Several<'a> {
        let used = || self.names.iter().chain(&self.prices).chain(&self.ticket_type);
        self.columns.iter().filter(|column| used().all(|used| used.at != column.at)).collect()
    }

    fn line(&self) -> usize {
        self.table.head.iter().chain(&self.table.rows).next().map_or(1, |row| row.line)
    }

    fn ask(&self, field: Field, fault: Fault, among: &[&Column<'_>]) -> Fault {
        let candidates = among.iter().map(|column| column.candidate(field)).collect();
        fault.among(candidates).at(self.line())
    }

    /// The column with this number or heading.
    fn chosen(&self, field: Field, wanted: &str) -> Result<&'a Column<'a>, Fault> {
        let (unused, folded_wanted) = (self.unused(), folded(wanted));
        let number = wanted.parse().ok().filter(|number| (1..=self.columns.len()).contains(number));
        let is_meant = |column: &&Column<'_>| match number {
            Some(number) => column.at + 1 == number,
            None => folded(column.heading) == folded_wanted,
        };
        match Vec::from_iter(unused.iter().copied().filter(is_meant))[..] {
            [one] => Ok(one),
            [] => Err(self.ask(field, Fault::new(Cause::UnknownColumn, &[&wanted]), &unused)),
            ref several => Err(self.ask(field, Fault::new(Cause::SameHeading, &[&wanted]), several)),
        }
    }

    fn find_names(&self, names: &Names) -> Result<Several<'a>, Fault> {
        let unused = self.unused();
        let with = |roles: &[Role]| -> Several<'a> {
            unused.iter().copied().filter(|column| roles.contains(&column.role)).collect()
        };
        let has_names = |column: &&Column<'_>| column.cells.iter().any(|cell| names.has(cell));
        // A column of misspelt seats must fail, not leave its prices to their categories.
        let mut seats = with(&[Role::Seat]);
        let mut found = with(&[Role::Category, Role::Name]);
        found.retain(has_names);
        if found.is_empty() && !seats.iter().any(has_names) {
            found = with(&[Role::Type, Role::Note, Role::Unknown]);
            found.retain(has_names);
        }
        // Row numbers and amounts may equal the ids of seats.
        if found.iter().any(|column| !column.is_numeric()) {
            found.retain(|column| !column.is_numeric());
        }
        found.sort_by_key(|column| column.role != Role::Category);
        if matches!(found[..], [one, other, ..] if one.role != Role::Category || other.role == Role::Category)
        {
            return Err(self.ask(Field::NameColumn, Fault::new(Cause::WhichNames, &[]), &found));
        }
        seats.append(&mut found);
        if seats.is_empty() {
            // No name is right. Each row will say so.
            let likely = [with(&[Role::Category, Role::Name]), with(&[Role::Type, Role::Unknown])].concat();
            seats.extend(likely.into_iter().find(|column| !column.cells.is_empty()));
        }
        if seats.is_empty() {
            return Err(self.ask(Field::NameColumn, Fault::new(Cause::NoNameColumn, &[]), &unused));
        }
        Ok(seats)
    }

    fn find_prices(&self) -> Result<Several<'a>, Fault> {
        let unused = self.unused();
        let those = |keep: &dyn Fn(&Column<'_>) -> bool| -> Several<'a> {
            unused.iter().copied().filter(|column| keep(column)).collect()
        };
        let any_numeric = |role| unused.iter().any(|column| column.role == role && column.is_numeric());
        let (has_types, has_price) = (any_numeric(Role::TypePrice), any_numeric(Role::Price));
        let mut found = those(&|column| match column.role {
            Role::TypePrice => has_types,
            Role::Price => column.is_numeric() || !(has_price || has_types),
            Role::Unknown | Role::Category | Role::Type => column.is_numeric(),
            _ => false,
        });
        if found.is_empty() {
            // No amount is right. Each row will say so.
            found = those(&|column| {
                matches!(column.role, Role::Unknown | Role::TypePrice) && !column.cells.is_empty()
            });
        }
        let mut seen = HashSet::new();
        let mut is_new_type = |column: &&Column<'_>| {
            column.role == Role::TypePrice && seen.insert(heading::type_words(column.heading))
        };
        match found[..] {
            [] => Err(self.ask(Field::PriceColumns, Fault::new(Cause::NoPriceColumn, &[]), &unused)),
            [one] if one.role == Role::Type && heading::names_prices(one.heading) => Ok(found),
            [one] if matches!(one.role, Role::Category | Role::Type) => {
                Err(self.ask(Field::PriceColumns, Fault::new(Cause::NoPriceColumn, &[]), &unused))
            }
            [one] if one.is_numeric() && !one.has_price_heading() => {
                let fault = Fault::new(Cause::UnknownPriceHeading, &[&one.heading]);
                Err(self.ask(Field::PriceColumns, fault, &found))
            }
            [_] => Ok(found),
            _ if found.iter().all(&mut is_new_type) => Ok(found),
            _ => Err(self.ask_for_prices(&found)),
        }
    }

    fn ask_for_prices(&self, found: &[&Column<'_>]) -> Fault {
        let unheaded = found.iter().rfind(|column| column.heading.is_empty());
        let Some(row) =
            unheaded.and_then(|column| self.table.rows.iter().find(|row| !row.cell(column.at).is_empty()))
        else {
            let fault = Fault::new(Cause::WhichPrices, &[]);
            return self.ask(Field::PriceColumns, fault, found);
        };
        let fault = Fault::new(Cause::UnheadedAmounts, &[&self.table.text(row)]);
        self.ask(Field::PriceColumns, fault, found).at(row.line)
    }

    /// `Type` may as well be a type of seat, so the cells decide too.
    fn find_ticket_type(&self) -> Option<&'a Column<'a>> {
        let mut seen = HashSet::new();
        let repeats = !self.table.rows.iter().all(|row| seen.insert(folded(self.name(row).0)));
        let is_type = |cell: &&str| !heading::type_words(cell).is_empty();
        self.unused().into_iter().find(|column| match column.role {
            Role::Type => !column.cells.is_empty() && (repeats || column.cells.iter().any(is_type)),
            Role::Category | Role::Name | Role::Unknown => {
                repeats && column.cells.first().is_some_and(is_type)
            }
            _ => false,
        })
    }

    /// A row's category or seat, which may be empty, and the role of its column.
    pub(super) fn name<'r>(&self, row: &'r Row) -> (&'r str, Role) {
        let mut cells = self.names.iter().map(|column| (row.cell(column.at), column.role));
        cells.find(|(name, _)| !name.is_empty()).unwrap_or(("", Role::Name))
    }

    /// The ticket type of each column of prices. Empty for a single column that names none.
    pub(super) fn column_types(&self) -> Result<Vec<String>, Fault> {
        if self.ticket_type.is_some() || matches!(self.prices[..], [one] if one.role != Role::TypePrice) {
            return Ok(Vec::new());
        }
        let mut types: Vec<String> = Vec::new();
        for column in &self.prices {
            let mut name = heading::type_name(column.heading);
            if name.is_empty() && types.is_empty() && !column.heading.is_empty() {
                name.push_str(if column.heading.contains(is_hangul) { "일반" } else { "Standard" });
            }
            if name.is_empty() || types.iter().any(|other| folded(other) == folded(&name)) {
                return Err(Fault::new(Cause::UnnamedType, &[&(column.at + 1)]).at(self.line()));
            }
            types.push(name);
        }
        Ok(types)
    }

    /// The currency signs in the headings of prices, in titles and in footnotes.
    pub(super) fn currencies(&self) -> Vec<String> {
        let of_notes = self.table.notes.iter().filter_map(|note| {
            if note.is_heading {
                heading::currency(&note.text)
            } else {
                heading::declared_currency(&note.text)
            }
        });
        let mut signs: Vec<_> = self
            .prices
            .iter()
            .filter_map(|column| heading::currency(column.heading))
            .chain(of_notes)
            .collect();
        signs.sort();
        signs.dedup();
        signs
    }

    /// The unit that was `chosen`. Without one, major units, unless the table mentions another.
    pub(super) fn unit(&self, chosen: Option<Unit>) -> Result<Unit, Fault> {
        let headed: Vec<_> =
            self.prices.iter().filter_map(|column| unit::in_heading(column.heading)).collect();
        if let Some([(_, one), (_, other)]) = headed.array_windows().find(|[one, other]| one.0 != other.0) {
            return Err(Fault::new(Cause::MixedUnits, &[one, other]).at(self.line()));
        }
        if let Some(unit) = chosen {
            return Ok(unit);
        }
        let of_notes = self.table.notes.iter().filter_map(|note| {
            let mention =
                if note.is_heading { unit::in_heading(&note.text) } else { unit::in_note(&note.text) };
            Some((mention?, note.line))
        });
        let beside = self.unused().into_iter().filter(|column| column.role == Role::Unknown);
        let beside = beside.filter_map(|column| unit::in_note(column.cells.first()?));
        let mut mentions =
            headed.into_iter().chain(beside).map(|mention| (mention, self.line())).chain(of_notes);
        let Some(((likely, text), line)) = mentions.next() else { return Ok(Unit::Major) };
        let likely = likely.ok_or_else(|| Fault::new(Cause::UnsupportedUnit, &[&text]).at(line))?;
        // `x100` may multiply or divide.
        let units = [Some(likely), (text == "100").then_some(Unit::Minor), Some(Unit::Major)];
        let candidates = units.into_iter().flatten().map(Unit::described).map(|(value, label)| Candidate {
            field: Field::Unit,
            value: value.to_owned(),
            label: label.to_owned(),
        });
        Err(Fault::new(Cause::WhichUnit, &[&text]).among(candidates.collect()).at(line))
    }

    /// `Prime,19,50` must not cost 19, unless the next column is known to hold numbers.
    pub(super) fn check_commas(&self, row: &Row) -> Result<(), Fault> {
        let is_wider = self.table.head.as_ref().is_some_and(|head| row.len() > head.len());
        for column in self.prices.iter().filter(|_| self.table.separator == b',') {
            let (amount, next) = (row.cell(column.at), row.cell(column.at + 1));
            let may_go_on = amount.ends_with(|c: char| c.is_ascii_digit())
                && !amount.contains(',')
                && next.starts_with(|c: char| c.is_ascii_digit())
                && amount::is_amount(&format!("{amount},{next}"));
            let is_text = |column: &Column<'_>| matches!(column.role, Role::Note | Role::Currency);
            let is_stray = self.columns.get(column.at + 1).is_some_and(is_text) && !amount.contains('.');
            if may_go_on && (is_wider || is_stray || next.starts_with("00")) {
                return Err(Fault::new(Cause::UnquotedComma, &[&amount, &next]));
            }
        }
        Ok(())
    }
}
