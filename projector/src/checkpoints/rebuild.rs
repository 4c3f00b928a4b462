//! Clearing one partition of a view in Postgres, in one transaction with its checkpoint.

use std::time::Duration;

use async_trait::async_trait;
use sqlx::{AssertSqlSafe, Connection, PgConnection};
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::partition::partition_of;
use usher_outbound::database::Database;
use uuid::Uuid;

use super::{Checkpoints, partition_column, store_error, to_bigint};
use crate::demand::postgres::DEMAND_TABLES;
use crate::directory::postgres::DIRECTORY_TABLES;
use crate::pool::{CancellableConnection, Session};
use crate::repair::{AWAITING_CLEAR, Generation, Rebuild};
use crate::store::{Batch, Checkpoint, StoreError};
use crate::till::postgres::TILL_TABLES;
use crate::view_rebuild::ClearOnRequest;

/// Timeout for clearing a view. Deleting years of history takes longer than the normal statement timeout.
const CLEAR_TIMEOUT: Duration = Duration::from_mins(15);

/// Each projection's tables whose primary key starts with `opening`.
const TABLES_BY_OPENING: [(&str, &[&str]); 8] = [
    ("demand", DEMAND_TABLES),
    ("directory", DIRECTORY_TABLES),
    ("till", TILL_TABLES),
    (
        "booking",
        &[
            "plans",
            "showings",
            "changed_seats",
            "seat_steps",
            "hall_steps",
            "hall_facts",
            "hall_upgrades",
            "holds",
            "bookings",
            "settlements",
            "refunds",
            "operated",
            "shown_names",
        ],
    ),
    // `archived_queues` has no checkpoint of its own, so it is cleared with the history. Missing archives are
    // written again.
    ("history", &["ticket_history", "archived_queues"]),
    (
        "analytics",
        &[
            "analytics.openings",
            "analytics.plans",
            "analytics.showings",
            "analytics.visitors",
            "analytics.holds",
            "analytics.sales",
            "analytics.refusals",
            "analytics.conflicts",
        ],
    ),
    ("seat_events", &["analytics.seat_events", "analytics.plan_seats", "analytics.changes"]),
    (
        "outcomes",
        &[
            "analytics.statuses",
            "analytics.refunds",
            "analytics.check_ins",
            "analytics.halls",
            "analytics.withheld",
            "analytics.unpaid_bookings",
            "analytics.venue_payments",
            "analytics.exchanges",
        ],
    ),
];

/// Tables with one row per partition.
const TABLES_BY_PARTITION: [(&str, &str); 3] = [
    ("analytics", "analytics.watermarks"),
    ("seat_events", "analytics.marks"),
    ("outcomes", "analytics.outcome_marks"),
];

/// Deletes the rows of the partition's openings.
async fn delete_openings(
    connection: &mut PgConnection,
    table: &str,
    partition: Partition,
    partitions: u32,
) -> Result<(), sqlx::Error> {
    // List the openings recursively with one index lookup each, because DISTINCT would read every row.
    let distinct = format!(
        "WITH RECURSIVE found (name) AS (
             SELECT min(opening) FROM {table}
             UNION ALL
             SELECT (SELECT min(opening) FROM {table} WHERE opening > found.name) FROM found WHERE name IS NOT NULL)
         SELECT name FROM found WHERE name IS NOT NULL"
    );
    let mut names: Vec<String> =
        sqlx::query_scalar(AssertSqlSafe(distinct)).fetch_all(&mut *connection).await?;
    names.retain(|name| is_in_partition(name, partition, partitions));
    if !names.is_empty() {
        let delete = format!("DELETE FROM {table} WHERE opening = ANY($1)");
        sqlx::query(AssertSqlSafe(delete)).bind(names).execute(connection).await?;
    }
    Ok(())
}

pub(crate) fn is_in_partition(opening: &str, partition: Partition, partitions: u32) -> bool {
    OpeningId::new(opening).is_ok_and(|opening| partition_of(&opening, partitions) == partition)
}

