//! Which bookings, holds or refunds of an opening are asked for.

use serde::Deserialize;
use usher_events::ids::{PaymentReference, SeatId, ShowingId, Ticket};
use usher_events::reference::BookingReference;
use usher_events::states::{BookingState, HoldState};

use super::{BookingView, HoldView, RefundState, RefundView};

/// What all three lists are narrowed by.
#[derive(Debug, Clone, Default)]
pub struct CommonFilter {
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
pub enum CheckInFilter {
    /// Never.
    No,
    /// Once or more.
    Yes,
    /// More than once.
    Twice,
}

/// Which bookings.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    /// Whose, and where.
    pub about: CommonFilter,
    /// In one state.
    pub state: Option<BookingState>,
    /// Paid by this payment.
    pub payment_reference: Option<PaymentReference>,
    /// Called so.
    pub reference: Option<BookingReference>,
    /// By what the doors said.
    pub checked_in: Option<CheckInFilter>,
}

/// Which holds.
#[derive(Debug, Clone, Default)]
pub struct HoldFilter {
    /// Whose, and where.
    pub about: CommonFilter,
    /// In one state.
    pub state: Option<HoldState>,
}

/// Which refunds.
#[derive(Debug, Clone, Default)]
pub struct RefundFilter {
    /// Whose, and where.
    pub about: CommonFilter,
    /// In one state.
    pub state: Option<RefundState>,
    /// Of this payment.
    pub payment_reference: Option<PaymentReference>,
}

fn matches_if_set<T: PartialEq>(expected: &Option<T>, actual: &T) -> bool {
    expected.as_ref().is_none_or(|expected| expected == actual)
}

impl CommonFilter {
    fn matches(&self, showing: &ShowingId, ticket: &Ticket, seats: &[SeatId]) -> bool {
        matches_if_set(&self.showing, showing)
            && matches_if_set(&self.ticket, ticket)
            && self.seat.as_ref().is_none_or(|seat| seats.contains(seat))
    }
}

impl BookingFilter {
    /// How many check-ins a booking may have.
    pub(super) fn check_in_range(&self) -> std::ops::RangeInclusive<u32> {
        match self.checked_in {
            None => 0..=u32::MAX,
            Some(CheckInFilter::No) => 0..=0,
            Some(CheckInFilter::Yes) => 1..=u32::MAX,
            Some(CheckInFilter::Twice) => 2..=u32::MAX,
        }
    }

    pub(super) fn matches(&self, booking: &BookingView) -> bool {
        self.about.matches(&booking.showing, &booking.ticket, &booking.seats)
            && matches_if_set(&self.state, &booking.state)
            && matches_if_set(&self.payment_reference, &booking.payment_reference)
            && self.reference.is_none_or(|reference| booking.reference == Some(reference.to_string()))
            && u32::try_from(booking.max_check_ins())
                .is_ok_and(|times| self.check_in_range().contains(&times))
    }
}

impl HoldFilter {
    pub(super) fn matches(&self, hold: &HoldView) -> bool {
        self.about.matches(&hold.showing, &hold.ticket, &hold.seats)
            && matches_if_set(&self.state, &hold.state)
    }
}

impl RefundFilter {
    pub(super) fn matches(&self, refund: &RefundView) -> bool {
        self.about.matches(&refund.showing, &refund.ticket, &refund.seats)
            && matches_if_set(&self.state, &refund.state())
            && matches_if_set(&self.payment_reference, &refund.payment_reference)
    }
}
