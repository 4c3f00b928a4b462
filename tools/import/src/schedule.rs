//! Reads a schedule of showings from CSV or xlsx, and compares it with an opening.
//!
//! [`ScheduleCheck::new`] changes nothing: it says what importing the file would do. The console calls it through
//! `POST /v1/schedule-checks`, and `usher schedule import` through [`OpeningContent`]. A file with any error or
//! open question is not imported at all.

pub mod blocks;
mod cells;
pub mod chain;
mod changes;
mod columns;
mod draft_facts;
mod facts;
mod films;
mod halls;
mod headings;
mod implied;
mod inputs;
mod known_bands;
pub mod later_weeks;
mod marks;
mod mistyped_bands;
mod names;
pub mod next_opening;
pub mod opening;
mod options;
pub mod other_openings;
mod overlaps;
pub mod prepared_halls;
mod preview;
pub mod programme_check;
pub mod repricing;
pub mod requests;
mod rows;
mod running_times;
mod shared_prices;
pub mod size;
mod skipped;
mod standard_changes;
mod standards;
pub mod template;
mod times;
mod warnings;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use serde::{Deserialize, Serialize};
use usher_events::calendar::business_day_at;
use usher_events::halls::ASSUMED_LENGTH_MS;
use usher_events::ids::SeatId;
use usher_events::limits::MAX_SHOWINGS;
use usher_events::plan::Titles;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::{Timestamp, rfc3339};
use usher_halls::StatedHall;

use self::changes::Comparison;
use self::columns::Columns;
use self::draft_facts::InheritedFacts;
pub use self::films::KnownFilm;
use self::headings::known_headings;
pub use self::inputs::ImportFiles;
use self::known_bands::KnownBand;
use self::marks::Mark;
pub use self::opening::{ImportTarget, OpeningContent, ScheduleError};
pub use self::options::ScheduleOptions;
use self::options::{DateOrder, EmptyCells, NightTimes, RepeatedTimes, SoldShowings};
use self::other_openings::OtherOpening;
use self::requests::PlannedRequest;
use self::skipped::SkippedLines;
use self::standard_changes::StandardChange;
pub use self::standard_changes::{ReplacedStandard, check_replaced_standards};
pub use self::template::{TemplateLanguage, Templates};
use self::warnings::Warning;
use crate::cause::Cause;
use crate::encoding::{Decoding, LegacyEncoding};
use crate::files::{ImportError, InputFile, MAX_ERRORS, MappingCandidate, MappingField};
use crate::prices::PriceGroup;
use crate::sheet::{self, BYTES_PER_MB, Sheet};

/// The maximum size of a schedule file: about a kilobyte for each of `MAX_SHOWINGS`.
const MAX_FILE_MB: usize = 5;
const MAX_COLUMNS: usize = 100;

/// The opening that a schedule is compared with.
#[derive(Debug, Default, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ScheduleProgramme)]
pub struct Programme {
    /// The opening's halls: one entry for each combination of plan and venue.
    #[serde(default)]
    halls: Vec<Hall>,
    /// The opening's showings, as `GET .../showings` lists them.
    #[serde(default)]
    showings: Vec<ScheduledShowing>,
    /// The number of booked and held seats of each showing that has any.
    #[serde(default)]
    sold: BTreeMap<String, u64>,
    /// The number of bookings of each showing in `sold`, for the questions about them.
    #[serde(default)]
    bookings: BTreeMap<String, u64>,
    /// True for the CLI's draft, which is not published, but needs all its halls and prices.
    #[serde(skip)]
    is_file: bool,
    /// True if the file and its price table are also for other openings.
    #[serde(skip)]
    is_in_chain: bool,
    /// True if halls and prices can still be added. Unknown halls are then accepted, and bands are returned by name
    /// instead of being resolved to prices.
    #[serde(default)]
    draft: bool,
    /// When the sale ends. Showings that start later get a warning.
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime)]
    closes_at: Option<Timestamp>,
    /// The other openings, including closed ones but no rehearsals. A showing may not overlap one of theirs.
    #[serde(default)]
    other_openings: Vec<OtherOpening>,
    /// The films that are on, as `GET /v1/films` lists them. A row gets the code and titles of the one that it names.
    #[serde(default)]
    films: Vec<KnownFilm>,
    /// True for a load test, whose showings occupy no hall.
    #[serde(default)]
    rehearsal: bool,
    /// The new names of venues, by id, including those at which the opening has no hall yet.
    #[serde(skip)]
    venue_names: BTreeMap<String, String>,
}

impl Programme {
    /// Returns the time zones of the halls, and then those of the showings.
    fn time_zones(&self) -> impl Iterator<Item = &str> {
        let of_showings = self.showings.iter().filter_map(|showing| showing.time_zone.as_ref());
        self.halls.iter().filter_map(Hall::time_zone).chain(of_showings).map(String::as_str)
    }

