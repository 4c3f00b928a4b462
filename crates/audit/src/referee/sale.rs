//! The state of one opening, and which check each event gets.
//!
//! Each check compares the event with the state before it, and then applies it as far as that is possible, so
//! that one falsified record is not reported again for every later one.

use hashbrown::{DefaultHashBuilder, HashSet};
use usher_events::event::Event;
use usher_events::policy::Policy;
use usher_events::states::{ARCHIVED_AFTER_S, OpeningState};
use usher_events::time::Timestamp;

use super::bookings::Bookings;
use super::check::{By, Check};
use super::holds::Holds;
use super::joins::{People, Sources};
use super::line::Pace;
use super::lobby::Lobby;
use super::returns::Returns;
use super::seats::Seats;
use super::setup::Announced;
use super::tickets::Tickets;
use super::timers::Timers;

/// One opening, as its events describe it.
#[derive(Debug, Default)]
pub(super) struct Sale {
    pub(super) exists: bool,
    pub(super) state: OpeningState,
    pub(super) closed_at: Timestamp,
    pub(super) announced: Announced,
    pub(super) policy: Policy,
    pub(super) lobby: Lobby,
    pub(super) tickets: Tickets,
    pub(super) people: People,
    pub(super) sources: Sources,
    pub(super) pace: Pace,
    pub(super) seats: Seats,
    pub(super) returns: Returns,
    pub(super) holds: Holds,
    pub(super) bookings: Bookings,
    pub(super) timers: Timers,
    /// The ids that clients chose, except those of holds and bookings.
    pub(super) ids: HashSet<[u8; 16]>,
    /// Payment references are only compared, so a keyed hash stands for them.
    pub(super) hasher: DefaultHashBuilder,
}

impl Sale {
    pub(super) fn see(&mut self, check: &mut Check<'_>) {
        let event = check.fact.event;
        if !matches!(event, Event::OpeningScheduled(_)) {
            check.require(self.exists, "an opening that was scheduled");
        }
        if !matches!(event, Event::RefusalsCounted(_)) {
            check.require(!self.is_archived(check.at), "an opening that is not archived");
        }
        self.check_phase(check);
        self.check_timers(check);
        self.dispatch(check);
        self.review_returns(check.at);
    }

    /// None if the event cannot be applied, which the check has then reported.
    fn dispatch(&mut self, check: &mut Check<'_>) -> Option<()> {
        match check.fact.event {
            Event::OpeningScheduled(event) => self.scheduled(check, event)?,
            Event::OpeningRescheduled(event) => self.rescheduled(check, event),
            Event::PolicyChanged(event) => self.policy_changed(check, event),
            Event::MessageChanged(event) => self.message_changed(check, event),
            Event::OpeningOpened(_) => self.opened(check),
            Event::OpeningPaused(_) => self.paused(check),
            Event::OpeningResumed(_) => self.resumed(check),
            Event::OpeningDrained(_) => self.drained(check),
            Event::OpeningClosed(_) => self.closed(check),
            Event::PlanAdded(event) => self.plan_added(check, event),
            Event::ShowingAdded(event) => self.showing_added(check, event)?,
            Event::ShowingChanged(event) => self.showing_changed(check, event)?,
            Event::HallChanged(event) => self.hall_changed(check, event)?,
            Event::HouseSeatsReleased(event) => self.house_seats_released(check, event)?,
            Event::SeatsBlocked(event) => self.seats_blocked(check, event)?,
            Event::SeatsUnblocked(event) => self.seats_unblocked(check, event)?,
            Event::VisitorJoined(event) => self.joined(check, event)?,
            Event::TicketMoved(event) => self.ticket_moved(check, event)?,
            Event::SourceRuled(event) => self.source_ruled(check, event)?,
            Event::TicketsRemoved(event) => self.tickets_removed(check, event),
            Event::LobbyClosed(event) => self.lobby_closed(check, event),
            Event::DrawHeld(event) => self.draw_held(check, event),
            Event::VisitorsAdmitted(event) => self.admitted(check, event),
            Event::AdmissionsExpired(event) => self.admissions_expired(check, event),
            Event::VisitorsWentAway(event) => self.went_away(check, &event.tickets),
            Event::VisitorsReturned(event) => self.came_back(check, &event.tickets),
            Event::VisitorWaitlisted(event) => self.waitlisted(check, event.ticket),
            Event::VisitorEntered(event) => self.entered(check, event)?,
            Event::VisitorLeft(event) => self.left(check, event)?,
            Event::VisitsEnded(event) => self.visits_ended(check, event),
            Event::SeatsHeld(event) => self.seats_held(check, event)?,
            Event::HoldSwapped(event) => self.hold_swapped(check, event)?,
            Event::HoldExtended(event) => self.hold_extended(check, event)?,
            Event::HoldReleased(event) => self.hold_released(check, event)?,
            Event::HoldsExpired(event) => self.holds_expired(check, event),
            Event::PaymentStarted(event) => self.payment_started(check, event)?,
            Event::PaymentEnded(event) => self.payment_ended(check, event)?,
            Event::BookingConfirmed(event) => self.booking_confirmed(check, event)?,
            Event::RefundDue(event) => self.refund_due(check, event)?,
            Event::RefundPaid(event) => self.refund_paid(check, event)?,
            Event::BookingCancelled(event) => self.booking_cancelled(check, event)?,
            Event::BookingMoved(event) => self.booking_moved(check, event)?,
            Event::CheckedIn(event) => self.checked_in(check, event)?,
            Event::CheckInUndone(event) => self.check_in_undone(check, event)?,
            Event::CodeReplaced(event) => self.code_replaced(check, event)?,
            // Refused requests leave no other trace, so their counts cannot be checked.
            Event::RefusalsCounted(_) => check.actor(&[By::Timer]),
            Event::WriterClaimed(_) | Event::WriterAlive(_) | Event::KeysChanged(_) => {
                check.require(false, "a record without an opening");
            }
        }
        Some(())
    }

