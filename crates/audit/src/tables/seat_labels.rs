//! Looks up the labels of seats, and builds the table of every showing's seats.

use std::collections::HashMap;

use usher_events::ids::{PlanName, SeatId};
use usher_events::plan::{Names, SeatLabel};

use super::ColumnType::{Text, Whole};
use super::{Cell, Row, Table};
use crate::halls::{Halls, ShowingState};
use crate::history::History;

/// The seat labels of the plans that showings use.
pub(super) struct SeatLabels<'a>(HashMap<&'a PlanName, Names>);

impl<'a> SeatLabels<'a> {
    pub(super) fn new(halls: &'a Halls) -> Self {
        let mut names = HashMap::new();
        for shown in &halls.showings {
            if let Some(plan) = &shown.hall.plan {
                names.entry(&shown.showing.plan).or_insert_with(|| Names::from_plan(plan));
            }
        }
        Self(names)
    }

    /// Returns a seat's label and its price in the showing's current plan.
    pub(super) fn get(&self, shown: &ShowingState, seat: &SeatId) -> Option<SeatLabel> {
        self.0.get(&shown.showing.plan)?.label(shown.hall.find(seat)? as usize, seat.clone())
    }
}

/// Returns the cells for the columns `seat`, `zone`, `row`, `number` and `category`.
pub(super) fn label_cells(label: SeatLabel) -> [Cell; 5] {
    [
        label.seat.as_str().into(),
        label.zone.into(),
        label.row_label.unwrap_or(label.row).into(),
        label.seat_label.unwrap_or(label.number).into(),
        label.category.into(),
    ]
}

pub(super) fn seats_table(history: &History) -> Table<'_> {
    let labels = SeatLabels::new(&history.halls);
    let row = move |(shown, (index, seat)): (&ShowingState, (u32, &SeatId))| {
        let price = shown.hall.price(index, &shown.showing.prices);
        let mut row: Row = vec![shown.showing.showing.as_str().into()];
        row.extend(label_cells(labels.get(shown, seat)?));
        row.extend([
            price.as_ref().map(|price| price.amount).into(),
            price.map(|price| price.currency).into(),
        ]);
        Some(row)
    };

    let showings = history.halls.showings.iter();
    let seats = showings.flat_map(|shown| std::iter::repeat(shown).zip((0..).zip(&shown.hall.seats)));

    let columns = &[
        ("showing", Text),
        ("seat", Text),
        ("zone", Text),
        ("row", Text),
        ("number", Text),
        ("category", Text),
        ("amount", Whole),
        ("currency", Text),
    ];
    Table::new(history, "seats_v1", columns, seats.filter_map(row))
}
