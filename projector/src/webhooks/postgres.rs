//! The outbox in Postgres, which any number of dispatchers can share.

mod backlog;
mod backup;
mod receivers;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sqlx::postgres::PgRow;
use sqlx::{Connection, PgConnection, Postgres, Row, Transaction};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_outbound::database::Database;
use usher_outbound::database::pooled_connection::PooledConnection;
use uuid::Uuid;

use super::PROJECTION_NAME;
use super::message::{Message, MessageOrder, messages_for_receivers};
use super::outbox::{DeliveryFailure, DeliveryQueue, DeliveryQueueStatus, Outbox, OutboxError};
use super::receiver::Receiver;
use crate::checkpoints::{Checkpoints, from_bigint, to_bigint};
use crate::repair::Repair;
use crate::store::Batch;
use crate::tables::{FREQUENT_QUEUE_EVENTS, TableWriteError, Tables};

/// The outbox in Postgres. Cheap to clone.
#[derive(Debug, Clone)]
pub struct PostgresOutbox {
    checkpoints: Checkpoints,
    receivers: Arc<Vec<Receiver>>,
}

fn outbox_error(error: sqlx::Error) -> OutboxError {
    OutboxError::Unavailable(format!("Postgres: {error}"))
}

fn seconds(duration: Duration) -> f64 {
    duration.as_secs_f64()
}

/// Returns the string that a value serialises to in JSON.
fn to_json_name(value: &impl Serialize) -> Result<String, serde_json::Error> {
    Ok(serde_json::to_value(value)?.as_str().unwrap_or_default().to_owned())
}

fn from_json_name<T: DeserializeOwned>(name: String) -> Result<T, sqlx::Error> {
    serde_json::from_value(Value::String(name)).map_err(|error| sqlx::Error::Decode(error.into()))
}

/// The columns of a message and its delivery queue.
macro_rules! message_columns {
    () => {
        "receiver, opening, at_offset, part, id, kind, body, since, attempts, refusals, fault,
         died_at IS NOT NULL AS is_dead"
    };
}
use message_columns;

fn message_from_row(row: &PgRow) -> Result<Message, sqlx::Error> {
    let number = |value: i32| u32::try_from(value).unwrap_or_default();
    Ok(Message {
        order: MessageOrder {
            offset: from_bigint(row.try_get("at_offset")?),
            part: number(row.try_get("part")?),
        },
        id: row.try_get("id")?,
        kind: from_json_name(row.try_get("kind")?)?,
        body: row.try_get("body")?,
        since: Timestamp(row.try_get("since")?),
        attempts: number(row.try_get("attempts")?),
        refusals: number(row.try_get("refusals")?),
        fault: row.try_get("fault")?,
    })
}

/// Returns each receiver's name, with the time when it was first registered.
async fn registered_since(pool: &Database) -> Result<impl Iterator<Item = (String, Timestamp)>, OutboxError> {
    let query = sqlx::query_as("SELECT name, since FROM usher_webhooks.receivers");
    let rows: Vec<(String, i64)> = query.fetch_all(pool).await.map_err(outbox_error)?;
    Ok(rows.into_iter().map(|(name, since)| (name, Timestamp(since))))
}

impl PostgresOutbox {
    /// Uses the outbox in the already migrated database of `pool`, for the given receivers.
    pub fn new(pool: impl Into<Database>, receivers: Arc<Vec<Receiver>>) -> Self {
        Self { checkpoints: Checkpoints::new(pool.into(), PROJECTION_NAME), receivers }
    }

    async fn connection(&self) -> Result<PooledConnection, OutboxError> {
        PooledConnection::acquire(&self.checkpoints.pool).await.map_err(outbox_error)
    }

