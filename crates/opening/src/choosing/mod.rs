//! Choosing seats: where they stand, and which are the best of the free ones.
//!
//! Pure, and the same every time: an event lists the seats that were chosen,
//! so no fold ever chooses again.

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

pub(super) use free::FreeSeats;
pub(super) use geometry::SeatGeometry;
pub(super) use rules::SeatRules;
#[cfg(test)]
pub(super) use search::SEATS_SCANNED;
pub(super) use vacancy::Vacancy;

/// The most seats that are chosen at once: as many as a policy lets one
/// visitor have.
pub(super) const MAX_BEST_SEATS: usize = 100;

/// A seat, as a [`SeatIndex`] or as the plain number that the search computes with.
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

/// How far the best seats may be from what people like, step by step: each
/// step allows what is before it, too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Relaxation {
    /// Side by side in one row, and no single free seat is left beside them.
    #[default]
    Nothing,
    /// A single free seat may be left.
    Single,
    /// In two neighbouring rows, one part behind the other.
    Split,
}

/// Seats that are asked for by what they should be, not by their names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BestSeatsRequest {
    /// How many.
    pub count: u32,
    /// All of them in this category.
    pub category: Option<String>,
    /// How far they may be from what people like.
    pub relax: Relaxation,
    /// Whether one of them is a wheelchair place, and the others with it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub wheelchair: bool,
}
