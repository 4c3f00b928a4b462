//! Applying a step, as far as it goes at once.

use usher_log::Partition;
use usher_log::record::Offset;

use super::{MemoryStore, OpeningView, PartitionState};
use crate::store::{Batch, PositionedEvent, StoreError};

/// Where the view stands before the event at `at` of the batch.
fn position_at(batch: &Batch, at: usize) -> Offset {
    let next = batch.events.get(at).filter(|_| at > 0);
    next.map_or(batch.follows, |next| next.before).position
}

impl<P: OpeningView> MemoryStore<P> {
    /// Has all that the event at `at` changes in memory. Refuses a batch that
    /// does not go on there where the view stands.
    pub(crate) async fn prepare_event(&self, batch: &Batch, at: usize) -> Result<(), StoreError> {
        self.require_position(batch.partition, position_at(batch, at))?;
        if let Some(located) = batch.events.get(at) {
            // One that cannot be read back has the view begin anew.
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

    /// Applies the events from `from` on, up to the next one that something has
    /// to be done for first; where to go on.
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
