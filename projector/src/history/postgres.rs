//! The projection that stores visitors' histories in Postgres.

use std::time::Duration;

use async_trait::async_trait;
use sqlx::postgres::PgRow;
use sqlx::{AssertSqlSafe, PgConnection, Row};
use usher_events::event::Event;
use usher_events::ids::{OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_outbound::database::Database;

use super::{
    FunnelStage, HistoryDetails, HistoryEntry, HistoryReader, MAX_HISTORY_ENTRIES, OpeningFunnel,
    for_each_ticket_detail,
};
use crate::checkpoints::{Checkpoints, from_bigint, to_bigint, view_error};
use crate::page::{Page, Paging};
use crate::store::{AsOf, Batch, PositionedEvent, ViewError};
use crate::tables::{BUSY_REPORTING_BATCH_INTERVAL, REPORTING_BATCH_INTERVAL, TableWriteError, Tables};
use crate::view_queries::{
    decode_json, decode_page, decode_rows, decode_ticket, fetch_rows, id_texts, paged, with_checkpoint,
};

/// Events that affect all waiting visitors are stored under the house's ticket, which never queues.
const ALL_VISITORS_TICKET: Ticket = Ticket::HOUSE;

/// The visitors' history in Postgres. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresHistory {
    checkpoints: Checkpoints,
}

impl PostgresHistory {
    /// Uses the tables in the database of `pool`, which must already be migrated.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), "history") }
    }
}

fn history_entry_from_row(row: &PgRow) -> Result<HistoryEntry, sqlx::Error> {
    // Rows written by earlier releases have no details.
    let details: Option<&str> = row.try_get("details")?;
    let details = details.map_or(Ok(HistoryDetails::default()), serde_json::from_str);
    Ok(HistoryEntry {
        offset: from_bigint(row.try_get("at_offset")?),
        at: Timestamp(row.try_get("at")?),
        what: row.try_get("what")?,
        details: details.map_err(|error| sqlx::Error::Decode(Box::new(error)))?,
    })
}

#[async_trait]
impl HistoryReader for PostgresHistory {
    async fn of(
        &self,
        opening: &OpeningId,
        partition: Partition,
        ticket: &Ticket,
    ) -> Result<AsOf<Vec<HistoryEntry>>, ViewError> {
        let query = with_checkpoint!(
            "history",
            "SELECT true AS found, at_offset, at, what, details::text AS details FROM ticket_history
             WHERE opening = $2 AND (ticket = $3 OR ticket = $4 AND for_all) AND at_offset >=
                   (SELECT min(at_offset) FROM ticket_history WHERE opening = $2 AND ticket = $3)
             ORDER BY at_offset DESC LIMIT $5"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str()).bind(ticket.0.to_vec());
        let query = query
            .bind(ALL_VISITORS_TICKET.0.to_vec())
            .bind(i64::try_from(MAX_HISTORY_ENTRIES).unwrap_or(i64::MAX));
        let found = fetch_rows(&self.checkpoints.pool, query).await?;
        decode_rows(found, |rows| {
            let mut entries = rows.iter().map(history_entry_from_row).collect::<Result<Vec<_>, _>>()?;
            entries.sort_by_key(|happened| happened.offset);
            Ok(entries)
        })
    }

    async fn openings_of(
        &self,
        openings: &[OpeningId],
        _: u32,
        ticket: &Ticket,
    ) -> Result<Vec<OpeningId>, ViewError> {
        let query = sqlx::query_scalar(
            "SELECT DISTINCT opening FROM ticket_history WHERE opening = ANY($1) AND ticket = $2",
        );
        let query = query.bind(id_texts(openings)).bind(ticket.0.to_vec()).persistent(false);
        let joined: Vec<String> = query.fetch_all(&self.checkpoints.pool).await.map_err(view_error)?;
        Ok(openings
            .iter()
            .filter(|opening| joined.iter().any(|it| it == opening.as_str()))
            .cloned()
            .collect())
    }

    async fn visitors(
        &self,
        opening: &OpeningId,
        partition: Partition,
        reached: Option<FunnelStage>,
        paging: Paging<Ticket>,
    ) -> Result<AsOf<Page<(Ticket, FunnelStage)>>, ViewError> {
        let query = paged!(
            "analytics",
            "ticket" > "$4",
            "SELECT * FROM (
                 SELECT ticket, num_nonnulls(admitted_at, entered_at, held_at, booked_at) AS stage
                 FROM analytics.visitors WHERE opening = $2
             ) AS staged WHERE $5 IS NULL OR stage = $5"
        );
        let query =
            query.bind(partition.cast_signed()).bind(opening.as_str()).bind(to_bigint(paging.limit as u64));
        let query = query.bind(paging.behind.map(|last| last.0)).bind(reached.map(|stage| stage as i32));
        let place = |row: &PgRow| {
            Ok((decode_ticket(row)?, FunnelStage::ALL[row.try_get::<i32, _>("stage")? as usize]))
        };
        decode_page(fetch_rows(&self.checkpoints.pool, query).await?, paging, place, |(ticket, _)| *ticket)
    }

