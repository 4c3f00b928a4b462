//! Reads prices from a spreadsheet table. Anything ambiguous is rejected, because seats would be sold at a
//! wrong price before anybody noticed.

mod amount;
mod answers;
mod backslash;
mod bands;
mod columns;
mod default_type;
mod groups;
pub(crate) mod heading;
mod merge;
mod notation;
mod reader;
mod seats;
mod table;
mod uncategorised;
mod unit;
mod unused;

use std::collections::{BTreeSet, HashMap};
use std::fmt;

use serde::Serialize;
use usher_events::ids::SeatId;
use usher_events::plan::{Money, Plan};
use usher_events::text;

pub(super) use self::amount::AmountReading;
pub use self::amount::Decimal;
pub(crate) use self::bands::{is_band_name, mentions_band};
pub use self::groups::PlaceNames;
pub(crate) use self::groups::{PriceFile, PriceGroup};
use self::heading::ColumnRole;
pub(super) use self::merge::apply_prices;
pub(crate) use self::reader::MAX_BANDS;
pub use self::unit::Unit;
use super::cause::Cause;
use super::encoding::{Decoding, LegacyEncoding};
use super::files::{ImportError, MappingCandidate, MappingField, listed};
pub use super::halls::HallMapping;
use super::sheet;

/// Hints for parsing an ambiguous price table.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct PriceHints {
    /// Currency of the price table, if neither the table nor the plan specifies one.
    #[arg(long, value_name = "CODE", requires = "prices")]
    pub currency: Option<String>,
    /// Decimal separator, for ambiguous amounts such as 27.000.
    #[arg(long, requires = "prices")]
    pub decimal: Option<Decimal>,
}

/// The user's choice of encoding, sheets, columns and price unit, for tables where they cannot be detected. A column is
/// given by its heading, or by its number from 1.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct TableMapping {
    #[command(flatten)]
    pub hall: HallMapping,
    #[command(flatten)]
    pub decoding: Decoding,
    /// Sheet with the prices, in a workbook that has several.
    #[arg(long, value_name = "NAME", requires = "prices")]
    pub prices_sheet: Option<String>,
    /// Column with the categories or seats: its heading, or its number from 1. For a table without one, `none` prices
    /// all categories, and `only:NAME` one.
    #[arg(long, value_name = "COLUMN", requires = "prices")]
    pub name_column: Option<String>,
    /// Column with the prices. Repeat it for ticket types; the first is the default.
    #[arg(long = "price-column", value_name = "COLUMN", requires = "prices")]
    pub price_columns: Vec<String>,
    /// Column that names the ticket type, in a table with a row for each category and type.
    #[arg(long, value_name = "COLUMN", requires = "prices")]
    pub type_column: Option<String>,
    /// Name of the default ticket type, if the table has no adult or standard type.
    #[arg(long, value_name = "NAME", requires = "prices")]
    pub default_type: Option<String>,
    /// Column that names each row's price band, such as morning or weekend. Repeatable. `headings` makes each
    /// column of prices a band.
    #[arg(long = "band-column", value_name = "COLUMN", requires = "prices")]
    pub band_columns: Vec<String>,
    /// Name of the band with the standard prices.
    #[arg(long, value_name = "NAME", requires = "prices")]
    pub standard_band: Option<String>,
    /// Column of the price table to ignore. Repeatable. `comments` ignores a workbook's comments, and `line:7` the
    /// note or row in line 7.
    #[arg(long = "ignore-column", value_name = "COLUMN", requires = "prices")]
    pub ignore_columns: Vec<String>,
    /// Unit of the amounts. Required if the table mentions cents or thousands.
    #[arg(long, requires = "prices")]
    pub unit: Option<Unit>,
    /// The hall that a table with `Venue` or `Hall` columns is read for. Defaults to the plan's name.
    #[arg(skip)]
    pub place: PlaceNames,
}

impl TableMapping {
    /// Returns a copy that takes its hint for encodings from `zones`.
    pub(crate) fn in_zones<'a>(&self, zones: impl IntoIterator<Item = &'a str>) -> Self {
        Self { decoding: self.decoding.in_zones(zones), ..self.clone() }
    }
}

/// What a price applies to.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, utoipa::ToSchema)]
#[schema(as = Priced)]
#[serde(rename_all = "lowercase")]
pub(super) enum PriceTarget {
    Category(String),
    #[schema(value_type = String)]
    Seat(SeatId),
}

impl PriceTarget {
    fn name(&self) -> &str {
        match self {
            Self::Category(name) => name,
            Self::Seat(seat) => seat.as_str(),
        }
    }

    fn noun(&self) -> &'static str {
        if matches!(self, Self::Seat(_)) { "seat" } else { "category" }
    }

    fn fits_column(&self, column: ColumnRole) -> bool {
        !matches!(
            (self, column),
            (Self::Category(_), ColumnRole::Seat) | (Self::Seat(_), ColumnRole::Category)
        )
    }
}

impl fmt::Display for PriceTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} `{}`", self.noun(), self.name())
    }
}

/// A parsed price. A line of the table has one for each ticket type.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(super) struct PriceLine {
    /// Line number, from 1.
    line: usize,
    /// The line's cells, as written in the file.
    text: String,
    #[serde(flatten)]
    pub(super) of: PriceTarget,
    /// The ticket type that the price is for. Absent for a seat's price, and in a table without ticket types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ticket_type: Option<String>,
    /// The price band, such as `Morning`. Absent in a table without bands.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) band: Option<String>,
    pub(super) price: Money,
}

