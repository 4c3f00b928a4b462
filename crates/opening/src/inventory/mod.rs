//! The seats of showings: free, held, booked, blocked.

pub(crate) mod alternative;
pub(crate) mod availability;
pub(crate) mod fares;
pub(crate) mod hall;
pub(crate) mod reseating;
pub(crate) mod seat_rules;

use std::collections::HashSet;
use std::fmt;
use std::sync::Arc;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize, Serializer};
use usher_events::event::SeatsUnblocked;
use usher_events::ids::{Hash, PlanName, SeatId, ShowingId};
use usher_events::plan::{Names, OpensAt, Plan, SeatLabel, Showing};
use usher_events::prices::{Fares, Prices};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::choosing::{Floor, Vacancy};
use crate::{ApplyError, Decision, Opening, Refusal, as_many_as_fit};

/// The seats of a plan; of the drawing only where they stand.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Hall {
    /// The plan's digest: equal plans are equal halls.
    pub(crate) plan: Hash,
    pub(crate) seats: Vec<SeatId>,
    index: HashMap<SeatId, u32>,
    /// Those that are not sold, or not yet.
    blocked: Vec<u32>,
    /// Those that are not sold before a time.
    opens: Vec<(Timestamp, u32)>,
    names: Names,
    pub(crate) prices: Prices,
    pub(crate) floor: Floor,
    /// What is free of a new showing.
    pub(crate) vacancy: Arc<Vacancy>,
}

impl Hall {
    pub(crate) fn new(plan: &Plan) -> Self {
        let seats: Vec<SeatId> = plan.seating.seats().map(|seat| seat.seat_guid.clone()).collect();
        let index: HashMap<SeatId, u32> = seats.iter().cloned().zip(0..).collect();
        let find = |seat: &SeatId| index.get(seat).copied();
        // They come as a set: in order, the same plan makes the same hall everywhere.
        let mut blocked: Vec<u32> = plan.details.blocked_at_first().into_iter().filter_map(find).collect();
        blocked.sort_unstable();
        let opens = plan.details.opens_at.iter();
        let opens = opens.filter_map(|(seat, OpensAt(at))| Some((*at, find(seat)?))).collect();
        let (names, floor) = (Names::of(plan), Floor::new(plan));
        let vacancy = Arc::new(Vacancy::new(&floor, &blocked));
        let prices = plan.details.prices();
        // A plan came as JSON, so that it can be written as such.
        let text = serde_json::to_vec(plan).unwrap_or_default();
        let plan = Hash(blake3::hash(&text).into());
        Self { plan, seats, index, blocked, opens, names, prices, floor, vacancy }
    }

    /// A showing here, before anything happens.
    pub(crate) fn showing(&self, showing: &Showing) -> ShowingSeats {
        let mut states = vec![SeatState::Free; self.seats.len()];
        for seat in &self.blocked {
            states[*seat as usize] = SeatState::Blocked;
        }
        ShowingSeats { showing: showing.clone(), states, vacancy: Arc::clone(&self.vacancy) }
    }

    pub(crate) fn find(&self, seat: &SeatId) -> Option<u32> {
        self.index.get(seat).copied()
    }

    pub(crate) fn seat(&self, seat: u32) -> SeatId {
        self.seats[seat as usize].clone()
    }

    pub(crate) fn ids(&self, seats: &[u32]) -> Vec<SeatId> {
        seats.iter().map(|seat| self.seat(*seat)).collect()
    }

    /// What people call some of its seats, with the standard prices that a showing has now.
    pub(crate) fn offered(&self, seats: impl IntoIterator<Item = u32>, prices: &Prices) -> Vec<SeatLabel> {
        self.places(seats).into_iter().map(|place| prices.offered(&self.prices, place)).collect()
    }

    /// What people call some of its seats, with the plan's prices.
    pub(crate) fn places(&self, seats: impl IntoIterator<Item = u32>) -> Vec<SeatLabel> {
        seats.into_iter().filter_map(|seat| self.names.place(seat as usize, self.seat(seat))).collect()
    }
}

/// Seats by what people call them. The names are made when they are written: by
/// whoever answers, and not by a writer, for which everybody waits.
#[derive(Clone)]
pub struct NamedSeats {
    pub(crate) hall: Option<Arc<Hall>>,
    pub(crate) seats: Vec<u32>,
    pub(crate) fares: Fares,
}

impl NamedSeats {
    /// Each of them.
    pub fn places(&self) -> Vec<SeatLabel> {
        let places = self.hall.as_ref().map(|hall| hall.places(self.seats.iter().copied()));
        self.fares.priced(places.unwrap_or_default())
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

/// One showing with the state of each of its seats.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct ShowingSeats {
    pub(crate) showing: Showing,
    pub(crate) states: Vec<SeatState>,
    /// Which of them are free: shared with whoever looks for others instead of
    /// those that were refused.
    pub(crate) vacancy: Arc<Vacancy>,
}

impl Opening {
    /// A showing's place in the list, by its id.
    pub(crate) fn find_showing(&self, showing: &ShowingId) -> Option<usize> {
        self.showing_at.get(showing).copied()
    }

