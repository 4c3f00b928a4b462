//! Events for holds, payments, bookings, check-ins and refunds.

use serde::{Deserialize, Serialize};

use crate::exchange::ExchangeLink;
use crate::ids::{
    BookingId, CheckInId, ExtensionId, HoldId, PaymentId, PaymentReference, RefundId, SeatId, ShowingId,
    Ticket,
};
use crate::plan::Money;
use crate::prices::Fares;
use crate::time::Timestamp;

/// A hold that ended, with the seats that it freed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleasedHold {
    /// The hold's id.
    pub hold: HoldId,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The seats that are free again.
    pub seats: Vec<SeatId>,
}

/// Seats were reserved for a visitor until a deadline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsHeld {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket that owns the hold.
    pub ticket: Ticket,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The held seats.
    pub seats: Vec<SeatId>,
    /// When the hold expires.
    pub expires_at: Timestamp,
    /// The visit's new deadline, which is never earlier than the hold's.
    pub leave_by: Timestamp,
    /// The held seats' ticket types, and any prices that differ from the plan's.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// A hold's seats were replaced with another selection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldSwapped {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket that owns the hold.
    pub ticket: Ticket,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The seats that are free again.
    pub freed: Vec<SeatId>,
    /// All seats of the hold after the swap.
    pub seats: Vec<SeatId>,
    /// When the hold expires. A swap does not change the deadline.
    pub expires_at: Timestamp,
    /// The fares of the seats in `freed` and `seats`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// A hold's deadline was extended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldExtended {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket that owns the hold.
    pub ticket: Ticket,
    /// The client-generated id of this hold extension.
    pub extension: ExtensionId,
    /// The hold's new deadline.
    pub expires_at: Timestamp,
    /// The visit's new deadline, which is never earlier than the hold's.
    pub leave_by: Timestamp,
}

/// A payment for a hold started. The hold's seats cannot change while it is in progress.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentStarted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket that owns the hold.
    pub ticket: Ticket,
    /// The payment attempt's id.
    pub payment: PaymentId,
    /// The hold's new deadline, set if a slow payment method lets the hold outlast the visit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_by: Option<Timestamp>,
}

/// A payment failed or was abandoned.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentEnded {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The hold's id.
    pub hold: HoldId,
    /// The queue ticket that owns the hold.
    pub ticket: Ticket,
    /// The payment attempt's id.
    pub payment: PaymentId,
    /// The hold's new deadline, set if no slow payment is left to keep the hold beyond the visit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Timestamp>,
}

/// A hold was released by its visitor, or by the shop while a slow payment was pending.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldReleased {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The queue ticket that owned the hold.
    pub ticket: Ticket,
    /// The hold and the seats that it freed.
    #[serde(flatten)]
    pub released: ReleasedHold,
}

/// A hold that expired.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExpiredHold {
    /// The queue ticket that owned the hold.
    pub ticket: Ticket,
    /// The hold and the seats that it freed.
    #[serde(flatten)]
    pub released: ReleasedHold,
}

/// One or more holds expired.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldsExpired {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The expired holds.
    pub holds: Vec<ExpiredHold>,
}

/// A hold was paid for: its seats are booked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingConfirmed {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking's id.
    pub booking: BookingId,
    /// The hold that was confirmed.
    pub hold: HoldId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The booked seats.
    pub seats: Vec<SeatId>,
    /// The merchant's reference for the payment.
    pub payment_reference: PaymentReference,
    /// Whether the hold had expired before the payment came.
    pub late: bool,
    /// Whether this booking ended the visit, which puts the ticket in the final state `done`.
    pub visit_ended: bool,
    /// The short booking reference for customers to quote, if one was assigned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The hold's fares, with the amounts that the shop or the box office reported.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
    /// The booking that this one replaces. Its credit and difference add up to this booking's payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchanged_from: Option<Box<ExchangeLink>>,
}

/// Staff collected the payment for a booking that its visitor had confirmed without paying.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingPaid {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The payment reference that the booking was confirmed with.
    pub payment_reference: PaymentReference,
    /// The booking's showing.
    pub showing: ShowingId,
    /// The amount collected: the price of the seats that are still booked.
    pub amount: Money,
}

/// A booking was cancelled in whole or in part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingCancelled {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The merchant's reference for the booking's payment.
    pub payment_reference: PaymentReference,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The cancelled seats.
    pub freed: Vec<SeatId>,
    /// The seats that stay booked. Empty if the whole booking is cancelled.
    pub remaining: Vec<SeatId>,
    /// The fares of the seats in `freed` and `remaining`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
    /// Whether the cancelled seats were never paid for, so that no refund is due.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unpaid: bool,
    /// If set, the cancelled seats are blocked with this reason instead of going on sale.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The booking that replaces this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchanged_for: Option<Box<ExchangeLink>>,
}

