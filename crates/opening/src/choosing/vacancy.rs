//! Which seats of a showing are free, and what its rows have room for.
//!
//! Kept as seats change, so that nobody has to look at a whole hall for seats
//! that it does not have, or at rows that have no better ones.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::geometry::MAX_DISTANCE;
use super::{Relaxation, Seat, SeatGeometry, SeatRules};

/// So many free seats side by side are told from more.
const MAX_TRACKED_RUN: usize = 31;
/// Of longer rows, like the places to stand, nothing is kept: it would cost a
/// look at the whole row for each hold. They are looked at by whoever asks.
const MAX_INDEXED_ROW_SEATS: usize = 256;

/// The free seats of a showing: a bit for each, and 18 bytes for each row.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Vacancy {
    free: Vec<u64>,
    rows: Vec<RowSummary>,
    /// How far the nearest free seat for everybody of each row is from the
    /// focal point.
    near: Vec<u16>,
    /// How many are free of those for everybody, by category; the last ones
    /// have none.
    by_category: Vec<u32>,
    /// The house's seats that are on sale all the same.
    pub(crate) released: BTreeSet<usize>,
}

/// How far seats are from a point, up to [`FARTHEST`].
#[derive(Debug, Clone, Copy)]
pub(super) struct Distances<'a> {
    pub(super) seats: &'a [u16],
    /// The nearest free seat for everybody of each row.
    pub(super) rows: &'a [u16],
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct RowSummary {
    /// Among the seats for everybody.
    for_all: RowCapacity,
    /// Among all seats.
    for_any: RowCapacity,
}

/// What a row has room for.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
pub(super) struct RowCapacity {
    /// A bit for each number of free seats that are side by side, the last one
    /// for [`LONG`] and more.
    together: u32,
    /// How many are free side by side here and in the next row, one part behind
    /// the other; 255 may be more.
    parted: u8,
}

impl Vacancy {
    /// A hall of which only some seats are taken.
    pub(crate) fn new(floor: &SeatGeometry, taken: &[u32]) -> Self {
        let mut free = vec![u64::MAX; floor.len().div_ceil(64)];
        for seat in taken {
            free[*seat as usize / 64] &= !(1 << (seat % 64));
        }
        let by_category = vec![0; floor.categories() + 1];
        let mut vacancy =
            Self { free, rows: Vec::new(), near: Vec::new(), by_category, released: BTreeSet::new() };
        for seat in 0..floor.len() {
            if vacancy.is_free_ordinary(floor, seat) {
                *vacancy.category_count_mut(floor, seat) += 1;
            }
        }
        vacancy.rows = (0..floor.rows()).map(|row| vacancy.summarize_row(floor, row)).collect();
        vacancy.near = vacancy.nearest_per_row(floor, floor.far());
        vacancy
    }

    /// Some seats become free, or taken. Others may go on looking at what was
    /// free before.
    pub(crate) fn set(shared: &mut Arc<Self>, floor: &SeatGeometry, seats: &[impl Seat], free: bool) {
        if seats.iter().any(|seat| shared.is_free(seat.position()) != free) {
            Arc::make_mut(shared).change(floor, seats, free);
        }
    }

    fn change(&mut self, floor: &SeatGeometry, seats: &[impl Seat], free: bool) {
        let mut rows = Vec::new();
        for seat in seats.iter().map(|seat| seat.position()) {
            if self.is_free(seat) == free {
                continue;
            }
            self.free[seat / 64] ^= 1 << (seat % 64);
            if floor.is_ordinary(seat) {
                let count = self.category_count_mut(floor, seat);
                *count = if free { *count + 1 } else { *count - 1 };
            }
            let row = floor.row_of(seat);
            // The row in front has this one behind it.
            rows.extend(row.checked_sub(1).into_iter().chain([row]));
        }
        rows.sort_unstable();
        rows.dedup();
        for row in rows {
            self.rows[row] = self.summarize_row(floor, row);
            self.near[row] = self.nearest_in_row(floor, row, floor.far());
        }
    }

    fn summarize_row(&self, floor: &SeatGeometry, row: usize) -> RowSummary {
        RowSummary {
            for_all: RowCapacity::new(floor, row, |seat| self.is_free_ordinary(floor, seat)),
            for_any: RowCapacity::new(floor, row, |seat| self.is_free(seat)),
        }
    }

