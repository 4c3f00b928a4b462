//! Writing the rows of a batch, a statement for each kind.

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::ids::OpeningId;
use usher_events::states::{BookingState, HoldState};
use usher_log::record::Offset;

use super::super::rows::{HoldPatch, Rows};
use super::super::{BookingView, HoldView, Refund, SettlementView, StaffAction};
use super::halls::Halls;
use super::seats;
use crate::checkpoints::signed;
use crate::tables::Fault;

/// A hold's state as the table holds it.
pub(super) fn hold_code(state: HoldState) -> i16 {
    match state {
        HoldState::Live => 0,
        HoldState::Released => 1,
        HoldState::Expired => 2,
        HoldState::Booked => 3,
    }
}

/// Writes all rows; the transaction is the caller's.
pub(super) async fn all(connection: &mut PgConnection, halls: &Halls, rows: Rows) -> Result<(), Fault> {
    for (opening, name, plan) in &rows.plans {
        seats::add_plan(connection, halls, opening, name, plan).await?;
    }
    if !rows.showings.is_empty() {
        seats::add_showings(connection, halls, &rows.showings).await?;
    }
    for ((opening, _), showing) in &rows.showing_patches {
        seats::change_showing(connection, opening, showing).await?;
    }
    if !rows.seats.is_empty() {
        seats::change(connection, halls, &rows.seats).await?;
        seats::add_steps(connection, &rows.steps).await?;
    }
    if !rows.holds.is_empty() {
        add_holds(connection, &rows.holds.into_iter().collect::<Vec<_>>()).await?;
    }
    if !rows.hold_patches.is_empty() {
        change_holds(connection, &rows.hold_patches.into_iter().collect::<Vec<_>>()).await?;
    }
    if !rows.bookings.is_empty() {
        add_bookings(connection, &rows.bookings.into_iter().collect::<Vec<_>>()).await?;
    }
    for ((opening, booking), seats) in &rows.booking_seats {
        let update =
            "UPDATE bookings SET seats = $3::jsonb, cancelled = $4 WHERE opening = $1 AND booking = $2";
        let update = sqlx::query(update).bind(opening.as_str()).bind(booking.0);
        let update = update.bind(serde_json::to_string(seats)?).bind(seats.is_empty());
        expect(update.execute(&mut *connection).await?.rows_affected(), 1, "booking")?;
    }
    for ((opening, booking), check_ins) in &rows.check_ins {
        let update =
            "UPDATE bookings SET check_ins = check_ins || $3::jsonb WHERE opening = $1 AND booking = $2";
        let update = sqlx::query(update).bind(opening.as_str()).bind(booking.0);
        let update = update.bind(serde_json::to_string(check_ins)?);
        expect(update.execute(&mut *connection).await?.rows_affected(), 1, "booking")?;
    }
    if !rows.refunds.is_empty() {
        add_refunds(connection, &rows.refunds).await?;
    }
    // A refund that is older than its table may have no row: that stops no view.
    for (opening, refund, at) in &rows.refunds_paid {
        let update =
            "UPDATE refunds SET paid_at = $4 WHERE opening = $1 AND booking = $2 AND seats_left = $3";
        let update = sqlx::query(update).bind(opening.as_str()).bind(refund.booking.0);
        update.bind(i64::from(refund.seats_left)).bind(at.0).execute(&mut *connection).await?;
    }
    if !rows.settlements.is_empty() {
        add_settlements(connection, &rows.settlements).await?;
    }
    if !rows.operated.is_empty() {
        add_staff_actions(connection, &rows.operated).await?;
    }
    if let Some((opening, changed)) = &rows.hall {
        seats::change_hall(connection, halls, opening, changed).await?;
    }
    Ok(())
}

pub(super) fn expect(found: u64, expected: usize, what: &str) -> Result<(), Fault> {
    if found == expected as u64 {
        return Ok(());
    }
    Err(Fault::Missing(format!(
        "{} of {expected} rows of table {what}s are missing",
        expected as u64 - found
    )))
}

