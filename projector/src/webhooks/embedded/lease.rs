//! The in-memory state of a delivery queue.

use std::time::{Duration, Instant};

use uuid::Uuid;

/// The lease, retry time and counts of a delivery queue. Not persisted, so pending messages are sent at once
/// after a restart.
#[derive(Debug)]
pub(super) struct QueueLease {
    pub(super) due_at: Instant,
    pub(super) lease_token: Option<Uuid>,
    pub(super) leased_until: Instant,
    pub(super) pending_count: u64,
    pub(super) dead_letter_count: u64,
}

impl QueueLease {
    /// Whether a dispatcher may lease the queue now. An expired lease means that its holder failed to record
    /// a delivery's result.
    pub(super) fn is_due(&self, now: Instant) -> bool {
        let is_free = self.lease_token.is_none() || self.leased_until <= now;
        self.pending_count > 0 && is_free && self.due_at <= now
    }

    /// Counts a stored message as pending or as a dead letter.
    pub(super) fn count_message(&mut self, is_dead: bool) {
        *(if is_dead { &mut self.dead_letter_count } else { &mut self.pending_count }) += 1;
    }

    /// Decrements the count of pending messages, and extends the lease.
    pub(super) fn finish_message(&mut self, lease: Duration) {
        self.pending_count = self.pending_count.saturating_sub(1);
        self.leased_until = Instant::now() + lease;
    }
}

impl Default for QueueLease {
    fn default() -> Self {
        let now = Instant::now();
        Self { due_at: now, lease_token: None, leased_until: now, pending_count: 0, dead_letter_count: 0 }
    }
}
