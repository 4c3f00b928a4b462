//! The seating plan data that the rule checker needs. Seats are identified by their index in the plan.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashMap;
use usher_events::halls::{HallKey, SeatLabels, hall_name};
use usher_events::ids::{PlanName, SeatId};
use usher_events::plan::{Money, Names, OpensAt, Plan, Point, SeatKind, SeatLabel};
use usher_events::prices::Prices;
use usher_events::time::Timestamp;

use super::check::{EventCheck, saturating_u32};

/// A gap between seats is an aisle if it exceeds the zone's median gap by more than this factor.
const AISLE_GAP_FACTOR: f64 = 1.5;

/// A restriction on who may hold a seat.
#[derive(Debug)]
pub(super) enum SeatRestriction {
    House,
    Wheelchair,
    /// A companion seat, with the wheelchair spaces that it belongs to.
    Companion(Vec<u32>),
}

#[derive(Debug)]
pub(super) struct Hall {
    pub(super) name: String,
    pub(super) seats: Vec<SeatId>,
    seat_indexes: HashMap<SeatId, u32>,
    seat_names: Names,
    pub(super) categories: Vec<String>,
    pub(super) prices: Prices,
    /// The seats that start out blocked in a new showing.
    pub(super) initially_blocked: Vec<u32>,
    /// Those of them that do not go on sale at a set time.
    blocked_for_good: BTreeSet<u32>,
    pub(super) release_times: Vec<(Timestamp, u32)>,
    pub(super) restrictions: BTreeMap<u32, SeatRestriction>,
}

impl Hall {
    pub(super) fn new(name: &PlanName, plan: &Plan) -> Self {
        let seats: Vec<SeatId> = plan.seating.seats().map(|seat| seat.seat_guid.clone()).collect();
        let index: HashMap<SeatId, u32> = seats.iter().cloned().zip(0..).collect();
        let find = |seat: &SeatId| index.get(seat).copied();
        let opens = plan.details.opens_at.iter();
        let for_good = plan.details.blocked.keys().filter(|seat| !plan.details.opens_at.contains_key(*seat));
        Self {
            name: hall_name(name, plan).to_owned(),
            blocked_for_good: for_good.filter_map(find).collect(),
            seat_names: Names::from_plan(plan),
            categories: plan.seating.categories.iter().map(|category| category.name.clone()).collect(),
            prices: plan.details.prices(),
            initially_blocked: plan.details.initially_blocked().into_iter().filter_map(find).collect(),
            release_times: opens.filter_map(|(seat, OpensAt(at))| Some((*at, find(seat)?))).collect(),
            restrictions: seat_restrictions(plan, &seats),
            seats,
            seat_indexes: index,
        }
    }

    pub(super) fn find(&self, seat: &SeatId) -> Option<u32> {
        self.seat_indexes.get(seat).copied()
    }

    /// Returns the indexes of `seats`, and checks that each exists and is listed once. Unknown seats are
    /// skipped.
    pub(super) fn checked_indexes(&self, check: &mut EventCheck<'_>, seats: &[SeatId]) -> Vec<u32> {
        let found: Vec<u32> = seats.iter().filter_map(|seat| self.find(seat)).collect();
        check.require(found.len() == seats.len(), "seats that the hall has");
        let mut sorted = found.clone();
        sorted.sort_unstable();
        check.require(sorted.is_sorted_by(|one, next| one < next), "each seat only once");
        found
    }

    /// The physical hall that this plan describes at `venue`.
    pub(super) fn key(&self, venue: Option<&str>) -> HallKey {
        HallKey::new(venue, &self.name)
    }

