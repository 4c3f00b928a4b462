//! Tracks how many seats were free at each moment, according to the log.

use std::collections::HashSet;

use usher_events::event::Event;
use usher_events::ids::{SeatId, ShowingId};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

#[derive(Debug, Default)]
pub(super) struct FreeSeatHistory {
    total_seats: usize,
    taken_seats: HashSet<(ShowingId, SeatId)>,
    /// The number of free seats after each change.
    free_counts: Vec<(Timestamp, usize)>,
}

impl FreeSeatHistory {
    pub(super) fn apply(&mut self, event: &Event, at: Timestamp) {
        if let Event::OpeningScheduled(event) = event {
            let plans = event.showings.iter().filter_map(|showing| event.plans.get(&showing.plan));
            self.total_seats += plans.map(|plan| plan.seating.seats().count()).sum::<usize>();
        }
        let changes = event.seats();
        if changes.is_empty() {
            return;
        }
        for (showing, seats, state) in changes {
            for seat in seats {
                let seat = (showing.clone(), seat.clone());
                if state == SeatState::Free {
                    self.taken_seats.remove(&seat);
                } else {
                    self.taken_seats.insert(seat);
                }
            }
        }
        self.free_counts.push((at, self.total_seats.saturating_sub(self.taken_seats.len())));
    }

    pub(super) fn free_at(&self, at: Timestamp) -> usize {
        let later = self.free_counts.partition_point(|(changed, _)| *changed <= at);
        later.checked_sub(1).map_or(self.total_seats, |last| self.free_counts[last].1)
    }
}
