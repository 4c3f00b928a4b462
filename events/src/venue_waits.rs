//! Events for visitors who wait for seats at one venue, and for the calls that set seats aside for them.
//!
//! A wait and its calls belong to a queue number, so they follow the place to another queue ticket.

use serde::{Deserialize, Serialize};

use crate::ids::{ShowingId, Ticket};
use crate::time::Timestamp;

/// The least time that a called visitor has to enter the seat window. Their page may be closed.
pub const MIN_CALL_ENTER_WITHIN_S: u32 = 300;

/// A showing makes calls for this long after it last gained seats, and none this close to the end of its sale.
pub const CALLING_PERIOD_S: u32 = 3_600;

/// The seats that a waiting visitor needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Party {
    /// The number of seats, including a wheelchair space.
    pub seats: u32,
    /// Whether one of the seats must be a wheelchair space.
    pub wheelchair: bool,
}

/// A visitor began to wait for seats at one venue. They count as away, need no heartbeats, and keep their number. The
/// event ends their turn, and replaces any earlier wait.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueWaitStarted {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's number.
    pub number: u32,
    /// The venue, as one of the opening's showings spells it.
    pub venue: String,
    /// The seats that the visitor needs.
    pub party: Party,
}

/// A visitor stopped waiting for a venue. They are present again, and are admitted in the order of their number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueWaitStopped {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's number.
    pub number: u32,
    /// The venue that the visitor waited for.
    pub venue: String,
}

/// A visitor who was called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Called {
    /// The visitor's queue ticket.
    pub ticket: Ticket,
    /// The ticket's number.
    pub number: u32,
    /// The seats that are set aside for the visitor.
    pub party: Party,
}

/// Visitors who waited for a venue were admitted, and seats of one showing were set aside for each, as a count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorsCalled {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The showing's venue.
    pub venue: String,
    /// The showing that has the seats.
    pub showing: ShowingId,
    /// The called visitors, ordered by number.
    pub called: Vec<Called>,
    /// The deadline for entering the seat window.
    pub enter_by: Timestamp,
}

/// How a call ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub enum CallOutcome {
    /// The visitor held seats in the showing. Their wait is over.
    Held,
    /// The visitor held seats in another showing. Their wait is over.
    HeldOther,
    /// The visitor did not enter in time. Their wait is over.
    Missed,
    /// The visitor left, was removed, or ran out of time inside the seat window. Their wait is over.
    Left,
    /// The visitor began to wait for another venue or party instead.
    Changed,
    /// The visitor declined the seats, and goes on waiting.
    Declined,
    /// The seats went off sale, or staff took them. The visitor goes on waiting.
    Withdrawn,
}

impl CallOutcome {
    /// Whether [`CallsEnded`] itself ends the visitor's turn and returns them to their wait. For the other outcomes, it
    /// reports what an earlier event has done.
    pub fn resumes_wait(self) -> bool {
        matches!(self, Self::Declined | Self::Withdrawn)
    }

    /// The outcome's name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Held => "held",
            Self::HeldOther => "held_other",
            Self::Missed => "missed",
            Self::Left => "left",
            Self::Changed => "changed",
            Self::Declined => "declined",
            Self::Withdrawn => "withdrawn",
        }
    }
}

/// A call that has ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndedCall {
    /// The queue ticket that had the place when the call ended.
    pub ticket: Ticket,
    /// The ticket's number.
    pub number: u32,
    /// The showing in which the seats were set aside.
    pub showing: ShowingId,
    /// The seats that were set aside.
    pub party: Party,
    /// How the call ended.
    pub outcome: CallOutcome,
}

/// Calls ended, and their seats are no longer set aside. Each call is in exactly one such event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallsEnded {
    /// When the writer decided this event.
    pub at: Timestamp,
    /// The calls.
    pub calls: Vec<EndedCall>,
}
