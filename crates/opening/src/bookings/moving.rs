//! Moving a booking to other seats.

use usher_events::event::BookingMoved;
use usher_events::ids::{BookingId, SeatId};
use usher_events::plan::SeatLabel;
use usher_events::time::Timestamp;

use super::Bookings;
use crate::choosing::SeatRules;
use crate::holds::seats_except;
use crate::indexes::SeatIndex;
use crate::inventory::Inventory;
use crate::schedule::checks::check_text;
use crate::{ApplyError, Decision, Refusal};

impl Bookings {
    /// Replaces a booking's seats with `seats`, which may include some of them. Works after the sale, too. With a
    /// reason to `block` them, the vacated seats stay off sale: all of them, or only `block_seats`.
    ///
    /// A move changes no payment. The new seats must currently cost the same as the old ones, and inherit their
    /// ticket types and what was paid for them.
    pub(crate) fn move_to(
        &self,
        now: Timestamp,
        booking: BookingId,
        seats: &[SeatId],
        block: Option<&String>,
        block_seats: &[SeatId],
        inventory: &Inventory,
    ) -> Result<Decision, Refusal> {
        let found = self.require_changeable(booking)?;
        block.map_or(Ok(()), |reason| check_text("block", reason))?;
        if seats.len() != found.seats.len() {
            let problem = format!("expected as many seats as are booked: {}", found.seats.len());
            return Err(Refusal::invalid("seats", problem));
        }

        let showing = inventory.showing_id(found.showing);
        let (at, wanted) = inventory.require_seats(&showing, seats)?;
        let left = seats_except(&found.seats, &wanted);
        let taken = seats_except(&wanted, &found.seats);
        if taken.is_empty() {
            return Ok(Decision::Already);
        }

        // Refuse seats that were cancelled from this booking: cancelling one again would look like a retry.
        if let Some(seat) = seats.iter().find(|seat| found.cancelled_seats.contains(seat)) {
            return Err(Refusal::invalid(
                "seats",
                format!("`{seat}` was cancelled from this booking; make a new booking for it"),
            ));
        }
        if inventory.showing(at).sale_ended {
            return Err(Refusal::SaleOver { showing, until: now });
        }
        inventory.check_seats(at, SeatRules::unrestricted(), &found.seats, &wanted, false)?;

        let hall = inventory.hall_of(at).ok_or(Refusal::UnknownPlan)?;
        let by_price = |seats: Vec<SeatIndex>| {
            let prices = hall
                .labels_with_prices(seats.iter().copied(), &inventory.showing(at).prices)
                .into_iter()
                .map(price_sort_key);
            let mut priced: Vec<_> = prices.zip(seats).collect();
            priced.sort_by(|one, other| one.0.cmp(&other.0));
            priced.into_iter().unzip::<_, _, Vec<_>, Vec<_>>()
        };
        let (old_prices, left) = by_price(left);
        let (new_prices, taken) = by_price(taken);
        if old_prices != new_prices {
            let problem = "their prices differ from those paid; cancel the booking and make a new one";
            return Err(Refusal::invalid("seats", problem));
        }

        let mut fares = found.fares.clone();
        for (old, new) in hall.labels(left.iter().copied()).iter().zip(hall.labels(taken.iter().copied())) {
            fares.set(&new, found.fares.fare_for(old));
        }

        let left = hall.seat_ids(&left);
        let moved = BookingMoved {
            at: now,
            booking,
            ticket: found.ticket,
            payment_reference: found.payment_reference.clone(),
            showing,
            blocked_seats: seats_to_block(&left, block_seats, block.is_some())?,
            left,
            taken: hall.seat_ids(&taken),
            seats: seats.to_vec(),
            blocked: block.cloned(),
            fares,
        };
        Ok(Decision::Accepted(moved.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_moved(
        &mut self,
        event: &BookingMoved,
        seats: Vec<SeatIndex>,
    ) -> Result<(), ApplyError> {
        let booking = self.require_mut(event.booking)?;
        (booking.seats, booking.fares) = (seats, event.fares.restricted_to(&event.seats));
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

/// The vacated seats that are `requested` to be blocked, or none if that is all of them.
fn seats_to_block(left: &[SeatId], requested: &[SeatId], has_reason: bool) -> Result<Vec<SeatId>, Refusal> {
    if !requested.is_empty() && !has_reason {
        return Err(Refusal::invalid("block", "expected a reason for blocking `block_seats`"));
    }
    if let Some(seat) = requested.iter().find(|seat| !left.contains(seat)) {
        return Err(Refusal::invalid("block_seats", format!("the move does not vacate `{seat}`")));
    }

    let blocked: Vec<SeatId> = left.iter().filter(|seat| requested.contains(seat)).cloned().collect();
    Ok(if blocked.len() == left.len() { Vec::new() } else { blocked })
}

fn price_sort_key(label: SeatLabel) -> Option<(u64, String)> {
    label.price.map(|price| (price.amount, price.currency))
}