    fn is_published(&self) -> bool {
        !self.draft && !self.is_file
    }

    /// Standard prices can change only if they are known, and a hall's `stated` is optional in the API.
    fn knows_standards(&self) -> bool {
        self.is_file || (!self.draft && self.halls.iter().any(|hall| hall.stated.is_some()))
    }

    fn sold_seats(&self, showing: &ScheduledShowing) -> u64 {
        self.sold.get(&showing.showing).copied().unwrap_or(0)
    }

    fn has_hall(&self, name: &str) -> bool {
        let key = names::hall_key(name);
        self.halls.iter().any(|hall| hall.plan == name || hall.name_keys().any(|own| own == key))
    }

    fn has_venue(&self, name: &str) -> bool {
        let key = names::name_key(self.venue_id(name));
        self.halls.iter().flat_map(|hall| &hall.venue).any(|venue| names::name_key(venue) == key)
    }
}

/// A hall that a schedule can name.
#[derive(Debug, Clone, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ScheduleHall)]
struct Hall {
    /// The name of the hall's plan.
    #[schema(example = "hall-1")]
    plan: String,
    /// The hall's own name: its plan's `seating.name`.
    #[schema(example = "Hall 1")]
    name: String,
    venue: Option<String>,
    /// The venue's new name, if it has been renamed. A schedule may use either. Defaults to that in `stated`.
    venue_name: Option<String>,
    /// The hall's new name, likewise.
    hall_name: Option<String>,
    /// The plan's categories.
    #[serde(default)]
    categories: BTreeSet<String>,
    /// The categories with seats that the plan neither prices nor blocks.
    #[serde(default)]
    unpriced: BTreeSet<String>,
    /// The plan's prices.
    #[serde(default)]
    prices: Prices,
    /// The category of each seat that has a price of its own in the plan. One-off prices replace that price.
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, String>, required = false)]
    seat_categories: BTreeMap<SeatId, String>,
    /// The prices of each band, which override the plan's. The empty name stands for the standard prices. With
    /// `one_off_prices`, what they omit is not sold.
    #[serde(default)]
    bands: BTreeMap<String, Prices>,
    /// The rows of the price table that `bands` come from, as `POST /v1/plan-checks` names them.
    #[serde(default)]
    #[schema(required = false)]
    price_group: PriceGroup,
    /// The names of the `bands` that come from an earlier import. Using one gets a warning if the standard prices
    /// have changed since.
    #[serde(default)]
    remembered_bands: BTreeSet<String>,
    /// The standard prices at the time of that import.
    remembered_standard: Option<Prices>,
    /// True if the plan has yet to be added to the opening.
    #[serde(default)]
    is_new: bool,
    /// The hall as `GET .../halls` lists it. Without it, the standard prices are the plan's, and cannot change.
    stated: Option<StatedHall>,
    /// The hall's own time zone. In a draft, it overrides the `time_zone` of the options.
    time_zone: Option<String>,
    region: Option<String>,
    /// The opening that the hall is copied from.
    #[serde(skip)]
    origin: Option<String>,
    /// Its bands in that opening.
    #[serde(skip)]
    earlier_bands: Vec<KnownBand>,
    /// True if the plan had no prices, and has got the price table's.
    #[serde(skip)]
    is_priced_by_table: bool,
    /// What a draft has yet to state about the hall.
    #[serde(skip)]
    inherited_facts: InheritedFacts,
}

/// A showing, before or after an import.
#[derive(Debug, Clone, Serialize, Deserialize, utoipa::ToSchema)]
pub struct ScheduledShowing {
    #[schema(example = "hall-1-0302-1900")]
    showing: String,
    #[schema(example = "Paper Moons")]
    title: String,
    #[serde(default, deserialize_with = "films::limited_titles", skip_serializing_if = "Titles::is_empty")]
    #[schema(value_type = BTreeMap<String, String>, required = false)]
    titles: Titles,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-02T10:00:00Z")]
    starts_at: Timestamp,
    #[serde(default, with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime, example = "2036-03-02T12:00:00Z")]
    ends_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    time_zone: Option<String>,
    #[schema(example = "hall-1")]
    plan: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<String>,
    #[serde(default, skip_serializing_if = "Prices::is_empty")]
    #[schema(required = false)]
    prices: Prices,
    /// The price band; empty for the standard prices. Remove this field before sending the showing to an opening.
    #[serde(skip_serializing_if = "Option::is_none")]
    band: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    cancelled: bool,
    /// True if another showing may sell the seats that this one's plan blocks, at the same time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    shares_hall: bool,
    /// True if its sale has ended for good, so that it occupies only its booked and held seats.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    sale_ended: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    film_code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    age_rating: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    distributor: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    price_basis: Option<PriceBasis>,
    /// Defaults to the one in its hall's `stated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    import_mark: Option<String>,
}

