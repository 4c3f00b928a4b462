//! An index of a showing's free seats and of the party sizes that each row can fit.
//!
//! It is updated as seats change, so a search can skip rows that are full or cannot beat its best choice.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::geometry::MAX_DISTANCE;
use super::{Relaxation, Seat, SeatGeometry, SeatRules};

/// Runs of adjacent free seats are tracked by exact length below this size. Longer runs share one bit.
const MAX_TRACKED_RUN_LEN: usize = 31;
/// Rows with more seats than this, such as standing areas, are not summarized, because each hold would rescan
/// the whole row. Searches scan them directly.
const MAX_INDEXED_ROW_SEATS: usize = 256;

/// A showing's free seats, stored in one bit per seat and 18 bytes per row.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Vacancy {
    free: Vec<u64>,
    rows: Vec<RowSummary>,
    /// For each row, the distance from the ideal viewing spot to its nearest free ordinary seat.
    near: Vec<u16>,
    /// Free ordinary seats per category. The last entry counts seats without a category.
    by_category: Vec<u32>,
    /// House seats that were released for public sale.
    pub(crate) released: BTreeSet<usize>,
}

/// Distances of seats and rows from a point, up to [`MAX_DISTANCE`].
#[derive(Debug, Clone, Copy)]
pub(super) struct Distances<'a> {
    pub(super) seats: &'a [u16],
    /// For each row, the distance of its nearest free ordinary seat.
    pub(super) rows: &'a [u16],
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct RowSummary {
    /// The party sizes that the row fits without its wheelchair, companion and house seats.
    for_all: RowCapacity,
    /// The party sizes that the row fits with its wheelchair, companion and house seats.
    for_any: RowCapacity,
}

/// The party sizes that a row can fit.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize)]
pub(super) struct RowCapacity {
    /// Bit `n` is set if the row has a run of exactly `n` free seats. Bit [`MAX_TRACKED_RUN_LEN`] also covers
    /// longer runs.
    together: u32,
    /// The largest party that fits when split across this row and the next. Saturates at 255.
    parted: u8,
}

impl Vacancy {
    /// Builds the index with every seat free except those in `taken`.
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
        vacancy.near = vacancy.min_distance_per_row(floor, floor.far());
        vacancy
    }

    /// Marks seats as free or taken. Copies on write, so other holders of the `Arc` keep their snapshot.
    pub(crate) fn set_free(shared: &mut Arc<Self>, floor: &SeatGeometry, seats: &[impl Seat], free: bool) {
        if seats.iter().any(|seat| shared.is_free(seat.position()) != free) {
            Arc::make_mut(shared).update_seats(floor, seats, free);
        }
    }

    fn update_seats(&mut self, floor: &SeatGeometry, seats: &[impl Seat], free: bool) {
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
            // Update the previous row too, because a party can be split across that row and this one.
            rows.extend(row.checked_sub(1).into_iter().chain([row]));
        }
        rows.sort_unstable();
        rows.dedup();
        for row in rows {
            self.rows[row] = self.summarize_row(floor, row);
            self.near[row] = self.min_distance_in_row(floor, row, floor.far());
        }
    }

    fn summarize_row(&self, floor: &SeatGeometry, row: usize) -> RowSummary {
        RowSummary {
            for_all: RowCapacity::new(floor, row, |seat| self.is_free_ordinary(floor, seat)),
            for_any: RowCapacity::new(floor, row, |seat| self.is_free(seat)),
        }
    }

    /// For each row, the distance of its nearest free ordinary seat.
    pub(super) fn min_distance_per_row(&self, floor: &SeatGeometry, far: &[u16]) -> Vec<u16> {
        (0..floor.rows()).map(|row| self.min_distance_in_row(floor, row, far)).collect()
    }

    fn min_distance_in_row(&self, floor: &SeatGeometry, row: usize, far: &[u16]) -> u16 {
        if is_unindexed_row(floor, row) {
            return 0;
        }
        let free = floor.seats_in_row(row).filter(|seat| self.is_free_ordinary(floor, *seat));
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

    /// The number of free ordinary seats, in `categories` or, if that is empty, in all.
    pub(super) fn free_ordinary_count(&self, categories: &[u16]) -> u32 {
        match categories {
            [] => self.by_category.iter().sum(),
            _ => categories.iter().map(|category| self.by_category[usize::from(*category)]).sum(),
        }
    }

    /// The number of free seats that any visitor may hold.
    pub(crate) fn available_count(&self, floor: &SeatGeometry, rules: SeatRules) -> usize {
        let free = floor.reserved().iter().filter(|seat| self.is_free(**seat));
        self.free_ordinary_count(&[]) as usize
            + free.filter(|seat| rules.is_open_to_anyone(floor, self, **seat)).count()
    }

    /// Whether [`Self::available_count`] is above `count`.
    pub(crate) fn has_more_available_than(
        &self,
        count: usize,
        floor: &SeatGeometry,
        rules: SeatRules,
    ) -> bool {
        self.free_ordinary_count(&[]) as usize > count || self.available_count(floor, rules) > count
    }

    /// The party sizes that a row can fit, with or without its wheelchair, companion and house seats.
    pub(super) fn row_capacity(&self, row: usize, reserved: bool) -> RowCapacity {
        if reserved { self.rows[row].for_any } else { self.rows[row].for_all }
    }

    /// The distances of all seats and rows from the hall's ideal viewing spot.
    pub(super) fn focal_distances<'a>(&'a self, floor: &'a SeatGeometry) -> Distances<'a> {
        Distances { seats: floor.far(), rows: &self.near }
    }
}