/// A plan's categories and seats, indexed by normalised name. Empty while reading a table that names none.
#[derive(Default)]
struct PlanNames {
    targets: HashMap<String, Vec<PriceTarget>>,
    category_list: String,
}

fn category_list(plan: &Plan) -> String {
    listed(plan.seating.categories.iter().map(|category| category.name.as_str()))
}

pub(crate) fn normalize_name(name: &str) -> String {
    let name = sheet::values::plain(name);
    let mut name = name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    text::normalize(&mut name);
    name
}

impl PlanNames {
    fn from_plan(plan: &Plan) -> Self {
        let categories = plan.seating.categories.iter().map(|one| PriceTarget::Category(one.name.clone()));
        let seats = plan.seating.seats().map(|seat| PriceTarget::Seat(seat.seat_guid.clone()));
        let mut names = HashMap::<_, Vec<_>>::new();
        for one in categories.chain(seats) {
            names.entry(normalize_name(one.name())).or_default().push(one);
        }
        Self { targets: names, category_list: category_list(plan) }
    }

    fn is_empty(&self) -> bool {
        self.targets.is_empty()
    }

    fn contains_name(&self, name: &str) -> bool {
        !name.is_empty() && self.targets.contains_key(&normalize_name(name))
    }

    /// Finds the category or seat called `name`. The column's role and the exact spelling matter only if
    /// several match.
    fn find(&self, name: &str, column: ColumnRole) -> Result<PriceTarget, ImportError> {
        let mut found: Vec<&PriceTarget> =
            self.targets.get(&normalize_name(name)).into_iter().flatten().collect();
        // A number matches only seats in a seat column and only categories in a category column, because seat 1 and
        // category 1 are unrelated. Any other name falls back to the other kind if the column's kind has no match.
        if name.bytes().all(|byte| byte.is_ascii_digit()) || found.iter().any(|one| one.fits_column(column)) {
            found.retain(|one| one.fits_column(column));
        }
        if found.iter().any(|one| one.name() == name) {
            found.retain(|one| one.name() == name);
        }
        match found[..] {
            [one] => Ok(one.clone()),
            [] => Err(ImportError::new(Cause::UnknownName, &[&name, &self.category_list])),
            [one, other, ..] => Err(ImportError::new(
                Cause::AmbiguousName,
                &[&name, &one.noun(), &one.name(), &other.noun(), &other.name()],
            )),
        }
    }
}

/// The prices that were parsed from a table, and the errors in its other lines.
#[derive(Default)]
pub(super) struct ParsedPrices {
    pub(super) lines: Vec<PriceLine>,
    /// The table's ticket types, the default first.
    ticket_types: Vec<String>,
    /// The indexes into `lines` of the standard prices.
    standard_lines: Vec<usize>,
    /// Each price band's name, and the indexes into `lines` of the prices that apply in that band.
    bands: Vec<(String, Vec<usize>)>,
    /// The line numbers of titles, totals and footnotes.
    pub(super) ignored_lines: Vec<usize>,
    pub(super) ignored_columns: Vec<String>,
    pub(super) errors: Vec<ImportError>,
    pub(super) encoding: Option<LegacyEncoding>,
    /// The groups of a table with `Venue` or `Hall` columns, and the one that was read.
    pub(super) groups: Vec<PriceGroup>,
    pub(super) group: Option<PriceGroup>,
}

impl ParsedPrices {
    fn from_error(error: ImportError) -> Self {
        Self { errors: vec![error], ..Self::default() }
    }
}

/// Returns a question whose answer is one of `names`.
fn choice_error<'a>(
    cause: Cause,
    field: MappingField,
    names: impl Iterator<Item = &'a String>,
) -> ImportError {
    let candidate = |name: &String| MappingCandidate { field, value: name.clone(), label: name.clone() };
    ImportError::new(cause, &[]).with_candidates(names.map(candidate).collect())
}

fn index_of_name(names: &[String], name: &str) -> Option<usize> {
    let name = normalize_name(name);
    names.iter().position(|known| normalize_name(known) == name)
}

pub(super) fn read(bytes: &[u8], plan: &Plan, hints: &PriceHints, mapping: &TableMapping) -> ParsedPrices {
    let file = match PriceFile::open(bytes, mapping) {
        Ok(file) => file,
        Err(error) => return ParsedPrices::from_error(error),
    };
    let groups = Vec::from_iter(file.groups().map(|(_, group)| group.clone()));

    let mut place = mapping.place.clone();
    let is_anywhere = place.hall.is_empty();
    place.hall.extend(is_anywhere.then(|| plan.seating.name.clone()));
    let only_group = || groups.first().filter(|_| is_anywhere && groups.len() == 1).cloned();
    let group = file.group_for(&place).or_else(only_group);

    let read = match &group {
        Some(group) => file.read(group, plan, hints, mapping, false),
        None => ParsedPrices::from_error(ImportError::new(Cause::NoRowsForHall, &[&plan.seating.name])),
    };
    ParsedPrices {
        encoding: file.encoding().cloned(),
        group: group.filter(|_| !groups.is_empty()),
        groups,
        ..read
    }
}

fn plan_currencies(plan: &Plan) -> BTreeSet<&str> {
    let details = &plan.details;
    let of_types = details.ticket_types.iter().flat_map(|one| one.category_prices.values());
    let prices = details.category_prices.values().chain(details.seat_prices.values()).chain(of_types);
    prices.map(|price| price.currency.as_str()).collect()
}

#[cfg(test)]
pub(crate) mod tests;
