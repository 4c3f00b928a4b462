//! Payments in progress. A hold's seats cannot change until its payments or the hold itself have ended.

use usher_events::event::PaymentStarted;
use usher_events::ids::{Actor, ExtensionId, HoldId, PaymentId};
use usher_events::time::Timestamp;

use super::Hold;
use crate::{Decision, Opening, Refusal};

impl Opening {
    /// Starts a payment for a live hold. Refuses if the payment would have to be refunded at once.
    pub(crate) fn start_payment(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        payment: PaymentId,
        pay_by: Option<Timestamp>,
    ) -> Result<Decision, Refusal> {
        let ticket = self.holds.visible_to(actor, hold)?.ticket();
        let found = self.holds.live_and_owned_by(ticket, hold)?;
        if matches!(actor, Actor::Visitor(_)) && !self.visits.contains(&ticket) {
            // Refuse after the visit, because the per-visit limit would no longer bound the number of
            // payments.
            return Err(Refusal::Gone { state: self.queue.require(&ticket)?.state });
        }

        self.visits.check_selection_limit(&ticket)?;
        if !found.fits_seat_limit(self.booked_seat_count(&ticket), &self.policy) {
            return Err(self.too_many_seats_refusal(&ticket, Some(hold)));
        }

        let pay_by = pay_by
            .map(|requested| {
                found.slow_payment_deadline(now, actor, requested, &self.inventory, &self.policy)
            })
            .transpose()?;
        Ok(Decision::Accepted(PaymentStarted { at: now, hold, ticket, payment, pay_by }.into()))
    }

    /// Ends a failed payment. Once none is under way, the seats may be swapped again.
    pub(crate) fn end_payment(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        payment: PaymentId,
    ) -> Result<Decision, Refusal> {
        let found = self.holds.visible_to(actor, hold)?;
        let ended = found.end_payment(now, hold, payment, self.visits.contains(&found.ticket()));
        Ok(ended.map_or(Decision::Repeated, |ended| Decision::Accepted(ended.into())))
    }

    /// The first hold that is due to expire but gets an extension instead.
    pub(crate) fn next_payment_extension(&self, now: Timestamp) -> Option<(HoldId, &Hold)> {
        self.holds.due_to_expire(now).find(|(_, hold)| self.should_extend_for_payment(hold))
    }

    /// Whether an expiring hold is extended automatically: a payment is in progress, and the visitor has an
    /// extension left. The bank may be slow.
    pub(super) fn should_extend_for_payment(&self, hold: &Hold) -> bool {
        hold.is_paying()
            && !hold.has_slow_payment()
            && !self.inventory.showing(hold.showing()).cancelled
            && self.extensions_left(hold).is_some_and(|left| left > 0)
    }

    pub(crate) fn extend_for_payment(&self, now: Timestamp, hold: HoldId) -> Result<Decision, Refusal> {
        let (_, found) =
            self.next_payment_extension(now).filter(|(id, _)| *id == hold).ok_or(Refusal::NotDue)?;
        Ok(self.accept_extension(now, hold, found, ExtensionId::FOR_PAYMENT))
    }
}
