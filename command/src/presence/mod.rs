//! Who is there, of the openings that this instance owns: in memory only.
//!
//! A heartbeat is no command and no event. It sets until when its ticket may
//! be silent, beside the writer's thread, and is answered from what the log
//! said of the ticket. Only what changes something reaches the writer, many
//! tickets at a time: who fell silent ([`Command::GoAway`]), and who was away
//! and was heard of again ([`Command::Return`]). The writer decides whether
//! it still applies; so nothing here need be right for the log to be.
//!
//! Time is counted in ticks, of a second, that this process lived through:
//! while it stands still nobody falls silent. A new owner begins with a full
//! grace for everybody who is present by the log.
//!
//! For the gate, it also tracks when visitors who are inside were last active,
//! and how full each opening is.
//!
//! [`Command::GoAway`]: usher_opening::Command::GoAway
//! [`Command::Return`]: usher_opening::Command::Return

mod change;
mod load;
mod pace;
mod shard;
mod table;
#[cfg(test)]
mod tests;
mod visits;

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};

use parking_lot::RwLock;
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::states::OpeningState;
use usher_log::Partition as PartitionId;
use usher_log::record::Offset;
use usher_opening::{MAX_MEMBERS, Refusal};

use crate::writer::PartitionState;

#[allow(deprecated)]
pub use crate::deprecated::Quiet;
pub(crate) use change::note;
pub use change::{Change, What};
pub use load::Load;
use table::PresenceTable;
pub(crate) use visits::{Overdue, Timeouts};

/// Whoever was heard of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(deprecated)]
pub struct Here {
    /// What their ticket is, by the log.
    pub state: TicketState,
    /// In how many seconds they are to be heard of again.
    pub next_in_s: u32,
    /// Always `None`.
    #[deprecated(note = "quiet intervals were removed")]
    pub quiet: Option<Quiet>,
}

impl Here {
    #[allow(deprecated)]
    pub(crate) fn new(state: TicketState, next_in_s: u32) -> Self {
        Self { state, next_in_s, quiet: None }
    }
}

/// An owned opening, as the gate sees it.
#[derive(Debug, Clone)]
pub(crate) struct Summary {
    pub(crate) opening: OpeningId,
    pub(crate) load: Load,
    pub(crate) has_seats: bool,
}

/// Who is there, of all openings that this instance owns.
#[derive(Debug)]
pub struct Presence {
    partitions: Vec<PartitionPresence>,
    tick: AtomicU32,
    heartbeats: AtomicU64,
}

/// One partition; nothing while it is not owned.
#[derive(Debug, Default)]
struct PartitionPresence {
    tables: RwLock<Option<Tables>>,
    /// Up to where the log is known here.
    position: AtomicU64,
}

/// The rooms of openings; none of one that is at rest.
type Tables = HashMap<OpeningId, Option<Arc<PresenceTable>>>;

/// What there is of an opening.
enum Found {
    /// Nothing: there is no such opening.
    Nothing,
    /// It is at rest.
    Evicted,
    /// Its room.
    Table(Arc<PresenceTable>),
}

/// What one opening's writer is to be told: tickets by index.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Notice {
    pub(crate) opening: OpeningId,
    pub(crate) indexes: Vec<u32>,
}

impl PartitionPresence {
    /// What there is of `opening`; none while the partition is not owned.
    fn find(&self, opening: &OpeningId) -> Option<Found> {
        let tables = self.tables.read();
        Some(match tables.as_ref()?.get(opening) {
            Some(Some(table)) => Found::Table(Arc::clone(table)),
            Some(None) => Found::Evicted,
            None => Found::Nothing,
        })
    }

    fn tables(&self) -> Vec<(OpeningId, Arc<PresenceTable>)> {
        let tables = self.tables.read();
        let tables = tables.iter().flatten();
        tables.filter_map(|(opening, table)| Some((opening.clone(), Arc::clone(table.as_ref()?)))).collect()
    }

    fn set(&self, tables: Option<Tables>) {
        *self.tables.write() = tables;
    }

    fn change(&self, change: impl FnOnce(&mut Tables)) {
        if let Some(tables) = self.tables.write().as_mut() {
            change(tables);
        }
    }
}

impl Presence {
    /// Nobody, in any of so many partitions.
    pub(crate) fn new(partitions: u32) -> Self {
        let partitions = (0..partitions).map(|_| PartitionPresence::default()).collect();
        Self { partitions, tick: AtomicU32::new(0), heartbeats: AtomicU64::new(0) }
    }

    fn slot(&self, partition: PartitionId) -> Option<&PartitionPresence> {
        self.partitions.get(partition as usize)
    }

    fn now(&self) -> u32 {
        self.tick.load(Ordering::Relaxed)
    }

    // --- what the log says --------------------------------------------------

    /// This instance owns the partition from now on: whoever is present by
    /// `state` may be silent as long as the rules let anybody.
    pub(crate) fn begin(&self, partition: PartitionId, state: &PartitionState) {
        let Some(slot) = self.slot(partition) else { return };
        let tick = self.now();
        let tables = state.openings.iter().map(|(opening, chained)| {
            let table = PresenceTable::new(chained.opening.presence_rules());
            let queue = chained.opening.queue();
            table.reserve(queue.len());
            let mut shards = table.lock_all();
            queue.all_now().for_each(|now| table.know(&mut shards, &now, tick));
            drop(shards);
            table.apply(&[What::Load(Load::of(&chained.opening))], tick);
            if load::has_seats(&chained.opening) {
                table.apply(&[What::HasSeats], tick);
            }
            (opening.clone(), Some(Arc::new(table)))
        });
        let evicted = state.evicted().map(|opening| (opening.clone(), None));
        slot.set(Some(tables.chain(evicted).collect()));
        slot.position.store(state.position, Ordering::Relaxed);
    }

