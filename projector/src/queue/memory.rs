//! In-memory queue views: the default in embedded mode, and the reference against which the Redis views are
//! tested.

mod history_index;
mod packed;
mod queue;

use std::sync::Arc;

use async_trait::async_trait;
use usher_events::draw::large_lobby::run_exclusively;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::Partition;
use usher_log::record::Offset;

use self::queue::{PreparedDraw, Queue};
use super::change::QueueChangeError;
use super::{HallChanges, OpeningStatus, QueueChange, QueueReader, StatusPatch, TicketView};
use crate::history::{FunnelStage, MAX_HISTORY_ENTRIES, OpeningFunnel};
use crate::memory_store::{MemoryView, PartitionState};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Batch, Checkpoint, PositionedEvent, StoreError, ViewError};

/// Number of drawn tickets that are numbered before the write lock is released for readers.
const DRAWN_NUMBERS_PER_WRITE_LOCK: usize = 1_024;

/// Queue views in memory. Cheap to clone.
pub type MemoryQueues = MemoryView<Queue>;

impl MemoryQueues {
    async fn apply_batch(&self, batch: &Batch) -> Result<(), StoreError> {
        let mut at = 0;
        loop {
            self.prepare_event(batch, at).await?;
            let mut prepared = match batch.events.get(at) {
                Some(located) => self.prepare_draw(batch.partition, located).await?,
                None => PreparedDraw::NotNeeded,
            };
            at = self.apply_until_blocked(batch, at, is_lobby_close_or_draw, |state, located| {
                state.apply(located, std::mem::replace(&mut prepared, PreparedDraw::NotNeeded))
            })?;
            if at >= batch.events.len() {
                return Ok(());
            }
        }
    }

    /// Reads an opening's queue, searching all partitions for it.
    async fn read_queue<T: Default>(
        &self,
        opening: &OpeningId,
        find: impl FnOnce(&Queue) -> T,
    ) -> Result<T, ViewError> {
        let Some(partition) = self.find_partition(opening) else { return Ok(T::default()) };
        let found = self.read_opening(opening, partition, |queue| queue.map(find)).await?;
        Ok(found.value.unwrap_or_default())
    }
}

impl PartitionState<Queue> {
    fn apply(&mut self, located: &PositionedEvent, prepared: PreparedDraw) -> Result<(), StoreError> {
        let poison = |error: QueueChangeError| StoreError::Poison {
            offset: located.offset,
            reason: error.to_string(),
        };
        let after = located.checkpoint_after();
        if let Some(step) = QueueChange::from_event(located) {
            match (self.view_mut(&located.opening), step) {
                (None, QueueChange::Small { status: Some(StatusPatch::Scheduled(status)), halls, .. }) => {
                    self.add_opening(located.opening.clone(), Queue::new(*status, halls, after.position));
                }
                (None, _) => return Err(poison(QueueChangeError::NotScheduled)),
                (Some(queue), step) => queue.apply(step, prepared, after.position).map_err(poison)?,
            }
        }
        if let Some(queue) = self.view_mut(&located.opening) {
            queue.record_history(located);
        }
        self.update_unclosed_openings(&located.opening, &located.event);
        self.checkpoint = after;
        Ok(())
    }
}

impl MemoryQueues {
    /// Returns the offsets of a ticket's latest history events, oldest first, including those that affected
    /// all waiting visitors since it joined.
    pub(crate) async fn history_offsets(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<Offset>>, ViewError> {
        let offsets = |queue: Option<&Queue>| {
            queue.map_or_else(Vec::new, |queue| queue.history_offsets(ticket, MAX_HISTORY_ENTRIES))
        };
        self.read_opening(opening, partition, offsets).await
    }

    /// Returns a page of an opening's visitors. Scans a copy, so that the projection is not blocked.
    pub(crate) async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<FunnelStage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, FunnelStage)>>, ViewError> {
        let copy = self.read_opening(opening, partition, |queue| queue.cloned().unwrap_or_default()).await?;
        let page = move |queue: Queue| {
            let matching =
                queue.visitor_stages().filter(|(_, stage)| reached.is_none_or(|reached| reached == *stage));
            paging.select_page(matching, |(ticket, _)| *ticket)
        };
        let found = tokio::task::spawn_blocking(move || copy.map(page)).await;
        found.map_err(|error| ViewError { view: "queue view", reason: error.to_string() })
    }