    /// Begins a transaction that locks the queue. Fails if the caller has lost the lease.
    async fn lock_queue<'c>(
        connection: &'c mut PgConnection,
        queue: &DeliveryQueue,
    ) -> Result<Transaction<'c, Postgres>, OutboxError> {
        let mut transaction = connection.begin().await.map_err(outbox_error)?;
        let lock = sqlx::query(
            "SELECT FROM usher_webhooks.lines WHERE receiver = $1 AND opening = $2 AND lease = $3 FOR UPDATE",
        );
        let lock = lock.bind(&queue.receiver).bind(queue.opening.as_str()).bind(queue.lease);
        let locked = lock.fetch_optional(&mut *transaction).await.map_err(outbox_error)?;
        locked.map(|_| transaction).ok_or(OutboxError::Lost)
    }

    /// Records a failed delivery attempt in the message's row.
    async fn record_failure(
        transaction: &mut PgConnection,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        dead: bool,
    ) -> Result<(), OutboxError> {
        let update = sqlx::query(
            "UPDATE usher_webhooks.messages
             SET attempts = attempts + 1, refusals = refusals + $5::int, fault = $6,
                 died_at = CASE WHEN $7 THEN now() END
             WHERE receiver = $1 AND opening = $2 AND at_offset = $3 AND part = $4",
        );
        let update = update
            .bind(&queue.receiver)
            .bind(queue.opening.as_str())
            .bind(to_bigint(message.order.offset))
            .bind(message.order.part.cast_signed())
            .bind(i32::from(failure.refused))
            .bind(&failure.fault)
            .bind(dead);
        update.execute(transaction).await.map(drop).map_err(outbox_error)
    }

    async fn extend_lease(
        mut transaction: Transaction<'_, Postgres>,
        queue: &DeliveryQueue,
        lease: Duration,
    ) -> Result<(), OutboxError> {
        let update = sqlx::query(
            "UPDATE usher_webhooks.lines SET leased_until = now() + make_interval(secs => $3)
             WHERE receiver = $1 AND opening = $2",
        );
        let update = update.bind(&queue.receiver).bind(queue.opening.as_str()).bind(seconds(lease));
        update.execute(&mut *transaction).await.map_err(outbox_error)?;
        transaction.commit().await.map_err(outbox_error)
    }

    async fn end_lease(
        mut transaction: Transaction<'_, Postgres>,
        queue: &DeliveryQueue,
        retry_delay: Duration,
    ) -> Result<(), OutboxError> {
        let update = sqlx::query(
            "UPDATE usher_webhooks.lines
             SET lease = NULL, leased_until = NULL, due_at = now() + make_interval(secs => $3)
             WHERE receiver = $1 AND opening = $2",
        );
        let update = update.bind(&queue.receiver).bind(queue.opening.as_str()).bind(seconds(retry_delay));
        update.execute(&mut *transaction).await.map_err(outbox_error)?;
        transaction.commit().await.map_err(outbox_error)
    }

    async fn read_messages(
        &self,
        receiver: &str,
        opening: &OpeningId,
        dead: bool,
        limit: usize,
    ) -> Result<Vec<Message>, OutboxError> {
        let query = sqlx::query(concat!(
            "SELECT ",
            message_columns!(),
            " FROM usher_webhooks.messages
             WHERE receiver = $1 AND opening = $2 AND (died_at IS NOT NULL) = $3
             ORDER BY at_offset, part LIMIT $4",
        ));
        let query = query.bind(receiver).bind(opening.as_str()).bind(dead).bind(limit as i64);
        let rows = query.fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;
        rows.iter().map(message_from_row).collect::<Result<_, _>>().map_err(outbox_error)
    }
}

#[async_trait]
impl Tables for PostgresOutbox {
    const IGNORED_EVENTS: &'static [&'static str] = FREQUENT_QUEUE_EVENTS;

    fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    fn repair_strategy(&self) -> Repair<'_> {
        Repair::Rewind(self)
    }

    async fn write_in_transaction(
        &self,
        connection: &mut PgConnection,
        batch: &Batch,
    ) -> Result<(), TableWriteError> {
        if batch.events.is_empty() {
            return Ok(());
        }
        let subscriptions = self.subscriptions(connection).await?;

        let mut receivers = Vec::new();
        let mut openings = Vec::new();
        let mut offsets = Vec::new();
        let mut parts = Vec::new();
        let mut ids = Vec::new();
        let mut kinds = Vec::new();
        let mut bodies = Vec::new();
        let mut times = Vec::new();
        for addressed_message in messages_for_receivers(&subscriptions, &batch.events) {
            receivers.push(addressed_message.receiver);
            openings.push(addressed_message.opening.as_str().to_owned());
            offsets.push(to_bigint(addressed_message.message.order.offset));
            parts.push(addressed_message.message.order.part.cast_signed());
            ids.push(addressed_message.message.id);
            kinds.push(to_json_name(&addressed_message.message.kind)?);
            bodies.push(addressed_message.message.body);
            times.push(addressed_message.message.since.0);
        }
        if ids.is_empty() {
            return Ok(());
        }

        let lines = sqlx::query(
            "INSERT INTO usher_webhooks.lines (receiver, opening)
             SELECT DISTINCT * FROM UNNEST($1::text[], $2::text[]) ON CONFLICT DO NOTHING",
        );
        lines.bind(&receivers).bind(&openings).execute(&mut *connection).await?;

        // Insert only messages beyond the queue's `written_to` offset, so that none is sent again when the
        // views and this projection's checkpoint are rebuilt.
        let insert = sqlx::query(
            "INSERT INTO usher_webhooks.messages (receiver, opening, at_offset, part, id, kind, body, since)
             SELECT told.* FROM UNNEST($1::text[], $2::text[], $3::bigint[], $4::int[],
                                       $5::text[], $6::text[], $7::text[], $8::bigint[])
                  AS told (receiver, opening, at_offset, part, id, kind, body, since)
             JOIN usher_webhooks.lines USING (receiver, opening)
             WHERE told.at_offset > lines.written_to",
        );
        let insert = insert.bind(&receivers).bind(&openings).bind(&offsets).bind(&parts);
        insert.bind(&ids).bind(&kinds).bind(&bodies).bind(&times).execute(&mut *connection).await?;

        let written = sqlx::query(
            "UPDATE usher_webhooks.lines SET written_to = greatest(written_to, told.last)
             FROM (SELECT receiver, opening, max(at_offset) AS last
                   FROM UNNEST($1::text[], $2::text[], $3::bigint[]) AS told (receiver, opening, at_offset)
                   GROUP BY receiver, opening) AS told
             WHERE lines.receiver = told.receiver AND lines.opening = told.opening",
        );
        written.bind(&receivers).bind(&openings).bind(&offsets).execute(&mut *connection).await?;

        Ok(backup::save_checkpoint(connection, batch.partition).await?)
    }
}

