//! Rules for a wide sale, in which visitors wait for one venue while others have plenty of seats.
//!
//! Any freed seat ends every skip, and the log does not know which venue a visitor wants. Such a visitor therefore
//! waits as *away*: they keep their number, and are not admitted until their client sends a heartbeat again.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_events::venues::is_wide_sale;

use crate::{Command, Decision, Opening, Refusal, Request};

/// The waitlist of a wide sale is limited to the capacity divided by this. One freed seat admits everybody on it, each
/// with the waitlist's long time to enter.
const CAPACITY_PER_WAITLIST_PLACE: u32 = 10;

impl Opening {
    fn is_wide(&self, now: Timestamp) -> bool {
        let capacity = self.policy.capacity;
        let available = self.inventory.count_available_up_to(capacity as usize + 1, now, &self.policy);

        is_wide_sale(self.inventory.showings_on_sale(now, &self.policy), available as u64, capacity)
    }

    pub(crate) fn is_waitlist_full(&self, now: Timestamp) -> bool {
        self.queue.waitlist_len() >= self.policy.capacity.div_ceil(CAPACITY_PER_WAITLIST_PLACE)
            && self.is_wide(now)
    }

    /// Declines for a visitor who is to go away. It is a retry if they are away already, because the skip that
    /// identifies other repeated declines may have ended since.
    pub(crate) fn decline_to_go_away(&self, now: Timestamp, ticket: Ticket) -> Result<Decision, Refusal> {
        let is_away = || self.queue.get(&ticket).is_some_and(|entry| entry.state == TicketState::Away);
        match self.decline(now, ticket) {
            Err(Refusal::CannotDecline { .. }) if is_away() => Ok(Decision::Repeated),
            decision => decision,
        }
    }

    /// The timer command that the writer decides after `request` and before any other: in a wide sale, a visitor who
    /// declined with `go_away` is marked away. The two are separate records, so it also follows a retry, in case only
    /// the first was stored. It is not due for a visitor who is away already, or on the waitlist.
    pub fn follow_up(&self, request: &Request) -> Option<Command> {
        let Command::Decline { ticket, go_away: true } = &request.command else { return None };
        let index = self.queue.index_of(ticket)?;
        self.is_wide(request.now).then(|| Command::GoAway { indexes: vec![index] })
    }
}
