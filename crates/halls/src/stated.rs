//! Groups an opening's plans, records and showings into halls.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::{Deserialize, Serialize};
use usher_events::ids::ShowingId;
use usher_events::plan::{Plan, Showing};
use usher_events::time::Timestamp;

use crate::blocks::{Block, RoomBlocks, RoomShowing, SeatLabels};
use crate::history::{HallHistory, HallStep, SeatStatement};
use crate::names::{Room, hall_key, venue_key};
use crate::record::{HallPlace, HallRecord};
use crate::sales::{HallSales, ReadSeatStates, SeatStates};
use crate::standard::Standard;

/// A plan at a venue, with its standard prices and blocked seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[schema(as = HallDocument)]
pub struct StatedHall {
    #[schema(example = "hall-1")]
    pub plan: String,
    /// The hall's name, or the plan's if it has none.
    #[schema(example = "Hall 1")]
    pub name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Lumen Gangnam")]
    pub venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Seoul")]
    pub region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Asia/Seoul")]
    pub time_zone: Option<String>,
    /// True if neither a showing nor a record says where the plan is used.
    pub is_spare: bool,
    pub standard: Standard,
    /// The highest revision of the opening's hall records, or 0.
    #[schema(example = 0)]
    pub revision: u32,
    pub blocks: Vec<Block>,
}

struct PlacedPlan<'a> {
    plan: &'a Plan,
    place: HallPlace,
    is_spare: bool,
    showings: Vec<&'a Showing>,
}

impl<'a> PlacedPlan<'a> {
    fn new(name: &str, plan: &'a Plan) -> Self {
        let hall = if plan.seating.name.trim().is_empty() { name } else { &plan.seating.name };
        let place = HallPlace {
            plan: name.to_owned(),
            hall: hall.to_owned(),
            venue: None,
            region: None,
            time_zone: None,
        };
        Self { plan, place, is_spare: false, showings: Vec::new() }
    }

    fn locate(&mut self, venue: &Option<String>, region: &Option<String>, time_zone: &Option<String>) {
        let place = &mut self.place;
        place.venue.clone_from(venue);
        place.region = region.clone().or(place.region.take());
        place.time_zone = time_zone.clone().or(place.time_zone.take());
    }

    fn room(&self) -> Room {
        (venue_key(self.place.venue.as_ref()), hall_key(&self.place.hall))
    }
}

/// The halls by plan, and then by normalised venue.
type Places<'a> = BTreeMap<&'a str, BTreeMap<String, PlacedPlan<'a>>>;

fn places<'a>(
    plans: &BTreeMap<&'a str, &'a Plan>,
    records: &[(&str, HallRecord)],
    showings: &'a [Showing],
) -> Places<'a> {
    let mut places = Places::new();
    for showing in showings {
        let Some((name, plan)) = plans.get_key_value(showing.plan.as_str()) else { continue };
        let at_venue = places.entry(name).or_default().entry(venue_key(showing.venue.as_ref()));
        let hall = at_venue.or_insert_with(|| PlacedPlan::new(name, plan));
        hall.locate(&showing.venue, &showing.region, &showing.time_zone);
        hall.showings.push(showing);
    }

    let mut rooms = HashSet::<_>::from_iter(places.values().flat_map(BTreeMap::values).map(PlacedPlan::room));
    for (_, HallRecord { place, .. }) in records.iter().rev() {
        let Some((name, plan)) = plans.get_key_value(place.plan.as_str()) else { continue };
        let mut hall = PlacedPlan::new(name, plan);
        hall.locate(&place.venue, &place.region, &place.time_zone);
        if !places.contains_key(name) && rooms.insert(hall.room()) {
            places.insert(name, [(hall.room().0, hall)].into());
        }
    }

    // An unused plan with the name of a known hall is a layout that was replaced.
    let mut names = HashSet::<_>::from_iter(rooms.into_iter().map(|(_, name)| name));
    for (name, plan) in plans {
        let hall = PlacedPlan { is_spare: true, ..PlacedPlan::new(name, plan) };
        if !places.contains_key(name) && names.insert(hall.room().1) {
            places.insert(name, [(String::new(), hall)].into());
        }
    }
    places
}

/// Returns the physical halls that a record is about. It follows its plan's showings if their venue was renamed.
fn rooms_of(record: &HallRecord, places: &Places<'_>) -> Vec<Room> {
    let venue = venue_key(record.place.venue.as_ref());
    match places.get(record.place.plan.as_str()) {
        Some(venues) if venues.len() == 1 || venue.is_empty() => {
            venues.values().map(PlacedPlan::room).collect()
        }
        _ => vec![(venue, hall_key(&record.place.hall))],
    }
}

