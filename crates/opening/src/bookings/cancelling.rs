//! Cancelling bookings, whole or seat by seat.

use usher_events::event::BookingCancelled;
use usher_events::ids::{BookingId, SeatId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::Bookings;
use crate::holds::Holds;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::Inventory;
use crate::{ApplyError, Decision, Refusal};

/// A request to cancel a booking.
pub(crate) struct Cancellation<'a> {
    pub(crate) booking: BookingId,
    /// The one seat to cancel, or `None` for the whole booking.
    pub(crate) seat: Option<&'a SeatId>,
    /// If set, blocks the cancelled seats with this reason.
    pub(crate) block_reason: Option<&'a String>,
    /// Whether a visitor's rules apply: the policy's deadline, and that nobody has checked in for the seats.
    pub(crate) as_visitor: bool,
}

impl Bookings {
    /// Decides a cancellation. Visitors may cancel only before the policy's deadline and before check-in.
    pub(crate) fn cancel(
        &self,
        now: Timestamp,
        &Cancellation { booking, seat, block_reason: block, as_visitor }: &Cancellation<'_>,
        inventory: &Inventory,
        holds: &Holds,
        policy: &Policy,
    ) -> Result<Decision, Refusal> {
        let found = self.require(booking)?;
        let showing = inventory.showing_id(found.showing);
        let booked = inventory.seat_ids(found.showing, &found.seats);
        if let Some(seat) = seat.filter(|seat| !booked.contains(seat)) {
            let was_booked = found.cancelled_seats.contains(seat);
            let unknown = || Refusal::UnknownSeats { showing, seats: vec![seat.clone()] };
            return if was_booked { Ok(Decision::Repeated) } else { Err(unknown()) };
        }
        if booked.is_empty() {
            return Ok(Decision::Repeated);
        }

        let until = policy.cancel_until(inventory.showing(found.showing).starts_at);
        if as_visitor && until.is_none_or(|until| now >= until) {
            return Err(Refusal::MerchantCancels { until });
        }

        let (freed, remaining): (Vec<_>, _) =
            booked.into_iter().partition(|booked| seat.is_none_or(|seat| seat == booked));
        if as_visitor {
            found.check_not_checked_in(booking, &freed)?;
        }

        let total = holds.get(found.hold).and_then(|hold| hold.total_price(&freed, &found.fares, inventory));
        let cancelled = BookingCancelled {
            at: now,
            booking,
            ticket: found.ticket,
            payment_reference: found.payment_reference.clone(),
            showing,
            freed,
            remaining,
            fares: found.fares.clone(),
            unpaid: !found.is_paid || total.is_some_and(|total| total.amount == 0),
            blocked: block.cloned(),
        };
        Ok(Decision::Accepted(cancelled.into()))
    }

    /// The next booking to cancel because its showing was cancelled.
    pub(crate) fn next_to_cancel(&self) -> Option<BookingId> {
        self.to_cancel.first().copied()
    }

    // --- applying events ---

    pub(crate) fn apply_cancelled(
        &mut self,
        event: &BookingCancelled,
        freed: &[SeatIndex],
    ) -> Result<(), ApplyError> {
        let booking = self.require_mut(event.booking)?;
        booking.seats.retain(|seat| !freed.contains(seat));
        booking.fares = event.fares.restricted_to(&event.remaining);
        booking.cancelled_seats.extend_from_slice(&event.freed);
        if booking.seats.is_empty() {
            self.to_cancel.remove(&event.booking);
        }
        Ok(())
    }

    /// Queues the showing's bookings for cancellation. Returns their owners.
    pub(crate) fn showing_cancelled(&mut self, showing: ShowingIndex) -> Vec<Ticket> {
        let mut owners = Vec::new();
        for (id, booking) in &self.by_id {
            if booking.showing == showing && !booking.seats.is_empty() {
                self.to_cancel.insert(*id);
                owners.push(booking.ticket);
            }
        }
        owners
    }
}
