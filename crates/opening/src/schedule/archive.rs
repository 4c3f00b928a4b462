//! Archiving. An opening that has long been over refuses commands, and writers keep only its id.

use usher_events::states::ARCHIVED_AFTER_S;
use usher_events::time::Timestamp;

use crate::Opening;

impl Opening {
    /// The opening's end time: the start of its last showing or, without showings, its closing time.
    pub fn over_at(&self) -> Timestamp {
        self.lifecycle.over_at(self.inventory.last_showing_start())
    }

    /// The number of tickets and seats that the opening stores.
    pub fn size(&self) -> usize {
        self.queue.len() + self.inventory.seat_count()
    }

    /// When the opening becomes archived. `None` until it is closed and has no pending timer, such as a hold
    /// that expires after an outage.
    pub fn archived_from(&self) -> Option<Timestamp> {
        let closed_at = self.lifecycle.closed_at().filter(|at| self.next_due(*at).is_none())?;
        Some(self.over_at().max(closed_at).plus_s(ARCHIVED_AFTER_S))
    }

    /// Whether the opening is archived at `now`.
    pub fn is_archived(&self, now: Timestamp) -> bool {
        // Every command calls this, so do the cheap check first and scan the showings only if it passes.
        self.lifecycle.may_be_archived(now) && self.archived_from().is_some_and(|from| now >= from)
    }
}
