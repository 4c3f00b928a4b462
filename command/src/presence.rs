//! In-memory presence tracking for the openings that this instance owns.
//!
//! A heartbeat is neither a command nor an event. It extends its ticket's deadline without involving the
//! writer's thread, and its response reflects the ticket's state in the log. Only changes reach the writer,
//! in batches: visitors who missed their deadline ([`Command::GoAway`]), and away visitors who sent a
//! heartbeat again ([`Command::Return`]). The writer checks whether each still applies, so the log stays
//! correct even if this module is wrong.
//!
//! Time is counted in one-second ticks of this process, so nobody times out while the process is suspended. A
//! new owner grants the full grace period to every visitor who is present according to the log.
//!
//! For the gate, this module also tracks when visitors who are inside were last active, and how full each
//! opening is.
//!
//! [`Command::GoAway`]: usher_opening::Command::GoAway
//! [`Command::Return`]: usher_opening::Command::Return

mod absence;
mod change;
mod contact;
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

use parking_lot::{Mutex, RwLock};
use usher_events::event::TicketState;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::states::OpeningState;
use usher_log::Partition as PartitionId;
use usher_log::record::Offset;
use usher_opening::{GateFlags, MAX_MEMBERS, Refusal};

use crate::writer::PartitionState;

pub(crate) use change::push_changes;
pub(crate) use change::{PresenceChange, PresenceChangeKind};
use contact::{Arrival, Contact, Missing};
pub(crate) use load::OpeningLoad;
use table::PresenceTable;
pub(crate) use visits::{OverdueCause, VisitTimeouts};

/// The status of a visitor whose heartbeat was accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PresentVisitor {
    /// The ticket's state according to the log.
    pub state: TicketState,
    /// Seconds until the next heartbeat is due.
    pub next_in_s: u32,
}

/// An owned opening's state and visitor counts, as the gate needs them.
#[derive(Debug, Clone)]
pub(crate) struct OpeningSummary {
    pub(crate) opening: OpeningId,
    pub(crate) load: OpeningLoad,
    pub(crate) has_seats: bool,
    pub(crate) gate: GateFlags,
}

/// Tracks which visitors are present, in all openings that this instance owns.
#[derive(Debug)]
pub(crate) struct Presence {
    partitions: Vec<PartitionPresence>,
    current_tick: AtomicU32,
    heartbeat_count: AtomicU64,
    contact: Contact,
}

/// The presence tables of one partition; `None` while this instance does not own it.
#[derive(Debug, Default)]
struct PartitionPresence {
    tables: RwLock<Option<TablesByOpening>>,
    /// The `bypass` and `rollover` flags of each opening that has ever set one, including evicted openings.
    gate_flags: RwLock<HashMap<OpeningId, GateFlags>>,
    /// The log offset up to which the tables are up to date.
    position: AtomicU64,
    /// The tick at which this instance last lost the partition, and how many visitors then owed a heartbeat. The tables
    /// are dropped with the partition, but outage detection must still count those visitors.
    missing_when_dropped: Mutex<Option<(u32, Missing)>>,
}

/// The presence table of each opening; `None` for an evicted opening.
type TablesByOpening = HashMap<OpeningId, Option<Arc<PresenceTable>>>;

/// The result of looking up an opening's presence table.
enum TableLookup {
    UnknownOpening,
    /// The opening is evicted from memory and has no table.
    Evicted,
    Table(Arc<PresenceTable>),
}

/// The indexes of one opening's tickets whose presence changed, to be reported to the writer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PresenceNotice {
    pub(crate) opening: OpeningId,
    pub(crate) indexes: Vec<u32>,
}

impl PartitionPresence {
    /// Looks up the presence table of `opening`. Returns `None` if this instance does not own the partition.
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

    fn set_tables(&self, tables: Option<TablesByOpening>) {
        *self.tables.write() = tables;
    }

    fn update_tables(&self, change: impl FnOnce(&mut TablesByOpening)) {
        if let Some(tables) = self.tables.write().as_mut() {
            change(tables);
        }
    }
}

impl Presence {
    /// Creates an empty tracker for `partitions` partitions.
    pub(crate) fn new(partitions: u32) -> Self {
        let partitions = (0..partitions).map(|_| PartitionPresence::default()).collect();
        Self {
            partitions,
            current_tick: AtomicU32::new(0),
            heartbeat_count: AtomicU64::new(0),
            contact: Contact::default(),
        }
    }

    fn partition(&self, partition: PartitionId) -> Option<&PartitionPresence> {
        self.partitions.get(partition as usize)
    }

    fn tables(&self) -> impl Iterator<Item = (OpeningId, Arc<PresenceTable>)> {
        self.partitions.iter().flat_map(PartitionPresence::tables)
    }

