//! The line: tickets, their numbers and states.

pub(crate) mod entries;
pub(crate) mod sources;
pub(crate) mod tickets;

use std::collections::BTreeSet;
use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashMap, HashTable};
use serde::{Deserialize, Serialize};
use usher_events::event::{TicketMoved, TicketState, VisitorJoined};
use usher_events::ids::Ticket;
use usher_events::ranks::Ranks;
use usher_events::time::Timestamp;

use crate::ApplyError;
use crate::joining::presence::TicketNow;
use crate::queue::entries::{ByNumber, Entries, Entry, Numbering};
use crate::queue::sources::Sources;
use crate::queue::tickets::{Cohort, IndexSet, Tickets};

/// All tickets of one opening.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "Snapshot")]
pub struct Queue {
    tickets: Tickets,
    /// What became of each of them.
    entries: Entries,
    #[serde(skip)]
    index: Index,
    by_number: ByNumber,
    /// The numbers of those who wait and are present.
    present: Ranks,
    counts: [u32; 8],
    /// Deadlines of admitted and of inside tickets.
    pub(crate) entering: BTreeSet<(Timestamp, u32)>,
    pub(crate) leaving: BTreeSet<(Timestamp, u32)>,
    /// Whose place went where between lobby and draw, for the drawn numbers.
    moved: HashMap<u32, u32>,
    lobby_closed: bool,
    /// Who is in the draw's cohort, as far as the lobby tells.
    cohort: IndexSet,
    /// The greatest number given, those of the cohort included.
    last_number: u32,
    pub(crate) sources: Sources,
    /// Waiting tickets that need no heartbeats.
    pub(crate) waitlist: IndexSet,
    /// Tickets that an operator removed.
    pub(crate) removed: IndexSet,
}

/// Finds entries by ticket. Keyed anew in each process: tickets are chosen
/// by strangers.
#[derive(Debug, Clone, Default)]
struct Index {
    table: HashTable<Slot>,
    hasher: DefaultHashBuilder,
}

/// An entry's place, with half of its ticket's hash: a table of a million
/// grows without a look at each entry.
#[derive(Debug, Clone, Copy)]
struct Slot {
    at: u32,
    hash: u32,
}

impl Slot {
    fn hash(&self) -> u64 {
        u64::from(self.hash) << 32 | u64::from(self.hash)
    }
}

/// The queue as snapshots hold it; the index is made anew.
#[derive(Deserialize)]
struct Snapshot {
    tickets: Tickets,
    entries: Entries,
    by_number: ByNumber,
    present: Ranks,
    counts: [u32; 8],
    entering: BTreeSet<(Timestamp, u32)>,
    leaving: BTreeSet<(Timestamp, u32)>,
    moved: HashMap<u32, u32>,
    lobby_closed: bool,
    cohort: IndexSet,
    last_number: u32,
    sources: Sources,
    waitlist: IndexSet,
    removed: IndexSet,
}

impl From<Snapshot> for Queue {
    fn from(snapshot: Snapshot) -> Self {
        let Snapshot { tickets, entries, by_number, present, counts, entering, leaving, .. } = snapshot;
        let Snapshot { moved, lobby_closed, cohort, last_number, sources, waitlist, removed, .. } = snapshot;
        let mut index = Index::default();
        for (at, ticket) in (0..).zip(tickets.iter()) {
            index.insert(ticket, at);
        }
        Self {
            tickets,
            entries,
            index,
            by_number,
            present,
            counts,
            entering,
            leaving,
            moved,
            lobby_closed,
            cohort,
            last_number,
            sources,
            waitlist,
            removed,
        }
    }
}

impl Index {
    fn find(&self, tickets: &Tickets, ticket: &Ticket) -> Option<u32> {
        let wanted = self.slot(ticket, 0);
        let same = |slot: &Slot| slot.hash == wanted.hash && tickets.at(slot.at) == ticket;
        self.table.find(wanted.hash(), same).map(|slot| slot.at)
    }

