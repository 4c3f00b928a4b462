//! What seats cost, and what was paid for them.

use std::collections::BTreeMap;

use usher_events::plan::Money;

use super::{Booking, History};

/// How much in each currency, in minor units.
pub type Sums = BTreeMap<String, u64>;

/// Adds one's amounts to the other's.
pub fn add(sums: &mut Sums, more: &Sums) {
    for (currency, amount) in more {
        let sum = sums.entry(currency.clone()).or_default();
        *sum = sum.saturating_add(*amount);
    }
}

/// An amount as sums; nothing if it is unknown.
pub fn sums(amount: Option<&Money>) -> Sums {
    amount.map(|money| (money.currency.clone(), money.amount)).into_iter().collect()
}

impl History {
    /// The seat's current standard price.
    pub fn price(&self, showing: u32, seat: u32) -> Option<Money> {
        let shown = self.halls.shown(showing)?;
        shown.hall.price(seat, &shown.showing.prices)
    }

    /// What some seats of a showing cost together at current standard prices.
    pub fn cost(&self, showing: u32, seats: impl IntoIterator<Item = u32>) -> Sums {
        let mut total = Sums::new();
        seats.into_iter().for_each(|seat| add(&mut total, &sums(self.price(showing, seat).as_ref())));
        total
    }

    /// The seats that are still booked, each with what was paid for it.
    pub fn paid(&self, booking: &Booking) -> Vec<(u32, Option<Money>)> {
        let Some(shown) = self.halls.shown(self.sales.hold_of(booking.hold).showing) else {
            return Vec::new();
        };
        let paid = |seat: u32| {
            let id = std::slice::from_ref(&shown.hall.seats[seat as usize]);
            (seat, booking.fares.total(id, |seat| shown.hall.plan_price(seat)))
        };
        booking.kept().map(paid).collect()
    }
}
