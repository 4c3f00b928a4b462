//! Writes a batch's booking rows to Postgres, with one statement per kind of row.

use std::collections::HashMap;

use serde::Serialize;
use sqlx::{PgConnection, Row};
use usher_events::event::TAKEOVER_GRACE_S;
use usher_events::ids::{BookingId, OpeningId};
use usher_events::prices::Fares;
use usher_events::states::{BookingState, HoldState};
use usher_log::record::Offset;

use super::super::rows::BookingRows;
use super::super::{BookingEdit, BookingView, HoldEdit, HoldView, Refund, SettlementView, StaffAction};
use super::halls::HallCache;
use super::read::{booking_columns, booking_from_row};
use super::seats;
use crate::checkpoints::to_bigint;
use crate::tables::TableWriteError;
use crate::view_queries::decode_id;

/// Returns the code under which a hold state is stored.
pub(super) fn hold_state_code(state: HoldState) -> i16 {
    match state {
        HoldState::Live => 0,
        HoldState::Released => 1,
        HoldState::Expired => 2,
        HoldState::Booked => 3,
    }
}

/// Writes all rows within the caller's transaction.
pub(super) async fn write_rows(
    connection: &mut PgConnection,
    halls: &HallCache,
    rows: BookingRows,
) -> Result<(), TableWriteError> {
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
        seats::update_seats(connection, halls, &rows.seats).await?;
        seats::add_seat_history(connection, &rows.seat_history).await?;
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
    let mut new_references = Vec::new();
    for (key, edits) in &rows.booking_edits {
        let last = edits.iter().rfind(|(_, edit)| matches!(edit, BookingEdit::Reference(_)));
        new_references.extend(last.map(|(offset, _)| (key.clone(), *offset)));
    }
    if !rows.booking_edits.is_empty() {
        edit_bookings(connection, rows.booking_edits).await?;
    }

    if !rows.refunds.is_empty() {
        add_refunds(connection, &rows.refunds).await?;
    }
    // A refund that predates the `refunds` table may have no row, which must not halt the view.
    for (opening, refund, at, offset) in &rows.refunds_paid {
        let update = "UPDATE refunds SET paid_at = $4, changed = $5 WHERE opening = $1 AND booking = $2 AND seats_left = $3";
        let update = sqlx::query(update).bind(opening.as_str()).bind(refund.booking.0);
        update
            .bind(i64::from(refund.seats_left))
            .bind(at.0)
            .bind(to_bigint(*offset))
            .execute(&mut *connection)
            .await?;
    }
    // Refunds include their booking's reference, so a new reference also marks them as changed.
    for ((opening, booking), offset) in new_references {
        let update = "UPDATE refunds SET changed = greatest(changed, $3) WHERE opening = $1 AND booking = $2";
        let update = sqlx::query(update).bind(opening.as_str()).bind(booking.0).bind(to_bigint(offset));
        update.execute(&mut *connection).await?;
    }

    if !rows.settlements.is_empty() {
        add_settlements(connection, &rows.settlements).await?;
    }
    if !rows.staff_actions.is_empty() {
        add_staff_actions(connection, &rows.staff_actions).await?;
    }
    if let Some((opening, changed)) = &rows.hall_change {
        seats::change_hall(connection, halls, opening, changed).await?;
    }
    Ok(())
}

pub(super) fn require_row_count(found: u64, expected: usize, what: &str) -> Result<(), TableWriteError> {
    if found == expected as u64 {
        return Ok(());
    }
    Err(TableWriteError::MissingRow(format!(
        "{} of {expected} rows of table {what}s are missing",
        expected as u64 - found
    )))
}

pub(super) fn column_values<R, T>(rows: &[R], extract: impl FnMut(&R) -> T) -> Vec<T> {
    rows.iter().map(extract).collect()
}

pub(super) fn json_column<R, T: Serialize + ?Sized>(
    rows: &[R],
    extract: impl Fn(&R) -> &T,
) -> Result<Vec<String>, serde_json::Error> {
    rows.iter().map(|row| serde_json::to_string(extract(row))).collect()
}

/// Encodes fares for storage: null when the plan's prices apply, which is the usual case.
fn fares_to_json(fares: &Fares) -> Result<Option<String>, serde_json::Error> {
    (!fares.is_empty()).then(|| serde_json::to_string(fares)).transpose()
}

fn fares_column<R>(
    rows: &[R],
    extract: impl Fn(&R) -> &Fares,
) -> Result<Vec<Option<String>>, serde_json::Error> {
    rows.iter().map(|row| fares_to_json(extract(row))).collect()
}

