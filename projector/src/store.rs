//! What the projections need of a store.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use usher_events::event::{Event, TAKEOVER_GRACE_S};
use usher_events::ids::{ActorHeader, OpeningId};
use usher_events::ledger::{self, Entry};
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::tenure::Cursor;
use usher_log::{Log, Partition};

pub use crate::deprecated::store::*;
use crate::progress::EndOffsets;
use crate::repair::Repair;

/// How many acts [`Store::acts`] lists at most.
pub const MAX_LISTED_OPERATOR_ACTIONS: usize = 100;
/// The default of [`Store::step_interval`].
pub(crate) const STEP_INTERVAL: Duration = Duration::from_millis(2);

/// The newest takeover of a partition: what raises deadlines given before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Takeover {
    /// Where it stands.
    pub offset: Offset,
    /// The writer's time, or that of an earlier takeover if that was later.
    pub at: Timestamp,
}

/// A deadline with the offset of the event that gave it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Deadline {
    /// As the event lists it.
    pub at: Timestamp,
    /// Where that event stands.
    pub given: Offset,
}

impl Deadline {
    /// When it falls, given the partition's newest takeover.
    pub fn effective_at(self, takeover: Option<Takeover>) -> Timestamp {
        match takeover {
            Some(takeover) if self.given < takeover.offset => {
                self.at.max(takeover.at.plus_s(TAKEOVER_GRACE_S))
            }
            _ => self.at,
        }
    }
}

/// How far a projection of one partition is: stored with the view, in the
/// same atomic step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The next offset to apply.
    pub position: Offset,
    /// Which records count next.
    pub cursor: Cursor,
    /// The newest takeover. Stores have it under the name that it had first.
    #[serde(rename = "claim")]
    pub takeover: Option<Takeover>,
}

/// A valid event with where it stands.
#[derive(Debug, Clone, PartialEq)]
pub struct PositionedEvent {
    /// Its offset.
    pub offset: Offset,
    /// Whose it is.
    pub opening: OpeningId,
    /// What happened.
    pub event: Arc<Event>,
    /// The name of the operator's key that caused it, if one did, and behind a space
    /// why.
    pub operator: Option<Box<str>>,
    /// The checkpoint right before it.
    pub before: Checkpoint,
}

impl PositionedEvent {
    /// The name of the staff's key that caused it, and the reason given, which may be empty.
    pub(crate) fn operator_and_reason(&self) -> Option<(&str, &str)> {
        self.operator.as_deref().map(|actor| actor.split_once(' ').unwrap_or((actor, "")))
    }

    /// The event's ledger entries. Of their actors, projections know only staff.
    pub(crate) fn ledger(&self) -> Vec<Entry<'_>> {
        let staff = self.operator_and_reason().map(|(name, reason)| ActorHeader {
            kind: "operator",
            name,
            reason: Some(reason).filter(|reason| !reason.is_empty()),
        });
        ledger::entries(&self.event, staff)
    }

    /// The checkpoint right after it.
    pub fn checkpoint_after(&self) -> Checkpoint {
        let cursor = Cursor { n: self.before.cursor.n + 1, ..self.before.cursor };
        Checkpoint { position: self.offset + 1, cursor, takeover: self.before.takeover }
    }
}

/// One atomic step of a projection.
#[derive(Debug, Clone)]
pub struct Batch {
    /// The partition.
    pub partition: Partition,
    /// The checkpoint that it follows; the store refuses another.
    pub follows: Checkpoint,
    /// The checkpoint after it.
    pub to: Checkpoint,
    /// The events between, in order. Those that the view ignores may be missing.
    pub events: Vec<PositionedEvent>,
}

impl Batch {
    /// The same as a batch for each event, to find the one that is poison.
    pub fn split_per_event(&self) -> Vec<Self> {
        let nexts = self.events.iter().skip(1).map(|next| next.before).chain([self.to]);
        let mut follows = self.follows;
        let single = |(event, to): (&PositionedEvent, Checkpoint)| {
            let single = Self { partition: self.partition, follows, to, events: vec![event.clone()] };
            follows = to;
            single
        };
        self.events.iter().zip(nexts).map(single).collect()
    }

    /// What is left of the batch from `follows` up to, not including, the
    /// event at `offset`; none when that is nothing.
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

/// Why a projection stands still.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("stopped at offset {offset}: {reason}")]
pub struct Halt {
    /// The record that cannot be applied.
    pub offset: Offset,
    /// Why.
    pub reason: String,
    /// Since when.
    pub at: Timestamp,
}

/// A step over a record that is not applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Skip {
    /// The checkpoint before the record.
    pub follows: Checkpoint,
    /// The checkpoint after it.
    pub to: Checkpoint,
}

