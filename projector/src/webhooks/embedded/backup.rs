//! Backs up, restores and rewinds the single-file outbox.

use std::path::Path;

use async_trait::async_trait;
use redb::{ReadTransaction, ReadableDatabase, ReadableTable, WriteTransaction};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use usher_log::partition::partition_of;

use super::{
    CHECKPOINTS_TABLE, EmbeddedOutbox, MESSAGES_TABLE, RECEIVERS_TABLE, StoredMessage, database_builder,
    from_json, message_key, outbox_error, store_error, to_json,
};
use crate::repair::Rewind;
use crate::store::{Checkpoint, Store, StoreError};
use crate::webhooks::contents::{OutboxContents, UndeliveredMessage};
use crate::webhooks::orphans;
use crate::webhooks::outbox::OutboxError;

impl EmbeddedOutbox {
    /// Reads the whole outbox in `file`, even while another process is using it.
    ///
    /// # Errors
    /// The file cannot be read, or is damaged.
    pub fn contents(file: &Path) -> Result<OutboxContents, OutboxError> {
        if let Ok(database) = database_builder().open_read_only(file) {
            return read_contents(&database.begin_read().map_err(outbox_error)?);
        }
        // The file was not closed cleanly, and repairing it requires write access.
        let database = database_builder().open(file).map_err(outbox_error)?;
        read_contents(&database.begin_read().map_err(outbox_error)?)
    }

    /// Restores `contents` into the outbox in `file`. Existing messages that are newer than `contents` are
    /// retained as dead letters.
    ///
    /// # Errors
    /// The file cannot be written, or a process has it open.
    pub fn restore(file: &Path, contents: &OutboxContents) -> Result<(), OutboxError> {
        let database = Self::open(file, std::sync::Arc::default())?.database;
        let contents = orphans::contents_after_restore(
            read_contents(&database.begin_read().map_err(outbox_error)?)?,
            contents,
        );
        let transaction = database.begin_write().map_err(outbox_error)?;
        transaction.delete_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
        transaction.delete_table(RECEIVERS_TABLE).map_err(outbox_error)?;
        transaction.delete_table(MESSAGES_TABLE).map_err(outbox_error)?;
        {
            let mut checkpoints = transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
            for (partition, checkpoint) in &contents.checkpoints {
                checkpoints.insert(partition, to_json(checkpoint)?.as_slice()).map_err(outbox_error)?;
            }
            let mut receivers = transaction.open_table(RECEIVERS_TABLE).map_err(outbox_error)?;
            for (receiver, since) in &contents.receivers {
                receivers.insert(receiver.as_str(), since.0).map_err(outbox_error)?;
            }
        }
        insert_messages(&transaction, &contents.messages)?;
        transaction.commit().map_err(outbox_error)
    }

    fn rewind_blocking(
        &self,
        partition: Partition,
        partitions: u32,
        stale: Checkpoint,
        to: Checkpoint,
    ) -> Result<(), OutboxError> {
        let transaction = self.database.begin_write().map_err(outbox_error)?;
        if self.read_checkpoint(partition)? != stale {
            return Err(OutboxError::Lost);
        }

        let is_affected = |opening: &OpeningId| partition_of(opening, partitions) == partition;
        let mut messages = read_contents(&self.database.begin_read().map_err(outbox_error)?)?.messages;
        messages.retain(|undelivered| is_affected(&undelivered.opening));
        {
            let mut table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
            for UndeliveredMessage { receiver, opening, message, .. } in &messages {
                table.remove(message_key(receiver, opening, message.order)).map_err(outbox_error)?;
            }
            let mut checkpoints = transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
            checkpoints.insert(partition, to_json(&to)?.as_slice()).map_err(outbox_error)?;
        }
        let messages = orphans::messages_after_rewind(messages, to.position);
        insert_messages(&transaction, &messages)?;

        // End the leases together with the commit; otherwise a delivery in progress would acknowledge its
        // message by an offset that is being reused.
        let mut state = self.lock_state();
        transaction.commit().map_err(outbox_error)?;
        for (_, queue) in state.queues.iter_mut().filter(|((_, opening), _)| is_affected(opening)) {
            (queue.lease_token, queue.pending_count, queue.dead_letter_count) = (None, 0, 0);
        }
        for UndeliveredMessage { receiver, opening, dead, .. } in messages {
            state.queues.entry((receiver, opening)).or_default().count_message(dead);
        }
        state.checkpoints.remove(&partition);
        state.halts.remove(&partition);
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
        self.run_blocking(move |outbox| outbox.rewind_blocking(partition, partitions, stale, to))
            .await
            .map_err(store_error)
    }
}

fn insert_messages(
    transaction: &WriteTransaction,
    messages: &[UndeliveredMessage],
) -> Result<(), OutboxError> {
    let mut table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
    for UndeliveredMessage { receiver, opening, message, dead } in messages {
        let stored_message = to_json(&StoredMessage { message: message.clone(), dead: *dead })?;
        table
            .insert(message_key(receiver, opening, message.order), stored_message.as_slice())
            .map_err(outbox_error)?;
    }
    Ok(())
}

fn read_contents(transaction: &ReadTransaction) -> Result<OutboxContents, OutboxError> {
    let mut contents = OutboxContents::default();
    for entry in
        transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?.iter().map_err(outbox_error)?
    {
        let (partition, checkpoint) = entry.map_err(outbox_error)?;
        contents.checkpoints.insert(partition.value(), from_json(checkpoint.value())?);
    }
    for entry in
        transaction.open_table(RECEIVERS_TABLE).map_err(outbox_error)?.iter().map_err(outbox_error)?
    {
        let (receiver, since) = entry.map_err(outbox_error)?;
        contents.receivers.insert(receiver.value().to_owned(), Timestamp(since.value()));
    }
    for entry in transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?.iter().map_err(outbox_error)? {
        let (key, stored_message) = entry.map_err(outbox_error)?;
        let (receiver, opening, _, _) = key.value();
        let opening = OpeningId::new(opening).map_err(|error| OutboxError::Unavailable(error.to_string()))?;
        let StoredMessage { message, dead } = from_json(stored_message.value())?;
        contents.messages.push(UndeliveredMessage { receiver: receiver.to_owned(), opening, message, dead });
    }
    Ok(contents)
}
