//! What there is to choose from, for one who asks by the rules in force.

use std::collections::BTreeSet;

use super::ask::Ask;
use super::search::{Choice, Survey};
use super::vacancy::{Far, Vacancy};
use super::{Floor, MAX_BEST, PlaceRules, Relax, Seat};
use crate::indexes::SeatIndex;

/// At how many wheelchair places, the best ones, a party is looked for that
/// does not fit into one row: each costs as much as a small hall.
const PLACES_TO_SPLIT_AT: usize = 16;

/// The free seats of a showing, as one who may hold them sees them.
#[derive(Clone, Copy)]
pub(crate) struct FreeSeats<'a> {
    pub(crate) floor: &'a Floor,
    pub(crate) rules: PlaceRules,
    pub(crate) vacancy: &'a Vacancy,
    /// Whether one of the seats is to be a place for a wheelchair.
    pub(crate) wheelchair: bool,
}

impl FreeSeats<'_> {
    /// The best `count` seats: near the middle, two thirds back. Places for
    /// wheelchairs that are open to everybody are taken last.
    pub(crate) fn best(&self, count: usize, category: Option<u16>, relax: Relax) -> Option<Choice> {
        self.least_far(count, category, relax, self.vacancy.far(self.floor))
    }

    /// What would have to be relaxed for `count` seats, if there are such.
    pub(crate) fn would_do(&self, count: usize, category: Option<u16>) -> Option<Relax> {
        if self.wheelchair {
            return self.best(count, category, Relax::Split).map(|choice| choice.relaxed());
        }
        self.asks(count, category).find_map(|ask| ask.least_relaxed())
    }

    fn least_far(&self, count: usize, category: Option<u16>, relax: Relax, far: Far<'_>) -> Option<Choice> {
        if self.wheelchair {
            return self.with_a_place(count, category, relax, far);
        }
        self.asks(count, category).find_map(|ask| ask.best(relax, far))
    }

    /// First for what is meant for everybody, then also for what is open to them.
    fn asks(&self, count: usize, category: Option<u16>) -> impl Iterator<Item = Ask<'_>> {
        let is_opened = || self.floor.reserved().iter().any(|seat| self.is_opened(*seat));
        let ask = move |reserved| Ask { free: self, count, category, reserved };
        [false, true].into_iter().filter(move |reserved| !reserved || is_opened()).map(ask)
    }

    /// The best seats with one place for a wheelchair: it, those beside it, and
    /// what is for everybody.
    fn with_a_place(
        &self,
        count: usize,
        category: Option<u16>,
        relax: Relax,
        far: Far<'_>,
    ) -> Option<Choice> {
        let floor = self.floor;
        let may_do = |place: &usize| self.is_free(*place) && self.may_be_around(*place, count, relax);
        let mut places: Vec<usize> = floor.wheelchair_places().filter(may_do).collect();
        places.sort_by_key(|place| far.seats[*place]);
        let around = |place: &usize| {
            // Another place for a wheelchair is for another party.
            let party = floor.party(*place);
            let is_theirs =
                |seat| seat == *place || party.contains(&seat) && !floor.is_wheelchair_place(seat);
            let free = |seat| self.is_usual(seat) || self.is_free(seat) && is_theirs(seat);
            Survey::around(*place, floor, category, |seat| far.seats[seat], free)
        };
        let surveys: Vec<Survey<'_>> = places.iter().map(around).collect();
        let best = |surveys: &[Survey<'_>], relax| {
            surveys.iter().filter_map(|survey| survey.best(count, relax)).min()
        };
        let together = best(&surveys, relax.min(Relax::Single));
        together.or_else(|| best(&surveys[..surveys.len().min(PLACES_TO_SPLIT_AT)], relax))
    }

    /// Whether there is room for `count` where `place` is.
    fn may_be_around(&self, place: usize, count: usize, relax: Relax) -> bool {
        let row = self.floor.row_of(place);
        let may = |row, relax| self.vacancy.capacity(row, true).may_have(count, relax);
        may(row, Relax::Single)
            || relax == Relax::Split && (row.saturating_sub(1)..=row).any(|row| may(row, Relax::Split))
    }

    /// As many seats as near as possible to `seats`, of the same category if
    /// there are such.
    pub(crate) fn nearest(&self, seats: &[SeatIndex]) -> Option<Vec<SeatIndex>> {
        if seats.len() > MAX_BEST {
            return None;
        }
        let far = self.floor.far_from(seats, |seat| self.is_free(seat));
        let rows = self.vacancy.nearest_of_rows(self.floor, &far);
        let far = Far { seats: &far, rows: &rows };
        let best = |category| self.least_far(seats.len(), category, Relax::Split, far);
        let category = self.floor.common_category(seats);
        let found = category.and_then(|category| best(Some(category))).or_else(|| best(None))?.into_seats();
        // Who asks for two places for wheelchairs is not helped by one.
        let enough = !self.wheelchair || self.places_in(&found) >= self.places_in(seats);
        enough.then_some(found)
    }

    /// The single seats that a hold of `seats` would leave, if it may not: none
    /// where no choice of the same size leaves none.
    pub(crate) fn singles_left(&self, seats: &[impl Seat]) -> Vec<u32> {
        if !self.rules.no_single_seat {
            return Vec::new();
        }
        let (floor, count, category) = (self.floor, seats.len(), self.floor.common_category(seats));
        let rows: BTreeSet<usize> = seats.iter().map(|seat| floor.row_of(seat.position())).collect();
        let survey = |row| Survey::of(floor, floor.row(row), None, |_| 0, |seat| self.is_usual(seat));
        let singles: Vec<u32> = rows.into_iter().flat_map(|row| survey(row).singles_left(seats)).collect();
        let another = || match self.wheelchair {
            true => self.best(count, category, Relax::Nothing).is_some(),
            false => Ask { free: self, count, category, reserved: false }.exists(Relax::Nothing),
        };
        if singles.is_empty() || another() { singles } else { Vec::new() }
    }

    /// How many seats there are to choose from.
    pub(crate) fn count(&self, category: Option<u16>) -> u32 {
        let floor = self.floor;
        let is_theirs = |seat: &usize| match self.wheelchair {
            true => self.is_free(*seat) && floor.is_special(*seat),
            false => self.is_opened(*seat),
        };
        if self.wheelchair && !floor.wheelchair_places().any(|place| self.is_free(place)) {
            return 0;
        }
        let wanted = |seat: &usize| category.is_none_or(|asked| asked == floor.category_of(*seat));
        let reserved = floor.reserved().iter().filter(|seat| wanted(seat) && is_theirs(seat)).count();
        self.vacancy.count(category) + u32::try_from(reserved).unwrap_or(u32::MAX)
    }

    fn is_free(&self, seat: usize) -> bool {
        self.vacancy.is_free(seat)
    }

    pub(super) fn is_usual(&self, seat: usize) -> bool {
        self.vacancy.is_free_for_all(self.floor, seat)
    }

    /// Whether it is free, not meant for everybody, and open to everybody now.
    pub(super) fn is_opened(&self, seat: usize) -> bool {
        !self.floor.is_for_all(seat)
            && self.is_free(seat)
            && self.rules.let_anybody(self.floor, self.vacancy, seat)
    }

    fn places_in(&self, seats: &[SeatIndex]) -> usize {
        seats.iter().filter(|seat| self.floor.is_wheelchair_place(seat.position())).count()
    }
}
