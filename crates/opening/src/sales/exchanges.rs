//! Exchanging a booking for a new one of the box office. Only the difference in price changes hands.
//!
//! Across openings, the HTTP layer runs the steps that `usher_events::event::ExchangeStarted` describes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::{
    BookingConfirmed, BookingExchanged, Difference, ExchangeLink, ExchangeOrder, ExchangeStarted,
    HoldSwapped, SeatsHeld,
};
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::metadata::PaymentMethod;
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::venues::VenueAccess;

use super::with_amounts;
use crate::bookings::Exchangeable;
use crate::command::Resource;
use crate::holds::{Hold, MAX_SEATS_PER_HOLD, check_seat_count, same_seats};
use crate::indexes::ShowingIndex;
use crate::{ApplyError, Decision, Opening, Refusal, Request};

/// What staff ask for in an exchange.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ExchangeRequest {
    /// The id of the booking to make.
    pub new_booking: BookingId,
    /// The box office's hold of the new seats, unless all seats are kept ones.
    pub hold: Option<HoldId>,
    /// The old booking's seats that the new one is to have too.
    pub keep: Vec<SeatId>,
    /// New ticket types. Other seats keep the type and price that they are held or booked with.
    pub ticket_types: BTreeMap<SeatId, String>,
    /// The amount for each seat of the new booking, if staff correct its price.
    pub paid: BTreeMap<SeatId, Money>,
    /// The difference that staff have settled with the guest, if they state it.
    pub difference: Option<Difference>,
    /// The new booking's payment reference.
    pub payment_reference: PaymentReference,
}

/// The booking that an exchange would make, and its price.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ExchangeQuote {
    showing: ShowingId,
    hold: HoldId,
    seats: Vec<SeatId>,
    fares: Fares,
    price: Option<Money>,
}

impl ExchangeQuote {
    /// Sets `credit` against the price. Refuses if that is not the difference that staff have settled.
    fn link(
        &self,
        opening: &OpeningId,
        request: &ExchangeRequest,
        credit: Option<Money>,
    ) -> Result<ExchangeLink, Refusal> {
        if let Some(credit) = &credit
            && self.price.as_ref().is_none_or(|price| price.currency != credit.currency)
        {
            let problem =
                format!("the old booking's {credit} can only count towards a price in that currency");
            return Err(Refusal::invalid("paid", problem));
        }

        // Amounts are bounded, so that their sums fit into an `i64`.
        let signed = |money: &Money| money.amount.cast_signed();
        let difference = self.price.as_ref().map(|price| Difference {
            amount: signed(price) - credit.as_ref().map_or(0, signed),
            currency: price.currency.clone(),
        });
        if request.difference.is_some() && request.difference != difference {
            return Err(Refusal::OtherDifference { difference });
        }

        let showing = self.showing.clone();
        Ok(ExchangeLink {
            opening: opening.clone(),
            booking: request.new_booking,
            showing,
            credit,
            difference,
        })
    }

    fn into_order(self, request: &ExchangeRequest, method: Option<PaymentMethod>) -> ExchangeOrder {
        let Self { hold, seats, fares, .. } = self;
        ExchangeOrder { hold, seats, fares, payment_reference: request.payment_reference.clone(), method }
    }
}

impl Opening {
    /// Exchanges `booking` for a new one in this opening, whose id is `opening`.
    pub(crate) fn exchange(
        &self,
        request: &Request,
        opening: &OpeningId,
        booking: BookingId,
        exchange: &ExchangeRequest,
    ) -> Result<Decision, Refusal> {
        let old = self.bookings.require_exchangeable(booking, &self.inventory, &self.holds)?;
        let old_showing = self.bookings.showing_of(booking).ok_or(Refusal::UnknownBooking)?;
        let quote = self.quote(exchange, Some((old_showing, &old)))?;
        let to_new = quote.link(opening, exchange, old.credit)?;
        let to_old =
            ExchangeLink { booking, showing: self.inventory.showing_id(old_showing), ..to_new.clone() };

        let showing = quote.showing.clone();
        let order = quote.into_order(exchange, None);
        let exchanged = BookingExchanged {
            at: request.now,
            old: Box::new(self.bookings.end_for_exchange(
                request.now,
                booking,
                to_new,
                &self.inventory,
                &self.holds,
            )?),
            kept: exchange.keep.clone(),
            new: Box::new(self.replacement(request, exchange.new_booking, showing, order, to_old)),
        };
        Ok(Decision::Accepted(exchanged.into()))
    }

