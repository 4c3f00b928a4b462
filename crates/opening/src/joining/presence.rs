//! The data that presence tracking needs from an opening.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use crate::Opening;

/// The number of heartbeat intervals that may pass before a visitor is marked away.
pub const MAX_MISSED_HEARTBEATS: u32 = 3;

/// The longest interval between two heartbeats, in seconds.
pub fn max_heartbeat_interval_s(away_after_s: u32) -> u32 {
    (away_after_s / MAX_MISSED_HEARTBEATS).max(1)
}

/// A queue ticket's current status.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketSnapshot {
    /// The ticket's permanent index in joining order.
    pub index: u32,
    /// The queue ticket.
    pub ticket: Ticket,
    /// The ticket's number, or 0 if it has none yet.
    pub number: u32,
    /// The ticket's state, as its visitor sees it.
    pub state: TicketState,
    /// Whether the ticket is on the waitlist or waits for a venue, and so needs no heartbeats.
    pub waitlisted: bool,
}

/// The policy and state that govern an opening's presence tracking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PresenceRules {
    /// Seconds without a heartbeat before a visitor is marked away.
    pub away_after_s: u32,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// Whether the opening is closed, which ends presence tracking.
    pub over: bool,
}

impl Opening {
    /// The current rules for presence tracking.
    pub fn presence_rules(&self) -> PresenceRules {
        PresenceRules {
            away_after_s: self.policy.away_after_s,
            serving_number: self.admissions.serving_number(),
            over: self.lifecycle.is_closed(),
        }
    }
}