/// A history, indexed by showing.
#[derive(Default)]
struct HistoryIndex<'a> {
    /// Each step with its position. Records are under `None`.
    steps: HashMap<Option<&'a ShowingId>, Vec<(usize, &'a HallStep)>>,
    added_at: HashMap<&'a ShowingId, Timestamp>,
    statements: HashMap<&'a ShowingId, Vec<&'a SeatStatement>>,
}

impl<'a> HistoryIndex<'a> {
    fn new(history: &'a HallHistory) -> Self {
        let mut index = Self::default();
        for (nth, step) in history.steps.iter().enumerate() {
            index.steps.entry(step.showing()).or_default().push((nth, step));
            if let HallStep::Added { showing, at } = step {
                index.added_at.insert(showing, *at);
            }
        }
        for statement in &history.statements {
            index.statements.entry(&statement.showing).or_default().push(statement);
        }
        index
    }

    fn steps_of(&self, showings: &[&'a Showing]) -> Vec<&'a HallStep> {
        let keys = showings.iter().map(|it| Some(&it.showing)).chain([None]);
        let steps = keys.filter_map(|key| self.steps.get(&key)).flatten().copied();
        BTreeMap::from_iter(steps).into_values().collect()
    }

    fn blocks_in(
        &'a self,
        room: &[&'a PlacedPlan<'a>],
        seat_states: ReadSeatStates<'a>,
        now: Timestamp,
    ) -> RoomBlocks<'a> {
        let mut showings =
            Vec::from_iter(room.iter().flat_map(|hall| &hall.showings).map(|showing| RoomShowing {
                showing,
                added_at: self.added_at.get(&showing.showing).copied(),
                statements: self.statements.get(&showing.showing).map_or(&[], Vec::as_slice),
            }));
        showings.sort_by_key(|it| it.showing.starts_at);

        let has_statements = showings.iter().any(|it| !it.statements.is_empty());
        let with_blocks = room.iter().filter(|hall| has_statements || !hall.plan.details.blocked.is_empty());
        let labels = with_blocks.map(|hall| (hall.place.plan.as_str(), SeatLabels::new(hall.plan)));
        RoomBlocks { showings, labels: labels.collect(), sales: HallSales::new(seat_states), now }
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

/// Returns an opening's halls, including those without showings. `all_plans` includes the records.
///
/// `seat_states` is called only for a seat that staff blocked in an earlier showing and not in this one.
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
    let revision = records.last().map_or(0, |(_, record)| record.revision);

    let places = places(&plans, &records, showings);
    let mut rooms = BTreeMap::<Room, (Vec<_>, Vec<_>)>::new();
    for hall in places.values().flat_map(BTreeMap::values) {
        rooms.entry(hall.room()).or_default().0.push(hall);
    }
    for (name, record) in records.iter().filter(|(_, record)| !record.prices.is_empty()) {
        for room in rooms_of(record, &places) {
            rooms.entry(room).or_default().1.push((*name, record));
        }
    }

    let index = HistoryIndex::new(history);
    let mut halls = Vec::new();
    for (room, records) in rooms.values() {
        let blocks = index.blocks_in(room, seat_states, now);
        for hall in room {
            let standard = standard_of(hall, room, records, &plans, &index);
            let HallPlace { plan, hall: name, venue, region, time_zone } = hall.place.clone();
            let blocks = blocks.in_plan(&plan, hall.plan);
            let is_spare = hall.is_spare;
            halls.push(StatedHall {
                plan,
                name,
                venue,
                region,
                time_zone,
                is_spare,
                standard,
                revision,
                blocks,
            });
        }
    }
    halls
}

/// Returns the standard prices of `hall`. Seating plans of one physical hall share a standard only if they have the
/// same prices, so a concert layout with other prices has its own.
fn standard_of<'a>(
    hall: &PlacedPlan<'a>,
    room: &[&PlacedPlan<'a>],
    records: &[(&str, &HallRecord)],
    plans: &BTreeMap<&str, &Plan>,
    index: &HistoryIndex<'a>,
) -> Standard {
    let own = &hall.plan.details;
    let is_shared = |other: &Plan| {
        own.category_prices == other.details.category_prices
            && own.ticket_types == other.details.ticket_types
            && own.seat_prices == other.details.seat_prices
    };

    let mut records = records.to_vec();
    records.retain(|(_, record)| plans.get(record.place.plan.as_str()).is_some_and(|plan| is_shared(plan)));
    let showings =
        Vec::from_iter(room.iter().filter(|it| is_shared(it.plan)).flat_map(|it| it.showings.clone()));
    Standard::replay(&own.prices(), &records, &showings, &index.steps_of(&showings))
}
