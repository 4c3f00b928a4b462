//! A showing gets another plan: any while nothing is sold, and later one with more seats.

use std::collections::HashSet;
use std::sync::Arc;

use usher_events::event::HallChanged;
use usher_events::plan::Showing;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::inventory::fares::check_prices;
use crate::schedule::check_showings;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Whether no seat of a showing was ever booked, and none is held.
    pub(crate) fn is_unsold(&self, at: usize) -> bool {
        !self.showings[at].states.contains(&SeatState::Held)
            && self.bookings.values().all(|booking| booking.showing as usize != at)
    }

    /// Makes `showing` of the one at this place of the list. Tickets name seats and what they
    /// cost, so once there are any, no seat may go, or get another name or price.
    pub(crate) fn change_hall(
        &self,
        now: Timestamp,
        at: usize,
        mut showing: Showing,
    ) -> Result<Decision, Refusal> {
        let (old, new) = self.hall_of(at).zip(self.halls.get(&showing.plan)).ok_or(Refusal::UnknownPlan)?;
        if showing.cancelled {
            return Err(Refusal::invalid("plan", "the hall of a cancelled showing cannot be changed"));
        }
        let seats: usize = self.showings.iter().map(|shown| shown.states.len()).sum();
        check_showings("plan", self.showings.len(), seats - old.seats.len() + new.seats.len())?;
        check_prices("prices", &showing, new)?;
        let fresh = self.is_unsold(at);
        if fresh {
            showing.released.clear();
        } else if let Some((_, seat)) =
            (0..).zip(&old.seats).find(|(index, seat)| old.places([*index]) != new.places(new.find(seat)))
        {
            return Err(Refusal::HallInUse { showing: showing.showing, seat: seat.clone() });
        }
        Ok(Decision::Accepted(HallChanged { at: now, showing, fresh }.into()))
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn hall_changed(&mut self, event: &HallChanged) -> Result<(), ApplyError> {
        let (name, plan) = (&event.showing.showing, &event.showing.plan);
        let at = self.find_showing(name).ok_or_else(|| ApplyError::Showing(name.clone()))?;
        let halls = self.hall_of(at).cloned().zip(self.halls.get(plan).map(Arc::clone));
        let (old, new) = halls.ok_or_else(|| ApplyError::Plan(plan.clone()))?;
        // Where each of the old seats is now.
        let moved: Vec<Option<u32>> =
            old.seats.iter().map(|seat| new.find(seat).filter(|_| !event.fresh)).collect();

        self.stock.reset();
        let before = std::mem::replace(&mut self.showings[at], new.showing(&event.showing));
        for state in SeatState::ALL {
            let were = before.states.iter().zip(&moved).filter(|(was, _)| **was == state);
            self.set_seats(at, &were.filter_map(|(_, seat)| *seat).collect::<Vec<_>>(), state);
        }
        self.house_seats_released(&event.showing)?;

        let leaving = self.holds.values_mut().filter(|hold| event.fresh && hold.showing as usize == at);
        for hold in leaving.filter(|hold| !hold.seats.is_empty()) {
            hold.former_places = old.places(hold.seats.iter().copied()).into();
        }
        let holds = self.holds.values_mut().map(|hold| (hold.showing, &mut hold.seats));
        let bookings = self.bookings.values_mut().map(|booking| (booking.showing, &mut booking.seats));
        let sold_later = self.opening_seats.iter_mut().map(|((_, showing), seats)| (*showing, seats));
        for (_, seats) in
            holds.chain(bookings).chain(sold_later).filter(|(showing, _)| *showing as usize == at)
        {
            *seats = seats.iter().filter_map(|seat| moved[*seat as usize]).collect();
        }
        self.opening_seats.retain(|_, seats| !seats.is_empty());
        let stayed: HashSet<u32> = moved.into_iter().flatten().collect();
        self.sell_later(at, &new, |seat| !stayed.contains(&seat));
        Ok(())
    }
}
