//! The outbox for single-process mode, stored in one redb file.

mod backup;
mod lease;

use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use parking_lot::{Mutex, MutexGuard};
use redb::{
    Builder, ConcurrencyMode, Database, ReadableDatabase, ReadableTable, TableDefinition, WriteTransaction,
};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::Partition;
use uuid::Uuid;

use self::lease::QueueLease;
use super::PROJECTION_NAME;
use super::message::{AddressedMessage, Message, MessageOrder, messages_for_receivers};
use super::outbox::{DeliveryFailure, DeliveryQueue, DeliveryQueueStatus, Outbox, OutboxError};
use super::receiver::Receiver;
use crate::halt_state::HaltState;
use crate::repair::Repair;
use crate::store::{Batch, Checkpoint, Halt, OperatorAction, Skip, Store, StoreError};

/// Maps a partition to its checkpoint, as JSON.
const CHECKPOINTS_TABLE: TableDefinition<'_, u32, &[u8]> = TableDefinition::new("places");
/// Maps a receiver to its registration time, in milliseconds since the epoch.
const RECEIVERS_TABLE: TableDefinition<'_, &str, i64> = TableDefinition::new("receivers");
/// Maps (receiver, opening, event offset, index within the event) to the message, as JSON.
const MESSAGES_TABLE: TableDefinition<'_, (&str, &str, u64, u32), &[u8]> = TableDefinition::new("messages");
/// How often a checkpoint is persisted while its batches produce no messages.
const IDLE_CHECKPOINT_INTERVAL: Duration = Duration::from_secs(1);
/// Size of redb's page cache.
const CACHE_BYTES: usize = 4 * 1024 * 1024;

/// A message as stored in the file.
#[derive(Serialize, Deserialize)]
struct StoredMessage {
    message: Message,
    dead: bool,
}

/// A partition's latest checkpoint, and when one was last persisted.
#[derive(Debug, Clone, Copy)]
struct CachedCheckpoint {
    latest: Checkpoint,
    persisted_at: Instant,
}

#[derive(Debug, Default)]
struct OutboxState {
    checkpoints: HashMap<Partition, CachedCheckpoint>,
    queues: BTreeMap<(String, OpeningId), QueueLease>,
    registered_since: HashMap<String, Timestamp>,
    halts: HashMap<Partition, HaltState>,
}

/// An outbox stored in one file. Cheap to clone.
#[derive(Debug, Clone)]
pub struct EmbeddedOutbox {
    database: Arc<Database>,
    receivers: Arc<Vec<Receiver>>,
    state: Arc<Mutex<OutboxState>>,
}

fn outbox_error(error: impl Into<redb::Error>) -> OutboxError {
    OutboxError::Unavailable(error.into().to_string())
}

fn store_error(error: OutboxError) -> StoreError {
    match error {
        OutboxError::Lost => StoreError::Refused,
        OutboxError::Unavailable(reason) => StoreError::Unavailable(reason),
    }
}

fn to_json(value: &impl Serialize) -> Result<Vec<u8>, OutboxError> {
    serde_json::to_vec(value).map_err(|error| OutboxError::Unavailable(error.to_string()))
}

fn from_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, OutboxError> {
    serde_json::from_slice(bytes).map_err(|error| OutboxError::Unavailable(error.to_string()))
}

/// Builds a message's key, which sorts by receiver, opening and order.
fn message_key<'a>(
    receiver: &'a str,
    opening: &'a OpeningId,
    order: MessageOrder,
) -> (&'a str, &'a str, u64, u32) {
    (receiver, opening.as_str(), order.offset, order.part)
}

/// Configures redb so that backups can read the outbox while this process is running.
fn database_builder() -> Builder {
    let mut builder = Database::builder();
    builder.set_cache_size(CACHE_BYTES).set_concurrency_mode(ConcurrencyMode::SingleWriter);
    builder
}

const MIN_MESSAGE_ORDER: MessageOrder = MessageOrder { offset: 0, part: 0 };
const MAX_MESSAGE_ORDER: MessageOrder = MessageOrder { offset: u64::MAX, part: u32::MAX };

