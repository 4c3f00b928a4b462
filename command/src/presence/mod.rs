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
mod heartbeat_interval;
mod load;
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
pub use crate::deprecated::presence::*;
pub(crate) use change::push_changes;
pub use change::{PresenceChange, PresenceChangeKind};
pub use load::OpeningLoad;
use table::PresenceTable;
pub(crate) use visits::{OverdueCause, VisitTimeouts};

/// Whoever was heard of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(deprecated)]
pub struct PresentVisitor {
    /// What their ticket is, by the log.
    pub state: TicketState,
    /// In how many seconds they are to be heard of again.
    pub next_in_s: u32,
    /// Always `None`.
    #[deprecated(note = "quiet intervals were removed")]
    pub quiet: Option<Quiet>,
}

impl PresentVisitor {
    #[allow(deprecated)]
    pub(crate) fn new(state: TicketState, next_in_s: u32) -> Self {
        Self { state, next_in_s, quiet: None }
    }
}

/// An owned opening, as the gate sees it.
#[derive(Debug, Clone)]
pub(crate) struct OpeningSummary {
    pub(crate) opening: OpeningId,
    pub(crate) load: OpeningLoad,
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
enum TableLookup {
    /// Nothing: there is no such opening.
    UnknownOpening,
    /// It is at rest.
    Evicted,
    /// Its room.
    Table(Arc<PresenceTable>),
}

/// What one opening's writer is to be told: tickets by index.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PresenceNotice {
    pub(crate) opening: OpeningId,
    pub(crate) indexes: Vec<u32>,
}

impl PartitionPresence {
    /// What there is of `opening`; none while the partition is not owned.
    fn find(&self, opening: &OpeningId) -> Option<TableLookup> {
        let tables = self.tables.read();
        Some(match tables.as_ref()?.get(opening) {
            Some(Some(table)) => TableLookup::Table(Arc::clone(table)),
            Some(None) => TableLookup::Evicted,
            None => TableLookup::UnknownOpening,
        })
    }

    fn tables(&self) -> Vec<(OpeningId, Arc<PresenceTable>)> {
        let tables = self.tables.read();
        let tables = tables.iter().flatten();
        tables.filter_map(|(opening, table)| Some((opening.clone(), Arc::clone(table.as_ref()?)))).collect()
    }

    fn set_tables(&self, tables: Option<Tables>) {
        *self.tables.write() = tables;
    }

