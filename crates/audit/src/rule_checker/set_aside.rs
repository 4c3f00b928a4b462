//! Checks that nobody but the box office takes seats that are set aside for called visitors.
//!
//! A call promises a number of seats, and not particular ones. Whether promises fit is decided by counting.

use std::collections::BTreeMap;

use usher_events::event::Party;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::hall::SeatRestriction;
use super::sale::SaleState;
use super::seats::{FREE, ShowingSeats};
use super::tickets::BOX_OFFICE_INDEX;
use crate::deadlines;

/// The sum of several parties.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Promises {
    pub(super) seats: usize,
    wheelchair_parties: usize,
    /// The wheelchair parties of two or more, which can use a companion seat.
    accompanied_parties: usize,
}

impl From<Party> for Promises {
    fn from(party: Party) -> Self {
        Self {
            seats: party.seats as usize,
            wheelchair_parties: party.wheelchair.into(),
            accompanied_parties: (party.wheelchair && party.seats > 1).into(),
        }
    }
}

impl Promises {
    pub(super) fn plus(self, party: Party) -> Self {
        self.combine(party.into(), usize::saturating_add)
    }

    pub(super) fn minus(self, party: Party) -> Self {
        self.combine(party.into(), usize::saturating_sub)
    }

    fn combine(self, other: Self, operation: fn(usize, usize) -> usize) -> Self {
        Self {
            seats: operation(self.seats, other.seats),
            wheelchair_parties: operation(self.wheelchair_parties, other.wheelchair_parties),
            accompanied_parties: operation(self.accompanied_parties, other.accompanied_parties),
        }
    }
}

/// A showing's free seats, including those that are set aside, by who may hold them.
#[derive(Debug, Clone, Copy)]
pub(super) struct Room {
    /// The seats that anybody may hold, which can include wheelchair spaces.
    unrestricted: usize,
    spaces: usize,
    are_spaces_reserved: bool,
    /// The companion seats that can be held only with a space, and that each have a free one.
    usable_companion_seats: usize,
}

impl Room {
    pub(super) fn fits(self, promises: Promises) -> bool {
        let reserved_spaces = if self.are_spaces_reserved { promises.wheelchair_parties } else { 0 };
        let companion_seats = self.usable_companion_seats.min(promises.accompanied_parties);

        promises.wheelchair_parties <= self.spaces
            && promises.seats <= self.unrestricted + reserved_spaces + companion_seats
    }
}

impl ShowingSeats {
    /// Counts the free seats under the seating rules at `at`.
    pub(super) fn room(&self, policy: &Policy, at: Timestamp) -> Room {
        self.room_after(policy, at, &[], &[])
    }

    /// Like [`Self::room`], after a hold has changed from the seats `held` to `chosen`.
    fn room_after(&self, policy: &Policy, at: Timestamp, held: &[u32], chosen: &[u32]) -> Room {
        let was_free = |seat: &u32| self.holders[*seat as usize] == FREE;
        let is_free = |seat: &u32| !chosen.contains(seat) && (was_free(seat) || held.contains(seat));
        let freed = held.iter().filter(|seat| !was_free(seat) && is_free(seat)).count();
        let taken = chosen.iter().filter(|seat| was_free(seat)).count();

        let mut restricted = 0;
        let mut spaces = 0;
        let mut companions_by_spaces = BTreeMap::<&[u32], usize>::new();
        for (seat, restriction) in self.hall.restrictions.iter().filter(|(seat, _)| is_free(seat)) {
            let is_restricted = !self.allows_seat(policy, at, *seat, &[], false);
            restricted += usize::from(is_restricted);
            match restriction {
                SeatRestriction::Wheelchair => spaces += 1,
                SeatRestriction::Companion(own_spaces) if is_restricted => {
                    *companions_by_spaces.entry(own_spaces).or_default() += 1;
                }
                SeatRestriction::Companion(_) | SeatRestriction::House => {}
            }
        }

        let usable = |(own_spaces, count): (&[u32], usize)| {
            own_spaces.iter().filter(|space| is_free(space)).count().min(count)
        };
        Room {
            unrestricted: (self.free_count + freed).saturating_sub(taken + restricted),
            spaces,
            are_spaces_reserved: deadlines::reserves_wheelchair_spaces(policy, self.showing.starts_at, at)
                == Some(true),
            usable_companion_seats: companions_by_spaces.into_iter().map(usable).sum(),
        }
    }
}

impl SaleState {
    /// The parties of a showing's open calls, and of those that are due but not made yet, as during a pause.
    pub(super) fn promises(&self, showing: u32, at: Timestamp) -> Promises {
        let open = self.seats.showing(showing).set_aside;
        self.due_calls(showing, at).into_iter().fold(open, |promises, (_, party)| promises.plus(party))
    }

    /// Whether other visitors' calls would lack seats if a hold of `owner` changed from the seats `held` to `chosen`.
    pub(super) fn takes_set_aside_seats(
        &self,
        at: Timestamp,
        owner: u32,
        showing: u32,
        held: &[u32],
        chosen: &[u32],
    ) -> bool {
        if owner == BOX_OFFICE_INDEX || self.is_closed() {
            return false;
        }

        let promises = self.promises(showing, at);
        let own = self.waits.call_of(owner).filter(|call| call.showing == showing);
        let of_others = own.map_or(promises, |call| promises.minus(call.party));

        of_others.seats > 0
            && !self.seats.showing(showing).room_after(&self.policy, at, held, chosen).fits(of_others)
    }
}