async fn add_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::HoldId), HoldView)],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO holds (opening, hold, ticket, showing, seats, state, expires_at, given, fares, slow, changed)
         SELECT opening, hold, ticket, showing, seats::jsonb, state, expires_at, given, fares::jsonb, slow, changed
         FROM UNNEST($1::text[], $2::uuid[], $3::bytea[], $4::text[], $5::text[], $6::smallint[], $7::bigint[], $8::bigint[],
                     $9::text[], $10::boolean[], $11::bigint[])
              AS new (opening, hold, ticket, showing, seats, state, expires_at, given, fares, slow, changed)",
    );

    let insert = insert
        .bind(column_values(rows, |((opening, _), _)| opening.to_string()))
        .bind(column_values(rows, |((_, hold), _)| hold.0))
        .bind(column_values(rows, |(_, hold)| hold.ticket.0.to_vec()))
        .bind(column_values(rows, |(_, hold)| hold.showing.to_string()))
        .bind(json_column(rows, |(_, hold)| &hold.seats[..])?)
        .bind(column_values(rows, |(_, hold)| hold_state_code(hold.state)))
        .bind(column_values(rows, |(_, hold)| hold.expires_at.at.0))
        .bind(column_values(rows, |(_, hold)| to_bigint(hold.expires_at.given)))
        .bind(fares_column(rows, |(_, hold)| &hold.fares)?)
        .bind(column_values(rows, |(_, hold)| hold.slow))
        .bind(column_values(rows, |(_, hold)| to_bigint(hold.changed)));
    insert.execute(connection).await?;
    Ok(())
}

async fn change_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::HoldId), HoldEdit)],
) -> Result<(), TableWriteError> {
    let seats = rows
        .iter()
        .map(|(_, patch)| patch.seats.as_ref().map(|(seats, _)| serde_json::to_string(seats)).transpose());
    let fares = rows
        .iter()
        .map(|(_, patch)| patch.seats.as_ref().map_or(Ok(None), |(_, fares)| fares_to_json(fares)));

    let update = sqlx::query(
        "UPDATE holds SET
             state = COALESCE(new.state, holds.state),
             seats = COALESCE(new.seats::jsonb, holds.seats),
             fares = CASE WHEN new.seats IS NULL THEN holds.fares ELSE new.fares::jsonb END,
             slow = COALESCE(new.slow, holds.slow),
             expires_at = GREATEST(COALESCE(new.expires_at, holds.expires_at),
                                   CASE WHEN COALESCE(new.given, holds.given) < new.takeover THEN new.floor END),
             given = COALESCE(new.given, holds.given),
             changed = new.changed
         FROM UNNEST($1::text[], $2::uuid[], $3::smallint[], $4::text[], $5::bigint[], $6::bigint[], $7::text[],
                     $8::boolean[], $9::bigint[], $10::bigint[], $11::bigint[])
              AS new (opening, hold, state, seats, expires_at, given, fares, slow, takeover, floor, changed)
         WHERE holds.opening = new.opening AND holds.hold = new.hold",
    );

    let update = update
        .bind(column_values(rows, |((opening, _), _)| opening.to_string()))
        .bind(column_values(rows, |((_, hold), _)| hold.0))
        .bind(column_values(rows, |(_, patch)| patch.state.map(hold_state_code)))
        .bind(seats.collect::<Result<Vec<_>, _>>()?)
        .bind(column_values(rows, |(_, patch)| patch.expires_at.map(|deadline| deadline.at.0)))
        .bind(column_values(rows, |(_, patch)| patch.expires_at.map(|deadline| to_bigint(deadline.given))))
        .bind(fares.collect::<Result<Vec<_>, _>>()?)
        .bind(column_values(rows, |(_, patch)| patch.awaits_slow_payment))
        .bind(column_values(rows, |(_, patch)| {
            patch.takeover_at_end.map(|takeover| to_bigint(takeover.offset))
        }))
        .bind(column_values(rows, |(_, patch)| {
            patch.takeover_at_end.map(|takeover| takeover.at.plus_s(TAKEOVER_GRACE_S).0)
        }))
        .bind(column_values(rows, |(_, patch)| to_bigint(patch.changed)));
    require_row_count(update.execute(connection).await?.rows_affected(), rows.len(), "hold")
}

