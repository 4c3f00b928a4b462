//! The outbox in one file as a whole: read beside its process, restored and rewound.

use std::path::Path;

use async_trait::async_trait;
use redb::{ReadTransaction, ReadableDatabase, ReadableTable, WriteTransaction};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::partition::partition_of;

use super::{
    EmbeddedOutbox, MESSAGES, PLACES, RECEIVERS, StoredMessage, away, from_json, key, shared, stored, to_json,
};
use crate::repair::Rewind;
use crate::store::{Checkpoint, Store, StoreError};
use crate::webhooks::contents::{Contents, Undelivered};
use crate::webhooks::orphans;
use crate::webhooks::outbox::OutboxError;

impl EmbeddedOutbox {
    /// All that the outbox in `file` has; its process may go on meanwhile.
    ///
    /// # Errors
    /// The file cannot be read, or is damaged.
    pub fn contents(file: &Path) -> Result<Contents, OutboxError> {
        if let Ok(database) = shared().open_read_only(file) {
            return all(&database.begin_read().map_err(away)?);
        }
        // Its process ended without tidying up, which takes a right to write.
        let database = shared().open(file).map_err(away)?;
        all(&database.begin_read().map_err(away)?)
    }

    /// Makes an outbox in `file` that has `contents`. Messages that are there
    /// already and newer than `contents` stay.
    ///
    /// # Errors
    /// The file cannot be written, or a process has it open.
    pub fn restore(file: &Path, contents: &Contents) -> Result<(), OutboxError> {
        let database = Self::open(file, std::sync::Arc::default())?.database;
        let contents = orphans::restored(all(&database.begin_read().map_err(away)?)?, contents);
        let transaction = database.begin_write().map_err(away)?;
        transaction.delete_table(PLACES).map_err(away)?;
        transaction.delete_table(RECEIVERS).map_err(away)?;
        transaction.delete_table(MESSAGES).map_err(away)?;
        {
            let mut checkpoints = transaction.open_table(PLACES).map_err(away)?;
            for (partition, checkpoint) in &contents.checkpoints {
                checkpoints.insert(partition, to_json(checkpoint)?.as_slice()).map_err(away)?;
            }
            let mut receivers = transaction.open_table(RECEIVERS).map_err(away)?;
            for (receiver, since) in &contents.receivers {
                receivers.insert(receiver.as_str(), since.0).map_err(away)?;
            }
        }
        insert_messages(&transaction, &contents.messages)?;
        transaction.commit().map_err(away)
    }

    fn rewind_blocking(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
        to: Checkpoint,
    ) -> Result<(), OutboxError> {
        let transaction = self.database.begin_write().map_err(away)?;
        if self.place_of(partition)? != stale {
            return Err(OutboxError::Lost);
        }
        let is_affected = |opening: &OpeningId| partition_of(opening, partitions) == partition;
        let mut messages = all(&self.database.begin_read().map_err(away)?)?.messages;
        messages.retain(|undelivered| is_affected(&undelivered.opening));
        {
            let mut table = transaction.open_table(MESSAGES).map_err(away)?;
            for Undelivered { receiver, opening, message, .. } in &messages {
                table.remove(key(receiver, opening, message.order)).map_err(away)?;
            }
            let mut checkpoints = transaction.open_table(PLACES).map_err(away)?;
            checkpoints.insert(partition, to_json(&to)?.as_slice()).map_err(away)?;
        }
        insert_messages(&transaction, &orphans::rewound(messages, to.position))?;
        // Leases end with the commit: a delivery under way would acknowledge its
        // message by an offset that is reused.
        let mut state = self.state();
        transaction.commit().map_err(away)?;
        for (_, line) in state.lines.iter_mut().filter(|((_, opening), _)| is_affected(opening)) {
            line.lease = None;
        }
        state.read.remove(&partition);
        state.stops.remove(&partition);
        Ok(())
    }
}

#[async_trait]
impl Rewind for EmbeddedOutbox {
    async fn reinstate(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.checkpoint(partition).await
    }

    async fn rewind(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
        to: Checkpoint,
    ) -> Result<(), StoreError> {
        self.blocking(move |own| own.rewind_blocking(partition, partitions, stale, to)).await.map_err(stored)
    }
}

fn insert_messages(transaction: &WriteTransaction, messages: &[Undelivered]) -> Result<(), OutboxError> {
    let mut table = transaction.open_table(MESSAGES).map_err(away)?;
    for Undelivered { receiver, opening, message, dead } in messages {
        let kept = to_json(&StoredMessage { message: message.clone(), dead: *dead })?;
        table.insert(key(receiver, opening, message.order), kept.as_slice()).map_err(away)?;
    }
    Ok(())
}

fn all(transaction: &ReadTransaction) -> Result<Contents, OutboxError> {
    let mut contents = Contents::default();
    for entry in transaction.open_table(PLACES).map_err(away)?.iter().map_err(away)? {
        let (partition, checkpoint) = entry.map_err(away)?;
        contents.checkpoints.insert(partition.value(), from_json(checkpoint.value())?);
    }
    for entry in transaction.open_table(RECEIVERS).map_err(away)?.iter().map_err(away)? {
        let (receiver, since) = entry.map_err(away)?;
        contents.receivers.insert(receiver.value().to_owned(), Timestamp(since.value()));
    }
    for entry in transaction.open_table(MESSAGES).map_err(away)?.iter().map_err(away)? {
        let (key, kept) = entry.map_err(away)?;
        let (receiver, opening, _, _) = key.value();
        let opening = OpeningId::new(opening).map_err(|error| OutboxError::Unavailable(error.to_string()))?;
        let StoredMessage { message, dead } = from_json(kept.value())?;
        contents.messages.push(Undelivered { receiver: receiver.to_owned(), opening, message, dead });
    }
    Ok(contents)
}
