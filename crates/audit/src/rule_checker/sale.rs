//! The rule checker's state for one opening, and the dispatch of each event to its check.
//!
//! Each check compares the event with the state before it, and then applies it as far as possible, so that
//! one falsified record is not reported again for every later one.

use hashbrown::{DefaultHashBuilder, HashSet};
use usher_events::event::Event;
use usher_events::policy::Policy;
use usher_events::states::{ARCHIVED_AFTER_S, OpeningState};
use usher_events::time::Timestamp;

use super::admissions::AdmissionRate;
use super::bookings::Bookings;
use super::calls::Calls;
use super::check::{ActorKind, EventCheck};
use super::hall_facts::StatedFacts;
use super::holds::Holds;
use super::joins::{People, Sources};
use super::lobby::Lobby;
use super::requeue::Offers;
use super::returns::SeatReturns;
use super::seats::SeatInventory;
use super::service::SeatService;
use super::setup::{AnnouncedSchedule, GateState};
use super::tickets::Tickets;
use super::timers::TimerState;
use super::venue_waits::VenueWaits;
use crate::deadlines::EndedShowings;

/// The state of one opening, rebuilt from its events.
#[derive(Debug, Default)]
pub(super) struct SaleState {
    pub(super) is_scheduled: bool,
    pub(super) is_rehearsal: bool,
    pub(super) state: OpeningState,
    pub(super) closed_at: Timestamp,
    pub(super) schedule: AnnouncedSchedule,
    pub(super) policy: Policy,
    pub(super) lobby: Lobby,
    pub(super) tickets: Tickets,
    pub(super) people: People,
    pub(super) sources: Sources,
    pub(super) admission_rate: AdmissionRate,
    pub(super) offers: Offers,
    pub(super) waits: VenueWaits,
    pub(super) calls: Calls,
    pub(super) gate: GateState,
    pub(super) seats: SeatInventory,
    pub(super) facts: StatedFacts,
    pub(super) service: SeatService,
    pub(super) returns: SeatReturns,
    pub(super) holds: Holds,
    pub(super) bookings: Bookings,
    pub(super) timers: TimerState,
    /// The client-chosen ids used so far, such as payment and check-in ids. Hold and booking ids are stored
    /// elsewhere.
    pub(super) used_ids: HashSet<[u8; 16]>,
    /// Hashes payment references. They are only compared, so a keyed hash is stored instead of the text.
    pub(super) payment_hasher: DefaultHashBuilder,
}

impl SaleState {
    pub(super) fn check_event(&mut self, check: &mut EventCheck<'_>) {
        let event = check.recorded.event;
        if !matches!(event, Event::OpeningScheduled(_)) {
            check.require(self.is_scheduled, "an opening that was scheduled");
        }
        if !matches!(event, Event::RefusalsCounted(_)) {
            check.require(!self.is_archived(check.at), "an opening that is not archived");
            // Only an overdue timer, or an event during a gate's bypass or an unfinished exchange, gets here. The half
            // year begins again.
            if self.is_long_over(check.at) {
                self.closed_at = check.at;
            }
        }

        self.seats.ended = if check.is_before_0_10 { EndedShowings::Sold } else { EndedShowings::NotSold };
        self.check_phase(check);
        self.check_timers(check);
        // A skipped visitor may begin to wait for a venue until an event has ended the skips, so that check comes first.
        if !matches!(event, Event::VenueWaitStarted(_)) {
            self.end_expired_skips(check.at);
        }

        let occupancy = self.occupancy_before(check);
        self.dispatch(check);
        if let Some(before) = &occupancy {
            self.check_new_overlaps(check, before);
        }

        self.update_offers(event);
        self.update_pending_returns(check.at);
        self.update_calls(event);
        self.update_seat_service(event);
    }

