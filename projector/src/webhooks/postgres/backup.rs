//! Backs up, restores and rewinds the outbox in Postgres.

use async_trait::async_trait;
use sqlx::postgres::PgRow;
use sqlx::{Connection, PgConnection, QueryBuilder, Row};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_outbound::database::{Database, with_response_timeout};

use super::{
    PostgresOutbox, from_json_name, message_columns, message_from_row, outbox_error, registered_since,
    to_json_name,
};
use crate::checkpoints::{self, Checkpoints, checkpoint_columns, is_in_partition, to_bigint};
use crate::pool::{CancellableConnection, Session};
use crate::repair::Rewind;
use crate::store::{Batch, Checkpoint, StoreError};
use crate::webhooks::contents::{OutboxContents, UndeliveredMessage};
use crate::webhooks::outbox::OutboxError;
use crate::webhooks::{PROJECTION_NAME, orphans};

const MESSAGES_PER_INSERT: usize = 1_000;

fn undelivered_from_row(row: &PgRow) -> Result<UndeliveredMessage, sqlx::Error> {
    Ok(UndeliveredMessage {
        receiver: row.try_get("receiver")?,
        opening: from_json_name(row.try_get("opening")?)?,
        message: message_from_row(row)?,
        dead: row.try_get("is_dead")?,
    })
}

fn outbox_checkpoints(pool: &Database) -> Checkpoints {
    Checkpoints::new(pool.clone(), PROJECTION_NAME)
}

impl PostgresOutbox {
    /// Reads the whole outbox of a log with `partitions` partitions, while dispatchers and the projection
    /// keep running.
    ///
    /// # Errors
    /// The database cannot be read.
    pub async fn contents(pool: &Database, partitions: u32) -> Result<OutboxContents, OutboxError> {
        let mut contents = OutboxContents::default();
        let checkpoints = outbox_checkpoints(pool);
        for partition in 0..partitions {
            contents.checkpoints.insert(partition, checkpoints.get(partition).await.map_err(outbox_error)?);
        }
        contents.receivers = registered_since(pool).await?.collect();
        let messages = sqlx::query(concat!("SELECT ", message_columns!(), " FROM usher_webhooks.messages"));
        for row in messages.fetch_all(pool).await.map_err(outbox_error)? {
            let undelivered = undelivered_from_row(&row).map_err(outbox_error)?;
            let read_to = contents.checkpoints.get(&partition_of(&undelivered.opening, partitions));
            // Skip messages created after the checkpoint was read; they will be recreated from the log.
            if read_to.is_some_and(|read_to| undelivered.message.order.offset < read_to.position) {
                contents.messages.push(undelivered);
            }
        }
        Ok(contents)
    }

    /// Restores `contents` into the outbox in the database of `pool`. Existing messages that are newer than
    /// `contents` are retained as dead letters.
    ///
    /// `openings` lists the copied openings with their partitions. Their earlier webhooks are not sent again,
    /// even if the views and their checkpoints are rebuilt.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn restore(
        pool: &Database,
        contents: &OutboxContents,
        openings: &[(OpeningId, Partition)],
    ) -> Result<(), OutboxError> {
        let mut held = CancellableConnection::acquire(pool).await.map_err(outbox_error)?;
        let session = Session::of(&mut held.connection).await.map_err(outbox_error)?;
        let restoring = Self::restore_on(&mut held.connection, pool, contents, openings);
        session.watch(pool, restoring).await.map_err(outbox_error)??;
        held.release();
        Ok(())
    }

    async fn restore_on(
        connection: &mut PgConnection,
        pool: &Database,
        contents: &OutboxContents,
        openings: &[(OpeningId, Partition)],
    ) -> Result<(), OutboxError> {
        let mut transaction = connection.begin().await.map_err(outbox_error)?;
        let existing = drain_outbox(&mut transaction).await.map_err(outbox_error)?;
        let contents = orphans::contents_after_restore(existing, contents);

        let names: Vec<&str> = openings.iter().map(|(opening, _)| opening.as_str()).collect();
        let position_of =
            |partition| contents.checkpoints.get(partition).map_or(0, |position_of| position_of.position);
        let written: Vec<i64> =
            openings.iter().map(|(_, partition)| to_bigint(position_of(partition)) - 1).collect();
        for (receiver, since) in &contents.receivers {
            let insert = sqlx::query("INSERT INTO usher_webhooks.receivers (name, since) VALUES ($1, $2)");
            insert.bind(receiver).bind(since.0).execute(&mut *transaction).await.map_err(outbox_error)?;
            let insert = sqlx::query(
                "INSERT INTO usher_webhooks.lines (receiver, opening, written_to)
                 SELECT $1, * FROM UNNEST($2::text[], $3::bigint[])",
            );
            let insert = insert.bind(receiver).bind(&names[..]).bind(&written[..]);
            insert.execute(&mut *transaction).await.map_err(outbox_error)?;
        }

        for (&partition, &to) in &contents.checkpoints {
            let batch = Batch { partition, follows: Checkpoint::default(), to, events: Vec::new() };
            let moved = outbox_checkpoints(pool).begin_batch(&mut transaction, &batch).await;
            let moved = moved.map_err(|error| OutboxError::Unavailable(error.to_string()))?;
            moved.commit().await.map_err(outbox_error)?;
            outbox_checkpoints(pool).delete_halt(&mut transaction, partition).await.map_err(outbox_error)?;
            save_checkpoint(&mut transaction, partition).await.map_err(outbox_error)?;
        }

        insert_messages(&mut transaction, &contents.messages).await.map_err(outbox_error)?;
        transaction.commit().await.map_err(outbox_error)
    }
}

