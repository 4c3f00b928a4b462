//! Facts of seats: holds, bookings, settlements.

use serde::{Deserialize, Serialize};

use crate::ids::{
    BookingId, CheckInId, ExtensionId, HoldId, PaymentId, PaymentReference, RefundId, SeatId, ShowingId,
    Ticket,
};
use crate::prices::Fares;
use crate::time::Timestamp;

/// A hold whose seats are free again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleasedHold {
    /// Which hold.
    pub hold: HoldId,
    /// Of which showing.
    pub showing: ShowingId,
    /// The seats that are free again.
    pub seats: Vec<SeatId>,
}

/// Seats are kept for one visitor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsHeld {
    /// When this was decided.
    pub at: Timestamp,
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seats.
    pub seats: Vec<SeatId>,
    /// Until when.
    pub expires_at: Timestamp,
    /// When the visit ends now; never before the hold.
    pub leave_by: Timestamp,
    /// Ticket types, and prices that differ from the plan's.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// A held set was exchanged for another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldSwapped {
    /// When this was decided.
    pub at: Timestamp,
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// The seats that are free again.
    pub freed: Vec<SeatId>,
    /// All seats of the hold now.
    pub seats: Vec<SeatId>,
    /// Until when; unchanged by the swap.
    pub expires_at: Timestamp,
    /// Those of `freed` and `seats`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// A hold lasts longer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldExtended {
    /// When this was decided.
    pub at: Timestamp,
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Which extension.
    pub extension: ExtensionId,
    /// Until when now.
    pub expires_at: Timestamp,
    /// When the visit ends now; never before the hold.
    pub leave_by: Timestamp,
}

/// Somebody began to pay for a hold: it keeps the seats that it has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentStarted {
    /// When this was decided.
    pub at: Timestamp,
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Which payment.
    pub payment: PaymentId,
    /// The hold's new deadline, if the payment is slow. The hold no longer ends with the visit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_by: Option<Timestamp>,
}

/// A payment ended without money.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentEnded {
    /// When this was decided.
    pub at: Timestamp,
    /// The hold.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Which payment.
    pub payment: PaymentId,
    /// The hold's new deadline, if this was its last slow payment. The hold ends with the visit again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Timestamp>,
}

/// The visitor released a hold, or the shop released one with a slow payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldReleased {
    /// When this was decided.
    pub at: Timestamp,
    /// Whose.
    pub ticket: Ticket,
    /// What is free again.
    #[serde(flatten)]
    pub released: ReleasedHold,
}

/// One hold that ran out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExpiredHold {
    /// Whose.
    pub ticket: Ticket,
    /// What is free again.
    #[serde(flatten)]
    pub released: ReleasedHold,
}

/// Holds ran out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldsExpired {
    /// When this was decided.
    pub at: Timestamp,
    /// Which.
    pub holds: Vec<ExpiredHold>,
}

/// A hold was paid for: its seats are booked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingConfirmed {
    /// When this was decided.
    pub at: Timestamp,
    /// The booking.
    pub booking: BookingId,
    /// The hold that became it.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// Which seats.
    pub seats: Vec<SeatId>,
    /// The merchant's payment.
    pub payment_reference: PaymentReference,
    /// Whether the hold had expired before the payment came.
    pub late: bool,
    /// Whether this ended the visit: the ticket is done.
    pub visit_ended: bool,
    /// What people read out, where one is given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The hold's, with the amounts that the shop or the box office stated.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// Seats of a booking are free again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingCancelled {
    /// When this was decided.
    pub at: Timestamp,
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment that was for it.
    pub payment_reference: PaymentReference,
    /// Of which showing.
    pub showing: ShowingId,
    /// The seats that are free again.
    pub freed: Vec<SeatId>,
    /// The seats that stay booked; none: the whole booking is cancelled.
    pub remaining: Vec<SeatId>,
    /// Those of `freed` and `remaining`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
    /// Whether nothing was paid for `freed`, so that no refund is due.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unpaid: bool,
    /// Why `freed` are blocked instead of going on sale.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
}

/// A booking has other seats of its showing: as many, at the same prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingMoved {
    /// When this was decided.
    pub at: Timestamp,
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment that was for it.
    pub payment_reference: PaymentReference,
    /// Of which showing.
    pub showing: ShowingId,
    /// The seats that it has no more.
    pub left: Vec<SeatId>,
    /// The seats that it has instead; all of them were free.
    pub taken: Vec<SeatId>,
    /// All of its seats now.
    pub seats: Vec<SeatId>,
    /// Why those that it left are not sold again; none: they are free.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// Those of `left` and `seats`. Each seat of `taken` inherits from the seat at its index in `left`.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// Guests of a booking came in. A second one for a seat comes only from a door that had no network.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedIn {
    /// When this was decided.
    pub at: Timestamp,
    /// Which check-in.
    pub check_in: CheckInId,
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// What the door is called.
    pub door: String,
    /// When they came in: before `at` where the door told it later.
    pub entered_at: Timestamp,
    /// The seats whose guests came in; empty for the whole booking.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<SeatId>,
}

/// Staff undid a check-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckInUndone {
    /// When this was decided.
    pub at: Timestamp,
    /// Which check-in.
    pub check_in: CheckInId,
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// Of which showing.
    pub showing: ShowingId,
    /// The check-in's door.
    pub door: String,
    /// The check-in's time.
    pub entered_at: Timestamp,
}

/// A booking has a new reference, and thus a new door code. The former ones no longer admit anyone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeReplaced {
    /// When this was decided.
    pub at: Timestamp,
    /// The booking.
    pub booking: BookingId,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment that was for it.
    pub payment_reference: PaymentReference,
    /// Of which showing.
    pub showing: ShowingId,
    /// The new reference.
    pub reference: String,
}

/// Why a payment did not become a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RefundReason {
    /// The hold had expired, and a seat was taken by then.
    SeatsTaken,
    /// The hold had expired longer ago than the grace for late payments.
    TooLate,
    /// The hold was released by its visitor.
    HoldReleased,
    /// The hold is already booked with another payment.
    AlreadyBooked,
    /// The hold has other seats than were paid for.
    OtherSeats,
    /// With what they have booked, it is more than one person may have.
    TooManySeats,
}

/// A payment came that cannot become a booking: it must go back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundDue {
    /// When this was decided.
    pub at: Timestamp,
    /// The booking id that it was asked under.
    pub booking: BookingId,
    /// The hold that was paid for.
    pub hold: HoldId,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment.
    pub payment_reference: PaymentReference,
    /// Why.
    pub reason: RefundReason,
    /// The seats that were paid for. None: the hold's, or unknown ones if the reason is `other-seats`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<Vec<SeatId>>,
    /// What was paid for them.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
}

/// Money that had to go back has gone back, as staff or the shop say.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPaid {
    /// When this was decided.
    pub at: Timestamp,
    /// Which refund.
    pub refund: RefundId,
    /// Whose.
    pub ticket: Ticket,
    /// The merchant's payment that it is of.
    pub payment_reference: PaymentReference,
}
