//! The [`Store`] trait, through which projections write views, and its batch, checkpoint and error types.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::demand::DemandRecord;
use usher_events::event::{Event, TAKEOVER_GRACE_S};
use usher_events::ids::{ActorHeader, OpeningId};
use usher_events::ledger::{self, Entry};
use usher_events::metadata::Metadata;
use usher_events::time::Timestamp;
use usher_log::record::{Offset, Value};
use usher_log::tenure::Cursor;
use usher_log::{Log, Partition};

use crate::progress::EndOffsets;
use crate::repair::Repair;

/// The maximum number of operator actions that [`Store::acts`] returns.
pub(crate) const MAX_LISTED_OPERATOR_ACTIONS: usize = 100;
/// The default minimum time between a view's batches; see [`Store::step_interval`].
pub(crate) const DEFAULT_BATCH_INTERVAL: Duration = Duration::from_millis(2);

/// The latest time a new writer took over a partition. A takeover extends deadlines that were set before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Takeover {
    /// The offset of the takeover record.
    pub offset: Offset,
    /// When the takeover happened, by the new writer's clock; never earlier than a previous takeover.
    pub at: Timestamp,
}

/// A deadline, with the offset of the event that set it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Deadline {
    /// The deadline as stated in the event, before any takeover extends it.
    pub at: Timestamp,
    /// The offset of the event that set the deadline.
    pub given: Offset,
}

impl Deadline {
    /// Returns the deadline, extended by the grace period if the partition's latest takeover came after it
    /// was set.
    pub fn effective_at(self, takeover: Option<Takeover>) -> Timestamp {
        match takeover {
            Some(takeover) if self.given < takeover.offset => {
                self.at.max(takeover.at.plus_s(TAKEOVER_GRACE_S))
            }
            _ => self.at,
        }
    }
}

/// How far a projection has applied one partition. Stored atomically with the view's data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The next offset to apply.
    pub position: Offset,
    /// Fencing state that determines which of the following records are valid.
    pub cursor: Cursor,
    /// The latest takeover of the partition by a new writer. Serialised as `claim`, for compatibility with
    /// stored checkpoints.
    #[serde(rename = "claim")]
    pub takeover: Option<Takeover>,
    /// Whether that writer is of release 0.10.0 or later, which records facts about halls.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_since_0_10: bool,
}

/// Returns whether a writer's `version` is not a release before 0.10.0.
pub(crate) fn is_since_0_10(version: &str) -> bool {
    let numbers: Result<Vec<u64>, _> = version.split('.').map(str::parse).collect();
    !matches!(numbers.as_deref(), Ok([0, ..10, _]))
}

/// A valid event and its position in the log.
#[derive(Debug, Clone, PartialEq)]
pub struct PositionedEvent {
    /// The event's offset in its partition.
    pub offset: Offset,
    /// The opening that the event belongs to.
    pub opening: OpeningId,
    /// The decoded event.
    pub event: Arc<Event>,
    /// The record's value, from which the event's metadata is decoded.
    pub value: Value,
    /// If an operator caused the event, the name of their key, optionally followed by a space and their
    /// reason.
    pub operator: Option<Box<str>>,
    /// Whether a visitor caused the event. The views use this to mark a booking as unpaid if the visitor confirmed it.
    pub by_visitor: bool,
    /// The checkpoint immediately before the event.
    pub before: Checkpoint,
}

impl PositionedEvent {
    /// Returns the key name of the operator who caused the event, and their reason, which may be empty.
    pub(crate) fn operator_and_reason(&self) -> Option<(&str, &str)> {
        self.operator.as_deref().map(|actor| actor.split_once(' ').unwrap_or((actor, "")))
    }

    /// Returns the event's ledger entries. The actor is only filled in for operators.
    pub(crate) fn ledger(&self) -> Vec<Entry<'_>> {
        let staff = self.operator_and_reason().map(|(name, reason)| ActorHeader {
            kind: "operator",
            name,
            reason: Some(reason).filter(|reason| !reason.is_empty()),
        });
        ledger::entries(&self.event, staff)
    }

    /// Returns what the event's sender stated. It is decoded on each call, so that other views do not pay for it.
    pub fn metadata(&self) -> Metadata {
        self.value.metadata()
    }

    pub(crate) fn demand_record<'a>(&'a self, metadata: &'a Metadata) -> DemandRecord<'a> {
        DemandRecord { offset: self.offset, event: &self.event, metadata, by_visitor: self.by_visitor }
    }

    /// Returns the checkpoint immediately after the event.
    pub fn checkpoint_after(&self) -> Checkpoint {
        let cursor = Cursor { n: self.before.cursor.n + 1, ..self.before.cursor };
        Checkpoint { position: self.offset + 1, cursor, ..self.before }
    }
}

