//! Who has which seat, and how many are left.

use std::sync::Arc;

use hashbrown::{HashMap, HashSet};
use usher_events::ids::{HoldId, PlanName, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::Broken;
use super::check::Check;
use super::hall::{Hall, Reserved};
use super::sale::Sale;
use crate::deadlines;

/// A seat's holder is one of these, or the index of a hold. A booking's seats stay with its hold.
pub(super) const FREE: u32 = u32::MAX;
pub(super) const BLOCKED: u32 = u32::MAX - 1;

/// A showing with its seats.
#[derive(Debug)]
pub(super) struct Shown {
    pub(super) showing: Showing,
    pub(super) hall: Arc<Hall>,
    pub(super) holders: Vec<u32>,
    free: usize,
    /// The house seats that are on general sale.
    pub(super) released: HashSet<u32>,
    pub(super) was_booked: bool,
}

impl Shown {
    pub(super) fn new(showing: &Showing, hall: &Arc<Hall>) -> Self {
        let (showing, free) = (showing.clone(), hall.seats.len());
        let (holders, released) = (vec![FREE; free], HashSet::new());
        let mut shown = Self { showing, hall: Arc::clone(hall), holders, free, released, was_booked: false };
        shown.set(&hall.blocked, BLOCKED);
        shown
    }

    pub(super) fn id(&self) -> &ShowingId {
        &self.showing.showing
    }

    pub(super) fn set(&mut self, seats: &[u32], holder: u32) {
        for seat in seats {
            let before = std::mem::replace(&mut self.holders[*seat as usize], holder);
            self.free = self.free + usize::from(holder == FREE) - usize::from(before == FREE);
        }
    }

    pub(super) fn all_are(&self, seats: &[u32], holder: u32) -> bool {
        seats.iter().all(|seat| self.holders[*seat as usize] == holder)
    }

    /// The indexes of seats, which must exist and be listed once. Others are left out.
    pub(super) fn indexes(&self, check: &mut Check<'_>, seats: &[SeatId]) -> Vec<u32> {
        let found: Vec<u32> = seats.iter().filter_map(|seat| self.hall.find(seat)).collect();
        check.require(found.len() == seats.len(), "seats that the hall has");
        let mut sorted = found.clone();
        sorted.sort_unstable();
        check.require(sorted.is_sorted_by(|one, next| one < next), "each seat only once");
        found
    }

    pub(super) fn is_on_sale(&self, policy: &Policy, at: Timestamp) -> bool {
        !self.showing.cancelled && deadlines::allows_sale(policy, self.showing.starts_at, at)
    }

    /// Whether a visitor may have `seat` as one of `chosen`.
    pub(super) fn allows(
        &self,
        policy: &Policy,
        at: Timestamp,
        seat: u32,
        chosen: &[u32],
        has_wheelchair: bool,
    ) -> bool {
        let is_kept = deadlines::reserves_wheelchair_spaces(policy, self.showing.starts_at, at);
        match self.hall.reserved.get(&seat) {
            None => true,
            Some(Reserved::House) => self.released.contains(&seat),
            Some(Reserved::Wheelchair) => has_wheelchair || is_kept != Some(true),
            Some(Reserved::Companion(spaces)) => {
                let applies = policy.companion_with_wheelchair && is_kept != Some(false);
                !applies || spaces.is_empty() || spaces.iter().any(|space| chosen.contains(space))
            }
        }
    }

    /// How many seats any visitor could take.
    pub(super) fn left(&self, policy: &Policy, at: Timestamp) -> usize {
        if !self.is_on_sale(policy, at) {
            return 0;
        }
        let free = self.hall.reserved.keys().filter(|seat| self.holders[**seat as usize] == FREE);
        self.free - free.filter(|seat| !self.allows(policy, at, **seat, &[], false)).count()
    }
}

/// The plans and showings of one opening.
#[derive(Debug, Default)]
pub(super) struct Seats {
    pub(super) halls: HashMap<PlanName, Arc<Hall>>,
    pub(super) showings: Vec<Shown>,
    pub(super) index: HashMap<ShowingId, u32>,
}

impl Seats {
    pub(super) fn find(&self, check: &mut Check<'_>, showing: &ShowingId) -> Option<u32> {
        check.need(self.index.get(showing).copied(), "a showing that exists")
    }

    pub(super) fn shown(&self, showing: u32) -> &Shown {
        &self.showings[showing as usize]
    }

    pub(super) fn shown_mut(&mut self, showing: u32) -> &mut Shown {
        &mut self.showings[showing as usize]
    }
}

impl Sale {
    /// How many more visitors, at most `most`, would each find a seat. Whoever is admitted or inside and holds none
    /// may still take one.
    pub(super) fn seats_for(&self, most: usize, at: Timestamp) -> usize {
        if !self.policy.only_while_seats_last || self.seats.showings.is_empty() {
            return most;
        }
        let choosing = self.tickets.slots.len().saturating_sub(self.holds.holding);
        let mut left = 0;
        for shown in &self.seats.showings {
            left += shown.left(&self.policy, at);
            if left >= choosing + most {
                return most;
            }
        }
        left.saturating_sub(choosing)
    }

    /// Gives seats to a hold or its booking.
    pub(super) fn take(&mut self, check: &mut Check<'_>, at: u32, seats: &[u32]) {
        let (hold, showing) = (self.holds.list[at].id, self.holds.list[at].showing);
        self.check_withheld(check, showing, seats);
        let shown = self.seats.shown_mut(showing);
        for seat in seats {
            let before = shown.holders[*seat as usize];
            if before != FREE && before != at {
                let (showing, seat) = (shown.id().clone(), shown.hall.id(*seat).clone());
                check.broke(match self.holds.list.items.get(before as usize) {
                    Some(other) => Broken::SeatTwice { showing, seat, hold, other: other.id },
                    None => Broken::NotForSale { showing, seat, hold },
                });
            }
        }
        shown.set(seats, at);
    }

    /// Checks that the seats which an event gives back belong to `hold`.
    pub(super) fn check_theirs(
        &self,
        check: &mut Check<'_>,
        hold: HoldId,
        showing: &ShowingId,
        seats: &[SeatId],
    ) {
        let at = self.holds.list.find(hold.0.as_bytes());
        let shown = self.seats.index.get(showing).map(|showing| self.seats.shown(*showing));
        for seat in seats {
            let holder = shown.and_then(|shown| Some(shown.holders[shown.hall.find(seat)? as usize]));
            if holder.is_none() || holder != at {
                check.broke(Broken::NotTheirs { showing: showing.clone(), seat: seat.clone(), hold });
            }
        }
    }

    /// Takes from a hold those of `seats` that it has, and makes them free or blocked.
    pub(super) fn vacate(&mut self, at: u32, seats: &[u32], holder: u32) {
        let shown = self.seats.shown_mut(self.holds.list[at].showing);
        for seat in seats {
            if shown.holders[*seat as usize] == at {
                shown.set(&[*seat], holder);
            }
        }
    }

    pub(super) fn booked_in(&self, showing: &ShowingId) -> impl Iterator<Item = &SeatId> {
        let shown = self.seats.index.get(showing).map(|showing| self.seats.shown(*showing));
        let seats = shown.into_iter().flat_map(|shown| shown.hall.seats.iter().zip(&shown.holders));
        seats.filter_map(|(seat, holder)| {
            (self.holds.list.items.get(*holder as usize)?.state == HoldState::Booked).then_some(seat)
        })
    }
}
