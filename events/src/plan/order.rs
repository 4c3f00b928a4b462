//! Sorts a row's seats by position, because neighbours in a row's list count as adjacent seats.

use super::{Point, Seat};

/// A row is sorted only if the path through its sorted seats is shorter than this fraction of the original
/// path. This leaves seats around a table unsorted.
const MAX_SORTED_PATH_RATIO: f64 = 0.8;

fn path_length(places: &[Point]) -> f64 {
    places.windows(2).map(|pair| (pair[0].x - pair[1].x).hypot(pair[0].y - pair[1].y)).sum()
}

/// Sorts a row's seats by position if they are listed out of order, e.g. when odd numbers are on the left and
/// even ones on the right.
pub(super) fn sort_by_position(seats: &mut [Seat]) {
    let listed: Vec<Point> = seats.iter().map(|seat| seat.position).collect();
    let extent = |of: fn(&Point) -> f64| {
        listed.iter().map(of).fold(f64::MIN, f64::max) - listed.iter().map(of).fold(f64::MAX, f64::min)
    };
    let along: fn(&Point) -> f64 = if extent(|at| at.x) >= extent(|at| at.y) { |at| at.x } else { |at| at.y };
    let mut sorted = listed.clone();
    sorted.sort_by(|a, b| along(a).total_cmp(&along(b)));
    if path_length(&sorted) < MAX_SORTED_PATH_RATIO * path_length(&listed) {
        seats.sort_by(|a, b| along(&a.position).total_cmp(&along(&b.position)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::SeatId;

    fn sorted_seat_numbers(places: &[(i32, i32)]) -> Vec<u32> {
        let seat = |(number, (x, y)): (u32, &(i32, i32))| Seat {
            seat_guid: SeatId::new(&number.to_string()).unwrap(),
            seat_number: number.to_string(),
            position: Point { x: f64::from(*x), y: f64::from(*y) },
            category: String::new(),
        };
        let mut seats: Vec<_> = (1..).zip(places).map(seat).collect();
        sort_by_position(&mut seats);
        seats.iter().map(|seat| seat.seat_number.parse().unwrap()).collect()
    }

    #[test]
    fn a_row_numbered_outwards_from_its_middle_is_sorted_by_position() {
        assert_eq!(
            sorted_seat_numbers(&[(2, 0), (3, 0), (1, 0), (4, 0), (0, 0), (5, 0)]),
            [5, 3, 1, 2, 4, 6]
        );
        assert_eq!(sorted_seat_numbers(&[(0, 1), (0, 2), (0, 0), (0, 3)]), [3, 1, 2, 4]);
    }

    #[test]
    fn tables_reversed_rows_and_rows_without_positions_keep_their_order() {
        assert_eq!(
            sorted_seat_numbers(&[(2, 0), (1, 2), (-1, 2), (-2, 0), (-1, -2), (1, -2)]),
            [1, 2, 3, 4, 5, 6]
        );
        assert_eq!(sorted_seat_numbers(&[(2, 0), (1, 0), (0, 0)]), [1, 2, 3]);
        assert_eq!(sorted_seat_numbers(&[(0, 0); 3]), [1, 2, 3]);
    }
}
