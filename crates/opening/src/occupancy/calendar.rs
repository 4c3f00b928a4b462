//! Which showings are in which hall.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::halls::{ASSUMED_LENGTH_MS, HallKey, PlaceKey, ShownNames};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

use super::claim::{ClaimedPeriod, HallClaim};
use super::seat_reports::SeatReports;
use super::unknown_ends::possibly_running_since;
use crate::indexes::ShowingIndex;
use crate::inventory::{Inventory, UnusableSeat};

/// Groups the showings by hall, so that names are normalised only once.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct HallCalendar {
    is_rehearsal: bool,
    /// The hall of each showing.
    halls: Vec<HallKey>,
    #[serde(with = "crate::as_pairs")]
    showings: BTreeMap<HallKey, BTreeSet<ShowingIndex>>,
    summary: HallSummary,
}

/// The little that a writer needs in memory to know that a claim does not concern an opening.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct HallSummary {
    /// For each hall, a time by which all of the opening's showings there have ended.
    #[serde(with = "crate::as_pairs")]
    used_until: BTreeMap<HallKey, Timestamp>,
    names: ShownNames,
    pub(super) seats: SeatReports,
}

impl HallSummary {
    /// The names that the opening has been told.
    pub fn names(&self) -> &ShownNames {
        &self.names
    }

    /// Whether a showing of the opening may be in a period of `claim`.
    pub fn may_overlap(&self, claim: &HallClaim) -> bool {
        self.halls_in(claim).next().is_some()
    }

    /// Whether the opening has a showing at `place` that has not ended at `now`.
    pub(super) fn uses(&self, place: &PlaceKey, now: Timestamp) -> bool {
        self.used_until.iter().any(|(hall, until)| *until > now && is_in(hall, place))
    }

    /// A time by which the opening's showings in `hall` have ended. `None` if it has none there.
    pub(crate) fn used_until(&self, hall: &HallKey) -> Option<Timestamp> {
        self.used_until.get(hall).copied()
    }

    pub(crate) fn has_unusable_seats(&self, hall: &HallKey) -> bool {
        self.seats.has_unusable(hall)
    }

    /// Returns a copy without the halls in which no showing can be running after `now`.
    pub fn since(&self, now: Timestamp) -> Self {
        let mut summary = self.clone();
        summary.used_until.retain(|_, until| *until > possibly_running_since(now));
        summary
    }

    pub(super) fn halls_in<'a>(
        &'a self,
        claim: &'a HallClaim,
    ) -> impl Iterator<Item = (&'a HallKey, &'a [ClaimedPeriod])> {
        self.used_until.iter().filter_map(|(hall, until)| {
            let claimed = claim.periods_in(hall);
            claimed.iter().any(|it| it.period.start < *until).then_some((hall, claimed))
        })
    }
}

pub(super) fn is_in(hall: &HallKey, place: &PlaceKey) -> bool {
    hall.venue == place.venue && place.hall.as_ref().is_none_or(|name| *name == hall.hall)
}

impl HallCalendar {
    pub(crate) fn is_rehearsal(&self) -> bool {
        self.is_rehearsal
    }

    pub(crate) fn summary(&self) -> &HallSummary {
        &self.summary
    }

    pub(crate) fn hall_of(&self, at: ShowingIndex) -> &HallKey {
        &self.halls[at.position()]
    }

    /// The halls that have showings.
    pub(crate) fn halls(&self) -> impl Iterator<Item = &HallKey> {
        self.showings.keys()
    }

    pub(crate) fn showings_in(&self, hall: &HallKey) -> impl Iterator<Item = ShowingIndex> + use<'_> {
        self.showings.get(hall).into_iter().flatten().copied()
    }

    /// The showings at the venue with this key, in the order in which they were added.
    pub(crate) fn showings_at(&self, venue: &str) -> impl Iterator<Item = ShowingIndex> + use<> {
        let first = HallKey { venue: venue.to_owned(), hall: String::new() };
        let halls = self.showings.range(first..).take_while(|(hall, _)| hall.venue == venue);

        let mut showings = Vec::from_iter(halls.flat_map(|(_, showings)| showings.iter().copied()));
        showings.sort_unstable();
        showings.into_iter()
    }

    // --- applying events ---

    /// Applies an event that `inventory` already has.
    pub(crate) fn apply(&mut self, event: &Event, inventory: &Inventory) {
        if let Event::OpeningScheduled(event) = event {
            self.is_rehearsal = event.is_marked_as_rehearsal();
        }
        if !self.is_rehearsal {
            self.summary.names.apply(event);
        }

        for showing in showings_in(event) {
            let found = inventory.find(&showing.showing).zip(inventory.halls().get(&showing.plan));
            let Some((at, hall)) = found else { continue };
            let key = hall.key(&showing.plan, showing.venue.as_deref());

            if !self.is_rehearsal {
                let end = showing.ends_at.unwrap_or(Timestamp(showing.starts_at.0 + ASSUMED_LENGTH_MS));
                let until = self.summary.used_until.entry(key.clone()).or_insert(end);
                *until = end.max(*until);
            }
            self.place(at, key);
        }
    }

    /// Records for later openings which seats of `hall` are `unusable`, and which have just been `repaired`.
    pub(crate) fn report_seats(
        &mut self,
        hall: &HallKey,
        unusable: &[UnusableSeat],
        repaired: &[UnusableSeat],
        at: Timestamp,
    ) {
        if !self.is_rehearsal {
            repaired.iter().for_each(|seat| self.summary.seats.set(hall, seat, false, at));
            unusable.iter().for_each(|seat| self.summary.seats.set(hall, seat, true, at));
        }
    }

    fn place(&mut self, at: ShowingIndex, hall: HallKey) {
        self.showings.entry(hall.clone()).or_default().insert(at);
        let Some(known) = self.halls.get_mut(at.position()) else { return self.halls.push(hall) };
        if *known == hall {
            return;
        }

        let left = std::mem::replace(known, hall);
        if self.showings.get_mut(&left).is_some_and(|showings| showings.remove(&at) && showings.is_empty()) {
            self.showings.remove(&left);
            self.summary.used_until.remove(&left);
        }
    }
}
