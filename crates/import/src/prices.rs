//! Prices from a table, as spreadsheets save it. What can be read in two ways
//! is refused: a wrong price is sold before anybody sees it.

mod amount;
mod table;

use std::collections::{BTreeSet, HashMap};
use std::fmt;

use encoding_rs::{EUC_KR, WINDOWS_1252};
use serde::Serialize;
use usher_events::ids::SeatId;
use usher_events::plan::{Money, Plan};
use usher_events::text;
use usher_text::text_file;

pub use self::amount::Decimal;
pub(super) use self::amount::Reading;
use self::table::{Column, Row, Table};
use super::files::{Fault, Kind, MOST_FAULTS};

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

    fn may_stand_in(&self, column: Column) -> bool {
        !matches!((self, column), (Self::Category(_), Column::Seat) | (Self::Seat(_), Column::Category))
    }
}

impl fmt::Display for Priced {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Category(name) => write!(f, "category `{name}`"),
            Self::Seat(seat) => write!(f, "seat `{seat}`"),
        }
    }
}

/// A parsed line of the price table.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(super) struct PriceLine {
    /// Line number, from 1.
    line: usize,
    /// The line's cells, as written in the file.
    text: String,
    #[serde(flatten)]
    pub(super) of: Priced,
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
    fn find(&self, name: &str, column: Column) -> Result<Priced, Fault> {
        let mut found: Vec<&Priced> = self.0.get(&folded(name)).into_iter().flatten().collect();
        if found.iter().any(|one| one.may_stand_in(column)) {
            found.retain(|one| one.may_stand_in(column));
        }
        if found.iter().any(|one| one.name() == name) {
            found.retain(|one| one.name() == name);
        }
        let problem = match found[..] {
            [one] => return Ok(one.clone()),
            [] => format!("the plan has no category and no seat `{name}`"),
            [one, other, ..] => format!(
                "`{name}` can be {one} or {other}: use the exact spelling, under the heading `category` or \
                 `seat`"
            ),
        };
        Err(Fault::of_prices(Kind::Name, problem))
    }
}

type Read = (Vec<PriceLine>, Vec<Fault>);

/// The lines that are understood, and what is wrong with the others.
pub(super) fn read(bytes: &[u8], plan: &Plan, hints: &Hints) -> Read {
    let reader = Reader { names: Names::of(plan), hints, of_plan: currencies(plan).first().copied() };
    let unread = |problem| Fault::of_prices(Kind::Encoding, problem);
    match text_file::decode(bytes.to_vec()) {
        Ok(text) => reader.read(&text),
        // Excel's plain CSV has the encoding of its Windows. The plan's names show which that was.
        Err(text_file::NO_UTF_8) => {
            let tried = [EUC_KR, WINDOWS_1252].map(|encoding| reader.read(&encoding.decode(bytes).0));
            let best = tried.into_iter().min_by_key(|(lines, faults)| (lines.is_empty(), faults.len()));
            let (lines, mut faults) = best.unwrap_or_default();
            if faults.iter().any(|fault| fault.kind == Kind::Name) {
                faults.push(unread(
                    "this is not UTF-8, and was tried as Korean (CP949) and Western (Windows-1252): if \
                     names look wrong, save it as \"CSV UTF-8\"",
                ));
            }
            (lines, faults)
        }
        Err(problem) => (Vec::new(), vec![unread(problem)]),
    }
}

struct Reader<'a> {
    names: Names,
    hints: &'a Hints,
    /// The currency of the prices that the plan has already.
    of_plan: Option<&'a str>,
}

impl Reader<'_> {
    fn read(&self, text: &str) -> Read {
        let table = match Table::read(text, &self.names) {
            Ok(table) => table,
            Err(fault) => return (Vec::new(), vec![fault]),
        };
        let (mut lines, mut faults, mut seen) = (Vec::new(), Vec::new(), HashMap::new());
        for row in &table.rows {
            let line = self.line(&table, row).and_then(|line| match seen.insert(line.of.clone(), row.line) {
                Some(before) => {
                    Err(Fault::of_prices(Kind::Twice, format!("{} is in line {before} too", line.of)))
                }
                None => Ok(line),
            });
            match line {
                Ok(line) => lines.push(line),
                Err(_) if faults.len() == MOST_FAULTS => break,
                Err(fault) => faults.push(fault.at(row.line)),
            }
        }
        (lines, faults)
    }

    fn line(&self, table: &Table, row: &Row) -> Result<PriceLine, Fault> {
        let entry = table.entry(row)?;
        let of = self.names.find(entry.name, entry.column)?;
        let (before, number, after) = amount::parts(entry.amount)?;
        let said =
            [before, after, entry.currency, &table.currency, self.hints.currency.as_deref().unwrap_or("")];
        let currency = amount::currency(&said, self.of_plan)?;
        let price = amount::read(number, &currency, self.hints.decimal)?;
        Ok(PriceLine { line: row.line, text: table.text(row), of, price })
    }
}

fn currencies(plan: &Plan) -> BTreeSet<&str> {
    let prices = plan.details.category_prices.values().chain(plan.details.seat_prices.values());
    prices.map(|price| price.currency.as_str()).collect()
}

/// The plan with these prices; those that the table does not name stay.
pub(super) fn put_into(mut plan: Plan, lines: &[PriceLine]) -> Result<Plan, Fault> {
    for PriceLine { of, price, .. } in lines {
        match of.clone() {
            Priced::Category(name) => plan.details.category_prices.insert(name, price.clone()),
            Priced::Seat(seat) => plan.details.seat_prices.insert(seat, price.clone()),
        };
    }
    if let [one, other, ..] = Vec::from_iter(currencies(&plan))[..] {
        return Err(Fault::of_prices(
            Kind::Currency,
            format!("the hall would have prices in {one} and in {other}"),
        ));
    }
    plan.check().map_err(|fault| Fault::of_prices(Kind::Plan, fault.to_string()))?;
    Ok(plan)
}

#[cfg(test)]
mod tests;