impl BookingCancelled {
    /// The refund that becomes due, unless nothing was paid or the payment is an exchange's credit.
    pub fn refund(&self) -> Option<RefundId> {
        let is_credited = self.exchanged_for.as_ref().is_some_and(|link| link.credit.is_some());
        let seats_left = u32::try_from(self.remaining.len()).unwrap_or(u32::MAX);

        (!self.unpaid && !is_credited).then_some(RefundId { booking: self.booking, seats_left })
    }
}

/// A booking moved to other seats of the same showing. The seat count and prices are unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingMoved {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The merchant's reference for the booking's payment.
    pub payment_reference: PaymentReference,
    /// The showing that the seats belong to.
    pub showing: ShowingId,
    /// The seats that the booking vacated.
    pub left: Vec<SeatId>,
    /// The replacement seats, all of which were free.
    pub taken: Vec<SeatId>,
    /// All seats of the booking after the move.
    pub seats: Vec<SeatId>,
    /// If set, the vacated seats are blocked with this reason. Otherwise they become free.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// If not empty, only these vacated seats are blocked, and the others become free.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub blocked_seats: Vec<SeatId>,
    /// The fares of the seats in `left` and `seats`. Each seat in `taken` inherits the fare of the seat at
    /// the same index in `left`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// Guests of a booking checked in. A seat is checked in twice only if a door scanner was offline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedIn {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The check-in's id.
    pub check_in: CheckInId,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The booking's showing.
    pub showing: ShowingId,
    /// The name of the venue door where the guests checked in.
    pub door: String,
    /// When the guests entered. Earlier than `at` if the scanner uploaded the check-in later.
    pub entered_at: Timestamp,
    /// The seats whose guests came in; empty for the whole booking.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<SeatId>,
}

/// Staff undid a check-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckInUndone {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The id of the check-in that was undone.
    pub check_in: CheckInId,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The booking's showing.
    pub showing: ShowingId,
    /// The venue door of the check-in that was undone.
    pub door: String,
    /// The time of the check-in that was undone.
    pub entered_at: Timestamp,
}

/// A booking got a new reference and door code. Its earlier door codes are invalid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeReplaced {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the booking.
    pub ticket: Ticket,
    /// The merchant's reference for the booking's payment.
    pub payment_reference: PaymentReference,
    /// The booking's showing.
    pub showing: ShowingId,
    /// The new booking reference.
    pub reference: String,
}

/// Why a payment did not become a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RefundReason {
    /// The hold had expired, and a seat was taken by then.
    SeatsTaken,
    /// The payment arrived after the grace period for expired holds.
    TooLate,
    /// The hold was released by its visitor.
    HoldReleased,
    /// The hold is already booked with another payment.
    AlreadyBooked,
    /// The hold's seats differ from the seats that were paid for.
    OtherSeats,
    /// The booking would take the customer over the per-person seat limit.
    TooManySeats,
}

/// A payment could not become a booking and must be refunded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundDue {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The booking id that the failed booking request asked for.
    pub booking: BookingId,
    /// The hold that was paid for.
    pub hold: HoldId,
    /// The queue ticket that owned the hold.
    pub ticket: Ticket,
    /// The merchant's reference for the payment.
    pub payment_reference: PaymentReference,
    /// Why no booking was made.
    pub reason: RefundReason,
    /// The seats that were paid for. `None` means the hold's seats, or unknown seats if the reason is
    /// `other-seats`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<Vec<SeatId>>,
    /// The fares that were paid.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// Staff or the shop reported that a refund was paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPaid {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The refund's id.
    pub refund: RefundId,
    /// The queue ticket that the refund belongs to.
    pub ticket: Ticket,
    /// The merchant's reference for the refunded payment.
    pub payment_reference: PaymentReference,
    /// Whether staff repaid an online payment in the shop's place. The money then left the venue's till.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub taken_over: bool,
}

/// The shop or a sales channel reported that its refund has failed for good. The refund is due, and only staff can pay it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundFailed {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The refund's id.
    pub refund: RefundId,
    /// The queue ticket that the refund belongs to.
    pub ticket: Ticket,
    /// The merchant's reference for the refunded payment.
    pub payment_reference: PaymentReference,
    /// Whether the refund had been marked as paid. The money then returns to the till.
    pub was_paid: bool,
}
