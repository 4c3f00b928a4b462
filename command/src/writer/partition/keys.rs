//! Records API key changes in the log, and publishes those that the log contains.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

use tracing::error;
use usher_events::event::{Event, KeyChange, KeysChanged, WriterAlive};
use usher_events::formats;
use usher_events::time::Timestamp;
use usher_log::record::Record;

use super::Partition;
use super::confirm::RecordEffect;
use crate::writer::keys::{IMPORT_COMPLETE_ACTOR, LoggedKeys};

/// The maximum number of key changes per event, which keeps the event below 1 MiB.
const MAX_CHANGES_PER_EVENT: usize = 400;

impl<T> Partition<T> {
    /// Appends those of `changes` that the log lacks, if this instance can write now. The
    /// caller retries until they show up in the partition's state.
    pub fn record_keys(&mut self, mut changes: Vec<KeyChange>, now: Timestamp) {
        self.now = now;
        if !self.is_deciding() || self.pipeline.has_key_changes() {
            return;
        }

        let logged: BTreeSet<_> =
            self.confirmed_state.keys.changes.iter().map(|change| &change.action).collect();
        changes.retain(|change| !logged.contains(&change.action));
        // Older instances would stop at a pause. The key store keeps it until they are gone.
        if self.config.format.load(Ordering::Relaxed) < formats::SALES_PAUSES {
            changes.retain(|change| !change.action.concerns_sales());
        }
        let is_empty = changes.is_empty();
        let is_last = changes.len() <= MAX_CHANGES_PER_EVENT;
        changes.truncate(MAX_CHANGES_PER_EVENT);
        if is_empty && self.confirmed_state.keys.is_complete {
            return;
        }

        // If there are no key changes to import, a writer heartbeat marks the import as complete.
        let event: Event =
            if is_empty { WriterAlive { at: now }.into() } else { KeysChanged { at: now, changes }.into() };
        let Some(stamp) = self.tenure.next_token() else { return };
        let mut record = match Record::for_writer(stamp, &event) {
            Ok(record) => record,
            Err(fault) => {
                error!(
                    partition = self.id, tenure = self.tenure_id(), %fault,
                    "cannot encode key changes"
                );
                return self.end_tenure(now);
            }
        };
        if is_last {
            record.headers.actor = IMPORT_COMPLETE_ACTOR.into();
        }

        let effect = RecordEffect::Keys(Box::new((event, record.headers.actor.clone())));
        self.pipeline.push(record, effect, now);
    }

    /// Updates `published` with the log's API key changes, once replay has caught up or halted. Returns
    /// whether `published` changed.
    pub(in crate::writer) fn publish_keys(&self, published: &mut Option<LoggedKeys>) -> bool {
        let LoggedKeys { changes, is_complete } = &self.confirmed_state.keys;
        // Treat the list as incomplete if replay has halted, because a revocation may follow the unreadable
        // record.
        let is_complete = *is_complete && !self.replay.is_halted();
        let is_current =
            |keys: &LoggedKeys| (keys.changes.len(), keys.is_complete) == (changes.len(), is_complete);
        let is_due =
            (self.is_caught_up() || self.replay.is_halted()) && !published.as_ref().is_some_and(is_current);
        if is_due {
            *published = Some(LoggedKeys { changes: changes.clone(), is_complete });
        }
        is_due
    }
}
