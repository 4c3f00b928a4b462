//! What whoever watches who is there needs of an opening.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;

use crate::Opening;
#[allow(deprecated)]
pub use crate::deprecated::Outlook;
pub use crate::deprecated::presence::*;

/// How many intervals may pass in silence.
pub const MAX_MISSED_HEARTBEATS: u32 = 3;

/// The longest time between two signs of life, in seconds.
pub fn max_heartbeat_interval_s(away_after_s: u32) -> u32 {
    (away_after_s / MAX_MISSED_HEARTBEATS).max(1)
}

/// A ticket as it is now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketSnapshot {
    /// Where it is in the queue's list of tickets; that never changes.
    pub index: u32,
    /// Which.
    pub ticket: Ticket,
    /// 0: none.
    pub number: u32,
    /// Where it stands.
    pub state: TicketState,
    /// Whether it stays present without heartbeats.
    pub waitlisted: bool,
}

/// An opening's rules and state, as far as they say who is watched.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PresenceRules {
    /// The longest silence of who is present.
    pub away_after_s: u32,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// Nobody is watched any more.
    pub over: bool,
}

impl Opening {
    /// Who is watched.
    pub fn presence_rules(&self) -> PresenceRules {
        PresenceRules {
            away_after_s: self.policy.away_after_s,
            serving_number: self.admissions.serving_number(),
            over: self.lifecycle.is_closed(),
        }
    }
}
