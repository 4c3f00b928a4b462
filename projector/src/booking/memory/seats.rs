//! The current state and history of a showing's seats, in memory.

use serde::{Deserialize, Serialize};
use usher_events::ids::SeatId;
use usher_events::states::SeatState;

use super::super::counts::SeatStateCounts;
use super::super::hall::Hall;
use super::super::{MAX_SEAT_HISTORY_ENTRIES, SeatHistoryEntry, SeatView};
use crate::memory_store::cow_map::CowMap;

/// A showing's seat states. Allocates nothing until a seat changes, however large the hall is.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct ShowingSeats {
    pub(super) version: u64,
    /// Each seat's state, in the hall's order; empty while all seats are in their initial state.
    states: Vec<SeatState>,
    /// The version in which each seat last changed, parallel to `states`.
    versions: Vec<u64>,
    /// The seats' history entries, keyed by the seat map version that they produced.
    steps: CowMap<u64, Vec<(Vec<SeatId>, SeatHistoryEntry)>>,
}

impl ShowingSeats {
    /// Sets `seats` to the state in the history entry `step`, records that entry, and updates `counts`.
    pub(super) fn set_states(
        &mut self,
        hall: &Hall,
        seats: Vec<SeatId>,
        step: SeatHistoryEntry,
        counts: &mut SeatStateCounts,
    ) {
        if self.states.is_empty() {
            self.states = hall.seats().iter().map(|(_, first)| *first).collect();
            self.versions = vec![0; self.states.len()];
        }
        for at in seats.iter().filter_map(|seat| hall.index_of(seat)) {
            counts.record_transition(self.states[at], step.state);
            self.states[at] = step.state;
            self.versions[at] = self.version;
        }
        match self.steps.get_mut(&self.version) {
            Some(steps) => steps.push((seats, step)),
            None => self.steps.insert(self.version, vec![(seats, step)]),
        }
    }

    /// Moves the showing to hall `new`, carrying over seat states from `old` if given. Marks every seat as
    /// changed, so that clients polling for changes receive the whole hall.
    pub(super) fn change_hall(&mut self, new: &Hall, old: Option<&Hall>) -> SeatStateCounts {
        self.states = new.states_carrying_over(&old.map(|old| self.all_seats(old)).unwrap_or_default());
        self.version += 1;
        self.versions = vec![self.version; self.states.len()];
        if old.is_none() {
            self.steps = CowMap::default();
        }
        self.states.iter().copied().collect()
    }

    /// Returns all history entries with their seats, oldest first.
    pub(super) fn history(&self) -> impl DoubleEndedIterator<Item = &(Vec<SeatId>, SeatHistoryEntry)> {
        (1..=self.version).filter_map(|version| self.steps.get(&version)).flatten()
    }

    /// Returns the latest history entries of `seat`, oldest first.
    pub(super) fn history_of(&self, seat: &SeatId) -> Vec<SeatHistoryEntry> {
        let own =
            self.history().rev().filter(|(seats, _)| seats.contains(seat)).take(MAX_SEAT_HISTORY_ENTRIES);
        let mut steps: Vec<_> = own.map(|(_, step)| step.clone()).collect();
        steps.reverse();
        steps
    }

    /// Returns all seats, ordered by id.
    pub(super) fn all_seats(&self, hall: &Hall) -> Vec<SeatView> {
        let mut all = hall.initial_seat_views();
        for (view, (state, version)) in all.iter_mut().zip(self.states.iter().zip(&self.versions)) {
            (view.state, view.version) = (*state, *version);
        }
        all
    }

    /// Returns the seats that changed after version `since`, ordered by id.
    pub(super) fn changed_since(&self, hall: &Hall, since: u64) -> Vec<SeatView> {
        let changed = self.versions.iter().enumerate().filter(|(_, version)| **version > since);
        let view = |(at, version): (usize, &u64)| SeatView {
            seat: hall.seats()[at].0.clone(),
            state: self.states[at],
            version: *version,
        };
        changed.map(view).collect()
    }
}
