//! All holds of an opening, and the order in which they expire.

use std::collections::BTreeSet;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{HoldExtended, HoldSwapped, PaymentEnded, PaymentStarted};
use usher_events::ids::{Actor, HoldId, Ticket};
use usher_events::policy::Policy;
use usher_events::states::HoldState;
use usher_events::time::Timestamp;

use super::Hold;
use crate::indexes::{SeatIndex, ShowingIndex};
use crate::inventory::{Inventory, Reseating};
use crate::{ApplyError, Refusal};

/// All holds of an opening. `deadlines` lists exactly the live ones, each under its current deadline.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Holds {
    by_id: HashMap<HoldId, Hold>,
    deadlines: BTreeSet<(Timestamp, HoldId)>,
}

impl Holds {
    pub(crate) fn get(&self, id: HoldId) -> Option<&Hold> {
        self.by_id.get(&id)
    }

    pub(crate) fn get_all(&self, ids: &[HoldId]) -> impl Iterator<Item = (HoldId, &Hold)> {
        ids.iter().filter_map(|id| Some((*id, self.get(*id)?)))
    }

    /// Looks up a hold for `actor`. A visitor or a channel is told that anybody else's hold is unknown, so that neither
    /// its existence nor its settlement leaks.
    pub(crate) fn visible_to(&self, actor: &Actor, id: HoldId) -> Result<&Hold, Refusal> {
        match actor {
            Actor::Visitor(ticket) | Actor::Channel(ticket) => self.owned_by(*ticket, id),
            _ => self.get(id).ok_or(Refusal::UnknownHold),
        }
    }

    pub(super) fn owned_by(&self, ticket: Ticket, id: HoldId) -> Result<&Hold, Refusal> {
        self.get(id).filter(|hold| hold.ticket() == ticket).ok_or(Refusal::UnknownHold)
    }

    pub(crate) fn live_and_owned_by(&self, ticket: Ticket, id: HoldId) -> Result<&Hold, Refusal> {
        let hold = self.owned_by(ticket, id)?;
        match hold.state() {
            HoldState::Live => Ok(hold),
            HoldState::Booked => Err(Refusal::HoldBooked { hold: id }),
            HoldState::Released | HoldState::Expired => {
                Err(Refusal::HoldOver { hold: id, expired_at: Some(hold.expires_at()) })
            }
        }
    }

    /// The earliest deadline, or `None` if no hold is live.
    pub(crate) fn next_expiry(&self) -> Option<Timestamp> {
        self.deadlines.first().map(|(deadline, _)| *deadline)
    }

    /// The live holds, by deadline.
    pub(crate) fn live_holds(&self) -> impl Iterator<Item = (HoldId, &Hold)> {
        self.due_to_expire(Timestamp(i64::MAX))
    }

    /// The live holds whose deadline is `now` or earlier.
    pub(super) fn due_to_expire(&self, now: Timestamp) -> impl Iterator<Item = (HoldId, &Hold)> {
        let due = self.deadlines.iter().take_while(move |(deadline, _)| *deadline <= now);
        due.filter_map(|(_, id)| Some((*id, self.get(*id)?)))
    }

    // --- applying events ---

    fn require_mut(&mut self, id: HoldId) -> Result<&mut Hold, ApplyError> {
        self.by_id.get_mut(&id).ok_or(ApplyError::Hold(id))
    }

    pub(super) fn insert(&mut self, id: HoldId, hold: Hold) {
        self.deadlines.insert((hold.expires_at(), id));
        self.by_id.insert(id, hold);
    }

    pub(super) fn apply_swapped(
        &mut self,
        event: &HoldSwapped,
        seats: Vec<SeatIndex>,
        inventory: &Inventory,
        policy: &Policy,
    ) -> Result<(), ApplyError> {
        self.require_mut(event.hold).map(|hold| hold.swapped(event, seats, inventory, policy))
    }

    pub(super) fn apply_extended(&mut self, event: &HoldExtended) -> Result<(), ApplyError> {
        self.require_mut(event.hold)?.extended();
        self.move_deadline(event.hold, event.expires_at).map(drop)
    }

    /// Changes a hold's deadline and returns the hold's owner.
    fn move_deadline(&mut self, id: HoldId, expires_at: Timestamp) -> Result<Ticket, ApplyError> {
        let hold = self.by_id.get_mut(&id).ok_or(ApplyError::Hold(id))?;
        self.deadlines.remove(&(hold.expires_at(), id));
        self.deadlines.insert((expires_at, id));
        hold.set_deadline(expires_at);
        Ok(hold.ticket())
    }

    /// Records a started payment. Returns the hold's owner if it is a slow payment, which moves the deadline.
    pub(super) fn apply_payment_started(
        &mut self,
        event: &PaymentStarted,
        by_visitor: bool,
    ) -> Result<Option<Ticket>, ApplyError> {
        self.require_mut(event.hold)?.payment_started(event, by_visitor);
        event.pay_by.map(|pay_by| self.move_deadline(event.hold, pay_by)).transpose()
    }

    /// Records an ended payment. Returns the hold's owner if it was the hold's last slow payment.
    pub(super) fn apply_payment_ended(&mut self, event: &PaymentEnded) -> Result<Option<Ticket>, ApplyError> {
        self.require_mut(event.hold)?.payment_ended(event);
        event.expires_at.map(|expires_at| self.move_deadline(event.hold, expires_at)).transpose()
    }

    /// Ends a hold. The caller must update the inventory and the owner's list of holds.
    pub(crate) fn end(&mut self, id: HoldId, state: HoldState) -> Result<&Hold, ApplyError> {
        let hold = self.by_id.get_mut(&id).ok_or(ApplyError::Hold(id))?;
        self.deadlines.remove(&(hold.expires_at(), id));
        hold.apply_ended(state);
        Ok(hold)
    }

    /// Postpones any hold deadline that is earlier than `floor` to that time.
    pub(crate) fn raise_deadlines(&mut self, floor: Timestamp) {
        let early: Vec<HoldId> = self.due_to_expire(floor).map(|(id, _)| id).collect();
        for id in early {
            // Cannot fail, because the hold was just found.
            drop(self.move_deadline(id, floor));
        }
    }

    /// Makes the live holds of a cancelled showing expire at `at`. Returns their owners.
    pub(crate) fn expire_for_cancelled_showing(
        &mut self,
        showing: ShowingIndex,
        at: Timestamp,
    ) -> Result<Vec<Ticket>, ApplyError> {
        let ids: Vec<HoldId> =
            self.live_holds().filter(|(_, hold)| hold.showing() == showing).map(|(id, _)| id).collect();
        ids.into_iter().map(|id| self.move_deadline(id, at)).collect()
    }

    pub(crate) fn remap_seat_indexes(&mut self, reseating: &Reseating) {
        self.by_id.values_mut().for_each(|hold| hold.remap_seat_indexes(reseating));
    }
}
