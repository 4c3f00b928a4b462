//! Applying a step, as far as it goes at once.

use usher_log::Partition;
use usher_log::record::Offset;

use super::{MemoryStore, Part, PartitionState};
use crate::store::{Batch, Located, StoreError};

/// Where the view stands before the event at `at` of the batch.
fn position_at(batch: &Batch, at: usize) -> Offset {
    let next = batch.events.get(at).filter(|_| at > 0);
    next.map_or(batch.follows, |next| next.before).position
}

impl<P: Part> MemoryStore<P> {
    /// Has all that the event at `at` changes in memory. Refuses a batch that
    /// does not go on there where the view stands.
    pub(crate) async fn expect(&self, batch: &Batch, at: usize) -> Result<(), StoreError> {
        self.follow(batch.partition, position_at(batch, at))?;
        if let Some(located) = batch.events.get(at) {
            // One that cannot be read back has the view begin anew.
            self.wake(&located.opening, batch.partition).await.map_err(|_| StoreError::Refused)?;
        }
        Ok(())
    }

    fn follow(&self, partition: Partition, position: Offset) -> Result<(), StoreError> {
        self.write(partition, |state| match state.checkpoint.position == position {
            true => Ok(()),
            false => Err(StoreError::Refused),
        })
    }

    /// Applies the events from `from` on, up to the next one that something has
    /// to be done for first; where to go on.
    pub(crate) fn apply_some(
        &self,
        batch: &Batch,
        from: usize,
        has_to_wait: impl Fn(&Located) -> bool,
        mut apply: impl FnMut(&mut PartitionState<P>, &Located) -> Result<(), StoreError>,
    ) -> Result<usize, StoreError> {
        self.write(batch.partition, |state| {
            if state.checkpoint.position != position_at(batch, from) {
                return Err(StoreError::Refused);
            }
            for (at, located) in batch.events.iter().enumerate().skip(from) {
                if at > from && has_to_wait(located) || state.is_evicted(&located.opening) {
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
