//! A seat's history of state changes and who caused them.

use std::collections::BTreeSet;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::{Event, ExchangeLink};
use usher_events::ids::{BookingId, SeatId, ShowingId, Ticket};
use usher_events::ledger::{Cause, Entry};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_halls::legacy::SeatStatement;

use crate::store::{PositionedEvent, ViewError};

/// The maximum number of history entries returned for a seat; the newest are returned.
pub(crate) const MAX_SEAT_HISTORY_ENTRIES: usize = 100;

/// The types of the events that put blocked seats on sale.
pub(super) const RELEASE_EVENTS: [&str; 2] = ["SeatsUnblocked", "HouseSeatsReleased"];

/// Whether release 0.9.0 would have inferred facts about halls from an event that a later one wrote. An opening's first
/// such event is its [`usher_halls::legacy::Upgrade`].
pub(super) fn ends_inference(located: &PositionedEvent) -> bool {
    let event = &*located.event;
    let is_block_or_release = || {
        RELEASE_EVENTS.contains(&event.kind())
            || located.ledger().iter().any(|entry| entry.state() == Some(SeatState::Blocked))
    };
    located.before.is_since_0_10
        && (matches!(event, Event::OpeningScheduled(_))
            || !showings_in(event).is_empty()
            || located.operator.is_some() && is_block_or_release())
}

/// Tells the reasons that staff typed from the labels of plan files. A plan can have both, because staff's tools copy a
/// hall's blocks into its next plan, also in another opening.
#[async_trait]
pub trait BlockReasonReader: Send + Sync + 'static {
    /// Returns those of `texts` that staff have given as the reason for blocking a seat, in any opening.
    async fn typed_reasons(&self, texts: &BTreeSet<&str>) -> Result<BTreeSet<String>, ViewError>;
}

/// Returns the reasons for which staff blocked seats, or took them out of service, in an event.
pub(super) fn typed_reasons_in(located: &PositionedEvent) -> Vec<&str> {
    if located.operator.is_none() {
        return Vec::new();
    }
    // The ledger has no entry for a block of seats that were all off sale already.
    let of_seats = if let Event::SeatsBlocked(event) = &*located.event {
        Some(event.reason.as_str())
    } else {
        located.ledger().iter().find_map(|entry| block_reason(entry.cause))
    };
    let out_of_service = located.event.hall_facts().into_iter().flat_map(|facts| &facts.out_of_service);

    out_of_service.map(|fact| fact.reason.as_str()).chain(of_seats).collect()
}

fn block_reason(cause: Cause<'_>) -> Option<&str> {
    match cause {
        Cause::Blocked(reason) | Cause::MovedFrom { blocked: Some(reason) } => Some(reason),
        _ => None,
    }
}

/// One state change in the history of one or more seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatHistoryEntry {
    /// When the seats changed.
    pub at: Timestamp,
    /// The event's type.
    pub what: String,
    /// The seats' new state.
    pub state: SeatState,
    /// The queue ticket of the visitor who took or released the seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket: Option<Ticket>,
    /// The affected booking, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub booking: Option<BookingId>,
    /// The name of the staff API key that caused the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The reason for blocking the seats, or otherwise the reason that the operator gave.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The other booking, if an exchange freed or booked the seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchange: Option<Box<ExchangeLink>>,
}

impl SeatHistoryEntry {
    /// Returns the entry as a block or a release by staff. Sales are neither, nor are seats that a timer withholds.
    pub(super) fn statement(&self, showing: &ShowingId, seats: &[SeatId]) -> Option<SeatStatement> {
        let is_block = self.state == SeatState::Blocked;
        let is_statement = self.by.is_some() && (is_block || RELEASE_EVENTS.contains(&self.what.as_str()));
        is_statement.then(|| SeatStatement {
            showing: showing.clone(),
            seats: seats.to_vec(),
            at: self.at,
            reason: is_block.then(|| self.reason.clone().unwrap_or_default()),
        })
    }

    /// Builds a history entry from one `entry` of `event`; `None` if that changes no seat's state.
    pub(super) fn from_entry(entry: &Entry<'_>, event: &Event) -> Option<Self> {
        let reason = block_reason(entry.cause).or_else(|| entry.actor?.reason);
        Some(Self {
            state: entry.state()?,
            at: event.at(),
            what: event.kind().to_owned(),
            ticket: entry.ticket,
            booking: entry.booking,
            by: entry.actor.map(|actor| actor.name.to_owned()),
            reason: reason.map(ToOwned::to_owned),
            exchange: entry.exchange.cloned().map(Box::new),
        })
    }
}
