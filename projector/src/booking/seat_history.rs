//! What happened to seats, and by whom: a seat's history.

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::{BookingId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

/// So much is told of a seat: the newest.
pub const MAX_SEAT_HISTORY_ENTRIES: usize = 100;

/// Seats became something else.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatHistoryEntry {
    /// When.
    pub at: Timestamp,
    /// The event's type.
    pub what: String,
    /// What they are from then on.
    pub state: SeatState,
    /// Who took them, or gave them up.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket: Option<Ticket>,
    /// The booking that it was about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub booking: Option<BookingId>,
    /// The name of the staff's key that did it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Why they were blocked; else the reason that staff gave for the act.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

impl SeatHistoryEntry {
    /// The step that an entry of `event` is, if it changes seats.
    pub(super) fn from_entry(entry: &Entry<'_>, event: &Event) -> Option<Self> {
        let reason = match entry.cause {
            Cause::Blocked(reason) | Cause::MovedFrom { blocked: Some(reason) } => Some(reason),
            _ => entry.actor.and_then(|actor| actor.reason),
        };
        Some(Self {
            state: entry.state()?,
            at: event.at(),
            what: event.kind().to_owned(),
            ticket: entry.ticket,
            booking: entry.booking,
            by: entry.actor.map(|actor| actor.name.to_owned()),
            reason: reason.map(ToOwned::to_owned),
        })
    }
}
