//! Checks what staff state about halls, and the names and seats that an opening inherits.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use usher_events::calendar::business_day_at;
use usher_events::event::HallFactsStated;
use usher_events::halls::{HallFacts, HallKey, HallPlace, PlaceKey, ShownName, StandardPrices, hall_key};
use usher_events::ids::{PlanName, SeatId};
use usher_events::plan::Showing;
use usher_events::prices::PriceBasis;
use usher_events::venues::{name_key, venue_key};

use super::check::{ActorKind, EventCheck, MAX_ITEMS_PER_EVENT};
use super::hall::Hall;
use super::sale::SaleState;

const NEW_FACTS: &str = "facts that do not hold yet";

/// The facts that are not about seats.
#[derive(Debug, Default)]
pub(super) struct StatedFacts {
    /// By venue key and plan.
    places: BTreeMap<(String, PlanName), HallPlace>,
    /// In the order in which they were stated.
    prices: BTreeMap<HallKey, Vec<StandardPrices>>,
    names: BTreeMap<PlaceKey, ShownName>,
}

fn place_key(place: &HallPlace) -> (String, PlanName) {
    (venue_key(place.venue.as_deref()), place.plan.clone())
}

/// A venue, as the opening first spelled it, and the plans that are used there.
#[derive(Default)]
struct Venue<'a> {
    id: Option<&'a str>,
    plans: BTreeSet<&'a PlanName>,
}

/// The opening's venues by key.
struct Venues<'a>(BTreeMap<String, Venue<'a>>);

impl<'a> Venues<'a> {
    fn new(uses: impl Iterator<Item = (&'a Option<String>, &'a PlanName)>) -> Self {
        let mut venues = BTreeMap::<_, Venue<'_>>::new();
        for (id, plan) in uses {
            let venue = venues.entry(venue_key(id.as_deref())).or_default();
            venue.id = venue.id.or(id.as_deref());
            venue.plans.insert(plan);
        }
        Self(venues)
    }

    /// Requires a fact's venue to be one of the opening's. A request may omit it, but the writer then fills in the venue
    /// of the plans for which `is_meant` holds.
    fn require(&self, check: &mut EventCheck<'_>, id: Option<&str>, is_meant: impl Fn(&PlanName) -> bool) {
        let meant = || self.0.values().find(|venue| venue.plans.iter().any(|plan| is_meant(plan)));
        let venue = match id {
            Some(id) => self.0.get(&name_key(id)),
            None => meant().or(self.0.values().next()),
        };
        check.require(venue.and_then(|venue| venue.id) == id, "the id of a venue that the opening has");
    }
}

impl SaleState {
    pub(super) fn on_hall_facts_stated(&mut self, check: &mut EventCheck<'_>, event: &HallFactsStated) {
        let facts = &event.facts;
        check.require(!facts.is_empty(), "at least one fact");
        let repairs = facts.in_service.iter().filter(|fact| !fact.unblock_plan).count();
        let is_about_service = facts.venues().count() == facts.out_of_service.len() + repairs;
        if check.actor_kind == ActorKind::Timer && is_about_service {
            // Inherited seats come from other openings, so they can only be checked like those that staff state.
            return self.state_hall_facts(check, facts);
        }
        if check.actor_kind == ActorKind::Timer {
            self.check_inherited_names(check, facts);
            return self.apply_hall_facts(facts);
        }

        check.require_actor(&[ActorKind::Operator]);
        check.require(
            facts.standard_prices.iter().all(|it| it.from.is_some()),
            "a first day for standard prices",
        );
        self.state_hall_facts(check, facts);
    }

