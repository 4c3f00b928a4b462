//! The hall geometry that automatic seat selection needs.

use std::num::NonZeroU32;
use std::ops::Range;

use serde::{Deserialize, Serialize};
use usher_events::plan::{Front, Plan, Point, Row, SeatKind, Zone};
use usher_events::text;

use super::Seat;

/// The normalized distance of the seat that is farthest from the hall's ideal viewing spot.
pub(super) const MAX_DISTANCE: u16 = 10_000;
/// A gap counts as an aisle if it exceeds the zone's median seat gap by this factor.
const AISLE_GAP_FACTOR: f64 = 1.5;
/// A seat counts as behind another only if they are at most this many row spacings apart.
const MAX_BEHIND_DISTANCE_FACTOR: f64 = 1.25;

/// The positions and adjacency of a hall's seats, in plan order, at 24 bytes per seat.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct SeatGeometry {
    spots: Vec<SeatPosition>,
    /// Each seat's distance from the ideal viewing spot (the focal point), up to [`MAX_DISTANCE`].
    far: Vec<u16>,
    /// The index of each row's first seat, in plan order.
    rows: Vec<u32>,
    /// Each row's category, if all its seats share one.
    row_categories: Vec<Option<u16>>,
    /// The indexes of the wheelchair, companion and house seats.
    reserved: Vec<usize>,
    categories: Vec<String>,
}

/// One seat's coordinates, neighbours, category and kind.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct SeatPosition {
    x: f32,
    y: f32,
    /// The seat behind this one in the zone's next row. It is never seat 0, hence `NonZeroU32`.
    behind: Option<NonZeroU32>,
    category: u16,
    /// Whether the previous seat in the plan is adjacent to this one.
    beside: bool,
    kind: Option<SeatKind>,
}

impl SeatGeometry {
    pub(crate) fn new(plan: &Plan) -> Self {
        let categories: Vec<String> =
            plan.seating.categories.iter().map(|category| category.name.clone()).collect();
        let spots = Vec::new();
        let rows = Vec::new();
        let far = Vec::new();
        let row_categories = Vec::new();
        let reserved = Vec::new();
        let mut floor = Self { spots, far, rows, row_categories, reserved, categories };
        let is_drawn = has_positions(plan);
        for zone in &plan.seating.zones {
            floor.add_zone(zone, plan, is_drawn);
        }
        floor.compute_focal_distances(plan.front());
        floor.row_categories =
            (0..floor.rows()).map(|row| floor.shared_category(floor.seats_in_row(row))).collect();
        floor.reserved = (0..floor.len()).filter(|seat| !floor.is_ordinary(*seat)).collect();
        floor
    }

    fn add_zone(&mut self, zone: &Zone, plan: &Plan, is_drawn: bool) {
        let first = self.rows.len();
        let places = |(r, row)| if is_drawn { seat_points(zone, row) } else { grid_points(first + r, row) };
        let rows: Vec<Vec<Point>> = zone.rows.iter().enumerate().map(places).collect();
        let aisle = AISLE_GAP_FACTOR * median_gap(&rows);

        for (r, row) in zone.rows.iter().enumerate() {
            let places = &rows[r];
            if !places.is_empty() {
                self.rows.extend(u32::try_from(self.spots.len()));
            }

            let behind = seats_behind(places, rows.get(r + 1).map(Vec::as_slice).unwrap_or_default());
            let first_behind = self.spots.len() + places.len();
            for (i, seat) in row.seats.iter().enumerate() {
                let Point { x, y } = places[i];
                let category = self.categories.iter().position(|known| *known == seat.category);
                self.spots.push(SeatPosition {
                    x: x as f32,
                    y: y as f32,
                    behind: behind[i].and_then(|at| nonzero_seat_index(first_behind + at)),
                    category: category.and_then(|at| u16::try_from(at).ok()).unwrap_or(u16::MAX),
                    beside: i > 0 && distance(places[i - 1], places[i]) <= aisle,
                    kind: plan.details.kinds.get(&seat.seat_guid).copied(),
                });
            }
        }
    }

