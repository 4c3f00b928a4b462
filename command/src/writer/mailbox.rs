//! Accepts commands for the writers. Each partition and priority has a bounded mailbox, and commands beyond
//! it are refused immediately.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot, watch};
use usher_events::event::{Beacon, KeyChange, KeysChanged, SalesPause};
use usher_events::ids::{Actor, OpeningId, Ticket};
use usher_events::time::Timestamp;
use usher_log::Partition as PartitionId;
use usher_log::partition::partition_of;
use usher_log::record::Offset;
use usher_opening::{Refusal, Request};

use super::config::WriterConfig;
use super::hall_checks::{HallAnswer, HallClearance, HallQuestion, RemoteAsker, ReservationId};
use super::inbox::Sender;
use super::keys::LoggedKeys;
use super::partition::{PartitionHealth, SubmittedCommand, SubmittedQuestion, SubmittedRead};
use super::priority::{ByPriority, Priority};
use super::reads::Read;
use super::reply::Reply;
use super::reply_to::ReplyTo;
use super::stalls::{Progress, ProgressSample};
use super::state::PartitionState;
use super::threads::WriterInput;
use crate::presence::{Presence, PresentVisitor};

/// How long a request waits for this instance to learn of a partition's next owner.
const HANDOVER_TIMEOUT: Duration = Duration::from_secs(2);

/// The owner of a partition, as far as this instance knows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Owner {
    /// This instance owns the partition.
    Me,
    /// Another instance, at this address, owns the partition.
    Other(Arc<str>),
    /// The partition has no owner yet, so commands wait on this instance.
    Nobody,
}

/// The partition's mailbox is full.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many commands are queued for this partition")]
pub struct Overloaded;

/// A heartbeat's result, with the log offset at which it holds. `Ok(None)` means that only the writer knows.
type HeartbeatResult = (Offset, Result<Option<PresentVisitor>, Refusal>);

/// A heartbeat that arrived before a new owner had loaded its ticket. It holds a mailbox permit.
#[derive(Debug)]
pub(super) struct EarlyHeartbeat {
    opening: OpeningId,
    ticket: Ticket,
    reply_to: oneshot::Sender<Option<HeartbeatResult>>,
    _permit: OwnedSemaphorePermit,
}

impl EarlyHeartbeat {
    /// Loads the ticket from `state` out of turn, records the heartbeat and replies.
    pub(super) fn record(self, presence: &Presence, partition: PartitionId, state: &PartitionState) {
        drop(self.reply_to.send(presence.load_and_heartbeat(partition, state, &self.opening, &self.ticket)));
    }
}

/// The handle to this process's writers. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Writers {
    shared: Arc<WritersInner>,
}

#[derive(Debug)]
struct WritersInner {
    partition_count: u32,
    command_timeout: Duration,
    mailboxes: Vec<Mailbox>,
    presence: Arc<Presence>,
    logged_keys: watch::Sender<Option<LoggedKeys>>,
    sales_pause: Mutex<SalesPause>,
    is_log_reachable: OnceLock<watch::Receiver<bool>>,
    remote_asker: OnceLock<RemoteAsker>,
}

/// One partition's mailbox.
#[derive(Debug)]
struct Mailbox {
    inbox: Sender,
    permits: ByPriority<Arc<Semaphore>>,
    owner: watch::Sender<Owner>,
    /// The consumer group has assigned the partition to another instance, which may already own it.
    is_retiring: AtomicBool,
    /// The consumer group may have done so without telling this instance.
    is_out_of_contact: AtomicBool,
    blocking_error: Mutex<Option<String>>,
    /// Whether the log lacks a record that this instance has applied.
    is_damaged: AtomicBool,
    progress: Progress,
    awaited_beacons: watch::Sender<Vec<(OpeningId, Beacon)>>,
}