    pub(super) fn is_closed(&self) -> bool {
        self.state == OpeningState::Closed
    }

    pub(super) fn require_not_closed(&self, check: &mut Check<'_>) {
        check.require(!self.is_closed(), "an opening that is not closed");
    }

    /// Whether the writer runs due timers before each command. It does not while it computes the draw.
    pub(super) fn runs_timers(&self) -> bool {
        !self.is_closed() && (self.state != OpeningState::Drawing || self.lobby.is_drawn)
    }

    /// Checks that a client's id is unused, and returns whether it is. All kinds of ids share one namespace.
    pub(super) fn require_new(&self, check: &mut Check<'_>, id: &[u8; 16]) -> bool {
        let is_new = !self.ids.contains(id)
            && self.holds.list.find(id).is_none()
            && self.bookings.list.find(id).is_none();
        check.require(is_new, "an id that was not used before");
        is_new
    }

    /// The same, and marks it as used.
    pub(super) fn use_id(&mut self, check: &mut Check<'_>, id: &[u8; 16]) {
        self.require_new(check, id);
        self.ids.insert(*id);
    }

    fn is_archived(&self, at: Timestamp) -> bool {
        let last_start = || self.seats.showings.iter().map(|shown| shown.showing.starts_at).max();
        self.is_closed()
            && at >= self.closed_at.plus_s(ARCHIVED_AFTER_S)
            && at >= last_start().unwrap_or(self.announced.closes_at).plus_s(ARCHIVED_AFTER_S)
            && self.holds.ending.is_empty()
            && self.bookings.called_off.is_empty()
            && self.tickets.slots.is_empty()
            && self.next_unblock().is_none()
    }

    /// After a takeover no deadline is before `floor`.
    pub(super) fn taken_over(&mut self, floor: Timestamp) {
        self.tickets.raise_deadlines(floor);
        self.holds.raise_deadlines(floor);
    }

    /// Frees what only joins and admissions need. Tickets, holds and bookings stay: people still leave, pay late,
    /// cancel and check in.
    pub(super) fn shrink(&mut self) {
        self.people.forget_subjects();
        self.lobby.forget_tickets();
        self.tickets.shrink();
        self.holds.list.shrink();
        self.bookings.list.shrink();
    }
}
