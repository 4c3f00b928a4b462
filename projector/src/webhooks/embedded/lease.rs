//! The in-memory state of a delivery queue.

use std::time::{Duration, Instant};

use uuid::Uuid;

/// The lease, retry time and counts of a delivery queue. Not persisted, so pending messages are sent at once
/// after a restart.
#[derive(Debug)]
pub(super) struct QueueLease {
    pub(super) due_at: Instant,
    pub(super) lease: Option<Uuid>,
    pub(super) leased_until: Instant,
    pub(super) waiting: u64,
    pub(super) dead: u64,
}

impl QueueLease {
    /// Whether a dispatcher may lease the queue now. An expired lease means that its holder failed to record
    /// a delivery's result.
    pub(super) fn is_due(&self, now: Instant) -> bool {
        let is_free = self.lease.is_none() || self.leased_until <= now;
        self.waiting > 0 && is_free && self.due_at <= now
    }

    /// Removes the first message from the pending count, and extends the lease.
    pub(super) fn advance(&mut self, lease: Duration) {
        self.waiting = self.waiting.saturating_sub(1);
        self.leased_until = Instant::now() + lease;
    }
}

impl Default for QueueLease {
    fn default() -> Self {
        let now = Instant::now();
        Self { due_at: now, lease: None, leased_until: now, waiting: 0, dead: 0 }
    }
}
