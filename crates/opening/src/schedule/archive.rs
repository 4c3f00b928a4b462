//! When an opening has been over for so long that it is archived: nothing is
//! decided about it any more, and writers forget all of it but that it was.

use usher_events::states::{ARCHIVED_AFTER_S, OpeningState};
use usher_events::time::Timestamp;

use crate::Opening;

impl Opening {
    /// When the last showing starts, or the opening closes if it has none.
    pub fn over_at(&self) -> Timestamp {
        let last = self.showings.iter().map(|seats| seats.showing.starts_at).max();
        last.unwrap_or(self.closes_at)
    }

    /// How many tickets and seats it keeps.
    pub fn size(&self) -> usize {
        self.queue.len() + self.showings.iter().map(|shown| shown.states.len()).sum::<usize>()
    }

    /// Since when it is archived; none as long as it is not closed. What is still
    /// to come by itself, like the end of a hold after an outage, comes first.
    pub fn archived_from(&self) -> Option<Timestamp> {
        let over = self.state == OpeningState::Closed && self.next_due(self.closed_at).is_none();
        over.then(|| self.over_at().max(self.closed_at).plus_s(ARCHIVED_AFTER_S))
    }

    /// Whether it is archived at `now`.
    pub fn is_archived(&self, now: Timestamp) -> bool {
        // Asked for every command, so the showings are looked at only when they could matter.
        now >= self.closed_at.plus_s(ARCHIVED_AFTER_S) && self.archived_from().is_some_and(|from| now >= from)
    }
}
