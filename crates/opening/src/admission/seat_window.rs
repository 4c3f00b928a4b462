//! Entering and leaving the seat window, and leaving the queue.

use usher_events::event::{
    CallOutcome, EndedVisit, ReleasedHold, TicketState, VisitorEntered, VisitorLeft, VisitsEnded,
};
use usher_events::ids::{Actor, Ticket};
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use crate::{ApplyError, Decision, Opening, Refusal, take_within_event_limit};

impl Opening {
    /// The time from which the visitor may start no hold. `None` unless they are inside.
    pub fn hold_by(&self, ticket: &Ticket) -> Option<Timestamp> {
        self.visits.ends_at(ticket)
    }

    /// Enters the seat window. A refusal reports the ticket's position and the serving number.
    pub(crate) fn enter(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let at = self.queue.find(&ticket).ok_or(Refusal::UnknownTicket)?;
        let entry = self.queue.entry(at);
        match entry.state {
            TicketState::Inside => Ok(Decision::Already),
            state if state.is_final() => Err(Refusal::Gone { state }),
            _ if self.lifecycle.is_closed() => Err(Refusal::WrongState { state: self.state() }),
            TicketState::Admitted => {
                let leave_by = now.plus_s(self.policy.stay_for_s);
                Ok(Decision::Accepted(VisitorEntered { at: now, ticket, leave_by }.into()))
            }
            _ => Err(self.not_your_turn_refusal(self.queue.visible_state(at), entry.number)),
        }
    }

    fn not_your_turn_refusal(&self, state: TicketState, number: u32) -> Refusal {
        let drawn = self.draw.is_held();
        let number = (number > 0).then_some(number);
        Refusal::NotYourTurn {
            state,
            number,
            position: number.filter(|_| drawn).map(|number| self.queue.position(number)),
            serving_number: self.admissions.serving_number(),
        }
    }

    /// Leaves the seat window, and releases the visit's holds. A visitor who leaves because no seat is left
    /// keeps their place.
    pub(crate) fn leave_window(
        &self,
        now: Timestamp,
        actor: &Actor,
        ticket: Ticket,
    ) -> Result<Decision, Refusal> {
        let at = self.queue.find(&ticket).ok_or(Refusal::UnknownTicket)?;
        match self.queue.visible_state(at) {
            TicketState::Inside
                if matches!(actor, Actor::Visitor(_)) && self.finds_no_seats(now, &ticket) =>
            {
                self.decline(now, ticket)
            }
            TicketState::Inside => {
                let visit = self.ended_visit(ticket, TicketState::Left);
                Ok(Decision::Accepted(VisitsEnded { at: now, visits: vec![visit] }.into()))
            }
            state
                if state.is_final() || self.queue.skips().contains(at) || self.queue.waits_for_venue(at) =>
            {
                Ok(Decision::Repeated)
            }
            state => Err(Refusal::NotInside { state }),
        }
    }

    /// Leaves the queue, from any state.
    pub(crate) fn leave(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let entry = self.queue.require(&ticket)?;
        if entry.state.is_final() {
            return Ok(Decision::Repeated);
        }
        let EndedVisit { ticket, state, released } = self.ended_visit(ticket, TicketState::Left);
        Ok(Decision::Accepted(VisitorLeft { at: now, ticket, state, released }.into()))
    }

    /// Ends the visits whose time is over. A ticket is then done if its person has booked, and otherwise spent.
    pub(crate) fn end_visits(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let ended = self.queue.expired_visits(now).map(|ticket| self.ended_visit(ticket, TicketState::Spent));
        let visits = take_within_event_limit(ended, visit_item_count);
        if visits.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(VisitsEnded { at: now, visits }.into()))
    }

    pub(crate) fn ended_visit(&self, ticket: Ticket, without_booking: TicketState) -> EndedVisit {
        let booked = self.booked_seat_count(&ticket) > 0;
        let holds = self.holds.get_all(self.customers.visit_holds(self.person_of(&ticket)));
        let released = holds.map(|(id, hold)| hold.to_released(id, &self.inventory)).collect();
        EndedVisit { ticket, state: if booked { TicketState::Done } else { without_booking }, released }
    }

    // --- applying events ---

    pub(crate) fn apply_entered(&mut self, event: &VisitorEntered) -> Result<(), ApplyError> {
        self.visits.apply_entered(event);
        self.queue.apply_entered(event.ticket, event.leave_by)
    }

    pub(crate) fn apply_visit_ended(
        &mut self,
        ticket: Ticket,
        state: TicketState,
        released: &[ReleasedHold],
    ) -> Result<(), ApplyError> {
        for hold in released {
            self.apply_hold_ended(hold, HoldState::Released)?;
        }
        self.end_venue_wait(&ticket, CallOutcome::Left);
        self.visits.apply_ended(&ticket);
        self.queue.set_state_of(&ticket, state)
    }
}

/// The number of items that a visit contributes towards an event's `MAX_MEMBERS` limit.
pub(crate) fn visit_item_count(visit: &EndedVisit) -> usize {
    1 + visit.released.iter().map(|released| 1 + released.seats.len()).sum::<usize>()
}
