//! The checks that a writer runs before it serves commands.

use usher_events::event::Event;
use usher_log::{Log, ReadError};

use super::config::WriterRules;
use super::state::PartitionState;
use crate::draw_keys::DrawKeys;

/// The maximum difference between this instance's clock and the log's, in milliseconds. A smaller one does less harm
/// than stopping sales, and it may be the broker's.
pub(super) const MAX_CLOCK_SKEW_MS: i64 = 10_000;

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
