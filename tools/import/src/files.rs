//! Reads a seating plan file and an optional price table, and reports the result or the errors.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::Serialize;
use usher_events::plan::{Plan, PlanError};
use usher_events::prices::Prices;
use usher_text::text_file::{self, DecodeError};

use super::cause::Cause;
use super::encoding::LegacyEncoding;
use super::halls::{self, IgnoredParts};
use super::misplaced;
use super::prices::{self, AmountReading, PriceGroup, PriceHints, PriceLine, TableMapping};
use super::sheet;

/// Maximum number of errors reported. Nobody would fix more by hand.
pub(super) const MAX_ERRORS: usize = 1_000;
/// Values in error messages are truncated to this many characters.
const MAX_VALUE_CHARS: usize = 200;

/// The parsed plan and prices, and any errors.
#[derive(Debug, Default, Serialize, utoipa::ToSchema)]
#[schema(as = PlanCheckDocument)]
pub struct ImportResult {
    /// The plan, ready to add to an opening. Null if it has errors. Excludes the price table if that has errors.
    #[schema(value_type = Option<Object>, required = true)]
    pub(super) plan: Option<Plan>,
    /// Number of seats.
    seats: usize,
    /// The successfully parsed lines of the price table.
    pub(super) prices: Vec<PriceLine>,
    /// Each price band's complete prices, by band name, usable as a showing's `prices`. The standard band's prices are
    /// in the plan.
    pub(super) bands: BTreeMap<String, Prices>,
    /// The venues and halls that have rows in the price table, if it has `Venue` or `Hall` columns.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub(super) price_groups: Vec<PriceGroup>,
    /// The one of those whose rows were read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) price_group: Option<PriceGroup>,
    /// Headings of the price table's columns that were ignored.
    pub(super) ignored_columns: Vec<String>,
    /// Line numbers of the price table's titles, totals and footnotes.
    pub(super) ignored_lines: Vec<usize>,
    /// The lines and columns that were ignored, if the hall was read from a table.
    pub(super) ignored_in_hall: IgnoredParts,
    /// Categories with seats that have no price.
    pub(super) unpriced: BTreeSet<String>,
    /// Present if the hall is a table that is not Unicode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) plan_encoding: Option<LegacyEncoding>,
    /// Present if the price table is not Unicode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) prices_encoding: Option<LegacyEncoding>,
    /// The first 1,000 errors; empty if the files are valid.
    pub(super) faults: Vec<ImportError>,
}

/// The file that contains the error.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = CheckedFile)]
pub(super) enum InputFile {
    Plan,
    Prices,
    Schedule,
}

/// The kind of error in a plan file or price table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = FileFaultKind)]
pub(super) enum ImportErrorKind {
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
    Sheet,
    Schedule,
}

/// A request field that selects a sheet, column or unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MappingField)]
pub(super) enum MappingField {
    NameColumn,
    PriceColumns,
    TypeColumn,
    DefaultType,
    BandColumns,
    StandardBand,
    IgnoreColumns,
    PlanMarks,
    Unit,
    PricesSheet,
    PlanSheet,
    PlanColumns,
    ScheduleSheet,
    ScheduleColumns,
    DateOrder,
    Year,
    NightTimes,
    RepeatedTimes,
    EmptyCells,
    KeepShowings,
    ChangeShowings,
    RemoveOmitted,
    ShopSetsPrices,
    SkipNotes,
    OnlyHall,
    OnlyDate,
    NewStandard,
    OneOffPrices,
    BandsOnly,
}

impl MappingField {
    pub(super) fn flag(self) -> &'static str {
        match self {
            Self::NameColumn => "--name-column",
            Self::PriceColumns => "--price-column",
            Self::TypeColumn => "--type-column",
            Self::DefaultType => "--default-type",
            Self::BandColumns => "--band-column",
            Self::StandardBand => "--standard-band",
            Self::IgnoreColumns => "--ignore-column",
            Self::PlanMarks => "--plan-mark",
            Self::Unit => "--unit",
            Self::PricesSheet => "--prices-sheet",
            Self::PlanSheet => "--plan-sheet",
            Self::PlanColumns => "--plan-column",
            Self::ScheduleSheet => "--sheet",
            Self::ScheduleColumns => "--column",
            Self::DateOrder => "--date-order",
            Self::Year => "--year",
            Self::NightTimes => "--night-times",
            Self::RepeatedTimes => "--repeated-times",
            Self::EmptyCells => "--empty-cells",
            Self::ShopSetsPrices => "--shop-sets-prices",
            Self::KeepShowings => "--keep",
            Self::ChangeShowings => "--change",
            Self::RemoveOmitted => "--remove-omitted",
            Self::SkipNotes => "--skip-note",
            Self::OnlyHall => "--only-hall",
            Self::OnlyDate => "--only-date",
            Self::NewStandard => "--new-standard",
            Self::OneOffPrices => "--one-off-prices",
            Self::BandsOnly => "--bands-only",
        }
    }
}

