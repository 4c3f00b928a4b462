//! Visits of the seat window, and leaving for good.

use serde::{Deserialize, Serialize};
use usher_events::event::{EndedVisit, ReleasedHold, TicketState, VisitorEntered, VisitorLeft, VisitsEnded};
use usher_events::ids::Ticket;
use usher_events::states::{HoldState, OpeningState};
use usher_events::time::Timestamp;

use crate::queue::Entry;
use crate::{ApplyError, Decision, Opening, Refusal, as_many_as_fit};

/// A visit under way: what bounds it, whatever becomes of its holds.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Visit {
    /// Its own end. A live hold may keep it going for longer.
    pub(crate) ends_at: Timestamp,
    /// How often seats were chosen: by new holds, and by swaps.
    pub(crate) choices: u32,
    /// How often a hold was made to last longer.
    pub(crate) extensions: u32,
}

impl Opening {
    /// Enters the seat window, or says whose turn it is.
    pub(crate) fn enter(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let entry = self.queue.require(&ticket)?;
        match entry.state {
            TicketState::Inside => Ok(Decision::Already),
            state if state.is_final() => Err(Refusal::Gone { state }),
            _ if self.state == OpeningState::Closed => Err(Refusal::WrongState { state: self.state }),
            TicketState::Admitted => {
                let leave_by = now.plus_s(self.policy.stay_for_s);
                Ok(Decision::Accepted(VisitorEntered { at: now, ticket, leave_by }.into()))
            }
            _ => Err(self.not_their_turn(entry)),
        }
    }

    fn not_their_turn(&self, entry: Entry) -> Refusal {
        let drawn = self.draw.seed.is_some();
        let number = (entry.number > 0).then_some(entry.number);
        Refusal::NotYourTurn {
            state: entry.state,
            number,
            position: number.filter(|_| drawn).map(|number| self.queue.position(number)),
            serving_number: self.serving_number,
        }
    }

    /// Leaves the seat window; live holds go with the visit.
    pub(crate) fn leave_window(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let entry = self.queue.require(&ticket)?;
        match entry.state {
            TicketState::Inside => {
                let visit = self.ended_visit(ticket, TicketState::Left);
                Ok(Decision::Accepted(VisitsEnded { at: now, visits: vec![visit] }.into()))
            }
            state if state.is_final() => Ok(Decision::Repeated),
            state => Err(Refusal::NotInside { state }),
        }
    }

    /// Gives the place up, wherever the ticket stands.
    pub(crate) fn leave(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let entry = self.queue.require(&ticket)?;
        if entry.state.is_final() {
            return Ok(Decision::Repeated);
        }
        let EndedVisit { ticket, state, released } = self.ended_visit(ticket, TicketState::Left);
        Ok(Decision::Accepted(VisitorLeft { at: now, ticket, state, released }.into()))
    }

    /// Visits whose time is over. Who booked is done, who did not is spent.
    pub(crate) fn end_visits(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let ended = self.queue.expired_visits(now).map(|ticket| self.ended_visit(ticket, TicketState::Spent));
        let visits = as_many_as_fit(ended, members);
        if visits.is_empty() {
            return Err(Refusal::NotDue);
        }
        Ok(Decision::Accepted(VisitsEnded { at: now, visits }.into()))
    }

    pub(crate) fn ended_visit(&self, ticket: Ticket, without_booking: TicketState) -> EndedVisit {
        let booked = self.booked_seats(&ticket) > 0;
        let released = self.live_holds(&ticket).map(|(id, hold)| self.released(id, hold)).collect();
        EndedVisit { ticket, state: if booked { TicketState::Done } else { without_booking }, released }
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn entered(&mut self, event: &VisitorEntered) -> Result<(), ApplyError> {
        let visit = Visit { ends_at: event.leave_by, ..Visit::default() };
        self.visits.insert(event.ticket, visit);
        self.queue.entered(event.ticket, event.leave_by)
    }

    /// No visit's own end is before `floor`.
    pub(crate) fn raise_visits(&mut self, floor: Timestamp) {
        for visit in self.visits.values_mut() {
            visit.ends_at = visit.ends_at.max(floor);
        }
    }

    pub(crate) fn visit_ended(
        &mut self,
        ticket: Ticket,
        state: TicketState,
        released: &[ReleasedHold],
    ) -> Result<(), ApplyError> {
        for hold in released {
            self.hold_ended(hold, HoldState::Released)?;
        }
        self.visits.remove(&ticket);
        self.queue.set_state_of(&ticket, state)
    }
}

/// How many of an event's members a visit takes.
pub(crate) fn members(visit: &EndedVisit) -> usize {
    1 + visit.released.iter().map(|released| 1 + released.seats.len()).sum::<usize>()
}