    /// Prices the booking that `exchange` would make here, in place of one in another opening.
    pub fn quote_exchange(
        &self,
        venues: &VenueAccess,
        exchange: &ExchangeRequest,
    ) -> Result<ExchangeQuote, Refusal> {
        let hold = exchange.hold.ok_or_else(no_seats)?;
        self.within_venues(venues, Resource::Hold(hold), || {
            self.check_real_sale()?;
            self.quote(exchange, None)
        })
    }

    /// A rehearsal's seats and money are not real, so no booking may cross between it and another opening.
    fn check_real_sale(&self) -> Result<(), Refusal> {
        if self.calendar.is_rehearsal() {
            return Err(Refusal::invalid(
                "opening",
                "a booking cannot be exchanged into or out of a rehearsal",
            ));
        }
        Ok(())
    }

    /// Starts to exchange `booking` for the one that `quote` describes in `new_opening`.
    pub(crate) fn start_exchange(
        &self,
        request: &Request,
        booking: BookingId,
        new_opening: &OpeningId,
        exchange: &ExchangeRequest,
        quote: &ExchangeQuote,
    ) -> Result<Decision, Refusal> {
        self.check_real_sale()?;
        let old = self.bookings.require_exchangeable(booking, &self.inventory, &self.holds)?;
        let showing = self.bookings.showing_of(booking).ok_or(Refusal::UnknownBooking)?;

        let started = ExchangeStarted {
            at: request.now,
            booking,
            ticket: self.bookings.owning_ticket(booking)?,
            showing: self.inventory.showing_id(showing),
            new: Box::new(quote.link(new_opening, exchange, old.credit)?),
            order: Box::new(quote.clone().into_order(exchange, request.stated.method)),
        };
        Ok(Decision::Accepted(started.into()))
    }

    /// Makes the new booking of an exchange that started in another opening.
    ///
    /// Unlike a payment, it never books a hold that has ended. So once the hold has ended without this booking, the old
    /// booking's opening can safely undo the exchange.
    pub(crate) fn book_exchange(
        &self,
        request: &Request,
        booking: BookingId,
        old: &ExchangeLink,
        order: &ExchangeOrder,
    ) -> Result<Decision, Refusal> {
        let hold = self.require_staff_hold(order.hold)?;
        self.check_unused(booking, order.hold, &order.payment_reference)?;
        if !same_seats(&hold.seat_ids(&self.inventory), &order.seats) {
            return Err(Refusal::invalid("hold", "its seats were changed during the exchange"));
        }

        let showing = self.inventory.showing_id(hold.showing());
        Ok(Decision::Accepted(self.replacement(request, booking, showing, order.clone(), old.clone()).into()))
    }