impl EmbeddedOutbox {
    /// Opens or creates the outbox in `file`, for the given receivers.
    ///
    /// # Errors
    /// The file cannot be opened, or is damaged.
    pub fn open(file: &Path, receivers: Arc<Vec<Receiver>>) -> Result<Self, OutboxError> {
        let database = database_builder().create(file).map_err(outbox_error)?;
        let mut state = OutboxState::default();
        let transaction = database.begin_write().map_err(outbox_error)?;
        {
            transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
            transaction.open_table(RECEIVERS_TABLE).map_err(outbox_error)?;
            let messages = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
            for entry in messages.iter().map_err(outbox_error)? {
                let (key, stored_message) = entry.map_err(outbox_error)?;
                let (receiver, opening, _, _) = key.value();
                let opening =
                    OpeningId::new(opening).map_err(|error| OutboxError::Unavailable(error.to_string()))?;
                let queue = state.queues.entry((receiver.to_owned(), opening)).or_default();
                queue.count_message(from_json::<StoredMessage>(stored_message.value())?.dead);
            }
        }
        transaction.commit().map_err(outbox_error)?;
        Ok(Self { database: Arc::new(database), receivers, state: Arc::new(Mutex::new(state)) })
    }

    fn lock_state(&self) -> MutexGuard<'_, OutboxState> {
        self.state.lock()
    }

    /// Runs disk I/O on a blocking thread.
    async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, OutboxError> + Send + 'static,
    ) -> Result<T, OutboxError> {
        let outbox = self.clone();
        let done = tokio::task::spawn_blocking(move || work(&outbox)).await;
        done.unwrap_or_else(|error| Err(OutboxError::Unavailable(error.to_string())))
    }

    fn read_checkpoint(&self, partition: Partition) -> Result<Checkpoint, OutboxError> {
        if let Some(read) = self.lock_state().checkpoints.get(&partition) {
            return Ok(read.latest);
        }
        let transaction = self.database.begin_read().map_err(outbox_error)?;
        let checkpoints = transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
        let checkpoint = checkpoints.get(partition).map_err(outbox_error)?;
        checkpoint.map_or(Ok(Checkpoint::default()), |checkpoint| from_json(checkpoint.value()))
    }

    /// Advances a checkpoint and stores the batch's messages in one transaction.
    fn commit_batch(
        &self,
        partition: Partition,
        follows: Checkpoint,
        to: Checkpoint,
        new_messages: Vec<AddressedMessage>,
    ) -> Result<(), OutboxError> {
        if self.read_checkpoint(partition)?.position != follows.position {
            return Err(OutboxError::Lost);
        }
        if new_messages.is_empty()
            && let Some(read) = self.lock_state().checkpoints.get_mut(&partition)
            && read.persisted_at.elapsed() < IDLE_CHECKPOINT_INTERVAL
        {
            // Skip writing the checkpoint to disk. After a crash, the batch is read again, which is harmless
            // because it produces no messages.
            read.latest = to;
            return Ok(());
        }

        let transaction = self.database.begin_write().map_err(outbox_error)?;
        {
            let mut checkpoints = transaction.open_table(CHECKPOINTS_TABLE).map_err(outbox_error)?;
            checkpoints.insert(partition, to_json(&to)?.as_slice()).map_err(outbox_error)?;
            let mut messages = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
            for AddressedMessage { receiver, opening, message } in &new_messages {
                let stored_message = to_json(&StoredMessage { message: message.clone(), dead: false })?;
                messages
                    .insert(message_key(receiver, opening, message.order), stored_message.as_slice())
                    .map_err(outbox_error)?;
            }
        }
        transaction.commit().map_err(outbox_error)?;

        let mut state = self.lock_state();
        state.checkpoints.insert(partition, CachedCheckpoint { latest: to, persisted_at: Instant::now() });
        for AddressedMessage { receiver, opening, .. } in new_messages {
            state.queues.entry((receiver, opening)).or_default().pending_count += 1;
        }
        Ok(())
    }

    /// Durably changes the messages of a leased queue, and then updates its in-memory state.
    async fn update_leased_queue(
        &self,
        queue: &DeliveryQueue,
        change: impl FnOnce(&WriteTransaction) -> Result<(), OutboxError> + Send + 'static,
        then: impl FnOnce(&mut QueueLease) + Send + 'static,
    ) -> Result<(), OutboxError> {
        let queue = queue.clone();
        self.run_blocking(move |outbox| {
            let key = (queue.receiver.clone(), queue.opening.clone());
            let leased = |state: &OutboxState| {
                state.queues.get(&key).and_then(|entry| entry.lease_token) == Some(queue.lease)
            };

            // Check the lease inside the transaction, because rewinding the outbox ends leases.
            let transaction = outbox.database.begin_write().map_err(outbox_error)?;
            if !leased(&outbox.lock_state()) {
                return Err(OutboxError::Lost);
            }

            change(&transaction)?;
            transaction.commit().map_err(outbox_error)?;
            if let Some(entry) = outbox.lock_state().queues.get_mut(&key) {
                then(entry);
            }
            Ok(())
        })
        .await
    }

    /// Returns at most `limit` of a queue's dead letters or pending messages, in order.
    fn read_messages(
        &self,
        receiver: &str,
        opening: &OpeningId,
        dead: bool,
        limit: usize,
    ) -> Result<Vec<Message>, OutboxError> {
        let transaction = self.database.begin_read().map_err(outbox_error)?;
        let table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
        let range = table
            .range(
                message_key(receiver, opening, MIN_MESSAGE_ORDER)
                    ..=message_key(receiver, opening, MAX_MESSAGE_ORDER),
            )
            .map_err(outbox_error)?;

        let mut found = Vec::new();
        for entry in range {
            let stored_message: StoredMessage = from_json(entry.map_err(outbox_error)?.1.value())?;
            if stored_message.dead == dead {
                found.push(stored_message.message);
            }
            if found.len() == limit {
                break;
            }
        }
        Ok(found)
    }

    fn queue_status(&self, receiver: &str, opening: &OpeningId) -> Result<DeliveryQueueStatus, OutboxError> {
        let key = (receiver.to_owned(), opening.clone());
        let counts =
            self.lock_state().queues.get(&key).map(|leased| (leased.pending_count, leased.dead_letter_count));
        let (waiting, dead_count) = counts.unwrap_or_default();
        let next = self.read_messages(receiver, opening, false, 1)?.pop();
        let dead =
            self.read_messages(receiver, opening, true, DeliveryQueueStatus::MAX_LISTED_DEAD_LETTERS)?;
        Ok(DeliveryQueueStatus { receiver: receiver.to_owned(), waiting, next, dead, dead_count })
    }
}