/// What an operator did about a stop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorAction {
    /// `resume` or `skip`.
    pub what: String,
    /// About which record.
    pub offset: Offset,
    /// Who.
    pub by: String,
    /// Why.
    pub reason: String,
    /// When.
    pub at: Timestamp,
}

/// Why a store did not do it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StoreError {
    /// The stored checkpoint is another than the step follows: read it again.
    #[error("the stored checkpoint differs from the expected one")]
    Refused,
    /// The store cannot be reached now.
    #[error("the store cannot be reached: {0}")]
    Unavailable(String),
    /// The event cannot be applied: poison.
    #[error("the event at offset {offset} cannot be applied: {reason}")]
    Poison {
        /// Where it stands.
        offset: Offset,
        /// Why.
        reason: String,
    },
}

/// A view's store, as a projection writes it.
#[async_trait]
pub trait Store: Send + Sync + 'static {
    /// The projection's name, e.g. `queue`.
    fn projection(&self) -> &'static str;

    /// The shortest time between steps while few records arrive. Not zero.
    fn step_interval(&self) -> Duration {
        STEP_INTERVAL
    }

    /// Event types that change nothing in this view unless staff caused them. They are not decoded, and are left
    /// out of its batches. Any type that is not listed, such as a new one, is applied.
    fn ignored_events(&self) -> &'static [&'static str] {
        &[]
    }

    /// Whether the view may fall behind during a stampede.
    fn is_deferrable(&self) -> bool {
        false
    }

    /// Tells the view's readers that `partition` is deferred. The note lapses unless it is repeated every second.
    async fn note_deferred(&self, _: Partition) -> Result<(), StoreError> {
        Ok(())
    }

    /// How far `partition` is.
    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError>;

    /// The checkpoint to go on from. A store that lost a part of itself goes back
    /// to before that part first.
    async fn recover(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.checkpoint(partition).await
    }

    /// What to do if the stored checkpoint belongs to another log.
    fn repair(&self) -> Repair<'_> {
        Repair::NotNeeded
    }

    /// How far `partition` is, to notice that the store went back. Cheap.
    async fn position(&self, partition: Partition) -> Result<Offset, StoreError> {
        Ok(self.checkpoint(partition).await?.position)
    }

    /// Applies a step with its checkpoint. A step in which an event is poison is
    /// applied up to that event, or not at all.
    async fn apply(&self, batch: &Batch) -> Result<(), StoreError>;

    /// Background work that runs beside a partition's projection, and is dropped with it.
    async fn maintain(&self, _: &dyn Log, _: Partition) {}

    /// Keeps, beside the checkpoints, where the log ends, for those who cannot ask
    /// the log. In a process that has both, nobody needs it.
    async fn keep_ends(&self, _: &EndOffsets) -> Result<(), StoreError> {
        Ok(())
    }

    /// Keeps that the projection stopped, over restarts.
    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError>;

    /// Whether the projection has stopped, and why.
    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError>;

    /// Lets a projection that stopped at the act's offset go on: where it
    /// was, or with the step of a skip. Refused when it did not stop there,
    /// or is not where the skip follows. The act is kept.
    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError>;

    /// What operators did about stops, newest first.
    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError>;
}

/// Something in a view changed: what was cached of it is old.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewChange {
    /// The partition.
    pub partition: Partition,
    /// Its position now.
    pub position: Offset,
    /// The openings that changed.
    pub openings: Vec<OpeningId>,
}

/// Why a view cannot be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{view} cannot be read: {reason}")]
pub struct ViewError {
    /// Which view.
    pub view: &'static str,
    /// Why.
    pub reason: String,
}

/// An answer with the position of the opening's partition that it is true of.
#[derive(Debug, Clone, PartialEq)]
pub struct AsOf<T> {
    /// The next offset: everything before is in the answer.
    pub position: Offset,
    /// The partition's newest takeover.
    pub takeover: Option<Takeover>,
    /// The answer.
    pub value: T,
}

impl<T> AsOf<T> {
    /// The same position with another value.
    pub fn map<U>(self, map: impl FnOnce(T) -> U) -> AsOf<U> {
        AsOf { position: self.position, takeover: self.takeover, value: map(self.value) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The outbox of `serve` and Redis have such ones.
    #[test]
    fn a_checkpoint_reads_as_the_first_release_kept_it() {
        let stored_json =
            r#"{"position":9,"cursor":{"tenure":7,"n":2,"open":true},"claim":{"offset":6,"at":1000}}"#;
        let read: Checkpoint = serde_json::from_str(stored_json).unwrap();
        assert_eq!(read.takeover, Some(Takeover { offset: 6, at: Timestamp(1000) }));
        assert_eq!(serde_json::to_string(&read).unwrap(), stored_json);
    }
}
