//! The halls and showings of one opening. Seats are identified by their index in the plan.

use std::sync::{Arc, OnceLock};

use hashbrown::HashMap;
use usher_events::event::{Event, HallChanged, HouseSeatsReleased, ShowingChanged};
use usher_events::halls::{ShownNames, hall_name};
use usher_events::ids::{PlanName, SeatId, ShowingId};
use usher_events::plan::{Money, Plan, Seat, SeatKind, Showing};
use usher_events::prices::{Fares, Prices};
use usher_events::{queue_events, sale_events, setup_events, writer_events};

use crate::formatting::join_names;

/// A hall's seating plan, with its seats indexed in plan order.
#[derive(Debug, Default)]
pub struct Hall {
    /// The plan as it was submitted. `None` in the default hall, which has no seats.
    pub plan: Option<Box<Plan>>,
    /// Indexes of the seats that start out blocked in a new showing.
    pub blocked: Vec<u32>,
    /// The seat ids, in plan order.
    pub seats: Vec<SeatId>,
    seat_indexes: HashMap<SeatId, u32>,
    prices: Prices,
    labels: OnceLock<Vec<Box<str>>>,
    categories: OnceLock<Vec<Box<str>>>,
}

impl Hall {
    fn new(plan: &Plan) -> Self {
        let seats: Vec<SeatId> = plan.seating.seats().map(|seat| seat.seat_guid.clone()).collect();
        let index: HashMap<SeatId, u32> = seats.iter().cloned().zip(0..).collect();
        let blocked = plan.details.initially_blocked();
        let blocked = blocked.into_iter().filter_map(|seat| index.get(seat).copied()).collect();
        let prices = plan.details.prices();
        let plan = Some(Box::new(plan.clone()));
        Self { plan, blocked, seats, seat_indexes: index, prices, ..Self::default() }
    }

    /// Returns the name in the hall's plan.
    pub fn name(&self) -> &str {
        self.plan.as_ref().map_or("", |plan| &plan.seating.name)
    }

    /// Returns each seat's label: its row and number, such as `G7`, or else its id.
    pub fn labels(&self) -> &[Box<str>] {
        self.labels.get_or_init(|| {
            let rows = self.plan.iter().flat_map(|plan| &plan.seating.zones).flat_map(|zone| &zone.rows);
            let label = |row: &str, seat: &Seat| match (row, seat.seat_number.as_str()) {
                ("", _) | (_, "") => seat.seat_guid.as_str().into(),
                (row, number) => [row, number].concat().into(),
            };
            rows.flat_map(|row| row.seats.iter().map(|seat| label(&row.row_number, seat))).collect()
        })
    }

    /// Returns each seat's price category, in plan order.
    pub fn categories(&self) -> &[Box<str>] {
        self.categories.get_or_init(|| {
            let seats = self.plan.iter().flat_map(|plan| plan.seating.seats());
            seats.map(|seat| seat.category.as_str().into()).collect()
        })
    }

    /// A seat's standard price under a showing's `prices`.
    pub fn price(&self, seat: u32, prices: &Prices) -> Option<Money> {
        let (id, category) = self.seats.get(seat as usize).zip(self.categories().get(seat as usize))?;
        prices.fare(&self.prices, id, category, None)?.price
    }

    /// Returns a seat's price according to the seating plan, ignoring any showing's own prices.
    pub fn plan_price(&self, seat: &SeatId) -> Option<Money> {
        self.price(self.find(seat)?, &Prices::default())
    }

    /// Returns what `seats` cost under a showing's `prices`, with the ticket types in `fares`. A type that is not sold
    /// under these prices costs the standard price. Returns `None` if no seat has a price.
    pub(crate) fn cost(&self, seats: &[SeatId], fares: &Fares, prices: &Prices) -> Option<u64> {
        let price = |id: &SeatId| {
            let seat = self.find(id)?;
            let ticket_type = fares.0.get(id).and_then(|it| it.ticket_type.as_deref());
            let fare = prices.fare(&self.prices, id, self.categories().get(seat as usize)?, ticket_type);
            fare.map_or_else(|| self.price(seat, prices), |fare| fare.price)
        };
        seats.iter().filter_map(price).map(|price| price.amount).reduce(u64::saturating_add)
    }

    /// Returns the house seats that `showing` has not released to the public.
    pub(crate) fn house_seats(&self, showing: &Showing) -> impl Iterator<Item = u32> {
        let kinds = self.plan.iter().flat_map(|plan| &plan.details.kinds);
        let house_seats =
            kinds.filter(|(seat, kind)| **kind == SeatKind::House && !showing.released.contains(seat));
        house_seats.filter_map(|(seat, _)| self.find(seat))
    }

    /// Returns the seats that match `name`: by exact id, or else by label, ignoring case and punctuation.
    pub fn seats_named(&self, name: &str) -> Vec<u32> {
        if let Ok(Some(seat)) = SeatId::new(name).map(|id| self.find(&id)) {
            return vec![seat];
        }
        let normalize = |text: &str| {
            let letters = text.chars().filter(|letter| letter.is_alphanumeric());
            letters.flat_map(char::to_uppercase).collect::<String>()
        };
        let name = normalize(name);
        (0..).zip(self.labels()).filter(|(_, label)| normalize(label) == name).map(|(seat, _)| seat).collect()
    }

