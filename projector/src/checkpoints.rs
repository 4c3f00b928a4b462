//! Stores projections' checkpoints, halts and operator actions in Postgres.

mod migrations;
pub mod rebuild;

use std::time::Duration;

use sqlx::postgres::{PgConnection, PgRow};
use sqlx::{Connection, Postgres, Row, Transaction};
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;
use usher_log::tenure::Cursor;
use usher_outbound::database::pooled_connection::PooledConnection;
use usher_outbound::database::{Database, timeout_error};

pub use self::migrations::{MIGRATIONS, migrate};
pub(crate) use self::rebuild::is_in_partition;
use crate::lost_records::ProtectedTopic;
pub use crate::pool::{database, pool, shares_sessions};
use crate::progress::EndOffsets;
use crate::store::{
    Batch, Checkpoint, Halt, MAX_LISTED_OPERATOR_ACTIONS, OperatorAction, Skip, StoreError, Takeover,
    ViewError,
};

/// The timeout for reading checkpoints. An idle projection does that every second, so this is how soon it notices a
/// lost server.
const READ_TIMEOUT: Duration = Duration::from_secs(10);

/// The columns of a checkpoint in `places`. Statements name their columns, because Postgres refuses a prepared `*` once
/// a migration has added one.
macro_rules! checkpoint_columns {
    () => {
        "projection, partition, position, tenure, n, open, claim_offset, claim_at"
    };
}
pub(crate) use checkpoint_columns;

pub(crate) fn store_error(error: sqlx::Error) -> StoreError {
    StoreError::Unavailable(format!("Postgres: {error}"))
}

pub(crate) fn view_error(error: sqlx::Error) -> ViewError {
    ViewError { view: "booking view", reason: format!("Postgres: {error}") }
}

/// Reinterprets a `u64` as the signed `bigint` that Postgres stores.
pub(crate) fn to_bigint(value: u64) -> i64 {
    value.cast_signed()
}

pub(crate) fn from_bigint(value: i64) -> u64 {
    value.cast_unsigned()
}

/// A projection's checkpoints in Postgres.
#[derive(Debug, Clone)]
pub(crate) struct Checkpoints {
    pub(crate) pool: Database,
    pub(crate) projection: &'static str,
    /// The topic whose lost records this view detects, if any; see [`crate::lost_records`].
    pub(crate) protection: Option<ProtectedTopic>,
}

pub(crate) fn checkpoint_from_row(row: &PgRow) -> Result<Checkpoint, sqlx::Error> {
    let claim_offset: Option<i64> = row.try_get("claim_offset")?;
    let claim_at: Option<i64> = row.try_get("claim_at")?;
    let takeover = claim_offset.zip(claim_at);
    Ok(Checkpoint {
        position: from_bigint(row.try_get("position")?),
        cursor: Cursor {
            tenure: from_bigint(row.try_get("tenure")?),
            n: from_bigint(row.try_get("n")?),
            open: row.try_get("open")?,
            ..Cursor::default()
        },
        takeover: takeover.map(|(offset, at)| Takeover { offset: from_bigint(offset), at: Timestamp(at) }),
        // Only `places` has the column, and only a projection that resumes needs it.
        is_since_0_10: row.try_get("is_since_0_10").unwrap_or(false),
    })
}

fn partition_column(partition: Partition) -> i32 {
    partition.cast_signed()
}

async fn with_read_timeout<T>(read: impl Future<Output = Result<T, sqlx::Error>>) -> Result<T, sqlx::Error> {
    tokio::time::timeout(READ_TIMEOUT, read).await.map_err(|_| timeout_error(READ_TIMEOUT))?
}

impl Checkpoints {
    pub(crate) fn new(pool: Database, projection: &'static str) -> Self {
        Self { pool, projection, protection: None }
    }

