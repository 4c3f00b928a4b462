//! One opening's queue in memory.

use std::sync::Arc;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::draw::drawn_indices;
use usher_events::draw::large_lobby::sort_in_buckets;
use usher_events::event::{BeaconValue, TicketState};
use usher_events::ids::{Hash, Ticket};
use usher_events::ranks::Ranks;
use usher_events::states::OpeningState;
use usher_log::record::Offset;

use super::super::{
    HallChangeScope, HallChanges, OpeningStatus, QueueChange, TicketChange, TicketView, normalise_state,
};
use super::history_index::HistoryIndex;
use super::packed;
use crate::history::{FunnelStage, FunnelTracker};
use crate::memory_store::cow_map::CowMap;
use crate::memory_store::{MemoryView, OpeningView};
use crate::queue::change::{QueueChangeError, ticket_change};
use crate::store::{Batch, Deadline, PositionedEvent, StoreError};

/// The stored state of one queue ticket.
#[derive(Debug, Clone, Copy)]
pub(super) struct TicketEntry {
    /// The ticket's state. After the draw, it remains `Lobby` until the ticket's next change.
    pub(super) state: TicketState,
    /// See [`TicketChange::is_for_venue`].
    pub(super) is_for_venue: bool,
    /// The queue number, or 0 for none. Drawn numbers are stored here before they are published.
    pub(super) number: u32,
    pub(super) deadline: Deadline,
    /// The id of the `HistoryIndex` entry for the ticket's latest event.
    pub(super) history_head: u32,
}

impl TicketEntry {
    fn is_called(&self) -> bool {
        self.is_for_venue && self.state == TicketState::Admitted
    }
}

/// An opening's status and hall changes, which stay in memory when its tickets are evicted.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct QueueSummary {
    pub(super) status: OpeningStatus,
    pub(super) halls: HallChanges,
}

/// One opening's queue.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Queue {
    pub(super) brief: QueueSummary,
    #[serde(with = "packed::entries")]
    tickets: CowMap<Ticket, TicketEntry>,
    pub(super) present: Ranks,
    #[serde(with = "packed::tickets")]
    pub(super) cohort: Arc<[Ticket]>,
    #[serde(with = "packed::tickets")]
    pub(super) order: Arc<[Ticket]>,
    moved_from: CowMap<Ticket, Ticket>,
    moved_to: CowMap<Ticket, Ticket>,
    trail: HistoryIndex,
    /// The id of the `HistoryIndex` entry for the latest event that affected all waiting visitors.
    told_all: u32,
    pub(super) tally: FunnelTracker,
}

#[async_trait]
impl OpeningView for Queue {
    const DISPLAY_NAME: &'static str = "queue view";
    const PROJECTION_NAME: &'static str = "queue";
    type Summary = QueueSummary;
    type Shared = ();

    fn summary(&self) -> &QueueSummary {
        &self.brief
    }

    async fn apply_batch(view: &MemoryView<Self>, batch: &Batch) -> Result<(), StoreError> {
        view.apply_batch(batch).await
    }
}

/// The result of a lobby close or draw, computed outside the view's lock.
pub(super) enum PreparedDraw {
    /// The event needs no precomputation.
    NotNeeded,
    /// The lobby's tickets in ascending order.
    Cohort(Arc<[Ticket]>),
    /// The drawn order, and the numbers of visitors who are no longer waiting.
    Drawn { order: Arc<[Ticket]>, absent: Vec<u32> },
}

impl Queue {
    /// Creates the queue of an opening whose scheduling event ends at position `to`.
    pub(super) fn new(status: OpeningStatus, halls: Vec<HallChangeScope>, to: Offset) -> Self {
        let mut brief = QueueSummary { status, halls: HallChanges::default() };
        halls.into_iter().for_each(|scope| brief.halls.record(scope, to));
        Self { brief, ..Self::default() }
    }

