//! Moves the per-visitor data of archived openings from Redis to Postgres.
//!
//! The status stays in Redis, so lists of openings and all reads of live openings work without Postgres. Its
//! `archived` field directs readers to the archive. Archives are written from the log, so either store can be
//! emptied without rebuilding the other.

mod replay;
mod tables;

use std::time::Duration;

use ::redis::{AsyncCommands, Pipeline};
use tracing::{info, warn};
use usher_events::ids::OpeningId;
use usher_events::states::{ARCHIVED_AFTER_S, OpeningState};
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_reach::backoff::Backoff;
use usher_reach::database::Database;

pub(super) use self::tables::{Archive, DrawList};
use super::RedisQueues;
use super::checkpoint::{OPENINGS_PER_PIPELINE, parse_checkpoint};
use crate::store::{Checkpoint, StoreError, ViewError};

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
    Log(#[from] ReadError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error(transparent)]
    View(#[from] ViewError),
}

/// A closed opening, as stored in Redis.
struct ClosedOpening {
    opening: OpeningId,
    closes_at: Timestamp,
    /// The checkpoint that the archive must be built from, as stored in Redis. `checkpoint` is its parsed
    /// form.
    raw_checkpoint: String,
    checkpoint: Checkpoint,
    is_evicted: bool,
}

impl RedisQueues {
    /// Stores the tickets and draws of archived openings in `database` instead of Redis.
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
        let (mut failures, mut log_end) = (0_u32, None);
        loop {
            failures = match self.archive_due_openings(archive, log, partition, &mut log_end).await {
                Ok(()) => 0,
                Err(error) => {
                    if failures == 0 {
                        warn!(partition, %error, "cannot move archived openings out of Redis; retrying");
                    }
                    failures.saturating_add(1)
                }
            };
            tokio::time::sleep(ARCHIVE_RETRY_BACKOFF.delay(failures)).await;
        }
    }

    async fn archive_due_openings(
        &self,
        archive: &Archive,
        log: &dyn Log,
        partition: Partition,
        log_end: &mut Option<Offset>,
    ) -> Result<(), ArchiveError> {
        // Ignore read errors here, because the projection already reports that Redis or the log is down.
        let Ok(position) = self.read_position(partition).await else { return Ok(()) };
        let closed = self.closed_openings(partition).await?;
        if closed.is_empty() {
            return Ok(());
        }
        let Ok(end) = log.end(partition).await else { return Ok(()) };
        // Compare with the log's end at the previous pass, because a busy partition always lags a little.
        let caught_up = position >= log_end.replace(end).unwrap_or(end);
        let (status, mut missing) = (archive.archive_statuses(partition, &closed).await?, Vec::new());
        for (closed, status) in closed.into_iter().zip(status) {
            let is_due = status
                .finished_at
                .is_some_and(|over_at| over_at.plus_s(ARCHIVED_AFTER_S) <= Timestamp::now());
            if status.is_archived {
                self.evict(&closed).await?;
            } else if closed.is_evicted || is_due && caught_up {
                missing.push((closed, status.scheduled_offset));
            }
        }
        self.archive_from_log(archive, log, partition, missing).await
    }

    /// Returns the partition's closed openings, except those with visitors still admitted or inside, whose
    /// timers have yet to fire.
    async fn closed_openings(&self, partition: Partition) -> Result<Vec<ClosedOpening>, ArchiveError> {
        type StatusFields =
            (Option<String>, Option<i64>, Option<String>, Option<String>, Option<u32>, Option<u32>);
        let names: Vec<String> = self.connection.clone().hkeys(self.positions_key(partition)).await?;
        let openings: Vec<_> = names.iter().filter_map(|name| OpeningId::new(name).ok()).collect();
        let (closed_state, mut closed) = (serde_json::to_string(&OpeningState::Closed).ok(), Vec::new());
        for chunk in openings.chunks(OPENINGS_PER_PIPELINE) {
            let mut pipeline = Pipeline::new();
            for opening in chunk {
                pipeline.hmget(
                    self.keys(opening).status,
                    &["state", "closes_at", "place", "archived", "n:N", "n:I"],
                );
            }
            let found: Vec<StatusFields> = pipeline.query_async(&mut self.connection.clone()).await?;
            for (opening, (state, closes_at, place, archived, admitted, inside)) in chunk.iter().zip(found) {
                let is_evicted = archived.is_some();
                let Some((source, closes_at)) = archived.or(place).zip(closes_at.map(Timestamp)) else {
                    continue;
                };
                if state == closed_state && admitted.max(inside).unwrap_or(0) == 0 {
                    let checkpoint = parse_checkpoint(Some(&source))?;
                    closed.push(ClosedOpening {
                        opening: opening.clone(),
                        closes_at,
                        raw_checkpoint: source,
                        checkpoint,
                        is_evicted,
                    });
                }
            }
        }
        Ok(closed)
    }

    async fn evict(&self, closed: &ClosedOpening) -> Result<(), ArchiveError> {
        if closed.is_evicted {
            return Ok(());
        }
        let keys = self.keys(&closed.opening);
        let mut invocation = self.scripts.evict_archived.key(&keys.status);
        invocation.key(&keys.per_visitor_keys()[..]).arg(&closed.raw_checkpoint);
        if invocation.invoke_async(&mut self.connection.clone()).await? {
            info!(opening = %closed.opening, "moved the queue of an archived opening from Redis to Postgres");
        }
        Ok(())
    }
}
