//! The facts that hold for each hall.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use usher_events::calendar::business_day_at;
use usher_events::halls::{
    HallFacts, HallKey, HallPlace, SeatsInService, SeatsOutOfService, ShownNames, StandardPrices,
};
use usher_events::ids::{PlanName, SeatId};
use usher_events::plan::{Money, Showing};
use usher_events::prices::PriceBasis;
use usher_events::venues::venue_key;

use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::UnusableSeat;
use crate::{Hall, Refusal};

type Halls = BTreeMap<PlanName, Arc<Hall>>;

/// The most days for which one hall can have their own standard prices.
const MAX_PRICE_CHANGES: usize = 1_000;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct StatedHalls {
    /// By venue key and plan.
    #[serde(with = "crate::as_pairs")]
    places: BTreeMap<(String, PlanName), HallPlace>,
    #[serde(with = "crate::as_pairs")]
    seats: BTreeMap<HallKey, StatedSeats>,
    /// In the order in which they were stated.
    #[serde(with = "crate::as_pairs")]
    prices: BTreeMap<HallKey, Vec<StandardPrices>>,
    /// The showings in which a seat is still to be blocked or freed.
    unserviced: BTreeSet<ShowingIndex>,
    /// Counts the blocks and releases since the first fact about seats, to give each timer command its own id.
    steps: u64,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct StatedSeats {
    out_of_service: Vec<UnusableSeat>,
    /// For each plan that a showing has used, the positions in `out_of_service` of its seats.
    by_plan: BTreeMap<PlanName, Vec<(SeatIndex, usize)>>,
    /// The seats whose block in a plan has been ended.
    unblocked: BTreeMap<PlanName, BTreeSet<SeatIndex>>,
}

impl StatedSeats {
    /// The positions in `out_of_service` of the seats of `hall`, by their index there.
    fn locate(&self, hall: &Hall) -> BTreeMap<SeatIndex, usize> {
        hall.find_all(&self.out_of_service).collect()
    }
}

fn hall_of<'a>(halls: &'a Halls, plan: &PlanName, venue: &Option<String>) -> Option<(HallKey, &'a Hall)> {
    halls.get(plan).map(|hall| (hall.key(plan, venue.as_deref()), &**hall))
}

fn place_key(place: &HallPlace) -> (String, PlanName) {
    (venue_key(place.venue.as_deref()), place.plan.clone())
}

impl StatedHalls {
    pub(super) fn places(&self) -> impl Iterator<Item = &HallPlace> {
        self.places.values()
    }

    pub(super) fn concerns_seats(&self) -> bool {
        !self.seats.is_empty()
    }

    pub(crate) fn unusable_in(&self, hall: &HallKey) -> &[UnusableSeat] {
        self.seats.get(hall).map_or(&[], |stated| &stated.out_of_service)
    }

    /// The seats of `plan` that are out of service in `hall`, with the reasons.
    pub(super) fn out_of_service(&self, hall: &HallKey, plan: &PlanName) -> Vec<(SeatIndex, &str)> {
        let Some(stated) = self.seats.get(hall) else { return Vec::new() };
        let seats = stated.by_plan.get(plan).into_iter().flatten();
        seats.map(|(seat, nth)| (*seat, stated.out_of_service[*nth].reason.as_str())).collect()
    }

