//! Evicting idle closed openings to disk, and reloading them on demand.

mod queue;

use tracing::{error, warn};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

pub(super) use self::queue::EvictionQueue;
use super::{Output, Partition, Submission};
use crate::presence::{PresenceChange, PresenceChangeKind};
use crate::writer::OpeningWithChainHead;

/// How long after its last event a closed opening may be evicted. Most late payments have finished by then.
const EVICT_AFTER_IDLE_MS: i64 = 60_000;
/// The number of tickets and seats after which an eviction pass stops, so that commands can run. The last
/// opening evicted may exceed it.
const MAX_EVICTED_ITEMS_PER_PASS: usize = 20_000;

impl<T> Partition<T> {
    /// Evicts idle closed openings, a few at a time. Without a [spill
    /// file](crate::writer::WriterConfig::spill_file), only drops their working copies.
    pub fn evict(&mut self, now: Timestamp) {
        if self.eviction_queue.is_scan_due(now) {
            self.working_set.drop_idle_copies(&self.confirmed_state, |copy| is_evictable(copy, now));
            let evictable =
                self.confirmed_state.openings.iter().filter(|(_, chained)| is_evictable(chained, now));
            self.eviction_queue.refill(evictable.map(|(opening, _)| opening), now);
        }

        let Some(spill_file) = &self.config.spill_file else { return };
        let mut budget = MAX_EVICTED_ITEMS_PER_PASS;
        let mut changes = Vec::new();
        while budget > 0
            && let Some(opening) = self.eviction_queue.pop()
        {
            // The opening may have been used since the scan.
            let Some(chained) = self.confirmed_state.openings.get(&opening) else { continue };
            if self.working_set.has_copy(&opening) || !is_evictable(chained, now) {
                continue;
            }

            budget = budget.saturating_sub(1 + chained.opening.size());
            if let Err(fault) = self.confirmed_state.evict(&opening, spill_file) {
                if self.eviction_queue.note_failure() {
                    warn!(
                        partition = self.id, tenure = self.tenure_id(), %fault,
                        "cannot evict closed openings to disk; keeping them in memory"
                    );
                }
                break;
            }
            self.eviction_queue.note_success();
            changes.push(PresenceChange { opening, what: vec![PresenceChangeKind::Rests] });
        }

        if !changes.is_empty() && (self.is_serving() || self.renewal.is_seamless()) {
            self.outputs.push(Output::Changed(changes, self.confirmed_state.position));
        }
    }

    /// How many openings have a working copy in addition to their confirmed state.
    pub fn working_copies(&self) -> usize {
        self.working_set.copy_count()
    }

    /// Reloads a submission's opening if it is evicted. If that fails, requeues the submission until the log has
    /// been replayed, and returns `None`.
    pub(super) fn reload_for(&mut self, submitted: Submission<T>, now: Timestamp) -> Option<Submission<T>> {
        if !self.confirmed_state.is_evicted(submitted.opening()) {
            return Some(submitted);
        }
        let opening = submitted.opening().clone();
        self.backlog.push_front(submitted);
        if self.reload_if_evicted(&opening, now) { self.backlog.pop_front() } else { None }
    }

    /// Reloads `opening` if it is evicted. On failure, ends the tenure, starts to replay the log and returns false.
    pub(super) fn reload_if_evicted(&mut self, opening: &OpeningId, now: Timestamp) -> bool {
        match self.confirmed_state.restore_evicted(opening) {
            Ok(true) => self.eviction_queue.note_reload(opening, now),
            Ok(false) => {}
            Err(fault) => {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %opening, %fault,
                    "failed to reload an evicted opening from disk; replaying the log"
                );
                self.end_tenure(now);
                self.replay_from_start();
                return false;
            }
        }
        true
    }
}

/// Whether the opening is closed, has no timer and has had no recent event.
fn is_evictable(chained: &OpeningWithChainHead, now: Timestamp) -> bool {
    let OpeningWithChainHead { opening, last_at, .. } = chained;
    opening.state() == OpeningState::Closed
        && opening.next_due(now).is_none()
        && now.ms_since(*last_at) >= EVICT_AFTER_IDLE_MS
}
