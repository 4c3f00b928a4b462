//! Cancelling bookings, whole or seat by seat.

use usher_events::event::BookingCancelled;
use usher_events::ids::{BookingId, SeatId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::{Booking, Bookings};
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

impl Booking {
    /// The event that cancels the seats `freed`.
    pub(super) fn cancellation(
        &self,
        now: Timestamp,
        booking: BookingId,
        freed: Vec<SeatId>,
        remaining: Vec<SeatId>,
        inventory: &Inventory,
        holds: &Holds,
    ) -> BookingCancelled {
        let is_free = self.price_of(&freed, inventory, holds).is_some_and(|price| price.amount == 0);
        BookingCancelled {
            at: now,
            booking,
            ticket: self.ticket,
            payment_reference: self.payment_reference.clone(),
            showing: inventory.showing_id(self.showing),
            freed,
            remaining,
            fares: self.fares.clone(),
            unpaid: !self.is_paid || is_free,
            blocked: None,
            exchanged_for: None,
        }
    }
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
        found.check_no_unfinished_exchange()?;

        let until = policy.cancel_until(inventory.showing(found.showing).starts_at);
        if as_visitor && until.is_none_or(|until| now >= until) {
            return Err(Refusal::MerchantCancels { until });
        }

        let (freed, remaining): (Vec<_>, _) =
            booked.into_iter().partition(|booked| seat.is_none_or(|seat| seat == booked));
        if as_visitor {
            found.check_not_checked_in(booking, &freed)?;
        }

        let cancelled = found.cancellation(now, booking, freed, remaining, inventory, holds);
        Ok(Decision::Accepted(BookingCancelled { blocked: block.cloned(), ..cancelled }.into()))
    }

    /// The next booking to cancel because its showing was cancelled. One with an unfinished exchange has to wait for it.
    pub(crate) fn next_to_cancel(&self) -> Option<BookingId> {
        let is_ready = |id: &BookingId| self.by_id.get(id).is_some_and(|it| it.unfinished_exchange.is_none());
        self.to_cancel.iter().copied().find(is_ready)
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
        booking.exchanged_for.clone_from(&event.exchanged_for);
        booking.unfinished_exchange = None;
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
