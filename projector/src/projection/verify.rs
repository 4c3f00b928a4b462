//! Checks a projection's store against the log, and repairs it on a mismatch.

use std::sync::atomic::Ordering;

use tracing::{info, warn};
use usher_log::record::{Offset, StoredRecord};

use super::{Interruption, Projection};
use crate::lineage::{checkpoint_matches_log, find_divergence, is_truncated_at};
use crate::repair::{REBUILD_NOTICE_DELAY, Rebuild, Repair, Rewind};
use crate::store::Checkpoint;

const REBUILDING_MESSAGE: &str = "the view was built from another log and is being rebuilt";
const LOST_RECORDS_MESSAGE: &str =
    "the log has lost records that this view has applied: run `usher projector lost-records`";

impl Projection {
    /// Repairs the store if it was built from another log.
    pub(super) async fn verify(&self) -> Result<(), Interruption> {
        match self.store.repair() {
            Repair::NotNeeded => return Ok(()),
            Repair::Rebuild(view) => self.verify_view(view).await?,
            Repair::Rewind(outbox) => self.verify_outbox(outbox).await?,
        }

        if let Some(stop) = self.store.stopped(self.partition).await?
            && is_truncated_at(&*self.log, self.partition, stop.offset).await?
        {
            let projection = self.store.projection();
            let partition = self.partition;
            info!(projection, partition, %stop, "the record is no longer in the log: resuming");
            super::resume(&*self.store, partition, "usher").await?;
        }
        Ok(())
    }

    async fn verify_view(&self, view: &dyn Rebuild) -> Result<(), Interruption> {
        let Self { partition, partition_count, .. } = *self;
        let stored = self.store.checkpoint(partition).await?;
        let furthest = view.furthest(partition, partition_count).await?;
        let is_foreign = !checkpoint_matches_log(&*self.log, partition, furthest).await?;
        if is_foreign {
            if view.is_protected(partition).await? {
                self.set_halted_gauge(1.0);
                return Err(Interruption::LogUnreadable(LOST_RECORDS_MESSAGE.to_owned()));
            }
            self.report_mismatch(furthest, "rebuilding the view");
            self.report_halt(&REBUILDING_MESSAGE);
            self.is_replacing_foreign_view.store(true, Ordering::Relaxed);
            view.mark(partition, stored, true).await?;
            tokio::time::sleep(REBUILD_NOTICE_DELAY).await;
        }
        // Clear even without a checkpoint: an earlier log with a different partition count may have left rows.
        if is_foreign || furthest.position == 0 {
            view.clear(partition, partition_count, furthest).await?;
        }
        Ok(view.protect(partition).await?)
    }

    /// During a rebuild, returns the position from which the view may be served again.
    pub(super) async fn rebuild_target(&self) -> Result<Option<Offset>, Interruption> {
        let Repair::Rebuild(view) = self.store.repair() else { return Ok(None) };
        let generations = view.generations(self.partition_count).await?;
        let generation = generations.get(self.partition as usize).copied().unwrap_or_default();

        if generation.rebuilding && !generation.awaits_clear() {
            return Ok(Some(self.log.end(self.partition).await?));
        }
        self.is_replacing_foreign_view.store(false, Ordering::Relaxed);
        Ok(None)
    }

    async fn verify_outbox(&self, outbox: &dyn Rewind) -> Result<(), Interruption> {
        let stale = outbox.reinstate(self.partition).await?;
        if checkpoint_matches_log(&*self.log, self.partition, stale).await? {
            return Ok(());
        }
        self.report_mismatch(stale, "continuing with the first new event");
        self.tracker.clear_errors();
        let to = find_divergence(&*self.log, self.partition, stale, |read| self.tracker.set_position(read))
            .await?;
        Ok(outbox.rewind(self.partition, self.partition_count, stale, to).await?)
    }

    /// Checks whether a takeover, or a record that appears to come from a fenced writer, instead means that the log was
    /// replaced or lost its end while it was being read. In that case, fails with a checkpoint mismatch.
    pub(super) async fn verify_continuity(
        &self,
        at: Checkpoint,
        records: &[StoredRecord],
        voids: &[Offset],
    ) -> Result<(), Interruption> {
        let next = records.iter().find(|stored| stored.offset >= at.position);
        let is_suspect = next.is_some_and(|next| {
            next.record.stamp().is_takeover() || at.cursor.open && voids.first() == Some(&next.offset)
        });
        if !is_suspect || matches!(self.store.repair(), Repair::NotNeeded) {
            return Ok(());
        }
        let belongs =
            self.stop.run_until_cancelled(checkpoint_matches_log(&*self.log, self.partition, at)).await;
        if belongs.ok_or(Interruption::Cancelled)?? { Ok(()) } else { Err(Interruption::CheckpointMismatch) }
    }

    /// Reports a rebuild's progress, and completes it once the checkpoint reaches `until`. Returns whether it
    /// is complete.
    pub(super) async fn finish_rebuild(&self, at: Checkpoint, until: Offset) -> Result<bool, Interruption> {
        if at.position < until {
            if self.is_replacing_foreign_view.load(Ordering::Relaxed) {
                self.report_halt(&format_args!(
                    "{REBUILDING_MESSAGE}: {} records to go",
                    until - at.position
                ));
            }
            return Ok(false);
        }
        if let Repair::Rebuild(view) = self.store.repair() {
            view.mark(self.partition, at, false).await?;
        }
        self.is_replacing_foreign_view.store(false, Ordering::Relaxed);
        self.tracker.clear_errors();
        info!(projection = self.store.projection(), partition = self.partition, "the view is rebuilt");
        Ok(true)
    }

    fn report_mismatch(&self, stale: Checkpoint, remedy: &str) {
        let projection = self.store.projection();
        let partition = self.partition;
        let position = stale.position;
        warn!(projection, partition, position, "the checkpoint belongs to another log: {remedy}");
    }
}