    /// This instance does not own the partition any more.
    pub(crate) fn end(&self, partition: PartitionId) {
        if let Some(slot) = self.slot(partition) {
            slot.set(None);
        }
    }

    /// Takes note of what durable events changed, up to `position`.
    pub(crate) fn apply(&self, partition: PartitionId, changes: Vec<Change>, position: Offset) {
        let Some(slot) = self.slot(partition) else { return };
        let tick = self.now();
        for Change { opening, what } in changes {
            if let (Some(Found::Nothing), Some(What::Rules(rules))) = (slot.find(&opening), what.first()) {
                let table = Some(Arc::new(PresenceTable::new(*rules)));
                slot.change(|tables| drop(tables.insert(opening.clone(), table)));
            }
            match (what.last(), slot.find(&opening)) {
                (Some(What::Archived), _) => slot.change(|tables| drop(tables.remove(&opening))),
                (Some(What::Rests), _) => slot.change(|tables| drop(tables.insert(opening, None))),
                (_, Some(Found::Table(table))) => table.apply(&what, tick),
                _ => {}
            }
        }
        slot.position.store(position, Ordering::Relaxed);
    }

    // --- what visitors do -----------------------------------------------------

    /// A visitor says that they are there; nothing when the partition is not
    /// owned here. The answer is true of the position that comes with it; when
    /// there is none, the opening is at rest, and its writer is to be asked.
    pub(crate) fn heartbeat(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<(Offset, Result<Option<Here>, Refusal>)> {
        let slot = self.slot(partition)?;
        let position = slot.position.load(Ordering::Relaxed);
        self.heartbeats.fetch_add(1, Ordering::Relaxed);
        let heard = match slot.find(opening)? {
            Found::Table(table) => table.heard(ticket, self.now(), true).map(Some),
            Found::Evicted => Ok(None),
            Found::Nothing => Err(Refusal::UnknownOpening),
        };
        Some((position, heard))
    }

    /// A visitor sends a command, which shows that they are there.
    pub(crate) fn sign_of_life(&self, partition: PartitionId, opening: &OpeningId, ticket: &Ticket) {
        if let Some(Found::Table(table)) = self.slot(partition).and_then(|slot| slot.find(opening)) {
            // Who is unknown or gone is the command's to say.
            drop(table.heard(ticket, self.now(), false));
        }
    }

    // --- what the gate asks ---------------------------------------------------

    /// Records a request to a protected site, and returns whether the visitor is inside. None if the
    /// partition is not owned here.
    pub(crate) fn touch(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        ticket: &Ticket,
        is_done: bool,
    ) -> Option<bool> {
        Some(match self.slot(partition)?.find(opening)? {
            Found::Table(table) => table.visits.touch(ticket, self.now(), is_done),
            Found::Evicted | Found::Nothing => false,
        })
    }

    /// At most `limit` visits that have exceeded one of the `timeouts`.
    pub(crate) fn overdue(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        timeouts: Timeouts,
        limit: usize,
    ) -> Vec<(Ticket, Overdue)> {
        match self.slot(partition).and_then(|slot| slot.find(opening)) {
            Some(Found::Table(table)) => table.visits.overdue(self.now(), timeouts, limit),
            _ => Vec::new(),
        }
    }

    /// The `wanted` openings of a partition; empty if it is not owned here.
    pub(crate) fn summaries(
        &self,
        partition: PartitionId,
        wanted: impl Fn(&OpeningId) -> bool,
    ) -> Vec<Summary> {
        let Some(slot) = self.slot(partition) else { return Vec::new() };
        let tables = slot.tables.read();
        let evicted = (Load { state: OpeningState::Closed, ..Load::default() }, false);
        let summary = |(opening, table): (&OpeningId, &Option<Arc<PresenceTable>>)| {
            let (load, has_seats) = table.as_deref().map_or(evicted, PresenceTable::load);
            Summary { opening: opening.clone(), load, has_seats }
        };
        tables.iter().flatten().filter(|(opening, _)| wanted(opening)).map(summary).collect()
    }

    // --- what the writer is told ------------------------------------------------

    /// A second has passed.
    pub(crate) fn second_passed(&self) {
        self.tick.fetch_add(1, Ordering::Relaxed);
        let heartbeats = self.heartbeats.swap(0, Ordering::Relaxed);
        metrics::counter!("usher_heartbeats_total").increment(heartbeats);
    }

    /// Who is away and was heard of, in at most `limit` notices. Whoever is
    /// named is not named again before they are heard of again.
    pub(crate) fn back(&self, partition: PartitionId, limit: usize) -> Vec<Notice> {
        self.notices(partition, limit, |table, members| table.take_back(members))
    }

    /// Who fell silent, in at most `limit` notices; once for each tick.
    pub(crate) fn silent(&self, partition: PartitionId, limit: usize) -> Vec<Notice> {
        let tick = self.now();
        self.notices(partition, limit, |table, members| table.silent(tick, members))
    }

    fn notices(
        &self,
        partition: PartitionId,
        limit: usize,
        take: impl Fn(&PresenceTable, usize) -> Vec<u32>,
    ) -> Vec<Notice> {
        let mut notices = Vec::new();
        for (opening, table) in self.slot(partition).map(PartitionPresence::tables).unwrap_or_default() {
            let capacity = (limit - notices.len()) * MAX_MEMBERS;
            if capacity == 0 {
                break;
            }
            let indexes = take(&table, capacity);
            let chunks = indexes.chunks(MAX_MEMBERS);
            notices.extend(chunks.map(|chunk| Notice { opening: opening.clone(), indexes: chunk.to_vec() }));
        }
        notices
    }
}
