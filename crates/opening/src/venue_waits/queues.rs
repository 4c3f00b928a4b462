//! Who waits for which venue, in the order of their numbers.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::Party;

use super::offers::{Offers, SurveyId};
use crate::indexes::ShowingIndex;

/// The conditions under which a visitor is called.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Terms {
    pub(super) venue: String,
    pub(super) venue_key: String,
    pub(super) party: Party,
    /// Tells which showings had room for the party when the wait began.
    pub(super) survey: SurveyId,
    /// The number of the opening's latest gain of seats when the visitor last declined a call, or 0.
    pub(super) last_declined_gain: u64,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Wait {
    terms: Arc<Terms>,
    /// How often the visitor has changed their venue or party since their last turn.
    changes: u32,
}

/// The numbers that wait for one venue, ascending within each group of equal terms. A showing looks only at the front of
/// each group, so it never scans the visitors who do not fit or have passed it up.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct Groups(#[serde(with = "crate::as_pairs")] BTreeMap<Arc<Terms>, VecDeque<u32>>);

/// The waits, by queue number. A called visitor keeps their wait, but is not in their venue's queue.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct VenueQueues {
    waits: HashMap<u32, Wait>,
    /// By venue key. A venue stays once anybody has waited for it.
    venues: HashMap<String, Groups>,
}

impl VenueQueues {
    /// Whether anybody has ever waited for a venue.
    pub(super) fn is_in_use(&self) -> bool {
        !self.venues.is_empty()
    }

    pub(super) fn terms(&self, number: u32) -> Option<&Terms> {
        self.waits.get(&number).map(|wait| &*wait.terms)
    }

    pub(super) fn change_count(&self, number: u32) -> u32 {
        self.waits.get(&number).map_or(0, |wait| wait.changes)
    }

    /// How many lower numbers are in the queue of the venue that `number` waits for.
    pub(super) fn ahead(&self, number: u32) -> usize {
        let groups = self.terms(number).into_iter().flat_map(|terms| self.groups(&terms.venue_key));
        groups.map(|(_, numbers)| numbers.partition_point(|other| *other < number)).sum()
    }

    /// The visitors at a venue whom `showing` may call for the seats of its `gain`: for each group, the party and the
    /// numbers in ascending order.
    pub(super) fn candidates(
        &self,
        venue_key: &str,
        showing: ShowingIndex,
        gain: u64,
        offers: &Offers,
    ) -> impl Iterator<Item = (Party, impl Iterator<Item = u32>)> {
        let accepts = move |terms: &Terms| {
            gain > terms.last_declined_gain
                && !offers.is_passed_up(showing, &terms.venue_key, terms.party, terms.survey)
        };

        let groups = self.groups(venue_key).filter(move |(terms, _)| accepts(terms));
        groups.map(|(terms, numbers)| (terms.party, numbers.iter().copied()))
    }

    fn groups(&self, venue_key: &str) -> impl Iterator<Item = (&Arc<Terms>, &VecDeque<u32>)> {
        self.venues.get(venue_key).into_iter().flat_map(|groups| &groups.0)
    }

    // --- applying events ---

    /// Starts a wait, which replaces any earlier one of `number`.
    pub(super) fn start(&mut self, number: u32, terms: Terms) {
        let changes = if self.dequeue(number) { self.change_count(number) + 1 } else { 0 };

        let Groups(groups) = self.venues.entry_ref(&terms.venue_key).or_default();
        let group = groups.entry(Arc::new(terms));
        let terms = Arc::clone(group.key());
        let numbers = group.or_default();
        numbers.insert(numbers.partition_point(|other| *other < number), number);

        self.waits.insert(number, Wait { terms, changes });
    }

    /// Takes `number` out of its venue's queue. Returns whether it was in it.
    fn dequeue(&mut self, number: u32) -> bool {
        let Some(Wait { terms, .. }) = self.waits.get(&number) else { return false };
        let Some(Groups(groups)) = self.venues.get_mut(&terms.venue_key) else { return false };
        let Some(numbers) = groups.get_mut(terms) else { return false };
        let Ok(position) = numbers.binary_search(&number) else { return false };

        numbers.remove(position);
        if numbers.is_empty() {
            groups.remove(terms);
        }
        true
    }

    /// Takes a called visitor out of their venue's queue, until [`Self::start`] puts them back.
    pub(super) fn call(&mut self, number: u32) {
        self.dequeue(number);
        self.waits.entry(number).and_modify(|wait| wait.changes = 0);
    }

    pub(super) fn end(&mut self, number: u32) {
        self.dequeue(number);
        self.waits.remove(&number);
    }
}
