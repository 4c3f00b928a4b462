//! Builds the tables of holds, and of the demand for each seat.

use std::collections::BTreeMap;

use usher_events::ids::Ticket;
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
        let seats = booking.map_or_else(|| hold.seats(), |booking| &booking.seats);
        let names =
            history.halls.seat_ids(hold.showing, seats).into_iter().map(ToString::to_string).collect();

        let mut row = hold_cells(history, hold);
        row.extend([
            Cell::List(names),
            hold_outcome(hold, booking).into(),
            kept.into(),
            booking.map_or(0, |booking| booking.seats.len().saturating_sub(kept)).into(),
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

pub(super) fn demand_table(history: &History) -> Table<'_> {
    let showings = (0_u32..).zip(&history.halls.showings);
    let of_showing = move |(at, shown): (u32, &'_ crate::halls::ShowingState)| {
        let mut refusals: BTreeMap<u32, u64> = BTreeMap::new();
        for (_, counted) in &history.refusals {
            let of = counted.by_seat.iter().filter(|refused| refused.showing == shown.showing.showing);
            for (seat, times) in of.filter_map(|it| Some((shown.hall.find(&it.seat)?, it.count))) {
                *refusals.entry(seat).or_default() += times;
            }
        }

        let mut held: BTreeMap<u32, (usize, Timestamp)> = BTreeMap::new();
        let visitors = history.sales.holds.iter().filter(|hold| hold.showing == at && !hold.is_house());
        for hold in visitors {
            let mut seats: Vec<(u32, Timestamp)> = Vec::new();
            for (seat, since) in
                hold.spans.iter().flat_map(|span| span.seats.iter().map(|seat| (*seat, span.from.at)))
            {
                // Count a seat once per hold, even if the hold swapped it out and back in.
                if !seats.iter().any(|(known, _)| *known == seat) {
                    seats.push((seat, since));
                }
            }
            for (seat, since) in seats {
                let (holds, first) = held.entry(seat).or_insert((0, since));
                (*holds, *first) = (*holds + 1, since.min(*first));
            }
        }

        let mut seats: Vec<u32> = held.keys().chain(refusals.keys()).copied().collect();
        seats.sort_unstable();
        seats.dedup();
        let showing = shown.showing.showing.to_string();
        seats.into_iter().map(move |seat| {
            let held = held.get(&seat);
            let row: Row = vec![
                showing.clone().into(),
                history.halls.seat(at, seat).map(|seat| seat.as_str()).into(),
                held.map_or(0, |(holds, _)| *holds).into(),
                refusals.get(&seat).copied().unwrap_or(0).into(),
                held.map(|(_, first)| ms_to_seconds(first.ms_since(history.began_at()))).into(),
            ];
            row
        })
    };

    let columns = &[
        ("showing", Text),
        ("seat", Text),
        ("holds", Whole),
        ("refusals", Whole),
        ("taken_after_s", Decimal),
    ];
    Table::new(history, "wanted_v1", columns, showings.flat_map(of_showing))
}