fn store_as_pending(
    transaction: &WriteTransaction,
    receiver: &str,
    opening: &OpeningId,
    messages: impl Iterator<Item = Message>,
) -> Result<(), OutboxError> {
    let mut table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
    for message in messages {
        let key = message_key(receiver, opening, message.order);
        table
            .insert(key, to_json(&StoredMessage { message, dead: false })?.as_slice())
            .map_err(outbox_error)?;
    }
    Ok(())
}

/// Returns a transaction step that stores a failed attempt with its message.
fn record_failure(
    queue: &DeliveryQueue,
    message: &Message,
    failure: &DeliveryFailure,
    dead: bool,
) -> impl FnOnce(&WriteTransaction) -> Result<(), OutboxError> + Send + use<> {
    let queue = queue.clone();
    let mut message = message.clone();
    message.attempts += 1;
    message.refusals += u32::from(failure.refused);
    message.fault = Some(failure.fault.clone());
    move |transaction| {
        let mut table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
        let order = message.order;
        let stored_message = to_json(&StoredMessage { message, dead })?;
        table
            .insert(message_key(&queue.receiver, &queue.opening, order), stored_message.as_slice())
            .map_err(outbox_error)?;
        Ok(())
    }
}

#[async_trait]
impl Store for EmbeddedOutbox {
    fn projection(&self) -> &'static str {
        PROJECTION_NAME
    }

    async fn checkpoint(&self, partition: Partition) -> Result<Checkpoint, StoreError> {
        self.run_blocking(move |outbox| outbox.read_checkpoint(partition)).await.map_err(store_error)
    }

    fn repair(&self) -> Repair<'_> {
        Repair::Rewind(self)
    }

    async fn apply(&self, batch: &Batch) -> Result<(), StoreError> {
        let subscription =
            |it: &Receiver| Some(it.subscription(*self.lock_state().registered_since.get(&it.name)?));
        let subscriptions = Vec::from_iter(self.receivers.iter().filter_map(subscription));
        let new_messages = messages_for_receivers(&subscriptions, &batch.events);
        let partition = batch.partition;
        let follows = batch.follows;
        let to = batch.to;
        self.run_blocking(move |outbox| outbox.commit_batch(partition, follows, to, new_messages))
            .await
            .map_err(store_error)
    }

    async fn stop(&self, partition: Partition, stop: &Halt) -> Result<(), StoreError> {
        self.lock_state().halts.entry(partition).or_default().stop = Some(stop.clone());
        Ok(())
    }

    async fn stopped(&self, partition: Partition) -> Result<Option<Halt>, StoreError> {
        Ok(self.lock_state().halts.get(&partition).and_then(|stops| stops.stop.clone()))
    }

    async fn go_on(
        &self,
        partition: Partition,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        let mut checkpoint = self.checkpoint(partition).await?;
        self.lock_state().halts.entry(partition).or_default().resume(&mut checkpoint, skip, act)?;
        let Some(Skip { follows, to }) = skip.copied() else { return Ok(()) };
        self.run_blocking(move |outbox| outbox.commit_batch(partition, follows, to, Vec::new()))
            .await
            .map_err(store_error)
    }

    async fn acts(&self, partition: Partition) -> Result<Vec<OperatorAction>, StoreError> {
        Ok(self.lock_state().halts.get(&partition).map(HaltState::acts).unwrap_or_default())
    }
}

