//! Reads showings' seats and bookings in one statement, so that they agree with each other during a sale.

use std::collections::BTreeMap;

use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::ids::{OpeningId, ShowingId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_outbound::database::Database;

use super::super::{BookedSeats, GuestCounts, ShowingStock};
use super::lists::{guest_columns, guest_counts_from_row};
use super::read::{changed_seats_from_row, plan_from_row};
use crate::store::{AsOf, ViewError};
use crate::view_queries::{decode_id, decode_json, decode_rows, fetch_rows, with_checkpoint};

pub(super) async fn read(
    pool: &Database,
    opening: &OpeningId,
    partition: Partition,
    showings: &[ShowingId],
) -> Result<AsOf<BTreeMap<ShowingId, ShowingStock>>, ViewError> {
    // `LIMIT 1` makes Postgres look up each showing by index, even without statistics for a new opening. State 2 is booked.
    let query = with_checkpoint!(
        "booking",
        concat!(
            "SELECT true AS found, * FROM UNNEST($4::text[]) AS asked (id) CROSS JOIN LATERAL (
                 SELECT showing, plan, cancelled, held + blocked > 0 AS has_held_or_blocked, changes.*
                 FROM showings CROSS JOIN LATERAL (
                     SELECT array_agg(seat) AS changed, array_agg(state) AS states, array_agg(version) AS versions
                     FROM changed_seats WHERE opening = $2 AND showing = id AND state <> 2 AND held + blocked > 0
                 ) AS changes
                 WHERE opening = $2 AND showing = id LIMIT 1
             ) AS listed LEFT JOIN (
                 SELECT showing, array_agg(ticket) AS tickets, array_agg(seats::text) AS seat_lists,
                        array_agg(fares::text) AS fare_lists, array_agg(is_unpaid(bookings) IS TRUE) AS are_unpaid,
                        array_agg(booked_at) AS booking_times, array_agg(collected_at) AS payment_times, ",
            guest_columns!(),
            " FROM bookings WHERE opening = $2 AND NOT cancelled AND showing = ANY($4) GROUP BY showing
             ) AS sold USING (showing)"
        )
    );
    let showings: Vec<&str> = showings.iter().map(ShowingId::as_str).collect();
    let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(Ticket::HOUSE.0);

    // Do not cache the statement. Postgres hashes the array of showings only in a query plan made for that array; a
    // generic plan compares each row with every element.
    let rows = fetch_rows(pool, query.bind(showings).persistent(false)).await?;
    decode_rows(rows, |rows| rows.iter().map(stock_from_row).collect())
}

fn stock_from_row(row: &PgRow) -> Result<(ShowingId, ShowingStock), sqlx::Error> {
    let (bookings, guests) = match row.try_get::<Option<i64>, _>("bookings")? {
        Some(_) => (bookings_from_row(row)?, guest_counts_from_row(row)?.1),
        None => (Vec::new(), GuestCounts::default()),
    };
    let has_held_or_blocked: bool = row.try_get("has_held_or_blocked")?;

    let stock = ShowingStock {
        plan: plan_from_row(row)?,
        is_cancelled: row.try_get("cancelled")?,
        unbooked_changes: has_held_or_blocked.then(|| changed_seats_from_row(row)).transpose()?,
        bookings,
        guests,
    };
    Ok((decode_id(ShowingId::new(row.try_get("showing")?))?, stock))
}

fn bookings_from_row(row: &PgRow) -> Result<Vec<BookedSeats>, sqlx::Error> {
    let tickets: Vec<[u8; 32]> = row.try_get("tickets")?;
    let seats: Vec<String> = row.try_get("seat_lists")?;
    let fares: Vec<Option<String>> = row.try_get("fare_lists")?;
    let unpaid: Vec<bool> = row.try_get("are_unpaid")?;
    let booked_at: Vec<Option<i64>> = row.try_get("booking_times")?;
    let paid_at: Vec<Option<i64>> = row.try_get("payment_times")?;

    // The aggregates read the same rows, so the arrays are parallel.
    let booking = |at: usize| {
        Ok(BookedSeats {
            ticket: Ticket(tickets[at]),
            seats: decode_json(&seats[at])?,
            fares: fares[at].as_deref().map(decode_json).transpose()?.unwrap_or_default(),
            unpaid: unpaid[at],
            booked_at: booked_at[at].map(Timestamp),
            paid_at: paid_at[at].map(Timestamp),
        })
    };
    (0..tickets.len()).map(booking).collect()
}
