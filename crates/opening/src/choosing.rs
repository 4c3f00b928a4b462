//! Automatic seat selection: hall geometry, seat rules and the search for the best free seats.
//!
//! The search is pure and deterministic. Events list the chosen seats, so replay never repeats it.

mod fit;
mod free;
mod geometry;
mod request;
mod rules;
mod search;
#[cfg(test)]
mod tests;
mod vacancy;

use serde::{Deserialize, Serialize};

pub use rules::SeatRule;

use crate::indexes::SeatIndex;

pub(super) use fit::{SeatDemand, SeatSupply};
pub(super) use free::FreeSeats;
pub(super) use geometry::SeatGeometry;
pub(super) use rules::SeatRules;
#[cfg(test)]
pub(super) use search::SEATS_SCANNED;
pub(super) use vacancy::Vacancy;

/// The maximum number of seats in one automatic selection. It equals the highest `max_seats` that a policy
/// allows.
pub(super) const MAX_BEST_SEATS: usize = 100;

/// A seat's position in its hall, given as a [`SeatIndex`] or as the `u32` that the search uses.
pub(crate) trait Seat: Copy {
    fn position(self) -> usize;
}

impl Seat for SeatIndex {
    fn position(self) -> usize {
        SeatIndex::position(self)
    }
}

impl Seat for u32 {
    fn position(self) -> usize {
        self as usize
    }
}

/// How far automatic seat selection may compromise. Each level also allows the earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Relaxation {
    /// The seats are adjacent in one row and leave no isolated free seat.
    #[default]
    Nothing,
    /// The seats may leave an isolated free seat.
    Single,
    /// The seats may be split across two adjacent rows, one group behind the other.
    Split,
}

/// A request for the best available seats, described by criteria instead of ids.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BestSeatsRequest {
    /// The number of seats.
    pub count: u32,
    /// If set, all seats must be in this price category.
    pub category: Option<String>,
    /// How far the selection may compromise on adjacent seats and isolated free seats.
    pub relax: Relaxation,
    /// Whether one seat must be a wheelchair space, with the others next to it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub wheelchair: bool,
}
