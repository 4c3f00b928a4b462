//! The inventory: halls, showings and the state of every seat.

mod alternative;
mod availability;
mod block_reasons;
mod blocking;
mod delayed;
mod fares;
mod freed;
mod hall;
mod reseating;
mod seat_rules;
mod set_aside;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{PlanAdded, ShowingAdded};
use usher_events::ids::{PlanName, SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::policy::Policy;
use usher_events::prices::Fares;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

pub use self::alternative::Alternative;
use self::availability::AvailableShowings;
use self::block_reasons::BlockReasons;
pub(crate) use self::block_reasons::UnusableSeat;
use self::delayed::DelayedSeats;
pub(crate) use self::delayed::SaleStart;
use self::freed::FreedSeats;
pub use self::hall::{Hall, NamedSeats};
pub(crate) use self::reseating::Reseating;
use crate::choosing::{SeatDemand, Vacancy};
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::schedule::checks::{check_plan, check_plan_limits, check_showing_limits};
use crate::{ApplyError, CommandResult, Decision, Refusal};

/// The state of every seat in every showing. All changes go through [`Self::set_seat_states`], which keeps
/// the search and availability indexes consistent.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Inventory {
    halls: BTreeMap<PlanName, Arc<Hall>>,
    showings: Vec<ShowingSeats>,
    by_id: HashMap<ShowingId, ShowingIndex>,
    #[serde(skip)]
    available: AvailableShowings,
    freed: FreedSeats,
    sold_later: DelayedSeats,
    #[serde(with = "crate::as_pairs")]
    block_reasons: BlockReasons,
    #[serde(skip)]
    changes: SeatChanges,
}

