//! Operator actions on projections: inspect, resume and skip.

use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};

use crate::store::{Checkpoint, Halt, OperatorAction, Skip, Store, StoreError};

/// The status of one projection of one partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProjectionStatus {
    /// The projection's name.
    pub projection: &'static str,
    /// The log partition that the projection reads.
    pub partition: Partition,
    /// How far the projection has applied the log.
    pub checkpoint: Checkpoint,
    /// Where and why the projection has halted, if it has.
    pub stop: Option<Halt>,
    /// Operators' resume and skip actions, newest first.
    pub acts: Vec<OperatorAction>,
}

/// Returns a projection's status in each of `partitions` partitions.
pub async fn inspect(store: &dyn Store, partitions: u32) -> Result<Vec<ProjectionStatus>, StoreError> {
    let mut inspected = Vec::with_capacity(partitions as usize);
    for partition in 0..partitions {
        inspected.push(ProjectionStatus {
            projection: store.projection(),
            partition,
            checkpoint: store.checkpoint(partition).await?,
            stop: store.stopped(partition).await?,
            acts: store.acts(partition).await?,
        });
    }
    Ok(inspected)
}

/// Makes a halted projection retry the failed record. Returns the cleared halt, or `None` if the projection
/// was running.
pub async fn resume(store: &dyn Store, partition: Partition, by: &str) -> Result<Option<Halt>, StoreError> {
    let Some(stop) = store.stopped(partition).await? else { return Ok(None) };
    store.go_on(partition, None, &operator_action("resume", stop.offset, by, "")).await?;
    Ok(Some(stop))
}

/// Makes a projection that halted at `offset` continue after that record without applying it. Refused unless
/// it halted at exactly that offset.
pub async fn skip(
    log: &dyn Log,
    store: &dyn Store,
    partition: Partition,
    offset: Offset,
    by: &str,
    reason: &str,
) -> Result<(), StoreError> {
    let follows = store.checkpoint(partition).await?;
    let stop = store.stopped(partition).await?;
    if follows.position != offset || stop.is_none_or(|stop| stop.offset != offset) {
        return Err(StoreError::Refused);
    }
    let unreadable = |error: ReadError| StoreError::Unavailable(error.to_string());
    let records = log.read(partition, offset).next().await.map_err(unreadable)?;
    let Some(record) = records.into_iter().find(|stored| stored.offset == offset) else {
        return Err(StoreError::Refused);
    };
    let mut to = Checkpoint { position: offset + 1, ..follows };
    to.cursor.advance(offset, record.record.stamp());
    store.go_on(partition, Some(&Skip { follows, to }), &operator_action("skip", offset, by, reason)).await
}

fn operator_action(kind: &str, offset: Offset, by: &str, reason: &str) -> OperatorAction {
    OperatorAction {
        what: kind.to_owned(),
        offset,
        by: by.to_owned(),
        reason: reason.to_owned(),
        at: Timestamp::now(),
    }
}
