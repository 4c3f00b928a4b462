//! Queue views in memory: the embedded default, and the oracle for the others.

mod packed;
mod queue;
mod trail;

use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use usher_events::background::in_turn;
use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_log::record::Offset;
use usher_log::{Log, Partition};
use usher_shelf::{Fault, Shelf};

use self::queue::{Prepared, Queue};
use super::step::StepError;
use super::{HallChanges, OpeningStatus, QueueReader, QueueStep, StatusPatch, TicketView};
use crate::history::{OpeningFunnel, Stage, TOLD};
use crate::memory_store::{MemoryStore, PartitionState, Snapshots, When};
use crate::page::{Page, Paging};
use crate::store::{Act, AsOf, Batch, Checkpoint, Located, Skip, Stop, Store, StoreError, ViewError};

/// Tickets of a draw that are numbered before readers have their turn again.
const NUMBER_CHUNK: usize = 1_024;

/// Queue views in memory. Cheap to clone.
#[derive(Debug, Clone)]
pub struct MemoryQueues {
    store: MemoryStore<Queue>,
}

impl MemoryQueues {
    /// Empty views of `partitions` partitions.
    pub fn new(partitions: u32) -> Self {
        Self { store: MemoryStore::new(partitions, None) }
    }

    /// The same with snapshots in `directory`: a view of `log` begins with the
    /// last one.
    pub fn in_directory(partitions: u32, directory: PathBuf, log: Arc<dyn Log>) -> Self {
        Self { store: MemoryStore::new(partitions, Some(Snapshots { directory, log })) }
    }

    /// Takes a snapshot of each partition that has much new since its last one.
    pub async fn look(&self) -> Result<(), Fault> {
        self.store.take_snapshots(When::Running).await
    }

    /// Takes the last snapshots, for the next start.
    pub async fn end(&self) -> Result<(), Fault> {
        self.store.take_snapshots(When::Ending).await
    }

    /// Puts openings on `shelf` that are over and that nobody needed since the
    /// last time, and lets go of them but for what lists show. Blocks.
    pub fn evict(&self, shelf: &Shelf) -> Result<(), Fault> {
        self.store.evict(shelf)
    }

    /// How many openings are in memory whole.
    pub fn awake(&self) -> usize {
        self.store.awake()
    }

    /// Reads an opening's queue, wherever it is.
    async fn find<T: Default>(
        &self,
        opening: &OpeningId,
        find: impl FnOnce(&Queue) -> T,
    ) -> Result<T, ViewError> {
        let Some(partition) = self.store.find(opening) else { return Ok(T::default()) };
        let found = self.store.ask(opening, partition, |queue| queue.map(find)).await?;
        Ok(found.value.unwrap_or_default())
    }
}

impl PartitionState<Queue> {
    fn apply(&mut self, located: &Located, prepared: Prepared) -> Result<(), StoreError> {
        let poison =
            |error: StepError| StoreError::Poison { offset: located.offset, reason: error.to_string() };
        let after = located.after();
        if let Some(step) = QueueStep::of(located) {
            match (self.part(&located.opening), step) {
                (None, QueueStep::Small { status: Some(StatusPatch::Scheduled(status)), halls, .. }) => {
                    self.add(located.opening.clone(), Queue::new(*status, halls, after.position));
                }
                (None, _) => return Err(poison(StepError::NotScheduled)),
                (Some(queue), step) => queue.apply(step, prepared, after.position).map_err(poison)?,
            }
        }
        if let Some(queue) = self.part(&located.opening) {
            queue.follow(located);
        }
        self.note(&located.opening, &located.event);
        self.checkpoint = after;
        Ok(())
    }
}

impl MemoryQueues {
    /// Where the log tells of a ticket and, since it came, of all who wait, in order:
    /// the newest [`TOLD`].
    pub(crate) async fn told_of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<Offset>>, ViewError> {
        let told = |queue: Option<&Queue>| queue.map_or_else(Vec::new, |queue| queue.told_of(ticket, TOLD));
        self.store.ask(opening, partition, told).await
    }

