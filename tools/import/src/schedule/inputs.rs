//! Reads the files that `usher schedule import` is given: the schedule, halls and a price table.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::Arc;

use usher_events::plan::Plan;
use usher_events::prices::Prices;

use super::chain::VenueRows;
use super::shared_prices::PriceFileCache;
use super::size::check_name_lengths;
use super::{Hall, ScheduleError, ScheduleOptions, preview};
use crate::CheckError;
use crate::encoding::{LegacyEncoding, note_lines};
use crate::files::{ImportError, ImportResult};
use crate::prices::{PriceHints, TableMapping};

/// The files of `usher schedule import`.
#[derive(Debug, Clone, clap::Args)]
pub struct ImportFiles {
    /// Schedule (CSV or xlsx), with each showing's film, hall, date and start.
    pub(super) file: PathBuf,
    /// The rows to import, if they are a part of `file` that has been read already.
    #[arg(skip)]
    pub(super) rows: Option<Arc<VenueRows>>,
    /// Add a hall from a plan file, unless the opening already has it. NAME defaults to the file's name. Repeatable.
    #[arg(long = "hall", value_name = "[[VENUE/]NAME=]FILE")]
    pub(super) halls: Vec<HallFile>,
    /// Price table: the standard prices, and those of the schedule's bands. It can name halls in `Venue` and `Hall`
    /// columns. If its standard prices are not a hall's, add --new-standard, --one-off-prices or --bands-only.
    #[arg(long, value_name = "FILE")]
    pub(super) prices: Option<PathBuf>,
    #[arg(skip)]
    pub(super) price_file: PriceFileCache,
    #[command(flatten)]
    pub(super) options: ScheduleOptions,
    #[command(flatten, next_help_heading = "Reading halls and the price table")]
    pub(super) hints: PriceHints,
    #[command(flatten)]
    pub(super) mapping: TableMapping,
}

pub(super) fn read_file(file: &Path) -> Result<Vec<u8>, ScheduleError> {
    crate::read_file(file).map_err(|error| match error {
        CheckError::File(file, error) => ScheduleError::File(file, error),
        other => ScheduleError::Invalid(other.to_string()),
    })
}

/// A plan file, and the hall that it is for.
#[derive(Debug, Clone)]
pub(super) struct HallFile {
    pub(super) venue: Option<String>,
    /// Defaults to the name in the file, or else the file's own.
    pub(super) name: Option<String>,
    pub(super) path: PathBuf,
}

impl FromStr for HallFile {
    type Err = Infallible;

    /// Splits `VENUE/NAME=FILE`, unless the whole text names a file.
    fn from_str(argument: &str) -> Result<Self, Infallible> {
        let Some((name, path)) = argument.split_once('=').filter(|_| !Path::new(argument).exists()) else {
            return Ok(Self { venue: None, name: None, path: argument.into() });
        };
        let (venue, name) = name.split_once('/').map_or((None, name), |(venue, name)| (Some(venue), name));
        Ok(Self { venue: venue.map(str::to_owned), name: Some(name.to_owned()), path: path.into() })
    }
}

/// A note for each file so far that is not Unicode. Errors end with all of them, because one file's garbled names cause
/// errors in the others.
#[derive(Default)]
pub(super) struct EncodingNotes(BTreeSet<String>);

impl EncodingNotes {
    pub(super) fn add(&mut self, file: &Path, encoding: Option<&LegacyEncoding>) {
        self.0.extend(encoding.map(|encoding| encoding.note(file)));
    }

    pub(super) fn into_notes(self) -> impl Iterator<Item = String> {
        self.0.into_iter()
    }

    /// Returns the error for the `faults` of `file`.
    pub(super) fn error(&self, file: &Path, faults: Vec<ImportError>) -> ScheduleError {
        ScheduleError::Invalid(preview::errors(file, faults) + &note_lines(&self.0))
    }

    fn valid_plan(&mut self, result: &mut ImportResult, file: &Path) -> Result<Plan, ScheduleError> {
        self.add(file, result.plan_encoding.as_ref());
        let plan = result.plan.take().filter(|_| result.faults.is_empty());
        plan.ok_or_else(|| self.error(file, std::mem::take(&mut result.faults)))
    }
}

pub(super) fn read_hall(
    HallFile { venue, name, path }: &HallFile,
    mapping: &TableMapping,
    encodings: &mut EncodingNotes,
) -> Result<Plan, ScheduleError> {
    let mut mapping = mapping.clone();
    let stem = path.file_stem().map(|stem| stem.to_string_lossy().into_owned());
    mapping.hall.hall_name = mapping.hall.hall_name.or(stem);
    let mut result = ImportResult::read(&read_file(path)?, None, &PriceHints::default(), &mapping);
    let mut plan = encodings.valid_plan(&mut result, path)?;

    if let Some(name) = name {
        plan.seating.name.clone_from(name);
    }
    check_name_lengths(venue.iter().chain([&plan.seating.name]).map(String::as_str))
        .map_err(|error| ScheduleError::Invalid(format!("--hall: {error}")))?;
    Ok(plan)
}

pub(super) fn set_prices(plan: &mut Plan, prices: Prices) {
    let details = &mut plan.details;
    (details.category_prices, details.seat_prices, details.ticket_types) =
        (prices.category_prices, prices.seat_prices, prices.ticket_types);
}

impl Hall {
    pub(super) fn from_plan(name: &str, plan: &Plan) -> Self {
        let prices = plan.details.prices();
        let seats = || plan.seating.seats();
        let is_off_sale =
            |seat| plan.details.blocked.contains_key(seat) && !plan.details.opens_at.contains_key(seat);
        let unpriced = seats().filter(|seat| !is_off_sale(&seat.seat_guid)).filter(|seat| {
            !prices.seat_prices.contains_key(&seat.seat_guid)
                && !prices.category_prices.contains_key(&seat.category)
        });
        Self {
            plan: name.to_owned(),
            name: plan.seating.name.clone(),
            venue: None,
            venue_name: None,
            hall_name: None,
            categories: seats().map(|seat| seat.category.clone()).collect(),
            unpriced: unpriced.map(|seat| seat.category.clone()).collect(),
            seat_categories: seats()
                .filter(|seat| prices.seat_prices.contains_key(&seat.seat_guid))
                .map(|seat| (seat.seat_guid.clone(), seat.category.clone()))
                .collect(),
            prices,
            bands: BTreeMap::new(),
            price_group: Default::default(),
            remembered_bands: BTreeSet::new(),
            remembered_standard: None,
            is_new: false,
            stated: None,
            time_zone: None,
            region: None,
            origin: None,
            earlier_bands: Vec::new(),
            is_priced_by_table: false,
            inherited_facts: Default::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MAX_FILE_MB;
    use crate::sheet::BYTES_PER_MB;

    #[test]
    fn a_large_file_is_read_whole_or_refused_and_never_cut_off() {
        let (file, limit) = (tempfile::NamedTempFile::new().unwrap(), MAX_FILE_MB * BYTES_PER_MB);
        file.as_file().set_len(limit as u64).unwrap();
        assert_eq!(read_file(file.path()).unwrap().len(), limit);
        file.as_file().set_len(limit as u64 + 1).unwrap();
        assert!(read_file(file.path()).unwrap_err().to_string().contains("128 MB"));
    }
}
