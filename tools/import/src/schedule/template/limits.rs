//! Checks a request for templates. They repeat names in every row, so a small request could ask for huge files.

use usher_events::time::Timestamp;

use super::{Tables, TemplateLanguage, Templates, type_names};
use crate::schedule::times::named_zone;
use crate::schedule::{Hall, MAX_FILE_MB, Programme};
use crate::sheet::BYTES_PER_MB;

const MAX_NAME_CHARS: usize = 200;
/// The size of a price table's row without its names.
const ROW_BYTES: usize = 20;

/// Why templates cannot be written.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum TemplateError {
    #[error("the time zone is not known: expected one like Asia/Seoul")]
    UnknownTimeZone,
    #[error("longer than {MAX_NAME_CHARS} characters: shorten the name that starts with `{0:.20}`")]
    LongName(String),
    #[error("the price tables would be larger than {MAX_FILE_MB} MB: ask for fewer halls or bands")]
    TooLarge,
}

pub fn check_time_zone(zone: Option<&str>) -> Result<(), TemplateError> {
    zone.map_or(Ok(()), |name| named_zone(name).map(drop).ok_or(TemplateError::UnknownTimeZone))
}

/// Validates the input, and then builds its templates.
pub fn checked_templates(
    programme: &Programme,
    language: TemplateLanguage,
    zone: Option<&str>,
    now: Timestamp,
) -> Result<Templates, TemplateError> {
    check_time_zone(zone)?;
    if let Some(name) = names_in(programme).find(|name| name.chars().nth(MAX_NAME_CHARS).is_some()) {
        return Err(TemplateError::LongName(name.to_owned()));
    }
    let tables = Tables::new(programme, language, now);
    if tables.groups.iter().map(price_table_bytes).fold(0, usize::saturating_add) > MAX_FILE_MB * BYTES_PER_MB
    {
        return Err(TemplateError::TooLarge);
    }
    Ok(tables.write(zone))
}

/// Returns the names of all plans, halls, categories, bands and ticket types.
pub(crate) fn names_in(programme: &Programme) -> impl Iterator<Item = &str> {
    let of_showings = programme.showings.iter().flat_map(|showing| type_names(&showing.prices));
    programme.halls.iter().flat_map(repeated_names).chain(of_showings)
}

fn repeated_names(hall: &Hall) -> impl Iterator<Item = &str> {
    let names = [&hall.plan, &hall.name].into_iter().chain(&hall.categories).chain(hall.bands.keys());
    let standards = hall.stated.iter().map(|stated| &stated.standard);
    let stated = standards.flat_map(|it| it.later.iter().map(|later| &later.prices).chain([&it.prices]));
    let lists = hall.bands.values().chain([&hall.prices]).chain(&hall.remembered_standard).chain(stated);
    names.map(String::as_str).chain([hall.shown_name()]).chain(lists.flat_map(type_names))
}

/// Estimates the size of a table, which has a row for each band, category and ticket type.
fn price_table_bytes(hall: &Hall) -> usize {
    let lists = hall.bands.values().chain([&hall.prices]);
    let types = lists.map(|prices| prices.ticket_types.len()).fold(1, usize::max);
    let row_bytes = ROW_BYTES + 3 * repeated_names(hall).map(str::len).max().unwrap_or(0);
    [hall.bands.len() + 1, hall.categories.len(), types].into_iter().fold(row_bytes, usize::saturating_mul)
}
