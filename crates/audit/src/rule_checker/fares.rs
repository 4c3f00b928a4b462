//! Checks seat prices: a seat costs the price in effect when it is chosen, and keeps that price afterwards.

use usher_events::event::HoldSwapped;
use usher_events::ids::SeatId;
use usher_events::plan::Money;
use usher_events::prices::{Fares, MAX_AMOUNT};

use super::holds::Hold;
use super::seats::ShowingSeats;

/// Whether and why seat swaps changed a hold's total price. If they did, a payment that states no amounts may
/// be for an earlier total.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RepricingCause {
    Unchanged,
    ByOtherSeats,
    ByTicketType,
}

impl ShowingSeats {
    /// Computes the fares of `seats` for the ticket types in `claimed`. In a swap, the seats that the
    /// `swapped` hold keeps retain their fares, unless their ticket type changes.
    pub(super) fn expected_fares(&self, seats: &[u32], claimed: &Fares, swapped: Option<&Hold>) -> Fares {
        let prices = &self.showing.prices;
        let hall = &self.hall;
        let mut fares = swapped.map(|hold| hold.details().fares.clone()).unwrap_or_default();
        if prices.is_empty() && hall.prices.ticket_types.is_empty() {
            return fares;
        }
        for (seat, label) in seats.iter().filter_map(|seat| Some((seat, hall.label(*seat)?))) {
            let claimed = claimed.fare_for(&label);
            let is_held = swapped.is_some_and(|hold| hold.seats.contains(seat));
            if is_held && (claimed == fares.fare_for(&label) || claimed.ticket_type.is_none()) {
                continue;
            }
            let fare = |kind| prices.fare(&hall.prices, &label.seat, &label.category, kind);
            if let Some(fare) = fare(claimed.ticket_type.as_deref()).or_else(|| fare(None)) {
                fares.set(&label, fare);
            }
        }
        fares
    }

    /// Returns the seat ids of a hold, even if the showing has since moved to another hall.
    pub(super) fn hold_seat_ids(&self, hold: &Hold) -> Vec<SeatId> {
        match hold.seats.is_empty() {
            true => hold.details().former_seats.iter().map(|label| label.seat.clone()).collect(),
            false => self.hall.seat_ids(&hold.seats),
        }
    }

    pub(super) fn total_price(&self, hold: &Hold, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        fares.total(seats, |seat| {
            match hold.details().former_seats.iter().find(|label| label.seat == *seat) {
                Some(former) => former.price.clone(),
                None => self.hall.plan_price(seat),
            }
        })
    }

    pub(super) fn repricing_cause(&self, hold: &Hold, swap: &HoldSwapped) -> RepricingCause {
        let before = self.hold_seat_ids(hold);
        let fares = &hold.details().fares;
        let kept: Vec<SeatId> = before.iter().filter(|seat| swap.seats.contains(seat)).cloned().collect();
        if self.total_price(hold, &kept, fares) != self.total_price(hold, &kept, &swap.fares) {
            RepricingCause::ByTicketType
        } else if self.total_price(hold, &before, fares) != self.total_price(hold, &swap.seats, &swap.fares) {
            RepricingCause::ByOtherSeats
        } else {
            RepricingCause::Unchanged
        }
    }

    /// Returns whether `fares` are amounts that a shop could state for a payment of `hold`: one for each of
    /// `seats`, in the hold's currency and with its ticket types.
    pub(super) fn are_valid_stated_amounts(&self, hold: &Hold, seats: &[SeatId], fares: &Fares) -> bool {
        if fares.0.len() != seats.len() {
            return false;
        }

        let hold_fares = &hold.details().fares;
        let currency_of = |seat: &SeatId| {
            self.total_price(hold, std::slice::from_ref(seat), hold_fares).map(|money| money.currency)
        };
        let hall_currency =
            || self.hall.prices.currency().or(self.showing.prices.currency()).map(str::to_owned);
        let first = || {
            let stated = fares.0.values().next()?.price.as_ref()?;
            Money::is_currency(&stated.currency).then(|| stated.currency.clone())
        };
        let Some(currency) =
            self.hold_seat_ids(hold).iter().find_map(currency_of).or_else(hall_currency).or_else(first)
        else {
            return false;
        };

        // A plan written by an earlier release may use a currency that this release rejects.
        let is_accepted =
            |stated: &str| stated == currency || !Money::is_currency(&currency) && Money::is_currency(stated);
        let is_stated = |seat: &SeatId| {
            fares.0.get(seat).is_some_and(|fare| {
                fare.ticket_type.as_ref()
                    == hold_fares.0.get(seat).and_then(|hold_fares| hold_fares.ticket_type.as_ref())
                    && fare
                        .price
                        .as_ref()
                        .is_some_and(|money| money.amount <= MAX_AMOUNT && is_accepted(&money.currency))
            })
        };
        seats.iter().all(is_stated)
    }
}