    /// Computes each seat's distance from the focal point, which is centred and two thirds of the way back.
    /// Restricted-view seats get the maximum distance.
    fn compute_focal_distances(&mut self, front: Option<Front>) {
        let (left, right) = min_and_max(self.spots.iter().map(|spot| spot.x));
        let (top, bottom) = min_and_max(self.spots.iter().map(|spot| spot.y));
        let front = front.unwrap_or_else(|| {
            // Assume that the first row is at the front.
            let row = |row: Option<&u32>| row.map(|seat| self.spots[*seat as usize].y);
            if row(self.rows.first()) <= row(self.rows.last()) { Front::Top } else { Front::Bottom }
        });
        let back = |front: f64, back: f64| front + (back - front) * 2.0 / 3.0;
        let (x, y) = ((left + right) / 2.0, (top + bottom) / 2.0);
        let focal = match front {
            Front::Top => Point { x, y: back(top, bottom) },
            Front::Bottom => Point { x, y: back(bottom, top) },
            Front::Left => Point { x: back(left, right), y },
            Front::Right => Point { x: back(right, left), y },
            Front::Middle => Point { x, y },
        };
        self.far = self.scaled_distances_from(focal, |_| true);
        for (spot, far) in self.spots.iter().zip(&mut self.far) {
            if spot.kind == Some(SeatKind::RestrictedView) {
                *far = MAX_DISTANCE;
            }
        }
    }

    /// Each seat's distance from the point `from`, scaled so that the farthest seat is at [`MAX_DISTANCE`].
    /// Seats that `is_relevant` rejects get the maximum.
    fn scaled_distances_from(&self, from: Point, is_relevant: impl Fn(usize) -> bool) -> Vec<u16> {
        let squares = self.spots.iter().map(|spot| distance_squared(from, spot.point()));
        let farthest = squares.fold(0.0, f64::max).sqrt().max(f64::MIN_POSITIVE);
        let far = |(seat, spot): (usize, &SeatPosition)| match is_relevant(seat) {
            true => (distance(from, spot.point()) / farthest * f64::from(MAX_DISTANCE)).round() as u16,
            false => MAX_DISTANCE,
        };
        self.spots.iter().enumerate().map(far).collect()
    }

    pub(super) fn len(&self) -> usize {
        self.spots.len()
    }

    /// Each seat's distance from the hall's ideal viewing spot.
    pub(super) fn far(&self) -> &[u16] {
        &self.far
    }

    /// The number of rows.
    pub(super) fn rows(&self) -> usize {
        self.rows.len()
    }

    /// The index range of a row's seats. Within a zone, `row + 1` is the row behind.
    pub(super) fn seats_in_row(&self, row: usize) -> Range<usize> {
        let end = self.rows.get(row + 1).map_or(self.len(), |first| *first as usize);
        self.rows[row] as usize..end
    }

    /// The row of a seat.
    pub(super) fn row_of(&self, seat: usize) -> usize {
        self.rows.partition_point(|first| *first as usize <= seat) - 1
    }

    /// Whether a row may have seats of a category.
    pub(super) fn row_may_have_any(&self, row: usize, categories: &[u16]) -> bool {
        categories.is_empty() || self.row_categories[row].is_none_or(|all| categories.contains(&all))
    }

    /// Groups the free seats in `seats` into runs of adjacent ones.
    pub(super) fn free_runs(
        &self,
        seats: Range<usize>,
        is_free: impl Fn(usize) -> bool,
    ) -> Vec<Range<usize>> {
        let mut runs: Vec<Range<usize>> = Vec::new();
        for seat in seats.filter(|seat| is_free(*seat)) {
            match runs.last_mut() {
                Some(run) if run.end == seat && self.beside(seat) => run.end += 1,
                _ => runs.push(seat..seat + 1),
            }
        }
        runs
    }

