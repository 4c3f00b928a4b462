//! The best of a hall's free seats, by a look only at rows that may have better
//! ones than were found.

use super::geometry::MAX_DISTANCE;
use super::search::{Score, SeatChoice, SeatSearch};
use super::vacancy::Distances;
use super::{FreeSeats, Relaxation};

/// What may be relaxed: all that is asked for before the next.
const RELAXATION_LEVELS: [Relaxation; 3] = [Relaxation::Nothing, Relaxation::Single, Relaxation::Split];

/// So many seats for whoever asks.
pub(super) struct SeatRequest<'a> {
    pub(super) free: &'a FreeSeats<'a>,
    pub(super) count: usize,
    pub(super) category: Option<u16>,
    /// Whether seats that are not meant for everybody will do, the last of all.
    pub(super) allow_special: bool,
}

impl SeatRequest<'_> {
    /// The best ones with no more relaxed than `relax`. Of equal choices it is
    /// the one that comes first in the plan.
    pub(super) fn best(&self, relax: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        let allowed = RELAXATION_LEVELS.into_iter().take_while(|level| *level <= relax);
        allowed.into_iter().find_map(|level| self.best_with(level, far))
    }

    /// What would have to be relaxed, if there are such seats at all.
    pub(super) fn least_relaxed(&self) -> Option<Relaxation> {
        RELAXATION_LEVELS.into_iter().find(|level| self.exists(*level))
    }

    /// Whether there are such seats with exactly this relaxed.
    pub(super) fn exists(&self, level: Relaxation) -> bool {
        let far = self.free.vacancy.distances(self.free.floor);
        self.candidate_rows(level).any(|row| self.best_in_row(row, level, far).is_some())
    }

    fn best_with(&self, level: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        // A good one first: then few rows can have a better one.
        let first = self.candidate_rows(level).min_by_key(|row| nearest_seat_distance(*row, level, far))?;
        let mut best = self.best_in_row(first, level, far);
        for row in self.candidate_rows(level).filter(|row| *row != first) {
            if best.as_ref().is_none_or(|best| self.score_lower_bound(row, level, far) <= best.score) {
                best = best.into_iter().chain(self.best_in_row(row, level, far)).min();
            }
        }
        best
    }

    /// The rows that may have such seats, with the next one if they are parted.
    fn candidate_rows(&self, level: Relaxation) -> impl Iterator<Item = usize> {
        let FreeSeats { floor, vacancy, .. } = *self.free;
        let rows = if level == Relaxation::Split && self.count < 2 { 0 } else { floor.rows() };
        // Not all reserved seats need be open: there may be shorter runs.
        let level = if self.allow_special { level.max(Relaxation::Single) } else { level };
        (0..rows)
            .filter(move |row| vacancy.capacity(*row, self.allow_special).may_fit(self.count, level))
            .filter(move |row| self.category.is_none_or(|wanted| floor.row_may_have(*row, wanted)))
    }

    /// The best seats of one row, or of it and the next.
    fn best_in_row(&self, row: usize, level: Relaxation, far: Distances<'_>) -> Option<SeatChoice> {
        let (floor, free) = (self.free.floor, self.free);
        let is_free =
            |seat| free.is_free_ordinary(seat) || self.allow_special && free.is_unrestricted_special(seat);
        let distance = |seat| if floor.is_ordinary(seat) { far.seats[seat] } else { MAX_DISTANCE };
        let survey = |seats| SeatSearch::over_range(floor, seats, self.category, distance, is_free);
        let choice = match level {
            Relaxation::Split => survey(floor.row(row).start..floor.row(row + 1).end).split(self.count),
            Relaxation::Nothing | Relaxation::Single => survey(floor.row(row)).best_in_one_row(self.count),
        };
        choice.filter(|choice| choice.relaxed() == level)
    }

    /// No choice of a row is better than this.
    fn score_lower_bound(&self, row: usize, level: Relaxation, far: Distances<'_>) -> Score {
        let count = self.count as u32;
        let (alone, singles) = match level {
            Relaxation::Nothing => (0, 0),
            Relaxation::Single => (0, 1),
            // Of two both are alone, of three one is.
            Relaxation::Split => (4_u32.saturating_sub(count), 0),
        };
        Score {
            relaxed: level,
            lone_guests: alone,
            singles,
            distance: count * u32::from(nearest_seat_distance(row, level, far)),
        }
    }
}

/// How far the nearest seat is of a row, or of it and the next.
fn nearest_seat_distance(row: usize, level: Relaxation, far: Distances<'_>) -> u16 {
    match level {
        Relaxation::Split => far.rows[row].min(far.rows[row + 1]),
        Relaxation::Nothing | Relaxation::Single => far.rows[row],
    }
}