    fn insert(&mut self, ticket: &Ticket, at: u32) {
        let slot = self.slot(ticket, at);
        self.table.insert_unique(slot.hash(), slot, Slot::hash);
    }

    fn slot(&self, ticket: &Ticket, at: u32) -> Slot {
        Slot { at, hash: self.hasher.hash_one(ticket) as u32 }
    }
}

impl Queue {
    /// How many tickets there are, in all states.
    pub fn len(&self) -> usize {
        self.tickets.len()
    }

    /// How many are in line or inside, away or not.
    pub fn there(&self) -> usize {
        let gone = [TicketState::Done, TicketState::Left, TicketState::Spent];
        self.len() - gone.iter().map(|state| self.count(*state) as usize).sum::<usize>()
    }

    /// Whether nobody ever joined.
    pub fn is_empty(&self) -> bool {
        self.tickets.len() == 0
    }

    /// How many tickets are in `state`.
    pub fn count(&self, state: TicketState) -> u32 {
        self.counts[state as usize]
    }

    /// How many wait and are present, with a number.
    pub fn present(&self) -> u32 {
        self.present.len()
    }

    /// A ticket's state and number.
    pub fn ticket(&self, ticket: &Ticket) -> Option<(TicketState, Option<u32>)> {
        let entry = self.get(ticket)?;
        Some((entry.state, (entry.number > 0).then_some(entry.number)))
    }

    /// Where a ticket is in the list of all tickets; that never changes.
    pub fn index_of(&self, ticket: &Ticket) -> Option<u32> {
        self.find(ticket)
    }

    /// A ticket as it is now.
    pub fn ticket_now(&self, ticket: &Ticket) -> Option<TicketNow> {
        // Often it has just joined.
        let last = self.tickets.last().filter(|last| *last == ticket);
        let index = match last {
            Some(_) => u32::try_from(self.tickets.len() - 1).ok()?,
            None => self.find(ticket)?,
        };
        Some(self.now(index, ticket))
    }

    fn now(&self, index: u32, ticket: &Ticket) -> TicketNow {
        let Entry { number, state, .. } = self.entry(index);
        TicketNow { index, ticket: *ticket, number, state, waitlisted: self.waitlist.contains(index) }
    }

    /// All tickets as they are now.
    pub fn all_now(&self) -> impl Iterator<Item = TicketNow> {
        (0..).zip(self.tickets.iter()).map(|(index, ticket)| self.now(index, ticket))
    }

    /// Who took a place over between lobby and draw.
    pub fn new_owners(&self) -> impl Iterator<Item = Ticket> {
        self.moved.values().map(|to| self.ticket_at(*to))
    }

    /// How many present visitors are ahead of `number`, plus one.
    pub(crate) fn position(&self, number: u32) -> u32 {
        self.present.below(number) + 1
    }

    pub(crate) fn get(&self, ticket: &Ticket) -> Option<Entry> {
        self.find(ticket).map(|at| self.entry(at))
    }

    /// The state of the entry at `at`, if there is one.
    pub(crate) fn state_at(&self, at: u32) -> Option<TicketState> {
        self.entries.states.get(at as usize).copied()
    }

    /// The number of who joins the line now.
    pub(crate) fn next_number(&self) -> u32 {
        self.last_number + 1
    }

    pub(crate) fn entry(&self, at: u32) -> Entry {
        self.entries.at(at)
    }

    pub(crate) fn ticket_at(&self, at: u32) -> Ticket {
        *self.tickets.at(at)
    }

    /// How many the lobby's draw is about.
    pub(crate) fn cohort_len(&self) -> u32 {
        self.cohort.len()
    }

    /// Whom the lobby's draw is about.
    pub(crate) fn cohort(&self) -> Cohort {
        Cohort { tickets: self.tickets.clone(), places: self.cohort.clone() }
    }