/// A possible sheet, column or unit. To choose it, repeat the request with `value` in `field`.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = MappingCandidate)]
pub(super) struct MappingCandidate {
    pub(super) field: MappingField,
    /// The value to send in `field`, such as a sheet name, a 1-based column number or a unit. If `field` is a list,
    /// append the value.
    pub(super) value: String,
    /// A description of the candidate: the column's heading or first cell, or the unit's meaning.
    pub(super) label: String,
}

impl MappingCandidate {
    pub(super) fn new(field: MappingField, value: impl fmt::Display, label: impl fmt::Display) -> Self {
        Self { field, value: value.to_string(), label: label.to_string() }
    }
}

/// A validation error and its location.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = FileFault)]
pub(super) struct ImportError {
    pub(super) file: InputFile,
    pub(super) kind: ImportErrorKind,
    pub(super) cause: Cause,
    /// The names and numbers that `problem` mentions, in order.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schema(value_type = Vec<String>)]
    pub(super) values: Box<[String]>,
    /// The error's location in the plan's JSON, such as `zones[0].rows[0]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) path: Option<String>,
    /// Line number in the table, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) line: Option<usize>,
    pub(super) problem: String,
    /// Possible interpretations of an ambiguous amount.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schema(value_type = Vec<AmountReading>)]
    pub(super) readings: Box<[AmountReading]>,
    /// The sheets, columns or units to choose from.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schema(value_type = Vec<MappingCandidate>)]
    pub(super) candidates: Box<[MappingCandidate]>,
}

impl ImportError {
    /// Creates an error attributed to the price table. Errors that arise while reading the plan are
    /// reassigned by the caller.
    pub(super) fn new(cause: Cause, values: &[&dyn fmt::Display]) -> Self {
        let values = Box::from_iter(values.iter().map(|value| crate::shorten(value, MAX_VALUE_CHARS)));
        Self {
            file: InputFile::Prices,
            kind: cause.kind(),
            cause,
            path: None,
            line: None,
            problem: cause.message(&values),
            values,
            readings: Box::default(),
            candidates: Box::default(),
        }
    }

    /// Adds the `candidates` from which the user can choose to resolve the error.
    pub(super) fn with_candidates(mut self, candidates: Vec<MappingCandidate>) -> Self {
        let named: Vec<_> = candidates.iter().map(|one| format!("{} (`{}`)", one.value, one.label)).collect();
        if !named.is_empty() {
            let stop = if self.problem.ends_with('?') { "" } else { "." };
            self.problem = format!("{}{stop} Candidates: {}", self.problem, named.join(", "));
        }
        Self { candidates: candidates.into(), ..self }
    }

    /// Returns the error without its candidates, and the candidates.
    pub(super) fn split_candidates(mut self) -> (Self, Vec<MappingCandidate>) {
        let candidates = std::mem::take(&mut self.candidates).into_vec();
        if !candidates.is_empty() {
            self.problem = self.cause.message(&self.values);
        }
        (self, candidates)
    }

    /// Returns whether no answer resolves the error, while starting from a template would. Halls have no template.
    pub(super) fn suggests_template(&self) -> bool {
        self.file != InputFile::Plan && self.candidates.is_empty() && self.cause.concerns_layout()
    }

    pub(super) fn at_line(self, line: usize) -> Self {
        Self { line: Some(line), ..self }
    }

    pub(super) fn from_plan_error(PlanError { path, problem }: PlanError) -> Self {
        let (cause, values) = Cause::from_plan_message(&problem);
        let values = values.into_iter().map(str::to_owned).collect();
        Self { path: Some(path), problem, values, ..Self::new(cause, &[]) }
    }
}

/// Lists the valid names for an error message, as many as fit into one of its values.
pub(super) fn listed<'a>(names: impl Iterator<Item = &'a str>) -> String {
    const MORE: &str = ", …";
    let mut names = BTreeSet::from_iter(names).into_iter();
    let mut list = names.next().unwrap_or("-").to_owned();
    for name in names {
        let longer = format!("{list}, {name}");
        if longer.chars().count() + MORE.len() > MAX_VALUE_CHARS {
            return list + MORE;
        }
        list = longer;
    }
    list
}

