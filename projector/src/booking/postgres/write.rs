//! Writes a batch's booking rows to Postgres, with one statement per kind of row.

use serde::Serialize;
use sqlx::PgConnection;
use sqlx::types::Json;
use usher_events::event::TAKEOVER_GRACE_S;
use usher_events::ids::{HoldId, OpeningId, PaymentReference};
use usher_events::metadata::PaymentMethod;
use usher_events::prices::Fares;
use usher_events::states::HoldState;
use usher_log::record::Offset;

use super::super::rows::BookingRows;
use super::super::{BookingEdit, HoldEdit, HoldView, Refund, SettlementView, StaffAction};
use super::columns::Columns;
use super::halls::HallCache;
use super::{bookings, hall_changes, seats, shown_names};
use crate::checkpoints::to_bigint;
use crate::tables::TableWriteError;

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
    if !rows.showing_patches.is_empty() {
        let patches = rows.showing_patches.iter().map(|((opening, _), showing)| (opening, showing));
        seats::change_showings(connection, &Vec::from_iter(patches)).await?;
    }
    if !rows.seats.is_empty() {
        seats::update_seats(connection, halls, &rows.seats).await?;
    }
    if !rows.seat_history.is_empty() {
        seats::add_seat_history(connection, &rows.seat_history).await?;
    }

    if !rows.holds.is_empty() {
        add_holds(connection, &rows.holds.into_iter().collect::<Vec<_>>()).await?;
    }
    if !rows.hold_patches.is_empty() {
        change_holds(connection, &rows.hold_patches.into_iter().collect::<Vec<_>>()).await?;
    }

    if !rows.bookings.is_empty() {
        let new = Vec::from_iter(rows.bookings.into_iter().map(|((opening, _), booking)| (opening, booking)));
        bookings::add(connection, &new).await?;
    }
    let mut new_references = Vec::new();
    for (key, edits) in &rows.booking_edits {
        let last = edits.iter().rfind(|(_, edit)| matches!(edit, BookingEdit::Reference(_)));
        new_references.extend(last.map(|(offset, _)| (key.clone(), *offset)));
    }
    if !rows.booking_edits.is_empty() {
        bookings::edit(connection, rows.booking_edits).await?;
    }

    if !rows.refunds.is_empty() {
        add_refunds(connection, &rows.refunds).await?;
    }
    // A refund that predates the `refunds` table may have no row, which must not halt the view.
    for (opening, refund, repayment, offset) in &rows.refunds_paid {
        let update = "UPDATE refunds SET paid_at = $4, changed = $5, method = $6, taken_over = $7,
                                         failed = failed OR $4 IS NULL
                      WHERE opening = $1 AND booking = $2 AND seats_left = $3";
        let update = sqlx::query(update).bind(opening.as_str()).bind(refund.booking.0);
        update
            .bind(i64::from(refund.seats_left))
            .bind(repayment.map(|it| it.at.0))
            .bind(to_bigint(*offset))
            .bind(stored_method(repayment.and_then(|it| it.method)))
            .bind(repayment.is_some_and(|it| it.is_taken_over))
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
    if !rows.shown_names.is_empty() {
        shown_names::add(connection, &rows.shown_names).await?;
    }
    if let Some((opening, changes)) = &rows.hall_changes {
        hall_changes::write(connection, halls, opening, changes).await?;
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
pub(super) fn stored_fares(fares: &Fares) -> Option<Json<&Fares>> {
    (!fares.is_empty()).then_some(Json(fares))
}

/// Encodes a method for storage, by its name in JSON.
pub(super) fn stored_method(method: Option<PaymentMethod>) -> Option<String> {
    serde_json::json!(method).as_str().map(ToOwned::to_owned)
}

async fn add_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, HoldId), HoldView)],
) -> Result<(), sqlx::Error> {
    let columns = Columns::of(rows)
        .with("opening", |((opening, _), _)| opening.as_str())
        .with("hold", |(_, it)| it.hold.0)
        .with("ticket", |(_, it)| it.ticket.0)
        .with("showing", |(_, it)| it.showing.as_str())
        .with("seats", |(_, it)| Json(&it.seats))
        .with("state", |(_, it)| hold_state_code(it.state))
        .with("expires_at", |(_, it)| it.expires_at.at.0)
        .with("given", |(_, it)| to_bigint(it.expires_at.given))
        .with("fares", |(_, it)| stored_fares(&it.fares))
        .with("slow", |(_, it)| it.slow)
        .with("changed", |(_, it)| to_bigint(it.changed));
    columns.insert(connection, "holds").await
}

