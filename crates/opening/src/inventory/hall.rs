//! A hall: the seats of one plan, prepared for lookups and searches.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize, Serializer};
use usher_events::halls::{HallKey, SeatLabels};
use usher_events::ids::{Hash, PlanName, SeatId};
use usher_events::plan::{Names, OpensAt, Plan, SeatLabel};
use usher_events::prices::{Fares, Prices};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::UnusableSeat;
use crate::Refusal;
use crate::choosing::{SeatGeometry, Vacancy};
use crate::indexes::SeatIndex;

/// The maximum number of per-seat price overrides in a showing. Every waiting room page loads them.
const MAX_SEAT_PRICE_OVERRIDES: usize = 2_000;

/// A plan's seats, indexed for lookup and search. It stores seat positions but no other drawing data.
/// Immutable, and shared between showings and openings.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Hall {
    plan: Hash,
    /// Empty if the plan gives the hall no name.
    name: String,
    pub(super) seats: Vec<SeatId>,
    index: HashMap<SeatId, SeatIndex>,
    /// The seats that start off sale.
    blocked: Vec<u32>,
    /// The seats that start off sale, and do not go on sale at a set time.
    blocked_for_good: BTreeSet<SeatIndex>,
    /// The seats that go on sale at a set time.
    pub(super) opens: Vec<(Timestamp, SeatIndex)>,
    names: Names,
    pub(super) prices: Prices,
    pub(super) floor: SeatGeometry,
    /// The index of free seats that a new showing starts with.
    pub(super) vacancy: Arc<Vacancy>,
}

impl Hall {
    pub(crate) fn new(plan: &Plan) -> Self {
        let seats: Vec<SeatId> = plan.seating.seats().map(|seat| seat.seat_guid.clone()).collect();
        let index: HashMap<SeatId, SeatIndex> =
            seats.iter().cloned().zip((0..).map(SeatIndex::new)).collect();
        let find = |seat: &SeatId| index.get(seat).copied();
        let blocked = plan.details.initially_blocked().into_iter().filter_map(find);
        let mut blocked: Vec<u32> = blocked.map(u32::from).collect();
        // The blocked seats come from an unordered set. Sort them so that every instance builds the same
        // hall.
        blocked.sort_unstable();
        let opens = plan.details.opens_at.iter();
        let opens = opens.filter_map(|(seat, OpensAt(at))| Some((*at, find(seat)?))).collect();
        let for_good = plan.details.blocked.keys().filter(|seat| !plan.details.opens_at.contains_key(*seat));
        let blocked_for_good = for_good.filter_map(find).collect();
        let name = plan.seating.name.trim().to_owned();
        let names = Names::from_plan(plan);
        let floor = SeatGeometry::new(plan);
        let vacancy = Arc::new(Vacancy::new(&floor, &blocked));
        let prices = plan.details.prices();
        // The plan was parsed from JSON, so serialising it cannot fail.
        let text = serde_json::to_vec(plan).unwrap_or_default();
        let plan = Hash(blake3::hash(&text).into());
        Self { plan, name, seats, index, blocked, blocked_for_good, opens, names, prices, floor, vacancy }
    }

    /// The digest of the hall's plan. Halls with the same digest are equal.
    pub fn plan(&self) -> Hash {
        self.plan
    }

    /// The hall's name, or else that of its `plan`.
    pub(crate) fn name<'a>(&'a self, plan: &'a PlanName) -> &'a str {
        if self.name.is_empty() { plan.as_str() } else { &self.name }
    }

    /// The physical hall that `plan` describes at `venue`.
    pub(crate) fn key(&self, plan: &PlanName, venue: Option<&str>) -> HallKey {
        HallKey::new(venue, self.name(plan))
    }

    pub(crate) fn blocks_for_good(&self, seat: SeatIndex) -> bool {
        self.blocked_for_good.contains(&seat)
    }

    /// The seats that a showing with this plan keeps from other showings.
    pub(crate) fn occupied_seats(&self, shares_hall: bool) -> BTreeSet<SeatId> {
        let seats = self.seats.iter().zip((0..).map(SeatIndex::new));
        seats
            .filter(|(_, at)| !(shares_hall && self.blocks_for_good(*at)))
            .map(|(id, _)| id.clone())
            .collect()
    }

    pub(crate) fn has_prices_of(&self, other: &Self) -> bool {
        self.prices == other.prices
    }

