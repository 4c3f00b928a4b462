//! The full contents of an outbox, for copying it together with the log.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::record::Offset;

use super::message::Message;
use crate::store::Checkpoint;

/// Everything that an outbox stores.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutboxContents {
    /// When each receiver was first registered. Earlier events are not sent to it.
    pub receivers: BTreeMap<String, Timestamp>,
    /// How far the outbox's projection has read each partition.
    pub checkpoints: BTreeMap<Partition, Checkpoint>,
    /// Pending messages and dead letters.
    pub messages: Vec<UndeliveredMessage>,
}

/// A pending message or a dead letter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndeliveredMessage {
    /// The name of the receiver.
    pub receiver: String,
    /// The opening that the message is about.
    pub opening: OpeningId,
    /// The message and its delivery state.
    pub message: Message,
    /// Whether delivery was given up. Such a message is sent again only if an operator redrives it.
    pub dead: bool,
}

impl OutboxContents {
    /// Rewrites all offsets after the log was copied. `moved` maps an old offset to the new one.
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