impl Checkpoints {
    async fn delete_rows(
        &self,
        connection: &mut PgConnection,
        partition: Partition,
        partitions: u32,
    ) -> Result<(), sqlx::Error> {
        let timeout = sqlx::query("SELECT set_config('statement_timeout', $1, true)");
        timeout.bind(CLEAR_TIMEOUT.as_millis().to_string()).execute(&mut *connection).await?;

        // Delete the checkpoints of partitions that the restored log no longer has, since their rows are
        // deleted below.
        let surplus = sqlx::query("DELETE FROM places WHERE projection = $1 AND partition >= $2");
        surplus.bind(self.projection).bind(partition_column(partitions)).execute(&mut *connection).await?;

        let own = TABLES_BY_OPENING.iter().find(|(projection, _)| *projection == self.projection);
        for table in own.map_or(&[][..], |(_, tables)| tables) {
            delete_openings(connection, table, partition, partitions).await?;
        }
        if let Some((_, table)) =
            TABLES_BY_PARTITION.iter().find(|(projection, _)| *projection == self.projection)
        {
            let delete =
                AssertSqlSafe(format!("DELETE FROM {table} WHERE partition = $1 OR partition >= $2"));
            sqlx::query(delete)
                .bind(partition_column(partition))
                .bind(partition_column(partitions))
                .execute(&mut *connection)
                .await?;
        }

        let renew = sqlx::query(
            "INSERT INTO rebuilds (projection, partition, generation) VALUES ($1, $2, $3)
             ON CONFLICT (projection, partition) DO UPDATE
             SET generation = excluded.generation,
                 rebuilding = rebuilds.rebuilding OR rebuilds.generation IS NOT DISTINCT FROM $4",
        );
        renew
            .bind(self.projection)
            .bind(partition_column(partition))
            .bind(Uuid::new_v4())
            .bind(AWAITING_CLEAR)
            .execute(connection)
            .await?;
        Ok(())
    }

    pub(crate) async fn delete_halt(
        &self,
        connection: &mut PgConnection,
        partition: Partition,
    ) -> Result<(), sqlx::Error> {
        let delete = sqlx::query("DELETE FROM stops WHERE projection = $1 AND partition = $2");
        delete.bind(self.projection).bind(partition_column(partition)).execute(connection).await.map(drop)
    }
}

#[async_trait]
impl Rebuild for Checkpoints {
    async fn furthest(&self, partition: Partition, _: u32) -> Result<Checkpoint, StoreError> {
        self.get(partition).await.map_err(store_error)
    }

    async fn generations(&self, partitions: u32) -> Result<Vec<Generation>, StoreError> {
        Ok(read_generations(&self.pool, &[self.projection], partitions).await?.concat())
    }

    async fn is_protected(&self, partition: Partition) -> Result<bool, StoreError> {
        let Some(topic) = &self.protection else { return Ok(false) };
        Ok(topic.checkpoints().await?.iter().any(|(protected, _)| *protected == partition))
    }

    async fn protect(&self, partition: Partition) -> Result<(), StoreError> {
        let Some(topic) = &self.protection else { return Ok(()) };
        topic.protect(partition).await
    }

    async fn mark(&self, partition: Partition, at: Checkpoint, rebuilding: bool) -> Result<(), StoreError> {
        let upsert = sqlx::query(
            "INSERT INTO rebuilds (projection, partition, rebuilding)
             SELECT projection, partition, $5 FROM places
             WHERE projection = $1 AND partition = $2 AND position = $3 AND tenure = $4 FOR SHARE
             ON CONFLICT (projection, partition) DO UPDATE SET rebuilding = excluded.rebuilding",
        );
        let upsert = upsert.bind(self.projection).bind(partition_column(partition));
        let upsert = upsert.bind(to_bigint(at.position)).bind(to_bigint(at.cursor.tenure)).bind(rebuilding);
        let marked = upsert.execute(&self.pool).await.map_err(store_error)?;
        if marked.rows_affected() == 1 { Ok(()) } else { Err(StoreError::Refused) }
    }

