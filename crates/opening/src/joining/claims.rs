//! Joining with an entry claim: who needs one, and what happens when a person joins again.

use usher_events::event::{TicketMoved, TicketState};
use usher_events::ids::{Hash, Ticket};
use usher_events::policy::Join;
use usher_events::time::Timestamp;

use super::subjects::{MAX_TICKETS_PER_SUBJECT, Person};
use crate::indexes::TicketIndex;
use crate::{Joiner, Opening, Pseudonyms, Refusal};

impl Opening {
    pub(crate) fn person_of(&self, ticket: &Ticket) -> Person {
        self.subjects.person(ticket, &self.queue)
    }

    /// Whether the log records the pseudonym of anyone in this opening.
    pub fn has_subjects(&self) -> bool {
        self.subjects.count() > 0
    }

    /// Whether `subject` joined with `ticket`. `None` if the queue ticket is unknown or has no pseudonym.
    pub fn is_ticket_of(&self, ticket: &Ticket, subject: &Hash) -> Option<bool> {
        let at = self.queue.find(ticket).filter(|at| self.subjects.is_identified(*at))?;
        Some(self.subjects.owns(subject, at))
    }

    /// Refuses a repeated join whose claim names somebody other than the ticket's owner. That happens when two
    /// members share a browser.
    pub(super) fn check_same_person(&self, at: TicketIndex, joiner: &Joiner) -> Result<(), Refusal> {
        if joiner.groups.is_none() || !self.subjects.is_identified(at) {
            return Ok(());
        }
        let subject = joiner.pseudonyms.ok_or(Refusal::KeyNeeded)?.subject.ok_or(Refusal::ClaimNeeded)?;
        if self.subjects.owns(&subject, at) { Ok(()) } else { Err(Refusal::IdInUse) }
    }

    /// Selects which of a joiner's hashed identity and address the log records: only what the policy needs.
    pub(super) fn recorded_pseudonyms(&self, joiner: &Joiner) -> Result<Pseudonyms, Refusal> {
        let policy = &self.policy;
        let wants_source = policy.max_per_source.is_some();
        // Once any person is identified, per-person limits keep applying even if claims are no longer
        // required.
        let knows_people = policy.uses_claims() || policy.rejoin || wants_source || self.subjects.count() > 0;
        let wants_subject = knows_people && joiner.groups.is_some();
        let is_claim_needed = policy.join == Join::Claim;
        if is_claim_needed && !wants_subject {
            return Err(Refusal::ClaimNeeded);
        }
        let Some(Pseudonyms { subject, source }) = joiner.pseudonyms else {
            return if wants_subject || wants_source {
                Err(Refusal::KeyNeeded)
            } else {
                Ok(Pseudonyms::default())
            };
        };
        if is_claim_needed && subject.is_none() {
            return Err(Refusal::ClaimNeeded);
        }
        Ok(Pseudonyms { subject: subject.filter(|_| wants_subject), source: source.filter(|_| wants_source) })
    }

    pub(super) fn check_group(&self, joiner: &Joiner) -> Result<(), Refusal> {
        let required = &self.policy.groups;
        if required.is_empty() || joiner.groups.iter().flatten().any(|group| required.contains(group)) {
            return Ok(());
        }
        Err(Refusal::NotInGroup { retry_at: self.next_phase_at() })
    }

    /// Whether a person whose turn is over may join the queue again.
    fn may_rejoin(&self, at: TicketIndex) -> bool {
        let person = self.person_of(&self.queue.ticket_at(at));
        let has_room = self.policy.rejoin && self.customers.booked_seat_count(person) < self.policy.max_seats;
        (self.customers.has_lost_showing(person) || has_room) && !self.queue.is_removed(at)
    }

    /// Transfers the subject's place to the new ticket `to`. `None` if they have no place, and join at the back.
    ///
    /// A person who left may join again: the back of the queue is no advantage, and their seats count together.
    /// One who booked, had their turn or missed it too often may do so only if the policy allows it or the venue
    /// cancelled their showing. A visit is never transferred, because it may hold seats.
    pub(super) fn transfer_place(
        &self,
        now: Timestamp,
        subject: Hash,
        to: Ticket,
    ) -> Result<Option<TicketMoved>, Refusal> {
        let Some((at, may_have_another)) = self.subjects.newest_ticket(&subject) else { return Ok(None) };
        let from = self.queue.ticket_at(at);
        let entry = self.queue.entry(at);
        let number = (entry.number > 0).then_some(entry.number);
        let may_rejoin = entry.state.is_final() && self.may_rejoin(at);

        let state = match entry.state {
            TicketState::Inside => return Err(Refusal::InsideElsewhere),
            state @ (TicketState::Done | TicketState::Spent) if !may_rejoin => {
                return Err(Refusal::AlreadyServed { state });
            }
            _ if !may_have_another => {
                return Err(Refusal::TooManyTickets { max_tickets: MAX_TICKETS_PER_SUBJECT.into() });
            }
            _ if may_rejoin => return Ok(None),
            // The person left but has a booking, because their payment arrived afterwards.
            TicketState::Left if self.booked_seat_count(&from) > 0 => {
                return Err(Refusal::AlreadyServed { state: TicketState::Done });
            }
            TicketState::Left => return Ok(None),
            TicketState::Away if self.queue.waits_for_venue(at) => TicketState::Away,
            // Joining again shows that the person is present.
            TicketState::Away if number.is_some() => TicketState::Waiting,
            TicketState::Away => TicketState::Lobby,
            state => state,
        };

        Ok(Some(TicketMoved { at: now, from, to, number, state, subject }))
    }
}
