//! Groups an opening's plans, showings and stated facts into halls.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::{Deserialize, Serialize};
use usher_events::calendar::business_day_at;
use usher_events::halls::{HallFacts, HallKey, StandardPrices};
use usher_events::ids::PlanName;
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;

use crate::blocks::{Block, SeatFact, blocks_of};
use crate::history::HallHistory;
use crate::legacy::{HallRecord, Inference, ReadSeatStates, SeatStates};
use crate::standard::Standard;

/// A plan at a venue, with its standard prices and blocked seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallDocument)]
pub struct StatedHall {
    #[schema(example = "hall-1")]
    pub plan: String,
    /// The hall's id: the name in its plan, or the plan's own if it has none.
    #[schema(example = "Hall 1")]
    pub name: String,
    /// The name that people see, if the hall has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Dolby Cinema")]
    pub hall_name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    pub venue: Option<String>,
    /// The name that people see, if the venue has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam Station")]
    pub venue_name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Seoul")]
    pub region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Asia/Seoul")]
    pub time_zone: Option<String>,
    /// True if neither a showing nor a stated place says where the plan is used.
    pub is_spare: bool,
    pub standard: Standard,
    pub blocks: Vec<Block>,
    /// The `import_mark` of each of the hall's showings that has one. Fans do not need them, so the showings omit them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub import_marks: BTreeMap<String, String>,
}

/// An opening's seating plans by name.
pub(crate) type Plans<'a> = BTreeMap<&'a str, &'a Plan>;

/// The halls by plan, and then by normalised venue.
pub(crate) type Places<'a> = BTreeMap<&'a str, BTreeMap<String, PlacedPlan<'a>>>;

pub(crate) struct PlacedPlan<'a> {
    pub(crate) plan_name: &'a str,
    pub(crate) plan: &'a Plan,
    pub(crate) showings: Vec<&'a Showing>,
    venue: Option<String>,
    region: Option<String>,
    time_zone: Option<String>,
    is_spare: bool,
}

impl<'a> PlacedPlan<'a> {
    fn new(name: &str, plans: &Plans<'a>, venue: &Option<String>) -> Option<Self> {
        let (plan_name, plan) = plans.get_key_value(name)?;
        let venue = venue.clone();
        Some(Self {
            plan_name,
            plan,
            showings: Vec::new(),
            venue,
            region: None,
            time_zone: None,
            is_spare: false,
        })
    }

    fn locate(&mut self, region: &Option<String>, time_zone: &Option<String>) {
        self.region = region.clone().or(self.region.take());
        self.time_zone = time_zone.clone().or(self.time_zone.take());
    }

    fn name(&self) -> &'a str {
        if self.plan.seating.name.trim().is_empty() { self.plan_name } else { &self.plan.seating.name }
    }

    pub(crate) fn key(&self) -> HallKey {
        HallKey::new(self.venue.as_deref(), self.name())
    }

    /// Plans of one physical hall share a standard only if they have the same prices, so a concert layout with other
    /// prices has its own.
    pub(crate) fn shares_standard_with(&self, plan: &str, plans: &Plans<'_>) -> bool {
        let own = &self.plan.details;
        plans.get(plan).is_some_and(|other| {
            own.category_prices == other.details.category_prices
                && own.ticket_types == other.details.ticket_types
                && own.seat_prices == other.details.seat_prices
        })
    }
}

fn places<'a>(
    plans: &Plans<'a>,
    showings: &'a [Showing],
    facts: &[&HallFacts],
    records: &[(&str, HallRecord)],
) -> Places<'a> {
    let mut places = Places::new();
    for showing in showings {
        let Some(new) = PlacedPlan::new(showing.plan.as_str(), plans, &showing.venue) else { continue };
        let at_venue = places.entry(new.plan_name).or_default().entry(venue_key(showing.venue.as_deref()));
        let hall = at_venue.or_insert(new);
        hall.venue.clone_from(&showing.venue);
        hall.locate(&showing.region, &showing.time_zone);
        hall.showings.push(showing);
    }

    // A hall without showings is listed once, with the plan and the place that were stated last.
    let mut listed = HashSet::<_>::from_iter(places.values().flat_map(BTreeMap::values).map(PlacedPlan::key));
    let mut add = |places: &mut Places<'a>, plan: &str, venue, region, time_zone| {
        if let Some(mut hall) = PlacedPlan::new(plan, plans, venue).filter(|hall| listed.insert(hall.key())) {
            hall.locate(region, time_zone);
            places.entry(hall.plan_name).or_default().insert(hall.key().venue, hall);
        }
    };
    for place in facts.iter().flat_map(|facts| &facts.places).rev() {
        add(&mut places, place.plan.as_str(), &place.venue, &place.region, &place.time_zone);
    }
    for (_, HallRecord { place, .. }) in records.iter().rev() {
        if !places.contains_key(place.plan.as_str()) {
            add(&mut places, &place.plan, &place.venue, &place.region, &place.time_zone);
        }
    }
    for facts in facts.iter().rev() {
        let of_seats = facts.out_of_service.iter().map(|it| (&it.plan, &it.venue));
        for (plan, venue) in of_seats.chain(facts.standard_prices.iter().map(|it| (&it.plan, &it.venue))) {
            if venue.is_some() && !places.contains_key(plan.as_str()) {
                add(&mut places, plan.as_str(), venue, &None, &None);
            }
        }
    }

    // An unused plan with the name of a known hall is a layout that was replaced.
    let mut names = HashSet::<_>::from_iter(listed.into_iter().map(|key| key.hall));
    for hall in plans.keys().filter_map(|name| PlacedPlan::new(name, plans, &None)) {
        if !places.contains_key(hall.plan_name) && names.insert(hall.key().hall) {
            places.insert(hall.plan_name, [(String::new(), PlacedPlan { is_spare: true, ..hall })].into());
        }
    }
    places
}