impl ScheduledShowing {
    fn day(&self) -> jiff::civil::Date {
        business_day_at(self.starts_at, self.time_zone.as_deref())
    }

    /// For the console's draft, whose showings have only the name of their band.
    fn basis_by_band(&self) -> PriceBasis {
        self.band.clone().filter(|band| !band.is_empty()).map_or(PriceBasis::Standard, PriceBasis::Band)
    }

    /// Returns whether another showing may use the seats that this one does not occupy.
    fn is_shared(&self) -> bool {
        self.shares_hall || self.sale_ended
    }

    /// Returns whether the showing has no end, and starts too shortly before `at` to be over by then.
    fn is_probably_running_at(&self, at: Timestamp) -> bool {
        self.ends_at.is_none() && (0..ASSUMED_LENGTH_MS).contains(&at.ms_since(self.starts_at))
    }
}

/// The effect of importing a row. The row is skipped if it would change a showing that is kept for its buyers (`sold`),
/// if it would undo what staff have changed (`edited`), if its showing is `cancelled`, if its start is in the `past`, or
/// if `keep_showings` names its showing (`skipped`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = ScheduleChange)]
enum Change {
    New,
    Changed,
    Unchanged,
    Sold,
    Edited,
    Cancelled,
    Past,
    Skipped,
}

/// A row of the schedule, and the showing that it results in.
#[derive(Debug, Serialize, utoipa::ToSchema)]
struct ScheduleLine {
    /// Line number, from 1.
    line: usize,
    change: Change,
    /// The fields of `showing` that change.
    #[schema(value_type = Vec<String>, example = json!(["ends_at"]))]
    fields: Vec<&'static str>,
    showing: ScheduledShowing,
    /// The showing as the row would make it, if that affects booked or held seats, undoes a change by staff, or removes
    /// the film's code, age rating or distributor. Present whether or not the change is accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    proposed: Option<Box<ScheduledShowing>>,
    /// True if the showing keeps its own prices instead of getting the standard ones, because the file has no bands.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    keeps_own_prices: bool,
    #[serde(skip)]
    has_new_mark: bool,
}

impl ScheduleLine {
    fn new(line: usize, change: Change, showing: ScheduledShowing) -> Self {
        let fields = Vec::new();
        Self { line, change, fields, showing, proposed: None, keeps_own_prices: false, has_new_mark: false }
    }

    fn set_mark(&mut self, mark: Mark) {
        self.showing.import_mark = Some(mark.to_string());
        self.has_new_mark = true;
    }

    /// Returns whether the import changes anything of an existing showing, if only its mark.
    fn needs_patch(&self) -> bool {
        self.change == Change::Changed || (self.change == Change::Edited && self.has_new_mark)
    }

    fn sets_prices(&self) -> bool {
        self.change == Change::New || self.fields.iter().any(|field| field.starts_with("price"))
    }

    /// Returns whether the showing is as the row says after the import.
    fn is_imported(&self) -> bool {
        matches!(self.change, Change::New | Change::Changed | Change::Unchanged)
    }

    /// Returns whether the import makes the showing occupy its hall at a new time.
    fn is_rescheduled(&self) -> bool {
        self.change == Change::New
            || self.fields.iter().any(|field| field.ends_with("_at") || ["cancelled", "plan"].contains(field))
    }
}

/// A hall that the schedule names and the opening lacks.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleNewHall)]
struct NewHall {
    /// A name for the hall's plan that the opening does not use yet.
    plan: String,
    name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<String>,
}

/// What importing a schedule would do.
#[derive(Debug, Default, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleCheckDocument)]
pub struct ScheduleCheck {
    /// The file's showings. Incomplete if there are `faults`.
    showings: Vec<ScheduleLine>,
    new_halls: Vec<NewHall>,
    /// The opening's showings that the file does not list, on the days that it covers in each hall. They are kept.
    not_in_file: Vec<ScheduledShowing>,
    /// The omitted showings that this import removes. Empty unless `remove_omitted` is set.
    removed: Vec<ScheduledShowing>,
    /// Line numbers of titles, totals, and the notes in `skip_notes`.
    ignored_lines: Vec<usize>,
    /// Headings of the columns that were not read.
    ignored_columns: Vec<String>,
    /// Present if the schedule is not Unicode.
    #[serde(skip_serializing_if = "Option::is_none")]
    schedule_encoding: Option<LegacyEncoding>,
    /// The first 1,000 errors and questions; empty if the file can be imported.
    faults: Vec<ImportError>,
    /// What is allowed, but probably not intended.
    #[schema(required = false)]
    warnings: Vec<Warning>,
    /// The requests that import the file into a published opening. Empty if there are `faults`.
    #[schema(required = false)]
    requests: Vec<PlannedRequest>,
    /// The halls whose standard prices the price table changes. Empty unless they are `stated`.
    #[schema(required = false)]
    standard_changes: Vec<StandardChange>,
    /// The file's halls whose standard prices (`before`) are not the price table's (`after`), whatever the options say.
    /// If there are any, the table needs a purpose: `new_standard`, `one_off_prices` or `bands_only`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    table_differences: Vec<StandardChange>,
    #[serde(skip)]
    replaced_standards: Vec<ReplacedStandard>,
}