async fn add_bookings(
    connection: &mut PgConnection,
    rows: &[((OpeningId, usher_events::ids::BookingId), BookingView)],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO bookings (opening, booking, ticket, hold, showing, seats, cancelled, payment_reference, late,
                               reference, booked_at, fares, changed, by_visitor)
         SELECT opening, booking, ticket, hold, showing, seats::jsonb, cancelled, payment_reference, late, reference,
                booked_at, fares::jsonb, changed, by_visitor
         FROM UNNEST($1::text[], $2::uuid[], $3::bytea[], $4::uuid[], $5::text[], $6::text[], $7::boolean[], $8::text[], $9::boolean[],
                     $10::text[], $11::bigint[], $12::text[], $13::bigint[], $14::boolean[])
              AS new (opening, booking, ticket, hold, showing, seats, cancelled, payment_reference, late, reference,
                      booked_at, fares, changed, by_visitor)",
    );

    let insert = insert
        .bind(column_values(rows, |((opening, _), _)| opening.to_string()))
        .bind(column_values(rows, |((_, booking), _)| booking.0))
        .bind(column_values(rows, |(_, booking)| booking.ticket.0.to_vec()))
        .bind(column_values(rows, |(_, booking)| booking.hold.0))
        .bind(column_values(rows, |(_, booking)| booking.showing.to_string()))
        .bind(json_column(rows, |(_, booking)| &booking.seats[..])?)
        .bind(column_values(rows, |(_, booking)| booking.state == BookingState::Cancelled))
        .bind(column_values(rows, |(_, booking)| booking.payment_reference.to_string()))
        .bind(column_values(rows, |(_, booking)| booking.late))
        .bind(column_values(rows, |(_, booking)| booking.reference.clone()))
        .bind(column_values(rows, |(_, booking)| booking.booked_at.map(|at| at.0)))
        .bind(fares_column(rows, |(_, booking)| &booking.fares)?)
        .bind(column_values(rows, |(_, booking)| to_bigint(booking.changed)))
        .bind(column_values(rows, |(_, booking)| booking.unpaid));
    insert.execute(connection).await?;
    Ok(())
}

/// Reads the bookings, applies the same edits as the in-memory view, and writes them back.
async fn edit_bookings(
    connection: &mut PgConnection,
    mut edits: HashMap<(OpeningId, BookingId), Vec<(Offset, BookingEdit)>>,
) -> Result<(), TableWriteError> {
    let (openings, ids): (Vec<_>, Vec<_>) =
        edits.keys().map(|(opening, booking)| (opening.to_string(), booking.0)).unzip();
    let query = sqlx::query(concat!(
        "SELECT opening, ",
        booking_columns!(),
        " FROM UNNEST($1::text[], $2::uuid[]) AS asked (opening, booking) JOIN bookings USING (opening, booking)",
    ));
    let found = query.bind(openings).bind(ids).fetch_all(&mut *connection).await?;
    require_row_count(found.len() as u64, edits.len(), "booking")?;

    let mut rows = Vec::with_capacity(found.len());
    for row in found {
        let opening = decode_id(OpeningId::new(row.try_get("opening")?))?;
        let mut booking = booking_from_row(&row)?;
        let own = edits.remove(&(opening.clone(), booking.booking)).unwrap_or_default();
        for (offset, edit) in own {
            booking.edit(edit);
            booking.changed = offset;
        }
        rows.push((opening, booking));
    }

    let update = sqlx::query(
        "UPDATE bookings SET seats = new.seats::jsonb, cancelled = new.cancelled, reference = new.reference,
             check_ins = new.check_ins::jsonb, fares = new.fares::jsonb, seats_in = new.seats_in, scans = new.scans,
             former_references = nullif(new.former, '[]')::jsonb, changed = new.changed, collected_at = new.paid_at
         FROM UNNEST($1::text[], $2::uuid[], $3::text[], $4::boolean[], $5::text[], $6::text[], $7::text[], $8::bigint[],
                     $9::bigint[], $10::text[], $11::bigint[], $12::bigint[])
              AS new (opening, booking, seats, cancelled, reference, check_ins, fares, seats_in, scans, former, changed,
                      paid_at)
         WHERE bookings.opening = new.opening AND bookings.booking = new.booking",
    );

    // Store a booking's check-in counts only if it has per-seat check-ins, because a 0.2.0 projector may add
    // whole-booking check-ins without updating the counts.
    let if_by_seat = |count: fn(&BookingView) -> usize| {
        column_values(&rows, |(_, booking)| {
            booking
                .check_ins
                .iter()
                .any(|check_in| !check_in.seats.is_empty())
                .then(|| to_bigint(count(booking) as u64))
        })
    };
    let update = update
        .bind(column_values(&rows, |(opening, _)| opening.to_string()))
        .bind(column_values(&rows, |(_, booking)| booking.booking.0))
        .bind(json_column(&rows, |(_, booking)| &booking.seats)?)
        .bind(column_values(&rows, |(_, booking)| booking.state == BookingState::Cancelled))
        .bind(column_values(&rows, |(_, booking)| booking.reference.clone()))
        .bind(json_column(&rows, |(_, booking)| &booking.check_ins)?)
        .bind(fares_column(&rows, |(_, booking)| &booking.fares)?)
        .bind(if_by_seat(BookingView::checked_in_seats))
        .bind(if_by_seat(BookingView::max_check_ins))
        .bind(json_column(&rows, |(_, booking)| &booking.former_references)?)
        .bind(column_values(&rows, |(_, booking)| to_bigint(booking.changed)))
        .bind(column_values(&rows, |(_, booking)| booking.paid_at.map(|at| at.0)));
    update.execute(connection).await?;
    Ok(())
}