    /// Applies a change that ends at position `to`. On error, returns the reason and changes nothing.
    pub(super) fn apply(
        &mut self,
        step: QueueChange,
        prepared: PreparedDraw,
        to: Offset,
    ) -> Result<(), QueueChangeError> {
        match step {
            QueueChange::Small { tickets, status, halls } => {
                let unknown = |step: &&TicketChange| !step.joins && !self.tickets.contains_key(&step.ticket);
                if let Some(unknown) = tickets.iter().find(unknown) {
                    return Err(QueueChangeError::UnknownTicket(unknown.ticket));
                }

                if let Some(patch) = status {
                    self.brief.status.patch(patch)?;
                }
                tickets.into_iter().for_each(|ticket| self.apply_ticket_change(ticket));
                halls.into_iter().for_each(|scope| self.brief.halls.record(scope, to));
            }
            QueueChange::LobbyClosed { cohort_root, count } => {
                let PreparedDraw::Cohort(cohort) = prepared else {
                    return Err(QueueChangeError::CohortNotPrepared);
                };
                if cohort.len() != count as usize {
                    return Err(QueueChangeError::CohortSizeMismatch {
                        found: cohort.len(),
                        expected: count,
                    });
                }

                self.cohort = cohort;
                self.brief.status.state = OpeningState::Drawing;
                self.brief.status.draw.cohort_root = Some(cohort_root);
                self.brief.status.draw.count = Some(count);
            }
            QueueChange::DrawHeld { seed, beacon, order_root } => {
                let PreparedDraw::Drawn { order, absent } = prepared else {
                    return Err(QueueChangeError::DrawBeforeLobbyClosed);
                };

                let draw = &mut self.brief.status.draw;
                (draw.seed, draw.beacon_value, draw.order_root) = (Some(seed), beacon, Some(order_root));
                self.order = order;
                self.publish_numbers(absent);
            }
        }
        Ok(())
    }

    /// Adds an event to the histories of the tickets that it concerns, and to the funnel statistics.
    pub(super) fn record_history(&mut self, located: &PositionedEvent) {
        self.tally.record_event(&located.event);
        let Self { tickets, trail, told_all, .. } = self;
        if located.event.concerns_all() {
            *told_all = trail.add(located.offset, *told_all);
        }
        located.event.tickets(|ticket| {
            let Some(entry) = tickets.get_mut(ticket) else { return };
            // Record the event only once, even if it names the ticket twice.
            if trail.offsets_from(entry.history_head).next() != Some(located.offset) {
                entry.history_head = trail.add(located.offset, entry.history_head);
            }
        });
    }

    /// Returns the offsets of a ticket's latest `limit` events, oldest first, including those that affected
    /// all waiting visitors since it joined.
    pub(super) fn history_offsets(&self, ticket: &Ticket, limit: usize) -> Vec<Offset> {
        let own = self.tickets.get(ticket).map_or(0, |entry| entry.history_head);
        let mut offsets: Vec<Offset> = self.trail.offsets_from(own).collect();
        let joined_at = offsets.last().copied().unwrap_or(Offset::MAX);
        offsets.extend(self.trail.offsets_from(self.told_all).take_while(|offset| *offset > joined_at));
        offsets.sort_unstable();
        offsets.split_off(offsets.len().saturating_sub(limit))
    }

    /// Returns every visitor's latest ticket and funnel stage, in arbitrary order.
    pub(super) fn visitor_stages(&self) -> impl Iterator<Item = (Ticket, FunnelStage)> {
        let last = self.tickets.iter().filter(|(ticket, _)| !self.moved_to.contains_key(ticket));
        last.map(|(ticket, _)| (*ticket, self.tally.stage(ticket)))
    }

    /// Returns the lobby's tickets in ascending order.
    pub(super) fn lobby_tickets(&self) -> Arc<[Ticket]> {
        let unnumbered = |entry: &TicketEntry| entry.number == 0 && !entry.state.is_final();
        let lobby = self.tickets.iter().filter(|(_, entry)| unnumbered(entry));
        let mut cohort: Vec<Ticket> = lobby.map(|(ticket, _)| *ticket).collect();
        sort_in_buckets(&mut cohort, |ticket| ticket.0[0]);
        cohort.into()
    }

    /// Returns the inputs of the draw; `None` until the lobby has closed.
    pub(super) fn draw_input(&self, seed: &Hash, beacon: Option<&BeaconValue>) -> Option<DrawInput> {
        let root = self.brief.status.draw.cohort_root?;
        let randomness = beacon.map(|value| value.randomness);
        Some(DrawInput { seed: *seed, cohort_root: root, randomness, cohort: Arc::clone(&self.cohort) })
    }

    /// Stores drawn numbers, which stay hidden until the draw is applied. Adds the numbers of visitors who
    /// are no longer waiting to `absent`.
    pub(super) fn assign_drawn_numbers(&mut self, first: u32, drawn: &[Ticket], absent: &mut Vec<u32>) {
        for (number, ticket) in (first..).zip(drawn) {
            let entry = self.tickets.get_mut(ticket);
            let waits = entry.is_some_and(|entry| {
                entry.number = number;
                entry.state == TicketState::Lobby
            });
            absent.extend((!waits).then_some(number));
        }
    }

