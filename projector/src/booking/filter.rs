//! Filters for listing an opening's bookings, holds and refunds.

use std::collections::BTreeSet;

use serde::Deserialize;
use usher_events::ids::{PaymentReference, RefundId, SeatId, ShowingId, Ticket};
use usher_events::reference::BookingReference;
use usher_events::states::{BookingState, HoldState};

use super::{BookingView, HoldView, RefundState, RefundView};

/// Criteria shared by the booking, hold and refund filters.
#[derive(Debug, Clone, Default)]
pub struct CommonFilter {
    /// Matches only items of this showing.
    pub showing: Option<ShowingId>,
    /// Matches only items of one of these showings, such as those that a venue's key may read.
    pub showings: Option<BTreeSet<ShowingId>>,
    /// Matches only items of this queue ticket, which may be the house's.
    pub ticket: Option<Ticket>,
    /// Matches only items that include this seat.
    pub seat: Option<SeatId>,
}

/// Filters bookings by how often they were checked in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum CheckInFilter {
    /// Matches bookings that were never checked in.
    No,
    /// Matches bookings that were checked in at least once.
    Yes,
    /// Matches bookings with a seat that was checked in more than once.
    Twice,
}

/// The order of a list of bookings. It does not apply to a page with
/// [`Paging::changed_from`](crate::page::Paging::changed_from).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum BookingOrder {
    /// By id.
    #[default]
    Id,
    /// By `booked_at`, latest first, and then by id. That time never changes, so a booking's id still works as a cursor.
    Newest,
}

/// Selects bookings or refunds by their payment reference.
#[derive(Debug, Clone)]
pub struct PaymentFilter {
    pub(super) reference: PaymentReference,
    pub(super) ignores_case: bool,
}

impl PaymentFilter {
    /// Matches only `reference`. A payment provider's references may differ in nothing but case.
    pub fn exact(reference: PaymentReference) -> Self {
        Self { reference, ignores_case: false }
    }

    /// Matches `reference` whatever the case of its ASCII letters.
    pub fn in_any_case(reference: PaymentReference) -> Self {
        Self { reference, ignores_case: true }
    }

    fn matches(&self, actual: &PaymentReference) -> bool {
        self.reference == *actual
            || self.ignores_case && self.reference.as_str().eq_ignore_ascii_case(actual.as_str())
    }
}

/// Criteria for listing bookings.
#[derive(Debug, Clone, Default)]
pub struct BookingFilter {
    /// Showing, queue ticket and seat criteria.
    pub about: CommonFilter,
    /// Matches only bookings in this state.
    pub state: Option<BookingState>,
    /// Matches only bookings with this payment reference.
    pub payment_reference: Option<PaymentFilter>,
    /// Matches only the booking with this human-readable reference.
    pub reference: Option<BookingReference>,
    /// Matches bookings by how often they were checked in.
    pub checked_in: Option<CheckInFilter>,
    /// Whether to match only bookings that are [`BookingView::unpaid`].
    pub only_unpaid: bool,
    /// The order of the matching bookings.
    pub order: BookingOrder,
}

/// Criteria for listing holds.
#[derive(Debug, Clone, Default)]
pub struct HoldFilter {
    /// Showing, queue ticket and seat criteria.
    pub about: CommonFilter,
    /// Matches only holds in this state.
    pub state: Option<HoldState>,
}

/// Criteria for listing refunds.
#[derive(Debug, Clone, Default)]
pub struct RefundFilter {
    /// Showing, queue ticket and seat criteria.
    pub about: CommonFilter,
    /// Matches only the refund with this id.
    pub refund: Option<RefundId>,
    /// Matches only refunds in this state.
    pub state: Option<RefundState>,
    /// Matches only refunds with this payment reference.
    pub payment_reference: Option<PaymentFilter>,
}

fn matches_if_set<T: PartialEq>(expected: &Option<T>, actual: &T) -> bool {
    expected.as_ref().is_none_or(|expected| expected == actual)
}

impl CommonFilter {
    fn matches(&self, showing: &ShowingId, ticket: &Ticket, seats: &[SeatId]) -> bool {
        matches_if_set(&self.showing, showing)
            && self.showings.as_ref().is_none_or(|showings| showings.contains(showing))
            && matches_if_set(&self.ticket, ticket)
            && self.seat.as_ref().is_none_or(|seat| seats.contains(seat))
    }
}

impl BookingFilter {
    /// Returns the range of check-in counts that the filter matches.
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
            && (!self.only_unpaid || booking.unpaid)
            && matches_if_set(&self.state, &booking.state)
            && self.payment_reference.as_ref().is_none_or(|filter| filter.matches(&booking.payment_reference))
            && self.reference.is_none_or(|reference| booking.has_reference(&reference))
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
            && self.payment_reference.as_ref().is_none_or(|filter| filter.matches(&refund.payment_reference))
    }
}