#[async_trait]
impl Outbox for PostgresOutbox {
    async fn know(&self, receivers: &[String]) -> Result<(), OutboxError> {
        for receiver in self.receivers.iter().filter(|it| receivers.contains(&it.name)) {
            self.register(receiver).await?;
        }
        Ok(())
    }

    async fn take(
        &self,
        receiver: &str,
        limit: usize,
        lease: Duration,
    ) -> Result<Vec<DeliveryQueue>, OutboxError> {
        let token = Uuid::new_v4();
        let update = sqlx::query_scalar(
            "UPDATE usher_webhooks.lines SET lease = $3, leased_until = now() + make_interval(secs => $4)
             WHERE receiver = $1 AND opening IN (
                 SELECT opening FROM usher_webhooks.lines due
                 WHERE receiver = $1 AND due_at <= now() AND (leased_until IS NULL OR leased_until <= now())
                 AND EXISTS (SELECT FROM usher_webhooks.messages waiting
                             WHERE waiting.receiver = due.receiver AND waiting.opening = due.opening
                             AND waiting.died_at IS NULL)
                 ORDER BY due_at LIMIT $2 FOR UPDATE SKIP LOCKED)
             RETURNING opening",
        );
        let update = update.bind(receiver).bind(limit as i64).bind(token).bind(seconds(lease));
        let openings: Vec<String> = update.fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;

        let queue = |opening| {
            Ok(DeliveryQueue {
                receiver: receiver.to_owned(),
                opening: from_json_name(opening)?,
                lease: token,
            })
        };
        openings.into_iter().map(queue).collect::<Result<_, _>>().map_err(outbox_error)
    }

    async fn next(&self, queue: &DeliveryQueue, limit: usize) -> Result<Vec<Message>, OutboxError> {
        self.read_messages(&queue.receiver, &queue.opening, false, limit).await
    }

    async fn delivered(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        lease: Duration,
    ) -> Result<(), OutboxError> {
        let mut connection = self.connection().await?;
        let mut transaction = Self::lock_queue(&mut connection, queue).await?;
        let delete = sqlx::query(
            "DELETE FROM usher_webhooks.messages
             WHERE receiver = $1 AND opening = $2 AND at_offset = $3 AND part = $4",
        );
        let delete = delete
            .bind(&queue.receiver)
            .bind(queue.opening.as_str())
            .bind(to_bigint(message.order.offset))
            .bind(message.order.part.cast_signed());
        delete.execute(&mut *transaction).await.map_err(outbox_error)?;
        Self::extend_lease(transaction, queue, lease).await
    }

    async fn failed(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        retry_delay: Duration,
    ) -> Result<(), OutboxError> {
        let mut connection = self.connection().await?;
        let mut transaction = Self::lock_queue(&mut connection, queue).await?;
        Self::record_failure(&mut transaction, queue, message, failure, false).await?;
        Self::end_lease(transaction, queue, retry_delay).await
    }