    /// Returns an opening's funnel statistics.
    pub(crate) async fn funnel(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError> {
        let funnel = |queue: &Queue| queue.tally.course.clone();
        self.read_opening(opening, partition, |queue| queue.map(funnel).unwrap_or_default()).await
    }

    /// Computes the result of a lobby close or draw without blocking readers, since a million tickets take a
    /// second. Nothing else writes to the partition meanwhile.
    async fn prepare_draw(
        &self,
        partition: Partition,
        located: &PositionedEvent,
    ) -> Result<PreparedDraw, StoreError> {
        let views = self.clone();
        let opening = located.opening.clone();
        let lobby_closes = matches!(*located.event, Event::LobbyClosed(_));
        let held = if let Event::DrawHeld(held) = &*located.event {
            Some((held.seed, held.beacon.clone()))
        } else {
            None
        };
        if !lobby_closes && held.is_none() {
            return Ok(PreparedDraw::NotNeeded);
        }

        let prepare = move || match held {
            None => views
                .resident_view(&opening, partition)
                .map(|queue| PreparedDraw::Cohort(queue.lobby_tickets())),
            Some((seed, beacon)) => {
                let draw = views.resident_view(&opening, partition)?.draw_input(&seed, beacon.as_ref())?;
                let order = draw.order();
                let absent = views.assign_drawn_numbers(partition, &opening, &order)?;
                Some(PreparedDraw::Drawn { order, absent })
            }
        };

        let prepared = tokio::task::spawn_blocking(|| run_exclusively(prepare))
            .await
            .map_err(|error| StoreError::Unavailable(error.to_string()))?;
        Ok(prepared.unwrap_or(PreparedDraw::NotNeeded))
    }

    /// Assigns the drawn numbers in chunks, and returns the numbers of visitors who are no longer waiting.
    fn assign_drawn_numbers(
        &self,
        partition: Partition,
        opening: &OpeningId,
        order: &[Ticket],
    ) -> Option<Vec<u32>> {
        let mut absent = Vec::new();
        for (first, chunk) in
            (1u32..).step_by(DRAWN_NUMBERS_PER_WRITE_LOCK).zip(order.chunks(DRAWN_NUMBERS_PER_WRITE_LOCK))
        {
            let assigned = self.write(partition, |state| {
                Ok(state.view_mut(opening).map(|queue| queue.assign_drawn_numbers(first, chunk, &mut absent)))
            });
            assigned.ok().flatten()?;
        }
        Some(absent)
    }
}

fn is_lobby_close_or_draw(located: &PositionedEvent) -> bool {
    matches!(*located.event, Event::LobbyClosed(_) | Event::DrawHeld(_))
}

#[async_trait]
impl QueueReader for MemoryQueues {
    async fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        self.opening_ids()
    }

    async fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.unclosed_openings(partition)
    }

    async fn hall_changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        since: Offset,
    ) -> Result<AsOf<HallChanges>, ViewError> {
        self.read_summary(opening, partition, |summary| {
            summary.map(|summary| summary.halls.changed_after(since)).unwrap_or_default()
        })
    }

    async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<OpeningStatus>>, ViewError> {
        self.read_summary(opening, partition, |summary| summary.map(|summary| summary.status.clone()))
    }

    async fn ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError> {
        self.read_opening(opening, partition, |queue| queue.and_then(|queue| queue.ticket_view(ticket))).await
    }

    async fn nth_waiting(
        &self,
        opening: &OpeningId,
        partition: Partition,
        skip: u32,
    ) -> Result<Option<u32>, ViewError> {
        // No ticket has a position before the draw.
        let drawn = |queue: &&Queue| queue.brief.status.draw.seed.is_some();
        let nth = |queue: Option<&Queue>| queue.filter(drawn).and_then(|queue| queue.present.nth(skip));
        Ok(self.read_opening(opening, partition, nth).await?.value)
    }

    async fn cohort(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.read_queue(opening, |queue| Arc::clone(&queue.cohort)).await
    }

    async fn order(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.read_queue(opening, |queue| Arc::clone(&queue.order)).await
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.current_checkpoint(partition)
    }
}
