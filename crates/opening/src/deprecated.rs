//! Renamed and retired public items, kept so that dependent code still compiles.

#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]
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

pub(crate) mod root {
    #[deprecated(note = "renamed to `BestSeatsRequest`")]
    pub type Best = crate::BestSeatsRequest;
    #[deprecated(note = "renamed to `DrawResult`")]
    pub type Drawn = crate::DrawResult;
    #[deprecated(note = "renamed to `DueTimer`")]
    pub use crate::DueTimer as Due;
    #[deprecated(note = "renamed to `EventEnvelope`")]
    pub type Fact = crate::EventEnvelope;
    #[deprecated(note = "renamed to `RestrictedSeat`")]
    pub type KeptSeat = crate::RestrictedSeat;
    #[deprecated(note = "renamed to `CommandResult`")]
    pub use crate::CommandResult as Resource;
    #[deprecated(note = "renamed to `Relaxation`")]
    pub use crate::Relaxation as Relax;
    #[deprecated(note = "renamed to `SeatRule`")]
    pub use crate::SeatRule as PlaceRule;
    #[deprecated(note = "renamed to `SeedInputs`")]
    pub type SeedNeeded = crate::SeedInputs;
    #[deprecated(note = "renamed to `PendingDraw`")]
    pub type Undrawn = crate::PendingDraw;
}

pub(crate) mod presence {
    #[deprecated(note = "renamed to `MAX_MISSED_HEARTBEATS`")]
    pub const MISSED: u32 = crate::presence::MAX_MISSED_HEARTBEATS;
    #[deprecated(note = "renamed to `PresenceRules`")]
    pub type Rules = crate::presence::PresenceRules;
    #[deprecated(note = "renamed to `TicketSnapshot`")]
    pub type TicketNow = crate::presence::TicketSnapshot;
    #[deprecated(note = "renamed to `max_heartbeat_interval_s`")]
    pub fn slowest_s(away_after_s: u32) -> u32 {
        crate::presence::max_heartbeat_interval_s(away_after_s)
    }
}

impl crate::Alternative {
    #[deprecated(note = "renamed to `with_result`")]
    pub fn with(&self, found: Option<Vec<usher_events::ids::SeatId>>) -> Self {
        self.with_result(found)
    }
}

impl crate::Opening {
    #[deprecated(note = "renamed to `apply_takeover`")]
    pub fn new_writer(&mut self, takeover_at: usher_events::time::Timestamp) {
        self.apply_takeover(takeover_at)
    }
    #[deprecated(note = "renamed to `pending_draw`")]
    pub fn undrawn(&self) -> Option<crate::PendingDraw> {
        self.pending_draw()
    }
}

impl crate::Queue {
    #[deprecated(note = "renamed to `live_count`")]
    pub fn there(&self) -> usize {
        self.live_count()
    }
    #[deprecated(note = "renamed to `ticket_status`")]
    pub fn ticket_now(&self, ticket: &usher_events::ids::Ticket) -> Option<crate::presence::TicketSnapshot> {
        self.ticket_status(ticket)
    }
    #[deprecated(note = "renamed to `all_statuses`")]
    pub fn all_now(&self) -> impl Iterator<Item = crate::presence::TicketSnapshot> {
        self.all_statuses()
    }
    #[deprecated(note = "renamed to `transferred_before_draw`")]
    pub fn new_owners(&self) -> impl Iterator<Item = usher_events::ids::Ticket> {
        self.transferred_before_draw()
    }
}

impl crate::Request {
    #[deprecated(note = "renamed to `for_timer`")]
    pub fn of_timer(
        opening: &usher_events::ids::OpeningId,
        command: crate::Command,
        due: usher_events::time::Timestamp,
        now: usher_events::time::Timestamp,
    ) -> Self {
        Self::for_timer(opening, command, due, now)
    }
}
