//! Stores closed openings' queues in Postgres.
//!
//! Readers identify an archive by the `source` checkpoint stored in Redis. While that archive is missing they
//! get an error, never "no such ticket".

use std::collections::HashMap;
use std::convert::identity;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use sqlx::postgres::PgRow;
use sqlx::{Connection, PgConnection, QueryBuilder, Row};
use usher_events::ids::{OpeningId, Ticket};
use usher_events::policy::TICKET_CEILING;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_outbound::database::{Database, with_response_timeout};

use super::super::encode;
use super::replay::ReplayedQueue;
use super::{ArchiveError, ClosedOpening};
use crate::checkpoints::{from_bigint, to_bigint};
use crate::pool::CancellableConnection;
use crate::queue::{DrawBlock, DrawList, QueueReader, TicketView};
use crate::store::{Deadline, ViewError};
use crate::view_queries::Query;

const TICKETS_PER_INSERT: usize = 4_096;

/// The archive of closed openings' queues in Postgres. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Archive {
    pub(super) pool: Database,
    pub(super) replay_lock: Arc<tokio::sync::Mutex<()>>,
    /// Whether the latest archive pass of any partition failed.
    pub(super) is_failing: Arc<AtomicBool>,
}

/// What Postgres has recorded about a closed opening.
pub(super) struct ArchiveStatus {
    pub(super) is_archived: bool,
    pub(super) scheduled_offset: Option<Offset>,
}

fn view_error(reason: impl ToString) -> ViewError {
    ViewError { view: "queue archive", reason: reason.to_string() }
}

fn ticket_from_row(row: &PgRow) -> Result<Option<(Ticket, TicketView)>, sqlx::Error> {
    let ticket = |column| row.try_get::<Option<[u8; 32]>, _>(column).map(|bytes| bytes.map(Ticket));
    let count = |column| row.try_get::<Option<i32>, _>(column).map(|count| count.map(i32::cast_unsigned));
    let Some(own) = ticket("ticket")? else { return Ok(None) };
    let state = encode::decode_state(row.try_get::<i8, _>("state")?.cast_unsigned());
    let deadline = Option::zip(row.try_get("deadline_at")?, row.try_get("deadline_given")?);
    let view = TicketView {
        state: state.ok_or_else(|| sqlx::Error::Decode("unknown ticket state".into()))?,
        waits_for_venue: row.try_get("waits_for_venue")?,
        number: count("number")?,
        ahead: count("ahead")?,
        deadline: deadline.map(|(at, given)| Deadline { at: Timestamp(at), given: from_bigint(given) }),
        moved_from: ticket("moved_from")?,
        moved_to: ticket("moved_to")?,
    };
    Ok(Some((own, view)))
}

async fn insert_tickets(
    connection: &mut PgConnection,
    opening: &OpeningId,
    tickets: Vec<(Ticket, TicketView)>,
) -> Result<(), sqlx::Error> {
    if tickets.is_empty() {
        return Ok(());
    }
    let mut insert = QueryBuilder::new(
        "INSERT INTO archived_tickets
             (opening, ticket, state, number, ahead, deadline_at, deadline_given, moved_from, moved_to, waits_for_venue) ",
    );
    insert.push_values(tickets, |mut row, (ticket, view)| {
        row.push_bind(opening.as_str())
            .push_bind(ticket.0)
            .push_bind(encode::encode_state(view.state).cast_signed());
        row.push_bind(view.number.map(u32::cast_signed)).push_bind(view.ahead.map(u32::cast_signed));
        row.push_bind(view.deadline.map(|deadline| deadline.at.0));
        row.push_bind(view.deadline.map(|deadline| to_bigint(deadline.given)));
        row.push_bind(view.moved_from.map(|from| from.0)).push_bind(view.moved_to.map(|to| to.0));
        row.push_bind(view.waits_for_venue);
    });
    with_response_timeout(insert.build().persistent(false).execute(connection), identity).await.map(drop)
}

impl Archive {
    pub(super) fn new(pool: Database) -> Self {
        Self { pool, replay_lock: Arc::default(), is_failing: Arc::default() }
    }

