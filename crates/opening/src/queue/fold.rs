//! How events change the queue.

use usher_events::event::{
    AdmissionsExpired, SourceRuled, TicketMoved, TicketState, VisitorJoined, VisitorsAdmitted,
    VisitorsRequeued, VisitorsWentAway,
};
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use super::entries::Entries;
use super::{Deadlines, Entry, Numbering, Queue, Round, Skips};
use crate::ApplyError;
use crate::indexes::TicketIndex;

impl Queue {
    pub(crate) fn apply_joined(&mut self, event: &VisitorJoined) {
        let state = if event.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
        let at = self.add_ticket(event.ticket, event.number.unwrap_or(0), state);
        if let Some(source) = event.source {
            self.sources.apply_joined(at, source, event.subject.is_some());
        }
    }

    pub(crate) fn apply_waitlisted(&mut self, ticket: &Ticket) -> Result<(), ApplyError> {
        self.waitlist.insert(self.resolve_ticket(ticket)?.into());
        Ok(())
    }

    pub(crate) fn mark_removed(&mut self, ticket: &Ticket) -> Result<(), ApplyError> {
        let at = self.resolve_ticket(ticket)?;
        self.removed.insert(at.into());
        self.sources.apply_removed(at);
        Ok(())
    }

    pub(crate) fn apply_source_rule(&mut self, event: &SourceRuled) {
        self.sources.apply_rule(event);
    }

    fn add_ticket(&mut self, ticket: Ticket, number: u32, state: TicketState) -> TicketIndex {
        let at = TicketIndex::new(self.tickets.len());
        self.lookup.insert(&ticket, at);
        self.tickets.push(ticket);
        self.entries.push(number, state);
        if !self.lobby_closed {
            self.cohort.insert(at.into());
        }
        self.counts[state as usize] += 1;
        self.assign_number(at, number);
        at
    }

    fn assign_number(&mut self, at: TicketIndex, number: u32) {
        if number == 0 {
            return;
        }
        self.by_number.set(number, at);
        self.last_number = self.last_number.max(number);
        self.entries.numbers[at.position()] = number;
        match self.entries.states[at.position()] {
            TicketState::Lobby => self.set_state(at, TicketState::Waiting),
            TicketState::Waiting => drop(self.present.insert(number)),
            _ => {}
        }
    }

    /// Changes a ticket's state, and updates everything that is derived from it.
    fn set_state(&mut self, at: TicketIndex, state: TicketState) {
        let Entry { deadline, number, state: old, .. } = self.entry(at);
        self.entries.states[at.position()] = state;
        self.counts[old as usize] -= 1;
        self.counts[state as usize] += 1;

        if !self.lobby_closed && state.is_final() {
            self.cohort.remove(at.into());
        }
        if state.is_final() && !old.is_final() {
            self.sources.apply_ended(at);
        }

        self.venue_waits.remove(at.into());
        self.called.remove(at.into());

        let has_turn = matches!(state, TicketState::Admitted | TicketState::Inside);
        if !has_turn {
            self.waitlist.remove(at.into());
            self.saw_seats_run_out.remove(&at);
        }
        if has_turn || state.is_final() {
            self.skips.remove(at);
        } else {
            self.skips.set_present(at, state == TicketState::Waiting);
        }

        match old {
            TicketState::Away => self.sources.set_away(at, deadline, false),
            TicketState::Waiting => drop(self.present.remove(number)),
            TicketState::Admitted => drop(self.entering.remove(&(deadline, at))),
            TicketState::Inside => drop(self.leaving.remove(&(deadline, at))),
            _ => {}
        }
        if state == TicketState::Waiting {
            self.present.insert(number);
        }
    }

    fn set_away(&mut self, at: TicketIndex, since: Timestamp) {
        self.set_state(at, TicketState::Away);
        self.entries.deadlines[at.position()] = since;
        self.sources.set_away(at, since, true);
    }

