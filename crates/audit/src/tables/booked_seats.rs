//! Builds the fact table with one row per booked seat.

use usher_events::ids::SeatId;
use usher_events::takings::TakingsPart;

use super::ColumnType::{self, Text, Time, Whole};
use super::bookings::ticket_cell;
use super::ledger_details::CancelledSeats;
use super::seat_labels::{SeatLabels, label_cells};
use super::showings::ShowingFacts;
use super::{Row, Table, TableSource, time_cell};
use crate::history::{Booking, Hold};

const ADDED_IN_V3: &[&str] = &["film", "film_key", "venue_name", "hall_name", "film_code", "distributor"];

const COLUMNS: &[(&str, ColumnType)] = &[
    ("showing", Text),
    ("film", Text),
    ("film_key", Text),
    ("title", Text),
    ("starts_at", Time),
    ("ends_at", Time),
    ("business_day", Text),
    ("venue", Text),
    ("hall", Text),
    ("seat", Text),
    ("zone", Text),
    ("row", Text),
    ("number", Text),
    ("category", Text),
    ("ticket_type", Text),
    ("sold_by", Text),
    ("channel", Text),
    ("ticket", Text),
    ("booking", Text),
    ("booked_at", Time),
    ("cancelled_at", Time),
    ("currency", Text),
    ("paid", Whole),
    ("paid_online", Whole),
    ("collected", Whole),
    ("collected_at", Time),
    ("collected_day", Text),
    ("due", Whole),
    ("refunded", Whole),
    ("refund_paid_at", Time),
    ("checked_in_at", Time),
    ("venue_name", Text),
    ("hall_name", Text),
    ("film_code", Text),
    ("distributor", Text),
];

/// A seat that a booking has, or had until a cancellation.
struct BookedSeat<'a> {
    booking: &'a Booking,
    seat: SeatId,
    cancellation: Option<&'a CancelledSeats>,
}

fn seats_of<'a>(source: &'a TableSource, booking: &'a Booking) -> impl Iterator<Item = BookedSeat<'a>> {
    let current = source.booked_seat_ids(booking).into_iter().map(|seat| (seat, None));
    let cancellations = source.ledger_details.cancellations.get(&booking.id).into_iter().flatten();
    let cancelled = cancellations.flat_map(|it| it.seats.iter().map(move |seat| (seat.clone(), Some(it))));
    current.chain(cancelled).map(move |(seat, cancellation)| BookedSeat { booking, seat, cancellation })
}

fn sold_by(hold: &Hold) -> &'static str {
    match (hold.visitor, &hold.channel) {
        (_, Some(_)) => "channel",
        (Some(_), None) => "queue",
        (None, None) => "staff",
    }
}

fn seat_row(
    source: &TableSource,
    labels: &SeatLabels<'_>,
    showings: &[ShowingFacts<'_>],
    booked: BookedSeat<'_>,
) -> Option<Row> {
    let history = &source.history;
    let BookedSeat { booking, seat, cancellation } = booked;
    let hold = history.sales.hold_by_index(booking.hold);
    let shown = history.halls.showing_at(hold.showing)?;
    let label = labels.get(shown, &seat)?;

    let fare = cancellation.map_or(&booking.fares, |cancellation| &cancellation.fares).fare_for(&label);
    let refund = cancellation.and_then(|cancellation| cancellation.refund);
    let price_if = |applies: bool| fare.price.as_ref().map(|price| if applies { price.amount } else { 0 });
    // A table does not depend on the time, so its readers compare `ends_at` with their own.
    let part = history.sales.payment(booking).part(false);
    let is_due = cancellation.is_none() && part == TakingsPart::Due;
    let is_paid = if cancellation.is_some() { refund.is_some() } else { !is_due };
    let is_collected = part == TakingsPart::Collected && price_if(is_paid) > Some(0);
    let collected_at = is_collected.then(|| history.sales.paid_at(booking));

    let facts = showings.get(hold.showing as usize)?;
    let mut row: Row = vec![
        shown.showing.showing.as_str().into(),
        facts.film.as_str().into(),
        facts.film_key.as_str().into(),
        shown.showing.title.as_str().into(),
        time_cell(shown.showing.starts_at),
        facts.ends_at.clone(),
        facts.business_day.clone(),
        shown.showing.venue.clone().into(),
        facts.hall.into(),
    ];

    row.extend(label_cells(label));
    row.extend([
        fare.ticket_type.clone().into(),
        sold_by(hold).into(),
        hold.channel_name().into(),
        ticket_cell(history, hold),
        booking.id.to_string().into(),
        booking.when.at.into(),
        cancellation.map(|cancellation| cancellation.at).into(),
        fare.price.as_ref().map(|price| price.currency.as_str()).into(),
        price_if(is_paid || is_due).into(),
        price_if(is_paid && collected_at.is_none()).into(),
        price_if(collected_at.is_some()).into(),
        collected_at.into(),
        collected_at.and_then(|at| facts.business_day_of(at)).into(),
        price_if(is_due).into(),
        price_if(refund.is_some()).into(),
        refund.and_then(|refund| source.ledger_details.refund_paid_at.get(&refund).copied()).into(),
        source.checked_in_at(booking, &seat).filter(|_| cancellation.is_none()).into(),
        facts.venue_name.into(),
        facts.hall_name.into(),
        facts.film_code.into(),
        facts.distributor.into(),
    ]);
    Some(row)
}

pub(super) fn booked_seats_table(source: &TableSource) -> Table<'_> {
    let labels = SeatLabels::new(&source.history.halls);
    let showings = ShowingFacts::of_all(&source.history);
    let seats = source.history.sales.bookings.iter().flat_map(|booking| seats_of(source, booking));
    let rows = seats.filter_map(move |seat| seat_row(source, &labels, &showings, seat));
    Table::with_added_columns(&source.history, "booked_seats_v3", COLUMNS, 4, rows)
}

pub(super) fn booked_seats_v2(source: &TableSource) -> Table<'_> {
    booked_seats_table(source).earlier_version("booked_seats_v2", ADDED_IN_V3)
}