    pub(crate) async fn get(&self, partition: Partition) -> Result<Checkpoint, sqlx::Error> {
        let query = sqlx::query(concat!(
            "SELECT ",
            checkpoint_columns!(),
            ", (tenure_since_0_10 = tenure) IS TRUE AS is_since_0_10 FROM places WHERE projection = $1 AND partition = $2"
        ));
        let read = query.bind(self.projection).bind(partition_column(partition)).fetch_optional(&self.pool);
        with_read_timeout(read).await?.as_ref().map_or(Ok(Checkpoint::default()), checkpoint_from_row)
    }

    /// Returns the position of each of the log's `partitions`, in order.
    pub(crate) async fn positions(&self, partitions: u32) -> Result<Vec<Offset>, sqlx::Error> {
        let query = sqlx::query_scalar(
            "SELECT COALESCE(position, 0) FROM generate_series(0, $2 - 1) AS nth
             LEFT JOIN places ON projection = $1 AND partition = nth ORDER BY nth",
        );
        let read = query.bind(self.projection).bind(partition_column(partitions)).fetch_all(&self.pool);
        Ok(with_read_timeout(read).await?.into_iter().map(from_bigint).collect())
    }

    /// Begins a batch's transaction by advancing, and thereby locking, the checkpoint. Refuses a batch that
    /// does not follow the stored checkpoint.
    pub(crate) async fn begin_batch<'c>(
        &self,
        connection: &'c mut PgConnection,
        batch: &Batch,
    ) -> Result<Transaction<'c, Postgres>, StoreError> {
        let mut transaction = connection.begin().await.map_err(store_error)?;
        if batch.follows.position == 0 {
            let insert = "INSERT INTO places (projection, partition, position) VALUES ($1, $2, 0) ON CONFLICT DO NOTHING";
            let insert = sqlx::query(insert).bind(self.projection).bind(partition_column(batch.partition));
            insert.execute(&mut *transaction).await.map_err(store_error)?;
        }

        let update = sqlx::query(
            "UPDATE places SET position = $4, tenure = $5, n = $6, open = $7, claim_offset = $8, claim_at = $9,
                 tenure_since_0_10 = $11
             WHERE projection = $1 AND partition = $2 AND position = $3 AND tenure = $10",
        );
        let to = &batch.to;
        let update = update
            .bind(self.projection)
            .bind(partition_column(batch.partition))
            .bind(to_bigint(batch.follows.position))
            .bind(to_bigint(to.position))
            .bind(to_bigint(to.cursor.tenure))
            .bind(to_bigint(to.cursor.n))
            .bind(to.cursor.open)
            .bind(to.takeover.map(|takeover| to_bigint(takeover.offset)))
            .bind(to.takeover.map(|takeover| takeover.at.0))
            .bind(to_bigint(batch.follows.cursor.tenure))
            .bind(to.is_since_0_10.then(|| to_bigint(to.cursor.tenure)));

        let moved = update.execute(&mut *transaction).await.map_err(store_error)?;
        if moved.rows_affected() == 1 { Ok(transaction) } else { Err(StoreError::Refused) }
    }

    /// Stores the log's end offsets for all partitions in one statement.
    pub(crate) async fn save_end_offsets(&self, ends: &EndOffsets) -> Result<(), StoreError> {
        let insert = sqlx::query(
            "INSERT INTO log_ends (projection, partition, log_end, seen_at, first_log_end)
             SELECT $1, nth - 1, log_end, $3, log_end FROM UNNEST($2::bigint[]) WITH ORDINALITY AS ends (log_end, nth)
             ON CONFLICT (projection, partition) DO UPDATE
             SET log_end = excluded.log_end, seen_at = excluded.seen_at,
                 first_log_end = least(log_ends.first_log_end, excluded.log_end)",
        );
        let offsets: Vec<i64> = ends.offsets.iter().map(|offset| to_bigint(*offset)).collect();
        let insert = insert.bind(self.projection).bind(&offsets[..]).bind(ends.at.0);
        insert.execute(&self.pool).await.map_err(store_error)?;
        Ok(())
    }

    pub(crate) async fn note_deferred(&self, partition: Partition) -> Result<(), StoreError> {
        let update = sqlx::query(
            "UPDATE log_ends SET deferred_until = now() + interval '3 seconds'
             WHERE projection = $1 AND partition = $2",
        );
        update
            .bind(self.projection)
            .bind(partition_column(partition))
            .execute(&self.pool)
            .await
            .map(drop)
            .map_err(store_error)
    }

    pub(crate) async fn record_halt(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        let insert = sqlx::query(
            "INSERT INTO stops (projection, partition, at_offset, reason, stopped_at) VALUES ($1, $2, $3, $4, $5)
             ON CONFLICT (projection, partition) DO UPDATE
             SET at_offset = excluded.at_offset, reason = excluded.reason, stopped_at = excluded.stopped_at",
        );
        let insert = insert
            .bind(self.projection)
            .bind(partition_column(partition))
            .bind(to_bigint(stop.offset))
            .bind(&stop.reason)
            .bind(stop.at.0);
        insert.execute(&self.pool).await.map_err(store_error)?;
        Ok(())
    }

    pub(crate) async fn halt_state(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        let query = sqlx::query_as(
            "SELECT at_offset, reason, stopped_at FROM stops WHERE projection = $1 AND partition = $2",
        );
        let query = query.bind(self.projection).bind(partition_column(partition));
        let row = query.fetch_optional(&self.pool).await.map_err(store_error)?;
        Ok(row.map(|(offset, reason, at)| Halt { offset: from_bigint(offset), reason, at: Timestamp(at) }))
    }

    pub(crate) async fn resume(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        let mut connection = PooledConnection::acquire(&self.pool).await.map_err(store_error)?;
        let mut transaction = match skip {
            Some(Skip { follows, to }) => {
                let step = Batch { partition, follows: *follows, to: *to, events: Vec::new() };
                self.begin_batch(&mut connection, &step).await?
            }
            None => connection.begin().await.map_err(store_error)?,
        };

        let delete =
            sqlx::query("DELETE FROM stops WHERE projection = $1 AND partition = $2 AND at_offset = $3");
        let delete =
            delete.bind(self.projection).bind(partition_column(partition)).bind(to_bigint(act.offset));
        if delete.execute(&mut *transaction).await.map_err(store_error)?.rows_affected() == 0 {
            return Err(StoreError::Refused);
        }

        let insert = sqlx::query(
            "INSERT INTO acts (projection, partition, what, at_offset, by_whom, reason, acted_at)
             VALUES ($1, $2, $3, $4, $5, $6, $7)",
        );
        let insert = insert
            .bind(self.projection)
            .bind(partition_column(partition))
            .bind(&act.what)
            .bind(to_bigint(act.offset))
            .bind(&act.by)
            .bind(&act.reason)
            .bind(act.at.0);
        insert.execute(&mut *transaction).await.map_err(store_error)?;

        transaction.commit().await.map_err(store_error)
    }

    /// Returns the most recent operator actions, newest first.
    pub(crate) async fn operator_actions(
        &self,
        partition: Partition,
    ) -> Result<Vec<OperatorAction>, StoreError> {
        let query = sqlx::query_as(
            "SELECT what, at_offset, by_whom, reason, acted_at FROM acts
             WHERE projection = $1 AND partition = $2 ORDER BY id DESC LIMIT $3",
        );
        let query = query
            .bind(self.projection)
            .bind(partition_column(partition))
            .bind(MAX_LISTED_OPERATOR_ACTIONS as i64);
        let rows = query.fetch_all(&self.pool).await.map_err(store_error)?;

        let action = |(what, offset, by, reason, at)| OperatorAction {
            what,
            offset: from_bigint(offset),
            by,
            reason,
            at: Timestamp(at),
        };
        Ok(rows.into_iter().map(action).collect())
    }
}
