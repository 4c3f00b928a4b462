//! The seats of a showing: those of its hall, and what became of them.

use serde::{Deserialize, Serialize};
use usher_events::ids::SeatId;
use usher_events::states::SeatState;

use super::super::counts::SeatStateCounts;
use super::super::hall::Hall;
use super::super::{MAX_SEAT_HISTORY_ENTRIES, SeatHistoryEntry, SeatView};
use crate::memory_store::cow_map::CowMap;

/// A showing's seats. Before one changes they cost nothing, however large the
/// hall is.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct ShowingSeats {
    pub(super) version: u64,
    /// What each seat is, in the hall's order; empty while all are as at first.
    states: Vec<SeatState>,
    /// The version that changed each seat last, likewise.
    versions: Vec<u64>,
    /// What happened to which seats, by the version that it led to.
    steps: CowMap<u64, Vec<(Vec<SeatId>, SeatHistoryEntry)>>,
}

impl ShowingSeats {
    /// In the present version these seats made `step`.
    pub(super) fn set(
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

    /// The showing goes to the hall `new`, with what its seats are in `old` or anew. Every seat
    /// has changed then, so that who asks for changes gets the whole hall.
    pub(super) fn change_hall(&mut self, new: &Hall, old: Option<&Hall>) -> SeatStateCounts {
        self.states = new.states_with(&old.map(|old| self.all(old)).unwrap_or_default());
        self.version += 1;
        self.versions = vec![self.version; self.states.len()];
        if old.is_none() {
            self.steps = CowMap::default();
        }
        self.states.iter().copied().collect()
    }

    /// The newest that happened to `seat`, in order.
    pub(super) fn history_of(&self, seat: &SeatId) -> Vec<SeatHistoryEntry> {
        let all = (1..=self.version).filter_map(|version| self.steps.get(&version)).flatten();
        let own = all.rev().filter(|(seats, _)| seats.contains(seat)).take(MAX_SEAT_HISTORY_ENTRIES);
        let mut steps: Vec<_> = own.map(|(_, step)| step.clone()).collect();
        steps.reverse();
        steps
    }

    /// All seats, by id.
    pub(super) fn all(&self, hall: &Hall) -> Vec<SeatView> {
        let mut all = hall.initial_seat_views();
        for (view, (state, version)) in all.iter_mut().zip(self.states.iter().zip(&self.versions)) {
            (view.state, view.version) = (*state, *version);
        }
        all
    }

    /// Those that changed after version `since`, by id.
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
