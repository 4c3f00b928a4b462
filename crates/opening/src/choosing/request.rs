//! Finds the best free seats by branch and bound, skipping rows that cannot beat the best choice so far.

use super::geometry::MAX_DISTANCE;
use super::search::{Score, SeatChoice, SeatSearch};
use super::vacancy::Distances;
use super::{FreeSeats, Relaxation};

/// The levels of compromise in seat selection, in the order that the search tries them.
const RELAXATION_LEVELS: [Relaxation; 3] = [Relaxation::Nothing, Relaxation::Single, Relaxation::Split];

/// Which of the free seats on general sale a search may choose. Each pool includes the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SeatPool {
    Ordinary,
    /// Also companion seats and house seats.
    AllButWheelchairSpaces,
    All,
}

/// A request to find `seat_count` free seats.
pub(super) struct SeatRequest<'a> {
    pub(super) free_seats: &'a FreeSeats<'a>,
    pub(super) seat_count: usize,
    /// The price categories that the seats may be in. Empty means any.
    pub(super) categories: &'a [u16],
    pub(super) pool: SeatPool,
}

impl SeatRequest<'_> {
    /// The best seats within the relaxation level `relax`. Ties go to the seats that come first in the plan.
    pub(super) fn best_choice(&self, relax: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        let allowed = RELAXATION_LEVELS.into_iter().take_while(|level| *level <= relax);
        allowed.into_iter().find_map(|level| self.best_at_level(level, far))
    }

    /// The lowest relaxation level at which the request can be met, if any.
    pub(super) fn min_relaxation(&self) -> Option<Relaxation> {
        RELAXATION_LEVELS.into_iter().find(|level| self.is_satisfiable_at(*level))
    }

    /// Whether the request can be met at exactly this relaxation level.
    pub(super) fn is_satisfiable_at(&self, level: Relaxation) -> bool {
        let far = self.free_seats.vacancy.focal_distances(self.free_seats.geometry);
        self.candidate_rows(level).any(|row| self.best_in_row(row, level, far).is_some())
    }

    fn best_at_level(&self, level: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        // Search the row with the nearest seat first. Most other rows cannot beat its score, and are then skipped.
        let first = self.candidate_rows(level).min_by_key(|row| nearest_seat_distance(*row, level, far))?;
        let mut best = self.best_in_row(first, level, far);
        for row in self.candidate_rows(level).filter(|row| *row != first) {
            if best.as_ref().is_none_or(|best| self.score_lower_bound(row, level, far) <= best.score) {
                best = best.into_iter().chain(self.best_in_row(row, level, far)).min();
            }
        }
        best
    }

    /// The rows that may satisfy the request. For a party split across two rows, these are the front rows.
    fn candidate_rows(&self, level: Relaxation) -> impl Iterator<Item = usize> {
        let FreeSeats { geometry, vacancy, .. } = *self.free_seats;
        let rows = if level == Relaxation::Split && self.seat_count < 2 { 0 } else { geometry.rows() };
        let has_special = self.pool != SeatPool::Ordinary;
        // The row's summary counts special seats that may be unavailable, so the real runs of free seats may
        // be shorter.
        let level = if has_special { level.max(Relaxation::Single) } else { level };
        (0..rows)
            .filter(move |row| vacancy.row_capacity(*row, has_special).may_fit(self.seat_count, level))
            .filter(move |row| geometry.row_may_have_any(*row, self.categories))
    }

    /// The best seats in `row` or, for a party split across two rows, in `row` and the next.
    fn best_in_row(&self, row: usize, level: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        let floor = self.free_seats.geometry;
        let is_free = |seat| self.free_seats.is_in_pool(self.pool, seat);
        let distance = |seat| if floor.is_ordinary(seat) { far.seats[seat] } else { MAX_DISTANCE };
        let survey = |seats| SeatSearch::over_range(floor, seats, self.categories, distance, is_free);
        let choice = match level {
            Relaxation::Split => survey(floor.seats_in_row(row).start..floor.seats_in_row(row + 1).end)
                .best_in_two_rows(self.seat_count),
            Relaxation::Nothing | Relaxation::Single => {
                survey(floor.seats_in_row(row)).best_in_one_row(self.seat_count)
            }
        };
        choice.filter(|choice| choice.relaxation() == level)
    }

    /// A lower bound on the score of any choice in `row`.
    fn score_lower_bound(&self, row: usize, level: Relaxation, far: Distances<'_>) -> Score {
        let count = self.seat_count as u32;
        let (lone_guest_count, isolated_seats) = match level {
            Relaxation::Nothing => (0, 0),
            Relaxation::Single => (0, 1),
            // Splitting a party of two across rows leaves both guests alone; a party of three leaves one.
            Relaxation::Split => (4_u32.saturating_sub(count), 0),
        };
        Score {
            relaxation: level,
            lone_guest_count,
            isolated_seats,
            distance: count * u32::from(nearest_seat_distance(row, level, far)),
        }
    }
}

/// The smallest seat distance in `row` or, for a party split across two rows, in `row` and the next.
fn nearest_seat_distance(row: usize, level: Relaxation, far: Distances<'_>) -> u16 {
    match level {
        Relaxation::Split => far.rows[row].min(far.rows[row + 1]),
        Relaxation::Nothing | Relaxation::Single => far.rows[row],
    }
}
