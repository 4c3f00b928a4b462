//! Detects that Kafka has lost acknowledged records, by comparing the booking view's checkpoints with the log.
//!
//! A view that is ahead of the log is normally rebuilt, on the assumption that the log was restored from a backup. To
//! tell data loss from a restore, a partition is *protected* once its booking view has matched a topic, and a restore
//! removes that protection. A mismatch in a protected partition is a loss: the view is kept, and commands are refused,
//! until an operator accepts the loss.

mod bookings;

use std::sync::Arc;

use futures::future::try_join_all;
use sqlx::Row;
use sqlx::postgres::PgRow;
use usher_log::{Log, Partition, ReadError};
use usher_outbound::database::Database;

pub use self::bookings::{LostChange, LostKind, lost_changes};
use crate::checkpoints::{checkpoint_columns, checkpoint_from_row, store_error};
use crate::lineage::checkpoint_matches_log;
use crate::store::{Checkpoint, StoreError};
use crate::view_queries::Query;

/// The log's topic, and the database with the booking view that was built from it. Cheap to clone.
#[derive(Debug, Clone)]
pub struct ProtectedTopic {
    pool: Database,
    topic: Arc<str>,
}

impl ProtectedTopic {
    /// Uses the booking view in the database of `pool`.
    pub fn new(pool: Database, topic: &str) -> Self {
        Self { pool, topic: topic.into() }
    }

    /// Returns the booking view's checkpoints in the protected partitions: those in which the view has matched this
    /// topic before, so that a mismatch means lost records.
    pub async fn checkpoints(&self) -> Result<Vec<(Partition, Checkpoint)>, StoreError> {
        let query = sqlx::query(concat!(
            "SELECT ",
            checkpoint_columns!(),
            " FROM protected_partitions JOIN places USING (partition)
             WHERE projection = 'booking' AND topic = $1 ORDER BY partition",
        ));
        fetch_checkpoints(&self.pool, query.bind(&*self.topic)).await
    }

    pub(crate) async fn protect(&self, partition: Partition) -> Result<(), StoreError> {
        let upsert = sqlx::query(
            "INSERT INTO protected_partitions (partition, topic) VALUES ($1, $2)
             ON CONFLICT (partition) DO UPDATE SET topic = $2 WHERE protected_partitions.topic <> $2",
        );
        let upsert = upsert.bind(partition.cast_signed()).bind(&*self.topic).execute(&self.pool);
        upsert.await.map(drop).map_err(store_error)
    }

    /// Accepts that `partitions` have lost records, so that their views are rebuilt and commands are accepted.
    pub async fn accept_loss(&self, partitions: &[Partition]) -> Result<(), StoreError> {
        let delete = sqlx::query("DELETE FROM protected_partitions WHERE partition = ANY($1)");
        let partitions: Vec<i32> = partitions.iter().map(|partition| partition.cast_signed()).collect();
        let delete = delete.bind(partitions).execute(&self.pool);
        delete.await.map(drop).map_err(store_error)
    }
}

/// Returns the booking view's checkpoint in each partition, protected or not.
pub async fn booking_checkpoints(pool: &Database) -> Result<Vec<(Partition, Checkpoint)>, StoreError> {
    fetch_checkpoints(
        pool,
        sqlx::query(concat!(
            "SELECT ",
            checkpoint_columns!(),
            " FROM places WHERE projection = 'booking' ORDER BY partition"
        )),
    )
    .await
}

async fn fetch_checkpoints(
    pool: &Database,
    query: Query<'_>,
) -> Result<Vec<(Partition, Checkpoint)>, StoreError> {
    let rows = query.fetch_all(pool).await.map_err(store_error)?;
    let parse = |row: &PgRow| -> Result<_, sqlx::Error> {
        Ok((row.try_get::<i32, _>("partition")?.cast_unsigned(), checkpoint_from_row(row)?))
    };
    rows.iter().map(parse).collect::<Result<_, _>>().map_err(store_error)
}

/// Returns the partitions whose checkpoint does not match `log`.
pub async fn damaged_partitions(
    log: &dyn Log,
    checkpoints: &[(Partition, Checkpoint)],
) -> Result<Vec<Partition>, ReadError> {
    let checks: Vec<_> =
        checkpoints.iter().map(|&(partition, at)| checkpoint_matches_log(log, partition, at)).collect();
    let checked = checkpoints.iter().zip(try_join_all(checks).await?);
    Ok(checked.filter(|(_, matches)| !matches).map(|((partition, _), _)| *partition).collect())
}
