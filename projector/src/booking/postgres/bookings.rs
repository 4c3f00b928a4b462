//! Reads and writes the rows of the table `bookings`.

use std::collections::HashMap;

use sqlx::postgres::PgRow;
use sqlx::types::Json;
use sqlx::{PgConnection, Row};
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, ShowingId};
use usher_events::states::BookingState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;

use super::super::{BookingEdit, BookingView};
use super::columns::Columns;
use super::read::{json_or_default, method_from_row};
use super::write::{require_row_count, stored_fares, stored_method};
use crate::checkpoints::{from_bigint, to_bigint};
use crate::tables::TableWriteError;
use crate::view_queries::{decode_id, decode_json, decode_ticket};

type BookingRow = (OpeningId, BookingView);

/// The columns that [`booking_from_row`] decodes.
macro_rules! booking_columns {
    () => {
        "booking, ticket, hold, showing, seats::text AS seats, cancelled, payment_reference, reference, late, booked_at,
         check_ins::text AS check_ins, fares::text AS fares, former_references::text AS former_references, changed,
         is_unpaid(bookings) AS unpaid, collected_at, method, exchanged_from::text AS exchanged_from,
         exchanged_for::text AS exchanged_for, unfinished_exchange::text AS unfinished_exchange"
    };
}
pub(super) use booking_columns;

pub(super) fn booking_from_row(row: &PgRow) -> Result<BookingView, sqlx::Error> {
    let cancelled: bool = row.try_get("cancelled")?;
    Ok(BookingView {
        booking: BookingId(row.try_get("booking")?),
        ticket: decode_ticket(row)?,
        hold: HoldId(row.try_get("hold")?),
        showing: decode_id(ShowingId::new(row.try_get("showing")?))?,
        seats: decode_json(row.try_get("seats")?)?,
        state: if cancelled { BookingState::Cancelled } else { BookingState::Booked },
        payment_reference: decode_id(PaymentReference::new(row.try_get("payment_reference")?))?,
        reference: row.try_get("reference")?,
        late: row.try_get("late")?,
        booked_at: row.try_get::<Option<i64>, _>("booked_at")?.map(Timestamp),
        unpaid: row.try_get("unpaid")?,
        paid_at: row.try_get::<Option<i64>, _>("collected_at")?.map(Timestamp),
        method: method_from_row(row, "method")?,
        exchanged_from: json_or_default(row, "exchanged_from")?,
        exchanged_for: json_or_default(row, "exchanged_for")?,
        unfinished_exchange: json_or_default(row, "unfinished_exchange")?,
        check_ins: decode_json(row.try_get("check_ins")?)?,
        fares: json_or_default(row, "fares")?,
        former_references: json_or_default(row, "former_references")?,
        changed: from_bigint(row.try_get("changed")?),
    })
}

/// Returns the primary key, and the columns that both a new and an edited booking set.
fn common_columns(rows: &[BookingRow]) -> Columns<'_, BookingRow> {
    Columns::of(rows)
        .with("opening", |(opening, _)| opening.as_str())
        .with("booking", |(_, it)| it.booking.0)
        .with("seats", |(_, it)| Json(&it.seats))
        .with("cancelled", |(_, it)| it.state == BookingState::Cancelled)
        .with("reference", |(_, it)| it.reference.as_deref())
        .with("fares", |(_, it)| stored_fares(&it.fares))
        .with("method", |(_, it)| stored_method(it.method))
        .with("changed", |(_, it)| to_bigint(it.changed))
}

pub(super) async fn add(connection: &mut PgConnection, rows: &[BookingRow]) -> Result<(), sqlx::Error> {
    let columns = common_columns(rows)
        .with("ticket", |(_, it)| it.ticket.0)
        .with("hold", |(_, it)| it.hold.0)
        .with("showing", |(_, it)| it.showing.as_str())
        .with("payment_reference", |(_, it)| it.payment_reference.as_str())
        .with("late", |(_, it)| it.late)
        .with("booked_at", |(_, it)| it.booked_at.map(|at| at.0))
        .with("exchanged_from", |(_, it)| it.exchanged_from.as_ref().map(Json))
        .with("by_visitor", |(_, it)| it.unpaid);
    columns.insert(connection, "bookings").await
}

/// Reads the bookings, applies the same edits as the in-memory view, and writes them back.
pub(super) async fn edit(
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

    let columns = common_columns(&rows)
        .with("check_ins", |(_, it)| Json(&it.check_ins))
        .with("seats_in", |(_, it)| if_checked_in_by_seat(it, it.checked_in_seats()))
        .with("scans", |(_, it)| if_checked_in_by_seat(it, it.max_check_ins()))
        .with("former_references", |(_, it)| {
            (!it.former_references.is_empty()).then_some(Json(&it.former_references))
        })
        .with("exchanged_for", |(_, it)| it.exchanged_for.as_ref().map(Json))
        .with("unfinished_exchange", |(_, it)| it.unfinished_exchange.as_ref().map(Json))
        .with("collected_at", |(_, it)| it.paid_at.map(|at| at.0));
    columns.update(connection, "bookings", &["opening", "booking"]).await?;
    Ok(())
}

/// The counts of check-ins are null unless one lists seats. Queries derive them from `check_ins` then.
fn if_checked_in_by_seat(booking: &BookingView, count: usize) -> Option<i64> {
    booking.check_ins.iter().any(|check_in| !check_in.seats.is_empty()).then(|| to_bigint(count as u64))
}
