//! How events change holds.

use usher_events::event::{HoldExtended, HoldSwapped, ReleasedHold, SeatsHeld};
use usher_events::ids::{HoldId, Ticket};
use usher_events::states::{HoldState, SeatState};
use usher_events::time::Timestamp;

use super::{Hold, Visitor};
use crate::inventory::fares::Repriced;
use crate::{ApplyError, Opening};

impl Opening {
    pub(crate) fn seats_held(&mut self, event: &SeatsHeld) -> Result<(), ApplyError> {
        let (showing, seats) = self.find_seats(&event.showing, &event.seats)?;
        self.set_seats(showing, &seats, SeatState::Held);
        let hold = Hold {
            ticket: event.ticket,
            showing: u32::try_from(showing).unwrap_or(u32::MAX),
            seats,
            state: HoldState::Live,
            expires_at: event.expires_at,
            max_seats: self.policy.max_seats,
            payments: Vec::new(),
            swapped: false,
            was_paying: false,
            repriced: Repriced::No,
            fares: event.fares.clone(),
            slow: None,
            former_places: Box::default(),
        };
        self.holds.insert(event.hold, hold);
        self.ending_holds.insert((event.expires_at, event.hold));
        self.attach(&event.ticket, event.hold);
        self.seats_chosen(&event.ticket);
        self.queue.set_deadline_of(&event.ticket, event.leave_by);
        Ok(())
    }

    pub(crate) fn seats_chosen(&mut self, ticket: &Ticket) {
        if let Some(visit) = self.visits.get_mut(ticket) {
            visit.choices += 1;
        }
    }

    pub(crate) fn hold_swapped(&mut self, event: &HoldSwapped) -> Result<(), ApplyError> {
        let (showing, seats) = self.find_seats(&event.showing, &event.seats)?;
        let (_, freed) = self.find_seats(&event.showing, &event.freed)?;
        self.set_seats(showing, &freed, SeatState::Free);
        self.seats_released(showing, &freed, event.ticket == Ticket::HOUSE);
        self.set_seats(showing, &seats, SeatState::Held);
        let repriced = self.repriced_by(event);
        let hold = self.holds.get_mut(&event.hold).ok_or(ApplyError::Hold(event.hold))?;
        hold.repriced = hold.repriced.max(repriced);
        hold.seats = seats;
        hold.max_seats = self.policy.max_seats;
        hold.swapped = true;
        hold.fares = event.fares.only(&event.seats);
        self.seats_chosen(&event.ticket);
        Ok(())
    }

    pub(crate) fn hold_extended(&mut self, event: &HoldExtended) -> Result<(), ApplyError> {
        self.move_deadline(event.hold, event.expires_at)?;
        if let Some(visit) = self.visits.get_mut(&event.ticket) {
            visit.extensions += 1;
        }
        self.queue.set_deadline_of(&event.ticket, event.leave_by);
        Ok(())
    }

    pub(crate) fn hold_ended(&mut self, released: &ReleasedHold, state: HoldState) -> Result<(), ApplyError> {
        let (showing, seats) = self.end_hold(released.hold, state)?;
        self.set_seats(showing, &seats, SeatState::Free);
        let is_house = self.holds.get(&released.hold).is_some_and(|hold| hold.ticket == Ticket::HOUSE);
        self.seats_released(showing, &seats, is_house);
        Ok(())
    }

    /// Ends a live hold; its seats are the caller's to set.
    pub(crate) fn end_hold(&mut self, id: HoldId, state: HoldState) -> Result<(usize, Vec<u32>), ApplyError> {
        let hold = self.holds.get_mut(&id).ok_or(ApplyError::Hold(id))?;
        hold.state = state;
        hold.payments = Vec::new();
        self.ending_holds.remove(&(hold.expires_at, id));
        let (ticket, ended) = (hold.ticket, (hold.showing as usize, hold.seats.clone()));
        self.detach(&ticket, id);
        Ok(ended)
    }

    pub(crate) fn move_deadline(
        &mut self,
        id: HoldId,
        expires_at: Timestamp,
    ) -> Result<&mut Hold, ApplyError> {
        let hold = self.holds.get_mut(&id).ok_or(ApplyError::Hold(id))?;
        self.ending_holds.remove(&(hold.expires_at, id));
        hold.expires_at = expires_at;
        self.ending_holds.insert((expires_at, id));
        Ok(hold)
    }

    /// Makes a hold end with the visit.
    pub(crate) fn attach(&mut self, ticket: &Ticket, id: HoldId) {
        let visitor = self.visitors.entry(self.first_ticket(ticket)).or_default();
        self.holding += u32::from(visitor.live_holds.is_empty() && *ticket != Ticket::HOUSE);
        visitor.live_holds.push(id);
    }

    /// Takes a hold off its person's lists.
    pub(crate) fn detach(&mut self, ticket: &Ticket, id: HoldId) -> &mut Visitor {
        let visitor = self.visitors.entry(self.first_ticket(ticket)).or_default();
        let held = !visitor.live_holds.is_empty() && *ticket != Ticket::HOUSE;
        visitor.live_holds.retain(|live| *live != id);
        visitor.slow_holds.retain(|slow| *slow != id);
        self.holding -= u32::from(held && visitor.live_holds.is_empty());
        visitor
    }

    /// No live hold ends before `floor`.
    pub(crate) fn raise_holds(&mut self, floor: Timestamp) {
        let early = self.ending_holds.iter().take_while(|(deadline, _)| *deadline < floor);
        let early: Vec<(Timestamp, HoldId)> = early.copied().collect();
        for (deadline, id) in early {
            self.ending_holds.remove(&(deadline, id));
            self.ending_holds.insert((floor, id));
            if let Some(hold) = self.holds.get_mut(&id) {
                hold.expires_at = floor;
            }
        }
    }
}
