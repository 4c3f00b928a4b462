//! What seats cost, by the list that was announced.

use std::collections::BTreeMap;

use usher_events::plan::Money;

use super::History;

/// How much in each currency, in minor units.
pub type Sums = BTreeMap<String, u64>;

/// Adds one's amounts to the other's.
pub fn add(sums: &mut Sums, more: &Sums) {
    for (currency, amount) in more {
        *sums.entry(currency.clone()).or_default() += amount;
    }
}

impl History {
    /// The seat's own price, or its category's.
    pub fn price(&self, showing: u32, seat: u32) -> Option<&Money> {
        let hall = &self.halls.shown(showing)?.hall;
        let details = &hall.plan.as_ref()?.details;
        let own = || details.seat_prices.get(hall.seats.get(seat as usize)?);
        own().or_else(|| details.category_prices.get(hall.categories().get(seat as usize)?.as_ref()))
    }

    /// What some seats of a showing cost together.
    pub fn cost(&self, showing: u32, seats: impl IntoIterator<Item = u32>) -> Sums {
        let mut sums = Sums::new();
        for money in seats.into_iter().filter_map(|seat| self.price(showing, seat)) {
            *sums.entry(money.currency.clone()).or_default() += money.amount;
        }
        sums
    }
}