    pub(super) fn unblocked(
        &self,
        hall: &HallKey,
        plan: &PlanName,
    ) -> impl Iterator<Item = SeatIndex> + use<'_> {
        self.seats.get(hall).and_then(|stated| stated.unblocked.get(plan)).into_iter().flatten().copied()
    }

    /// The first showing in which a seat is to be blocked or freed, and a number that no earlier step had.
    pub(crate) fn next_step(&self) -> Option<(ShowingIndex, u64)> {
        self.unserviced.first().map(|at| (*at, self.steps))
    }

    /// Gives a new showing without prices the standard of its day.
    pub(crate) fn price(&self, showing: &mut Showing, halls: &Halls) {
        // A band or a one-off price needs no overrides if it equals the plan's.
        let has_other_basis = showing.price_basis.as_ref().is_some_and(|it| *it != PriceBasis::Standard);
        if self.prices.is_empty() || !showing.prices.is_empty() || has_other_basis {
            return;
        }
        if let Some(standard) = self.standard_of(showing, halls) {
            showing.prices.clone_from(&standard.prices);
            showing.price_basis = Some(PriceBasis::Standard);
        }
    }

    /// Gives a showing at the standard prices those of its new day or hall. A cancelled one may have missed a rise.
    pub(crate) fn follow_standard(&self, before: &Showing, after: &mut Showing, halls: &Halls) {
        if [before, after].iter().any(|it| it.price_basis != Some(PriceBasis::Standard)) {
            return;
        }
        let old = self.standard_of(before, halls);
        let new = self.standard_of(after, halls);
        if old == new && !(before.cancelled && !after.cancelled && new.is_some()) {
            return;
        }

        let is_own = |(seat, price): &(SeatId, Money)| {
            before.plan == after.plan && old.and_then(|it| it.prices.seat_prices.get(seat)) != Some(price)
        };
        let mut prices = new.map(|it| it.prices.clone()).unwrap_or_default();
        prices.seat_prices.extend(before.prices.seat_prices.clone().into_iter().filter(is_own));
        after.prices = prices;
    }

    fn standard_of(&self, showing: &Showing, halls: &Halls) -> Option<&StandardPrices> {
        let day = business_day_at(showing.starts_at, showing.time_zone.as_deref());
        StandardPrices::on(self.prices_for(&showing.plan, &showing.venue, halls), day)
    }

    /// The statements that apply to `plan`. A layout with prices of its own, such as for concerts, has its own standard.
    fn prices_for(&self, plan: &PlanName, venue: &Option<String>, halls: &Halls) -> Vec<&StandardPrices> {
        let Some((key, hall)) = hall_of(halls, plan, venue) else { return Vec::new() };
        let stated = self.prices.get(&key).into_iter().flatten();
        stated.filter(|it| halls.get(&it.plan).is_some_and(|other| other.has_prices_of(hall))).collect()
    }

    /// Returns the facts that do not hold yet.
    pub(crate) fn news_in(
        &self,
        mut facts: HallFacts,
        halls: &Halls,
        names: &ShownNames,
    ) -> Result<HallFacts, Refusal> {
        facts.places.retain(|place| self.places.get(&place_key(place)) != Some(place));
        facts.names.retain(|stated| names.get(&stated.id_key()) != Some(stated));

        let mut leaving_service = BTreeSet::new();
        for SeatsOutOfService { plan, venue, seats, .. } in &mut facts.out_of_service {
            let Some((key, hall)) = hall_of(halls, plan, venue) else { continue };
            let known = self.seats.get(&key).map(|stated| stated.locate(hall)).unwrap_or_default();
            leaving_service.extend(seats.iter().map(|seat| (key.clone(), seat.clone())));
            seats.retain(|seat| hall.find_seat(seat).is_some_and(|seat| !known.contains_key(&seat)));
        }
        facts.out_of_service.retain(|fact| !fact.seats.is_empty());

        for SeatsInService { plan, venue, seats, unblock_plan } in &mut facts.in_service {
            let Some((key, hall)) = hall_of(halls, plan, venue) else { continue };
            let is_contradicted = |seat: &&SeatId| leaving_service.contains(&(key.clone(), (*seat).clone()));
            if let Some(seat) = seats.iter().find(is_contradicted) {
                return Err(Refusal::invalid("in_service", format!("`{seat}` is also in `out_of_service`")));
            }

            let known = self.seats.get(&key).map(|stated| stated.locate(hall)).unwrap_or_default();
            let unblocked = BTreeSet::from_iter(self.unblocked(&key, plan));
            let is_new = |seat: SeatIndex| {
                known.contains_key(&seat)
                    || *unblock_plan && hall.blocks_for_good(seat) && !unblocked.contains(&seat)
            };
            seats.retain(|seat| hall.find_seat(seat).is_some_and(is_new));
        }
        facts.in_service.retain(|fact| !fact.seats.is_empty());

        let mut standard_prices = Vec::new();
        for fact in facts.standard_prices {
            let stated = self.prices_for(&fact.plan, &fact.venue, halls);
            if stated.iter().rfind(|it| it.from == fact.from).is_some_and(|it| it.prices == fact.prices) {
                continue;
            }
            if stated.len() >= MAX_PRICE_CHANGES {
                let problem =
                    format!("a hall's prices can change on {MAX_PRICE_CHANGES} days of one opening");
                return Err(Refusal::invalid("standard_prices", problem));
            }
            standard_prices.push(fact);
        }
        Ok(HallFacts { standard_prices, ..facts })
    }

    // --- applying events ---

    /// Records `facts`. Returns the halls whose seats they concern, each with its seats that are back in service.
    pub(crate) fn apply(&mut self, facts: &HallFacts, halls: &Halls) -> BTreeMap<HallKey, Vec<UnusableSeat>> {
        self.places.extend(facts.places.iter().map(|place| (place_key(place), place.clone())));
        for fact in &facts.standard_prices {
            let Some((key, _)) = hall_of(halls, &fact.plan, &fact.venue) else { continue };
            let stated = self.prices.entry(key).or_default();
            stated.retain(|it| it.plan != fact.plan || it.from != fact.from);
            stated.push(fact.clone());
        }

        let mut changed = BTreeMap::<_, Vec<_>>::new();
        for SeatsOutOfService { plan, venue, seats, reason } in &facts.out_of_service {
            let Some((key, hall)) = hall_of(halls, plan, venue) else { continue };
            let stated = self.seats.entry(key.clone()).or_default();
            let known = stated.locate(hall);
            let new =
                seats.iter().filter_map(|seat| hall.find_seat(seat)).filter(|seat| !known.contains_key(seat));

            stated
                .out_of_service
                .extend(hall.labels(new).iter().map(|label| UnusableSeat::new(label, reason)));
            stated.by_plan.clear();
            changed.entry(key).or_default();
        }

        for SeatsInService { plan, venue, seats, unblock_plan } in &facts.in_service {
            let Some((key, hall)) = hall_of(halls, plan, venue) else { continue };
            let stated = self.seats.entry(key.clone()).or_default();
            let seats = BTreeSet::from_iter(seats.iter().filter_map(|seat| hall.find_seat(seat)));
            let repaired = hall.find_all(&stated.out_of_service).filter(|(seat, _)| seats.contains(seat));
            let repaired = Vec::from_iter(repaired.map(|(_, nth)| nth));

            let list = changed.entry(key).or_default();
            list.extend(repaired.into_iter().rev().map(|nth| stated.out_of_service.remove(nth)));
            stated.by_plan.clear();
            if *unblock_plan {
                let blocked = seats.into_iter().filter(|seat| hall.blocks_for_good(*seat));
                stated.unblocked.entry(plan.clone()).or_default().extend(blocked);
            }
        }
        changed
    }

    /// Finds the seats of `plan` that are out of service, unless that is known.
    pub(super) fn index_plan(&mut self, key: &HallKey, plan: &PlanName, hall: &Hall) {
        if let Some(stated) = self.seats.get_mut(key).filter(|stated| !stated.by_plan.contains_key(plan)) {
            stated.by_plan.insert(plan.clone(), Vec::from_iter(stated.locate(hall)));
        }
    }

    pub(super) fn set_unserviced(&mut self, at: ShowingIndex, is_unserviced: bool) {
        if is_unserviced {
            self.unserviced.insert(at);
        } else {
            self.unserviced.remove(&at);
        }
    }

    pub(super) fn count_step(&mut self) {
        self.steps += 1;
    }
}
