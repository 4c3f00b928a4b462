//! How and when bookings were paid for, and the till.

use usher_events::ids::{ActorHeader, RefundId, SeatId, ShowingId};
use usher_events::ledger::{Cause, Entry};
use usher_events::plan::Money;
use usher_events::prices::Fares;
use usher_events::takings::{BookingPayment, PaymentPlace};
use usher_events::till::{SaleFacts, ShowingPayment, TillLine, Venue};
use usher_events::time::Timestamp;

use super::{Booking, History, Sales};
use crate::validation::ValidRecord;

impl Sales {
    pub(crate) fn payment(&self, booking: &Booking) -> BookingPayment {
        BookingPayment {
            is_house: self.hold_by_index(booking.hold).is_house(),
            by_visitor: ActorHeader::parse(&booking.actor).kind == "visitor",
            is_recorded: self.venue_payments.contains_key(&booking.id),
        }
    }

    /// Returns when a paid booking's money was taken.
    pub(crate) fn paid_at(&self, booking: &Booking) -> Timestamp {
        self.venue_payments.get(&booking.id).copied().unwrap_or(booking.when.at)
    }
}

impl History {
    /// Adds the money that `entry` moves. The entry must have been applied to the sales.
    pub(super) fn add_to_till(&mut self, valid_record: &ValidRecord<'_>, entry: &Entry<'_>) {
        let by_visitor = entry.actor.is_some_and(|actor| actor.kind == "visitor");
        let stated = valid_record.stored.record.metadata();
        if let (Cause::Paid(_), Some(booking)) = (entry.cause, entry.booking) {
            self.sales.venue_payments.insert(booking, stated.money_moved_at(valid_record.event.at()));
        }

        let line = TillLine::of(entry, valid_record.event.at(), by_visitor, &stated, &*self);
        self.key_till.extend(line.as_ref().and_then(|line| line.by_key(entry)));
        self.till.extend(line);
    }
}

impl SaleFacts for History {
    fn venue(&self, showing: &ShowingId) -> Option<Venue> {
        Some(Venue::from(&self.halls.showing_at(self.halls.find(showing)?)?.showing))
    }

    fn total(&self, showing: &ShowingId, seats: &[SeatId], fares: &Fares) -> Option<Money> {
        let hall = &self.halls.showing_at(self.halls.find(showing)?)?.hall;
        fares.total(seats, |seat| hall.plan_price(seat))
    }

    fn refunded_payment(&self, refund: RefundId) -> Option<ShowingPayment> {
        let sales = &self.sales;
        let unbooked_hold = sales.unbooked_holds.get(&refund).copied();
        let booking = sales.booking(&refund.booking).filter(|_| unbooked_hold.is_none());
        let hold = sales.hold_by_index(booking.map(|booking| booking.hold).or(unbooked_hold)?);
        let by_visitor = booking.is_some_and(|booking| sales.payment(booking).by_visitor);
        Some(ShowingPayment {
            showing: self.halls.showing_at(hold.showing)?.showing.showing.clone(),
            place: PaymentPlace::of(hold.is_house(), by_visitor),
            amount: sales.owed.get(&refund)?.amount.clone(),
        })
    }
}
