//! Bounds the cost of a check. Its result repeats a hall's names and prices for every showing, so a small request could
//! otherwise take all memory.

use serde::Serialize;
use usher_events::limits::{MAX_SHOWINGS, MAX_TEXT_CHARS, MAX_VENUE_CHARS};

use super::Programme;
use super::template::limits::names_in;
use crate::sheet::BYTES_PER_MB;

/// Allows about 6 kB of names and prices for each of `MAX_SHOWINGS`.
pub(super) const MAX_SHOWINGS_MB: usize = 30;

/// Why a programme is too large to check.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum SizeError {
    #[error("more than {MAX_SHOWINGS} halls or showings: put the rest into another opening")]
    TooMany,
    #[error("longer than {MAX_TEXT_CHARS} characters: shorten the name that starts with `{0:.20}`")]
    LongName(String),
    #[error("longer than {MAX_VENUE_CHARS} characters: shorten the venue that starts with `{0:.20}`")]
    LongVenue(String),
    #[error("the showings exceed {MAX_SHOWINGS_MB} MB with their names and prices: add fewer at once")]
    TooLarge,
}

/// Refuses a programme that no opening can have.
pub fn check_programme_size(programme: &Programme) -> Result<(), SizeError> {
    if programme.halls.len().max(programme.showings.len()) > MAX_SHOWINGS {
        return Err(SizeError::TooMany);
    }
    let mut venues = programme.halls.iter().filter_map(|hall| hall.venue.as_ref());
    if let Some(venue) = venues.find(|venue| venue.chars().nth(MAX_VENUE_CHARS).is_some()) {
        return Err(SizeError::LongVenue(venue.clone()));
    }

    let places =
        programme.halls.iter().flat_map(|hall| [hall.shown_venue(), hall.region(), hall.time_zone()]);
    let regions = programme.showings.iter().filter_map(|showing| showing.region.as_deref());
    check_name_lengths(names_in(programme).chain(places.flatten().map(String::as_str)).chain(regions))
}

pub(super) fn check_name_lengths<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<(), SizeError> {
    let long_name = names.into_iter().find(|name| name.chars().nth(MAX_TEXT_CHARS).is_some());
    long_name.map_or(Ok(()), |name| Err(SizeError::LongName(name.to_owned())))
}

/// The size of a result so far. It is measured as JSON, so that every field counts.
#[derive(Default)]
pub(super) struct ResultSize {
    bytes: usize,
}

impl ResultSize {
    pub(super) fn add(&mut self, part: &impl Serialize) -> Result<(), SizeError> {
        self.bytes += serde_json::to_vec(part).map_or(0, |json| json.len());
        if self.bytes > MAX_SHOWINGS_MB * BYTES_PER_MB { Err(SizeError::TooLarge) } else { Ok(()) }
    }
}
