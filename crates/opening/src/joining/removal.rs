//! Operators remove queue tickets, singly or by source.

use usher_events::event::{EndedVisit, TicketState, TicketsRemoved};
use usher_events::ids::{Source, Ticket};
use usher_events::time::Timestamp;

use crate::admission::visit_item_count;
use crate::schedule::checks::check_text;
use crate::{ApplyError, Decision, Opening, Refusal, take_within_event_limit};

impl Opening {
    pub(crate) fn remove_ticket(
        &self,
        now: Timestamp,
        ticket: Ticket,
        reason: &str,
    ) -> Result<Decision, Refusal> {
        let at = self.queue.find(&ticket).ok_or(Refusal::UnknownTicket)?;
        match self.queue.entry(at).state {
            _ if self.queue.is_removed(at) => Ok(Decision::Repeated),
            state if state.is_final() => Err(Refusal::Gone { state }),
            _ => self.decide_removal(now, [ticket].into_iter(), None, reason),
        }
    }

    /// Removes as many of a source's live tickets as one event can list. The caller repeats this for the rest.
    pub(crate) fn remove_source(
        &self,
        now: Timestamp,
        source: Source,
        signed_in: bool,
        reason: &str,
    ) -> Result<Decision, Refusal> {
        self.queue.sources().get(&source).ok_or(Refusal::UnknownSource)?;
        let live = self
            .queue
            .sources()
            .ticket_indexes(&source, signed_in)
            .filter(|at| !self.queue.entry(*at).state.is_final());
        self.decide_removal(now, live.map(|at| self.queue.ticket_at(at)), Some(source), reason)
    }

    fn decide_removal(
        &self,
        now: Timestamp,
        tickets: impl Iterator<Item = Ticket>,
        source: Option<Source>,
        reason: &str,
    ) -> Result<Decision, Refusal> {
        check_text("reason", reason)?;
        let visits = take_within_event_limit(
            tickets.map(|ticket| self.ended_visit_for_removal(ticket)),
            visit_item_count,
        );
        if visits.is_empty() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(TicketsRemoved { at: now, visits, source, reason: reason.to_owned() }.into()))
    }

    fn ended_visit_for_removal(&self, ticket: Ticket) -> EndedVisit {
        let mut visit = self.ended_visit(ticket, TicketState::Spent);
        let slow = self.holds.get_all(self.customers.slow_payment_holds(self.person_of(&ticket)));
        let slow = slow.filter(|(_, hold)| hold.ticket() == ticket);
        visit.released.extend(slow.map(|(id, hold)| hold.to_released(id, &self.inventory)));
        visit
    }

    // --- applying events ---

    pub(crate) fn apply_tickets_removed(&mut self, event: &TicketsRemoved) -> Result<(), ApplyError> {
        event.visits.iter().try_for_each(|visit| {
            self.apply_visit_ended(visit.ticket, visit.state, &visit.released)?;
            self.queue.mark_removed(&visit.ticket)
        })
    }
}
