//! The pause after a restore, in which only staff take seats, because a free seat may belong to a lost booking.
//!
//! It needs no event in any opening. Nobody is called or admitted automatically, and repeated takeovers extend the
//! deadlines of those who already have their turn, as in an outage. Each takeover states whether sales are paused,
//! because the audit otherwise requires calls on time.

use std::sync::atomic::Ordering;

use usher_events::event::{Event, SalesPause, TicketState};
use usher_events::ids::{Actor, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_events::{formats, queue_events, sale_events, setup_events, writer_events};
use usher_opening::{CommandResult, Opening, Request};

use super::Partition;
use super::outages::RENEWAL_INTERVAL_S;

/// How long deadlines are still extended after the pause, so that visitors can notice its end and choose seats.
const GRACE_AFTER_PAUSE_S: u32 = 120;

impl<T> Partition<T> {
    /// Tells the writer whether sales are paused. Call this before any other input with the time `now`.
    pub fn set_sales_pause(&mut self, pause: SalesPause, now: Timestamp, random: u64) {
        let was_active = std::mem::replace(&mut self.sales_pause, pause).is_active();
        if was_active && !pause.is_active() {
            // A new tenure sets all timers again, including the admissions that were withheld.
            self.renewal.request();
            self.advance_ownership(now, random);
        }
    }

    /// Whether the newest takeover states that sales are paused.
    pub(super) fn is_tenure_paused(&self) -> bool {
        self.confirmed_state.sales_paused_at.is_some()
    }

    /// What a takeover must state about the pause.
    pub(super) fn is_next_tenure_paused(&self) -> bool {
        // The pause begins and ends at a takeover's time, which must therefore be the real one.
        if self.must_check_clock() {
            return self.is_tenure_paused();
        }
        self.sales_pause.is_active() && self.config.format.load(Ordering::Relaxed) >= formats::SALES_PAUSES
    }

    /// A writer that is handing over starts no takeover, so its paused tenure can outlast the pause.
    pub(super) fn are_sales_paused(&self) -> bool {
        self.sales_pause.is_active() || self.is_tenure_paused()
    }

    /// Whether the pause forbids `event`, which `request` has produced: somebody other than staff takes a free seat.
    pub(super) fn is_forbidden_by_pause(
        &mut self,
        opening: &OpeningId,
        request: &Request,
        event: &Event,
    ) -> bool {
        if !self.are_sales_paused() {
            return false;
        }
        match event {
            Event::SeatsHeld(held) => held.ticket != Ticket::HOUSE,
            Event::HoldSwapped(swap) if swap.ticket != Ticket::HOUSE => {
                let hold = self.working_copy(opening).opening.resource(&request.command);
                !matches!(hold, CommandResult::Hold { seats, .. } if swap.seats.iter().all(|it| seats.contains(it)))
            }
            // The seats of an expired hold are free.
            Event::BookingConfirmed(booking) => booking.late && !matches!(request.actor, Actor::Operator(_)),
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => false,
        }
    }

    /// When to check next whether the pause threatens anybody's turn.
    pub(super) fn next_pause_check_at(&self) -> Option<Timestamp> {
        let renew_at = self.confirmed_state.taken_over_at.plus_s(RENEWAL_INTERVAL_S);
        let at = renew_at.max(self.pause_checked_at.plus_s(1));
        let grace_ends_at = self.sales_pause.ended_at().plus_s(GRACE_AFTER_PAUSE_S);
        ((self.sales_pause.is_active() || at <= grace_ends_at) && self.is_deciding()).then_some(at)
    }

    /// Repeats the takeover only while somebody has their turn, so that an idle deployment's log does not grow.
    pub(super) fn extend_turns_during_pause(&mut self, now: Timestamp) {
        if self.next_pause_check_at().is_some_and(|at| at <= now) {
            self.pause_checked_at = now;
            if self.confirmed_state.openings.values().any(|chained| has_choosing_visitors(&chained.opening)) {
                self.renewal.request();
            }
        }
    }
}

fn has_choosing_visitors(opening: &Opening) -> bool {
    let count = |state| opening.queue().count(state);
    opening.has_showings() && count(TicketState::Admitted) + count(TicketState::Inside) > 0
}
