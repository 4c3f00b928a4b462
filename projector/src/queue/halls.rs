//! What changed in an opening's halls, noted beside its line.
//!
//! Which seat is whose is in the booking view. The notes say when something
//! there became old: who watches hundreds of showings reads again only those
//! whose seats changed, and for a join nothing at all.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::ShowingId;
use usher_log::record::Offset;

use crate::store::PositionedEvent;

/// Where in the log an opening's halls changed: how something was at that
/// position or later is how it is.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HallChanges {
    /// After the newest showing came, or became something else. None: nobody noted it, and anything may
    /// have changed at any time.
    pub listed: Option<Offset>,
    /// After the newest change of a showing's seats.
    pub seats: BTreeMap<ShowingId, Offset>,
}

/// What an event touches in the halls.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum HallChangeScope {
    /// The list of showings.
    List,
    /// Seats of a showing.
    Seats(ShowingId),
}

impl HallChangeScope {
    /// What `located` touches, each once.
    pub(super) fn from_event(located: &PositionedEvent) -> Vec<Self> {
        // These bring whole halls, which nobody needs to look through here.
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
    /// Notes what a step touched that leads to position `to`.
    pub(super) fn record(&mut self, scope: HallChangeScope, to: Offset) {
        match scope {
            HallChangeScope::List => self.listed = Some(to),
            HallChangeScope::Seats(showing) => drop(self.seats.insert(showing, to)),
        }
    }

    /// The same without what did not change after `since`.
    pub(super) fn changed_after(&self, since: Offset) -> Self {
        let seats = self.seats.iter().filter(|(_, at)| **at > since);
        let seats = seats.map(|(showing, at)| (showing.clone(), *at)).collect();
        Self { listed: self.listed, seats }
    }
}
