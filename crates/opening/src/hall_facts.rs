//! What staff state about halls: seats out of service, standard prices, places and names.

mod news;
mod service;
mod stated;
mod statement;

use usher_events::event::{Event, HallFactsStated};
use usher_events::halls::{HallFacts, ShownName};
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;

pub(crate) use self::news::SeatNews;
pub(crate) use self::stated::StatedHalls;
pub(crate) use self::statement::Statement;
use crate::inventory::SeatChanges;
use crate::{Decision, Opening, Refusal, Request};

impl Opening {
    /// Records those of `facts` that are new. Works after the sale too, because the box office goes on selling.
    pub(crate) fn state_hall_facts(&self, request: &Request, facts: &HallFacts) -> Result<Decision, Refusal> {
        if !facts.standard_prices.is_empty() || !facts.places.is_empty() {
            self.check_manages(&request.venues)?;
        }

        let facts = self.statement(Some(request.now)).complete("", facts)?;
        if !facts.venues().all(|venue| request.venues.includes(venue)) {
            return Err(Refusal::OtherVenue);
        }

        let facts = self.stated.news_in(facts, self.inventory.halls(), self.hall_summary().names())?;
        if facts.is_empty() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(HallFactsStated { at: request.now, facts }.into()))
    }

    fn statement(&self, today: Option<Timestamp>) -> Statement<'_> {
        let showings = self.inventory.all_showings().collect();
        Statement { halls: self.inventory.halls(), showings, stated: &self.stated, today }
    }

    pub(crate) fn inherit_names(now: Timestamp, names: &[ShownName]) -> Decision {
        let facts = HallFacts { names: names.to_vec(), ..HallFacts::default() };
        Decision::Accepted(HallFactsStated { at: now, facts }.into())
    }

    // --- applying events ---

    /// After each event, applies its facts, and finds the showings whose seats contradict the facts.
    pub(crate) fn update_halls(&mut self, event: &Event, changes: &SeatChanges) {
        self.calendar.apply(event, &self.inventory);

        let mut changed = Vec::from_iter(changes.changed.iter().map(|showing| showing.at));
        if let Some(facts) = event.hall_facts() {
            for (hall, repaired) in self.stated.apply(facts, self.inventory.halls()) {
                self.calendar.report_seats(&hall, self.stated.unusable_in(&hall), &repaired, event.at());
                for at in self.calendar.showings_in(&hall) {
                    self.inventory.mark_repaired(at, &repaired);
                    changed.push(at);
                }
            }
        }
        if !self.stated.concerns_seats() {
            return;
        }

        for at in showings_in(event).iter().filter_map(|showing| self.inventory.find(&showing.showing)) {
            changed.push(at);
        }
        // The policy says when a showing without an end is over.
        if matches!(event, Event::PolicyChanged(_)) {
            changed.extend(self.calendar.halls().flat_map(|hall| self.calendar.showings_in(hall)));
        }
        self.update_seat_service(event, changed);
    }
}