    /// Whether a seat and the one before it in the plan are neighbours.
    pub(super) fn beside(&self, seat: usize) -> bool {
        self.spots[seat].beside
    }

    /// The seat behind `seat` in the next row, if any.
    pub(super) fn behind(&self, seat: usize) -> Option<usize> {
        self.spots[seat].behind.map(|behind| behind.get() as usize)
    }

    /// Looks up a price category's index by name.
    pub(crate) fn category_index(&self, name: &str) -> Option<u16> {
        let known = self.categories.iter().position(|known| text::eq_normalized(known, name));
        known.and_then(|at| u16::try_from(at).ok())
    }

    /// The indexes of the price categories whose names satisfy `is_wanted`.
    pub(crate) fn categories_where(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<u16> {
        (0..).zip(&self.categories).filter(|(_, name)| is_wanted(name)).map(|(index, _)| index).collect()
    }

    /// Whether `seat` is in one of `categories`. An empty list means any.
    pub(super) fn is_in_any(&self, categories: &[u16], seat: usize) -> bool {
        categories.is_empty() || categories.contains(&self.category_of(seat))
    }

    /// The number of price categories.
    pub(super) fn categories(&self) -> usize {
        self.categories.len()
    }

    pub(super) fn category_of(&self, seat: usize) -> u16 {
        self.spots[seat].category
    }

    /// The category that all `seats` share, if any.
    pub(super) fn common_category(&self, seats: &[impl Seat]) -> Option<u16> {
        self.shared_category(seats.iter().map(|seat| seat.position()))
    }

    fn shared_category(&self, seats: impl Iterator<Item = usize>) -> Option<u16> {
        let mut categories = seats.map(|seat| self.category_of(seat));
        let first = categories.next()?;
        categories.all(|category| category == first).then_some(first)
    }

    /// Each seat's distance from the centre of `seats`. Seats that `is_relevant` rejects get the maximum.
    pub(super) fn distances_from_seats(
        &self,
        seats: &[impl Seat],
        is_relevant: impl Fn(usize) -> bool,
    ) -> Vec<u16> {
        let count = seats.len().max(1) as f64;
        let places = || seats.iter().map(|seat| self.spots[seat.position()].point());
        let (x, y) = (places().map(|at| at.x).sum::<f64>(), places().map(|at| at.y).sum::<f64>());
        self.scaled_distances_from(Point { x: x / count, y: y / count }, is_relevant)
    }

    pub(super) fn seat_kind(&self, seat: usize) -> Option<SeatKind> {
        self.spots[seat].kind
    }

    /// Whether a seat is not a wheelchair, companion or house seat.
    pub(super) fn is_ordinary(&self, seat: usize) -> bool {
        !self.is_wheelchair_or_companion(seat) && !self.is_house_seat(seat)
    }

    pub(crate) fn is_house_seat(&self, seat: usize) -> bool {
        self.seat_kind(seat) == Some(SeatKind::House)
    }

    /// The seats in the row of `seat` and in the rows directly before and after it.
    pub(super) fn nearby_rows(&self, seat: usize) -> Range<usize> {
        let row = self.row_of(seat);
        self.seats_in_row(row.saturating_sub(1)).start..self.seats_in_row((row + 1).min(self.rows() - 1)).end
    }

    /// The indexes of the wheelchair, companion and house seats.
    pub(super) fn reserved(&self) -> &[usize] {
        &self.reserved
    }

    pub(super) fn wheelchair_places(&self) -> impl Iterator<Item = usize> {
        self.reserved.iter().copied().filter(|seat| self.is_wheelchair_place(*seat))
    }

    pub(super) fn is_wheelchair_place(&self, seat: usize) -> bool {
        self.seat_kind(seat) == Some(SeatKind::Wheelchair)
    }

    /// Whether a seat is a wheelchair space or a companion seat.
    pub(crate) fn is_wheelchair_or_companion(&self, seat: usize) -> bool {
        matches!(self.seat_kind(seat), Some(SeatKind::Wheelchair | SeatKind::Companion))
    }

    /// The run of adjacent wheelchair and companion seats that contains `seat`. A companion seat belongs to a
    /// wheelchair space in the same run.
    pub(super) fn accessible_group(&self, seat: usize) -> Range<usize> {
        let before =
            (0..seat).rev().take_while(|at| self.beside(at + 1) && self.is_wheelchair_or_companion(*at));
        let after =
            (seat + 1..self.len()).take_while(|at| self.beside(*at) && self.is_wheelchair_or_companion(*at));
        seat - before.count()..seat + 1 + after.count()
    }
}

impl SeatPosition {
    fn point(&self) -> Point {
        Point { x: f64::from(self.x), y: f64::from(self.y) }
    }
}

fn seat_points(zone: &Zone, row: &Row) -> Vec<Point> {
    let (x, y) = (zone.position.x + row.position.x, zone.position.y + row.position.y);
    row.seats.iter().map(|seat| Point { x: x + seat.position.x, y: y + seat.position.y }).collect()
}

/// Whether the plan gives its seats distinct positions.
fn has_positions(plan: &Plan) -> bool {
    let rows = plan.seating.zones.iter().flat_map(|zone| zone.rows.iter().map(|row| seat_points(zone, row)));
    let places: Vec<Point> = rows.flatten().collect();
    places.windows(2).any(|pair| pair[0] != pair[1])
}

/// Lays out a row on a regular grid, as the seat map does for plans without positions.
fn grid_points(r: usize, row: &Row) -> Vec<Point> {
    (0..row.seats.len()).map(|s| Point { x: s as f64, y: r as f64 }).collect()
}

/// The median gap between consecutive seats. Most neighbours have no aisle between them, so this is the
/// normal spacing in any drawing unit.
fn median_gap(rows: &[Vec<Point>]) -> f64 {
    let gaps = rows.iter().flat_map(|row| row.windows(2).map(|pair| distance(pair[0], pair[1])));
    let mut gaps: Vec<f64> = gaps.collect();
    gaps.sort_unstable_by(f64::total_cmp);
    gaps.get(gaps.len().saturating_sub(1) / 2).copied().unwrap_or_default()
}

/// For each seat in `row`, finds the seat behind it in `next`. Both rows are walked together to avoid
/// quadratic time.
fn seats_behind(row: &[Point], next: &[Point]) -> Vec<Option<usize>> {
    if next.is_empty() {
        return vec![None; row.len()];
    }
    let mut at = 0;
    let mut nearest = Vec::with_capacity(row.len());
    for seat in row {
        let far = |at: usize| distance(*seat, next[at]);
        while at + 1 < next.len() && far(at + 1) < far(at) {
            at += 1;
        }
        while at > 0 && far(at - 1) < far(at) {
            at -= 1;
        }
        nearest.push((at, far(at)));
        at = (at + 1).min(next.len() - 1);
    }
    let apart = nearest.iter().map(|(_, far)| *far).fold(f64::INFINITY, f64::min);
    nearest.iter().map(|(at, far)| (*far <= apart * MAX_BEHIND_DISTANCE_FACTOR).then_some(*at)).collect()
}

fn nonzero_seat_index(seat: usize) -> Option<NonZeroU32> {
    NonZeroU32::new(u32::try_from(seat).ok()?)
}

fn min_and_max(along: impl Iterator<Item = f32>) -> (f64, f64) {
    let (min, max) = along.fold((f32::MAX, f32::MIN), |(min, max), at| (min.min(at), max.max(at)));
    (f64::from(min), f64::from(max))
}

fn distance(a: Point, b: Point) -> f64 {
    distance_squared(a, b).sqrt()
}

fn distance_squared(a: Point, b: Point) -> f64 {
    let (x, y) = (a.x - b.x, a.y - b.y);
    x * x + y * y
}