    /// Sets a ticket's deadline. Does nothing unless the ticket is admitted or inside.
    fn set_deadline(&mut self, at: TicketIndex, deadline: Timestamp) {
        let order = match self.entries.states[at.position()] {
            TicketState::Admitted => &mut self.entering,
            TicketState::Inside => &mut self.leaving,
            _ => return,
        };
        let before = std::mem::replace(&mut self.entries.deadlines[at.position()], deadline);
        order.remove(&(before, at));
        order.insert((deadline, at));
    }

    fn resolve_ticket(&self, ticket: &Ticket) -> Result<TicketIndex, ApplyError> {
        self.find(ticket).ok_or(ApplyError::Ticket(*ticket))
    }

    pub(crate) fn set_state_of(&mut self, ticket: &Ticket, state: TicketState) -> Result<(), ApplyError> {
        self.set_state(self.resolve_ticket(ticket)?, state);
        Ok(())
    }

    pub(crate) fn set_deadline_of(&mut self, ticket: &Ticket, deadline: Timestamp) {
        if let Some(at) = self.find(ticket) {
            self.set_deadline(at, deadline);
        }
    }

    pub(crate) fn apply_ticket_moved(&mut self, event: &TicketMoved) -> Result<(), ApplyError> {
        let from = self.resolve_ticket(&event.from)?;
        let to = match self.find(&event.to) {
            Some(to) => to,
            None => self.add_ticket(event.to, 0, TicketState::Lobby),
        };
        self.sources.apply_moved(from, to);
        let saw_seats_run_out = self.saw_seats_run_out(from);
        let is_called = self.called.contains(from.into());
        self.set_state(from, TicketState::Left);
        let Entry { number, missed_admissions, deadline, .. } = self.entry(from);
        if number == 0 {
            self.moved.remove(&to);
            self.moved.insert(from, to);
        }
        self.entries.misses[to.position()] = missed_admissions;
        self.set_state(to, event.state);
        self.set_deadline(to, deadline);
        self.saw_seats_run_out.extend(saw_seats_run_out.then_some(to));
        self.assign_number(to, event.number.unwrap_or(0));

        if is_called {
            self.called.insert(to.into());
        }
        if event.state == TicketState::Away {
            self.apply_waits_for_venue(&event.to, event.at)?;
        }
        Ok(())
    }

    pub(crate) fn apply_lobby_closed(&mut self) {
        self.lobby_closed = true;
        self.last_number = self.cohort.len();
        self.by_number.close_lobby(self.last_number);
    }

    /// Assigns the drawn numbers to the lobby's tickets.
    pub(crate) fn apply_draw(&mut self, drawn: &Numbering) {
        let last = u32::try_from(drawn.drawn_order.len()).unwrap_or(u32::MAX);
        self.by_number.apply_draw(drawn);
        let Entries { numbers, states, .. } = &mut self.entries;
        let mut woken = 0;
        for ((number, state), drawn) in numbers.iter_mut().zip(states.iter_mut()).zip(drawn.numbers.iter()) {
            let is_drawn = *drawn > 0;
            let wakes = is_drawn && *state == TicketState::Lobby;
            *number = if is_drawn { *drawn } else { *number };
            *state = if wakes { TicketState::Waiting } else { *state };
            woken += u32::from(wakes);
        }
        let absent = drawn.numbers.iter().zip(&self.entries.states);
        let absent = absent.filter(|(drawn, state)| **drawn > 0 && **state != TicketState::Waiting);
        self.present.extend_to(last, absent.map(|(drawn, _)| *drawn));
        self.counts[TicketState::Lobby as usize] -= woken;
        self.counts[TicketState::Waiting as usize] += woken;
        self.number_transferred_tickets();
    }

    /// Passes each drawn number on to the ticket that took over its place before the draw.
    fn number_transferred_tickets(&mut self) {
        let moved = std::mem::take(&mut self.moved);
        for from in moved.keys().copied() {
            let number = self.entries.numbers[from.position()];
            let mut owner = from;
            while let Some(next) = moved.get(&owner) {
                owner = *next;
            }
            self.assign_number(owner, number);
        }
        self.moved = moved;
    }

