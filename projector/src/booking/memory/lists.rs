//! Queries that scan all of an opening's in-memory bookings.

use std::collections::BTreeMap;

use usher_events::ids::{ShowingId, Ticket};
use usher_events::ledger;

use super::super::{GuestCounts, Refund, RefundView};
use super::bookings::Bookings;

impl Bookings {
    /// Returns all refunds, in arbitrary order.
    pub(super) fn refund_views(&self) -> impl Iterator<Item = RefundView> {
        self.refunds.iter().filter_map(|(_, refund)| self.refund_view(refund))
    }

    fn refund_view(&self, due: &Refund) -> Option<RefundView> {
        let booking = self.bookings.get(&due.refund.booking);
        let (hold, reason) = due.unbooked.unzip();
        let hold = self.holds.get(&hold.or(booking.map(|booking| booking.hold))?)?;
        let listed = due.seats.as_deref().unwrap_or_default();
        let (seats, fares) = ledger::refunded(reason, listed, &due.fares, &hold.seats);
        Some(RefundView {
            refund: due.refund,
            reason,
            reference: booking.and_then(|booking| booking.reference.clone()),
            ticket: hold.ticket,
            payment_reference: due.payment_reference.clone(),
            showing: hold.showing.clone(),
            seats,
            fares,
            former_plan: hold.former_plan.clone(),
            due_at: Some(due.due_at),
            paid_at: due.paid_at,
        })
    }

    pub(super) fn guest_counts(&self) -> BTreeMap<ShowingId, GuestCounts> {
        let mut all = BTreeMap::<_, GuestCounts>::new();
        for (_, booking) in self.bookings.iter().filter(|(_, booking)| !booking.seats.is_empty()) {
            let guests = all.entry(booking.showing.clone()).or_default();
            guests.bookings += 1;
            guests.seats += booking.seats.len() as u64;
            guests.checked_in += u64::from(booking.max_check_ins() > 0);
            guests.seats_in += booking.checked_in_seats() as u64;
            guests.twice += u64::from(booking.max_check_ins() > 1);
            if booking.ticket == Ticket::HOUSE {
                guests.of_house.extend(booking.seats.iter().cloned());
            }
        }
        all
    }
}
