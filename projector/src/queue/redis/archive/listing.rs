//! Lists a partition's openings with what the archiver needs to know about each.

use ::redis::Pipeline;
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::checkpoint::{OPENINGS_PER_PIPELINE, parse_checkpoint};
use super::{ArchiveError, RedisQueues};
use crate::store::Checkpoint;

const STATUS_FIELDS: [&str; 7] =
    ["position", "start", "state", "closed_at", "closes_at", "archived", "unsettled"];
type StatusFields =
    (Option<Offset>, Option<String>, Option<String>, Option<i64>, Option<i64>, Option<String>, Option<u8>);

/// All openings that were scheduled before a partition's checkpoint.
pub(super) struct PartitionListing {
    pub(super) checkpoint: Checkpoint,
    /// An id that changes whenever this partition of the view is rebuilt; see [`crate::repair::Generation`].
    pub(super) generation: Option<String>,
    /// The openings, ordered by id.
    pub(super) openings: Vec<ListedOpening>,
}

pub(super) struct ListedOpening {
    pub(super) opening: OpeningId,
    /// The log position that the opening had reached at the partition's checkpoint.
    pub(super) recorded_position: Offset,
    /// Whether the opening's data in Redis is older than the partition's checkpoint implies, because Redis lost writes.
    pub(super) is_stale: bool,
    /// The checkpoint before the opening's first event. Older releases did not store it.
    pub(super) start: Option<Checkpoint>,
    pub(super) closed_at: Option<Timestamp>,
    /// The checkpoint that identifies the opening's archive, once its queue has left Redis.
    pub(super) archive_source: Option<String>,
    pub(super) has_unsettled_departures: bool,
}

impl RedisQueues {
    pub(super) async fn list_partition(
        &self,
        partition: Partition,
    ) -> Result<PartitionListing, ArchiveError> {
        type PartitionFields = ((Option<String>, Option<String>), Vec<(String, Offset)>);

        let mut pipeline = Pipeline::new();
        // Read the checkpoint before the list of openings, so that the list includes every opening up to the
        // checkpoint.
        pipeline.hmget(self.checkpoint_key(partition), &["place", "generation"]);
        pipeline.hgetall(self.positions_key(partition));
        let ((checkpoint, generation), recorded): PartitionFields =
            pipeline.query_async(&mut self.connection.clone()).await?;

        let valid = |(name, position): (String, Offset)| Some((OpeningId::new(&name).ok()?, position));
        let mut recorded: Vec<_> = recorded.into_iter().filter_map(valid).collect();
        recorded.sort_unstable();

        let mut openings = Vec::with_capacity(recorded.len());
        for chunk in recorded.chunks(OPENINGS_PER_PIPELINE) {
            let mut pipeline = Pipeline::new();
            for (opening, _) in chunk {
                pipeline.hmget(self.keys(opening).status, &STATUS_FIELDS);
            }
            let found: Vec<StatusFields> = pipeline.query_async(&mut self.connection.clone()).await?;
            for ((opening, position), fields) in chunk.iter().zip(found) {
                openings.push(ListedOpening::parse(opening.clone(), *position, fields)?);
            }
        }

        Ok(PartitionListing { checkpoint: parse_checkpoint(checkpoint.as_deref())?, generation, openings })
    }
}

impl ListedOpening {
    fn parse(
        opening: OpeningId,
        recorded_position: Offset,
        (position, start, state, closed_at, closes_at, archive_source, unsettled): StatusFields,
    ) -> Result<Self, serde_json::Error> {
        let state: Option<OpeningState> = state.as_deref().map(serde_json::from_str).transpose()?;
        Ok(Self {
            opening,
            recorded_position,
            is_stale: position.unwrap_or(0) < recorded_position,
            start: start.as_deref().map(serde_json::from_str).transpose()?,
            // Older releases did not store `closed_at`, so fall back to the scheduled closing time.
            closed_at: closed_at.or(closes_at).map(Timestamp).filter(|_| state == Some(OpeningState::Closed)),
            archive_source,
            has_unsettled_departures: unsettled.is_some(),
        })
    }
}