    async fn bury(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        lease: Duration,
    ) -> Result<(), OutboxError> {
        let mut connection = self.connection().await?;
        let mut transaction = Self::lock_queue(&mut connection, queue).await?;
        Self::record_failure(&mut transaction, queue, message, failure, true).await?;
        Self::extend_lease(transaction, queue, lease).await
    }

    async fn restart_retries(&self, queue: &DeliveryQueue) -> Result<(), OutboxError> {
        let mut connection = self.connection().await?;
        let mut transaction = Self::lock_queue(&mut connection, queue).await?;
        let update = sqlx::query(
            "UPDATE usher_webhooks.messages SET since = $3, attempts = 0, fault = NULL
             WHERE receiver = $1 AND opening = $2 AND died_at IS NULL",
        );
        let update = update.bind(&queue.receiver).bind(queue.opening.as_str()).bind(Timestamp::now().0);
        update.execute(&mut *transaction).await.map_err(outbox_error)?;
        transaction.commit().await.map_err(outbox_error)
    }

    async fn give_back(&self, queue: &DeliveryQueue, delay: Duration) -> Result<(), OutboxError> {
        let mut connection = self.connection().await?;
        let transaction = Self::lock_queue(&mut connection, queue).await?;
        Self::end_lease(transaction, queue, delay).await
    }

    async fn lines(&self, opening: &OpeningId) -> Result<Vec<DeliveryQueueStatus>, OutboxError> {
        let query = sqlx::query_as(
            "SELECT receiver, count(*) FILTER (WHERE died_at IS NULL) AS waiting,
                    count(*) FILTER (WHERE died_at IS NOT NULL) AS dead
             FROM usher_webhooks.messages WHERE opening = $1 GROUP BY receiver",
        );
        let rows: Vec<(String, i64, i64)> =
            query.bind(opening.as_str()).fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;
        let counts: HashMap<_, _> = rows
            .into_iter()
            .map(|(receiver, waiting, dead)| (receiver, (from_bigint(waiting), from_bigint(dead))))
            .collect();

        let mut names: Vec<String> = self.receivers.iter().map(|receiver| receiver.name.clone()).collect();
        // Roles that send no webhooks need not be configured with the receivers and their secrets.
        if names.is_empty() {
            let registered = sqlx::query_scalar("SELECT name FROM usher_webhooks.receivers ORDER BY name");
            names = registered.fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;
        }

        let mut lines = Vec::with_capacity(names.len());
        for name in &names {
            let (waiting, dead_count) = counts.get(name).copied().unwrap_or_default();
            let next = self.read_messages(name, opening, false, 1).await?.pop();
            let dead =
                self.read_messages(name, opening, true, DeliveryQueueStatus::MAX_LISTED_DEAD_LETTERS).await?;
            lines.push(DeliveryQueueStatus { receiver: name.clone(), waiting, next, dead, dead_count });
        }
        Ok(lines)
    }

    async fn dead_letter_counts(&self) -> Result<BTreeMap<OpeningId, u64>, OutboxError> {
        let query = sqlx::query_as(
            "SELECT opening, count(*) FROM usher_webhooks.messages
             WHERE died_at IS NOT NULL AND (cardinality($1) = 0 OR receiver = ANY($1)) GROUP BY opening",
        );
        let names = Vec::from_iter(self.receivers.iter().map(Receiver::name));
        let rows: Vec<(String, i64)> =
            query.bind(names).fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;

        let counts = rows.iter().filter_map(|(id, count)| Some((id.parse().ok()?, from_bigint(*count))));
        Ok(counts.collect())
    }

    async fn redrive(&self, receiver: &str, opening: &OpeningId) -> Result<u64, OutboxError> {
        let mut connection = self.connection().await?;
        let mut transaction = connection.begin().await.map_err(outbox_error)?;
        let revive = sqlx::query(
            "UPDATE usher_webhooks.messages SET died_at = NULL, since = $3, attempts = 0, refusals = 0
             WHERE receiver = $1 AND opening = $2 AND died_at IS NOT NULL",
        );
        let revive = revive.bind(receiver).bind(opening.as_str()).bind(Timestamp::now().0);
        let revived = revive.execute(&mut *transaction).await.map_err(outbox_error)?.rows_affected();
        let due = sqlx::query(
            "UPDATE usher_webhooks.lines SET due_at = now() WHERE receiver = $1 AND opening = $2 AND due_at > now()",
        );
        due.bind(receiver).bind(opening.as_str()).execute(&mut *transaction).await.map_err(outbox_error)?;
        transaction.commit().await.map_err(outbox_error)?;
        Ok(revived)
    }
}
