//! Checks seat prices: a seat costs the price in effect when it is chosen, and keeps that price afterwards.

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

/// Subtracts one amount from another. Only a forged amount is large enough to saturate.
pub(super) fn signed_difference(amount: u64, less: u64) -> i64 {
    0_i64.saturating_add_unsigned(amount).saturating_sub_unsigned(less)
}

impl ShowingSeats {
    /// Computes the fares of `seats` for the ticket types in `claimed`. The seats that are `held` already retain
    /// their fares, unless their ticket type changes.
    pub(super) fn expected_fares(
        &self,
        seats: &[u32],
        claimed: &Fares,
        held: Option<(&[u32], &Fares)>,
    ) -> Fares {
        let prices = &self.showing.prices;
        let hall = &self.hall;
        let mut fares = held.map(|(_, fares)| fares.clone()).unwrap_or_default();
        if prices.is_empty() && hall.prices.ticket_types.is_empty() {
            return fares;
        }
        for (seat, label) in seats.iter().filter_map(|seat| Some((seat, hall.label(*seat)?))) {
            let claimed = claimed.fare_for(&label);
            let is_held = held.is_some_and(|(held, _)| held.contains(seat));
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

    /// Returns why the total price of `hold` changes if it gets the seats `after`, with `new_fares`.
    pub(super) fn repricing_cause(&self, hold: &Hold, after: &[SeatId], new_fares: &Fares) -> RepricingCause {
        let before = self.hold_seat_ids(hold);
        let fares = &hold.details().fares;
        let kept: Vec<SeatId> = before.iter().filter(|seat| after.contains(seat)).cloned().collect();
        if self.total_price(hold, &kept, fares) != self.total_price(hold, &kept, new_fares) {
            RepricingCause::ByTicketType
        } else if self.total_price(hold, &before, fares) != self.total_price(hold, after, new_fares) {
            RepricingCause::ByOtherSeats
        } else {
            RepricingCause::Unchanged
        }
    }

    /// Returns how much the total price of `hold` rises if it gets the seats `after`, with `new_fares`.
    pub(super) fn price_rise(&self, hold: &Hold, after: &[SeatId], new_fares: &Fares) -> i64 {
        let amount = |seats, fares| self.total_price(hold, seats, fares).map_or(0, |total| total.amount);
        let before = self.hold_seat_ids(hold);
        signed_difference(amount(after, new_fares), amount(&before, &hold.details().fares))
    }

    /// Returns whether the new booking of an exchange may have `fares`, if its `seats` were held or booked with the
    /// `earlier` ones. Staff may change their ticket types, and then state the amounts.
    pub(super) fn are_valid_exchange_fares(&self, seats: &[u32], earlier: &Fares, fares: &Fares) -> bool {
        // A stated amount is no reason to price its seat again.
        let mut claimed = fares.clone();
        for label in seats.iter().filter_map(|seat| self.hall.label(*seat)) {
            let before = earlier.fare_for(&label);
            if before.ticket_type == fares.fare_for(&label).ticket_type {
                claimed.set(&label, before);
            }
        }
        let listed = self.expected_fares(seats, &claimed, Some((seats, earlier)));

        let currency = seats.iter().find_map(|seat| listed.fare_for(&self.hall.label(*seat)?).price);
        let currency = currency.map(|price| price.currency);
        *fares == listed || self.are_amounts_in_place_of(&listed, currency, &self.hall.seat_ids(seats), fares)
    }

    /// Returns whether `fares` are amounts that a shop could state for a payment of `hold`.
    pub(super) fn are_valid_stated_amounts(&self, hold: &Hold, seats: &[SeatId], fares: &Fares) -> bool {
        let listed = &hold.details().fares;
        let currency_of = |seat: &SeatId| {
            self.total_price(hold, std::slice::from_ref(seat), listed).map(|money| money.currency)
        };
        self.are_amounts_in_place_of(
            listed,
            self.hold_seat_ids(hold).iter().find_map(currency_of),
            seats,
            fares,
        )
    }

    /// Returns whether `fares` has one amount for each of `seats`, with the ticket types and the currency of the `listed`
    /// fares.
    fn are_amounts_in_place_of(
        &self,
        listed: &Fares,
        listed_currency: Option<String>,
        seats: &[SeatId],
        fares: &Fares,
    ) -> bool {
        if fares.0.len() != seats.len() {
            return false;
        }

        let hall_currency =
            || self.hall.prices.currency().or(self.showing.prices.currency()).map(str::to_owned);
        let first = || {
            let stated = fares.0.values().next()?.price.as_ref()?;
            Money::is_currency(&stated.currency).then(|| stated.currency.clone())
        };
        let Some(currency) = listed_currency.or_else(hall_currency).or_else(first) else {
            return false;
        };

        // A plan written by an earlier release may use a currency that this release rejects.
        let is_accepted =
            |stated: &str| stated == currency || !Money::is_currency(&currency) && Money::is_currency(stated);
        let is_stated = |seat: &SeatId| {
            fares.0.get(seat).is_some_and(|fare| {
                fare.ticket_type.as_ref() == listed.0.get(seat).and_then(|listed| listed.ticket_type.as_ref())
                    && fare
                        .price
                        .as_ref()
                        .is_some_and(|money| money.amount <= MAX_AMOUNT && is_accepted(&money.currency))
            })
        };
        seats.iter().all(is_stated)
    }
}