pub(super) fn column<R, T>(rows: &[R], of: impl FnMut(&R) -> T) -> Vec<T> {
    rows.iter().map(of).collect()
}

pub(super) fn json<R, T: Serialize + ?Sized>(
    rows: &[R],
    of: impl Fn(&R) -> &T,
) -> Result<Vec<String>, serde_json::Error> {
    rows.iter().map(|row| serde_json::to_string(of(row))).collect()
}

async fn add_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::HoldId), HoldView)],
) -> Result<(), Fault> {
    let insert = sqlx::query(
        "INSERT INTO holds (opening, hold, ticket, showing, seats, state, expires_at, given)
         SELECT opening, hold, ticket, showing, seats::jsonb, state, expires_at, given
         FROM UNNEST($1::text[], $2::uuid[], $3::bytea[], $4::text[], $5::text[], $6::smallint[], $7::bigint[], $8::bigint[])
              AS new (opening, hold, ticket, showing, seats, state, expires_at, given)",
    );
    let insert = insert
        .bind(column(rows, |((opening, _), _)| opening.to_string()))
        .bind(column(rows, |((_, hold), _)| hold.0))
        .bind(column(rows, |(_, hold)| hold.ticket.0.to_vec()))
        .bind(column(rows, |(_, hold)| hold.showing.to_string()))
        .bind(json(rows, |(_, hold)| &hold.seats[..])?)
        .bind(column(rows, |(_, hold)| hold_code(hold.state)))
        .bind(column(rows, |(_, hold)| hold.expires_at.at.0))
        .bind(column(rows, |(_, hold)| signed(hold.expires_at.given)));
    insert.execute(connection).await?;
    Ok(())
}

async fn change_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::HoldId), HoldPatch)],
) -> Result<(), Fault> {
    let seats = rows.iter().map(|(_, patch)| patch.seats.as_ref().map(serde_json::to_string).transpose());
    let update = sqlx::query(
        "UPDATE holds SET
             state = COALESCE(new.state, holds.state),
             seats = COALESCE(new.seats::jsonb, holds.seats),
             expires_at = COALESCE(new.expires_at, holds.expires_at),
             given = COALESCE(new.given, holds.given)
         FROM UNNEST($1::text[], $2::uuid[], $3::smallint[], $4::text[], $5::bigint[], $6::bigint[])
              AS new (opening, hold, state, seats, expires_at, given)
         WHERE holds.opening = new.opening AND holds.hold = new.hold",
    );
    let update = update
        .bind(column(rows, |((opening, _), _)| opening.to_string()))
        .bind(column(rows, |((_, hold), _)| hold.0))
        .bind(column(rows, |(_, patch)| patch.state.map(hold_code)))
        .bind(seats.collect::<Result<Vec<_>, _>>()?)
        .bind(column(rows, |(_, patch)| patch.expires_at.map(|deadline| deadline.at.0)))
        .bind(column(rows, |(_, patch)| patch.expires_at.map(|deadline| signed(deadline.given))));
    expect(update.execute(connection).await?.rows_affected(), rows.len(), "hold")
}

