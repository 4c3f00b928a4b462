//! Undelivered messages whose events are not in the log after a restore.
//!
//! They become dead letters: a shop must not be told of a booking that no longer
//! exists, but an operator needs them to reconcile payments. Their offsets will be
//! used by new events, so they get another [`Order`]: after the other messages of
//! their receiver and opening, and before every future one.

use std::collections::{HashMap, HashSet};

use usher_log::record::Offset;

use super::contents::{Contents, Undelivered};
use super::message::Order;
use crate::store::Checkpoint;

/// Orphans have parts from here on. No event has that many messages.
const FIRST_PART: u32 = 1 << 30;

fn appended(mut messages: Vec<Undelivered>, mut orphans: Vec<Undelivered>) -> Vec<Undelivered> {
    messages.sort_by_key(|undelivered| undelivered.message.order);
    orphans.sort_by_key(|undelivered| undelivered.message.order);
    let line = |undelivered: &Undelivered| (undelivered.receiver.clone(), undelivered.opening.clone());
    let mut last: HashMap<_, _> = messages.iter().map(|kept| (line(kept), kept.message.order)).collect();
    for mut orphan in orphans {
        let last = last.entry(line(&orphan)).or_insert(Order { offset: 0, part: 0 });
        last.part = FIRST_PART.max(last.part + 1);
        orphan.message.order = *last;
        orphan.dead = true;
        orphan.message.fault = Some("held back: newer than the restored backup".to_owned());
        messages.push(orphan);
    }
    messages
}

/// A partition's messages after its checkpoint went back to `position`.
pub(super) fn rewound(messages: Vec<Undelivered>, position: Offset) -> Vec<Undelivered> {
    let (kept, orphans) = messages.into_iter().partition(|kept| kept.message.order.offset < position);
    appended(kept, orphans)
}

/// An outbox after `backup` was restored over `existing`.
///
/// A message that a newer backup lacks has been delivered. One that an older
/// backup lacks came later, and is kept.
pub(super) fn restored(existing: Contents, backup: &Contents) -> Contents {
    let age =
        |checkpoint: &Checkpoint| (checkpoint.takeover.map(|takeover| takeover.at), checkpoint.position);
    let backup_is_older = existing.checkpoints.iter().any(|(partition, checkpoint)| {
        age(checkpoint) > backup.checkpoints.get(partition).map(age).unwrap_or_default()
    });
    let in_backup: HashSet<_> =
        backup.messages.iter().map(|kept| (&kept.receiver, &kept.message.id)).collect();
    let Contents { mut receivers, messages: mut orphans, .. } = existing;
    orphans.retain(|Undelivered { receiver, message, .. }| {
        !in_backup.contains(&(receiver, &message.id)) && (backup_is_older || message.order.part >= FIRST_PART)
    });
    receivers.extend(backup.receivers.clone());
    Contents {
        receivers,
        checkpoints: backup.checkpoints.clone(),
        messages: appended(backup.messages.clone(), orphans),
    }
}