    pub(crate) fn hall_of(&self, showing: usize) -> Option<&Arc<Hall>> {
        self.halls.get(&self.showings.get(showing)?.showing.plan)
    }

    /// The asked seats by index: all exist, none twice.
    pub(crate) fn known_seats(
        &self,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<(usize, Vec<u32>), Refusal> {
        let unknown = || Refusal::UnknownShowing { showing: showing.clone() };
        let at = self.find_showing(showing).ok_or_else(unknown)?;
        let hall = self.hall_of(at).ok_or_else(unknown)?;
        let mut found = Vec::with_capacity(seats.len());
        let mut missing = Vec::new();
        for (i, seat) in seats.iter().enumerate() {
            match hall.find(seat) {
                Some(index) if found.contains(&index) => {
                    return Err(Refusal::invalid(
                        format!("seats[{i}]"),
                        format!("seat `{seat}` is requested twice"),
                    ));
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

    /// Whether nobody has any of the seats.
    pub(crate) fn all_free(&self, showing: usize, seats: &[u32]) -> bool {
        let is_free =
            |shown: &ShowingSeats| seats.iter().all(|seat| shown.states[*seat as usize] == SeatState::Free);
        self.showings.get(showing).is_some_and(is_free)
    }

    /// When the next seats are sold that are not yet.
    pub(crate) fn seats_due(&self) -> Option<Timestamp> {
        self.next_seats().map(|((time, _), _)| *time)
    }

    /// The seats of one showing whose time has come.
    pub(crate) fn open_seats(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let due = self.next_seats().filter(|((time, _), _)| *time <= now);
        let ((_, showing), seats) = due.ok_or(Refusal::NotDue)?;
        let shown = self.showings.get(*showing as usize).ok_or(Refusal::NotDue)?;
        let hall = self.hall_of(*showing as usize).ok_or(Refusal::NotDue)?;
        let seats = as_many_as_fit(seats.iter().copied(), |_| 1);
        let (showing, seats) = (shown.showing.showing.clone(), hall.ids(&seats));
        Ok(Decision::Accepted(SeatsUnblocked { at: now, showing, seats, by_hand: false }.into()))
    }

    // --- fold -------------------------------------------------------------

    /// The seats that an event lists, by index. What new commands may not ask is
    /// no business of what happened.
    pub(crate) fn find_seats(
        &self,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<(usize, Vec<u32>), ApplyError> {
        let at = self.find_showing(showing).ok_or_else(|| ApplyError::Showing(showing.clone()))?;
        let hall = self.hall_of(at).ok_or_else(|| ApplyError::Showing(showing.clone()))?;
        let find = |seat| hall.find(seat).ok_or_else(|| ApplyError::Seat(showing.clone(), seat.clone()));
        Ok((at, seats.iter().map(find).collect::<Result<_, _>>()?))
    }

    pub(crate) fn plan_added(&mut self, name: &PlanName, plan: &Plan) {
        self.halls.insert(name.clone(), Arc::new(Hall::new(plan)));
    }

    pub(crate) fn showing_added(&mut self, showing: &Showing) -> Result<(), ApplyError> {
        let hall = self.halls.get(&showing.plan).ok_or_else(|| ApplyError::Plan(showing.plan.clone()))?;
        let (hall, at) = (Arc::clone(hall), self.showings.len());
        self.sell_later(at, &hall, |_| true);
        self.showing_at.insert(showing.showing.clone(), at);
        self.showings.push(hall.showing(showing));
        self.restock(at);
        Ok(())
    }

    /// Notes when the new seats of a showing go on sale that its hall sells later.
    pub(crate) fn sell_later(&mut self, showing: usize, hall: &Hall, is_new: impl Fn(u32) -> bool) {
        let showing = u32::try_from(showing).unwrap_or(u32::MAX);
        for (time, seat) in hall.opens.iter().filter(|(_, seat)| is_new(*seat)) {
            self.opening_seats.entry((*time, showing)).or_default().push(*seat);
        }
    }

    pub(crate) fn set_seats(&mut self, showing: usize, seats: &[u32], state: SeatState) {
        let Some(shown) = self.showings.get_mut(showing) else { return };
        let Some(hall) = self.halls.get(&shown.showing.plan) else { return };
        for seat in seats {
            shown.states[*seat as usize] = state;
        }
        Vacancy::set(&mut shown.vacancy, &hall.floor, seats, state == SeatState::Free);
        self.restock(showing);
    }

    pub(crate) fn seats_blocked(
        &mut self,
        showing: &ShowingId,
        seats: &[SeatId],
        blocked: bool,
    ) -> Result<(), ApplyError> {
        let (at, seats) = self.find_seats(showing, seats)?;
        self.set_seats(at, &seats, if blocked { SeatState::Blocked } else { SeatState::Free });
        let seats: HashSet<u32> = seats.into_iter().collect();
        self.opening_seats.retain(|(_, of), waiting| {
            if *of as usize == at {
                waiting.retain(|seat| !seats.contains(seat));
            }
            !waiting.is_empty()
        });
        Ok(())
    }
}
