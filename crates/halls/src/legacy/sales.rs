//! Finds out whether a seat was held or booked at a given moment. Staff cannot block such a seat.

use std::cell::RefCell;
use std::collections::HashMap;

use usher_events::ids::{SeatId, ShowingId};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

/// Each seat history costs a query, and one block can name thousands of seats.
const MAX_HISTORIES_PER_HALL: usize = 500;

/// A seat's states in one showing, each with its start, oldest first.
pub type SeatStates = Vec<(Timestamp, SeatState)>;

pub(crate) type ReadSeatStates<'a> = &'a dyn Fn(&ShowingId, &SeatId) -> SeatStates;

/// Reads one hall's seat histories on demand, each at most once.
pub(super) struct HallSales<'a> {
    read: ReadSeatStates<'a>,
    histories: RefCell<HashMap<(ShowingId, SeatId), SeatStates>>,
}

impl<'a> HallSales<'a> {
    pub(super) fn new(read: ReadSeatStates<'a>) -> Self {
        Self { read, histories: RefCell::default() }
    }

    /// Returns whether the seat was held or booked `at` that moment. Beyond the limit, a seat counts as free.
    pub(super) fn was_taken(&self, showing: &ShowingId, seat: &SeatId, at: Timestamp) -> bool {
        let mut histories = self.histories.borrow_mut();
        let key = (showing.clone(), seat.clone());
        if histories.len() >= MAX_HISTORIES_PER_HALL && !histories.contains_key(&key) {
            return false;
        }

        let states = histories.entry(key).or_insert_with(|| (self.read)(showing, seat));
        let current = states.iter().rfind(|(since, _)| *since <= at);
        matches!(current, Some((_, SeatState::Held | SeatState::Booked)))
    }
}