    /// Runs the check for the event's type. Returns `None` if the event cannot be applied, which the check
    /// has then reported.
    fn dispatch(&mut self, check: &mut EventCheck<'_>) -> Option<()> {
        match check.recorded.event {
            Event::OpeningScheduled(event) => self.on_opening_scheduled(check, event)?,
            Event::OpeningRescheduled(event) => self.on_opening_rescheduled(check, event),
            Event::PolicyChanged(event) => self.on_policy_changed(check, event),
            Event::MessageChanged(event) => self.on_message_changed(check, event),
            Event::GateChanged(event) => self.on_gate_changed(check, event),
            Event::OpeningOpened(_) => self.on_opening_opened(check),
            Event::OpeningPaused(_) => self.on_opening_paused(check),
            Event::OpeningResumed(_) => self.on_opening_resumed(check),
            Event::OpeningDrained(_) => self.on_opening_drained(check),
            Event::OpeningClosed(_) => self.on_opening_closed(check),
            Event::PlanAdded(event) => self.on_plan_added(check, event),
            Event::ShowingAdded(_)
            | Event::ShowingChanged(_)
            | Event::HallChanged(_)
            | Event::ShowingsChanged(_) => {
                self.on_showings_changed(check);
            }
            Event::HallFactsStated(event) => self.on_hall_facts_stated(check, event),
            Event::HouseSeatsReleased(event) => self.on_house_seats_released(check, event)?,
            Event::SeatsBlocked(event) => self.on_seats_blocked(check, event)?,
            Event::SeatsUnblocked(event) => self.on_seats_unblocked(check, event)?,
            Event::VisitorJoined(event) => self.on_visitor_joined(check, event)?,
            Event::TicketMoved(event) => self.on_ticket_moved(check, event)?,
            Event::SourceRuled(event) => self.on_source_ruled(check, event)?,
            Event::TicketsRemoved(event) => self.on_tickets_removed(check, event),
            Event::LobbyClosed(event) => self.on_lobby_closed(check, event),
            Event::DrawHeld(event) => self.on_draw_held(check, event),
            Event::VisitorsAdmitted(event) => self.on_visitors_admitted(check, event),
            Event::AdmissionsExpired(event) => self.on_admissions_expired(check, event),
            Event::VisitorsWentAway(event) => self.on_visitors_went_away(check, &event.tickets),
            Event::VisitorsReturned(event) => self.on_visitors_returned(check, &event.tickets),
            Event::VisitorWaitlisted(event) => self.on_visitor_waitlisted(check, event.ticket),
            Event::VisitorsRequeued(event) => self.on_visitors_requeued(check, event),
            Event::VenueWaitStarted(event) => self.on_venue_wait_started(check, event)?,
            Event::VenueWaitStopped(event) => self.on_venue_wait_stopped(check, event)?,
            Event::VisitorsCalled(event) => self.on_visitors_called(check, event)?,
            Event::CallsEnded(event) => self.on_calls_ended(check, event)?,
            Event::TicketsAbandoned(event) => self.on_tickets_abandoned(check, event),
            Event::VisitorEntered(event) => self.on_visitor_entered(check, event)?,
            Event::VisitorLeft(event) => self.on_visitor_left(check, event)?,
            Event::VisitsEnded(event) => self.on_visits_ended(check, event),
            Event::SeatsHeld(event) => self.on_seats_held(check, event)?,
            Event::HoldSwapped(event) => self.on_hold_swapped(check, event)?,
            Event::HoldExtended(event) => self.on_hold_extended(check, event)?,
            Event::HoldReleased(event) => self.on_hold_released(check, event)?,
            Event::HoldsExpired(event) => self.on_holds_expired(check, event),
            Event::PaymentStarted(event) => self.on_payment_started(check, event)?,
            Event::PaymentEnded(event) => self.on_payment_ended(check, event)?,
            Event::BookingConfirmed(event) => match &event.exchanged_from {
                None => self.on_booking_confirmed(check, event)?,
                Some(to_old) => self.on_exchange_booked(check, event, to_old)?,
            },
            Event::RefundDue(event) => self.on_refund_due(check, event)?,
            Event::RefundPaid(event) => self.on_refund_paid(check, event)?,
            Event::RefundFailed(event) => self.on_refund_failed(check, event)?,
            Event::BookingPaid(event) => self.on_booking_paid(check, event)?,
            Event::BookingCancelled(event) => match &event.exchanged_for {
                None => self.on_booking_cancelled(check, event)?,
                Some(to_new) => self.on_exchange_finished(check, event, to_new)?,
            },
            Event::BookingExchanged(event) => self.on_booking_exchanged(check, event)?,
            Event::ExchangeStarted(event) => self.on_exchange_started(check, event)?,
            Event::ExchangeUndone(event) => self.on_exchange_undone(check, event)?,
            Event::BookingMoved(event) => self.on_booking_moved(check, event)?,
            Event::CheckedIn(event) => self.on_checked_in(check, event)?,
            Event::CheckInUndone(event) => self.on_check_in_undone(check, event)?,
            Event::CodeReplaced(event) => self.on_code_replaced(check, event)?,
            // Refused requests leave no other trace, so their counts cannot be checked.
            Event::RefusalsCounted(_) => check.require_actor(&[ActorKind::Timer]),
            Event::WriterClaimed(_) | Event::WriterAlive(_) | Event::KeysChanged(_) => {
                check.require(false, "a record without an opening");
            }
        }
        Some(())
    }