    /// The names come from other openings, so only their places can be checked.
    fn check_inherited_names(&self, check: &mut EventCheck<'_>, facts: &HallFacts) {
        check.require(
            facts.venues().count() == facts.names.len(),
            "only names, or only broken and repaired seats, if a timer states them",
        );
        let keys = Vec::from_iter(facts.names.iter().map(ShownName::id_key));
        check.require(keys.is_sorted_by(|one, next| one < next), "each place once, in order");

        let halls = BTreeSet::from_iter(self.seats.showings.iter().map(|shown| &shown.key));
        for (fact, key) in facts.names.iter().zip(&keys) {
            let is_there = |it: &&HallKey| {
                it.venue == key.venue && key.hall.as_ref().is_none_or(|hall| *hall == it.hall)
            };
            check.require(halls.iter().any(is_there), "a place where the opening has a showing");

            let id = fact.hall.as_ref().or(fact.venue.as_ref()).map_or("", String::as_str);
            check.require(fact.name != self.facts.names.get(key).map_or(id, |known| &known.name), NEW_FACTS);
        }
    }

    /// Checks and applies what staff state.
    pub(super) fn state_hall_facts(&mut self, check: &mut EventCheck<'_>, facts: &HallFacts) {
        if facts.is_empty() {
            return;
        }
        for place in &facts.places {
            self.plan_of_fact(check, &place.plan);
            check.validate_time_zone(place.time_zone.as_deref());
            check.validate_text(place.venue.as_ref());
            check.validate_text(place.region.as_ref());
            check.require(self.facts.places.get(&place_key(place)) != Some(place), NEW_FACTS);
        }

        let showings = self.seats.showings.iter().map(|it| (&it.showing.venue, &it.showing.plan));
        let places = self.facts.places.values().chain(&facts.places).map(|it| (&it.venue, &it.plan));
        let venues = Venues::new(showings.chain(places));
        self.check_seat_facts(check, facts, &venues);
        facts.standard_prices.iter().for_each(|fact| self.check_standard_prices(check, fact, &venues));
        facts.names.iter().for_each(|fact| self.check_name(check, fact, &venues));

        let renamed = BTreeSet::from_iter(facts.names.iter().map(ShownName::id_key));
        check.require(renamed.len() == facts.names.len(), "one name for each place");
        self.apply_hall_facts(facts);
    }

    fn plan_of_fact(&self, check: &mut EventCheck<'_>, plan: &PlanName) -> Option<&Arc<Hall>> {
        check.require_some(self.seats.halls.get(plan), "a plan that exists")
    }

    fn check_seat_facts(&self, check: &mut EventCheck<'_>, facts: &HallFacts, venues: &Venues<'_>) {
        let find = |check: &mut EventCheck<'_>, plan: &PlanName, venue: Option<&str>, seats: &[SeatId]| {
            let hall = self.plan_of_fact(check, plan)?;
            venues.require(check, venue, |it| it == plan);
            check.require((1..=MAX_ITEMS_PER_EVENT).contains(&seats.len()), "between 1 and 4,096 seats");
            Some((hall, hall.key(venue), hall.checked_indexes(check, seats)))
        };

        let mut leaving_service = BTreeSet::new();
        for fact in &facts.out_of_service {
            let Some((hall, key, seats)) = find(check, &fact.plan, fact.venue.as_deref(), &fact.seats) else {
                continue;
            };
            check.validate_text(Some(&fact.reason));
            let known = self.service.out_of_service(&key, hall);
            check.require(!seats.iter().any(|seat| known.contains_key(seat)), NEW_FACTS);
            leaving_service.extend(fact.seats.iter().map(|seat| (key.clone(), seat)));
        }

