//! Builds the table of the demand for each venue, and that of the venues that visitors stated.

use usher_events::demand::FanOutcome;

use super::ColumnType::{Text, Time, Whole};
use super::{Cell, Row, Table};
use crate::history::{History, VenueTotals, Visitor};

pub(super) fn venue_demand_table(history: &History) -> Table<'_> {
    let row = |VenueTotals { demand, seats, seats_booked, .. }| {
        let parts = FanOutcome::ALL.map(|outcome| demand.fans(outcome));
        let mut row: Row = vec![
            demand.name.clone().into(),
            demand.region.clone().into(),
            seats.into(),
            seats_booked.into(),
            demand.sold_out_at.into(),
            parts.iter().sum::<i64>().into(),
        ];
        row.extend(parts.map(Cell::from));
        row
    };

    let mut columns = vec![
        ("venue", Text),
        ("region", Text),
        ("seats", Whole),
        ("seats_booked", Whole),
        ("sold_out_at", Time),
        ("fans", Whole),
    ];
    columns.extend(FanOutcome::ALL.map(|outcome| (outcome.name(), Whole)));
    Table::new(history, "venue_demand_v1", &columns, history.venue_totals().into_iter().map(row))
}

pub(super) fn visitor_venues_table(history: &History) -> Table<'_> {
    let row = move |visitor: &Visitor| {
        let fan = history.fan(visitor)?;
        let venue = fan.venue();

        (venue.is_some() || fan.asked_to_wait_at().is_some()).then(|| {
            vec![
                visitor.ticket.to_string().into(),
                venue.and_then(|key| history.venue_name(&key)).into(),
                fan.outcome().name().into(),
                fan.asked_to_wait_at().into(),
            ]
        })
    };

    let columns = &[("ticket", Text), ("venue", Text), ("outcome", Text), ("asked_to_wait_at", Time)];
    Table::new(history, "visitor_venues_v1", columns, history.visitors.iter().filter_map(row))
}
