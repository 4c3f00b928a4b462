//! Halls as the plan draws them: a seat is 25 units from the next one, which is
//! the size of the letters.

use maud::{Markup, html};

use super::plot::number;
use crate::halls::Hall;

/// From one seat to the next.
const SEAT: f64 = 25.0;

/// Where each seat of a hall is.
pub(super) struct Drawing {
    pub(super) places: Vec<(f64, f64)>,
    pub(super) width: f64,
    pub(super) height: f64,
}

fn middle(mut values: Vec<f64>) -> Option<f64> {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied()
}

impl Drawing {
    pub(super) fn of(hall: &Hall) -> Self {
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
        let apart = middle(rows.iter().flat_map(apart).filter(|apart| *apart > 0.0).collect());
        let mut places: Vec<(f64, f64)> = match apart {
            Some(apart) => {
                rows.into_iter().flatten().map(|(x, y)| (x / apart * SEAT, y / apart * SEAT)).collect()
            }
            // A plan that says nothing of places: row after row.
            None => (0_u32..)
                .zip(&rows)
                .flat_map(|(row, seats)| {
                    (0_u32..).zip(seats).map(move |(seat, _)| (f64::from(seat) * SEAT, f64::from(row) * SEAT))
                })
                .collect(),
        };
        let least = |values: &mut dyn Iterator<Item = f64>| values.fold(f64::INFINITY, f64::min);
        let left = least(&mut places.iter().map(|place| place.0));
        let top = least(&mut places.iter().map(|place| place.1));
        for (x, y) in &mut places {
            (*x, *y) = (*x - left + SEAT / 2.0, *y - top + SEAT / 2.0);
        }
        let most = |values: &mut dyn Iterator<Item = f64>| values.fold(0.0, f64::max) + SEAT / 2.0;
        let width = most(&mut places.iter().map(|place| place.0));
        let height = most(&mut places.iter().map(|place| place.1));
        Self { places, width, height }
    }

    /// The hall with these shapes in it.
    pub(super) fn svg(&self, label: &str, shapes: Markup) -> Markup {
        html! {
            svg width={ (number(self.width / SEAT)) "em" } height={ (number(self.height / SEAT)) "em" }
                viewBox={ "0 0 " (number(self.width)) " " (number(self.height)) }
                role="img" aria-label=(label) {
                (shapes)
            }
        }
    }

    /// A circle around a seat.
    pub(super) fn circle(&self, class: &str, seat: u32, radius: u32) -> Markup {
        html! {
            @if let Some((x, y)) = self.places.get(seat as usize) {
                circle class=(class) cx=(number(*x)) cy=(number(*y)) r=(radius) {}
            }
        }
    }

    /// A bar over seats beside each other, and another one where there is a gap.
    pub(super) fn bars(&self, seats: &[u32], path: &mut String) {
        let mut places: Vec<(f64, f64)> =
            seats.iter().filter_map(|seat| self.places.get(*seat as usize).copied()).collect();
        places.sort_by(|one, other| one.1.total_cmp(&other.1).then(one.0.total_cmp(&other.0)));
        let mut bar: Option<(f64, f64, f64)> = None;
        for (x, y) in places {
            bar = match bar {
                Some((begin, last, line)) if (line - y).abs() < 1.0 && x - last < SEAT * 1.2 => {
                    Some((begin, x, line))
                }
                before => {
                    before.into_iter().for_each(|bar| draw(bar, path));
                    Some((x, x, y))
                }
            };
        }
        bar.into_iter().for_each(|bar| draw(bar, path));
    }

    /// Small boxes for seats that the house keeps, and crosses for those that are not sold.
    pub(super) fn off(&self, kept: &[u32], blocked: &[u32]) -> String {
        let mut path = String::new();
        for (x, y) in kept.iter().filter_map(|seat| self.places.get(*seat as usize)) {
            path.push_str(&format!("M{} {}h9v9h-9z", number(x - 4.5), number(y - 4.5)));
        }
        for (x, y) in blocked.iter().filter_map(|seat| self.places.get(*seat as usize)) {
            path.push_str(&format!("M{} {}l9 9m0-9l-9 9", number(x - 4.5), number(y - 4.5)));
        }
        path
    }
}

fn draw((begin, end, y): (f64, f64, f64), path: &mut String) {
    let width = number(end - begin + 13.0);
    path.push_str(&format!("M{} {}h{width}v13h-{width}z", number(begin - 6.5), number(y - 6.5)));
}
