//! The fields that describe a booking's showing and payment, so that a consumer needs no other event to report on it.

use serde::{Serialize, Serializer};
use usher_events::plan::Money;
use usher_projector::webhooks::Attributes;
use utoipa::ToSchema;

use super::{Data, PublicEvent, Time};

/// A public event with all of its fields.
#[derive(Debug)]
#[non_exhaustive]
pub struct DetailedEvent {
    pub event: PublicEvent,
    /// The rest of `data`, for an event about a booking or a refund.
    pub booking: Option<BookingDetails>,
}

/// The showing as it was at the time of the event and, except in refunds and new door codes, how the booking is paid.
/// Events that a release before 0.5.0 published lack these fields.
#[derive(Debug, Serialize, ToSchema)]
#[non_exhaustive]
pub struct BookingDetails {
    /// The film or performance.
    pub title: String,
    pub starts_at: Time,
    pub ends_at: Option<Time>,
    pub venue: Option<String>,
    /// The hall's name, or its plan's id if it has none.
    pub hall: String,
    #[serde(flatten)]
    #[schema(value_type = PaymentStatus)]
    pub payment: Option<PaymentStatus>,
}

/// How the seats that are still booked are paid for. Their price is in exactly one of `paid_online`, `collected` and
/// `due`, or in none if it is zero or unknown.
#[derive(Debug, Default, Serialize, ToSchema)]
#[non_exhaustive]
pub struct PaymentStatus {
    /// Whether the visitor confirmed the booking, and so pays any price at the venue.
    pub pay_at_venue: bool,
    /// The amount that the shop or a sales channel took.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paid_online: Option<Money>,
    /// The amount that staff took at the venue, for a visitor's booking or a box office sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub collected: Option<Money>,
    /// When staff took `collected`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub collected_at: Option<Time>,
    /// The amount to pay at the venue. Once the showing has ended, it counts as never collected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<Money>,
}

impl From<PublicEvent> for DetailedEvent {
    fn from(event: PublicEvent) -> Self {
        Self { event, booking: None }
    }
}

impl Serialize for DetailedEvent {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Envelope<'a> {
            #[serde(flatten)]
            attributes: &'a Attributes,
            #[serde(skip_serializing_if = "Option::is_none")]
            position: &'a Option<String>,
            data: AllData<'a>,
        }
        #[derive(Serialize)]
        struct AllData<'a> {
            #[serde(flatten)]
            data: &'a Data,
            #[serde(flatten)]
            booking: &'a Option<BookingDetails>,
        }
        let Self { event: PublicEvent { attributes, position, data }, booking } = self;
        Envelope { attributes, position, data: AllData { data, booking } }.serialize(serializer)
    }
}
