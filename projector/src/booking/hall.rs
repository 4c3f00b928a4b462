//! A plan's seats in their initial states.

use usher_events::ids::SeatId;
use usher_events::plan::Plan;
use usher_events::states::SeatState;

use super::SeatView;
use super::counts::SeatStateCounts;

/// A plan's seats, sorted by id, each with its initial state. Plans are immutable, so all showings with the
/// plan share this.
#[derive(Debug)]
pub(super) struct Hall {
    seats: Box<[(SeatId, SeatState)]>,
    counts: SeatStateCounts,
}

impl Hall {
    pub(super) fn from_plan(plan: &Plan) -> Self {
        let blocked = plan.details.initially_blocked();
        let first = |seat| if blocked.contains(seat) { SeatState::Blocked } else { SeatState::Free };
        let seats = plan.seating.seats().map(|seat| (seat.seat_guid.clone(), first(&seat.seat_guid)));
        Self::new(seats.collect())
    }

    /// Builds a hall from seats in any order.
    pub(super) fn new(mut seats: Box<[(SeatId, SeatState)]>) -> Self {
        seats.sort_unstable_by(|a, b| a.0.cmp(&b.0));
        let counts = seats.iter().map(|(_, state)| *state).collect();
        Self { seats, counts }
    }

    /// Returns all seats and their initial states, ordered by id.
    pub(super) fn seats(&self) -> &[(SeatId, SeatState)] {
        &self.seats
    }

    /// Returns the number of seats in each initial state.
    pub(super) fn counts(&self) -> SeatStateCounts {
        self.counts
    }

    /// Returns the index of `seat`, or `None` if the hall has no such seat.
    pub(super) fn index_of(&self, seat: &SeatId) -> Option<usize> {
        self.seats.binary_search_by(|(known, _)| known.cmp(seat)).ok()
    }

    /// Returns the seat states of a showing that moves to this hall and carries over the states in
    /// `retained`.
    pub(super) fn states_carrying_over(&self, retained: &[SeatView]) -> Vec<SeatState> {
        let mut states: Vec<_> = self.seats.iter().map(|(_, first)| *first).collect();
        for seat in retained {
            if let Some(at) = self.index_of(&seat.seat) {
                states[at] = seat.state;
            }
        }
        states
    }

    /// Returns the seats as they are in a new showing.
    pub(super) fn initial_seat_views(&self) -> Vec<SeatView> {
        let view =
            |(seat, state): &(SeatId, SeatState)| SeatView { seat: seat.clone(), state: *state, version: 0 };
        self.seats.iter().map(view).collect()
    }
}
