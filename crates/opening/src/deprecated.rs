//! Renamed and retired public items, kept so that dependent code still compiles.

#![allow(missing_docs, reason = "each note names the documented item")]
#![allow(deprecated)]

use usher_events::event::TicketState;
use usher_events::ranks::Ranks;
use usher_events::time::Timestamp;

#[deprecated(note = "renamed to `ApplyError`")]
pub type Misfit = crate::ApplyError;

#[deprecated(note = "quiet intervals were removed")]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outlook {
    pub present: Ranks,
    pub lobby: u32,
    pub serving_number: u32,
    pub opens_at: Timestamp,
    pub is_sold_out: bool,
    pub waits_for_seats: bool,
    pub held_batch_end: Option<u32>,
    pub capacity: u32,
    pub admissions_per_minute: Option<u32>,
    pub away_after_s: u32,
    pub misses: u32,
}

impl crate::Opening {
    #[deprecated(note = "quiet intervals were removed")]
    pub fn outlook(&self, now: Timestamp) -> Outlook {
        let is_sold_out = self.inventory.is_sold_out(now, &self.policy);
        Outlook {
            present: self.queue.present_numbers().clone(),
            lobby: self.queue.count(TicketState::Lobby),
            serving_number: self.admissions.serving_number(),
            opens_at: self.lifecycle.opens_at(),
            is_sold_out,
            waits_for_seats: is_sold_out && self.policy.only_while_seats_last,
            held_batch_end: None,
            capacity: self.policy.capacity,
            admissions_per_minute: self.policy.admissions_per_minute,
            away_after_s: self.policy.away_after_s,
            misses: self.policy.misses,
        }
    }

    #[deprecated(note = "admissions are never held back; this changes nothing and returns false")]
    pub fn hold_admissions_from(&mut self, _number: Option<u32>) -> bool {
        false
    }
}
