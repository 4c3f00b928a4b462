//! The queue: every ticket with its number, state and deadline.

mod entries;
mod fold;
mod lookup;
mod skips;
mod sources;
mod tickets;

use std::collections::BTreeSet;
use std::ops::Range;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{Admitted, TicketState};
use usher_events::ids::Ticket;
use usher_events::ranks::Ranks;
use usher_events::time::Timestamp;

pub(crate) use self::entries::Entry;
pub use self::entries::Numbering;
use self::entries::{Entries, TicketsByNumber};
use self::lookup::TicketLookup;
pub(crate) use self::skips::Round;
use self::skips::Skips;
use self::sources::Sources;
pub use self::sources::{ReportedSource, SourceFigures};
use self::tickets::Tickets;
pub(crate) use self::tickets::{DrawTickets, IndexSet};
use crate::indexes::TicketIndex;
use crate::presence::TicketSnapshot;
use crate::{MAX_MEMBERS, Refusal};

/// Tickets in the order of their deadlines.
type Deadlines = BTreeSet<(Timestamp, TicketIndex)>;

/// All queue tickets of one opening. Its counts, ranks and deadlines always match the tickets' states.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "QueueSnapshot")]
pub struct Queue {
    tickets: Tickets,
    entries: Entries,
    #[serde(skip)]
    lookup: TicketLookup,
    by_number: TicketsByNumber,
    /// The numbers of the waiting visitors who are present.
    present: Ranks,
    /// The number of tickets in each state.
    counts: [u32; 8],
    /// The admitted tickets, by their deadline to enter.
    entering: Deadlines,
    /// The tickets inside the seat window, by their deadline to leave.
    leaving: Deadlines,
    /// Maps old to new ticket for places that were transferred before the draw, so that the new ticket gets
    /// the drawn number.
    moved: HashMap<TicketIndex, TicketIndex>,
    lobby_closed: bool,
    /// The tickets that take part in the draw. Final once the lobby is closed.
    cohort: IndexSet,
    /// The highest queue number that is assigned or reserved for the draw.
    last_number: u32,
    sources: Sources,
    /// The tickets on the waitlist, which need no heartbeats. A ticket stays in this set during its turn, so that it
    /// returns to the waitlist if it is requeued.
    waitlist: IndexSet,
    skips: Skips,
    /// The tickets that are admitted or inside, and during whose turn the seats ran out.
    saw_seats_run_out: BTreeSet<TicketIndex>,
    /// Tickets that an operator removed.
    removed: IndexSet,
    /// The away tickets whose visitors wait for a venue. Heartbeats do not bring them back.
    venue_waits: IndexSet,
    /// The admitted tickets whose visitors were called for a venue. They take no room in the seat window yet.
    called: IndexSet,
}

/// The serialised queue. The lookup table is rebuilt on loading.
#[derive(Deserialize)]
struct QueueSnapshot {
    tickets: Tickets,
    entries: Entries,
    by_number: TicketsByNumber,
    present: Ranks,
    counts: [u32; 8],
    entering: Deadlines,
    leaving: Deadlines,
    moved: HashMap<TicketIndex, TicketIndex>,
    lobby_closed: bool,
    cohort: IndexSet,
    last_number: u32,
    sources: Sources,
    waitlist: IndexSet,
    skips: Skips,
    saw_seats_run_out: BTreeSet<TicketIndex>,
    removed: IndexSet,
    venue_waits: IndexSet,
    called: IndexSet,
}

impl From<QueueSnapshot> for Queue {
    fn from(snapshot: QueueSnapshot) -> Self {
        Self {
            lookup: TicketLookup::from_tickets(&snapshot.tickets),
            tickets: snapshot.tickets,
            entries: snapshot.entries,
            by_number: snapshot.by_number,
            present: snapshot.present,
            counts: snapshot.counts,
            entering: snapshot.entering,
            leaving: snapshot.leaving,
            moved: snapshot.moved,
            lobby_closed: snapshot.lobby_closed,
            cohort: snapshot.cohort,
            last_number: snapshot.last_number,
            sources: snapshot.sources,
            waitlist: snapshot.waitlist,
            skips: snapshot.skips,
            saw_seats_run_out: snapshot.saw_seats_run_out,
            removed: snapshot.removed,
            venue_waits: snapshot.venue_waits,
            called: snapshot.called,
        }
    }
}

impl Queue {
    /// The number of queue tickets, in any state.
    pub fn len(&self) -> usize {
        self.tickets.len()
    }

    /// The number of tickets that are not in a final state, including those that are away.
    pub fn live_count(&self) -> usize {
        let gone = [TicketState::Done, TicketState::Left, TicketState::Spent];
        self.len() - gone.iter().map(|state| self.count(*state) as usize).sum::<usize>()
    }

    /// Whether nobody has ever joined.
    pub fn is_empty(&self) -> bool {
        self.tickets.len() == 0
    }

