//! Clearing one partition of the queue views.
//!
//! Openings are in different hash slots, so no single script can clear them all.
//! A projector tags the openings, confirms that the partition is still stale, and
//! deletes only what carries its tag. However late it is, it never deletes what
//! another projector has rebuilt. The stale checkpoint goes last, so an
//! interrupted attempt is detected again.

use ::redis::{AsyncCommands, Pipeline, RedisResult, ToRedisArgs};
use async_trait::async_trait;
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::partition::partition_of;
use uuid::Uuid;

use super::checkpoint::{OPENINGS_PER_PIPELINE, parse_checkpoint};
use super::{RedisQueues, store_error};
use crate::repair::{AWAITING_CLEAR, Generation, Rebuild};
use crate::store::{Checkpoint, StoreError};
use crate::view_rebuild::ClearOnRequest;

impl RedisQueues {
    /// Returns the partition's openings by ascending checkpoint, including those of a half-applied batch.
    async fn opening_checkpoints(
        &self,
        partition: Partition,
        partitions: u32,
    ) -> RedisResult<Vec<(OpeningId, Checkpoint)>> {
        let names: Vec<String> = self.connection.clone().smembers(self.openings_key()).await?;
        let openings = names.iter().filter_map(|name| OpeningId::new(name).ok());
        let openings: Vec<_> =
            openings.filter(|opening| partition_of(opening, partitions) == partition).collect();
        let mut found = Vec::with_capacity(openings.len());
        for chunk in openings.chunks(OPENINGS_PER_PIPELINE) {
            let mut pipeline = Pipeline::new();
            for opening in chunk {
                pipeline.hget(self.keys(opening).status, "place");
            }
            let stored: Vec<Option<String>> = pipeline.query_async(&mut self.connection.clone()).await?;
            for (opening, stored) in chunk.iter().zip(stored) {
                found.push((opening.clone(), parse_checkpoint(stored.as_deref())?));
            }
        }
        found.sort_by_key(|(_, checkpoint)| checkpoint.position);
        Ok(found)
    }

    async fn run_opening_operation(
        &self,
        operation: &str,
        opening: &OpeningId,
        tag: &str,
    ) -> RedisResult<bool> {
        let mut invocation = self.scripts.rebuild.key(self.keys(opening).all_keys());
        invocation.arg(operation).arg(tag).invoke_async(&mut self.connection.clone()).await
    }

    async fn delete_opening(&self, opening: &OpeningId, tag: &str) -> RedisResult<()> {
        if self.run_opening_operation("delete", opening, tag).await? {
            let mut connection = self.connection.clone();
            let () = connection.srem(self.openings_key(), opening.as_str()).await?;
            // List the opening again if another projector has rebuilt it since it was deleted.
            if connection.exists(self.keys(opening).status).await? {
                let () = connection.sadd(self.openings_key(), opening.as_str()).await?;
            }
        }
        Ok(())
    }

    async fn run_partition_operation(
        &self,
        operation: &str,
        partition: Partition,
        expected: Checkpoint,
        value: impl ToRedisArgs,
    ) -> Result<(), StoreError> {
        let key = self.checkpoint_key(partition);
        let mut connection = self.connection.clone();
        let stored: Option<String> = connection.hget(&key, "place").await.map_err(store_error)?;
        if parse_checkpoint(stored.as_deref()).map_err(store_error)? != expected {
            return Err(StoreError::Refused);
        }
        let mut invocation = self.scripts.rebuild.key(key);
        invocation.key(self.positions_key(partition)).key(self.unclosed_set_key(partition));
        invocation.arg(operation).arg(stored.unwrap_or_default()).arg(value).arg(AWAITING_CLEAR.to_string());
        let done: bool = invocation.invoke_async(&mut connection).await.map_err(store_error)?;
        if done { Ok(()) } else { Err(StoreError::Refused) }
    }
}

#[async_trait]
impl Rebuild for RedisQueues {
    async fn furthest(&self, partition: Partition, partitions: u32) -> Result<Checkpoint, StoreError> {
        let newest = self.opening_checkpoints(partition, partitions).await.map_err(store_error)?.pop();
        let stored = self.read_checkpoint(partition).await.map_err(store_error)?;
        Ok(newest
            .map(|(_, newest)| newest)
            .filter(|newest| newest.position > stored.position)
            .unwrap_or(stored))
    }

    async fn generations(&self, partitions: u32) -> Result<Vec<Generation>, StoreError> {
        let mut pipeline = Pipeline::new();
        for partition in 0..partitions {
            pipeline.hmget(self.checkpoint_key(partition), &["generation", "rebuilding"]);
        }
        let found: Vec<(Option<String>, Option<bool>)> =
            pipeline.query_async(&mut self.connection.clone()).await.map_err(store_error)?;
        let generations = found.into_iter().map(|(id, rebuilding)| Generation {
            id: id.and_then(|id| id.parse().ok()),
            rebuilding: rebuilding.unwrap_or(false),
        });
        Ok(generations.collect())
    }

    async fn mark(&self, partition: Partition, at: Checkpoint, rebuilding: bool) -> Result<(), StoreError> {
        self.run_partition_operation("mark", partition, at, rebuilding).await
    }

    async fn clear(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
    ) -> Result<(), StoreError> {
        let generation = Uuid::new_v4().to_string();
        let tag = format!("clear:{generation}");
        let stored = self.read_checkpoint(partition).await.map_err(store_error)?;
        let openings = self.opening_checkpoints(partition, partitions).await.map_err(store_error)?;
        for (opening, _) in &openings {
            self.run_opening_operation("tag", opening, &tag).await.map_err(store_error)?;
        }
        if self.furthest(partition, partitions).await? != stale {
            return Err(StoreError::Refused);
        }
        for (opening, _) in &openings {
            self.delete_opening(opening, &tag).await.map_err(store_error)?;
        }
        self.run_partition_operation("reset", partition, stored, generation).await
    }
}

#[async_trait]
impl ClearOnRequest for RedisQueues {
    async fn request_clear(&self, partitions: &[Partition]) -> Result<(), StoreError> {
        let fields = [("generation", AWAITING_CLEAR.to_string()), ("rebuilding", "1".to_owned())];
        let mut pipeline = Pipeline::new();
        for partition in partitions {
            pipeline.hset_multiple(self.checkpoint_key(*partition), &fields).ignore();
        }
        pipeline.query_async(&mut self.connection.clone()).await.map_err(store_error)
    }

    async fn clear_requested(&self, partition: Partition, partitions: u32) -> Result<(), StoreError> {
        let mut connection = self.connection.clone();
        // The summaries are copies of this view, and would bring its errors back.
        self.delete_summaries(partition).await?;

        let mut fence = self.scripts.rebuild.key(self.checkpoint_key(partition));
        fence.arg("fence").arg(AWAITING_CLEAR.to_string());
        let is_requested: bool = fence.invoke_async(&mut connection).await.map_err(store_error)?;
        if !is_requested {
            return Ok(());
        }

        // `clear` passes over an opening without a status, so give one to each that has lost it.
        for (opening, checkpoint) in
            self.opening_checkpoints(partition, partitions).await.map_err(store_error)?
        {
            if checkpoint.position == 0 {
                let () =
                    connection.hset(self.keys(&opening).status, "clear", 1).await.map_err(store_error)?;
            }
        }

        self.clear(partition, partitions, self.furthest(partition, partitions).await?).await?;
        // A projector may have saved them again before the openings were deleted.
        self.delete_summaries(partition).await
    }
}
