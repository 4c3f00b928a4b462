//! Rules for a wide sale, in which visitors wait for one venue while others have plenty of seats.
//!
//! Any freed seat ends every skip, and the log does not know which venue a visitor wants. Such a visitor therefore
//! waits as *away*: they keep their number, and are not admitted until their client sends a heartbeat again.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::time::Timestamp;
use usher_events::venues::is_wide_sale;

use crate::{Command, Opening};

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

    /// Whether a request to decline and go away has nothing left to do. The skip that identifies other repeated
    /// declines may have ended since.
    pub(crate) fn has_gone_away(&self, ticket: &Ticket) -> bool {
        self.queue.get(ticket).is_some_and(|entry| entry.state == TicketState::Away)
    }

    /// The command that marks a visitor away who has just declined. `None` unless the sale is wide.
    pub(crate) fn command_to_go_away(&self, now: Timestamp, ticket: &Ticket) -> Option<Command> {
        let index = self.queue.index_of(ticket)?;
        self.is_wide(now).then(|| Command::GoAway { indexes: vec![index] })
    }
}
