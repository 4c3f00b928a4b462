//! Finds the best free seats, either adjacent in one row or split across two rows.
//!
//! Each feasible split takes a few passes over the seats and never compares all pairs of blocks, so the time
//! grows with the hall and the party size, not with the cube of the party size.

use std::ops::Range;

use super::{Relaxation, Seat, SeatGeometry};
use crate::indexes::SeatIndex;

#[cfg(test)]
thread_local! {
    /// The number of seats that this thread's searches have scanned.
    pub(crate) static SEATS_SCANNED: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}

/// Ranks seat choices. Fields are compared in order, and lower is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Score {
    /// The relaxation level that the choice needs.
    pub(super) relaxation: Relaxation,
    /// The number of guests who would sit alone in their row.
    pub(super) lone_guest_count: u32,
    /// The number of isolated free seats that the choice leaves.
    pub(super) isolated_seats: u32,
    /// The sum of the seats' distances from the hall's ideal viewing spot.
    pub(super) distance: u32,
}

/// A candidate selection of seats, with its score.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SeatChoice {
    pub(crate) score: Score,
    pub(crate) seats: Vec<u32>,
}

impl SeatChoice {
    /// The relaxation level that this choice needs.
    pub(crate) fn relaxation(&self) -> Relaxation {
        self.score.relaxation
    }

    pub(crate) fn into_seats(self) -> Vec<SeatIndex> {
        self.seats.into_iter().map(SeatIndex::from).collect()
    }
}

/// A search over a range of seats, with precomputed free runs and prefix sums.
pub(super) struct SeatSearch<'a> {
    geometry: &'a SeatGeometry,
    /// The range of seats to search.
    seats: Range<usize>,
    /// The runs of adjacent free seats.
    free_runs: Vec<Range<usize>>,
    /// Prefix sums of the seats' distances from the target point, to score any block in constant time.
    distance_sums: Vec<u32>,
    /// Prefix sums that count the seats outside the requested price categories, to check any block in constant time.
    wrong_category_sums: Vec<u32>,
    /// A seat that every choice must include, if any.
    required_seat: Option<usize>,
    /// The seats that every choice must overlap: the free run around the required seat, or else all seats.
    anchor_range: Range<usize>,
}

/// A block of adjacent seats, packed into an integer so that a lower value is a better block. From the high
/// bits down: the count of seats left isolated, the total distance, and the first seat's index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SeatBlock(u64);

impl SeatBlock {
    const NONE: Self = Self(u64::MAX);

    fn new(singles: u32, far: u32, start: usize) -> Self {
        Self(u64::from(singles) << 60 | u64::from(far) << 32 | start as u64)
    }

    fn isolated_seat_count(self) -> u32 {
        (self.0 >> 60) as u32
    }

    fn distance(self) -> u32 {
        (self.0 >> 32) as u32 & 0x0fff_ffff
    }

    fn seats(self, count: usize) -> Range<usize> {
        let start = (self.0 & u64::from(u32::MAX)) as usize;
        start..start + count
    }
}

impl<'a> SeatSearch<'a> {
    /// Prepares a search of the nearby rows for choices that include the free seat `seat`.
    pub(super) fn around_seat(
        seat: usize,
        floor: &'a SeatGeometry,
        categories: &[u16],
        distance_of: impl Fn(usize) -> u16,
        is_free: impl Fn(usize) -> bool,
    ) -> Self {
        let survey = Self::over_range(floor, floor.nearby_rows(seat), categories, distance_of, is_free);
        let home = survey.run_containing(seat).cloned().unwrap_or_default();
        Self { required_seat: Some(seat), anchor_range: home, ..survey }
    }

    /// Prepares a search for the closest free seats of `categories` in the range `seats`.
    pub(super) fn over_range(
        floor: &'a SeatGeometry,
        seats: Range<usize>,
        categories: &[u16],
        distance_of: impl Fn(usize) -> u16,
        is_free: impl Fn(usize) -> bool,
    ) -> Self {
        #[cfg(test)]
        SEATS_SCANNED.with(|count| count.set(count.get() + seats.len()));

        let sums = || Vec::with_capacity(seats.len() + 1);
        let mut all_far = sums();
        let mut all_unwanted = sums();
        let mut far = 0;
        let mut unwanted = 0;
        for seat in seats.clone() {
            all_far.push(far);
            all_unwanted.push(unwanted);
            far += u32::from(distance_of(seat));
            unwanted += u32::from(!floor.is_in_any(categories, seat));
        }
        all_far.push(far);
        all_unwanted.push(unwanted);

        let runs = floor.free_runs(seats.clone(), is_free);
        let home = seats.clone();
        Self {
            geometry: floor,
            seats,
            free_runs: runs,
            distance_sums: all_far,
            wrong_category_sums: all_unwanted,
            required_seat: None,
            anchor_range: home,
        }
    }

    /// The best `count` seats within the relaxation level `relax`. Ties go to the seats that come first in
    /// the plan.
    pub(super) fn best_choice(&self, count: usize, relax: Relaxation) -> Option<SeatChoice> {
        let together = self.best_in_one_row(count).filter(|choice| choice.score.relaxation <= relax);
        together.or_else(|| if relax >= Relaxation::Split { self.best_in_two_rows(count) } else { None })
    }

