//! Answers about single showings and lines of a schedule, and the API's form of all options.

use std::borrow::Cow;

use serde::{Deserialize, Deserializer};
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

use super::blocks::BlockChoice;
use super::{ScheduleError, ScheduleOptions};

/// The answers that accompany [`ScheduleOptions`].
#[derive(Debug, Clone, Default, Deserialize, clap::Args, ToSchema)]
#[non_exhaustive]
pub struct ScheduleAnswers {
    /// Ids of showings to leave as they are, whatever the file says. They take precedence over `sold_showings`.
    #[arg(long = "keep", value_name = "SHOWING", value_delimiter = ',')]
    #[serde(default)]
    pub keep_showings: Vec<String>,
    /// Ids of showings to change as the file says, although they have bookings or are cancelled.
    #[arg(long = "change", value_name = "SHOWING", value_delimiter = ',')]
    #[serde(default)]
    pub change_showings: Vec<String>,
    /// Numbers of the lines whose notes or comments change nothing.
    #[arg(long = "skip-note", value_name = "LINE", value_delimiter = ',')]
    #[serde(default)]
    pub skip_notes: Vec<String>,
    /// The hall of all showings, for a file without a hall column.
    #[arg(long, value_name = "HALL")]
    pub only_hall: Option<String>,
    /// The date of all showings, for a file without dates.
    #[arg(long, value_name = "DATE")]
    pub only_date: Option<String>,
    /// Make the price table's standard prices those of the file's halls from now on.
    #[arg(long, conflicts_with_all = ["one_off_prices", "bands_only"])]
    #[serde(default, deserialize_with = "deserialize_switch")]
    new_standard: bool,
    /// Apply the price table only to the file's showings, and leave the halls' standard prices as they are.
    #[arg(long, conflicts_with = "bands_only")]
    #[serde(default, deserialize_with = "deserialize_switch")]
    one_off_prices: bool,
    /// Take only the bands from the price table. Rows without a band get their hall's standard prices, which stay.
    #[arg(long)]
    #[serde(default, deserialize_with = "deserialize_switch")]
    bands_only: bool,
    /// Whether seats that staff blocked in a single showing are also blocked in the new showings.
    #[arg(long)]
    pub(super) single_blocks: Option<BlockChoice>,
}

/// What a price table is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TablePurpose {
    NewStandard,
    OneOff,
    BandsOnly,
}

impl ScheduleAnswers {
    fn table_purposes(&self) -> impl Iterator<Item = TablePurpose> {
        let switches = [
            (self.one_off_prices, TablePurpose::OneOff),
            (self.bands_only, TablePurpose::BandsOnly),
            (self.new_standard, TablePurpose::NewStandard),
        ];
        switches.into_iter().filter_map(|(is_on, purpose)| is_on.then_some(purpose))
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
            // Scripts for 0.7.0 may pass `--one-off-prices` alone.
            Some(TablePurpose::OneOff) | None => return Ok(()),
        };
        Err(ScheduleError::Invalid(format!(
            "{flag} needs a price table: add --prices FILE, or remove {flag}"
        )))
    }
}

pub fn has_conflicting_table_purposes(answers: &ScheduleAnswers) -> bool {
    answers.table_purposes().count() > 1
}

/// The `options` of `POST /v1/schedule-checks`, which has the fields of both types in one object.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OptionsAndAnswers {
    #[serde(flatten)]
    pub options: ScheduleOptions,
    #[serde(flatten)]
    pub answers: ScheduleAnswers,
}

// A derived schema would be an `allOf`, in which `ScheduleOptions` forbids the other type's fields.
impl PartialSchema for OptionsAndAnswers {
    fn schema() -> RefOr<Schema> {
        let mut schema = ScheduleOptions::schema();
        if let (RefOr::T(Schema::Object(all)), RefOr::T(Schema::Object(answers))) =
            (&mut schema, ScheduleAnswers::schema())
        {
            all.properties.extend(answers.properties);
        }
        schema
    }
}

impl ToSchema for OptionsAndAnswers {
    fn name() -> Cow<'static, str> {
        ScheduleOptions::name()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        ScheduleOptions::schemas(schemas);
    }
}

/// Also accepts the string `"true"`, because a candidate's `value` is always a string.
pub(super) fn deserialize_switch<'de, D: Deserializer<'de>>(deserializer: D) -> Result<bool, D::Error> {
    match serde_json::Value::deserialize(deserializer)? {
        value if value == "true" => Ok(true),
        value => bool::deserialize(value).map_err(serde::de::Error::custom),
    }
}
