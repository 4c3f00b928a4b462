//! Reads one hold or booking together with its plan's name. Every buyer causes these reads, so each is one statement.

use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::ids::{BookingId, HoldId, OpeningId, PlanName};
use usher_log::Partition;
use usher_outbound::database::Database;

use super::super::{BookingView, HoldView};
use super::bookings::{booking_columns, booking_from_row};
use super::read::hold_from_row;
use crate::store::{AsOf, ViewError};
use crate::view_queries::{Query, decode_id, decode_rows, fetch_rows, with_checkpoint};

pub(super) async fn read_hold(
    pool: &Database,
    opening: &OpeningId,
    partition: Partition,
    hold: HoldId,
) -> Result<AsOf<Option<(HoldView, Option<PlanName>)>>, ViewError> {
    let query = with_checkpoint!(
        "SELECT true AS found, ticket, showing, seats::text AS seats, state, expires_at, given, booking,
                hold, former_plan, fares::text AS fares, slow, changed,
                COALESCE(former_plan, (SELECT plan FROM showings WHERE opening = $2 AND showing = holds.showing)) AS plan
         FROM holds
         LEFT JOIN (SELECT opening, hold, booking FROM settlements WHERE refund IS NULL) AS booked
                   USING (opening, hold)
         WHERE opening = $2 AND hold = $3"
    );
    let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(hold.0);
    fetch_with_plan(pool, query, hold_from_row).await
}

pub(super) async fn read_booking(
    pool: &Database,
    opening: &OpeningId,
    partition: Partition,
    booking: BookingId,
) -> Result<AsOf<Option<(BookingView, Option<PlanName>)>>, ViewError> {
    let query = with_checkpoint!(
        "booking",
        concat!(
            "SELECT true AS found, ",
            booking_columns!(),
            ", (SELECT plan FROM showings WHERE opening = $2 AND showing = bookings.showing) AS plan
             FROM bookings WHERE opening = $2 AND booking = $3"
        )
    );
    let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(booking.0);
    fetch_with_plan(pool, query, booking_from_row).await
}

async fn fetch_with_plan<T>(
    pool: &Database,
    query: Query<'_>,
    decode: fn(&PgRow) -> Result<T, sqlx::Error>,
) -> Result<AsOf<Option<(T, Option<PlanName>)>>, ViewError> {
    decode_rows(fetch_rows(pool, query).await?, |rows| {
        let Some(row) = rows.first() else { return Ok(None) };
        let plan = row.try_get::<Option<&str>, _>("plan")?.map(PlanName::new);
        Ok(Some((decode(row)?, decode_id(plan.transpose())?)))
    })
}