    async fn clear(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
    ) -> Result<(), StoreError> {
        let mut held = CancellableConnection::acquire(&self.pool).await.map_err(store_error)?;
        let session = Session::of(&mut held.connection).await.map_err(store_error)?;
        let clearing = async {
            let step = Batch { partition, follows: stale, to: Checkpoint::default(), events: Vec::new() };
            let mut transaction = self.begin_batch(&mut held.connection, &step).await?;
            self.delete_rows(&mut transaction, partition, partitions).await.map_err(store_error)?;
            if stale.position > 0 {
                self.delete_halt(&mut transaction, partition).await.map_err(store_error)?;
            }
            transaction.commit().await.map_err(store_error)
        };
        session.watch(&self.pool, clearing).await.map_err(store_error)??;
        held.release();
        Ok(())
    }
}

#[async_trait]
impl ClearOnRequest for Checkpoints {
    async fn request_clear(&self, partitions: &[Partition]) -> Result<(), StoreError> {
        let upsert = sqlx::query(
            "INSERT INTO rebuilds (projection, partition, generation, rebuilding)
             SELECT $1, unnest($2::integer[]), $3, true
             ON CONFLICT (projection, partition) DO UPDATE SET generation = $3, rebuilding = true",
        );
        let partitions = Vec::from_iter(partitions.iter().copied().map(partition_column));
        let upsert = upsert.bind(self.projection).bind(partitions).bind(AWAITING_CLEAR);
        upsert.execute(&self.pool).await.map(drop).map_err(store_error)
    }

    async fn clear_requested(&self, partition: Partition, partitions: u32) -> Result<(), StoreError> {
        let mut held = CancellableConnection::acquire(&self.pool).await.map_err(store_error)?;
        let session = Session::of(&mut held.connection).await.map_err(store_error)?;

        let clearing = async {
            let mut transaction = held.connection.begin().await?;
            // Deleting the checkpoint waits for a projector's current batch, and makes its next one fail.
            let rewind = sqlx::query("DELETE FROM places WHERE projection = $1 AND partition = $2");
            rewind.bind(self.projection).bind(partition_column(partition)).execute(&mut *transaction).await?;

            let request = sqlx::query(
                "SELECT FROM rebuilds WHERE projection = $1 AND partition = $2 AND generation = $3 FOR UPDATE",
            );
            let request =
                request.bind(self.projection).bind(partition_column(partition)).bind(AWAITING_CLEAR);
            if request.fetch_optional(&mut *transaction).await?.is_none() {
                return transaction.rollback().await;
            }

            self.delete_rows(&mut transaction, partition, partitions).await?;
            self.delete_halt(&mut transaction, partition).await?;
            transaction.commit().await
        };
        session.watch(&self.pool, clearing).await.map_err(store_error)?.map_err(store_error)?;

        held.release();
        Ok(())
    }
}

/// Returns [`Rebuild::generations`] for each of the views that `projections` write in Postgres, with one statement.
pub async fn read_generations(
    pool: &Database,
    projections: &[&str],
    partitions: u32,
) -> Result<Vec<Vec<Generation>>, StoreError> {
    let query = sqlx::query_as("SELECT projection, partition, generation, rebuilding FROM rebuilds");
    let rows: Vec<(String, i32, Option<Uuid>, bool)> = query.fetch_all(pool).await.map_err(store_error)?;

    let mut all = vec![vec![Generation::default(); partitions as usize]; projections.len()];
    for (projection, partition, id, rebuilding) in rows {
        let view = projections.iter().position(|name| *name == projection);
        if let Some(generation) = view.and_then(|view| all[view].get_mut(partition.cast_unsigned() as usize))
        {
            *generation = Generation { id, rebuilding };
        }
    }
    Ok(all)
}
