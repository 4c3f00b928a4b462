//! How the booking view's sales and refunds were paid.

use usher_events::ids::{BookingId, Ticket};
use usher_events::takings::{BookingPayment, PaymentPlace};

use super::{BookedSeats, BookingView, RefundView};

impl BookingView {
    pub(super) fn is_confirmed_by_visitor(&self) -> bool {
        self.unpaid || self.paid_at.is_some()
    }
}

impl BookedSeats {
    /// Returns what the view knows about the booking's payment.
    pub fn payment(&self) -> BookingPayment {
        let is_recorded = self.paid_at.is_some();
        BookingPayment {
            is_house: self.ticket == Ticket::HOUSE,
            by_visitor: self.unpaid || is_recorded,
            is_recorded,
        }
    }
}

/// Returns where the payment of `refund` was made. `by_visitor` tells whether a visitor confirmed a booking.
pub fn refund_payment_place(
    refund: &RefundView,
    by_visitor: impl FnOnce(&BookingId) -> bool,
) -> PaymentPlace {
    let is_cancellation = refund.reason.is_none();
    PaymentPlace::of(refund.ticket == Ticket::HOUSE, is_cancellation && by_visitor(&refund.refund.booking))
}
