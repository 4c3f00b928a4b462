//! A follower's progress through the log.

use std::collections::VecDeque;

use usher_log::record::{Offset, StoredRecord};

use crate::writer::{DecodedRecord, PartitionState};

/// The queue of records that were read from the log but not yet folded. It accepts no records after a gap in
/// offsets, or while the loaded snapshot is unverified.
#[derive(Debug, Default)]
pub(crate) struct Replay {
    unfolded_records: VecDeque<DecodedRecord>,
    /// Whether the first queued record is a draw that is being hashed on another thread.
    is_awaiting_hashes: bool,
    /// The log position that the follower must reach before it may take the partition over.
    target_offset: Offset,
    /// Whether the state comes from a snapshot that has not been verified against the log yet.
    has_unverified_snapshot: bool,
    /// Whether replay has stopped permanently, because a record could not be read or folded.
    is_halted: bool,
}

/// The snapshot was taken from a different log.
#[derive(Debug)]
pub(super) struct ForeignSnapshotError;

impl Replay {
    pub(super) fn resume(&mut self, snapshot: &PartitionState) {
        self.has_unverified_snapshot = snapshot.last.is_some();
    }

    /// Prepares to read the log from its start.
    pub(super) fn restart(&mut self) {
        self.has_unverified_snapshot = false;
        self.unfolded_records.clear();
        self.is_awaiting_hashes = false;
    }

    pub(super) fn halt(&mut self) {
        self.is_halted = true;
        self.unfolded_records.clear();
    }

    pub(crate) fn is_halted(&self) -> bool {
        self.is_halted
    }

    /// Sets the position to catch up to. Fails if an unverified snapshot is ahead of it.
    pub(super) fn set_target(
        &mut self,
        end: Offset,
        state: &PartitionState,
    ) -> Result<(), ForeignSnapshotError> {
        self.target_offset = end;
        if self.has_unverified_snapshot && end < state.position { Err(ForeignSnapshotError) } else { Ok(()) }
    }

    pub(super) fn is_caught_up(&self, state: &PartitionState) -> bool {
        !self.has_unverified_snapshot && !self.is_halted && state.position >= self.target_offset
    }

    pub(super) fn next_read_offset(&self, state: &PartitionState) -> Offset {
        state.position - u64::from(self.has_unverified_snapshot)
    }

    /// Verifies the snapshot if `batch` starts at its last record, and fails if the log has a gap there. Tenure ids
    /// are random, so no other log has the same fencing token at the same offset.
    pub(super) fn verify_snapshot(
        &mut self,
        batch: &[DecodedRecord],
        state: &PartitionState,
    ) -> Result<(), ForeignSnapshotError> {
        let Some(DecodedRecord { stored: first, .. }) = batch.first() else { return Ok(()) };
        if self.has_unverified_snapshot && first.offset >= self.next_read_offset(state) {
            self.has_unverified_snapshot = false;
            if first.offset >= state.position || Some(first.record.stamp()) != state.last {
                return Err(ForeignSnapshotError);
            }
        }
        Ok(())
    }

    /// Queues `batch` for folding. Returns whether it was accepted.
    pub(super) fn enqueue(&mut self, batch: Vec<DecodedRecord>, state: &PartitionState) -> bool {
        // Reject a batch that leaves a gap in offsets, as one requested before the replay restarted does.
        let next = self.unfolded_records.back().map_or(state.position, |last| last.stored.offset + 1);
        if self.has_unverified_snapshot || batch.first().is_some_and(|first| first.stored.offset > next) {
            return false;
        }
        // A snapshot's last record is read again only to verify it, and must not be reported as fenced.
        self.unfolded_records
            .extend(batch.into_iter().filter(|record| record.stored.offset >= state.position));
        true
    }

    /// The next record to fold, unless it waits for hashes.
    pub(super) fn peek(&self) -> Option<&StoredRecord> {
        self.unfolded_records.front().filter(|_| !self.is_awaiting_hashes).map(|first| &first.stored)
    }

    /// Marks the next record as waiting for its hash job, so that [`Self::peek`] hides it until
    /// [`Self::pop`].
    pub(super) fn await_hashes(&mut self) {
        self.is_awaiting_hashes = true;
    }

    pub(super) fn pending_draw_offset(&self) -> Option<Offset> {
        self.unfolded_records.front().filter(|_| self.is_awaiting_hashes).map(|first| first.stored.offset)
    }

    pub(super) fn pop(&mut self) -> Option<DecodedRecord> {
        self.is_awaiting_hashes = false;
        self.unfolded_records.pop_front()
    }

    /// Whether every record that was read has been folded.
    pub(super) fn is_drained(&self) -> bool {
        self.unfolded_records.is_empty() && !self.is_halted
    }
}
