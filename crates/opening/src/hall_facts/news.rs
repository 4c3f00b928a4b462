//! A seat breaks in its hall, not in one opening. What staff tell one opening about it is passed on to the others.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use usher_events::halls::{HallFacts, HallKey, SeatsInService, SeatsOutOfService};
use usher_events::ids::PlanName;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_events::venues::VenueAccess;

use crate::indexes::SeatIndex;
use crate::inventory::UnusableSeat;
use crate::{HallClaim, HallSummary, MAX_MEMBERS, Opening, Refusal};

/// The seats that have left or entered service, independent of any opening's plans.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SeatNews(#[serde(with = "crate::as_pairs")] BTreeMap<HallKey, HallNews>);

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct HallNews {
    broken: Vec<UnusableSeat>,
    repaired: Vec<UnusableSeat>,
}

impl SeatNews {
    pub(crate) fn halls(&self) -> impl Iterator<Item = &HallKey> {
        self.0.keys()
    }
}

impl HallSummary {
    /// Whether the seats that `claim` reports may concern this opening. A repair also concerns one that is over,
    /// because the next week is copied from it.
    pub fn may_have_seats_of(&self, claim: &HallClaim) -> bool {
        claim.seats().0.iter().any(|(hall, news)| {
            self.used_until(hall).is_some() || !news.repaired.is_empty() && self.has_unusable_seats(hall)
        })
    }
}

impl Opening {
    /// What the other openings must hear of `facts`, which this one has accepted. That excludes what has been
    /// contradicted since, so that a late retry undoes nothing.
    pub fn seat_claim(&self, facts: &HallFacts) -> Result<Option<HallClaim>, Refusal> {
        if self.calendar.is_rehearsal() {
            return Ok(None);
        }

        let mut news = SeatNews::default();
        let facts = self.statement(None).complete("", facts)?;
        let broken = facts.out_of_service.iter().map(|it| (&it.plan, &it.venue, &it.seats, true));
        let repaired = facts.in_service.iter().map(|it| (&it.plan, &it.venue, &it.seats, false));
        for (plan, venue, seats, is_broken) in broken.chain(repaired) {
            let Some(layout) = self.inventory.halls().get(plan) else { continue };
            let hall = layout.key(plan, venue.as_deref());
            let unusable = self.stated.unusable_in(&hall);
            let positions = BTreeMap::from_iter(layout.find_all(unusable));

            let seats = seats.iter().filter_map(|seat| layout.find_seat(seat));
            for label in layout.labels(seats.filter(|seat| positions.contains_key(seat) == is_broken)) {
                let HallNews { broken, repaired } = news.0.entry(hall.clone()).or_default();
                match layout.find_seat(&label.seat).and_then(|seat| positions.get(&seat)) {
                    Some(nth) => broken.push(UnusableSeat::new(&label, &unusable[*nth].reason)),
                    None => repaired.push(UnusableSeat::new(&label, "")),
                }
            }
        }
        Ok((!news.0.is_empty()).then(|| HallClaim::about_seats(news)))
    }

    /// States the seats of another opening's `claim` in this one's plans at `venues`. Empty if nothing is new.
    pub fn facts_from(&self, claim: &HallClaim, venues: &VenueAccess, now: Timestamp) -> HallFacts {
        let mut facts = HallFacts::default();
        if self.calendar.is_rehearsal() {
            return facts;
        }

        for (hall, HallNews { broken, repaired }) in &claim.seats().0 {
            let can_sell =
                self.state() != OpeningState::Closed || self.hall_summary().used_until(hall) > Some(now);
            let showings = self.calendar.showings_in(hall).map(|at| self.inventory.showing(at));
            let places = self.stated.places().map(|it| (&it.plan, &it.venue));

            for (plan, venue) in BTreeSet::from_iter(showings.map(|it| (&it.plan, &it.venue)).chain(places)) {
                let Some(layout) = self.inventory.halls().get(plan) else { continue };
                if layout.key(plan, venue.as_deref()) != *hall || !venues.includes(venue.as_deref()) {
                    continue;
                }

                let mut states = BTreeMap::from_iter(layout.find_all(repaired).map(|(seat, _)| (seat, None)));
                if can_sell {
                    states
                        .extend(layout.find_all(broken).map(|(seat, nth)| (seat, Some(&broken[nth].reason))));
                }
                self.add_seat_changes(plan, venue.as_ref(), states, &mut facts);
            }
        }
        facts
    }

    /// Adds to `facts` those of `states` that differ from this opening's. Each is a seat of `plan`, with a reason if it is
    /// out of service.
    pub(crate) fn add_seat_changes(
        &self,
        plan: &PlanName,
        venue: Option<&String>,
        states: BTreeMap<SeatIndex, Option<&String>>,
        facts: &mut HallFacts,
    ) {
        let Some(layout) = self.inventory.halls().get(plan) else { return };
        let hall = layout.key(plan, venue.map(String::as_str));
        let unusable = BTreeMap::from_iter(layout.find_all(self.stated.unusable_in(&hall)));

        let mut by_reason = BTreeMap::<_, Vec<_>>::new();
        let mut repaired = Vec::new();
        for (seat, reason) in states {
            match (reason, unusable.contains_key(&seat)) {
                (Some(reason), false) => by_reason.entry(reason).or_default().push(seat),
                (None, true) => repaired.push(seat),
                _ => {}
            }
        }

        for (reason, seats) in by_reason {
            facts.out_of_service.extend(seats.chunks(MAX_MEMBERS).map(|seats| SeatsOutOfService {
                plan: plan.clone(),
                venue: venue.cloned(),
                seats: layout.seat_ids(seats),
                reason: reason.clone(),
            }));
        }
        facts.in_service.extend(repaired.chunks(MAX_MEMBERS).map(|seats| SeatsInService {
            plan: plan.clone(),
            venue: venue.cloned(),
            seats: layout.seat_ids(seats),
            unblock_plan: false,
        }));
    }
}