    /// Returns the archive status of each of `openings`, in order.
    pub(super) async fn archive_statuses(
        &self,
        openings: &[ClosedOpening],
    ) -> Result<Vec<ArchiveStatus>, sqlx::Error> {
        let query = sqlx::query_as(
            "SELECT archived.opening IS NOT NULL,
                    (SELECT CASE WHEN what = 'OpeningScheduled' THEN at_offset END FROM operated
                     WHERE opening = closed.name AND archived.opening IS NULL ORDER BY at_offset LIMIT 1)
             FROM UNNEST($1::text[], $2::text[]) WITH ORDINALITY AS closed (name, source, nth)
             LEFT JOIN archived_queues archived ON archived.opening = closed.name AND archived.source = closed.source
             ORDER BY nth",
        );
        let query = query
            .bind(openings.iter().map(|closed| closed.opening.as_str()).collect::<Vec<_>>())
            .bind(openings.iter().map(|closed| closed.raw_checkpoint.as_str()).collect::<Vec<_>>());
        let rows: Vec<(bool, Option<i64>)> = query.fetch_all(&self.pool).await?;
        let status = |(is_archived, offset): (bool, Option<i64>)| ArchiveStatus {
            is_archived,
            scheduled_offset: offset.map(from_bigint),
        };
        Ok(rows.into_iter().map(status).collect())
    }

    /// Replaces the opening's archive in one transaction.
    pub(super) async fn write(&self, replayed: &ReplayedQueue) -> Result<(), ArchiveError> {
        let ReplayedQueue { closed_opening: ClosedOpening { opening, raw_checkpoint, .. }, queues, tickets } =
            replayed;
        if queues.status(opening, 0).await?.value.is_none() {
            return Err(view_error(format!("the replay missed the first event of `{opening}`")).into());
        }

        let cohort_index = DrawBlock::pack(&queues.draw_index(opening, DrawList::Cohort).await?);
        let order_index = DrawBlock::pack(&queues.draw_index(opening, DrawList::Order).await?);
        // Write this row first, so that its lock makes a second projector wait.
        let upsert = sqlx::query(
            "INSERT INTO archived_queues (opening, source, cohort, drawn, cohort_index, order_index)
             VALUES ($1, $2, $3, '', $4, $5)
             ON CONFLICT (opening) DO UPDATE SET (source, cohort, drawn, cohort_index, order_index) = ($2, $3, '', $4, $5)",
        );
        let upsert = upsert.bind(opening.as_str()).bind(raw_checkpoint);
        let upsert = upsert.bind(encode::pack_tickets(&queues.cohort(opening).await?));
        let upsert = upsert.bind(cohort_index).bind(order_index);

        // Write the drawn order separately: with the cohort, it would exceed a statement's size limit for the largest
        // lobby.
        let set_order = sqlx::query("UPDATE archived_queues SET drawn = $2 WHERE opening = $1");
        let set_order =
            set_order.bind(opening.as_str()).bind(encode::pack_tickets(&queues.order(opening).await?));
        let delete = sqlx::query("DELETE FROM archived_tickets WHERE opening = $1").bind(opening.as_str());

        let mut held = CancellableConnection::acquire(&self.pool).await?;
        let mut transaction = with_response_timeout(held.connection.begin(), identity).await?;
        with_response_timeout(upsert.execute(&mut *transaction), identity).await?;
        with_response_timeout(set_order.execute(&mut *transaction), identity).await?;
        with_response_timeout(delete.execute(&mut *transaction), identity).await?;
        for chunk in tickets.chunks(TICKETS_PER_INSERT) {
            let mut rows = Vec::with_capacity(chunk.len());
            for ticket in chunk {
                rows.extend(queues.ticket(opening, 0, ticket).await?.value.map(|view| (*ticket, view)));
            }
            insert_tickets(&mut transaction, opening, rows).await?;
        }
        with_response_timeout(transaction.commit(), identity).await?;
        held.release();
        Ok(())
    }

