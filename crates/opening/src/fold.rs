//! Dispatches each event to the parts that it changes.

use usher_events::event::{Event, OpeningOpened, OpeningResumed, TicketState};
use usher_events::states::{HoldState, OpeningState};

use crate::sales::Repayer;
use crate::{ApplyError, EventEnvelope, Opening};

impl Opening {
    /// Applies an event. After an error the opening may be partly updated, and must be discarded.
    pub fn fold(&mut self, envelope: &EventEnvelope) -> Result<(), ApplyError> {
        self.commands.record(envelope, &self.queue);
        self.inventory.drop_ended_sales(envelope.event.at());
        self.end_expired_skips(envelope.event.at());
        self.postpone_archiving(&envelope.event);

        envelope.event.parts().try_for_each(|event| self.dispatch_event(&event, envelope))?;

        let changes = self.inventory.take_changes();
        self.update_halls(&envelope.event, &changes);
        self.lookups.apply(&envelope.event);
        self.update_offers(&envelope.event);
        self.returns.update_pending(
            envelope.event.at(),
            &self.inventory,
            &self.policy,
            self.lifecycle.is_closed(),
        );
        self.update_calls(&envelope.event, &changes);
        Ok(())
    }

    fn dispatch_event(&mut self, event: &Event, envelope: &EventEnvelope) -> Result<(), ApplyError> {
        let staff_key = envelope.staff_key.as_deref();
        match event {
            Event::OpeningScheduled(event) => self.apply_scheduled(envelope.command_id, event)?,
            Event::OpeningRescheduled(event) => self.lifecycle.apply_rescheduled(event),
            Event::PlanAdded(event) => self.inventory.plan_added(&event.name, &event.plan),
            Event::ShowingAdded(event) => self.inventory.showing_added(&event.showing, &self.policy)?,
            Event::ShowingChanged(event) => self.apply_showing_changed(event)?,
            Event::HallChanged(event) => self.apply_hall_changed(event)?,
            Event::HouseSeatsReleased(event) => self.inventory.house_seats_released(event, &self.policy)?,
            Event::PolicyChanged(event) => self.apply_policy_changed(event),
            Event::MessageChanged(event) => self.lifecycle.apply_message_changed(event),
            Event::GateChanged(event) => self.lifecycle.apply_gate_changed(event),
            Event::OpeningOpened(OpeningOpened { at }) | Event::OpeningResumed(OpeningResumed { at }) => {
                self.apply_admissions_started(OpeningState::Open, *at);
            }
            Event::OpeningPaused(event) => self.lifecycle.set_state(OpeningState::Paused, event.at),
            Event::OpeningDrained(event) => self.apply_admissions_started(OpeningState::Draining, event.at),
            Event::OpeningClosed(event) => self.lifecycle.set_state(OpeningState::Closed, event.at),
            Event::VisitorJoined(event) => {
                self.queue.apply_joined(event);
                if let Some(subject) = &event.subject {
                    self.subjects.link_ticket(&event.ticket, subject, &self.queue);
                }
            }
            Event::TicketMoved(event) => {
                self.queue.apply_ticket_moved(event)?;
                self.subjects.link_ticket(&event.to, &event.subject, &self.queue);
            }
            Event::VisitorLeft(event) => {
                self.apply_visit_ended(event.ticket, event.state, &event.released)?
            }
            Event::LobbyClosed(event) => self.lobby_closed(event),
            Event::DrawHeld(event) => self.draw_held(event, envelope.numbering.as_deref()),
            Event::VisitorsAdmitted(event) => self.apply_admitted(event)?,
            Event::AdmissionsExpired(event) => self.apply_admissions_expired(event)?,
            Event::VisitorsWentAway(event) => self.queue.apply_went_away(event)?,
            Event::VisitorsReturned(event) => self.queue.apply_returned(&event.tickets)?,
            Event::VisitorEntered(event) => self.apply_entered(event)?,
            Event::VisitsEnded(event) => {
                for visit in &event.visits {
                    self.apply_visit_ended(visit.ticket, visit.state, &visit.released)?;
                }
            }
            Event::VisitorWaitlisted(event) => self.queue.apply_waitlisted(&event.ticket)?,
            Event::VisitorsRequeued(event) => self.apply_requeued(event)?,
            Event::TicketsAbandoned(event) => {
                for ticket in &event.tickets {
                    self.apply_visit_ended(*ticket, TicketState::Spent, &[])?;
                }
            }
            Event::VenueWaitStarted(event) => self.apply_wait_started(event)?,
            Event::VenueWaitStopped(event) => self.apply_wait_stopped(event)?,
            Event::VisitorsCalled(event) => self.apply_called(event)?,
            Event::CallsEnded(event) => self.apply_calls_ended(event)?,
            Event::TicketsRemoved(event) => self.apply_tickets_removed(event)?,
            Event::SourceRuled(event) => self.queue.apply_source_rule(event),
            Event::SeatsBlocked(event) => self.apply_seats_blocked(event)?,
            Event::SeatsUnblocked(event) => {
                self.inventory.set_blocked(&event.showing, &event.seats, false, &self.policy)?
            }
            Event::SeatsHeld(event) => self.apply_seats_held(event)?,
            Event::HoldSwapped(event) => self.apply_hold_swapped(event)?,
            Event::HoldExtended(event) => self.apply_hold_extended(event)?,
            Event::PaymentStarted(event) => self.apply_payment_started(event, envelope.by_visitor)?,
            Event::PaymentEnded(event) => self.apply_payment_ended(event)?,
            Event::HoldReleased(event) => self.apply_hold_ended(&event.released, HoldState::Released)?,
            Event::HoldsExpired(event) => {
                for expired in &event.holds {
                    self.apply_hold_ended(&expired.released, HoldState::Expired)?;
                }
            }
            Event::BookingConfirmed(event) => self.apply_booking_confirmed(event, envelope.by_visitor)?,
            Event::BookingPaid(event) => self.bookings.apply_paid(event)?,
            Event::BookingCancelled(event) => self.apply_booking_cancelled(event)?,
            Event::RefundDue(event) => self.apply_refund_due(event),
            Event::RefundPaid(event) => {
                self.settlements.apply_refund_paid(event, Repayer::new(staff_key, envelope.by_channel))?
            }
            Event::RefundFailed(event) => self.settlements.apply_refund_failed(event)?,
            Event::BookingMoved(event) => self.apply_booking_moved(event)?,
            Event::BookingExchanged(event) => self.apply_booking_exchanged(event)?,
            Event::ExchangeStarted(event) => {
                self.bookings.apply_exchange_started(event, staff_key.unwrap_or_default())?
            }
            Event::ExchangeUndone(event) => self.bookings.apply_exchange_undone(event)?,
            Event::CheckedIn(event) => self.bookings.apply_checked_in(event)?,
            Event::CheckInUndone(event) => self.bookings.check_in_undone(event)?,
            Event::CodeReplaced(event) => self.bookings.code_replaced(event)?,
            // These are applied in parts, and by `update_halls`.
            Event::ShowingsChanged(_) | Event::HallFactsStated(_) => {}
            Event::RefusalsCounted(_)
            | Event::WriterClaimed(_)
            | Event::KeysChanged(_)
            | Event::WriterAlive(_) => {}
        }
        Ok(())
    }
}
