//! The states that more than one part speaks of, beside a ticket's.

use serde::{Deserialize, Serialize};

/// An opening is archived this long after it closed and its last showing began:
/// 180 days, longer than payments are disputed. Not a setting, because every
/// reader of a log must reach the same state.
pub const ARCHIVED_AFTER_S: u32 = 180 * 24 * 3_600;

/// Where an opening stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OpeningState {
    /// The lobby is open.
    #[default]
    Scheduled,
    /// The lobby is closed; its order is being drawn.
    Drawing,
    /// Visitors are admitted.
    Open,
    /// Nobody is admitted for now.
    Paused,
    /// Nobody may join any more; who is in line is served.
    Draining,
    /// Over; live holds may finish.
    Closed,
}

impl OpeningState {
    /// The state as JSON shows it.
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

/// What a seat is in one showing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatState {
    /// Anyone inside the seat window may hold it.
    Free,
    /// Kept for a visitor.
    Held,
    /// Sold.
    Booked,
    /// Not sold, or not yet.
    Blocked,
}

impl SeatState {
    /// All states, in order.
    pub const ALL: [Self; 4] = [Self::Free, Self::Held, Self::Booked, Self::Blocked];
}

/// What a hold is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HoldState {
    /// The seats are kept.
    Live,
    /// Given back.
    Released,
    /// Ran out.
    Expired,
    /// Became a booking.
    Booked,
}

/// What a booking is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BookingState {
    /// The seats are sold.
    Booked,
    /// The seats are free again.
    Cancelled,
}
