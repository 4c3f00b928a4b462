//! Whether a checkpoint was made from a log, and where two logs diverge.
//!
//! A checkpoint's cursor names the last valid record by tenure (a random 64-bit
//! leader epoch) and rank. A copy of the log preserves both, and a writer that
//! continues a restored log starts a new tenure. So the cursor is a fingerprint
//! of the whole prefix, and every release has stored it.

use usher_events::event::Event;
use usher_log::record::{Offset, StoredRecord};
use usher_log::tenure::{Cursor, Verdict, tenure_id};
use usher_log::{Log, Partition, ReadError};

use crate::store::{Checkpoint, Takeover, is_since_0_10};

/// Whether reading `log` from its start leads to `checkpoint`. Usually reads one record.
pub async fn checkpoint_matches_log(
    log: &dyn Log,
    partition: Partition,
    checkpoint: Checkpoint,
) -> Result<bool, ReadError> {
    let Checkpoint { position, cursor, takeover, .. } = checkpoint;
    if position == 0 {
        return Ok(true);
    }
    if log.end(partition).await? < position {
        return Ok(false);
    }

    // The last valid record is at this offset, or later if the log has gaps in its offsets.
    let mut next = takeover.map_or(0, |takeover| takeover.offset.saturating_add(cursor.n));
    let mut replayed = takeover.is_none().then(Cursor::default);
    let mut reader = log.read(partition, next);
    while next < position {
        for stored in reader.next().await? {
            if (next..position).contains(&stored.offset) {
                match &mut replayed {
                    Some(replayed) => drop(replayed.advance(stored.offset, stored.record.stamp())),
                    None if is_record_at_cursor(cursor, &stored) => {
                        replayed = Some(Cursor { open: true, ..cursor })
                    }
                    None => {}
                }
            }
            next = next.max(stored.offset + 1);
        }
    }

    Ok(replayed == Some(cursor))
}

fn is_record_at_cursor(cursor: Cursor, stored: &StoredRecord) -> bool {
    let stamp = stored.record.stamp();
    let tenure = if stamp.is_takeover() { tenure_id(stamp.tenure, stored.offset) } else { stamp.tenure };
    (tenure, stamp.n) == (cursor.tenure, cursor.n)
}

/// Whether the record that halted a projection at `offset` was removed by restoring an older log. Such a log
/// ends at `offset`, or has a new writer's takeover record there.
pub(crate) async fn is_truncated_at(
    log: &dyn Log,
    partition: Partition,
    offset: Offset,
) -> Result<bool, ReadError> {
    if log.end(partition).await? <= offset {
        return Ok(true);
    }
    let records = log.read(partition, offset).next().await?;
    let event = records.first().and_then(|stored| stored.record.event().ok());
    Ok(matches!(event.as_deref(), Some(Event::WriterClaimed(_))))
}

/// Returns the checkpoint at which `log` diverges from the previous log, which had been read up to `stale`.
///
/// Waits while `log` is only a prefix of the previous one, because a restore may still be running and the
/// records that it appends are not new. `progress` receives the position read so far.
pub async fn find_divergence(
    log: &dyn Log,
    partition: Partition,
    stale: Checkpoint,
    progress: impl Fn(Offset),
) -> Result<Checkpoint, ReadError> {
    let end = log.end(partition).await?;
    let mut reader = log.read(partition, 0);
    let mut at = Checkpoint::default();
    let mut tenure_start = Checkpoint::default();
    let mut first_new = None;

    loop {
        progress(at.position);
        for stored in reader.next().await? {
            if stored.offset < at.position {
                continue;
            }

            let was_in_last_tenure = at.cursor.tenure == stale.cursor.tenure;
            at.position = stored.offset + 1;
            let verdict = at.cursor.advance(stored.offset, stored.record.stamp());
            if verdict == Verdict::Void {
                continue;
            }

            let event = stored.record.event().ok();
            let time = event.as_ref().map(|event| event.at());
            if verdict == Verdict::Takeover {
                let latest = time.max(at.takeover.map(|takeover| takeover.at));
                at.takeover = latest.map(|at| Takeover { offset: stored.offset, at });
                at.is_since_0_10 =
                    matches!(event.as_deref(), Some(Event::WriterClaimed(it)) if is_since_0_10(&it.version));
                tenure_start = at;
            }

            if is_record_at_cursor(stale.cursor, &stored)
                || was_in_last_tenure && verdict == Verdict::Takeover
            {
                return Ok(at);
            }
            if at.cursor.tenure == stale.cursor.tenure {
                // Both logs share everything up to this record, regardless of timestamps.
                first_new = None;
            } else if time > stale.takeover.map(|takeover| takeover.at) {
                // A record later than the previous log's last takeover is new, because all of that log's
                // earlier tenures had ended by then.
                first_new.get_or_insert(tenure_start);
            }
        }

        if let Some(first_new) = first_new.filter(|_| at.position >= end) {
            return Ok(first_new);
        }
    }
}
