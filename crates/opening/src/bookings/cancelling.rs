//! Cancelling bookings, whole or seat by seat.

use usher_events::event::BookingCancelled;
use usher_events::ids::{Actor, BookingId, RefundId, SeatId};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::schedule::check_text;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Gives a booking's seats back, or the one that is named. Visitors may where the
    /// policy lets them, until some time before the showing, and not after check-in. With a reason to
    /// `block` them, the seats do not go on sale.
    pub(crate) fn cancel(
        &self,
        now: Timestamp,
        actor: &Actor,
        booking: BookingId,
        seat: Option<&SeatId>,
        block: Option<&String>,
    ) -> Result<Decision, Refusal> {
        block.map_or(Ok(()), |reason| check_text("block", reason))?;
        let found = self.known_booking(actor, booking)?;
        let showing = self.showings[found.showing as usize].showing.showing.clone();
        let hall = self.hall_of(found.showing as usize);
        let booked = hall.map(|hall| hall.ids(&found.seats)).unwrap_or_default();
        if let Some(seat) = seat.filter(|seat| !booked.contains(seat)) {
            let was_booked = found.given_up.contains(seat);
            let unknown = || Refusal::UnknownSeats { showing, seats: vec![seat.clone()] };
            return if was_booked { Ok(Decision::Repeated) } else { Err(unknown()) };
        }
        if booked.is_empty() {
            return Ok(Decision::Repeated);
        }
        let starts_at = self.showings[found.showing as usize].showing.starts_at;
        let until = self.policy.cancel_until(starts_at);
        if matches!(actor, Actor::Visitor(_)) && until.is_none_or(|until| now >= until) {
            return Err(Refusal::MerchantCancels { until });
        }
        let (freed, remaining): (Vec<_>, _) =
            booked.into_iter().partition(|booked| seat.is_none_or(|seat| seat == booked));
        if matches!(actor, Actor::Visitor(_)) {
            found.check_not_in(booking, &freed)?;
        }
        let total = self.holds.get(&found.hold).and_then(|hold| self.total(hold, &freed, &found.fares));
        let unpaid = !found.is_paid || total.is_some_and(|total| total.amount == 0);
        Ok(Decision::Accepted(
            BookingCancelled {
                at: now,
                booking,
                ticket: found.ticket,
                payment_reference: found.payment_reference.clone(),
                showing,
                freed,
                remaining,
                fares: found.fares.clone(),
                unpaid,
                blocked: block.cloned(),
            }
            .into(),
        ))
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn booking_cancelled(&mut self, event: &BookingCancelled) -> Result<(), ApplyError> {
        let (showing, freed) = self.find_seats(&event.showing, &event.freed)?;
        self.set_seats(
            showing,
            &freed,
            if event.blocked.is_some() { SeatState::Blocked } else { SeatState::Free },
        );
        self.seats_cancelled(showing, &freed);
        let booking = self.bookings.get_mut(&event.booking).ok_or(ApplyError::Booking(event.booking))?;
        booking.seats.retain(|seat| !freed.contains(seat));
        booking.fares = event.fares.only(&event.remaining);
        booking.given_up.extend_from_slice(&event.freed);
        if booking.seats.is_empty() {
            self.called_off.remove(&event.booking);
        }
        let person = self.first_ticket(&event.ticket);
        if let Some(visitor) = self.visitors.get_mut(&person) {
            visitor.booked_seats =
                visitor.booked_seats.saturating_sub(u32::try_from(freed.len()).unwrap_or(0));
        }
        if !event.unpaid {
            let seats_left = u32::try_from(event.remaining.len()).unwrap_or(u32::MAX);
            self.owe(RefundId { booking: event.booking, seats_left }, event.ticket, &event.payment_reference);
        }
        Ok(())
    }
}