#[async_trait]
impl Outbox for EmbeddedOutbox {
    async fn know(&self, receivers: &[String]) -> Result<(), OutboxError> {
        let receivers = receivers.to_vec();
        self.run_blocking(move |outbox| {
            let transaction = outbox.database.begin_write().map_err(outbox_error)?;
            let mut known = HashMap::new();
            {
                let mut table = transaction.open_table(RECEIVERS_TABLE).map_err(outbox_error)?;
                for receiver in receivers {
                    let since =
                        table.get(receiver.as_str()).map_err(outbox_error)?.map(|since| since.value());
                    let since = since.unwrap_or(Timestamp::now().0);
                    table.insert(receiver.as_str(), since).map_err(outbox_error)?;
                    known.insert(receiver, Timestamp(since));
                }
            }
            transaction.commit().map_err(outbox_error)?;
            outbox.lock_state().registered_since = known;
            Ok(())
        })
        .await
    }

    async fn take(
        &self,
        receiver: &str,
        limit: usize,
        lease: Duration,
    ) -> Result<Vec<DeliveryQueue>, OutboxError> {
        let now = Instant::now();
        let mut state = self.lock_state();
        let queues = state.queues.iter_mut();
        let queues = queues.filter(|((owner, _), leased)| owner == receiver && leased.is_due(now));
        let mut queues: Vec<_> = queues.collect();
        queues.sort_by_key(|(_, leased)| leased.due_at);
        let taken = queues.into_iter().take(limit).map(|((_, opening), leased)| {
            let token = Uuid::new_v4();
            leased.lease_token = Some(token);
            leased.leased_until = now + lease;
            DeliveryQueue { receiver: receiver.to_owned(), opening: opening.clone(), lease: token }
        });
        Ok(taken.collect())
    }

    async fn next(&self, queue: &DeliveryQueue, limit: usize) -> Result<Vec<Message>, OutboxError> {
        let queue = queue.clone();
        self.run_blocking(move |outbox| outbox.read_messages(&queue.receiver, &queue.opening, false, limit))
            .await
    }

