//! Draws halls as SVG from their seating plans. Adjacent seats are 25 units apart, which corresponds to the
//! font size.

use maud::{Markup, html};

use super::plot::format_coordinate;
use crate::halls::Hall;

/// Distance between adjacent seats, in SVG units.
const SEAT_SPACING: f64 = 25.0;

/// The position of each seat of a hall, and the size of the drawing.
pub(super) struct HallDrawing {
    pub(super) positions: Vec<(f64, f64)>,
    pub(super) width: f64,
    pub(super) height: f64,
}

fn median(mut values: Vec<f64>) -> Option<f64> {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied()
}

impl HallDrawing {
    pub(super) fn new(hall: &Hall) -> Self {
        let mut rows: Vec<Vec<(f64, f64)>> = Vec::new();
        for zone in hall.plan.iter().flat_map(|plan| &plan.seating.zones) {
            for row in &zone.rows {
                let at = (zone.position.x + row.position.x, zone.position.y + row.position.y);
                rows.push(
                    row.seats.iter().map(|seat| (at.0 + seat.position.x, at.1 + seat.position.y)).collect(),
                );
            }
        }

        let apart = |row: &Vec<(f64, f64)>| {
            row.windows(2)
                .map(|pair| (pair[1].0 - pair[0].0).hypot(pair[1].1 - pair[0].1))
                .collect::<Vec<_>>()
        };
        let apart = median(rows.iter().flat_map(apart).filter(|apart| *apart > 0.0).collect());
        let mut positions: Vec<(f64, f64)> = match apart {
            Some(apart) => rows
                .into_iter()
                .flatten()
                .map(|(x, y)| (x / apart * SEAT_SPACING, y / apart * SEAT_SPACING))
                .collect(),
            // The plan has no seat coordinates, so lay out its rows as a grid.
            None => (0_u32..)
                .zip(&rows)
                .flat_map(|(row, seats)| {
                    (0_u32..)
                        .zip(seats)
                        .map(move |(seat, _)| (f64::from(seat) * SEAT_SPACING, f64::from(row) * SEAT_SPACING))
                })
                .collect(),
        };

        let min_of = |values: &mut dyn Iterator<Item = f64>| values.fold(f64::INFINITY, f64::min);
        let left = min_of(&mut positions.iter().map(|place| place.0));
        let top = min_of(&mut positions.iter().map(|place| place.1));
        for (x, y) in &mut positions {
            (*x, *y) = (*x - left + SEAT_SPACING / 2.0, *y - top + SEAT_SPACING / 2.0);
        }

        let max_of = |values: &mut dyn Iterator<Item = f64>| values.fold(0.0, f64::max) + SEAT_SPACING / 2.0;
        let width = max_of(&mut positions.iter().map(|place| place.0));
        let height = max_of(&mut positions.iter().map(|place| place.1));
        Self { positions, width, height }
    }

    /// Wraps `shapes` in an SVG element of the hall's size.
    pub(super) fn svg(&self, label: &str, shapes: Markup) -> Markup {
        html! {
            svg width={ (format_coordinate(self.width / SEAT_SPACING)) "em" } height={ (format_coordinate(self.height / SEAT_SPACING)) "em" }
                viewBox={ "0 0 " (format_coordinate(self.width)) " " (format_coordinate(self.height)) }
                role="img" aria-label=(label) {
                (shapes)
            }
        }
    }

    /// Draws an SVG circle around a seat.
    pub(super) fn circle(&self, class: &str, seat: u32, radius: u32) -> Markup {
        html! {
            @if let Some((x, y)) = self.positions.get(seat as usize) {
                circle class=(class) cx=(format_coordinate(*x)) cy=(format_coordinate(*y)) r=(radius) {}
            }
        }
    }

    /// Appends to the SVG `path` one horizontal bar for each run of adjacent seats.
    pub(super) fn append_bars(&self, seats: &[u32], path: &mut String) {
        let mut positions: Vec<(f64, f64)> =
            seats.iter().filter_map(|seat| self.positions.get(*seat as usize).copied()).collect();
        positions.sort_by(|one, other| one.1.total_cmp(&other.1).then(one.0.total_cmp(&other.0)));
        let mut bar: Option<(f64, f64, f64)> = None;
        for (x, y) in positions {
            bar = match bar {
                Some((begin, last, line)) if (line - y).abs() < 1.0 && x - last < SEAT_SPACING * 1.2 => {
                    Some((begin, x, line))
                }
                before => {
                    before.into_iter().for_each(|bar| append_bar(bar, path));
                    Some((x, x, y))
                }
            };
        }
        bar.into_iter().for_each(|bar| append_bar(bar, path));
    }

    /// Returns an SVG path with a separate square for each seat.
    pub(super) fn squares_path(&self, seats: impl Iterator<Item = u32>) -> String {
        let mut path = String::new();
        seats.for_each(|seat| self.append_bars(&[seat], &mut path));
        path
    }

    /// Returns an SVG path with a small box for each house seat and a cross for each blocked seat.
    pub(super) fn unavailable_seats_path(&self, house_seats: &[u32], blocked: &[u32]) -> String {
        let mut path = String::new();
        for (x, y) in house_seats.iter().filter_map(|seat| self.positions.get(*seat as usize)) {
            path.push_str(&format!("M{} {}h9v9h-9z", format_coordinate(x - 4.5), format_coordinate(y - 4.5)));
        }
        for (x, y) in blocked.iter().filter_map(|seat| self.positions.get(*seat as usize)) {
            path.push_str(&format!(
                "M{} {}l9 9m0-9l-9 9",
                format_coordinate(x - 4.5),
                format_coordinate(y - 4.5)
            ));
        }
        path
    }
}

fn append_bar((begin, end, y): (f64, f64, f64), path: &mut String) {
    let width = format_coordinate(end - begin + 13.0);
    path.push_str(&format!(
        "M{} {}h{width}v13h-{width}z",
        format_coordinate(begin - 6.5),
        format_coordinate(y - 6.5)
    ));
}
