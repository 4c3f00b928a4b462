//! Finds the other openings that use a hall at the same time. Each opening has its own seats, so both would sell them.

use std::collections::{BTreeSet, HashMap};
use std::ops::Range;

use serde::Deserialize;
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};

use super::halls::{Room, venue_key};
use super::names::hall_key;
use super::{ASSUMED_LENGTH_MS, ScheduledShowing};

/// Another opening, with its showings as `GET .../showings` lists them.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleOtherOpening)]
pub struct OtherOpening {
    #[schema(value_type = String, example = "week-9")]
    opening: OpeningId,
    showings: Vec<OtherShowing>,
}

/// Where and when a showing of another opening takes place.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleOtherShowing)]
struct OtherShowing {
    #[schema(example = "hall-1")]
    plan: String,
    /// The hall's name. Defaults to `plan`.
    hall: Option<String>,
    venue: Option<String>,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-02T10:00:00Z")]
    starts_at: Timestamp,
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime)]
    ends_at: Option<Timestamp>,
    #[serde(default)]
    cancelled: bool,
}

fn occupied(starts_at: Timestamp, ends_at: Option<Timestamp>) -> Range<Timestamp> {
    starts_at..ends_at.unwrap_or(Timestamp(starts_at.0 + ASSUMED_LENGTH_MS))
}

struct Slot<'a> {
    opening: &'a OpeningId,
    venue: String,
    period: Range<Timestamp>,
}

/// The other openings' showings, by the normalised name of their hall.
pub(super) struct Occupancy<'a>(HashMap<String, Vec<Slot<'a>>>);

impl<'a> Occupancy<'a> {
    pub(super) fn new(openings: &'a [OtherOpening]) -> Self {
        let mut halls = HashMap::<_, Vec<_>>::new();
        for OtherOpening { opening, showings } in openings {
            for showing in showings.iter().filter(|showing| !showing.cancelled) {
                halls.entry(hall_key(showing.hall.as_ref().unwrap_or(&showing.plan))).or_default().push(
                    Slot {
                        opening,
                        venue: venue_key(showing.venue.as_ref()),
                        period: occupied(showing.starts_at, showing.ends_at),
                    },
                );
            }
        }
        Self(halls)
    }

    /// Returns the openings with upcoming showings in a hall.
    pub(super) fn openings_in(&self, (venue, hall): &Room, now: Timestamp) -> BTreeSet<&'a OpeningId> {
        let slots = self.0.get(hall).into_iter().flatten();
        slots
            .filter(|slot| slot.venue == *venue && slot.period.start > now)
            .map(|slot| slot.opening)
            .collect()
    }

    /// Returns the openings that use the hall named `hall` during `showing`. A missing venue may be any venue.
    pub(super) fn openings_during(&self, showing: &ScheduledShowing, hall: &str) -> Vec<&'a OpeningId> {
        let venue = venue_key(showing.venue.as_ref());
        let period = occupied(showing.starts_at, showing.ends_at);
        let slots = self.0.get(&hall_key(hall)).into_iter().flatten().filter(|slot| {
            slot.period.start < period.end
                && period.start < slot.period.end
                && (slot.venue == venue || slot.venue.is_empty() || venue.is_empty())
        });
        let mut openings = Vec::from_iter(slots.map(|slot| slot.opening));
        openings.dedup();
        openings
    }
}
