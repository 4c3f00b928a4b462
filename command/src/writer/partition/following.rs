//! Following the log: resuming from a snapshot, and folding other writers' records.

mod replay;

use std::sync::Arc;

use tracing::{error, warn};
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_log::record::{Offset, StoredRecord};
use usher_log::tenure::{Cursor, Verdict};
use usher_opening::Numbering;

pub(super) use self::replay::Replay;
use super::{HashPurpose, HashRequest, Output, Partition};
use crate::writer::{DecodedRecord, FoldError, LogLocation, PartitionState};

impl<T> Partition<T> {
    /// Starts from `snapshot`, which is trusted once its last record is found in the log. Call this before any record
    /// is read.
    pub fn resume(&mut self, snapshot: PartitionState) {
        let rules = self.confirmed_state.cursor.rules;
        self.confirmed_state = snapshot;
        self.confirmed_state.cursor.rules = rules;
        self.replay.resume(&self.confirmed_state);
        self.outputs.start_at(self.next_read_offset());
    }

    /// The next offset to read. The last record of an unverified snapshot is read again.
    pub fn next_read_offset(&self) -> Offset {
        self.replay.next_read_offset(&self.confirmed_state)
    }

    /// Whether the log should be read for this partition.
    pub fn is_following(&self) -> bool {
        self.outputs.is_following()
    }

    /// Sets the log's end offset at startup. No takeover starts before the partition is folded that far.
    pub fn catch_up_to(&mut self, end: Offset) {
        if self.replay.set_target(end, &self.confirmed_state).is_err() {
            self.discard_snapshot();
        }
    }

    /// Whether every record that existed at startup has been folded.
    pub fn is_caught_up(&self) -> bool {
        self.replay.is_caught_up(&self.confirmed_state)
    }

    /// The offset of the draw record whose hash job the follower is waiting for, if any. The writer thread
    /// limits read-ahead during that time.
    pub fn pending_draw_offset(&self) -> Option<Offset> {
        self.replay.pending_draw_offset()
    }

    /// Folds records that were read after an [`Output::Follow`].
    pub fn on_records_read(&mut self, records: Vec<impl Into<DecodedRecord>>, now: Timestamp, random: u64) {
        self.now = now;
        let records: Vec<DecodedRecord> = records.into_iter().map(Into::into).collect();
        if self.is_serving() || self.replay.is_halted() {
            return;
        }
        if let Some(newest) = records.last() {
            self.check_clock_against_record(newest.stored.appended_at, now);
        }
        if self.replay.verify_snapshot(&records, &self.confirmed_state).is_err() {
            self.discard_snapshot();
        }
        if self.replay.enqueue(records, &self.confirmed_state) {
            self.fold_queued(now, random);
        }
    }

    /// Reports that the log cannot be read any further.
    pub fn on_read_error(&mut self, fault: String, now: Timestamp) {
        if !self.is_serving() {
            self.halt(fault, now);
        }
    }

    /// Folds the queued records, up to a large draw that must be hashed first.
    pub(super) fn fold_queued(&mut self, now: Timestamp, random: u64) {
        while let Some(next) = self.replay.peek() {
            match self.large_draw_job(next) {
                Some(order) => {
                    self.replay.await_hashes();
                    self.outputs.push(Output::Hash(Box::new(order)));
                }
                None => self.fold_next(None, now, random),
            }
        }
        // Start serving only once every queued record is folded: a record after this instance's takeover
        // means that another instance has written since.
        if self.replay.is_drained() {
            self.serve_if_ready(now);
            self.announce_owner();
            self.advance_ownership(now, random);
        }
    }

    /// Folds one queued record. `numbering` is its precomputed result, if it is a large draw.
    pub(super) fn fold_next(&mut self, numbering: Option<Arc<Numbering>>, now: Timestamp, random: u64) {
        let Some(next) = self.replay.pop() else { return };
        let partition = self.id;
        let offset = next.stored.offset;
        let appended_at = next.stored.appended_at;

        let pass_over = self.config.pass_over.contains(&LogLocation { partition, offset });
        if pass_over {
            warn!(
                partition,
                tenure = self.tenure_id(),
                offset,
                "skipped a record listed in `writer.pass_over`"
            );
        }

        match self.confirmed_state.fold_with(next, numbering, pass_over) {
            Ok(Verdict::Void) => {
                metrics::counter!("usher_void_records_total", "reader" => "writer").increment(1);
                warn!(partition, tenure = self.tenure_id(), offset, "ignored a record from a fenced writer");
            }
            Ok(Verdict::Takeover) => self.on_takeover_folded(appended_at, now, random),
            Ok(Verdict::Valid) => {}
            Err(fault @ FoldError::Lost(_)) => {
                error!(partition, tenure = self.tenure_id(), %fault, "replaying the log");
                self.replay_from_start();
            }
            Err(fault) => {
                let what_to_do = match fault {
                    FoldError::Misfit { .. } => {
                        "the log contains an invalid record; to skip it, list it in `writer.pass_over` on \
                         all instances"
                    }
                    _ => "this binary cannot follow the partition; upgrade it",
                };
                error!(partition, tenure = self.tenure_id(), offset, %fault, what_to_do);
                self.halt(fault.to_string(), now);
            }
        }
    }

    /// Returns the hash job for `stored`, if it is a draw that is too large to hash inline.
    fn large_draw_job(&self, stored: &StoredRecord) -> Option<HashRequest> {
        let opening = stored.record.key.as_ref()?;
        let chained = self.confirmed_state.openings.get(opening)?;
        // Check the record's JSON prefix for `DrawHeld`, to avoid decoding every record.
        if chained.opening.to_be_drawn() <= self.config.hash_inline
            || !stored.record.value.starts_with(br#"{"type":"DrawHeld""#)
        {
            return None;
        }
        let event = stored.record.event().ok()?;
        let Event::DrawHeld(held) = &*event else { return None };
        let job = chained.opening.draw_job(held.beacon.clone())?;
        let purpose = HashPurpose::Fold { offset: stored.offset };
        Some(HashRequest { purpose, opening: opening.clone(), job, seed: Some(held.seed) })
    }

    /// Stops following and ends any tenure: an instance that cannot follow the log must not write to it.
    fn halt(&mut self, error: String, now: Timestamp) {
        self.outputs.set_error(Some(error));
        self.replay.halt();
        self.end_tenure(now);
    }

    fn discard_snapshot(&mut self) {
        warn!(
            partition = self.id,
            tenure = self.tenure_id(),
            what_to_do =
                "expected after a restore; if it repeats, delete this partition's file in `snapshots`",
            "ignoring a snapshot from a different log"
        );
        self.replay_from_start();
    }

    /// Discards the confirmed state and rebuilds it from the log.
    pub(super) fn replay_from_start(&mut self) {
        let cursor = Cursor::with_rules(self.confirmed_state.cursor.rules);
        self.confirmed_state = PartitionState { cursor, ..PartitionState::default() };
        self.replay.restart();
        self.outputs.push(Output::Follow(0));
    }
}
