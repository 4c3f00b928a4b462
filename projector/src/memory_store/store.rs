//! Implements [`Store`] for the in-memory views.

use async_trait::async_trait;
use usher_log::Partition;

use super::{MemoryView, OpeningView};
use crate::store::{Batch, Checkpoint, Halt, OperatorAction, Skip, Store, StoreError};

#[async_trait]
impl<P: OpeningView> Store for MemoryView<P> {
    fn projection(&self) -> &'static str {
        P::PROJECTION_NAME
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.write(partition, |state| Ok(state.checkpoint))
    }

    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.load_snapshot(partition).await?;
        self.checkpoint(partition).await
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        P::apply_batch(self, batch).await
    }

    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        self.write(partition, |state| {
            state.halt_state.stop = Some(stop.clone());
            Ok(())
        })
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        self.write(partition, |state| Ok(state.halt_state.stop.clone()))
    }

    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        self.write(partition, |state| state.halt_state.resume(&mut state.checkpoint, skip, act))
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
        self.write(partition, |state| Ok(state.halt_state.acts()))
    }
}
