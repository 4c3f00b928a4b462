//! What an opening's log says about its halls. The booking view stores this.

use std::collections::BTreeMap;

use usher_events::halls::{HallFacts, ShownNames};
use usher_events::ids::PlanName;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;

use crate::legacy::LegacyHistory;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HallHistory {
    /// The names of all plans, including those that no showing uses.
    pub plans: Vec<PlanName>,
    /// Each statement with its time, in the order of the log.
    pub facts: Vec<(Timestamp, HallFacts)>,
    pub legacy: LegacyHistory,
}

impl HallHistory {
    /// The history that a draft has once it is published. Like the writer, this fills in the venues that `facts` omit.
    pub fn of_draft(facts: &HallFacts, showings: &[Showing]) -> Self {
        let places = facts.places.iter().map(|it| (&it.plan, &it.venue));
        let places = Vec::from_iter(showings.iter().map(|it| (&it.plan, &it.venue)).chain(places));
        let complete = |venue: &mut Option<String>, plan: Option<&PlanName>| {
            if venue.is_some() {
                return;
            }
            let is_placed = places.iter().any(|(own, _)| Some(*own) == plan);
            let meant = places.iter().filter(|(own, _)| !is_placed || Some(*own) == plan);
            let meant = BTreeMap::from_iter(meant.map(|(_, venue)| (venue_key(venue.as_deref()), *venue)));
            if let [only] = Vec::from_iter(meant.into_values())[..] {
                venue.clone_from(only);
            }
        };

        let mut facts = facts.clone();
        facts.out_of_service.iter_mut().for_each(|it| complete(&mut it.venue, Some(&it.plan)));
        facts.in_service.iter_mut().for_each(|it| complete(&mut it.venue, Some(&it.plan)));
        facts.standard_prices.iter_mut().for_each(|it| complete(&mut it.venue, Some(&it.plan)));
        facts.names.iter_mut().for_each(|it| complete(&mut it.venue, None));
        Self { facts: vec![(Timestamp::default(), facts)], ..Self::default() }
    }

    /// The current names of the opening's renamed venues and halls.
    pub(crate) fn shown_names(&self) -> ShownNames {
        let mut names = ShownNames::default();
        for (at, facts) in &self.facts {
            facts.names.iter().for_each(|name| names.set(name, *at));
        }
        names
    }
}