    /// The seconds for which this process has been running, without the time that it was suspended.
    pub(crate) fn now_tick(&self) -> u32 {
        self.current_tick.load(Ordering::Relaxed)
    }

    // Methods that apply updates from the log.

    /// Starts tracking a partition that this instance has taken over. Every visitor who is present in `state`
    /// gets the full grace period. Loading millions of tickets takes seconds, so it is left to [`Self::load_step`].
    pub(crate) fn start_tracking(&self, partition: PartitionId, state: &PartitionState) {
        let Some(slot) = self.partition(partition) else { return };
        let tick = self.now_tick();
        let tables = state.openings.iter().map(|(opening, chained)| {
            let table = PresenceTable::new(chained.opening.presence_rules());
            table.start_loading(chained.opening.queue(), tick);
            table.apply(&[PresenceChangeKind::Load(OpeningLoad::from_opening(&chained.opening))], tick);
            if load::has_seats(&chained.opening) {
                table.apply(&[PresenceChangeKind::HasSeats], tick);
            }
            (opening.clone(), Some(Arc::new(table)))
        });
        let evicted = state.evicted().map(|opening| (opening.clone(), None));
        let flagged = state.gate_flags().filter(|(_, flags)| *flags != GateFlags::default());
        *slot.gate_flags.write() = flagged.map(|(opening, flags)| (opening.clone(), flags)).collect();
        slot.set_tables(Some(tables.chain(evicted).collect()));
        slot.position.store(state.position, Ordering::Relaxed);
    }

    /// Loads a few thousand more tickets of each opening after a takeover, and returns whether any remain. The
    /// changes up to `state` must have been applied.
    pub(crate) fn load_step(&self, partition: PartitionId, state: &PartitionState) -> bool {
        let mut has_more = false;
        for (opening, table) in self.partition(partition).map(PartitionPresence::tables).unwrap_or_default() {
            if let Some(chained) = state.openings.get(&opening) {
                has_more |= table.load_step(chained.opening.queue(), self.now_tick());
            }
        }
        has_more
    }

    /// Stops tracking a partition that this instance has lost.
    pub(crate) fn stop_tracking(&self, partition: PartitionId) {
        if let Some(slot) = self.partition(partition) {
            self.remember_expected_heartbeats(slot);
            slot.set_tables(None);
        }
    }

