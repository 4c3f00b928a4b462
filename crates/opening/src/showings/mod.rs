//! Showings after they were announced: corrected, postponed or called off, and which of
//! their seats are on sale.

pub(crate) mod returns;

use std::collections::HashSet;
use std::sync::Arc;

use serde::Serialize;
use usher_events::event::{HouseSeatsReleased, SeatsBlocked, SeatsUnblocked, ShowingChanged};
use usher_events::ids::{Actor, BookingId, HoldId, PlanName, SeatId, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::Prices;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::holds::check_size;
use crate::inventory::ShowingSeats;
use crate::inventory::fares::check_prices;
use crate::schedule::{check_showing, check_text};
use crate::{Alternative, ApplyError, Decision, MAX_MEMBERS, Opening, Refusal, SeatConflict, SeatProblem};

/// What to change of a showing; what is not named stays.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct ShowingPatch {
    /// What people read.
    pub title: Option<String>,
    /// The same in other languages.
    pub titles: Option<Titles>,
    /// When it starts.
    pub starts_at: Option<Timestamp>,
    /// The venue's time zone; `Some(None)` takes it away.
    pub time_zone: Option<Option<String>>,
    /// Whether it is called off.
    pub cancelled: Option<bool>,
    /// Its hall's plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanName>,
    /// When it ends; `Some(None)` removes it. Otherwise it moves with the start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Option<Timestamp>>,
    /// The cinema or theatre; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<Option<String>>,
    /// The venue's region; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<Option<String>>,
    /// Its id in the operator's own system; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub external_id: Option<Option<String>>,
    /// Replaces the prices that override the plan's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prices: Option<Prices>,
}

impl Opening {
    /// A showing that is there.
    fn shown(&self, showing: &ShowingId) -> Result<&ShowingSeats, Refusal> {
        let found = self.find_showing(showing).and_then(|at| self.showings.get(at));
        found.ok_or_else(|| Refusal::UnknownShowing { showing: showing.clone() })
    }

    /// Corrects or postpones a showing, or calls it off: also when the sale is long over.
    pub(crate) fn change_showing(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        patch: &ShowingPatch,
    ) -> Result<Decision, Refusal> {
        let before = &self.shown(showing)?.showing;
        let patch = patch.clone();
        let starts_at = patch.starts_at.unwrap_or(before.starts_at);
        let moved = |end: Timestamp| Timestamp(end.0.saturating_add(starts_at.ms_since(before.starts_at)));
        let was = before.clone();
        let after = Showing {
            title: patch.title.unwrap_or(was.title),
            titles: patch.titles.unwrap_or(was.titles),
            starts_at,
            ends_at: patch.ends_at.unwrap_or(was.ends_at.map(moved)),
            time_zone: patch.time_zone.unwrap_or(was.time_zone),
            venue: patch.venue.unwrap_or(was.venue),
            region: patch.region.unwrap_or(was.region),
            external_id: patch.external_id.unwrap_or(was.external_id),
            cancelled: patch.cancelled.unwrap_or(was.cancelled),
            prices: patch.prices.unwrap_or(was.prices),
            ..was
        };
        // What an earlier release accepted must not keep the showing from being cancelled.
        if after != (Showing { cancelled: after.cancelled, ..before.clone() }) {
            check_showing("", &after)?;
        }
        if let Some(plan) = patch.plan.as_ref().filter(|plan| **plan != before.plan)
            && let Some(at) = self.find_showing(showing)
        {
            return self.change_hall(now, at, Showing { plan: plan.clone(), ..after });
        }
        if after == *before {
            return Ok(Decision::Already);
        }
        check_prices("prices", &after, self.halls.get(&after.plan).ok_or(Refusal::UnknownPlan)?)?;
        Ok(Decision::Accepted(ShowingChanged { at: now, showing: after }.into()))
    }

    /// Takes free seats off sale: all of them or none. Those that would go on sale later no longer do.
    pub(crate) fn block_seats(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
        reason: &str,
    ) -> Result<Decision, Refusal> {
        check_size("block", seats.len(), MAX_MEMBERS)?;
        check_text("reason", reason)?;
        let states = self.states_of(showing, seats)?;
        let taken = |(seat, state): &(&SeatId, SeatState)| {
            let why = match state {
                SeatState::Held => SeatProblem::Held,
                SeatState::Booked => SeatProblem::Booked,
                SeatState::Free | SeatState::Blocked => return None,
            };
            Some(SeatConflict { seat: (*seat).clone(), why })
        };
        let conflicts: Vec<SeatConflict> = states.iter().filter_map(taken).collect();
        if !conflicts.is_empty() {
            let (showing, alternative) = (showing.clone(), Alternative::from(None));
            return Err(Refusal::SeatsTaken { showing, conflicts, alternative });
        }
        let (at, indexes) = self.known_seats(showing, seats)?;
        let later = self.opening_seats.iter().filter(|((_, of), _)| *of as usize == at);
        let later: HashSet<u32> = later.flat_map(|(_, seats)| seats).copied().collect();
        let kept = seats.iter().zip(indexes).filter(|(_, index)| later.contains(index));
        let kept: Vec<SeatId> = kept.map(|(seat, _)| seat.clone()).collect();
        let seats = those(&states, SeatState::Free);
        if seats.is_empty() && kept.is_empty() {
            return Ok(Decision::Already);
        }
        let (showing, reason) = (showing.clone(), reason.to_owned());
        Ok(Decision::Accepted(SeatsBlocked { at: now, showing, seats, reason, until: None, kept }.into()))
    }

