//! What is understood of a plan's file and a table of its prices.

use std::collections::BTreeSet;
use std::fmt;

use serde::Serialize;
use usher_events::plan::{Plan, PlanError};
use usher_text::text_file;

use super::misplaced;
use super::prices::{self, Hints, Mapping, PriceLine, Reading};

/// The most faults that are told: nobody mends more by hand.
pub(super) const MOST_FAULTS: usize = 1_000;

/// The parsed plan and prices, and any errors.
#[derive(Debug, Default, Serialize, utoipa::ToSchema)]
#[schema(as = PlanCheckDocument)]
pub struct Understood {
    /// The plan, ready to add to an opening. Null if it has errors. Excludes the price table if that has errors.
    #[schema(value_type = Option<Object>, required = true)]
    pub(super) plan: Option<Plan>,
    /// Number of seats.
    seats: usize,
    /// The successfully parsed lines of the price table.
    pub(super) prices: Vec<PriceLine>,
    /// Line numbers of the price table's titles, totals and footnotes.
    pub(super) ignored_lines: Vec<usize>,
    /// Categories with seats that have no price.
    pub(super) unpriced: BTreeSet<String>,
    /// The first 1,000 errors; empty if the files are valid.
    pub(super) faults: Vec<Fault>,
}

/// The file that contains the error.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = CheckedFile)]
pub(super) enum File {
    Plan,
    Prices,
}

/// Error type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = FileFaultKind)]
pub(super) enum Kind {
    Plan,
    Encoding,
    Table,
    Name,
    Twice,
    Amount,
    Currency,
    Ambiguous,
    Column,
    Unit,
}

/// A request field that selects a column or unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MappingField)]
pub(super) enum Field {
    NameColumn,
    PriceColumns,
    TypeColumn,
    Unit,
}

impl Field {
    pub(super) fn flag(self) -> &'static str {
        match self {
            Self::NameColumn => "--name-column",
            Self::PriceColumns => "--price-column",
            Self::TypeColumn => "--type-column",
            Self::Unit => "--unit",
        }
    }
}

/// A possible column or unit. To choose it, repeat the request with `value` in `field`.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = MappingCandidate)]
pub(super) struct Candidate {
    pub(super) field: Field,
    /// A column's number from 1, or a unit.
    pub(super) value: String,
    /// The column's heading or first cell, or the unit's meaning.
    pub(super) label: String,
}

/// A validation error and its location.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = FileFault)]
pub(super) struct Fault {
    pub(super) file: File,
    pub(super) kind: Kind,
    /// Path within the plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) path: Option<String>,
    /// Line number in the price table, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) line: Option<usize>,
    pub(super) problem: String,
    /// Possible interpretations of an ambiguous amount.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) readings: Vec<Reading>,
    /// The columns or units to choose from.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) candidates: Vec<Candidate>,
}

impl Fault {
    pub(super) fn of_prices(kind: Kind, problem: impl Into<String>) -> Self {
        Self {
            file: File::Prices,
            kind,
            path: None,
            line: None,
            problem: problem.into(),
            readings: Vec::new(),
            candidates: Vec::new(),
        }
    }

    /// A fault that choosing one of the `candidates` resolves.
    pub(super) fn asking(kind: Kind, problem: &str, candidates: Vec<Candidate>) -> Self {
        let named: Vec<_> = candidates.iter().map(|one| format!("{} (`{}`)", one.value, one.label)).collect();
        let named =
            if named.is_empty() { String::new() } else { format!(". Candidates: {}", named.join(", ")) };
        Self { candidates, ..Self::of_prices(kind, format!("{problem}{named}")) }
    }

    pub(super) fn at(self, line: usize) -> Self {
        Self { line: Some(line), ..self }
    }

    fn of_plan(PlanError { path, problem }: PlanError) -> Self {
        Self { file: File::Plan, path: Some(path), ..Self::of_prices(Kind::Plan, problem) }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.path, self.line) {
            (Some(path), _) => write!(f, "{path}: {}", self.problem),
            (None, Some(line)) => write!(f, "line {line}: {}", self.problem),
            (None, None) => f.write_str(&self.problem),
        }
    }
}

impl Understood {
    /// Reads both files as they were saved.
    pub fn of(plan: Vec<u8>, table: Option<&[u8]>, hints: &Hints) -> Self {
        Self::mapped(plan, table, hints, &Mapping::default())
    }

    /// The same, with the table's columns and unit chosen.
    pub fn mapped(plan: Vec<u8>, table: Option<&[u8]>, hints: &Hints, mapping: &Mapping) -> Self {
        let mut plan = match read_plan(plan) {
            Ok(plan) => plan,
            Err(faults) => return Self { faults, ..Self::default() },
        };
        let mut read = table.map(|table| prices::read(table, &plan, hints, mapping)).unwrap_or_default();
        if table.is_some() && read.faults.is_empty() {
            match prices::put_into(plan.clone(), &read) {
                Ok(priced) => plan = priced,
                Err(fault) => read.faults.push(fault),
            }
        }
        let unpriced = plan.seating.seats().filter(|seat| {
            !plan.details.seat_prices.contains_key(&seat.seat_guid)
                && !plan.details.category_prices.contains_key(&seat.category)
        });
        let unpriced = unpriced.map(|seat| seat.category.clone()).collect();
        let prices::Read { lines: prices, ignored: ignored_lines, faults, .. } = read;
        Self {
            seats: plan.seating.seats().count(),
            plan: Some(plan),
            prices,
            ignored_lines,
            unpriced,
            faults,
        }
    }
}

fn read_plan(bytes: Vec<u8>) -> Result<Plan, Vec<Fault>> {
    let unread = |problem| vec![Fault { file: File::Plan, ..Fault::of_prices(Kind::Encoding, problem) }];
    let json = text_file::decode(bytes).map_err(unread)?;
    let mut faults = misplaced::faults(&json);
    match Plan::read(&json) {
        Ok(plan) if faults.is_empty() => return Ok(plan),
        Ok(_) => {}
        Err(others) => faults.extend(others),
    }
    Err(faults.into_iter().take(MOST_FAULTS).map(Fault::of_plan).collect())
}