async fn add_bookings(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::BookingId), BookingView)],
) -> Result<(), Fault> {
    let insert = sqlx::query(
        "INSERT INTO bookings (opening, booking, ticket, hold, showing, seats, cancelled, payment_reference, late,
                               reference, booked_at)
         SELECT opening, booking, ticket, hold, showing, seats::jsonb, cancelled, payment_reference, late, reference,
                booked_at
         FROM UNNEST($1::text[], $2::uuid[], $3::bytea[], $4::uuid[], $5::text[], $6::text[], $7::boolean[], $8::text[], $9::boolean[],
                     $10::text[], $11::bigint[])
              AS new (opening, booking, ticket, hold, showing, seats, cancelled, payment_reference, late, reference,
                      booked_at)",
    );
    let insert = insert
        .bind(column(rows, |((opening, _), _)| opening.to_string()))
        .bind(column(rows, |((_, booking), _)| booking.0))
        .bind(column(rows, |(_, booking)| booking.ticket.0.to_vec()))
        .bind(column(rows, |(_, booking)| booking.hold.0))
        .bind(column(rows, |(_, booking)| booking.showing.to_string()))
        .bind(json(rows, |(_, booking)| &booking.seats[..])?)
        .bind(column(rows, |(_, booking)| booking.state == BookingState::Cancelled))
        .bind(column(rows, |(_, booking)| booking.payment_reference.to_string()))
        .bind(column(rows, |(_, booking)| booking.late))
        .bind(column(rows, |(_, booking)| booking.reference.clone()))
        .bind(column(rows, |(_, booking)| booking.booked_at.map(|at| at.0)));
    insert.execute(connection).await?;
    Ok(())
}

type SettlementRow =
    (OpeningId, usher_events::ids::HoldId, usher_events::ids::PaymentReference, SettlementView);

async fn add_settlements(connection: &mut PgConnection, rows: &[SettlementRow]) -> Result<(), Fault> {
    let refunds = rows.iter().map(|row| row.3.refund.as_ref().map(serde_json::to_string).transpose());
    let insert = sqlx::query(
        "INSERT INTO settlements (opening, hold, payment_reference, booking, refund)
         SELECT * FROM UNNEST($1::text[], $2::uuid[], $3::text[], $4::uuid[], $5::text[])",
    );
    let insert = insert
        .bind(column(rows, |row| row.0.to_string()))
        .bind(column(rows, |row| row.1.0))
        .bind(column(rows, |row| row.2.to_string()))
        .bind(column(rows, |row| row.3.booking.0))
        .bind(refunds.collect::<Result<Vec<_>, _>>()?);
    insert.execute(connection).await?;
    Ok(())
}

async fn add_staff_actions(
    connection: &mut PgConnection,
    rows: &[(OpeningId, Offset, StaffAction)],
) -> Result<(), Fault> {
    let insert = sqlx::query(
        "INSERT INTO operated (opening, at_offset, at, by_whom, what, detail)
         SELECT * FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::text[], $5::text[], $6::text[])",
    );
    let insert = insert
        .bind(column(rows, |row| row.0.to_string()))
        .bind(column(rows, |row| signed(row.1)))
        .bind(column(rows, |row| row.2.at.0))
        .bind(column(rows, |row| row.2.by.clone()))
        .bind(column(rows, |row| row.2.what.clone()))
        .bind(column(rows, |row| row.2.detail.clone()));
    insert.execute(connection).await?;
    Ok(())
}

async fn add_refunds(connection: &mut PgConnection, rows: &[(OpeningId, Refund)]) -> Result<(), Fault> {
    let insert = sqlx::query(
        "INSERT INTO refunds (opening, booking, seats_left, payment_reference, hold, cancelled, due_at)
         SELECT opening, booking, seats_left, payment_reference, hold, nullif(cancelled, 'null')::jsonb, due_at
         FROM UNNEST($1::text[], $2::uuid[], $3::bigint[], $4::text[], $5::uuid[], $6::text[], $7::bigint[])
              AS new (opening, booking, seats_left, payment_reference, hold, cancelled, due_at)
         ON CONFLICT DO NOTHING",
    );
    let insert = insert
        .bind(column(rows, |(opening, _)| opening.to_string()))
        .bind(column(rows, |(_, due)| due.refund.booking.0))
        .bind(column(rows, |(_, due)| i64::from(due.refund.seats_left)))
        .bind(column(rows, |(_, due)| due.payment_reference.to_string()))
        .bind(column(rows, |(_, due)| due.unbooked.map(|(hold, _)| hold.0)))
        .bind(json(rows, |(_, due)| &due.cancelled)?)
        .bind(column(rows, |(_, due)| due.due_at.0));
    insert.execute(connection).await?;
    Ok(())
}
