//! Blocked seats that go on sale at a set time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;

use crate::indexes::{SeatIndex, ShowingIndex};

/// When some blocked seats of a showing go on sale.
pub(crate) type SaleStart = (Timestamp, ShowingIndex);

/// Indexed by showing too, because withholding the seats that a visitor returns must not scan the other showings.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<(SaleStart, Vec<SeatIndex>)>", into = "Vec<(SaleStart, Vec<SeatIndex>)>")]
pub(super) struct DelayedSeats {
    by_start: BTreeMap<SaleStart, Vec<SeatIndex>>,
    by_showing: BTreeSet<(ShowingIndex, Timestamp)>,
}

fn keys_of(at: ShowingIndex) -> RangeInclusive<(ShowingIndex, Timestamp)> {
    (at, Timestamp(i64::MIN))..=(at, Timestamp(i64::MAX))
}

impl DelayedSeats {
    pub(super) fn next_start(&self) -> Option<SaleStart> {
        self.by_start.first_key_value().map(|(start, _)| *start)
    }

    pub(super) fn get(&self, start: &SaleStart) -> Option<&[SeatIndex]> {
        self.by_start.get(start).map(Vec::as_slice)
    }

    pub(super) fn in_showing(&self, at: ShowingIndex) -> impl Iterator<Item = SeatIndex> {
        self.by_showing
            .range(keys_of(at))
            .filter_map(move |(_, time)| self.get(&(*time, at)))
            .flatten()
            .copied()
    }

    pub(super) fn add(&mut self, (time, at): SaleStart, seats: impl IntoIterator<Item = SeatIndex>) {
        self.by_start.entry((time, at)).or_default().extend(seats);
        self.by_showing.insert((at, time));
    }

    /// Lets `change` edit each of a showing's lists of seats, and drops those that it empties.
    pub(super) fn change_showing(&mut self, at: ShowingIndex, change: impl Fn(&mut Vec<SeatIndex>)) {
        for (_, time) in Vec::from_iter(self.by_showing.extract_if(keys_of(at), |_| true)) {
            let mut seats = self.by_start.remove(&(time, at)).unwrap_or_default();
            change(&mut seats);
            if !seats.is_empty() {
                self.add((time, at), seats);
            }
        }
    }
}

impl From<Vec<(SaleStart, Vec<SeatIndex>)>> for DelayedSeats {
    fn from(pairs: Vec<(SaleStart, Vec<SeatIndex>)>) -> Self {
        let mut delayed = Self::default();
        pairs.into_iter().for_each(|(start, seats)| delayed.add(start, seats));
        delayed
    }
}

impl From<DelayedSeats> for Vec<(SaleStart, Vec<SeatIndex>)> {
    fn from(delayed: DelayedSeats) -> Self {
        delayed.by_start.into_iter().collect()
    }
}
