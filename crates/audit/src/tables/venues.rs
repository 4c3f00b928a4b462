//! Builds the tables of the demand for each venue, of the venues that visitors stated, and of their waits and calls.

use usher_events::demand::{Call, FanOutcome, VenueKey, Wait};

use super::ColumnType::{Text, Time, Whole, Yes};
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
        row.push(demand.seats_wanted.into());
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
    columns.extend([("venue_name", Text), ("seats_wanted", Whole)]);
    Table::with_added_columns(
        history,
        "venue_demand_v1",
        &columns,
        2,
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

/// Returns the cells `venue` and `venue_name`.
fn venue_cells(history: &History, venue: &VenueKey) -> [Cell; 2] {
    let id = venue.as_ref().and_then(|key| history.venue_id(key));
    [id.into(), history.halls.venue_name(id).into()]
}

pub(super) fn venue_waits_table(history: &History) -> Table<'_> {
    let row = move |visitor: &Visitor, wait: &Wait| {
        let [venue, venue_name] = venue_cells(history, &wait.venue);
        vec![
            wait.start.offset.into(),
            visitor.ticket.to_string().into(),
            venue,
            venue_name,
            i64::from(wait.party().seats).into(),
            wait.party().wheelchair.into(),
            wait.start.at.into(),
            wait.end.map(|(time, _)| time.at).into(),
            wait.end.map(|(_, outcome)| outcome.name()).into(),
        ]
    };

    let columns = &[
        ("wait", Whole),
        ("ticket", Text),
        ("venue", Text),
        ("venue_name", Text),
        ("seats", Whole),
        ("wheelchair", Yes),
        ("started_at", Time),
        ("ended_at", Time),
        ("outcome", Text),
    ];
    let rows =
        history.waits().flat_map(move |(visitor, own)| own.waits.iter().map(move |it| row(visitor, it)));
    Table::new(history, "venue_waits_v1", columns, rows)
}

pub(super) fn venue_calls_table(history: &History) -> Table<'_> {
    let row = move |visitor: &Visitor, call: &Call| {
        let [venue, venue_name] = venue_cells(history, &call.venue);
        vec![
            call.wait.into(),
            visitor.ticket.to_string().into(),
            i64::from(call.number).into(),
            venue,
            venue_name,
            call.showing.as_str().into(),
            i64::from(call.party.seats).into(),
            call.party.wheelchair.into(),
            call.start.at.into(),
            call.enter_by.into(),
            call.end.map(|(time, _)| time.at).into(),
            call.end.map(|(_, outcome)| outcome.as_str()).into(),
        ]
    };

    let columns = &[
        ("wait", Whole),
        ("ticket", Text),
        ("number", Whole),
        ("venue", Text),
        ("venue_name", Text),
        ("showing", Text),
        ("seats", Whole),
        ("wheelchair", Yes),
        ("called_at", Time),
        ("enter_by", Time),
        ("ended_at", Time),
        ("outcome", Text),
    ];
    let rows =
        history.waits().flat_map(move |(visitor, own)| own.calls.iter().map(move |it| row(visitor, it)));
    Table::new(history, "venue_calls_v1", columns, rows)
}