async fn change_holds(
    connection: &mut PgConnection,
    rows: &[((OpeningId, HoldId), HoldEdit)],
) -> Result<(), TableWriteError> {
    let seats = rows
        .iter()
        .map(|(_, patch)| patch.seats.as_ref().map(|(seats, _)| serde_json::to_string(seats)).transpose());
    let fares = rows.iter().map(|(_, patch)| stored_fares(&patch.seats.as_ref()?.1));

    let update = sqlx::query(
        "UPDATE holds SET
             state = COALESCE(new.state, holds.state),
             seats = COALESCE(new.seats::jsonb, holds.seats),
             fares = CASE WHEN new.seats IS NULL THEN holds.fares ELSE new.fares END,
             slow = COALESCE(new.slow, holds.slow),
             expires_at = GREATEST(COALESCE(new.expires_at, holds.expires_at),
                                   CASE WHEN COALESCE(new.given, holds.given) < new.takeover THEN new.floor END),
             given = COALESCE(new.given, holds.given),
             changed = new.changed
         FROM UNNEST($1::text[], $2::uuid[], $3::smallint[], $4::text[], $5::bigint[], $6::bigint[], $7::jsonb[],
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
        .bind(Vec::from_iter(fares))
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

type SettlementRow = (OpeningId, HoldId, PaymentReference, SettlementView);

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
) -> Result<(), sqlx::Error> {
    let columns = Columns::of(rows)
        .with("opening", |(opening, ..)| opening.as_str())
        .with("at_offset", |(_, offset, _)| to_bigint(*offset))
        .with("at", |(.., it)| it.at.0)
        .with("by_whom", |(.., it)| &it.by)
        .with("what", |(.., it)| &it.what)
        .with("detail", |(.., it)| &it.detail);
    columns.insert(connection, "operated").await
}

async fn add_refunds(
    connection: &mut PgConnection,
    rows: &[(OpeningId, Refund)],
) -> Result<(), TableWriteError> {
    let insert = sqlx::query(
        "INSERT INTO refunds (opening, booking, seats_left, payment_reference, hold, cancelled, due_at, fares, changed,
                              payment_method, showing_cancelled)
         SELECT opening, booking, seats_left, payment_reference, hold, nullif(cancelled, 'null')::jsonb, due_at,
                fares, changed, payment_method,
                EXISTS (SELECT FROM showings WHERE opening = new.opening AND showings.cancelled AND showing = COALESCE(
                    (SELECT showing FROM holds WHERE opening = new.opening AND hold = new.hold),
                    (SELECT showing FROM bookings WHERE opening = new.opening AND booking = new.booking)))
         FROM UNNEST($1::text[], $2::uuid[], $3::bigint[], $4::text[], $5::uuid[], $6::text[], $7::bigint[], $8::jsonb[],
                     $9::bigint[], $10::text[])
              AS new (opening, booking, seats_left, payment_reference, hold, cancelled, due_at, fares, changed, payment_method)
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
        .bind(Vec::from_iter(rows.iter().map(|(_, due)| stored_fares(&due.fares))))
        .bind(column_values(rows, |(_, due)| to_bigint(due.changed)))
        .bind(column_values(rows, |(_, due)| stored_method(due.payment_method)));
    insert.execute(connection).await?;
    Ok(())
}
