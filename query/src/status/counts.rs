//! The seat counts of an opening's showings. Each hold changes them, so an update only copies
//! one flat array and touches the showings that changed.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use usher_events::ids::ShowingId;
use usher_events::states::SeatState;
use usher_projector::booking::SeatCounts;

/// Seat counts in the order of [`SeatState::ALL`].
type CountsByState = [u64; 4];

#[derive(Debug, Clone)]
pub(crate) struct OpeningSeatCounts {
    index_by_showing: Arc<HashMap<ShowingId, usize>>,
    counts_by_showing: Vec<CountsByState>,
    total: CountsByState,
    /// The free seats that are set aside, by the index of each showing that has any.
    set_aside: BTreeMap<usize, u64>,
}

impl OpeningSeatCounts {
    pub(crate) fn new(all: &BTreeMap<ShowingId, SeatCounts>) -> Self {
        let index = Arc::new(all.keys().cloned().zip(0..).collect());
        Self {
            index_by_showing: index,
            counts_by_showing: vec![CountsByState::default(); all.len()],
            total: CountsByState::default(),
            set_aside: BTreeMap::new(),
        }
        .updated_with(all)
    }

    /// Returns the counts with those of the `changed` showings replaced.
    pub(crate) fn updated_with(mut self, changed: &BTreeMap<ShowingId, SeatCounts>) -> Self {
        for (showing, counts) in changed {
            let Some(at) = self.index_by_showing.get(showing) else { continue };
            for state in SeatState::ALL {
                let now = counts.by_state.get(&state).copied().unwrap_or(0);
                let before = std::mem::replace(&mut self.counts_by_showing[*at][state as usize], now);
                self.total[state as usize] = self.total[state as usize] - before + now;
            }

            match counts.set_aside.min(self.counts_by_showing[*at][SeatState::Free as usize]) {
                0 => self.set_aside.remove(at),
                set_aside => self.set_aside.insert(*at, set_aside),
            };
        }
        self
    }

    /// Returns the number of seats in `state`, over all showings.
    pub(crate) fn total(&self, state: SeatState) -> u64 {
        self.total[state as usize]
    }

    /// Returns the number of free seats in a showing.
    pub(crate) fn free_seats_in_showing(&self, showing: &ShowingId) -> u64 {
        self.index_by_showing
            .get(showing)
            .map_or(0, |at| self.counts_by_showing[*at][SeatState::Free as usize])
    }

    /// Returns how many of a showing's free seats are set aside.
    pub(crate) fn set_aside_in_showing(&self, showing: &ShowingId) -> u64 {
        self.index_by_showing.get(showing).and_then(|at| self.set_aside.get(at)).copied().unwrap_or(0)
    }

    pub(crate) fn has_set_aside_seats(&self) -> bool {
        !self.set_aside.is_empty()
    }
}
