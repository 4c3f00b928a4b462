//! The states of openings, seats, holds and bookings.

use serde::{Deserialize, Serialize};

/// An opening is archived this long after it closed and its last showing began. 180 days outlasts payment
/// disputes. It is not configurable, because every reader of a log must reach the same state.
pub const ARCHIVED_AFTER_S: u32 = 180 * 24 * 3_600;

/// An opening's lifecycle state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(example = "open"))]
pub enum OpeningState {
    /// The lobby is open.
    #[default]
    Scheduled,
    /// The lobby is closed; its order is being drawn.
    Drawing,
    /// The opening is admitting visitors.
    Open,
    /// Admissions are paused.
    Paused,
    /// No new joins are accepted, but queued visitors are still served.
    Draining,
    /// The sale has ended. Live holds can still be completed.
    Closed,
}

impl OpeningState {
    /// The state's name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Scheduled => "scheduled",
            Self::Drawing => "drawing",
            Self::Open => "open",
            Self::Paused => "paused",
            Self::Draining => "draining",
            Self::Closed => "closed",
        }
    }
}

/// The state of a seat in one showing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum SeatState {
    /// The seat is available: any visitor inside the seat window may hold it.
    Free,
    /// The seat is held for a visitor.
    Held,
    /// The seat is part of a booking.
    Booked,
    /// The seat is off sale, permanently or until a later time.
    Blocked,
}

impl SeatState {
    /// All seat states, in declaration order.
    pub const ALL: [Self; 4] = [Self::Free, Self::Held, Self::Booked, Self::Blocked];
}

/// The state of a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum HoldState {
    /// The hold is active, and its seats are reserved.
    Live,
    /// The hold was released.
    Released,
    /// The hold reached its deadline.
    Expired,
    /// The hold became a booking.
    Booked,
}

/// The state of a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum BookingState {
    /// The seats are sold.
    Booked,
    /// The booking was cancelled.
    Cancelled,
}