impl ScheduleCheck {
    /// Reads `file` and compares it with `programme`. Showings that start before `now` are left out.
    pub fn new(
        file: &[u8],
        decoding: Decoding,
        options: &ScheduleOptions,
        programme: &Programme,
        now: Timestamp,
    ) -> Self {
        let failed = |faults| Self { faults, ..Self::default() };
        let mut check = match open_table(file, decoding, options) {
            Ok(sheet) => {
                let check = Self::read(&sheet, options, programme, now).unwrap_or_else(failed);
                Self { schedule_encoding: sheet.encoding, ..check }
            }
            Err(error) => failed(vec![error]),
        };

        check.faults.truncate(MAX_ERRORS);
        check.faults.iter_mut().for_each(|error| error.file = InputFile::Schedule);
        check
    }

    fn read(
        sheet: &Sheet,
        options: &ScheduleOptions,
        programme: &Programme,
        now: Timestamp,
    ) -> Result<Self, Vec<ImportError>> {
        let FileEntries { entries, ignored_lines, ignored_columns } =
            FileEntries::read(sheet, options, programme, MAX_SHOWINGS)?;
        let today = times::wall_clock(now, options.time_zone.as_deref());
        let times = times::local_times(&entries, options, today.year())?;
        Ok(Self {
            ignored_lines,
            ignored_columns,
            ..Comparison::new(programme, options, &entries).run(&entries, &times, now)
        })
    }
}

/// The showings that a schedule lists, before they are compared with the opening.
struct FileEntries {
    entries: Vec<rows::Entry>,
    ignored_lines: Vec<usize>,
    ignored_columns: Vec<String>,
}

impl FileEntries {
    fn read(
        sheet: &Sheet,
        options: &ScheduleOptions,
        programme: &Programme,
        max_showings: usize,
    ) -> Result<Self, Vec<ImportError>> {
        let table = read_rows(sheet, max_showings).map_err(|error| vec![error])?;
        let columns = Columns::find(&table, options, programme)?;
        let only_date = implied::date(&columns, options).map_err(|error| vec![error])?;
        let mut skipped = SkippedLines::new(&columns, programme, options);
        let mut entries = rows::read(&columns, options.empty_cells, only_date, &mut skipped, max_showings)?;
        let ignored_lines = skipped.finish(entries.is_empty())?;
        programme.identify_venues(&mut entries);
        films::identify(&mut entries, programme)?;
        implied::fill_halls(&mut entries, &columns, programme, options).map_err(|error| vec![error])?;
        implied::fill_venues(&mut entries, programme);
        Ok(Self { entries, ignored_lines, ignored_columns: columns.ignored })
    }
}

fn open_table(file: &[u8], decoding: Decoding, options: &ScheduleOptions) -> Result<Sheet, ImportError> {
    if file.len() > MAX_FILE_MB * BYTES_PER_MB {
        return Err(ImportError::new(Cause::FileTooLarge, &[&MAX_FILE_MB]));
    }
    sheet::open(file, options.schedule_sheet.as_deref(), MappingField::ScheduleSheet, decoding)
}

fn read_rows(sheet: &Sheet, max_showings: usize) -> Result<Vec<sheet::Row>, ImportError> {
    let (_, rows) = sheet.rows(MAX_COLUMNS, |row| known_headings(row) >= 2)?;
    // Allow extra rows for titles and repeated headings. The exact limit is checked later, when the opening's
    // existing showings are counted too.
    if rows.len() > 2 * max_showings {
        return Err(ImportError::new(Cause::TooManyShowings, &[&(rows.len() - 1), &max_showings]));
    }
    if rows.len() < 2 {
        return Err(ImportError::new(Cause::NotASchedule, &[]));
    }
    Ok(rows)
}

/// Creates an error that the user resolves by sending one of `choices`, each a value and its label, in `field`.
fn question(
    cause: Cause,
    values: &[&dyn Display],
    field: MappingField,
    choices: impl IntoIterator<Item = (impl Display, impl Display)>,
) -> ImportError {
    let candidates = choices.into_iter().map(|(value, label)| MappingCandidate::new(field, value, label));
    ImportError::new(cause, values).with_candidates(candidates.collect())
}

#[cfg(test)]
mod tests;
