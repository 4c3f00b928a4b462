//! The rows that the `outcomes` projection writes.

use serde::Serialize;
use usher_events::event::RefundReason;
use usher_events::ids::{BookingId, CheckInId, HoldId, OpeningId, PlanName, SeatId, ShowingId};
use usher_events::ledger::{Cause, Entry};
use usher_events::prices::Fares;
use usher_events::time::Timestamp;

use crate::checkpoints::to_bigint;
use crate::json_rows::TableRow;

#[derive(Serialize)]
pub(super) struct StatusRow<'a> {
    pub(super) opening: &'a OpeningId,
    /// In the text format of `bytea`.
    pub(super) ticket: String,
    pub(super) status: &'static str,
    pub(super) at: Timestamp,
}

impl TableRow for StatusRow<'_> {
    const TABLE: &'static str = "analytics.statuses";
}

#[derive(Serialize)]
pub(super) struct RefundRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
    pub(super) seats_left: u32,
    pub(super) at_offset: i64,
    pub(super) at: Timestamp,
    pub(super) hold: Option<HoldId>,
    pub(super) reason: Option<RefundReason>,
    pub(super) seats: &'a [SeatId],
    pub(super) fares: &'a Fares,
}

impl TableRow for RefundRow<'_> {
    const TABLE: &'static str = "analytics.refunds";
}

#[derive(Serialize)]
pub(super) struct PaidRefundRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
    pub(super) seats_left: u32,
    pub(super) paid_at: Option<Timestamp>,
}

impl TableRow for PaidRefundRow<'_> {
    const TABLE: &'static str = "analytics.refunds";
}

#[derive(Serialize)]
pub(super) struct ExchangeRow<'a> {
    opening: &'a OpeningId,
    booking: BookingId,
    side: &'static str,
    showing: &'a ShowingId,
    at: Timestamp,
    other_opening: &'a OpeningId,
    other_booking: BookingId,
    other_showing: &'a ShowingId,
    credit: Option<i64>,
    difference: Option<i64>,
    currency: Option<&'a str>,
}

impl TableRow for ExchangeRow<'_> {
    const TABLE: &'static str = "analytics.exchanges";
}

impl<'a> ExchangeRow<'a> {
    /// Returns the row of the booking that `entry` ends or makes by an exchange, if it does.
    pub(super) fn from_entry(opening: &'a OpeningId, at: Timestamp, entry: &Entry<'a>) -> Option<Self> {
        let other = entry.exchange?;
        let side = match entry.cause {
            Cause::Cancelled => "old",
            Cause::Booked { .. } => "new",
            _ => return None,
        };
        let difference = other.difference.as_ref();

        Some(Self {
            opening,
            booking: entry.booking?,
            side,
            showing: entry.showing?,
            at,
            other_opening: &other.opening,
            other_booking: other.booking,
            other_showing: &other.showing,
            credit: difference.map(|_| other.credit.as_ref().map_or(0, |credit| to_bigint(credit.amount))),
            difference: difference.map(|difference| difference.amount),
            currency: difference.map(|difference| difference.currency.as_str()),
        })
    }
}

#[derive(Serialize)]
pub(super) struct CheckInRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
    pub(super) at_offset: i64,
    pub(super) at: Timestamp,
    pub(super) check_in: CheckInId,
    /// The SHA-256 hash of the door's name.
    pub(super) door: String,
    pub(super) seats: &'a [SeatId],
    pub(super) entered_at: Timestamp,
}

impl TableRow for CheckInRow<'_> {
    const TABLE: &'static str = "analytics.check_ins";
}

#[derive(Serialize)]
pub(super) struct UndoneCheckInRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
    pub(super) check_in: CheckInId,
    pub(super) at_offset: i64,
    pub(super) undone_at: Timestamp,
}

impl TableRow for UndoneCheckInRow<'_> {
    const TABLE: &'static str = "analytics.check_ins";
}

#[derive(Serialize)]
pub(super) struct PlanAssignmentRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) showing: &'a ShowingId,
    pub(super) at_offset: i64,
    pub(super) plan: &'a PlanName,
    pub(super) fresh: bool,
}

impl TableRow for PlanAssignmentRow<'_> {
    const TABLE: &'static str = "analytics.halls";
}

#[derive(Serialize)]
pub(super) struct WithheldSeatRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) showing: &'a ShowingId,
    pub(super) seat: &'a SeatId,
    pub(super) at_offset: i64,
    pub(super) withheld: bool,
}

impl TableRow for WithheldSeatRow<'_> {
    const TABLE: &'static str = "analytics.withheld";
}

#[derive(Serialize)]
pub(super) struct UnpaidBookingRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
}

impl TableRow for UnpaidBookingRow<'_> {
    const TABLE: &'static str = "analytics.unpaid_bookings";
}

#[derive(Serialize)]
pub(super) struct VenuePaymentRow<'a> {
    pub(super) opening: &'a OpeningId,
    pub(super) booking: BookingId,
    pub(super) at: Timestamp,
}

impl TableRow for VenuePaymentRow<'_> {
    const TABLE: &'static str = "analytics.venue_payments";
}
