//! Which showings had room for a party when a wait began. They do not call that visitor until they have had too few seats.
//!
//! A venue can have thousands of showings, so a wait does not list them. It has the number of a *survey* of the venue,
//! and each showing has the numbers of the surveys that found room in it. A survey checks only what may have changed
//! since the one before.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::Party;
use usher_events::time::Timestamp;

use crate::choosing::{SeatDemand, SeatSupply};
use crate::indexes::ShowingIndex;

/// Numbers an opening's surveys in ascending order. One that finds nothing new repeats the number, so that equal waits
/// form one group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct SurveyId(u64);

/// The end of a range of surveys that includes the coming ones.
const ONGOING: SurveyId = SurveyId(u64::MAX);

/// A period in which a showing always had enough free seats for one size of party.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Offer {
    venue_key: String,
    party: Party,
    /// The surveys that found room, ascending. In between, the seats were set aside or not on sale.
    found_by: Vec<Range<SurveyId>>,
}

/// The latest survey of one venue for one party.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Survey {
    party: Party,
    id: SurveyId,
    /// While the time is in this range, it changes no showing's room by itself.
    valid: Range<Timestamp>,
    to_check: BTreeSet<ShowingIndex>,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Offers {
    /// The current offers that somebody has passed up. Ending an offer here frees all who passed it up.
    by_showing: HashMap<ShowingIndex, Vec<Offer>>,
    /// By venue key.
    surveys: BTreeMap<String, Vec<Survey>>,
    last_survey: SurveyId,
}

/// What a survey finds in one showing.
pub(super) struct Room {
    pub(super) showing: ShowingIndex,
    pub(super) is_enough: bool,
    /// Whether that can change without an event about the showing.
    pub(super) is_unstable: bool,
}

impl Offer {
    fn ongoing_range(&mut self) -> Option<&mut Range<SurveyId>> {
        self.found_by.last_mut().filter(|range| range.end == ONGOING)
    }
}

impl Offers {
    /// Whether the visitors whose wait began with `survey` have passed up the showing's current offer.
    pub(super) fn is_passed_up(
        &self,
        at: ShowingIndex,
        venue_key: &str,
        party: Party,
        survey: SurveyId,
    ) -> bool {
        let mut offers = self.by_showing.get(&at).into_iter().flatten();
        offers.find(|offer| offer.party == party && offer.venue_key == venue_key).is_some_and(|offer| {
            let nth = offer.found_by.partition_point(|range| range.end <= survey);
            offer.found_by.get(nth).is_some_and(|range| range.contains(&survey))
        })
    }

    /// The showings that a survey at `now` must check, and until when its result holds. `None` if it must check all.
    pub(super) fn to_check(
        &self,
        venue_key: &str,
        party: Party,
        now: Timestamp,
    ) -> Option<(Vec<ShowingIndex>, Timestamp)> {
        let last =
            self.surveys.get(venue_key)?.iter().find(|it| it.party == party && it.valid.contains(&now))?;
        Some((Vec::from_iter(last.to_check.iter().copied()), last.valid.end))
    }

    pub(super) fn showings(&self) -> Vec<ShowingIndex> {
        self.by_showing.keys().copied().collect()
    }

    // --- applying events ---

    /// Records what a survey found in the showings that it had [to check](Self::to_check).
    pub(super) fn record_survey(
        &mut self,
        venue_key: &str,
        party: Party,
        valid: Range<Timestamp>,
        rooms: &[Room],
    ) -> SurveyId {
        let next = SurveyId(self.last_survey.0 + 1);
        let mut has_news = false;
        for room in rooms {
            has_news |= self.record_room(venue_key, party, room, next);
        }

        let surveys = self.surveys.entry(venue_key.to_owned()).or_default();
        let last = surveys.extract_if(.., |it| it.party == party).next();
        let id = last.filter(|_| !has_news).map_or(next, |last| last.id);
        let to_check = rooms.iter().filter(|room| room.is_unstable).map(|room| room.showing).collect();

        surveys.push(Survey { party, id, valid, to_check });
        self.last_survey = self.last_survey.max(id);
        id
    }

    /// Returns whether `room` differs from what earlier surveys found.
    fn record_room(&mut self, venue_key: &str, party: Party, room: &Room, survey: SurveyId) -> bool {
        let mut offers = self.by_showing.get_mut(&room.showing).into_iter().flatten();
        let Some(offer) = offers.find(|offer| offer.party == party && offer.venue_key == venue_key) else {
            if room.is_enough {
                let offer = Offer { venue_key: venue_key.to_owned(), party, found_by: vec![survey..ONGOING] };
                self.by_showing.entry(room.showing).or_default().push(offer);
            }
            return room.is_enough;
        };

        match (offer.ongoing_range(), room.is_enough) {
            (Some(range), false) => range.end = survey,
            (None, true) => offer.found_by.push(survey..ONGOING),
            _ => return false,
        }
        true
    }

    /// Makes the venue's next surveys check a showing whose seats or calls have changed.
    pub(super) fn check_again(&mut self, venue_key: &str, at: ShowingIndex) {
        for survey in self.surveys.get_mut(venue_key).into_iter().flatten() {
            survey.to_check.insert(at);
        }
    }

    /// Makes the next surveys start afresh, because the policy or the showings have changed.
    pub(super) fn discard_surveys(&mut self) {
        self.surveys.clear();
        for range in self.by_showing.values_mut().flatten().filter_map(Offer::ongoing_range) {
            range.end = SurveyId(self.last_survey.0 + 1);
        }
    }

    /// Ends a showing's offers to the parties for which its free seats no longer suffice. Returns whether it ended any.
    pub(super) fn end(&mut self, at: ShowingIndex, supply: impl FnOnce() -> SeatSupply) -> bool {
        let Some(offers) = self.by_showing.get_mut(&at).filter(|offers| !offers.is_empty()) else {
            return false;
        };

        let supply = supply();
        let count_before = offers.len();
        offers.retain(|offer| supply.covers(SeatDemand::default().with(offer.party)));
        offers.len() < count_before
    }
}
