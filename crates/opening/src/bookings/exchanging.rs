//! The old booking's side of an exchange.

use serde::{Deserialize, Serialize};
use usher_events::event::{BookingCancelled, ExchangeLink, ExchangeOrder, ExchangeStarted, ExchangeUndone};
use usher_events::ids::{BookingId, SeatId};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::takings::PaymentPlace;
use usher_events::time::Timestamp;

use super::{Booking, Bookings};
use crate::holds::Holds;
use crate::inventory::Inventory;
use crate::{ApplyError, Decision, Refusal};

/// An exchange across openings that has started, and has neither finished nor been undone.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct UnfinishedExchange {
    /// The booking that is to be made.
    pub new: ExchangeLink,
    /// What that booking is to consist of.
    pub order: ExchangeOrder,
    /// The name of the staff key that started the exchange, and whose drawer has the difference.
    pub key: Box<str>,
}

/// A booking that may be exchanged.
pub(crate) struct Exchangeable<'a> {
    pub(crate) seats: Vec<SeatId>,
    pub(crate) fares: &'a Fares,
    /// What was paid for it at the venue, if that is more than nothing.
    pub(crate) credit: Option<Money>,
}

impl Booking {
    /// Refuses while an exchange is unfinished, because its new booking may exist already.
    pub(super) fn check_no_unfinished_exchange(&self) -> Result<(), Refusal> {
        let new = self.unfinished_exchange.as_ref().map(|exchange| Box::new(exchange.new.clone()));
        new.map_or(Ok(()), |new| Err(Refusal::ExchangeUnfinished { new }))
    }
}

impl Bookings {
    pub(crate) fn has_unfinished_exchange(&self) -> bool {
        self.by_id.values().any(|booking| booking.unfinished_exchange.is_some())
    }

    pub(crate) fn check_not_exchanged(&self, booking: BookingId) -> Result<(), Refusal> {
        let new = self.require(booking)?.exchanged_for.clone();
        new.map_or(Ok(()), |new| Err(Refusal::BookingExchanged { new }))
    }

    pub(crate) fn require_exchangeable(
        &self,
        booking: BookingId,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<Exchangeable<'_>, Refusal> {
        let found = self.require_changeable(booking)?;
        let seats = inventory.seat_ids(found.showing, &found.seats);
        found.check_not_checked_in(booking, &seats)?;

        let is_paid_at_venue = found.is_paid && found.payment_place == PaymentPlace::Venue;
        let credit =
            found.price_of(&seats, inventory, holds).filter(|price| is_paid_at_venue && price.amount > 0);

        Ok(Exchangeable { seats, fares: &found.fares, credit })
    }

    /// The event that ends `booking` in favour of `new`. Only an online payment is left to refund.
    pub(crate) fn end_for_exchange(
        &self,
        now: Timestamp,
        booking: BookingId,
        new: ExchangeLink,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<BookingCancelled, Refusal> {
        let found = self.require(booking)?;
        let seats = inventory.seat_ids(found.showing, &found.seats);
        let cancelled = found.cancellation(now, booking, seats, Vec::new(), inventory, holds);

        let unpaid = match found.payment_place {
            PaymentPlace::Online => cancelled.unpaid,
            PaymentPlace::Venue => new.credit.is_none(),
        };
        Ok(BookingCancelled { unpaid, exchanged_for: Some(Box::new(new)), ..cancelled })
    }

    /// Ends the unfinished exchange of `booking` for the booking `new`. The caller knows whether that `is_made`, or never
    /// can be.
    pub(crate) fn end_exchange(
        &self,
        now: Timestamp,
        booking: BookingId,
        new: BookingId,
        is_made: bool,
        inventory: &Inventory,
        holds: &Holds,
    ) -> Result<Decision, Refusal> {
        let found = self.require(booking)?;
        let Some(exchange) = found.unfinished_exchange.as_ref().filter(|it| it.new.booking == new) else {
            return Ok(Decision::Already);
        };

        let new = exchange.new.clone();
        if is_made {
            return Ok(Decision::Accepted(
                self.end_for_exchange(now, booking, new, inventory, holds)?.into(),
            ));
        }
        let showing = inventory.showing_id(found.showing);
        let undone = ExchangeUndone { at: now, booking, ticket: found.ticket, showing, new: Box::new(new) };
        Ok(Decision::Accepted(undone.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_exchange_started(
        &mut self,
        event: &ExchangeStarted,
        key: &str,
    ) -> Result<(), ApplyError> {
        let exchange =
            UnfinishedExchange { new: (*event.new).clone(), order: (*event.order).clone(), key: key.into() };
        self.require_mut(event.booking)?.unfinished_exchange = Some(Box::new(exchange));
        Ok(())
    }

    pub(crate) fn apply_exchange_undone(&mut self, event: &ExchangeUndone) -> Result<(), ApplyError> {
        self.require_mut(event.booking)?.unfinished_exchange = None;
        Ok(())
    }
}
