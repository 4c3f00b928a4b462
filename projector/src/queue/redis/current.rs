//! A set per partition of the openings that have not closed, so that listing them does not scan all past
//! openings.
//!
//! The set is updated together with its partition's checkpoint. An empty string among its members marks it as
//! complete. Views that predate these sets have none, so readers check each opening's state until a projector
//! starts and builds the set.

use std::collections::HashMap;

use ::redis::{AsyncCommands, Pipeline, RedisResult};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::is_unclosed_after;
use super::checkpoint::parse_checkpoint;
use super::{RedisQueues, store_error, view_error};
use crate::store::{AsOf, Batch, PositionedEvent, StoreError, ViewError};

/// Maximum number of openings queried in one Redis pipeline.
const OPENINGS_PER_PIPELINE: usize = 1_000;

/// Returns a batch's changes to the set of unclosed openings, as the checkpoint script takes them: `+` to add
/// and `-` to remove.
pub(super) fn unclosed_set_changes(batch: &Batch) -> HashMap<&OpeningId, &'static str> {
    let mut changes = HashMap::new();
    for PositionedEvent { opening, event, .. } in &batch.events {
        if let Some(is_current) = is_unclosed_after(event) {
            changes.insert(opening, if is_current { "+" } else { "-" });
        }
    }
    changes
}

impl RedisQueues {
    pub(super) fn unclosed_set_key(&self, partition: Partition) -> String {
        format!("{}:current:{{{partition}}}", self.prefix)
    }

    /// Returns the openings of `partition` that have not closed, ordered by id.
    pub(super) async fn read_unclosed_openings(
        &self,
        partition: Partition,
    ) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        let mut pipeline = Pipeline::new();
        // Read the checkpoint first, so that the set is at least as recent as it.
        pipeline.hget(self.checkpoint_key(partition), "place").smembers(self.unclosed_set_key(partition));
        let (checkpoint, names): (Option<String>, Vec<String>) =
            pipeline.query_async(&mut self.connection.clone()).await.map_err(view_error)?;
        let checkpoint = parse_checkpoint(checkpoint.as_deref()).map_err(view_error)?;
        let names = if names.iter().any(String::is_empty) {
            names
        } else {
            self.scan_unclosed_openings(partition).await.map_err(view_error)?
        };
        let mut current: Vec<OpeningId> = names.iter().filter_map(|name| OpeningId::new(name).ok()).collect();
        current.sort_unstable();
        Ok(AsOf { position: checkpoint.position, takeover: checkpoint.takeover, value: current })
    }

    /// Rebuilds the set of unclosed openings, unless the checkpoint has moved from `position`, in which case
    /// the projector that moved it maintains the set.
    pub(super) async fn rebuild_unclosed_set(
        &self,
        partition: Partition,
        position: Offset,
    ) -> Result<(), StoreError> {
        let current = self.scan_unclosed_openings(partition).await.map_err(store_error)?;
        let mut invocation = self.scripts.set_unclosed_openings.key(self.checkpoint_key(partition));
        invocation.key(self.unclosed_set_key(partition)).arg(position).arg(current);
        let _: String = invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
        Ok(())
    }

    /// Finds the unclosed openings of `partition` by reading each opening's state.
    async fn scan_unclosed_openings(&self, partition: Partition) -> RedisResult<Vec<String>> {
        let mut names: Vec<String> = self.connection.clone().hkeys(self.positions_key(partition)).await?;
        let closed = serde_json::to_string(&OpeningState::Closed).ok();
        let mut current = Vec::new();
        while !names.is_empty() {
            let chunk = names.split_off(names.len().saturating_sub(OPENINGS_PER_PIPELINE));
            let mut pipeline = Pipeline::new();
            for name in &chunk {
                // An invalid opening id gets an empty key, which has no status.
                let status = OpeningId::new(name).map(|opening| self.keys(&opening).status);
                pipeline.hget(status.unwrap_or_default(), "state");
            }
            let states: Vec<Option<String>> = pipeline.query_async(&mut self.connection.clone()).await?;
            let unclosed =
                chunk.into_iter().zip(states).filter(|(_, state)| state.is_some() && *state != closed);
            current.extend(unclosed.map(|(name, _)| name));
        }
        Ok(current)
    }
}