#[async_trait]
impl Rewind for PostgresOutbox {
    async fn reinstate(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        let insert = sqlx::query(concat!(
            "INSERT INTO places (",
            checkpoint_columns!(),
            ") SELECT ",
            checkpoint_columns!(),
            " FROM usher_webhooks.checkpoints WHERE partition = $1 ON CONFLICT DO NOTHING",
        ));
        let inserted = insert.bind(partition.cast_signed()).execute(&self.checkpoints.pool);
        inserted.await.map_err(checkpoints::store_error)?;
        self.checkpoints.get(partition).await.map_err(checkpoints::store_error)
    }

    async fn rewind(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
        to: Checkpoint,
    ) -> Result<(), StoreError> {
        let away = checkpoints::store_error;
        let mut held = CancellableConnection::acquire(&self.checkpoints.pool).await.map_err(away)?;
        let rewinding = async {
            let batch = Batch { partition, follows: stale, to, events: Vec::new() };
            let mut transaction = self.checkpoints.begin_batch(&mut held.connection, &batch).await?;
            rewind_messages(&mut transaction, &batch, partitions).await.map_err(away)?;
            self.checkpoints.delete_halt(&mut transaction, partition).await.map_err(away)?;
            save_checkpoint(&mut transaction, partition).await.map_err(away)?;
            transaction.commit().await.map_err(away)
        };
        with_response_timeout(rewinding, away).await?;
        held.release();
        Ok(())
    }
}

/// Copies the checkpoint into the outbox's own schema, which survives when the views are dropped.
pub(super) async fn save_checkpoint(
    connection: &mut PgConnection,
    partition: Partition,
) -> Result<(), sqlx::Error> {
    let upsert = sqlx::query(concat!(
        "INSERT INTO usher_webhooks.checkpoints (",
        checkpoint_columns!(),
        ") SELECT ",
        checkpoint_columns!(),
        " FROM places WHERE projection = $1 AND partition = $2
         ON CONFLICT (projection, partition) DO UPDATE
         SET position = excluded.position, tenure = excluded.tenure, n = excluded.n, open = excluded.open,
             claim_offset = excluded.claim_offset, claim_at = excluded.claim_at",
    ));
    upsert.bind(PROJECTION_NAME).bind(partition.cast_signed()).execute(connection).await.map(drop)
}

