//! A showing's seat counts, updated incrementally as seats change and calls begin and end.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::ShowingId;
use usher_events::states::SeatState;

use super::SeatCounts;

/// How many seats are in each state, in the order of [`SeatState::ALL`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(super) struct SeatStateCounts(pub(super) [u64; 4]);

impl SeatStateCounts {
    /// Moves one seat from state `before` to state `now`.
    pub(super) fn record_transition(&mut self, before: SeatState, now: SeatState) {
        self.0[before as usize] -= 1;
        self.0[now as usize] += 1;
    }

    /// Returns the number of seats in `state`.
    pub(super) fn get(self, state: SeatState) -> u64 {
        self.0[state as usize]
    }

    pub(super) fn with_set_aside(self, set_aside: u64) -> SeatCounts {
        let by_state = SeatState::ALL.into_iter().zip(self.0).filter(|(_, count)| *count > 0).collect();
        SeatCounts { by_state, set_aside }
    }
}

impl FromIterator<SeatState> for SeatStateCounts {
    fn from_iter<T: IntoIterator<Item = SeatState>>(states: T) -> Self {
        let mut counts = Self::default();
        states.into_iter().for_each(|state| counts.0[state as usize] += 1);
        counts
    }
}

/// Returns by how much an event changes the number of seats that are set aside, for each showing that it affects.
pub(crate) fn set_aside_changes(event: &Event) -> BTreeMap<&ShowingId, i64> {
    let mut changes = BTreeMap::new();

    if let Event::VisitorsCalled(event) = event {
        changes.insert(&event.showing, event.called.iter().map(|called| i64::from(called.party.seats)).sum());
    } else if let Event::CallsEnded(event) = event {
        for call in &event.calls {
            *changes.entry(&call.showing).or_default() -= i64::from(call.party.seats);
        }
    }
    changes
}