    /// Makes the drawn numbers visible, and passes them on to tickets that took over a place since the lobby
    /// closed.
    fn publish_numbers(&mut self, absent: Vec<u32>) {
        let drawn = u32::try_from(self.order.len()).unwrap_or(u32::MAX);
        let waiting = drawn.saturating_sub(u32::try_from(absent.len()).unwrap_or(u32::MAX));
        let counts = &mut self.brief.status.counts;
        counts.remove(&TicketState::Lobby);
        if waiting > 0 {
            *counts.entry(TicketState::Waiting).or_default() += waiting;
        }
        self.present.extend_to(drawn, absent);
        let transferred: Vec<Ticket> = self.moved_to.iter().map(|(from, _)| *from).collect();
        for from in transferred {
            let number = self.tickets.get(&from).map_or(0, |entry| entry.number);
            let mut owner = from;
            while let Some(next) = self.moved_to.get(&owner) {
                owner = *next;
            }
            if number > 0 {
                self.assign_number(&owner, number);
            }
        }
    }

    /// Returns an entry as readers may see it: drawn numbers are hidden until the draw is applied.
    fn visible_entry(&self, entry: TicketEntry) -> TicketEntry {
        let draw = &self.brief.status.draw;
        if draw.seed.is_some() {
            return TicketEntry { state: normalise_state(entry.state, entry.number), ..entry };
        }
        let is_drawn = entry.number <= draw.count.unwrap_or(0);
        TicketEntry { number: if is_drawn { 0 } else { entry.number }, ..entry }
    }

    fn assign_number(&mut self, ticket: &Ticket, number: u32) {
        if let Some(TicketEntry { state, is_for_venue, .. }) = self.tickets.get(ticket).copied() {
            let unchanged = TicketChange { is_for_venue, ..ticket_change(*ticket, state) };
            self.apply_ticket_change(TicketChange { number: Some(number), ..unchanged });
        }
    }

    fn apply_ticket_change(&mut self, step: TicketChange) {
        let old = self.tickets.get(&step.ticket).map(|old| self.visible_entry(*old));
        let number = step.number.or(old.map(|old| old.number)).unwrap_or(0);
        let state = normalise_state(step.state, number);
        if let Some(old) = old {
            self.uncount_old_state(old);
        }
        *self.brief.status.counts.entry(state).or_default() += 1;
        if state == TicketState::Waiting {
            self.present.insert(number);
        }

        let history_head = old.map_or(0, |old| old.history_head);
        let mut deadline = step.deadline.or(old.map(|old| old.deadline));
        let mut is_for_venue =
            step.is_for_venue || (state == TicketState::Left && old.is_some_and(|old| old.is_for_venue));
        if let Some(from) = step.moved_from {
            self.moved_from.insert(step.ticket, from);
            self.moved_to.insert(from, step.ticket);
            self.moved_to.remove(&step.ticket);

            let from = self.tickets.get(&from);
            deadline = from.map(|from| from.deadline);
            is_for_venue |= state == TicketState::Admitted && from.is_some_and(|from| from.is_for_venue);
        }

        let entry =
            TicketEntry { state, is_for_venue, number, deadline: deadline.unwrap_or_default(), history_head };
        self.brief.status.called += u32::from(entry.is_called());
        self.tickets.insert(step.ticket, entry);
    }

    fn uncount_old_state(&mut self, old: TicketEntry) {
        if let Some(count) = self.brief.status.counts.get_mut(&old.state) {
            *count -= 1;
            if *count == 0 {
                self.brief.status.counts.remove(&old.state);
            }
        }
        if old.state == TicketState::Waiting {
            self.present.remove(old.number);
        }
        self.brief.status.called -= u32::from(old.is_called());
    }

    pub(super) fn ticket_view(&self, ticket: &Ticket) -> Option<TicketView> {
        let entry = self.visible_entry(*self.tickets.get(ticket)?);
        let number = (entry.number > 0).then_some(entry.number);
        let drawn = self.brief.status.draw.seed.is_some();
        let has_position = drawn && matches!(entry.state, TicketState::Waiting | TicketState::Away);
        let timed = matches!(entry.state, TicketState::Admitted | TicketState::Inside);
        Some(TicketView {
            state: entry.state,
            waits_for_venue: entry.is_for_venue && entry.state == TicketState::Away,
            number,
            ahead: number.filter(|_| has_position).map(|number| self.present.below(number)),
            deadline: timed.then_some(entry.deadline),
            moved_from: self.moved_from.get(ticket).copied(),
            moved_to: self.moved_to.get(ticket).copied(),
        })
    }
}

/// The inputs from which the drawn order is computed.
pub(super) struct DrawInput {
    seed: Hash,
    cohort_root: Hash,
    randomness: Option<Hash>,
    cohort: Arc<[Ticket]>,
}

impl DrawInput {
    pub(super) fn order(&self) -> Arc<[Ticket]> {
        let indices = drawn_indices(&self.seed, &self.cohort_root, self.randomness.as_ref(), &self.cohort);
        // Collect straight into the `Arc`: going through a vector would double the peak memory use.
        indices.into_iter().map(|at| self.cohort[at as usize]).collect()
    }
}
