//! What a waiting visitor's page knows, and when its next requests are due.

use usher_events::event::TicketState;

use crate::ask::Kind;

const NEVER: u64 = u64::MAX;
/// The requests that a page schedules. Of two that are due at the same time, the earlier here goes first.
const KINDS: [Kind; 6] = [Kind::Place, Kind::Presence, Kind::Status, Kind::Draw, Kind::Proof, Kind::Receipt];
/// So many visitors behind the serving number ask for their place at once.
const FRONT: u32 = 2_000;
/// The others follow at this rate.
const BACK_PER_MS: u32 = 2;

/// How far a visitor from the lobby is in learning their number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Rank {
    /// The draw has not been held.
    Undrawn,
    /// The draw is being fetched.
    Wanted,
    /// Estimated from the draw, which arrived at `at`.
    Estimated { at: u64, lowest: u32 },
    /// The visitor has their number.
    Known,
}

#[derive(Debug)]
pub(super) struct Page {
    due: [u64; KINDS.len()],
    pub(super) ticket: Option<TicketState>,
    pub(super) was_in_lobby: bool,
    pub(super) rank: Rank,
    pub(super) has_sent_heartbeat: bool,
    /// Whether a status has shown the serving number reaching the visitor's.
    pub(super) was_reached: bool,
    /// The rest is from the latest status.
    pub(super) opening: Option<Box<str>>,
    pub(super) serving_number: u32,
    pub(super) poll_after_ms: u64,
    pub(super) poll_within_ms: u64,
}

impl Default for Page {
    fn default() -> Self {
        Self {
            due: [NEVER; KINDS.len()],
            ticket: None,
            was_in_lobby: false,
            rank: Rank::Undrawn,
            has_sent_heartbeat: false,
            was_reached: false,
            opening: None,
            serving_number: 0,
            poll_after_ms: 5_000,
            // As the page assumes of releases before 0.4.0, whose status lacks the field.
            poll_within_ms: 50_000,
        }
    }
}

impl Page {
    /// The next request, and when it is due.
    pub(super) fn next(&self) -> (Kind, u64) {
        KINDS.into_iter().zip(self.due).min_by_key(|(_, at)| *at).unwrap_or((Kind::Status, NEVER))
    }

    pub(super) fn schedule(&mut self, kind: Kind, at: u64) {
        self.change(kind, |_| at);
    }

    /// Schedules a request, unless it is due sooner already.
    pub(super) fn hasten(&mut self, kind: Kind, at: u64) {
        self.change(kind, |due| due.min(at));
    }

    pub(super) fn cancel(&mut self, kind: Kind) {
        self.schedule(kind, NEVER);
    }

    fn change(&mut self, kind: Kind, to: impl FnOnce(u64) -> u64) {
        if let Some(index) = KINDS.iter().position(|scheduled| *scheduled == kind) {
            self.due[index] = to(self.due[index]);
        }
    }

    /// How long the visitor with this number lets those ahead ask first.
    pub(super) fn back_delay_ms(&self, number: u32) -> u64 {
        (number.saturating_sub(self.serving_number).saturating_sub(FRONT) / BACK_PER_MS).into()
    }

    /// Schedules the first request for the number, or brings it forward if the queue has moved.
    pub(super) fn follow_estimate(&mut self) {
        if let Rank::Estimated { at, lowest } = self.rank {
            self.hasten(Kind::Place, at + self.back_delay_ms(lowest));
        }
    }
}
