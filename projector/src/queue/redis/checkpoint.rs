//! Stores the queue projection's checkpoints, halts and operator actions in Redis.

use std::ops::Range;

use ::redis::{AsyncCommands, ErrorKind, Pipeline, RedisError, RedisResult};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use super::{RedisQueues, current, store_error, unexpected_response, view_error};
use crate::progress::{EndOffset, EndOffsets, Progress};
use crate::store::{
    Batch, Checkpoint, Halt, MAX_LISTED_OPERATOR_ACTIONS, OperatorAction, Skip, StoreError, ViewError,
};

/// Maximum number of openings queried in one Redis pipeline.
pub(super) const OPENINGS_PER_PIPELINE: usize = 1_000;

/// Parses a stored checkpoint. A missing one means the start of the log.
pub(super) fn parse_checkpoint(text: Option<&str>) -> RedisResult<Checkpoint> {
    let invalid = |_| RedisError::from((ErrorKind::Parse, "a checkpoint is unreadable"));
    text.map_or(Ok(Checkpoint::default()), |text| serde_json::from_str(text).map_err(invalid))
}

/// An opening whose latest changes Redis has lost, with its current checkpoint.
struct StaleOpening {
    opening: OpeningId,
    checkpoint: Checkpoint,
}

impl RedisQueues {
    fn partitions_key(&self) -> String {
        format!("{}:partitions", self.prefix)
    }

    /// Stores the log's partition count, which readers must use too in order to find an opening's partition.
    pub async fn set_partition_count(&self, partitions: u32) -> Result<(), StoreError> {
        self.connection.clone().set(self.partitions_key(), partitions).await.map_err(store_error)
    }

    /// Returns the stored partition count, if any.
    pub async fn partitions(&self) -> Result<Option<u32>, StoreError> {
        self.connection.clone().get(self.partitions_key()).await.map_err(store_error)
    }

    pub(super) fn checkpoint_key(&self, partition: Partition) -> String {
        format!("{}:place:{{{partition}}}", self.prefix)
    }

    /// The key of the hash with each opening's position as of the partition's checkpoint.
    pub(super) fn positions_key(&self, partition: Partition) -> String {
        format!("{}:positions:{{{partition}}}", self.prefix)
    }

    fn operator_actions_key(&self, partition: Partition) -> String {
        format!("{}:acts:{{{partition}}}", self.prefix)
    }

    pub(super) fn openings_key(&self) -> String {
        format!("{}:openings", self.prefix)
    }

    pub(super) async fn read_checkpoint(&self, partition: Partition) -> RedisResult<Checkpoint> {
        let checkpoint: Option<String> =
            self.connection.clone().hget(self.checkpoint_key(partition), "place").await?;
        parse_checkpoint(checkpoint.as_deref())
    }

    pub(super) async fn read_position(&self, partition: Partition) -> RedisResult<Offset> {
        let position: Option<Offset> =
            self.connection.clone().hget(self.checkpoint_key(partition), "position").await?;
        Ok(position.unwrap_or(0))
    }

    /// Stores the log's end offsets next to each partition's checkpoint.
    pub(super) async fn save_end_offsets(&self, ends: &EndOffsets) -> RedisResult<()> {
        let mut pipeline = Pipeline::new();
        for (partition, end) in (0..).zip(&ends.offsets) {
            let fields = [("log_end", end.cast_signed()), ("seen_at", ends.at.0)];
            pipeline.hset_multiple(self.checkpoint_key(partition), &fields).ignore();
        }
        pipeline.query_async(&mut self.connection.clone()).await
    }

    /// Returns the queue view's position and the last observed end of each of `partitions`.
    pub(crate) async fn progress(&self, partitions: Range<Partition>) -> Result<Vec<Progress>, ViewError> {
        self.progress_of(partitions).await.map_err(view_error)
    }

    pub(super) async fn progress_of(&self, partitions: Range<Partition>) -> RedisResult<Vec<Progress>> {
        type ProgressFields = (Option<Offset>, Option<Offset>, Option<i64>);
        let mut pipeline = Pipeline::new();
        for partition in partitions {
            pipeline.hmget(self.checkpoint_key(partition), &["position", "log_end", "seen_at"]);
        }
        let found: Vec<ProgressFields> = pipeline.query_async(&mut self.connection.clone()).await?;

        let progress = |(position, offset, at): ProgressFields| Progress {
            projection: "queue".to_owned(),
            position: position.unwrap_or(0),
            end: offset.zip(at).map(|(offset, at)| EndOffset { offset, at: Timestamp(at) }),
        };
        Ok(found.into_iter().map(progress).collect())
    }

    /// Advances the partition's checkpoint after a batch has been applied to its openings.
    pub(super) async fn move_checkpoint(
        &self,
        batch: &Batch,
        positions: &[(OpeningId, Offset)],
    ) -> Result<(), StoreError> {
        let changes = current::unclosed_set_changes(batch);
        let change = |opening| changes.get(opening).copied().unwrap_or_default();
        let openings: Vec<_> =
            positions.iter().map(|(opening, position)| (opening, *position, change(opening))).collect();
        self.set_checkpoint(batch.partition, batch.follows.position, &batch.to, &openings).await
    }