impl Mailbox {
    fn permit(&self, priority: Priority) -> Result<OwnedSemaphorePermit, Overloaded> {
        Arc::clone(self.permits.get(priority)).try_acquire_owned().map_err(|_| {
            metrics::counter!("usher_mailbox_full_total").increment(1);
            Overloaded
        })
    }

    /// While this instance hands the partition over, the next owner may already have accepted a join. So a refusal is
    /// left to the writer, which proves its ownership first.
    fn defer_if_retiring(&self, result: HeartbeatResult) -> HeartbeatResult {
        match result {
            (position, Err(Refusal::UnknownTicket | Refusal::UnknownOpening))
                if self.is_retiring.load(Ordering::Relaxed)
                    || self.is_out_of_contact.load(Ordering::Relaxed) =>
            {
                (position, Ok(None))
            }
            result => result,
        }
    }
}

impl Writers {
    /// Creates one mailbox for each partition's inbox.
    pub(super) fn new(config: &WriterConfig, inboxes: Vec<Sender>, presence: Arc<Presence>) -> Self {
        let mailbox = |inbox| Mailbox {
            inbox,
            permits: ByPriority::new(|| Arc::new(Semaphore::new(config.mailbox))),
            owner: watch::Sender::new(Owner::Nobody),
            is_retiring: AtomicBool::new(false),
            is_out_of_contact: AtomicBool::new(false),
            blocking_error: Mutex::default(),
            is_damaged: AtomicBool::new(false),
            progress: Progress::default(),
            awaited_beacons: watch::Sender::default(),
        };
        let mailboxes = inboxes.into_iter().map(mailbox).collect();

        let partition_count = config.partitions;
        let command_timeout = config.patience;
        Self {
            shared: Arc::new(WritersInner {
                partition_count,
                command_timeout,
                mailboxes,
                presence,
                logged_keys: watch::Sender::default(),
                sales_pause: Mutex::default(),
                is_log_reachable: OnceLock::new(),
                remote_asker: OnceLock::new(),
            }),
        }
    }

    /// The partition of `opening`.
    pub fn partition_of(&self, opening: &OpeningId) -> PartitionId {
        partition_of(opening, self.shared.partition_count)
    }

    /// Returns the owner of the partition of `opening`.
    pub fn owner(&self, opening: &OpeningId) -> Owner {
        self.partition_owner(self.partition_of(opening))
    }

    pub(super) fn partition_owner(&self, partition: PartitionId) -> Owner {
        self.mailbox(partition).map_or(Owner::Nobody, |mailbox| mailbox.owner.borrow().clone())
    }

    pub(super) fn partition_count(&self) -> u32 {
        self.shared.partition_count
    }

    /// Waits until the owner of the partition of `opening` differs from `owner`.
    pub async fn owner_changed(&self, opening: &OpeningId, owner: &Owner) {
        if let Some(mailbox) = self.mailbox(self.partition_of(opening)) {
            // An error means that the writers have stopped.
            drop(mailbox.owner.subscribe().wait_for(|now| now != owner).await);
        }
    }

    /// Like [`Self::owner_changed`], but waits no longer than a planned handover takes. Returns whether the owner
    /// changed.
    pub(crate) async fn wait_for_handover(&self, opening: &OpeningId, from: &Owner) -> bool {
        tokio::time::timeout(HANDOVER_TIMEOUT, self.owner_changed(opening, from)).await.is_ok()
    }

    /// How many partitions this instance owns.
    pub fn owned_count(&self) -> usize {
        self.owned_partitions().len()
    }

    /// The partitions that this instance owns.
    pub fn owned_partitions(&self) -> Vec<PartitionId> {
        let mailboxes = (0..).zip(&self.shared.mailboxes);
        mailboxes.filter(|(_, mailbox)| *mailbox.owner.borrow() == Owner::Me).map(|(id, _)| id).collect()
    }

