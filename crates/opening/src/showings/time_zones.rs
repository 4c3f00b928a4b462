//! Gives a showing that states no time zone its venue's, or else the offset that its start was written with.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use usher_events::calendar::{fixed_offset_zone, is_fixed_offset};
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;
use usher_events::venues::name_key;

use crate::Refusal;

/// The time zones of an opening's showings, by venue. Showings without a venue count as being at the same one.
#[derive(Default)]
pub(super) struct VenueZones(HashMap<Option<String>, Zones>);

#[derive(Default)]
struct Zones {
    named: BTreeSet<String>,
    latest_offset: Option<String>,
}

fn venue_key(showing: &Showing) -> Option<String> {
    showing.venue.as_deref().map(name_key)
}

impl VenueZones {
    pub(super) fn of<'a>(showings: impl IntoIterator<Item = &'a Showing>) -> Self {
        let mut zones = Self::default();
        showings.into_iter().for_each(|showing| zones.add(showing));
        zones
    }

    fn add(&mut self, showing: &Showing) {
        let Some(zone) = showing.time_zone.clone() else { return };
        let zones = self.0.entry(venue_key(showing)).or_default();
        if is_fixed_offset(&zone) {
            zones.latest_offset = Some(zone);
        } else {
            zones.named.insert(zone);
        }
    }

    /// The zone that the showing's venue has by name, if it has exactly one.
    pub(super) fn named_zone(&self, showing: &Showing) -> Option<String> {
        let named = &self.0.get(&venue_key(showing))?.named;
        named.first().filter(|_| named.len() == 1).cloned()
    }

    /// The zone for `showing`, whose start was written `offset_s` ahead of UTC. That offset takes precedence over the
    /// other showings' offsets, because the clocks may have changed in between. An offset of 0 says nothing about the
    /// venue, because programs write any time in UTC. `path` is the prefix of the showing's fields in the request.
    pub(super) fn zone_for(
        &self,
        path: &str,
        showing: &Showing,
        offset_s: i32,
    ) -> Result<Option<String>, Refusal> {
        let required = |cause| {
            let problem = format!("{cause}: give the venue's time zone, such as `Asia/Kolkata`");
            Refusal::invalid(format!("{path}time_zone"), problem)
        };

        if let Some(zone) = self.named_zone(showing) {
            return Ok(Some(zone));
        }
        if offset_s != 0 {
            let zone = fixed_offset_zone(offset_s);
            return zone.map(Some).ok_or_else(|| required("the offset of `starts_at` is not a time zone"));
        }
        match self.0.get(&venue_key(showing)) {
            None => Ok(None),
            Some(zones) if zones.named.is_empty() => Ok(zones.latest_offset.clone()),
            Some(_) => Err(required("the venue's other showings are in several time zones")),
        }
    }
}

/// Returns the showings of a new opening, with the time zones that they omit.
pub(crate) fn with_time_zones(
    showings: &[Showing],
    start_offsets_s: &BTreeMap<ShowingId, i32>,
) -> Result<Vec<Showing>, Refusal> {
    let offset_s = |showing: &Showing| start_offsets_s.get(&showing.showing).copied().unwrap_or(0);
    let mut zones = VenueZones::of(showings);
    let mut showings = showings.to_vec();

    // Showings written in UTC come last, so that they can take the others' offsets.
    let mut incomplete =
        Vec::from_iter(showings.iter_mut().enumerate().filter(|(_, it)| it.time_zone.is_none()));
    incomplete.sort_by_key(|(_, showing)| offset_s(showing) == 0);
    for (i, showing) in incomplete {
        showing.time_zone = zones.zone_for(&format!("showings[{i}]."), showing, offset_s(showing))?;
        zones.add(showing);
    }
    Ok(showings)
}
