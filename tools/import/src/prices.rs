//! Prices from a table, as spreadsheets save it. What can be read in two ways
//! is refused: a wrong price is sold before anybody sees it.

mod amount;
mod columns;
pub(crate) mod heading;
mod merge;
mod reader;
mod table;
mod unit;

use std::collections::{BTreeSet, HashMap};
use std::fmt;

use encoding_rs::{EUC_KR, WINDOWS_1252};
use serde::Serialize;
use usher_events::ids::SeatId;
use usher_events::plan::{Money, Plan};
use usher_events::text;

pub use self::amount::Decimal;
pub(super) use self::amount::Reading;
use self::heading::Role;
pub(super) use self::merge::put_into;
use self::reader::Reader;
pub use self::unit::Unit;
use super::cause::Cause;
use super::files::{Fault, Field, Kind};
pub use super::halls::HallMapping;
use super::sheet::{self, Content, Sheet, is_hangul};

/// Hints for parsing an ambiguous price table.
#[derive(Debug, Default, clap::Args)]
pub struct Hints {
    /// Currency of the price table, if neither the table nor the plan specifies one.
    #[arg(long, value_name = "CODE", requires = "prices")]
    pub currency: Option<String>,
    /// Decimal separator, for ambiguous amounts such as 27.000.
    #[arg(long, requires = "prices")]
    pub decimal: Option<Decimal>,
}

/// The sheets, columns and unit of the tables, where they are not evident. A column is given by its heading, or by its
/// number from 1.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct Mapping {
    #[command(flatten)]
    pub hall: HallMapping,
    /// Sheet with the prices, in a workbook that has several.
    #[arg(long, value_name = "NAME", requires = "prices")]
    pub prices_sheet: Option<String>,
    /// Column with the categories or seats: its heading, or its number from 1.
    #[arg(long, value_name = "COLUMN", requires = "prices")]
    pub name_column: Option<String>,
    /// Column with the prices. Repeat it for ticket types; the first is the default.
    #[arg(long = "price-column", value_name = "COLUMN", requires = "prices")]
    pub price_columns: Vec<String>,
    /// Column that names the ticket type, in a table with a row for each category and type.
    #[arg(long, value_name = "COLUMN", requires = "prices")]
    pub type_column: Option<String>,
    /// Unit of the amounts. Required if the table mentions cents or thousands.
    #[arg(long, requires = "prices")]
    pub unit: Option<Unit>,
}

/// What a price applies to.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum Priced {
    Category(String),
    #[schema(value_type = String)]
    Seat(SeatId),
}

impl Priced {
    fn name(&self) -> &str {
        match self {
            Self::Category(name) => name,
            Self::Seat(seat) => seat.as_str(),
        }
    }

    fn noun(&self) -> &'static str {
        if matches!(self, Self::Seat(_)) { "seat" } else { "category" }
    }

    fn may_stand_in(&self, column: Role) -> bool {
        !matches!((self, column), (Self::Category(_), Role::Seat) | (Self::Seat(_), Role::Category))
    }
}

impl fmt::Display for Priced {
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
    pub(super) of: Priced,
    /// Absent for a seat, and in a table without ticket types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ticket_type: Option<String>,
    pub(super) price: Money,
}

/// A plan's categories and seats, by how their names read.
struct Names(HashMap<String, Vec<Priced>>);

fn folded(name: &str) -> String {
    let mut name = name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    text::compose(&mut name);
    name
}

impl Names {
    fn of(plan: &Plan) -> Self {
        let categories = plan.seating.categories.iter().map(|one| Priced::Category(one.name.clone()));
        let seats = plan.seating.seats().map(|seat| Priced::Seat(seat.seat_guid.clone()));
        let mut names = HashMap::<_, Vec<_>>::new();
        for one in categories.chain(seats) {
            names.entry(folded(one.name())).or_default().push(one);
        }
        Self(names)
    }

    fn has(&self, name: &str) -> bool {
        !name.is_empty() && self.0.contains_key(&folded(name))
    }

    /// Heading and spelling decide only where a name could be several things.
    fn find(&self, name: &str, column: Role) -> Result<Priced, Fault> {
        let mut found: Vec<&Priced> = self.0.get(&folded(name)).into_iter().flatten().collect();
        if found.iter().any(|one| one.may_stand_in(column)) {
            found.retain(|one| one.may_stand_in(column));
        }
        if found.iter().any(|one| one.name() == name) {
            found.retain(|one| one.name() == name);
        }
        match found[..] {
            [one] => Ok(one.clone()),
            [] => Err(Fault::new(Cause::UnknownName, &[&name])),
            [one, other, ..] => Err(Fault::new(
                Cause::AmbiguousName,
                &[&name, &one.noun(), &one.name(), &other.noun(), &other.name()],
            )),
        }
    }
}

/// The prices that are understood, and what is wrong with the others.
#[derive(Default)]
pub(super) struct Read {
    pub(super) lines: Vec<PriceLine>,
    /// The table's ticket types, the default first.
    types: Vec<String>,
    /// The lines of titles, totals and footnotes.
    pub(super) ignored: Vec<usize>,
    pub(super) faults: Vec<Fault>,
}

impl Read {
    fn failed(fault: Fault) -> Self {
        Self { faults: vec![fault], ..Self::default() }
    }
}

pub(super) fn read(bytes: &[u8], plan: &Plan, hints: &Hints, mapping: &Mapping) -> Read {
    let reader =
        Reader { names: Names::of(plan), hints, mapping, of_plan: currencies(plan).first().copied() };
    match sheet::open(bytes, mapping.prices_sheet.as_deref(), Field::PricesSheet) {
        Ok(Content::Text(sheet)) => reader.read(&sheet),
        // The plan's names show which encoding it is.
        Ok(Content::Legacy) => {
            // Korean headings that are read as Western text would lose their unit and give no error.
            let encodings: &[_] = if is_korean(bytes) { &[EUC_KR] } else { &[WINDOWS_1252, EUC_KR] };
            let tried = encodings.iter().map(|encoding| reader.read(&Sheet::of(&encoding.decode(bytes).0)));
            let mut read =
                tried.min_by_key(|read| (read.lines.is_empty(), read.faults.len())).unwrap_or_default();
            if read.faults.iter().any(|fault| fault.kind == Kind::Name) {
                read.faults.push(Fault::new(Cause::TriedEncodings, &[]));
            }
            read
        }
        Err(fault) => Read::failed(fault),
    }
}

/// An accented letter may decode as one Korean syllable, but hardly as a word.
fn is_korean(bytes: &[u8]) -> bool {
    let (text, _, has_errors) = EUC_KR.decode(bytes);
    !has_errors && text.split(|c| !is_hangul(c)).any(|word| word == "원" || word.chars().count() > 1)
}

fn currencies(plan: &Plan) -> BTreeSet<&str> {
    let details = &plan.details;
    let of_types = details.ticket_types.iter().flat_map(|one| one.category_prices.values());
    let prices = details.category_prices.values().chain(details.seat_prices.values()).chain(of_types);
    prices.map(|price| price.currency.as_str()).collect()
}

#[cfg(test)]
pub(crate) mod tests;
