//! Payments under way: until one has ended, or its hold has, the hold keeps
//! the seats that are being paid for.

use usher_events::event::{PaymentEnded, PaymentStarted};
use usher_events::ids::{Actor, HoldId, PaymentId, Ticket};
use usher_events::time::Timestamp;

use crate::holds::Hold;
use crate::inventory::fares::Repriced;
use crate::{ApplyError, Decision, Opening, Refusal};

impl Opening {
    /// Somebody begins to pay for a live hold. Refused where the payment would
    /// have to go back at once.
    pub(crate) fn start_payment(
        &self,
        now: Timestamp,
        actor: &Actor,
        hold: HoldId,
        payment: PaymentId,
        pay_by: Option<Timestamp>,
    ) -> Result<Decision, Refusal> {
        let ticket = self.may_know(actor, hold)?.ticket;
        let found = self.own_live_hold(hold, ticket)?;
        if matches!(actor, Actor::Visitor(_)) && !self.visits.contains_key(&ticket) {
            // The hold has outlasted the visit, whose limit of choices would bound these.
            return Err(Refusal::Gone { state: self.queue.require(&ticket)?.state });
        }
        self.check_choices(&ticket)?;
        if !self.has_room(found) {
            return Err(self.too_many_seats(&ticket, Some(hold)));
        }
        let pay_by = pay_by.map(|asked| self.slow_deadline(now, actor, found, asked)).transpose()?;
        Ok(Decision::Accepted(PaymentStarted { at: now, hold, ticket, payment, pay_by }.into()))
    }

    /// A payment ended without money: once none is under way, the seats may be
    /// swapped again.
    pub(crate) fn end_payment(
        &self,
        now: Timestamp,
        hold: HoldId,
        payment: PaymentId,
    ) -> Result<Decision, Refusal> {
        let found = self.holds.get(&hold).ok_or(Refusal::UnknownHold)?;
        if !found.payments.contains(&payment) {
            return Ok(Decision::Repeated);
        }
        let expires_at = self.deadline_without(now, found, payment);
        Ok(Decision::Accepted(
            PaymentEnded { at: now, hold, ticket: found.ticket, payment, expires_at }.into(),
        ))
    }

    /// Whether the hold's seats and all that its person has booked are no more
    /// than one person may have: by the rule that was in force when the seats
    /// were chosen, or by today's if that allows more. A stricter rule takes
    /// nothing from who is paying.
    pub(crate) fn has_room(&self, hold: &Hold) -> bool {
        let max_seats = hold.max_seats.max(self.policy.max_seats);
        hold.ticket == Ticket::HOUSE
            || self.booked_seats(&hold.ticket) as usize + hold.seats.len() <= max_seats as usize
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn payment_started(&mut self, event: &PaymentStarted) -> Result<(), ApplyError> {
        let hold = self.holds.get_mut(&event.hold).ok_or(ApplyError::Hold(event.hold))?;
        hold.payments.push(event.payment);
        if !hold.was_paying {
            hold.repriced = Repriced::No;
        }
        (hold.swapped, hold.was_paying) = (false, true);
        self.seats_chosen(&event.ticket);
        event
            .pay_by
            .map_or(Ok(()), |pay_by| self.slow_payment_started(event.at, event.hold, event.payment, pay_by))
    }

    pub(crate) fn payment_ended(&mut self, event: &PaymentEnded) -> Result<(), ApplyError> {
        let hold = self.holds.get_mut(&event.hold).ok_or(ApplyError::Hold(event.hold))?;
        hold.payments.retain(|payment| *payment != event.payment);
        self.slow_payment_ended(event.hold, event.payment, event.expires_at)
    }
}
