//! Pauses a non-essential projection while its partition has a burst of writes (a stampede).

use tokio::time::Instant;
use tracing::info;

use super::{Interruption, Projection, STORE_POLL_INTERVAL};
use crate::store::Checkpoint;

impl Projection {
    /// Waits until the projection should apply its next batch.
    pub(super) async fn wait_while_deferred(&self, checkpoint: &Checkpoint) -> Result<(), Interruption> {
        if !self.store.is_deferrable() || !self.tracker.should_defer() {
            return Ok(());
        }
        let projection = self.store.projection();
        let partition = self.partition;
        info!(projection, partition, "deferring this view during a stampede");
        let waited = self.wait_for_stampede_end(checkpoint).await;
        self.tracker.end_deferral();
        if waited.is_ok() {
            info!(projection, partition, behind = self.tracker.lag(), "the deferral has ended; catching up");
        }
        waited
    }

    async fn wait_for_stampede_end(&self, checkpoint: &Checkpoint) -> Result<(), Interruption> {
        while self.tracker.should_defer() {
            // Query the store before renewing the pause, so that pausing cannot hide an unresponsive store.
            self.check_stored_position(checkpoint, Instant::now()).await?;
            self.store.note_deferred(self.partition).await?;
            self.tracker.renew_deferral();
            self.pause(STORE_POLL_INTERVAL).await;
            if self.stop.is_cancelled() {
                return Err(Interruption::Cancelled);
            }
        }
        Ok(())
    }
}
