//! An outbox as a whole: it moves with a copy of the log.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use super::message::Message;
use crate::store::Checkpoint;

/// All that an outbox has.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutboxContents {
    /// Since when each receiver is told.
    pub receivers: BTreeMap<String, Timestamp>,
    /// How far the log was read for it.
    pub checkpoints: BTreeMap<Partition, Checkpoint>,
    /// What was not delivered.
    pub messages: Vec<UndeliveredMessage>,
}

/// A message that waits, or a dead letter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredMessage {
    /// Who is told.
    pub receiver: String,
    /// Of which opening.
    pub opening: OpeningId,
    /// The message.
    pub message: Message,
    /// Whether it is sent only when it is redriven.
    pub dead: bool,
}

impl OutboxContents {
    /// Follows the records of a log that moved: `moved` says where to.
    pub fn remap_offsets(
        &mut self,
        partition_of: impl Fn(&OpeningId) -> Partition,
        moved: impl Fn(Partition, Offset) -> Offset,
    ) {
        for (partition, checkpoint) in &mut self.checkpoints {
            checkpoint.position = moved(*partition, checkpoint.position);
            if let Some(takeover) = &mut checkpoint.takeover {
                takeover.offset = moved(*partition, takeover.offset);
            }
        }
        for UndeliveredMessage { opening, message, .. } in &mut self.messages {
            message.order.offset = moved(partition_of(opening), message.order.offset);
        }
    }
}