    /// `old` is the old booking and its showing, if they are in this opening.
    fn quote(
        &self,
        exchange: &ExchangeRequest,
        old: Option<(ShowingIndex, &Exchangeable<'_>)>,
    ) -> Result<ExchangeQuote, Refusal> {
        let hold = exchange.hold.map(|hold| self.require_staff_hold(hold)).transpose()?;
        let kept_from = old.filter(|_| !exchange.keep.is_empty());
        let at = hold.map(|hold| hold.showing()).or(kept_from.map(|(at, _)| at)).ok_or_else(no_seats)?;
        let showing = self.inventory.showing_id(at);

        let hold_id = exchange.hold.unwrap_or(HoldId(exchange.new_booking.0));
        self.check_unused(exchange.new_booking, hold_id, &exchange.payment_reference)?;
        if hold.is_none() && self.holds.get(hold_id).is_some() {
            return Err(Refusal::IdReused);
        }

        let keepable = kept_from.filter(|(old_at, _)| *old_at == at).map_or(&[][..], |(_, old)| &old.seats);
        if let Some(seat) = exchange.keep.iter().find(|seat| !keepable.contains(seat)) {
            return Err(Refusal::invalid(
                "keep",
                format!("the old booking has no seat `{seat}` in `{showing}`"),
            ));
        }
        let mut seats = exchange.keep.clone();
        seats.extend(hold.iter().flat_map(|hold| hold.seat_ids(&self.inventory)));
        check_seat_count("keep", seats.len(), MAX_SEATS_PER_HOLD)?;
        let (_, indexes) =
            self.inventory.require_seats(&showing, &seats).map_err(|refusal| match refusal {
                Refusal::Invalid { problem, .. } => Refusal::invalid("keep", problem),
                other => other,
            })?;

        let mut current =
            kept_from.map(|(_, old)| old.fares.restricted_to(&exchange.keep)).unwrap_or_default();
        current.0.extend(hold.iter().flat_map(|hold| hold.fares().0.clone()));
        let mut fares =
            self.inventory.fares(at, &indexes, &exchange.ticket_types, Some((&indexes, &current)))?;

        if !exchange.paid.is_empty() {
            if !same_seats(&seats, &exchange.paid.keys().cloned().collect::<Vec<_>>()) {
                return Err(Refusal::invalid("paid", "expected one amount for each seat of the new booking"));
            }
            let labels = self.inventory.hall_of(at).ok_or(Refusal::UnknownPlan)?.labels(indexes);
            fares = with_amounts(fares, &labels, self.inventory.currency(at), &exchange.paid)?;
        }

        let price = fares.total(&seats, |seat| self.inventory.plan_price(at, seat));
        Ok(ExchangeQuote { showing, hold: hold_id, seats, fares, price })
    }

    fn require_staff_hold(&self, id: HoldId) -> Result<&Hold, Refusal> {
        let hold = self.holds.live_and_owned_by(Ticket::HOUSE, id)?;

        // Such a hold is live only until its timer runs.
        if self.inventory.showing(hold.showing()).cancelled {
            return Err(Refusal::invalid("hold", "its showing is cancelled"));
        }
        Ok(hold)
    }

    /// Refuses the id of an existing booking, and a payment that was reported for this hold before.
    fn check_unused(
        &self,
        booking: BookingId,
        hold: HoldId,
        payment: &PaymentReference,
    ) -> Result<(), Refusal> {
        let is_used =
            self.bookings.showing_of(booking).is_some() || self.settlements.is_settled(hold, payment);
        if is_used { Err(Refusal::IdReused) } else { Ok(()) }
    }

    fn replacement(
        &self,
        request: &Request,
        booking: BookingId,
        showing: ShowingId,
        order: ExchangeOrder,
        old: ExchangeLink,
    ) -> BookingConfirmed {
        BookingConfirmed {
            at: request.now,
            booking,
            hold: order.hold,
            ticket: Ticket::HOUSE,
            showing,
            seats: order.seats,
            payment_reference: order.payment_reference,
            late: false,
            visit_ended: false,
            reference: Some(self.bookings.unused_reference(request.random)),
            fares: order.fares,
            exchanged_from: Some(Box::new(old)),
        }
    }

    // --- applying events ---

    pub(crate) fn apply_booking_exchanged(&mut self, event: &BookingExchanged) -> Result<(), ApplyError> {
        self.apply_booking_cancelled(&event.old)?;

        if !event.kept.is_empty() {
            let BookingConfirmed { at, hold, ticket, showing, seats, fares, .. } = (*event.new).clone();
            if event.creates_hold() {
                let held =
                    SeatsHeld { at, hold, ticket, showing, seats, expires_at: at, leave_by: at, fares };
                self.apply_seats_held(&held)?;
            } else {
                let freed = Vec::new();
                let swapped = HoldSwapped { at, hold, ticket, showing, freed, seats, expires_at: at, fares };
                self.apply_hold_swapped(&swapped)?;
            }
        }

        self.apply_booking_confirmed(&event.new, false)
    }
}

fn no_seats() -> Refusal {
    Refusal::invalid("hold", "expected a hold of the new seats, or in the same opening seats to `keep`")
}
