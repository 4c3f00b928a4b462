//! The checks that a writer runs before it serves commands.

use std::time::Duration;

use tracing::warn;
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_log::{Log, ReadError};

use super::config::WriterRules;
use super::settled_time::DAY_MS;
use super::state::PartitionState;
use crate::draw_keys::DrawKeys;

/// The maximum difference between this instance's clock and the log's, in milliseconds. A smaller one does less harm
/// than stopping sales, and it may be the broker's.
pub(super) const MAX_CLOCK_SKEW_MS: i64 = 10_000;

/// How long a start waits for the log's last records, which it needs only for a warning.
const LAST_RECORDS_TIMEOUT: Duration = Duration::from_secs(2);

/// An error that prevents an instance from starting.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The log was created with a different number of partitions.
    #[error(
        "the log was created with {actual} partitions, but {configured} are configured; the number cannot \
         be changed"
    )]
    PartitionCount {
        /// The number of partitions in the settings.
        configured: u32,
        /// The number of partitions recorded in the log.
        actual: u32,
    },
    /// The log cannot be read.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// The first record of a partition is not a takeover, so this is not an usher log.
    #[error("the first record of partition {0} is not a takeover: this is not an usher log")]
    NotOurs(u32),
}

/// Checks that the log was created with `configured` partitions.
pub async fn check_partition_count(log: &dyn Log, configured: u32) -> Result<(), StartError> {
    for partition in 0..configured {
        if log.end(partition).await? == 0 {
            continue;
        }
        let first = log.read(partition, 0).next().await?.into_iter().next();
        let event = first.and_then(|stored| stored.record.event().ok());
        let Some(Event::WriterClaimed(takeover)) = event.as_deref() else {
            return Err(StartError::NotOurs(partition));
        };
        if takeover.partitions != configured {
            return Err(StartError::PartitionCount { configured, actual: takeover.partitions });
        }
        return Ok(());
    }
    Ok(())
}

/// Warns if the clock is more than a day past the log's last record, because a wrong clock must be corrected within a
/// day. Call this before any takeover.
pub async fn warn_of_clock_jump(log: &dyn Log, partitions: u32) {
    let reading = last_record_before_jump(log, partitions, Timestamp::now());
    if let Ok(Ok(Some(last))) = tokio::time::timeout(LAST_RECORDS_TIMEOUT, reading).await {
        warn!(
            last_record_at = last.to_rfc3339(),
            what_to_do = "if the clock is wrong, correct it and restart within a day; after that, old openings are \
                archived and expired subject keys are destroyed",
            "the clock is more than a day past the log's last record"
        );
    }
}

/// The time of the log's last record, if `now` is more than a day past it. A single idle partition does not count.
pub async fn last_record_before_jump(
    log: &dyn Log,
    partitions: u32,
    now: Timestamp,
) -> Result<Option<Timestamp>, ReadError> {
    let mut newest = None;
    for partition in 0..partitions {
        let Some(offset) = log.end(partition).await?.checked_sub(1) else { continue };
        let last = log.read(partition, offset).next().await?.pop();
        newest = newest.max(last.map(|stored| stored.appended_at));
        if newest.is_some_and(|at| now.ms_since(at) <= DAY_MS) {
            return Ok(None);
        }
    }
    Ok(newest)
}

/// The draw key that an opening committed to is missing, or has a different secret.
#[derive(Debug, thiserror::Error)]
#[error("draw key `{key_id}` is missing, or does not match the commitment of opening `{opening}`")]
pub(super) struct WrongDrawKey {
    key_id: String,
    opening: String,
}

/// Checks that the draw key of every opening that has not been drawn yet matches its commitment.
pub(super) fn check_draw_keys(state: &PartitionState, keys: &DrawKeys) -> Result<(), WrongDrawKey> {
    for (opening, chained) in &state.openings {
        let Some(undrawn) = chained.opening.pending_draw() else { continue };
        let seed = keys.seed(&undrawn.draw_key_id, opening, undrawn.scheduled_by);
        let matches_commitment =
            seed.is_ok_and(|seed| usher_events::draw::commitment(&seed) == undrawn.seed_commitment);
        if !matches_commitment {
            let key_id = undrawn.draw_key_id.clone();
            return Err(WrongDrawKey { key_id, opening: opening.to_string() });
        }
    }
    Ok(())
}

/// Converts the writer's safeguards into the fencing rules for reading the log.
pub(super) fn cursor_rules(rules: WriterRules) -> usher_log::tenure::CursorRules {
    use usher_log::tenure::CursorRules;
    if rules.void { CursorRules::default() } else { CursorRules::NOTHING_IS_VOID }
}

/// Converts the writer's safeguards into the fencing rules for appending.
pub(super) fn tenure_rules(rules: WriterRules) -> usher_log::tenure::WriterRules {
    usher_log::tenure::WriterRules { latch: rules.latch, ..Default::default() }
}
