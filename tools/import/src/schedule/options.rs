//! The options of a schedule import, for the command line and the API.

use serde::de::{Error as _, Unexpected};
use serde::{Deserialize, Deserializer};

use super::{Programme, ScheduleError};

/// The order of the numbers in a date such as 03/04/2027.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum DateOrder {
    Ymd,
    Dmy,
    Mdy,
}

impl DateOrder {
    pub(super) const ALL: [Self; 3] = [Self::Ymd, Self::Dmy, Self::Mdy];

    pub(super) fn name(self) -> &'static str {
        ["ymd", "dmy", "mdy"][self as usize]
    }
}

/// Whether a start before 05:00 is on the date in its row or on the next day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum NightTimes {
    SameDay,
    NextDay,
}

/// Which occurrence to use when a time occurs twice because daylight saving ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum RepeatedTimes {
    First,
    Second,
}

/// Fills empty film, venue, hall and date cells from the row above. `repeat-with-band` also fills the price band.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum EmptyCells {
    Repeat,
    RepeatWithBand,
}

/// What to do with a row that changes the film or the start of a showing with booked or held seats.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum SoldShowings {
    Keep,
    Change,
}

/// What to do with a row that would undo what staff have changed in its showing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum StaffChanges {
    Keep,
    Overwrite,
}

/// The time zone, and the answers to the questions that a file raises.
#[derive(Debug, Clone, Default, Deserialize, clap::Args, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScheduleOptions {
    /// IANA time zone of the file's times, such as Asia/Seoul. Defaults to that of each hall's showings.
    #[arg(long, value_name = "ZONE")]
    pub(super) time_zone: Option<String>,
    /// Sheet with the schedule, in a workbook that has several.
    #[arg(long = "sheet", value_name = "NAME")]
    pub(super) schedule_sheet: Option<String>,
    /// What a column contains, as ROLE=COLUMN, such as film=2 or ignore=Notes.
    #[arg(long = "column", value_name = "ROLE=COLUMN")]
    #[serde(default)]
    pub(super) schedule_columns: Vec<String>,
    /// Order of the numbers in dates such as 03/04/2027.
    #[arg(long)]
    pub(super) date_order: Option<DateOrder>,
    /// Year of the first date, if the dates have none.
    #[arg(long)]
    #[schema(example = "2036")]
    pub(super) year: Option<String>,
    /// Whether a start before 05:00 is on the date in its row or on the next day.
    #[arg(long)]
    pub(super) night_times: Option<NightTimes>,
    /// Which occurrence to use when a time occurs twice because daylight saving ends.
    #[arg(long)]
    pub(super) repeated_times: Option<RepeatedTimes>,
    /// Fill empty film, venue, hall and date cells from the row above, as for merged cells.
    #[arg(long)]
    pub(super) empty_cells: Option<EmptyCells>,
    /// Whether to change the film or the start of all showings with booked or held seats that have no answer of their
    /// own.
    #[arg(long)]
    pub(super) sold_showings: Option<SoldShowings>,
    /// Whether changed rows replace what staff have changed, in all showings that have no answer of their own.
    /// `overwrite` also restores the showings whose rows have not changed.
    #[arg(long)]
    pub(super) staff_changes: Option<StaffChanges>,
    /// Remove the showings that the file does not list, on the days that it covers in each hall, unless they have booked
    /// or held seats. In a published opening, they are cancelled.
    #[arg(long)]
    #[serde(default, deserialize_with = "deserialize_switch")]
    pub(super) remove_omitted: bool,
    /// Ids of showings to leave as they are, whatever the file says. They take precedence over the answers for all.
    #[arg(long = "keep", value_name = "SHOWING", value_delimiter = ',')]
    #[serde(default)]
    pub(super) keep_showings: Vec<String>,
    /// Ids of showings to change as the file says, although they have bookings, or staff have changed or cancelled them.
    #[arg(long = "change", value_name = "SHOWING", value_delimiter = ',')]
    #[serde(default)]
    pub(super) change_showings: Vec<String>,
    /// Numbers of the lines whose notes or comments change nothing.
    #[arg(long = "skip-note", value_name = "LINE", value_delimiter = ',')]
    #[serde(default)]
    pub(super) skip_notes: Vec<String>,
    /// The hall of all showings, for a file without a hall column.
    #[arg(long, value_name = "HALL")]
    pub(super) only_hall: Option<String>,
    /// The date of all showings, for a file without dates.
    #[arg(long, value_name = "DATE")]
    pub(super) only_date: Option<String>,
    /// Make the price table's standard prices those of the file's halls from now on.
    #[arg(long, conflicts_with_all = ["one_off_prices", "bands_only"])]
    #[serde(default, deserialize_with = "deserialize_switch")]
    new_standard: bool,
    /// Apply the price table only to the file's showings, which then sell nothing that it omits. The halls' standard
    /// prices stay as they are.
    #[arg(long, conflicts_with = "bands_only")]
    #[serde(default, deserialize_with = "deserialize_switch")]
    one_off_prices: bool,
    /// Take only the bands from the price table. Rows without a band get their hall's standard prices, which stay.
    #[arg(long)]
    #[serde(default, deserialize_with = "deserialize_switch")]
    bands_only: bool,
    /// With --new-standard, stop selling the ticket types that the price table leaves out.
    #[arg(long)]
    #[serde(skip)]
    pub(super) withdraw_tickets: bool,
    /// Accept rows of the price table whose venue or hall matches no hall, although halls take their prices from it.
    #[arg(long)]
    #[serde(skip)]
    pub(super) ignore_unused_rows: bool,
    /// Accept halls that have no prices at all, because your shop states every amount.
    #[arg(long)]
    #[serde(default, deserialize_with = "deserialize_switch")]
    pub(super) shop_sets_prices: bool,
}