    /// The present visitors with the smallest numbers, in order, each with
    /// their number.
    pub(crate) fn next_present(&self) -> impl Iterator<Item = (Ticket, u32)> {
        let numbers = (0..).map_while(|skip| self.present.nth(skip));
        numbers.map(|number| (self.ticket_at(self.by_number.at(number)), number))
    }

    /// The numbers of those who wait and are present.
    pub(crate) fn present_numbers(&self) -> &Ranks {
        &self.present
    }

    pub(crate) fn find(&self, ticket: &Ticket) -> Option<u32> {
        self.index.find(&self.tickets, ticket)
    }

    pub(crate) fn is_waitlisted(&self, ticket: &Ticket) -> bool {
        self.waitlist.len() > 0 && self.find(ticket).is_some_and(|at| self.waitlist.contains(at))
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn joined(&mut self, event: &VisitorJoined) {
        let state = if event.number.is_some() { TicketState::Waiting } else { TicketState::Lobby };
        let at = self.add(event.ticket, event.number.unwrap_or(0), state);
        if let Some(source) = event.source {
            self.sources.joined(at, source, event.subject.is_some());
        }
    }

    pub(crate) fn waitlisted(&mut self, ticket: &Ticket) -> Result<(), ApplyError> {
        self.waitlist.insert(self.known(ticket)?);
        Ok(())
    }

    pub(crate) fn mark_removed(&mut self, ticket: &Ticket) -> Result<(), ApplyError> {
        let at = self.known(ticket)?;
        self.removed.insert(at);
        self.sources.removed(at);
        Ok(())
    }

    fn add(&mut self, ticket: Ticket, number: u32, state: TicketState) -> u32 {
        let at = u32::try_from(self.tickets.len()).unwrap_or(u32::MAX);
        self.index.insert(&ticket, at);
        self.tickets.push(ticket);
        self.entries.push(number, state);
        if !self.lobby_closed {
            self.cohort.insert(at);
        }
        self.counts[state as usize] += 1;
        self.give_number(at, number);
        at
    }

    fn give_number(&mut self, at: u32, number: u32) {
        if number == 0 {
            return;
        }
        self.by_number.set(number, at);
        self.last_number = self.last_number.max(number);
        self.entries.numbers[at as usize] = number;
        match self.entries.states[at as usize] {
            TicketState::Lobby => self.set_state(at, TicketState::Waiting),
            TicketState::Waiting => drop(self.present.insert(number)),
            _ => {}
        }
    }

    /// Moves an entry to `state`, and out of what its old state kept.
    pub(crate) fn set_state(&mut self, at: u32, state: TicketState) {
        let Entry { deadline, number, state: old, .. } = self.entry(at);
        self.entries.states[at as usize] = state;
        self.counts[old as usize] -= 1;
        self.counts[state as usize] += 1;
        if !self.lobby_closed && state.is_final() {
            self.cohort.remove(at);
        }
        if state.is_final() && !old.is_final() {
            self.sources.ended(at);
        }
        self.waitlist.remove(at);
        match old {
            TicketState::Waiting => drop(self.present.remove(number)),
            TicketState::Admitted => drop(self.entering.remove(&(deadline, at))),
            TicketState::Inside => drop(self.leaving.remove(&(deadline, at))),
            _ => {}
        }
        if state == TicketState::Waiting {
            self.present.insert(number);
        }
    }

    /// Sets until when an admitted or inside ticket has time.
    pub(crate) fn set_deadline(&mut self, at: u32, deadline: Timestamp) {
        let order = match self.entries.states[at as usize] {
            TicketState::Admitted => &mut self.entering,
            TicketState::Inside => &mut self.leaving,
            _ => return,
        };
        let before = std::mem::replace(&mut self.entries.deadlines[at as usize], deadline);
        order.remove(&(before, at));
        order.insert((deadline, at));
    }

    fn known(&self, ticket: &Ticket) -> Result<u32, ApplyError> {
        self.find(ticket).ok_or(ApplyError::Ticket(*ticket))
    }

    pub(crate) fn set_state_of(&mut self, ticket: &Ticket, state: TicketState) -> Result<(), ApplyError> {
        self.set_state(self.known(ticket)?, state);
        Ok(())
    }

    pub(crate) fn set_deadline_of(&mut self, ticket: &Ticket, deadline: Timestamp) {
        if let Some(at) = self.find(ticket) {
            self.set_deadline(at, deadline);
        }
    }

    pub(crate) fn moved(&mut self, event: &TicketMoved) -> Result<(), ApplyError> {
        let from = self.known(&event.from)?;
        let to = match self.find(&event.to) {
            Some(to) => to,
            None => self.add(event.to, 0, TicketState::Lobby),
        };
        self.sources.moved(from, to);
        self.set_state(from, TicketState::Left);
        let Entry { number, misses, deadline, .. } = self.entry(from);
        if number == 0 {
            self.moved.remove(&to);
            self.moved.insert(from, to);
        }
        self.entries.misses[to as usize] = misses;
        self.set_state(to, event.state);
        self.set_deadline(to, deadline);
        self.give_number(to, event.number.unwrap_or(0));
        Ok(())
    }

    pub(crate) fn lobby_closed(&mut self) {
        self.lobby_closed = true;
        self.last_number = self.cohort.len();
        self.by_number.close_lobby(self.last_number);
    }

    /// Gives the cohort its numbers.
    pub(crate) fn drawn(&mut self, drawn: &Numbering) {
        let last = u32::try_from(drawn.places.len()).unwrap_or(u32::MAX);
        self.by_number.draw(drawn);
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
        self.number_new_owners();
    }

    /// Places that were taken over between lobby and draw keep their number.
    fn number_new_owners(&mut self) {
        let moved = std::mem::take(&mut self.moved);
        for from in moved.keys().copied() {
            let (number, mut owner) = (self.entries.numbers[from as usize], from);
            while let Some(next) = moved.get(&owner) {
                owner = *next;
            }
            self.give_number(owner, number);
        }
        self.moved = moved;
    }

    pub(crate) fn entered(&mut self, ticket: Ticket, leave_by: Timestamp) -> Result<(), ApplyError> {
        self.set_state_of(&ticket, TicketState::Inside)?;
        self.set_deadline_of(&ticket, leave_by);
        Ok(())
    }

    pub(crate) fn missed(&mut self, away: &[Ticket], spent: &[Ticket]) -> Result<(), ApplyError> {
        for ticket in away {
            let at = self.known(ticket)?;
            self.set_state(at, TicketState::Away);
            let misses = &mut self.entries.misses[at as usize];
            *misses = misses.saturating_add(1);
        }
        spent.iter().try_for_each(|ticket| self.set_state_of(ticket, TicketState::Spent))
    }

    pub(crate) fn went_away(&mut self, tickets: &[Ticket]) -> Result<(), ApplyError> {
        tickets.iter().try_for_each(|ticket| self.set_state_of(ticket, TicketState::Away))
    }

    pub(crate) fn returned(&mut self, tickets: &[Ticket]) -> Result<(), ApplyError> {
        for ticket in tickets {
            let at = self.known(ticket)?;
            let numbered = self.entries.numbers[at as usize] > 0;
            self.set_state(at, if numbered { TicketState::Waiting } else { TicketState::Lobby });
        }
        Ok(())
    }

    /// No deadline falls before `floor`.
    pub(crate) fn raise_deadlines(&mut self, floor: Timestamp) {
        let due = |order: &BTreeSet<(Timestamp, u32)>| -> Vec<u32> {
            order.iter().take_while(|(deadline, _)| *deadline < floor).map(|(_, at)| *at).collect()
        };
        for at in due(&self.entering).into_iter().chain(due(&self.leaving)) {
            self.set_deadline(at, floor);
        }
    }
}