    pub(super) fn is_closed(&self) -> bool {
        self.state == OpeningState::Closed
    }

    pub(super) fn require_not_closed(&self, check: &mut EventCheck<'_>) {
        check.require(!self.is_closed(), "an opening that is not closed");
    }

    /// Whether the writer runs due timers before each command. It does not while it computes the draw.
    pub(super) fn runs_timers(&self) -> bool {
        !self.is_closed() && (self.state != OpeningState::Drawing || self.lobby.is_drawn)
    }

    /// Checks that a client's id is unused, and returns whether it is. All kinds of ids share one namespace.
    pub(super) fn require_unused_id(&self, check: &mut EventCheck<'_>, id: &[u8; 16]) -> bool {
        let is_new = !self.used_ids.contains(id)
            && self.holds.list.find(id).is_none()
            && self.bookings.list.find(id).is_none();
        check.require(is_new, "an id that was not used before");
        is_new
    }

    /// Checks that a client's id is unused, and marks it as used.
    pub(super) fn mark_id_used(&mut self, check: &mut EventCheck<'_>, id: &[u8; 16]) {
        self.require_unused_id(check, id);
        self.used_ids.insert(*id);
    }

    fn is_long_over(&self, at: Timestamp) -> bool {
        let last_start = || self.seats.showings.iter().map(|shown| shown.showing.starts_at).max();
        self.is_closed()
            && at >= self.closed_at.plus_s(ARCHIVED_AFTER_S)
            && at >= last_start().unwrap_or(self.schedule.closes_at).plus_s(ARCHIVED_AFTER_S)
    }

    fn is_archived(&self, at: Timestamp) -> bool {
        self.is_long_over(at)
            && !self.gate.bypass
            && self.bookings.unfinished_exchanges.is_empty()
            && self.holds.by_deadline.is_empty()
            && self.bookings.next_cancellation().is_none()
            && self.tickets.window_places.is_empty()
            && self.next_unblock().is_none()
            && self.service.due_event().is_none()
    }

    /// Applies a writer takeover's grace period by postponing every deadline that is before `floor` to
    /// `floor`.
    pub(super) fn extend_deadlines(&mut self, floor: Timestamp) {
        self.tickets.raise_deadlines(floor);
        self.holds.raise_deadlines(floor);
    }

    /// Frees the memory that only joins and admissions need. Tickets, holds and bookings stay, because people
    /// still leave, pay late, cancel and check in.
    pub(super) fn release_unused_memory(&mut self) {
        self.people.forget_subjects();
        self.lobby.forget_tickets();
        self.tickets.shrink();
        self.holds.list.shrink();
        self.bookings.list.shrink();
    }
}