    /// Runs a query on `archived_queues`. Fails if there is no row, which means that the archive is being
    /// rebuilt.
    async fn fetch_rows(&self, query: Query<'_>) -> Result<Vec<PgRow>, ViewError> {
        let rows = query.fetch_all(&self.pool).await.map_err(view_error)?;
        if rows.is_empty() { Err(view_error("it is being rebuilt from the log")) } else { Ok(rows) }
    }

    /// Looks up each of `tickets`, in order.
    pub(super) async fn tickets(
        &self,
        opening: &OpeningId,
        source: &str,
        tickets: &[Ticket],
    ) -> Result<Vec<Option<TicketView>>, ViewError> {
        let query = sqlx::query(
            "SELECT ticket, state, number, ahead, deadline_at, deadline_given, moved_from, moved_to, waits_for_venue
             FROM archived_queues queues
             LEFT JOIN archived_tickets tickets ON tickets.opening = $1 AND ticket = ANY($3)
             WHERE queues.opening = $1 AND source = $2",
        );
        let requested: Vec<&[u8]> = tickets.iter().map(|ticket| &ticket.0[..]).collect();
        let rows = self.fetch_rows(query.bind(opening.as_str()).bind(source).bind(requested)).await?;
        let found = rows.iter().filter_map(|row| ticket_from_row(row).transpose());
        let found: HashMap<_, _> = found.collect::<Result<_, _>>().map_err(view_error)?;
        Ok(tickets.iter().map(|ticket| found.get(ticket).copied()).collect())
    }

    /// Returns the number of the archived waiting ticket with `skip` others ahead; see
    /// [`QueueReader::nth_waiting`].
    pub(super) async fn nth_waiting(
        &self,
        opening: &OpeningId,
        source: &str,
        skip: u32,
    ) -> Result<Option<u32>, ViewError> {
        let query = sqlx::query(
            "SELECT (SELECT min(number) FROM archived_tickets WHERE opening = $1 AND state = 'W' AND ahead = $3)
             FROM archived_queues WHERE opening = $1 AND source = $2",
        );
        let rows =
            self.fetch_rows(query.bind(opening.as_str()).bind(source).bind(skip.cast_signed())).await?;
        Ok(rows[0].try_get::<Option<i32>, _>(0).map_err(view_error)?.map(i32::cast_unsigned))
    }

    /// Returns a `range` of one of the draw's lists, or all of it.
    pub(crate) async fn draw_slice(
        &self,
        opening: &OpeningId,
        source: &str,
        list: DrawList,
        range: Option<Range<usize>>,
    ) -> Result<Vec<Ticket>, ViewError> {
        // Tickets are hashes and do not compress. Postgres therefore stores the list uncompressed, which lets `substr`
        // read only the requested bytes.
        let query = sqlx::query(match list {
            DrawList::Cohort => {
                "SELECT substr(cohort, $3, $4) FROM archived_queues WHERE opening = $1 AND source = $2"
            }
            DrawList::Order => {
                "SELECT substr(drawn, $3, $4) FROM archived_queues WHERE opening = $1 AND source = $2"
            }
        });
        let range = range.unwrap_or(0..TICKET_CEILING as usize);
        let bytes = |tickets: usize| i32::try_from(tickets * 32).map_err(view_error);
        let query =
            query.bind(opening.as_str()).bind(source).bind(bytes(range.start)? + 1).bind(bytes(range.len())?);
        Ok(encode::unpack_tickets(self.fetch_rows(query).await?[0].try_get(0).map_err(view_error)?))
    }

    /// Returns the packed index of one of the draw's lists. Archives from older releases have none.
    pub(crate) async fn draw_index(
        &self,
        opening: &OpeningId,
        source: &str,
        list: DrawList,
    ) -> Result<Option<Vec<Ticket>>, ViewError> {
        let query = sqlx::query(match list {
            DrawList::Cohort => "SELECT cohort_index FROM archived_queues WHERE opening = $1 AND source = $2",
            DrawList::Order => "SELECT order_index FROM archived_queues WHERE opening = $1 AND source = $2",
        });
        let rows = self.fetch_rows(query.bind(opening.as_str()).bind(source)).await?;
        let bytes: Option<&[u8]> = rows[0].try_get(0).map_err(view_error)?;
        Ok(bytes.map(encode::unpack_tickets))
    }
}