    async fn course(
        &self,
        opening: &OpeningId,
        partition: Partition,
    ) -> Result<AsOf<OpeningFunnel>, ViewError> {
        let query = with_checkpoint!(
            "analytics",
            "SELECT true AS found,
                 (SELECT ARRAY[count(joined_at), count(admitted_at), count(entered_at), count(held_at), count(booked_at)]
                  FROM analytics.visitors WHERE opening = $2) AS funnel,
                 (SELECT COALESCE(json_object_agg(reason, count), '{}')::text FROM (
                      SELECT reason, sum(count) AS count FROM analytics.refusals WHERE opening = $2 GROUP BY reason
                  ) AS reasons) AS refusals,
                 (SELECT COALESCE(json_agg(json_build_array(json_build_array(showing, began), seats)), '[]')::text FROM (
                      SELECT showing, at / 60000 * 60000 AS began, ARRAY[sum(booked), sum(cancelled)] AS seats
                      FROM analytics.sales WHERE opening = $2 AND booked + cancelled > 0 GROUP BY 1, 2
                  ) AS sold) AS minutes"
        );
        let query = query.bind(partition.cast_signed()).bind(opening.as_str());

        decode_rows(fetch_rows(&self.checkpoints.pool, query).await?, |rows| {
            let row = rows.first().ok_or(sqlx::Error::RowNotFound)?;
            Ok(OpeningFunnel {
                funnel: row.try_get::<[i64; 5], _>("funnel")?.map(from_bigint),
                refusals: decode_json(row.try_get("refusals")?)?,
                minutes: decode_json::<Vec<_>>(row.try_get("minutes")?)?.into_iter().collect(),
            })
        })
    }
}

/// Column arrays for a bulk insert into `ticket_history`.
#[derive(Default)]
struct HistoryColumns<'a> {
    openings: Vec<&'a str>,
    tickets: Vec<Vec<u8>>,
    offsets: Vec<i64>,
    times: Vec<i64>,
    event_types: Vec<&'a str>,
    details: Vec<String>,
    concerns_all_visitors: Vec<bool>,
}

impl<'a> HistoryColumns<'a> {
    fn add_row(
        &mut self,
        located: &'a PositionedEvent,
        ticket: &Ticket,
        details: &HistoryDetails,
    ) -> Result<(), TableWriteError> {
        let event: &Event = &located.event;
        self.details.push(serde_json::to_string(details)?);
        self.openings.push(located.opening.as_str());
        self.tickets.push(ticket.0.to_vec());
        self.offsets.push(to_bigint(located.offset));
        self.times.push(event.at().0);
        self.event_types.push(event.kind());
        self.concerns_all_visitors.push(event.concerns_all());
        Ok(())
    }
}

#[async_trait]
impl Tables for PostgresHistory {
    const STEP_INTERVAL: Duration = REPORTING_BATCH_INTERVAL;
    const BUSY_STEP_INTERVAL: Duration = BUSY_REPORTING_BATCH_INTERVAL;
    const IS_DEFERRABLE: bool = true;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        insert_history(connection, batch, "ON CONFLICT DO NOTHING").await
    }

    async fn write_optimistically(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        insert_history(connection, batch, "").await
    }
}

async fn insert_history(
    connection: &mut PgConnection,
    batch: &Batch,
    on_conflict: &'static str,
) -> Result<(), TableWriteError> {
    let mut rows = HistoryColumns::default();
    let mut first_error = None;
    for located in &batch.events {
        for_each_ticket_detail(&located.event, |ticket, details| {
            first_error = rows.add_row(located, ticket, &details).err().or(first_error.take());
        });
        if located.event.concerns_all() {
            rows.add_row(located, &ALL_VISITORS_TICKET, &HistoryDetails::default())?;
        }
    }
    if let Some(first_error) = first_error {
        return Err(first_error);
    }

    if !rows.openings.is_empty() {
        let insert = sqlx::query(AssertSqlSafe(format!(
            "INSERT INTO ticket_history (opening, ticket, at_offset, at, what, details, for_all)
             SELECT opening, ticket, at_offset, at, what, details::jsonb, for_all
             FROM UNNEST($1::text[], $2::bytea[], $3::bigint[], $4::bigint[], $5::text[], $6::text[], $7::bool[])
                  AS new (opening, ticket, at_offset, at, what, details, for_all)
             {on_conflict}"
        )));
        let insert = insert.bind(&rows.openings[..]).bind(&rows.tickets[..]).bind(&rows.offsets[..]);
        let insert = insert.bind(&rows.times[..]).bind(&rows.event_types[..]).bind(&rows.details[..]);
        insert.bind(&rows.concerns_all_visitors[..]).execute(connection).await?;
    }
    Ok(())
}