type SettlementRow =
    (OpeningId, usher_events::ids::HoldId, usher_events::ids::PaymentReference, SettlementView);

async fn add_settlements(
    connection: &mut PgConnection,
    rows: &[SettlementRow],
) -> Result<(), TableWriteError> {
    let refunds = rows.iter().map(|row| row.3.refund.as_ref().map(serde_json::to_string).transpose());
    let insert = sqlx::query(
        "INSERT INTO settlements (opening, hold, payment_reference, booking, refund)
         SELECT * FROM UNNEST($1::text[], $2::uuid[], $3::text[], $4::uuid[], $5::text[])",
    );
    let insert = insert
        .bind(column_values(rows, |row| row.0.to_string()))
        .bind(column_values(rows, |row| row.1.0))
        .bind(column_values(rows, |row| row.2.to_string()))
        .bind(column_values(rows, |row| row.3.booking.0))
        .bind(refunds.collect::<Result<Vec<_>, _>>()?);
    insert.execute(connection).await?;
    Ok(())
}

async fn add_staff_actions(
    connection: &mut PgConnection,
    rows: &[(OpeningId, Offset, StaffAction)],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO operated (opening, at_offset, at, by_whom, what, detail)
         SELECT * FROM UNNEST($1::text[], $2::bigint[], $3::bigint[], $4::text[], $5::text[], $6::text[])",
    );
    let insert = insert
        .bind(column_values(rows, |row| row.0.to_string()))
        .bind(column_values(rows, |row| to_bigint(row.1)))
        .bind(column_values(rows, |row| row.2.at.0))
        .bind(column_values(rows, |row| row.2.by.clone()))
        .bind(column_values(rows, |row| row.2.what.clone()))
        .bind(column_values(rows, |row| row.2.detail.clone()));
    insert.execute(connection).await?;
    Ok(())
}

async fn add_refunds(
    connection: &mut PgConnection,
    rows: &[(OpeningId, Refund)],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO refunds (opening, booking, seats_left, payment_reference, hold, cancelled, due_at, fares, changed,
                              showing_cancelled)
         SELECT opening, booking, seats_left, payment_reference, hold, nullif(cancelled, 'null')::jsonb, due_at,
                fares::jsonb, changed,
                EXISTS (SELECT FROM showings WHERE opening = new.opening AND showings.cancelled AND showing = COALESCE(
                    (SELECT showing FROM holds WHERE opening = new.opening AND hold = new.hold),
                    (SELECT showing FROM bookings WHERE opening = new.opening AND booking = new.booking)))
         FROM UNNEST($1::text[], $2::uuid[], $3::bigint[], $4::text[], $5::uuid[], $6::text[], $7::bigint[], $8::text[],
                     $9::bigint[])
              AS new (opening, booking, seats_left, payment_reference, hold, cancelled, due_at, fares, changed)
         ON CONFLICT DO NOTHING",
    );

    let insert = insert
        .bind(column_values(rows, |(opening, _)| opening.to_string()))
        .bind(column_values(rows, |(_, due)| due.refund.booking.0))
        .bind(column_values(rows, |(_, due)| i64::from(due.refund.seats_left)))
        .bind(column_values(rows, |(_, due)| due.payment_reference.to_string()))
        .bind(column_values(rows, |(_, due)| due.unbooked.map(|(hold, _)| hold.0)))
        .bind(json_column(rows, |(_, due)| &due.seats)?)
        .bind(column_values(rows, |(_, due)| due.due_at.0))
        .bind(fares_column(rows, |(_, due)| &due.fares)?)
        .bind(column_values(rows, |(_, due)| to_bigint(due.changed)));
    insert.execute(connection).await?;
    Ok(())
}
