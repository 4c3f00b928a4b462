//! Undelivered messages whose events are not in the log after a restore.
//!
//! They become dead letters: a shop must not be notified of a booking that no longer exists, but an operator
//! needs them to reconcile payments. New events will reuse their offsets, so they get a new [`MessageOrder`]:
//! after the other messages of their receiver and opening, and before every future one.

use std::collections::{HashMap, HashSet};

use usher_log::record::Offset;

use super::contents::{OutboxContents, UndeliveredMessage};
use super::message::MessageOrder;
use crate::store::Checkpoint;

/// The lowest `MessageOrder::part` given to messages whose events were lost in a restore. It is far above the
/// number of messages that one event can produce.
const FIRST_ORPHAN_PART: u32 = 1 << 30;

fn append_orphans(
    mut messages: Vec<UndeliveredMessage>,
    mut orphans: Vec<UndeliveredMessage>,
) -> Vec<UndeliveredMessage> {
    messages.sort_by_key(|undelivered| undelivered.message.order);
    orphans.sort_by_key(|undelivered| undelivered.message.order);
    let queue_key =
        |undelivered: &UndeliveredMessage| (undelivered.receiver.clone(), undelivered.opening.clone());
    let mut last: HashMap<_, _> =
        messages.iter().map(|retained| (queue_key(retained), retained.message.order)).collect();
    for mut orphan in orphans {
        let last = last.entry(queue_key(&orphan)).or_insert(MessageOrder { offset: 0, part: 0 });
        last.part = FIRST_ORPHAN_PART.max(last.part + 1);
        orphan.message.order = *last;
        orphan.dead = true;
        orphan.message.fault = Some("held back: newer than the restored backup".to_owned());
        messages.push(orphan);
    }
    messages
}

/// Returns a partition's messages after its checkpoint was rewound to `position`.
pub(super) fn messages_after_rewind(
    messages: Vec<UndeliveredMessage>,
    position: Offset,
) -> Vec<UndeliveredMessage> {
    let (retained, orphans) =
        messages.into_iter().partition(|retained| retained.message.order.offset < position);
    append_orphans(retained, orphans)
}

/// Returns an outbox's contents after `backup` is restored over `existing`.
///
/// An existing message that is missing from a newer backup was delivered, and is dropped. If it is missing
/// from an older backup, it was created after that backup, and is retained as a dead letter.
pub(super) fn contents_after_restore(existing: OutboxContents, backup: &OutboxContents) -> OutboxContents {
    let age =
        |checkpoint: &Checkpoint| (checkpoint.takeover.map(|takeover| takeover.at), checkpoint.position);
    let backup_is_older = existing.checkpoints.iter().any(|(partition, checkpoint)| {
        age(checkpoint) > backup.checkpoints.get(partition).map(age).unwrap_or_default()
    });
    let in_backup: HashSet<_> =
        backup.messages.iter().map(|retained| (&retained.receiver, &retained.message.id)).collect();
    let OutboxContents { mut receivers, messages: mut orphans, .. } = existing;
    orphans.retain(|UndeliveredMessage { receiver, message, .. }| {
        !in_backup.contains(&(receiver, &message.id))
            && (backup_is_older || message.order.part >= FIRST_ORPHAN_PART)
    });
    receivers.extend(backup.receivers.clone());
    OutboxContents {
        receivers,
        checkpoints: backup.checkpoints.clone(),
        messages: append_orphans(backup.messages.clone(), orphans),
    }
}