    fn update_tables(&self, change: impl FnOnce(&mut Tables)) {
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

    fn partition(&self, partition: PartitionId) -> Option<&PartitionPresence> {
        self.partitions.get(partition as usize)
    }

    fn now(&self) -> u32 {
        self.tick.load(Ordering::Relaxed)
    }

    // --- what the log says --------------------------------------------------

    /// This instance owns the partition from now on: whoever is present by
    /// `state` may be silent as long as the rules let anybody.
    pub(crate) fn start_tracking(&self, partition: PartitionId, state: &PartitionState) {
        let Some(slot) = self.partition(partition) else { return };
        let tick = self.now();
        let tables = state.openings.iter().map(|(opening, chained)| {
            let table = PresenceTable::new(chained.opening.presence_rules());
            let queue = chained.opening.queue();
            table.reserve(queue.len());
            let mut shards = table.lock_all();
            queue.all_statuses().for_each(|now| table.upsert_ticket(&mut shards, &now, tick));
            drop(shards);
            table.apply(&[PresenceChangeKind::Load(OpeningLoad::from_opening(&chained.opening))], tick);
            if load::has_seats(&chained.opening) {
                table.apply(&[PresenceChangeKind::HasSeats], tick);
            }
            (opening.clone(), Some(Arc::new(table)))
        });
        let evicted = state.evicted().map(|opening| (opening.clone(), None));
        slot.set_tables(Some(tables.chain(evicted).collect()));
        slot.position.store(state.position, Ordering::Relaxed);
    }

    /// This instance does not own the partition any more.
    pub(crate) fn stop_tracking(&self, partition: PartitionId) {
        if let Some(slot) = self.partition(partition) {
            slot.set_tables(None);
        }
    }

    /// Takes note of what durable events changed, up to `position`.
    pub(crate) fn apply(&self, partition: PartitionId, changes: Vec<PresenceChange>, position: Offset) {
        let Some(slot) = self.partition(partition) else { return };
        let tick = self.now();
        for PresenceChange { opening, what } in changes {
            if let (Some(TableLookup::UnknownOpening), Some(PresenceChangeKind::Rules(rules))) =
                (slot.find(&opening), what.first())
            {
                let table = Some(Arc::new(PresenceTable::new(*rules)));
                slot.update_tables(|tables| drop(tables.insert(opening.clone(), table)));
            }
            match (what.last(), slot.find(&opening)) {
                (Some(PresenceChangeKind::Archived), _) => {
                    slot.update_tables(|tables| drop(tables.remove(&opening)))
                }
                (Some(PresenceChangeKind::Rests), _) => {
                    slot.update_tables(|tables| drop(tables.insert(opening, None)))
                }
                (_, Some(TableLookup::Table(table))) => table.apply(&what, tick),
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
    ) -> Option<(Offset, Result<Option<PresentVisitor>, Refusal>)> {
        let slot = self.partition(partition)?;
        let position = slot.position.load(Ordering::Relaxed);
        self.heartbeats.fetch_add(1, Ordering::Relaxed);
        let outcome = match slot.find(opening)? {
            TableLookup::Table(table) => table.record_heartbeat(ticket, self.now(), true).map(Some),
            TableLookup::Evicted => Ok(None),
            TableLookup::UnknownOpening => Err(Refusal::UnknownOpening),
        };
        Some((position, outcome))
    }

    /// A visitor sends a command, which shows that they are there.
    pub(crate) fn record_activity(&self, partition: PartitionId, opening: &OpeningId, ticket: &Ticket) {
        if let Some(TableLookup::Table(table)) = self.partition(partition).and_then(|slot| slot.find(opening))
        {
            // Who is unknown or gone is the command's to say.
            drop(table.record_heartbeat(ticket, self.now(), false));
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
        Some(match self.partition(partition)?.find(opening)? {
            TableLookup::Table(table) => table.visits.touch(ticket, self.now(), is_done),
            TableLookup::Evicted | TableLookup::UnknownOpening => false,
        })
    }

    /// At most `limit` visits that have exceeded one of the `timeouts`.
    pub(crate) fn overdue(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        timeouts: VisitTimeouts,
        limit: usize,
    ) -> Vec<(Ticket, OverdueCause)> {
        match self.partition(partition).and_then(|slot| slot.find(opening)) {
            Some(TableLookup::Table(table)) => table.visits.overdue(self.now(), timeouts, limit),
            _ => Vec::new(),
        }
    }

    /// The `wanted` openings of a partition; empty if it is not owned here.
    pub(crate) fn summaries(
        &self,
        partition: PartitionId,
        filter: impl Fn(&OpeningId) -> bool,
    ) -> Vec<OpeningSummary> {
        let Some(slot) = self.partition(partition) else { return Vec::new() };
        let tables = slot.tables.read();
        let evicted = (OpeningLoad { state: OpeningState::Closed, ..OpeningLoad::default() }, false);
        let summary = |(opening, table): (&OpeningId, &Option<Arc<PresenceTable>>)| {
            let (load, has_seats) = table.as_deref().map_or(evicted, PresenceTable::load);
            OpeningSummary { opening: opening.clone(), load, has_seats }
        };
        tables.iter().flatten().filter(|(opening, _)| filter(opening)).map(summary).collect()
    }

    // --- what the writer is told ------------------------------------------------

    /// A second has passed.
    pub(crate) fn advance_tick(&self) {
        self.tick.fetch_add(1, Ordering::Relaxed);
        let heartbeats = self.heartbeats.swap(0, Ordering::Relaxed);
        metrics::counter!("usher_heartbeats_total").increment(heartbeats);
    }

    /// Who is away and was heard of, in at most `limit` notices. Whoever is
    /// named is not named again before they are heard of again.
    pub(crate) fn take_returned(&self, partition: PartitionId, limit: usize) -> Vec<PresenceNotice> {
        self.notices(partition, limit, |table, members| table.take_returned(members))
    }

    /// Who fell silent, in at most `limit` notices; once for each tick.
    pub(crate) fn take_silent(&self, partition: PartitionId, limit: usize) -> Vec<PresenceNotice> {
        let tick = self.now();
        self.notices(partition, limit, |table, members| table.take_silent(tick, members))
    }

    fn notices(
        &self,
        partition: PartitionId,
        limit: usize,
        take: impl Fn(&PresenceTable, usize) -> Vec<u32>,
    ) -> Vec<PresenceNotice> {
        let mut notices = Vec::new();
        for (opening, table) in self.partition(partition).map(PartitionPresence::tables).unwrap_or_default() {
            let capacity = (limit - notices.len()) * MAX_MEMBERS;
            if capacity == 0 {
                break;
            }
            let indexes = take(&table, capacity);
            let chunks = indexes.chunks(MAX_MEMBERS);
            notices.extend(
                chunks.map(|chunk| PresenceNotice { opening: opening.clone(), indexes: chunk.to_vec() }),
            );
        }
        notices
    }
}