    /// The free seats that taking `seats` would newly leave without a free neighbour.
    pub(super) fn seats_left_isolated(&self, seats: &[impl Seat]) -> Vec<u32> {
        let stays = |seat: usize, run: &Range<usize>| {
            run.contains(&seat) && seats.iter().all(|taken| taken.position() != seat)
        };
        let mut singles = Vec::new();
        for seat in seats.iter().map(|seat| seat.position()) {
            let Some(run) = self.run_containing(seat) else { continue };
            let left = seat.checked_sub(1).filter(|left| !stays(left.wrapping_sub(1), run));
            let right = Some(seat + 1).filter(|right| !stays(right + 1, run));
            singles.extend(to_u32_indexes(
                [left, right].into_iter().flatten().filter(|single| stays(*single, run)),
            ));
        }
        singles.sort_unstable();
        singles.dedup();
        singles
    }

    /// The run of adjacent free seats that contains `seat`.
    fn run_containing(&self, seat: usize) -> Option<&Range<usize>> {
        let next = self.free_runs.partition_point(|run| run.end <= seat);
        self.free_runs.get(next).filter(|run| run.contains(&seat))
    }

    /// Every eligible block of `count` adjacent free seats.
    fn candidate_blocks(&self, count: usize) -> impl Iterator<Item = SeatBlock> {
        let long = self.free_runs.iter().filter(move |run| run.len() >= count);
        let parts = long.flat_map(move |run| {
            (run.start..=run.end - count).map(move |start| self.score_block(run, start..start + count))
        });
        parts.filter(|part| *part != SeatBlock::NONE)
    }

    /// Scores the block `seats` within `run`. Returns `NONE` if a seat has the wrong category, or if the run
    /// contains the required seat and the block does not.
    fn score_block(&self, run: &Range<usize>, seats: Range<usize>) -> SeatBlock {
        let of = |sums: &[u32]| sums[seats.end - self.seats.start] - sums[seats.start - self.seats.start];
        let misses = self.required_seat.is_some_and(|seat| run.contains(&seat) && !seats.contains(&seat));
        if misses || of(&self.wrong_category_sums) > 0 {
            return SeatBlock::NONE;
        }
        let singles = u32::from(seats.start - run.start == 1) + u32::from(run.end - seats.end == 1);
        SeatBlock::new(singles, of(&self.distance_sums), seats.start)
    }

    /// The best `count` seats in one row.
    pub(super) fn best_in_one_row(&self, count: usize) -> Option<SeatChoice> {
        let at_home = |part: &SeatBlock| self.anchor_range.contains(&part.seats(count).start);
        let best = self.candidate_blocks(count).filter(at_home).min()?;
        let relaxed = if best.isolated_seat_count() == 0 { Relaxation::Nothing } else { Relaxation::Single };
        let score = Score {
            relaxation: relaxed,
            lone_guest_count: 0,
            isolated_seats: best.isolated_seat_count(),
            distance: best.distance(),
        };
        Some(SeatChoice { score, seats: to_u32_indexes(best.seats(count)).collect() })
    }

    /// Finds the best `count` free seats for a party that is split across two adjacent rows.
    pub(super) fn best_in_two_rows(&self, count: usize) -> Option<SeatChoice> {
        let longest = self.free_runs.iter().map(ExactSizeIterator::len).max().unwrap_or(0);
        let fits = |front: &usize| *front <= longest && count - front <= longest;
        (1..count).filter(fits).filter_map(|front| self.best_split_into(front, count - front)).min()
    }

    /// The best split into `front` seats in one row and `back` seats in the next, where at least one back
    /// seat is directly behind a front seat.
    fn best_split_into(&self, front: usize, back: usize) -> Option<SeatChoice> {
        let first = self.seats.start;
        // Store each block at its last seat. The sliding minimum then gives, for each seat, the best block
        // that contains it.
        let mut parts = vec![SeatBlock::NONE; self.seats.len()];
        for part in self.candidate_blocks(back) {
            parts[part.seats(back).end - 1 - first] = part;
        }
        sliding_minimum(back, &mut parts);

        let behind = |seat: usize| {
            let other = self.geometry.behind(seat).filter(|other| self.seats.contains(other))?;
            let at_home = self.anchor_range.contains(&seat) || self.anchor_range.contains(&other);
            at_home.then(|| parts[other - first])
        };
        let mut behind: Vec<SeatBlock> =
            self.seats.clone().map(|seat| behind(seat).unwrap_or(SeatBlock::NONE)).collect();
        sliding_minimum(front, &mut behind);

        let pairs = self.candidate_blocks(front).map(|part| (part, behind[part.seats(front).start - first]));
        let scored = pairs.filter(|(_, other)| *other != SeatBlock::NONE).map(|(part, other)| {
            let singles = part.isolated_seat_count() + other.isolated_seat_count();
            let far = part.distance() + other.distance();
            let alone = u32::from(front == 1) + u32::from(back == 1);
            (
                Score {
                    relaxation: Relaxation::Split,
                    lone_guest_count: alone,
                    isolated_seats: singles,
                    distance: far,
                },
                part,
                other,
            )
        });

        let (score, part, other) = scored.min_by_key(|(score, part, _)| (*score, part.seats(front).start))?;
        Some(SeatChoice {
            score,
            seats: to_u32_indexes(part.seats(front).chain(other.seats(back))).collect(),
        })
    }
}

/// Replaces each element with the minimum of the `count` elements that start at it, in O(log `count`) passes.
fn sliding_minimum(count: usize, parts: &mut [SeatBlock]) {
    let mut seen = 1;
    while seen < count {
        let step = seen.min(count - seen);
        for next in step..parts.len() {
            parts[next - step] = parts[next - step].min(parts[next]);
        }
        seen += step;
    }
}

fn to_u32_indexes(seats: impl Iterator<Item = usize>) -> impl Iterator<Item = u32> {
    seats.filter_map(|seat| u32::try_from(seat).ok())
}