/// Turns messages at or after `batch.to` into dead letters, so that new events can reuse their offsets.
async fn rewind_messages(
    connection: &mut PgConnection,
    batch: &Batch,
    partitions: u32,
) -> Result<(), sqlx::Error> {
    let openings = sqlx::query_scalar("SELECT DISTINCT opening FROM usher_webhooks.lines");
    let mut openings: Vec<String> = openings.fetch_all(&mut *connection).await?;
    openings.retain(|opening| is_in_partition(opening, batch.partition, partitions));
    // End the leases; otherwise a delivery in progress would acknowledge its message by an offset that is
    // being reused.
    let update = sqlx::query(
        "UPDATE usher_webhooks.lines SET written_to = $2 - 1, lease = NULL, leased_until = NULL
         WHERE opening = ANY($1)",
    );
    update.bind(&openings).bind(to_bigint(batch.to.position)).execute(&mut *connection).await?;
    let take = sqlx::query(concat!(
        "DELETE FROM usher_webhooks.messages WHERE opening = ANY($1) RETURNING ",
        message_columns!()
    ));
    let rows = take.bind(&openings).fetch_all(&mut *connection).await?;
    let messages = rows.iter().map(undelivered_from_row).collect::<Result<_, _>>()?;
    insert_messages(connection, &orphans::messages_after_rewind(messages, batch.to.position)).await
}

/// Empties the outbox and returns its contents. Locks rows in the same order as the projection, to avoid
/// deadlocks.
async fn drain_outbox(connection: &mut PgConnection) -> Result<OutboxContents, sqlx::Error> {
    let mut contents = OutboxContents::default();
    for take in [
        concat!("DELETE FROM places WHERE projection = $1 RETURNING ", checkpoint_columns!()),
        concat!(
            "DELETE FROM usher_webhooks.checkpoints WHERE projection = $1 RETURNING ",
            checkpoint_columns!()
        ),
    ] {
        for row in sqlx::query(take).bind(PROJECTION_NAME).fetch_all(&mut *connection).await? {
            let partition = row.try_get::<i32, _>("partition")?.cast_unsigned();
            contents.checkpoints.entry(partition).or_insert(checkpoints::checkpoint_from_row(&row)?);
        }
    }
    sqlx::query("DELETE FROM usher_webhooks.lines").execute(&mut *connection).await?;
    let take = sqlx::query_as("DELETE FROM usher_webhooks.receivers RETURNING name, since");
    let receivers = take.fetch_all(&mut *connection).await?;
    contents.receivers = receivers.into_iter().map(|(name, since)| (name, Timestamp(since))).collect();
    let take = sqlx::query(concat!("DELETE FROM usher_webhooks.messages RETURNING ", message_columns!()));
    contents.messages =
        take.fetch_all(connection).await?.iter().map(undelivered_from_row).collect::<Result<_, _>>()?;
    Ok(contents)
}

async fn insert_messages(
    connection: &mut PgConnection,
    messages: &[UndeliveredMessage],
) -> Result<(), sqlx::Error> {
    for chunk in messages.chunks(MESSAGES_PER_INSERT) {
        let kinds = chunk.iter().map(|undelivered| to_json_name(&undelivered.message.kind));
        let kinds: Vec<_> =
            kinds.collect::<Result<_, _>>().map_err(|error| sqlx::Error::Encode(error.into()))?;

        let mut insert = QueryBuilder::new(
            "WITH inserted AS (INSERT INTO usher_webhooks.messages
                 (receiver, opening, at_offset, part, id, kind, body, since, attempts, refusals, fault, died_at) ",
        );
        insert.push_values(chunk.iter().zip(kinds), |mut row, (undelivered, kind)| {
            let UndeliveredMessage { receiver, opening, message, dead } = undelivered;
            row.push_bind(receiver).push_bind(opening.as_str());
            row.push_bind(to_bigint(message.order.offset)).push_bind(message.order.part.cast_signed());
            row.push_bind(&message.id).push_bind(kind).push_bind(&message.body).push_bind(message.since.0);
            row.push_bind(message.attempts.cast_signed()).push_bind(message.refusals.cast_signed());
            row.push_bind(&message.fault).push(if *dead { "now()" } else { "NULL" });
        });

        // Also create each message's delivery queue, without which it would never be sent.
        insert.push(
            " RETURNING receiver, opening)
             INSERT INTO usher_webhooks.lines (receiver, opening) SELECT * FROM inserted ON CONFLICT DO NOTHING",
        );
        insert.build().persistent(false).execute(&mut *connection).await?;
    }
    Ok(())
}
