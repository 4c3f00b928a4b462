//! Builds archives by replaying the log into in-memory queue views.

use std::collections::HashMap;

use usher_events::event::Event;
use usher_events::ids::Ticket;
use usher_log::record::StoredRecord;
use usher_log::tenure::Cursor;
use usher_log::{Log, Partition};

use super::{Archive, ArchiveError, ClosedOpening, RedisQueues};
use crate::lineage::checkpoint_matches_log;
use crate::queue::memory::MemoryQueues;
use crate::store::{Batch, Checkpoint, Store, StoreError};
use crate::validation::validate_records;

/// One opening's queue, replayed into partition 0 of a private in-memory view.
pub(super) struct ReplayedQueue {
    pub(super) closed_opening: ClosedOpening,
    pub(super) queues: MemoryQueues,
    pub(super) tickets: Vec<Ticket>,
}

impl ReplayedQueue {
    async fn apply(&mut self, before: Checkpoint, stored: &StoredRecord) -> Result<(), StoreError> {
        let batch = validate_records(0, before, std::slice::from_ref(stored)).batch;
        match batch.events.first().map(|located| &*located.event) {
            Some(Event::VisitorJoined(event)) => self.tickets.push(event.ticket),
            Some(Event::TicketMoved(event)) => self.tickets.push(event.to),
            _ => {}
        }
        match self.queues.apply(&Batch { follows: self.queues.checkpoint(0).await?, ..batch }).await {
            // Skip an event that cannot be applied: the Redis view is past it, so an operator skipped it too.
            Err(StoreError::Poison { .. }) => Ok(()),
            applied => applied,
        }
    }
}

/// Returns the checkpoint from which to replay an opening: just before its `OpeningScheduled` event if the log has that
/// at `scheduled_offset`, and otherwise the log's start.
async fn replay_start(
    log: &dyn Log,
    partition: Partition,
    closed: &ClosedOpening,
) -> Result<Checkpoint, ArchiveError> {
    let Some(hint) = closed.scheduled_offset.filter(|hint| *hint < closed.checkpoint.position) else {
        return Ok(Checkpoint::default());
    };
    let records = log.read(partition, hint).next().await?;
    let scheduled = records.first().filter(|StoredRecord { record, .. }| {
        record.key.as_ref() == Some(&closed.opening)
            && matches!(record.event().as_deref(), Ok(Event::OpeningScheduled(_)))
    });
    Ok(scheduled.map_or_else(Checkpoint::default, |stored| {
        let stamp = stored.record.stamp();
        let cursor =
            Cursor { tenure: stamp.tenure, n: stamp.n.saturating_sub(1), open: true, ..Cursor::default() };
        Checkpoint { position: stored.offset, cursor, ..Checkpoint::default() }
    }))
}

impl RedisQueues {
    /// Archives `openings` in one pass over the log. Each is dropped from memory after its last event.
    pub(super) async fn archive_from_log(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
        openings: Vec<ClosedOpening>,
    ) -> Result<(), ArchiveError> {
        let Some(first) = openings.iter().min_by_key(|closed| closed.scheduled_offset) else { return Ok(()) };
        let checkpoints = openings.iter().map(|closed| closed.checkpoint);
        let last = checkpoints.max_by_key(|checkpoint| checkpoint.position).unwrap_or_default();

        let _one_partition_at_a_time = archive.replay_lock.lock().await;
        if !checkpoint_matches_log(log, partition, last).await? {
            // The view was built from another log and is about to be rebuilt, so do not archive it.
            return Ok(());
        }

        let mut at = replay_start(log, partition, first).await?;
        let mut pending = HashMap::new();
        for closed in openings {
            pending.insert(
                closed.opening.clone(),
                ReplayedQueue { closed_opening: closed, queues: MemoryQueues::new(1), tickets: Vec::new() },
            );
        }

        let mut reader = log.read(partition, at.position);
        while at.position < last.position {
            for stored in reader.next().await? {
                let before = at;
                at.position = stored.offset + 1;
                at.cursor.advance(stored.offset, stored.record.stamp());

                let Some(opening) = &stored.record.key else { continue };
                let Some(replayed) = pending.get_mut(opening) else { continue };
                replayed.apply(before, &stored).await?;
                if at.cursor == replayed.closed_opening.checkpoint.cursor {
                    replayed.tickets.sort_unstable();
                    replayed.tickets.dedup();
                    archive.write(replayed).await?;
                    self.evict(&replayed.closed_opening).await?;
                    pending.remove(opening);
                }
            }
            tokio::task::yield_now().await;
        }
        Ok(())
    }
}
