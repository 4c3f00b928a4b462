//! Moves the per-visitor data of closed openings from Redis to Postgres.
//!
//! The status stays in Redis, so lists of openings and all reads of live openings work without Postgres. Its
//! `archived` field directs readers to the archive. Archives are written from the log, so either store can be
//! emptied without rebuilding the other.

mod departures;
mod listing;
mod replay;
mod summaries;
mod tables;

use std::sync::atomic::Ordering;
use std::time::Duration;

use tracing::{info, warn};
use usher_events::ids::OpeningId;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_outbound::backoff::Backoff;
use usher_outbound::database::Database;

use self::listing::ListedOpening;
pub(super) use self::tables::Archive;
use super::RedisQueues;
use super::checkpoint::parse_checkpoint;
use crate::store::{Checkpoint, StoreError, ViewError};

/// How long a closed opening's queue stays in Redis, so that waiting room pages see the closure without Postgres.
const ARCHIVE_DELAY_S: u32 = 60;
/// How often to look for openings to archive.
const ARCHIVE_INTERVAL: Duration = Duration::from_secs(10);
/// The backoff after failed archive passes, each of which may have read much of the log.
const ARCHIVE_RETRY_BACKOFF: Backoff = Backoff::new(ARCHIVE_INTERVAL, Duration::from_secs(80));

#[derive(Debug, thiserror::Error)]
enum ArchiveError {
    #[error("Redis: {0}")]
    Redis(#[from] ::redis::RedisError),
    #[error("Postgres: {0}")]
    Postgres(#[from] sqlx::Error),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Log(#[from] ReadError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    View(#[from] ViewError),
}

/// A closed opening whose queue is due to be archived in Postgres, or should already be there.
struct ClosedOpening {
    opening: OpeningId,
    /// The offset of the opening's first event. `None` if an older release added the opening to Redis.
    scheduled_offset: Option<Offset>,
    /// The checkpoint that the archive must be built from, as stored in Redis. `checkpoint` is its parsed
    /// form.
    raw_checkpoint: String,
    checkpoint: Checkpoint,
    is_evicted: bool,
}

impl RedisQueues {
    /// Stores the tickets and draws of closed openings in `database` instead of Redis.
    #[must_use]
    pub fn with_archive(self, database: Database) -> Self {
        Self { archive: Some(Archive::new(database)), ..self }
    }

    pub(super) fn archive(&self) -> Result<&Archive, ViewError> {
        let missing =
            || super::read::corrupt_view_error("the opening is archived: read it through `with_archive`");
        self.archive.as_ref().ok_or_else(missing)
    }

    /// Archives the partition's openings as they become due, until dropped.
    pub(super) async fn run_archiver(&self, log: &dyn Log, partition: Partition) {
        let Some(archive) = &self.archive else { return };
        let mut failures = 0_u32;
        loop {
            let passed = self.run_archive_pass(archive, log, partition).await;
            // An outage affects all partitions, so only the first partition to fail logs it.
            if !archive.is_failing.swap(passed.is_err(), Ordering::Relaxed)
                && let Err(error) = &passed
            {
                warn!(partition, %error, "cannot move closed queues from Redis to Postgres; retrying");
            }
            failures = if passed.is_ok() { 0 } else { failures.saturating_add(1) };
            tokio::time::sleep(ARCHIVE_RETRY_BACKOFF.delay(failures)).await;
        }
    }

    async fn run_archive_pass(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
    ) -> Result<(), ArchiveError> {
        // If Redis is down, skip this pass without an error, because the projection already reports the outage.
        let Ok(position) = self.read_position(partition).await else { return Ok(()) };
        let saved = archive.summaries_header(partition).await?;
        let restored = match saved.as_ref().filter(|saved| position < saved.furthest.position) {
            Some(saved) => self.restore_summaries(archive, log, partition, saved).await,
            None => Ok(()),
        };
        let listing = self.list_partition(partition).await?;
        self.archive_closed_openings(archive, log, partition, &listing.openings).await?;
        // Fail only now, because a full Redis refuses the summaries until archiving has freed it.
        restored?;
        for listed in listing.openings.iter().filter(|listed| listed.has_unsettled_departures) {
            self.settle_departures(&listed.opening).await?;
        }
        self.save_summaries(archive, log, partition, &listing, saved.as_ref()).await
    }

    /// Archives the openings that are due, and those whose archive Postgres has lost.
    async fn archive_closed_openings(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
        openings: &[ListedOpening],
    ) -> Result<(), ArchiveError> {
        let mut closed = Vec::new();
        for listed in openings {
            closed.extend(self.begin_archiving(listed).await?);
        }
        if closed.is_empty() {
            return Ok(());
        }

        let statuses = archive.archive_statuses(&closed).await?;
        let mut missing = Vec::new();
        for (closed, status) in closed.into_iter().zip(statuses) {
            if status.is_archived {
                self.evict(&closed).await?;
            } else {
                let scheduled_offset = closed.scheduled_offset.or(status.scheduled_offset);
                missing.push(ClosedOpening { scheduled_offset, ..closed });
            }
        }

        self.archive_from_log(archive, log, partition, missing).await
    }

    /// Records in Redis the checkpoint from which an opening's archive is built, unless it has one already. Returns
    /// `None` if the opening is not due for archiving yet.
    async fn begin_archiving(&self, listed: &ListedOpening) -> Result<Option<ClosedOpening>, ArchiveError> {
        let is_due = listed.closed_at.is_some_and(|at| at.plus_s(ARCHIVE_DELAY_S) <= Timestamp::now());
        let source: Option<String> = if listed.archive_source.is_none() && is_due {
            let mut invocation = self.scripts.archive.key(self.keys(&listed.opening).status);
            invocation.arg("begin").arg(serde_json::to_string(&OpeningState::Closed)?);
            invocation.invoke_async(&mut self.connection.clone()).await?
        } else {
            listed.archive_source.clone()
        };
        let Some(raw_checkpoint) = source else { return Ok(None) };
        Ok(Some(ClosedOpening {
            opening: listed.opening.clone(),
            scheduled_offset: listed.start.map(|start| start.position),
            checkpoint: parse_checkpoint(Some(&raw_checkpoint))?,
            raw_checkpoint,
            is_evicted: listed.archive_source.is_some(),
        }))
    }

    async fn evict(&self, closed: &ClosedOpening) -> Result<(), ArchiveError> {
        if closed.is_evicted {
            return Ok(());
        }
        let keys = self.keys(&closed.opening);
        let mut invocation = self.scripts.archive.key(&keys.status);
        invocation.key(&keys.hall_changes).key(&keys.per_visitor_keys()[..]);
        invocation.arg("evict").arg(&closed.raw_checkpoint);
        if invocation.invoke_async(&mut self.connection.clone()).await? {
            info!(opening = %closed.opening, "moved the queue of a closed opening from Redis to Postgres");
        }
        Ok(())
    }
}
