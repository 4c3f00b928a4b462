//! Finds the other openings that use a hall at the same time. Each opening has its own seats, so both would sell them.

use std::collections::{BTreeSet, HashMap};

use serde::Deserialize;
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};
use usher_halls::{Period, is_overlap, occupied_periods};

use super::halls::{Room, venue_key};
use super::names::hall_key;

/// Another opening, with its showings as `GET /v1/showings` lists them.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleOtherOpening)]
pub struct OtherOpening {
    #[schema(value_type = String, example = "week-9")]
    pub opening: OpeningId,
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

impl OtherShowing {
    fn room(&self) -> Room {
        (venue_key(self.venue.as_ref()), hall_key(self.hall.as_ref().unwrap_or(&self.plan)))
    }
}

struct Slot<'a> {
    opening: &'a OpeningId,
    venue: String,
    period: Period,
}

/// The other openings' showings, by the normalised name of their hall.
pub(super) struct Occupancy<'a>(HashMap<String, Vec<Slot<'a>>>);

impl<'a> Occupancy<'a> {
    pub(super) fn new(openings: &'a [OtherOpening]) -> Self {
        let mut halls = HashMap::<_, Vec<_>>::new();
        for OtherOpening { opening, showings } in openings {
            let scheduled = || showings.iter().filter(|showing| !showing.cancelled);
            let periods = occupied_periods(scheduled().map(|it| (it.room(), it.starts_at, it.ends_at)));
            for ((venue, hall), period) in scheduled().map(OtherShowing::room).zip(periods) {
                halls.entry(hall).or_default().push(Slot { opening, venue, period });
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

    /// Returns the openings that use a hall during `period`. A missing venue may be any venue.
    pub(super) fn openings_during(&self, (venue, hall): &Room, period: &Period) -> BTreeSet<&'a OpeningId> {
        let slots = self.0.get(hall).into_iter().flatten().filter(|slot| {
            is_overlap(&slot.period, period)
                && (slot.venue == *venue || slot.venue.is_empty() || venue.is_empty())
        });
        slots.map(|slot| slot.opening).collect()
    }
}
