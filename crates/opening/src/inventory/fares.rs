//! What seats cost: the current price when they are chosen, and that price from then on.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::HoldSwapped;
use usher_events::ids::SeatId;
use usher_events::plan::{Money, SeatLabel, Showing};
use usher_events::prices::Fares;

use crate::holds::Hold;
use crate::inventory::Hall;
use crate::{Opening, Refusal};

/// The most seats with a price of their own in a showing. Every waiting page loads these.
const MAX_SEAT_PRICES: usize = 2_000;

/// How swaps changed a hold's total. A payment that states no amounts may be for an earlier total.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Repriced {
    No,
    ByOtherSeats,
    /// Even the seats of a payment do not tell its amount.
    ByTicketType,
}

impl Opening {
    /// The fares of `seats` in the showing at `at`. Seats of the `swapped` hold keep theirs, unless their ticket
    /// type changes.
    pub(crate) fn fares(
        &self,
        at: usize,
        seats: &[u32],
        ticket_types: &BTreeMap<SeatId, String>,
        swapped: Option<&Hold>,
    ) -> Result<Fares, Refusal> {
        let (hall, prices) =
            (self.hall_of(at).ok_or(Refusal::UnknownPlan)?, &self.showings[at].showing.prices);
        let mut fares = swapped.map(|hold| hold.fares.clone()).unwrap_or_default();
        if prices.is_empty() && hall.prices.ticket_types.is_empty() && ticket_types.is_empty() {
            return Ok(fares);
        }
        let invalid = |seat: &SeatId, problem| Refusal::invalid(format!("ticket_types.{seat}"), problem);
        if let Some(seat) =
            ticket_types.keys().find(|seat| hall.find(seat).is_none_or(|at| !seats.contains(&at)))
        {
            return Err(invalid(seat, "this seat is not in `seats`".to_owned()));
        }
        let places = hall.places(seats.iter().copied());
        for (index, place) in seats.iter().zip(&places) {
            let asked = ticket_types.get(&place.seat).map(String::as_str);
            let kept = swapped.filter(|hold| hold.seats.contains(index)).map(|hold| hold.fares.of(place));
            if kept.is_some_and(|kept| asked.is_none() || kept.ticket_type.as_deref() == asked) {
                continue;
            }
            let unknown =
                || format!("the ticket type `{}` is not sold for this seat", asked.unwrap_or_default());
            let fare = prices.fare(&hall.prices, &place.seat, &place.category, asked);
            fares.set(place, fare.ok_or_else(|| invalid(&place.seat, unknown()))?);
        }
        let mut currencies = places.iter().filter_map(|place| Some(fares.of(place).price?.currency));
        if swapped.is_some() && currencies.next().is_some_and(|first| currencies.any(|other| other != first))
        {
            return Err(Refusal::invalid(
                "seats",
                "the currency has changed; release this hold and choose again",
            ));
        }
        Ok(fares)
    }

    /// The currency of the current prices of the showing at `at`.
    pub(crate) fn currency(&self, at: usize) -> Option<&str> {
        self.hall_of(at)?.prices.currency().or(self.showings[at].showing.prices.currency())
    }

    /// What a swap that is not yet applied does to its hold's total.
    pub(crate) fn repriced_by(&self, swap: &HoldSwapped) -> Repriced {
        let Some(hold) = self.holds.get(&swap.hold) else { return Repriced::No };
        let before = self.seat_ids(hold);
        let kept: Vec<SeatId> = before.iter().filter(|seat| swap.seats.contains(seat)).cloned().collect();
        if self.total(hold, &kept, &hold.fares) != self.total(hold, &kept, &swap.fares) {
            Repriced::ByTicketType
        } else if self.total(hold, &before, &hold.fares) != self.total(hold, &swap.seats, &swap.fares) {
            Repriced::ByOtherSeats
        } else {
            Repriced::No
        }
    }

    /// A hold's seats with their prices in the plan, also if the showing has left that plan.
    pub(crate) fn plan_places(&self, hold: &Hold) -> Vec<SeatLabel> {
        let here = self.hall_of(hold.showing as usize).filter(|_| !hold.seats.is_empty());
        here.map_or_else(|| hold.former_places.to_vec(), |hall| hall.places(hold.seats.iter().copied()))
    }

    /// The total of some seats of a hold's showing.
    pub(crate) fn total(&self, hold: &Hold, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        let hall = self.hall_of(hold.showing as usize);
        fares.total(seats, |seat| match hold.former_places.iter().find(|place| place.seat == *seat) {
            Some(former) => former.price.clone(),
            None => hall?.places(hall?.find(seat)).pop()?.price,
        })
    }
}

/// A showing's prices must fit its hall.
pub(crate) fn check_prices(field: &str, showing: &Showing, hall: &Hall) -> Result<(), Refusal> {
    if showing.prices.is_empty() {
        return Ok(());
    }
    if showing.prices.seat_prices.len() > MAX_SEAT_PRICES {
        let problem = format!("expected at most {MAX_SEAT_PRICES} seats; use categories for more");
        return Err(Refusal::invalid(format!("{field}.seat_prices"), problem));
    }
    let has_category = |name: &str| hall.floor.category(name).is_some();
    let faults = showing.prices.faults(&hall.prices, |seat| hall.find(seat).is_some(), has_category);
    let first = faults.into_iter().next().map(|fault| fault.within(field));
    first.map_or(Ok(()), |fault| Err(Refusal::invalid(fault.path, fault.problem)))
}
