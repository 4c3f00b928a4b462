//! Joining the queue, and presence in it.

mod abandoned;
mod claims;
pub mod presence;
mod removal;
mod subjects;

use serde::Serialize;
use usher_events::event::{
    TicketState, VisitorJoined, VisitorWaitlisted, VisitorsRequeued, VisitorsReturned, VisitorsWentAway,
};
use usher_events::ids::{Hash, Source, Ticket};
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

pub(crate) use self::subjects::{Person, Subjects};
use crate::{Decision, Opening, Refusal, ReportedSource};

/// The claim and network source of a join.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Joiner {
    /// The groups in the entry claim, or `None` without a claim.
    pub groups: Option<Vec<String>>,
    /// The joiner's hashed identity and address, or `None` until the opening's hashing key has been looked
    /// up. If the opening needs them, it refuses such a join with `KeyNeeded`.
    pub pseudonyms: Option<Pseudonyms>,
}

/// A joiner's identity and address, hashed with the opening's secret subject key. Both are `None` if the key
/// is unavailable.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct Pseudonyms {
    /// The keyed hash of the person in the entry claim.
    pub subject: Option<Hash>,
    /// The keyed hash of the client's address, unless it is in an exempt network.
    pub source: Option<Source>,
}

/// Where an opening's queue tickets came from.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct SourceReport {
    /// The number of live tickets from all sources.
    pub tickets: usize,
    /// The sources with the most tickets, and then those that are exempt or blocked.
    pub sources: Vec<ReportedSource>,
}

impl Joiner {
    /// Creates a joiner for the person `subject`, whose claim names no group.
    pub fn person(subject: Hash) -> Self {
        Self {
            groups: Some(Vec::new()),
            pseudonyms: Some(Pseudonyms { subject: Some(subject), source: None }),
        }
    }
}

impl Opening {
    /// The state of a queue ticket. Refuses one that is unknown or has ended.
    pub fn live_ticket_state(&self, ticket: &Ticket) -> Result<TicketState, Refusal> {
        match self.queue.visible_state(self.queue.find(ticket).ok_or(Refusal::UnknownTicket)?) {
            state if state.is_final() => Err(Refusal::Gone { state }),
            state => Ok(state),
        }
    }

    /// How many turns the visitor has missed while keeping their place, also on earlier devices.
    pub fn missed_turns(&self, ticket: &Ticket) -> Result<u32, Refusal> {
        Ok(self.queue.require(ticket)?.missed_admissions.into())
    }

    /// Joins the lobby, or the back of the queue once the lobby has closed. A person who already has a place
    /// takes it over instead.
    pub(crate) fn join(&self, now: Timestamp, ticket: Ticket, joiner: &Joiner) -> Result<Decision, Refusal> {
        if ticket.is_reserved() {
            return Err(Refusal::invalid("ticket", "this ticket is reserved"));
        }
        if let Some(at) = self.queue.find(&ticket) {
            return self.check_same_person(at, joiner).map(|()| Decision::Repeated);
        }

        self.lifecycle.check_not_closed()?;
        if self.queue.len() >= self.policy.max_tickets_ever() as usize {
            return Err(Refusal::Full { max_tickets: self.policy.max_tickets_ever() });
        }

        let Pseudonyms { subject, source } = self.recorded_pseudonyms(joiner)?;
        if let Some(subject) = subject
            && let Some(moved) = self.transfer_place(now, subject, ticket)?
        {
            return Ok(Decision::Accepted(moved.into()));
        }

        let number = match self.state() {
            OpeningState::Scheduled => None,
            OpeningState::Drawing | OpeningState::Open | OpeningState::Paused => {
                Some(self.queue.next_number())
            }
            state => return Err(Refusal::WrongState { state }),
        };

        self.check_group(joiner)?;
        if let (None, Some(source)) = (subject, &source) {
            self.queue.sources().check_limit(source, &self.policy, self.lifecycle.lobby_closes_at())?;
        }
        if self.queue.live_count() >= self.policy.max_tickets as usize {
            return Err(Refusal::Full { max_tickets: self.policy.max_tickets });
        }

        Ok(Decision::Accepted(VisitorJoined { at: now, ticket, number, subject, source }.into()))
    }

    /// Puts a waiting visitor on the waitlist, where they count as present without heartbeats. Allowed only
    /// while no seat is left for them, because the waitlist's longer time to enter would otherwise stall the
    /// sale. A visitor who was admitted and finds no seats returns to the queue in the same step.
    pub(crate) fn join_waitlist(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let at = self.queue.find(&ticket).ok_or(Refusal::UnknownTicket)?;
        let refused = |reason| Err(Refusal::NoWaitlist { reason });
        match self.queue.entry(at).state {
            state if state.is_final() => Err(Refusal::Gone { state }),
            _ if self.lifecycle.is_closed() => Err(Refusal::WrongState { state: self.state() }),
            TicketState::Waiting if self.queue.is_waitlisted_at(at) => Ok(Decision::Repeated),
            _ if self.queue.waits_for_venue(at) => Ok(Decision::Repeated),
            _ if self.policy.waitlist_enter_within_s.is_none() => refused("off"),
            TicketState::Waiting if self.has_spare_seat(now) && !self.is_skipped(at, now) => {
                refused("seats-left")
            }
            TicketState::Waiting if self.is_waitlist_full(now) => refused("seats-left"),
            TicketState::Waiting => Ok(Decision::Accepted(VisitorWaitlisted { at: now, ticket }.into())),
            TicketState::Admitted | TicketState::Inside if self.finds_no_seats(now, &ticket) => {
                let waiting = Vec::new();
                let waitlisted = vec![ticket];
                Ok(Decision::Accepted(
                    VisitorsRequeued { at: now, waiting, waitlisted, skipped: true }.into(),
                ))
            }
            _ => refused("not-waiting"),
        }
    }

    /// Marks the waiting tickets among `indexes` as away.
    pub(crate) fn mark_away(&self, now: Timestamp, indexes: &[u32]) -> Result<Decision, Refusal> {
        let waits = |state| matches!(state, TicketState::Lobby | TicketState::Waiting);
        let tickets = self.tickets_changing_presence(indexes, waits)?;
        Ok(Decision::Accepted(VisitorsWentAway { at: now, tickets }.into()))
    }

    /// Marks the away tickets among `indexes` as present again.
    pub(crate) fn mark_returned(&self, now: Timestamp, indexes: &[u32]) -> Result<Decision, Refusal> {
        let tickets = self.tickets_changing_presence(indexes, |state| state == TicketState::Away)?;
        Ok(Decision::Accepted(VisitorsReturned { at: now, tickets }.into()))
    }

    /// Reports the sources with the most tickets.
    pub fn source_report(&self) -> SourceReport {
        let holds = self.holds.live_holds().map(|(_, hold)| hold);
        let holds = holds.filter_map(|hold| Some((self.queue.find(&hold.ticket())?, hold.seats().len())));
        SourceReport { tickets: self.queue.live_count(), sources: self.queue.sources().report(holds) }
    }

    fn tickets_changing_presence(
        &self,
        indexes: &[u32],
        matches: impl Fn(TicketState) -> bool,
    ) -> Result<Vec<Ticket>, Refusal> {
        let tickets = self.queue.select_presence_tracked_tickets(indexes, matches);
        // A closed opening no longer tracks presence.
        let nothing = tickets.is_empty() || self.lifecycle.is_closed();
        if nothing { Err(Refusal::NotDue) } else { Ok(tickets) }
    }
}
