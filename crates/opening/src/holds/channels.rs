//! Sales channels, such as kiosks, which hold seats without a queue ticket but never ahead of a visitor.

use usher_events::ids::Ticket;
use usher_events::policy::Join;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use crate::{Opening, Refusal};

impl Opening {
    /// Checks that a channel may take `count` more seats: the sale must be open to everyone, nobody may be waiting for
    /// the free seats, and a seat must remain for each visitor who is choosing. Always passes if `ticket` is not a
    /// channel's.
    pub(super) fn check_channel_may_take(
        &self,
        now: Timestamp,
        ticket: &Ticket,
        count: usize,
    ) -> Result<(), Refusal> {
        if !ticket.is_channel() {
            return Ok(());
        }
        self.lifecycle.check_not_closed()?;

        let choosing = self.choosing_count();
        let needed = choosing + count;
        let reason = if self.state() != OpeningState::Open {
            "not-open"
        } else if self.policy.join != Join::Anyone || !self.policy.groups.is_empty() {
            "restricted"
        } else if self.queue.has_candidate(self.newest_offer(now)) {
            "visitors-waiting"
        } else if choosing > 0 && self.inventory.count_available_up_to(needed, now, &self.policy) < needed {
            "visitors-choosing"
        } else {
            return Ok(());
        };
        Err(Refusal::VisitorsFirst { reason })
    }
}