    /// Returns a seat's index in the plan.
    pub fn find(&self, seat: &SeatId) -> Option<u32> {
        self.seat_indexes.get(seat).copied()
    }
}

/// A showing with its hall.
#[derive(Debug, Clone)]
pub struct ShowingState {
    /// The showing's latest version.
    pub showing: Showing,
    /// The hall in which the showing takes place.
    pub hall: Arc<Hall>,
}

/// All halls and showings of one opening.
#[derive(Debug, Default)]
pub struct Halls {
    plans: HashMap<PlanName, Arc<Hall>>,
    /// The showings, in the order in which they were added.
    pub showings: Vec<ShowingState>,
    showing_indexes: HashMap<ShowingId, u32>,
    pub(crate) names: ShownNames,
}

impl Halls {
    /// Applies an event that adds or changes plans or showings. Returns the number of new showings.
    pub fn apply(&mut self, event: &Event) -> usize {
        self.names.apply(event);
        match event {
            Event::OpeningScheduled(event) => {
                event.plans.iter().for_each(|(name, plan)| self.add_plan(name, plan));
                event.showings.iter().map(|showing| self.add_showing(showing)).sum()
            }
            Event::PlanAdded(event) => {
                self.add_plan(&event.name, &event.plan);
                0
            }
            Event::ShowingAdded(event) => self.add_showing(&event.showing),
            Event::ShowingsChanged(_) => event.parts().map(|part| self.apply(&part)).sum(),
            Event::ShowingChanged(ShowingChanged { showing, .. })
            | Event::HallChanged(HallChanged { showing, .. })
            | Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. }) => {
                if let Some((index, hall)) = self.find(&showing.showing).zip(self.plans.get(&showing.plan)) {
                    self.showings[index as usize] =
                        ShowingState { showing: showing.clone(), hall: Arc::clone(hall) };
                }
                0
            }
            setup_events!() | queue_events!() | sale_events!() | writer_events!() => 0,
        }
    }

    fn add_plan(&mut self, name: &PlanName, plan: &Plan) {
        self.plans.insert(name.clone(), Arc::new(Hall::new(plan)));
    }

    fn add_showing(&mut self, showing: &Showing) -> usize {
        let Some(hall) = self.plans.get(&showing.plan) else { return 0 };
        self.showing_indexes
            .insert(showing.showing.clone(), u32::try_from(self.showings.len()).unwrap_or(u32::MAX));
        self.showings.push(ShowingState { showing: showing.clone(), hall: Arc::clone(hall) });
        1
    }

    /// Returns the hall with the given plan name.
    pub fn hall(&self, plan: &PlanName) -> Option<&Hall> {
        self.plans.get(plan).map(|hall| &**hall)
    }

    /// The name that people see for the venue with the id `venue`.
    pub(crate) fn venue_name<'a>(&'a self, venue: Option<&'a str>) -> Option<&'a str> {
        self.names.venue(venue).or(venue)
    }

    /// The name that people see for the hall that `plan` describes at `venue`.
    pub(crate) fn hall_name<'a>(&'a self, venue: Option<&str>, plan: &'a PlanName) -> &'a str {
        let layout = self.hall(plan).and_then(|hall| hall.plan.as_deref());
        let id = layout.map_or(plan.as_str(), |layout| hall_name(plan, layout));
        self.names.hall(venue, id).unwrap_or(id)
    }

    /// Names a hall with its venue, such as `Gangnam · Hall 1`.
    pub(crate) fn place_name(&self, venue: Option<&str>, plan: &PlanName) -> String {
        join_names(self.venue_name(venue).into_iter().chain([self.hall_name(venue, plan)]), " · ")
    }

    /// Returns the showing's index and, for each seat of its current hall, the seat's index in the new hall.
    /// Call this before applying the hall change.
    pub(crate) fn seat_mapping(&self, showing: &Showing) -> Option<(u32, Vec<Option<u32>>)> {
        let index = self.find(&showing.showing)?;
        let new = self.hall(&showing.plan)?;
        Some((index, self.showing_at(index)?.hall.seats.iter().map(|seat| new.find(seat)).collect()))
    }

    /// Returns a showing's index in `showings`.
    pub fn find(&self, showing: &ShowingId) -> Option<u32> {
        self.showing_indexes.get(showing).copied()
    }

    /// Returns the showing with the given index.
    pub fn showing_at(&self, index: u32) -> Option<&ShowingState> {
        self.showings.get(index as usize)
    }

    /// Returns the id of a seat, given the showing's and the seat's index.
    pub fn seat(&self, showing: u32, seat: u32) -> Option<&SeatId> {
        self.showing_at(showing)?.hall.seats.get(seat as usize)
    }

    /// Returns the labels of the given seats of a showing, separated by spaces, such as `G7 G8`.
    pub fn seat_labels(&self, showing: u32, seats: &[u32]) -> String {
        let Some(state) = self.showing_at(showing) else { return String::new() };
        let labels = seats.iter().filter_map(|seat| state.hall.labels().get(*seat as usize));
        join_names(labels, " ")
    }

    /// Returns the ids of the given seats of a showing.
    pub fn seat_ids(&self, showing: u32, seats: &[u32]) -> Vec<&SeatId> {
        seats.iter().filter_map(|seat| self.seat(showing, *seat)).collect()
    }
}
