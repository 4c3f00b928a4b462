//! What whoever watches who is there needs of an opening.

use usher_events::event::TicketState;
use usher_events::ids::Ticket;
use usher_events::ranks::Ranks;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use super::Opening;

/// How many intervals may pass in silence.
pub const MISSED: u32 = 3;

/// The longest time between two signs of life, in seconds.
pub fn slowest_s(away_after_s: u32) -> u32 {
    (away_after_s / MISSED).max(1)
}

/// A ticket as it is now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketNow {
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
pub struct Rules {
    /// The longest silence of who is present.
    pub away_after_s: u32,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// Nobody is watched any more.
    pub over: bool,
}

/// What tells how soon a visitor's turn can come.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outlook {
    /// The numbers of the visitors who wait and are present.
    pub present: Ranks,
    /// Present visitors in the lobby.
    pub lobby: u32,
    /// The greatest number admitted so far.
    pub serving_number: u32,
    /// When the lobby closes.
    pub opens_at: Timestamp,
    /// Whether it has showings, and no seat is left in any.
    pub is_sold_out: bool,
    /// Whether admissions have stopped for that reason.
    pub waits_for_seats: bool,
    /// The last number that could be admitted now, if a quiet visitor holds it back.
    pub held_batch_end: Option<u32>,
    /// From the policy.
    pub capacity: u32,
    /// From the policy.
    pub admissions_per_minute: Option<u32>,
    /// From the policy.
    pub away_after_s: u32,
    /// From the policy.
    pub misses: u32,
}

impl Opening {
    /// Copies a bit for each ticket and may look at every showing, so it is not for every event.
    pub fn outlook(&self, now: Timestamp) -> Outlook {
        let is_sold_out =
            !self.showings.is_empty() && self.showings.iter().all(|shown| self.left_in(shown, now) == 0);
        Outlook {
            present: self.queue.present_numbers().clone(),
            lobby: self.queue.count(TicketState::Lobby),
            serving_number: self.serving_number,
            opens_at: self.opens_at,
            is_sold_out,
            waits_for_seats: is_sold_out && self.policy.only_while_seats_last,
            held_batch_end: self.held_batch_end(now),
            capacity: self.policy.capacity,
            admissions_per_minute: self.policy.admissions_per_minute,
            away_after_s: self.policy.away_after_s,
            misses: self.policy.misses,
        }
    }

    /// Admits nobody from `number` on, because that visitor was told to be quiet and would not notice their turn.
    /// This only delays admissions. Returns whether it changed anything.
    pub fn hold_admissions_from(&mut self, number: Option<u32>) -> bool {
        std::mem::replace(&mut self.held_from, number) != number
    }

    /// Who is watched.
    pub fn presence_rules(&self) -> Rules {
        Rules {
            away_after_s: self.policy.away_after_s,
            serving_number: self.serving_number,
            over: self.state == OpeningState::Closed,
        }
    }
}
