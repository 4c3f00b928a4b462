//! Counts the seats that are left to book in each showing, to tell when a venue sells out.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};

use super::VenueKey;
use crate::event::{Event, HallChanged, OpeningScheduled, PolicyChanged};
use crate::ids::{PlanName, SeatId, ShowingId};
use crate::ledger::{self, Entry};
use crate::plan::{Plan, SeatKind, Showing};
use crate::policy::Policy;
use crate::states::SeatState;
use crate::time::Timestamp;
use crate::venues::{is_reserved_seat, name_key, showings_in};

/// The seats of a plan. Postgres stores this as JSON.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanStock {
    /// Sorted.
    seats: Vec<SeatId>,
    blocked: BTreeSet<SeatId>,
    kinds: BTreeMap<SeatId, SeatKind>,
}

impl From<&Plan> for PlanStock {
    fn from(plan: &Plan) -> Self {
        let kinds = plan.details.kinds.iter().filter(|(_, kind)| **kind != SeatKind::RestrictedView);

        let seats = BTreeSet::from_iter(plan.seating.seats().map(|seat| seat.seat_guid.clone()));

        Self {
            seats: Vec::from_iter(seats),
            blocked: plan.details.initially_blocked().into_iter().cloned().collect(),
            kinds: kinds.map(|(seat, kind)| (seat.clone(), *kind)).collect(),
        }
    }
}

impl PlanStock {
    fn position(&self, seat: &SeatId) -> Option<usize> {
        self.seats.binary_search(seat).ok()
    }
}

/// One bit for each of a plan's seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct SeatBits(Vec<u32>);

impl SeatBits {
    fn get(&self, position: usize) -> bool {
        self.0.get(position / 32).is_some_and(|word| word & (1 << (position % 32)) != 0)
    }

    fn set(&mut self, position: usize, value: bool) {
        if self.get(position) != value {
            self.0.resize(self.0.len().max(position / 32 + 1), 0);
            self.0[position / 32] ^= 1 << (position % 32);
        }
    }
}

/// A seat whose kind may keep it from the public.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct SpecialSeat {
    kind: SeatKind,
    is_unsold: bool,
}

/// The seats of a showing. It does not list the ordinary ones by id, because Postgres stores it as JSON after
/// every booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowingStock {
    /// The showing's venue.
    pub venue: VenueKey,
    /// The showing's plan.
    pub plan: PlanName,
    starts_at: Timestamp,
    ends_at: Option<Timestamp>,
    /// Also true if its sale has ended for good, which takes it off sale in the same way.
    is_cancelled: bool,
    booked: i64,
    /// How many seats are free or held.
    unsold: i64,
    special: BTreeMap<SeatId, SpecialSeat>,
    /// The booked and the blocked seats, because another plan may make any of them special. Rows of 0.9.0 lack them.
    #[serde(default)]
    taken: SeatBits,
}

impl ShowingStock {
    fn without_seats(showing: &Showing) -> Self {
        Self {
            venue: None,
            plan: showing.plan.clone(),
            starts_at: showing.starts_at,
            ends_at: showing.ends_at,
            is_cancelled: false,
            booked: 0,
            unsold: 0,
            special: BTreeMap::new(),
            taken: SeatBits::default(),
        }
    }

    /// Takes on the seats of `plan`. Those of the `former` plan keep their states.
    fn furnish(&mut self, plan: &PlanStock, former: Option<&PlanStock>) {
        let formerly_taken = std::mem::take(&mut self.taken);
        for (position, seat) in plan.seats.iter().enumerate() {
            let kept = former.and_then(|former| former.position(seat));
            let is_taken = kept.map_or_else(|| plan.blocked.contains(seat), |kept| formerly_taken.get(kept));
            self.taken.set(position, is_taken);
            self.unsold += i64::from(kept.is_none() && !is_taken);
        }

        let special = plan.kinds.iter().map(|(seat, kind)| {
            let is_taken = plan.position(seat).is_some_and(|position| self.taken.get(position));
            let is_unsold = self.special.get(seat).map_or(!is_taken, |known| known.is_unsold);
            (seat.clone(), SpecialSeat { kind: *kind, is_unsold })
        });
        self.special = special.collect();
    }

    fn describe(&mut self, showing: &Showing) {
        self.venue = showing.venue.as_deref().map(name_key);
        self.plan.clone_from(&showing.plan);
        self.starts_at = showing.starts_at;
        self.ends_at = showing.ends_at;
        self.is_cancelled = showing.cancelled || showing.sale_ended;
        self.special.retain(|seat, it| it.kind != SeatKind::House || !showing.released.contains(seat));
    }

    fn change_seats(
        &mut self,
        plan: Option<&PlanStock>,
        seats: &[SeatId],
        before: SeatState,
        after: SeatState,
    ) {
        let change = |counts: fn(SeatState) -> bool| i64::from(counts(after)) - i64::from(counts(before));

        self.unsold += change(is_unsold) * seats.len() as i64;
        self.booked += change(|state| state == SeatState::Booked) * seats.len() as i64;
        for seat in seats {
            if let Some(position) = plan.and_then(|plan| plan.position(seat)) {
                self.taken.set(position, !is_unsold(after));
            }
            if let Some(special) = self.special.get_mut(seat) {
                special.is_unsold = is_unsold(after);
            }
        }
    }