impl RowCapacity {
    fn new(floor: &SeatGeometry, row: usize, is_free: impl Fn(usize) -> bool) -> Self {
        let has_next = row + 1 < floor.rows();
        if is_unindexed_row(floor, row) || has_next && is_unindexed_row(floor, row + 1) {
            return Self { together: u32::MAX, parted: if has_next { u8::MAX } else { 0 } };
        }
        let runs = floor.free_runs(floor.seats_in_row(row), &is_free);
        if runs.is_empty() {
            return Self::default();
        }
        let behind = if has_next { floor.free_runs(floor.seats_in_row(row + 1), &is_free) } else { vec![] };
        let behind = |seat: usize| {
            let seat = floor.behind(seat)?;
            let run = behind.get(behind.partition_point(|run| run.end <= seat))?;
            run.contains(&seat).then(|| run.len())
        };
        let parted = |run: &Range<usize>| run.clone().filter_map(behind).max().map(|other| run.len() + other);
        let parted = runs.iter().filter_map(parted).max().unwrap_or(0);
        let together = runs.iter().fold(0, |lengths, run| lengths | 1 << run.len().min(MAX_TRACKED_RUN_LEN));
        Self { together, parted: u8::try_from(parted).unwrap_or(u8::MAX) }
    }

    /// Whether `count` seats may fit at this relaxation level. False positives occur only with a category
    /// filter or with runs and rows that are too long to track.
    pub(super) fn may_fit(self, count: usize, relaxed: Relaxation) -> bool {
        let as_many = 1 << count.min(MAX_TRACKED_RUN_LEN);
        match relaxed {
            Relaxation::Nothing => {
                self.together & (as_many | u32::MAX << (count + 2).min(MAX_TRACKED_RUN_LEN)) != 0
            }
            Relaxation::Single => self.together >= as_many,
            Relaxation::Split => usize::from(self.parted) >= count.min(usize::from(u8::MAX)),
        }
    }
}

fn is_unindexed_row(floor: &SeatGeometry, row: usize) -> bool {
    floor.seats_in_row(row).len() > MAX_INDEXED_ROW_SEATS
}