    /// The partitions with no known owner, each with the error that prevents this instance from taking it
    /// over, if any.
    pub fn ownerless_partitions(&self) -> Vec<(PartitionId, Option<String>)> {
        let mailboxes = (0..).zip(&self.shared.mailboxes);
        let ownerless = mailboxes.filter(|(_, mailbox)| *mailbox.owner.borrow() == Owner::Nobody);
        ownerless.map(|(id, mailbox)| (id, mailbox.blocking_error.lock().clone())).collect()
    }

    /// Records the owner of a partition.
    pub(super) fn set_owner(&self, partition: PartitionId, owner: Owner) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.owner.send_replace(owner);
        }
    }

    /// Whether an error prevents this instance from owning a partition.
    pub(super) fn has_blocking_error(&self, partition: PartitionId) -> bool {
        self.mailbox(partition).is_some_and(|mailbox| mailbox.blocking_error.lock().is_some())
    }

    /// Sets or clears the error that prevents this instance from owning a partition.
    pub(super) fn set_blocking_error(&self, partition: PartitionId, fault: Option<String>) {
        if let Some(mailbox) = self.mailbox(partition) {
            *mailbox.blocking_error.lock() = fault;
        }
    }

    /// The partitions whose log has lost records that this instance had applied. It never serves them again.
    pub fn damaged_partitions(&self) -> Vec<PartitionId> {
        let mailboxes = (0..).zip(&self.shared.mailboxes);
        mailboxes
            .filter(|(_, mailbox)| mailbox.is_damaged.load(Ordering::Relaxed))
            .map(|(id, _)| id)
            .collect()
    }

    pub(super) fn set_damaged(&self, partition: PartitionId) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.is_damaged.store(true, Ordering::Relaxed);
        }
    }

    /// Counts a command that failed because the partition's owner or its log did not respond.
    pub(crate) fn count_failure(&self, partition: PartitionId) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.progress.count_failure();
        }
    }

    /// Counts a command that the partition's owner has decided.
    pub(crate) fn count_success(&self, partition: PartitionId) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.progress.count_success();
        }
    }

    pub(super) fn set_health(&self, partition: PartitionId, health: PartitionHealth) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.progress.set_health(health);
        }
    }

    pub(super) fn progress_samples(&self) -> impl Iterator<Item = (Owner, PartitionHealth, ProgressSample)> {
        self.shared.mailboxes.iter().map(|mailbox| {
            let owner = mailbox.owner.borrow().clone();
            let (health, sample) = mailbox.progress.sample(&owner);
            (owner, health, sample)
        })
    }

    /// The openings owned by this instance whose draw is waiting for its beacon round.
    pub fn awaited_beacons(&self) -> Vec<(OpeningId, Beacon)> {
        let mailboxes = self.shared.mailboxes.iter();
        mailboxes.flat_map(|mailbox| mailbox.awaited_beacons.borrow().clone()).collect()
    }

    /// Sets the openings of a partition that are waiting for their beacon round.
    pub(super) fn set_beacons(&self, partition: PartitionId, awaited: Vec<(OpeningId, Beacon)>) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.awaited_beacons.send_replace(awaited);
        }
    }

    /// Watches the API key changes in the log. The value is `None` until the log has been read.
    pub fn logged_keys(&self) -> watch::Receiver<Option<LoggedKeys>> {
        self.shared.logged_keys.subscribe()
    }

    pub(super) fn update_keys(&self, update: impl FnOnce(&mut Option<LoggedKeys>) -> bool) {
        // A logged pause takes effect here, because the key register may be waiting for a database that is down.
        if self.shared.logged_keys.send_if_modified(update)
            && let Some(logged) = &*self.shared.logged_keys.borrow()
        {
            self.note_sales_pauses(&logged.changes);
        }
    }

    /// Makes the writers obey the pauses of sales that `changes` begin or end.
    pub fn note_sales_pauses(&self, changes: &[KeyChange]) {
        let mut pause = self.shared.sales_pause.lock();
        changes.iter().for_each(|change| pause.apply(change));
    }

    pub(super) fn sales_pause(&self) -> SalesPause {
        *self.shared.sales_pause.lock()
    }

    /// Asks the writer to append API key changes, if this instance owns their partition. Once they are
    /// durable, they appear in [`Writers::logged_keys`].
    pub fn record_keys(&self, changes: Vec<KeyChange>) {
        if let Some(mailbox) = self.mailbox(KeysChanged::PARTITION) {
            drop(mailbox.inbox.send(WriterInput::RecordKeys(changes)));
        }
    }

    /// Submits `request` to the writer of `opening`, and waits for the reply for at most the configured
    /// timeout.
    ///
    /// The command is already queued when this returns, and dropping the future does not cancel it, unless it
    /// takes hall time. The future is small, because many wait at once.
    pub fn decide(
        &self,
        opening: OpeningId,
        request: Request,
    ) -> impl Future<Output = Result<Reply, Overloaded>> + Send + use<> {
        let receiver = self.submit(opening, request, None);
        let writers = self.clone();
        // This wait needs no timeout, because the writer replies `Unknown` once the command's deadline has passed.
        async move {
            let reserved = match receiver?.await.unwrap_or(Reply::Unknown) {
                Reply::Reserved(reserved) => reserved,
                reply => return Ok(reply),
            };
            Box::pin(writers.finish_reserved(reserved)).await
        }
    }

    pub(super) fn submit(
        &self,
        opening: OpeningId,
        request: Request,
        clearance: Option<Box<HallClearance>>,
    ) -> Result<oneshot::Receiver<Reply>, Overloaded> {
        let partition = self.partition_of(&opening);
        let mailbox = self.mailbox(partition).ok_or(Overloaded)?;
        if matches!(request.actor, Actor::Visitor(_)) {
            self.shared.presence.record_request();
        }

        let permit = mailbox.permit(Priority::for_command(&request.command))?;
        let (sender, receiver) = oneshot::channel();
        let submitted = SubmittedCommand {
            opening,
            request,
            clearance,
            patience_until: Timestamp::now() + self.shared.command_timeout,
            reply_to: ReplyTo::new(sender, permit),
        };

        // If the writer has stopped, the reply channel closes and the caller gets `Unknown`.
        drop(mailbox.inbox.send(WriterInput::Submit(partition, Box::new(submitted))));
        Ok(receiver)
    }

    /// Runs `read` on the writer of `opening`, and returns its value with the log position at which it holds. A
    /// failure is the outcome that a command would have had.
    pub(crate) async fn read<V: Send + 'static>(
        &self,
        opening: &OpeningId,
        read: Read<V>,
    ) -> Result<(V, Offset), Result<Reply, Overloaded>> {
        let partition = self.partition_of(opening);
        let mailbox = self.mailbox(partition).ok_or(Err(Overloaded))?;
        let (sender, receiver) = oneshot::channel();
        let reply_to = ReplyTo::new(sender, mailbox.permit(read.priority).map_err(Err)?);
        let patience_until = Timestamp::now() + self.shared.command_timeout;
        let (submitted, value) = SubmittedRead::new(opening.clone(), read, patience_until, reply_to);

        drop(mailbox.inbox.send(WriterInput::Read(partition, submitted)));
        match receiver.await.unwrap_or(Reply::Unknown) {
            Reply::Done { position, .. } => Ok((value.take().ok_or(Ok(Reply::Unknown))?, position)),
            failure => Err(Ok(failure)),
        }
    }

    /// Puts `question` to this instance's writer of `partition`. `None` if that gives no answer.
    pub(crate) async fn ask_here(
        &self,
        partition: PartitionId,
        question: HallQuestion,
    ) -> Option<HallAnswer> {
        let mailbox = self.mailbox(partition)?;
        let (sender, receiver) = oneshot::channel();
        let reply_to = ReplyTo::new(sender, mailbox.permit(Priority::High).ok()?);
        let patience_until = Timestamp::now() + self.shared.command_timeout;
        let submitted = SubmittedQuestion { question, patience_until, reply_to };

        drop(mailbox.inbox.send(WriterInput::Question(partition, Box::new(submitted))));
        if let Reply::Answered(answer) = receiver.await.ok()? { Some(*answer) } else { None }
    }

    pub(super) fn release_halls(&self, partition: PartitionId, reservation: ReservationId) {
        if let Some(mailbox) = self.mailbox(partition) {
            drop(mailbox.inbox.send(WriterInput::ReleaseHalls(partition, reservation)));
        }
    }

    /// Sets how the writers on other instances are asked. Only the first call has an effect.
    pub(crate) fn set_remote_asker(&self, asker: RemoteAsker) {
        self.shared.remote_asker.get_or_init(|| asker);
    }

    pub(super) fn remote_asker(&self) -> Option<&RemoteAsker> {
        self.shared.remote_asker.get()
    }

    /// Sets the channel that reports whether the log is reachable. Only the first call has an effect.
    pub fn watch_log_reachability(&self, is_reachable: watch::Receiver<bool>) {
        self.shared.is_log_reachable.get_or_init(|| is_reachable);
    }

    /// Whether the last periodic check could not reach the log. A writer itself notices an outage only when it appends.
    pub(crate) fn is_log_unreachable(&self) -> bool {
        self.shared.is_log_reachable.get().is_some_and(|is_reachable| !*is_reachable.borrow())
    }

    /// Records a visitor's heartbeat, and returns its result with the log offset at which that result holds.
    ///
    /// Returns `None` if this instance does not own the partition or has yet to load the ticket. A result of `Ok(None)`
    /// means that the caller must read the ticket's state from the writer.
    pub fn heartbeat(
        &self,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<(Offset, Result<Option<PresentVisitor>, Refusal>)> {
        let partition = self.partition_of(opening);
        Some(
            self.mailbox(partition)?
                .defer_if_retiring(self.shared.presence.heartbeat(partition, opening, ticket)?),
        )
    }

    /// Like [`Self::heartbeat`], but if this instance has yet to load the ticket, has the writer's thread load it next.
    /// That writes nothing to the log.
    pub(crate) async fn heartbeat_or_load(
        &self,
        opening: &OpeningId,
        ticket: &Ticket,
    ) -> Option<HeartbeatResult> {
        if let Some(result) = self.heartbeat(opening, ticket) {
            return Some(result);
        }
        let partition = self.partition_of(opening);
        let mailbox = self.mailbox(partition).filter(|mailbox| *mailbox.owner.borrow() == Owner::Me)?;
        let permit = Arc::clone(mailbox.permits.get(Priority::Low)).try_acquire_owned().ok()?;
        let (reply_to, reply) = oneshot::channel();
        let heartbeat =
            EarlyHeartbeat { opening: opening.clone(), ticket: *ticket, reply_to, _permit: permit };
        mailbox.inbox.send(WriterInput::EarlyHeartbeat(partition, Box::new(heartbeat))).ok()?;
        Some(mailbox.defer_if_retiring(reply.await.ok()??))
    }

    pub(super) fn set_retiring(&self, partition: PartitionId, is_retiring: bool) {
        if let Some(mailbox) = self.mailbox(partition) {
            mailbox.is_retiring.store(is_retiring, Ordering::Relaxed);
        }
    }

    pub(super) fn set_group_contact(&self, has_contact: bool) {
        for mailbox in &self.shared.mailboxes {
            mailbox.is_out_of_contact.store(!has_contact, Ordering::Relaxed);
        }
    }

    /// Counts a command authenticated with the visitor's secret as a heartbeat.
    pub(crate) fn record_activity(&self, opening: &OpeningId, ticket: &Ticket) {
        self.shared.presence.record_activity(self.partition_of(opening), opening, ticket);
    }

    /// The presence data of the owned openings, readable without querying a writer.
    pub(crate) fn presence(&self) -> &Presence {
        &self.shared.presence
    }

    fn mailbox(&self, partition: PartitionId) -> Option<&Mailbox> {
        self.shared.mailboxes.get(partition as usize)
    }
}