    /// The number of tickets in `state`.
    pub fn count(&self, state: TicketState) -> u32 {
        self.counts[state as usize]
    }

    /// The number of waiting visitors who are present and have a number.
    pub fn present(&self) -> u32 {
        self.present.len()
    }

    /// A ticket's state, as its visitor sees it, and its number.
    pub fn ticket(&self, ticket: &Ticket) -> Option<(TicketState, Option<u32>)> {
        let at = self.find(ticket)?;
        let number = self.entry(at).number;
        Some((self.visible_state(at), (number > 0).then_some(number)))
    }

    /// The state that a visitor is told. One who waits for a venue counts as away, but need not come back.
    pub(crate) fn visible_state(&self, at: TicketIndex) -> TicketState {
        if self.waits_for_venue(at) { TicketState::Waiting } else { self.entries.states[at.position()] }
    }

    /// A ticket's index in joining order, which never changes.
    pub fn index_of(&self, ticket: &Ticket) -> Option<u32> {
        self.find(ticket).map(u32::from)
    }

    /// A ticket's current status.
    pub fn ticket_status(&self, ticket: &Ticket) -> Option<TicketSnapshot> {
        // Fast path: the ticket is often the one that has just joined.
        let at = match self.tickets.last().filter(|last| *last == ticket) {
            Some(_) => TicketIndex::new(self.tickets.len() - 1),
            None => self.find(ticket)?,
        };
        Some(self.status_at(at, ticket))
    }

    fn status_at(&self, at: TicketIndex, ticket: &Ticket) -> TicketSnapshot {
        let state = self.visible_state(at);
        TicketSnapshot {
            index: at.into(),
            ticket: *ticket,
            number: self.entry(at).number,
            state,
            waitlisted: state == TicketState::Waiting && self.needs_no_heartbeats(at),
        }
    }

    /// The current status of every ticket.
    pub fn all_statuses(&self) -> impl Iterator<Item = TicketSnapshot> {
        (0_u32..).zip(self.tickets.iter()).map(|(at, ticket)| self.status_at(at.into(), ticket))
    }

    /// The current status of the tickets with these indexes, which must be less than [`Self::len`].
    pub fn statuses_in(&self, indexes: Range<u32>) -> impl Iterator<Item = TicketSnapshot> {
        indexes.map(|at| self.status_at(at.into(), self.tickets.at(at)))
    }

    /// The current status of the tickets that are inside the seat window.
    pub fn statuses_inside(&self) -> impl Iterator<Item = TicketSnapshot> {
        self.leaving.iter().map(|(_, at)| self.status_at(*at, &self.ticket_at(*at)))
    }

    /// The tickets that took over another ticket's place before the draw.
    pub fn transferred_before_draw(&self) -> impl Iterator<Item = Ticket> {
        self.moved.values().map(|to| self.ticket_at(*to))
    }

    pub(crate) fn find(&self, ticket: &Ticket) -> Option<TicketIndex> {
        self.lookup.find(&self.tickets, ticket)
    }

    pub(crate) fn get(&self, ticket: &Ticket) -> Option<Entry> {
        self.find(ticket).map(|at| self.entry(at))
    }

    pub(crate) fn require(&self, ticket: &Ticket) -> Result<Entry, Refusal> {
        self.get(ticket).ok_or(Refusal::UnknownTicket)
    }

    pub(crate) fn entry(&self, at: TicketIndex) -> Entry {
        self.entries.at(at)
    }

    pub(crate) fn ticket_at(&self, at: TicketIndex) -> Ticket {
        *self.tickets.at(at.into())
    }

    /// The ticket that has `number` now, which must have been assigned.
    pub(crate) fn ticket_with_number(&self, number: u32) -> Ticket {
        self.ticket_at(self.by_number.ticket_index(number))
    }

    pub(crate) fn sources(&self) -> &Sources {
        &self.sources
    }

    pub(crate) fn skips(&self) -> &Skips {
        &self.skips
    }

    pub(crate) fn saw_seats_run_out(&self, at: TicketIndex) -> bool {
        self.saw_seats_run_out.contains(&at)
    }

    /// Whether any admitted or inside visitor has not yet seen the seats run out during their turn.
    pub(crate) fn has_turn_with_seats(&self) -> bool {
        self.saw_seats_run_out.len() < self.admitted_or_inside_count() as usize
    }

    pub(crate) fn is_removed(&self, at: TicketIndex) -> bool {
        self.removed.contains(at.into())
    }

    pub(crate) fn is_waitlisted_at(&self, at: TicketIndex) -> bool {
        self.waitlist.contains(at.into())
    }

    pub(crate) fn waits_for_venue(&self, at: TicketIndex) -> bool {
        self.venue_waits.contains(at.into())
    }

    fn needs_no_heartbeats(&self, at: TicketIndex) -> bool {
        self.is_waitlisted_at(at) || self.waits_for_venue(at)
    }