    pub(crate) fn apply_admitted(&mut self, event: &VisitorsAdmitted) -> Result<(), ApplyError> {
        for admitted in &event.admitted {
            let at = self.resolve_ticket(&admitted.ticket)?;
            self.set_state(at, TicketState::Admitted);
            self.set_deadline(at, event.enter_by);
        }
        Ok(())
    }

    pub(crate) fn apply_waits_for_venue(
        &mut self,
        ticket: &Ticket,
        since: Timestamp,
    ) -> Result<(), ApplyError> {
        let at = self.resolve_ticket(ticket)?;
        self.skips.remove(at);
        self.set_away(at, since);
        self.venue_waits.insert(at.into());
        Ok(())
    }

    pub(crate) fn apply_called(&mut self, ticket: &Ticket, enter_by: Timestamp) -> Result<(), ApplyError> {
        let at = self.resolve_ticket(ticket)?;
        self.set_state(at, TicketState::Admitted);
        self.set_deadline(at, enter_by);
        self.called.insert(at.into());
        Ok(())
    }

    pub(crate) fn apply_entered(&mut self, ticket: Ticket, leave_by: Timestamp) -> Result<(), ApplyError> {
        self.set_state_of(&ticket, TicketState::Inside)?;
        self.set_deadline_of(&ticket, leave_by);
        Ok(())
    }

    pub(crate) fn apply_missed_admissions(&mut self, event: &AdmissionsExpired) -> Result<(), ApplyError> {
        for ticket in &event.away {
            let at = self.resolve_ticket(ticket)?;
            self.set_away(at, event.at);
            let misses = &mut self.entries.misses[at.position()];
            *misses = misses.saturating_add(1);
        }
        event.spent.iter().try_for_each(|ticket| self.set_state_of(ticket, TicketState::Spent))
    }

    /// Returns visitors to their places in the queue. If `round` is set, admissions skip them until other seats are
    /// free, or until the time `until` at the latest.
    pub(crate) fn apply_requeued(
        &mut self,
        event: &VisitorsRequeued,
        round: Option<Round>,
        until: Option<Timestamp>,
    ) -> Result<(), ApplyError> {
        for ticket in event.tickets() {
            let at = self.resolve_ticket(ticket)?;
            self.set_state(at, TicketState::Waiting);
            if let Some(round) = round {
                self.skips.insert(at, round, until);
            }
        }
        event.waitlisted.iter().try_for_each(|ticket| self.apply_waitlisted(ticket))
    }

    pub(crate) fn end_skips(&mut self) {
        self.skips = Skips::default();
    }

    pub(crate) fn apply_seats_ran_out(&mut self) {
        self.saw_seats_run_out.extend(self.entering.iter().chain(&self.leaving).map(|(_, at)| *at));
    }

    pub(crate) fn apply_went_away(&mut self, event: &VisitorsWentAway) -> Result<(), ApplyError> {
        for ticket in &event.tickets {
            self.set_away(self.resolve_ticket(ticket)?, event.at);
        }
        Ok(())
    }

    pub(crate) fn apply_returned(&mut self, tickets: &[Ticket]) -> Result<(), ApplyError> {
        for ticket in tickets {
            let at = self.resolve_ticket(ticket)?;
            let numbered = self.entries.numbers[at.position()] > 0;
            self.set_state(at, if numbered { TicketState::Waiting } else { TicketState::Lobby });
        }
        Ok(())
    }

    /// Postpones any deadline to enter or leave that is earlier than `floor` to that time.
    pub(crate) fn raise_deadlines(&mut self, floor: Timestamp) {
        let due = |order: &Deadlines| -> Vec<TicketIndex> {
            order.iter().take_while(|(deadline, _)| *deadline < floor).map(|(_, at)| *at).collect()
        };
        for at in due(&self.entering).into_iter().chain(due(&self.leaving)) {
            self.set_deadline(at, floor);
        }
    }
}