    fn is_on_sale(&self, policy: &Policy, at: Timestamp) -> bool {
        !self.is_cancelled && at < policy.sold_until(self.starts_at, self.ends_at)
    }

    /// Whether a seat is left that anybody may book, once any hold on it has ended.
    fn has_seats(&self, policy: &Policy, at: Timestamp) -> bool {
        let unsold = self.special.values().filter(|seat| seat.is_unsold);
        let reserved = unsold.filter(|seat| is_reserved_seat(seat.kind, policy, self.starts_at, at));

        self.is_on_sale(policy, at) && self.unsold > reserved.count() as i64
    }
}

fn is_unsold(state: SeatState) -> bool {
    matches!(state, SeatState::Free | SeatState::Held)
}

/// The seats that are left to book in an opening.
#[derive(Debug, Clone, Default)]
pub struct Stock {
    /// The current policy. `None` until the opening is scheduled.
    pub policy: Option<Policy>,
    /// The plans by name.
    pub plans: HashMap<PlanName, PlanStock>,
    /// The showings by id.
    pub showings: HashMap<ShowingId, ShowingStock>,
}

impl Stock {
    /// Applies an event. Returns the keys of the venues that it may have sold out, because it changed one of their
    /// showings and left that without seats.
    pub fn apply(&mut self, event: &Event) -> BTreeSet<String> {
        if let Event::OpeningScheduled(OpeningScheduled { policy, .. })
        | Event::PolicyChanged(PolicyChanged { policy, .. }) = event
        {
            self.policy = Some(policy.clone());
        }
        if let Event::OpeningScheduled(event) = event {
            self.plans.extend(event.plans.iter().map(|(name, plan)| (name.clone(), plan.into())));
        }
        if let Event::PlanAdded(event) = event {
            self.plans.insert(event.name.clone(), (&event.plan).into());
        }

        for part in event.parts() {
            let is_fresh = matches!(*part, Event::HallChanged(HallChanged { fresh: true, .. }));
            showings_in(&part).iter().for_each(|showing| self.update_showing(showing, is_fresh));
        }
        for entry in ledger::entries(event, None) {
            if let Some((showing, before, after)) = stock_change(&entry)
                && let Some(stock) = self.showings.get_mut(showing)
            {
                stock.change_seats(self.plans.get(&stock.plan), entry.seats, before, after);
            }
        }

        let Some(policy) = &self.policy else { return BTreeSet::new() };
        let changed = changed_showings(event).into_iter().filter_map(|(id, _)| self.showings.get(id));
        let exhausted = changed.filter(|showing| !showing.has_seats(policy, event.at()));
        exhausted.filter_map(|showing| showing.venue.clone()).collect()
    }

    fn update_showing(&mut self, showing: &Showing, is_fresh: bool) {
        let known = self.showings.remove(&showing.showing).filter(|_| !is_fresh);
        let former_plan = known.as_ref().map(|stock| stock.plan.clone());
        let mut stock = known.unwrap_or_else(|| ShowingStock::without_seats(showing));

        if former_plan.as_ref() != Some(&showing.plan)
            && let Some(plan) = self.plans.get(&showing.plan)
        {
            stock.furnish(plan, former_plan.and_then(|name| self.plans.get(&name)));
        }
        stock.describe(showing);

        self.showings.insert(showing.showing.clone(), stock);
    }

    /// Whether the venue's showings that are on sale have booked seats, and none left that anybody may book.
    pub fn is_sold_out(&self, venue: &str, at: Timestamp) -> bool {
        let Some(policy) = &self.policy else { return false };
        let at_venue = || self.showings.values().filter(|showing| showing.venue.as_deref() == Some(venue));

        !at_venue().any(|showing| showing.has_seats(policy, at))
            && at_venue().any(|showing| showing.is_on_sale(policy, at) && showing.booked > 0)
    }
}

/// The showing and the seats' states before and after, unless `entry` only starts or ends a hold.
fn stock_change<'a>(entry: &Entry<'a>) -> Option<(&'a ShowingId, SeatState, SeatState)> {
    let before = entry.former_state()?;
    let after = entry.state()?;

    (!is_unsold(before) || !is_unsold(after)).then_some((entry.showing?, before, after))
}

/// The showings whose stock `event` changes, each with its plan if the event describes the showing anew.
pub fn changed_showings(event: &Event) -> Vec<(&ShowingId, Option<&PlanName>)> {
    let described = showings_in(event).iter().map(|showing| (&showing.showing, Some(&showing.plan)));
    let entries = ledger::entries(event, None);

    described.chain(entries.iter().filter_map(stock_change).map(|(showing, ..)| (showing, None))).collect()
}
