//! Seat prices and the amounts paid for seats.

use std::collections::{BTreeMap, HashMap};

use usher_events::ids::HoldId;
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Money;
use usher_events::prices::{Fare, Fares};

use super::{Booking, History};
use crate::halls::ShowingState;

/// Amounts by currency code, in minor units.
pub type CurrencyTotals = BTreeMap<String, u64>;

/// Adds the amounts in `more` to the totals, currency by currency.
pub(crate) fn add_totals(totals: &mut CurrencyTotals, more: &CurrencyTotals) {
    for (currency, amount) in more {
        let sum = totals.entry(currency.clone()).or_default();
        *sum = sum.saturating_add(*amount);
    }
}

/// Converts an amount to totals by currency. An unknown amount gives empty totals.
pub(crate) fn currency_totals(amount: Option<&Money>) -> CurrencyTotals {
    amount.map(|money| (money.currency.clone(), money.amount)).into_iter().collect()
}

/// The fares of the holds that have not been booked, unless they are the plan's.
#[derive(Debug, Default)]
pub(super) struct QuotedFares(HashMap<HoldId, Fares>);

impl QuotedFares {
    pub(super) fn apply(&mut self, entry: &Entry<'_>) {
        let Some(hold) = entry.hold else { return };
        let is_quote = matches!(entry.cause, Cause::Held | Cause::Swapped);

        if is_quote && !entry.fares.is_empty() {
            self.0.insert(hold, entry.fares.clone());
        } else if is_quote || matches!(entry.cause, Cause::Booked { .. }) {
            self.0.remove(&hold);
        }
    }

    pub(super) fn of(&self, hold: HoldId) -> Option<&Fares> {
        self.0.get(&hold)
    }
}

impl History {
    /// The seat's current standard price.
    pub fn price(&self, showing: u32, seat: u32) -> Option<Money> {
        let state = self.halls.showing_at(showing)?;
        state.hall.price(seat, &state.showing.prices)
    }

    /// Returns the total of the current standard prices of `seats`.
    pub fn cost(&self, showing: u32, seats: impl IntoIterator<Item = u32>) -> CurrencyTotals {
        let mut total = CurrencyTotals::new();
        seats
            .into_iter()
            .for_each(|seat| add_totals(&mut total, &currency_totals(self.price(showing, seat).as_ref())));
        total
    }

    /// Returns what the new booking of an exchange costs before staff correct an amount, or `None` for any other booking.
    /// Kept seats cost what they did, and a seat with another ticket type has that type's price. Call this before the
    /// exchange is applied to the sales.
    pub(super) fn quote_exchange(&self, confirmed: &Entry<'_>, held: &Fares) -> Option<Fares> {
        let old = confirmed.exchange?;
        let ShowingState { showing, hall } = self.halls.showing_at(self.halls.find(confirmed.showing?)?)?;

        let kept_from = self.linked_booking(old).filter(|_| old.showing == showing.showing);
        let mut quoted = kept_from.map(|old| old.fares.restricted_to(confirmed.seats)).unwrap_or_default();
        quoted.0.extend(held.0.clone());

        for seat in confirmed.seats {
            let type_in = |fares: &Fares| fares.0.get(seat).and_then(|fare| fare.ticket_type.clone());
            let ticket_type = type_in(confirmed.fares);
            if ticket_type != type_in(&quoted) {
                let cost = hall.cost(std::slice::from_ref(seat), confirmed.fares, &showing.prices);
                let standard = hall.find(seat).and_then(|seat| hall.price(seat, &showing.prices));
                let price = cost.zip(standard).map(|(amount, standard)| Money { amount, ..standard });
                quoted.0.insert(seat.clone(), Fare { ticket_type, price });
            }
        }
        Some(quoted)
    }

    /// The seats that are still booked, each with what was paid for it.
    pub(crate) fn paid_per_seat(&self, booking: &Booking) -> Vec<(u32, Option<Money>)> {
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
