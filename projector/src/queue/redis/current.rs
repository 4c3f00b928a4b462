//! The openings that are on or to come, listed by partition: who asks for them
//! does not wait for all that ever were.
//!
//! A list moves with its partition's checkpoint. The empty name among its members
//! says that it is whole. Where it is not there, as in views that are older than
//! these lists, each opening is asked, until a projector begins and makes it.

use std::collections::HashMap;

use ::redis::{AsyncCommands, Pipeline, RedisResult};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::is_current_after;
use super::checkpoint::parse_checkpoint;
use super::{RedisQueues, store_error, view_error};
use crate::store::{AsOf, Batch, PositionedEvent, StoreError, ViewError};

/// How many openings are asked about at once.
const OPENINGS_PER_PIPELINE: usize = 1_000;

/// What a batch changes in the lists, as the script of checkpoints takes it: `+` or
/// `-` for an opening. What is not here stays.
pub(super) fn changes(batch: &Batch) -> HashMap<&OpeningId, &'static str> {
    let mut changes = HashMap::new();
    for PositionedEvent { opening, event, .. } in &batch.events {
        if let Some(is_current) = is_current_after(event) {
            changes.insert(opening, if is_current { "+" } else { "-" });
        }
    }
    changes
}

impl RedisQueues {
    pub(super) fn current_key(&self, partition: Partition) -> String {
        format!("{}:current:{{{partition}}}", self.prefix)
    }

    /// The openings of `partition` that are on or to come, in order.
    pub(super) async fn read_current(&self, partition: Partition) -> Result<AsOf<Vec<OpeningId>>, ViewError> {
        let mut pipeline = Pipeline::new();
        // In this order the answer has at least what the checkpoint says.
        pipeline.hget(self.checkpoint_key(partition), "place").smembers(self.current_key(partition));
        let (checkpoint, names): (Option<String>, Vec<String>) =
            pipeline.query_async(&mut self.connection.clone()).await.map_err(view_error)?;
        let checkpoint = parse_checkpoint(checkpoint.as_deref()).map_err(view_error)?;
        let names = if names.iter().any(String::is_empty) {
            names
        } else {
            self.scan_current_openings(partition).await.map_err(view_error)?
        };
        let mut current: Vec<OpeningId> = names.iter().filter_map(|name| OpeningId::new(name).ok()).collect();
        current.sort_unstable();
        Ok(AsOf { position: checkpoint.position, takeover: checkpoint.takeover, value: current })
    }

    /// Makes the list anew, unless the checkpoint is another than `position` by then:
    /// whoever moved it keeps the list.
    pub(super) async fn rebuild_current_set(
        &self,
        partition: Partition,
        position: Offset,
    ) -> Result<(), StoreError> {
        let current = self.scan_current_openings(partition).await.map_err(store_error)?;
        let mut invocation = self.scripts.current.key(self.checkpoint_key(partition));
        invocation.key(self.current_key(partition)).arg(position).arg(current);
        let _: String = invocation.invoke_async(&mut self.connection.clone()).await.map_err(store_error)?;
        Ok(())
    }

    /// Asks each opening of `partition` whether it is over.
    async fn scan_current_openings(&self, partition: Partition) -> RedisResult<Vec<String>> {
        let mut names: Vec<String> = self.connection.clone().hkeys(self.positions_key(partition)).await?;
        let closed = serde_json::to_string(&OpeningState::Closed).ok();
        let mut current = Vec::new();
        while !names.is_empty() {
            let chunk = names.split_off(names.len().saturating_sub(OPENINGS_PER_PIPELINE));
            let mut pipeline = Pipeline::new();
            for name in &chunk {
                // A name that is none of ours has no status either.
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