/// What a price table is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TablePurpose {
    NewStandard,
    OneOff,
    BandsOnly,
}

impl ScheduleOptions {
    /// Returns the time zones that the import may use, the stated one first.
    pub fn time_zones<'a>(&'a self, programme: &'a Programme) -> impl Iterator<Item = &'a str> {
        self.time_zone.as_deref().into_iter().chain(programme.time_zones())
    }

    fn table_purposes(&self) -> impl Iterator<Item = TablePurpose> {
        let switches = [
            (self.one_off_prices, TablePurpose::OneOff),
            (self.bands_only, TablePurpose::BandsOnly),
            (self.new_standard, TablePurpose::NewStandard),
        ];
        switches.into_iter().filter_map(|(is_on, purpose)| is_on.then_some(purpose))
    }

    pub fn has_conflicting_table_purposes(&self) -> bool {
        self.table_purposes().count() > 1
    }

    /// Returns `None` if the caller has not stated one.
    pub(super) fn table_purpose(&self) -> Option<TablePurpose> {
        self.table_purposes().next()
    }

    /// Refuses a purpose without a table, so that a script that forgets the table does not seem to change the prices.
    pub(super) fn check_needs_no_table(&self) -> Result<(), ScheduleError> {
        let flag = match self.table_purpose() {
            Some(TablePurpose::NewStandard) => "--new-standard",
            Some(TablePurpose::BandsOnly) => "--bands-only",
            // This purpose leaves the standard prices as they are, with or without a table.
            Some(TablePurpose::OneOff) | None => return Ok(()),
        };
        Err(ScheduleError::Invalid(format!(
            "{flag} needs a price table: add --prices FILE, or remove {flag}"
        )))
    }
}

/// Also accepts the string `"true"`, because a candidate's `value` is always a string.
fn deserialize_switch<'de, D: Deserializer<'de>>(deserializer: D) -> Result<bool, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected a boolean")]
    enum Switch {
        Boolean(bool),
        Text(String),
    }

    match Switch::deserialize(deserializer)? {
        Switch::Boolean(is_on) => Ok(is_on),
        Switch::Text(text) if text == "true" => Ok(true),
        Switch::Text(text) => Err(D::Error::invalid_type(Unexpected::Str(&text), &"a boolean")),
    }
}