    /// Sets the checkpoint, together with the given openings' positions and their changes to the set of
    /// unclosed openings.
    async fn set_checkpoint(
        &self,
        partition: Partition,
        follows: Offset,
        to: &Checkpoint,
        openings: &[(&OpeningId, Offset, &str)],
    ) -> Result<(), StoreError> {
        let checkpoint = serde_json::to_string(to).map_err(unexpected_response)?;
        let mut invocation = self.scripts.set_checkpoint.key(self.checkpoint_key(partition));
        invocation.key(self.positions_key(partition)).key(self.unclosed_set_key(partition));
        invocation.arg(follows).arg(to.position).arg(checkpoint);
        for (opening, position, change) in openings {
            invocation.arg(opening.as_str()).arg(*position).arg(*change);
        }
        let response: String =
            invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
        if response == "OK" { Ok(()) } else { Err(StoreError::Refused) }
    }

    /// Returns the checkpoint to resume from. If openings lost changes that the checkpoint covers, rewinds it
    /// to before the earliest of those.
    pub(super) async fn recover_checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.clear_cached_positions(partition);
        let checkpoint = self.read_checkpoint(partition).await.map_err(store_error)?;
        let recorded: Vec<(String, Offset)> =
            self.connection.clone().hgetall(self.positions_key(partition)).await.map_err(store_error)?;

        let mut lost = Vec::new();
        for chunk in recorded.chunks(OPENINGS_PER_PIPELINE) {
            lost.extend(self.find_stale_openings(partition, chunk).await?);
        }
        let Some(earliest) =
            lost.iter().map(|lost| lost.checkpoint).min_by_key(|checkpoint| checkpoint.position)
        else {
            self.rebuild_unclosed_set(partition, checkpoint.position).await?;
            return Ok(checkpoint);
        };

        let earliest = if earliest.position < checkpoint.position { earliest } else { checkpoint };
        tracing::warn!(
            partition,
            openings = lost.len(),
            position = earliest.position,
            "Redis lost queue view updates; replaying them from the log"
        );

        let openings: Vec<_> =
            lost.iter().map(|lost| (&lost.opening, lost.checkpoint.position, "")).collect();
        self.set_checkpoint(partition, checkpoint.position, &earliest, &openings).await?;
        self.rebuild_unclosed_set(partition, earliest.position).await?;
        Ok(earliest)
    }

    /// Caches the openings' actual positions, and returns the openings that are behind their `recorded`
    /// position.
    async fn find_stale_openings(
        &self,
        partition: Partition,
        recorded: &[(String, Offset)],
    ) -> Result<Vec<StaleOpening>, StoreError> {
        let mut pipeline = Pipeline::new();
        let mut openings = Vec::with_capacity(recorded.len());
        for (name, position) in recorded {
            let opening = OpeningId::new(name).map_err(unexpected_response)?;
            pipeline.hmget(self.keys(&opening).status, &["position", "place"]);
            openings.push((opening, *position));
        }
        let found: Vec<(Option<Offset>, Option<String>)> =
            pipeline.query_async(&mut self.connection.clone()).await.map_err(store_error)?;

        let mut lost = Vec::new();
        let mut positions = Vec::with_capacity(openings.len());
        for ((opening, recorded), (position, checkpoint)) in openings.into_iter().zip(found) {
            let position = position.unwrap_or(0);
            positions.push((opening.clone(), position));
            if position < recorded {
                lost.push(StaleOpening {
                    opening,
                    checkpoint: parse_checkpoint(checkpoint.as_deref()).map_err(store_error)?,
                });
            }
        }

        self.cache_positions(partition, positions);
        Ok(lost)
    }

    pub(super) async fn save_halt(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        let fields = [
            ("stopped_at", stop.offset.to_string()),
            ("stop", serde_json::to_string(stop).map_err(unexpected_response)?),
        ];
        let result = self.connection.clone().hset_multiple(self.checkpoint_key(partition), &fields).await;
        result.map_err(store_error)
    }

    pub(super) async fn read_halt(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        let stop: Option<String> = self
            .connection
            .clone()
            .hget(self.checkpoint_key(partition), "stop")
            .await
            .map_err(store_error)?;
        stop.map(|stop| serde_json::from_str(&stop)).transpose().map_err(unexpected_response)
    }

    pub(super) async fn resume_halted(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        action: &OperatorAction,
    ) -> Result<(), StoreError> {
        let mut invocation = self.scripts.resume_halted.key(self.checkpoint_key(partition));
        invocation.key(self.operator_actions_key(partition)).arg(action.offset);
        invocation.arg(serde_json::to_string(action).map_err(unexpected_response)?);
        if let Some(Skip { follows, to }) = skip {
            let checkpoint = serde_json::to_string(to).map_err(unexpected_response)?;
            invocation.arg(follows.position).arg(to.position).arg(checkpoint);
        }
        let response: String =
            invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
        if response == "OK" { Ok(()) } else { Err(StoreError::Refused) }
    }

    pub(super) async fn read_operator_actions(
        &self,
        partition: Partition,
    ) -> Result<Vec<OperatorAction>, StoreError> {
        let last = isize::try_from(MAX_LISTED_OPERATOR_ACTIONS).unwrap_or(isize::MAX) - 1;
        let actions: Vec<String> = self
            .connection
            .clone()
            .lrange(self.operator_actions_key(partition), 0, last)
            .await
            .map_err(store_error)?;
        actions
            .iter()
            .map(|action| serde_json::from_str(action))
            .collect::<Result<_, _>>()
            .map_err(unexpected_response)
    }
}
