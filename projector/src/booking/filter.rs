//! Which bookings, holds or refunds of an opening are asked for.

use serde::Deserialize;
use usher_events::ids::{PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::reference::BookingReference;
use usher_events::states::{BookingState, HoldState};

use super::{BookingView, HoldView, RefundState, RefundView};

/// What all three lists are narrowed by.
#[derive(Debug, Clone, Default)]
pub struct About {
    /// Of one showing.
    pub showing: Option<ShowingId>,
    /// Of one visitor, or of the house.
    pub ticket: Option<Ticket>,
    /// With this seat.
    pub seat: Option<SeatId>,
}

/// Whether the guests of a booking came in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum CameIn {
    /// Never.
    No,
    /// Once or more.
    Yes,
    /// More than once.
    Twice,
}

/// Which bookings.
#[derive(Debug, Clone, Default)]
pub struct BookingsAsked {
    /// Whose, and where.
    pub about: About,
    /// In one state.
    pub state: Option<BookingState>,
    /// Paid by this payment.
    pub payment_reference: Option<PaymentReference>,
    /// Called so.
    pub reference: Option<BookingReference>,
    /// By what the doors said.
    pub checked_in: Option<CameIn>,
}

/// Which holds.
#[derive(Debug, Clone, Default)]
pub struct HoldsAsked {
    /// Whose, and where.
    pub about: About,
    /// In one state.
    pub state: Option<HoldState>,
}

/// Which refunds.
#[derive(Debug, Clone, Default)]
pub struct RefundsAsked {
    /// Whose, and where.
    pub about: About,
    /// In one state.
    pub state: Option<RefundState>,
    /// Of this payment.
    pub payment_reference: Option<PaymentReference>,
}

fn fits<T: PartialEq>(asked: &Option<T>, found: &T) -> bool {
    asked.as_ref().is_none_or(|asked| asked == found)
}

impl About {
    fn has(&self, showing: &ShowingId, ticket: &Ticket, seats: &[SeatId]) -> bool {
        fits(&self.showing, showing)
            && fits(&self.ticket, ticket)
            && self.seat.as_ref().is_none_or(|seat| seats.contains(seat))
    }
}

impl BookingsAsked {
    /// How many check-ins a booking may have.
    pub(super) fn check_ins(&self) -> std::ops::RangeInclusive<u32> {
        match self.checked_in {
            None => 0..=u32::MAX,
            Some(CameIn::No) => 0..=0,
            Some(CameIn::Yes) => 1..=u32::MAX,
            Some(CameIn::Twice) => 2..=u32::MAX,
        }
    }

    pub(super) fn has(&self, booking: &BookingView) -> bool {
        self.about.has(&booking.showing, &booking.ticket, &booking.seats)
            && fits(&self.state, &booking.state)
            && fits(&self.payment_reference, &booking.payment_reference)
            && self.reference.is_none_or(|called| booking.reference == Some(called.to_string()))
            && u32::try_from(booking.scans()).is_ok_and(|times| self.check_ins().contains(&times))
    }
}

impl HoldsAsked {
    pub(super) fn has(&self, hold: &HoldView) -> bool {
        self.about.has(&hold.showing, &hold.ticket, &hold.seats) && fits(&self.state, &hold.state)
    }
}

impl RefundsAsked {
    pub(super) fn has(&self, refund: &RefundView) -> bool {
        self.about.has(&refund.showing, &refund.ticket, &refund.seats)
            && fits(&self.state, &refund.state())
            && fits(&self.payment_reference, &refund.payment_reference)
    }
}