    /// A page of the places in line. A copy is looked through, so that the view goes on meanwhile.
    pub(crate) async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<Stage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, Stage)>>, ViewError> {
        let copy = self.store.ask(opening, partition, |queue| queue.cloned().unwrap_or_default()).await?;
        let page = move |queue: Queue| {
            let asked = queue.places().filter(|(_, stage)| reached.is_none_or(|reached| reached == *stage));
            paging.of(asked, |(ticket, _)| *ticket)
        };
        let found = tokio::task::spawn_blocking(move || copy.map(page)).await;
        found.map_err(|error| ViewError { view: "queue view", reason: error.to_string() })
    }

    /// How an opening went so far.
    pub(crate) async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError> {
        let course = |queue: &Queue| queue.tally.course.clone();
        self.store.ask(opening, partition, |queue| queue.map(course).unwrap_or_default()).await
    }

    /// What a large event leads to, computed while readers go on: a million
    /// tickets take a second. Nobody else writes here meanwhile.
    async fn prepare(&self, partition: Partition, located: &Located) -> Result<Prepared, StoreError> {
        let (views, opening) = (self.clone(), located.opening.clone());
        let lobby_closes = matches!(*located.event, Event::LobbyClosed(_));
        let held = if let Event::DrawHeld(held) = &*located.event {
            Some((held.seed, held.beacon.clone()))
        } else {
            None
        };
        if !lobby_closes && held.is_none() {
            return Ok(Prepared::Nothing);
        }
        let prepare = move || match held {
            None => views.store.copy(&opening, partition).map(|queue| Prepared::Cohort(queue.lobby())),
            Some((seed, beacon)) => {
                let draw = views.store.copy(&opening, partition)?.draw(&seed, beacon.as_ref())?;
                let order = draw.order();
                let absent = views.note_numbers(partition, &opening, &order)?;
                Some(Prepared::Drawn { order, absent })
            }
        };
        let prepared = tokio::task::spawn_blocking(|| in_turn(prepare))
            .await
            .map_err(|error| StoreError::Unavailable(error.to_string()))?;
        Ok(prepared.unwrap_or(Prepared::Nothing))
    }

    /// Notes the drawn numbers, a few at a time; those of who does not wait.
    fn note_numbers(&self, partition: Partition, opening: &OpeningId, order: &[Ticket]) -> Option<Vec<u32>> {
        let mut absent = Vec::new();
        for (first, chunk) in (1u32..).step_by(NUMBER_CHUNK).zip(order.chunks(NUMBER_CHUNK)) {
            let noted = self.store.write(partition, |state| {
                Ok(state.part(opening).map(|queue| queue.note_numbers(first, chunk, &mut absent)))
            });
            noted.ok().flatten()?;
            std::thread::yield_now();
        }
        Some(absent)
    }
}

fn is_large(located: &Located) -> bool {
    matches!(*located.event, Event::LobbyClosed(_) | Event::DrawHeld(_))
}

#[async_trait]
impl Store for MemoryQueues {
    fn projection(&self) -> &'static str {
        "queue"
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.store.write(partition, |state| Ok(state.checkpoint))
    }

    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.store.resume(partition).await?;
        self.checkpoint(partition).await
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        let mut at = 0;
        loop {
            self.store.expect(batch, at).await?;
            let mut prepared = match batch.events.get(at) {
                Some(located) => self.prepare(batch.partition, located).await?,
                None => Prepared::Nothing,
            };
            at = self.store.apply_some(batch, at, is_large, |state, located| {
                state.apply(located, std::mem::replace(&mut prepared, Prepared::Nothing))
            })?;
            if at >= batch.events.len() {
                return Ok(());
            }
        }
    }

    async fn stop(&self, partition: Partition, stop: &Stop) -> Result<(), StoreError> {
        self.store.write(partition, |state| {
            state.stops.stop = Some(stop.clone());
            Ok(())
        })
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Stop>, StoreError> {
        self.store.write(partition, |state| Ok(state.stops.stop.clone()))
    }

    async fn go_on(&self, partition: Partition, skip: Option<&Skip>, act: &Act) -> Result<(), StoreError> {
        self.store.write(partition, |state| state.stops.go_on(&mut state.checkpoint, skip, act))
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<Act>, StoreError> {
        self.store.write(partition, |state| Ok(state.stops.acts()))
    }
}

#[async_trait]
impl QueueReader for MemoryQueues {
    async fn openings(&self) -> Result<Vec<OpeningId>, ViewError> {
        self.store.openings()
    }

    async fn current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        self.store.current(partition)
    }

    async fn hall_changes(
        &self,
        opening: &OpeningId,
        partition: Partition,
        since: Offset,
    ) -> Result<AsOf<HallChanges>, ViewError> {
        self.store.brief(opening, partition, |brief| {
            brief.map(|brief| brief.halls.after(since)).unwrap_or_default()
        })
    }

    async fn status(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<Option<OpeningStatus>>, ViewError> {
        self.store.brief(opening, partition, |brief| brief.map(|brief| brief.status.clone()))
    }

    async fn ticket(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Option<TicketView>>, ViewError> {
        self.store.ask(opening, partition, |queue| queue.and_then(|queue| queue.view(ticket))).await
    }

    async fn nth_waiting(
        &self,
        opening: &OpeningId,
        partition: Partition,
        skip: u32,
    ) -> Result<Option<u32>, ViewError> {
        // Before the draw nobody is in line.
        let drawn = |queue: &&Queue| queue.brief.status.draw.seed.is_some();
        let nth = |queue: Option<&Queue>| queue.filter(drawn).and_then(|queue| queue.present.nth(skip));
        Ok(self.store.ask(opening, partition, nth).await?.value)
    }

    async fn cohort(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.find(opening, |queue| Arc::clone(&queue.cohort)).await
    }

    async fn order(&self, opening: &OpeningId) -> Result<Arc<[Ticket]>, ViewError> {
        self.find(opening, |queue| Arc::clone(&queue.order)).await
    }

    async fn reached(&self, partition: Partition) -> Result<Checkpoint, ViewError> {
        self.store.reached(partition)
    }
}
