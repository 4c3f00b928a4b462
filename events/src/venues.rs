//! Which showings are at the same venue, where a caller may act, which of their seats anybody may hold,
//! and when a sale is wide.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::event::{Event, HallChanged, HouseSeatsReleased, ShowingAdded, ShowingChanged};
use crate::plan::{SeatKind, Showing};
use crate::policy::Policy;
use crate::text;
use crate::time::Timestamp;

/// Returns the showings that `event` adds or changes.
pub fn showings_in(event: &Event) -> &[Showing] {
    if let Event::OpeningScheduled(event) = event {
        &event.showings
    } else if let Event::ShowingsChanged(event) = event {
        &event.showings
    } else if let Event::ShowingAdded(ShowingAdded { showing, .. })
    | Event::ShowingChanged(ShowingChanged { showing, .. })
    | Event::HallChanged(HallChanged { showing, .. })
    | Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. }) = event
    {
        std::slice::from_ref(showing)
    } else {
        &[]
    }
}

/// Whether seats of `kind` are kept from the general public at `now`, in a showing that starts at `starts_at`.
pub fn is_reserved_seat(kind: SeatKind, policy: &Policy, starts_at: Timestamp, now: Timestamp) -> bool {
    let until = policy.wheelchair_until(starts_at);
    match kind {
        SeatKind::House => true,
        SeatKind::Wheelchair => until.is_some_and(|until| now < until),
        SeatKind::Companion => policy.companion_with_wheelchair && until.is_none_or(|until| now < until),
        SeatKind::RestrictedView => false,
    }
}

/// Returns the form in which names are compared: without case, spaces and punctuation.
pub fn name_key(name: &str) -> String {
    let mut name = name.to_owned();
    text::normalize(&mut name);
    name.to_lowercase().chars().filter(|c| c.is_alphanumeric() || *c == '+').collect()
}

/// Returns the [`name_key`] of a showing's venue, which is empty if it has none.
pub fn venue_key(venue: Option<&str>) -> String {
    venue.map(name_key).unwrap_or_default()
}

/// The venues of an opening at which a caller may act.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum VenueAccess {
    /// The whole opening.
    All,
    /// The showings at the venues with these [`venue_key`]s. The empty key stands for showings without a venue.
    Only(BTreeSet<String>),
}

impl VenueAccess {
    /// Whether the caller is not restricted to venues.
    pub fn is_all(&self) -> bool {
        *self == Self::All
    }

    /// Whether the caller may act at a showing's `venue`.
    pub fn includes(&self, venue: Option<&str>) -> bool {
        match self {
            Self::All => true,
            Self::Only(keys) => keys.contains(&venue_key(venue)),
        }
    }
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
