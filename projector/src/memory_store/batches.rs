//! Applies a batch to an in-memory view, pausing wherever an opening must be reloaded from disk or a draw
//! must be computed outside the lock.

use usher_log::Partition;
use usher_log::record::Offset;

use super::{MemoryView, OpeningView, PartitionState};
use crate::store::{Batch, PositionedEvent, StoreError};

/// Returns the view's position before the batch's event at index `at`.
fn position_at(batch: &Batch, at: usize) -> Offset {
    let next = batch.events.get(at).filter(|_| at > 0);
    next.map_or(batch.follows, |next| next.before).position
}

impl<P: OpeningView> MemoryView<P> {
    /// Reloads the opening that the event at index `at` changes. Refuses a batch that does not continue from
    /// the view's position.
    pub(crate) async fn prepare_event(&self, batch: &Batch, at: usize) -> Result<(), StoreError> {
        self.require_position(batch.partition, position_at(batch, at))?;
        if let Some(located) = batch.events.get(at) {
            // A failed reload resets the partition, so the projection must read its checkpoint again.
            self.ensure_resident(&located.opening, batch.partition).await.map_err(|_| StoreError::Refused)?;
        }
        Ok(())
    }

    fn require_position(&self, partition: Partition, position: Offset) -> Result<(), StoreError> {
        self.write(partition, |state| match state.checkpoint.position == position {
            true => Ok(()),
            false => Err(StoreError::Refused),
        })
    }

    /// Applies events from index `from` until one `needs_preparation` or concerns an evicted opening, and
    /// returns the index at which to continue.
    pub(crate) fn apply_until_blocked(
        &self,
        batch: &Batch,
        from: usize,
        needs_preparation: impl Fn(&PositionedEvent) -> bool,
        mut apply: impl FnMut(&mut PartitionState<P>, &PositionedEvent) -> Result<(), StoreError>,
    ) -> Result<usize, StoreError> {
        self.write(batch.partition, |state| {
            if state.checkpoint.position != position_at(batch, from) {
                return Err(StoreError::Refused);
            }

            for (at, located) in batch.events.iter().enumerate().skip(from) {
                if at > from && needs_preparation(located) || state.is_evicted(&located.opening) {
                    if at > from {
                        state.checkpoint = located.before;
                    }
                    return Ok(at);
                }
                state.checkpoint = located.before;
                apply(state, located)?;
            }

            state.checkpoint = batch.to;
            Ok(batch.events.len())
        })
    }
}
