//! The progress that projectors store in Redis and Postgres.

use async_trait::async_trait;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_reach::database::Database;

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
        Ok(vec![self.queues.progress(partition).await?])
    }

    async fn deferred(&self, partition: Partition) -> Result<Vec<String>, ViewError> {
        let query = sqlx::query_scalar(
            "SELECT projection FROM log_ends WHERE partition = $1 AND deferred_until > now() ORDER BY projection",
        );
        query.bind(partition.cast_signed()).fetch_all(&self.pool).await.map_err(view_error)
    }

    async fn progress(&self, partition: Partition) -> Result<Vec<Progress>, ViewError> {
        let query = sqlx::query_as(
            "SELECT projection, COALESCE(places.position, 0) AS position, log_end, seen_at
             FROM places FULL JOIN log_ends USING (projection, partition)
             WHERE partition = $1 ORDER BY projection",
        );
        let rows: Vec<(String, i64, Option<i64>, Option<i64>)> =
            query.bind(partition.cast_signed()).fetch_all(&self.pool).await.map_err(view_error)?;

        let mut progress = vec![self.queues.progress(partition).await?];
        for (projection, position, log_end, seen_at) in rows {
            let end = log_end
                .zip(seen_at)
                .map(|(offset, at)| EndOffset { offset: from_bigint(offset), at: Timestamp(at) });
            progress.push(Progress { projection, position: from_bigint(position), end });
        }
        Ok(progress)
    }
}
