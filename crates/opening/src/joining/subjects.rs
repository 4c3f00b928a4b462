//! One person, one place: whose ticket it is, where the policy asks for it.

use hashbrown::HashTable;
use serde::{Deserialize, Serialize};
use usher_events::event::{TicketMoved, TicketState};
use usher_events::ids::{Hash, Ticket};
use usher_events::policy::Join;
use usher_events::time::Timestamp;

use crate::indexes::TicketIndex;
use crate::{Joiner, Opening, Pseudonyms, Refusal};

/// The most tickets of one subject in one opening: taking the place over and
/// joining anew after leaving each make one, and none is ever forgotten.
const MAX_TICKETS: u8 = 16;

/// The newest ticket of each subject. Takes no memory where anyone may join.
///
/// There may be two million: of a subject only the first half is kept. It is
/// a keyed hash that nobody can choose, so 128 bits tell all apart.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<SubjectEntry>", into = "Vec<SubjectEntry>")]
pub(crate) struct Subjects {
    places: Vec<SubjectEntry>,
    index: HashTable<u32>,
}

/// Where one subject's newest ticket is in the queue's list.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct SubjectEntry {
    subject: [u8; 16],
    at: TicketIndex,
    tickets: u8,
}

impl From<Vec<SubjectEntry>> for Subjects {
    fn from(places: Vec<SubjectEntry>) -> Self {
        let mut index = HashTable::with_capacity(places.len());
        for (at, place) in (0..).zip(&places) {
            index.insert_unique(spread(&place.subject), at, |at| spread(&places[*at as usize].subject));
        }
        Self { places, index }
    }
}

impl From<Subjects> for Vec<SubjectEntry> {
    fn from(subjects: Subjects) -> Self {
        subjects.places
    }
}

/// A keyed hash is as good a hash as any.
fn spread(subject: &[u8; 16]) -> u64 {
    subject.iter().take(8).fold(0, |hash, byte| hash << 8 | u64::from(*byte))
}

fn kept(subject: &Hash) -> [u8; 16] {
    let mut half = [0; 16];
    half.copy_from_slice(&subject.0[..16]);
    half
}

impl Subjects {
    pub(crate) fn count(&self) -> usize {
        self.places.len()
    }

    fn get(&self, subject: &Hash) -> Option<&SubjectEntry> {
        let subject = kept(subject);
        let found = self.index.find(spread(&subject), |at| self.places[*at as usize].subject == subject);
        found.map(|at| &self.places[*at as usize])
    }

    /// The ticket at `at` is the newest one of `subject`.
    fn set(&mut self, subject: &Hash, at: TicketIndex) {
        let subject = kept(subject);
        let Self { places, index } = self;
        let hash = spread(&subject);
        if let Some(known) = index.find(hash, |at| places[*at as usize].subject == subject) {
            let place = &mut places[*known as usize];
            place.at = at;
            place.tickets = place.tickets.saturating_add(1);
            return;
        }
        let new = u32::try_from(places.len()).unwrap_or(u32::MAX);
        places.push(SubjectEntry { subject, at, tickets: 1 });
        index.insert_unique(hash, new, |at| spread(&places[*at as usize].subject));
    }
}

// --- decide ---------------------------------------------------------------

impl Opening {
    /// The pseudonyms of a join that enter the log: only those that a rule needs.
    pub(crate) fn recorded(&self, joiner: &Joiner) -> Result<Pseudonyms, Refusal> {
        let policy = &self.policy;
        let wants_source = policy.max_per_source.is_some();
        // Once some people are known, their limit holds whether or not claims are still required.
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

    pub(crate) fn check_group(&self, joiner: &Joiner) -> Result<(), Refusal> {
        let required = &self.policy.groups;
        if required.is_empty() || joiner.groups.iter().flatten().any(|group| required.contains(group)) {
            return Ok(());
        }
        Err(Refusal::NotInGroup { retry_at: self.next_phase_at() })
    }

    /// Whether the person whose newest ticket has ended may join again although they had their turn.
    fn may_rejoin(&self, at: TicketIndex) -> bool {
        let ticket = self.queue.ticket_at(at);
        let lost_showing =
            self.visitors.get(&self.first_ticket(&ticket)).is_some_and(|person| person.lost_showing);
        let has_room = self.policy.rejoin && self.booked_seats(&ticket) < self.policy.max_seats;
        (lost_showing || has_room) && !self.queue.is_removed(at)
    }

    /// The first ticket of the person with `ticket`: what they have is counted
    /// under it, whichever ticket they came to it with.
    pub(crate) fn first_ticket(&self, ticket: &Ticket) -> Ticket {
        // Nearly everybody has one.
        if self.first_tickets.is_empty() {
            return *ticket;
        }
        let first = self.queue.find(ticket).and_then(|at| self.first_tickets.get(&at));
        first.map_or(*ticket, |at| self.queue.ticket_at(*at))
    }

    /// The subject's place goes to the new ticket `to`; none when there is no
    /// place to take over, so that `to` joins behind all others.
    ///
    /// Whoever left may join again: the end of the line is no advantage, and
    /// their seats count together. Who booked, had their turn, or missed it once too often, may only if the
    /// policy allows it or the venue cancelled their showing.
    /// And a visit does not move: it may hold seats.
    pub(crate) fn taken_over(
        &self,
        now: Timestamp,
        subject: Hash,
        to: Ticket,
    ) -> Result<Option<TicketMoved>, Refusal> {
        let Some(place) = self.subjects.get(&subject) else { return Ok(None) };
        let entry = self.queue.entry(place.at);
        let number = (entry.number > 0).then_some(entry.number);
        let may_rejoin = entry.state.is_final() && self.may_rejoin(place.at);
        let state = match entry.state {
            TicketState::Inside => return Err(Refusal::InsideElsewhere),
            state @ (TicketState::Done | TicketState::Spent) if !may_rejoin => {
                return Err(Refusal::AlreadyServed { state });
            }
            _ if place.tickets >= MAX_TICKETS => {
                return Err(Refusal::TooManyTickets { max_tickets: MAX_TICKETS.into() });
            }
            _ if may_rejoin => return Ok(None),
            // Their payment came after they had left.
            TicketState::Left if self.booked_seats(&self.queue.ticket_at(place.at)) > 0 => {
                return Err(Refusal::AlreadyServed { state: TicketState::Done });
            }
            TicketState::Left => return Ok(None),
            // Whoever takes the place over is there.
            TicketState::Away if number.is_some() => TicketState::Waiting,
            TicketState::Away => TicketState::Lobby,
            state => state,
        };
        Ok(Some(TicketMoved { at: now, from: self.queue.ticket_at(place.at), to, number, state, subject }))
    }

    // --- fold -------------------------------------------------------------

    /// `ticket`, which has joined, is the newest one of `subject`.
    pub(crate) fn belongs_to(&mut self, ticket: &Ticket, subject: &Hash) {
        let Some(at) = self.queue.find(ticket) else { return };
        if let Some(earlier) = self.subjects.get(subject).map(|place| place.at) {
            let first = self.first_tickets.get(&earlier).copied().unwrap_or(earlier);
            self.first_tickets.insert(at, first);
        }
        self.subjects.set(subject, at);
    }
}
