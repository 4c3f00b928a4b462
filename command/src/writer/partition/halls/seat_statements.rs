//! Applies what staff have told another opening about seats, as if they had sent it to each of this partition's.

use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::metadata::Metadata;
use usher_events::time::Timestamp;
use usher_opening::{Command, Decision, HallClaim, Refusal, Request};
use uuid::Uuid;

use crate::writer::partition::Partition;
use crate::writer::{HallQuestion, StatingStaff};

impl<T> Partition<T> {
    /// Returns whether the statement now holds in each opening that it concerns. Repeating it is harmless.
    pub(super) fn state_seats(
        &mut self,
        question: &HallQuestion,
        staff: &StatingStaff,
        now: Timestamp,
    ) -> bool {
        let HallQuestion { opening: origin, claim, .. } = question;
        self.reservations.end_outdated(claim);

        let concerned = self.hall_summaries().filter(|(id, it)| *id != origin && it.may_have_seats_of(claim));
        let mut concerned = Vec::from_iter(concerned.map(|(id, _)| id.clone()));
        concerned.sort();

        // One opening's failure must not keep a broken seat on sale in the others.
        let mut is_complete = true;
        for opening in &concerned {
            is_complete &= self.is_deciding() && self.state_seats_in(opening, claim, staff, now);
        }
        is_complete
    }

    fn state_seats_in(
        &mut self,
        opening: &OpeningId,
        claim: &HallClaim,
        staff: &StatingStaff,
        now: Timestamp,
    ) -> bool {
        let Some(venues) = staff.reach.access_to(opening) else { return true };
        if !self.reload_if_evicted(opening, now) {
            return false;
        }
        let chained = self.working_set.copy(opening).or(self.confirmed_state.openings.get(opening));
        let facts = chained.map(|chained| chained.opening.facts_from(claim, &venues, now));
        let Some(facts) = facts.filter(|facts| !facts.is_empty()) else { return true };

        if !self.run_due_timers(opening, now) || self.backlog.is_closing_lobby(opening) {
            return false;
        }

        let chained = self.working_copy(opening);
        let command = Command::StateHallFacts { facts: Box::new(facts) };
        let actor = Actor::Operator(staff.operator.as_str().into());
        let at = now.max(chained.last_at);
        let request = Request::new(CommandId(Uuid::new_v4()), command.digest(opening), actor, at, command);
        match chained.opening.decide(&request) {
            Ok(Decision::Accepted(event)) => {
                if self.append(opening, &request, event, &Metadata::default()).is_err() {
                    return false;
                }
                self.run_due_timers(opening, now)
            }
            Ok(_) | Err(Refusal::Archived { .. }) => true,
            Err(_) => false,
        }
    }
}
