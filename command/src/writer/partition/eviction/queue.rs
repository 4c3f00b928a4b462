//! The queue of openings to evict next.

use hashbrown::HashMap;
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;

/// How often to look for openings to evict.
const SCAN_INTERVAL_MS: i64 = 60_000;
/// How long a reloaded opening stays in memory. Reloading a million tickets is slow, so requests must not be able to
/// cause it often.
const MIN_RESIDENCY_AFTER_RELOAD_MS: i64 = 3_600_000;

/// Eviction candidates from a periodic scan, which skips recently reloaded openings.
#[derive(Debug, Default)]
pub(crate) struct EvictionQueue {
    scanned_at: Timestamp,
    candidates: Vec<OpeningId>,
    reloaded_at: HashMap<OpeningId, Timestamp>,
    /// Whether the latest eviction failed, typically because the disk is full.
    is_failing: bool,
}

impl EvictionQueue {
    /// Makes the next scan due at once.
    pub(crate) fn request_scan(&mut self) {
        self.scanned_at = Timestamp(0);
    }

    pub(super) fn is_scan_due(&self, now: Timestamp) -> bool {
        now.ms_since(self.scanned_at) >= SCAN_INTERVAL_MS
    }

    /// Replaces the candidates with the result of a scan.
    pub(super) fn refill<'a>(&mut self, evictable: impl Iterator<Item = &'a OpeningId>, now: Timestamp) {
        self.scanned_at = now;
        self.reloaded_at.retain(|_, at| now.ms_since(*at) < MIN_RESIDENCY_AFTER_RELOAD_MS);
        self.candidates =
            evictable.filter(|opening| !self.reloaded_at.contains_key(*opening)).cloned().collect();
    }

    pub(super) fn pop(&mut self) -> Option<OpeningId> {
        self.candidates.pop()
    }

    pub(super) fn note_reload(&mut self, opening: &OpeningId, now: Timestamp) {
        self.reloaded_at.insert(opening.clone(), now);
    }

    pub(super) fn note_success(&mut self) {
        self.is_failing = false;
    }

    /// Records a failed eviction and gives up until the next scan. Returns whether it is the first failure in
    /// a row.
    pub(super) fn note_failure(&mut self) -> bool {
        self.candidates.clear();
        !std::mem::replace(&mut self.is_failing, true)
    }
}
