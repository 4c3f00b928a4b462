//! What there is to choose from, for one who asks by the rules in force.

use std::collections::BTreeSet;

use super::request::SeatRequest;
use super::search::{SeatChoice, SeatSearch};
use super::vacancy::{Distances, Vacancy};
use super::{MAX_BEST_SEATS, Relaxation, Seat, SeatGeometry, SeatRules};
use crate::indexes::SeatIndex;

/// At how many wheelchair places, the best ones, a party is looked for that
/// does not fit into one row: each costs as much as a small hall.
const MAX_WHEELCHAIR_SPLIT_CANDIDATES: usize = 16;

/// The free seats of a showing, as one who may hold them sees them.
#[derive(Clone, Copy)]
pub(crate) struct FreeSeats<'a> {
    pub(crate) floor: &'a SeatGeometry,
    pub(crate) rules: SeatRules,
    pub(crate) vacancy: &'a Vacancy,
    /// Whether one of the seats is to be a place for a wheelchair.
    pub(crate) wheelchair: bool,
}

impl FreeSeats<'_> {
    /// The best `count` seats: near the middle, two thirds back. Places for
    /// wheelchairs that are open to everybody are taken last.
    pub(crate) fn best(&self, count: usize, category: Option<u16>, relax: Relaxation) -> Option<SeatChoice> {
        self.closest_choice(count, category, relax, self.vacancy.distances(self.floor))
    }

    /// What would have to be relaxed for `count` seats, if there are such.
    pub(crate) fn required_relaxation(&self, count: usize, category: Option<u16>) -> Option<Relaxation> {
        if self.wheelchair {
            return self.best(count, category, Relaxation::Split).map(|choice| choice.relaxed());
        }
        self.search_passes(count, category).find_map(|ask| ask.least_relaxed())
    }

    fn closest_choice(
        &self,
        count: usize,
        category: Option<u16>,
        relax: Relaxation,
        far: Distances<'_>,
    ) -> Option<SeatChoice> {
        if self.wheelchair {
            return self.best_with_wheelchair_space(count, category, relax, far);
        }
        self.search_passes(count, category).find_map(|ask| ask.best(relax, far))
    }

    /// First for what is meant for everybody, then also for what is open to them.
    fn search_passes(&self, count: usize, category: Option<u16>) -> impl Iterator<Item = SeatRequest<'_>> {
        let is_opened = || self.floor.reserved().iter().any(|seat| self.is_unrestricted_special(*seat));
        let ask = move |reserved| SeatRequest { free: self, count, category, allow_special: reserved };
        [false, true].into_iter().filter(move |reserved| !reserved || is_opened()).map(ask)
    }

    /// The best seats with one place for a wheelchair: it, those beside it, and
    /// what is for everybody.
    fn best_with_wheelchair_space(
        &self,
        count: usize,
        category: Option<u16>,
        relax: Relaxation,
        far: Distances<'_>,
    ) -> Option<SeatChoice> {
        let floor = self.floor;
        let is_candidate = |place: &usize| self.is_free(*place) && self.may_fit_around(*place, count, relax);
        let mut places: Vec<usize> = floor.wheelchair_places().filter(is_candidate).collect();
        places.sort_by_key(|place| far.seats[*place]);
        let around = |place: &usize| {
            // Another place for a wheelchair is for another party.
            let party = floor.accessible_group(*place);
            let is_eligible =
                |seat| seat == *place || party.contains(&seat) && !floor.is_wheelchair_place(seat);
            let free = |seat| self.is_free_ordinary(seat) || self.is_free(seat) && is_eligible(seat);
            SeatSearch::around(*place, floor, category, |seat| far.seats[seat], free)
        };
        let surveys: Vec<SeatSearch<'_>> = places.iter().map(around).collect();
        let best = |surveys: &[SeatSearch<'_>], relax| {
            surveys.iter().filter_map(|survey| survey.best(count, relax)).min()
        };
        let together = best(&surveys, relax.min(Relaxation::Single));
        together.or_else(|| best(&surveys[..surveys.len().min(MAX_WHEELCHAIR_SPLIT_CANDIDATES)], relax))
    }

    /// Whether there is room for `count` where `place` is.
    fn may_fit_around(&self, place: usize, count: usize, relax: Relaxation) -> bool {
        let row = self.floor.row_of(place);
        let may = |row, relax| self.vacancy.capacity(row, true).may_fit(count, relax);
        may(row, Relaxation::Single)
            || relax == Relaxation::Split
                && (row.saturating_sub(1)..=row).any(|row| may(row, Relaxation::Split))
    }

    /// As many seats as near as possible to `seats`, of the same category if
    /// there are such.
    pub(crate) fn nearest(&self, seats: &[SeatIndex]) -> Option<Vec<SeatIndex>> {
        if seats.len() > MAX_BEST_SEATS {
            return None;
        }
        let far = self.floor.distances_from_seats(seats, |seat| self.is_free(seat));
        let rows = self.vacancy.nearest_per_row(self.floor, &far);
        let far = Distances { seats: &far, rows: &rows };
        let best = |category| self.closest_choice(seats.len(), category, Relaxation::Split, far);
        let category = self.floor.common_category(seats);
        let found = category.and_then(|category| best(Some(category))).or_else(|| best(None))?.into_seats();
        // Who asks for two places for wheelchairs is not helped by one.
        let enough =
            !self.wheelchair || self.count_wheelchair_spaces(&found) >= self.count_wheelchair_spaces(seats);
        enough.then_some(found)
    }

    /// The single seats that a hold of `seats` would leave, if it may not: none
    /// where no choice of the same size leaves none.
    pub(crate) fn forbidden_single_seats(&self, seats: &[impl Seat]) -> Vec<u32> {
        if !self.rules.no_single_seat {
            return Vec::new();
        }
        let (floor, count, category) = (self.floor, seats.len(), self.floor.common_category(seats));
        let rows: BTreeSet<usize> = seats.iter().map(|seat| floor.row_of(seat.position())).collect();
        let survey = |row| {
            SeatSearch::over_range(floor, floor.row(row), None, |_| 0, |seat| self.is_free_ordinary(seat))
        };
        let singles: Vec<u32> = rows.into_iter().flat_map(|row| survey(row).singles_left(seats)).collect();
        let another = || match self.wheelchair {
            true => self.best(count, category, Relaxation::Nothing).is_some(),
            false => {
                SeatRequest { free: self, count, category, allow_special: false }.exists(Relaxation::Nothing)
            }
        };
        if singles.is_empty() || another() { singles } else { Vec::new() }
    }

    /// How many seats there are to choose from.
    pub(crate) fn count(&self, category: Option<u16>) -> u32 {
        let floor = self.floor;
        let is_eligible = |seat: &usize| match self.wheelchair {
            true => self.is_free(*seat) && floor.is_special(*seat),
            false => self.is_unrestricted_special(*seat),
        };
        if self.wheelchair && !floor.wheelchair_places().any(|place| self.is_free(place)) {
            return 0;
        }
        let wanted =
            |seat: &usize| category.is_none_or(|wanted_category| wanted_category == floor.category_of(*seat));
        let reserved = floor.reserved().iter().filter(|seat| wanted(seat) && is_eligible(seat)).count();
        self.vacancy.count(category) + u32::try_from(reserved).unwrap_or(u32::MAX)
    }

    fn is_free(&self, seat: usize) -> bool {
        self.vacancy.is_free(seat)
    }

    pub(super) fn is_free_ordinary(&self, seat: usize) -> bool {
        self.vacancy.is_free_ordinary(self.floor, seat)
    }

    /// Whether it is free, not meant for everybody, and open to everybody now.
    pub(super) fn is_unrestricted_special(&self, seat: usize) -> bool {
        !self.floor.is_ordinary(seat)
            && self.is_free(seat)
            && self.rules.is_open_to_anyone(self.floor, self.vacancy, seat)
    }

    fn count_wheelchair_spaces(&self, seats: &[SeatIndex]) -> usize {
        seats.iter().filter(|seat| self.floor.is_wheelchair_place(seat.position())).count()
    }
}
