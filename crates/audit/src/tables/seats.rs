//! Builds the tables of holds, and of the demand for each seat.

use std::collections::BTreeMap;

use usher_events::ids::{HoldId, SeatId, Ticket};
use usher_events::time::Timestamp;

use super::ColumnType::{Decimal, List, Text, Time, Whole};
use super::bookings::hold_cells;
use super::{Cell, Row, Table, TableSource, ms_to_seconds};
use crate::formatting::api_name;
use crate::history::{Booking, History, Hold, HoldEnd};

/// Returns each hold with its index and its booking. A hold has at most one booking.
fn holds_with_bookings(history: &History) -> impl Iterator<Item = (u32, &Hold, Option<&Booking>)> {
    let bookings: BTreeMap<u32, &Booking> =
        history.sales.bookings.iter().map(|booking| (booking.hold, booking)).collect();
    (0..).zip(&history.sales.holds).map(move |(index, hold)| (index, hold, bookings.get(&index).copied()))
}

fn hold_outcome(hold: &Hold, booking: Option<&Booking>) -> &'static str {
    match (booking, hold.ended) {
        (Some(booking), _) if booking.late => "booked_late",
        (Some(_), _) | (_, Some((_, HoldEnd::Booked))) => "booked",
        (_, Some((_, HoldEnd::Expired))) => "expired",
        (_, Some((_, HoldEnd::Released))) => "released",
        (_, None) => "live",
    }
}

/// Returns the cells for the columns `ended_at` and `duration_s`.
fn hold_end_cells(hold: &Hold, booking: Option<&Booking>) -> [Cell; 2] {
    let ended = booking.map(|booking| booking.when.at).or(hold.ended.map(|(moment, _)| moment.at));
    [ended.into(), ended.map(|ended| ms_to_seconds(ended.ms_since(hold.created_at().at))).into()]
}

pub(super) fn hold_counts_table(source: &TableSource) -> Table<'_> {
    let history = &source.history;
    let row = move |(_, hold, booking): (u32, &Hold, Option<&Booking>)| {
        let mut row = hold_cells(history, hold);
        // Match this table's SQL view, which shows the house's reserved ticket instead of NULL, unlike newer views.
        if hold.is_house() {
            row.pop();
            row.push(Ticket::HOUSE.to_string().into());
        }
        row.extend([
            source.ledger_details.hold_sizes.get(&hold.id).map(|size| i64::from(*size)).into(),
            (hold.spans.len() - 1).into(),
            i64::from(hold.extensions).into(),
            hold_outcome(hold, booking).into(),
            hold.created_at().at.into(),
        ]);
        row.extend(hold_end_cells(hold, booking));
        row
    };

    let columns = &[
        ("showing", Text),
        ("hold", Text),
        ("ticket", Text),
        ("seats", Whole),
        ("swaps", Whole),
        ("extensions", Whole),
        ("outcome", Text),
        ("held_at", Time),
        ("ended_at", Time),
        ("duration_s", Decimal),
    ];
    Table::with_as_of_time(history, "holds_v1", columns, holds_with_bookings(history).map(row))
}

pub(super) fn holds_table(history: &History) -> Table<'_> {
    // If a hold has several refund reasons, take the alphabetically first, as the SQL view does.
    let mut refunds: Vec<_> =
        history.sales.refunds.iter().map(|refund| (refund.hold, api_name(&refund.reason))).collect();
    refunds.sort_unstable_by(|one, other| other.cmp(one));
    let refunds: BTreeMap<u32, String> = refunds.into_iter().collect();

    let row = move |(at, hold, booking): (u32, &Hold, Option<&Booking>)| {
        let kept = booking.map_or(0, |booking| booking.booked_seats().count());
        let names = Vec::from_iter(hold.seat_ids(&history.halls).into_iter().map(ToString::to_string));
        let cancelled = booking.map_or(0, |_| names.len().saturating_sub(kept));

        let mut row = hold_cells(history, hold);
        row.extend([
            Cell::List(names),
            hold_outcome(hold, booking).into(),
            kept.into(),
            cancelled.into(),
            refunds.get(&at).cloned().into(),
            hold.created_at().at.into(),
            hold.paid_since.map(|moment| moment.at).into(),
        ]);
        row.extend(hold_end_cells(hold, booking));
        row
    };

    let columns = &[
        ("showing", Text),
        ("hold", Text),
        ("ticket", Text),
        ("seats", List),
        ("outcome", Text),
        ("booked", Whole),
        ("cancelled", Whole),
        ("refund", Text),
        ("held_at", Time),
        ("paying_at", Time),
        ("ended_at", Time),
        ("duration_s", Decimal),
    ];
    Table::new(history, "holds_v2", columns, holds_with_bookings(history).map(row))
}

#[derive(Default)]
struct SeatDemand {
    holds: Vec<HoldId>,
    first_held_at: Option<Timestamp>,
    refusals: u64,
}

/// Returns the demand by showing index, the seat's position in the current plan, and seat. The seats of replaced plans
/// come last.
fn demand_by_seat(history: &History) -> BTreeMap<(u32, u32, &SeatId), SeatDemand> {
    let position = |showing: u32, seat: &SeatId| {
        history.halls.showing_at(showing).and_then(|shown| shown.hall.find(seat)).unwrap_or(u32::MAX)
    };
    let mut by_seat = BTreeMap::<_, SeatDemand>::new();

    for refused in history.refusals.iter().flat_map(|(_, counted)| &counted.by_seat) {
        let Some(showing) = history.halls.find(&refused.showing) else { continue };
        let demand = by_seat.entry((showing, position(showing, &refused.seat), &refused.seat)).or_default();
        demand.refusals = demand.refusals.saturating_add(refused.count);
    }

    for (hold, seat, at) in history.chosen_seats().filter(|(hold, ..)| !hold.is_house()) {
        let demand = by_seat.entry((hold.showing, position(hold.showing, seat), seat)).or_default();
        demand.first_held_at.get_or_insert(at);
        // Count a seat once per hold, even if the hold swapped it out and back in.
        if !demand.holds.contains(&hold.id) {
            demand.holds.push(hold.id);
        }
    }

    by_seat
}

pub(super) fn demand_table(history: &History) -> Table<'_> {
    let row = move |((showing, _, seat), demand): ((u32, u32, &SeatId), SeatDemand)| -> Row {
        vec![
            history.halls.showing_at(showing).map(|shown| shown.showing.showing.as_str()).into(),
            seat.as_str().into(),
            demand.holds.len().into(),
            demand.refusals.into(),
            demand.first_held_at.map(|first| ms_to_seconds(first.ms_since(history.began_at()))).into(),
        ]
    };

    let columns = &[
        ("showing", Text),
        ("seat", Text),
        ("holds", Whole),
        ("refusals", Whole),
        ("taken_after_s", Decimal),
    ];
    // Count only if the table is exported.
    let rows = std::iter::once(history).flat_map(demand_by_seat).map(row);
    Table::new(history, "wanted_v1", columns, rows)
}
