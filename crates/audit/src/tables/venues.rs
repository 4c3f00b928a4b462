//! Builds the table of the demand for each venue, and that of the venues that visitors stated.

use usher_events::demand::FanOutcome;

use super::ColumnType::{Text, Time, Whole};
use super::{Cell, Row, Table};
use crate::history::{History, VenueTotals, Visitor};

pub(super) fn venue_demand_table(history: &History) -> Table<'_> {
    let row = move |VenueTotals { demand, seats, seats_booked, .. }| {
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
        row.push(history.halls.venue_name(demand.name.as_deref()).into());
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
    columns.push(("venue_name", Text));
    Table::with_added_columns(
        history,
        "venue_demand_v1",
        &columns,
        1,
        history.venue_totals().into_iter().map(row),
    )
}

pub(super) fn visitor_venues_table(history: &History) -> Table<'_> {
    let row = move |visitor: &Visitor| {
        let fan = history.fan(visitor)?;
        let venue = fan.venue();
        let id = venue.as_ref().and_then(|key| history.venue_id(key));

        (venue.is_some() || fan.asked_to_wait_at().is_some()).then(|| {
            vec![
                visitor.ticket.to_string().into(),
                id.into(),
                fan.outcome().name().into(),
                fan.asked_to_wait_at().into(),
                history.halls.venue_name(id).into(),
            ]
        })
    };

    let columns = &[
        ("ticket", Text),
        ("venue", Text),
        ("outcome", Text),
        ("asked_to_wait_at", Time),
        ("venue_name", Text),
    ];
    Table::with_added_columns(
        history,
        "visitor_venues_v1",
        columns,
        1,
        history.visitors.iter().filter_map(row),
    )
}