    /// Finds `seats`, which may be of another plan of the hall. Returns the index of each with its position in `seats`.
    pub(crate) fn find_all<'a>(
        &'a self,
        seats: &'a [UnusableSeat],
    ) -> impl Iterator<Item = (SeatIndex, usize)> + 'a {
        let labels = (!seats.is_empty()).then(|| SeatLabels::from_names(&self.names, self.seats.iter()));
        seats.iter().enumerate().filter_map(move |(nth, wanted)| {
            Some((self.find_seat(labels.as_ref()?.find(&wanted.seat, &wanted.label)?)?, nth))
        })
    }

    /// The state of each seat in a new showing.
    pub(super) fn initial_states(&self) -> Vec<SeatState> {
        let mut states = vec![SeatState::Free; self.seats.len()];
        for seat in &self.blocked {
            states[*seat as usize] = SeatState::Blocked;
        }
        states
    }

    pub(crate) fn find_seat(&self, seat: &SeatId) -> Option<SeatIndex> {
        self.index.get(seat).copied()
    }

    pub(super) fn seat_id(&self, seat: SeatIndex) -> SeatId {
        self.seats[seat.position()].clone()
    }

    pub(crate) fn seat_ids(&self, seats: &[SeatIndex]) -> Vec<SeatId> {
        seats.iter().map(|seat| self.seat_id(*seat)).collect()
    }

    /// The labels of `seats`, with the plan's prices.
    pub(crate) fn labels(&self, seats: impl IntoIterator<Item = SeatIndex>) -> Vec<SeatLabel> {
        seats.into_iter().filter_map(|seat| self.names.label(seat.position(), self.seat_id(seat))).collect()
    }

    /// The labels of `seats`, each with its standard price after the showing's overrides in `prices`.
    pub(crate) fn labels_with_prices(
        &self,
        seats: impl IntoIterator<Item = SeatIndex>,
        prices: &Prices,
    ) -> Vec<SeatLabel> {
        self.labels(seats).into_iter().map(|label| prices.with_standard_price(&self.prices, label)).collect()
    }

    /// Refuses the prices of a showing whose seats start as the plan says, if they are invalid or incomplete.
    pub(crate) fn check_prices(&self, field: &str, prices: &Prices) -> Result<(), Refusal> {
        self.check_prices_with_blocks(field, prices, |_| true)
    }

    /// Refuses a showing's prices if they are invalid or incomplete. A seat needs no price only while the plan's block
    /// keeps it off sale: staff sell house seats too, and any other block is expected to end.
    pub(super) fn check_prices_with_blocks(
        &self,
        field: &str,
        prices: &Prices,
        is_still_blocked: impl Fn(SeatIndex) -> bool,
    ) -> Result<(), Refusal> {
        self.check_overrides(field, prices)?;
        if !self.has_prices(prices) {
            return Ok(());
        }

        let is_off_sale = |seat: SeatIndex| self.blocks_for_good(seat) && is_still_blocked(seat);
        let unpriced = self.names.unpriced().filter(|(_, name)| !prices.category_prices.contains_key(*name));
        let on_sale = unpriced.map(|(nth, _)| SeatIndex::new(nth)).filter(|seat| !is_off_sale(*seat));
        self.check_priced(field, prices, on_sale)
    }

    /// Refuses if one of `seats` has no price, although the plan or the showing's `prices` have some.
    pub(super) fn check_priced(
        &self,
        field: &str,
        prices: &Prices,
        seats: impl IntoIterator<Item = SeatIndex>,
    ) -> Result<(), Refusal> {
        let Some(SeatLabel { seat, category, .. }) = self.first_unpriced(prices, seats) else {
            return Ok(());
        };
        let problem = if category.is_empty() {
            format!("the seat `{seat}` has no price: add one to `seat_prices`, or 0 if it is free")
        } else {
            format!(
                "the category `{category}` has no price: add one to `category_prices`, or 0 if it is free"
            )
        };
        Err(Refusal::invalid(field, problem))
    }

    /// The first of `seats` without a price. `None` if there are no prices at all, because a shop then sets them.
    pub(super) fn first_unpriced(
        &self,
        prices: &Prices,
        seats: impl IntoIterator<Item = SeatIndex>,
    ) -> Option<SeatLabel> {
        if !self.has_prices(prices) {
            return None;
        }
        seats
            .into_iter()
            .flat_map(|seat| self.labels_with_prices([seat], prices))
            .find(|it| it.price.is_none())
    }

    fn has_prices(&self, overrides: &Prices) -> bool {
        self.prices.currency().or_else(|| overrides.currency()).is_some()
    }

    /// Refuses a showing's price overrides if they are too many or invalid for this hall's plan.
    fn check_overrides(&self, field: &str, prices: &Prices) -> Result<(), Refusal> {
        if prices.is_empty() {
            return Ok(());
        }
        if prices.seat_prices.len() > MAX_SEAT_PRICE_OVERRIDES {
            let problem =
                format!("expected at most {MAX_SEAT_PRICE_OVERRIDES} seats; use categories for more");
            return Err(Refusal::invalid(format!("{field}.seat_prices"), problem));
        }
        let has_category = |name: &str| self.floor.category_index(name).is_some();
        let errors = prices.errors(&self.prices, |seat| self.find_seat(seat).is_some(), has_category);
        let first = errors.into_iter().next().map(|error| error.within(field));
        first.map_or(Ok(()), |error| Err(Refusal::invalid(error.path, error.problem)))
    }
}

/// Seats with their labels and prices. The labels are built during serialisation, which keeps that work off the
/// writer's thread.
#[derive(Clone)]
pub struct NamedSeats {
    pub(super) hall: Option<Arc<Hall>>,
    pub(super) seats: Vec<SeatIndex>,
    pub(super) fares: Fares,
}

impl NamedSeats {
    /// Builds the seat labels, with their ticket types and prices.
    pub fn places(&self) -> Vec<SeatLabel> {
        let labels = self.hall.as_ref().map(|hall| hall.labels(self.seats.iter().copied()));
        self.fares.priced(labels.unwrap_or_default())
    }
}

impl fmt::Debug for NamedSeats {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.places().fmt(f)
    }
}

impl PartialEq for NamedSeats {
    fn eq(&self, other: &Self) -> bool {
        self.places() == other.places()
    }
}

impl Serialize for NamedSeats {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.places().serialize(serializer)
    }
}