impl fmt::Display for ImportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.path, self.line) {
            (Some(path), _) => write!(f, "{path}: {}", self.problem),
            (None, Some(line)) => write!(f, "line {line}: {}", self.problem),
            (None, None) => f.write_str(&self.problem),
        }
    }
}

impl ImportResult {
    /// Reads a plan file and an optional price table from their raw bytes.
    pub fn read(plan: &[u8], table: Option<&[u8]>, hints: &PriceHints, mapping: &TableMapping) -> Self {
        let (hall, plan_encoding) = read_plan(plan, mapping, table == Some(plan));
        let (mut plan, ignored_in_hall) = match hall {
            Ok(read) => read,
            Err(mut faults) => {
                faults.iter_mut().for_each(|error| error.file = InputFile::Plan);
                return Self { plan_encoding, faults, ..Self::default() };
            }
        };

        let mut read = table.map(|table| prices::read(table, &plan, hints, mapping)).unwrap_or_default();
        let mut bands = BTreeMap::new();
        if table.is_some() && read.errors.is_empty() {
            match prices::apply_prices(&plan, &read) {
                Ok(priced) => (plan, bands) = priced,
                Err(error) => read.errors.push(error),
            }
        }

        let unpriced = plan.seating.seats().filter(|seat| {
            !plan.details.seat_prices.contains_key(&seat.seat_guid)
                && !plan.details.category_prices.contains_key(&seat.category)
        });
        let unpriced = unpriced.map(|seat| seat.category.clone()).collect();
        Self {
            seats: plan.seating.seats().count(),
            plan: Some(plan),
            prices: read.lines,
            bands,
            price_groups: read.groups,
            price_group: read.group,
            ignored_columns: read.ignored_columns,
            ignored_lines: read.ignored_lines,
            ignored_in_hall,
            unpriced,
            plan_encoding,
            prices_encoding: read.encoding,
            faults: read.errors,
        }
    }
}

type ReadHall = Result<(Plan, IgnoredParts), Vec<ImportError>>;

/// Also returns the encoding of a table with errors, because it may be their cause.
fn read_plan(
    bytes: &[u8],
    mapping: &TableMapping,
    is_price_table: bool,
) -> (ReadHall, Option<LegacyEncoding>) {
    if is_json_plan(bytes) {
        return (read_json(bytes).map(|plan| (plan, IgnoredParts::default())), None);
    }

    match sheet::open(bytes, mapping.hall.plan_sheet.as_deref(), MappingField::PlanSheet, mapping.decoding) {
        Ok(sheet) if sheet.is_json_list() => {
            (Err(vec![ImportError::new(Cause::Unsupported, &[&"JSON (array)"])]), None)
        }
        Ok(sheet) => (halls::read(&sheet, &mapping.hall, is_price_table), sheet.encoding),
        Err(error) => (Err(vec![error]), None),
    }
}

fn is_json_plan(bytes: &[u8]) -> bool {
    // Skip byte order marks and UTF-16's zero bytes before the first character.
    let first = bytes.iter().position(u8::is_ascii_graphic).map_or(&[][..], |at| &bytes[at..]);
    let has_seats = || bytes.array_windows().any(|text| text == b"\"seat_guid\":");
    (first.starts_with(b"{") && !first.starts_with(b"{\\rtf")) || (!bytes.starts_with(b"PK") && has_seats())
}

fn read_json(bytes: &[u8]) -> Result<Plan, Vec<ImportError>> {
    let json = text_file::decode(bytes).map_err(|error| {
        let cause = match error {
            DecodeError::Malformed(_) => Cause::JsonNotUnicode,
            DecodeError::NulCharacter => Cause::UnmarkedUtf16,
        };
        vec![ImportError::new(cause, &[])]
    })?;

    let mut faults = misplaced::find_errors(&json);
    match Plan::read(&json) {
        Err(_) if json.contains("\"subChart\"") => {
            return Err(vec![ImportError::new(Cause::Unsupported, &[&"seats.io JSON"])]);
        }
        Ok(plan) if faults.is_empty() => return Ok(plan),
        Ok(_) => {}
        Err(others) => faults.extend(others),
    }
    Err(faults.into_iter().take(MAX_ERRORS).map(ImportError::from_plan_error).collect())
}
