//! Paying at the venue, for bookings that their visitors confirmed themselves.

use usher_events::event::BookingPaid;
use usher_events::ids::BookingId;
use usher_events::plan::Money;
use usher_events::time::Timestamp;

use super::{Booking, Bookings};
use crate::holds::Holds;
use crate::inventory::Inventory;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Booking {
    /// The price of the remaining seats, if it is above zero and has not been paid.
    pub(super) fn amount_due(&self, inventory: &Inventory, holds: &Holds) -> Option<Money> {
        if self.is_paid {
            return None;
        }
        let seats = inventory.seat_ids(self.showing, &self.seats);
        self.price_of(&seats, inventory, holds).filter(|total| total.amount > 0)
    }

    pub(super) fn payment_due_refusal(
        &self,
        booking: BookingId,
        due: Money,
        inventory: &Inventory,
    ) -> Refusal {
        let places = inventory.named_seats(self.showing, &self.seats, &self.fares).places();
        Refusal::PaymentDue { booking, due, places }
    }
}

impl Bookings {
    /// Records that staff collected `amount`. It must equal the amount due, because later refunds assume that each
    /// seat's price was paid. The two can differ if a seat was cancelled after staff looked up the amount. A second
    /// payment is refused, so that two desks cannot both charge for one booking.
    pub(crate) fn record_payment(
        &self,
        now: Timestamp,
        booking: BookingId,
        amount: &Money,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<Decision, Refusal> {
        let found = self.require_changeable(booking)?;
        let due = found.amount_due(inventory, holds).ok_or(Refusal::NothingDue)?;
        if due != *amount {
            return Err(found.payment_due_refusal(booking, due, inventory));
        }
        let paid = BookingPaid {
            at: now,
            booking,
            ticket: found.ticket,
            payment_reference: found.payment_reference.clone(),
            showing: inventory.showing_id(found.showing),
            amount: due,
        };
        Ok(Decision::Accepted(paid.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_paid(&mut self, event: &BookingPaid) -> Result<(), ApplyError> {
        self.require_mut(event.booking)?.is_paid = true;
        Ok(())
    }
}

impl Opening {
    /// When a booking was made. Its payment at the venue cannot be earlier.
    pub fn booking_time(&self, booking: BookingId) -> Option<Timestamp> {
        Some(self.bookings.by_id.get(&booking)?.confirmed_at)
    }
}
