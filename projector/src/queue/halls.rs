//! Tracks in the queue view when an opening's showings and seats last changed.
//!
//! Seat states are in the booking view. These positions show when cached reads of it are stale, so a reader
//! that watches hundreds of showings reloads only those whose seats changed, and nothing after a join.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::ShowingId;
use usher_log::record::Offset;

use crate::store::PositionedEvent;

/// The log positions at which an opening's showings and seats last changed. Data read at or after such a
/// position is up to date.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HallChanges {
    /// The position after the last addition or change of a showing. `None` means unknown, so anything may
    /// have changed.
    pub listed: Option<Offset>,
    /// For each showing, the position after the last change of its seats.
    pub seats: BTreeMap<ShowingId, Offset>,
}

/// The part of an opening's showings that an event changes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum HallChangeScope {
    /// The list of showings.
    List,
    /// The seats of one showing.
    Seats(ShowingId),
}

impl HallChangeScope {
    /// Returns what an event changes: the list of showings, or the seats of distinct showings.
    pub(super) fn from_event(located: &PositionedEvent) -> Vec<Self> {
        // These events can carry whole halls, so their seats are not enumerated.
        let changes_list = |event: &Event| {
            matches!(
                event,
                Event::OpeningScheduled(_)
                    | Event::ShowingAdded(_)
                    | Event::ShowingChanged(_)
                    | Event::HallChanged(_)
                    | Event::HouseSeatsReleased(_)
            )
        };
        if changes_list(&located.event) {
            return vec![Self::List];
        }
        let seats = located.event.seats().into_iter();
        let mut scope: Vec<Self> = seats.map(|(showing, ..)| Self::Seats(showing.clone())).collect();
        scope.sort_unstable();
        scope.dedup();
        scope
    }
}

impl HallChanges {
    /// Records that `scope` changed in an event that ends at position `to`.
    pub(super) fn record(&mut self, scope: HallChangeScope, to: Offset) {
        match scope {
            HallChangeScope::List => self.listed = Some(to),
            HallChangeScope::Seats(showing) => drop(self.seats.insert(showing, to)),
        }
    }

    /// Returns a copy without the showings whose seats have not changed after `since`.
    pub(super) fn changed_after(&self, since: Offset) -> Self {
        let seats = self.seats.iter().filter(|(_, at)| **at > since);
        let seats = seats.map(|(showing, at)| (showing.clone(), *at)).collect();
        Self { listed: self.listed, seats }
    }
}
