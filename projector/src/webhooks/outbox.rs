//! The [`Outbox`] trait for pending webhooks, and the types that its implementations share.

use std::collections::BTreeMap;
use std::time::Duration;

use async_trait::async_trait;
use usher_events::ids::OpeningId;
use uuid::Uuid;

use super::message::Message;
use crate::store::Store;

/// The ordered messages for one receiver about one opening. Leased to one dispatcher at a time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeliveryQueue {
    /// The name of the receiver.
    pub receiver: String,
    /// The opening that the messages are about.
    pub opening: OpeningId,
    /// The lease token, known only to the lease's holder.
    pub lease: Uuid,
}

/// A failed delivery attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeliveryFailure {
    /// The error message.
    pub fault: String,
    /// Whether the receiver rejected the message with a client error.
    pub refused: bool,
}

/// The status of a delivery queue, for operators.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeliveryQueueStatus {
    /// The name of the receiver.
    pub receiver: String,
    /// The number of pending messages.
    pub waiting: u64,
    /// The next message to be sent.
    pub next: Option<Message>,
    /// The first `DeliveryQueueStatus::MAX_LISTED_DEAD_LETTERS` dead letters, in order. They are only sent
    /// again when an operator redrives them.
    pub dead: Vec<Message>,
    /// The total number of dead letters.
    pub dead_count: u64,
}

impl DeliveryQueueStatus {
    /// The maximum number of dead letters that are listed.
    pub(crate) const MAX_LISTED_DEAD_LETTERS: usize = 100;
}

/// Why an outbox operation failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OutboxError {
    /// The lease has passed to another dispatcher; the caller should stop using the queue.
    #[error("another dispatcher is delivering to this receiver")]
    Lost,
    /// The outbox is temporarily unreachable; the caller should retry.
    #[error("the outbox cannot be reached: {0}")]
    Unavailable(String),
}

/// Timeout for one outbox operation. It exceeds the Postgres statement timeout, so it only catches a server
/// that has silently disappeared.
const OUTBOX_TIMEOUT: Duration = Duration::from_secs(35);

/// Awaits an outbox operation, and fails if it takes longer than 35 seconds.
pub async fn with_outbox_timeout<T>(
    operation: impl Future<Output = Result<T, OutboxError>>,
) -> Result<T, OutboxError> {
    let timed_out = |_| Err(OutboxError::Unavailable(format!("no response within {OUTBOX_TIMEOUT:?}")));
    tokio::time::timeout(OUTBOX_TIMEOUT, operation).await.unwrap_or_else(timed_out)
}

/// Stores pending webhooks. Its [`Store`] implementation is the projection that fills it.
///
/// An event is sent only to the receivers that were registered when it happened, so a new receiver gets
/// nothing from before its first start.
#[async_trait]
pub trait Outbox: Store {
    /// Registers webhook receivers. A new receiver gets only the events that happen from now on.
    async fn know(&self, receivers: &[String]) -> Result<(), OutboxError>;

    /// Leases up to `limit` of the receiver's queues that have messages due, longest waiting first. Each
    /// lease lasts for `lease`.
    async fn take(
        &self,
        receiver: &str,
        limit: usize,
        lease: Duration,
    ) -> Result<Vec<DeliveryQueue>, OutboxError>;

    /// Returns at most `limit` of a queue's pending messages, in order.
    async fn next(&self, queue: &DeliveryQueue, limit: usize) -> Result<Vec<Message>, OutboxError>;

    /// Deletes a message that the receiver accepted, and extends the lease by `lease`.
    async fn delivered(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        lease: Duration,
    ) -> Result<(), OutboxError>;

    /// Records a failed attempt and releases the queue, which becomes due again after `retry_delay`.
    async fn failed(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        retry_delay: Duration,
    ) -> Result<(), OutboxError>;

    /// Turns a message into a dead letter after its final failure, and extends the lease by `lease`.
    async fn bury(
        &self,
        queue: &DeliveryQueue,
        message: &Message,
        failure: &DeliveryFailure,
        lease: Duration,
    ) -> Result<(), OutboxError>;

    /// Makes a queue's pending messages count as pending from now, with no failed attempt.
    async fn restart_retries(&self, queue: &DeliveryQueue) -> Result<(), OutboxError>;

    /// Releases a queue's lease. Its messages are due after `delay`.
    async fn give_back(&self, queue: &DeliveryQueue, delay: Duration) -> Result<(), OutboxError>;

    /// Returns the status of an opening's delivery queues, in the order of the receivers.
    async fn lines(&self, opening: &OpeningId) -> Result<Vec<DeliveryQueueStatus>, OutboxError>;

    /// Counts the dead letters of each opening that has any, for the receivers that [`Self::lines`] lists.
    async fn dead_letter_counts(&self) -> Result<BTreeMap<OpeningId, u64>, OutboxError>;

    /// Makes a queue's dead letters pending again, in their original order and ahead of other messages.
    /// Returns their number.
    async fn redrive(&self, receiver: &str, opening: &OpeningId) -> Result<u64, OutboxError>;
}
