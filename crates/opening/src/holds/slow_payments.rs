//! Payments that take longer than a visit, such as bank transfers. Their hold outlasts the visit.

use serde::{Deserialize, Serialize};
use usher_events::ids::{Actor, HoldId, PaymentId, Ticket};
use usher_events::time::Timestamp;

use crate::holds::Hold;
use crate::{ApplyError, Opening, Refusal};

/// The slow payments of a hold.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Slow {
    /// When the first began. The policy's limit counts from here, so further payments cannot prolong it.
    since: Timestamp,
    /// The hold's deadline before that.
    ordinary_deadline: Timestamp,
    payments: Vec<PaymentId>,
}

impl Opening {
    /// The hold's deadline if a payment may take until `asked`. It never gets earlier.
    pub(crate) fn slow_deadline(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: &Hold,
        asked: Timestamp,
    ) -> Result<Timestamp, Refusal> {
        let invalid = |problem: &str| Err(Refusal::invalid("pay_by", problem));
        if matches!(actor, Actor::Visitor(_)) {
            return invalid("only the shop or staff can set a payment's deadline");
        }
        let Some(max_payment_s) = self.policy.max_payment_s else {
            return invalid("the policy allows no slow payments; set `max_payment_s`");
        };
        let latest = hold.slow.as_ref().map_or(now, |slow| slow.since).plus_s(max_payment_s);
        if asked <= now {
            return invalid("this time has passed");
        }
        if asked > latest {
            return invalid(&format!("the policy's `max_payment_s` allows {latest} at the latest"));
        }
        Ok(asked.max(hold.expires_at))
    }

    /// The hold's deadline once `payment` has failed, if that is its last slow one. Without a visit the hold expires
    /// at once.
    pub(crate) fn deadline_without(
        &self,
        now: Timestamp,
        hold: &Hold,
        payment: PaymentId,
    ) -> Option<Timestamp> {
        let slow = hold.slow.as_ref().filter(|slow| slow.payments == [payment])?;
        let is_there = hold.ticket == Ticket::HOUSE || self.visits.contains_key(&hold.ticket);
        Some(if is_there { slow.ordinary_deadline.max(now) } else { now })
    }

    /// The holds of the person with `ticket` that wait for a slow payment.
    pub(crate) fn slow_holds(&self, ticket: &Ticket) -> impl Iterator<Item = (HoldId, &Hold)> {
        let ids =
            self.visitors.get(&self.first_ticket(ticket)).into_iter().flat_map(|visitor| &visitor.slow_holds);
        ids.filter_map(|id| Some((*id, self.holds.get(id)?)))
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn slow_payment_started(
        &mut self,
        at: Timestamp,
        id: HoldId,
        payment: PaymentId,
        pay_by: Timestamp,
    ) -> Result<(), ApplyError> {
        let ordinary_deadline = self.holds.get(&id).ok_or(ApplyError::Hold(id))?.expires_at;
        let hold = self.move_deadline(id, pay_by)?;
        let first = || Box::new(Slow { since: at, ordinary_deadline, payments: Vec::new() });
        hold.slow.get_or_insert_with(first).payments.push(payment);
        let ticket = hold.ticket;
        self.detach(&ticket, id).slow_holds.push(id);
        Ok(())
    }

    pub(crate) fn slow_payment_ended(
        &mut self,
        id: HoldId,
        payment: PaymentId,
        expires_at: Option<Timestamp>,
    ) -> Result<(), ApplyError> {
        let Some(expires_at) = expires_at else {
            if let Some(slow) = self.holds.get_mut(&id).and_then(|hold| hold.slow.as_mut()) {
                slow.payments.retain(|known| *known != payment);
            }
            return Ok(());
        };
        let hold = self.move_deadline(id, expires_at)?;
        hold.slow = None;
        let ticket = hold.ticket;
        self.detach(&ticket, id);
        self.attach(&ticket, id);
        Ok(())
    }
}
