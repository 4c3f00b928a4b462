//! Lists the bookings and refunds that the booking view has and the log lacks.

use serde::Serialize;
use serde_json::Value;
use sqlx::postgres::PgRow;
use sqlx::{Connection, FromRow, Row};
use usher_events::ids::BookingId;
use usher_events::ledger;
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_outbound::database::Database;
use usher_outbound::database::pooled_connection::PooledConnection;

use crate::checkpoints::{from_bigint, is_in_partition, store_error, to_bigint};
use crate::store::StoreError;

/// Selects the newest booking and refund changes before an offset. The query runs only after data loss, so it is not
/// worth an index.
const NEWEST_CHANGES_SQL: &str = "
    WITH newest AS (
        SELECT * FROM (
            SELECT opening, booking, changed, false AS is_refund, payment_reference, hold, seats FROM bookings
            UNION ALL
            SELECT opening, booking, changed, true, payment_reference, hold, cancelled FROM refunds
        ) changes
        WHERE opening = ANY($1) AND changed > 0 AND changed < $2
        ORDER BY changed DESC FETCH FIRST 10000 ROWS WITH TIES)
    SELECT newest.opening, newest.booking, newest.changed, is_refund, newest.payment_reference, bookings.reference,
           coalesce(bookings.showing, holds.showing) AS showing, coalesce(newest.seats, holds.seats) AS seats,
           holds.changed AS confirmed
    FROM newest
    LEFT JOIN bookings ON bookings.opening = newest.opening AND bookings.booking = newest.booking
    LEFT JOIN holds ON holds.opening = newest.opening AND holds.hold = newest.hold
    ORDER BY newest.changed DESC, is_refund";

/// The kind of change that is missing from the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LostKind {
    /// The booking's confirmation was lost, so its seats can be sold again.
    Booking,
    /// A later change of the booking: a cancellation, move, check-in, payment or new door code.
    Change,
    /// The record that a refund is due, or that it was paid.
    Refund,
}

/// A booking or refund whose latest change the log has lost, as the booking view last had it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LostChange {
    /// What was lost.
    pub lost: LostKind,
    /// The opening's id.
    pub opening: String,
    /// The booking's id.
    pub booking: BookingId,
    /// The booking's reference, unless the payment led to no booking.
    pub reference: Option<String>,
    /// The showing's id.
    pub showing: Option<String>,
    /// The booking's seats, or those that the refund is for.
    pub seats: Option<Value>,
    /// The shop's reference for the payment.
    pub payment_reference: String,
}

struct ChangeRow {
    change: LostChange,
    offset: Offset,
    /// The log offset at which the booking was confirmed, taken from its hold's last change. `None` for a refund, or
    /// if an older release wrote the row.
    confirmed_offset: Option<Offset>,
}

impl FromRow<'_, PgRow> for ChangeRow {
    fn from_row(row: &PgRow) -> Result<Self, sqlx::Error> {
        let is_refund: bool = row.try_get("is_refund")?;
        let confirmed: Option<i64> = row.try_get("confirmed")?;
        Ok(Self {
            change: LostChange {
                lost: if is_refund { LostKind::Refund } else { LostKind::Change },
                opening: row.try_get("opening")?,
                booking: BookingId(row.try_get("booking")?),
                reference: row.try_get("reference")?,
                showing: row.try_get("showing")?,
                seats: row.try_get("seats")?,
                payment_reference: row.try_get("payment_reference")?,
            },
            offset: from_bigint(row.try_get("changed")?),
            // Older releases stored no offset, so it is 0. Their bookings predate any loss, and need no check.
            confirmed_offset: confirmed.filter(|offset| !is_refund && *offset > 0).map(from_bigint),
        })
    }
}

fn read_error(error: ReadError) -> StoreError {
    StoreError::Unavailable(error.to_string())
}

/// Whether the log's record at `offset` concerns `booking`.
async fn is_logged(
    log: &dyn Log,
    (partition, end): (Partition, Offset),
    offset: Offset,
    booking: BookingId,
) -> Result<bool, StoreError> {
    if offset >= end {
        return Ok(false);
    }
    let records = log.read(partition, offset).next().await.map_err(read_error)?;
    let event = records.first().and_then(|stored| stored.record.event().ok());
    Ok(event.is_some_and(|event| {
        let entries = ledger::entries(&event, None);
        entries
            .iter()
            .any(|entry| entry.booking.or(entry.refund.map(|refund| refund.booking)) == Some(booking))
    }))
}

async fn newest_changes(
    pool: &Database,
    openings: &[String],
    before: Offset,
) -> Result<Vec<ChangeRow>, sqlx::Error> {
    let mut connection = PooledConnection::acquire(pool).await?;
    let mut transaction = connection.begin().await?;
    sqlx::query("SET LOCAL statement_timeout = '15min'").execute(&mut *transaction).await?;
    let query = sqlx::query_as(NEWEST_CHANGES_SQL).bind(openings).bind(to_bigint(before));
    let rows = query.fetch_all(&mut *transaction).await?;
    transaction.commit().await.map(|()| rows)
}

/// Returns the changes that `partition` has lost, oldest first. `partitions` is the log's partition count. A log loses
/// only its newest records, so the search ends at the newest change that the log still has.
pub async fn lost_changes(
    pool: &Database,
    log: &dyn Log,
    partition: Partition,
    partitions: u32,
) -> Result<Vec<LostChange>, StoreError> {
    let mut openings: Vec<String> = sqlx::query_scalar("SELECT DISTINCT opening FROM plans")
        .fetch_all(pool)
        .await
        .map_err(store_error)?;
    openings.retain(|opening| is_in_partition(opening, partition, partitions));

    let extent = (partition, log.end(partition).await.map_err(read_error)?);
    let mut lost = Vec::new();
    let mut before = i64::MAX.cast_unsigned();
    'search: loop {
        let rows = newest_changes(pool, &openings, before).await.map_err(store_error)?;
        let Some(oldest) = rows.last() else { break };
        before = oldest.offset;
        for ChangeRow { mut change, offset, confirmed_offset } in rows {
            if is_logged(log, extent, offset, change.booking).await? {
                break 'search;
            }
            if let Some(confirmed) = confirmed_offset
                && !is_logged(log, extent, confirmed, change.booking).await?
            {
                change.lost = LostKind::Booking;
            }
            lost.push(change);
        }
    }

    lost.reverse();
    Ok(lost)
}
