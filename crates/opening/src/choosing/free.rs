//! The free seats that a visitor may choose under the current seat rules.

use std::collections::BTreeSet;

use super::request::{SeatPool, SeatRequest};
use super::search::{SeatChoice, SeatSearch};
use super::vacancy::{Distances, Vacancy};
use super::{MAX_BEST_SEATS, Relaxation, Seat, SeatGeometry, SeatRules};
use crate::indexes::SeatIndex;

/// How many of the best wheelchair spaces are tried when a party must be split across two rows. Each try
/// costs as much as searching a small hall.
const MAX_WHEELCHAIR_SPLIT_CANDIDATES: usize = 16;

/// A showing's free seats, with the rules that apply to the requester.
#[derive(Clone, Copy)]
pub(crate) struct FreeSeats<'a> {
    pub(crate) geometry: &'a SeatGeometry,
    pub(crate) rules: SeatRules,
    pub(crate) vacancy: &'a Vacancy,
    /// Whether one of the seats must be a wheelchair space.
    pub(crate) needs_wheelchair_space: bool,
}

impl FreeSeats<'_> {
    /// Finds the `count` seats closest to the ideal spot: central and two thirds of the way back. Only seats in the
    /// price categories `categories` are chosen; an empty list allows all.
    pub(crate) fn best_choice(
        &self,
        count: usize,
        categories: &[u16],
        relax: Relaxation,
    ) -> Option<SeatChoice> {
        self.closest_choice(count, categories, relax, self.vacancy.focal_distances(self.geometry))
    }

    /// The smallest compromise ([`Relaxation`]) with which `count` seats are available, if any.
    pub(crate) fn required_relaxation(&self, count: usize, categories: &[u16]) -> Option<Relaxation> {
        if self.needs_wheelchair_space {
            return self.best_choice(count, categories, Relaxation::Split).map(|choice| choice.relaxation());
        }
        self.search_passes(count, categories).find_map(|ask| ask.min_relaxation())
    }

    fn closest_choice(
        &self,
        count: usize,
        categories: &[u16],
        relax: Relaxation,
        far: Distances<'_>,
    ) -> Option<SeatChoice> {
        if self.needs_wheelchair_space {
            return self.best_with_wheelchair_space(count, categories, relax, far);
        }
        self.search_passes(count, categories).find_map(|ask| ask.best_choice(relax, far))
    }

    /// The searches to try in order. Wheelchair spaces are searched only if the party fits nowhere else, even with
    /// compromises that it has not accepted yet: the party has another choice, and a wheelchair user has none.
    fn search_passes<'a>(
        &'a self,
        count: usize,
        categories: &'a [u16],
    ) -> impl Iterator<Item = SeatRequest<'a>> {
        let request = move |pool| SeatRequest { free_seats: self, seat_count: count, categories, pool };
        let has_special =
            move |pool| self.geometry.reserved().iter().any(|seat| self.is_in_pool(pool, *seat));
        let is_needed = move |pool: &SeatPool| match pool {
            SeatPool::Ordinary => true,
            SeatPool::AllButWheelchairSpaces => has_special(*pool),
            SeatPool::All => {
                has_special(*pool) && request(SeatPool::AllButWheelchairSpaces).min_relaxation().is_none()
            }
        };

        [SeatPool::Ordinary, SeatPool::AllButWheelchairSpaces, SeatPool::All]
            .into_iter()
            .filter(is_needed)
            .map(request)
    }

    /// The best selection of one wheelchair space plus its companion seats or ordinary seats.
    fn best_with_wheelchair_space(
        &self,
        count: usize,
        categories: &[u16],
        relax: Relaxation,
        far: Distances<'_>,
    ) -> Option<SeatChoice> {
        let floor = self.geometry;
        let is_candidate = |place: &usize| self.is_free(*place) && self.may_fit_around(*place, count, relax);
        let mut places: Vec<usize> = floor.wheelchair_places().filter(is_candidate).collect();
        places.sort_by_key(|place| far.seats[*place]);

        let around = |place: &usize| {
            // Leave other wheelchair spaces for other parties.
            let party = floor.accessible_group(*place);
            let is_eligible =
                |seat| seat == *place || party.contains(&seat) && !floor.is_wheelchair_place(seat);
            let free = |seat| self.is_free_ordinary(seat) || self.is_free(seat) && is_eligible(seat);
            SeatSearch::around_seat(*place, floor, categories, |seat| far.seats[seat], free)
        };
        let surveys: Vec<SeatSearch<'_>> = places.iter().map(around).collect();

        let best = |surveys: &[SeatSearch<'_>], relax| {
            surveys.iter().filter_map(|survey| survey.best_choice(count, relax)).min()
        };
        let together = best(&surveys, relax.min(Relaxation::Single));
        together.or_else(|| best(&surveys[..surveys.len().min(MAX_WHEELCHAIR_SPLIT_CANDIDATES)], relax))
    }

    /// Whether `count` seats might fit around the wheelchair space `place`.
    fn may_fit_around(&self, place: usize, count: usize, relax: Relaxation) -> bool {
        let row = self.geometry.row_of(place);
        let may = |row, relax| self.vacancy.row_capacity(row, true).may_fit(count, relax);
        may(row, Relaxation::Single)
            || relax == Relaxation::Split
                && (row.saturating_sub(1)..=row).any(|row| may(row, Relaxation::Split))
    }

    /// Finds the same number of free seats as close as possible to `seats`. It prefers the same category, unless that
    /// would take a wheelchair space that was not asked for.
    pub(crate) fn nearest_alternative(&self, seats: &[SeatIndex]) -> Option<Vec<SeatIndex>> {
        if seats.len() > MAX_BEST_SEATS {
            return None;
        }
        let far = self.geometry.distances_from_seats(seats, |seat| self.is_free(seat));
        let rows = self.vacancy.min_distance_per_row(self.geometry, &far);
        let far = Distances { seats: &far, rows: &rows };
        let best = |categories: &[u16]| {
            self.closest_choice(seats.len(), categories, Relaxation::Split, far).map(SeatChoice::into_seats)
        };
        let is_suitable =
            |found: &Vec<SeatIndex>| self.needs_wheelchair_space || self.count_wheelchair_spaces(found) == 0;

        let in_category = self.geometry.common_category(seats).and_then(|category| best(&[category]));
        let found = in_category.filter(is_suitable).or_else(|| best(&[]))?;

        // An alternative needs at least as many wheelchair spaces as were requested.
        let enough = !self.needs_wheelchair_space
            || self.count_wheelchair_spaces(&found) >= self.count_wheelchair_spaces(seats);
        enough.then_some(found)
    }

    /// The isolated seats that holding `seats` would leave in violation of the policy. Empty if every
    /// selection of that size would leave one.
    pub(crate) fn forbidden_single_seats(&self, seats: &[impl Seat]) -> Vec<u32> {
        if !self.rules.no_single_seat {
            return Vec::new();
        }

        let floor = self.geometry;
        let count = seats.len();
        let category = self.geometry.common_category(seats);
        let rows: BTreeSet<usize> = seats.iter().map(|seat| floor.row_of(seat.position())).collect();
        let survey = |row| {
            SeatSearch::over_range(
                floor,
                floor.seats_in_row(row),
                &[],
                |_| 0,
                |seat| self.is_free_ordinary(seat),
            )
        };
        let singles: Vec<u32> =
            rows.into_iter().flat_map(|row| survey(row).seats_left_isolated(seats)).collect();

        let another = || match self.needs_wheelchair_space {
            true => self.best_choice(count, category.as_slice(), Relaxation::Nothing).is_some(),
            false => SeatRequest {
                free_seats: self,
                seat_count: count,
                categories: category.as_slice(),
                pool: SeatPool::Ordinary,
            }
            .is_satisfiable_at(Relaxation::Nothing),
        };
        if singles.is_empty() || another() { singles } else { Vec::new() }
    }

    /// The number of seats that the requester can choose from.
    pub(crate) fn selectable_count(&self, categories: &[u16]) -> u32 {
        let floor = self.geometry;
        let is_eligible = |seat: &usize| match self.needs_wheelchair_space {
            true => self.is_free(*seat) && floor.is_wheelchair_or_companion(*seat),
            false => self.is_unrestricted_special(*seat),
        };
        if self.needs_wheelchair_space && !floor.wheelchair_places().any(|place| self.is_free(place)) {
            return 0;
        }
        let wanted = |seat: &usize| floor.is_in_any(categories, *seat);
        let reserved = floor.reserved().iter().filter(|seat| wanted(seat) && is_eligible(seat)).count();
        self.vacancy.free_ordinary_count(categories) + u32::try_from(reserved).unwrap_or(u32::MAX)
    }

    fn is_free(&self, seat: usize) -> bool {
        self.vacancy.is_free(seat)
    }

    pub(super) fn is_in_pool(&self, pool: SeatPool, seat: usize) -> bool {
        self.is_free_ordinary(seat)
            || match pool {
                SeatPool::Ordinary => false,
                SeatPool::AllButWheelchairSpaces => {
                    self.is_unrestricted_special(seat) && !self.geometry.is_wheelchair_place(seat)
                }
                SeatPool::All => self.is_unrestricted_special(seat),
            }
    }

    fn is_free_ordinary(&self, seat: usize) -> bool {
        self.vacancy.is_free_ordinary(self.geometry, seat)
    }

    /// Whether `seat` is a free wheelchair, companion or house seat that anyone may currently hold.
    fn is_unrestricted_special(&self, seat: usize) -> bool {
        !self.geometry.is_ordinary(seat)
            && self.is_free(seat)
            && self.rules.is_open_to_anyone(self.geometry, self.vacancy, seat)
    }

    fn count_wheelchair_spaces(&self, seats: &[SeatIndex]) -> usize {
        seats.iter().filter(|seat| self.geometry.is_wheelchair_place(seat.position())).count()
    }
}