    /// Applies the changes made by durable events up to `position`.
    pub(crate) fn apply(&self, partition: PartitionId, changes: Vec<PresenceChange>, position: Offset) {
        let Some(slot) = self.partition(partition) else { return };
        let tick = self.now_tick();

        for PresenceChange { opening, what } in changes {
            if let (Some(TableLookup::UnknownOpening), Some(PresenceChangeKind::Rules(rules))) =
                (slot.find(&opening), what.first())
            {
                let table = Some(Arc::new(PresenceTable::new(*rules)));
                slot.update_tables(|tables| drop(tables.insert(opening.clone(), table)));
            }

            for change in &what {
                match change {
                    PresenceChangeKind::Gate(flags) => {
                        slot.gate_flags.write().insert(opening.clone(), *flags)
                    }
                    PresenceChangeKind::Archived => slot.gate_flags.write().remove(&opening),
                    _ => None,
                };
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

    // Methods that record visitor activity.

    /// Records a heartbeat, and returns its result with the log offset at which that result holds.
    ///
    /// Returns `None` if this instance does not own the partition or has yet to load the ticket. A result of `Ok(None)`
    /// means that the opening is evicted, so the caller must query the writer.
    pub(crate) fn heartbeat(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<(Offset, Result<Option<PresentVisitor>, Refusal>)> {
        let slot = self.partition(partition)?;
        let position = slot.position.load(Ordering::Relaxed);
        self.heartbeat_count.fetch_add(1, Ordering::Relaxed);

        let tick = self.now_tick();
        let (outcome, arrival) = match slot.find(opening) {
            Some(TableLookup::Table(table)) => {
                // Read this before the lookup, because the last load step may add the ticket just after the lookup.
                let is_loading = table.is_loading();
                match table.record_heartbeat(ticket, tick, true) {
                    Ok((visitor, arrival)) => (Some(Ok(Some(visitor))), arrival),
                    Err(Refusal::UnknownTicket) if is_loading => (None, Arrival::OnTime),
                    Err(refusal) => (Some(Err(refusal)), Arrival::OnTime),
                }
            }
            Some(TableLookup::Evicted) => (Some(Ok(None)), Arrival::OnTime),
            Some(TableLookup::UnknownOpening) => (Some(Err(Refusal::UnknownOpening)), Arrival::OnTime),
            None => (None, Arrival::OnTime),
        };

        self.contact.record(arrival, tick);
        Some((position, outcome?))
    }

    /// Like [`Self::heartbeat`], but first loads the ticket from `state`, so that the result is known while the rest of
    /// the table is still loading. The changes up to `state` must have been applied.
    pub(crate) fn load_and_heartbeat(
        &self,
        partition: PartitionId,
        state: &PartitionState,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<(Offset, Result<Option<PresentVisitor>, Refusal>)> {
        if let TableLookup::Table(table) = self.partition(partition)?.find(opening)? {
            let Some(status) = state.openings.get(opening)?.opening.queue().ticket_status(ticket) else {
                return Some((state.position, Err(Refusal::UnknownTicket)));
            };
            table.apply(&[PresenceChangeKind::Ticket(status)], self.now_tick());
        }
        self.heartbeat(partition, opening, ticket)
    }

    /// Counts a visitor's command as a heartbeat.
    pub(crate) fn record_activity(&self, partition: PartitionId, opening: &OpeningId, ticket: &Ticket) {
        if let Some(TableLookup::Table(table)) = self.partition(partition).and_then(|slot| slot.find(opening))
        {
            // Ignore errors, because the command itself is refused for an unknown or finished ticket.
            drop(table.record_heartbeat(ticket, self.now_tick(), false));
        }
    }

    // Methods that answer the gate's queries.

    /// Records a request to a protected site, and returns whether the visitor is inside the seat window.
    /// Returns `None` if this instance does not own the partition.
    pub(crate) fn record_site_request(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        ticket: &Ticket,
        is_done: bool,
    ) -> Option<bool> {
        self.record_request();
        Some(match self.partition(partition)?.find(opening)? {
            TableLookup::Table(table) => table.visits.record_activity(ticket, self.now_tick(), is_done),
            TableLookup::Evicted | TableLookup::UnknownOpening => false,
        })
    }

    /// Returns at most `limit` visits that have exceeded one of the `timeouts`.
    pub(crate) fn overdue_visits(
        &self,
        partition: PartitionId,
        opening: &OpeningId,
        timeouts: VisitTimeouts,
        limit: usize,
    ) -> Vec<(Ticket, OverdueCause)> {
        let slot = self.partition(partition).filter(|_| !self.contact.are_timeouts_paused());
        match slot.and_then(|slot| slot.find(opening)) {
            Some(TableLookup::Table(table)) => table.visits.overdue_visits(self.now_tick(), timeouts, limit),
            _ => Vec::new(),
        }
    }

    /// Summarises the partition's openings that match `filter`. Returns `None` if this instance does not
    /// own the partition.
    pub(crate) fn opening_summaries(
        &self,
        partition: PartitionId,
        filter: impl Fn(&OpeningId) -> bool,
    ) -> Option<Vec<OpeningSummary>> {
        let slot = self.partition(partition)?;
        let tables = slot.tables.read();
        let gate_flags = slot.gate_flags.read();
        let evicted = (OpeningLoad { state: OpeningState::Closed, ..OpeningLoad::default() }, false);
        let summary = |(opening, table): (&OpeningId, &Option<Arc<PresenceTable>>)| {
            let (load, has_seats) = table.as_deref().map_or(evicted, PresenceTable::load);
            let gate = gate_flags.get(opening).copied().unwrap_or_default();
            OpeningSummary { opening: opening.clone(), load, has_seats, gate }
        };
        Some(tables.as_ref()?.iter().filter(|(opening, _)| filter(opening)).map(summary).collect())
    }

    // Methods that collect presence changes for the writer.

    /// Advances the presence clock by one second and publishes the heartbeat count.
    pub(crate) fn advance_tick(&self) {
        self.current_tick.fetch_add(1, Ordering::Relaxed);
        let heartbeats = self.heartbeat_count.swap(0, Ordering::Relaxed);
        metrics::counter!("usher_heartbeats_total").increment(heartbeats);
    }

    /// Takes the away visitors who have sent a heartbeat, in at most `limit` notices. A visitor is reported
    /// again only after another heartbeat.
    pub(crate) fn take_returned(&self, partition: PartitionId, limit: usize) -> Vec<PresenceNotice> {
        self.collect_notices(partition, limit, |table, members| table.take_returned(members))
    }

    /// Takes the visitors who missed their heartbeat deadline, in at most `limit` notices. Call this once per
    /// tick.
    pub(crate) fn take_timed_out(&self, partition: PartitionId, limit: usize) -> Vec<PresenceNotice> {
        if self.contact.are_timeouts_paused() {
            return Vec::new();
        }
        let tick = self.now_tick();
        self.collect_notices(partition, limit, |table, members| table.take_timed_out(tick, members))
    }

    fn collect_notices(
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