        for fact in &facts.in_service {
            let Some((hall, key, seats)) = find(check, &fact.plan, fact.venue.as_deref(), &fact.seats) else {
                continue;
            };
            let is_contradicted =
                fact.seats.iter().any(|seat| leaving_service.contains(&(key.clone(), seat)));
            check.require(!is_contradicted, "no seat that goes both out of and into service");

            let known = self.service.out_of_service(&key, hall);
            let is_blocked_by_plan =
                |seat| hall.blocks_for_good(seat) && !self.service.is_unblocked(&key, &fact.plan, seat);
            let is_new =
                |seat: &u32| known.contains_key(seat) || fact.unblock_plan && is_blocked_by_plan(*seat);
            check.require(seats.iter().all(is_new), NEW_FACTS);
        }
    }

    fn check_standard_prices(&self, check: &mut EventCheck<'_>, fact: &StandardPrices, venues: &Venues<'_>) {
        let Some(hall) = self.plan_of_fact(check, &fact.plan) else { return };
        venues.require(check, fact.venue.as_deref(), |plan| *plan == fact.plan);
        check.expect_field("prices", &fact.prices, &fact.prices.clone().normalized());
        check.validate_prices(&fact.prices, hall);

        let mut on_sale = hall.seats_without_plan_price().filter(|seat| !hall.blocks_for_good(*seat));
        check.require(
            !on_sale.any(|seat| hall.is_unpriced(seat, &fact.prices)),
            "a price for every seat on sale",
        );

        let known = self.standards_for(hall, fact.venue.as_deref()).filter(|it| it.from == fact.from).last();
        check.require(known.is_none_or(|known| known.prices != fact.prices), NEW_FACTS);
    }

    /// The standards that were stated for `hall`, or for another plan of that hall with the same prices.
    fn standards_for<'a>(
        &'a self,
        hall: &'a Hall,
        venue: Option<&str>,
    ) -> impl Iterator<Item = &'a StandardPrices> {
        let stated = self.facts.prices.get(&hall.key(venue)).into_iter().flatten();
        stated.filter(|it| self.seats.halls.get(&it.plan).is_some_and(|other| other.prices == hall.prices))
    }

    /// A new showing without prices gets its hall's standard for its day.
    pub(super) fn require_standard_prices(&self, check: &mut EventCheck<'_>, showing: &Showing) {
        let has_other_basis = showing.price_basis.as_ref().is_some_and(|it| *it != PriceBasis::Standard);
        if self.facts.prices.is_empty() || !showing.prices.is_empty() || has_other_basis {
            return;
        }
        let Some(hall) = self.seats.halls.get(&showing.plan) else { return };

        let day = business_day_at(showing.starts_at, showing.time_zone.as_deref());
        if let Some(standard) = StandardPrices::on(self.standards_for(hall, showing.venue.as_deref()), day) {
            check.expect_field("showing.prices", &showing.prices, &standard.prices);
            check.expect_field("showing.price_basis", &showing.price_basis, &Some(PriceBasis::Standard));
        }
    }

    fn check_name(&self, check: &mut EventCheck<'_>, fact: &ShownName, venues: &Venues<'_>) {
        check.validate_text(Some(&fact.name));
        check.require(!name_key(&fact.name).is_empty(), "a name with a letter or a digit");
        check.require(self.facts.names.get(&fact.id_key()) != Some(fact), NEW_FACTS);

        let key = fact.hall.as_deref().map(hall_key);
        let name_in = |plan: &PlanName| self.seats.halls.get(plan).map(|hall| hall.name.as_str());
        let is_meant = |plan: &PlanName| key.is_none() || name_in(plan).map(hall_key) == key;
        venues.require(check, fact.venue.as_deref(), is_meant);

        let Some(hall) = fact.hall.as_deref() else {
            return check.require(fact.venue.is_some(), "a venue or a hall");
        };
        let mut plans =
            venues.0.get(&venue_key(fact.venue.as_deref())).into_iter().flat_map(|venue| &venue.plans);
        let id = plans.find(|plan| is_meant(plan)).and_then(|plan| name_in(plan));
        check.require(id == Some(hall), "the id of a hall that the venue has");
    }

    fn apply_hall_facts(&mut self, facts: &HallFacts) {
        self.facts.places.extend(facts.places.iter().map(|place| (place_key(place), place.clone())));
        for fact in &facts.standard_prices {
            let Some(hall) = self.seats.halls.get(&fact.plan) else { continue };
            let stated = self.facts.prices.entry(hall.key(fact.venue.as_deref())).or_default();
            stated.retain(|it| it.plan != fact.plan || it.from != fact.from);
            stated.push(fact.clone());
        }

        // Nobody inherits a rehearsal's names, so the writer does not keep them.
        let names = facts.names.iter().filter(|_| !self.is_rehearsal);
        self.facts.names.extend(names.map(|fact| (fact.id_key(), fact.clone())));
        self.apply_seat_facts(facts);
    }
}
