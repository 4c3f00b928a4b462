//! The methods that every public in-memory view has.

/// Implements the constructors, snapshots, eviction and [`Store`](crate::store::Store) for `$view`. It needs a field
/// `store` of type `MemoryStore<$opening>`, and a method `apply_batch`.
///
/// A generic type could not replace this macro, because the views' names and inherent methods are released.
macro_rules! impl_memory_view {
    ($view:ident, $opening:ty) => {
        const _: () = {
            use std::path::PathBuf;
            use std::sync::Arc;

            use usher_log::{Log, Partition};
            use usher_spill::{SpillError, SpillFile};
            use $crate::memory_store::{MemoryStore, OpeningView, SnapshotStore, SnapshotTrigger};
            use $crate::store::{Batch, Checkpoint, Halt, OperatorAction, Skip, Store, StoreError};

            impl $view {
                /// Creates empty views for `partitions` partitions.
                pub fn new(partitions: u32) -> Self {
                    Self { store: MemoryStore::new(partitions, None) }
                }

                /// Creates views that store snapshots in `directory` and resume from the latest snapshot of `log`.
                pub fn in_directory(partitions: u32, directory: PathBuf, log: Arc<dyn Log>) -> Self {
                    Self { store: MemoryStore::new(partitions, Some(SnapshotStore { directory, log })) }
                }

                /// Takes a snapshot of each partition that has changed enough since its last one.
                pub async fn take_due_snapshots(&self) -> Result<(), SpillError> {
                    self.store.take_snapshots(SnapshotTrigger::Periodic).await
                }

                /// Takes snapshots at shutdown, to speed up the next start.
                pub async fn take_final_snapshots(&self) -> Result<(), SpillError> {
                    self.store.take_snapshots(SnapshotTrigger::Shutdown).await
                }

                /// Moves closed openings that were not used since the previous call to `spill_file`, and retains only
                /// their summaries in memory. Blocks on disk I/O.
                pub fn evict(&self, spill_file: &SpillFile) -> Result<(), SpillError> {
                    self.store.evict(spill_file)
                }

                /// Returns the number of openings that are fully in memory.
                pub fn resident_count(&self) -> usize {
                    self.store.resident_count()
                }
            }

            #[async_trait::async_trait]
            impl Store for $view {
                fn projection(&self) -> &'static str {
                    <$opening>::PROJECTION_NAME
                }

                async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
                    self.store.write(partition, |state| Ok(state.checkpoint))
                }

                async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
                    self.store.load_snapshot(partition).await?;
                    self.checkpoint(partition).await
                }

                async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
                    self.apply_batch(batch, metadata).await
                }

                async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
                    self.store.write(partition, |state| {
                        state.halt_state.stop = Some(stop.clone());
                        Ok(())
                    })
                }

                async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
                    self.store.write(partition, |state| Ok(state.halt_state.stop.clone()))
                }

                async fn go_on(
                    &self,
                    partition: Partition,
                    skip: Option<&Skip>,
                    act: &OperatorAction,
                ) -> Result<(), StoreError> {
                    self.store
                        .write(partition, |state| state.halt_state.resume(&mut state.checkpoint, skip, act))
                }

                async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
                    self.store.write(partition, |state| Ok(state.halt_state.acts()))
                }
            }
        };
    };
}
pub(crate) use impl_memory_view;
