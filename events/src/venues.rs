//! Which showings are at the same venue, and when a sale is wide.

use crate::plan::Showing;
use crate::text;

/// Returns the form in which names are compared: without case, spaces and punctuation.
pub fn name_key(name: &str) -> String {
    let mut name = name.to_owned();
    text::normalize(&mut name);
    name.to_lowercase().chars().filter(|c| c.is_alphanumeric() || *c == '+').collect()
}

/// Whether a sale is wide: it sells at several venues, and has more available seats than its `capacity`. A seat that is
/// freed in a wide sale probably does not suit a visitor who has declined.
pub fn is_wide_sale<'a>(
    on_sale: impl IntoIterator<Item = &'a Showing>,
    available_seats: u64,
    capacity: u32,
) -> bool {
    available_seats > u64::from(capacity) && has_several_venues(on_sale)
}

fn has_several_venues<'a>(showings: impl IntoIterator<Item = &'a Showing>) -> bool {
    let mut venues = showings.into_iter().filter_map(|showing| showing.venue.as_deref());
    let Some(first) = venues.next() else { return false };

    venues.any(|venue| venue != first && name_key(venue) != name_key(first))
}
