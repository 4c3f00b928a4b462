//! Tracks the holder of each seat and the number of available seats.

use std::collections::BTreeMap;
use std::sync::Arc;

use hashbrown::{HashMap, HashSet};
use usher_events::halls::HallKey;
use usher_events::ids::{HoldId, PlanName, SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::ViolationKind;
use super::check::EventCheck;
use super::hall::{Hall, SeatRestriction};
use super::sale::SaleState;
use super::service::BlockReason;
use super::set_aside::Promises;
use crate::deadlines::{self, EndedShowings};

/// The holder value of a free seat. Other seats have `BLOCKED` or the index of their hold, which they keep
/// once booked.
pub(super) const FREE: u32 = u32::MAX;
pub(super) const BLOCKED: u32 = u32::MAX - 1;

/// A showing and the holder of each of its seats.
#[derive(Debug)]
pub(super) struct ShowingSeats {
    pub(super) showing: Showing,
    pub(super) hall: Arc<Hall>,
    pub(super) key: HallKey,
    pub(super) holders: Vec<u32>,
    pub(super) block_reasons: BTreeMap<u32, BlockReason>,
    /// The seats that are out of service in the showing's hall, with the reasons.
    pub(super) out_of_service: BTreeMap<u32, Arc<str>>,
    pub(super) free_count: usize,
    /// The `free_count` before the current event.
    earlier_free_count: usize,
    /// The parties of the open calls. Their seats are still free.
    pub(super) set_aside: Promises,
    /// The house seats that are on general sale.
    pub(super) released_house_seats: HashSet<u32>,
    pub(super) has_had_booking: bool,
    /// The number of the current skip [round](super::requeue). Each event that skips visitors increments it, and it is
    /// 0 while nobody is skipped.
    pub(super) round: u32,
    /// For each free seat that was freed while visitors were skipped, the value of the `round` counter at that time. It
    /// determines which skipped visitors have not been offered the seat yet.
    pub(super) freed_in_round: HashMap<u32, u32>,
    /// The round in which a call last ended. Skipped visitors could not have its seats, so they count as freed then.
    pub(super) call_ended_in_round: u32,
}

impl ShowingSeats {
    pub(super) fn new(showing: &Showing, hall: &Arc<Hall>) -> Self {
        let showing = showing.clone();
        let free = hall.seats.len();
        let holders = vec![FREE; free];
        let released = HashSet::new();
        let mut shown = Self {
            key: hall.key(showing.venue.as_deref()),
            block_reasons: BTreeMap::new(),
            out_of_service: BTreeMap::new(),
            showing,
            hall: Arc::clone(hall),
            holders,
            free_count: free,
            earlier_free_count: 0,
            set_aside: Promises::default(),
            released_house_seats: released,
            has_had_booking: false,
            round: 0,
            freed_in_round: HashMap::new(),
            call_ended_in_round: 0,
        };
        shown.set_holder(&hall.initially_blocked, BLOCKED);
        shown.earlier_free_count = shown.free_count;
        shown
    }

    pub(super) fn id(&self) -> &ShowingId {
        &self.showing.showing
    }

    pub(super) fn set_holder(&mut self, seats: &[u32], holder: u32) {
        for seat in seats {
            let before = std::mem::replace(&mut self.holders[*seat as usize], holder);
            self.free_count = self.free_count + usize::from(holder == FREE) - usize::from(before == FREE);
            self.block_reasons.remove(seat);
            if holder != FREE {
                self.freed_in_round.remove(seat);
            } else if self.round > 0 {
                self.freed_in_round.insert(*seat, self.round);
            }
        }
    }

    /// Returns by how much the number of free seats has risen since the last call.
    pub(super) fn take_net_freed(&mut self) -> usize {
        self.free_count.saturating_sub(std::mem::replace(&mut self.earlier_free_count, self.free_count))
    }

    pub(super) fn all_have_holder(&self, seats: &[u32], holder: u32) -> bool {
        seats.iter().all(|seat| self.holders[*seat as usize] == holder)
    }

    pub(super) fn checked_indexes(&self, check: &mut EventCheck<'_>, seats: &[SeatId]) -> Vec<u32> {
        self.hall.checked_indexes(check, seats)
    }

    /// Whether the showing shares its hall, and `seat` is one that another showing may sell.
    pub(super) fn leaves_to_others(&self, seat: u32) -> bool {
        self.showing.shares_hall && self.hall.blocks_for_good(seat)
    }

    pub(super) fn is_on_sale(&self, policy: &Policy, at: Timestamp, ended: EndedShowings) -> bool {
        deadlines::is_on_sale(policy, &self.showing, at, ended)
    }

    /// Returns whether a visitor may hold `seat` as part of the selection `chosen`.
    pub(super) fn allows_seat(
        &self,
        policy: &Policy,
        at: Timestamp,
        seat: u32,
        chosen: &[u32],
        has_wheelchair: bool,
    ) -> bool {
        let is_reserved = deadlines::reserves_wheelchair_spaces(policy, self.showing.starts_at, at);
        match self.hall.restrictions.get(&seat) {
            None => true,
            Some(SeatRestriction::House) => self.released_house_seats.contains(&seat),
            Some(SeatRestriction::Wheelchair) => has_wheelchair || is_reserved != Some(true),
            Some(SeatRestriction::Companion(spaces)) => {
                let applies = policy.companion_with_wheelchair && is_reserved != Some(false);
                !applies || spaces.is_empty() || spaces.iter().any(|space| chosen.contains(space))
            }
        }
    }

    /// Returns the number of free seats that any visitor could hold, less those that are set aside.
    pub(super) fn available_count(&self, policy: &Policy, at: Timestamp, ended: EndedShowings) -> usize {
        self.allowed_count(policy, at, ended, false)
    }

    /// Returns whether any free seat that is not set aside is or will be on general sale.
    pub(super) fn has_public_seat(&self) -> bool {
        let is_kept =
            |seat: &&u32| self.hall.is_house_seat(**seat) && !self.released_house_seats.contains(*seat);
        let free = self.hall.restrictions.keys().filter(|seat| self.holders[**seat as usize] == FREE);
        !self.showing.cancelled && self.free_count > free.filter(is_kept).count() + self.set_aside.seats
    }

    pub(super) fn allowed_count(
        &self,
        policy: &Policy,
        at: Timestamp,
        ended: EndedShowings,
        has_wheelchair: bool,
    ) -> usize {
        if self.free_count == 0 || !self.is_on_sale(policy, at, ended) {
            return 0;
        }
        let free = self.hall.restrictions.keys().filter(|seat| self.holders[**seat as usize] == FREE);
        let restricted = free.filter(|seat| !self.allows_seat(policy, at, **seat, &[], has_wheelchair));
        (self.free_count - restricted.count()).saturating_sub(self.set_aside.seats)
    }
}

/// The plans and showings of one opening.
#[derive(Debug, Default)]
pub(super) struct SeatInventory {
    pub(super) halls: HashMap<PlanName, Arc<Hall>>,
    pub(super) showings: Vec<ShowingSeats>,
    pub(super) showing_indexes: HashMap<ShowingId, u32>,
    /// The showings that the current event has changed.
    pub(super) changed: Vec<u32>,
    /// How the writer of the current event treats showings that have ended.
    pub(super) ended: EndedShowings,
}

impl SeatInventory {
    pub(super) fn find(&self, check: &mut EventCheck<'_>, showing: &ShowingId) -> Option<u32> {
        check.require_some(self.showing_indexes.get(showing).copied(), "a showing that exists")
    }

    pub(super) fn showing(&self, showing: u32) -> &ShowingSeats {
        &self.showings[showing as usize]
    }

    pub(super) fn showing_mut(&mut self, showing: u32) -> &mut ShowingSeats {
        if self.changed.last() != Some(&showing) {
            self.changed.push(showing);
        }
        &mut self.showings[showing as usize]
    }
}

impl SaleState {
    /// Returns how many visitors are admitted or inside, hold no seats, and have none set aside.
    pub(super) fn choosing_count(&self) -> usize {
        let with_seats = self.holds.visitors_with_holds + self.waits.open_call_count();
        self.tickets.window_places.len().saturating_sub(with_seats)
    }

    /// Returns how many more visitors, up to `max_count`, could each get a seat. Each visitor who is choosing is
    /// assumed to take one.
    pub(super) fn admissible_count(
        &self,
        max_count: usize,
        at: Timestamp,
        with_wheelchair_spaces: bool,
    ) -> usize {
        if !self.is_limited_by_seats() {
            return max_count;
        }
        let choosing = self.choosing_count();
        let mut left = 0;
        for shown in &self.seats.showings {
            left += shown.allowed_count(&self.policy, at, self.seats.ended, with_wheelchair_spaces);
            if left >= choosing + max_count {
                return max_count;
            }
        }
        left.saturating_sub(choosing)
    }

    /// Assigns seats to a hold or its booking, and reports those that were not free.
    pub(super) fn assign_seats(&mut self, check: &mut EventCheck<'_>, hold_index: u32, seats: &[u32]) {
        let hold = self.holds.list[hold_index].id;
        let showing = self.holds.list[hold_index].showing;
        self.check_withheld(check, showing, seats);
        self.check_in_service(check, showing, seats);
        let shown = self.seats.showing_mut(showing);
        for seat in seats {
            let before = shown.holders[*seat as usize];
            if before != FREE && before != hold_index {
                let showing = shown.id().clone();
                let seat = shown.hall.seat_id(*seat).clone();
                check.report(match self.holds.list.items.get(before as usize) {
                    Some(other) => ViolationKind::SeatTwice { showing, seat, hold, other: other.id },
                    None => ViolationKind::NotForSale { showing, seat, hold },
                });
            }
        }
        shown.set_holder(seats, hold_index);
    }

    /// Checks that the seats that an event releases belong to `hold`.
    pub(super) fn check_seats_belong_to(
        &self,
        check: &mut EventCheck<'_>,
        hold: HoldId,
        showing: &ShowingId,
        seats: &[SeatId],
    ) {
        let at = self.holds.list.find(hold.0.as_bytes());
        let shown = self.seats.showing_indexes.get(showing).map(|showing| self.seats.showing(*showing));
        for seat in seats {
            let holder = shown.and_then(|shown| Some(shown.holders[shown.hall.find(seat)? as usize]));
            if holder.is_none() || holder != at {
                check.report(ViolationKind::NotTheirs { showing: showing.clone(), seat: seat.clone(), hold });
            }
        }
    }

    /// Releases those of `seats` that the hold has, making them free or blocked.
    pub(super) fn vacate_seats(&mut self, hold_index: u32, seats: &[u32], holder: u32) {
        let shown = self.seats.showing_mut(self.holds.list[hold_index].showing);
        for seat in seats {
            if shown.holders[*seat as usize] == hold_index {
                shown.set_holder(&[*seat], holder);
            }
        }
    }

    pub(super) fn booked_seats(&self, showing: &ShowingId) -> impl Iterator<Item = &SeatId> {
        let shown = self.seats.showing_indexes.get(showing).map(|showing| self.seats.showing(*showing));
        let seats = shown.into_iter().flat_map(|shown| shown.hall.seats.iter().zip(&shown.holders));
        seats.filter_map(|(seat, holder)| {
            (self.holds.list.items.get(*holder as usize)?.state == HoldState::Booked).then_some(seat)
        })
    }
}
