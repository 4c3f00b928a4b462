//! What seats cost, and what was paid for them.

use std::collections::BTreeMap;

use usher_events::plan::Money;

use super::{Booking, History};

/// How much in each currency, in minor units.
pub type CurrencyTotals = BTreeMap<String, u64>;

/// Adds one's amounts to the other's.
pub fn add_totals(totals: &mut CurrencyTotals, more: &CurrencyTotals) {
    for (currency, amount) in more {
        let sum = totals.entry(currency.clone()).or_default();
        *sum = sum.saturating_add(*amount);
    }
}

/// An amount as sums; nothing if it is unknown.
pub fn currency_totals(amount: Option<&Money>) -> CurrencyTotals {
    amount.map(|money| (money.currency.clone(), money.amount)).into_iter().collect()
}

impl History {
    /// The seat's current standard price.
    pub fn price(&self, showing: u32, seat: u32) -> Option<Money> {
        let state = self.halls.showing_at(showing)?;
        state.hall.price(seat, &state.showing.prices)
    }

    /// What some seats of a showing cost together at current standard prices.
    pub fn cost(&self, showing: u32, seats: impl IntoIterator<Item = u32>) -> CurrencyTotals {
        let mut total = CurrencyTotals::new();
        seats
            .into_iter()
            .for_each(|seat| add_totals(&mut total, &currency_totals(self.price(showing, seat).as_ref())));
        total
    }

    /// The seats that are still booked, each with what was paid for it.
    pub fn paid_per_seat(&self, booking: &Booking) -> Vec<(u32, Option<Money>)> {
        let Some(state) = self.halls.showing_at(self.sales.hold_by_index(booking.hold).showing) else {
            return Vec::new();
        };
        let paid = |seat: u32| {
            let id = std::slice::from_ref(&state.hall.seats[seat as usize]);
            (seat, booking.fares.total(id, |seat| state.hall.plan_price(seat)))
        };
        booking.booked_seats().map(paid).collect()
    }
}
