//! The seats of a plan, as each showing there begins.

use usher_events::ids::SeatId;
use usher_events::plan::Plan;
use usher_events::states::SeatState;

use super::SeatView;
use super::counts::SeatStateCounts;

/// The seats of a plan by id, each with what it is before anything happens.
/// A plan never changes, so all showings there share it.
#[derive(Debug)]
pub(super) struct Hall {
    seats: Box<[(SeatId, SeatState)]>,
    counts: SeatStateCounts,
}

impl Hall {
    /// The seats of `plan`.
    pub(super) fn from_plan(plan: &Plan) -> Self {
        let blocked = plan.details.initially_blocked();
        let first = |seat| if blocked.contains(seat) { SeatState::Blocked } else { SeatState::Free };
        let seats = plan.seating.seats().map(|seat| (seat.seat_guid.clone(), first(&seat.seat_guid)));
        Self::new(seats.collect())
    }

    /// These seats, in any order.
    pub(super) fn new(mut seats: Box<[(SeatId, SeatState)]>) -> Self {
        seats.sort_unstable_by(|a, b| a.0.cmp(&b.0));
        let counts = seats.iter().map(|(_, state)| *state).collect();
        Self { seats, counts }
    }

    /// All seats, by id.
    pub(super) fn seats(&self) -> &[(SeatId, SeatState)] {
        &self.seats
    }

    /// How many there are of each kind.
    pub(super) fn counts(&self) -> SeatStateCounts {
        self.counts
    }

    /// Where `seat` is among the seats; none when it is not there.
    pub(super) fn index_of(&self, seat: &SeatId) -> Option<usize> {
        self.seats.binary_search_by(|(known, _)| known.cmp(seat)).ok()
    }

    /// What each seat is when a showing comes here that keeps the states of `kept`.
    pub(super) fn states_with(&self, retained: &[SeatView]) -> Vec<SeatState> {
        let mut states: Vec<_> = self.seats.iter().map(|(_, first)| *first).collect();
        for seat in retained {
            if let Some(at) = self.index_of(&seat.seat) {
                states[at] = seat.state;
            }
        }
        states
    }

    /// The seats as a new showing has them.
    pub(super) fn initial_seat_views(&self) -> Vec<SeatView> {
        let view =
            |(seat, state): &(SeatId, SeatState)| SeatView { seat: seat.clone(), state: *state, version: 0 };
        self.seats.iter().map(view).collect()
    }
}
