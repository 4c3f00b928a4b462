//! One place per person: which tickets belong to the same subject of an entry claim.

use hashbrown::{HashMap, HashTable};
use serde::{Deserialize, Serialize};
use usher_events::ids::{Hash, Ticket};

use crate::Queue;
use crate::indexes::TicketIndex;
use crate::queue::IndexSet;

/// The maximum number of tickets per person in one opening. Each transfer or rejoin adds a ticket, and all
/// stay in memory.
pub(super) const MAX_TICKETS_PER_SUBJECT: u8 = 16;

/// A person, identified by their first ticket. Seat limits apply per person, across all their tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Person(Ticket);

/// Links each subject to their newest ticket, and each later ticket to their first. Takes no memory without claims.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "SubjectsSnapshot")]
pub(crate) struct Subjects {
    newest: NewestTickets,
    /// Maps each later ticket to the person's first one. First tickets have no entry.
    first_tickets: HashMap<TicketIndex, TicketIndex>,
    /// The inverse of `first_tickets`.
    #[serde(skip)]
    later_tickets: HashMap<TicketIndex, Vec<TicketIndex>>,
    /// The tickets that belong to any subject.
    #[serde(skip)]
    identified: IndexSet,
}

/// The fields of `Subjects` that a snapshot stores. The others are rebuilt on loading.
#[derive(Deserialize)]
struct SubjectsSnapshot {
    newest: NewestTickets,
    first_tickets: HashMap<TicketIndex, TicketIndex>,
}

impl From<SubjectsSnapshot> for Subjects {
    fn from(SubjectsSnapshot { newest, first_tickets }: SubjectsSnapshot) -> Self {
        let mut subjects = Self { newest, ..Self::default() };
        for entry in &subjects.newest.entries {
            subjects.identified.insert(entry.at.into());
        }
        for (later, first) in first_tickets {
            subjects.identified.insert(first.into());
            subjects.identified.insert(later.into());
            subjects.add_later_ticket(first, later);
        }
        subjects
    }
}

impl Subjects {
    pub(crate) fn count(&self) -> usize {
        self.newest.entries.len()
    }

    /// A subject's newest ticket, and whether they may have another.
    pub(super) fn newest_ticket(&self, subject: &Hash) -> Option<(TicketIndex, bool)> {
        let entry = &self.newest.entries[self.newest.find(&to_subject_key(subject))?];
        Some((entry.at, entry.tickets < MAX_TICKETS_PER_SUBJECT))
    }

    /// Whether the ticket was joined with a claim whose subject the log records.
    pub(crate) fn is_identified(&self, at: TicketIndex) -> bool {
        self.identified.contains(at.into())
    }

    /// Every ticket that `subject` has had, in no particular order.
    pub(crate) fn tickets_of(&self, subject: &Hash) -> impl Iterator<Item = TicketIndex> {
        let first = self.newest_ticket(subject).map(|(newest, _)| self.first_ticket(newest));
        let later = first.and_then(|first| self.later_tickets.get(&first));
        first.into_iter().chain(later.into_iter().flatten().copied())
    }

    pub(crate) fn owns(&self, subject: &Hash, at: TicketIndex) -> bool {
        self.tickets_of(subject).any(|own| own == at)
    }

    fn first_ticket(&self, at: TicketIndex) -> TicketIndex {
        self.first_tickets.get(&at).copied().unwrap_or(at)
    }

    pub(crate) fn person(&self, ticket: &Ticket, queue: &Queue) -> Person {
        // Fast path: in most openings nobody has a second ticket, so no lookup is needed.
        if self.first_tickets.is_empty() {
            return Person(*ticket);
        }
        let first = queue.find(ticket).and_then(|at| self.first_tickets.get(&at));
        Person(first.map_or(*ticket, |at| queue.ticket_at(*at)))
    }

    /// Makes `ticket`, which is in the queue, the newest one of `subject`.
    pub(crate) fn link_ticket(&mut self, ticket: &Ticket, subject: &Hash, queue: &Queue) {
        let Some(at) = queue.find(ticket) else { return };
        self.identified.insert(at.into());
        if let Some(earlier) = self.newest.replace(to_subject_key(subject), at) {
            self.add_later_ticket(self.first_ticket(earlier), at);
        }
    }

    fn add_later_ticket(&mut self, first: TicketIndex, later: TicketIndex) {
        self.first_tickets.insert(later, first);
        self.later_tickets.entry(first).or_default().push(later);
    }
}

/// The first half of a subject hash, which saves memory with millions of subjects. Nobody can choose these
/// keyed hashes, so 128 bits do not collide.
type SubjectKey = [u8; 16];

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<SubjectEntry>", into = "Vec<SubjectEntry>")]
struct NewestTickets {
    entries: Vec<SubjectEntry>,
    /// A hash table from subjects to their indexes in `entries`.
    table: HashTable<u32>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct SubjectEntry {
    subject: SubjectKey,
    at: TicketIndex,
    /// How many tickets the subject has had.
    tickets: u8,
}

impl NewestTickets {
    fn find(&self, subject: &SubjectKey) -> Option<usize> {
        let found =
            self.table.find(table_hash(subject), |index| self.entries[*index as usize].subject == *subject);
        found.map(|index| *index as usize)
    }

    /// Records `at` as the subject's newest ticket and returns the previous one.
    fn replace(&mut self, subject: SubjectKey, at: TicketIndex) -> Option<TicketIndex> {
        if let Some(index) = self.find(&subject) {
            let entry = &mut self.entries[index];
            entry.tickets = entry.tickets.saturating_add(1);
            return Some(std::mem::replace(&mut entry.at, at));
        }
        let Self { entries, table } = self;
        let new = u32::try_from(entries.len()).unwrap_or(u32::MAX);
        entries.push(SubjectEntry { subject, at, tickets: 1 });
        table.insert_unique(table_hash(&subject), new, |index| table_hash(&entries[*index as usize].subject));
        None
    }
}

impl From<Vec<SubjectEntry>> for NewestTickets {
    fn from(entries: Vec<SubjectEntry>) -> Self {
        let mut table = HashTable::with_capacity(entries.len());
        for (index, entry) in (0..).zip(&entries) {
            table.insert_unique(table_hash(&entry.subject), index, |index| {
                table_hash(&entries[*index as usize].subject)
            });
        }
        Self { entries, table }
    }
}

impl From<NewestTickets> for Vec<SubjectEntry> {
    fn from(newest: NewestTickets) -> Self {
        newest.entries
    }
}

/// A subject is already a keyed hash, so its first bytes serve as the table hash.
fn table_hash(subject: &SubjectKey) -> u64 {
    subject.iter().take(8).fold(0, |hash, byte| hash << 8 | u64::from(*byte))
}

fn to_subject_key(subject: &Hash) -> SubjectKey {
    let mut half = [0; 16];
    half.copy_from_slice(&subject.0[..16]);
    half
}
