//! Tracks in the queue view when an opening's showings and seats last changed.
//!
//! Seat states are in the booking view. These positions show when cached reads of it are stale, so a reader
//! that watches hundreds of showings reloads only those whose seats changed, and nothing after a join.

use std::collections::BTreeMap;
use std::iter;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::ShowingId;
use usher_events::plan::Showing;
use usher_events::venues::showings_in;
use usher_log::record::Offset;

use crate::booking::set_aside_changes;
use crate::store::PositionedEvent;

/// The log positions at which an opening's showings and seats last changed. Data read at or after such a
/// position is up to date.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HallChanges {
    /// The position after the last addition or change of a showing, or statement about halls. `None` means unknown, so
    /// anything may have changed.
    pub listed: Option<Offset>,
    /// For each showing, the position after the last change of it or its seats. A showing that is missing may have
    /// changed at `listed`.
    pub seats: BTreeMap<ShowingId, Offset>,
}

/// The part of an opening's showings that an event changes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HallChangeScope {
    /// The list of showings.
    List,
    /// The seats of one showing, or how many of them are set aside.
    Seats(ShowingId),
}

impl HallChangeScope {
    /// Returns what an event changes: the seats of distinct showings, and perhaps the list of showings.
    pub(super) fn from_event(located: &PositionedEvent) -> Vec<Self> {
        // These events can carry whole halls, so their seats are not enumerated.
        if let Some(showings) = listed_showings(&located.event) {
            let seats = showings.iter().map(|showing| Self::Seats(showing.showing.clone()));
            return iter::once(Self::List).chain(seats).collect();
        }

        let seats = located.event.seats().into_iter();
        let mut scope: Vec<Self> = seats.map(|(showing, ..)| Self::Seats(showing.clone())).collect();
        scope.extend(set_aside_changes(&located.event).into_keys().cloned().map(Self::Seats));
        scope.sort_unstable();
        scope.dedup();
        scope
    }
}

/// Returns the showings that an event adds to the list or changes in it; `None` if it leaves the list as it is. The list
/// includes the names of venues and halls.
fn listed_showings(event: &Event) -> Option<&[Showing]> {
    let showings = showings_in(event);
    let is_scheduled = matches!(event, Event::OpeningScheduled(_));
    (is_scheduled || !showings.is_empty() || event.hall_facts().is_some()).then_some(showings)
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
