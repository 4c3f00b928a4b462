//! The best of a hall's free seats, by a look only at rows that may have better
//! ones than were found.

use super::floor::FARTHEST;
use super::search::{Choice, Score, Survey};
use super::vacancy::Far;
use super::{FreeSeats, Relax};

/// What may be relaxed: all that is asked for before the next.
const WAYS: [Relax; 3] = [Relax::Nothing, Relax::Single, Relax::Split];

/// So many seats for whoever asks.
pub(super) struct Ask<'a> {
    pub(super) free: &'a FreeSeats<'a>,
    pub(super) count: usize,
    pub(super) category: Option<u16>,
    /// Whether seats that are not meant for everybody will do, the last of all.
    pub(super) reserved: bool,
}

impl Ask<'_> {
    /// The best ones with no more relaxed than `relax`. Of equal choices it is
    /// the one that comes first in the plan.
    pub(super) fn best(&self, relax: Relax, far: Far<'_>) -> Option<Choice> {
        let allowed = WAYS.into_iter().take_while(|way| *way <= relax);
        allowed.into_iter().find_map(|way| self.best_with(way, far))
    }

    /// What would have to be relaxed, if there are such seats at all.
    pub(super) fn least_relaxed(&self) -> Option<Relax> {
        WAYS.into_iter().find(|way| self.exists(*way))
    }

    /// Whether there are such seats with exactly this relaxed.
    pub(super) fn exists(&self, way: Relax) -> bool {
        let far = self.free.vacancy.far(self.free.floor);
        self.rows(way).any(|row| self.look(row, way, far).is_some())
    }

    fn best_with(&self, way: Relax, far: Far<'_>) -> Option<Choice> {
        // A good one first: then few rows can have a better one.
        let first = self.rows(way).min_by_key(|row| near(*row, way, far))?;
        let mut best = self.look(first, way, far);
        for row in self.rows(way).filter(|row| *row != first) {
            if best.as_ref().is_none_or(|best| self.least(row, way, far) <= best.score) {
                best = best.into_iter().chain(self.look(row, way, far)).min();
            }
        }
        best
    }

    /// The rows that may have such seats, with the next one if they are parted.
    fn rows(&self, way: Relax) -> impl Iterator<Item = usize> {
        let FreeSeats { floor, vacancy, .. } = *self.free;
        let rows = if way == Relax::Split && self.count < 2 { 0 } else { floor.rows() };
        // Not all reserved seats need be open: there may be shorter runs.
        let way = if self.reserved { way.max(Relax::Single) } else { way };
        (0..rows)
            .filter(move |row| vacancy.capacity(*row, self.reserved).may_have(self.count, way))
            .filter(move |row| self.category.is_none_or(|asked| floor.row_may_have(*row, asked)))
    }

    /// The best seats of one row, or of it and the next.
    fn look(&self, row: usize, way: Relax, far: Far<'_>) -> Option<Choice> {
        let (floor, free) = (self.free.floor, self.free);
        let is_free = |seat| free.is_usual(seat) || self.reserved && free.is_opened(seat);
        let how_far = |seat| if floor.is_for_all(seat) { far.seats[seat] } else { FARTHEST };
        let survey = |seats| Survey::of(floor, seats, self.category, how_far, is_free);
        let choice = match way {
            Relax::Split => survey(floor.row(row).start..floor.row(row + 1).end).split(self.count),
            Relax::Nothing | Relax::Single => survey(floor.row(row)).together(self.count),
        };
        choice.filter(|choice| choice.relaxed() == way)
    }

    /// No choice of a row is better than this.
    fn least(&self, row: usize, way: Relax, far: Far<'_>) -> Score {
        let count = self.count as u32;
        let (alone, singles) = match way {
            Relax::Nothing => (0, 0),
            Relax::Single => (0, 1),
            // Of two both are alone, of three one is.
            Relax::Split => (4_u32.saturating_sub(count), 0),
        };
        Score { relaxed: way, alone, singles, far: count * u32::from(near(row, way, far)) }
    }
}

/// How far the nearest seat is of a row, or of it and the next.
fn near(row: usize, way: Relax, far: Far<'_>) -> u16 {
    match way {
        Relax::Split => far.rows[row].min(far.rows[row + 1]),
        Relax::Nothing | Relax::Single => far.rows[row],
    }
}