    /// Puts seats on sale that are not, or not yet, or only for the house.
    pub(crate) fn unblock_seats(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        seats: &[SeatId],
    ) -> Result<Decision, Refusal> {
        check_size("free", seats.len(), MAX_MEMBERS)?;
        let before = &self.shown(showing)?.showing;
        let hall = self.halls.get(&before.plan).ok_or(Refusal::UnknownPlan)?;
        let is_the_houses =
            |seat: &&SeatId| hall.find(seat).is_some_and(|at| hall.floor.is_the_houses(at as usize));
        let mut after = before.clone();
        after.released.extend(seats.iter().filter(is_the_houses).cloned());
        let seats = those(&self.states_of(showing, seats)?, SeatState::Blocked);
        if after != *before {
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

    /// Each of some seats with what it is.
    fn states_of<'a>(
        &self,
        showing: &ShowingId,
        seats: &'a [SeatId],
    ) -> Result<Vec<(&'a SeatId, SeatState)>, Refusal> {
        let (_, indexes) = self.known_seats(showing, seats)?;
        let states = &self.shown(showing)?.states;
        Ok(seats.iter().zip(indexes.into_iter().map(|seat| states[seat as usize])).collect())
    }

    /// Whether a showing, by its place in the list, was called off.
    pub(crate) fn is_called_off(&self, showing: u32) -> bool {
        self.showings.get(showing as usize).is_some_and(|shown| shown.showing.cancelled)
    }

    /// The next booking whose showing was called off.
    pub(crate) fn next_called_off(&self) -> Option<BookingId> {
        self.called_off.first().copied()
    }

    /// Cancels it, so that the shop pays back.
    pub(crate) fn call_off(&self, now: Timestamp, booking: BookingId) -> Result<Decision, Refusal> {
        if self.next_called_off() != Some(booking) {
            return Err(Refusal::NotDue);
        }
        self.cancel(now, &Actor::Timer("call-off"), booking, None, None)
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn house_seats_released(&mut self, showing: &Showing) -> Result<(), ApplyError> {
        let (at, seats) =
            self.find_seats(&showing.showing, &Vec::from_iter(showing.released.iter().cloned()))?;
        let shown = &mut self.showings[at];
        shown.showing.released.clone_from(&showing.released);
        Arc::make_mut(&mut shown.vacancy).released = seats.into_iter().collect();
        self.restock(at);
        Ok(())
    }

    pub(crate) fn showing_changed(&mut self, event: &ShowingChanged) -> Result<(), ApplyError> {
        let name = &event.showing.showing;
        let at = self.find_showing(name).ok_or_else(|| ApplyError::Showing(name.clone()))?;
        let before = std::mem::replace(&mut self.showings[at].showing, event.showing.clone());
        self.stock.reset();
        if !event.showing.cancelled || before.cancelled {
            return Ok(());
        }
        let is_here = |showing: u32| showing as usize == at;
        let mut affected = Vec::new();
        let live = self.ending_holds.iter();
        let live = live.filter(|(_, hold)| self.holds.get(hold).is_some_and(|hold| is_here(hold.showing)));
        for (deadline, id) in live.copied().collect::<Vec<(Timestamp, HoldId)>>() {
            self.ending_holds.remove(&(deadline, id));
            self.ending_holds.insert((event.at, id));
            if let Some(hold) = self.holds.get_mut(&id) {
                hold.expires_at = event.at;
                affected.push(hold.ticket);
            }
        }
        let booked = self.bookings.iter();
        let booked = booked.filter(|(_, booking)| is_here(booking.showing) && !booking.seats.is_empty());
        for (id, booking) in booked {
            self.called_off.insert(*id);
            affected.push(booking.ticket);
        }
        for ticket in affected {
            self.visitors.entry(self.first_ticket(&ticket)).or_default().lost_showing = true;
        }
        Ok(())
    }
}

fn those(states: &[(&SeatId, SeatState)], wanted: SeatState) -> Vec<SeatId> {
    states.iter().filter(|(_, state)| *state == wanted).map(|(seat, _)| (*seat).clone()).collect()
}