    /// How far the nearest free seat for everybody of each row is.
    pub(super) fn nearest_per_row(&self, floor: &SeatGeometry, far: &[u16]) -> Vec<u16> {
        (0..floor.rows()).map(|row| self.nearest_in_row(floor, row, far)).collect()
    }

    fn nearest_in_row(&self, floor: &SeatGeometry, row: usize, far: &[u16]) -> u16 {
        if is_unindexed_row(floor, row) {
            return 0;
        }
        let free = floor.row(row).filter(|seat| self.is_free_ordinary(floor, *seat));
        free.map(|seat| far[seat]).min().unwrap_or(MAX_DISTANCE)
    }

    fn category_count_mut(&mut self, floor: &SeatGeometry, seat: usize) -> &mut u32 {
        let last = self.by_category.len() - 1;
        &mut self.by_category[last.min(usize::from(floor.category_of(seat)))]
    }

    pub(super) fn is_free(&self, seat: usize) -> bool {
        self.free[seat / 64] >> (seat % 64) & 1 == 1
    }

    pub(super) fn is_free_ordinary(&self, floor: &SeatGeometry, seat: usize) -> bool {
        self.is_free(seat) && floor.is_ordinary(seat)
    }

    /// How many seats for everybody are free, of one category or of all.
    pub(super) fn count(&self, category: Option<u16>) -> u32 {
        match category {
            Some(category) => self.by_category[usize::from(category)],
            None => self.by_category.iter().sum(),
        }
    }

    /// How many are free of the seats that whoever wants to may have.
    pub(crate) fn available_count(&self, floor: &SeatGeometry, rules: SeatRules) -> usize {
        let free = floor.reserved().iter().filter(|seat| self.is_free(**seat));
        self.count(None) as usize + free.filter(|seat| rules.is_open_to_anyone(floor, self, **seat)).count()
    }

    /// Whether [`Self::left`] is above zero.
    pub(crate) fn has_available(&self, floor: &SeatGeometry, rules: SeatRules) -> bool {
        self.count(None) > 0 || self.available_count(floor, rules) > 0
    }

    /// What a row has room for, with the seats that are reserved or without.
    pub(super) fn capacity(&self, row: usize, reserved: bool) -> RowCapacity {
        if reserved { self.rows[row].for_any } else { self.rows[row].for_all }
    }

    /// How far all is from the focal point.
    pub(super) fn distances<'a>(&'a self, floor: &'a SeatGeometry) -> Distances<'a> {
        Distances { seats: floor.far(), rows: &self.near }
    }
}

impl RowCapacity {
    fn new(floor: &SeatGeometry, row: usize, is_free: impl Fn(usize) -> bool) -> Self {
        let has_next = row + 1 < floor.rows();
        if is_unindexed_row(floor, row) || has_next && is_unindexed_row(floor, row + 1) {
            return Self { together: u32::MAX, parted: if has_next { u8::MAX } else { 0 } };
        }
        let runs = floor.free_runs(floor.row(row), &is_free);
        if runs.is_empty() {
            return Self::default();
        }
        let behind = if has_next { floor.free_runs(floor.row(row + 1), &is_free) } else { vec![] };
        let behind = |seat: usize| {
            let seat = floor.behind(seat)?;
            let run = behind.get(behind.partition_point(|run| run.end <= seat))?;
            run.contains(&seat).then(|| run.len())
        };
        let parted = |run: &Range<usize>| run.clone().filter_map(behind).max().map(|other| run.len() + other);
        let parted = runs.iter().filter_map(parted).max().unwrap_or(0);
        let together = runs.iter().fold(0, |lengths, run| lengths | 1 << run.len().min(MAX_TRACKED_RUN));
        Self { together, parted: u8::try_from(parted).unwrap_or(u8::MAX) }
    }

    /// Whether `count` seats may be had here with this relaxed. Where the
    /// category does not matter, and none is longer than is told apart, they may.
    pub(super) fn may_fit(self, count: usize, relaxed: Relaxation) -> bool {
        let as_many = 1 << count.min(MAX_TRACKED_RUN);
        match relaxed {
            Relaxation::Nothing => {
                self.together & (as_many | u32::MAX << (count + 2).min(MAX_TRACKED_RUN)) != 0
            }
            Relaxation::Single => self.together >= as_many,
            Relaxation::Split => usize::from(self.parted) >= count.min(usize::from(u8::MAX)),
        }
    }
}

fn is_unindexed_row(floor: &SeatGeometry, row: usize) -> bool {
    floor.row(row).len() > MAX_INDEXED_ROW_SEATS
}