/// Events that a store applies atomically, together with the new checkpoint.
#[derive(Debug, Clone)]
pub struct Batch {
    /// The partition that the events come from.
    pub partition: Partition,
    /// The checkpoint before the batch. The store refuses the batch if its checkpoint differs.
    pub follows: Checkpoint,
    /// The checkpoint after the batch.
    pub to: Checkpoint,
    /// The events between the two checkpoints, in order. Events that the view ignores may be missing.
    pub events: Vec<PositionedEvent>,
}

impl Batch {
    /// Whether the batch contains a `LobbyClosed` or `DrawHeld` event.
    pub(crate) fn has_draw_step(&self) -> bool {
        self.events.iter().any(|located| matches!(*located.event, Event::LobbyClosed(_) | Event::DrawHeld(_)))
    }

    /// Splits the batch into one batch per event, to find the event that cannot be applied.
    pub(crate) fn split_per_event(&self) -> Vec<Self> {
        let nexts = self.events.iter().skip(1).map(|next| next.before).chain([self.to]);
        let mut follows = self.follows;
        let single = |(event, to): (&PositionedEvent, Checkpoint)| {
            let single = Self { partition: self.partition, follows, to, events: vec![event.clone()] };
            follows = to;
            single
        };
        self.events.iter().zip(nexts).map(single).collect()
    }

    /// Returns the part of the batch from `follows` up to, but excluding, the event at `offset`; `None` if
    /// that part is empty.
    pub fn between(&self, follows: Checkpoint, offset: Offset) -> Option<Self> {
        let end = self.events.iter().find(|located| located.offset == offset)?.before;
        let within = follows.position >= self.follows.position && follows.position < end.position;
        let is_in_range =
            |located: &&PositionedEvent| located.offset >= follows.position && located.offset < offset;
        within.then(|| Self {
            partition: self.partition,
            follows,
            to: end,
            events: self.events.iter().filter(is_in_range).cloned().collect(),
        })
    }
}

/// Where and why a projection has halted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("stopped at offset {offset}: {reason}")]
pub struct Halt {
    /// The offset of the record that cannot be applied.
    pub offset: Offset,
    /// Why the record cannot be applied.
    pub reason: String,
    /// When the projection halted.
    pub at: Timestamp,
}

/// A checkpoint change that skips one record without applying it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Skip {
    /// The checkpoint before the record.
    pub follows: Checkpoint,
    /// The checkpoint after the record.
    pub to: Checkpoint,
}

/// An operator's action on a halted projection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorAction {
    /// The action: `resume` or `skip`.
    pub what: String,
    /// The offset of the record at which the projection had halted.
    pub offset: Offset,
    /// The operator's name.
    pub by: String,
    /// The reason that the operator gave.
    pub reason: String,
    /// When the operator acted.
    pub at: Timestamp,
}

/// Why a store operation failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StoreError {
    /// The stored checkpoint differs from the expected one; the caller should read it again.
    #[error("the stored checkpoint differs from the expected one")]
    Refused,
    /// The store is temporarily unreachable; the caller should retry.
    #[error("the store cannot be reached: {0}")]
    Unavailable(String),
    /// The batch contains a poison event, which the view cannot apply.
    #[error("the event at offset {offset} cannot be applied: {reason}")]
    Poison {
        /// The event's offset.
        offset: Offset,
        /// Why the event cannot be applied.
        reason: String,
    },
}

