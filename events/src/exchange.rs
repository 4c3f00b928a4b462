//! Events that exchange a booking for a new one.
//!
//! Within an opening, an exchange is one [`BookingExchanged`]. Across openings, it is [`ExchangeStarted`] in the old
//! booking's opening, [`BookingConfirmed`] in the new one's, and then [`BookingCancelled`] in the first. If the new booking
//! cannot be made, [`ExchangeUndone`] follows the start instead.

use serde::{Deserialize, Serialize};

use crate::booking::{BookingCancelled, BookingConfirmed};
use crate::ids::{BookingId, HoldId, OpeningId, PaymentReference, SeatId, ShowingId, Ticket};
use crate::metadata::PaymentMethod;
use crate::plan::Money;
use crate::prices::Fares;
use crate::time::Timestamp;

/// The other booking of an exchange, and how the new one is paid for. It has no booking reference, because that admits a
/// guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct ExchangeLink {
    /// The other booking's opening.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-week-10"))]
    pub opening: OpeningId,
    /// The other booking's id.
    #[cfg_attr(feature = "schema", schema(value_type = uuid::Uuid))]
    pub booking: BookingId,
    /// The other booking's showing.
    #[cfg_attr(feature = "schema", schema(value_type = String, example = "gangnam-1-1900"))]
    pub showing: ShowingId,
    /// What was paid at the venue for the old booking, and counts towards the new one. Omitted if that is nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credit: Option<Money>,
    /// The new booking's price less the credit. Omitted if the new seats have no price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub difference: Option<Difference>,
}

/// The money that changes hands in an exchange.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct Difference {
    /// What the guest pays, in minor units. It is negative if the guest gets money back.
    #[cfg_attr(feature = "schema", schema(example = -3_000))]
    pub amount: i64,
    /// The ISO 4217 currency code.
    #[cfg_attr(feature = "schema", schema(example = "KRW"))]
    pub currency: String,
}

impl Difference {
    /// The amount without its sign.
    pub fn magnitude(&self) -> Money {
        Money { amount: self.amount.unsigned_abs(), currency: self.currency.clone() }
    }
}

/// A booking was exchanged for a new one in the same opening. The new booking is the box office's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingExchanged {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The end of the old booking. Its `freed` includes the seats in `kept`.
    pub old: Box<BookingCancelled>,
    /// The old booking's seats that the new one has too. They join its hold.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kept: Vec<SeatId>,
    /// The new booking.
    pub new: Box<BookingConfirmed>,
}

impl BookingExchanged {
    /// Whether the new booking has only kept seats. Its hold then begins and ends in this event, and has the booking's id.
    pub fn creates_hold(&self) -> bool {
        self.kept.len() == self.new.seats.len()
    }
}

/// Staff began to exchange a booking for one in another opening. It has all that is needed to finish the exchange.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeStarted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The old booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the old booking.
    pub ticket: Ticket,
    /// The old booking's showing.
    pub showing: ShowingId,
    /// The booking that is to be made.
    pub new: Box<ExchangeLink>,
    /// What that booking is to consist of.
    pub order: Box<ExchangeOrder>,
}

/// The contents of an exchange's new booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeOrder {
    /// The box office's hold of the new seats.
    pub hold: HoldId,
    /// The new seats.
    pub seats: Vec<SeatId>,
    /// The new seats' fares, with the amounts that staff stated.
    #[serde(default, skip_serializing_if = "Fares::is_empty")]
    pub fares: Fares,
    /// The new booking's payment reference.
    pub payment_reference: PaymentReference,
    /// How the difference changed hands. It becomes the metadata of the new booking's event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method: Option<PaymentMethod>,
}

/// An exchange across openings ended without a new booking. The old one is valid as before.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeUndone {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The old booking's id.
    pub booking: BookingId,
    /// The queue ticket that owns the old booking.
    pub ticket: Ticket,
    /// The old booking's showing.
    pub showing: ShowingId,
    /// The booking that was not made.
    pub new: Box<ExchangeLink>,
}
