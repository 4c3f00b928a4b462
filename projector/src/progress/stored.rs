//! The progress that projectors store in Redis and Postgres.

use std::ops::Range;

use async_trait::async_trait;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_outbound::database::Database;

use super::{EndOffset, Progress, ProgressReader};
use crate::checkpoints::{from_bigint, view_error};
use crate::queue::redis::RedisQueues;
use crate::store::ViewError;

/// Reads the progress of projections in other processes from Redis and Postgres.
pub struct StoredProgress {
    /// The queue views in Redis.
    pub queues: RedisQueues,
    /// The database of all other views.
    pub pool: Database,
}

#[async_trait]
impl ProgressReader for StoredProgress {
    async fn queue_progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        self.queues.progress(partition..partition + 1).await
    }

    async fn deferred(&self, partition: Partition) -> Result<Vec<String>, ViewError> {
        let query = sqlx::query_scalar(
            "SELECT projection FROM log_ends WHERE partition = $1 AND deferred_until > now() ORDER BY projection",
        );
        query.bind(partition.cast_signed()).fetch_all(&self.pool).await.map_err(view_error)
    }

    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        Ok(self.read(partition..partition + 1).await?.concat())
    }

    async fn progress_by_partition(&self, partitions: u32) -> Result<Vec<Vec<Progress>>, ViewError> {
        self.read(0..partitions).await
    }
}

impl StoredProgress {
    /// Returns the progress of each of `partitions`, with one request to each store.
    async fn read(&self, partitions: Range<Partition>) -> Result<Vec<Vec<Progress>>, ViewError> {
        type Row = (i32, String, i64, Option<i64>, Option<i64>);
        let query = sqlx::query_as(
            "SELECT partition - $1, projection, COALESCE(places.position, 0) AS position, log_end, seen_at
             FROM places FULL JOIN log_ends USING (projection, partition)
             WHERE partition >= $1 AND partition < $2 ORDER BY projection",
        );
        let query = query.bind(partitions.start.cast_signed()).bind(partitions.end.cast_signed());
        let rows: Vec<Row> = query.fetch_all(&self.pool).await.map_err(view_error)?;

        let queues = self.queues.progress(partitions).await?;
        let mut all: Vec<_> = queues.into_iter().map(|queue| vec![queue]).collect();
        for (index, projection, position, log_end, seen_at) in rows {
            let end = log_end
                .zip(seen_at)
                .map(|(offset, at)| EndOffset { offset: from_bigint(offset), at: Timestamp(at) });
            if let Some(progress) = all.get_mut(index.cast_unsigned() as usize) {
                progress.push(Progress { projection, position: from_bigint(position), end });
            }
        }
        Ok(all)
    }
}