/// What staff stated about each physical hall, in the order of the log.
#[derive(Default)]
struct FactsByHall<'a> {
    seats: HashMap<HallKey, Vec<SeatFact<'a>>>,
    prices: HashMap<HallKey, Vec<&'a StandardPrices>>,
}

impl<'a> FactsByHall<'a> {
    fn new(facts: &[&'a HallFacts], plans: &Plans<'_>) -> Self {
        let key =
            |plan: &PlanName, venue| PlacedPlan::new(plan.as_str(), plans, venue).map(|hall| hall.key());
        let mut by_hall = Self::default();
        for facts in facts {
            let out =
                facts.out_of_service.iter().map(|it| (key(&it.plan, &it.venue), SeatFact::OutOfService(it)));
            let back = facts.in_service.iter().map(|it| (key(&it.plan, &it.venue), SeatFact::InService(it)));
            for (hall, fact) in out.chain(back).filter_map(|(hall, fact)| hall.zip(Some(fact))) {
                by_hall.seats.entry(hall).or_default().push(fact);
            }
            for fact in &facts.standard_prices {
                let Some(hall) = key(&fact.plan, &fact.venue) else { continue };
                by_hall.prices.entry(hall).or_default().push(fact);
            }
        }
        by_hall
    }
}

/// Like [`stated_halls_with_sales`], for an opening in which no seat has been held or booked, such as a draft.
pub fn stated_halls(
    all_plans: &BTreeMap<String, Plan>,
    showings: &[Showing],
    history: &HallHistory,
    now: Timestamp,
) -> Vec<StatedHall> {
    stated_halls_with_sales(all_plans, showings, history, &|_, _| SeatStates::new(), now)
}

/// Returns an opening's halls, including those without showings. `all_plans` includes any hall records.
///
/// `seat_states` is called only for a seat that staff blocked under a release before 0.10.0.
pub fn stated_halls_with_sales(
    all_plans: &BTreeMap<String, Plan>,
    showings: &[Showing],
    history: &HallHistory,
    seat_states: ReadSeatStates<'_>,
    now: Timestamp,
) -> Vec<StatedHall> {
    let mut plans = BTreeMap::new();
    let mut records = Vec::new();
    for (name, plan) in all_plans {
        match HallRecord::decode(name, plan) {
            Some(record) => records.push((name.as_str(), record)),
            None => drop(plans.insert(name.as_str(), plan)),
        }
    }
    records.sort_by_key(|(_, record)| record.revision);

    let facts = Vec::from_iter(history.facts.iter().map(|(_, facts)| facts));
    let places = places(&plans, showings, &facts, &records);
    let before_upgrade = history.legacy.showings(showings);
    let inference = Inference::new(&history.legacy, &records, &before_upgrade, &plans, &places);
    let stated = FactsByHall::new(&facts, &plans);
    let names = history.shown_names();

    let describe = |hall: &PlacedPlan<'_>| {
        let mut prices = stated.prices.get(&hall.key()).cloned().unwrap_or_default();
        prices.retain(|it| hall.shares_standard_with(it.plan.as_str(), &plans));
        let mut standard = inference.standard(hall, &plans);
        standard.apply(prices, &hall.plan.details.prices(), business_day_at(now, hall.time_zone.as_deref()));

        let seat_facts = stated.seats.get(&hall.key()).map_or(&[][..], Vec::as_slice);
        let inferred = inference.blocks(hall, &plans, seat_states, now);
        StatedHall {
            plan: hall.plan_name.to_owned(),
            name: hall.name().to_owned(),
            hall_name: names.hall(hall.venue.as_deref(), hall.name()).map(str::to_owned),
            venue: hall.venue.clone(),
            venue_name: names.venue(hall.venue.as_deref()).map(str::to_owned),
            region: hall.region.clone(),
            time_zone: hall.time_zone.clone(),
            is_spare: hall.is_spare,
            standard,
            blocks: blocks_of(hall, &plans, seat_facts, inferred),
            import_marks: BTreeMap::from_iter(
                hall.showings.iter().filter_map(|it| Some((it.showing.to_string(), it.import_mark.clone()?))),
            ),
        }
    };

    let mut halls = Vec::from_iter(places.values().flat_map(BTreeMap::values));
    halls.sort_by_cached_key(|hall| hall.key());
    halls.into_iter().map(describe).collect()
}