    pub(crate) fn is_waitlisted(&self, ticket: &Ticket) -> bool {
        self.waitlist.len() > 0 && self.find(ticket).is_some_and(|at| self.is_waitlisted_at(at))
    }

    /// The number of visitors on the waitlist, including those who are having their turn.
    pub(crate) fn waitlist_len(&self) -> u32 {
        self.waitlist.len()
    }

    /// The number of present visitors ahead of `number`, plus one.
    pub(crate) fn position(&self, number: u32) -> u32 {
        self.present.below(number) + 1
    }

    /// The number for the next visitor who joins after the lobby has closed.
    pub(crate) fn next_number(&self) -> u32 {
        self.last_number + 1
    }

    pub(crate) fn draw_ticket_count(&self) -> u32 {
        self.cohort.len()
    }

    pub(crate) fn cohort(&self) -> DrawTickets {
        DrawTickets::new(self.tickets.clone(), self.cohort.clone())
    }

    pub(crate) fn admitted_or_inside_count(&self) -> u32 {
        self.count(TicketState::Admitted) + self.count(TicketState::Inside)
    }

    /// The number of visitors who count against the seat window's capacity.
    pub fn window_occupancy(&self) -> u32 {
        self.admitted_or_inside_count() - self.called.len()
    }

    /// Whether [`Self::next_to_admit`] would find anybody.
    pub(crate) fn has_candidate(&self, newest_offer: Round) -> bool {
        !self.skips.pass_over_all(self.present(), newest_offer)
    }

    /// The next visitors to admit: up to `count` present ones who are not skipped, lowest numbers first. They are
    /// either all on the waitlist or all off it, because one admission event has a single deadline.
    pub(crate) fn next_to_admit(&self, count: u32, newest_offer: Round) -> Vec<Admitted> {
        let mut next = (0..)
            .map_while(|ahead| self.present.nth(ahead))
            .map(|number| (self.by_number.ticket_index(number), number))
            .filter(|(at, _)| !self.skips.passes_over(*at, newest_offer))
            .take((count as usize).min(MAX_MEMBERS))
            .map(|(at, number)| Admitted { ticket: self.ticket_at(at), number })
            .peekable();
        let waitlist = next.peek().is_some_and(|first| self.is_waitlisted(&first.ticket));
        next.take_while(|next| self.is_waitlisted(&next.ticket) == waitlist).collect()
    }

    /// The tickets at `indexes` whose state satisfies `matches`, without duplicates and up to the limit of
    /// one event. Unknown indexes and tickets that need no heartbeats are skipped.
    pub(crate) fn select_presence_tracked_tickets(
        &self,
        indexes: &[u32],
        matches: impl Fn(TicketState) -> bool,
    ) -> Vec<Ticket> {
        let indexes: BTreeSet<TicketIndex> = indexes.iter().copied().map(TicketIndex::from).collect();
        let is_wanted = |at: &TicketIndex| {
            self.entries.states.get(at.position()).copied().is_some_and(&matches)
                && !self.needs_no_heartbeats(*at)
        };
        indexes.into_iter().filter(is_wanted).take(MAX_MEMBERS).map(|at| self.ticket_at(at)).collect()
    }

    pub(crate) fn next_admission_expiry(&self) -> Option<Timestamp> {
        self.entering.first().map(|(enter_by, _)| *enter_by)
    }

    pub(crate) fn next_visit_end(&self) -> Option<Timestamp> {
        self.leaving.first().map(|(leave_by, _)| *leave_by)
    }

    /// When the visits of everyone who is admitted or inside will have ended, except for called visitors who have not
    /// entered.
    pub(crate) fn last_visit_end(&self, stay_for_s: u32) -> Option<Timestamp> {
        let inside = self.leaving.last().map(|(leave_by, _)| *leave_by);
        let admitted = self.entering.iter().rfind(|(_, at)| !self.called.contains((*at).into()));
        inside.max(admitted.map(|(enter_by, _)| enter_by.plus_s(stay_for_s)))
    }

    /// The admitted tickets that did not enter in time.
    pub(crate) fn expired_admissions(&self, now: Timestamp) -> impl Iterator<Item = TicketIndex> {
        tickets_past_deadline(&self.entering, now)
    }

    /// The tickets that did not enter in time, then those whose time in the seat window is over.
    pub(crate) fn expired_turns(&self, now: Timestamp) -> impl Iterator<Item = TicketIndex> {
        self.expired_admissions(now).chain(tickets_past_deadline(&self.leaving, now))
    }

    /// The tickets whose time in the seat window is over.
    pub(crate) fn expired_visits(&self, now: Timestamp) -> impl Iterator<Item = Ticket> {
        tickets_past_deadline(&self.leaving, now).map(|at| self.ticket_at(at))
    }
}

fn tickets_past_deadline(deadlines: &Deadlines, now: Timestamp) -> impl Iterator<Item = TicketIndex> {
    deadlines.iter().take_while(move |(deadline, _)| *deadline <= now).map(|(_, at)| *at)
}