    pub(super) fn labels(&self) -> SeatLabels<'_> {
        SeatLabels::from_names(&self.seat_names, self.seats.iter())
    }

    pub(super) fn blocks_for_good(&self, seat: u32) -> bool {
        self.blocked_for_good.contains(&seat)
    }

    pub(super) fn seat_id(&self, seat: u32) -> &SeatId {
        &self.seats[seat as usize]
    }

    pub(super) fn seat_ids(&self, seats: &[u32]) -> Vec<SeatId> {
        seats.iter().map(|seat| self.seat_id(*seat).clone()).collect()
    }

    /// A seat's name, category and price in the plan.
    pub(super) fn label(&self, seat: u32) -> Option<SeatLabel> {
        self.seat_names.label(seat as usize, self.seat_id(seat).clone())
    }

    pub(super) fn plan_price(&self, seat: &SeatId) -> Option<Money> {
        self.label(self.find(seat)?)?.price
    }

    /// The seats that have no price in the plan.
    pub(super) fn seats_without_plan_price(&self) -> impl Iterator<Item = u32> {
        self.seat_names.unpriced().map(|(seat, _)| saturating_u32(seat))
    }

    /// Whether `seat` has no price, although the plan or a showing's `prices` have some.
    pub(super) fn is_unpriced(&self, seat: u32, prices: &Prices) -> bool {
        self.prices.currency().or(prices.currency()).is_some()
            && self
                .label(seat)
                .is_some_and(|label| prices.with_standard_price(&self.prices, label).price.is_none())
    }

    pub(super) fn is_house_seat(&self, seat: u32) -> bool {
        matches!(self.restrictions.get(&seat), Some(SeatRestriction::House))
    }
}

/// Computes each seat's restriction. A companion seat belongs to the wheelchair spaces in its unbroken run of
/// wheelchair spaces and companion seats.
fn seat_restrictions(plan: &Plan, seats: &[SeatId]) -> BTreeMap<u32, SeatRestriction> {
    let mut reserved = BTreeMap::new();
    if plan.details.kinds.is_empty() {
        return reserved;
    }
    let kind = |seat: &u32| plan.details.kinds.get(&seats[*seat as usize]).copied();
    let is_special = |seat: &u32| matches!(kind(seat), Some(SeatKind::Wheelchair | SeatKind::Companion));
    let all: Vec<u32> = (0..saturating_u32(seats.len())).collect();
    let beside = adjacent_to_previous(plan);
    for run in all.chunk_by(|one, next| beside[*next as usize] && is_special(one) && is_special(next)) {
        let spaces = || run.iter().copied().filter(|seat| kind(seat) == Some(SeatKind::Wheelchair)).collect();
        reserved.extend(run.iter().filter_map(|seat| match kind(seat)? {
            SeatKind::House => Some((*seat, SeatRestriction::House)),
            SeatKind::Wheelchair => Some((*seat, SeatRestriction::Wheelchair)),
            SeatKind::Companion => Some((*seat, SeatRestriction::Companion(spaces()))),
            SeatKind::RestrictedView => None,
        }));
    }
    reserved
}

/// For each seat, whether it adjoins the one before it, in the same row and without an aisle between them.
fn adjacent_to_previous(plan: &Plan) -> Vec<bool> {
    let distance = |a: Point, b: Point| ((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)).sqrt();
    let mut beside = Vec::new();
    for zone in &plan.seating.zones {
        let mut gaps = Vec::new();
        for row in &zone.rows {
            let (x, y) = (zone.position.x + row.position.x, zone.position.y + row.position.y);
            let mut before = None;
            for seat in &row.seats {
                let here = Point { x: x + seat.position.x, y: y + seat.position.y };
                gaps.push(before.replace(here).map(|before| distance(before, here)));
            }
        }
        let mut sorted: Vec<f64> = gaps.iter().copied().flatten().collect();
        sorted.sort_unstable_by(f64::total_cmp);
        let median = sorted.get(sorted.len().saturating_sub(1) / 2).copied().unwrap_or_default();
        beside.extend(gaps.into_iter().map(|gap| gap.is_some_and(|gap| gap <= AISLE_GAP_FACTOR * median)));
    }
    beside
}
