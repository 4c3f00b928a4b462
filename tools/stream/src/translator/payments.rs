//! Tracks which bookings are paid at the venue, and when.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};
use usher_events::ids::BookingId;
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Money;
use usher_events::takings::{BookingPayment, TakingsPart};
use usher_events::time::Timestamp;
use usher_projector::store::PositionedEvent;

use crate::vocabulary::{PaymentStatus, Time};

/// The bookings that their visitors confirmed or the box office sold, each with the time at which staff took the money.
/// All other bookings were paid online.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct VenuePayments(HashMap<BookingId, Option<Timestamp>>);

impl VenuePayments {
    /// Applies a ledger entry of the event in `positioned`.
    pub(super) fn apply(&mut self, entry: &Entry<'_>, positioned: &PositionedEvent) {
        let by_visitor = positioned.by_visitor;
        let is_confirmation = matches!(entry.cause, Cause::Booked { .. });
        let is_collection = matches!(entry.cause, Cause::Paid(_)) || is_confirmation && entry.is_house();
        if let Some(booking) = entry.booking.filter(|_| is_collection || is_confirmation && by_visitor) {
            self.0.insert(
                booking,
                is_collection.then(|| positioned.metadata().money_moved_at(positioned.event.at())),
            );
        }
    }

    /// Returns how the entry's booking is paid for. `total` is the price of its remaining seats.
    pub(super) fn status(&self, entry: &Entry<'_>, total: Option<&Money>) -> PaymentStatus {
        let total = total.filter(|total| total.amount > 0).cloned();
        let known = entry.booking.and_then(|booking| self.0.get(&booking)).copied();
        let is_house = entry.is_house();
        let by_visitor = known.is_some() && !is_house;
        let payment = BookingPayment { is_house, by_visitor, is_recorded: known.flatten().is_some() };
        let status = PaymentStatus { pay_at_venue: by_visitor, ..PaymentStatus::default() };
        // No event marks a showing's end, so consumers decide what was never collected.
        match payment.part(false) {
            TakingsPart::PaidOnline => PaymentStatus { paid_online: total, ..status },
            TakingsPart::Due | TakingsPart::NeverCollected => PaymentStatus { due: total, ..status },
            TakingsPart::Collected => {
                let collected_at = known.flatten().filter(|_| total.is_some()).map(Time);
                PaymentStatus { collected_at, collected: total, ..status }
            }
        }
    }
}
