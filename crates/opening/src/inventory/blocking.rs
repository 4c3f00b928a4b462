//! Blocking seats, and unblocking them manually or at a set time.

use std::collections::HashSet;
use std::sync::Arc;

use usher_events::event::{HouseSeatsReleased, SeatsBlocked, SeatsUnblocked};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::{Hall, Inventory, SaleStart};
use crate::holds::check_seat_count;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::schedule::checks::check_text;
use crate::{
    Alternative, ApplyError, Decision, MAX_MEMBERS, Refusal, SeatConflict, SeatProblem,
    take_within_event_limit,
};

fn why_taken(state: SeatState) -> Option<SeatProblem> {
    match state {
        SeatState::Held => Some(SeatProblem::Held),
        SeatState::Booked => Some(SeatProblem::Booked),
        SeatState::Free | SeatState::Blocked => None,
    }
}

impl Inventory {
    /// Refuses if a seat of the showing is held or booked, and names the first.
    pub(crate) fn check_no_seat_taken(&self, at: ShowingIndex) -> Result<(), Refusal> {
        let mut states = (0..).map(SeatIndex::new).zip(&self.showing_seats(at).states);
        let Some((index, why)) = states.find_map(|(index, state)| Some((index, why_taken(*state)?))) else {
            return Ok(());
        };
        let conflicts =
            self.seat_ids(at, &[index]).into_iter().map(|seat| SeatConflict { seat, why }).collect();
        Err(Refusal::SeatsTaken {
            showing: self.showing_id(at),
            conflicts,
            alternative: Alternative::from(None),
        })
    }

    /// Takes free seats off sale, all or none. Listed seats that were due to go on sale later become
    /// permanently blocked, and so do those that are `blocked_for_now`.
    pub(crate) fn block(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
        reason: &str,
        mut blocked_for_now: HashSet<SeatIndex>,
    ) -> Result<Decision, Refusal> {
        check_seat_count("block", seats.len(), MAX_MEMBERS)?;
        check_text("reason", reason)?;
        let (at, indexes) = self.require_seats(showing, seats)?;

        let conflict = |(seat, index): (&SeatId, &SeatIndex)| {
            let why = why_taken(self.showing_seats(at).states[index.position()])?;
            Some(SeatConflict { seat: seat.clone(), why })
        };
        let conflicts: Vec<SeatConflict> = seats.iter().zip(&indexes).filter_map(conflict).collect();
        if !conflicts.is_empty() {
            let showing = showing.clone();
            let alternative = Alternative::from(None);
            return Err(Refusal::SeatsTaken { showing, conflicts, alternative });
        }

        blocked_for_now.extend(self.sold_later.in_showing(at));
        let kept = filter_by_index(seats, &indexes, |seat| blocked_for_now.contains(&seat));
        let seats = filter_by_index(seats, &indexes, |seat| self.is_free(at, seat));
        if seats.is_empty() && kept.is_empty() {
            return Ok(Decision::Already);
        }

        let showing = showing.clone();
        let reason = reason.to_owned();
        Ok(Decision::Accepted(SeatsBlocked { at: now, showing, seats, reason, until: None, kept }.into()))
    }

