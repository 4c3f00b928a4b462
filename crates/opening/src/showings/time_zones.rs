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

impl Zones {
    fn add(&mut self, zone: &String) {
        if is_fixed_offset(zone) {
            self.latest_offset.get_or_insert_default().clone_from(zone);
        } else if !self.named.contains(zone) {
            self.named.insert(zone.clone());
        }
    }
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

    /// Like [`Self::of`], for `others` that are known to be at the venue of `showing`.
    pub(super) fn beside<'a>(showing: &Showing, others: impl Iterator<Item = &'a Showing>) -> Self {
        let mut zones = None::<Zones>;
        others
            .filter_map(|other| other.time_zone.as_ref())
            .for_each(|zone| zones.get_or_insert_default().add(zone));
        Self(zones.map(|zones| (venue_key(showing), zones)).into_iter().collect())
    }

    fn add(&mut self, showing: &Showing) {
        if let Some(zone) = &showing.time_zone {
            self.0.entry(venue_key(showing)).or_default().add(zone);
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

/// Returns new `showings` with the time zones that they omit. `list` is their field in the request.
pub(crate) fn with_time_zones<'a>(
    list: &str,
    existing: impl Iterator<Item = &'a Showing>,
    showings: &'a [Showing],
    start_offsets_s: &BTreeMap<ShowingId, i32>,
) -> Result<Vec<Showing>, Refusal> {
    let offset_s = |showing: &Showing| start_offsets_s.get(&showing.showing).copied().unwrap_or(0);
    let mut zones = VenueZones::of(existing.chain(showings));
    let mut showings = showings.to_vec();

    // Showings written in UTC come last, so that they can take the others' offsets.
    let mut incomplete =
        Vec::from_iter(showings.iter_mut().enumerate().filter(|(_, it)| it.time_zone.is_none()));
    incomplete.sort_by_key(|(_, showing)| offset_s(showing) == 0);
    for (i, showing) in incomplete {
        showing.time_zone = zones.zone_for(&format!("{list}[{i}]."), showing, offset_s(showing))?;
        zones.add(showing);
    }
    Ok(showings)
}
