//! Bookings that staff move to other seats.

use usher_events::event::BookingMoved;
use usher_events::ids::{BookingId, SeatId, Ticket};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::schedule::check_text;
use super::seats::Hall;
use super::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Gives a booking `seats` instead of its own, also after the sale. Seats may be among
    /// both. With a reason to `block` them, nobody gets those that it leaves.
    ///
    /// A move changes no payment, so the new seats cost what the old ones did: whatever is
    /// reckoned from a booking's seats, a refund too, stays true.
    pub(super) fn move_booking(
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
        if prices(hall, &left) != prices(hall, &taken) {
            let problem = "their prices differ from those paid; cancel the booking and make a new one";
            return Err(Refusal::invalid("seats", problem));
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
        };
        Ok(Decision::Accepted(moved.into()))
    }

    // --- fold -------------------------------------------------------------

    pub(super) fn booking_moved(&mut self, event: &BookingMoved) -> Result<(), ApplyError> {
        let (showing, seats) = self.find_seats(&event.showing, &event.seats)?;
        self.seats_blocked(&event.showing, &event.left, event.blocked.is_some())?;
        self.set_seats(showing, &seats, SeatState::Booked);
        self.bookings.get_mut(&event.booking).ok_or(ApplyError::Booking(event.booking))?.seats = seats;
        Ok(())
    }
}

fn without(seats: &[u32], others: &[u32]) -> Vec<u32> {
    seats.iter().copied().filter(|seat| !others.contains(seat)).collect()
}

/// What each of some seats costs, the cheapest first.
fn prices(hall: &Hall, seats: &[u32]) -> Vec<Option<(u64, String)>> {
    let places = hall.places(seats.iter().copied()).into_iter();
    let mut prices: Vec<_> =
        places.map(|place| place.price.map(|price| (price.amount, price.currency))).collect();
    prices.sort_unstable();
    prices
}
