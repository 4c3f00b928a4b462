//! Money that must go back, and whether it has.

use serde::{Deserialize, Serialize};
use usher_events::event::RefundPaid;
use usher_events::ids::{PaymentReference, RefundId, Ticket};
use usher_events::time::Timestamp;

use crate::{ApplyError, Decision, Opening, Refusal, Resource};

/// What is owed for a payment that booked nothing, or for seats that were cancelled.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Refund {
    ticket: Ticket,
    payment_reference: PaymentReference,
    paid_at: Option<Timestamp>,
}

impl Opening {
    /// Notes that a refund was paid: once, whoever says so.
    pub(crate) fn pay_back(&self, now: Timestamp, refund: RefundId) -> Result<Decision, Refusal> {
        let Refund { ticket, payment_reference, paid_at } =
            self.refunds.get(&refund).ok_or(Refusal::UnknownRefund)?.clone();
        Ok(match paid_at {
            Some(_) => Decision::Repeated,
            None => Decision::Accepted(RefundPaid { at: now, refund, ticket, payment_reference }.into()),
        })
    }

    pub(crate) fn refund_resource(&self, refund: RefundId) -> Option<Resource> {
        Some(Resource::PaidBack { refund, paid_at: self.refunds.get(&refund)?.paid_at? })
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn owe(&mut self, id: RefundId, ticket: Ticket, payment_reference: &PaymentReference) {
        let refund = Refund { ticket, payment_reference: payment_reference.clone(), paid_at: None };
        self.refunds.insert(id, refund);
    }

    pub(crate) fn refund_paid(&mut self, event: &RefundPaid) -> Result<(), ApplyError> {
        self.refunds.get_mut(&event.refund).ok_or(ApplyError::Booking(event.refund.booking))?.paid_at =
            Some(event.at);
        Ok(())
    }
}