/// What the current event has done to the seats.
#[derive(Debug, Clone, Default)]
pub(crate) struct SeatChanges {
    /// The showings whose seats changed.
    pub(crate) changed: Vec<ChangedShowing>,
    /// The showings that offer something new without freeing a seat: they were added, reinstated or moved, or their
    /// house seats were released.
    pub(crate) renewed: Vec<ShowingIndex>,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct ChangedShowing {
    pub(crate) at: ShowingIndex,
    /// How many seats became free.
    pub(crate) freed: usize,
    /// How many seats stopped being free.
    pub(crate) taken: usize,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct ShowingSeats {
    showing: Showing,
    states: Vec<SeatState>,
    /// The index of free seats. It is copied on write, because searches for alternative seats share it.
    vacancy: Arc<Vacancy>,
    /// How many of the free seats are promised to called visitors.
    set_aside: SeatDemand,
}

impl ShowingSeats {
    fn new(showing: &Showing, hall: &Hall) -> Self {
        Self {
            showing: showing.clone(),
            states: hall.initial_states(),
            vacancy: Arc::clone(&hall.vacancy),
            set_aside: SeatDemand::default(),
        }
    }
}

impl Inventory {
    pub(crate) fn is_empty(&self) -> bool {
        self.showings.is_empty()
    }

    /// The number of seats in all showings.
    pub(crate) fn seat_count(&self) -> usize {
        self.showings.iter().map(|seats| seats.states.len()).sum()
    }

    pub(crate) fn find(&self, showing: &ShowingId) -> Option<ShowingIndex> {
        self.by_id.get(showing).copied()
    }

    pub(crate) fn require(&self, showing: &ShowingId) -> Result<ShowingIndex, Refusal> {
        self.find(showing).ok_or_else(|| Refusal::UnknownShowing { showing: showing.clone() })
    }

    fn showing_seats(&self, at: ShowingIndex) -> &ShowingSeats {
        &self.showings[at.position()]
    }

    pub(crate) fn showing(&self, at: ShowingIndex) -> &Showing {
        &self.showing_seats(at).showing
    }

    pub(crate) fn all_showings(&self) -> impl Iterator<Item = &Showing> {
        self.showings.iter().map(|seats| &seats.showing)
    }

    pub(crate) fn showing_id(&self, at: ShowingIndex) -> ShowingId {
        self.showing(at).showing.clone()
    }

    /// The showing's hall. `None` only while [`Self::exchange_halls`] has removed the halls.
    pub(crate) fn hall_of(&self, at: ShowingIndex) -> Option<&Arc<Hall>> {
        self.halls.get(&self.showing(at).plan)
    }

    pub(crate) fn seat_ids(&self, at: ShowingIndex, seats: &[SeatIndex]) -> Vec<SeatId> {
        self.hall_of(at).map(|hall| hall.seat_ids(seats)).unwrap_or_default()
    }

    pub(crate) fn named_seats(&self, at: ShowingIndex, seats: &[SeatIndex], fares: &Fares) -> NamedSeats {
        NamedSeats { hall: self.hall_of(at).cloned(), seats: seats.to_vec(), fares: fares.clone() }
    }

    pub(crate) fn is_free(&self, at: ShowingIndex, seat: SeatIndex) -> bool {
        self.showing_seats(at).states.get(seat.position()) == Some(&SeatState::Free)
    }

    pub(crate) fn is_blocked(&self, at: ShowingIndex, seat: SeatIndex) -> bool {
        self.showing_seats(at).states.get(seat.position()) == Some(&SeatState::Blocked)
    }

    pub(crate) fn has_held_seats(&self, at: ShowingIndex) -> bool {
        self.showing_seats(at).states.contains(&SeatState::Held)
    }

    /// The seats that are held or booked.
    pub(crate) fn taken_seats(&self, at: ShowingIndex) -> BTreeSet<SeatId> {
        let seats =
            self.hall_of(at).into_iter().flat_map(|hall| &hall.seats).zip(&self.showing_seats(at).states);
        let taken = seats.filter(|(_, state)| matches!(state, SeatState::Held | SeatState::Booked));
        taken.map(|(seat, _)| seat.clone()).collect()
    }

    fn require_hall(&self, showing: &ShowingId) -> Result<(ShowingIndex, &Hall), Refusal> {
        let found = self.find(showing).and_then(|at| Some((at, &**self.hall_of(at)?)));
        found.ok_or_else(|| Refusal::UnknownShowing { showing: showing.clone() })
    }

    /// Resolves a command's seat ids to indexes. Refuses unknown and duplicate seats.
    pub(crate) fn require_seats(
        &self,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<(ShowingIndex, Vec<SeatIndex>), Refusal> {
        let (at, hall) = self.require_hall(showing)?;
        let mut found = Vec::with_capacity(seats.len());
        let mut missing = Vec::new();
        for (i, seat) in seats.iter().enumerate() {
            match hall.find_seat(seat) {
                Some(index) if found.contains(&index) => {
                    let problem = format!("seat `{seat}` is requested twice");
                    return Err(Refusal::invalid(format!("seats[{i}]"), problem));
                }
                Some(index) => found.push(index),
                None => missing.push(seat.clone()),
            }
        }
        if missing.is_empty() {
            Ok((at, found))
        } else {
            Err(Refusal::UnknownSeats { showing: showing.clone(), seats: missing })
        }
    }

    pub(crate) fn add_plan(&self, now: Timestamp, name: &PlanName, plan: &Plan) -> Result<Decision, Refusal> {
        if self.halls.contains_key(name) {
            return Err(Refusal::IdReused);
        }
        check_plan(plan, "seating.", "details")?;
        let seats: usize = self.halls.values().map(|hall| hall.seats.len()).sum();
        check_plan_limits("plan", self.halls.len() + 1, seats + plan.seating.seats().count())?;
        Ok(Decision::Accepted(PlanAdded { at: now, name: name.clone(), plan: plan.clone() }.into()))
    }

    /// Adds a valid showing with a new id.
    pub(crate) fn add_showing(&self, now: Timestamp, showing: &Showing) -> Result<Decision, Refusal> {
        let hall = self.halls.get(&showing.plan).ok_or(Refusal::UnknownPlan)?;
        check_showing_limits("showing", self.showings.len() + 1, self.seat_count() + hall.seats.len())?;
        hall.check_prices("prices", &showing.prices)?;
        Ok(Decision::Accepted(ShowingAdded { at: now, showing: showing.clone() }.into()))
    }

    /// Refuses if the opening would be too large once it has all of `showings`, which are new or changed.
    pub(crate) fn check_limits_with(&self, showings: &[Showing]) -> Result<(), Refusal> {
        let replaced = Vec::from_iter(showings.iter().filter_map(|showing| self.find(&showing.showing)));
        let old_seats: usize = replaced.iter().map(|at| self.showing_seats(*at).states.len()).sum();
        let halls = showings.iter().filter_map(|showing| self.halls.get(&showing.plan));
        let new_seats: usize = halls.map(|hall| hall.seats.len()).sum();

        let count = self.showings.len() - replaced.len() + showings.len();
        check_showing_limits("add", count, self.seat_count() - old_seats + new_seats)
    }

    pub(crate) fn plan_result(&self, plan: &PlanName) -> Option<CommandResult> {
        Some(CommandResult::Plan { seats: self.halls.get(plan)?.seats.len(), plan: plan.clone() })
    }

    pub(crate) fn showing_result(&self, showing: &ShowingId) -> Option<CommandResult> {
        let ShowingSeats { showing, states, .. } = self.showing_seats(self.find(showing)?);
        Some(CommandResult::Showing {
            shown: Box::new(showing.into()),
            plan: showing.plan.clone(),
            seats: states.len(),
        })
    }

    // --- sharing halls between openings -----------------------------------

    pub(crate) fn halls(&self) -> &BTreeMap<PlanName, Arc<Hall>> {
        &self.halls
    }

    pub(crate) fn hall_mut(&mut self, plan: &PlanName) -> Option<&mut Arc<Hall>> {
        self.halls.get_mut(plan)
    }

    pub(crate) fn exchange_halls(
        &mut self,
        halls: BTreeMap<PlanName, Arc<Hall>>,
    ) -> BTreeMap<PlanName, Arc<Hall>> {
        for seats in &mut self.showings {
            // To save memory, a showing with no seat changes shares its hall's initial index of free seats.
            if let Some(hall) = halls.get(&seats.showing.plan)
                && !Arc::ptr_eq(&seats.vacancy, &hall.vacancy)
                && seats.vacancy == hall.vacancy
            {
                seats.vacancy = Arc::clone(&hall.vacancy);
            }
        }
        std::mem::replace(&mut self.halls, halls)
    }

    // --- applying events ---

    pub(crate) fn resolve_showing(&self, showing: &ShowingId) -> Result<ShowingIndex, ApplyError> {
        self.find(showing).ok_or_else(|| ApplyError::Showing(showing.clone()))
    }

    /// Resolves an event's seat ids to indexes. It skips command validation, because the event has already
    /// happened.
    pub(crate) fn resolve_seats(
        &self,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<(ShowingIndex, Vec<SeatIndex>), ApplyError> {
        let at = self.resolve_showing(showing)?;
        let hall = self.hall_of(at).ok_or_else(|| ApplyError::Showing(showing.clone()))?;
        let find = |seat| hall.find_seat(seat).ok_or_else(|| ApplyError::Seat(showing.clone(), seat.clone()));
        Ok((at, seats.iter().map(find).collect::<Result<_, _>>()?))
    }

    pub(crate) fn plan_added(&mut self, name: &PlanName, plan: &Plan) {
        self.halls.insert(name.clone(), Arc::new(Hall::new(plan)));
    }

    pub(crate) fn showing_added(&mut self, showing: &Showing, policy: &Policy) -> Result<(), ApplyError> {
        let hall = self.halls.get(&showing.plan).ok_or_else(|| ApplyError::Plan(showing.plan.clone()))?;
        let hall = Arc::clone(hall);
        let at = ShowingIndex::new(self.showings.len());
        self.schedule_delayed_seats(at, &hall, |_| true);
        self.by_id.insert(showing.showing.clone(), at);
        self.showings.push(ShowingSeats::new(showing, &hall));
        self.changes.renewed.push(at);
        self.update_availability(at, policy);
        Ok(())
    }

    /// Stores the updated showing. Returns its index if this change cancels it.
    pub(crate) fn showing_changed(&mut self, showing: &Showing) -> Result<Option<ShowingIndex>, ApplyError> {
        let at = self.resolve_showing(&showing.showing)?;
        let before = std::mem::replace(&mut self.showings[at.position()].showing, showing.clone());
        let is_moved = showing.starts_at != before.starts_at || showing.venue != before.venue;
        if is_moved || before.cancelled && !showing.cancelled {
            self.changes.renewed.push(at);
        }
        self.invalidate_availability();
        Ok((showing.cancelled && !before.cancelled).then_some(at))
    }

    /// Returns the changes since the last call.
    pub(crate) fn take_changes(&mut self) -> SeatChanges {
        std::mem::take(&mut self.changes)
    }

    pub(crate) fn set_seat_states(
        &mut self,
        at: ShowingIndex,
        seats: &[SeatIndex],
        state: SeatState,
        policy: &Policy,
    ) {
        let ShowingSeats { showing, states, vacancy, .. } = &mut self.showings[at.position()];
        let Some(hall) = self.halls.get(&showing.plan) else { return };
        let mut change = ChangedShowing { at, freed: 0, taken: 0 };
        for seat in seats {
            let before = std::mem::replace(&mut states[seat.position()], state);
            change.freed += usize::from(state == SeatState::Free && before != SeatState::Free);
            change.taken += usize::from(state != SeatState::Free && before == SeatState::Free);
            self.freed.set_free((at, Some(*seat)), state == SeatState::Free);
            self.block_reasons.remove(&(at, *seat));
        }
        match self.changes.changed.iter_mut().find(|earlier| earlier.at == at) {
            Some(earlier) => {
                earlier.freed += change.freed;
                earlier.taken += change.taken;
            }
            None => self.changes.changed.push(change),
        }
        Vacancy::set_free(vacancy, &hall.floor, seats, state == SeatState::Free);
        self.update_availability(at, policy);
    }
}
