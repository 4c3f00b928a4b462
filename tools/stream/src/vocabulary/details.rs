//! The fields that describe a booking's showing and payment, so that a consumer needs no other event to report on it.

use serde::Serialize;
use usher_events::plan::Money;
use utoipa::ToSchema;

use super::Time;

/// The showing as it was at the time of the event. Events that a release before 0.5.0 published lack these fields.
#[derive(Debug, Serialize, ToSchema)]
pub struct BookingDetails {
    /// The film or performance.
    pub title: String,
    pub starts_at: Time,
    pub ends_at: Option<Time>,
    /// The venue's id, which is its first name.
    pub venue: Option<String>,
    /// The hall's id: its first name, or its plan's id if it has none.
    pub hall: String,
    /// The venue's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_name: Option<String>,
    /// The hall's name at the time. Omitted unless it has been renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hall_name: Option<String>,
}

/// How the seats that are still booked are paid for. Their price is in exactly one of `paid_online`, `collected` and
/// `due`, or in none if it is zero or unknown. Events that a release before 0.5.0 published lack these fields.
#[derive(Debug, Default, Serialize, ToSchema)]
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
