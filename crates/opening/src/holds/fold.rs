//! Applies hold events to the opening's inventory, holds, customers, visits and queue.

use usher_events::event::{HoldExtended, HoldSwapped, PaymentEnded, PaymentStarted, ReleasedHold, SeatsHeld};
use usher_events::states::{HoldState, SeatState};

use super::Hold;
use crate::{ApplyError, Opening};

impl Opening {
    pub(crate) fn apply_seats_held(&mut self, event: &SeatsHeld) -> Result<(), ApplyError> {
        let (showing, seats) = self.inventory.resolve_seats(&event.showing, &event.seats)?;
        self.inventory.set_seat_states(showing, &seats, SeatState::Held, &self.policy);
        self.holds.insert(event.hold, Hold::new(event, showing, seats, &self.policy));
        self.customers.add_visit_hold(self.person_of(&event.ticket), event.ticket, event.hold);
        self.visits.record_selection(&event.ticket);
        self.queue.set_deadline_of(&event.ticket, event.leave_by);
        self.end_venue_wait_with_hold(&event.ticket, showing);
        Ok(())
    }

    pub(crate) fn apply_hold_swapped(&mut self, event: &HoldSwapped) -> Result<(), ApplyError> {
        let (showing, seats) = self.inventory.resolve_seats(&event.showing, &event.seats)?;
        let (_, freed) = self.inventory.resolve_seats(&event.showing, &event.freed)?;
        self.inventory.set_seat_states(showing, &freed, SeatState::Free, &self.policy);
        self.returns.record_released_seats(showing, &freed, event.ticket, &self.policy);
        self.inventory.set_seat_states(showing, &seats, SeatState::Held, &self.policy);
        self.holds.apply_swapped(event, seats, &self.inventory, &self.policy)?;
        self.visits.record_selection(&event.ticket);
        Ok(())
    }

    pub(crate) fn apply_hold_extended(&mut self, event: &HoldExtended) -> Result<(), ApplyError> {
        self.holds.apply_extended(event)?;
        self.visits.record_extension(&event.ticket);
        self.queue.set_deadline_of(&event.ticket, event.leave_by);
        Ok(())
    }

    pub(crate) fn apply_hold_ended(
        &mut self,
        released: &ReleasedHold,
        state: HoldState,
    ) -> Result<(), ApplyError> {
        let hold = self.holds.end(released.hold, state)?;
        let owner = hold.ticket();
        self.inventory.set_seat_states(hold.showing(), hold.seats(), SeatState::Free, &self.policy);
        self.returns.record_released_seats(hold.showing(), hold.seats(), owner, &self.policy);
        self.customers.hold_ended(self.person_of(&owner), owner, released.hold);
        Ok(())
    }

    pub(crate) fn apply_payment_started(
        &mut self,
        event: &PaymentStarted,
        by_visitor: bool,
    ) -> Result<(), ApplyError> {
        if let Some(owner) = self.holds.apply_payment_started(event, by_visitor)? {
            self.customers.slow_payment_started(self.person_of(&owner), owner, event.hold);
        }
        self.visits.record_selection(&event.ticket);
        Ok(())
    }

    pub(crate) fn apply_payment_ended(&mut self, event: &PaymentEnded) -> Result<(), ApplyError> {
        if let Some(owner) = self.holds.apply_payment_ended(event)? {
            self.customers.slow_payments_ended(self.person_of(&owner), owner, event.hold);
        }
        Ok(())
    }
}
