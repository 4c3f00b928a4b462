//! Helpers for querying views in Postgres.
//!
//! Each query is a single statement that also reads the checkpoint, so the rows and the checkpoint come from
//! one snapshot. There is no transaction that a cancelled caller could leave open.

use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_events::ids::{InvalidId, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_outbound::database::Database;

use crate::checkpoints::{from_bigint, view_error};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Takeover, ViewError};

/// Builds a query whose rows include a projection's checkpoint for partition `$1`. Result rows must have a
/// `found` column. An empty result yields one row that contains only the checkpoint.
macro_rules! with_checkpoint {
    ($answer:literal) => {
        $crate::view_queries::with_checkpoint!("booking", $answer)
    };
    ($projection:literal, $answer:expr) => {
        sqlx::query(concat!(
            "SELECT places.position AS at_position, places.claim_offset, places.claim_at, answer.*
             FROM (VALUES (0)) AS once
             LEFT JOIN places ON places.projection = '",
            $projection,
            "' AND places.partition = $1
             LEFT JOIN (",
            $answer,
            ") AS answer ON true"
        ))
    };
}
pub(crate) use with_checkpoint;

/// Builds a checkpointed query for one page of the rows of `$all`, ordered by `$key`. `$3` is the limit, `$4`
/// is null on the first page, and `$behind` is the key after which later pages start.
macro_rules! paged {
    ($projection:literal, $key:literal > $behind:literal, $all:expr) => {
        $crate::view_queries::with_checkpoint!(
            $projection,
            concat!(
                "WITH listed AS NOT MATERIALIZED (",
                $all,
                ")
             SELECT true AS found, *, CASE WHEN $4 IS NULL THEN (SELECT count(*) FROM listed) END AS total
             FROM listed WHERE $4 IS NULL OR (",
                $key,
                ") > (",
                $behind,
                ") ORDER BY ",
                $key,
                " LIMIT $3"
            )
        )
        // Plan the statement for the given filters each time, because a generic plan would use no index.
        .persistent(false)
    };
}
pub(crate) use paged;

pub(crate) type Query<'q> = sqlx::query::Query<'q, sqlx::Postgres, sqlx::postgres::PgArguments>;

/// Runs a query built by [`with_checkpoint`] and returns its rows with the checkpoint.
pub(crate) async fn fetch_rows(pool: &Database, query: Query<'_>) -> Result<AsOf<Vec<PgRow>>, ViewError> {
    query.fetch_all(pool).await.and_then(split_checkpoint).map_err(view_error)
}

/// Runs a query without a checkpoint, whose rows are JSON texts. It is planned each time, because a generic plan would use
/// no index.
pub(crate) async fn fetch_json<T: serde::de::DeserializeOwned>(
    pool: &Database,
    query: Query<'_>,
) -> Result<Vec<T>, ViewError> {
    let rows = query.persistent(false).fetch_all(pool).await.map_err(view_error)?;
    rows.iter().map(|row| row.try_get(0).and_then(decode_json).map_err(view_error)).collect()
}

/// Separates the result rows from the checkpoint columns.
fn split_checkpoint(mut rows: Vec<PgRow>) -> Result<AsOf<Vec<PgRow>>, sqlx::Error> {
    let first = rows.first().ok_or(sqlx::Error::RowNotFound)?;
    let position: Option<i64> = first.try_get("at_position")?;
    let claim_offset: Option<i64> = first.try_get("claim_offset")?;
    let claim_at: Option<i64> = first.try_get("claim_at")?;
    let takeover = claim_offset.zip(claim_at);
    let takeover = takeover.map(|(offset, at)| Takeover { offset: from_bigint(offset), at: Timestamp(at) });
    if first.try_get::<Option<bool>, _>("found")?.is_none() {
        rows.clear();
    }
    Ok(AsOf { position: from_bigint(position.unwrap_or(0)), takeover, value: rows })
}

pub(crate) fn decode_rows<T>(
    rows: AsOf<Vec<PgRow>>,
    decode: impl FnOnce(Vec<PgRow>) -> Result<T, sqlx::Error>,
) -> Result<AsOf<T>, ViewError> {
    let AsOf { position, takeover, value } = rows;
    Ok(AsOf { position, takeover, value: decode(value).map_err(view_error)? })
}

/// Decodes the result of a query built by [`paged`] into a page. `key` must order the rows as the query does.
pub(crate) fn decode_page<T, Id, Key: Ord>(
    rows: AsOf<Vec<PgRow>>,
    paging: Paging<Id>,
    decode: impl Fn(&PgRow) -> Result<T, sqlx::Error>,
    key: impl Fn(&T) -> Key,
) -> Result<AsOf<Page<T>>, ViewError> {
    decode_rows(rows, |found| {
        let total: Option<i64> = found.first().map_or(Ok(None), |row| row.try_get("total"))?;
        let mut rows = found.iter().map(decode).collect::<Result<Vec<_>, _>>()?;
        // Sort the rows again, because the SQL join with the checkpoint does not preserve their order.
        rows.sort_unstable_by_key(key);
        Ok(Page { rows, total: paging.behind.is_none().then(|| total.map_or(0, from_bigint)) })
    })
}

/// Sorts rows by a `bigint` column, because the SQL join with the checkpoint does not preserve their order.
pub(crate) fn sort_by_column(rows: Vec<PgRow>, column: &str) -> Result<Vec<PgRow>, sqlx::Error> {
    let with_key = |row: PgRow| row.try_get::<i64, _>(column).map(|key| (key, row));
    let mut rows = rows.into_iter().map(with_key).collect::<Result<Vec<_>, _>>()?;
    rows.sort_by_key(|(key, _)| *key);
    Ok(rows.into_iter().map(|(_, row)| row).collect())
}

pub(crate) fn id_texts(openings: &[OpeningId]) -> Vec<&str> {
    openings.iter().map(OpeningId::as_str).collect()
}

pub(crate) fn decode_id<T>(parsed_id: Result<T, InvalidId>) -> Result<T, sqlx::Error> {
    parsed_id.map_err(|error| sqlx::Error::Decode(Box::new(error)))
}

pub(crate) fn decode_ticket(row: &PgRow) -> Result<Ticket, sqlx::Error> {
    row.try_get("ticket").map(Ticket)
}

/// Deserialises the text of a JSON column.
pub(crate) fn decode_json<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, sqlx::Error> {
    serde_json::from_str(text).map_err(|error| sqlx::Error::Decode(Box::new(error)))
}