    async fn delivered(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        lease: Duration,
    ) -> Result<(), OutboxError> {
        let named = queue.clone();
        let order = message.order;
        let forget = move |transaction: &WriteTransaction| {
            let mut table = transaction.open_table(MESSAGES_TABLE).map_err(outbox_error)?;
            table.remove(message_key(&named.receiver, &named.opening, order)).map_err(outbox_error)?;
            Ok(())
        };
        self.update_leased_queue(queue, forget, move |leased| leased.finish_message(lease)).await
    }

    async fn failed(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        retry_delay: Duration,
    ) -> Result<(), OutboxError> {
        let give_back = move |leased: &mut QueueLease| {
            leased.lease_token = None;
            leased.due_at = Instant::now() + retry_delay;
        };
        self.update_leased_queue(queue, record_failure(queue, message, failure, false), give_back).await
    }

    async fn bury(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        lease: Duration,
    ) -> Result<(), OutboxError> {
        let bury_one = move |leased: &mut QueueLease| {
            leased.finish_message(lease);
            leased.dead_letter_count += 1;
        };
        self.update_leased_queue(queue, record_failure(queue, message, failure, true), bury_one).await
    }

    async fn restart_retries(&self, queue: &DeliveryQueue) -> Result<(), OutboxError> {
        let pending = self.next(queue, usize::MAX).await?;
        let DeliveryQueue { receiver, opening, .. } = queue.clone();
        let restart = move |transaction: &WriteTransaction| {
            let since = Timestamp::now();
            let restarted =
                pending.into_iter().map(|message| Message { since, attempts: 0, fault: None, ..message });
            store_as_pending(transaction, &receiver, &opening, restarted)
        };
        self.update_leased_queue(queue, restart, |_| {}).await
    }

    async fn give_back(&self, queue: &DeliveryQueue, delay: Duration) -> Result<(), OutboxError> {
        let mut state = self.lock_state();
        let leased = state.queues.get_mut(&(queue.receiver.clone(), queue.opening.clone()));
        let leased =
            leased.filter(|leased| leased.lease_token == Some(queue.lease)).ok_or(OutboxError::Lost)?;
        leased.lease_token = None;
        leased.due_at = Instant::now() + delay;
        Ok(())
    }

    async fn lines(&self, opening: &OpeningId) -> Result<Vec<DeliveryQueueStatus>, OutboxError> {
        let opening = opening.clone();
        self.run_blocking(move |outbox| {
            outbox.receivers.iter().map(|receiver| outbox.queue_status(&receiver.name, &opening)).collect()
        })
        .await
    }

    async fn dead_letter_counts(&self) -> Result<BTreeMap<OpeningId, u64>, OutboxError> {
        let mut counts = BTreeMap::new();
        for ((receiver, opening), queue) in &self.lock_state().queues {
            if queue.dead_letter_count > 0 && self.receivers.iter().any(|known| known.name == *receiver) {
                *counts.entry(opening.clone()).or_default() += queue.dead_letter_count;
            }
        }
        Ok(counts)
    }

    async fn redrive(&self, receiver: &str, opening: &OpeningId) -> Result<u64, OutboxError> {
        let receiver = receiver.to_owned();
        let opening = opening.clone();
        self.run_blocking(move |outbox| {
            let dead = outbox.read_messages(&receiver, &opening, true, usize::MAX)?;

            let transaction = outbox.database.begin_write().map_err(outbox_error)?;
            let again = |message: &Message| Message {
                since: Timestamp::now(),
                attempts: 0,
                refusals: 0,
                ..message.clone()
            };
            store_as_pending(&transaction, &receiver, &opening, dead.iter().map(again))?;
            transaction.commit().map_err(outbox_error)?;

            let mut state = outbox.lock_state();
            let leased = state.queues.entry((receiver, opening)).or_default();
            leased.pending_count += dead.len() as u64;
            leased.dead_letter_count = leased.dead_letter_count.saturating_sub(dead.len() as u64);
            leased.due_at = leased.due_at.min(Instant::now());
            Ok(dead.len() as u64)
        })
        .await
    }
}
