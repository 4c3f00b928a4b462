//! Per-state seat counts, updated incrementally as seats change.

use serde::{Deserialize, Serialize};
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

    /// Returns the counts by state, omitting states without seats.
    pub(super) fn to_map(self) -> SeatCounts {
        SeatState::ALL.into_iter().zip(self.0).filter(|(_, count)| *count > 0).collect()
    }
}

impl FromIterator<SeatState> for SeatStateCounts {
    fn from_iter<T: IntoIterator<Item = SeatState>>(states: T) -> Self {
        let mut counts = Self::default();
        states.into_iter().for_each(|state| counts.0[state as usize] += 1);
        counts
    }
}
