//! Seat pricing. A hold locks in the price that is current when it is made.

use std::collections::BTreeMap;

use usher_events::ids::SeatId;
use usher_events::plan::{Money, Showing};
use usher_events::prices::Fares;

use super::Inventory;
use crate::Refusal;
use crate::indexes::{SeatIndex, ShowingIndex};

impl Inventory {
    /// The current fares of `seats`. In a swap, the seats that are already `held` keep their fares, unless their
    /// ticket type changes.
    pub(crate) fn fares(
        &self,
        at: ShowingIndex,
        seats: &[SeatIndex],
        ticket_types: &BTreeMap<SeatId, String>,
        held: Option<(&[SeatIndex], &Fares)>,
    ) -> Result<Fares, Refusal> {
        let hall = self.hall_of(at).ok_or(Refusal::UnknownPlan)?;
        let prices = &self.showing(at).prices;

        // Releases before 0.10.0 stored showings with only some seats priced.
        let taken = seats.iter().filter(|seat| held.is_none_or(|(held, _)| !held.contains(seat)));
        hall.check_priced("seats", prices, taken.copied())?;

        let mut fares = held.map(|(_, fares)| fares.clone()).unwrap_or_default();
        if prices.is_empty() && hall.prices.ticket_types.is_empty() && ticket_types.is_empty() {
            return Ok(fares);
        }

        let invalid = |seat: &SeatId, problem| Refusal::invalid(format!("ticket_types.{seat}"), problem);
        if let Some(seat) =
            ticket_types.keys().find(|seat| hall.find_seat(seat).is_none_or(|at| !seats.contains(&at)))
        {
            return Err(invalid(seat, "this seat is not in `seats`".to_owned()));
        }

        let labels = hall.labels(seats.iter().copied());
        for (index, label) in seats.iter().zip(&labels) {
            let requested_type = ticket_types.get(&label.seat).map(String::as_str);
            let held_fare =
                held.filter(|(seats, _)| seats.contains(index)).map(|(_, fares)| fares.fare_for(label));
            if held_fare.is_some_and(|held_fare| {
                requested_type.is_none() || held_fare.ticket_type.as_deref() == requested_type
            }) {
                continue;
            }

            let unknown = || {
                let name = requested_type.unwrap_or_default();
                let category = &label.category;
                format!(
                    "the ticket type `{name}` is not sold in the category `{category}`; the showing's `prices` list those that are"
                )
            };
            let fare = prices.fare(&hall.prices, &label.seat, &label.category, requested_type);
            fares.set(label, fare.ok_or_else(|| invalid(&label.seat, unknown()))?);
        }

        let mut currencies = labels.iter().filter_map(|label| Some(fares.fare_for(label).price?.currency));
        if held.is_some() && currencies.next().is_some_and(|first| currencies.any(|other| other != first)) {
            let problem = "the currency has changed; release this hold and choose again";
            return Err(Refusal::invalid("seats", problem));
        }
        Ok(fares)
    }

    /// Refuses new prices for the showing at `at` if they are invalid or incomplete.
    pub(crate) fn check_new_prices(&self, at: ShowingIndex, showing: &Showing) -> Result<(), Refusal> {
        let hall = self.hall_of(at).ok_or(Refusal::UnknownPlan)?;
        hall.check_prices_with_blocks("prices", &showing.prices, |seat| self.is_blocked(at, seat))
    }

    /// The currency of a showing's current prices.
    pub(crate) fn currency(&self, at: ShowingIndex) -> Option<&str> {
        self.hall_of(at)?.prices.currency().or(self.showing(at).prices.currency())
    }

    /// A seat's price in the plan, ignoring the showing's own prices.
    pub(crate) fn plan_price(&self, at: ShowingIndex, seat: &SeatId) -> Option<Money> {
        let hall = self.hall_of(at)?;
        hall.labels(hall.find_seat(seat)).pop()?.price
    }
}