    /// Puts blocked seats and house seats on general sale.
    pub(crate) fn unblock(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<Decision, Refusal> {
        check_seat_count("free", seats.len(), MAX_MEMBERS)?;
        let hall = self.hall_of(self.require(showing)?).ok_or(Refusal::UnknownPlan)?;
        let (at, indexes) = self.require_seats(showing, seats)?;

        let before = self.showing_seats(at);
        let blocked = indexes.iter().copied().filter(|seat| self.is_blocked(at, *seat));
        hall.check_priced("free", &before.showing.prices, blocked)?;

        let of_other_showing = filter_by_index(seats, &indexes, |seat| hall.blocks_for_good(seat));
        if let Some(seat) = of_other_showing.first().filter(|_| before.showing.shares_hall) {
            let problem =
                format!("the showing shares its hall, and its plan leaves `{seat}` to another showing");
            return Err(Refusal::invalid("free", problem));
        }

        let mut after = before.showing.clone();
        after
            .released
            .extend(filter_by_index(seats, &indexes, |seat| hall.floor.is_house_seat(seat.position())));
        let seats = filter_by_index(seats, &indexes, |seat| self.is_blocked(at, seat));

        if after != before.showing {
            if after.released.len() + seats.len() > MAX_MEMBERS {
                let problem = format!("to release more than {MAX_MEMBERS} house seats, change the plan");
                return Err(Refusal::invalid("free", problem));
            }
            return Ok(Decision::Accepted(
                HouseSeatsReleased { at: now, showing: after, unblocked: seats }.into(),
            ));
        }

        if seats.is_empty() {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(
            SeatsUnblocked { at: now, showing: showing.clone(), seats, by_hand: true }.into(),
        ))
    }

    /// Refuses unless the seats that the plan of `after` blocks are off sale for good in the showing as it is now.
    pub(crate) fn check_can_share(&self, at: ShowingIndex, after: &Showing) -> Result<(), Refusal> {
        let (old, new) = self.hall_of(at).zip(self.halls.get(&after.plan)).ok_or(Refusal::UnknownPlan)?;
        let later: HashSet<SeatIndex> = self.sold_later.in_showing(at).collect();

        let is_on_sale = |seat: &SeatId| {
            new.find_seat(seat).is_some_and(|seat| new.blocks_for_good(seat))
                && old.find_seat(seat).is_some_and(|seat| !self.is_blocked(at, seat) || later.contains(&seat))
        };
        new.seats.iter().find(|seat| is_on_sale(seat)).map_or(Ok(()), |seat| {
            let problem = format!("the plan blocks `{seat}`, but this showing sells it; block it first");
            Err(Refusal::invalid("shares_hall", problem))
        })
    }

    pub(crate) fn next_sale_start(&self) -> Option<SaleStart> {
        self.sold_later.next_start()
    }

    /// Whether any blocked seats are scheduled to go on sale at `start`.
    pub(crate) fn is_sale_scheduled(&self, start: &SaleStart) -> bool {
        self.sold_later.get(start).is_some()
    }

    /// If `start` is due, builds the event that unblocks its seats, up to as many as one event can list.
    pub(crate) fn unblock_due_seats(&self, now: Timestamp, start: SaleStart) -> Option<SeatsUnblocked> {
        let (time, at) = start;
        let seats = self.sold_later.get(&start).filter(|_| time <= now)?;
        let seats = self.hall_of(at)?.seat_ids(&take_within_event_limit(seats.iter().copied(), |_| 1));
        Some(SeatsUnblocked { at: now, showing: self.showing_id(at), seats, by_hand: false })
    }

    // --- applying events ---

    /// Schedules the sale of the seats that have an `opens_at` in the plan and are new to the showing.
    pub(super) fn schedule_delayed_seats(
        &mut self,
        at: ShowingIndex,
        hall: &Hall,
        is_new: impl Fn(SeatIndex) -> bool,
    ) {
        for (time, seat) in hall.opens.iter().filter(|(_, seat)| is_new(*seat)) {
            self.sold_later.add((*time, at), [*seat]);
        }
    }

    /// Blocks the event's seats. Returns when they go on sale again, if the block is temporary.
    pub(crate) fn apply_blocked(
        &mut self,
        event: &SeatsBlocked,
        policy: &Policy,
    ) -> Result<Option<SaleStart>, ApplyError> {
        let seats = [event.seats.as_slice(), &event.kept].concat();
        self.set_blocked(&event.showing, &seats, true, policy)?;
        self.set_block_reason(&event.showing, &seats, &event.reason)?;

        let Some(until) = event.until else { return Ok(None) };
        let (at, seats) = self.resolve_seats(&event.showing, &event.seats)?;
        self.sold_later.add((until, at), seats);
        Ok(Some((until, at)))
    }

    /// Blocks or frees seats, and drops any time at which they were due to go on sale.
    pub(crate) fn set_blocked(
        &mut self,
        showing: &ShowingId,
        seats: &[SeatId],
        blocked: bool,
        policy: &Policy,
    ) -> Result<(), ApplyError> {
        let (at, seats) = self.resolve_seats(showing, seats)?;
        self.set_seat_states(at, &seats, if blocked { SeatState::Blocked } else { SeatState::Free }, policy);
        let seats: HashSet<SeatIndex> = seats.into_iter().collect();
        self.sold_later.change_showing(at, |waiting| waiting.retain(|seat| !seats.contains(seat)));
        Ok(())
    }

    pub(crate) fn house_seats_released(
        &mut self,
        event: &HouseSeatsReleased,
        policy: &Policy,
    ) -> Result<(), ApplyError> {
        self.set_released_house_seats(&event.showing, policy)?;
        self.changes.renewed.push(self.resolve_showing(&event.showing.showing)?);
        self.set_blocked(&event.showing.showing, &event.unblocked, false, policy)
    }

    /// Copies from `showing` which house seats are on general sale.
    pub(super) fn set_released_house_seats(
        &mut self,
        showing: &Showing,
        policy: &Policy,
    ) -> Result<(), ApplyError> {
        let (at, released) =
            self.resolve_seats(&showing.showing, &Vec::from_iter(showing.released.iter().cloned()))?;
        let seats = &mut self.showings[at.position()];
        seats.showing.released.clone_from(&showing.released);
        Arc::make_mut(&mut seats.vacancy).released = released.into_iter().map(SeatIndex::position).collect();
        self.update_availability(at, policy);
        Ok(())
    }
}

/// Returns the `seats` whose corresponding entry in `indexes` satisfies `matches`.
fn filter_by_index(
    seats: &[SeatId],
    indexes: &[SeatIndex],
    matches: impl Fn(SeatIndex) -> bool,
) -> Vec<SeatId> {
    seats.iter().zip(indexes).filter(|(_, index)| matches(**index)).map(|(seat, _)| seat.clone()).collect()
}
