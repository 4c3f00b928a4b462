//! Cancellations and moves, which change the inventory and refunds as well as the booking.

use usher_events::event::{BookingCancelled, BookingMoved};
use usher_events::ids::{Actor, BookingId};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::bookings::Cancellation;
use crate::schedule::checks::check_text;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Refuses another person's or channel's booking as unknown, so that its existence is not revealed. The person who
    /// made the booking may access it with any of their tickets.
    pub(crate) fn check_booking_access(&self, actor: &Actor, booking: BookingId) -> Result<(), Refusal> {
        let owner = self.bookings.owning_ticket(booking)?;
        match actor {
            Actor::Visitor(ticket) | Actor::Channel(ticket)
                if self.person_of(ticket) != self.person_of(&owner) =>
            {
                Err(Refusal::UnknownBooking)
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn cancel(
        &self,
        now: Timestamp,
        actor: &Actor,
        request: &Cancellation<'_>,
    ) -> Result<Decision, Refusal> {
        request.block_reason.map_or(Ok(()), |reason| check_text("block", reason))?;
        self.check_booking_access(actor, request.booking)?;

        // A cashier must not take a colleague's exchange for her own cancellation, and pay the guest out.
        if matches!(actor, Actor::Operator(_)) {
            self.bookings.check_not_exchanged(request.booking)?;
        }

        let as_visitor = request.as_visitor || matches!(actor, Actor::Visitor(_));
        self.bookings.cancel(
            now,
            &Cancellation { as_visitor, ..*request },
            &self.inventory,
            &self.holds,
            &self.policy,
        )
    }

    /// Cancels a booking of a cancelled showing, so that the shop refunds it.
    pub(crate) fn cancel_with_showing(
        &self,
        now: Timestamp,
        booking: BookingId,
    ) -> Result<Decision, Refusal> {
        if self.bookings.next_to_cancel() != Some(booking) {
            return Err(Refusal::NotDue);
        }
        let cancellation = Cancellation { booking, seat: None, block_reason: None, as_visitor: false };
        self.cancel(now, &Actor::Timer("call-off"), &cancellation)
    }

    // --- applying events ---

    pub(crate) fn apply_booking_cancelled(&mut self, event: &BookingCancelled) -> Result<(), ApplyError> {
        let (showing, freed) = self.inventory.resolve_seats(&event.showing, &event.freed)?;
        let state = if event.blocked.is_some() { SeatState::Blocked } else { SeatState::Free };
        self.inventory.set_seat_states(showing, &freed, state, &self.policy);
        if let Some(reason) = &event.blocked {
            self.inventory.set_block_reason(&event.showing, &event.freed, reason)?;
        }
        self.returns.record_cancelled_seats(showing, &freed);
        self.bookings.apply_cancelled(event, &freed)?;
        self.customers.seats_cancelled(self.person_of(&event.ticket), freed.len());
        let place = self.bookings.payment_place(event.booking).ok_or(ApplyError::Booking(event.booking))?;
        self.settlements.apply_booking_cancelled(event, place);
        Ok(())
    }

    pub(crate) fn apply_booking_moved(&mut self, event: &BookingMoved) -> Result<(), ApplyError> {
        let (showing, seats) = self.inventory.resolve_seats(&event.showing, &event.seats)?;
        let blocks_all = event.blocked.is_some() && event.blocked_seats.is_empty();
        self.inventory.set_blocked(&event.showing, &event.left, blocks_all, &self.policy)?;
        self.inventory.set_blocked(&event.showing, &event.blocked_seats, true, &self.policy)?;
        if let Some(reason) = &event.blocked {
            let blocked = if blocks_all { &event.left } else { &event.blocked_seats };
            self.inventory.set_block_reason(&event.showing, blocked, reason)?;
        }
        self.inventory.set_seat_states(showing, &seats, SeatState::Booked, &self.policy);
        self.bookings.apply_moved(event, seats)
    }
}
