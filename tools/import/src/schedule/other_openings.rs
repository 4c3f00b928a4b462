//! The showings of other openings in each hall.

use std::collections::{BTreeSet, HashMap};

use serde::Deserialize;
use usher_events::calendar::{BusinessDay, business_day_at};
use usher_events::halls::{Period, occupied_periods};
use usher_events::ids::OpeningId;
use usher_events::time::{Timestamp, rfc3339};

use super::chain::weeks::NATIONAL_PREFIX;
use super::halls::{Room, venue_key};
use super::names::hall_key;

/// Another opening, with its showings as `GET /v1/showings` lists them.
#[derive(Debug, Clone, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleOtherOpening)]
pub struct OtherOpening {
    #[schema(value_type = String, example = "week-9")]
    pub opening: OpeningId,
    showings: Vec<OtherShowing>,
}

impl OtherOpening {
    /// Returns the day of its first showing that names a venue.
    pub fn first_day(&self) -> Option<BusinessDay> {
        let first = self.showings.iter().filter(|it| it.venue.is_some()).min_by_key(|it| it.starts_at)?;
        Some(business_day_at(first.starts_at, first.time_zone.as_deref()))
    }

    pub fn time_zone(&self) -> Option<&String> {
        self.showings.iter().find_map(|showing| showing.time_zone.as_ref())
    }
}

/// Where and when a showing of another opening takes place.
#[derive(Debug, Clone, Deserialize, utoipa::ToSchema)]
#[schema(as = ScheduleOtherShowing)]
pub(super) struct OtherShowing {
    #[serde(default)]
    #[schema(required = false, example = "hall-1-0302-1900")]
    pub(super) showing: String,
    #[serde(default)]
    #[schema(required = false, example = "Paper Moons")]
    pub(super) title: String,
    #[schema(example = "hall-1")]
    plan: String,
    /// The hall's name. Defaults to `plan`.
    hall: Option<String>,
    /// The hall's new name, if it has been renamed.
    hall_name: Option<String>,
    venue: Option<String>,
    time_zone: Option<String>,
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2036-03-02T10:00:00Z")]
    pub(super) starts_at: Timestamp,
    #[serde(default, with = "rfc3339::option")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub(super) ends_at: Option<Timestamp>,
    #[serde(default)]
    cancelled: bool,
    #[serde(default)]
    shares_hall: bool,
    #[serde(default)]
    sale_ended: bool,
}

impl OtherShowing {
    fn hall(&self) -> &String {
        self.hall.as_ref().unwrap_or(&self.plan)
    }

    fn room(&self) -> Room {
        (venue_key(self.venue.as_ref()), hall_key(self.hall()))
    }

    pub(super) fn is_shared(&self) -> bool {
        self.shares_hall || self.sale_ended
    }
}

/// Returns the id and the new name of each renamed hall of `openings`.
pub(super) fn renamed_halls(openings: &[OtherOpening]) -> HashMap<Room, (&String, &String)> {
    let showings = openings.iter().flat_map(|opening| &opening.showings);
    showings.filter_map(|it| it.hall_name.as_ref().map(|name| (it.room(), (it.hall(), name)))).collect()
}

pub(super) struct OtherSlot<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) showing: &'a OtherShowing,
    pub(super) period: Period,
}

pub(super) struct Occupancy<'a>(HashMap<Room, Vec<OtherSlot<'a>>>);

impl<'a> Occupancy<'a> {
    pub(super) fn new(openings: &'a [OtherOpening]) -> Self {
        let mut halls = HashMap::<_, Vec<_>>::new();
        for OtherOpening { opening, showings } in openings {
            let scheduled = || showings.iter().filter(|showing| !showing.cancelled);
            let periods = occupied_periods(scheduled().map(|it| (it.room(), it.starts_at, it.ends_at)));
            for (showing, period) in scheduled().zip(periods) {
                halls.entry(showing.room()).or_default().push(OtherSlot { opening, showing, period });
            }
        }
        Self(halls)
    }

    pub(super) fn slots_in(&self, room: &Room) -> &[OtherSlot<'a>] {
        self.0.get(room).map_or(&[], Vec::as_slice)
    }

    /// Returns the openings with upcoming showings in a hall, except national ones, which have prices of their own.
    pub(super) fn openings_in(&self, room: &Room, now: Timestamp) -> BTreeSet<&'a OpeningId> {
        let upcoming = self.slots_in(room).iter().filter(|slot| slot.period.start > now);
        upcoming.map(|slot| slot.opening).filter(|id| !id.as_str().starts_with(NATIONAL_PREFIX)).collect()
    }
}
