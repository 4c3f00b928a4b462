//! Bookings that staff move to other seats.

use usher_events::event::BookingMoved;
use usher_events::ids::{BookingId, SeatId, Ticket};
use usher_events::plan::SeatLabel;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::schedule::check_text;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Gives a booking `seats` instead of its own, also after the sale. Seats may be among
    /// both. With a reason to `block` them, nobody gets those that it leaves.
    ///
    /// A move changes no payment. The new seats must currently cost the same as the old ones, and inherit their
    /// ticket types and what was paid for them.
    pub(crate) fn move_booking(
        &self,
        now: Timestamp,
        booking: BookingId,
        seats: &[SeatId],
        block: Option<&String>,
    ) -> Result<Decision, Refusal> {
        let found = self.standing_booking(booking)?;
        block.map_or(Ok(()), |reason| check_text("block", reason))?;
        if seats.len() != found.seats.len() {
            let problem = format!("expected as many seats as are booked: {}", found.seats.len());
            return Err(Refusal::invalid("seats", problem));
        }
        let showing = self.showings[found.showing as usize].showing.showing.clone();
        let (at, wanted) = self.known_seats(&showing, seats)?;
        let (left, taken) = (without(&found.seats, &wanted), without(&wanted, &found.seats));
        if taken.is_empty() {
            return Ok(Decision::Already);
        }
        // Cancelling it again could not be told from the first request, sent again.
        if let Some(seat) = seats.iter().find(|seat| found.given_up.contains(seat)) {
            return Err(Refusal::invalid(
                "seats",
                format!("`{seat}` was cancelled from this booking; make a new booking for it"),
            ));
        }
        self.check_places(now, Ticket::HOUSE, at, &found.seats, &wanted, false)?;
        let hall = self.hall_of(at).ok_or(Refusal::UnknownPlan)?;
        let by_price = |seats: Vec<u32>| {
            let prices =
                hall.offered(seats.iter().copied(), &self.showings[at].showing.prices).into_iter().map(price);
            let mut priced: Vec<_> = prices.zip(seats).collect();
            priced.sort_by(|one, other| one.0.cmp(&other.0));
            priced.into_iter().unzip::<_, _, Vec<_>, Vec<_>>()
        };
        let ((old_prices, left), (new_prices, taken)) = (by_price(left), by_price(taken));
        if old_prices != new_prices {
            let problem = "their prices differ from those paid; cancel the booking and make a new one";
            return Err(Refusal::invalid("seats", problem));
        }
        let mut fares = found.fares.clone();
        for (old, new) in hall.places(left.iter().copied()).iter().zip(hall.places(taken.iter().copied())) {
            fares.set(&new, found.fares.of(old));
        }
        let moved = BookingMoved {
            at: now,
            booking,
            ticket: found.ticket,
            payment_reference: found.payment_reference.clone(),
            showing,
            left: hall.ids(&left),
            taken: hall.ids(&taken),
            seats: seats.to_vec(),
            blocked: block.cloned(),
            fares,
        };
        Ok(Decision::Accepted(moved.into()))
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn booking_moved(&mut self, event: &BookingMoved) -> Result<(), ApplyError> {
        let (showing, seats) = self.find_seats(&event.showing, &event.seats)?;
        self.seats_blocked(&event.showing, &event.left, event.blocked.is_some())?;
        self.set_seats(showing, &seats, SeatState::Booked);
        let booking = self.bookings.get_mut(&event.booking).ok_or(ApplyError::Booking(event.booking))?;
        (booking.seats, booking.fares) = (seats, event.fares.only(&event.seats));
        booking.moved.extend(event.left.iter().map(|seat| (seat.clone(), seat.clone())));
        let checked_in = booking.check_ins.iter_mut().flat_map(|check_in| &mut check_in.seats);
        for seat in checked_in.chain(booking.moved.values_mut()) {
            if let Some((_, new)) = event.left.iter().zip(&event.taken).find(|(old, _)| *old == seat) {
                *seat = new.clone();
            }
        }
        Ok(())
    }
}

fn without(seats: &[u32], others: &[u32]) -> Vec<u32> {
    seats.iter().copied().filter(|seat| !others.contains(seat)).collect()
}

fn price(place: SeatLabel) -> Option<(u64, String)> {
    place.price.map(|price| (price.amount, price.currency))
}
