//! Archiving. An opening that has long been over refuses commands, and writers keep only its id.

use usher_events::event::Event;
use usher_events::states::ARCHIVED_AFTER_S;
use usher_events::time::Timestamp;

use crate::Opening;

impl Opening {
    /// The opening's end time: the start of its last showing or, without showings, its closing time.
    pub fn over_at(&self) -> Timestamp {
        self.lifecycle.over_at(self.lookups().last_start())
    }

    /// The number of tickets and seats that the opening stores.
    pub fn size(&self) -> usize {
        self.queue.len() + self.inventory.seat_count()
    }

    /// When the opening becomes archived. `None` until it is closed and has no pending timer, such as a hold
    /// that expires after an outage. Also `None` during a gate's bypass, because a site that fails closed would
    /// otherwise turn everybody away, and while an exchange is unfinished, because it may still owe a refund.
    pub fn archived_from(&self) -> Option<Timestamp> {
        let is_idle = |at: &Timestamp| {
            self.next_due(*at).is_none()
                && !self.lifecycle.gate().bypass
                && !self.bookings.has_unfinished_exchange()
        };
        let closed_at = self.lifecycle.closed_at().filter(is_idle)?;
        Some(self.over_at().max(closed_at).plus_s(ARCHIVED_AFTER_S))
    }

    /// Starts the half year again at a timer that fires only after it has passed. If a wrong clock caused that, the
    /// event's time would otherwise archive the opening for good.
    pub(crate) fn postpone_archiving(&mut self, event: &Event) {
        let at = event.at();
        if self.lifecycle.may_be_archived(at)
            && at >= self.over_at().plus_s(ARCHIVED_AFTER_S)
            && !matches!(event, Event::RefusalsCounted(_))
        {
            self.lifecycle.set_state(self.lifecycle.state(), at);
        }
    }

    /// Whether the opening is archived at `now`.
    pub fn is_archived(&self, now: Timestamp) -> bool {
        // Every command calls this, so do the cheap check first.
        self.lifecycle.may_be_archived(now) && self.archived_from().is_some_and(|from| now >= from)
    }
}
