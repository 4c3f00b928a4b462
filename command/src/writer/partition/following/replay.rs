//! A follower's progress through the log.

use std::collections::VecDeque;

use usher_log::record::{Offset, StoredRecord};

use crate::writer::{DecodedRecord, PartitionState};

/// Queues records between reading and folding. It accepts none after a gap, or on top of an unverified snapshot.
#[derive(Debug, Default)]
pub(crate) struct Replay {
    unfolded: VecDeque<DecodedRecord>,
    /// The first unfolded record is a draw that is being hashed on another thread.
    awaits_hashes: bool,
    /// The position to reach before the first takeover.
    target: Offset,
    /// The state comes from a snapshot that has not been verified against the log yet.
    unverified: bool,
    /// A record could not be read or folded. This is permanent.
    halted: bool,
}

/// The snapshot was taken from a different log.
#[derive(Debug)]
pub(super) struct ForeignSnapshot;

impl Replay {
    pub(super) fn resume(&mut self, snapshot: &PartitionState) {
        self.unverified = snapshot.last.is_some();
    }

    /// Prepares to read the log from its start.
    pub(super) fn restart(&mut self) {
        self.unverified = false;
        self.unfolded.clear();
        self.awaits_hashes = false;
    }

    pub(super) fn halt(&mut self) {
        self.halted = true;
        self.unfolded.clear();
    }

    pub(crate) fn is_halted(&self) -> bool {
        self.halted
    }

    /// Sets the position to catch up to. Fails if an unverified snapshot is ahead of it.
    pub(super) fn set_target(&mut self, end: Offset, state: &PartitionState) -> Result<(), ForeignSnapshot> {
        self.target = end;
        if self.unverified && end < state.position { Err(ForeignSnapshot) } else { Ok(()) }
    }

    pub(super) fn is_caught_up(&self, state: &PartitionState) -> bool {
        !self.unverified && !self.halted && state.position >= self.target
    }

    pub(super) fn next_read_offset(&self, state: &PartitionState) -> Offset {
        state.position - u64::from(self.unverified)
    }

    /// Verifies the snapshot if `batch` starts at its last record. Tenure ids are random, so no other log has
    /// the same fencing token at the same offset.
    pub(super) fn verify(
        &mut self,
        batch: &[DecodedRecord],
        state: &PartitionState,
    ) -> Result<(), ForeignSnapshot> {
        let Some(DecodedRecord { stored: first, .. }) = batch.first() else { return Ok(()) };
        if self.unverified && first.offset == self.next_read_offset(state) {
            self.unverified = false;
            if Some(first.record.stamp()) != state.last {
                return Err(ForeignSnapshot);
            }
        }
        Ok(())
    }

    /// Queues `batch` for folding. Returns whether it was accepted.
    pub(super) fn enqueue(&mut self, batch: Vec<DecodedRecord>, state: &PartitionState) -> bool {
        // A batch that was requested before a restart would leave a gap.
        let next = self.unfolded.back().map_or(state.position, |last| last.stored.offset + 1);
        if self.unverified || batch.first().is_some_and(|first| first.stored.offset > next) {
            return false;
        }
        // A snapshot's last record is read again only to verify it, and must not be reported as fenced.
        self.unfolded.extend(batch.into_iter().filter(|record| record.stored.offset >= state.position));
        true
    }

    /// The next record to fold, unless it waits for hashes.
    pub(super) fn peek(&self) -> Option<&StoredRecord> {
        self.unfolded.front().filter(|_| !self.awaits_hashes).map(|first| &first.stored)
    }

    /// Holds the next record back until [`Self::pop`].
    pub(super) fn await_hashes(&mut self) {
        self.awaits_hashes = true;
    }

    pub(super) fn pending_draw_offset(&self) -> Option<Offset> {
        self.unfolded.front().filter(|_| self.awaits_hashes).map(|first| first.stored.offset)
    }

    pub(super) fn pop(&mut self) -> Option<DecodedRecord> {
        self.awaits_hashes = false;
        self.unfolded.pop_front()
    }

    /// Whether every record that was read has been folded.
    pub(super) fn is_drained(&self) -> bool {
        self.unfolded.is_empty() && !self.halted
    }
}
