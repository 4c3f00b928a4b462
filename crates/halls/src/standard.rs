//! A hall's standard prices: its plan's, until staff state others.

use serde::{Deserialize, Serialize};
use usher_events::calendar::BusinessDay;
use usher_events::halls::StandardPrices;
use usher_events::prices::Prices;

/// Bounds the response for a hall whose prices change all the time.
const MAX_FORMER_LISTS: usize = 20;

/// Where standard prices come from: the `plan`, a `change` that staff stated, or the `repricing` of all upcoming
/// showings under a release before 0.10.0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = HallStandardSource)]
pub enum StandardSource {
    Plan,
    Change,
    Repricing,
}

/// What a showing without a price band costs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallStandard)]
pub struct Standard {
    /// Today's complete price list.
    pub prices: Prices,
    pub source: StandardSource,
    /// Up to 20 earlier standard prices in this opening, starting with the plan's.
    pub former: Vec<Prices>,
    /// The stated changes that are still to come, by day.
    #[serde(default)]
    pub later: Vec<LaterStandard>,
}

/// Standard prices that apply from a later day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallLaterStandard)]
pub struct LaterStandard {
    /// The first business day on which they apply.
    #[schema(value_type = String, format = Date, example = "2036-03-10")]
    pub from: BusinessDay,
    /// The complete price list.
    pub prices: Prices,
}

/// Compares complete price lists, except for single seats, whose prices a showing keeps whatever its band.
pub fn is_same_list(one: &Prices, other: &Prices) -> bool {
    one.category_prices == other.category_prices
        && one.ticket_types == other.ticket_types
        && (!one.category_prices.is_empty() || one.seat_prices == other.seat_prices)
}

impl Standard {
    pub fn of_plan(prices: Prices) -> Self {
        Self { prices, source: StandardSource::Plan, former: Vec::new(), later: Vec::new() }
    }

    /// The standard prices on `day`, which is today or later.
    pub fn on(&self, day: BusinessDay) -> &Prices {
        self.later.iter().rfind(|change| change.from <= day).map_or(&self.prices, |change| &change.prices)
    }

    /// Returns whether complete `prices` were, are or will be the standard, and so are neither a band nor a one-off.
    pub fn is_ordinary(&self, prices: &Prices) -> bool {
        let later = self.later.iter().map(|change| &change.prices);
        self.former.iter().chain([&self.prices]).chain(later).any(|standard| is_same_list(standard, prices))
    }

    pub fn set(&mut self, prices: Prices, source: StandardSource) {
        if prices != self.prices {
            self.former.push(std::mem::replace(&mut self.prices, prices));
        }
        if self.former.len() > MAX_FORMER_LISTS {
            self.former.remove(1);
        }
        if !self.former.is_empty() {
            self.source = source;
        }
    }

    /// Applies a hall's statements, which are in the order of the log, to the prices of its `plan`.
    pub(crate) fn apply(&mut self, mut stated: Vec<&StandardPrices>, plan: &Prices, today: BusinessDay) {
        stated.sort_by_key(|it| it.from);
        for (nth, statement) in stated.iter().enumerate() {
            let prices = statement.prices.merged_over(plan);
            let is_replaced = stated.get(nth + 1).is_some_and(|next| next.from == statement.from);
            match statement.from.filter(|from| *from > today) {
                None => self.set(prices, StandardSource::Change),
                Some(from) if is_replaced || prices == *self.on(from) => {}
                Some(from) => self.later.push(LaterStandard { from, prices }),
            }
        }
    }
}