/// The write side of a view's storage, used by its projection.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// The projection's name, e.g. `queue`.
    fn projection(&self) -> &'static str;

    /// The minimum time between batches while few records arrive. Must not be zero.
    fn step_interval(&self) -> Duration {
        DEFAULT_BATCH_INTERVAL
    }

    /// What [`Self::step_interval`] grows to while records keep arriving.
    fn busy_step_interval(&self) -> Duration {
        self.step_interval()
    }

    /// Event types that change nothing in this view unless staff caused them. They are not decoded, and are left
    /// out of its batches. Any type that is not listed, such as a new one, is applied.
    fn ignored_events(&self) -> &'static [&'static str] {
        &[]
    }

    /// Whether the view may fall behind the log during a burst of writes.
    fn is_deferrable(&self) -> bool {
        false
    }

    /// Whether a call that panics leaves the view unchanged, so that its projection can retry.
    fn is_transactional(&self) -> bool {
        false
    }

    /// Notifies the view's readers that updates of `partition` are paused during a burst of writes. The
    /// notice expires unless it is renewed every second.
    async fn note_deferred(&self, _: Partition) -> Result<(), StoreError> {
        Ok(())
    }

    /// Returns the stored checkpoint of `partition`.
    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError>;

    /// Returns the checkpoint to resume from. A store that lost part of its data first rewinds to before that
    /// data.
    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.checkpoint(partition).await
    }

    /// What to do if the stored checkpoint belongs to another log.
    fn repair(&self) -> Repair<'_> {
        Repair::NotNeeded
    }

    /// Cheaply returns the stored position of `partition`, to detect that the store was rolled back.
    async fn position(&self, partition: Partition) -> Result<Offset, StoreError> {
        Ok(self.checkpoint(partition).await?.position)
    }

    /// Like [`Self::position`], for all of the log's `partitions`, in order.
    async fn positions(&self, partitions: u32) -> Result<Vec<Offset>, StoreError> {
        let mut positions = Vec::new();
        for partition in 0..partitions {
            positions.push(self.position(partition).await?);
        }
        Ok(positions)
    }

    /// Applies a batch and stores its checkpoint atomically. A batch with a poison event is applied up to
    /// that event, or not at all.
    async fn apply(&self, batch: &Batch) -> Result<(), StoreError>;

    /// Runs background maintenance alongside a partition's projection. The future is dropped when the
    /// projection stops.
    async fn maintain(&self, _: &dyn Log, _: Partition) {}

    /// Stores the log's end offsets next to the checkpoints, for processes without access to the log.
    /// In-memory stores do not need this.
    async fn keep_ends(&self, _: &EndOffsets) -> Result<(), StoreError> {
        Ok(())
    }

    /// Records that the projection has halted. Persistent stores retain this across restarts.
    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError>;

    /// Returns where and why the projection has halted, if it has.
    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError>;

    /// Resumes a projection that halted at the action's offset, optionally skipping the record, and stores
    /// the action. Refused if it did not halt there, or if its checkpoint is not the one that `skip` follows.
    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError>;

    /// Returns operators' resume and skip actions, newest first.
    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError>;
}

/// A notification that a view changed, which invalidates cached reads of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewChange {
    /// The partition whose view changed.
    pub partition: Partition,
    /// The view's new position.
    pub position: Offset,
    /// The openings that changed.
    pub openings: Vec<OpeningId>,
}

/// Why a view cannot be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{view} cannot be read: {reason}")]
pub struct ViewError {
    /// The name of the view.
    pub view: &'static str,
    /// A description of the underlying failure.
    pub reason: String,
}

/// A value read from a view, with the log position at which it was read.
#[derive(Debug, Clone, PartialEq)]
pub struct AsOf<T> {
    /// The next offset to apply. The value reflects all earlier records.
    pub position: Offset,
    /// The latest takeover of the partition by a new writer, which may extend deadlines.
    pub takeover: Option<Takeover>,
    /// The value that was read.
    pub value: T,
}

impl<T> AsOf<T> {
    /// Transforms the value and retains the position.
    pub fn map<U>(self, map: impl FnOnce(T) -> U) -> AsOf<U> {
        AsOf { position: self.position, takeover: self.takeover, value: map(self.value) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Redis and the outbox of `usher serve` contain checkpoints in this format.
    #[test]
    fn checkpoint_json_from_the_first_release_round_trips() {
        let stored_json =
            r#"{"position":9,"cursor":{"tenure":7,"n":2,"open":true},"claim":{"offset":6,"at":1000}}"#;
        let read: Checkpoint = serde_json::from_str(stored_json).unwrap();
        assert_eq!(read.takeover, Some(Takeover { offset: 6, at: Timestamp(1000) }));
        assert_eq!(serde_json::to_string(&read).unwrap(), stored_json);
    }
}
